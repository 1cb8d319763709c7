//! Checks that the mean of all values is preserved, because whatever one node gains, other nodes lose.

use crate::check::{Property, Sometimes};
use crate::model::{Arg, Inspection, Mass, NodeSet, PropertySpec, Witness};
use crate::sim::{Nodes, ObservedStep};

/// The sum of all nodes' [masses](crate::model::Inspection::mass), and the sum of their weights, is the same
/// whenever all nodes are in the same round, unless a message was lost or a node restarted in between.
///
/// A node's round is its [epoch](crate::model::Inspection::epoch).
#[derive(Clone, Debug, Hash, Default)]
pub(crate) struct MeanPreserved {
    /// For each node, its latest round number and its contribution to the cluster-wide sum and weight that
    /// averaging conserves.
    node_masses: Vec<Option<(u32, Mass)>>,
    /// The cluster-wide sum and weight at the last time when all nodes were in the same round.
    previous_totals: Option<RoundTotals>,
}

/// The sums and weights of all nodes, added up in one averaging round.
#[derive(Clone, Copy, Debug, Hash, PartialEq, Eq)]
struct RoundTotals {
    round: u32,
    sum: i64,
    weight: i64,
    /// The total number of messages that the nodes had missed up to this round.
    missed_messages: u64,
}

impl RoundTotals {
    /// Adds up the sums and weights in `nodes`, which has each node's round number and contribution. Returns `None`
    /// unless all nodes are in `round`.
    fn from_masses(nodes: &[Option<(u32, Mass)>], round: u32) -> Option<Self> {
        let mut totals = Self { round, sum: 0, weight: 0, missed_messages: 0 };
        for node in nodes {
            let (epoch, Mass { held, weight, missed }) = (*node)?;
            if epoch != round {
                return None;
            }
            (totals.sum, totals.weight) = (totals.sum + held, totals.weight + weight);
            totals.missed_messages += u64::from(missed);
        }
        Some(totals)
    }

    fn mean(self) -> i64 {
        (i128::from(self.sum) * i128::from(Mass::UNIT) / i128::from(self.weight.max(1))) as i64
    }
}

static DESCRIPTION: PropertySpec = PropertySpec {
    id: "mean-preserved",
    name: text!("Mean preserved"),
    statement: text!(
        "the mean of all values does not change during a round in which every node hears from all its \
         neighbours"
    ),
};

impl Property for MeanPreserved {
    fn word(&self) -> &'static PropertySpec {
        &DESCRIPTION
    }

    fn observe(&mut self, nodes: &dyn Nodes, step: &ObservedStep<'_>) -> Option<Witness> {
        let inspection = nodes.inspect(step.node);
        let mass = inspection.mass?;
        self.node_masses.resize(nodes.count(), None);
        if step.booted {
            // The node's messages are lost, and perhaps its disk.
            self.previous_totals = None;
        }
        let now = Some((inspection.epoch, mass));
        let place = self.node_masses.get_mut(step.node.index())?;
        if *place == now {
            return None;
        }
        *place = now;
        let round = inspection.epoch;
        let totals = RoundTotals::from_masses(&self.node_masses, round)?;
        let before = self.previous_totals.replace(totals)?;
        if (before.sum, before.weight) == (totals.sum, totals.weight)
            || before.missed_messages != totals.missed_messages
        {
            return None;
        }
        let witness = Witness::plain(text!(
            "In round {first} the mean was {was}, but in round {round} it is {sum}, even though no message \
             was missed."
        ));
        Some(Witness {
            args: vec![
                ("first", Arg::Wide(before.round.into())),
                ("was", Arg::Nano(before.mean())),
                ("round", Arg::Wide(round.into())),
                ("sum", Arg::Nano(totals.mean())),
            ],
            nodes: NodeSet::full(nodes.count()),
            ..witness
        })
    }
}

/// Detects that the mean of all values differs from the initial mean.
#[derive(Clone, Debug)]
pub(crate) struct MeanMoved {
    /// The initial mean, in billionths.
    initial_mean: i64,
    /// The largest difference that is ignored, in billionths.
    tolerance: i64,
    node_masses: Vec<Option<(u32, Mass)>>,
}

static MEAN_MOVED_DESCRIPTION: PropertySpec = PropertySpec {
    id: "mean-moved",
    name: text!("The mean has changed"),
    statement: text!(
        "all nodes are in the same round, and the mean of their values differs from the initial mean"
    ),
};

impl MeanMoved {
    /// Creates the check from the tolerance and the initial mean, both in billionths.
    #[must_use]
    pub(crate) const fn new(tolerance: i64, initial_mean: i64) -> Self {
        Self { initial_mean, tolerance, node_masses: Vec::new() }
    }
}

impl Sometimes for MeanMoved {
    fn word(&self) -> &'static PropertySpec {
        &MEAN_MOVED_DESCRIPTION
    }

    fn observe(&mut self, nodes: &dyn Nodes, now: &Inspection<'_>, step: &ObservedStep<'_>) -> bool {
        self.node_masses.resize(nodes.count(), None);
        let Some(place) = self.node_masses.get_mut(step.node.index()) else { return false };
        let mass = now.mass.map(|mass| (now.epoch, mass));
        if *place == mass {
            return false;
        }
        *place = mass;
        RoundTotals::from_masses(&self.node_masses, now.epoch)
            .is_some_and(|totals| (totals.mean() - self.initial_mean).abs() > self.tolerance)
    }

    fn duplicate(&self) -> Option<Box<dyn Sometimes>> {
        Some(Box::new(self.clone()))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::average::properties::levels::MockAverageNodes;
    use crate::model::Lang;

    /// Shows the property two nodes in this round with these contributions: sum and weight.
    fn look(property: &mut MeanPreserved, round: u32, masses: [(i64, i64); 2]) -> Option<Witness> {
        let mut nodes = MockAverageNodes::new(2);
        let mut said = None;
        for (node, (held, weight)) in masses.into_iter().enumerate() {
            nodes.epochs[node] = round;
            nodes.masses[node] = Mass { held, weight, missed: 0 };
            said = said.or(property.observe(&nodes, &nodes.step(node as u8, round.into())));
        }
        said
    }

    #[test]
    fn a_mean_that_is_another_is_seen_when_all_are_in_one_round() {
        let mut nodes = MockAverageNodes::new(2);
        let mut point = MeanMoved::new(1, 20);
        for (node, round, held, moved) in
            [(0, 1, 10, false), (1, 1, 30, false), (0, 2, 20, false), (1, 2, 30, true)]
        {
            nodes.epochs[node] = round;
            nodes.masses[node] = Mass { held, weight: Mass::UNIT, missed: 0 };
            let now = nodes.inspect(crate::model::NodeId::at(node));
            assert_eq!(point.observe(&nodes, &now, &nodes.step(node as u8, 1)), moved, "S{node} in {round}");
        }
    }

    #[test]
    fn a_sum_that_moves_is_found_and_so_is_a_weight() {
        const ONE: i64 = Mass::UNIT;
        let mut sound = MeanPreserved::default();
        assert_eq!(look(&mut sound, 1, [(ONE, ONE), (3 * ONE, ONE)]), None);
        assert_eq!(look(&mut sound, 2, [(2 * ONE, ONE / 2), (2 * ONE, ONE + ONE / 2)]), None);
        let said = look(&mut sound.clone(), 3, [(2 * ONE, ONE), (3 * ONE, ONE)]).expect("the sum has moved");
        assert!(said.sentence(Lang::En).starts_with("In round 2 the mean was 2"));
        assert!(look(&mut sound, 3, [(2 * ONE, ONE / 2), (2 * ONE, ONE)]).is_some(), "half a weight is gone");
    }
}
