//! Runs a scenario and checks its claims and story.

use super::occurrences::OccurrenceIndex;
use super::review::check_story;
use crate::model::{Span, Violation};
use crate::scenario::format::reader::format_ms;
use crate::scenario::{LocalizedText, Scenario, words};
use crate::sim::{Progress, SimulatedRun};

/// The result of checking a claim.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ClaimResult {
    /// Whether the claim holds. An inconclusive result counts as false, and `reason` says so.
    pub ok: bool,
    /// The claim, in one line.
    pub text: LocalizedText,
    /// A line that says what happened in the run.
    pub reason: LocalizedText,
}

/// The number of events to simulate per call of `advance` when running a scenario to its end.
pub(super) const EVENTS_PER_SLICE: u32 = 1_000;

/// Runs a scenario to the end and checks all its claims, including the claims about its second run. Adds a failed
/// result if a run exceeds the event limit, or if a script has an error that no claim expects.
#[must_use]
pub fn replay(scenario: &Scenario) -> Vec<ClaimResult> {
    replay_with(scenario, &mut |_, _| {}).into_iter().map(|(_, kept)| kept).collect()
}

/// A callback that receives a finished run and the violations that no claim counts.
type RunObserver<'a> = &'a mut dyn FnMut(&dyn SimulatedRun, &[&Violation]);

/// Like [`replay`], but also passes each run to an observer. Each result is paired with the JSON field that it
/// refers to, if known.
pub(crate) fn replay_with(
    scenario: &Scenario,
    observe: RunObserver<'_>,
) -> Vec<(Option<String>, ClaimResult)> {
    let mut kept = replay_one(scenario, observe);
    let beside = scenario.swapped().map(|other| Scenario { story: Vec::new(), unfit: Vec::new(), ..other });
    kept.extend(beside.iter().flat_map(|other| replay_one(other, observe)).map(|(_, kept)| (None, kept)));
    kept
}

/// Runs a scenario until it ends or exceeds the event limit.
fn run_to_end(scenario: &Scenario) -> (Box<dyn SimulatedRun>, Progress) {
    let mut run = scenario.run();
    loop {
        match run.advance(EVENTS_PER_SLICE) {
            Progress::Running => {}
            stopped @ (Progress::Done | Progress::TooLong) => return (run, stopped),
        }
    }
}

fn replay_one(scenario: &Scenario, observe: RunObserver<'_>) -> Vec<(Option<String>, ClaimResult)> {
    let (run, progress) = run_to_end(scenario);
    let occurrences = OccurrenceIndex::of(&scenario.claims, &*run);
    let claims = scenario.claims.iter().map(|claim| claim.check_by(&occurrences, &*run));
    let mut kept: Vec<_> = (0..).map(|index| Some(format!("claims[{index}]"))).zip(claims).collect();
    kept.extend(
        check_story(scenario, &*run)
            .into_iter()
            .map(|checked| (checked.problem_field_path(scenario), checked.kept)),
    );
    let defect = crate::script::defect(&*run).map(|(_, defect)| defect.property);
    let mut unclaimed = Vec::new();
    for violation in run.violations() {
        if scenario.claims.iter().any(|claim| claim.covers_violation(violation)) {
            continue;
        }
        if defect == Some(violation.property) {
            let reason = LocalizedText::each(|lang| violation.witness.sentence(lang));
            let text = words!("`script`: The script runs without errors.");
            kept.push((Some("script".to_owned()), ClaimResult { ok: false, text, reason }));
        } else {
            unclaimed.push(violation);
        }
    }
    observe(&*run, &unclaimed);
    if progress == Progress::TooLong {
        let at = format_ms(Span(run.computed().0));
        let reason = words!("it exceeded the event limit at {at} ms", at);
        kept.push((None, ClaimResult { ok: false, text: words!("The run completes."), reason }));
    }
    kept
}
