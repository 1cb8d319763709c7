//! Detects and installs the tools that tasks require.

use std::time::Instant;

use crate::process::{Failure, Outcome, spoken};
use crate::project::Project;
use crate::{browser, cargo, firefox, hosts, tools, wasm_target};

/// A program or library that a task needs.
pub struct Need {
    /// The tool's display name.
    pub name: &'static str,
    /// A description of how the tool is installed and how long that usually takes.
    pub way: &'static str,
    /// Returns the tool's location and version if it is installed. This must be fast, because every task calls it.
    pub found: fn(&Project) -> Option<String>,
    /// Installs the tool, or returns an error with instructions for installing it manually.
    pub get: fn(&Project) -> Outcome,
}

/// All tools, in dependency order.
const ALL: [&Need; 12] = [
    &wasm_target::WASM_TARGET,
    &tools::WASM_BINDGEN,
    &tools::TRUNK,
    &browser::NODE,
    &tools::WASM_OPT,
    &tools::MDBOOK,
    &cargo::FMT_AND_CLIPPY,
    &browser::NODE_PACKAGES,
    &browser::CHROMIUM,
    &firefox::FIREFOX,
    &cargo::PROTOC,
    &hosts::PYTHON_PACKAGES,
];

/// Installs any of the given tools that are missing.
pub fn ensure(project: &Project, needs: &[&Need]) -> Outcome {
    // Another task may be using the build folder, so it is left alone unless there is something to install.
    if needs.iter().all(|need| (need.found)(project).is_some()) {
        return Ok(());
    }
    let outcome = needs.iter().try_for_each(|need| get_if_missing(project, need));
    tools::remove_build_folder(project);
    outcome
}

fn get_if_missing(project: &Project, need: &Need) -> Outcome {
    if (need.found)(project).is_some() {
        return Ok(());
    }
    println!("Missing: {}. To get it: {}.", need.name, need.way);
    let start = Instant::now();
    (need.get)(project)?;
    match (need.found)(project) {
        Some(place) => {
            let time = spoken(start.elapsed());
            println!("Installed: {}, {place} ({time}).\n", need.name);
            Ok(())
        }
        None => Err(Failure::new(format!(
            "{} was installed but still cannot be found. Run `cargo xtask doctor` to see which tools are \
             detected.",
            need.name
        ))),
    }
}

/// Prints which tools are installed and how to install the missing ones.
pub fn doctor(project: &Project) {
    let mut missing = 0;
    for need in ALL {
        match (need.found)(project) {
            Some(place) => println!("found    {:22} {place}", need.name),
            None => {
                missing += 1;
                println!("missing  {:22} to get it: {}", need.name, need.way);
            }
        }
    }
    match missing {
        0 => println!("\nNothing is missing."),
        _ => println!("\nEach task installs the missing tools that it needs, where possible."),
    }
}
