//! Checks the two guarantees of read-only transactions. Both checks use the order in which versions were written
//! and ignore timestamps.

use crate::check::Property;
use crate::model::mvcc::{Event, Snapshot, Version};
use crate::model::{Arg, Command, Key, NodeSet, PropertyWord, RequestId, Text, Witness};
use crate::sim::{Nodes, Step};
use std::collections::BTreeMap;

static CONSISTENT: PropertyWord = PropertyWord {
    id: "consistent-snapshot",
    name: text!("Consistent snapshot"),
    statement: text!(
        "a read-only transaction sees either all of another transaction's writes or none of them"
    ),
};

pub(in crate::replicated_commit) static EXTERNAL: PropertyWord = PropertyWord {
    id: "external-consistency",
    name: text!("External consistency"),
    statement: text!("a read-only transaction sees every transaction that was acknowledged before it began"),
};

/// The version that each transaction wrote to each register.
#[derive(Clone, Debug, Default, Hash)]
struct Order(BTreeMap<(RequestId, Key), Version>);

impl Order {
    /// Returns the version number that a committed transaction wrote to `key`. A write that its shard has not
    /// applied yet sorts last.
    fn number(&self, by: &Command, key: Key) -> u32 {
        self.0.get(&(by.request, key)).map_or(u32::MAX, |version| version.number)
    }

    /// Returns a witness if the snapshot read a register at a version older than the write of the committed
    /// transaction `by`.
    fn missed(&self, by: &Command, snapshot: &Snapshot, text: Text, step: &Step<'_>) -> Option<Witness> {
        let (key, read) = *snapshot.iter().find(|(key, read)| {
            written(by).any(|own| own == *key) && read.map_or(0, |read| read.number) < self.number(by, *key)
        })?;
        let args = vec![
            ("node", step.node.into()),
            ("key", Arg::Key(key)),
            ("old", read.map(|read| read.value).into()),
            ("value", by.op.value().into()),
        ];
        Some(Witness { args, nodes: NodeSet::only(step.node), ..Witness::plain(text) })
    }
}

fn written(by: &Command) -> impl Iterator<Item = Key> {
    // A compare-and-set is not among `writes`.
    [by.op.key(), by.op.writes()[1]].into_iter().flatten()
}

/// Checks that a snapshot that includes one write of a transaction also includes its other write, or a later version.
#[derive(Clone, Debug, Default, Hash)]
pub(in crate::replicated_commit) struct ConsistentSnapshot(Order);

impl Property for ConsistentSnapshot {
    fn word(&self) -> &'static PropertyWord {
        &CONSISTENT
    }

    fn observe(&mut self, nodes: &dyn Nodes, step: &Step<'_>) -> Option<Witness> {
        let text = text!(
            "{node} sees only part of the transaction that wrote “{value}”. It still reads {key} = {old}."
        );
        nodes.inspect(step.node).mvcc.iter().find_map(|event| match event {
            Event::Written(key, version) => {
                self.0.0.insert((version.by.request, *key), *version);
                None
            }
            Event::Read(_, _, snapshot) => {
                snapshot.iter().find_map(|(_, read)| self.0.missed(&read.as_ref()?.by, snapshot, text, step))
            }
            Event::Acknowledged(_) | Event::Began(..) => None,
        })
    }
}

/// Checks that a snapshot includes the writes of every transaction acknowledged before it began, or later versions.
#[derive(Clone, Debug, Default, Hash)]
pub(in crate::replicated_commit) struct ExternalConsistency {
    order: Order,
    /// The latest acknowledged write to each register.
    acknowledged: BTreeMap<Key, Command>,
    /// For each read-only transaction, keyed by request ID and snapshot timestamp, the latest write to each
    /// register that was acknowledged when it began.
    due: BTreeMap<(RequestId, u32), BTreeMap<Key, Command>>,
}

impl ExternalConsistency {
    fn acknowledge(&mut self, request: RequestId) {
        let mut versions = self.order.0.range((request, Key(0))..=(request, Key(u8::MAX)));
        let Some((_, Version { by, .. })) = versions.next() else { return };
        for key in written(by) {
            let last = self.acknowledged.entry(key).or_insert(*by);
            if self.order.number(last, key) < self.order.number(by, key) {
                *last = *by;
            }
        }
    }
}

impl Property for ExternalConsistency {
    fn word(&self) -> &'static PropertyWord {
        &EXTERNAL
    }

    fn observe(&mut self, nodes: &dyn Nodes, step: &Step<'_>) -> Option<Witness> {
        let text = text!(
            "{node} reads {key} = {old}, although a later write of “{value}” was acknowledged before the \
             read began."
        );
        nodes.inspect(step.node).mvcc.iter().find_map(|event| {
            match *event {
                Event::Written(key, version) => _ = self.order.0.insert((version.by.request, key), version),
                Event::Acknowledged(request) => self.acknowledge(request),
                // A step is seen again after each of its writes to disk.
                Event::Began(request, at) => {
                    _ = self.due.entry((request, at)).or_insert_with(|| self.acknowledged.clone())
                }
                Event::Read(request, at, snapshot) => {
                    let due = self.due.remove(&(request, at))?;
                    return due.values().find_map(|by| self.order.missed(by, &snapshot, text, step));
                }
            }
            None
        })
    }
}
