//! Computes the optimal strategy for a scenario's quorums, which says how often to use each quorum to minimise the
//! load on the busiest node.

use super::{TaskReport, TimeSlicedComputation};
use crate::model::{NodeId, NodeSet, Spec};
use crate::quorum::{Measure, Phase, QuorumAnalysisError, Rule, StrategyRequest};
use crate::scenario::{LocalizedText, from_json, words};
use serde::{Deserialize, Serialize};

/// A request for the optimal quorum strategy for a scenario and a workload.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct OptimalStrategyRequest {
    /// The scenario as a JSON document.
    pub document: String,
    /// The fraction of requests that use the first of the two [`workload_phases`], from 0 to 1.
    pub first: f64,
    /// The number of contacted nodes that may fail while the others still form a quorum.
    pub failures: u32,
}

/// A quorum, and the fraction of requests that use it.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct QuorumUsage {
    /// The protocol phase that uses this quorum.
    pub phase: Phase,
    /// The nodes in the quorum.
    pub nodes: Vec<NodeId>,
    /// The fraction of all requests that use this quorum.
    pub share: f64,
}

/// A quorum strategy with minimal load. The shares of its quorums add up to 1.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct OptimalStrategy(pub Vec<QuorumUsage>);

impl OptimalStrategy {
    /// Returns the fraction of requests that `node` handles.
    #[must_use]
    pub fn load_of(&self, node: NodeId) -> f64 {
        self.0.iter().filter(|usage| usage.nodes.contains(&node)).fold(0.0, |load, usage| load + usage.share)
    }

    /// Returns the fraction of requests that the busiest node handles.
    #[must_use]
    pub fn load(&self) -> f64 {
        let nodes: NodeSet = self.0.iter().flat_map(|usage| usage.nodes.iter().copied()).collect();
        nodes.iter().map(|node| self.load_of(node)).fold(0.0, f64::max)
    }

    /// Returns the mean number of nodes that a request contacts.
    #[must_use]
    pub fn mean_quorum_size(&self) -> f64 {
        self.0.iter().map(|usage| usage.share * usage.nodes.len() as f64).sum()
    }
}

/// Returns the protocol's first and last phases that need a quorum rather than all nodes, such as reads and writes.
#[must_use]
pub fn workload_phases(spec: &Spec) -> [Phase; 2] {
    let phases = (0..spec.phases.len()).filter(|phase| !spec.phases[*phase].is_unanimous());
    [phases.clone().min(), phases.max()].map(Option::unwrap_or_default)
}

/// Computes the optimal strategy for two phases, which may be the same. Returns `None` if no quorum survives the
/// requested number of failures.
#[cfg(feature = "strategies")]
pub(super) fn best(
    rule: &Rule,
    phases: [Phase; 2],
    objective: &StrategyRequest,
) -> Result<Option<OptimalStrategy>, QuorumAnalysisError> {
    use crate::quorum::{NodeCost, StrategyOptimizer};
    let shares = [objective.reads, 1.0 - objective.reads];
    // A phase without requests need not tolerate any failures.
    let phases = [0, 1].map(|side| phases[if shares[side] > 0.0 { side } else { 1 - side }]);
    let pair = Rule::new(rule.weights(), &phases.map(|phase| rule.threshold(phase).0));
    let pair = pair.with(phases.map(|phase| rule.phase_expr(phase).cloned()).to_vec());
    let found = StrategyOptimizer::new(&pair, vec![NodeCost::default(); rule.nodes()])?.best(objective)?;
    Ok(found.map(|found| {
        let usage = |side: usize| {
            found.quorums[side].iter().map(move |(nodes, share)| QuorumUsage {
                phase: phases[side],
                nodes: nodes.iter().collect(),
                share: share * shares[side],
            })
        };
        OptimalStrategy((0..2).flat_map(usage).filter(|usage| usage.share > 0.0).collect())
    }))
}

#[cfg(not(feature = "strategies"))]
pub(super) fn best(
    _rule: &Rule,
    _phases: [Phase; 2],
    _objective: &StrategyRequest,
) -> Result<Option<OptimalStrategy>, QuorumAnalysisError> {
    Err(QuorumAnalysisError::Unproven)
}

pub(super) fn start_task(
    request: &OptimalStrategyRequest,
) -> Result<Box<dyn TimeSlicedComputation>, LocalizedText> {
    let scenario = from_json(&request.document)?;
    let objective = StrategyRequest {
        failures: request.failures,
        ..StrategyRequest::least(Measure::Load, request.first.clamp(0.0, 1.0))
    };
    // Some protocols also have nodes with another role, which never receive these requests.
    let rule = scenario.rules().into_iter().next().unwrap_or_else(|| scenario.rule());
    match best(&rule, workload_phases(scenario.spec()), &objective) {
        Ok(Some(best)) => Ok(Box::new(TaskReport::Strategy(best))),
        Ok(None) => Err(words!("With this many crashes, there may be no quorum left.")),
        Err(_) => Err(words!("There are too many quorums to compute the optimal strategy.")),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::task::{Task, TaskRequest, crossed};

    #[test]
    fn reads_and_crashes_change_the_load_of_each_node() {
        let document = r#"{"version": 1, "protocol": "abd", "nodes": 4,
            "quorums": {"read": "S1 + S2 + S3", "write": "S1 * S2 * S3"}}"#;
        let percent = |first, failures| {
            let request = TaskRequest::Strategy(OptimalStrategyRequest {
                document: document.to_owned(),
                first,
                failures,
            });
            let TaskReport::Strategy(best) = crossed(&Task::new(&request).report()) else { return None };
            Some(
                [best.load(), best.load_of(NodeId(3)), best.mean_quorum_size()]
                    .map(|share| (share * 100.0).round()),
            )
        };
        assert_eq!(percent(0.0, 0), Some([100.0, 0.0, 300.0]));
        assert_eq!(percent(0.75, 0), Some([50.0, 0.0, 150.0]));
        assert_eq!(percent(1.0, 1), Some([67.0, 0.0, 200.0]));
        assert_eq!(percent(0.75, 1), None, "a write needs all three");
    }
}
