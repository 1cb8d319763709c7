//! Builds the steps of a diagram, in the order of the trace.

use super::fold::{FoldedRange, fold_repetitions};
use super::headings::RoundHues;
use super::lanes::LaneAssignment;
use super::selection::{MessageSelection, RETRIES};
use super::words::SequenceFormatter;
use super::{
    ColouredText, Diagram, Divider, NoteAnchor, SequenceColour, SequenceScope, SequenceStep, StepOrdering,
    StoryNote,
};
use crate::model::{Fact, NodeId, NodeSet, RequestId, Span, Time, said};
use crate::rounds::{MessageRole, RoundResult, Rounds};
use crate::sim::{Fault, FaultKind, LossReason, Record, RecordDetail, RecordFilter, RecordKind, Trace};

use crate::view::scene::wording::SceneFormatter;
use std::cell::OnceCell;
use std::collections::BTreeMap;

/// The minimum idle time to omit from the diagram, as a duration and as a multiple of the median message delay. The
/// larger value applies.
const OMITTED_IDLE_TIME_MIN: (Span, u64) = (Span::ms(25), 4);
/// The name of the protocol rule that fires when a participant in an atomic commit protocol keeps waiting for the
/// outcome.
const IN_DOUBT_RULE_NAME: &str = "InDoubt";

/// An item to add to the diagram. Items for the same record are drawn in the order of these variants.
#[derive(Clone, Copy)]
pub(super) enum SequenceItem {
    /// The end of a collapsed range of repeated rounds, given by its index in `folds`.
    FoldEnd(usize),
    /// A client request arrives. Contains the index of the record in which it was sent.
    RequestArrival(usize),
    /// A message arrives or is lost.
    MessageEnd(usize),
    /// A node finishes counting the votes of a round.
    TallyEnd(usize, NodeId),
    /// Any other record.
    OtherRecord,
    RoundStart(usize),
    MessageSent(usize),
    /// A violation, by its index.
    Violation(usize),
    /// An author's note, by index.
    Note(usize),
}

pub(super) struct SequenceBuilder<'a> {
    pub formatter: &'a SceneFormatter<'a>,
    pub trace: &'a Trace,
    pub rounds: &'a Rounds,
    pub scope: &'a SequenceScope<'a>,
    pub texts: SequenceFormatter<'a>,
    pub selection: MessageSelection,
    pub lanes: LaneAssignment,
    pub hues: RoundHues,
    pub diagram: Diagram,
    folds: Vec<FoldedRange>,
    /// The last step on each lane.
    pub last_step_by_lane: Vec<Option<usize>>,
    last_step_time: Time,
    pub idle_threshold: Span,
    /// For each message in `rounds`, the index of its arrow in the diagram, if it is drawn. `arrival_steps` and
    /// `merged_receivers` are also indexed by message.
    pub arrow_index_by_message: Vec<Option<usize>>,
    pub arrival_steps: Vec<Option<usize>>,
    pub merged_receivers: Vec<NodeSet>,
    /// For each voting round, the index of its heading in the diagram, if it is drawn.
    pub heading_index_by_round: Vec<Option<usize>>,
    /// The arrows that end at a later record, keyed by that record. These are votes that are counted there, and all
    /// nodes' replies to a client.
    pub deferred_arrows: BTreeMap<usize, Vec<usize>>,
    /// The diagram steps at which several arrows of one round end together. The key packs the round, the lane and
    /// the outcome, and the value is the step's index.
    pub shared_steps: BTreeMap<u64, usize>,
    /// The arrow of each client request, keyed by record index.
    pub request_arrows: BTreeMap<usize, usize>,
    /// The requests that have no reply yet, each with the steps of the nodes that have executed it.
    pub pending_requests: Vec<(RequestId, Vec<usize>)>,
    /// The indices in the history of the reads that missed an earlier write. They are computed on first use.
    pub stale_reads: OnceCell<Vec<u32>>,
    /// The nodes that are down or paused.
    pub stopped_nodes: NodeSet,
    pub roles: Vec<Option<(u8, bool)>>,
    /// The event number at which a node handles a request that it sent to itself, and the index of the diagram step
    /// that shows its vote.
    pub self_request_event: Option<(u32, usize)>,
}

impl<'a> SequenceBuilder<'a> {
    pub(super) fn new(
        formatter: &'a SceneFormatter<'a>,
        rounds: &'a Rounds,
        scope: &'a SequenceScope<'a>,
    ) -> Self {
        let (run, trace) = (formatter.run, formatter.run.trace());
        let mut selection = MessageSelection::new(run, formatter.layout, rounds, scope);
        if scope.omits_resent_requests {
            selection.omit_resent(run, rounds, scope);
        }
        let folds = match scope.shows_every_event {
            true => Vec::new(),
            false => fold_repetitions(run, rounds, scope, &mut selection, formatter.lang),
        };
        let lanes = LaneAssignment::new(formatter, rounds, &selection, scope);
        let delays = rounds.messages.iter().filter(|message| message.from != message.to).take(99);
        let mut delays: Vec<u64> = delays
            .filter_map(|message| {
                Some(
                    (trace.records()[message.end_record?].at() - trace.records()[message.send_record].at()).0,
                )
            })
            .collect();
        delays.sort_by_cached_key(|delay| *delay);
        let idle_threshold = OMITTED_IDLE_TIME_MIN
            .0
            .max(Span(OMITTED_IDLE_TIME_MIN.1 * delays.get(delays.len() / 2).copied().unwrap_or(0)));
        // The gaps that the omitted messages leave between the main events are not worth a line each.
        let idle_threshold =
            Span(idle_threshold.0 * if scope.outline.kept_messages.is_some() { 4 } else { 1 });
        Self {
            formatter,
            trace,
            rounds,
            scope,
            texts: SequenceFormatter::new(formatter, rounds),
            hues: RoundHues::new(formatter, rounds, lanes.requesters),
            last_step_by_lane: vec![None; lanes.all.len()],
            arrow_index_by_message: vec![None; rounds.messages.len()],
            arrival_steps: vec![None; rounds.messages.len()],
            merged_receivers: vec![NodeSet::EMPTY; rounds.messages.len()],
            heading_index_by_round: vec![None; rounds.rounds.len()],
            roles: vec![None; run.rule().nodes()],
            selection,
            lanes,
            folds,
            idle_threshold,
            diagram: Diagram::default(),
            last_step_time: Time(0),
            deferred_arrows: BTreeMap::new(),
            shared_steps: BTreeMap::new(),
            request_arrows: BTreeMap::new(),
            pending_requests: Vec::new(),
            stale_reads: OnceCell::new(),
            stopped_nodes: NodeSet::EMPTY,
            self_request_event: None,
        }
    }

    pub(super) fn build(mut self) -> Diagram {
        self.merge_similar_messages();
        self.add_initial_bands();
        for (place, item) in self.collect_items() {
            let record = &self.trace.records()[place];
            match item {
                SequenceItem::FoldEnd(fold) => {
                    self.push_divider(place, Divider::Omission, self.folds[fold].text.clone())
                }
                SequenceItem::RequestArrival(call) => self.on_request_arrival(place, call),
                SequenceItem::MessageEnd(message) => self.on_arrival_or_loss(place, message),
                SequenceItem::TallyEnd(round, node) => self.on_tally_end(place, round, node),
                SequenceItem::OtherRecord => self.on_record(place, record),
                SequenceItem::RoundStart(round) => self.on_round_start(place, round),
                SequenceItem::MessageSent(message) => self.on_sent(place, message),
                SequenceItem::Note(note) => self.on_note(place, note),
                SequenceItem::Violation(violation) => {
                    let property =
                        self.formatter.run.violations()[violation].property.name.get(self.formatter.lang);
                    self.push_divider(
                        place,
                        Divider::Violation,
                        said!(self.formatter.lang, "“{property}” no longer holds", property),
                    );
                }
            }
        }
        self.diagram.lanes = std::mem::take(&mut self.lanes.all);
        self.diagram.omissions = self.selection.omissions;
        self.diagram.omit_repeated_reasons();
        self.diagram.choose_heading_sides();

        self.diagram
    }

    fn collect_items(&mut self) -> Vec<(usize, SequenceItem)> {
        use RecordKind::{Call, Return, Unheard};
        let records = &self.scope.records;
        let mut all: Vec<(usize, u64, SequenceItem)> = Vec::new();
        all.extend(
            self.folds
                .iter()
                .enumerate()
                .map(|(fold, own)| (own.records.end, 0, SequenceItem::FoldEnd(fold))),
        );
        for (place, message) in self
            .rounds
            .messages
            .iter()
            .enumerate()
            .filter(|(place, _)| self.selection.is_message_drawn[*place])
        {
            all.push((message.send_record, 6, SequenceItem::MessageSent(place)));
            all.extend(message.end_record.map(|end| (end, 2, SequenceItem::MessageEnd(place))));
        }
        for (place, round) in
            self.rounds.rounds.iter().enumerate().filter(|(place, _)| self.selection.is_round_drawn[*place])
        {
            // Place the heading at the first request, which may be sent long after the rule that opens the round.
            let requests = round.messages.iter().filter(|message| self.selection.is_message_drawn[**message]);
            let requests = requests
                .map(|message| &self.rounds.messages[*message])
                .filter(|message| message.role == MessageRole::Request);
            let first = requests.map(|message| message.send_record).min();
            let start = match first {
                Some(first) if round.start_record < records.start || round.is_all_to_all() => first,
                Some(_) | None => round.start_record.max(records.start),
            };
            all.push((start, 5, SequenceItem::RoundStart(place)));
            let ends = round.tallies.iter().filter_map(|tally| Some((tally.end_record?, tally.node)));
            all.extend(
                ends.filter(|(end, _)| *end >= start)
                    .map(|(end, node)| (end, 3, SequenceItem::TallyEnd(place, node))),
            );
        }
        let filter = self.item_record_filter();
        // Among the main events, only those that send or receive a message have notes.
        let main_events = self
            .scope
            .outline
            .kept_messages
            .as_ref()
            .map(|_| all.iter().map(|(record, ..)| self.trace.event_of(*record)).collect());
        let (mut last_arrivals, mut omitted) = (vec![0; self.roles.len()], Vec::new());
        self.trace.first(records.clone(), &filter, &mut |place, record| {
            let is_of_client = matches!(record.kind, Call | Return | Unheard);
            let is_minor = main_events.as_ref().is_some_and(|events: &Vec<u32>| {
                is_of_client
                    || record.kind == RecordKind::Because && !events.contains(&self.trace.event_of(place))
            });
            if !is_minor && (!is_of_client || !self.is_folded(place)) {
                let arrival = (record.kind == Call)
                    .then(|| self.find_request_arrival(place, &mut last_arrivals))
                    .flatten();
                if let Some(event) = arrival.and_then(|arrival| self.ineffective_retry_event(record, arrival))
                {
                    omitted.push(event);
                    return false;
                } else if record.kind == RecordKind::Because && omitted.contains(&self.trace.event_of(place))
                {
                    return false;
                }
                all.push((place, 4, SequenceItem::OtherRecord));
                all.extend(arrival.map(|arrival| {
                    (arrival, if arrival == place { 5 } else { 1 }, SequenceItem::RequestArrival(place))
                }));
            }
            false
        });
        for (place, violation) in self.formatter.run.violations().iter().enumerate() {
            let last = self.trace.records_until(violation.event).saturating_sub(1);
            all.extend(records.contains(&last).then_some((last, 7, SequenceItem::Violation(place))));
        }
        for (note, (place, _)) in self.scope.notes.iter().enumerate() {
            let record = place.preceding_record(self.trace);
            all.extend((place.send_record.unwrap_or(record) >= records.start).then_some((
                record,
                7,
                SequenceItem::Note(note),
            )));
        }
        // The rounds may have been read beyond the end of the diagram.
        all.retain(|(record, ..)| *record < records.end);
        if !omitted.is_empty() {
            self.selection.name_omission(RETRIES);
        }
        all.sort_by_cached_key(|(record, rank, _)| (*record as u64) << 3 | rank);
        all.into_iter().map(|(record, _, item)| (record, item)).collect()
    }

    /// Returns the filter for records that may be drawn on their own, outside any message or round.
    fn item_record_filter(&self) -> RecordFilter {
        use RecordKind::{Boot, Call, Change, Crash, Decide, Pause, Resume, Return, Role, Unheard};
        let spec = self.formatter.spec;
        let mut filter = RecordFilter::of(&[
            Call,
            Return,
            Unheard,
            Boot,
            Crash,
            Pause,
            Resume,
            Role,
            RecordKind::Fault,
            Change,
        ]);
        for (_, code) in
            spec.rules.iter().zip(0..=u8::MAX).filter(|(rule, _)| spec.rule_note(rule.name).is_some())
        {
            filter = filter.and(RecordKind::Because, code);
        }
        if spec.byzantine.is_some() {
            filter = filter.and(Decide, 0);
        }
        filter
    }

    pub(super) fn is_folded(&self, record: usize) -> bool {
        self.folds.iter().any(|fold| fold.records.contains(&record))
    }

    /// Adds a step and returns its index. Inserts a divider first if the run has been idle for a long time.
    pub(super) fn push_step(&mut self, lane: usize, record: usize, order: StepOrdering) -> usize {
        let (at, event) = (self.trace.records()[record].at(), self.trace.event_of(record));
        let is_after_cut =
            self.diagram.steps.last().is_some_and(|last| last.divider == Some(Divider::Omission))
                || self.diagram.steps.iter().all(|step| step.divider.is_some());

        if at - self.last_step_time >= self.idle_threshold && !is_after_cut {
            let text =
                said!(self.formatter.lang, "+{ms} ms", ms = (at - self.last_step_time).as_ms().round());
            self.push_divider(record, Divider::Omission, text);
        }
        self.last_step_time = at;
        self.diagram.steps.push(SequenceStep { lane, record, event, at, order, ..SequenceStep::default() });
        if order != StepOrdering::Unconstrained {
            self.last_step_by_lane[lane] = Some(self.diagram.steps.len() - 1);
        }
        self.diagram.steps.len() - 1
    }

    fn push_divider(&mut self, record: usize, divider: Divider, text: String) {
        let (at, event) = (self.trace.records()[record].at(), self.trace.event_of(record));
        let colour = if divider == Divider::Omission { SequenceColour::Hue(0) } else { SequenceColour::Bad };
        let (note, divider) = (Some(ColouredText { text, colour }), Some(divider));
        self.diagram.steps.push(SequenceStep { record, event, at, note, divider, ..SequenceStep::default() });
        // A later event cannot extend a step from before the divider.
        self.last_step_by_lane
            .iter_mut()
            .for_each(|last| *last = last.filter(|last| self.diagram.steps[*last].event == event));
    }

    fn on_note(&mut self, record: usize, note: usize) {
        let (anchor @ NoteAnchor { at, send_record }, text) = self.scope.notes[note].clone();
        let target_arrow = send_record.and_then(|_| {
            self.diagram.arrows.iter().position(|target_arrow| target_arrow.send_record == send_record)
        });
        let (event, divider) = (self.trace.event_of(record), Some(Divider::Note(self.diagram.notes.len())));
        self.diagram.notes.push(StoryNote {
            text,
            time: anchor.start_time(self.trace),
            lines: Vec::new(),
            divider_step: self.diagram.steps.len(),
            target_arrow,
        });
        self.diagram.steps.push(SequenceStep {
            record,
            event,
            at,
            divider,
            order: StepOrdering::Unconstrained,
            ..SequenceStep::default()
        });
    }

    /// Returns the last step in a lane if it belongs to `event`.
    pub(super) fn find_step(&self, lane: usize, event: u32) -> Option<usize> {
        self.last_step_by_lane[lane].filter(|last| self.diagram.steps[*last].event == event)
    }

    /// Returns the step for a record in a lane, creating it if necessary. A completed disk write or a node's
    /// message to itself extends the previous step.
    pub(super) fn find_or_push_step(&mut self, lane: usize, record: usize) -> usize {
        let event = self.trace.event_of(record);
        if let Some(step) = self.find_step(lane, event) {
            return step;
        }
        let cause = &self.trace.event(event)[0];
        if cause.kind != RecordKind::Written && (cause.kind != RecordKind::Arrive || cause.peer != cause.node)
        {
            return self.push_step(lane, record, StepOrdering::Global);
        }
        let is_continued = |last: &usize| {
            let step = &self.diagram.steps[*last];
            step.mark.is_none()
                && cause.at() - step.at < self.idle_threshold
                && (!step.has_outgoing_arrow || cause.kind == RecordKind::Arrive)
        };
        match self.last_step_by_lane[lane].filter(is_continued) {
            Some(last) => {
                self.diagram.steps[last].event = event;
                last
            }
            None => self.push_step(lane, record, StepOrdering::WithinLane),
        }
    }

    /// Appends text to the note beside a step, unless the note already contains it.
    pub(super) fn append_note(&mut self, step: usize, text: String, colour: SequenceColour) {
        let (step, comma) = (&mut self.diagram.steps[step], self.formatter.lang.marks().comma);
        match &mut step.note {
            Some(note) if !note.text.split(comma).any(|known| known == text) => {
                note.text = format!("{}{comma}{text}", note.text)
            }
            Some(_) => {}
            None => step.note = Some(ColouredText { text, colour }),
        }
    }

    fn on_tally_end(&mut self, place: usize, round: usize, node: NodeId) {
        let own = &self.rounds.rounds[round];
        let Some(tally) = own.tallies.iter().find(|tally| tally.node == node) else { return };

        if matches!(tally.result, RoundResult::Won | RoundResult::Refused) {
            self.on_tally_result(place, round, node, tally.result);
        }
    }

    fn on_record(&mut self, place: usize, record: &Record) {
        let lang = self.formatter.lang;
        let detail = record.detail();
        if let RecordDetail::Because { rule } = detail {
            self.on_rule(place, record.node, rule);
        } else if let RecordDetail::Role { role, epoch, leads } = detail {
            self.on_role_change(place, record.node, (role, epoch, leads));
        } else if let RecordDetail::Fault { which, opens } = detail {
            let Some(fault) = self.formatter.run.faults().get(which) else { return };
            if !self.is_fault_visible_in_lanes(fault) {
                let is_partition = matches!(fault.kind, FaultKind::Partition { .. });
                let fault = self.formatter.names.apply(&crate::wording::fault::label(
                    &fault.kind,
                    self.roles.len(),
                    lang,
                ));
                let text = match (opens, is_partition) {
                    (true, _) => fault,
                    (false, true) => said!(lang, "the partition heals"),
                    (false, false) => said!(lang, "{fault} ends", fault),
                };
                // Use one divider for all links that fail at the same time.
                let is_again =
                    |last: &SequenceStep| last.divider == Some(Divider::Fault) && last.at == record.at();
                match self
                    .diagram
                    .steps
                    .last_mut()
                    .filter(|last| is_again(last))
                    .and_then(|last| last.note.as_mut())
                {
                    Some(note) if !note.text.ends_with('…') => note.text.push_str(" …"),
                    Some(_) => {}
                    None => self.push_divider(place, Divider::Fault, text),
                }
            }
        } else if let RecordDetail::Change { kind, .. } = record.detail() {
            let text = if kind == crate::sim::ChangeKind::Settings {
                text!("the settings change")
            } else {
                text!("the weights change")
            };
            self.push_divider(place, Divider::Fault, text.get(lang).to_owned());
        } else if matches!(
            record.kind,
            RecordKind::Crash | RecordKind::Pause | RecordKind::Boot | RecordKind::Resume
        ) {
            self.on_health_change(place, record);
        } else {
            self.on_client_record(place, record);
        }
    }

    /// Returns whether a fault is already visible from the crash, pause or lost-message symbols in the lanes, so
    /// that it needs no divider.
    fn is_fault_visible_in_lanes(&self, fault: &Fault) -> bool {
        let FaultKind::Cut { from, .. } = fault.kind else {
            return fault.kind.halts_node() || fault.kind.is_pause();
        };
        let drawn = self
            .rounds
            .messages
            .iter()
            .zip(&self.selection.is_message_drawn)
            .filter(|(_, is_drawn)| **is_drawn);
        let mut cut = drawn
            .map(|(message, _)| message)
            .filter(|message| message.loss_reason(self.trace) == Some(LossReason::Cut));
        cut.any(|message| {
            let at = self.trace.records()[message.end_record.unwrap_or(message.send_record)].at();
            from.contains(message.from) && fault.from <= at && fault.until.is_none_or(|until| at <= until)
        })
    }

    fn on_rule(&mut self, place: usize, node: NodeId, rule: Fact) {
        let (Some(lane), event) = (self.lanes.node_lane(node), self.trace.event_of(place)) else { return };
        let cause = &self.trace.event(event)[0];
        let is_own = self.self_request_event.filter(|(own, _)| *own == event).map(|(_, step)| step);
        let is_message = cause.kind == RecordKind::Arrive && cause.peer != node;
        let known = self.find_step(lane, event);
        // The effects of a hidden message are hidden too.
        if is_own.is_none()
            && known.is_none()
            && (is_message || self.is_folded(place) || self.lanes.has_multiple_nodes(lane))
        {
            return;
        }
        let Some(text) = self.texts.rule_note(node, rule, place) else { return };
        let step = is_own.unwrap_or_else(|| self.find_or_push_step(lane, place));
        let (is_merged, comma) = (self.lanes.has_multiple_nodes(lane), self.formatter.lang.marks().comma);
        let own = &mut self.diagram.steps[step];
        own.is_failure |= self.formatter.spec.rules[usize::from(rule.code)].name == IN_DOUBT_RULE_NAME;
        let mark = if is_own.is_some() { own.own_vote.as_mut() } else { own.mark.as_mut() };
        match mark.filter(|mark| mark.event == event) {
            Some(mark) if is_merged || mark.note.text == text => {}
            Some(mark) if mark.note.text.is_empty() => mark.note.text = text,
            Some(mark) => mark.note.text = format!("{}{comma}{text}", mark.note.text),
            None => {
                let colour = own.incoming_arrows.last().map(|arrow| self.diagram.arrows[*arrow].colour);
                let colour = own.is_failure.then_some(SequenceColour::Bad).or(colour);
                self.append_note(step, text, colour.unwrap_or(SequenceColour::Hue(0)));
            }
        }
    }
}
