//! The network in a scene: the sides of a partition with their votes, and the links to draw.

use super::count::weights_matter;
use super::wording::SceneFormatter;
use super::{DETAILED_NODES_MAX, LAZY_BUILDERS, quorum_rules_of};
use crate::model::{NodeId, NodeSet, Rule, Weight, said};
use crate::sim::{FaultKind, Frame, Health};
use crate::wording::fault;

/// The maximum number of links to draw in a large cluster.
const LINKS_MAX: usize = 120;

/// One side of a network partition.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct PartitionSide {
    pub nodes: NodeSet,
    pub quorum_status: QuorumStatus,
}

/// A label for a side's votes, and whether they form a quorum. `None` if the protocol has no quorums or the side has
/// no voters.
pub(super) type QuorumStatus = Option<(String, bool)>;

/// A network link shown in the diagram.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct SceneLink {
    pub from: NodeId,
    pub to: NodeId,
    pub state: LinkState,
    /// Whether the state applies in both directions.
    pub is_bidirectional: bool,
}

#[derive(Clone, Debug, PartialEq)]
pub(crate) enum LinkState {
    /// A healthy link in the protocol's own topology.
    Healthy,
    Cut,
    /// A slow or lossy link, with a label for its additional delay and loss.
    Degraded {
        label: String,
        is_lossy: bool,
    },
}

/// Returns the sides of a partition, ordered by their first node, or an empty list if the network is connected. A
/// link that works in either direction connects its nodes.
pub(crate) fn partition_sides(words: &SceneFormatter, frame: &Frame) -> Vec<PartitionSide> {
    let all = NodeSet::full(frame.nodes.len());
    let (mut left, mut sides) = (all, Vec::new());
    while let Some(first) = left.iter().next() {
        let (mut side, mut open) = (NodeSet::only(first), vec![first]);
        while let Some(node) = open.pop() {
            let is_cut = |other: &NodeId| {
                frame.nodes[node.index()].unreachable.contains(*other)
                    && frame.nodes[other.index()].unreachable.contains(node)
            };
            let linked: NodeSet = left.minus(side).iter().filter(|other| !is_cut(other)).collect();
            side = side.or(linked);
            open.extend(linked.iter());
        }
        if side == all {
            break;
        }
        left = left.minus(side);
        let quorum_status =
            LAZY_BUILDERS.get().and_then(|lazy| (lazy.side_quorum_status)(words, frame, side));
        sides.push(PartitionSide { nodes: side, quorum_status });
    }
    sides
}

/// Describes the most votes that a running node can collect on a side, under the rule that the side's nodes use, and
/// returns whether they form a quorum.
pub(super) fn side_quorum_status(words: &SceneFormatter, frame: &Frame, side: NodeSet) -> QuorumStatus {
    let lang = words.lang;
    let is_up = |node: NodeId| frame.nodes[node.index()].health == Health::Up;
    // In a weighted vote, only the supporters count.
    let path = words.run.write_paths().first().map(|change| change.path).filter(|path| path.may_vote_no);
    let running: NodeSet = side.iter().filter(|node| is_up(*node)).collect();
    let supporters = path.map_or(running, |path| running.minus(path.required_replicas.0));
    let reached = |node: NodeId| {
        let linked = supporters.minus(frame.nodes[node.index()].unreachable).iter();
        linked.filter(|other| !frame.nodes[other.index()].unreachable.contains(node)).collect::<NodeSet>()
    };
    let one = |rule: &Rule| {
        // Byzantine protocols relay votes, so they need no direct links.
        let sets = running.iter().map(reached).chain(words.spec.byzantine.map(|_| supporters));
        let up = sets.max_by_key(|set| (rule.is_quorum(0, *set), rule.weight(*set))).unwrap_or_default();
        let enough: Vec<usize> = (0..rule.phases()).filter(|phase| rule.is_quorum(*phase, up)).collect();
        let verdict = match enough.as_slice() {
            [] => said!(lang, "no quorum"),
            all if all.len() == rule.phases() => said!(lang, "a quorum"),
            [first, ..] => said!(lang, "only enough to {phase}", phase = words.phase_name(*first)),
        };
        // A vote count cannot explain a custom quorum rule.
        let completed = (0..rule.phases())
            .fold(up, |set, phase| rule.phase_expr(phase).map_or(set, |own| set.or(own.nearest(set))));
        let would_do =
            completed.iter().all(is_up) && (0..rule.phases()).all(|phase| rule.is_quorum(phase, completed));
        let text = match rule.phase_expr(0).map(|_| completed.minus(up)) {
            None => {
                let (votes, needed) = rule.own_count(0, up);
                let next = rule.next().filter(|next| votes >= needed && !next.is_quorum(0, up));
                let share = match format_vote_share(words, next.unwrap_or(rule), 0, up) {
                    share if next.is_some() => said!(lang, "new weights: {share}", share),
                    share if supporters != running => said!(lang, "in favour: {share}", share),
                    share => share,
                };
                format!("{share} · {verdict}")
            }
            Some(missing) if enough.is_empty() && would_do && (1..=3).contains(&missing.len()) => {
                let missing = words.names.apply(&crate::view::names::nodes(missing.iter(), lang));
                said!(lang, "no quorum; add {missing} to form one", missing)
            }
            Some(_) => verdict,
        };
        (text, enough.len() == rule.phases())
    };
    let has_quorums = !(words.layout.is_unanimous || words.layout.has_plain_sides)
        && weights_matter(words.spec, words.layout);
    let own = quorum_rules_of(words, frame, side).into_iter().filter(|_| has_quorums);
    own.map(one)
        .reduce(|one, other| (format!("{}{}{}", one.0, lang.marks().semicolon, other.0), one.1 && other.1))
}

/// Formats the weight of `nodes` relative to the total, such as `2 of 5 votes`. Under a custom quorum rule, counts
/// nodes instead.
pub(super) fn format_vote_share(words: &SceneFormatter, rule: &Rule, phase: usize, nodes: NodeSet) -> String {
    format_vote_count(words, rule, phase, votes_and_total(rule, phase, nodes))
}

/// Returns the weight of `nodes` and the total weight.
pub(super) fn votes_and_total(rule: &Rule, phase: usize, nodes: NodeSet) -> (Weight, Weight) {
    let votes = rule.votes(phase);
    (votes.weight(nodes), votes.total())
}

/// Formats a weight and a total as `2 of 5 votes`, or as `2 of 5 nodes` under a custom quorum rule.
pub(super) fn format_vote_count(
    words: &SceneFormatter,
    rule: &Rule,
    phase: usize,
    (weight, total): (Weight, Weight),
) -> String {
    match rule.phase_expr(phase) {
        None => said!(words.lang, "{weight} of {total} votes", weight, total),
        Some(_) => said!(words.lang, "{weight} of {total} nodes", weight, total),
    }
}

/// Returns the links to draw: cut links within one side, slow and lossy links, and the protocol's topology unless it is a
/// complete graph.
pub(super) fn visible_links(
    words: &SceneFormatter,
    frame: &Frame,
    sides: &[PartitionSide],
) -> Vec<SceneLink> {
    let count = frame.nodes.len();
    let lasting = words.run.faults().iter().filter(|fault| fault.lasts_at(frame.at));
    let degraded = lasting.filter_map(|fault| {
        let (links, is_lossy) = (fault.kind.links()?, matches!(fault.kind, FaultKind::Loss { .. }));
        let label = if let FaultKind::Slow { extra, .. } = &fault.kind {
            match extra.bounds() {
                (least, most) if least == most => format!("+{} ms", most.as_ms()),
                _ => said!(words.lang, "slow"),
            }
        } else if let FaultKind::Loss { ppm, .. } = fault.kind {
            fault::label(&FaultKind::loss(ppm), count, words.lang)
        } else {
            return None;
        };
        Some((links, label, is_lossy))
    });
    // A label on every link would hide the diagram, so a delay on all of them is drawn on one.
    let (everywhere, degraded): (Vec<_>, Vec<_>) =
        degraded.partition(|((from, to), ..)| count > 2 && from.and(*to) == NodeSet::full(count));
    let mut common_label =
        everywhere.first().map(|(_, delay, _)| said!(words.lang, "all links: {delay}", delay));
    let graph: Vec<NodeSet> = frame.nodes.iter().map(|node| words.run.neighbours(node.id)).collect();
    let is_complete = graph.iter().all(|neighbours| neighbours.len() + 1 == count);
    let state = |from: NodeId, to: NodeId| {
        if frame.nodes[from.index()].unreachable.contains(to) {
            return Some(LinkState::Cut);
        }
        let own = degraded
            .iter()
            .filter(|((senders, receivers), ..)| senders.contains(from) && receivers.contains(to));
        let label =
            Vec::from_iter(own.clone().map(|(_, label, _)| label.as_str())).join(words.lang.marks().comma);
        (!label.is_empty())
            .then(|| LinkState::Degraded { label, is_lossy: own.clone().any(|(.., is_lossy)| *is_lossy) })
    };
    let mut links = Vec::new();
    for from in NodeId::all(count) {
        let side = sides.iter().find(|side| side.nodes.contains(from));
        let near = graph[from.index()].iter().filter(|to| *to > from);
        for to in near.filter(|to| side.is_none_or(|side| side.nodes.contains(*to))) {
            match (state(from, to), state(to, from)) {
                (None, None) if is_complete && common_label.is_none() => {}
                (None, None) => {
                    let state = common_label
                        .take()
                        .map_or(LinkState::Healthy, |label| LinkState::Degraded { label, is_lossy: false });
                    links.push(SceneLink { from, to, state, is_bidirectional: true })
                }
                (Some(there), Some(back)) if there == back => {
                    links.push(SceneLink { from, to, state: there, is_bidirectional: true })
                }
                (there, back) => {
                    let one_way = |from, to, state| SceneLink { from, to, state, is_bidirectional: false };
                    links.extend(there.map(|state| one_way(from, to, state)));
                    links.extend(back.map(|state| one_way(to, from, state)));
                }
            }
        }
    }
    if count > DETAILED_NODES_MAX && links.len() > LINKS_MAX {
        links.retain(|link| link.state != LinkState::Healthy);
        links.truncate(LINKS_MAX);
    }
    links
}
