//! Finds acknowledged writes that have been lost.

use super::linear::events;
use super::linear::moments::Event;
use crate::model::{ClientId, Key, Op, Outcome, Time, Value};
use crate::sim::Operation;
use std::collections::{BTreeMap, BTreeSet};

/// The id of the property that no acknowledged write is lost when a replica is promoted.
pub const WRITES_KEPT: &str = "writes-kept";

/// An arena of sets of written values, with structural sharing. A set is identified by its index. Set 0 is empty,
/// and every other entry holds at most one value and the indices of two earlier sets that it includes.
struct ValueSetArena(Vec<(Option<WrittenValue>, [usize; 2])>);

/// A key and a value written to it.
type WrittenValue = (Key, Value);

impl ValueSetArena {
    /// Replaces `set` by its union with a value and another set.
    fn extend_set(&mut self, set: &mut usize, value: Option<WrittenValue>, other: usize) {
        self.0.push((value, [*set, other]));
        *set = self.0.len() - 1;
    }

    /// Returns the values in the union of the given sets.
    fn union(&self, sets: impl Iterator<Item = usize>) -> BTreeSet<WrittenValue> {
        let (mut values, mut is_part) = (BTreeSet::new(), vec![false; self.0.len()]);
        sets.for_each(|set| is_part[set] = true);
        for (set, (value, parts)) in self.0.iter().enumerate().rev() {
            if is_part[set] {
                values.extend(*value);
                parts.iter().for_each(|part| is_part[*part] = true);
            }
        }
        values
    }
}

/// Returns the history indices of the writes that were acknowledged by time `until` and are lost. A write is lost
/// if its value is not in `surviving`, and no surviving value was written by a client that had seen it.
///
/// A client has seen the values that it wrote or read before its next request, and everything that their writers
/// had seen. If a reply omits some siblings, the client may have seen any value. Version vectors are not used,
/// because this function is used to verify them.
#[must_use]
pub fn find_lost_writes(
    operations: &[Operation],
    until: Time,
    surviving: &BTreeSet<(Key, Value)>,
) -> Vec<u32> {
    let mut sets = ValueSetArena(vec![(None, [0, 0])]);
    let mut seen: BTreeMap<(ClientId, Key), usize> = BTreeMap::new();
    // For each key, all values that any client has tried to write.
    let mut written: BTreeMap<Key, usize> = BTreeMap::new();
    // The values that the writer of each value had seen.
    let mut past: BTreeMap<(Key, Value), usize> = BTreeMap::new();
    let mut acknowledged: Vec<(u32, Key, Value)> = Vec::new();
    for Event { place, is_return, .. } in
        events(operations).into_iter().take_while(|event| event.at <= until.0)
    {
        let operation = &operations[place as usize];
        let client = operation.command.request.client;
        let returned = operation.returned.filter(|_| is_return).map(|(_, _, outcome)| outcome);
        let (key, values) = if let Op::Write { key, value } = operation.command.op {
            let Some(outcome) = returned else {
                let known = seen.get(&(client, key)).copied().unwrap_or_default();
                sets.extend_set(written.entry(key).or_default(), Some((key, value)), 0);
                past.entry((key, value)).or_insert(known);
                continue;
            };
            if outcome != Outcome::Done {
                continue;
            }
            acknowledged.push((place, key, value));
            (key, [Some(value), None])
        } else if let Op::Read { key } = operation.command.op {
            let Some((values, more)) = returned.and_then(Outcome::found) else { continue };
            if more > 0 {
                let all = written.get(&key).copied().unwrap_or_default();
                sets.extend_set(seen.entry((client, key)).or_default(), None, all);
            }
            (key, values)
        } else {
            continue;
        };
        let known = seen.entry((client, key)).or_default();
        for value in values.into_iter().flatten() {
            sets.extend_set(known, Some((key, value)), past.get(&(key, value)).copied().unwrap_or_default());
        }
    }
    let replaced = sets.union(surviving.iter().filter_map(|value| past.get(value).copied()));
    let is_lost = |(_, key, value): &&(u32, Key, Value)| {
        !surviving.contains(&(*key, *value)) && !replaced.contains(&(*key, *value))
    };
    acknowledged.iter().filter(is_lost).map(|(place, ..)| *place).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::model::{Command, NodeId, RequestId};

    const X: Key = Key(0);

    fn operation(client: u16, seq: u32, op: Op, called: u64, outcome: Outcome) -> Operation {
        let request = RequestId { client: ClientId(client), seq };
        let returned = Some((Time::ms(called + 5), NodeId(0), outcome));
        Operation {
            command: Command { request, op },
            called: Time::ms(called),
            node: NodeId(0),
            returned,
            tries: 1,
        }
    }

    fn write(client: u16, seq: u32, value: u32, called: u64) -> Operation {
        operation(client, seq, Op::Write { key: X, value: Value(value) }, called, Outcome::Done)
    }

    #[test]
    fn what_was_seen_before_it_was_written_over_is_not_lost() {
        let siblings = Outcome::Siblings { first: Value(1), second: Value(2), more: 0 };
        let all = [
            write(0, 1, 1, 0),
            write(1, 1, 2, 0),
            operation(2, 1, Op::Read { key: X }, 10, siblings),
            write(2, 2, 3, 20),
            write(3, 1, 4, 20),
        ];
        let is_lost = |surviving: &[u32], until| {
            let surviving = surviving.iter().map(|value| (X, Value(*value))).collect();
            find_lost_writes(&all, Time::ms(until), &surviving)
        };
        assert_eq!(is_lost(&[3, 4], 100), [0; 0]);
        assert_eq!(is_lost(&[3], 100), [4], "4 was lost: the writer of 3 had seen 1 and 2 only");
        assert_eq!(is_lost(&[4], 100), [0, 1, 3]);
        assert_eq!(is_lost(&[], 4), [0; 0], "nothing is acknowledged yet");
    }

    #[test]
    fn a_long_chain_of_writes_is_followed_to_its_start() {
        let all: Vec<Operation> = (1..=50_000).map(|n| write(0, n, n, u64::from(n) * 10)).collect();
        assert_eq!(find_lost_writes(&all, Time(u64::MAX), &BTreeSet::from([(X, Value(49_999))])), [49_999]);
    }
}
