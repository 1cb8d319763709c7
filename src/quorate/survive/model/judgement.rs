//! Decides whether a cluster survives a sequence of failures.

use super::analysis::ClusterAnalysis;
use super::facts::{AffectedResults, AssumptionMask};
use super::rule::AvailabilityRule;
use super::{Answer, Cluster, FailureStep};
use crate::verdict::Judgement;

impl Cluster {
    /// Passes if the cluster is certain to accept writes after these steps, and to lose no acknowledged write. Fails if
    /// it stops or can lose one. There is no verdict if that depends on something that the input does not show.
    #[must_use]
    pub fn judge(&self, steps: &[FailureStep]) -> Judgement {
        ClusterAnalysis::from_cluster(self).map_or(Judgement::NoVerdict, |analysis| analysis.judge(steps).0)
    }

    /// Whether the cluster stops or can lose an acknowledged write, if its assumptions hold.
    fn fails(&self, rule: &dyn AvailabilityRule, steps: &[FailureStep]) -> bool {
        let loses = |rule: &dyn AvailabilityRule| {
            (1..=steps.len()).any(|count| rule.lost_write_holders(&steps[..count]).is_some())
        };
        rule.evaluate(steps).verdict.capabilities(self.system).writes == Answer::No
            || loses(rule)
            || self.rule_if_down_nodes_run().is_some_and(|rule| loses(rule.as_ref()))
    }
}

impl ClusterAnalysis<'_> {
    /// Returns the result of [`Cluster::judge`], and the assumptions that prevent a verdict.
    pub(crate) fn judge(&self, steps: &[FailureStep]) -> (Judgement, AssumptionMask) {
        if self.cluster.fails(self.rule.as_ref(), steps) {
            let applies = |scope| matches!(scope, AffectedResults::Everything);
            let doubts = self.find_decisive_assumptions(&applies, &|other| {
                !other.cluster.fails(other.rule.as_ref(), steps)
            });
            return (if doubts == 0 { Judgement::Failed } else { Judgement::NoVerdict }, doubts);
        }
        let result = self.assess(steps);
        let doubts = (1..steps.len()).fold(result.decisive_assumptions, |all, count| {
            all | self.durability_assumptions(&steps[..count])
        });
        let is_certain = result.outcome.writes == Answer::Yes
            && self.durability_after_each(steps).iter().all(|own| own.loses_writes != Answer::Depends);
        (if is_certain { Judgement::Passed } else { Judgement::NoVerdict }, doubts)
    }
}
