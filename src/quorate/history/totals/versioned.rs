//! Checks a register whose version increases by one with each write, as in Jepsen's etcd test.
//!
//! The versions in the replies determine the order. A search is only needed for versions that no acknowledged write
//! created, because each must be assigned to a write whose outcome is unknown.

use super::{KeyCheckResult, Operations};
use crate::check::linear::{Budget, Call, Datum, Limit, ObjectOperation, ObjectResponse};
use std::collections::BTreeMap;

/// An operation with its index in the history.
type Operation<'a> = &'a (u32, Call);

/// The operations and the value that the replies associate with one version.
#[derive(Clone, Default)]
struct Version<'a> {
    write: Option<Operation<'a>>,
    reads: Vec<Operation<'a>>,
    /// The register's value at this version, and the index of the operation that observed it. The index is `None`
    /// for the initial value.
    value: Option<(Datum, Option<u32>)>,
    /// The earliest return time of an operation that observed this version or a later one.
    earliest_observer_return: u64,
}

impl Version<'_> {
    /// Records the value that an operation observed. Returns a conflict if the version already has another value.
    fn record_value(&mut self, value: Datum, index: u32) -> Result<(), KeyCheckResult> {
        match *self.value.get_or_insert((value, Some(index))) {
            (known, _) if known == value => Ok(()),
            (_, other) => Err(KeyCheckResult::Conflict(other.into_iter().chain([index]).collect())),
        }
    }
}

/// Returns the expected value (for a compare-and-set) and the new value of a write, or `None` for other operations.
fn write_arguments(call: &Call) -> Option<(Option<Datum>, Datum)> {
    if let ObjectOperation::Cas { expect, value } = call.doing {
        return Some((Some(expect), value));
    }
    if let ObjectOperation::Write(value) = call.doing { Some((None, value)) } else { None }
}

/// Checks the operations of one key. `numbers` maps the index of each operation to the version in its reply.
pub(super) fn check(
    operations: &Operations,
    numbers: &BTreeMap<u32, u64>,
    initial: Datum,
    budget: &mut Budget,
) -> KeyCheckResult {
    let order = |budget| {
        let mut versions = group_by_version(operations, numbers, initial)?;
        assign_unknown_writes(&mut versions, operations, budget)?;
        // A read without a version matches any version, so it takes effect when it is invoked.
        let blind =
            operations.iter().filter(|(index, call)| call.returned.is_some() && !numbers.contains_key(index));
        let mut points: Vec<(u64, u32)> = blind.map(|(index, call)| (call.called, *index)).collect();
        let mut now = 0;
        for (index, call) in versions.iter().flat_map(|version| version.write.iter().chain(&version.reads)) {
            now = call.called.max(now);
            points.push((now, *index));
        }
        points.sort_by_key(|(at, _)| *at);
        Ok(KeyCheckResult::Linearizable(points.into_iter().map(|(_, index)| index).collect()))
    };
    order(budget).unwrap_or_else(|found| found)
}

/// Groups the completed operations by version, from 0 to the highest version in any reply.
fn group_by_version<'a>(
    operations: &'a Operations,
    numbers: &BTreeMap<u32, u64>,
    initial: Datum,
) -> Result<Vec<Version<'a>>, KeyCheckResult> {
    let answered =
        |operation: Operation<'a>| Some((*numbers.get(&operation.0)?, operation.1.returned?, operation));
    let mut answered: Vec<_> = operations.iter().filter_map(answered).collect();
    answered.sort_by_key(|(number, _, (_, call))| (*number, call.doing == ObjectOperation::Read));
    let mut versions = vec![Version { value: Some((initial, None)), ..Version::default() }];
    // The most recently invoked operation among those ordered so far.
    let mut latest: Option<Operation<'_>> = None;
    for &(number, (returned, answer), operation @ (index, call)) in &answered {
        if number > operations.len() as u64 {
            return Err(KeyCheckResult::Conflict(Vec::new()));
        }
        if let Some((other, _)) = latest.filter(|(_, latest)| returned < latest.called) {
            return Err(KeyCheckResult::Conflict(vec![*index, *other]));
        }
        latest = latest.filter(|(_, latest)| latest.called > call.called).or(Some(operation));
        let number = number as usize;
        versions.resize(number + 1, Version::default());
        let Some((expect, value)) = write_arguments(call) else {
            versions[number].reads.push(operation);
            if let ObjectResponse::Value(value) = answer {
                versions[number].record_value(value, *index)?;
            }
            continue;
        };
        let rival = versions[number].write.replace(operation);
        if rival.is_some() || number == 0 {
            return Err(KeyCheckResult::Conflict(
                rival.map(|(other, _)| *other).into_iter().chain([*index]).collect(),
            ));
        }
        versions[number].record_value(value, *index)?;
        if let Some(expect) = expect {
            versions[number - 1].record_value(expect, *index)?;
        }
    }
    let mut deadline = u64::MAX;
    for version in versions.iter_mut().rev() {
        let returns = version.write.iter().chain(&version.reads).filter_map(|(_, call)| call.returned);
        deadline = returns.fold(deadline, |first, (at, _)| first.min(at));
        version.earliest_observer_return = deadline;
    }
    Ok(versions)
}

/// Uses backtracking to assign a write with an unknown outcome to each version that has no write.
fn assign_unknown_writes<'a>(
    versions: &mut [Version<'a>],
    operations: &'a Operations,
    budget: &mut Budget,
) -> Result<(), KeyCheckResult> {
    // Equal writes are used in the order of their calls.
    let mut kinds: BTreeMap<_, Vec<Operation<'a>>> = BTreeMap::new();
    for operation in operations.iter().filter(|(_, call)| call.returned.is_none()) {
        if let Some(change) = write_arguments(&operation.1) {
            kinds.entry(change).or_default().push(operation);
        }
    }
    // A compare-and-set fits fewer gaps than a write, so it is tried first.
    let kinds: Vec<_> = kinds.into_iter().rev().collect();
    let gaps: Vec<usize> = (1..versions.len()).filter(|number| versions[*number].write.is_none()).collect();
    let known = |number: usize| versions[number].value.map(|(value, _)| value);
    let fits = |gap: usize, before: Option<Datum>, kind: usize, used: usize| {
        let ((expect, value), writes) = &kinds[kind];
        writes.get(used).is_some_and(|(_, call)| call.called < versions[gap].earliest_observer_return)
            && known(gap).is_none_or(|known| known == *value)
            && expect.zip(before).is_none_or(|(expect, before)| expect == before)
    };
    let is_hopeless = |gap: &usize| !(0..kinds.len()).any(|kind| fits(*gap, known(gap - 1), kind, 0));
    if gaps.len() > kinds.iter().map(|(_, writes)| writes.len()).sum() || gaps.iter().any(is_hopeless) {
        return Err(KeyCheckResult::Conflict(Vec::new()));
    }
    let (mut used, mut chosen, mut next) = (vec![0; kinds.len()], Vec::<(usize, Operation<'a>)>::new(), 0);
    while let Some(&gap) = gaps.get(chosen.len()) {
        budget.looks = budget.looks.checked_sub(1).ok_or(KeyCheckResult::LimitReached(Limit::Looks))?;
        let before = known(gap - 1).or_else(|| Some(write_arguments(&chosen.last()?.1.1)?.1));
        if let Some(kind) = (next..kinds.len()).find(|kind| fits(gap, before, *kind, used[*kind])) {
            chosen.push((kind, kinds[kind].1[used[kind]]));
            (used[kind], next) = (used[kind] + 1, 0);
        } else {
            let (kind, _) = chosen.pop().ok_or(KeyCheckResult::Conflict(Vec::new()))?;
            (used[kind], next) = (used[kind] - 1, kind + 1);
        }
    }
    for (gap, (_, write)) in gaps.into_iter().zip(chosen) {
        versions[gap].write = Some(write);
    }
    Ok(())
}
