//! Draws the layers behind the nodes: quorums, partitions and links. Each layer's function returns its shapes and
//! its labels separately.

use super::primitives::{arrowhead, cross_path, polyline_path, rect};
use super::room::{COVER_BORDER_COST, COVER_LINE_COST, PlacementRequest};
use super::{DrawingBuilder, InteractiveItem, TapTarget};
use crate::draw::Shape;
use crate::model::{NodeId, NodeSet, said};
use crate::view::names;
use crate::view::scene::geometry::{Point, Rect, centroid, direction, distance, lerp_point};
use crate::view::scene::network::LinkState;
use crate::view::scene::positions::NARROW_WIDTH_PX;
use std::f64::consts::TAU;

/// The pseudo arrow index that identifies the line between two disjoint quorums.
const QUORUM_GAP_LINE_ID: usize = usize::MAX;
/// The maximum number of slow links that are labelled.
const DELAY_LABELS_MAX: usize = 12;

impl DrawingBuilder<'_> {
    /// Returns the width of the halo that marks a node as a member of a quorum or of one side of a partition.
    fn halo_width(&self, node: NodeId) -> f64 {
        let margin = match (
            self.positions.is_round(node),
            self.positions.is_compact || self.positions.uses_plain_circles,
        ) {
            (true, false) => 21.0,
            (true, true) => 12.0,
            (false, false) => 12.0,
            (false, true) => 7.0,
        };
        margin * self.positions.sizes.scale
    }

    fn draw_halo(&self, class: &str, node: NodeId) -> Shape {
        let area = self.positions.node_bounds(node).expanded(self.halo_width(node));
        rect(class, &area, if self.positions.is_round(node) { area.h } else { 22.0 })
    }

    /// Draws a halo around each node whose vote the current round has counted.
    pub(super) fn draw_counted_halos(&self) -> Shape {
        let (nodes, hue) = self.scene.counted;
        let halo = |node| {
            let area = self.positions.node_bounds(node).expanded(self.halo_width(node).min(13.0));
            rect("", &area, if self.positions.is_round(node) { area.h } else { 22.0 })
        };
        Shape::group(format!("sc-counted hue-{hue}"), nodes.iter().map(halo).collect())
    }

    /// Draws the outline of a node's halo, with gaps for the node's labels.
    fn draw_halo_outline(&self, class: &str, node: NodeId) -> Shape {
        if !self.positions.is_round(node) || self.positions.uses_plain_circles {
            return self.draw_halo(class, node);
        }
        let area = self.positions.node_bounds(node).expanded(self.halo_width(node));
        let at = |turn: f64| {
            let (x, y) = libm::sincos(turn * TAU);
            // A node with a long name is wider than it is high.
            let stretch = (x * 4.0).clamp(-1.0, 1.0) * (area.w - area.h);
            (area.x + (x * area.h + stretch) / 2.0, area.y + y * area.h / 2.0)
        };
        Shape::path(class, self.path_with_label_gaps(area.w * 3.2, 36, &at))
    }

    /// Returns the SVG path of a curve, omitting the parts that would cross a label. Each remaining part consists
    /// of `segments` straight segments.
    fn path_with_label_gaps(&self, length: f64, segments: u32, at: &dyn Fn(f64) -> Point) -> String {
        let piece = |(from, to): (f64, f64)| {
            polyline_path(
                (0..=segments).map(|step| at(from + (to - from) * f64::from(step) / f64::from(segments))),
            )
        };
        self.label_placer.visible_ranges(length, at).into_iter().map(piece).collect()
    }

    /// Like `path_with_label_gaps`, for a straight line.
    fn line_with_label_gaps(&self, from: Point, to: Point) -> String {
        self.path_with_label_gaps(distance(from, to), 1, &|share| lerp_point(from, to, share))
    }

    /// Draws one connected shape around a set of nodes. Each node gets a halo and a band to the nearest node that
    /// is already connected.
    fn draw_enclosing_shape(&self, class: String, nodes: NodeSet) -> Shape {
        let centre = |node: NodeId| self.positions.node_bounds(node).centre();
        let mut joined: NodeSet = nodes.iter().take(1).collect();
        let mut bands = String::new();
        while let Some((from, to)) = self.closest_pair(joined, nodes.minus(joined)) {
            bands += &polyline_path([centre(from), centre(to)]);
            joined.insert(to);
        }
        let bands = Shape::path("", bands).at([("stroke-width", self.positions.sizes.radius * 1.5)]);
        Shape::group(class, nodes.iter().map(|node| self.draw_halo("", node)).chain([bands]).collect())
    }

    /// Returns the closest pair of nodes, one from each set.
    fn closest_pair(&self, one: NodeSet, other: NodeSet) -> Option<(NodeId, NodeId)> {
        let far = |(from, to): &(NodeId, NodeId)| {
            distance(self.positions.node_bounds(*from).centre(), self.positions.node_bounds(*to).centre())
                as u32
        };
        one.iter().flat_map(|from| other.iter().map(move |to| (from, to))).min_by_key(far)
    }

    fn centre_of_nodes(&self, nodes: NodeSet) -> Point {
        centroid(nodes.iter().map(|node| self.positions.node_bounds(node).centre()))
    }

    pub(super) fn format_node_list(&self, nodes: NodeSet) -> String {
        self.formatter.names.apply(&names::nodes(nodes.iter(), self.formatter.lang))
    }

    /// Names the nodes that are in both quorums for screen readers.
    pub(super) fn describe_overlap(&mut self, label: &str) {
        let nodes = self.format_node_list(self.scene.quorums.overlap);
        self.drawing.spoken.push(format!("{nodes}{}{label}", self.formatter.lang.marks().colon));
    }

    /// Places a caption next to one of `nodes`, away from other nodes and from the centre, where the arrows are.
    fn caption_near_nodes(
        &mut self,
        class: &str,
        title: &str,
        detail: &str,
        nodes: NodeSet,
    ) -> Option<Shape> {
        let (places, all) = (self.positions, NodeSet::full(self.scene.nodes.len()));
        let anchors: Vec<_> = nodes
            .iter()
            .map(|node| (places.node_bounds(node).expanded(self.halo_width(node)), places.is_round(node)))
            .collect();
        let centre = self.centre_of_nodes(all);
        let cost = |area: &Rect| {
            let far = |node: &NodeId| {
                let (x, y) = places.node_bounds(*node).nearest_point(area.centre());
                ((x - area.x).abs() + (y - area.y).abs()) as u32
            };
            let is_ambiguous = all.iter().min_by_key(far).is_some_and(|node| !nodes.contains(node));
            (300.0 - distance(centre, area.centre())).max(0.0) / 10.0
                + if is_ambiguous { 2.0 * COVER_LINE_COST } else { 0.0 }
        };
        self.draw_caption(
            class,
            title,
            detail,
            &PlacementRequest { extra_cost: &cost, ..PlacementRequest::near(&anchors) },
        )
    }

    pub(super) fn draw_quorums(&mut self) -> (Shape, Shape) {
        let (quorums, lang) = (&self.scene.quorums, self.formatter.lang);
        let (mut shapes, mut labels) = (Vec::new(), Vec::new());
        // Outlines come first, so that the captions that touch them do not interrupt them.
        for quorum in quorums.shown.iter().rev() {
            shapes.push(self.draw_enclosing_shape(format!("sc-quorum hue-{}", quorum.hue), quorum.members));
            if !quorum.is_complete {
                let class = format!("sc-open hue-{}", quorum.hue);
                shapes.extend(quorum.members.iter().map(|node| self.draw_halo_outline(&class, node)));
            }
        }
        shapes.extend(quorums.overlap.iter().map(|node| self.draw_halo_outline("sc-both", node)));
        let gap = quorums.disjoint_pair.and_then(|(one, other)| self.closest_pair(one, other));
        let gap = gap
            .map(|(from, to)| [self.positions.edge_towards(from, to), self.positions.edge_towards(to, from)]);
        if let Some([from, to]) = gap {
            shapes.push(Shape::path("sc-gap", self.line_with_label_gaps(from, to)));
            self.label_placer.add_line([from, to], COVER_LINE_COST, Some(QUORUM_GAP_LINE_ID));
        }
        if !quorums.overlap.is_empty() {
            let (both, class) = match quorums.has_double_vote {
                true => (said!(lang, "voted twice"), "of-both failed"),
                false => (said!(lang, "in both"), "of-both"),
            };
            labels.extend(self.caption_near_nodes(class, &both, "", quorums.overlap));
            self.describe_overlap(&both);
        }
        // Failures are placed before quorums, because a caption without room is left out.
        if let Some([from, to]) = gap {
            let (title, anchors) = (
                said!(lang, "no overlap"),
                self.label_placer.anchors_along(&|share| lerp_point(from, to, share)),
            );
            labels.extend(self.draw_caption(
                "of-gap failed",
                &title,
                "",
                &PlacementRequest { own_arrow: Some(QUORUM_GAP_LINE_ID), ..PlacementRequest::near(&anchors) },
            ));
            self.drawing.spoken.push(title);
        }
        self.draw_quorum_notes(&mut labels);
        for quorum in quorums.shown.iter().rev() {
            let marks = lang.marks();
            self.drawing.spoken.push(format!(
                "{}{}{} ({})",
                self.format_node_list(quorum.members),
                marks.colon,
                quorum.title,
                quorum.detail
            ));
            // On a phone there is no room to repeat what the partition's caption already says.
            let is_small = if self.scene.shows_epochs_and_votes {
                self.positions.size.0 < NARROW_WIDTH_PX
            } else {
                self.positions.is_compact
            };
            if is_small
                && !quorum.is_complete
                && self.scene.partition_sides.iter().any(|side| side.quorum_status.is_some())
            {
                continue;
            }
            let own = Some(quorum.members.minus(quorums.overlap))
                .filter(|own| !own.is_empty())
                .unwrap_or(quorum.members);
            let class = format!("of-quorum hue-{}", quorum.hue);
            let mut sign = |nodes| self.caption_near_nodes(&class, &quorum.title, &quorum.detail, nodes);
            labels.extend(sign(own).or_else(|| sign(quorum.members)));
        }
        if let Some(remark) = &quorums.explanation {
            let anchors = [(
                Rect::from_centre((self.positions.size.0 / 2.0, self.positions.size.1), (0.0, 0.0)),
                false,
            )];
            let request = PlacementRequest { has_callout: false, ..PlacementRequest::near(&anchors) };
            labels.extend(self.draw_caption("of-cluster hue-0", remark, "", &request));
            self.drawing.spoken.push(remark.clone());
        }
        (Shape::group("sc-quorums", shapes), Shape::group("sc-captions", labels))
    }

    /// Adds a caption to `labels` for each failure note about a node or the whole cluster.
    fn draw_quorum_notes(&mut self, labels: &mut Vec<Shape>) {
        let quorums = &self.scene.quorums;
        for (note, node) in &quorums.notes {
            // A note about the whole cluster goes next to the logs, or among the nodes if there are no logs.
            let all = NodeSet::full(self.scene.nodes.len());
            let foot = self.site_boxes(all).into_iter().reduce(Rect::union).filter(|_| self.scene.is_figure);
            let middle = Rect::from_centre(
                foot.map_or(self.centre_of_nodes(all), |area| (area.x, area.bottom())),
                (0.0, 0.0),
            );
            let (class, anchor, shrink_cost) = match node {
                Some(node) => ("of-node failed", self.positions.node_bounds(*node), COVER_LINE_COST),
                None => ("of-cluster failed", self.positions.side_panel.unwrap_or(middle), COVER_BORDER_COST),
            };
            let anchors = [(anchor.expanded(5.0), node.is_some_and(|node| self.positions.is_round(node)))];
            let cost = |area: &Rect| (area.x - anchor.x).abs() / 10.0;
            let request = PlacementRequest {
                shrink_cost,
                extra_cost: &cost,
                has_callout: node.is_some(),
                ..PlacementRequest::near(&anchors)
            };
            labels.extend(self.draw_caption(class, note, "", &request));
            self.drawing.spoken.push(note.clone());
        }
    }

    /// Returns the boxes of the sites that together contain exactly `nodes`, or an empty list if `nodes` is not a
    /// union of sites.
    fn site_boxes(&self, nodes: NodeSet) -> Vec<Rect> {
        let (mut rest, mut boxes) = (nodes, Vec::new());
        for (site, area) in &self.positions.sites {
            let own = self.scene.sites[*site].site.nodes;
            if !own.is_empty() && own.minus(nodes).is_empty() {
                rest = rest.minus(own);
                boxes.push(*area);
            }
        }
        if rest.is_empty() { boxes } else { Vec::new() }
    }

    /// Places a caption next to the boxes, preferably below them and no wider than they are.
    fn caption_near_boxes(&mut self, class: &str, title: &str, boxes: &[Rect]) -> Option<Shape> {
        let all = boxes.iter().copied().reduce(Rect::union)?;
        let anchors: Vec<_> = boxes.iter().map(|area| (area.expanded(2.0), false)).collect();
        let cost = |area: &Rect| {
            let surplus = (area.w - all.w - 6.0).max(0.0);
            distance((area.x, area.top()), (all.x, all.bottom())) / 2.0 + 20.0 * surplus
        };
        self.draw_caption(
            class,
            title,
            "",
            &PlacementRequest { extra_cost: &cost, ..PlacementRequest::near(&anchors) },
        )
    }

    pub(super) fn draw_partition(&mut self) -> (Shape, Shape) {
        let (mut shapes, mut labels, lang) = (Vec::new(), Vec::new(), self.formatter.lang);
        let partition_path: String = self
            .positions
            .partition_line
            .iter()
            .map(|(from, to)| self.line_with_label_gaps(*from, *to))
            .collect();
        let mut spoken = Vec::new();
        for side in &self.scene.partition_sides {
            let has_quorum = side.quorum_status.as_ref().is_some_and(|(_, has_quorum)| *has_quorum);
            let class = format!(
                "sc-side {}",
                if has_quorum {
                    "served"
                } else if side.quorum_status.is_some() {
                    "failed"
                } else {
                    "hue-0"
                }
            );
            let boxes = self.site_boxes(side.nodes);
            shapes.push(if !boxes.is_empty() {
                Shape::group(
                    class,
                    boxes
                        .iter()
                        .filter(|_| side.quorum_status.is_some())
                        .map(|area| rect("", area, 16.0))
                        .collect(),
                )
            } else if self.positions.is_partition_line_straight {
                let clients = self.scene.clients.iter().zip(&self.positions.clients);
                let clients = clients
                    .filter(|(client, _)| client.partition_side == side.nodes)
                    .map(|(_, area)| area.centre());
                let centres: Vec<Point> = side
                    .nodes
                    .iter()
                    .map(|node| self.positions.node_bounds(node).centre())
                    .chain(clients)
                    .collect();
                let wide = self.positions.sizes.radius * 3.5;
                let hull = Shape::path("hull", polyline_path(convex_hull(centres)) + "z")
                    .at([("stroke-width", wide)]);
                Shape::group(
                    class,
                    side.nodes.iter().map(|node| self.draw_halo("", node)).chain([hull]).collect(),
                )
            } else {
                Shape::group(class, side.nodes.iter().map(|node| self.draw_halo("", node)).collect())
            });
            let mut said = self.format_node_list(side.nodes);
            if let Some((verdict, _)) =
                side.quorum_status.as_ref().filter(|_| self.scene.partition_sides.len() <= 6)
            {
                let class = if has_quorum { "of-side served" } else { "of-side failed" };
                let at_boxes = self.caption_near_boxes(class, verdict, &boxes);
                labels.extend(at_boxes.or_else(|| self.caption_near_nodes(class, verdict, "", side.nodes)));
                said = format!("{said} ({verdict})");
            }
            spoken.push(said);
        }
        if !partition_path.is_empty() {
            shapes.push(Shape::path("sc-wall", partition_path.clone()));
            let sides = spoken.join(" | ");
            let name = match self.scene.is_figure {
                true => said!(lang, "Partition: {sides}", sides),
                false => said!(lang, "Heal the partition: {sides}", sides),
            };
            let shape = Shape::group("", vec![Shape::path("sc-reach", partition_path)]);
            self.drawing.things.push(InteractiveItem { target: TapTarget::Wall, name, shape });
        }
        (Shape::group("sc-sides", shapes), Shape::group("sc-verdicts", labels))
    }

    /// Returns whether a marker on a link would cover a label. Vote labels are fixed below their servers, so the
    /// marker has to move.
    fn covers_vote_label(&self, spot: Point) -> bool {
        self.scene.shows_epochs_and_votes
            && self.label_placer.overlaps_label(&Rect::from_centre(spot, (16.0, 16.0)))
    }

    pub(super) fn draw_links(&mut self) -> (Shape, Shape) {
        let (mut shapes, mut labels, lang) = (Vec::new(), Vec::new(), self.formatter.lang);
        // One label stands for all the one-way links on which a node has the same fault.
        let mut labelled = Vec::new();
        for link in &self.scene.links {
            let [one, other] = [link.from, link.to].map(|node| self.positions.node_bounds(node));
            let (x, y) = direction(one.centre(), other.centre());
            let from = one.edge_point((x, y), self.positions.is_round(link.from));
            let to = other.expanded(3.0).edge_point((-x, -y), self.positions.is_round(link.to));
            let (from_name, to_name) = (self.node_name(link.from), self.node_name(link.to));
            let ends = format!("{from_name} {} {to_name}", if link.is_bidirectional { "↔" } else { "→" });
            let line = self.line_with_label_gaps(from, to);
            let (class, name) = match &link.state {
                LinkState::Healthy => {
                    shapes.push(Shape::path("link", line));
                    continue;
                }
                LinkState::Cut => {
                    let spots = [0.5, 0.65, 0.35, 0.8, 0.2].map(|share| lerp_point(from, to, share));
                    let spot = spots.into_iter().find(|spot| !self.covers_vote_label(*spot));
                    // Without room for the cross, the dashed line alone shows the cut.
                    shapes.extend(spot.map(|spot| Shape::path("sc-cross", cross_path(spot, 6.0))));
                    ("cut", said!(lang, "Link {ends}, cut", ends))
                }
                LinkState::Degraded { label: extra, is_lossy } => {
                    let anchors = self.label_placer.anchors_along(&|share| lerp_point(from, to, share));
                    let sender = (!link.is_bidirectional).then_some((link.from, extra));
                    if labels.len() < DELAY_LABELS_MAX && sender.is_none_or(|own| !labelled.contains(&own)) {
                        labels.push(self.draw_caption(
                            "of-link",
                            extra,
                            "",
                            &PlacementRequest { distance_max: 0.0, ..PlacementRequest::near(&anchors) },
                        ));
                        labelled.extend(sender.filter(|_| labels.last().is_some_and(Option::is_some)));
                    }
                    (
                        if *is_lossy { "lossy" } else { "slow" },
                        said!(lang, "Link {ends}, {extra}", ends, extra),
                    )
                }
            };
            shapes.push(Shape::path(format!("link {class}"), line));
            shapes.extend(
                (!link.is_bidirectional && !self.covers_vote_label((to.0 - 5.0 * x, to.1 - 5.0 * y))).then(
                    || Shape::path(format!("link-head {class}"), polyline_path(arrowhead(from, to)) + "z"),
                ),
            );
            let shape = Shape::group("", vec![Shape::path("sc-reach", polyline_path([from, to]))]);
            let target = TapTarget::Link(link.from.min(link.to), link.from.max(link.to));
            if !self.positions.uses_plain_circles
                && self.drawing.things.iter().all(|thing| thing.target != target)
            {
                self.drawing.things.push(InteractiveItem { target, name, shape });
            }
        }
        (Shape::group("sc-links", shapes), Shape::group("", labels.into_iter().flatten().collect()))
    }
}

/// The corners of the convex hull of some points, by gift wrapping.
fn convex_hull(points: Vec<Point>) -> Vec<Point> {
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
