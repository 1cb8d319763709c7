//! Runs the benchmarks and checks that they compile.

use std::process::Command;

use crate::browser::{self, CHROMIUM, NODE, NODE_PACKAGES};
use crate::cargo;
use crate::needs;
use crate::page::{self, BuildMode};
use crate::process::{XtaskResult, run};
use crate::project::Project;
use crate::steps::Tier;
use crate::wasm_target::TARGET;

/// Runs all benchmarks, or only the playground's benchmarks if there are arguments.
pub fn run_benchmarks(project: &Project, arguments: &[String]) -> XtaskResult {
    if arguments.is_empty() {
        run(cargo::command(project, "bench").args(["--locked", "--bench", "simulator"]))?;
        run(standalone_cargo_command(project, "run", "peers").arg("--release"))?;
        needs::ensure_installed(project, &[&NODE])?;
        run(cargo::command(project, "build").args(["--locked", "--profile", "dist"]))?;
        run(Command::new("node").arg("benches/history.mjs").current_dir(project.path("")))?;
    }
    page::build(project, BuildMode::Optimised)?;
    needs::ensure_installed(project, &[&NODE, &NODE_PACKAGES, &CHROMIUM])?;
    browser::bench(project, arguments)
}

/// Checks that every benchmark in Rust compiles.
pub fn check(project: &Project, tier: Tier) -> XtaskResult {
    let simulator = cargo::clippy_native(project, tier);
    let wasm = run(standalone_cargo_command(project, "check", "wasm").args(["--target", TARGET]));
    simulator.and(wasm).and(run(standalone_cargo_command(project, "check", "peers").arg("--all-targets")))
}

/// Returns a Cargo command for a standalone workspace under `benches`. It shares the main target folder.
fn standalone_cargo_command(project: &Project, task: &str, folder: &str) -> Command {
    let mut cargo = cargo::command(project, task);
    cargo.args(["--locked", "--manifest-path", &format!("benches/{folder}/Cargo.toml")]);
    cargo.arg("--target-dir").arg(project.path("target"));
    cargo
}
