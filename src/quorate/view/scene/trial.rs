//! The quorums alone, without a run: two that must meet and share as few nodes as is easily found, among the nodes that
//! a person has left up. A figure may show one quorum instead, with the nodes that may crash.

use super::figure::{has_one_threshold, is_rule_unused};
use super::network::share;
use super::quorums::{Quorum, Quorums, component_rule, with_tie};
use super::sites::Ground;
use super::wording::Wording;
use super::{Actor, BUILDERS, Crew, Scene, actors, rules};
use crate::model::picture::{Body, Frame as Framed, Group, Places};
use crate::model::{NodeId, NodeSet, Rule, Site, said};
use crate::quorum::apart;
use crate::sim::{Frame, Health};
use crate::view::names;

/// What a picture of the quorums is about.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Subject {
    /// The reader's own choice of crashes and votes.
    Trial,
    /// In a figure, the overlap of two quorums.
    Overlap,
    /// In a figure, the nodes that may crash. Where one quorum cannot stand for all, it shows the overlap.
    Tolerance,
}

impl Scene {
    /// The nodes with their votes and nothing else, of which some are `down`.
    pub(crate) fn of_quorums(words: &Wording, frame: &Frame, down: NodeSet, subject: Subject) -> Self {
        BUILDERS.get().map(|late| (late.trial)(words, frame, down, subject)).unwrap_or_default()
    }
}

pub(super) fn of(words: &Wording, frame: &Frame, down: NodeSet, subject: Subject) -> Scene {
    let (lang, is_figure) = (words.lang, subject != Subject::Trial);
    let has_votes = !words.layout.promotes && (!is_figure || frame.nodes.iter().any(|node| node.weight != 1));
    let mut actors = actors::of(words, frame, true);
    for actor in &mut actors {
        let is_down = down.contains(actor.id);
        (actor.rank, actor.hue, actor.leads, actor.is_crowned) = (0, 0, false, false);
        (actor.epoch, actor.step, actor.lines) = (None, None, Vec::new());
        actor.health = if is_down { Health::Crashed } else { Health::Up };
        actor.role = is_down.then(|| names::CRASHED.get(lang).to_owned());
        let duty = actor.votes.take().filter(|_| is_figure);
        actor.votes = duty.or_else(|| has_votes.then(|| said!(lang, "{votes} votes", votes = actor.weight)));
        actor.has_pips &= !is_figure;
        let parts = [Some(&actor.name), actor.role.as_ref(), actor.votes.as_ref()].into_iter().flatten();
        actor.spoken = parts.cloned().collect::<Vec<_>>().join(lang.marks().comma);
    }
    let crew = |(place, group): (usize, &Group)| {
        let mut group = group.clone();
        group.body = Body::Server;
        if group.frame == Framed::Replicated {
            group.frame = Framed::Box;
        }
        if group.places == Places::Line && group.nodes.len() > 2 {
            group.places = Places::Ring;
        }
        Crew::bare(words, place, group)
    };
    let mut quorums = Quorums::default();
    let mut rules: Vec<Rule> = rules(words, frame).into_iter().map(|rule| of_replicas(words, rule)).collect();
    if rules.is_empty() {
        let (rule, remark) = without_phases(words, frame, down);
        (rules, quorums.remark) = (Vec::from_iter(rule), Some(remark));
    }
    if is_rule_unused(words, frame) {
        quorums.remark = Some(said!(lang, "no write has waited for a quorum"));
    }
    for rule in &rules {
        try_rule(words, rule, rule.voters().minus(down), is_figure, &mut quorums);
    }
    if let ([rule], Subject::Tolerance, None) = (&rules[..], subject, quorums.gap)
        && has_one_threshold(rule)
        && !can_win_tie(words, rule)
        && words.spec.byzantine.is_none()
        && words.layout.copies.is_none()
    {
        tolerate(words, rule, &mut actors, &mut quorums);
    }
    if let ([rule], true, false) = (&rules[..], is_figure, has_votes) {
        for quorum in &mut quorums.shown {
            let (weight, total) = (quorum.members.len(), rule.identities(rule.voters()).len());
            quorum.detail = said!(lang, "{weight} of {total} nodes", weight, total);
        }
    }
    let ground = |site: &Site| Ground {
        site: site.clone(),
        is_down: !site.nodes.is_empty() && site.nodes.minus(down).is_empty(),
    };
    Scene {
        actors,
        sites: words.run.plan().rule.topology().sites.iter().map(ground).collect(),
        groups: words.layout.groups.iter().enumerate().map(crew).collect(),
        quorums,
        is_figure,
        ..Scene::default()
    }
}

/// A rule in which only the replicas of one key count, if other nodes are merely their fallbacks.
fn of_replicas(words: &Wording, rule: &Rule) -> Rule {
    let replicas =
        words.layout.groups.first().filter(|_| words.layout.copies.is_some() && rule.other(0).is_none());
    let Some(replicas) = replicas else { return rule.clone() };
    let weight = |(node, weight): (NodeId, &u8)| if replicas.nodes.contains(node) { *weight } else { 0 };
    let weights: Vec<u8> = NodeId::all(rule.nodes()).zip(rule.weights()).map(weight).collect();
    Rule::new(&weights, &rule.thresholds())
}

/// What a protocol without fixed quorums counts instead, if anything, and a caption that says so.
fn without_phases(words: &Wording, frame: &Frame, down: NodeSet) -> (Option<Rule>, String) {
    let (lang, latest) = (words.lang, frame.nodes.iter().max_by_key(|node| node.epoch));
    if let Some(rule) = latest.and_then(|node| component_rule(words, frame, node.id)) {
        if can_win_tie(words, &rule) {
            // One threshold cannot say which half wins, so majorities are shown while there are any.
            let up = rule.voters().minus(down);
            let shows_majorities = words.layout.tie_breakers == 1 && rule.is_quorum(0, up);
            let rule = if shows_majorities { rule } else { with_tie(words, rule, up) };
            return (Some(rule), said!(lang, "half of the votes can be enough"));
        }
        return (Some(rule), said!(lang, "a majority of the last primary component"));
    }
    if !words.layout.promotes {
        return (None, said!(lang, "no quorums in this protocol"));
    }
    let quorums = || frame.nodes.iter().map(|node| words.run.card(node.id).quorum);
    let Some(quorum) = quorums().find(|quorum| *quorum > 0) else {
        return (None, said!(lang, "the replicas do not vote on a failover"));
    };
    let weights: Vec<u8> = quorums().map(|quorum| u8::from(quorum > 0)).collect();
    let majority = quorums().filter(|quorum| *quorum > 0).count() / 2 + 1;
    let rule = Rule::new(&weights, &[quorum.max(majority) as u32]);
    (Some(rule), said!(lang, "only a failover needs a quorum"))
}

fn can_win_tie(words: &Wording, rule: &Rule) -> bool {
    words.layout.tie_breakers > 0 && rule.total().0.is_multiple_of(2)
}

/// Shows the quorum that is left when as many nodes as possible crash, the heaviest first. If one heavy node is
/// indispensable, it shows what is left without that node.
fn tolerate(words: &Wording, rule: &Rule, actors: &mut [Actor], out: &mut Quorums) {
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
            (actor.health, actor.role) = (Health::Crashed, Some(role));
        } else if is_complete && !rule.is_quorum(0, voters.minus(NodeSet::only(actor.id))) {
            actor.role = Some(said!(lang, "must stay up"));
        }
        actor.spoken.extend(actor.role.iter().map(|role| format!("{}{role}", lang.marks().comma)));
    }
    let (votes, needed) = rule.count(0, members);
    let (hue, title, detail) = match is_complete {
        true => (1, said!(lang, "quorum"), share(words, rule, 0, members)),
        false => (2, said!(lang, "no quorum"), said!(lang, "{votes} votes, {needed} needed", votes, needed)),
    };
    out.shown = vec![Quorum { members, hue, title, detail, is_complete, slot: None }];
    out.both = NodeSet::EMPTY;
}

/// Adds the quorums of a rule among the nodes that are up, and says which phases have none.
fn try_rule(words: &Wording, rule: &Rule, up: NodeSet, is_figure: bool, out: &mut Quorums) {
    let lang = words.lang;
    for phase in (0..rule.phases()).filter(|phase| !rule.is_quorum(*phase, up)) {
        let (phase, left) = (words.phase(phase), share(words, rule, phase, up));
        let note = match phase.is_empty() {
            true => said!(lang, "too few: {left}", left),
            false => said!(lang, "no quorum to {phase}: {left}", phase, left),
        };
        out.notes.push((note, None));
    }
    let pair = |(a, b): (usize, usize)| {
        let is_up = |(one, other): &(NodeSet, NodeSet)| one.or(*other).minus(up).is_empty();
        let near = || {
            let one = minimal(rule, a, up, up.iter().collect::<Vec<_>>().into_iter().rev())?;
            Some((one, minimal(rule, b, up, one.iter().chain(up.minus(one).iter()))?))
        };
        // A figure keeps its nodes in order if it can.
        let in_order = is_figure.then(near).flatten().filter(|(one, other)| one.and(*other).is_empty());
        let (one, other) = in_order.or_else(|| apart(rule, a, rule, b).filter(is_up)).or_else(near)?;
        Some([(a, one), (b, other)])
    };
    let pairs =
        words.spec.must_meet.iter().map(|pair| (pair.a, pair.b)).filter(|(a, b)| *a.max(b) < rule.phases());
    // Reads and writes that need not meet are still compared, and so are two majorities of a protocol without phases.
    let is_implied = words.spec.phases.is_empty() || words.layout.copies.is_some();
    let pairs = pairs.chain(is_implied.then(|| (0, rule.phases() - 1)));
    // Of equally tight pairs, one of two different phases says more.
    let tightest =
        pairs.filter_map(pair).min_by_key(|[(a, one), (b, other)]| (one.and(*other).len(), a == b));
    let alone = || {
        (0..rule.phases())
            .filter_map(|phase| {
                Some((phase, minimal(rule, phase, up, up.iter().collect::<Vec<_>>().into_iter().rev())?))
            })
            .take(2)
            .collect()
    };
    let shown: Vec<(usize, NodeSet)> = tightest.map_or_else(alone, Vec::from);
    for ((phase, members), hue) in shown.into_iter().zip(1..) {
        let is_nameless =
            words.spec.phases.get(phase).is_none_or(|word| word.name.en.eq_ignore_ascii_case("quorum"));
        let title = match (is_nameless || is_figure && words.spec.byzantine.is_some(), hue) {
            (true, 1) => said!(lang, "one quorum"),
            (true, _) => said!(lang, "another quorum"),
            (false, _) if is_figure => said!(lang, "quorum to {phase}", phase = words.phase(phase)),
            (false, _) => said!(lang, "can {phase}", phase = words.phase(phase)),
        };
        out.shown.push(Quorum {
            members,
            hue,
            title,
            detail: share(words, rule, phase, members),
            is_complete: true,
            slot: None,
        });
    }
    if let Some([(_, one), (_, other)]) = tightest {
        out.both = out.both.or(one.and(other));
        out.gap = out.gap.or(one.and(other).is_empty().then_some((one, other)));
    }
}

/// A quorum among `nodes` that needs each of its members. Nodes are left out in this order while it stays one.
fn minimal(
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
