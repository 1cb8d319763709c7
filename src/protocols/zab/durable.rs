//! The state that survives a crash: the promised epoch, the entered epoch, and the history.

use super::Epoch;
use crate::machines::Machine;
use crate::model::{Durable as DurableTrait, Entry, Index, Log, LogBase};
use std::sync::Arc;

/// A transaction ID, made of the primary's epoch and a counter that starts at 1 in each epoch.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Zxid {
    /// The epoch in which the transaction was proposed.
    pub epoch: Epoch,
    /// The transaction's number within the epoch, or 0 before the first transaction.
    pub counter: u32,
}

/// The key for comparing how up to date two histories are. A new epoch should start from the greatest history.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct HistoryPosition {
    /// The last epoch that the server entered (f.a in the paper).
    pub epoch: Epoch,
    /// The zxid of the last transaction in the history.
    pub last: Zxid,
}

/// The state that replaces a compacted prefix of the history.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Snapshot {
    /// The log position of the last transaction in the snapshot.
    pub base: LogBase,
    /// The zxid counter of the last transaction in the snapshot.
    pub counter: u32,
    /// The state machine after applying the snapshot's transactions.
    pub machine: Arc<Machine>,
}

/// The persistent state of a server (Zab §IV, and ZooKeeper's names).
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Durable {
    /// The last epoch that the server promised to a prospective leader (f.p in the paper).
    pub accepted_epoch: Epoch,
    /// The last epoch whose leader's history the server adopted (f.a in the paper).
    pub current_epoch: Epoch,
    /// The transaction history (h_f in the paper).
    pub log: Log,
    /// The snapshot that replaces the compacted part of the history.
    pub snapshot: Option<Snapshot>,
}

/// One write to disk.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Write {
    /// Sets `accepted_epoch`.
    Promise(Epoch),
    /// Sets `current_epoch`.
    Enter(Epoch),
    /// A transaction is added to the end of the history.
    Append(Entry),
    /// Appends several transactions to the history.
    Extend(Arc<[Entry]>),
    /// The history is truncated after this index.
    Truncate(Index),
    /// The whole history is replaced by a snapshot.
    Restore(Snapshot),
    /// Replaces the oldest part of the history with a snapshot.
    Compact(Snapshot),
}

impl DurableTrait for Durable {
    type Write = Write;

    const WITH_LOG: Option<crate::model::WithLog<Self>> = Some(|epochs, latest| {
        let log = Log::of_terms(epochs.iter().copied());
        Self { accepted_epoch: latest, current_epoch: log.last_term(), log, snapshot: None }
    });

    fn apply(&mut self, write: &Write) {
        match write {
            Write::Promise(epoch) => self.accepted_epoch = *epoch,
            Write::Enter(epoch) => self.current_epoch = *epoch,
            Write::Append(entry) => self.log.push(*entry),
            Write::Extend(entries) => entries.iter().for_each(|entry| self.log.push(*entry)),
            Write::Truncate(last) => self.log.truncate(*last),
            Write::Restore(snapshot) => {
                self.log = Log::restore(snapshot.base);
                self.snapshot = Some(snapshot.clone());
            }
            Write::Compact(snapshot) => {
                self.log.compact(snapshot.base.index);
                self.snapshot = Some(snapshot.clone());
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

impl Durable {
    /// Returns the zxid of the last transaction.
    #[must_use]
    pub fn last(&self) -> Zxid {
        self.zxid(self.log.last_index()).unwrap_or_default()
    }

    /// Returns the current epoch and the last zxid, which determine how up to date this server's history is.
    #[must_use]
    pub fn summary(&self) -> HistoryPosition {
        HistoryPosition { epoch: self.current_epoch, last: self.last() }
    }

    /// Returns the index and zxid of the last compacted transaction.
    fn last_compacted(&self) -> (Index, Zxid) {
        let base = self.log.base();
        let counter = self.snapshot.as_ref().map_or(0, |snapshot| snapshot.counter);
        (base.index, Zxid { epoch: base.term, counter })
    }

    /// Returns the zxid of the transaction at `index`. Index 0 has the zxid that precedes all transactions.
    #[must_use]
    pub fn zxid(&self, index: Index) -> Option<Zxid> {
        let epoch = self.log.term(index)?;
        let counter = if index == Index(0) { 0 } else { index - self.index_before_epoch(epoch)? };
        Some(Zxid { epoch, counter })
    }

    /// The last index before an epoch's first transaction; `None` if that transaction is compacted away.
    #[must_use]
    pub fn index_before_epoch(&self, epoch: Epoch) -> Option<Index> {
        let (index, base) = self.last_compacted();
        match epoch.cmp(&base.epoch) {
            std::cmp::Ordering::Greater => Some(self.last_index_up_to_epoch(epoch.before())),
            std::cmp::Ordering::Equal => Some(index - base.counter),
            std::cmp::Ordering::Less => None,
        }
    }

    /// The index of a transaction, if it is in the history and not compacted away.
    #[must_use]
    pub fn index_of(&self, zxid: Zxid) -> Option<Index> {
        if zxid == Zxid::default() {
            return (self.log.base().index == Index(0)).then_some(Index(0));
        }
        let index = self.index_before_epoch(zxid.epoch)?.checked_add(zxid.counter)?;
        (zxid.counter > 0 && self.log.term(index) == Some(zxid.epoch)).then_some(index)
    }

    /// Returns the last index whose epoch is at most `epoch`, or the snapshot's index if there is none.
    #[must_use]
    pub fn last_index_up_to_epoch(&self, epoch: Epoch) -> Index {
        self.log.last_not_above(epoch, Index::MAX).unwrap_or(self.log.base().index)
    }

    /// Creates a snapshot from `machine`, which must have applied the history up to `index`.
    #[must_use]
    pub fn snapshot_at(&self, index: Index, machine: &Machine) -> Option<Snapshot> {
        let (base, counter) = (self.log.base_at(index)?, self.zxid(index)?.counter);
        Some(Snapshot { base, counter, machine: Arc::new(machine.clone()) })
    }
}
