//! Converts a laid-out sequence diagram into shapes.

use super::super::parts::{rect, squeezed, text, tie, way};
use super::super::{Drawing, Sight, Target};
use super::Sequence;
use super::frame::{HEADING, LARGE, LINE, RADIUS, SMALL, plain_width};
use super::layout::{Place, heading_width};
use super::marks::{self, BAR, class};
use crate::draw::Shape;
use crate::view::scene::geometry::{LEGIBLE, Point, Rect, along, direction, distance, width};
use crate::view::sequence::{Arrow, ArrowStyle, Divider, Heading, MarkKind, Note, Step};
use std::ops::Range;

/// The part of the diagram that is highlighted while the rest is dimmed.
pub(super) enum Focus {
    Everything,
    /// Highlights what led to the selected event. Holds one flag per diagram step, which is set if the step
    /// causally precedes that event.
    Past(Vec<bool>),
    /// Highlights one protocol round, given as an index into the diagram's headings.
    Round(usize),
}

fn dimmed(is_dimmed: bool, shape: Shape) -> Shape {
    if is_dimmed { Shape::group("outside", vec![shape]) } else { shape }
}

impl Sequence {
    /// Draws the `visible` range of the unwrapped diagram, given in pixels. The legend is drawn separately, as are
    /// the lane names unless the diagram wraps.
    #[must_use]
    pub fn draw(&self, sight: &Sight, visible: Range<f64>) -> Drawing {
        let (diagram, places) = (&self.diagram, &self.layout.places);
        let visible = if self.wraps() {
            f64::MIN..f64::MAX
        } else {
            visible.start / self.zoom..visible.end / self.zoom
        };
        let is_seen = |from: f64, to: f64| from <= visible.end && visible.start <= to;
        let focus = self.focus(sight);
        let boxes =
            diagram.headings.iter().enumerate().map(|(index, heading)| (index, heading, self.extent(index)));
        let (mut grounds, mut over) = (Vec::new(), Vec::new());
        for (index, heading, along) in boxes
            .filter(|(_, heading, along)| is_seen(along.0, along.1) && self.has_happened(heading.steps.0))
        {
            let is_chosen = matches!(focus, Focus::Round(own) if own == index);
            // A sliver in the next row would look like a round without a heading.
            let areas = self.frame.areas(along, self.breadth(heading)).enumerate();
            let areas = areas.filter(|(row, area)| *row == 0 || area.w > 2.0 * BAR).map(|(_, area)| area);
            let class = format!("sq-round hue-{}{}", heading.hue, if is_chosen { " chosen" } else { "" });
            grounds.push(Shape::group(class, areas.map(|area| rect("", &area, 6.0)).collect()));
            over.extend(places[heading.steps.0].heading.map(|area| self.heading(heading, &area)));
        }
        let mut arrows = Vec::new();
        for arrow in diagram.arrows.iter().filter(|arrow| self.has_happened(arrow.from)) {
            let (from, to) = self.ends(arrow);
            let is_dimmed = match &focus {
                Focus::Everything => false,
                Focus::Past(past) => !arrow.to.is_some_and(|to| past[to]),
                Focus::Round(round) => arrow.heading != Some(*round),
            };
            let is_chosen = sight.message.is_some() && self.name_of(sight, arrow) == sight.message;
            arrows.extend(is_seen(from.0, to.0).then(|| dimmed(is_dimmed, self.arrow(arrow, is_chosen))));
        }
        let (mut dividers, mut marks) = (Vec::new(), Vec::new());
        for (index, (step, place)) in diagram.steps.iter().zip(places).enumerate() {
            if !is_seen(place.start, place.leave + 300.0) || !self.has_happened(index) {
                continue;
            }
            let is_dimmed = matches!(&focus, Focus::Past(past) if !past[index]);
            match step.divider {
                // The divider's text lies among the lanes, so draw it on top of the arrows.
                Some(divider @ Divider::Violation) if self.frame.is_upright => {
                    over.push(self.divider(step, place, divider))
                }
                Some(divider) => dividers.push(self.divider(step, place, divider)),
                None => {
                    marks.extend(self.step(step, place).into_iter().map(|shape| dimmed(is_dimmed, shape)))
                }
            }
        }
        over.extend(self.wraps().then(|| self.names()));
        let (callouts, notes) = self.notes();
        grounds.extend(callouts);
        over.extend(notes);
        let layers = [grounds, vec![self.lanes(sight.is_figure)], dividers, arrows, marks, over];
        Drawing {
            zoom: self.zoom,
            under: layers.into_iter().map(|shapes| Shape::group("", shapes)).collect(),
            things: self.things(sight, &visible),
            spoken: diagram.headings.iter().map(|heading| heading.spoken.clone()).collect(),
            ..Drawing::default()
        }
    }

    fn focus(&self, sight: &Sight) -> Focus {
        let chosen = sight.chosen.or(sight.step.map(Target::Step));
        let round =
            self.diagram.headings.iter().position(|heading| chosen == Some(Target::Round(heading.start)));
        let step = || {
            chosen.and_then(|chosen| self.step_of(chosen)).map(|step| Focus::Past(self.diagram.past(step)))
        };
        round.map(Focus::Round).or_else(step).unwrap_or(Focus::Everything)
    }

    /// Converts an area on the unwrapped diagram to image coordinates.
    pub(super) fn shown(&self, area: &Rect) -> Rect {
        let row = self.frame.row_of(area.left() + 1.0);
        Rect::at(self.frame.point_in(row, area.x, area.y), self.frame.oriented(area.w, area.h))
    }

    /// Returns the start and end of a round's box along the time axis.
    fn extent(&self, index: usize) -> Point {
        let (headings, places) = (&self.diagram.headings, &self.layout.places);
        let (heading, last) = (&headings[index], &places[headings[index].steps.1]);
        let start = places[heading.steps.0].opens;
        let least = start + if self.frame.is_upright { HEADING.1 } else { heading_width(heading) - 2.0 };
        let end = last.mark.map_or(last.arrive + 8.0, |mark| mark.right() + 5.0).max(least);
        // Boxes on the same side do not overlap.
        let is_next = |other: &&Heading| self.frame.is_upright || other.is_opposite == heading.is_opposite;
        let next = headings[index + 1..].iter().find(is_next).map(|next| places[next.steps.0].opens - 2.0);
        let row_end = if self.frame.wraps {
            self.frame.row_start(self.frame.row_of(last.arrive.max(start)) + 1) - 0.5
        } else {
            end
        };
        (start, next.filter(|next| *next >= least - 2.0).unwrap_or(end).min(end).min(row_end))
    }

    /// Returns the start and end of a round's box across the time axis.
    fn breadth(&self, heading: &Heading) -> Point {
        let (frame, margin) = (&self.frame, RADIUS + 5.0);
        match (frame.is_upright, heading.is_opposite) {
            (true, _) => (2.0, frame.across - 2.0),
            (false, false) => (frame.headings[0], frame.lane(heading.lanes.1) + margin),
            (false, true) => (frame.lane(heading.lanes.0) - margin, frame.headings[1] + HEADING.0 - 1.0),
        }
    }

    fn heading(&self, heading: &Heading, area: &Rect) -> Shape {
        let (area, tally) = (self.shown(area), heading.tally.as_ref());
        let summary = if tally.is_some() {
            BAR + 6.0 + width(&heading.summary, SMALL)
        } else {
            plain_width(&heading.summary, SMALL)
        };
        let (left, mut shapes) = (area.left() + 6.0, Vec::new());
        let (title, room, second) = if self.frame.is_upright {
            let area = Rect { y: area.y + 1.0, h: HEADING.1 - 1.0, ..area };
            shapes.push(rect("sq-title", &area, 6.0));
            ((left, area.y), area.w - summary - 16.0, (area.right() - summary - 3.0, area.y))
        } else {
            ((left, area.top() + 11.0), f64::MAX, (left, area.top() + 27.0))
        };
        shapes.push(squeezed("start bold hued", title, LARGE - 0.5, room, &heading.title));
        if self.has_happened(heading.steps.1) && self.now.is_none_or(|now| heading.until <= Some(now)) {
            shapes.extend(tally.into_iter().flat_map(|tally| marks::bar(tally, second)));
            let at = (second.0 + if tally.is_some() { BAR + 6.0 } else { 0.0 }, second.1);
            shapes.extend(
                (!heading.summary.is_empty())
                    .then(|| text(marks::tally_class(tally), at, SMALL, &heading.summary)),
            );
        }
        Shape::group(format!("hue-{}", heading.hue), shapes)
    }

    /// Draws the lanes, with bands for the periods in which a node is the leader or is down.
    fn lanes(&self, is_figure: bool) -> Shape {
        let (frame, layout, mut shapes) = (&self.frame, &self.layout, Vec::new());
        let end = if frame.wraps { frame.row_start(layout.rows) - 0.5 } else { layout.end.max(frame.view) };
        for lane in 0..self.diagram.lanes.len() {
            let across = frame.lane(lane);
            let class = if self.diagram.lanes[lane].nodes.len() > 1 { "sq-lane merged" } else { "sq-lane" };
            shapes.push(Shape::path(
                class,
                frame.segments((frame.start, across), (end, across)).map(way).collect(),
            ));
        }
        // A figure has no playhead, so a band that ended before its lane would look like a recovery.
        let open_end = if is_figure { end } else { layout.end };
        let past = layout.places.iter().enumerate().filter(|(step, _)| self.has_happened(*step));
        let present = self.now.map_or(f64::MAX, |_| past.map(|(_, place)| place.leave).fold(0.0, f64::max));
        for band in
            self.diagram.bands.iter().filter(|band| band.from.is_none_or(|step| self.has_happened(step)))
        {
            let from = band.from.map_or(frame.start, |step| layout.places[step].arrive);
            let until = band.until.map_or(open_end, |step| layout.places[step].arrive).min(present);
            let (half, class) =
                band.hue.map_or((6.0, "sq-down".to_owned()), |hue| (2.0, format!("sq-leads hue-{hue}")));
            let across = frame.lane(band.lane);
            shapes.extend(
                frame
                    .areas((from, until), (across - half, across + half))
                    .map(|area| rect(&class, &area, 2.0)),
            );
        }
        Shape::group("", shapes)
    }

    /// Draws the lane names in every row.
    #[must_use]
    pub fn names(&self) -> Shape {
        let (frame, lanes, mut shapes) = (&self.frame, &self.diagram.lanes, Vec::new());
        let is_staggered = lanes.iter().any(|lane| width(&lane.name, LEGIBLE) > frame.pitch - 2.0);
        for (row, (index, lane)) in
            (0..self.layout.rows).flat_map(|row| lanes.iter().enumerate().map(move |lane| (row, lane)))
        {
            let across = frame.lane(index) + frame.across * row as f64;
            let class = if lane.nodes.is_empty() { "dim" } else { "bold" };
            let has_votes = !lane.votes.is_empty() && (frame.is_upright || frame.pitch >= 2.0 * LINE + 2.0);
            let (name, votes) = if frame.is_upright {
                let room = if is_staggered { 1.9 * frame.pitch } else { frame.pitch - 2.0 };
                let x = frame.within(across, width(&lane.name, LEGIBLE).min(room));
                let y = 12.0 + if is_staggered && index % 2 == 1 { LINE } else { 0.0 };
                let name =
                    squeezed(class, (x, y), if is_staggered { LEGIBLE } else { LARGE }, room, &lane.name);
                let votes = if plain_width(&lane.votes, LEGIBLE) > frame.pitch {
                    lane.votes.trim_end_matches(|c: char| !c.is_ascii_digit())
                } else {
                    &lane.votes
                };
                (name, text("dim", (across, frame.start - 11.0), LEGIBLE, votes))
            } else {
                let (x, y) = (frame.start - 8.0, across - if has_votes { 6.0 } else { 0.0 });
                let name = squeezed(&format!("{class} end"), (x, y), LARGE, frame.start - 13.0, &lane.name);
                (name, text("dim end", (x, y + LINE), LEGIBLE, &lane.votes))
            };
            let key = lane.nodes.iter().next().filter(|_| lane.nodes.len() == 1).map(|node| node.to_string());
            shapes.push(tie(name, &key.unwrap_or_default()));
            shapes.extend(has_votes.then_some(votes));
        }
        Shape::group("", shapes)
    }

    /// Returns an arrow's endpoints on the unwrapped diagram.
    pub(super) fn ends(&self, arrow: &Arrow) -> (Point, Point) {
        let (steps, places, frame) = (&self.diagram.steps, &self.layout.places, &self.frame);
        let from = (places[arrow.from].leave, frame.lane(steps[arrow.from].lane));
        let Some(to) = arrow.to else {
            return (from, (self.layout.now.max(from.0), from.1 + (frame.lane(arrow.lane) - from.1) * 0.7));
        };
        let stops_short =
            steps[to].mark.as_ref().is_some_and(|mark| matches!(mark.kind, MarkKind::Stopped(_)));
        let across = places[to].mark.filter(|_| stops_short).map_or(frame.lane(arrow.lane), |mark| mark.y);
        (from, (places[to].arrive.max(from.0), across))
    }

    fn arrow(&self, arrow: &Arrow, is_chosen: bool) -> Shape {
        let ((from, mut to), mut step) =
            (self.ends(arrow), arrow.to.map(|to| (&self.diagram.steps[to], &self.layout.places[to])));
        if let Some(now) = self.now
            && let Some((end, _)) = step.take_if(|(end, _)| end.at > now)
        {
            let sent = self.diagram.steps[arrow.from].at;
            to = along(from, to, (now - sent).as_ms() / (end.at - sent).as_ms());
        }
        let is_lost = step.is_some_and(|(step, _)| step.is_loss());
        let is_marked = |(step, place): (&Step, &Place)| {
            let is_dot = step
                .mark
                .as_ref()
                .is_some_and(|mark| mark.kind == MarkKind::Plain && mark.note.text.is_empty());
            step.mark.is_some() && !is_dot
                || place
                    .own_vote
                    .is_some_and(|mark| mark.left() < place.arrive + 1.0 && place.arrive < mark.right())
        };
        let short = if is_lost {
            3.0
        } else if step.is_some_and(is_marked) {
            RADIUS + 0.5
        } else {
            2.5
        };
        let mut segments: Vec<[Point; 2]> = self.frame.segments(from, to).collect();
        let mut shapes = Vec::new();
        if let Some([from, to]) = segments.last_mut() {
            let ((x, y), short) = (direction(*from, *to), short.min(distance(*from, *to)));
            let tip = (to.0 - short * x, to.1 - short * y);
            let corner = |side: f64| (tip.0 - 7.0 * x + side * y, tip.1 - 7.0 * y - side * x);
            shapes.extend(
                (!is_lost).then(|| Shape::path("sq-head", way([tip, corner(2.8), corner(-2.8)]) + "z")),
            );
            *to = if is_lost { tip } else { (tip.0 - 3.0 * x, tip.1 - 3.0 * y) };
        }
        shapes.push(Shape::path("sq-line", segments.into_iter().map(way).collect()));
        let style = match arrow.style {
            _ if is_chosen => "chosen",
            _ if arrow.to.is_none() => "flying",
            ArrowStyle::Request | ArrowStyle::Client => "",
            ArrowStyle::Reply => "reply",
            ArrowStyle::Faint => "faint",
            ArrowStyle::Refusal => "refusal",
        };
        Shape::group(format!("sq-arrow {style} {}", class(arrow.colour)), shapes)
    }

    fn words(&self, note: &Note, words: &str, area: &Rect) -> Shape {
        let area = self.shown(area);
        squeezed(
            &format!("bold hued sq-note {}", class(note.colour)),
            area.centre(),
            SMALL,
            area.w + 0.1,
            words,
        )
    }

    fn step(&self, step: &Step, place: &Place) -> Vec<Shape> {
        let mut shapes = Vec::new();
        let has_dot = step.sends
            && (step.inbound.is_empty()
                || step.heading.is_some()
                || step.label.is_some()
                || self.frame.is_upright && place.leave > place.arrive + RADIUS)
            || !step.clock.is_empty();
        if has_dot || step.note.is_some() && !step.is_event() && step.mark.is_none() {
            let colour =
                self.diagram.arrows.iter().find(|arrow| std::ptr::eq(&self.diagram.steps[arrow.from], step));
            let colour = colour.map(|arrow| class(arrow.colour)).unwrap_or_else(|| "hue-0".to_owned());
            let at = self
                .frame
                .point(if step.sends { place.leave } else { place.arrive }, self.frame.lane(step.lane));
            shapes.push(Shape::circle(format!("sq-dot {colour}"), at, 3.2));
        }
        for (mark, area) in [(&step.mark, place.mark), (&step.own_vote, place.own_vote)] {
            shapes.extend(
                mark.as_ref()
                    .zip(area)
                    .map(|(mark, area)| marks::shape(mark, &self.shown(&area), self.frame.is_upright)),
            );
        }
        let plain = Note { text: String::new(), colour: crate::view::sequence::Colour::Hue(0) };
        let note = step.text().zip(place.note);
        shapes.extend(
            note.map(|(words, area)| self.words(step.note.as_ref().unwrap_or(&plain), &words, &area)),
        );
        shapes.extend(
            step.label
                .as_ref()
                .zip(place.label)
                .map(|((label, _), area)| self.words(label, &label.text, &area)),
        );
        shapes
    }

    fn divider(&self, step: &Step, place: &Place, divider: Divider) -> Shape {
        let (frame, at) = (&self.frame, place.arrive);
        let ends = match frame.is_upright {
            true => (0.0, frame.across),
            false => (frame.lane(0) - 14.0, frame.foot - LINE / 2.0 - 1.0),
        };
        let line = |class, along: f64| {
            Shape::path(class, way([frame.point(along, ends.0), frame.point(along, ends.1)]))
        };
        let mut shapes = match divider {
            Divider::Cut => {
                let gap = frame.areas((at - 3.0, at + 3.0), ends).map(|area| rect("sq-gap", &area, 0.0));
                gap.chain([line("sq-cut", at - 3.0), line("sq-cut", at + 3.0)]).collect()
            }
            Divider::Note(_) => Vec::new(),
            Divider::Fault => vec![line("sq-fault", at)],
            Divider::Violation => vec![line("sq-violation", at)],
        };
        if let Some((words, area)) = step.text().zip(place.note.map(|area| self.shown(&area))) {
            shapes.extend(frame.is_upright.then(|| rect("sq-gap", &area.grown(2.0), 0.0)));
            let class = if divider == Divider::Cut { "dim" } else { "bad" };
            shapes.push(squeezed(class, area.centre(), SMALL, area.w / 0.9 + 0.1, &words));
        }
        Shape::group("", shapes)
    }
}
