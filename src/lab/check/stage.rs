//! A fake cluster and other fixtures for testing properties.

use super::ProgressRequirements;
use crate::model::{
    ArgKind, Ballot, ClientId, Command, Entry, EpochSpec, Index, Inspection, Key, Lease, LocalTime, Log,
    NodeId, NodeSet, Op, PhaseSpec, RegisterVersion, RequestId, ResourceAccess, StoredRegister, Term, Time,
    Transaction, TransactionStage, Value,
};
use crate::quorum::Rule;
use crate::sim::{Nodes, ObservedStep};

/// The progress requirements of a test protocol with an election phase and a commit phase.
pub const TEST_REQUIREMENTS: ProgressRequirements = ProgressRequirements {
    phases: &[0, 1],
    phase_specs: &[
        PhaseSpec { id: "elect", name: text!("Elect") },
        PhaseSpec { id: "commit", name: text!("Commit") },
    ],
    epoch: EpochSpec { name: text!("term"), kind: ArgKind::Number },
    torn: None,
};

/// A cluster for tests, in which the state of each node is set directly.
pub struct FakeCluster {
    rule: Rule,
    nodes: Vec<FakeNode>,
    /// The number of resource accesses that are on disk, or `None` if all of them are.
    pub durable: Option<u32>,
    /// The quorum rule that has replaced the initial one, if any.
    pub later: Option<Rule>,
    /// The node that is cut off from the others.
    pub alone: Option<NodeId>,
}

#[derive(Clone, Default)]
struct FakeNode {
    epoch: u32,
    is_leader: bool,
    log: Log,
    commit_index: u32,
    awaited_lock: Option<Key>,
    lease: Option<Lease>,
    last_access: Option<ResourceAccess>,
    last_persisted_register: Option<RegisterVersion>,
    transactions: Vec<Transaction>,
    shard_registers: Vec<StoredRegister>,
    suspected_transactions: Vec<Ballot>,
    replication_group: NodeSet,
}

/// A command that writes a value.
#[must_use]
pub fn command(value: u32) -> Command {
    let request = RequestId { client: ClientId(0), seq: value + 1 };
    Command { request, op: Op::Write { key: Key(0), value: Value(value) } }
}

/// Creates a log entry in `term` that writes `value`.
#[must_use]
pub fn entry(term: u32, value: u32) -> Entry {
    Entry { term: Term(term), command: command(value) }
}

/// Creates an unexpired lease on the lock `x`.
#[must_use]
pub const fn lease(token: u32) -> Option<Lease> {
    Some(Lease { key: Key(0), token, until: LocalTime(9), over: false, writes: 0 })
}

impl FakeCluster {
    /// A cluster of nodes that are all up, with empty logs.
    #[must_use]
    pub fn new(weights: &[u8], thresholds: &[u32]) -> Self {
        Self {
            rule: Rule::new(weights, thresholds),
            nodes: vec![FakeNode::default(); weights.len()],
            durable: None,
            later: None,
            alone: None,
        }
    }

    /// Sets the replication group (shard) that a node belongs to.
    pub fn group(&mut self, node: u8, group: &[u8]) {
        self.nodes[usize::from(node)].replication_group = group.iter().map(|node| NodeId(*node)).collect();
    }

    /// Makes a node the leader of an epoch.
    pub fn leads(&mut self, node: u8, epoch: u32) {
        self.role(node, epoch, true);
    }

    /// Sets a node's epoch, and whether it leads.
    pub fn role(&mut self, node: u8, epoch: u32, leads: bool) {
        let fake = &mut self.nodes[usize::from(node)];
        (fake.epoch, fake.is_leader) = (epoch, leads);
    }

    /// Compacts a node's log up to and including an index.
    pub fn compact(&mut self, node: u8, through: u32) {
        self.nodes[usize::from(node)].log.compact(Index(through));
    }

    /// Sets a node's log to entries with the given terms. Each entry writes its term number as its value.
    pub fn log(&mut self, node: u8, terms: &[u32]) {
        let entries = terms.iter().map(|term| entry(*term, *term));
        self.nodes[usize::from(node)].log = entries.collect();
    }

    /// Sets a node's log to these entries, each with its term and value.
    pub fn entries(&mut self, node: u8, entries: &[(u32, u32)]) {
        let entries = entries.iter().map(|(term, value)| entry(*term, *value));
        self.nodes[usize::from(node)].log = entries.collect();
    }

    /// Sets a node's commit index.
    pub fn commit(&mut self, node: u8, index: u32) {
        self.nodes[usize::from(node)].commit_index = index;
    }

    /// Sets the lock that a node waits for.
    pub fn waits(&mut self, node: u8, key: Option<Key>) {
        self.nodes[usize::from(node)].awaited_lock = key;
    }

    /// Sets the lease that a node holds.
    pub fn lease(&mut self, node: u8, lease: Option<Lease>) {
        self.nodes[usize::from(node)].lease = lease;
    }

    /// Sets the last access to the resource that a node stores.
    pub fn access(&mut self, node: u8, access: ResourceAccess) {
        self.nodes[usize::from(node)].last_access = Some(access);
    }

    /// Sets the register that was written last to a node's disk.
    pub fn holds(&mut self, node: u8, held: RegisterVersion) {
        self.nodes[usize::from(node)].last_persisted_register = Some(held);
    }

    /// Makes a node prepared for a transaction with these participants.
    pub fn prepares(&mut self, node: u8, id: Ballot, parties: NodeSet) {
        let prepared = Transaction {
            id,
            command: command(id.bits()),
            parties,
            coordinator: id.node(),
            stage: TransactionStage::Prepared,
            keys: [None; 2],
            mine: false,
        };
        self.nodes[usize::from(node)].transactions = vec![prepared];
    }

    /// Sets the transactions that a node has advanced because it suspects a failure.
    pub fn suspects(&mut self, node: u8, about: &[Ballot]) {
        self.nodes[usize::from(node)].suspected_transactions = about.to_vec();
    }

    /// Sets the registers of a node's shard.
    pub fn stores(&mut self, node: u8, stored: &[StoredRegister]) {
        self.nodes[usize::from(node)].shard_registers = stored.to_vec();
    }

    /// A step at time 0 in which a node decides these slots.
    #[must_use]
    pub fn step<'a>(&self, node: u8, decided: &'a [(Index, Entry)]) -> ObservedStep<'a> {
        ObservedStep { at: Time(0), event: 0, node: NodeId(node), decided, requested: &[], booted: false }
    }
}

impl Nodes for FakeCluster {
    fn count(&self) -> usize {
        self.nodes.len()
    }
    fn inspect(&self, node: NodeId) -> Inspection<'_> {
        let FakeNode {
            epoch,
            is_leader,
            log,
            commit_index,
            awaited_lock,
            lease,
            last_access,
            replication_group,
            last_persisted_register: _,
            transactions,
            shard_registers: stored,
            suspected_transactions: suspected,
        } = &self.nodes[node.index()];
        Inspection {
            epoch: *epoch,
            leads: *is_leader,
            log: Some(log),
            commit: Index(*commit_index),
            waits: *awaited_lock,
            lease: *lease,
            group: *replication_group,
            access: *last_access,
            transactions,
            stored,
            suspected,
            ..Inspection::default()
        }
    }
    fn accepted(&self, _node: NodeId) -> Option<(Ballot, Command)> {
        None
    }
    fn held(&self, node: NodeId) -> Option<RegisterVersion> {
        self.nodes[node.index()].last_persisted_register
    }
    fn accesses(&self, node: NodeId) -> u32 {
        let all = self.nodes[node.index()].last_access.map_or(0, |access| access.count);
        self.durable.map_or(all, |durable| durable.min(all))
    }
    fn up(&self) -> NodeSet {
        NodeSet::full(self.nodes.len())
    }
    fn in_touch(&self, node: NodeId) -> NodeSet {
        let alone = self.alone.map_or(NodeSet::EMPTY, NodeSet::only);
        if alone.contains(node) { alone } else { self.up().minus(alone) }
    }
    fn rule(&self) -> &Rule {
        &self.rule
    }
    fn rules(&self) -> Vec<Rule> {
        [&self.rule].into_iter().chain(&self.later).cloned().collect()
    }
}
