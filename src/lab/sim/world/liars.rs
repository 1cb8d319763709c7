//! Simulates Byzantine nodes, and collects the signed votes that prove their misbehaviour.

use super::World;
use crate::model::{
    Forgery, Index, Lie, Message as _, NodeId, NodeSet, Outcome, Protocol, SignedVote, Time, Value,
};
use crate::sim::core::Event;
use crate::sim::{MessageName, Nodes as _, Recorder};
use std::collections::{BTreeMap, BTreeSet};

impl<P: Protocol> World<P> {
    /// Tells a node that has just started if it is a twin, the second instance of a Byzantine node.
    pub(super) fn tell_twin(&mut self, node: NodeId, recorder: Option<&mut Recorder>) {
        if self.identity(node) != node {
            self.prompt(node, P::become_twin, recorder);
        }
    }

    /// Applies the scenario's forgeries to an outgoing message.
    #[cold]
    pub(super) fn lie_in(
        &self,
        (from, to): (NodeId, NodeId),
        message: &mut P::Message,
        mut recorder: Option<&mut Recorder>,
    ) {
        let code = message.brief().code;
        let Some(nth) = self.core.network.next_nth(from, to, code) else { return };
        let kind = P::spec_in(&self.config).messages[usize::from(code)].name;
        for &lie in &self.core.plan.rule.topology().lies {
            if let Lie::Message { how, .. } = lie
                && lie == (Lie::Message { from, to, kind, nth, how })
                && message.lie(how)
            {
                self.core.told_lie(lie, recorder.as_deref_mut());
            }
        }
    }

    /// Falsifies the reply to a read if the replying node is configured to lie to clients.
    pub(super) fn lie_to_client(&self, from: NodeId, outcome: &mut Outcome, recorder: Option<&mut Recorder>) {
        let lie = Lie::Answers { from };
        if let Outcome::Value(value) = outcome
            && self.core.plan.rule.topology().lies.contains(&lie)
        {
            *value = Some(Value::LIE);
            self.core.told_lie(lie, recorder);
        }
    }

    /// Returns whether the given forgery could have been applied to an in-flight message.
    pub(in crate::sim) fn can_forge(&self, name: MessageName, how: Forgery) -> bool {
        let found = self.core.network.in_flight().find(|(_, envelope)| envelope.name() == name && !name.copy);
        found.and_then(|(slot, _)| self.messages[slot].clone()).is_some_and(|mut message| message.lie(how))
    }

    /// Returns all votes sent so far for a slot, with their signers. The result is empty if the run is too long to
    /// replay. A Byzantine node's original vote counts even if it was altered when it was sent, because the
    /// original is still forwarded.
    pub(super) fn votes_sent(&self, slot: Index) -> Vec<(SignedVote, NodeSet)> {
        let Some(mut replay) = self.replayed() else { return Vec::new() };
        let mut votes: BTreeMap<SignedVote, NodeSet> = BTreeMap::new();
        let mut unchanged = BTreeSet::new();
        let mut note = |world: &Self, place: usize| {
            let vote = world.messages[place].as_ref()?.vote().filter(|vote| vote.slot == slot)?;
            let signer = world.identity(world.core.network.get(place as u32)?.from);
            Some(votes.entry(vote).or_default().insert(signer))
        };
        while replay.events() < self.events()
            && let Some(event) = replay.next_event(Time(u64::MAX))
        {
            if let Event::Arrive { slot } | Event::Vanish { slot } = event {
                note(&replay, slot as usize);
            }
            replay.core.events += 1;
            replay.happen(event, None);
            for liar in self.core.plan.rule.liars().iter() {
                let signed = replay.inspect(liar).signed.iter().filter(|vote| vote.slot == slot);
                unchanged.extend(signed.map(|vote| (*vote, self.identity(liar))));
            }
        }
        for place in 0..replay.messages.len() {
            note(&replay, place);
        }
        for (vote, liar) in unchanged {
            votes.entry(vote).or_default().insert(liar);
        }
        votes.into_iter().collect()
    }
}
