//! Runs the browser tests that `tests/browser/firefox.config.mjs` selects in Firefox.

use std::env;
use std::path::PathBuf;

use crate::needs::RequiredTool;
use crate::process::{XtaskError, XtaskResult, run};
use crate::project::Project;
use crate::steps::Tier;
use crate::{browser, debian, machine};

/// Stock Firefox, rather than Playwright's patched build.
pub const FIREFOX: RequiredTool = RequiredTool {
    name: "Firefox",
    install_hint: "apt-get on Debian (about 20 s), otherwise install manually",
    detect: |project| find_firefox().map(|path| project.display_path(&path)),
    install: |_| {
        if debian::can_install() { browser::install("firefox-esr") } else { Err(not_installed_error()) }
    },
};

/// Runs the tests against the page in `dist/`.
pub fn test(project: &Project, tier: Tier) -> XtaskResult {
    if should_run_all_tests() {
        browser::build_programs(project, tier)?;
    }
    let mut tests = browser::test_command(project)?;
    tests.env("FIREFOX_PATH", find_firefox().ok_or_else(not_installed_error)?);
    run(tests.args(["--config", "firefox.config.mjs"]).args(["--grep-invert", browser::excluded_tags(tier)]))
}

/// Returns whether to run every supported test in Firefox instead of only the core set.
pub fn should_run_all_tests() -> bool {
    env::var_os("QUORATE_FIREFOX").is_some_and(|set| set == "all")
}

fn find_firefox() -> Option<PathBuf> {
    let usual =
        ["/Applications/Firefox.app/Contents/MacOS/firefox", "C:/Program Files/Mozilla Firefox/firefox.exe"];
    machine::find_program("FIREFOX", &["firefox-esr", "firefox"], &usual)
}

fn not_installed_error() -> XtaskError {
    XtaskError::new(
        "Install a current Firefox (on Debian, `apt-get install firefox-esr`) or set FIREFOX to its path, \
         then run this again.",
    )
}
