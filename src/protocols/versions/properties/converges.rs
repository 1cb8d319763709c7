//! Checks that the replicas of each key converge.

use super::changes::{Changes, all};
use crate::check::{Eventually, Sometimes, Wait};
use crate::model::{
    Arg, ArgKind, Ballot, Inspection, Key, NodeId, NodeSet, Packed, PropertyWord, Time, Version,
    VersionVector, Witness,
};
use crate::quorum::Ring;
use crate::sim::{Nodes, Step};
use std::collections::BTreeMap;

/// Checks that every version, or a version that supersedes it, eventually arrives at all reachable replicas of its key.
#[derive(Clone, Debug)]
pub struct Converges {
    ring: Ring,
    /// The versions that some replica is still missing, oldest first.
    open: BTreeMap<u32, Open>,
    /// The ID for the next entry in `pending_versions`.
    next: u32,
    /// For each node, the IDs of the pending versions that it is missing.
    lacking: Vec<Vec<u32>>,
    /// All versions seen so far, by key.
    known: BTreeMap<Key, VersionVector>,
    changes: Changes,
}

#[derive(Clone, Debug)]
struct Open {
    key: Key,
    event: Ballot,
    since: Time,
    missing: NodeSet,
}

static WORD: PropertyWord = PropertyWord {
    id: "copies-converge",
    name: text!("Replicas converge"),
    statement: text!(
        "once faults stop, every version reaches all reachable replicas of its key within a time limit"
    ),
};

impl Converges {
    /// Creates the check for keys that are placed by `ring`.
    #[must_use]
    pub fn new(ring: Ring) -> Self {
        Self {
            ring,
            open: BTreeMap::new(),
            next: 0,
            lacking: Vec::new(),
            known: BTreeMap::new(),
            changes: Changes::default(),
        }
    }

    /// Starts tracking a version until it reaches the nodes that lack it. Returns its tracking ID.
    fn wait_for(&mut self, open: Open) -> u32 {
        let number = self.next;
        self.next += 1;
        for node in open.missing.iter() {
            self.lacking[node.index()].push(number);
        }
        self.open.insert(number, open);
        number
    }

    fn arrived(&mut self, node: NodeId, now: &Inspection<'_>) {
        let mut own: Vec<&Version> = now.versions.iter().collect();
        own.sort_unstable_by_key(|version| version.key);
        self.lacking[node.index()].retain(|number| {
            let Some(open) = self.open.get_mut(number) else { return false };
            let of_key = own[own.partition_point(|version| version.key < open.key)..].iter();
            let mut of_key = of_key.take_while(|version| version.key == open.key);
            if !of_key.any(|version| version.event == open.event || version.past.includes(open.event)) {
                return true;
            }
            open.missing.remove(node);
            if open.missing.is_empty() {
                self.open.remove(number);
            }
            false
        });
    }
}

impl Eventually for Converges {
    fn word(&self) -> &'static PropertyWord {
        &WORD
    }

    fn observe(&mut self, nodes: &dyn Nodes, step: &Step<'_>, _calm: bool) -> bool {
        self.lacking.resize(nodes.count(), Vec::new());
        let now = nodes.inspect(step.node);
        let keys = self.changes.keys(nodes.count(), step, all(&now));
        if keys.is_empty() && !step.booted {
            return false;
        }
        for &Version { key, event, .. } in all(&now).filter(|version| keys.contains(&version.key)) {
            if self.known.entry(key).or_default().insert(event) {
                let missing = self.ring.of(key).keepers.iter().copied().collect();
                self.wait_for(Open { key, event, since: step.at, missing });
            }
        }
        if step.booted {
            // Versions that were not on disk yet were lost in the crash, and have to be sent again.
            let mut numbers = BTreeMap::new();
            for (number, open) in &self.open {
                numbers.entry((open.key, open.event)).or_insert(*number);
            }
            for other in NodeId::all(nodes.count()) {
                for &Version { key, event, .. } in nodes.inspect(other).versions {
                    if !self.ring.of(key).keepers.contains(&step.node) {
                        continue;
                    }
                    let new = Open { key, event, since: step.at, missing: NodeSet::EMPTY };
                    let number = *numbers.entry((key, event)).or_insert_with(|| self.wait_for(new));
                    if self.open.get_mut(&number).is_some_and(|open| open.missing.insert(step.node)) {
                        self.lacking[step.node.index()].push(number);
                    }
                }
            }
        }
        self.arrived(step.node, &now);
        true
    }

    fn wait(&self) -> Wait {
        self.open.values().next().map_or(Wait::Nothing, |open| Wait::Since(open.since))
    }

    fn lacks(&mut self, nodes: &dyn Nodes) -> Option<Witness> {
        let Open { key, event, since, missing } = self.open.values().next()?.clone();
        let has = |node: NodeId| all(&nodes.inspect(node)).any(|it| (it.key, it.event) == (key, event));
        let holders: Vec<NodeId> = nodes.up().iter().filter(|node| has(*node)).collect();
        let reached = |node: &NodeId| holders.iter().any(|holder| nodes.in_touch(*holder).contains(*node));
        // Do not wait for a node that is down or cut off from all holders of the version, or for a version that no
        // running node has.
        let Some(node) = missing.and(nodes.up()).iter().find(reached) else {
            self.open.pop_first();
            return None;
        };
        let text = text!(
            "{holder} has had version {version} of {key} since {at} ms, but {node} still has neither that \
             version nor one that supersedes it."
        );
        let holder = holders.first().copied().unwrap_or(node);
        let args = vec![
            ("holder", Arg::from(holder)),
            ("version", Arg::from(event)),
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
pub struct AgreeAgain {
    ring: Ring,
    apart: bool,
}

/// The ID, name and statement of the "Replicas agree again" check.
pub static AGREE_AGAIN: PropertyWord = PropertyWord {
    id: "copies-agree-again",
    name: text!("Replicas agree again"),
    statement: text!("replicas that diverged while they could not reach each other become identical again"),
};

impl AgreeAgain {
    /// Creates the check for keys that are placed by `ring`.
    #[must_use]
    pub const fn new(ring: Ring) -> Self {
        Self { ring, apart: false }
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

impl Sometimes for AgreeAgain {
    fn word(&self) -> &'static PropertyWord {
        &AGREE_AGAIN
    }

    fn observe(&mut self, nodes: &dyn Nodes, now: &Inspection<'_>, _step: &Step<'_>) -> bool {
        if !nodes.are_together() {
            self.apart = self.apart || !now.versions.is_empty() && !self.all_agree(nodes);
            return false;
        }
        self.apart && self.all_agree(nodes)
    }

    fn duplicate(&self) -> Option<Box<dyn Sometimes>> {
        Some(Box::new(self.clone()))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::quorum::Rule;
    use crate::versions::properties::shelves::{Shelves, version};

    #[test]
    fn a_version_is_waited_for_until_all_keepers_have_it_or_a_later_one() {
        let mut nodes = Shelves::new(4);
        let ring = Ring::new(&Rule::majority(4, 2), &[1; 4], 3);
        let mut property = Converges::new(ring);
        let old = version(1, (1, 0), &[]);
        let new = version(2, (1, 1), &[&old]);
        let look = |nodes: &Shelves, property: &mut Converges, node, at| {
            property.observe(nodes, &nodes.step(node, at, &[]), true);
            property.wait()
        };
        nodes.kept[0] = vec![old.clone()];
        assert_eq!(look(&nodes, &mut property, 0, 10), Wait::Since(Time::ms(10)));
        nodes.kept[1] = vec![new.clone()];
        assert_eq!(look(&nodes, &mut property, 1, 20), Wait::Since(Time::ms(10)), "S3 has neither");
        nodes.kept[2] = vec![new.clone()];
        assert_eq!(look(&nodes, &mut property, 2, 30), Wait::Since(Time::ms(20)), "S1 has the old one");
        let witness = property.lacks(&nodes).expect("S1 is up");
        assert!(witness.nodes.contains(NodeId(0)));
        nodes.kept[0] = vec![new.clone()];
        assert_eq!(look(&nodes, &mut property, 0, 40), Wait::Nothing, "S4 is no keeper");
        // A keeper that restarts without the version has to get it again; one that is down is not waited for.
        nodes.kept[0] = Vec::new();
        property.observe(&nodes, &Step { booted: true, ..nodes.step(0, 50, &[]) }, true);
        assert_eq!(property.wait(), Wait::Since(Time::ms(50)));
        nodes.up.remove(NodeId(0));
        assert_eq!((property.lacks(&nodes), property.wait()), (None, Wait::Nothing));
    }

    #[test]
    fn copies_agree_again_after_they_were_apart() {
        let mut nodes = Shelves::new(3);
        let ring = Ring::new(&Rule::majority(3, 2), &[1; 3], 3);
        let mut point = AgreeAgain::new(ring);
        let version = version(1, (1, 0), &[]);
        let look = |nodes: &Shelves, point: &mut AgreeAgain, node| {
            point.observe(nodes, &nodes.inspect(NodeId(node)), &nodes.step(node, 1, &[]))
        };
        nodes.kept[0] = vec![version.clone()];
        assert!(!look(&nodes, &mut point, 0), "under way, and nobody is apart");
        nodes.up.remove(NodeId(2));
        nodes.kept[1] = vec![version.clone()];
        assert!(!look(&nodes, &mut point, 1));
        nodes.up.insert(NodeId(2));
        assert!(!look(&nodes, &mut point, 2));
        nodes.kept[2] = vec![version];
        assert!(look(&nodes, &mut point, 2));
    }
}
