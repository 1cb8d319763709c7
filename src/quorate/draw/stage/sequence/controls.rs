//! The tap targets of a sequence diagram, and the positions to which a crash can be dragged.

use super::super::parts::{rect, way};
use super::super::{Sight, Target, Thing};
use super::Sequence;
use super::frame::RADIUS;
use crate::draw::Shape;
use crate::model::{NodeSet, Time, said};
use crate::sim::MessageName;
use crate::view::scene::geometry::{Point, Rect, along, beside};
use crate::view::scene::wording::Wording;
use crate::view::sequence::{Arrow, Mark, MarkKind, Step};
use std::ops::Range;

/// The distance within which an arrow can be tapped, in pixels.
const REACH: f64 = 12.0;
/// The maximum number of messages that are keyboard-focusable at once.
const MESSAGES_MAX: usize = 300;

/// A place on a lane between two messages, to which a crash can be moved.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct CrashPosition {
    /// The (x, y) position on the node's lane to which the crash marker can be dragged, in pixels.
    pub point: (f64, f64),
    /// The time of the crash if it is moved here.
    pub at: Time,
    /// Text that describes when the crash would happen, relative to the node's previous or next message.
    pub text: String,
    /// Whether this is the crash's current position.
    pub is_current: bool,
}

fn is_answer(mark: &Mark) -> bool {
    match mark.kind {
        MarkKind::Counted | MarkKind::Uncounted | MarkKind::Refusal | MarkKind::Plain => true,
        MarkKind::Down | MarkKind::Stopped(_) | MarkKind::Fault(_) => false,
    }
}

/// Returns the reply or event that is selected by tapping a step of the sequence diagram, if any.
fn target(step: &Step) -> Option<Target> {
    let answer = step.mark.iter().chain(&step.own_vote).find(|mark| is_answer(mark));
    answer
        .map(|mark| Target::Answer(mark.event))
        .or(step.is_event().then_some(Target::Step((step.lane, step.at))))
}

impl Sequence {
    /// Returns the index of the step that shows an event or reply.
    pub(super) fn step_of(&self, chosen: Target) -> Option<usize> {
        let is_at = |step: &Step| step.is_event() && chosen == Target::Step((step.lane, step.at));
        self.diagram.steps.iter().rposition(|step| target(step) == Some(chosen) || is_at(step))
    }

    pub(super) fn name_of(&self, sight: &Sight, arrow: &Arrow) -> Option<MessageName> {
        let trace = sight.run.trace();
        trace.message(trace.records().get(arrow.sent?)?, sight.run.spec())
    }

    /// Returns the bounds in the image of the sequence diagram step with this index.
    fn step_area(&self, step: usize) -> Rect {
        let (own, place) = (&self.diagram.steps[step], &self.layout.places[step]);
        let around = Rect::at((place.leave, self.frame.lane(own.lane)), (2.0 * RADIUS, 2.0 * RADIUS));
        self.shown(
            &place
                .mark
                .or(place.own_vote)
                .map_or(around, |mark| mark.with(Rect::at(mark.centre(), (around.w, around.h)))),
        )
    }

    /// Returns the interactive items for the rounds, events and messages in the visible range, in chronological order.
    pub(super) fn things(&self, sight: &Sight, visible: &Range<f64>) -> Vec<Thing> {
        let (words, lang, diagram) =
            (Wording::new(sight.run, sight.layout, sight.lang), sight.lang, &self.diagram);
        let (mut things, mut messages) = (Vec::new(), 0);
        let mut add = |target, name, key: String, class: &str, shape| {
            things.push(Thing {
                target,
                name,
                shape: Shape::group(class, vec![shape]).with("data-key", key),
            });
        };
        let mut arrows = diagram.arrows.iter().filter(|arrow| arrow.sent.is_some()).collect::<Vec<_>>();
        arrows.sort_by_cached_key(|arrow| arrow.from as u64);
        let mut arrows = arrows.into_iter().peekable();
        for (index, (step, place)) in diagram.steps.iter().zip(&self.layout.places).enumerate() {
            let is_seen = visible.contains(&place.leave);
            if let Some((heading, area)) =
                step.heading.map(|own| &diagram.headings[own]).zip(place.heading).filter(|_| is_seen)
            {
                let shape = rect("node-focus", &self.shown(&area), 6.0);
                add(
                    Target::Round(heading.start),
                    heading.spoken.clone(),
                    format!("r{}", heading.start),
                    "sq-heading",
                    shape,
                );
            }
            if let Some(target) = target(step).filter(|_| is_seen) {
                let (lane, time) = (&diagram.lanes[step.lane].name, step.at.as_ms().round());
                let answer = step.mark.iter().chain(&step.own_vote).find(|mark| is_answer(mark));
                let what = answer.map(|mark| match mark.kind {
                    MarkKind::Counted => said!(lang, "{lane} says yes, and is counted", lane),
                    MarkKind::Uncounted => said!(lang, "{lane} says yes, but is not counted", lane),
                    MarkKind::Refusal => said!(lang, "{lane} refuses", lane),
                    MarkKind::Plain | MarkKind::Down | MarkKind::Stopped(_) | MarkKind::Fault(_) => {
                        String::new()
                    }
                });
                let what = what
                    .filter(|what| !what.is_empty())
                    .unwrap_or_else(|| said!(lang, "Event on {lane} at {time} ms", lane, time));
                let parts = [Some(what), answer.map(|mark| mark.note.text.clone()), step.text()];
                let parts: Vec<String> =
                    parts.into_iter().flatten().filter(|part| !part.is_empty()).collect();
                let class = if answer.is_some() { "sq-answer" } else { "sq-event" };
                let shape = rect(
                    "node-focus",
                    &self.step_area(index).grown(if answer.is_some() { 3.0 } else { -2.0 }),
                    RADIUS + 3.0,
                );
                add(
                    target,
                    parts.join(lang.marks().comma),
                    format!(
                        "e{}-{}-{}",
                        step.record,
                        step.lane,
                        u8::from(step.heading.is_some()) + 2 * u8::from(step.label.is_some())
                    ),
                    class,
                    shape,
                );
            }
            while let Some(arrow) = arrows.next_if(|arrow| arrow.from == index) {
                let sent = arrow
                    .sent
                    .and_then(|sent| sight.run.trace().records().get(sent))
                    .filter(|_| is_seen && messages < MESSAGES_MAX);
                let Some(((record, fact), name)) =
                    sent.and_then(|sent| Some((sent, sent.sends()?))).zip(self.name_of(sight, arrow))
                else {
                    continue;
                };
                let (text, [from, to]) = (
                    words.message(record.node, &fact),
                    [name.from, name.to].map(|node| words.names.of(node)),
                );
                let (start, end) = self.ends(arrow);
                let shape = Shape::path("sc-reach", self.frame.segments(start, end).map(way).collect());
                let spoken = said!(lang, "Message from {from} to {to}: {text}", from, to, text);
                add(Target::Message(name), spoken, format!("m{}", name.packed()), "sq-message", shape);
                messages += 1;
            }
        }
        things
    }

    /// Returns the nearest message within tapping distance of a point on the unwrapped diagram, given in pixels.
    #[must_use]
    pub fn message_at(&self, sight: &Sight, (x, y): (f64, f64)) -> Option<Target> {
        let point = (x / self.zoom, y / self.zoom);
        let distances = self.diagram.arrows.iter().filter(|arrow| arrow.sent.is_some()).map(|arrow| {
            let (from, to) = self.ends(arrow);
            (
                self.frame
                    .segments(from, to)
                    .map(|[from, to]| beside(point, from, to))
                    .fold(f64::MAX, f64::min),
                arrow,
            )
        });
        let nearest = distances
            .filter(|(far, _)| far * self.zoom <= REACH)
            .min_by(|one, other| one.0.total_cmp(&other.0));
        self.name_of(sight, nearest?.1).map(Target::Message)
    }

    /// Returns the bounds of a message or reply on the unwrapped diagram in pixels, as left, top, width and height.
    #[must_use]
    pub fn area(&self, sight: &Sight, target: Target) -> Option<[f64; 4]> {
        let area = if let Target::Message(name) = target {
            let (from, to) = self
                .ends(self.diagram.arrows.iter().rfind(|arrow| self.name_of(sight, arrow) == Some(name))?);
            let [from, to] = self.frame.segments(from, to).next()?;
            Rect::at(
                along(from, to, 0.5),
                ((to.0 - from.0).abs().min(120.0), (to.1 - from.1).abs().min(120.0)),
            )
        } else {
            self.step_area(self.step_of(target)?)
        };
        Some(self.in_pixels(&area))
    }

    fn in_pixels(&self, area: &Rect) -> [f64; 4] {
        [area.left(), area.top(), area.w, area.h].map(|length| length * self.zoom)
    }

    /// Returns the nodes whose votes a round counted, and the round's hue.
    #[must_use]
    pub fn votes(&self, round: usize) -> Option<(NodeSet, u8)> {
        let heading = self.diagram.headings.iter().find(|heading| heading.start == round)?;
        Some((heading.tally.as_ref()?.yes, heading.hue))
    }

    /// Returns each crash that starts in the diagram, as its index in the plan and the bounds of its marker in pixels.
    #[must_use]
    pub fn crashes(&self) -> Vec<(usize, [f64; 4])> {
        let crash = |(index, step): (usize, &Step)| {
            let MarkKind::Fault(Some(fault)) = step.mark.as_ref()?.kind else { return None };
            Some((fault, self.in_pixels(&self.step_area(index))))
        };
        self.diagram.steps.iter().enumerate().filter_map(crash).collect()
    }

    /// Returns the positions to which a crash can be moved, which are before, between and after the messages on its
    /// lane.
    #[must_use]
    pub fn positions(&self, sight: &Sight, fault: usize) -> Vec<CrashPosition> {
        let (steps, places) = (&self.diagram.steps, &self.layout.places);
        let is_crash =
            |step: &Step| step.mark.as_ref().is_some_and(|mark| mark.kind == MarkKind::Fault(Some(fault)));
        let Some(crash) = steps.iter().position(is_crash) else { return Vec::new() };
        let (lane, now, words) =
            (steps[crash].lane, steps[crash].at, Wording::new(sight.run, sight.layout, sight.lang));
        let has_message = |step: &usize| {
            steps[*step].lane == lane && (steps[*step].sends || !steps[*step].inbound.is_empty())
        };
        let own: Vec<usize> = (0..steps.len()).filter(has_message).collect();
        let describe = |step: usize| {
            let sent = self.diagram.arrows.iter().find(|arrow| arrow.from == step);
            let arrow = sent.or(steps[step].inbound.last().map(|arrow| &self.diagram.arrows[*arrow]));
            let record = arrow.and_then(|arrow| sight.run.trace().records().get(arrow.sent?));
            let label = record.and_then(|record| Some(words.message(record.node, &record.sends()?)));
            (
                sent.is_some(),
                label.unwrap_or_else(|| {
                    if sent.is_some() { said!(sight.lang, "reply") } else { said!(sight.lang, "request") }
                }),
            )
        };
        let mut positions = Vec::new();
        for gap in 0..=own.len() {
            let (before, after) = (gap.checked_sub(1).map(|gap| own[gap]), own.get(gap).copied());
            // A crash comes before everything else that happens at its time.
            let earliest =
                before.map_or(steps[0].at.0.saturating_sub(1_000), |step| self.last_time(sight, step) + 1);
            let latest = after.map_or(sight.frame.at.0.max(earliest), |step| steps[step].at.0);
            let is_current = before.is_none_or(|step| step < crash) && after.is_none_or(|step| crash < step);
            if earliest > latest && !is_current {
                continue;
            }
            let rounded = [1_000, 100, 1].map(|unit| {
                if before.is_some() {
                    earliest.div_ceil(unit) * unit
                } else {
                    latest.saturating_sub(1) / unit * unit
                }
            });
            let at = if is_current {
                now
            } else {
                Time(rounded.into_iter().find(|at| (earliest..=latest).contains(at)).unwrap_or(earliest))
            };
            let start = before.map_or(self.frame.start, |step| places[step].leave);
            let end = after.map_or(self.layout.end, |step| places[step].arrive);
            let along = if is_current {
                places[crash].arrive
            } else if before.is_some() {
                (start + 22.0).min((start + end) / 2.0)
            } else {
                (end - 22.0).max(start)
            };
            let (lang, ms) = (sight.lang, at.as_ms());
            let text = match (before.map(describe), after.map(describe)) {
                (Some((true, message)), _) => said!(lang, "{ms} ms, after sending “{message}”", ms, message),
                (Some((false, message)), _) => said!(lang, "{ms} ms, after “{message}” arrives", ms, message),
                (None, Some((_, message))) => said!(lang, "{ms} ms, before “{message}”", ms, message),
                (None, None) => said!(lang, "{ms} ms", ms),
            };
            let (x, y): Point = self.frame.point(along, self.frame.lane(lane));
            positions.push(CrashPosition { point: (x * self.zoom, y * self.zoom), at, text, is_current });
        }
        positions
    }

    /// Returns the time at which a step's last message is sent. This can be after the step itself, because messages
    /// may wait for the disk.
    fn last_time(&self, sight: &Sight, step: usize) -> u64 {
        let sent =
            self.diagram.arrows.iter().filter(|arrow| arrow.from == step).filter_map(|arrow| arrow.sent);
        sent.filter_map(|sent| Some(sight.run.trace().records().get(sent)?.at().0))
            .fold(self.diagram.steps[step].at.0, u64::max)
    }
}
