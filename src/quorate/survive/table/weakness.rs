//! What stops a cluster most easily.

use super::rows::{Kind, Unit, noun};
use crate::scenario::{Words, words};
use crate::survive::model::rule::Rule;
use crate::survive::model::{Cluster, Step, phrases};

/// The kinds of single failure, the likeliest first.
pub(super) const KINDS: [Kind; 3] = [Kind::Node, Kind::Rack, Kind::Site];

pub(super) struct Weakness {
    /// A smallest set of nodes after whose crash writes are not certain; empty if they are not now.
    pub fewest_fatal: Vec<usize>,
    /// For each of [`KINDS`], the indices of the units whose loss alone is not survived.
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

    /// How many nodes may crash at once, whichever they are; none if there are no writes to begin with.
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
    /// For each node, the first that is like it: the two can change places without changing what crashes at once do.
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
