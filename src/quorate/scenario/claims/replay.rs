//! Runs a scenario and checks its claims and story.

use super::census::Census;
use super::review::check_story;
use crate::model::{Span, Violation};
use crate::scenario::format::reader::ms_text;
use crate::scenario::{Scenario, Words, words};
use crate::sim::{Cluster, Progress};

/// The result of checking a claim.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Kept {
    /// Whether the claim holds. An inconclusive result counts as false, and `reason` says so.
    pub ok: bool,
    /// The claim, in one line.
    pub text: Words,
    /// A line that says what happened in the run.
    pub reason: Words,
}

/// The number of events to simulate per call of `advance` when running a scenario to its end.
pub(super) const SLICE: u32 = 1_000;

/// Runs a scenario to the end and checks all its claims, including the claims about its second run. Adds a failed
/// result if a run exceeds the event limit, or if a script has an error that no claim expects.
#[must_use]
pub fn replay(scenario: &Scenario) -> Vec<Kept> {
    replay_with(scenario, &mut |_, _| {}).into_iter().map(|(_, kept)| kept).collect()
}

/// A callback that receives a finished run and the violations that no claim counts.
type Observer<'a> = &'a mut dyn FnMut(&dyn Cluster, &[&Violation]);

/// Like [`replay`], but also passes each run to an observer. Each result is paired with the JSON field that it
/// refers to, if known.
pub(crate) fn replay_with(scenario: &Scenario, observe: Observer<'_>) -> Vec<(Option<String>, Kept)> {
    let mut kept = replay_one(scenario, observe);
    let beside = scenario.swapped().map(|other| Scenario { story: Vec::new(), ..other });
    kept.extend(beside.iter().flat_map(|other| replay_one(other, observe)).map(|(_, kept)| (None, kept)));
    kept
}

/// Runs a scenario until it ends or exceeds the event limit.
fn whole(scenario: &Scenario) -> (Box<dyn Cluster>, Progress) {
    let mut run = scenario.run();
    loop {
        match run.advance(SLICE) {
            Progress::Running => {}
            stopped @ (Progress::Done | Progress::TooLong) => return (run, stopped),
        }
    }
}

fn replay_one(scenario: &Scenario, observe: Observer<'_>) -> Vec<(Option<String>, Kept)> {
    let (run, progress) = whole(scenario);
    let census = Census::of(&scenario.claims, &*run);
    let claims = scenario.claims.iter().map(|claim| claim.check_by(&census, &*run));
    let mut kept: Vec<_> = (0..).map(|index| Some(format!("claims[{index}]"))).zip(claims).collect();
    kept.extend(
        check_story(scenario, &*run).into_iter().map(|checked| (checked.field(scenario), checked.kept)),
    );
    let defect = crate::script::defect(&*run).map(|(_, defect)| defect.property);
    let mut unclaimed = Vec::new();
    for violation in run.violations() {
        if scenario.claims.iter().any(|claim| claim.counts(violation)) {
            continue;
        }
        if defect == Some(violation.property) {
            let reason = Words::each(|lang| violation.witness.sentence(lang));
            let text = words!("`script`: The script runs without errors.");
            kept.push((Some("script".to_owned()), Kept { ok: false, text, reason }));
        } else {
            unclaimed.push(violation);
        }
    }
    observe(&*run, &unclaimed);
    if progress == Progress::TooLong {
        let at = ms_text(Span(run.computed().0));
        let reason = words!("it exceeded the event limit at {at} ms", at);
        kept.push((None, Kept { ok: false, text: words!("The run completes."), reason }));
    }
    kept
}
