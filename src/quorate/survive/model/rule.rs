//! The interface of a system's quorum or failover rule.

use super::durability::DurabilityFix;
use super::facts::UNSYNCED_WRITES;
use super::failure_state::{FailureState, SiteMask};
use super::finding::{AvailabilityVerdict, ClauseFormatter, QuorumCount, RuleEvaluation};
use super::{Cluster, FailedComponent, FailureStep, Member};
use crate::scenario::{LocalizedText, words};
use serde_json::Value;

/// A system's quorum or failover rule, instantiated for one cluster.
pub(in crate::survive) trait AvailabilityRule {
    /// Computes the cluster's availability after `steps`. Each step happens once the cluster has stabilised after
    /// the previous one.
    fn evaluate(&self, steps: &[FailureStep]) -> RuleEvaluation;

    /// Returns worst-case orders in which nodes can fail. At least one order starts with a smallest set of nodes
    /// whose simultaneous failure stops writes.
    fn worst_failure_orders(&self) -> Vec<Vec<usize>>;

    /// Describes the rule in one sentence.
    fn describe(&self) -> LocalizedText;

    /// Returns notes for the operator, which are shown with the failure table.
    fn notes(&self, cluster: &Cluster) -> Vec<LocalizedText>;

    /// Returns warnings about settings that weaken a guarantee. Unlike notes, they accompany every result.
    fn warnings(&self, cluster: &Cluster) -> Vec<LocalizedText> {
        let unsynced =
            cluster.unresolved_assumptions().into_iter().filter(|own| own.kind.id == UNSYNCED_WRITES.id);
        let warning =
            |name| words!("Because of `{name}`, a power failure can lose acknowledged writes.", name);
        unsynced.map(|own| warning(own.subject)).collect()
    }

    /// Returns the only nodes that store an acknowledged write that the last step can lose, or `None` if no write
    /// can be lost. The first node is the one that acknowledged it.
    fn lost_write_holders(&self, _steps: &[FailureStep]) -> Option<Vec<usize>> {
        None
    }

    /// Describes how much data can be lost when there are [`AvailabilityRule::lost_write_holders`], if the settings
    /// limit that.
    fn describe_loss_window(&self, _steps: &[FailureStep]) -> Option<LocalizedText> {
        None
    }

    /// Returns the settings that protect acknowledged writes, if writes can be lost.
    fn durability_fix(&self) -> Option<DurabilityFix> {
        None
    }

    /// Returns the assumptions that the rule always makes, in addition to [`Cluster::assumptions`].
    fn assumptions(&self, _cluster: &Cluster) -> Vec<LocalizedText> {
        Vec::new()
    }

    /// Returns the text that precedes the explanation of a result. It may be empty.
    fn explanation_prefix(&self, _cluster: &Cluster, _steps: &[FailureStep]) -> LocalizedText {
        LocalizedText::default()
    }

    /// Whether a replica may have been promoted during these steps.
    fn has_failed_over(&self, _steps: &[FailureStep]) -> bool {
        false
    }

    /// Returns whether any node that stores data survives the steps.
    fn has_surviving_copy(&self, cluster: &Cluster, steps: &[FailureStep]) -> bool {
        let (failures, mut nodes) = (FailureState::from_steps(steps), cluster.nodes.iter().enumerate());
        nodes.any(|(index, node)| {
            node.started && !node.arbiter && !failures.is_failed(index, node.site_index())
        })
    }

    /// Option values that may improve availability. Each is recommended only if the recomputed table is better.
    fn candidate_option_values(&self) -> Vec<(&'static str, Value)> {
        Vec::new()
    }

    /// Returns the durability verdict for a case in which no write can be lost.
    fn no_data_loss_label(&self) -> LocalizedText {
        words!("loses no writes")
    }

    /// Describes the risk of data loss when the cluster cannot continue without an operator.
    fn describe_forced_recovery_risk(&self) -> LocalizedText {
        forced_recovery_label()
    }

    /// Returns a system-specific caveat about durability for a failure table in which no row loses a write, or
    /// `None` if the default summary is accurate.
    fn durability_caveat(&self) -> Option<LocalizedText> {
        None
    }

    /// Returns whether the latest primary is known, is still running and can reach every running replica.
    fn keeps_primary(&self, _steps: &[FailureStep]) -> bool {
        false
    }

    /// Returns the failure that cuts all of the primary's links, if the primary is known.
    fn failure_isolating_primary(&self) -> Option<FailedComponent> {
        None
    }

    /// Returns whether the result depends on the order of the failures.
    fn depends_on_failure_order(&self) -> bool {
        false
    }

    /// Returns whether the rule can treat identically configured nodes differently, for example because of their IDs.
    fn depends_on_node_identity(&self) -> bool {
        false
    }

    /// Returns whether both sides of a partition can have a quorum.
    fn relies_on_fencing(&self) -> bool {
        false
    }
}

/// Returns the sentence shown instead of the quorum rule and its vote counts when only started nodes vote and none
/// has started.
pub(in crate::survive) fn describe_no_started_voter() -> LocalizedText {
    words!("No voter has started yet, so there is no quorum.")
}

/// Evaluates a failure for a system whose leader must reach a quorum directly.
///
/// The leader may be at any of the sites in `candidates`, and `tally` counts its votes at the sites that it can
/// reach. The clients are at the sites in `live`.
pub(in crate::survive) fn evaluate_leader_quorum(
    failures: &FailureState,
    candidates: SiteMask,
    live: SiteMask,
    clause: ClauseFormatter,
    tally: impl Fn(SiteMask) -> QuorumCount,
) -> RuleEvaluation {
    let mut best = tally(0);
    let mut worst: Option<RuleEvaluation> = None;
    let mut differ = false;
    for place in failures.representative_sites(candidates) {
        let reach = failures.directly_reachable(place);
        let own = tally(reach);
        if !own.is_met() {
            best = if own.available > best.available { own } else { best };
            continue;
        }
        let finding = RuleEvaluation {
            viewpoint_site: Some(place),
            ..RuleEvaluation::available_at(own, clause, reach, live)
        };
        differ |= worst.is_some_and(|worst| worst.available_sites != finding.available_sites);
        let size = |finding: &RuleEvaluation| (finding.available_sites.count_ones(), finding.tally.available);
        worst = worst.filter(|worst| size(worst) <= size(&finding)).or(Some(finding));
    }
    match worst {
        Some(worst) if differ => {
            RuleEvaluation { verdict: AvailabilityVerdict::AvailableNearLeader, ..worst }
        }
        Some(worst) => RuleEvaluation { viewpoint_site: None, ..worst },
        None => RuleEvaluation::unavailable(best, clause),
    }
}

impl Member {
    /// Returns whether the node is eligible to become leader, in a system that has leaders.
    pub(in crate::survive) fn can_lead(&self) -> bool {
        self.effective_votes() > 0 && !self.arbiter && self.priority > 0.0
    }
}

pub(in crate::survive) fn forced_recovery_label() -> LocalizedText {
    words!("forced recovery can lose writes")
}
