//! The Quorate CLI and playground, with this package's protocol.

fn main() -> std::process::ExitCode {
    quorate_kit::Playground::of::<first_value::Node>().run()
}
