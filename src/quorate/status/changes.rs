//! Follows the changes of weights in a live run: how far each one has come, and whether it can break safety.

use super::{ServiceState, StatusContext};
use crate::model::{Lang, Op, OutageCause, Outcome, Span, Time, said};
use crate::scenario::{CHANGES_MAX, LocalizedText, Scenario, words};
use crate::sim::{PlannedReconfiguration, ReconfigurationMethod, SimulatedRun};
use crate::wording::{ms, sentence, votes};

/// The change of weights that is in force, or that the cluster is working on.
#[derive(Clone, Copy, Debug)]
pub(crate) struct CurrentChange<'a> {
    /// Its index in the scenario.
    pub(crate) index: usize,
    pub(crate) change: &'a PlannedReconfiguration,
    /// Whether it is made through the log, and the client has no answer yet.
    pub(crate) is_pending: bool,
}

/// What the votes panel says about the latest change of weights.
#[derive(Clone, Debug, PartialEq)]
pub struct ChangeNote {
    /// The sentences, which refer to nodes by ID.
    pub text: LocalizedText,
    /// Whether the change is unsafe, has not taken effect, or is the last one possible.
    pub is_warning: bool,
    /// Whether the cluster has not completed the change yet.
    pub is_pending: bool,
}

/// Returns the last change up to `at` that is still pending, or else the one that took effect last. That need not be the
/// last one made, because the cluster can refuse a request or carry out two in either order.
pub(crate) fn current_change<'a>(
    scenario: &'a Scenario,
    run: &dyn SimulatedRun,
    at: Time,
) -> Option<CurrentChange<'a>> {
    let operations = run.history().operations();
    let with_time = |(index, change): (usize, &'a PlannedReconfiguration)| {
        let later = &operations[operations.partition_point(|one| one.called < change.at)..];
        let mut simultaneous = later.iter().take_while(|one| one.called == change.at);
        let request = simultaneous.find(|one| one.command.op == Op::Reweigh { to: index as u8 });
        let (is_pending, since) =
            match request.and_then(|request| request.returned).filter(|(end, ..)| *end <= at) {
                _ if change.by == ReconfigurationMethod::Hand => (false, change.at),
                None if scenario.entry.reconfigures => (true, change.at),
                Some((end, _, Outcome::Done)) => (false, end),
                Some(_) | None => return None,
            };
        Some((since, CurrentChange { index, change, is_pending }))
    };
    let past =
        scenario.changes.iter().enumerate().filter(|(_, change)| change.at <= at).filter_map(with_time);
    past.max_by_key(|(since, current)| (current.is_pending, *since)).map(|(_, current)| current)
}

/// Returns a label with the weights of a change, and its thresholds if they are not the default ones. Nodes that never
/// had a vote, such as proposers, are left out.
#[must_use]
pub fn describe_change(scenario: &Scenario, change: &PlannedReconfiguration, lang: Lang) -> String {
    let voters =
        change.rule.weights().iter().zip(&scenario.weights).filter(|(new, old)| **new > 0 || **old > 0);
    let weights = Vec::from_iter(voters.map(|(new, _)| new.to_string())).join(" ");
    let mut thresholds = change.rule.thresholds();
    if thresholds == scenario.spec().default_thresholds(change.rule.weights()) {
        return said!(lang, "weights {weights}", weights);
    }
    thresholds.dedup();
    let needed = Vec::from_iter(thresholds.iter().map(u32::to_string)).join("/");
    said!(lang, "weights {weights}, quorum {needed}", weights, needed)
}

impl StatusContext<'_> {
    pub(super) fn current_change(&self) -> Option<CurrentChange<'_>> {
        current_change(self.scenario, self.run, self.frame.at)
    }

    /// Returns whether no further change is possible. Those after the playhead do not count, because it would replace them.
    pub(super) fn has_reached_change_limit(&self) -> bool {
        self.scenario.changes.iter().filter(|change| change.at <= self.frame.at).count() >= CHANGES_MAX
    }

    /// Describes two quorums that would have to overlap but need not, if a change allows any.
    pub(super) fn describe_overlap_risk(&self, change: &PlannedReconfiguration) -> Option<LocalizedText> {
        let (spec, is_by_hand) = (self.run.spec(), change.by == ReconfigurationMethod::Hand);
        if spec.phases.is_empty() {
            // Such a protocol counts votes among the members of its last quorum, so there are no fixed quorums to compare.
            return is_by_hand.then(|| words!("an old and a new quorum need not overlap"));
        }
        if let Some(missing) = self.scenario.starting_with(&change.rule).find_disjoint_quorums() {
            return Some(LocalizedText::each(|lang| votes::disjoint(missing.quorums, lang)));
        }
        let quorums = self.scenario.disjoint_across_change(change)?;
        Some(LocalizedText::each(|lang| votes::disjoint_across_change(quorums, lang)))
    }

    /// Names the last unsafe change before a violation, unless the quorums were unsafe from the start.
    pub(super) fn describe_unsafe_change(&self, violated_at: Time, lang: Lang) -> Option<String> {
        let past = self.scenario.changes.iter().filter(|change| change.at <= violated_at);
        let change = past.rev().find(|change| self.describe_overlap_risk(change).is_some())?;
        self.scenario.find_disjoint_quorums().is_none().then(|| {
            said!(
                lang,
                "this follows the unsafe change at {ms} ms ({change})",
                change = describe_change(self.scenario, change, lang),
                ms = ms(Span(change.at.0))
            )
        })
    }

    /// Returns the note about the latest change. `risk` is its [overlap risk](Self::describe_overlap_risk).
    pub(super) fn change_note(
        &self,
        state: ServiceState,
        risk: Option<&LocalizedText>,
    ) -> Option<ChangeNote> {
        let past = self.scenario.changes.iter().enumerate().filter(|(_, change)| change.at <= self.frame.at);
        let (latest, change) = past.max_by_key(|(_, change)| change.at)?;
        let current = self.current_change();
        let (progress, is_late) = match (current.map(|current| current.is_pending), state) {
            _ if self.has_reached_change_limit() => {
                (text!("this run has no room for more changes, so start again"), true)
            }
            _ if change.by == ReconfigurationMethod::Hand => (text!("all nodes switched at once"), false),
            (Some(true), ServiceState::Starting | ServiceState::Outage(OutageCause::NoLeader)) => {
                (text!("the change is waiting for a leader"), true)
            }
            (Some(true), _) if state.is_blocked() => (text!("the change is waiting for a quorum"), true),
            (Some(true), _) => (text!("the change is spreading through the log"), false),
            _ if current.is_some_and(|current| current.index == latest) => {
                (text!("the change is committed in the log"), false)
            }
            _ => (text!("the last change was refused, or overtaken by an earlier one"), true),
        };
        let text = LocalizedText::each(|lang| {
            let clauses = [progress.get(lang)].into_iter().chain(risk.map(|risk| risk.get(lang)));
            Vec::from_iter(clauses.map(|clause| sentence(clause.to_owned(), lang))).join(lang.marks().space)
        });
        Some(ChangeNote {
            text,
            is_warning: is_late || risk.is_some(),
            is_pending: current.is_some_and(|current| current.is_pending),
        })
    }
}
