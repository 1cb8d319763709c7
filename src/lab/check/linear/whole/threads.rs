//! Searches independent objects on several threads.
//!
//! An object's budget depends on how much the preceding objects used. The threads therefore search speculatively
//! with a small budget and record the cost. The objects are then visited in their usual order, and a result is only
//! used if its cost fits the object's real budget. Otherwise, the object is searched again. A budget can stop a
//! search but never changes its choices, so the result is the same for any number of threads.

use super::Checking;
use crate::check::linear::guide::{Guide, Search};
use crate::check::linear::part::{Found, Part, Spent};
use crate::check::linear::why::Why;
use crate::check::linear::{Budget, Doing, Object, Texts};
use std::cmp::Reverse;
use std::collections::BTreeMap;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::thread;

/// An object with fewer operations than this is not worth sending to another thread.
const OPERATIONS_MIN: usize = 16;
/// The maximum number of operations that all threads together work on at a time. This limits their memory use.
const OPERATIONS_MAX: usize = 210_000;
/// The total memory that all threads may use for visited search states, in 8-byte words.
const WORDS_MAX: u64 = 1 << 22;
const THREADS_MAX: usize = 32;

/// An object's linearization or violation, together with the cost of the search.
type Searched = (Result<Vec<u32>, Why>, Spent);

impl Checking {
    /// Searches all objects on up to `threads` threads. [`Checking::advance`] then completes the check, with the same
    /// result as without this call.
    #[doc(hidden)]
    pub fn search_on(&mut self, threads: usize) {
        let mut ahead = self.search_ahead(threads);
        self.spent.pause = u64::MAX;
        while let Some((object, was_long)) = self.open.pop_front() {
            let looks = self.spent.looks + self.objects[object].len() as u64;
            match ahead.remove(&object) {
                Some((result, cost)) if self.under_way.is_none() && cost.looks <= self.share(looks) => {
                    self.spent.looks = looks + cost.looks;
                    self.spent.configurations += cost.configurations;
                    match result {
                        Ok(order) => self.orders.push(order),
                        Err(why) => self.broken.push((object, why)),
                    }
                }
                Some(_) | None => while !self.search(object, was_long) {},
            }
        }
    }

    /// Searches the objects in parallel with a small budget, and returns the conclusive results.
    fn search_ahead(&self, threads: usize) -> BTreeMap<usize, Searched> {
        let size = |object: &usize| self.objects[*object].len();
        let open = self.open.iter().map(|(object, _)| *object);
        let mut objects: Vec<usize> =
            open.filter(|object| (OPERATIONS_MIN..=OPERATIONS_MAX / 2).contains(&size(object))).collect();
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

    fn search_batch(&self, objects: &[usize], threads: usize) -> BTreeMap<usize, Searched> {
        let words = self.budget.words.min(WORDS_MAX) / threads as u64;
        let budget = Budget { looks: self.share(self.spent.looks), words };
        let next = AtomicUsize::new(0);
        let work = || -> BTreeMap<usize, Searched> {
            std::iter::from_fn(|| objects.get(next.fetch_add(1, Ordering::Relaxed)))
                .filter_map(|object| Some((*object, self.search_alone(&self.objects[*object], budget)?)))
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
    fn search_alone(&self, places: &[u32], budget: Budget) -> Option<Searched> {
        let mut spent = Spent::new(budget);
        let is_append = |place: &u32| matches!(self.calls[*place as usize].doing, Doing::Append(_));
        let mut search = match Guide::new(&self.object, &self.calls, places) {
            Guide::Order(order) => return Some((Ok(order), spent)),
            Guide::Never(why) => return Some((Err(why), spent)),
            // Only appends need the texts of the values, which are too large to copy for each thread.
            Guide::Ranks(_) if places.iter().any(is_append) => return None,
            Guide::Ranks(ranks) => {
                let object = Object::with(self.object.model(), self.object.initial(), Texts::default());
                Search::Part(Box::new(Part::new(object, &self.calls, places, ranks.as_ref(), |_| false)))
            }
            Guide::Pairs(pairs) => Search::Pairs(pairs),
        };
        match search.search(&mut spent) {
            Found::Order(order) => Some((Ok(order), spent)),
            Found::Nothing => Some((Err(Why { deepest: search.deepest(), ..Why::default() }), spent)),
            Found::Exhausted | Found::Paused => None,
        }
    }
}
