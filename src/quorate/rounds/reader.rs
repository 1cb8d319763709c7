//! Scans a range of a trace, event by event, to reconstruct its rounds.

use super::vocabulary::Vocabulary;
use super::{Round, RoundResult, Rounds, Subject};
use crate::model::rounds::RoundKind;
use crate::model::{NodeId, NodeSet, Spec};
use crate::sim::{Cluster, Detail, Kind, Record, Sieve, Trace};
use std::collections::{BTreeMap, VecDeque};
use std::ops::Range;

/// The number of recent rounds per node that are kept for matching late messages. The limit for all-to-all rounds
/// is a multiple of it.
pub(super) const RECENT_MAX: usize = 64;

/// A node's role, its epoch and whether it leads.
pub(super) type Standing = (u8, u32, bool);

/// The state that the reader tracks for each node.
#[derive(Clone, Default)]
pub(super) struct Node {
    pub standing: Standing,
    /// The indices of the rounds in which the node is still counting votes, oldest first.
    pub open: VecDeque<usize>,
    /// The most recent rounds that the node started, oldest first.
    pub recent: VecDeque<usize>,
    /// The requests that the node has received in this incarnation and not yet replied to.
    pub unanswered: VecDeque<usize>,
    /// The last message that the node sent, or `None` if it has received a message since.
    pub last_sent: Option<usize>,
    /// The index of the node's entry in [`Cluster::write_paths`] before the current event.
    pub path: Option<usize>,
}

pub(super) struct Reader<'a> {
    pub run: &'a dyn Cluster,
    pub trace: &'a Trace,
    pub spec: &'static Spec,
    pub vocabulary: Vocabulary,
    pub out: Rounds,
    pub nodes: Vec<Node>,
    /// The most recent all-to-all rounds, oldest first.
    pub shared: VecDeque<usize>,
    /// Maps the index of each send record to the index of its message.
    pub by_record: BTreeMap<usize, usize>,
    /// The number of the event being read.
    pub event: u32,
    pub records: Range<usize>,
    /// The requests that were replied to in the current event.
    pub answered: Vec<usize>,
    /// The number of entries in the run's `write_paths` that precede the current event and have been processed.
    pub paths_read: usize,
}

impl<'a> Reader<'a> {
    /// Creates a reader, initialised with each node's role and crash status just before record `start`.
    pub(super) fn new(run: &'a dyn Cluster, start: usize) -> Self {
        let (trace, spec, count) = (run.trace(), run.spec(), run.rule().nodes());
        let mut out = Rounds { crashes: vec![Vec::new(); count], ..Rounds::default() };
        let mut nodes = vec![Node::default(); count];
        for node in NodeId::all(count) {
            let last = |kinds| trace.last(0..start, &Sieve::of(kinds).at(node), &mut |_, _| true);
            if let Some(Detail::Role { role, epoch, leads }) =
                last(&[Kind::Role]).map(|place| trace.records()[place].detail())
            {
                nodes[node.index()].standing = (role, epoch, leads);
            }
            let crash = last(&[Kind::Crash, Kind::Boot]);
            out.crashes[node.index()]
                .extend(crash.map(|place| (place, trace.records()[place].kind == Kind::Crash)));
        }
        let (shared, by_record, event, records, answered, paths_read) = Default::default();
        let vocabulary = Vocabulary::of(spec);
        Self {
            run,
            trace,
            spec,
            vocabulary,
            out,
            nodes,
            shared,
            by_record,
            event,
            records,
            answered,
            paths_read,
        }
    }

    pub(super) fn read(mut self, records: Range<usize>) -> Rounds {
        let (trace, sieve) = (self.trace, self.vocabulary.sieve(self.spec));
        self.out.records = records.start..records.end.min(trace.records().len());
        trace.first(records, &sieve, &mut |place, record| {
            let is_lost_heartbeat = record.kind == Kind::Vanish
                && record.sent().is_none_or(|sent| !self.by_record.contains_key(&sent));
            if place >= self.records.end && !is_lost_heartbeat {
                self.begin_event(trace.event_of(place));
                self.read_event();
            }
            false
        });
        self.begin_event(trace.event_of(self.out.records.end.saturating_sub(1)) + 1);
        for node in NodeId::all(self.nodes.len()) {
            for round in std::mem::take(&mut self.nodes[node.index()].open) {
                self.settle(round, node, RoundResult::Open, None);
            }
        }
        self.out
    }

    fn begin_event(&mut self, event: u32) {
        self.event = event;
        self.records = self.trace.records_until(event.saturating_sub(1))..self.trace.records_until(event);
        while let Some(path) = self.run.write_paths().get(self.paths_read).filter(|path| path.event < event) {
            self.nodes[path.node.index()].path = Some(self.paths_read);
            self.paths_read += 1;
        }
    }

    /// Processes the current trace event. Protocol rules are read before messages, because a node may record the
    /// rule that opens a round after it has sent the requests.
    fn read_event(&mut self) {
        let trace = self.trace;
        let records = self.records.clone().zip(&trace.records()[self.records.clone()]);
        for (place, record) in records.clone() {
            if let Some(sent) = record.sent() {
                self.on_end(place, record, sent);
            } else if let Some(rule) = record.rule() {
                self.on_rule(place, record.node, rule);
            }
        }
        for (place, record) in records.clone().filter(|(_, record)| record.kind == Kind::Send) {
            self.on_send(place, record);
        }
        for message in std::mem::take(&mut self.answered) {
            self.nodes[self.out.messages[message].to.index()].unanswered.retain(|other| *other != message);
        }
        for (place, record) in records {
            if let Detail::Role { role, epoch, leads } = record.detail() {
                self.on_role(place, record.node, (role, epoch, leads));
            } else if matches!(record.kind, Kind::Crash | Kind::Boot) {
                self.out.crashes[record.node.index()].push((place, record.kind == Kind::Crash));
                if record.kind == Kind::Crash {
                    self.on_crash(place, record.node);
                }
            }
        }
    }

    /// Returns the first record of the current event, which is the event's cause.
    pub(super) fn cause(&self) -> &'a Record {
        &self.trace.records()[self.records.start]
    }

    /// Returns the index of the send record of the message that arrives in the current event.
    pub(super) fn arrival(&self) -> Option<usize> {
        self.cause().sent().filter(|_| self.cause().kind == Kind::Arrive)
    }

    /// Returns the index of the message that arrives in the current event, unless it was skipped as a heartbeat.
    pub(super) fn trigger(&self) -> Option<usize> {
        self.by_record.get(&self.arrival()?).copied()
    }

    /// Adds a round, and returns its index.
    pub(super) fn add_round(
        &mut self,
        kind: Option<&'static RoundKind>,
        start: usize,
        subject: Subject,
    ) -> usize {
        let (opening, request, index, messages, tallies) = Default::default();
        let (askers, asked) = (NodeSet::EMPTY, (0, NodeSet::EMPTY));
        self.out.rounds.push(Round {
            kind,
            askers,
            start,
            opening,
            request,
            index,
            messages,
            tallies,
            subject,
            asked,
        });
        self.out.rounds.len() - 1
    }

    /// Whether a round is of this kind.
    pub(super) fn is_of(&self, round: usize, kind: &RoundKind) -> bool {
        self.out.rounds[round].kind.is_some_and(|own| std::ptr::eq(own, kind))
    }
}

/// Appends an item, dropping the oldest item if the list is full.
pub(super) fn remember(list: &mut VecDeque<usize>, item: usize, most: usize) {
    if list.len() == most {
        list.pop_front();
    }
    list.push_back(item);
}
