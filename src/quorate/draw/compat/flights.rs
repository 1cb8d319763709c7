//! Draws the messages in flight and the remaining time of timers.

use crate::draw::pen::{Colour, MessageLabel, Pen, StrokeStyle};
use crate::model::{Lang, MessageTone, Spec};
use crate::sim::{Frame, Health, InFlightMessage, MessageName};
use crate::view::{
    Curve, LINKED_MAX, Labels, MessageColour, NodeMark, Part, Ring, flight_progress, message_colour,
};

/// The most messages, without heartbeats, among which some get a label.
const LABELS_MAX: usize = 120;
/// The same if there are many nodes, which stand close together.
const LABELS_CLOSE_MAX: usize = 24;
/// The same for heartbeats.
const ROUTINE_LABELS_MAX: usize = 12;
/// The most messages that all get a tail.
const TAILS_MAX: usize = 360;
/// About the most messages that are drawn; more would only cover each other.
const DOTS_MAX: usize = 3_000;
/// The length of a tail, as a share of the message's path.
const TAIL: f64 = 0.2;
/// The share of the path after which a lost message fades.
const FADE_FROM: f64 = 0.34;
/// The share of the path at which a lost message ends.
const LOST_END: f64 = 2.0 / 3.0;

/// The distance from its centre within which a message can be clicked, in pixels. Horizontally it is more, as
/// labels are wide.
const REACH: f64 = 15.0;

/// A message as it is drawn.
#[derive(Clone, Copy)]
struct Dot {
    name: MessageName,
    /// Its place among the messages in flight.
    place: usize,
    curve: Curve,
    part: f64,
    x: f64,
    y: f64,
    ink: MessageColour,
    /// Its label, if there is room for one, and how far it stands from the message.
    label: Option<MessageLabel>,
    aside: (f64, f64),
    lost: bool,
    chosen: bool,
}

/// Options for drawing messages.
#[derive(Clone, Copy, Debug)]
pub struct Look {
    /// The language of the labels.
    pub lang: Lang,
    /// Whether messages are drawn half-way and do not move, for reduced motion.
    pub still: bool,
    /// The scale of the letters.
    pub scale: f64,
    /// The selected message.
    pub chosen: Option<MessageName>,
    /// Whether a story is told; heartbeats are then left out.
    pub told: bool,
    /// Whether messages sent at this very moment are not drawn yet, so that the viewer first sees what caused
    /// them.
    pub holds_back: bool,
}

/// The messages drawn for a moment. The buffer is reused for the next moment.
#[derive(Default)]
pub struct Flights {
    dots: Vec<Dot>,
    labels: Labels,
}

/// Whether a message is an answer that no longer matters: its receiver counts answers, but has moved on to another
/// question, or does not need more.
fn is_late(flight: &InFlightMessage, frame: &Frame, spec: &Spec) -> bool {
    let tone = spec.messages.get(usize::from(flight.brief.code)).map(|word| word.tone);
    let receiver = frame.nodes.get(flight.to.index());
    tone == Some(MessageTone::Yes) && !flight.counts && receiver.is_some_and(|node| node.gathering.is_some())
}

impl Flights {
    /// Keeps the labels off these nodes and the words beside them.
    pub fn spare(&mut self, marks: &[NodeMark], ring: &Ring, told: bool) {
        self.labels.spare(marks, ring.letters(told));
    }

    /// Draws all messages and timers of a moment.
    pub fn draw(&mut self, pen: &mut impl Pen, ring: &Ring, frame: &Frame, spec: &Spec, look: Look) {
        timers(pen, ring, frame);
        self.place(ring, frame, spec, look);
        if self.dots.is_empty() {
            return;
        }
        self.label(pen, ring, frame, spec, look);
        if self.dots.len() <= TAILS_MAX && !look.still {
            self.tails(pen);
        }
        self.heads(pen, |dot| (dot.label.is_none() || dot.aside != (0.0, 0.0)) && !dot.lost);
        // Heartbeats are drawn below the other messages.
        for grey in [true, false] {
            for dot in self.dots.iter().filter(|dot| (dot.ink == MessageColour::Grey) == grey && !dot.lost) {
                if let Some(label) = &dot.label {
                    let at = (dot.x + dot.aside.0, dot.y + dot.aside.1);
                    let size = pen.label(label, at);
                    if dot.chosen {
                        halo(pen, at, size);
                    }
                }
            }
        }
        for dot in self.dots.iter().filter(|dot| dot.lost) {
            lost(pen, dot);
        }
    }

    /// The message drawn nearest to a point; `None` if none is within reach. The topmost message wins a tie.
    #[must_use]
    pub fn at(&self, (x, y): (f64, f64)) -> Option<MessageName> {
        let far = |dot: &Dot| ((dot.x - x) / 1.6).hypot(dot.y - y);
        let near = self.dots.iter().rev().filter(|dot| far(dot) <= REACH);
        near.min_by(|one, other| far(one).total_cmp(&far(other))).map(|dot| dot.name)
    }

    /// The position at which a message was drawn.
    #[must_use]
    pub fn place_of(&self, message: MessageName) -> Option<(f64, f64)> {
        self.dots.iter().find(|dot| dot.name == message).map(|dot| (dot.x, dot.y))
    }

    fn place(&mut self, ring: &Ring, frame: &Frame, spec: &Spec, look: Look) {
        self.dots.clear();
        let every = frame.flights.len().div_ceil(DOTS_MAX).next_power_of_two();
        for (flight, place) in frame.flights.iter().zip(0..) {
            // The same messages are left out in every frame.
            let number = flight.from.index() + flight.to.index() + flight.nth as usize;
            if !number.is_multiple_of(every) && look.chosen != Some(flight.name()) {
                continue;
            }
            let Some(curve) = ring.curve(flight.from, flight.to) else { continue };
            let ink = message_colour(spec, &flight.brief);
            if look.told && ink == MessageColour::Grey || look.holds_back && flight.sent == frame.at {
                continue;
            }
            let part = if look.told { Part::between_rings(&curve) } else { Part::WHOLE };
            let part = part.at(flight_progress(flight, frame.at, look.still));
            let (x, y) = curve.at(part);
            self.dots.push(Dot {
                place,
                curve,
                part,
                x,
                y,
                ink,
                label: None,
                aside: (0.0, 0.0),
                lost: flight.lost.is_some(),
                chosen: look.chosen == Some(flight.name()),
                name: flight.name(),
            });
        }
    }

    /// Gives labels to the messages for which there is room, to heartbeats last.
    fn label(&mut self, pen: &mut impl Pen, ring: &Ring, frame: &Frame, spec: &Spec, look: Look) {
        let routine = self.dots.iter().filter(|dot| dot.ink == MessageColour::Grey).count();
        let noted = self.dots.len() - routine;
        let most = if ring.seats.len() > LINKED_MAX { LABELS_CLOSE_MAX } else { LABELS_MAX };
        let few = [noted <= most, routine <= ROUTINE_LABELS_MAX && noted <= LABELS_CLOSE_MAX];
        self.labels.keep(if few[0] { &frame.flights } else { &[] });
        // One of each kind from each node comes first, and heartbeats come last.
        let turns = [(false, false), (false, true), (true, false), (true, true)];
        let count = self.dots.len();
        for ((grey, again), place) in turns.into_iter().flat_map(|turn| (0..count).map(move |at| (turn, at)))
        {
            let dot = &self.dots[place];
            let kind = |dot: &Dot| (dot.name.from, dot.name.kind);
            let is_meant = (dot.ink == MessageColour::Grey) == grey && (few[usize::from(grey)] || dot.chosen);
            if !is_meant || self.dots[..place].iter().any(|other| kind(other) == kind(dot)) != again {
                continue;
            }
            let dot = &mut self.dots[place];
            let flight = &frame.flights[dot.place];
            let word = spec.messages.get(usize::from(flight.brief.code));
            let text = word.map_or("?", |word| word.label.get(look.lang));
            let label = MessageLabel { code: flight.brief.code, text, ink: dot.ink, scale: look.scale };
            let size = pen.label_size(&label);
            let mut part = self.labels.part(ring, flight, size, frame.at, look.still);
            if look.told && part.is_some() && is_late(flight, frame, spec) {
                self.labels.silence(flight);
                part = None;
            }
            if let Some(part) = part {
                dot.aside = part.aside;
                dot.part = part.at(flight_progress(flight, frame.at, look.still));
                (dot.x, dot.y) = dot.curve.at(dot.part);
            }
            dot.label = Some(label).filter(|_| part.is_some() || dot.chosen);
        }
    }

    /// Draws the tails of all messages, with one stroke per colour.
    fn tails(&self, pen: &mut impl Pen) {
        for index in 0..MessageColour::COUNT {
            let mut last = None;
            for dot in self.dots.iter().filter(|dot| dot.ink.index() == index) {
                if last.is_none() {
                    pen.begin();
                }
                last = Some(dot.ink);
                let tail = dot.curve.part((dot.part - TAIL).max(0.0), dot.part);
                pen.move_to(tail.start);
                pen.bend_to(tail.control, tail.end);
            }
            if let Some(ink) = last {
                pen.stroke(StrokeStyle(
                    ink.into(),
                    if ink == MessageColour::Grey { 2.0 } else { 3.0 },
                    0.28,
                    true,
                ));
            }
        }
    }

    /// Draws a dot for each message without a label, with one fill per colour.
    fn heads(&self, pen: &mut impl Pen, plain: impl Fn(&Dot) -> bool) {
        let many = self.dots.len() > TAILS_MAX;
        // Heartbeats come first, so that they lie below the others, and are faint if there are many.
        let grey = MessageColour::Grey.index();
        let order = std::iter::once(grey).chain((0..MessageColour::COUNT).filter(|index| *index != grey));
        for index in order {
            let mut last = None;
            for dot in self.dots.iter().filter(|dot| dot.ink.index() == index && plain(dot)) {
                if last.is_none() {
                    pen.begin();
                }
                last = Some(dot.ink);
                let radius = match (many, dot.ink) {
                    (true, MessageColour::Grey) => 1.5,
                    (true, MessageColour::Hue(_) | MessageColour::Red) => 2.5,
                    (false, MessageColour::Grey) => 3.2,
                    (false, MessageColour::Hue(_) | MessageColour::Red) => 4.5,
                };
                if many {
                    pen.tile((dot.x - radius, dot.y - radius), (radius * 2.0, radius * 2.0), 0.0);
                } else {
                    pen.arc((dot.x, dot.y), radius, 1.0);
                }
            }
            if let Some(ink) = last {
                pen.fill(ink.into(), if many && ink == MessageColour::Grey { 0.55 } else { 1.0 });
            }
        }
    }
}

/// Draws a message that will be lost: it fades, with a cross in front of it.
fn lost(pen: &mut impl Pen, dot: &Dot) {
    let gone = ((dot.part - FADE_FROM) / (LOST_END - FADE_FROM)).clamp(0.0, 1.0);
    pen.fade(1.0 - 0.75 * gone);
    let mut size = (0.0, 0.0);
    if let Some(label) = &dot.label {
        size = pen.label(label, (dot.x, dot.y));
    } else {
        pen.begin();
        pen.arc((dot.x, dot.y), 3.5, 1.0);
        pen.fill(dot.ink.into(), 1.0);
    }
    pen.fade(1.0);
    if gone > 0.0 || dot.chosen {
        // The cross stands ahead of the message, so that the label stays readable.
        let (x, y) = dot.curve.at(dot.part + 0.01);
        let (dx, dy) = (x - dot.x, y - dot.y);
        let length = dx.hypot(dy).max(1e-6);
        let ahead = (size.0 / 2.0 + 7.0, size.1 / 2.0 + 7.0);
        let off = (ahead.0 * length / dx.abs().max(1e-6)).min(ahead.1 * length / dy.abs().max(1e-6));
        cross(pen, (dot.x + dx / length * off, dot.y + dy / length * off), 4.5);
    }
    if dot.chosen {
        halo(pen, (dot.x, dot.y), size);
    }
}

/// Draws the remaining time of each node's timer as an arc around the node.
fn timers(pen: &mut impl Pen, ring: &Ring, frame: &Frame) {
    let many = ring.seats.len() > 15;
    let mut any = false;
    for (node, seat) in frame.nodes.iter().zip(&ring.seats) {
        let Some((_, timer)) = node.timer.filter(|_| node.health == Health::Up && node.gathering.is_none())
        else {
            continue;
        };
        if !any {
            any = true;
            pen.begin();
        }
        let whole = (timer.fires_at - timer.set_at).0.max(1) as f64;
        let left = ((timer.fires_at - frame.at).0 as f64 / whole).clamp(0.0, 1.0);
        pen.arc((seat.x, seat.y), seat.r + if many { 2.5 } else { 6.0 }, left);
    }
    if any {
        pen.stroke(StrokeStyle(Colour::INK_3, if many { 1.5 } else { 3.0 }, 0.5, true));
    }
}

fn cross(pen: &mut impl Pen, (x, y): (f64, f64), half: f64) {
    pen.begin();
    pen.move_to((x - half, y - half));
    pen.line_to((x + half, y + half));
    pen.move_to((x + half, y - half));
    pen.line_to((x - half, y + half));
    pen.stroke(StrokeStyle(Colour::BAD, 2.0, 1.0, true));
}

fn halo(pen: &mut impl Pen, (x, y): (f64, f64), size: (f64, f64)) {
    let (width, height) = (size.0 + 7.0, size.1 + 7.0);
    pen.begin();
    pen.tile((x - width / 2.0, y - height / 2.0), (width, height), height / 2.0);
    pen.stroke(StrokeStyle(Colour::ACCENT, 2.0, 1.0, true));
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::draw::svg::SvgPen;
    use crate::scenario::gallery;
    use crate::sim::{Progress, SimulatedRun};
    use crate::tell::Narration;
    use crate::view::{Inset, node_marks};

    /// The size of the stage on screens of 320, 390, 1024, 1280 and 1920 px, and that of its letters.
    const SIZES: [(f64, f64, f64); 5] = [
        (320.0, 285.0, 1.0),
        (390.0, 420.0, 1.0),
        (1_024.0, 400.0, 1.2),
        (1_280.0, 400.0, 1.2),
        (1_920.0, 700.0, 1.4),
    ];

    /// The texts in the picture of a moment of a story, each with the box around it: left, right, top, bottom. Then
    /// the number of labels.
    fn written(
        flights: &mut Flights,
        run: &dyn SimulatedRun,
        frame: &Frame,
        ring: &Ring,
    ) -> (Vec<(String, [f64; 4])>, usize) {
        let marks = node_marks(frame, run, ring, Lang::En, true);
        let look = Look {
            lang: Lang::En,
            still: false,
            scale: ring.scale,
            chosen: None,
            told: true,
            holds_back: false,
        };
        flights.spare(&marks, ring, true);
        flights.draw(&mut SvgPen::default(), ring, frame, run.spec(), look);
        let label = |dot: &Dot| {
            let label = dot.label?;
            let (wide, high) = label.size(&mut SvgPen::default());
            // A label may touch something for an instant.
            let (wide, high) = (wide / 2.0 - 1.5, high / 2.0 - 1.5);
            let (x, y) = (dot.x + dot.aside.0, dot.y + dot.aside.1);
            Some((label.text.to_owned(), [x - wide, x + wide, y - high, y + high]))
        };
        let mut boxes: Vec<_> = flights.dots.iter().filter_map(label).collect();
        let labels = boxes.len();
        let words =
            |mark: &NodeMark| Some((format!("words of {}", mark.id), mark.words(ring.letters(true))?));
        boxes.extend(marks.iter().filter_map(words));
        (boxes, labels)
    }

    #[test]
    fn while_a_story_is_told_nothing_that_is_written_covers_anything() {
        let (mut labels, mut messages) = (0, 0);
        for (id, scenario) in gallery().iter().filter(|(_, scenario)| !scenario.story.is_empty()) {
            let mut run = scenario.run();
            while run.advance(10_000) == Progress::Running {}
            let narration = Narration::of(scenario, &scenario.story, true, &*run);
            for (width, height, scale) in SIZES {
                let inset = Inset { top: 40.0 * scale, side: 4.0, bottom: 4.0, scale };
                let ring = Ring::new(width, height, &scenario.weights, inset);
                let (mut flights, mut frame) = (Flights::default(), Frame::default());
                for stop in narration.steps() {
                    run.seek(stop.moment(&*run));
                    run.frame(&mut frame);
                    let (boxes, count) = written(&mut flights, &*run, &frame, &ring);
                    labels += count;
                    messages += flights.dots.len();
                    for (place, (text, [left, right, top, bottom])) in boxes.iter().enumerate() {
                        let name = format!("{id}, {width} px, {}: {text}", frame.at);
                        assert!(*left >= 0.0 && *right <= width, "{name} is cut off");
                        for (other, span) in &boxes[..place] {
                            let is_beside = *left >= span[1] || span[0] >= *right;
                            assert!(is_beside || *top >= span[3] || span[2] >= *bottom, "{name} on {other}");
                        }
                        for seat in &ring.seats {
                            let near = (seat.x.clamp(*left, *right), seat.y.clamp(*top, *bottom));
                            assert!((near.0 - seat.x).hypot(near.1 - seat.y) >= seat.r, "{name} on {seat:?}");
                        }
                    }
                }
            }
        }
        assert!(labels * 3 > messages * 2, "only {labels} of {messages} messages have a label");
    }
}
