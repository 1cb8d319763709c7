//! Checks that the replicas of each key converge.

use super::changes::{ChangedKeyTracker, versions_and_hints};
use crate::check::{Eventually, Sometimes, WaitState};
use crate::model::{
    Arg, ArgKind, Ballot, CompactSort, Inspection, Key, NodeId, NodeSet, Packed, PropertySpec, Time, Version,
    VersionVector, Witness,
};
use crate::quorum::Ring;
use crate::sim::{Nodes, ObservedStep};
use std::collections::BTreeMap;

/// Checks that every version, or a version that supersedes it, eventually arrives at all reachable replicas of its key.
#[derive(Clone, Debug)]
pub(crate) struct Converges {
    ring: Ring,
    /// The versions that some replica is still missing, oldest first.
    pending_versions: BTreeMap<u32, UnreplicatedVersion>,
    /// The ID for the next entry in `pending_versions`.
    next_pending_id: u32,
    /// For each node, the IDs of the pending versions that it is missing.
    missing_by_node: Vec<Vec<u32>>,
    /// All versions seen so far, by key.
    seen_versions: BTreeMap<Key, VersionVector>,
    changes: ChangedKeyTracker,
}

#[derive(Clone, Debug)]
struct UnreplicatedVersion {
    key: Key,
    version_id: Ballot,
    since: Time,
    missing_from: NodeSet,
}

static DESCRIPTION: PropertySpec = PropertySpec {
    id: "copies-converge",
    name: text!("Replicas converge"),
    statement: text!(
        "once faults stop, every version reaches all reachable replicas of its key within a time limit"
    ),
};

impl Converges {
    /// Creates the check for keys that are placed by `ring`.
    #[must_use]
    pub(crate) fn new(ring: Ring) -> Self {
        Self {
            ring,
            pending_versions: BTreeMap::new(),
            next_pending_id: 0,
            missing_by_node: Vec::new(),
            seen_versions: BTreeMap::new(),
            changes: ChangedKeyTracker::default(),
        }
    }

    /// Starts tracking a version until it reaches the nodes that lack it. Returns its tracking ID.
    fn wait_for(&mut self, pending: UnreplicatedVersion) -> u32 {
        let number = self.next_pending_id;
        self.next_pending_id += 1;
        for node in pending.missing_from.iter() {
            self.missing_by_node[node.index()].push(number);
        }
        self.pending_versions.insert(number, pending);
        number
    }

    fn record_arrivals(&mut self, node: NodeId, now: &Inspection<'_>) {
        let mut own: Vec<&Version> = now.versions.iter().collect();
        own.compact_sort_by_key(|version| version.key);
        self.missing_by_node[node.index()].retain(|number| {
            let Some(pending) = self.pending_versions.get_mut(number) else { return false };
            let of_key = own[own.partition_point(|version| version.key < pending.key)..].iter();
            let mut of_key = of_key.take_while(|version| version.key == pending.key);
            if !of_key.any(|version| {
                version.event == pending.version_id || version.past.includes(pending.version_id)
            }) {
                return true;
            }
            pending.missing_from.remove(node);
            if pending.missing_from.is_empty() {
                self.pending_versions.remove(number);
            }
            false
        });
    }
}

impl Eventually for Converges {
    fn word(&self) -> &'static PropertySpec {
        &DESCRIPTION
    }

    fn observe(&mut self, nodes: &dyn Nodes, step: &ObservedStep<'_>, _calm: bool) -> bool {
        self.missing_by_node.resize(nodes.count(), Vec::new());
        let now = nodes.inspect(step.node);
        let keys = self.changes.changed_keys(nodes.count(), step, versions_and_hints(&now));
        if keys.is_empty() && !step.booted {
            return false;
        }
        for &Version { key, event, .. } in
            versions_and_hints(&now).filter(|version| keys.contains(&version.key))
        {
            if self.seen_versions.entry(key).or_default().insert(event) {
                let missing_from = self.ring.of(key).keepers.iter().copied().collect();
                self.wait_for(UnreplicatedVersion { key, version_id: event, since: step.at, missing_from });
            }
        }
        if step.booted {
            // Versions that were not on disk yet were lost in the crash, and have to be sent again.
            let mut numbers = BTreeMap::new();
            for (number, pending) in &self.pending_versions {
                numbers.entry((pending.key, pending.version_id)).or_insert(*number);
            }
            for other in NodeId::all(nodes.count()) {
                for &Version { key, event, .. } in nodes.inspect(other).versions {
                    if !self.ring.of(key).keepers.contains(&step.node) {
                        continue;
                    }
                    let new = UnreplicatedVersion {
                        key,
                        version_id: event,
                        since: step.at,
                        missing_from: NodeSet::EMPTY,
                    };
                    let number = *numbers.entry((key, event)).or_insert_with(|| self.wait_for(new));
                    if self
                        .pending_versions
                        .get_mut(&number)
                        .is_some_and(|pending| pending.missing_from.insert(step.node))
                    {
                        self.missing_by_node[step.node.index()].push(number);
                    }
                }
            }
        }
        self.record_arrivals(step.node, &now);
        true
    }

    fn wait(&self) -> WaitState {
        self.pending_versions
            .values()
            .next()
            .map_or(WaitState::Nothing, |pending| WaitState::Since(pending.since))
    }

    fn lacks(&mut self, nodes: &dyn Nodes) -> Option<Witness> {
        let UnreplicatedVersion { key, version_id, since, missing_from } =
            self.pending_versions.values().next()?.clone();
        let has = |node: NodeId| {
            versions_and_hints(&nodes.inspect(node)).any(|it| (it.key, it.event) == (key, version_id))
        };
        let holders: Vec<NodeId> = nodes.up().iter().filter(|node| has(*node)).collect();
        let reached = |node: &NodeId| holders.iter().any(|holder| nodes.in_touch(*holder).contains(*node));
        // Do not wait for a node that is down or cut off from all holders of the version, or for a version that no
        // running node has.
        let Some(node) = missing_from.and(nodes.up()).iter().find(reached) else {
            self.pending_versions.pop_first();
            return None;
        };
        let text = text!(
            "{holder} has had version {version} of {key} since {at} ms, but {node} still has neither that \
             version nor one that supersedes it."
        );
        let holder = holders.first().copied().unwrap_or(node);
        let args = vec![
            ("holder", Arg::from(holder)),
            ("version", Arg::from(version_id)),
            ("key", Arg::Packed(ArgKind::Key, key.pack())),
            ("node", Arg::from(node)),
            ("at", Arg::Wide(since.0 / 1_000)),
        ];
        let nodes = NodeSet::only(node).or(NodeSet::only(holder));
        Some(Witness { args, nodes, ..Witness::plain(text) })
    }

    fn duplicate(&self) -> Option<Box<dyn Eventually>> {
        Some(Box::new(self.clone()))
    }
}

/// A coverage check that detects when replicas that diverged during a partition are equal again. Its time shows how
/// long convergence took.
#[derive(Clone, Debug)]
pub(crate) struct ReplicasReconverge {
    ring: Ring,
    has_diverged: bool,
}

/// The ID, name and statement of the "Replicas agree again" check.
pub(crate) static AGREE_AGAIN: PropertySpec = PropertySpec {
    id: "copies-agree-again",
    name: text!("Replicas agree again"),
    statement: text!("replicas that diverged while they could not reach each other become identical again"),
};

impl ReplicasReconverge {
    /// Creates the check for keys that are placed by `ring`.
    #[must_use]
    pub(crate) const fn new(ring: Ring) -> Self {
        Self { ring, has_diverged: false }
    }

    fn all_agree(&self, nodes: &dyn Nodes) -> bool {
        let has = |keeper: NodeId, version: &Version| {
            nodes.inspect(keeper).versions.iter().any(|other| {
                (other.key, other.event) == (version.key, version.event) && other.past == version.past
            })
        };
        NodeId::all(nodes.count()).all(|node| {
            let now = nodes.inspect(node);
            now.hints.is_empty()
                && now.versions.iter().all(|version| {
                    self.ring.of(version.key).keepers.iter().all(|keeper| has(*keeper, version))
                })
        })
    }
}

impl Sometimes for ReplicasReconverge {
    fn word(&self) -> &'static PropertySpec {
        &AGREE_AGAIN
    }

    fn observe(&mut self, nodes: &dyn Nodes, now: &Inspection<'_>, _step: &ObservedStep<'_>) -> bool {
        if !nodes.are_together() {
            self.has_diverged = self.has_diverged || !now.versions.is_empty() && !self.all_agree(nodes);
            return false;
        }
        self.has_diverged && self.all_agree(nodes)
    }

    fn duplicate(&self) -> Option<Box<dyn Sometimes>> {
        Some(Box::new(self.clone()))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::quorum::Rule;
    use crate::versions::properties::mock_nodes::{MockVersionNodes, version};

    #[test]
    fn a_version_is_waited_for_until_all_keepers_have_it_or_a_later_one() {
        let mut nodes = MockVersionNodes::new(4);
        let ring = Ring::new(&Rule::majority(4, 2), &[1; 4], 3);
        let mut property = Converges::new(ring);
        let old = version(1, (1, 0), &[]);
        let new = version(2, (1, 1), &[&old]);
        let look = |nodes: &MockVersionNodes, property: &mut Converges, node, at| {
            property.observe(nodes, &nodes.step(node, at, &[]), true);
            property.wait()
        };
        nodes.versions[0] = vec![old.clone()];
        assert_eq!(look(&nodes, &mut property, 0, 10), WaitState::Since(Time::ms(10)));
        nodes.versions[1] = vec![new.clone()];
        assert_eq!(look(&nodes, &mut property, 1, 20), WaitState::Since(Time::ms(10)), "S3 has neither");
        nodes.versions[2] = vec![new.clone()];
        assert_eq!(look(&nodes, &mut property, 2, 30), WaitState::Since(Time::ms(20)), "S1 has the old one");
        let witness = property.lacks(&nodes).expect("S1 is up");
        assert!(witness.nodes.contains(NodeId(0)));
        nodes.versions[0] = vec![new.clone()];
        assert_eq!(look(&nodes, &mut property, 0, 40), WaitState::Nothing, "S4 is no keeper");
        // A keeper that restarts without the version has to get it again; one that is down is not waited for.
        nodes.versions[0] = Vec::new();
        property.observe(&nodes, &ObservedStep { booted: true, ..nodes.step(0, 50, &[]) }, true);
        assert_eq!(property.wait(), WaitState::Since(Time::ms(50)));
        nodes.up.remove(NodeId(0));
        assert_eq!((property.lacks(&nodes), property.wait()), (None, WaitState::Nothing));
    }

    #[test]
    fn copies_agree_again_after_they_were_apart() {
        let mut nodes = MockVersionNodes::new(3);
        let ring = Ring::new(&Rule::majority(3, 2), &[1; 3], 3);
        let mut point = ReplicasReconverge::new(ring);
        let version = version(1, (1, 0), &[]);
        let look = |nodes: &MockVersionNodes, point: &mut ReplicasReconverge, node| {
            point.observe(nodes, &nodes.inspect(NodeId(node)), &nodes.step(node, 1, &[]))
        };
        nodes.versions[0] = vec![version.clone()];
        assert!(!look(&nodes, &mut point, 0), "under way, and nobody is apart");
        nodes.up.remove(NodeId(2));
        nodes.versions[1] = vec![version.clone()];
        assert!(!look(&nodes, &mut point, 1));
        nodes.up.insert(NodeId(2));
        assert!(!look(&nodes, &mut point, 2));
        nodes.versions[2] = vec![version];
        assert!(look(&nodes, &mut point, 2));
    }
}
