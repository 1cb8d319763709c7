//! A course in five exercises, whose solutions are [scripts](crate::script), and the test of a script.
//!
//! A [`Test`] runs the scenarios of an exercise (`suites/`), searches directed and then random schedules for a violation, and
//! shrinks the shortest one that it finds. It sees only what nodes show and what clients are told, so a solution may
//! have any messages and timers.
//!
//! ```
//! use quorate::{course::{EXERCISES, Test}, model::Lang};
//! let mut test = Test::new(&EXERCISES[0].skeleton(Lang::En));
//! while test.advance() {}
//! assert!(test.report().failure.is_some());
//! ```

crate::model::translations!(crate::course);

mod account;
#[cfg(feature = "cli")]
mod ahead;
mod phases;
mod report;
mod suite;
mod test;
mod trial;

pub use crate::diagnosis::replies::{wrong_refusal, wrong_reply};
pub use crate::scenario::exercises::{EXERCISES, Exercise, exercise_of};
pub use account::account;
#[cfg(feature = "cli")]
pub(crate) use ahead::parallel_test;
pub use report::{Check, Failure, TestReport, is_failure};
pub use test::Test;

use crate::model::Lang;
use crate::scenario::exercises::named_in;
use crate::scenario::{Refusal, Scenario, exercises};

/// The scenario for a file of code: that of its exercise, if it names one.
///
/// # Errors
/// If the source is too long.
pub fn scenario_of(source: &str, lang: Lang) -> Result<Scenario, Refusal> {
    match exercise_of(source) {
        Some(exercise) => exercise.skeleton(lang).with_script(source),
        None => Scenario::of_script(source),
    }
}

/// A small script that works, as the start of one's own protocol.
#[must_use]
pub fn example(lang: Lang) -> Scenario {
    exercises::EXAMPLE.skeleton(lang)
}

/// Runs the whole test of a stranger's script; `None` if it stalls.
pub(crate) fn whole_test(scenario: &Scenario) -> Option<TestReport> {
    let scenario = scenario.clone();
    crate::script::sandbox::isolated(move || {
        let mut test = Test::new(&scenario);
        while test.advance() {}
        test.report()
    })
}
