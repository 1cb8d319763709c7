//! Finds room for words where they cover nothing.

use crate::view::scene::geometry::{Point, Rect, direction, distance};
use std::f64::consts::TAU;

/// The number of directions around a thing in which room is sought.
const DIRECTIONS: u32 = 16;

/// The areas of a picture that are taken.
#[derive(Clone, Default)]
pub(super) struct Room {
    whole: Rect,
    taken: Vec<Rect>,
}

impl Room {
    pub(super) fn new(whole: Rect) -> Self {
        Self { whole: whole.grown(-3.0), taken: Vec::new() }
    }

    pub(super) fn take(&mut self, area: Rect) {
        self.taken.push(area);
    }

    /// The area of what a rectangle would cover.
    pub(super) fn covered(&self, area: &Rect) -> f64 {
        self.taken.iter().map(|taken| taken.overlap(area)).sum()
    }

    /// Takes the first free place of a size around these points; `None` if there is none.
    pub(super) fn first(&mut self, size: Point, points: impl IntoIterator<Item = Point>) -> Option<Rect> {
        let mut areas = points.into_iter().map(|point| Rect::at(point, size).within(&self.whole));
        let free = areas.find(|area| self.covered(&area.grown(1.0)) == 0.0)?;
        self.take(free);
        Some(free)
    }

    /// Takes a place of a size next to one of some things: the one that covers least, and of those the furthest from a
    /// point.
    pub(super) fn beside(&mut self, size: Point, things: &[Rect], shunned: Point) -> Rect {
        self.beside_where(size, things, shunned, &|_| true)
    }

    /// As [`Self::beside`], but takes a place whose centre `is_allowed`, if there is one.
    pub(super) fn beside_where(
        &mut self,
        size: Point,
        things: &[Rect],
        shunned: Point,
        is_allowed: &dyn Fn(Point) -> bool,
    ) -> Rect {
        let around = |thing: &Rect, step: u32| {
            let (y, x) = libm::sincos(f64::from(step % DIRECTIONS) / f64::from(DIRECTIONS) * TAU);
            let gap = 4.0 + 24.0 * f64::from(step / DIRECTIONS);
            let reach = Rect { w: thing.w + size.0, h: thing.h + size.1, ..*thing }.grown(gap);
            let area = Rect::at(reach.edge((x, y), false), size).within(&self.whole);
            let outwards = direction(shunned, thing.centre());
            let near = distance(area.centre(), thing.edge((x, y), false));
            let barred = if is_allowed(area.centre()) { 0.0 } else { 1e6 };
            (barred + self.covered(&area) + near - 45.0 * (outwards.0 * x + outwards.1 * y), area)
        };
        let tried =
            things.iter().take(8).flat_map(|thing| (0..5 * DIRECTIONS).map(|step| around(thing, step)));
        let best = tried
            .min_by(|one, other| one.0.total_cmp(&other.0))
            .map_or(Rect::at(shunned, size), |(_, area)| area);
        self.take(best);
        best
    }
}
