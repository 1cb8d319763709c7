//! Draws the ranges of an outcome bar.

use quorate::draw::{Shape, label_room};

/// The height of the outcome bar at the default font size.
pub(crate) const BAND: f64 = 18.0;
const WIDTH_LEAST: f64 = 3.0;

/// Returns whether `text` fits between the x coordinates `left` and `right` at the given font scale.
pub(crate) fn fits(text: &str, (left, right): (f64, f64), scale: f64) -> bool {
    label_room(text, scale) - 10.0 <= right - left
}

/// Draws one segment of the outcome bar between two x coordinates, labelled with the first of `texts` that fits.
pub(crate) fn range_shape(
    (left, right): (f64, f64),
    tone: &str,
    texts: Vec<String>,
    description: &str,
    scale: f64,
) -> Shape {
    let text = texts.into_iter().find(|text| fits(text, (left, right), scale)).unwrap_or_default();
    let title = Shape { text: description.to_owned(), ..Shape::new("title", "") };
    let text = Shape::words("", (left.midpoint(right), BAND * scale / 2.0), text);
    Shape::group(format!("range {tone}"), vec![title, rectangle("", Some((left, right)), scale), text])
}

/// Outlines the segment of the outcome bar that contains the parameter's current value. `extent` is its left and
/// right x, or `None` if it is off screen.
pub(crate) fn frame_shape(extent: Option<(f64, f64)>, scale: f64) -> Shape {
    rectangle("strip-here", extent, scale)
}

fn rectangle(class: &'static str, extent: Option<(f64, f64)>, scale: f64) -> Shape {
    let (x, width) = extent.map_or((0.0, 0.0), |(left, right)| (left, (right - left - 1.0).max(WIDTH_LEAST)));
    Shape::new("rect", class).at([
        ("x", x),
        ("y", 1.0),
        ("width", width),
        ("height", BAND * scale - 2.0),
        ("rx", 2.0),
    ])
}
