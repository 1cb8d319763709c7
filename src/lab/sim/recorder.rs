//! The record of a run: its trace, the clients' history, and an observer that follows it.

use super::clients::History;
use super::network::Envelope;
use super::observe::{Heard, Nodes, Observer};
use super::record::{Detail, Record};
use super::trace::Trace;
use crate::model::{
    Cell, Command, Entry, Fact, InForce, Index, NodeId, Outcome, RequestId, Rule, Time, WritePath,
};

/// What a node needs to acknowledge a write, from an event on. It is kept beside the trace.
#[derive(Clone, Debug)]
pub struct PathChange {
    /// The time of the event.
    pub at: Time,
    /// The event, by its index in the run.
    pub event: u32,
    /// The node.
    pub node: NodeId,
    /// What it needs.
    pub path: WritePath,
    /// The rule by which it counts quorums.
    pub rule: Rule,
    /// The token of the lock that it believes it holds, and the time at which its own clock reaches the end of the lease.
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
    /// The slots that the present step has decided.
    pub(super) decided: Vec<(Index, Entry)>,
    /// The number of the present event, for the digest and the observer.
    pub(super) event: u32,
    /// The cells that nodes had when they lost their disks.
    pub(super) erased_cells: Vec<Cell>,
    /// The changes of the nodes' write paths, in order.
    pub(super) paths: Vec<PathChange>,
    /// The latest state of each node that `paths` has recorded.
    pub(super) paths_now: Vec<PathState>,
}

/// What determines a [`PathChange`]. It is compared after every step.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) struct PathState {
    /// `None` for [`WritePath::QUORUM`], so that protocols that never have another path compare nothing.
    pub(super) path: Option<WritePath>,
    pub(super) lock: Option<(u32, Time)>,
    pub(super) in_force: InForce,
    pub(super) file: u8,
}

impl Recorder {
    /// Records the trace and the history, and passes what happens to the observer.
    #[must_use]
    pub fn new(observer: Option<Box<dyn Observer>>) -> Self {
        Self { trace: Some(Trace::default()), observer, ..Self::default() }
    }

    pub(super) fn push(&mut self, record: Record) -> u32 {
        self.trace.as_mut().map_or(0, |trace| trace.push(record))
    }

    /// Records that a message is sent with `bulk` bytes besides its facts. Returns the index of the record.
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

    /// Records that a rule fires.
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
