//! The visible state of a node: read by checkers after every event and by the picture at every frame.

use super::{
    Arg, Ballot, Command, Entry, Index, Key, LocalTime, Log, NodeId, NodeSet, RequestId, SignedVote, Stored,
    Text, Transaction, Value, Version, Witness,
};
use std::collections::BTreeMap;

/// A node's state as checkers and the picture see it: borrowed, and the same for all protocols.
#[derive(Clone, Copy, Debug, Default)]
pub struct Inspection<'a> {
    /// Its role: an index into the protocol's `roles`.
    pub role: u8,
    /// Its term or ballot (packed); 0 before the first.
    pub epoch: u32,
    /// Whether it claims to be the one leader of that epoch.
    pub leads: bool,
    /// Whether it only asks if it would get the votes that it gathers, as in a pre-vote.
    pub is_polling: bool,
    /// Its log; `None` if the protocol keeps none.
    pub log: Option<&'a Log>,
    /// The entries that it holds after the end of its log, by index, in protocols that fill slots in any
    /// order. The slot right after the log is never among them.
    pub beyond: Option<&'a BTreeMap<Index, Entry>>,
    /// The last log index that it knows to be committed.
    pub commit: Index,
    /// The highest ballot that it has promised, if it is an acceptor.
    pub promised: Option<Ballot>,
    /// The command that it accepted last, with its ballot, if it is an acceptor.
    pub accepted: Option<(Ballot, Command)>,
    /// The command that it proposes in its present ballot, if it is a proposer in phase 2.
    pub proposed: Option<(Ballot, Command)>,
    /// The command that a single-decree protocol has decided, as far as this node knows.
    pub decided: Option<Command>,
    /// The lock that it waits for, if it is a client of locks.
    pub waits: Option<Key>,
    /// The lease that it believes it holds, if it is a client of locks.
    pub lease: Option<Lease>,
    /// The last access that it has allowed, if it is the resource that locks protect.
    pub access: Option<Access>,
    /// The versions that it keeps, ordered by key and event, in protocols that keep several versions of a
    /// key.
    pub versions: &'a [Version],
    /// Versions that it keeps for other nodes until it can hand them over, each with the node it is meant
    /// for.
    pub hints: &'a [(NodeId, Version)],
    /// The number of versions it has dropped in favour of one with a later clock time, though they were
    /// concurrent.
    pub overruled: u32,
    /// The number that it holds, in billionths, in protocols whose nodes agree on a number.
    pub level: Option<i64>,
    /// Its contribution to the sum of all nodes' numbers, in protocols that must preserve this sum.
    pub mass: Option<Mass>,
    /// Transactions for which it is prepared and whose outcome it does not know.
    pub transactions: &'a [Transaction],
    /// The nodes that replicate this node's shard together, itself included; empty if no shard is replicated.
    pub group: NodeSet,
    /// The members of its last primary component, that of `epoch`, without those that it knows to have left; empty
    /// in protocols with fixed quorums.
    pub component: NodeSet,
    /// The registers of its shard, in order; empty if it keeps none.
    pub stored: &'a [Stored],
    /// The transactions that it advanced in its last step because it suspected a node of having failed.
    pub suspected: &'a [Ballot],
    /// The votes that it has signed lately, in order, in protocols that tolerate liars.
    pub signed: &'a [SignedVote],
    /// The last votes that it has taken for a quorum, with their signers.
    pub certificate: Option<&'a (SignedVote, NodeSet)>,
    /// The number of entries that it keeps outside its log, although its primary lacks them.
    #[doc(hidden)]
    pub errant: u32,
    /// The primary that it replicates from.
    #[doc(hidden)]
    pub upstream: Option<NodeId>,
    /// Whether an operator promoted it without notifying the controllers, which may undo the promotion.
    #[doc(hidden)]
    pub is_provisional: bool,
    /// What it has done with versions and snapshots in its last step.
    #[doc(hidden)]
    pub mvcc: &'a [super::mvcc::Event],
    /// The defect in its code that has stopped it, such as a panic. Protocols leave this to their host.
    pub defect: Option<&'a Witness>,
}

/// A node's contribution to a sum that all nodes together must preserve.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Mass {
    /// The amount it has put into the sum, in billionths: what it holds, plus all it has sent, minus all it
    /// has received.
    pub held: i64,
    /// The weight it has put in, counted in the same way, in billionths.
    pub weight: i64,
    /// The number of messages it has lost so far that may have changed the sum.
    pub missed: u32,
}

impl Mass {
    /// The number 1 in billionths: the factor of these fixed-point numbers.
    pub const UNIT: i64 = 1_000_000_000;
}

/// A version of a register, as a replica holds it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Held {
    /// The register.
    pub key: Key,
    /// The ballot or tag under which this version was written.
    pub version: Ballot,
    /// The version that this one was derived from, if it is a change of another.
    pub from: Ballot,
    /// The request that wrote the value; its `seq` is 0 if nobody has written yet.
    pub by: RequestId,
    /// The value; `None` if it was never written.
    pub value: Option<Value>,
}

impl Inspection<'_> {
    /// The entry that the node holds at an index, in its log or after a gap.
    #[must_use]
    pub fn held(&self, index: Index) -> Option<Entry> {
        let log = self.log.and_then(|log| log.get(index));
        log.or_else(|| self.beyond.and_then(|beyond| beyond.get(&index))).copied()
    }

    /// The last index at which the node holds an entry; 0 if there is none.
    #[must_use]
    pub fn last_held(&self) -> Index {
        let beyond = self.beyond.and_then(|beyond| beyond.last_key_value());
        beyond.map_or_else(|| self.log.map_or(Index(0), Log::last_index), |(index, _)| *index)
    }
}

/// A lease of a lock that a node believes it holds.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Lease {
    /// The lock.
    pub key: Key,
    /// The number of the grant: its fencing token.
    pub token: u32,
    /// The end of the lease, on the node's own clock.
    pub until: LocalTime,
    /// Whether the node has noticed that the lease is over. It may be over before the node looks at its
    /// clock.
    pub over: bool,
    /// The number of writes that the node has sent under this lease.
    pub writes: u32,
}

impl Lease {
    /// Whether the lease is still valid when the node's clock shows `now`.
    #[must_use]
    pub fn lasts(&self, now: LocalTime) -> bool {
        !self.over && now < self.until
    }
}

/// An access to the resource that a lock protects: a client that came with a grant was let in.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Access {
    /// The number of accesses so far, this one included.
    pub count: u32,
    /// The register that was accessed; the lock that protects it has the same name.
    pub key: Key,
    /// The client node.
    pub by: NodeId,
    /// The number of the client's grant.
    pub token: u32,
    /// Whether the access was a write.
    pub writes: bool,
}

/// The votes for a quorum that a node is gathering, drawn as a ring around it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Gathering {
    /// The phase that needs the quorum: an index into the protocol's `phases`.
    pub phase: u8,
    /// The term or ballot (packed) that the votes are for.
    pub epoch: u32,
    /// The nodes that have said yes.
    pub yes: NodeSet,
    /// The nodes that have said no.
    pub no: NodeSet,
}

/// A line of a node's state in the inspector.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Field {
    /// The label.
    pub name: Text,
    /// The value shown.
    pub value: Arg,
    /// Whether the value survives a crash.
    pub durable: bool,
}
