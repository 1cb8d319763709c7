//! The ring election, a test that its `find --test` wrote, and the command of a package.

extern crate self as ring_election;

#[path = "ring-election/src/lib.rs"]
mod library;
#[path = "ring-election/src/main.rs"]
mod program;

// It reproduces a failure, so `#[should_panic]` is added.
mod exported;

pub use library::*;

#[test]
fn the_command_of_a_package_has_its_protocol_and_builds_its_playground() {
    for args in ["verify first-value/first", "serve --port 8000 --profile dev --help", "build --out site --profile dev --help"] {
        let ended = std::process::Command::new(env!("CARGO_BIN_EXE_first-value")).args(args.split(' ')).output().unwrap();
        assert!(ended.status.success(), "{args}: {}", String::from_utf8_lossy(&ended.stderr));
    }
}
