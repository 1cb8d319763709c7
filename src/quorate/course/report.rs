//! The progress and the result of testing a student's script.

use super::account;
use super::trial::SLICE;
use crate::diagnosis::Diagnosis;
use crate::model::{Span, Time, Violation};
use crate::scenario::{
    Claim, DURATION_LEAST, Scenario, TEXT_MAX, TITLE_MAX, What, Words, from_json, to_json, words,
};
use crate::script::replay::{EVENTS_MAX, WORK_MAX};
use crate::script::sandbox;
use crate::search::end_at;
use crate::sim::Progress;
use serde::{Deserialize, Serialize};

/// The progress and the result of testing a student's script. A finished test has passed if it has no failure.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct TestReport {
    /// One check per test scenario, in order, followed by one for the search through fault schedules.
    pub checks: Vec<Check>,
    /// The number of fault schedules that have been run against the script so far.
    pub tried: u32,
    /// The number of fault schedules that the test runs if none of them fails.
    pub total: u32,
    /// Whether a failing run is being minimised.
    pub is_shrinking: bool,
    /// The minimised run in which the script fails. It is `None` if the test has passed or is unfinished.
    pub failure: Option<Failure>,
}

/// One requirement that a test checks, and its result.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Check {
    /// The requirement, in one line.
    pub name: Words,
    /// Whether the check passed, or `None` if it is pending or the test ended without deciding it.
    pub passed: Option<bool>,
}

/// A run in which a script fails.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Failure {
    /// A description of the failure.
    pub sentence: Words,
    /// The scenario as a JSON document, with the script.
    pub document: String,
    /// The name of the violated property, as used in claims, or `None` if a different requirement failed.
    pub property: Option<String>,
    /// The time of the failure, in µs.
    pub at_us: u64,
    /// Whether the script was only stopped by a wall-clock limit, so that it neither passed nor failed.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_undecided: bool,
    /// The 1-based line of the script at which the incorrect step takes effect, if known.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub line: Option<u32>,
}

impl Failure {
    pub(super) fn of_violation(scenario: &Scenario, violation: &Violation) -> Self {
        let Violation { property, at, witness, .. } = violation;
        let sentence = account::account(scenario, violation);
        // The initial diagram shows only the first sentence.
        let lead = witness
            .arg("answer")
            .map(|_| words!("A client receives an incorrect reply."))
            .unwrap_or_default();
        let is_undecided = crate::script::is_undecided(witness);
        let title = if is_undecided { words!("Test inconclusive") } else { failed(&property.name.into()) };
        let mut told = told(scenario, &title, &account::joined(&[lead, sentence.clone()]), *at);
        told.claims.push(Claim::once(What::Violated(Some(property))));
        Self {
            sentence,
            document: to_json(&told),
            property: Some(property.id.to_owned()),
            at_us: at.0,
            is_undecided,
            line: crate::script::line_in(witness).filter(|line| *line > 0 && !is_undecided),
        }
    }

    /// Creates a failure for the requirement stated in the scenario's title. The saved scenario keeps its claims.
    pub(super) fn of_check(scenario: &Scenario, sentence: Words, at: Time) -> Self {
        let mut told = told(scenario, &failed(&scenario.title), &sentence, at);
        told.claims.extend(scenario.claims.iter().filter(|claim| claim.from <= at));
        // Ending the run early must not bring a deadline forward.
        if told.duration < scenario.duration {
            for claim in told.claims.iter_mut().filter(|claim| claim.at_least > 0) {
                claim.by.get_or_insert(Time(scenario.duration.0));
            }
        }
        Self {
            sentence,
            document: to_json(&told),
            property: None,
            at_us: at.0,
            is_undecided: false,
            line: None,
        }
    }

    /// Reruns the scenario to find the step that went wrong, and prepends a description of that step to `sentence`.
    pub(super) fn diagnose(&mut self) -> Option<()> {
        let mut scenario =
            from_json(&self.document).ok().filter(|_| self.line.is_none() && !self.is_undecided)?;
        let (mut run, limit) = (scenario.run(), sandbox::steps() + WORK_MAX);
        while run.advance(SLICE) == Progress::Running && run.trace().events() <= EVENTS_MAX {
            if sandbox::steps() > limit {
                return None;
            }
        }
        if run.violations().is_empty() && self.property.is_some() {
            return None;
        }
        let found = Diagnosis::of(&scenario, &*run)?;
        let result = match self.property {
            Some(_) => words!("Result: {result}", result = self.sentence),
            None => words!("Failed check: {result}", result = self.sentence),
        };
        self.sentence = account::joined(&[
            words!("At {ms} ms, {fact}", ms = found.at.0 / 1_000, fact = found.fact),
            short(&Words::each(|lang| found.explanation(lang)), TEXT_MAX / 2),
            result,
        ]);
        scenario.text = short(&self.sentence, TEXT_MAX);
        (self.document, self.line) = (to_json(&scenario), found.line);
        Some(())
    }
}

fn short(words: &Words, most: usize) -> Words {
    Words::each(|lang| words.get(lang).chars().take(most).collect())
}

fn failed(name: &Words) -> Words {
    words!("Test failed: “{name}”", name = *name)
}

/// Returns whether a scenario is the document of a [`Failure`]. This is detected from the title, so it also works
/// for a scenario loaded from a file or a link.
#[doc(hidden)]
#[must_use]
pub fn is_failure(scenario: &Scenario) -> bool {
    scenario.script().is_some()
        && scenario.story.is_empty()
        && scenario.title.en.starts_with(failed(&Words::default()).en.trim_end_matches('”'))
}

/// Returns a copy of a failed run's scenario with a title and a description. No story is added, because only the
/// generated narration stays accurate when the student changes the code.
fn told(scenario: &Scenario, title: &Words, sentence: &Words, at: Time) -> Scenario {
    let title = short(title, TITLE_MAX);
    let mut told = Scenario { title, text: short(sentence, TEXT_MAX), start: Time(0), ..scenario.unsaid() };
    end_at(&mut told, at);
    // End the run here, so that the last frame shows the failure rather than the nodes' reaction to it.
    told.duration = told.duration.min(Span(at.0 / 1_000 * 1_000 + 1_000).max(DURATION_LEAST));
    told
}
