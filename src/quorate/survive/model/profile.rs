//! The static description of a system that the analysis uses.

use super::facts::AssumptionKind;
use super::rule::AvailabilityRule;
use super::{Attribute, Cluster, Member, OptionSpec};
use crate::quorum::Stake;
use crate::scenario::InputError;

/// How a system decides where writes go.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(in crate::survive) enum ReplicationDesign {
    /// The nodes elect a leader.
    ElectedLeader,
    /// All nodes in a quorum take part equally.
    EqualPeers,
    /// Each token range has its own replicas, and sites are data centres.
    TokenRing,
    /// An external agent, instead of the servers, chooses the primary.
    ExternalFailover,
}

/// What a cluster provides while it is available.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(in crate::survive) enum ServiceKind {
    Writes,
    /// A quorum for other software. The system stores no data.
    Quorum,
    /// Blocks, committed by more than two thirds of the voting power.
    Blocks,
}

/// The role of a system's arbiters.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(in crate::survive) enum ArbiterRole {
    /// Optional voters, if the system has [`Attribute::Arbiter`].
    Voters,
    /// The arbiter is a quorum device, of which a cluster has at most one. The list names the options that apply
    /// only to that device.
    QuorumDevice(&'static [&'static str]),
    /// Required processes that monitor the primary. New ones are named with this prefix.
    Monitors(&'static str),
    /// The arbiters form a required consensus service, such as Kafka's controller. The string is its default node name.
    Controller(&'static str),
}

/// Builds a cluster's availability rule, or rejects a cluster that its system does not allow.
type RuleConstructor = fn(&Cluster) -> Result<Box<dyn AvailabilityRule>, InputError>;

/// A system's names, limits, options and rule.
pub(in crate::survive) struct SystemProfile {
    pub id: &'static str,
    pub name: &'static str,
    /// Former IDs of the system, which cluster files may still use.
    pub aliases: &'static [&'static str],
    pub design: ReplicationDesign,
    pub service: ServiceKind,
    pub arbiters: ArbiterRole,
    pub node_attributes: &'static [Attribute],
    pub options: &'static [OptionSpec],
    /// Alternative option names, each with the name that it stands for.
    pub option_aliases: &'static [(&'static str, &'static str)],
    /// Whether a cluster may list partitions.
    pub has_topic_partitions: bool,
    pub nodes_max: usize,
    pub votes_max: Stake,
    /// The maximum number of voters, if further members must have 0 votes.
    pub voters_max: Option<usize>,
    /// Whether a node counts towards the quorum size. Most systems count one that was added but never started.
    pub counts_towards_quorum: fn(&Member) -> bool,
    /// The system-specific assumptions that its importers may have to make.
    pub assumption_kinds: &'static [AssumptionKind],
    pub build_rule: RuleConstructor,
    /// The command that shows which members are running.
    pub health_command: &'static str,
    /// The URL of the system's official recovery guide.
    pub recovery_guide_url: &'static str,
}

impl SystemProfile {
    pub(crate) const fn new(
        id: &'static str,
        name: &'static str,
        design: ReplicationDesign,
        build_rule: RuleConstructor,
    ) -> Self {
        Self {
            id,
            name,
            aliases: &[],
            design,
            service: ServiceKind::Writes,
            arbiters: ArbiterRole::Voters,
            node_attributes: &[],
            options: &[],
            option_aliases: &[],
            has_topic_partitions: false,
            nodes_max: 128,
            votes_max: Stake::new(1),
            voters_max: None,
            counts_towards_quorum: |_| true,
            assumption_kinds: &[],
            build_rule,
            health_command: "",
            recovery_guide_url: "",
        }
    }
}
