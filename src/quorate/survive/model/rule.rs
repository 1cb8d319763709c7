//! The interface of a system's quorum or failover rule.

use super::damage::{Damage, Places};
use super::durability::Remedy;
use super::facts::UNSYNCED;
use super::finding::{Clause, Finding, Tally, Verdict};
use super::{Cluster, Loss, Member, Step};
use crate::scenario::{Words, words};
use serde_json::Value;

/// A system's rule, with the numbers of one cluster.
pub(in crate::survive) trait Rule {
    /// What holds after these steps, each taken when the cluster has settled.
    fn judge(&self, steps: &[Step]) -> Finding;

    /// Orders in which to lose nodes. One of them begins with a smallest set whose loss at once stops writes.
    fn worst_orders(&self) -> Vec<Vec<usize>>;

    /// The rule in one sentence.
    fn sentence(&self) -> Words;

    /// What an operator should know beside the table.
    fn notes(&self, cluster: &Cluster) -> Vec<Words>;

    /// Settings that weaken a guarantee. Unlike the notes, these accompany every answer.
    fn warnings(&self, cluster: &Cluster) -> Vec<Words> {
        let unsynced = cluster.open_assumptions().into_iter().filter(|own| own.fact.id == UNSYNCED.id);
        let warning =
            |name| words!("Because of `{name}`, a power failure can lose acknowledged writes.", name);
        unsynced.map(|own| warning(own.subject)).collect()
    }

    /// The nodes that may alone have an acknowledged write without which the cluster goes on after the last step. The
    /// first has acknowledged it. `None` if there is no such write.
    fn sole_holders(&self, _steps: &[Step]) -> Option<Vec<usize>> {
        None
    }

    /// How much is lost where there are [`Rule::sole_holders`], if settings bound it.
    fn window(&self, _steps: &[Step]) -> Option<Words> {
        None
    }

    /// The settings that help, if writes can be lost.
    fn remedy(&self) -> Option<Remedy> {
        None
    }

    /// What every result assumes, apart from [`Cluster::assumptions`].
    fn assumptions(&self, _cluster: &Cluster) -> Vec<Words> {
        Vec::new()
    }

    /// Sentences that precede the reason for a result. May be empty.
    fn context(&self, _cluster: &Cluster, _steps: &[Step]) -> Words {
        Words::default()
    }

    /// Whether a replica may have been promoted during these steps.
    fn has_failed_over(&self, _steps: &[Step]) -> bool {
        false
    }

    /// Whether a copy of the data is left.
    fn has_copy(&self, cluster: &Cluster, steps: &[Step]) -> bool {
        let (damage, mut nodes) = (Damage::of(steps), cluster.nodes.iter().enumerate());
        nodes.any(|(index, node)| node.started && !node.arbiter && !damage.has(index, node.place()))
    }

    /// Option values that may improve availability. Each is recommended only if the recomputed table is better.
    fn tunings(&self) -> Vec<(&'static str, Value)> {
        Vec::new()
    }

    /// The verdict on data when no write can be lost.
    fn data_kept(&self) -> Words {
        words!("loses no writes")
    }

    /// The verdict on data when the cluster cannot continue without an operator.
    fn data_at_risk(&self) -> Words {
        loses_if_forced()
    }

    /// The summary of a table in which no row loses a write, if it needs a system-specific qualification.
    fn data_caveat(&self) -> Option<Words> {
        None
    }

    /// Whether the last primary is known, still runs, and reaches every replica that runs.
    fn keeps_primary(&self, _steps: &[Step]) -> bool {
        false
    }

    /// The loss of the primary's links, if the primary is known.
    fn isolation(&self) -> Option<Loss> {
        None
    }

    /// Whether the answer depends on the order of the losses.
    fn has_memory(&self) -> bool {
        false
    }

    /// Whether nodes with the same fields can differ, as by their ids.
    fn tells_nodes_apart(&self) -> bool {
        false
    }

    /// Whether both sides of a split can have a quorum.
    fn rests_on_fencing(&self) -> bool {
        false
    }
}

/// The sentence in place of the rule and of its numbers, where only started nodes vote and there is none.
pub(in crate::survive) fn no_voter() -> Words {
    words!("No voter has started yet, so there is no quorum.")
}

/// The finding for a system whose leader must itself reach a quorum.
///
/// A leader may be at any of the places `candidates`, and `tally` counts what it has at the places that it reaches.
/// The clients are at the places `live`.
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
    /// Whether it may become the leader, in a system that has one.
    pub(in crate::survive) fn can_lead(&self) -> bool {
        self.weight() > 0 && !self.arbiter && self.priority > 0.0
    }
}

pub(in crate::survive) fn loses_if_forced() -> Words {
    words!("forced recovery can lose writes")
}
