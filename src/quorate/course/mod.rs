//! A course of five programming exercises, and the tests for their solutions, which are [scripts](crate::script).
//!
//! A [`Test`] runs an exercise's scenarios (`suites/`), searches directed and then random schedules for a
//! violation, and shrinks the shortest counterexample that it finds. It observes only the state that nodes expose
//! and the replies to clients, so a solution may use any messages and timers.
//!
//! ```
//! use quorate::{course::{EXERCISES, Test}, model::Lang};
//! let mut test = Test::new(&EXERCISES[0].skeleton(Lang::En));
//! while test.advance() {}
//! assert!(test.report().failure.is_some());
//! ```

crate::model::translations!(crate::course);

mod failure_text;
#[cfg(feature = "cli")]
mod parallel;
mod phases;
mod report;
mod suite;
mod test;
mod trial;

pub use crate::diagnosis::replies::{wrong_refusal, wrong_reply};
pub use crate::scenario::exercises::{EXERCISES, Exercise, exercise_of};
pub use failure_text::describe_violation;
#[cfg(feature = "cli")]
pub(crate) use parallel::parallel_test;
pub use report::{TestCheck, TestFailure, TestReport, is_failure};
pub use test::Test;

use crate::model::Lang;
use crate::scenario::exercises::declared_exercise_id;
use crate::scenario::{InputError, Scenario, exercises};

/// Returns a scenario that runs a script. If the script names an exercise, that exercise's scenario is used.
///
/// # Errors
/// If the source is too long.
pub fn scenario_of(source: &str, lang: Lang) -> Result<Scenario, InputError> {
    match exercise_of(source) {
        Some(exercise) => exercise.skeleton(lang).with_script(source),
        None => Scenario::of_script(source),
    }
}

/// Returns a scenario with a small working script, as a starting point for a new protocol.
#[must_use]
pub fn example(lang: Lang) -> Scenario {
    exercises::EXAMPLE_SCRIPT.skeleton(lang)
}

/// Runs the full test of an untrusted script. Returns `None` if the script hangs.
pub(crate) fn run_isolated_test(scenario: &Scenario) -> Option<TestReport> {
    let scenario = scenario.clone();
    crate::script::sandbox::run_isolated(move || {
        let mut test = Test::new(&scenario);
        while test.advance() {}
        test.report()
    })
}
