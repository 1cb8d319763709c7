//! Checks the linearizability of a grow-only set without searching.
//!
//! Every read is a superset of the earlier reads, so sorting the reads by size gives their order. An addition goes
//! between the last read that lacks its value and the first read that has it. Each operation then takes effect as
//! early as this order allows. If that time is after the operation returned, the history is not linearizable.

use super::{Found, Operations};
use crate::check::linear::{Call, Doing};
use std::collections::BTreeMap;

/// An operation with its index in the history.
type Operation<'a> = &'a (u32, Call);

/// The linearization built so far.
#[derive(Default)]
struct Order<'a> {
    /// The linearization point and the index of each operation.
    points: Vec<(u64, u32)>,
    /// The most recently invoked operation that must precede all operations added from now on.
    latest: Option<Operation<'a>>,
    read: Option<u32>,
}

impl<'a> Order<'a> {
    fn now(&self) -> u64 {
        self.latest.map_or(0, |(_, call)| call.called)
    }

    /// Appends an operation, or returns the conflicting operations if it returned too early to take effect here.
    fn push(&mut self, (place, call): Operation<'a>) -> Result<(), Vec<u32>> {
        if let Some((other, latest)) = self.latest
            && call.returned.is_some_and(|(at, _)| at < latest.called)
        {
            // If the predecessor is an addition, the read that observed it is part of the conflict.
            let read = self.read.filter(|_| latest.doing != Doing::Read);
            return Err([*place, *other].into_iter().chain(read).collect());
        }
        self.points.push((self.now().max(call.called), *place));
        Ok(())
    }

    /// Requires all operations added from now on to take effect after `operations`.
    fn follow(&mut self, operations: impl Iterator<Item = Operation<'a>>) {
        self.latest = operations.chain(self.latest).max_by_key(|(_, call)| call.called);
    }
}

pub(super) fn check(operations: &Operations, found: &BTreeMap<u32, Vec<u32>>) -> Found {
    order(operations, found).map_or_else(Found::Clash, Found::Order)
}

fn order(operations: &Operations, found: &BTreeMap<u32, Vec<u32>>) -> Result<Vec<u32>, Vec<u32>> {
    let mut order = Order::default();
    // The additions of each value that no read has observed yet, in invocation order.
    let mut unseen: BTreeMap<u32, Vec<Operation<'_>>> = BTreeMap::new();
    let mut reads: Vec<(&[u32], Operation<'_>)> = Vec::new();
    for operation @ (place, call) in operations {
        if let Doing::Add(value) = call.doing {
            unseen.entry(value.0).or_default().push(operation);
        } else if call.returned.is_some() {
            match found.get(place) {
                Some(values) => reads.push((values, operation)),
                None => order.push(operation)?,
            }
        }
    }
    reads.sort_by_key(|(values, _)| values.len());
    let mut before: &[u32] = &[];
    for equal in reads.chunk_by(|(one, _), (other, _)| one == other) {
        let (values, (read, _)) = equal[0];
        let new: Vec<&u32> = values.iter().filter(|value| before.binary_search(value).is_err()).collect();
        if before.len() + new.len() != values.len() {
            return Err(order.read.into_iter().chain([*read]).collect());
        }
        let mut firsts = Vec::new();
        for value in new {
            let additions = unseen.remove(value).ok_or_else(|| vec![*read])?;
            additions.iter().try_for_each(|addition| order.push(addition))?;
            firsts.push(additions[0]);
        }
        order.follow(firsts.into_iter());
        for (_, operation) in equal {
            order.read = Some(operation.0);
            order.push(operation)?;
        }
        order.follow(equal.iter().map(|(_, operation)| *operation));
        before = values;
    }
    let mut rest = unseen.into_values().flatten().filter(|(_, call)| call.returned.is_some());
    rest.try_for_each(|addition| order.push(addition))?;
    order.points.sort_by_key(|(at, _)| *at);
    Ok(order.points.into_iter().map(|(_, place)| place).collect())
}
