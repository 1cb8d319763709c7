//! Schedules in which two or three nodes take turns being connected to a quorum, and each is cut off before it
//! finishes its work.
//!
//! The next node must recover the unfinished work, which is the subtle part of consensus protocols. In each turn,
//! one of the node's timers fires while it can reach a quorum. Immediately afterwards, it can reach only a few
//! nodes.

use super::aims;
use super::draft::Draft;
use super::rounds::{edge, quorum};
use crate::model::{NodeId, NodeSet, Span};
use crate::sim::FaultType;

/// The maximum number of leadership turns in a fault schedule. In each turn, a node briefly reaches a quorum and is
/// then cut off.
const TURNS_MAX: u64 = 40;
/// The maximum number of leadership turns, beyond the first two, in a schedule that chooses each turn by simulating
/// alternatives.
const CONTENDED_MAX: u64 = 8;
/// The number of random alternatives that are simulated to choose each leadership turn of a fault schedule.
const ALTERNATIVES: usize = 6;
/// The maximum number of trace records to simulate for lookahead. In an expensive scenario, the later turns get no
/// lookahead.
const FORESIGHT_MAX: usize = 300_000;

/// A node that competes for leadership in its turns.
struct Actor {
    node: NodeId,
    /// The nodes that the contender can reach when its turn begins.
    many: NodeSet,
    /// The nodes that may stay reachable after the contender loses its quorum.
    company: [NodeId; 2],
}

impl Actor {
    fn draw(draft: &mut Draft) -> Self {
        let node = draft.any_node();
        let phase = draft.chance.below(draft.rule.phases() as u64) as usize;
        let many = if draft.one_in(2) { draft.everyone() } else { quorum(draft, node, phase).0 };
        Self { node, many, company: [draft.any_node(), draft.any_node()] }
    }

    /// Returns the contender and a few random nodes that it can still reach after losing its quorum.
    fn few(&self, draft: &mut Draft) -> NodeSet {
        let [one, other] = self.company;
        let company = match draft.chance.below(8) {
            0 | 1 => NodeSet::EMPTY,
            2 | 3 => NodeSet::only(one),
            4 | 5 => NodeSet::only(other),
            6 => NodeSet::only(one).or(NodeSet::only(other)),
            _ => NodeSet::only(draft.any_node()),
        };
        company.or(NodeSet::only(self.node))
    }
}

/// Adds leadership turns to the schedule. In each turn, a node briefly reaches a quorum and is then cut off.
pub(super) fn play(draft: &mut Draft) {
    let stage = Stage::draw(draft);
    let turns = if draft.one_in(2) { TURNS_MAX } else { 2 + draft.chance.below(TURNS_MAX) };
    draft.last(8 * turns);
    let mut now = if draft.one_in(2) { 0 } else { draft.chance.below(draft.length() / 2 + 1) };
    for turn in 0..turns {
        now = stage.turn(draft, turn, now);
    }
}

/// Adds turns with lookahead. For each turn, it simulates several alternatives and keeps the one after which the
/// nodes' histories differ most.
pub(super) fn contend(draft: &mut Draft) {
    let stage = Stage::draw(draft);
    let turns = 3 + draft.chance.below(CONTENDED_MAX);
    draft.scenario.duration = Span(0);
    draft.last(10 * turns);
    let (mut now, mut left) = (0, FORESIGHT_MAX);
    for turn in 0..turns {
        if left == 0 {
            now = stage.turn(draft, turn, now);
            continue;
        }
        let mut best: Option<(usize, u64, Draft)> = None;
        for _ in 0..ALTERNATIVES {
            let mut other = draft.branch();
            let end = stage.turn(&mut other, turn, now);
            let (differ, took) = aims::differing(&other.scenario, end);
            left = left.saturating_sub(took);
            if best.as_ref().is_none_or(|(most, ..)| differ > *most) {
                best = Some((differ, end, other));
            }
        }
        if let Some((_, end, other)) = best {
            (now, *draft) = (end, other);
        }
    }
}

/// Generates the faults that make two or three nodes lead in turn, each being cut off before it finishes its work.
struct Stage {
    cast: Vec<Actor>,
    /// The probability of a crash in a turn, in tenths.
    crashes: u64,
}

impl Stage {
    fn draw(draft: &mut Draft) -> Self {
        let cast = (0..2 + draft.chance.below(4) / 3).map(|_| Actor::draw(draft)).collect();
        if draft.chance.below(4) > 0 {
            draft.in_step();
        }
        Self { cast, crashes: [0, 3, 7][draft.chance.below(3) as usize] }
    }

    /// Adds the faults and timeouts for one node's turn at leading, starting at `begin`. Returns the turn's end
    /// time, in µs.
    fn turn(&self, draft: &mut Draft, turn: u64, begin: u64) -> u64 {
        if begin >= draft.length() {
            return begin;
        }
        let mut now = begin;
        let everyone = draft.everyone();
        let place = if draft.one_in(8) { draft.chance.below(8) } else { turn } as usize % self.cast.len();
        let Actor { node: actor, many, .. } = self.cast[place];
        let mut group = if draft.one_in(8) { edge(draft, actor) } else { many };
        group.insert(actor);
        // A node that was cut off may be several epochs behind, so its timer may need to fire more than once.
        for _ in 0..[1, 2, 2, 3][draft.chance.below(4) as usize] {
            draft.time_out(actor, now);
        }
        // Long enough for one round trip.
        let more = draft.chance.below(4) / 3;
        let end = now + draft.quarters(10 + 4 * more, 10 + 4 * more);
        hear(draft, everyone, group, now, end);
        now = draft.round(end);
        if draft.chance.below(10) < self.crashes {
            // Only for a short time, so that the node returns while its unfinished work still matters.
            let back = now + draft.quarters(1, 6);
            let voters: Vec<NodeId> = group.iter().collect();
            let node = draft.pick(&voters).unwrap_or(actor);
            draft.fault(FaultType::crash(node), now, back);
        }
        for _ in 0..draft.chance.below(4) {
            let units = [1, 2, 4, 6][draft.chance.below(4) as usize];
            let end = now + draft.quarters(4 * units, 4 * units);
            let group = self.cast[place].few(draft);
            hear(draft, everyone, group, now, end);
            match draft.chance.below(4) {
                0 => draft.propose(actor, now),
                1 => draft.any_timer(actor, now),
                _ => {}
            }
            now = draft.round(end);
        }
        if draft.chance.below(10) < self.crashes {
            let back = now + draft.quarters(1, 40);
            draft.fault(FaultType::crash(actor), now, back);
        }
        now
    }
}

/// Partitions `group` from the other nodes between `from` and `until`.
fn hear(draft: &mut Draft, everyone: NodeSet, group: NodeSet, from: u64, until: u64) {
    if group != everyone {
        draft.fault(FaultType::Partition { groups: vec![group] }, from, until);
    }
}
