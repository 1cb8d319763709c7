//! Places labels so that they cover no node or other label, and avoid lines. A label either touches the element
//! that it describes or is connected to it by a callout line. Lines that still cross a label are drawn with a gap.

use crate::view::scene::geometry::{Point, Rect, along, distance};
use std::f64::consts::TAU;

/// The number of directions, and the distances from an anchor, at which positions for a label are tried.
const DIRECTIONS: u32 = 24;
const GAPS: [f64; 9] = [0.0, 10.0, 20.0, 32.0, 46.0, 62.0, 82.0, 110.0, 150.0];
/// The maximum number of anchor points to try when placing a label.
const ANCHORS_MAX: usize = 8;
/// A label within this distance counts as touching its anchor.
const TOUCH: f64 = 3.0;
/// The distance that lines keep from labels.
const CLEARANCE: f64 = 4.0;
const PIECE_MIN: f64 = 12.0;

/// The penalties for needing a callout, moving from the previous position, covering a line, and covering a
/// partition line or box edge. Each is expressed as the length of an equally bad callout.
const CALLOUT: f64 = 25.0;
const MOVE: f64 = 30.0;
pub(super) const LINE: f64 = 45.0;
pub(super) const BORDER: f64 = 160.0;

/// The bounds of the element that a label describes, and whether it is round. A point on a line has zero size.
pub(super) type Anchor = (Rect, bool);

/// The position chosen for a label.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) struct Placement {
    pub area: Rect,
    /// The line from the anchor to the label, or `None` if they touch.
    pub callout: Option<[Point; 2]>,
}

/// A line segment that labels try not to cover.
#[derive(Clone, Copy)]
struct Segment {
    ends: [Point; 2],
    /// The penalty for placing a label over this line segment.
    cost: f64,
    /// The index of the arrow that the segment belongs to.
    arrow: Option<usize>,
}

/// The constraints and preferences for placing a label.
pub(super) struct Request<'a> {
    pub anchors: &'a [Anchor],
    /// The maximum distance between the label and the element that it describes.
    pub reach: f64,
    /// The index of the arrow that the label describes, which the label may cover.
    pub arrow: Option<usize>,
    /// Whether to draw a callout line if the label does not touch its anchor.
    pub has_callout: bool,
    /// The placement penalty added each time the label falls back to its next smaller size.
    pub shrinking: f64,
    /// An additional cost for a candidate position. It must not be negative.
    pub cost: &'a dyn Fn(&Rect) -> f64,
}

impl<'a> Request<'a> {
    pub(super) fn near(anchors: &'a [Anchor]) -> Self {
        Self { anchors, reach: f64::MAX, arrow: None, has_callout: true, shrinking: 28.0, cost: &|_| 0.0 }
    }
}

/// Tracks the obstacles in a diagram and finds free positions for labels.
#[derive(Clone, Default)]
pub(super) struct Room {
    whole: Rect,
    /// The areas that labels must not cover. `labels` is the subset that lines must not cross either.
    taken: Vec<Rect>,
    labels: Vec<Rect>,
    segments: Vec<Segment>,
    /// The bounds of the labels in the previous frame. These positions are preferred, so that labels do not jump.
    previous: Vec<Rect>,
}

impl Room {
    pub(super) fn new(whole: Rect) -> Self {
        Self { whole: whole.grown(-2.0), ..Self::default() }
    }

    /// Creates an empty placer that prefers the label positions of this one.
    pub(super) fn next(&self, whole: Rect) -> Self {
        Self { previous: self.labels.clone(), ..Self::new(whole) }
    }

    pub(super) fn take(&mut self, area: Rect) {
        self.taken.push(area);
    }

    /// Reserves an area that contains text, so that lines avoid it too.
    pub(super) fn take_label(&mut self, area: Rect) {
        self.take(area);
        self.labels.push(area);
    }

    pub(super) fn add_line(&mut self, ends: [Point; 2], cost: f64, arrow: Option<usize>) {
        self.segments.push(Segment { ends, cost, arrow });
    }

    /// Registers the four edges of a box as lines that labels should not cover.
    pub(super) fn add_box(&mut self, area: &Rect) {
        for corner in [(area.left(), area.top()), (area.right(), area.bottom())] {
            self.add_line([corner, (area.left(), area.bottom())], BORDER, None);
            self.add_line([corner, (area.right(), area.top())], BORDER, None);
        }
    }

    /// Removes the arrows and the previous label positions, which are valid only while the drawing is built.
    pub(super) fn finish(&mut self) {
        self.previous.clear();
        self.segments.retain(|segment| segment.arrow.is_none());
    }

    pub(super) fn is_free(&self, area: &Rect) -> bool {
        !self.taken.iter().any(|taken| taken.meets(area))
    }

    pub(super) fn has_label(&self, area: &Rect) -> bool {
        self.labels.iter().any(|label| label.meets(area))
    }

    /// Whether a point is in the picture, and nothing hides it.
    pub(super) fn shows(&self, point: Point) -> bool {
        self.whole.contains(point) && self.is_free(&Rect::at(point, (0.0, 0.0)))
    }

    /// Returns whether an area is free and not crossed by a partition line, box edge or callout.
    pub(super) fn is_clear(&self, area: &Rect) -> bool {
        self.is_free(area)
            && !self.segments.iter().any(|line| line.cost >= BORDER && area.is_crossed(line.ends))
    }

    /// Reserves the first free area of the given size that is centred on one of `points`. Returns `None` if none is
    /// free.
    pub(super) fn first(&mut self, size: Point, points: impl IntoIterator<Item = Point>) -> Option<Rect> {
        let mut areas = points.into_iter().map(|point| Rect::at(point, size).within(&self.whole));
        let free = areas.find(|area| self.is_free(&area.grown(1.0)))?;
        self.take(free);
        Some(free)
    }

    /// Finds and reserves the best position for a label. `sizes` lists the label's possible sizes in order of
    /// preference. Returns the index of the chosen size and the placement, or `None` if no size fits.
    pub(super) fn place(&mut self, sizes: &[Point], request: &Request) -> Option<(usize, Placement)> {
        let (mut best, mut least) = (None, f64::MAX);
        for (form, size) in sizes.iter().enumerate().filter(|(_, size)| size.0 <= self.whole.w) {
            for gap in GAPS.into_iter().filter(|gap| *gap <= request.reach) {
                let base = form as f64 * request.shrinking;
                let is_promising = base + if gap > 0.0 { gap + CALLOUT + MOVE } else { 0.0 } < least;
                // The last candidate is directly on the anchor, for a label on a line.
                let steps = if is_promising { DIRECTIONS + u32::from(gap == 0.0) } else { 0 };
                // Try fewer directions for arrows, because there are many and each has several anchors close together.
                for step in (0..steps).step_by(if request.arrow.is_some() { 3 } else { 1 }) {
                    let (y, x) = libm::sincos(f64::from(step) / f64::from(DIRECTIONS) * TAU);
                    let (towards, aside) = if step < DIRECTIONS { ((x, y), 12.0) } else { ((0.0, 0.0), 0.0) };
                    for (rank, anchor) in request.anchors.iter().take(ANCHORS_MAX).enumerate() {
                        let area = beside(anchor, towards, gap, *size).within(&self.whole);
                        let mut cost = base
                            + aside
                            + rank as f64
                            + if self.previous.contains(&area) { 0.0 } else { MOVE };
                        if cost >= least || !self.is_free(&area.grown(1.0)) {
                            continue;
                        }
                        let callout = callout(anchor, &area);
                        let placement = Placement { area, callout: callout.filter(|_| request.has_callout) };
                        cost += callout.map_or(0.0, |[from, to]| CALLOUT + distance(from, to));
                        if cost < least {
                            cost += self.cost(&placement, anchor.0.centre(), request.arrow)
                                + (request.cost)(&area);
                        }
                        if cost < least {
                            (best, least) = (Some((form, placement)), cost);
                        }
                    }
                }
            }
        }
        best.inspect(|(_, placement)| self.occupy(placement))
    }

    /// Reserves the previous position of an arrow's label. Returns `false` if that position is no longer usable.
    pub(super) fn keep(&mut self, placement: &Placement) -> bool {
        let is_kept =
            self.is_free(&placement.area) && self.cost(placement, placement.area.centre(), None).is_finite();
        if is_kept {
            self.occupy(placement);
        }
        is_kept
    }

    fn occupy(&mut self, placement: &Placement) {
        self.take_label(placement.area);
        if let Some(ends) = placement.callout {
            self.add_line(ends, f64::INFINITY, None);
        }
    }

    /// Returns the penalty for placing a label at an unoccupied position. It is infinite if the label's callout
    /// line would cross anything other than the shape at `origin`.
    fn cost(&self, Placement { area, callout }: &Placement, origin: Point, arrow: Option<usize>) -> f64 {
        if callout.is_some_and(|ends| {
            self.taken.iter().any(|taken| taken.is_crossed(ends) && taken.centre() != origin)
        }) {
            return f64::INFINITY;
        }
        // A one-line caption could be misread as a continuation of the text next to it.
        let is_short = arrow.is_none() && area.h < 28.0;
        let widened = Rect { w: area.w + 28.0, ..*area };
        let mut cost =
            if is_short && self.labels.iter().any(|label| label.meets(&widened)) { CALLOUT } else { 0.0 };
        for line in &self.segments {
            if (arrow.is_none() || line.arrow != arrow) && area.is_crossed(line.ends) {
                cost += line.cost;
            } else if line.cost >= BORDER && intersect(line.ends, [origin, area.centre()]) {
                cost += BORDER;
            }
        }
        cost
    }

    /// Returns the parts of a curve that cross no label, as ranges of its parameter from 0 to 1.
    pub(super) fn pieces(&self, length: f64, at: &dyn Fn(f64) -> Point) -> Vec<(f64, f64)> {
        let (steps, mut pieces, mut start) = ((length / 4.0) as u32 + 1, Vec::new(), 0);
        let share = |step: u32| f64::from(step) / f64::from(steps);
        for step in 0..=steps + 1 {
            let spot = Rect::at(at(share(step)), (2.0 * CLEARANCE, 2.0 * CLEARANCE));
            if step > steps || self.labels.iter().any(|label| label.meets(&spot)) {
                if step > start && share(step - 1 - start) * length >= PIECE_MIN.min(length) {
                    pieces.push((share(start), share(step - 1)));
                }
                start = step + 1;
            }
        }
        pieces
    }

    /// Returns uncovered anchor points along a line, ordered from its middle outwards.
    pub(super) fn anchors(&self, at: &dyn Fn(f64) -> Point) -> Vec<Anchor> {
        let anchors = [0.5, 0.38, 0.62, 0.22, 0.78].map(|share| (Rect::at(at(share), (0.0, 0.0)), false));
        anchors.into_iter().filter(|(spot, _)| self.is_free(spot)).collect()
    }
}

/// Returns a rectangle of the given size, offset from an anchor by `gap` in the given direction.
fn beside((anchor, is_round): &Anchor, (x, y): Point, gap: f64, size: Point) -> Rect {
    let [u, v] = [x, y].map(|part| (part * 1.42).clamp(-1.0, 1.0));
    let (a, b) = if *is_round { (x, y) } else { (u, v) };
    let offset = ((a * anchor.w + u * size.0) / 2.0 + x * gap, (b * anchor.h + v * size.1) / 2.0 + y * gap);
    Rect::at((anchor.x + offset.0, anchor.y + offset.1), size)
}

/// Returns the shortest line from an anchor to a label, allowing for rounded corners, or `None` if they touch.
fn callout((anchor, is_round): &Anchor, area: &Rect) -> Option<[Point; 2]> {
    let radius = (anchor.h / 2.0).min(if *is_round { f64::MAX } else { 22.0 });
    let to = area.grown(-1.5).nearest(anchor.centre());
    let from = anchor.grown(-radius).nearest(to);
    let far = distance(from, to);
    (far > radius + TOUCH).then(|| [along(from, to, radius / far), to])
}

/// Whether two segments cross.
fn intersect(one: [Point; 2], other: [Point; 2]) -> bool {
    let separates = |[a, b]: [Point; 2], ends: [Point; 2]| {
        let [first, second] = ends.map(|end| (b.0 - a.0) * (end.1 - a.1) - (b.1 - a.1) * (end.0 - a.0));
        first * second < 0.0
    };
    separates(one, other) && separates(other, one)
}
