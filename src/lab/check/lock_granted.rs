//! Checks that a requested lock is granted to some node in time.

use super::goals::{Eventually, WaitState};
use super::stall_cause::ProgressRequirements;
use crate::model::{Arg, Key, NodeId, NodeSet, PropertySpec, Time, Witness};
use crate::sim::{Nodes, ObservedStep};
use std::collections::BTreeMap;

/// Whenever nodes wait for a lock, one of them gets it in bounded time, even if the last holder has failed.
#[derive(Clone, Debug)]
pub struct LockGranted {
    requirements: ProgressRequirements,
    awaited_locks: BTreeMap<NodeId, Key>,
    /// The key and token of the last lease that each node held.
    last_grants: BTreeMap<NodeId, (Key, u32)>,
    /// For each lock that has waiters, the time of its last grant or of the first request after that grant.
    wait_start_times: BTreeMap<Key, Time>,
}

static DESCRIPTION: PropertySpec = PropertySpec {
    id: "lock-in-time",
    name: text!("Timely lock grant"),
    statement: text!(
        "once faults stop, a requested lock is granted within a time limit, even if its previous holder \
         has failed"
    ),
};

impl LockGranted {
    /// Creates the property with no waiting nodes.
    #[must_use]
    pub const fn new(requirements: ProgressRequirements) -> Self {
        Self {
            requirements,
            awaited_locks: BTreeMap::new(),
            last_grants: BTreeMap::new(),
            wait_start_times: BTreeMap::new(),
        }
    }
}

impl Eventually for LockGranted {
    fn word(&self) -> &'static PropertySpec {
        &DESCRIPTION
    }

    fn observe(&mut self, nodes: &dyn Nodes, step: &ObservedStep<'_>, _calm: bool) -> bool {
        let now = nodes.inspect(step.node);
        let waited = match now.waits {
            Some(key) => self.awaited_locks.insert(step.node, key),
            None => self.awaited_locks.remove(&step.node),
        };
        let lease = now.lease.map(|lease| (lease.key, lease.token));
        let granted = lease.filter(|lease| self.last_grants.insert(step.node, *lease) != Some(*lease));
        if waited == now.waits && granted.is_none() {
            return false;
        }
        let before = self.wait_start_times.clone();
        if let Some((key, _)) = granted {
            self.wait_start_times.remove(&key);
        }
        self.wait_start_times.retain(|key, _| self.awaited_locks.values().any(|waited| waited == key));
        for key in self.awaited_locks.values() {
            self.wait_start_times.entry(*key).or_insert(step.at);
        }
        self.wait_start_times != before
    }

    fn wait(&self) -> WaitState {
        self.wait_start_times.values().min().map_or(WaitState::Nothing, |since| WaitState::Since(*since))
    }

    fn lacks(&mut self, nodes: &dyn Nodes) -> Option<Witness> {
        let (key, _) = self.wait_start_times.iter().min_by_key(|(_, since)| **since)?;
        let key = *key;
        let waiting = self.awaited_locks.iter().filter(|(_, waited)| **waited == key).map(|(node, _)| *node);
        let who: NodeSet = waiting.filter(|node| !nodes.in_touch(*node).is_empty()).collect();
        if who.is_empty() {
            self.awaited_locks.retain(|_, waited| *waited != key);
            self.wait_start_times.remove(&key);
            return None;
        }
        let what = text!("The lock requested by {who} has not been granted to any client:");
        // Pick the best-connected waiter. If it is cut off, so are all the others.
        let best = who.iter().max_by_key(|node| nodes.in_touch(*node).len());
        Some(self.requirements.stuck(nodes, what, vec![("who", Arg::Nodes(who))], best, None))
    }

    fn duplicate(&self) -> Option<Box<dyn Eventually>> {
        Some(Box::new(self.clone()))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::stage::{FakeCluster, TEST_REQUIREMENTS};
    use crate::model::{Lang, Lease, LocalTime};

    #[test]
    fn a_grant_to_anybody_is_progress() {
        let mut stage = FakeCluster::new(&[1; 3], &[2, 2]);
        let mut goal = LockGranted::new(TEST_REQUIREMENTS);
        let at = |ms, stage: &FakeCluster, node| ObservedStep { at: Time::ms(ms), ..stage.step(node, &[]) };
        stage.waits(0, Some(Key(0)));
        stage.waits(1, Some(Key(0)));
        assert!(goal.observe(&stage, &at(10, &stage, 0), true));
        assert!(!goal.observe(&stage, &at(20, &stage, 1), true));
        assert_eq!(goal.wait(), WaitState::Since(Time::ms(10)));
        stage.waits(0, None);
        stage.lease(0, Some(Lease { key: Key(0), token: 1, until: LocalTime(9), over: false, writes: 0 }));
        assert!(goal.observe(&stage, &at(30, &stage, 0), true));
        assert_eq!(goal.wait(), WaitState::Since(Time::ms(30)));
        let said = goal.lacks(&stage).map(|witness| witness.sentence(Lang::En)).unwrap_or_default();
        assert!(said.starts_with("The lock requested by S2 has not been granted to any client:"), "{said}");
        stage.alone = Some(NodeId(1));
        let said = goal.lacks(&stage).map(|witness| witness.sentence(Lang::En)).unwrap_or_default();
        assert!(said.ends_with("S2 is cut off from S1 and S3."), "{said}");
        stage.waits(1, None);
        assert!(goal.observe(&stage, &at(40, &stage, 1), true));
        assert_eq!(goal.wait(), WaitState::Nothing);
    }

    #[test]
    fn a_grant_of_another_lock_is_none() {
        let mut stage = FakeCluster::new(&[1; 3], &[2, 2]);
        let mut goal = LockGranted::new(TEST_REQUIREMENTS);
        let at = |ms, stage: &FakeCluster, node| ObservedStep { at: Time::ms(ms), ..stage.step(node, &[]) };
        for (node, key) in [(0, 0), (1, 1)] {
            stage.waits(node, Some(Key(key)));
            goal.observe(&stage, &at(10 + u64::from(node), &stage, node), true);
        }
        stage.waits(1, None);
        stage.lease(1, Some(Lease { key: Key(1), token: 1, until: LocalTime(9), over: false, writes: 0 }));
        goal.observe(&stage, &at(30, &stage, 1), true);
        assert_eq!(goal.wait(), WaitState::Since(Time::ms(10)), "nobody has been granted the other");
        let said = goal.lacks(&stage).map(|witness| witness.sentence(Lang::En)).unwrap_or_default();
        assert!(said.starts_with("The lock requested by S1 has not been granted to any client:"), "{said}");
        // This grant has the same number, but is of the other lock.
        stage.waits(0, None);
        stage.waits(2, Some(Key(0)));
        goal.observe(&stage, &at(40, &stage, 2), true);
        stage.lease(1, Some(Lease { key: Key(0), token: 1, until: LocalTime(9), over: false, writes: 0 }));
        goal.observe(&stage, &at(50, &stage, 1), true);
        assert_eq!(goal.wait(), WaitState::Since(Time::ms(50)));
    }
}
