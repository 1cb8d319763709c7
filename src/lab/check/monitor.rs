//! Checks all properties of a run after every step, and records the status of each.

mod resume;

pub use resume::resume;

use super::Property;
use super::goals::{Eventually, Goals, RecoveryPhase, Sometimes, WaitState};
use super::honest::HonestOnlyProperty;
use super::linear::{ClientHistoryChecker, ConsistencyChecker, Model, OnlineVerdict};
use crate::model::{
    ForkEvidence, InconclusivePeriod, Inspection, MissedDeadline, NodeSet, PropertyKind, PropertyResult,
    PropertySpec, PropertyStatus, Span, Time, Violation, Witness,
};
use crate::sim::{Nodes, ObservedClientEvent, ObservedStep, Observer};
use std::cell::Cell;

/// The name and description of the property that client operations are linearizable.
pub static LINEARIZABLE: PropertySpec = PropertySpec {
    id: "linearizable",
    name: text!("Linearizable"),
    statement: text!(
        "all replies are consistent with a single order of operations, in which each operation takes \
         effect between its request and its reply"
    ),
};

/// A property that is still being checked, because its outcome is not yet known.
struct ActiveCheck<P: ?Sized> {
    /// The property's index in the monitor's `results`.
    result_index: usize,
    property: Box<P>,
}

/// A liveness property, with its deadline.
struct LivenessCheck {
    result_index: usize,
    goal: Box<dyn Eventually>,
    /// How long the liveness property may wait for progress before it misses its deadline.
    time_limit: Span,
    deadline: Option<Time>,
    /// Whether the liveness property has ever had to wait for progress, such as a reply or an election.
    has_waited: bool,
    /// The longest time that the liveness property waited for progress after faults stopped, without missing its
    /// deadline.
    longest_timely_wait: Option<Span>,
    /// Whether the property has missed a deadline. If so, it is only checked again at the end of the run.
    has_missed_deadline: bool,
}

/// Checks a run's properties. It records the first violation of each safety property, and the outcome of each
/// liveness property and coverage point.
#[derive(Default)]
pub struct Monitor {
    results: Vec<PropertyResult>,
    safety_checks: Vec<ActiveCheck<dyn Property>>,
    /// The linearizability check, or `None` if it is disabled or has already failed.
    linearizability_check: Option<ActiveCheck<dyn ConsistencyChecker>>,
    liveness_checks: Vec<LivenessCheck>,
    /// The liveness checks that are still active when the run ends. They are kept until [`Observer::take_goals`]
    /// takes them.
    unfinished_liveness_checks: Cell<Vec<LivenessCheck>>,
    coverage_checks: Vec<ActiveCheck<dyn Sometimes>>,
    violations: Vec<Violation>,
    fork_evidence: Option<ForkEvidence>,
    missed_deadlines: Vec<MissedDeadline>,
    /// The liveness properties that are overdue at the end of the run.
    overdue_at_end: Vec<MissedDeadline>,
    inconclusive_periods: Vec<InconclusivePeriod>,
    /// The number of properties that are not checked at all. They come first in `undecided`.
    skipped_property_count: usize,
    /// The number of the event in which each operation received its reply, indexed by operation.
    reply_events: Vec<u32>,
    recovery_phase: RecoveryPhase,
    /// The longest time limit of any liveness property.
    longest_time_limit: Span,
    /// The earliest pending deadline of any liveness property.
    next_deadline: Time,
    has_ended: bool,
}

const NEVER: Time = Time(u64::MAX);

impl Monitor {
    /// Creates a monitor for the given safety properties.
    #[must_use]
    pub fn new(properties: Vec<Box<dyn Property>>) -> Self {
        let mut monitor = Self { next_deadline: NEVER, ..Self::default() };
        for property in properties {
            let result_index = monitor.register_property(property.word(), PropertyKind::Always, false);
            monitor.safety_checks.push(ActiveCheck { result_index, property });
        }
        monitor
    }

    /// Also checks that client operations are linearizable with respect to `model`.
    #[must_use]
    pub fn with_clients(mut self, model: Model) -> Self {
        let result_index = self.register_property(&LINEARIZABLE, PropertyKind::Always, true);
        self.linearizability_check =
            Some(ActiveCheck { result_index, property: Box::new(ClientHistoryChecker::new(model)) });
        self
    }

    /// Also checks the given liveness properties and coverage points.
    #[must_use]
    pub fn with_goals(mut self, goals: Goals, recovery: RecoveryPhase) -> Self {
        self.recovery_phase = recovery;
        for (goal, timeouts) in goals.eventually {
            let result_index =
                self.register_property(goal.word(), PropertyKind::Eventually, goal.of_clients());
            let retry_time = if goal.of_clients() { recovery.asking.0 } else { 0 };
            let time_limit = Span(timeouts.0.saturating_add(recovery.ways.0).saturating_add(retry_time));
            self.longest_time_limit = self.longest_time_limit.max(time_limit);
            self.liveness_checks.push(LivenessCheck {
                result_index,
                goal,
                time_limit,
                deadline: None,
                has_waited: false,
                longest_timely_wait: None,
                has_missed_deadline: false,
            });
        }
        for property in goals.sometimes {
            let result_index = self.register_property(property.word(), PropertyKind::Sometimes, false);
            self.coverage_checks.push(ActiveCheck { result_index, property });
        }
        self
    }

    /// Marks properties as not guaranteed by the protocol if `unpromised` returns true for their ID. This only
    /// affects the properties added so far.
    #[must_use]
    pub fn without_promise(mut self, unpromised: impl Fn(&str) -> bool) -> Self {
        self.results.iter_mut().for_each(|result| result.guaranteed = !unpromised(result.word.id));
        self
    }

    /// Restricts the safety properties to the honest nodes. Properties that do not [support
    /// this](Property::is_of_honest_nodes) are reported as inconclusive.
    #[must_use]
    pub fn with_liars(mut self, byzantine_nodes: NodeSet) -> Self {
        if byzantine_nodes.is_empty() {
            return self;
        }
        for ActiveCheck { result_index, property } in std::mem::take(&mut self.safety_checks) {
            if property.is_of_honest_nodes() {
                self.safety_checks.push(ActiveCheck {
                    result_index,
                    property: Box::new(HonestOnlyProperty { property, byzantine_nodes }),
                });
            } else {
                self.inconclusive_periods.push(InconclusivePeriod::skipped_for_byzantine(property.word()));
            }
        }
        self.skipped_property_count = self.inconclusive_periods.len();
        self
    }

    fn register_property(
        &mut self,
        word: &'static PropertySpec,
        kind: PropertyKind,
        of_clients: bool,
    ) -> usize {
        self.results.push(PropertyResult {
            word,
            kind,
            fate: PropertyStatus::Open,
            due: None,
            of_clients,
            guaranteed: true,
        });
        self.results.len() - 1
    }

    /// Records the violation of the safety property at an index, and stops checking that property.
    #[cold]
    fn record_violation(&mut self, index: usize, step: &ObservedStep<'_>, witness: Witness) {
        let ActiveCheck { result_index, property } = self.safety_checks.remove(index);
        self.fork_evidence = self.fork_evidence.take().or_else(|| property.evidence());
        self.results[result_index].fate = PropertyStatus::Broken(self.violations.len());
        self.violations.push(Violation {
            property: property.word(),
            at: step.at,
            event: step.event,
            witness,
        });
    }

    /// Passes a client request or reply to the linearizability checker, and records any change in its verdict.
    fn check_linearizability(&mut self, heard: &ObservedClientEvent<'_>) {
        let ObservedClientEvent { at, event, place, operation } = *heard;
        let Some(ActiveCheck { property: clients, .. }) = &mut self.linearizability_check else { return };
        let verdict = if let Some((_, _, outcome)) = operation.returned {
            self.reply_events.resize(self.reply_events.len().max(place as usize + 1), 0);
            self.reply_events[place as usize] = event;
            clients.returned(at, place, outcome)
        } else {
            clients.called(at, &operation.command)
        };
        let is_open = self.inconclusive_periods[self.skipped_property_count..]
            .last()
            .is_some_and(|last| last.until.is_none());
        if is_open && verdict != OnlineVerdict::Undecided {
            self.inconclusive_periods
                .iter_mut()
                .rev()
                .take(1)
                .for_each(|last| last.until = Some((at, event)));
        } else if !is_open && verdict == OnlineVerdict::Undecided {
            let why = text!("there are too many concurrent requests to check every order");
            self.inconclusive_periods.push(InconclusivePeriod {
                property: &LINEARIZABLE,
                from: (at, event),
                until: None,
                why,
            });
        }
        if verdict == OnlineVerdict::Not {
            let witness = clients.witness();
            self.record_not_linearizable(at, event, witness);
        }
    }

    /// Records that the history up to `event` is not linearizable.
    fn record_not_linearizable(&mut self, at: Time, event: u32, witness: Option<Witness>) {
        let Some(ActiveCheck { result_index, .. }) = self.linearizability_check.take() else { return };
        self.results[result_index].fate = PropertyStatus::Broken(self.violations.len());
        let witness = witness.unwrap_or_else(|| Witness::plain(LINEARIZABLE.statement));
        self.violations.push(Violation { property: &LINEARIZABLE, at, event, witness });
    }

    /// Retries an inconclusive linearizability check at the end of the run, when the results of later reads are
    /// available.
    pub fn recheck_inconclusive(&mut self) {
        let Some(ActiveCheck { property: clients, .. }) = &self.linearizability_check else { return };
        if self.inconclusive_periods.len() == self.skipped_property_count {
            return;
        }
        match clients.settle() {
            None => {}
            Some(Ok(())) => self.inconclusive_periods.truncate(self.skipped_property_count),
            Some(Err((place, at, witness))) => {
                let event = self.reply_events.get(place as usize).copied().unwrap_or_default();
                self.record_not_linearizable(at, event, Some(witness));
                // The history is linearizable before this reply and violated from then on, so no part is inconclusive.
                self.inconclusive_periods.truncate(self.skipped_property_count);
            }
        }
    }

    /// Marks each liveness property that has missed its deadline as stuck.
    fn record_missed_deadlines(&mut self, nodes: &dyn Nodes, now: Time) {
        let Self { liveness_checks, results, missed_deadlines, recovery_phase, .. } = self;
        for liveness in liveness_checks.iter_mut().filter(|liveness| !liveness.has_missed_deadline) {
            let Some(missed) = liveness.missed_deadline(nodes, now, *recovery_phase) else { continue };
            let result = &mut results[liveness.result_index];
            (result.fate, result.due, liveness.has_missed_deadline) =
                (PropertyStatus::Stuck(missed_deadlines.len()), Some(missed.at), true);
            missed_deadlines.push(missed);
        }
        self.next_deadline = earliest_deadline(&self.liveness_checks);
    }

    /// Updates the deadline of each liveness property, and stops checking those that are permanently satisfied.
    fn update_deadlines(&mut self, now: Time, event: u32, node: Option<crate::model::NodeId>) {
        let Self { liveness_checks, results, recovery_phase, .. } = self;
        let mut changed = false;
        liveness_checks.retain_mut(|liveness| match liveness.goal.wait() {
            WaitState::Over => {
                if !liveness.has_missed_deadline {
                    results[liveness.result_index].fate = PropertyStatus::True { at: now, event, node };
                    results[liveness.result_index].due = None;
                }
                changed = true;
                false
            }
            WaitState::Nothing => {
                liveness.record_timely_wait(now, *recovery_phase);
                changed |= liveness.deadline.take().is_some();
                true
            }
            wait @ WaitState::Since(_) => {
                liveness.has_waited = true;
                let due = liveness.deadline_for(wait, *recovery_phase);
                if due > liveness.deadline {
                    liveness.record_timely_wait(now, *recovery_phase);
                }
                changed |= due != liveness.deadline;
                liveness.deadline = due;
                true
            }
        });
        if changed {
            self.next_deadline = earliest_deadline(&self.liveness_checks);
        }
    }
}

fn earliest_deadline(liveness: &[LivenessCheck]) -> Time {
    liveness
        .iter()
        .filter(|liveness| !liveness.has_missed_deadline)
        .filter_map(|liveness| liveness.deadline)
        .min()
        .unwrap_or(NEVER)
}

impl LivenessCheck {
    /// Returns a report of the missed deadline if the current wait's deadline passed before `now`.
    fn missed_deadline(
        &mut self,
        nodes: &dyn Nodes,
        now: Time,
        recovery: RecoveryPhase,
    ) -> Option<MissedDeadline> {
        loop {
            let due = self.deadline.filter(|due| *due < now)?;
            if let Some(witness) = self.goal.lacks(nodes) {
                let witness = match recovery.hasty {
                    Some(short_timeout) => short_timeout.append_to_witness(witness),
                    None => witness,
                };
                return Some(MissedDeadline { property: self.goal.word(), at: due, witness });
            }
            // The property has discarded waits that no longer count, but its next wait may also be overdue.
            self.deadline = self.deadline_for(self.goal.wait(), recovery);
        }
    }

    /// Records how long the liveness property waited for progress that came in time. Waits that end before faults
    /// stop are ignored.
    fn record_timely_wait(&mut self, now: Time, recovery: RecoveryPhase) {
        if let Some(due) = self.deadline.filter(|_| now >= recovery.from) {
            let waited = Span(now.0.saturating_sub(due.0.saturating_sub(self.time_limit.0)));
            self.longest_timely_wait = self.longest_timely_wait.max(Some(waited));
        }
    }

    /// Returns the deadline for a wait, which is measured from the start of the recovery phase at the earliest.
    fn deadline_for(&self, wait: WaitState, recovery: RecoveryPhase) -> Option<Time> {
        let WaitState::Since(since) = wait else { return None };
        Some(Time(since.max(recovery.from).0.saturating_add(self.time_limit.0)))
    }
}

impl Observer for Monitor {
    fn pass(&mut self, nodes: &dyn Nodes, at: Time) {
        if self.next_deadline < at {
            self.record_missed_deadlines(nodes, at);
        }
    }

    fn observe(&mut self, nodes: &dyn Nodes, now: &Inspection<'_>, step: &ObservedStep<'_>) {
        self.pass(nodes, step.at);
        let mut index = 0;
        while let Some(watched) = self.safety_checks.get_mut(index) {
            match watched.property.observe_inspected(nodes, now, step) {
                None => index += 1,
                Some(witness) => self.record_violation(index, step, *witness),
            }
        }
        let recovery = step.at >= self.recovery_phase.from;
        let mut wait_changed = false;
        for liveness in &mut self.liveness_checks {
            wait_changed |= liveness.goal.observe_inspected(nodes, now, step, recovery);
        }
        if wait_changed {
            self.update_deadlines(step.at, step.event, Some(step.node));
        }
        self.coverage_checks.retain_mut(|ActiveCheck { result_index, property }| {
            let reached = property.observe(nodes, now, step);
            if reached {
                let node = Some(step.node);
                self.results[*result_index].fate =
                    PropertyStatus::True { at: step.at, event: step.event, node };
            }
            !reached
        });
    }

    fn heard(&mut self, heard: &ObservedClientEvent<'_>) {
        let ObservedClientEvent { at, event, .. } = *heard;
        self.check_linearizability(heard);
        self.liveness_checks
            .iter_mut()
            .for_each(|liveness| liveness.goal.heard(heard, self.recovery_phase.from));
        self.coverage_checks.retain_mut(|ActiveCheck { result_index, property }| {
            let node = property.heard(heard);
            if node.is_some() {
                self.results[*result_index].fate = PropertyStatus::True { at, event, node };
            }
            node.is_none()
        });
        self.update_deadlines(at, event, None);
    }

    fn effort(&self) -> u64 {
        /// The total size of search states that the linearizability checker can copy in the time needed to simulate
        /// one event.
        const PARTS: u64 = 16;
        self.linearizability_check.as_ref().map_or(0, |clients| clients.property.copied() / PARTS)
    }

    fn end(&mut self, nodes: &dyn Nodes, at: Time, event: u32) {
        if std::mem::replace(&mut self.has_ended, true) {
            return;
        }
        self.recheck_inconclusive();
        // A deadline at the exact end of the run also counts as missed.
        let after = Time(at.0.saturating_add(1));
        self.record_missed_deadlines(nodes, after);
        let Self { liveness_checks, results, missed_deadlines, overdue_at_end, .. } = self;
        for liveness in liveness_checks {
            if liveness.has_missed_deadline {
                // A client that has given up is not waiting until its next request, but the property is still overdue.
                let first = missed_deadlines.iter().find(|first| first.property == liveness.goal.word());
                let given_up = first.filter(|_| liveness.goal.in_vain()).cloned();
                overdue_at_end
                    .extend(liveness.missed_deadline(nodes, after, self.recovery_phase).or(given_up));
                continue;
            }
            let is_true = match liveness.goal.wait() {
                // An unfinished wait is acceptable if it is no longer than an earlier wait that ended in time.
                WaitState::Since(since) => liveness
                    .longest_timely_wait
                    .is_some_and(|longest| at - since.max(self.recovery_phase.from) <= longest),
                WaitState::Nothing | WaitState::Over => liveness.has_waited,
            };
            if is_true && !liveness.goal.in_vain() && self.recovery_phase.from < at {
                results[liveness.result_index].fate = PropertyStatus::True { at, event, node: None };
            }
        }
        self.results = self.standings();
        self.unfinished_liveness_checks.set(std::mem::take(&mut self.liveness_checks));
    }

    fn take_goals(
        &self,
        is_wanted: &dyn Fn(&PropertySpec) -> bool,
        recovery: Time,
    ) -> Option<Box<dyn Observer>> {
        let mut next = Self {
            recovery_phase: RecoveryPhase { from: recovery, ..self.recovery_phase },
            ..Self::new(Vec::new())
        };
        for liveness in self.unfinished_liveness_checks.take() {
            if !liveness.goal.of_clients() && is_wanted(liveness.goal.word()) {
                let result_index =
                    next.register_property(liveness.goal.word(), PropertyKind::Eventually, false);
                next.liveness_checks.push(LivenessCheck {
                    result_index,
                    has_missed_deadline: false,
                    ..liveness
                });
            }
        }
        next.update_deadlines(recovery, 0, None);
        next.next_deadline = earliest_deadline(&next.liveness_checks);
        (!next.liveness_checks.is_empty()).then(|| Box::new(next) as _)
    }

    fn violations(&self) -> &[Violation] {
        &self.violations
    }

    fn evidence(&self) -> Option<&ForkEvidence> {
        self.fork_evidence.as_ref()
    }

    fn stuck(&self) -> &[MissedDeadline] {
        &self.missed_deadlines
    }

    fn overdue(&self) -> &[MissedDeadline] {
        if self.has_ended { &self.overdue_at_end } else { &self.missed_deadlines }
    }

    fn patience(&self) -> Span {
        self.longest_time_limit
    }

    fn undecided(&self) -> &[InconclusivePeriod] {
        &self.inconclusive_periods
    }

    fn standings(&self) -> Vec<PropertyResult> {
        let mut results = self.results.clone();
        for liveness in self.liveness_checks.iter().filter(|liveness| !liveness.has_missed_deadline) {
            results[liveness.result_index].due = liveness.deadline;
        }
        results
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::election_safety::ELECTION_SAFETY;
    use crate::check::stage::{FakeCluster, TEST_REQUIREMENTS};
    use crate::check::{CoveragePoint, ElectionSafety, TimelyElection};
    use std::rc::Rc;

    fn monitor(from: u64) -> Monitor {
        let goals = Goals {
            eventually: vec![(Box::new(TimelyElection::new(TEST_REQUIREMENTS, 1)), Span::ms(100))],
            sometimes: vec![Box::new(CoveragePoint::leader_elected())],
        };
        let recovery = RecoveryPhase { from: Time::ms(from), ..RecoveryPhase::default() };
        Monitor::new(vec![Box::new(ElectionSafety::new(0))]).with_goals(goals, recovery)
    }

    fn observe(monitor: &mut Monitor, stage: &FakeCluster, node: u8, at: u64) {
        let step = ObservedStep { at: Time::ms(at), event: at as u32, ..stage.step(node, &[]) };
        monitor.observe(stage, &stage.inspect(step.node), &step);
    }

    fn fates(monitor: &Monitor) -> Vec<PropertyStatus> {
        monitor.standings().iter().map(|result| result.fate).collect()
    }

    #[test]
    fn each_kind_has_its_fate() {
        let mut stage = FakeCluster::new(&[1; 3], &[2, 2]);
        let mut monitor = monitor(50);
        observe(&mut monitor, &stage, 0, 10);
        assert_eq!(fates(&monitor), [PropertyStatus::Open; 3]);
        stage.leads(0, 1);
        observe(&mut monitor, &stage, 0, 20);
        let reached =
            |at, node| PropertyStatus::True { at: Time::ms(at), event: at as u32, node: Some(node) };
        assert_eq!(
            fates(&monitor),
            [PropertyStatus::Open, PropertyStatus::Open, reached(20, crate::model::NodeId(0))]
        );
        stage.leads(1, 1);
        observe(&mut monitor, &stage, 1, 60);
        assert_eq!(fates(&monitor)[..2], [PropertyStatus::Broken(0), reached(60, crate::model::NodeId(1))]);
        assert_eq!(monitor.violations()[0].property, &ELECTION_SAFETY);
    }

    #[test]
    fn what_is_late_is_stuck_at_the_moment_its_time_was_up() {
        let stage = FakeCluster::new(&[1; 3], &[2, 2]);
        let mut monitor = monitor(50);
        for at in [10, 60, 160] {
            observe(&mut monitor, &stage, 2, at);
            assert_eq!(fates(&monitor)[1], PropertyStatus::Open, "{at}");
        }
        assert_eq!(monitor.standings()[1].due, Some(Time::ms(160)));
        observe(&mut monitor, &stage, 2, 161);
        assert_eq!((fates(&monitor)[1], monitor.stuck()[0].at), (PropertyStatus::Stuck(0), Time::ms(160)));
    }

    #[test]
    fn an_answer_that_comes_late_does_not_make_good_what_was_due() {
        let stage = FakeCluster::new(&[1; 3], &[2, 2]);
        let mut monitor = monitor(50);
        observe(&mut monitor, &stage, 2, 60);
        monitor.pass(&stage, Time::ms(160));
        assert_eq!(fates(&monitor)[1], PropertyStatus::Open);
        monitor.pass(&stage, Time::ms(161));
        assert_eq!((fates(&monitor)[1], monitor.stuck()[0].at), (PropertyStatus::Stuck(0), Time::ms(160)));
    }

    #[test]
    fn the_end_of_a_run_judges_what_had_all_its_time_and_nothing_else() {
        let stage = FakeCluster::new(&[1; 3], &[2, 2]);
        for (end, stuck) in [(159, 0), (160, 1)] {
            let mut monitor = monitor(50);
            observe(&mut monitor, &stage, 2, 60);
            monitor.end(&stage, Time::ms(end), 7);
            monitor.end(&stage, Time::ms(900), 7);
            assert_eq!(monitor.stuck().len(), stuck, "{end}");
        }
    }

    /// A goal that waits for what the test says.
    struct Waits(Rc<Cell<WaitState>>);

    impl Eventually for Waits {
        fn word(&self) -> &'static PropertySpec {
            &ELECTION_SAFETY
        }

        fn observe(&mut self, _nodes: &dyn Nodes, _step: &ObservedStep<'_>, _calm: bool) -> bool {
            true
        }

        fn wait(&self) -> WaitState {
            self.0.get()
        }

        fn lacks(&mut self, _nodes: &dyn Nodes) -> Option<Witness> {
            None
        }
    }

    #[test]
    fn an_open_wait_counts_as_kept_if_it_is_no_longer_than_one_that_ended_well() {
        for (end, is_kept) in [(220, true), (221, false)] {
            let (stage, wait) = (FakeCluster::new(&[1; 3], &[2, 2]), Rc::new(Cell::new(WaitState::Nothing)));
            let goal: Box<dyn Eventually> = Box::new(Waits(Rc::clone(&wait)));
            let goals = Goals { eventually: vec![(goal, Span::ms(100))], sometimes: Vec::new() };
            let mut monitor = Monitor::new(Vec::new()).with_goals(goals, RecoveryPhase::default());
            for (at, waits) in [
                (60, WaitState::Since(Time::ms(60))),
                (80, WaitState::Nothing),
                (200, WaitState::Since(Time::ms(200))),
            ] {
                wait.set(waits);
                observe(&mut monitor, &stage, 0, at);
            }
            monitor.end(&stage, Time::ms(end), 7);
            assert_eq!(matches!(fates(&monitor)[0], PropertyStatus::True { .. }), is_kept, "{end}");
        }
    }
}
