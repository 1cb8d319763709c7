//! Draws the ranges of an outcome bar.

use quorate::draw::{Shape, label_room};

/// The height of the band, in px at the usual size of letters.
pub(crate) const BAND: f64 = 18.0;
/// The least width of a range, in px.
const WIDTH_LEAST: f64 = 3.0;

/// Whether a range has room for a text.
pub(crate) fn fits(text: &str, (left, right): (f64, f64), scale: f64) -> bool {
    label_room(text, scale) - 10.0 <= right - left
}

/// A range between two positions, with the first of its `texts` that fits.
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

/// The frame around the range of the present value, if that is in view.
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
