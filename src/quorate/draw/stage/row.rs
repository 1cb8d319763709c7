//! Draws the quorums of a figure: the nodes in one row, in such an order that each quorum is a band around neighbours.

use super::parts::{fitted, has_room, rect, text, way};
use super::room::Room;
use super::{Drawing, Sheet};
use crate::draw::Shape;
use crate::model::picture::{Body, Places as Pattern};
use crate::model::{NodeId, NodeSet, said};
use crate::view::scene::geometry::{Point, Rect, width};
use crate::view::scene::places::{Places, Sizes};
use crate::view::scene::wording::Wording;
use crate::view::scene::{Crew, Scene};

const FONT: f64 = 15.0;
/// The greatest distance between two nodes with short names, and the share of it that a node fills.
const PITCH: f64 = 84.0;
const FILLED: f64 = 0.8;
/// The height of the part of a band that reaches out to its caption.
const REACH: f64 = 34.0;

/// The positions and the drawing; `None` if the nodes have an arrangement of their own, or their names do not fit.
pub(super) fn draw(words: &Wording, scene: &Scene, size: Point) -> Option<(Places, Drawing)> {
    let quorums = &scene.quorums;
    let is_free = scene.groups.iter().all(|crew| matches!(crew.group.places, Pattern::Ring | Pattern::Line));
    if !is_free || !scene.sites.is_empty() || !quorums.notes.is_empty() || quorums.shown.len() > 2 {
        return None;
    }
    let places = place(scene, [quorums.shown.first()?.members, quorums.shown.last()?.members], size)?;
    let drawing = Drawing { zoom: 1.0, ..Drawing::default() };
    let mut sheet =
        Sheet { words, scene, places: &places, room: Room::new(places.whole().grown(-2.0)), drawing };
    sheet.nodes(NodeSet::EMPTY, NodeSet::EMPTY, false);
    sheet.bands();
    let drawing = sheet.drawing;
    Some((places, drawing))
}

fn place(scene: &Scene, [one, other]: [NodeSet; 2], size: Point) -> Option<Places> {
    let count = scene.actors.len();
    let longest = scene.actors.iter().map(|actor| width(&actor.name, FONT)).fold(0.0, f64::max);
    let pitch = ((size.0 - 12.0) / count as f64).min(PITCH.max(longest / FILLED + 16.0));
    let body = (pitch * FILLED, pitch.min(PITCH) * FILLED);
    let fits = |text: &String| has_room(text, body.0 - 3.0);
    if !scene.actors.iter().all(|actor| has_room(&actor.name, body.0 - 5.0) && actor.votes.iter().all(fits)) {
        return None;
    }
    let rest = NodeSet::full(count).minus(one.or(other));
    let order = match is_unbroken(one) && is_unbroken(other) && one.iter().next() <= other.iter().next() {
        true => vec![NodeSet::full(count)],
        false => vec![one.minus(other), one.and(other), other.minus(one), rest],
    };
    let mut bodies = vec![(Rect::default(), Body::Server); count];
    for (place, node) in order.iter().flat_map(|nodes| nodes.iter()).enumerate() {
        let x = size.0 / 2.0 + (place as f64 - (count - 1) as f64 / 2.0) * pitch;
        bodies[node.index()].0 = Rect::at((x, size.1 / 2.0), body);
    }
    let sizes = Sizes { scale: 1.0, font: FONT.min(body.1 * 0.32), ..Sizes::default() };
    Some(Places { zoom: 1.0, size, sizes, bodies, ..Places::default() })
}

/// Whether some nodes have consecutive numbers.
fn is_unbroken(nodes: NodeSet) -> bool {
    nodes.iter().zip(nodes.iter().skip(1)).all(|(node, next)| node.index() + 1 == next.index())
}

impl Sheet<'_> {
    /// The area of some neighbours, up to the middle of the gaps beside them.
    fn span(&self, nodes: NodeSet) -> Option<Rect> {
        let bodies = nodes.iter().map(|node| self.places.body(node));
        bodies.map(|body| body.grown(body.h * (1.0 / FILLED - 1.0) / 2.0 - 0.5)).reduce(Rect::with)
    }

    /// Writes a line at a point, or further down if that is taken.
    fn write(&mut self, colour: &str, class: &str, (x, y): Point, font: f64, line: &str) {
        let font = fitted(line, font, self.places.size.0 - 8.0);
        let spots = [0.0, 1.4, 2.8].map(|down| (x, y + down * font));
        if let Some(area) =
            self.room.first((width(line, font) * if class == "dim" { 0.9 } else { 1.0 }, font), spots)
        {
            self.drawing.over.push(Shape::group(colour, vec![text(class, area.centre(), font, line)]));
        }
    }

    /// The first quorum has its caption above the row, and the second below.
    fn bands(&mut self) {
        let (scene, lang) = (self.scene, self.words.lang);
        let (quorums, colon) = (&scene.quorums, lang.marks().colon);
        let reach = if quorums.shown.len() > 1 { REACH } else { 0.0 };
        for (quorum, down) in quorums.shown.iter().zip([-1.0, 1.0]) {
            let Some(span) = self.span(quorum.members) else { continue };
            let band = Rect { y: span.y + down * reach / 2.0, h: span.h + reach, ..span };
            let (colour, caption) =
                (format!("hue-{}", quorum.hue), format!("{}{colon}{}", quorum.title, quorum.detail));
            let corner = if reach > 0.0 { 16.0 } else { band.h };
            self.drawing.under.push(rect(format!("sc-quorum {colour}"), &band, corner));
            self.write(&colour, "hued bold", (band.x, band.y + down * (band.h / 2.0 + FONT)), FONT, &caption);
            self.drawing.spoken.push(format!("{} ({caption})", self.listed(quorum.members)));
        }
        if let Some(both) = self.span(quorums.both) {
            let label = said!(lang, "in both");
            self.drawing.under.push(rect("sc-both", &both, both.h));
            self.write("", "bold", (both.x, both.bottom() + FONT), fitted(&label, FONT, both.w), &label);
            self.drawing.spoken.push(format!("{}{colon}{label}", self.listed(quorums.both)));
        }
        if let Some(first) = quorums.gap.and_then(|(one, _)| self.span(one)) {
            let label = said!(lang, "no overlap");
            let ends = [first.top() - REACH, first.bottom() + REACH].map(|y| (first.right(), y));
            self.drawing.under.push(Shape::path("sc-gap", way(ends)));
            let at = (first.right() + 8.0 + width(&label, FONT) / 2.0, first.top() - FONT);
            self.write("failed", "hued bold", at, FONT, &label);
            self.drawing.spoken.push(label);
        }
        self.roles();
        if let Some(remark) = &quorums.remark {
            let (wide, high) = self.places.size;
            self.write("", "dim", (wide / 2.0, high - FONT), FONT, remark);
            self.drawing.spoken.push(remark.clone());
        }
    }

    /// Neighbours with the same role share one label.
    fn roles(&mut self) {
        let (actors, places) = (&self.scene.actors, self.places);
        let mut order: Vec<NodeId> = NodeId::all(actors.len()).collect();
        order.sort_by_cached_key(|node| places.body(*node).x as u64);
        // A group that takes no part in the quorums is named instead.
        let Scene { groups, quorums, .. } = self.scene;
        let is_apart =
            |crew: &&Crew| quorums.shown.iter().all(|quorum| quorum.members.and(crew.group.nodes).is_empty());
        let title = |node| {
            groups.iter().filter(is_apart).find(|crew| crew.group.nodes.contains(node))?.title.as_ref()
        };
        let role = |node: &NodeId| actors[node.index()].role.as_ref().or_else(|| title(*node));
        for nodes in order.chunk_by(|one, other| role(one) == role(other)) {
            if let Some((role, span)) = role(&nodes[0]).zip(self.span(nodes.iter().copied().collect())) {
                self.write("", "dim", (span.x, span.bottom() + FONT), FONT, role);
            }
        }
    }
}
