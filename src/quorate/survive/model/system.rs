//! Each system's name, supported node attributes, options and size limits.

use super::profile::{ArbiterRole, ReplicationDesign, ServiceKind};
use super::{Member, System};
use crate::quorum::Stake;

/// The maximum number of nodes in any cluster. [`System::nodes_max`] gives the limit for a particular system.
pub(crate) const NODES_MAX: usize = 1_000;
/// The maximum number of sites. Availability is computed exactly, and the cost doubles with each site that differs
/// from the others.
pub(crate) const SITES_MAX: usize = 16;
/// The maximum number of racks across all data centres.
pub(crate) const RACKS_MAX: usize = 64;
/// The maximum length of a node, site or rack name, in characters.
pub(crate) const NAME_MAX: usize = 64;
/// The maximum number of failure steps in one query.
pub const STEPS_MAX: usize = 1_000;

/// A field of a node that only some systems have.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Attribute {
    /// A node can have a number of votes other than 1, up to `System::votes_max`.
    Votes,
    /// A node can vote without storing data.
    Arbiter,
    /// A node can store data without voting.
    Learner,
    /// A node has an election priority.
    Priority,
    /// A node can belong to a group in a hierarchical quorum.
    Group,
    /// A node can belong to a rack within a data centre.
    Rack,
    /// A node can share a machine with other nodes.
    Host,
    /// A node can be marked as a current synchronous standby.
    Sync,
    /// A node can be excluded from synchronous replication.
    NoSync,
    /// A node can have replication lag.
    Lag,
}

/// The declaration of a system option that Quorate models.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct OptionSpec {
    /// The option's name in the real system, which is also its key in [`Cluster::options`](super::Cluster::options).
    pub id: &'static str,
    /// The type of value that the option accepts.
    pub kind: OptionKind,
}

/// The type of an option's value.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum OptionKind {
    /// `true` or `false`.
    Flag,
    /// A whole number.
    Number,
    /// One of these strings, of which the first is the default. A tie-breaker may also be given as a node ID.
    Choice(&'static [&'static str]),
    /// A whole number for all sites, or an object with a number for each.
    PerSite,
    /// A string in the system's own syntax.
    Text,
}

impl System {
    /// Returns the system's ID in cluster files.
    #[must_use]
    pub const fn id(self) -> &'static str {
        self.profile().id
    }

    /// Returns the system's official name.
    #[must_use]
    pub const fn name(self) -> &'static str {
        self.profile().name
    }

    /// Returns whether the system's nodes support this attribute.
    #[must_use]
    pub const fn has(self, attribute: Attribute) -> bool {
        let mut rest = self.profile().node_attributes;
        while let [first, others @ ..] = rest {
            if *first as u8 == attribute as u8 {
                return true;
            }
            rest = others;
        }
        false
    }

    /// Returns the system's options that Quorate models.
    #[must_use]
    pub const fn options(self) -> &'static [OptionSpec] {
        self.profile().options
    }

    /// The maximum number of nodes in a cluster.
    #[must_use]
    pub(crate) const fn nodes_max(self) -> usize {
        self.profile().nodes_max
    }

    /// The maximum number of votes of a node.
    #[must_use]
    pub(crate) const fn votes_max(self) -> Stake {
        self.profile().votes_max
    }

    /// Whether writes go through an elected leader.
    pub(in crate::survive) const fn elects_leader(self) -> bool {
        matches!(self.profile().design, ReplicationDesign::ElectedLeader)
    }

    /// Returns whether an external agent, instead of the servers, chooses the primary.
    pub(in crate::survive) const fn has_external_failover(self) -> bool {
        matches!(self.profile().design, ReplicationDesign::ExternalFailover)
    }

    /// Returns whether the system relies on a separate consensus service, such as Kafka's controller, whose members
    /// are modelled as arbiters.
    pub(in crate::survive) const fn has_controller(self) -> bool {
        matches!(self.profile().arbiters, ArbiterRole::Controller(_))
    }

    /// Whether it replicates token ranges, so that its sites are data centres.
    pub(in crate::survive) const fn has_token_ring(self) -> bool {
        matches!(self.profile().design, ReplicationDesign::TokenRing)
    }

    /// What a cluster provides while it is available.
    pub(in crate::survive) const fn service_kind(self) -> ServiceKind {
        self.profile().service
    }

    /// Whether a node counts towards the quorum size.
    pub(in crate::survive) fn counts_towards_quorum(self, node: &Member) -> bool {
        (self.profile().counts_towards_quorum)(node)
    }
}
