//! The command and the page of Quorate, with this package's protocol.

fn main() -> std::process::ExitCode {
    quorate_kit::Playground::of::<ring_election::Node>().run()
}
