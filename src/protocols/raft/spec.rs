//! The fixed properties of the protocol: its phases, roles, timers and settings, and their names.

use super::Message;
use crate::machines::{MACHINE, Offered};
use crate::model::declare::{choices, flaws, number, phases, range, roles, settings, span, switch, timers};
use crate::model::{ArgKind, Epoch, MeetRule, Source, Span, SpanRange, Spec};
use crate::papers;

/// The fixed properties of Raft.
pub const SPEC: Spec = Spec {
    id: "raft",
    name: text!("name", "Raft"),
    summary: text!(
        "summary",
        "A replicated log with one leader per term. A quorum elects it; it puts all commands in order, \
         and commits what a quorum has."
    ),
    sources: &[
        papers::RAFT,
        Source {
            by: "D. Ongaro",
            title: "Consensus: Bridging Theory and Practice, PhD dissertation, Stanford",
            year: 2014,
        },
        Source { by: "D. Ongaro", title: "bug in single-server membership changes, raft-dev", year: 2015 },
        papers::FLEXIBLE,
    ],
    epoch: Epoch { name: text!("epoch", "term"), kind: ArgKind::Number },
    phases: PHASES,
    must_meet: &[
        MeetRule {
            a: ELECT,
            b: ELECT,
            why: text!("apart.elect-elect", "two leaders can be elected in one term"),
        },
        MeetRule {
            a: ELECT,
            b: COMMIT,
            why: text!("apart.elect-commit", "a leader can be elected without the committed entries"),
        },
    ],
    roles: Office::WORDS,
    messages: Message::WORDS,
    rules: super::duties::RULES,
    timers: Timer::WORDS,
    settings: Set::SETTINGS,
    flaws: Flaws::FLAWS,
    byzantine: None,
};

phases! {
    /// The phase that elects a leader.
    pub ELECT = "elect" "Elect";
    /// The phase that commits an entry.
    pub COMMIT = "commit" "Commit";
}

roles! {
    /// The roles of a node.
    pub enum Office {
        Follower = "follower" "follower" 0,
        PreCandidate = "pre-candidate" "pre-candidate" 1,
        Candidate = "candidate" "candidate" 1,
        Leader = "leader" "leader" 3,
    }
}

timers! {
    /// Its timers.
    pub enum Timer {
        /// A follower or candidate has waited long enough for a leader.
        Election "election time-out" Shown,
        /// A leader sends heartbeats.
        Heartbeat "heartbeat" Hidden,
        /// The shortest election time-out since the leader was last heard (PreVote, CheckQuorum).
        Contact "leader contact" Hidden,
        /// A leader checks whether it still hears from a quorum (CheckQuorum).
        Quorum "quorum check" Hidden,
        /// If a user lets it run out, the leader hands over. If it runs out by itself, the hand-over took too
        /// long.
        Transfer "hand over" Hidden,
    }
}

choices! {
    /// The way in which reads are answered.
    pub enum ReadsBy {
        Log = "log" "through the log",
        ReadIndex = "read-index" "ReadIndex",
        Lease = "lease" "lease",
    }
}

choices! {
    /// The way in which weights are changed.
    pub enum ChangesBy {
        Joint = "joint" "joint consensus",
        Single = "single" "one step where safe",
    }
}

choices! {
    /// The distance by which a leader goes back after a refusal.
    pub enum BackUpBy {
        Term = "by-term" "a term at a time",
        Entry = "by-entry" "an entry at a time",
    }
}

settings! {
    /// What can be set.
    pub struct Set {
        /// How long a follower waits for its leader before it stands for election; each wait is drawn anew.
        election: SpanRange = ("election", "Election time-out", Timing, range(10..=60_000, 150..=300)),
        /// How often a leader makes itself heard; well below the election time-out.
        heartbeat: Span = ("heartbeat", "Heartbeat", Timing, span(1..=10_000, 50)),
        /// Before it raises its term, a server asks whether it could win. So one that was cut off does not
        /// disturb the leader when it is back.
        prevote: bool = ("prevote", "PreVote", Switch, switch(false)),
        /// A leader that hears no quorum for an election time-out steps down, and servers that hear a
        /// leader ignore candidates. Without it, a leader that others hear, but that hears nobody, leads
        /// for ever and answers nothing.
        checkquorum: bool = ("checkquorum", "CheckQuorum", Switch, switch(false)),
        /// The most entries that one AppendEntries carries.
        batch: u32 = ("batch", "Entries per append", Switch, number(1..=1_024, 64)),
        /// Through the log, like writes; or after a round of heartbeats that shows that the leader still
        /// leads (ReadIndex); or relying on such a round for a while (lease).
        reads: ReadsBy = ("reads", "Reads", Switch, ReadsBy::KIND),
        /// How much slower than another a clock may run. A lease is shorter than the shortest election
        /// time-out by as much; if clocks differ more, it is not safe.
        drift: u32 = ("drift", "Clocks differ by (%)", Timing, number(0..=90, 20)),
        /// After how many entries a snapshot takes their place; 0: never.
        snapshot_every: u32 = ("snapshot-every", "Snapshot after", Switch, number(0..=10_000, 0)),
        /// Through a joint configuration that needs quorums of both, or in one step where all quorums of
        /// the old and the new one meet.
        change: ChangesBy = ("change", "Changes of weights", Switch, ChangesBy::KIND),
        /// If a follower refuses an append, the leader skips all entries that cannot match, or tries the entry
        /// before, as in Figure 2 of the paper. That can take any time, so no deadline for answers is checked.
        back_up: BackUpBy = ("back-up", "Go back after a refusal", Switch, BackUpBy::KIND),
        machine: Offered = (MACHINE),
    }
}

flaws! {
    /// Classic mistakes.
    pub struct Flaws {
        counts_old_term = "counts-old-term"
            "commits an earlier term's entry by counting" breaks "leader-completeness",
        votes_without_log = "votes-without-log" "votes without comparing logs" breaks "leader-completeness",
        forgets_vote = "forgets-vote" "forgets its vote at a crash" breaks "election-safety",
        truncates_always = "truncates-always"
            "truncates its log without a conflict" breaks "leader-completeness",
        single_step = "single-step" "changes weights in a single step" breaks "leader-completeness",
        early_change = "early-change"
            "changes weights before an entry of its own term is committed" breaks "leader-completeness",
        local_reads = "local-reads" "answers reads without asking anybody" breaks "linearizable",
        forgets_promise = "forgets-promise"
            "forgets in a later term that a leader relies on it" breaks "linearizable",
        lease_drifts = "lease-drifts" "relies on a lease although its clock runs slow" breaks "linearizable",
    }
}
