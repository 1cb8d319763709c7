//! Searches independent objects on several threads.
//!
//! An object's budget depends on how much the preceding objects used. The threads therefore search speculatively
//! with a small budget and record the cost. The objects are then visited in their usual order, and a result is only
//! used if its cost fits the object's real budget. Otherwise, the object is searched again. A budget can stop a
//! search but never changes its choices, so the result is the same for any number of threads.

use super::LinearizabilityCheck;
use crate::check::linear::key_search::{BudgetUsage, KeySearchResult, SingleKeySearch};
use crate::check::linear::precheck::{LinearizationSearch, PrecheckResult};
use crate::check::linear::violation_hint::ViolationHint;
use crate::check::linear::{Budget, Object, ObjectOperation, Texts};
use std::cmp::Reverse;
use std::collections::BTreeMap;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::thread;

/// An object with fewer operations than this is not worth sending to another thread.
const PARALLEL_OBJECT_OPS_MIN: usize = 16;
/// The maximum number of operations that all threads together work on at a time. This limits their memory use.
const OPERATIONS_MAX: usize = 210_000;
/// The total memory that all threads may use for visited search states, in 8-byte words.
const MEMORY_WORDS_MAX: u64 = 1 << 22;
const THREADS_MAX: usize = 32;

/// An object's linearization or violation, together with the cost of the search.
type ObjectSearchResult = (Result<Vec<u32>, ViolationHint>, BudgetUsage);

impl LinearizabilityCheck {
    /// Searches all objects on up to `threads` threads. [`LinearizabilityCheck::advance`] then completes the check, with the same
    /// result as without this call.
    pub fn search_in_parallel(&mut self, threads: usize) {
        let mut ahead = self.search_speculatively(threads);
        self.usage.pause_threshold = u64::MAX;
        while let Some((object, is_retry)) = self.remaining_objects.pop_front() {
            let looks = self.usage.ops_examined + self.ops_by_object[object].len() as u64;
            match ahead.remove(&object) {
                Some((result, cost))
                    if self.current_check.is_none() && cost.ops_examined <= self.budget_share(looks) =>
                {
                    self.usage.ops_examined = looks + cost.ops_examined;
                    self.usage.visited_state_count += cost.visited_state_count;
                    match result {
                        Ok(order) => self.linearizations.push(order),
                        Err(why) => self.failed_objects.push((object, why)),
                    }
                }
                Some(_) | None => while !self.check_object(object, is_retry) {},
            }
        }
    }

    /// Searches the objects in parallel with a small budget, and returns the conclusive results.
    fn search_speculatively(&self, threads: usize) -> BTreeMap<usize, ObjectSearchResult> {
        let size = |object: &usize| self.ops_by_object[*object].len();
        let open = self.remaining_objects.iter().map(|(object, _)| *object);
        let mut objects: Vec<usize> = open
            .filter(|object| (PARALLEL_OBJECT_OPS_MIN..=OPERATIONS_MAX / 2).contains(&size(object)))
            .collect();
        objects.sort_by_key(|object| Reverse(size(object)));
        // Large objects allow fewer threads, so they are searched in batches of their own.
        let allowed = |object: &usize| threads.min(THREADS_MAX).min(OPERATIONS_MAX / size(object));
        let (mut results, mut rest) = (BTreeMap::new(), objects.as_slice());
        while let Some(threads @ 2..) = rest.first().map(|largest| allowed(largest).min(rest.len())) {
            let length = rest.partition_point(|object| allowed(object) <= threads).max(threads);
            results.extend(self.search_batch(&rest[..length], threads));
            rest = &rest[length..];
        }
        results
    }

    fn search_batch(&self, objects: &[usize], threads: usize) -> BTreeMap<usize, ObjectSearchResult> {
        let words = self.budget.words.min(MEMORY_WORDS_MAX) / threads as u64;
        let budget = Budget { looks: self.budget_share(self.usage.ops_examined), words };
        let next = AtomicUsize::new(0);
        let work = || -> BTreeMap<usize, ObjectSearchResult> {
            std::iter::from_fn(|| objects.get(next.fetch_add(1, Ordering::Relaxed)))
                .filter_map(|object| {
                    Some((*object, self.search_one_object(&self.ops_by_object[*object], budget)?))
                })
                .collect()
        };
        thread::scope(|scope| {
            // If a thread cannot be started, the others do its work.
            let others: Vec<_> =
                (1..threads).filter_map(|_| thread::Builder::new().spawn_scoped(scope, work).ok()).collect();
            let mut results = work();
            for other in others {
                results.extend(other.join().unwrap_or_else(|panic| std::panic::resume_unwind(panic)));
            }
            results
        })
    }

    /// Searches one object without modifying the check. Returns `None` if the search is inconclusive.
    fn search_one_object(&self, op_indices: &[u32], budget: Budget) -> Option<ObjectSearchResult> {
        let mut spent = BudgetUsage::new(budget);
        let is_append =
            |op_index: &u32| matches!(self.calls[*op_index as usize].doing, ObjectOperation::Append(_));
        let mut search = match PrecheckResult::new(&self.object, &self.calls, op_indices) {
            PrecheckResult::Linearizable(order) => return Some((Ok(order), spent)),
            PrecheckResult::NotLinearizable(why) => return Some((Err(why), spent)),
            // Only appends need the texts of the values, which are too large to copy for each thread.
            PrecheckResult::NeedsSearch(_) if op_indices.iter().any(is_append) => return None,
            PrecheckResult::NeedsSearch(ranks) => {
                let object = Object::with(self.object.model(), self.object.initial(), Texts::default());
                LinearizationSearch::General(Box::new(SingleKeySearch::new(
                    object,
                    &self.calls,
                    op_indices,
                    ranks.as_ref(),
                    |_| false,
                )))
            }
            PrecheckResult::NeedsPairSearch(pairs) => LinearizationSearch::QueuePairs(pairs),
        };
        match search.search(&mut spent) {
            KeySearchResult::Linearizable(order) => Some((Ok(order), spent)),
            KeySearchResult::NotLinearizable => Some((
                Err(ViolationHint {
                    valid_prefix_len: search.valid_prefix_len(),
                    ..ViolationHint::default()
                }),
                spent,
            )),
            KeySearchResult::BudgetExhausted | KeySearchResult::Paused => None,
        }
    }
}
