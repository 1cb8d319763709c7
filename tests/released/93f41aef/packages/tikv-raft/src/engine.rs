//! Drives the crate's `RawNode`, with asynchronous writes as in TiKV.

use crate::wire::{self, Wire};
use crate::words::Role;
use quorate_kit::Replay;
use quorate_kit::model::{Command, Durable, Entry, Index, Log, NodeId, NodeSet};
use raft::eraftpb::{self, ConfState, HardState};
use raft::storage::MemStorage;
use raft::{RawNode, ReadOnlyOption, StateRole};

/// An election time-out that is never reached. The simulator draws the real one, and sends [`Call::Campaign`].
const NEVER: usize = 1 << 30;

/// The crate's hard state and log.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Disk {
    pub(crate) hard: Hard,
    pub(crate) log: Log,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct Hard {
    pub(crate) term: u32,
    pub(crate) vote: Option<NodeId>,
    pub(crate) commit: u32,
}

/// The writes of one `Ready`, which reach the disk together.
#[derive(Clone, Debug)]
pub struct Write {
    hard: Hard,
    pub(crate) entries: Vec<(u32, Entry)>,
}

impl Durable for Disk {
    type Write = Write;

    fn apply(&mut self, write: &Write) {
        self.hard = write.hard;
        for (index, entry) in &write.entries {
            self.log.truncate(Index(index - 1));
            self.log.push(*entry);
        }
    }

    fn weight(&self) -> usize {
        self.log.approx_bytes()
    }
}

/// The options of the crate that a run can set.
#[derive(Clone, Copy, Debug, Hash)]
pub(crate) struct Options {
    pub(crate) voters: NodeSet,
    pub(crate) learners: NodeSet,
    pub(crate) election_tick: usize,
    pub(crate) pre_vote: bool,
    pub(crate) check_quorum: bool,
    pub(crate) lease: bool,
}

/// A call of the crate.
#[derive(Hash)]
pub(crate) enum Call {
    /// Only collects what is ready.
    Look,
    Tick,
    Campaign,
    Step(Wire),
    Propose(Vec<u8>),
    ReadIndex(Vec<u8>),
    Persisted(u64),
}

/// The state of the crate that is not on disk.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Soft {
    pub(crate) role: Role,
    pub(crate) leader: Option<NodeId>,
    pub(crate) yes: NodeSet,
    pub(crate) no: NodeSet,
}

/// The work that the crate asks for after a call.
pub(crate) struct Ready {
    pub(crate) soft: Soft,
    /// Whether the crate has begun its election time-out anew since the last tick.
    pub(crate) is_reset: bool,
    /// The write, with the number to report when it is done.
    pub(crate) write: Option<(u64, Write)>,
    pub(crate) messages: Vec<Wire>,
    pub(crate) committed: Vec<(u32, Entry)>,
    /// The reads that may be answered, each when its index is applied.
    pub(crate) reads: Vec<(u32, Command)>,
}

/// The crate's node. It cannot be cloned, so it is replayed.
pub(crate) struct Engine(RawNode<MemStorage>);

impl Replay for Engine {
    type Start = (NodeId, Options, Disk);
    type Input = Call;
    type Output = Ready;

    fn start((me, options, disk): &Self::Start) -> Self {
        let config = raft::Config {
            id: wire::id(*me),
            heartbeat_tick: 1,
            election_tick: options.election_tick,
            min_election_tick: NEVER,
            max_election_tick: NEVER + 1,
            max_size_per_msg: 1 << 20,
            pre_vote: options.pre_vote,
            check_quorum: options.check_quorum,
            read_only_option: if options.lease { ReadOnlyOption::LeaseBased } else { ReadOnlyOption::Safe },
            ..raft::Config::default()
        };
        let logger = slog::Logger::root(slog::Discard, slog::o!());
        Self(RawNode::new(&config, storage(options, disk), &logger).expect("a valid configuration"))
    }

    fn step(&mut self, call: &Call) -> Ready {
        let Self(node) = self;
        // An error means that the crate has dropped a proposal or a stranger's message. Clients ask again.
        match call {
            Call::Tick => _ = node.tick(),
            // The same as `Raft::tick_election` does when its own time-out has passed.
            Call::Campaign if node.raft.promotable() && node.raft.state != StateRole::Leader => {
                node.raft.election_elapsed = 0;
                _ = node.campaign();
            }
            Call::Campaign | Call::Look => {}
            Call::Step(wire) => _ = node.step((*wire.message).clone()),
            Call::Propose(data) => _ = node.propose(Vec::new(), data.clone()),
            Call::ReadIndex(context) => node.read_index(context.clone()),
            Call::Persisted(number) => node.on_persist_ready(*number),
        }
        self.ready()
    }
}

impl Engine {
    fn ready(&mut self) -> Ready {
        let (soft, Self(node)) = (self.soft(), self);
        let mut ready = node.ready();
        node.store().wl().append(ready.entries()).expect("entries without a gap");
        let HardState { term, vote, commit, .. } = node.raft.hard_state();
        let hard = Hard { term: term as u32, vote: wire::node(vote), commit: commit as u32 };
        let entries: Vec<_> = ready.entries().iter().map(wire::entry).collect();
        let write =
            (ready.hs().is_some() || !entries.is_empty()).then(|| (ready.number(), Write { hard, entries }));
        let wired = |waits| move |message: eraftpb::Message| Wire { message: message.into(), waits };
        let at_once = ready.take_messages().into_iter().map(wired(false));
        let messages = at_once.chain(ready.take_persisted_messages().into_iter().map(wired(true))).collect();
        let committed = ready.committed_entries().iter().map(wire::entry).collect();
        let reads = ready
            .read_states()
            .iter()
            .map(|read| (read.index as u32, wire::decode(&read.request_ctx)))
            .collect();
        node.advance_append_async(ready);
        node.advance_apply();
        Ready { soft, is_reset: node.raft.election_elapsed == 0, write, messages, committed, reads }
    }

    fn soft(&self) -> Soft {
        let raft = &self.0.raft;
        let role = match raft.state {
            StateRole::Follower if !raft.promotable() => Role::Learner,
            StateRole::Follower => Role::Follower,
            StateRole::PreCandidate => Role::PreCandidate,
            StateRole::Candidate => Role::Candidate,
            StateRole::Leader => Role::Leader,
        };
        let said = |answer| {
            let votes = raft.prs().votes().iter().filter(|(_, vote)| **vote == answer);
            votes.filter_map(|(id, _)| wire::node(*id)).collect()
        };
        Soft { role, leader: wire::node(raft.leader_id), yes: said(true), no: said(false) }
    }
}

/// The crate's storage, filled from the disk.
fn storage(options: &Options, Disk { hard, log }: &Disk) -> MemStorage {
    let ids = |nodes: NodeSet| nodes.iter().map(wire::id);
    let storage =
        MemStorage::new_with_conf_state(ConfState::from((ids(options.voters), ids(options.learners))));
    let entries = (1..).zip(log.iter_from(Index(1))).map(|(index, entry)| {
        let data = wire::encode(entry.command).unwrap_or_default().into();
        eraftpb::Entry { index, term: entry.term.0.into(), data, ..Default::default() }
    });
    storage.wl().append(&entries.collect::<Vec<_>>()).expect("entries without a gap");
    let (term, vote, commit) = (hard.term.into(), hard.vote.map_or(0, wire::id), hard.commit.into());
    storage.wl().set_hardstate(HardState { term, vote, commit, ..Default::default() });
    storage
}
