//! Checks that all logs converge once faults stop.

use crate::check::{Eventually, ProgressRequirements, WaitState};
use crate::model::{Arg, Log, NodeId, NodeSet, PropertySpec, Time, Witness};
use crate::sim::{Nodes, ObservedStep};

/// Checks that, once faults stop, there is eventually exactly one leader and every running node's log is a prefix
/// of the leader's log.
#[derive(Clone, Debug)]
pub(crate) struct LogsConverge {
    requirements: ProgressRequirements,
    /// The time of the first simulation step after faults stopped.
    recovery_start: Option<Time>,
    has_converged: bool,
}

static DESCRIPTION: PropertySpec = PropertySpec {
    id: "logs-converge",
    name: text!("Logs converge"),
    statement: text!(
        "once faults stop, a single primary emerges and every log becomes a prefix of its log within a \
         time limit"
    ),
};

impl LogsConverge {
    /// Creates the check, which stays inactive until faults stop.
    #[must_use]
    pub(crate) const fn new(requirements: ProgressRequirements) -> Self {
        Self { requirements, recovery_start: None, has_converged: false }
    }
}

/// Returns whether `log` is a prefix of `whole`.
fn is_prefix(log: &Log, whole: &Log) -> bool {
    let last = log.last_index();
    last <= whole.last_index() && whole.chain(last) == log.chain(last)
}

/// Returns the leader, and any other node that also leads or whose log is not a prefix of the leader's log.
fn leader_and_divergent_node(nodes: &dyn Nodes) -> (Option<NodeId>, Option<NodeId>) {
    let mut leaders = nodes.up().iter().filter(|node| nodes.inspect(*node).leads);
    let Some(leader) = leaders.next() else { return (None, None) };
    let whole = nodes.inspect(leader).log;
    let differs = |node: &NodeId| match (nodes.inspect(*node).log, whole) {
        (Some(log), Some(whole)) => !is_prefix(log, whole),
        (None, _) | (_, None) => false,
    };
    (Some(leader), leaders.next().or_else(|| nodes.up().iter().find(differs)))
}

impl Eventually for LogsConverge {
    fn word(&self) -> &'static PropertySpec {
        &DESCRIPTION
    }

    fn observe(&mut self, nodes: &dyn Nodes, step: &ObservedStep<'_>, in_recovery: bool) -> bool {
        if !in_recovery || self.has_converged {
            return false;
        }
        let begins = self.recovery_start.is_none();
        self.recovery_start.get_or_insert(step.at);
        self.has_converged = matches!(leader_and_divergent_node(nodes), (Some(_), None));
        begins || self.has_converged
    }

    fn wait(&self) -> WaitState {
        match self.recovery_start {
            _ if self.has_converged => WaitState::Over,
            Some(since) => WaitState::Since(since),
            None => WaitState::Nothing,
        }
    }

    fn lacks(&mut self, nodes: &dyn Nodes) -> Option<Witness> {
        match leader_and_divergent_node(nodes) {
            (Some(leader), Some(other)) => {
                let what = text!("The logs of {one} and {other} differ:");
                let missing = NodeSet::only(other);
                let args = vec![
                    ("one", Arg::from(leader)),
                    ("other", Arg::from(other)),
                    ("missing", Arg::Nodes(missing)),
                ];
                Some(self.requirements.stuck(nodes, what, args, None, None).about_lagging(missing))
            }
            (Some(_), None) => None,
            (None, _) => {
                Some(self.requirements.stuck(nodes, text!("There is no primary:"), Vec::new(), None, None))
            }
        }
    }

    fn duplicate(&self) -> Option<Box<dyn Eventually>> {
        Some(Box::new(self.clone()))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::stage::{FakeCluster, TEST_REQUIREMENTS};

    #[test]
    fn all_logs_have_to_be_parts_of_the_leaders() {
        let mut stage = FakeCluster::new(&[1; 3], &[2, 2]);
        let mut property = LogsConverge::new(TEST_REQUIREMENTS);
        stage.log(0, &[1, 1, 2]);
        stage.log(1, &[1, 1]);
        stage.log(2, &[1, 3]);
        property.observe(&stage, &stage.step(0, &[]), true);
        assert_eq!(property.wait(), WaitState::Since(Time(0)), "nobody leads");
        stage.leads(0, 4);
        property.observe(&stage, &stage.step(0, &[]), true);
        assert_eq!(property.wait(), WaitState::Since(Time(0)), "S3 has another entry");
        assert!(property.lacks(&stage).is_some());
        stage.log(2, &[1]);
        property.observe(&stage, &stage.step(2, &[]), true);
        assert_eq!(property.wait(), WaitState::Over);
    }
}
