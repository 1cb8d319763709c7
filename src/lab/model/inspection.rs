//! The observable state of a node, which the checkers read after every event and the diagram reads on every frame.

use super::{
    Arg, Ballot, Command, Entry, Index, Key, LocalTime, Log, NodeId, NodeSet, RequestId, SignedVote,
    StoredRegister, Text, Transaction, Value, Version, Witness,
};
use std::collections::BTreeMap;

/// A borrowed, protocol-independent view of a node's state, for the checkers and the diagram.
#[derive(Clone, Copy, Debug, Default)]
pub struct Inspection<'a> {
    /// The node's role, as an index into the protocol's `roles`.
    pub role: u8,
    /// The node's term or packed ballot, or 0 if it has none yet.
    pub epoch: u32,
    /// Whether the node claims to be the sole leader of `epoch`.
    pub leads: bool,
    /// Whether the votes that the node is collecting are non-binding, as in a pre-vote.
    pub is_polling: bool,
    /// The node's log, or `None` if the protocol has no log.
    pub log: Option<&'a Log>,
    /// The entries that follow a gap at the end of the log, in protocols that fill slots out of order. This never
    /// includes the slot immediately after the log.
    pub beyond: Option<&'a BTreeMap<Index, Entry>>,
    /// The highest log index that the node knows to be committed.
    pub commit: Index,
    /// The highest ballot that an acceptor has promised.
    pub promised: Option<Ballot>,
    /// The ballot and command that an acceptor accepted most recently.
    pub accepted: Option<(Ballot, Command)>,
    /// The current ballot and command of a proposer that is in phase 2.
    pub proposed: Option<(Ballot, Command)>,
    /// The command that a single-decree protocol has decided, as far as this node knows.
    pub decided: Option<Command>,
    /// The lock that a lock client is waiting for.
    pub waits: Option<Key>,
    /// The lease that a lock client believes it holds.
    pub lease: Option<Lease>,
    /// The most recently allowed access, if this node is the resource that the locks protect.
    pub access: Option<ResourceAccess>,
    /// The node's stored versions, sorted by key and event, in protocols that keep several versions of a key.
    pub versions: &'a [Version],
    /// The versions stored for hinted handoff, each with its intended node.
    pub hints: &'a [(NodeId, Version)],
    /// The number of concurrent versions that the node has discarded under last-write-wins.
    pub overruled: u32,
    /// The node's current value in billionths, in protocols whose nodes converge on a number.
    pub level: Option<i64>,
    /// The node's contribution to the sum of all nodes' values, in protocols that must conserve this sum.
    pub mass: Option<Mass>,
    /// The in-doubt transactions, which the node has prepared but whose outcome it does not know.
    pub transactions: &'a [Transaction],
    /// The nodes that replicate this node's shard together, itself included; empty if no shard is replicated.
    pub group: NodeSet,
    /// The members of the node's last primary component (the one for `epoch`), except those known to have left. It
    /// is empty in protocols with fixed quorums.
    pub component: NodeSet,
    /// The registers of the node's shard, if any, sorted by key.
    pub stored: &'a [StoredRegister],
    /// The transactions that the node advanced in its last step because it suspected that another node had failed.
    pub suspected: &'a [Ballot],
    /// The votes that the node has signed recently, in order, in Byzantine fault-tolerant protocols.
    pub signed: &'a [SignedVote],
    /// The last vote that the node considered to have a quorum, and its signers.
    pub certificate: Option<&'a (SignedVote, NodeSet)>,
    /// The number of errant entries, which the node keeps outside its log although its primary lacks them.
    #[doc(hidden)]
    pub errant_entry_count: u32,
    /// The primary that the node replicates from.
    #[doc(hidden)]
    pub upstream: Option<NodeId>,
    /// Whether an operator promoted the node without notifying the controllers, which may undo the promotion.
    #[doc(hidden)]
    pub is_provisional_primary: bool,
    /// The MVCC writes and snapshot reads of the node's last step.
    #[doc(hidden)]
    pub mvcc_events: &'a [super::mvcc::MvccEvent],
    /// The bug that stopped the node, such as a panic. This is set by the code that hosts the protocol, not by the
    /// protocol itself.
    pub defect: Option<&'a Witness>,
}

/// A node's contribution to a sum that all nodes together must preserve.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Mass {
    /// The node's share of the conserved sum, in billionths. It is the node's current amount, plus everything sent,
    /// minus everything received.
    pub held: i64,
    /// The node's share of the conserved total weight, in billionths. It is the node's current weight, plus all
    /// weight sent, minus all weight received.
    pub weight: i64,
    /// The number of the node's lost messages that may have changed the sum.
    pub missed: u32,
}

impl Mass {
    /// The fixed-point representation of 1. All amounts are in billionths.
    pub const UNIT: i64 = 1_000_000_000;
}

/// A version of a register, as a replica holds it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct RegisterVersion {
    /// The key of the register.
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
    /// Returns the node's entry at `index`, whether it is in the log or follows a gap.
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
    /// The key of the leased lock.
    pub key: Key,
    /// The fencing token of the grant.
    pub token: u32,
    /// The end of the lease, on the node's own clock.
    pub until: LocalTime,
    /// Whether the node has noticed that the lease has expired, which it only does when it reads its clock.
    pub over: bool,
    /// The number of writes that the node has sent under this lease.
    pub writes: u32,
}

impl Lease {
    /// Whether the lease is still valid when the node's clock shows `now`.
    #[must_use]
    pub(crate) fn lasts(&self, now: LocalTime) -> bool {
        !self.over && now < self.until
    }
}

/// A successful access by a lock client to the resource that the lock protects.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct ResourceAccess {
    /// The number of accesses so far, this one included.
    pub count: u32,
    /// The register that was accessed; the lock that protects it has the same name.
    pub key: Key,
    /// The client node.
    pub by: NodeId,
    /// The client's fencing token.
    pub token: u32,
    /// Whether the access was a write.
    pub writes: bool,
}

/// The votes that a node has collected towards a quorum. They are drawn as a ring around the node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct QuorumProgress {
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
pub struct InspectorField {
    /// The field's label in the node inspector.
    pub name: Text,
    /// The value shown.
    pub value: Arg,
    /// Whether the value survives a crash.
    pub durable: bool,
}
