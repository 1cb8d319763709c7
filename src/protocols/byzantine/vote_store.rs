//! The signed votes that a node holds.

use crate::model::{Index, NodeId, NodeSet, Phase, SignedVote};

/// A vote, and the nodes that have signed it.
pub type VoteWithSigners = (SignedVote, NodeSet);

/// The maximum number of distinct votes that a node may store before the run is stopped as too long.
const VOTES_MAX: usize = 8_192;

/// A sorted collection of votes and their signers. Duplicate signatures count once. A node that signs two different
/// votes counts towards both.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct VoteStore(Vec<VoteWithSigners>);

impl VoteStore {
    /// Adds a signature. Returns whether it is new.
    pub fn add(&mut self, vote: SignedVote, signer: NodeId) -> bool {
        // Most signatures are for one of the latest votes.
        match self.0.iter_mut().rev().take(4).find(|(known, _)| *known == vote) {
            Some((_, signers)) => signers.insert(signer),
            None => self.merge(&[(vote, NodeSet::only(signer))]) > 0,
        }
    }

    /// Merges votes and their signers into the store, and returns the number of signatures that were new.
    pub fn merge(&mut self, tallies: &[VoteWithSigners]) -> u32 {
        let add = |(vote, signers): &VoteWithSigners| {
            let found = self.0.binary_search_by(|(known, _)| known.cmp(vote));
            let place = found.unwrap_or_else(|place| {
                self.0.insert(place, (*vote, NodeSet::EMPTY));
                place
            });
            let known = &mut self.0[place].1;
            let new = signers.minus(*known).len() as u32;
            *known = known.or(*signers);
            new
        };
        tallies.iter().map(add).sum()
    }

    /// Returns the votes for all slots after `slot`.
    pub fn votes_after(&self, slot: Index) -> &[VoteWithSigners] {
        &self.0[self.0.partition_point(|(vote, _)| vote.slot <= slot)..]
    }

    /// Returns the votes for a slot. This is called several times per message, usually for the last slot.
    pub fn votes_at(&self, slot: Index) -> &[VoteWithSigners] {
        let is_last = self.0.last().is_none_or(|(vote, _)| vote.slot <= slot);
        let end = self.0.len() - if is_last { 0 } else { self.votes_after(slot).len() };
        let count = self.0[..end].iter().rev().take_while(|(vote, _)| vote.slot == slot).count();
        &self.0[end - count..end]
    }

    /// Returns the votes for a slot and phase with their signers, grouped and sorted by round and command.
    pub fn tallies(&self, slot: Index, phase: Phase) -> impl DoubleEndedIterator<Item = VoteWithSigners> {
        let same = self.votes_at(slot).chunk_by(|one, other| one.0.joins(&other.0));
        let same = same.filter(move |same| usize::from(same[0].0.phase) == phase);
        same.map(|same| (same[0].0, same.iter().fold(NodeSet::EMPTY, |all, (_, signers)| all.or(*signers))))
    }

    /// Returns the nodes that have signed any vote for `slot` that matches the predicate.
    pub fn signers(&self, slot: Index, predicate: impl Fn(&SignedVote) -> bool) -> NodeSet {
        let fitting = self.votes_at(slot).iter().filter(|(vote, _)| predicate(vote));
        fitting.fold(NodeSet::EMPTY, |all, (_, signers)| all.or(*signers))
    }

    /// Drops the votes up to and including a slot.
    pub fn drop_through(&mut self, slot: Index) {
        self.0.drain(..self.0.len() - self.votes_after(slot).len());
    }

    /// Returns whether the number of votes exceeds the limit at which the run is stopped.
    pub fn exceeds_size_limit(&self) -> bool {
        self.0.len() > VOTES_MAX
    }
}
