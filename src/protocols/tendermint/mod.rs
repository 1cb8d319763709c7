//! Tendermint: validators with stakes agree on a chain of blocks, while less than a third of the stake lies.
//!
//! # Problem
//!
//! Two majorities share a node, but that node may lie and tell each side something else.
//!
//! # Idea
//!
//! A quorum is more than two thirds of the stake, so two quorums share more than a third, and thus an honest
//! validator. Each *height* has *rounds*, and each round a proposer and two votes. A validator that sees a quorum of
//! *prevotes* for the proposed block *locks* on it, and *precommits* it. A quorum of precommits commits the block. A
//! locked validator prevotes for another block only if that has had a quorum of prevotes since.
//!
//! # Messages
//!
//! | message | from, to | says |
//! |---|---|---|
//! | `Proposal(h, r, block, vr)` | proposer → all | I propose this block, which had a quorum of prevotes in round `vr` |
//! | `Prevote(h, r, block or nil, vr)` | all → all | I accept the proposal, and have no lock from a round after `vr` |
//! | `Precommit(h, r, block or nil)` | all → all | I have seen a quorum of prevotes, and am locked |
//! | `Request(command)` | the node that was asked → all | a client has signed this request |
//! | `Gossip(h, votes)` | all → all, while a height lasts | I am at this height, and hold these signed votes |
//! | `Blocks(h, blocks)` | answer to `Gossip` | these blocks are committed, each with its quorum of precommits |
//!
//! # Invariants
//!
//! - An honest validator signs one vote of each kind in a round, and never denies a lock.
//! - If a block is committed in a round, no other block gets a quorum of prevotes in that round or a later one.
//!
//! # What keeps its promises
//!
//! - *A vote or proposal* is on disk before it leaves, in one write with all votes that the validator holds for that
//!   height. After a restart it has its round, its lock, and the votes that justify both.
//! - *Late and doubled votes* do no harm: each names its height and round, and a signer counts once for it.
//! - *A commit* is on disk before the client is answered. The client believes equal answers from more than a third of
//!   the stake.
//! - *Time-outs* only make a validator vote for nil or begin the next round. Safety depends on no clock.
//! - *Gossip* hands every vote that one honest validator holds to all, so a lock that a liar has shown to only one does
//!   not block the others.
//!
//! # What is left out
//!
//! Signatures and hashes, which are modelled (see `byzantine`); invalid blocks; more than one request in a block;
//! changes of the validator set through the chain; slashing. Votes are passed on periodically, not one by one.
//!
//! Unlike in the paper, a prevote names the round that justifies it, so that a broken lock can be proved from two
//! votes. The *valid value* is no variable, but the block of the latest quorum of prevotes that the proposer holds. As in
//! CometBFT without empty blocks, a height begins when there is a request, or after a pause.
//!
//! # References
//!
//! - E. Buchman, J. Kwon, Z. Milosevic, *The latest gossip on BFT consensus*, 2018: Algorithm 1.
//! - CometBFT, *Proposer Selection Procedure*: the rotation by stake.
//! - Malachite, *Accountable Tendermint*: the round in a prevote.

crate::model::translations!(crate::tendermint);

pub(crate) mod entry;
mod gossip;
#[cfg(test)]
mod invariants;
mod messages;
mod picture;
mod properties;
mod rotation;
mod round;
mod rounds;
mod spec;
mod store;
#[cfg(test)]
mod tests;
mod why;

use crate::byzantine::{ClientService, VoteStore, VoteWithSigners, more_than_a_third};
use crate::model::declare::fields;
use crate::model::picture::{Card, Layout};
use crate::model::{
    self, Arg, Command, Index, Input, Inspection, InspectorField, Key, LocalTime, NodeId, NodeSet,
    OutageCause, Protocol, Setup, SignedVote, Spec, VoteLock, Weight, WritePath,
};
use crate::quorum::Rule;
use messages::Message;
use rotation::ProposerRotation;
use spec::{Flaws, PRECOMMIT, PREVOTE, Role, SPEC, TendermintSettings, Timer};
use store::Durable;
use why::Why;

type StepContext<'a> = model::StepContext<'a, Tendermint>;

/// A validator's static configuration: stakes, quorum thresholds, proposer order, settings and enabled flaws.
#[derive(Clone, Debug)]
pub struct Config {
    rule: Rule,
    /// The stake required for a prevote quorum and for a precommit quorum.
    quorum_stake: [Weight; 2],
    rotation: ProposerRotation,
    settings: TendermintSettings,
    flaws: Flaws,
}

/// A Tendermint validator.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Tendermint {
    disk: Durable,
    service: ClientService,
    /// The proposals and votes for the current and later heights.
    votes: VoteStore,
    round: u32,
    step: ValidatorStep,
    is_proposer: bool,
    /// The validator's latest non-nil precommit at the current height.
    lock: Option<SignedVote>,
    /// Whether the prevote and precommit timers have been started in this round.
    vote_timers_started: [bool; 2],
    /// Whether the validator has already requested missing blocks at this height.
    has_requested_blocks: bool,
    /// The votes that the validator most recently treated as a quorum.
    certificate: Option<VoteWithSigners>,
    /// The votes counted a second time, with their stake. Empty unless the `counts-twice` flaw is enabled.
    double_counted_votes: Vec<(SignedVote, Weight)>,
    is_byzantine_twin: bool,
}

/// A validator's current step within a round.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
enum ValidatorStep {
    /// Has not started round 0 of this height, and is waiting for a request, a vote or the empty-block timeout.
    Idle,
    /// Waiting for the proposal.
    Propose,
    /// Has prevoted and is waiting for the other prevotes.
    Prevote,
    /// Has precommitted and is waiting for the other precommits.
    Precommit,
}

impl Protocol for Tendermint {
    type Message = Message;
    type Timer = Timer;
    type Durable = Durable;
    type Config = Config;

    const SPEC: &'static Spec = &SPEC;

    fn configure(setup: &Setup<'_>) -> Config {
        let (rule, flaws) = (setup.rule.clone(), Flaws::of(setup.settings));
        let majority = Weight(rule.total().0 / 2 + 1);
        let quorum_stake = [PREVOTE, PRECOMMIT]
            .map(|phase| if flaws.simple_majority { majority } else { rule.threshold(phase) });
        Config {
            rotation: ProposerRotation::new(rule.weights()),
            rule,
            quorum_stake,
            settings: TendermintSettings::of(setup.settings),
            flaws,
        }
    }

    fn boot(disk: Durable, ctx: &mut StepContext<'_>) -> Self {
        let mut node = Self {
            service: ClientService::replay(&disk.log, ctx),
            disk,
            votes: VoteStore::default(),
            round: 0,
            step: ValidatorStep::Idle,
            is_proposer: false,
            lock: None,
            vote_timers_started: [false; 2],
            has_requested_blocks: false,
            certificate: None,
            double_counted_votes: Vec::new(),
            is_byzantine_twin: false,
        };
        node.begin_height(ctx);
        node.resume(ctx);
        #[cfg(test)]
        node.assert_invariants(ctx.me, ctx.config.flaws);
        node
    }

    fn step(&mut self, input: Input<Self>, ctx: &mut StepContext<'_>) {
        match input {
            Input::Message { from, message } => match message {
                Message::Signed(signed) => self.on_vote(ctx, from, signed.vote),
                Message::Request(request) => self.on_forwarded_request(ctx, from, request.command),
                Message::Gossip(gossip) => self.on_gossip(ctx, from, &gossip),
                Message::Blocks(blocks) => self.on_blocks(ctx, from, &blocks),
            },
            Input::Timer(timer) => self.on_timer(ctx, timer),
            Input::Request { id, op } => self.on_request(ctx, Command { request: id, op }),
        }
        #[cfg(test)]
        self.assert_invariants(ctx.me, ctx.config.flaws);
    }

    fn become_twin(&mut self, _ctx: &mut StepContext<'_>) {
        self.is_byzantine_twin = true;
    }

    fn vouchers(config: &Config) -> Weight {
        more_than_a_third(&config.rule)
    }

    fn is_overgrown(&self) -> bool {
        self.votes.exceeds_size_limit() || self.service.exceeds_size_limit()
    }

    fn write_path(&self, config: &Config, _me: NodeId, _key: Key, _now: LocalTime) -> WritePath {
        let (height, round) = (self.height(), self.round);
        let proposer = self.proposer(config, round);
        let mut own_votes = self.disk.signed_votes.iter();
        match own_votes.rfind(|vote| vote.step() == (height, round, PREVOTE as u8)) {
            // The proposer is only missed once a request or an empty block has started the round.
            None if self.step == ValidatorStep::Idle => WritePath::QUORUM,
            None => WritePath { proposer: Some(proposer), ..WritePath::QUORUM },
            Some(prevote) => WritePath {
                blocked_by: prevote.command.is_none().then_some(OutageCause::NoProposal(proposer)),
                ..WritePath::QUORUM
            },
        }
    }

    fn inspect(&self) -> Inspection<'_> {
        let role = match (self.is_proposer, self.lock) {
            (true, _) => Role::Proposer,
            (false, Some(_)) => Role::Locked,
            (false, None) => Role::Validator,
        };
        Inspection {
            role: role as u8,
            epoch: self.height().0,
            log: Some(&self.disk.log),
            commit: self.disk.log.last_index(),
            signed: &self.disk.signed_votes,
            certificate: self.certificate.as_ref(),
            ..Inspection::default()
        }
    }

    fn layout(_config: &Config) -> Layout {
        picture::layout()
    }

    fn card(&self, _config: &Config, _now: LocalTime, card: &mut Card) {
        picture::fill_card(self, card);
    }

    fn fields(&self, config: &Config, out: &mut Vec<InspectorField>) {
        let none = Arg::from(None::<NodeId>);
        let block =
            |vote: Option<SignedVote>| vote.and_then(|vote| vote.command).map_or(none, |own| Arg::Op(own.op));
        let round = |vote: Option<SignedVote>| vote.map_or(none, |vote| vote.round.into());
        let valid = self.latest_valid_vote(config, u32::MAX);
        fields! { out;
            Disk "height" = self.height(),
            Memory "round" = self.round,
            Memory "proposer" = self.proposer(config, self.round),
            Disk "locked block" = block(self.lock),
            Disk "locked in round" = round(self.lock),
            Memory "valid block" = block(valid),
            Memory "valid in round" = round(valid),
            Memory "pending requests" = self.service.pending_requests.len() as u32,
        }
    }
}

impl Tendermint {
    /// Returns the height that the validator is currently deciding.
    fn height(&self) -> Index {
        self.disk.log.last_index() + 1
    }

    fn proposer(&self, config: &Config, round: u32) -> NodeId {
        config.rotation.proposer(self.disk.log.last_index().0 as usize + round as usize)
    }

    /// Restores the round, step and lock from the votes on disk.
    fn resume(&mut self, ctx: &mut StepContext<'_>) {
        let height = self.height();
        let Some(last) = self.disk.signed_votes.last().copied().filter(|last| last.slot == height) else {
            return ctx.because(Why::Start { height });
        };
        if ctx.config.flaws.forgets_vote {
            return ctx.because(Why::StartBlank { height });
        }
        ctx.because(Why::Resume { height, round: last.round });
        self.votes.merge(ctx, &self.disk.received_votes);
        self.lock = self.disk.signed_votes.iter().rfind(|vote| vote.lock == VoteLock::Taken).copied();
        self.enter_round(ctx, last.round);
        self.step = match usize::from(last.phase) {
            PREVOTE => ValidatorStep::Prevote,
            PRECOMMIT => ValidatorStep::Precommit,
            _ => ValidatorStep::Propose,
        };
        // A validator that forms a quorum by itself needs a timer to continue, because no message may arrive.
        ctx.set_timer(Timer::Idle, model::Span::ms(1));
    }
}

impl Config {
    fn others(&self, me: NodeId) -> NodeSet {
        NodeSet::full(self.rule.nodes()).minus(NodeSet::only(me))
    }
}
