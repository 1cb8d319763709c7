//! The quorum rule, which has a weight for each node and either a threshold or a quorum expression for each phase.

use super::{Expr, NODES_MAX, NodeId, NodeSet, Weight};
use std::hint::select_unpredictable;
use std::sync::Arc;

/// The largest weight of a node.
pub const WEIGHT_MAX: u8 = 255;

/// An index into a protocol's list of phases, such as reading and writing, or electing and replicating.
pub type Phase = usize;

/// A quorum rule: a weight for each node, and a threshold for each phase. Cheap to clone.
///
/// A set of nodes is a quorum of a phase if its weight reaches the phase's threshold. A phase can use a quorum
/// expression instead ([`Rule::with`]). Any input is accepted, so that a half-edited rule can be displayed. See
/// [`Rule::new`].
///
/// ```
/// use quorate_lab::model::{NodeId, NodeSet, Weight};
/// use quorate_lab::quorum::Rule;
/// // Two votes break the tie of four nodes; the second phase needs everyone.
/// let rule = Rule::new(&[2, 1, 1, 1], &[3, 5]);
/// let pair: NodeSet = [NodeId(0), NodeId(2)].into_iter().collect();
/// assert_eq!(rule.total(), Weight(5));
/// assert!(rule.is_quorum(0, pair));
/// assert!(!rule.is_quorum(1, pair));
/// ```
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Rule {
    inner: Arc<RuleInner>,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct RuleInner {
    weights: Box<[u8]>,
    thresholds: Box<[u32]>,
    /// The quorum expression of each phase that does not use weights. It is empty if all phases use weights.
    phase_exprs: Arc<[Option<Expr>]>,
    total_weight: Weight,
    /// The weight that all nodes share, if they are equal. A set's weight then follows from its size.
    uniform_weight: Option<u8>,
    /// The new rule during joint consensus. Its quorums are required as well.
    joint_new_rule: Option<Rule>,
    /// The Byzantine nodes that have a second instance (twin). Their twins have the highest node IDs, in this
    /// order, and a weight of 0.
    twinned_nodes: Box<[NodeId]>,
}

impl Rule {
    /// A rule for as many nodes as there are weights, and as many phases as there are thresholds.
    ///
    /// Never panics: nodes beyond [`NODES_MAX`] are dropped,
    /// and a threshold of 0 counts as 1, because the empty set must not decide anything. A threshold above
    /// the total is kept; such a phase has no quorum ([`Rule::possible`]).
    #[must_use]
    pub fn new(weights: &[u8], thresholds: &[u32]) -> Self {
        let weights: Box<[u8]> = weights.iter().take(NODES_MAX).copied().collect();
        let thresholds = thresholds.iter().map(|&threshold| threshold.max(1)).collect();
        let total_weight = Weight(weights.iter().copied().map(u32::from).sum());
        let uniform_weight = weights.first().copied().filter(|first| weights.iter().all(|w| w == first));
        let (phase_exprs, twinned_nodes) = Default::default();
        let parts = RuleInner {
            weights,
            thresholds,
            phase_exprs,
            total_weight,
            uniform_weight,
            joint_new_rule: None,
            twinned_nodes,
        };
        Self { inner: Arc::new(parts) }
    }

    /// Returns a copy of the rule in which exactly these nodes have a twin, which is a second instance with the
    /// same identity. Twins are numbered after all other nodes. A node's votes count once if a set contains either
    /// or both of its instances.
    ///
    /// ```
    /// use quorate_lab::model::{NodeId, NodeSet, Weight};
    /// use quorate_lab::quorum::Rule;
    /// let rule = Rule::new(&[3, 1, 1], &[4]).with_twins(&[NodeId(0)]);
    /// assert_eq!(rule.identity(NodeId(3)), NodeId(0));
    /// assert_eq!(rule.weight(NodeSet::only(NodeId(3))), Weight(3));
    /// assert_eq!(rule.weight(NodeSet::full(4)), rule.total());
    /// assert_eq!(rule.with_twins(&[]), Rule::new(&[3, 1, 1], &[4]));
    /// ```
    #[must_use]
    pub fn with_twins(&self, twins: &[NodeId]) -> Self {
        if *self.inner.twinned_nodes == *twins {
            return self.clone();
        }
        let mut weights = self.weights()[..self.originals()].to_vec();
        let twins = &twins[..twins.len().min(NODES_MAX - weights.len())];
        weights.resize(weights.len() + twins.len(), 0);
        let RuleInner { weights, uniform_weight, .. } = Arc::unwrap_or_clone(Self::new(&weights, &[]).inner);
        Self {
            inner: Arc::new(RuleInner {
                weights,
                uniform_weight,
                twinned_nodes: twins.into(),
                ..(*self.inner).clone()
            }),
        }
    }

    /// Returns the number of nodes, excluding the second instances (twins) of Byzantine nodes.
    #[must_use]
    pub fn originals(&self) -> usize {
        self.nodes() - self.inner.twinned_nodes.len()
    }

    /// Returns each Byzantine node, paired with its twin (a second instance with the same identity).
    pub fn twins(&self) -> impl Iterator<Item = (NodeId, NodeId)> + '_ {
        self.inner.twinned_nodes.iter().zip(self.originals()..).map(|(node, twin)| (*node, NodeId::at(twin)))
    }

    /// Returns the Byzantine nodes, which are those that have a twin, together with their twins.
    #[must_use]
    pub fn liars(&self) -> NodeSet {
        self.twins().flat_map(<[NodeId; 2]>::from).collect()
    }

    /// Returns the original node if `node` is the second instance (twin) of a Byzantine node, and `node` itself
    /// otherwise.
    #[must_use]
    #[inline]
    pub fn identity(&self, node: NodeId) -> NodeId {
        let twin = node.index().checked_sub(self.originals());
        twin.and_then(|twin| self.inner.twinned_nodes.get(twin)).copied().unwrap_or(node)
    }

    /// Replaces each Byzantine twin in `set` with the node whose [identity](Self::identity) it shares.
    #[must_use]
    pub fn identities(&self, mut set: NodeSet) -> NodeSet {
        for (original, twin) in self.twins() {
            if set.remove(twin) {
                set.insert(original);
            }
        }
        set
    }

    /// Maps identities to the instances that `observer` sees. A twin replaces its original if the twin is the
    /// observer, or if `is_cut` says that only the original is cut off from the observer.
    #[must_use]
    pub fn instances(&self, mut set: NodeSet, observer: NodeId, is_cut: &dyn Fn(NodeId) -> bool) -> NodeSet {
        for (original, twin) in self.twins() {
            if (twin == observer || is_cut(original) && !is_cut(twin)) && set.remove(original) {
                set.insert(twin);
            }
        }
        set
    }

    /// A copy of the rule in which the given expressions decide their phases, instead of weights. The list
    /// has an entry for each phase.
    ///
    /// ```
    /// use quorate_lab::model::{Expr, NodeId, Weight};
    /// use quorate_lab::quorum::Rule;
    /// let node = |place| Expr::Node(NodeId(place));
    /// let pairs = Expr::any(vec![Expr::all(vec![node(0), node(1)]), Expr::all(vec![node(2), node(3)])]);
    /// let rule = Rule::majority(4, 2).with(vec![Some(pairs), None]);
    /// let set = [0, 2, 3].map(NodeId).into_iter().collect();
    /// assert_eq!(rule.count(0, set), (Weight(2), Weight(2)));
    /// assert_eq!(rule.count(1, set), (Weight(3), Weight(3)));
    /// ```
    #[must_use]
    pub fn with(&self, phase_exprs: Vec<Option<Expr>>) -> Self {
        let phase_exprs =
            if phase_exprs.iter().any(Option::is_some) { phase_exprs.into() } else { Arc::default() };
        Self { inner: Arc::new(RuleInner { phase_exprs, ..(*self.inner).clone() }) }
    }

    /// Returns a phase's quorum expression, or `None` if the phase uses weights.
    #[must_use]
    pub fn phase_expr(&self, phase: Phase) -> Option<&Expr> {
        self.inner.phase_exprs.get(phase)?.as_ref()
    }

    /// Returns the quorum expression of each phase, or an empty slice if all phases use weights.
    #[must_use]
    pub fn phase_exprs(&self) -> &[Option<Expr>] {
        &self.inner.phase_exprs
    }

    /// Returns whether any phase defines its quorums by a weight threshold instead of a quorum expression.
    fn uses_weights(&self) -> bool {
        self.phase_exprs().is_empty() || self.phase_exprs().iter().any(Option::is_none)
    }

    /// Creates a rule for joint consensus (Raft §6), in which a quorum must satisfy both the old and the new rule.
    /// The methods for weights and thresholds refer to the old rule, and [`Rule::next`] returns the new one.
    ///
    /// ```
    /// use quorate_lab::model::{NodeId, NodeSet};
    /// use quorate_lab::quorum::Rule;
    /// let (old, new) = (Rule::new(&[1, 1, 1, 0, 0], &[2]), Rule::new(&[0, 0, 1, 1, 1], &[2]));
    /// let joint = Rule::joint(&old, &new);
    /// let set = |nodes: &[u8]| nodes.iter().map(|node| NodeId(*node)).collect::<NodeSet>();
    /// assert!(!joint.is_quorum(0, set(&[0, 1])) && !joint.is_quorum(0, set(&[3, 4])));
    /// assert!(joint.is_quorum(0, set(&[0, 2, 4])));
    /// ```
    #[must_use]
    pub fn joint(old: &Self, new: &Self) -> Self {
        Self { inner: Arc::new(RuleInner { joint_new_rule: Some(new.clone()), ..(*old.inner).clone() }) }
    }

    /// Returns the new rule if this is a joint-consensus rule.
    #[must_use]
    pub fn next(&self) -> Option<&Self> {
        self.inner.joint_new_rule.as_ref()
    }

    /// Returns the nodes that count under the old or the new rule, because they have a weight or appear in a quorum
    /// expression.
    #[must_use]
    pub fn voters(&self) -> NodeSet {
        let phase_exprs = self.phase_exprs();
        let named = phase_exprs.iter().flatten().fold(NodeSet::EMPTY, |nodes, rule| nodes.or(rule.nodes()));
        let weighted_nodes = NodeId::all(self.nodes()).filter(|node| self.inner.weights[node.index()] > 0);
        let own = if self.uses_weights() { named.or(weighted_nodes.collect()) } else { named };
        self.next().map_or(own, |next| own.or(next.voters()))
    }

    /// A rule with one vote per node and a majority in every phase.
    #[must_use]
    pub fn majority(nodes: usize, phases: usize) -> Self {
        let nodes = nodes.min(NODES_MAX);
        Self::new(&vec![1; nodes], &vec![nodes as u32 / 2 + 1; phases])
    }

    /// The number of nodes; at most [`NODES_MAX`].
    #[must_use]
    pub fn nodes(&self) -> usize {
        self.inner.weights.len()
    }

    /// The weights in the order of the nodes, each at most [`WEIGHT_MAX`].
    #[must_use]
    pub fn weights(&self) -> &[u8] {
        &self.inner.weights
    }

    /// The weight of a node; 0 if it is outside the cluster.
    #[must_use]
    pub fn weight_of(&self, node: NodeId) -> Weight {
        Weight(self.inner.weights.get(node.index()).copied().map_or(0, u32::from))
    }

    /// Returns the weight to show in diagrams. If no phase uses weights, it is 1 for each voter.
    #[must_use]
    pub fn shown_weight(&self, node: NodeId) -> Weight {
        if self.uses_weights() {
            self.weight_of(node)
        } else {
            Weight(u32::from(self.voters().contains(node)))
        }
    }

    /// The weight of a set; members outside the cluster add nothing.
    #[must_use]
    pub fn weight(&self, set: NodeSet) -> Weight {
        let inside = set.and(NodeSet::full(self.nodes()));
        match self.inner.uniform_weight {
            Some(weight) => Weight(u32::from(weight) * inside.len() as u32),
            None => self
                .identities(inside)
                .iter()
                .map(|node| Weight(u32::from(self.inner.weights[node.index()])))
                .sum(),
        }
    }

    /// The total weight of all nodes.
    #[must_use]
    pub fn total(&self) -> Weight {
        self.inner.total_weight
    }

    /// The weight needed in a phase, at least 1. For a phase that the rule does not have, it is
    /// [`Weight::MAX`], which no set reaches.
    #[must_use]
    pub fn threshold(&self, phase: Phase) -> Weight {
        self.inner.thresholds.get(phase).copied().map_or(Weight::MAX, Weight)
    }

    /// The threshold of each phase.
    #[must_use]
    pub fn thresholds(&self) -> Vec<u32> {
        self.inner.thresholds.to_vec()
    }

    /// The number of phases.
    #[must_use]
    pub fn phases(&self) -> usize {
        self.inner.thresholds.len()
    }

    /// Whether the phase has any quorum at all, that is, whether the whole cluster is a quorum.
    #[must_use]
    pub fn possible(&self, phase: Phase) -> bool {
        self.is_quorum(phase, NodeSet::full(self.nodes()))
    }

    /// Whether the set is a quorum of the phase. During joint consensus, it must satisfy both rules.
    #[must_use]
    pub fn is_quorum(&self, phase: Phase, set: NodeSet) -> bool {
        self.is_quorum_ignoring_joint(phase, set) && self.next().is_none_or(|next| next.is_quorum(phase, set))
    }

    fn is_quorum_ignoring_joint(&self, phase: Phase, set: NodeSet) -> bool {
        match self.phase_expr(phase) {
            Some(rule) => rule.is_quorum(self.identities(set)),
            None => self.weight(set) >= self.threshold(phase),
        }
    }

    /// Returns the set's weight and the weight that the phase requires. A joint rule reports its old rule, unless
    /// only the new rule is unsatisfied. For a quorum expression, it returns how many nodes of the
    /// [nearest](Expr::nearest) quorum are in the set, and that quorum's size.
    ///
    /// ```
    /// use quorate_lab::model::{NodeSet, Weight};
    /// use quorate_lab::quorum::Rule;
    /// let joint = Rule::joint(&Rule::new(&[1, 1, 1, 0, 0], &[2]), &Rule::new(&[0, 0, 1, 1, 1], &[2]));
    /// assert_eq!(joint.count(0, NodeSet::full(3)), (Weight(1), Weight(2)), "all of the old rule, one of the new");
    /// ```
    #[must_use]
    pub fn count(&self, phase: Phase, set: NodeSet) -> (Weight, Weight) {
        let (weight, threshold) = self.own_count(phase, set);
        let next = self.next().filter(|next| weight >= threshold && !next.is_quorum(phase, set));
        next.map_or((weight, threshold), |next| next.count(phase, set))
    }

    /// Returns the set's weight and the weight that the phase requires, like `count`, but uses only the old rule
    /// during joint consensus.
    #[must_use]
    pub fn own_count(&self, phase: Phase, set: NodeSet) -> (Weight, Weight) {
        match self.phase_expr(phase) {
            Some(rule) => {
                let set = self.identities(set);
                let quorum = rule.nearest(set);
                (Weight(quorum.and(set).len() as u32), Weight(quorum.len() as u32))
            }
            None => (self.weight(set), self.threshold(phase)),
        }
    }

    /// Returns the phase's threshold or, for a quorum expression, the size of the smallest quorum.
    #[must_use]
    pub fn needed(&self, phase: Phase) -> Weight {
        self.own_count(phase, NodeSet::EMPTY).1
    }

    /// Returns the weighted rule that is used to draw a phase's progress. For a quorum expression, each node in the
    /// expression gets one vote. Otherwise, it is this rule.
    #[must_use]
    pub fn votes(&self, phase: Phase) -> Self {
        let Some(rule) = self.phase_expr(phase) else { return self.clone() };
        let named = rule.nodes();
        let weights: Vec<u8> =
            NodeId::all(self.originals()).map(|node| u8::from(named.contains(node))).collect();
        Self::new(&weights, &[]).with_twins(&self.inner.twinned_nodes)
    }

    /// The largest `v` such that the nodes with a value of at least `v` are a quorum; 0 if there is none.
    /// `values` are in the order of the nodes; nodes without a value do not count.
    ///
    /// With the match index of each follower as values, this is the index that Raft's leader may commit
    /// (Raft, §5.3). It does not allocate.
    ///
    /// ```
    /// use quorate_lab::quorum::Rule;
    /// let rule = Rule::majority(5, 1);
    /// assert_eq!(rule.quorum_value(0, &[9, 7, 4, 4, 1]), 4);
    /// ```
    #[must_use]
    pub fn quorum_value<V: Copy + Ord + Default>(&self, phase: Phase, values: &[V]) -> V {
        let own = self.quorum_value_ignoring_joint(phase, values);
        self.next().map_or(own, |next| own.min(next.quorum_value(phase, values)))
    }

    /// Returns the [quorum value](Self::quorum_value) if it is greater than `known`. A single pass detects the
    /// common case in which it is not.
    #[doc(hidden)]
    #[must_use]
    pub fn quorum_value_above<V: Copy + Ord + Default>(
        &self,
        phase: Phase,
        values: &[V],
        known: V,
    ) -> Option<V> {
        let ahead = values
            .iter()
            .zip(self.weights())
            .map(|(value, weight)| u32::from(*value > known) * u32::from(*weight));
        if self.phase_expr(phase).is_none() && Weight(ahead.sum()) < self.threshold(phase) {
            return None;
        }
        Some(self.quorum_value(phase, values)).filter(|value| *value > known)
    }

    /// Returns the weight to report in support of a [quorum value](Self::quorum_value) of `least`. This is the
    /// phase's threshold or, for a quorum expression, the number of nodes that have reached `least`.
    #[must_use]
    pub fn supporting_weight<V: Copy + Ord>(&self, phase: Phase, values: &[V], least: V) -> Weight {
        match self.phase_expr(phase) {
            Some(rule) => {
                let has = |node: &NodeId| values.get(node.index()).is_some_and(|value| *value >= least);
                Weight(rule.nodes().iter().filter(has).count() as u32)
            }
            None => self.threshold(phase),
        }
    }

    fn quorum_value_ignoring_joint<V: Copy + Ord + Default>(&self, phase: Phase, values: &[V]) -> V {
        if let Some(rule) = self.phase_expr(phase) {
            let nodes = || NodeId::all(values.len());
            return max_reached_value(values, |least| {
                rule.is_quorum(nodes().filter(|node| values[node.index()] >= least).collect())
            });
        }
        let (weights, Weight(threshold)) = (self.weights(), self.threshold(phase));
        max_reached_value(values, |least| {
            let votes = values.iter().zip(weights);
            votes.map(|(value, weight)| u32::from(*value >= least) * u32::from(*weight)).sum::<u32>()
                >= threshold
        })
    }

    /// Returns the rule for a subset of nodes that decides independently. The nodes keep their weights, and each
    /// threshold is scaled proportionally. Phases whose quorums always overlapped still overlap within the subset.
    ///
    /// Each threshold is scaled from the weight of the lightest quorum and rounded up. If two phases' lightest
    /// quorums add up to more than the total, the scaled thresholds therefore add up to more than the subset's
    /// weight. Quorum expressions cannot be scaled, so a proper subset always uses weights.
    ///
    /// ```
    /// use quorate_lab::model::{NodeId, Weight};
    /// use quorate_lab::quorum::Rule;
    /// let part = Rule::new(&[1; 6], &[4]).restricted_to([NodeId(0), NodeId(1), NodeId(2)].into_iter().collect());
    /// assert_eq!((part.total(), part.threshold(0)), (Weight(3), Weight(2)));
    /// // 3 of 2 + 2 + 2 is 4 in truth, and of the first two it is 3, not 2.
    /// let part = Rule::new(&[2; 3], &[3]).restricted_to([NodeId(0), NodeId(1)].into_iter().collect());
    /// assert_eq!((part.total(), part.threshold(0)), (Weight(4), Weight(3)));
    /// ```
    #[must_use]
    pub fn restricted_to(&self, part: NodeSet) -> Self {
        if !self.phase_exprs().is_empty() && self.voters().minus(part).is_empty() {
            return self.clone();
        }
        let weights: Vec<u8> = NodeId::all(self.nodes())
            .zip(self.weights())
            .map(|(node, weight)| if part.contains(node) { *weight } else { 0 })
            .collect();
        let (own, all) = (u64::from(self.weight(part).0), u64::from(self.total().0).max(1));
        let share = |phase| {
            let needed = u64::from(self.min_quorum_weight(phase));
            u32::try_from((needed * own).div_ceil(all)).unwrap_or(u32::MAX)
        };
        let thresholds: Vec<u32> = (0..self.phases()).map(share).collect();
        Self::new(&weights, &thresholds)
    }

    /// The weight of the lightest quorum of a phase; the threshold if there is no quorum.
    fn min_quorum_weight(&self, phase: Phase) -> u32 {
        let (least, total) = (self.threshold(phase).0, self.total().0 as usize);
        let mut reached = vec![false; total + 1];
        reached[0] = true;
        for weight in self.weights().iter().map(|weight| usize::from(*weight)) {
            for sum in (weight..=total).rev() {
                reached[sum] |= reached[sum - weight];
            }
        }
        let sums = reached.iter().enumerate().skip(least as usize);
        sums.into_iter().find(|(_, reached)| **reached).map_or(least, |(sum, _)| sum as u32)
    }
}

/// Returns the greatest value that a quorum has reached, or the default if there is none.
fn max_reached_value<V: Copy + Ord + Default>(values: &[V], is_reached: impl Fn(V) -> bool) -> V {
    // With few nodes, testing every value is faster than taking unpredictable branches.
    if values.len() <= 8 {
        let greater =
            |most: V, &value: &V| select_unpredictable(is_reached(value) & (value > most), value, most);
        return values.iter().fold(V::default(), greater);
    }
    // If a quorum reaches a value, it reaches all lower ones, so most values need not be tried.
    let (mut reached, mut missed) = (V::default(), None);
    for &value in values {
        if value <= reached || missed.is_some_and(|missed| value >= missed) {
            continue;
        }
        if is_reached(value) { reached = value } else { missed = Some(value) }
    }
    reached
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn odd_input_is_put_right_not_refused() {
        let rule = Rule::new(&[255; 200], &[0, 30_000]);
        assert_eq!(rule.nodes(), NODES_MAX);
        assert_eq!(rule.total(), Weight(25_755));
        assert_eq!(rule.threshold(0), Weight(1));
        assert!(!rule.is_quorum(0, NodeSet::EMPTY));
        assert!(rule.possible(0));
        assert!(!rule.possible(1));
        assert!(!rule.possible(2), "a phase that is not there never decides");
        assert_eq!(rule.weight_of(NodeId(200)), Weight(0));
        assert_eq!(rule.weight(NodeSet::from_bits(u128::MAX)), Weight(25_755));
    }

    #[test]
    fn no_nodes_decide_nothing() {
        let rule = Rule::new(&[], &[]);
        assert_eq!((rule.nodes(), rule.phases(), rule.total()), (0, 0, Weight(0)));
        assert_eq!(rule.quorum_value(0, &[1, 2]), 0);
        assert!(!Rule::majority(0, 1).possible(0));
    }

    #[test]
    fn majorities_are_more_than_half() {
        for (nodes, threshold) in [(1, 1), (2, 2), (3, 2), (4, 3), (5, 3), (101, 51)] {
            assert_eq!(Rule::majority(nodes, 1).threshold(0), Weight(threshold));
        }
    }

    #[test]
    fn a_joint_rule_needs_both() {
        let (old, new) = (Rule::new(&[1, 1, 1, 0, 0], &[2]), Rule::new(&[0, 0, 1, 2, 2], &[3]));
        let joint = Rule::joint(&old, &new);
        assert_eq!(joint.voters(), NodeSet::full(5));
        assert_eq!((joint.nodes(), joint.total(), joint.threshold(0)), (5, Weight(3), Weight(2)));
        for bits in 0..32 {
            let set = NodeSet::from_bits(bits);
            assert_eq!(joint.is_quorum(0, set), old.is_quorum(0, set) && new.is_quorum(0, set));
        }
        let values = [9, 8, 3, 5, 7];
        assert_eq!(
            joint.quorum_value(0, &values),
            old.quorum_value(0, &values).min(new.quorum_value(0, &values))
        );
        assert!(!Rule::joint(&old, &Rule::new(&[1; 5], &[6])).possible(0));
    }

    #[test]
    fn the_quorum_value_of_a_majority_is_the_median_at_any_size() {
        for nodes in 1..=20 {
            let mut values: Vec<usize> = (0..nodes).map(|node| node * 7 % 11).collect();
            let value = Rule::majority(nodes, 1).quorum_value(0, &values);
            values.sort_unstable();
            assert_eq!(value, values[(nodes - 1) / 2], "{nodes}");
        }
    }

    #[test]
    fn a_quorum_value_follows_the_weights() {
        let rule = Rule::new(&[3, 1, 1, 1], &[4, 9]);
        assert_eq!(rule.quorum_value(0, &[9, 2, 7, 1]), 7);
        assert_eq!(rule.quorum_value(0, &[0, 9, 9, 9]), 0);
        assert_eq!(rule.quorum_value(0, &[5, 4]), 4, "nodes without a value take no part");
        assert_eq!(rule.quorum_value(1, &[9, 9, 9, 9]), 0);
        assert_eq!(rule.quorum_value(7, &[9, 9, 9, 9]), 0);
    }
}
