//! Plays a recording as a run. Advancing the run copies the recorded events and checks the replies to clients.

use super::events::{RecordedEvents, RecordedNodeState};
use super::{LINEARIZABILITY_MODEL, literals};
use crate::check::Monitor;
use crate::model::{
    InconclusivePeriod, Inspection, InspectorField, KeyValueLiterals, Log, MissedDeadline, NodeId, NodeSet,
    PropertyResult, Spec, StateCell, Time, Violation,
};
use crate::scenario::Scenario;
use crate::sim::{
    Fault, Frame, Health, History, NodeFrame, ObservedClientEvent, Observer, Plan, Progress, Record,
    RecordDetail, RunPosition, SimulatedRun, Trace,
};
use std::sync::Arc;

/// A run that replays recorded events.
pub(super) struct RecordingPlayer {
    recorded: Arc<RecordedEvents>,
    spec: &'static Spec,
    plan: Plan,
    end: Time,
    trace: Trace,
    history: History,
    monitor: Monitor,
    /// The monitor's violations, reworded to use the file's keys and values.
    violations: Vec<Violation>,
    is_done: bool,
    /// The time being viewed, and the number of events up to it.
    cursor: (Time, u32),
}

impl RecordingPlayer {
    pub(super) fn new(recorded: Arc<RecordedEvents>, scenario: &Scenario) -> Self {
        let mut player = Self {
            recorded,
            spec: scenario.spec(),
            plan: scenario.plan(),
            end: Time(scenario.duration.0),
            trace: Trace::default(),
            history: History::default(),
            monitor: Monitor::new(Vec::new()).with_clients(LINEARIZABILITY_MODEL),
            violations: Vec::new(),
            is_done: false,
            cursor: (Time(0), 0),
        };
        // The first frame should show every node started and in its first role, which takes two events and three
        // records per node.
        player.advance(5 * player.rule().nodes() as u32);
        player.seek(RunPosition::Time(Time(0)));
        player
    }

    /// The work so far, counted as [`SimulatedRun::advance`] describes.
    fn work_done(&self) -> u64 {
        u64::from(self.trace.events()) + self.trace.records().len() as u64 + self.monitor.effort()
    }

    /// Adds a record to the trace and, if it is about a client, to the history.
    fn replay_record(&mut self, record: Record) {
        self.trace.push(record);
        let (at, node) = (record.at(), record.node);
        let place = if let RecordDetail::Call { command, .. } = record.detail() {
            Some(self.history.called(at, command, node))
        } else if let RecordDetail::Return { request, outcome, .. } = record.detail() {
            self.history.returned(at, request, node, outcome)
        } else {
            None
        };
        if let Some(place) = place {
            let operation = &self.history.operations()[place as usize];
            self.monitor.heard(&ObservedClientEvent { at, event: self.trace.events(), place, operation });
            self.collect_new_violations();
        }
    }

    fn collect_new_violations(&mut self) {
        let new = self.monitor.violations().iter().skip(self.violations.len());
        self.violations.extend(new.map(|violation| {
            literals::reword_violation(violation, &self.history, &self.recorded.key_value_literals)
        }));
    }
}

fn inspection(
    RecordedNodeState { role, epoch, is_leader: leads, .. }: RecordedNodeState,
) -> Inspection<'static> {
    Inspection { role, epoch, leads, ..Inspection::default() }
}

impl SimulatedRun for RecordingPlayer {
    fn spec(&self) -> &'static Spec {
        self.spec
    }

    fn plan(&self) -> &Plan {
        &self.plan
    }

    fn faults(&self) -> &[Fault] {
        &self.recorded.faults
    }

    fn reconfigures(&self) -> bool {
        false
    }

    fn advance(&mut self, events: u32) -> Progress {
        let recorded = Arc::clone(&self.recorded);
        let before = self.work_done();
        for event in self.trace.events() + 1..=recorded.trace.events_until(self.end) {
            if self.work_done().saturating_sub(before) >= events.into() {
                return Progress::Running;
            }
            self.trace.begin_event();
            recorded.trace.event(event).iter().for_each(|record| self.replay_record(*record));
        }
        if !std::mem::replace(&mut self.is_done, true) {
            self.monitor.recheck_inconclusive();
            self.collect_new_violations();
        }
        Progress::Done
    }

    fn computed(&self) -> Time {
        if self.is_done { self.end } else { self.recorded.event_time(self.trace.events()) }
    }

    fn end(&self) -> Time {
        self.end
    }

    fn trace(&self) -> &Trace {
        &self.trace
    }

    fn history(&self) -> &History {
        &self.history
    }

    fn literals(&self) -> &KeyValueLiterals {
        &self.recorded.key_value_literals
    }

    fn violations(&self) -> &[Violation] {
        &self.violations
    }

    fn stuck(&self) -> &[MissedDeadline] {
        self.monitor.stuck()
    }

    fn undecided(&self) -> &[InconclusivePeriod] {
        self.monitor.undecided()
    }

    fn standings(&self) -> Vec<PropertyResult> {
        self.monitor.standings()
    }

    fn seek(&mut self, to: RunPosition) {
        self.cursor = match to {
            RunPosition::Time(at) => (at.min(self.computed()), self.trace.events_until(at)),
            RunPosition::Event(event) => {
                let event = event.min(self.trace.events());
                (self.recorded.event_time(event), event)
            }
        };
    }

    fn moment(&self) -> (Time, u32) {
        self.cursor
    }

    fn frame(&self, frame: &mut Frame) {
        (frame.at, frame.event) = self.cursor;
        frame.nodes.clear();
        frame.nodes.extend(NodeId::all(self.rule().nodes()).map(|id| {
            let RecordedNodeState { health, role, epoch, is_leader: leads, unreachable } =
                self.recorded.state_after(id, frame.event);
            let (rule, last, commit, timer, gathering) = Default::default();
            NodeFrame {
                id,
                weight: 1,
                rule,
                health,
                role,
                epoch,
                leads,
                last,
                commit,
                timer,
                gathering,
                unreachable,
            }
        }));
        frame.flights.clear();
        frame.flights.extend(self.recorded.in_flight_after(frame.event, self.spec));
    }

    fn log(&self, _: NodeId) -> Option<&Log> {
        None
    }

    fn fields(&self, node: NodeId, out: &mut Vec<InspectorField>) {
        out.clear();
        out.push(InspectorField {
            name: self.spec.epoch.name,
            value: self.inspect(node).epoch.into(),
            durable: false,
        });
    }

    fn neighbours(&self, node: NodeId) -> NodeSet {
        NodeSet::full(self.rule().nodes()).minus(NodeSet::only(node))
    }

    fn cells(&self, _: NodeId, out: &mut Vec<StateCell>) {
        out.clear();
    }

    fn inspect(&self, node: NodeId) -> Inspection<'_> {
        inspection(self.recorded.state_after(node, self.cursor.1))
    }

    fn inspect_last(&self, node: NodeId) -> Option<Inspection<'_>> {
        let state = self.recorded.state_after(node, self.trace.events());
        (state.health != Health::Crashed).then(|| inspection(state))
    }

    fn cells_last(&self, _: NodeId, out: &mut Vec<StateCell>) {
        out.clear();
    }
}
