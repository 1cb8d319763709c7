//! Short fault schedules, for nodes that are so slow that only a few hundred runs can be tried.
//!
//! These schedules need no trial runs, and most do not wait for timers or clients. In a *race*, several nodes act
//! within one round trip while others restart. With *alternating leaders*, two nodes lead in turn and leave work
//! unfinished.

use super::draft::Draft;
use super::rounds::{self, quorum};
use crate::model::{Key, NodeId, NodeSet, Op, Span};
use crate::sim::{Delay, FaultType, Intervention};

/// The provisional duration of a schedule while it is being built, in typical message delays.
const LENGTH: u64 = 200;

/// Builds one short fault schedule, for nodes that are slow to simulate.
struct Brief<'a> {
    draft: &'a mut Draft,
    /// Whether the scenario has writes. Nodes are only sent the kinds of request that the scenario uses.
    writes: bool,
    reads: bool,
    /// The time from a timeout to the start of the election, in µs. It is one round trip if there is a pre-vote.
    lag: u64,
}

/// Generates a short schedule, whose kind depends on `number`. `has_pre_vote` means that a message starts the
/// election instead of a timer.
pub(super) fn play(draft: &mut Draft, number: u64, elects: bool, asks_first: bool) {
    let clients = &draft.scenario.clients;
    let (mut writes, mut reads) = (!clients.is_empty(), clients.iter().any(|client| client.reads > 0));
    for hand in &draft.scenario.interventions {
        if let Intervention::Propose { op, .. } = hand {
            writes = true;
            reads |= matches!(op, Op::Read { .. });
        }
    }
    let lag = if asks_first { 2 * draft.unit } else { 0 };
    let mut brief = Brief { draft, writes, reads, lag };
    brief.draft.reseed();
    match number % 8 {
        7 => brief.storm(),
        1..7 if elects && writes => brief.relay(),
        3 if elects => brief.relay(),
        _ => brief.race(elects),
    }
}

impl Brief<'_> {
    /// Adds random faults and keeps the scenario's own clients.
    fn storm(&mut self) {
        self.draft.end_by(LENGTH / 2 * self.draft.unit);
        self.draft.vary_links();
        if self.draft.one_in(2) {
            self.draft.storm()
        } else {
            rounds::play(self.draft)
        }
        if !self.writes {
            let is_request = |hand: &_| matches!(hand, Intervention::Propose { .. });
            self.draft.scenario.interventions.retain(|hand| !is_request(hand));
        }
    }

    /// Removes all clients, faults, manual actions and weight changes.
    fn clear(&mut self) {
        let scenario = &mut self.draft.scenario;
        scenario.clients.clear();
        scenario.set_faults(Vec::new());
        scenario.interventions.clear();
        scenario.changes.clear();
        scenario.duration = Span(0);
        self.draft.last(LENGTH);
        self.draft.in_step();
    }

    fn race(&mut self, elects: bool) {
        self.clear();
        let unit = self.draft.unit;
        if !self.draft.scenario.network.fifo && self.draft.one_in(4) {
            self.draft.scenario.network.duplicate_ppm = 1_000_000;
        }
        let rivals = self.rivals();
        if self.draft.one_in(2) {
            for [from, to] in [rivals, [rivals[1], rivals[0]]].map(|pair| pair.map(NodeSet::only)) {
                self.draft.fault(FaultType::Cut { from, to }, 0, u64::MAX);
            }
        }
        let (mut now, restarts) = (unit, self.draft.one_in(2));
        for turn in 0..2 + self.draft.chance.below(4) {
            let actor = if self.draft.one_in(3) { self.draft.any_node() } else { rivals[turn as usize % 2] };
            if elects {
                self.draft.stand(actor, now)
            } else {
                self.write(actor, now)
            }
            if restarts {
                // Usually restart a voter, just after the acting node's message has arrived.
                let draws = [self.draft.any_node(), self.draft.any_node(), self.draft.any_node()];
                let node = draws.into_iter().find(|node| !rivals.contains(node)).unwrap_or(draws[0]);
                self.restart(node, now + self.lag + unit + unit / 8);
            }
            now += self.draft.quarters(0, 6);
        }
        now += self.lag + 4 * unit;
        if self.reads {
            rivals.into_iter().for_each(|node| self.write(node, now));
            now += 3 * unit;
            self.restart(rivals[0], now - unit);
            rivals.into_iter().for_each(|node| self.read(node, now));
        }
        self.end(now + 3 * unit);
    }

    fn relay(&mut self) {
        self.clear();
        let (rivals, unfinished) = (self.rivals(), self.draft.chance.below(3));
        let mut now = self.draft.unit;
        for turn in 0..unfinished + 2 + self.draft.chance.below(4) / 3 {
            let rival = rivals[(turn as usize + 1) % 2];
            let actor = if self.draft.one_in(5) { self.draft.any_node() } else { rivals[turn as usize % 2] };
            let group = self.voters(actor, rival);
            let elected = self.elect(actor, turn, now);
            if turn < unfinished {
                self.connect(group, now, elected);
                self.write(actor, elected);
                now = elected + 2 * self.draft.unit;
                self.connect(NodeSet::only(actor), elected, now);
            } else {
                let end = self.serve(actor, rival, elected);
                self.connect(group, now, end);
                now = end;
            }
        }
        self.end(now + 8 * self.draft.unit);
    }

    /// Picks two random nodes, which are distinct unless the cluster has only one node.
    fn rivals(&mut self) -> [NodeId; 2] {
        let first = self.draft.any_node();
        let others: Vec<NodeId> = self.draft.everyone().iter().filter(|node| *node != first).collect();
        [first, self.draft.pick(&others).unwrap_or(first)]
    }

    /// Picks the nodes that `actor` can reach, usually all except `rival`.
    fn voters(&mut self, actor: NodeId, rival: NodeId) -> NodeSet {
        match self.draft.chance.below(6) {
            0 => self.draft.everyone(),
            1 => quorum(self.draft, actor, 0).0,
            _ => self.draft.everyone().minus(NodeSet::only(rival)).or(NodeSet::only(actor)),
        }
    }

    /// Makes `actor` start an election. Returns a time just after its votes have arrived.
    fn elect(&mut self, actor: NodeId, turn: u64, now: u64) -> u64 {
        let unit = self.draft.unit;
        // The node may still believe that it is the leader, and may have missed a term.
        if turn >= 2 || self.draft.one_in(4) {
            self.restart(actor, now);
        }
        for _ in 0..=turn.min(1) {
            self.draft.stand(actor, now + unit / 2);
        }
        now + self.lag + 3 * unit
    }

    /// Sends requests to the new leader `actor` and a read to the old leader `rival`. Returns the time at which
    /// this leader's turn ends.
    fn serve(&mut self, actor: NodeId, rival: NodeId, mut now: u64) -> u64 {
        let (unit, leader) = (self.draft.unit, NodeSet::only(actor));
        let others = self.draft.everyone().minus(leader);
        if self.draft.one_in(2) {
            self.read(actor, now);
        }
        for _ in 0..self.draft.chance.below(3) {
            if self.draft.one_in(3) {
                // Slow the links so that later messages overtake this write, or its replies arrive under a later
                // leader.
                let (from, to, most) =
                    if self.draft.one_in(2) { (leader, others, 16) } else { (others, leader, 100) };
                let extra = Delay::Constant(self.draft.quarters(most / 2, most));
                self.draft.fault(FaultType::Slow { from, to, extra }, now, now + unit + unit / 2);
            }
            self.write(actor, now);
            now += 2 * unit;
        }
        now += self.draft.quarters(8, 32);
        self.read(rival, now - unit);
        now
    }

    fn connect(&mut self, group: NodeSet, from: u64, until: u64) {
        if group != self.draft.everyone() {
            self.draft.fault(FaultType::Partition { groups: vec![group] }, from, until);
        }
    }

    fn restart(&mut self, node: NodeId, at: u64) {
        self.draft.fault(FaultType::crash(node), at, at + self.draft.unit / 4);
    }

    fn write(&mut self, node: NodeId, at: u64) {
        if self.writes {
            self.draft.propose(node, at);
        }
    }

    fn read(&mut self, node: NodeId, at: u64) {
        if self.reads {
            self.draft.request(node, Op::Read { key: Key(0) }, at);
        }
    }

    fn end(&mut self, at: u64) {
        let end = Span(self.draft.round(at).min(self.draft.length()));
        self.draft.scenario.duration = end.max(crate::scenario::DURATION_LEAST);
    }
}
