//! Arranges the members of a node group as points in the unit square.

use crate::model::picture::GroupArrangement;
use std::f64::consts::TAU;

/// A position or size as `[x, y]`, so that the layout can index it by axis.
pub(super) type Vec2 = [f64; 2];

/// The minimum ring size at which members are spaced by equal arc length instead of equal angle.
const EVEN_SPACING_NODES_MIN: usize = 10;

/// Returns the positions of `count` members. A line runs along the axis `cross` and wraps after `per_line` members.
pub(super) fn member_positions(
    places: &GroupArrangement,
    count: usize,
    cross: usize,
    per_line: usize,
) -> Vec<Vec2> {
    let mut points = if let GroupArrangement::Rows(sizes) = places {
        row_positions(sizes, count)
    } else if *places == GroupArrangement::Tree {
        let spot = |place: usize| {
            let level = (place + 1).ilog2();
            [((place + 1 - (1 << level)) as f64 + 0.5) / f64::from(1 << level), f64::from(level)]
        };
        (0..count).map(spot).collect()
    } else if *places == GroupArrangement::Line {
        let lanes = count.div_ceil(per_line.max(1));
        let points = row_positions(&vec![count.div_ceil(lanes); lanes], count);
        if cross == 0 { points } else { points.into_iter().map(|[along, lane]| [lane, along]).collect() }
    } else if *places == GroupArrangement::Wheel {
        std::iter::once([0.0; 2]).chain(ring_positions(count - 1, cross)).collect()
    } else {
        ring_positions(count, cross)
    };
    for axis in 0..2 {
        let min = points.iter().map(|point| point[axis]).fold(f64::INFINITY, f64::min);
        let range = points.iter().map(|point| point[axis] - min).fold(0.0, f64::max);
        for point in &mut points {
            point[axis] = if range < 1e-6 { 0.5 } else { (point[axis] - min) / range };
        }
    }
    points
}

/// Arranges members in centred rows of the given sizes. Any remaining members form an extra row.
fn row_positions(sizes: &[usize], count: usize) -> Vec<Vec2> {
    let mut points = Vec::new();
    for (row, size) in sizes.iter().chain(&[count]).enumerate() {
        let size = (*size).min(count - points.len());
        points.extend((0..size).map(|place| [place as f64 - (size as f64 - 1.0) / 2.0, row as f64]));
    }
    points
}

/// Arranges members on a ring, clockwise from the top.
fn ring_positions(count: usize, cross: usize) -> Vec<Vec2> {
    const ARC_SEGMENTS: usize = 720;
    let point = |turn: f64| [libm::sin(turn * TAU), -libm::cos(turn * TAU)];
    if count < EVEN_SPACING_NODES_MIN {
        return (0..count).map(|place| point(place as f64 / count as f64)).collect();
    }
    let wide = if cross == 1 { 1.6 } else { 1.0 };
    let length = |step: usize| {
        let [x, y] = point(step as f64 / ARC_SEGMENTS as f64);
        (wide * y).hypot(x)
    };
    let perimeter: f64 = (0..ARC_SEGMENTS).map(length).sum();
    let (mut step, mut travelled) = (0, 0.0);
    let next = |place: usize| {
        while travelled + length(step) <= perimeter * place as f64 / count as f64 {
            travelled += length(step);
            step += 1;
        }
        point(step as f64 / ARC_SEGMENTS as f64)
    };
    (0..count).map(next).collect()
}

/// Returns the minimum span along the axis `main` at which cells of the given size do not overlap, given the span
/// on the other axis. Returns `None` if they overlap at any span.
pub(super) fn min_span_without_overlap(
    points: &[Vec2],
    cell: Vec2,
    main: usize,
    across: f64,
    is_round: bool,
) -> Option<f64> {
    let mut min: f64 = 0.0;
    for (place, one) in points.iter().enumerate() {
        for other in &points[..place] {
            let beside = (one[1 - main] - other[1 - main]).abs() * across / cell[1 - main];
            if beside < 0.999 {
                let apart = Some((one[main] - other[main]).abs()).filter(|apart| *apart > 1e-3)?;
                min =
                    min.max(cell[main] * if is_round { (1.0 - beside * beside).sqrt() } else { 1.0 } / apart);
            }
        }
    }
    Some(min)
}

/// Returns the span along an axis at which the closest distinct positions are `step` apart.
pub(super) fn span_for_spacing(points: &[Vec2], axis: usize, step: f64) -> f64 {
    let gaps = points.iter().flat_map(|one| points.iter().map(|other| one[axis] - other[axis]));
    step / gaps.filter(|gap| *gap > 1e-3).fold(f64::INFINITY, f64::min)
}
