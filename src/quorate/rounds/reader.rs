//! Scans a range of a trace, event by event, to reconstruct its rounds.

use super::declarations::RoundDeclarations;
use super::{Round, RoundKeyValues, RoundResult, Rounds};
use crate::model::rounds::RoundKind;
use crate::model::{NodeId, NodeSet, Spec};
use crate::sim::{Record, RecordDetail, RecordKind, SimulatedRun, Trace};
use std::collections::{BTreeMap, VecDeque};
use std::ops::Range;

/// The number of recent rounds per node that are kept for matching late messages. The limit for all-to-all rounds
/// is a multiple of it.
pub(super) const RECENT_ROUNDS_MAX: usize = 64;

/// A node's role, its epoch and whether it leads.
pub(super) type RoleState = (u8, u32, bool);

/// The state that the reader tracks for each node.
#[derive(Clone, Default)]
pub(super) struct TrackedNode {
    pub role_state: RoleState,
    /// The indices of the rounds in which the node is still counting votes, oldest first.
    pub open_rounds: VecDeque<usize>,
    /// The most recent rounds that the node started, oldest first.
    pub recent_rounds: VecDeque<usize>,
    /// The requests that the node has received in this incarnation and not yet replied to.
    pub unanswered_requests: VecDeque<usize>,
    /// The last message that the node sent, or `None` if it has received a message since.
    pub last_sent: Option<usize>,
    /// The index of the node's entry in [`SimulatedRun::write_paths`] before the current event.
    pub write_path_index: Option<usize>,
}

pub(super) struct RoundReader<'a> {
    pub run: &'a dyn SimulatedRun,
    pub trace: &'a Trace,
    pub spec: &'static Spec,
    pub declarations: RoundDeclarations,
    pub found_rounds: Rounds,
    pub nodes: Vec<TrackedNode>,
    /// The most recent all-to-all rounds, oldest first.
    pub all_to_all_rounds: VecDeque<usize>,
    /// Maps the index of each send record to the index of its message.
    pub message_by_send_record: BTreeMap<usize, usize>,
    /// The number of the event being read.
    pub event: u32,
    pub event_records: Range<usize>,
    /// The requests that were replied to in the current event.
    pub answered_requests: Vec<usize>,
    /// The number of entries in the run's `write_paths` that precede the current event and have been processed.
    pub write_paths_read: usize,
}

impl<'a> RoundReader<'a> {
    pub(super) fn new(run: &'a dyn SimulatedRun) -> Self {
        let (trace, spec, count) = (run.trace(), run.spec(), run.rule().nodes());
        Self {
            run,
            trace,
            spec,
            declarations: RoundDeclarations::from_spec(spec),
            found_rounds: Rounds { crashes: vec![Vec::new(); count], ..Rounds::default() },
            nodes: Vec::new(),
            all_to_all_rounds: VecDeque::new(),
            message_by_send_record: BTreeMap::new(),
            event: 0,
            event_records: 0..0,
            answered_requests: Vec::new(),
            write_paths_read: 0,
        }
    }

    pub(super) fn read(mut self, records: Range<usize>, skippable: &[Range<usize>]) -> Rounds {
        let (mut start, end) = (records.start, records.end.min(self.trace.records().len()));
        self.found_rounds.records = start..end;
        while let Some(gap) = self.read_part(start..end, skippable) {
            start = gap.end;
            self.found_rounds.unread.push(gap);
        }
        self.found_rounds.drop_tallies_without_count();
        self.found_rounds
    }

    /// Forgets the rounds in progress, and looks up each node's role and crash status just before record `start`.
    fn start_at(&mut self, start: usize) {
        let (trace, count) = (self.trace, self.run.rule().nodes());
        (self.nodes, self.all_to_all_rounds) = (vec![TrackedNode::default(); count], VecDeque::new());
        self.write_paths_read = 0;
        for node in NodeId::all(count) {
            let last = |kinds| trace.last_before(start, node, kinds);
            if let Some(RecordDetail::Role { role, epoch, leads }) =
                last(&[RecordKind::Role]).map(|index| trace.records()[index].detail())
            {
                self.nodes[node.index()].role_state = (role, epoch, leads);
            }
            let crash = last(&[RecordKind::Crash, RecordKind::Boot]);
            self.found_rounds.crashes[node.index()]
                .extend(crash.map(|index| (index, trace.records()[index].kind == RecordKind::Crash)));
        }
    }

    /// Reads `records` until the rest of a `skippable` range can be skipped, and returns that rest.
    fn read_part(&mut self, records: Range<usize>, skippable: &[Range<usize>]) -> Option<Range<usize>> {
        let (trace, filter) = (self.trace, self.declarations.record_filter(self.spec));
        self.start_at(records.start);
        let (mut first_in_flight, mut gap) = (self.found_rounds.messages.len(), None);
        trace.first(records.clone(), &filter, &mut |index, record| {
            let is_lost_heartbeat = record.kind == RecordKind::Vanish
                && record.sent().is_none_or(|sent| !self.message_by_send_record.contains_key(&sent));
            if index >= self.event_records.end && !is_lost_heartbeat {
                self.begin_event(trace.event_of(index));
                gap = skippable
                    .iter()
                    .find(|own| own.contains(&index) && self.has_ended(own.start, &mut first_in_flight))
                    .map(|own| self.event_records.start..own.end);
                if gap.is_none() {
                    self.read_event();
                }
            }
            gap.is_some()
        });
        if gap.is_none() {
            self.begin_event(trace.event_of(records.end.saturating_sub(1)) + 1);
        }
        for node in NodeId::all(self.nodes.len()) {
            for round in std::mem::take(&mut self.nodes[node.index()].open_rounds) {
                self.finalize_tally(round, node, RoundResult::Open, None);
            }
        }
        gap
    }

    /// Whether every round and exchange that began before record `before` has ended. Until then, skipping would show a
    /// message on a slow link as still in flight. Advances `first_in_flight` past the messages that have ended.
    fn has_ended(&self, before: usize, first_in_flight: &mut usize) -> bool {
        let Rounds { rounds, messages, .. } = &self.found_rounds;
        *first_in_flight +=
            messages[*first_in_flight..].iter().take_while(|own| own.end_record.is_some()).count();
        let in_flight = messages[*first_in_flight..].iter().filter(|own| own.end_record.is_none());
        let beginnings = in_flight.map(|own| match (own.round, own.request) {
            (Some(round), _) => rounds[round].start_record,
            (None, request) => request.map_or(own, |request| &messages[request]).send_record,
        });
        let open_rounds = self.nodes.iter().filter_map(|node| node.open_rounds.front());
        beginnings.chain(open_rounds.map(|round| rounds[*round].start_record)).all(|record| record >= before)
    }

    fn begin_event(&mut self, event: u32) {
        self.event = event;
        self.event_records =
            self.trace.records_until(event.saturating_sub(1))..self.trace.records_until(event);
        while let Some(path) =
            self.run.write_paths().get(self.write_paths_read).filter(|path| path.event < event)
        {
            self.nodes[path.node.index()].write_path_index = Some(self.write_paths_read);
            self.write_paths_read += 1;
        }
    }

    /// Processes the current trace event. Protocol rules are read before messages, because a node may record the
    /// rule that opens a round after it has sent the requests.
    fn read_event(&mut self) {
        let trace = self.trace;
        let records = self.event_records.clone().zip(&trace.records()[self.event_records.clone()]);
        for (index, record) in records.clone() {
            if let Some(sent) = record.sent() {
                self.on_arrival_or_loss(index, record, sent);
            } else if let Some(rule) = record.rule() {
                self.on_rule(index, record.node, rule);
            }
        }
        for (index, record) in records.clone().filter(|(_, record)| record.kind == RecordKind::Send) {
            self.on_send(index, record);
        }
        for message in std::mem::take(&mut self.answered_requests) {
            self.nodes[self.found_rounds.messages[message].to.index()]
                .unanswered_requests
                .retain(|other| *other != message);
        }
        for (index, record) in records {
            if let RecordDetail::Role { role, epoch, leads } = record.detail() {
                self.on_role(index, record.node, (role, epoch, leads));
            } else if matches!(record.kind, RecordKind::Crash | RecordKind::Boot) {
                self.found_rounds.crashes[record.node.index()]
                    .push((index, record.kind == RecordKind::Crash));
                if record.kind == RecordKind::Crash {
                    self.on_crash(index, record.node);
                }
            }
        }
    }

    /// Returns the first record of the current event, which is the event's cause.
    pub(super) fn event_cause(&self) -> &'a Record {
        &self.trace.records()[self.event_records.start]
    }

    /// Returns the index of the send record of the message that arrives in the current event.
    pub(super) fn arriving_send_record(&self) -> Option<usize> {
        self.event_cause().sent().filter(|_| self.event_cause().kind == RecordKind::Arrive)
    }

    /// Returns the index of the message that arrives in the current event, unless it was skipped as a heartbeat.
    pub(super) fn arriving_message(&self) -> Option<usize> {
        self.message_by_send_record.get(&self.arriving_send_record()?).copied()
    }

    /// Adds a round, and returns its index.
    pub(super) fn add_round(
        &mut self,
        kind: Option<&'static RoundKind>,
        start_record: usize,
        key: RoundKeyValues,
    ) -> usize {
        self.found_rounds.rounds.push(Round {
            kind,
            requesters: NodeSet::EMPTY,
            start_record,
            opening_rule: None,
            request: None,
            log_index: None,
            messages: Vec::new(),
            tallies: Vec::new(),
            key,
            last_broadcast: (0, NodeSet::EMPTY),
        });
        self.found_rounds.rounds.len() - 1
    }

    pub(super) fn round_has_kind(&self, round: usize, kind: &RoundKind) -> bool {
        self.found_rounds.rounds[round].kind.is_some_and(|own| std::ptr::eq(own, kind))
    }
}

/// Appends an item, dropping the oldest item if the list is full.
pub(super) fn push_bounded(list: &mut VecDeque<usize>, item: usize, capacity: usize) {
    if list.len() == capacity {
        list.pop_front();
    }
    list.push_back(item);
}
