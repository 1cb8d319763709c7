//! Selects the main events of a run for a figure, if they are too far apart to fit in one [excerpt](super::excerpts).

use super::steps::BLOCKING_RULE;
use super::window::event_start;
use super::{Diagram, NotePlace, Step};
use crate::model::NodeId;
use crate::rounds::{Message, Part, Rounds};
use crate::sim::{Cluster, Kind, Sieve};
use std::ops::Range;

/// The events that a condensed diagram keeps in addition to faults, roles, violations and the author's notes.
#[derive(Clone)]
pub(crate) struct Outline {
    pub records: Range<usize>,
    /// The trace record index up to which the diagram shows everything. From there on, it shows only the key events.
    pub complete_until: usize,
    /// The send records of the messages to keep after `complete_until`.
    pub messages: Vec<usize>,
    pub events: Vec<u32>,
    /// Whether to save space by omitting idle-time markers and drawing flatter arrows.
    pub is_brief: bool,
}

impl Outline {
    /// Outlines a run up to the point at which nodes block permanently, omitting their unsuccessful inquiries.
    pub(crate) fn of_blocking(run: &dyn Cluster, records: &Range<usize>) -> Option<Self> {
        let (trace, mut blocked) = (run.trace(), Vec::new());
        let rule = run.spec().rules.iter().position(|rule| rule.name == BLOCKING_RULE)? as u8;
        // The trace is read because a diagram may have folded a node's first inquiry.
        for node in NodeId::all(run.rule().nodes()) {
            let role =
                trace.last(0..trace.records().len(), &Sieve::of(&[Kind::Role]).at(node), &mut |_, _| true);
            let since = role.unwrap_or(0).max(records.start).min(records.end);
            let waits = Sieve::of(&[]).and(Kind::Because, rule).at(node);
            blocked.extend(trace.first(since..records.end, &waits, &mut |_, _| true));
        }
        let (first, last) =
            blocked.iter().min().zip(blocked.iter().max()).filter(|_| run.violations().is_empty())?;
        Some(Self {
            records: records.start..trace.records_until(trace.event_of(*last)),
            complete_until: event_start(run, *first),
            messages: Vec::new(),
            events: blocked.iter().map(|record| trace.event_of(*record)).collect(),
            is_brief: true,
        })
    }

    /// Outlines a conflict between two requests with different epochs (such as lock tokens). It keeps the request
    /// that `answer` responds to, the last earlier request from a competitor, and the grants of both epochs.
    pub(crate) fn of_rivals(
        diagram: &Diagram,
        run: &dyn Cluster,
        all: &Rounds,
        answer: &Step,
    ) -> Option<Self> {
        let is_drawn = |own: &&Message| diagram.arrows.iter().any(|arrow| arrow.sent == Some(own.sent));
        let drawn = || all.messages.iter().filter(is_drawn);
        let epoch = |own: &Message| own.fact.args[0];
        let last = drawn().find(|own| own.end == Some(answer.record))?;
        let rival = drawn().rfind(|own| {
            let is_earlier =
                own.end.is_some_and(|end| end < answer.record) && own.loss(run.trace()).is_none();
            is_earlier && own.to == last.to && own.from != last.from && epoch(own) != epoch(last)
        })?;
        let grant = |used: &Message| {
            let mut earlier = drawn().filter(|own| own.part == Part::Grant && own.sent < used.sent);
            earlier.find(|own| own.to == used.from && epoch(own) == epoch(used))
        };
        let asked = |own: &Message| own.request.map_or(own.sent, |request| all.messages[request].sent);
        let mut kept = vec![grant(last)?, grant(rival)?, rival, last];
        kept.extend(drawn().find(|own| own.part == Part::Refusal && asked(own) == last.sent));
        let (start, end) =
            (kept.iter().map(|own| asked(own)).min()?, kept.iter().filter_map(|own| own.end).max()?);
        let trace = run.trace();
        Some(Self {
            records: event_start(run, start)..trace.records_until(trace.event_of(end)),
            complete_until: 0,
            messages: kept.iter().map(|own| own.sent).collect(),
            events: vec![trace.event_of(rival.end?), trace.event_of(answer.record)],
            is_brief: true,
        })
    }

    /// Extends the outline to include the time or message that an author's note refers to.
    pub(crate) fn add_note(&mut self, run: &dyn Cluster, all: &Rounds, note: NotePlace) {
        let record = note.record(run.trace());
        // A reply is only drawn if its request is within the records.
        let request = all.messages.iter().find(|own| Some(own.sent) == note.sent).and_then(|own| own.request);
        let first = request.map(|request| all.messages[request].sent).or(note.sent).unwrap_or(record);
        self.records = self.records.start.min(event_start(run, first))..self.records.end.max(record + 1);
        self.messages.extend(note.sent);
    }

    /// Returns a more detailed outline, which adds the request for each reply and the labels at both ends of each
    /// message.
    pub(crate) fn detailed(&self, run: &dyn Cluster, all: &Rounds) -> Self {
        let mut own = Self { is_brief: false, ..self.clone() };
        for message in all.messages.iter().filter(|message| self.messages.contains(&message.sent)) {
            own.messages.extend(message.request.map(|request| all.messages[request].sent));
            own.events
                .extend(message.end.into_iter().chain([message.sent]).map(|end| run.trace().event_of(end)));
        }
        own
    }
}
