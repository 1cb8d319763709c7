//! Finds the nodes that can halt a cluster by staying silent, and those that can fork it by lying.
//!
//! Byzantine nodes can cause a fork if two quorums overlap only in them. The honest nodes then split into two
//! sides, each of which forms a quorum with the Byzantine nodes. This module uses only weights and thresholds, and
//! ignores quorum expressions.

use super::{Phase, Rule, subset_sum};
use crate::model::{NodeId, NodeSet, Weight};

/// The maximum number of nodes for which all subsets are tried.
const EXHAUSTIVE_SEARCH_NODES_MAX: usize = 20;

/// The lightest sets of faulty nodes that can halt a cluster by staying silent, or fork it by lying.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct HaltAndForkSets {
    /// The lightest set of nodes whose absence leaves some phase without a quorum. If [`Self::is_exact`] is false,
    /// it is the smallest such set instead.
    pub halt: NodeSet,
    /// The lightest set of nodes that can make two honest nodes disagree. It is `None` if there is no such set, or
    /// if [`Self::is_exact`] is false.
    pub fork: Option<NodeSet>,
    /// The minimum weight that two quorums share, which is twice the threshold minus the total. No lighter set can
    /// cause a fork.
    pub shared: Weight,
    /// Whether the cluster is small enough for the lightest sets to be found.
    pub is_exact: bool,
}

/// Returns the total weight minus the phase's threshold, or `None` if there is no quorum.
fn spare_weight(rule: &Rule, phase: Phase) -> Option<u32> {
    rule.total().0.checked_sub(rule.threshold(phase).0)
}

/// Finds the sets that can halt or fork the cluster. `must_meet` lists the pairs of phases whose quorums must share
/// an honest node.
///
/// ```
/// use quorate_lab::model::NodeSet;
/// use quorate_lab::quorum::{Rule, halt_and_fork_sets};
/// let seen = halt_and_fork_sets(&Rule::new(&[40, 30, 18, 12], &[67]), &[(0, 0)]);
/// assert_eq!((seen.fork, seen.shared.0), (Some(NodeSet::full(1)), 34));
/// ```
#[must_use]
pub fn halt_and_fork_sets(rule: &Rule, must_meet: &[(Phase, Phase)]) -> HaltAndForkSets {
    let (nodes, total) = (rule.originals(), rule.total().0);
    let overlap =
        |(a, b): &(Phase, Phase)| (rule.threshold(*a).0 + rule.threshold(*b).0).saturating_sub(total);
    let shared = Weight(must_meet.iter().map(overlap).min().unwrap_or(0));
    let least = (0..rule.phases()).map(|phase| spare_weight(rule, phase)).min().flatten();
    let halts = |set: NodeSet| least.is_none_or(|spare| rule.weight(set).0 > spare);
    if nodes > EXHAUSTIVE_SEARCH_NODES_MAX {
        let mut heaviest: Vec<NodeId> = NodeId::all(nodes).collect();
        heaviest.sort_by_cached_key(|node| !u64::from(rule.weight_of(*node).0));
        let halt = heaviest
            .into_iter()
            .fold(NodeSet::EMPTY, |set, node| if halts(set) { set } else { set.or(NodeSet::only(node)) });
        return HaltAndForkSets { halt, fork: None, shared, is_exact: false };
    }
    let sets = SubsetWeights::from_rule(rule);
    let halting = (0..=sets.all_nodes_mask).filter(|set| least.is_none_or(|spare| sets.weight(*set) > spare));
    let honest = must_meet.iter().filter_map(|(a, b)| {
        sets.heaviest_disjoint_union([spare_weight(rule, *a)?, spare_weight(rule, *b)?])
    });
    let named = |set: u32| NodeSet::from_bits(set.into());
    HaltAndForkSets {
        halt: named(halting.min_by_key(|set| sets.sort_key(*set)).unwrap_or(sets.all_nodes_mask)),
        fork: honest
            .max_by_key(|set| (sets.sort_key(*set), *set))
            .map(|set| named(sets.all_nodes_mask & !set)),
        shared,
        is_exact: true,
    }
}

/// Splits the honest nodes into two non-empty sides that each form a quorum with the given Byzantine nodes. Returns
/// `None` if those nodes cannot cause a fork.
#[must_use]
pub fn fork_sides(
    rule: &Rule,
    must_meet: &[(Phase, Phase)],
    byzantine_nodes: NodeSet,
) -> Option<[NodeSet; 2]> {
    let honest = NodeSet::full(rule.originals()).minus(byzantine_nodes);
    let nodes: Vec<NodeId> = honest.iter().collect();
    let weights: Vec<u128> = nodes.iter().map(|node| rule.weight_of(*node).0.into()).collect();
    let lightest = NodeSet::only(*nodes.iter().min_by_key(|node| rule.weight_of(**node))?);
    must_meet.iter().find_map(|&(a, b)| {
        let (most, other) = (spare_weight(rule, a)?, spare_weight(rule, b)?);
        let least = rule.weight(honest).0.saturating_sub(other);
        let places = subset_sum::find_subset(&weights, least.into(), most.into()).ok()??;
        let side: NodeSet = places.into_iter().map(|place| nodes[place]).collect();
        let fits = |[one, two]: &[NodeSet; 2]| {
            !one.is_empty() && !two.is_empty() && rule.weight(*one).0 <= most && rule.weight(*two).0 <= other
        };
        // If one side has all honest nodes, the lightest one changes sides.
        [side, lightest, honest.minus(lightest)].into_iter().map(|side| [side, honest.minus(side)]).find(fits)
    })
}

/// The weight of every subset of a small cluster, indexed by bit mask.
struct SubsetWeights {
    all_nodes_mask: u32,
    weights: Vec<u16>,
}

impl SubsetWeights {
    fn from_rule(rule: &Rule) -> Self {
        let mut weights = vec![0];
        for weight in &rule.weights()[..rule.originals()] {
            weights.extend_from_within(..);
            let half = weights.len() / 2;
            weights[half..].iter_mut().for_each(|sum| *sum += u16::from(*weight));
        }
        Self { all_nodes_mask: weights.len() as u32 - 1, weights }
    }

    fn weight(&self, set: u32) -> u32 {
        self.weights[set as usize].into()
    }

    /// Orders sets by their weight, and then by their number of nodes.
    fn sort_key(&self, set: u32) -> (u32, u32) {
        (self.weight(set), set.count_ones())
    }

    /// The heaviest union of two sets that share no node, are not empty, and have at most these weights.
    fn heaviest_disjoint_union(&self, most: [u32; 2]) -> Option<u32> {
        // For each set, its heaviest subset that can be the second side.
        let mut best: Vec<u32> =
            (0..=self.all_nodes_mask).map(|set| if self.weight(set) <= most[1] { set } else { 0 }).collect();
        for node in (0..self.all_nodes_mask.count_ones()).map(|place| 1 << place) {
            for set in (0..best.len()).filter(|set| set & node != 0) {
                best[set] = std::cmp::max_by_key(best[set], best[set ^ node], |own| self.sort_key(*own));
            }
        }
        let first = (1..=self.all_nodes_mask).filter(|set| self.weight(*set) <= most[0]);
        let both = first
            .map(|set| (set, best[(self.all_nodes_mask & !set) as usize]))
            .filter(|(_, second)| *second != 0);
        both.map(|(first, second)| first | second).max_by_key(|set| (self.sort_key(*set), *set))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn usual(weights: &[u8]) -> Rule {
        Rule::new(weights, &[2 * weights.iter().copied().map(u32::from).sum::<u32>() / 3 + 1])
    }

    #[test]
    fn the_sets_are_those_that_trying_all_finds() {
        for digits in 0..5_u32.pow(5) {
            let weights = [1, 5, 25, 125, 625].map(|place| [0, 1, 2, 5, 9][(digits / place % 5) as usize]);
            let (rule, all) = (usual(&weights), NodeSet::full(5));
            let sets = || (0..32).map(NodeSet::from_bits);
            let can_fork = |liars: &NodeSet| {
                let sides = sets().filter(|side| side.and(*liars).is_empty());
                let mut sides = sides.map(|side| [side, all.minus(side).minus(*liars)]);
                sides.any(|sides| {
                    sides.iter().all(|side| !side.is_empty() && rule.is_quorum(0, side.or(*liars)))
                })
            };
            for liars in sets() {
                assert_eq!(
                    fork_sides(&rule, &[(0, 0)], liars).is_some(),
                    can_fork(&liars),
                    "{weights:?} {liars}"
                );
            }
            let seen = halt_and_fork_sets(&rule, &[(0, 0)]);
            assert_eq!(
                seen.fork.map(|set| rule.weight(set)),
                sets().filter(can_fork).map(|set| rule.weight(set)).min()
            );
            assert!(
                seen.fork.is_none_or(|set| can_fork(&set) && rule.weight(set) >= seen.shared),
                "{weights:?}"
            );
            let halting = sets().filter(|set| !rule.is_quorum(0, all.minus(*set)));
            assert_eq!(
                Some(rule.weight(seen.halt)),
                halting.map(|set| rule.weight(set)).min(),
                "{weights:?}"
            );
        }
    }

    #[test]
    fn a_third_is_not_always_enough() {
        let forks = |weight| fork_sides(&usual(&[weight, 25, 25, 25]), &[(0, 0)], NodeSet::full(1)).is_some();
        assert_eq!((1..=255).find(|weight| forks(*weight)), Some(76));
    }

    #[test]
    fn a_large_cluster_gets_the_fewest_that_halt_and_a_bound() {
        let seen = halt_and_fork_sets(&usual(&[[1; 20].as_slice(), &[5, 9]].concat()), &[(0, 0)]);
        assert_eq!(
            seen,
            HaltAndForkSets {
                halt: NodeSet::from_bits(3 << 20),
                fork: None,
                shared: Weight(12),
                is_exact: false
            }
        );
    }
}
