//! Points, rectangles and the widths of texts, in the units of a scene.

/// The smallest legible font size. A scene unit is always at least one pixel.
pub(crate) const FONT_SIZE_MIN: f64 = 11.0;

/// A position or size as `(x, y)`, with y increasing downwards.
pub(crate) type Point = (f64, f64);

/// A rectangle defined by its centre and size.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub(crate) struct Rect {
    pub x: f64,
    pub y: f64,
    pub w: f64,
    pub h: f64,
}

impl Rect {
    pub(crate) const fn from_centre((x, y): Point, (w, h): Point) -> Self {
        Self { x, y, w, h }
    }

    pub(crate) fn from_corners((left, top): Point, (right, bottom): Point) -> Self {
        Self { x: (left + right) / 2.0, y: (top + bottom) / 2.0, w: right - left, h: bottom - top }
    }

    pub(crate) const fn centre(&self) -> Point {
        (self.x, self.y)
    }

    pub(crate) fn left(&self) -> f64 {
        self.x - self.w / 2.0
    }

    pub(crate) fn right(&self) -> f64 {
        self.x + self.w / 2.0
    }

    pub(crate) fn top(&self) -> f64 {
        self.y - self.h / 2.0
    }

    pub(crate) fn bottom(&self) -> f64 {
        self.y + self.h / 2.0
    }

    /// Returns the rectangle expanded by a margin on each side.
    pub(crate) fn expanded(&self, by: f64) -> Self {
        Self { w: self.w + 2.0 * by, h: self.h + 2.0 * by, ..*self }
    }

    /// Returns the smallest rectangle that contains both rectangles.
    pub(crate) fn union(self, other: Self) -> Self {
        let corner = (self.left().min(other.left()), self.top().min(other.top()));
        Self::from_corners(corner, (self.right().max(other.right()), self.bottom().max(other.bottom())))
    }

    pub(crate) fn overlap_area(&self, other: &Self) -> f64 {
        let wide = self.right().min(other.right()) - self.left().max(other.left());
        let high = self.bottom().min(other.bottom()) - self.top().max(other.top());
        wide.max(0.0) * high.max(0.0)
    }

    /// Returns whether the rectangles overlap. Either may have zero size.
    pub(crate) fn intersects(&self, other: &Self) -> bool {
        2.0 * (self.x - other.x).abs() < self.w + other.w && 2.0 * (self.y - other.y).abs() < self.h + other.h
    }

    pub(crate) fn intersects_segment(&self, [from, to]: [Point; 2]) -> bool {
        let Self { x, y, w, h } = Self::from_corners(from, to);
        self.intersects(&Self { x, y, w: w.abs(), h: h.abs() })
            && 2.0 * (w * (self.y - y) - h * (self.x - x)).abs() <= w.abs() * self.h + h.abs() * self.w
    }

    /// Returns the point in the rectangle that is nearest to `point`.
    pub(crate) fn nearest_point(&self, point: Point) -> Point {
        Self::from_centre(point, (0.0, 0.0)).clamped_to(self).centre()
    }

    pub(crate) fn contains(&self, (x, y): Point) -> bool {
        (x - self.x).abs() <= self.w / 2.0 && (y - self.y).abs() <= self.h / 2.0
    }

    /// Moves the rectangle by the shortest distance that puts it inside `outer`.
    pub(crate) fn clamped_to(&self, outer: &Self) -> Self {
        let inside = |at: f64, middle: f64, spare: f64| at.min(middle + spare).max(middle - spare);
        let x = inside(self.x, outer.x, ((outer.w - self.w) / 2.0).max(0.0));
        Self { x, y: inside(self.y, outer.y, ((outer.h - self.h) / 2.0).max(0.0)), ..*self }
    }

    /// Returns the point at which a ray from the centre crosses the edge, or the inscribed ellipse if `is_round` is
    /// set.
    pub(crate) fn edge_point(&self, (dx, dy): Point, is_round: bool) -> Point {
        let (u, v) = (dx.abs() / (self.w / 2.0), dy.abs() / (self.h / 2.0));
        let far = if is_round { u.hypot(v) } else { u.max(v) }.max(1e-9);
        (self.x + dx / far, self.y + dy / far)
    }
}

/// Interpolates linearly between two points.
pub(crate) fn lerp_point(from: Point, to: Point, fraction: f64) -> Point {
    (from.0 + (to.0 - from.0) * fraction, from.1 + (to.1 - from.1) * fraction)
}

pub(crate) fn distance(from: Point, to: Point) -> f64 {
    (to.0 - from.0).hypot(to.1 - from.1)
}

/// Returns the unit vector from one point towards another.
pub(crate) fn direction(from: Point, to: Point) -> Point {
    let length = distance(from, to).max(1e-9);
    ((to.0 - from.0) / length, (to.1 - from.1) / length)
}

pub(crate) fn distance_to_segment(point: Point, from: Point, to: Point) -> f64 {
    let (u, length) = (direction(from, to), distance(from, to).max(1e-9));
    let fraction = ((point.0 - from.0) * u.0 + (point.1 - from.1) * u.1) / length;
    distance(point, lerp_point(from, to, fraction.clamp(0.0, 1.0)))
}

pub(crate) fn centroid(points: impl Iterator<Item = Point>) -> Point {
    let (sum, count) =
        points.fold(((0.0, 0.0), 0.0), |((x, y), count), (a, b)| ((x + a, y + b), count + 1.0));
    (sum.0 / f64::max(count, 1.0), sum.1 / f64::max(count, 1.0))
}

/// Estimates the width of bold text. It cannot be measured because the viewer's font is unknown.
pub(crate) fn estimate_text_width(text: &str, size: f64) -> f64 {
    let letter = |letter: char| match letter {
        'i' | 'j' | 'l' | 'I' | '.' | ',' | ':' | '\'' | '|' | '·' => 0.37,
        ' ' => 0.35,
        't' | 'f' | 'r' | '(' | ')' | '[' | ']' | '-' => 0.47,
        'm' | 'w' | 'M' | 'W' | '…' | '→' | '\u{2e80}'.. => 1.0,
        'A'..='Z' | '=' | '+' | '✓' | '✕' | '∅' => 0.77,
        _ => 0.69,
    };
    text.chars().map(letter).sum::<f64>() * size
}

/// Shortens text to fit a width, with an ellipsis before its last two characters.
pub(crate) fn ellipsize(text: &str, size: f64, width_max: f64) -> String {
    ellipsize_before(text, 2, size, width_max)
}

fn ellipsize_before(text: &str, tail_chars: usize, size: f64, width_max: f64) -> String {
    let mut out = text.to_owned();
    if estimate_text_width(text, size) > width_max {
        let end = out.split_off(text.char_indices().nth_back(tail_chars - 1).map_or(0, |(place, _)| place));
        while out.chars().count() > 1
            && estimate_text_width(&out, size) + size + estimate_text_width(&end, size) > width_max
        {
            out.pop();
        }
        out = format!("{out}…{end}");
    }
    out
}

/// Shortens a node's name to fit a width in the smallest font, so that the result matches no other of `all` names. If
/// there is no room for the part that differs, the name ends with the node's `number`.
pub(crate) fn shorten_name(
    name: &str,
    number: usize,
    all: &mut dyn Iterator<Item = &str>,
    width_max: f64,
) -> String {
    let size = FONT_SIZE_MIN * 0.9;
    let fits = |text: &str| estimate_text_width(text, size) <= width_max;
    if fits(name) || name.chars().count() <= 4 {
        return name.to_owned();
    }
    let others = Vec::from_iter(all.filter(|other| *other != name));
    let is_distinct = |short: &String| {
        let (head, tail) = short.rsplit_once('…').unwrap_or_default();
        others.iter().all(|other| !other.starts_with(head) || !other.ends_with(tail))
    };
    let shorter = (2..name.chars().count()).map(|tail| ellipsize_before(name, tail, size, width_max));
    let found = shorter.enumerate().take_while(|(index, short)| *index == 0 || fits(short));
    found
        .map(|(_, short)| short)
        .find(is_distinct)
        .unwrap_or_else(|| ellipsize(&format!("{name}#{number}"), size, width_max))
}
