//! The progress and the result of testing a student's script.

use super::failure_text;
use super::trial::WORK_PER_SLICE;
use crate::diagnosis::{Diagnosis, RULES_CHECK};
use crate::model::{Span, Time, Violation};
use crate::scenario::{
    Claim, DURATION_MIN, EventPattern, LocalizedText, Scenario, TEXT_MAX, TITLE_MAX, from_json, to_json,
    words,
};
use crate::script::replay::{EVENTS_MAX, INTERPRETER_STEPS_MAX};
use crate::script::sandbox;
use crate::search::truncate_scenario;
use crate::sim::Progress;
use crate::verdict::Judgement;
use serde::{Deserialize, Serialize};

/// The progress and the result of testing a student's script.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct TestReport {
    /// One check per test scenario, in order, followed by one for the search through fault schedules. In the Raft
    /// exercises, a check for Raft's rules precedes the search. It is removed if no run shows enough to check them.
    pub checks: Vec<TestCheck>,
    /// The number of fault schedules that have been run against the script so far.
    pub tried: u32,
    /// The number of fault schedules that the test runs if none of them fails.
    pub total: u32,
    /// Whether a failing run is being minimised.
    pub is_shrinking: bool,
    /// The minimised run in which the script fails. It is `None` if the test has passed or is unfinished.
    pub failure: Option<TestFailure>,
}

impl TestReport {
    /// Returns the result of the test. An unfinished test has no verdict.
    #[must_use]
    pub fn judgement(&self) -> Judgement {
        match &self.failure {
            Some(failure) if !failure.is_undecided => Judgement::Failed,
            None if self.checks.iter().all(|check| check.passed == Some(true)) => Judgement::Passed,
            Some(_) | None => Judgement::NoVerdict,
        }
    }
}

/// One requirement that a test checks, and its result.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct TestCheck {
    /// The requirement, in one line.
    pub name: LocalizedText,
    /// Whether the check passed, or `None` if it is pending or the test ended without deciding it.
    pub passed: Option<bool>,
}

/// A run in which a script fails.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct TestFailure {
    /// A description of the failure.
    pub sentence: LocalizedText,
    /// The scenario as a JSON document, with the script.
    pub document: String,
    /// The name of the violated property, as used in claims, or `None` if a different requirement failed.
    pub property: Option<String>,
    /// The time of the failure, in µs.
    pub at_us: u64,
    /// Whether a wall-clock limit stopped the script or a check gave up, so that it neither passed nor failed.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_undecided: bool,
    /// The 1-based line of the script at which the incorrect step takes effect, if known.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub line: Option<u32>,
}

impl TestFailure {
    pub(super) fn from_violation(scenario: &Scenario, violation: &Violation) -> Self {
        let Violation { property, at, witness, .. } = violation;
        let sentence = failure_text::describe_violation(scenario, violation);
        // The initial diagram shows only the first sentence.
        let lead = witness
            .arg("answer")
            .map(|_| words!("A client receives an incorrect reply."))
            .unwrap_or_default();
        let is_undecided = crate::script::is_wall_clock_timeout(witness);
        let title =
            if is_undecided { words!("Test inconclusive") } else { failed_test_title(&property.name.into()) };
        let mut annotated = annotate_failed_scenario(
            scenario,
            &title,
            &failure_text::join_sentences(&[lead, sentence.clone()]),
            *at,
        );
        annotated.claims.push(Claim::once(EventPattern::Violated(Some(property))));
        // A run with an error in the script can take as long as the limits allow.
        if crate::script::defect_line(witness).is_none() {
            annotated = annotated.with_all_violations_claimed();
        }
        Self {
            sentence,
            document: to_json(&annotated),
            property: Some(property.id.to_owned()),
            at_us: at.0,
            is_undecided,
            line: crate::script::defect_line(witness).filter(|line| *line > 0 && !is_undecided),
        }
    }

    /// Creates a failure for the requirement stated in the scenario's title. The saved scenario keeps its claims.
    pub(super) fn from_check(scenario: &Scenario, sentence: LocalizedText, at: Time) -> Self {
        let mut annotated =
            annotate_failed_scenario(scenario, &failed_test_title(&scenario.title), &sentence, at);
        annotated.claims.extend(scenario.claims.iter().filter(|claim| claim.from <= at));
        // Ending the run early must not bring a deadline forward.
        if annotated.duration < scenario.duration {
            for claim in annotated.claims.iter_mut().filter(|claim| claim.at_least > 0) {
                claim.by.get_or_insert(Time(scenario.duration.0));
            }
        }
        Self { sentence, document: to_json(&annotated), at_us: at.0, ..Self::default() }
    }

    /// Creates the result for a run in which a check gave up.
    pub(super) fn inconclusive(scenario: &Scenario, sentence: LocalizedText) -> Self {
        let at = Time(scenario.duration.0);
        let document =
            to_json(&annotate_failed_scenario(scenario, &words!("Test inconclusive"), &sentence, at));
        Self { sentence, document, at_us: at.0, is_undecided: true, ..Self::default() }
    }

    /// Creates the failure of a run that breaks one of Raft's rules, and ends that run at the wrong step.
    pub(super) fn from_broken_rule(scenario: &Scenario, found: &Diagnosis, at: Time) -> Self {
        let scenario = Scenario { title: RULES_CHECK.into(), claims: Vec::new(), ..scenario.clone() };
        Self { line: found.line, ..Self::from_check(&scenario, describe_step(found), at) }
    }

    /// Reruns the scenario to find the step that went wrong, and prepends a description of that step to `sentence`.
    pub(super) fn diagnose(&mut self) -> Option<()> {
        let mut scenario =
            from_json(&self.document).ok().filter(|_| self.line.is_none() && !self.is_undecided)?;
        let (mut run, limit) = (scenario.run(), sandbox::interpreter_step_count() + INTERPRETER_STEPS_MAX);
        while run.advance(WORK_PER_SLICE) == Progress::Running && run.trace().events() <= EVENTS_MAX {
            if sandbox::interpreter_step_count() > limit {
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
        self.sentence = failure_text::join_sentences(&[describe_step(&found), result]);
        scenario.text = truncate_text(&self.sentence, TEXT_MAX);
        (self.document, self.line) = (to_json(&scenario), found.line);
        Some(())
    }
}

fn describe_step(found: &Diagnosis) -> LocalizedText {
    failure_text::join_sentences(&[
        words!("At {ms} ms, {fact}", ms = found.at.0 / 1_000, fact = found.fact),
        truncate_text(&LocalizedText::each(|lang| found.explanation(lang)), TEXT_MAX / 2),
    ])
}

fn truncate_text(words: &LocalizedText, most: usize) -> LocalizedText {
    LocalizedText::each(|lang| words.get(lang).chars().take(most).collect())
}

fn failed_test_title(name: &LocalizedText) -> LocalizedText {
    words!("Test failed: “{name}”", name = *name)
}

/// Returns whether a scenario is the document of a [`TestFailure`]. This is detected from the title, so it also works
/// for a scenario loaded from a file or a link.
#[must_use]
pub fn is_failure(scenario: &Scenario) -> bool {
    scenario.script().is_some()
        && scenario.story.is_empty()
        && scenario
            .title
            .en
            .starts_with(failed_test_title(&LocalizedText::default()).en.trim_end_matches('”'))
}

/// Returns a copy of a failed run's scenario with a title and a description. No story is added, because only the
/// generated narration stays accurate when the student changes the code.
fn annotate_failed_scenario(
    scenario: &Scenario,
    title: &LocalizedText,
    sentence: &LocalizedText,
    at: Time,
) -> Scenario {
    let title = truncate_text(title, TITLE_MAX);
    let mut annotated = Scenario {
        title,
        text: truncate_text(sentence, TEXT_MAX),
        start: Time(0),
        ..scenario.without_annotations()
    };
    truncate_scenario(&mut annotated, at);
    // End the run here, so that the last frame shows the failure rather than the nodes' reaction to it.
    annotated.duration = annotated.duration.min(Span(at.0 / 1_000 * 1_000 + 1_000).max(DURATION_MIN));
    annotated
}
