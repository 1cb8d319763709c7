//! The state that survives a crash.

use super::messages::Entries;
use super::snapshots::Snapshot;
use crate::model::{Durable as DurableTrait, Index, InitialNode, Log, NodeId, Term, WithLog};
use std::sync::Arc;

/// The persistent state of a server (Raft, Figure 2).
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Durable {
    /// The latest term that the server has seen.
    pub term: Term,
    /// The candidate for which the server voted in its current term.
    pub voted_for: Option<NodeId>,
    /// The log entries after the snapshot.
    pub log: Log,
    /// The snapshot that replaces the compacted entries, if there are any.
    pub snapshot: Option<Arc<Snapshot>>,
}

/// One write to disk.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Write {
    /// Records a new term, or a vote in the current term.
    Vote {
        /// The server's current term after the write.
        term: Term,
        /// The candidate that this server voted for, if any.
        voted_for: Option<NodeId>,
    },
    /// Appends entries to the log.
    Append(Entries),
    /// Removes the entries after this index.
    Truncate(Index),
    /// Replaces a prefix of the log with a snapshot.
    Snapshot(Arc<Snapshot>),
}

impl Durable {
    /// Creates durable state with one log entry for each element of `terms`, the current term `term` and no vote.
    #[must_use]
    pub fn with_log(terms: &[Term], term: Term) -> Self {
        Self { term, log: Log::of_terms(terms.iter().copied()), ..Self::default() }
    }
}

impl DurableTrait for Durable {
    type Write = Write;

    const WITH_LOG: Option<WithLog<Self>> = Some(Self::with_log);

    fn set_initial(&mut self, nodes: &[InitialNode], me: NodeId) {
        InitialNode { term: self.term, voted_for: self.voted_for, .. } = nodes[me.index()];
    }

    #[inline]
    fn apply(&mut self, write: &Write) {
        match write {
            Write::Vote { term, voted_for } => (self.term, self.voted_for) = (*term, *voted_for),
            Write::Append(Entries::One(entry)) => self.log.push(*entry),
            Write::Append(entries) => {
                entries.as_slice().iter().for_each(|entry| self.log.push(*entry));
            }
            Write::Truncate(last) => self.log.truncate(*last),
            Write::Snapshot(snapshot) => {
                let base = snapshot.base;
                // If the log contains the snapshot's last entry, keep the entries after it (§7, step 6).
                if self.log.term(base.index) == Some(base.term) {
                    self.log.compact(base.index);
                } else {
                    self.log = Log::restore(base);
                }
                self.snapshot = Some(Arc::clone(snapshot));
            }
        }
    }

    fn share(&mut self, log: &Log) {
        self.log.share(log);
    }

    fn weight(&self) -> usize {
        size_of::<Self>() + self.log.approx_bytes()
    }
}
