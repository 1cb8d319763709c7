//! Fault schedules for systems in which an external agent promotes a replica to primary.
//!
//! The timeouts of these systems can be thousands of times longer than a message delay, so a schedule uses two time
//! scales. It consists of a few faults, each just after some writes. Each fault, and each gap between faults, lasts
//! either a few message delays or a few timeouts. Most schedules satisfy the preconditions of all the
//! configuration's guarantees. The first schedules have no manual promotion, because that can lose a write under
//! any settings.

use super::aims::{self, Moment};
use super::draft::{Draft, LENGTH_MAX};
use crate::model::{FOLLOW, NodeId, NodeSet, PROMOTE, PropertyKind, Span, SpanRange};
use crate::scenario::{DURATION_MAX, Scenario};
use crate::sim::{Delay, FaultType, Intervention, Pace, Shutdown};

/// The number of initial schedules without a manual promotion, unless the system or the scenario needs one.
const UNFORCED: u64 = 640;
/// One in this many schedules may violate the preconditions of a guarantee.
const FREE_EVERY: u64 = 4;
/// The maximum number of randomly timed failures in a schedule.
const BLOWS_MAX: u64 = 6;
/// The maximum length of the original run that a fault schedule keeps, as a multiple of the time that one failover
/// takes. It applies only if it exceeds the usual maximum duration.
const OWN_PERIODS_MAX: u64 = 8;

/// Generates the failover schedules for one scenario.
#[derive(Clone)]
pub(super) struct Failovers {
    /// The time that the system needs to recover from a failure, in µs.
    period: u64,
    /// The duration of the part of the original run that schedules keep.
    length: u64,
    /// The nodes that keep a log.
    servers: Vec<NodeId>,
    first: NodeId,
    /// Whether the system has only manual promotion, or the scenario contains a manual promotion.
    has_operator: bool,
    /// The properties that the configuration guarantees in a run without faults.
    promised: Vec<&'static str>,
}

/// A failover schedule under construction.
struct Play<'a> {
    of: &'a Failovers,
    draft: Draft,
    /// The properties whose preconditions this schedule must satisfy.
    kept: &'a [&'static str],
}

impl Failovers {
    /// Returns `None` if the protocol is not a failover system. `unit` is the typical message delay, in µs.
    pub(super) fn new(scenario: &Scenario, unit: u64) -> Option<Self> {
        let period = scenario.entry.failover?(&scenario.settings).0.clamp(16 * unit, DURATION_MAX.0 / 6);
        let mut calm = Scenario { interventions: Vec::new(), ..scenario.unsaid() };
        calm.set_faults(Vec::new());
        let run = calm.run();
        let servers: Vec<NodeId> = calm.nodes().filter(|node| run.log(*node).is_some()).collect();
        let always = calm.entry.words().into_iter().filter(|(kind, _)| *kind == PropertyKind::Always);
        let promote = scenario.spec().timer(PROMOTE);
        let promotes = |hand: &Intervention| matches!(hand, Intervention::Timeout { timer, .. } if Some(*timer) == promote);
        Some(Self {
            period,
            has_operator: servers.len() == scenario.weights.len()
                || scenario.interventions.iter().any(promotes),
            length: scenario.duration.0.min(LENGTH_MAX.max(OWN_PERIODS_MAX * period)),
            first: calm.leader.filter(|node| servers.contains(node)).unwrap_or(NodeId(0)),
            servers,
            promised: always.map(|(_, word)| word.id).filter(|id| calm.promises(id)).collect(),
        })
    }

    /// Generates the schedule with the given number.
    pub(super) fn play(&self, mut draft: Draft, number: u64) -> Scenario {
        let is_free = draft.one_in(FREE_EVERY);
        let is_forced = is_free && (number >= UNFORCED || self.has_operator) && !draft.one_in(3);
        let mut play = Play { of: self, draft, kept: if is_free { &[] } else { &self.promised } };
        let own_end = play.prepare(is_forced);
        let mut now = play.periods(1, 12);
        let mut end = now;
        for _ in 0..=play.draft.chance.below(BLOWS_MAX) {
            let node = if play.draft.one_in(3) { self.first } else { play.any_node() };
            play.write_before(now);
            let until = play.strike(node, now);
            if is_forced && play.draft.one_in(4) {
                let at = now + play.periods(0, 12);
                play.promote(at);
            }
            now = play.pass(now, until);
            end = end.max(now).max(until.unwrap_or(0));
        }
        if is_forced {
            end += play.periods(0, 12);
            play.promote(end);
        }
        let last = end + play.periods(10, 16);
        play.write_within(end, last);
        play.draft.scenario.duration = Span(last.max(own_end).min(DURATION_MAX.0) / 1_000 * 1_000);
        if play.draft.one_in(3) {
            play.aim();
        }
        play.draft.finish()
    }
}

impl Play<'_> {
    /// Randomises the network and clients, and usually removes the scenario's own events. Returns the duration that
    /// the remaining events need.
    fn prepare(&mut self, is_forced: bool) -> u64 {
        let draft = &mut self.draft;
        draft.scenario.duration = DURATION_MAX;
        draft.thin_out();
        let (faults, hands) =
            (draft.scenario.fault_specs(), std::mem::take(&mut draft.scenario.interventions));
        draft.scenario.set_faults(Vec::new());
        draft.reseed();
        draft.vary_links();
        draft.vary_clients();
        if draft.one_in(2) {
            draft.scenario.clients.clear();
        }
        // At its usual rate, a client would send thousands of requests within one timeout.
        let rest = Span(draft.round(self.of.period / 8));
        for client in &mut draft.scenario.clients {
            let (Pace::Closed { think: range, .. } | Pace::Open { every: range }) = &mut client.pace;
            *range = SpanRange { least: range.least.max(rest), most: range.most.max(rest) };
        }
        if faults.is_empty() && hands.is_empty() || !draft.one_in(4) {
            return 0;
        }
        let commands = [PROMOTE, FOLLOW].map(|name| draft.scenario.spec().timer(name));
        for entry in faults {
            if is_forced || !matches!(entry.kind, FaultType::Crash { amnesia: true, .. }) {
                self.attempt(|draft| draft.scenario.edit_faults(|faults| faults.push(entry)));
            }
        }
        for hand in hands {
            let is_command =
                matches!(hand, Intervention::Timeout { timer, .. } if commands.contains(&Some(timer)));
            if is_forced || !is_command {
                self.attempt(|draft| draft.hand(hand));
            }
        }
        self.of.length
    }

    /// Calls `add`, and reverts its additions if they violate a precondition of a preserved guarantee.
    fn attempt(&mut self, add: impl FnOnce(&mut Draft)) {
        let (faults, hands) = (self.draft.scenario.fault_specs(), self.draft.scenario.interventions.len());
        add(&mut self.draft);
        let scenario = &mut self.draft.scenario;
        let plan = scenario.plan();
        if !self.kept.iter().all(|id| scenario.entry.promises(id, &plan, &scenario.settings)) {
            scenario.set_faults(faults);
            scenario.interventions.truncate(hands);
        }
    }

    /// Returns a random duration in µs, between `least` and `most` eighths of the failover period.
    fn periods(&mut self, least: u64, most: u64) -> u64 {
        let eighth = self.of.period / 8;
        least * eighth + self.draft.chance.below((most - least) * eighth + 1)
    }

    fn any_server(&mut self) -> NodeId {
        self.draft.pick(&self.of.servers).unwrap_or(self.of.first)
    }

    /// Picks a random node, preferring nodes that keep a log.
    fn any_node(&mut self) -> NodeId {
        if self.draft.one_in(3) { self.draft.any_node() } else { self.any_server() }
    }

    /// Returns a random set of nodes that contains `node`.
    fn with_others(&mut self, node: NodeId) -> NodeSet {
        self.draft.everyone().iter().filter(|other| *other == node || self.draft.one_in(2)).collect()
    }

    /// Adds writes that are in flight or have just been acknowledged at time `at`.
    fn write_before(&mut self, at: u64) {
        let node = if self.draft.one_in(2) { self.of.first } else { self.any_server() };
        for _ in 0..self.draft.chance.below(4) {
            let early = self.draft.quarters(1, 24);
            self.draft.propose(node, at.saturating_sub(early));
        }
    }

    /// Adds writes at several servers, because two of them may be acting as primary.
    fn write_within(&mut self, from: u64, until: u64) {
        for turn in 0..4 {
            let node = if turn == 0 { self.of.first } else { self.any_server() };
            let at = from + self.draft.chance.below(until - from + 1);
            self.draft.propose(node, at);
        }
    }

    /// Picks the start of the fault that follows the one from `from` to `until`. If the gap is long, also adds
    /// writes during it.
    fn pass(&mut self, from: u64, until: Option<u64>) -> u64 {
        let next = match (self.draft.chance.below(6), until) {
            (0 | 1, _) => return from + self.draft.quarters(0, 12),
            (2, Some(until)) => until + self.draft.quarters(0, 8),
            _ => from + self.periods(2, 16),
        };
        self.write_within(from, next);
        next
    }

    /// Adds a random fault that affects `node` or its links. Returns the fault's end, or `None` if it is permanent.
    fn strike(&mut self, node: NodeId, from: u64) -> Option<u64> {
        let until = match self.draft.chance.below(8) {
            0 => None,
            1..3 => Some(from + self.draft.quarters(1, 16)),
            _ => Some(from + self.periods(2, 24)),
        };
        let (alone, group) = (NodeSet::only(node), self.with_others(node));
        let rest = self.draft.everyone().minus(group);

        let shutdowns =
            [Shutdown::Killed, Shutdown::Killed, Shutdown::Clean, Shutdown::PowerLoss, Shutdown::PowerLoss];
        let shutdown = self.draft.pick(&shutdowns).unwrap_or(Shutdown::Killed);
        let crash = |node| FaultType::Crash { node, amnesia: false, shutdown };
        let kinds = match self.draft.chance.below(12) {
            0..4 => vec![crash(node)],
            4 => group.iter().take(BLOWS_MAX as usize).map(crash).collect(),
            5 if self.draft.scenario.entry.has_agent && !self.draft.one_in(3) => {
                vec![FaultType::AgentPause { node }]
            }
            5 => vec![FaultType::Pause { node }],
            6 | 7 if !rest.is_empty() => vec![FaultType::Partition { groups: vec![group] }],
            8 | 9 if !rest.is_empty() => {
                let (from, to) = if self.draft.one_in(2) { (alone, rest) } else { (rest, alone) };
                vec![FaultType::Cut { from, to }]
            }
            10 if !rest.is_empty() => {
                let (from, to) = if self.draft.one_in(2) { (alone, rest) } else { (rest, alone) };
                let extra = self.periods(1, 12).min(crate::sim::DELAY_MAX.0);
                vec![FaultType::Slow { from, to, extra: Delay::Constant(self.draft.round(extra)) }]
            }
            _ => vec![FaultType::Partition { groups: vec![alone] }],
        };
        for kind in kinds {
            self.attempt(|draft| draft.fault(kind, from, until.unwrap_or(u64::MAX)));
        }
        until
    }

    /// Manually promotes a random server, and may make some other nodes follow it.
    fn promote(&mut self, at: u64) {
        let (node, spec) = (self.any_server(), self.draft.scenario.spec());
        if let Some(timer) = spec.timer(PROMOTE) {
            self.draft.run_out(node, timer, at);
        }
        let Some(timer) = spec.timer(FOLLOW) else { return };
        for other in self.with_others(node).iter().filter(|other| *other != node) {
            let later = self.periods(0, 8);
            self.draft.run_out(other, timer, at + later);
        }
    }

    /// Runs the schedule, and adds faults close to notable events such as a promotion.
    fn aim(&mut self) {
        let moments = aims::survey(&self.draft.scenario);
        for _ in 0..1 + self.draft.chance.below(2) {
            let Some(Moment { at, node }) = self.draft.pick(&moments) else { return };
            let node = if self.draft.one_in(2) { node } else { self.any_node() };
            let from = (at.0 + self.draft.quarters(0, 8)).saturating_sub(self.draft.unit);
            self.write_before(from + 2 * self.draft.unit);
            self.strike(node, from);
        }
    }
}
