//! The positions of a sequence diagram's lanes. Lengths are measured *along* or *across* the time axis, so that one
//! layout works both horizontally and vertically.

use super::notes;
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
pub(super) const HEADING_HEIGHTS: (f64, f64) = (49.0, 22.0);
/// The height of the row that contains the dividers' labels.
const FOOTER_HEIGHT: f64 = 16.0;
/// The minimum, preferred and maximum distance between lanes. The preferred distance keeps notes clear of the next
/// lane.
const LANE_SPACING_MIN_PREFERRED_MAX: (f64, f64, f64) = (22.0, 35.0, 52.0);
/// The minimum and maximum distance between lanes in a vertical diagram.
const VERTICAL_LANE_SPACING_MIN_MAX: (f64, f64) = (36.0, 170.0);
const NAME_MAX: f64 = 110.0;

#[derive(Default)]
pub(super) struct SequenceGeometry {
    pub is_vertical: bool,
    /// The positions along the time axis at which the lanes begin and the viewport ends.
    pub lane_start: f64,
    pub viewport_end: f64,
    /// The size of the diagram across the time axis. The following fields are measured in the same direction.
    pub breadth: f64,
    pub first_lane_offset: f64,
    pub lane_spacing: f64,
    /// Whether the lane names of a vertical diagram alternate between two lines, because they are too wide for one.
    pub is_staggered: bool,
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

fn footer_height(diagram: &Diagram) -> f64 {
    if diagram.steps.iter().any(|step| step.divider.is_some() && step.has_text()) {
        FOOTER_HEIGHT
    } else {
        0.0
    }
}

/// Returns the margins before the first lane and after the last lane.
fn margins(diagram: &Diagram) -> (f64, f64) {
    let has_far = diagram.headings.iter().any(|heading| heading.is_on_far_side);
    let last = diagram.lanes.len().saturating_sub(1);
    let has_notes =
        diagram.steps.iter().any(|step| step.lane == last && step.divider.is_none() && step.has_text());
    let near = if diagram.headings.is_empty() { 0.0 } else { HEADING_HEIGHTS.0 };
    let far = if has_far { HEADING_HEIGHTS.0 } else { 0.0 } + footer_height(diagram);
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

/// Returns the least height of a horizontal diagram.
pub(super) fn height_min(diagram: &Diagram) -> f64 {
    height(diagram, LANE_SPACING_MIN_PREFERRED_MAX.0)
}

impl SequenceGeometry {
    /// The number of lanes that a picture has room for.
    pub(super) fn lanes_max(is_vertical: bool, width: f64, height: f64) -> usize {
        let lanes = if is_vertical {
            width / VERTICAL_LANE_SPACING_MIN_MAX.0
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

    /// Computes the geometry for a picture of this `width` and, excluding the legend, this height. Without `room`, the
    /// picture takes the height that it needs.
    pub(super) fn new(diagram: &Diagram, is_vertical: bool, width: f64, room: Option<f64>) -> Self {
        let lanes = diagram.lanes.len().max(1) as f64;
        if is_vertical {
            let lane_spacing = (width / lanes).min(VERTICAL_LANE_SPACING_MIN_MAX.1);
            let is_staggered = diagram
                .lanes
                .iter()
                .any(|lane| estimate_text_width(&lane.name, FONT_SIZE_MIN) > lane_spacing - 4.0);
            let has_votes = diagram.lanes.iter().any(|lane| !lane.votes_label.is_empty());
            let lane_start = 24.0 + LINE_HEIGHT * f64::from(u8::from(is_staggered) + u8::from(has_votes));
            return Self {
                is_vertical,
                lane_start,
                viewport_end: room.unwrap_or_default(),
                breadth: width,
                first_lane_offset: (width - lane_spacing * (lanes - 1.0)) / 2.0,
                lane_spacing,
                is_staggered,
                ..Self::default()
            };
        }
        let name = |lane: &SequenceLane| {
            estimate_text_width(&lane.name, LARGE_FONT_SIZE)
                .max(regular_text_width(&lane.votes_label, FONT_SIZE_MIN))
                .min(NAME_MAX)
        };
        let lane_start = diagram.lanes.iter().map(name).fold(0.0, f64::max) + 14.0;
        let ((before, after), (least, preferred, most)) = (margins(diagram), LANE_SPACING_MIN_PREFERRED_MAX);
        let room = room.unwrap_or(height(diagram, preferred) + 10.0);
        let lane_spacing = ((room - before - after) / (lanes - 1.0).max(1.0)).clamp(least, most);
        let own = height(diagram, lane_spacing);
        let top = (room - own).max(0.0) / 2.0;
        let notes_offset = top + own - notes::row_height(diagram);
        let bottom = notes_offset - footer_height(diagram);
        Self {
            is_vertical,
            lane_start,
            viewport_end: width,
            breadth: room.max(own),
            first_lane_offset: top + before,
            is_staggered: false,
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

    /// Converts an area whose `x` is along the time axis to image coordinates.
    pub(super) fn image_rect(&self, area: &Rect) -> Rect {
        Rect::from_centre(self.xy_from_axes(area.x, area.y), self.xy_from_axes(area.w, area.h))
    }

    /// Returns the area in the image between two positions along the time axis and two across it.
    pub(super) fn rect_between(&self, along: Point, across: Point) -> Rect {
        self.image_rect(&Rect::from_corners((along.0, across.0), (along.1.max(along.0), across.1)))
    }

    /// Clamps an item's centre across the time axis, so that an item of the given size stays inside the diagram.
    pub(super) fn clamp_across(&self, across: f64, size: f64) -> f64 {
        let half = (size / 2.0 + 5.0).min(self.breadth / 2.0);
        across.clamp(half, self.breadth - half)
    }
}
