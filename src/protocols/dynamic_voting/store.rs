//! A node's durable state, and the key-value state that results from applying its log.

use super::StepContext;
use super::component::{Component, ComponentHistory};
use super::why::Why;
use crate::machines::Kv;
use crate::model::{self, Ballot, Entry, Index, Log, NodeId, NodeSet, Outcome};

/// The state that survives a crash.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Durable {
    /// The latest epoch that the node has joined.
    pub(super) joined_epoch: Ballot,
    pub(super) history: ComponentHistory,
    /// The epoch in which this node last adopted a leader's log while attempting to form a primary component.
    pub(super) log_epoch: Ballot,
    pub(super) log: Log,
}

/// One write to the disk.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Write {
    /// The node joins an epoch.
    Join(Ballot),
    /// Records an attempt to form the joined epoch's component, and replaces the end of the log.
    Attempt { members: NodeSet, log: LogSuffix },
    /// Records that the component that this node last attempted to form is now the primary component.
    Form,
    /// Entries are added to the end of the log.
    Append(Vec<Entry>),
    /// A node has left the component of an epoch.
    Left { epoch: Ballot, node: NodeId },
}

/// The entries of a log after an index.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct LogSuffix {
    pub(super) prev_index: Index,
    pub(super) entries: Vec<Entry>,
}

/// A node's durable state, and its state machine with all committed entries applied.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct ReplicaStore {
    pub(super) disk: Durable,
    /// Whether the node stores data, which arbiters do not.
    pub(super) holds_data: bool,
    pub(super) commit_index: Index,
    pub(super) kv: Kv,
}

impl LogSuffix {
    /// Copies at most `max_entries` log entries that follow `prev_index`.
    pub(super) fn from_log(log: &Log, prev_index: Index, max_entries: usize) -> Self {
        let prev_index = prev_index.min(log.last_index());
        Self { prev_index, entries: log.iter_from(prev_index + 1).take(max_entries).copied().collect() }
    }

    pub(super) fn last_index(&self) -> Index {
        self.prev_index + self.entries.len() as u32
    }

    /// Replaces the end of `log` with this suffix.
    pub(super) fn install(&self, log: &mut Log) {
        if self.prev_index < log.last_index() {
            log.truncate(self.prev_index);
        }
        self.entries.iter().for_each(|entry| log.push(*entry));
    }
}

impl ReplicaStore {
    pub(super) fn open(mut disk: Durable, ctx: &mut StepContext<'_>) -> Self {
        let electorate = &ctx.config.electorate;
        let forgets = ctx.config.flaws.forgets_primary && disk.history.last_primary.epoch > Ballot::ZERO;
        if forgets {
            disk.history = ComponentHistory::default();
        }
        if disk.history.last_primary.epoch == Ballot::ZERO {
            disk.history.last_primary.members = electorate.all_nodes();
        }
        let count = disk.history.last_primary.members.len() as u32;
        ctx.because(if forgets { Why::StartBlank {} } else { Why::Start { count } });
        Self {
            disk,
            holds_data: electorate.data_nodes().contains(ctx.me),
            commit_index: Index(0),
            kv: Kv::default(),
        }
    }

    /// Applies the next entry if its index is at most `upto`, and returns its outcome.
    pub(super) fn apply_next(&mut self, ctx: &mut StepContext<'_>, upto: Index) -> Option<Outcome> {
        let entry = *self.disk.log.get(self.commit_index + 1).filter(|_| self.commit_index < upto)?;
        self.commit_index += 1;
        ctx.decide(self.commit_index, entry);
        Some(self.kv.apply(&entry.command))
    }
}

impl model::Durable for Durable {
    type Write = Write;

    const WITH_LOG: Option<model::WithLog<Self>> = Some(|terms, latest| Self {
        joined_epoch: Ballot::of_term(latest),
        history: ComponentHistory::default(),
        log_epoch: terms.last().map_or(Ballot::ZERO, |term| Ballot::of_term(*term)),
        log: Log::of_terms(terms.iter().map(|term| Ballot::of_term(*term).into())),
    });

    fn apply(&mut self, write: &Write) {
        let ComponentHistory { last_primary, attempts } = &mut self.history;
        match write {
            Write::Join(epoch) => self.joined_epoch = *epoch,
            Write::Attempt { members, log } => {
                attempts.push(Component {
                    epoch: self.joined_epoch,
                    members: *members,
                    departed: NodeSet::EMPTY,
                });
                self.log_epoch = self.joined_epoch;
                log.install(&mut self.log);
            }
            Write::Form => *last_primary = std::mem::take(attempts).pop().unwrap_or(*last_primary),
            Write::Append(entries) => entries.iter().for_each(|entry| self.log.push(*entry)),
            Write::Left { epoch, node } => {
                if let Some(known) =
                    std::iter::once(last_primary).chain(attempts).find(|known| known.epoch == *epoch)
                {
                    known.departed.insert(*node);
                }
            }
        }
    }

    fn share(&mut self, log: &Log) {
        self.log.share(log);
    }

    fn weight(&self) -> usize {
        size_of::<Self>() + size_of_val(self.history.attempts.as_slice()) + self.log.approx_bytes()
    }
}
