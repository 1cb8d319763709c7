//! What each system is called, what its nodes and options may be, and how large it may be.

use super::profile::{Arbiters, Design, Service};
use super::{Member, System};
use crate::quorum::Stake;

/// The most nodes of any cluster. [`System::nodes_max`] has the limit of each system.
pub const NODES_MAX: usize = 1_000;
/// The most sites. The availability is exact, and its cost doubles with each site that is unlike the others.
pub const SITES_MAX: usize = 16;
/// The most racks, in all data centres together.
pub const RACKS_MAX: usize = 64;
/// The most characters in the name of a node, a site or a rack.
pub const NAME_MAX: usize = 64;
/// The most steps of one question.
pub const STEPS_MAX: usize = 1_000;

/// A field of a node that only some systems have.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Attribute {
    /// Votes other than 1, up to [`System::votes_max`].
    Votes,
    /// Voting without holding data.
    Arbiter,
    /// Holding data without voting.
    Learner,
    /// A priority in elections.
    Priority,
    /// A group of a hierarchical quorum.
    Group,
    /// A rack within a data centre.
    Rack,
    /// A machine shared with other nodes.
    Host,
    /// Being a synchronous standby at present.
    Sync,
    /// Never being a synchronous replica.
    NoSync,
    /// Replication lag.
    Lag,
}

/// A setting of a system.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct OptionWord {
    /// The system's own name for it, and its key in [`Cluster::options`](super::Cluster::options).
    pub id: &'static str,
    /// The values that it takes.
    pub kind: OptionKind,
}

/// The values of a setting.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum OptionKind {
    /// `true` or `false`.
    Flag,
    /// A whole number.
    Number,
    /// One of these texts; the first is the default. A tie breaker may also be given by node id.
    Choice(&'static [&'static str]),
    /// A whole number for all sites, or an object with a number for each.
    PerSite,
    /// A string in the system's own syntax.
    Text,
}

impl System {
    /// Its name in documents.
    #[must_use]
    pub const fn id(self) -> &'static str {
        self.profile().id
    }

    /// Its official name.
    #[must_use]
    pub const fn name(self) -> &'static str {
        self.profile().name
    }

    /// Whether its nodes have this field.
    #[must_use]
    pub const fn has(self, attribute: Attribute) -> bool {
        let mut rest = self.profile().attributes;
        while let [first, others @ ..] = rest {
            if *first as u8 == attribute as u8 {
                return true;
            }
            rest = others;
        }
        false
    }

    /// Its settings that are modelled.
    #[must_use]
    pub const fn options(self) -> &'static [OptionWord] {
        self.profile().options
    }

    /// The maximum number of nodes in a cluster.
    #[must_use]
    pub const fn nodes_max(self) -> usize {
        self.profile().nodes_max
    }

    /// The maximum number of votes of a node.
    #[must_use]
    pub const fn votes_max(self) -> Stake {
        self.profile().votes_max
    }

    /// Whether writes go through an elected leader.
    pub(in crate::survive) const fn elects(self) -> bool {
        matches!(self.profile().design, Design::Election)
    }

    /// Whether something other than the servers chooses the primary.
    pub(in crate::survive) const fn fails_over(self) -> bool {
        matches!(self.profile().design, Design::Failover)
    }

    /// Whether its arbiters form a consensus service.
    pub(in crate::survive) const fn has_controller(self) -> bool {
        matches!(self.profile().arbiters, Arbiters::Controller(_))
    }

    /// Whether it replicates token ranges, so that its sites are data centres.
    pub(in crate::survive) const fn has_token_ring(self) -> bool {
        matches!(self.profile().design, Design::TokenRing)
    }

    /// What a cluster provides while it is available.
    pub(in crate::survive) const fn service(self) -> Service {
        self.profile().service
    }

    /// Whether a node counts towards the quorum size.
    pub(in crate::survive) fn counts(self, node: &Member) -> bool {
        (self.profile().counts)(node)
    }
}
