//! Records which steps have passed, so that `cargo xtask test --resume` can leave them out.
//!
//! Each pass is a file in `.tools/passed`. It counts only while the sources, the compiler and the tests' environment
//! variables stay the same, and while the builds that the step made or used have not been replaced or deleted.

use std::collections::BTreeMap;
use std::env;
use std::fs;
use std::hash::{DefaultHasher, Hash, Hasher};
use std::path::PathBuf;
use std::process::Command;
use std::time::{Duration, Instant};

use crate::cargo::PROTOC;
use crate::machine::modified_time;
use crate::process::{XtaskError, XtaskResult, capture_stdout};
use crate::project::Project;
use crate::steps::{CheckStep, Tier};

/// The prefixes of the environment variables that change what the tests do.
const TEST_VARIABLE_PREFIXES: [&str; 6] =
    ["QUORATE", "MONKEY_", "CHROMIUM", "FIREFOX", "RUSTFLAGS", "CARGO_PROFILE_"];

/// The recorded passes of one tier's steps.
pub struct Passes<'a> {
    project: &'a Project,
    tier: Tier,
    /// The digest of the inputs when the run began, or `None` outside a git repository.
    inputs: Option<u64>,
}

impl<'a> Passes<'a> {
    /// Returns the passes that apply to the current sources.
    pub fn new(project: &'a Project, tier: Tier) -> Self {
        Self { project, tier, inputs: digest_inputs(project) }
    }

    /// Returns whether passes can be recorded in this checkout.
    pub fn are_recorded(&self) -> bool {
        self.inputs.is_some()
    }

    /// Returns how long a step took, if it has passed on these sources.
    pub fn time_of(&self, step: &CheckStep) -> Option<Duration> {
        let record = fs::read_to_string(self.folder().join(step.name)).ok()?;
        record.strip_prefix(&self.key(step)?)?.parse().ok().map(Duration::from_millis)
    }

    /// Does a step's work, and records the step if it passes.
    pub fn run(&self, step: &CheckStep, work: impl FnOnce() -> XtaskResult) -> XtaskResult {
        let write = |record: String| {
            fs::create_dir_all(self.folder())
                .and_then(|()| fs::write(self.folder().join(step.name), record))
                .map_err(XtaskError::io("Cannot write to .tools/passed"))
        };
        // An earlier pass must not hide a failure or an interruption of this run.
        write(String::new())?;
        let start = Instant::now();
        work()?;
        // If a file was edited in the meantime, it is not known which version the step has tested.
        if digest_inputs(self.project) != self.inputs {
            println!(
                "`--resume` will repeat this step, because a file that git does not ignore has changed during the run."
            );
            return Ok(());
        }
        self.key(step).map_or(Ok(()), |key| write(format!("{key}{}", start.elapsed().as_millis())))
    }

    /// The full tier has its own records, because its steps build and test more.
    fn folder(&self) -> PathBuf {
        self.project.tools_path(if self.tier == Tier::Full { "passed/full" } else { "passed/ci" })
    }

    /// Returns the line with which a valid record of a step begins.
    fn key(&self, step: &CheckStep) -> Option<String> {
        let built: Vec<_> =
            step.built_files(self.tier).map(|file| modified_time(&self.project.path(file))).collect();
        Some(format!("{:016x} {built:?}\n", self.inputs?))
    }
}

/// Hashes the tools, the tests' environment variables and every file that git does not ignore, committed or not.
fn digest_inputs(project: &Project) -> Option<u64> {
    let mut git = Command::new("git");
    git.args(["ls-files", "-z", "--cached", "--others", "--exclude-standard"]).current_dir(project.path(""));
    let list = capture_stdout(&mut git).filter(|list| !list.is_empty())?;
    let files: BTreeMap<_, _> =
        list.split('\0').filter_map(|file| Some((file, fs::read(project.path(file)).ok()?))).collect();
    let variables: BTreeMap<_, _> = env::vars_os()
        .filter(|(name, _)| {
            TEST_VARIABLE_PREFIXES.iter().any(|prefix| name.to_string_lossy().starts_with(prefix))
        })
        .collect();
    let mut digest = DefaultHasher::new();
    // Without protoc, the steps leave out the packages that need it.
    let tools = (capture_stdout(Command::new("rustc").arg("-V")), (PROTOC.detect)(project));
    (files, variables, tools).hash(&mut digest);
    Some(digest.finish())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::steps;

    /// A git repository with one source file, which is removed after the test.
    struct Repository(Project);

    impl Repository {
        fn new(name: &str) -> Self {
            let project = Project::at(env::temp_dir().join(format!("quorate-{name}-{}", std::process::id())));
            fs::create_dir_all(project.path("dist")).expect("a folder");
            capture_stdout(Command::new("git").arg("init").current_dir(project.path(""))).expect("git");
            let repository = Self(project);
            repository.write(".gitignore", "/.tools\n/dist\n");
            repository.write("lib.rs", "first");
            repository
        }

        fn write(&self, file: &str, text: &str) {
            fs::write(self.0.path(file), text).expect("a writable file");
        }

        fn run(&self, name: &str, work: impl FnOnce() -> XtaskResult) -> XtaskResult {
            Passes::new(&self.0, Tier::Smoke).run(step(name), work)
        }

        fn has_passed(&self, tier: Tier, name: &str) -> bool {
            Passes::new(&self.0, tier).time_of(step(name)).is_some()
        }
    }

    impl Drop for Repository {
        fn drop(&mut self) {
            let _ = fs::remove_dir_all(self.0.path(""));
        }
    }

    fn step(name: &str) -> &'static CheckStep {
        steps::select(Tier::Ci, &[name.to_owned()]).expect("a known step").pop().expect("a step")
    }

    #[test]
    fn a_pass_counts_for_the_same_step_builds_and_sources() {
        let repository = Repository::new("sources");
        repository.run("smoke", || Ok(())).expect("a pass");
        assert!(repository.has_passed(Tier::Ci, "smoke"));
        assert!(!repository.has_passed(Tier::Ci, "native") && !repository.has_passed(Tier::Full, "smoke"));
        repository.write("lib.rs", "second");
        assert!(!repository.has_passed(Tier::Ci, "smoke"));
        repository.write("lib.rs", "first");
        assert!(repository.has_passed(Tier::Ci, "smoke"));
        repository.write("new.rs", "");
        assert!(!repository.has_passed(Tier::Ci, "smoke"));
    }

    #[test]
    fn a_failure_replaces_an_earlier_pass() {
        let repository = Repository::new("failure");
        repository.run("smoke", || Ok(())).expect("a pass");
        assert!(repository.run("smoke", || Err(XtaskError::new("Failed."))).is_err());
        assert!(!repository.has_passed(Tier::Ci, "smoke"));
    }

    #[test]
    fn a_step_during_which_a_file_was_edited_has_passed_for_neither_version() {
        let repository = Repository::new("edit");
        let edit = || {
            repository.write("lib.rs", "second");
            Ok(())
        };
        repository.run("smoke", edit).expect("a pass");
        assert!(!repository.has_passed(Tier::Ci, "smoke"));
        repository.write("lib.rs", "first");
        assert!(!repository.has_passed(Tier::Ci, "smoke"));
    }

    #[test]
    fn a_build_and_its_tests_have_passed_only_while_its_output_is_there() {
        let repository = Repository::new("build");
        let output = step("page").built_files(Tier::Ci).next().expect("a build");
        let build = || {
            repository.write(output, "");
            Ok(())
        };
        repository.run("page", build).expect("a pass");
        repository.run("browser", || Ok(())).expect("a pass");
        assert!(repository.has_passed(Tier::Ci, "page") && repository.has_passed(Tier::Ci, "browser"));
        let file = fs::File::options().write(true).open(repository.0.path(output));
        file.and_then(|file| file.set_modified(std::time::UNIX_EPOCH)).expect("another build");
        assert!(!repository.has_passed(Tier::Ci, "page") && !repository.has_passed(Tier::Ci, "browser"));
        repository.run("page", || Ok(())).expect("a pass");
        fs::remove_file(repository.0.path(output)).expect("a removable file");
        assert!(!repository.has_passed(Tier::Ci, "page"));
    }
}
