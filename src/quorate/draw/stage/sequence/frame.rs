//! The positions of a sequence diagram's lanes. Lengths are measured *along* or *across* the time axis, so that one
//! layout works both horizontally and vertically.

use super::{Overflow, notes};
use crate::draw::Sight;
use crate::view::scene::geometry::{LEGIBLE, Point, Rect, width};
use crate::view::sequence::{Diagram, Lane};

/// The small font is for notes and markers, and the large font is for headings and names.
pub(super) const SMALL: f64 = 11.5;
pub(super) const LARGE: f64 = 13.0;
pub(super) const RADIUS: f64 = 9.0;
/// The height of a line of small text, and the distance of its middle from its lane.
pub(super) const LINE: f64 = 13.0;
pub(super) const BESIDE: f64 = 17.5;
/// The height of a heading in a horizontal diagram (above the lanes) and in a vertical diagram (between the steps).
pub(super) const HEADING: (f64, f64) = (38.0, 22.0);
/// The height of the row that contains the dividers' labels.
const FOOT: f64 = 16.0;
/// The minimum, preferred and maximum distance between lanes. The preferred distance keeps notes clear of the next
/// lane.
const PITCH: (f64, f64, f64) = (22.0, 35.0, 52.0);
/// The minimum distance between lanes in a vertical diagram.
const UPRIGHT_PITCH: f64 = 36.0;
const NAME_MAX: f64 = 110.0;

pub(super) struct Frame {
    pub is_upright: bool,
    /// The position along the time axis at which the lanes begin. `viewport_end` and `row_length` use the same
    /// axis, and `row_length` is infinite if a row is unbounded.
    pub start: f64,
    pub view: f64,
    pub row: f64,
    /// The number of rows available in a fixed-size image.
    pub rows_max: usize,
    /// Whether the diagram wraps at the end of a row.
    pub wraps: bool,
    /// The size of one row of the diagram, which contains all lanes. Like the following fields, it is measured
    /// perpendicular to the time axis.
    pub across: f64,
    pub first: f64,
    pub pitch: f64,
    /// The offsets across the time axis of the round headings, as [before the first lane, after the last lane].
    pub headings: [f64; 2],
    pub foot: f64,
    /// The offset across the time axis at which the row of the author's notes starts.
    pub notes: f64,
}

/// Estimates the width of regular-weight text.
pub(super) fn plain_width(text: &str, size: f64) -> f64 {
    let is_latin = text.chars().all(|letter| letter < '\u{2e80}');
    width(text, size) * if is_latin { 0.9 } else { 1.0 }
}

/// Returns the margins before the first lane and after the last lane.
fn margins(diagram: &Diagram) -> (f64, f64) {
    let has_far = diagram.headings.iter().any(|heading| heading.is_opposite);
    let last = diagram.lanes.len().saturating_sub(1);
    let has_notes =
        diagram.steps.iter().any(|step| step.lane == last && step.divider.is_none() && step.has_text());
    let has_foot = diagram.steps.iter().any(|step| step.divider.is_some() && step.has_text());
    let near = if diagram.headings.is_empty() { 0.0 } else { HEADING.0 };
    let far = if has_far { HEADING.0 } else { 0.0 } + if has_foot { FOOT } else { 0.0 };
    (
        near + BESIDE + 11.0,
        if has_notes { BESIDE + 9.0 } else { RADIUS + 7.0 } + far + notes::row_height(diagram),
    )
}

fn height(diagram: &Diagram, pitch: f64) -> f64 {
    let (before, after) = margins(diagram);
    before + after + pitch * diagram.lanes.len().saturating_sub(1) as f64
}

impl Frame {
    /// The number of lanes that a picture has room for.
    pub(super) fn lanes_max(is_upright: bool, width: f64, height: f64) -> usize {
        let lanes = if is_upright {
            width / UPRIGHT_PITCH
        } else {
            (height - 2.0 * HEADING.0 - 4.0 * FOOT) / PITCH.0 + 1.0
        };
        lanes.min(99.0) as usize
    }

    /// Returns the largest zoom at which the lanes have enough room.
    pub(super) fn zoom(diagram: &Diagram, is_upright: bool, sight: &Sight, key: f64) -> f64 {
        let room = if is_upright { 1.0 } else { sight.size.1 / (height(diagram, PITCH.1) + key) };
        sight.zoom.min(room).max(1.0)
    }

    pub(super) fn rows_max(diagram: &Diagram, room: f64) -> usize {
        ((room / height(diagram, PITCH.1 - 4.0)) as usize).max(1)
    }

    /// Computes the geometry for an image of the given size, excluding the legend. The image is divided into `rows`
    /// rows unless it can grow.
    pub(super) fn new(
        diagram: &Diagram,
        is_upright: bool,
        size: Point,
        overflow: Overflow,
        rows: usize,
    ) -> Self {
        let lanes = diagram.lanes.len().max(1) as f64;
        if is_upright {
            let pitch = size.0 / lanes;
            let is_staggered = diagram.lanes.iter().any(|lane| width(&lane.name, LEGIBLE) > pitch - 2.0);
            let has_votes = diagram.lanes.iter().any(|lane| !lane.votes.is_empty());
            let start = 24.0 + LINE * f64::from(u8::from(is_staggered) + u8::from(has_votes));
            let row = if overflow == Overflow::Fits { size.1 - start } else { f64::INFINITY };
            let (view, across, first) =
                (if overflow == Overflow::Grows { 0.0 } else { size.1 }, size.0, pitch / 2.0);
            let (headings, foot, notes) = Default::default();
            return Self {
                is_upright,
                start,
                view,
                row,
                rows_max: 1,
                wraps: false,
                across,
                first,
                pitch,
                headings,
                foot,
                notes,
            };
        }
        let name =
            |lane: &Lane| width(&lane.name, LARGE).max(plain_width(&lane.votes, LEGIBLE)).min(NAME_MAX);
        let start = diagram.lanes.iter().map(name).fold(0.0, f64::max) + 14.0;
        let ((before, after), room) = (margins(diagram), size.1 / rows as f64);
        let pitch = match overflow {
            Overflow::Grows => PITCH.1 + 1.0,
            Overflow::Fits | Overflow::Scrolls => {
                ((room - before - after) / (lanes - 1.0).max(1.0)).clamp(PITCH.0, PITCH.2)
            }
        };
        let own = height(diagram, pitch);
        let across = if overflow == Overflow::Grows { own + 6.0 } else { room.max(own) };
        let top = (across - own) / 2.0;
        let has_foot = diagram.steps.iter().any(|step| step.divider.is_some() && step.has_text());
        let notes = top + own - notes::row_height(diagram);
        let bottom = notes - if has_foot { FOOT } else { 0.0 };
        let wraps = overflow != Overflow::Scrolls;
        Self {
            is_upright,
            start,
            view: size.0,
            row: if wraps { size.0 - start - 4.0 } else { f64::INFINITY },
            rows_max: rows,
            wraps,
            across,
            first: top + before,
            pitch,
            headings: [top + 2.0, bottom - HEADING.0],
            foot: bottom + FOOT / 2.0,
            notes: notes + 3.0,
        }
    }

    /// Returns a lane's position across the time axis.
    pub(super) fn lane(&self, lane: usize) -> f64 {
        self.first + self.pitch * lane as f64
    }

    /// Converts coordinates along and across the time axis to x and y.
    pub(super) const fn oriented(&self, along: f64, across: f64) -> Point {
        if self.is_upright { (across, along) } else { (along, across) }
    }

    /// Returns the row that contains a position on the unwrapped diagram.
    pub(super) fn row_of(&self, along: f64) -> usize {
        if self.wraps { ((along - self.start) / self.row) as usize } else { 0 }
    }

    /// Returns the position on the unwrapped diagram at which a row starts.
    pub(super) fn row_start(&self, row: usize) -> f64 {
        if row == 0 { self.start } else { self.start + self.row * row as f64 }
    }

    /// Converts a position on the unwrapped diagram to image coordinates, treating it as part of `row`.
    pub(super) fn point_in(&self, row: usize, along: f64, across: f64) -> Point {
        self.oriented(along - self.row_start(row) + self.start, across + self.across * row as f64)
    }

    pub(super) fn point(&self, along: f64, across: f64) -> Point {
        self.point_in(self.row_of(along), along, across)
    }

    /// Splits a line on the unwrapped diagram into one segment per row, in image coordinates.
    pub(super) fn segments(&self, from: Point, to: Point) -> impl Iterator<Item = [Point; 2]> {
        (self.row_of(from.0)..=self.row_of(to.0)).map(move |row| {
            let point = |along: f64, own: Point| {
                let share = (along - from.0) / (to.0 - from.0);
                if along == own.0 {
                    self.point_in(row, own.0, own.1)
                } else {
                    self.point_in(row, along, from.1 + (to.1 - from.1) * share)
                }
            };
            let (start, end) = if self.wraps {
                (self.row_start(row), self.row_start(row + 1))
            } else {
                (f64::MIN, f64::MAX)
            };
            [point(from.0.max(start), from), point(to.0.min(end), to)]
        })
    }

    /// Splits a rectangle on the unwrapped diagram into one rectangle per row, in image coordinates.
    pub(super) fn areas(&self, along: Point, across: Point) -> impl Iterator<Item = Rect> {
        self.segments((along.0, across.0), (along.1.max(along.0), across.0)).map(move |[from, to]| {
            let (x, y) = self.oriented(0.0, across.1 - across.0);
            Rect::between(from, (to.0 + x, to.1 + y))
        })
    }

    /// Clamps an item's centre across the time axis, so that an item of the given size stays inside the row.
    pub(super) fn within(&self, across: f64, size: f64) -> f64 {
        across.min(self.across - size / 2.0 - 2.0).max(size / 2.0 + 2.0)
    }
}
