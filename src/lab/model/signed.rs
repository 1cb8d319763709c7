//! Signed votes, and the evidence that they give against a node.

use super::{Command, Forge, Forgery, Index, NodeId, NodeSet, Value};

/// A vote in a protocol that tolerates liars. Its signer is known from the message or the certificate that has it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[non_exhaustive]
pub struct SignedVote {
    /// The height or sequence number.
    pub slot: Index,
    /// The round or view.
    pub round: u32,
    /// The phase in which it counts. A proposal that is no vote has a number after the last phase.
    pub phase: u8,
    /// The command that it is for; `None` is a vote for nil.
    pub command: Option<Command>,
    /// What it says about the signer's lock.
    pub lock: Lock,
}

/// What a vote says about its signer's lock.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[non_exhaustive]
pub enum Lock {
    /// Nothing.
    Untouched,
    /// The signer locks on the command.
    Taken,
    /// The signer has no lock from a later round than this one, in which a quorum voted for the command. With `None`,
    /// it has no lock at all. In a proposal, this is the valid round.
    NoneAfter(Option<u32>),
}

impl SignedVote {
    /// A vote that says nothing about locks.
    #[must_use]
    pub const fn new(slot: Index, round: u32, phase: u8, command: Option<Command>) -> Self {
        Self { slot, round, phase, command, lock: Lock::Untouched }
    }

    /// Sets [`Self::lock`].
    #[must_use]
    pub const fn with(self, lock: Lock) -> Self {
        Self { lock, ..self }
    }

    /// The value that its command writes.
    #[must_use]
    pub fn value(&self) -> Option<Value> {
        self.command?.op.value()
    }

    /// Whether both count for the same quorum.
    #[must_use]
    pub fn joins(&self, other: &Self) -> bool {
        self.step() == other.step() && self.command == other.command
    }

    /// The slot, round and phase, in which a node votes once.
    #[must_use]
    pub const fn step(&self) -> (Index, u32, u8) {
        (self.slot, self.round, self.phase)
    }

    /// Whether no honest node signs both: they differ in one step (equivocation), or the later one denies the lock
    /// that the earlier one took (amnesia).
    ///
    /// ```
    /// use quorate_lab::model::{Command, Index, Lock, SignedVote, Value};
    /// let vote = |round, phase, value| SignedVote::new(Index(1), round, phase, Some(Command::empty_block(Value(value))));
    /// let locks = vote(0, 1, 0).with(Lock::Taken);
    /// assert!(locks.contradicts(&vote(0, 1, 1)));
    /// assert!(locks.contradicts(&vote(2, 0, 1).with(Lock::NoneAfter(None))));
    /// assert!(!locks.contradicts(&vote(2, 0, 1).with(Lock::NoneAfter(Some(1)))));
    /// ```
    #[must_use]
    pub fn contradicts(&self, other: &Self) -> bool {
        let denies = |earlier: &Self, later: &Self| {
            let is_denied = matches!(later.lock, Lock::NoneAfter(round) if round < Some(earlier.round));
            earlier.lock == Lock::Taken && earlier.round < later.round && is_denied
        };
        self.slot == other.slot
            && self.command != other.command
            && (self.step() == other.step() || denies(self, other) || denies(other, self))
    }
}

/// A liar cannot sign a client's request, so the other value is a block of its own.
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
pub struct Evidence {
    /// The event in which the fork came about, by its place in the run.
    pub event: u32,
    /// For each of the two commands, the last phase's votes with the most weight, and their signers.
    pub certificates: Vec<(SignedVote, NodeSet)>,
    /// The nodes that have signed two votes that [contradict](SignedVote::contradicts) each other, with these votes.
    /// The heaviest node comes first.
    pub convicted: Vec<(NodeId, [SignedVote; 2])>,
}
