//! Rounds: short periods in which only some nodes are connected and one of them acts.
//!
//! Consensus bugs tend to appear when the same few nodes take turns, each connected to exactly a quorum or to one
//! node fewer. A schedule therefore chooses a few acting nodes and a few groups, most of them close to a quorum,
//! and every round picks from these.

use super::schedule_builder::ScheduleBuilder;
use crate::model::{NodeId, NodeSet};
use crate::quorum::Phase;
use crate::sim::{Delay, FaultKind};

/// The maximum number of rounds in a schedule.
const ROUNDS_MAX: u64 = 60;

/// Adds random nodes to `first` until they form a quorum for `phase`. Returns that quorum, and the same group
/// without the last node added.
pub(super) fn random_quorum(draft: &mut ScheduleBuilder, first: NodeId, phase: Phase) -> (NodeSet, NodeSet) {
    let rule = draft.quorum_rule.clone();
    let mut rest: Vec<NodeId> = draft.all_nodes().iter().filter(|node| *node != first).collect();
    let (mut group, mut before) = (NodeSet::only(first), NodeSet::only(first));
    while !rule.is_quorum(phase, group) && !rest.is_empty() {
        before = group;
        let next = draft.rng.below(rest.len() as u64) as usize;
        group.insert(rest.swap_remove(next));
    }
    (group, before)
}

/// Picks a group that is usually a bare quorum, one node short of a quorum, or the complement of either.
pub(super) fn random_near_quorum(draft: &mut ScheduleBuilder, first: NodeId) -> NodeSet {
    let everyone = draft.all_nodes();
    let phase = draft.rng.below(draft.quorum_rule.phases() as u64) as usize;
    let (group, before) = random_quorum(draft, first, phase);
    match draft.rng.below(8) {
        0..3 => group,
        3..5 => before,
        5 => everyone.minus(group),
        6 => everyone.minus(before),
        _ => {
            let bits = u128::from(draft.rng.bits()) << 64 | u128::from(draft.rng.bits());
            everyone.and(NodeSet::from_bits(bits))
        }
    }
}

/// Adds a series of rounds to the fault schedule. In each round, only some nodes are connected, and one node may
/// time out or receive a write.
pub(super) fn add_rounds(draft: &mut ScheduleBuilder) {
    let everyone = draft.all_nodes();
    let few = 2 + draft.rng.below(2);
    let actors: Vec<NodeId> = (0..few).map(|_| draft.random_node()).collect();
    let mut groups = vec![everyone];
    for _ in 0..2 + draft.rng.below(4) {
        let first =
            if draft.one_in(3) { draft.random_node() } else { draft.pick(&actors).unwrap_or(NodeId(0)) };
        groups.push(random_near_quorum(draft, first));
    }
    // Schedules differ in their speed, and in how many crashes and requests they have.
    let tempo = [(2, 8), (4, 12), (6, 16), (4, 40)][draft.rng.below(4) as usize];
    let crashes = [0, 0, 2, 4][draft.rng.below(4) as usize];
    let requests = [1, 3, 6][draft.rng.below(3) as usize];
    let mut now = if draft.one_in(2) { 0 } else { draft.rng.below(draft.duration_us() / 2 + 1) };
    let mut actor = draft.random_node();
    for _ in 0..1 + draft.rng.below(ROUNDS_MAX) {
        let end = now + draft.random_duration_in_quarter_delays(tempo.0, tempo.1);
        if now >= draft.duration_us() {
            break;
        }
        if draft.rng.below(10) < crashes {
            // Usually the node that acted last crashes, so that it cannot finish.
            let node = if draft.one_in(3) { draft.random_node() } else { actor };
            let back = match draft.rng.below(3) {
                0 => now + draft.random_duration_in_quarter_delays(1, 4),
                1 => end,
                _ => end + draft.random_duration_in_quarter_delays(tempo.0, 6 * tempo.1),
            };
            draft.add_fault(FaultKind::crash(node), now, back);
        }
        actor = if draft.one_in(8) { draft.random_node() } else { draft.pick(&actors).unwrap_or(actor) };
        let mut group = draft.pick(&groups).unwrap_or(everyone);
        if draft.one_in(2) {
            group.insert(actor);
        }
        add_round_fault(draft, actor, group, now, end);
        if draft.rng.below(10) < 6 {
            let at = now + draft.rng.below((end - now) / 2 + 1);
            draft.fire_visible_timer(actor, at);
        }
        if draft.rng.below(10) < requests {
            let at = now + draft.rng.below(end - now);
            draft.send_write(actor, at);
        }
        now = end;
    }
}

/// May add a random network fault or pause that lasts for one round.
fn add_round_fault(draft: &mut ScheduleBuilder, actor: NodeId, group: NodeSet, from: u64, until: u64) {
    let everyone = draft.all_nodes();
    let (alone, others) = (NodeSet::only(actor), everyone.minus(group));
    if others.is_empty() || group.is_empty() {
        return;
    }
    match draft.rng.below(12) {
        0..7 => draft.add_fault(FaultKind::Partition { groups: vec![group] }, from, until),
        7 => draft.add_fault(FaultKind::Cut { from: alone, to: others }, from, until),
        8 => draft.add_fault(FaultKind::Cut { from: others, to: alone }, from, until),
        9 => {
            let extra = Delay::Constant(draft.random_duration_in_quarter_delays(4, 40));
            draft.add_fault(FaultKind::Slow { from: alone, to: others, extra }, from, until);
        }
        10 => draft.add_fault(FaultKind::Pause { node: actor }, from, until),
        _ => {}
    }
}
