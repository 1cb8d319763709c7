//! Anchors attach a story step to a time, a message or a weight change, none of which a claim can express.

use super::placement::StoryPosition;
use super::{ReaderTask, StoryStep};
use crate::model::{MessageTone, NodeId, Op, Outcome, Span, Spec, Time};
use crate::scenario::claims::claim::EventPatternForm;
use crate::scenario::format::form::*;
use crate::scenario::format::manual_action::MessageKindForm;
use crate::scenario::format::reader::format_ms;
use crate::scenario::{CHANGES_MAX, FoundInput};
use crate::sim::{Frame, MessageName, Record, RecordDetail, RecordFilter, RecordKind, SimulatedRun};

/// A point in a run that a claim cannot express.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Anchor {
    /// A fixed time.
    At(Time),
    /// A message in flight.
    Message {
        /// The message's type, as in [`MessageName::kind`].
        kind: u8,
        /// The sender. `None` matches any node.
        from: Option<NodeId>,
        /// The receiver. `None` matches any node.
        to: Option<NodeId>,
        /// Messages that are sent before this time are ignored.
        after: Time,
    },
    /// The change of weights with this number, counted from 1.
    WeightChange(u8),
}

impl StoryStep {
    /// Returns whether the story step is tied to a time, message or weight change, and may therefore fall between
    /// two events.
    pub(crate) fn is_anchored(&self) -> bool {
        self.trigger.is_some_and(|trigger| trigger.when.anchor().is_some())
    }

    /// Returns the in-flight message in `frame` that this step is anchored to.
    pub(crate) fn anchored_message(&self, frame: &Frame) -> Option<MessageName> {
        let anchor = self.trigger.filter(|trigger| !trigger.before)?.when.anchor()?;
        Some(frame.flights.iter().find(|flight| anchor.matches(flight.name(), flight.sent))?.name())
    }
}

impl Scenario {
    /// Positions a story step as a standalone note, regardless of where the other steps fall in this run. Returns
    /// its time and, for a message anchor, the index of the send record. The time of a message is its arrival time.
    pub(crate) fn locate_note(&self, step: usize, run: &dyn SimulatedRun) -> Option<(Time, Option<usize>)> {
        let (story_step, earlier, trace) = (&self.story[step], &self.story[..step], run.trace());
        let anchor =
            story_step.trigger.filter(|_| matches!(story_step.task, ReaderTask::Listen))?.when.anchor()?;
        if let Anchor::At(at) = anchor {
            return (at <= run.computed()).then_some((at, None));
        }
        // As in a story, the message must follow the last time anchor, and a repeated trigger selects the next message.
        let (mut since, mut repeats) = (self.start, 0);
        for other in earlier {
            match other.trigger.and_then(|trigger| trigger.when.anchor()) {
                Some(Anchor::At(at)) => (since, repeats) = (at, 0),
                _ => repeats += usize::from(other.trigger == story_step.trigger),
            }
        }
        let mut found = trace.of_kind(RecordKind::Send).filter_map(|(place, record)| {
            let RecordDetail::Send { takes, .. } = record.detail() else { return None };
            let is_heartbeat =
                run.spec().messages.get(usize::from(record.sends()?.code))?.tone == MessageTone::Routine;
            let is_meant = anchor.matches(trace.message(record, run.spec())?, record.at());
            (is_meant && !is_heartbeat && record.at() + takes >= since)
                .then(|| (record.at() + takes, Some(place)))
        });
        found.nth(repeats)
    }
}

impl Anchor {
    fn matches(self, name: MessageName, sent: Time) -> bool {
        let Self::Message { kind, from, to, after } = self else { return false };
        (kind, from.unwrap_or(name.from), to.unwrap_or(name.to)) == (name.kind, name.from, name.to)
            && name.from != name.to
            && sent >= after
    }

    /// Finds the anchor in a run, or the point just `before` it, no earlier than the previous step at `last`.
    /// `is_repeated` is true if the previous step has the same trigger.
    pub(in crate::scenario) fn find(
        self,
        before: bool,
        is_repeated: bool,
        last: StoryPosition,
        run: &dyn SimulatedRun,
    ) -> Option<StoryPosition> {
        let trace = run.trace();
        let at_time = |at| StoryPosition { at, event: trace.events_until(at) };
        let found = match self {
            Self::At(at) => at_time(Time(at.0.saturating_sub(before.into()))),
            Self::Message { .. } => {
                // A message that is already in flight counts, unless the last step has shown it.
                let first = if before || is_repeated { trace.records_until(last.event) } else { 0 };
                let mut found = None;
                trace.first(
                    first..usize::MAX,
                    &RecordFilter::of(&[RecordKind::Send]),
                    &mut |place, record| {
                        if trace
                            .message(record, run.spec())
                            .is_some_and(|name| self.matches(name, record.at()))
                        {
                            found = match before {
                                true => Some(position_of_record(place, run).before(run)),
                                false => mid_flight_position(place, last, run),
                            };
                        }
                        found.is_some()
                    },
                );
                found?
            }
            Self::WeightChange(number) => {
                let index = number.checked_sub(1)?;
                let op = Op::Reweigh { to: index };
                let mut begins = |_, record: &Record| {
                    matches!(record.detail(), RecordDetail::Change { which, kind } if which == usize::from(index) && kind != crate::sim::ChangeKind::Settings)
                        || matches!(record.detail(), RecordDetail::Call { command, .. } if command.op == op)
                };
                let place = trace.first(
                    0..usize::MAX,
                    &RecordFilter::of(&[RecordKind::Change, RecordKind::Call]),
                    &mut begins,
                )?;
                if before {
                    position_of_record(place, run).before(run)
                } else if trace.records()[place].kind == RecordKind::Change {
                    position_of_record(place, run)
                } else {
                    let request =
                        run.history().operations().iter().find(|request| request.command.op == op)?;
                    at_time(request.returned.filter(|(.., outcome)| *outcome == Outcome::Done)?.0)
                }
            }
        };
        (last.event <= found.event && (last.at..=run.computed()).contains(&found.at)).then_some(found)
    }

    /// Describes the time, message or weight change that a story step waits for, as in "the run reaches 900 ms".
    pub(in crate::scenario) fn describe(self, spec: &Spec) -> LocalizedText {
        match self {
            Self::At(at) => words!("the run reaches {at} ms", at = format_ms(Span(at.0))),
            Self::Message { kind, from, to, after } => {
                let kind = spec.messages.get(usize::from(kind)).map_or("?", |word| word.name);
                let sent = match (from, to) {
                    (Some(from), Some(to)) => words!("{from} sends {kind} to {to}", from, kind, to),
                    (Some(from), None) => words!("{from} sends {kind}", from, kind),
                    (None, Some(to)) => words!("a node sends {kind} to {to}", kind, to),
                    (None, None) => words!("a node sends {kind}", kind),
                };
                match after.0 {
                    0 => sent,
                    us => words!("{sent} at or after {at} ms", sent, at = format_ms(Span(us))),
                }
            }
            Self::WeightChange(number) => words!("weight change {number} takes effect", number),
        }
    }

    /// Explains why the anchor was not found after the time `last`, if the scenario alone shows the reason.
    pub(in crate::scenario) fn why_missing(
        self,
        last: Time,
        run: &dyn SimulatedRun,
    ) -> Option<LocalizedText> {
        let [end, previous] = [run.end(), last].map(|at| format_ms(Span(at.0)));
        match self {
            Self::At(at) if at > run.end() => Some(words!("the run ends at {end} ms", end)),
            Self::At(at) if at <= last => Some(words!("the story is already at {previous} ms", previous)),
            Self::WeightChange(number) if usize::from(number) > run.plan().changes.len() => {
                Some(words!("`changes` has no such entry"))
            }
            Self::At(_) | Self::WeightChange(_) | Self::Message { .. } => None,
        }
    }
}

fn position_of_record(place: usize, run: &dyn SimulatedRun) -> StoryPosition {
    StoryPosition { at: run.trace().records()[place].at(), event: run.trace().event_of(place) }
}

/// Returns the midpoint of the flight of the message sent at record `place`, or `last` if that is later. Returns
/// `None` if the message is no longer in flight at `last`.
fn mid_flight_position(place: usize, last: StoryPosition, run: &dyn SimulatedRun) -> Option<StoryPosition> {
    let trace = run.trace();
    let record = &trace.records()[place];
    let RecordDetail::Send { takes, .. } = record.detail() else { return None };
    let due = Some(record.at() + takes).filter(|due| *due >= last.at)?;
    // A message that is dropped or delivered manually ends before it is due.
    let mut is_end = |_, other: &Record| matches!(other.detail(), RecordDetail::Arrive { sent } | RecordDetail::Vanish { sent, .. } if sent == place);
    let end = trace.first(
        place..trace.after(due),
        &RecordFilter::of(&[RecordKind::Arrive, RecordKind::Vanish]),
        &mut is_end,
    );
    let end = end.map_or(StoryPosition { at: due, event: u32::MAX }, |end| position_of_record(end, run));
    let at = Time(record.at().0.midpoint(end.at.0)).min(run.end()).max(last.at);
    let event = trace.events_until(at).min(end.event - 1).max(trace.event_of(place));
    (end.event > last.event).then_some(StoryPosition { at, event })
}

variants! {
    /// Places a story step at a time, a message or a change of weights.
    pub(in crate::scenario) struct AnchorForm: Anchor as "anchor", |run|
    [Anchor::At(at)] => {
        /// Shows the step at this time, even if nothing happens then.
        at: TIME_FORM;
    }
    [Anchor::Message { kind: message, from, to, after }] => {
        /// Shows the step while a message of this type is in flight.
        message: MessageKindForm;
        /// The sender. Defaults to any node.
        from: NodeForm.optional();
        /// The receiver. Defaults to any node.
        to: NodeForm.optional(), wrong if to.is_some() && to == from => words!("a node other than `from`");
        /// Ignores messages that are sent before this time.
        after: TIME_FORM.or(Time(0));
    }
    [Anchor::WeightChange(change)] => {
        /// Shows the step when this change of weights, counted from 1 in `changes`, has taken effect.
        change: IntegerForm(1, CHANGES_MAX as u8);
    }
}

/// Parses a story step's trigger as a time, message or weight change, after parsing it as a claim has failed with
/// `error`.
pub(in crate::scenario) fn read(
    place: &JsonCursor<'_>,
    run: &Scenario,
    mut error: InputError,
) -> Result<Anchor, InputError> {
    let has = |tags: &[&str]| {
        tags.iter().any(|tag| place.value().is_some_and(|trigger| trigger.get(tag).is_some()))
    };
    if has(EventPatternForm::TAGS) {
        return Err(error);
    }
    if has(AnchorForm::TAGS) {
        return AnchorForm.read(place, run);
    }
    error.expected = match error.found == FoundInput::UnknownField {
        true => LocalizedText::each(|lang| {
            ["`at`", "`message`", "`change`", error.expected.get(lang)].join(lang.marks().list)
        }),
        false => words!("a claim, or an object with `at`, `message` or `change`"),
    };
    Err(error)
}
