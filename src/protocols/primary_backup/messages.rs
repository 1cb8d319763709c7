//! The messages between nodes.

use crate::model::declare::{messages, variants};
use crate::model::{self, Ballot, Entry, EntryId, Fact, Forge, Forgery, Index};

variants! {
    /// A message.
    pub enum Message {
        /// The primary sends entries. An empty message serves as a heartbeat.
        Ship {
            /// The primary's epoch.
            epoch: Ballot,
            /// The primary's entry before these.
            prev: EntryId,
            /// The last index of the primary's log.
            last: Index,
            /// The entries that follow `prev`.
            entries: Vec<Entry>,
        },
        /// The sender's log is equal to the primary's up to an index.
        Shipped {
            /// The primary's epoch.
            epoch: Ballot,
            /// The index.
            upto: Index,
        },
        /// The entry before the shipped ones is missing in the sender's log, or differs.
        Missing {
            /// The primary's epoch.
            epoch: Ballot,
            /// The first index of the primary's log that the sender needs.
            next: Index,
        },
        /// The sender knows of a later epoch.
        Deposed {
            /// The later epoch.
            epoch: Ballot,
        },
    }
    /// The epoch of the message.
    epoch: Ballot;
}

messages! {
    impl Message {
        Self::Ship(Ship { epoch, last, entries, .. }) if entries.is_empty() => Ship "heartbeat" Routine { epoch, last },
        Self::Ship(Ship { epoch, prev, entries, .. }) =>
            ShipEntries as "Ship" "Append" Plain {
                epoch, first: prev.index + 1, count: entries.len() as u32,
            },
        Self::Shipped(Shipped { epoch, upto }) => Shipped "have" Yes { epoch, upto },
        Self::Missing(Missing { epoch, next }) => Missing "need" No { epoch, next },
        Self::Deposed(Deposed { epoch }) => Deposed "deposed" No { epoch },
    }
}

impl model::Message for Message {
    fn brief(&self) -> Fact {
        self.fact()
    }

    fn lie(&mut self, how: Forgery) -> bool {
        self.forge(how)
    }

    fn promises(&self) -> bool {
        match self {
            // Each epoch must have one leader and one entry per index, even after a crash.
            Self::Ship(_) | Self::Shipped(_) => true,
            Self::Missing(_) | Self::Deposed(_) => false,
        }
    }

    fn bulk(&self) -> u32 {
        match self {
            Self::Ship(ship) => Entry::BYTES * ship.entries.len() as u32,
            Self::Shipped(_) | Self::Missing(_) | Self::Deposed(_) => 0,
        }
    }
}
