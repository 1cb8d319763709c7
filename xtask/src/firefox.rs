//! Runs the browser tests that `tests/browser/firefox.config.mjs` selects in Firefox.

use std::env;
use std::path::PathBuf;

use crate::check::Tier;
use crate::needs::Need;
use crate::process::{Failure, Outcome, run};
use crate::project::Project;
use crate::{browser, debian, machine};

/// Stock Firefox, rather than Playwright's patched build.
pub const FIREFOX: Need = Need {
    name: "Firefox",
    way: "apt-get on Debian (about 20 s), otherwise install manually",
    found: |project| firefox().map(|path| project.shown(&path)),
    get: |_| if debian::can_install() { browser::install("firefox-esr") } else { Err(missing()) },
};

/// Runs the tests against the page in `dist/`.
pub fn test(project: &Project, tier: Tier) -> Outcome {
    let mut tests = browser::tests(project)?;
    tests.env("FIREFOX_PATH", firefox().ok_or_else(missing)?);
    run(tests.args(["--config", "firefox.config.mjs"]).args(browser::selection(tier)))
}

/// Returns whether to run every supported test in Firefox instead of only the core set.
pub fn runs_all() -> bool {
    env::var_os("QUORATE_FIREFOX").is_some_and(|set| set == "all")
}

fn firefox() -> Option<PathBuf> {
    let usual =
        ["/Applications/Firefox.app/Contents/MacOS/firefox", "C:/Program Files/Mozilla Firefox/firefox.exe"];
    machine::installed("FIREFOX", &["firefox-esr", "firefox"], &usual)
}

fn missing() -> Failure {
    Failure::new(
        "Install a current Firefox (on Debian, `apt-get install firefox-esr`) or set FIREFOX to its path, \
         then run this again.",
    )
}
