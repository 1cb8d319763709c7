//! Schedules with Byzantine nodes. They use two techniques: placing each Byzantine node and its twin on opposite
//! sides of a partition, permanently or for one round, and altering some of their messages and replies.
//!
//! The first technique is from Bano et al., *Twins: BFT Systems Made Robust* (2020), and the second from Winter et
//! al., *Randomized Testing of Byzantine Fault Tolerant Algorithms* (2023).

use super::draft::{Draft, LENGTH_MAX};
use super::sight::{Sent, Sight};
use crate::model::{Forgery, Key, Lie, NodeId, NodeSet, Op, Span};
use crate::scenario::LIES_MAX;
use crate::sim::{ClientPlan, FaultType};

/// One in this many schedules uses a permanent partition that is computed from the weights.
const SPLIT_EVERY: u64 = 16;
/// The maximum number of successive network partitions in a Byzantine fault schedule. Known attacks need fewer.
const ROUNDS_MAX: u64 = 12;

/// Generates the schedule with the given number.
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
        // Isolate the Byzantine nodes permanently, so that the others must continue without them.
        let (groups, from) = (vec![draft.rule.liars()], draft.quarters(0, 160));
        draft.fault(FaultType::Partition { groups }, from, u64::MAX);
    }
}

/// Permanently partitions the cluster into two sides, each of which forms a quorum with the Byzantine nodes and has
/// its own client.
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

/// Adds a few rounds, each with a new random partition. The first round starts when a message is sent.
fn rounds(draft: &mut Draft) {
    let sight = Sight::of(&draft.scenario);
    let early = &sight.sent[..sight.sent.len().min(if draft.one_in(2) { 60 } else { 2_000 })];
    let mut now = draft.pick(early).map_or(0, |sent| sent.at.0);
    for _ in 0..1 + draft.chance.below(ROUNDS_MAX) {
        // A round lasts either one or two message delays, or long enough for some timeouts to expire.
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

/// Picks about half of the nodes, usually including exactly one instance of each Byzantine node.
fn any_side(draft: &mut Draft) -> NodeSet {
    let mut side: NodeSet = NodeId::all(draft.nodes()).filter(|_| draft.one_in(2)).collect();
    for (node, twin) in draft.rule.clone().twins() {
        if side.contains(node) == side.contains(twin) && !draft.one_in(4) && !side.remove(twin) {
            side.insert(twin);
        }
    }
    side
}

/// Makes one Byzantine node alter all its messages to some nodes in the same way, for a short period.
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

/// Makes a Byzantine node return false read results, and sends it a few reads.
fn mislead_clients(draft: &mut Draft) {
    let liars: Vec<NodeId> = draft.rule.liars().iter().collect();
    let Some(from) = draft.pick(&liars).filter(|_| draft.scenario.lies.len() < LIES_MAX) else { return };
    draft.scenario.lies.push(Lie::Answers { from });
    for _ in 0..3 {
        let at = draft.chance.below(draft.length());
        draft.request(from, Op::Read { key: Key(0) }, at);
    }
}
