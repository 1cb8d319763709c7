//! Checks the two guarantees of read-only transactions. Both checks use the order in which versions were written
//! and ignore timestamps.

use crate::check::Property;
use crate::model::mvcc::{CommittedVersion, MvccEvent, SnapshotReads};
use crate::model::{Arg, Command, Key, NodeSet, PropertySpec, RequestId, Text, Witness};
use crate::sim::{Nodes, ObservedStep};
use std::collections::BTreeMap;

static CONSISTENT_SNAPSHOT: PropertySpec = PropertySpec {
    id: "consistent-snapshot",
    name: text!("Consistent snapshot"),
    statement: text!(
        "a read-only transaction sees either all of another transaction's writes or none of them"
    ),
};

pub(in crate::replicated_commit) static EXTERNAL_CONSISTENCY: PropertySpec = PropertySpec {
    id: "external-consistency",
    name: text!("External consistency"),
    statement: text!("a read-only transaction sees every transaction that was acknowledged before it began"),
};

/// The version that each transaction wrote to each register.
#[derive(Clone, Debug, Default, Hash)]
struct VersionOrder(BTreeMap<(RequestId, Key), CommittedVersion>);

impl VersionOrder {
    /// Returns the version number that a committed transaction wrote to `key`. A write that its shard has not
    /// applied yet sorts last.
    fn version_number(&self, by: &Command, key: Key) -> u32 {
        self.0.get(&(by.request, key)).map_or(u32::MAX, |version| version.number)
    }

    /// Returns a witness if the snapshot read a register at a version older than the write of the committed
    /// transaction `by`.
    fn missed_write_witness(
        &self,
        by: &Command,
        snapshot: &SnapshotReads,
        text: Text,
        step: &ObservedStep<'_>,
    ) -> Option<Witness> {
        let (key, read) = *snapshot.iter().find(|(key, read)| {
            written_keys(by).any(|own| own == *key)
                && read.map_or(0, |read| read.number) < self.version_number(by, *key)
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

fn written_keys(by: &Command) -> impl Iterator<Item = Key> {
    // A compare-and-set is not among `writes`.
    [by.op.key(), by.op.writes()[1]].into_iter().flatten()
}

/// Checks that a snapshot that includes one write of a transaction also includes its other write, or a later version.
#[derive(Clone, Debug, Default, Hash)]
pub(in crate::replicated_commit) struct ConsistentSnapshot(VersionOrder);

impl Property for ConsistentSnapshot {
    fn word(&self) -> &'static PropertySpec {
        &CONSISTENT_SNAPSHOT
    }

    fn observe(&mut self, nodes: &dyn Nodes, step: &ObservedStep<'_>) -> Option<Witness> {
        let text = text!(
            "{node} sees only part of the transaction that wrote “{value}”. It still reads {key} = {old}."
        );
        nodes.inspect(step.node).mvcc_events.iter().find_map(|event| match event {
            MvccEvent::Written(key, version) => {
                self.0.0.insert((version.written_by.request, *key), *version);
                None
            }
            MvccEvent::SnapshotReadFinished(_, _, snapshot) => snapshot.iter().find_map(|(_, read)| {
                self.0.missed_write_witness(&read.as_ref()?.written_by, snapshot, text, step)
            }),
            MvccEvent::Acknowledged(_) | MvccEvent::SnapshotReadStarted(..) => None,
        })
    }
}

/// Checks that a snapshot includes the writes of every transaction acknowledged before it began, or later versions.
#[derive(Clone, Debug, Default, Hash)]
pub(in crate::replicated_commit) struct ExternalConsistency {
    order: VersionOrder,
    /// The latest acknowledged write to each register.
    acknowledged: BTreeMap<Key, Command>,
    /// For each read-only transaction, keyed by request ID and snapshot timestamp, the latest write to each
    /// register that was acknowledged when it began.
    acknowledged_at_start: BTreeMap<(RequestId, u32), BTreeMap<Key, Command>>,
}

impl ExternalConsistency {
    fn acknowledge(&mut self, request: RequestId) {
        let mut versions = self.order.0.range((request, Key(0))..=(request, Key(u8::MAX)));
        let Some((_, CommittedVersion { written_by, .. })) = versions.next() else { return };
        for key in written_keys(written_by) {
            let last = self.acknowledged.entry(key).or_insert(*written_by);
            if self.order.version_number(last, key) < self.order.version_number(written_by, key) {
                *last = *written_by;
            }
        }
    }
}

impl Property for ExternalConsistency {
    fn word(&self) -> &'static PropertySpec {
        &EXTERNAL_CONSISTENCY
    }

    fn observe(&mut self, nodes: &dyn Nodes, step: &ObservedStep<'_>) -> Option<Witness> {
        let text = text!(
            "{node} reads {key} = {old}, although a later write of “{value}” was acknowledged before the \
             read began."
        );
        nodes.inspect(step.node).mvcc_events.iter().find_map(|event| {
            match *event {
                MvccEvent::Written(key, version) => {
                    _ = self.order.0.insert((version.written_by.request, key), version)
                }
                MvccEvent::Acknowledged(request) => self.acknowledge(request),
                // A step is seen again after each of its writes to disk.
                MvccEvent::SnapshotReadStarted(request, at) => {
                    _ = self
                        .acknowledged_at_start
                        .entry((request, at))
                        .or_insert_with(|| self.acknowledged.clone())
                }
                MvccEvent::SnapshotReadFinished(request, at, snapshot) => {
                    let due = self.acknowledged_at_start.remove(&(request, at))?;
                    return due
                        .values()
                        .find_map(|by| self.order.missed_write_witness(by, &snapshot, text, step));
                }
            }
            None
        })
    }
}
