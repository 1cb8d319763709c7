//! Schedules in which two or three nodes take turns being connected to a quorum, and each is cut off before it
//! finishes its work.
//!
//! The next node must recover the unfinished work, which is the subtle part of consensus protocols. In each turn,
//! one of the node's timers fires while it can reach a quorum. Immediately afterwards, it can reach only a few
//! nodes.

use super::rounds::{random_near_quorum, random_quorum};
use super::schedule_builder::ScheduleBuilder;
use super::targeted_faults;
use crate::model::{NodeId, NodeSet, Span};
use crate::sim::FaultKind;

/// The maximum number of leadership turns in a fault schedule. In each turn, a node briefly reaches a quorum and is
/// then cut off.
const LEADERSHIP_TURNS_MAX: u64 = 40;
/// The maximum number of leadership turns, beyond the first two, in a schedule that chooses each turn by simulating
/// alternatives.
const LOOKAHEAD_EXTRA_TURNS_MAX: u64 = 8;
/// The number of random alternatives that are simulated to choose each leadership turn of a fault schedule.
const ALTERNATIVES_PER_TURN: usize = 6;
/// The maximum number of trace records to simulate for lookahead. In an expensive scenario, the later turns get no
/// lookahead.
const LOOKAHEAD_RECORDS_MAX: usize = 300_000;

/// A node that competes for leadership in its turns.
struct Contender {
    node: NodeId,
    /// The nodes that the contender can reach when its turn begins.
    initially_reachable: NodeSet,
    /// The nodes that may stay reachable after the contender loses its quorum.
    remaining_peers: [NodeId; 2],
}

impl Contender {
    fn random(draft: &mut ScheduleBuilder) -> Self {
        let node = draft.random_node();
        let phase = draft.rng.below(draft.quorum_rule.phases() as u64) as usize;
        let initially_reachable =
            if draft.one_in(2) { draft.all_nodes() } else { random_quorum(draft, node, phase).0 };
        Self { node, initially_reachable, remaining_peers: [draft.random_node(), draft.random_node()] }
    }

    /// Returns the contender and a few random nodes that it can still reach after losing its quorum.
    fn random_small_group(&self, draft: &mut ScheduleBuilder) -> NodeSet {
        let [one, other] = self.remaining_peers;
        let company = match draft.rng.below(8) {
            0 | 1 => NodeSet::EMPTY,
            2 | 3 => NodeSet::only(one),
            4 | 5 => NodeSet::only(other),
            6 => NodeSet::only(one).or(NodeSet::only(other)),
            _ => NodeSet::only(draft.random_node()),
        };
        company.or(NodeSet::only(self.node))
    }
}

/// Adds leadership turns to the schedule. In each turn, a node briefly reaches a quorum and is then cut off.
pub(super) fn add_leadership_turns(draft: &mut ScheduleBuilder) {
    let generator = LeadershipTurnGenerator::random(draft);
    let turns =
        if draft.one_in(2) { LEADERSHIP_TURNS_MAX } else { 2 + draft.rng.below(LEADERSHIP_TURNS_MAX) };
    draft.extend_duration(8 * turns);
    let mut now = if draft.one_in(2) { 0 } else { draft.rng.below(draft.duration_us() / 2 + 1) };
    for turn in 0..turns {
        now = generator.add_turn(draft, turn, now);
    }
}

/// Adds turns with lookahead. For each turn, it simulates several alternatives and keeps the one after which the
/// nodes' histories differ most.
pub(super) fn add_turns_with_lookahead(draft: &mut ScheduleBuilder) {
    let generator = LeadershipTurnGenerator::random(draft);
    let turns = 3 + draft.rng.below(LOOKAHEAD_EXTRA_TURNS_MAX);
    draft.scenario.duration = Span(0);
    draft.extend_duration(10 * turns);
    let (mut now, mut left) = (0, LOOKAHEAD_RECORDS_MAX);
    for turn in 0..turns {
        if left == 0 {
            now = generator.add_turn(draft, turn, now);
            continue;
        }
        let mut best: Option<(usize, u64, ScheduleBuilder)> = None;
        for _ in 0..ALTERNATIVES_PER_TURN {
            let mut other = draft.fork();
            let end = generator.add_turn(&mut other, turn, now);
            let (differ, cost) = targeted_faults::count_distinct_histories(&other.scenario, end);
            left = left.saturating_sub(cost);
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
struct LeadershipTurnGenerator {
    contenders: Vec<Contender>,
    /// The probability of a crash in a turn, in tenths.
    crash_chance_tenths: u64,
}

impl LeadershipTurnGenerator {
    fn random(draft: &mut ScheduleBuilder) -> Self {
        let contenders = (0..2 + draft.rng.below(4) / 3).map(|_| Contender::random(draft)).collect();
        if draft.rng.below(4) > 0 {
            draft.use_lockstep_network();
        }
        Self { contenders, crash_chance_tenths: [0, 3, 7][draft.rng.below(3) as usize] }
    }

    /// Adds the faults and timeouts for one node's turn at leading, starting at `begin`. Returns the turn's end
    /// time, in µs.
    fn add_turn(&self, draft: &mut ScheduleBuilder, turn: u64, begin: u64) -> u64 {
        if begin >= draft.duration_us() {
            return begin;
        }
        let mut now = begin;
        let place = if draft.one_in(8) { draft.rng.below(8) } else { turn } as usize % self.contenders.len();
        let Contender { node: actor, initially_reachable, .. } = self.contenders[place];
        let mut group = if draft.one_in(8) { random_near_quorum(draft, actor) } else { initially_reachable };
        group.insert(actor);
        // A node that was cut off may be several epochs behind, so its timer may need to fire more than once.
        for _ in 0..[1, 2, 2, 3][draft.rng.below(4) as usize] {
            draft.fire_visible_timer(actor, now);
        }
        // Long enough for one round trip.
        let more = draft.rng.below(4) / 3;
        let end = now + draft.random_duration_in_quarter_delays(10 + 4 * more, 10 + 4 * more);
        draft.isolate_group(group, now, end);
        now = draft.round_time(end);
        if draft.rng.below(10) < self.crash_chance_tenths {
            // Only for a short time, so that the node returns while its unfinished work still matters.
            let back = now + draft.random_duration_in_quarter_delays(1, 6);
            let voters: Vec<NodeId> = group.iter().collect();
            let node = draft.pick(&voters).unwrap_or(actor);
            draft.add_fault(FaultKind::crash(node), now, back);
        }
        for _ in 0..draft.rng.below(4) {
            let units = [1, 2, 4, 6][draft.rng.below(4) as usize];
            let end = now + draft.random_duration_in_quarter_delays(4 * units, 4 * units);
            let group = self.contenders[place].random_small_group(draft);
            draft.isolate_group(group, now, end);
            match draft.rng.below(4) {
                0 => draft.send_write(actor, now),
                1 => draft.fire_random_timer(actor, now),
                _ => {}
            }
            now = draft.round_time(end);
        }
        if draft.rng.below(10) < self.crash_chance_tenths {
            let back = now + draft.random_duration_in_quarter_delays(1, 40);
            draft.add_fault(FaultKind::crash(actor), now, back);
        }
        now
    }
}
