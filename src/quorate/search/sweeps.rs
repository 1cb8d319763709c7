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

use super::draft::Draft;
use super::sight::{Deed, Sent, Sight};
use crate::model::{NodeId, Span, Time};
use crate::sim::{FaultType, Force, Intervention, Stream};
use std::collections::{BTreeMap, BTreeSet};

/// The possible downtimes of a crashed node, in quarters of the typical message delay. `None` means that it never
/// restarts.
const AWAY: [Option<u64>; 3] = [Some(2), Some(40), None];
/// The number of ways to redeliver a message around a non-routine protocol event: late or a second time, before or
/// after the event.
const ARRIVALS: u64 = 4;
/// The number of ways to crash a node around a non-routine protocol event: before or after the event, with each of
/// the [`DOWNTIME_CHOICES`].
const STOPS: u64 = 2 * AWAY.len() as u64;

#[derive(Clone, Copy)]
enum Kind {
    /// A message of type `code` arrives late or a second time, just before or after a protocol event of the kind
    /// `signature`.
    Arrives { code: u8, deed: Deed },
    /// The node crashes, and the messages that it has just sent are lost. `code` is the type of the first of these
    /// messages.
    Unsaid { node: NodeId, code: u8 },
    /// The node crashes just before or after a protocol event of the kind `signature`.
    Stops { node: NodeId, deed: Deed },
}

/// A base run and an index of its possible mutations.
#[derive(Clone)]
pub(super) struct Sweep {
    base: Draft,
    /// The messages by type, in the order of arrival.
    messages: BTreeMap<u8, Vec<Sent>>,
    /// The times of the run's non-routine protocol events, by kind of event. Each time occurs only once.
    turns: BTreeMap<Deed, Vec<Time>>,
    /// The times at which a node sends something, by node and type of the first message.
    sendings: BTreeMap<(NodeId, u8), Vec<Time>>,
    /// The number of mutations of each kind, in ascending order.
    kinds: Vec<(u64, Kind)>,
    /// Rotates the order in which the kinds of mutation are tried, so that different seeds begin with different kinds.
    seed: u64,
}

impl Sweep {
    pub(super) fn new(base: Draft, sight: &Sight, seed: u64) -> Self {
        let mut messages: BTreeMap<u8, Vec<Sent>> = BTreeMap::new();
        let mut sendings: BTreeMap<(NodeId, u8), Vec<Time>> = BTreeMap::new();
        let mut sent_at = BTreeSet::new();
        for sent in &sight.sent {
            messages.entry(sent.code).or_default().push(*sent);
            if sent_at.insert((sent.at, sent.message.from)) {
                sendings.entry((sent.message.from, sent.code)).or_default().push(sent.at);
            }
        }
        messages.values_mut().for_each(|alike| alike.sort_by_key(|sent| sent.arrives));
        let mut sweep = Self { turns: turns(sight), base, messages, sendings, kinds: Vec::new(), seed };
        sweep.kinds = sweep.counted();
        sweep
    }

    fn counted(&self) -> Vec<(u64, Kind)> {
        let mut kinds = Vec::new();
        for (deed, turns) in &self.turns {
            for (code, alike) in &self.messages {
                let pairs: u64 = alike.iter().map(|sent| later(turns, sent.arrives).len() as u64).sum();
                kinds.push((pairs * ARRIVALS, Kind::Arrives { code: *code, deed: *deed }));
            }
            let stops = turns.len() as u64 * STOPS;
            kinds.extend(self.base.everyone().iter().map(|node| (stops, Kind::Stops { node, deed: *deed })));
        }
        for ((node, code), moments) in &self.sendings {
            kinds.push((moments.len() as u64 * AWAY.len() as u64, Kind::Unsaid { node: *node, code: *code }));
        }
        kinds.retain(|(count, _)| *count > 0);
        kinds.sort_by_key(|(count, _)| *count);
        kinds
    }

    /// Returns the number of single mutations.
    fn total(&self) -> u64 {
        self.kinds.iter().map(|(count, _)| count).sum()
    }

    /// Returns the schedule with the given number. Single mutations come first, then pairs, then the base run with
    /// other seeds.
    pub(super) fn nth(&self, number: u64) -> Draft {
        let (mut draft, total) = (self.base.clone(), self.total());
        let Some(pair) = number.checked_sub(total) else {
            self.change(&mut draft, number);
            return draft;
        };
        // The pairs are (1, 0), (2, 0), (2, 1), (3, 0), …
        let first = ((8 * u128::from(pair) + 1).isqrt() as u64).div_ceil(2);
        if first < total {
            self.change(&mut draft, first);
            self.change(&mut draft, pair - first * (first - 1) / 2);
        } else {
            draft.chance = Stream::of(number, Force::Search, 10, 0);
            draft.reseed();
        }
        draft
    }

    /// Applies the mutation with the given number.
    fn change(&self, draft: &mut Draft, number: u64) {
        let (mut left, mut before) = (number, 0);
        for (place, (count, _)) in self.kinds.iter().enumerate() {
            // This kind and all later kinds have more than `before` mutations, so they are interleaved.
            let width = (self.kinds.len() - place) as u64;
            if left < (count - before) * width {
                let which = place + spread((left % width + self.seed % width) % width, width) as usize;
                let (count, kind) = self.kinds[which];
                self.make(draft, kind, spread((before + left / width + which as u64) % count, count));
                return;
            }
            left -= (count - before) * width;
            before = *count;
        }
    }

    /// Applies the `index`-th mutation of `kind`.
    fn make(&self, draft: &mut Draft, kind: Kind, place: u64) {
        match kind {
            Kind::Arrives { code, deed } => {
                let (manner, mut pair) = (place % ARRIVALS, place / ARRIVALS);
                for sent in &self.messages[&code] {
                    let turns = later(&self.turns[&deed], sent.arrives);
                    if let Some(turn) = turns.get(pair as usize) {
                        return arrive(draft, sent, beside(*turn, manner % 2 == 1), manner / 2 == 1);
                    }
                    pair -= turns.len() as u64;
                }
            }
            Kind::Unsaid { node, code } => {
                let moments = &self.sendings[&(node, code)];
                let at = moments[place as usize % moments.len()];
                let unsaid = self.messages.values().flatten();
                for sent in unsaid.filter(|sent| sent.message.from == node && sent.at == at) {
                    draft.hand(Intervention::Drop { message: sent.message.into(), at: beside(at, true) });
                }
                stop(draft, node, beside(at, true), AWAY[place as usize / moments.len()]);
            }
            Kind::Stops { node, deed } => {
                let (manner, turn) = (place % STOPS, place / STOPS);
                let at = beside(self.turns[&deed][turn as usize], manner % 2 == 1);
                stop(draft, node, at, AWAY[manner as usize / 2]);
            }
        }
    }
}

/// Groups the times of a run's non-routine protocol events by kind of event. Simultaneous events count only towards
/// the rarest kind.
fn turns(sight: &Sight) -> BTreeMap<Deed, Vec<Time>> {
    let mut often: BTreeMap<Deed, usize> = BTreeMap::new();
    sight.turns.iter().for_each(|turn| *often.entry(turn.deed).or_default() += 1);
    let mut moments: BTreeMap<Time, Deed> = BTreeMap::new();
    for turn in &sight.turns {
        let deed = moments.entry(turn.at).or_insert(turn.deed);
        if often[&turn.deed] < often[deed] {
            *deed = turn.deed;
        }
    }
    let mut turns: BTreeMap<Deed, Vec<Time>> = BTreeMap::new();
    moments.into_iter().for_each(|(at, deed)| turns.entry(deed).or_default().push(at));
    turns
}

/// The times after `than`.
fn later(moments: &[Time], than: Time) -> &[Time] {
    &moments[moments.partition_point(|at| *at <= than)..]
}

/// The time just before or just after `at`.
const fn beside(at: Time, after: bool) -> Time {
    if after { Time(at.0 + 1) } else { Time(at.0.saturating_sub(1)) }
}

/// Delivers a message at `at`, either instead of or (if `twice`) in addition to its original delivery.
fn arrive(draft: &mut Draft, sent: &Sent, at: Time, twice: bool) {
    let message = sent.message.into();
    draft.hand(if twice {
        Intervention::Duplicate { message, by: Span(at.0.saturating_sub(sent.arrives.0)) }
    } else {
        Intervention::Deliver { message, at }
    });
}

/// Crashes a node for `downtime` quarters of the typical message delay, or permanently if `downtime` is `None`.
fn stop(draft: &mut Draft, node: NodeId, from: Time, away: Option<u64>) {
    let until = away.map_or(u64::MAX, |quarters| from.0 + (draft.unit * quarters / 4).max(1));
    draft.window(FaultType::crash(node), from.0, until);
}

/// Permutes the numbers below `count` so that neighbours end up far apart.
fn spread(place: u64, count: u64) -> u64 {
    let gcd = |mut a: u64, mut b: u64| {
        while b > 0 {
            (a, b) = (b, a % b);
        }
        a
    };
    let step = (count * 5 / 8..).find(|step| gcd(*step, count) == 1).unwrap_or(1);
    (u128::from(place) * u128::from(step) % u128::from(count.max(1))) as u64
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scenario::find;
    use crate::search::Schedules;
    use crate::sim::Which;

    fn sweep(id: &str) -> (Sweep, Sight) {
        let mut scenario = find(id).expect("a scenario").clone();
        scenario.duration = Span::ms(200);
        let schedules = Schedules::new(&scenario, 0);
        (schedules.open().clone(), Sight::of(&scenario.unsaid()))
    }

    #[test]
    fn places_are_spread_and_none_is_left_out() {
        for count in 1..200 {
            let all: BTreeSet<u64> = (0..count).map(|place| spread(place, count)).collect();
            assert_eq!(all, (0..count).collect());
        }
    }

    #[test]
    fn every_change_is_made_once() {
        for id in ["paxos/two-proposers", "vote/weights-decide"] {
            let (sweep, _) = sweep(id);
            let mut seen = BTreeSet::new();
            // This includes some of the pairs.
            for number in 0..sweep.total() + 1_000 {
                let Draft { scenario, .. } = sweep.nth(number);
                let all = format!("{:?} {:?}", scenario.faults, scenario.interventions);
                assert!(seen.insert(all), "{id}: {number} has been there");
            }
        }
    }

    #[test]
    fn every_message_arrives_late_and_twice_at_every_later_turning_point() {
        let (sweep, sight) = sweep("paxos/two-proposers");
        let before = sweep.base.scenario.interventions.len();
        let mut made = BTreeSet::new();
        for number in 0..sweep.total() {
            match sweep.nth(number).scenario.interventions[before..] {
                [Intervention::Deliver { message: Which::Named(message), at }] => {
                    made.insert((message, at, false));
                }
                [Intervention::Duplicate { message: Which::Named(message), by }] => {
                    let sent = sight.sent.iter().find(|sent| sent.message == message).expect("it is sent");
                    made.insert((message, sent.arrives + by, true));
                }
                _ => {}
            }
        }
        assert!(made.len() > 100);
        for sent in &sight.sent {
            for turn in sight.turns.iter().filter(|turn| turn.at > sent.arrives) {
                for (after, twice) in [(false, false), (false, true), (true, false), (true, true)] {
                    assert!(
                        made.contains(&(sent.message, beside(turn.at, after), twice)),
                        "{sent:?} {turn:?}"
                    );
                }
            }
        }
    }
}
