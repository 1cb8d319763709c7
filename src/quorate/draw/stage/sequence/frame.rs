//! The positions of a sequence diagram's lanes. Lengths are measured *along* or *across* the time axis, so that one
//! layout works both horizontally and vertically.

use super::{OverflowMode, notes};
use crate::draw::DiagramInput;
use crate::view::scene::geometry::{FONT_SIZE_MIN, Point, Rect, estimate_text_width};
use crate::view::sequence::{Diagram, SequenceLane};

/// The small font is for notes and markers, and the large font is for headings and names.
pub(super) const SMALL_FONT_SIZE: f64 = 11.5;
pub(super) const LARGE_FONT_SIZE: f64 = 13.0;
pub(super) const MARKER_RADIUS: f64 = 9.0;
/// The height of a line of small text, and the distance of its middle from its lane.
pub(super) const LINE_HEIGHT: f64 = 13.0;
pub(super) const TEXT_LANE_OFFSET: f64 = 17.5;
/// The height of a heading in a horizontal diagram (above the lanes) and in a vertical diagram (between the steps).
pub(super) const HEADING_HEIGHTS: (f64, f64) = (38.0, 22.0);
/// The height of the row that contains the dividers' labels.
const FOOTER_HEIGHT: f64 = 16.0;
/// The minimum, preferred and maximum distance between lanes. The preferred distance keeps notes clear of the next
/// lane.
const LANE_SPACING_MIN_PREFERRED_MAX: (f64, f64, f64) = (22.0, 35.0, 52.0);
/// The minimum distance between lanes in a vertical diagram.
const VERTICAL_LANE_SPACING_MIN: f64 = 36.0;
const NAME_MAX: f64 = 110.0;

pub(super) struct SequenceGeometry {
    pub is_vertical: bool,
    /// The position along the time axis at which the lanes begin. `viewport_end` and `row_length` use the same
    /// axis, and `row_length` is infinite if a row is unbounded.
    pub lane_start: f64,
    pub viewport_end: f64,
    pub row_length: f64,
    /// The number of rows available in a fixed-size image.
    pub rows_max: usize,
    /// Whether the diagram wraps at the end of a row.
    pub wraps: bool,
    /// The size of one row of the diagram, which contains all lanes. Like the following fields, it is measured
    /// perpendicular to the time axis.
    pub row_size_across_lanes: f64,
    pub first_lane_offset: f64,
    pub lane_spacing: f64,
    /// The offsets across the time axis of the round headings, as [before the first lane, after the last lane].
    pub heading_offsets: [f64; 2],
    pub footer_centre: f64,
    /// The offset across the time axis at which the row of the author's notes starts.
    pub notes_offset: f64,
}

/// Estimates the width of regular-weight text.
pub(super) fn regular_text_width(text: &str, size: f64) -> f64 {
    let is_latin = text.chars().all(|letter| letter < '\u{2e80}');
    estimate_text_width(text, size) * if is_latin { 0.9 } else { 1.0 }
}

/// Returns the margins before the first lane and after the last lane.
fn margins(diagram: &Diagram) -> (f64, f64) {
    let has_far = diagram.headings.iter().any(|heading| heading.is_on_far_side);
    let last = diagram.lanes.len().saturating_sub(1);
    let has_notes =
        diagram.steps.iter().any(|step| step.lane == last && step.divider.is_none() && step.has_text());
    let has_foot = diagram.steps.iter().any(|step| step.divider.is_some() && step.has_text());
    let near = if diagram.headings.is_empty() { 0.0 } else { HEADING_HEIGHTS.0 };
    let far = if has_far { HEADING_HEIGHTS.0 } else { 0.0 } + if has_foot { FOOTER_HEIGHT } else { 0.0 };
    (
        near + TEXT_LANE_OFFSET + 11.0,
        if has_notes { TEXT_LANE_OFFSET + 9.0 } else { MARKER_RADIUS + 7.0 }
            + far
            + notes::row_height(diagram),
    )
}

fn height(diagram: &Diagram, lane_spacing: f64) -> f64 {
    let (before, after) = margins(diagram);
    before + after + lane_spacing * diagram.lanes.len().saturating_sub(1) as f64
}

impl SequenceGeometry {
    /// The number of lanes that a picture has room for.
    pub(super) fn lanes_max(is_vertical: bool, width: f64, height: f64) -> usize {
        let lanes = if is_vertical {
            width / VERTICAL_LANE_SPACING_MIN
        } else {
            (height - 2.0 * HEADING_HEIGHTS.0 - 4.0 * FOOTER_HEIGHT) / LANE_SPACING_MIN_PREFERRED_MAX.0 + 1.0
        };
        lanes.min(99.0) as usize
    }

    /// Returns the largest zoom at which the lanes have enough room.
    pub(super) fn zoom_to_fit(diagram: &Diagram, is_vertical: bool, sight: &DiagramInput, key: f64) -> f64 {
        let room = if is_vertical {
            1.0
        } else {
            sight.size.1 / (height(diagram, LANE_SPACING_MIN_PREFERRED_MAX.1) + key)
        };
        sight.zoom.min(room).max(1.0)
    }

    pub(super) fn rows_max(diagram: &Diagram, room: f64) -> usize {
        ((room / height(diagram, LANE_SPACING_MIN_PREFERRED_MAX.1 - 4.0)) as usize).max(1)
    }

    /// Computes the geometry for an image of the given size, excluding the legend. The image is divided into `rows`
    /// rows unless it can grow.
    pub(super) fn new(
        diagram: &Diagram,
        is_vertical: bool,
        size: Point,
        overflow: OverflowMode,
        rows: usize,
    ) -> Self {
        let lanes = diagram.lanes.len().max(1) as f64;
        if is_vertical {
            let lane_spacing = size.0 / lanes;
            let is_staggered = diagram
                .lanes
                .iter()
                .any(|lane| estimate_text_width(&lane.name, FONT_SIZE_MIN) > lane_spacing - 2.0);
            let has_votes = diagram.lanes.iter().any(|lane| !lane.votes_label.is_empty());
            let lane_start = 24.0 + LINE_HEIGHT * f64::from(u8::from(is_staggered) + u8::from(has_votes));
            let row_length =
                if overflow == OverflowMode::Truncates { size.1 - lane_start } else { f64::INFINITY };
            let (viewport_end, row_size_across_lanes, first_lane_offset) =
                (if overflow == OverflowMode::Grows { 0.0 } else { size.1 }, size.0, lane_spacing / 2.0);
            let (heading_offsets, footer_centre, notes_offset) = Default::default();
            return Self {
                is_vertical,
                lane_start,
                viewport_end,
                row_length,
                rows_max: 1,
                wraps: false,
                row_size_across_lanes,
                first_lane_offset,
                lane_spacing,
                heading_offsets,
                footer_centre,
                notes_offset,
            };
        }
        let name = |lane: &SequenceLane| {
            estimate_text_width(&lane.name, LARGE_FONT_SIZE)
                .max(regular_text_width(&lane.votes_label, FONT_SIZE_MIN))
                .min(NAME_MAX)
        };
        let lane_start = diagram.lanes.iter().map(name).fold(0.0, f64::max) + 14.0;
        let ((before, after), room) = (margins(diagram), size.1 / rows as f64);
        let lane_spacing = match overflow {
            OverflowMode::Grows => LANE_SPACING_MIN_PREFERRED_MAX.1 + 1.0,
            OverflowMode::Truncates | OverflowMode::Scrolls => ((room - before - after)
                / (lanes - 1.0).max(1.0))
            .clamp(LANE_SPACING_MIN_PREFERRED_MAX.0, LANE_SPACING_MIN_PREFERRED_MAX.2),
        };
        let own = height(diagram, lane_spacing);
        let row_size_across_lanes = if overflow == OverflowMode::Grows { own + 6.0 } else { room.max(own) };
        let top = (row_size_across_lanes - own) / 2.0;
        let has_foot = diagram.steps.iter().any(|step| step.divider.is_some() && step.has_text());
        let notes_offset = top + own - notes::row_height(diagram);
        let bottom = notes_offset - if has_foot { FOOTER_HEIGHT } else { 0.0 };
        let wraps = overflow != OverflowMode::Scrolls;
        Self {
            is_vertical,
            lane_start,
            viewport_end: size.0,
            row_length: if wraps { size.0 - lane_start - 4.0 } else { f64::INFINITY },
            rows_max: rows,
            wraps,
            row_size_across_lanes,
            first_lane_offset: top + before,
            lane_spacing,
            heading_offsets: [top + 2.0, bottom - HEADING_HEIGHTS.0],
            footer_centre: bottom + FOOTER_HEIGHT / 2.0,
            notes_offset: notes_offset + 3.0,
        }
    }

    /// Returns a lane's position across the time axis.
    pub(super) fn lane_offset(&self, lane: usize) -> f64 {
        self.first_lane_offset + self.lane_spacing * lane as f64
    }

    /// Converts coordinates along and across the time axis to x and y.
    pub(super) const fn xy_from_axes(&self, along: f64, across: f64) -> Point {
        if self.is_vertical { (across, along) } else { (along, across) }
    }

    /// Returns the row that contains a position on the unwrapped diagram.
    pub(super) fn row_of(&self, along: f64) -> usize {
        if self.wraps { ((along - self.lane_start) / self.row_length) as usize } else { 0 }
    }

    /// Returns the position on the unwrapped diagram at which a row starts.
    pub(super) fn row_start(&self, row: usize) -> f64 {
        if row == 0 { self.lane_start } else { self.lane_start + self.row_length * row as f64 }
    }

    /// Converts a position on the unwrapped diagram to image coordinates, treating it as part of `row`.
    pub(super) fn point_in_row(&self, row: usize, along: f64, across: f64) -> Point {
        self.xy_from_axes(
            along - self.row_start(row) + self.lane_start,
            across + self.row_size_across_lanes * row as f64,
        )
    }

    pub(super) fn image_point(&self, along: f64, across: f64) -> Point {
        self.point_in_row(self.row_of(along), along, across)
    }

    /// Splits a line on the unwrapped diagram into one segment per row, in image coordinates.
    pub(super) fn wrap_line(&self, from: Point, to: Point) -> impl Iterator<Item = [Point; 2]> {
        (self.row_of(from.0)..=self.row_of(to.0)).map(move |row| {
            let point = |along: f64, own: Point| {
                let share = (along - from.0) / (to.0 - from.0);
                if along == own.0 {
                    self.point_in_row(row, own.0, own.1)
                } else {
                    self.point_in_row(row, along, from.1 + (to.1 - from.1) * share)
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
    pub(super) fn wrap_rect(&self, along: Point, across: Point) -> impl Iterator<Item = Rect> {
        self.wrap_line((along.0, across.0), (along.1.max(along.0), across.0)).map(move |[from, to]| {
            let (x, y) = self.xy_from_axes(0.0, across.1 - across.0);
            Rect::from_corners(from, (to.0 + x, to.1 + y))
        })
    }

    /// Clamps an item's centre across the time axis, so that an item of the given size stays inside the row.
    pub(super) fn clamp_to_row(&self, across: f64, size: f64) -> f64 {
        across.min(self.row_size_across_lanes - size / 2.0 - 2.0).max(size / 2.0 + 2.0)
    }
}
