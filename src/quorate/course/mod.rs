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
mod report;
mod suite;
mod test;
mod trial;

pub use crate::scenario::exercises::{EXERCISES, Exercise};
pub use account::{account, wrong_refusal};
pub use report::{Check, Failure, TestReport};
pub use test::Test;

use crate::model::Lang;
use crate::scenario::{Refusal, Scenario, exercises};

/// The exercise that a source names in a line such as `// exercise: election`.
#[must_use]
pub fn exercise_of(source: &str) -> Option<&'static Exercise> {
    let id = named_in(source)?;
    EXERCISES.iter().find(|exercise| exercise.id.eq_ignore_ascii_case(id))
}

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

/// The name in such a line, which may be that of no exercise.
fn named_in(source: &str) -> Option<&str> {
    let mut comments = source.lines().filter_map(|line| line.trim_start().strip_prefix("//"));
    comments.find_map(|comment| {
        let (key, name) = comment.split_once(':')?;
        key.trim().eq_ignore_ascii_case("exercise").then(|| name.trim())
    })
}

/// A small script that works, for free play.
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
