//! Records a run's trace and client history, and notifies its observer.

use super::clients::History;
use super::network::Envelope;
use super::observe::{Heard, Nodes, Observer};
use super::record::{Detail, Record};
use super::trace::Trace;
use crate::model::{
    Cell, Command, Entry, Fact, InForce, Index, NodeId, Outcome, RequestId, Rule, Time, WritePath,
};

/// A change in what a node needs in order to acknowledge a write. These changes are stored separately from the trace.
#[derive(Clone, Debug)]
pub struct PathChange {
    /// The time of the event.
    pub at: Time,
    /// The event, by its index in the run.
    pub event: u32,
    /// The node.
    pub node: NodeId,
    /// What the node now needs in order to acknowledge a write.
    pub path: WritePath,
    /// The node's quorum rule.
    pub rule: Rule,
    /// The fencing token of the lock that the node believes it holds, and the true time at which its own clock will
    /// show that the lease has expired.
    pub lock: Option<(u32, Time)>,
}

/// Records a run.
#[derive(Default)]
pub struct Recorder {
    /// The trace; `None` if it is not wanted.
    pub trace: Option<Trace>,
    /// The requests of clients and the answers they got.
    pub history: History,
    /// The observer that follows the run, if any.
    pub observer: Option<Box<dyn Observer>>,
    /// The slots decided in the current step.
    pub(super) decided: Vec<(Index, Entry)>,
    /// The number of the current event.
    pub(super) event: u32,
    /// The state table cells that nodes held when they lost their disks.
    pub(super) erased_cells: Vec<Cell>,
    /// The changes of the nodes' write paths, in order.
    pub(super) paths: Vec<PathChange>,
    /// Each node's state as last recorded in `write_path_changes`.
    pub(super) paths_now: Vec<PathState>,
}

/// The state that is compared after every step to detect a [`WritePathChange`].
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) struct PathState {
    /// The write path. [`WritePath::QUORUM`] is stored as `None`, which makes the comparison trivial for protocols
    /// that never use another path.
    pub(super) path: Option<WritePath>,
    pub(super) lock: Option<(u32, Time)>,
    pub(super) in_force: InForce,
    pub(super) file: u8,
}

impl Recorder {
    /// Creates a recorder that keeps a trace and a history, and notifies `observer`.
    #[must_use]
    pub fn new(observer: Option<Box<dyn Observer>>) -> Self {
        Self { trace: Some(Trace::default()), observer, ..Self::default() }
    }

    pub(super) fn push(&mut self, record: Record) -> u32 {
        self.trace.as_mut().map_or(0, |trace| trace.push(record))
    }

    /// Records that a message with a payload of `bulk` bytes is sent. Returns the index of the record.
    pub(super) fn sent(&mut self, envelope: &Envelope, bulk: u32) -> u32 {
        let Some(trace) = &mut self.trace else { return 0 };
        if envelope.from != envelope.to {
            trace.carry(bulk);
        }
        trace.places.note(envelope.number);
        let sends = Detail::Send { message: envelope.brief, takes: envelope.arrives - envelope.sent };
        trace.push_coded(
            Record::new(envelope.sent, envelope.from, sends).about(envelope.name()),
            envelope.brief.code,
        )
    }

    /// Records that a node's write path, lock or quorum rule has changed.
    #[cold]
    pub(super) fn change_path(&mut self, at: Time, node: NodeId, now: &PathState, rule: Rule) {
        self.paths_now.resize(self.paths_now.len().max(node.index() + 1), *now);
        self.paths_now[node.index()] = *now;
        self.paths.push(PathChange {
            at,
            event: self.event,
            node,
            path: now.path.unwrap_or(WritePath::QUORUM),
            rule,
            lock: now.lock,
        });
    }

    /// Records that a message arrives.
    #[inline]
    pub(super) fn arrived(&mut self, at: Time, envelope: &Envelope) {
        if let Some(trace) = &mut self.trace {
            let arrives = Detail::Arrive { sent: envelope.record as usize };
            trace.push_coded(
                Record::new(at, envelope.to, arrives).about(envelope.name()),
                envelope.brief.code,
            );
        }
    }

    /// Records that a node has applied a protocol rule.
    #[inline]
    pub(super) fn because(&mut self, at: Time, node: NodeId, rule: &Fact) {
        if let Some(trace) = &mut self.trace {
            trace.push_coded(Record::new(at, node, Detail::Because { rule: *rule }), rule.code);
        }
    }

    /// Records that a slot is decided.
    #[inline]
    pub(super) fn decide(&mut self, at: Time, node: NodeId, slot: Index, entry: &Entry) {
        self.decided.push((slot, *entry));
        if let Some(trace) = &mut self.trace {
            trace.push_coded(Record::new(at, node, Detail::Decide { slot, command: entry.command }), 0);
        }
    }

    #[inline]
    pub(super) fn begin_event(&mut self, event: u32) {
        self.event = event;
        if let Some(trace) = &mut self.trace {
            trace.begin_event();
        }
    }

    /// Records that a client makes a request for the first time.
    pub(super) fn called(&mut self, at: Time, command: Command, node: NodeId) {
        let place = self.history.called(at, command, node);
        self.tell(at, place);
    }

    /// Records that a client gets an answer.
    pub(super) fn returned(&mut self, at: Time, request: RequestId, node: NodeId, outcome: Outcome) {
        if let Some(place) = self.history.returned(at, request, node, outcome) {
            self.tell(at, place);
        }
    }

    fn tell(&mut self, at: Time, place: u32) {
        let operation = self.history.operations().get(place as usize);
        if let (Some(observer), Some(operation)) = (&mut self.observer, operation) {
            observer.heard(&Heard { at, event: self.event, place, operation });
        }
    }

    /// Tells the observer the time, just before a client is answered.
    pub(super) fn pass(&mut self, nodes: &dyn Nodes, at: Time) {
        if let Some(observer) = &mut self.observer {
            observer.pass(nodes, at);
        }
    }

    /// Tells the observer that the run has ended.
    pub(super) fn end(&mut self, nodes: &dyn Nodes, at: Time) {
        if let Some(observer) = &mut self.observer {
            observer.end(nodes, at, self.event);
        }
    }
}
