//! Checks that the values of all nodes converge.

use crate::check::{Eventually, Sometimes, WaitState};
use crate::model::{Arg, Inspection, NodeId, NodeSet, PropertySpec, Time, Witness};
use crate::sim::{Nodes, ObservedStep};

/// Checks that all nodes' [values](crate::model::Inspection::level) converge to within a tolerance of each other
/// and stay there. They must also converge to the mean, unless a [lost message](crate::model::Mass::missed) or a
/// lost disk may have changed it.
#[derive(Clone, Debug, Default)]
pub(crate) struct ValuesConverge {
    /// The largest difference that counts as converged, in billionths.
    tolerance: i64,
    /// The mean of the initial values, in billionths.
    initial_mean: i64,
    node_values: Vec<Option<i64>>,
    /// The round that each node has reached.
    node_rounds: Vec<u32>,
    mean_may_have_changed: bool,
    /// The time since which the values have been too far apart, or `None` if they have converged.
    diverged_since: Option<Time>,
}

static CONVERGENCE_DESCRIPTION: PropertySpec = PropertySpec {
    id: "all-close",
    name: text!("Convergence"),
    statement: text!(
        "once faults stop, all values converge to within a thousandth of each other, and to the mean if no \
         message was missed"
    ),
};

static MEAN_AT_RISK_DESCRIPTION: PropertySpec = PropertySpec {
    id: "mean-at-risk",
    name: text!("A message is missed"),
    statement: text!("a node misses a message from a neighbour, which may change the mean"),
};

impl ValuesConverge {
    /// Creates the check from the tolerance and the initial mean, both in billionths.
    #[must_use]
    pub(crate) fn new(tolerance: i64, initial_mean: i64) -> Self {
        Self { tolerance, initial_mean, ..Self::default() }
    }

    /// Returns the value farthest from the initial mean, and the node that holds it. Returns `None` if it is within
    /// the tolerance, or if a lost message or disk may have changed the mean.
    fn farthest_outlier(&self) -> Option<(i64, NodeId)> {
        let each = self.node_values.iter().enumerate();
        let all = each.filter_map(|(node, level)| Some(((*level)?, NodeId::at(node))));
        let (level, node) = all.max_by_key(|(level, _)| (level - self.initial_mean).abs())?;
        (!self.mean_may_have_changed && (level - self.initial_mean).abs() > self.tolerance)
            .then_some((level, node))
    }

    /// Returns the smallest and the largest value, each with its node.
    fn min_and_max(&self) -> Option<((i64, NodeId), (i64, NodeId))> {
        let each = || {
            self.node_values
                .iter()
                .enumerate()
                .filter_map(|(node, level)| Some(((*level)?, NodeId::at(node))))
        };
        Some((each().min()?, each().max()?))
    }
}

impl Eventually for ValuesConverge {
    fn word(&self) -> &'static PropertySpec {
        &CONVERGENCE_DESCRIPTION
    }

    fn observe(&mut self, nodes: &dyn Nodes, step: &ObservedStep<'_>, _calm: bool) -> bool {
        self.node_values.resize(nodes.count(), None);
        self.node_rounds.resize(nodes.count(), 0);
        let now = nodes.inspect(step.node);
        let place = step.node.index();
        // The node has restarted in an earlier round, so its disk lacks something that other nodes have.
        let lost = step.booted && now.epoch < self.node_rounds[place];
        let moved = self.mean_may_have_changed || lost || now.mass.is_some_and(|mass| mass.missed > 0);
        self.node_rounds[place] = now.epoch;
        if self.node_values[place] == now.level && self.mean_may_have_changed == moved {
            return false;
        }
        (self.node_values[place], self.mean_may_have_changed) = (now.level, moved);
        // A node that is permanently down keeps its value.
        let apart = self.min_and_max().is_some_and(|(least, most)| most.0 - least.0 > self.tolerance)
            || self.farthest_outlier().is_some();
        let was = self.diverged_since.is_some();
        self.diverged_since = if apart { self.diverged_since.or(Some(step.at)) } else { None };
        was != apart
    }

    fn wait(&self) -> WaitState {
        self.diverged_since.map_or(WaitState::Nothing, WaitState::Since)
    }

    fn lacks(&mut self, nodes: &dyn Nodes) -> Option<Witness> {
        let ((least, low), (most, high)) = self.min_and_max()?;
        if most - least <= self.tolerance {
            return self.wrong_mean_witness(nodes);
        }
        if !nodes.up().contains(low) || !nodes.up().contains(high) {
            self.diverged_since = None;
            return None;
        }
        let text = text!(
            "{low} has the value {least} and {high} has {most}. They have not converged within the time \
             expected for this graph and its link weights."
        );
        Some(Witness {
            args: vec![
                ("low", Arg::from(low)),
                ("least", Arg::Nano(least)),
                ("high", Arg::from(high)),
                ("most", Arg::Nano(most)),
            ],
            nodes: [low, high].into_iter().collect(),
            ..Witness::plain(text)
        })
    }

    fn duplicate(&self) -> Option<Box<dyn Eventually>> {
        Some(Box::new(self.clone()))
    }
}

impl ValuesConverge {
    /// Returns evidence of a violation if the nodes' values have converged to something other than the initial mean.
    fn wrong_mean_witness(&mut self, nodes: &dyn Nodes) -> Option<Witness> {
        // The mass sent to an unreachable node is missing from the other nodes.
        let everybody = NodeSet::full(nodes.count());
        let together = everybody.iter().all(|node| nodes.in_touch(node) == everybody);
        let Some((level, node)) = self.farthest_outlier().filter(|_| together) else {
            self.diverged_since = None;
            return None;
        };
        let text = text!(
            "{node} and all other nodes have converged to about {level}, but the mean is {mean} and no \
             message was missed."
        );
        let args = vec![
            ("node", Arg::from(node)),
            ("level", Arg::Nano(level)),
            ("mean", Arg::Nano(self.initial_mean)),
        ];
        Some(Witness { args, nodes: NodeSet::only(node), ..Witness::plain(text) })
    }
}

/// Detects that a node has missed a message, which may have changed the mean.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct MeanAtRisk;

impl Sometimes for MeanAtRisk {
    fn word(&self) -> &'static PropertySpec {
        &MEAN_AT_RISK_DESCRIPTION
    }

    fn observe(&mut self, _nodes: &dyn Nodes, now: &Inspection<'_>, _step: &ObservedStep<'_>) -> bool {
        now.mass.is_some_and(|mass| mass.missed > 0)
    }

    fn duplicate(&self) -> Option<Box<dyn Sometimes>> {
        Some(Box::new(*self))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::average::properties::levels::MockAverageNodes;
    use crate::model::{Lang, Mass};

    const ONE: i64 = Mass::UNIT;

    fn look(property: &mut ValuesConverge, nodes: &MockAverageNodes, node: u8, at: u64) -> WaitState {
        property.observe(nodes, &nodes.step(node, at), true);
        property.wait()
    }

    /// Two nodes that started with 1 and 3 both reach the number `level`.
    fn both_hold(level: i64, missed: u32) -> (ValuesConverge, MockAverageNodes) {
        let mut nodes = MockAverageNodes::new(2);
        let mut property = ValuesConverge::new(ONE / 1_000, 2 * ONE);
        nodes.node_values = vec![ONE, 3 * ONE];
        look(&mut property, &nodes, 0, 1);
        assert_eq!(look(&mut property, &nodes, 1, 2), WaitState::Since(Time::ms(1)));
        nodes.node_values = vec![level; 2];
        nodes.masses[0].missed = missed;
        look(&mut property, &nodes, 0, 3);
        look(&mut property, &nodes, 1, 4);
        (property, nodes)
    }

    #[test]
    fn numbers_are_to_come_together_at_the_mean() {
        assert_eq!(both_hold(2 * ONE, 0).0.wait(), WaitState::Nothing);
        let (mut off, nodes) = both_hold(ONE, 0);
        assert_eq!(off.wait(), WaitState::Since(Time::ms(1)), "close to each other, and not to the mean");
        let said = off.lacks(&nodes).expect("nobody has gone without anything").sentence(Lang::En);
        assert!(said.contains("but the mean is 2"), "{said}");
    }

    #[test]
    fn the_mean_is_not_asked_for_where_it_may_have_changed_or_a_part_of_it_is_out_of_reach() {
        assert_eq!(both_hold(ONE, 1).0.wait(), WaitState::Nothing, "a message was gone without");
        let (mut off, mut nodes) = both_hold(ONE, 0);
        nodes.up.remove(NodeId(1));
        assert_eq!((off.lacks(&nodes), off.wait()), (None, WaitState::Nothing));
        let (mut off, mut nodes) = both_hold(ONE, 0);
        nodes.epochs = vec![0, 1];
        off.observe(&nodes, &ObservedStep { booted: true, ..nodes.step(0, 9) }, true);
        assert_eq!(off.wait(), WaitState::Nothing, "it has lost its disk");
    }
}
