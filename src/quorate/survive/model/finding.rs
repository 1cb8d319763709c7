//! The result of applying a system's rule to one failure case: a verdict, and the vote counts that explain it.

use super::failure_state::{FailureState, NO_SITE, SiteMask, iter_sites};
use super::profile::ServiceKind;
use super::{Cluster, FailedComponent, FailureStep, System, phrases};
use crate::model::Text;
use crate::scenario::{LocalizedText, words};

/// Whether a cluster can perform an operation, such as a write or an election.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Answer {
    /// The cluster can perform the operation, although possibly after a pause or only at some sites.
    Yes,
    /// The cluster cannot perform the operation.
    No,
    /// The result depends on which node leads, on the client's data centre, or on something that the quorum rule
    /// does not determine.
    Depends,
    /// The operation does not exist, because the system has no elections.
    NotApplicable,
}

/// The operations that a cluster can still perform after failures.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ClusterCapabilities {
    /// Whether the cluster has a leader or can elect one.
    pub elects: Answer,
    /// Whether the cluster serves reads at the system's default consistency level.
    pub reads: Answer,
    /// Whether the cluster accepts writes. For corosync, this means that it is quorate. For CometBFT, it means that
    /// it commits blocks.
    pub writes: Answer,
}

/// A cluster's availability after failures, ordered from worst to best.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(in crate::survive) enum AvailabilityVerdict {
    #[default]
    Unavailable,
    /// Committed data can be read, but nothing new is committed.
    ReadOnly,
    /// There is a primary, but too few data-bearing members acknowledge its writes.
    NoWriteMajority,
    /// There is a primary, but it rejects writes or blocks them while it waits for replicas.
    WritesBlocked,
    /// There is a partial partition, and the quorum rule does not determine how the system behaves.
    Undetermined,
    /// Only some nodes would reach a quorum as leader, and an election may not choose one of them.
    DependsOnElection,
    /// An existing primary keeps its role, but no new primary can be elected.
    NoSuccessor,
    /// There is a primary, but whether writes are acknowledged depends on which node it is.
    DependsOnPrimary,
    /// Some data centres serve their clients, and some do not.
    DependsOnClientSite,
    /// Only the synchronous standby may be promoted, and it may be one of the failed nodes.
    DependsOnStandby,
    /// Both sides of a partition stay active.
    SplitBrain,
    /// A replica is promoted and accepts writes.
    FailsOver,
    /// Writes are accepted, but the leader's location determines at which sites.
    AvailableNearLeader,
    /// Writes are accepted, but not at every surviving site.
    AvailableOnOneSide,
    Available,
}

impl AvailabilityVerdict {
    pub(crate) const fn capabilities(self, system: System) -> ClusterCapabilities {
        use Answer::{Depends, No, Yes};
        let (elects, reads, writes) = match self {
            Self::Unavailable => (No, No, No),
            Self::ReadOnly | Self::NoWriteMajority | Self::WritesBlocked => (Yes, Yes, No),
            Self::Undetermined
            | Self::DependsOnElection
            | Self::NoSuccessor
            | Self::DependsOnClientSite
            | Self::DependsOnStandby => (Depends, Depends, Depends),
            Self::DependsOnPrimary => (Yes, Yes, Depends),
            Self::SplitBrain
            | Self::FailsOver
            | Self::AvailableNearLeader
            | Self::AvailableOnOneSide
            | Self::Available => (Yes, Yes, Yes),
        };
        ClusterCapabilities {
            elects: if system.elects_leader() { elects } else { Answer::NotApplicable },
            reads,
            writes,
        }
    }

    /// Returns whether the cluster is certain to accept writes.
    pub(crate) fn accepts_writes(self) -> bool {
        self >= Self::SplitBrain
    }

    /// Merges the verdicts that differ only in where writes are accepted.
    pub(crate) fn ignoring_location(self) -> Self {
        if self >= Self::AvailableNearLeader { Self::Available } else { self }
    }

    pub(crate) fn label(self, system: System) -> LocalizedText {
        match self {
            Self::Unavailable if system.service_kind() == ServiceKind::Quorum => words!("loses quorum"),
            Self::Unavailable => words!("stops"),
            Self::ReadOnly => words!("halts"),
            Self::NoWriteMajority => words!("has a primary, but blocks majority writes"),
            Self::WritesBlocked => words!("accepts no writes"),
            Self::DependsOnStandby => words!("depends on the standby"),
            Self::FailsOver => words!("fails over"),
            Self::Undetermined => words!("may stop"),
            Self::DependsOnElection | Self::NoSuccessor | Self::DependsOnPrimary => {
                words!("depends on the leader")
            }
            Self::DependsOnClientSite => words!("depends on the data centre"),
            Self::SplitBrain => words!("stays active on both sides"),
            Self::AvailableNearLeader => words!("accepts writes near the leader"),
            Self::AvailableOnOneSide => words!("stays available on one side"),
            Self::Available if system.service_kind() == ServiceKind::Quorum => words!("keeps quorum"),
            Self::Available if system.service_kind() == ServiceKind::Blocks => words!("keeps committing"),
            Self::Available => words!("keeps writing"),
        }
    }
}

/// Formats a vote count as a clause about the given subject, such as "The remaining cluster".
pub(in crate::survive) type ClauseFormatter = fn(LocalizedText, QuorumCount) -> LocalizedText;

/// The available, total and required amounts of something, such as votes or replicas.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(in crate::survive) struct QuorumCount {
    pub available: u128,
    pub total: u128,
    pub required: u128,
}

impl QuorumCount {
    /// Creates a count that requires more than half of `total`.
    pub(crate) const fn majority(available: u128, total: u128) -> Self {
        Self { available, total, required: total / 2 + 1 }
    }

    pub(crate) const fn is_met(self) -> bool {
        self.available >= self.required
    }

    /// Fills in `{who}`, `{have}`, `{all}` and `{need}`.
    pub(crate) fn fill_template(self, who: LocalizedText, text: Text) -> LocalizedText {
        LocalizedText::with(
            &text,
            &[("who", &who), ("have", &self.available), ("all", &self.total), ("need", &self.required)],
        )
    }

    /// Returns the surplus over the required amount, which is negative if there is a shortfall.
    pub(crate) const fn margin(self) -> i128 {
        self.available as i128 - self.required as i128
    }
}

/// Formats a count as "… has 2 of 3 votes and needs 2".
pub(in crate::survive) fn votes_clause(who: LocalizedText, tally: QuorumCount) -> LocalizedText {
    tally.fill_template(who, text!("{who} has {have} of {all} votes and needs {need}"))
}

/// The result of applying a system's availability rule to a failure. It contains no formatted text, because most
/// results are merged into a table row and never displayed.
#[derive(Clone, Copy)]
pub(in crate::survive) struct RuleEvaluation {
    pub verdict: AvailabilityVerdict,
    pub tally: QuorumCount,
    pub explanation: ClauseFormatter,
    /// The sites that stay available.
    pub available_sites: SiteMask,
    /// The site of the leader or client from whose point of view the tally is counted, if that matters.
    pub viewpoint_site: Option<usize>,
}

impl RuleEvaluation {
    pub(crate) const fn unavailable(tally: QuorumCount, explanation: ClauseFormatter) -> Self {
        Self {
            verdict: AvailabilityVerdict::Unavailable,
            tally,
            explanation,
            available_sites: 0,
            viewpoint_site: None,
        }
    }

    /// Creates a result in which writes are accepted at the sites that are in both `serving` and `live`.
    pub(crate) const fn available_at(
        tally: QuorumCount,
        explanation: ClauseFormatter,
        serving: SiteMask,
        live: SiteMask,
    ) -> Self {
        let verdict = if live & !serving == 0 {
            AvailabilityVerdict::Available
        } else {
            AvailabilityVerdict::AvailableOnOneSide
        };
        Self { verdict, tally, explanation, available_sites: serving & live, viewpoint_site: None }
    }

    /// Creates a result in which a leader at one of the `able` sites would have a quorum, but a leader at site
    /// `from` would only have the votes in `tally`.
    pub(crate) const fn depends_on_election(
        tally: QuorumCount,
        explanation: ClauseFormatter,
        able: SiteMask,
        from: usize,
    ) -> Self {
        Self {
            verdict: AvailabilityVerdict::DependsOnElection,
            tally,
            explanation,
            available_sites: able,
            viewpoint_site: Some(from),
        }
    }

    /// Returns the index of the node that this result assumes to be the leader, or `None` if the leader's location
    /// does not matter.
    pub(crate) fn assumed_leader(&self, cluster: &Cluster, steps: &[FailureStep]) -> Option<usize> {
        let (place, failures) = (
            self.viewpoint_site.filter(|_| cluster.system.elects_leader())?,
            FailureState::from_steps(steps),
        );
        (0..cluster.nodes.len()).find(|index| {
            let node = &cluster.nodes[*index];
            node.site_index() == place
                && node.started
                && node.can_lead()
                && !failures.is_failed(*index, place)
        })
    }

    /// Explains the verdict in words.
    pub(crate) fn explain(&self, cluster: &Cluster, steps: &[FailureStep]) -> LocalizedText {
        if self.tally.total == 0 && !cluster.has_running_voter() {
            return super::rule::describe_no_started_voter();
        }
        let mut losses = steps.iter().flat_map(|step| &step.losses);
        let is_cut = losses.any(|loss| matches!(loss, FailedComponent::Link(..)));
        let sites = iter_sites(self.available_sites).filter_map(|site| cluster.sites.get(site));
        let sites = phrases::join_names(sites);
        let who = match self.viewpoint_site.filter(|place| *place != NO_SITE).map(|site| &cluster.sites[site])
        {
            Some(site) if cluster.system.elects_leader() => words!("A leader in {site}", site),
            Some(site) => words!("A client in {site}", site),
            None if steps.is_empty() => words!("The cluster"),
            None if self.verdict == AvailabilityVerdict::SplitBrain => words!("Each side"),
            None if is_cut && self.verdict != AvailabilityVerdict::Available => words!("The largest side"),
            None if is_cut => words!("The connected part"),
            None => words!("The remaining cluster"),
        };
        let clause = (self.explanation)(who, self.tally);
        let text = match self.verdict {
            AvailabilityVerdict::Undetermined
            | AvailabilityVerdict::SplitBrain
            | AvailabilityVerdict::AvailableOnOneSide
                if cluster.system.has_external_failover() =>
            {
                text!("{clause}.")
            }
            AvailabilityVerdict::Unavailable
            | AvailabilityVerdict::ReadOnly
            | AvailabilityVerdict::WritesBlocked
            | AvailabilityVerdict::DependsOnStandby
            | AvailabilityVerdict::FailsOver
            | AvailabilityVerdict::Available => text!("{clause}."),
            AvailabilityVerdict::NoWriteMajority => {
                text!("{clause}. Writes with w: 1 still succeed, but may be rolled back.")
            }
            AvailabilityVerdict::Undetermined => text!(
                "{clause}. However, its nodes cannot all reach each other, and the quorum rule does not determine which of them remain members."
            ),
            AvailabilityVerdict::DependsOnElection => {
                text!("{clause}. A leader in {sites} would have a quorum, but might not be elected.")
            }
            AvailabilityVerdict::NoSuccessor => text!(
                "{clause} to be elected. An existing primary keeps its role, because it hears from a majority through other members."
            ),
            AvailabilityVerdict::DependsOnPrimary => text!(
                "{clause}, but it remains the primary. A primary in {sites} could complete majority writes."
            ),
            AvailabilityVerdict::DependsOnClientSite => {
                text!("{clause}. Clients in {sites} are still served.")
            }
            AvailabilityVerdict::SplitBrain => {
                text!("{clause}, so only fencing prevents both sides from writing.")
            }
            AvailabilityVerdict::AvailableNearLeader => text!(
                "{clause}. It serves only {sites}, so the leader's location determines which site is unavailable."
            ),
            AvailabilityVerdict::AvailableOnOneSide => {
                text!("{clause}. Writes are accepted only in {sites}.")
            }
        };
        LocalizedText::with(&text, &[("clause", &clause), ("sites", &sites)])
    }
}
