//! What liars do in the simulated world, and the votes that would convict them.

use super::World;
use crate::model::{
    Forgery, Index, Lie, Message as _, NodeId, NodeSet, Outcome, Protocol, SignedVote, Time, Value,
};
use crate::sim::core::Event;
use crate::sim::{MessageName, Nodes as _, Recorder};
use std::collections::{BTreeMap, BTreeSet};

impl<P: Protocol> World<P> {
    /// Lets a node that has just started know if it is a twin.
    pub(super) fn tell_twin(&mut self, node: NodeId, recorder: Option<&mut Recorder>) {
        if self.identity(node) != node {
            self.prompt(node, P::become_twin, recorder);
        }
    }

    /// Applies the lies about a message that is being sent.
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

    /// Changes the answer to a read, if its node lies to clients.
    pub(super) fn lie_to_client(&self, from: NodeId, outcome: &mut Outcome, recorder: Option<&mut Recorder>) {
        let lie = Lie::Answers { from };
        if let Outcome::Value(value) = outcome
            && self.core.plan.rule.topology().lies.contains(&lie)
        {
            *value = Some(Value::LIE);
            self.core.told_lie(lie, recorder);
        }
    }

    /// Whether a message in flight could have been changed in this way.
    pub(in crate::sim) fn can_forge(&self, name: MessageName, how: Forgery) -> bool {
        let found = self.core.network.in_flight().find(|(_, envelope)| envelope.name() == name && !name.copy);
        found.and_then(|(slot, _)| self.messages[slot].clone()).is_some_and(|mut message| message.lie(how))
    }

    /// All votes for a slot that were sent so far, with their signers; none if the run is too long to be replayed. A
    /// liar's vote also counts if it was changed as it left, since the true one is still passed on.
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
