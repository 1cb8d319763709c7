//! The static description of the protocol: its phases, roles, timers, settings and flaws, with their display names.

use super::messages::UNFORGEABLE_MESSAGES;
use super::{Message, Why};
use crate::model::declare::{flaws, phases, roles, settings, span, timers};
use crate::model::{ArgKind, Byzantine, Citation, EpochSpec, OverlapRequirement, Span, Spec};

/// The static description of Tendermint.
pub(super) const SPEC: Spec = Spec {
    id: "tendermint",
    name: text!("name", "Tendermint"),
    summary: text!(
        "summary",
        "Each block is voted on twice, and a quorum is over two thirds of the stake. Attackers with under \
         a third of the stake cannot fork the chain, and any fork leaves signed evidence."
    ),
    sources: &[Citation {
        by: "E. Buchman, J. Kwon, Z. Milosevic",
        title: "The latest gossip on BFT consensus",
        year: 2018,
    }],
    epoch: EpochSpec { name: text!("epoch", "height"), kind: ArgKind::Number },
    phases: PHASES,
    must_meet: &[
        OverlapRequirement {
            a: PREVOTE,
            b: PREVOTE,
            why: text!("apart.prevote", "validators could lock on two different blocks in the same round"),
        },
        OverlapRequirement {
            a: PRECOMMIT,
            b: PREVOTE,
            why: text!("apart.precommit", "a later round could ignore the locks on a committed block"),
        },
    ],
    roles: Role::WORDS,
    messages: Message::WORDS,
    rules: Why::WORDS,
    timers: Timer::WORDS,
    settings: TendermintSettings::SETTINGS,
    flaws: Flaws::FLAWS,
    byzantine: Some(Byzantine::new(text!("epoch", "height"), text!("round", "round"), UNFORGEABLE_MESSAGES)),
    rounds: &[&super::rounds::ROUNDS],
};

phases! {
    /// The first vote, whose quorum lets a validator lock.
    pub(super) PREVOTE = "prevote" "prevote";
    /// The second vote, whose quorum commits.
    pub(super) PRECOMMIT = "precommit" "precommit";
}

/// The pseudo-phase number that marks a signed message as a proposal rather than a vote.
pub(super) const PROPOSAL_PHASE: u8 = PHASES.len() as u8;

roles! {
    /// The roles of a validator.
    pub enum Role {
        Validator = "validator" "validator" 0,
        Locked = "locked" "locked" 0,
        Proposer = "proposer" "proposer" 1,
    }
}

timers! {
    /// Its timers.
    pub enum Timer {
        /// No proposal arrived in time.
        Propose "proposal timeout" Shown by "propose",
        /// A quorum has prevoted, but not for the same block.
        Prevote "prevote timeout" Shown by "vote",
        /// A quorum has precommitted, but not for the same block.
        Precommit "precommit timeout" Shown by "vote",
        /// No request arrived in time.
        Idle "empty block timer" Hidden by "idle",
        /// The height is still undecided, so the validator gossips the votes that it has collected.
        Gossip "gossip timer" Hidden by "gossip",
    }
}

settings! {
    /// What can be set.
    pub struct TendermintSettings {
        /// How long a validator waits for a proposal in round 0 before it prevotes nil.
        propose: Span = ("propose", "Proposal timeout", Timing, span(1..=60_000, 80)),
        /// How long a validator waits for more votes in round 0 when a quorum has voted but the votes do not
        /// match.
        vote: Span = ("vote", "Vote timeout", Timing, span(1..=60_000, 30)),
        /// How much the proposal and vote timeouts increase with each round.
        growth: Span = ("growth", "Increase per round", Timing, span(0..=60_000, 20)),
        /// How long validators wait for a request before they create an empty block.
        idle: Span = ("idle", "Empty block after", Timing, span(1..=60_000, 200)),
        /// How often a validator forwards the votes that it has collected while the current height is
        /// undecided.
        gossip: Span = ("gossip", "Gossip every", Timing, span(1..=60_000, 120)),
    }
}

flaws! {
    /// Classic mistakes.
    pub struct Flaws {
        ignores_lock = "ignores-lock" "Ignores its lock" breaks "no-fork",
        simple_majority = "simple-majority" "Treats a simple majority as a quorum" breaks "no-fork",
        counts_twice = "counts-twice" "Counts a twin twice" breaks "certified",
        forgets_vote = "forgets-vote" "Forgets its votes on restart" breaks "blameless",
    }
}
