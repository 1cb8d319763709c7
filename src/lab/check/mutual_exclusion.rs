//! Mutual exclusion, checked at the resource that the lock protects.

use super::Property;
use crate::model::{Arg, Key, NodeId, NodeSet, PropertySpec, ResourceAccess, Witness};
use crate::sim::{Nodes, ObservedStep};
use std::collections::BTreeMap;

/// The name and description of the mutual exclusion property.
pub static MUTUAL_EXCLUSION: PropertySpec = PropertySpec {
    id: "mutual-exclusion",
    name: text!("Mutual exclusion in storage"),
    statement: text!(
        "once a lock holder has accessed the storage server, no earlier holder of that lock writes to it"
    ),
};

/// Once a client has accessed a resource under a grant, no other client writes to it under an earlier grant.
///
/// An access counts once it is on the resource's disk. Until then, no other node learns of it, and a crash may undo it.
#[derive(Clone, Debug, Default, Hash)]
pub struct MutualExclusion {
    /// The number of accesses seen so far at each resource.
    access_counts: BTreeMap<NodeId, u32>,
    /// For each storage node, the accesses to the locked resource that are not on its disk yet.
    unflushed_accesses: BTreeMap<NodeId, Vec<ResourceAccess>>,
    /// For each lock, the client that last accessed the resource, and its token.
    latest_accessors: BTreeMap<Key, (NodeId, u32)>,
    /// For each lock and client, the client's last token that was superseded by another client's access, followed
    /// by that other client and its token.
    superseded_grants: BTreeMap<(Key, NodeId), (u32, NodeId, u32)>,
}

impl Property for MutualExclusion {
    fn word(&self) -> &'static PropertySpec {
        &MUTUAL_EXCLUSION
    }

    fn observe(&mut self, nodes: &dyn Nodes, step: &ObservedStep<'_>) -> Option<Witness> {
        let node = step.node;
        let access = nodes.inspect(node).access;
        if step.booted {
            self.unflushed_accesses.remove(&node);
            self.access_counts.insert(node, access.map_or(0, |access| access.count));
            return None;
        }
        let access = access?;
        if self.access_counts.insert(node, access.count) != Some(access.count) {
            self.unflushed_accesses.entry(node).or_default().push(access);
        }
        let durable = nodes.accesses(node);
        let waiting = self.unflushed_accesses.entry(node).or_default();
        let on_disk = waiting.iter().take_while(|access| access.count <= durable).count();
        let happened: Vec<ResourceAccess> = waiting.drain(..on_disk).collect();
        // Record every access, but report only the first violation.
        happened
            .into_iter()
            .filter_map(|access| self.check_durable_access(node, access))
            .reduce(|first, _| first)
    }
}

impl MutualExclusion {
    fn check_durable_access(&mut self, storage: NodeId, access: ResourceAccess) -> Option<Witness> {
        let (key, by, token) = (access.key, access.by, access.token);
        let past = self.superseded_grants.get(&(key, by)).copied().filter(|(past, ..)| token <= *past);
        let Some((_, other, later)) = past else {
            match self.latest_accessors.get(&key).copied() {
                // A client cannot conflict with itself, so a late write under its own earlier grant is harmless.
                Some((other, latest)) if other == by => {
                    self.latest_accessors.insert(key, (by, token.max(latest)));
                }
                before => {
                    self.latest_accessors.insert(key, (by, token));
                    if let Some((other, earlier)) = before {
                        self.superseded_grants.insert((key, other), (earlier, by, token));
                    }
                }
            }
            return None;
        };
        // A late read does no harm.
        if !access.writes {
            return None;
        }
        Some(Witness {
            args: vec![
                ("storage", Arg::from(storage)),
                ("by", Arg::from(by)),
                ("token", Arg::from(token)),
                ("lock", Arg::Key(key)),
                ("other", Arg::from(other)),
                ("later", Arg::from(later)),
            ],
            nodes: [storage, by, other].into_iter().collect::<NodeSet>(),
            ..Witness::plain(text!(
                "{storage} accepted a write from {by} (lease {token} on lock {lock}) after a later holder, \
                 {other} (lease {later}), had accessed the data. Both clients were in the critical section \
                 at the same time, so an update can be lost."
            ))
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::stage::FakeCluster;
    use crate::model::{Lang, ResourceAccess};

    fn played(accesses: &[(u8, u32, bool)]) -> Option<String> {
        let mut stage = FakeCluster::new(&[1; 4], &[2, 2]);
        let mut property = MutualExclusion::default();
        for (count, (by, token, writes)) in (1..).zip(accesses) {
            stage.access(
                3,
                ResourceAccess { count, key: Key(0), by: NodeId(*by), token: *token, writes: *writes },
            );
            for _ in 0..2 {
                if let Some(witness) = property.observe(&stage, &stage.step(3, &[])) {
                    assert!(!witness.sentence(Lang::Zh).contains('{'));
                    return Some(witness.sentence(Lang::En));
                }
            }
        }
        None
    }

    #[test]
    fn what_a_crash_takes_back_has_not_happened() {
        let mut stage = FakeCluster::new(&[1; 4], &[2, 2]);
        let mut property = MutualExclusion::default();
        let access =
            |count, by, token| ResourceAccess { count, key: Key(0), by: NodeId(by), token, writes: true };
        stage.access(3, access(1, 0, 1));
        assert_eq!(property.observe(&stage, &stage.step(3, &[])), None);
        stage.durable = Some(1);
        stage.access(3, access(2, 1, 2));
        assert_eq!(property.observe(&stage, &stage.step(3, &[])), None);
        // The second access never reached the disk. The first one is the last again, and its
        // client may write once more.
        stage.access(3, access(1, 0, 1));
        let boot = ObservedStep { booted: true, ..stage.step(3, &[]) };
        assert_eq!(property.observe(&stage, &boot), None);
        stage.durable = None;
        for (count, by, token, fine) in [(2, 0, 1, true), (3, 1, 2, true), (4, 0, 1, false)] {
            stage.access(3, access(count, by, token));
            assert_eq!(property.observe(&stage, &stage.step(3, &[])).is_none(), fine, "{count}");
        }
    }

    #[test]
    fn one_after_another_is_fine_and_so_is_one_who_only_looks() {
        assert_eq!(played(&[(0, 33, false), (0, 33, true), (1, 34, false), (1, 34, true)]), None);
        assert_eq!(played(&[(0, 33, false), (1, 34, false), (0, 33, false), (1, 34, true)]), None);
        assert_eq!(played(&[(0, 1, true), (1, 1, true), (0, 2, true), (1, 2, true)]), None);
    }

    #[test]
    fn who_is_late_with_a_write_of_its_own_is_alone_all_the_same() {
        let own = [(0, 1, true), (0, 2, false), (0, 1, true), (0, 2, true)];
        assert_eq!(played(&own), None);
        // All grants of the client are over once another client has had access.
        let other = [(1, 1, false), (0, 2, true)];
        assert!(played(&[own.as_slice(), &other].concat()).is_some());
    }

    #[test]
    fn a_write_under_an_earlier_grant_is_found_and_explained() {
        let said = played(&[(0, 33, false), (1, 34, false), (1, 34, true), (0, 33, true)]).expect("broken");
        assert!(
            said.starts_with("S4 accepted a write from S1 (lease 33 on lock x) after a later holder, S2"),
            "{said}"
        );
        assert!(
            played(&[(0, 5, false), (1, 2, true), (0, 5, true)]).is_some(),
            "numbers need not be in order"
        );
    }
}
