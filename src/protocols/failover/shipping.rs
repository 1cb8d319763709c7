//! The messages, timers and rules that all systems share.

use crate::model::declare::{messages, reasons, timers, variants};
use crate::model::{self, Ballot, Entry, EntryId, Fact, Forge, Forgery, Index, NodeId, Value};

variants! {
    /// A message between a primary and a replica.
    pub enum Message {
        /// A replica says what it holds, and asks for more.
        Fetch {
            /// The latest epoch that the replica has heard of.
            epoch: Ballot,
            /// The number of its connection.
            connection: u32,
            /// Its last entry.
            last: EntryId,
            /// The fingerprint of its log.
            chain: u64,
            /// Whether it has waited in vain, so that what was shipped after `last` is lost.
            is_idle: bool,
        },
        /// The primary ships entries; without any it is a ping.
        Ship {
            /// The primary's epoch.
            epoch: Ballot,
            /// The number of the replica's connection.
            connection: u32,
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
            connection: u32,
            /// The primary's last entry of that entry's epoch, or of an earlier one.
            end: EntryId,
        },
        /// The sender's process is gone, and its connection closed.
        Reset {
            /// The sender's epoch.
            epoch: Ballot,
            /// The number of the connection.
            connection: u32,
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
        Fetch "fetch" Hidden,
        /// A write has waited for its copies for as long as it may.
        Expire "wait timer" Shown,
    }
}

reasons! {
    /// Why a node acts, in any of the systems.
    pub enum Shared {
        /// {me} starts; its log ends at {last}.
        Start { last: Index } Routine "log shipping",
        /// {me} takes writes from now on. Its log ends at {last}.
        Lead { last: Index } Notable "log shipping",
        /// {me} copies the log of {primary} from now on.
        Follow { primary: NodeId } Step "log shipping",
        /// {me} takes no more writes.
        Demote {} Notable "log shipping",
        /// {me} writes {value} to its log at {index}.
        Append { index: Index, value: Option<Value> } Step "log shipping",
        /// {me} tells the client “done” for {value}. No replica has confirmed it.
        AcknowledgeAlone { index: Index, value: Option<Value> } Notable "log shipping",
        /// {me} tells the client “done” for {value}. It has confirmation from {copies} replicas.
        Acknowledge { index: Index, value: Option<Value>, copies: u32 } Notable "log shipping",
        /// {me} stops waiting for copies of {value}. The client does not learn whether it is written.
        GiveUp { index: Index, value: Option<Value> } Notable "log shipping",
        /// {me} answers with what it has: {value}.
        Read { value: Option<Value> } Step "log shipping",
        /// {me} takes no writes, and sends the client to {to}.
        Redirect { to: Option<NodeId> } Step "log shipping",
        /// {me} takes no writes, and refuses.
        ReadOnly {} Step "log shipping",
        /// {me} asks {primary} for what follows {last}.
        AskForMore { primary: NodeId, last: Index } Routine "log shipping",
        /// {me} hears that {from} has the log up to {upto}.
        CountCopy { from: NodeId, upto: Index } Routine "log shipping",
        /// {me} lacks the last entry of {from}, and tells it so.
        TellDiverged { from: NodeId } Step "log shipping",
        /// {me} copies from {primary}, from {first} on (entries: {count}).
        Copy { first: Index, count: u32, primary: NodeId } Step "log shipping",
        /// {me} hears from {primary}, and gets nothing new that it can append.
        NothingNew { primary: NodeId } Routine "log shipping",
        /// {me} discards its log from entry {from} on.
        Discard { from: Index } Notable "log shipping",
        /// {me} keeps its entries from {from} on, although {primary} lacks them: they are errant.
        KeepErrant { from: Index, primary: NodeId } Notable "MySQL manual, GTID auto-positioning",
        /// {me} has lost its process, and its connections are reset.
        Killed {} Routine "TCP",
        /// {me} finds its connection to {from} closed.
        Closed { from: NodeId } Step "TCP",
        /// {me} flushes its log up to {last}.
        Flush { last: Index } Routine "log shipping",
        /// {me} ignores {from}'s message: it is late, or not for its present role.
        Late { from: NodeId } Routine "log shipping",
        /// {me} has no use for this timer in its present role.
        IgnoredTimer {} Routine "log shipping",
        /// {me} keeps registers: a client may read or write, nothing else.
        IgnoredRequest {} Step "log shipping",
    }
}
