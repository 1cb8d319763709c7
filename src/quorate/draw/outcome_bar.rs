//! Draws the ranges of an outcome bar.

use super::{Shape, fault_label_width};

/// The height of the outcome bar at the default font size.
pub const OUTCOME_BAR_HEIGHT_PX: f64 = 18.0;
const RANGE_WIDTH_PX_MIN: f64 = 3.0;

/// Returns whether `text` fits between the x coordinates `left` and `right` at the given font scale.
#[must_use]
pub fn label_fits(text: &str, (left, right): (f64, f64), scale: f64) -> bool {
    fault_label_width(text, scale) - 10.0 <= right - left
}

/// Draws one segment of the outcome bar between two x coordinates, labelled with the first of `texts` that fits.
#[must_use]
pub fn range_shape(
    (left, right): (f64, f64),
    tone: &str,
    texts: Vec<String>,
    description: &str,
    scale: f64,
) -> Shape {
    let text = texts.into_iter().find(|text| label_fits(text, (left, right), scale)).unwrap_or_default();
    let title = Shape { text: description.to_owned(), ..Shape::new("title", "") };
    let text = Shape::words("", (left.midpoint(right), OUTCOME_BAR_HEIGHT_PX * scale / 2.0), text);
    Shape::group(format!("range {tone}"), vec![title, rectangle("", Some((left, right)), scale), text])
}

/// Outlines the segment of the outcome bar that contains the parameter's current value. `extent` is its left and
/// right x, or `None` if it is off screen.
#[must_use]
pub fn current_range_outline(extent: Option<(f64, f64)>, scale: f64) -> Shape {
    rectangle("strip-here", extent, scale)
}

fn rectangle(class: &'static str, extent: Option<(f64, f64)>, scale: f64) -> Shape {
    let (x, width) =
        extent.map_or((0.0, 0.0), |(left, right)| (left, (right - left - 1.0).max(RANGE_WIDTH_PX_MIN)));
    Shape::rect(class, (x, 1.0), (width, OUTCOME_BAR_HEIGHT_PX * scale - 2.0), 2.0)
}
