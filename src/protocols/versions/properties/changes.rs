//! Finds the keys whose versions changed in a simulation step, so that property checks can skip all other keys.

use crate::model::{Ballot, CompactSort, Inspection, Key, Version, VersionVector};
use crate::sim::ObservedStep;

/// Remembers each node's versions after its last step. It stores their IDs and the sizes of their causal histories,
/// which last-writer-wins can change.
#[derive(Clone, Debug, Default, Hash)]
pub(super) struct ChangedKeyTracker {
    previous_versions: Vec<Vec<(Key, Ballot, u32)>>,
}

impl ChangedKeyTracker {
    /// Records a node's versions after a step, and returns the sorted keys that may have changed. After a restart,
    /// these are all keys that the node had or has.
    pub(super) fn changed_keys<'a>(
        &mut self,
        nodes: usize,
        step: &ObservedStep<'_>,
        versions: impl Iterator<Item = &'a Version> + Clone,
    ) -> Vec<Key> {
        self.previous_versions.resize(nodes, Vec::new());
        let had = &mut self.previous_versions[step.node.index()];
        let names = versions.map(|it| (it.key, it.event, event_count(&it.past)));
        if !step.booted && names.clone().eq(had.iter().copied()) {
            return Vec::new();
        }
        let before = std::mem::replace(had, names.collect());
        let (mut old, mut new) = (&before[..], &had[..]);
        while !step.booted && !old.is_empty() && old.first() == new.first() {
            (old, new) = (&old[1..], &new[1..]);
        }
        while !step.booted && !old.is_empty() && old.last() == new.last() {
            (old, new) = (&old[..old.len() - 1], &new[..new.len() - 1]);
        }
        let mut keys: Vec<Key> = old.iter().chain(new).map(|(key, ..)| *key).collect();
        keys.compact_sort();
        keys.dedup();
        keys
    }
}

/// Returns the number of writes that a version vector covers.
fn event_count(vector: &VersionVector) -> u32 {
    vector.counts().iter().map(|(_, count)| count).sum::<u32>() + vector.beyond().len() as u32
}

/// Returns all versions stored on a node, including hints.
pub(super) fn versions_and_hints<'a>(
    now: &Inspection<'a>,
) -> impl Iterator<Item = &'a Version> + Clone + use<'a> {
    now.versions.iter().chain(now.hints.iter().map(|(_, version)| version))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::versions::properties::mock_nodes::{MockVersionNodes, version};

    #[test]
    fn only_the_keys_of_versions_that_came_or_went_have_changed() {
        let (nodes, mut changes) = (MockVersionNodes::new(1), ChangedKeyTracker::default());
        let mut look = |booted, names: &[(u8, u32)]| {
            let of = |(key, round): &(u8, u32)| Version { key: Key(*key), ..version(1, (*round, 0), &[]) };
            let versions: Vec<Version> = names.iter().map(of).collect();
            let keys =
                changes.changed_keys(1, &ObservedStep { booted, ..nodes.step(0, 1, &[]) }, versions.iter());
            keys.iter().map(|key| key.0).collect::<Vec<u8>>()
        };
        assert_eq!(look(false, &[(0, 1), (1, 1), (2, 1)]), [0, 1, 2]);
        assert_eq!(look(false, &[(0, 1), (1, 1), (2, 1)]), [0; 0]);
        assert_eq!(look(false, &[(0, 1), (1, 1), (1, 2), (2, 1)]), [1]);
        assert_eq!(look(false, &[(0, 1), (1, 1), (1, 2)]), [2]);
        assert_eq!(look(true, &[(0, 1)]), [0, 1]);
    }
}
