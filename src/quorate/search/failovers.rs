//! Fault schedules for systems in which an external agent promotes a replica to primary.
//!
//! The timeouts of these systems can be thousands of times longer than a message delay, so a schedule uses two time
//! scales. It consists of a few faults, each just after some writes. Each fault, and each gap between faults, lasts
//! either a few message delays or a few timeouts. Most schedules satisfy the preconditions of all the
//! configuration's guarantees. The first schedules have no manual promotion, because that can lose a write under
//! any settings.

use super::schedule_builder::{DURATION_US_MAX, ScheduleBuilder};
use super::targeted_faults::{self, NotableEvent};
use crate::model::{FOLLOW_TIMER_NAME, NodeId, NodeSet, PROMOTE_TIMER_NAME, PropertyKind, Span, SpanRange};
use crate::scenario::{DURATION_MAX, Scenario};
use crate::sim::{Delay, FaultKind, ManualAction, Pace, Shutdown};

/// The number of initial schedules without a manual promotion, unless the system or the scenario needs one.
const SCHEDULES_BEFORE_MANUAL_PROMOTION: u64 = 640;
/// One in this many schedules may violate the preconditions of a guarantee.
const IGNORE_PRECONDITIONS_ONE_IN: u64 = 4;
/// The maximum number of randomly timed failures in a schedule.
const FAILURES_MAX: u64 = 6;
/// The maximum length of the original run that a fault schedule keeps, as a multiple of the time that one failover
/// takes. It applies only if it exceeds the usual maximum duration.
const KEPT_FAILOVER_PERIODS_MAX: u64 = 8;

/// Generates the failover schedules for one scenario.
#[derive(Clone)]
pub(super) struct FailoverSchedules {
    /// The time that the system needs to recover from a failure, in µs.
    failover_period_us: u64,
    /// The duration of the part of the original run that schedules keep.
    original_duration_us: u64,
    /// The nodes that keep a log.
    servers: Vec<NodeId>,
    initial_primary: NodeId,
    /// Whether the system has only manual promotion, or the scenario contains a manual promotion.
    has_manual_promotion: bool,
    /// The properties that the configuration guarantees in a run without faults.
    guaranteed_properties: Vec<&'static str>,
}

/// A failover schedule under construction.
struct FailoverScheduleBuilder<'a> {
    generator: &'a FailoverSchedules,
    schedule_builder: ScheduleBuilder,
    /// The properties whose preconditions this schedule must satisfy.
    preserved_guarantees: &'a [&'static str],
}

impl FailoverSchedules {
    /// Returns `None` if the protocol is not a failover system. `unit` is the typical message delay, in µs.
    pub(super) fn new(scenario: &Scenario, unit: u64) -> Option<Self> {
        let failover_period_us =
            scenario.entry.failover_duration?(&scenario.settings).0.clamp(16 * unit, DURATION_MAX.0 / 6);
        let mut fault_free = Scenario { manual_actions: Vec::new(), ..scenario.without_annotations() };
        fault_free.faults.clear();
        let run = fault_free.run();
        let servers: Vec<NodeId> = fault_free.nodes().filter(|node| run.log(*node).is_some()).collect();
        let always =
            fault_free.entry.property_specs().into_iter().filter(|(kind, _)| *kind == PropertyKind::Always);
        let promote = scenario.spec().timer_code(PROMOTE_TIMER_NAME);
        let promotes = |action: &ManualAction| matches!(action, ManualAction::Timeout { timer, .. } if Some(*timer) == promote);
        Some(Self {
            failover_period_us,
            has_manual_promotion: servers.len() == scenario.weights.len()
                || scenario.manual_actions.iter().any(promotes),
            original_duration_us: scenario
                .duration
                .0
                .min(DURATION_US_MAX.max(KEPT_FAILOVER_PERIODS_MAX * failover_period_us)),
            initial_primary: fault_free.leader.filter(|node| servers.contains(node)).unwrap_or(NodeId(0)),
            servers,
            guaranteed_properties: always
                .map(|(_, word)| word.id)
                .filter(|id| fault_free.promises(id))
                .collect(),
        })
    }

    /// Generates the schedule with the given number.
    pub(super) fn generate(&self, mut schedule_builder: ScheduleBuilder, number: u64) -> Scenario {
        let is_unconstrained = schedule_builder.one_in(IGNORE_PRECONDITIONS_ONE_IN);
        let promotes_manually = is_unconstrained
            && (number >= SCHEDULES_BEFORE_MANUAL_PROMOTION || self.has_manual_promotion)
            && !schedule_builder.one_in(3);
        let mut builder = FailoverScheduleBuilder {
            generator: self,
            schedule_builder,
            preserved_guarantees: if is_unconstrained { &[] } else { &self.guaranteed_properties },
        };
        let own_end = builder.prepare(promotes_manually);
        let mut now = builder.random_fraction_of_failover_time(1, 12);
        let mut end = now;
        for _ in 0..=builder.schedule_builder.rng.below(FAILURES_MAX) {
            let node =
                if builder.schedule_builder.one_in(3) { self.initial_primary } else { builder.random_node() };
            builder.add_writes_just_before(now);
            let until = builder.inject_fault(node, now);
            if promotes_manually && builder.schedule_builder.one_in(4) {
                let at = now + builder.random_fraction_of_failover_time(0, 12);
                builder.promote(at);
            }
            now = builder.advance_to_next_fault(now, until);
            end = end.max(now).max(until.unwrap_or(0));
        }
        if promotes_manually {
            end += builder.random_fraction_of_failover_time(0, 12);
            builder.promote(end);
        }
        let last = end + builder.random_fraction_of_failover_time(10, 16);
        builder.add_writes_between(end, last);
        builder.schedule_builder.scenario.duration =
            Span(last.max(own_end).min(DURATION_MAX.0) / 1_000 * 1_000);
        if builder.schedule_builder.one_in(3) {
            builder.add_targeted_faults();
        }
        builder.schedule_builder.finish()
    }
}

impl FailoverScheduleBuilder<'_> {
    /// Randomises the network and clients, and usually removes the scenario's own events. Returns the duration that
    /// the remaining events need.
    fn prepare(&mut self, promotes_manually: bool) -> u64 {
        let draft = &mut self.schedule_builder;
        draft.scenario.duration = DURATION_MAX;
        draft.perturb_original_events();
        let (faults, actions) =
            (std::mem::take(&mut draft.scenario.faults), std::mem::take(&mut draft.scenario.manual_actions));
        draft.reseed();
        draft.randomize_network();
        draft.randomize_clients();
        if draft.one_in(2) {
            draft.scenario.clients.clear();
        }
        // At its usual rate, a client would send thousands of requests within one timeout.
        let rest = Span(draft.round_time(self.generator.failover_period_us / 8));
        for client in &mut draft.scenario.clients {
            let (Pace::Closed { think: range, .. } | Pace::Open { every: range }) = &mut client.pace;
            *range = SpanRange { least: range.least.max(rest), most: range.most.max(rest) };
        }
        if faults.is_empty() && actions.is_empty() || !draft.one_in(4) {
            return 0;
        }
        let commands =
            [PROMOTE_TIMER_NAME, FOLLOW_TIMER_NAME].map(|name| draft.scenario.spec().timer_code(name));
        for entry in faults {
            if promotes_manually || !matches!(entry.kind, FaultKind::Crash { amnesia: true, .. }) {
                self.try_add(|draft| draft.scenario.faults.push(entry));
            }
        }
        for action in actions {
            let is_command =
                matches!(action, ManualAction::Timeout { timer, .. } if commands.contains(&Some(timer)));
            if promotes_manually || !is_command {
                self.try_add(|draft| draft.add_manual_action(action));
            }
        }
        self.generator.original_duration_us
    }

    /// Calls `add`, and reverts its additions if they violate a precondition of a preserved guarantee.
    fn try_add(&mut self, add: impl FnOnce(&mut ScheduleBuilder)) {
        let (faults, actions) = (
            self.schedule_builder.scenario.faults.clone(),
            self.schedule_builder.scenario.manual_actions.len(),
        );
        add(&mut self.schedule_builder);
        let scenario = &mut self.schedule_builder.scenario;
        let plan = scenario.plan();
        if !self.preserved_guarantees.iter().all(|id| scenario.entry.promises(id, &plan, &scenario.settings))
        {
            scenario.faults = faults;
            scenario.manual_actions.truncate(actions);
        }
    }

    /// Returns a random duration in µs, between `least` and `most` eighths of the failover period.
    fn random_fraction_of_failover_time(&mut self, least: u64, most: u64) -> u64 {
        let eighth = self.generator.failover_period_us / 8;
        least * eighth + self.schedule_builder.rng.below((most - least) * eighth + 1)
    }

    fn random_server(&mut self) -> NodeId {
        self.schedule_builder.pick(&self.generator.servers).unwrap_or(self.generator.initial_primary)
    }

    /// Picks a random node, preferring nodes that keep a log.
    fn random_node(&mut self) -> NodeId {
        if self.schedule_builder.one_in(3) {
            self.schedule_builder.random_node()
        } else {
            self.random_server()
        }
    }

    /// Returns a random set of nodes that contains `node`.
    fn random_group_with(&mut self, node: NodeId) -> NodeSet {
        self.schedule_builder
            .all_nodes()
            .iter()
            .filter(|other| *other == node || self.schedule_builder.one_in(2))
            .collect()
    }

    /// Adds writes that are in flight or have just been acknowledged at time `at`.
    fn add_writes_just_before(&mut self, at: u64) {
        let node = if self.schedule_builder.one_in(2) {
            self.generator.initial_primary
        } else {
            self.random_server()
        };
        for _ in 0..self.schedule_builder.rng.below(4) {
            let early = self.schedule_builder.random_duration_in_quarter_delays(1, 24);
            self.schedule_builder.send_write(node, at.saturating_sub(early));
        }
    }

    /// Adds writes at several servers, because two of them may be acting as primary.
    fn add_writes_between(&mut self, from: u64, until: u64) {
        for turn in 0..4 {
            let node = if turn == 0 { self.generator.initial_primary } else { self.random_server() };
            let at = from + self.schedule_builder.rng.below(until - from + 1);
            self.schedule_builder.send_write(node, at);
        }
    }

    /// Picks the start of the fault that follows the one from `from` to `until`. If the gap is long, also adds
    /// writes during it.
    fn advance_to_next_fault(&mut self, from: u64, until: Option<u64>) -> u64 {
        let next = match (self.schedule_builder.rng.below(6), until) {
            (0 | 1, _) => return from + self.schedule_builder.random_duration_in_quarter_delays(0, 12),
            (2, Some(until)) => until + self.schedule_builder.random_duration_in_quarter_delays(0, 8),
            _ => from + self.random_fraction_of_failover_time(2, 16),
        };
        self.add_writes_between(from, next);
        next
    }

    /// Adds a random fault that affects `node` or its links. Returns the fault's end, or `None` if it is permanent.
    fn inject_fault(&mut self, node: NodeId, from: u64) -> Option<u64> {
        let until = match self.schedule_builder.rng.below(8) {
            0 => None,
            1..3 => Some(from + self.schedule_builder.random_duration_in_quarter_delays(1, 16)),
            _ => Some(from + self.random_fraction_of_failover_time(2, 24)),
        };
        let (alone, group) = (NodeSet::only(node), self.random_group_with(node));
        let rest = self.schedule_builder.all_nodes().minus(group);

        let shutdowns =
            [Shutdown::Killed, Shutdown::Killed, Shutdown::Clean, Shutdown::PowerLoss, Shutdown::PowerLoss];
        let shutdown = self.schedule_builder.pick(&shutdowns).unwrap_or(Shutdown::Killed);
        let crash = |node| FaultKind::Crash { node, amnesia: false, shutdown };
        let kinds = match self.schedule_builder.rng.below(12) {
            0..4 => vec![crash(node)],
            4 => group.iter().take(FAILURES_MAX as usize).map(crash).collect(),
            5 if self.schedule_builder.scenario.entry.has_agent && !self.schedule_builder.one_in(3) => {
                vec![FaultKind::AgentPause { node }]
            }
            5 => vec![FaultKind::Pause { node }],
            6 | 7 if !rest.is_empty() => vec![FaultKind::Partition { groups: vec![group] }],
            8 | 9 if !rest.is_empty() => {
                let (from, to) = if self.schedule_builder.one_in(2) { (alone, rest) } else { (rest, alone) };
                vec![FaultKind::Cut { from, to }]
            }
            10 if !rest.is_empty() => {
                let (from, to) = if self.schedule_builder.one_in(2) { (alone, rest) } else { (rest, alone) };
                let extra = self.random_fraction_of_failover_time(1, 12).min(crate::sim::DELAY_MAX.0);
                vec![FaultKind::Slow {
                    from,
                    to,
                    extra: Delay::Constant(self.schedule_builder.round_time(extra)),
                }]
            }
            _ => vec![FaultKind::Partition { groups: vec![alone] }],
        };
        for kind in kinds {
            self.try_add(|draft| draft.add_fault(kind, from, until.unwrap_or(u64::MAX)));
        }
        until
    }

    /// Manually promotes a random server, and may make some other nodes follow it.
    fn promote(&mut self, at: u64) {
        let (node, spec) = (self.random_server(), self.schedule_builder.scenario.spec());
        if let Some(timer) = spec.timer_code(PROMOTE_TIMER_NAME) {
            self.schedule_builder.fire_timer(node, timer, at);
        }
        let Some(timer) = spec.timer_code(FOLLOW_TIMER_NAME) else { return };
        for other in self.random_group_with(node).iter().filter(|other| *other != node) {
            let later = self.random_fraction_of_failover_time(0, 8);
            self.schedule_builder.fire_timer(other, timer, at + later);
        }
    }

    /// Runs the schedule, and adds faults close to notable events such as a promotion.
    fn add_targeted_faults(&mut self) {
        let moments = targeted_faults::find_notable_events(&self.schedule_builder.scenario);
        for _ in 0..1 + self.schedule_builder.rng.below(2) {
            let Some(NotableEvent { at, node }) = self.schedule_builder.pick(&moments) else { return };
            let node = if self.schedule_builder.one_in(2) { node } else { self.random_node() };
            let from = (at.0 + self.schedule_builder.random_duration_in_quarter_delays(0, 8))
                .saturating_sub(self.schedule_builder.time_unit_us);
            self.add_writes_just_before(from + 2 * self.schedule_builder.time_unit_us);
            self.inject_fault(node, from);
        }
    }
}
