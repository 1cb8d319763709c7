//! Programming exercises as homework. Students receive skeleton code and submit their solution, which the
//! exercise's test grades.

use super::grades::{Attempt, Person};
use crate::course::{Exercise, TestReport, exercise_of};
use crate::scenario::{LocalizedText, Scenario, from_json, from_link, to_link};
use crate::verdict::Judgement;

/// Returns the exercise named in a scenario's script, or `None` if the scenario's story has its own tasks.
#[must_use]
pub fn assigned_exercise(lesson: &Scenario) -> Option<&'static Exercise> {
    lesson.script().filter(|_| !lesson.has_tasks()).and_then(exercise_of)
}

/// Returns whether a scenario can be assigned to a class, which requires tasks or an exercise.
#[must_use]
pub fn is_assignable(lesson: &Scenario) -> bool {
    lesson.has_tasks() || assigned_exercise(lesson).is_some()
}

/// Converts a finished test's report to an attempt, whose link opens the failing run if there is one. Returns
/// `None` if the test was inconclusive.
pub(super) fn attempt_from_report(tested: &Scenario, report: &TestReport) -> Option<Attempt> {
    let failed = report.failure.as_ref().and_then(|failure| from_json(&failure.document).ok());
    (report.judgement() != Judgement::NoVerdict).then(|| Attempt {
        is_reached: report.judgement() == Judgement::Passed,
        link: to_link(failed.as_ref().unwrap_or(tested), None),
    })
}

/// The names of the checks that failed, or the cause if the test could not start.
pub(super) fn failed_checks(report: &TestReport) -> Vec<LocalizedText> {
    let Some(failure) = &report.failure else { return Vec::new() };
    let failed = report.checks.iter().filter(|check| check.passed == Some(false));
    let names: Vec<LocalizedText> = failed.map(|check| check.name.clone()).collect();
    if names.is_empty() { vec![failure.sentence.clone()] } else { names }
}

/// Adds the author's name to the link to the code, so that the playground does not save it as the teacher's draft.
pub(super) fn sign_links(person: &mut Person, signature: Option<&str>) {
    for attempt in person.attempts.iter_mut().flatten() {
        if let Ok(Some((mut scenario, at))) = from_link(&attempt.link) {
            scenario.id.clear();
            scenario.handout.get_or_insert_default();
            attempt.link = to_link(&scenario.signed(signature.unwrap_or(&person.name)), at);
        }
    }
}
