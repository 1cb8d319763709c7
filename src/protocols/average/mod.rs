//! Average consensus: all nodes converge to the mean of their numbers.
//!
//! # Problem
//!
//! Each node holds a number. All nodes should learn the mean of all numbers, although each hears only its
//! neighbours. This is a different problem from that of Paxos or Raft: there is no decision, no node's number
//! is chosen, and no node ever knows that the process is complete. But the numbers come as close to the mean
//! as desired.
//!
//! # Idea
//!
//! In each round, each node tells its neighbours its number and then moves towards theirs: x ← x + Σ wᵢⱼ (xⱼ
//! − x). As wᵢⱼ = wⱼᵢ, one node gains exactly as much as the other loses, so the mean stays the same. In the
//! long run, the distance from the mean shrinks in each round by a constant factor: the second greatest
//! eigenvalue of the matrix of shares, by absolute value.
//!
//! *Push-sum* gives shares away instead: each node divides a sum and a weight among itself and its
//! neighbours, and its number is their ratio. It sends running totals, so that the next message also contains
//! the share of a lost one. Shares for a neighbour that does not answer do not come back. So if a node has so
//! little weight left that its ratio would not be exact, it keeps its weight, and gives again once it has
//! received some.
//!
//! # Messages
//!
//! | message | from, to | says |
//! |---|---|---|
//! | `Value(r, x)` | node → neighbours | my number in round r is x |
//! | `Push(r, s, w)` | node → neighbours | up to round r I have given each of you s and w in total |
//!
//! A round lasts as long as the timer, on a node's own clock. A node that hears of a later round begins that
//! round at once. Messages that have not arrived by then are not used. With `Value` this changes the mean, as
//! the sender moves and the receiver does not. If a message was only late, the receiver lets its next round
//! last longer. Otherwise it would always be ahead of that neighbour, and would never hear it in time.
//!
//! Numbers are whole billionths. A share is rounded towards zero, in the same way at both ends, so that no
//! amount is lost by rounding. Push-sum divides its weight in whole billionths and keeps the remainder. With
//! each part of the weight it gives the corresponding part of the sum, to the nearest billionth.
//!
//! # Invariants
//!
//! - If every node has heard all its neighbours in a round, the sum of all numbers stays exactly the same.
//!   With push-sum, the total of the sums, and that of the weights, never change, if the shares on their way
//!   are included.
//! - In calm, all numbers come within ε of each other, if the factor is below 1. They come within ε of the
//!   mean, if no node has missed a message.
//!
//! # What keeps its promises
//!
//! - *A number* is told for one round, and is on disk before that: a late message is not used, and a repeated
//!   one says the same. A node that misses a message changes the mean, and reports that.
//! - *A share* of push-sum is part of a running total: a late or repeated message adds nothing. A received
//!   share is written together with the total from which it came, so that a restarted node does not take it
//!   twice.
//!
//! # What is left out
//!
//! Links in one direction only, graphs that change, an optimal weight for each single link (a semidefinite
//! programme), and clients that set numbers during the run.
//!
//! # References
//!
//! - L. Xiao, S. Boyd, *Fast Linear Iterations for Distributed Averaging*, Systems & Control Letters 2004.
//! - D. Kempe, A. Dobra, J. Gehrke, *Gossip-Based Computation of Aggregate Information*, FOCS 2003.
//! - C. Hadjicostis, N. Vaidya, A. Domínguez-García, *Robust Distributed Average Consensus via Exchange
//!   of Running Sums*, IEEE TAC 2016.

crate::model::translations!(crate::average);

mod eigen;
pub(crate) mod entry;
mod graph;
mod picture;
pub mod properties;
mod rounds;
mod spec;
mod why;

#[cfg(test)]
mod tests;

pub(crate) use graph::Share;
pub use graph::{Graph, Shape};
pub(crate) use spec::SPEC;
pub use spec::{Flaws, Links, Role, Scheme, Set, Start, Timer};
pub use why::Why;

use crate::model::declare::{fields, messages, variants};
use crate::model::{
    self, Arg, CellState, Fact, Input, Inspection, InspectorField, Mass, Milli, NodeId, NodeSet, Op, Outcome,
    Protocol, Setup, Span, Spec, StateCell,
};
use std::collections::BTreeMap;

type StepContext<'a> = model::StepContext<'a, Average>;

variants! {
    /// The messages between nodes.
    pub enum Message {
        /// The sender's value.
        Value {
            /// The round in which the sender holds it.
            round: u32,
            /// The number, in billionths.
            level: i64,
        },
        /// The total that the sender has given to the receiver up to now.
        Push {
            /// The last round that is included.
            round: u32,
            /// The part of the sum, in billionths.
            sum: i64,
            /// The part of the weight, in billionths.
            weight: i64,
        },
    }
    /// The sender's round.
    round: u32;
}

/// The state that survives a crash.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Durable {
    /// The node's round, from 1; 0 before the first round.
    round: u32,
    /// The node's value, or its sum with push-sum, in billionths.
    sum: i64,
    /// The push-sum weight, in billionths. The node's estimate of the mean is `sum` divided by this weight.
    weight: i64,
    /// The cumulative (sum, weight) that push-sum has sent to each neighbour, in billionths. All neighbours get the
    /// same amount.
    total_sent: (i64, i64),
    /// The number of neighbours.
    degree: i64,
    /// The running totals of sum and weight that the node has received from each neighbour.
    total_received: BTreeMap<NodeId, (i64, i64)>,
    /// The number of neighbours' messages that the node has missed.
    missed_messages: u32,
}

/// One write to the disk.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Write {
    /// The node adds a neighbour's push-sum shares to its own sum and weight.
    Took {
        /// The neighbour that sent the push-sum shares.
        from: NodeId,
        /// The total sum and weight that the neighbour has sent so far.
        all: (i64, i64),
        /// The node's push-sum numerator after adding the received share, in billionths.
        sum: i64,
        /// The node's push-sum denominator after adding the received share, in billionths.
        weight: i64,
    },
    /// Records the node's state at the start of an averaging round.
    Began {
        /// The number of the averaging round that begins.
        round: u32,
        /// The node's value, or its push-sum numerator, at the start of the round, in billionths.
        sum: i64,
        /// The node's push-sum denominator at the start of the round, in billionths.
        weight: i64,
        /// The total sum and weight sent to each neighbour so far.
        given: (i64, i64),
        /// The number of neighbours.
        degree: i64,
        /// The number of messages missed so far.
        missed: u32,
    },
}

/// The configuration of a run.
#[derive(Clone, Debug)]
pub struct Config {
    graph: Graph,
    scheme: Scheme,
    /// For each node, its neighbours and the averaging weight of the link to each of them.
    link_weights: Vec<Vec<(NodeId, Share)>>,
    /// The initial value of each node, in billionths.
    initial_values: Vec<i64>,
    round_duration: Span,
    /// The nodes that weight a link differently from its other end, because the `own-degree` flaw is enabled.
    nodes_with_asymmetric_weights: NodeSet,
}

/// A node that runs average consensus.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Average {
    me: NodeId,
    disk: Durable,
    /// The value (or sum) and weight received from each neighbour in this round.
    received_this_round: BTreeMap<NodeId, (i64, i64)>,
    /// The neighbours whose messages were missing in the round before.
    missing_neighbours: NodeSet,
}

impl Config {
    /// Returns the initial value of each node, in billionths.
    #[must_use]
    fn initial_values(&self) -> &[i64] {
        &self.initial_values
    }
}

/// Returns the graph shape and link weight scheme selected by the settings.
#[must_use]
fn shape_and_scheme(setup: &Setup<'_>) -> (Shape, Scheme) {
    let set = Set::of(setup.settings);
    let shape = match set.graph {
        Links::Ring => Shape::Ring,
        Links::Path => Shape::Path,
        Links::Star => Shape::Star,
        Links::Complete => Shape::Complete,
        Links::Grid => Shape::Grid,
        Links::Random => Shape::Random(set.shuffle),
        Links::Drawn => Shape::Drawn(set.drawn),
    };
    (shape, set.shares)
}

impl Protocol for Average {
    type Message = Message;
    type Timer = Timer;
    type Durable = Durable;
    type Config = Config;

    const SPEC: &'static Spec = &SPEC;

    fn configure(setup: &Setup<'_>) -> Config {
        let (nodes, set) = (setup.rule.nodes(), Set::of(setup.settings));
        let (shape, scheme) = shape_and_scheme(setup);
        let graph = Graph::new(nodes, shape);
        // Push-sum uses the node's own degree, and that is correct there.
        let own_degree = Flaws::of(setup.settings).own_degree && scheme != Scheme::PushSum;
        let share_of = graph.shares(scheme);
        let share = |a: usize, b: usize| match own_degree {
            true => Share { over: 1, under: 1 + graph.degree(a) },
            false => share_of(a, b),
        };
        let differs = |a: &NodeId| {
            let mut ends = graph.neighbours(a.index()).iter();
            ends.any(|b| graph.degree(b.index()) != graph.degree(a.index()))
        };
        let nodes_with_asymmetric_weights =
            NodeId::all(nodes).filter(|node| own_degree && differs(node)).collect();
        let link_weights = (0..nodes)
            .map(|a| graph.neighbours(a).iter().map(|b| (b, share(a, b.index()))).collect())
            .collect();
        // The initial values do not change if the user edits the weights later.
        let own = (0..nodes).map(|node| {
            Mass::UNIT
                * match set.start {
                    Start::Weight => i64::from(setup.placement_weights()[node]),
                    Start::Place => node as i64,
                    Start::Spike if node == 0 => nodes as i64,
                    Start::Spike => 0,
                }
        });
        Config {
            graph: graph.clone(),
            initial_values: own.collect(),
            scheme,
            link_weights,
            round_duration: set.round,
            nodes_with_asymmetric_weights,
        }
    }

    fn boot(durable: Durable, ctx: &mut StepContext<'_>) -> Self {
        let StepContext { me, config, .. } = *ctx;
        let mut node = Self {
            me,
            disk: durable,
            received_this_round: BTreeMap::new(),
            missing_neighbours: NodeSet::EMPTY,
        };
        if node.disk.round == 0 {
            ctx.because(Why::Start { own: nano_to_milli(config.initial_values[me.index()]) });
            node.begin_round(ctx, 1, config.initial_values[me.index()], Mass::UNIT, 0);
        } else {
            ctx.because(Why::Restart { round: node.disk.round, level: nano_to_milli(node.current_value()) });
            node.send_to_neighbours(ctx);
        }
        node
    }

    fn step(&mut self, input: Input<Self>, ctx: &mut StepContext<'_>) {
        match input {
            Input::Message { from, message } => {
                let received = match &message {
                    Message::Value(value) => (value.level, 0),
                    Message::Push(push) => (push.sum, push.weight),
                };
                self.on_neighbour_value(ctx, from, message.round(), received);
            }
            Input::Timer(Timer::Round) => self.end_round(ctx, self.disk.round.saturating_add(1)),
            Input::Request { id, op: Op::Read { .. } } => {
                ctx.because(Why::AnswerRead { level: nano_to_milli(self.current_value()) });
                ctx.reply(id, Outcome::Level(nano_to_milli(self.current_value()).0));
            }
            Input::Request { id, .. } => {
                ctx.because(Why::IgnoredRequest {});
                ctx.reply(id, Outcome::Refused);
            }
        }
    }

    fn inspect(&self) -> Inspection<'_> {
        Inspection {
            role: if self.missing_neighbours.is_empty() { Role::Averaging } else { Role::Short } as u8,
            epoch: self.disk.round,
            level: Some(self.current_value()),
            mass: Some(self.conserved_mass()),
            ..Inspection::default()
        }
    }

    fn fields(&self, config: &Config, out: &mut Vec<InspectorField>) {
        fields! { out;
            Disk "initial value" = Arg::Nano(config.initial_values[self.me.index()]),
            Disk "current value" = Arg::Nano(self.current_value()),
        }
        if config.scheme == Scheme::PushSum {
            fields! { out;
                Disk "sum" = Arg::Nano(self.disk.sum),
                Disk "weight" = Arg::Nano(self.disk.weight),
            }
        }
        fields! { out;
            Memory "neighbours" = config.graph.neighbours(self.me.index()),
            Memory "heard from this round" = self.received_this_round.keys().copied().collect::<NodeSet>(),
            Disk "missed messages" = self.disk.missed_messages,
        }
    }

    fn neighbours(config: &Config, node: NodeId, _all: NodeSet) -> NodeSet {
        config.graph.neighbours(node.index())
    }

    fn layout(_config: &Config) -> crate::model::picture::Layout {
        picture::layout()
    }

    fn cells(&self, _config: &Config, out: &mut Vec<StateCell>) {
        let state = if self.missing_neighbours.is_empty() { CellState::Settled } else { CellState::Pending };
        out.push(StateCell {
            group: text!("cell.numbers", "Values"),
            name: text!("cell.number", "x").into(),
            value: nano_to_milli(self.current_value()).into(),
            version: None,
            state,
        });
    }
}

impl Average {
    fn current_value(&self) -> i64 {
        sum_over_weight(self.disk.sum, self.disk.weight)
    }

    /// Returns the node's contribution to the cluster-wide total that averaging conserves: its own sum and weight,
    /// plus all that it has sent, minus all that it has received.
    fn conserved_mass(&self) -> Mass {
        let Durable { sum, weight, total_sent, degree, ref total_received, missed_messages: missed, .. } =
            self.disk;
        let total_received = total_received.values().fold((0, 0), |all, one| (all.0 + one.0, all.1 + one.1));
        Mass {
            held: sum + total_sent.0 * degree - total_received.0,
            weight: weight + total_sent.1 * degree - total_received.1,
            missed,
        }
    }

    fn on_neighbour_value(
        &mut self,
        ctx: &mut StepContext<'_>,
        from: NodeId,
        round: u32,
        received: (i64, i64),
    ) {
        if !ctx.config.graph.neighbours(self.me.index()).contains(from) {
            ctx.because(Why::IgnoredStranger { from, round });
            return;
        }
        if round > self.disk.round {
            ctx.because(Why::GoOn { from, round });
            self.end_round(ctx, round);
        }
        // Totals only grow, so the greater one is the later one, whatever the round.
        let late = match ctx.config.scheme {
            Scheme::PushSum => {
                self.received_this_round.get(&from).is_some_and(|(_, weight)| *weight >= received.1)
            }
            Scheme::MaxDegree
            | Scheme::MaxDegreeLazy
            | Scheme::Metropolis
            | Scheme::MetropolisLazy
            | Scheme::Uniform
            | Scheme::BestConstant => round < self.disk.round,
        };
        if late {
            ctx.because(Why::IgnoredLate { from, round, now: self.disk.round });
            let is_ahead = round + 1 == self.disk.round && self.missing_neighbours.contains(from);
            if is_ahead && ctx.config.scheme != Scheme::PushSum {
                ctx.because(Why::LastLonger { from, round: self.disk.round });
                // The round lasts slightly longer than usual. Otherwise the neighbour's next message would
                // arrive at its very end.
                let longer = Span(ctx.config.round_duration.0 + ctx.config.round_duration.0 / 8);
                ctx.set_timer(Timer::Round, longer);
            }
            return;
        }
        self.received_this_round.insert(from, received);
        ctx.because(Why::Hear { from, level: nano_to_milli(received.0) });
    }

    /// Ends the round by moving the node's value towards its neighbours' values, and begins round `next`.
    fn end_round(&mut self, ctx: &mut StepContext<'_>, next: u32) {
        let shares = &ctx.config.link_weights[self.me.index()];
        let heard: NodeSet = self.received_this_round.keys().copied().collect();
        self.missing_neighbours = ctx.config.graph.neighbours(self.me.index()).minus(heard);
        let missing = self.missing_neighbours.len() as u32;
        let before = self.current_value();
        let (mut sum, mut weight) = (self.disk.sum, self.disk.weight);
        for (from, share) in shares {
            let Some(received) = self.received_this_round.get(from).copied() else { continue };
            if ctx.config.scheme == Scheme::PushSum {
                let taken = self.disk.total_received.get(from).copied().unwrap_or_default();
                // A smaller total means that the neighbour has lost its disk and started over.
                if received.1 > taken.1 {
                    (sum, weight) = (sum + received.0 - taken.0, weight + received.1 - taken.1);
                    // Both are written together: a crash between two writes would lose the share.
                    ctx.persist(&mut self.disk, Write::Took { from: *from, all: received, sum, weight });
                }
            } else {
                sum += share.of(received.0 - self.disk.sum);
            }
        }
        let missed = if ctx.config.scheme == Scheme::PushSum { 0 } else { missing };
        let moved = nano_to_milli(sum_over_weight(sum, weight) - before);
        if missing == 0 {
            ctx.because(Why::Move {
                round: self.disk.round,
                level: nano_to_milli(sum_over_weight(sum, weight)),
                by: moved,
            });
        } else if ctx.config.scheme == Scheme::PushSum {
            ctx.because(Why::MoveLater {
                round: self.disk.round,
                missing,
                level: nano_to_milli(sum_over_weight(sum, weight)),
            });
        } else {
            ctx.because(Why::MoveWithout {
                round: self.disk.round,
                missing,
                level: nano_to_milli(sum_over_weight(sum, weight)),
            });
        }
        if ctx.config.nodes_with_asymmetric_weights.contains(self.me) {
            ctx.because(Why::OwnDegree {});
        }
        self.begin_round(ctx, next, sum, weight, missed);
    }

    fn begin_round(&mut self, ctx: &mut StepContext<'_>, round: u32, sum: i64, weight: i64, missed: u32) {
        let mut given = self.disk.total_sent;
        let (mut kept_sum, mut kept_weight) = (sum, weight);
        let degree = ctx.config.graph.degree(self.me.index());
        if ctx.config.scheme == Scheme::PushSum {
            let (part, part_weight) = split_sum_and_weight(sum, weight, 1 + degree);
            if part_weight == 0 {
                ctx.because(Why::KeepAll { level: nano_to_milli(sum_over_weight(sum, weight)) });
            }
            given = (given.0 + part, given.1 + part_weight);
            (kept_sum, kept_weight) = (sum - part * degree, weight - part_weight * degree);
        }
        let missed = self.disk.missed_messages.saturating_add(missed);
        let (sum, weight) = (kept_sum, kept_weight);
        ctx.persist(&mut self.disk, Write::Began { round, sum, weight, given, degree, missed });
        self.received_this_round.clear();
        self.send_to_neighbours(ctx);
    }

    /// Sends this round's message to the neighbours, and sets the timer for the end of the round.
    fn send_to_neighbours(&self, ctx: &mut StepContext<'_>) {
        let Durable { round, sum, total_sent, .. } = self.disk;
        let message: Message = match ctx.config.scheme {
            Scheme::PushSum => Push { round, sum: total_sent.0, weight: total_sent.1 }.into(),
            Scheme::MaxDegree
            | Scheme::MaxDegreeLazy
            | Scheme::Metropolis
            | Scheme::MetropolisLazy
            | Scheme::Uniform
            | Scheme::BestConstant => Value { round, level: sum }.into(),
        };
        ctx.broadcast(ctx.config.graph.neighbours(self.me.index()), message);
        ctx.set_timer(Timer::Round, ctx.config.round_duration);
    }
}

/// The smallest weight that push-sum sends. A node whose shares would be smaller keeps all its weight. At this
/// weight, an error of a billionth in the sum changes the ratio by at most a millionth. The limit is only reached
/// if messages are lost: otherwise, a node of degree d in a graph of maximum degree D has a weight of at least (1 +
/// d) / (1 + D) before splitting it.
const SHARE_WEIGHT_MIN: i64 = Mass::UNIT / 1_000;

/// Splits a sum and its weight into equal parts and returns one part, which has the same ratio of sum to weight as
/// the whole.
fn split_sum_and_weight(sum: i64, weight: i64, parts: i64) -> (i64, i64) {
    let part_weight = weight / parts;
    if part_weight < SHARE_WEIGHT_MIN {
        return (0, 0);
    }
    let twice = 2 * i128::from(weight);
    let part_sum = (2 * i128::from(sum) * i128::from(part_weight) + i128::from(weight)).div_euclid(twice);
    (part_sum as i64, part_weight)
}

/// A sum divided by a weight, both in billionths.
fn sum_over_weight(sum: i64, weight: i64) -> i64 {
    if weight == Mass::UNIT {
        return sum;
    }
    (i128::from(sum) * i128::from(Mass::UNIT) / i128::from(weight.max(1))) as i64
}

/// Converts billionths to thousandths, rounded.
fn nano_to_milli(level: i64) -> Milli {
    let half = if level < 0 { -500_000 } else { 500_000 };
    Milli(((level + half) / 1_000_000) as i32)
}

impl model::Durable for Durable {
    type Write = Write;

    fn apply(&mut self, write: &Write) {
        match *write {
            Write::Took { from, all, sum, weight } => {
                self.total_received.insert(from, all);
                (self.sum, self.weight) = (sum, weight);
            }
            Write::Began { round, sum, weight, given, degree, missed } => {
                (self.round, self.sum, self.weight) = (round, sum, weight);
                (self.total_sent, self.degree, self.missed_messages) = (given, degree, missed);
            }
        }
    }
}

messages! {
    impl Message {
        Self::Value(Value { round, level }) => Value "value" Plain { round, level: nano_to_milli(*level) },
        Self::Push(Push { round, sum, weight }) =>
            Push "share" Plain { round, sum: nano_to_milli(*sum), weight: nano_to_milli(*weight) },
    }
}

impl model::Message for Message {
    fn brief(&self) -> Fact {
        self.fact()
    }

    fn promises(&self) -> bool {
        // Every message transfers mass, which the sender must not regain by crashing.
        true
    }
}
