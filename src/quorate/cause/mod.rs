//! Explains a finding by the [round](crate::rounds) that decided it.
//!
//! An explanation starts from the request, outage or result that a headline is about. It says what became of the missing
//! votes, and then what the asker did, in the words of its own rule. A fault is named only if it stopped or delayed one of
//! these messages, or stopped a node that was needed. If no round, message or lack of reach decides, there is no explanation.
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
//! | a round in words, and as a votes bar | `account`, `bar` |
//! | an outage and its end; a request; a lost write | `outage`, `recovery`; `request`; `loss` |
//! | what the quorum rules tolerate; averaging and leases, which have no votes | `rules`; `averaging`, `lock` |
//! | the round or message in which two runs part; the step | `parting`; `steps` |
//! | the explanation of an edit; of a fault or setting that acts indirectly; of an edit without an effect | `edit`, `gain`; `effect`, `setting`; `harmless` |
//! | the round that shows what a live run lacks | `live` |
//! | the same causes in one clause, for a figure | `brief` |
//! | reruns with other seeds, and without each edit | `inquiry` |

crate::model::translations!(crate::cause);

mod account;
mod averaging;
mod bar;
mod brief;
mod edit;
mod effect;
mod gain;
mod harmless;
mod inquiry;
mod live;
mod lock;
mod loss;
mod outage;
mod parting;
mod recovery;
mod request;
mod rules;
mod run;
mod setting;
mod steps;
mod votes;

pub use bar::{DecidingRound, Share, VotesBar};
pub(crate) use brief::Brief;
pub(crate) use inquiry::{Edit, inquire};
pub(crate) use live::closest_failed_round;

use crate::explain::{self, Period};
use crate::model::{Lang, Time};
use crate::scenario::{Scenario, Words};
use crate::sim::{Cluster, FaultSpec};
use account::Account;
use run::Run;
use std::cell::RefCell;
use std::rc::Rc;

/// The explanation of a finding. Its texts have the IDs of nodes, so pass them through [`crate::model::Names::apply`].
#[derive(Clone, Debug, Default, PartialEq)]
#[non_exhaustive]
pub struct Cause {
    /// Its sentences, without capitals and full stops. There are none if the cause was not found.
    clauses: Vec<Words>,
    /// The one of them that says why a round of an outage fails.
    pub(crate) failure: Option<Words>,
    /// The faults that it blames for the round, message or lack of reach that decided the finding. They may be of either run.
    pub faults: Vec<FaultSpec>,
    /// The round that decided the finding.
    pub round: Option<DecidingRound>,
}

/// The causes of a run's outages that were asked for.
#[derive(Default)]
struct OutageCauses(RefCell<Vec<(Period, Rc<Cause>)>>);

impl Cause {
    /// The explanation in sentences.
    #[must_use]
    pub fn text(&self, lang: Lang) -> String {
        // Chinese has a space after the name of a node, but none after a full-width parenthesis.
        let sentence = |clause: &Words| explain::sentence(clause.get(lang).replace("） ", "）"), lang);
        self.clauses.iter().map(sentence).collect::<Vec<_>>().join(lang.marks().space)
    }

    /// The sentence about the round that keeps failing, if there is one.
    pub(crate) fn failing_round(&self, lang: Lang) -> Option<String> {
        Some(explain::sentence(self.failure.as_ref()?.get(lang).to_owned(), lang))
    }

    /// Why a finished run has an outage at a time; `None` if it has none. The answer is kept beside the run.
    #[must_use]
    pub fn of_outage(scenario: &Scenario, run: &dyn Cluster, at: Time) -> Option<Rc<Self>> {
        let summary = crate::verdict::RunSummary::finished(run)?;
        let outage = summary.outages.iter().find(|outage| outage.covers(at))?;
        let last = Period::last(&summary).filter(|last| last.from <= at);
        let period = last.or_else(|| Period::all(outage).take_while(|period| period.from <= at).last())?;
        let known = run.memo()?.get_or(OutageCauses::default);
        let mut known = known.0.borrow_mut();
        if known.iter().all(|(own, _)| *own != period) {
            let account = Run::new(scenario, run).outage(&period).unwrap_or_default();
            known.push((period, Rc::new(Self::of(account, None))));
        }
        known.iter().find(|(own, _)| *own == period).map(|(_, cause)| Rc::clone(cause))
    }

    /// The explanation of an account. Its round is compared with the counterpart in the `other` run.
    fn of(account: Account, other: Option<&Run<'_>>) -> Self {
        let Account { clauses, failure, faults, round, .. } = account;
        Self { clauses, failure, faults, round: round.map(|round| round.beside(other)) }
    }
}
