//! The work of a client under a lock, and the work of the storage that the clients share. Both are the same
//! for all ways of granting locks.
//!
//! Clients and the storage are nodes, so that they can be paused, cut off and crashed like any other node.
//! Nodes of weight 0 are no lock servers: the last of them is the storage, the others are clients. If no node
//! of weight 0 is left for a part, lock servers take it too: the last node is then also the storage, and all
//! others are also clients.
//!
//! A client gets a request to write. It takes the lock, reads, works for a while, writes with the token of
//! its grant, and gives the lock back. Reads need no lock.

crate::model::translations!(crate::locking);

pub mod messages;
pub(crate) mod picture;
pub(crate) mod rounds;
mod section;
mod spec;
mod storage;
mod why;

pub use messages::Message;
pub use picture::{cells, fields};
pub use section::{Hold, Section, Then, ignore};
pub use spec::{RETRY, Role, SERVER, Timer, WORK};
pub use storage::Storage;
pub use why::Why;

use crate::machines::Kv;
use crate::model::{
    self, Access, Command, Effect, Key, NodeId, NodeSet, Outcome, Protocol, RequestId, Settings, Setup,
    SpanRange, Spec, Turn,
};
use crate::quorum::Rule;
use crate::sent_on::SentOn;
use std::collections::BTreeMap;

/// The parts of the nodes.
#[derive(Clone, Debug)]
pub struct Crew {
    /// The nodes that grant locks.
    pub servers: NodeSet,
    /// The nodes that take locks.
    pub clients: NodeSet,
    /// The node that the locks protect.
    pub storage: NodeId,
}

impl Crew {
    /// Whether each node has one part only.
    fn is_apart(&self) -> bool {
        self.servers.and(self.clients.or(NodeSet::only(self.storage))).is_empty() && !self.servers.is_empty()
    }

    /// The parts of the nodes that follow from their weights.
    #[must_use]
    pub fn of(weights: &[u8]) -> Self {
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
        // In a cluster of one node, this node has all parts.
        Self { servers: of(true), clients: if clients.is_empty() { all } else { clients }, storage }
    }
}

/// Everything fixed for a run about clients and the storage.
#[derive(Clone, Debug)]
pub struct Terms {
    /// The parts of the nodes.
    pub crew: Crew,
    /// How long a client works under the lock.
    pub work: SpanRange,
    /// How long a client waits before it repeats a request to a server or to the storage.
    pub retry: SpanRange,
    /// Whether the storage refuses a token below the highest that it has seen.
    pub fencing: bool,
    /// For a flaw: whether a client that gets no answer sends its write again although its lease is over.
    pub late_writes: bool,
}

impl Terms {
    /// Takes the times from the settings [`WORK`] and [`RETRY`].
    #[must_use]
    pub fn new(weights: &[u8], settings: &Settings, fencing: bool) -> Self {
        let (work, retry) = (settings.range(WORK.id), settings.range(RETRY.id));
        Self { crew: Crew::of(weights), work, retry, fencing, late_writes: false }
    }
}

/// The weights and thresholds by which locks are granted. If a user gives a weight to a node that is no lock
/// server, this weight does not count, and does not raise the usual threshold.
#[must_use]
pub fn granting(spec: &Spec, setup: &Setup<'_>) -> Rule {
    let servers = Crew::of(setup.dealt()).servers;
    let weight = |(node, weight): (NodeId, &u8)| if servers.contains(node) { *weight } else { 0 };
    let weights: Vec<u8> = NodeId::all(setup.rule.nodes()).zip(setup.rule.weights()).map(weight).collect();
    let usual = spec.usual(setup.rule.weights()).into_iter().zip(spec.usual(&weights));
    let thresholds = setup.rule.thresholds().into_iter().zip(usual);
    let thresholds = thresholds.map(|(set, (of_all, own))| if set == of_all { own } else { set });
    Rule::new(&weights, &thresholds.collect::<Vec<u32>>()).with(setup.rule.others().to_vec())
}

/// How long a client may keep a lock that it can prolong, in µs, until other clients hear that it is free.
#[must_use]
pub fn turn(setup: &Setup<'_>) -> u64 {
    let (work, retry) = (setup.settings.range(WORK.id), setup.settings.range(RETRY.id));
    u64::from(section::UNDER_ONE_GRANT) * work.most.0 + retry.most.0
}

/// How long a client may have to wait for a lock for which several clients compete: the order is random, and
/// some clients may get the lock several times before this one does.
#[must_use]
pub fn turns(setup: &Setup<'_>) -> u64 {
    6 * Crew::of(setup.dealt()).clients.len() as u64 * turn(setup)
}

/// The state of a client, of a lock server without a log, and of the storage that survives a crash.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Disk {
    /// The number of the client's last request to servers. Each number is used only once.
    pub seq: u32,
    /// The values in the storage, and the requests that it has carried out.
    pub store: Kv,
    /// The highest token that the storage has seen, for each lock.
    pub highest: BTreeMap<Key, u32>,
    /// The last access that the storage has allowed.
    pub access: Option<Access>,
}

/// One write to this disk.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Put {
    /// A client uses its next request number.
    Seq(u32),
    /// The storage allows an access.
    Access(Access),
    /// The storage allows an access that writes, and carries out its command.
    Store(Access, Command),
}

impl Disk {
    /// Carries out a write.
    pub fn apply(&mut self, put: &Put) {
        match *put {
            Put::Seq(seq) => self.seq = seq,
            Put::Access(access) => self.note(access),
            Put::Store(access, command) => {
                self.note(access);
                self.store.apply(&command);
            }
        }
    }

    /// The number of accesses that the storage has allowed.
    #[must_use]
    pub fn accesses(&self) -> u32 {
        self.access.map_or(0, |access| access.count)
    }

    fn note(&mut self, access: Access) {
        let highest = self.highest.entry(access.key).or_default();
        *highest = access.token.max(*highest);
        self.access = Some(access);
    }
}

/// A protocol that has clients and a storage.
pub trait Locking: Protocol {
    /// Converts a message of clients and storage into one of the protocol.
    fn say(message: Message) -> Self::Message;
    /// Converts a timer of clients into one of the protocol.
    fn time(timer: Timer) -> Self::Timer;
    /// Converts a write of clients and storage into one of the protocol.
    fn note(put: Put) -> <Self::Durable as model::Durable>::Write;
    /// Whether tokens of different clients have an order.
    const ORDERED: bool;
    /// Called when the storage has carried out a command.
    fn stored(_disk: &Disk, _command: Command, _turn: &mut Turn<'_, Self>) {}
}

/// Writes to a node's own copy and to its disk.
pub fn write<P: Locking>(disk: &mut Disk, put: Put, turn: &mut Turn<'_, P>) {
    disk.apply(&put);
    turn.out.push(Effect::Persist(P::note(put)));
}

/// Redirects a request that reaches a node that is no client to a client. If the request comes again, it is
/// redirected to another one.
pub fn redirect<P: Locking>(
    sent_on: &mut SentOn<u32>,
    crew: &Crew,

    request: RequestId,
    turn: &mut Turn<'_, P>,
) {
    let first = crew.clients.iter().nth(turn.me.index() % crew.clients.len().max(1));
    let to = sent_on.name(request, turn.now, crew.clients, first);
    turn.because(Why::NameClient { to });
    turn.reply(request, Outcome::Redirect(to));
}
