//! Plays a recording as a run. Advancing the run copies the recorded events and checks the replies to clients.

use super::tape::{State, Tape};
use super::{MODEL, literals};
use crate::check::Monitor;
use crate::model::{
    Cell, Field, Inspection, Literals, Log, NodeId, NodeSet, Spec, Standing, Stuck, Time, Undecided,
    Violation,
};
use crate::scenario::Scenario;
use crate::sim::{
    Cluster, Detail, FaultSpec, Frame, Health, Heard, History, Moment, NodeFrame, Observer, Plan, Progress,
    Record, Trace,
};
use std::sync::Arc;

/// A run that replays recorded events.
pub(super) struct Player {
    tape: Arc<Tape>,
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

impl Player {
    pub(super) fn new(tape: Arc<Tape>, scenario: &Scenario) -> Self {
        let mut player = Self {
            tape,
            spec: scenario.spec(),
            plan: scenario.plan(),
            end: Time(scenario.duration.0),
            trace: Trace::default(),
            history: History::default(),
            monitor: Monitor::new(Vec::new()).with_clients(MODEL),
            violations: Vec::new(),
            is_done: false,
            cursor: (Time(0), 0),
        };
        // The first frame should show every node started and in its first role, which takes two events and three
        // records per node.
        player.advance(5 * player.rule().nodes() as u32);
        player.seek(Moment::Time(Time(0)));
        player
    }

    /// The work so far, counted as [`Cluster::advance`] describes.
    fn work(&self) -> u64 {
        u64::from(self.trace.events()) + self.trace.records().len() as u64 + self.monitor.effort()
    }

    /// Adds a record to the trace and, if it is about a client, to the history.
    fn copy(&mut self, record: Record) {
        self.trace.push(record);
        let (at, node) = (record.at(), record.node);
        let place = if let Detail::Call { command, .. } = record.detail() {
            Some(self.history.called(at, command, node))
        } else if let Detail::Return { request, outcome, .. } = record.detail() {
            self.history.returned(at, request, node, outcome)
        } else {
            None
        };
        if let Some(place) = place {
            let operation = &self.history.operations()[place as usize];
            self.monitor.heard(&Heard { at, event: self.trace.events(), place, operation });
            self.take_violations();
        }
    }

    fn take_violations(&mut self) {
        let new = self.monitor.violations().iter().skip(self.violations.len());
        self.violations
            .extend(new.map(|violation| literals::retold(violation, &self.history, &self.tape.literals)));
    }
}

fn inspection(State { role, epoch, leads, .. }: State) -> Inspection<'static> {
    Inspection { role, epoch, leads, ..Inspection::default() }
}

impl Cluster for Player {
    fn spec(&self) -> &'static Spec {
        self.spec
    }

    fn plan(&self) -> &Plan {
        &self.plan
    }

    fn faults(&self) -> &[FaultSpec] {
        &self.tape.faults
    }

    fn reconfigures(&self) -> bool {
        false
    }

    fn advance(&mut self, events: u32) -> Progress {
        let tape = Arc::clone(&self.tape);
        let before = self.work();
        for event in self.trace.events() + 1..=tape.trace.events_until(self.end) {
            if self.work().saturating_sub(before) >= events.into() {
                return Progress::Running;
            }
            self.trace.begin_event();
            tape.trace.event(event).iter().for_each(|record| self.copy(*record));
        }
        if !std::mem::replace(&mut self.is_done, true) {
            self.monitor.settle();
            self.take_violations();
        }
        Progress::Done
    }

    fn computed(&self) -> Time {
        if self.is_done { self.end } else { self.tape.time(self.trace.events()) }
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

    fn literals(&self) -> &Literals {
        &self.tape.literals
    }

    fn violations(&self) -> &[Violation] {
        &self.violations
    }

    fn stuck(&self) -> &[Stuck] {
        self.monitor.stuck()
    }

    fn undecided(&self) -> &[Undecided] {
        self.monitor.undecided()
    }

    fn standings(&self) -> Vec<Standing> {
        self.monitor.standings()
    }

    fn seek(&mut self, to: Moment) {
        self.cursor = match to {
            Moment::Time(at) => (at.min(self.computed()), self.trace.events_until(at)),
            Moment::Event(event) => {
                let event = event.min(self.trace.events());
                (self.tape.time(event), event)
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
            let State { health, role, epoch, leads, unreachable } = self.tape.state(id, frame.event);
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
        frame.flights.extend(self.tape.flights(frame.event, self.spec));
    }

    fn log(&self, _: NodeId) -> Option<&Log> {
        None
    }

    fn fields(&self, node: NodeId, out: &mut Vec<Field>) {
        out.clear();
        out.push(Field {
            name: self.spec.epoch.name,
            value: self.inspect(node).epoch.into(),
            durable: false,
        });
    }

    fn neighbours(&self, node: NodeId) -> NodeSet {
        NodeSet::full(self.rule().nodes()).minus(NodeSet::only(node))
    }

    fn cells(&self, _: NodeId, out: &mut Vec<Cell>) {
        out.clear();
    }

    fn inspect(&self, node: NodeId) -> Inspection<'_> {
        inspection(self.tape.state(node, self.cursor.1))
    }

    fn inspect_last(&self, node: NodeId) -> Option<Inspection<'_>> {
        let state = self.tape.state(node, self.trace.events());
        (state.health != Health::Crashed).then(|| inspection(state))
    }

    fn cells_last(&self, _: NodeId, out: &mut Vec<Cell>) {
        out.clear();
    }
}
