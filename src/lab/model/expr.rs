//! Quorum rules that are defined by structure instead of vote counts, such as grids and trees.

use super::{NodeId, NodeSet};

/// The maximum number of nodes for which the nearest quorum is found by exhaustive search. It is small because
/// counting a vote must be fast.
const EXHAUSTIVE_SEARCH_NODES_MAX: usize = 8;

/// A rule that says which sets of nodes are quorums. It is monotone: a quorum with further
/// nodes is still a quorum.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Expr {
    /// The set must contain this node.
    Node(NodeId),
    /// The set must satisfy at least this many of the rules, from 1 to all.
    Choose(usize, Vec<Expr>),
}

impl Expr {
    /// Returns a rule that requires at least `least` of the given rules. The list must not be empty.
    #[must_use]
    pub fn choose(least: usize, mut of: Vec<Self>) -> Self {
        match of.pop() {
            Some(only) if of.is_empty() => only,
            last => {
                of.extend(last);
                Self::Choose(least.clamp(1, of.len().max(1)), of)
            }
        }
    }

    /// Returns a rule that requires at least one of the given rules, written `a + b`.
    #[must_use]
    pub fn any(of: Vec<Self>) -> Self {
        Self::choose(1, of)
    }

    /// Returns a rule that requires all of the given rules, written `a * b`.
    #[must_use]
    pub fn all(of: Vec<Self>) -> Self {
        Self::choose(of.len(), of)
    }

    /// Returns a rule that requires more than half of the given rules.
    #[must_use]
    pub fn majority(of: Vec<Self>) -> Self {
        Self::choose(of.len() / 2 + 1, of)
    }

    /// Returns the dual rule, whose quorums are the sets that overlap every quorum of this rule. It is the most
    /// permissive rule that can be paired with this one.
    ///
    /// ```
    /// use quorate_lab::quorum::spec::RuleQuery;
    /// let row = RuleQuery::parse(r#"{"expr": "reads=a*b+c*d writes=dual"}"#)?;
    /// assert_eq!(row.report()?["writes"], "(a + b) * (c + d)");
    /// # Ok::<(), Box<dyn std::error::Error>>(())
    /// ```
    #[must_use]
    pub fn dual(&self) -> Self {
        match self {
            Self::Node(node) => Self::Node(*node),
            Self::Choose(least, of) => {
                Self::Choose(of.len() + 1 - least, of.iter().map(Self::dual).collect())
            }
        }
    }

    /// Whether the set is a quorum.
    #[must_use]
    pub fn is_quorum(&self, set: NodeSet) -> bool {
        match self {
            Self::Node(node) => set.contains(*node),
            Self::Choose(least, of) if *least == of.len() => of.iter().all(|rule| rule.is_quorum(set)),
            Self::Choose(least, of) => {
                of.iter().filter(|rule| rule.is_quorum(set)).take(*least).count() == *least
            }
        }
    }

    /// Returns the quorum that `set` is closest to completing, preferring the smallest in a tie. The result is a
    /// subset of `set` if and only if `set` is a quorum. It may not be the closest if the rule has more than eight
    /// nodes and mentions a node twice.
    #[must_use]
    pub fn nearest(&self, set: NodeSet) -> NodeSet {
        let (mut nearest, nodes) = (self.nearest_from_subrules(set), self.nodes());
        if nodes.len() <= EXHAUSTIVE_SEARCH_NODES_MAX {
            self.find_nearer_quorum(set, NodeSet::EMPTY, nodes, &mut nearest);
        }
        nearest
    }

    /// Searches the quorums made of `chosen` and a subset of `open`, and stores one in `nearest` if `set` is closer
    /// to completing it.
    fn find_nearer_quorum(&self, set: NodeSet, chosen: NodeSet, open: NodeSet, nearest: &mut NodeSet) {
        if distance_to_quorum(chosen, set) >= distance_to_quorum(*nearest, set)
            || !self.is_quorum(chosen.or(open))
        {
            return;
        }
        let Some(node) = open.iter().next().map(NodeSet::only) else {
            *nearest = chosen;
            return;
        };
        self.find_nearer_quorum(set, chosen.or(node), open.minus(node), nearest);
        self.find_nearer_quorum(set, chosen, open.minus(node), nearest);
    }

    /// Combines the nearest quorums of the sub-rules. The result is optimal unless the sub-rules share nodes.
    fn nearest_from_subrules(&self, set: NodeSet) -> NodeSet {
        match self {
            Self::Node(node) => NodeSet::only(*node),
            Self::Choose(least, of) => {
                let each = of.iter().map(|rule| rule.nearest_from_subrules(set));
                if *least == of.len() {
                    return each.fold(NodeSet::EMPTY, NodeSet::or);
                }
                let mut each: Vec<NodeSet> = each.collect();
                each.sort_by_cached_key(|quorum| distance_to_quorum(*quorum, set));
                each.into_iter().take(*least).fold(NodeSet::EMPTY, NodeSet::or)
            }
        }
    }

    /// Returns all nodes that appear in the quorum expression.
    #[must_use]
    pub fn nodes(&self) -> NodeSet {
        match self {
            Self::Node(node) => NodeSet::only(*node),
            Self::Choose(_, of) => of.iter().fold(NodeSet::EMPTY, |nodes, rule| nodes.or(rule.nodes())),
        }
    }

    /// Appends the rule's nodes to `order` in order of appearance, skipping duplicates.
    pub(crate) fn collect_nodes(&self, order: &mut Vec<NodeId>) {
        match self {
            Self::Node(node) if order.contains(node) => {}
            Self::Node(node) => order.push(*node),
            Self::Choose(_, of) => of.iter().for_each(|rule| rule.collect_nodes(order)),
        }
    }
}

/// Returns a sort key for how far `set` is from `quorum`: the number of missing nodes, then the size of the quorum.
fn distance_to_quorum(quorum: NodeSet, set: NodeSet) -> u64 {
    (quorum.minus(set).len() << 8 | quorum.len()) as u64
}
