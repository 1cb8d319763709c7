//! The client's critical section and the shared storage server, which are the same in all lock protocols.
//!
//! Clients and the storage server are nodes, so they can be paused, partitioned and crashed. Nodes with a non-zero
//! weight are lock servers. The last node of weight 0 is the storage server, and the other nodes of weight 0 are
//! clients. If there are too few of these, lock servers fill the missing roles: the last node also acts as the
//! storage server, and all others also act as clients.
//!
//! To execute a write request, a client acquires the lock, reads, works for a while, writes with its grant's token
//! and releases the lock. Reads need no lock.

crate::model::translations!(crate::locking);

pub mod messages;
pub(crate) mod picture;
pub(crate) mod rounds;
mod section;
mod spec;
mod storage;
mod why;

pub use messages::Message;
pub(crate) use picture::{cells, fields};
pub(crate) use section::{CriticalSection, HeldLease, LockActions, ignore};
pub(crate) use spec::SERVER_ROLE_OFFSET;
pub use spec::{RETRY, Role, Timer, WORK};
pub use storage::Storage;
pub use why::Why;

use crate::machines::Kv;
use crate::model::{
    self, Command, Effect, Key, NodeId, NodeSet, Outcome, Protocol, RequestId, ResourceAccess, Settings,
    Setup, SpanRange, Spec, StepContext,
};
use crate::quorum::Rule;
use crate::redirects::RedirectTracker;
use std::collections::BTreeMap;

/// The assignment of nodes to the lock server, client and storage roles.
#[derive(Clone, Debug)]
pub(crate) struct LockNodeRoles {
    /// The nodes that grant locks.
    pub servers: NodeSet,
    /// The nodes that take locks.
    pub clients: NodeSet,
    /// The storage server, which is the shared resource that the locks protect.
    pub storage: NodeId,
}

impl LockNodeRoles {
    /// Returns whether there are lock servers and none of them has another role.
    fn has_dedicated_servers(&self) -> bool {
        self.servers.and(self.clients.or(NodeSet::only(self.storage))).is_empty() && !self.servers.is_empty()
    }

    /// Returns the clients that have no other role. Real ones keep nothing on disk, so a stall must not stop them.
    pub(crate) const fn dedicated_clients(&self) -> NodeSet {
        self.clients.minus(self.servers).minus(NodeSet::only(self.storage))
    }

    /// Assigns the roles based on the nodes' weights.
    #[must_use]
    pub(crate) fn of(weights: &[u8]) -> Self {
        let all = NodeSet::full(weights.len());
        let of = |granting: bool| {
            let fits = move |node: &NodeId| (weights[node.index()] > 0) == granting;
            all.iter().filter(fits).collect::<NodeSet>()
        };
        let last = all.iter().last().unwrap_or(NodeId(0));
        let storage = of(false).iter().last().unwrap_or(last);
        let mut clients = of(false).minus(NodeSet::only(storage));
        if clients.is_empty() {
            clients = all.minus(NodeSet::only(storage));
        }
        // In a single-node cluster, that node has all roles.
        Self { servers: of(true), clients: if clients.is_empty() { all } else { clients }, storage }
    }
}

/// The configuration of the clients and the storage server.
#[derive(Clone, Debug)]
pub(crate) struct LockingConfig {
    /// Which nodes are the lock servers, the lock clients and the storage server.
    pub crew: LockNodeRoles,
    /// How long a client works under the lock.
    pub work: SpanRange,
    /// How long a client waits before it repeats a request to a server or to the storage.
    pub retry: SpanRange,
    /// Whether the storage refuses a token below the highest that it has seen.
    pub fencing: bool,
    /// Whether a client resends an unanswered write after its lease has expired, which is a flaw.
    pub late_writes: bool,
}

impl LockingConfig {
    /// Creates the configuration, with durations from the [`WORK`] and [`RETRY`] settings.
    #[must_use]
    pub(crate) fn new(weights: &[u8], settings: &Settings, fencing: bool) -> Self {
        let (work, retry) = (settings.range(WORK.id), settings.range(RETRY.id));
        Self { crew: LockNodeRoles::of(weights), work, retry, fencing, late_writes: false }
    }
}

/// Returns the quorum rule for granting locks. Any weight that the user gives to a node other than a lock server is
/// ignored, and does not raise the default threshold.
#[must_use]
pub(crate) fn grant_quorum_rule(spec: &Spec, setup: &Setup<'_>) -> Rule {
    let servers = LockNodeRoles::of(setup.placement_weights()).servers;
    let weight = |(node, weight): (NodeId, &u8)| if servers.contains(node) { *weight } else { 0 };
    let weights: Vec<u8> = NodeId::all(setup.rule.nodes()).zip(setup.rule.weights()).map(weight).collect();
    let usual =
        spec.default_thresholds(setup.rule.weights()).into_iter().zip(spec.default_thresholds(&weights));
    let thresholds = setup.rule.thresholds().into_iter().zip(usual);
    let thresholds = thresholds.map(|(set, (of_all, own))| if set == of_all { own } else { set });
    Rule::new(&weights, &thresholds.collect::<Vec<u32>>()).with(setup.rule.phase_exprs().to_vec())
}

/// Returns the longest time, in µs, for which a client can hold a renewable lock before other clients learn that it
/// is free.
#[must_use]
pub(crate) fn max_hold_time_us(setup: &Setup<'_>) -> u64 {
    let (work, retry) = (setup.settings.range(WORK.id), setup.settings.range(RETRY.id));
    u64::from(section::REQUESTS_PER_GRANT_MAX) * work.most.0 + retry.most.0
}

/// Returns how long a client may have to wait for a contended lock, in µs. The order is random, so other clients
/// may get the lock several times first.
#[must_use]
pub(crate) fn max_lock_wait_us(setup: &Setup<'_>) -> u64 {
    6 * LockNodeRoles::of(setup.placement_weights()).clients.len() as u64 * max_hold_time_us(setup)
}

/// The durable state of a lock client or the storage server.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Disk {
    /// The number of the client's last request to servers. Each number is used only once.
    pub seq: u32,
    /// The values in the storage, and the requests that it has carried out.
    pub store: Kv,
    /// The highest token that the storage has seen, for each lock.
    pub highest: BTreeMap<Key, u32>,
    /// The most recent read or write that the storage server has permitted to a lock holder.
    pub access: Option<ResourceAccess>,
}

/// A write to the durable state of a lock client or the storage server.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LockDiskWrite {
    /// Records the sequence number of a lock client's latest request, so that it is not reused after a crash.
    Seq(u32),
    /// Records that the storage server has let a lock holder read, and the fencing token that was used.
    Access(ResourceAccess),
    /// The storage server permits a write and executes its command.
    Store(ResourceAccess, Command),
}

impl Disk {
    /// Applies a write to the durable state.
    pub(crate) fn apply(&mut self, put: &LockDiskWrite) {
        match *put {
            LockDiskWrite::Seq(seq) => self.seq = seq,
            LockDiskWrite::Access(access) => self.record_access(access),
            LockDiskWrite::Store(access, command) => {
                self.record_access(access);
                self.store.apply(&command);
            }
        }
    }

    /// The number of accesses that the storage has allowed.
    #[must_use]
    pub(crate) fn accesses(&self) -> u32 {
        self.access.map_or(0, |access| access.count)
    }

    /// Returns the highest fencing token that the storage server has seen for any lock, or 0 if it has seen none.
    pub(crate) fn highest_token(&self) -> u32 {
        self.highest.values().copied().max().unwrap_or(0)
    }

    fn record_access(&mut self, access: ResourceAccess) {
        let highest = self.highest.entry(access.key).or_default();
        *highest = access.token.max(*highest);
        self.access = Some(access);
    }
}

/// A lock protocol that uses the shared client and storage server code.
pub trait Locking: Protocol {
    /// Wraps a shared locking message in the protocol's message type.
    fn say(message: Message) -> Self::Message;
    /// Wraps a client timer in the protocol's timer type.
    fn time(timer: Timer) -> Self::Timer;
    /// Wraps a client or storage write in the protocol's write type.
    fn note(put: LockDiskWrite) -> <Self::Durable as model::Durable>::Write;
    /// Whether tokens are ordered across clients, as fencing requires.
    const ORDERED: bool;
    /// Called when the storage has carried out a command.
    fn stored(_disk: &Disk, _command: Command, _ctx: &mut StepContext<'_, Self>) {}
}

/// Applies a write to the in-memory copy of the durable state and persists it.
pub fn write<P: Locking>(disk: &mut Disk, put: LockDiskWrite, ctx: &mut StepContext<'_, P>) {
    disk.apply(&put);
    ctx.out.push(Effect::Persist(P::note(put)));
}

/// Redirects a request to a lock client, for use by nodes that are not clients. A retry is redirected to a
/// different client.
pub(crate) fn redirect<P: Locking>(
    sent_on: &mut RedirectTracker<u32>,
    roles: &LockNodeRoles,

    request: RequestId,
    ctx: &mut StepContext<'_, P>,
) {
    let first = roles.clients.iter().nth(ctx.me.index() % roles.clients.len().max(1));
    let to = sent_on.redirect_target(request, ctx.now, roles.clients, first);
    ctx.because(Why::NameClient { to });
    ctx.reply(request, Outcome::Redirect(to));
}
