//! The events of a recording, with indexes that give the state at any moment without a replay.

use crate::model::{Fact, Literals, NodeId, NodeSet, Spec, Time};
use crate::sim::{Detail, FaultSpec, FaultType, Flight, Health, Loss, MessageName, Record, Trace, Weather};
use std::collections::BTreeMap;

/// The state of a node.
#[derive(Clone, Copy)]
pub(super) struct State {
    pub(super) health: Health,
    pub(super) role: u8,
    pub(super) epoch: u32,
    pub(super) leads: bool,
    pub(super) unreachable: NodeSet,
}

const STARTED: State =
    State { health: Health::Up, role: 0, epoch: 0, leads: false, unreachable: NodeSet::EMPTY };

/// The events between which a message is in flight.
struct Way {
    sent: u32,
    /// The event in which the message arrives or is lost.
    ended: u32,
    /// The time by which this message and all earlier ones have arrived or been lost.
    all_ended: Time,
}

/// The events of a recording that have been parsed so far.
#[derive(Default)]
pub(super) struct Tape {
    pub(super) trace: Trace,
    pub(super) faults: Vec<FaultSpec>,
    pub(super) literals: Literals,
    /// The time of the events that are added next.
    pub(super) now: Time,
    /// For each node, its successive states and the event at which each begins.
    states: Vec<Vec<(u32, State)>>,
    ways: Vec<Way>,
    /// The future arrival or loss record of each message in flight, keyed by time and index in `messages`.
    coming: BTreeMap<(Time, usize), Record>,
    /// The number of messages sent so far, keyed by (sender, receiver, message kind).
    counts: BTreeMap<(NodeId, NodeId, u8), u32>,
}

impl Tape {
    /// Creates an event list in which all nodes have just started.
    pub(super) fn new(nodes: usize) -> Self {
        let mut tape = Self { states: vec![vec![(0, STARTED)]; nodes], ..Self::default() };
        NodeId::all(nodes).for_each(|node| tape.start(node));
        tape
    }

    /// Advances the time to `to`, recording the arrival or loss of every message that is due by then.
    pub(super) fn pass(&mut self, to: Time) {
        while let Some(due) = self.coming.first_entry().filter(|due| due.key().0 <= to) {
            let ((_, way), record) = due.remove_entry();
            self.trace.begin_event();
            self.trace.push(record);
            self.ways[way].ended = self.trace.events();
        }
        self.now = self.now.max(to);
    }

    /// Returns the time by which all messages so far have arrived or been lost.
    pub(super) fn all_ended(&self) -> Time {
        self.ways.last().map_or(Time(0), |way| way.all_ended)
    }

    pub(super) fn under_way(&self) -> usize {
        self.coming.len()
    }

    /// Adds an event at a node.
    pub(super) fn event(&mut self, node: NodeId, details: &[Detail]) {
        self.trace.begin_event();
        for detail in details {
            self.trace.push(Record::new(self.now, node, *detail));
        }
    }

    /// Adds a message that arrives, or is lost, at the time `ends`.
    pub(super) fn send(
        &mut self,
        [from, to]: [NodeId; 2],
        (message, kind): (Fact, u8),
        ends: Time,
        is_lost: bool,
    ) {
        let nth = self.counts.entry((from, to, kind)).or_default();
        *nth += 1;
        let (name, ends) = (MessageName { from, to, kind, nth: *nth, copy: false }, ends.max(self.now));
        self.trace.begin_event();
        let sends = Record::new(self.now, from, Detail::Send { message, takes: ends - self.now });
        let sent = self.trace.push(sends.about(name)) as usize;
        let end =
            if is_lost { Detail::Vanish { sent, why: self.loss(from, to) } } else { Detail::Arrive { sent } };
        self.coming.insert((ends, self.ways.len()), Record::new(ends, to, end).about(name));
        self.ways.push(Way {
            sent: self.trace.events(),
            ended: u32::MAX,
            all_ended: self.all_ended().max(ends),
        });
    }

    /// Infers from the active faults why a message was lost.
    fn loss(&self, from: NodeId, to: NodeId) -> Loss {
        if self.latest(to).health == Health::Crashed {
            Loss::Down
        } else if self.latest(from).unreachable.contains(to) {
            Loss::Cut
        } else {
            Loss::Chance
        }
    }

    /// Records a role change. A role assigned at time zero is not announced.
    pub(super) fn role(&mut self, node: NodeId, role: u8, epoch: u32, leads: bool) {
        let before = self.latest(node);
        if (before.role, before.epoch) != (role, epoch) {
            let both =
                [Detail::Because { rule: Fact::of(role, &[epoch]) }, Detail::Role { role, epoch, leads }];
            self.event(node, if self.now == Time(0) { &both[1..] } else { &both });
            self.set(node, State { role, epoch, leads, ..before });
        }
    }

    /// Starts or restarts a node.
    pub(super) fn start(&mut self, node: NodeId) {
        self.end_fault(|kind| *kind == FaultType::crash(node));
        self.event(node, &[Detail::Boot, Detail::Role { role: 0, epoch: 0, leads: false }]);
        self.set(node, State { unreachable: self.latest(node).unreachable, ..STARTED });
    }

    pub(super) fn crash(&mut self, node: NodeId) {
        self.end_fault(|kind| *kind == FaultType::Pause { node });
        self.begin_fault(FaultType::crash(node));
        self.event(node, &[Detail::Crash { amnesia: false }]);
        self.set(node, State { health: Health::Crashed, leads: false, ..self.latest(node) });
    }

    pub(super) fn pause(&mut self, node: NodeId) {
        self.begin_fault(FaultType::Pause { node });
        self.event(node, &[Detail::Pause]);
        self.set(node, State { health: Health::Paused, ..self.latest(node) });
    }

    pub(super) fn resume(&mut self, node: NodeId) {
        self.end_fault(|kind| *kind == FaultType::Pause { node });
        self.event(node, &[Detail::Resume]);
        self.set(node, State { health: Health::Up, ..self.latest(node) });
    }

    /// Starts a partition, replacing any earlier one.
    pub(super) fn partition(&mut self, groups: Vec<NodeSet>) {
        self.heal();
        self.begin_fault(FaultType::Partition { groups });
        self.turn_partition(self.faults.len() - 1, true);
    }

    /// Ends the partition, if there is one.
    pub(super) fn heal(&mut self) {
        if let Some(which) = self.end_fault(|kind| matches!(kind, FaultType::Partition { .. })) {
            self.turn_partition(which, false);
        }
    }

    fn turn_partition(&mut self, which: usize, opens: bool) {
        self.event(NodeId(0), &[Detail::Fault { which, opens }]);
        let mut weather = Weather::new(self.states.len());
        weather.set_active(&self.faults, which as u16, opens);
        for node in NodeId::all(self.states.len()) {
            self.set(node, State { unreachable: weather.unreachable(node), ..self.latest(node) });
        }
    }

    fn begin_fault(&mut self, kind: FaultType) {
        self.faults.push(FaultSpec::new(kind, self.now, None));
    }

    /// Ends the first active fault that matches the predicate, and returns its index.
    fn end_fault(&mut self, is_it: impl Fn(&FaultType) -> bool) -> Option<usize> {
        let which = self.faults.iter().position(|fault| fault.until.is_none() && is_it(&fault.kind))?;
        self.faults[which].until = Some(self.now);
        Some(which)
    }

    fn set(&mut self, node: NodeId, state: State) {
        self.states[node.index()].push((self.trace.events(), state));
    }

    /// The state of a node after all events so far.
    pub(super) fn latest(&self, node: NodeId) -> State {
        self.state(node, u32::MAX)
    }

    /// The state of a node after an event.
    pub(super) fn state(&self, node: NodeId, event: u32) -> State {
        let states = &self.states[node.index()];
        states[states.partition_point(|(from, _)| *from <= event) - 1].1
    }

    pub(super) fn time(&self, event: u32) -> Time {
        self.trace.event(event).first().map_or(Time(0), Record::at)
    }

    /// Returns the messages that are in flight between different nodes after an event.
    pub(super) fn flights(&self, event: u32, spec: &Spec) -> impl Iterator<Item = Flight> {
        let first = self.ways.partition_point(|way| way.all_ended < self.time(event));
        let sent = self.ways[first..].iter().take_while(move |way| way.sent <= event);
        let flights = sent.filter(move |way| event < way.ended).filter_map(|way| self.flight(way, spec));
        flights.filter(|flight| flight.from != flight.to)
    }

    fn flight(&self, way: &Way, spec: &Spec) -> Option<Flight> {
        let (start, end) = (self.trace.event(way.sent).first()?, self.trace.event(way.ended).first()?);
        let MessageName { from, to, kind, nth, copy } = self.trace.message(start, spec)?;
        let lost = if let Detail::Vanish { why, .. } = end.detail() { Some(why) } else { None };
        let (sent, arrives, brief) = (start.at(), end.at(), start.sends()?);
        Some(Flight { from, to, kind, nth, copy, sent, arrives, held: None, lost, brief, counts: false })
    }
}
