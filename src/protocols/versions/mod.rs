//! A store of versions, always writable: Dynamo's design.
//!
//! # Problem
//!
//! A shopping cart must accept new items whatever fails, even if two users see different carts for a while. A
//! consensus protocol would have to refuse one of them.
//!
//! # Idea
//!
//! Each key has *N* keepers, which are the next nodes on a ring. The default is three keepers, of which two
//! are enough to read and to write (§6). Any node accepts a request and coordinates it. A write is done when
//! keepers of weight *W* have it on disk; a read is answered when keepers of weight *R* have sent their
//! versions. Each version contains, in a *version vector*, the versions that its writer had seen. A new
//! version replaces these. Two versions whose writers did not see each other's are *siblings*, and a reader
//! gets both. A write after such a read replaces both.
//!
//! No version is lost on the way. If a keeper does not answer, another node stores the version with a *hint*,
//! and hands it over later (a *sloppy quorum*). A read repairs the copies that were behind. And keepers
//! compare their versions from time to time (*anti-entropy*).
//!
//! Nodes without votes can keep copies too (Gifford's *weak representatives*). They count for no quorum, but may be
//! nearer. A read then asks all copies for their versions, and the voters also for just the names of theirs. It is
//! answered as soon as a quorum has named its versions, and these, or later ones, have arrived from any copy.
//!
//! # Messages
//!
//! | message | from, to | says |
//! |---|---|---|
//! | `Get(k)`, `Got(k, versions)` | coordinator → keeper, back | which versions of k do you have? these |
//! | `Inquire(k)`, `Named(k, events)` | coordinator → keeper with votes, back | the same, without the values |
//! | `Put(version)`, `Stored` | coordinator → keeper, back | keep this version |
//! | `Put(version, for)`, `Stored` | coordinator → stand-in, back | keep this version for another node |
//! | `HandOff(version)` | stand-in → keeper | you have missed this version |
//! | `Repair(version)` | coordinator of a read → keeper | you were behind |
//! | `Digest(sums)`, `Differ(sums)`, `Sync(version)` | keeper ↔ keeper | are ours equal? these differ |
//!
//! A version is named by an event: the n-th write of this key that a node has accepted. This count is on disk
//! before the version leaves the node. A vector contains exactly the versions that were seen, including gaps.
//! (Dynamo's own vectors are only counts. With these, a write that has read nothing can seem to cover an
//! earlier write that the same node accepted; see dotted version vectors.) With last-writer-wins, a version
//! also has a timestamp: the clock of its coordinator, or slightly more than the latest timestamp that its
//! client had seen.
//!
//! With each answer, to a read and to a write, a client gets a *context*: the vector of all versions in the
//! answer (§4.4). A request carries all contexts of its key that the client had when it made the request, and
//! a write replaces exactly the versions in these contexts. An answer that is lost, or still on its way when
//! the client asks again, is not in the context. So versions from such an answer stay as siblings of the new
//! one, and nothing is lost.
//!
//! If a write is tried again at a node that has it, it is the same version. At a node that does not have it,
//! the write becomes a second version of the same value, and a reader gets the value only once. If the first
//! version turns up after the second was replaced, the value is there again: a write that was not answered
//! may still take effect later.
//!
//! # Invariants
//!
//! - Once there are no failures and no writes, all keepers of a key have the same versions.
//! - No acknowledged write is lost: some node has it, or a version whose writer had seen it. With
//!   last-writer-wins, a version with a later timestamp stands for the versions that it overrules; these are
//!   counted.
//! - The version vector of a key at a keeper only grows.
//!
//! The store is not linearizable, whatever R and W are. If R + W exceeds the weight of the keepers, a read
//! sees the last write, provided that no stand-in took the write or answered the read. Even then two
//! concurrent reads may disagree.
//!
//! # What keeps its promises
//!
//! - *An event* names one version. Its count is on disk before the version leaves, so that it is not used
//!   again after a restart.
//! - *`Stored`* leaves when the version is on disk, and names the version. A keeper that sends it twice, or
//!   late, counts once, for that version.
//! - *`Named`* leaves when the versions are on disk, and names the read, like `Got`: it was sent after the client
//!   asked, however late or often it arrives. A copy without votes only supplies values, and is never counted. This
//!   relies on an event naming one version, which a coordinator that has lost its disk cannot promise.
//! - *A hint* stays on disk until its owner has confirmed that it has the version.
//! - *A vector* is joined, never replaced: the result does not depend on the order in which versions arrive,
//!   or on how often.
//! - *A keeper* stays a keeper when a user edits the weights: these only determine how much its copy counts.
//!   If all keepers of a key have weight 0, the key has no value that counts, and its clients are told so: a
//!   read is refused, and the outcome of a write is unknown, because an earlier try may have been stored.
//!
//! # What is left out
//!
//! Changes of the ring, virtual nodes, Merkle trees (a digest has a checksum for each key), clean-up of old
//! entries in vectors, and a failure detector: a keeper that does not answer in time is taken to be down.
//! There is no deletion, and compare-and-set is refused, as it needs consensus.
//!
//! # References
//!
//! - G. DeCandia et al., *Dynamo: Amazon's Highly Available Key-value Store*, SOSP 2007.
//! - N. Preguiça et al., *Dotted Version Vectors*, 2010: the reason for an event beside the vector.
//! - P. Bailis et al., *Probabilistically Bounded Staleness*, VLDB 2012: how old the values of reads are.
//! - D. B. Terry et al., *Session Guarantees for Weakly Consistent Replicated Data*, PDIS 1994.
//! - D. K. Gifford, *Weighted Voting for Replicated Data*, SOSP 1979: r + w > votes.

crate::model::translations!(crate::versions);

mod coordinator;
pub(crate) mod entry;
mod gossip;
mod messages;
mod picture;
pub mod properties;
mod replica;
mod rounds;
mod spec;
mod version_set;
mod why;

#[cfg(test)]
mod tests;

pub(crate) use messages::Purpose;
pub use messages::{Digest, Get, Got, Inquire, Message, Named, Put, Stored};
pub(crate) use spec::SPEC;
pub use spec::{Conflicts, Flaws, READ, Role, Set, Timer, WRITE};
pub use why::Why;

use crate::model::declare::fields;
use crate::model::{
    self, Arg, Ballot, CausalContext, CellState, Input, Inspection, InspectorField, Key, LocalTime, NodeId,
    Op, Outcome, Protocol, QuorumProgress, RequestId, Setup, Spec, StateCell, Version, WritePath,
};
use crate::quorum::{PreferenceList, Ring};
use coordinator::Coordinator;
use gossip::Gossip;
use replica::Replica;
use std::collections::BTreeMap;

type StepContext<'a> = model::StepContext<'a, VersionStore>;

/// The state that survives a crash.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Durable {
    /// The number of writes of each key that the node has accepted.
    pub issued: BTreeMap<Key, u32>,
    /// The versions that the node stores as a replica, sorted by key and version ID.
    pub copies: Vec<Version>,
    /// The hinted versions that the node stores for other replicas, each with its intended replica.
    pub held: Vec<(NodeId, Version)>,
    /// The number of versions that were dropped for one with a later timestamp.
    pub overruled: u32,
}

/// One write to the disk.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Write {
    /// Stores the number of writes to a key that this node has coordinated, from which it derives version IDs.
    Issued(Key, u32),
    /// The node stores a version, either as a sibling of the existing versions or as their replacement.
    Keep {
        /// The version to store.
        version: Version,
        /// Whether conflicts are resolved by last-writer-wins.
        by_clock: bool,
        /// Whether last-writer-wins discards a concurrent version in this write.
        overruled: bool,
    },
    /// The node replaces all versions of a key with this version.
    Replace(Version),
    /// The node stores a version as a hint for another replica.
    Hold(NodeId, Version),
    /// Removes a hint after its handoff. The fields are the intended replica, the key and the version ID.
    HandedOver(NodeId, Key, Ballot),
}

/// A node's static configuration: the replica placement ring, settings and enabled flaws.
#[derive(Clone, Debug)]
pub struct Config {
    ring: Ring,
    node_count: usize,
    settings: Set,
    flaws: Flaws,
}

impl Config {
    /// Whether the later timestamp wins between siblings.
    fn is_last_writer_wins(&self) -> bool {
        self.settings.conflicts == Conflicts::LastWriterWins
    }

    /// Returns the replicas of a key.
    fn preference_list(&self, key: Key) -> &PreferenceList {
        self.ring.of(key)
    }
}

/// A Dynamo-style node, which replicates some keys and coordinates its clients' requests.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct VersionStore {
    replica: Replica,
    coordinator: Coordinator,
    gossip: Gossip,
}

/// Builds the ring that assigns replicas to keys. Editing weights during a run changes only each replica's votes
/// and moves no data.
#[must_use]
fn ring(setup: &Setup<'_>) -> Ring {
    let (Set { copies, weak, .. }, initial_weights) = (Set::of(setup.settings), setup.placement_weights());
    let without_votes = NodeId::all(initial_weights.len()).filter(|node| initial_weights[node.index()] == 0);
    // A node named in a custom quorum rule is a replica regardless of its weight.
    let named = setup.rule.phase_exprs().iter().flatten().flat_map(|rule| rule.nodes().iter());
    Ring::new(setup.rule, initial_weights, copies)
        .and(setup.rule, without_votes.take(weak as usize).chain(named).collect())
}

impl Protocol for VersionStore {
    type Message = Message;
    type Timer = Timer;
    type Durable = Durable;
    type Config = Config;

    const SPEC: &'static Spec = &SPEC;
    const BY_QUORUM: bool = true;

    fn configure(setup: &Setup<'_>) -> Config {
        let (settings, flaws) = (Set::of(setup.settings), Flaws::of(setup.settings));
        Config { ring: ring(setup), node_count: setup.rule.nodes(), settings, flaws }
    }

    fn boot(durable: Durable, ctx: &mut StepContext<'_>) -> Self {
        let replica = Replica::boot(ctx, durable);
        Self { replica, coordinator: Coordinator::default(), gossip: Gossip::boot(ctx) }
    }

    fn step(&mut self, input: Input<Self>, ctx: &mut StepContext<'_>) {
        let Self { replica, coordinator, gossip, .. } = self;
        match input {
            Input::Message { from, message } => match message {
                Message::Get(request) => replica.on_get(ctx, from, &request),
                Message::Got(answer) => coordinator.on_get_reply(ctx, from, &answer),
                Message::Inquire(request) => replica.on_inquire(ctx, from, request),
                Message::Named(answer) => coordinator.on_version_ids(ctx, from, answer),
                Message::Put(put) => replica.on_put(ctx, from, put),
                Message::Stored(answer) if answer.purpose == Purpose::Write => {
                    coordinator.on_stored(ctx, from, &answer);
                }
                Message::Stored(answer) => replica.on_handoff_ack(ctx, from, &answer),
                Message::Digest(digest) => gossip.on_digest(ctx, &replica.disk.copies, from, &digest),
            },
            Input::Timer(Timer::Retry) => coordinator.on_retry(ctx),
            Input::Timer(Timer::Compare) => gossip.on_anti_entropy_timer(ctx, &replica.disk.copies),
            Input::Timer(Timer::HandOff) => replica.on_handoff_timer(ctx),
            Input::Request { id, op } => self.asked(id, op, None, ctx),
        }
    }

    fn asked(&mut self, id: RequestId, op: Op, context: Option<&CausalContext>, ctx: &mut StepContext<'_>) {
        let Self { replica, coordinator, .. } = self;
        if let Op::Read { key } = op {
            coordinator.on_read(ctx, id, key);
        } else if let Op::Write { key, value } = op {
            coordinator.on_write(ctx, replica, id, key, value, context);
        } else {
            ctx.because(Why::IgnoredRequest {});
            ctx.reply(id, Outcome::Refused);
        }
    }

    fn write_path(&self, config: &Config, _me: NodeId, key: Key, _now: LocalTime) -> WritePath {
        let path = WritePath { quorum_phase_mask: 1 << WRITE, ..WritePath::QUORUM };
        let keepers = || config.preference_list(key).keepers.iter().copied().collect();
        if config.settings.sloppy { path } else { WritePath { voters: keepers(), ..path } }
    }

    fn inspect(&self) -> Inspection<'_> {
        let Replica { disk, latest_version_id, has_siblings } = &self.replica;
        let role = if self.coordinator.is_busy() {
            Role::Coordinating
        } else if !disk.held.is_empty() {
            Role::StandIn
        } else if *has_siblings {
            Role::Split
        } else {
            Role::Keeper
        };
        Inspection {
            role: role as u8,
            epoch: latest_version_id.bits(),
            versions: &disk.copies,
            hints: &disk.held,
            overruled: disk.overruled,
            ..Inspection::default()
        }
    }

    fn layout(config: &Config) -> crate::model::picture::Layout {
        picture::layout(config)
    }

    fn card(&self, config: &Config, _now: crate::model::LocalTime, card: &mut crate::model::picture::Card) {
        picture::fill_card(self, config, card);
    }

    fn gathering(&self, _config: &Config) -> Option<QuorumProgress> {
        self.coordinator.quorum_progress(self.replica.latest_version_id.bits())
    }

    fn awaits(&self, message: &Message) -> Option<bool> {
        self.coordinator.is_awaited_reply(message)
    }

    fn is_overgrown(&self) -> bool {
        let Durable { copies, held, .. } = &self.replica.disk;
        version_set::exceeds_size_limits(copies.iter().chain(held.iter().map(|(_, version)| version)))
    }

    fn fields(&self, config: &Config, out: &mut Vec<InspectorField>) {
        let disk = &self.replica.disk;
        fields! { out;
            Disk "conflicts" = config.settings.conflicts.name(),
            Disk "stored versions" = disk.copies.len() as u32,
            Disk "stored hints" = disk.held.len() as u32,
            Disk "dropped by timestamp" = disk.overruled,
        }
        for (key, count) in &disk.issued {
            fields! { out;
                Disk "write counter for key" = Arg::Key(*key),
                Disk "counter value" = *count,
            }
        }
        fields! { out; Memory "pending requests" = self.coordinator.pending_count() as u32 }
    }

    fn cells(&self, _config: &Config, out: &mut Vec<StateCell>) {
        let disk = &self.replica.disk;
        let (keys, hints) = (text!("cell.keys", "Keys"), text!("cell.hints", "Stored hints"));
        let kept = disk.copies.iter().map(|version| (keys, version, CellState::Settled));
        let held = disk.held.iter().map(|(_, version)| (hints, version, CellState::Pending));
        out.extend(kept.chain(held).map(|(group, version, state)| StateCell {
            group,
            name: Arg::Key(version.key),
            value: Arg::from(version.value),
            version: Some(Arg::vector(&version.clock())),
            state,
        }));
    }
}

impl model::Durable for Durable {
    type Write = Write;

    fn apply(&mut self, write: &Write) {
        match write {
            Write::Issued(key, count) => {
                self.issued.insert(*key, *count);
            }
            Write::Keep { version, by_clock, overruled } => {
                version_set::merge(&mut self.copies, version, *by_clock);
                self.overruled += u32::from(*overruled);
            }
            Write::Replace(version) => {
                self.copies.retain(|other| other.key != version.key);
                version_set::merge(&mut self.copies, version, false);
            }
            Write::Hold(owner, version) => {
                self.held.retain(|(other, held)| other != owner || !held.is_covered_by(version));
                self.held.push((*owner, version.clone()));
            }
            Write::HandedOver(owner, key, event) => {
                self.held.retain(|(other, held)| (*other, held.key, held.event) != (*owner, *key, *event))
            }
        }
    }

    fn weight(&self) -> usize {
        size_of::<Self>() + (self.copies.len() + self.held.len()) * 2 * size_of::<Version>()
    }
}
