//! The acceptor state that survives a crash.

use super::messages::Slots;
use crate::machines::Machine;
use crate::model::{self, Ballot, Entry, Index, Log, LogBase};
use std::collections::BTreeMap;
use std::sync::Arc;

/// The state of an acceptor, and the last slot up to which all are known to be chosen.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Durable {
    /// The highest ballot promised, for all slots at once. The node's own ballots are never above it, so none
    /// is used twice.
    pub promised: Ballot,
    /// The commands in the slots up to the first gap, either accepted or learned to be chosen.
    pub log: Log,
    /// The commands in the slots after the first gap.
    pub beyond: BTreeMap<Index, Entry>,
    /// The end of the chosen prefix of the log, as of the last write. It is piggybacked on other writes, and saves
    /// a restarted node from requesting slots that it already has.
    pub chosen: Index,
    /// A snapshot of the state machine after executing the compacted slots, or `None` if the log was never compacted.
    pub snapshot: Option<Arc<Machine>>,
}

/// One write to disk.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Write {
    /// A ballot is promised.
    Promised(Ballot),
    /// Slots are accepted, or learned to be chosen.
    Hold {
        /// The new entries of the slots.
        slots: Slots,
        /// The last slot up to which all are known to be chosen.
        chosen: Index,
    },
    /// Replaces the slots up to this index with a snapshot of the state machine.
    Compact(Index, Arc<Machine>),
    /// Replaces a prefix of the log with a snapshot received from another node.
    Install(LogBase, Arc<Machine>),
}

impl model::Durable for Durable {
    type Write = Write;

    const WITH_LOG: Option<model::WithLog<Self>> = Some(|rounds, latest| {
        let mut disk = Self { promised: Ballot::of_term(latest), ..Self::default() };
        // Round 0 stands for an empty slot.
        for (slot, round) in Index(1).onward().zip(rounds).filter(|(_, round)| round.0 > 0) {
            disk.store_entry(
                slot,
                Entry { term: Ballot::of_term(*round).into(), command: model::Command::NOOP },
            );
        }
        disk
    });

    fn apply(&mut self, write: &Write) {
        match write {
            Write::Promised(ballot) => self.promised = *ballot,
            Write::Hold { slots, chosen } => {
                for (slot, entry) in slots.as_slice() {
                    // A node that accepts in a ballot, or knows of a choice in it, accepts nothing below this
                    // ballot.
                    self.promised = self.promised.max(entry.term.into());
                    self.store_entry(*slot, *entry);
                }
                self.chosen = self.chosen.max(*chosen);
            }
            Write::Compact(through, machine) => {
                self.log.compact(*through);
                self.snapshot = Some(Arc::clone(machine));
                self.chosen = self.chosen.max(*through);
            }
            Write::Install(base, machine) => {
                let rest: Vec<Entry> = self.log.iter_from(base.index + 1).copied().collect();
                self.log = Log::restore(*base);
                rest.into_iter().for_each(|entry| self.log.push(entry));
                self.beyond = self.beyond.split_off(&(base.index + 1));
                self.close_gap();
                self.snapshot = Some(Arc::clone(machine));
                self.chosen = self.chosen.max(base.index);
            }
        }
    }

    fn share(&mut self, log: &Log) {
        self.log.share(log);
    }

    fn weight(&self) -> usize {
        size_of::<Self>() + self.log.approx_bytes() + self.beyond.len() * 2 * size_of::<(Index, Entry)>()
    }
}

impl Durable {
    /// The entry in a slot; `None` if there is none, or if the slot is compacted away.
    #[must_use]
    pub fn held(&self, slot: Index) -> Option<&Entry> {
        self.log.get(slot).or_else(|| self.beyond.get(&slot))
    }

    /// Returns the stored entries from slot `first` onwards, in order.
    pub fn held_from(&self, first: Index) -> impl Iterator<Item = (Index, Entry)> {
        let first = first.max(self.log.first_index());
        let near = first.through(self.log.last_index()).filter_map(|slot| Some((slot, *self.log.get(slot)?)));
        near.chain(self.beyond.range(first..).map(|(slot, entry)| (*slot, *entry)))
    }

    fn store_entry(&mut self, slot: Index, entry: Entry) {
        let last = self.log.last_index();
        if slot > last + 1 {
            self.beyond.insert(slot, entry);
        } else if slot == last + 1 {
            self.log.push(entry);
            self.close_gap();
        } else if slot >= self.log.first_index() {
            // The slot is accepted again in a higher ballot. Rewrite the rest of the log, which is always short.
            let rest: Vec<Entry> = self.log.iter_from(slot + 1).copied().collect();
            self.log.truncate(slot - 1);
            std::iter::once(entry).chain(rest).for_each(|entry| self.log.push(entry));
        }
    }

    /// Moves the entries that now follow the log without a gap into the log.
    fn close_gap(&mut self) {
        while let Some(entry) = self.beyond.remove(&(self.log.last_index() + 1)) {
            self.log.push(entry);
        }
    }
}
