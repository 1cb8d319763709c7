//! Finds out why an edit changes a run, working in short time slices. It reruns both scenarios with other seeds to
//! detect differences due to chance, and reverts each edit in turn to find the edits that matter.

use super::Cause;
use super::explanation::{ExplanationDraft, LEAD_SENTENCES};
use super::run::{RunExplainer, ends_before};
use crate::explain::{Focus, Luck, Period, RunComparison, Subject};
use crate::model::join_with_and;
use crate::model::sliced::{SlicedComputation, pause};
use crate::scenario::{LocalizedText, Parameter, Scenario, ScenarioDifference, words};
use crate::sim::{FaultSpec, Progress, RunPosition, SimulatedRun};
use crate::verdict::{RunOutcome, RunSummary, ServiceStatus};
use std::rc::Rc;
use std::sync::Arc;

/// The amount of work in one time slice, in the units of [`SimulatedRun::advance`].
const WORK_PER_SLICE: u32 = 256;
/// The number of other random seeds with which both scenarios are rerun to test whether a difference is due to
/// chance. A race is unlikely to have the same winner for nearly all of them.
const COMPARISON_SEED_COUNT: usize = 6;
/// The maximum number of random seeds to try when testing whether a difference is due to chance. Many seeds are not
/// comparable, because a fault no longer hits the leader.
const SEED_ATTEMPTS_MAX: u64 = 30;
/// The maximum number of edits that are reverted one at a time to find the ones that matter.
const EDITS_REVERTED_MAX: usize = 8;
/// The maximum number of edits whose lack of effect is explained.
const HARMLESS_EDITS_MAX: usize = 2;
/// With fewer comparable seeds than this, no difference is attributed to chance.
const SEEDS_MIN: usize = COMPARISON_SEED_COUNT / 2;

/// An edited scenario, its original and the comparison of their runs.
pub(crate) struct ComparedScenarios {
    pub original: Rc<Scenario>,
    pub edited: Rc<Scenario>,
    pub comparison: RunComparison,
}

/// Starts an analysis of which differences between the runs are due to chance, and what causes the others.
pub(crate) fn analyse_edit(edit: ComparedScenarios) -> SlicedComputation<(Luck, Cause)> {
    SlicedComputation::new(async move {
        let ComparedScenarios { original, edited, comparison } = edit;
        let compare = |luck: &Luck| {
            RunComparison::with_luck(Arc::clone(&comparison.original), Arc::clone(&comparison.edited), luck)
        };
        let luck = find_chance_differences(&original, &edited, &compare(&Luck::default())).await;
        let edit = ComparedScenarios { comparison: compare(&luck), original, edited };
        let reduced = edit.minimise_edits().await;
        let runs = [run_to_completion(&edit.original).await, run_to_completion(&edit.edited).await];
        (luck, edit.find_cause(&reduced, runs, edit.stuck_without_faults().await).await)
    })
}

async fn run_to_completion(scenario: &Scenario) -> Box<dyn SimulatedRun> {
    let mut run = scenario.run();
    while ServiceStatus::advance_run_and_check(&mut *run, WORK_PER_SLICE) == Progress::Running {
        pause().await;
    }
    pause().await;
    run
}

async fn run_and_summarise(scenario: &Scenario) -> Arc<RunSummary> {
    RunSummary::of(&*run_to_completion(scenario).await)
}

async fn find_chance_differences(original: &Scenario, edited: &Scenario, comparison: &RunComparison) -> Luck {
    if !comparison.may_be_luck() {
        return Luck::default();
    }
    let first_leader = |run: &RunSummary| run.leaders.first().map(|first| first.node);
    let is_about_first_election = first_leader(&comparison.original) != first_leader(&comparison.edited);
    let mut others = Vec::new();
    for offset in 1..=SEED_ATTEMPTS_MAX {
        // Both scenarios get the same seed, so an edit of the seed alone leaves no difference.
        let seed = original.seed.wrapping_add(offset);
        let [before, now] = [original, edited].map(|scenario| Scenario { seed, ..scenario.clone() });
        let before = run_and_summarise(&before).await;
        if is_about_first_election || outages_by_fault(&before) == outages_by_fault(&comparison.original) {
            others.push(RunComparison::new(before, run_and_summarise(&now).await));
        }
        if others.len() == COMPARISON_SEED_COUNT {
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

impl ComparedScenarios {
    fn edits(&self, scenario: &Scenario) -> Vec<ScenarioDifference> {
        if scenario.weights.len() == self.original.weights.len() {
            ScenarioDifference::find_all(&self.original, scenario)
        } else {
            vec![ScenarioDifference::Nodes]
        }
    }

    /// Returns the edited scenario with only the edits needed to reproduce the main difference.
    async fn minimise_edits(&self) -> Scenario {
        let (mut reduced, count) = (Scenario::clone(&self.edited), self.edits(&self.edited).len());
        for index in (0..count).rev().filter(|_| count <= EDITS_REVERTED_MAX && !self.comparison.is_same()) {
            let edits = self.edits(&reduced);
            let Some(without) = edits
                .get(index)
                .filter(|_| edits.len() > 1)
                .and_then(|edit| self.revert_edit(*edit, &reduced))
            else {
                continue;
            };
            let comparison =
                RunComparison::new(Arc::clone(&self.comparison.original), run_and_summarise(&without).await);
            if self.comparison.is_repeated_in(&comparison) {
                reduced = without;
            }
        }
        reduced
    }

    /// Explains why the edited cluster gets stuck, if it also gets stuck with all faults disabled. In that case, no
    /// fault is to blame.
    async fn stuck_without_faults(&self) -> Option<ExplanationDraft> {
        let RunComparison { original, edited, .. } = &self.comparison;
        (edited.is_stuck() && !original.is_stuck() && edited.verdict.outcome() == RunOutcome::Stuck)
            .then_some(())?;
        let mut healthy = Scenario::clone(&self.edited);
        healthy.faults.iter_mut().for_each(|planned| planned.enabled = false);
        let cluster = run_to_completion(&healthy).await;
        let run = RunExplainer::new(&healthy, &*cluster);
        let mut clauses =
            run.explain_outage(&Period::last(&run.summary).filter(|_| run.summary.is_stuck())?)?.clauses;
        let first = clauses.first_mut()?;
        *first =
            words!("the cluster also gets stuck without any fault: {clause}", clause = std::mem::take(first));
        Some(ExplanationDraft { clauses, ..ExplanationDraft::default() })
    }

    /// Returns `scenario` with one edit reverted, or `None` if the result is invalid.
    fn revert_edit(&self, edit: ScenarioDifference, scenario: &Scenario) -> Option<Scenario> {
        if let ScenarioDifference::Weight(node) = edit {
            return Parameter::Weight(node).with(scenario, self.original.weights[node.index()].into());
        }
        let mut reverted = scenario.without_annotations();
        edit.revert(&self.original, &mut reverted);
        crate::scenario::from_json(&crate::scenario::to_json(&reverted)).is_ok().then_some(reverted)
    }

    async fn find_cause(
        &self,
        reduced: &Scenario,
        mut runs: [Box<dyn SimulatedRun>; 2],
        without_faults: Option<ExplanationDraft>,
    ) -> Cause {
        // Seek to the end, because round headings look up their entries in the nodes' current logs.
        runs.iter_mut().for_each(|run| run.seek(RunPosition::Time(run.end())));
        let original = RunExplainer { is_original: true, ..RunExplainer::new(&self.original, &*runs[0]) };
        let mut edited =
            RunExplainer { original_faults: runs[0].faults(), ..RunExplainer::new(&self.edited, &*runs[1]) };
        let (needed, mut new) = (reduced.plan().fault_specs(), Vec::new());
        for fault in runs[1].faults() {
            match (edited.original_fault(fault), needed.contains(fault)) {
                (None, false) => edited.irrelevant_faults.push(fault.clone()),
                (old, true) if old.is_none_or(|old| fault.from < old.from || ends_before(old, fault)) => {
                    new.push(fault.clone())
                }
                // A fault that was only moved may be a part of the cause, even if the move has no effect.
                _ => {}
            }
        }
        pause().await;
        let mut findings =
            self.comparison.focuses.iter().filter_map(|focus| edited.explain_difference(focus, &original));
        let mut explanation = findings.find(|one| !one.clauses.is_empty()).unwrap_or_default();
        pause().await;
        let (relevant, focus) = (self.edits(reduced), self.comparison.focuses.first());
        if self.comparison.is_same() {
            // If the same failure remains, it explains why the edit does not help.
            let harmless = self.explain_harmless_edits(&edited, &original, &explanation.blamed_faults);
            explanation = explanation.preceded_by(harmless.unwrap_or_default());
        } else if relevant
            .iter()
            .any(|edit| matches!(edit, ScenarioDifference::Setting(_) | ScenarioDifference::Flaw(_)))
        {
            explanation = edited.add_setting_effect(explanation, &original, focus);
        } else if relevant
            .iter()
            .any(|edit| matches!(edit, ScenarioDifference::Weight(_) | ScenarioDifference::Thresholds))
        {
            explanation = edited.add_quorum_effect(explanation, &original, focus);
        }
        if !self.comparison.is_same() {
            explanation = edited.prepend_new_fault_effect(explanation, &new, focus);
        }
        pause().await;
        if self.comparison.is_about_luck() {
            let chance = words!(
                "this is luck: the difference comes from random timeouts and delays, and disappears with other seeds"
            );
            // The cause of one slow request would not explain a difference in the total of many requests.
            let is_outage = focus.is_some_and(|focus| matches!(focus.subject, Subject::Outage(_)));
            explanation = ExplanationDraft::from_clause(chance).followed_by(is_outage.then_some(explanation));
        }
        explanation = without_faults
            .filter(|_| !explanation.blamed_faults.is_empty())
            .unwrap_or_else(|| self.append_secondary_difference(explanation, &edited, &original));
        if relevant.len() < self.edits(&self.edited).len() && !self.comparison.is_about_luck() {
            let names =
                Vec::from_iter(relevant.iter().map(|edit| self.describe_edit(*edit, reduced, &edited)));
            let edits = LocalizedText::each(|lang| {
                join_with_and(&Vec::from_iter(names.iter().map(|name| name.get(lang).to_owned())), lang)
            });
            explanation = explanation
                .append_clause(Some(words!("changing only {edits} is enough to cause this", edits)));
        }
        pause().await;
        let is_of_original =
            explanation.deciding_round.as_ref().is_some_and(|round| round.is_from_original_run);
        Cause::from_draft(explanation, Some(if is_of_original { &edited } else { &original }))
    }

    /// Adds a sentence about the second most important difference between the runs, if the explanation of the most
    /// important one is short.
    fn append_secondary_difference(
        &self,
        explanation: ExplanationDraft,
        edited: &RunExplainer<'_>,
        original: &RunExplainer<'_>,
    ) -> ExplanationDraft {
        // Allow a third sentence for fault tolerance, which is brief, and for a stuck cluster, which is important.
        let fits = |focus: &&Focus| match explanation.clauses.len() {
            // Always explain a changed reply, because the headline starts with it.
            1.. if matches!(focus.subject, Subject::Reply(_)) => true,
            LEAD_SENTENCES => {
                matches!(focus.subject, Subject::Rules(..))
                    || edited.summary.is_stuck() && !original.summary.is_stuck()
            }
            count => count == 1,
        };
        let is_news = |second: &ExplanationDraft| {
            second.first_original_run_clause != Some(0)
                && !second.blamed_faults.iter().any(|fault| explanation.blamed_faults.contains(fault))
        };
        let focus = self.comparison.second_focus().filter(fits);
        let second = focus.and_then(|focus| edited.explain_difference(focus, original)).filter(is_news);
        explanation.with_conclusion(second.and_then(|second| second.clauses.into_iter().next()))
    }

    /// Explains why the edits make no difference, skipping the `known` faults, whose effect is already explained.
    fn explain_harmless_edits(
        &self,
        edited: &RunExplainer<'_>,
        original: &RunExplainer<'_>,
        known: &[FaultSpec],
    ) -> Option<ExplanationDraft> {
        let edits = self.edits(&self.edited);
        let (faults, old_faults) = (self.edited.fault_specs(), self.original.fault_specs());
        let explain = |edit: &ScenarioDifference| match *edit {
            ScenarioDifference::Fault((old, Some(index))) if faults[index].enabled => {
                let fault = Some(&faults[index]).filter(|fault| !known.contains(fault))?;
                Some(old.map_or_else(
                    || edited.explain_harmless_fault(fault),
                    |old| edited.explain_harmless_rescheduling(fault, original, &old_faults[old]),
                ))
            }
            ScenarioDifference::Fault((Some(index), _)) => {
                Some(original.explain_harmless_fault(&old_faults[index]).about_original_run())
            }
            ScenarioDifference::Weight(_) | ScenarioDifference::Thresholds | ScenarioDifference::Nodes => {
                edited.explain_harmless_vote_change(original)
            }
            ScenarioDifference::Setting(_)
            | ScenarioDifference::Flaw(_)
            | ScenarioDifference::ManualAction(_)
            | ScenarioDifference::Field(_) => {
                edited.explain_harmless_setting(original).filter(|_| known.is_empty())
            }
            ScenarioDifference::Fault((None, _)) => None,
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
            .map(|explanation| explanation.truncated(sentences_per_edit))
            .reduce(|one, other| one.followed_by(Some(other)))
    }

    /// Returns a noun phrase for an edit, such as "the weight of S1".
    fn describe_edit(
        &self,
        edit: ScenarioDifference,
        scenario: &Scenario,
        run: &RunExplainer<'_>,
    ) -> LocalizedText {
        match edit {
            ScenarioDifference::Weight(node) => words!("the weight of {node}", node),
            ScenarioDifference::Thresholds => words!("the threshold"),
            ScenarioDifference::Nodes => words!("the number of nodes"),
            ScenarioDifference::Setting(index) => {
                words!("the setting “{name}”", name = scenario.spec().settings[index].name)
            }
            ScenarioDifference::Flaw(index) => {
                words!("the flaw “{name}”", name = scenario.spec().flaws[index].name)
            }
            ScenarioDifference::Fault((_, Some(index))) => run.fault_name(&scenario.fault_specs()[index]),
            ScenarioDifference::Fault((old, None)) => {
                run.fault_name(&self.original.fault_specs()[old.unwrap_or(0)])
            }
            ScenarioDifference::ManualAction(_) => words!("a manual action"),
            ScenarioDifference::Field(name) => words!("the setting “{name}”", name),
        }
    }
}
