//! Converts a laid-out sequence diagram into shapes.

use super::super::primitives::{fitted_text, polyline_path, rect, text, with_highlight_keys};
use super::super::{DiagramInput, Drawing, TapTarget};
use super::SequenceDrawing;
use super::frame::{
    HEADING_HEIGHTS, LARGE_FONT_SIZE, LINE_HEIGHT, MARKER_RADIUS, SMALL_FONT_SIZE, regular_text_width,
};
use super::layout::{StepLayout, heading_width, vertical_heading_height};
use super::marks::{self, VOTES_BAR_WIDTH, colour_class};
use crate::draw::Shape;
use crate::model::said;
use crate::view::scene::geometry::{
    FONT_SIZE_MIN, Point, Rect, direction, distance, estimate_text_width, lerp_point, shorten_name,
};
use crate::view::sequence::{
    ArrowStyle, ColouredText, Divider, MarkKind, RoundHeading, SequenceArrow, SequenceStep,
};
use std::ops::Range;

/// The length of a tile along the time axis.
const TILE_LENGTH: f64 = 120.0;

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

/// The shapes of one layer, each with its position along the time axis.
type Layer = Vec<(f64, Shape)>;

/// Groups the shapes of a layer into tiles, each of which has its number as its `data-key`.
fn tiled(layer: Layer) -> Shape {
    let mut tiles: Vec<(u32, Vec<Shape>)> = Vec::new();
    for (position, shape) in layer {
        let number = (position / TILE_LENGTH) as u32;
        match tiles.binary_search_by_key(&number, |(own, _)| *own) {
            Ok(index) => tiles[index].1.push(shape),
            Err(index) => tiles.insert(index, (number, vec![shape])),
        }
    }
    let tile = |(number, shapes): (u32, _)| Shape::group("", shapes).with("data-key", number.to_string());
    Shape::group("", tiles.into_iter().map(tile).collect())
}

impl SequenceDrawing {
    /// Draws the `visible` range of the time axis, given in pixels. The headings, the lane names and the legend are
    /// drawn separately. Each layer consists of tiles, which stay the same once their rounds have finished.
    #[must_use]
    pub fn draw(&self, sight: &DiagramInput, visible: Range<f64>) -> Drawing {
        let (diagram, places) = (&self.diagram, &self.layout.steps);
        let visible =
            (visible.start / self.zoom / TILE_LENGTH).floor() * TILE_LENGTH..visible.end / self.zoom;
        let is_seen = |from: f64, to: f64| from <= visible.end && visible.start <= to;
        let focus = self.focus(sight);
        let mut backgrounds = Layer::new();
        for (index, heading, along) in self.round_boxes().filter(|(.., along)| is_seen(along.0, along.1)) {
            let is_chosen = matches!(focus, HighlightedPart::Round(own) if own == index);
            let area = rect("", &self.geometry.rect_between(along, self.round_lane_extent(heading)), 6.0);
            let class = format!("sq-round hue-{}{}", heading.hue, if is_chosen { " chosen" } else { "" });
            backgrounds.push((along.0, Shape::group(class, vec![area])));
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
            arrows.extend(
                is_seen(from.0, to.0).then(|| (from.0, dim_if(is_dimmed, self.draw_arrow(arrow, is_chosen)))),
            );
        }
        let (mut dividers, mut marks) = (Layer::new(), Layer::new());
        for (index, (step, place)) in diagram.steps.iter().zip(places).enumerate() {
            if !is_seen(place.start, place.departure + 300.0) || !self.has_happened(index) {
                continue;
            }
            let is_dimmed = matches!(&focus, HighlightedPart::CausalPast(past) if !past[index]);
            match step.divider {
                // In a vertical diagram, the divider's text lies among the lanes, so it goes on top of the arrows.
                Some(divider) => {
                    let layer = if self.geometry.is_vertical && divider != Divider::Omission {
                        &mut marks
                    } else {
                        &mut dividers
                    };
                    layer.push((place.arrival, self.draw_divider(step, place, divider)));
                }
                None => marks.extend(
                    self.draw_step(step, place)
                        .into_iter()
                        .map(|shape| (place.arrival, dim_if(is_dimmed, shape))),
                ),
            }
        }
        let (callouts, notes) = self.draw_notes();
        let untiled = |shapes: Vec<Shape>| shapes.into_iter().map(|shape| (0.0, shape)).collect();
        let layers = [
            backgrounds,
            untiled(self.draw_lanes()),
            untiled(callouts),
            dividers,
            arrows,
            marks,
            untiled(notes),
        ];
        let rounds = diagram.headings.iter().filter(|heading| self.has_happened(heading.step_range.0));
        let notes = diagram.notes.iter().map(|note| {
            said!(
                sight.lang,
                "Note at {time} ms: {note}",
                time = note.time.as_ms().round(),
                note = note.text.as_str()
            )
        });
        let bar = self.legend.time_bar.iter().map(|bar| bar.description.clone());
        Drawing {
            zoom: self.zoom,
            under: layers.map(tiled).into(),
            things: if sight.is_figure { Vec::new() } else { self.interactive_items(sight, &visible) },
            spoken: rounds.map(|heading| heading.accessible_text.clone()).chain(notes).chain(bar).collect(),
            ..Drawing::default()
        }
    }

    /// Returns the index, the heading and the extent along the time axis of each round that has begun.
    fn round_boxes(&self) -> impl Iterator<Item = (usize, &RoundHeading, Point)> {
        let headings = self.diagram.headings.iter().enumerate();
        headings
            .filter(|(_, heading)| self.has_happened(heading.step_range.0))
            .map(|(index, heading)| (index, heading, self.round_time_extent(index)))
    }

    /// Draws the headings that lie wholly in the `visible` range of the time axis, given in pixels. In a horizontal
    /// diagram, a heading slides along its round's box to stay there.
    #[must_use]
    pub fn draw_headings(&self, visible: Range<f64>) -> Shape {
        let (start, end) = (visible.start / self.zoom, visible.end / self.zoom);
        let draw = |(_, heading, along): (usize, &RoundHeading, Point)| {
            let mut area = self.layout.steps[heading.step_range.0].heading?;
            let slack = if self.geometry.is_vertical { 0.0 } else { (along.1 - area.right()).max(0.0) };
            area.x += (start - area.left()).clamp(0.0, slack);
            let is_whole = start - 4.0 <= area.left() && area.right() <= end + 4.0;
            is_whole.then(|| {
                self.draw_heading(heading, &area).with(
                    "data-key",
                    heading.start_record.to_string() + "-" + &heading.step_range.0.to_string(),
                )
            })
        };
        Shape::group("", self.round_boxes().filter_map(draw).collect())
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

    /// Returns the start and end of a round's box along the time axis.
    fn round_time_extent(&self, index: usize) -> Point {
        let (headings, places) = (&self.diagram.headings, &self.layout.steps);
        let (heading, last) = (&headings[index], &places[headings[index].step_range.1]);
        let start = places[heading.step_range.0].heading_start;
        let least = start
            + if self.geometry.is_vertical {
                vertical_heading_height(heading)
            } else {
                heading_width(heading) - 2.0
            };
        let end = last.marker.map_or(last.arrival + 8.0, |mark| mark.right() + 5.0).max(least);
        // Boxes on the same side do not overlap.
        let is_next = |other: &&RoundHeading| {
            self.geometry.is_vertical || other.is_on_far_side == heading.is_on_far_side
        };
        let next = headings[index + 1..]
            .iter()
            .find(is_next)
            .map(|next| places[next.step_range.0].heading_start - 2.0);
        (start, next.filter(|next| *next >= least - 2.0).unwrap_or(end).min(end))
    }

    /// Returns the start and end of a round's box across the time axis.
    fn round_lane_extent(&self, heading: &RoundHeading) -> Point {
        let (geometry, margin) = (&self.geometry, MARKER_RADIUS + 5.0);
        match (geometry.is_vertical, heading.is_on_far_side) {
            (true, _) => (2.0, geometry.breadth - 2.0),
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
        let (area, tally) = (self.geometry.image_rect(area), heading.tally.as_ref());
        // On a phone, a long title needs the room of the votes bar.
        let texts = estimate_text_width(&heading.title, FONT_SIZE_MIN)
            + estimate_text_width(&heading.summary, SMALL_FONT_SIZE);
        let bar = tally.filter(|_| !self.geometry.is_vertical || texts + VOTES_BAR_WIDTH + 25.0 <= area.w);
        let bar_width = bar.map_or(0.0, |_| VOTES_BAR_WIDTH + 6.0);
        let summary = if tally.is_some() {
            bar_width + estimate_text_width(&heading.summary, SMALL_FONT_SIZE)
        } else {
            regular_text_width(&heading.summary, SMALL_FONT_SIZE)
        };
        let (left, mut shapes) = (area.left() + 6.0, Vec::new());
        let (title, room, second) = if self.geometry.is_vertical {
            let area = Rect { y: area.y + 1.0, h: vertical_heading_height(heading) - 1.0, ..area };
            let y = area.top() + (HEADING_HEIGHTS.1 - 1.0) / 2.0;
            shapes.push(rect("sq-title", &area, 6.0));
            ((left, y), area.w - summary - 19.0, (area.right() - summary - 6.0, y))
        } else {
            let y = area.top() + if heading.request.is_empty() { 27.0 } else { 39.0 };
            ((left, area.top() + 11.0), f64::MAX, (left, y))
        };
        if !heading.request.is_empty() {
            let room = if self.geometry.is_vertical { area.w } else { f64::MAX };
            shapes.push(fitted_text(
                "start dim",
                (left, title.1 + 14.0),
                FONT_SIZE_MIN,
                room,
                &heading.request,
            ));
        }
        shapes.push(fitted_text("start bold hued", title, LARGE_FONT_SIZE - 0.5, room, &heading.title));
        if self.has_happened(heading.step_range.1)
            && self.playback_time.is_none_or(|now| heading.until <= Some(now))
        {
            shapes.extend(bar.into_iter().flat_map(|tally| marks::draw_votes_bar(tally, second)));
            let at = (second.0 + bar_width, second.1);
            shapes.extend(
                (!heading.summary.is_empty())
                    .then(|| text(marks::tally_class(tally), at, SMALL_FONT_SIZE, &heading.summary)),
            );
        }
        Shape::group(format!("hue-{}", heading.hue), shapes)
    }

    /// Draws the lanes, with bands for the periods in which a node is the leader or is down.
    fn draw_lanes(&self) -> Vec<Shape> {
        let (geometry, layout, mut shapes) = (&self.geometry, &self.layout, Vec::new());
        let end = if self.overflows() { layout.end } else { geometry.viewport_end };
        for (index, lane) in self.diagram.lanes.iter().enumerate() {
            let across = geometry.lane_offset(index);
            let class = if lane.nodes.len() > 1 { "sq-lane merged" } else { "sq-lane" };
            shapes.push(Shape::path(
                class,
                polyline_path([geometry.lane_start, end].map(|along| geometry.xy_from_axes(along, across))),
            ));
        }

        let past = layout.steps.iter().enumerate().filter(|(step, _)| self.has_happened(*step));
        let present = self
            .playback_time
            .map_or(f64::MAX, |_| past.map(|(_, place)| place.departure).fold(0.0, f64::max));
        for band in
            self.diagram.bands.iter().filter(|band| band.from.is_none_or(|step| self.has_happened(step)))
        {
            let from = band.from.map_or(geometry.lane_start, |step| layout.steps[step].arrival);
            // A band that ended before its lane would look like a recovery.
            let until = band.until.map_or(end, |step| layout.steps[step].arrival).min(present);
            let (half, class) =
                band.hue.map_or((6.0, "sq-down".to_owned()), |hue| (2.0, format!("sq-leads hue-{hue}")));
            let across = geometry.lane_offset(band.lane);
            shapes.push(rect(
                &class,
                &geometry.rect_between((from, until), (across - half, across + half)),
                2.0,
            ));
        }
        shapes
    }

    /// Draws the lane names.
    #[must_use]
    pub fn draw_lane_names(&self) -> Shape {
        let (geometry, lanes, mut shapes) = (&self.geometry, &self.diagram.lanes, Vec::new());
        let is_staggered = geometry.is_staggered;
        for (index, lane) in lanes.iter().enumerate() {
            let across = geometry.lane_offset(index);
            let number = lane.nodes.iter().next().map_or(index, |node| node.index()) + 1;
            let short_name =
                |room| shorten_name(&lane.name, number, &mut lanes.iter().map(|own| &*own.name), room);
            let class = if lane.nodes.is_empty() { "dim" } else { "bold" };
            let has_votes = !lane.votes_label.is_empty()
                && (geometry.is_vertical || geometry.lane_spacing >= 2.0 * LINE_HEIGHT + 2.0);
            let (name, votes) = if geometry.is_vertical {
                let room =
                    if is_staggered { 1.9 * geometry.lane_spacing } else { geometry.lane_spacing - 8.0 };
                let x =
                    geometry.clamp_across(across, estimate_text_width(&lane.name, FONT_SIZE_MIN).min(room));
                let y = 12.0 + if is_staggered && index % 2 == 1 { LINE_HEIGHT } else { 0.0 };
                let name = fitted_text(
                    class,
                    (x, y),
                    if is_staggered { FONT_SIZE_MIN } else { LARGE_FONT_SIZE },
                    room,
                    &short_name(room),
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
                    &short_name(geometry.lane_start - 13.0),
                );
                (name, text("dim end", (x, y + LINE_HEIGHT), FONT_SIZE_MIN, &lane.votes_label))
            };
            let key = lane.nodes.iter().next().filter(|_| lane.nodes.len() == 1).map(|node| node.to_string());
            shapes.push(with_highlight_keys(name, &key.unwrap_or_default()));
            shapes.extend(has_votes.then_some(votes));
        }
        Shape::group("", shapes)
    }

    /// Returns an arrow's endpoints, along and across the time axis.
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
        let [from, to] = [from, to].map(|(along, across)| self.geometry.xy_from_axes(along, across));
        let (x, y) = direction(from, to);
        // In a vertical diagram, a marker with a text is centred on its lane, and would hide the arrow's head.
        let pill = step.and_then(|(_, place)| place.marker).filter(|_| self.geometry.is_vertical && !is_lost);
        let to_edge = pill.map_or(0.0, |pill| (pill.h / 2.0 / x.abs()).min(pill.w / 2.0 / y.abs()));
        let short = short.max(to_edge).min(distance(from, to));
        let tip = (to.0 - short * x, to.1 - short * y);
        let corner = |side: f64| (tip.0 - 7.0 * x + side * y, tip.1 - 7.0 * y - side * x);
        let mut shapes = Vec::from_iter(
            (!is_lost).then(|| Shape::path("sq-head", polyline_path([tip, corner(2.8), corner(-2.8)]) + "z")),
        );
        let end = if is_lost { tip } else { (tip.0 - 3.0 * x, tip.1 - 3.0 * y) };
        shapes.push(Shape::path("sq-line", polyline_path([from, end])));
        let style = match arrow.style {
            _ if is_chosen => "chosen",
            _ if arrow.to_step.is_none() => "flying",
            ArrowStyle::Client => "client",
            _ if arrow.is_critical => "critical",
            ArrowStyle::Request | ArrowStyle::Reply => "",
            ArrowStyle::Faint => "faint",
        };
        Shape::group(format!("sq-arrow {style} {}", colour_class(arrow.colour)), shapes)
    }

    fn draw_note_text(&self, note: &ColouredText, words: &str, area: &Rect) -> Shape {
        let area = self.geometry.image_rect(area);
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
            let at = self.geometry.xy_from_axes(
                if step.has_outgoing_arrow { place.departure } else { place.arrival },
                self.geometry.lane_offset(step.lane),
            );
            shapes.push(Shape::circle(format!("sq-dot {colour}"), at, 3.2));
        }
        for (mark, area) in [(&step.mark, place.marker), (&step.own_vote, place.own_vote_marker)] {
            shapes.extend(mark.as_ref().zip(area).map(|(mark, area)| {
                marks::draw_marker(mark, &self.geometry.image_rect(&area), self.geometry.is_vertical)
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
            true => (0.0, geometry.breadth),
            false => (geometry.lane_offset(0) - 14.0, geometry.footer_centre - LINE_HEIGHT / 2.0 - 1.0),
        };
        let line = |class, along: f64| {
            Shape::path(
                class,
                polyline_path([geometry.xy_from_axes(along, ends.0), geometry.xy_from_axes(along, ends.1)]),
            )
        };
        let mut shapes = match divider {
            Divider::Omission => {
                let gap = rect("sq-gap", &geometry.rect_between((at - 3.0, at + 3.0), ends), 0.0);
                vec![gap, line("sq-cut", at - 3.0), line("sq-cut", at + 3.0)]
            }
            Divider::Note(_) => Vec::new(),
            Divider::Fault => vec![line("sq-fault", at)],
            Divider::Violation => vec![line("sq-violation", at)],
        };
        if let Some((words, area)) = step.text().zip(place.note.map(|area| self.geometry.image_rect(&area))) {
            shapes.extend(geometry.is_vertical.then(|| rect("sq-gap", &area.expanded(2.0), 0.0)));
            let class = if divider == Divider::Omission { "dim" } else { "bad" };
            shapes.push(fitted_text(class, area.centre(), SMALL_FONT_SIZE, area.w / 0.9 + 0.1, &words));
        }
        Shape::group("", shapes)
    }
}
