//! Checks that every node that waits for a lock eventually acquires it.

use super::goals::{Eventually, WaitState};
use super::stall_cause::ProgressRequirements;
use crate::model::{Arg, ArgKind, Key, NodeId, Packed, PropertySpec, Time, Witness};
use crate::sim::{Nodes, ObservedStep};

/// Every node that waits for a lock acquires it within a time limit, even under contention.
#[derive(Clone, Debug)]
pub struct NoStarvation {
    requirements: ProgressRequirements,
    /// The waiting nodes, each with its lock and the time at which it started waiting, longest wait first.
    waiters: Vec<(NodeId, Key, Time)>,
}

static DESCRIPTION: PropertySpec = PropertySpec {
    id: "lock-for-each",
    name: text!("No starvation"),
    statement: text!(
        "once faults stop, every waiting client acquires the lock within a time limit, even under \
         contention"
    ),
};

impl NoStarvation {
    /// Creates the property with no waiting nodes.
    #[must_use]
    pub const fn new(requirements: ProgressRequirements) -> Self {
        Self { requirements, waiters: Vec::new() }
    }
}

impl Eventually for NoStarvation {
    fn word(&self) -> &'static PropertySpec {
        &DESCRIPTION
    }

    fn observe(&mut self, nodes: &dyn Nodes, step: &ObservedStep<'_>, _calm: bool) -> bool {
        let now = nodes.inspect(step.node).waits;
        let index = self.waiters.iter().position(|(node, ..)| *node == step.node);
        if index.map(|index| self.waiters[index].1) == now {
            return false;
        }
        if let Some(index) = index {
            self.waiters.remove(index);
        }
        self.waiters.extend(now.map(|key| (step.node, key, step.at)));
        true
    }

    fn wait(&self) -> WaitState {
        self.waiters.first().map_or(WaitState::Nothing, |(_, _, since)| WaitState::Since(*since))
    }

    fn lacks(&mut self, nodes: &dyn Nodes) -> Option<Witness> {
        let (node, key, at) = *self.waiters.first()?;
        if nodes.in_touch(node).is_empty() {
            self.waiters.remove(0);
            return None;
        }
        let what = text!("{node} has been waiting for lock {key} since {at} ms and has not acquired it:");
        let args = vec![
            ("node", Arg::from(node)),
            ("key", Arg::Packed(ArgKind::Key, key.pack())),
            ("at", Arg::Wide(at.0 / 1_000)),
        ];
        let mut witness = self.requirements.stuck(nodes, what, args, Some(node), None);
        witness.nodes.insert(node);
        Some(witness)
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
    fn a_grant_to_another_is_no_turn() {
        let mut stage = FakeCluster::new(&[1; 3], &[2, 2]);
        let mut goal = NoStarvation::new(TEST_REQUIREMENTS);
        let at = |ms, stage: &FakeCluster, node| ObservedStep { at: Time::ms(ms), ..stage.step(node, &[]) };
        for node in [0, 1] {
            stage.waits(node, Some(Key(0)));
            assert!(goal.observe(&stage, &at(10 + u64::from(node), &stage, node), true));
        }
        // S1 gets the lock again and again.
        for (ms, has) in [(20, true), (30, false), (40, true)] {
            stage.waits(0, (!has).then_some(Key(0)));
            stage.lease(
                0,
                has.then_some(Lease { key: Key(0), token: 1, until: LocalTime(9), over: false, writes: 0 }),
            );
            assert!(goal.observe(&stage, &at(ms, &stage, 0), true));
            assert_eq!(goal.wait(), WaitState::Since(Time::ms(11)));
        }
        assert!(!goal.observe(&stage, &at(50, &stage, 1), true), "it waits on");
        let said = goal.lacks(&stage).map(|witness| witness.sentence(Lang::En)).unwrap_or_default();
        assert!(
            said.starts_with("S2 has been waiting for lock x since 11 ms and has not acquired it:"),
            "{said}"
        );
        stage.alone = Some(NodeId(1));
        let said = goal.lacks(&stage).map(|witness| witness.sentence(Lang::En)).unwrap_or_default();
        assert!(said.ends_with("S2 is cut off from S1 and S3."), "{said}");
        stage.waits(1, Some(Key(1)));
        goal.observe(&stage, &at(60, &stage, 1), true);
        assert_eq!(goal.wait(), WaitState::Since(Time::ms(60)), "that is another one");
        stage.waits(1, None);
        goal.observe(&stage, &at(70, &stage, 1), true);
        assert_eq!(goal.wait(), WaitState::Nothing);
    }
}
