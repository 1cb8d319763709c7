//! The fixed properties of the protocol: its phases, roles, timers and settings, and their names.

use super::{Message, Why};
use crate::machines::{MACHINE, Offered};
use crate::model::declare::{flaws, number, phases, range, roles, settings, span, switch, timers};
use crate::model::{ArgKind, Epoch, MeetRule, Source, Span, SpanRange, Spec};
use crate::papers;

/// The fixed properties of Multi-Paxos.
pub const SPEC: Spec = Spec {
    id: "multi-paxos",
    name: text!("name", "Multi-Paxos"),
    summary: text!(
        "summary",
        "A replicated log: Paxos chooses the command of each slot. A stable leader prepares once for all \
         slots; from then on a command takes one round trip."
    ),
    sources: &[
        papers::PARLIAMENT,
        papers::PAXOS,
        Source {
            by: "R. van Renesse, D. Altinbuken",
            title: "Paxos Made Moderately Complex, ACM Computing Surveys",
            year: 2015,
        },
        Source {
            by: "T. Chandra, R. Griesemer, J. Redstone",
            title: "Paxos Made Live: An Engineering Perspective, PODC",
            year: 2007,
        },
        papers::FLEXIBLE,
    ],
    epoch: Epoch { name: text!("epoch", "ballot"), kind: ArgKind::Ballot },
    phases: PHASES,
    must_meet: &[MeetRule {
        a: PREPARE,
        b: ACCEPT,
        why: text!(
            "apart.prepare-accept",
            "a new leader could prepare without hearing from anyone who accepted a command that is \
                 already chosen, and choose another in the same slot"
        ),
    }],
    roles: Office::WORDS,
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
    pub enum Office {
        Follower = "follower" "follower" 0,
        Candidate = "candidate" "preparing" 1,
        Leader = "leader" "leader" 3,
    }
}

timers! {
    /// Its timers.
    pub enum Timer {
        /// A follower has waited long enough for a leader, or a candidate for promises.
        Election "election time-out" Shown,
        /// A leader sends heartbeats.
        Heartbeat "heartbeat" Hidden,
    }
}

settings! {
    /// What can be set.
    pub struct Set {
        /// How long a node waits for its leader before it prepares a ballot of its own; each wait is drawn
        /// anew.
        election: SpanRange = ("election", "Election time-out", Timing, range(10..=60_000, 150..=300)),
        /// How often a leader makes itself heard, says what is chosen, and sends again what was lost; well
        /// below the election time-out.
        heartbeat: Span = ("heartbeat", "Heartbeat", Timing, span(1..=10_000, 50)),
        /// A node that hears the leader promises nothing to others for the shortest election time-out;
        /// meanwhile the leader answers reads alone. Safe if clock speeds differ by less than an eighth.
        leases: bool = ("leases", "Leader leases", Switch, switch(false)),
        /// How many slots a leader proposes beyond the last one that is chosen without a gap.
        window: u32 = ("window", "Window", Switch, number(1..=1_024, 64)),
        /// After how many executed slots a node keeps the state instead of the slots; 0: never.
        snapshot: u32 = ("snapshot", "Snapshot after", Switch, number(0..=100_000, 0)),
        machine: Offered = (MACHINE),
    }
}

flaws! {
    /// Classic mistakes.
    pub struct Flaws {
        long_lease = "long-lease" "a lease longer than the election time-out" breaks "linearizable",
        skips_gaps = "skips-gaps" "executes what is chosen behind a gap" breaks "no-gap",
        fresh_first = "fresh-first"
            "a new leader puts fresh commands before what phase 1 reported" breaks "state-machine-safety",
    }
}
