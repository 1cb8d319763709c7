//! Reads a part of a trace, event by event.

use super::vocabulary::Vocabulary;
use super::{Round, RoundResult, Rounds, Subject};
use crate::model::rounds::RoundKind;
use crate::model::{NodeId, NodeSet, Spec};
use crate::sim::{Cluster, Detail, Kind, Record, Sieve, Trace};
use std::collections::{BTreeMap, VecDeque};
use std::ops::Range;

/// The number of ended rounds of a node, and of all-to-all rounds, that late messages are matched with.
pub(super) const RECENT_MAX: usize = 64;

/// A node's role, its epoch and whether it leads.
pub(super) type Standing = (u8, u32, bool);

/// What the reader remembers about a node.
#[derive(Clone, Default)]
pub(super) struct Node {
    pub standing: Standing,
    /// The rounds in which it has an open tally, oldest first.
    pub open: VecDeque<usize>,
    /// The last rounds that it has asked, oldest first.
    pub recent: VecDeque<usize>,
    /// The messages that it has received in this incarnation, and has not replied to.
    pub unanswered: VecDeque<usize>,
    /// The last message that it has sent, unless it has received one since.
    pub last_sent: Option<usize>,
    /// Its entry in [`Cluster::write_paths`] before the present event.
    pub path: Option<usize>,
}

pub(super) struct Reader<'a> {
    pub run: &'a dyn Cluster,
    pub trace: &'a Trace,
    pub spec: &'static Spec,
    pub vocabulary: Vocabulary,
    pub out: Rounds,
    pub nodes: Vec<Node>,
    /// The last all-to-all rounds, oldest first.
    pub shared: VecDeque<usize>,
    /// The messages, by the records of their sending.
    pub by_record: BTreeMap<usize, usize>,
    /// The present event, and its records.
    pub event: u32,
    pub records: Range<usize>,
    /// The messages that were replied to in the present event.
    pub answered: Vec<usize>,
    /// The number of write paths before the present event.
    pub paths_read: usize,
}

impl<'a> Reader<'a> {
    /// A reader that knows the roles and the health of the nodes before a record.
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

    /// Reads the rules of an event before its messages, because a node may name the rule that opens a round after it has
    /// sent the requests.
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

    /// The first record of the present event, which is its cause.
    pub(super) fn cause(&self) -> &'a Record {
        &self.trace.records()[self.records.start]
    }

    /// The record of the sending of the message that arrives in the present event.
    pub(super) fn arrival(&self) -> Option<usize> {
        self.cause().sent().filter(|_| self.cause().kind == Kind::Arrive)
    }

    /// That message, unless it is a heartbeat that has not mattered so far.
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

/// Appends to a list that keeps only its last items.
pub(super) fn remember(list: &mut VecDeque<usize>, item: usize, most: usize) {
    if list.len() == most {
        list.pop_front();
    }
    list.push_back(item);
}
