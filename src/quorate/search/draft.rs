//! A builder that adds random faults, timeouts and requests to a scenario to produce a schedule.

use super::sight::Sight;
use crate::catalogue::Assumption;
use crate::model::{Key, NodeId, NodeSet, Op, Span, SpanRange, Time, Value};
use crate::quorum::Rule;
use crate::scenario::{EVERY_LEAST, FAULTS_MAX, INTERVENTIONS_MAX, Scenario};
use crate::sim::{Delay, FaultSpec, FaultType, Force, Intervention, Network, Pace, Plan, Stream, storm};

/// The maximum duration of a schedule, in µs. It does not apply to the schedules in `failovers`.
pub(super) const LENGTH_MAX: u64 = 3_000_000;
/// The minimum duration of a schedule, in µs.
const LENGTH_LEAST: u64 = 200_000;
/// Injected writes count their values from here (`ya`). The clients of a short run never reach this value.
const FIRST_VALUE: u32 = 650;

/// A fault schedule under construction.
#[derive(Clone)]
pub(super) struct Draft {
    pub(super) scenario: Scenario,
    pub(super) chance: Stream,
    /// The typical message delay in µs, which is the schedule's time unit.
    pub(super) unit: u64,
    pub(super) rule: Rule,
    proposals: u32,
    /// The code of the timer that makes a node start an election or its equivalent, if there is one.
    stands: Option<u8>,
    /// The protocol's assumptions about faults and timing, which the generated faults and actions must not violate.
    granted: &'static [Assumption],
}

impl Draft {
    /// Creates a builder that starts from `scenario`.
    pub(super) const fn new(
        scenario: Scenario,
        rule: Rule,
        chance: Stream,
        unit: u64,
        stands: Option<u8>,
    ) -> Self {
        Self { scenario, chance, unit, rule, proposals: 0, stands, granted: &[] }
    }

    /// Returns a copy of the builder with a different random stream.
    pub(super) fn branch(&mut self) -> Self {
        let chance = Stream::of(self.chance.bits(), Force::Search, 2, 0);
        Self { scenario: self.scenario.clone(), chance, rule: self.rule.clone(), ..*self }
    }

    pub(super) fn one_in(&mut self, count: u64) -> bool {
        self.chance.below(count) == 0
    }

    pub(super) fn nodes(&self) -> usize {
        self.scenario.instances()
    }

    pub(super) fn everyone(&self) -> NodeSet {
        NodeSet::full(self.nodes())
    }

    pub(super) fn any_node(&mut self) -> NodeId {
        NodeId::at(self.chance.below(self.nodes() as u64) as usize)
    }

    pub(super) fn pick<T: Copy>(&mut self, from: &[T]) -> Option<T> {
        from.get(self.chance.below(from.len() as u64) as usize).copied()
    }

    pub(super) fn length(&self) -> u64 {
        self.scenario.duration.0
    }

    /// Returns a random duration in µs, between `least` and `most` quarters of the typical message delay.
    pub(super) fn quarters(&mut self, least: u64, most: u64) -> u64 {
        let quarters = least + self.chance.below(most.saturating_sub(least) + 1);
        (self.unit * quarters / 4).max(1)
    }

    /// Extends the run to at least `units` typical message delays, up to the maximum duration.
    pub(super) fn last(&mut self, units: u64) {
        let length = (units * self.unit).min(LENGTH_MAX) / 1_000 * 1_000;
        self.scenario.duration = Span(length.max(self.length()));
    }

    /// Rounds a time down for readability, to 1 ms if the time unit is much longer than that, or else to 0.1 ms.
    pub(super) fn round(&self, at: u64) -> u64 {
        let grid = if self.unit >= 4_000 { 1_000 } else { 100 };
        at / grid * grid
    }

    /// Adds a fault, with its window rounded for easier reading.
    pub(super) fn fault(&mut self, kind: FaultType, from: u64, until: u64) {
        self.window(kind, self.round(from), self.round(until));
    }

    /// Adds a fault without rounding its times, if the schedule [allows](Self::constrain_fault) it.
    pub(super) fn window(&mut self, kind: FaultType, from: u64, until: u64) {
        if self.scenario.faults.len() < FAULTS_MAX
            && let Some(fault) = self.admitted(kind, from, until)
        {
            self.scenario.push_fault(fault);
        }
    }

    /// Adjusts a fault to the run's duration and assumptions, or returns `None` if that is impossible. A fault that
    /// would reach the end of the run becomes permanent.
    fn admitted(&self, kind: FaultType, from: u64, until: u64) -> Option<FaultSpec> {
        if from >= self.length() || until <= from {
            return None;
        }
        let until = (until < self.length()).then_some(Time(until));
        let fault = FaultSpec::new(kind, Time(from), until);
        if self.is_granted(&fault) {
            return Some(fault);
        }
        // A permanent fault may satisfy assumptions that a temporary fault violates.
        Some(fault.with_end(None)).filter(|fault| self.is_granted(fault))
    }

    /// Returns whether a fault satisfies all assumptions of the schedule.
    fn is_granted(&self, fault: &FaultSpec) -> bool {
        self.granted.is_empty() || {
            let plan = Plan { faults: vec![fault.to_released()], ..Plan::calm(self.rule.clone(), 0) };
            self.granted.iter().all(|one| one.broken_by(&plan, &self.scenario.settings).is_none())
        }
    }

    /// Restricts the schedule to a protocol's assumptions about faults and timing, and removes the faults and
    /// manual actions that violate them.
    pub(super) fn grant(&mut self, granted: &'static [Assumption]) {
        self.granted = granted;
        let admitted = |fault: FaultSpec| {
            let until = self.round(fault.until.map_or(u64::MAX, |until| until.0));
            self.admitted(fault.kind, self.round(fault.from.0), until)
        };
        let faults = self.scenario.fault_specs().into_iter().filter_map(admitted).collect();
        self.scenario.set_faults(faults);
        let hands = std::mem::take(&mut self.scenario.interventions);
        hands.into_iter().for_each(|hand| self.hand(hand));
    }

    pub(super) fn hand(&mut self, hand: Intervention) {
        let plan = Plan { interventions: vec![hand], ..Plan::calm(self.rule.clone(), 0) };
        if self.granted.iter().any(|one| one.broken_by(&plan, &self.scenario.settings).is_some()) {
            return;
        }
        if self.scenario.interventions.len() < INTERVENTIONS_MAX {
            self.scenario.interventions.push(hand);
        }
    }

    /// Fires a random timer on a node, preferring the timers that the playground shows.
    pub(super) fn time_out(&mut self, node: NodeId, at: u64) {
        let timers = self.scenario.spec().timers;
        let mut codes: Vec<u8> = (0..timers.len()).map(|code| code as u8).collect();
        codes.retain(|code| timers[usize::from(*code)].shown);
        if codes.is_empty() || self.one_in(4) {
            return self.any_timer(node, at);
        }
        if let Some(timer) = self.pick(&codes) {
            self.run_out(node, timer, at);
        }
    }

    /// Fires a timer on a node, chosen uniformly from all timers.
    pub(super) fn any_timer(&mut self, node: NodeId, at: u64) {
        let timer = self.chance.below(self.scenario.spec().timers.len() as u64) as u8;
        self.run_out(node, timer, at);
    }

    /// Fires a timer on a node, usually the one that starts an election or its equivalent.
    pub(super) fn stand(&mut self, node: NodeId, at: u64) {
        let other = self.one_in(8);
        match self.stands.filter(|_| !other) {
            Some(timer) => self.run_out(node, timer, at),
            None => self.time_out(node, at),
        }
    }

    /// Fires a timer, if the protocol has that timer and `at` is within the run.
    pub(super) fn run_out(&mut self, node: NodeId, timer: u8, at: u64) {
        let at = Time(self.round(at));
        if usize::from(timer) < self.scenario.spec().timers.len() && at.0 < self.length() {
            self.hand(Intervention::Timeout { node, timer, at });
        }
    }

    /// Returns a value that no other request writes.
    pub(super) fn new_value(&mut self) -> Value {
        self.proposals += 1;
        Value(FIRST_VALUE + self.proposals)
    }

    /// Returns a random read, write or compare-and-set on `key`.
    pub(super) fn operation(&mut self, key: Key, sight: &Sight) -> Op {
        let value = self.new_value();
        match self.chance.below(4) {
            0 => Op::Read { key },
            1 => {
                let known: Vec<Value> = sight.written(key).take(4).collect();
                self.pick(&known).map_or(Op::Read { key }, |expect| Op::Cas { key, expect, value })
            }
            _ => Op::Write { key, value },
        }
    }

    /// Sends a request to a node.
    pub(super) fn request(&mut self, node: NodeId, op: Op, at: u64) {
        let at = Time(self.round(at));
        if at.0 < self.length() {
            self.hand(Intervention::Propose { node, op, at });
        }
    }

    /// Shortens the run to end at this time.
    pub(super) fn end_by(&mut self, at: u64) {
        self.scenario.duration = Span(self.length().min(at.max(LENGTH_LEAST) / 1_000 * 1_000));
    }

    /// Sends a node a write with a value that no other request writes.
    pub(super) fn propose(&mut self, node: NodeId, at: u64) {
        let at = Time(self.round(at));
        if at.0 < self.length() {
            self.proposals += 1;
            let op = Op::Write { key: Default::default(), value: Value(FIRST_VALUE + self.proposals) };
            self.hand(Intervention::Propose { node, op, at });
        }
    }

    pub(super) fn reseed(&mut self) {
        // Keep the seed small enough for every JSON parser.
        self.scenario.seed = self.chance.bits() >> 44;
    }

    pub(super) fn vary_length(&mut self) {
        let quarters = [2, 4, 4, 8][self.chance.below(4) as usize];
        let length = (self.scenario.duration.0 * quarters / 4).clamp(LENGTH_LEAST, LENGTH_MAX);
        self.scenario.duration = Span(length / 1_000 * 1_000);
    }

    /// Randomly removes or shifts some of the scenario's faults, and removes some of its manual actions.
    pub(super) fn thin_out(&mut self) {
        if self.one_in(2) {
            return;
        }
        let Self { scenario, chance, unit, .. } = self;
        scenario.edit_faults(|faults| {
            faults.retain(|_| chance.below(2) == 0);
            for fault in faults {
                if chance.below(2) == 0 {
                    continue;
                }
                let shift = chance.below(16 * *unit);
                let back = shift.min(fault.from.0) * chance.below(2);
                for at in [Some(&mut fault.from), fault.until.as_mut()].into_iter().flatten() {
                    at.0 = if back > 0 { at.0 - back } else { at.0 + shift };
                }
            }
        });
        scenario.interventions.retain(|_| chance.below(2) == 0);
    }

    pub(super) fn vary_links(&mut self) {
        if !self.granted.is_empty() {
            return;
        }
        let unit = self.unit;
        if self.one_in(2) {
            let law = match self.chance.below(4) {
                0 => Delay::Constant(unit),
                1 => Delay::Uniform { least: unit / 4, most: 3 * unit },
                2 => Delay::Exponential { mean: unit as f64 },
                _ => Delay::Pareto { least: (unit / 2) as f64, alpha: 1.5 },
            };
            self.scenario.network.delay = law;
        }
        let (lost, doubled) = (self.chance.below(8) as usize, self.chance.below(8) as usize);
        let Network { loss_ppm, duplicate_ppm, fifo, .. } = &mut self.scenario.network;
        let more = |ppm: &mut u32, by: u32| *ppm = ppm.saturating_add(by).min(900_000).max(*ppm);
        more(loss_ppm, [0, 0, 0, 0, 10_000, 50_000, 100_000, 200_000][lost]);
        if !*fifo {
            more(duplicate_ppm, [0, 0, 0, 0, 0, 20_000, 100_000, 300_000][doubled]);
        }
        if self.one_in(4) {
            self.scenario.disk = Delay::Uniform { least: 0, most: unit * (1 + self.chance.below(3)) };
        }
    }

    /// Gives every message the same delay, and disables random loss, duplication and disk latency.
    pub(super) fn in_step(&mut self) {
        let Network { delay, loss_ppm, duplicate_ppm, .. } = &mut self.scenario.network;
        *delay = Delay::Constant(self.unit);
        (*loss_ppm, *duplicate_ppm) = (0, 0);
        self.scenario.disk = Delay::NONE;
    }

    pub(super) fn vary_clients(&mut self) {
        let Self { scenario, chance, .. } = self;
        for client in &mut scenario.clients {
            if chance.below(2) == 0 {
                let quarters = [1, 2, 4, 8][chance.below(4) as usize];
                let scaled = |span: Span, least: Span| Span((span.0 * quarters / 4).max(least.0));
                let range = |range: SpanRange, least| SpanRange {
                    least: scaled(range.least, least),
                    most: scaled(range.most, least),
                };
                client.pace = match client.pace {
                    Pace::Closed { window, think } => Pace::Closed { window, think: range(think, Span(0)) },
                    Pace::Open { every } => Pace::Open { every: range(every, EVERY_LEAST) },
                };
            }
            if chance.below(4) == 0 {
                client.reads = [0, 20, 50][chance.below(3) as usize];
                client.cas = [0, 20, 50][chance.below(3) as usize];
            }
        }
    }

    pub(super) fn storm(&mut self) {
        let count = 1 + self.chance.below(10) as usize;
        let until = self.length();
        for fault in storm(self.chance.bits(), self.nodes(), count, Time(0), Time(until)) {
            self.fault(
                FaultType::from(&fault.kind),
                fault.from.0,
                fault.until.map_or(until, |until| until.0),
            );
        }
        for _ in 0..self.chance.below(6) {
            let (node, at) = (self.any_node(), self.chance.below(until));
            if self.one_in(2) { self.time_out(node, at) } else { self.propose(node, at) }
        }
    }

    pub(super) fn finish(self) -> Scenario {
        let mut scenario = self.scenario;
        let end = Time(scenario.duration.0);
        scenario.edit_faults(|faults| {
            faults.retain(|entry| entry.enabled && entry.from < end);
            for entry in faults {
                entry.until = entry.until.filter(|until| *until < end);
            }
        });
        scenario.fit_topology();
        scenario
    }
}
