//! Draws each message as a label that travels from its sender to its receiver, with a short trail.

use super::{MessageArrow, MessageLayer, MessageMotion, draw_cross};
use crate::draw::stage::DiagramInput;
use crate::draw::stage::primitives::chip_size;
use crate::draw::stage::room::LabelPlacer;
use crate::draw::{Pen, StrokeStyle};
use crate::model::Time;
use crate::view::Curve;
use crate::view::scene::geometry::{Rect, direction, distance};

/// The length of a trail, as a fraction of the message's path.
const TRAIL_FRACTION: f64 = 0.3;
/// The largest fraction of the path that a label leaves out at each end, where a node would hide it.
const END_MARGIN_MAX: f64 = 0.4;

impl MessageLayer {
    pub(super) fn paint_moving(
        &self,
        pen: &mut impl Pen,
        sight: &DiagramInput,
        room: &LabelPlacer,
        is_still: bool,
    ) {
        let (now, mut labels) = (sight.frame.at, Vec::<(&MessageArrow, Rect)>::new());
        for arrow in self.arrows.iter().filter(|arrow| arrow.is_visible(now)) {
            if arrow.is_lost {
                draw_cross(pen, arrow.curve.at(arrow.end_fraction()));
            }
            let mut draw_trail = |trail: Curve, width: f64| {
                pen.begin();
                pen.move_to(trail.start);
                pen.bend_to(trail.control, trail.end);
                pen.stroke(StrokeStyle(arrow.colour.into(), width, 0.35, true));
            };
            let Some((share, area)) = arrow.moving_label(now, is_still) else {
                // A client that waits for a node that is not running stays tied to it.
                if arrow.is_unanswerable {
                    draw_trail(arrow.curve, 1.5);
                }
                continue;
            };
            draw_trail(arrow.curve.part((share - TRAIL_FRACTION).max(0.0), share), 2.5);
            // The messages of a broadcast start at the same point, so most are dots until they have spread out.
            let is_free =
                !room.overlaps_label(&area) && labels.iter().all(|(_, taken)| !taken.intersects(&area));
            if is_free || arrow.is_selected(sight) {
                labels.push((arrow, area));
            } else {
                arrow.draw_dot(pen, area.centre());
            }
        }
        labels.into_iter().for_each(|(arrow, area)| arrow.draw_chip(pen, area, arrow.is_selected(sight)));
    }
}

impl MessageArrow {
    /// Returns how far along its curve the message's label is, and its bounds. Returns `None` if the message is not on
    /// its way.
    pub(super) fn moving_label(&self, now: Time, is_still: bool) -> Option<(f64, Rect)> {
        let has_arrived = self.motion == MessageMotion::Arrived;
        let progress = self.dot_progress(now, is_still).or(has_arrived.then_some(1.0))?;
        let (size, (start, end)) =
            (chip_size(&self.text, self.font_size), (self.curve.start, self.curve.end));
        let edge = Rect::from_centre((0.0, 0.0), size).edge_point(direction(start, end), false);
        let margin = (distance((0.0, 0.0), edge) / distance(start, end).max(1.0)).min(END_MARGIN_MAX);
        let share = margin + progress * (1.0 - 2.0 * margin);
        Some((share, Rect::from_centre(self.curve.at(share), size)))
    }
}
