//! Draws the quorums of a figure: the nodes in one row, with a band for each quorum. No node moves when it is tapped.

use super::parts::{fitted, has_room, rect, text, way};
use super::room::Room;
use super::{Drawing, Sheet, Target, Thing};
use crate::draw::Shape;
use crate::model::picture::{Body, Places as Pattern};
use crate::model::{NodeId, NodeSet, said};
use crate::sim::Health;
use crate::view::scene::actors::Actor;
use crate::view::scene::geometry::{Point, Rect, width};
use crate::view::scene::places::{Places, Sizes};
use crate::view::scene::quorums::Quorum;
use crate::view::scene::wording::Wording;
use crate::view::scene::{Crew, Scene};

const FONT: f64 = 15.0;
/// The maximum distance between two nodes with short names, and the fraction of that distance that a node fills.
const PITCH: f64 = 84.0;
const FILLED: f64 = 0.8;
/// How far a quorum's band extends from the row towards its caption.
const REACH: f64 = 34.0;
/// The thickness of the bar that joins the parts of a quorum's coloured band when its members are not adjacent.
const BRIDGE: f64 = 7.0;
/// The height in pixels of the checkboxes that toggle the nodes' membership in a quorum.
const CHECKBOX: f64 = 36.0;
/// The maximum diameter of a node, relative to the voter with the lowest weight.
const HEAVIEST: f64 = 2.5;

/// Draws the nodes in one row, with a coloured band behind each quorum. Returns `None` if the nodes need a
/// different arrangement or their names do not fit.
pub(super) fn draw(words: &Wording, scene: &Scene, size: Point) -> Option<(Places, Drawing)> {
    let quorums = &scene.quorums;
    let is_free = scene.groups.iter().all(|crew| matches!(crew.group.places, Pattern::Ring | Pattern::Line));
    let is_simple = is_free && scene.sites.is_empty() && scene.sides.is_empty() && scene.links.is_empty();
    let places = place(scene, size);
    let fits = |actor: &Actor| {
        let room = places.body(actor.id).w;
        has_room(&actor.name, room - 5.0)
            && actor.votes.iter().all(|votes| actor.weight == 1 || has_room(votes, room - 3.0))
    };
    if !(quorums.are_picked || is_simple && quorums.shown.len() <= 2 && scene.actors.iter().all(fits)) {
        return None;
    }
    let drawing = Drawing { zoom: 1.0, ..Drawing::default() };
    let mut sheet =
        Sheet { words, scene, places: &places, room: Room::new(places.whole().grown(-2.0)), drawing };
    sheet.nodes(NodeSet::EMPTY, NodeSet::EMPTY, false);
    if quorums.are_picked {
        sheet.drawing.over.extend(sheet.drawing.things.drain(..).map(|node| node.shape));
    }
    sheet.bands();
    sheet.overlap();
    sheet.roles();
    sheet.remarks();
    let drawing = sheet.drawing;
    Some((places, drawing))
}

fn place(scene: &Scene, size: Point) -> Places {
    let weight = |actor: &Actor| f64::from(actor.votes.as_ref().map_or(1, |_| actor.weight));
    let lightest = scene.actors.iter().map(weight).filter(|own| *own > 0.0).fold(f64::MAX, f64::min);
    // The area of a node grows with its weight.
    let scales = || scene.actors.iter().map(|actor| (weight(actor) / lightest).sqrt().clamp(0.85, HEAVIEST));
    let longest = scene.actors.iter().map(|actor| width(&actor.name, FONT)).fold(0.0, f64::max);
    let around = 2.0 * (REACH + 2.0 * FONT + if scene.quorums.are_picked { CHECKBOX } else { 0.0 });
    let high = ((size.1 - around) / FILLED / scales().fold(1.0, f64::max)).clamp(PITCH * 0.65, PITCH);
    let total: f64 = scales().sum();
    let pitch = ((size.0 - 12.0) / total).min(high.max(longest / FILLED + 16.0));
    let (high, mut right) = (high.min(pitch) * FILLED, (size.0 - total * pitch) / 2.0);
    let body = |scale: f64| {
        right += scale * pitch;
        let centre = (right - scale * pitch / 2.0, size.1 / 2.0);
        (Rect::at(centre, (scale * pitch * FILLED, scale * high)), Body::Server)
    };
    let sizes = Sizes { scale: 1.0, font: FONT.min(high * 0.32), radius: high / 2.0, ..Sizes::default() };
    Places { zoom: 1.0, size, sizes, bodies: scales().map(body).collect(), ..Places::default() }
}

impl Sheet<'_> {
    /// Returns the bounding box of adjacent nodes, extended halfway into the gaps on both sides.
    fn span(&self, nodes: NodeSet) -> Option<Rect> {
        let margin = self.places.sizes.radius * (1.0 / FILLED - 1.0) - 0.5;
        nodes.iter().map(|node| self.places.body(node).grown(margin)).reduce(Rect::with)
    }

    /// Returns one bounding box for each run of adjacent nodes in `nodes`.
    fn spans(&self, nodes: NodeSet) -> Vec<Rect> {
        let nodes: Vec<NodeId> = nodes.iter().collect();
        let runs = nodes.chunk_by(|node, next| node.index() + 1 == next.index());
        runs.filter_map(|run| self.span(run.iter().copied().collect())).collect()
    }

    /// Draws a line of text at a point, or further down if that position is occupied.
    fn write(&mut self, colour: &str, class: &str, (x, y): Point, font: f64, line: &str) {
        let font = fitted(line, font, self.places.size.0 - 8.0);
        let spots = [0.0, 1.4, 2.8].map(|down| (x, y + down * font));
        if let Some(area) =
            self.room.first((width(line, font) * if class == "dim" { 0.9 } else { 1.0 }, font), spots)
        {
            self.drawing.over.push(Shape::group(colour, vec![text(class, area.centre(), font, line)]));
        }
    }

    /// Draws a band for each quorum. The first quorum's caption goes above the row, and the second's below.
    fn bands(&mut self) {
        let (quorums, colon) = (&self.scene.quorums, self.words.lang.marks().colon);
        let row = self.span(NodeSet::full(self.scene.actors.len())).unwrap_or_default();
        for (index, (quorum, down)) in quorums.shown.iter().zip([-1.0, 1.0]).enumerate() {
            let (spans, whole) = (self.spans(quorum.members), self.span(quorum.members).unwrap_or(row));
            let is_pill = quorums.shown.len() == 1 && spans.len() == 1;
            let reach = if quorums.are_picked { REACH + CHECKBOX - BRIDGE } else { REACH };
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
            if quorums.are_picked {
                self.checkboxes(index, quorum, end - down * CHECKBOX / 2.0);
            } else if spans.len() > 1 {
                parts.push(rect(
                    "",
                    &Rect::at((whole.x, end - down * BRIDGE / 2.0), (whole.w - 32.0, BRIDGE)),
                    0.0,
                ));
            }
            let (colour, caption) =
                (format!("hue-{}", quorum.hue), format!("{}{colon}{}", quorum.title, quorum.detail));
            self.drawing.under.push(Shape::group(format!("sc-quorum {colour}"), parts));
            // A long caption stays clear of a larger node beside its band.
            let end = if is_pill && width(&caption, FONT) > whole.w { row.top() } else { end };
            self.write(&colour, "hued bold", (whole.x, end + down * FONT), FONT, &caption);
            self.drawing.spoken.push(format!("{} ({caption})", self.listed(quorum.members)));
        }
    }

    /// Draws a checkbox for each node that toggles its membership in a group.
    fn checkboxes(&mut self, index: usize, group: &Quorum, y: f64) {
        for actor in &self.scene.actors {
            let (Rect { x, w, .. }, is_member) =
                (self.places.body(actor.id), group.members.contains(actor.id));
            let mut shapes = vec![
                rect("node-focus", &Rect::at((x, y), (w, CHECKBOX + 8.0)), 10.0),
                rect("sc-checkbox", &Rect::at((x, y), (22.0, 22.0)), 5.0),
            ];
            let tick = way([(x - 6.0, y), (x - 2.0, y + 5.0), (x + 6.0, y - 5.0)]);
            shapes.extend(is_member.then(|| Shape::path("sc-tick", tick)));
            self.drawing.things.push(Thing {
                target: Target::Member(actor.id, index),
                name: format!("{}{}{}", group.title, self.words.lang.marks().colon, actor.name),
                shape: Shape::group(format!("hue-{}", group.hue), shapes)
                    .with("aria-checked", is_member.to_string()),
            });
        }
    }

    /// Marks the nodes that are in both quorums, or the gap between disjoint quorums.
    fn overlap(&mut self) {
        let (quorums, lang) = (&self.scene.quorums, self.words.lang);
        let label = said!(lang, "in both");
        for both in self.spans(quorums.both) {
            self.drawing.under.push(rect("sc-both", &both, both.h));
            self.write("", "bold", (both.x, both.top() - FONT), fitted(&label, FONT, both.w), &label);
        }
        if !quorums.both.is_empty() {
            self.drawing.spoken.push(format!("{}{}{label}", self.listed(quorums.both), lang.marks().colon));
        }
        let Some((first, second)) = quorums.gap.and_then(|(one, other)| self.span(one).zip(self.span(other)))
        else {
            return;
        };
        let label = said!(lang, "no overlap");
        let mut x = first.x;
        if first.right() <= second.left() {
            let ends = [first.top() - REACH, first.bottom() + REACH].map(|y| (first.right(), y));
            self.drawing.under.push(Shape::path("sc-gap", way(ends)));
            x = first.right() + 8.0 + width(&label, FONT) / 2.0;
        }
        self.write("failed", "hued bold", (x, first.with(second).top() - FONT), FONT, &label);
        self.drawing.spoken.push(label);
    }

    /// Draws the notes about the whole cluster at the bottom edge.
    fn remarks(&mut self) {
        let (quorums, (wide, mut y)) = (&self.scene.quorums, self.places.size);
        let notes = quorums.notes.iter().rev().map(|(note, _)| (note, "bad bold"));
        for (line, class) in quorums.remark.iter().map(|remark| (remark, "dim")).chain(notes) {
            y -= 1.3 * FONT;
            self.write("", class, (wide / 2.0, y), FONT, line);
            self.drawing.spoken.push(line.clone());
        }
    }

    /// Labels the nodes with their roles. Adjacent nodes with the same role share one label.
    fn roles(&mut self) {
        let actors = &self.scene.actors;
        let order: Vec<NodeId> = NodeId::all(actors.len()).collect();
        // Nodes without a role get their group's title if the group is not part of any quorum.
        let Scene { groups, quorums, .. } = self.scene;
        let is_apart =
            |crew: &&Crew| quorums.shown.iter().all(|quorum| quorum.members.and(crew.group.nodes).is_empty());
        let title = |node| {
            groups.iter().filter(is_apart).find(|crew| crew.group.nodes.contains(node))?.title.as_ref()
        };
        let role = |node: &NodeId| actors[node.index()].role.as_ref().or_else(|| title(*node));
        for nodes in order.chunk_by(|one, other| role(one) == role(other)) {
            if let Some((role, span)) = role(&nodes[0]).zip(self.span(nodes.iter().copied().collect())) {
                let first = &actors[nodes[0].index()];
                let class = if first.lies || first.health != Health::Up { "bad bold" } else { "dim" };
                self.write("", class, (span.x, span.bottom() + FONT), fitted(role, FONT, span.w + 8.0), role);
            }
        }
    }
}
