//! The checks that run through Cargo. Most of their time is spent compiling the core once per combination of
//! profile, target and features, so the first two tiers use as few combinations as possible.

use std::env;
use std::path::PathBuf;
use std::process::Command;

use crate::machine;
use crate::needs::RequiredTool;
use crate::process::{XtaskError, XtaskResult, capture_stdout, run};
use crate::project::Project;
use crate::steps::Tier;
use crate::tools;
use crate::wasm_target::TARGET;

/// Tools that rustup installs with the compiler, but other distributions may not.
pub const FMT_AND_CLIPPY: RequiredTool = RequiredTool {
    name: "rustfmt and clippy",
    install_hint: "rustup component add (a few seconds)",
    detect: |_| {
        let version = |task: &str| capture_stdout(Command::new("cargo").args([task, "--version"]));
        Some(format!("{}, {}", version("fmt")?.trim(), version("clippy")?.trim()))
    },
    install: |_| {
        let mut rustup = Command::new("rustup");
        run(rustup.args(["component", "add", "rustfmt", "clippy"])).map_err(|_| {
            XtaskError::new(
                "Install the rustfmt and clippy versions that match your compiler (from rustup or your \
                 system's packages), then run this again.",
            )
        })
    },
};

/// The Protocol Buffers compiler, needed to build TiKV's crate. That crate bundles it for most platforms.
pub const PROTOC: RequiredTool = RequiredTool {
    name: "protoc",
    install_hint: "install manually",
    detect: |project| {
        let is_bundled = cfg!(any(windows, target_os = "linux", target_arch = "x86_64"));
        let installed =
            machine::find_program("PROTOC", &["protoc"], &[]).map(|path| project.display_path(&path));
        installed.or_else(|| is_bundled.then(|| "bundled with TiKV's crate".to_owned()))
    },
    install: |_| Err(XtaskError::new("Cannot build TiKV's crate. Set PROTOC to the path of `protoc` 3.x.")),
};

/// Python, which the tests of `quorate exec` use for their nodes. These tests do not run on Windows.
pub const TEST_PYTHON: RequiredTool = RequiredTool {
    name: "python3",
    install_hint: "install manually, from your system's packages",
    detect: |_| {
        let version = capture_stdout(Command::new("python3").arg("--version"));
        version
            .map(|version| version.trim().to_owned())
            .or_else(|| cfg!(windows).then(|| "not needed".to_owned()))
    },
    install: |_| Err(XtaskError::new("Install Python 3 as `python3`, then run this again.")),
};

/// The prefix that marks a native smoke test.
const SMOKE_TESTS: &str = "smoke_";

/// The packages whose tests are in the first two tiers.
const CORE_PACKAGE_ARGS: &[&str] =
    &["-p", "quorate-lab", "-p", "quorate-protocols", "-p", "quorate", "-p", "xtask"];
const WORKSPACE_WITHOUT_TIKV_ARGS: &[&str] =
    &["--workspace", "--exclude", "tikv-raft", "--exclude", "released-tikv-raft", "--exclude", "guests"];

/// A Cargo setting that optimises the root package for the slow tests, which repay the longer build.
const OPTIMISE_ROOT_PACKAGE: &str = "profile.test.package.quorate.opt-level='z'";

/// A test that is ignored by default because it reads third-party histories from the folder in `QUORATE_ORACLES`.
const HISTORIES_TEST: &str = "linearizability::oracle::verdicts_are_those_of_the_authors";
/// A test that is ignored because it generates a page instead of checking anything.
const PAGE_GENERATOR_TEST: &str = "protocols::published::the_page";
/// A test that is ignored on every platform except Linux.
const LINUX_TEST: &str = "released::command::output_that_cannot_be_written_has_exit_code_3";

/// The environment variables, with their default values, that set how many random cases the tests try in
/// `cargo xtask test --full`.
const FULL_TIER_SEARCH_SIZES: [(&str, &str); 2] =
    [("QUORATE_CONDITIONS", "1000"), ("QUORATE_SCHEDULES", "2000")];

/// Returns a command that runs a Cargo subcommand in the repository root.
pub fn command(project: &Project, task: &str) -> Command {
    let mut cargo = Command::new("cargo");
    cargo.arg(task).current_dir(project.path(""));
    cargo
}

/// Returns the Cargo arguments that select every package that this tier can build on this machine.
fn workspace_args(project: &Project, tier: Tier) -> &'static [&'static str] {
    if tier == Tier::Full && (PROTOC.detect)(project).is_some() {
        &["--workspace"]
    } else {
        WORKSPACE_WITHOUT_TIKV_ARGS
    }
}

/// Checks the formatting.
pub fn fmt(project: &Project, _: Tier) -> XtaskResult {
    run(command(project, "fmt").args(["--all", "--check"]))
}

/// Runs clippy, natively and for wasm32.
pub fn clippy(project: &Project, tier: Tier) -> XtaskResult {
    clippy_native(project, tier)?;
    let wasm = |packages: &[&str]| run_clippy(project, &[&["--target", TARGET], packages].concat());
    // The playground has two variants: the published split build, and the single wasm file that the kit or plain
    // Trunk builds.
    wasm(&["-p", "quorate-page", "-p", "quorate-js", "--features", "quorate-page/split"])?;
    if tier == Tier::Full { wasm(&["-p", "quorate-page", "-p", "quorate-kit"]) } else { Ok(()) }
}

/// Runs clippy on every native target of the workspace, its benchmark included.
pub fn clippy_native(project: &Project, tier: Tier) -> XtaskResult {
    run_clippy(project, &[workspace_args(project, tier), &["--all-targets"]].concat())
}

fn run_clippy(project: &Project, selection: &[&str]) -> XtaskResult {
    run(command(project, "clippy").arg("--locked").args(selection).args(["--", "-D", "warnings"]))
}

/// Builds the documentation.
pub fn doc(project: &Project, tier: Tier) -> XtaskResult {
    let mut doc = command(project, "doc");
    doc.args(["--locked", "--no-deps"]).args(workspace_args(project, tier));
    run(doc.env("RUSTDOCFLAGS", "-D warnings"))
}

/// The command that builds and runs the native tests.
fn native_test_command(project: &Project, tier: Tier) -> Command {
    let mut test = command(project, "test");
    if tier == Tier::Full {
        test.args(workspace_args(project, tier)).args(["--config", OPTIMISE_ROOT_PACKAGE]);
    } else {
        test.args(CORE_PACKAGE_ARGS);
    }
    test.arg("--locked");
    test
}

/// Runs the native smoke tests. They are all integration tests, because unit tests take minutes to compile.
pub fn run_smoke_tests(project: &Project, tier: Tier) -> XtaskResult {
    run(native_test_command(project, tier).args([
        "--no-fail-fast",
        "--test",
        "all",
        "--test",
        "determinism",
        "--",
        SMOKE_TESTS,
    ]))
}

/// Runs the other native tests, followed by the ignored tests that apply to this tier and machine.
pub fn run_native_tests(project: &Project, tier: Tier) -> XtaskResult {
    let oracles = env::var_os("QUORATE_ORACLES").filter(|folder| !folder.is_empty());
    let has_histories =
        oracles.is_some_and(|folder| project.path("").join(folder).join("histories").is_dir());
    if !has_histories {
        println!("SKIPPED: {HISTORIES_TEST}. It needs third-party histories: see tests/oracles/README.md.");
    }
    let [mut ordinary, mut ignored] = [(); 2].map(|()| native_test_command(project, tier));
    ignored.args(["--no-fail-fast", "--tests", "--", "--ignored", "--exact"]);
    if tier == Tier::Full {
        ordinary.arg("--no-fail-fast");
    }
    ordinary.args(["--", "--skip", SMOKE_TESTS]);
    if tier < Tier::Full {
        run(&mut ordinary)?;
        return if has_histories { run(ignored.arg(HISTORIES_TEST)) } else { Ok(()) };
    }
    let mut skipped = vec![PAGE_GENERATOR_TEST];
    if !has_histories {
        skipped.push(HISTORIES_TEST);
    }
    if !cfg!(target_os = "linux") {
        skipped.push(LINUX_TEST);
    }
    ignored.args(skipped.iter().flat_map(|name| ["--skip", name]));
    let sizes = || FULL_TIER_SEARCH_SIZES.into_iter().filter(|(name, _)| env::var_os(name).is_none());
    run(ordinary.envs(sizes())).and(run(ignored.envs(sizes())))
}

/// Builds a workspace binary by building one of its package's integration tests, and returns its path.
/// `cargo build` would select different features from the native tests and recompile everything.
pub fn build_binary(project: &Project, tier: Tier, name: &str, test: &str) -> XtaskResult<PathBuf> {
    run(native_test_command(project, tier).args(["--no-run", "--test", test]))?;
    let xtask = env::current_exe().map_err(XtaskError::io("Cannot find Cargo's target folder"))?;
    Ok(xtask.with_file_name(format!("{name}{}", env::consts::EXE_SUFFIX)))
}

/// Builds the playground for the third-party protocols in `tests/guests` into `target/guests/`.
pub fn build_guest_playground(project: &Project, _: Tier) -> XtaskResult {
    let mut build = Command::new(build_binary(project, Tier::Full, "guests", "command")?);
    build.args(["build", "--profile", "dev", "--out"]).arg(project.path("target/guests"));
    run(build.env("CARGO_MANIFEST_DIR", project.path("tests/guests")))
}

/// Runs the tests of `tests/determinism` in wasm.
pub fn run_wasm_tests(project: &Project, _: Tier) -> XtaskResult {
    let mut test = command(project, "test");
    test.args(["--locked", "--package", "quorate", "--target", TARGET, "--no-default-features"]);
    test.args(["--test", "determinism"]);
    test.env("PATH", tools::path_env_with_tools(project));
    run(test.env("CARGO_TARGET_WASM32_UNKNOWN_UNKNOWN_RUNNER", "node tests/determinism/wasm.mjs"))
}
