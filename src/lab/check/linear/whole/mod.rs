//! Checks a complete history for linearizability.

mod threads;

use super::explained::{SHRINKING, explained};
use super::guide::{Guide, Search, element};
use super::moments::{Event, in_order};
use super::part::{Found, Part, Spent};
use super::running::Lineariser;
use super::stretches::{Doubt, Ended, Stretches};
use super::verdict::{Budget, Failure, Limit, Verdict};
use super::why::Why;
use super::{Call, Datum, Doing, Model, Object};
use std::collections::{BTreeMap, VecDeque};

/// The result of a linearizability check, with the amount of work that it took.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Checked {
    /// Whether the history is linearizable.
    pub verdict: Verdict,
    /// The number of keys. Keys that form one object count as one.
    pub keys: u32,
    /// The number of search states that the linearizability check explored.
    pub configurations: u64,
    /// The resource that ran out, if the verdict is [`Verdict::Undecided`].
    pub limit: Option<Limit>,
    /// The inconclusive ranges of the history, if the verdict is [`Verdict::Undecided`].
    pub doubts: Vec<Doubt>,
}

/// Checks whether a complete history of operations on `object` is linearizable, within `budget`.
///
/// ```
/// use quorate_lab::check::linear::{Answer, Budget, Call, Datum, Doing, Model, Object, Verdict, check};
/// let call = |process, doing, called, returned, answer| Call {
///     process, key: 0, doing, called, returned: Some((returned, answer)),
/// };
/// let calls = [
///     call(0, Doing::Write(Datum(1)), 0, 5, Answer::Done),
///     call(1, Doing::Read, 1, 2, Answer::Value(Datum(1))),
///     call(2, Doing::Read, 3, 4, Answer::Value(Datum::NIL)),
/// ];
/// let object = Object::new(Model::Register);
/// let Verdict::Not(failure) = check(&object, &calls, Budget::default()).verdict else { panic!() };
/// assert_eq!((failure.stuck, failure.unordered), (2, vec![1, 2]));
/// let fine = check(&object, &calls[..2], Budget::default()).verdict;
/// assert_eq!(fine, Verdict::Linearizable { order: vec![0, 1], points: vec![Some(0), Some(1)] });
/// ```
#[must_use]
pub fn check(object: &Object, calls: &[Call], budget: Budget) -> Checked {
    let mut checking = Checking::new(object, calls, budget);
    loop {
        if let Some(checked) = checking.advance(u64::MAX) {
            return checked;
        }
    }
}

impl Lineariser {
    /// Searches the whole history so far. This may reach a verdict even if [`Lineariser::so_far`] is
    /// [`SoFar::Undecided`](super::SoFar::Undecided).
    #[must_use]
    pub fn settle(&self, budget: Budget) -> Verdict {
        let kept: Vec<u32> =
            (0..self.calls().len() as u32).filter(|place| !self.void[*place as usize]).collect();
        let numbered = self.numbered();
        let calls: Vec<Call> = kept.iter().map(|place| numbered[*place as usize]).collect();
        let whole = |places: Vec<u32>| places.into_iter().map(|place| kept[place as usize]).collect();
        match check(self.object(), &calls, budget).verdict {
            Verdict::Linearizable { order, points } => {
                let mut all = vec![None; self.calls().len()];
                for (place, point) in kept.iter().zip(points) {
                    all[*place as usize] = point.map(|number| self.moments[number as usize]);
                }
                Verdict::Linearizable { order: whole(order), points: all }
            }
            Verdict::Not(Failure { key, stuck, prefix, unordered, is_exact }) => {
                let stuck = kept[stuck as usize];
                let (prefix, unordered) = (whole(prefix), whole(unordered));
                Verdict::Not(Failure { key, stuck, prefix, unordered, is_exact })
            }
            Verdict::Undecided => Verdict::Undecided,
        }
    }
}

/// A linearizability check of a complete history that can be paused and resumed.
pub struct Checking {
    object: Object,
    calls: Vec<Call>,
    moments: Vec<u64>,
    keys: u32,
    /// The operation indices for each independent object, which is a key, a group of keys that are written
    /// together, or a set element.
    objects: Vec<Vec<u32>>,
    /// The objects (keys or key groups) still to be checked, as indices into `ops_by_object`, each with whether an
    /// earlier search of it exhausted its budget.
    open: VecDeque<(usize, bool)>,
    /// The paused check of the first remaining object (key or key group), if that check has begun.
    under_way: Option<UnderWay>,
    budget: Budget,
    spent: Spent,
    /// The number of operations examined by the fallback check ([`SegmentChecker`]), which has a separate budget.
    stretched: u64,
    orders: Vec<Vec<u32>>,
    /// The objects that are not linearizable, each with what is known about the violation.
    broken: Vec<(usize, Why)>,
    failures: Vec<Failure>,
    /// If several objects are not linearizable, the one that fails earliest, as (object index, hint, index in
    /// `failures`). Only its explanation is minimised.
    first: Option<(usize, Why, usize)>,
    limit: Option<Limit>,
    doubts: Vec<Doubt>,
}

/// A paused linearizability check of one key, key group or set element.
enum UnderWay {
    /// The search for a linearization of all of the object's operations.
    Search(Search),
    /// The search exceeded the given limit, so the history is being checked segment by segment.
    Stretches(Box<Stretches>, Limit),
}

impl Checking {
    /// Prepares a linearizability check of `calls` without starting it.
    #[must_use]
    pub fn new(object: &Object, calls: &[Call], budget: Budget) -> Self {
        let (calls, moments) = numbered(calls);
        let joined = joined(&calls);
        let mut objects: BTreeMap<(u32, Option<Datum>), Vec<u32>> = BTreeMap::new();
        for (place, call) in calls.iter().enumerate() {
            let key = joined.get(&call.key).copied().unwrap_or(call.key);
            objects.entry((key, element(call.doing))).or_default().push(place as u32);
        }
        let mut keys: Vec<u32> = objects.keys().map(|(key, _)| *key).collect();
        keys.dedup();
        Self {
            object: object.clone(),
            calls,
            moments,
            keys: keys.len() as u32,
            open: (0..objects.len()).map(|object| (object, false)).collect(),
            objects: objects.into_values().collect(),
            under_way: None,
            budget,
            spent: Spent::new(budget),
            stretched: 0,
            orders: Vec::new(),
            broken: Vec::new(),
            failures: Vec::new(),
            first: None,
            limit: None,
            doubts: Vec::new(),
        }
    }

    /// Creates a check from results that were computed elsewhere: an order for each linearizable key, and a failure
    /// for each other key. `exceeded_limit` is the resource that ran out, if some key has neither.
    #[must_use]
    pub fn decided(
        calls: &[Call],
        orders: Vec<Vec<u32>>,
        failures: Vec<Failure>,
        limit: Option<Limit>,
    ) -> Self {
        let all = Self::new(&Object::new(Model::Register), calls, Budget::default());
        Self { open: VecDeque::new(), orders, failures, limit, ..all }
    }

    /// Returns the violations of all non-linearizable objects, once the check has finished. The verdict contains
    /// only the earliest.
    #[must_use]
    pub fn failures(&self) -> &[Failure] {
        &self.failures
    }

    /// Examines about `looks` more operations. Returns the result once it is known.
    pub fn advance(&mut self, looks: u64) -> Option<Checked> {
        self.spent.pause = self.spent.looks.saturating_add(looks);
        while let Some((object, was_long)) = self.open.pop_front() {
            if self.spent.looks >= self.spent.pause || !self.search(object, was_long) {
                self.open.push_front((object, was_long));
                return None;
            }
        }
        if let Some((broken, why)) = self.broken.pop() {
            if self.broken.is_empty() && self.first.is_none() {
                let failure = self.explain(broken, why, SHRINKING);
                self.failures.push(failure);
            } else {
                let failure = self.explain(broken, why.clone(), 0);
                let is_later =
                    |(.., first): &(usize, Why, usize)| self.end(&self.failures[*first]) > self.end(&failure);
                if self.first.as_ref().is_none_or(is_later) {
                    self.first = Some((broken, why, self.failures.len()));
                }
                self.failures.push(failure);
                return None;
            }
        } else if let Some((broken, why, first)) = self.first.take() {
            self.failures[first] = self.explain(broken, why, SHRINKING);
        }
        Some(self.checked())
    }

    fn explain(&mut self, broken: usize, why: Why, shrinking: u64) -> Failure {
        explained(&mut self.object, &self.calls, &self.objects[broken], why, self.budget, shrinking)
    }

    /// Returns the event number at which the failing operation returns.
    fn end(&self, failure: &Failure) -> Option<u64> {
        self.calls[failure.stuck as usize].returned.map(|(at, _)| at)
    }

    /// Returns the budget for the next search, given that `looks` operations have been examined in total. Each
    /// object first gets only a share of the remaining budget, so that it cannot starve the others. The share is
    /// small, because a search that exhausts it must start over.
    fn share(&self, looks: u64) -> u64 {
        let left = self.budget.looks.saturating_sub(looks - self.stretched);
        if self.open.is_empty() { left } else { left / (1 + self.open.len() as u64).max(8) }
    }

    /// Starts or resumes the check of an object, and returns false if it paused. `is_retry` is whether an earlier
    /// search of the object exhausted its budget.
    fn search(&mut self, object: usize, was_long: bool) -> bool {
        let places = &self.objects[object];
        let mut search = match self.under_way.take() {
            Some(UnderWay::Search(search)) => search,
            Some(UnderWay::Stretches(stretches, limit)) => return self.go_through(stretches, limit),
            None => {
                self.spent.looks += places.len() as u64;
                self.spent.forget();
                self.object.forget();
                self.spent.budget.looks = self.spent.looks + self.share(self.spent.looks);
                match Guide::new(&self.object, &self.calls, places) {
                    Guide::Order(order) => {
                        self.orders.push(order);
                        return true;
                    }
                    Guide::Never(why) => {
                        self.broken.push((object, why));
                        return true;
                    }
                    Guide::Ranks(ranks) => {
                        let model = self.object.model();
                        let object = std::mem::replace(&mut self.object, Object::new(model));
                        let part = Part::new(object, &self.calls, places, ranks.as_ref(), |_| false);
                        Search::Part(Box::new(part))
                    }
                    Guide::Pairs(pairs) => Search::Pairs(pairs),
                }
            }
        };
        let found = search.search(&mut self.spent);
        if found == Found::Paused {
            self.under_way = Some(UnderWay::Search(search));
            return false;
        }
        let deepest = search.deepest();
        if let Some(object) = search.into_object() {
            self.object = object;
        }
        match found {
            Found::Order(order) => self.orders.push(order),
            Found::Nothing => self.broken.push((object, Why { deepest, ..Why::default() })),
            Found::Exhausted | Found::Paused => {
                let is_long = self.spent.looks > self.spent.budget.looks;
                if is_long && !was_long {
                    // The other objects may leave enough budget for a second search.
                    self.open.push_back((object, true));
                    return true;
                }
                let limit = if is_long { Limit::Looks } else { Limit::Memory };
                let stretches = Stretches::new(&self.object, &self.calls, &self.objects[object]);
                return self.go_through(Box::new(stretches), limit);
            }
        }
        true
    }

    /// Resumes the segment-by-segment check of an object whose search exceeded `limit`. Returns false if the check
    /// paused.
    fn go_through(&mut self, mut stretches: Box<Stretches>, limit: Limit) -> bool {
        let left = (self.budget.looks / 4).saturating_sub(self.stretched);
        let looks =
            stretches.advance(&self.calls, left.min(self.spent.pause.saturating_sub(self.spent.looks)));
        self.spent.looks += looks;
        self.stretched += looks;
        if !stretches.is_over() && looks < left {
            self.under_way = Some(UnderWay::Stretches(stretches, limit));
            return false;
        }
        match stretches.end() {
            Ended::Order(order) => self.orders.push(order),
            Ended::Not(failure) => self.failures.push(failure),
            Ended::Doubts(doubts) => {
                self.doubts.extend(doubts);
                self.limit = Some(limit);
            }
        }
        true
    }

    fn checked(&mut self) -> Checked {
        // If several keys fail, the earliest failure is reported.
        let first = self.failures.iter().min_by_key(|failure| self.end(failure)).cloned();
        let verdict = match first {
            Some(failure) => Verdict::Not(failure),
            None if self.limit.is_some() => Verdict::Undecided,
            None => {
                let (order, mut points) = merged(&self.calls, &self.orders);
                for point in points.iter_mut().flatten() {
                    *point = self.moments[*point as usize];
                }
                Verdict::Linearizable { order, points }
            }
        };
        let limit = self.limit.filter(|_| verdict == Verdict::Undecided);
        let doubts = if limit.is_some() { std::mem::take(&mut self.doubts) } else { Vec::new() };
        let (keys, configurations) = (self.keys, self.spent.configurations);
        Checked { verdict, keys, configurations, limit, doubts }
    }
}

/// Merges keys that are written together into one object, and maps each merged key to the key that represents its
/// object.
fn joined(calls: &[Call]) -> BTreeMap<u32, u32> {
    let mut joined: BTreeMap<u32, u32> = BTreeMap::new();
    for call in calls {
        let Doing::Both { other, .. } = call.doing else { continue };
        let known = |key: &u32| joined.get(key).copied().unwrap_or(*key);
        let (one, other) = (known(&call.key), known(&other));
        if one != other {
            joined.values_mut().filter(|known| **known == other).for_each(|known| *known = one);
            joined.insert(other, one);
        }
    }
    joined
}

/// Replaces the times in `calls` with event numbers, and also returns the time of each event.
fn numbered(calls: &[Call]) -> (Vec<Call>, Vec<u64>) {
    let times: Vec<_> =
        calls.iter().map(|call| (call.process, call.called, call.returned.map(|(at, _)| at))).collect();
    let events = in_order(&times);
    drop(times);
    let mut numbered = calls.to_vec();
    let mut moments = Vec::new();
    for (number, Event { at, place, is_return }) in (0..).zip(events) {
        let call = &mut numbered[place as usize];
        if !is_return {
            call.called = number;
        } else if let Some((at, _)) = &mut call.returned {
            *at = number;
        }
        moments.push(at);
    }
    (numbered, moments)
}

/// Merges the orders of all keys. Also returns the moment at which each operation takes effect.
fn merged(calls: &[Call], orders: &[Vec<u32>]) -> (Vec<u32>, Vec<Option<u64>>) {
    let mut points = vec![None; calls.len()];
    let mut timed = Vec::new();
    for order in orders {
        let mut now = 0;
        for place in order {
            now = calls[*place as usize].called.max(now);
            points[*place as usize] = Some(now);
            timed.push((now, *place));
        }
    }
    // The sort is stable, so operations on the same key keep their order.
    timed.sort_by_cached_key(|(at, _)| *at);
    (timed.into_iter().map(|(_, place)| place).collect(), points)
}

#[cfg(test)]
mod tests {
    use super::super::Answer;
    use super::*;

    fn call(doing: Doing, called: u64, returned: u64, told: Answer) -> Call {
        Call { process: called as u32, key: 0, doing, called, returned: Some((returned, told)) }
    }

    /// A compare-and-set that learns late that it found another value. Until then it explains a read.
    fn late() -> Vec<Call> {
        let (one, two) = (Datum(1), Datum(2));
        vec![
            call(Doing::Write(one), 0, 1, Answer::Done),
            call(Doing::Cas { expect: one, value: two }, 2, 9, Answer::Differs),
            call(Doing::Read, 3, 4, Answer::Value(two)),
            call(Doing::Read, 5, 6, Answer::Value(two)),
        ]
    }

    /// Four overlapping writes of two values, and two reads after them. No guide knows an order.
    fn repeated() -> Vec<Call> {
        let write = |n: u64| call(Doing::Write(Datum(n as u32 / 2)), n, 10 + n, Answer::Done);
        let read = |n: u64| call(Doing::Read, 20 + 2 * n, 21 + 2 * n, Answer::Value(Datum(0)));
        (0..4).map(write).chain((0..2).map(read)).collect()
    }

    /// Two swaps of the first value clash only because a third shows that one without an answer took effect.
    #[test]
    fn what_a_clash_rests_on_is_named_too() {
        let [five, six, seven] = [Datum(5), Datum(6), Datum(7)];
        let cas = |expect, value| Doing::Cas { expect, value };
        let calls = [
            call(cas(Datum::NIL, five), 1, 8, Answer::Done),
            Call { returned: None, ..call(cas(Datum::NIL, six), 2, 0, Answer::Done) },
            call(cas(six, seven), 5, 7, Answer::Done),
        ];
        let checked = check(&Object::new(Model::CasRegister), &calls, Budget::default());
        let Verdict::Not(failure) = checked.verdict else { panic!("{:?}", checked.verdict) };
        assert_eq!((failure.stuck, failure.unordered, failure.is_exact), (0, vec![0, 2], true));
    }

    #[test]
    fn what_there_was_too_little_of() {
        // Every value is replaced by every other as often as back, except for one: no order, but many beginnings.
        let swap = |n: u64| Doing::Cas { expect: Datum(n as u32 % 4), value: Datum((n as u32 / 4) % 4) };
        let begin = call(Doing::Write(Datum(0)), 0, 1, Answer::Done);
        let swaps = (1..50).map(|n| call(swap(n), 1 + n, 99 + n, Answer::Done));
        let calls: Vec<Call> = std::iter::once(begin).chain(swaps).collect();
        let object = Object::new(Model::CasRegister);
        for (budget, limit) in [
            (Budget { looks: 1, ..Budget::default() }, Limit::Looks),
            (Budget { words: 1, ..Budget::default() }, Limit::Memory),
        ] {
            let checked = check(&object, &calls, budget);
            assert_eq!((checked.verdict, checked.limit), (Verdict::Undecided, Some(limit)));
        }
        assert_eq!(check(&object, &repeated(), Budget::default()).limit, None);
    }

    #[test]
    fn slices_of_any_size_give_the_same() {
        let (object, calls) = (Object::new(Model::CasRegister), repeated());
        let whole = check(&object, &calls, Budget::default());
        let mut checking = Checking::new(&object, &calls, Budget::default());
        let (mut slices, mut checked) = (0, None);
        while checked.is_none() {
            checked = checking.advance(1);
            slices += 1;
        }
        assert!(checked == Some(whole) && slices > 5, "{slices}");
    }

    #[test]
    fn what_a_later_answer_excludes_is_not_blamed_on_the_earlier_one() {
        let (object, calls) = (Object::new(Model::CasRegister), late());
        let Verdict::Not(failure) = check(&object, &calls, Budget::default()).verdict else {
            panic!("it is")
        };
        assert_eq!((failure.stuck, failure.unordered, failure.is_exact), (1, vec![1, 2], true));
        assert_eq!(failure.prefix, [0, 1, 2, 3]);
    }

    #[test]
    fn a_place_that_takes_too_much_to_find_is_said_to_be_about_there() {
        let (mut object, mut calls) = (Object::new(Model::CasRegister), repeated());
        calls.push(call(Doing::Read, 30, 31, Answer::Value(Datum(1))));
        let why = Why::default();
        let nothing = Budget { looks: 0, words: 0 };
        let failure = explained(&mut object, &numbered(&calls).0, &[0, 1, 2, 3, 4, 5, 6], why, nothing, 0);
        assert!(!failure.is_exact && failure.unordered.contains(&failure.stuck), "{failure:?}");
    }
}
