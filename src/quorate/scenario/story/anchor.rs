//! Anchors attach a story step to a time, a message or a weight change, none of which a claim can express.
//!
//! [`StoryTrigger`](super::StoryTrigger) and [`EventPattern`] are released types that cannot be extended. An anchor
//! is therefore stored as a claim about a reserved fault number that no scenario file can use. Only this file knows
//! that encoding.

use super::told::Told;
use super::{Beat, Task};
use crate::model::{NodeId, Op, Outcome, Span, Spec, Time, Tone};
use crate::scenario::claims::claim::{ClaimForm, Counted};
use crate::scenario::format::document::needed;
use crate::scenario::format::form::*;
use crate::scenario::format::hand::MessageKind;
use crate::scenario::format::reader::ms_text;
use crate::scenario::{CHANGES_MAX, Claim, Faults, Found, What};
use crate::sim::{Cluster, Detail, Frame, Kind, MessageName, Record, Sieve};

/// The point in a run at which a story step is shown.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(in crate::scenario) enum Anchor {
    /// A fixed time.
    At(Time),
    /// A message in flight that was sent no earlier than `after`. `None` matches any node.
    Message { kind: u8, from: Option<NodeId>, to: Option<NodeId>, after: Time },
    /// The change of weights with this number, counted from 1.
    Change(u8),
}

// These tags are stored in the highest byte of the fault number.
const AT: u8 = 1;
const MESSAGE: u8 = 2;
const CHANGE: u8 = 3;
const ANY_NODE: u8 = u8::MAX;

impl From<Anchor> for Claim {
    fn from(anchor: Anchor) -> Self {
        let byte = |node: Option<NodeId>| node.map_or(ANY_NODE, |node| node.0);
        let (bytes, from) = match anchor {
            Anchor::At(at) => ([AT, 0, 0, 0], at),
            Anchor::Message { kind, from, to, after } => ([MESSAGE, kind, byte(from), byte(to)], after),
            Anchor::Change(number) => ([CHANGE, number, 0, 0], Time(0)),
        };
        Self { from, ..Self::once(What::Fault { which: Faults::Nth(u32::from_be_bytes(bytes)), node: None }) }
    }
}

impl Claim {
    /// Decodes the story anchor (a time, message or weight change) that this claim encodes. Returns `None` for an
    /// ordinary claim.
    pub(in crate::scenario) fn anchor(&self) -> Option<Anchor> {
        let What::Fault { which: Faults::Nth(number), .. } = self.what else { return None };
        let node = |byte| (byte != ANY_NODE).then_some(NodeId(byte));
        match number.to_be_bytes() {
            [AT, ..] => Some(Anchor::At(self.from)),
            [MESSAGE, kind, from, to] => {
                Some(Anchor::Message { kind, from: node(from), to: node(to), after: self.from })
            }
            [CHANGE, number, ..] => Some(Anchor::Change(number)),
            _ => None,
        }
    }
}

impl Beat {
    /// Returns whether the story step is tied to a time, message or weight change, and may therefore fall between
    /// two events.
    pub(crate) fn is_anchored(&self) -> bool {
        self.cue.is_some_and(|cue| cue.when.anchor().is_some())
    }

    /// Returns the in-flight message in `frame` that this step is anchored to.
    pub(crate) fn message(&self, frame: &Frame) -> Option<MessageName> {
        let anchor = self.cue.filter(|cue| !cue.before)?.when.anchor()?;
        Some(frame.flights.iter().find(|flight| anchor.matches(flight.name(), flight.sent))?.name())
    }
}

impl Scenario {
    /// Positions a story step as a standalone note, regardless of where the other steps fall in this run. Returns
    /// its time and, for a message anchor, the index of the send record. The time of a message is its arrival time.
    pub(crate) fn place_of_note(&self, step: usize, run: &dyn Cluster) -> Option<(Time, Option<usize>)> {
        let (beat, earlier, trace) = (&self.story[step], &self.story[..step], run.trace());
        let anchor = beat.cue.filter(|_| matches!(beat.task, Task::Listen))?.when.anchor()?;
        if let Anchor::At(at) = anchor {
            return (at <= run.computed()).then_some((at, None));
        }
        // As in a story, the message must follow the last time anchor, and a repeated trigger selects the next message.
        let (mut since, mut repeats) = (self.start, 0);
        for other in earlier {
            match other.cue.and_then(|cue| cue.when.anchor()) {
                Some(Anchor::At(at)) => (since, repeats) = (at, 0),
                _ => repeats += usize::from(other.cue == beat.cue),
            }
        }
        let mut found = trace.of_kind(Kind::Send).filter_map(|(place, record)| {
            let Detail::Send { takes, .. } = record.detail() else { return None };
            let is_heartbeat =
                run.spec().messages.get(usize::from(record.sends()?.code))?.tone == Tone::Routine;
            let is_meant = anchor.matches(trace.message(record, run.spec())?, record.at());
            (is_meant && !is_heartbeat && record.at() + takes >= since)
                .then(|| (record.at() + takes, Some(place)))
        });
        found.nth(repeats)
    }
}

impl Anchor {
    /// Returns whether the anchor's nodes exist in a cluster of this size.
    pub(in crate::scenario) fn fits(self, nodes: usize) -> bool {
        let Self::Message { from, to, .. } = self else { return true };
        from.max(to).is_none_or(|node| node.index() < nodes)
    }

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
        last: Told,
        run: &dyn Cluster,
    ) -> Option<Told> {
        let trace = run.trace();
        let at_time = |at| Told { at, event: trace.events_until(at) };
        let found = match self {
            Self::At(at) => at_time(Time(at.0.saturating_sub(before.into()))),
            Self::Message { .. } => {
                // A message that is already in flight counts, unless the last step has shown it.
                let first = if before || is_repeated { trace.records_until(last.event) } else { 0 };
                let mut found = None;
                trace.first(first..usize::MAX, &Sieve::of(&[Kind::Send]), &mut |place, record| {
                    if trace.message(record, run.spec()).is_some_and(|name| self.matches(name, record.at())) {
                        found = match before {
                            true => Some(at_record(place, run).before(run)),
                            false => in_flight(place, last, run),
                        };
                    }
                    found.is_some()
                });
                found?
            }
            Self::Change(number) => {
                let index = number.checked_sub(1)?;
                let op = Op::Reweigh { to: index };
                let mut begins = |_, record: &Record| {
                    matches!(record.detail(), Detail::Change { which, .. } if which == usize::from(index))
                        || matches!(record.detail(), Detail::Call { command, .. } if command.op == op)
                };
                let place =
                    trace.first(0..usize::MAX, &Sieve::of(&[Kind::Change, Kind::Call]), &mut begins)?;
                if before {
                    at_record(place, run).before(run)
                } else if trace.records()[place].kind == Kind::Change {
                    at_record(place, run)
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
    pub(in crate::scenario) fn text(self, spec: &Spec) -> Words {
        match self {
            Self::At(at) => words!("the run reaches {at} ms", at = ms_text(Span(at.0))),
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
                    us => words!("{sent} at or after {at} ms", sent, at = ms_text(Span(us))),
                }
            }
            Self::Change(number) => words!("weight change {number} takes effect", number),
        }
    }

    /// Explains why the anchor was not found after the time `last`, if the scenario alone shows the reason.
    pub(in crate::scenario) fn why_missing(self, last: Time, run: &dyn Cluster) -> Option<Words> {
        let [end, previous] = [run.end(), last].map(|at| ms_text(Span(at.0)));
        match self {
            Self::At(at) if at > run.end() => Some(words!("the run ends at {end} ms", end)),
            Self::At(at) if at <= last => Some(words!("the story is already at {previous} ms", previous)),
            Self::Change(number) if usize::from(number) > run.plan().changes.len() => {
                Some(words!("`changes` has no such entry"))
            }
            Self::At(_) | Self::Change(_) | Self::Message { .. } => None,
        }
    }
}

fn at_record(place: usize, run: &dyn Cluster) -> Told {
    Told { at: run.trace().records()[place].at(), event: run.trace().event_of(place) }
}

/// Returns the midpoint of the flight of the message sent at record `place`, or `last` if that is later. Returns
/// `None` if the message is no longer in flight at `last`.
fn in_flight(place: usize, last: Told, run: &dyn Cluster) -> Option<Told> {
    let trace = run.trace();
    let record = &trace.records()[place];
    let Detail::Send { takes, .. } = record.detail() else { return None };
    let due = Some(record.at() + takes).filter(|due| *due >= last.at)?;
    // A message that is dropped or delivered manually ends before it is due.
    let mut is_end = |_, other: &Record| matches!(other.detail(), Detail::Arrive { sent } | Detail::Vanish { sent, .. } if sent == place);
    let end = trace.first(place..trace.after(due), &Sieve::of(&[Kind::Arrive, Kind::Vanish]), &mut is_end);
    let end = end.map_or(Told { at: due, event: u32::MAX }, |end| at_record(end, run));
    let at = Time(record.at().0.midpoint(end.at.0)).min(run.end()).max(last.at);
    let event = trace.events_until(at).min(end.event - 1).max(trace.event_of(place));
    (end.event > last.event).then_some(Told { at, event })
}

variants! {
    /// Places a story step at a time, a message or a change of weights.
    pub(in crate::scenario) struct AnchorForm: Anchor as "anchor", |run|
    [Anchor::At(at)] => {
        /// Shows the step at this time, even if nothing happens then.
        at: MOMENT;
    }
    [Anchor::Message { kind: message, from, to, after }] => {
        /// Shows the step while a message of this type is in flight.
        message: MessageKind;
        /// The sender. Defaults to any node.
        from: Node.optional();
        /// The receiver. Defaults to any node.
        to: Node.optional(), wrong if to.is_some() && to == from => words!("a node other than `from`");
        /// Ignores messages that are sent before this time.
        after: MOMENT.or(Time(0));
    }
    [Anchor::Change(change)] => {
        /// Shows the step when this entry of `changes`, counted from 1, has taken effect.
        change: Whole(1, CHANGES_MAX as u8);
    }
}

/// Parses a story step's trigger as a time, message or weight change, after parsing it as a claim has failed with
/// `error`.
pub(in crate::scenario) fn read(
    place: &Place<'_>,
    run: &Scenario,
    mut refusal: Refusal,
) -> Result<Claim, Refusal> {
    let has = |tags: &[&str]| tags.iter().any(|tag| place.value().is_some_and(|cue| cue.get(tag).is_some()));
    if has(Counted::TAGS) {
        return Err(refusal);
    }
    if has(AnchorForm::TAGS) {
        return AnchorForm.read(place, run).map(Claim::from);
    }
    refusal.expected = match refusal.found == Found::UnknownField {
        true => Words::each(|lang| {
            ["`at`", "`message`", "`change`", refusal.expected.get(lang)].join(lang.marks().list)
        }),
        false => words!("a claim, or an object with `at`, `message` or `change`"),
    };
    Err(refusal)
}

forms! {
    /// A claim or an anchor.
    pub(super) struct CueForm: Claim {
        read(place, run) => ClaimForm.read(place, run).or_else(|refusal| (needed(place)?.anchor)(place, run, refusal));
        write(cue, run) => cue.anchor().map_or_else(|| ClaimForm.write(cue, run), |anchor| AnchorForm.write(&anchor, run));
        schema(run) => schema::either([ClaimForm.schema(run), AnchorForm.schema(run)]);
    }
}
