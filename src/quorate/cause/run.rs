//! Queries on a finished run that find the faults and protocol rules for an explanation to cite.

use crate::explain::{impairment, ms};
use crate::model::picture::Layout;
use crate::model::{Lang, NodeId, NodeSet, NoticeLevel, Span, Time};
use crate::rounds::Rounds;
use crate::scenario::{LocalizedText, Scenario, words};
use crate::sim::{ActiveFaults, FaultSpec, FaultType, Record, RecordKind, Shutdown, SimulatedRun};
use crate::verdict::{Impairment, RunSummary};
use crate::view::{self, sequence::window};
use std::cell::RefCell;
use std::ops::Range;
use std::rc::Rc;
use std::sync::Arc;

/// How much of the trace to read for one explanation, in pages of a sequence diagram. The limit keeps the cost
/// independent of the run's length.
const TRACE_WINDOW_PAGES: f64 = 3.0;
/// The pages of the trace that are read before or after a point in time, to include the rounds in progress at it.
const CONTEXT_PAGES: f64 = 1.0;

pub(super) struct RunExplainer<'a> {
    pub scenario: &'a Scenario,
    pub cluster: &'a dyn SimulatedRun,
    pub summary: Arc<RunSummary>,
    pub layout: Layout,
    /// Whether this is the original run rather than the edited run.
    pub is_original: bool,
    /// The faults whose removal does not change the outcome being explained. Explanations never mention them.
    pub irrelevant_faults: Vec<FaultSpec>,
    /// The faults of the original run, if this is the edited run.
    pub original_faults: &'a [FaultSpec],
    /// The rounds that have been read, by range of records. Several clauses often describe the same window.
    pub cached_rounds: RefCell<Vec<(Range<usize>, Rc<Rounds>)>>,
}

/// The rounds within a window of a run's trace.
pub(super) struct RoundsWindow<'a> {
    pub run: &'a RunExplainer<'a>,
    pub rounds_and_messages: Rc<Rounds>,
}

/// Converts a time to whole milliseconds.
pub(super) fn time_to_ms(at: Time) -> u64 {
    ms(Span(at.0))
}

fn overlaps(fault: &FaultSpec, from: Time, until: Time) -> bool {
    fault.from <= until && fault.until.is_none_or(|end| from < end)
}

pub(super) fn ends_before(fault: &FaultSpec, other: &FaultSpec) -> bool {
    fault.until.is_some_and(|until| other.until.is_none_or(|end| until < end))
}

/// Turns a sentence into a clause by removing its full stop and lowercasing its first letter, unless it starts with
/// a node ID.
pub(super) fn as_clause(sentence: &dyn Fn(Lang) -> String) -> LocalizedText {
    LocalizedText::each(|lang| {
        let mut clause = sentence(lang).trim_end_matches(['.', '。']).to_owned();
        if clause.chars().nth(1).is_some_and(|second| second.is_ascii_lowercase() || second == ' ') {
            clause.get_mut(..1).into_iter().for_each(str::make_ascii_lowercase);
        }
        clause
    })
}

/// Formats a set of nodes for use in a sentence, such as "S1, S2 and S3".
pub(super) fn format_nodes(nodes: NodeSet) -> LocalizedText {
    LocalizedText::each(|lang| crate::explain::listed_with_and(nodes, lang))
}

/// Joins clauses with “and”.
pub(super) fn join_clauses(clauses: &[LocalizedText]) -> LocalizedText {
    let Some((last, others @ [_, ..])) = clauses.split_last() else {
        return clauses.first().cloned().unwrap_or_default();
    };
    let others = LocalizedText::each(|lang| {
        Vec::from_iter(others.iter().map(|one| one.get(lang))).join(lang.marks().comma)
    });
    words!("{others}, and {last}", others, last = last.clone())
}

/// Appends the start and end times of a fault to its description.
pub(super) fn append_fault_times(what: LocalizedText, fault: &FaultSpec) -> LocalizedText {
    match fault.until {
        Some(until) => {
            words!(
                "{what} ({from}–{until} ms)",
                what,
                from = time_to_ms(fault.from),
                until = time_to_ms(until)
            )
        }
        None => words!("{what} (from {from} ms on)", what, from = time_to_ms(fault.from)),
    }
}

impl<'a> RunExplainer<'a> {
    pub(super) fn new(scenario: &'a Scenario, cluster: &'a dyn SimulatedRun) -> Self {
        Self::with_summary(scenario, cluster, RunSummary::of(cluster))
    }

    pub(super) fn with_summary(
        scenario: &'a Scenario,
        cluster: &'a dyn SimulatedRun,
        summary: Arc<RunSummary>,
    ) -> Self {
        Self {
            scenario,
            cluster,
            summary,
            layout: scenario.layout(),
            is_original: false,
            irrelevant_faults: Vec::new(),
            original_faults: &[],
            cached_rounds: RefCell::default(),
        }
    }

    pub(super) fn record(&self, index: usize) -> &'a Record {
        &self.cluster.trace().records()[index]
    }

    pub(super) fn record_time(&self, record: usize) -> Time {
        self.record(record).at()
    }

    /// Returns the index of the first trace record at or after `at`.
    pub(super) fn first_record_from(&self, at: Time) -> usize {
        self.cluster.trace().records().partition_point(|record| record.at() < at)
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

    /// Reads the rounds in a range of trace records.
    pub(super) fn read_records(&self, records: Range<usize>) -> RoundsWindow<'_> {
        let mut cache = self.cached_rounds.borrow_mut();
        let index = cache.iter().position(|(known, _)| *known == records).unwrap_or_else(|| {
            cache.push((records.clone(), Rc::new(Rounds::from_records(self.cluster, records))));
            cache.len() - 1
        });
        RoundsWindow { run: self, rounds_and_messages: Rc::clone(&cache[index].1) }
    }

    pub(super) fn is_relevant(&self, fault: &FaultSpec) -> bool {
        !self.irrelevant_faults.contains(fault)
    }

    /// Finds a fault that is active during a period and satisfies `predicate`. Prefers relevant faults, and then
    /// earlier faults.
    fn find_fault(
        &self,
        (from, until): (Time, Time),
        predicate: &dyn Fn(&FaultSpec) -> bool,
    ) -> Option<&'a FaultSpec> {
        let all =
            self.cluster.faults().iter().filter(|fault| overlaps(fault, from, until) && predicate(fault));
        all.min_by_key(|fault| (!self.is_relevant(fault), fault.from.max(from)))
    }

    /// Returns the crash or pause that stops `node` during `period`.
    pub(super) fn stopping_fault(&self, node: NodeId, period: (Time, Time)) -> Option<&'a FaultSpec> {
        self.find_fault(period, &|fault| self.impairment(fault).stops_node(node))
    }

    /// Returns a fault that stalls the disk of `node` at some time in `period`.
    pub(super) fn disk_stall_of(&self, node: NodeId, period: (Time, Time)) -> Option<&'a FaultSpec> {
        self.find_fault(period, &|fault| fault.kind == FaultType::DiskStall { node })
            .filter(|_| !self.cluster.diskless_nodes().contains(node))
    }

    /// Returns the partition or link failure that blocks a link during `period`.
    pub(super) fn link_blocking_fault(
        &self,
        from: NodeId,
        to: NodeId,
        period: (Time, Time),
    ) -> Option<&'a FaultSpec> {
        self.find_fault(period, &|fault| {
            let mut alone = ActiveFaults::new(self.cluster.rule().nodes());
            alone.set_active(std::slice::from_ref(fault), 0, true);
            alone.cuts(from, to)
        })
    }

    /// Returns the fault that delays a message sent at `at`. On TCP-like links, packet loss also causes a delay.
    pub(super) fn delaying_fault(&self, sender: NodeId, receiver: NodeId, at: Time) -> Option<&'a FaultSpec> {
        let is_slow = |fault: &FaultSpec| matches!(fault.kind, FaultType::Slow { from, to, .. } if from.contains(sender) && to.contains(receiver));
        let resent = || self.packet_loss_at(at).filter(|_| self.cluster.plan().network.fifo);
        self.find_fault((at, at), &is_slow).or_else(resent).filter(|_| sender != receiver)
    }

    /// Returns the packet loss fault that is active at `at`.
    pub(super) fn packet_loss_at(&self, at: Time) -> Option<&'a FaultSpec> {
        self.find_fault((at, at), &|fault| matches!(fault.kind, FaultType::Loss { .. }))
    }

    /// Returns a fault of this run that equals one of `others` except for its timing.
    pub(super) fn rescheduled_fault(&self, others: &[FaultSpec]) -> Option<&'a FaultSpec> {
        let faults = self.cluster.faults();
        others
            .iter()
            .filter(|old| !faults.contains(old))
            .find_map(|old| faults.iter().find(|own| own.kind == old.kind))
    }

    /// Returns a rescheduled version of one of `others` or, failing that, any relevant fault that the `original`
    /// run does not have.
    pub(super) fn changed_fault(
        &self,
        original: &RunExplainer<'_>,
        others: &[FaultSpec],
    ) -> Option<&'a FaultSpec> {
        let is_new =
            |fault: &&FaultSpec| self.is_relevant(fault) && !original.cluster.faults().contains(fault);
        self.rescheduled_fault(others).or_else(|| self.cluster.faults().iter().find(is_new))
    }

    /// Returns the original run's version of `fault`, or `None` if the edit added the fault.
    pub(super) fn original_fault(&self, fault: &FaultSpec) -> Option<&'a FaultSpec> {
        let is_moved = |old: &&FaultSpec| old.kind == fault.kind && !self.cluster.faults().contains(old);
        self.original_faults
            .iter()
            .find(|old| *old == fault)
            .or_else(|| self.original_faults.iter().find(is_moved))
    }

    /// Returns the first fault of this run that also appears in `others`.
    pub(super) fn unchanged_fault(&self, others: &[FaultSpec]) -> Option<&'a FaultSpec> {
        self.cluster.faults().iter().find(|own| others.contains(own))
    }

    pub(super) fn impairment(&self, fault: &FaultSpec) -> Impairment {
        Impairment::from_fault(fault, self.cluster.rule().nodes())
    }

    pub(super) fn stops_or_isolates(&self, fault: &FaultSpec, node: NodeId) -> bool {
        self.impairment(fault).stops_or_isolates(node)
    }

    /// Describes a fault's effect and time range as a clause, such as `S1 is down (330–700 ms)`.
    pub(super) fn describe_fault_state(&self, fault: &FaultSpec) -> LocalizedText {
        append_fault_times(LocalizedText::each(|lang| impairment(self.impairment(fault).kind, lang)), fault)
    }

    /// Returns a noun phrase for a fault, such as `the crash of S1`.
    pub(super) fn fault_name(&self, fault: &FaultSpec) -> LocalizedText {
        match fault.kind {
            FaultType::Crash { node, shutdown: Shutdown::PowerLoss, .. } => {
                words!("the power failure of {node}", node)
            }
            FaultType::Crash { node, .. } => words!("the crash of {node}", node),
            FaultType::Pause { node } | FaultType::AgentPause { node } => words!("the pause of {node}", node),
            FaultType::DiskStall { node } => words!("the stalled disk on {node}", node),
            FaultType::Partition { .. } => words!("the partition"),
            FaultType::Cut { .. } => words!("the link failure"),
            FaultType::Slow { .. } => words!("the added delay"),
            FaultType::Loss { .. } => words!("the packet loss"),
            FaultType::Jump { .. } => words!("the clock jump"),
        }
    }

    /// Returns the name of a fault, followed by its start and end times.
    pub(super) fn fault_name_with_times(&self, fault: &FaultSpec) -> LocalizedText {
        append_fault_times(self.fault_name(fault), fault)
    }

    /// Returns whether the event that contains a trace record was triggered by a timer.
    pub(super) fn is_triggered_by_timer(&self, record: usize) -> bool {
        let trace = self.cluster.trace();
        trace.event(trace.event_of(record))[0].kind == RecordKind::Timer
    }

    pub(super) fn record_importance(&self, record: usize) -> NoticeLevel {
        self.cluster.trace().notice(self.record(record), self.cluster.spec())
    }

    /// Returns the trace index of the most important protocol rule that a node applied in a simulation event. The
    /// first rule wins a tie.
    pub(super) fn most_notable_rule_record(&self, event: u32) -> Option<usize> {
        let trace = self.cluster.trace();
        let records = trace.records_until(event.checked_sub(1)?)..trace.records_until(event);
        let rules = records.filter(|index| self.record(*index).kind == RecordKind::Because);
        rules.rev().max_by_key(|index| self.record_importance(*index))
    }

    /// Returns the trace index of the last protocol rule with importance `Notable` in a simulation event. That rule
    /// is the consequence of the event's other rules.
    pub(super) fn last_notable_rule_record(&self, event: u32) -> Option<usize> {
        let trace = self.cluster.trace();
        let mut records = trace.records_until(event.checked_sub(1)?)..trace.records_until(event);
        records.rfind(|index| {
            self.record(*index).kind == RecordKind::Because
                && self.record_importance(*index) == NoticeLevel::Notable
        })
    }

    /// Returns the trace index of the most important protocol rule applied in the same simulation event as the
    /// trace record at index `record`.
    pub(super) fn rule_record_in_same_event(&self, record: usize) -> Option<usize> {
        self.most_notable_rule_record(self.cluster.trace().event_of(record))
    }

    /// Returns the trace index of the send record for the message whose arrival triggered an event.
    pub(super) fn triggering_send_record(&self, event: u32) -> Option<usize> {
        self.cluster.trace().event(event).first().filter(|first| first.kind == RecordKind::Arrive)?.sent()
    }

    /// Describes the node's action in the trace record at index `record`, as a clause for use within a sentence.
    pub(super) fn describe_step(&self, record: usize) -> LocalizedText {
        as_clause(&|lang| view::record_caption(self.record(record), self.cluster, lang).text)
    }

    /// Describes the node's action in the trace record at index `record`, as a clause that starts with its time.
    pub(super) fn describe_step_with_time(&self, record: usize) -> LocalizedText {
        words!(
            "at {ms} ms, {step}",
            ms = time_to_ms(self.record_time(record)),
            step = self.describe_step(record)
        )
    }
}
