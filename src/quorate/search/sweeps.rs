//! Sweeps enumerate the possible mutations of a run systematically.
//!
//! Unlike random and themed schedules, a sweep is exhaustive. It lists a run's messages and turning points (the
//! times at which a node does non-routine work), and numbers three kinds of mutation. First, each message arrives
//! late or a second time, just before or after each later turning point. Second, each node crashes just after
//! sending and those messages are lost, so that no other node knows what it wrote to disk. Third, each node crashes
//! at each turning point.
//!
//! Two mutations are of the same kind if they affect the same message type or node in the same way, at turning
//! points with the same kind of event. The kinds are tried in round-robin order. Pairs of mutations come last.

use super::schedule_builder::ScheduleBuilder;
use super::trial_run::{EventSignature, ObservedMessage, TrialRunSummary};
use crate::model::{NodeId, Span, Time};
use crate::sim::{FaultKind, ManualAction, RandomSource, RandomStream};
use std::collections::{BTreeMap, BTreeSet};

/// The possible downtimes of a crashed node, in quarters of the typical message delay. `None` means that it never
/// restarts.
const DOWNTIME_CHOICES: [Option<u64>; 3] = [Some(2), Some(40), None];
/// The number of ways to redeliver a message around a non-routine protocol event: late or a second time, before or
/// after the event.
const DELIVERY_VARIANT_COUNT: u64 = 4;
/// The number of ways to crash a node around a non-routine protocol event: before or after the event, with each of
/// the [`DOWNTIME_CHOICES`].
const CRASH_VARIANT_COUNT: u64 = 2 * DOWNTIME_CHOICES.len() as u64;

#[derive(Clone, Copy)]
enum MutationKind {
    /// A message of type `code` arrives late or a second time, just before or after a protocol event of the kind
    /// `signature`.
    LateDelivery { code: u8, signature: EventSignature },
    /// The node crashes, and the messages that it has just sent are lost. `code` is the type of the first of these
    /// messages.
    CrashLosingMessages { node: NodeId, code: u8 },
    /// The node crashes just before or after a protocol event of the kind `signature`.
    CrashAtEvent { node: NodeId, signature: EventSignature },
}

/// A base run and an index of its possible mutations.
#[derive(Clone)]
pub(super) struct MutationSweep {
    base: ScheduleBuilder,
    /// The messages by type, in the order of arrival.
    messages: BTreeMap<u8, Vec<ObservedMessage>>,
    /// The times of the run's non-routine protocol events, by kind of event. Each time occurs only once.
    event_times: BTreeMap<EventSignature, Vec<Time>>,
    /// The times at which a node sends something, by node and type of the first message.
    send_times: BTreeMap<(NodeId, u8), Vec<Time>>,
    /// The number of mutations of each kind, in ascending order.
    mutation_counts: Vec<(u64, MutationKind)>,
    /// Rotates the order in which the kinds of mutation are tried, so that different seeds begin with different kinds.
    seed: u64,
}

impl MutationSweep {
    pub(super) fn new(base: ScheduleBuilder, trial: &TrialRunSummary, seed: u64) -> Self {
        let mut messages: BTreeMap<u8, Vec<ObservedMessage>> = BTreeMap::new();
        let mut send_times: BTreeMap<(NodeId, u8), Vec<Time>> = BTreeMap::new();
        let mut sent_at = BTreeSet::new();
        for sent in &trial.messages {
            messages.entry(sent.type_code).or_default().push(*sent);
            if sent_at.insert((sent.sent_at, sent.message.from)) {
                send_times.entry((sent.message.from, sent.type_code)).or_default().push(sent.sent_at);
            }
        }
        messages.values_mut().for_each(|same_type| same_type.sort_by_key(|sent| sent.arrives_at));
        let mut sweep = Self {
            event_times: group_event_times(trial),
            base,
            messages,
            send_times,
            mutation_counts: Vec::new(),
            seed,
        };
        sweep.mutation_counts = sweep.count_mutations_by_kind();
        sweep
    }

    fn count_mutations_by_kind(&self) -> Vec<(u64, MutationKind)> {
        let mut kinds = Vec::new();
        for (signature, turns) in &self.event_times {
            for (code, same_type) in &self.messages {
                let pairs: u64 =
                    same_type.iter().map(|sent| times_after(turns, sent.arrives_at).len() as u64).sum();
                kinds.push((
                    pairs * DELIVERY_VARIANT_COUNT,
                    MutationKind::LateDelivery { code: *code, signature: *signature },
                ));
            }
            let stops = turns.len() as u64 * CRASH_VARIANT_COUNT;
            kinds.extend(
                self.base
                    .all_nodes()
                    .iter()
                    .map(|node| (stops, MutationKind::CrashAtEvent { node, signature: *signature })),
            );
        }
        for ((node, code), moments) in &self.send_times {
            kinds.push((
                moments.len() as u64 * DOWNTIME_CHOICES.len() as u64,
                MutationKind::CrashLosingMessages { node: *node, code: *code },
            ));
        }
        kinds.retain(|(count, _)| *count > 0);
        kinds.sort_by_key(|(count, _)| *count);
        kinds
    }

    /// Returns the number of single mutations.
    fn total_mutations(&self) -> u64 {
        self.mutation_counts.iter().map(|(count, _)| count).sum()
    }

    /// Returns the schedule with the given number. Single mutations come first, then pairs, then the base run with
    /// other seeds.
    pub(super) fn nth(&self, number: u64) -> ScheduleBuilder {
        let (mut draft, total) = (self.base.clone(), self.total_mutations());
        let Some(pair) = number.checked_sub(total) else {
            self.apply_mutation(&mut draft, number);
            return draft;
        };
        // The pairs are (1, 0), (2, 0), (2, 1), (3, 0), …
        let first = ((8 * u128::from(pair) + 1).isqrt() as u64).div_ceil(2);
        if first < total {
            self.apply_mutation(&mut draft, first);
            self.apply_mutation(&mut draft, pair - first * (first - 1) / 2);
        } else {
            draft.rng = RandomStream::of(number, RandomSource::Search, 10, 0);
            draft.reseed();
        }
        draft
    }

    /// Applies the mutation with the given number.
    fn apply_mutation(&self, draft: &mut ScheduleBuilder, number: u64) {
        let (mut left, mut before) = (number, 0);
        for (index, (count, _)) in self.mutation_counts.iter().enumerate() {
            // This kind and all later kinds have more than `before` mutations, so they are interleaved.
            let width = (self.mutation_counts.len() - index) as u64;
            if left < (count - before) * width {
                let which = index + permute_index((left % width + self.seed % width) % width, width) as usize;
                let (count, kind) = self.mutation_counts[which];
                self.apply_mutation_of_kind(
                    draft,
                    kind,
                    permute_index((before + left / width + which as u64) % count, count),
                );
                return;
            }
            left -= (count - before) * width;
            before = *count;
        }
    }

    /// Applies the `index`-th mutation of `kind`.
    fn apply_mutation_of_kind(&self, draft: &mut ScheduleBuilder, kind: MutationKind, index: u64) {
        match kind {
            MutationKind::LateDelivery { code, signature } => {
                let (variant, mut pair) = (index % DELIVERY_VARIANT_COUNT, index / DELIVERY_VARIANT_COUNT);
                for sent in &self.messages[&code] {
                    let turns = times_after(&self.event_times[&signature], sent.arrives_at);
                    if let Some(turn) = turns.get(pair as usize) {
                        return deliver_late(
                            draft,
                            sent,
                            adjacent_time(*turn, variant % 2 == 1),
                            variant / 2 == 1,
                        );
                    }
                    pair -= turns.len() as u64;
                }
            }
            MutationKind::CrashLosingMessages { node, code } => {
                let moments = &self.send_times[&(node, code)];
                let at = moments[index as usize % moments.len()];
                let unsaid = self.messages.values().flatten();
                for sent in unsaid.filter(|sent| sent.message.from == node && sent.sent_at == at) {
                    draft.add_manual_action(ManualAction::Drop {
                        message: sent.message.into(),
                        at: adjacent_time(at, true),
                    });
                }
                crash_node(
                    draft,
                    node,
                    adjacent_time(at, true),
                    DOWNTIME_CHOICES[index as usize / moments.len()],
                );
            }
            MutationKind::CrashAtEvent { node, signature } => {
                let (variant, turn) = (index % CRASH_VARIANT_COUNT, index / CRASH_VARIANT_COUNT);
                let at = adjacent_time(self.event_times[&signature][turn as usize], variant % 2 == 1);
                crash_node(draft, node, at, DOWNTIME_CHOICES[variant as usize / 2]);
            }
        }
    }
}

/// Groups the times of a run's non-routine protocol events by kind of event. Simultaneous events count only towards
/// the rarest kind.
fn group_event_times(trial: &TrialRunSummary) -> BTreeMap<EventSignature, Vec<Time>> {
    let mut frequencies: BTreeMap<EventSignature, usize> = BTreeMap::new();
    trial.events.iter().for_each(|turn| *frequencies.entry(turn.signature).or_default() += 1);
    let mut moments: BTreeMap<Time, EventSignature> = BTreeMap::new();
    for turn in &trial.events {
        let signature = moments.entry(turn.at).or_insert(turn.signature);
        if frequencies[&turn.signature] < frequencies[signature] {
            *signature = turn.signature;
        }
    }
    let mut turns: BTreeMap<EventSignature, Vec<Time>> = BTreeMap::new();
    moments.into_iter().for_each(|(at, signature)| turns.entry(signature).or_default().push(at));
    turns
}

/// The times after `than`.
fn times_after(moments: &[Time], than: Time) -> &[Time] {
    &moments[moments.partition_point(|at| *at <= than)..]
}

/// The time just before or just after `at`.
const fn adjacent_time(at: Time, after: bool) -> Time {
    if after { Time(at.0 + 1) } else { Time(at.0.saturating_sub(1)) }
}

/// Delivers a message at `at`, either instead of or (if `twice`) in addition to its original delivery.
fn deliver_late(draft: &mut ScheduleBuilder, sent: &ObservedMessage, at: Time, twice: bool) {
    let message = sent.message.into();
    draft.add_manual_action(if twice {
        ManualAction::Duplicate { message, by: Span(at.0.saturating_sub(sent.arrives_at.0)) }
    } else {
        ManualAction::Deliver { message, at }
    });
}

/// Crashes a node for `downtime` quarters of the typical message delay, or permanently if `downtime` is `None`.
fn crash_node(draft: &mut ScheduleBuilder, node: NodeId, from: Time, downtime: Option<u64>) {
    let until = downtime.map_or(u64::MAX, |quarters| from.0 + (draft.time_unit_us * quarters / 4).max(1));
    draft.add_unrounded_fault(FaultKind::crash(node), from.0, until);
}

/// Permutes the numbers below `count` so that neighbours end up far apart.
fn permute_index(index: u64, count: u64) -> u64 {
    let gcd = |mut a: u64, mut b: u64| {
        while b > 0 {
            (a, b) = (b, a % b);
        }
        a
    };
    let step = (count * 5 / 8..).find(|step| gcd(*step, count) == 1).unwrap_or(1);
    (u128::from(index) * u128::from(step) % u128::from(count.max(1))) as u64
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scenario::find;
    use crate::search::Schedules;
    use crate::sim::MessageSelector;

    fn sweep(id: &str) -> (MutationSweep, TrialRunSummary) {
        let mut scenario = find(id).expect("a scenario").clone();
        scenario.duration = Span::ms(200);
        let schedules = Schedules::new(&scenario, 0);
        (schedules.base_sweep().clone(), TrialRunSummary::from_scenario(&scenario.without_annotations()))
    }

    #[test]
    fn places_are_spread_and_none_is_left_out() {
        for count in 1..200 {
            let all: BTreeSet<u64> = (0..count).map(|index| permute_index(index, count)).collect();
            assert_eq!(all, (0..count).collect());
        }
    }

    #[test]
    fn every_change_is_made_once() {
        for id in ["paxos/two-proposers", "vote/weights-decide"] {
            let (sweep, _) = sweep(id);
            let mut seen = BTreeSet::new();
            // This includes some of the pairs.
            for number in 0..sweep.total_mutations() + 1_000 {
                let ScheduleBuilder { scenario, .. } = sweep.nth(number);
                let all = format!("{:?} {:?}", scenario.faults, scenario.manual_actions);
                assert!(seen.insert(all), "{id}: {number} has been there");
            }
        }
    }

    #[test]
    fn every_message_arrives_late_and_twice_at_every_later_turning_point() {
        let (sweep, trial) = sweep("paxos/two-proposers");
        let before = sweep.base.scenario.manual_actions.len();
        let mut made = BTreeSet::new();
        for number in 0..sweep.total_mutations() {
            match sweep.nth(number).scenario.manual_actions[before..] {
                [ManualAction::Deliver { message: MessageSelector::Named(message), at }] => {
                    made.insert((message, at, false));
                }
                [ManualAction::Duplicate { message: MessageSelector::Named(message), by }] => {
                    let sent =
                        trial.messages.iter().find(|sent| sent.message == message).expect("it is sent");
                    made.insert((message, sent.arrives_at + by, true));
                }
                _ => {}
            }
        }
        assert!(made.len() > 100);
        for sent in &trial.messages {
            for turn in trial.events.iter().filter(|turn| turn.at > sent.arrives_at) {
                for (after, twice) in [(false, false), (false, true), (true, false), (true, true)] {
                    assert!(
                        made.contains(&(sent.message, adjacent_time(turn.at, after), twice)),
                        "{sent:?} {turn:?}"
                    );
                }
            }
        }
    }
}
