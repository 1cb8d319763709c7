//! Follows the changes of weights in a live run: how far each one has come, and whether it can break safety.

use super::StatusContext;
use crate::explain::{ms, sentence};
use crate::model::{Lang, NodeSet, Op, Rule, Span, Text, Time, said};
use crate::quorum::find_disjoint_quorums;
use crate::scenario::{CHANGES_MAX, LocalizedText, Scenario, words};
use crate::sim::{Frame, PlannedReconfiguration, ReconfigurationMethod, SimulatedRun};
use crate::view::names;

/// How far a change of weights through the log has come.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum ChangeProgress {
    /// The request is on its way or waits for a leader, and no node uses the new weights.
    Requested,
    /// A node has the change in its log, but the client has no answer yet.
    Logged,
    /// The change is complete, or was refused.
    Answered,
}

/// What the votes panel says about the latest change of weights.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct ChangeNote {
    /// The sentences, which refer to nodes by ID.
    pub text: LocalizedText,
    /// Whether the change is unsafe, has not taken effect, or is the last one possible.
    pub is_warning: bool,
}

/// Returns the last change up to a time that the protocol can apply, with its index.
pub(crate) fn latest_change(scenario: &Scenario, at: Time) -> Option<(usize, &PlannedReconfiguration)> {
    let applies = |by| by == ReconfigurationMethod::Hand || scenario.entry.reconfigures;
    let past =
        scenario.changes.iter().enumerate().filter(|(_, change)| change.at <= at && applies(change.by));
    past.max_by_key(|(_, change)| change.at)
}

/// Returns how far a change has come at the playhead, or `None` if it is not made through the log.
pub(crate) fn progress(run: &dyn SimulatedRun, frame: &Frame, index: usize) -> Option<ChangeProgress> {
    let change = run.plan().changes.get(index)?;
    let operations = run.history().operations();
    let later = &operations[operations.partition_point(|one| one.called < change.at)..];
    let mut simultaneous = later.iter().take_while(|one| one.called == change.at);
    let request = simultaneous.find(|one| one.command.op == Op::Reweigh { to: index as u8 })?;
    let is_logged = node_rules(run, frame).any(|rule| *rule.next().unwrap_or(rule) == change.rule);
    Some(match request.returned {
        Some((at, ..)) if at <= frame.at => ChangeProgress::Answered,
        _ if is_logged => ChangeProgress::Logged,
        _ => ChangeProgress::Requested,
    })
}

fn node_rules<'a>(run: &'a dyn SimulatedRun, frame: &'a Frame) -> impl Iterator<Item = &'a Rule> {
    frame.nodes.iter().map(|node| node.rule.as_ref().unwrap_or(run.rule()))
}

/// Returns the latest quorum rule in the log of the node that knows of the most committed entries.
pub(crate) fn rule_in_force<'a>(run: &'a dyn SimulatedRun, frame: &'a Frame) -> &'a Rule {
    let newest =
        frame.nodes.iter().zip(node_rules(run, frame)).max_by_key(|(node, _)| (node.commit, node.last));
    newest.map_or(run.rule(), |(_, rule)| rule.next().unwrap_or(rule))
}

impl StatusContext<'_> {
    /// Returns the index of the latest change, if the cluster has not completed it yet.
    pub(super) fn pending_change(&self) -> Option<(usize, ChangeProgress)> {
        let (index, _) = latest_change(self.scenario, self.frame.at)?;
        Some((index, progress(self.run, self.frame, index).filter(|own| *own != ChangeProgress::Answered)?))
    }

    /// Describes two quorums that would have to overlap but need not, if a change allows any. A change by hand is compared
    /// with every earlier rule, because a value that one of them chose must outlast them all.
    fn describe_overlap_risk(&self, change: &PlannedReconfiguration) -> Option<LocalizedText> {
        let (spec, is_by_hand) = (self.run.spec(), change.by == ReconfigurationMethod::Hand);
        if spec.phases.is_empty() {
            // Such a protocol counts votes among the members of its last quorum, so there are no fixed quorums to compare.
            return is_by_hand.then(|| words!("an old and a new quorum need not overlap"));
        }
        let pairs = spec.must_meet.iter().flat_map(|pair| [(pair.a, pair.b), (pair.b, pair.a)]);
        let new = self.scenario.starting_with(&change.rule).rules();
        let disjoint_from = |old: &[Rule], text: Text| {
            let mut groups = old.iter().zip(&new);
            let (one, other) = groups.find_map(|(old, new)| {
                pairs.clone().find_map(|(a, b)| find_disjoint_quorums(old, a, new, b))
            })?;
            let listed = |nodes: NodeSet, lang| names::nodes(nodes.iter(), lang);
            Some(LocalizedText::each(|lang| {
                text.with(lang, &[("one", &listed(one, lang)), ("other", &listed(other, lang))])
            }))
        };
        let earlier = self.scenario.changes.iter().rev().filter(|other| other.at < change.at);
        let earlier = earlier.map(|other| self.scenario.starting_with(&other.rule).rules());
        let mut earlier =
            earlier.chain(std::iter::once_with(|| self.scenario.rules())).take_while(|_| is_by_hand);
        disjoint_from(&new, text!("the quorums ({one}) and ({other}) do not overlap")).or_else(|| {
            earlier.find_map(|old| {
                disjoint_from(
                    &old,
                    text!("the old quorum ({one}) and the new quorum ({other}) do not overlap"),
                )
            })
        })
    }

    /// Names the last unsafe change before a violation.
    pub(super) fn describe_unsafe_change(&self, violated_at: Time, lang: Lang) -> Option<String> {
        let past = self.scenario.changes.iter().filter(|change| change.at <= violated_at);
        let change = past.rev().find(|change| self.describe_overlap_risk(change).is_some())?;
        Some(said!(
            lang,
            "the change to weights {weights} at {ms} ms allowed two quorums with no node in common",
            weights = names::weights(&change.rule),
            ms = ms(Span(change.at.0))
        ))
    }

    pub(super) fn change_note(&self, is_blocked: bool) -> Option<ChangeNote> {
        let (index, change) = latest_change(self.scenario, self.frame.at)?;
        let is_in_force = || *rule_in_force(self.run, self.frame) == self.run.plan().changes[index].rule;
        let (state, is_late) = match progress(self.run, self.frame, index) {
            _ if self.scenario.changes.len() >= CHANGES_MAX => {
                (text!("this run has no room for more changes, so start again"), true)
            }
            _ if change.by == ReconfigurationMethod::Hand => (text!("all nodes switched at once"), false),
            Some(ChangeProgress::Logged) if is_blocked => (text!("the change is waiting for a quorum"), true),
            Some(ChangeProgress::Requested) if is_blocked => {
                (text!("the change is waiting for a leader"), true)
            }
            Some(ChangeProgress::Requested | ChangeProgress::Logged) | None => {
                (text!("the change is spreading through the log"), false)
            }
            Some(ChangeProgress::Answered) if is_in_force() => {
                (text!("the change is committed in the log"), false)
            }
            Some(ChangeProgress::Answered) => (text!("the cluster did not keep the last change"), true),
        };
        let risk = self.describe_overlap_risk(change);
        let text = LocalizedText::each(|lang| {
            let clauses = [state.get(lang)].into_iter().chain(risk.iter().map(|risk| risk.get(lang)));
            Vec::from_iter(clauses.map(|clause| sentence(clause.to_owned(), lang))).join(lang.marks().space)
        });
        Some(ChangeNote { text, is_warning: is_late || risk.is_some() })
    }
}
