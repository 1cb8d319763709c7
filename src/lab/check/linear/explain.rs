//! Explains why a history is not linearizable, by finding the first impossible response and a minimal set of
//! conflicting operations.

use super::key_search::{BudgetUsage, KeySearchResult, SingleKeySearch};
use super::precheck::{LinearizationSearch, PrecheckResult};
use super::verdict::{Budget, LinearizabilityViolation};
use super::violation_hint::ViolationHint;
use super::{Call, Model, Object, ObjectOperation, ObjectResponse};
use std::collections::BTreeSet;

/// The budget for minimising the set of conflicting operations, as a number of operations examined.
pub(super) const SHRINK_BUDGET: u64 = 1_000_000;
/// The budget for explaining a violation during a run, which corresponds to a few milliseconds.
const QUICK_EXPLAIN_BUDGET: Budget = Budget { looks: 100_000, words: 1 << 20 };

/// Tests whether prefixes of one key's history are linearizable, optionally ignoring some responses.
struct PrefixChecker<'a> {
    object: &'a mut Object,
    calls: Vec<Call>,
    /// The time and operation index of each return, in chronological order.
    returns: Vec<(u64, u32)>,
    budget_usage: BudgetUsage,
}

impl PrefixChecker<'_> {
    /// Searches for a linearization of the history's first `first` returns. If `counts` is given, only the
    /// responses of the operations that it selects are checked.
    fn check_prefix(&mut self, first: usize, counts: Option<&[bool]>) -> KeySearchResult {
        let returns = &self.returns[..first];
        let end = returns.last().map_or(0, |(at, _)| *at);
        let counts = |op_index: u32| counts.is_none_or(|counts| counts[op_index as usize]);
        let mut calls = self.calls.clone();
        calls.iter_mut().for_each(|call| call.returned = None);
        for (_, op_index) in returns.iter().filter(|(_, op_index)| counts(*op_index)) {
            calls[*op_index as usize].returned = self.calls[*op_index as usize].returned;
        }
        let op_indices: Vec<u32> =
            (0..calls.len() as u32).filter(|op_index| calls[*op_index as usize].called <= end).collect();
        // A completed operation whose response is ignored may have happened any number of times.
        let mut ended = vec![false; calls.len()];
        returns.iter().for_each(|(_, op_index)| ended[*op_index as usize] = !counts(*op_index));
        // Preparing the search takes longer than examining an operation.
        self.budget_usage.ops_examined += 8 * op_indices.len() as u64;
        // An operation on a queue or a stack happens at most once, as if it had not returned.
        let is_once = matches!(self.object.model(), Model::Queue | Model::Stack);
        let guide = if ended.contains(&true) && !is_once {
            PrecheckResult::NeedsSearch(None)
        } else {
            PrecheckResult::new(self.object, &calls, &op_indices)
        };
        let mut search = match guide {
            PrecheckResult::Linearizable(order) => return KeySearchResult::Linearizable(order),
            PrecheckResult::NotLinearizable(_) => return KeySearchResult::NotLinearizable,
            PrecheckResult::NeedsSearch(ranks) => {
                let model = self.object.model();
                let object = std::mem::replace(self.object, Object::new(model));
                let free = |op_index: u32| ended[op_index as usize];
                LinearizationSearch::General(Box::new(SingleKeySearch::new(
                    object,
                    &calls,
                    &op_indices,
                    ranks.as_ref(),
                    free,
                )))
            }
            PrecheckResult::NeedsPairSearch(pairs) => LinearizationSearch::QueuePairs(pairs),
        };
        self.budget_usage.reset_memory();
        // A single search may use a quarter of the remaining budget.
        let mut spent = self.budget_usage;
        spent.budget.looks -= (spent.budget.looks.saturating_sub(spent.ops_examined)) * 3 / 4;
        let found = search.search(&mut spent);
        (self.budget_usage.ops_examined, self.budget_usage.visited_state_count) =
            (spent.ops_examined, spent.visited_state_count);
        if let Some(object) = search.into_object() {
            *self.object = object;
        }
        found
    }
}

/// The maximum number of operations that are searched for a conflicting set during a run.
const QUICK_EXPLAIN_OPS_MAX: usize = 2_000;

/// Explains why a key's history is not linearizable within a few milliseconds, regardless of its length. The result
/// does not include a linearization of the earlier operations.
pub(super) fn explain_failure_quickly(
    object: &Object,
    calls: &[Call],
    op_indices: &[u32],
    why: ViolationHint,
) -> Option<LinearizabilityViolation> {
    let relevant = why
        .conflicting_ops
        .as_ref()
        .and_then(|conflict| relevant_operations(object, calls, op_indices, conflict));
    let op_indices = relevant.as_deref().unwrap_or(op_indices);
    if op_indices.len() <= QUICK_EXPLAIN_OPS_MAX {
        return Some(explain_failure(
            &mut object.clone(),
            calls,
            op_indices,
            why,
            QUICK_EXPLAIN_BUDGET,
            SHRINK_BUDGET,
        ));
    }
    // As a fallback, report the operations that overlap the one with the impossible response.
    let (key, stuck) = (calls[why.failing_op? as usize].key, why.failing_op?);
    let Call { called, returned, .. } = calls[stuck as usize];
    let end = returned?.0;
    let overlaps = |op_index: &u32| {
        let call = &calls[*op_index as usize];
        call.called <= end && call.returned.is_none_or(|(at, _)| called <= at)
    };
    let unordered = op_indices.iter().copied().filter(overlaps).collect();
    Some(LinearizabilityViolation { key, stuck, prefix: Vec::new(), unordered, is_exact: false })
}

/// Extends a set of register operations with the writes that their responses depend on. No other operations can
/// explain these responses. Returns `None` if the model or the operations are not supported.
fn relevant_operations(
    object: &Object,
    calls: &[Call],
    op_indices: &[u32],
    conflict: &[u32],
) -> Option<Vec<u32>> {
    if object.model() == Model::Once {
        return None;
    }
    let mut wanted = BTreeSet::new();
    for op_index in conflict {
        match (calls[*op_index as usize].doing, calls[*op_index as usize].returned) {
            (ObjectOperation::Read | ObjectOperation::Take, Some((_, ObjectResponse::Value(value)))) => {
                _ = wanted.insert(value)
            }
            (ObjectOperation::Cas { expect, .. }, Some((_, ObjectResponse::Done)) | None) => {
                _ = wanted.insert(expect)
            }
            (ObjectOperation::Read | ObjectOperation::Write(_), _) => {}
            _ => return None,
        }
    }
    loop {
        let before = wanted.len();
        for op_index in op_indices {
            if let ObjectOperation::Cas { expect, value } = calls[*op_index as usize].doing
                && wanted.contains(&value)
            {
                wanted.insert(expect);
            }
        }
        if wanted.len() == before {
            break;
        }
    }
    let is_relevant = |op_index: &u32| {
        let operation = calls[*op_index as usize].doing;
        conflict.contains(op_index)
            || matches!(operation, ObjectOperation::Write(value) | ObjectOperation::Cas { value, .. } | ObjectOperation::Put(value) if wanted.contains(&value))
    };
    let relevant: Vec<u32> = op_indices.iter().copied().filter(is_relevant).collect();
    relevant.iter().any(|op_index| calls[*op_index as usize].returned.is_some()).then_some(relevant)
}

/// Explains why a key's history is not linearizable. All of its events must have distinct times. At most
/// `shrinking` of the budget is spent on minimising the set of conflicting operations.
pub(super) fn explain_failure(
    object: &mut Object,
    all: &[Call],
    op_indices: &[u32],
    why: ViolationHint,
    budget: Budget,
    shrinking: u64,
) -> LinearizabilityViolation {
    let calls: Vec<Call> = op_indices.iter().map(|op_index| all[*op_index as usize]).collect();
    let returned =
        |(op_index, call): (usize, &Call)| Some((call.returned?.0.max(call.called), op_index as u32));
    let mut returns: Vec<(u64, u32)> = calls.iter().enumerate().filter_map(returned).collect();
    returns.sort_unstable();
    let mut checker = PrefixChecker { object, calls, returns, budget_usage: BudgetUsage::new(budget) };
    let local = |op_index: &u32| op_indices.iter().position(|known| known == op_index);
    let known = why.failing_op.and_then(|failing_op| {
        let failing_op = local(&failing_op)? as u32;
        checker.returns.iter().position(|(_, op_index)| *op_index == failing_op)
    });
    let mut conflict = why
        .conflicting_ops
        .as_ref()
        .map(|conflict| conflict.iter().filter_map(|op_index| Some(local(op_index)? as u32)).collect());
    let (mut first, mut is_sure) = match known {
        Some(known) => (known + 1, true),
        None => {
            let all = checker.returns.len();
            shortest_failing_prefix(&mut checker, why.valid_prefix_len as usize, all)
        }
    };
    let mut prefix = if budget != QUICK_EXPLAIN_BUDGET {
        checker.check_prefix(first - 1, None)
    } else {
        KeySearchResult::Paused
    };
    if prefix == KeySearchResult::NotLinearizable {
        // The contradiction existed before it was noticed.
        (first, is_sure) = shortest_failing_prefix(&mut checker, 0, first - 1);
        (conflict, prefix) = (None, checker.check_prefix(first - 1, None));
    }
    let prefix = if let KeySearchResult::Linearizable(order) = prefix { order } else { Vec::new() };
    let whole = |local: u32| op_indices[local as usize];
    let prefix = prefix.into_iter().map(whole).collect();
    // If the contradicting operations are known, only a few others matter.
    if let (true, Some(conflict)) =
        (is_sure && conflict.is_some() && budget != QUICK_EXPLAIN_BUDGET, &why.conflicting_ops)
        && let Some(few) = relevant_operations(checker.object, all, op_indices, conflict)
    {
        let brief =
            explain_failure(checker.object, all, &few, why.clone(), QUICK_EXPLAIN_BUDGET, SHRINK_BUDGET);
        // A conflict may depend on other operations that prove that an operation with no response took effect.
        if brief.is_exact {
            return LinearizabilityViolation { prefix, ..brief };
        }
    }
    checker.budget_usage.budget.looks = budget.looks.min(checker.budget_usage.ops_examined + shrinking);
    let mut unordered = if is_sure { minimal_conflict(&mut checker, first, conflict) } else { None };
    // A quick explanation may have been given a subset of the operations that contains no conflict.
    if is_sure && unordered.is_none() && budget != QUICK_EXPLAIN_BUDGET {
        let mut all: Vec<u32> = checker.returns[..first].iter().map(|(_, op_index)| *op_index).collect();
        all.sort_by_cached_key(|op_index| checker.calls[*op_index as usize].called);
        unordered = Some(all);
    }
    let is_exact = unordered.is_some();
    let failing_op = checker.returns[first - 1].1;
    let unordered = unordered.unwrap_or_else(|| overlapping_operations(&checker, first));
    LinearizabilityViolation {
        key: checker.calls[failing_op as usize].key,
        stuck: whole(failing_op),
        prefix,
        unordered: unordered.into_iter().map(whole).collect(),
        is_exact,
    }
}

/// Returns the length of the shortest non-linearizable prefix of the returns, and whether that length is certain.
/// The prefix of length `good` must be linearizable, and the prefix of length `bad` must not be.
fn shortest_failing_prefix(
    checker: &mut PrefixChecker<'_>,
    mut good: usize,
    mut bad: usize,
) -> (usize, bool) {
    let mut step = 1;
    while good + 1 < bad {
        let next = good + step.min((bad - good) / 2);
        match checker.check_prefix(next, None) {
            KeySearchResult::Linearizable(_) => (good, step) = (next, step * 2),
            KeySearchResult::NotLinearizable => bad = next,
            KeySearchResult::BudgetExhausted | KeySearchResult::Paused => return (good + 1, false),
        }
    }
    (bad, true)
}

/// Returns the operations that overlap the last operation to return in a prefix.
fn overlapping_operations(checker: &PrefixChecker<'_>, first: usize) -> Vec<u32> {
    let (end, failing_op) = checker.returns[first - 1];
    let begin = checker.calls[failing_op as usize].called;
    let overlaps =
        |call: &Call| call.called <= end && call.returned.is_none_or(|(returned, _)| returned >= begin);
    let op_indices =
        (0..).zip(&checker.calls).filter(|(_, call)| overlaps(call)).map(|(op_index, _)| op_index);
    let mut op_indices: Vec<u32> = op_indices.collect();
    op_indices.sort_by_cached_key(|op_index| checker.calls[*op_index as usize].called);
    op_indices
}

/// Finds a minimal set of conflicting operations in a non-linearizable prefix, including the last operation to
/// return. They conflict no matter when or how often the other operations happened. The operations in `among`, if
/// given, are tried first. Returns `None` if the search exceeds its budget.
fn minimal_conflict(
    checker: &mut PrefixChecker<'_>,
    first: usize,
    among: Option<Vec<u32>>,
) -> Option<Vec<u32>> {
    let failing_op = checker.returns[first - 1].1;
    // Sort the other operations by latest invocation first, because those closest in time give the clearest
    // explanation.
    let is_there = |op_index: &u32| among.as_ref().is_none_or(|among| among.contains(op_index));
    let mut others: Vec<u32> =
        checker.returns[..first - 1].iter().map(|(_, op_index)| *op_index).filter(is_there).collect();
    others.sort_unstable();
    others.sort_by_cached_key(|op_index| checker.calls[*op_index as usize].called);
    others.reverse();
    let mut counts = vec![false; checker.calls.len()];
    counts[failing_op as usize] = true;
    // Invariant: the operations kept so far, together with the first `end` of the others, are not linearizable.
    let mut end = others.len();
    let mut excludes = |counts: &[bool], latest: usize| {
        if checker.budget_usage.ops_examined > checker.budget_usage.budget.looks {
            return None;
        }
        let mut counts = counts.to_vec();
        others[..latest].iter().for_each(|op_index| counts[*op_index as usize] = true);
        match checker.check_prefix(first, Some(&counts)) {
            KeySearchResult::NotLinearizable => Some(true),
            KeySearchResult::Linearizable(_) => Some(false),
            KeySearchResult::BudgetExhausted | KeySearchResult::Paused => None,
        }
    };
    if among.is_some() && !excludes(&counts, end)? {
        let all = vec![true; checker.calls.len()];
        let contradicts = checker.check_prefix(first, Some(&all)) == KeySearchResult::NotLinearizable;
        return if contradicts { minimal_conflict(checker, first, None) } else { None };
    }
    while end > 0 && !excludes(&counts, 0)? {
        // Try the nearest operations first, because they give the clearest explanation.
        let (mut too_few, mut step) = (0, 1);
        while too_few + 1 < end {
            let next = too_few + step.min((end - too_few) / 2);
            if excludes(&counts, next)? { end = next } else { (too_few, step) = (next, step * 2) }
        }
        // The conflict disappears without this operation, so keep it.
        end -= 1;
        counts[others[end] as usize] = true;
    }
    let mut kept: Vec<u32> = (0..).zip(&counts).filter(|(_, counts)| **counts).map(|(n, _)| n).collect();
    kept.sort_by_cached_key(|op_index| checker.calls[*op_index as usize].called);
    Some(kept)
}
