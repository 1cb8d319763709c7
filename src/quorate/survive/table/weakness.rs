//! Finds the smallest failures that make a cluster unavailable.

use super::rows::{Kind, Unit, noun};
use crate::scenario::{Words, words};
use crate::survive::model::rule::Rule;
use crate::survive::model::{Cluster, Step, phrases};

/// The kinds of single failure, from most to least likely.
pub(super) const KINDS: [Kind; 3] = [Kind::Node, Kind::Rack, Kind::Site];

pub(super) struct Weakness {
    /// A smallest set of nodes whose crash can stop writes. It is empty if writes can already fail.
    pub fewest_fatal: Vec<usize>,
    /// For each of [`SINGLE_FAILURE_KINDS`], the indices of the failure domains whose loss alone can stop writes.
    pub fatal: [Vec<usize>; KINDS.len()],
    pub rests_on_fencing: bool,
}

impl Weakness {
    pub fn of(rule: &dyn Rule, units: &[Unit]) -> Self {
        let stops = |step| !rule.judge(&[step]).verdict.writes();
        let fatal = |kind| {
            (0..units.len()).filter(|unit| units[*unit].kind == kind && stops(units[*unit].lost())).collect()
        };
        let mut fewest: Option<Vec<usize>> = None;
        for order in rule.worst_orders() {
            let mut counts = (0..=order.len()).take(fewest.as_ref().map_or(usize::MAX, Vec::len));
            if let Some(count) = counts.find(|count| stops(Step::of_nodes(&order[..*count]))) {
                fewest = Some(order[..count].to_vec());
            }
        }
        Self {
            fewest_fatal: fewest.unwrap_or_default(),
            fatal: KINDS.map(fatal),
            rests_on_fencing: rule.rests_on_fencing(),
        }
    }

    /// Returns the number of simultaneous node crashes that the cluster always tolerates, or `None` if it already
    /// accepts no writes.
    pub const fn tolerance(&self) -> Option<usize> {
        self.fewest_fatal.len().checked_sub(1)
    }

    pub fn sentence(&self, rule: &dyn Rule, units: &[Unit]) -> Words {
        if self.tolerance().is_none() {
            return words!("Writes can already fail without any further failure.");
        }
        if self.rests_on_fencing {
            return words!(
                "Both sides of a partition can keep a quorum, and only fencing protects the data."
            );
        }
        let is_fatal_link =
            |unit: &Unit| unit.kind == Kind::Link && !rule.judge(&[unit.lost()]).verdict.writes();
        let links: Vec<usize> = (0..units.len()).filter(|unit| is_fatal_link(&units[*unit])).collect();
        let Some(fatal) = self.fatal.iter().chain([&links]).find(|fatal| !fatal.is_empty()) else {
            let count = self.fewest_fatal.len();
            if units.iter().filter(|unit| unit.kind == Kind::Site).count() > 1 {
                return words!(
                    "The cluster survives the loss of any one site. Writes can stop if {count} nodes, or several sites, fail at the same time.",
                    count
                );
            }
            return words!(
                "No single failure stops writes. They can stop if {count} nodes crash at the same time.",
                count
            );
        };
        let kind = units[fatal[0]].kind;
        if fatal.len() > 1 && fatal.len() == units.iter().filter(|unit| unit.kind == kind).count() {
            return words!("The loss of any one {what} can stop writes.", what = noun(kind));
        }
        let names = phrases::one_of(fatal.iter().map(|unit| units[*unit].words()).collect());
        words!("The loss of {names} alone can stop writes.", names)
    }
}

impl Cluster {
    /// Returns, for each node, the index of the first equivalent node. Two nodes are equivalent if swapping them
    /// does not change the effect of any simultaneous crashes.
    pub(super) fn likeness(&self, rule: &dyn Rule) -> Vec<usize> {
        if rule.tells_nodes_apart() {
            return (0..self.nodes.len()).collect();
        }
        let key = |node: usize| {
            let node = &self.nodes[node];
            let centre = node.site.filter(|_| self.system.has_token_ring());
            (node.weight(), node.arbiter, node.started, node.can_lead(), node.group, centre, &node.rack)
        };
        let mut firsts = std::collections::BTreeMap::new();
        (0..self.nodes.len()).map(|node| *firsts.entry(key(node)).or_insert(node)).collect()
    }
}
