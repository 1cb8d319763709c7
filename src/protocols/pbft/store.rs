//! The disk of a replica.

use super::messages::NewView;
use crate::model::{self, Entry, Index, Log, SignedVote};
use std::collections::BTreeMap;

/// The state that survives a crash.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Durable {
    pub(super) view: u32,
    /// Whether it has left the earlier views, and this one has not begun for it.
    pub(super) is_changing: bool,
    /// The start of the view that it is in; `None` in view 0, and while it is changing.
    pub(super) start: Option<NewView>,
    /// Its votes after the stable checkpoint, in order.
    pub(super) signed: Vec<SignedVote>,
    /// For each number after the stable checkpoint, the latest prepare for which it has seen a quorum.
    pub(super) prepared: BTreeMap<Index, SignedVote>,
    /// The last checkpoint that a quorum has signed. The replica may not have executed that far.
    pub(super) stable: Index,
    /// The executed requests.
    pub(super) log: Log,
}

/// One write to the disk.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Write {
    /// It leaves the views before this one.
    Leave(u32),
    /// It enters a view.
    Enter(NewView),
    /// It signs a vote.
    Sign(SignedVote),
    /// A prepare has a quorum.
    Prepared(SignedVote),
    /// A checkpoint is stable.
    Stable(Index),
    /// It executes the next request.
    Execute(Entry),
}

impl model::Durable for Durable {
    type Write = Write;

    fn apply(&mut self, write: &Write) {
        match write {
            Write::Leave(view) => (self.view, self.is_changing, self.start) = (*view, true, None),
            Write::Enter(start) => {
                (self.view, self.is_changing, self.start) = (start.view, false, Some(start.clone()))
            }
            Write::Sign(vote) => self.signed.push(*vote),
            Write::Prepared(vote) => _ = self.prepared.insert(vote.slot, *vote),
            Write::Stable(n) => {
                self.stable = *n;
                self.signed.retain(|vote| vote.slot > *n);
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
            + (self.signed.len() + self.prepared.len()) * size_of::<SignedVote>()
            + self.log.weight()
    }
}
