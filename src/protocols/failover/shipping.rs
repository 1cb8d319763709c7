//! The messages, timers and rules that all systems share.

use crate::model::declare::{messages, reasons, timers, variants};
use crate::model::{self, Ballot, Entry, EntryId, Fact, Forge, Forgery, Index, NodeId, Value};

variants! {
    /// A message between a primary and a replica.
    pub enum Message {
        /// A replica reports its log position and requests more entries.
        Fetch {
            /// The latest epoch that the replica has heard of.
            epoch: Ballot,
            /// The number of its connection.
            connection: u64,
            /// Its last entry.
            last: EntryId,
            /// The fingerprint of its log.
            chain: u64,
            /// Whether it has waited in vain, so that what was shipped after `last` is lost.
            is_idle: bool,
        },
        /// The primary sends entries. An empty message serves as a ping.
        Ship {
            /// The primary's epoch.
            epoch: Ballot,
            /// The number of the replica's connection.
            connection: u64,
            /// The index before the entries.
            prev: Index,
            /// The fingerprint of the log up to `prev`.
            chain: u64,
            /// The entries.
            entries: Vec<Entry>,
            /// The high watermark, in a system that has one.
            watermark: Index,
        },
        /// The primary lacks the replica's last entry.
        Diverged {
            /// The primary's epoch.
            epoch: Ballot,
            /// The number of the replica's connection.
            connection: u64,
            /// The primary's last entry of that entry's epoch, or of an earlier one.
            end: EntryId,
        },
        /// The sender's process is gone, and its connection closed.
        Reset {
            /// The sender's epoch.
            epoch: Ballot,
            /// The number of the connection.
            connection: u64,
        },
    }
}

messages! {
    impl Message {
        Self::Fetch(Fetch { epoch, last, is_idle: true, .. }) => Fetch "fetch" Routine { epoch, upto: last.index },
        Self::Fetch(Fetch { epoch, last, .. }) => Holds as "Fetch" "have" Yes { epoch, upto: last.index },
        Self::Ship(Ship { epoch, prev, entries, .. }) if entries.is_empty() => Ship "ping" Routine { epoch, prev },
        Self::Ship(Ship { epoch, prev, entries, .. }) =>
            ShipEntries as "Ship" "Append" Plain { epoch, first: *prev + 1, count: entries.len() as u32 },
        Self::Diverged(Diverged { epoch, end, .. }) => Diverged "diverged" No { epoch, end: end.index },
        Self::Reset(Reset { epoch, .. }) => Reset "reset" No { epoch },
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
        matches!(self, Self::Fetch(_) | Self::Ship(_))
    }

    fn bulk(&self) -> u32 {
        if let Self::Ship(ship) = self { Entry::BYTES * ship.entries.len() as u32 } else { 0 }
    }
}

timers! {
    /// The timers of a server.
    pub enum Timer {
        /// A replica has not heard from its primary for a while.
        Fetch "fetch timer" Hidden,
        /// A write has timed out waiting for replication.
        Expire "wait timer" Shown
            by "rpl_semi_sync_source_timeout" | "wait-timeout" | "delivery.timeout.ms" | "cancel-after",
    }
}

reasons! {
    /// Why a node acts, in any of the systems.
    pub enum Shared {
        /// {me} starts with a log that ends at index {last}.
        Start { last: Index } Routine "log shipping",
        /// {me} starts accepting writes. Its log ends at index {last}.
        Lead { last: Index } Notable "log shipping",
        /// {me} starts replicating from {primary}.
        Follow { primary: NodeId } Step "log shipping",
        /// {me} stops accepting writes.
        Demote {} Notable "log shipping",
        /// {me} appends “{value}” to its log at index {index}.
        Append { index: Index, value: Option<Value> } Step "log shipping",
        /// {me} acknowledges “{value}” to the client, although no replica has confirmed the write.
        AcknowledgeAlone { index: Index, value: Option<Value> } Notable "log shipping",
        /// {me} acknowledges “{value}” to the client after receiving confirmation from {copies} replicas.
        Acknowledge { index: Index, value: Option<Value>, copies: u32 } Notable "log shipping",
        /// {me} stops waiting for “{value}” to be replicated. The client does not know whether the write
        /// succeeded.
        GiveUp { index: Index, value: Option<Value> } Notable "log shipping",
        /// {me} replies to the read with its locally stored value ({value}).
        Read { value: Option<Value> } Step "log shipping",
        /// {me} does not accept writes, so it redirects the client to the last known primary ({to}).
        Redirect { to: Option<NodeId> } Step "log shipping",
        /// {me} rejects the request because it is not accepting writes.
        ReadOnly {} Step "log shipping",
        /// {me} asks {primary} for the entries after index {last}.
        AskForMore { primary: NodeId, last: Index } Routine "log shipping",
        /// {me} learns that {from} has replicated the log up to index {upto}.
        CountCopy { from: NodeId, upto: Index } Routine "log shipping",
        /// {me} does not have {from}'s last entry, so it replies that their logs have diverged.
        TellDiverged { from: NodeId } Step "log shipping",
        /// {me} copies {count} entries from {primary}, starting at index {first}.
        Copy { first: Index, count: u32, primary: NodeId } Step "log shipping",
        /// {me} receives a message from {primary} but has nothing to append.
        NothingNew { primary: NodeId } Routine "log shipping",
        /// {me} discards its log entries from index {from} onwards.
        Discard { from: Index } Notable "log shipping",
        /// {me} keeps its entries from index {from} onwards, although {primary} does not have them. These are
        /// called errant transactions.
        KeepErrant { from: Index, primary: NodeId } Notable "MySQL manual, GTID auto-positioning",
        /// The process on {me} has died, so its connections are reset.
        Killed {} Routine "TCP",
        /// {me} detects that its connection to {from} has closed.
        Closed { from: NodeId } Step "TCP",
        /// {me} flushes its log up to index {last}.
        Flush { last: Index } Routine "log shipping",
        /// {me} ignores {from}'s message because it is stale or does not apply to its current role.
        Late { from: NodeId } Routine "log shipping",
        /// {me} ignores a timer that does not apply to its current role.
        IgnoredTimer {} Routine "log shipping",
        /// {me} rejects the request because it only supports reads and writes.
        IgnoredRequest {} Step "log shipping",
    }
}
