//! All integration tests in a single program, as linking one per file would take minutes.
//! `cargo test --test all gallery::` runs the tests of `tests/gallery.rs`.
#![cfg(not(target_arch = "wasm32"))]

mod any_scenario;
mod assumptions;
mod cap;
mod catalogue;
mod cli;
mod cli_compare;
mod cli_find;
mod cli_pages;
mod cli_render;
mod cli_sweep;
mod clock_jumps;
mod explorer_bounded;
mod explorer_oracle;
mod find;
mod find_any;
mod first_logs;
mod folders;
mod gallery;
mod golden_traces;
mod history_files;
mod languages;
mod layers;
mod linear_figures;
mod linear_guarantees;
mod linear_items;
mod linear_long;
mod linear_machines;
mod linear_oracle;
mod linear_overlap;
mod linear_random;
mod linear_runs;
mod long_runs;
mod long_traces;
mod published;
mod quorum_properties;
mod readme;
mod recordings;
mod scenario_claims;
mod scenario_documents;
mod scenario_schema;
mod scenario_session;
mod schedules;
mod stories;
mod taken_away;
mod world;

// The tests that run whole scenarios of a single protocol lie in its folder.
#[path = "../src/protocols/average/tests/runs.rs"]
mod average;
#[path = "../src/protocols/caspaxos/tests/runs.rs"]
mod caspaxos;
#[path = "../src/protocols/commit/tests/runs.rs"]
mod commit;
#[path = "../src/protocols/locking/tests/runs.rs"]
mod locking;
#[path = "../src/protocols/raft/tests/runs.rs"]
mod raft;
#[path = "../src/protocols/versions/tests/runs.rs"]
mod versions;
#[path = "../src/protocols/zab/tests/runs.rs"]
mod zab;

/// A file without a `mod` line above would silently not be run.
#[test]
fn every_file_of_tests_is_run() {
    let folder = std::path::Path::new(env!("CARGO_MANIFEST_DIR")).join("tests");
    let files = std::fs::read_dir(folder).expect("the folder of this file").flatten();
    for file in files.map(|file| file.path()).filter(|path| path.extension().is_some_and(|end| end == "rs")) {
        let name = file.file_stem().expect("a name").to_string_lossy();
        // `determinism` is a program of its own, since it also runs in wasm.
        let run = ["main", "determinism", "find_digests"].contains(&&*name)
            || include_str!("main.rs")
                .lines()
                .any(|line| line.strip_suffix(";") == Some(&format!("mod {name}")));
        assert!(run, "tests/main.rs needs the line `mod {name};`");
    }
    for file in folders::named("runs.rs") {
        let path: Vec<_> = file.iter().rev().take(3).map(|part| part.to_string_lossy()).collect();
        let line = format!("#[path = \"../src/protocols/{}/tests/runs.rs\"]", path[2]);
        assert!(include_str!("main.rs").contains(&line), "tests/main.rs needs a `mod` line after `{line}`");
    }
}
