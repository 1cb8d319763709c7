//! Reruns the scenarios in short time slices to prepare the explanation of an edit. Other seeds show whether a difference
//! is due to chance, reverting each edit shows which edits matter, and bisection finds the boundary of a moved fault.

use super::Cause;
use super::boundary::{Boundary, RunPair};
use super::edit::{EditedRuns, changes_quorums};
use super::pair::RoundPairs;
use super::reason::{Reason, Shift};
use super::run::RunExplainer;
use crate::explain::{Luck, RunComparison};
use crate::model::sliced::{SlicedComputation, pause};
use crate::model::{Lang, join_with_and, said};
use crate::scenario::{LocalizedText, Parameter, Scenario, ScenarioDifference};
use crate::sim::{Progress, RunPosition, SimulatedRun};
use crate::verdict::{RunSummary, ServiceStatus};
use crate::view::names::mid_sentence_case;
use crate::wording::fault;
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
/// With fewer comparable seeds than this, no difference is attributed to chance.
const SEEDS_MIN: usize = COMPARISON_SEED_COUNT / 2;

/// An edited scenario, its original and the comparison of their runs.
pub(crate) struct ComparedScenarios {
    pub original: Rc<Scenario>,
    pub edited: Rc<Scenario>,
    pub comparison: RunComparison,
}

/// A scenario with its finished run.
struct Rerun(Scenario, Box<dyn SimulatedRun>);

impl Rerun {
    async fn of(scenario: Scenario) -> Self {
        let mut run = scenario.run();
        while ServiceStatus::advance_run_and_check(&mut *run, WORK_PER_SLICE) == Progress::Running {
            pause().await;
        }
        pause().await;
        Self(scenario, run)
    }

    fn summary(&self) -> Arc<RunSummary> {
        RunSummary::of(&*self.1)
    }

    fn explainer(&mut self) -> RunExplainer<'_> {
        // Round headings look up their entries in the nodes' current logs.
        self.1.seek(RunPosition::Time(self.1.end()));
        RunExplainer::new(&self.0, &*self.1)
    }
}

/// Starts an analysis of which differences between the runs are due to chance, and what causes the others.
pub(crate) fn analyse_edit(edit: ComparedScenarios) -> SlicedComputation<(Luck, Cause)> {
    SlicedComputation::new(async move {
        let (luck, edit) = edit.without_luck().await;
        (luck, edit.find_cause().await.1)
    })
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
        let before = Rerun::of(before).await.summary();
        if is_about_first_election || outages_by_fault(&before) == outages_by_fault(&comparison.original) {
            others.push(RunComparison::new(before, Rerun::of(now).await.summary()));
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
    /// Finds the differences that are due to chance, and compares the runs again without them.
    pub(super) async fn without_luck(self) -> (Luck, Self) {
        let RunComparison { original, edited, .. } = self.comparison;
        let luck = find_chance_differences(
            &self.original,
            &self.edited,
            &RunComparison::new(Arc::clone(&original), Arc::clone(&edited)),
        )
        .await;
        let comparison = RunComparison::with_luck(original, edited, &luck);
        (luck, Self { comparison, ..self })
    }

    pub(super) async fn find_cause(&self) -> (Option<Reason>, Cause) {
        if self.comparison.is_about_luck() {
            return (
                Some(Reason::Luck),
                Cause { sentence: Reason::Luck.short_sentence().unwrap_or_default(), ..Cause::default() },
            );
        }
        let (mut before, mut now) = (Rerun::of(Scenario::clone(&self.original)).await, self.reduce().await);
        let edits = self.edits(&now.0);
        let is_reduced = edits.len() < self.edits(&self.edited).len();
        let scope = is_reduced.then(|| LocalizedText::each(|lang| self.describe_scope(&edits, &now.0, lang)));
        let mut neighbours = self.find_boundary(&now.0, &edits).await;
        let focus = self.comparison.focus_in(&RunComparison::with_luck(
            before.summary(),
            now.summary(),
            &self.comparison.luck,
        ));
        // The votes bars must show the run that the user sees.
        let mut whole = if is_reduced { Some(Rerun::of(Scenario::clone(&self.edited)).await) } else { None };
        let whole = whole.as_mut().map(Rerun::explainer);

        let (original, edited) = (&before.explainer(), &now.explainer());
        let near = neighbours
            .as_mut()
            .map(|(sides, parameter)| (sides.each_mut().map(Rerun::explainer), *parameter));
        let boundary = near.as_ref().and_then(|([near_original, near_edited], parameter)| {
            let fault = near_edited.impairment(&parameter.fault_in(near_edited.scenario)?);
            let is_later = parameter.value(near_edited.scenario) > parameter.value(near_original.scenario);
            let shift = Shift { fault, is_start: !matches!(parameter, Parameter::End(_)), is_later };
            Some(Boundary {
                runs: RunPair { edited: near_edited, original: near_original },
                shift,
                is_whole: matches!(parameter, Parameter::Fault(_)),
            })
        });
        let runs = EditedRuns { runs: RunPair { edited, original }, edits: &edits, boundary };
        pause().await;
        let reason = match &focus {
            Some(focus) if !self.comparison.is_same() => runs.difference(focus),
            _ => runs.no_difference(focus.as_ref()).filter(|_| self.comparison.is_same()),
        };
        let round = reason.as_ref().and_then(Reason::round).zip(focus).and_then(|(round, focus)| {
            let until = round.until.max(runs.period(&focus).1);
            RoundPairs::new(whole.as_ref().unwrap_or(edited), original, (round.key.started_at, until))
                .deciding_round(round)
        });
        let sentence = reason.as_ref().and_then(Reason::short_sentence).unwrap_or_default();
        let moment = reason.as_ref().and_then(Reason::moment).filter(|_| !is_reduced);
        (reason, Cause { sentence, scope, round, moment })
    }

    fn edits(&self, scenario: &Scenario) -> Vec<ScenarioDifference> {
        if scenario.weights.len() == self.original.weights.len() {
            ScenarioDifference::find_all(&self.original, scenario)
        } else {
            vec![ScenarioDifference::Nodes]
        }
    }

    /// Returns whether a run differs from the original in the way that the headline reports.
    fn has_finding(&self, run: &Rerun) -> bool {
        self.comparison
            .is_repeated_in(&RunComparison::new(Arc::clone(&self.comparison.original), run.summary()))
    }

    /// Reverts the edits that the main difference does not need.
    async fn reduce(&self) -> Rerun {
        let (mut reduced, count) =
            (Rerun::of(Scenario::clone(&self.edited)).await, self.edits(&self.edited).len());
        for index in (0..count).rev().filter(|_| count <= EDITS_REVERTED_MAX && !self.comparison.is_same()) {
            let edits = self.edits(&reduced.0);
            let Some(edit) = edits.get(index).filter(|_| edits.len() > 1) else { continue };
            // The changes to the quorum rules come first, and are reverted together.
            let reverted = if changes_quorums(edit) {
                (index == 0 && !edits.iter().all(changes_quorums))
                    .then(|| self.with_original_quorums(&reduced.0))
            } else {
                self.without_edit(*edit, &reduced.0)
            };
            if let Some(scenario) = reverted {
                reduced =
                    Some(Rerun::of(scenario).await).filter(|run| self.has_finding(run)).unwrap_or(reduced);
            }
        }
        reduced
    }

    fn with_original_quorums(&self, scenario: &Scenario) -> Scenario {
        Scenario {
            weights: self.original.weights.clone(),
            thresholds: self.original.thresholds.clone(),
            ..scenario.clone()
        }
    }

    /// Returns `scenario` with one edit reverted, or `None` if the result is invalid.
    fn without_edit(&self, edit: ScenarioDifference, scenario: &Scenario) -> Option<Scenario> {
        let mut reverted = scenario.without_annotations();
        edit.revert(&self.original, &mut reverted);
        crate::scenario::from_json(&crate::scenario::to_json(&reverted)).is_ok().then_some(reverted)
    }

    /// If the only edit moves a fault, returns the runs just without and just with the finding, and the time that they vary.
    async fn find_boundary(
        &self,
        edited: &Scenario,
        edits: &[ScenarioDifference],
    ) -> Option<([Rerun; 2], Parameter)> {
        let [edit @ ScenarioDifference::Fault((Some(old), Some(_)))] = *edits else { return None };
        let parameter = edit.parameter(&self.original, edited).filter(|_| !self.comparison.is_same())?;
        let old =
            if matches!(parameter, Parameter::End(_)) { Parameter::End(old) } else { Parameter::Start(old) };
        let (mut without, mut with) = (old.value(&self.original)?, parameter.value(edited)?);
        let mut sides = [Rerun::of(parameter.with(edited, without)?).await, Rerun::of(edited.clone()).await];
        if self.has_finding(&sides[0]) {
            return None;
        }
        while without.abs_diff(with) > 1 {
            let middle = without.midpoint(with);
            let run = Rerun::of(parameter.with(edited, middle)?).await;
            let has_finding = self.has_finding(&run);
            *(if has_finding { &mut with } else { &mut without }) = middle;
            sides[usize::from(has_finding)] = run;
        }
        Some((sides, parameter))
    }

    /// Says that only some of the edits matter.
    fn describe_scope(&self, edits: &[ScenarioDifference], scenario: &Scenario, lang: Lang) -> String {
        let name = |edit: &ScenarioDifference| match *edit {
            ScenarioDifference::Weight(node) => said!(lang, "the weight of {node}", node),
            ScenarioDifference::Thresholds => said!(lang, "the threshold"),
            ScenarioDifference::Nodes => said!(lang, "the number of nodes"),
            ScenarioDifference::Setting(index) => {
                said!(lang, "the setting “{name}”", name = scenario.spec().settings[index].name)
            }
            ScenarioDifference::Flaw(index) => {
                said!(lang, "the flaw “{name}”", name = scenario.spec().flaws[index].name)
            }
            ScenarioDifference::Fault((old, new)) => {
                let spec = new
                    .and_then(|index| scenario.faults.get(index))
                    .or_else(|| self.original.faults.get(old?));
                let title =
                    spec.map(|spec| fault::title(&spec.kind, scenario.instances(), lang)).unwrap_or_default();
                let text = match (old, new) {
                    (None, _) => text!("the added {fault}"),
                    (_, None) => text!("the removal of the {fault}"),
                    (Some(_), Some(_)) => text!("the change to the {fault}"),
                };
                text.with(lang, &[("fault", &mid_sentence_case(&title))])
            }
            ScenarioDifference::ManualAction(_) => said!(lang, "a manual action"),
            ScenarioDifference::Field(name) => said!(lang, "the field “{name}”", name),
        };
        said!(
            lang,
            "Of your changes, it takes only {edits} to cause this.",
            edits = join_with_and(&Vec::from_iter(edits.iter().map(name)), lang)
        )
    }
}
