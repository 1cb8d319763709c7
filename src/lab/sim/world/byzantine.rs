//! Simulates Byzantine nodes, and collects the signed votes that prove their misbehaviour.

use super::World;
use crate::model::{
    Forgery, Index, Lie, Message as _, NodeId, NodeSet, Outcome, Protocol, SignedVote, Time, Value,
};
use crate::sim::core::SimEvent;
use crate::sim::{MessageName, Nodes as _, Recorder};
use std::collections::{BTreeMap, BTreeSet};

impl<P: Protocol> World<P> {
    /// Tells a node that has just started if it is a twin, the second instance of a Byzantine node.
    pub(super) fn notify_if_twin(&mut self, node: NodeId, recorder: Option<&mut Recorder>) {
        if self.original_node_id(node) != node {
            self.step_without_input(node, P::become_twin, recorder);
        }
    }

    /// Applies the scenario's forgeries to an outgoing message.
    #[cold]
    pub(super) fn apply_forgeries(
        &self,
        (from, to): (NodeId, NodeId),
        message: &mut P::Message,
        mut recorder: Option<&mut Recorder>,
    ) {
        let code = message.brief().code;
        let Some(nth) = self.core.network.next_message_number(from, to, code) else { return };
        let kind = P::spec_in(&self.config).messages[usize::from(code)].name;
        for &lie in &self.core.plan.lies {
            if let Lie::Message { how, .. } = lie
                && lie == (Lie::Message { from, to, kind, nth, how })
                && message.lie(how)
            {
                self.core.record_lie(lie, recorder.as_deref_mut());
            }
        }
    }

    /// Falsifies the reply to a read if the replying node is configured to lie to clients.
    pub(super) fn lie_to_client(&self, from: NodeId, outcome: &mut Outcome, recorder: Option<&mut Recorder>) {
        let lie = Lie::Answers { from };
        if let Outcome::Value(value) = outcome
            && self.core.plan.lies.contains(&lie)
        {
            *value = Some(Value::LIE);
            self.core.record_lie(lie, recorder);
        }
    }

    /// Returns whether the given forgery could have been applied to an in-flight message.
    pub(in crate::sim) fn can_forge(&self, name: MessageName, how: Forgery) -> bool {
        let found = self.core.network.in_flight().find(|(_, envelope)| envelope.name() == name && !name.copy);
        found
            .and_then(|(slot, _)| self.in_flight_messages[slot].clone())
            .is_some_and(|mut message| message.lie(how))
    }

    /// Returns all votes sent so far for a slot, with their signers. The result is empty if the run is too long to
    /// replay. A Byzantine node's original vote counts even if it was altered when it was sent, because the
    /// original is still forwarded.
    pub(super) fn votes_sent(&self, slot: Index) -> Vec<(SignedVote, NodeSet)> {
        let Some(mut replay) = self.start_replay() else { return Vec::new() };
        let mut votes: BTreeMap<SignedVote, NodeSet> = BTreeMap::new();
        let mut unchanged = BTreeSet::new();
        let mut record_vote = |world: &Self, message_index: usize| {
            let vote =
                world.in_flight_messages[message_index].as_ref()?.vote().filter(|vote| vote.slot == slot)?;
            let signer = world.original_node_id(world.core.network.get(message_index as u32)?.from);
            Some(votes.entry(vote).or_default().insert(signer))
        };
        while replay.events() < self.events()
            && let Some(event) = replay.next_event(Time(u64::MAX))
        {
            if let SimEvent::MessageArrives { slot } | SimEvent::MessageLost { slot } = event {
                record_vote(&replay, slot as usize);
            }
            replay.core.event_count += 1;
            replay.handle_event(event, None);
            for byzantine_node in self.core.plan.rule.liars().iter() {
                let signed = replay.inspect(byzantine_node).signed.iter().filter(|vote| vote.slot == slot);
                unchanged.extend(signed.map(|vote| (*vote, self.original_node_id(byzantine_node))));
            }
        }
        for message_index in 0..replay.in_flight_messages.len() {
            record_vote(&replay, message_index);
        }
        for (vote, byzantine_node) in unchanged {
            votes.entry(vote).or_default().insert(byzantine_node);
        }
        votes.into_iter().collect()
    }
}
