//! Drawing primitives: text, rectangles, lines and chips (small rounded labels).

use crate::draw::Shape;
use crate::draw::shape::push_rounded;
use crate::view::scene::geometry::{FONT_SIZE_MIN, Point, Rect, direction, ellipsize, estimate_text_width};
use crate::view::scene::wording::{ChipFill, FormattedChip};

/// Creates text that is vertically centred on a point. It is also centred horizontally, unless `class` includes
/// `start` or `end`.
pub(super) fn text(class: &str, (x, y): Point, size: f64, text: impl Into<String>) -> Shape {
    let size = size.max(FONT_SIZE_MIN);
    Shape::words(format!("sc-text {class}"), (x, y + size * 0.35), text).at([("font-size", size)])
}

pub(super) fn rect(class: impl Into<String>, area: &Rect, corner: f64) -> Shape {
    // In a small diagram the available size can be negative, which SVG does not allow.
    let area = Rect { w: area.w.max(0.0), h: area.h.max(0.0), ..*area };
    let corner = corner.min(area.w / 2.0).min(area.h / 2.0);
    Shape::rect(class, (area.left(), area.top()), (area.w, area.h), corner)
}

/// Returns the SVG path data for straight lines through the points.
pub(super) fn polyline_path(points: impl IntoIterator<Item = Point>) -> String {
    let mut path = String::new();
    for (x, y) in points {
        path.push(if path.is_empty() { 'M' } else { 'L' });
        push_rounded(&mut path, x);
        path.push(' ');
        push_rounded(&mut path, y);
    }
    path
}

/// Returns the three corners of the head of an arrow from `from` to `to`.
pub(super) fn arrowhead(from: Point, to: Point) -> [Point; 3] {
    let (x, y) = direction(from, to);
    let corner = |side: f64| (to.0 - 11.0 * x + side * y, to.1 - 11.0 * y - side * x);
    [to, corner(5.0), corner(-5.0)]
}

/// The path of a cross around a point.
pub(super) fn cross_path((x, y): Point, half: f64) -> String {
    polyline_path([(x - half, y - half), (x + half, y + half)])
        + &polyline_path([(x + half, y - half), (x - half, y + half)])
}

/// Returns the width and height of a chip (a small rounded label) for the given text and font size.
pub(super) fn chip_size(text: &str, font: f64) -> Point {
    let font = font.max(FONT_SIZE_MIN);
    (
        (estimate_text_width(text, font) + font * if font > FONT_SIZE_MIN { 1.0 } else { 0.6 })
            .max(font * 1.8),
        font * 1.75,
    )
}

/// Returns a chip's CSS classes.
pub(super) fn chip_class(tag: &FormattedChip) -> String {
    let fill = match tag.fill {
        ChipFill::Solid => "solid",
        ChipFill::Pale => "pale",
        ChipFill::Hollow => "hollow",
        ChipFill::Dashed => "dashed",
        ChipFill::Refused => "void",
    };
    format!("sc-chip {fill} hue-{}", tag.hue)
}

/// Draws a chip centred on a point.
pub(super) fn draw_chip(tag: &FormattedChip, at: Point, font: f64) -> Shape {
    let area = Rect::from_centre(at, chip_size(&tag.text, font));
    with_highlight_keys(
        Shape::group(chip_class(tag), vec![rect("", &area, font * 0.45), text("", at, font, &tag.text)]),
        &tag.highlight_keys,
    )
}

/// Draws a row of chips. `alignment` ranges from 0 (left) to 1 (right). If the chips do not fit, they shrink, and
/// then the last ones are omitted.
pub(super) fn draw_chips(tags: &[FormattedChip], area: &Rect, alignment: f64, font: f64) -> Vec<Shape> {
    let font = (font * (area.w / chips_width(tags, font)).min(1.0)).max(FONT_SIZE_MIN);
    let (mut tags, max_width) = (tags.to_vec(), area.w + 4.0);
    while tags.len() > 1 && chips_width(&tags, font) > max_width {
        tags.pop();
    }
    tags.iter_mut().for_each(|tag| tag.text = shorten_chip_text(&tag.text, font, max_width - font * 0.5));
    let tags = &tags[..];
    let mut x = area.left() + (area.w - chips_width(tags, font)) * alignment;
    let one = |tag: &FormattedChip| {
        let (wide, _) = chip_size(&tag.text, font);
        x += wide + font * 0.3;
        draw_chip(tag, (x - font * 0.3 - wide / 2.0, area.y), font)
    };
    tags.iter().map(one).collect()
}

/// Shortens a chip's text to fit a width. Before truncating, drops the node from a ballot, and then the ballot from
/// a value.
pub(super) fn shorten_chip_text(text: &str, font: f64, max_width: f64) -> String {
    let is_ballot =
        |(round, node): &(&str, &str)| round.parse::<u32>().is_ok() && node.starts_with(char::is_alphabetic);
    let ballot =
        text.split_once('.').filter(is_ballot).filter(|_| estimate_text_width(text, font) > max_width);
    let Some((round, rest)) = ballot else { return ellipsize(text, font, max_width) };
    let Some((_, value)) = rest.split_once('·') else { return round.to_owned() };
    Some(format!("{round} ·{value}"))
        .filter(|both| estimate_text_width(both, font) <= max_width)
        .unwrap_or_else(|| ellipsize(value.trim(), font, max_width))
}

pub(super) fn chips_width(tags: &[FormattedChip], font: f64) -> f64 {
    (tags.iter().map(|tag| chip_size(&tag.text, font).0 + font * 0.3).sum::<f64>() - font * 0.3).max(1.0)
}

/// Returns the largest font size up to `font` at which the text fits, but never less than the minimum legible size.
pub(super) fn fitting_font_size(text: &str, font: f64, max_width: f64) -> f64 {
    font.min(max_width / estimate_text_width(text, 1.0).max(0.1)).max(FONT_SIZE_MIN)
}

/// Returns whether the text fits at the minimum font size. Allows for regular-weight text being narrower than the
/// estimate.
pub(super) fn text_fits(text: &str, max_width: f64) -> bool {
    estimate_text_width(text, FONT_SIZE_MIN) * 0.9 <= max_width
}

/// Creates text that shrinks to fit the available width, and is truncated if it still does not fit.
pub(super) fn fitted_text(class: &str, at: Point, font: f64, max_width: f64, words: &str) -> Shape {
    text(
        class,
        at,
        fitting_font_size(words, font, max_width),
        ellipsize(words, FONT_SIZE_MIN * 0.9, max_width),
    )
}

/// Adds the `data-tie` keys that link words in a caption to this shape.
pub(super) fn with_highlight_keys(shape: Shape, keys: &str) -> Shape {
    if keys.is_empty() { shape } else { shape.with("data-tie", keys) }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_rectangle_without_room_has_no_negative_size() {
        let shape = rect("box", &Rect::from_centre((10.0, 10.0), (8.0, -1.7)), 4.0);
        assert!(shape.attributes.iter().all(|(_, value)| !value.starts_with('-')), "{:?}", shape.attributes);
    }
}
