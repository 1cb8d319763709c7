//! Ballots: proposal numbers that are totally ordered and never shared by two proposers.

use super::NodeId;
use std::fmt;

/// A proposal number, ordered by round and then by node. [`Ballot::ZERO`] is below every ballot that is used.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Default)]
pub struct Ballot(u32);

impl Ballot {
    /// Below every ballot that a proposer uses.
    pub const ZERO: Self = Self(0);
    const NODE_BITS: u32 = 7;
    const ROUND_MAX: u32 = u32::MAX >> Self::NODE_BITS;

    /// Creates a proposer's ballot for a round. Rounds start at 1 and are clamped to fit in 25 bits.
    #[must_use]
    pub const fn new(round: u32, node: NodeId) -> Self {
        let round = if round > Self::ROUND_MAX { Self::ROUND_MAX } else { round };
        Self(round << Self::NODE_BITS | node.0 as u32)
    }

    /// Converts a term in a scenario's initial logs to a ballot. The term becomes the round, and the first node is
    /// the proposer.
    #[must_use]
    pub const fn of_term(term: super::Term) -> Self {
        Self::new(term.0, NodeId(0))
    }

    /// The round, from 1: the number of this attempt.
    #[must_use]
    pub const fn round(self) -> u32 {
        self.0 >> Self::NODE_BITS
    }

    /// The proposer.
    #[must_use]
    pub const fn node(self) -> NodeId {
        NodeId((self.0 & ((1 << Self::NODE_BITS) - 1)) as u8)
    }

    /// Packs the ballot into a `u32`, preserving the order of ballots.
    #[must_use]
    pub const fn bits(self) -> u32 {
        self.0
    }

    /// Unpacks a ballot from the result of [`Self::bits`].
    #[must_use]
    pub const fn from_bits(bits: u32) -> Self {
        Self(bits)
    }
}

/// Round and node: `2.S3`.
impl fmt::Display for Ballot {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if *self == Self::ZERO { f.write_str("0") } else { write!(f, "{}.{}", self.round(), self.node()) }
    }
}

impl fmt::Debug for Ballot {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(self, f)
    }
}
