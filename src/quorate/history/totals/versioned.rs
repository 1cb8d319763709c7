//! Checks a register whose version increases by one with each write, as in Jepsen's etcd test.
//!
//! The versions in the replies determine the order. A search is only needed for versions that no acknowledged write
//! created, because each must be assigned to a write whose outcome is unknown.

use super::{Found, Operations};
use crate::check::linear::{Answer, Budget, Call, Datum, Doing, Limit};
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
    deadline: u64,
}

impl Version<'_> {
    /// Records the value that an operation observed. Returns a conflict if the version already has another value.
    fn show(&mut self, value: Datum, place: u32) -> Result<(), Found> {
        match *self.value.get_or_insert((value, Some(place))) {
            (known, _) if known == value => Ok(()),
            (_, other) => Err(Found::Clash(other.into_iter().chain([place]).collect())),
        }
    }
}

/// Returns the expected value (for a compare-and-set) and the new value of a write, or `None` for other operations.
fn change(call: &Call) -> Option<(Option<Datum>, Datum)> {
    if let Doing::Cas { expect, value } = call.doing {
        return Some((Some(expect), value));
    }
    if let Doing::Write(value) = call.doing { Some((None, value)) } else { None }
}

/// Checks the operations of one key. `numbers` maps the index of each operation to the version in its reply.
pub(super) fn check(
    operations: &Operations,
    numbers: &BTreeMap<u32, u64>,
    initial: Datum,
    budget: &mut Budget,
) -> Found {
    let order = |budget| {
        let mut versions = versions(operations, numbers, initial)?;
        fill_gaps(&mut versions, operations, budget)?;
        // A read without a version matches any version, so it takes effect when it is invoked.
        let blind =
            operations.iter().filter(|(place, call)| call.returned.is_some() && !numbers.contains_key(place));
        let mut points: Vec<(u64, u32)> = blind.map(|(place, call)| (call.called, *place)).collect();
        let mut now = 0;
        for (place, call) in versions.iter().flat_map(|version| version.write.iter().chain(&version.reads)) {
            now = call.called.max(now);
            points.push((now, *place));
        }
        points.sort_by_key(|(at, _)| *at);
        Ok(Found::Order(points.into_iter().map(|(_, place)| place).collect()))
    };
    order(budget).unwrap_or_else(|found| found)
}

/// Groups the completed operations by version, from 0 to the highest version in any reply.
fn versions<'a>(
    operations: &'a Operations,
    numbers: &BTreeMap<u32, u64>,
    initial: Datum,
) -> Result<Vec<Version<'a>>, Found> {
    let answered =
        |operation: Operation<'a>| Some((*numbers.get(&operation.0)?, operation.1.returned?, operation));
    let mut answered: Vec<_> = operations.iter().filter_map(answered).collect();
    answered.sort_by_key(|(number, _, (_, call))| (*number, call.doing == Doing::Read));
    let mut versions = vec![Version { value: Some((initial, None)), ..Version::default() }];
    // The most recently invoked operation among those ordered so far.
    let mut latest: Option<Operation<'_>> = None;
    for &(number, (returned, answer), operation @ (place, call)) in &answered {
        if number > operations.len() as u64 {
            return Err(Found::Clash(Vec::new()));
        }
        if let Some((other, _)) = latest.filter(|(_, latest)| returned < latest.called) {
            return Err(Found::Clash(vec![*place, *other]));
        }
        latest = latest.filter(|(_, latest)| latest.called > call.called).or(Some(operation));
        let number = number as usize;
        versions.resize(number + 1, Version::default());
        let Some((expect, value)) = change(call) else {
            versions[number].reads.push(operation);
            if let Answer::Value(value) = answer {
                versions[number].show(value, *place)?;
            }
            continue;
        };
        let rival = versions[number].write.replace(operation);
        if rival.is_some() || number == 0 {
            return Err(Found::Clash(rival.map(|(other, _)| *other).into_iter().chain([*place]).collect()));
        }
        versions[number].show(value, *place)?;
        if let Some(expect) = expect {
            versions[number - 1].show(expect, *place)?;
        }
    }
    let mut deadline = u64::MAX;
    for version in versions.iter_mut().rev() {
        let returns = version.write.iter().chain(&version.reads).filter_map(|(_, call)| call.returned);
        deadline = returns.fold(deadline, |first, (at, _)| first.min(at));
        version.deadline = deadline;
    }
    Ok(versions)
}

/// Uses backtracking to assign a write with an unknown outcome to each version that has no write.
fn fill_gaps<'a>(
    versions: &mut [Version<'a>],
    operations: &'a Operations,
    budget: &mut Budget,
) -> Result<(), Found> {
    // Equal writes are used in the order of their calls.
    let mut kinds: BTreeMap<_, Vec<Operation<'a>>> = BTreeMap::new();
    for operation in operations.iter().filter(|(_, call)| call.returned.is_none()) {
        if let Some(change) = change(&operation.1) {
            kinds.entry(change).or_default().push(operation);
        }
    }
    // A compare-and-set fits fewer gaps than a write, so it is tried first.
    let kinds: Vec<_> = kinds.into_iter().rev().collect();
    let gaps: Vec<usize> = (1..versions.len()).filter(|number| versions[*number].write.is_none()).collect();
    let known = |number: usize| versions[number].value.map(|(value, _)| value);
    let fits = |gap: usize, before: Option<Datum>, kind: usize, used: usize| {
        let ((expect, value), writes) = &kinds[kind];
        writes.get(used).is_some_and(|(_, call)| call.called < versions[gap].deadline)
            && known(gap).is_none_or(|known| known == *value)
            && expect.zip(before).is_none_or(|(expect, before)| expect == before)
    };
    let is_hopeless = |gap: &usize| !(0..kinds.len()).any(|kind| fits(*gap, known(gap - 1), kind, 0));
    if gaps.len() > kinds.iter().map(|(_, writes)| writes.len()).sum() || gaps.iter().any(is_hopeless) {
        return Err(Found::Clash(Vec::new()));
    }
    let (mut used, mut chosen, mut next) = (vec![0; kinds.len()], Vec::<(usize, Operation<'a>)>::new(), 0);
    while let Some(&gap) = gaps.get(chosen.len()) {
        budget.looks = budget.looks.checked_sub(1).ok_or(Found::Exhausted(Limit::Looks))?;
        let before = known(gap - 1).or_else(|| Some(change(&chosen.last()?.1.1)?.1));
        if let Some(kind) = (next..kinds.len()).find(|kind| fits(gap, before, *kind, used[*kind])) {
            chosen.push((kind, kinds[kind].1[used[kind]]));
            (used[kind], next) = (used[kind] + 1, 0);
        } else {
            let (kind, _) = chosen.pop().ok_or(Found::Clash(Vec::new()))?;
            (used[kind], next) = (used[kind] - 1, kind + 1);
        }
    }
    for (gap, (_, write)) in gaps.into_iter().zip(chosen) {
        versions[gap].write = Some(write);
    }
    Ok(())
}
