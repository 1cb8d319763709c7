//! Quorum rules as binary decision diagrams (BDDs). Each level decides whether one cluster node is in the set, and
//! identical subdiagrams are shared.
//!
//! A cluster of 101 nodes has 2¹⁰¹ subsets, but its BDD rarely has more than a few thousand vertices. Questions
//! about all subsets are answered in one pass over the vertices (Bryant 1986; for families of sets, Minato 1993).

use super::minimal::{quorum_sort_key, sort_quorums};
use super::{Expr, MinimalQuorumStats};
use crate::model::{CompactSort, Fingerprint, NodeId, NodeSet};
use std::collections::HashMap;
use std::fmt;
use std::hash::BuildHasherDefault;

/// The reason why a quorum system could not be analysed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum QuorumAnalysisError {
    /// The decision diagram, or the search for the optimal strategy, became too large.
    TooLarge,
    /// No provably optimal strategy was found.
    Unproven,
}

impl fmt::Display for QuorumAnalysisError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::TooLarge => {
                "this quorum system is too large to analyse because it has too many combinations of nodes"
            }
            Self::Unproven => "no provably optimal strategy was found",
        })
    }
}

impl std::error::Error for QuorumAnalysisError {}

/// Identifies a BDD in a [`BddTable`] by the index of its root vertex.
pub(super) type BddId = u32;

/// The false terminal of a BDD. It represents a quorum rule that no set satisfies, or an empty family of sets.
pub(super) const BDD_FALSE: BddId = 0;

/// The true terminal of a BDD. It represents a quorum rule that every set satisfies, or the family that contains
/// only the empty set.
pub(super) const BDD_TRUE: BddId = 1;

/// The maximum number of vertices in a BDD table. A quorum system that needs more is too large to analyse.
const STEPS_MAX: usize = 500_000;
const CACHED_RESULTS_MAX: usize = 2_000_000;

/// A BDD vertex, which branches on whether the cluster node at its level is in the set.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct BddVertex {
    level: u8,
    if_absent: BddId,
    if_present: BddId,
}

#[derive(Clone, Copy, PartialEq, Eq, Hash)]
enum BddOperation {
    IfThenElse(BddId, BddId, BddId),
    Restrict(BddId, u8, bool),
    ComplementSets(BddId),
    TolerateOneFailure(BddId),
    MinimalQuorums(BddId),
    RemoveQuorums(BddId, BddId),
}

/// A collection of BDDs that share their vertices. Equivalent rules always have the same [`BddId`].
pub(super) struct BddTable {
    /// The cluster node that each level decides on.
    variable_order: Vec<NodeId>,
    vertices: Vec<BddVertex>,
    vertex_ids: HashMap<BddVertex, BddId, BuildHasherDefault<Fingerprint>>,
    operation_cache: HashMap<BddOperation, BddId, BuildHasherDefault<Fingerprint>>,
    /// The number of vertex and operation cache lookups so far, which is a deterministic measure of the time spent.
    lookup_count: u64,
    lookups_max: u64,
}

impl BddTable {
    /// Creates a BDD table whose levels are the nodes in `variable_order`, followed by all others. Operations fail
    /// after `lookups_max` lookups.
    pub(crate) fn new(nodes: usize, mut variable_order: Vec<NodeId>, lookups_max: u64) -> Self {
        variable_order
            .extend(NodeId::all(nodes).filter(|node| !variable_order.contains(node)).collect::<Vec<_>>());
        // The two terminals are placeholders that never branch.
        let end = BddVertex { level: u8::MAX, if_absent: BDD_FALSE, if_present: BDD_FALSE };
        let (vertex_ids, operation_cache) = Default::default();
        Self {
            variable_order,
            vertices: vec![end; 2],
            vertex_ids,
            operation_cache,
            lookup_count: 0,
            lookups_max,
        }
    }

    /// Returns the number of vertex and operation cache lookups so far, which measures the work done.
    pub(crate) fn lookup_count(&self) -> u64 {
        self.lookup_count
    }

    fn record_lookup(&mut self) -> Result<(), QuorumAnalysisError> {
        self.lookup_count += 1;
        if self.lookup_count > self.lookups_max { Err(QuorumAnalysisError::TooLarge) } else { Ok(()) }
    }

    fn intern_vertex(
        &mut self,
        level: u8,
        if_absent: BddId,
        if_present: BddId,
    ) -> Result<BddId, QuorumAnalysisError> {
        self.record_lookup()?;
        let vertex = BddVertex { level, if_absent, if_present };
        if let Some(root) = self.vertex_ids.get(&vertex) {
            return Ok(*root);
        }
        if self.vertices.len() >= STEPS_MAX || self.operation_cache.len() >= CACHED_RESULTS_MAX {
            return Err(QuorumAnalysisError::TooLarge);
        }
        let root = self.vertices.len() as BddId;
        self.vertices.push(vertex);
        self.vertex_ids.insert(vertex, root);
        Ok(root)
    }

    /// Creates a vertex of a rule's BDD, or skips it if both branches are the same.
    fn make_rule_vertex(
        &mut self,
        place: u8,
        without: BddId,
        with: BddId,
    ) -> Result<BddId, QuorumAnalysisError> {
        if without == with { Ok(with) } else { self.intern_vertex(place, without, with) }
    }

    /// Creates a vertex of a zero-suppressed diagram, which represents a family of sets. The vertex is skipped if
    /// no set contains its node.
    fn make_family_vertex(
        &mut self,
        place: u8,
        without: BddId,
        with: BddId,
    ) -> Result<BddId, QuorumAnalysisError> {
        if with == BDD_FALSE { Ok(without) } else { self.intern_vertex(place, without, with) }
    }

    fn level_of(&self, root: BddId) -> u8 {
        self.vertices[root as usize].level
    }

    /// Returns the rule that remains once the node at the given level is fixed as present or absent. That level
    /// must not be below the rule's root.
    fn follow_branch(&self, root: BddId, place: u8, with: bool) -> BddId {
        let vertex = self.vertices[root as usize];
        match with {
            _ if vertex.level != place => root,
            true => vertex.if_present,
            false => vertex.if_absent,
        }
    }

    fn memoize(
        &mut self,
        operation: BddOperation,
        make: impl FnOnce(&mut Self) -> Result<BddId, QuorumAnalysisError>,
    ) -> Result<BddId, QuorumAnalysisError> {
        self.record_lookup()?;
        if let Some(root) = self.operation_cache.get(&operation) {
            return Ok(*root);
        }
        let root = make(self)?;
        self.operation_cache.insert(operation, root);
        Ok(root)
    }

    /// Returns the rule that equals `yes` for the quorums of `which`, and `no` for all other sets.
    fn if_then_else(&mut self, which: BddId, yes: BddId, no: BddId) -> Result<BddId, QuorumAnalysisError> {
        match which {
            BDD_TRUE => return Ok(yes),
            BDD_FALSE => return Ok(no),
            _ if yes == no => return Ok(yes),
            _ if yes == BDD_TRUE && no == BDD_FALSE => return Ok(which),
            _ => {}
        }
        let BddVertex { level, if_absent, if_present } = self.vertices[which as usize];
        if (if_absent, if_present) == (BDD_FALSE, BDD_TRUE)
            && level < self.level_of(yes).min(self.level_of(no))
        {
            return self.make_rule_vertex(level, no, yes);
        }
        self.memoize(BddOperation::IfThenElse(which, yes, no), |table| {
            let level =
                [which, yes, no].map(|root| table.level_of(root)).into_iter().min().unwrap_or(u8::MAX);
            let side = |table: &mut Self, if_present| {
                let [which, yes, no] =
                    [which, yes, no].map(|root| table.follow_branch(root, level, if_present));
                table.if_then_else(which, yes, no)
            };
            let (if_absent, if_present) = (side(table, false)?, side(table, true)?);
            table.make_rule_vertex(level, if_absent, if_present)
        })
    }

    /// Returns the rule whose quorums satisfy both rules.
    pub(crate) fn conjunction(&mut self, one: BddId, other: BddId) -> Result<BddId, QuorumAnalysisError> {
        self.if_then_else(one, other, BDD_FALSE)
    }

    /// Builds the BDD of a quorum expression.
    pub(crate) fn build_from_expr(&mut self, rule: &Expr) -> Result<BddId, QuorumAnalysisError> {
        let (least, of) = match rule {
            Expr::Node(node) => {
                let place = self.variable_order.iter().position(|own| own == node).unwrap_or_default();
                return self.make_rule_vertex(place as u8, BDD_FALSE, BDD_TRUE);
            }
            Expr::Choose(least, of) => (*least, of),
        };
        // enough[k]: at least k of the rules from this one on are satisfied.
        let mut enough = vec![BDD_FALSE; least + 1];
        enough[0] = BDD_TRUE;
        for (before, rule) in of.iter().enumerate().rev() {
            let own = self.build_from_expr(rule)?;
            // A smaller k is never needed, and a larger one cannot be reached.
            for k in (least.saturating_sub(before).max(1)..=least.min(of.len() - before)).rev() {
                enough[k] = self.if_then_else(own, enough[k - 1], enough[k])?;
            }
        }
        Ok(enough[least])
    }

    /// Builds the BDD of a weighted vote. `weights` is indexed by node, and `threshold` must be at least 1.
    pub(crate) fn build_from_weights(
        &mut self,
        weights: &[u8],
        threshold: u32,
    ) -> Result<BddId, QuorumAnalysisError> {
        let total: u32 = weights.iter().copied().map(u32::from).sum();
        if threshold > total {
            return Ok(BDD_FALSE);
        }
        // enough[s]: the nodes from this level onwards have a weight of at least s.
        let mut enough = vec![BDD_FALSE; threshold as usize + 1];
        enough[0] = BDD_TRUE;
        let mut before = total as usize;
        for place in (0..self.variable_order.len()).rev() {
            let weight = usize::from(weights[self.variable_order[place].index()]);
            before -= weight;
            // A smaller sum is never needed, and adjacent sums often share a vertex.
            let mut last = ((BDD_FALSE, BDD_FALSE), BDD_FALSE);
            for sum in ((threshold as usize).saturating_sub(before).max(1)..enough.len()).rev() {
                let sides = (enough[sum], enough[sum.saturating_sub(weight)]);
                if sides != last.0 {
                    last = (sides, self.make_rule_vertex(place as u8, sides.0, sides.1)?);
                }
                enough[sum] = last.1;
            }
        }
        Ok(enough[threshold as usize])
    }

    /// Returns the rule that remains once the node at the given level is fixed as present or absent.
    fn restrict(&mut self, root: BddId, place: u8, up: bool) -> Result<BddId, QuorumAnalysisError> {
        if self.level_of(root) >= place {
            return Ok(self.follow_branch(root, place, up));
        }
        self.memoize(BddOperation::Restrict(root, place, up), |table| {
            let vertex = table.vertices[root as usize];
            let (without, with) =
                (table.restrict(vertex.if_absent, place, up)?, table.restrict(vertex.if_present, place, up)?);
            table.make_rule_vertex(vertex.level, without, with)
        })
    }

    /// Returns the rule that remains if all of `nodes` are absent.
    pub(crate) fn exclude_nodes(
        &mut self,
        root: BddId,
        nodes: NodeSet,
    ) -> Result<BddId, QuorumAnalysisError> {
        let places =
            (0..self.variable_order.len()).filter(|place| nodes.contains(self.variable_order[*place]));
        places
            .collect::<Vec<_>>()
            .into_iter()
            .try_fold(root, |root, place| self.restrict(root, place as u8, false))
    }

    /// The rule for sets that remain quorums when any one of their nodes fails.
    pub(crate) fn tolerate_one_failure(&mut self, root: BddId) -> Result<BddId, QuorumAnalysisError> {
        if root <= BDD_TRUE {
            return Ok(root);
        }
        self.memoize(BddOperation::TolerateOneFailure(root), |table| {
            let vertex = table.vertices[root as usize];
            let without = table.tolerate_one_failure(vertex.if_absent)?;
            // A set that contains this node must survive either another node's failure or this node's.
            let other = table.tolerate_one_failure(vertex.if_present)?;
            let with = table.conjunction(other, vertex.if_absent)?;
            table.make_rule_vertex(vertex.level, without, with)
        })
    }

    /// Whether a rule stays the same when the two nodes are exchanged.
    pub(crate) fn are_interchangeable(
        &mut self,
        root: BddId,
        one: NodeId,
        other: NodeId,
    ) -> Result<bool, QuorumAnalysisError> {
        let [one, other] = [one, other].map(|node| self.variable_order.iter().position(|own| *own == node));
        let (Some(one), Some(other)) = (one, other) else { return Ok(false) };
        let mut only = |up: usize, down: usize| {
            let up = self.restrict(root, up as u8, true)?;
            self.restrict(up, down as u8, false)
        };
        Ok(only(one, other)? == only(other, one)?)
    }

    /// The rule for sets whose complement is a quorum.
    fn complement_sets(&mut self, root: BddId) -> Result<BddId, QuorumAnalysisError> {
        if root <= BDD_TRUE {
            return Ok(root);
        }
        self.memoize(BddOperation::ComplementSets(root), |table| {
            let vertex = table.vertices[root as usize];
            let (without, with) =
                (table.complement_sets(vertex.if_present)?, table.complement_sets(vertex.if_absent)?);
            table.make_rule_vertex(vertex.level, without, with)
        })
    }

    /// The minimal quorums of a rule, as a family of sets.
    pub(crate) fn minimal_quorums(&mut self, root: BddId) -> Result<BddId, QuorumAnalysisError> {
        if root <= BDD_TRUE {
            return Ok(root);
        }
        self.memoize(BddOperation::MinimalQuorums(root), |table| {
            let vertex = table.vertices[root as usize];
            let without = table.minimal_quorums(vertex.if_absent)?;
            let with = table.minimal_quorums(vertex.if_present)?;
            let needed = table.remove_quorums(with, vertex.if_absent)?;
            table.make_family_vertex(vertex.level, without, needed)
        })
    }

    /// Returns the sets in `family` that are not quorums of `rule`.
    fn remove_quorums(&mut self, family: BddId, rule: BddId) -> Result<BddId, QuorumAnalysisError> {
        match (family, rule) {
            (BDD_FALSE, _) | (_, BDD_TRUE) => return Ok(BDD_FALSE),
            // The empty set is a quorum only if every set is.
            (_, BDD_FALSE) | (BDD_TRUE, _) => return Ok(family),
            _ => {}
        }
        self.memoize(BddOperation::RemoveQuorums(family, rule), |table| {
            let vertex = table.vertices[family as usize];
            let place = table.level_of(rule);
            if place < vertex.level {
                let rule = table.follow_branch(rule, place, false);
                return table.remove_quorums(family, rule);
            }
            let [no, yes] = [false, true].map(|with| table.follow_branch(rule, vertex.level, with));
            let (without, with) =
                (table.remove_quorums(vertex.if_absent, no)?, table.remove_quorums(vertex.if_present, yes)?);
            table.make_family_vertex(vertex.level, without, with)
        })
    }

    /// Finds a pair of disjoint quorums, one from each rule. The first is as small as possible, with ties broken by
    /// lowest node IDs. The second is chosen in the same way among the quorums that are disjoint from the first.
    pub(crate) fn find_disjoint_quorums(
        &mut self,
        one: BddId,
        other: BddId,
    ) -> Result<Option<(NodeSet, NodeSet)>, QuorumAnalysisError> {
        let left_to_other = self.complement_sets(other)?;
        let apart = self.conjunction(one, left_to_other)?;
        let Some(first) = self.extract_bdd(apart).smallest_quorum_without(NodeSet::EMPTY) else {
            return Ok(None);
        };
        Ok(self.extract_bdd(other).smallest_quorum_without(first).map(|second| (first, second)))
    }

    /// Copies one rule or family of sets out of the table.
    pub(crate) fn extract_bdd(&self, root: BddId) -> Bdd {
        let mut seen = vec![false; root as usize + 1];
        seen[root as usize] = true;
        let mut vertices = Vec::new();
        // A vertex only points to vertices that were created earlier.
        for place in (2..seen.len()).rev() {
            if seen[place] {
                let vertex = self.vertices[place];
                seen[vertex.if_absent as usize] = true;
                seen[vertex.if_present as usize] = true;
                vertices.push((place as BddId, vertex));
            }
        }
        vertices.reverse();
        let mut places = vec![BDD_FALSE, BDD_TRUE];
        places.resize(seen.len().max(2), BDD_FALSE);
        vertices.iter().zip(2..).for_each(|((old, _), new)| places[*old as usize] = new);
        let new = |old: BddId| places[old as usize] as usize;
        let own = |(_, vertex): &(BddId, BddVertex)| BddDecision {
            level: usize::from(vertex.level),
            node: self.variable_order[usize::from(vertex.level)],
            if_absent: new(vertex.if_absent),
            if_present: new(vertex.if_present),
        };
        Bdd {
            cluster_size: self.variable_order.len(),
            root: new(root),
            decisions: vertices.iter().map(own).collect(),
        }
    }
}

/// A standalone, read-only decision diagram of a quorum rule or a family of sets.
pub(super) struct Bdd {
    cluster_size: usize,
    /// The root, which is 0 or 1 for a terminal, and otherwise an index into `decisions` plus 2.
    root: usize,
    /// The non-terminal vertices. Each one points only to earlier ones.
    decisions: Vec<BddDecision>,
}

struct BddDecision {
    level: usize,
    node: NodeId,
    if_absent: usize,
    if_present: usize,
}

impl Bdd {
    /// Computes a value for each vertex, bottom-up, from the values of its two children.
    fn fold_vertices<T>(&self, terminals: [T; 2], mut join: impl FnMut(&BddDecision, &T, &T) -> T) -> Vec<T> {
        let mut values = Vec::with_capacity(self.decisions.len() + 2);
        values.extend(terminals);
        for decision in &self.decisions {
            let value = join(decision, &values[decision.if_absent], &values[decision.if_present]);
            values.push(value);
        }
        values
    }

    fn fold_to_root<T>(&self, terminals: [T; 2], join: impl FnMut(&BddDecision, &T, &T) -> T) -> T {
        self.fold_vertices(terminals, join).swap_remove(self.root)
    }

    /// The rule without any quorum.
    pub(crate) fn without_quorums(cluster_size: usize) -> Self {
        Self { cluster_size, root: BDD_FALSE as usize, decisions: Vec::new() }
    }

    /// Returns up to `limit` of the quorums with the fewest nodes.
    pub(crate) fn smallest_quorums(&self, limit: usize) -> Vec<NodeSet> {
        let fewest =
            self.fold_vertices([None, Some(0u32)], |_, without, with| min_quorum_size(*without, *with));
        let mut found = Vec::new();
        let mut open = vec![(self.root, NodeSet::EMPTY)];
        while let Some((at, set)) = open.pop().filter(|_| found.len() < limit) {
            let Some(decision) = at.checked_sub(2).map(|place| &self.decisions[place]) else {
                found.extend((at == BDD_TRUE as usize).then_some(set));
                continue;
            };
            if fewest[decision.if_absent] == fewest[at] {
                open.push((decision.if_absent, set));
            }
            if fewest[decision.if_present].map(|more| more + 1) == fewest[at] {
                open.push((decision.if_present, set.or(NodeSet::only(decision.node))));
            }
        }
        // Embeds download this code, and the standard sort would add 40 KB for this key.
        found.compact_sort_by_key(quorum_sort_key);
        found
    }

    /// Returns the number of non-terminal vertices in the BDD.
    pub(crate) fn decision_count(&self) -> usize {
        self.decisions.len()
    }

    /// Whether the rule has no quorum.
    pub(crate) fn has_no_quorum(&self) -> bool {
        self.root == BDD_FALSE as usize
    }

    /// Returns the smallest quorum that avoids the `absent` nodes, with ties broken by lowest node IDs.
    fn smallest_quorum_without(&self, absent: NodeSet) -> Option<NodeSet> {
        self.fold_to_root([None, Some(NodeSet::EMPTY)], |decision, without, with| {
            let with = with.filter(|_| !absent.contains(decision.node));
            let with = with.map(|set| set.or(NodeSet::only(decision.node)));
            without.iter().copied().chain(with).min_by_key(quorum_sort_key)
        })
    }

    /// The probability that the live nodes are a quorum, if each node is up with probability `up`.
    pub(crate) fn availability(&self, up: f64) -> f64 {
        self.fold_to_root([0.0, 1.0], |_, without, with| (1.0 - up) * without + up * with)
    }

    /// Returns how many arbitrary node failures always leave a quorum, or `None` if there is no quorum.
    pub(crate) fn resilience(&self) -> Option<u32> {
        let enough_to_stop = self.fold_to_root([0, u32::MAX], |_, without: &u32, with| {
            with.min(&without.saturating_add(1)).to_owned()
        });
        enough_to_stop.checked_sub(1)
    }

    /// Whether the set is a quorum.
    pub(crate) fn is_quorum(&self, set: NodeSet) -> bool {
        let mut at = self.root;
        while let Some(decision) = at.checked_sub(2).map(|place| &self.decisions[place]) {
            at = if set.contains(decision.node) { decision.if_present } else { decision.if_absent };
        }
        at == BDD_TRUE as usize
    }

    /// For each size from 0 on, the number of quorums of that size.
    pub(crate) fn quorum_counts_by_size(&self) -> Vec<u128> {
        let place = |at: usize| {
            at.checked_sub(2).map_or(self.cluster_size, |decision| self.decisions[decision].level)
        };
        // For each vertex, count by size the sets that lead to it. Only nodes above its level are counted.
        let mut incoming = vec![Vec::new(); self.decisions.len() + 2];
        incoming[self.root] = add_free_nodes(place(self.root), vec![1u128]);
        for (at, decision) in self.decisions.iter().enumerate().rev() {
            let here = std::mem::take(&mut incoming[at + 2]);
            let with = std::iter::once(0).chain(here.iter().copied()).collect();
            for (to, sizes) in [(decision.if_absent, here), (decision.if_present, with)] {
                let sizes = add_free_nodes(place(to) - decision.level - 1, sizes);
                let there = &mut incoming[to];
                there.resize(there.len().max(sizes.len()), 0);
                there.iter_mut().zip(sizes).for_each(|(there, more)| *there += more);
            }
        }
        let mut quorums = incoming.swap_remove(BDD_TRUE as usize);
        quorums.resize(self.cluster_size + 1, 0);
        quorums
    }

    /// For each node, the number of sets of other nodes that are a quorum only together with it.
    pub(crate) fn banzhaf_swings(&self) -> Vec<u128> {
        // Each count is of sets of all nodes, and is halved for each node that is fixed.
        let everything = 1u128 << self.cluster_size;
        let quorums = self.fold_vertices([0, everything], |_, without, with| (without + with) / 2);
        let mut incoming = vec![0u128; quorums.len()];
        incoming[self.root] = everything;
        let mut swings = vec![0; self.cluster_size];
        for (place, decision) in self.decisions.iter().enumerate().rev() {
            let here = incoming[place + 2];
            incoming[decision.if_absent] += here / 2;
            incoming[decision.if_present] += here / 2;
            // The number of choices of earlier nodes that lead here, times the number of choices of later
            // nodes for which this node decides.
            let before = here >> (self.cluster_size - decision.level);
            let after = (quorums[decision.if_present] - quorums[decision.if_absent]) >> (decision.level + 1);
            swings[decision.node.index()] += before * after;
        }
        swings
    }

    /// Returns the lowest total price of any quorum, and that quorum. `price` is indexed by node.
    pub(crate) fn cheapest_quorum(&self, price: &[f64]) -> Option<(f64, NodeSet)> {
        let costs = self.fold_vertices([f64::INFINITY, 0.0], |decision, without, with| {
            f64::min(*without, with + price[decision.node.index()])
        });
        let cost = costs[self.root];
        let (mut at, mut set) = (self.root, NodeSet::EMPTY);
        while let Some(decision) = at.checked_sub(2).map(|place| &self.decisions[place]) {
            let takes = costs[decision.if_present] + price[decision.node.index()] < costs[decision.if_absent];
            if takes {
                set.insert(decision.node);
            }
            at = if takes { decision.if_present } else { decision.if_absent };
        }
        cost.is_finite().then_some((cost, set))
    }

    /// The number of sets in a family, and their smallest and largest size.
    pub(crate) fn count_and_size_range(&self) -> MinimalQuorumStats {
        let terminals = [0, 1].map(|count| MinimalQuorumStats { count, size_min: 0, size_max: 0 });
        self.fold_to_root(terminals, |_, without, with| {
            let with = MinimalQuorumStats {
                count: with.count,
                size_min: with.size_min + 1,
                size_max: with.size_max + 1,
            };
            match (without.count, with.count) {
                (0, _) => with,
                (_, 0) => *without,
                _ => MinimalQuorumStats {
                    count: without.count + with.count,
                    size_min: without.size_min.min(with.size_min),
                    size_max: without.size_max.max(with.size_max),
                },
            }
        })
    }

    /// All sets of a family, sorted by size and then in lexicographic order.
    pub(crate) fn enumerate_sets(&self) -> Vec<NodeSet> {
        let mut found = Vec::new();
        let mut open = vec![(self.root, NodeSet::EMPTY)];
        while let Some((at, set)) = open.pop() {
            match at.checked_sub(2).map(|place| &self.decisions[place]) {
                Some(decision) => {
                    open.push((decision.if_absent, set));
                    open.push((decision.if_present, set.or(NodeSet::only(decision.node))));
                }
                None if at == BDD_TRUE as usize => found.push(set),
                None => {}
            }
        }
        sort_quorums(&mut found);
        found
    }
}

/// Returns the smallest quorum size at a vertex, given the smallest sizes in its two branches.
fn min_quorum_size(without: Option<u32>, with: Option<u32>) -> Option<u32> {
    let with = with.map(|more| more + 1);
    without.into_iter().chain(with).min()
}

/// Updates the counts of sets by size to include `nodes` more nodes, each of which may be present or absent.
fn add_free_nodes(nodes: usize, mut sizes: Vec<u128>) -> Vec<u128> {
    sizes.resize(sizes.len() + nodes, 0);
    for _ in 0..nodes {
        for size in (1..sizes.len()).rev() {
            sizes[size] += sizes[size - 1];
        }
    }
    sizes
}
