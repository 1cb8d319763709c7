//! Schedules with Byzantine nodes. They use two techniques: placing each Byzantine node and its twin on opposite
//! sides of a partition, permanently or for one round, and altering some of their messages and replies.
//!
//! The first technique is from Bano et al., *Twins: BFT Systems Made Robust* (2020), and the second from Winter et
//! al., *Randomized Testing of Byzantine Fault Tolerant Algorithms* (2023).

use super::schedule_builder::{DURATION_US_MAX, ScheduleBuilder};
use super::trial_run::{ObservedMessage, TrialRunSummary};
use crate::model::{Forgery, Key, Lie, NodeId, NodeSet, Op, Span};
use crate::scenario::LIES_MAX;
use crate::sim::{ClientPlan, FaultKind};

/// One in this many schedules uses a permanent partition that is computed from the weights.
const SPLIT_BRAIN_ONE_IN: u64 = 16;
/// The maximum number of successive network partitions in a Byzantine fault schedule. Known attacks need fewer.
const ROUNDS_MAX: u64 = 12;

/// Generates the schedule with the given number.
pub(super) fn generate(draft: &mut ScheduleBuilder, number: u64) {
    let byzantine_nodes: NodeSet = draft.scenario.twins.iter().copied().collect();
    let is_split = number.is_multiple_of(SPLIT_BRAIN_ONE_IN) && draft.scenario.quorums.is_none();
    if let Some(sides) = draft.scenario.fork_sides(byzantine_nodes).filter(|_| is_split) {
        return add_split_brain(draft, sides, number > 0);
    }
    draft.reseed();
    if draft.one_in(2) {
        draft.scenario.faults.clear();
        draft.scenario.manual_actions.clear();
        draft.scenario.lies.clear();
    }
    if draft.one_in(3) {
        draft.randomize_network()
    } else {
        draft.use_lockstep_network()
    }
    draft.randomize_clients();
    if draft.one_in(2) {
        for _ in 0..1 + draft.rng.below(3) {
            let (node, at) = (draft.random_node(), draft.random_duration_in_quarter_delays(0, 40));
            draft.send_write(node, at);
        }
    }
    if !draft.one_in(6) {
        add_partition_rounds(draft);
    }
    if draft.one_in(2) {
        forge_messages(draft);
    }
    if draft.one_in(6) {
        mislead_clients(draft);
    }
    if draft.one_in(8) && !byzantine_nodes.is_empty() {
        // Isolate the Byzantine nodes permanently, so that the others must continue without them.
        let (groups, from) =
            (vec![draft.quorum_rule.liars()], draft.random_duration_in_quarter_delays(0, 160));
        draft.add_fault(FaultKind::Partition { groups }, from, u64::MAX);
    }
}

/// Permanently partitions the cluster into two sides, each of which forms a quorum with the Byzantine nodes and has
/// its own client.
fn add_split_brain(draft: &mut ScheduleBuilder, [mut one, mut other]: [NodeSet; 2], is_varied: bool) {
    let scenario = &mut draft.scenario;
    scenario.faults.clear();
    (scenario.manual_actions, scenario.lies, scenario.changes) = Default::default();
    scenario.duration = Span(DURATION_US_MAX);
    let client = |side: NodeSet| ClientPlan {
        limit: Some(1),
        target: side.iter().next(),
        local: true,
        ..ClientPlan::default()
    };
    scenario.clients = vec![client(one), client(other)];
    draft.use_lockstep_network();
    if is_varied {
        draft.reseed();
    }
    for (mut node, mut twin) in draft.quorum_rule.clone().twins() {
        if is_varied && draft.one_in(2) {
            std::mem::swap(&mut node, &mut twin);
        }
        one.insert(node);
        other.insert(twin);
    }
    draft.add_fault(FaultKind::Partition { groups: vec![one, other] }, 0, u64::MAX);
}

/// Adds a few rounds, each with a new random partition. The first round starts when a message is sent.
fn add_partition_rounds(draft: &mut ScheduleBuilder) {
    let trial = TrialRunSummary::from_scenario(&draft.scenario);
    let early = &trial.messages[..trial.messages.len().min(if draft.one_in(2) { 60 } else { 2_000 })];
    let mut now = draft.pick(early).map_or(0, |sent| sent.sent_at.0);
    for _ in 0..1 + draft.rng.below(ROUNDS_MAX) {
        // A round lasts either one or two message delays, or long enough for some timeouts to expire.
        let end = now
            + if draft.one_in(2) {
                draft.random_duration_in_quarter_delays(3, 8)
            } else {
                draft.random_duration_in_quarter_delays(20, 160)
            };
        let (side, everyone) = (random_partition_side(draft), draft.all_nodes());
        let (rest, alone) = (everyone.minus(side), NodeSet::only(draft.random_node()));
        let kind = match draft.rng.below(8) {
            0 => FaultKind::Cut { from: everyone, to: side },
            1 => FaultKind::Cut { from: side, to: rest },
            2 => FaultKind::Cut { from: everyone, to: everyone.minus(alone) },
            3 => FaultKind::Partition { groups: vec![alone] },
            _ => FaultKind::Partition { groups: vec![side] },
        };
        if !side.is_empty() && !rest.is_empty() {
            draft.add_fault(kind, now, end);
        }
        now = end;
    }
}

/// Picks about half of the nodes, usually including exactly one instance of each Byzantine node.
fn random_partition_side(draft: &mut ScheduleBuilder) -> NodeSet {
    let mut side: NodeSet = NodeId::all(draft.node_count()).filter(|_| draft.one_in(2)).collect();
    for (node, twin) in draft.quorum_rule.clone().twins() {
        if side.contains(node) == side.contains(twin) && !draft.one_in(4) && !side.remove(twin) {
            side.insert(twin);
        }
    }
    side
}

/// Makes one Byzantine node alter all its messages to some nodes in the same way, for a short period.
fn forge_messages(draft: &mut ScheduleBuilder) {
    let (trial, spec) = (TrialRunSummary::from_scenario(&draft.scenario), draft.scenario.spec());
    let lie = |sent: &ObservedMessage, how| {
        let (name, kind) = (sent.message, spec.messages[usize::from(sent.type_code)].name);
        (!name.copy).then_some(Lie::Message { from: name.from, to: name.to, kind, nth: name.nth, how })
    };
    let can_forge =
        |sent: &&ObservedMessage| lie(sent, Forgery::Value).is_some_and(|lie| draft.scenario.can_tell(lie));
    let own: Vec<ObservedMessage> = trial.messages.iter().filter(can_forge).copied().collect();
    let Some(first) = draft.pick(&own) else { return };
    let (victims, until) = (
        random_partition_side(draft).or(NodeSet::only(first.message.to)),
        first.sent_at.0 + draft.random_duration_in_quarter_delays(0, 16),
    );
    let how = draft
        .pick(&[Forgery::Value, Forgery::Value, Forgery::Later, Forgery::Earlier])
        .unwrap_or(Forgery::Value);
    let is_changed = |sent: &&ObservedMessage| {
        sent.message.from == first.message.from
            && victims.contains(sent.message.to)
            && (first.sent_at.0..=until).contains(&sent.sent_at.0)
    };
    let lies = &mut draft.scenario.lies;
    lies.extend(own.iter().filter(is_changed).filter_map(|sent| lie(sent, how)));
    lies.truncate(LIES_MAX);
}

/// Makes a Byzantine node return false read results, and sends it a few reads.
fn mislead_clients(draft: &mut ScheduleBuilder) {
    let byzantine_nodes: Vec<NodeId> = draft.quorum_rule.liars().iter().collect();
    let Some(from) = draft.pick(&byzantine_nodes).filter(|_| draft.scenario.lies.len() < LIES_MAX) else {
        return;
    };
    draft.scenario.lies.push(Lie::Answers { from });
    for _ in 0..3 {
        let at = draft.rng.below(draft.duration_us());
        draft.send_request(from, Op::Read { key: Key(0) }, at);
    }
}
