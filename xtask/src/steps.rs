//! The steps of `cargo xtask test` and `cargo xtask lint`, and the tiers that they belong to.

use crate::browser::{self, CHROMIUM, NODE, NODE_PACKAGES};
use crate::cargo::{self, FMT_AND_CLIPPY, PROTOC, TEST_PYTHON};
use crate::firefox::{self, FIREFOX};
use crate::hosts::{self, PYTHON_PACKAGES};
use crate::needs::RequiredTool;
use crate::page::{self, BuildMode};
use crate::process::{XtaskError, XtaskResult};
use crate::project::Project;
use crate::tools::{MDBOOK, TRUNK, WASM_BINDGEN};
use crate::wasm_target::WASM_TARGET;
use crate::{bench, book, npm};

/// How much to test. Each tier includes the ones before it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Tier {
    /// The tests that show whether a checkout works.
    Smoke,
    /// The tests that every change must pass. They use the same builds as the smoke tests.
    Ci,
    /// All tests and lints, using the optimised playground. Only this tier continues after a failure.
    Full,
}

/// A check or a build that can be run by name.
pub struct CheckStep {
    pub name: &'static str,
    pub description: &'static str,
    /// The first tier that includes this step.
    pub tier: Tier,
    pub required_tools: &'static [&'static RequiredTool],
    pub run: fn(&Project, Tier) -> XtaskResult,
}

/// The step that builds the playground.
pub const PAGE_STEP_NAME: &str = "page";
/// The steps of `cargo xtask lint`. `cargo xtask test` runs them only with `--full`, or if they are named.
pub const LINT_STEP_NAMES: [&str; 3] = ["fmt", "js", "clippy"];

/// All steps in the order in which they run, with those that fail fastest first.
const STEPS: &[CheckStep] = &[
    CheckStep {
        name: "fmt",
        description: "the code is formatted",
        tier: Tier::Ci,
        required_tools: &[&FMT_AND_CLIPPY],
        run: cargo::fmt,
    },
    CheckStep {
        name: "js",
        description: "new JavaScript passes ESLint and the type checker",
        tier: Tier::Ci,
        required_tools: &[&NODE, &NODE_PACKAGES],
        run: |project, _| browser::check_scripts(project),
    },
    CheckStep {
        name: "clippy",
        description: "no warnings, native and wasm32",
        tier: Tier::Ci,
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
        name: "smoke",
        description: "every protocol, the gallery's claims, the golden traces, the released documents and each \
             subcommand",
        tier: Tier::Smoke,
        required_tools: &[&NODE],
        run: cargo::run_smoke_tests,
    },
    CheckStep {
        name: "native",
        description: "the other unit, integration, property and documentation tests",
        tier: Tier::Ci,
        required_tools: &[&NODE, &TEST_PYTHON],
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
        tier: Tier::Smoke,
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
        name: "journeys",
        description: "the page's main features work in Chromium, and its traces match the native ones",
        tier: Tier::Smoke,
        required_tools: &[&NODE, &NODE_PACKAGES, &CHROMIUM],
        run: |project, _| browser::run_smoke_tests(project),
    },
    CheckStep {
        name: "browser",
        description: "the other tests in Chromium",
        tier: Tier::Ci,
        required_tools: &[&NODE, &NODE_PACKAGES, &CHROMIUM],
        run: browser::test,
    },
    CheckStep {
        name: "trunk",
        description: "plain `trunk serve` gives a working page",
        tier: Tier::Full,
        required_tools: &[&NODE, &NODE_PACKAGES, &CHROMIUM, &WASM_TARGET, &WASM_BINDGEN, &TRUNK],
        run: |project, _| browser::test_trunk_serve(project),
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
    /// Returns the names of the steps that are selected together with this one: the builds that it needs, and the
    /// smoke tests that it leaves out.
    pub fn prerequisites(&self, tier: Tier) -> &'static [&'static str] {
        match (self.name, tier) {
            ("native", _) => &["smoke"],
            ("browser", Tier::Full) => &[PAGE_STEP_NAME, "book", "guests", "npm", "journeys"],
            ("browser", _) => &[PAGE_STEP_NAME, "journeys"],
            ("firefox", Tier::Full) if firefox::should_run_all_tests() => {
                &[PAGE_STEP_NAME, "book", "guests", "npm"]
            }
            ("journeys" | "firefox", _) => &[PAGE_STEP_NAME],
            ("hosts", _) => &[PAGE_STEP_NAME, "npm"],
            _ => &[],
        }
    }

    /// Returns one file for each build that this step makes or uses. Every new build writes that file again.
    pub fn built_files(&self, tier: Tier) -> impl Iterator<Item = &'static str> {
        self.prerequisites(tier).iter().chain([&self.name]).filter_map(|name| match *name {
            PAGE_STEP_NAME => Some("dist/quorate.html"),
            "book" => Some("dist/book/index.html"),
            "guests" => Some("target/guests/index.html"),
            "npm" => Some("target/npm/licences.txt"),
            _ => None,
        })
    }
}

/// Returns the named steps, or the tier's default steps if `names` is empty, plus their prerequisites, in the order of
/// [`STEPS`].
pub fn select(tier: Tier, names: &[String]) -> XtaskResult<Vec<&'static CheckStep>> {
    if let Some(name) = names.iter().find(|name| STEPS.iter().all(|step| step.name != *name)) {
        let known: Vec<_> = STEPS.iter().map(|step| step.name).collect();
        return Err(XtaskError::new(format!("Unknown step `{name}`. Available steps: {}.", known.join(" "))));
    }
    let is_default =
        |step: &CheckStep| tier == Tier::Full || (step.tier <= tier && !LINT_STEP_NAMES.contains(&step.name));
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
        let steps = select(tier, &is_requested).expect("known steps");
        steps.iter().map(|step| step.name).collect::<Vec<_>>().join(" ")
    }

    #[test]
    fn each_tier_includes_the_one_before_and_only_the_full_tier_lints() {
        assert_eq!(names(Tier::Smoke, ""), "smoke page journeys");
        assert_eq!(names(Tier::Ci, ""), "smoke native page journeys browser");
        assert_eq!(names(Tier::Ci, &LINT_STEP_NAMES.join(" ")), "fmt js clippy");
        assert_eq!(
            names(Tier::Full, ""),
            "fmt js clippy doc benches smoke native wasm page book guests npm journeys browser trunk hosts firefox"
        );
    }

    #[test]
    fn steps_keep_their_order_and_bring_their_prerequisites() {
        assert_eq!(names(Tier::Smoke, "native doc fmt"), "fmt doc smoke native");
        assert_eq!(names(Tier::Smoke, "browser"), "page journeys browser");
        assert_eq!(names(Tier::Full, "browser"), "page book guests npm journeys browser");
        assert_eq!(names(Tier::Full, "hosts"), "page npm hosts");
    }

    #[test]
    fn an_unknown_step_is_refused_with_the_known_ones() {
        let failure = select(Tier::Smoke, &["fmt".into(), "lint".into()]).map(|_| ()).expect_err("unknown");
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
}
