//! Draws the author's notes as a row of boxes below the lanes, or as boxes between the steps in a vertical diagram.

use super::super::parts::{rect, text, way};
use super::Sequence;
use super::frame::plain_width;
use crate::draw::Shape;
use crate::draw::caption::wrapped;
use crate::view::scene::geometry::{Point, Rect, along};
use crate::view::sequence::{Diagram, StoryNote};

const FONT: f64 = 12.0;
const LINE: f64 = 15.0;
/// The padding around the text in a box.
const PADDING: Point = (6.0, 3.0);
const GAP: f64 = 6.0;
/// The minimum and maximum width of a box.
pub(super) const WIDTH: (f64, f64) = (130.0, 420.0);

/// Wraps the notes' text so that `columns` notes fit side by side in `width`.
pub(super) fn wrap(diagram: &mut Diagram, width: f64, columns: usize) {
    let room = ((width - GAP) / columns.max(1) as f64).min(WIDTH.1) - GAP - 2.0 * PADDING.0;
    for note in &mut diagram.notes {
        note.lines = wrapped(&note.lines.concat(), room / FONT / 0.9);
    }
}

/// The width and height of a note's box.
pub(super) fn size(note: &StoryNote) -> Point {
    let letters =
        |line: &String| line.split_inclusive(|_| true).map(|letter| plain_width(letter, FONT)).sum();
    let width = note.lines.iter().map(letters).fold(0.0, f64::max);
    (width + 2.0 * PADDING.0, LINE * note.lines.len() as f64 + 2.0 * PADDING.1)
}

/// Returns the height of the row of note boxes below the lanes, or 0 if there are no notes.
pub(super) fn row_height(diagram: &Diagram) -> f64 {
    diagram.notes.iter().map(|note| size(note).1 + 4.0).fold(0.0, f64::max)
}

impl Sequence {
    /// Returns the point on the unwrapped diagram that a note refers to. This is on its message's arrow, or at its
    /// time on the first lane.
    fn anchor(&self, note: &StoryNote) -> Point {
        let ends = note.arrow.map(|arrow| self.ends(&self.diagram.arrows[arrow]));
        let time = (self.layout.places[note.step].arrive, self.frame.lane(0) - 10.0);
        // Put the anchor half a lane before the receiver, so that it is not mistaken for an event on an
        // intermediate lane.
        ends.map_or(time, |(from, to)| {
            let half = self.frame.pitch / 2.0 / (to.1 - from.1).abs();
            // A flat arrow ends under the receiver's marker, so put its anchor near the sender.
            let is_flat = self.frame.is_upright && self.diagram.is_brief;
            along(from, to, if is_flat { half.min(0.5) } else { (1.0 - half).max(0.5) })
        })
    }

    /// Returns each note with its anchor and box, in image coordinates.
    fn boxes(&self) -> Vec<(&StoryNote, Point, Rect)> {
        let (frame, mut boxes) = (&self.frame, Vec::new());
        let mut notes: Vec<_> = self.diagram.notes.iter().map(|note| (note, self.anchor(note))).collect();
        notes.sort_by_cached_key(|(_, anchor)| anchor.0 as u64);
        for row in notes.chunk_by(|one, other| frame.row_of(one.1.0) == frame.row_of(other.1.0)) {
            let (mut left, mut rest) = (GAP, row.iter().map(|(note, _)| size(note).0 + GAP).sum::<f64>());
            for (note, (time, across)) in row.iter().copied() {
                let (anchor, (wide, high)) = (frame.point(time, across), size(note));
                let centre = if frame.is_upright {
                    let x = if note.arrow.is_some() { across } else { frame.across / 2.0 };
                    (frame.within(x, wide), self.layout.places[note.step].arrive)
                } else {
                    let own = (anchor.0 - wide / 2.0).min(frame.view - rest).max(left);
                    (left, rest) = (own + wide + GAP, rest - wide - GAP);
                    (own + wide / 2.0, frame.point(time, frame.notes).1 + high / 2.0)
                };
                boxes.push((note, anchor, Rect::at(centre, (wide, high))));
            }
        }
        boxes
    }

    /// Draws the notes. Returns the callout lines, which go behind all text, and the boxes.
    pub(super) fn notes(&self) -> (Vec<Shape>, Vec<Shape>) {
        let draw = |(note, anchor, area): (&StoryNote, Point, Rect)| {
            let end = area.nearest(anchor);
            let line = match (self.frame.is_upright, note.arrow) {
                (true, None) => way([(0.0, area.y), (self.frame.across, area.y)]),
                (true, Some(_)) => way([anchor, end]),
                (false, _) => way([anchor, (anchor.0, end.1 - 8.0), end]),
            };
            let mut shapes = vec![rect("", &area, 4.0)];
            shapes.extend(note.arrow.map(|_| Shape::circle("", anchor, 3.0)));
            for (index, words) in note.lines.iter().enumerate() {
                shapes.push(text(
                    "",
                    (area.x, area.top() + PADDING.1 + LINE * (index as f64 + 0.5)),
                    FONT,
                    words,
                ));
            }
            (Shape::path("sq-callout", line), Shape::group("sq-story", shapes))
        };
        self.boxes().into_iter().filter(|(note, ..)| self.has_happened(note.step)).map(draw).unzip()
    }
}
