//! The fixed properties of the protocol: its phases, roles, timers and settings, and their names.

use super::{Message, Why};
use crate::model::declare::{flaws, number, phases, range, roles, settings, switch, timers};
use crate::model::{ArgKind, Epoch, MeetRule, SpanRange, Spec};
use crate::papers;

/// The fixed properties of single-decree Paxos.
pub const SPEC: Spec = Spec {
    id: "paxos",
    name: text!("name", "Paxos"),
    summary: text!(
        "summary",
        "One value is chosen, for good, although proposers compete, messages get lost and nodes crash. A \
         proposer first asks a quorum what it has accepted, and proposes that."
    ),
    sources: &[papers::PARLIAMENT, papers::PAXOS, papers::FLEXIBLE],
    epoch: Epoch { name: text!("epoch", "ballot"), kind: ArgKind::Ballot },
    phases: PHASES,
    must_meet: &[MeetRule {
        a: PREPARE,
        b: ACCEPT,
        why: text!(
            "apart.prepare-accept",
            "a proposer could prepare without hearing from anyone who accepted the value that is \
                 already chosen, and a second value would be chosen"
        ),
    }],
    roles: Role::WORDS,
    messages: Message::WORDS,
    rules: Why::WORDS,
    timers: Timer::WORDS,
    settings: Set::SETTINGS,
    flaws: Flaws::FLAWS,
    byzantine: None,
};

phases! {
    /// The phase in which acceptors promise.
    pub PREPARE = "prepare" "Prepare";
    /// The phase in which acceptors accept.
    pub ACCEPT = "accept" "Accept";
}

roles! {
    /// The roles of a node.
    pub enum Role {
        Idle = "idle" "idle" 0,
        Waiting = "waiting" "backing off" 1,
        Preparing = "preparing" "preparing" 1,
        Proposing = "proposing" "proposing" 2,
        Decided = "decided" "has learned" 0,
    }
}

timers! {
    /// Its timers.
    pub enum Timer {
        /// The proposer has waited long enough for a quorum, or has backed off for long enough.
        Retry "try again" Shown,
        /// The learner asks for the accepted proposals.
        Learn "ask around" Hidden,
    }
}

settings! {
    /// What can be set.
    pub struct Set {
        /// How long a proposer waits for a quorum, or after a refusal, before it tries a higher ballot.
        retry: SpanRange = ("retry", "Retry after", Timing, range(1..=10_000, 60..=120)),
        /// How often a learner that does not know the outcome asks the acceptors.
        learn: SpanRange = ("learn", "Ask after", Timing, range(10..=60_000, 500..=1_000)),
        /// The wait doubles with every round lost. Without it, proposers may duel for ever.
        backoff: bool = ("backoff", "Back off", Switch, switch(true)),
        /// Acceptors say when they refuse. Without it, a proposer finds out by waiting.
        nack: bool = ("nack", "Nacks", Switch, switch(true)),
        /// A learner that has missed the outcome asks for it. Without it, it may never know.
        catch_up: bool = ("catch-up", "Learners ask", Switch, switch(true)),
        /// How many nodes may propose, from the first on.
        proposers: u32 = ("proposers", "Proposers", Switch, number(1..=101, 101)),
        /// How many nodes learn what is chosen, from the last on. (A node of weight 0 is no acceptor.)
        learners: u32 = ("learners", "Learners", Switch, number(1..=101, 101)),
    }
}

flaws! {
    /// Classic mistakes.
    pub struct Flaws {
        ignores_accepted = "ignores-accepted" "The proposer ignores what was accepted" breaks "p2c",
        forgets_promise = "forgets-promise" "A crash makes an acceptor forget" breaks "agreement",
        accepts_below_promise = "accepts-below-promise"
            "An acceptor accepts below its promise" breaks "chosen-stable",
        counts_across_ballots = "counts-across-ballots"
            "A learner adds up different ballots" breaks "chosen-stable",
        reuses_ballot = "reuses-ballot" "A restarted proposer reuses a ballot" breaks "p2c",
        answers_latecomers = "answers-latecomers"
            "“Nothing” is told to reads that came after the promises" breaks "linearizable",
    }
}
