//! Themed schedules, which cause an unusual event and probe the cluster at that moment.
//!
//! A *theme* tests whether nodes keep their guarantees under pressure, and is built in two steps. First, a run is
//! mutated once: a message arrives late or twice, or a node restarts. Of several such runs, the one with the rarest
//! kind of event is chosen, usually while the leader can reach only a bare quorum. Second, a *probe* is added at
//! that event: the leader is cut off and others try to take over, a node restarts during a request, or a node
//! crashes permanently and its in-flight messages are lost. Clients then send requests to both sides. Half of a
//! theme's *variations* apply a different probe at the same event. The others delay, duplicate or drop something
//! else around that time.

use super::draft::Draft;
use super::rounds;
use super::sight::{Deed, Habits, Sent, Sight, Turn};
use crate::model::{Key, NodeId, NodeSet, Op, Span, Time};
use crate::sim::{Delay, FaultType, Intervention, MessageName, Stream};
use std::collections::BTreeMap;

/// The number of mutated runs that are examined to find the rare event around which a group of fault schedules is
/// built.
const TWISTS: usize = 4;
/// The largest random factor by which an event's frequency score is multiplied when choosing the rarest event.
const DRAW: u64 = 64;

/// Picks a random item. All kinds are equally likely, however many items they have.
fn even<T: Copy, K: Ord>(
    draft: &mut Draft,
    all: impl Iterator<Item = T>,
    kind: impl Fn(&T) -> K,
) -> Option<T> {
    let mut kinds: BTreeMap<K, Vec<T>> = BTreeMap::new();
    all.for_each(|one| kinds.entry(kind(&one)).or_default().push(one));
    let which = draft.chance.below(kinds.len() as u64) as usize;
    let of_kind = kinds.into_values().nth(which)?;
    draft.pick(&of_kind)
}

/// A schedule that leads to an unusual event, both without and with a probe (extra faults and requests) at that event.
#[derive(Clone)]
pub(super) struct Theme {
    /// The fault schedule that leads to the rare event, without the extra faults and requests that test the cluster
    /// there.
    odd: Draft,
    seen: Sight,
    here: Option<Turn>,
    /// The fault schedule with extra faults and requests that test the cluster at the rare event.
    tested: Draft,
    sight: Sight,
    /// The times of the rare event and of the faults and manual actions that follow it, in µs.
    marks: Vec<u64>,
}

impl Theme {
    pub(super) fn draw(mut draft: Draft, habits: &Habits) -> Self {
        let (plain, tight) = stage(&mut draft);
        let tight = tight.filter(|_| !draft.one_in(8));
        let mut best = turning(&mut draft, &plain, tight).map(|turn| (u64::MAX, turn, draft.clone()));
        let twists = if draft.one_in(4) { 0 } else { TWISTS };
        for _ in 0..twists {
            let mut other = draft.branch();
            let Some(turn) = turning(&mut other, &plain, tight) else { continue };
            let when = turn.at.0 + other.quarters(0, 4);
            // Usually mutate a message to or from the same node.
            let near = Some(Turn { peer: turn.node, ..turn }).filter(|_| !other.one_in(4));
            if other.one_in(4) {
                twist(&mut other, &plain, near, when);
            } else {
                belate(&mut other, &plain, near, when);
            }
            let seen = Sight::of(&other.scenario);
            if seen.broken {
                return Self::without(other, seen);
            }
            let later = seen.turns.iter().copied().filter(|turn| turn.at.0 >= when && within(tight, turn));
            if let Some((count, turn)) = seldom(&mut other, later, habits)
                && best.as_ref().is_none_or(|best| count < best.0)
            {
                best = Some((count, turn, other));
            }
        }
        let Some((_, here, mut odd)) = best else { return Self::without(draft, plain) };
        let seen = Sight::of(&odd.scenario);
        odd.end_by(here.at.0 + 100 * odd.unit);
        let mut tested = odd.branch();
        let marks = test(&mut tested, &seen, here);
        Self { sight: Sight::of(&tested.scenario), odd, seen, here: Some(here), tested, marks }
    }

    /// Wraps a fault schedule without adding faults or requests, for a run that has no unusual event or already
    /// violates a property.
    fn without(draft: Draft, seen: Sight) -> Self {
        Self { odd: draft.clone(), sight: seen.clone(), seen, here: None, tested: draft, marks: Vec::new() }
    }

    /// Generates a fault schedule around the rare event. Odd-numbered variations add new faults and requests at
    /// that event. The others mutate the existing schedule, usually just after one of its added actions.
    pub(super) fn vary(&self, variation: u64, chance: Stream) -> Draft {
        let is_new = self.here.filter(|_| variation % 2 == 1);
        let mut draft = if is_new.is_some() { self.odd.clone() } else { self.tested.clone() };
        draft.chance = chance;
        if let Some(here) = is_new {
            test(&mut draft, &self.seen, here);
        } else if variation > 0 {
            for _ in 0..1 + draft.chance.below(4) / 3 {
                let Some(mark) = draft.pick(&self.marks) else { break };
                let when = mark + draft.quarters(0, 8);
                let near = self.here.filter(|_| draft.one_in(2));
                twist(&mut draft, &self.sight, near, when);
            }
        }
        draft
    }
}

/// Adds faults and requests that test the cluster at the given event, and returns their times.
fn test(draft: &mut Draft, sight: &Sight, here: Turn) -> Vec<u64> {
    match draft.chance.below(8) {
        0..4 => depose(draft, sight, here),
        4..6 => revive(draft, sight, here),
        6 => {
            let from = here.at.0 + draft.quarters(0, 4);
            let node = if draft.one_in(2) { here.node } else { draft.any_node() };
            crash(draft, sight, node, (from, u64::MAX));
            question(draft, sight, from);
        }
        _ => question(draft, sight, here.at.0),
    }
    let hands = draft.scenario.interventions.iter().filter_map(Intervention::at);
    let faults = draft.scenario.faults.iter().map(|planned| planned.fault.from);
    hands.chain(faults).map(|at| at.0).filter(|at| *at >= here.at.0).chain([here.at.0; 4]).collect()
}

/// A period in which the leader can reach only a bare quorum, so that progress depends on each of its nodes.
#[derive(Clone, Copy)]
pub(super) struct Tight {
    /// The start of the period, by which time the nodes outside the quorum have been cut off from the leader for a
    /// while.
    from: Time,
    until: Time,
    few: NodeSet,
}

/// Returns whether an event happens on a member of the bare quorum during the period, or `true` if there is no period.
fn within(tight: Option<Tight>, turn: &Turn) -> bool {
    tight.is_none_or(|Tight { from, until, few }| (from..until).contains(&turn.at) && few.contains(turn.node))
}

/// Picks a random event. It prefers events in which a node rejects a message, because that is where guarantees are
/// enforced.
fn turning(draft: &mut Draft, sight: &Sight, tight: Option<Tight>) -> Option<Turn> {
    let there = || sight.turns.iter().copied().filter(|turn| within(tight, turn));
    let refused = draft.one_in(2) && there().any(|turn| turn.refused);
    even(draft, there().filter(|turn| turn.refused || !refused), |turn| turn.deed)
}

/// Picks a random event, preferring rare kinds. Also returns its score, which is lower for rarer events.
fn seldom(draft: &mut Draft, turns: impl Iterator<Item = Turn>, habits: &Habits) -> Option<(u64, Turn)> {
    let mut kinds: BTreeMap<Deed, Vec<Turn>> = BTreeMap::new();
    turns.for_each(|turn| kinds.entry(turn.deed).or_default().push(turn));
    let drawn = kinds.keys().map(|deed| {
        let count = u64::from(habits.count(*deed));
        ((count * count + 1) * (1 + draft.chance.below(DRAW)), *deed)
    });
    let (count, deed) = drawn.min()?;
    let turn = kinds.remove(&deed).and_then(|turns| draft.pick(&turns))?;
    Some((count, turn))
}

/// Makes an earlier message arrive late or twice, at time `when`. It prefers messages sent before the current
/// leader took over.
fn belate(draft: &mut Draft, sight: &Sight, near: Option<Turn>, when: u64) {
    let since = sight.leader(Time(when)).filter(|_| draft.one_in(2)).map_or(when, |(since, _)| since.0);
    let is_near = |sent: &Sent| {
        let MessageName { from, to, .. } = sent.message;
        near.is_none_or(|Turn { node, peer, .. }| {
            (from == node || to == node) && (node == peer || from == peer || to == peer)
        })
    };
    let before = sight.sent.iter().copied().filter(|sent| sent.arrives.0 < when && sent.at.0 <= since);
    let Some(sent) = even(draft, before.filter(is_near), |sent| sent.code) else { return };
    for sent in with(draft, sight, sent) {
        late(draft, sent, when);
    }
}

/// Applies one random mutation at time `when`. If `near` is given, the mutation usually affects the nodes of that
/// event.
fn twist(draft: &mut Draft, sight: &Sight, near: Option<Turn>, when: u64) {
    let node = near.map_or(draft.any_node(), |turn| turn.node);
    match draft.chance.below(12) {
        0..6 => belate(draft, sight, near, when),
        6 => {
            let after = sight.sent.iter().copied().filter(|sent| sent.at.0 >= when).take(100);
            let Some(sent) = even(draft, after, |sent| sent.code) else { return };
            for sent in with(draft, sight, sent) {
                // Some delays are longer than any scenario.
                let at = Time(sent.arrives.0.min(draft.length()));
                draft.hand(Intervention::Drop { message: sent.message.into(), at });
            }
        }
        7 | 8 => {
            let until = when + draft.quarters(1, 24);
            crash(draft, sight, node, (when, until));
        }
        9 => draft.stand(node, when),
        10 => {
            let (alone, extra) = (NodeSet::only(node), Delay::Constant(draft.quarters(8, 80)));
            let until = when + draft.quarters(4, 24);
            draft.fault(FaultType::Slow { from: draft.everyone(), to: alone, extra }, when, until);
        }
        _ => {
            let op = draft.operation(Key(0), sight);
            draft.request(node, op, when);
        }
    }
}

/// Stops a node for a while. In half of the cases its messages in flight are lost, as if it had crashed
/// between writing to disk and sending.
fn crash(draft: &mut Draft, sight: &Sight, node: NodeId, (from, until): (u64, u64)) {
    draft.fault(FaultType::crash(node), from, until);
    if draft.one_in(2) {
        let is_lost = |sent: &&Sent| {
            sent.message.from == node && (sent.at.0..sent.arrives.0).contains(&draft.round(from))
        };
        let lost: Vec<Sent> = sight.sent.iter().filter(is_lost).copied().collect();
        for Sent { message, .. } in lost {
            draft.hand(Intervention::Drop { message: message.into(), at: Time(draft.round(from)) });
        }
    }
}

/// Returns `sent`, usually with the other messages of the same broadcast (same sender, type and time).
fn with(draft: &mut Draft, sight: &Sight, sent: Sent) -> Vec<Sent> {
    if draft.one_in(3) {
        return vec![sent];
    }
    let what = |sent: &Sent| (sent.message.from, sent.at, sent.code);
    sight.sent.iter().filter(|other| what(other) == what(&sent)).copied().collect()
}

fn late(draft: &mut Draft, sent: Sent, when: u64) {
    let (when, message) = (draft.round(when), sent.message.into());
    if when <= sent.arrives.0 || when >= draft.length() {
        return;
    }
    let hand = if draft.one_in(3) {
        Intervention::Duplicate { message, by: Span(when - sent.arrives.0) }
    } else {
        Intervention::Deliver { message, at: Time(when) }
    };
    draft.hand(hand);
}

/// Summarises a run with one random mutation, to learn which events are common.
pub(super) fn usual(draft: &mut Draft) -> Sight {
    let (plain, tight) = stage(draft);
    let Some(turn) = turning(draft, &plain, tight) else { return plain };
    twist(draft, &plain, None, turn.at.0);
    Sight::of(&draft.scenario)
}

/// Randomises the run in which to look for a rare event. Returns its summary, and any period in which the leader
/// can reach only a bare quorum.
pub(super) fn stage(draft: &mut Draft) -> (Sight, Option<Tight>) {
    draft.reseed();
    draft.vary_clients();
    if draft.chance.below(4) > 0 {
        draft.in_step();
    } else {
        draft.vary_links();
    }
    if draft.one_in(2) {
        draft.scenario.set_faults(Vec::new());
    }
    if draft.one_in(6) {
        busy(draft);
    }
    if draft.one_in(3) {
        // Replace the clients with individually placed requests.
        draft.scenario.clients.clear();
        for _ in 0..draft.chance.below(3) {
            let (node, at) = (draft.any_node(), draft.quarters(0, 60));
            let op = draft.operation(Key(0), &Sight::default());
            draft.request(node, op, at);
        }
    }
    // Some nodes have already tried to lead.
    for _ in 0..draft.chance.below(4) {
        let (node, at) = (draft.any_node(), draft.quarters(0, 24));
        draft.stand(node, at);
    }
    let sight = Sight::of(&draft.scenario);
    if draft.one_in(3) {
        return (sight, None);
    }
    let tight = narrow(draft, &sight);
    (Sight::of(&draft.scenario), tight)
}

/// Sends a node a burst of requests without waiting for replies.
fn busy(draft: &mut Draft) {
    let (node, keys) = (draft.any_node(), 1 + draft.chance.below(8));
    let (mut now, pace) = (draft.chance.below(draft.length() / 2 + 1), draft.quarters(2, 16));
    for _ in 0..4 + draft.chance.below(40) {
        let (key, value) = (Key(draft.chance.below(keys) as u8), draft.new_value());
        let op = if draft.one_in(8) { Op::Read { key } } else { Op::Write { key, value } };
        draft.request(node, op, now);
        now += pace / 2 + draft.chance.below(pace + 1);
    }
}

/// Cuts the leader off from all but a bare quorum for a long period.
fn narrow(draft: &mut Draft, sight: &Sight) -> Option<Tight> {
    let Turn { at, node, .. } = even(draft, sight.turns.iter().copied(), |turn| turn.deed)?;
    let leader = sight.leader(at).map_or(node, |(_, leader)| leader);
    let least = (0..draft.rule.phases()).min_by_key(|phase| draft.rule.threshold(*phase)).unwrap_or(0);
    let any = draft.chance.below(draft.rule.phases() as u64) as usize;
    let phase = if draft.one_in(4) { any } else { least };
    let few = rounds::quorum(draft, leader, phase).0;
    let (alone, rest) = (NodeSet::only(leader), draft.everyone().minus(few));
    let lasts = draft.quarters(80, 320);
    let (until, before) = (at.0 + lasts, draft.scenario.faults.len());
    draft.fault(FaultType::Cut { from: alone, to: rest }, at.0, until);
    draft.fault(FaultType::Cut { from: rest, to: alone }, at.0, until);
    let tight = Tight { from: Time(at.0 + lasts / 2), until: Time(until), few };
    (draft.scenario.faults.len() > before).then_some(tight)
}

/// Cuts off the leader or delays all messages to it. Other nodes then start elections in turn, and clients send
/// requests to both sides.
fn depose(draft: &mut Draft, sight: &Sight, here: Turn) {
    let Turn { at, node, peer, .. } = here;
    let old = sight.leader(at).filter(|_| !draft.one_in(8)).map_or(node, |(_, leader)| leader);
    let (alone, everyone, unit, key) = (NodeSet::only(old), draft.everyone(), draft.unit, Key(0));
    let from = at.0 + draft.quarters(0, 6);
    if draft.one_in(2) {
        let op = draft.operation(key, sight);
        draft.request(old, op, from.saturating_sub(unit / 2));
    }
    let until = from + draft.quarters(60, 160);
    if draft.one_in(2) {
        draft.fault(FaultType::Partition { groups: vec![alone] }, from, until);
    } else {
        let extra = Delay::Constant(draft.quarters(16, 80));
        draft.fault(FaultType::Slow { from: everyone, to: alone, extra }, from, until);
    }
    let mut now = at.0 + draft.quarters(1, 8);
    for _ in 0..[1, 1, 2, 3][draft.chance.below(4) as usize] {
        let any = draft.any_node();
        let other = draft.pick(&[node, peer, any]).filter(|other| *other != old).unwrap_or(any);
        draft.stand(other, now);
        let value = draft.new_value();
        draft.request(other, Op::Write { key, value }, now + unit * 5 / 2);
        now += draft.quarters(10, 14);
    }
    let (mut now, pace) = (from + 3 * unit, draft.quarters(3, 8));
    for _ in 0..8 {
        draft.request(old, Op::Read { key }, now);
        now += pace;
    }
}

/// Restarts a node in the middle of an event, and then sends it another request.
fn revive(draft: &mut Draft, sight: &Sight, here: Turn) {
    let down = here.at.0 + draft.quarters(0, 2) / 2;
    let back = down + draft.quarters(1, 6);
    crash(draft, sight, here.node, (down, back));
    for wait in 0..1 + draft.chance.below(2) {
        let op = draft.operation(Key(0), sight);
        draft.request(here.node, op, back + wait * draft.unit);
    }
    question(draft, sight, back);
}

/// Sends a few random requests to random nodes, and some reads over a longer period.
fn question(draft: &mut Draft, sight: &Sight, from: u64) {
    for _ in 0..3 {
        let (node, at) = (draft.any_node(), from + draft.quarters(0, 120));
        let op = draft.operation(Key(0), sight);
        draft.request(node, op, at);
    }
    for _ in 0..4 {
        let (node, at) = (draft.any_node(), from + draft.quarters(8, 360));
        draft.request(node, Op::Read { key: Key(0) }, at);
    }
}
