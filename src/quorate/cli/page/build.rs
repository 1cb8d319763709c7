//! Runs `cargo xtask build` to build the playground, showing only its progress and the cause of any failure.

use super::{PageBuildProfile, VARIABLE, contains_built_page};
use crate::cli::{CliError, print_diagnostic};
use crate::model::{Lang, said};
use std::fs::{self, File};
use std::io;
use std::path::Path;
use std::process::{Command, ExitStatus, Stdio};
use std::thread;
use std::time::{Duration, Instant};

const TARGET: &str = "wasm32-unknown-unknown";
/// The oldest major version of Node.js that `xtask` accepts.
const NODE_OLDEST: u32 = 26;
/// The interval between progress messages. They are printed to pipes too, because documentation builds pass them on
/// to the user.
const PROGRESS_INTERVAL: Duration = Duration::from_secs(15);
/// The maximum number of log lines in each excerpt that explains a failed build.
const ERROR_EXCERPT_LINES_MAX: usize = 12;

/// Builds the playground from `source` into its `dist/` folder. `xtask` first installs the wasm target and the
/// other tools.
pub(super) fn run(source: &Path, profile: PageBuildProfile, log: &Path, lang: Lang) -> Result<(), CliError> {
    check_required_tools(lang)?;
    let library = command_stdout("rustc", &["--print", "target-libdir", "--target", TARGET]);
    if !library.is_some_and(|folder| Path::new(folder.trim()).is_dir()) {
        print_diagnostic(&said!(
            lang,
            "Rust's WebAssembly target is missing. Installing it first with `rustup target add {TARGET}`.",
            TARGET
        ));
    }
    let (folder, minutes) = (source.display(), profile.estimated_minutes());
    print_diagnostic(&match profile {
        PageBuildProfile::Quick => said!(
            lang,
            "building the playground in {folder}. This one-time build needs network access and takes about \
             {minutes} minutes on two cores.",
            folder,
            minutes
        ),
        PageBuildProfile::Optimised => said!(
            lang,
            "building the optimised playground in {folder}. This one-time build needs network access and \
             takes about {minutes} minutes on two cores.",
            folder,
            minutes
        ),
    });
    let cause = match build_with_progress(source, profile, log, lang) {
        Ok(status) if status.success() && contains_built_page(&source.join("dist")) => return Ok(()),
        Ok(status) => error_excerpt(&read_log(log)).unwrap_or_else(|| vec![status.to_string()]),
        Err(error) => vec![error.to_string()],
    };
    cause.iter().for_each(|line| print_diagnostic(line));
    let log = log.display();
    Err(CliError::Input(said!(
        lang,
        "the playground build failed with the error above. See {log} for the full output.",
        log
    )))
}

/// Fails early if a tool that the user must install is missing or too old.
fn check_required_tools(lang: Lang) -> Result<(), CliError> {
    let version = |program| command_stdout(program, &["--version"]);
    let major = |text: String| text.trim_start_matches('v').split('.').next()?.parse::<u32>().ok();
    let lacks = [
        ("cargo", version("cargo").is_none()),
        ("node", version("node").and_then(major) < Some(NODE_OLDEST)),
    ];
    let missing = Vec::from_iter(lacks.iter().filter(|(_, lacks)| *lacks).map(|(program, _)| *program));
    if missing.is_empty() {
        return Ok(());
    }
    Err(CliError::Input(said!(
        lang,
        "building the playground requires Rust and Node {NODE_OLDEST} or newer (missing or too old: \
         {missing}). Install the required tools, or set {VARIABLE} to a folder that contains a built \
         playground.",
        NODE_OLDEST,
        missing = missing.join(", "),
        VARIABLE
    )))
}

fn command_stdout(program: &str, arguments: &[&str]) -> Option<String> {
    let output = Command::new(program).args(arguments).output().ok()?;
    output.status.success().then(|| String::from_utf8_lossy(&output.stdout).into_owned())
}

fn build_with_progress(
    source: &Path,
    profile: PageBuildProfile,
    log: &Path,
    lang: Lang,
) -> io::Result<ExitStatus> {
    let (file, mut cargo) = (File::create(log)?, Command::new("cargo"));
    cargo
        .args(["xtask", "build"])
        .args((profile == PageBuildProfile::Quick).then_some("--quick"))
        .current_dir(source);
    cargo.env("CARGO_TERM_COLOR", "never").env("NO_COLOR", "true");
    let mut build = cargo.stdin(Stdio::null()).stdout(file.try_clone()?).stderr(file).spawn()?;
    let (began, mut next) = (Instant::now(), PROGRESS_INTERVAL);
    loop {
        if let Some(status) = build.try_wait()? {
            return Ok(status);
        }
        let spent = began.elapsed();
        if spent >= next {
            next = spent + PROGRESS_INTERVAL;
            let is_late = spent.as_secs() > u64::from(profile.estimated_minutes()) * 60;
            let spent = format!("{}:{:02}", spent.as_secs() / 60, spent.as_secs() % 60);
            let (minutes, step) =
                (profile.estimated_minutes(), current_build_step(&read_log(log)).to_owned());
            print_diagnostic(&match is_late {
                false => {
                    said!(lang, "{spent} of about {minutes}:00, current step: {step}", spent, minutes, step)
                }
                true => said!(lang, "{spent} (longer than usual), current step: {step}", spent, step),
            });
        }
        thread::sleep(Duration::from_millis(100));
    }
}

fn read_log(log: &Path) -> String {
    String::from_utf8_lossy(&fs::read(log).unwrap_or_default()).into_owned()
}

/// The crate that was last compiled, or the program that was last started.
fn current_build_step(log: &str) -> &str {
    let named = log.lines().rev().find_map(|line| {
        let rest = ["Compiling ", "$ "].iter().find_map(|start| line.trim_start().strip_prefix(start))?;
        rest.split(' ').find(|word| !word.contains('='))?.rsplit(['/', '\\']).next()
    });
    named.unwrap_or("cargo")
}

/// Extracts the cause of a failure from the build log: the last command's first error, if any, and the final
/// paragraph, in which `xtask` says what is missing.
fn error_excerpt(log: &str) -> Option<Vec<String>> {
    let lines = Vec::from_iter(log.trim_end().lines());
    let after = |is_mark: fn(&&str) -> bool| lines.iter().rposition(is_mark).map_or(0, |mark| mark + 1);
    let (command, paragraph) = (after(|line| line.starts_with("$ ")), after(|line| line.is_empty()));
    let is_error =
        |line: &&str| line.split([' ', ':', '[']).take(3).any(|word| word.eq_ignore_ascii_case("error"));
    let error =
        lines[command..].iter().position(is_error).map_or(paragraph, |place| paragraph.min(command + place));
    let before = lines[error..paragraph].iter().filter(|line| !line.is_empty()).take(ERROR_EXCERPT_LINES_MAX);
    let cause = Vec::from_iter(
        before.chain(lines[paragraph..].iter().take(ERROR_EXCERPT_LINES_MAX)).map(|&line| line.to_owned()),
    );
    (!cause.is_empty()).then_some(cause)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn progress_names_the_last_crate_or_program() {
        assert_eq!(current_build_step(""), "cargo");
        assert_eq!(
            current_build_step("   Compiling a v1\n$ CHECK=true /tools/trunk build\nINFO starting\n"),
            "trunk"
        );
        assert_eq!(current_build_step("$ trunk build\n   Compiling yew v0.23.0\n"), "yew");
    }

    #[test]
    fn the_cause_is_the_first_error_of_the_last_command_with_the_conclusion() {
        let log = "$ curl\nerror: no host\n$ trunk\n Compiling a\nerror: No space left\n\nmore\n\n`trunk` failed.\n";
        assert_eq!(error_excerpt(log).expect("a cause"), ["error: No space left", "more", "`trunk` failed."]);
        assert_eq!(
            error_excerpt("Missing: a target.\n\nRun `rustup`.\n").expect("a cause"),
            ["Run `rustup`."]
        );
        assert_eq!(error_excerpt("\n"), None);
    }
}
