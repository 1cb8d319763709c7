//! Paxos for a single decree: the Synod.
//!
//! # Problem
//!
//! Several nodes may each propose a value. One of the values has to be *chosen*, and stay chosen, although
//! messages may be lost, late and repeated, and nodes may crash and restart.
//!
//! # Idea
//!
//! The protocol uses numbered attempts, *ballots*, which any proposer may start at any time. Before a
//! proposer asks acceptors to accept a value, a quorum has to promise to accept nothing older, and to report
//! the proposals that it has already accepted. If there are any, the proposer gives up its own value, and
//! proposes the value of the highest of these ballots. So a value that may have been chosen before is
//! proposed again (P2c).
//!
//! # Messages
//!
//! | message | from, to | says |
//! |---|---|---|
//! | `Prepare(b)` | proposer → acceptors | promise to accept nothing below b; what have you accepted? |
//! | `Promise(b, accepted?)` | acceptor → proposer | promised; this is the proposal that I accepted last |
//! | `Accept(b, v)` | proposer → acceptors | accept v |
//! | `Accepted(b, v)` | acceptor → learners, proposer | accepted |
//! | `Nack(b, promised)` | acceptor → proposer | refused: I have promised a higher ballot |
//! | `Learn` | learner → acceptors | what have you accepted? |
//!
//! Every node is proposer, acceptor and learner. Settings can switch off roles: only the first `proposers`
//! nodes propose, and only the last `learners` nodes learn. A node of weight 0 is no acceptor, and gets no
//! questions. A write proposes its value. For a read, the node proposes a value that it finds accepted
//! (§2.3). The answer is *nothing* if a quorum that promised after the read began has accepted nothing.
//!
//! A learner that does not know the outcome asks the acceptors from time to time. If their last accepted
//! proposals contain no quorum for one ballot, a proposer has to propose the value again. The learner's own
//! proposer does that (§2.3).
//!
//! # Invariants
//!
//! - P1a: an acceptor accepts ballot b iff it has not answered a `Prepare` above b.
//! - P2c: if (b, v) is proposed, there is a quorum of the prepare phase such that either no acceptor in it
//!   has accepted a proposal below b, or v is the value of the highest ballot below b accepted in it.
//! - Hence only one value is ever chosen, and only a value that a client has proposed.
//! - Only quorums of *different* phases must intersect (Flexible Paxos).
//!
//! # What keeps its promises
//!
//! - *A promise and an acceptance.* Both are on disk before they are sent. Each message names the ballot to
//!   which it belongs, and a message of an older ballot is refused.
//! - *A ballot.* Its round is on disk before the first `Prepare` leaves. So the proposer does not use it
//!   again after a restart, and does not count answers to a ballot from before the restart.
//! - *"Nothing is chosen."* This is the answer only to reads that were waiting when the ballot began, since
//!   promises report the state at the time at which they were made.
//! - *A chosen value.* Learners count each ballot separately, and each acceptor once, so a late or repeated
//!   `Accepted` adds nothing. If an acceptor restarts after it has written an acceptance and before it has
//!   sent it, the acceptance still counts: every later ballot asks for it, and a learner that lacks it, or
//!   that has forgotten the outcome, asks again.
//!
//! # What is left out
//!
//! More than one decree (see Multi-Paxos), a distinguished learner, a distinguished proposer.
//!
//! # References
//!
//! - L. Lamport, *The Part-Time Parliament*, TOCS 1998.
//! - L. Lamport, *Paxos Made Simple*, SIGACT News 2001.
//! - H. Howard, D. Malkhi, A. Spiegelman, *Flexible Paxos*, OPODIS 2016.

crate::model::translations!(crate::paxos);

mod acceptor;
pub(crate) mod entry;
mod learner;
mod messages;
mod picture;
mod proposer;
mod rounds;
mod spec;
mod why;

#[cfg(test)]
mod storm_tests;
#[cfg(test)]
mod tests;

pub use messages::{Accept, Accepted, Learn, Message, Nack, Prepare, Promise};
pub(crate) use spec::SPEC;
pub use spec::{ACCEPT, Flaws, PREPARE, Role, Set, Timer};
pub use why::Why;

use crate::model::declare::fields;
use crate::model::{
    self, Arg, ArgKind, Ballot, CellState, Command, Input, Inspection, InspectorField, Key, LocalTime,
    NodeId, NodeSet, Op, OutageCause, Outcome, Protocol, QuorumProgress, Setup, Spec, StateCell, WritePath,
};
use crate::quorum::Rule;
use acceptor::Acceptor;
use learner::Learner;
use proposer::Proposer;

type StepContext<'a> = model::StepContext<'a, Paxos>;

/// The state that survives a crash.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Durable {
    /// The highest ballot promised.
    pub promised: Ballot,
    /// The most recently accepted proposal.
    pub accepted: Option<(Ballot, Command)>,
    /// The last round that this node's proposer started. It is stored so that no ballot is reused.
    pub round: u32,
}

/// One write to the disk.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Write {
    /// A ballot is promised.
    Promised(Ballot),
    /// A proposal is accepted.
    Accepted(Ballot, Command),
    /// The proposer starts a round.
    Round(u32),
}

/// The configuration, which is constant during a run.
#[derive(Clone, Debug)]
pub struct Config {
    rule: Rule,
    proposers: NodeSet,
    acceptors: NodeSet,
    learners: NodeSet,
    settings: Set,
    flaws: Flaws,
}

/// A Paxos node, which combines an acceptor, a proposer and a learner.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Paxos {
    me: NodeId,
    acceptor: Acceptor,
    proposer: Proposer,
    learner: Learner,
}

impl Protocol for Paxos {
    type Message = Message;
    type Timer = Timer;
    type Durable = Durable;
    type Config = Config;

    const SPEC: &'static Spec = &SPEC;
    const BY_QUORUM: bool = true;

    fn configure(setup: &Setup<'_>) -> Config {
        let (rule, settings) = (setup.rule.clone(), Set::of(setup.settings));
        let nodes = rule.nodes() as u32;
        let proposers = settings.proposers.clamp(1, nodes.max(1));
        let non_learners = nodes.saturating_sub(settings.learners.max(1));
        Config {
            proposers: NodeId::all(proposers as usize).collect(),
            acceptors: rule.voters(),
            learners: NodeId::all(rule.nodes()).skip(non_learners as usize).collect(),
            flaws: Flaws::of(setup.settings),
            settings,
            rule,
        }
    }

    fn boot(durable: Durable, ctx: &mut StepContext<'_>) -> Self {
        let StepContext { me, config, .. } = *ctx;
        let acceptor = Acceptor::boot(ctx, durable);
        if config.flaws.reuses_ballot && acceptor.promised() > Ballot::ZERO {
            ctx.because(Why::ForgetBallots {});
        }
        let proposer = Proposer::boot(ctx, acceptor.promised());
        let mut learner = Learner::default();
        if config.learners.contains(me) {
            learner.boot(ctx);
        }
        Self { me, acceptor, proposer, learner }
    }

    fn set_initial(&mut self, nodes: &[model::InitialNode], _ctx: &mut StepContext<'_>) {
        model::Durable::set_initial(&mut self.acceptor.disk, nodes, self.me);
        self.proposer.observe_ballot(self.acceptor.promised());
    }

    fn step(&mut self, input: Input<Self>, ctx: &mut StepContext<'_>) {
        match input {
            Input::Message { from, message } => self.on_message(ctx, from, message),
            Input::Timer(Timer::Retry) => {
                self.proposer.on_retry(ctx, &mut self.acceptor.disk);
            }
            Input::Timer(Timer::Learn) => self.on_learn_timer(ctx),
            Input::Request { id, op } => self.on_request(ctx, Command { request: id, op }),
        }
        self.assert_invariants();
    }

    fn write_path(&self, _config: &Config, _me: NodeId, _key: Key, _now: LocalTime) -> WritePath {
        let blocked_by = (self.proposer.failed_rounds() > 1).then_some(OutageCause::CompetingProposers);
        WritePath { blocked_by, ..WritePath::QUORUM }
    }

    fn inspect(&self) -> Inspection<'_> {
        let ballot = self.proposer.ballot();
        let proposed = self.proposer.proposed();
        let decided = self.learner.decided();
        let role = match (self.proposer.role(), decided) {
            (Role::Idle, Some(_)) => Role::Decided,
            (role, _) => role,
        };
        Inspection {
            role: role as u8,
            epoch: ballot.unwrap_or(self.acceptor.promised()).bits(),
            leads: proposed.is_some(),
            promised: Some(self.acceptor.promised()).filter(|ballot| *ballot != Ballot::ZERO),
            accepted: self.acceptor.accepted(),
            proposed,
            decided,
            ..Inspection::default()
        }
    }

    fn layout(config: &Config) -> crate::model::picture::Layout {
        picture::layout(config)
    }

    fn card(&self, config: &Config, _now: crate::model::LocalTime, card: &mut crate::model::picture::Card) {
        picture::fill_card(self, config, card);
    }

    fn gathering(&self, _config: &Config) -> Option<QuorumProgress> {
        self.proposer.quorum_progress()
    }

    fn fields(&self, config: &Config, out: &mut Vec<InspectorField>) {
        let value = |command: Option<Command>| command.and_then(|command| command.op.value());
        let accepted = self.acceptor.accepted();
        if config.acceptors.contains(self.me) {
            fields! { out;
                Disk "promised" = Some(self.acceptor.promised()),
                Disk "accepted in ballot" = accepted.map(|(ballot, _)| ballot),
                Disk "accepted value" = value(accepted.map(|(_, command)| command)),
            }
        }
        if config.proposers.contains(self.me) {
            fields! { out;
                Disk "last round" = self.acceptor.disk.round,
                Memory "proposing in ballot" = self.proposer.ballot(),
                Memory "proposed value" = value(self.proposer.proposed().map(|(_, command)| command)),
                Memory "clients waiting" = self.proposer.pending_request_count(),
                Memory "rounds lost in a row" = self.proposer.failed_rounds(),
            }
        }
        if config.learners.contains(self.me) {
            fields! { out; Memory "learned" = value(self.learner.decided()) }
        }
    }

    fn cells(&self, _config: &Config, out: &mut Vec<StateCell>) {
        let learned = self.learner.decided();
        let accepted = self.acceptor.accepted();
        let Some(command) = learned.or(accepted.map(|(_, command)| command)) else { return };
        out.push(StateCell {
            group: text!("cell.value", "Value"),
            name: Arg::Word(text!("cell.the-one", "single value")),
            value: Arg::Packed(ArgKind::Value, model::Packed::pack(command.op.value())),
            version: None,
            state: if learned.is_some() { CellState::Settled } else { CellState::Pending },
        });
    }
}

impl Paxos {
    fn on_message(&mut self, ctx: &mut StepContext<'_>, from: NodeId, message: Message) {
        // The proposer notes the ballots of all messages here, so that its next round is higher than all of
        // them.
        self.proposer.observe_ballot(message.ballot());
        match message {
            Message::Prepare(request) => self.acceptor.on_prepare(ctx, from, request),
            Message::Promise(promise) => {
                self.proposer.on_promise(ctx, &mut self.acceptor.disk, from, &promise);
            }
            Message::Accept(request) => self.acceptor.on_accept(ctx, from, &request),
            Message::Accepted(answer) => self.on_accepted(ctx, from, &answer),
            Message::Nack(nack) => self.proposer.on_nack(ctx, from, &nack),
            Message::Learn(_) => self.acceptor.on_learn(ctx, from),
        }
    }

    /// Passes an acceptance to the learner, and to the proposer if it owns the ballot.
    fn on_accepted(&mut self, ctx: &mut StepContext<'_>, from: NodeId, answer: &Accepted) {
        let Accepted { ballot, command } = *answer;
        let mine = self.proposer.proposed().is_some_and(|(own, _)| own == ballot);
        if mine {
            self.proposer.on_accepted(ctx, from, ballot);
        }
        if ctx.config.learners.contains(self.me) {
            self.learner.on_accepted(ctx, from, ballot, command);
            self.finish_if_decided(ctx);
        } else if !mine {
            ctx.because(Why::IgnoredAccepted { from, ballot });
        }
    }

    fn on_learn_timer(&mut self, ctx: &mut StepContext<'_>) {
        self.learner.on_learn_timer(ctx);
        let may_propose = ctx.config.proposers.contains(self.me) && self.proposer.is_idle();
        if may_propose && self.learner.has_exhausted_queries() {
            self.learner.reset_query_count();
            self.proposer.propose_to_learn(ctx, &mut self.acceptor.disk);
        }
    }

    fn on_request(&mut self, ctx: &mut StepContext<'_>, command: Command) {
        match command.op {
            Op::Write { .. } | Op::Read { .. } => {}
            Op::Noop
            | Op::Cas { .. }
            | Op::ReadAt { .. }
            | Op::Acquire { .. }
            | Op::Prolong { .. }
            | Op::Release { .. }
            | Op::Pair { .. }
            | Op::Reweigh { .. }
            | Op::Clock { .. }
            | Op::End { .. }
            | Op::Tree(_) => {
                ctx.because(Why::IgnoredRequest {});
                ctx.reply(command.request, Outcome::Refused);
                return;
            }
        }
        if self.learner.decided().is_some() {
            ctx.because(Why::AnswerDecided { value: command.op.value() });
            self.proposer.add_pending_request(command);
            self.finish_if_decided(ctx);
        } else if ctx.config.proposers.contains(self.me) {
            self.proposer.on_request(ctx, &mut self.acceptor.disk, command);
        } else {
            let to = ctx.config.proposers.iter().next();
            ctx.because(Why::Redirect { to });
            ctx.reply(command.request, Outcome::Redirect(to));
        }
    }

    /// Stops the proposer once the outcome is known.
    fn finish_if_decided(&mut self, ctx: &mut StepContext<'_>) {
        if let Some(chosen) = self.learner.decided() {
            self.proposer.finish_with_chosen(ctx, chosen);
        }
    }

    /// Checks conditions that must always hold, whatever messages arrive.
    fn assert_invariants(&self) {
        let own = self.proposer.ballot().map_or(0, Ballot::round);
        debug_assert!(own <= self.acceptor.disk.round, "a ballot is used before it is written");
        debug_assert!(
            self.learner.decided().is_none() || self.proposer.pending_request_count() == 0,
            "a client waits although the outcome is known"
        );
    }
}

impl model::Durable for Durable {
    type Write = Write;

    fn set_initial(&mut self, nodes: &[model::InitialNode], me: NodeId) {
        let own = nodes[me.index()];
        self.promised = Ballot::of_term(own.term);
        self.accepted = own.accepted.map(|(round, _)| Ballot::of_term(round)).zip(own.accepted_command());
        // The state does not say who used its ballots, so no proposer may use them again.
        self.round = nodes.iter().map(|node| node.term.0).max().unwrap_or(0);
    }

    fn apply(&mut self, write: &Write) {
        match *write {
            Write::Promised(ballot) => self.promised = ballot,
            Write::Accepted(ballot, command) => {
                // An acceptor that accepts a ballot has also promised it.
                self.promised = self.promised.max(ballot);
                self.accepted = Some((ballot, command));
            }
            Write::Round(round) => self.round = round,
        }
    }

    fn accepted(&self) -> Option<(Ballot, Command)> {
        self.accepted
    }
}

/// Returns the reply to a client that requested `command`, given that `chosen` was chosen.
fn request_outcome(command: Command, chosen: Command) -> Outcome {
    if command == chosen { Outcome::Done } else { Outcome::Value(chosen.op.value()) }
}
