//! A coverage point that is reached when a read misses a write that was acknowledged before the read began.

use super::goals::Sometimes;
use crate::model::{Inspection, Key, NodeId, Op, Outcome, PropertySpec, RequestId, Time, Value};
use crate::sim::{Nodes, ObservedClientEvent, ObservedStep};
use std::collections::BTreeMap;

/// Detects a stale read. A read is stale if every value that it returns was acknowledged before another write
/// began, and that write was acknowledged before the read began.
#[derive(Clone, Debug, Default)]
pub struct StaleRead {
    /// For each key, the latest call time of any acknowledged write.
    latest_write_starts: BTreeMap<Key, Time>,
    /// The time at which each value was acknowledged.
    acknowledged_at: BTreeMap<(Key, Value), Time>,
    /// For each pending read, the start time of the latest write that it must not miss.
    pending_reads: BTreeMap<RequestId, Time>,
}

static DESCRIPTION: PropertySpec = PropertySpec {
    id: "stale-read",
    name: text!("A read is stale"),
    statement: text!("a read misses a write that was acknowledged before the read started"),
};

impl Sometimes for StaleRead {
    fn word(&self) -> &'static PropertySpec {
        &DESCRIPTION
    }

    fn observe(&mut self, _nodes: &dyn Nodes, _now: &Inspection<'_>, _step: &ObservedStep<'_>) -> bool {
        false
    }

    fn heard(&mut self, heard: &ObservedClientEvent<'_>) -> Option<NodeId> {
        let command = heard.operation.command;
        let returned = heard.operation.returned;
        if let Op::Write { key, value } = command.op {
            if let Some((at, _, Outcome::Done)) = returned {
                let latest = self.latest_write_starts.entry(key).or_default();
                *latest = heard.operation.called.max(*latest);
                self.acknowledged_at.entry((key, value)).or_insert(at);
            }
        } else if let Op::Read { key } = command.op {
            let Some((_, node, outcome)) = returned else {
                self.pending_reads
                    .extend(self.latest_write_starts.get(&key).map(|latest| (command.request, *latest)));
                return None;
            };
            let latest = self.pending_reads.remove(&command.request)?;
            let is_older =
                |value: Value| self.acknowledged_at.get(&(key, value)).is_some_and(|done| *done < latest);
            let (found, more) = outcome.found()?;
            let stale = more == 0 && found.into_iter().flatten().all(is_older);
            return stale.then_some(node);
        }
        None
    }

    fn duplicate(&self) -> Option<Box<dyn Sometimes>> {
        Some(Box::new(self.clone()))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::model::{ClientId, Command};
    use crate::sim::Operation;

    #[test]
    fn what_was_written_at_the_same_time_is_not_stale() {
        let mut point = StaleRead::default();
        let mut hear = |seq: u32, op, called: u64, returned: Option<(u64, Outcome)>| {
            let request = RequestId { client: ClientId(0), seq };
            let returned = returned.map(|(at, outcome)| (Time::ms(at), NodeId(1), outcome));
            let called = Time::ms(called);
            let command = Command { request, op };
            let operation = Operation { command, called, node: NodeId(1), returned, tries: 1 };
            point
                .heard(&ObservedClientEvent { at: called, event: 0, place: 0, operation: &operation })
                .is_some()
        };
        let write = |value| Op::Write { key: Key(0), value: Value(value) };
        let read = Op::Read { key: Key(0) };
        let found = |value| Some(Outcome::Value(Some(Value(value))));
        // The writes last from 0 to 9 ms, from 5 to 20 ms and from 30 to 40 ms.
        for (seq, called, returned) in [(1, 0, 9), (2, 5, 20), (3, 30, 40)] {
            hear(seq, write(seq), called, Some((returned, Outcome::Done)));
        }
        hear(4, read, 50, None);
        assert!(!hear(4, read, 50, found(3).map(|outcome| (55, outcome))), "the last one");
        hear(5, read, 50, None);
        assert!(hear(5, read, 50, found(2).map(|outcome| (55, outcome))), "b was over before c began");
        hear(6, read, 50, None);
        let siblings = Outcome::Siblings { first: Value(1), second: Value(3), more: 0 };
        assert!(!hear(6, read, 50, Some((55, siblings))), "the freshest counts");
        hear(7, read, 50, None);
        assert!(hear(7, read, 50, Some((55, Outcome::Value(None)))), "nothing is older than all");
    }
}
