//! Searches for a linearization of a queue with duplicate values, one put and take pair at a time.
//!
//! Problem: it is unknown which of several equal values was taken, so the values have [no single
//! order](super::queue_order). A search over individual operations has to try many orders of puts long before any
//! response distinguishes them.
//!
//! Idea: values leave the queue in the order in which they entered it, so an order is a list of
//! *pairs*, each with the put and the take of a value. The only choice is which pair comes first, and
//! often there is just one:
//!
//! - A pair can go first if no other operation has to take effect before its put or its take.
//! - Among the puts of the same value, the one that returns first comes first, and likewise among the takes.
//!   If an order has another one in its place, the two can be exchanged.
//! - If the put and the take each return before all identical operations, including those that cannot go first, the
//!   pair can safely go first. In any valid order, identical operations can be swapped until these two form a pair,
//!   which can then be moved to the front.
//! - The previous two rules do not apply to a take that was invoked after a take that finds the queue empty,
//!   because the empty take may have to take effect first. In that case, other pairs are also tried, including
//!   pairs with takes that were invoked earlier.
//! - A take that finds the queue empty takes effect as soon as nothing else has to happen before it.
//! - A take that never returned may have taken any value, provided that enough values remain for the other takes.
//!
//! The rest of the search depends only on which operations remain, so each set of remaining operations is tried
//! only once.

use super::items::NEVER;
use super::part::{Found, Happened, Hashes, Links, Spent};
use super::{Answer, Call, Datum, Doing, State};
use std::collections::{BTreeMap, HashSet};

/// An enqueue (put) or dequeue (take) operation in a queue's history.
#[derive(Clone, Copy, Debug)]
struct Deed {
    /// The index of the operation's value, or [`EMPTY_VALUE_INDEX`] for a take that found the queue empty.
    value: usize,
    called: u64,
    returned: u64,
    place: u32,
}

const EMPTY: usize = 0;

/// Either all puts or all takes, numbered from 1 in order of return, with linked lists of those that are still
/// unpaired.
struct Side {
    deeds: Vec<Deed>,
    by_return: Links,
    by_call: Links,
    /// The operations grouped by value, and sorted by return time within each group. Each group starts with a
    /// sentinel entry. `by_value_then_invoke` is the same, but sorted by invocation time.
    alike: Links,
    called_alike: Links,
    /// For each value, the operation that returns first among those that could go next. This is set by
    /// `update_candidates`.
    first: Vec<u32>,
}

/// The operation number that means "no operation". In the take position of a put and take pair, it stands for a
/// take that never returned.
const NOBODY: u32 = 0;

impl Side {
    fn new(mut deeds: Vec<Deed>, values: usize) -> Self {
        deeds.sort_unstable_by_key(|deed| (deed.returned, deed.called));
        let count = deeds.len() as u32;
        let mut calls: Vec<u32> = (1..=count).collect();
        calls.sort_unstable_by_key(|number| deeds[*number as usize - 1].called);
        let alike = |order: &mut dyn Iterator<Item = u32>| {
            let mut lists: Vec<Vec<u32>> = (1..).take(values).map(|head| vec![count + head]).collect();
            order.for_each(|number| lists[deeds[number as usize - 1].value].push(number));
            Links::new(lists.into_iter().flatten(), deeds.len() + values)
        };
        Self {
            alike: alike(&mut (1..=count)),
            called_alike: alike(&mut calls.iter().copied()),
            by_return: Links::new(1..=count, deeds.len()),
            by_call: Links::new(calls, deeds.len()),
            first: vec![NOBODY; values],
            deeds,
        }
    }

    fn get(&self, number: u32) -> Deed {
        self.deeds[number as usize - 1]
    }

    fn next(&self) -> Option<Deed> {
        let next = self.by_return.next(NOBODY);
        (next != NOBODY).then(|| self.get(next))
    }

    /// The time at which the next remaining operation returns.
    fn limit(&self) -> u64 {
        self.next().map_or(NEVER, |next| next.returned)
    }

    /// Returns the remaining operations that were invoked before `limit`.
    fn open(&self, limit: u64) -> impl Iterator<Item = (u32, Deed)> + '_ {
        let next = |number| Some(self.by_call.next(number)).filter(|next| *next != NOBODY);
        let left = std::iter::successors(next(NOBODY), move |number| next(*number));
        left.map(|number| (number, self.get(number))).take_while(move |(_, deed)| deed.called < limit)
    }

    /// For each value, finds the operation that returns first among those invoked before `limit`. Returns the
    /// number of operations examined.
    fn look(&mut self, limit: u64) -> u64 {
        let (mut first, mut count) = (std::mem::take(&mut self.first), 0);
        first.fill(u32::MAX);
        for (number, deed) in self.open(limit) {
            first[deed.value] = first[deed.value].min(number);
            count += 1;
        }
        self.first = first;
        count
    }

    /// Returns the numbers of the unpaired operations on the value with index `value`, in the order of `links`.
    fn of<'a>(&'a self, value: usize, links: &'a Links) -> impl Iterator<Item = u32> + 'a {
        let count = self.deeds.len() as u32;
        let head = count + 1 + value as u32;
        let left = std::iter::successors(Some(links.next(head)), |number| Some(links.next(*number)));
        left.take_while(move |number| (1..=count).contains(number))
    }

    /// Whether the operation returns before all other remaining ones with the same value.
    fn is_first(&self, number: u32) -> bool {
        self.of(self.get(number).value, &self.alike).next() == Some(number)
    }

    fn links(&mut self) -> [&mut Links; 4] {
        [&mut self.by_return, &mut self.by_call, &mut self.alike, &mut self.called_alike]
    }

    fn take(&mut self, number: u32) {
        self.links().into_iter().for_each(|links| links.take(number));
    }

    fn put_back(&mut self, number: u32) {
        self.links().into_iter().for_each(|links| links.put_back(number));
    }
}

/// The 1-based numbers of the operations that enqueue (put) and dequeue (take) one value. A take that finds the
/// queue empty has no put.
type Pair = (u32, u32);

struct Step {
    pair: Pair,
    /// The index in `pending_takes` of the take that removed the value, if that take never returned.
    taker: Option<usize>,
    /// The earliest times at which the put and the take can take effect.
    at: (u64, u64),
    /// The other put and take pairs that the search can try at this step when it backtracks.
    others: Vec<Pair>,
}

/// A backtracking search for a valid order of put and take pairs.
pub(super) struct Pairs {
    puts: Side,
    takes: Side,
    /// The invocation time and index of each take operation that never returned, in invocation order.
    takers: Vec<(u64, u32)>,
    used: usize,
    steps: Vec<Step>,
    /// The set of operations that have been paired. Takes are numbered before puts.
    happened: Happened,
    /// The search states that have been visited. Only states with more than one choice are stored.
    tried: HashSet<Box<[u64]>, Hashes>,
}

impl Pairs {
    /// Creates a search over the operations at the given indices, or returns `None` if the result of a completed
    /// take is unknown.
    pub(super) fn new(calls: &[Call], places: &[u32]) -> Option<Self> {
        let (mut puts, mut takes, mut takers) = (Vec::new(), Vec::new(), Vec::new());
        let mut values = BTreeMap::from([(Datum::NIL, EMPTY)]);
        for place in places {
            let Call { doing, called, returned, .. } = calls[*place as usize];
            let end = returned.map_or(NEVER, |(at, _)| at);
            let mut deed = |value| {
                let next = values.len();
                let value = *values.entry(value).or_insert(next);
                Deed { value, called, returned: end, place: *place }
            };
            match (doing, returned) {
                (Doing::Put(value), None | Some((_, Answer::Done))) => puts.push(deed(value)),
                (Doing::Take, Some((_, Answer::Value(value)))) => takes.push(deed(value)),
                (Doing::Take, None) => takers.push((called, *place)),
                _ => return None,
            }
        }
        takers.sort_unstable();
        let (puts, takes) = (Side::new(puts, values.len()), Side::new(takes, values.len()));
        Some(Self {
            happened: Happened::new(takes.deeds.len() + puts.deeds.len()),
            tried: HashSet::with_hasher(Hashes),
            steps: Vec::new(),
            used: 0,
            takers,
            takes,
            puts,
        })
    }

    /// Returns whether, after removing the pair, every remaining take of `value` still has a put that was invoked
    /// before the take returns. Takes that return after the pair's take are not affected.
    fn is_enough(&self, value: usize, (put, take): Pair) -> bool {
        let mut puts = self.puts.of(value, &self.puts.called_alike).filter(|other| *other != put);
        let mut takes = self.takes.of(value, &self.takes.alike).take_while(|other| *other != take);
        takes.all(|take| {
            let returned = self.takes.get(take).returned;
            puts.next().is_some_and(|put| self.puts.get(put).called < returned)
        })
    }

    /// Runs the search, or continues it after a pause. The work and memory are added to `spent`.
    pub(super) fn search(&mut self, spent: &mut Spent) -> Found {
        let mut values = EMPTY + 1..self.puts.first.len();
        if self.steps.is_empty() && !values.all(|value| self.is_enough(value, (NOBODY, NOBODY))) {
            return Found::Nothing;
        }
        loop {
            if spent.looks >= spent.pause {
                return Found::Paused;
            }
            spent.looks += 1;
            if self.takes.next().is_none() {
                return Found::Order(self.order());
            }
            let mut choices = self.choices(spent);
            if choices.len() > 1 && !self.is_new(spent) {
                choices.clear();
            }
            if spent.is_too_much(0) {
                return Found::Exhausted;
            }
            let next = loop {
                match choices.pop() {
                    Some(next) if next.0 == NOBODY => break next,
                    Some(next) if self.is_enough(self.puts.get(next.0).value, next) => break next,
                    Some(_) => {}
                    None => match self.back() {
                        Some(others) => choices = others,
                        None => return Found::Nothing,
                    },
                }
            };
            self.take(next, choices);
        }
    }

    /// Returns the times at which the last put and the last take took effect.
    fn now(&self) -> (u64, u64) {
        self.steps.last().map_or((0, 0), |step| step.at)
    }

    /// Returns whether a take that finds the queue empty may have to take effect before `take` is invoked.
    fn waits(&self, take: u32) -> bool {
        let empty = self.takes.of(EMPTY, &self.takes.called_alike).next();
        empty.is_some_and(|empty| self.takes.get(empty).called < self.takes.get(take).called)
    }

    /// Returns the unpaired takes that could replace `take` in a pair, because they remove the same value and were
    /// invoked earlier.
    fn rivals(&self, take: u32, taker: Option<&(u64, u32)>) -> Vec<u32> {
        let Deed { value, mut called, .. } = self.takes.get(take);
        let mut rivals = Vec::new();
        for other in self.takes.of(value, &self.takes.alike) {
            if self.takes.get(other).called < called {
                called = self.takes.get(other).called;
                rivals.push(other);
            }
        }
        if taker.is_some_and(|(taker, _)| *taker < called) {
            rivals.push(NOBODY);
        }
        rivals
    }

    /// Returns the put and take pairs that could be linearized next, with the most likely one last. If one pair is
    /// known to be safe, only that pair is returned.
    fn choices(&mut self, spent: &mut Spent) -> Vec<Pair> {
        let Some(urgent) = self.takes.next() else { return Vec::new() };
        let limit = self.puts.limit().min(urgent.returned);
        let is_empty = |(_, deed): &(u32, Deed)| deed.value == EMPTY;
        if self.now().1 < limit
            && let Some((empty, _)) = self.takes.open(limit).find(is_empty)
        {
            return vec![(NOBODY, empty)];
        }
        let looks = self.takes.look(urgent.returned) + self.puts.look(limit);
        // Scanning an operation is cheap compared with the fixed cost of this function.
        spent.looks += 8 + looks / 16;
        let taker = self.takers.get(self.used).filter(|(called, _)| *called < urgent.returned);
        let mut choices = Vec::new();
        for (put, Deed { value, .. }) in self.puts.open(limit) {
            let take = self.takes.first[value];
            if self.puts.first[value] != put {
                continue;
            }
            if take == u32::MAX {
                if taker.is_some() {
                    choices.push((put, NOBODY));
                }
                continue;
            }
            choices.push((put, take));
            if self.waits(take) {
                choices.extend(self.rivals(take, taker).into_iter().map(|rival| (put, rival)));
            } else if self.puts.is_first(put) && self.takes.is_first(take) {
                return vec![(put, take)];
            }
        }
        // A take that never returned is the last resort. Among several values, prefer the one whose put returns first.
        choices.sort_unstable_by_key(|(put, take)| std::cmp::Reverse((*take == NOBODY, *put)));
        choices
    }

    fn take(&mut self, pair: Pair, others: Vec<Pair>) {
        let (put, take) = pair;
        let (mut at, mut taker) = (self.now(), None);
        if put != NOBODY {
            at.0 = at.0.max(self.puts.get(put).called);
            self.puts.take(put);
            self.happened.add((self.takes.deeds.len() as u32) + put - 1);
        }
        let called = if take == NOBODY {
            taker = Some(self.used);
            self.used += 1;
            self.takers[self.used - 1].0
        } else {
            self.takes.take(take);
            self.happened.add(take - 1);
            self.takes.get(take).called
        };
        at.1 = at.1.max(at.0).max(called);
        if put == NOBODY {
            // Later puts take effect after this time.
            at.0 = at.1;
        }
        self.steps.push(Step { pair, taker, at, others });
    }

    /// Undoes the last choice of a put and take pair, and returns the untried alternatives to that pair.
    fn back(&mut self) -> Option<Vec<Pair>> {
        let Step { pair: (put, take), others, .. } = self.steps.pop()?;
        if take == NOBODY {
            self.used -= 1;
        } else {
            self.happened.remove(take - 1);
            self.takes.put_back(take);
        }
        if put != NOBODY {
            self.happened.remove((self.takes.deeds.len() as u32) + put - 1);
            self.puts.put_back(put);
        }
        Some(others)
    }

    /// Marks the current search state as visited, and returns whether it is new.
    fn is_new(&mut self, spent: &mut Spent) -> bool {
        let mut key = Vec::new();
        self.happened.key(State(0), &mut key);
        let words = key.len();
        let is_new = self.tried.insert(key.into());
        if is_new {
            spent.remember(words);
        }
        is_new
    }

    /// Returns all operations in the order in which they take effect. In a tie, operations from before an empty
    /// take come first, and puts come before takes.
    fn order(&self) -> Vec<u32> {
        let (mut order, mut stretch) = (Vec::new(), 0);
        for (turn, Step { pair: (put, take), taker, at, .. }) in self.steps.iter().enumerate() {
            let place = taker.map_or_else(|| self.takes.get(*take).place, |taker| self.takers[taker].1);
            if *put == NOBODY {
                order.push((at.1, stretch + 1, false, turn, place));
                stretch += 2;
            } else {
                order.push((at.0, stretch, false, turn, self.puts.get(*put).place));
                order.push((at.1, stretch, true, turn, place));
            }
        }
        // Add the values that remain in the queue. A put that never returned need not have happened.
        let mut left = self.puts.by_call.next(NOBODY);
        while left != NOBODY {
            let Deed { called, returned, place, .. } = self.puts.get(left);
            if returned != NEVER {
                order.push((called.max(self.now().0), stretch, false, self.steps.len(), place));
            }
            left = self.puts.by_call.next(left);
        }
        order.sort_unstable();
        order.into_iter().map(|(.., place)| place).collect()
    }
}
