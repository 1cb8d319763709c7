//! Checks that a leader that can reach a quorum is elected in time.

use super::goals::{Eventually, WaitState};
use super::stall_cause::{ProgressRequirements, highest_epoch};
use crate::model::{PropertySpec, Time, Witness};
use crate::quorum::Phase;
use crate::sim::{Nodes, ObservedStep};

/// A liveness property that requires a leader that can reach a quorum, once conditions stop changing.
#[derive(Clone, Debug)]
pub struct TimelyElection {
    requirements: ProgressRequirements,
    commit_phase: Phase,
    /// The time of the first node event after faults stopped, and the highest epoch of any node at that time.
    wait_start: Option<(Time, u32)>,
    has_working_leader: bool,
}

static DESCRIPTION: PropertySpec = PropertySpec {
    id: "leader-in-time",
    name: text!("Timely election"),
    statement: text!("once faults stop, a leader that can reach a quorum emerges within a time limit"),
};

impl TimelyElection {
    /// Creates the property for a protocol whose leaders need a quorum for `commit_phase`.
    #[must_use]
    pub const fn new(requirements: ProgressRequirements, commit_phase: Phase) -> Self {
        Self { requirements, commit_phase, wait_start: None, has_working_leader: false }
    }
}

impl Eventually for TimelyElection {
    fn word(&self) -> &'static PropertySpec {
        &DESCRIPTION
    }

    fn observe(&mut self, nodes: &dyn Nodes, step: &ObservedStep<'_>, is_recovery_phase: bool) -> bool {
        if !is_recovery_phase || self.has_working_leader {
            return false;
        }
        let begins = self.wait_start.is_none();
        if begins {
            self.wait_start = Some((step.at, highest_epoch(nodes)));
        }
        if nodes.inspect(step.node).leads {
            self.has_working_leader =
                nodes.rule_of(step.node).is_quorum(self.commit_phase, nodes.in_touch(step.node));
        }
        begins || self.has_working_leader
    }

    fn wait(&self) -> WaitState {
        match self.wait_start {
            _ if self.has_working_leader => WaitState::Over,
            Some((since, _)) => WaitState::Since(since),
            None => WaitState::Nothing,
        }
    }

    fn lacks(&mut self, nodes: &dyn Nodes) -> Option<Witness> {
        let what = text!("The cluster has no working leader:");
        Some(self.requirements.stuck(nodes, what, Vec::new(), None, self.wait_start.map(|(_, epoch)| epoch)))
    }

    fn duplicate(&self) -> Option<Box<dyn Eventually>> {
        Some(Box::new(self.clone()))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::stage::{FakeCluster, TEST_REQUIREMENTS};
    use crate::model::Lang;

    #[test]
    fn a_leader_counts_from_the_calm_on_and_with_a_quorum_in_touch() {
        let mut stage = FakeCluster::new(&[1; 3], &[2, 2]);
        let mut property = TimelyElection::new(TEST_REQUIREMENTS, 1);
        stage.leads(0, 1);
        property.observe(&stage, &stage.step(0, &[]), false);
        assert_eq!(property.wait(), WaitState::Nothing);
        stage.role(1, 2, false);
        property.observe(&stage, &stage.step(1, &[]), true);
        assert_eq!(property.wait(), WaitState::Since(Time(0)));
        stage.role(1, 5, false);
        let said = property.lacks(&stage).map(|witness| witness.sentence(Lang::En)).unwrap_or_default();
        assert!(said.ends_with("the term rose from 2 to 5 without any attempt succeeding."), "{said}");
        property.observe(&stage, &stage.step(0, &[]), true);
        assert_eq!(property.wait(), WaitState::Over);
    }

    #[test]
    fn a_leader_without_a_quorum_in_touch_is_none() {
        let mut stage = FakeCluster::new(&[1; 3], &[2, 4]);
        let mut property = TimelyElection::new(TEST_REQUIREMENTS, 1);
        stage.leads(0, 1);
        property.observe(&stage, &stage.step(0, &[]), true);
        assert_eq!(property.wait(), WaitState::Since(Time(0)));
    }
}
