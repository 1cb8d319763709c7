//! Draws the layers behind the nodes: quorums, partitions and links. Each layer's function returns its shapes and
//! its labels separately.

use super::parts::{cross, head, rect, way};
use super::room::{BORDER, LINE, Request};
use super::{Sheet, Target, Thing};
use crate::draw::Shape;
use crate::model::{NodeId, NodeSet, said};
use crate::view::names;
use crate::view::scene::geometry::{Point, Rect, along, direction, distance, middle};
use crate::view::scene::network::LinkState;
use crate::view::scene::places::NARROW;
use std::f64::consts::TAU;

/// The pseudo arrow index that identifies the line between two disjoint quorums.
const GAP: usize = usize::MAX;
/// The maximum number of slow links that are labelled.
const DELAYS_MAX: usize = 12;

impl Sheet<'_> {
    /// Returns the width of the halo that marks a node as a member of a quorum or of one side of a partition.
    fn margin(&self, node: NodeId) -> f64 {
        let margin = match (self.places.is_round(node), self.places.is_tight || self.places.is_plain) {
            (true, false) => 21.0,
            (true, true) => 12.0,
            (false, false) => 12.0,
            (false, true) => 7.0,
        };
        margin * self.places.sizes.scale
    }

    fn halo(&self, class: &str, node: NodeId) -> Shape {
        let area = self.places.body(node).grown(self.margin(node));
        rect(class, &area, if self.places.is_round(node) { area.h } else { 22.0 })
    }

    /// Draws the outline of a node's halo, with gaps for the node's labels.
    fn outline(&self, class: &str, node: NodeId) -> Shape {
        if !self.places.is_round(node) || self.places.is_plain {
            return self.halo(class, node);
        }
        let area = self.places.body(node).grown(self.margin(node));
        let at = |turn: f64| {
            let (x, y) = libm::sincos(turn * TAU);
            // A node with a long name is wider than it is high.
            let stretch = (x * 4.0).clamp(-1.0, 1.0) * (area.w - area.h);
            (area.x + (x * area.h + stretch) / 2.0, area.y + y * area.h / 2.0)
        };
        Shape::path(class, self.interrupted(area.w * 3.2, 36, &at))
    }

    /// Returns the SVG path of a curve, omitting the parts that would cross a label. Each remaining part consists
    /// of `segments` straight segments.
    fn interrupted(&self, length: f64, segments: u32, at: &dyn Fn(f64) -> Point) -> String {
        let piece = |(from, to): (f64, f64)| {
            way((0..=segments).map(|step| at(from + (to - from) * f64::from(step) / f64::from(segments))))
        };
        self.room.pieces(length, at).into_iter().map(piece).collect()
    }

    /// Like `path_with_label_gaps`, for a straight line.
    fn segment(&self, from: Point, to: Point) -> String {
        self.interrupted(distance(from, to), 1, &|share| along(from, to, share))
    }

    /// Draws one connected shape around a set of nodes. Each node gets a halo and a band to the nearest node that
    /// is already connected.
    fn blob(&self, class: String, nodes: NodeSet) -> Shape {
        let centre = |node: NodeId| self.places.body(node).centre();
        let mut joined: NodeSet = nodes.iter().take(1).collect();
        let mut bands = String::new();
        while let Some((from, to)) = self.nearest(joined, nodes.minus(joined)) {
            bands += &way([centre(from), centre(to)]);
            joined.insert(to);
        }
        let bands = Shape::path("", bands).at([("stroke-width", self.places.sizes.radius * 1.5)]);
        Shape::group(class, nodes.iter().map(|node| self.halo("", node)).chain([bands]).collect())
    }

    /// Returns the closest pair of nodes, one from each set.
    fn nearest(&self, one: NodeSet, other: NodeSet) -> Option<(NodeId, NodeId)> {
        let far = |(from, to): &(NodeId, NodeId)| {
            distance(self.places.body(*from).centre(), self.places.body(*to).centre()) as u32
        };
        one.iter().flat_map(|from| other.iter().map(move |to| (from, to))).min_by_key(far)
    }

    fn middle(&self, nodes: NodeSet) -> Point {
        middle(nodes.iter().map(|node| self.places.body(node).centre()))
    }

    pub(super) fn listed(&self, nodes: NodeSet) -> String {
        self.words.names.apply(&names::nodes(nodes.iter(), self.words.lang))
    }

    /// Places a caption next to one of `nodes`, away from other nodes and from the centre, where the arrows are.
    fn sign(&mut self, class: &str, title: &str, detail: &str, nodes: NodeSet) -> Option<Shape> {
        let (places, all) = (self.places, NodeSet::full(self.scene.actors.len()));
        let anchors: Vec<_> = nodes
            .iter()
            .map(|node| (places.body(node).grown(self.margin(node)), places.is_round(node)))
            .collect();
        let centre = self.middle(all);
        let cost = |area: &Rect| {
            let far = |node: &NodeId| {
                let (x, y) = places.body(*node).nearest(area.centre());
                ((x - area.x).abs() + (y - area.y).abs()) as u32
            };
            let is_ambiguous = all.iter().min_by_key(far).is_some_and(|node| !nodes.contains(node));
            (300.0 - distance(centre, area.centre())).max(0.0) / 10.0
                + if is_ambiguous { 2.0 * LINE } else { 0.0 }
        };
        self.caption(class, title, detail, &Request { cost: &cost, ..Request::near(&anchors) })
    }

    pub(super) fn quorums(&mut self) -> (Shape, Shape) {
        let (quorums, lang) = (&self.scene.quorums, self.words.lang);
        let (mut shapes, mut words) = (Vec::new(), Vec::new());
        // Outlines come first, so that the captions that touch them do not interrupt them.
        for quorum in quorums.shown.iter().rev() {
            shapes.push(self.blob(format!("sc-quorum hue-{}", quorum.hue), quorum.members));
            if !quorum.is_complete {
                let class = format!("sc-open hue-{}", quorum.hue);
                shapes.extend(quorum.members.iter().map(|node| self.outline(&class, node)));
            }
        }
        shapes.extend(quorums.both.iter().map(|node| self.outline("sc-both", node)));
        let gap = quorums.gap.and_then(|(one, other)| self.nearest(one, other));
        let gap = gap.map(|(from, to)| {
            [(from, to), (to, from)].map(|(own, other)| {
                let body = self.places.body(own);
                body.edge(
                    direction(body.centre(), self.places.body(other).centre()),
                    self.places.is_round(own),
                )
            })
        });
        if let Some([from, to]) = gap {
            shapes.push(Shape::path("sc-gap", self.segment(from, to)));
            self.room.add_line([from, to], LINE, Some(GAP));
        }
        if !quorums.both.is_empty() {
            let (both, class) = match quorums.is_double {
                true => (said!(lang, "voted twice"), "of-both failed"),
                false => (said!(lang, "in both"), "of-both"),
            };
            words.extend(self.sign(class, &both, "", quorums.both));
            self.drawing.spoken.push(format!("{}{}{both}", self.listed(quorums.both), lang.marks().colon));
        }
        // Failures are placed before quorums, because a caption without room is left out.
        if let Some([from, to]) = gap {
            let (title, anchors) =
                (said!(lang, "no overlap"), self.room.anchors(&|share| along(from, to, share)));
            words.extend(self.caption(
                "of-gap failed",
                &title,
                "",
                &Request { arrow: Some(GAP), ..Request::near(&anchors) },
            ));
            self.drawing.spoken.push(title);
        }
        for (note, node) in &quorums.notes {
            // A note about the whole cluster goes next to the logs, or among the nodes if there are no logs.
            let all = NodeSet::full(self.scene.actors.len());
            let foot = self.boxes(all).into_iter().reduce(Rect::with).filter(|_| self.scene.is_figure);
            let middle = Rect::at(foot.map_or(self.middle(all), |area| (area.x, area.bottom())), (0.0, 0.0));
            let (class, anchor, shrinking) = match node {
                Some(node) => ("of-node failed", self.places.body(*node), LINE),
                None => ("of-cluster failed", self.places.aside.unwrap_or(middle), BORDER),
            };
            let anchors = [(anchor.grown(5.0), node.is_some_and(|node| self.places.is_round(node)))];
            let cost = |area: &Rect| (area.x - anchor.x).abs() / 10.0;
            let request =
                Request { shrinking, cost: &cost, has_callout: node.is_some(), ..Request::near(&anchors) };
            words.extend(self.caption(class, note, "", &request));
            self.drawing.spoken.push(note.clone());
        }
        for quorum in quorums.shown.iter().rev() {
            let marks = lang.marks();
            self.drawing.spoken.push(format!(
                "{}{}{} ({})",
                self.listed(quorum.members),
                marks.colon,
                quorum.title,
                quorum.detail
            ));
            // On a phone there is no room to repeat what the partition's caption already says.
            let is_small =
                if self.scene.has_voters { self.places.size.0 < NARROW } else { self.places.is_tight };
            if is_small && !quorum.is_complete && !self.scene.sides.is_empty() {
                continue;
            }
            let own = Some(quorum.members.minus(quorums.both))
                .filter(|own| !own.is_empty())
                .unwrap_or(quorum.members);
            let class = format!("of-quorum hue-{}", quorum.hue);
            let mut sign = |nodes| self.sign(&class, &quorum.title, &quorum.detail, nodes);
            words.extend(sign(own).or_else(|| sign(quorum.members)));
        }
        if let Some(remark) = &quorums.remark {
            let anchors = [(Rect::at((self.places.size.0 / 2.0, self.places.size.1), (0.0, 0.0)), false)];
            let request = Request { has_callout: false, ..Request::near(&anchors) };
            words.extend(self.caption("of-cluster hue-0", remark, "", &request));
            self.drawing.spoken.push(remark.clone());
        }
        (Shape::group("sc-quorums", shapes), Shape::group("sc-captions", words))
    }

    /// Returns the boxes of the sites that together contain exactly `nodes`, or an empty list if `nodes` is not a
    /// union of sites.
    fn boxes(&self, nodes: NodeSet) -> Vec<Rect> {
        let (mut rest, mut boxes) = (nodes, Vec::new());
        for (site, area) in &self.places.sites {
            let own = self.scene.sites[*site].site.nodes;
            if !own.is_empty() && own.minus(nodes).is_empty() {
                rest = rest.minus(own);
                boxes.push(*area);
            }
        }
        if rest.is_empty() { boxes } else { Vec::new() }
    }

    /// Places a caption next to the boxes, preferably below them and no wider than they are.
    fn sign_at_boxes(&mut self, class: &str, title: &str, boxes: &[Rect]) -> Option<Shape> {
        let all = boxes.iter().copied().reduce(Rect::with)?;
        let anchors: Vec<_> = boxes.iter().map(|area| (area.grown(2.0), false)).collect();
        let cost = |area: &Rect| {
            let surplus = (area.w - all.w - 6.0).max(0.0);
            distance((area.x, area.top()), (all.x, all.bottom())) / 2.0 + 20.0 * surplus
        };
        self.caption(class, title, "", &Request { cost: &cost, ..Request::near(&anchors) })
    }

    pub(super) fn sides(&mut self) -> (Shape, Shape) {
        let (mut shapes, mut words, lang) = (Vec::new(), Vec::new(), self.words.lang);
        let wall: String = self.places.wall.iter().map(|(from, to)| self.segment(*from, *to)).collect();
        let mut spoken = Vec::new();
        for side in &self.scene.sides {
            let has_quorum = side.verdict.as_ref().is_some_and(|(_, has_quorum)| *has_quorum);
            let class = format!(
                "sc-side {}",
                if has_quorum {
                    "served"
                } else if side.verdict.is_some() {
                    "failed"
                } else {
                    "hue-0"
                }
            );
            let boxes = self.boxes(side.nodes);
            shapes.push(if !boxes.is_empty() {
                Shape::group(
                    class,
                    boxes
                        .iter()
                        .filter(|_| side.verdict.is_some())
                        .map(|area| rect("", area, 16.0))
                        .collect(),
                )
            } else if self.places.is_wall_straight {
                let clients = self.scene.clients.iter().zip(&self.places.clients);
                let clients =
                    clients.filter(|(client, _)| client.side == side.nodes).map(|(_, area)| area.centre());
                let centres: Vec<Point> =
                    side.nodes.iter().map(|node| self.places.body(node).centre()).chain(clients).collect();
                let wide = self.places.sizes.radius * 3.5;
                let hull = Shape::path("hull", way(hull(centres)) + "z").at([("stroke-width", wide)]);
                Shape::group(class, side.nodes.iter().map(|node| self.halo("", node)).chain([hull]).collect())
            } else {
                Shape::group(class, side.nodes.iter().map(|node| self.halo("", node)).collect())
            });
            let mut said = self.listed(side.nodes);
            if let Some((verdict, _)) = side.verdict.as_ref().filter(|_| self.scene.sides.len() <= 6) {
                let class = if has_quorum { "of-side served" } else { "of-side failed" };
                let at_boxes = self.sign_at_boxes(class, verdict, &boxes);
                words.extend(at_boxes.or_else(|| self.sign(class, verdict, "", side.nodes)));
                said = format!("{said} ({verdict})");
            }
            spoken.push(said);
        }
        if !wall.is_empty() {
            shapes.push(Shape::path("sc-wall", wall.clone()));
            let sides = spoken.join(" | ");
            let name = match self.scene.is_figure {
                true => said!(lang, "Partition: {sides}", sides),
                false => said!(lang, "Heal the partition: {sides}", sides),
            };
            let shape = Shape::group("", vec![Shape::path("sc-reach", wall)]);
            self.drawing.things.push(Thing { target: Target::Wall, name, shape });
        }
        (Shape::group("sc-sides", shapes), Shape::group("sc-verdicts", words))
    }

    /// Returns whether a marker on a link would cover a label. Vote labels are fixed below their servers, so the
    /// marker has to move.
    fn is_at_vote(&self, spot: Point) -> bool {
        self.scene.has_voters && self.room.has_label(&Rect::at(spot, (16.0, 16.0)))
    }

    pub(super) fn links(&mut self) -> (Shape, Shape) {
        let (mut shapes, mut words, lang) = (Vec::new(), Vec::new(), self.words.lang);
        for link in &self.scene.links {
            let [one, other] = [link.from, link.to].map(|node| self.places.body(node));
            let (x, y) = direction(one.centre(), other.centre());
            let from = one.edge((x, y), self.places.is_round(link.from));
            let to = other.grown(3.0).edge((-x, -y), self.places.is_round(link.to));
            let (from_name, to_name) = (self.name(link.from), self.name(link.to));
            let ends = format!("{from_name} {} {to_name}", if link.is_mutual { "↔" } else { "→" });
            let line = self.segment(from, to);
            let (class, name) = match &link.state {
                LinkState::Plain => {
                    shapes.push(Shape::path("link", line));
                    continue;
                }
                LinkState::Cut => {
                    let spots = [0.5, 0.65, 0.35, 0.8, 0.2].map(|share| along(from, to, share));
                    let spot = spots.into_iter().find(|spot| !self.is_at_vote(*spot));
                    // Without room for the cross, the dashed line alone shows the cut.
                    shapes.extend(spot.map(|spot| Shape::path("sc-cross", cross(spot, 6.0))));
                    ("cut", said!(lang, "Link {ends}, cut", ends))
                }
                LinkState::Slow(extra) => {
                    let anchors = self.room.anchors(&|share| along(from, to, share));
                    if words.len() < DELAYS_MAX {
                        words.push(self.caption(
                            "of-link",
                            extra,
                            "",
                            &Request { reach: 0.0, ..Request::near(&anchors) },
                        ));
                    }
                    ("slow", said!(lang, "Link {ends}, {extra}", ends, extra))
                }
            };
            shapes.push(Shape::path(format!("link {class}"), line));
            shapes.extend(
                (!link.is_mutual && !self.is_at_vote((to.0 - 5.0 * x, to.1 - 5.0 * y)))
                    .then(|| Shape::path(format!("link-head {class}"), way(head(from, to)) + "z")),
            );
            let shape = Shape::group("", vec![Shape::path("sc-reach", way([from, to]))]);
            let target = Target::Link(link.from.min(link.to), link.from.max(link.to));
            if !self.places.is_plain && self.drawing.things.iter().all(|thing| thing.target != target) {
                self.drawing.things.push(Thing { target, name, shape });
            }
        }
        (Shape::group("sc-links", shapes), Shape::group("", words.into_iter().flatten().collect()))
    }
}

/// The corners of the convex hull of some points, by gift wrapping.
fn hull(points: Vec<Point>) -> Vec<Point> {
    let Some(start) = points
        .iter()
        .copied()
        .min_by(|one, other| one.partial_cmp(other).unwrap_or(std::cmp::Ordering::Equal))
    else {
        return points;
    };
    let mut corners = vec![start];
    while corners.len() <= points.len() {
        let last = corners[corners.len() - 1];
        let further = |best: Point, point: &Point| {
            let turn = (best.0 - last.0) * (point.1 - last.1) - (best.1 - last.1) * (point.0 - last.0);
            let is_further = turn < -1e-6 || turn < 1e-6 && distance(last, *point) > distance(last, best);
            if is_further { *point } else { best }
        };
        let next = points.iter().fold(last, further);
        if next == start {
            break;
        }
        corners.push(next);
    }
    corners
}
