//! Single-validator invariants. They hold after every step, regardless of received messages.

use super::spec::PROPOSAL_PHASE;
use super::{Flaws, PRECOMMIT, PREVOTE, Tendermint, ValidatorStep};
use crate::model::{Index, NodeId, SignedVote, VoteLock};

impl Tendermint {
    /// Panics if an invariant is violated, which indicates a bug in this module.
    pub(super) fn assert_invariants(&self, me: NodeId, flaws: Flaws) {
        let height = self.height();
        assert!(
            self.disk.signed_votes.iter().all(|vote| vote.slot <= height),
            "has signed for a later height"
        );
        assert!(
            self.votes.votes_after(Index(0)).first().is_none_or(|(vote, _)| vote.slot >= height),
            "keeps votes for a committed height"
        );
        assert!(self.double_counted_votes.is_empty() || flaws.counts_twice, "counts a vote twice");
        if let Some(lock) = self.lock {
            assert!(lock.round <= self.round, "is locked in a later round");
            assert!(
                lock.slot == height && self.disk.signed_votes.contains(&lock),
                "has a lock that is not on disk"
            );
            let proposal = SignedVote::new(height, lock.round, PROPOSAL_PHASE, lock.command);
            let proposers = self.votes.signers(height, |vote| vote.joins(&proposal));
            assert!(!proposers.is_empty(), "is locked on a block whose proposal it lacks");
        }
        // With `forgets-vote`, a restarted validator begins the height again and ignores the votes on its disk.
        if !flaws.forgets_vote {
            self.assert_vote_invariants(me, flaws);
        }
    }

    /// Asserts the invariants for the votes that the validator has signed at its current height.
    fn assert_vote_invariants(&self, me: NodeId, flaws: Flaws) {
        let signed: Vec<&SignedVote> =
            self.disk.signed_votes.iter().filter(|vote| vote.slot == self.height()).collect();
        let place = |vote: &SignedVote| (vote.round, vote.phase != PROPOSAL_PHASE, vote.phase);
        assert!(signed.is_sorted_by(|a, b| place(a) < place(b)), "signs twice in a step, or goes back");

        assert!(signed.iter().all(|vote| vote.round <= self.round), "has signed in a later round");
        let last = signed.last().filter(|vote| vote.round == self.round).map(|vote| usize::from(vote.phase));
        let agrees = match self.step {
            ValidatorStep::Idle => signed.is_empty(),
            ValidatorStep::Propose => last.is_none_or(|phase| phase == usize::from(PROPOSAL_PHASE)),
            ValidatorStep::Prevote => last == Some(PREVOTE),
            ValidatorStep::Precommit => last == Some(PRECOMMIT),
        };
        assert!(agrees, "is in another step than its last signature says");

        let mut lock: Option<SignedVote> = None;
        for vote in signed {
            if vote.lock == VoteLock::Taken {
                lock = Some(*vote);
            } else if let VoteLock::NoneAfter(round) = vote.lock {
                assert!(round >= lock.map(|lock| lock.round) || flaws.ignores_lock, "denies a lock");
            }
            assert!(
                self.votes.signers(vote.slot, |own| own == vote).contains(me),
                "does not count its own vote"
            );
        }
        assert!(self.lock == lock, "is not locked on its last precommit for a block");
    }
}
