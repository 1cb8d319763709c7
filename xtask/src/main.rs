//! Build and test automation for Quorate, run as `cargo xtask TASK`.
//!
//! Every task first reports any missing tools (see [`needs`]) and installs them into the git-ignored `.tools/` folder.

mod arguments;
mod bench;
mod book;
mod browser;
mod bundle;
mod cargo;
mod check;
mod checksum;
mod debian;
mod firefox;
mod hosts;
mod machine;
mod needs;
mod npm;
mod optimise;
mod page;
mod process;
mod project;
mod serve;
mod tools;
mod wasm_target;

use std::process::ExitCode;

use arguments::Task;
use process::Outcome;
use project::Project;

fn main() -> ExitCode {
    let task = match arguments::parse(std::env::args().skip(1)) {
        Ok(task) => task,
        Err(failure) => {
            eprintln!("{failure}\n\n{}", arguments::HELP);
            return ExitCode::from(2);
        }
    };
    match perform(task) {
        Ok(()) => ExitCode::SUCCESS,
        Err(failure) => {
            eprintln!("\n{failure}");
            ExitCode::FAILURE
        }
    }
}

fn perform(task: Task) -> Outcome {
    let project = Project::find()?;
    match task {
        Task::Serve { port, open } => serve::serve(&project, port, open),
        Task::ServeBook { port, server } => serve::add_book(&project, port, server),
        Task::Build { effort } => page::build(&project, effort),
        Task::Test { tier, steps } => check::test(&project, tier, &steps),
        Task::Book => book::build(&project),
        Task::Npm => npm::build(&project),
        Task::Bench { arguments } => bench::measure(&project, &arguments),
        Task::Finish => page::finish(&project),
        Task::Doctor => {
            needs::doctor(&project);
            Ok(())
        }
        Task::Help => {
            println!("{}", arguments::HELP);
            Ok(())
        }
    }
}
