//! Finds room for the labels of messages, on no node, no words and no other label.
//!
//! A label moves with its message, so its room is chosen once, for all of the way: a part of the path on which it
//! meets nothing, or else a side of its message. It therefore never jumps. If there is neither, the message has no
//! label.

use super::beside::{covers, covers_seat};
use super::ring::TALLY;
use super::{NodeMark, Ring, Seat};
use crate::model::{Span, Time};
use crate::sim::InFlightMessage;
use crate::view::{Curve, flight_progress};

/// The most labels at a moment. More could not be read.
const MOST: usize = 24;
/// The number of moments of a message's way at which its label is compared with others.
const MOMENTS: u64 = 32;
/// The distance between two parts of a path that are tried, as a share of the path.
const STEP: f64 = 0.05;
/// The most steps by which a label is moved away from the ends of its path because of other labels.
const STEPS_MOST: u8 = 7;
/// The least distance between a label and anything else, in pixels.
const GAP: f64 = 2.0;
/// The distance between a message and the label beside it.
const BESIDE: f64 = 7.0;

/// The part of a message's path on which its label moves.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Part {
    from: f64,
    until: f64,
    /// The offset of the label from its message, which is then a dot.
    pub aside: (f64, f64),
}

impl Part {
    /// All of the path.
    pub const WHOLE: Self = Self::new(0.0, 1.0);

    const fn new(from: f64, until: f64) -> Self {
        Self { from, until, aside: (0.0, 0.0) }
    }

    /// The part on which a message without a label moves while a story is told: outside the rings around its ends.
    #[must_use]
    pub fn between_rings(curve: &Curve) -> Self {
        let length = (curve.end.0 - curve.start.0).hypot(curve.end.1 - curve.start.1);
        let from = ((TALLY + 3.0 * GAP) / length.max(1.0)).min(0.3);
        Self::new(from, 1.0 - from)
    }

    /// The place on the path when the message has covered this share of its way.
    #[must_use]
    pub fn at(self, share: f64) -> f64 {
        self.from + (self.until - self.from) * share
    }
}

/// A message for which room was sought.
#[derive(Clone, Copy, Debug)]
struct Known {
    flight: InFlightMessage,
    curve: Curve,
    size: (f64, f64),
    still: bool,
    /// The first moment at which there is room.
    since: Time,
    part: Option<Part>,
}

impl Known {
    /// The box around the label at a moment: left, right, top, bottom.
    fn span(&self, part: Part, at: Time) -> [f64; 4] {
        let (x, y) = self.curve.at(part.at(flight_progress(&self.flight, at, self.still)));
        let (x, y) = (x + part.aside.0, y + part.aside.1);
        let (wide, high) = (self.size.0 / 2.0 + GAP, self.size.1 / 2.0 + GAP);
        [x - wide, x + wide, y - high, y + high]
    }

    /// Whether this is still the same message on the same way, with the same label, at the same moment or later.
    fn is(&self, other: &Self) -> bool {
        let way = |known: &Self| (known.flight.name(), known.flight.arrives, known.flight.held);
        self.since <= other.since
            && way(self) == way(other)
            && (self.curve, self.size, self.still) == (other.curve, other.size, other.still)
    }
}

/// The labels of the messages in flight. It is kept from frame to frame.
#[derive(Debug, Default)]
pub struct Labels {
    /// The boxes around the words beside the nodes.
    words: Vec<[f64; 4]>,
    /// The nodes, with the rings around them.
    bodies: Vec<Seat>,
    known: Vec<Known>,
}

impl Labels {
    /// Keeps the labels off these nodes and the words beside them. `scale` is the size of the words' letters.
    pub fn spare(&mut self, marks: &[NodeMark], scale: f64) {
        self.words = marks.iter().filter_map(|mark| mark.words(scale)).collect();
        self.bodies = marks.iter().map(NodeMark::body).collect();
    }

    /// Forgets the messages that are not among these.
    pub fn keep(&mut self, flights: &[InFlightMessage]) {
        self.known.retain(|known| flights.iter().any(|flight| flight.name() == known.flight.name()));
    }

    /// The part of its path on which a message's label of this size moves; `None` if there is no room for it.
    pub fn part(
        &mut self,
        ring: &Ring,
        flight: &InFlightMessage,
        size: (f64, f64),
        at: Time,
        still: bool,
    ) -> Option<Part> {
        let curve = ring.curve(flight.from, flight.to)?;
        let mut new = Known { flight: *flight, curve, size, still, since: at, part: None };
        if let Some(place) = self.known.iter().position(|known| known.flight.name() == flight.name()) {
            let known = &mut self.known[place];
            if known.is(&new) {
                // The words beside a node may have grown since.
                let span = known.part.map(|part| known.span(part, at));
                if span.is_some_and(|span| self.words.iter().any(|words| covers(words, &span))) {
                    known.part = None;
                }
                return known.part;
            }
            self.known.remove(place);
        }
        new.part = self.free(ring, &new);
        self.known.push(new);
        new.part
    }

    /// Takes the label of a message away, for the rest of its way.
    pub fn silence(&mut self, flight: &InFlightMessage) {
        if let Some(known) = self.known.iter_mut().find(|known| known.flight.name() == flight.name()) {
            known.part = None;
        }
    }

    /// The best room in which a label meets nothing from now on.
    fn free(&self, ring: &Ring, new: &Known) -> Option<Part> {
        let flying = self.known.iter().filter(|known| known.flight.arrives >= new.since);
        let others: Vec<(&Known, Part)> = flying.filter_map(|known| Some((known, known.part?))).collect();
        if others.len() >= MOST {
            return None;
        }
        let ringed = |seat: &Seat| Seat { r: seat.r + TALLY.min(0.6 * seat.r), ..*seat };
        // If the nodes' outlines are unknown, each node gets room for the tally of a quorum.
        let is_known = self.bodies.len() == ring.seats.len();
        let bodies = if is_known { self.bodies.clone() } else { ring.seats.iter().map(ringed).collect() };
        let stands = |span: &[f64; 4]| {
            let [left, right, top, bottom] = *span;
            let is_whole = left >= 0.0 && right <= ring.width && top >= 0.0 && bottom <= ring.height;
            is_whole
                && !bodies.iter().any(|seat| covers_seat(span, seat))
                && !self.words.iter().any(|words| covers(words, span))
        };
        let left = (new.flight.arrives - new.since).0;
        let moments = (0..=MOMENTS).map(|moment| new.since + Span(left * moment / MOMENTS));
        let taken: Vec<(Time, Vec<[f64; 4]>)> = moments
            .map(|at| {
                let flies = |(known, _): &&(&Known, Part)| at <= known.flight.arrives;
                (at, others.iter().filter(flies).map(|(known, part)| known.span(*part, at)).collect())
            })
            .collect();
        let is_free = |part: &Part| {
            taken.iter().all(|(at, spans)| {
                let span = new.span(*part, *at);
                stands(&span) && !spans.iter().any(|other| covers(other, &span))
            })
        };
        // The part between the ends at which the label would cover its sender or receiver.
        let steps = || (0..=20_u8).map(|step| f64::from(step) * STEP);
        let fits = |place: &f64| stands(&new.span(Part::new(*place, *place), new.since));
        let from = steps().find(fits).unwrap_or(1.0);
        let until = steps().map(|step| 1.0 - step).find(fits).unwrap_or(0.0);
        let along = (0..=STEPS_MOST).flat_map(|steps| {
            (0..=steps).map(move |late| {
                Part::new(from + f64::from(late) * STEP, until - f64::from(steps - late) * STEP)
            })
        });
        let (wide, high) = (new.size.0 / 2.0 + BESIDE, new.size.1 / 2.0 + BESIDE);
        let sides = [(0.0, -high), (0.0, high), (wide, 0.0), (-wide, 0.0)];
        let sides = sides.into_iter().filter(|_| new.flight.lost.is_none());
        let aside = sides.map(|aside| Part { aside, ..Part::between_rings(&new.curve) });
        along.filter(|part| part.from <= part.until).chain(aside).find(is_free)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::view::Inset;
    use crate::view::testing::in_flight_message;

    const SIZE: (f64, f64) = (60.0, 20.0);

    #[test]
    fn labels_sent_at_once_keep_apart_on_all_of_their_way() {
        let ring = Ring::new(792.0, 580.0, &[1; 5], Inset::default());
        let flights = [1, 2, 3, 4].map(|to| in_flight_message(0, 0, to));
        let mut labels = Labels::default();
        let sent = flights[0].sent;
        let first = flights.map(|flight| labels.part(&ring, &flight, SIZE, sent, false));
        assert!(first.iter().all(Option::is_some), "{first:?}");
        for at in (sent.0..flights[0].arrives.0).step_by(100).map(Time) {
            labels.keep(&flights);
            let parts = flights.map(|flight| labels.part(&ring, &flight, SIZE, at, false));
            assert_eq!(parts, first, "no label jumps");
            let spans: Vec<_> =
                labels.known.iter().filter_map(|known| Some(known.span(known.part?, at))).collect();
            for (place, span) in spans.iter().enumerate() {
                assert!(!ring.seats.iter().any(|seat| covers_seat(span, seat)), "{at}");
                assert!(!spans[..place].iter().any(|other| covers(span, other)), "{at}");
            }
        }
    }

    #[test]
    fn a_message_without_room_has_no_label_and_gets_none_on_its_way() {
        let ring = Ring::new(792.0, 580.0, &[1; 5], Inset::default());
        let (mut labels, message) = (Labels::default(), in_flight_message(0, 0, 2));
        labels.words = vec![[0.0, ring.width, 0.0, ring.height]];
        assert_eq!(labels.part(&ring, &message, SIZE, message.sent, false), None);
        labels.words.clear();
        assert_eq!(labels.part(&ring, &message, SIZE, message.arrives, false), None);
        labels.keep(&[]);
        assert!(labels.part(&ring, &message, SIZE, message.sent, false).is_some());
    }
}
