//! A node's durable state, and the key-value state that results from applying its log.

use super::Turn;
use super::component::{Component, History};
use super::why::Why;
use crate::machines::Kv;
use crate::model::{self, Ballot, Entry, Index, Log, NodeId, NodeSet, Outcome};

/// The state that survives a crash.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Durable {
    /// The latest epoch that the node has joined.
    pub(super) joined: Ballot,
    pub(super) history: History,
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
    Attempt { members: NodeSet, log: Suffix },
    /// Records that the component that this node last attempted to form is now the primary component.
    Form,
    /// Entries are added to the end of the log.
    Append(Vec<Entry>),
    /// A node has left the component of an epoch.
    Left { epoch: Ballot, node: NodeId },
}

/// The entries of a log after an index.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Suffix {
    pub(super) after: Index,
    pub(super) entries: Vec<Entry>,
}

/// A node's durable state, and its state machine with all committed entries applied.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Store {
    pub(super) disk: Durable,
    /// Whether the node stores data, which arbiters do not.
    pub(super) holds_data: bool,
    pub(super) commit: Index,
    pub(super) kv: Kv,
}

impl Suffix {
    /// Copies at most `max_entries` log entries that follow `prev_index`.
    pub(super) fn of(log: &Log, after: Index, most: usize) -> Self {
        let after = after.min(log.last_index());
        Self { after, entries: log.iter_from(after + 1).take(most).copied().collect() }
    }

    pub(super) fn last_index(&self) -> Index {
        self.after + self.entries.len() as u32
    }

    /// Replaces the end of `log` with this suffix.
    pub(super) fn install(&self, log: &mut Log) {
        if self.after < log.last_index() {
            log.truncate(self.after);
        }
        self.entries.iter().for_each(|entry| log.push(*entry));
    }
}

impl Store {
    pub(super) fn open(mut disk: Durable, turn: &mut Turn<'_>) -> Self {
        let electorate = &turn.config.electorate;
        let forgets = turn.config.flaws.forgets_primary && disk.history.last.epoch > Ballot::ZERO;
        if forgets {
            disk.history = History::default();
        }
        if disk.history.last.epoch == Ballot::ZERO {
            disk.history.last.members = electorate.all();
        }
        let count = disk.history.last.members.len() as u32;
        turn.because(if forgets { Why::StartBlank {} } else { Why::Start { count } });
        Self {
            disk,
            holds_data: electorate.with_data().contains(turn.me),
            commit: Index(0),
            kv: Kv::default(),
        }
    }

    /// Applies the next entry if its index is at most `upto`, and returns its outcome.
    pub(super) fn apply_next(&mut self, turn: &mut Turn<'_>, upto: Index) -> Option<Outcome> {
        let entry = *self.disk.log.get(self.commit + 1).filter(|_| self.commit < upto)?;
        self.commit += 1;
        turn.decide(self.commit, entry);
        Some(self.kv.apply(&entry.command))
    }
}

impl model::Durable for Durable {
    type Write = Write;

    const WITH_LOG: Option<model::WithLog<Self>> = Some(|terms, latest| Self {
        joined: Ballot::of_term(latest),
        history: History::default(),
        log_epoch: terms.last().map_or(Ballot::ZERO, |term| Ballot::of_term(*term)),
        log: Log::of_terms(terms.iter().map(|term| Ballot::of_term(*term).into())),
    });

    fn apply(&mut self, write: &Write) {
        let History { last, attempts } = &mut self.history;
        match write {
            Write::Join(epoch) => self.joined = *epoch,
            Write::Attempt { members, log } => {
                attempts.push(Component { epoch: self.joined, members: *members, left: NodeSet::EMPTY });
                self.log_epoch = self.joined;
                log.install(&mut self.log);
            }
            Write::Form => *last = std::mem::take(attempts).pop().unwrap_or(*last),
            Write::Append(entries) => entries.iter().for_each(|entry| self.log.push(*entry)),
            Write::Left { epoch, node } => {
                if let Some(known) = std::iter::once(last).chain(attempts).find(|known| known.epoch == *epoch)
                {
                    known.left.insert(*node);
                }
            }
        }
    }

    fn share(&mut self, log: &Log) {
        self.log.share(log);
    }

    fn weight(&self) -> usize {
        size_of::<Self>() + size_of_val(self.history.attempts.as_slice()) + self.log.weight()
    }
}
