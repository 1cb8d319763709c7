//! The names, settings and promises of the protocol.

use crate::Node;
use crate::wire::Message;
use quorate_kit::model::{ArgKind, EpochSpec, OverlapRequirement};
use quorate_kit::{prelude::*, text};

pub(crate) const SPEC: Spec = Spec {
    summary: text!(
        "TiKV's raft crate 0.7.0, unchanged. It knows no weights and thresholds: it needs a majority of the nodes \
         that have a vote, and the others are learners."
    ),
    epoch: EpochSpec { name: text!("term"), kind: ArgKind::Number },
    phases: PHASES,
    must_meet: &[OverlapRequirement {
        a: MAJORITY,
        b: MAJORITY,
        why: text!("a term could have two leaders"),
    }],
    roles: Role::WORDS,
    messages: Message::WORDS,
    rules: Why::WORDS,
    timers: Timer::WORDS,
    settings: Set::SETTINGS,
    flaws: Flaws::FLAWS,
    ..Spec::named("tikv-raft", text!("TiKV's raft crate"))
};

phases! {
    /// The crate has one kind of quorum.
    pub(crate) MAJORITY = "decide" "Decide";
}

roles! {
    /// The roles of a node.
    #[derive(Hash)]
    pub(crate) enum Role {
        Follower = "follower" "follower" 0,
        Learner = "learner" "learner" 0,
        PreCandidate = "pre-candidate" "pre-candidate" 1,
        Candidate = "candidate" "candidate" 1,
        Leader = "leader" "leader" 3,
    }
}

timers! {
    /// The timers of a node.
    pub enum Timer {
        /// The node starts an election.
        Election "election" Shown,
        /// The crate's clock advances by one tick, and the leader sends heartbeats.
        Tick "tick" Hidden,
    }
}

choices! {
    /// The ways to answer a read.
    pub(crate) enum Reads {
        ReadIndex = "read-index" "ReadIndex",
        Lease = "lease" "lease",
        Log = "log" "through the log",
    }
}

settings! {
    /// The settings of a run.
    pub(crate) struct Set {
        /// How long a node waits for a leader before it starts an election.
        election: SpanRange = ("election", "Election time-out", Timing, range(2..=60_000, 150..=300)),
        /// The length of a tick. The leader sends heartbeats on every tick.
        heartbeat: Span = ("heartbeat", "Heartbeat", Timing, span(1..=10_000, 50)),
        /// The crate's pre_vote option.
        pre_vote: bool = ("prevote", "PreVote", Switch, switch(false)),
        /// The crate's check_quorum option. Lease reads always use it.
        check_quorum: bool = ("checkquorum", "CheckQuorum", Switch, switch(false)),
        /// Whether reads use ReadOnlyOption::Safe, ReadOnlyOption::LeaseBased or a log entry.
        reads: Reads = ("reads", "Reads", Switch, Reads::KIND),
    }
}

flaws! {
    /// Mistakes of an application that uses the crate.
    pub(crate) struct Flaws {
        reads_locally = "local-reads" "Reads without asking the crate" breaks "linearizable",
    }
}

reasons! {
    /// The crate gives no reasons. These are the changes that can be seen from outside.
    pub(crate) enum Why {
        /// {me} asks whether it could win an election.
        PreCampaign {} Step "Raft::campaign",
        /// {me} asks for votes in term {term}.
        Campaign { term: u32 } Step "Raft::campaign",
        /// {me} votes for {candidate} in term {term}.
        Vote { candidate: Option<NodeId>, term: u32 } Step "Raft::step",
        /// {me} wins a majority and becomes the leader of term {term}.
        Lead { term: u32 } Notable "Raft::become_leader",
        /// {me} follows {leader} in term {term}.
        Follow { leader: Option<NodeId>, term: u32 } Step "Raft::become_follower",
        /// {me} stores its log up to entry {index}.
        Store { index: u32 } Step "Ready::entries",
        /// {me} learns that entry {index} is committed.
        Commit { index: u32 } Step "HardState::commit",
        /// {me} serves a read because it has applied entry {index}.
        Read { index: u32 } Step "Ready::read_states",
    }
}

impl Listed for Node {
    const DETAILS: Details = Details {
        properties: || {
            vec![
                Box::new(check::ElectionSafety::new(MAJORITY)),
                Box::new(check::LogMatching::new()),
                Box::new(check::LeaderCompleteness::new(MAJORITY, MAJORITY)),
                Box::new(check::Agreement::new(&check::STATE_MACHINE_SAFETY)),
                Box::new(check::Validity::new()),
            ]
        },
        model: Some(check::linear::Model::Kv),
        scenarios: scenarios!["tikv-raft/" in "../scenarios/": "leader-crash", "doubled-read", "one-voter", "lost-disk"],
        ..Details::of::<Self>()
    };
}
