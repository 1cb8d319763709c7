//! Themed schedules, which cause an unusual event and probe the cluster at that moment.
//!
//! A *theme* tests whether nodes keep their guarantees under pressure, and is built in two steps. First, a run is
//! mutated once: a message arrives late or twice, or a node restarts. Of several such runs, the one with the rarest
//! kind of event is chosen, usually while the leader can reach only a bare quorum. Second, a *probe* is added at
//! that event: the leader is cut off and others try to take over, a node restarts during a request, or a node
//! crashes permanently and its in-flight messages are lost. Clients then send requests to both sides. Half of a
//! theme's *variations* apply a different probe at the same event. The others delay, duplicate or drop something
//! else around that time.

use super::rounds;
use super::schedule_builder::ScheduleBuilder;
use super::trial_run::{EventFrequencies, EventSignature, ObservedMessage, RuleEvent, TrialRunSummary};
use crate::model::{Key, NodeId, NodeSet, Op, Span, Time};
use crate::sim::{Delay, FaultKind, ManualAction, MessageName, RandomStream};
use std::collections::BTreeMap;

/// The number of mutated runs that are examined to find the rare event around which a group of fault schedules is
/// built.
const MUTATIONS_PER_THEME: usize = 4;
/// The largest random factor by which an event's frequency score is multiplied when choosing the rarest event.
const SCORE_NOISE_FACTOR_MAX: u64 = 64;

/// Picks a random item. All kinds are equally likely, however many items they have.
fn pick_uniform_by_kind<T: Copy, K: Ord>(
    draft: &mut ScheduleBuilder,
    all: impl Iterator<Item = T>,
    kind: impl Fn(&T) -> K,
) -> Option<T> {
    let mut kinds: BTreeMap<K, Vec<T>> = BTreeMap::new();
    all.for_each(|one| kinds.entry(kind(&one)).or_default().push(one));
    let which = draft.rng.below(kinds.len() as u64) as usize;
    let of_kind = kinds.into_values().nth(which)?;
    draft.pick(&of_kind)
}

/// A schedule that leads to an unusual event, both without and with a probe (extra faults and requests) at that event.
#[derive(Clone)]
pub(super) struct RareEventSchedule {
    /// The fault schedule that leads to the rare event, without the extra faults and requests that test the cluster
    /// there.
    base_schedule: ScheduleBuilder,
    base_summary: TrialRunSummary,
    rare_event: Option<RuleEvent>,
    /// The fault schedule with extra faults and requests that test the cluster at the rare event.
    probed_schedule: ScheduleBuilder,
    probed_summary: TrialRunSummary,
    /// The times of the rare event and of the faults and manual actions that follow it, in µs.
    probe_times_us: Vec<u64>,
}

impl RareEventSchedule {
    pub(super) fn generate(mut draft: ScheduleBuilder, frequencies: &EventFrequencies) -> Self {
        let (plain, period) = prepare_base_run(&mut draft);
        let period = period.filter(|_| !draft.one_in(8));
        let mut best = pick_event(&mut draft, &plain, period).map(|event| (u64::MAX, event, draft.clone()));
        let twists = if draft.one_in(4) { 0 } else { MUTATIONS_PER_THEME };
        for _ in 0..twists {
            let mut other = draft.fork();
            let Some(event) = pick_event(&mut other, &plain, period) else { continue };
            let when = event.at.0 + other.random_duration_in_quarter_delays(0, 4);
            // Usually mutate a message to or from the same node.
            let near = (!other.one_in(4)).then_some(RuleEvent { peer: event.node, ..event });
            if other.one_in(4) {
                apply_random_mutation(&mut other, &plain, near, when);
            } else {
                deliver_stale_message(&mut other, &plain, near, when);
            }
            let base_summary = TrialRunSummary::from_scenario(&other.scenario);
            if base_summary.has_violation {
                return Self::without_probe(other, base_summary);
            }
            let later = base_summary
                .events
                .iter()
                .copied()
                .filter(|event| event.at.0 >= when && is_in_bare_quorum(period, event));
            if let Some((count, event)) = pick_rare_event(&mut other, later, frequencies)
                && best.as_ref().is_none_or(|best| count < best.0)
            {
                best = Some((count, event, other));
            }
        }
        let Some((_, rare_event, mut base_schedule)) = best else { return Self::without_probe(draft, plain) };
        let base_summary = TrialRunSummary::from_scenario(&base_schedule.scenario);
        base_schedule.truncate_run(rare_event.at.0 + 100 * base_schedule.time_unit_us);
        let mut probed_schedule = base_schedule.fork();
        let probe_times_us = probe_cluster(&mut probed_schedule, &base_summary, rare_event);
        Self {
            probed_summary: TrialRunSummary::from_scenario(&probed_schedule.scenario),
            base_schedule,
            base_summary,
            rare_event: Some(rare_event),
            probed_schedule,
            probe_times_us,
        }
    }

    /// Wraps a fault schedule without adding faults or requests, for a run that has no unusual event or already
    /// violates a property.
    fn without_probe(draft: ScheduleBuilder, base_summary: TrialRunSummary) -> Self {
        Self {
            base_schedule: draft.clone(),
            probed_summary: base_summary.clone(),
            base_summary,
            rare_event: None,
            probed_schedule: draft,
            probe_times_us: Vec::new(),
        }
    }

    /// Generates a fault schedule around the rare event. Odd-numbered variations add new faults and requests at
    /// that event. The others mutate the existing schedule, usually just after one of its added actions.
    pub(super) fn generate_variation(&self, variation: u64, rng: RandomStream) -> ScheduleBuilder {
        let is_new = self.rare_event.filter(|_| variation % 2 == 1);
        let mut draft =
            if is_new.is_some() { self.base_schedule.clone() } else { self.probed_schedule.clone() };
        draft.rng = rng;
        if let Some(rare_event) = is_new {
            probe_cluster(&mut draft, &self.base_summary, rare_event);
        } else if variation > 0 {
            for _ in 0..1 + draft.rng.below(4) / 3 {
                let Some(mark) = draft.pick(&self.probe_times_us) else { break };
                let when = mark + draft.random_duration_in_quarter_delays(0, 8);
                let near = self.rare_event.filter(|_| draft.one_in(2));
                apply_random_mutation(&mut draft, &self.probed_summary, near, when);
            }
        }
        draft
    }
}

/// Adds faults and requests that test the cluster at the given event, and returns their times.
fn probe_cluster(draft: &mut ScheduleBuilder, trial: &TrialRunSummary, rare_event: RuleEvent) -> Vec<u64> {
    match draft.rng.below(8) {
        0..4 => depose_leader(draft, trial, rare_event),
        4..6 => restart_during_event(draft, trial, rare_event),
        6 => {
            let from = rare_event.at.0 + draft.random_duration_in_quarter_delays(0, 4);
            let node = if draft.one_in(2) { rare_event.node } else { draft.random_node() };
            crash(draft, trial, node, (from, u64::MAX));
            send_random_requests(draft, trial, from);
        }
        _ => send_random_requests(draft, trial, rare_event.at.0),
    }
    let actions = draft.scenario.manual_actions.iter().filter_map(ManualAction::at);
    let faults = draft.scenario.faults.iter().map(|fault| fault.from);
    actions
        .chain(faults)
        .map(|at| at.0)
        .filter(|at| *at >= rare_event.at.0)
        .chain([rare_event.at.0; 4])
        .collect()
}

/// A period in which the leader can reach only a bare quorum, so that progress depends on each of its nodes.
#[derive(Clone, Copy)]
pub(super) struct BareQuorumPeriod {
    /// The start of the period, by which time the nodes outside the quorum have been cut off from the leader for a
    /// while.
    from: Time,
    until: Time,
    quorum: NodeSet,
}

/// Returns whether an event happens on a member of the bare quorum during the period, or `true` if there is no period.
fn is_in_bare_quorum(period: Option<BareQuorumPeriod>, event: &RuleEvent) -> bool {
    period.is_none_or(|BareQuorumPeriod { from, until, quorum }| {
        (from..until).contains(&event.at) && quorum.contains(event.node)
    })
}

/// Picks a random event. It prefers events in which a node rejects a message, because that is where guarantees are
/// enforced.
fn pick_event(
    draft: &mut ScheduleBuilder,
    trial: &TrialRunSummary,
    period: Option<BareQuorumPeriod>,
) -> Option<RuleEvent> {
    let there = || trial.events.iter().copied().filter(|event| is_in_bare_quorum(period, event));
    let refused = draft.one_in(2) && there().any(|event| event.was_rejected);
    pick_uniform_by_kind(draft, there().filter(|event| event.was_rejected || !refused), |event| {
        event.signature
    })
}

/// Picks a random event, preferring rare kinds. Also returns its score, which is lower for rarer events.
fn pick_rare_event(
    draft: &mut ScheduleBuilder,
    events: impl Iterator<Item = RuleEvent>,
    frequencies: &EventFrequencies,
) -> Option<(u64, RuleEvent)> {
    let mut kinds: BTreeMap<EventSignature, Vec<RuleEvent>> = BTreeMap::new();
    events.for_each(|event| kinds.entry(event.signature).or_default().push(event));
    let drawn = kinds.keys().map(|signature| {
        let count = u64::from(frequencies.count(*signature));
        ((count * count + 1) * (1 + draft.rng.below(SCORE_NOISE_FACTOR_MAX)), *signature)
    });
    let (count, signature) = drawn.min()?;
    let event = kinds.remove(&signature).and_then(|events| draft.pick(&events))?;
    Some((count, event))
}

/// Makes an earlier message arrive late or twice, at time `when`. It prefers messages sent before the current
/// leader took over.
fn deliver_stale_message(
    draft: &mut ScheduleBuilder,
    trial: &TrialRunSummary,
    near: Option<RuleEvent>,
    when: u64,
) {
    let since = trial.leader_at(Time(when)).filter(|_| draft.one_in(2)).map_or(when, |(since, _)| since.0);
    let is_near = |sent: &ObservedMessage| {
        let MessageName { from, to, .. } = sent.message;
        near.is_none_or(|RuleEvent { node, peer, .. }| {
            (from == node || to == node) && (node == peer || from == peer || to == peer)
        })
    };
    let before =
        trial.messages.iter().copied().filter(|sent| sent.arrives_at.0 < when && sent.sent_at.0 <= since);
    let Some(sent) = pick_uniform_by_kind(draft, before.filter(is_near), |sent| sent.type_code) else {
        return;
    };
    for sent in expand_to_broadcast(draft, trial, sent) {
        delay_or_duplicate(draft, sent, when);
    }
}

/// Applies one random mutation at time `when`. If `near` is given, the mutation usually affects the nodes of that
/// event.
fn apply_random_mutation(
    draft: &mut ScheduleBuilder,
    trial: &TrialRunSummary,
    near: Option<RuleEvent>,
    when: u64,
) {
    let node = near.map_or(draft.random_node(), |event| event.node);
    match draft.rng.below(12) {
        0..6 => deliver_stale_message(draft, trial, near, when),
        6 => {
            let after = trial.messages.iter().copied().filter(|sent| sent.sent_at.0 >= when).take(100);
            let Some(sent) = pick_uniform_by_kind(draft, after, |sent| sent.type_code) else { return };
            for sent in expand_to_broadcast(draft, trial, sent) {
                // Some delays are longer than any scenario.
                let at = Time(sent.arrives_at.0.min(draft.duration_us()));
                draft.add_manual_action(ManualAction::Drop { message: sent.message.into(), at });
            }
        }
        7 | 8 => {
            let until = when + draft.random_duration_in_quarter_delays(1, 24);
            crash(draft, trial, node, (when, until));
        }
        9 => draft.start_election(node, when),
        10 => {
            let (alone, extra) =
                (NodeSet::only(node), Delay::Constant(draft.random_duration_in_quarter_delays(8, 80)));
            let until = when + draft.random_duration_in_quarter_delays(4, 24);
            draft.add_fault(FaultKind::Slow { from: draft.all_nodes(), to: alone, extra }, when, until);
        }
        _ => {
            let op = draft.random_operation(Key(0), trial);
            draft.send_request(node, op, when);
        }
    }
}

/// Stops a node for a while. In half of the cases its messages in flight are lost, as if it had crashed
/// between writing to disk and sending.
fn crash(draft: &mut ScheduleBuilder, trial: &TrialRunSummary, node: NodeId, (from, until): (u64, u64)) {
    draft.add_fault(FaultKind::crash(node), from, until);
    if draft.one_in(2) {
        let is_lost = |sent: &&ObservedMessage| {
            sent.message.from == node && (sent.sent_at.0..sent.arrives_at.0).contains(&draft.round_time(from))
        };
        let lost: Vec<ObservedMessage> = trial.messages.iter().filter(is_lost).copied().collect();
        for ObservedMessage { message, .. } in lost {
            draft.add_manual_action(ManualAction::Drop {
                message: message.into(),
                at: Time(draft.round_time(from)),
            });
        }
    }
}

/// Returns `sent`, usually with the other messages of the same broadcast (same sender, type and time).
fn expand_to_broadcast(
    draft: &mut ScheduleBuilder,
    trial: &TrialRunSummary,
    sent: ObservedMessage,
) -> Vec<ObservedMessage> {
    if draft.one_in(3) {
        return vec![sent];
    }
    let what = |sent: &ObservedMessage| (sent.message.from, sent.sent_at, sent.type_code);
    trial.messages.iter().filter(|other| what(other) == what(&sent)).copied().collect()
}

fn delay_or_duplicate(draft: &mut ScheduleBuilder, sent: ObservedMessage, when: u64) {
    let (when, message) = (draft.round_time(when), sent.message.into());
    if when <= sent.arrives_at.0 || when >= draft.duration_us() {
        return;
    }
    let action = if draft.one_in(3) {
        ManualAction::Duplicate { message, by: Span(when - sent.arrives_at.0) }
    } else {
        ManualAction::Deliver { message, at: Time(when) }
    };
    draft.add_manual_action(action);
}

/// Summarises a run with one random mutation, to learn which events are common.
pub(super) fn sample_baseline_run(draft: &mut ScheduleBuilder) -> TrialRunSummary {
    let (plain, period) = prepare_base_run(draft);
    let Some(event) = pick_event(draft, &plain, period) else { return plain };
    apply_random_mutation(draft, &plain, None, event.at.0);
    TrialRunSummary::from_scenario(&draft.scenario)
}

/// Randomises the run in which to look for a rare event. Returns its summary, and any period in which the leader
/// can reach only a bare quorum.
pub(super) fn prepare_base_run(draft: &mut ScheduleBuilder) -> (TrialRunSummary, Option<BareQuorumPeriod>) {
    draft.reseed();
    draft.randomize_clients();
    if draft.rng.below(4) > 0 {
        draft.use_lockstep_network();
    } else {
        draft.randomize_network();
    }
    if draft.one_in(2) {
        draft.scenario.faults.clear();
    }
    if draft.one_in(6) {
        send_request_burst(draft);
    }
    if draft.one_in(3) {
        // Replace the clients with individually placed requests.
        draft.scenario.clients.clear();
        for _ in 0..draft.rng.below(3) {
            let (node, at) = (draft.random_node(), draft.random_duration_in_quarter_delays(0, 60));
            let op = draft.random_operation(Key(0), &TrialRunSummary::default());
            draft.send_request(node, op, at);
        }
    }
    // Some nodes have already tried to lead.
    for _ in 0..draft.rng.below(4) {
        let (node, at) = (draft.random_node(), draft.random_duration_in_quarter_delays(0, 24));
        draft.start_election(node, at);
    }
    let trial = TrialRunSummary::from_scenario(&draft.scenario);
    if draft.one_in(3) {
        return (trial, None);
    }
    let period = restrict_to_bare_quorum(draft, &trial);
    (TrialRunSummary::from_scenario(&draft.scenario), period)
}

/// Sends a node a burst of requests without waiting for replies.
fn send_request_burst(draft: &mut ScheduleBuilder) {
    let (node, keys) = (draft.random_node(), 1 + draft.rng.below(8));
    let (mut now, pace) =
        (draft.rng.below(draft.duration_us() / 2 + 1), draft.random_duration_in_quarter_delays(2, 16));
    for _ in 0..4 + draft.rng.below(40) {
        let (key, value) = (Key(draft.rng.below(keys) as u8), draft.new_value());
        let op = if draft.one_in(8) { Op::Read { key } } else { Op::Write { key, value } };
        draft.send_request(node, op, now);
        now += pace / 2 + draft.rng.below(pace + 1);
    }
}

/// Cuts the leader off from all but a bare quorum for a long period.
fn restrict_to_bare_quorum(draft: &mut ScheduleBuilder, trial: &TrialRunSummary) -> Option<BareQuorumPeriod> {
    let RuleEvent { at, node, .. } =
        pick_uniform_by_kind(draft, trial.events.iter().copied(), |event| event.signature)?;
    let leader = trial.leader_at(at).map_or(node, |(_, leader)| leader);
    let least =
        (0..draft.quorum_rule.phases()).min_by_key(|phase| draft.quorum_rule.threshold(*phase)).unwrap_or(0);
    let any = draft.rng.below(draft.quorum_rule.phases() as u64) as usize;
    let phase = if draft.one_in(4) { any } else { least };
    let quorum = rounds::random_quorum(draft, leader, phase).0;
    let (alone, rest) = (NodeSet::only(leader), draft.all_nodes().minus(quorum));
    let lasts = draft.random_duration_in_quarter_delays(80, 320);
    let (until, before) = (at.0 + lasts, draft.scenario.faults.len());
    draft.add_fault(FaultKind::Cut { from: alone, to: rest }, at.0, until);
    draft.add_fault(FaultKind::Cut { from: rest, to: alone }, at.0, until);
    let period = BareQuorumPeriod { from: Time(at.0 + lasts / 2), until: Time(until), quorum };
    (draft.scenario.faults.len() > before).then_some(period)
}

/// Cuts off the leader or delays all messages to it. Other nodes then start elections in turn, and clients send
/// requests to both sides.
fn depose_leader(draft: &mut ScheduleBuilder, trial: &TrialRunSummary, rare_event: RuleEvent) {
    let RuleEvent { at, node, peer, .. } = rare_event;
    let old = trial.leader_at(at).filter(|_| !draft.one_in(8)).map_or(node, |(_, leader)| leader);
    let (alone, everyone, unit, key) = (NodeSet::only(old), draft.all_nodes(), draft.time_unit_us, Key(0));
    let from = at.0 + draft.random_duration_in_quarter_delays(0, 6);
    if draft.one_in(2) {
        let op = draft.random_operation(key, trial);
        draft.send_request(old, op, from.saturating_sub(unit / 2));
    }
    let until = from + draft.random_duration_in_quarter_delays(60, 160);
    if draft.one_in(2) {
        draft.add_fault(FaultKind::Partition { groups: vec![alone] }, from, until);
    } else {
        let extra = Delay::Constant(draft.random_duration_in_quarter_delays(16, 80));
        draft.add_fault(FaultKind::Slow { from: everyone, to: alone, extra }, from, until);
    }
    let mut now = at.0 + draft.random_duration_in_quarter_delays(1, 8);
    for _ in 0..[1, 1, 2, 3][draft.rng.below(4) as usize] {
        let any = draft.random_node();
        let other = draft.pick(&[node, peer, any]).filter(|other| *other != old).unwrap_or(any);
        draft.start_election(other, now);
        let value = draft.new_value();
        draft.send_request(other, Op::Write { key, value }, now + unit * 5 / 2);
        now += draft.random_duration_in_quarter_delays(10, 14);
    }
    let (mut now, pace) = (from + 3 * unit, draft.random_duration_in_quarter_delays(3, 8));
    for _ in 0..8 {
        draft.send_request(old, Op::Read { key }, now);
        now += pace;
    }
}

/// Restarts a node in the middle of an event, and then sends it another request.
fn restart_during_event(draft: &mut ScheduleBuilder, trial: &TrialRunSummary, rare_event: RuleEvent) {
    let down = rare_event.at.0 + draft.random_duration_in_quarter_delays(0, 2) / 2;
    let back = down + draft.random_duration_in_quarter_delays(1, 6);
    crash(draft, trial, rare_event.node, (down, back));
    for wait in 0..1 + draft.rng.below(2) {
        let op = draft.random_operation(Key(0), trial);
        draft.send_request(rare_event.node, op, back + wait * draft.time_unit_us);
    }
    send_random_requests(draft, trial, back);
}

/// Sends a few random requests to random nodes, and some reads over a longer period.
fn send_random_requests(draft: &mut ScheduleBuilder, trial: &TrialRunSummary, from: u64) {
    for _ in 0..3 {
        let (node, at) = (draft.random_node(), from + draft.random_duration_in_quarter_delays(0, 120));
        let op = draft.random_operation(Key(0), trial);
        draft.send_request(node, op, at);
    }
    for _ in 0..4 {
        let (node, at) = (draft.random_node(), from + draft.random_duration_in_quarter_delays(8, 360));
        draft.send_request(node, Op::Read { key: Key(0) }, at);
    }
}
