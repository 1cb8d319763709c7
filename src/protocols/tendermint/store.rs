//! A validator's durable state.

use crate::byzantine::VoteWithSigners;
use crate::model::{self, Entry, Log, SignedVote};
use std::sync::Arc;

/// The state that survives a crash.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Durable {
    /// The committed blocks.
    pub(super) log: Log,
    /// The votes and proposals that the validator signed at its most recent signing height, in order.
    pub(super) signed_votes: Vec<SignedVote>,
    /// The votes that the validator had received for its then-current height when it last signed a vote or proposal.
    pub(super) received_votes: Arc<[VoteWithSigners]>,
}

/// One write to the disk.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Write {
    /// A vote or proposal is signed.
    Sign { vote: SignedVote, seen: Arc<[VoteWithSigners]> },
    /// A block is committed.
    Commit(Entry),
}

impl model::Durable for Durable {
    type Write = Write;

    fn apply(&mut self, write: &Write) {
        match write {
            Write::Sign { vote, seen } => {
                self.signed_votes.retain(|earlier| earlier.slot == vote.slot);
                self.signed_votes.push(*vote);
                self.received_votes = Arc::clone(seen);
            }
            Write::Commit(entry) => self.log.push(*entry),
        }
    }

    fn share(&mut self, log: &Log) {
        self.log.share(log);
    }

    fn weight(&self) -> usize {
        size_of::<Self>()
            + size_of_val(self.signed_votes.as_slice())
            + size_of_val(&*self.received_votes)
            + self.log.approx_bytes()
    }
}
