//! Linearizability checks for objects whose reads reflect all earlier changes: Jepsen's [sets](set),
//! [counters](counter) and [versioned registers](versioned).
//!
//! Each check decides whether the history of one key is linearizable up to a given time. A binary search over that
//! time finds the first wrong reply.

mod counter;
mod set;
mod versioned;

pub(super) use counter::read_bounds;

use crate::check::linear::{Budget, Call, Limit, LinearizabilityCheck, LinearizabilityViolation, Object};
use std::collections::BTreeMap;

/// The kind of object that a history operates on.
#[derive(Clone, Debug)]
pub(super) enum CumulativeObject {
    /// A grow-only set. Maps the index of each read to the sorted IDs of the values that it returned.
    Set(BTreeMap<u32, Vec<u32>>),
    Counter,
    /// A versioned register. Maps the index of each operation to the version in its reply.
    Versioned(BTreeMap<u32, u64>),
}

/// The operations of one key, each with its index in the history.
type Operations = [(u32, Call)];

/// The result of checking one key.
enum KeyCheckResult {
    Linearizable(Vec<u32>),
    /// No linearization exists. Holds the conflicting operations, or an empty list if they are unknown.
    Conflict(Vec<u32>),
    LimitReached(Limit),
}

impl CumulativeObject {
    /// Checks each key of a history for linearizability.
    pub(super) fn check_history(
        &self,
        object: &Object,
        calls: &[Call],
        mut budget: Budget,
    ) -> LinearizabilityCheck {
        let mut keys: BTreeMap<u32, Vec<(u32, Call)>> = BTreeMap::new();
        for (index, call) in (0..).zip(calls) {
            keys.entry(call.key).or_default().push((index, *call));
        }
        let (mut orders, mut failures, mut limit) = (Vec::new(), Vec::new(), None);
        for (key, operations) in keys {
            let mut check = |until: u64| {
                let cut = |(index, call): &(u32, Call)| {
                    (*index, Call { returned: call.returned.filter(|(at, _)| *at <= until), ..*call })
                };
                let begun: Vec<_> =
                    operations.iter().filter(|(_, call)| call.called <= until).map(cut).collect();
                match self {
                    Self::Set(reads) => set::check(&begun, reads),
                    Self::Counter => counter::check(&begun, object, &mut budget),
                    Self::Versioned(numbers) => {
                        versioned::check(&begun, numbers, object.initial(), &mut budget)
                    }
                }
            };
            match check(u64::MAX) {
                KeyCheckResult::Linearizable(order) => orders.push(order),
                KeyCheckResult::Conflict(conflict) => {
                    failures.push(find_first_failure(key, &operations, conflict, &mut check))
                }
                KeyCheckResult::LimitReached(reached) => limit = Some(reached),
            }
        }
        LinearizabilityCheck::from_results(calls, orders, failures, limit)
    }
}

/// Finds the first reply that makes the history of a key non-linearizable. The full history must be non-linearizable.
fn find_first_failure(
    key: u32,
    operations: &Operations,
    mut conflict: Vec<u32>,
    check: &mut dyn FnMut(u64) -> KeyCheckResult,
) -> LinearizabilityViolation {
    let mut returns: Vec<(u64, u32)> =
        operations.iter().filter_map(|(index, call)| Some((call.returned?.0, *index))).collect();
    returns.sort_unstable();
    // The first `good` replies are linearizable, and the first `bad` replies are not.
    let last = returns.iter().rposition(|(_, index)| conflict.contains(index));
    let (mut good, mut bad) = (0, last.map_or(returns.len(), |last| last + 1));
    let (mut prefix, mut is_exact) = (Vec::new(), true);
    // The contradiction that was found is often the first one.
    let mut next = bad - 1;
    while good + 1 < bad {
        match check(returns[next - 1].0) {
            KeyCheckResult::Linearizable(order) => (good, prefix, is_exact) = (next, order, true),
            KeyCheckResult::Conflict(earlier) => (bad, conflict) = (next, earlier),
            KeyCheckResult::LimitReached(_) => (good, is_exact) = (next, false),
        }
        next = good.midpoint(bad);
    }
    let stuck = returns[bad - 1].1;
    if conflict.is_empty() {
        conflict = returns[..bad].iter().map(|(_, index)| *index).collect();
    }
    conflict.push(stuck);
    conflict.sort_unstable();
    conflict.dedup();
    LinearizabilityViolation { key, stuck, prefix, unordered: conflict, is_exact }
}
