//! Finds the quorums that nodes actually gathered, by replaying a run. A replay is needed because a node forgets a
//! quorum as soon as it is complete, and recording quorums would slow down the original run.

use super::World;
use crate::model::{Index, MessageTone, NodeId, NodeSet, Protocol, QuorumProgress, Rule, Time};
use crate::sim::core::SimEvent;
use crate::sim::{CompletedQuorum, Nodes as _};
use std::sync::Arc;

/// The maximum number of events that are replayed to explain a violation.
const REPLAY_EVENTS_MAX: u32 = 200_000;

impl<P: Protocol> World<P> {
    /// Replays the run until its event count reaches `events`, and appends each completed quorum to `found`.
    pub(in crate::sim) fn collect_quorums_until(&mut self, events: u32, found: &mut Vec<CompletedQuorum>) {
        while self.events() < events {
            let Some(event) = self.next_event(Time(u64::MAX)) else { return };
            self.core.event_count += 1;
            let reply = self.quorum_reply_in(event);
            self.handle_event(event, None);
            found.extend(reply.and_then(|reply| self.completed_quorum(&reply)));
        }
    }

    /// Returns all quorums gathered so far. The result is empty if the run is too long to replay.
    pub(super) fn gathered_quorums(&self) -> Vec<CompletedQuorum> {
        let mut found = Vec::new();
        if let Some(mut replay) = self.start_replay() {
            replay.collect_quorums_until(self.events(), &mut found);
        }
        found
    }

    /// Returns a copy of this run in its initial state, or `None` if the run is too long to replay.
    pub(super) fn start_replay(&self) -> Option<Self> {
        let start = || Self::new(Arc::clone(self.plan()), Arc::clone(&self.initial_config), None);
        (self.events() <= REPLAY_EVENTS_MAX).then(|| start().with_changes(Arc::clone(&self.planned_configs)))
    }

    /// Describes the message that an event delivers, if that message may complete a quorum for its receiver.
    fn quorum_reply_in(&self, event: SimEvent) -> Option<QuorumReply> {
        let SimEvent::MessageArrives { slot } = event else { return None };
        let envelope = self.core.network.get(slot)?;
        let (from, to) = (envelope.from, envelope.to);
        let tone = P::spec_in(&self.config).messages.get(usize::from(envelope.brief.code))?.tone;
        let pending_quorum = self.node(to).gathering(&self.config)?;
        let (inspection, rule) = (self.inspect(to), self.rule_of(to));
        let (phase, members) = (
            usize::from(pending_quorum.phase),
            pending_quorum.yes.or(NodeSet::only(self.original_node_id(from))),
        );
        let is_last = phase + 1 == P::SPEC.phases.len();
        (matches!(tone, MessageTone::Yes | MessageTone::Routine)
            && !inspection.is_polling
            && rule.is_quorum(phase, members))
        .then(|| QuorumReply {
            to,
            pending_quorum,
            members,
            weights_before: rule.votes(phase),
            completes_quorum: tone == MessageTone::Yes && !rule.is_quorum(phase, pending_quorum.yes),
            commit_index: inspection.log.filter(|_| inspection.leads && is_last).map(|_| inspection.commit),
        })
    }

    /// Returns the quorum that a reply completed, if any. Call this after the receiver has handled the reply.
    fn completed_quorum(&self, reply: &QuorumReply) -> Option<CompletedQuorum> {
        let QuorumReply { to, pending_quorum, mut members, completes_quorum, commit_index, .. } = *reply;
        let (inspection, phase) = (self.inspect(to), usize::from(pending_quorum.phase));
        // A heartbeat reply can also commit entries.
        let commits = inspection.leads && commit_index.is_some_and(|before| inspection.commit > before);
        let is_counted = completes_quorum && self.node(to).gathering(&self.config) != Some(pending_quorum);
        if !commits && !is_counted {
            return None;
        }
        members = self.instances_seen_by(members, to);
        let slots = commit_index.map(|before| (before + 1, inspection.commit.max(before + 1)));
        if let Some((_, last)) = slots.filter(|_| commits) {
            let holds = |node: &NodeId| self.inspect(*node).held(last) == inspection.held(last);
            let holders = members.iter().filter(holds).collect();
            if self.rule_of(to).is_quorum(phase, holders) {
                members = holders;
            }
        }
        let entries = slots.into_iter().flat_map(|(first, last)| first.through(last).rev());
        let mut commands = entries.filter_map(|index| Some(inspection.held(index)?.command));
        let proposed = inspection.proposed.map(|(_, command)| command).or(inspection.decided);
        let value =
            commands.find_map(|command| command.op.value()).or(proposed.and_then(|own| own.op.value()));
        let (at, event, epoch) = (self.now(), self.events(), pending_quorum.epoch);
        let votes = (reply.weights_before.weight(members), reply.weights_before.total());
        Some(CompletedQuorum { by: to, phase, epoch, members, votes, at, event, slots, value })
    }
}

/// A reply to a node that is gathering a quorum, captured before the node handles it.
struct QuorumReply {
    to: NodeId,
    pending_quorum: QuorumProgress,
    /// The nodes that have voted yes, including the sender.
    members: NodeSet,
    /// The weights of all nodes before the reply is handled, because the reply may commit a change of weights.
    weights_before: Rule,
    /// Whether this reply is the yes vote that completes the quorum.
    completes_quorum: bool,
    /// The receiver's commit index, if the quorum is for the next log entry.
    commit_index: Option<Index>,
}
