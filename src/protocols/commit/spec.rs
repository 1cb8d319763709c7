//! The fixed properties of the three protocols: their phases, roles, timers and settings, and their names.

use super::{Message, Why};
use crate::model::declare::{choices, number, phases, range, roles, settings, switch, timers};
use crate::model::{ArgKind, Epoch, Flaw, MeetRule, PhaseWord, Source, Spec};
use crate::papers;

/// The fixed properties of two-phase commit.
pub(super) const TWO_PHASE: &Spec = &Spec {
    id: "two-phase-commit",
    name: text!("two-phase.name", "Two-phase commit"),
    summary: text!(
        "two-phase.summary",
        "A transaction over several shards happens on all of them or on none. A coordinator asks all to \
         prepare, logs the outcome, and tells them. While it is down, those in doubt wait."
    ),
    sources: &[papers::DATABASES, MOHAN, papers::COMMIT],
    epoch: EPOCH,
    phases: UNANIMOUS,
    must_meet: &[],
    roles: Role::WORDS,
    messages: Message::WORDS,
    rules: Why::WORDS,
    timers: Timer::WORDS,
    settings: &[RETRY, DOUBT, LAYOUT, CONFLICT, TOUCHED_ONLY, NO_VOTERS],
    flaws: &[
        Flaw {
            id: ABORTS_AFTER_YES,
            name: text!("flaw.aborts-after-yes", "A participant aborts on its own after voting yes"),
            breaks: "commit-agreement",
        },
        Flaw {
            id: DECIDES_BEFORE_LOG,
            name: text!("two-phase.decides-before-log", "The coordinator tells before its log is durable"),
            breaks: "commit-agreement",
        },
    ],
    byzantine: None,
};

/// The fixed properties of three-phase commit.
pub(super) const THREE_PHASE: &Spec = &Spec {
    id: "three-phase-commit",
    name: text!("three-phase.name", "Three-phase commit"),
    summary: text!(
        "three-phase.summary",
        "Before anybody commits, all learn that all have voted yes. So if the coordinator stops, the \
         others can end the transaction. That needs messages that arrive in time: a partition breaks it."
    ),
    sources: &[SKEEN, papers::COMMIT],
    epoch: EPOCH,
    phases: UNANIMOUS,
    must_meet: &[],
    roles: Role::WORDS,
    messages: Message::WORDS,
    rules: Why::WORDS,
    timers: Timer::WORDS,
    settings: &[RETRY, DOUBT, LAYOUT, CONFLICT, TOUCHED_ONLY, NO_VOTERS],
    flaws: &[
        Flaw {
            id: ABORTS_AFTER_YES,
            name: text!("flaw.aborts-after-yes", "A participant aborts on its own after voting yes"),
            breaks: "no-reversal",
        },
        Flaw {
            id: ASKS_ANOTHER,
            name: text!(
                "three-phase.asks-another",
                "A participant that hears nothing asks a second coordinator"
            ),
            breaks: "commit-agreement",
        },
    ],
    byzantine: None,
};

/// The fixed properties of Paxos Commit.
pub(super) const PAXOS: &Spec = &Spec {
    id: "paxos-commit",
    name: text!("paxos.name", "Paxos Commit"),
    summary: text!(
        "paxos.summary",
        "Every participant's vote on a transaction is agreed on by acceptors, with Paxos. So any acceptor can \
         find out what was voted and end the transaction: no single failure leaves anybody in doubt."
    ),
    sources: &[papers::COMMIT],
    epoch: EPOCH,
    phases: PHASES,
    must_meet: &[MeetRule {
        a: PREPARE,
        b: ACCEPT,
        why: text!(
            "apart.prepare-accept",
            "a new leader could hear from no acceptor of a vote that is already chosen, propose “aborted” \
             for it, and end a committed transaction the other way"
        ),
    }],
    roles: Role::WORDS,
    messages: Message::WORDS,
    rules: Why::WORDS,
    timers: Timer::WORDS,
    settings: &[RETRY, DOUBT, VARIANT, LAYOUT, CONFLICT, TOUCHED_ONLY, NO_VOTERS],
    flaws: &[
        Flaw {
            id: ABORTS_AFTER_YES,
            name: text!("flaw.aborts-after-yes", "A participant aborts on its own after voting yes"),
            breaks: "commit-agreement",
        },
        Flaw {
            id: DECIDES_BEFORE_LOG,
            name: text!("paxos.decides-before-log", "An acceptor tells before its log is durable"),
            breaks: "commit-agreement",
        },
    ],
    byzantine: None,
};

const EPOCH: Epoch = Epoch { name: text!("epoch", "transaction"), kind: ArgKind::Ballot };
const MOHAN: Source = Source {
    by: "C. Mohan, B. Lindsay, R. Obermarck",
    title: "Transaction Management in the R* Distributed Database Management System, TODS",
    year: 1986,
};
const SKEEN: Source = Source { by: "D. Skeen", title: "Nonblocking Commit Protocols, SIGMOD", year: 1981 };

/// The only phase of two and three phases, in which all parties have to agree.
pub const ALL: usize = 0;
const UNANIMOUS: &[PhaseWord] = &[PhaseWord { id: "all", name: text!("phase.all", "Commit") }];

phases! {
    /// Paxos: the phase in which acceptors promise.
    pub PREPARE = "prepare" "Prepare";
    /// Paxos: the phase in which acceptors accept.
    pub ACCEPT = "accept" "Accept";
}

roles! {
    /// The roles of a node.
    pub enum Role {
        Working = "working" "working" 0,
        InDoubt = "in-doubt" "in doubt" 1,
        PreCommitted = "pre-committed" "pre-committed" 1,
        Coordinating = "coordinating" "coordinating" 2,
        TakingOver = "taking-over" "taking over" 2,
        Committed = "committed" "committed" 0,
        Aborted = "aborted" "aborted" 0,
    }
}

timers! {
    /// Its timers.
    pub enum Timer {
        /// The coordinator has waited long enough; an acceptor considers leading itself.
        Retry "give up waiting" Shown,
        /// A participant in doubt asks for the outcome.
        Doubt "still in doubt" Shown,
    }
}

choices! {
    /// The nodes that acceptors tell when they have accepted.
    pub enum Variant {
        Leader = "leader" "the leader",
        Managers = "managers" "the participants (faster)",
    }
}

choices! {
    /// Whether coordinators, or acceptors, are participants too.
    pub enum Layout {
        Apart = "apart" "nodes of their own",
        Together = "together" "co-located",
    }
}

choices! {
    /// The rule for a transaction that needs a lock that another one holds.
    pub enum Conflict {
        WaitDie = "wait-die" "the older waits, the younger aborts",
        Abort = "abort" "aborts",
    }
}

settings! {
    /// How long a coordinator waits for votes, and an acceptor for an outcome, before it acts.
    pub const RETRY = ("retry", "Give up after", Timing, range(1..=60_000, 60..=80));
    /// How long a participant in doubt waits before it asks, or stands in for the coordinator. In three phases
    /// it must be longer than everything that a live coordinator may take.
    pub const DOUBT = ("doubt", "Ask after", Timing, range(1..=60_000, 160..=200));
    /// Whom acceptors tell: the leader, or (Faster Paxos Commit) the participants, which saves a delay and
    /// costs messages.
    pub const VARIANT = ("variant", "Acceptors tell", Switch, Variant::KIND);
    /// Whether the coordinator (in Paxos: each node with votes) has a node of its own, or is a
    /// participant, too. A node without votes is no acceptor of Paxos, and no participant in two and
    /// three phases. The roles are settled when the run begins.
    pub const LAYOUT = ("layout", "Roles", Switch, Layout::KIND);
    /// What a transaction does that finds a lock taken: the older one waits and the younger aborts, or both
    /// abort. So no two transactions can wait for each other.
    pub const CONFLICT = ("conflict", "A lock is taken", Switch, Conflict::KIND);
    /// Only participants that hold a register of the transaction take part. Off: everybody votes, as in the
    /// papers.
    pub const TOUCHED_ONLY = ("touched_only", "Only shards concerned", Switch, switch(false));
    /// So many participants, from the last on, vote no.
    pub const NO_VOTERS = ("no_voters", "Vote no", Switch, number(0..=101, 0));
}

/// The flaw of a participant that aborts after it has voted yes.
pub const ABORTS_AFTER_YES: &str = "aborts-after-yes";
/// The flaw of a coordinator or acceptor that tells the outcome before its log is on disk.
pub const DECIDES_BEFORE_LOG: &str = "decides-before-log";
/// The flaw of a participant that gets no answer and asks a second coordinator.
pub const ASKS_ANOTHER: &str = "asks-another";
