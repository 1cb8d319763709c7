//! What the analysis needs to know about a system.

use super::facts::Fact;
use super::rule::Rule;
use super::{Attribute, Cluster, Member, OptionWord};
use crate::quorum::Stake;
use crate::scenario::Refusal;

/// How a system decides where writes go.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(in crate::survive) enum Design {
    /// The nodes elect a leader.
    Election,
    /// All nodes in a quorum take part equally.
    Peers,
    /// Each token range has its own replicas, and sites are data centres.
    TokenRing,
    /// Something other than the servers chooses the primary.
    Failover,
}

/// What a cluster provides while it is available.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(in crate::survive) enum Service {
    Writes,
    /// A quorum for other software. The system stores no data.
    Quorum,
    /// Blocks, committed by more than two thirds of the voting power.
    Blocks,
}

/// The role of a system's arbiters.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(in crate::survive) enum Arbiters {
    /// Optional voters, if the system has [`Attribute::Arbiter`].
    Voters,
    /// At most one quorum device. These options apply only to the device.
    Device(&'static [&'static str]),
    /// Required processes that monitor the primary. New ones are named with this prefix.
    Monitors(&'static str),
    /// A required consensus service, with this default name.
    Controller(&'static str),
}

/// Builds the rule of a cluster, or rejects what its system does not allow.
type NewRule = fn(&Cluster) -> Result<Box<dyn Rule>, Refusal>;

/// A system's names, limits, options and rule.
pub(in crate::survive) struct Profile {
    pub id: &'static str,
    pub name: &'static str,
    /// Former IDs.
    pub aliases: &'static [&'static str],
    pub design: Design,
    pub service: Service,
    pub arbiters: Arbiters,
    pub attributes: &'static [Attribute],
    pub options: &'static [OptionWord],
    /// Alternative option names, each with the name that it stands for.
    pub option_aliases: &'static [(&'static str, &'static str)],
    /// Whether a cluster may list partitions.
    pub has_partitions: bool,
    pub nodes_max: usize,
    pub votes_max: Stake,
    /// The maximum number of voters, if further members must have 0 votes.
    pub voters_max: Option<usize>,
    /// Whether a node counts towards the quorum size. Most systems count one that was added but never started.
    pub counts: fn(&Member) -> bool,
    /// The facts that its importers may have to assume.
    pub facts: &'static [Fact],
    pub rule: NewRule,
    /// The command that shows which members are running.
    pub health: &'static str,
    /// The address of the system's own guide to recovery.
    pub guide: &'static str,
}

impl Profile {
    pub const fn new(id: &'static str, name: &'static str, design: Design, rule: NewRule) -> Self {
        Self {
            id,
            name,
            aliases: &[],
            design,
            service: Service::Writes,
            arbiters: Arbiters::Voters,
            attributes: &[],
            options: &[],
            option_aliases: &[],
            has_partitions: false,
            nodes_max: 128,
            votes_max: Stake::new(1),
            voters_max: None,
            counts: |_| true,
            facts: &[],
            rule,
            health: "",
            guide: "",
        }
    }
}
