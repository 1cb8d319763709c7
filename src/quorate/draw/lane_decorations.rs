//! Draws the timeline's lane names, time axis, faults and violation markers.

use super::shape::{Shape, round};
use crate::model::NodeId;
use crate::view::scene::geometry::{FONT_SIZE_MIN, estimate_text_width, shorten_name};
use crate::view::{FaultBarRect, Lanes, TimelineFaultBar};

/// The height of the time axis above the lanes, in pixels.
pub(crate) const AXIS_HEIGHT_PX: f64 = 20.0;

/// Draws the time labels on the axis above the lanes.
#[must_use]
pub fn ticks(lanes: &Lanes) -> Vec<Shape> {
    let tick = |tick: crate::view::Tick| {
        // The last label is aligned to the right, so that it is not cut off.
        let late = tick.x > lanes.width - 28.0;
        let (x, anchor) = if late { (lanes.width - 4.0, "end") } else { (tick.x, "middle") };
        Shape::words("", (x, 13.0), tick.label).with("text-anchor", anchor)
    };
    lanes.ticks().into_iter().map(tick).collect()
}

/// Returns the SVG path of the flag that marks a property violation above the lanes.
#[must_use]
pub fn violation_flag_path(x: f64) -> String {
    format!("M{0} 20V2h11l-3 4 3 4H{0}", round(x))
}

/// Returns the SVG path of the stop sign that marks a missed deadline above the lanes.
#[must_use]
pub fn stop_sign_path(x: f64) -> String {
    format!("M{} 20v-7h-2l-3-3v-5l3-3h5l3 3v5l-3 3h-2v7zM{} 6.6v1.8h5v-1.8z", round(x - 0.5), round(x - 2.5))
}

/// The font size of the lanes' names.
#[must_use]
pub fn name_size(lanes: &Lanes) -> f64 {
    let size = match lanes.width {
        width if width < 560.0 || lanes.pitch < 20.0 => FONT_SIZE_MIN,
        _ => 12.5,
    };
    size * lanes.scale
}

/// Shortens the name of a node, given the names of `all` nodes, to fit before its lane.
#[must_use]
pub fn lane_name(lanes: &Lanes, id: NodeId, all: &[String]) -> String {
    shorten_name(&all[id.index()], id.index() + 1, &mut all.iter().map(String::as_str), lanes.left - 6.0)
}

/// Draws a [`lane_name`], and its node's weight if there is room.
#[must_use]
pub fn lane_label(lanes: &Lanes, id: NodeId, name: &str, weight: u8) -> Vec<Shape> {
    let (size, y) = (name_size(lanes), lanes.y(id) + 4.5);
    if name.len() > 4 || !name.is_ascii() {
        let size = size.min((lanes.left - 8.0) / estimate_text_width(name, 1.0)).max(FONT_SIZE_MIN);
        return vec![Shape::words("lane-name", (4.0, y), name).at([("font-size", size)])];
    }
    let has_room = lanes.left > 50.0;
    let x = if has_room { 16.0 * lanes.scale } else { 8.0 };
    let weight = has_room.then(|| Shape::words("lane-weight", (40.0 * lanes.scale, y), format!("×{weight}")));
    let weight = weight.filter(|_| name.len() < 4 || NodeId::parse(name).is_some());
    std::iter::once(Shape::words("lane-name", (x, y), name)).chain(weight).collect()
}

/// Draws a vertical line through the lanes to mark a property violation, or a missed deadline if `stuck` is set.
#[must_use]
pub fn violation_line(lanes: &Lanes, x: f64, stuck: bool) -> Shape {
    let path = format!("M{} 0V{}", round(x), round(lanes.height()));
    Shape::path(if stuck { "pic-break stuck" } else { "pic-break" }, path)
}

/// Returns the hatch patterns that fill the boxes of crashes and pauses.
#[must_use]
pub fn hatches() -> Vec<Shape> {
    let hatch = |id: &str, line: &str| {
        let inside = vec![
            Shape::new("rect", "hatch-ground").with("width", "7").with("height", "7"),
            Shape::path(line, "M0 0V7".to_owned()),
        ];
        let pattern = Shape { inside, ..Shape::new("pattern", "") };
        pattern
            .with("id", id)
            .with("width", "7")
            .with("height", "7")
            .with("patternUnits", "userSpaceOnUse")
            .with("patternTransform", "rotate(45)")
    };
    vec![hatch("pic-hatch", "hatch-line"), hatch("pic-hatch-pause", "hatch-line pause")]
}

/// Draws one box of a fault on the timeline.
#[must_use]
pub fn fault_box(mark: &TimelineFaultBar, pane: &FaultBarRect) -> Shape {
    let FaultBarRect { x, y, width, height } = *pane;
    Shape::rect("fault-body", (x, y), (width, height), if mark.solid { 4.0 } else { 6.0 })
}

/// Draws the label in a fault's box, using the first of `texts` that fits.
#[must_use]
pub fn fault_box_label<'a>(
    pane: &FaultBarRect,
    scale: f64,
    mut texts: impl Iterator<Item = &'a str>,
) -> Shape {
    let fits = texts.find(|text| fault_label_width(text, scale) <= pane.width);
    Shape::words(
        "fault-label",
        (pane.x + 9.0, pane.y + pane.height / 2.0 + 4.0 * scale),
        fits.unwrap_or_default(),
    )
}

/// Returns the width that a fault's box needs for this label to fit.
#[must_use]
pub fn fault_label_width(text: &str, scale: f64) -> f64 {
    text.chars().map(|c| if c.is_ascii() { 6.3 } else { 11.5 }).sum::<f64>() * scale + 18.0
}
