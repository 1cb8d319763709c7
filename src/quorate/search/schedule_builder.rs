//! A builder that adds random faults, timeouts and requests to a scenario to produce a schedule.

use super::trial_run::TrialRunSummary;
use crate::catalogue::Assumption;
use crate::model::{Key, NodeId, NodeSet, Op, Span, SpanRange, Time, Value};
use crate::quorum::Rule;
use crate::scenario::{FAULTS_MAX, MANUAL_ACTIONS_MAX, REQUEST_INTERVAL_MIN, Scenario};
use crate::sim::{
    Delay, Fault, FaultKind, ManualAction, Network, Pace, Plan, RandomSource, RandomStream, random_faults,
};

/// The maximum duration of a schedule, in µs. It does not apply to the schedules in `failovers`.
pub(super) const DURATION_US_MAX: u64 = 3_000_000;
/// The minimum duration of a schedule, in µs.
const DURATION_US_MIN: u64 = 200_000;
/// Injected writes count their values from here (`ya`). The clients of a short run never reach this value.
const INJECTED_VALUE_BASE: u32 = 650;

/// A fault schedule under construction.
#[derive(Clone)]
pub(super) struct ScheduleBuilder {
    pub(super) scenario: Scenario,
    pub(super) rng: RandomStream,
    /// The typical message delay in µs, which is the schedule's time unit.
    pub(super) time_unit_us: u64,
    pub(super) quorum_rule: Rule,
    generated_value_count: u32,
    /// The code of the timer that makes a node start an election or its equivalent, if there is one.
    election_timer: Option<u8>,
    /// The protocol's assumptions about faults and timing, which the generated faults and actions must not violate.
    assumptions: &'static [Assumption],
}

impl ScheduleBuilder {
    /// Creates a builder that starts from `scenario`.
    pub(super) const fn new(
        scenario: Scenario,
        quorum_rule: Rule,
        rng: RandomStream,
        time_unit_us: u64,
        election_timer: Option<u8>,
    ) -> Self {
        Self {
            scenario,
            rng,
            time_unit_us,
            quorum_rule,
            generated_value_count: 0,
            election_timer,
            assumptions: &[],
        }
    }

    /// Returns a copy of the builder with a different random stream.
    pub(super) fn fork(&mut self) -> Self {
        let rng = RandomStream::of(self.rng.bits(), RandomSource::Search, 2, 0);
        Self { scenario: self.scenario.clone(), rng, quorum_rule: self.quorum_rule.clone(), ..*self }
    }

    pub(super) fn one_in(&mut self, count: u64) -> bool {
        self.rng.below(count) == 0
    }

    pub(super) fn node_count(&self) -> usize {
        self.scenario.instances()
    }

    pub(super) fn all_nodes(&self) -> NodeSet {
        NodeSet::full(self.node_count())
    }

    pub(super) fn random_node(&mut self) -> NodeId {
        NodeId::at(self.rng.below(self.node_count() as u64) as usize)
    }

    pub(super) fn pick<T: Copy>(&mut self, from: &[T]) -> Option<T> {
        from.get(self.rng.below(from.len() as u64) as usize).copied()
    }

    pub(super) fn duration_us(&self) -> u64 {
        self.scenario.duration.0
    }

    /// Returns a random duration in µs, between `least` and `most` quarters of the typical message delay.
    pub(super) fn random_duration_in_quarter_delays(&mut self, least: u64, most: u64) -> u64 {
        let quarters = least + self.rng.below(most.saturating_sub(least) + 1);
        (self.time_unit_us * quarters / 4).max(1)
    }

    /// Extends the run to at least `units` typical message delays, up to the maximum duration.
    pub(super) fn extend_duration(&mut self, units: u64) {
        let length = (units * self.time_unit_us).min(DURATION_US_MAX) / 1_000 * 1_000;
        self.scenario.duration = Span(length.max(self.duration_us()));
    }

    /// Rounds a time down for readability, to 1 ms if the time unit is much longer than that, or else to 0.1 ms.
    pub(super) fn round_time(&self, at: u64) -> u64 {
        let grid = if self.time_unit_us >= 4_000 { 1_000 } else { 100 };
        at / grid * grid
    }

    /// Adds a fault, with its window rounded for easier reading.
    pub(super) fn add_fault(&mut self, kind: FaultKind, from: u64, until: u64) {
        self.add_unrounded_fault(kind, self.round_time(from), self.round_time(until));
    }

    /// Partitions `group` from the other nodes between `from` and `until`.
    pub(super) fn isolate_group(&mut self, group: NodeSet, from: u64, until: u64) {
        if group != self.all_nodes() {
            self.add_fault(FaultKind::Partition { groups: vec![group] }, from, until);
        }
    }

    /// Adds a fault without rounding its times, if the schedule [allows](Self::constrain_fault) it.
    pub(super) fn add_unrounded_fault(&mut self, kind: FaultKind, from: u64, until: u64) {
        if self.scenario.faults.len() < FAULTS_MAX
            && let Some(fault) = self.constrain_fault(kind, from, until)
        {
            self.scenario.faults.push(fault);
        }
    }

    /// Adjusts a fault to the run's duration and assumptions, or returns `None` if that is impossible. A fault that
    /// would reach the end of the run becomes permanent.
    fn constrain_fault(&self, kind: FaultKind, from: u64, until: u64) -> Option<Fault> {
        if from >= self.duration_us() || until <= from {
            return None;
        }
        let until = (until < self.duration_us()).then_some(Time(until));
        let fault = Fault::new(kind, Time(from), until);
        if self.satisfies_assumptions(&fault) {
            return Some(fault);
        }
        // A permanent fault may satisfy assumptions that a temporary fault violates.
        Some(fault.with_end(None)).filter(|fault| self.satisfies_assumptions(fault))
    }

    /// Returns a plan for the cluster under ideal conditions, in which to test one fault or manual action.
    fn calm_plan(&self) -> Plan {
        Plan { topology: self.scenario.topology(), ..Plan::calm(self.quorum_rule.clone(), 0) }
    }

    /// Returns whether a fault satisfies all assumptions of the schedule.
    fn satisfies_assumptions(&self, fault: &Fault) -> bool {
        self.assumptions.is_empty() || {
            let plan = Plan { faults: vec![fault.clone()], ..self.calm_plan() };
            self.assumptions.iter().all(|one| one.broken_by(&plan, &self.scenario.settings).is_none())
        }
    }

    /// Restricts the schedule to a protocol's assumptions about faults and timing, and removes the faults and
    /// manual actions that violate them.
    pub(super) fn enforce_assumptions(&mut self, assumptions: &'static [Assumption]) {
        self.assumptions = assumptions;
        let admitted = |fault: Fault| {
            let until = self.round_time(fault.until.map_or(u64::MAX, |until| until.0));
            self.constrain_fault(fault.kind, self.round_time(fault.from.0), until)
        };
        self.scenario.faults = self.scenario.faults.iter().cloned().filter_map(admitted).collect();
        let actions = std::mem::take(&mut self.scenario.manual_actions);
        actions.into_iter().for_each(|action| self.add_manual_action(action));
    }

    pub(super) fn add_manual_action(&mut self, action: ManualAction) {
        let plan = || Plan { manual_actions: vec![action], ..self.calm_plan() };
        if self.assumptions.iter().any(|one| one.broken_by(&plan(), &self.scenario.settings).is_some()) {
            return;
        }
        if self.scenario.manual_actions.len() < MANUAL_ACTIONS_MAX {
            self.scenario.manual_actions.push(action);
        }
    }

    /// Fires a random timer on a node, preferring the timers that the playground shows.
    pub(super) fn fire_visible_timer(&mut self, node: NodeId, at: u64) {
        let timers = self.scenario.spec().timers;
        let mut codes: Vec<u8> = (0..timers.len()).map(|code| code as u8).collect();
        codes.retain(|code| timers[usize::from(*code)].shown);
        if codes.is_empty() || self.one_in(4) {
            return self.fire_random_timer(node, at);
        }
        if let Some(timer) = self.pick(&codes) {
            self.fire_timer(node, timer, at);
        }
    }

    /// Fires a timer on a node, chosen uniformly from all timers.
    pub(super) fn fire_random_timer(&mut self, node: NodeId, at: u64) {
        let timer = self.rng.below(self.scenario.spec().timers.len() as u64) as u8;
        self.fire_timer(node, timer, at);
    }

    /// Fires a timer on a node, usually the one that starts an election or its equivalent.
    pub(super) fn start_election(&mut self, node: NodeId, at: u64) {
        let other = self.one_in(8);
        match self.election_timer.filter(|_| !other) {
            Some(timer) => self.fire_timer(node, timer, at),
            None => self.fire_visible_timer(node, at),
        }
    }

    /// Fires a timer, if the protocol has that timer and `at` is within the run.
    pub(super) fn fire_timer(&mut self, node: NodeId, timer: u8, at: u64) {
        let at = Time(self.round_time(at));
        if usize::from(timer) < self.scenario.spec().timers.len() && at.0 < self.duration_us() {
            self.add_manual_action(ManualAction::Timeout { node, timer, at });
        }
    }

    /// Returns a value that no other request writes.
    pub(super) fn new_value(&mut self) -> Value {
        self.generated_value_count += 1;
        Value(INJECTED_VALUE_BASE + self.generated_value_count)
    }

    /// Returns a random read, write or compare-and-set on `key`.
    pub(super) fn random_operation(&mut self, key: Key, trial: &TrialRunSummary) -> Op {
        let value = self.new_value();
        match self.rng.below(4) {
            0 => Op::Read { key },
            1 => {
                let known: Vec<Value> = trial.written_values(key).take(4).collect();
                self.pick(&known).map_or(Op::Read { key }, |expect| Op::Cas { key, expect, value })
            }
            _ => Op::Write { key, value },
        }
    }

    /// Sends a request to a node.
    pub(super) fn send_request(&mut self, node: NodeId, op: Op, at: u64) {
        let at = Time(self.round_time(at));
        if at.0 < self.duration_us() {
            self.add_manual_action(ManualAction::Propose { node, op, at });
        }
    }

    /// Shortens the run to end at this time.
    pub(super) fn truncate_run(&mut self, at: u64) {
        self.scenario.duration = Span(self.duration_us().min(at.max(DURATION_US_MIN) / 1_000 * 1_000));
    }

    /// Sends a node a write with a value that no other request writes.
    pub(super) fn send_write(&mut self, node: NodeId, at: u64) {
        let at = Time(self.round_time(at));
        if at.0 < self.duration_us() {
            let op = Op::Write { key: Default::default(), value: self.new_value() };
            self.add_manual_action(ManualAction::Propose { node, op, at });
        }
    }

    pub(super) fn reseed(&mut self) {
        // Keep the seed small enough for every JSON parser.
        self.scenario.seed = self.rng.bits() >> 44;
    }

    pub(super) fn randomize_duration(&mut self) {
        let quarters = [2, 4, 4, 8][self.rng.below(4) as usize];
        let length = (self.scenario.duration.0 * quarters / 4).clamp(DURATION_US_MIN, DURATION_US_MAX);
        self.scenario.duration = Span(length / 1_000 * 1_000);
    }

    /// Randomly removes or shifts some of the scenario's faults, and removes some of its manual actions.
    pub(super) fn perturb_original_events(&mut self) {
        if self.one_in(2) {
            return;
        }
        let Self { scenario, rng, time_unit_us, .. } = self;
        scenario.faults.retain(|_| rng.below(2) == 0);
        for fault in &mut scenario.faults {
            if rng.below(2) == 0 {
                continue;
            }
            let shift = rng.below(16 * *time_unit_us);
            let back = shift.min(fault.from.0) * rng.below(2);
            for at in [Some(&mut fault.from), fault.until.as_mut()].into_iter().flatten() {
                at.0 = if back > 0 { at.0 - back } else { at.0 + shift };
            }
        }
        scenario.manual_actions.retain(|_| rng.below(2) == 0);
    }

    pub(super) fn randomize_network(&mut self) {
        if !self.assumptions.is_empty() {
            return;
        }
        let unit = self.time_unit_us;
        if self.one_in(2) {
            let law = match self.rng.below(4) {
                0 => Delay::Constant(unit),
                1 => Delay::Uniform { least: unit / 4, most: 3 * unit },
                2 => Delay::Exponential { mean: unit as f64 },
                _ => Delay::Pareto { least: (unit / 2) as f64, alpha: 1.5 },
            };
            self.scenario.network.delay = law;
        }
        let (lost, doubled) = (self.rng.below(8) as usize, self.rng.below(8) as usize);
        let Network { loss_ppm, duplicate_ppm, fifo, .. } = &mut self.scenario.network;
        let more = |ppm: &mut u32, by: u32| *ppm = ppm.saturating_add(by).min(900_000).max(*ppm);
        more(loss_ppm, [0, 0, 0, 0, 10_000, 50_000, 100_000, 200_000][lost]);
        if !*fifo {
            more(duplicate_ppm, [0, 0, 0, 0, 0, 20_000, 100_000, 300_000][doubled]);
        }
        if self.one_in(4) {
            self.scenario.disk = Delay::Uniform { least: 0, most: unit * (1 + self.rng.below(3)) };
        }
    }

    /// Gives every message the same delay, and disables random loss, duplication and disk latency.
    pub(super) fn use_lockstep_network(&mut self) {
        let Network { delay, loss_ppm, duplicate_ppm, .. } = &mut self.scenario.network;
        *delay = Delay::Constant(self.time_unit_us);
        (*loss_ppm, *duplicate_ppm) = (0, 0);
        self.scenario.disk = Delay::NONE;
    }

    pub(super) fn randomize_clients(&mut self) {
        let Self { scenario, rng, .. } = self;
        for client in &mut scenario.clients {
            if rng.below(2) == 0 {
                let quarters = [1, 2, 4, 8][rng.below(4) as usize];
                let scaled = |span: Span, least: Span| Span((span.0 * quarters / 4).max(least.0));
                let range = |range: SpanRange, least| SpanRange {
                    least: scaled(range.least, least),
                    most: scaled(range.most, least),
                };
                client.pace = match client.pace {
                    Pace::Closed { window, think } => Pace::Closed { window, think: range(think, Span(0)) },
                    Pace::Open { every } => Pace::Open { every: range(every, REQUEST_INTERVAL_MIN) },
                };
            }
            if rng.below(4) == 0 {
                client.reads = [0, 20, 50][rng.below(3) as usize];
                client.cas = [0, 20, 50][rng.below(3) as usize];
            }
        }
    }

    pub(super) fn add_random_faults(&mut self) {
        let count = 1 + self.rng.below(10) as usize;
        let until = self.duration_us();
        for fault in random_faults(self.rng.bits(), self.node_count(), count, Time(0), Time(until)) {
            self.add_fault(fault.kind, fault.from.0, fault.until.map_or(until, |until| until.0));
        }
        for _ in 0..self.rng.below(6) {
            let (node, at) = (self.random_node(), self.rng.below(until));
            if self.one_in(2) { self.fire_visible_timer(node, at) } else { self.send_write(node, at) }
        }
    }

    pub(super) fn finish(self) -> Scenario {
        let mut scenario = self.scenario;
        let end = Time(scenario.duration.0);
        scenario.faults.retain(|entry| entry.enabled && entry.from < end);
        for entry in &mut scenario.faults {
            entry.until = entry.until.filter(|until| *until < end);
        }
        scenario.normalize_topology();
        scenario
    }
}
