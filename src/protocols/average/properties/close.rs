//! Checks that the values of all nodes converge.

use crate::check::{Eventually, Sometimes, Wait};
use crate::model::{Arg, Inspection, NodeId, NodeSet, PropertyWord, Time, Witness};
use crate::sim::{Nodes, Step};

/// Checks that all nodes' [values](crate::model::Inspection::level) converge to within a tolerance of each other
/// and stay there. They must also converge to the mean, unless a [lost message](crate::model::Mass::missed) or a
/// lost disk may have changed it.
#[derive(Clone, Debug)]
pub struct Close {
    /// The largest difference that counts as converged, in billionths.
    within: i64,
    /// The mean of the initial values, in billionths.
    mean: i64,
    levels: Vec<Option<i64>>,
    /// The round that each node has reached.
    epochs: Vec<u32>,
    moved: bool,
    /// The time since which the values have been too far apart, or `None` if they have converged.
    apart: Option<Time>,
}

static CLOSE: PropertyWord = PropertyWord {
    id: "all-close",
    name: text!("Convergence"),
    statement: text!(
        "once faults stop, all values converge to within a thousandth of each other, and to the mean if no \
         message was missed"
    ),
};

static MISSED: PropertyWord = PropertyWord {
    id: "mean-at-risk",
    name: text!("A message is missed"),
    statement: text!("a node misses a message from a neighbour, which may change the mean"),
};

impl Close {
    /// Creates the check from the tolerance and the initial mean, both in billionths.
    #[must_use]
    pub const fn new(within: i64, mean: i64) -> Self {
        Self { within, mean, levels: Vec::new(), epochs: Vec::new(), moved: false, apart: None }
    }

    /// Returns the value farthest from the initial mean, and the node that holds it. Returns `None` if it is within
    /// the tolerance, or if a lost message or disk may have changed the mean.
    fn astray(&self) -> Option<(i64, NodeId)> {
        let each = self.levels.iter().enumerate();
        let all = each.filter_map(|(node, level)| Some(((*level)?, NodeId::at(node))));
        let (level, node) = all.max_by_key(|(level, _)| (level - self.mean).abs())?;
        (!self.moved && (level - self.mean).abs() > self.within).then_some((level, node))
    }

    /// Returns the smallest and the largest value, each with its node.
    fn ends(&self) -> Option<((i64, NodeId), (i64, NodeId))> {
        let each =
            || self.levels.iter().enumerate().filter_map(|(node, level)| Some(((*level)?, NodeId::at(node))));
        Some((each().min()?, each().max()?))
    }
}

impl Eventually for Close {
    fn word(&self) -> &'static PropertyWord {
        &CLOSE
    }

    fn observe(&mut self, nodes: &dyn Nodes, step: &Step<'_>, _calm: bool) -> bool {
        self.levels.resize(nodes.count(), None);
        self.epochs.resize(nodes.count(), 0);
        let now = nodes.inspect(step.node);
        let place = step.node.index();
        // The node has restarted in an earlier round, so its disk lacks something that other nodes have.
        let lost = step.booted && now.epoch < self.epochs[place];
        let moved = self.moved || lost || now.mass.is_some_and(|mass| mass.missed > 0);
        self.epochs[place] = now.epoch;
        if self.levels[place] == now.level && self.moved == moved {
            return false;
        }
        (self.levels[place], self.moved) = (now.level, moved);
        // A node that is permanently down keeps its value.
        let apart = self.ends().is_some_and(|(least, most)| most.0 - least.0 > self.within)
            || self.astray().is_some();
        let was = self.apart.is_some();
        self.apart = if apart { self.apart.or(Some(step.at)) } else { None };
        was != apart
    }

    fn wait(&self) -> Wait {
        self.apart.map_or(Wait::Nothing, Wait::Since)
    }

    fn lacks(&mut self, nodes: &dyn Nodes) -> Option<Witness> {
        let ((least, low), (most, high)) = self.ends()?;
        if most - least <= self.within {
            return self.lacks_mean(nodes);
        }
        if !nodes.up().contains(low) || !nodes.up().contains(high) {
            self.apart = None;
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

impl Close {
    /// Returns evidence of a violation if the nodes' values have converged to something other than the initial mean.
    fn lacks_mean(&mut self, nodes: &dyn Nodes) -> Option<Witness> {
        // The mass sent to an unreachable node is missing from the other nodes.
        let everybody = NodeSet::full(nodes.count());
        let together = everybody.iter().all(|node| nodes.in_touch(node) == everybody);
        let Some((level, node)) = self.astray().filter(|_| together) else {
            self.apart = None;
            return None;
        };
        let text = text!(
            "{node} and all other nodes have converged to about {level}, but the mean is {mean} and no \
             message was missed."
        );
        let args =
            vec![("node", Arg::from(node)), ("level", Arg::Nano(level)), ("mean", Arg::Nano(self.mean))];
        Some(Witness { args, nodes: NodeSet::only(node), ..Witness::plain(text) })
    }
}

/// Detects that a node has missed a message, which may have changed the mean.
#[derive(Clone, Copy, Debug, Default)]
pub struct MeanAtRisk;

impl Sometimes for MeanAtRisk {
    fn word(&self) -> &'static PropertyWord {
        &MISSED
    }

    fn observe(&mut self, _nodes: &dyn Nodes, now: &Inspection<'_>, _step: &Step<'_>) -> bool {
        now.mass.is_some_and(|mass| mass.missed > 0)
    }

    fn duplicate(&self) -> Option<Box<dyn Sometimes>> {
        Some(Box::new(*self))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::average::properties::levels::Levels;
    use crate::model::{Lang, Mass};

    const ONE: i64 = Mass::UNIT;

    fn look(property: &mut Close, nodes: &Levels, node: u8, at: u64) -> Wait {
        property.observe(nodes, &nodes.step(node, at), true);
        property.wait()
    }

    /// Two nodes that started with 1 and 3 both reach the number `level`.
    fn both_hold(level: i64, missed: u32) -> (Close, Levels) {
        let mut nodes = Levels::new(2);
        let mut property = Close::new(ONE / 1_000, 2 * ONE);
        nodes.levels = vec![ONE, 3 * ONE];
        look(&mut property, &nodes, 0, 1);
        assert_eq!(look(&mut property, &nodes, 1, 2), Wait::Since(Time::ms(1)));
        nodes.levels = vec![level; 2];
        nodes.masses[0].missed = missed;
        look(&mut property, &nodes, 0, 3);
        look(&mut property, &nodes, 1, 4);
        (property, nodes)
    }

    #[test]
    fn numbers_are_to_come_together_at_the_mean() {
        assert_eq!(both_hold(2 * ONE, 0).0.wait(), Wait::Nothing);
        let (mut off, nodes) = both_hold(ONE, 0);
        assert_eq!(off.wait(), Wait::Since(Time::ms(1)), "close to each other, and not to the mean");
        let said = off.lacks(&nodes).expect("nobody has gone without anything").sentence(Lang::En);
        assert!(said.contains("but the mean is 2"), "{said}");
    }

    #[test]
    fn the_mean_is_not_asked_for_where_it_may_have_changed_or_a_part_of_it_is_out_of_reach() {
        assert_eq!(both_hold(ONE, 1).0.wait(), Wait::Nothing, "a message was gone without");
        let (mut off, mut nodes) = both_hold(ONE, 0);
        nodes.up.remove(NodeId(1));
        assert_eq!((off.lacks(&nodes), off.wait()), (None, Wait::Nothing));
        let (mut off, mut nodes) = both_hold(ONE, 0);
        nodes.epochs = vec![0, 1];
        off.observe(&nodes, &Step { booted: true, ..nodes.step(0, 9) }, true);
        assert_eq!(off.wait(), Wait::Nothing, "it has lost its disk");
    }
}
