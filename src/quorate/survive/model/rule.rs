//! The interface of a system's quorum or failover rule.

use super::damage::{Damage, Places};
use super::durability::Remedy;
use super::facts::UNSYNCED;
use super::finding::{Clause, Finding, Tally, Verdict};
use super::{Cluster, Loss, Member, Step};
use crate::scenario::{Words, words};
use serde_json::Value;

/// A system's quorum or failover rule, instantiated for one cluster.
pub(in crate::survive) trait Rule {
    /// Computes the cluster's availability after `steps`. Each step happens once the cluster has stabilised after
    /// the previous one.
    fn judge(&self, steps: &[Step]) -> Finding;

    /// Returns worst-case orders in which nodes can fail. At least one order starts with a smallest set of nodes
    /// whose simultaneous failure stops writes.
    fn worst_orders(&self) -> Vec<Vec<usize>>;

    /// Describes the rule in one sentence.
    fn sentence(&self) -> Words;

    /// Returns notes for the operator, which are shown with the failure table.
    fn notes(&self, cluster: &Cluster) -> Vec<Words>;

    /// Returns warnings about settings that weaken a guarantee. Unlike notes, they accompany every result.
    fn warnings(&self, cluster: &Cluster) -> Vec<Words> {
        let unsynced = cluster.open_assumptions().into_iter().filter(|own| own.fact.id == UNSYNCED.id);
        let warning =
            |name| words!("Because of `{name}`, a power failure can lose acknowledged writes.", name);
        unsynced.map(|own| warning(own.subject)).collect()
    }

    /// Returns the only nodes that store an acknowledged write that the last step can lose, or `None` if no write
    /// can be lost. The first node is the one that acknowledged it.
    fn sole_holders(&self, _steps: &[Step]) -> Option<Vec<usize>> {
        None
    }

    /// Describes how much data can be lost when there are [`AvailabilityRule::lost_write_holders`], if the settings
    /// limit that.
    fn window(&self, _steps: &[Step]) -> Option<Words> {
        None
    }

    /// Returns the settings that protect acknowledged writes, if writes can be lost.
    fn remedy(&self) -> Option<Remedy> {
        None
    }

    /// Returns the assumptions that the rule always makes, in addition to [`Cluster::assumptions`].
    fn assumptions(&self, _cluster: &Cluster) -> Vec<Words> {
        Vec::new()
    }

    /// Returns the text that precedes the explanation of a result. It may be empty.
    fn context(&self, _cluster: &Cluster, _steps: &[Step]) -> Words {
        Words::default()
    }

    /// Whether a replica may have been promoted during these steps.
    fn has_failed_over(&self, _steps: &[Step]) -> bool {
        false
    }

    /// Returns whether any node that stores data survives the steps.
    fn has_copy(&self, cluster: &Cluster, steps: &[Step]) -> bool {
        let (damage, mut nodes) = (Damage::of(steps), cluster.nodes.iter().enumerate());
        nodes.any(|(index, node)| node.started && !node.arbiter && !damage.has(index, node.place()))
    }

    /// Option values that may improve availability. Each is recommended only if the recomputed table is better.
    fn tunings(&self) -> Vec<(&'static str, Value)> {
        Vec::new()
    }

    /// Returns the durability verdict for a case in which no write can be lost.
    fn data_kept(&self) -> Words {
        words!("loses no writes")
    }

    /// Describes the risk of data loss when the cluster cannot continue without an operator.
    fn data_at_risk(&self) -> Words {
        loses_if_forced()
    }

    /// Returns a system-specific caveat about durability for a failure table in which no row loses a write, or
    /// `None` if the default summary is accurate.
    fn data_caveat(&self) -> Option<Words> {
        None
    }

    /// Returns whether the latest primary is known, is still running and can reach every running replica.
    fn keeps_primary(&self, _steps: &[Step]) -> bool {
        false
    }

    /// Returns the failure that cuts all of the primary's links, if the primary is known.
    fn isolation(&self) -> Option<Loss> {
        None
    }

    /// Returns whether the result depends on the order of the failures.
    fn has_memory(&self) -> bool {
        false
    }

    /// Returns whether the rule can treat identically configured nodes differently, for example because of their IDs.
    fn tells_nodes_apart(&self) -> bool {
        false
    }

    /// Returns whether both sides of a partition can have a quorum.
    fn rests_on_fencing(&self) -> bool {
        false
    }
}

/// Returns the sentence shown instead of the quorum rule and its vote counts when only started nodes vote and none
/// has started.
pub(in crate::survive) fn no_voter() -> Words {
    words!("No voter has started yet, so there is no quorum.")
}

/// Evaluates a failure for a system whose leader must reach a quorum directly.
///
/// The leader may be at any of the sites in `candidates`, and `tally` counts its votes at the sites that it can
/// reach. The clients are at the sites in `live`.
pub(in crate::survive) fn led(
    damage: &Damage,
    candidates: Places,
    live: Places,
    clause: Clause,
    tally: impl Fn(Places) -> Tally,
) -> Finding {
    let mut best = tally(0);
    let mut worst: Option<Finding> = None;
    let mut differ = false;
    for place in damage.viewpoints(candidates) {
        let reach = damage.reach(place);
        let own = tally(reach);
        if !own.is_met() {
            best = if own.have > best.have { own } else { best };
            continue;
        }
        let finding = Finding { from: Some(place), ..Finding::goes_on(own, clause, reach, live) };
        differ |= worst.is_some_and(|worst| worst.serving != finding.serving);
        let size = |finding: &Finding| (finding.serving.count_ones(), finding.tally.have);
        worst = worst.filter(|worst| size(worst) <= size(&finding)).or(Some(finding));
    }
    match worst {
        Some(worst) if differ => Finding { verdict: Verdict::NearLeader, ..worst },
        Some(worst) => Finding { from: None, ..worst },
        None => Finding::stops(best, clause),
    }
}

impl Member {
    /// Returns whether the node is eligible to become leader, in a system that has leaders.
    pub(in crate::survive) fn can_lead(&self) -> bool {
        self.weight() > 0 && !self.arbiter && self.priority > 0.0
    }
}

pub(in crate::survive) fn loses_if_forced() -> Words {
    words!("forced recovery can lose writes")
}
