//! Moves the sides of a partition apart and computes the line that separates them.

use super::geometry::{Point, Rect, along, direction, distance, middle};
use super::places::{Need, Needs, Places};
use crate::model::picture::{Body, Places as Pattern};
use crate::model::{NodeId, NodeSet};
use std::f64::consts::TAU;

/// How far each node is moved towards the centre of its side of a network partition in the diagram, as a fraction
/// of its distance from that centre.
const CLOSER: f64 = 0.14;
const AWAY: f64 = 12.0;
/// The minimum gap between the sides for a straight partition line.
const GAP: f64 = 2.0;
const CLEAR: f64 = 20.0;
/// The number of angles to try for a straight partition line.
const DIRECTIONS: u32 = 72;

/// Separates the sides of a partition. Unless there are sites, each ring or line is reordered so that the nodes of
/// a side are adjacent.
pub(super) fn part(places: &mut Places, needs: &Needs) {
    let (sides, clients, has_sites) = (&needs.sides[..], &needs.clients[..], !places.sites.is_empty());
    if sides.is_empty() {
        return;
    }
    let count = places.bodies.len();
    let side = |node: usize| sides.iter().position(|side| side.contains(NodeId::at(node % count)));
    if !has_sites && matches!(&needs.groups[..], [only] if only.pattern == Pattern::Ring) {
        if (0..count).filter(|node| side(*node) != side(node + 1)).count() > sides.len() {
            let seats: Vec<Point> = places.bodies.iter().map(|(body, _)| body.centre()).collect();
            for (node, seat) in sides.iter().flat_map(|side| side.iter()).zip(seats) {
                let (body, _) = &mut places.bodies[node.index()];
                (body.x, body.y) = seat;
            }
        }
        huddle(places, sides);
    } else if let ([one, other], false) = (sides, has_sites) {
        let is_free = |need: &&Need| matches!(need.pattern, Pattern::Ring | Pattern::Line);
        let free: Vec<NodeSet> = needs.groups.iter().filter(is_free).map(|need| need.nodes).collect();
        reseat(places, [*one, *other], &free);
    }
    // If possible, route the line between the site boxes.
    let mut boxed = places.clone();
    for (site, area) in &places.sites {
        let (nodes, _) = needs.sites[*site];
        if sides.iter().any(|side| nodes.minus(*side).is_empty()) {
            nodes.iter().for_each(|node| boxed.bodies[node.index()] = (*area, Body::Card));
        }
    }
    let between = |places: &Places| {
        let [one, other] = sides else { return None };
        Some(straight(places, *one, *other)).filter(|(gap, _)| *gap > GAP).map(|(_, line)| line)
    };
    let straight = between(&boxed).or_else(|| between(places));
    places.is_wall_straight = straight.is_some();
    seat_clients(places, clients, straight);
    let bodies = places.bodies.iter().map(|(body, _)| *body);
    let hull = bodies.reduce(Rect::with).unwrap_or_default();
    let seated = places.clients.iter().zip(clients).filter(|(_, side)| !side.is_empty());
    let area = places.sites.iter().fold(hull.grown(44.0), |area, (_, site)| area.with(site.grown(8.0)));
    let mut area = seated.fold(area, |area, (client, _)| area.with(*client));
    // End the line before the logs, which are on the right or below.
    if let Some(aside) = places.aside {
        let end = if aside.x > hull.right() {
            (area.right().min(aside.left() - 8.0), area.bottom())
        } else {
            (area.right(), area.bottom().min(aside.top()))
        };
        area = Rect::between((area.left(), area.top()), end);
    }
    let clipped = |line: Line| line.within(&area)?.within(&places.whole().grown(-4.0)).map(Line::ends);
    places.wall = match straight {
        Some(line) => places
            .clients
            .iter()
            .try_fold(line, |line, client| line.short_of(client, area.centre()))
            .and_then(clipped)
            .into_iter()
            .collect(),
        None => {
            let pairs = (0..count).flat_map(|one| (0..one).map(move |other| (one, other)));
            let pairs = pairs.filter(|(one, other)| side(*one) != side(*other));
            pairs.filter_map(|(one, other)| clipped(border(places, one, other)?)).collect()
        }
    };
}

/// Moves each client to the nearest free position on its own side. Without a straight `divider`, a position belongs
/// to the side of the nearest node.
fn seat_clients(places: &mut Places, sides: &[NodeSet], wall: Option<Line>) {
    const STEPS: u32 = 24;
    for (client, side) in sides.iter().enumerate().take(places.clients.len()) {
        let Some(member) = side.iter().next() else { continue };
        let (usual, font) = (places.clients[client], places.sizes.font);
        let is_own = |point: Point| match wall {
            Some(wall) => wall.offset(point) * wall.offset(places.body(member).centre()) > 0.0,
            None => {
                let far = |node: &NodeId| distance(point, places.body(*node).centre()) as u32;
                NodeId::all(places.bodies.len()).min_by_key(far).is_some_and(|node| side.contains(node))
            }
        };
        let cost = |seat: &Rect| {
            let others = places.clients.iter().enumerate().filter(|(other, _)| *other != client);
            let bodies = || places.bodies.iter().map(|(body, _)| body);
            let mut solid = bodies().chain(&places.aside).chain(others.map(|(_, other)| other));
            // Leave room for the crown of a node below the client.
            let needed = Rect { y: seat.y + font / 2.0, h: seat.h + font, ..*seat };
            if !is_own(seat.centre())
                || solid.any(|area| area.meets(if *seat == usual { seat } else { &needed }))
            {
                return None;
            }
            // Nodes need room for their labels and arrows, and boxes for their rows.
            let crowding: f64 = bodies().map(|body| body.grown(3.0 * font).overlap(seat)).sum();
            let boxes = places.groups.iter().chain(places.sites.iter().map(|(_, area)| area));
            let intrusion: f64 = boxes.map(|area| area.overlap(seat)).sum();
            let is_clear = [seat.left(), seat.right()]
                .iter()
                .all(|x| is_own((*x, seat.top())) && is_own((*x, seat.bottom())));
            let on_wall = if is_clear { 0.0 } else { 600.0 };
            let moved = distance(usual.centre(), seat.centre());
            Some((on_wall + moved + if moved > 0.0 { crowding / 6.0 + intrusion / 60.0 } else { 0.0 }) as u32)
        };
        if cost(&usual) == Some(0) {
            continue;
        }
        let grid = (0..STEPS * STEPS).map(|step| {
            let [x, y] = [step % STEPS, step / STEPS].map(|part| f64::from(part) / f64::from(STEPS - 1));
            Rect { x: x * places.size.0, y: y * places.size.1, ..usual }.within(&places.whole().grown(-4.0))
        });
        let mut best = (u32::MAX, usual);
        for seat in std::iter::once(usual).chain(grid) {
            if (distance(usual.centre(), seat.centre()) as u32) < best.0 {
                best = cost(&seat).filter(|cost| *cost < best.0).map_or(best, |cost| (cost, seat));
            }
        }
        places.clients[client] = best.1;
    }
}

/// If no straight line separates the two sides, tries to make room for one by swapping nodes within groups and
/// moving the sides apart.
fn reseat(places: &mut Places, sides: [NodeSet; 2], groups: &[NodeSet]) {
    let gap = |places: &Places| straight(places, sides[0], sides[1]).0;
    if gap(places) > GAP {
        return;
    }
    let (usual, whole) = (places.bodies.clone(), places.whole());
    let mut best = (GAP, usual.clone());
    let fits = |places: &Places| {
        let is_covered = |other: &Rect| places.bodies.iter().any(|(body, _)| body.overlap(other) > 0.0);
        are_apart(&places.bodies) && !places.clients.iter().chain(&places.aside).any(is_covered)
    };
    let is_mixed = |group: &&NodeSet| sides.iter().all(|side| !side.and(**group).is_empty());
    let ways = [(-1.0, 0.0), (1.0, 0.0), (0.0, 1.0), (0.0, -1.0)];
    for (far, (x, y)) in [0.0, 15.0, 30.0, 45.0, 60.0].into_iter().flat_map(|far| ways.map(|way| (far, way)))
    {
        for group in groups.iter().filter(is_mixed) {
            let mut seats: Vec<Point> = group.iter().map(|node| usual[node.index()].0.centre()).collect();
            seats.sort_by_cached_key(|seat| (1e6 + seat.0 * x + seat.1 * y) as u64);
            // A group moves only as far as it has room.
            for far in [far, far / 2.0, far / 4.0, 0.0] {
                for (node, seat) in sides.iter().flat_map(|side| side.and(*group).iter()).zip(&seats) {
                    let (far, (body, kind)) =
                        (if sides[0].contains(node) { -far } else { far }, &mut places.bodies[node.index()]);
                    // A server's chip is wider than its circle.
                    let margin = if *kind == Body::Server { 26.0 } else { 4.0 };
                    *body = Rect { x: seat.0 + x * far, y: seat.1 + y * far, ..*body }
                        .within(&whole.grown(-margin));
                }
                if fits(places) {
                    break;
                }
            }
        }
        let room = gap(places);
        if fits(places) && room > best.0 {
            best = (room, places.bodies.clone());
            if room > CLEAR {
                break;
            }
        }
    }
    places.bodies = best.1;
}

/// Returns whether there is a gap between every pair of nodes.
fn are_apart(bodies: &[(Rect, Body)]) -> bool {
    let is_free = |(place, (body, _)): (usize, &(Rect, _))| {
        bodies[..place].iter().all(|(other, _)| other.grown(4.0).overlap(body) == 0.0)
    };
    bodies.iter().enumerate().all(is_free)
}

/// Draws the nodes on each side of a partition closer together and moves the sides apart, unless that would make
/// nodes overlap.
fn huddle(places: &mut Places, sides: &[NodeSet]) {
    let centre = middle(places.bodies.iter().map(|(body, _)| body.centre()));
    let mut moved = places.bodies.clone();
    for side in sides {
        let own = middle(side.iter().map(|node| places.body(node).centre()));
        let away = direction(centre, own);
        for node in side.iter() {
            let (body, _) = &mut moved[node.index()];
            let (x, y) = along(body.centre(), own, CLOSER);
            *body = Rect { x: x + away.0 * AWAY, y: y + away.1 * AWAY, ..*body }
                .within(&places.whole().grown(-20.0));
        }
    }
    if are_apart(&moved) {
        places.bodies = moved;
    }
}

/// A line segment, defined by a point, a direction and a range of signed distances from that point.
#[derive(Clone, Copy)]
struct Line {
    through: Point,
    towards: Point,
    range: (f64, f64),
}

impl Line {
    /// The line through a point that is perpendicular to a direction.
    const fn across(through: Point, (x, y): Point) -> Self {
        Self { through, towards: (-y, x), range: (-1e6, 1e6) }
    }

    fn offset(self, (x, y): Point) -> f64 {
        (x - self.through.0) * self.towards.1 - (y - self.through.1) * self.towards.0
    }

    /// Clips the segment to the half-plane that has `point` on its boundary and the given outward normal.
    fn behind(mut self, point: Point, (x, y): Point) -> Option<Self> {
        let room = (point.0 - self.through.0) * x + (point.1 - self.through.1) * y;
        let slope = self.towards.0 * x + self.towards.1 * y;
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
    fn short_of(self, figure: &Rect, seen_from: Point) -> Option<Self> {
        let ((from, to), radius) = (self.ends(), figure.w.max(figure.h) / 2.0);
        if !figure.is_crossed([from, to]) {
            return Some(self);
        }
        let (x, y) = direction(seen_from, figure.centre());
        self.behind((figure.x - x * radius, figure.y - y * radius), (x, y))
    }

    fn within(self, area: &Rect) -> Option<Self> {
        let (low, high) = ((area.left(), area.top()), (area.right(), area.bottom()));
        self.behind(low, (-1.0, 0.0))?
            .behind(low, (0.0, -1.0))?
            .behind(high, (1.0, 0.0))?
            .behind(high, (0.0, 1.0))
    }

    fn ends(self) -> (Point, Point) {
        let at = |far: f64| (self.through.0 + self.towards.0 * far, self.through.1 + self.towards.1 * far);
        (at(self.range.0), at(self.range.1))
    }
}

/// Returns the widest gap between two sides and the straight line through its middle. The gap is negative if the
/// line crosses a node.
fn straight(places: &Places, one: NodeSet, other: NodeSet) -> (f64, Line) {
    let tried = (0..DIRECTIONS).map(|step| {
        let (y, x) = libm::sincos(f64::from(step) / f64::from(DIRECTIONS) * TAU);
        let reach = |node: NodeId, sign: f64| {
            let body = places.body(node);
            let (wide, high) = (x.abs() * body.w / 2.0, y.abs() * body.h / 2.0);
            sign * (body.x * x + body.y * y)
                + if places.is_round(node) { wide.hypot(high) } else { wide + high }
        };
        let furthest =
            |side: NodeSet, sign: f64| side.iter().map(|node| reach(node, sign)).fold(f64::MIN, f64::max);
        let (near, far) = (furthest(one, 1.0), -furthest(other, -1.0));
        (far - near, Line::across((x * (near + far) / 2.0, y * (near + far) / 2.0), (x, y)))
    });
    tried.max_by(|one, other| one.0.total_cmp(&other.0)).expect("there are directions")
}

/// Returns the segment whose points are equidistant from two nodes and closer to them than to any other node.
fn border(places: &Places, one: usize, other: usize) -> Option<Line> {
    let centre = |node: usize| places.bodies[node].0.centre();
    let (a, b) = (centre(one), centre(other));
    let mut rest = (0..places.bodies.len()).filter(|node| *node != other && distance(a, centre(*node)) > 0.0);
    rest.try_fold(Line::across(along(a, b, 0.5), direction(a, b)), |line, node| {
        line.behind(along(a, centre(node), 0.5), direction(a, centre(node)))
    })
}
