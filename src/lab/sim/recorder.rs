//! Records a run's trace and client history, and notifies its observer.

use super::cause::Link;
use super::clients::{History, RequestEvents};
use super::network::Envelope;
use super::observe::{Nodes, ObservedClientEvent, Observer};
use super::record::{Record, RecordDetail};
use super::trace::Trace;
use crate::model::{
    ActiveConfiguration, Command, Entry, Fact, Fingerprint, Index, NodeId, NodeSet, Outcome, RequestId, Rule,
    SignedVote, StateCell, Time, WritePath,
};
use std::hash::{BuildHasher as _, BuildHasherDefault};
use std::num::NonZeroU32;

/// A change in what a node needs in order to acknowledge a write. These changes are stored separately from the trace.
#[derive(Clone, Debug)]
pub struct WritePathChange {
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
    pub lock_token_and_expiry: Option<(u32, Time)>,
}

/// A signature that a node has made or received. Signatures are stored separately from the trace.
#[derive(Clone, Copy, Debug)]
pub struct HeldSignature {
    /// The event in which the node obtained the signature.
    pub event: u32,
    /// The vote's slot, round and phase.
    pub step: (Index, u32, u8),
    /// A hash of the command voted for, or `None` for a nil vote.
    pub command: Option<NonZeroU32>,
    /// The signer's identity.
    pub signer: NodeId,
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
    pub(super) decided_in_step: Vec<(Index, Entry)>,
    /// The number of the current event.
    pub(super) current_event: u32,
    /// The state table cells that nodes held when they lost their disks.
    pub(super) state_lost_with_disks: Vec<StateCell>,
    /// The changes of the nodes' write paths, in order.
    pub(super) write_path_changes: Vec<WritePathChange>,
    /// Each node's state as last recorded in `write_path_changes`.
    pub(super) current_write_paths: Vec<WritePathState>,
    /// Each node's signatures, sorted by slot.
    pub(super) signatures: Vec<Vec<HeldSignature>>,
}

/// The state that is compared after every step to detect a [`WritePathChange`].
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) struct WritePathState {
    /// The write path. [`WritePath::QUORUM`] is stored as `None`, which makes the comparison trivial for protocols
    /// that never use another path.
    pub(super) path: Option<WritePath>,
    pub(super) lock_token_and_expiry: Option<(u32, Time)>,
    pub(super) active_configuration: ActiveConfiguration,
    pub(super) configured_rule_index: u8,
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

    #[inline]
    pub(super) fn record_link(&mut self, link: Link) {
        if let Some(trace) = &mut self.trace {
            trace.links.push(link);
        }
    }

    /// Records that a message with a payload of `bulk` bytes is sent. Returns the index of the record.
    pub(super) fn record_send(&mut self, envelope: &Envelope, bulk: u32) -> u32 {
        let Some(trace) = &mut self.trace else { return 0 };
        if envelope.from != envelope.to {
            trace.add_payload_bytes(bulk);
        }
        trace.legacy_number_index.record_send(envelope.legacy_number);
        let sends = RecordDetail::Send { message: envelope.brief, takes: envelope.arrives - envelope.sent };
        trace.push_with_code(
            Record::new(envelope.sent, envelope.from, sends).about(envelope.name()),
            envelope.brief.code,
        )
    }

    /// Records that a node's write path, lock or quorum rule has changed.
    #[cold]
    pub(super) fn record_write_path_change(
        &mut self,
        at: Time,
        node: NodeId,
        now: &WritePathState,
        rule: Rule,
    ) {
        self.current_write_paths.resize(self.current_write_paths.len().max(node.index() + 1), *now);
        self.current_write_paths[node.index()] = *now;
        self.write_path_changes.push(WritePathChange {
            at,
            event: self.current_event,
            node,
            path: now.path.unwrap_or(WritePath::QUORUM),
            rule,
            lock_token_and_expiry: now.lock_token_and_expiry,
        });
    }

    /// Records the signatures that a node has obtained in the current event.
    pub(super) fn record_signatures(&mut self, node: NodeId, votes: &[(SignedVote, NodeSet)]) {
        if self.trace.is_none() {
            return;
        }
        self.signatures.resize_with(self.signatures.len().max(node.index() + 1), Vec::new);
        let (held, event) = (&mut self.signatures[node.index()], self.current_event);
        for (vote, signers) in votes {
            let hash = |command| BuildHasherDefault::<Fingerprint>::default().hash_one(command) as u32;
            let (step, command) = (vote.step(), vote.command.map(|command| NonZeroU32::MIN | hash(command)));
            let place = held.iter().rposition(|known| known.step.0 <= vote.slot).map_or(0, |last| last + 1);
            signers
                .iter()
                .for_each(|signer| held.insert(place, HeldSignature { event, step, command, signer }));
        }
    }

    /// Records that a message arrives.
    #[inline]
    pub(super) fn record_arrival(&mut self, at: Time, envelope: &Envelope) {
        if let Some(trace) = &mut self.trace {
            let arrives = RecordDetail::Arrive { sent: envelope.send_record_index as usize };
            trace.push_with_code(
                Record::new(at, envelope.to, arrives).about(envelope.name()),
                envelope.brief.code,
            );
        }
    }

    /// Records that a node has applied a protocol rule.
    #[inline]
    pub(super) fn record_protocol_rule(&mut self, at: Time, node: NodeId, rule: &Fact) {
        if let Some(trace) = &mut self.trace {
            trace.push_with_code(Record::new(at, node, RecordDetail::Because { rule: *rule }), rule.code);
        }
    }

    /// Records that a slot is decided.
    #[inline]
    pub(super) fn record_decision(&mut self, at: Time, node: NodeId, slot: Index, entry: &Entry) {
        self.decided_in_step.push((slot, *entry));
        if let Some(trace) = &mut self.trace {
            trace.push_with_code(
                Record::new(at, node, RecordDetail::Decide { slot, command: entry.command }),
                0,
            );
        }
    }

    #[inline]
    pub(super) fn begin_event(&mut self, event: u32) {
        self.current_event = event;
        if let Some(trace) = &mut self.trace {
            trace.begin_event();
        }
    }

    /// Records that a client makes a request for the first time.
    pub(super) fn record_invocation(&mut self, at: Time, command: Command, node: NodeId) {
        let (place, event) = (self.history.called(at, command, node), self.current_event);
        self.history.events[place as usize] = RequestEvents { call: event, last_attempt: event, reply: None };
        self.notify_client_event(at, place);
    }

    /// Records that a client gets an answer.
    pub(super) fn record_response(&mut self, at: Time, request: RequestId, node: NodeId, outcome: Outcome) {
        if let Some(place) = self.history.returned(at, request, node, outcome) {
            self.history.events[place as usize].reply = Some(self.current_event);
            self.notify_client_event(at, place);
        }
    }

    fn notify_client_event(&mut self, at: Time, place: u32) {
        let operation = self.history.operations().get(place as usize);
        if let (Some(observer), Some(operation)) = (&mut self.observer, operation) {
            observer.heard(&ObservedClientEvent { at, event: self.current_event, place, operation });
        }
    }

    /// Tells the observer the time, just before a client is answered.
    pub(super) fn notify_time_passed(&mut self, nodes: &dyn Nodes, at: Time) {
        if let Some(observer) = &mut self.observer {
            observer.pass(nodes, at);
        }
    }

    /// Tells the observer that the run has ended.
    pub(super) fn notify_run_ended(&mut self, nodes: &dyn Nodes, at: Time) {
        if let Some(observer) = &mut self.observer {
            observer.end(nodes, at, self.current_event);
        }
    }
}
