//! Turns: two or three nodes are connected to a quorum one after the other, and each loses the connection
//! before it has finished.
//!
//! The next node has to deal with what the previous one left unfinished, which is the subtle part of
//! consensus protocols. In a turn, a timer of the node runs out while it is connected to just a quorum; right
//! after that it only reaches a few nodes.

use super::aims;
use super::draft::Draft;
use super::rounds::{edge, quorum};
use crate::model::{NodeId, NodeSet, Span};
use crate::sim::FaultType;

/// The most turns of a schedule.
const TURNS_MAX: u64 = 40;
/// The greatest number of turns, minus two, of a schedule that is drawn with foresight.
const CONTENDED_MAX: u64 = 8;
/// The number of alternatives that are drawn for each of these turns.
const ALTERNATIVES: usize = 6;
/// The most records that are computed for the foresight. In an expensive scenario, fewer turns get it.
const FORESIGHT_MAX: usize = 300_000;

/// A node that takes turns.
struct Actor {
    node: NodeId,
    /// The nodes that are connected to it when its turn begins.
    many: NodeSet,
    /// Nodes that may be connected to it after that.
    company: [NodeId; 2],
}

impl Actor {
    fn draw(draft: &mut Draft) -> Self {
        let node = draft.any_node();
        let phase = draft.chance.below(draft.rule.phases() as u64) as usize;
        let many = if draft.one_in(2) { draft.everyone() } else { quorum(draft, node, phase).0 };
        Self { node, many, company: [draft.any_node(), draft.any_node()] }
    }

    /// The node, with the few that it still reaches after its turn.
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

/// Fills a part of the run with turns.
pub(super) fn play(draft: &mut Draft) {
    let stage = Stage::draw(draft);
    let turns = if draft.one_in(2) { TURNS_MAX } else { 2 + draft.chance.below(TURNS_MAX) };
    draft.last(8 * turns);
    let mut now = if draft.one_in(2) { 0 } else { draft.chance.below(draft.length() / 2 + 1) };
    for turn in 0..turns {
        now = stage.turn(draft, turn, now);
    }
}

/// Turns with foresight: several alternatives are drawn for each, and the one is used after which the nodes'
/// histories differ most.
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

/// The acting nodes, and the frequency of crashes.
struct Stage {
    cast: Vec<Actor>,
    /// The number of turns in ten that have a crash.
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

    /// Adds a turn and returns the time of its end.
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
        // A node that was away may be behind the others by more than one epoch, so its timer may have to run
        // out several times.
        for _ in 0..[1, 2, 2, 3][draft.chance.below(4) as usize] {
            draft.time_out(actor, now);
        }
        // Long enough for a message and its answer.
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

/// Connects only the nodes of a group with each other for a while.
fn hear(draft: &mut Draft, everyone: NodeSet, group: NodeSet, from: u64, until: u64) {
    if group != everyone {
        draft.fault(FaultType::Partition { groups: vec![group] }, from, until);
    }
}
