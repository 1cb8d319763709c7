//! Checks a complete history for linearizability.

mod threads;

use super::explain::{SHRINK_BUDGET, explain_failure};
use super::key_search::{BudgetUsage, KeySearchResult, SingleKeySearch};
use super::moments::{Event, ordered_events};
use super::online::Lineariser;
use super::precheck::{LinearizationSearch, PrecheckResult, target_element};
use super::segments::{InconclusiveRange, SegmentCheckResult, SegmentChecker};
use super::verdict::{Budget, Limit, LinearizabilityVerdict, LinearizabilityViolation};
use super::violation_hint::ViolationHint;
use super::{Call, Datum, Model, Object, ObjectOperation};
use std::collections::{BTreeMap, VecDeque};

/// The result of a linearizability check, with the amount of work that it took.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LinearizabilityReport {
    /// Whether the history is linearizable.
    pub verdict: LinearizabilityVerdict,
    /// The number of keys. Keys that form one object count as one.
    pub keys: u32,
    /// The number of search states that the linearizability check explored.
    pub configurations: u64,
    /// The resource that ran out, if the verdict is [`LinearizabilityVerdict::Undecided`].
    pub limit: Option<Limit>,
    /// The inconclusive ranges of the history, if the verdict is [`LinearizabilityVerdict::Undecided`].
    pub doubts: Vec<InconclusiveRange>,
}

/// Checks whether a complete history of operations on `object` is linearizable, within `budget`.
///
/// ```
/// use quorate_lab::check::linear::{ObjectResponse, Budget, Call, Datum, ObjectOperation, Model, Object, LinearizabilityVerdict, check};
/// let call = |process, doing, called, returned, answer| Call {
///     process, key: 0, doing, called, returned: Some((returned, answer)),
/// };
/// let calls = [
///     call(0, ObjectOperation::Write(Datum(1)), 0, 5, ObjectResponse::Done),
///     call(1, ObjectOperation::Read, 1, 2, ObjectResponse::Value(Datum(1))),
///     call(2, ObjectOperation::Read, 3, 4, ObjectResponse::Value(Datum::NIL)),
/// ];
/// let object = Object::new(Model::Register);
/// let LinearizabilityVerdict::Not(failure) = check(&object, &calls, Budget::default()).verdict else { panic!() };
/// assert_eq!((failure.stuck, failure.unordered), (2, vec![1, 2]));
/// let fine = check(&object, &calls[..2], Budget::default()).verdict;
/// assert_eq!(fine, LinearizabilityVerdict::Linearizable { order: vec![0, 1], points: vec![Some(0), Some(1)] });
/// ```
#[must_use]
pub fn check(object: &Object, calls: &[Call], budget: Budget) -> LinearizabilityReport {
    let mut checking = LinearizabilityCheck::new(object, calls, budget);
    loop {
        if let Some(checked) = checking.advance(u64::MAX) {
            return checked;
        }
    }
}

impl Lineariser {
    /// Searches the whole history so far. This may reach a verdict even if [`Lineariser::so_far`] is
    /// [`OnlineVerdict::Undecided`](super::OnlineVerdict::Undecided).
    #[must_use]
    pub fn settle(&self, budget: Budget) -> LinearizabilityVerdict {
        let kept: Vec<u32> =
            (0..self.calls().len() as u32).filter(|op_index| !self.is_rejected[*op_index as usize]).collect();
        let numbered = self.calls_with_event_numbers();
        let calls: Vec<Call> = kept.iter().map(|op_index| numbered[*op_index as usize]).collect();
        let whole =
            |op_indices: Vec<u32>| op_indices.into_iter().map(|op_index| kept[op_index as usize]).collect();
        match check(self.object(), &calls, budget).verdict {
            LinearizabilityVerdict::Linearizable { order, points } => {
                let mut all = vec![None; self.calls().len()];
                for (op_index, point) in kept.iter().zip(points) {
                    all[*op_index as usize] = point.map(|number| self.event_times[number as usize]);
                }
                LinearizabilityVerdict::Linearizable { order: whole(order), points: all }
            }
            LinearizabilityVerdict::Not(LinearizabilityViolation {
                key,
                stuck,
                prefix,
                unordered,
                is_exact,
            }) => {
                let stuck = kept[stuck as usize];
                let (prefix, unordered) = (whole(prefix), whole(unordered));
                LinearizabilityVerdict::Not(LinearizabilityViolation {
                    key,
                    stuck,
                    prefix,
                    unordered,
                    is_exact,
                })
            }
            LinearizabilityVerdict::Undecided => LinearizabilityVerdict::Undecided,
        }
    }
}

/// A linearizability check of a complete history that can be paused and resumed.
pub struct LinearizabilityCheck {
    object: Object,
    calls: Vec<Call>,
    event_times: Vec<u64>,
    key_count: u32,
    /// The operation indices for each independent object, which is a key, a group of keys that are written
    /// together, or a set element.
    ops_by_object: Vec<Vec<u32>>,
    /// The objects (keys or key groups) still to be checked, as indices into `ops_by_object`, each with whether an
    /// earlier search of it exhausted its budget.
    remaining_objects: VecDeque<(usize, bool)>,
    /// The paused check of the first remaining object (key or key group), if that check has begun.
    current_check: Option<PausedObjectCheck>,
    budget: Budget,
    usage: BudgetUsage,
    /// The number of operations examined by the fallback check ([`SegmentChecker`]), which has a separate budget.
    segment_check_work: u64,
    linearizations: Vec<Vec<u32>>,
    /// The objects that are not linearizable, each with what is known about the violation.
    failed_objects: Vec<(usize, ViolationHint)>,
    failures: Vec<LinearizabilityViolation>,
    /// If several objects are not linearizable, the one that fails earliest, as (object index, hint, index in
    /// `failures`). Only its explanation is minimised.
    earliest_failure: Option<(usize, ViolationHint, usize)>,
    exceeded_limit: Option<Limit>,
    inconclusive_ranges: Vec<InconclusiveRange>,
}

/// A paused linearizability check of one key, key group or set element.
enum PausedObjectCheck {
    /// The search for a linearization of all of the object's operations.
    Search(LinearizationSearch),
    /// The search exceeded the given limit, so the history is being checked segment by segment.
    Segments(Box<SegmentChecker>, Limit),
}

impl LinearizabilityCheck {
    /// Prepares a linearizability check of `calls` without starting it.
    #[must_use]
    pub fn new(object: &Object, calls: &[Call], budget: Budget) -> Self {
        let (calls, event_times) = assign_event_numbers(calls);
        let joined = merge_linked_keys(&calls);
        let mut objects: BTreeMap<(u32, Option<Datum>), Vec<u32>> = BTreeMap::new();
        for (op_index, call) in calls.iter().enumerate() {
            let key = joined.get(&call.key).copied().unwrap_or(call.key);
            objects.entry((key, target_element(call.doing))).or_default().push(op_index as u32);
        }
        let mut keys: Vec<u32> = objects.keys().map(|(key, _)| *key).collect();
        keys.dedup();
        Self {
            object: object.clone(),
            calls,
            event_times,
            key_count: keys.len() as u32,
            remaining_objects: (0..objects.len()).map(|object| (object, false)).collect(),
            ops_by_object: objects.into_values().collect(),
            current_check: None,
            budget,
            usage: BudgetUsage::new(budget),
            segment_check_work: 0,
            linearizations: Vec::new(),
            failed_objects: Vec::new(),
            failures: Vec::new(),
            earliest_failure: None,
            exceeded_limit: None,
            inconclusive_ranges: Vec::new(),
        }
    }

    /// Creates a check from results that were computed elsewhere: an order for each linearizable key, and a failure
    /// for each other key. `exceeded_limit` is the resource that ran out, if some key has neither.
    #[must_use]
    pub fn from_results(
        calls: &[Call],
        linearizations: Vec<Vec<u32>>,
        failures: Vec<LinearizabilityViolation>,
        exceeded_limit: Option<Limit>,
    ) -> Self {
        let all = Self::new(&Object::new(Model::Register), calls, Budget::default());
        Self { remaining_objects: VecDeque::new(), linearizations, failures, exceeded_limit, ..all }
    }

    /// Returns the violations of all non-linearizable objects, once the check has finished. The verdict contains
    /// only the earliest.
    #[must_use]
    pub fn failures(&self) -> &[LinearizabilityViolation] {
        &self.failures
    }

    /// Examines about `looks` more operations. Returns the result once it is known.
    pub fn advance(&mut self, looks: u64) -> Option<LinearizabilityReport> {
        self.usage.pause_threshold = self.usage.ops_examined.saturating_add(looks);
        while let Some((object, is_retry)) = self.remaining_objects.pop_front() {
            if self.usage.ops_examined >= self.usage.pause_threshold || !self.check_object(object, is_retry) {
                self.remaining_objects.push_front((object, is_retry));
                return None;
            }
        }
        if let Some((failed_object, hint)) = self.failed_objects.pop() {
            if self.failed_objects.is_empty() && self.earliest_failure.is_none() {
                let failure = self.explain(failed_object, hint, SHRINK_BUDGET);
                self.failures.push(failure);
            } else {
                let failure = self.explain(failed_object, hint.clone(), 0);
                let is_later = |(.., first): &(usize, ViolationHint, usize)| {
                    self.failure_event(&self.failures[*first]) > self.failure_event(&failure)
                };
                if self.earliest_failure.as_ref().is_none_or(is_later) {
                    self.earliest_failure = Some((failed_object, hint, self.failures.len()));
                }
                self.failures.push(failure);
                return None;
            }
        } else if let Some((failed_object, hint, first)) = self.earliest_failure.take() {
            self.failures[first] = self.explain(failed_object, hint, SHRINK_BUDGET);
        }
        Some(self.build_report())
    }

    fn explain(
        &mut self,
        failed_object: usize,
        hint: ViolationHint,
        shrinking: u64,
    ) -> LinearizabilityViolation {
        explain_failure(
            &mut self.object,
            &self.calls,
            &self.ops_by_object[failed_object],
            hint,
            self.budget,
            shrinking,
        )
    }

    /// Returns the event number at which the failing operation returns.
    fn failure_event(&self, failure: &LinearizabilityViolation) -> Option<u64> {
        self.calls[failure.stuck as usize].returned.map(|(at, _)| at)
    }

    /// Returns the budget for the next search, given that `looks` operations have been examined in total. Each
    /// object first gets only a share of the remaining budget, so that it cannot starve the others. The share is
    /// small, because a search that exhausts it must start over.
    fn budget_share(&self, looks: u64) -> u64 {
        let left = self.budget.looks.saturating_sub(looks - self.segment_check_work);
        if self.remaining_objects.is_empty() {
            left
        } else {
            left / (1 + self.remaining_objects.len() as u64).max(8)
        }
    }

    /// Starts or resumes the check of an object, and returns false if it paused. `is_retry` is whether an earlier
    /// search of the object exhausted its budget.
    fn check_object(&mut self, object: usize, is_retry: bool) -> bool {
        let op_indices = &self.ops_by_object[object];
        let mut search = match self.current_check.take() {
            Some(PausedObjectCheck::Search(search)) => search,
            Some(PausedObjectCheck::Segments(segments, limit)) => {
                return self.check_segments(segments, limit);
            }
            None => {
                self.usage.ops_examined += op_indices.len() as u64;
                self.usage.reset_memory();
                self.object.clear_states();
                self.usage.budget.looks =
                    self.usage.ops_examined + self.budget_share(self.usage.ops_examined);
                match PrecheckResult::new(&self.object, &self.calls, op_indices) {
                    PrecheckResult::Linearizable(order) => {
                        self.linearizations.push(order);
                        return true;
                    }
                    PrecheckResult::NotLinearizable(hint) => {
                        self.failed_objects.push((object, hint));
                        return true;
                    }
                    PrecheckResult::NeedsSearch(ranks) => {
                        let model = self.object.model();
                        let object = std::mem::replace(&mut self.object, Object::new(model));
                        let part =
                            SingleKeySearch::new(object, &self.calls, op_indices, ranks.as_ref(), |_| false);
                        LinearizationSearch::General(Box::new(part))
                    }
                    PrecheckResult::NeedsPairSearch(pairs) => LinearizationSearch::QueuePairs(pairs),
                }
            }
        };
        let found = search.search(&mut self.usage);
        if found == KeySearchResult::Paused {
            self.current_check = Some(PausedObjectCheck::Search(search));
            return false;
        }
        let valid_prefix_len = search.valid_prefix_len();
        if let Some(object) = search.into_object() {
            self.object = object;
        }
        match found {
            KeySearchResult::Linearizable(order) => self.linearizations.push(order),
            KeySearchResult::NotLinearizable => self
                .failed_objects
                .push((object, ViolationHint { valid_prefix_len, ..ViolationHint::default() })),
            KeySearchResult::BudgetExhausted | KeySearchResult::Paused => {
                let is_out_of_work = self.usage.ops_examined > self.usage.budget.looks;
                if is_out_of_work && !is_retry {
                    // The other objects may leave enough budget for a second search.
                    self.remaining_objects.push_back((object, true));
                    return true;
                }
                let limit = if is_out_of_work { Limit::Looks } else { Limit::Memory };
                let segments = SegmentChecker::new(&self.object, &self.calls, &self.ops_by_object[object]);
                return self.check_segments(Box::new(segments), limit);
            }
        }
        true
    }

    /// Resumes the segment-by-segment check of an object whose search exceeded `limit`. Returns false if the check
    /// paused.
    fn check_segments(&mut self, mut segments: Box<SegmentChecker>, limit: Limit) -> bool {
        let left = (self.budget.looks / 4).saturating_sub(self.segment_check_work);
        let looks = segments.advance(
            &self.calls,
            left.min(self.usage.pause_threshold.saturating_sub(self.usage.ops_examined)),
        );
        self.usage.ops_examined += looks;
        self.segment_check_work += looks;
        if !segments.is_finished() && looks < left {
            self.current_check = Some(PausedObjectCheck::Segments(segments, limit));
            return false;
        }
        match segments.finish() {
            SegmentCheckResult::Linearizable(order) => self.linearizations.push(order),
            SegmentCheckResult::NotLinearizable(failure) => self.failures.push(failure),
            SegmentCheckResult::Inconclusive(inconclusive) => {
                self.inconclusive_ranges.extend(inconclusive);
                self.exceeded_limit = Some(limit);
            }
        }
        true
    }

    fn build_report(&mut self) -> LinearizabilityReport {
        // If several keys fail, the earliest failure is reported.
        let first = self.failures.iter().min_by_key(|failure| self.failure_event(failure)).cloned();
        let verdict = match first {
            Some(failure) => LinearizabilityVerdict::Not(failure),
            None if self.exceeded_limit.is_some() => LinearizabilityVerdict::Undecided,
            None => {
                let (order, mut points) = merge_linearizations(&self.calls, &self.linearizations);
                for point in points.iter_mut().flatten() {
                    *point = self.event_times[*point as usize];
                }
                LinearizabilityVerdict::Linearizable { order, points }
            }
        };
        let limit = self.exceeded_limit.filter(|_| verdict == LinearizabilityVerdict::Undecided);
        let doubts = if limit.is_some() { std::mem::take(&mut self.inconclusive_ranges) } else { Vec::new() };
        let (keys, configurations) = (self.key_count, self.usage.visited_state_count);
        LinearizabilityReport { verdict, keys, configurations, limit, doubts }
    }
}

/// Merges keys that are written together into one object, and maps each merged key to the key that represents its
/// object.
fn merge_linked_keys(calls: &[Call]) -> BTreeMap<u32, u32> {
    let mut joined: BTreeMap<u32, u32> = BTreeMap::new();
    for call in calls {
        let ObjectOperation::Both { other, .. } = call.doing else { continue };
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
fn assign_event_numbers(calls: &[Call]) -> (Vec<Call>, Vec<u64>) {
    let times: Vec<_> =
        calls.iter().map(|call| (call.process, call.called, call.returned.map(|(at, _)| at))).collect();
    let events = ordered_events(&times);
    drop(times);
    let mut numbered = calls.to_vec();
    let mut event_times = Vec::new();
    for (number, Event { at, place, is_return }) in (0..).zip(events) {
        let call = &mut numbered[place as usize];
        if !is_return {
            call.called = number;
        } else if let Some((at, _)) = &mut call.returned {
            *at = number;
        }
        event_times.push(at);
    }
    (numbered, event_times)
}

/// Merges the orders of all keys. Also returns the moment at which each operation takes effect.
fn merge_linearizations(calls: &[Call], orders: &[Vec<u32>]) -> (Vec<u32>, Vec<Option<u64>>) {
    let mut points = vec![None; calls.len()];
    let mut timed = Vec::new();
    for order in orders {
        let mut now = 0;
        for op_index in order {
            now = calls[*op_index as usize].called.max(now);
            points[*op_index as usize] = Some(now);
            timed.push((now, *op_index));
        }
    }
    // The sort is stable, so operations on the same key keep their order.
    timed.sort_by_cached_key(|(at, _)| *at);
    (timed.into_iter().map(|(_, op_index)| op_index).collect(), points)
}

#[cfg(test)]
mod tests {
    use super::super::ObjectResponse;
    use super::*;

    fn call(doing: ObjectOperation, called: u64, returned: u64, told: ObjectResponse) -> Call {
        Call { process: called as u32, key: 0, doing, called, returned: Some((returned, told)) }
    }

    /// A compare-and-set that learns late that it found another value. Until then it explains a read.
    fn late() -> Vec<Call> {
        let (one, two) = (Datum(1), Datum(2));
        vec![
            call(ObjectOperation::Write(one), 0, 1, ObjectResponse::Done),
            call(ObjectOperation::Cas { expect: one, value: two }, 2, 9, ObjectResponse::Differs),
            call(ObjectOperation::Read, 3, 4, ObjectResponse::Value(two)),
            call(ObjectOperation::Read, 5, 6, ObjectResponse::Value(two)),
        ]
    }

    /// Four overlapping writes of two values, and two reads after them. No guide knows an order.
    fn repeated() -> Vec<Call> {
        let write =
            |n: u64| call(ObjectOperation::Write(Datum(n as u32 / 2)), n, 10 + n, ObjectResponse::Done);
        let read =
            |n: u64| call(ObjectOperation::Read, 20 + 2 * n, 21 + 2 * n, ObjectResponse::Value(Datum(0)));
        (0..4).map(write).chain((0..2).map(read)).collect()
    }

    /// Two swaps of the first value clash only because a third shows that one without an answer took effect.
    #[test]
    fn what_a_clash_rests_on_is_named_too() {
        let [five, six, seven] = [Datum(5), Datum(6), Datum(7)];
        let cas = |expect, value| ObjectOperation::Cas { expect, value };
        let calls = [
            call(cas(Datum::NIL, five), 1, 8, ObjectResponse::Done),
            Call { returned: None, ..call(cas(Datum::NIL, six), 2, 0, ObjectResponse::Done) },
            call(cas(six, seven), 5, 7, ObjectResponse::Done),
        ];
        let checked = check(&Object::new(Model::CasRegister), &calls, Budget::default());
        let LinearizabilityVerdict::Not(failure) = checked.verdict else { panic!("{:?}", checked.verdict) };
        assert_eq!((failure.stuck, failure.unordered, failure.is_exact), (0, vec![0, 2], true));
    }

    #[test]
    fn what_there_was_too_little_of() {
        // Every value is replaced by every other as often as back, except for one: no order, but many beginnings.
        let swap =
            |n: u64| ObjectOperation::Cas { expect: Datum(n as u32 % 4), value: Datum((n as u32 / 4) % 4) };
        let begin = call(ObjectOperation::Write(Datum(0)), 0, 1, ObjectResponse::Done);
        let swaps = (1..50).map(|n| call(swap(n), 1 + n, 99 + n, ObjectResponse::Done));
        let calls: Vec<Call> = std::iter::once(begin).chain(swaps).collect();
        let object = Object::new(Model::CasRegister);
        for (budget, limit) in [
            (Budget { looks: 1, ..Budget::default() }, Limit::Looks),
            (Budget { words: 1, ..Budget::default() }, Limit::Memory),
        ] {
            let checked = check(&object, &calls, budget);
            assert_eq!((checked.verdict, checked.limit), (LinearizabilityVerdict::Undecided, Some(limit)));
        }
        assert_eq!(check(&object, &repeated(), Budget::default()).limit, None);
    }

    #[test]
    fn slices_of_any_size_give_the_same() {
        let (object, calls) = (Object::new(Model::CasRegister), repeated());
        let whole = check(&object, &calls, Budget::default());
        let mut checking = LinearizabilityCheck::new(&object, &calls, Budget::default());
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
        let LinearizabilityVerdict::Not(failure) = check(&object, &calls, Budget::default()).verdict else {
            panic!("it is")
        };
        assert_eq!((failure.stuck, failure.unordered, failure.is_exact), (1, vec![1, 2], true));
        assert_eq!(failure.prefix, [0, 1, 2, 3]);
    }

    #[test]
    fn a_place_that_takes_too_much_to_find_is_said_to_be_about_there() {
        let (mut object, mut calls) = (Object::new(Model::CasRegister), repeated());
        calls.push(call(ObjectOperation::Read, 30, 31, ObjectResponse::Value(Datum(1))));
        let hint = ViolationHint::default();
        let nothing = Budget { looks: 0, words: 0 };
        let failure = explain_failure(
            &mut object,
            &assign_event_numbers(&calls).0,
            &[0, 1, 2, 3, 4, 5, 6],
            hint,
            nothing,
            0,
        );
        assert!(!failure.is_exact && failure.unordered.contains(&failure.stuck), "{failure:?}");
    }
}
