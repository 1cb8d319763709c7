//! Converts a laid-out sequence diagram into shapes.

use super::super::primitives::{fitted_text, polyline_path, rect, text, with_highlight_keys};
use super::super::{DiagramInput, Drawing, TapTarget};
use super::SequenceDrawing;
use super::frame::{
    HEADING_HEIGHTS, LARGE_FONT_SIZE, LINE_HEIGHT, MARKER_RADIUS, SMALL_FONT_SIZE, regular_text_width,
};
use super::layout::{StepLayout, heading_width};
use super::marks::{self, VOTES_BAR_WIDTH, colour_class};
use crate::draw::Shape;
use crate::view::scene::geometry::{
    FONT_SIZE_MIN, Point, Rect, direction, distance, estimate_text_width, lerp_point,
};
use crate::view::sequence::{
    ArrowStyle, ColouredText, Divider, MarkKind, RoundHeading, SequenceArrow, SequenceStep,
};
use std::ops::Range;

/// The part of the diagram that is highlighted while the rest is dimmed.
pub(super) enum HighlightedPart {
    Everything,
    /// Highlights what led to the selected event. Holds one flag per diagram step, which is set if the step
    /// causally precedes that event.
    CausalPast(Vec<bool>),
    /// Highlights one protocol round, given as an index into the diagram's headings.
    Round(usize),
}

fn dim_if(is_dimmed: bool, shape: Shape) -> Shape {
    if is_dimmed { Shape::group("outside", vec![shape]) } else { shape }
}

impl SequenceDrawing {
    /// Draws the `visible` range of the unwrapped diagram, given in pixels. The legend is drawn separately, as are
    /// the lane names unless the diagram wraps.
    #[must_use]
    pub fn draw(&self, sight: &DiagramInput, visible: Range<f64>) -> Drawing {
        let (diagram, places) = (&self.diagram, &self.layout.steps);
        let visible = if self.wraps() {
            f64::MIN..f64::MAX
        } else {
            visible.start / self.zoom..visible.end / self.zoom
        };
        let is_seen = |from: f64, to: f64| from <= visible.end && visible.start <= to;
        let focus = self.focus(sight);
        let boxes = diagram
            .headings
            .iter()
            .enumerate()
            .map(|(index, heading)| (index, heading, self.round_time_extent(index)));
        let (mut backgrounds, mut over) = (Vec::new(), Vec::new());
        for (index, heading, along) in boxes.filter(|(_, heading, along)| {
            is_seen(along.0, along.1) && self.has_happened(heading.step_range.0)
        }) {
            let is_chosen = matches!(focus, HighlightedPart::Round(own) if own == index);
            // A sliver in the next row would look like a round without a heading.
            let areas = self.geometry.wrap_rect(along, self.round_lane_extent(heading)).enumerate();
            let areas =
                areas.filter(|(row, area)| *row == 0 || area.w > 2.0 * VOTES_BAR_WIDTH).map(|(_, area)| area);
            let class = format!("sq-round hue-{}{}", heading.hue, if is_chosen { " chosen" } else { "" });
            backgrounds.push(Shape::group(class, areas.map(|area| rect("", &area, 6.0)).collect()));
            over.extend(places[heading.step_range.0].heading.map(|area| self.draw_heading(heading, &area)));
        }
        let mut arrows = Vec::new();
        for arrow in diagram.arrows.iter().filter(|arrow| self.has_happened(arrow.from_step)) {
            let (from, to) = self.arrow_endpoints(arrow);
            let is_dimmed = match &focus {
                HighlightedPart::Everything => false,
                HighlightedPart::CausalPast(past) => !arrow.to_step.is_some_and(|to| past[to]),
                HighlightedPart::Round(round) => arrow.heading != Some(*round),
            };
            let is_chosen = sight.message.is_some() && self.message_name(sight, arrow) == sight.message;
            arrows
                .extend(is_seen(from.0, to.0).then(|| dim_if(is_dimmed, self.draw_arrow(arrow, is_chosen))));
        }
        let (mut dividers, mut marks) = (Vec::new(), Vec::new());
        for (index, (step, place)) in diagram.steps.iter().zip(places).enumerate() {
            if !is_seen(place.start, place.departure + 300.0) || !self.has_happened(index) {
                continue;
            }
            let is_dimmed = matches!(&focus, HighlightedPart::CausalPast(past) if !past[index]);
            match step.divider {
                // The divider's text lies among the lanes, so draw it on top of the arrows.
                Some(divider @ Divider::Violation) if self.geometry.is_vertical => {
                    over.push(self.draw_divider(step, place, divider))
                }
                Some(divider) => dividers.push(self.draw_divider(step, place, divider)),
                None => marks
                    .extend(self.draw_step(step, place).into_iter().map(|shape| dim_if(is_dimmed, shape))),
            }
        }
        over.extend(self.wraps().then(|| self.draw_lane_names()));
        let (callouts, notes) = self.draw_notes();
        backgrounds.extend(callouts);
        over.extend(notes);
        let layers = [backgrounds, vec![self.draw_lanes(sight.is_figure)], dividers, arrows, marks, over];
        Drawing {
            zoom: self.zoom,
            under: layers.into_iter().map(|shapes| Shape::group("", shapes)).collect(),
            things: self.interactive_items(sight, &visible),
            spoken: diagram.headings.iter().map(|heading| heading.accessible_text.clone()).collect(),
            ..Drawing::default()
        }
    }

    fn focus(&self, sight: &DiagramInput) -> HighlightedPart {
        let chosen = sight.selected.or(sight.step.map(TapTarget::Step));
        let round = self
            .diagram
            .headings
            .iter()
            .position(|heading| chosen == Some(TapTarget::Round(heading.start_record)));
        let step = || {
            chosen
                .and_then(|chosen| self.find_step(chosen))
                .map(|step| HighlightedPart::CausalPast(self.diagram.causal_past(step)))
        };
        round.map(HighlightedPart::Round).or_else(step).unwrap_or(HighlightedPart::Everything)
    }

    /// Converts an area on the unwrapped diagram to image coordinates.
    pub(super) fn image_rect(&self, area: &Rect) -> Rect {
        let row = self.geometry.row_of(area.left() + 1.0);
        Rect::from_centre(
            self.geometry.point_in_row(row, area.x, area.y),
            self.geometry.xy_from_axes(area.w, area.h),
        )
    }

    /// Returns the start and end of a round's box along the time axis.
    fn round_time_extent(&self, index: usize) -> Point {
        let (headings, places) = (&self.diagram.headings, &self.layout.steps);
        let (heading, last) = (&headings[index], &places[headings[index].step_range.1]);
        let start = places[heading.step_range.0].heading_start;
        let least =
            start + if self.geometry.is_vertical { HEADING_HEIGHTS.1 } else { heading_width(heading) - 2.0 };
        let end = last.marker.map_or(last.arrival + 8.0, |mark| mark.right() + 5.0).max(least);
        // Boxes on the same side do not overlap.
        let is_next = |other: &&RoundHeading| {
            self.geometry.is_vertical || other.is_on_far_side == heading.is_on_far_side
        };
        let next = headings[index + 1..]
            .iter()
            .find(is_next)
            .map(|next| places[next.step_range.0].heading_start - 2.0);
        let row_end = if self.geometry.wraps {
            self.geometry.row_start(self.geometry.row_of(last.arrival.max(start)) + 1) - 0.5
        } else {
            end
        };
        (start, next.filter(|next| *next >= least - 2.0).unwrap_or(end).min(end).min(row_end))
    }

    /// Returns the start and end of a round's box across the time axis.
    fn round_lane_extent(&self, heading: &RoundHeading) -> Point {
        let (geometry, margin) = (&self.geometry, MARKER_RADIUS + 5.0);
        match (geometry.is_vertical, heading.is_on_far_side) {
            (true, _) => (2.0, geometry.row_size_across_lanes - 2.0),
            (false, false) => {
                (geometry.heading_offsets[0], geometry.lane_offset(heading.lane_range.1) + margin)
            }
            (false, true) => (
                geometry.lane_offset(heading.lane_range.0) - margin,
                geometry.heading_offsets[1] + HEADING_HEIGHTS.0 - 1.0,
            ),
        }
    }

    fn draw_heading(&self, heading: &RoundHeading, area: &Rect) -> Shape {
        let (area, tally) = (self.image_rect(area), heading.tally.as_ref());
        let summary = if tally.is_some() {
            VOTES_BAR_WIDTH + 6.0 + estimate_text_width(&heading.summary, SMALL_FONT_SIZE)
        } else {
            regular_text_width(&heading.summary, SMALL_FONT_SIZE)
        };
        let (left, mut shapes) = (area.left() + 6.0, Vec::new());
        let (title, room, second) = if self.geometry.is_vertical {
            let area = Rect { y: area.y + 1.0, h: HEADING_HEIGHTS.1 - 1.0, ..area };
            shapes.push(rect("sq-title", &area, 6.0));
            ((left, area.y), area.w - summary - 16.0, (area.right() - summary - 3.0, area.y))
        } else {
            ((left, area.top() + 11.0), f64::MAX, (left, area.top() + 27.0))
        };
        shapes.push(fitted_text("start bold hued", title, LARGE_FONT_SIZE - 0.5, room, &heading.title));
        if self.has_happened(heading.step_range.1)
            && self.playback_time.is_none_or(|now| heading.until <= Some(now))
        {
            shapes.extend(tally.into_iter().flat_map(|tally| marks::draw_votes_bar(tally, second)));
            let at = (second.0 + if tally.is_some() { VOTES_BAR_WIDTH + 6.0 } else { 0.0 }, second.1);
            shapes.extend(
                (!heading.summary.is_empty())
                    .then(|| text(marks::tally_class(tally), at, SMALL_FONT_SIZE, &heading.summary)),
            );
        }
        Shape::group(format!("hue-{}", heading.hue), shapes)
    }

    /// Draws the lanes, with bands for the periods in which a node is the leader or is down.
    fn draw_lanes(&self, is_figure: bool) -> Shape {
        let (geometry, layout, mut shapes) = (&self.geometry, &self.layout, Vec::new());
        let end = if geometry.wraps {
            geometry.row_start(layout.row_count) - 0.5
        } else {
            layout.end.max(geometry.viewport_end)
        };
        for lane in 0..self.diagram.lanes.len() {
            let across = geometry.lane_offset(lane);
            let class = if self.diagram.lanes[lane].nodes.len() > 1 { "sq-lane merged" } else { "sq-lane" };
            shapes.push(Shape::path(
                class,
                geometry.wrap_line((geometry.lane_start, across), (end, across)).map(polyline_path).collect(),
            ));
        }
        // A figure has no playhead, so a band that ended before its lane would look like a recovery.
        let open_end = if is_figure { end } else { layout.end };
        let past = layout.steps.iter().enumerate().filter(|(step, _)| self.has_happened(*step));
        let present = self
            .playback_time
            .map_or(f64::MAX, |_| past.map(|(_, place)| place.departure).fold(0.0, f64::max));
        for band in
            self.diagram.bands.iter().filter(|band| band.from.is_none_or(|step| self.has_happened(step)))
        {
            let from = band.from.map_or(geometry.lane_start, |step| layout.steps[step].arrival);
            let until = band.until.map_or(open_end, |step| layout.steps[step].arrival).min(present);
            let (half, class) =
                band.hue.map_or((6.0, "sq-down".to_owned()), |hue| (2.0, format!("sq-leads hue-{hue}")));
            let across = geometry.lane_offset(band.lane);
            shapes.extend(
                geometry
                    .wrap_rect((from, until), (across - half, across + half))
                    .map(|area| rect(&class, &area, 2.0)),
            );
        }
        Shape::group("", shapes)
    }

    /// Draws the lane names in every row.
    #[must_use]
    pub fn draw_lane_names(&self) -> Shape {
        let (geometry, lanes, mut shapes) = (&self.geometry, &self.diagram.lanes, Vec::new());
        let is_staggered = lanes
            .iter()
            .any(|lane| estimate_text_width(&lane.name, FONT_SIZE_MIN) > geometry.lane_spacing - 2.0);
        for (row, (index, lane)) in
            (0..self.layout.row_count).flat_map(|row| lanes.iter().enumerate().map(move |lane| (row, lane)))
        {
            let across = geometry.lane_offset(index) + geometry.row_size_across_lanes * row as f64;
            let class = if lane.nodes.is_empty() { "dim" } else { "bold" };
            let has_votes = !lane.votes_label.is_empty()
                && (geometry.is_vertical || geometry.lane_spacing >= 2.0 * LINE_HEIGHT + 2.0);
            let (name, votes) = if geometry.is_vertical {
                let room =
                    if is_staggered { 1.9 * geometry.lane_spacing } else { geometry.lane_spacing - 2.0 };
                let x =
                    geometry.clamp_to_row(across, estimate_text_width(&lane.name, FONT_SIZE_MIN).min(room));
                let y = 12.0 + if is_staggered && index % 2 == 1 { LINE_HEIGHT } else { 0.0 };
                let name = fitted_text(
                    class,
                    (x, y),
                    if is_staggered { FONT_SIZE_MIN } else { LARGE_FONT_SIZE },
                    room,
                    &lane.name,
                );
                let votes = if regular_text_width(&lane.votes_label, FONT_SIZE_MIN) > geometry.lane_spacing {
                    lane.votes_label.trim_end_matches(|c: char| !c.is_ascii_digit())
                } else {
                    &lane.votes_label
                };
                (name, text("dim", (across, geometry.lane_start - 11.0), FONT_SIZE_MIN, votes))
            } else {
                let (x, y) = (geometry.lane_start - 8.0, across - if has_votes { 6.0 } else { 0.0 });
                let name = fitted_text(
                    &format!("{class} end"),
                    (x, y),
                    LARGE_FONT_SIZE,
                    geometry.lane_start - 13.0,
                    &lane.name,
                );
                (name, text("dim end", (x, y + LINE_HEIGHT), FONT_SIZE_MIN, &lane.votes_label))
            };
            let key = lane.nodes.iter().next().filter(|_| lane.nodes.len() == 1).map(|node| node.to_string());
            shapes.push(with_highlight_keys(name, &key.unwrap_or_default()));
            shapes.extend(has_votes.then_some(votes));
        }
        Shape::group("", shapes)
    }

    /// Returns an arrow's endpoints on the unwrapped diagram.
    pub(super) fn arrow_endpoints(&self, arrow: &SequenceArrow) -> (Point, Point) {
        let (steps, places, geometry) = (&self.diagram.steps, &self.layout.steps, &self.geometry);
        let from = (places[arrow.from_step].departure, geometry.lane_offset(steps[arrow.from_step].lane));
        let Some(to) = arrow.to_step else {
            return (
                from,
                (
                    self.layout.now_position.max(from.0),
                    from.1 + (geometry.lane_offset(arrow.to_lane) - from.1) * 0.7,
                ),
            );
        };
        let stops_short =
            steps[to].mark.as_ref().is_some_and(|mark| matches!(mark.kind, MarkKind::MessageLost(_)));
        let across = places[to]
            .marker
            .filter(|_| stops_short)
            .map_or(geometry.lane_offset(arrow.to_lane), |mark| mark.y);
        (from, (places[to].arrival.max(from.0), across))
    }

    fn draw_arrow(&self, arrow: &SequenceArrow, is_chosen: bool) -> Shape {
        let ((from, mut to), mut step) = (
            self.arrow_endpoints(arrow),
            arrow.to_step.map(|to| (&self.diagram.steps[to], &self.layout.steps[to])),
        );
        if let Some(now) = self.playback_time
            && let Some((end, _)) = step.take_if(|(end, _)| end.at > now)
        {
            let sent = self.diagram.steps[arrow.from_step].at;
            to = lerp_point(from, to, (now - sent).as_ms() / (end.at - sent).as_ms());
        }
        let is_lost = step.is_some_and(|(step, _)| step.is_loss());
        let is_marked = |(step, place): (&SequenceStep, &StepLayout)| {
            let is_dot = step
                .mark
                .as_ref()
                .is_some_and(|mark| mark.kind == MarkKind::OtherResponse && mark.note.text.is_empty());
            step.mark.is_some() && !is_dot
                || place
                    .own_vote_marker
                    .is_some_and(|mark| mark.left() < place.arrival + 1.0 && place.arrival < mark.right())
        };
        let short = if is_lost {
            3.0
        } else if step.is_some_and(is_marked) {
            MARKER_RADIUS + 0.5
        } else {
            2.5
        };
        let mut segments: Vec<[Point; 2]> = self.geometry.wrap_line(from, to).collect();
        let mut shapes = Vec::new();
        if let Some([from, to]) = segments.last_mut() {
            let ((x, y), short) = (direction(*from, *to), short.min(distance(*from, *to)));
            let tip = (to.0 - short * x, to.1 - short * y);
            let corner = |side: f64| (tip.0 - 7.0 * x + side * y, tip.1 - 7.0 * y - side * x);
            shapes.extend(
                (!is_lost)
                    .then(|| Shape::path("sq-head", polyline_path([tip, corner(2.8), corner(-2.8)]) + "z")),
            );
            *to = if is_lost { tip } else { (tip.0 - 3.0 * x, tip.1 - 3.0 * y) };
        }
        shapes.push(Shape::path("sq-line", segments.into_iter().map(polyline_path).collect()));
        let style = match arrow.style {
            _ if is_chosen => "chosen",
            _ if arrow.to_step.is_none() => "flying",
            ArrowStyle::Request | ArrowStyle::Client => "",
            ArrowStyle::Reply => "reply",
            ArrowStyle::Faint => "faint",
            ArrowStyle::Refusal => "refusal",
        };
        Shape::group(format!("sq-arrow {style} {}", colour_class(arrow.colour)), shapes)
    }

    fn draw_note_text(&self, note: &ColouredText, words: &str, area: &Rect) -> Shape {
        let area = self.image_rect(area);
        fitted_text(
            &format!("bold hued sq-note {}", colour_class(note.colour)),
            area.centre(),
            SMALL_FONT_SIZE,
            area.w + 0.1,
            words,
        )
    }

    fn draw_step(&self, step: &SequenceStep, place: &StepLayout) -> Vec<Shape> {
        let mut shapes = Vec::new();
        let has_dot = step.has_outgoing_arrow
            && (step.incoming_arrows.is_empty()
                || step.heading.is_some()
                || step.label.is_some()
                || self.geometry.is_vertical && place.departure > place.arrival + MARKER_RADIUS)
            || !step.clock.is_empty();
        if has_dot || step.note.is_some() && !step.is_send_or_receive() && step.mark.is_none() {
            let colour = self
                .diagram
                .arrows
                .iter()
                .find(|arrow| std::ptr::eq(&self.diagram.steps[arrow.from_step], step));
            let colour = colour.map(|arrow| colour_class(arrow.colour)).unwrap_or_else(|| "hue-0".to_owned());
            let at = self.geometry.image_point(
                if step.has_outgoing_arrow { place.departure } else { place.arrival },
                self.geometry.lane_offset(step.lane),
            );
            shapes.push(Shape::circle(format!("sq-dot {colour}"), at, 3.2));
        }
        for (mark, area) in [(&step.mark, place.marker), (&step.own_vote, place.own_vote_marker)] {
            shapes.extend(mark.as_ref().zip(area).map(|(mark, area)| {
                marks::draw_marker(mark, &self.image_rect(&area), self.geometry.is_vertical)
            }));
        }
        let plain =
            ColouredText { text: String::new(), colour: crate::view::sequence::SequenceColour::Hue(0) };
        let note = step.text().zip(place.note);
        shapes.extend(
            note.map(|(words, area)| {
                self.draw_note_text(step.note.as_ref().unwrap_or(&plain), &words, &area)
            }),
        );
        shapes.extend(
            step.label
                .as_ref()
                .zip(place.label)
                .map(|((label, _), area)| self.draw_note_text(label, &label.text, &area)),
        );
        shapes
    }

    fn draw_divider(&self, step: &SequenceStep, place: &StepLayout, divider: Divider) -> Shape {
        let (geometry, at) = (&self.geometry, place.arrival);
        let ends = match geometry.is_vertical {
            true => (0.0, geometry.row_size_across_lanes),
            false => (geometry.lane_offset(0) - 14.0, geometry.footer_centre - LINE_HEIGHT / 2.0 - 1.0),
        };
        let line = |class, along: f64| {
            Shape::path(
                class,
                polyline_path([geometry.image_point(along, ends.0), geometry.image_point(along, ends.1)]),
            )
        };
        let mut shapes = match divider {
            Divider::Omission => {
                let gap =
                    geometry.wrap_rect((at - 3.0, at + 3.0), ends).map(|area| rect("sq-gap", &area, 0.0));
                gap.chain([line("sq-cut", at - 3.0), line("sq-cut", at + 3.0)]).collect()
            }
            Divider::Note(_) => Vec::new(),
            Divider::Fault => vec![line("sq-fault", at)],
            Divider::Violation => vec![line("sq-violation", at)],
        };
        if let Some((words, area)) = step.text().zip(place.note.map(|area| self.image_rect(&area))) {
            shapes.extend(geometry.is_vertical.then(|| rect("sq-gap", &area.expanded(2.0), 0.0)));
            let class = if divider == Divider::Omission { "dim" } else { "bad" };
            shapes.push(fitted_text(class, area.centre(), SMALL_FONT_SIZE, area.w / 0.9 + 0.1, &words));
        }
        Shape::group("", shapes)
    }
}
