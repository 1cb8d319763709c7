//! Bundles the JavaScript interpreter and the code editor for scripted nodes. See `xtask/bundle.mjs`.

use std::path::Path;
use std::process::Command;

use crate::browser::{NODE, NODE_PACKAGES};
use crate::needs;
use crate::process::{XtaskResult, run};
use crate::project::Project;

/// Adds the bundles to a built playground. This is skipped if Node is missing, because everything else works
/// without them.
pub fn for_page(project: &Project, folder: &Path) -> XtaskResult {
    if (NODE.detect)(project).is_none() {
        println!("Node 26 or newer is missing, so this page cannot edit or run nodes written in JavaScript.");
        return Ok(());
    }
    bundle(project, "page", folder)
}

/// Adds the interpreter to the core of the npm package.
pub fn for_npm(project: &Project, folder: &Path) -> XtaskResult {
    bundle(project, "npm", folder)
}

fn bundle(project: &Project, target: &str, folder: &Path) -> XtaskResult {
    needs::ensure_installed(project, &[&NODE_PACKAGES])?;
    run(Command::new("node").arg(project.path("xtask/bundle.mjs")).arg(target).arg(folder))
}
