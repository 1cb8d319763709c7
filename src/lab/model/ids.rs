//! Node ids and sets of nodes.

use serde::{Deserialize, Serialize};
use std::fmt;

/// The largest cluster that can be simulated.
pub const NODES_MAX: usize = 101;

/// A node's zero-based index in the cluster. `NodeId(0)` is displayed as `S1`.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct NodeId(pub u8);

impl NodeId {
    /// The index of this node in arrays that hold one element per node.
    #[must_use]
    pub const fn index(self) -> usize {
        self.0 as usize
    }

    /// Returns the node with this index, which must be below [`NODES_MAX`].
    #[must_use]
    pub const fn at(index: usize) -> Self {
        debug_assert!(index < NODES_MAX);
        Self(index as u8)
    }

    /// All nodes of a cluster of `count`, in order.
    pub fn all(count: usize) -> impl DoubleEndedIterator<Item = Self> + ExactSizeIterator + Clone {
        (0..count as u8).map(Self)
    }

    /// Parses a name from `S1` to `S101`, as written by [`fmt::Display`].
    #[must_use]
    pub fn parse(name: &str) -> Option<Self> {
        let number: usize = name.strip_prefix('S')?.parse().ok()?;
        (1..=NODES_MAX).contains(&number).then(|| Self::at(number - 1))
    }
}

impl fmt::Display for NodeId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "S{}", u16::from(self.0) + 1)
    }
}

impl fmt::Debug for NodeId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(self, f)
    }
}

/// A set of nodes, stored as one bit per node.
///
/// ```
/// use quorate_lab::model::{NodeId, NodeSet};
/// let voters: NodeSet = [NodeId(0), NodeId(3)].into_iter().collect();
/// assert!(voters.contains(NodeId(3)));
/// assert_eq!(voters.to_string(), "{S1, S4}");
/// ```
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Default)]
pub struct NodeSet(u128);

/// Returns `1 << index`. It shifts only 64 bits, because a variable shift of 128 bits is a function call in wasm.
#[inline]
const fn node_bit(index: u8) -> u128 {
    debug_assert!(index < 128);
    let bit = (1u64 << (index % 64)) as u128;
    if index < 64 { bit } else { bit << 64 }
}

impl NodeSet {
    /// The empty set.
    pub const EMPTY: Self = Self(0);

    /// All nodes of a cluster of `count`.
    #[must_use]
    pub const fn full(count: usize) -> Self {
        Self(node_bit(count as u8) - 1)
    }

    /// The set with this node as its only member.
    #[must_use]
    pub const fn only(node: NodeId) -> Self {
        Self(node_bit(node.0))
    }

    /// The set whose members are the bits of `bits`.
    #[must_use]
    pub const fn from_bits(bits: u128) -> Self {
        Self(bits)
    }

    /// The members as bits; `S1` is the lowest.
    #[must_use]
    pub const fn bits(self) -> u128 {
        self.0
    }

    /// Adds a node. Returns whether it was new.
    pub const fn insert(&mut self, node: NodeId) -> bool {
        let before = self.0;
        self.0 |= node_bit(node.0);
        self.0 != before
    }

    /// Removes a node. Returns whether it was a member.
    pub const fn remove(&mut self, node: NodeId) -> bool {
        let before = self.0;
        self.0 &= !node_bit(node.0);
        self.0 != before
    }

    /// Whether the node is a member.
    #[must_use]
    pub const fn contains(self, node: NodeId) -> bool {
        let half = if node.0 < 64 { self.0 as u64 } else { (self.0 >> 64) as u64 };
        half >> (node.0 % 64) & 1 == 1
    }

    /// The number of members.
    #[must_use]
    pub const fn len(self) -> usize {
        self.0.count_ones() as usize
    }

    /// Whether the set has no members.
    #[must_use]
    pub const fn is_empty(self) -> bool {
        self.0 == 0
    }

    /// The members in order.
    pub fn iter(self) -> impl Iterator<Item = NodeId> + Clone {
        let mut rest = self.0;
        std::iter::from_fn(move || {
            let next = rest.trailing_zeros();
            (rest != 0).then(|| {
                rest &= rest - 1;
                NodeId(next as u8)
            })
        })
    }

    /// The nodes that are in both sets.
    #[must_use]
    pub const fn and(self, other: Self) -> Self {
        Self(self.0 & other.0)
    }

    /// The nodes that are in at least one of the two sets.
    #[must_use]
    pub const fn or(self, other: Self) -> Self {
        Self(self.0 | other.0)
    }

    /// The members of this set that are not in the other.
    #[must_use]
    pub const fn minus(self, other: Self) -> Self {
        Self(self.0 & !other.0)
    }
}

impl FromIterator<NodeId> for NodeSet {
    fn from_iter<I: IntoIterator<Item = NodeId>>(nodes: I) -> Self {
        let mut set = Self::EMPTY;
        for node in nodes {
            set.insert(node);
        }
        set
    }
}

impl fmt::Display for NodeSet {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("{")?;
        for (i, node) in self.iter().enumerate() {
            let comma = if i == 0 { "" } else { ", " };
            write!(f, "{comma}{node}")?;
        }
        f.write_str("}")
    }
}

impl fmt::Debug for NodeSet {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(self, f)
    }
}

/// Written as a list of names: `["S1", "S4"]`.
impl Serialize for NodeSet {
    fn serialize<S: serde::Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_seq(self.iter().map(|node| node.to_string()))
    }
}
