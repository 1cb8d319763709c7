//! The quorums alone, without a run: two that must meet and share as few nodes as is easily found, among the nodes that
//! a person has left up.

use super::network::share;
use super::quorums::{Quorum, Quorums};
use super::sites::Ground;
use super::wording::Wording;
use super::{BUILDERS, Crew, Scene, actors, rules};
use crate::model::picture::{Body, Frame as Framed, Group, Places};
use crate::model::{NodeId, NodeSet, Rule, Site, said};
use crate::quorum::apart;
use crate::sim::{Frame, Health};
use crate::view::names;

impl Scene {
    /// The nodes with their votes and nothing else, of which some are `down`.
    pub(crate) fn of_quorums(words: &Wording, frame: &Frame, down: NodeSet) -> Self {
        BUILDERS.get().map(|late| (late.trial)(words, frame, down)).unwrap_or_default()
    }
}

pub(super) fn of(words: &Wording, frame: &Frame, down: NodeSet) -> Scene {
    let lang = words.lang;
    let mut actors = actors::of(words, frame, true);
    for actor in &mut actors {
        let is_down = down.contains(actor.id);
        (actor.rank, actor.hue, actor.leads, actor.is_crowned) = (0, 0, false, false);
        (actor.epoch, actor.step, actor.lines) = (None, None, Vec::new());
        actor.health = if is_down { Health::Crashed } else { Health::Up };
        actor.role = is_down.then(|| names::CRASHED.get(lang).to_owned());
        actor.votes = Some(said!(lang, "{votes} votes", votes = actor.weight));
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
    let rules = rules(words, frame);
    for rule in &rules {
        try_rule(words, rule, rule.voters().minus(down), &mut quorums);
    }
    if rules.is_empty() {
        quorums.notes.push((said!(lang, "no quorums in this protocol"), None));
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
        ..Scene::default()
    }
}

/// Adds the quorums of a rule among the nodes that are up, and says which phases have none.
fn try_rule(words: &Wording, rule: &Rule, up: NodeSet, out: &mut Quorums) {
    let lang = words.lang;
    for phase in (0..rule.phases()).filter(|phase| !rule.is_quorum(*phase, up)) {
        let (phase, left) = (words.phase(phase), share(words, rule, phase, up));
        out.notes.push((said!(lang, "no quorum to {phase}: {left}", phase, left), None));
    }
    let pair = |(a, b): (usize, usize)| {
        let is_up = |(one, other): &(NodeSet, NodeSet)| one.or(*other).minus(up).is_empty();
        let near = || {
            let one = minimal(rule, a, up, up.iter().collect::<Vec<_>>().into_iter().rev())?;
            Some((one, minimal(rule, b, up, one.iter().chain(up.minus(one).iter()))?))
        };
        let (one, other) = apart(rule, a, rule, b).filter(is_up).or_else(near)?;
        Some([(a, one), (b, other)])
    };
    let pairs =
        words.spec.must_meet.iter().map(|pair| (pair.a, pair.b)).filter(|(a, b)| *a.max(b) < rule.phases());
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
        let title = said!(lang, "can {phase}", phase = words.phase(phase));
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
