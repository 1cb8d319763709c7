//! Queries on a finished run that find the faults, steps and rounds for a reason to cite.

use crate::model::picture::Layout;
use crate::model::{Lang, Names, NodeId, NodeSet, NoticeLevel, Time};
use crate::rounds::{Round, RoundResult, Rounds};
use crate::scenario::{LocalizedText, Scenario};
use crate::sim::{ActiveFaults, Fault, FaultKind, Record, RecordKind, SimulatedRun};
use crate::verdict::{Connectivity, Impairment, RunSummary};
use crate::view;
use crate::view::scene::wording::SceneFormatter;
use crate::view::sequence::{SequenceFormatter, window};
use std::ops::Range;
use std::sync::Arc;

/// How much of the trace to read for one explanation, in pages of a sequence diagram. The limit keeps the cost
/// independent of the run's length.
const TRACE_WINDOW_PAGES: f64 = 3.0;

/// The pages of the trace that are read before or after a point in time, to include the rounds in progress at it.
const CONTEXT_PAGES: f64 = 1.0;

/// A run whose findings are to be explained.
pub(crate) struct RunExplainer<'a> {
    pub(super) scenario: &'a Scenario,
    pub(super) cluster: &'a dyn SimulatedRun,
    pub(super) summary: Arc<RunSummary>,
    layout: Layout,
}

/// The rounds within a window of a run's trace.
pub(super) struct RoundsWindow<'a> {
    pub run: &'a RunExplainer<'a>,
    pub all: Rounds,
}

impl<'a> RunExplainer<'a> {
    pub(crate) fn new(scenario: &'a Scenario, cluster: &'a dyn SimulatedRun) -> Self {
        Self::with_summary(scenario, cluster, RunSummary::of(cluster))
    }

    pub(super) fn with_summary(
        scenario: &'a Scenario,
        cluster: &'a dyn SimulatedRun,
        summary: Arc<RunSummary>,
    ) -> Self {
        Self { scenario, cluster, summary, layout: scenario.layout() }
    }

    pub(super) fn record(&self, index: usize) -> &'a Record {
        &self.cluster.trace().records()[index]
    }

    /// Returns the trace indices of an event's records.
    pub(super) fn records_of(&self, event: u32) -> Range<usize> {
        let trace = self.cluster.trace();
        trace.records_until(event.saturating_sub(1))..trace.records_until(event)
    }

    pub(super) fn record_time(&self, record: usize) -> Time {
        self.record(record).at()
    }

    /// Reads the rounds from shortly before `from` onwards. Rounds that have not ended by `until` are left open.
    pub(super) fn read_rounds(&self, from: Time, until: Time) -> RoundsWindow<'_> {
        let (from, until) = (self.cluster.trace().after(from), self.cluster.trace().after(until));
        let until = window::page_forward(self.cluster, from, TRACE_WINDOW_PAGES, until).unwrap_or(until);
        self.read_records(window::page_backward(self.cluster, from, CONTEXT_PAGES).min(until)..until)
    }

    /// Reads the rounds that lead up to `at`, and a few later rounds.
    pub(super) fn read_rounds_around(&self, at: Time) -> RoundsWindow<'_> {
        let (middle, end) = (self.cluster.trace().after(at), self.cluster.trace().records().len());
        let until = window::page_forward(self.cluster, middle, CONTEXT_PAGES, end).unwrap_or(end);
        self.read_records(window::page_backward(self.cluster, middle, TRACE_WINDOW_PAGES)..until)
    }

    pub(super) fn read_records(&self, records: Range<usize>) -> RoundsWindow<'_> {
        RoundsWindow { run: self, all: Rounds::from_records(self.cluster, records) }
    }

    pub(super) fn connectivity(&self, at: Time) -> Connectivity<'a> {
        Connectivity::at_time(self.cluster, !self.summary.leaders.is_empty(), at)
    }

    pub(super) fn impairment(&self, fault: &Fault) -> Impairment {
        Impairment::from_fault(fault, self.cluster.rule().nodes())
    }

    /// Finds the first fault that is active during a period and satisfies `predicate`.
    pub(super) fn find_fault(
        &self,
        (from, until): (Time, Time),
        predicate: &dyn Fn(&Fault) -> bool,
    ) -> Option<Impairment> {
        let faults =
            self.cluster.faults().iter().filter(|fault| predicate(fault)).map(|fault| self.impairment(fault));
        faults.filter(|fault| fault.overlaps(from, until)).min_by_key(|fault| fault.from.max(from))
    }

    /// Returns the crash or pause that stops `node` during `period`.
    pub(super) fn stopping_fault(&self, node: NodeId, period: (Time, Time)) -> Option<Impairment> {
        self.find_fault(period, &|fault| self.impairment(fault).stops_node(node))
    }

    /// Returns a fault that stalls the disk of `node` at some time in `period`.
    pub(super) fn disk_stall_of(&self, node: NodeId, period: (Time, Time)) -> Option<Impairment> {
        self.find_fault(period, &|fault| fault.kind == FaultKind::DiskStall { node })
            .filter(|_| !self.cluster.diskless_nodes().contains(node))
    }

    /// Returns the partition or link failure that blocks a link during `period`.
    pub(super) fn link_blocking_fault(
        &self,
        from: NodeId,
        to: NodeId,
        period: (Time, Time),
    ) -> Option<Impairment> {
        self.find_fault(period, &|fault| {
            let mut alone = ActiveFaults::new(self.cluster.rule().nodes());
            alone.set_active(std::slice::from_ref(fault), 0, true);
            alone.cuts(from, to)
        })
    }

    /// Returns the fault that delays a message sent at `at`. On TCP-like links, packet loss also causes a delay.
    pub(super) fn delaying_fault(&self, sender: NodeId, receiver: NodeId, at: Time) -> Option<Impairment> {
        let is_slow = |fault: &Fault| matches!(fault.kind, FaultKind::Slow { from, to, .. } if from.contains(sender) && to.contains(receiver));
        let resent =
            || self.packet_loss_at(sender, receiver, at).filter(|_| self.cluster.plan().network.fifo);
        self.find_fault((at, at), &is_slow).or_else(resent).filter(|_| sender != receiver)
    }

    /// Returns the packet loss fault that is active on a link at `at`.
    pub(super) fn packet_loss_at(&self, sender: NodeId, receiver: NodeId, at: Time) -> Option<Impairment> {
        let has_link = |(from, to): (NodeSet, NodeSet)| from.contains(sender) && to.contains(receiver);
        self.find_fault(
            (at, at),
            &|fault| matches!(fault.kind, FaultKind::Loss { links, .. } if links.is_none_or(has_link)),
        )
    }

    pub(super) fn record_importance(&self, record: usize) -> NoticeLevel {
        self.cluster.trace().notice(self.record(record), self.cluster.spec())
    }

    /// Returns whether a record is a protocol rule that matters to a viewer.
    pub(super) fn is_notable_step(&self, record: usize) -> bool {
        self.record(record).kind == RecordKind::Because
            && self.record_importance(record) == NoticeLevel::Notable
    }

    /// Returns the trace index of the most important protocol rule that a node applied in a simulation event. The
    /// first rule wins a tie.
    pub(super) fn most_notable_rule_record(&self, event: u32) -> Option<usize> {
        let rules = self.records_of(event).filter(|index| self.record(*index).kind == RecordKind::Because);
        rules.rev().max_by_key(|index| self.record_importance(*index))
    }

    /// Returns the trace index of the most important protocol rule applied in the same simulation event as the
    /// trace record at index `record`.
    pub(super) fn rule_record_in_same_event(&self, record: usize) -> Option<usize> {
        self.most_notable_rule_record(self.cluster.trace().event_of(record))
    }

    /// Returns the protocol's own sentence for the record of a rule.
    pub(super) fn describe_step(&self, index: usize, lang: Lang) -> String {
        view::commands::describe_rule(self.record(index), self.cluster, lang).unwrap_or_default()
    }
}

impl RoundsWindow<'_> {
    /// Returns the start and end times of a round.
    pub(super) fn period(&self, round: &Round) -> (Time, Time) {
        (self.run.record_time(round.start_record), self.run.record_time(self.all.last_record(round)))
    }

    /// Returns the round that is won during the given trace event.
    pub(super) fn round_won_in_event(&self, event: u32) -> Option<&Round> {
        let trace = self.run.cluster.trace();
        let ends = |round: &&Round| {
            let mut won = round.tallies.iter().filter(|tally| tally.result == RoundResult::Won);
            won.any(|tally| tally.end_record.is_some_and(|end| trace.event_of(end) == event))
        };
        self.all.rounds.iter().find(ends)
    }

    /// Returns the title that the sequence diagram gives a round, but with node IDs instead of names.
    pub(super) fn round_title(&self, round: &Round) -> LocalizedText {
        LocalizedText::each(|lang| {
            let mut words = SceneFormatter::new(self.run.cluster, &self.run.layout, lang);
            words.names = Names::default();
            SequenceFormatter::new(&words, &self.all).round_title(round)
        })
    }
}
