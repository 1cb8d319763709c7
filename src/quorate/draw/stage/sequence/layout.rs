//! Places the steps along the time axis. Each step goes at the earliest position that is after its causes and
//! leaves room for its text.
//!
//! For each position across the time axis, a *skyline* records how far along the axis the space is occupied. Every
//! marker and label is placed beyond the skyline, so none can overlap.

use super::frame::{
    HEADING_HEIGHTS, LARGE_FONT_SIZE, LINE_HEIGHT, MARKER_RADIUS, SMALL_FONT_SIZE, SequenceGeometry,
    TEXT_LANE_OFFSET, regular_text_width,
};
use super::marks::{self, VOTES_BAR_WIDTH};
use crate::view::scene::geometry::{FONT_SIZE_MIN, Rect, estimate_text_width};
use crate::view::sequence::{
    ArrowStyle, Diagram, Divider, LaneMark, MarkKind, RoundHeading, SequenceArrow, SequenceStep,
    StepOrdering, StoryNote,
};

/// The candidate lengths of an arrow along the time axis. The longest one with which the diagram fits is used.
const ARROW_LENGTHS: [f64; 4] = [76.0, 58.0, 44.0, 32.0];
/// The length of an arrow along the time axis in a vertical diagram.
const VERTICAL_ARROW_LENGTH: f64 = 32.0;
/// The length along the time axis of a phase in which every node sends to every other, in a vertical diagram.
const ALL_TO_ALL_LENGTH: f64 = 64.0;
const CLIENT_ARROW_LENGTH: f64 = 16.0;
/// The least distance between two steps on a lane, so that their order can be seen.
const STEP_SPACING: f64 = 7.0;
/// The empty space after the last step.
pub(super) const END_MARGIN: f64 = 8.0;
/// The resolution of the skyline, which tracks the space that is already occupied, and the minimum distance between
/// two labels.
const SKYLINE_CELL_SIZE: f64 = 1.0;
const LABEL_GAP: f64 = 4.0;
/// The same along the time axis of a vertical diagram, where an arrow must show between two stacked markers.
const VERTICAL_LABEL_GAP: f64 = 7.0;
/// The space before an event that begins something new in a vertical diagram.
const VERTICAL_PAUSE: f64 = 14.0;
/// The padding on each side of a label, so that two labels do not read as one.
const LABEL_PADDING: f64 = 3.5;

/// The positions of a step's parts. In each area, `x` is along the time axis and `y` is
/// across it.
#[derive(Clone, Debug, Default)]
pub(super) struct StepLayout {
    /// The positions at which the step's first part begins, its incoming messages arrive and its outgoing messages
    /// leave.
    pub start: f64,
    pub arrival: f64,
    pub departure: f64,
    /// The position along the time axis at which the heading of the round that starts with this diagram step begins.
    pub heading_start: f64,
    pub marker: Option<Rect>,
    pub own_vote_marker: Option<Rect>,
    pub note: Option<Rect>,
    pub label: Option<Rect>,
    pub heading: Option<Rect>,
}

impl StepLayout {
    fn areas_mut(&mut self) -> impl Iterator<Item = &mut Rect> {
        [&mut self.marker, &mut self.own_vote_marker, &mut self.note, &mut self.label, &mut self.heading]
            .into_iter()
            .flatten()
    }

    /// Moves the step along the time axis.
    fn shift(&mut self, by: f64) {
        self.areas_mut().for_each(|area| area.x += by);
        (self.arrival, self.departure, self.heading_start) =
            (self.arrival + by, self.departure + by, self.heading_start + by);
    }

    /// Moves the step's heading and what it sends along the time axis. What it receives stays.
    fn delay_sending(&mut self, by: f64) {
        self.label.iter_mut().chain(&mut self.own_vote_marker).for_each(|area| area.x += by);
        (self.departure, self.heading_start) = (self.departure + by, self.heading_start + by);
    }

    fn end(&mut self) -> f64 {
        let leave = self.departure;
        self.areas_mut().map(|area| area.right()).fold(leave, f64::max)
    }
}

pub(super) struct SequenceLayout {
    pub steps: Vec<StepLayout>,
    /// The positions of the current time and of the end of the diagram.
    pub now_position: f64,
    pub end: f64,
}

impl SequenceLayout {
    pub(super) fn compute(diagram: &Diagram, geometry: &SequenceGeometry) -> Self {
        if geometry.is_vertical {
            let mut layout = StepPlacer::new(diagram, geometry, VERTICAL_ARROW_LENGTH).place_all();
            (0..diagram.headings.len())
                .for_each(|heading| layout.insert_heading_gap(diagram, geometry, heading));
            return layout;
        }
        let mut shortest_first = ARROW_LENGTHS
            .into_iter()
            .rev()
            .map(|length| StepPlacer::new(diagram, geometry, length).place_all());
        let fits = |layout: &Self| layout.end <= geometry.viewport_end;
        let shortest = shortest_first.next().expect("there are several lengths");
        if fits(&shortest) { shortest_first.take_while(fits).last().unwrap_or(shortest) } else { shortest }
    }

    /// Inserts space for a heading across all lanes of a vertical diagram. This is done after the steps are placed,
    /// so that concurrent steps stay side by side.
    fn insert_heading_gap(&mut self, diagram: &Diagram, geometry: &SequenceGeometry, heading: usize) {
        let own = diagram.headings[heading].step_range.0;
        let at = self.steps[own].heading_start;
        let is_later = |area: &Rect| area.left() > at - 0.1;
        let earlier = self.steps.iter_mut().flat_map(StepLayout::areas_mut).filter(|area| !is_later(area));
        let top = earlier.map(|area| area.right() + 1.0).fold(at, f64::max);
        let bottom = top + vertical_heading_height(&diagram.headings[heading]) + 3.0;
        let by = bottom - at;
        for (index, place) in self.steps.iter_mut().enumerate() {
            let stays = |area: Option<Rect>, point: f64| area.map_or(point <= at, |area| !is_later(&area));
            let arrives_before = stays(
                place.marker.or(place.own_vote_marker.filter(|_| place.departure == place.arrival)),
                place.arrival,
            );
            let leaves_before = place.departure == place.arrival && arrives_before
                || stays(place.own_vote_marker, place.departure);
            place.areas_mut().filter(|area| is_later(area)).for_each(|area| area.x += by);
            place.arrival += if arrives_before { 0.0 } else { by };
            place.departure += if leaves_before { 0.0 } else { by };
            place.start += if place.start > at { by } else { 0.0 };
            place.heading_start +=
                if place.heading_start > at || place.heading_start == at && index > own { by } else { 0.0 };
        }
        let place = &mut self.steps[own];
        (place.heading_start, place.heading) =
            (top + 2.0, Some(Rect::from_corners((top, 2.0), (bottom, geometry.breadth - 2.0))));
        (self.now_position, self.end) = (self.now_position + by, self.end + by);
    }
}

/// The width of a heading above the lanes.
pub(super) fn heading_width(heading: &RoundHeading) -> f64 {
    let summary = if heading.tally.is_some() {
        VOTES_BAR_WIDTH + 6.0 + estimate_text_width(&heading.summary, SMALL_FONT_SIZE)
    } else {
        regular_text_width(&heading.summary, SMALL_FONT_SIZE)
    };
    let request = regular_text_width(&heading.request, FONT_SIZE_MIN);
    estimate_text_width(&heading.title, LARGE_FONT_SIZE - 0.5).max(summary).max(request) + 10.0
}

/// The height of a heading across the lanes.
pub(super) fn vertical_heading_height(heading: &RoundHeading) -> f64 {
    HEADING_HEIGHTS.1 + if heading.request.is_empty() { 0.0 } else { LINE_HEIGHT }
}

struct StepPlacer<'a> {
    diagram: &'a Diagram,
    geometry: &'a SequenceGeometry,
    arrow_length: f64,
    placed_steps: Vec<StepLayout>,
    skyline: Vec<f64>,
    /// For each round, the first step at which one of its messages ends.
    first_arrivals: Vec<usize>,
    /// For each step, the round of the messages that it sends.
    sent_rounds: Vec<Option<usize>>,
    /// For each lane, the position at which its last step ends.
    lane_ends: Vec<f64>,
    /// The earliest position along the time axis at which the next diagram step may be placed, and the furthest
    /// position of any step so far.
    position_min: f64,
    furthest_step_position: f64,
}

impl<'a> StepPlacer<'a> {
    fn new(diagram: &'a Diagram, geometry: &'a SequenceGeometry, arrow_length: f64) -> Self {
        let (start, mut first_arrivals) = (geometry.lane_start, vec![usize::MAX; diagram.headings.len()]);
        for (round, step) in diagram.arrows.iter().filter_map(|arrow| arrow.heading.zip(arrow.to_step)) {
            first_arrivals[round] = first_arrivals[round].min(step);
        }
        let mut sent_rounds = vec![None; diagram.steps.len()];
        diagram.arrows.iter().for_each(|arrow| sent_rounds[arrow.from_step] = arrow.heading);
        Self {
            diagram,
            sent_rounds,
            first_arrivals,
            geometry,
            arrow_length,
            placed_steps: Vec::new(),
            skyline: vec![start - LABEL_GAP + 1.0; (geometry.breadth / SKYLINE_CELL_SIZE) as usize + 1],
            lane_ends: vec![start; diagram.lanes.len()],
            position_min: start + 12.0,
            furthest_step_position: start,
        }
    }

    fn place_all(mut self) -> SequenceLayout {
        for step in &self.diagram.steps {
            let mut place = self.place_step(step);
            self.reserve(step, &mut place);
            self.placed_steps.push(place);
            if let (Some(Divider::Note(note)), true) = (step.divider, self.geometry.is_vertical) {
                self.send_below_note(&self.diagram.notes[note]);
            }
        }
        let is_flying = self.diagram.arrows.iter().any(|arrow| arrow.to_step.is_none());
        let now_position =
            self.furthest_step_position + if is_flying { self.arrow_length * 0.8 } else { 10.0 };
        let end = self.skyline.iter().copied().fold(now_position, f64::max) + END_MARGIN + 2.0;
        SequenceLayout { steps: self.placed_steps, now_position, end }
    }

    /// Moves what the receiver of a note's message sends next below the note's box, which would otherwise cover it.
    fn send_below_note(&mut self, note: &StoryNote) {
        let arrows = &self.diagram.arrows;
        let receiver =
            note.target_arrow.and_then(|arrow| arrows[arrow].to_step).filter(|to| *to < note.divider_step);
        let is_unplaced = |to: &usize| {
            let mut sent = arrows.iter().filter(|arrow| arrow.from_step == *to).peekable();
            sent.peek().is_some() && sent.all(|arrow| arrow.to_step.is_none_or(|end| end > note.divider_step))
        };
        let Some(receiver) = receiver.filter(is_unplaced) else { return };
        let (step, mut place) = (&self.diagram.steps[receiver], self.placed_steps[receiver].clone());
        let first = step
            .heading
            .map(|_| place.heading_start)
            .or(place.label.or(place.own_vote_marker).map(|area| area.left()));
        place.delay_sending(self.position_min - 2.0 - first.unwrap_or(place.departure));
        let position_min = self.position_min;
        self.reserve(step, &mut place);
        (self.placed_steps[receiver], self.position_min) = (place, position_min);
    }

    /// The earliest position at which an arrow can end.
    fn earliest_arrival(&self, arrow: &SequenceArrow) -> f64 {
        let heading = arrow
            .heading
            .map(|heading| &self.diagram.headings[heading])
            .filter(|_| !self.geometry.is_vertical);
        // A client's arrow is short, but slants enough to clear the markers on the lanes that it crosses.
        let lanes = self.diagram.steps[arrow.from_step].lane.abs_diff(arrow.to_lane);
        let least = if arrow.style == ArrowStyle::Client {
            (CLIENT_ARROW_LENGTH * (1.0 + lanes as f64) / 2.0).min(self.arrow_length * 1.2)
        } else {
            self.arrow_length
        };
        let from = &self.placed_steps[arrow.from_step];
        if let Some(round) =
            arrow.heading.map(|own| &self.diagram.headings[own]).filter(|round| round.is_all_to_all)
            && self.geometry.is_vertical
            && round.step_range.0 <= arrow.from_step
        {
            return (from.departure + least)
                .max(self.placed_steps[round.step_range.0].heading_start + ALL_TO_ALL_LENGTH);
        }
        // The messages of a round fill the width of its heading.
        let fill = heading.filter(|heading| heading.step_range.0 <= arrow.from_step).map_or(0.0, |heading| {
            let share = if heading.has_replies { 0.45 } else { 1.0 };
            let is_first = self.diagram.steps[arrow.from_step].lane
                == self.diagram.steps[heading.step_range.0].lane
                || !heading.has_replies;
            if is_first {
                self.placed_steps[heading.step_range.0].heading_start + heading_width(heading) * share
            } else {
                0.0
            }
        });
        (from.departure + least).max(fill)
    }

    fn skyline_cells(&self, area: &Rect) -> std::ops::Range<usize> {
        let cell = |across: f64| ((across / SKYLINE_CELL_SIZE).max(0.0) as usize).min(self.skyline.len());
        cell(area.top())..cell(area.bottom() + SKYLINE_CELL_SIZE * 0.99)
    }

    /// Returns how far an area must move along the time axis so that it overlaps nothing that is already placed.
    fn shift_to_clear(&self, area: &Rect) -> f64 {
        let gap = if self.geometry.is_vertical { VERTICAL_LABEL_GAP } else { LABEL_GAP };
        self.skyline[self.skyline_cells(area)]
            .iter()
            .map(|taken| taken + gap - area.left())
            .fold(0.0, f64::max)
    }

    /// Returns how much later a labelled message must leave to clear the text between the lanes.
    fn departure_shift(&self, step: &SequenceStep, leave: f64) -> f64 {
        let Some((_, to)) = step.label else { return 0.0 };
        let (from, sign) = (self.geometry.lane_offset(step.lane), if to > step.lane { 1.0 } else { -1.0 });
        let delay = |lanes: usize| {
            let (far, whole) = (
                (lanes as f64 + 0.5) * self.geometry.lane_spacing,
                to.abs_diff(step.lane) as f64 * self.geometry.lane_spacing,
            );
            self.shift_to_clear(&Rect::from_centre(
                (leave + self.arrow_length * (far - LINE_HEIGHT / 2.0) / whole, from + sign * far),
                (0.0, 2.0),
            )) - LABEL_GAP
        };
        (0..to.abs_diff(step.lane)).map(delay).fold(0.0, f64::max)
    }

    fn place_step(&self, step: &SequenceStep) -> StepLayout {
        let marker = step.mark.as_ref().map(|mark| self.marker_area(step, mark));
        let mut place = match (step.divider, self.geometry.is_vertical) {
            (Some(divider), _) => return self.place_divider(step, divider),
            (None, true) => self.lay_out_vertical(step, marker),
            (None, false) => self.lay_out_horizontal(step, marker),
        };
        let last = self.lane_ends[step.lane] + STEP_SPACING;
        let before = place
            .marker
            .or(place.own_vote_marker.filter(|_| place.departure == 0.0))
            .map_or(0.0, |mark| -mark.left());
        let is_later = self
            .placed_steps
            .len()
            .checked_sub(1)
            .map(|last| &self.diagram.steps[last])
            .is_some_and(|last| last.divider.is_none() && last.at < step.at);
        let pause = if self.geometry.is_vertical && is_later && step.incoming_arrows.is_empty() {
            VERTICAL_PAUSE
        } else {
            0.0
        };
        let own = match step.order {
            StepOrdering::Global => (self.furthest_step_position + pause).max(last + before),
            StepOrdering::WithinLane => last + before,
            StepOrdering::Unconstrained => 0.0,
        };
        let causes =
            step.incoming_arrows.iter().map(|arrow| self.earliest_arrival(&self.diagram.arrows[*arrow]));
        place.shift(causes.fold(own.max(self.position_min), f64::max));
        // A heading across the lanes leaves the previous round its room, so that concurrent rounds do not tangle. That
        // room would stay empty if this round overtakes the other.

        let previous = step.heading.filter(|own| {
            self.geometry.is_vertical && *own > 0 && self.first_arrivals[own - 1] < self.first_arrivals[*own]
        });
        if let Some(round) = previous.map(|own| &self.diagram.headings[own - 1])
 // A heading may be added to a step that precedes the previous heading's.
 && let Some(opening) = self.placed_steps.get(round.step_range.0)
        {
            let hops = if round.has_replies { 2.0 } else { 1.0 };
            let end = opening.departure + hops * self.arrow_length + MARKER_RADIUS;
            let by = (end - place.heading_start).max(0.0);
            match step.incoming_arrows.is_empty() {
                true => place.shift(if by > 0.0 { by + place.heading_start - place.arrival } else { 0.0 }),
                false => place.delay_sending(by),
            }
        }
        // The other requesters in an all-to-all round also send below its heading.
        let round = self.sent_rounds[self.placed_steps.len()].map(|own| &self.diagram.headings[own]);
        if let Some(round) = round.filter(|round| round.is_all_to_all && self.geometry.is_vertical)
            && let Some(opening) = self.placed_steps.get(round.step_range.0)
        {
            place.delay_sending((opening.departure - place.departure).max(0.0));
        }
        // A label delays only its own outgoing message, not the incoming ones.
        let label = place.label.take_if(|_| !self.geometry.is_vertical);
        let clearance = place.areas_mut().map(|area| self.shift_to_clear(area)).fold(0.0, f64::max);
        place.shift(clearance);
        if let Some(mut label) = label {
            label.x += clearance;
            let delay = self.shift_to_clear(&label).max(self.departure_shift(step, place.departure));
            (place.label, place.departure) =
                (Some(Rect { x: label.x + delay, ..label }), place.departure + delay);
        }
        place
    }

    /// Returns a marker's area for a step at position 0.
    fn marker_area(&self, step: &SequenceStep, mark: &LaneMark) -> Rect {
        let (lane, (wide, high)) = (self.geometry.lane_offset(step.lane), marks::size(mark));
        let short = |is_from_before: bool| if is_from_before { -1.0 } else { 1.0 };
        match (mark.kind, self.geometry.is_vertical) {
            (MarkKind::MessageLost(side), false) => Rect::from_centre(
                (wide / 2.0 - 5.0, lane + short(side) * TEXT_LANE_OFFSET),
                (wide, LINE_HEIGHT),
            ),
            (MarkKind::MessageLost(side), true) => {
                let (wide, across) = (
                    regular_text_width(&mark.note.text, SMALL_FONT_SIZE).max(11.0),
                    lane + short(side) * self.geometry.lane_spacing * 0.4,
                );
                Rect::from_centre(
                    (LINE_HEIGHT / 2.0, self.geometry.clamp_across(across, wide)),
                    (LINE_HEIGHT + 11.0, wide),
                )
            }
            (_, false) => Rect::from_centre((wide / 2.0 - high / 2.0, lane), (wide, high)),
            (_, true) => Rect::from_centre((0.0, self.geometry.clamp_across(lane, wide)), (high, wide)),
        }
    }

    /// Lays out a step at position 0 of a horizontal diagram, with markers on its lane and text beside the lane.
    fn lay_out_horizontal(&self, step: &SequenceStep, marker: Option<Rect>) -> StepLayout {
        let (lane, last) = (self.geometry.lane_offset(step.lane), self.diagram.lanes.len() - 1);
        let mut place = StepLayout { marker, ..StepLayout::default() };
        let end = |area: Rect| (area.right() - MARKER_RADIUS).max(0.0);
        place.departure = place.marker.filter(|_| !step.is_loss()).map_or(0.0, end);
        place.heading_start = place.departure;
        if let Some(mark) = &step.own_vote {
            let mut area = self.marker_area(step, mark);
            area.x += place.marker.map_or(0.0, |before| before.right() + 2.0 - area.left());
            (place.own_vote_marker, place.departure) = (Some(area), end(area));
        }
        let towards = step.label.as_ref().map(|(_, to)| if *to > step.lane { 1.0 } else { -1.0 });
        if let Some(((label, to), side)) = step.label.as_ref().zip(towards) {
            // The label goes to the right of its arrow.
            let crossing = self.arrow_length * (TEXT_LANE_OFFSET + LINE_HEIGHT / 2.0)
                / (self.geometry.lane_offset(*to) - lane).abs();
            let wide = estimate_text_width(&label.text, SMALL_FONT_SIZE) + 2.0 * LABEL_PADDING;
            place.label = Some(Rect::from_centre(
                (
                    place.departure + crossing.min(self.arrow_length) + 2.0 + wide / 2.0,
                    lane + side * TEXT_LANE_OFFSET,
                ),
                (wide, LINE_HEIGHT),
            ));
        }
        if let Some(text) = step.text() {
            let usual = if step.lane == last && last > 0 { 1.0 } else { -1.0 };
            let (wide, side) = (
                estimate_text_width(&text, SMALL_FONT_SIZE) + 2.0 * LABEL_PADDING,
                towards.map_or(usual, |side: f64| -side),
            );
            let is_outside = side < 0.0 && step.lane == 0 || side > 0.0 && step.lane == last;
            // Arrows leave to the right and arrive from the left.
            let middle = match (step.has_outgoing_arrow, step.incoming_arrows.is_empty()) {
                _ if is_outside && step.heading.is_some() => wide / 2.0,
                _ if is_outside => 0.0,
                (true, true) => 4.0 - wide / 2.0,
                (true, false) => 0.0,
                (false, _) => wide / 2.0 - 4.0,
            };
            place.note =
                Some(Rect::from_centre((middle, lane + side * TEXT_LANE_OFFSET), (wide, LINE_HEIGHT)));
        }
        place.heading = step.heading.map(|heading| &self.diagram.headings[heading]).map(|heading| {
            let (wide, top) = (
                heading_width(heading) - LABEL_GAP,
                self.geometry.heading_offsets[usize::from(heading.is_on_far_side)],
            );
            Rect::from_corners(
                (place.heading_start, top),
                (place.heading_start + wide, top + HEADING_HEIGHTS.0 - 3.0),
            )
        });
        place
    }

    /// Lays out a step at position 0 of a vertical diagram, with its parts stacked.
    fn lay_out_vertical(&self, step: &SequenceStep, marker: Option<Rect>) -> StepLayout {
        let (geometry, lane) = (self.geometry, self.geometry.lane_offset(step.lane));
        let mut place = StepLayout { marker, ..StepLayout::default() };
        let mut top = place.marker.map_or(
            if step.incoming_arrows.is_empty() && step.has_outgoing_arrow { 0.0 } else { 5.0 },
            |mark| mark.right() + 1.0,
        );
        let mut row = |high: f64, wide: f64, across: f64| {
            top += high + 1.0;
            Rect::from_centre((top - 1.0 - high / 2.0, geometry.clamp_across(across, wide)), (high, wide))
        };
        let fitted = |text: &str| estimate_text_width(text, SMALL_FONT_SIZE).min(geometry.breadth - 4.0);
        place.note = step.text().map(|text| row(LINE_HEIGHT, fitted(&text), lane));
        place.heading_start = step.heading.map_or(0.0, |_| row(0.0, 0.0, lane).x + 0.5);
        place.label = step.label.as_ref().map(|(label, to)| {
            let (wide, side) = (fitted(&label.text), if *to > step.lane { 1.0 } else { -1.0 });
            row(LINE_HEIGHT, wide, lane + side * (wide / 2.0 + 2.0))
        });
        let has_rows = place.note.or(place.label).is_some() || step.heading.is_some();
        if let Some(mark) = &step.own_vote {
            let mut area = self.marker_area(step, mark);
            area.x += if has_rows || place.marker.is_some() { top + MARKER_RADIUS } else { 0.0 };
            (place.own_vote_marker, place.departure) = (Some(area), area.x);
        } else if has_rows && step.has_outgoing_arrow {
            place.departure = top + 3.0;
        }
        place
    }

    /// Places a divider, which is a line across all lanes, after all earlier steps.
    fn place_divider(&self, step: &SequenceStep, divider: Divider) -> StepLayout {
        let (geometry, text) = (self.geometry, step.text().unwrap_or_default());
        let (first, last) =
            (geometry.lane_offset(0), geometry.lane_offset(self.diagram.lanes.len().saturating_sub(1)));
        // A cut also goes after the headings, so that it does not run through their boxes.
        let crossed = match (geometry.is_vertical, divider) {
            (true, _) => (0.0, geometry.breadth),
            // A note about a message takes no space along the time axis.
            (false, Divider::Note(note)) if self.diagram.notes[note].target_arrow.is_some() => {
                let at = self.furthest_step_position.max(self.position_min);
                return StepLayout { arrival: at, departure: at, ..StepLayout::default() };
            }
            (false, Divider::Omission) => (0.0, geometry.footer_centre - LINE_HEIGHT / 2.0 - 2.0),
            (false, Divider::Fault | Divider::Violation | Divider::Note(_)) => {
                (first - TEXT_LANE_OFFSET - LINE_HEIGHT / 2.0, last + TEXT_LANE_OFFSET + LINE_HEIGHT / 2.0)
            }
        };
        let thickness = if let (Divider::Note(note), true) = (divider, geometry.is_vertical) {
            super::notes::box_size(&self.diagram.notes[note]).1
        } else if geometry.is_vertical {
            LINE_HEIGHT + 6.0
        } else if divider == Divider::Omission {
            12.0
        } else {
            4.0
        };
        let line = Rect::from_corners((-thickness / 2.0, crossed.0), (thickness / 2.0, crossed.1));
        let wide = regular_text_width(&text, SMALL_FONT_SIZE) + 2.0 * LABEL_PADDING;
        let note = match geometry.is_vertical {
            true => Rect::from_centre(
                (0.0, geometry.breadth / 2.0),
                (LINE_HEIGHT, wide.min(geometry.breadth - 4.0)),
            ),
            false => {
                Rect::from_centre(((wide / 2.0 - 24.0).max(0.0), geometry.footer_centre), (wide, LINE_HEIGHT))
            }
        };
        let mut place = StepLayout { marker: Some(line), note: Some(note), ..StepLayout::default() };
        place.shift(self.furthest_step_position.max(self.position_min - 12.0) + thickness / 2.0 + 7.0);
        let clearance = place.areas_mut().map(|area| self.shift_to_clear(area)).fold(0.0, f64::max);
        place.shift(clearance);
        // A violation often ends the diagram, so its long text uses the free room before it.
        if let Some(note) = &mut place.note
            && divider == Divider::Violation
            && !geometry.is_vertical
        {
            note.x -= (wide - 48.0).max(0.0);
            note.x += self.shift_to_clear(note);
        }
        place
    }

    /// Reserves the space that a step occupies.
    fn reserve(&mut self, step: &SequenceStep, place: &mut StepLayout) {
        place.start = place.arrival;
        let mut start = place.arrival;
        for area in place.areas_mut() {
            let cells = self.skyline_cells(area);
            self.skyline[cells].iter_mut().for_each(|taken| *taken = taken.max(area.right()));
            start = start.min(area.left());
        }
        place.start = start;
        let on_lane = place
            .own_vote_marker
            .or(place.marker)
            .map_or(place.departure, |mark| mark.right().max(place.departure));
        let on_lane = if self.geometry.is_vertical { place.end() } else { on_lane };
        if step.divider.is_some() && place.marker.is_some() {
            (self.position_min, self.furthest_step_position) = (on_lane + 8.0, on_lane + 8.0);
            return;
        }
        self.furthest_step_position = self.furthest_step_position.max(place.departure);
        if step.order == StepOrdering::Global {
            self.position_min = place.arrival;
        }
        if step.order != StepOrdering::Unconstrained {
            self.lane_ends[step.lane] = on_lane;
        }
    }
}
