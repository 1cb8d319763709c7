//! Moves the sides of a partition apart and computes the line that separates them.

use super::geometry::{Point, Rect, centroid, direction, distance, lerp_point};
use super::positions::{GroupLayoutInput, LayoutInput, ScenePositions};
use crate::model::picture::{GroupArrangement as Pattern, NodeShape};
use crate::model::{NodeId, NodeSet};
use std::f64::consts::TAU;

/// How far each node is moved towards the centre of its side of a network partition in the diagram, as a fraction
/// of its distance from that centre.
const SIDE_CONTRACTION_FRACTION: f64 = 0.14;
const SIDE_SEPARATION_DISTANCE: f64 = 12.0;
/// The minimum gap between the sides for a straight partition line.
const STRAIGHT_LINE_GAP_MIN: f64 = 2.0;
const PREFERRED_SIDE_GAP: f64 = 20.0;
/// The number of angles to try for a straight partition line.
const PARTITION_LINE_ANGLE_COUNT: u32 = 72;

/// Separates the sides of a partition. Unless there are sites, each ring or line is reordered so that the nodes of
/// a side are adjacent.
pub(super) fn lay_out_partition(positions: &mut ScenePositions, input: &LayoutInput) {
    let (sides, clients, has_sites) =
        (&input.partition_sides[..], &input.client_sides[..], !positions.sites.is_empty());
    if sides.is_empty() {
        return;
    }
    let count = positions.node_shapes.len();
    let side = |node: usize| sides.iter().position(|side| side.contains(NodeId::at(node % count)));
    if !has_sites && matches!(&input.groups[..], [only] if only.arrangement == Pattern::Ring) {
        if (0..count).filter(|node| side(*node) != side(node + 1)).count() > sides.len() {
            let centres: Vec<Point> = positions.node_shapes.iter().map(|(body, _)| body.centre()).collect();
            for (node, position) in sides.iter().flat_map(|side| side.iter()).zip(centres) {
                let (body, _) = &mut positions.node_shapes[node.index()];
                (body.x, body.y) = position;
            }
        }
        pull_partition_sides_apart(positions, sides);
    } else if let ([one, other], false) = (sides, has_sites) {
        let is_free = |need: &&GroupLayoutInput| matches!(need.arrangement, Pattern::Ring | Pattern::Line);
        let free: Vec<NodeSet> = input.groups.iter().filter(is_free).map(|need| need.nodes).collect();
        rearrange_for_straight_line(positions, [*one, *other], &free);
    }
    // If possible, route the line between the site boxes.
    let mut boxed = positions.clone();
    for (site, area) in &positions.sites {
        let (nodes, _) = input.sites[*site];
        if sides.iter().any(|side| nodes.minus(*side).is_empty()) {
            nodes.iter().for_each(|node| boxed.node_shapes[node.index()] = (*area, NodeShape::Card));
        }
    }
    let between = |positions: &ScenePositions| {
        let [one, other] = sides else { return None };
        Some(best_separating_line(positions, *one, *other))
            .filter(|(gap, _)| *gap > STRAIGHT_LINE_GAP_MIN)
            .map(|(_, line)| line)
    };
    let straight = between(&boxed).or_else(|| between(positions));
    positions.is_partition_line_straight = straight.is_some();
    move_clients_to_sides(positions, clients, straight);
    let bodies = positions.node_shapes.iter().map(|(body, _)| *body);
    let hull = bodies.reduce(Rect::union).unwrap_or_default();
    let seated = positions.clients.iter().zip(clients).filter(|(_, side)| !side.is_empty());
    let area =
        positions.sites.iter().fold(hull.expanded(44.0), |area, (_, site)| area.union(site.expanded(8.0)));
    let mut area = seated.fold(area, |area, (client, _)| area.union(*client));
    // End the line before the logs, which are on the right or below.
    if let Some(aside) = positions.side_panel {
        let end = if aside.x > hull.right() {
            (area.right().min(aside.left() - 8.0), area.bottom())
        } else {
            (area.right(), area.bottom().min(aside.top()))
        };
        area = Rect::from_corners((area.left(), area.top()), end);
    }
    let clipped = |line: DividerSegment| {
        line.clip_to_rect(&area)?
            .clip_to_rect(&positions.bounds().expanded(-4.0))
            .map(DividerSegment::endpoints)
    };
    positions.partition_line = match straight {
        Some(line) => positions
            .clients
            .iter()
            .try_fold(line, |line, client| line.clip_before_obstacle(client, area.centre()))
            .and_then(clipped)
            .into_iter()
            .collect(),
        None => {
            let pairs = (0..count).flat_map(|one| (0..one).map(move |other| (one, other)));
            let pairs = pairs.filter(|(one, other)| side(*one) != side(*other));
            pairs.filter_map(|(one, other)| clipped(voronoi_edge(positions, one, other)?)).collect()
        }
    };
}

/// Moves each client to the nearest free position on its own side. Without a straight `divider`, a position belongs
/// to the side of the nearest node.
fn move_clients_to_sides(positions: &mut ScenePositions, sides: &[NodeSet], divider: Option<DividerSegment>) {
    const GRID_STEPS: u32 = 24;
    for (client, side) in sides.iter().enumerate().take(positions.clients.len()) {
        let Some(member) = side.iter().next() else { continue };
        let (original, font) = (positions.clients[client], positions.sizes.font);
        let is_own = |point: Point| match divider {
            Some(divider) => {
                divider.signed_distance(point)
                    * divider.signed_distance(positions.node_bounds(member).centre())
                    > 0.0
            }
            None => {
                let far = |node: &NodeId| distance(point, positions.node_bounds(*node).centre()) as u32;
                NodeId::all(positions.node_shapes.len())
                    .min_by_key(far)
                    .is_some_and(|node| side.contains(node))
            }
        };
        let cost = |position: &Rect| {
            let others = positions.clients.iter().enumerate().filter(|(other, _)| *other != client);
            let bodies = || positions.node_shapes.iter().map(|(body, _)| body);
            let mut solid = bodies().chain(&positions.side_panel).chain(others.map(|(_, other)| other));
            // Leave room for the crown of a node below the client.
            let needed = Rect { y: position.y + font / 2.0, h: position.h + font, ..*position };
            if !is_own(position.centre())
                || solid.any(|area| area.intersects(if *position == original { position } else { &needed }))
            {
                return None;
            }
            // Nodes need room for their labels and arrows, and boxes for their rows.
            let crowding: f64 = bodies().map(|body| body.expanded(3.0 * font).overlap_area(position)).sum();
            let boxes = positions.groups.iter().chain(positions.sites.iter().map(|(_, area)| area));
            let intrusion: f64 = boxes.map(|area| area.overlap_area(position)).sum();
            let is_clear = [position.left(), position.right()]
                .iter()
                .all(|x| is_own((*x, position.top())) && is_own((*x, position.bottom())));
            let crossing_penalty = if is_clear { 0.0 } else { 600.0 };
            let moved = distance(original.centre(), position.centre());
            Some(
                (crossing_penalty + moved + if moved > 0.0 { crowding / 6.0 + intrusion / 60.0 } else { 0.0 })
                    as u32,
            )
        };
        if cost(&original) == Some(0) {
            continue;
        }
        let grid = (0..GRID_STEPS * GRID_STEPS).map(|step| {
            let [x, y] = [step % GRID_STEPS, step / GRID_STEPS]
                .map(|part| f64::from(part) / f64::from(GRID_STEPS - 1));
            Rect { x: x * positions.size.0, y: y * positions.size.1, ..original }
                .clamped_to(&positions.bounds().expanded(-4.0))
        });
        let mut best = (u32::MAX, original);
        for position in std::iter::once(original).chain(grid) {
            if (distance(original.centre(), position.centre()) as u32) < best.0 {
                best = cost(&position).filter(|cost| *cost < best.0).map_or(best, |cost| (cost, position));
            }
        }
        positions.clients[client] = best.1;
    }
}

/// If no straight line separates the two sides, tries to make room for one by swapping nodes within groups and
/// moving the sides apart.
fn rearrange_for_straight_line(positions: &mut ScenePositions, sides: [NodeSet; 2], groups: &[NodeSet]) {
    let gap = |positions: &ScenePositions| best_separating_line(positions, sides[0], sides[1]).0;
    if gap(positions) > STRAIGHT_LINE_GAP_MIN {
        return;
    }
    let (original, whole) = (positions.node_shapes.clone(), positions.bounds());
    let mut best = (STRAIGHT_LINE_GAP_MIN, original.clone());
    let fits = |positions: &ScenePositions| {
        let is_covered =
            |other: &Rect| positions.node_shapes.iter().any(|(body, _)| body.overlap_area(other) > 0.0);
        are_nodes_separated(&positions.node_shapes)
            && !positions.clients.iter().chain(&positions.side_panel).any(is_covered)
    };
    let is_mixed = |group: &&NodeSet| sides.iter().all(|side| !side.and(**group).is_empty());
    let ways = [(-1.0, 0.0), (1.0, 0.0), (0.0, 1.0), (0.0, -1.0)];
    for (far, (x, y)) in [0.0, 15.0, 30.0, 45.0, 60.0].into_iter().flat_map(|far| ways.map(|way| (far, way)))
    {
        for group in groups.iter().filter(is_mixed) {
            let mut centres: Vec<Point> =
                group.iter().map(|node| original[node.index()].0.centre()).collect();
            centres.sort_by_cached_key(|position| (1e6 + position.0 * x + position.1 * y) as u64);
            // A group moves only as far as it has room.
            for far in [far, far / 2.0, far / 4.0, 0.0] {
                for (node, position) in sides.iter().flat_map(|side| side.and(*group).iter()).zip(&centres) {
                    let (far, (body, kind)) = (
                        if sides[0].contains(node) { -far } else { far },
                        &mut positions.node_shapes[node.index()],
                    );
                    // A server's chip is wider than its circle.
                    let margin = if *kind == NodeShape::Server { 26.0 } else { 4.0 };
                    *body = Rect { x: position.0 + x * far, y: position.1 + y * far, ..*body }
                        .clamped_to(&whole.expanded(-margin));
                }
                if fits(positions) {
                    break;
                }
            }
        }
        let room = gap(positions);
        if fits(positions) && room > best.0 {
            best = (room, positions.node_shapes.clone());
            if room > PREFERRED_SIDE_GAP {
                break;
            }
        }
    }
    positions.node_shapes = best.1;
}

/// Returns whether there is a gap between every pair of nodes.
fn are_nodes_separated(bodies: &[(Rect, NodeShape)]) -> bool {
    let is_free = |(place, (body, _)): (usize, &(Rect, _))| {
        bodies[..place].iter().all(|(other, _)| other.expanded(4.0).overlap_area(body) == 0.0)
    };
    bodies.iter().enumerate().all(is_free)
}

/// Draws the nodes on each side of a partition closer together and moves the sides apart, unless that would make
/// nodes overlap.
fn pull_partition_sides_apart(positions: &mut ScenePositions, sides: &[NodeSet]) {
    let centre = centroid(positions.node_shapes.iter().map(|(body, _)| body.centre()));
    let mut moved = positions.node_shapes.clone();
    for side in sides {
        let own = centroid(side.iter().map(|node| positions.node_bounds(node).centre()));
        let away = direction(centre, own);
        for node in side.iter() {
            let (body, _) = &mut moved[node.index()];
            let (x, y) = lerp_point(body.centre(), own, SIDE_CONTRACTION_FRACTION);
            *body = Rect {
                x: x + away.0 * SIDE_SEPARATION_DISTANCE,
                y: y + away.1 * SIDE_SEPARATION_DISTANCE,
                ..*body
            }
            .clamped_to(&positions.bounds().expanded(-20.0));
        }
    }
    if are_nodes_separated(&moved) {
        positions.node_shapes = moved;
    }
}

/// A line segment, defined by a point, a direction and a range of signed distances from that point.
#[derive(Clone, Copy)]
struct DividerSegment {
    origin: Point,
    direction: Point,
    range: (f64, f64),
}

impl DividerSegment {
    /// The line through a point that is perpendicular to a direction.
    const fn perpendicular_to(origin: Point, (x, y): Point) -> Self {
        Self { origin, direction: (-y, x), range: (-1e6, 1e6) }
    }

    fn signed_distance(self, (x, y): Point) -> f64 {
        (x - self.origin.0) * self.direction.1 - (y - self.origin.1) * self.direction.0
    }

    /// Clips the segment to the half-plane that has `point` on its boundary and the given outward normal.
    fn clip_to_half_plane(mut self, point: Point, (x, y): Point) -> Option<Self> {
        let room = (point.0 - self.origin.0) * x + (point.1 - self.origin.1) * y;
        let slope = self.direction.0 * x + self.direction.1 * y;
        if slope > 1e-9 {
            self.range.1 = self.range.1.min(room / slope);
        } else if slope < -1e-9 {
            self.range.0 = self.range.0.max(room / slope);
        } else if room < 0.0 {
            return None;
        }
        (self.range.0 + 0.5 < self.range.1).then_some(self)
    }

    /// If the segment crosses `obstacle`, shortens it so that it stops on the side facing `seen_from`.
    fn clip_before_obstacle(self, obstacle: &Rect, seen_from: Point) -> Option<Self> {
        let ((from, to), radius) = (self.endpoints(), obstacle.w.max(obstacle.h) / 2.0);
        if !obstacle.intersects_segment([from, to]) {
            return Some(self);
        }
        let (x, y) = direction(seen_from, obstacle.centre());
        self.clip_to_half_plane((obstacle.x - x * radius, obstacle.y - y * radius), (x, y))
    }

    fn clip_to_rect(self, area: &Rect) -> Option<Self> {
        let (low, high) = ((area.left(), area.top()), (area.right(), area.bottom()));
        self.clip_to_half_plane(low, (-1.0, 0.0))?
            .clip_to_half_plane(low, (0.0, -1.0))?
            .clip_to_half_plane(high, (1.0, 0.0))?
            .clip_to_half_plane(high, (0.0, 1.0))
    }

    fn endpoints(self) -> (Point, Point) {
        let at = |far: f64| (self.origin.0 + self.direction.0 * far, self.origin.1 + self.direction.1 * far);
        (at(self.range.0), at(self.range.1))
    }
}

/// Returns the widest gap between two sides and the straight line through its middle. The gap is negative if the
/// line crosses a node.
fn best_separating_line(positions: &ScenePositions, one: NodeSet, other: NodeSet) -> (f64, DividerSegment) {
    let candidates = (0..PARTITION_LINE_ANGLE_COUNT).map(|step| {
        let (y, x) = libm::sincos(f64::from(step) / f64::from(PARTITION_LINE_ANGLE_COUNT) * TAU);
        let reach = |node: NodeId, sign: f64| {
            let body = positions.node_bounds(node);
            let (wide, high) = (x.abs() * body.w / 2.0, y.abs() * body.h / 2.0);
            sign * (body.x * x + body.y * y)
                + if positions.is_round(node) { wide.hypot(high) } else { wide + high }
        };
        let furthest =
            |side: NodeSet, sign: f64| side.iter().map(|node| reach(node, sign)).fold(f64::MIN, f64::max);
        let (near, far) = (furthest(one, 1.0), -furthest(other, -1.0));
        (
            far - near,
            DividerSegment::perpendicular_to((x * (near + far) / 2.0, y * (near + far) / 2.0), (x, y)),
        )
    });
    candidates.max_by(|one, other| one.0.total_cmp(&other.0)).expect("there are directions")
}

/// Returns the segment whose points are equidistant from two nodes and closer to them than to any other node.
fn voronoi_edge(positions: &ScenePositions, one: usize, other: usize) -> Option<DividerSegment> {
    let centre = |node: usize| positions.node_shapes[node].0.centre();
    let (a, b) = (centre(one), centre(other));
    let mut rest =
        (0..positions.node_shapes.len()).filter(|node| *node != other && distance(a, centre(*node)) > 0.0);
    rest.try_fold(DividerSegment::perpendicular_to(lerp_point(a, b, 0.5), direction(a, b)), |line, node| {
        line.clip_to_half_plane(lerp_point(a, centre(node), 0.5), direction(a, centre(node)))
    })
}
