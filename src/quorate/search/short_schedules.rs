//! Short fault schedules, for nodes that are so slow that only a few hundred runs can be tried.
//!
//! These schedules need no trial runs, and most do not wait for timers or clients. In a *race*, several nodes act
//! within one round trip while others restart. With *alternating leaders*, two nodes lead in turn and leave work
//! unfinished.

use super::rounds::{self, random_quorum};
use super::schedule_builder::ScheduleBuilder;
use crate::model::{Key, NodeId, NodeSet, Op, Span};
use crate::sim::{Delay, FaultKind, ManualAction};

/// The provisional duration of a schedule while it is being built, in typical message delays.
const INITIAL_DURATION_UNITS: u64 = 200;

/// Builds one short fault schedule, for nodes that are slow to simulate.
struct ShortScheduleBuilder<'a> {
    builder: &'a mut ScheduleBuilder,
    /// Whether the scenario has writes. Nodes are only sent the kinds of request that the scenario uses.
    has_writes: bool,
    has_reads: bool,
    /// The time from a timeout to the start of the election, in µs. It is one round trip if there is a pre-vote.
    pre_vote_delay_us: u64,
}

/// Generates a short schedule, whose kind depends on `number`. `has_pre_vote` means that a message starts the
/// election instead of a timer.
pub(super) fn generate(builder: &mut ScheduleBuilder, number: u64, has_elections: bool, has_pre_vote: bool) {
    let clients = &builder.scenario.clients;
    let (mut has_writes, mut has_reads) =
        (!clients.is_empty(), clients.iter().any(|client| client.reads > 0));
    for action in &builder.scenario.manual_actions {
        if let ManualAction::Propose { op, .. } = action {
            has_writes = true;
            has_reads |= matches!(op, Op::Read { .. });
        }
    }
    let pre_vote_delay_us = if has_pre_vote { 2 * builder.time_unit_us } else { 0 };
    let mut brief = ShortScheduleBuilder { builder, has_writes, has_reads, pre_vote_delay_us };
    brief.builder.reseed();
    match number % 8 {
        7 => brief.add_random_faults(),
        1..7 if has_elections && has_writes => brief.build_alternating_leaders(),
        3 if has_elections => brief.build_alternating_leaders(),
        _ => brief.build_race(has_elections),
    }
}

impl ShortScheduleBuilder<'_> {
    /// Adds random faults and keeps the scenario's own clients.
    fn add_random_faults(&mut self) {
        self.builder.truncate_run(INITIAL_DURATION_UNITS / 2 * self.builder.time_unit_us);
        self.builder.randomize_network();
        if self.builder.one_in(2) {
            self.builder.add_random_faults()
        } else {
            rounds::add_rounds(self.builder)
        }
        if !self.has_writes {
            let is_request = |action: &_| matches!(action, ManualAction::Propose { .. });
            self.builder.scenario.manual_actions.retain(|action| !is_request(action));
        }
    }

    /// Removes all clients, faults, manual actions and weight changes.
    fn clear(&mut self) {
        let scenario = &mut self.builder.scenario;
        scenario.clients.clear();
        scenario.faults.clear();
        scenario.manual_actions.clear();
        scenario.changes.clear();
        scenario.duration = Span(0);
        self.builder.extend_duration(INITIAL_DURATION_UNITS);
        self.builder.use_lockstep_network();
    }

    fn build_race(&mut self, has_elections: bool) {
        self.clear();
        let unit = self.builder.time_unit_us;
        if !self.builder.scenario.network.fifo && self.builder.one_in(4) {
            self.builder.scenario.network.duplicate_ppm = 1_000_000;
        }
        let rivals = self.pick_competing_nodes();
        if self.builder.one_in(2) {
            for [from, to] in [rivals, [rivals[1], rivals[0]]].map(|pair| pair.map(NodeSet::only)) {
                self.builder.add_fault(FaultKind::Cut { from, to }, 0, u64::MAX);
            }
        }
        let (mut now, restarts) = (unit, self.builder.one_in(2));
        for turn in 0..2 + self.builder.rng.below(4) {
            let actor =
                if self.builder.one_in(3) { self.builder.random_node() } else { rivals[turn as usize % 2] };
            if has_elections {
                self.builder.start_election(actor, now)
            } else {
                self.maybe_send_write(actor, now)
            }
            if restarts {
                // Usually restart a voter, just after the acting node's message has arrived.
                let draws =
                    [self.builder.random_node(), self.builder.random_node(), self.builder.random_node()];
                let node = draws.into_iter().find(|node| !rivals.contains(node)).unwrap_or(draws[0]);
                self.restart(node, now + self.pre_vote_delay_us + unit + unit / 8);
            }
            now += self.builder.random_duration_in_quarter_delays(0, 6);
        }
        now += self.pre_vote_delay_us + 4 * unit;
        if self.has_reads {
            rivals.into_iter().for_each(|node| self.maybe_send_write(node, now));
            now += 3 * unit;
            self.restart(rivals[0], now - unit);
            rivals.into_iter().for_each(|node| self.maybe_send_read(node, now));
        }
        self.end_run_at(now + 3 * unit);
    }

    fn build_alternating_leaders(&mut self) {
        self.clear();
        let (rivals, unfinished) = (self.pick_competing_nodes(), self.builder.rng.below(3));
        let mut now = self.builder.time_unit_us;
        for turn in 0..unfinished + 2 + self.builder.rng.below(4) / 3 {
            let rival = rivals[(turn as usize + 1) % 2];
            let actor =
                if self.builder.one_in(5) { self.builder.random_node() } else { rivals[turn as usize % 2] };
            let group = self.pick_voters(actor, rival);
            let elected = self.elect(actor, turn, now);
            if turn < unfinished {
                self.builder.isolate_group(group, now, elected);
                self.maybe_send_write(actor, elected);
                now = elected + 2 * self.builder.time_unit_us;
                self.builder.isolate_group(NodeSet::only(actor), elected, now);
            } else {
                let end = self.send_client_requests(actor, rival, elected);
                self.builder.isolate_group(group, now, end);
                now = end;
            }
        }
        self.end_run_at(now + 8 * self.builder.time_unit_us);
    }

    /// Picks two random nodes, which are distinct unless the cluster has only one node.
    fn pick_competing_nodes(&mut self) -> [NodeId; 2] {
        let first = self.builder.random_node();
        let others: Vec<NodeId> = self.builder.all_nodes().iter().filter(|node| *node != first).collect();
        [first, self.builder.pick(&others).unwrap_or(first)]
    }

    /// Picks the nodes that `actor` can reach, usually all except `rival`.
    fn pick_voters(&mut self, actor: NodeId, rival: NodeId) -> NodeSet {
        match self.builder.rng.below(6) {
            0 => self.builder.all_nodes(),
            1 => random_quorum(self.builder, actor, 0).0,
            _ => self.builder.all_nodes().minus(NodeSet::only(rival)).or(NodeSet::only(actor)),
        }
    }

    /// Makes `actor` start an election. Returns a time just after its votes have arrived.
    fn elect(&mut self, actor: NodeId, turn: u64, now: u64) -> u64 {
        let unit = self.builder.time_unit_us;
        // The node may still believe that it is the leader, and may have missed a term.
        if turn >= 2 || self.builder.one_in(4) {
            self.restart(actor, now);
        }
        for _ in 0..=turn.min(1) {
            self.builder.start_election(actor, now + unit / 2);
        }
        now + self.pre_vote_delay_us + 3 * unit
    }

    /// Sends requests to the new leader `actor` and a read to the old leader `rival`. Returns the time at which
    /// this leader's turn ends.
    fn send_client_requests(&mut self, actor: NodeId, rival: NodeId, mut now: u64) -> u64 {
        let (unit, leader) = (self.builder.time_unit_us, NodeSet::only(actor));
        let others = self.builder.all_nodes().minus(leader);
        if self.builder.one_in(2) {
            self.maybe_send_read(actor, now);
        }
        for _ in 0..self.builder.rng.below(3) {
            if self.builder.one_in(3) {
                // Slow the links so that later messages overtake this write, or its replies arrive under a later
                // leader.
                let (from, to, most) =
                    if self.builder.one_in(2) { (leader, others, 16) } else { (others, leader, 100) };
                let extra = Delay::Constant(self.builder.random_duration_in_quarter_delays(most / 2, most));
                self.builder.add_fault(FaultKind::Slow { from, to, extra }, now, now + unit + unit / 2);
            }
            self.maybe_send_write(actor, now);
            now += 2 * unit;
        }
        now += self.builder.random_duration_in_quarter_delays(8, 32);
        self.maybe_send_read(rival, now - unit);
        now
    }

    fn restart(&mut self, node: NodeId, at: u64) {
        self.builder.add_fault(FaultKind::crash(node), at, at + self.builder.time_unit_us / 4);
    }

    fn maybe_send_write(&mut self, node: NodeId, at: u64) {
        if self.has_writes {
            self.builder.send_write(node, at);
        }
    }

    fn maybe_send_read(&mut self, node: NodeId, at: u64) {
        if self.has_reads {
            self.builder.send_request(node, Op::Read { key: Key(0) }, at);
        }
    }

    fn end_run_at(&mut self, at: u64) {
        let end = Span(self.builder.round_time(at).min(self.builder.duration_us()));
        self.builder.scenario.duration = end.max(crate::scenario::DURATION_MIN);
    }
}
