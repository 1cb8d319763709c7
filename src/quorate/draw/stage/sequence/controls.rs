//! The tap targets of a sequence diagram, and the positions to which a crash can be dragged.

use super::super::primitives::{polyline_path, rect};
use super::super::{DiagramInput, InteractiveItem, TapTarget};
use super::SequenceDrawing;
use super::frame::MARKER_RADIUS;
use crate::draw::Shape;
use crate::model::{NodeSet, Time, said};
use crate::sim::MessageName;
use crate::view::scene::geometry::{Point, Rect, distance_to_segment, lerp_point};
use crate::view::scene::wording::SceneFormatter;
use crate::view::sequence::{LaneMark, MarkKind, SequenceArrow, SequenceStep};
use std::ops::Range;

/// The distance within which an arrow can be tapped, in pixels.
const TAP_RADIUS_PX: f64 = 12.0;
/// The maximum number of messages that are keyboard-focusable at once.
const FOCUSABLE_MESSAGES_MAX: usize = 300;

/// A place on a lane between two messages, to which a crash can be moved.
#[derive(Clone, Debug, PartialEq)]
pub struct CrashPosition {
    /// The (x, y) position on the node's lane to which the crash marker can be dragged, in pixels.
    pub point: (f64, f64),
    /// The time of the crash if it is moved here.
    pub at: Time,
    /// Text that describes when the crash would happen, relative to the node's previous or next message.
    pub description: String,
    /// Whether this is the crash's current position.
    pub is_current: bool,
}

fn is_reply(mark: &LaneMark) -> bool {
    match mark.kind {
        MarkKind::CountedVote | MarkKind::UncountedVote | MarkKind::Refusal | MarkKind::OtherResponse => true,
        MarkKind::ReceiverDown | MarkKind::MessageLost(_) | MarkKind::Fault(_) => false,
    }
}

/// Returns the reply or event that is selected by tapping a step of the sequence diagram, if any.
fn tap_target(step: &SequenceStep) -> Option<TapTarget> {
    let answer = step.mark.iter().chain(&step.own_vote).find(|mark| is_reply(mark));
    answer
        .map(|mark| TapTarget::Reply(mark.event))
        .or(step.is_send_or_receive().then_some(TapTarget::Step((step.lane, step.at))))
}

impl SequenceDrawing {
    /// Returns the index of the step that shows an event or reply.
    pub(super) fn find_step(&self, chosen: TapTarget) -> Option<usize> {
        let is_at = |step: &SequenceStep| {
            step.is_send_or_receive() && chosen == TapTarget::Step((step.lane, step.at))
        };
        self.diagram.steps.iter().rposition(|step| tap_target(step) == Some(chosen) || is_at(step))
    }

    pub(super) fn message_name(&self, sight: &DiagramInput, arrow: &SequenceArrow) -> Option<MessageName> {
        let trace = sight.run.trace();
        trace.message(trace.records().get(arrow.send_record?)?, sight.run.spec())
    }

    fn arrow_in_image(&self, arrow: &SequenceArrow) -> [Point; 2] {
        <[Point; 2]>::from(self.arrow_endpoints(arrow))
            .map(|(along, across)| self.geometry.xy_from_axes(along, across))
    }

    /// Returns the bounds in the image of the sequence diagram step with this index.
    fn step_area(&self, step: usize) -> Rect {
        let (own, place) = (&self.diagram.steps[step], &self.layout.steps[step]);
        let around = Rect::from_centre(
            (place.departure, self.geometry.lane_offset(own.lane)),
            (2.0 * MARKER_RADIUS, 2.0 * MARKER_RADIUS),
        );
        self.geometry.image_rect(
            &place
                .marker
                .or(place.own_vote_marker)
                .map_or(around, |mark| mark.union(Rect::from_centre(mark.centre(), (around.w, around.h)))),
        )
    }

    /// Returns the interactive items for the rounds, events and messages in the visible range, in chronological order.
    pub(super) fn interactive_items(
        &self,
        sight: &DiagramInput,
        visible: &Range<f64>,
    ) -> Vec<InteractiveItem> {
        let (words, lang, diagram) =
            (SceneFormatter::new(sight.run, sight.layout, sight.lang), sight.lang, &self.diagram);
        let (mut things, mut messages) = (Vec::new(), 0);
        let mut add = |target, name, key: String, class: &str, shape| {
            things.push(InteractiveItem {
                target,
                name,
                shape: Shape::group(class, vec![shape]).with("data-key", key),
            });
        };
        let mut arrows =
            diagram.arrows.iter().filter(|arrow| arrow.send_record.is_some()).collect::<Vec<_>>();
        arrows.sort_by_cached_key(|arrow| arrow.from_step as u64);
        let mut arrows = arrows.into_iter().peekable();
        for (index, (step, place)) in diagram.steps.iter().zip(&self.layout.steps).enumerate() {
            let is_seen = visible.contains(&place.departure) && self.has_happened(index);
            if let Some((heading, area)) =
                step.heading.map(|own| &diagram.headings[own]).zip(place.heading).filter(|_| is_seen)
            {
                let shape = rect("node-focus", &self.geometry.image_rect(&area), 6.0);
                add(
                    TapTarget::Round(heading.start_record),
                    heading.accessible_text.clone(),
                    format!("r{}", heading.start_record),
                    "sq-heading",
                    shape,
                );
            }
            if let Some(target) = tap_target(step).filter(|_| is_seen) {
                let (lane, time) = (&diagram.lanes[step.lane].name, step.at.as_ms().round());
                let answer = step.mark.iter().chain(&step.own_vote).find(|mark| is_reply(mark));
                let what = answer.map(|mark| match mark.kind {
                    MarkKind::CountedVote => said!(lang, "{lane} says yes, and is counted", lane),
                    MarkKind::UncountedVote => said!(lang, "{lane} says yes, but is not counted", lane),
                    MarkKind::Refusal => said!(lang, "{lane} refuses", lane),
                    MarkKind::OtherResponse
                    | MarkKind::ReceiverDown
                    | MarkKind::MessageLost(_)
                    | MarkKind::Fault(_) => String::new(),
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
                    &self.step_area(index).expanded(if answer.is_some() { 3.0 } else { -2.0 }),
                    MARKER_RADIUS + 3.0,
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
            while let Some(arrow) = arrows.next_if(|arrow| arrow.from_step == index) {
                let sent = arrow
                    .send_record
                    .and_then(|sent| sight.run.trace().records().get(sent))
                    .filter(|_| is_seen && !sight.is_playing && messages < FOCUSABLE_MESSAGES_MAX);
                let Some(((record, fact), name)) =
                    sent.and_then(|sent| Some((sent, sent.sends()?))).zip(self.message_name(sight, arrow))
                else {
                    continue;
                };
                let (text, [from, to]) = (
                    words.message_label(record.node, &fact),
                    [name.from, name.to].map(|node| words.names.of(node)),
                );
                let shape = Shape::path("sc-reach", polyline_path(self.arrow_in_image(arrow)));
                let spoken = said!(lang, "Message from {from} to {to}: {text}", from, to, text);
                add(TapTarget::Message(name), spoken, format!("m{}", name.packed()), "sq-message", shape);
                messages += 1;
            }
        }
        things
    }

    /// Returns the nearest message within tapping distance of a point, given in pixels.
    #[must_use]
    pub fn message_at(&self, sight: &DiagramInput, (x, y): (f64, f64)) -> Option<TapTarget> {
        let point = (x / self.zoom, y / self.zoom);
        let distances = self
            .diagram
            .arrows
            .iter()
            .filter(|arrow| arrow.send_record.is_some() && self.has_happened(arrow.from_step))
            .map(|arrow| {
                let [from, to] = self.arrow_in_image(arrow);
                (distance_to_segment(point, from, to), arrow)
            });
        let nearest = distances
            .filter(|(far, _)| far * self.zoom <= TAP_RADIUS_PX)
            .min_by(|one, other| one.0.total_cmp(&other.0));
        self.message_name(sight, nearest?.1).map(TapTarget::Message)
    }

    /// Returns the bounds of a message or reply in pixels, as left, top, width and height.
    #[must_use]
    pub fn target_bounds(&self, sight: &DiagramInput, target: TapTarget) -> Option<[f64; 4]> {
        let area = if let TapTarget::Message(name) = target {
            let [from, to] = self.arrow_in_image(
                self.diagram.arrows.iter().rfind(|arrow| self.message_name(sight, arrow) == Some(name))?,
            );

            Rect::from_centre(
                lerp_point(from, to, 0.5),
                ((to.0 - from.0).abs().min(120.0), (to.1 - from.1).abs().min(120.0)),
            )
        } else {
            self.step_area(self.find_step(target)?)
        };
        Some(self.in_pixels(&area))
    }

    fn in_pixels(&self, area: &Rect) -> [f64; 4] {
        [area.left(), area.top(), area.w, area.h].map(|length| length * self.zoom)
    }

    /// Returns the nodes whose votes a round counted, and the round's hue.
    #[must_use]
    pub fn round_voters(&self, round: usize) -> Option<(NodeSet, u8)> {
        let heading = self.diagram.headings.iter().find(|heading| heading.start_record == round)?;
        Some((heading.tally.as_ref()?.yes, heading.hue))
    }

    /// Returns each crash that starts in the diagram, as its index in the plan and the bounds of its marker in pixels.
    #[must_use]
    pub fn crash_markers(&self) -> Vec<(usize, [f64; 4])> {
        let crash = |(index, step): (usize, &SequenceStep)| {
            let MarkKind::Fault(Some(fault)) = step.mark.as_ref()?.kind else { return None };
            Some((fault, self.in_pixels(&self.step_area(index))))
        };
        self.diagram
            .steps
            .iter()
            .enumerate()
            .filter(|(index, _)| self.has_happened(*index))
            .filter_map(crash)
            .collect()
    }

    /// Returns the positions to which a crash can be moved, which are before, between and after the messages on its
    /// lane.
    #[must_use]
    pub fn crash_positions(&self, sight: &DiagramInput, fault: usize) -> Vec<CrashPosition> {
        let (steps, places) = (&self.diagram.steps, &self.layout.steps);
        let is_crash = |step: &SequenceStep| {
            step.mark.as_ref().is_some_and(|mark| mark.kind == MarkKind::Fault(Some(fault)))
        };
        let Some(crash) = steps.iter().position(is_crash) else { return Vec::new() };
        let (lane, now, words) =
            (steps[crash].lane, steps[crash].at, SceneFormatter::new(sight.run, sight.layout, sight.lang));
        let has_message = |step: &usize| {
            steps[*step].lane == lane
                && (steps[*step].has_outgoing_arrow || !steps[*step].incoming_arrows.is_empty())
        };
        let own: Vec<usize> = (0..steps.len()).filter(has_message).collect();
        let describe = |step: usize| {
            let sent = self.diagram.arrows.iter().find(|arrow| arrow.from_step == step);
            let arrow = sent.or(steps[step].incoming_arrows.last().map(|arrow| &self.diagram.arrows[*arrow]));
            let record = arrow.and_then(|arrow| sight.run.trace().records().get(arrow.send_record?));
            let label = record.and_then(|record| Some(words.message_label(record.node, &record.sends()?)));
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
                before.map_or(steps[0].at.0.saturating_sub(1_000), |step| self.step_end_us(sight, step) + 1);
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
            let start = before.map_or(self.geometry.lane_start, |step| places[step].departure);
            let end = after.map_or(self.layout.end, |step| places[step].arrival);
            let along = if is_current {
                places[crash].arrival
            } else if before.is_some() {
                (start + 22.0).min((start + end) / 2.0)
            } else {
                (end - 22.0).max(start)
            };
            let (lang, ms) = (sight.lang, at.as_ms());
            let description = match (before.map(describe), after.map(describe)) {
                (Some((true, message)), _) => said!(lang, "{ms} ms, after sending “{message}”", ms, message),
                (Some((false, message)), _) => said!(lang, "{ms} ms, after “{message}” arrives", ms, message),
                (None, Some((_, message))) => said!(lang, "{ms} ms, before “{message}”", ms, message),
                (None, None) => said!(lang, "{ms} ms", ms),
            };
            let (x, y): Point = self.geometry.xy_from_axes(along, self.geometry.lane_offset(lane));
            positions.push(CrashPosition {
                point: (x * self.zoom, y * self.zoom),
                at,
                description,
                is_current,
            });
        }
        positions
    }

    /// Returns the time at which a step's last message is sent. This can be after the step itself, because messages
    /// may wait for the disk.
    fn step_end_us(&self, sight: &DiagramInput, step: usize) -> u64 {
        let sent = self
            .diagram
            .arrows
            .iter()
            .filter(|arrow| arrow.from_step == step)
            .filter_map(|arrow| arrow.send_record);
        sent.filter_map(|sent| Some(sight.run.trace().records().get(sent)?.at().0))
            .fold(self.diagram.steps[step].at.0, u64::max)
    }
}
