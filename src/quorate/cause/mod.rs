//! Reads the evidence for a finding, such as an outage or a lost write, from the runs that the user can see.
//!
//! Nothing here infers what would have happened otherwise. A [`Reason`] cites the records that make it true, and the bars
//! are measured. If there is no such evidence, there is no sentence.
//!
//! | What | File |
//! |---|---|
//! | a reason, its evidence, and the check that it must pass | `reason` |
//! | the faults and steps of a run; the missing votes of a round | `run`; `votes` |
//! | the reasons for an outage and a lost write; what the quorum rules allow | `outage`, `lost_write`; `rules` |
//! | two runs: the edits in words, two votes bars, two time bars | `edits`, `votes_bar`, `time_bars` |
//! | rounds and steps that figures, the narrator and the live panel mention | `notable` |

crate::model::translations!(crate::cause);

mod edits;
mod lost_write;
mod notable;
mod outage;
mod reason;
mod rules;
mod run;
mod time_bars;
mod votes;
mod votes_bar;

pub(crate) use notable::closest_failed_round;
pub use reason::Reason;
pub(crate) use run::RunExplainer;
pub use votes_bar::{VoterSegment, VotesBar};

use crate::critical_path::TimeBar;
use crate::explain::{Focus, Period, RunComparison, Subject};
use crate::model::{Lang, Time};
use crate::scenario::{LocalizedText, Scenario, ScenarioDifference};
use crate::sim::SimulatedRun;
use crate::verdict::RunSummary;
use std::cell::RefCell;

/// What goes with the headline of an edit. The texts contain node IDs, so pass them through
/// [`crate::model::Names::apply`].
#[derive(Clone, Debug, PartialEq)]
pub struct Cause {
    /// The sentences that name the user's edits.
    pub edits: LocalizedText,
    /// The evidence for the headline, from the run that has its finding.
    pub reason: Option<Reason>,
    /// The evidence for the cost, if the line below the headline gives one.
    pub cost_reason: Option<Reason>,
    /// A reminder that the outages of both runs wait for random timeouts.
    pub caveat: Option<LocalizedText>,
    /// A voting round of the original run, and the round of the edited run that corresponds to it.
    pub votes_bars: Option<[VotesBar; 2]>,
    /// An outage or a request of the original run, and what corresponds to it in the edited run. An outage may have no
    /// counterpart.
    pub time_bars: Option<[Option<TimeBar>; 2]>,
    /// The time in the edited run that best shows the headline.
    pub moment: Time,
}

impl Cause {
    /// Reads the evidence for a comparison. `original` is `None` if that run is too large to keep.
    pub(crate) fn new(
        comparison: &RunComparison,
        (unedited, edits): (&Scenario, &[ScenarioDifference]),
        original: Option<&RunExplainer<'_>>,
        edited: &RunExplainer<'_>,
    ) -> Self {
        let [focus, cost] = comparison.subjects();
        let reason_for = |focus: &Focus| match focus.is_of_original {
            false => edited.reason_for_edit(&focus.subject, original),
            true => Some(Reason {
                is_of_original: true,
                ..original?.reason_for_edit(&focus.subject, Some(edited))?
            }),
        };
        let changes_votes =
            |edit: &ScenarioDifference| edits::changes_votes(*edit, unedited, edited.scenario);
        let runs = original.map(|original| [original, edited]);
        let is_about_votes = edits.iter().any(changes_votes);
        let (votes_bars, decided_at) = runs
            .filter(|_| is_about_votes || !comparison.is_about_time())
            .and_then(|runs| votes_bar::pair_rounds(runs, focus.as_ref(), is_about_votes))
            .unzip();
        let time_bars = runs
            .filter(|_| comparison.is_about_time() || !edits.iter().all(changes_votes))
            .and_then(|runs| time_bars::pair_intervals(runs, focus.as_ref(), comparison));
        let reason = focus.as_ref().and_then(reason_for);
        let cost_reason = cost.as_ref().and_then(reason_for).filter(|own| Some(own) != reason.as_ref());
        let quoted_step = reason.iter().chain(&cost_reason).find_map(|own| match own.evidence[..] {
            [step] if !own.is_of_original && edited.is_notable_step(step) => Some(edited.record_time(step)),
            _ => None,
        });
        Self {
            edits: LocalizedText::each(|lang| edits::describe(edits, unedited, edited.scenario, lang)),
            cost_reason,
            reason,
            caveat: runs
                .filter(|_| focus.as_ref().is_some_and(|own| matches!(own.subject, Subject::Outage(_))))
                .and_then(time_bars::describe_chance),
            votes_bars,
            time_bars,
            moment: decided_at.flatten().or(quoted_step).unwrap_or_else(|| comparison.moment()),
        }
    }

    /// Returns the sentences that follow the headline.
    #[must_use]
    pub fn sentences(&self, lang: Lang) -> Vec<String> {
        let [edits, caveat] =
            [Some(&self.edits), self.caveat.as_ref()].map(|text| Some(text?.get(lang).to_owned()));
        [edits, self.reason.as_ref().map(|reason| reason.sentence(lang)), caveat]
            .into_iter()
            .flatten()
            .collect()
    }
}

/// The reasons that have been found for the outages of a run.
#[derive(Default)]
struct OutageReasonCache(RefCell<Vec<(Period, Option<Reason>)>>);

/// Returns the reason for the outage that a finished run has at time `at`. The result is cached with the run.
pub(crate) fn outage_reason(scenario: &Scenario, run: &dyn SimulatedRun, at: Time) -> Option<Reason> {
    let summary = RunSummary::if_finished(run)?;
    let outage = summary.outages.iter().find(|outage| outage.covers(at))?;
    let last = Period::last(&summary).filter(|last| last.from <= at);
    let period = last.or_else(|| Period::all(outage).take_while(|period| period.from <= at).last())?;
    let known = run.memo()?.get_or_insert_with(OutageReasonCache::default);
    let mut known = known.0.borrow_mut();
    if known.iter().all(|(own, _)| *own != period) {
        let explainer = RunExplainer::new(scenario, run);
        let reason = explainer.outage_reason(&period);
        known.push((period, reason.filter(|own| explainer.may_show(own, &Subject::Outage(period), None))));
    }
    known.iter().find(|(own, _)| *own == period)?.1.clone()
}
