//! Drawing primitives: text, rectangles, lines and chips (small rounded labels).

use crate::draw::{Shape, round};
use crate::view::scene::geometry::{LEGIBLE, Point, Rect, direction, shortened, width};
use crate::view::scene::wording::{Fill, Tag};

/// Creates text that is vertically centred on a point. It is also centred horizontally, unless `class` includes
/// `start` or `end`.
pub(super) fn text(class: &str, (x, y): Point, size: f64, text: impl Into<String>) -> Shape {
    let size = size.max(LEGIBLE);
    Shape::words(format!("sc-text {class}"), (x, y + size * 0.35), text).at([("font-size", size)])
}

pub(super) fn rect(class: impl Into<String>, area: &Rect, corner: f64) -> Shape {
    // In a small diagram the available size can be negative, which SVG does not allow.
    let area = Rect { w: area.w.max(0.0), h: area.h.max(0.0), ..*area };
    let corner = corner.min(area.w / 2.0).min(area.h / 2.0);
    Shape::new("rect", class).at([
        ("x", area.left()),
        ("y", area.top()),
        ("width", area.w),
        ("height", area.h),
        ("rx", corner),
    ])
}

/// Returns the SVG path data for straight lines through the points.
pub(super) fn way(points: impl IntoIterator<Item = Point>) -> String {
    let step = |(place, (x, y)): (usize, Point)| {
        format!("{}{} {}", if place == 0 { 'M' } else { 'L' }, round(x), round(y))
    };
    points.into_iter().enumerate().map(step).collect()
}

/// Returns the three corners of the head of an arrow from `from` to `to`.
pub(super) fn head(from: Point, to: Point) -> [Point; 3] {
    let (x, y) = direction(from, to);
    let corner = |side: f64| (to.0 - 11.0 * x + side * y, to.1 - 11.0 * y - side * x);
    [to, corner(5.0), corner(-5.0)]
}

/// The path of a cross around a point.
pub(super) fn cross((x, y): Point, half: f64) -> String {
    way([(x - half, y - half), (x + half, y + half)]) + &way([(x + half, y - half), (x - half, y + half)])
}

/// Returns the width and height of a chip (a small rounded label) for the given text and font size.
pub(super) fn chip_size(text: &str, font: f64) -> Point {
    let font = font.max(LEGIBLE);
    ((width(text, font) + font * if font > LEGIBLE { 1.0 } else { 0.6 }).max(font * 1.8), font * 1.75)
}

/// Returns a chip's CSS classes.
pub(super) fn chip_class(tag: &Tag) -> String {
    let fill = match tag.fill {
        Fill::Solid => "solid",
        Fill::Pale => "pale",
        Fill::Hollow => "hollow",
        Fill::Dashed => "dashed",
        Fill::Refused => "void",
    };
    format!("sc-chip {fill} hue-{}", tag.hue)
}

/// Draws a chip centred on a point.
pub(super) fn chip(tag: &Tag, at: Point, font: f64) -> Shape {
    let area = Rect::at(at, chip_size(&tag.text, font));
    tie(
        Shape::group(chip_class(tag), vec![rect("", &area, font * 0.45), text("", at, font, &tag.text)]),
        &tag.ties,
    )
}

/// Draws a row of chips. `alignment` ranges from 0 (left) to 1 (right). If the chips do not fit, they shrink, and
/// then the last ones are omitted.
pub(super) fn chips(tags: &[Tag], area: &Rect, share: f64, font: f64) -> Vec<Shape> {
    let font = (font * (area.w / chips_width(tags, font)).min(1.0)).max(LEGIBLE);
    let (mut tags, room) = (tags.to_vec(), area.w + 4.0);
    while tags.len() > 1 && chips_width(&tags, font) > room {
        tags.pop();
    }
    tags.iter_mut().for_each(|tag| tag.text = abridged(&tag.text, font, room - font * 0.5));
    let tags = &tags[..];
    let mut x = area.left() + (area.w - chips_width(tags, font)) * share;
    let one = |tag: &Tag| {
        let (wide, _) = chip_size(&tag.text, font);
        x += wide + font * 0.3;
        chip(tag, (x - font * 0.3 - wide / 2.0, area.y), font)
    };
    tags.iter().map(one).collect()
}

/// Shortens a chip's text to fit a width. Before truncating, drops the node from a ballot, and then the ballot from
/// a value.
pub(super) fn abridged(text: &str, font: f64, room: f64) -> String {
    let is_ballot =
        |(round, node): &(&str, &str)| round.parse::<u32>().is_ok() && node.starts_with(char::is_alphabetic);
    let ballot = text.split_once('.').filter(is_ballot).filter(|_| width(text, font) > room);
    let Some((round, rest)) = ballot else { return shortened(text, font, room) };
    let Some((_, value)) = rest.split_once('·') else { return round.to_owned() };
    Some(format!("{round} ·{value}"))
        .filter(|both| width(both, font) <= room)
        .unwrap_or_else(|| shortened(value.trim(), font, room))
}

pub(super) fn chips_width(tags: &[Tag], font: f64) -> f64 {
    (tags.iter().map(|tag| chip_size(&tag.text, font).0 + font * 0.3).sum::<f64>() - font * 0.3).max(1.0)
}

/// Returns the largest font size up to `font` at which the text fits, but never less than the minimum legible size.
pub(super) fn fitted(text: &str, font: f64, room: f64) -> f64 {
    font.min(room / width(text, 1.0).max(0.1)).max(LEGIBLE)
}

/// Returns whether the text fits at the minimum font size. Allows for regular-weight text being narrower than the
/// estimate.
pub(super) fn has_room(text: &str, room: f64) -> bool {
    width(text, LEGIBLE) * 0.9 <= room
}

/// Creates text that shrinks to fit the available width, and is truncated if it still does not fit.
pub(super) fn squeezed(class: &str, at: Point, font: f64, room: f64, words: &str) -> Shape {
    text(class, at, fitted(words, font, room), shortened(words, LEGIBLE * 0.9, room))
}

/// Adds the `data-tie` keys that link words in a caption to this shape.
pub(super) fn tie(shape: Shape, keys: &str) -> Shape {
    if keys.is_empty() { shape } else { shape.with("data-tie", keys) }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_rectangle_without_room_has_no_negative_size() {
        let shape = rect("box", &Rect::at((10.0, 10.0), (8.0, -1.7)), 4.0);
        assert!(shape.attributes.iter().all(|(_, value)| !value.starts_with('-')), "{:?}", shape.attributes);
    }
}
