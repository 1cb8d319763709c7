//! Detects and installs the tools that tasks require.

use std::time::Instant;

use crate::process::{XtaskError, XtaskResult, format_duration};
use crate::project::Project;
use crate::{browser, cargo, firefox, hosts, tools, wasm_target};

/// A program or library that a task needs.
pub struct RequiredTool {
    /// The tool's display name.
    pub name: &'static str,
    /// A description of how the tool is installed and how long that usually takes.
    pub install_hint: &'static str,
    /// Returns the tool's location and version if it is installed. This must be fast, because every task calls it.
    pub detect: fn(&Project) -> Option<String>,
    /// Installs the tool, or returns an error with instructions for installing it manually.
    pub install: fn(&Project) -> XtaskResult,
}

/// All tools, in dependency order.
const ALL_TOOLS: [&RequiredTool; 13] = [
    &wasm_target::WASM_TARGET,
    &tools::WASM_BINDGEN,
    &tools::TRUNK,
    &browser::NODE,
    &tools::WASM_OPT,
    &tools::MDBOOK,
    &cargo::FMT_AND_CLIPPY,
    &browser::NODE_PACKAGES,
    &browser::CHROMIUM,
    &cargo::TEST_PYTHON,
    &firefox::FIREFOX,
    &cargo::PROTOC,
    &hosts::PYTHON_PACKAGES,
];

/// Installs any of the given tools that are missing.
pub fn ensure_installed(project: &Project, needs: &[&RequiredTool]) -> XtaskResult {
    // Another task may be using the build folder, so it is left alone unless there is something to install.
    if needs.iter().all(|tool| (tool.detect)(project).is_some()) {
        return Ok(());
    }
    let outcome = needs.iter().try_for_each(|tool| install_if_missing(project, tool));
    tools::remove_build_folder(project);
    outcome
}

fn install_if_missing(project: &Project, tool: &RequiredTool) -> XtaskResult {
    if (tool.detect)(project).is_some() {
        return Ok(());
    }
    println!("Missing: {}. To get it: {}.", tool.name, tool.install_hint);
    let start = Instant::now();
    (tool.install)(project)?;
    match (tool.detect)(project) {
        Some(place) => {
            let time = format_duration(start.elapsed());
            println!("Installed: {}, {place} ({time}).\n", tool.name);
            Ok(())
        }
        None => Err(XtaskError::new(format!(
            "{} was installed but still cannot be found. Run `cargo xtask doctor` to see which tools are \
             detected.",
            tool.name
        ))),
    }
}

/// Prints which tools are installed and how to install the missing ones.
pub fn doctor(project: &Project) {
    let mut missing = 0;
    for tool in ALL_TOOLS {
        match (tool.detect)(project) {
            Some(place) => println!("found    {:22} {place}", tool.name),
            None => {
                missing += 1;
                println!("missing  {:22} to get it: {}", tool.name, tool.install_hint);
            }
        }
    }
    match missing {
        0 => println!("\nNothing is missing."),
        _ => println!("\nEach task installs the missing tools that it needs, where possible."),
    }
}
