//! The fixed properties of the protocol: its phases, roles, timers, settings and flaws, and their names.

use super::messages::PASSED_ON;
use super::{Message, Why};
use crate::model::declare::{flaws, phases, roles, settings, span, timers};
use crate::model::{ArgKind, Byzantine, Epoch, MeetRule, Source, Span, Spec};

/// The fixed properties of Tendermint.
pub(super) const SPEC: Spec = Spec {
    id: "tendermint",
    name: text!("name", "Tendermint"),
    summary: text!(
        "summary",
        "Validators vote by stake, twice for each block, and a quorum is more than two thirds. Liars with less than \
         a third cannot fork the chain, and those that do fork it leave signed evidence."
    ),
    sources: &[Source {
        by: "E. Buchman, J. Kwon, Z. Milosevic",
        title: "The latest gossip on BFT consensus",
        year: 2018,
    }],
    epoch: Epoch { name: text!("epoch", "height"), kind: ArgKind::Number },
    phases: PHASES,
    must_meet: &[
        MeetRule {
            a: PREVOTE,
            b: PREVOTE,
            why: text!("apart.prevote", "validators could lock on two blocks in one round"),
        },
        MeetRule {
            a: PRECOMMIT,
            b: PREVOTE,
            why: text!("apart.precommit", "a later round could ignore the locks on a committed block"),
        },
    ],
    roles: Role::WORDS,
    messages: Message::WORDS,
    rules: Why::WORDS,
    timers: Timer::WORDS,
    settings: Set::SETTINGS,
    flaws: Flaws::FLAWS,
    byzantine: Some(Byzantine::new(text!("epoch", "height"), text!("round", "round"), PASSED_ON)),
};

phases! {
    /// The first vote, whose quorum lets a validator lock.
    pub(super) PREVOTE = "prevote" "prevote";
    /// The second vote, whose quorum commits.
    pub(super) PRECOMMIT = "precommit" "precommit";
}

/// The number that a proposal has in place of a phase.
pub(super) const PROPOSAL: u8 = PHASES.len() as u8;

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
        /// No proposal has come.
        Propose "proposal" Shown,
        /// A quorum has prevoted, but not for one block.
        Prevote "prevotes" Shown,
        /// A quorum has precommitted, but not one block.
        Precommit "precommits" Shown,
        /// No request has come.
        Idle "empty block" Hidden,
        /// The height lasts, so the validator passes on what it holds.
        Gossip "gossip" Hidden,
    }
}

settings! {
    /// What can be set.
    pub struct Set {
        /// How long a validator waits for the proposal of round 0 before it prevotes nil.
        propose: Span = ("propose", "Wait for a proposal", Timing, span(1..=60_000, 80)),
        /// How long it waits in round 0 for more votes, once a quorum has voted but does not agree.
        vote: Span = ("vote", "Wait for more votes", Timing, span(1..=60_000, 30)),
        /// How much longer both time-outs are in each further round.
        growth: Span = ("growth", "Growth per round", Timing, span(0..=60_000, 20)),
        /// How long validators wait for a request before they make a block without one.
        idle: Span = ("idle", "Empty block after", Timing, span(1..=60_000, 200)),
        /// How often a validator passes on all votes that it holds, as long as a height is not decided.
        gossip: Span = ("gossip", "Gossip every", Timing, span(1..=60_000, 120)),
    }
}

flaws! {
    /// Classic mistakes.
    pub struct Flaws {
        ignores_lock = "ignores-lock" "Ignores its lock" breaks "no-fork",
        simple_majority = "simple-majority" "A simple majority is a quorum" breaks "no-fork",
        counts_twice = "counts-twice" "Counts a twin twice" breaks "certified",
        forgets_vote = "forgets-vote" "Forgets its votes in a restart" breaks "blameless",
    }
}
