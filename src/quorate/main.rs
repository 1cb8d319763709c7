//! The command `quorate`.

use quorate::cli;

fn main() -> std::process::ExitCode {
    cli::execute(&cli::command().get_matches())
}
