//! The signed votes that a node holds.

use crate::model::{Index, NodeId, NodeSet, Phase, Protocol, SignedVote, StepContext};

/// A vote, and the nodes that have signed it.
pub type VoteWithSigners = (SignedVote, NodeSet);

/// The maximum number of distinct votes that a node may store before the run is stopped as too long.
const VOTES_MAX: usize = 8_192;

/// A sorted collection of votes and their signers. Duplicate signatures count once. A node that signs two different
/// votes counts towards both.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct VoteStore(Vec<VoteWithSigners>);

impl VoteStore {
    /// Adds and reports a signature. Returns whether it is new.
    pub(crate) fn add<P: Protocol>(
        &mut self,
        ctx: &mut StepContext<'_, P>,
        vote: SignedVote,
        signer: NodeId,
    ) -> bool {
        self.merge(ctx, &[(vote, NodeSet::only(signer))]) > 0
    }

    /// Adds votes with their signers, reports the signatures that are new, and returns their number.
    pub(crate) fn merge<P: Protocol>(
        &mut self,
        ctx: &mut StepContext<'_, P>,
        tallies: &[VoteWithSigners],
    ) -> u32 {
        let new = tallies.iter().map(|(vote, signers)| (*vote, self.insert(*vote, *signers)));
        let new = new.filter(|(_, signers)| !signers.is_empty());
        new.fold(0, |count, (vote, signers)| {
            ctx.report_signatures(vote, signers);
            count + signers.len() as u32
        })
    }

    /// Adds signers of a vote without reporting them, and returns those that are new.
    pub(crate) fn insert(&mut self, vote: SignedVote, signers: NodeSet) -> NodeSet {
        // Most signatures are for one of the latest votes.
        let recent = (0..self.0.len()).rev().take(4).find(|place| self.0[*place].0 == vote);
        let found = recent.map_or_else(|| self.0.binary_search_by(|(known, _)| known.cmp(&vote)), Ok);
        let place = found.unwrap_or_else(|place| {
            self.0.insert(place, (vote, NodeSet::EMPTY));
            place
        });
        let known = self.0[place].1;
        self.0[place].1 = known.or(signers);
        signers.minus(known)
    }

    /// Returns the votes for all slots after `slot`.
    pub(crate) fn votes_after(&self, slot: Index) -> &[VoteWithSigners] {
        &self.0[self.0.partition_point(|(vote, _)| vote.slot <= slot)..]
    }

    /// Returns the votes for a slot. This is called several times per message, usually for the last slot.
    pub(crate) fn votes_at(&self, slot: Index) -> &[VoteWithSigners] {
        let is_last = self.0.last().is_none_or(|(vote, _)| vote.slot <= slot);
        let end = self.0.len() - if is_last { 0 } else { self.votes_after(slot).len() };
        let count = self.0[..end].iter().rev().take_while(|(vote, _)| vote.slot == slot).count();
        &self.0[end - count..end]
    }

    /// Returns the votes for a slot and phase with their signers, grouped and sorted by round and command.
    pub(crate) fn tallies(
        &self,
        slot: Index,
        phase: Phase,
    ) -> impl DoubleEndedIterator<Item = VoteWithSigners> {
        let same = self.votes_at(slot).chunk_by(|one, other| one.0.joins(&other.0));
        let same = same.filter(move |same| usize::from(same[0].0.phase) == phase);
        same.map(|same| (same[0].0, same.iter().fold(NodeSet::EMPTY, |all, (_, signers)| all.or(*signers))))
    }

    /// Returns the nodes that have signed any vote for `slot` that matches the predicate.
    pub(crate) fn signers(&self, slot: Index, predicate: impl Fn(&SignedVote) -> bool) -> NodeSet {
        let fitting = self.votes_at(slot).iter().filter(|(vote, _)| predicate(vote));
        fitting.fold(NodeSet::EMPTY, |all, (_, signers)| all.or(*signers))
    }

    /// Drops the votes up to and including a slot.
    pub(crate) fn drop_through(&mut self, slot: Index) {
        self.0.drain(..self.0.len() - self.votes_after(slot).len());
    }

    /// Returns whether the number of votes exceeds the limit at which the run is stopped.
    pub(crate) fn exceeds_size_limit(&self) -> bool {
        self.0.len() > VOTES_MAX
    }
}
