//! Linearizability checks for objects whose reads reflect all earlier changes: Jepsen's [sets](set),
//! [counters](counter) and [versioned registers](versioned).
//!
//! Each check decides whether the history of one key is linearizable up to a given time. A binary search over that
//! time finds the first wrong reply.

mod counter;
mod set;
mod versioned;

pub(super) use counter::range;

use crate::check::linear::{Budget, Call, Checking, Failure, Limit, Object};
use std::collections::BTreeMap;

/// The kind of object that a history operates on.
#[derive(Clone, Debug)]
pub(super) enum Total {
    /// A grow-only set. Maps the index of each read to the sorted IDs of the values that it returned.
    Set(BTreeMap<u32, Vec<u32>>),
    Counter,
    /// A versioned register. Maps the index of each operation to the version in its reply.
    Versioned(BTreeMap<u32, u64>),
}

/// The operations of one key, each with its index in the history.
type Operations = [(u32, Call)];

/// The result of checking one key.
enum Found {
    Order(Vec<u32>),
    /// No linearization exists. Holds the conflicting operations, or an empty list if they are unknown.
    Clash(Vec<u32>),
    Exhausted(Limit),
}

impl Total {
    /// Checks each key of a history for linearizability.
    pub(super) fn checking(&self, object: &Object, calls: &[Call], mut budget: Budget) -> Checking {
        let mut keys: BTreeMap<u32, Vec<(u32, Call)>> = BTreeMap::new();
        for (place, call) in (0..).zip(calls) {
            keys.entry(call.key).or_default().push((place, *call));
        }
        let (mut orders, mut failures, mut limit) = (Vec::new(), Vec::new(), None);
        for (key, operations) in keys {
            let mut check = |until: u64| {
                let cut = |(place, call): &(u32, Call)| {
                    (*place, Call { returned: call.returned.filter(|(at, _)| *at <= until), ..*call })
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
                Found::Order(order) => orders.push(order),
                Found::Clash(clash) => failures.push(failure(key, &operations, clash, &mut check)),
                Found::Exhausted(reached) => limit = Some(reached),
            }
        }
        Checking::decided(calls, orders, failures, limit)
    }
}

/// Finds the first reply that makes the history of a key non-linearizable. The full history must be non-linearizable.
fn failure(
    key: u32,
    operations: &Operations,
    mut clash: Vec<u32>,
    check: &mut dyn FnMut(u64) -> Found,
) -> Failure {
    let mut returns: Vec<(u64, u32)> =
        operations.iter().filter_map(|(place, call)| Some((call.returned?.0, *place))).collect();
    returns.sort_unstable();
    // The first `good` replies are linearizable, and the first `bad` replies are not.
    let last = returns.iter().rposition(|(_, place)| clash.contains(place));
    let (mut good, mut bad) = (0, last.map_or(returns.len(), |last| last + 1));
    let (mut prefix, mut is_exact) = (Vec::new(), true);
    // The contradiction that was found is often the first one.
    let mut next = bad - 1;
    while good + 1 < bad {
        match check(returns[next - 1].0) {
            Found::Order(order) => (good, prefix, is_exact) = (next, order, true),
            Found::Clash(earlier) => (bad, clash) = (next, earlier),
            Found::Exhausted(_) => (good, is_exact) = (next, false),
        }
        next = good.midpoint(bad);
    }
    let stuck = returns[bad - 1].1;
    if clash.is_empty() {
        clash = returns[..bad].iter().map(|(_, place)| *place).collect();
    }
    clash.push(stuck);
    clash.sort_unstable();
    clash.dedup();
    Failure { key, stuck, prefix, unordered: clash, is_exact }
}
