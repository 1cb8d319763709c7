//! The static description of the protocol: its phases, roles, timers, settings and flaws, with their display names.

use super::messages::UNFORGEABLE_MESSAGES;
use super::{Message, Why};
use crate::model::declare::{flaws, number, phases, roles, settings, span, timers};
use crate::model::{ArgKind, Byzantine, Citation, EpochSpec, OverlapRequirement, Span, Spec};

/// The static description of PBFT.
pub(super) const SPEC: Spec = Spec {
    id: "pbft",
    name: text!("name", "PBFT"),
    summary: text!(
        "summary",
        "A primary orders requests, and the replicas verify the order in two rounds of voting. PBFT \
         tolerates Byzantine replicas with less than a third of the total weight, such as one replica out \
         of four."
    ),
    sources: &[
        Citation {
            by: "M. Castro, B. Liskov",
            title: "Practical Byzantine Fault Tolerance, OSDI",
            year: 1999,
        },
        Citation {
            by: "M. Castro",
            title: "Practical Byzantine Fault Tolerance, PhD thesis, MIT",
            year: 2001,
        },
    ],
    epoch: EpochSpec { name: text!("epoch", "view"), kind: ArgKind::Number },
    phases: PHASES,
    must_meet: &[
        OverlapRequirement {
            a: PREPARE,
            b: PREPARE,
            why: text!(
                "apart.prepare",
                "a Byzantine primary could get two requests prepared with the same sequence number"
            ),
        },
        OverlapRequirement {
            a: COMMIT,
            b: VIEW_CHANGE,
            why: text!("apart.commit", "a new view could miss an executed request"),
        },
    ],
    roles: Role::WORDS,
    messages: Message::WORDS,
    rules: Why::WORDS,
    timers: Timer::WORDS,
    settings: Set::SETTINGS,
    flaws: Flaws::FLAWS,
    byzantine: Some(Byzantine::new(text!("slot", "number"), text!("epoch", "view"), UNFORGEABLE_MESSAGES)),
    rounds: &[&super::rounds::ROUNDS],
};

phases! {
    /// The replicas that have left a view, so that the next can begin.
    pub(super) VIEW_CHANGE = "view-change" "view change";
    /// The replicas that accept a number for a request.
    pub(super) PREPARE = "prepare" "prepare";
    /// The replicas that are prepared. A checkpoint needs such a quorum too.
    pub(super) COMMIT = "commit" "commit";
}

roles! {
    /// The roles of a replica.
    pub enum Role {
        Backup = "backup" "backup" 0,
        Changing = "changing" "changing views" 1,
        Primary = "primary" "primary" 3,
    }
}

timers! {
    /// Its timers.
    pub enum Timer {
        /// A request or a view change has timed out.
        View "view timeout" Shown by "timeout",
        /// Execution has stalled, so the replica broadcasts its status.
        Status "status timer" Hidden by "status",
    }
}

settings! {
    /// What can be set.
    pub struct Set {
        /// How long a backup waits for a request to be executed before it starts a view change. The timeout
        /// doubles after each failed view.
        timeout: Span = ("timeout", "View timeout", Timing, span(1..=60_000, 200)),
        /// How often an idle replica broadcasts its status so that lost messages can be resent.
        status: Span = ("status", "Status interval", Timing, span(1..=60_000, 120)),
        /// The number of requests between checkpoints. Up to twice this many requests can be ordered after
        /// the last stable checkpoint.
        checkpoint: u32 = ("checkpoint", "Checkpoint every", Switch, number(1..=128, 10)),
    }
}

flaws! {
    /// Classic mistakes.
    pub struct Flaws {
        no_commit_phase = "no-commit-phase" "No commit phase" breaks "no-fork",
        ignores_prepared = "ignores-prepared" "A new view ignores prepared requests" breaks "no-fork",
        trusts_one_reply = "trusts-one-reply" "The client trusts one reply" breaks "linearizable",
    }
}
