//! Explains the cause of a finding, such as an outage or a lost write, in terms of the [round](crate::rounds) that
//! decided it.
//!
//! An explanation starts from the request, outage or result that a headline describes. It says what happened to the
//! missing votes, and then quotes the protocol rule that the requester applied. A fault is mentioned only if it
//! blocked or delayed one of these messages, or stopped a node that was needed. There is no explanation unless a
//! round, a message or a loss of connectivity decided the finding.
//!
//! | Finding | Where the explanation starts |
//! |---|---|
//! | A request fails or is slow | The round that it waited for, or the node that could not receive it. If its first attempt fails in both runs, the first retry that differs. |
//! | An outage | The round that keeps failing, the faults without which there would be no outage, and the step that ends it |
//! | Another result, or another value in a read | The round that fixed the value. If its voters answer as in the original run, the explanation goes back to an earlier round or message. |
//! | A lost write | The round that replicated it, and the change of leader that went on without it |
//! | Another holder of a lock | What becomes of a client’s lease while a fault stops that client |
//! | A changed setting | The first step that happens at another time, or only in one run |
//! | No difference | The round in which the fault leaves the smallest margin |
//!
//! | what | file |
//! |---|---|
//! | the faults and rules of one run | `run` |
//! | what became of each vote of a round | `votes` |
//! | a round in words, and as a votes bar | `explanation`, `bar` |
//! | an outage and its end; a request; a lost write | `outage`, `recovery`; `request`; `lost_write` |
//! | what the quorum rules tolerate; averaging and leases, which have no votes | `rules`; `averaging`, `lock` |
//! | the round or message in which two runs part; the step | `divergence`; `steps` |
//! | the explanation of an edit; of a fault or setting that acts indirectly; of an edit without an effect | `edit`, `improvement`; `effect`, `setting`; `harmless` |
//! | the round that shows what a live run lacks | `live` |
//! | the same causes in one clause, for a figure | `brief` |
//! | reruns with other seeds, and without each edit | `inquiry` |

crate::model::translations!(crate::cause);

mod averaging;
mod bar;
mod brief;
mod divergence;
mod edit;
mod effect;
mod explanation;
mod harmless;
mod improvement;
mod inquiry;
mod live;
mod lock;
mod lost_write;
mod outage;
mod recovery;
mod request;
mod rules;
mod run;
mod setting;
mod steps;
mod votes;

pub use bar::{DecidingRound, VoterSegment, VotesBar};
pub(crate) use brief::BriefExplainer;
pub(crate) use inquiry::{ComparedScenarios, analyse_edit};
pub(crate) use live::closest_failed_round;

use crate::explain::{self, Period};
use crate::model::{Lang, Time};
use crate::scenario::{LocalizedText, Scenario};
use crate::sim::{FaultSpec, SimulatedRun};
use explanation::ExplanationDraft;
use run::RunExplainer;
use std::cell::RefCell;
use std::rc::Rc;

/// The explanation of a finding, such as an outage or a lost write. Its texts contain node IDs, so pass them
/// through [`crate::model::Names::apply`].
#[derive(Clone, Debug, Default, PartialEq)]
#[non_exhaustive]
pub struct Cause {
    /// The sentences of the explanation, without initial capitals or full stops. Empty if no cause was found.
    clauses: Vec<LocalizedText>,
    /// The sentence that says why a round fails during an outage.
    pub(crate) round_failure_clause: Option<LocalizedText>,
    /// The faults blamed for the deciding round, message or loss of connectivity. They may belong to the original
    /// or the edited run.
    pub faults: Vec<FaultSpec>,
    /// The voting round whose result caused the outage, lost write or other outcome being explained.
    pub round: Option<DecidingRound>,
}

/// A cache of the outage explanations that have been computed for a run.
#[derive(Default)]
struct OutageCauseCache(RefCell<Vec<(Period, Rc<Cause>)>>);

impl Cause {
    /// Returns the explanation as full sentences.
    #[must_use]
    pub fn text(&self, lang: Lang) -> String {
        // Chinese has a space after the name of a node, but none after a full-width parenthesis.
        let sentence =
            |clause: &LocalizedText| explain::sentence(clause.get(lang).replace("） ", "）"), lang);
        self.clauses.iter().map(sentence).collect::<Vec<_>>().join(lang.marks().space)
    }

    /// Returns the sentence about the round that keeps failing, if there is one.
    pub(crate) fn describe_failing_round(&self, lang: Lang) -> Option<String> {
        Some(explain::sentence(self.round_failure_clause.as_ref()?.get(lang).to_owned(), lang))
    }

    /// Explains the outage that a finished run has at time `at`, or returns `None` if there is none. The result is
    /// cached with the run.
    #[must_use]
    pub fn for_outage(scenario: &Scenario, run: &dyn SimulatedRun, at: Time) -> Option<Rc<Self>> {
        let summary = crate::verdict::RunSummary::if_finished(run)?;
        let outage = summary.outages.iter().find(|outage| outage.covers(at))?;
        let last = Period::last(&summary).filter(|last| last.from <= at);
        let period = last.or_else(|| Period::all(outage).take_while(|period| period.from <= at).last())?;
        let known = run.memo()?.get_or_insert_with(OutageCauseCache::default);
        let mut known = known.0.borrow_mut();
        if known.iter().all(|(own, _)| *own != period) {
            let draft = RunExplainer::new(scenario, run).explain_outage(&period).unwrap_or_default();
            known.push((period, Rc::new(Self::from_draft(draft, None))));
        }
        known.iter().find(|(own, _)| *own == period).map(|(_, cause)| Rc::clone(cause))
    }

    /// Finishes a draft explanation, pairing its deciding round with the counterpart in the `other` run.
    fn from_draft(draft: ExplanationDraft, other: Option<&RunExplainer<'_>>) -> Self {
        let ExplanationDraft { clauses, round_failure_clause, blamed_faults: faults, deciding_round, .. } =
            draft;
        Self {
            clauses,
            round_failure_clause,
            faults,
            round: deciding_round.map(|deciding_round| deciding_round.pair_with_counterpart(other)),
        }
    }
}
