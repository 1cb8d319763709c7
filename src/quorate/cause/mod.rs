//! Finds the cause of a finding, such as an outage or a lost write, as typed facts. Words come last.
//!
//! A fault is blamed only if it blocks or delays a message that was needed, or stops a node that was needed. If no rule
//! applies, there is no cause, because a missing sentence is better than a mere circumstance.
//!
//! | What | File |
//! |---|---|
//! | the facts, and their sentences | `reason`, `sentences` |
//! | the faults and steps of a run; the missing votes of a round | `run`; `votes` |
//! | one run: an outage, a request, a lost write, a lease, an average | `outage`, `request`, `lost_write`, `lease`, `averaging` |
//! | what the quorum rules tolerate | `rules` |
//! | two runs: the first round that only one of them wins, and its votes bars | `pair`, `bar` |
//! | two runs: the time at which a moved fault flips the finding, and where the runs part | `boundary` |
//! | which of these explains an edit; why an edit makes no difference; the reruns that this needs | `edit`; `unchanged`; `inquiry` |
//! | rounds that figures, the narrator and the live panel mention | `notable` |

crate::model::translations!(crate::cause);

mod averaging;
mod bar;
mod boundary;
mod edit;
mod inquiry;
mod lease;
mod lost_write;
mod notable;
mod outage;
mod pair;
mod reason;
mod request;
mod rules;
mod run;
mod sentences;
mod unchanged;
mod votes;

pub use bar::{DecidingRound, VoterSegment, VotesBar};
pub(crate) use inquiry::{ComparedScenarios, analyse_edit};
pub(crate) use notable::closest_failed_round;
pub(crate) use reason::Reason;
pub(crate) use run::RunExplainer;

use crate::explain::{Period, RunComparison};
use crate::model::Time;
use crate::scenario::{LocalizedText, Scenario};
use crate::sim::SimulatedRun;
use crate::verdict::RunSummary;
use std::cell::RefCell;

/// Why an edit has its main effect. The texts contain node IDs, so pass them through [`crate::model::Names::apply`].
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Cause {
    /// One sentence of at most 25 words in English. It is empty if no cause was found.
    pub sentence: LocalizedText,
    /// Names the edits that the sentence is about, if the others do not matter.
    pub scope: Option<LocalizedText>,
    /// The round that the sentence is about, if only one of the runs wins it.
    pub round: Option<DecidingRound>,
    /// The time at which the edited run shows the cause, if it is a single event.
    pub moment: Option<Time>,
}

impl Cause {
    /// Explains a comparison from the edited run alone, for when rerunning the original would take too long.
    pub(crate) fn from_edited_run(
        comparison: &RunComparison,
        scenario: &Scenario,
        run: &dyn SimulatedRun,
    ) -> Self {
        let focus = comparison.focus().filter(|focus| !focus.is_of_original);
        let reason = focus.and_then(|focus| RunExplainer::new(scenario, run).reason_for(&focus.subject));
        Self {
            sentence: reason.and_then(|reason| reason.short_sentence()).unwrap_or_default(),
            ..Self::default()
        }
    }
}

/// The causes that have been found for the outages of a run.
#[derive(Default)]
struct OutageReasonCache(RefCell<Vec<(Period, Option<Reason>)>>);

/// Returns the cause of the outage that a finished run has at time `at`. The result is cached with the run.
pub(crate) fn outage_reason(scenario: &Scenario, run: &dyn SimulatedRun, at: Time) -> Option<Reason> {
    let summary = RunSummary::if_finished(run)?;
    let outage = summary.outages.iter().find(|outage| outage.covers(at))?;
    let last = Period::last(&summary).filter(|last| last.from <= at);
    let period = last.or_else(|| Period::all(outage).take_while(|period| period.from <= at).last())?;
    let known = run.memo()?.get_or_insert_with(OutageReasonCache::default);
    let mut known = known.0.borrow_mut();
    if known.iter().all(|(own, _)| *own != period) {
        known.push((period, RunExplainer::new(scenario, run).outage_reason(&period)));
    }
    known.iter().find(|(own, _)| *own == period)?.1.clone()
}

#[cfg(test)]
mod tests;
