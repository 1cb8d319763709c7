//! The label placer. A label covers no node and no other label, and avoids lines. It touches what it names, or else has
//! a callout line to it. A line that would still cross a label is interrupted there.

use crate::view::scene::geometry::{Point, Rect, along, distance};
use std::f64::consts::TAU;

/// The number of directions around an anchor in which a label is tried, and the distances.
const DIRECTIONS: u32 = 24;
const GAPS: [f64; 9] = [0.0, 10.0, 20.0, 32.0, 46.0, 62.0, 82.0, 110.0, 150.0];
/// The most anchors that are tried.
const ANCHORS_MAX: usize = 8;
/// The distance up to which a label touches its anchor.
const TOUCH: f64 = 3.0;
/// The distance that lines keep from labels, and the length of the shortest piece of an interrupted line.
const CLEARANCE: f64 = 4.0;
const PIECE_MIN: f64 = 12.0;

/// The costs of a place, as the length of a callout that is equally bad: for having a callout at all, for leaving the
/// previous place, for hiding a line, and for hiding a wall or the edge of a box.
const CALLOUT: f64 = 25.0;
const MOVE: f64 = 30.0;
pub(super) const LINE: f64 = 45.0;
pub(super) const BORDER: f64 = 160.0;

/// What a label names: an area, and whether it is round. A point of a line has no size.
pub(super) type Anchor = (Rect, bool);

/// The place of a label.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) struct Placement {
    pub area: Rect,
    /// The line from its anchor to it, unless they touch.
    pub callout: Option<[Point; 2]>,
}

/// A straight piece of a line.
#[derive(Clone, Copy)]
struct Segment {
    ends: [Point; 2],
    /// The cost of hiding it.
    cost: f64,
    /// The index of the arrow that it belongs to.
    arrow: Option<usize>,
}

/// What a label asks of its place.
pub(super) struct Request<'a> {
    pub anchors: &'a [Anchor],
    /// The greatest distance from an anchor.
    pub reach: f64,
    /// The index of the arrow that it names, and so may lie on.
    pub arrow: Option<usize>,
    /// Whether it points at its anchor, rather than only standing near it.
    pub has_callout: bool,
    /// The cost of each step to a smaller size.
    pub shrinking: f64,
    /// An additional cost of a place, which is never negative.
    pub cost: &'a dyn Fn(&Rect) -> f64,
}

impl<'a> Request<'a> {
    pub(super) fn near(anchors: &'a [Anchor]) -> Self {
        Self { anchors, reach: f64::MAX, arrow: None, has_callout: true, shrinking: 28.0, cost: &|_| 0.0 }
    }
}

/// The obstacles in a picture.
#[derive(Clone, Default)]
pub(super) struct Room {
    whole: Rect,
    /// The areas that no label may cover, and those of them that no line may cross either.
    taken: Vec<Rect>,
    labels: Vec<Rect>,
    segments: Vec<Segment>,
    /// The labels of the previous drawing.
    previous: Vec<Rect>,
}

impl Room {
    pub(super) fn new(whole: Rect) -> Self {
        Self { whole: whole.grown(-2.0), ..Self::default() }
    }

    /// An empty room whose labels prefer the places that they have in this one.
    pub(super) fn next(&self, whole: Rect) -> Self {
        Self { previous: self.labels.clone(), ..Self::new(whole) }
    }

    pub(super) fn take(&mut self, area: Rect) {
        self.taken.push(area);
    }

    /// Takes an area with text in it.
    pub(super) fn take_label(&mut self, area: Rect) {
        self.take(area);
        self.labels.push(area);
    }

    pub(super) fn add_line(&mut self, ends: [Point; 2], cost: f64, arrow: Option<usize>) {
        self.segments.push(Segment { ends, cost, arrow });
    }

    /// Adds the edges of a box.
    pub(super) fn add_box(&mut self, area: &Rect) {
        for corner in [(area.left(), area.top()), (area.right(), area.bottom())] {
            self.add_line([corner, (area.left(), area.bottom())], BORDER, None);
            self.add_line([corner, (area.right(), area.top())], BORDER, None);
        }
    }

    /// Forgets what held only for the moment of the drawing.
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

    /// Whether an area is free, and no wall, box or callout runs through it.
    pub(super) fn is_clear(&self, area: &Rect) -> bool {
        self.is_free(area)
            && !self.segments.iter().any(|line| line.cost >= BORDER && area.is_crossed(line.ends))
    }

    /// Takes the first free place of a size around these points; `None` if there is none.
    pub(super) fn first(&mut self, size: Point, points: impl IntoIterator<Item = Point>) -> Option<Rect> {
        let mut areas = points.into_iter().map(|point| Rect::at(point, size).within(&self.whole));
        let free = areas.find(|area| self.is_free(&area.grown(1.0)))?;
        self.take(free);
        Some(free)
    }

    /// Takes the best place for a label that comes in several sizes, each worse than the one before. Returns the index of
    /// the size too; `None` if there is no room for any.
    pub(super) fn place(&mut self, sizes: &[Point], request: &Request) -> Option<(usize, Placement)> {
        let (mut best, mut least) = (None, f64::MAX);
        for (form, size) in sizes.iter().enumerate().filter(|(_, size)| size.0 <= self.whole.w) {
            for gap in GAPS.into_iter().filter(|gap| *gap <= request.reach) {
                let base = form as f64 * request.shrinking;
                let is_promising = base + if gap > 0.0 { gap + CALLOUT + MOVE } else { 0.0 } < least;
                // The last step is the anchor's own place, for a label on a line.
                let steps = if is_promising { DIRECTIONS + u32::from(gap == 0.0) } else { 0 };
                // Arrows are many, and have several anchors close together.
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

    /// Takes the place that the label of an arrow had before, if that is still possible.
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

    /// The cost of a free place; infinite if its callout would cross anything but the body at `origin`.
    fn cost(&self, Placement { area, callout }: &Placement, origin: Point, arrow: Option<usize>) -> f64 {
        if callout.is_some_and(|ends| {
            self.taken.iter().any(|taken| taken.is_crossed(ends) && taken.centre() != origin)
        }) {
            return f64::INFINITY;
        }
        // A caption of one line would read as a part of the words beside it.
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

    /// The pieces of a line that cross no label, as ranges of its parameter, which runs from 0 to 1.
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

    /// Anchors along a line, from its middle outwards, where nothing hides it.
    pub(super) fn anchors(&self, at: &dyn Fn(f64) -> Point) -> Vec<Anchor> {
        let anchors = [0.5, 0.38, 0.62, 0.22, 0.78].map(|share| (Rect::at(at(share), (0.0, 0.0)), false));
        anchors.into_iter().filter(|(spot, _)| self.is_free(spot)).collect()
    }
}

/// The area of a size at a distance from an anchor, in a direction.
fn beside((anchor, is_round): &Anchor, (x, y): Point, gap: f64, size: Point) -> Rect {
    let [u, v] = [x, y].map(|part| (part * 1.42).clamp(-1.0, 1.0));
    let (a, b) = if *is_round { (x, y) } else { (u, v) };
    let offset = ((a * anchor.w + u * size.0) / 2.0 + x * gap, (b * anchor.h + v * size.1) / 2.0 + y * gap);
    Rect::at((anchor.x + offset.0, anchor.y + offset.1), size)
}

/// The shortest line from an anchor to a label, unless they touch. Both have round corners.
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
