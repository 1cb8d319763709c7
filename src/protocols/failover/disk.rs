//! The state that survives a crash.

use crate::model::{Ballot, Durable, Entry, Index, Log, NodeId};
use std::fmt::Debug;
use std::hash::Hash;

/// The system-specific part of a node's durable state. It is always written as a whole and flushed.
pub(crate) trait SystemRecord: Clone + Debug + Default + Eq + Hash + 'static {}

impl<R: Clone + Debug + Default + Eq + Hash + 'static> SystemRecord for R {}

/// The disk of a node.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Disk<R> {
    pub(super) link: ReplicationLink,
    pub(super) log: Log,
    /// Entries that the node has applied and its primary lacks.
    pub(super) errant_entries: Vec<Entry>,
    /// The last log index that survives a power failure.
    pub(super) flushed_index: Index,
    /// The high watermark, as far as the node knows it.
    pub(super) high_watermark: Index,
    pub(super) record: R,
}

/// A server's epoch, its primary and its connection to that primary.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct ReplicationLink {
    /// The latest epoch that the server has seen.
    pub(super) epoch: Ballot,
    /// The primary, which may be the server itself; `None` before its first start.
    pub(super) primary: Option<NodeId>,
    /// The sequence number of the server's connection to its primary.
    pub(super) connection: u64,
}

/// One write to the disk.
#[derive(Clone, Debug)]
pub enum Write<R> {
    Link(ReplicationLink),
    Append(Vec<Entry>),
    /// The log is truncated after this index.
    Truncate(Index),
    /// The entries after this index move from the log to the errant transactions.
    SetAside(Index),
    /// Appends the node's errant transactions (entries that its former primary lacked) to its log in the current epoch.
    Readmit,
    Flush,
    Watermark(Index),
    Record(R),
}

impl<R> Disk<R> {
    fn truncate(&mut self, last: Index) {
        self.log.truncate(last);
        self.flushed_index = self.flushed_index.min(last);
        self.high_watermark = self.high_watermark.min(last);
    }
}

impl<R: SystemRecord> Durable for Disk<R> {
    type Write = Write<R>;

    fn apply(&mut self, write: &Write<R>) {
        match write {
            Write::Link(link) => self.link = *link,
            Write::Append(entries) => entries.iter().for_each(|entry| self.log.push(*entry)),
            Write::Truncate(last) => self.truncate(*last),
            Write::SetAside(last) => {
                self.errant_entries.extend(self.log.iter_from(*last + 1));
                self.truncate(*last);
            }
            Write::Readmit => {
                for entry in self.errant_entries.drain(..) {
                    self.log.push(Entry { term: self.link.epoch.into(), ..entry });
                }
            }
            Write::Flush => self.flushed_index = self.log.last_index(),
            Write::Watermark(index) => self.high_watermark = *index,
            Write::Record(record) => self.record = record.clone(),
        }
    }

    fn cut_power(&mut self) {
        self.truncate(self.flushed_index);
    }

    fn share(&mut self, log: &Log) {
        self.log.share(log);
    }

    fn weight(&self) -> usize {
        size_of::<Self>() + self.log.approx_bytes()
    }
}
