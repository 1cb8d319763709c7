//! Draws the nodes of the stage with their labels, and the links between them.

use crate::draw::shape::{Shape, round};
use crate::draw::svg::arc_path;
use crate::model::{Lang, NodeId, NodeSet, Text};
use crate::view::{FOCUS, LINKED_MAX, NodeMark, Ring, TallyRing, VoterArc};
use std::f64::consts::TAU;

/// The greatest weight that is drawn as dots.
const DOTS_MAX: u8 = 5;
/// Stands before the weight that a quorum needs.
const NEEDS: Text = text!("needs");

/// A node: its circle, name and weight.
#[must_use]
pub fn node(mark: &NodeMark) -> Vec<Shape> {
    let seat = &mark.seat;
    let ring = |class: &str, out: f64| Shape::circle(class, (seat.x, seat.y), seat.r + out);
    let (gathers, has_name) = (mark.tally.is_some(), mark.text > 0.0);
    // The nodes of a large cluster are small and many, so they get as few elements as possible.
    let mut shapes = if gathers || has_name {
        vec![ring("node-reach", 6.0), ring("node-focus", if gathers { FOCUS } else { 10.0 })]
    } else {
        vec![ring("node-reach node-focus", 6.0)]
    };
    shapes.push(ring("node-body", 0.0));
    if has_name {
        let y = seat.y + if mark.weight.is_some() { -1.0 } else { mark.text * 0.36 };
        shapes
            .push(Shape::words("node-name", (seat.x, y), mark.id.to_string()).at([("font-size", mark.text)]));
    }
    shapes.extend(mark.weight.map(|weight| votes(weight, seat.x, seat.y + seat.r * 0.36, seat.r)));
    if mark.class.contains("paused") && has_name {
        shapes.push(Shape::path("node-pause", pause_sign(seat.x, seat.y - seat.r)));
    }
    if mark.class.contains(" leads") {
        shapes.push(ring("node-crown", 4.0_f64.min(seat.r * 0.3)));
        shapes.push(Shape::path("node-sign", crown(mark.crown())));
    }
    if mark.class.contains(" accused") {
        shapes.push(ring("node-accused", 7.0));
    }
    shapes
}

/// Everything around a node: its role, the lines below that, and the quorum that it gathers.
#[must_use]
pub fn around(mark: &NodeMark, lang: Lang) -> Shape {
    let place = &mark.place;
    let role = mark.role.iter().map(|text| ("node-role", text));
    let sub = mark.sub.iter().map(|text| ("node-sub", text));
    let lines = role.chain(sub).chain(mark.held.iter().map(|text| ("node-held", text)));
    let words = lines.zip(0_u8..).map(|((class, text), line)| {
        Shape::words(class, (place.x, place.y + place.line * f64::from(line)), text.as_str())
            .with("text-anchor", place.anchor)
    });
    let tally = mark.tally.iter().flat_map(|tally| tally_rings(mark, tally, lang));
    let inside =
        vec![Shape::group("node-words", words.collect()), Shape::group("node-tally", tally.collect())];
    Shape::group(mark.class.replacen("node", "words", 1), inside)
}

/// Every link of a small cluster, red if it is cut. In a large cluster no links are drawn, and cuts are shown
/// at the nodes.
#[must_use]
pub fn links(ring: &Ring, cuts: &[(NodeId, NodeId, bool)], neighbours: &[NodeSet]) -> Vec<Shape> {
    let count = if ring.seats.len() <= LINKED_MAX { ring.seats.len() } else { 0 };
    let pairs = (0..count).flat_map(|a| (a + 1..count).map(move |b| (a, b)));
    let has_link =
        |(a, b): &(usize, usize)| neighbours.get(*a).is_none_or(|set| set.contains(NodeId::at(*b)));
    let line = |(a, b): (usize, usize)| {
        let (from, to) = (&ring.seats[a], &ring.seats[b]);
        let cut = cuts.iter().find(|(from, to, _)| (from.index(), to.index()) == (a, b));
        let class = match cut {
            None => "link",
            Some((.., true)) => "link cut",
            Some((.., false)) => "link cut one-way",
        };
        let way = format!("M{} {}L{} {}", round(from.x), round(from.y), round(to.x), round(to.y));
        let mark = cut.map(|_| Shape::path("cut-mark", gap((from.x, from.y), (to.x, to.y))));
        Shape::group("", std::iter::once(Shape::path(class, way)).chain(mark).collect())
    };
    pairs.filter(has_link).map(line).collect()
}

/// The ring of the quorum that a node gathers. If two rules apply at once, the ring of the new one is
/// outside.
fn tally_rings(mark: &NodeMark, tally: &TallyRing, lang: Lang) -> Vec<Shape> {
    let (off, wide) = if mark.seat.r < 14.0 { (4.5, 4.0) } else { (11.0, 8.0) };
    match &tally.next {
        None => vec![tally_ring(mark, tally, (off, wide), lang)],
        Some(next) => vec![
            tally_ring(mark, tally, (off - wide * 0.3, wide * 0.4), lang),
            tally_ring(mark, next, (off + wide * 0.3, wide * 0.4), lang),
        ],
    }
}

fn tally_ring(mark: &NodeMark, tally: &TallyRing, (off, wide): (f64, f64), lang: Lang) -> Shape {
    let seat = &mark.seat;
    let radius = seat.r + off;
    let arcs = tally.arcs();
    let gap = if arcs.len() > 1 { (3.0 / (radius * TAU)).min(0.012) } else { 0.0 };
    let angle = tally.threshold_fraction() * TAU;
    let ray = |r: f64| (seat.x + r * angle.sin(), seat.y - r * angle.cos());
    let (inner, outer) = (ray(radius - wide / 2.0 - 5.0), ray(radius + wide / 2.0 + 5.0));
    let notch = format!("M{} {}L{} {}", round(inner.0), round(inner.1), round(outer.0), round(outer.1));
    let share = |share: &VoterArc| {
        let until = (share.until - gap).max(share.from + gap + 0.001);
        Shape::path(share.answer.class(), arc_path((seat.x, seat.y), radius, share.from + gap, until))
    };
    let arcs = Shape::group("tally-arcs", arcs.iter().map(share).collect()).at([("stroke-width", wide)]);
    let mut inside = vec![arcs, Shape::path("tally-notch", notch)];
    if mark.roomy {
        let at = ray(radius + wide / 2.0 + 13.0);
        let anchor = match angle.sin() {
            right if right > 0.25 => "start",
            left if left < -0.25 => "end",
            _ => "middle",
        };
        let needs = format!("{} {}", NEEDS.get(lang), tally.threshold);
        inside.push(Shape::words("tally-needs", (at.0, at.1 + 4.0), needs).with("text-anchor", anchor));
    }
    Shape::group(format!("tally hue-{}{}", tally.hue, if tally.is_won() { " won" } else { "" }), inside)
}

/// The weight of a node as dots, or as a number if it is more than [`DOTS_MAX`].
fn votes(weight: u8, x: f64, y: f64, r: f64) -> Shape {
    let (size, gap) = ((r * 0.085).max(1.6), r * 0.26);
    if weight > DOTS_MAX {
        return Shape::words("node-weight", (x, y + size), format!("×{weight}"));
    }
    let first = x - gap * (f64::from(weight) - 1.0) / 2.0;
    let dot = |place: u8| Shape::circle("", (first + gap * f64::from(place), y), size);
    Shape::group("node-votes", (0..weight).map(dot).collect())
}

/// The path of the crown above a leader, in its box.
fn crown([left, right, _, y]: [f64; 4]) -> String {
    let (x, wide) = ((left + right) / 2.0, (right - left) / 2.0);
    let high = wide / 0.9;
    format!(
        "M{:.1} {:.1}v{:.1}l{:.1} {:.1}l{:.1} {:.1}l{:.1} {:.1}l{:.1} {:.1}v{:.1}z",
        x - wide,
        y,
        -high,
        wide * 0.55,
        high * 0.4,
        wide * 0.45,
        -high * 0.6,
        wide * 0.45,
        high * 0.6,
        wide * 0.55,
        -high * 0.4,
        high,
    )
}

/// The path of a pause sign: two bars at the upper edge of a node.
fn pause_sign(x: f64, y: f64) -> String {
    format!("M{:.1} {:.1}v9M{:.1} {:.1}v9", x - 3.0, y - 4.5, x + 3.0, y - 4.5)
}

/// The path of a gap in a cut link: two short bars across its middle. It differs from the cross of a lost
/// message.
fn gap(from: (f64, f64), to: (f64, f64)) -> String {
    let (dx, dy) = (to.0 - from.0, to.1 - from.1);
    let length = dx.hypot(dy).max(1.0);
    let (ux, uy) = (dx / length, dy / length);
    let (x, y) = ((from.0 + to.0) / 2.0, (from.1 + to.1) / 2.0);
    let bar = |off: f64| {
        let (x, y) = (x + ux * off, y + uy * off);
        let ends = [x - uy * 6.0, y + ux * 6.0, x + uy * 6.0, y - ux * 6.0].map(round);
        format!("M{} {}L{} {}", ends[0], ends[1], ends[2], ends[3])
    };
    bar(-2.5) + &bar(2.5)
}
