//! Finds the smallest failures that make a cluster unavailable.

use super::rows::{FailureDomain, FailureDomainKind, domain_kind_name};
use crate::scenario::{LocalizedText, words};
use crate::survive::model::rule::AvailabilityRule;
use crate::survive::model::{Cluster, FailureStep, phrases};

/// The kinds of single failure, from most to least likely.
pub(super) const SINGLE_FAILURE_KINDS: [FailureDomainKind; 3] =
    [FailureDomainKind::Node, FailureDomainKind::Rack, FailureDomainKind::Site];

pub(super) struct ClusterWeaknesses {
    /// A smallest set of nodes whose crash can stop writes. It is empty if writes can already fail.
    pub smallest_fatal_node_set: Vec<usize>,
    /// For each of [`SINGLE_FAILURE_KINDS`], the indices of the failure domains whose loss alone can stop writes.
    pub single_points_of_failure: [Vec<usize>; SINGLE_FAILURE_KINDS.len()],
    pub relies_on_fencing: bool,
}

impl ClusterWeaknesses {
    pub(crate) fn analyze(rule: &dyn AvailabilityRule, units: &[FailureDomain]) -> Self {
        let stops = |step| !rule.evaluate(&[step]).verdict.accepts_writes();
        let fatal = |kind| {
            (0..units.len())
                .filter(|unit| units[*unit].kind == kind && stops(units[*unit].failure_step()))
                .collect()
        };
        let mut fewest: Option<Vec<usize>> = None;
        for order in rule.worst_failure_orders() {
            let mut counts = (0..=order.len()).take(fewest.as_ref().map_or(usize::MAX, Vec::len));
            if let Some(count) = counts.find(|count| stops(FailureStep::crash_nodes(&order[..*count]))) {
                fewest = Some(order[..count].to_vec());
            }
        }
        Self {
            smallest_fatal_node_set: fewest.unwrap_or_default(),
            single_points_of_failure: SINGLE_FAILURE_KINDS.map(fatal),
            relies_on_fencing: rule.relies_on_fencing(),
        }
    }

    /// Returns the number of simultaneous node crashes that the cluster always tolerates, or `None` if it already
    /// accepts no writes.
    pub(crate) const fn crashes_tolerated(&self) -> Option<usize> {
        self.smallest_fatal_node_set.len().checked_sub(1)
    }

    pub(crate) fn describe(&self, rule: &dyn AvailabilityRule, units: &[FailureDomain]) -> LocalizedText {
        if self.crashes_tolerated().is_none() {
            return words!("Writes can already fail without any further failure.");
        }
        if self.relies_on_fencing {
            return words!(
                "Both sides of a partition can keep a quorum, and only fencing protects the data."
            );
        }
        let is_fatal_link = |unit: &FailureDomain| {
            unit.kind == FailureDomainKind::Link
                && !rule.evaluate(&[unit.failure_step()]).verdict.accepts_writes()
        };
        let links: Vec<usize> = (0..units.len()).filter(|unit| is_fatal_link(&units[*unit])).collect();
        let Some(fatal) =
            self.single_points_of_failure.iter().chain([&links]).find(|fatal| !fatal.is_empty())
        else {
            let count = self.smallest_fatal_node_set.len();
            if units.iter().filter(|unit| unit.kind == FailureDomainKind::Site).count() > 1 {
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
            return words!("The loss of any one {what} can stop writes.", what = domain_kind_name(kind));
        }
        let names = phrases::join_with_or(fatal.iter().map(|unit| units[*unit].display_name()).collect());
        words!("The loss of {names} alone can stop writes.", names)
    }
}

impl Cluster {
    /// Returns, for each node, the index of the first equivalent node. Two nodes are equivalent if swapping them
    /// does not change the effect of any simultaneous crashes.
    pub(super) fn node_equivalence_classes(&self, rule: &dyn AvailabilityRule) -> Vec<usize> {
        if rule.depends_on_node_identity() {
            return (0..self.nodes.len()).collect();
        }
        let key = |node: usize| {
            let node = &self.nodes[node];
            let centre = node.site.filter(|_| self.system.has_token_ring());
            (
                node.effective_votes(),
                node.arbiter,
                node.nosync,
                node.started,
                node.can_lead(),
                node.group,
                centre,
                &node.rack,
            )
        };
        let mut firsts = std::collections::BTreeMap::new();
        (0..self.nodes.len()).map(|node| *firsts.entry(key(node)).or_insert(node)).collect()
    }
}
