//! Draws the quorums of a figure: the nodes in one row, with a band for each quorum. No node moves when it is tapped.

use super::primitives::{fitting_font_size, polyline_path, rect, text, text_fits};
use super::room::LabelPlacer;
use super::{Drawing, DrawingBuilder, InteractiveItem, TapTarget};
use crate::draw::Shape;
use crate::model::picture::{GroupArrangement as Pattern, NodeShape};
use crate::model::{NodeId, NodeSet, said};
use crate::sim::Health;
use crate::view::scene::actors::SceneNode;
use crate::view::scene::geometry::{Point, Rect, estimate_text_width};
use crate::view::scene::positions::{ElementSizes, ScenePositions};
use crate::view::scene::quorums::SceneQuorum;
use crate::view::scene::wording::SceneFormatter;
use crate::view::scene::{Scene, SceneGroup};

const FONT_SIZE: f64 = 15.0;
/// The maximum distance between two nodes with short names, and the fraction of that distance that a node fills.
const NODE_SPACING_MAX: f64 = 84.0;
const NODE_FILL_RATIO: f64 = 0.8;
/// How far a quorum's band extends from the row towards its caption.
const BAND_EXTENSION_PX: f64 = 34.0;
/// The thickness of the bar that joins the parts of a quorum's coloured band when its members are not adjacent.
const BAND_CONNECTOR_PX: f64 = 7.0;
/// The height in pixels of the checkboxes that toggle the nodes' membership in a quorum.
const CHECKBOX_HEIGHT: f64 = 36.0;
/// The maximum diameter of a node, relative to the voter with the lowest weight.
const NODE_SCALE_MAX: f64 = 2.5;

/// Draws the nodes in one row, with a coloured band behind each quorum. Returns `None` if the nodes need a
/// different arrangement or their names do not fit.
pub(super) fn draw(
    formatter: &SceneFormatter,
    scene: &Scene,
    size: Point,
) -> Option<(ScenePositions, Drawing)> {
    let quorums = &scene.quorums;
    let is_free =
        scene.groups.iter().all(|group| matches!(group.group.places, Pattern::Ring | Pattern::Line));
    let is_simple =
        is_free && scene.sites.is_empty() && scene.partition_sides.is_empty() && scene.links.is_empty();
    let places = place_nodes(scene, size);
    let fits = |actor: &SceneNode| {
        let room = places.node_bounds(actor.id).w;
        text_fits(&actor.name, room - 5.0)
            && actor.config_label.iter().all(|votes| actor.weight == 1 || text_fits(votes, room - 3.0))
    };
    if !(quorums.are_user_selected || is_simple && quorums.shown.len() <= 2 && scene.nodes.iter().all(fits)) {
        return None;
    }
    let drawing = Drawing { zoom: 1.0, ..Drawing::default() };
    let mut builder = DrawingBuilder {
        formatter,
        scene,
        positions: &places,
        label_placer: LabelPlacer::new(places.bounds().expanded(-2.0)),
        drawing,
    };
    builder.draw_nodes(NodeSet::EMPTY, NodeSet::EMPTY, false);
    if quorums.are_user_selected {
        builder.drawing.over.extend(builder.drawing.things.drain(..).map(|node| node.shape));
    }
    builder.draw_quorum_bands();
    builder.draw_overlap();
    builder.draw_role_labels();
    builder.draw_cluster_notes();
    let drawing = builder.drawing;
    Some((places, drawing))
}

fn place_nodes(scene: &Scene, size: Point) -> ScenePositions {
    let weight = |actor: &SceneNode| f64::from(actor.config_label.as_ref().map_or(1, |_| actor.weight));
    let lightest = scene.nodes.iter().map(weight).filter(|own| *own > 0.0).fold(f64::MAX, f64::min);
    // The area of a node grows with its weight.
    let scales =
        || scene.nodes.iter().map(|actor| (weight(actor) / lightest).sqrt().clamp(0.85, NODE_SCALE_MAX));
    let longest =
        scene.nodes.iter().map(|actor| estimate_text_width(&actor.name, FONT_SIZE)).fold(0.0, f64::max);
    let around = 2.0
        * (BAND_EXTENSION_PX
            + 2.0 * FONT_SIZE
            + if scene.quorums.are_user_selected { CHECKBOX_HEIGHT } else { 0.0 });
    let high = ((size.1 - around) / NODE_FILL_RATIO / scales().fold(1.0, f64::max))
        .clamp(NODE_SPACING_MAX * 0.65, NODE_SPACING_MAX);
    let total: f64 = scales().sum();
    let pitch = ((size.0 - 12.0) / total).min(high.max(longest / NODE_FILL_RATIO + 16.0));
    let (high, mut right) = (high.min(pitch) * NODE_FILL_RATIO, (size.0 - total * pitch) / 2.0);
    let body = |scale: f64| {
        right += scale * pitch;
        let centre = (right - scale * pitch / 2.0, size.1 / 2.0);
        (Rect::from_centre(centre, (scale * pitch * NODE_FILL_RATIO, scale * high)), NodeShape::Server)
    };
    let sizes = ElementSizes {
        scale: 1.0,
        font: FONT_SIZE.min(high * 0.32),
        radius: high / 2.0,
        ..ElementSizes::default()
    };
    ScenePositions {
        zoom: 1.0,
        size,
        sizes,
        node_shapes: scales().map(body).collect(),
        ..ScenePositions::default()
    }
}

impl DrawingBuilder<'_> {
    /// Returns the bounding box of adjacent nodes, extended halfway into the gaps on both sides.
    fn bounding_box(&self, nodes: NodeSet) -> Option<Rect> {
        let margin = self.positions.sizes.radius * (1.0 / NODE_FILL_RATIO - 1.0) - 0.5;
        nodes.iter().map(|node| self.positions.node_bounds(node).expanded(margin)).reduce(Rect::union)
    }

    /// Returns one bounding box for each run of adjacent nodes in `nodes`.
    fn contiguous_boxes(&self, nodes: NodeSet) -> Vec<Rect> {
        let nodes: Vec<NodeId> = nodes.iter().collect();
        let runs = nodes.chunk_by(|node, next| node.index() + 1 == next.index());
        runs.filter_map(|run| self.bounding_box(run.iter().copied().collect())).collect()
    }

    /// Draws a line of text at a point, or further down if that position is occupied.
    fn place_text(&mut self, colour: &str, class: &str, (x, y): Point, font: f64, line: &str) {
        let font = fitting_font_size(line, font, self.positions.size.0 - 8.0);
        let spots = [0.0, 1.4, 2.8].map(|down| (x, y + down * font));
        if let Some(area) = self.label_placer.reserve_first_free(
            (estimate_text_width(line, font) * if class == "dim" { 0.9 } else { 1.0 }, font),
            spots,
        ) {
            self.drawing.over.push(Shape::group(colour, vec![text(class, area.centre(), font, line)]));
        }
    }

    /// Draws a band for each quorum. The first quorum's caption goes above the row, and the second's below.
    fn draw_quorum_bands(&mut self) {
        let (quorums, colon) = (&self.scene.quorums, self.formatter.lang.marks().colon);
        let row = self.bounding_box(NodeSet::full(self.scene.nodes.len())).unwrap_or_default();
        for (index, (quorum, down)) in quorums.shown.iter().zip([-1.0, 1.0]).enumerate() {
            let (spans, whole) =
                (self.contiguous_boxes(quorum.members), self.bounding_box(quorum.members).unwrap_or(row));
            let is_pill = quorums.shown.len() == 1 && spans.len() == 1;
            let reach = if quorums.are_user_selected {
                BAND_EXTENSION_PX + CHECKBOX_HEIGHT - BAND_CONNECTOR_PX
            } else {
                BAND_EXTENSION_PX
            };
            let end = row.y + down * if is_pill { whole.h / 2.0 } else { row.h / 2.0 + reach };
            let part = |span: &Rect| {
                let start = span.y - down * span.h / 2.0;
                rect(
                    "",
                    &Rect { y: start.midpoint(end), h: (end - start).abs(), ..*span },
                    if is_pill { span.h } else { 16.0 },
                )
            };
            let mut parts: Vec<Shape> = spans.iter().map(part).collect();
            if quorums.are_user_selected {
                self.draw_checkboxes(index, quorum, end - down * CHECKBOX_HEIGHT / 2.0);
            } else if spans.len() > 1 {
                parts.push(rect(
                    "",
                    &Rect::from_centre(
                        (whole.x, end - down * BAND_CONNECTOR_PX / 2.0),
                        (whole.w - 32.0, BAND_CONNECTOR_PX),
                    ),
                    0.0,
                ));
            }
            let (colour, caption) =
                (format!("hue-{}", quorum.hue), format!("{}{colon}{}", quorum.title, quorum.detail));
            self.drawing.under.push(Shape::group(format!("sc-quorum {colour}"), parts));
            // A long caption stays clear of a larger node beside its band.
            let end =
                if is_pill && estimate_text_width(&caption, FONT_SIZE) > whole.w { row.top() } else { end };
            self.place_text(&colour, "hued bold", (whole.x, end + down * FONT_SIZE), FONT_SIZE, &caption);
            self.drawing.spoken.push(format!("{} ({caption})", self.format_node_list(quorum.members)));
        }
    }

    /// Draws a checkbox for each node that toggles its membership in a group.
    fn draw_checkboxes(&mut self, index: usize, group: &SceneQuorum, y: f64) {
        for actor in &self.scene.nodes {
            let (Rect { x, w, .. }, is_member) =
                (self.positions.node_bounds(actor.id), group.members.contains(actor.id));
            let mut shapes = vec![
                rect("node-focus", &Rect::from_centre((x, y), (w, CHECKBOX_HEIGHT + 8.0)), 10.0),
                rect("sc-checkbox", &Rect::from_centre((x, y), (22.0, 22.0)), 5.0),
            ];
            let tick = polyline_path([(x - 6.0, y), (x - 2.0, y + 5.0), (x + 6.0, y - 5.0)]);
            shapes.extend(is_member.then(|| Shape::path("sc-tick", tick)));
            self.drawing.things.push(InteractiveItem {
                target: TapTarget::GroupCheckbox(actor.id, index),
                name: format!("{}{}{}", group.title, self.formatter.lang.marks().colon, actor.name),
                shape: Shape::group(format!("hue-{}", group.hue), shapes)
                    .with("aria-checked", is_member.to_string()),
            });
        }
    }

    /// Marks the nodes that are in both quorums, or the gap between disjoint quorums.
    fn draw_overlap(&mut self) {
        let (quorums, lang) = (&self.scene.quorums, self.formatter.lang);
        let label = said!(lang, "in both");
        for both in self.contiguous_boxes(quorums.overlap) {
            self.drawing.under.push(rect("sc-both", &both, both.h));
            self.place_text(
                "",
                "bold",
                (both.x, both.top() - FONT_SIZE),
                fitting_font_size(&label, FONT_SIZE, both.w),
                &label,
            );
        }
        if !quorums.overlap.is_empty() {
            self.describe_overlap(&label);
        }
        let Some((first, second)) = quorums
            .disjoint_pair
            .and_then(|(one, other)| self.bounding_box(one).zip(self.bounding_box(other)))
        else {
            return;
        };
        let label = said!(lang, "no overlap");
        let mut x = first.x;
        if first.right() <= second.left() {
            let ends = [first.top() - BAND_EXTENSION_PX, first.bottom() + BAND_EXTENSION_PX]
                .map(|y| (first.right(), y));
            self.drawing.under.push(Shape::path("sc-gap", polyline_path(ends)));
            x = first.right() + 8.0 + estimate_text_width(&label, FONT_SIZE) / 2.0;
        }
        self.place_text("failed", "hued bold", (x, first.union(second).top() - FONT_SIZE), FONT_SIZE, &label);
        self.drawing.spoken.push(label);
    }

    /// Draws the notes about the whole cluster at the bottom edge.
    fn draw_cluster_notes(&mut self) {
        let (quorums, (wide, mut y)) = (&self.scene.quorums, self.positions.size);
        let notes = quorums.notes.iter().rev().map(|(note, _)| (note, "bad bold"));
        for (line, class) in quorums.explanation.iter().map(|remark| (remark, "dim")).chain(notes) {
            y -= 1.3 * FONT_SIZE;
            self.place_text("", class, (wide / 2.0, y), FONT_SIZE, line);
            self.drawing.spoken.push(line.clone());
        }
    }

    /// Labels the nodes with their roles. Adjacent nodes with the same role share one label.
    fn draw_role_labels(&mut self) {
        let actors = &self.scene.nodes;
        let order: Vec<NodeId> = NodeId::all(actors.len()).collect();
        // Nodes without a role get their group's title if the group is not part of any quorum.
        let Scene { groups, quorums, .. } = self.scene;
        let is_apart = |group: &&SceneGroup| {
            quorums.shown.iter().all(|quorum| quorum.members.and(group.group.nodes).is_empty())
        };
        let title = |node| {
            groups.iter().filter(is_apart).find(|group| group.group.nodes.contains(node))?.title.as_ref()
        };
        let role = |node: &NodeId| actors[node.index()].role.as_ref().or_else(|| title(*node));
        for nodes in order.chunk_by(|one, other| role(one) == role(other)) {
            if let Some((role, span)) =
                role(&nodes[0]).zip(self.bounding_box(nodes.iter().copied().collect()))
            {
                let first = &actors[nodes[0].index()];
                let class = if first.is_byzantine || first.health != Health::Up { "bad bold" } else { "dim" };
                self.place_text(
                    "",
                    class,
                    (span.x, span.bottom() + FONT_SIZE),
                    fitting_font_size(role, FONT_SIZE, span.w + 8.0),
                    role,
                );
            }
        }
    }
}
