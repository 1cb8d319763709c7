//! The checks, those that fail fastest first.

use std::env;
use std::path::PathBuf;
use std::process::Command;
use std::time::Instant;

use crate::book;
use crate::browser::{self, CHROMIUM, NODE, NODE_PACKAGES};
use crate::firefox::{self, FIREFOX};
use crate::needs::{self, Need};
use crate::npm;
use crate::page::{self, Effort, PAGE};
use crate::process::{Beside, Failure, Outcome, output, run, spoken};
use crate::project::Project;
use crate::tools::{self, WASM_BINDGEN};
use crate::wasm_target::{TARGET, WASM_TARGET};

/// Tools that rustup installs with the compiler, but other distributions may not.
pub const FMT_AND_CLIPPY: Need = Need {
    name: "rustfmt and clippy",
    way: "rustup component add (a few seconds)",
    found: |_| {
        let version = |task: &str| output(Command::new("cargo").args([task, "--version"]));
        Some(format!("{}, {}", version("fmt")?.trim(), version("clippy")?.trim()))
    },
    get: |_| {
        let mut rustup = Command::new("rustup");
        run(rustup.args(["component", "add", "rustfmt", "clippy"])).map_err(|_| {
            Failure::new(
                "Install rustfmt and clippy of your compiler's version (rustup's components or \
                 your system's packages), then run this again.",
            )
        })
    },
};

struct Step {
    name: &'static str,
    what: &'static str,
    needs: &'static [&'static Need],
    run: fn(&Project) -> Outcome,
}

const STEPS: [Step; 11] = [
    Step {
        name: "fmt",
        what: "the code is formatted",
        needs: &[&FMT_AND_CLIPPY],
        run: |project| run(cargo(project, "fmt").args(["--all", "--check"])),
    },
    Step {
        name: "clippy",
        what: "no warnings, native and wasm32",
        needs: &[&FMT_AND_CLIPPY, &WASM_TARGET],
        run: clippy,
    },
    Step {
        name: "doc",
        what: "the documentation builds without warnings",
        needs: &[],
        run: |project| {
            let mut doc = cargo(project, "doc");
            doc.args(["--locked", "--workspace", "--no-deps"]);
            run(doc.env("RUSTDOCFLAGS", "-D warnings"))
        },
    },
    Step {
        name: "native",
        what: "unit, golden, property and documentation tests",
        needs: &[],
        run: |project| run(&mut native_tests(project)),
    },
    Step {
        name: "wasm",
        what: "the same results in wasm",
        needs: &[&WASM_TARGET, &WASM_BINDGEN, &NODE],
        run: wasm,
    },
    Step {
        name: "page",
        what: "the page builds",
        needs: &PAGE,
        run: |project| page::build(project, Effort::Full),
    },
    Step { name: "book", what: "the runs and links of the book work", needs: &book::BOOK, run: book::test },
    Step {
        name: "guests",
        what: "outside protocols build their own page",
        needs: &[&WASM_TARGET],
        run: guests,
    },
    Step { name: "npm", what: "the package for JavaScript builds", needs: &npm::PACKAGE, run: npm::build },
    Step {
        name: "browser",
        what: "the page and the package work in Chromium",
        needs: &[&NODE, &NODE_PACKAGES, &CHROMIUM],
        run: browser::test,
    },
    Step {
        name: "firefox",
        what: "the page gives the same traces in Firefox",
        needs: &[&NODE, &NODE_PACKAGES, &FIREFOX],
        run: firefox::test,
    },
];

/// The command that builds and runs the native tests.
fn native_tests(project: &Project) -> Command {
    let mut test = cargo(project, "test");
    test.args(["--locked", "--workspace"]);
    test
}

/// A program of the workspace, as the native tests build it. Cargo builds it for any integration test of its package;
/// `cargo build` would choose other features, and compile everything again.
pub fn program(project: &Project, name: &str, test: &str) -> Outcome<PathBuf> {
    run(native_tests(project).args(["--no-run", "--test", test]))?;
    let xtask = env::current_exe().map_err(Failure::io("Cannot find Cargo's target folder"))?;
    Ok(xtask.with_file_name(format!("{name}{}", env::consts::EXE_SUFFIX)))
}

fn guests(project: &Project) -> Outcome {
    let mut build = Command::new(program(project, "guests", "command")?);
    build.args(["build", "--profile", "dev", "--out"]).arg(project.path("target/guests"));
    run(build.env("CARGO_MANIFEST_DIR", project.path("tests/guests")))
}

fn clippy(project: &Project) -> Outcome {
    let deny = ["--", "-D", "warnings"];
    let mut native = cargo(project, "clippy");
    run(native.args(["--locked", "--workspace", "--all-targets"]).args(deny))?;
    let mut package = cargo(project, "clippy");
    run(package.args(["--locked", "--package", "quorate-js", "--target", TARGET]).args(deny))?;
    // The page has two variants: a single file, as the kit and Trunk alone build it, and parts, as published.
    [["--package", "quorate-kit"], ["--features", "split"]].into_iter().try_for_each(|variant| {
        let mut page = cargo(project, "clippy");
        run(page.args(["--locked", "--package", "quorate-page", "--target", TARGET]).args(variant).args(deny))
    })
}

fn wasm(project: &Project) -> Outcome {
    let mut test = cargo(project, "test");
    test.args(["--locked", "--package", "quorate", "--target", TARGET, "--no-default-features"]);
    test.args(["--test", "determinism"]);
    // Debug information takes time to write, and wasm-bindgen drops it.
    test.env("CARGO_PROFILE_TEST_DEBUG", "false");
    test.env("PATH", tools::path(project));
    run(test.env("CARGO_TARGET_WASM32_UNKNOWN_UNKNOWN_RUNNER", "node tests/determinism/wasm.mjs"))
}

fn cargo(project: &Project, task: &str) -> Command {
    let mut cargo = Command::new("cargo");
    cargo.arg(task).current_dir(project.path(""));
    cargo
}

/// Runs the named steps, or all of them, and stops at the first that fails.
pub fn test(project: &Project, names: &[String]) -> Outcome {
    let steps = chosen(names)?;
    let start = Instant::now();
    let needed: Vec<_> = steps.iter().flat_map(|step| step.needs).copied().collect();
    needs::ensure(project, &needed)?;
    // Linking the page keeps one core busy for minutes, so it is built in parallel with the checks before it.
    let is_page = |step: &Step| step.name == "page";
    let early = steps.iter().position(|step| is_page(step)).is_some_and(|before| before > 0);
    let mut page = if early { Some(Beside::start("build", project.tools("page.log"))?) } else { None };
    let mut passed = Vec::new();
    for step in &steps {
        println!("\n── {}: {}", step.name, step.what);
        let step_start = Instant::now();
        let outcome = match page.take_if(|_| is_page(step)) {
            Some(page) => page.end(),
            None => (step.run)(project),
        };
        outcome.map_err(|failure| {
            Failure::new(format!(
                "{failure}\nFAILED: {} after {}. To run this step again: cargo xtask test {}",
                step.name,
                spoken(start.elapsed()),
                step.name
            ))
        })?;
        println!("── {} passed in {}", step.name, spoken(step_start.elapsed()));
        passed.push((step_start.elapsed(), step.name));
    }
    passed.sort_by(|one, other| other.cmp(one));
    let passed: Vec<_> = passed.iter().map(|(time, name)| format!("{name} {}", spoken(*time))).collect();
    println!("\nPASSED in {}, the longest first: {}", spoken(start.elapsed()), passed.join(", "));
    Ok(())
}

/// The steps with these names, in the order of [`STEPS`]. Steps that rebuild the page, the book or the
/// package are added before the browser tests.
fn chosen(names: &[String]) -> Outcome<Vec<&'static Step>> {
    const STEPS_HERE: &[Step] = &STEPS;
    for name in names {
        if STEPS_HERE.iter().all(|step| step.name != name) {
            let known: Vec<_> = STEPS_HERE.iter().map(|step| step.name).collect();
            return Err(Failure::new(format!("There is no step `{name}`; there are: {}.", known.join(" "))));
        }
    }
    let asked = |name: &str| names.is_empty() || names.iter().any(|asked| asked == name);
    let in_browser = asked("browser") || asked("firefox");
    let steps = STEPS_HERE.iter();
    Ok(steps
        .filter(|step| {
            asked(step.name) || (["page", "book", "guests", "npm"].contains(&step.name) && in_browser)
        })
        .collect())
}

/// Runs all benchmarks, or with arguments only those of the page.
pub fn bench(project: &Project, arguments: &[String]) -> Outcome {
    if arguments.is_empty() {
        bench_library(project)?;
    }
    page::build(project, Effort::Full)?;
    needs::ensure(project, &[&NODE, &NODE_PACKAGES, &CHROMIUM])?;
    browser::bench(project, arguments)
}

/// Measures the library: natively, in wasm, and against another engine.
fn bench_library(project: &Project) -> Outcome {
    run(cargo(project, "bench").args(["--locked", "--bench", "simulator"]))?;
    // This is a separate workspace that shares the target folder.
    let mut peers = cargo(project, "run");
    peers.args(["--release", "--manifest-path", "benches/peers/Cargo.toml"]);
    peers.arg("--target-dir").arg(project.path("target"));
    run(&mut peers)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn names(asked: &[&str]) -> Vec<&'static str> {
        let asked: Vec<_> = asked.iter().map(|&name| name.to_owned()).collect();
        let steps = chosen(&asked).expect("known steps");
        steps.iter().map(|step| step.name).collect()
    }

    #[test]
    fn no_name_means_every_step() {
        let all =
            ["fmt", "clippy", "doc", "native", "wasm", "page", "book", "guests", "npm", "browser", "firefox"];
        assert_eq!(names(&[]), all);
    }

    #[test]
    fn steps_keep_their_order_and_the_browser_gets_a_new_page() {
        assert_eq!(names(&["native", "fmt"]), ["fmt", "native"]);
        assert_eq!(names(&["browser"]), ["page", "book", "guests", "npm", "browser"]);
    }

    #[test]
    fn an_unknown_step_is_refused_with_the_known_ones() {
        let failure = chosen(&["fmt".into(), "lint".into()]).map(|_| ()).expect_err("unknown");
        assert!(failure.to_string().contains("`lint`; there are: fmt clippy"));
    }
}
