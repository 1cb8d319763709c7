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
mod passes;
mod process;
mod project;
mod serve;
mod steps;
mod tools;
mod wasm_target;

use std::process::ExitCode;

use arguments::Task;
use process::XtaskResult;
use project::Project;

fn main() -> ExitCode {
    let task = match arguments::parse(std::env::args().skip(1)) {
        Ok(task) => task,
        Err(failure) => {
            eprintln!("{failure}\n\n{}", arguments::HELP);
            return ExitCode::from(2);
        }
    };
    match run_task(task) {
        Ok(()) => ExitCode::SUCCESS,
        Err(failure) => {
            eprintln!("\n{failure}");
            ExitCode::FAILURE
        }
    }
}

fn run_task(task: Task) -> XtaskResult {
    let project = Project::find()?;
    match task {
        Task::Serve { port, open } => serve::serve(&project, port, open),
        Task::ServeBook { port, server_pid } => serve::add_book(&project, port, server_pid),
        Task::Build { mode } => page::build(&project, mode),
        Task::Test { tier, steps, resume } => check::test(&project, tier, &steps, resume),
        Task::Book => book::build(&project),
        Task::Npm => npm::build(&project),
        Task::Bench { arguments } => bench::run_benchmarks(&project, &arguments),
        Task::PostBuild => page::post_build(&project),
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
