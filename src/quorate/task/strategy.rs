//! The best strategy of a scenario's quorums: how often each should be asked so that the busiest node has the
//! least to do.

use super::{Report, Work};
use crate::model::{NodeId, NodeSet, Spec};
use crate::quorum::{Measure, Phase, Rule, Unanswered, Wish};
use crate::scenario::{Words, from_json, words};
use serde::{Deserialize, Serialize};

/// The quorums and the requests for which a strategy is wanted.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct StrategyOrder {
    /// The scenario as a JSON document.
    pub document: String,
    /// The share of the requests that need the first of the [`asked_phases`], from 0 to 1.
    pub first: f64,
    /// The number of nodes that may fail among those asked, with a quorum left.
    pub failures: u32,
}

/// A quorum, and how often it is asked.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Turns {
    /// The phase for which it is asked.
    pub phase: Phase,
    /// Its nodes.
    pub nodes: Vec<NodeId>,
    /// Its share of all requests.
    pub share: f64,
}

/// A strategy with the least load: its quorums, whose shares add up to 1.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Best(pub Vec<Turns>);

impl Best {
    /// The share of the requests that a node answers.
    #[must_use]
    pub fn load_of(&self, node: NodeId) -> f64 {
        self.0.iter().filter(|turns| turns.nodes.contains(&node)).fold(0.0, |load, turns| load + turns.share)
    }

    /// The share of the requests that the busiest node answers.
    #[must_use]
    pub fn load(&self) -> f64 {
        let nodes: NodeSet = self.0.iter().flat_map(|turns| turns.nodes.iter().copied()).collect();
        nodes.iter().map(|node| self.load_of(node)).fold(0.0, f64::max)
    }

    /// The mean number of nodes that a request asks.
    #[must_use]
    pub fn asked(&self) -> f64 {
        self.0.iter().map(|turns| turns.share * turns.nodes.len() as f64).sum()
    }
}

/// The first and the last phase of a protocol that a quorum decides, such as reads and writes.
#[must_use]
pub fn asked_phases(spec: &Spec) -> [Phase; 2] {
    let phases = (0..spec.phases.len()).filter(|phase| !spec.phases[*phase].is_unanimous());
    [phases.clone().min(), phases.max()].map(Option::unwrap_or_default)
}

/// The best strategy for two phases, which may be the same; `None` if no quorum survives the requested number of
/// failures.
#[cfg(feature = "strategies")]
pub(super) fn best(rule: &Rule, phases: [Phase; 2], wish: &Wish) -> Result<Option<Best>, Unanswered> {
    use crate::quorum::{NodeCost, Strategist};
    let shares = [wish.reads, 1.0 - wish.reads];
    // A phase without requests need not stand any failures.
    let phases = [0, 1].map(|side| phases[if shares[side] > 0.0 { side } else { 1 - side }]);
    let pair = Rule::new(rule.weights(), &phases.map(|phase| rule.threshold(phase).0));
    let pair = pair.with(phases.map(|phase| rule.other(phase).cloned()).to_vec());
    let found = Strategist::new(&pair, vec![NodeCost::default(); rule.nodes()])?.best(wish)?;
    Ok(found.map(|found| {
        let turns = |side: usize| {
            found.quorums[side].iter().map(move |(nodes, share)| Turns {
                phase: phases[side],
                nodes: nodes.iter().collect(),
                share: share * shares[side],
            })
        };
        Best((0..2).flat_map(turns).filter(|turns| turns.share > 0.0).collect())
    }))
}

#[cfg(not(feature = "strategies"))]
pub(super) fn best(_rule: &Rule, _phases: [Phase; 2], _wish: &Wish) -> Result<Option<Best>, Unanswered> {
    Err(Unanswered::Unproven)
}

pub(super) fn begin(order: &StrategyOrder) -> Result<Box<dyn Work>, Words> {
    let scenario = from_json(&order.document).map_err(super::said)?;
    let wish = Wish { failures: order.failures, ..Wish::least(Measure::Load, order.first.clamp(0.0, 1.0)) };
    // Some protocols have nodes of another kind, which are never asked.
    let rule = scenario.rules().into_iter().next().unwrap_or_else(|| scenario.rule());
    match best(&rule, asked_phases(scenario.spec()), &wish) {
        Ok(Some(best)) => Ok(Box::new(best)),
        Ok(None) => Err(words!("With this many crashes, there may be no quorum left.")),
        Err(_) => Err(words!("There are too many quorums to compute the optimal strategy.")),
    }
}

impl Work for Best {
    fn advance(&mut self) -> bool {
        false
    }

    fn report(&self) -> Report {
        Report::Strategy(self.clone())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::task::{Order, Task, crossed};

    #[test]
    fn reads_and_crashes_change_the_load_of_each_node() {
        let document = r#"{"version": 1, "protocol": "abd", "nodes": 4,
            "quorums": {"read": "S1 + S2 + S3", "write": "S1 * S2 * S3"}}"#;
        let percent = |first, failures| {
            let order = Order::Strategy(StrategyOrder { document: document.to_owned(), first, failures });
            let Report::Strategy(best) = crossed(&Task::new(&order).report()) else { return None };
            Some([best.load(), best.load_of(NodeId(3)), best.asked()].map(|share| (share * 100.0).round()))
        };
        assert_eq!(percent(0.0, 0), Some([100.0, 0.0, 300.0]));
        assert_eq!(percent(0.75, 0), Some([50.0, 0.0, 150.0]));
        assert_eq!(percent(1.0, 1), Some([67.0, 0.0, 200.0]));
        assert_eq!(percent(0.75, 1), None, "a write needs all three");
    }
}
