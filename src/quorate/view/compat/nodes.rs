//! The nodes as they are drawn: circle, name, role, and the ring of a quorum that a node gathers.

use super::beside::{Letters, Place, covers, covers_seat};
use super::ring::TALLY;
use super::{LABELLED_MAX, Ring, Seat};
use crate::model::{
    Arg, ArgKind, CellState, Index, InspectorField, Lang, NodeId, Packed, RoleSpec, Spec, StateCell, Text,
    Value, write_arg,
};
use crate::sim::{Frame, Health, NodeFrame, SimulatedRun};
use crate::view::stored_data::format_cell;
use crate::view::{TallyRing, hue, names};

/// The most items a node holds that are written beside it.
const HELD_MAX: usize = 2;

/// The most entries of a log that are searched for values.
const LOOK_BACK: usize = 20;
/// The most values of a log that are written beside its node.
const LISTED_MAX: usize = 3;
/// Follows a value of which the node does not know yet whether it stays.
const OPEN: char = '?';
/// Stands before the node that holds a lock.
const HOLDER: Text = text!("lock");

/// The least distance between words and the edge of the picture, in pixels.
const EDGE: f64 = 3.0;
/// The smallest radius of a node with room for its weight.
const DOTS_FROM: f64 = 15.0;

/// A node as it is drawn.
#[derive(Clone, Debug, PartialEq)]
pub struct NodeMark {
    /// The node; also the key in lists of elements.
    pub id: NodeId,
    /// Its position and size.
    pub seat: Seat,
    /// CSS classes: `node`, health, `rank-0` to `rank-2`, `hue-0` to `hue-6`, `leads`, `crowned`.
    pub class: String,
    /// The font size of its name; 0 if there is no room for it.
    pub text: f64,
    /// Its weight, if there is room.
    pub weight: Option<u8>,
    /// Its role, if there is room.
    pub role: Option<String>,
    /// Lines below the role, if there is room: the epoch, and what the node has promised in it.
    pub sub: Vec<String>,
    /// Lines below `sub`: the first items that the node holds apart from its log. While a story is told, the
    /// last values in its log.
    pub held: Vec<String>,
    /// Whether there is room for more than the role.
    pub roomy: bool,
    /// The position of these lines.
    pub place: Place,
    /// Its accessible name.
    pub name: String,
    /// The quorum that the node gathers, if any.
    pub tally: Option<TallyRing>,
}

impl NodeMark {
    /// The node with the ring around it, if it gathers a quorum.
    pub(super) fn body(&self) -> Seat {
        let ring = if self.tally.is_some() { TALLY } else { 0.0 };
        Seat { r: self.seat.r + ring, ..self.seat }
    }

    /// The box of the crown above a leader: left, right, top, bottom.
    #[must_use]
    pub fn crown(&self) -> [f64; 4] {
        let Seat { x, y, r } = self.seat;
        // It stands above the ring of a node that gathers a quorum.
        let r = r + if self.tally.is_some() { 14.0 } else { 4.0 };
        [x - 0.36 * r, x + 0.36 * r, y - 1.64 * r, y - 1.2 * r]
    }

    /// The box around the words beside the node: left, right, top, bottom. `scale` is the size of the letters.
    #[must_use]
    pub fn words(&self, scale: f64) -> Option<[f64; 4]> {
        let role = self.role.iter().map(|text| Letters::Bold.width(text, scale));
        let held = self.held.iter().map(|text| Letters::Mono.width(text, scale));
        let lines = role.clone().chain(held.clone()).count();
        let [left, right, top, bottom] = self.place.span(role.chain(held).reduce(f64::max)?);
        Some([left, right, top, bottom + self.place.line * (lines - 1) as f64])
    }
}

/// All nodes at a moment, to which `run` must have been moved. If `told`, the nodes show only what the
/// sentences of a story mention: who leads or is down, and the value that each node holds.
#[must_use]
pub fn node_marks(
    frame: &Frame,
    run: &dyn SimulatedRun,
    ring: &Ring,
    lang: Lang,
    told: bool,
) -> Vec<NodeMark> {
    let (spec, rule) = (run.spec(), run.rule());
    let count = frame.nodes.len();
    let (mut fields, mut cells) = (Vec::new(), Vec::new());
    let roomy = count <= LABELLED_MAX && !ring.compact;
    let nodes = frame.nodes.iter().zip(TallyRing::each(frame, rule, spec));
    let marks = nodes.zip(&ring.seats).map(|((node, tally), seat)| {
        let rank = spec.roles.get(usize::from(node.role)).map_or(0, |word| word.rank);
        let stands_out = rank > 0 || node.health != Health::Up;
        let written =
            if count <= LABELLED_MAX { stands_out || !told } else { stands_out && rank > 1 && seat.r >= 9.0 };
        // While a story is told, a completed quorum stays around its node for a while.
        let place = Place::at(ring, seat, tally.is_some() || told);
        let (mut below, mut held) = (Vec::new(), Vec::new());
        let mut name = names::node(spec, node, lang);
        let role = written.then(|| names::role(spec, node, lang).to_owned());
        if told && count <= LABELLED_MAX {
            let text = listed(run, node, if ring.compact { 1 } else { LISTED_MAX }).unwrap_or_else(|| {
                run.cells(node.id, &mut cells);
                plainly(&cells, lang)
            });
            if !text.is_empty() {
                name.push_str(lang.marks().colon);
                name.push_str(&text);
            }
            held.extend(Some(text).filter(|text| !text.is_empty()));
        } else if roomy {
            run.fields(node.id, &mut fields);
            let text = sub(spec, node, tally.as_ref(), &fields, lang);
            below = place.fitted(&text, Letters::Plain, ring, 1, ring.scale);
            run.cells(node.id, &mut cells);
            held = place.fitted(&briefly(&cells, lang), Letters::Mono, ring, 1 + below.len(), ring.scale);
        }
        NodeMark {
            id: node.id,
            seat: *seat,
            class: class(spec, node, rank),
            text: if seat.r < 8.5 { 0.0 } else { (seat.r * 0.52).clamp(8.0, 16.0 * ring.scale) },
            // A story about a protocol without quorums shows the nodes' values but no weights.
            weight: (seat.r >= DOTS_FROM * ring.scale && !(told && spec.phases.is_empty()))
                .then_some(node.weight),
            role,
            sub: below,
            held,
            roomy,
            place,
            name,
            tally,
        }
    });
    let mut marks: Vec<NodeMark> = marks.collect();
    if ring.compact || told {
        arrange(&mut marks, ring, told, lang);
    }
    marks
}

/// Finds a place for the words of each node: on no other node or words, and within the picture. The words of leaders
/// have priority. Where there is room for one line only, it may be shortened or left out.
fn arrange(marks: &mut [NodeMark], ring: &Ring, told: bool, lang: Lang) {
    let scale = ring.letters(told);
    let bodies: Vec<Seat> = marks.iter().map(NodeMark::body).collect();
    let crowned = marks.iter().filter(|mark| told && mark.class.contains(" crowned"));
    let mut taken: Vec<[f64; 4]> = crowned.map(NodeMark::crown).collect();
    let mut order: Vec<usize> = (0..marks.len()).collect();
    order.sort_by_cached_key(|place| u64::from(!marks[*place].class.contains(" leads")));
    for own in order {
        let Some(mark) = marks.get_mut(own).filter(|mark| mark.role.is_some() || !mark.held.is_empty())
        else {
            continue;
        };
        let is_free = |span: &[f64; 4]| {
            let [left, right, top, bottom] = *span;
            let is_whole = left >= EDGE && right <= ring.width - EDGE && top >= 0.0 && bottom <= ring.height;
            is_whole
                && !bodies.iter().any(|seat| covers_seat(span, seat))
                && !taken.iter().any(|other| covers(span, other))
        };
        let (whole, short) = wordings(mark.role.take(), mark.held.concat(), ring.compact, lang);
        let others = Place::others(ring, &mark.seat, mark.tally.is_some());
        let places: Vec<Place> = std::iter::once(mark.place).chain(others).collect();
        let tries = [&whole, &short].into_iter().flat_map(|wordings| {
            places.iter().flat_map(move |place| wordings.iter().map(move |words| (words, place)))
        });
        let mut found = false;
        for ((role, text), place) in tries {
            (mark.role, mark.place) = (role.clone(), *place);
            mark.held = place.fitted(text, Letters::Mono, ring, usize::from(role.is_some()), scale);
            let Some([left, right, ..]) = mark.words(scale) else { break };
            mark.place = place.within(ring, right - left + 2.0 * EDGE);
            let span = mark.words(scale).filter(|span| is_free(span));
            if let Some(span) = span.filter(|_| !mark.held.iter().any(|line| line.ends_with('…'))) {
                taken.push(span);
                found = true;
                break;
            }
        }
        if !found && ring.compact {
            (mark.role, mark.held) = (None, Vec::new());
        } else if !found && let Some((role, text)) = whole.first() {
            (mark.role, mark.place) = (role.clone(), places[0]);
            mark.held = places[0].fitted(text, Letters::Mono, ring, usize::from(role.is_some()), scale);
        }
    }
}

/// The role of a node and what it holds, as they are written beside it.
type Wording = (Option<String>, String);

/// The possible texts beside a node, from complete to short. If there is little room, its role and what it holds
/// share a line, or have one each, or else one of them is left out.
fn wordings(role: Option<String>, text: String, close: bool, lang: Lang) -> (Vec<Wording>, Vec<Wording>) {
    let line = |line: String| (Some(line).filter(|line| !line.is_empty()), String::new());
    match role {
        Some(role) if close && !text.is_empty() => {
            let between = lang.marks().colon;
            let one = line(format!("{role}{between}{text}"));
            (vec![one, (Some(role.clone()), text.clone())], vec![line(text), line(role)])
        }
        None if close => (vec![line(text)], Vec::new()),
        role => (vec![(role, text)], Vec::new()),
    }
}

/// The first items that a node holds, at most one per name: a register, but not also the ballot promised for
/// it.
fn briefly(cells: &[StateCell], lang: Lang) -> String {
    let mut out = String::new();
    let fresh = |(place, cell): &(usize, &StateCell)| {
        cells.iter().take(*place).all(|before| before.name != cell.name || before.group == cell.group)
    };
    for (_, cell) in cells.iter().enumerate().filter(fresh).take(HELD_MAX) {
        if !out.is_empty() {
            out.push_str(" · ");
        }
        out.push_str(&format_cell(cell, lang));
    }
    out
}

/// The last values in a node's log, such as `… a c e?`; `None` if there are none.
fn listed(run: &dyn SimulatedRun, node: &NodeFrame, most: usize) -> Option<String> {
    let log = run.log(node.id)?;
    let places = log.first_index().through(log.last_index()).rev().take(LOOK_BACK);
    let values =
        places.filter_map(|index| Some((log.get(index)?.command.op.value()?, index > Index(node.commit))));
    let mut out = String::new();
    for (place, (value, is_open)) in values.enumerate() {
        if place == most {
            // A single value needs no ellipsis: it is plain that others came before.
            out.insert_str(0, if most > 1 { "… " } else { "" });
            break;
        }
        let open = if is_open { OPEN.to_string() } else { String::new() };
        let gap = if place > 0 { " " } else { "" };
        out.insert_str(0, &format!("{value}{open}{gap}"));
    }
    Some(out).filter(|out| !out.is_empty())
}

/// The values that a node holds, without versions. The names are left out if all belong to the same item.
fn plainly(cells: &[StateCell], lang: Lang) -> String {
    let is_value = |cell: &&StateCell| {
        matches!(cell.value, Arg::Packed(ArgKind::Milli, _))
            || matches!(cell.value, Arg::Packed(ArgKind::Value | ArgKind::Node, bits) if bits != None::<Value>.pack())
    };
    let values = || cells.iter().filter(is_value);
    let Some(first) = values().next() else { return String::new() };
    let own: Vec<&StateCell> = values().filter(|cell| cell.group == first.group).collect();
    let is_one = own.iter().all(|cell| cell.name == first.name);
    let text = |cell: &&StateCell| {
        let mut out = String::new();
        if !is_one {
            write_arg(&mut out, cell.name, lang);
            out.push_str(": ");
        }
        if matches!(cell.value, Arg::Packed(ArgKind::Node, _)) {
            // The value is a node that holds a lock, not another name for this node.
            out.push_str(HOLDER.get(lang));
            out.push_str(lang.marks().colon);
        }
        write_arg(&mut out, cell.value, lang);
        if cell.state == CellState::Pending {
            out.push(OPEN);
        }
        out
    };
    own.iter().take(HELD_MAX).map(text).collect::<Vec<_>>().join(" · ")
}

fn class(spec: &Spec, node: &NodeFrame, rank: u8) -> String {
    let health = match node.health {
        Health::Up => "up",
        Health::Paused => "paused",
        Health::Crashed => "crashed",
    };
    let hue = hue(spec.epoch.kind, node.epoch);
    let has_office = spec.roles.get(usize::from(node.role)).is_some_and(RoleSpec::is_stable_leader);
    let leads = match (node.leads, has_office) {
        (true, true) => " leads crowned",
        (true, false) => " leads",
        (false, _) => "",
    };
    format!("node {health} rank-{} hue-{hue}{leads}", rank.min(2))
}

/// The epoch, and what the node seeks or is bound to in it: `term 3 · voted for S3`. Before the first epoch,
/// the second part alone.
fn sub(
    spec: &Spec,
    node: &NodeFrame,
    tally: Option<&TallyRing>,
    fields: &[InspectorField],
    lang: Lang,
) -> String {
    let mut out = if node.epoch == 0 { String::new() } else { names::epoch(spec, node.epoch, lang) };
    let between = if out.is_empty() { "" } else { " · " };
    if let Some(phase) = tally.and_then(|tally| spec.phases.get(tally.phase)) {
        out.push_str(between);
        out.push_str(&names::mid_sentence_case(phase.name.get(lang)));
        return out;
    }
    if node.leads || node.health == Health::Crashed {
        return out;
    }
    let epoch = Arg::Packed(spec.epoch.kind, node.epoch);
    let binds = |field: &&InspectorField| {
        let set = match field.value {
            Arg::Packed(ArgKind::Node, node) => node != u32::MAX,
            Arg::Packed(ArgKind::Ballot, bits) => bits != 0,
            Arg::Packed(
                ArgKind::Number | ArgKind::Value | ArgKind::Key | ArgKind::Flag | ArgKind::Milli,
                _,
            )
            | Arg::Nodes(_)
            | Arg::Op(_)
            | Arg::Word(_)
            | Arg::Wide(_)
            | Arg::Nano(_)
            | Arg::Vector(..)
            | Arg::Key(_)
            | Arg::Path(_)
            | Arg::Client(_)
            | Arg::Deed(_) => false,
        };
        field.durable && set && field.value != epoch
    };
    if let Some(field) = fields.iter().find(binds) {
        out.push_str(between);
        out.push_str(field.name.get(lang));
        out.push(' ');
        write_arg(&mut out, field.value, lang);
    }
    out
}

/// The links that are cut at a moment, each once; `true` if it is cut in both directions.
#[must_use]
pub fn cuts(frame: &Frame) -> Vec<(NodeId, NodeId, bool)> {
    let mut out = Vec::new();
    for (place, node) in frame.nodes.iter().enumerate() {
        for other in &frame.nodes[place + 1..] {
            let there = node.unreachable.contains(other.id);
            let back = other.unreachable.contains(node.id);
            if there || back {
                out.push((node.id, other.id, there && back));
            }
        }
    }
    out
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::model::{NodeSet, Text};
    use crate::view::testing::{SPEC, frame, make_candidate};

    #[test]
    fn the_sub_line_tells_what_binds_a_node() {
        let frame = frame(&[1; 3]);
        let field = |name, value, durable| InspectorField { name: Text::new(name, name), value, durable };
        let fields = [
            field("term", Arg::Packed(ArgKind::Number, 3), true),
            field("leader", Arg::Packed(ArgKind::Node, 1), false),
            field("voted for", Arg::Packed(ArgKind::Node, 2), true),
        ];
        assert_eq!(sub(&SPEC, &frame.nodes[0], None, &fields, Lang::En), "term 3 · voted for S3");
        assert_eq!(sub(&SPEC, &frame.nodes[0], None, &fields[..2], Lang::Zh), "任期 3");
        let first = NodeFrame { epoch: 0, ..frame.nodes[0].clone() };
        assert_eq!(sub(&SPEC, &first, None, &fields[1..], Lang::En), "voted for S3");
    }

    #[test]
    fn the_sub_line_of_a_gatherer_names_its_phase() {
        let mut frame = frame(&[1; 3]);
        make_candidate(&mut frame, 0, &[0], &[]);
        let rule = crate::quorum::Rule::majority(3, 1);
        let tally = TallyRing::of(&frame, &frame.nodes[0], &rule, &SPEC);
        assert_eq!(sub(&SPEC, &frame.nodes[0], tally.as_ref(), &[], Lang::En), "term 3 · elect a leader");
        assert_eq!(class(&SPEC, &frame.nodes[0], 1), "node up rank-1 hue-3");
    }

    #[test]
    fn a_role_that_would_lie_on_another_node_is_left_out() {
        let ring = Ring::new(390.0, 200.0, &[1; 5], crate::view::Inset::default());
        let mark = |(id, seat): (usize, &Seat)| NodeMark {
            id: NodeId::at(id),
            seat: *seat,
            class: if id == 3 { "node up leads".to_owned() } else { "node up".to_owned() },
            text: 10.0,
            weight: None,
            role: Some("coordinating".to_owned()),
            sub: Vec::new(),
            held: Vec::new(),
            roomy: false,
            place: Place::at(&ring, seat, false),
            name: String::new(),
            tally: None,
        };
        let mut marks: Vec<NodeMark> = ring.seats.iter().enumerate().map(mark).collect();
        arrange(&mut marks, &ring, false, Lang::En);
        let spans: Vec<[f64; 4]> = marks
            .iter()
            .filter_map(|mark| Some(mark.place.span(Letters::Bold.width(mark.role.as_ref()?, 1.0))))
            .collect();
        assert!((1..5).contains(&spans.len()), "{spans:?}");
        assert!(marks[3].role.is_some(), "who leads is told first");
        for (place, span) in spans.iter().enumerate() {
            assert!(span[0] >= 0.0 && span[1] <= ring.width);
            assert!(spans[place + 1..].iter().all(|other| !covers(span, other)));
        }
    }

    #[test]
    fn what_a_node_holds_is_told_once_under_a_name() {
        let cell = |group: &'static str, name: &'static str, version| StateCell {
            group: Text::new(group, group),
            name: Arg::Word(Text::new(name, name)),
            value: Arg::Packed(ArgKind::Value, 0),
            version: Some(Arg::Packed(ArgKind::Number, version)),
            state: CellState::Settled,
        };
        let both = [cell("registers", "x", 1), cell("promised", "x", 2), cell("locks", "y", 3)];
        assert_eq!(briefly(&both, Lang::En), "x = a (v1) · y = a (v3)");
        let siblings = [cell("keys", "x", 1), cell("keys", "x", 2), cell("keys", "x", 3)];
        assert_eq!(briefly(&siblings, Lang::En), "x = a (v1) · x = a (v2)");
    }

    #[test]
    fn a_reader_sees_values_and_what_they_are_of_only_where_that_differs() {
        let cell = |name: &'static str, value| StateCell {
            group: Text::new("registers", "registers"),
            name: Arg::Word(Text::new(name, name)),
            value,
            version: Some(Arg::Packed(ArgKind::Number, 3)),
            state: CellState::Settled,
        };
        let (a, b) = (Arg::Packed(ArgKind::Value, 0), Arg::Packed(ArgKind::Value, 1));
        assert_eq!(plainly(&[cell("x", a), cell("x", b)], Lang::En), "a · b");
        assert_eq!(plainly(&[cell("x", a), cell("y", b)], Lang::En), "x: a · y: b");
        assert_eq!(plainly(&[cell("x", Arg::Word(Text::new("prepared", "")))], Lang::En), "");
    }

    #[test]
    fn a_cut_link_is_told_once() {
        let mut frame = frame(&[1; 3]);
        frame.nodes[0].unreachable = NodeSet::only(NodeId(1)).or(NodeSet::only(NodeId(2)));
        frame.nodes[1].unreachable = NodeSet::only(NodeId(0));
        assert_eq!(cuts(&frame), [(NodeId(0), NodeId(1), true), (NodeId(0), NodeId(2), false)]);
    }
}
