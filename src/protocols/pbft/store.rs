//! A replica's durable state.

use super::messages::NewView;
use crate::model::{self, Entry, Index, Log, SignedVote};
use std::collections::BTreeMap;

/// The state that survives a crash.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Durable {
    pub(super) view: u32,
    /// Whether the replica has left all earlier views but has not yet entered `view`.
    pub(super) is_changing_view: bool,
    /// The new-view message that started the current view, or `None` in view 0 and during a view change.
    pub(super) new_view: Option<NewView>,
    /// This replica's votes since the stable checkpoint, in signing order.
    pub(super) signed_votes: Vec<SignedVote>,
    /// For each sequence number after the stable checkpoint, the latest prepare that is known to have a quorum.
    pub(super) prepared: BTreeMap<Index, SignedVote>,
    /// The last checkpoint that a quorum has signed. The replica may not have executed that far.
    pub(super) stable_checkpoint: Index,
    /// The executed requests.
    pub(super) log: Log,
}

/// One write to the disk.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Write {
    /// The replica leaves all views before the given view.
    Leave(u32),
    /// The replica enters a view.
    Enter(NewView),
    /// The replica signs a vote.
    Sign(SignedVote),
    /// Records that a quorum has signed this prepare vote, which forms a prepared certificate.
    Prepared(SignedVote),
    /// Records that a quorum has signed the checkpoint at this sequence number, and discards the votes up to it.
    Stable(Index),
    /// The replica executes the next request.
    Execute(Entry),
}

impl model::Durable for Durable {
    type Write = Write;

    fn apply(&mut self, write: &Write) {
        match write {
            Write::Leave(view) => (self.view, self.is_changing_view, self.new_view) = (*view, true, None),
            Write::Enter(start) => {
                (self.view, self.is_changing_view, self.new_view) = (start.view, false, Some(start.clone()))
            }
            Write::Sign(vote) => self.signed_votes.push(*vote),
            Write::Prepared(vote) => _ = self.prepared.insert(vote.slot, *vote),
            Write::Stable(n) => {
                self.stable_checkpoint = *n;
                self.signed_votes.retain(|vote| vote.slot > *n);
                self.prepared.retain(|slot, _| slot > n);
            }
            Write::Execute(entry) => self.log.push(*entry),
        }
    }

    fn share(&mut self, log: &Log) {
        self.log.share(log);
    }

    fn weight(&self) -> usize {
        size_of::<Self>()
            + (self.signed_votes.len() + self.prepared.len()) * size_of::<SignedVote>()
            + self.log.approx_bytes()
    }
}
