//! Implements `cargo xtask test` and `cargo xtask lint`, which run the steps that fail fastest first and then print a
//! summary.

use std::env;
use std::time::{Duration, Instant};

use crate::browser::{self, CHROMIUM, NODE, NODE_PACKAGES};
use crate::cargo::{self, FMT_AND_CLIPPY, PROTOC};
use crate::firefox::{self, FIREFOX};
use crate::hosts::{self, PYTHON_PACKAGES};
use crate::needs::{self, RequiredTool};
use crate::page::{self, BuildMode};
use crate::process::{BackgroundTask, XtaskError, XtaskResult, format_duration};
use crate::project::Project;
use crate::tools::{MDBOOK, TRUNK, WASM_BINDGEN, WASM_OPT};
use crate::wasm_target::WASM_TARGET;
use crate::{bench, book, npm};

/// The set of checks to run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Tier {
    /// The checks to run for every change. Stops at the first failure.
    Quick,
    /// All checks, using the optimised playground. Continues after a failure.
    Full,
}

struct CheckStep {
    name: &'static str,
    description: &'static str,
    /// Whether this check runs for every change or only with `--full`.
    tier: Tier,
    required_tools: &'static [&'static RequiredTool],
    run: fn(&Project, Tier) -> XtaskResult,
}

const PAGE_STEP_NAME: &str = "page";
/// The steps of `cargo xtask lint`. `cargo xtask test` runs them only with `--full`, or if they are named.
pub const LINT_STEP_NAMES: [&str; 3] = ["fmt", "js", "clippy"];

const STEPS: &[CheckStep] = &[
    CheckStep {
        name: "fmt",
        description: "the code is formatted",
        tier: Tier::Quick,
        required_tools: &[&FMT_AND_CLIPPY],
        run: cargo::fmt,
    },
    CheckStep {
        name: "js",
        description: "new JavaScript passes ESLint and the type checker",
        tier: Tier::Quick,
        required_tools: &[&NODE, &NODE_PACKAGES],
        run: |project, _| browser::check_scripts(project),
    },
    CheckStep {
        name: "clippy",
        description: "no warnings, native and wasm32",
        tier: Tier::Quick,
        required_tools: &[&FMT_AND_CLIPPY, &WASM_TARGET],
        run: cargo::clippy,
    },
    CheckStep {
        name: "doc",
        description: "the documentation builds without warnings",
        tier: Tier::Full,
        required_tools: &[],
        run: cargo::doc,
    },
    CheckStep {
        name: "benches",
        description: "every benchmark compiles",
        tier: Tier::Full,
        required_tools: &[&FMT_AND_CLIPPY, &WASM_TARGET, &PROTOC],
        run: bench::check,
    },
    CheckStep {
        name: "native",
        description: "unit, golden, property and documentation tests",
        tier: Tier::Quick,
        required_tools: &[&NODE],
        run: cargo::run_native_tests,
    },
    CheckStep {
        name: "wasm",
        description: "wasm gives the same results for every delay distribution and for searches",
        tier: Tier::Full,
        required_tools: &[&WASM_TARGET, &WASM_BINDGEN, &NODE],
        run: cargo::run_wasm_tests,
    },
    CheckStep {
        name: PAGE_STEP_NAME,
        description: "the page builds",
        tier: Tier::Quick,
        required_tools: &[&NODE, &WASM_TARGET, &WASM_BINDGEN, &TRUNK],
        run: |project, tier| {
            page::build(project, if tier == Tier::Full { BuildMode::Optimised } else { BuildMode::Quick })
        },
    },
    CheckStep {
        name: "book",
        description: "the book's runs and links work",
        tier: Tier::Full,
        required_tools: &book::BOOK_TOOLS,
        run: book::test,
    },
    CheckStep {
        name: "guests",
        description: "external protocols, including TiKV's crate, build their own playgrounds",
        tier: Tier::Full,
        required_tools: &[&WASM_TARGET, &PROTOC],
        run: cargo::build_guest_playground,
    },
    CheckStep {
        name: "npm",
        description: "the JavaScript package builds",
        tier: Tier::Full,
        required_tools: &npm::PACKAGE_TOOLS,
        run: |project, _| npm::build(project),
    },
    CheckStep {
        name: "browser",
        description: "the page works in Chromium, and its traces match the native ones",
        tier: Tier::Quick,
        required_tools: &[&NODE, &NODE_PACKAGES, &CHROMIUM],
        run: browser::test,
    },
    CheckStep {
        name: "hosts",
        description: "the examples, the wheel and installs from git work in their host tools; Python passes ruff \
             and mypy",
        tier: Tier::Full,
        required_tools: &[&NODE, &NODE_PACKAGES, &CHROMIUM, &MDBOOK, &PYTHON_PACKAGES],
        run: hosts::test,
    },
    CheckStep {
        name: "firefox",
        description: "the page gives the same traces in Firefox",
        tier: Tier::Full,
        required_tools: &[&NODE, &NODE_PACKAGES, &FIREFOX],
        run: firefox::test,
    },
];

impl CheckStep {
    /// Returns the names of the build steps whose output this check needs, such as the playground for the browser
    /// tests.
    fn prerequisites(&self, tier: Tier) -> &'static [&'static str] {
        const ALL_BUILD_STEPS: &[&str] = &[PAGE_STEP_NAME, "book", "guests", "npm"];
        match (self.name, tier) {
            ("browser", Tier::Full) => ALL_BUILD_STEPS,
            ("firefox", Tier::Full) if firefox::should_run_all_tests() => ALL_BUILD_STEPS,
            ("browser" | "firefox", _) => &[PAGE_STEP_NAME],
            ("hosts", _) => &[PAGE_STEP_NAME, "npm"],
            _ => &[],
        }
    }
}

/// How a step ended.
enum CheckStepResult {
    Passed,
    Failed(XtaskError),
    /// The step could not run, for the given reason.
    Skipped(XtaskError),
}

struct CheckStepReport {
    name: &'static str,
    time: Duration,
    result: CheckStepResult,
}

/// Runs the named steps, or the tier's default steps if `names` is empty.
pub fn test(project: &Project, tier: Tier, names: &[String]) -> XtaskResult {
    let start = Instant::now();
    let mut steps = Vec::new();
    for step in select_steps(tier, names)? {
        match needs::ensure_installed(project, step.required_tools) {
            // Only steps that are exclusive to the full tier may be skipped because of missing tools.
            Err(failure) if tier == Tier::Quick || step.tier == Tier::Quick => return Err(failure),
            tools => steps.push((step, tools)),
        }
    }
    if tier == Tier::Full && steps.iter().any(|(step, _)| step.name == PAGE_STEP_NAME) {
        needs::ensure_installed(project, &[&WASM_OPT])?;
    }
    let installing = start.elapsed();
    // Builds often leave a core idle, so build the playground in parallel with the earlier steps.
    let early = steps.iter().skip(1).any(|(step, _)| step.name == PAGE_STEP_NAME);
    let build: &[&str] = if tier == Tier::Full { &["build"] } else { &["build", "--quick"] };
    let mut page = early.then(|| BackgroundTask::start(build, project.tools_path("page.log"))).transpose()?;
    let mut reports: Vec<CheckStepReport> = Vec::new();
    for (step, tools) in steps {
        println!("\n── {}: {}", step.name, step.description);
        let step_start = Instant::now();
        let lacks_page = step.prerequisites(tier).contains(&PAGE_STEP_NAME)
            && reports.iter().any(|one| one.name == PAGE_STEP_NAME && one.failed());
        let result = match tools {
            Err(reason) => CheckStepResult::Skipped(reason),
            Ok(()) if lacks_page => CheckStepResult::Skipped(XtaskError::new("The page did not build.")),
            Ok(()) => {
                let built = page.take_if(|_| step.name == PAGE_STEP_NAME).map(BackgroundTask::wait);
                built
                    .unwrap_or_else(|| (step.run)(project, tier))
                    .map_or_else(CheckStepResult::Failed, |()| CheckStepResult::Passed)
            }
        };
        let report = CheckStepReport { name: step.name, time: step_start.elapsed(), result };
        println!("── {}", report.summary_line());
        let stops = tier == Tier::Quick && report.failed();
        reports.push(report);
        if stops {
            break;
        }
    }
    println!("\n── summary\ntools    ready in {}", format_duration(installing));
    reports.iter().for_each(|report| println!("{}", report.summary_line()));
    let on_github = env::var_os("GITHUB_ACTIONS").is_some();
    println!("\n{}", overall_result(&reports, tier, on_github, start.elapsed())?);
    Ok(())
}

impl CheckStepReport {
    fn failed(&self) -> bool {
        matches!(self.result, CheckStepResult::Failed(_))
    }

    fn skipped(&self) -> bool {
        matches!(self.result, CheckStepResult::Skipped(_))
    }

    fn summary_line(&self) -> String {
        let (name, time) = (self.name, format_duration(self.time));
        match &self.result {
            CheckStepResult::Passed => format!("{name:8} passed in {time}"),
            CheckStepResult::Failed(failure) => format!("{name:8} FAILED after {time}: {failure}"),
            CheckStepResult::Skipped(reason) => format!("{name:8} SKIPPED: {reason}"),
        }
    }
}

/// Returns the final line of the summary. On GitHub, every step must run, so a skipped step counts as a failure.
fn overall_result(
    reports: &[CheckStepReport],
    tier: Tier,
    on_github: bool,
    time: Duration,
) -> XtaskResult<String> {
    let names = |which: &dyn Fn(&CheckStepReport) -> bool| {
        reports.iter().filter(|report| which(report)).map(|report| report.name).collect::<Vec<_>>().join(" ")
    };
    let failed = names(&|report| report.failed() || (on_github && report.skipped()));
    let (skipped, time) = (names(&CheckStepReport::skipped), format_duration(time));
    if !failed.is_empty() {
        let full = if tier == Tier::Full { "--full " } else { "" };
        Err(XtaskError::new(format!(
            "FAILED after {time}. To rerun the failed steps: cargo xtask test {full}{failed}"
        )))
    } else if skipped.is_empty() {
        Ok(format!("PASSED in {time}."))
    } else {
        Ok(format!("Nothing failed in {time}, but SKIPPED: {skipped}."))
    }
}

/// Returns the named steps, or the tier's default steps if `names` is empty, plus their prerequisites, in the order of
/// [`STEPS`].
fn select_steps(tier: Tier, names: &[String]) -> XtaskResult<Vec<&'static CheckStep>> {
    if let Some(name) = names.iter().find(|name| STEPS.iter().all(|step| step.name != *name)) {
        let known: Vec<_> = STEPS.iter().map(|step| step.name).collect();
        return Err(XtaskError::new(format!("Unknown step `{name}`. Available steps: {}.", known.join(" "))));
    }
    let is_default = |step: &CheckStep| {
        tier == Tier::Full || (step.tier == Tier::Quick && !LINT_STEP_NAMES.contains(&step.name))
    };
    let is_requested = |step: &CheckStep| {
        if names.is_empty() { is_default(step) } else { names.iter().any(|name| name == step.name) }
    };
    let is_input =
        |name| STEPS.iter().any(|step| is_requested(step) && step.prerequisites(tier).contains(&name));
    Ok(STEPS.iter().filter(|step| is_requested(step) || is_input(step.name)).collect())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::arguments::HELP;

    fn names(tier: Tier, is_requested: &str) -> String {
        let is_requested: Vec<_> = is_requested.split_whitespace().map(str::to_owned).collect();
        let steps = select_steps(tier, &is_requested).expect("known steps");
        steps.iter().map(|step| step.name).collect::<Vec<_>>().join(" ")
    }

    #[test]
    fn only_the_full_tier_lints_by_default() {
        assert_eq!(names(Tier::Quick, ""), "native page browser");
        assert_eq!(names(Tier::Quick, &LINT_STEP_NAMES.join(" ")), "fmt js clippy");
        assert_eq!(
            names(Tier::Full, ""),
            "fmt js clippy doc benches native wasm page book guests npm browser hosts firefox"
        );
    }

    #[test]
    fn steps_keep_their_order_and_the_browser_gets_a_new_page() {
        assert_eq!(names(Tier::Quick, "native doc fmt"), "fmt doc native");
        assert_eq!(names(Tier::Quick, "browser"), "page browser");
        assert_eq!(names(Tier::Full, "browser"), "page book guests npm browser");
        assert_eq!(names(Tier::Full, "hosts"), "page npm hosts");
    }

    #[test]
    fn an_unknown_step_is_refused_with_the_known_ones() {
        let failure =
            select_steps(Tier::Quick, &["fmt".into(), "lint".into()]).map(|_| ()).expect_err("unknown");
        assert!(failure.to_string().contains("`lint`. Available steps: fmt js clippy"));
    }

    #[test]
    fn the_help_names_every_step_and_github_runs_it() {
        let jobs = include_str!("../../.github/workflows/test.yml").split(", steps: ").skip(1);
        let run: Vec<_> = jobs
            .filter_map(|job| job.split([',', '}']).next())
            .map(|steps| names(Tier::Full, steps))
            .collect();
        for (place, text) in [("the help", HELP), ("test.yml", &run.join(" "))] {
            for CheckStep { name, .. } in STEPS {
                assert!(text.split_whitespace().any(|word| word == *name), "{place} lacks `{name}`");
            }
        }
    }

    #[test]
    fn a_skipped_step_has_not_passed_and_fails_on_github() {
        let report = |name, result| CheckStepReport { name, time: Duration::ZERO, result };
        let ended = |reports: &[CheckStepReport], on_github| {
            overall_result(reports, Tier::Full, on_github, Duration::ZERO)
                .map_err(|failure| failure.to_string())
        };
        let reports = [
            report("fmt", CheckStepResult::Passed),
            report("firefox", CheckStepResult::Skipped(XtaskError::new("Install it."))),
            report("doc", CheckStepResult::Failed(XtaskError::new("A link."))),
        ];
        assert_eq!(ended(&reports[..1], true), Ok("PASSED in 0.0 s.".into()));
        assert_eq!(ended(&reports[..2], false), Ok("Nothing failed in 0.0 s, but SKIPPED: firefox.".into()));
        assert!(ended(&reports[..2], true).is_err_and(|line| line.ends_with("test --full firefox")));
        assert!(ended(&reports, false).is_err_and(|line| line.ends_with("test --full doc")));
    }
}
