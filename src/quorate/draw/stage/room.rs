//! Places labels so that they cover no node or other label, and avoid lines. A label either touches the element
//! that it describes or is connected to it by a callout line. Lines that still cross a label are drawn with a gap.

use crate::view::scene::geometry::{Point, Rect, distance, lerp_point};
use std::f64::consts::TAU;

/// The number of directions, and the distances from an anchor, at which positions for a label are tried.
const DIRECTION_COUNT: u32 = 24;
const CANDIDATE_DISTANCES: [f64; 9] = [0.0, 10.0, 20.0, 32.0, 46.0, 62.0, 82.0, 110.0, 150.0];
/// The maximum number of anchor points to try when placing a label.
const ANCHORS_MAX: usize = 8;
/// A label within this distance counts as touching its anchor.
const TOUCH_DISTANCE: f64 = 3.0;
/// The distance that lines keep from labels.
const LABEL_CLEARANCE: f64 = 4.0;
const LINE_PIECE_LENGTH_MIN: f64 = 12.0;

/// The penalties for needing a callout, moving from the previous position, covering a line, and covering a
/// partition line or box edge. Each is expressed as the length of an equally bad callout.
const CALLOUT_COST: f64 = 25.0;
const MOVE_COST: f64 = 30.0;
pub(super) const COVER_LINE_COST: f64 = 45.0;
pub(super) const COVER_BORDER_COST: f64 = 160.0;

/// The bounds of the element that a label describes, and whether it is round. A point on a line has zero size.
pub(super) type LabelAnchor = (Rect, bool);

/// The position chosen for a label.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) struct LabelPlacement {
    pub area: Rect,
    /// The line from the anchor to the label, or `None` if they touch.
    pub callout: Option<[Point; 2]>,
}

/// A line segment that labels try not to cover.
#[derive(Clone, Copy)]
struct ObstacleSegment {
    ends: [Point; 2],
    /// The penalty for placing a label over this line segment.
    cover_cost: f64,
    /// The index of the arrow that the segment belongs to.
    arrow_index: Option<usize>,
}

/// The constraints and preferences for placing a label.
pub(super) struct PlacementRequest<'a> {
    pub anchors: &'a [LabelAnchor],
    /// The maximum distance between the label and the element that it describes.
    pub distance_max: f64,
    /// The index of the arrow that the label describes, which the label may cover.
    pub own_arrow: Option<usize>,
    /// Whether to draw a callout line if the label does not touch its anchor.
    pub has_callout: bool,
    /// The placement penalty added each time the label falls back to its next smaller size.
    pub shrink_cost: f64,
    /// An additional cost for a candidate position. It must not be negative.
    pub extra_cost: &'a dyn Fn(&Rect) -> f64,
}

impl<'a> PlacementRequest<'a> {
    pub(super) fn near(anchors: &'a [LabelAnchor]) -> Self {
        Self {
            anchors,
            distance_max: f64::MAX,
            own_arrow: None,
            has_callout: true,
            shrink_cost: 28.0,
            extra_cost: &|_| 0.0,
        }
    }
}

/// Tracks the obstacles in a diagram and finds free positions for labels.
#[derive(Clone, Default)]
pub(super) struct LabelPlacer {
    bounds: Rect,
    /// The areas that labels must not cover. `labels` is the subset that lines must not cross either.
    reserved_areas: Vec<Rect>,
    labels: Vec<Rect>,
    obstacle_segments: Vec<ObstacleSegment>,
    /// The bounds of the labels in the previous frame. These positions are preferred, so that labels do not jump.
    previous_labels: Vec<Rect>,
}

impl LabelPlacer {
    pub(super) fn new(whole: Rect) -> Self {
        Self { bounds: whole.expanded(-2.0), ..Self::default() }
    }

    /// Creates an empty placer that prefers the label positions of this one.
    pub(super) fn for_next_frame(&self, whole: Rect) -> Self {
        Self { previous_labels: self.labels.clone(), ..Self::new(whole) }
    }

    pub(super) fn reserve(&mut self, area: Rect) {
        self.reserved_areas.push(area);
    }

    /// Reserves an area that contains text, so that lines avoid it too.
    pub(super) fn reserve_label(&mut self, area: Rect) {
        self.reserve(area);
        self.labels.push(area);
    }

    pub(super) fn add_line(&mut self, ends: [Point; 2], cover_cost: f64, arrow_index: Option<usize>) {
        self.obstacle_segments.push(ObstacleSegment { ends, cover_cost, arrow_index });
    }

    /// Registers the four edges of a box as lines that labels should not cover.
    pub(super) fn add_box(&mut self, area: &Rect) {
        for corner in [(area.left(), area.top()), (area.right(), area.bottom())] {
            self.add_line([corner, (area.left(), area.bottom())], COVER_BORDER_COST, None);
            self.add_line([corner, (area.right(), area.top())], COVER_BORDER_COST, None);
        }
    }

    /// Removes the arrows and the previous label positions, which are valid only while the drawing is built.
    pub(super) fn clear_arrows_and_previous_labels(&mut self) {
        self.previous_labels.clear();
        self.obstacle_segments.retain(|segment| segment.arrow_index.is_none());
    }

    pub(super) fn is_free(&self, area: &Rect) -> bool {
        !self.reserved_areas.iter().any(|taken| taken.intersects(area))
    }

    pub(super) fn overlaps_label(&self, area: &Rect) -> bool {
        self.labels.iter().any(|label| label.intersects(area))
    }

    /// Whether a point is in the picture, and nothing hides it.
    pub(super) fn is_visible(&self, point: Point) -> bool {
        self.bounds.contains(point) && self.is_free(&Rect::from_centre(point, (0.0, 0.0)))
    }

    /// Returns whether an area is free and not crossed by a partition line, box edge or callout.
    pub(super) fn is_free_of_shapes_and_borders(&self, area: &Rect) -> bool {
        self.is_free(area)
            && !self
                .obstacle_segments
                .iter()
                .any(|line| line.cover_cost >= COVER_BORDER_COST && area.intersects_segment(line.ends))
    }

    /// Reserves the first free area of the given size that is centred on one of `points`. Returns `None` if none is
    /// free.
    pub(super) fn reserve_first_free(
        &mut self,
        size: Point,
        points: impl IntoIterator<Item = Point>,
    ) -> Option<Rect> {
        let mut areas =
            points.into_iter().map(|point| Rect::from_centre(point, size).clamped_to(&self.bounds));
        let free = areas.find(|area| self.is_free(&area.expanded(1.0)))?;
        self.reserve(free);
        Some(free)
    }

    /// Finds and reserves the best position for a label. `sizes` lists the label's possible sizes in order of
    /// preference. Returns the index of the chosen size and the placement, or `None` if no size fits.
    pub(super) fn place(
        &mut self,
        sizes: &[Point],
        request: &PlacementRequest,
    ) -> Option<(usize, LabelPlacement)> {
        let (mut best, mut least) = (None, f64::MAX);
        for (size_index, size) in sizes.iter().enumerate().filter(|(_, size)| size.0 <= self.bounds.w) {
            for gap in CANDIDATE_DISTANCES.into_iter().filter(|gap| *gap <= request.distance_max) {
                let base = size_index as f64 * request.shrink_cost;
                let is_promising =
                    base + if gap > 0.0 { gap + CALLOUT_COST + MOVE_COST } else { 0.0 } < least;
                // The last candidate is directly on the anchor, for a label on a line.
                let steps = if is_promising { DIRECTION_COUNT + u32::from(gap == 0.0) } else { 0 };
                // Try fewer directions for arrows, because there are many and each has several anchors close together.
                for step in (0..steps).step_by(if request.own_arrow.is_some() { 3 } else { 1 }) {
                    let (y, x) = libm::sincos(f64::from(step) / f64::from(DIRECTION_COUNT) * TAU);
                    let (towards, aside) =
                        if step < DIRECTION_COUNT { ((x, y), 12.0) } else { ((0.0, 0.0), 0.0) };
                    for (rank, anchor) in request.anchors.iter().take(ANCHORS_MAX).enumerate() {
                        let area = candidate_area(anchor, towards, gap, *size).clamped_to(&self.bounds);
                        let mut cost = base
                            + aside
                            + rank as f64
                            + if self.previous_labels.contains(&area) { 0.0 } else { MOVE_COST };
                        if cost >= least || !self.is_free(&area.expanded(1.0)) {
                            continue;
                        }
                        let callout = shortest_callout(anchor, &area);
                        let placement =
                            LabelPlacement { area, callout: callout.filter(|_| request.has_callout) };
                        cost += callout.map_or(0.0, |[from, to]| CALLOUT_COST + distance(from, to));
                        if cost < least {
                            cost += self.placement_cost(&placement, anchor.0.centre(), request.own_arrow)
                                + (request.extra_cost)(&area);
                        }
                        if cost < least {
                            (best, least) = (Some((size_index, placement)), cost);
                        }
                    }
                }
            }
        }
        best.inspect(|(_, placement)| self.occupy(placement))
    }

    /// Reserves the previous position of an arrow's label. Returns `false` if that position is no longer usable.
    pub(super) fn try_reuse_placement(&mut self, placement: &LabelPlacement) -> bool {
        let is_kept = self.is_free(&placement.area)
            && self.placement_cost(placement, placement.area.centre(), None).is_finite();
        if is_kept {
            self.occupy(placement);
        }
        is_kept
    }

    fn occupy(&mut self, placement: &LabelPlacement) {
        self.reserve_label(placement.area);
        if let Some(ends) = placement.callout {
            self.add_line(ends, f64::INFINITY, None);
        }
    }

    /// Returns the penalty for placing a label at an unoccupied position. It is infinite if the label's callout
    /// line would cross anything other than the shape at `origin`.
    fn placement_cost(
        &self,
        LabelPlacement { area, callout }: &LabelPlacement,
        origin: Point,
        arrow: Option<usize>,
    ) -> f64 {
        if callout.is_some_and(|ends| {
            self.reserved_areas.iter().any(|taken| taken.intersects_segment(ends) && taken.centre() != origin)
        }) {
            return f64::INFINITY;
        }
        // A one-line caption could be misread as a continuation of the text next to it.
        let is_short = arrow.is_none() && area.h < 28.0;
        let widened = Rect { w: area.w + 28.0, ..*area };
        let mut cost = if is_short && self.labels.iter().any(|label| label.intersects(&widened)) {
            CALLOUT_COST
        } else {
            0.0
        };
        for line in &self.obstacle_segments {
            if (arrow.is_none() || line.arrow_index != arrow) && area.intersects_segment(line.ends) {
                cost += line.cover_cost;
            } else if line.cover_cost >= COVER_BORDER_COST && intersect(line.ends, [origin, area.centre()]) {
                cost += COVER_BORDER_COST;
            }
        }
        cost
    }

    /// Returns the parts of a curve that cross no label, as ranges of its parameter from 0 to 1.
    pub(super) fn visible_ranges(&self, length: f64, at: &dyn Fn(f64) -> Point) -> Vec<(f64, f64)> {
        let (steps, mut pieces, mut start) = ((length / 4.0) as u32 + 1, Vec::new(), 0);
        let share = |step: u32| f64::from(step) / f64::from(steps);
        for step in 0..=steps + 1 {
            let spot = Rect::from_centre(at(share(step)), (2.0 * LABEL_CLEARANCE, 2.0 * LABEL_CLEARANCE));
            if step > steps || self.labels.iter().any(|label| label.intersects(&spot)) {
                if step > start && share(step - 1 - start) * length >= LINE_PIECE_LENGTH_MIN.min(length) {
                    pieces.push((share(start), share(step - 1)));
                }
                start = step + 1;
            }
        }
        pieces
    }

    /// Returns uncovered anchor points along a line, ordered from its middle outwards.
    pub(super) fn anchors_along(&self, at: &dyn Fn(f64) -> Point) -> Vec<LabelAnchor> {
        let anchors =
            [0.5, 0.38, 0.62, 0.22, 0.78].map(|share| (Rect::from_centre(at(share), (0.0, 0.0)), false));
        anchors.into_iter().filter(|(spot, _)| self.is_free(spot)).collect()
    }
}

/// Returns a rectangle of the given size, offset from an anchor by `gap` in the given direction.
fn candidate_area((anchor, is_round): &LabelAnchor, (x, y): Point, gap: f64, size: Point) -> Rect {
    let [u, v] = [x, y].map(|part| (part * 1.42).clamp(-1.0, 1.0));
    let (a, b) = if *is_round { (x, y) } else { (u, v) };
    let offset = ((a * anchor.w + u * size.0) / 2.0 + x * gap, (b * anchor.h + v * size.1) / 2.0 + y * gap);
    Rect::from_centre((anchor.x + offset.0, anchor.y + offset.1), size)
}

/// Returns the shortest line from an anchor to a label, allowing for rounded corners, or `None` if they touch.
fn shortest_callout((anchor, is_round): &LabelAnchor, area: &Rect) -> Option<[Point; 2]> {
    let radius = (anchor.h / 2.0).min(if *is_round { f64::MAX } else { 22.0 });
    let to = area.expanded(-1.5).nearest_point(anchor.centre());
    let from = anchor.expanded(-radius).nearest_point(to);
    let far = distance(from, to);
    (far > radius + TOUCH_DISTANCE).then(|| [lerp_point(from, to, radius / far), to])
}

/// Whether two segments cross.
fn intersect(one: [Point; 2], other: [Point; 2]) -> bool {
    let separates = |[a, b]: [Point; 2], ends: [Point; 2]| {
        let [first, second] = ends.map(|end| (b.0 - a.0) * (end.1 - a.1) - (b.1 - a.1) * (end.0 - a.0));
        first * second < 0.0
    };
    separates(one, other) && separates(other, one)
}
