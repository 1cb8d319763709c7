//! The quorums-only view, which is independent of the run. Among the nodes that the user has left running, it shows
//! two quorums that must overlap, chosen greedily to share few nodes. A figure may instead show one quorum and the
//! nodes that may crash.

use super::figure::{has_one_threshold, is_quorum_rule_unused};
use super::network::{self, LinkState, format_vote_share};
use super::quorums::{SceneQuorum, SceneQuorums, apply_tie_breaker, primary_component_rule};
use super::sites::SceneSite;
use super::survivors::{self, AvailableVoters, has_faults};
use super::wording::SceneFormatter;
use super::{LAZY_BUILDERS, Scene, SceneGroup, SceneNode, active_quorum_rules, actors};
use crate::model::picture::{GroupArrangement, GroupFrame as Framed, NodeGroup, NodeShape};
use crate::model::{NodeId, NodeSet, Rule, Site, join_with_and, said};
use crate::quorum::find_disjoint_quorums;
use crate::sim::{Frame, Health};
use crate::view::names;

/// The aspect of the quorums that the view illustrates.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum QuorumViewMode {
    /// The user chooses the crashed nodes and the weights.
    Interactive,
    /// In a figure, the overlap of two quorums.
    Overlap,
    /// An embedded figure shows which nodes may crash while a quorum remains. It shows the overlap of two quorums
    /// instead if no single quorum represents all phases.
    FaultTolerance,
    /// An embedded figure shows two quorums whose members the reader can edit. Each set contains the nodes that the
    /// reader has added to or removed from one quorum.
    EditableGroups([NodeSet; 2]),
}

/// Two candidate quorums, each given as the index of a protocol phase and a set of nodes.
type PhaseGroupPair = [(usize, NodeSet); 2];

impl Scene {
    /// Builds a scene that shows only the nodes and their votes, with the nodes in `down` crashed. A figure starts
    /// with the frame's faults instead, and `down` toggles the state of each node.
    pub(crate) fn quorums_only(
        words: &SceneFormatter,
        frame: &Frame,
        down: NodeSet,
        mode: QuorumViewMode,
    ) -> Self {
        LAZY_BUILDERS
            .get()
            .map(|builders| (builders.build_quorum_view)(words, frame, down, mode))
            .unwrap_or_default()
    }
}

pub(super) fn build_quorum_view(
    words: &SceneFormatter,
    frame: &Frame,
    down: NodeSet,
    mode: QuorumViewMode,
) -> Scene {
    let (lang, is_figure) = (words.lang, mode != QuorumViewMode::Interactive);
    let down = if is_figure { survivors::down_nodes(frame, down) } else { down };
    let has_votes = !words.layout.has_external_promotion
        && (!is_figure || frame.nodes.iter().any(|node| node.weight != 1));
    let mut actors = actors::build_nodes(words, frame, true);
    for actor in &mut actors {
        let is_down = down.contains(actor.id);
        (actor.role_rank, actor.hue, actor.is_leader, actor.has_leader_crown) = (0, 0, false, false);
        (actor.epoch, actor.step_progress, actor.card_rows) = (None, None, Vec::new());
        actor.health = if is_down { Health::Crashed } else { Health::Up };
        let state = if is_figure { said!(lang, "down") } else { names::CRASHED.get(lang).to_owned() };
        actor.role = is_down.then_some(state);
        let config_label = actor.config_label.take().filter(|_| is_figure);
        actor.config_label =
            config_label.or_else(|| has_votes.then(|| said!(lang, "{votes} votes", votes = actor.weight)));
        actor.has_vote_dots &= !is_figure;
        let parts =
            [Some(&actor.name), actor.role.as_ref(), actor.config_label.as_ref()].into_iter().flatten();
        actor.accessible_name = parts.cloned().collect::<Vec<_>>().join(lang.marks().comma);
    }
    let scene_group = |(place, group): (usize, &NodeGroup)| {
        let mut group = group.clone();
        group.body = NodeShape::Server;
        if group.frame == Framed::Replicated {
            group.frame = Framed::Box;
        }
        if group.places == GroupArrangement::Line && group.nodes.len() > 2 {
            group.places = GroupArrangement::Ring;
        }
        SceneGroup::without_footer(words, place, group)
    };
    let (rules, explanation) = rules_with_nodes_down(words, frame, down);
    let mut quorums = SceneQuorums { explanation, ..SceneQuorums::default() };
    let (mut partition_sides, mut links) = (Vec::new(), Vec::new());
    if is_figure && has_faults(frame, down) {
        AvailableVoters::for_each_rule(words, frame, down)
            .iter()
            .for_each(|left| show_available_quorums(words, left, mode, &mut quorums));
        partition_sides = network::partition_sides(words, frame);
        partition_sides.iter_mut().for_each(|side| side.quorum_status = None);
        links = network::visible_links(words, frame, &partition_sides);
        links.retain(|link| link.state == LinkState::Cut);
    } else if let QuorumViewMode::EditableGroups(toggled) = mode
        && let Some((rule, groups)) = user_selected_groups(words, frame, toggled)
    {
        show_groups(words, &rule, groups, &mut quorums);
    } else {
        for rule in &rules {
            show_example_quorums(words, rule, rule.voters().minus(down), is_figure, &mut quorums);
        }
        if let ([rule], true, None) = (&rules[..], is_figure, quorums.disjoint_pair)
            && has_one_threshold(rule)
        {
            if words.spec.byzantine.is_some() {
                mark_byzantine(words, rule, &mut actors, quorums.overlap);
            } else if mode == QuorumViewMode::FaultTolerance
                && !can_win_tie(words, rule)
                && words.layout.copies.is_none()
            {
                show_fault_tolerance(words, rule, &mut actors, &mut quorums);
            }
        }
    }
    if let ([rule], true, false) = (&rules[..], is_figure, has_votes) {
        for quorum in quorums.shown.iter_mut().filter(|quorum| quorum.is_complete) {
            let [weight, total] = [quorum.members, rule.voters()].map(|nodes| rule.identities(nodes).len());
            let (votes, needed) = rule.count(0, quorum.members);
            // Otherwise the quorum size would seem to change when a node goes down.
            quorum.detail = if has_one_threshold(rule) && rule.phase_expr(0).is_none() && votes > needed {
                said!(lang, "{votes} nodes, {needed} needed", votes, needed)
            } else {
                said!(lang, "{weight} of {total} nodes", weight, total)
            };
        }
    }
    let scene_site = |site: &Site| SceneSite {
        site: site.clone(),
        is_down: !site.nodes.is_empty() && site.nodes.minus(down).is_empty(),
    };
    Scene {
        nodes: actors,
        sites: words.run.plan().topology.sites.iter().map(scene_site).collect(),
        groups: words.layout.groups.iter().enumerate().map(scene_group).collect(),
        quorums,
        partition_sides,
        links,
        is_figure,
        ..Scene::default()
    }
}

/// Returns the quorum rules that apply while the nodes in `down` are down, and an explanation if the rules are unusual.
pub(super) fn rules_with_nodes_down(
    words: &SceneFormatter,
    frame: &Frame,
    down: NodeSet,
) -> (Vec<Rule>, Option<String>) {
    let rules: Vec<Rule> =
        active_quorum_rules(words, frame).into_iter().map(|rule| restrict_to_replicas(words, rule)).collect();
    if rules.is_empty() {
        let (rule, remark) = implicit_quorum_rule(words, frame, down);
        return (Vec::from_iter(rule), Some(remark));
    }
    (
        rules,
        is_quorum_rule_unused(words, frame).then(|| said!(words.lang, "no write has waited for a quorum")),
    )
}

/// Labels a group of nodes with its votes and whether it is a quorum for a phase.
fn label_group(words: &SceneFormatter, rule: &Rule, (phase, members): (usize, NodeSet)) -> SceneQuorum {
    let (lang, is_complete) = (words.lang, rule.is_quorum(phase, members));
    let (votes, needed) = rule.count(phase, members);
    let detail = match rule.weights().iter().all(|weight| *weight == 1) {
        _ if is_complete || rule.phase_expr(phase).is_some() => {
            format_vote_share(words, rule, phase, members)
        }
        true => said!(lang, "{votes} nodes, {needed} needed", votes, needed),
        false => said!(lang, "{votes} votes, {needed} needed", votes, needed),
    };
    let (hue, title) = if is_complete { (1, said!(lang, "quorum")) } else { (2, said!(lang, "no quorum")) };
    SceneQuorum { members, hue, title, detail, is_complete, slot: None }
}

/// Shows the quorums that remain available. If all phases have the same result, one group represents them all.
fn show_available_quorums(
    words: &SceneFormatter,
    left: &AvailableVoters,
    mode: QuorumViewMode,
    out: &mut SceneQuorums,
) {
    let AvailableVoters { rule, connected, rival_group, .. } = left;
    let is_about_pair = mode != QuorumViewMode::FaultTolerance || left.allows_disjoint_quorums(words.spec);
    let has_all = left.phases_with_quorum().count() == rule.phases();
    if let Some(rival_group) = *rival_group {
        for (members, hue) in [*connected, rival_group].into_iter().zip(1..) {
            let phase = (0..rule.phases()).find(|phase| rule.is_quorum(*phase, members)).unwrap_or(0);
            out.shown.push(SceneQuorum { hue, ..label_group(words, rule, (phase, members)) });
        }
        out.disjoint_pair = Some((*connected, rival_group));
    } else if has_all && is_about_pair || !has_all && !has_one_threshold(rule) {
        show_example_quorums(words, rule, *connected, true, out);
    } else if !connected.is_empty() {
        let mut group = label_group(words, rule, (0, *connected));
        if !has_one_threshold(rule) {
            let phases: Vec<String> =
                left.phases_with_quorum().map(|phase| words.phase_name(phase)).collect();
            group.title = said!(words.lang, "can {phase}", phase = join_with_and(&phases, words.lang));
        }
        out.shown.push(group);
    }
}

/// Returns the two least overlapping quorums after applying the user's membership toggles. Returns `None` if there
/// are faults or there is no pair of quorums to compare.
pub(crate) fn user_selected_groups(
    words: &SceneFormatter,
    frame: &Frame,
    toggled: [NodeSet; 2],
) -> Option<(Rule, PhaseGroupPair)> {
    let [rule] = <[Rule; 1]>::try_from(rules_with_nodes_down(words, frame, NodeSet::EMPTY).0).ok()?;
    let mut pair = least_overlapping_pair(words, &rule, rule.voters(), true)?;
    for ((_, members), toggled) in pair.iter_mut().zip(toggled) {
        *members = NodeId::all(frame.nodes.len())
            .filter(|node| members.contains(*node) != toggled.contains(*node))
            .collect();
    }
    (!has_faults(frame, survivors::down_nodes(frame, NodeSet::EMPTY))).then_some((rule, pair))
}

fn show_groups(words: &SceneFormatter, rule: &Rule, groups: PhaseGroupPair, out: &mut SceneQuorums) {
    for ((group, name), hue) in groups.into_iter().zip(["A", "B"]).zip(1..) {
        let mut title = said!(words.lang, "group {name}", name);
        if !has_one_threshold(rule) {
            title = format!("{title} · {}", words.phase_name(group.0));
        }
        out.shown.push(SceneQuorum { hue, title, ..label_group(words, rule, group) });
    }
    let [one, other] = groups.map(|(_, members)| members);
    (out.are_user_selected, out.overlap) = (true, one.and(other));
    out.disjoint_pair =
        (out.overlap.is_empty() && out.shown.iter().all(|group| group.is_complete)).then_some((one, other));
}

/// Shows the worst case that a rule tolerates: as many Byzantine nodes as possible, all of them in `both` quorums.
fn mark_byzantine(words: &SceneFormatter, rule: &Rule, actors: &mut [SceneNode], both: NodeSet) {
    let (lang, mut byzantine) = (words.lang, NodeSet::EMPTY);
    for node in both.iter().filter(|_| rule.liars().is_empty()) {
        let more = byzantine.or(NodeSet::only(node));
        let is_safe = rule.weight(more).0 + rule.total().0 < 2 * rule.threshold(0).0;
        if is_safe && rule.is_quorum(0, rule.voters().minus(more)) {
            byzantine = more;
        }
    }
    for actor in actors.iter_mut().filter(|actor| both.contains(actor.id) && !byzantine.is_empty()) {
        actor.is_byzantine = byzantine.contains(actor.id);
        let role = if actor.is_byzantine { said!(lang, "Byzantine") } else { said!(lang, "honest") };
        actor.accessible_name = format!("{}{}{role}", actor.accessible_name, lang.marks().comma);
        actor.role = Some(role);
    }
}

/// Restricts a rule to the replicas of one key if the other nodes are only their fallbacks.
fn restrict_to_replicas(words: &SceneFormatter, rule: &Rule) -> Rule {
    let replicas =
        words.layout.groups.first().filter(|_| words.layout.copies.is_some() && rule.phase_expr(0).is_none());
    let Some(replicas) = replicas else { return rule.clone() };
    let weight = |(node, weight): (NodeId, &u8)| if replicas.nodes.contains(node) { *weight } else { 0 };
    let weights: Vec<u8> = NodeId::all(rule.nodes()).zip(rule.weights()).map(weight).collect();
    Rule::new(&weights, &rule.thresholds())
}

/// For a protocol without fixed quorums, returns the rule that it effectively uses, if any, and an explanation.
fn implicit_quorum_rule(words: &SceneFormatter, frame: &Frame, down: NodeSet) -> (Option<Rule>, String) {
    let (lang, latest) = (words.lang, frame.nodes.iter().max_by_key(|node| node.epoch));
    if let Some(rule) = latest.and_then(|node| primary_component_rule(words, frame, node.id)) {
        if can_win_tie(words, &rule) {
            // One threshold cannot say which half wins, so majorities are shown while there are any.
            let up = rule.voters().minus(down);
            let shows_majorities = words.layout.tie_breaking_voter_count == 1 && rule.is_quorum(0, up);
            let rule = if shows_majorities { rule } else { apply_tie_breaker(words, rule, up) };
            return (Some(rule), said!(lang, "half of the votes can be enough"));
        }
        return (Some(rule), said!(lang, "a majority of the last primary component"));
    }
    if !words.layout.has_external_promotion {
        return (None, said!(lang, "no quorums in this protocol"));
    }
    let quorums = || frame.nodes.iter().map(|node| words.run.card(node.id).promotion_quorum_size);
    let Some(quorum) = quorums().find(|quorum| *quorum > 0) else {
        return (None, said!(lang, "the replicas do not vote on a failover"));
    };
    let weights: Vec<u8> = quorums().map(|quorum| u8::from(quorum > 0)).collect();
    let majority = quorums().filter(|quorum| *quorum > 0).count() / 2 + 1;
    let rule = Rule::new(&weights, &[quorum.max(majority) as u32]);
    (Some(rule), said!(lang, "only a failover needs a quorum"))
}

fn can_win_tie(words: &SceneFormatter, rule: &Rule) -> bool {
    words.layout.tie_breaking_voter_count > 0 && rule.total().0.is_multiple_of(2)
}

/// Shows the quorum that is left when as many nodes as possible crash, the heaviest first. If one heavy node is
/// indispensable, it shows what is left without that node.
fn show_fault_tolerance(
    words: &SceneFormatter,
    rule: &Rule,
    actors: &mut [SceneNode],
    out: &mut SceneQuorums,
) {
    let (lang, voters) = (words.lang, rule.voters());
    let of_weight = |weight| NodeId::all(rule.nodes()).filter(move |node| rule.weight_of(*node).0 == weight);
    let order: Vec<NodeId> = (1..=u8::MAX.into()).flat_map(of_weight).collect();
    if !rule.is_quorum(0, voters) {
        return;
    }
    let mut members = voters;
    for node in order.iter().rev() {
        let rest = members.minus(NodeSet::only(*node));
        if rule.is_quorum(0, rest) || members == voters && rule.weight_of(*node) > rule.weight_of(order[0]) {
            members = rest;
        } else {
            break;
        }
    }
    let is_complete = rule.is_quorum(0, members);
    for actor in actors.iter_mut().filter(|actor| voters.contains(actor.id)) {
        if !members.contains(actor.id) {
            let role = if is_complete { said!(lang, "may crash") } else { said!(lang, "if it crashes") };
            actor.role = Some(role);
        } else if is_complete && !rule.is_quorum(0, voters.minus(NodeSet::only(actor.id))) {
            actor.role = Some(said!(lang, "must stay up"));
        }
        actor.accessible_name.extend(actor.role.iter().map(|role| format!("{}{role}", lang.marks().comma)));
    }
    out.shown = vec![label_group(words, rule, (0, members))];
    out.overlap = NodeSet::EMPTY;
}

/// Adds example quorums of a rule among the running nodes, and a note for each phase that has no quorum.
fn show_example_quorums(
    words: &SceneFormatter,
    rule: &Rule,
    up: NodeSet,
    is_figure: bool,
    out: &mut SceneQuorums,
) {
    let lang = words.lang;
    for phase in (0..rule.phases()).filter(|phase| !rule.is_quorum(*phase, up)) {
        let needed = rule.phase_expr(phase).is_none().then(|| rule.count(phase, up).1).filter(|_| is_figure);
        let (phase, left) = (words.phase_name(phase), format_vote_share(words, rule, phase, up));
        let note = match needed {
            _ if phase.is_empty() => said!(lang, "too few: {left}", left),
            Some(needed) => said!(lang, "too few to {phase}: {needed} needed", phase, needed),
            None => said!(lang, "no quorum to {phase}: {left}", phase, left),
        };
        out.notes.push((note, None));
    }
    let tightest = least_overlapping_pair(words, rule, up, is_figure);
    let of_phase = |phase| Some((phase, lowest_quorum(rule, phase, up)?));
    let alone = || (0..rule.phases()).filter_map(of_phase).take(2).collect();
    let shown: Vec<(usize, NodeSet)> = tightest.map_or_else(alone, Vec::from);
    for ((phase, members), hue) in shown.into_iter().zip(1..) {
        let is_nameless =
            words.spec.phases.get(phase).is_none_or(|word| word.name.en.eq_ignore_ascii_case("quorum"));
        let title = match (is_nameless || is_figure && words.spec.byzantine.is_some(), hue) {
            (true, 1) => said!(lang, "one quorum"),
            (true, _) => said!(lang, "another quorum"),
            (false, _) if is_figure => said!(lang, "quorum to {phase}", phase = words.phase_name(phase)),
            (false, _) => said!(lang, "can {phase}", phase = words.phase_name(phase)),
        };
        out.shown.push(SceneQuorum::new(members, hue, title, format_vote_share(words, rule, phase, members)));
    }
    if let Some([(_, one), (_, other)]) = tightest {
        out.overlap = out.overlap.or(one.and(other));
        out.disjoint_pair = out.disjoint_pair.or(one.and(other).is_empty().then_some((one, other)));
    }
}

/// Among the nodes in `up`, finds two quorums that must overlap and that share as few nodes as possible.
fn least_overlapping_pair(
    words: &SceneFormatter,
    rule: &Rule,
    up: NodeSet,
    is_figure: bool,
) -> Option<PhaseGroupPair> {
    let pair = |(a, b): (usize, usize)| {
        let is_up = |(one, other): &(NodeSet, NodeSet)| one.or(*other).minus(up).is_empty();
        let near = || {
            let one = lowest_quorum(rule, a, up)?;
            Some((one, minimal_quorum(rule, b, up, one.iter().chain(up.minus(one).iter()))?))
        };
        // A figure keeps its nodes in order if it can.
        let in_order = is_figure.then(near).flatten().filter(|(one, other)| one.and(*other).is_empty());
        let (one, other) =
            in_order.or_else(|| find_disjoint_quorums(rule, a, rule, b).filter(is_up)).or_else(near)?;
        Some([(a, one), (b, other)])
    };
    let pairs =
        words.spec.must_meet.iter().map(|pair| (pair.a, pair.b)).filter(|(a, b)| *a.max(b) < rule.phases());
    // Also compare read and write quorums that need not overlap, and two majorities in a protocol without phases.
    let is_implied = words.spec.phases.is_empty() || words.layout.copies.is_some();
    let pairs = pairs.chain(is_implied.then(|| (0, rule.phases() - 1)));
    // If the overlaps are equal, a pair from two different phases is more informative.
    pairs.filter_map(pair).min_by_key(|[(a, one), (b, other)]| (one.and(*other).len(), a == b))
}

/// Returns a minimal quorum among `nodes` that prefers the lowest IDs.
fn lowest_quorum(rule: &Rule, phase: usize, nodes: NodeSet) -> Option<NodeSet> {
    minimal_quorum(rule, phase, nodes, Vec::from_iter(nodes.iter()).into_iter().rev())
}

/// Returns a minimal quorum within `nodes`. It removes nodes in the given order as long as the rest still form a
/// quorum.
fn minimal_quorum(
    rule: &Rule,
    phase: usize,
    nodes: NodeSet,
    order: impl Iterator<Item = NodeId>,
) -> Option<NodeSet> {
    let fewer = |kept: NodeSet, node| {
        Some(kept.minus(NodeSet::only(node))).filter(|rest| rule.is_quorum(phase, *rest))
    };
    rule.is_quorum(phase, nodes).then(|| order.fold(nodes, |kept, node| fewer(kept, node).unwrap_or(kept)))
}
