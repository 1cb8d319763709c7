//! Selects the main events of a run for a figure, if they are too far apart to fit in one [excerpt](super::excerpts).

use super::steps::IN_DOUBT_RULE_NAME;
use super::window::event_start;
use super::{Diagram, NoteAnchor, SequenceStep};
use crate::model::NodeId;
use crate::rounds::{MessageRole, RoundMessage, Rounds};
use crate::sim::{RecordFilter, RecordKind, SimulatedRun};
use std::ops::Range;

/// The events that a condensed diagram keeps in addition to faults, roles, violations and the author's notes.
#[derive(Clone)]
pub(crate) struct Outline {
    pub records: Range<usize>,
    /// The trace record index up to which the diagram shows everything. From there on, it shows only the key events.
    pub first_condensed_record: usize,
    /// The send records of the messages to keep after `first_condensed_record`.
    pub kept_messages: Vec<usize>,
    pub labelled_events: Vec<u32>,
    /// Whether to save space by omitting idle-time markers and drawing flatter arrows.
    pub is_brief: bool,
}

impl Outline {
    /// Outlines a run up to the point at which nodes block permanently, omitting their unsuccessful inquiries.
    pub(crate) fn from_blocked_run(run: &dyn SimulatedRun, records: &Range<usize>) -> Option<Self> {
        let (trace, mut blocked) = (run.trace(), Vec::new());
        let rule = run.spec().rules.iter().position(|rule| rule.name == IN_DOUBT_RULE_NAME)? as u8;
        // The trace is read because a diagram may have folded a node's first inquiry.
        for node in NodeId::all(run.rule().nodes()) {
            let role = trace.last(
                0..trace.records().len(),
                &RecordFilter::of(&[RecordKind::Role]).at(node),
                &mut |_, _| true,
            );
            let since = role.unwrap_or(0).max(records.start).min(records.end);
            let waits = RecordFilter::of(&[]).and(RecordKind::Because, rule).at(node);
            blocked.extend(trace.first(since..records.end, &waits, &mut |_, _| true));
        }
        let (first, last) =
            blocked.iter().min().zip(blocked.iter().max()).filter(|_| run.violations().is_empty())?;
        Some(Self {
            records: records.start..trace.records_until(trace.event_of(*last)),
            first_condensed_record: event_start(run, *first),
            kept_messages: Vec::new(),
            labelled_events: blocked.iter().map(|record| trace.event_of(*record)).collect(),
            is_brief: true,
        })
    }

    /// Outlines a conflict between two requests with different epochs (such as lock tokens). It keeps the request
    /// that `answer` responds to, the last earlier request from a competitor, and the grants of both epochs.
    pub(crate) fn from_competing_requests(
        diagram: &Diagram,
        run: &dyn SimulatedRun,
        all: &Rounds,
        answer: &SequenceStep,
    ) -> Option<Self> {
        let is_drawn = |own: &&RoundMessage| {
            diagram.arrows.iter().any(|arrow| arrow.send_record == Some(own.send_record))
        };
        let drawn = || all.messages.iter().filter(is_drawn);
        let epoch = |own: &RoundMessage| own.contents.args[0];
        let last = drawn().find(|own| own.end_record == Some(answer.record))?;
        let rival = drawn().rfind(|own| {
            let is_earlier = own.end_record.is_some_and(|end| end < answer.record)
                && own.loss_reason(run.trace()).is_none();
            is_earlier && own.to == last.to && own.from != last.from && epoch(own) != epoch(last)
        })?;
        let grant = |used: &RoundMessage| {
            let mut earlier =
                drawn().filter(|own| own.role == MessageRole::Grant && own.send_record < used.send_record);
            earlier.find(|own| own.to == used.from && epoch(own) == epoch(used))
        };
        let asked = |own: &RoundMessage| {
            own.request.map_or(own.send_record, |request| all.messages[request].send_record)
        };
        let mut kept = vec![grant(last)?, grant(rival)?, rival, last];
        kept.extend(drawn().find(|own| own.role == MessageRole::Refusal && asked(own) == last.send_record));
        let (start, end) =
            (kept.iter().map(|own| asked(own)).min()?, kept.iter().filter_map(|own| own.end_record).max()?);
        let trace = run.trace();
        Some(Self {
            records: event_start(run, start)..trace.records_until(trace.event_of(end)),
            first_condensed_record: 0,
            kept_messages: kept.iter().map(|own| own.send_record).collect(),
            labelled_events: vec![trace.event_of(rival.end_record?), trace.event_of(answer.record)],
            is_brief: true,
        })
    }

    /// Extends the outline to include the time or message that an author's note refers to.
    pub(crate) fn add_note(&mut self, run: &dyn SimulatedRun, all: &Rounds, note: NoteAnchor) {
        let record = note.preceding_record(run.trace());
        // A reply is only drawn if its request is within the records.
        let request = all
            .messages
            .iter()
            .find(|own| Some(own.send_record) == note.send_record)
            .and_then(|own| own.request);
        let first =
            request.map(|request| all.messages[request].send_record).or(note.send_record).unwrap_or(record);
        self.records = self.records.start.min(event_start(run, first))..self.records.end.max(record + 1);
        self.kept_messages.extend(note.send_record);
    }

    /// Returns a more detailed outline, which adds the request for each reply and the labels at both ends of each
    /// message.
    pub(crate) fn detailed(&self, run: &dyn SimulatedRun, all: &Rounds) -> Self {
        let mut own = Self { is_brief: false, ..self.clone() };
        for message in all.messages.iter().filter(|message| self.kept_messages.contains(&message.send_record))
        {
            own.kept_messages.extend(message.request.map(|request| all.messages[request].send_record));
            own.labelled_events.extend(
                message
                    .end_record
                    .into_iter()
                    .chain([message.send_record])
                    .map(|end| run.trace().event_of(end)),
            );
        }
        own
    }
}
