//! Finds out why an edit changes a run, working in short time slices. It reruns both scenarios with other seeds to
//! detect differences due to chance, and reverts each edit in turn to find the edits that matter.

use super::Cause;
use super::account::{Account, LEAD_SENTENCES};
use super::run::{Run, ends_before};
use crate::explain::{Comparison, Focus, Luck, Period, Subject};
use crate::model::listed_with_and;
use crate::model::sliced::{Sliced, pause};
use crate::scenario::{Deviation, Parameter, Scenario, Words, words};
use crate::sim::{Cluster, FaultSpec, Moment, Progress};
use crate::verdict::{Outcome, RunSummary, Service};
use std::rc::Rc;
use std::sync::Arc;

/// The amount of work in one time slice, in the units of [`Cluster::advance`].
const SLICE: u32 = 256;
/// The number of other random seeds with which both scenarios are rerun to test whether a difference is due to
/// chance. A race is unlikely to have the same winner for nearly all of them.
const SEEDS: usize = 6;
/// The maximum number of random seeds to try when testing whether a difference is due to chance. Many seeds are not
/// comparable, because a fault no longer hits the leader.
const SEEDS_TRIED: u64 = 30;
/// The maximum number of edits that are reverted one at a time to find the ones that matter.
const EDITS_REVERTED_MAX: usize = 8;
/// The maximum number of edits whose lack of effect is explained.
const HARMLESS_EDITS_MAX: usize = 2;
/// With fewer comparable seeds than this, no difference is attributed to chance.
const SEEDS_MIN: usize = SEEDS / 2;

/// An edited scenario, its original and the comparison of their runs.
pub(crate) struct Edit {
    pub original: Rc<Scenario>,
    pub edited: Rc<Scenario>,
    pub comparison: Comparison,
}

/// Starts an analysis of which differences between the runs are due to chance, and what causes the others.
pub(crate) fn inquire(edit: Edit) -> Sliced<(Luck, Cause)> {
    Sliced::new(async move {
        let Edit { original, edited, comparison } = edit;
        let compare = |luck: &Luck| {
            Comparison::with_luck(Arc::clone(&comparison.original), Arc::clone(&comparison.edited), luck)
        };
        let luck = luck(&original, &edited, &compare(&Luck::default())).await;
        let edit = Edit { comparison: compare(&luck), original, edited };
        let reduced = edit.reduced().await;
        let runs = [finished(&edit.original).await, finished(&edit.edited).await];
        (luck, edit.cause(&reduced, runs, edit.stuck_without_faults().await))
    })
}

async fn finished(scenario: &Scenario) -> Box<dyn Cluster> {
    let mut run = scenario.run();
    while Service::advance_with(&mut *run, SLICE) == Progress::Running {
        pause().await;
    }
    pause().await;
    run
}

async fn summary(scenario: &Scenario) -> Arc<RunSummary> {
    RunSummary::of(&*finished(scenario).await)
}

async fn luck(original: &Scenario, edited: &Scenario, comparison: &Comparison) -> Luck {
    if !comparison.may_be_luck() {
        return Luck::default();
    }
    let first_leader = |run: &RunSummary| run.leaders.first().map(|first| first.node);
    let is_about_first_election = first_leader(&comparison.original) != first_leader(&comparison.edited);
    let mut others = Vec::new();
    for offset in 1..=SEEDS_TRIED {
        // Both scenarios get the same seed, so an edit of the seed alone leaves no difference.
        let seed = original.seed.wrapping_add(offset);
        let [before, now] = [original, edited].map(|scenario| Scenario { seed, ..scenario.clone() });
        let before = summary(&before).await;
        if is_about_first_election || outages_by_fault(&before) == outages_by_fault(&comparison.original) {
            others.push(Comparison::new(before, summary(&now).await));
        }
        if others.len() == SEEDS {
            break;
        }
    }
    if others.len() < SEEDS_MIN { Luck::default() } else { comparison.luck_among(&others) }
}

/// Returns, for each fault, whether there is an outage when it starts. A run in which a fault misses the leader is
/// not comparable with a run in which it hits the leader.
fn outages_by_fault(run: &RunSummary) -> Vec<bool> {
    run.impairments.iter().map(|fault| run.outages.iter().any(|outage| outage.covers(fault.from))).collect()
}

impl Edit {
    fn edits(&self, scenario: &Scenario) -> Vec<Deviation> {
        if scenario.weights.len() == self.original.weights.len() {
            Deviation::all(&self.original, scenario)
        } else {
            vec![Deviation::Nodes]
        }
    }

    /// Returns the edited scenario with only the edits needed to reproduce the main difference.
    async fn reduced(&self) -> Scenario {
        let (mut reduced, count) = (Scenario::clone(&self.edited), self.edits(&self.edited).len());
        for index in (0..count).rev().filter(|_| count <= EDITS_REVERTED_MAX && !self.comparison.is_same()) {
            let edits = self.edits(&reduced);
            let Some(without) =
                edits.get(index).filter(|_| edits.len() > 1).and_then(|edit| self.without(*edit, &reduced))
            else {
                continue;
            };
            let comparison = Comparison::new(Arc::clone(&self.comparison.original), summary(&without).await);
            if self.comparison.is_repeated_in(&comparison) {
                reduced = without;
            }
        }
        reduced
    }

    /// Explains why the edited cluster gets stuck, if it also gets stuck with all faults disabled. In that case, no
    /// fault is to blame.
    async fn stuck_without_faults(&self) -> Option<Account> {
        let Comparison { original, edited, .. } = &self.comparison;
        (edited.is_stuck() && !original.is_stuck() && edited.verdict.outcome() == Outcome::Stuck)
            .then_some(())?;
        let mut healthy = Scenario::clone(&self.edited);
        healthy.faults.iter_mut().for_each(|planned| planned.enabled = false);
        let cluster = finished(&healthy).await;
        let run = Run::new(&healthy, &*cluster);
        let mut clauses =
            run.outage(&Period::last(&run.summary).filter(|_| run.summary.is_stuck())?)?.clauses;
        let first = clauses.first_mut()?;
        *first =
            words!("the cluster also gets stuck without any fault: {clause}", clause = std::mem::take(first));
        Some(Account { clauses, ..Account::default() })
    }

    /// Returns `scenario` with one edit reverted, or `None` if the result is invalid.
    fn without(&self, edit: Deviation, scenario: &Scenario) -> Option<Scenario> {
        if let Deviation::Weight(node) = edit {
            return Parameter::Weight(node).with(scenario, self.original.weights[node.index()].into());
        }
        let mut reverted = scenario.unsaid();
        edit.revert(&self.original, &mut reverted);
        crate::scenario::from_json(&crate::scenario::to_json(&reverted)).is_ok().then_some(reverted)
    }

    fn cause(
        &self,
        reduced: &Scenario,
        mut runs: [Box<dyn Cluster>; 2],
        without_faults: Option<Account>,
    ) -> Cause {
        // Seek to the end, because round headings look up their entries in the nodes' current logs.
        runs.iter_mut().for_each(|run| run.seek(Moment::Time(run.end())));
        let original = Run { is_original: true, ..Run::new(&self.original, &*runs[0]) };
        let mut edited = Run { former: runs[0].faults(), ..Run::new(&self.edited, &*runs[1]) };
        let (needed, mut new) = (reduced.plan().fault_specs(), Vec::new());
        for fault in runs[1].faults() {
            match (edited.original_fault(fault), needed.contains(fault)) {
                (None, false) => edited.irrelevant.push(fault.clone()),
                (old, true) if old.is_none_or(|old| fault.from < old.from || ends_before(old, fault)) => {
                    new.push(fault.clone())
                }
                // A fault that was only moved may be a part of the cause, even if the move has no effect.
                _ => {}
            }
        }
        let mut findings =
            self.comparison.focuses.iter().filter_map(|focus| edited.finding(focus, &original));
        let mut account = findings.find(|one| !one.clauses.is_empty()).unwrap_or_default();
        let (relevant, focus) = (self.edits(reduced), self.comparison.focuses.first());
        if self.comparison.is_same() {
            // If the same failure remains, it explains why the edit does not help.
            let harmless = self.harmless(&edited, &original, &account.faults);
            account = account.after(harmless.unwrap_or_default());
        } else if relevant.iter().any(|edit| matches!(edit, Deviation::Setting(_) | Deviation::Flaw(_))) {
            account = edited.with_setting(account, &original, focus);
        } else if relevant.iter().any(|edit| matches!(edit, Deviation::Weight(_) | Deviation::Thresholds)) {
            account = edited.with_votes(account, &original, focus);
        }
        if !self.comparison.is_same() {
            account = edited.with_new(account, &new, focus);
        }
        if self.comparison.is_about_luck() {
            let chance = words!(
                "this is luck: the difference comes from random timeouts and delays, and disappears with other seeds"
            );
            // The cause of one slow request would not explain a difference in the total of many requests.
            let is_outage = focus.is_some_and(|focus| matches!(focus.subject, Subject::Outage(_)));
            account = Account::of(chance).and(is_outage.then_some(account));
        }
        account = without_faults
            .filter(|_| !account.faults.is_empty())
            .unwrap_or_else(|| self.with_second(account, &edited, &original));
        if relevant.len() < self.edits(&self.edited).len() && !self.comparison.is_about_luck() {
            let names = Vec::from_iter(relevant.iter().map(|edit| self.name(*edit, reduced, &edited)));
            let edits = Words::each(|lang| {
                listed_with_and(&Vec::from_iter(names.iter().map(|name| name.get(lang).to_owned())), lang)
            });
            account = account.then(Some(words!("changing only {edits} is enough to cause this", edits)));
        }
        let is_of_original = account.round.as_ref().is_some_and(|round| round.is_of_original);
        Cause::of(account, Some(if is_of_original { &edited } else { &original }))
    }

    /// Adds a sentence about the second most important difference between the runs, if the explanation of the most
    /// important one is short.
    fn with_second(&self, account: Account, edited: &Run<'_>, original: &Run<'_>) -> Account {
        // Allow a third sentence for fault tolerance, which is brief, and for a stuck cluster, which is important.
        let fits = |focus: &&Focus| match account.clauses.len() {
            // Always explain a changed reply, because the headline starts with it.
            1.. if matches!(focus.subject, Subject::Reply(_)) => true,
            LEAD_SENTENCES => {
                matches!(focus.subject, Subject::Rules(..))
                    || edited.summary.is_stuck() && !original.summary.is_stuck()
            }
            count => count == 1,
        };
        let is_news = |second: &Account| {
            second.original_from != Some(0)
                && !second.faults.iter().any(|fault| account.faults.contains(fault))
        };
        let focus = self.comparison.second_focus().filter(fits);
        let second = focus.and_then(|focus| edited.finding(focus, original)).filter(is_news);
        account.concluding(second.and_then(|second| second.clauses.into_iter().next()))
    }

    /// Explains why the edits make no difference, skipping the `known` faults, whose effect is already explained.
    fn harmless(&self, edited: &Run<'_>, original: &Run<'_>, known: &[FaultSpec]) -> Option<Account> {
        let edits = self.edits(&self.edited);
        let (faults, old_faults) = (self.edited.fault_specs(), self.original.fault_specs());
        let explain = |edit: &Deviation| match *edit {
            Deviation::Fault((old, Some(index))) if faults[index].enabled => {
                let fault = Some(&faults[index]).filter(|fault| !known.contains(fault))?;
                Some(old.map_or_else(
                    || edited.harmless_fault(fault),
                    |old| edited.harmless_move(fault, original, &old_faults[old]),
                ))
            }
            Deviation::Fault((Some(index), _)) => {
                Some(original.harmless_fault(&old_faults[index]).of_original())
            }
            Deviation::Weight(_) | Deviation::Thresholds | Deviation::Nodes => {
                edited.harmless_votes(original)
            }
            Deviation::Setting(_) | Deviation::Flaw(_) | Deviation::Intervention(_) | Deviation::Field(_) => {
                edited.harmless_setting(original).filter(|_| known.is_empty())
            }
            Deviation::Fault((None, _)) => None,
        };
        let sentences_per_edit = if !known.is_empty() {
            1
        } else if edits.len() > 1 {
            2
        } else {
            3
        };
        edits
            .iter()
            .filter_map(explain)
            .take(HARMLESS_EDITS_MAX)
            .map(|account| account.first(sentences_per_edit))
            .reduce(|one, other| one.and(Some(other)))
    }

    /// Returns a noun phrase for an edit, such as "the weight of S1".
    fn name(&self, edit: Deviation, scenario: &Scenario, run: &Run<'_>) -> Words {
        match edit {
            Deviation::Weight(node) => words!("the weight of {node}", node),
            Deviation::Thresholds => words!("the threshold"),
            Deviation::Nodes => words!("the number of nodes"),
            Deviation::Setting(index) => {
                words!("the setting “{name}”", name = scenario.spec().settings[index].name)
            }
            Deviation::Flaw(index) => words!("the flaw “{name}”", name = scenario.spec().flaws[index].name),
            Deviation::Fault((_, Some(index))) => run.noun(&scenario.fault_specs()[index]),
            Deviation::Fault((old, None)) => run.noun(&self.original.fault_specs()[old.unwrap_or(0)]),
            Deviation::Intervention(_) => words!("a manual action"),
            Deviation::Field(name) => words!("the setting “{name}”", name),
        }
    }
}
