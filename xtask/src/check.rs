//! Runs the steps of `cargo xtask test` and `cargo xtask lint`, and then prints a summary.

use std::env;
use std::time::{Duration, Instant};

use crate::needs;
use crate::passes::Passes;
use crate::process::{BackgroundTask, XtaskError, XtaskResult, format_duration};
use crate::project::Project;
use crate::steps::{self, CheckStep, PAGE_STEP_NAME, Tier};
use crate::tools::WASM_OPT;

/// The end of the summary after the smoke tests have passed.
const MORE_TESTS: &str = "\
These were the smoke tests, which show that this checkout works. To run more:
  cargo xtask test --ci --resume   the other tests that every change must pass
  cargo xtask test --full          everything, including the lints, the book and the packages";

/// How a step ended.
enum CheckStepResult {
    Passed,
    /// The step was not run again, because it has passed on the same sources.
    PassedEarlier,
    Failed(XtaskError),
    /// The step could not run, for the given reason.
    Skipped(XtaskError),
}

struct CheckStepReport {
    step: &'static CheckStep,
    time: Duration,
    result: CheckStepResult,
}

/// Runs the named steps, or the tier's default steps if `names` is empty. With `resume`, leaves out the steps that have
/// already passed on the same sources.
pub fn test(project: &Project, tier: Tier, names: &[String], resume: bool) -> XtaskResult {
    let start = Instant::now();
    let mut steps = Vec::new();
    for step in steps::select(tier, names)? {
        match needs::ensure_installed(project, step.required_tools) {
            // Only steps that are exclusive to the full tier may be skipped because of missing tools.
            Err(failure) if tier < Tier::Full || step.tier < Tier::Full => return Err(failure),
            tools => steps.push((step, tools)),
        }
    }
    if tier == Tier::Full && steps.iter().any(|(step, _)| step.name == PAGE_STEP_NAME) {
        needs::ensure_installed(project, &[&WASM_OPT])?;
    }
    let installing = start.elapsed();
    let passes = Passes::new(project, tier);
    if resume && !passes.are_recorded() {
        println!("Every step will run, because `--resume` needs git to list the source files.");
    }
    let earlier_time = |step| resume.then(|| passes.time_of(step)).flatten();
    // Builds often leave a core idle, so build the playground in parallel with the earlier steps.
    let early =
        steps.iter().skip(1).any(|(step, _)| step.name == PAGE_STEP_NAME && earlier_time(step).is_none());
    let build: &[&str] = if tier == Tier::Full { &["build"] } else { &["build", "--quick"] };
    let mut page = early.then(|| BackgroundTask::start(build, project.tools_path("page.log"))).transpose()?;
    let mut reports: Vec<CheckStepReport> = Vec::new();
    for (step, tools) in steps {
        println!("\n── {}: {}", step.name, step.description);
        let step_start = Instant::now();
        let earlier = earlier_time(step);
        let lacks_page = step.prerequisites(tier).contains(&PAGE_STEP_NAME)
            && reports.iter().any(|report| report.step.name == PAGE_STEP_NAME && report.failed());
        let result = match tools {
            _ if earlier.is_some() => CheckStepResult::PassedEarlier,
            Err(reason) => CheckStepResult::Skipped(reason),
            Ok(()) if lacks_page => CheckStepResult::Skipped(XtaskError::new("The page did not build.")),
            Ok(()) => {
                let build = page.take_if(|_| step.name == PAGE_STEP_NAME);
                passes
                    .run(step, || build.map_or_else(|| (step.run)(project, tier), BackgroundTask::wait))
                    .map_or_else(CheckStepResult::Failed, |()| CheckStepResult::Passed)
            }
        };
        let report = CheckStepReport { step, time: earlier.unwrap_or_else(|| step_start.elapsed()), result };
        println!("── {}", report.summary_line());
        let stops = tier < Tier::Full && report.failed();
        reports.push(report);
        if stops {
            break;
        }
    }
    println!("\n── summary\ntools    ready in {}", format_duration(installing));
    reports.iter().for_each(|report| println!("{}", report.summary_line()));
    // A build that outlived a failed run would write to dist/ at the same time as that of the next run.
    if let Some(build) = page {
        build.finish();
    }
    let on_github = env::var_os("GITHUB_ACTIONS").is_some();
    println!("\n{}", overall_result(&reports, &resume_command(tier, names), on_github, start.elapsed())?);
    if tier == Tier::Smoke && names.is_empty() {
        println!("{MORE_TESTS}");
    }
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
        let (CheckStep { name, description, .. }, time) = (self.step, format_duration(self.time));
        match &self.result {
            CheckStepResult::Passed => format!("{name:8} passed in {time}: {description}"),
            CheckStepResult::PassedEarlier => format!("{name:8} passed earlier, in {time}: {description}"),
            CheckStepResult::Failed(failure) => format!("{name:8} FAILED after {time}: {failure}"),
            CheckStepResult::Skipped(reason) => format!("{name:8} SKIPPED: {reason}"),
        }
    }
}

/// Returns the command that continues a run. It keeps the whole selection, because steps after a failure may not have run.
fn resume_command(tier: Tier, names: &[String]) -> String {
    let option = match tier {
        Tier::Smoke => "",
        Tier::Ci => " --ci",
        Tier::Full => " --full",
    };
    format!("cargo xtask test{option} --resume {}", names.join(" ")).trim_end().to_owned()
}

/// Returns the final line of the summary. On GitHub, every step must run, so a skipped step counts as a failure.
fn overall_result(
    reports: &[CheckStepReport],
    resume_command: &str,
    on_github: bool,
    time: Duration,
) -> XtaskResult<String> {
    let names = |which: &dyn Fn(&CheckStepReport) -> bool| {
        reports
            .iter()
            .filter(|report| which(report))
            .map(|report| report.step.name)
            .collect::<Vec<_>>()
            .join(" ")
    };
    let failed = names(&|report| report.failed() || (on_github && report.skipped()));
    let (skipped, time) = (names(&CheckStepReport::skipped), format_duration(time));
    if !failed.is_empty() {
        Err(XtaskError::new(format!(
            "FAILED after {time}: {failed}. To run the steps that have not passed: {resume_command}"
        )))
    } else if skipped.is_empty() {
        Ok(format!("PASSED in {time}."))
    } else {
        Ok(format!("Nothing failed in {time}, but SKIPPED: {skipped}."))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn report(name: &str, result: CheckStepResult) -> CheckStepReport {
        let step =
            steps::select(Tier::Full, &[name.to_owned()]).expect("a known step").pop().expect("a step");
        CheckStepReport { step, time: Duration::ZERO, result }
    }

    #[test]
    fn a_skipped_step_has_not_passed_and_fails_on_github() {
        let ended = |reports: &[CheckStepReport], on_github| {
            overall_result(reports, &resume_command(Tier::Full, &[]), on_github, Duration::ZERO)
                .map_err(|failure| failure.to_string())
        };
        let reports = [
            report("fmt", CheckStepResult::Passed),
            report("firefox", CheckStepResult::Skipped(XtaskError::new("Install it."))),
            report("doc", CheckStepResult::Failed(XtaskError::new("A link."))),
        ];
        assert_eq!(ended(&reports[..1], true), Ok("PASSED in 0.0 s.".into()));
        assert_eq!(ended(&reports[..2], false), Ok("Nothing failed in 0.0 s, but SKIPPED: firefox.".into()));
        assert!(ended(&reports[..2], true).is_err_and(|line| line.contains(" s: firefox. ")));
        assert!(
            ended(&reports, false)
                .is_err_and(|line| line.contains(" s: doc. ") && line.ends_with("test --full --resume"))
        );
    }
}
