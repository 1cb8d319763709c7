//! Finds the quorums that nodes actually gathered, by replaying a run. A replay is needed because a node forgets a
//! quorum as soon as it is complete, and recording quorums would slow down the original run.

use super::World;
use crate::model::{Gathering, Index, NodeId, NodeSet, Protocol, Rule, Time, Tone};
use crate::sim::core::Event;
use crate::sim::{Gathered, Nodes as _};
use std::sync::Arc;

/// The maximum number of events that are replayed to explain a violation.
const REPLAYED_MAX: u32 = 200_000;

impl<P: Protocol> World<P> {
    /// Replays the run until its event count reaches `events`, and appends each completed quorum to `found`.
    pub(in crate::sim) fn gather(&mut self, events: u32, found: &mut Vec<Gathered>) {
        while self.events() < events {
            let Some(event) = self.next_event(Time(u64::MAX)) else { return };
            self.core.events += 1;
            let answer = self.answer(event);
            self.happen(event, None);
            found.extend(answer.and_then(|answer| self.completed(&answer)));
        }
    }

    /// Returns all quorums gathered so far. The result is empty if the run is too long to replay.
    pub(super) fn gathered(&self) -> Vec<Gathered> {
        let mut found = Vec::new();
        if let Some(mut replay) = self.replayed() {
            replay.gather(self.events(), &mut found);
        }
        found
    }

    /// Returns a copy of this run in its initial state, or `None` if the run is too long to replay.
    pub(super) fn replayed(&self) -> Option<Self> {
        let start = || Self::new(Arc::clone(self.plan()), Arc::clone(&self.first), None);
        (self.events() <= REPLAYED_MAX).then(|| start().with_changes(Arc::clone(&self.later)))
    }

    /// Describes the message that an event delivers, if that message may complete a quorum for its receiver.
    fn answer(&self, event: Event) -> Option<Answer> {
        let Event::Arrive { slot } = event else { return None };
        let envelope = self.core.network.get(slot)?;
        let (from, to) = (envelope.from, envelope.to);
        let tone = P::spec_in(&self.config).messages.get(usize::from(envelope.brief.code))?.tone;
        let gathering = self.node(to).gathering(&self.config)?;
        let (seen, rule) = (self.inspect(to), self.rule_of(to));
        let (phase, members) =
            (usize::from(gathering.phase), gathering.yes.or(NodeSet::only(self.identity(from))));
        let is_last = phase + 1 == P::SPEC.phases.len();
        (matches!(tone, Tone::Yes | Tone::Routine) && !seen.is_polling && rule.is_quorum(phase, members))
            .then(|| Answer {
                to,
                gathering,
                members,
                votes: rule.votes(phase),
                is_decisive: tone == Tone::Yes && !rule.is_quorum(phase, gathering.yes),
                commit: seen.log.filter(|_| seen.leads && is_last).map(|_| seen.commit),
            })
    }

    /// Returns the quorum that a reply completed, if any. Call this after the receiver has handled the reply.
    fn completed(&self, answer: &Answer) -> Option<Gathered> {
        let Answer { to, gathering, mut members, is_decisive, commit, .. } = *answer;
        let (seen, phase) = (self.inspect(to), usize::from(gathering.phase));
        // A heartbeat reply can also commit entries.
        let commits = seen.leads && commit.is_some_and(|before| seen.commit > before);
        let is_counted = is_decisive && self.node(to).gathering(&self.config) != Some(gathering);
        if !commits && !is_counted {
            return None;
        }
        members = self.instances(members, to);
        let slots = commit.map(|before| (before + 1, seen.commit.max(before + 1)));
        if let Some((_, last)) = slots.filter(|_| commits) {
            let holds = |node: &NodeId| self.inspect(*node).held(last) == seen.held(last);
            let holders = members.iter().filter(holds).collect();
            if self.rule_of(to).is_quorum(phase, holders) {
                members = holders;
            }
        }
        let entries = slots.into_iter().flat_map(|(first, last)| first.through(last).rev());
        let mut commands = entries.filter_map(|index| Some(seen.held(index)?.command));
        let proposed = seen.proposed.map(|(_, command)| command).or(seen.decided);
        let value =
            commands.find_map(|command| command.op.value()).or(proposed.and_then(|own| own.op.value()));
        let (at, event, epoch) = (self.now(), self.events(), gathering.epoch);
        let votes = (answer.votes.weight(members), answer.votes.total());
        Some(Gathered { by: to, phase, epoch, members, votes, at, event, slots, value })
    }
}

/// A reply to a node that is gathering a quorum, captured before the node handles it.
struct Answer {
    to: NodeId,
    gathering: Gathering,
    /// The nodes that have voted yes, including the sender.
    members: NodeSet,
    /// The weights of all nodes before the reply is handled, because the reply may commit a change of weights.
    votes: Rule,
    /// Whether this reply is the yes vote that completes the quorum.
    is_decisive: bool,
    /// The receiver's commit index, if the quorum is for the next log entry.
    commit: Option<Index>,
}
