//! Places the steps along the time axis. Each step goes at the earliest position that is after its causes and
//! leaves room for its text.
//!
//! For each position across the time axis, a *skyline* records how far along the axis the space is occupied. Every
//! marker and label is placed beyond the skyline, so none can overlap.

use super::frame::{BESIDE, Frame, HEADING, LARGE, LINE, RADIUS, SMALL, plain_width};
use super::marks::{self, BAR};
use crate::view::scene::geometry::{Rect, width};
use crate::view::sequence::{Arrow, ArrowStyle, Diagram, Divider, Heading, Mark, MarkKind, Order, Step};

/// The candidate lengths of an arrow along the time axis. The longest one with which the diagram fits is used.
const HOPS: [f64; 4] = [76.0, 58.0, 44.0, 32.0];
/// The length of an arrow along the time axis in a vertical diagram.
const UPRIGHT_HOP: f64 = 32.0;
const CLIENT_HOP: f64 = 16.0;
/// The arrow length to use when space is short.
const TIGHT_HOP: f64 = 18.0;
/// A message arrow's length along the time axis when a vertical diagram of only the main events still does not fit.
const FLAT_HOP: f64 = 8.0;
/// The resolution of the skyline, which tracks the space that is already occupied, and the minimum distance between
/// two labels.
const CELL: f64 = 1.0;
const GAP: f64 = 4.0;
/// The padding on each side of a label, so that two labels do not read as one.
const SPACE: f64 = 3.5;

/// The positions of a step's parts on the unwrapped diagram. In each area, `x` is along the time axis and `y` is
/// across it.
#[derive(Clone, Debug, Default)]
pub(super) struct Place {
    /// The positions at which the step's first part begins, its incoming messages arrive and its outgoing messages
    /// leave.
    pub start: f64,
    pub arrive: f64,
    pub leave: f64,
    /// The position along the time axis at which the heading of the round that starts with this diagram step begins.
    pub opens: f64,
    pub mark: Option<Rect>,
    pub own_vote: Option<Rect>,
    pub note: Option<Rect>,
    pub label: Option<Rect>,
    pub heading: Option<Rect>,
}

impl Place {
    fn areas(&mut self) -> impl Iterator<Item = &mut Rect> {
        [&mut self.mark, &mut self.own_vote, &mut self.note, &mut self.label, &mut self.heading]
            .into_iter()
            .flatten()
    }

    /// Moves the step along the time axis.
    fn shift(&mut self, by: f64) {
        self.areas().for_each(|area| area.x += by);
        (self.arrive, self.leave, self.opens) = (self.arrive + by, self.leave + by, self.opens + by);
    }

    fn end(&mut self) -> f64 {
        let leave = self.leave;
        self.areas().map(|area| area.right()).fold(leave, f64::max)
    }
}

pub(super) struct Layout {
    pub places: Vec<Place>,
    /// The positions of the current time and of the end of the unwrapped diagram.
    pub now: f64,
    pub end: f64,
    pub rows: usize,
}

impl Layout {
    pub(super) fn of(diagram: &Diagram, frame: &Frame) -> Self {
        if frame.is_upright {
            let placed = |hop| {
                let mut layout = Placer::new(diagram, frame, hop).place_all();
                (0..diagram.headings.len()).for_each(|heading| layout.open_gap(diagram, frame, heading));
                layout
            };
            let fitting = |hop| Some(placed(hop)).filter(|layout| layout.end <= frame.start + frame.row);
            return fitting(UPRIGHT_HOP).unwrap_or_else(|| match diagram.is_brief {
                true => fitting(TIGHT_HOP).unwrap_or_else(|| placed(FLAT_HOP)),
                false => placed(TIGHT_HOP),
            });
        }
        let mut best = Placer::new(diagram, frame, HOPS[HOPS.len() - 1]).place_all();
        // Steep arrows are easier to follow than a second row.
        let tight = (best.rows == 2).then(|| Placer::new(diagram, frame, TIGHT_HOP).place_all());
        if let Some(tight) = tight.filter(|tight| tight.rows == 1) {
            return tight;
        }
        for hop in HOPS.into_iter().rev().skip(1) {
            let room = if frame.wraps { frame.row_start(best.rows) } else { frame.view };
            let wider = (best.end <= room).then(|| Placer::new(diagram, frame, hop).place_all());
            match wider.filter(|wider| wider.end <= room) {
                Some(wider) => best = wider,
                None => break,
            }
        }
        best
    }

    /// Inserts space for a heading across all lanes of a vertical diagram. This is done after the steps are placed,
    /// so that concurrent steps stay side by side.
    fn open_gap(&mut self, diagram: &Diagram, frame: &Frame, heading: usize) {
        let own = diagram.headings[heading].steps.0;
        let at = self.places[own].opens;
        let is_later = |area: &Rect| area.left() > at - 0.1;
        let earlier = self.places.iter_mut().flat_map(Place::areas).filter(|area| !is_later(area));
        let top = earlier.map(|area| area.right() + 1.0).fold(at, f64::max);
        let bottom = top + HEADING.1 + 3.0;
        let by = bottom - at;
        for (index, place) in self.places.iter_mut().enumerate() {
            let stays = |area: Option<Rect>, point: f64| area.map_or(point <= at, |area| !is_later(&area));
            let arrives_before =
                stays(place.mark.or(place.own_vote.filter(|_| place.leave == place.arrive)), place.arrive);
            let leaves_before =
                place.leave == place.arrive && arrives_before || stays(place.own_vote, place.leave);
            place.areas().filter(|area| is_later(area)).for_each(|area| area.x += by);
            place.arrive += if arrives_before { 0.0 } else { by };
            place.leave += if leaves_before { 0.0 } else { by };
            place.start += if place.start > at { by } else { 0.0 };
            place.opens += if place.opens > at || place.opens == at && index > own { by } else { 0.0 };
        }
        // The other requesters in an all-to-all round also send below its heading.
        for arrow in diagram.arrows.iter().filter(|arrow| arrow.heading == Some(heading) && arrow.from >= own)
        {
            let ends =
                diagram.arrows.iter().filter(|other| other.from == arrow.from).filter_map(|other| other.to);
            let is_free = ends.map(|to| self.places[to].arrive).all(|end| end > bottom + UPRIGHT_HOP / 2.0);
            let place = &mut self.places[arrow.from];
            if is_free && place.own_vote.is_none() {
                place.leave = place.leave.max(bottom + 3.0);
            }
        }
        let place = &mut self.places[own];
        (place.opens, place.heading) =
            (top + 2.0, Some(Rect::between((top, 2.0), (bottom, frame.across - 2.0))));
        (self.now, self.end) = (self.now + by, self.end + by);
    }
}

/// The width of a heading above the lanes.
pub(super) fn heading_width(heading: &Heading) -> f64 {
    let summary = if heading.tally.is_some() {
        BAR + 6.0 + width(&heading.summary, SMALL)
    } else {
        plain_width(&heading.summary, SMALL)
    };
    width(&heading.title, LARGE - 0.5).max(summary) + 10.0
}

struct Placer<'a> {
    diagram: &'a Diagram,
    frame: &'a Frame,
    hop: f64,
    places: Vec<Place>,
    skyline: Vec<f64>,
    /// For each lane, the position at which its last step ends and whether that step has a marker or dot.
    lanes: Vec<(f64, bool)>,
    /// The earliest position along the time axis at which the next diagram step may be placed, and the furthest
    /// position of any step so far.
    floor: f64,
    furthest: f64,
    /// The row of the wrapped diagram that is being filled, as (row index, index of its first step).
    row: (usize, usize),
}

impl<'a> Placer<'a> {
    fn new(diagram: &'a Diagram, frame: &'a Frame, hop: f64) -> Self {
        let (skyline, lanes) =
            (vec![0.0; (frame.across / CELL) as usize + 1], vec![(0.0, false); diagram.lanes.len()]);
        let (places, floor, furthest, row) = Default::default();
        let mut placer = Self { diagram, frame, hop, places, skyline, lanes, floor, furthest, row };
        placer.begin_row(0, 0);
        placer
    }

    fn begin_row(&mut self, row: usize, step: usize) {
        let start = self.frame.row_start(row);
        self.skyline.fill(start - GAP + 1.0);
        self.lanes.fill((start, false));
        (self.floor, self.furthest, self.row) = (start + 12.0, start, (row, step));
    }

    fn place_all(mut self) -> Layout {
        let (steps, frame) = (&self.diagram.steps, self.frame);
        // The position in the previous row at which the messages to a row's first step arrive.
        let mut arrival = None;
        while let Some(step) = steps.get(self.places.len()) {
            let (index, mut place) = (self.places.len(), self.place(step));
            let limit = frame.row_start(self.row.0 + 1);
            if frame.wraps && place.end() > limit - 2.0 && index > self.row.1 {
                let first = self.break_before(index);
                self.places.truncate(first);
                let causes =
                    steps[first].inbound.iter().map(|arrow| self.earliest(&self.diagram.arrows[*arrow]));
                let is_split = steps[first].mark.is_none() && steps[first].sends;
                arrival = causes.reduce(f64::max).filter(|_| is_split).map(|at| at.min(limit - 3.0));
                self.begin_row(self.row.0 + 1, first);
                continue;
            }
            self.take(step, &mut place);
            place.arrive = arrival.take().unwrap_or(place.arrive);
            self.places.push(place);
        }
        let is_flying = self.diagram.arrows.iter().any(|arrow| arrow.to.is_none());
        let now = self.furthest + if is_flying { self.hop * 0.8 } else { 10.0 };
        let end = self.skyline.iter().copied().fold(now, f64::max) + 10.0;
        let limit = if frame.wraps { frame.row_start(self.row.0 + 1) - 0.5 } else { f64::MAX };
        Layout { places: self.places, now: now.min(limit), end: end.min(limit), rows: self.row.0 + 1 }
    }

    /// Chooses the first step of the next row when the step at `index` does not fit. Prefers a late break that cuts
    /// few arrows.
    fn break_before(&self, index: usize) -> usize {
        let (steps, start) = (&self.diagram.steps, self.frame.row_start(self.row.0));
        let cost = |first: &usize| {
            let ends_here = steps[*first].mark.is_none()
                && steps[*first].sends
                && steps[*first]
                    .inbound
                    .iter()
                    .all(|arrow| self.diagram.arrows[*arrow].style != ArrowStyle::Client);
            let crosses = |arrow: &&Arrow| {
                arrow.from < *first && arrow.to.is_some_and(|to| to > *first || to == *first && !ends_here)
            };
            let unused =
                self.places.get(*first).map_or(0.0, |place| 1.0 - (place.start - start) / self.frame.row);
            let cut = self.diagram.arrows.iter().filter(crosses).map(|arrow| match arrow.style {
                ArrowStyle::Faint => 0.3,
                ArrowStyle::Client => 4.0,
                ArrowStyle::Request => 1.5,
                ArrowStyle::Reply | ArrowStyle::Refusal => 1.0,
            });
            ((cut.sum::<f64>().min(9.0)
                + 5.0 * unused
                + 24.0 * unused * unused
                + if steps[*first].begins_something() { 0.0 } else { 4.0 })
                * 100.0) as u64
        };
        (self.row.1 + 1..=index).rev().min_by_key(cost).unwrap_or(index)
    }

    /// The earliest position at which an arrow can end.
    fn earliest(&self, arrow: &Arrow) -> f64 {
        let heading =
            arrow.heading.map(|heading| &self.diagram.headings[heading]).filter(|_| !self.frame.is_upright);
        // A client's arrow is short, but slants enough to clear the markers on the lanes that it crosses.
        let lanes = self.diagram.steps[arrow.from].lane.abs_diff(arrow.lane);
        let least = if arrow.style == ArrowStyle::Client {
            (CLIENT_HOP * (1.0 + lanes as f64) / 2.0).min(self.hop * 1.2)
        } else {
            self.hop
        };
        let from = &self.places[arrow.from];
        // The messages of a round fill the width of its heading.
        let fill = heading.filter(|heading| heading.steps.0 <= arrow.from).map_or(0.0, |heading| {
            let share = if heading.has_replies { 0.45 } else { 1.0 };
            let is_first = self.diagram.steps[arrow.from].lane == self.diagram.steps[heading.steps.0].lane
                || !heading.has_replies;
            if is_first { self.places[heading.steps.0].opens + heading_width(heading) * share } else { 0.0 }
        });
        (from.leave + least).max(fill)
    }

    fn cells(&self, area: &Rect) -> std::ops::Range<usize> {
        let cell = |across: f64| ((across / CELL).max(0.0) as usize).min(self.skyline.len());
        cell(area.top())..cell(area.bottom() + CELL * 0.99)
    }

    /// Returns how far an area must move along the time axis so that it overlaps nothing that is already placed.
    fn clearance(&self, area: &Rect) -> f64 {
        let gap = if self.frame.is_upright { 1.0 } else { GAP };
        self.skyline[self.cells(area)].iter().map(|taken| taken + gap - area.left()).fold(0.0, f64::max)
    }

    /// Returns how much later a labelled message must leave to clear the text between the lanes.
    fn crossing(&self, step: &Step, leave: f64) -> f64 {
        let Some((_, to)) = step.label else { return 0.0 };
        let (from, sign) = (self.frame.lane(step.lane), if to > step.lane { 1.0 } else { -1.0 });
        let delay = |lanes: usize| {
            let (far, whole) =
                ((lanes as f64 + 0.5) * self.frame.pitch, to.abs_diff(step.lane) as f64 * self.frame.pitch);
            self.clearance(&Rect::at(
                (leave + self.hop * (far - LINE / 2.0) / whole, from + sign * far),
                (0.0, 2.0),
            )) - GAP
        };
        (0..to.abs_diff(step.lane)).map(delay).fold(0.0, f64::max)
    }

    fn place(&self, step: &Step) -> Place {
        let mut place = match (step.divider, self.frame.is_upright) {
            (Some(divider), _) => return self.divider(step, divider),
            (None, true) => self.stacked(step),
            (None, false) => self.beside(step),
        };
        let (last, is_marked) = self.lanes[step.lane];
        let before =
            place.mark.or(place.own_vote.filter(|_| place.leave == 0.0)).map_or(0.0, |mark| -mark.left());
        let spacing = if is_marked || step.order == Order::All && last > self.floor { 7.0 } else { 0.0 };
        let own = match step.order {
            Order::All => self.furthest.max(last + before + spacing),
            Order::Lane => last + before + spacing,
            Order::Free => 0.0,
        };
        let causes = step.inbound.iter().map(|arrow| self.earliest(&self.diagram.arrows[*arrow]));
        place.shift(causes.fold(own.max(self.floor), f64::max));
        // A label delays only its own outgoing message, not the incoming ones.
        let label = place.label.take_if(|_| !self.frame.is_upright);
        let clearance = place.areas().map(|area| self.clearance(area)).fold(0.0, f64::max);
        place.shift(clearance);
        if let Some(mut label) = label {
            label.x += clearance;
            let delay = self.clearance(&label).max(self.crossing(step, place.leave));
            (place.label, place.leave) = (Some(Rect { x: label.x + delay, ..label }), place.leave + delay);
        }
        place
    }

    /// Returns a marker's area for a step at position 0.
    fn mark(&self, step: &Step, mark: &Mark) -> Rect {
        let (lane, (wide, high)) = (self.frame.lane(step.lane), marks::size(mark));
        let short = |is_from_before: bool| if is_from_before { -1.0 } else { 1.0 };
        match (mark.kind, self.frame.is_upright) {
            (MarkKind::Stopped(side), false) => {
                Rect::at((wide / 2.0 - 5.0, lane + short(side) * BESIDE), (wide, LINE))
            }
            (MarkKind::Stopped(side), true) => {
                let (wide, across) = (
                    plain_width(&mark.note.text, SMALL).max(11.0),
                    lane + short(side) * self.frame.pitch * 0.4,
                );
                Rect::at((LINE / 2.0, self.frame.within(across, wide)), (LINE + 11.0, wide))
            }
            (_, false) => Rect::at((wide / 2.0 - high / 2.0, lane), (wide, high)),
            (_, true) => Rect::at((0.0, self.frame.within(lane, wide)), (high, wide)),
        }
    }

    /// Lays out a step at position 0 of a horizontal diagram, with markers on its lane and text beside the lane.
    fn beside(&self, step: &Step) -> Place {
        let (lane, last) = (self.frame.lane(step.lane), self.diagram.lanes.len() - 1);
        let mut place =
            Place { mark: step.mark.as_ref().map(|mark| self.mark(step, mark)), ..Place::default() };
        let end = |area: Rect| (area.right() - RADIUS).max(0.0);
        place.leave = place.mark.filter(|_| !step.is_loss()).map_or(0.0, end);
        place.opens = place.leave;
        if let Some(mark) = &step.own_vote {
            let mut area = self.mark(step, mark);
            area.x += place.mark.map_or(0.0, |before| before.right() + 2.0 - area.left());
            (place.own_vote, place.leave) = (Some(area), end(area));
        }
        let towards = step.label.as_ref().map(|(_, to)| if *to > step.lane { 1.0 } else { -1.0 });
        if let Some(((label, to), side)) = step.label.as_ref().zip(towards) {
            // The label goes to the right of its arrow.
            let crossing = self.hop * (BESIDE + LINE / 2.0) / (self.frame.lane(*to) - lane).abs();
            let wide = width(&label.text, SMALL) + 2.0 * SPACE;
            place.label = Some(Rect::at(
                (place.leave + crossing.min(self.hop) + 2.0 + wide / 2.0, lane + side * BESIDE),
                (wide, LINE),
            ));
        }
        if let Some(text) = step.text() {
            let usual = if step.lane == last && last > 0 { 1.0 } else { -1.0 };
            let (wide, side) = (width(&text, SMALL) + 2.0 * SPACE, towards.map_or(usual, |side: f64| -side));
            let is_outside = side < 0.0 && step.lane == 0 || side > 0.0 && step.lane == last;
            // Arrows leave to the right and arrive from the left.
            let middle = match (step.sends, step.inbound.is_empty()) {
                _ if is_outside && step.heading.is_some() => wide / 2.0,
                _ if is_outside => 0.0,
                (true, true) => 4.0 - wide / 2.0,
                (true, false) => 0.0,
                (false, _) => wide / 2.0 - 4.0,
            };
            place.note = Some(Rect::at((middle, lane + side * BESIDE), (wide, LINE)));
        }
        place.heading = step.heading.map(|heading| &self.diagram.headings[heading]).map(|heading| {
            let (wide, top) =
                (heading_width(heading) - GAP, self.frame.headings[usize::from(heading.is_opposite)]);
            Rect::between((place.opens, top), (place.opens + wide, top + HEADING.0 - 3.0))
        });
        place
    }

    /// Lays out a step at position 0 of a vertical diagram, with its parts stacked.
    fn stacked(&self, step: &Step) -> Place {
        let (frame, lane) = (self.frame, self.frame.lane(step.lane));
        let mut place =
            Place { mark: step.mark.as_ref().map(|mark| self.mark(step, mark)), ..Place::default() };
        let mut top =
            place.mark.map_or(if step.inbound.is_empty() { 0.0 } else { 5.0 }, |mark| mark.right() + 1.0);
        let mut row = |high: f64, wide: f64, across: f64| {
            top += high + 1.0;
            Rect::at((top - 1.0 - high / 2.0, frame.within(across, wide)), (high, wide))
        };
        let fitted = |text: &str| width(text, SMALL).min(frame.across - 4.0);
        place.note = step.text().map(|text| row(LINE, fitted(&text), lane));
        place.opens = step.heading.map_or(0.0, |_| row(0.0, 0.0, lane).x + 0.5);
        place.label = step.label.as_ref().map(|(label, to)| {
            let (wide, side) = (fitted(&label.text), if *to > step.lane { 1.0 } else { -1.0 });
            row(LINE, wide, lane + side * (wide / 2.0 + 2.0))
        });
        let has_rows = place.note.or(place.label).is_some() || step.heading.is_some();
        if let Some(mark) = &step.own_vote {
            let mut area = self.mark(step, mark);
            area.x += if has_rows || place.mark.is_some() { top + RADIUS } else { 0.0 };
            (place.own_vote, place.leave) = (Some(area), area.x);
        } else if has_rows && step.sends {
            place.leave = top + 3.0;
        }
        place
    }

    /// Places a divider, which is a line across all lanes, after all earlier steps.
    fn divider(&self, step: &Step, divider: Divider) -> Place {
        let (frame, text) = (self.frame, step.text().unwrap_or_default());
        let (first, last) = (frame.lane(0), frame.lane(self.diagram.lanes.len().saturating_sub(1)));
        // A cut also goes after the headings, so that it does not run through their boxes.
        let crossed = match (frame.is_upright, divider) {
            (true, _) => (0.0, frame.across),
            // A note about a message takes no space along the time axis.
            (false, Divider::Note(note)) if self.diagram.notes[note].arrow.is_some() => {
                let at = self.furthest.max(self.floor);
                return Place { arrive: at, leave: at, ..Place::default() };
            }
            (false, Divider::Cut) => (0.0, frame.foot - LINE / 2.0 - 2.0),
            (false, Divider::Fault | Divider::Violation | Divider::Note(_)) => {
                (first - BESIDE - LINE / 2.0, last + BESIDE + LINE / 2.0)
            }
        };
        let thickness = if let (Divider::Note(note), true) = (divider, frame.is_upright) {
            super::notes::size(&self.diagram.notes[note]).1
        } else if frame.is_upright {
            LINE + 6.0
        } else if divider == Divider::Cut {
            12.0
        } else {
            4.0
        };
        let line = Rect::between((-thickness / 2.0, crossed.0), (thickness / 2.0, crossed.1));
        let wide = plain_width(&text, SMALL) + 2.0 * SPACE;
        let note = match frame.is_upright {
            true => Rect::at((0.0, frame.across / 2.0), (LINE, wide.min(frame.across - 4.0))),
            false => Rect::at(((wide / 2.0 - 24.0).max(0.0), frame.foot), (wide, LINE)),
        };
        let mut place = Place { mark: Some(line), note: Some(note), ..Place::default() };
        place.shift(self.furthest.max(self.floor - 12.0) + thickness / 2.0 + 7.0);
        let clearance = place.areas().map(|area| self.clearance(area)).fold(0.0, f64::max);
        place.shift(clearance);
        // A violation often ends a row, so its long text uses the free room before it.
        if let Some(note) = &mut place.note
            && divider == Divider::Violation
            && !frame.is_upright
            && frame.row.is_finite()
        {
            note.x -= (wide - 48.0).max(0.0);
            note.x += self.clearance(note);
        }
        place
    }

    /// Reserves the space that a step occupies.
    fn take(&mut self, step: &Step, place: &mut Place) {
        place.start = place.arrive;
        let mut start = place.arrive;
        for area in place.areas() {
            let cells = self.cells(area);
            self.skyline[cells].iter_mut().for_each(|taken| *taken = taken.max(area.right()));
            start = start.min(area.left());
        }
        place.start = start;
        let on_lane = place.own_vote.or(place.mark).map_or(place.leave, |mark| mark.right().max(place.leave));
        let on_lane = if self.frame.is_upright { place.end() } else { on_lane };
        if step.divider.is_some() && place.mark.is_some() {
            (self.floor, self.furthest) = (on_lane + 8.0, on_lane + 8.0);
            return;
        }
        self.furthest = self.furthest.max(place.leave);
        if step.order == Order::All {
            self.floor = place.arrive;
        }
        if step.order != Order::Free {
            let is_marked =
                step.mark.is_some() || step.own_vote.is_some() || step.sends && step.inbound.is_empty();
            self.lanes[step.lane] = (on_lane, is_marked || !step.clock.is_empty());
        }
    }
}
