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
use super::key_search::{BudgetUsage, IndexLinkedList, KeySearchResult, LinearizedSet, StableBuildHasher};
use super::{Call, Datum, ObjectOperation, ObjectResponse, State};
use std::collections::{BTreeMap, HashSet};

/// An enqueue (put) or dequeue (take) operation in a queue's history.
#[derive(Clone, Copy, Debug)]
struct QueueOperation {
    /// The index of the operation's value, or [`EMPTY_VALUE_INDEX`] for a take that found the queue empty.
    value_index: usize,
    invoked_at: u64,
    returned_at: u64,
    op_index: u32,
}

const EMPTY_VALUE_INDEX: usize = 0;

/// Either all puts or all takes, numbered from 1 in order of return, with linked lists of those that are still
/// unpaired.
struct QueueOperationLists {
    operations: Vec<QueueOperation>,
    by_return_time: IndexLinkedList,
    by_invoke_time: IndexLinkedList,
    /// The operations grouped by value, and sorted by return time within each group. Each group starts with a
    /// sentinel entry. `by_value_then_invoke` is the same, but sorted by invocation time.
    by_value_then_return: IndexLinkedList,
    by_value_then_invoke: IndexLinkedList,
    /// For each value, the operation that returns first among those that could go next. This is set by
    /// `update_candidates`.
    candidate_per_value: Vec<u32>,
}

/// The operation number that means "no operation". In the take position of a put and take pair, it stands for a
/// take that never returned.
const NO_OPERATION: u32 = 0;

impl QueueOperationLists {
    fn new(mut operations: Vec<QueueOperation>, values: usize) -> Self {
        operations.sort_unstable_by_key(|operation| (operation.returned_at, operation.invoked_at));
        let count = operations.len() as u32;
        let mut calls: Vec<u32> = (1..=count).collect();
        calls.sort_unstable_by_key(|number| operations[*number as usize - 1].invoked_at);
        let alike = |order: &mut dyn Iterator<Item = u32>| {
            let mut lists: Vec<Vec<u32>> = (1..).take(values).map(|head| vec![count + head]).collect();
            order.for_each(|number| lists[operations[number as usize - 1].value_index].push(number));
            IndexLinkedList::new(lists.into_iter().flatten(), operations.len() + values)
        };
        Self {
            by_value_then_return: alike(&mut (1..=count)),
            by_value_then_invoke: alike(&mut calls.iter().copied()),
            by_return_time: IndexLinkedList::new(1..=count, operations.len()),
            by_invoke_time: IndexLinkedList::new(calls, operations.len()),
            candidate_per_value: vec![NO_OPERATION; values],
            operations,
        }
    }

    fn get(&self, number: u32) -> QueueOperation {
        self.operations[number as usize - 1]
    }

    fn next_to_return(&self) -> Option<QueueOperation> {
        let next = self.by_return_time.next(NO_OPERATION);
        (next != NO_OPERATION).then(|| self.get(next))
    }

    /// The time at which the next remaining operation returns.
    fn next_return_time(&self) -> u64 {
        self.next_to_return().map_or(NEVER, |next| next.returned_at)
    }

    /// Returns the remaining operations that were invoked before `limit`.
    fn invoked_before(&self, limit: u64) -> impl Iterator<Item = (u32, QueueOperation)> + '_ {
        let next = |number| Some(self.by_invoke_time.next(number)).filter(|next| *next != NO_OPERATION);
        let left = std::iter::successors(next(NO_OPERATION), move |number| next(*number));
        left.map(|number| (number, self.get(number)))
            .take_while(move |(_, operation)| operation.invoked_at < limit)
    }

    /// For each value, finds the operation that returns first among those invoked before `limit`. Returns the
    /// number of operations examined.
    fn update_candidates(&mut self, limit: u64) -> u64 {
        let (mut first, mut count) = (std::mem::take(&mut self.candidate_per_value), 0);
        first.fill(u32::MAX);
        for (number, operation) in self.invoked_before(limit) {
            first[operation.value_index] = first[operation.value_index].min(number);
            count += 1;
        }
        self.candidate_per_value = first;
        count
    }

    /// Returns the numbers of the unpaired operations on the value with index `value`, in the order of `links`.
    fn remaining_with_value<'a>(
        &'a self,
        value: usize,
        links: &'a IndexLinkedList,
    ) -> impl Iterator<Item = u32> + 'a {
        let count = self.operations.len() as u32;
        let head = count + 1 + value as u32;
        let left = std::iter::successors(Some(links.next(head)), |number| Some(links.next(*number)));
        left.take_while(move |number| (1..=count).contains(number))
    }

    /// Whether the operation returns before all other remaining ones with the same value.
    fn returns_first_for_value(&self, number: u32) -> bool {
        self.remaining_with_value(self.get(number).value_index, &self.by_value_then_return).next()
            == Some(number)
    }

    fn all_lists_mut(&mut self) -> [&mut IndexLinkedList; 4] {
        [
            &mut self.by_return_time,
            &mut self.by_invoke_time,
            &mut self.by_value_then_return,
            &mut self.by_value_then_invoke,
        ]
    }

    fn unlink(&mut self, number: u32) {
        self.all_lists_mut().into_iter().for_each(|links| links.unlink(number));
    }

    fn relink(&mut self, number: u32) {
        self.all_lists_mut().into_iter().for_each(|links| links.relink(number));
    }
}

/// The 1-based numbers of the operations that enqueue (put) and dequeue (take) one value. A take that finds the
/// queue empty has no put.
type PutTakePair = (u32, u32);

struct PairSearchStep {
    pair: PutTakePair,
    /// The index in `pending_takes` of the take that removed the value, if that take never returned.
    pending_take_index: Option<usize>,
    /// The earliest times at which the put and the take can take effect.
    effect_times: (u64, u64),
    /// The other put and take pairs that the search can try at this step when it backtracks.
    alternatives: Vec<PutTakePair>,
}

/// A backtracking search for a valid order of put and take pairs.
pub(super) struct PutTakePairSearch {
    puts: QueueOperationLists,
    takes: QueueOperationLists,
    /// The invocation time and index of each take operation that never returned, in invocation order.
    pending_takes: Vec<(u64, u32)>,
    pending_takes_used: usize,
    steps: Vec<PairSearchStep>,
    /// The set of operations that have been paired. Takes are numbered before puts.
    paired_operations: LinearizedSet,
    /// The search states that have been visited. Only states with more than one choice are stored.
    visited_states: HashSet<Box<[u64]>, StableBuildHasher>,
}

impl PutTakePairSearch {
    /// Creates a search over the operations at the given indices, or returns `None` if the result of a completed
    /// take is unknown.
    pub(super) fn new(calls: &[Call], op_indices: &[u32]) -> Option<Self> {
        let (mut puts, mut takes, mut pending_takes) = (Vec::new(), Vec::new(), Vec::new());
        let mut values = BTreeMap::from([(Datum::NIL, EMPTY_VALUE_INDEX)]);
        for op_index in op_indices {
            let Call { doing, called, returned, .. } = calls[*op_index as usize];
            let end = returned.map_or(NEVER, |(at, _)| at);
            let mut operation = |value_index| {
                let next = values.len();
                let value_index = *values.entry(value_index).or_insert(next);
                QueueOperation { value_index, invoked_at: called, returned_at: end, op_index: *op_index }
            };
            match (doing, returned) {
                (ObjectOperation::Put(value_index), None | Some((_, ObjectResponse::Done))) => {
                    puts.push(operation(value_index))
                }
                (ObjectOperation::Take, Some((_, ObjectResponse::Value(value_index)))) => {
                    takes.push(operation(value_index))
                }
                (ObjectOperation::Take, None) => pending_takes.push((called, *op_index)),
                _ => return None,
            }
        }
        pending_takes.sort_unstable();
        let (puts, takes) =
            (QueueOperationLists::new(puts, values.len()), QueueOperationLists::new(takes, values.len()));
        Some(Self {
            paired_operations: LinearizedSet::new(takes.operations.len() + puts.operations.len()),
            visited_states: HashSet::with_hasher(StableBuildHasher),
            steps: Vec::new(),
            pending_takes_used: 0,
            pending_takes,
            takes,
            puts,
        })
    }

    /// Returns whether, after removing the pair, every remaining take of `value` still has a put that was invoked
    /// before the take returns. Takes that return after the pair's take are not affected.
    fn has_enough_puts(&self, value: usize, (put, take): PutTakePair) -> bool {
        let mut puts = self
            .puts
            .remaining_with_value(value, &self.puts.by_value_then_invoke)
            .filter(|other| *other != put);
        let mut takes = self
            .takes
            .remaining_with_value(value, &self.takes.by_value_then_return)
            .take_while(|other| *other != take);
        takes.all(|take| {
            let returned = self.takes.get(take).returned_at;
            puts.next().is_some_and(|put| self.puts.get(put).invoked_at < returned)
        })
    }

    /// Runs the search, or continues it after a pause. The work and memory are added to `spent`.
    pub(super) fn search(&mut self, spent: &mut BudgetUsage) -> KeySearchResult {
        let mut values = EMPTY_VALUE_INDEX + 1..self.puts.candidate_per_value.len();
        if self.steps.is_empty()
            && !values.all(|value| self.has_enough_puts(value, (NO_OPERATION, NO_OPERATION)))
        {
            return KeySearchResult::NotLinearizable;
        }
        loop {
            if spent.ops_examined >= spent.pause_threshold {
                return KeySearchResult::Paused;
            }
            spent.ops_examined += 1;
            if self.takes.next_to_return().is_none() {
                return KeySearchResult::Linearizable(self.linearization());
            }
            let mut choices = self.candidate_pairs(spent);
            if choices.len() > 1 && !self.mark_visited(spent) {
                choices.clear();
            }
            if spent.is_over_budget(0) {
                return KeySearchResult::BudgetExhausted;
            }
            let next = loop {
                match choices.pop() {
                    Some(next) if next.0 == NO_OPERATION => break next,
                    Some(next) if self.has_enough_puts(self.puts.get(next.0).value_index, next) => {
                        break next;
                    }
                    Some(_) => {}
                    None => match self.backtrack() {
                        Some(others) => choices = others,
                        None => return KeySearchResult::NotLinearizable,
                    },
                }
            };
            self.push_pair(next, choices);
        }
    }

    /// Returns the times at which the last put and the last take took effect.
    fn last_effect_times(&self) -> (u64, u64) {
        self.steps.last().map_or((0, 0), |step| step.effect_times)
    }

    /// Returns whether a take that finds the queue empty may have to take effect before `take` is invoked.
    fn may_follow_empty_take(&self, take: u32) -> bool {
        let empty =
            self.takes.remaining_with_value(EMPTY_VALUE_INDEX, &self.takes.by_value_then_invoke).next();
        empty.is_some_and(|empty| self.takes.get(empty).invoked_at < self.takes.get(take).invoked_at)
    }

    /// Returns the unpaired takes that could replace `take` in a pair, because they remove the same value and were
    /// invoked earlier.
    fn alternative_takes(&self, take: u32, pending_take: Option<&(u64, u32)>) -> Vec<u32> {
        let QueueOperation { value_index, mut invoked_at, .. } = self.takes.get(take);
        let mut alternatives = Vec::new();
        for other in self.takes.remaining_with_value(value_index, &self.takes.by_value_then_return) {
            if self.takes.get(other).invoked_at < invoked_at {
                invoked_at = self.takes.get(other).invoked_at;
                alternatives.push(other);
            }
        }
        if pending_take.is_some_and(|(pending_take, _)| *pending_take < invoked_at) {
            alternatives.push(NO_OPERATION);
        }
        alternatives
    }

    /// Returns the put and take pairs that could be linearized next, with the most likely one last. If one pair is
    /// known to be safe, only that pair is returned.
    fn candidate_pairs(&mut self, spent: &mut BudgetUsage) -> Vec<PutTakePair> {
        let Some(urgent) = self.takes.next_to_return() else { return Vec::new() };
        let limit = self.puts.next_return_time().min(urgent.returned_at);
        let is_empty = |(_, operation): &(u32, QueueOperation)| operation.value_index == EMPTY_VALUE_INDEX;
        if self.last_effect_times().1 < limit
            && let Some((empty, _)) = self.takes.invoked_before(limit).find(is_empty)
        {
            return vec![(NO_OPERATION, empty)];
        }
        let looks = self.takes.update_candidates(urgent.returned_at) + self.puts.update_candidates(limit);
        // Scanning an operation is cheap compared with the fixed cost of this function.
        spent.ops_examined += 8 + looks / 16;
        let pending_take = self
            .pending_takes
            .get(self.pending_takes_used)
            .filter(|(called, _)| *called < urgent.returned_at);
        let mut choices = Vec::new();
        for (put, QueueOperation { value_index, .. }) in self.puts.invoked_before(limit) {
            let take = self.takes.candidate_per_value[value_index];
            if self.puts.candidate_per_value[value_index] != put {
                continue;
            }
            if take == u32::MAX {
                if pending_take.is_some() {
                    choices.push((put, NO_OPERATION));
                }
                continue;
            }
            choices.push((put, take));
            if self.may_follow_empty_take(take) {
                choices
                    .extend(self.alternative_takes(take, pending_take).into_iter().map(|rival| (put, rival)));
            } else if self.puts.returns_first_for_value(put) && self.takes.returns_first_for_value(take) {
                return vec![(put, take)];
            }
        }
        // A take that never returned is the last resort. Among several values, prefer the one whose put returns first.
        choices.sort_unstable_by_key(|(put, take)| std::cmp::Reverse((*take == NO_OPERATION, *put)));
        choices
    }

    fn push_pair(&mut self, pair: PutTakePair, alternatives: Vec<PutTakePair>) {
        let (put, take) = pair;
        let (mut effect_times, mut pending_take_index) = (self.last_effect_times(), None);
        if put != NO_OPERATION {
            effect_times.0 = effect_times.0.max(self.puts.get(put).invoked_at);
            self.puts.unlink(put);
            self.paired_operations.insert((self.takes.operations.len() as u32) + put - 1);
        }
        let called = if take == NO_OPERATION {
            pending_take_index = Some(self.pending_takes_used);
            self.pending_takes_used += 1;
            self.pending_takes[self.pending_takes_used - 1].0
        } else {
            self.takes.unlink(take);
            self.paired_operations.insert(take - 1);
            self.takes.get(take).invoked_at
        };
        effect_times.1 = effect_times.1.max(effect_times.0).max(called);
        if put == NO_OPERATION {
            // Later puts take effect after this time.
            effect_times.0 = effect_times.1;
        }
        self.steps.push(PairSearchStep { pair, pending_take_index, effect_times, alternatives });
    }

    /// Undoes the last choice of a put and take pair, and returns the untried alternatives to that pair.
    fn backtrack(&mut self) -> Option<Vec<PutTakePair>> {
        let PairSearchStep { pair: (put, take), alternatives, .. } = self.steps.pop()?;
        if take == NO_OPERATION {
            self.pending_takes_used -= 1;
        } else {
            self.paired_operations.remove(take - 1);
            self.takes.relink(take);
        }
        if put != NO_OPERATION {
            self.paired_operations.remove((self.takes.operations.len() as u32) + put - 1);
            self.puts.relink(put);
        }
        Some(alternatives)
    }

    /// Marks the current search state as visited, and returns whether it is new.
    fn mark_visited(&mut self, spent: &mut BudgetUsage) -> bool {
        let mut key = Vec::new();
        self.paired_operations.write_cache_key(State(0), &mut key);
        let words = key.len();
        let is_new = self.visited_states.insert(key.into());
        if is_new {
            spent.charge_visited_state(words);
        }
        is_new
    }

    /// Returns all operations in the order in which they take effect. In a tie, operations from before an empty
    /// take come first, and puts come before takes.
    fn linearization(&self) -> Vec<u32> {
        let (mut order, mut segment) = (Vec::new(), 0);
        for (position, PairSearchStep { pair: (put, take), pending_take_index, effect_times, .. }) in
            self.steps.iter().enumerate()
        {
            let op_index = pending_take_index.map_or_else(
                || self.takes.get(*take).op_index,
                |pending_take_index| self.pending_takes[pending_take_index].1,
            );
            if *put == NO_OPERATION {
                order.push((effect_times.1, segment + 1, false, position, op_index));
                segment += 2;
            } else {
                order.push((effect_times.0, segment, false, position, self.puts.get(*put).op_index));
                order.push((effect_times.1, segment, true, position, op_index));
            }
        }
        // Add the values that remain in the queue. A put that never returned need not have happened.
        let mut left = self.puts.by_invoke_time.next(NO_OPERATION);
        while left != NO_OPERATION {
            let QueueOperation { invoked_at, returned_at, op_index, .. } = self.puts.get(left);
            if returned_at != NEVER {
                order.push((
                    invoked_at.max(self.last_effect_times().0),
                    segment,
                    false,
                    self.steps.len(),
                    op_index,
                ));
            }
            left = self.puts.by_invoke_time.next(left);
        }
        order.sort_unstable();
        order.into_iter().map(|(.., op_index)| op_index).collect()
    }
}
