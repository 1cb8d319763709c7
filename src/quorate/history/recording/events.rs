//! The events of a recording, with indexes that give the state at any moment without a replay.

use crate::model::{Fact, KeyValueLiterals, NodeId, NodeSet, Spec, Time};
use crate::sim::{
    ActiveFaults, Fault, FaultKind, Health, InFlightMessage, LossReason, MessageName, Record, RecordDetail,
    Trace,
};
use std::collections::BTreeMap;

#[derive(Clone, Copy)]
pub(super) struct RecordedNodeState {
    pub(super) health: Health,
    pub(super) role: u8,
    pub(super) epoch: u32,
    pub(super) is_leader: bool,
    pub(super) unreachable: NodeSet,
}

const INITIAL_STATE: RecordedNodeState = RecordedNodeState {
    health: Health::Up,
    role: 0,
    epoch: 0,
    is_leader: false,
    unreachable: NodeSet::EMPTY,
};

/// The events between which a message is in flight.
struct MessageLifetime {
    send_event: u32,
    /// The event in which the message arrives or is lost.
    end_event: u32,
    /// The time by which this message and all earlier ones have arrived or been lost.
    latest_end_time: Time,
}

/// The events of a recording that have been parsed so far.
#[derive(Default)]
pub(super) struct RecordedEvents {
    pub(super) trace: Trace,
    pub(super) faults: Vec<Fault>,
    pub(super) key_value_literals: KeyValueLiterals,
    /// The time of the events that are added next.
    pub(super) now: Time,
    /// For each node, its successive states and the event at which each begins.
    state_changes: Vec<Vec<(u32, RecordedNodeState)>>,
    messages: Vec<MessageLifetime>,
    /// The future arrival or loss record of each message in flight, keyed by time and index in `messages`.
    in_flight: BTreeMap<(Time, usize), Record>,
    /// The number of messages sent so far, keyed by (sender, receiver, message kind).
    message_counts: BTreeMap<(NodeId, NodeId, u8), u32>,
}

impl RecordedEvents {
    /// Creates an event list in which all nodes have just started.
    pub(super) fn new(nodes: usize) -> Self {
        let mut recorded = Self { state_changes: vec![vec![(0, INITIAL_STATE)]; nodes], ..Self::default() };
        NodeId::all(nodes).for_each(|node| recorded.start_node(node));
        recorded
    }

    /// Advances the time to `to`, recording the arrival or loss of every message that is due by then.
    pub(super) fn advance_to(&mut self, to: Time) {
        while let Some(due) = self.in_flight.first_entry().filter(|due| due.key().0 <= to) {
            let ((_, lifetime), record) = due.remove_entry();
            self.trace.begin_event();
            self.trace.push(record);
            self.messages[lifetime].end_event = self.trace.events();
        }
        self.now = self.now.max(to);
    }

    /// Returns the time by which all messages so far have arrived or been lost.
    pub(super) fn last_message_end(&self) -> Time {
        self.messages.last().map_or(Time(0), |lifetime| lifetime.latest_end_time)
    }

    pub(super) fn in_flight_count(&self) -> usize {
        self.in_flight.len()
    }

    /// Adds an event at a node.
    pub(super) fn push_event(&mut self, node: NodeId, details: &[RecordDetail]) {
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
        let nth = self.message_counts.entry((from, to, kind)).or_default();
        *nth += 1;
        let (name, ends) = (MessageName { from, to, kind, nth: *nth, copy: false }, ends.max(self.now));
        self.trace.begin_event();
        let sends = Record::new(self.now, from, RecordDetail::Send { message, takes: ends - self.now });
        let sent = self.trace.push(sends.about(name)) as usize;
        let end = if is_lost {
            RecordDetail::Vanish { sent, why: self.loss_reason(from, to) }
        } else {
            RecordDetail::Arrive { sent }
        };
        self.in_flight.insert((ends, self.messages.len()), Record::new(ends, to, end).about(name));
        self.messages.push(MessageLifetime {
            send_event: self.trace.events(),
            end_event: u32::MAX,
            latest_end_time: self.last_message_end().max(ends),
        });
    }

    /// Infers from the active faults why a message was lost.
    fn loss_reason(&self, from: NodeId, to: NodeId) -> LossReason {
        if self.latest_state(to).health == Health::Crashed {
            LossReason::Down
        } else if self.latest_state(from).unreachable.contains(to) {
            LossReason::Cut
        } else {
            LossReason::Chance
        }
    }

    /// Records a role change. A role assigned at time zero is not announced.
    pub(super) fn set_role(&mut self, node: NodeId, role: u8, epoch: u32, leads: bool) {
        let before = self.latest_state(node);
        if (before.role, before.epoch) != (role, epoch) {
            let both = [
                RecordDetail::Because { rule: Fact::of(role, &[epoch]) },
                RecordDetail::Role { role, epoch, leads },
            ];
            self.push_event(node, if self.now == Time(0) { &both[1..] } else { &both });
            self.set_state(node, RecordedNodeState { role, epoch, is_leader: leads, ..before });
        }
    }

    /// Starts or restarts a node.
    pub(super) fn start_node(&mut self, node: NodeId) {
        self.end_fault(|kind| *kind == FaultKind::crash(node));
        self.push_event(node, &[RecordDetail::Boot, RecordDetail::Role { role: 0, epoch: 0, leads: false }]);
        self.set_state(
            node,
            RecordedNodeState { unreachable: self.latest_state(node).unreachable, ..INITIAL_STATE },
        );
    }

    pub(super) fn crash(&mut self, node: NodeId) {
        self.end_fault(|kind| *kind == FaultKind::Pause { node });
        self.begin_fault(FaultKind::crash(node));
        self.push_event(node, &[RecordDetail::Crash { amnesia: false }]);
        self.set_state(
            node,
            RecordedNodeState { health: Health::Crashed, is_leader: false, ..self.latest_state(node) },
        );
    }

    pub(super) fn pause(&mut self, node: NodeId) {
        self.begin_fault(FaultKind::Pause { node });
        self.push_event(node, &[RecordDetail::Pause]);
        self.set_state(node, RecordedNodeState { health: Health::Paused, ..self.latest_state(node) });
    }

    pub(super) fn resume(&mut self, node: NodeId) {
        self.end_fault(|kind| *kind == FaultKind::Pause { node });
        self.push_event(node, &[RecordDetail::Resume]);
        self.set_state(node, RecordedNodeState { health: Health::Up, ..self.latest_state(node) });
    }

    /// Starts a partition, replacing any earlier one.
    pub(super) fn partition(&mut self, groups: Vec<NodeSet>) {
        self.heal();
        self.begin_fault(FaultKind::Partition { groups });
        self.set_partition_active(self.faults.len() - 1, true);
    }

    /// Ends the partition, if there is one.
    pub(super) fn heal(&mut self) {
        if let Some(which) = self.end_fault(|kind| matches!(kind, FaultKind::Partition { .. })) {
            self.set_partition_active(which, false);
        }
    }

    fn set_partition_active(&mut self, which: usize, opens: bool) {
        self.push_event(NodeId(0), &[RecordDetail::Fault { which, opens }]);
        let mut active_faults = ActiveFaults::new(self.state_changes.len());
        active_faults.set_active(&self.faults, which as u16, opens);
        for node in NodeId::all(self.state_changes.len()) {
            self.set_state(
                node,
                RecordedNodeState { unreachable: active_faults.unreachable(node), ..self.latest_state(node) },
            );
        }
    }

    fn begin_fault(&mut self, kind: FaultKind) {
        self.faults.push(Fault::new(kind, self.now, None));
    }

    /// Ends the first active fault that matches the predicate, and returns its index.
    fn end_fault(&mut self, predicate: impl Fn(&FaultKind) -> bool) -> Option<usize> {
        let which = self.faults.iter().position(|fault| fault.until.is_none() && predicate(&fault.kind))?;
        self.faults[which].until = Some(self.now);
        Some(which)
    }

    fn set_state(&mut self, node: NodeId, state: RecordedNodeState) {
        self.state_changes[node.index()].push((self.trace.events(), state));
    }

    /// The state of a node after all events so far.
    pub(super) fn latest_state(&self, node: NodeId) -> RecordedNodeState {
        self.state_after(node, u32::MAX)
    }

    /// The state of a node after an event.
    pub(super) fn state_after(&self, node: NodeId, event: u32) -> RecordedNodeState {
        let states = &self.state_changes[node.index()];
        states[states.partition_point(|(from, _)| *from <= event) - 1].1
    }

    pub(super) fn event_time(&self, event: u32) -> Time {
        self.trace.event(event).first().map_or(Time(0), Record::at)
    }

    /// Returns the messages that are in flight between different nodes after an event.
    pub(super) fn in_flight_after(&self, event: u32, spec: &Spec) -> impl Iterator<Item = InFlightMessage> {
        let first =
            self.messages.partition_point(|lifetime| lifetime.latest_end_time < self.event_time(event));
        let sent = self.messages[first..].iter().take_while(move |lifetime| lifetime.send_event <= event);
        let flights = sent
            .filter(move |lifetime| event < lifetime.end_event)
            .filter_map(|lifetime| self.build_flight(lifetime, spec));
        flights.filter(|flight| flight.from != flight.to)
    }

    fn build_flight(&self, lifetime: &MessageLifetime, spec: &Spec) -> Option<InFlightMessage> {
        let (start, end) =
            (self.trace.event(lifetime.send_event).first()?, self.trace.event(lifetime.end_event).first()?);
        let MessageName { from, to, kind, nth, copy } = self.trace.message(start, spec)?;
        let lost = if let RecordDetail::Vanish { why, .. } = end.detail() { Some(why) } else { None };
        let (sent, arrives, brief) = (start.at(), end.at(), start.sends()?);
        Some(InFlightMessage {
            from,
            to,
            kind,
            nth,
            copy,
            sent,
            arrives,
            held: None,
            lost,
            brief,
            counts: false,
        })
    }
}
