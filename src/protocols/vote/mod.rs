//! A weighted vote.
//!
//! # Problem
//!
//! Several nodes have to agree whether to carry out a command, and some votes count more than others.
//!
//! # Idea
//!
//! A coordinator puts a *motion* to all nodes. Each node votes yes or no, and never changes its vote. The
//! motion is carried when the weight of the yes votes reaches the threshold, and rejected when it can no
//! longer reach it. The coordinator tells all nodes the outcome. Because votes never change, two counts of
//! the same motion cannot have different outcomes.
//!
//! # Messages
//!
//! | message | from, to | says |
//! |---|---|---|
//! | `Ask` | coordinator → all | yes or no? |
//! | `Answer` | voter → coordinator | its vote; the same however often it is asked |
//! | `Decision` | a node that knows the outcome → all, or a node that asks | carried or rejected |
//! | `Inquire` | voter in doubt → all | what is the outcome? |
//!
//! Each request becomes a motion of the node that received it. A motion is numbered by round and coordinator,
//! so that two coordinators can each have a motion at the same time. The last `no_voters` nodes vote no. The
//! slot of a motion, which is a single number, is (round − 1) · nodes + coordinator's place. A rejected
//! motion decides the no-op. The answer to a read is the value that was carried last, as far as the node
//! knows.
//!
//! # Code
//!
//! Each node is a `Voter` (`voter.rs`) and a `Coordinator` (`coordinator.rs`). This file declares the
//! messages and the state on disk, and passes each input to one of the two. `motions.rs` stores the motions
//! that a node knows. `spec.rs` has the settings and all other names, `why.rs` the rules, and `entry.rs` the
//! guarantees and scenarios.
//!
//! # Invariants
//!
//! - All nodes that know the outcome of a motion know the same outcome.
//! - A motion is carried only if the weight of the yes votes reaches the threshold, and rejected only if the
//!   remaining votes are not enough to reach it.
//!
//! # What keeps its promises
//!
//! - *A vote.* It is on disk before it is sent, and repeated whenever a node asks for it.
//! - *A motion's number.* It is on disk before any other node hears of it. After a crash the same motion is
//!   put to the vote again.
//! - *An outcome.* It is on the coordinator's disk before it is told. Otherwise, if weights were edited
//!   meanwhile, a new count of the same votes could have another outcome.
//! - *A count.* Each voter counts only once for a motion, however often its answer arrives.
//!
//! # What is left out
//!
//! The protocol is not consensus: between its vote and the outcome a voter is *in doubt*. If all nodes that
//! know the outcome are down (often this is only the coordinator), it stays in doubt until one of them
//! restarts. Nodes never forget a motion. If a client asks a second node, the request becomes a second
//! motion.
//!
//! # References
//!
//! - D. K. Gifford, *Weighted Voting for Replicated Data*, SOSP 1979.
//! - R. H. Thomas, *A Majority Consensus Approach to Concurrency Control*, TODS 1979.
//! - J. Gray, *Notes on Data Base Operating Systems*, 1978: the meaning of being in doubt.

crate::model::translations!(crate::vote);

mod coordinator;
pub(crate) mod entry;
mod motions;
mod picture;
pub mod properties;
mod rounds;
mod spec;
#[cfg(test)]
mod tests;
mod voter;
mod why;

pub use motions::Motions;
pub(crate) use spec::SPEC;
pub use spec::{DECIDE, Flaws, Role, Set, Timer};
pub use why::Why;

use crate::model::declare::{fields, messages, variants};
use crate::model::{
    self, Ballot, Command, Fact, Forge, Forgery, Input, Inspection, InspectorField, Key,
    LegacyMessageNumbering, LocalTime, NodeId, NodeSet, Op, Outcome, Protocol, QuorumProgress, Setup, Spec,
    WritePath,
};
use crate::quorum::Rule;
use coordinator::Coordinator;
use voter::Voter;

type StepContext<'a> = model::StepContext<'a, Vote>;

variants! {
    /// The messages between nodes.
    pub enum Message {
        /// Asks a node to vote on a motion.
        Ask {
            /// The motion.
            motion: Ballot,
            /// The command on which the nodes vote.
            command: Command,
        },
        /// A vote.
        Answer {
            /// The motion.
            motion: Ballot,
            /// Whether the sender votes yes.
            yes: bool,
        },
        /// The outcome of a motion.
        Decision {
            /// The motion.
            motion: Ballot,
            /// The command of the motion.
            command: Command,
            /// Whether it was carried.
            carried: bool,
        },
        /// Asks for the outcome.
        Inquire {
            /// The motion.
            motion: Ballot,
        },
    }
}

// Each message has a name, a label, a tone and the fields to display. The tones `Yes` and `No` count in a tally,
// and `Routine` is drawn in grey.
messages! {
    impl Message {
        Self::Ask(Ask { motion, command }) => Ask "yes or no?" Plain { motion, value: command.op.value() },
        Self::Answer(Answer { motion, yes: true }) => Yes "yes" Yes { motion },
        Self::Answer(Answer { motion, yes: false }) => No "no" No { motion },
        Self::Decision(Decision { motion, command, carried: true }) =>
            Carried "passed" Plain { motion, value: command.op.value() },
        Self::Decision(Decision { motion, command, carried: false }) =>
            Rejected "rejected" Plain { motion, value: command.op.value() },
        Self::Inquire(Inquire { motion }) => Inquire "outcome?" Routine { motion },
    }
}

/// A node's record of one motion (a proposed write that is put to a vote): its command, the node's vote and the
/// outcome.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) struct MotionRecord {
    /// The command that the motion proposes.
    pub command: Command,
    /// The node's own vote, if it was asked before it knew the outcome.
    pub vote: Option<bool>,
    /// Whether the motion passed, or `None` if the node does not know the outcome.
    pub carried: Option<bool>,
}

/// The state that survives a crash.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Durable {
    /// The round number of the last motion that this node opened, stored so that motion numbers are never reused.
    pub round: u32,
    /// The node's own motion that is still open, as far as it knows.
    pub open: Option<(Ballot, Command)>,
    /// All motions on which the node has voted, or whose outcome it knows.
    pub motions: Motions,
    /// The number and command of the motion that the node last voted on. After a no vote, the command is the no-op.
    pub voted: Option<(Ballot, Command)>,
}

/// One write to the disk.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Write {
    /// Records the number and command of a motion that this node has opened as coordinator.
    Opened(Ballot, Command),
    /// Records the node's vote: the motion's number, its command, and `true` for yes.
    Voted(Ballot, Command, bool),
    /// Records an outcome: the motion's number, its command, and whether it passed.
    Decided(Ballot, Command, bool),
}

/// A node's static configuration: the quorum rule, which nodes vote no, the settings and the enabled flaws.
#[derive(Clone, Debug)]
pub struct Config {
    rule: Rule,
    /// A quorum rule with one vote per node, used by the `counts-heads` flaw.
    unweighted_rule: Rule,
    /// The nodes that vote no.
    nodes_voting_no: NodeSet,
    settings: Set,
    flaws: Flaws,
}

impl Config {
    fn all_nodes(&self) -> NodeSet {
        NodeSet::full(self.rule.nodes())
    }
}

/// A node that votes on all motions and coordinates the motions that its own clients request.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Vote {
    me: NodeId,
    voter: Voter,
    coordinator: Coordinator,
}

impl Protocol for Vote {
    type Message = Message;
    type Timer = Timer;
    type Durable = Durable;
    type Config = Config;

    const SPEC: &'static Spec = &SPEC;

    /// Numbers decision messages as if the coordinator also sent one to itself, which keeps the message numbers in
    /// saved scenarios valid.
    fn numbering(_: &Config, from: NodeId, _: NodeId, message: &Message) -> LegacyMessageNumbering {
        match message {
            Message::Decision(Decision { motion, .. }) if motion.node() == from => {
                LegacyMessageNumbering::BroadcastIncludingSender { round: motion.round() }
            }
            Message::Decision(_) | Message::Ask(_) | Message::Answer(_) | Message::Inquire(_) => {
                LegacyMessageNumbering::NextNumber
            }
        }
    }

    fn configure(setup: &Setup<'_>) -> Config {
        let (rule, settings) = (setup.rule.clone(), Set::of(setup.settings));
        let in_favour = rule.nodes().saturating_sub(settings.no_voters as usize);
        Config {
            unweighted_rule: Rule::majority(rule.nodes(), 1),
            nodes_voting_no: NodeId::all(rule.nodes()).skip(in_favour).collect(),
            flaws: Flaws::of(setup.settings),
            settings,
            rule,
        }
    }

    fn boot(durable: Durable, ctx: &mut StepContext<'_>) -> Self {
        let voter = Voter::boot(ctx, durable);
        let coordinator = Coordinator::boot(ctx, voter.disk.open);
        Self { me: ctx.me, voter, coordinator }
    }

    fn step(&mut self, input: Input<Self>, ctx: &mut StepContext<'_>) {
        match input {
            Input::Message { from, message } => self.on_message(ctx, from, message),
            Input::Timer(Timer::Retry) => self.coordinator.on_retry(ctx),
            Input::Timer(Timer::Doubt) => self.voter.on_doubt_timer(ctx),
            Input::Request { id, op } => self.on_request(ctx, Command { request: id, op }),
        }
    }

    fn write_path(&self, config: &Config, _me: NodeId, _key: Key, _now: LocalTime) -> WritePath {
        // A motion stays open until the supporters pass it, or enough objectors rule that out.
        let (supporters, passes) =
            (config.all_nodes().minus(config.nodes_voting_no), |yes| config.rule.is_quorum(DECIDE, yes));
        let is_needed = |node: &NodeId| match config.nodes_voting_no.contains(*node) {
            true => !passes(supporters) && passes(supporters.or(NodeSet::only(*node))),
            false => passes(supporters) && !passes(supporters.minus(NodeSet::only(*node))),
        };
        let participants: NodeSet = config
            .all_nodes()
            .iter()
            .filter(is_needed)
            .filter(|_| supporters != config.all_nodes())
            .collect();
        let voters =
            if passes(supporters) && participants != supporters { supporters } else { config.all_nodes() };
        // The smallest set of no voters that can defeat a motion consists of those with the highest weights.
        let mut heaviest = Vec::from_iter(config.nodes_voting_no.iter().filter(|_| !passes(supporters)));
        heaviest.sort_by_cached_key(|node| u64::MAX - u64::from(config.rule.weight_of(*node).0));
        let left = |count: &usize| config.all_nodes().minus(heaviest[..*count].iter().copied().collect());
        let needed = (0..heaviest.len()).take_while(|count| passes(left(count))).count();
        WritePath {
            may_vote_no: true,
            voters,
            participants,
            required_replicas: (config.nodes_voting_no, needed as u8),
            ..WritePath::QUORUM
        }
    }

    fn inspect(&self) -> Inspection<'_> {
        let proposed = self.coordinator.current_proposal();
        let last = self.voter.last_outcome();
        let (role, motion) = match (proposed, self.voter.latest_in_doubt(), last) {
            (Some((motion, _)), _, _) => (Role::Coordinating, motion),
            (None, Some(motion), _) => (Role::InDoubt, motion),
            (None, None, Some(Decision { motion, carried: true, .. })) => (Role::Carried, *motion),
            (None, None, Some(Decision { motion, carried: false, .. })) => (Role::Rejected, *motion),
            (None, None, None) => (Role::Idle, Ballot::ZERO),
        };
        Inspection {
            role: role as u8,
            epoch: motion.bits(),
            leads: proposed.is_some(),
            accepted: self.voter.disk.voted,
            proposed,
            decided: last.map(|last| decided_command(last.command, last.carried)),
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
        self.coordinator.quorum_progress()
    }

    fn awaits(&self, message: &Message) -> Option<bool> {
        Some(matches!(message, Message::Answer(_)))
    }

    fn fields(&self, config: &Config, out: &mut Vec<InspectorField>) {
        let opinion = if config.nodes_voting_no.contains(self.me) {
            text!("opinion.against", "no")
        } else {
            text!("opinion.for", "yes")
        };
        fields! { out;
            Disk "votes" = opinion,
            Disk "weight" = config.rule.weight_of(self.me),
            Disk "in doubt about" = self.voter.latest_in_doubt(),
            Disk "known motions" = self.voter.disk.motions.count(),
            Disk "last adopted value" = self.voter.last_passed_value(),
            Disk "own motion" = self.voter.disk.open.map(|(motion, _)| motion),
        }
        if let Some(count) = self.coordinator.vote_totals(config) {
            fields! { out;
                Memory "votes for" = count.yes,
                Memory "votes against" = count.no,
                Memory "votes needed" = config.rule.needed(DECIDE),
                Memory "mean vote V" = count.mean_vote,
            }
        }
        fields! { out; Memory "queued motions" = self.coordinator.queue_len() }
    }
}

impl Vote {
    fn on_message(&mut self, ctx: &mut StepContext<'_>, from: NodeId, message: Message) {
        match message {
            Message::Ask(ask) => self.voter.on_vote_request(ctx, from, ask),
            Message::Answer(vote) => {
                if let Some(decision) = self.coordinator.on_answer(ctx, from, vote) {
                    // The outcome is on disk before any other node hears of it. Otherwise, if weights were
                    // edited meanwhile, a new count after a crash could have another outcome.
                    self.voter.on_decision(ctx, self.me, &decision);
                    let others = ctx.config.all_nodes().minus(NodeSet::only(self.me));
                    ctx.broadcast(others, decision.clone());
                    self.coordinator.close_motion(ctx, &mut self.voter.disk, &decision);
                }
            }
            Message::Decision(decision) => {
                self.voter.on_decision(ctx, from, &decision);
                self.coordinator.close_motion(ctx, &mut self.voter.disk, &decision);
            }
            Message::Inquire(inquiry) => self.voter.on_inquire(ctx, from, inquiry),
        }
    }

    fn on_request(&mut self, ctx: &mut StepContext<'_>, command: Command) {
        match command.op {
            Op::Write { .. } => match self.voter.outcome_of(command) {
                Some(carried) => {
                    ctx.because(Why::AnswerDecided { value: command.op.value(), carried });
                    ctx.reply(command.request, client_outcome(carried));
                }
                None => self.coordinator.on_request(ctx, &mut self.voter.disk, command),
            },
            Op::Read { .. } => {
                let value = self.voter.last_passed_value();
                ctx.because(Why::AnswerRead { value });
                ctx.reply(command.request, Outcome::Value(value));
            }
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
            }
        }
    }
}

/// Returns the motion's command if it passed, or a no-op if it was rejected.
const fn decided_command(command: Command, carried: bool) -> Command {
    if carried { command } else { Command::NOOP }
}

/// Returns the reply for the client that requested the motion.
const fn client_outcome(carried: bool) -> Outcome {
    if carried { Outcome::Done } else { Outcome::Refused }
}

impl model::Message for Message {
    fn brief(&self) -> Fact {
        self.fact()
    }

    fn lie(&mut self, how: Forgery) -> bool {
        self.forge(how)
    }

    fn promises(&self) -> bool {
        match self {
            // A motion number must never be reused, even if its coordinator crashes. An outcome must also stay the
            // same if the weights change later.
            Self::Ask(_) | Self::Answer(_) | Self::Decision(_) => true,
            Self::Inquire(_) => false,
        }
    }
}

impl model::Durable for Durable {
    type Write = Write;

    fn apply(&mut self, write: &Write) {
        match *write {
            Write::Opened(motion, command) => {
                self.round = motion.round();
                self.open = Some((motion, command));
            }
            Write::Voted(motion, command, yes) => {
                self.motions.record_vote(motion, command, yes);
                self.voted = Some((motion, decided_command(command, yes)));
            }
            Write::Decided(motion, command, carried) => {
                self.motions.record_decision(motion, command, carried);
                if self.open.is_some_and(|(open, _)| open == motion) {
                    self.open = None;
                }
            }
        }
    }

    fn weight(&self) -> usize {
        size_of::<Self>() + self.motions.weight()
    }

    fn accepted(&self) -> Option<(Ballot, Command)> {
        self.voted
    }
}
