//! Schedules for liars: each liar and its twin stand on different sides of a partition, for good or for a round, and
//! some of their messages and answers are changed.
//!
//! The first is from Bano et al., *Twins: BFT Systems Made Robust* (2020), and the second from Winter et al.,
//! *Randomized Testing of Byzantine Fault Tolerant Algorithms* (2023).

use super::draft::{Draft, LENGTH_MAX};
use super::sight::{Sent, Sight};
use crate::model::{Forgery, Key, Lie, NodeId, NodeSet, Op, Span};
use crate::scenario::LIES_MAX;
use crate::sim::{ClientPlan, FaultType};

/// The number of these schedules for each one whose sides follow from the weights.
const SPLIT_EVERY: u64 = 16;
/// The most rounds of a schedule. Known attacks take fewer.
const ROUNDS_MAX: u64 = 12;

/// Draws the schedule with this number.
pub(super) fn play(draft: &mut Draft, number: u64) {
    let liars: NodeSet = draft.scenario.twins.iter().copied().collect();
    let is_split = number.is_multiple_of(SPLIT_EVERY) && draft.scenario.quorums.is_none();
    if let Some(sides) = draft.scenario.fork_sides(liars).filter(|_| is_split) {
        return split(draft, sides, number > 0);
    }
    draft.reseed();
    if draft.one_in(2) {
        draft.scenario.set_faults(Vec::new());
        draft.scenario.interventions.clear();
        draft.scenario.lies.clear();
    }
    if draft.one_in(3) {
        draft.vary_links()
    } else {
        draft.in_step()
    }
    draft.vary_clients();
    if draft.one_in(2) {
        for _ in 0..1 + draft.chance.below(3) {
            let (node, at) = (draft.any_node(), draft.quarters(0, 40));
            draft.propose(node, at);
        }
    }
    if !draft.one_in(6) {
        rounds(draft);
    }
    if draft.one_in(2) {
        change_messages(draft);
    }
    if draft.one_in(6) {
        mislead_clients(draft);
    }
    if draft.one_in(8) && !liars.is_empty() {
        // The liars fall silent for good, and the others must go on without them.
        let (groups, from) = (vec![draft.rule.liars()], draft.quarters(0, 160));
        draft.fault(FaultType::Partition { groups }, from, u64::MAX);
    }
}

/// Parts two sides for good that are both quorums with the liars, and gives each a client.
fn split(draft: &mut Draft, [mut one, mut other]: [NodeSet; 2], is_varied: bool) {
    let scenario = &mut draft.scenario;
    scenario.set_faults(Vec::new());
    (scenario.interventions, scenario.lies, scenario.changes) = Default::default();
    scenario.duration = Span(LENGTH_MAX);
    let client = |side: NodeSet| ClientPlan {
        limit: Some(1),
        target: side.iter().next(),
        local: true,
        ..ClientPlan::default()
    };
    scenario.clients = vec![client(one), client(other)];
    draft.in_step();
    if is_varied {
        draft.reseed();
    }
    for (mut node, mut twin) in draft.rule.clone().twins() {
        if is_varied && draft.one_in(2) {
            std::mem::swap(&mut node, &mut twin);
        }
        one.insert(node);
        other.insert(twin);
    }
    draft.fault(FaultType::Partition { groups: vec![one, other] }, 0, u64::MAX);
}

/// Draws new sides for each of a few rounds, which begin when a message is sent.
fn rounds(draft: &mut Draft) {
    let sight = Sight::of(&draft.scenario);
    let early = &sight.sent[..sight.sent.len().min(if draft.one_in(2) { 60 } else { 2_000 })];
    let mut now = draft.pick(early).map_or(0, |sent| sent.at.0);
    for _ in 0..1 + draft.chance.below(ROUNDS_MAX) {
        // A round lasts for a message or two, or until some time-outs have run out.
        let end = now + if draft.one_in(2) { draft.quarters(3, 8) } else { draft.quarters(20, 160) };
        let (side, everyone) = (any_side(draft), draft.everyone());
        let (rest, alone) = (everyone.minus(side), NodeSet::only(draft.any_node()));
        let kind = match draft.chance.below(8) {
            0 => FaultType::Cut { from: everyone, to: side },
            1 => FaultType::Cut { from: side, to: rest },
            2 => FaultType::Cut { from: everyone, to: everyone.minus(alone) },
            3 => FaultType::Partition { groups: vec![alone] },
            _ => FaultType::Partition { groups: vec![side] },
        };
        if !side.is_empty() && !rest.is_empty() {
            draft.fault(kind, now, end);
        }
        now = end;
    }
}

/// About half of the nodes, usually with one instance of each liar.
fn any_side(draft: &mut Draft) -> NodeSet {
    let mut side: NodeSet = NodeId::all(draft.nodes()).filter(|_| draft.one_in(2)).collect();
    for (node, twin) in draft.rule.clone().twins() {
        if side.contains(node) == side.contains(twin) && !draft.one_in(4) && !side.remove(twin) {
            side.insert(twin);
        }
    }
    side
}

/// For a while, one liar changes all that it sends to some nodes in the same way.
fn change_messages(draft: &mut Draft) {
    let (sight, spec) = (Sight::of(&draft.scenario), draft.scenario.spec());
    let lie = |sent: &Sent, how| {
        let (name, kind) = (sent.message, spec.messages[usize::from(sent.code)].name);
        Some(Lie::Message { from: name.from, to: name.to, kind, nth: name.nth, how }).filter(|_| !name.copy)
    };
    let can_tell = |sent: &&Sent| lie(sent, Forgery::Value).is_some_and(|lie| draft.scenario.can_tell(lie));
    let own: Vec<Sent> = sight.sent.iter().filter(can_tell).copied().collect();
    let Some(first) = draft.pick(&own) else { return };
    let (victims, until) =
        (any_side(draft).or(NodeSet::only(first.message.to)), first.at.0 + draft.quarters(0, 16));
    let how = draft
        .pick(&[Forgery::Value, Forgery::Value, Forgery::Later, Forgery::Earlier])
        .unwrap_or(Forgery::Value);
    let is_changed = |sent: &&Sent| {
        sent.message.from == first.message.from
            && victims.contains(sent.message.to)
            && (first.at.0..=until).contains(&sent.at.0)
    };
    let lies = &mut draft.scenario.lies;
    lies.extend(own.iter().filter(is_changed).filter_map(|sent| lie(sent, how)));
    lies.truncate(LIES_MAX);
}

/// A liar answers reads falsely, and it is asked a few.
fn mislead_clients(draft: &mut Draft) {
    let liars: Vec<NodeId> = draft.rule.liars().iter().collect();
    let Some(from) = draft.pick(&liars).filter(|_| draft.scenario.lies.len() < LIES_MAX) else { return };
    draft.scenario.lies.push(Lie::Answers { from });
    for _ in 0..3 {
        let at = draft.chance.below(draft.length());
        draft.request(from, Op::Read { key: Key(0) }, at);
    }
}
