//! Signed votes, and the evidence that they give against a node.

use super::{Command, Forge, Forgery, Index, NodeId, NodeSet, Value};

/// A vote in a Byzantine fault-tolerant protocol. The message or certificate that carries it identifies the signer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[non_exhaustive]
pub struct SignedVote {
    /// The height or sequence number.
    pub slot: Index,
    /// The round or view.
    pub round: u32,
    /// The phase in which the vote counts. A proposal that is not a vote uses a number after the last phase.
    pub phase: u8,
    /// The command voted for, or `None` for a nil vote.
    pub command: Option<Command>,
    /// What the vote implies about the signer's lock.
    pub lock: VoteLock,
}

/// What a BFT vote implies about the value that its signer is locked on, as in Tendermint.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[non_exhaustive]
pub enum VoteLock {
    /// The vote implies nothing about the lock.
    Untouched,
    /// The signer locks on the command.
    Taken,
    /// The signer holds no lock from after this round, in which a quorum voted for the command. `None` means that
    /// it holds no lock at all. In a proposal, this is Tendermint's valid round.
    NoneAfter(Option<u32>),
}

impl SignedVote {
    /// A vote that says nothing about locks.
    #[must_use]
    pub const fn new(slot: Index, round: u32, phase: u8, command: Option<Command>) -> Self {
        Self { slot, round, phase, command, lock: VoteLock::Untouched }
    }

    /// Sets what the vote implies about the value that its signer is locked on.
    #[must_use]
    pub const fn with(self, lock: VoteLock) -> Self {
        Self { lock, ..self }
    }

    /// The value that its command writes.
    #[must_use]
    pub fn value(&self) -> Option<Value> {
        self.command?.op.value()
    }

    /// Whether both votes count towards the same quorum.
    #[must_use]
    pub fn joins(&self, other: &Self) -> bool {
        self.step() == other.step() && self.command == other.command
    }

    /// Returns the slot, round and phase. An honest node votes at most once for each combination.
    #[must_use]
    pub const fn step(&self) -> (Index, u32, u8) {
        (self.slot, self.round, self.phase)
    }

    /// Whether an honest node could never sign both votes. Either they are for different commands in the same step
    /// (equivocation), or the later vote denies a lock that the earlier one took (amnesia).
    ///
    /// ```
    /// use quorate_lab::model::{Command, Index, VoteLock, SignedVote, Value};
    /// let vote = |round, phase, value| SignedVote::new(Index(1), round, phase, Some(Command::empty_block(Value(value))));
    /// let locks = vote(0, 1, 0).with(VoteLock::Taken);
    /// assert!(locks.contradicts(&vote(0, 1, 1)));
    /// assert!(locks.contradicts(&vote(2, 0, 1).with(VoteLock::NoneAfter(None))));
    /// assert!(!locks.contradicts(&vote(2, 0, 1).with(VoteLock::NoneAfter(Some(1)))));
    /// ```
    #[must_use]
    pub fn contradicts(&self, other: &Self) -> bool {
        let denies = |earlier: &Self, later: &Self| {
            let is_denied = matches!(later.lock, VoteLock::NoneAfter(round) if round < Some(earlier.round));
            earlier.lock == VoteLock::Taken && earlier.round < later.round && is_denied
        };
        self.slot == other.slot
            && self.command != other.command
            && (self.step() == other.step() || denies(self, other) || denies(other, self))
    }
}

/// A Byzantine node cannot forge a client's request, so it votes for an empty block of its own instead.
impl Forge for SignedVote {
    fn forge(&mut self, how: Forgery) -> bool {
        if how != Forgery::Value {
            return how.shift(&mut self.round, 0);
        }
        let block = Some(Command::empty_block(Value::LIE));
        std::mem::replace(&mut self.command, block) != block
    }
}

/// What the signed votes of a run prove about a fork.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
#[non_exhaustive]
pub struct ForkEvidence {
    /// The index of the event at which the fork occurred.
    pub event: u32,
    /// For each of the two conflicting commands, the final-phase vote with the most weight, and its signers.
    pub certificates: Vec<(SignedVote, NodeSet)>,
    /// The nodes that have signed two votes that [contradict](SignedVote::contradicts) each other, with these votes.
    /// The heaviest node comes first.
    pub convicted: Vec<(NodeId, [SignedVote; 2])>,
}
