//! Lists and counts the smallest quorums, and the minimal quorums, from which no node can be removed.

use super::{Phase, Rule, expr_analysis};
use crate::model::{NodeId, NodeSet, Weight};
use std::cmp::Reverse;

/// The largest number of quorums that [`minimal_quorums`] lists. Clusters of up to 15 nodes have at most
/// 6,435 minimal ones (Sperner: C(15, 7)), so theirs are always listed.
pub(crate) const MINIMAL_LISTED_MAX: usize = 50_000;

/// The number of minimal quorums in a phase, and their sizes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct MinimalQuorumStats {
    /// The number of minimal quorums. A quorum is minimal if no member can be removed from it.
    pub count: u128,
    /// The number of nodes in the smallest quorum; 0 if there is no quorum.
    pub size_min: u32,
    /// The number of nodes in the largest minimal quorum; 0 if there is no quorum.
    pub size_max: u32,
}

/// Returns up to `limit` of the quorums with the fewest nodes, in lexicographic order. This is fast for any cluster
/// size, because the search prunes every branch that has no quorum.
///
/// ```
/// use quorate_lab::quorum::{Rule, smallest_quorums};
/// let rule = Rule::new(&[2, 1, 1, 1], &[3]);
/// let shown: Vec<_> = smallest_quorums(&rule, 0, 2).iter().map(ToString::to_string).collect();
/// assert_eq!(shown, ["{S1, S2}", "{S1, S3}"]);
/// ```
#[must_use]
pub fn smallest_quorums(rule: &Rule, phase: Phase, limit: usize) -> Vec<NodeSet> {
    if let Some(quorums) = expr_analysis::quorums_bdd(rule, &[phase]) {
        return quorums.smallest_quorums(limit);
    }
    let mut search = SmallestQuorumSearch::new(rule, rule.threshold(phase), limit);
    if let Some(size) = (0..=rule.nodes()).find(|&size| search.can_reach_threshold(0, size, Weight(0))) {
        search.search_from(0, size, Weight(0), NodeSet::EMPTY);
    }
    search.quorums
}

/// A search through the sets of one size in lexicographic order.
struct SmallestQuorumSearch<'a> {
    rule: &'a Rule,
    threshold: Weight,
    limit: usize,
    /// Entry `[i][k]` is the total weight of the k heaviest nodes among those with index i or higher.
    top_k_weight_sums: Vec<Vec<Weight>>,
    quorums: Vec<NodeSet>,
}

impl<'a> SmallestQuorumSearch<'a> {
    fn new(rule: &'a Rule, threshold: Weight, limit: usize) -> Self {
        let heaviest = (0..=rule.nodes()).map(|from| {
            let mut weights: Vec<Weight> = rule.weights()[from..].iter().map(|&w| Weight(w.into())).collect();
            weights.sort_unstable_by_key(|&weight| Reverse(weight));
            let sums = weights.iter().scan(Weight(0), |sum, weight| {
                *sum += *weight;
                Some(*sum)
            });
            std::iter::once(Weight(0)).chain(sums).collect()
        });
        Self { rule, threshold, limit, top_k_weight_sums: heaviest.collect(), quorums: Vec::new() }
    }

    /// Whether `size` more nodes, chosen from index `from` onwards, can raise `sum` to the threshold.
    fn can_reach_threshold(&self, from: usize, size: usize, sum: Weight) -> bool {
        let best = self.top_k_weight_sums[from].get(size);
        best.is_some_and(|best| sum + *best >= self.threshold)
    }

    fn search_from(&mut self, from: usize, size: usize, sum: Weight, chosen: NodeSet) {
        if self.quorums.len() >= self.limit {
            return;
        }
        if size == 0 {
            self.quorums.push(chosen);
            return;
        }
        for next in from..self.rule.nodes() {
            if !self.can_reach_threshold(next, size, sum) {
                return;
            }
            let node = NodeId::at(next);
            let with = sum + self.rule.weight_of(node);
            if self.can_reach_threshold(next + 1, size - 1, with) {
                self.search_from(next + 1, size - 1, with, chosen.or(NodeSet::only(node)));
            }
        }
    }
}

/// Returns all quorums from which no member can be removed, sorted by size and then lexicographically. Returns
/// `None` if there are more than `MINIMAL_LISTED_MAX`, which cannot happen with up to 15 nodes.
/// [`minimal_profile`] can always count them.
///
/// ```
/// use quorate_lab::quorum::{Rule, minimal_quorums};
/// let rule = Rule::new(&[2, 1, 1, 1], &[3]);
/// let all = minimal_quorums(&rule, 0).expect("few");
/// let shown: Vec<_> = all.iter().map(ToString::to_string).collect();
/// assert_eq!(shown, ["{S1, S2}", "{S1, S3}", "{S1, S4}", "{S2, S3, S4}"]);
/// ```
#[must_use]
pub fn minimal_quorums(rule: &Rule, phase: Phase) -> Option<Vec<NodeSet>> {
    if minimal_profile(rule, phase).count > MINIMAL_LISTED_MAX as u128 {
        return None;
    }
    if let Some(family) = expr_analysis::minimal_quorums_bdd(rule, phase) {
        return Some(family.enumerate_sets());
    }
    let nodes = nodes_heaviest_first(rule);
    // after[i]: the total weight of the i-th and later nodes.
    let mut suffix_weight_sums = vec![Weight(0); nodes.len() + 1];
    for (i, &node) in nodes.iter().enumerate().rev() {
        suffix_weight_sums[i] = suffix_weight_sums[i + 1] + rule.weight_of(node);
    }
    let mut search = MinimalQuorumSearch {
        rule,
        threshold: rule.threshold(phase),
        nodes,
        suffix_weight_sums,
        quorums: vec![],
    };
    search.search_from(0, Weight(0), NodeSet::EMPTY);
    let mut found = search.quorums;
    sort_quorums(&mut found);
    Some(found)
}

/// Sorts by size, then in lexicographic order.
pub(super) fn sort_quorums(sets: &mut [NodeSet]) {
    sets.sort_unstable_by_key(quorum_sort_key);
}

/// The key that orders sets by size, then lexicographically.
pub(super) fn quorum_sort_key(set: &NodeSet) -> (usize, Reverse<u128>) {
    // If two sets have the same size, the lexicographically smaller set contains the first
    // node in which they differ.
    (set.len(), Reverse(set.bits().reverse_bits()))
}

fn nodes_heaviest_first(rule: &Rule) -> Vec<NodeId> {
    let mut nodes: Vec<NodeId> = NodeId::all(rule.nodes()).collect();
    nodes.sort_by_cached_key(|&node| !u64::from(rule.weight_of(node).0));
    nodes
}

/// A search that adds members from heaviest to lightest. A set is a minimal quorum if and only if it first reaches
/// the threshold with its last, lightest member.
struct MinimalQuorumSearch<'a> {
    rule: &'a Rule,
    threshold: Weight,
    nodes: Vec<NodeId>,
    suffix_weight_sums: Vec<Weight>,
    quorums: Vec<NodeSet>,
}

impl MinimalQuorumSearch<'_> {
    fn search_from(&mut self, from: usize, sum: Weight, chosen: NodeSet) {
        for next in from..self.nodes.len() {
            if sum + self.suffix_weight_sums[next] < self.threshold {
                return;
            }
            let node = self.nodes[next];
            let with = sum + self.rule.weight_of(node);
            let chosen = chosen.or(NodeSet::only(node));
            if with >= self.threshold {
                self.quorums.push(chosen);
            } else {
                self.search_from(next + 1, with, chosen);
            }
        }
    }
}

/// Counts the minimal quorums of a phase and finds their smallest and largest size, without listing them.
/// Exact for clusters of every size.
///
/// ```
/// use quorate_lab::quorum::{Rule, minimal_profile};
/// let large = minimal_profile(&Rule::majority(101, 1), 0);
/// assert_eq!((large.size_min, large.size_max), (51, 51));
/// assert_eq!(large.count, 199_804_427_433_372_226_016_001_220_056); // C(101, 51)
/// ```
#[must_use]
pub fn minimal_profile(rule: &Rule, phase: Phase) -> MinimalQuorumStats {
    if let Some(family) = expr_analysis::minimal_quorums_bdd(rule, phase) {
        return family.count_and_size_range();
    }
    let mut profile = MinimalQuorumStats { count: 0, size_min: 0, size_max: 0 };
    if !rule.possible(phase) {
        return profile;
    }
    let threshold = rule.threshold(phase).0 as usize;
    // For each weight, summarise the subsets of the nodes processed so far that have this weight.
    let mut before = vec![SubsetStats::NO_SETS; threshold];
    before[0] = SubsetStats::ONLY_EMPTY_SET;
    for node in nodes_heaviest_first(rule) {
        let weight = rule.weight_of(node).0 as usize;
        if weight == 0 {
            break;
        }
        for sets in &before[threshold.saturating_sub(weight)..] {
            if sets.count > 0 {
                let least = u32::from(sets.size_min) + 1;
                let none_yet = profile.count == 0;
                profile.size_min = if none_yet { least } else { profile.size_min.min(least) };
                profile.size_max = profile.size_max.max(u32::from(sets.size_max) + 1);
                profile.count += sets.count;
            }
        }
        for sum in (weight..threshold).rev() {
            before[sum] = before[sum].merge_with_added_node(before[sum - weight]);
        }
    }
    profile
}

/// The number of subsets with a given weight, and their minimum and maximum size.
#[derive(Clone, Copy)]
struct SubsetStats {
    count: u128,
    size_min: u8,
    size_max: u8,
}

impl SubsetStats {
    const NO_SETS: Self = Self { count: 0, size_min: u8::MAX, size_max: 0 };
    const ONLY_EMPTY_SET: Self = Self { count: 1, size_min: 0, size_max: 0 };

    /// Merges in the sets from `others`, after adding one node to each of them.
    fn merge_with_added_node(self, others: Self) -> Self {
        if others.count == 0 {
            return self;
        }
        Self {
            count: self.count + others.count,
            size_min: self.size_min.min(others.size_min + 1),
            size_max: self.size_max.max(others.size_max + 1),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn no_quorum_lists_nothing() {
        let rule = Rule::new(&[1, 1], &[3]);
        assert_eq!(minimal_quorums(&rule, 0), Some(vec![]));
        assert_eq!(minimal_quorums(&rule, 5), Some(vec![]));
        assert_eq!(smallest_quorums(&rule, 0, 9), []);
        assert_eq!(minimal_profile(&rule, 0).count, 0);
        assert_eq!(smallest_quorums(&Rule::majority(3, 1), 0, 0), []);
    }

    #[test]
    fn fifteen_nodes_are_always_listed() {
        let all = minimal_quorums(&Rule::majority(15, 1), 0);
        assert_eq!(all.map(|all| all.len()), Some(6_435));
    }

    #[test]
    fn large_clusters_are_counted_and_sampled() {
        let rule = Rule::majority(101, 1);
        assert_eq!(minimal_quorums(&rule, 0), None);
        let first = smallest_quorums(&rule, 0, 2);
        assert_eq!(first[0], NodeSet::full(51));
        assert_eq!(first[1].minus(first[0]), NodeSet::only(NodeId(51)));
    }
}
