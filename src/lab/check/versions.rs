//! Checks that a register's version never decreases, and that each version has a single value.

use super::Property;
use crate::model::{
    Arg, ArgKind, Ballot, Key, NodeId, NodeSet, Packed, PropertySpec, RegisterVersion, RequestId, Value,
    Witness,
};
use crate::sim::{Nodes, ObservedStep};
use std::collections::BTreeMap;

/// Detects new register writes by remembering the last version written to each node's disk.
#[derive(Clone, Debug, Hash, Default)]
pub struct RegisterWriteTracker {
    last_persisted: Vec<Option<RegisterVersion>>,
}

impl RegisterWriteTracker {
    /// The version that this step has written to its node's disk, if any.
    #[inline]
    pub fn notice(&mut self, nodes: &dyn Nodes, step: &ObservedStep<'_>) -> Option<RegisterVersion> {
        if self.last_persisted.len() <= step.node.index() {
            self.last_persisted.resize(nodes.count(), None);
        }
        let (last, now) = (&mut self.last_persisted[step.node.index()], nodes.held(step.node));
        if *last == now {
            return None;
        }
        *last = now;
        now
    }
}

/// No replica goes back to an older version of a register, and no two replicas hold different values of the
/// same version, because each version belongs to a single write.
#[derive(Clone, Debug, Hash, Default)]
pub struct Versions {
    register_writes: RegisterWriteTracker,
    newest_versions: BTreeMap<(NodeId, Key), Ballot>,
    version_origins: BTreeMap<Key, BTreeMap<Ballot, VersionOrigin>>,
}

/// The request that wrote a version, its value, and the node that held it first.
type VersionOrigin = (RequestId, Option<Value>, NodeId);

/// The number of versions that are remembered for each register; older ones are dropped.
const VERSIONS_MAX: usize = 64;

static DESCRIPTION: PropertySpec = PropertySpec {
    id: "versions",
    name: text!("Versions"),
    statement: text!(
        "a register's version never decreases on any replica, and each version has the same value on all \
         replicas"
    ),
};

impl Property for Versions {
    fn word(&self) -> &'static PropertySpec {
        &DESCRIPTION
    }

    fn observe(&mut self, nodes: &dyn Nodes, step: &ObservedStep<'_>) -> Option<Witness> {
        let RegisterVersion { key, version, by, value, .. } = self.register_writes.notice(nodes, step)?;
        let shown = |value: Option<Value>| Arg::from(value);
        let mut args = vec![
            ("node", Arg::from(step.node)),
            ("key", Arg::Packed(ArgKind::Key, key.pack())),
            ("value", shown(value)),
            ("version", Arg::from(version)),
        ];
        let newest = self.newest_versions.entry((step.node, key)).or_default();
        let before = std::mem::replace(newest, version.max(*newest));
        let known = self.version_origins.entry(key).or_default();
        let (first, other, at) = *known.entry(version).or_insert((by, value, step.node));
        if known.len() > VERSIONS_MAX {
            known.pop_first();
        }
        let (text, nodes) = if version < before {
            args.push(("before", Arg::from(before)));
            let text = text!(
                "{node} went back from version {before} of {key} to the older version {version}, whose \
                 value is {value}."
            );
            (text, NodeSet::only(step.node))
        } else if (first, other) != (by, value) {
            args.extend([("other", shown(other)), ("at", Arg::from(at))]);
            let text = text!(
                "Version {version} of {key} was used twice. {node} stores it with the value “{value}”, but \
                 {at} stored it with “{other}”."
            );
            (text, NodeSet::only(step.node).or(NodeSet::only(at)))
        } else {
            return None;
        };
        Some(Witness { text, args, nodes, cells: Vec::new(), quorums: None })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::stage::FakeCluster;

    fn broken(held: &[(u8, u32, u32)]) -> bool {
        let mut stage = FakeCluster::new(&[1; 3], &[2, 2]);
        let mut property = Versions::default();
        held.iter().any(|(node, round, value)| {
            let version = Ballot::new(*round, NodeId(0));
            stage.holds(
                *node,
                RegisterVersion { version, value: Some(Value(*value)), ..RegisterVersion::default() },
            );
            property.observe(&stage, &stage.step(*node, &[])).is_some()
        })
    }

    #[test]
    fn versions_grow_and_have_one_value() {
        assert!(!broken(&[(0, 1, 7), (1, 1, 7), (0, 3, 8), (1, 2, 9), (1, 3, 8)]));
        assert!(broken(&[(0, 2, 7), (0, 1, 6)]), "back to an older one");
        assert!(broken(&[(0, 2, 7), (1, 2, 6)]), "two values of one version");
    }
}
