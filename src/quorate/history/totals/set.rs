//! Checks the linearizability of a grow-only set without searching.
//!
//! Every read is a superset of the earlier reads, so sorting the reads by size gives their order. An addition goes
//! between the last read that lacks its value and the first read that has it. Each operation then takes effect as
//! early as this order allows. If that time is after the operation returned, the history is not linearizable.

use super::{KeyCheckResult, Operations};
use crate::check::linear::{Call, ObjectOperation};
use std::collections::BTreeMap;

/// An operation with its index in the history.
type Operation<'a> = &'a (u32, Call);

/// The linearization built so far.
#[derive(Default)]
struct Linearization<'a> {
    /// The linearization point and the index of each operation.
    points: Vec<(u64, u32)>,
    /// The most recently invoked operation that must precede all operations added from now on.
    latest_predecessor: Option<Operation<'a>>,
    last_read: Option<u32>,
}

impl<'a> Linearization<'a> {
    fn earliest_next_point(&self) -> u64 {
        self.latest_predecessor.map_or(0, |(_, call)| call.called)
    }

    /// Appends an operation, or returns the conflicting operations if it returned too early to take effect here.
    fn push(&mut self, (index, call): Operation<'a>) -> Result<(), Vec<u32>> {
        if let Some((other, latest)) = self.latest_predecessor
            && call.returned.is_some_and(|(at, _)| at < latest.called)
        {
            // If the predecessor is an addition, the read that observed it is part of the conflict.
            let read = self.last_read.filter(|_| latest.doing != ObjectOperation::Read);
            return Err([*index, *other].into_iter().chain(read).collect());
        }
        self.points.push((self.earliest_next_point().max(call.called), *index));
        Ok(())
    }

    /// Requires all operations added from now on to take effect after `operations`.
    fn add_predecessors(&mut self, operations: impl Iterator<Item = Operation<'a>>) {
        self.latest_predecessor =
            operations.chain(self.latest_predecessor).max_by_key(|(_, call)| call.called);
    }
}

pub(super) fn check(operations: &Operations, found: &BTreeMap<u32, Vec<u32>>) -> KeyCheckResult {
    linearize(operations, found).map_or_else(KeyCheckResult::Conflict, KeyCheckResult::Linearizable)
}

fn linearize(operations: &Operations, found: &BTreeMap<u32, Vec<u32>>) -> Result<Vec<u32>, Vec<u32>> {
    let mut order = Linearization::default();
    // The additions of each value that no read has observed yet, in invocation order.
    let mut unseen: BTreeMap<u32, Vec<Operation<'_>>> = BTreeMap::new();
    let mut reads: Vec<(&[u32], Operation<'_>)> = Vec::new();
    for operation @ (index, call) in operations {
        if let ObjectOperation::Add(value) = call.doing {
            unseen.entry(value.0).or_default().push(operation);
        } else if call.returned.is_some() {
            match found.get(index) {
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
            return Err(order.last_read.into_iter().chain([*read]).collect());
        }
        let mut firsts = Vec::new();
        for value in new {
            let additions = unseen.remove(value).ok_or_else(|| vec![*read])?;
            additions.iter().try_for_each(|addition| order.push(addition))?;
            firsts.push(additions[0]);
        }
        order.add_predecessors(firsts.into_iter());
        for (_, operation) in equal {
            order.last_read = Some(operation.0);
            order.push(operation)?;
        }
        order.add_predecessors(equal.iter().map(|(_, operation)| *operation));
        before = values;
    }
    let mut rest = unseen.into_values().flatten().filter(|(_, call)| call.returned.is_some());
    rest.try_for_each(|addition| order.push(addition))?;
    order.points.sort_by_key(|(at, _)| *at);
    Ok(order.points.into_iter().map(|(_, index)| index).collect())
}
