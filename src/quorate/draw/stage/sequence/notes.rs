//! Draws the author's notes as a row of boxes below the lanes, or as boxes between the steps in a vertical diagram.

use super::super::primitives::{polyline_path, rect, text};
use super::SequenceDrawing;
use super::frame::regular_text_width;
use crate::draw::Shape;
use crate::draw::caption::wrap_lines;
use crate::view::scene::geometry::{Point, Rect, lerp_point};
use crate::view::sequence::{Diagram, StoryNote};

const FONT_SIZE: f64 = 12.0;
const LINE_HEIGHT: f64 = 15.0;
/// The padding around the text in a box.
const PADDING: Point = (6.0, 3.0);
const BOX_GAP: f64 = 6.0;
/// The minimum and maximum width of a box.
pub(super) const BOX_WIDTH_RANGE: (f64, f64) = (130.0, 420.0);

/// Wraps the notes' text so that `columns` notes fit side by side in `width`.
pub(super) fn wrap(diagram: &mut Diagram, width: f64, columns: usize) {
    let room = ((width - BOX_GAP) / columns.max(1) as f64).min(BOX_WIDTH_RANGE.1) - BOX_GAP - 2.0 * PADDING.0;
    for note in &mut diagram.notes {
        note.lines = wrap_lines(&note.text, room / FONT_SIZE / 0.9);
    }
}

/// The width and height of a note's box.
pub(super) fn box_size(note: &StoryNote) -> Point {
    let letters = |line: &String| {
        line.split_inclusive(|_| true).map(|letter| regular_text_width(letter, FONT_SIZE)).sum()
    };
    let width = note.lines.iter().map(letters).fold(0.0, f64::max);
    (width + 2.0 * PADDING.0, LINE_HEIGHT * note.lines.len() as f64 + 2.0 * PADDING.1)
}

/// Returns the height of the row of note boxes below the lanes, or 0 if there are no notes.
pub(super) fn row_height(diagram: &Diagram) -> f64 {
    diagram.notes.iter().map(|note| box_size(note).1 + 4.0).fold(0.0, f64::max)
}

impl SequenceDrawing {
    /// Returns the point that a note refers to, along and across the time axis. This is on its message's arrow, or at its
    /// time on the first lane.
    fn note_anchor(&self, note: &StoryNote) -> Point {
        let ends = note.target_arrow.map(|arrow| self.arrow_endpoints(&self.diagram.arrows[arrow]));
        let time = (self.layout.steps[note.divider_step].arrival, self.geometry.lane_offset(0) - 10.0);
        // Put the anchor half a lane before the receiver, so that it is not mistaken for an event on an
        // intermediate lane.
        ends.map_or(time, |(from, to)| {
            let half = self.geometry.lane_spacing / 2.0 / (to.1 - from.1).abs();
            lerp_point(from, to, (1.0 - half).max(0.5))
        })
    }

    /// Returns the positions across the time axis of the arrows that pass a position along it.
    fn arrows_at(&self, along: f64) -> impl Iterator<Item = f64> {
        let ends = self.diagram.arrows.iter().map(|arrow| self.arrow_endpoints(arrow));
        ends.filter(move |(from, to)| from.0 < along && along < to.0)
            .map(move |(from, to)| lerp_point(from, to, (along - from.0) / (to.0 - from.0)).1)
    }

    /// Returns each note with its anchor and box, in image coordinates.
    fn note_boxes(&self) -> Vec<(&StoryNote, Point, Rect)> {
        let (frame, mut boxes) = (&self.geometry, Vec::new());
        let mut notes: Vec<_> =
            self.diagram.notes.iter().map(|note| (note, self.note_anchor(note))).collect();
        notes.sort_by_cached_key(|(_, anchor)| anchor.0 as u64);

        let (mut left, mut rest) =
            (BOX_GAP, notes.iter().map(|(note, _)| box_size(note).0 + BOX_GAP).sum::<f64>());
        for (note, (time, across)) in notes {
            let (anchor, (wide, high)) = (frame.xy_from_axes(time, across), box_size(note));
            let centre = if frame.is_vertical {
                let y = self.layout.steps[note.divider_step].arrival;
                let x = if note.target_arrow.is_some() { across } else { frame.breadth / 2.0 };
                let places = [0.0, -40.0, 40.0, -80.0, 80.0, -160.0, 160.0]
                    .map(|shift| frame.clamp_across(x + shift, wide));
                let crossings =
                    |x: &f64| self.arrows_at(y).filter(|across| (across - x).abs() < wide / 2.0).count();
                (places.into_iter().min_by_key(crossings).unwrap_or(x), y)
            } else {
                let own = (anchor.0 - wide / 2.0).min(self.size().0 / self.zoom - rest).max(left);
                (left, rest) = (own + wide + BOX_GAP, rest - wide - BOX_GAP);
                (own + wide / 2.0, frame.notes_offset + high / 2.0)
            };
            boxes.push((note, anchor, Rect::from_centre(centre, (wide, high))));
        }
        boxes
    }

    /// Draws the notes. Returns the callout lines and boxes, which go behind the arrows, and the texts.
    pub(super) fn draw_notes(&self) -> (Vec<Shape>, Vec<Shape>) {
        let draw = |(note, anchor, area): (&StoryNote, Point, Rect)| {
            let end = area.nearest_point(anchor);
            let line = match (self.geometry.is_vertical, note.target_arrow) {
                (true, None) => polyline_path([(0.0, area.y), (self.geometry.breadth, area.y)]),
                (true, Some(_)) => polyline_path([anchor, end]),
                (false, _) => polyline_path([anchor, (anchor.0, end.1 - 8.0), end]),
            };
            let mut shapes = Vec::from_iter(note.target_arrow.map(|_| Shape::circle("", anchor, 2.0)));
            for (index, words) in note.lines.iter().enumerate() {
                shapes.push(text(
                    "",
                    (area.x, area.top() + PADDING.1 + LINE_HEIGHT * (index as f64 + 0.5)),
                    FONT_SIZE,
                    words,
                ));
            }
            (
                Shape::group("", vec![Shape::path("sq-callout", line), rect("sq-story-box", &area, 4.0)]),
                Shape::group("sq-story", shapes),
            )
        };
        self.note_boxes()
            .into_iter()
            .filter(|(note, ..)| self.has_happened(note.divider_step))
            .map(draw)
            .unzip()
    }
}
