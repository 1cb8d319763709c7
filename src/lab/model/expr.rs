//! Quorum rules that are not votes, such as grids and trees.

use super::{NodeId, NodeSet};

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
    /// At least `least` of these rules, of which there must be at least one.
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

    /// At least one of these: `a + b`.
    #[must_use]
    pub fn any(of: Vec<Self>) -> Self {
        Self::choose(1, of)
    }

    /// All of these: `a * b`.
    #[must_use]
    pub fn all(of: Vec<Self>) -> Self {
        Self::choose(of.len(), of)
    }

    /// More than half of these.
    #[must_use]
    pub fn majority(of: Vec<Self>) -> Self {
        Self::choose(of.len() / 2 + 1, of)
    }

    /// The rule whose quorums are all sets that meet every quorum of this rule. No larger rule can
    /// be paired with this one.
    ///
    /// ```
    /// use quorate_lab::quorum::spec::Row;
    /// let row = Row::parse(r#"{"expr": "reads=a*b+c*d writes=dual"}"#)?;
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

    /// The quorum that the set is closest to completing; the smallest wins a tie. If the rule names a node
    /// more than once, there may be a closer one. It lies within the set exactly if the set is a quorum.
    #[must_use]
    pub fn nearest(&self, set: NodeSet) -> NodeSet {
        match self {
            Self::Node(node) => NodeSet::only(*node),
            Self::Choose(least, of) => {
                let each = of.iter().map(|rule| rule.nearest(set));
                if *least == of.len() {
                    return each.fold(NodeSet::EMPTY, NodeSet::or);
                }
                let mut each: Vec<NodeSet> = each.collect();
                each.sort_by_cached_key(|quorum| (quorum.minus(set).len() << 8 | quorum.len()) as u64);
                each.into_iter().take(*least).fold(NodeSet::EMPTY, NodeSet::or)
            }
        }
    }

    /// The nodes that the rule names.
    #[must_use]
    pub fn nodes(&self) -> NodeSet {
        match self {
            Self::Node(node) => NodeSet::only(*node),
            Self::Choose(_, of) => of.iter().fold(NodeSet::EMPTY, |nodes, rule| nodes.or(rule.nodes())),
        }
    }

    /// Appends the nodes that `order` lacks, in the order in which the rule names them.
    pub(crate) fn name_nodes(&self, order: &mut Vec<NodeId>) {
        match self {
            Self::Node(node) if order.contains(node) => {}
            Self::Node(node) => order.push(*node),
            Self::Choose(_, of) => of.iter().for_each(|rule| rule.name_nodes(order)),
        }
    }
}
