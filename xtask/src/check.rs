//! Implements `cargo xtask test`, which runs the steps that fail fastest first and then prints a summary.

use std::env;
use std::time::{Duration, Instant};

use crate::browser::{self, CHROMIUM, NODE, NODE_PACKAGES};
use crate::cargo::{self, FMT_AND_CLIPPY, PROTOC};
use crate::firefox::{self, FIREFOX};
use crate::hosts::{self, PYTHON_PACKAGES};
use crate::needs::{self, Need};
use crate::page::{self, Effort};
use crate::process::{Beside, Failure, Outcome, spoken};
use crate::project::Project;
use crate::tools::{MDBOOK, TRUNK, WASM_BINDGEN, WASM_OPT};
use crate::wasm_target::WASM_TARGET;
use crate::{bench, book, npm};

/// The set of checks to run.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Tier {
    /// The checks to run for every change. Stops at the first failure.
    Quick,
    /// All checks, using the optimised playground. Continues after a failure.
    Full,
}

struct Step {
    name: &'static str,
    what: &'static str,
    /// Whether this check runs in the quick test suite or only with `--full`.
    tier: Tier,
    needs: &'static [&'static Need],
    run: fn(&Project, Tier) -> Outcome,
}

const PAGE: &str = "page";

const STEPS: &[Step] = &[
    Step {
        name: "fmt",
        what: "the code is formatted",
        tier: Tier::Quick,
        needs: &[&FMT_AND_CLIPPY],
        run: cargo::fmt,
    },
    Step {
        name: "js",
        what: "new JavaScript passes ESLint and the type checker",
        tier: Tier::Quick,
        needs: &[&NODE, &NODE_PACKAGES],
        run: |project, _| browser::check_scripts(project),
    },
    Step {
        name: "clippy",
        what: "no warnings, native and wasm32",
        tier: Tier::Quick,
        needs: &[&FMT_AND_CLIPPY, &WASM_TARGET],
        run: cargo::clippy,
    },
    Step {
        name: "doc",
        what: "the documentation builds without warnings",
        tier: Tier::Full,
        needs: &[],
        run: cargo::doc,
    },
    Step {
        name: "benches",
        what: "every benchmark compiles",
        tier: Tier::Full,
        needs: &[&FMT_AND_CLIPPY, &WASM_TARGET, &PROTOC],
        run: bench::check,
    },
    Step {
        name: "native",
        what: "unit, golden, property and documentation tests",
        tier: Tier::Quick,
        needs: &[&NODE],
        run: cargo::native,
    },
    Step {
        name: "wasm",
        what: "wasm gives the same results for every delay distribution and for searches",
        tier: Tier::Full,
        needs: &[&WASM_TARGET, &WASM_BINDGEN, &NODE],
        run: cargo::wasm,
    },
    Step {
        name: PAGE,
        what: "the page builds",
        tier: Tier::Quick,
        needs: &[&NODE, &WASM_TARGET, &WASM_BINDGEN, &TRUNK],
        run: |project, tier| {
            page::build(project, if tier == Tier::Full { Effort::Full } else { Effort::Quick })
        },
    },
    Step {
        name: "book",
        what: "the book's runs and links work",
        tier: Tier::Full,
        needs: &book::BOOK,
        run: book::test,
    },
    Step {
        name: "guests",
        what: "external protocols, including TiKV's crate, build their own playgrounds",
        tier: Tier::Full,
        needs: &[&WASM_TARGET, &PROTOC],
        run: cargo::guests,
    },
    Step {
        name: "npm",
        what: "the JavaScript package builds",
        tier: Tier::Full,
        needs: &npm::PACKAGE,
        run: |project, _| npm::build(project),
    },
    Step {
        name: "browser",
        what: "the page works in Chromium, and its traces match the native ones",
        tier: Tier::Quick,
        needs: &[&NODE, &NODE_PACKAGES, &CHROMIUM],
        run: browser::test,
    },
    Step {
        name: "hosts",
        what: "the examples, the wheel and installs from git work in their host tools; Python passes ruff \
             and mypy",
        tier: Tier::Full,
        needs: &[&NODE, &NODE_PACKAGES, &CHROMIUM, &MDBOOK, &PYTHON_PACKAGES],
        run: hosts::test,
    },
    Step {
        name: "firefox",
        what: "the page gives the same traces in Firefox",
        tier: Tier::Full,
        needs: &[&NODE, &NODE_PACKAGES, &FIREFOX],
        run: firefox::test,
    },
];

impl Step {
    /// Returns the names of the build steps whose output this check needs, such as the playground for the browser
    /// tests.
    fn inputs(&self, tier: Tier) -> &'static [&'static str] {
        const ALL: &[&str] = &[PAGE, "book", "guests", "npm"];
        match (self.name, tier) {
            ("browser", Tier::Full) => ALL,
            ("firefox", Tier::Full) if firefox::runs_all() => ALL,
            ("browser" | "firefox", _) => &[PAGE],
            ("hosts", _) => &[PAGE, "npm"],
            _ => &[],
        }
    }
}

/// How a step ended.
enum Verdict {
    Passed,
    Failed(Failure),
    /// The step could not run, for the given reason.
    Skipped(Failure),
}

struct Report {
    name: &'static str,
    time: Duration,
    verdict: Verdict,
}

/// Runs the named steps, or every step in the tier if `names` is empty.
pub fn test(project: &Project, tier: Tier, names: &[String]) -> Outcome {
    let start = Instant::now();
    let mut steps = Vec::new();
    for step in chosen(tier, names)? {
        match needs::ensure(project, step.needs) {
            // Only steps that are exclusive to the full tier may be skipped because of missing tools.
            Err(failure) if tier == Tier::Quick || step.tier == Tier::Quick => return Err(failure),
            tools => steps.push((step, tools)),
        }
    }
    if tier == Tier::Full && steps.iter().any(|(step, _)| step.name == PAGE) {
        needs::ensure(project, &[&WASM_OPT])?;
    }
    let installing = start.elapsed();
    // Builds often leave a core idle, so build the playground in parallel with the earlier steps.
    let early = steps.iter().skip(1).any(|(step, _)| step.name == PAGE);
    let build: &[&str] = if tier == Tier::Full { &["build"] } else { &["build", "--quick"] };
    let mut page = early.then(|| Beside::start(build, project.tools("page.log"))).transpose()?;
    let mut reports: Vec<Report> = Vec::new();
    for (step, tools) in steps {
        println!("\n── {}: {}", step.name, step.what);
        let step_start = Instant::now();
        let lacks_page =
            step.inputs(tier).contains(&PAGE) && reports.iter().any(|one| one.name == PAGE && one.failed());
        let verdict = match tools {
            Err(reason) => Verdict::Skipped(reason),
            Ok(()) if lacks_page => Verdict::Skipped(Failure::new("The page did not build.")),
            Ok(()) => {
                let built = page.take_if(|_| step.name == PAGE).map(Beside::end);
                built
                    .unwrap_or_else(|| (step.run)(project, tier))
                    .map_or_else(Verdict::Failed, |()| Verdict::Passed)
            }
        };
        let report = Report { name: step.name, time: step_start.elapsed(), verdict };
        println!("── {}", report.line());
        let stops = tier == Tier::Quick && report.failed();
        reports.push(report);
        if stops {
            break;
        }
    }
    println!("\n── summary\ntools    ready in {}", spoken(installing));
    reports.iter().for_each(|report| println!("{}", report.line()));
    let on_github = env::var_os("GITHUB_ACTIONS").is_some();
    println!("\n{}", conclusion(&reports, tier, on_github, start.elapsed())?);
    Ok(())
}

impl Report {
    fn failed(&self) -> bool {
        matches!(self.verdict, Verdict::Failed(_))
    }

    fn skipped(&self) -> bool {
        matches!(self.verdict, Verdict::Skipped(_))
    }

    fn line(&self) -> String {
        let (name, time) = (self.name, spoken(self.time));
        match &self.verdict {
            Verdict::Passed => format!("{name:8} passed in {time}"),
            Verdict::Failed(failure) => format!("{name:8} FAILED after {time}: {failure}"),
            Verdict::Skipped(reason) => format!("{name:8} SKIPPED: {reason}"),
        }
    }
}

/// Returns the final line of the summary. On GitHub, every step must run, so a skipped step counts as a failure.
fn conclusion(reports: &[Report], tier: Tier, on_github: bool, time: Duration) -> Outcome<String> {
    let names = |which: &dyn Fn(&Report) -> bool| {
        reports.iter().filter(|report| which(report)).map(|report| report.name).collect::<Vec<_>>().join(" ")
    };
    let failed = names(&|report| report.failed() || (on_github && report.skipped()));
    let (skipped, time) = (names(&Report::skipped), spoken(time));
    if !failed.is_empty() {
        let full = if tier == Tier::Full { "--full " } else { "" };
        Err(Failure::new(format!(
            "FAILED after {time}. To rerun the failed steps: cargo xtask test {full}{failed}"
        )))
    } else if skipped.is_empty() {
        Ok(format!("PASSED in {time}."))
    } else {
        Ok(format!("Nothing failed in {time}, but SKIPPED: {skipped}."))
    }
}

/// Returns the named steps, or all steps in the tier if `names` is empty, plus their prerequisites, in the order of
/// [`STEPS`].
fn chosen(tier: Tier, names: &[String]) -> Outcome<Vec<&'static Step>> {
    if let Some(name) = names.iter().find(|name| STEPS.iter().all(|step| step.name != *name)) {
        let known: Vec<_> = STEPS.iter().map(|step| step.name).collect();
        return Err(Failure::new(format!("Unknown step `{name}`. Available steps: {}.", known.join(" "))));
    }
    let asked = |step: &Step| {
        if names.is_empty() { step.tier <= tier } else { names.iter().any(|name| name == step.name) }
    };
    let is_input = |name| STEPS.iter().any(|step| asked(step) && step.inputs(tier).contains(&name));
    Ok(STEPS.iter().filter(|step| asked(step) || is_input(step.name)).collect())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::arguments::HELP;

    fn names(tier: Tier, asked: &str) -> String {
        let asked: Vec<_> = asked.split_whitespace().map(str::to_owned).collect();
        let steps = chosen(tier, &asked).expect("known steps");
        steps.iter().map(|step| step.name).collect::<Vec<_>>().join(" ")
    }

    #[test]
    fn no_name_means_every_step_of_the_tier() {
        assert_eq!(names(Tier::Quick, ""), "fmt js clippy native page browser");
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
        let failure = chosen(Tier::Quick, &["fmt".into(), "lint".into()]).map(|_| ()).expect_err("unknown");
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
            for Step { name, .. } in STEPS {
                assert!(text.split_whitespace().any(|word| word == *name), "{place} lacks `{name}`");
            }
        }
    }

    #[test]
    fn a_skipped_step_has_not_passed_and_fails_on_github() {
        let report = |name, verdict| Report { name, time: Duration::ZERO, verdict };
        let ended = |reports: &[Report], on_github| {
            conclusion(reports, Tier::Full, on_github, Duration::ZERO).map_err(|failure| failure.to_string())
        };
        let reports = [
            report("fmt", Verdict::Passed),
            report("firefox", Verdict::Skipped(Failure::new("Install it."))),
            report("doc", Verdict::Failed(Failure::new("A link."))),
        ];
        assert_eq!(ended(&reports[..1], true), Ok("PASSED in 0.0 s.".into()));
        assert_eq!(ended(&reports[..2], false), Ok("Nothing failed in 0.0 s, but SKIPPED: firefox.".into()));
        assert!(ended(&reports[..2], true).is_err_and(|line| line.ends_with("test --full firefox")));
        assert!(ended(&reports, false).is_err_and(|line| line.ends_with("test --full doc")));
    }
}
