//! Finds the path of a message's arrow between two nodes, or between a client and a node.

use crate::model::NodeId;
use crate::view::Curve;
use crate::view::scene::geometry::{Point, Rect, direction, distance, distance_to_segment, lerp_point};
use crate::view::scene::positions::ScenePositions;

/// The sideways offset of an arrow from the line between its nodes, which separates the two directions of a link.
const ARROW_OFFSET_PX: f64 = 7.0;

/// Returns the straight path between two shapes. Each flag is whether that shape is round.
pub(super) fn straight_route([(from, from_is_round), (to, to_is_round)]: [(Rect, bool); 2]) -> Curve {
    let (x, y) = direction(from.centre(), to.centre());
    let aside = |(a, b): Point| (a + y * ARROW_OFFSET_PX, b - x * ARROW_OFFSET_PX);
    let (start, end) = (
        aside(from.expanded(2.0).edge_point((x, y), from_is_round)),
        aside(to.expanded(4.0).edge_point((-x, -y), to_is_round)),
    );
    Curve { start, control: lerp_point(start, end, 0.5), end }
}

/// Returns the least curved path between two shapes that avoids all other nodes, or a straight path if there is none.
pub(super) fn route_around_nodes(places: &ScenePositions, ends: [(Rect, bool); 2]) -> Curve {
    let direct = straight_route(ends);
    let (x, y) = direction(direct.start, direct.end);
    let bent = |by: f64| {
        let control = (direct.control.0 + y * by, direct.control.1 - x * by);
        let [start, end] = ends.map(|(body, is_round)| {
            body.expanded(4.0).edge_point(direction(body.centre(), control), is_round)
        });
        Curve { start, control, end }
    };
    let is_clear = |curve: &Curve| {
        (1..16).map(|step| curve.at(f64::from(step) / 16.0)).all(|point| {
            let is_hit = |(body, _): &(Rect, _)| {
                ends.iter().all(|(end, _)| end != body) && body.expanded(5.0).contains(point)
            };
            places.bounds().contains(point) && !places.node_shapes.iter().any(is_hit)
        })
    };
    let bends = [70.0, -70.0, 140.0, -140.0, 230.0, -230.0, 320.0, -320.0]
        .into_iter()
        .filter(|_| !places.uses_plain_circles);
    std::iter::once(direct).chain(bends.map(bent)).find(is_clear).unwrap_or(direct)
}

/// Returns the path between two nodes. If they share a row or column with no room for a straight arrow, the path
/// curves around the side.
pub(super) fn route_between_nodes(places: &ScenePositions, from: NodeId, to: NodeId) -> Curve {
    let (one, other) = (places.node_bounds(from), places.node_bounds(to));
    let ends = [(one, places.is_round(from)), (other, places.is_round(to))];
    let curve = straight_route(ends);
    let is_in_line = (one.x - other.x).abs() < 1.0 || (one.y - other.y).abs() < 1.0;
    let is_between = |(body, _): &(Rect, _)| {
        ![one, other].contains(body) && distance_to_segment(body.centre(), curve.start, curve.end) < 20.0
    };
    // In a column, the upper server's text covers part of the path.
    let least = match places.is_round(from) {
        true if places.uses_plain_circles || (one.x - other.x).abs() >= 1.0 => 0.0,
        true => 5.5 * places.sizes.font,
        false => 56.0 * places.sizes.scale,
    };
    let is_short = distance(curve.start, curve.end) < least;
    let is_in_line = is_in_line && (is_short || places.is_round(from));
    if !is_in_line || !is_short && !places.node_shapes.iter().any(is_between) {
        // A line can be followed behind a circle, but not behind a card.
        return if places.is_round(from) && places.is_round(to) {
            curve
        } else {
            route_around_nodes(places, ends)
        };
    }
    let (x, y) = direction(one.centre(), other.centre());
    let side = |body: Rect, ahead: f64| {
        let (a, b) = body.expanded(3.0).edge_point((y, -x), false);
        (a + x * ahead, b + y * ahead)
    };
    let (start, end) = (side(one, 12.0), side(other, -12.0));
    let (bulge, (a, b)) = (50.0 + distance(start, end) * 0.2, lerp_point(start, end, 0.5));
    let control = Rect::from_centre((a + y * bulge, b - x * bulge), (0.0, 0.0)).clamped_to(&places.bounds());
    Curve { start, control: control.centre(), end }
}
