//! Path geometry for [portable](super::portable) files, in which dashes, hatching and wide lines are explicit paths.

use super::round;
use crate::view::scene::geometry::{Point, Rect, direction, distance, lerp_point};
use std::f64::consts::{SQRT_2, TAU};

/// The number of straight segments that approximate a curve.
const CURVE_SEGMENTS: u32 = 16;

fn format_point((x, y): Point) -> String {
    format!("{} {}", round(x), round(y))
}

fn polyline_path(points: &[Point]) -> String {
    format!("M{}", points.iter().copied().map(format_point).collect::<Vec<_>>().join("L"))
}

/// Parses the numbers in an attribute or in the arguments of a path command.
pub(super) fn parse_numbers(text: &str) -> Vec<f64> {
    let text = text.replace('-', " -").replace("px", "");
    text.split([' ', ',']).filter_map(|word| word.parse().ok()).collect()
}

/// The clockwise path around a rectangle with rounded corners.
pub(super) fn rounded_rect_path(area: &Rect, corner: f64) -> String {
    let r = corner.min(area.w / 2.0).min(area.h / 2.0);
    let (left, top, right, bottom) = (area.left(), area.top(), area.right(), area.bottom());
    let corners = [
        [(right - r, top), (right, top + r)],
        [(right, bottom - r), (right - r, bottom)],
        [(left + r, bottom), (left, bottom - r)],
        [(left, top + r), (left + r, top)],
    ];
    let sides = corners.map(|[from, to]| {
        format!("L{}A{} 0 0 1 {}", format_point(from), format_point((r, r)), format_point(to))
    });
    format!("M{}{}z", format_point((left + r, top)), sides.concat())
}

/// Converts each subpath to a polyline. Returns `None` if the path has an unsupported command.
pub(super) fn flatten_path(path: &str) -> Option<Vec<Vec<Point>>> {
    let mut lines: Vec<Vec<Point>> = Vec::new();
    let shares = || (1..=CURVE_SEGMENTS).map(|step| f64::from(step) / f64::from(CURVE_SEGMENTS));
    for (command, arguments) in path.matches(char::is_alphabetic).zip(path.split(char::is_alphabetic).skip(1))
    {
        let from = lines.last().and_then(|line| line.last().copied()).unwrap_or_default();
        let origin = if command.starts_with(char::is_lowercase) { from } else { (0.0, 0.0) };
        let point = |x: f64, y: f64| (origin.0 + x, origin.1 + y);
        match (command, &parse_numbers(arguments)[..]) {
            ("M" | "m", &[x, y]) => lines.push(vec![point(x, y)]),
            ("L" | "l", &[x, y]) => lines.last_mut()?.push(point(x, y)),
            ("H" | "h", &[x]) => lines.last_mut()?.push((origin.0 + x, from.1)),
            ("V" | "v", &[y]) => lines.last_mut()?.push((from.0, origin.1 + y)),
            ("Z" | "z", []) => lines.last_mut()?.extend_from_within(..1),
            ("A" | "a", &[rx, ry, _, large, sweep, x, y]) => {
                let at = |share| point_on_arc([from, point(x, y)], (rx, ry), large > 0.0, sweep > 0.0, share);
                lines.last_mut()?.extend(shares().map(at));
            }
            _ => return None,
        }
    }
    Some(lines)
}

/// Returns the point at the fraction `share` along an unrotated elliptical arc (SVG 1.1, F.6.5).
fn point_on_arc(ends: [Point; 2], (rx, ry): Point, is_large: bool, is_clockwise: bool, share: f64) -> Point {
    if rx <= 0.0 || ry <= 0.0 || ends[0] == ends[1] {
        return ends[1];
    }
    let [from, to] = ends.map(|(x, y)| (x / rx, y / ry));
    let (half, middle, (dx, dy)) = (distance(from, to) / 2.0, lerp_point(from, to, 0.5), direction(from, to));
    let radius = half.max(1.0);
    let offset = (radius * radius - half * half).sqrt() * if is_large == is_clockwise { -1.0 } else { 1.0 };
    let centre = (middle.0 - dy * offset, middle.1 + dx * offset);
    let [start, end] = [from, to].map(|(x, y)| libm::atan2(y - centre.1, x - centre.0));
    let angle = (end - start).rem_euclid(TAU) - if is_clockwise { 0.0 } else { TAU };
    let (sin, cos) = libm::sincos(start + angle * share);
    ((centre.0 + radius * cos) * rx, (centre.1 + radius * sin) * ry)
}

/// Splits a polyline into dashes, with one subpath per dash. `dash` and `gap` must be positive.
pub(super) fn dashed_path(line: &[Point], dash: f64, gap: f64) -> String {
    let (mut path, mut is_drawn, mut left) = (polyline_path(&line[..1]), true, dash);
    for ends in line.windows(2) {
        let (length, mut done) = (distance(ends[0], ends[1]), 0.0);
        while length - done > left {
            done += left;
            path += if is_drawn { "L" } else { "M" };
            path += &format_point(lerp_point(ends[0], ends[1], done / length));
            (is_drawn, left) = (!is_drawn, if is_drawn { gap } else { dash });
        }
        left -= length - done;
        if is_drawn {
            path += &format!("L{}", format_point(ends[1]));
        }
    }
    path
}

/// Returns a path of rising diagonal lines that are `spacing` apart and fill an area.
pub(super) fn hatch_path(area: &Rect, spacing: f64) -> String {
    let step = spacing * SQRT_2;
    let line = |index: i32| {
        let sum = f64::from(index) * step;
        polyline_path(
            &[area.left().max(sum - area.bottom()), area.right().min(sum - area.top())].map(|x| (x, sum - x)),
        )
    };
    let (first, last) = ((area.left() + area.top()) / step, (area.right() + area.bottom()) / step);
    (first.ceil() as i32..=last.floor() as i32).map(line).collect()
}

/// Converts a closed polyline to a path with clockwise winding.
pub(super) fn clockwise_path(mut line: Vec<Point>) -> String {
    if line.windows(2).map(|ends| ends[0].0 * ends[1].1 - ends[1].0 * ends[0].1).sum::<f64>() < 0.0 {
        line.reverse();
    }
    polyline_path(&line) + "z"
}

/// Returns clockwise paths that cover the same area as a stroke along the polyline with round caps and joins.
pub(super) fn stroke_outline(line: &[Point], width: f64) -> String {
    let half = width / 2.0;
    let band = |ends: &[Point]| {
        let (dx, dy) = direction(ends[0], ends[1]);
        let corner = |(end, side): (usize, f64)| (ends[end].0 + dy * side, ends[end].1 - dx * side);
        polyline_path(&[(0, half), (1, half), (1, -half), (0, -half)].map(corner)) + "z"
    };
    let joints = line.iter().map(|point| rounded_rect_path(&Rect::from_centre(*point, (width, width)), half));
    joints.chain(line.windows(2).map(band)).collect()
}
