//! Builds the steps of a diagram, in the order of the trace.

use super::fold::{Fold, folds};
use super::headings::Hues;
use super::lanes::Lanes;
use super::selection::Selection;
use super::words::Texts;
use super::{Colour, Diagram, Divider, Note, NotePlace, Order, Scope, Step, StoryNote};
use crate::model::{Fact, NodeId, NodeSet, RequestId, Span, Time, said};
use crate::rounds::{Part, RoundResult, Rounds};
use crate::sim::{Detail, FaultSpec, FaultType, Kind, Loss, Record, Sieve, Trace};
use crate::view::names;
use crate::view::scene::wording::Wording;
use std::collections::BTreeMap;

/// The minimum idle time to omit from the diagram, as a duration and as a multiple of the median message delay. The
/// larger value applies.
const IDLE_MIN: (Span, u64) = (Span::ms(25), 4);
/// The name of the protocol rule that fires when a participant in an atomic commit protocol keeps waiting for the
/// outcome.
pub(super) const BLOCKING_RULE: &str = "InDoubt";

/// An item to add to the diagram. Items for the same record are drawn in the order of these variants.
#[derive(Clone, Copy)]
pub(super) enum Happening {
    /// The end of a collapsed range of repeated rounds, given by its index in `folds`.
    Fold(usize),
    /// A client request arrives. Contains the index of the record in which it was sent.
    Asked(usize),
    /// A message arrives or is lost.
    Ends(usize),
    /// A node finishes counting the votes of a round.
    Closes(usize, NodeId),
    /// Any other record.
    Record,
    Opens(usize),
    Sent(usize),
    /// A violation, by its index.
    Violation(usize),
    /// An author's note, by index.
    Note(usize),
}

pub(super) struct Builder<'a> {
    pub words: &'a Wording<'a>,
    pub trace: &'a Trace,
    pub all: &'a Rounds,
    pub scope: &'a Scope<'a>,
    pub texts: Texts<'a>,
    pub selection: Selection,
    pub lanes: Lanes,
    pub hues: Hues,
    pub out: Diagram,
    folds: Vec<Fold>,
    /// The last step on each lane.
    pub last: Vec<Option<usize>>,
    now: Time,
    idle: Span,
    /// For each message in `rounds`, the index of its arrow in the diagram, if it is drawn. `arrival_steps` and
    /// `merged_receivers` are also indexed by message.
    pub arrows: Vec<Option<usize>>,
    pub arrivals: Vec<Option<usize>>,
    pub alike: Vec<NodeSet>,
    /// For each voting round, the index of its heading in the diagram, if it is drawn.
    pub headings: Vec<Option<usize>>,
    /// The arrows that end at a later record, keyed by that record. These are votes that are counted there, and all
    /// nodes' replies to a client.
    pub waiting: BTreeMap<usize, Vec<usize>>,
    /// The diagram steps at which several arrows of one round end together. The key packs the round, the lane and
    /// the outcome, and the value is the step's index.
    pub shared: BTreeMap<u64, usize>,
    /// The arrow of each client request, keyed by record index.
    pub calls: BTreeMap<usize, usize>,
    /// The requests that have no reply yet, each with the steps of the nodes that have executed it.
    pub pending: Vec<(RequestId, Vec<usize>)>,
    /// The number of rounds that are still collecting votes.
    open: usize,
    has_failed: bool,
    /// The nodes that are down or paused.
    pub stopped: NodeSet,
    pub roles: Vec<Option<(u8, bool)>>,
    /// The event number at which a node handles a request that it sent to itself, and the index of the diagram step
    /// that shows its vote.
    pub own_event: Option<(u32, usize)>,
}

impl<'a> Builder<'a> {
    pub(super) fn new(words: &'a Wording<'a>, all: &'a Rounds, scope: &'a Scope<'a>) -> Self {
        let (run, trace) = (words.run, words.run.trace());
        let mut selection = Selection::of(run, all, scope);
        let omits_retries = scope.omits_resent && selection.omit_resent(run, all, scope);
        let folds = match scope.is_exact {
            true => Vec::new(),
            false => folds(run, all, scope, &mut selection, words.lang),
        };
        let lanes = Lanes::of(words, all, &selection, scope);
        let delays = all.messages.iter().filter(|message| message.from != message.to).take(99);
        let mut delays: Vec<u64> = delays
            .filter_map(|message| {
                Some((trace.records()[message.end?].at() - trace.records()[message.sent].at()).0)
            })
            .collect();
        delays.sort_by_cached_key(|delay| *delay);
        let idle = IDLE_MIN.0.max(Span(IDLE_MIN.1 * delays.get(delays.len() / 2).copied().unwrap_or(0)));
        let is_brief = scope.outline.is_some_and(|outline| outline.is_brief);
        let out = Diagram { omits_retries, is_brief, ..Diagram::default() };
        let (now, waiting, shared, calls, pending, open, has_failed, stopped, own_event) = Default::default();
        Self {
            words,
            trace,
            all,
            scope,
            texts: Texts::new(words, all),
            hues: Hues::new(words, all, lanes.askers),
            last: vec![None; lanes.all.len()],
            arrows: vec![None; all.messages.len()],
            arrivals: vec![None; all.messages.len()],
            alike: vec![NodeSet::EMPTY; all.messages.len()],
            headings: vec![None; all.rounds.len()],
            roles: vec![None; run.rule().nodes()],
            selection,
            lanes,
            folds,
            idle,
            out,
            now,
            waiting,
            shared,
            calls,
            pending,
            open,
            has_failed,
            stopped,
            own_event,
        }
    }

    pub(super) fn build(mut self) -> Diagram {
        self.merge_alike();
        self.begin_bands();
        for (place, happening) in self.happenings() {
            let record = &self.trace.records()[place];
            match happening {
                Happening::Fold(fold) => self.divide(place, Divider::Cut, self.folds[fold].text.clone()),
                Happening::Asked(call) => self.on_asked(place, call),
                Happening::Ends(message) => self.on_end(place, message),
                Happening::Closes(round, node) => self.on_close(place, round, node),
                Happening::Record => self.on_record(place, record),
                Happening::Opens(round) => {
                    self.on_open(place, round);
                    self.open += usize::from(self.all.rounds[round].tally().is_some());
                }
                Happening::Sent(message) => self.on_sent(place, message),
                Happening::Note(note) => self.on_note(place, note),
                Happening::Violation(violation) => {
                    let property = self.words.run.violations()[violation].property.name.get(self.words.lang);
                    self.divide(
                        place,
                        Divider::Violation,
                        said!(self.words.lang, "violated: {property}", property),
                    );
                }
            }
        }
        self.out.lanes = std::mem::take(&mut self.lanes.all);
        self.out.omit_repeated_reasons();
        self.out.choose_sides();
        self.out.name_rivals(self.words.lang.marks().colon);
        self.out
    }

    fn happenings(&mut self) -> Vec<(usize, Happening)> {
        let (records, spec) = (&self.scope.records, self.words.spec);
        let mut all: Vec<(usize, u64, Happening)> = Vec::new();
        all.extend(
            self.folds.iter().enumerate().map(|(fold, own)| (own.records.end, 0, Happening::Fold(fold))),
        );
        for (place, message) in
            self.all.messages.iter().enumerate().filter(|(place, _)| self.selection.messages[*place])
        {
            all.push((message.sent, 6, Happening::Sent(place)));
            all.extend(message.end.map(|end| (end, 2, Happening::Ends(place))));
        }
        for (place, round) in
            self.all.rounds.iter().enumerate().filter(|(place, _)| self.selection.rounds[*place])
        {
            // Place the heading at the first request, which may be sent long after the rule that opens the round.
            let requests = round.messages.iter().filter(|message| self.selection.messages[**message]);
            let requests = requests
                .map(|message| &self.all.messages[*message])
                .filter(|message| message.part == Part::Request);
            let first = requests.map(|message| message.sent).min();
            let start = match first {
                Some(first) if round.start < records.start || round.is_all_to_all() => first,
                Some(_) | None => round.start.max(records.start),
            };
            all.push((start, 5, Happening::Opens(place)));
            let ends = round.tallies.iter().filter_map(|tally| Some((tally.end?, tally.node)));
            all.extend(
                ends.filter(|(end, _)| *end >= start)
                    .map(|(end, node)| (end, 3, Happening::Closes(place, node))),
            );
        }
        use Kind::{Boot, Call, Change, Crash, Decide, Pause, Resume, Return, Role, Unheard};
        let mut sieve =
            Sieve::of(&[Call, Return, Unheard, Boot, Crash, Pause, Resume, Role, Kind::Fault, Change]);
        for (_, code) in spec.rules.iter().zip(0..=u8::MAX).filter(|(rule, _)| spec.note(rule.name).is_some())
        {
            sieve = sieve.and(Kind::Because, code);
        }
        if spec.byzantine.is_some() {
            sieve = sieve.and(Decide, 0);
        }
        let (mut last_asked, mut omitted) = (vec![0; self.roles.len()], Vec::new());
        self.trace.first(records.clone(), &sieve, &mut |place, record| {
            let is_of_client = matches!(record.kind, Call | Return | Unheard);
            let is_minor = self.scope.outline.is_some_and(|own| {
                place >= own.complete_until
                    && (is_of_client
                        || record.kind == Kind::Because && !own.events.contains(&self.trace.event_of(place)))
            });
            if !is_minor && (!is_of_client || !self.is_folded(place)) {
                let arrival =
                    (record.kind == Call).then(|| self.arrival_of(place, &mut last_asked)).flatten();
                if let Some(event) = arrival.and_then(|arrival| self.fruitless_retry(record, arrival)) {
                    omitted.push(event);
                    return false;
                } else if record.kind == Kind::Because && omitted.contains(&self.trace.event_of(place)) {
                    return false;
                }
                all.push((place, 4, Happening::Record));
                all.extend(
                    arrival.map(|arrival| {
                        (arrival, if arrival == place { 5 } else { 1 }, Happening::Asked(place))
                    }),
                );
            }
            false
        });
        for (place, violation) in self.words.run.violations().iter().enumerate() {
            let last = self.trace.records_until(violation.event).saturating_sub(1);
            all.extend(records.contains(&last).then_some((last, 7, Happening::Violation(place))));
        }
        for (note, (place, _)) in self.scope.notes.iter().enumerate() {
            let record = place.record(self.trace);
            all.extend((place.sent.unwrap_or(record) >= records.start).then_some((
                record,
                7,
                Happening::Note(note),
            )));
        }
        // The rounds may have been read beyond the end of the diagram.
        all.retain(|(record, ..)| *record < records.end);
        self.out.omits_retries |= !omitted.is_empty();
        all.sort_by_cached_key(|(record, rank, _)| (*record as u64) << 3 | rank);
        all.into_iter().map(|(record, _, happening)| (record, happening)).collect()
    }

    pub(super) fn is_folded(&self, record: usize) -> bool {
        self.folds.iter().any(|fold| fold.records.contains(&record))
    }

    /// Adds a step and returns its index. Inserts a divider first if the run has been idle for a long time.
    pub(super) fn push(&mut self, lane: usize, record: usize, order: Order) -> usize {
        let (at, event) = (self.trace.records()[record].at(), self.trace.event_of(record));
        let is_after_cut = self.out.steps.last().is_some_and(|last| last.divider == Some(Divider::Cut))
            || self.out.steps.iter().all(|step| step.divider.is_some());
        let is_quiet = order == Order::All && self.open == 0 && !self.has_failed && self.pending.is_empty();
        if at - self.now >= self.idle && !is_after_cut && !self.out.is_brief {
            let text = said!(self.words.lang, "+{ms} ms", ms = (at - self.now).as_ms().round());
            self.divide(record, Divider::Cut, text);
        }
        self.now = at;
        self.out.steps.push(Step { lane, record, event, at, order, is_quiet, ..Step::default() });
        if order != Order::Free {
            self.last[lane] = Some(self.out.steps.len() - 1);
        }
        self.out.steps.len() - 1
    }

    fn divide(&mut self, record: usize, divider: Divider, text: String) {
        let (at, event) = (self.trace.records()[record].at(), self.trace.event_of(record));
        let colour = if divider == Divider::Cut { Colour::Hue(0) } else { Colour::Bad };
        let (note, divider) = (Some(Note { text, colour }), Some(divider));
        self.out.steps.push(Step { record, event, at, note, divider, ..Step::default() });
        // A later event cannot extend a step from before the divider.
        self.last
            .iter_mut()
            .for_each(|last| *last = last.filter(|last| self.out.steps[*last].event == event));
    }

    fn on_note(&mut self, record: usize, note: usize) {
        let (NotePlace { at, sent }, text) = self.scope.notes[note].clone();
        let arrow = sent.and_then(|_| self.out.arrows.iter().position(|arrow| arrow.sent == sent));
        let (event, divider) = (self.trace.event_of(record), Some(Divider::Note(self.out.notes.len())));
        self.out.notes.push(StoryNote { lines: vec![text], step: self.out.steps.len(), arrow });
        self.out.steps.push(Step { record, event, at, divider, order: Order::Free, ..Step::default() });
    }

    /// Returns the last step in a lane if it belongs to `event`.
    pub(super) fn step_of(&self, lane: usize, event: u32) -> Option<usize> {
        self.last[lane].filter(|last| self.out.steps[*last].event == event)
    }

    /// Returns the step for a record in a lane, creating it if necessary. A completed disk write or a node's
    /// message to itself extends the previous step.
    pub(super) fn step(&mut self, lane: usize, record: usize) -> usize {
        let event = self.trace.event_of(record);
        if let Some(step) = self.step_of(lane, event) {
            return step;
        }
        let cause = &self.trace.event(event)[0];
        if cause.kind != Kind::Written && (cause.kind != Kind::Arrive || cause.peer != cause.node) {
            return self.push(lane, record, Order::All);
        }
        let is_continued = |last: &usize| {
            let step = &self.out.steps[*last];
            step.mark.is_none()
                && cause.at() - step.at < self.idle
                && (!step.sends || cause.kind == Kind::Arrive)
        };
        match self.last[lane].filter(is_continued) {
            Some(last) => {
                self.out.steps[last].event = event;
                last
            }
            None => self.push(lane, record, Order::Lane),
        }
    }

    /// Appends text to the note beside a step, unless the note already contains it.
    pub(super) fn note(&mut self, step: usize, text: String, colour: Colour) {
        let (step, comma) = (&mut self.out.steps[step], self.words.lang.marks().comma);
        match &mut step.note {
            Some(note) if !note.text.split(comma).any(|known| known == text) => {
                note.text = format!("{}{comma}{text}", note.text)
            }
            Some(_) => {}
            None => step.note = Some(Note { text, colour }),
        }
    }

    fn on_close(&mut self, place: usize, round: usize, node: NodeId) {
        let own = &self.all.rounds[round];
        let Some(tally) = own.tallies.iter().find(|tally| tally.node == node) else { return };
        if own.tally().is_some_and(|first| first.node == node) {
            (self.open, self.has_failed) = (self.open.saturating_sub(1), tally.result != RoundResult::Won);
        }
        if matches!(tally.result, RoundResult::Won | RoundResult::Refused) {
            self.on_result(place, round, node, tally.result);
        }
    }

    fn on_record(&mut self, place: usize, record: &Record) {
        let lang = self.words.lang;
        let detail = record.detail();
        if let Detail::Because { rule } = detail {
            self.on_rule(place, record.node, rule);
        } else if let Detail::Role { role, epoch, leads } = detail {
            self.on_role(place, record.node, (role, epoch, leads));
        } else if let Detail::Fault { which, opens } = detail {
            let Some(fault) = self.words.run.faults().get(which) else { return };
            if !self.is_shown_by_marks(fault) {
                let is_partition = matches!(fault.kind, FaultType::Partition { .. });
                let fault = self.words.names.apply(&names::fault_label(&fault.kind, self.roles.len(), lang));
                let text = match (opens, is_partition) {
                    (true, _) => fault,
                    (false, true) => said!(lang, "the partition heals"),
                    (false, false) => said!(lang, "{fault} ends", fault),
                };
                // Use one divider for all links that fail at the same time.
                let is_again = |last: &Step| last.divider == Some(Divider::Fault) && last.at == record.at();
                match self
                    .out
                    .steps
                    .last_mut()
                    .filter(|last| is_again(last))
                    .and_then(|last| last.note.as_mut())
                {
                    Some(note) if !note.text.ends_with('…') => note.text.push_str(" …"),
                    Some(_) => {}
                    None => self.divide(place, Divider::Fault, text),
                }
            }
        } else if record.kind == Kind::Change {
            self.divide(place, Divider::Fault, said!(lang, "the weights change"));
        } else if matches!(record.kind, Kind::Crash | Kind::Pause | Kind::Boot | Kind::Resume) {
            self.on_health(place, record);
        } else {
            self.on_client_record(place, record);
        }
    }

    /// Returns whether a fault is already visible from the crash, pause or lost-message symbols in the lanes, so
    /// that it needs no divider.
    fn is_shown_by_marks(&self, fault: &FaultSpec) -> bool {
        let FaultType::Cut { from, .. } = fault.kind else {
            return fault.kind.halts_node() || fault.kind.is_pause();
        };
        let drawn = self.all.messages.iter().zip(&self.selection.messages).filter(|(_, is_drawn)| **is_drawn);
        let mut cut =
            drawn.map(|(message, _)| message).filter(|message| message.loss(self.trace) == Some(Loss::Cut));
        cut.any(|message| {
            let at = self.trace.records()[message.end.unwrap_or(message.sent)].at();
            from.contains(message.from) && fault.from <= at && fault.until.is_none_or(|until| at <= until)
        })
    }

    fn on_rule(&mut self, place: usize, node: NodeId, rule: Fact) {
        let (Some(lane), event) = (self.lanes.of_node(node), self.trace.event_of(place)) else { return };
        let cause = &self.trace.event(event)[0];
        let is_own = self.own_event.filter(|(own, _)| *own == event).map(|(_, step)| step);
        let is_message = cause.kind == Kind::Arrive && cause.peer != node;
        let known = self.step_of(lane, event);
        // The effects of a hidden message are hidden too.
        if is_own.is_none()
            && known.is_none()
            && (is_message || self.is_folded(place) || self.lanes.is_merged(lane))
        {
            return;
        }
        let Some(text) = self.texts.note(node, rule, place) else { return };
        let step = is_own.unwrap_or_else(|| self.step(lane, place));
        let (is_merged, comma) = (self.lanes.is_merged(lane), self.words.lang.marks().comma);
        let own = &mut self.out.steps[step];
        own.is_blocked |= self.words.spec.rules[usize::from(rule.code)].name == BLOCKING_RULE;
        let mark = if is_own.is_some() { own.own_vote.as_mut() } else { own.mark.as_mut() };
        match mark.filter(|mark| mark.event == event) {
            Some(mark) if is_merged || mark.note.text == text => {}
            Some(mark) if mark.note.text.is_empty() => mark.note.text = text,
            Some(mark) => mark.note.text = format!("{}{comma}{text}", mark.note.text),
            None => {
                let colour = own.inbound.last().map(|arrow| self.out.arrows[*arrow].colour);
                let colour = own.is_blocked.then_some(Colour::Bad).or(colour);
                self.note(step, text, colour.unwrap_or(Colour::Hue(0)));
            }
        }
    }
}
