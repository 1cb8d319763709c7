//! Combines a system's rule with the cluster's assumptions.
//!
//! The rule gives the result if all assumptions hold. The same failures are then evaluated for the other clusters
//! that the input could describe. If the results differ, the answer depends on the facts that distinguish those
//! clusters.

use super::durability::{DataLossRisk, Durability};
use super::facts::{ActiveAssumption, AffectedResults, AssumptionMask};
use super::finding::{AvailabilityVerdict, RuleEvaluation};
use super::rule::AvailabilityRule;
use super::{Answer, Cluster, ClusterCapabilities, FailureStep, phrases};
use crate::scenario::{InputError, LocalizedText, words};

/// Limits how many alternative clusters are built by combining false assumptions. Beyond this number, each further
/// assumption is only varied on its own.
const COMBINED_ALTERNATIVES_MAX: usize = 96;

/// An assumption on which the results are based.
#[derive(Clone, Debug, PartialEq)]
pub struct Assumption {
    /// The entry in [`Cluster::assumptions`], or `None` if the assumption follows from the nodes and options.
    pub id: Option<String>,
    /// A sentence that states the assumption.
    pub text: LocalizedText,
}

/// A cluster that the imported input could also describe, if some of the import's assumptions are false.
pub(super) struct AlternativeCluster {
    false_assumptions: AssumptionMask,
    pub cluster: Cluster,
    pub rule: Box<dyn AvailabilityRule>,
}

/// A cluster's availability after one sequence of failures, with an explanation and the assumptions that it depends on.
pub(in crate::survive) struct FailureAssessment {
    /// The result of the system's availability rule, if all assumptions about the cluster hold.
    pub rule_evaluation: RuleEvaluation,
    pub outcome: ClusterCapabilities,
    pub verdict: LocalizedText,
    /// The verdict if all assumptions hold, with an asterisk if it depends on them.
    pub likely_verdict: LocalizedText,
    pub explanation: LocalizedText,
    /// The assumptions on which the outcome or the loss of data depends.
    pub decisive_assumptions: AssumptionMask,
}

pub(in crate::survive) struct ClusterAnalysis<'a> {
    pub cluster: &'a Cluster,
    /// The system's availability rule for this cluster, if all assumptions about the cluster hold.
    pub rule: Box<dyn AvailabilityRule>,
    open_assumptions: Vec<ActiveAssumption<'a>>,
    /// The other clusters that the input could describe. Each comes after those whose false assumptions are a
    /// subset of its own.
    alternatives: Vec<AlternativeCluster>,
    /// The availability rule for the case that members marked as down are running but stale. Such members can
    /// enable failovers that lose writes.
    rule_if_down_nodes_run: Option<Box<dyn AvailabilityRule>>,
}

impl<'a> ClusterAnalysis<'a> {
    pub(crate) fn from_cluster(cluster: &'a Cluster) -> Result<Self, InputError> {
        let (rule, open_assumptions) = (cluster.validate_and_build_rule()?, cluster.unresolved_assumptions());
        let mut alternatives: Vec<AlternativeCluster> = Vec::new();
        for (index, own) in open_assumptions.iter().enumerate() {
            let mut added = Vec::new();
            let earlier = alternatives.iter().map(|other| (other.false_assumptions, &other.cluster));
            for (differs, base) in std::iter::once((0, cluster)).chain(earlier) {
                if differs != 0 && alternatives.len() + added.len() > COMBINED_ALTERNATIVES_MAX {
                    break;
                }
                for cluster in (own.kind.alternative_clusters)(base, own.subject) {
                    let Ok(rule) = cluster.validate_and_build_rule() else { continue };
                    added.push(AlternativeCluster { false_assumptions: differs | 1 << index, cluster, rule });
                }
            }
            alternatives.append(&mut added);
        }
        // The cluster is presumed to work before the failures, unless the input shows otherwise.
        if rule.evaluate(&[]).verdict.accepts_writes() {
            alternatives.retain(|other| other.rule.evaluate(&[]).verdict.accepts_writes());
        }
        Ok(Self {
            cluster,
            rule,
            open_assumptions,
            alternatives,
            rule_if_down_nodes_run: cluster.rule_if_down_nodes_run(),
        })
    }

    pub(crate) fn assumptions(&self) -> Vec<Assumption> {
        let listed = self.open_assumptions.iter().map(|own| Assumption {
            id: self.cluster.assumptions.iter().find(|id| *id == own.id).cloned(),
            text: own.describe(),
        });
        let implied = self.rule.assumptions(self.cluster);
        listed.chain(implied.into_iter().map(|text| Assumption { id: None, text })).collect()
    }

    /// The assumptions, followed by remarks on the system.
    pub(crate) fn notes(&self) -> Vec<LocalizedText> {
        let cluster = self.cluster;
        let mut notes: Vec<LocalizedText> = self.assumptions().into_iter().map(|own| own.text).collect();
        notes.extend(self.rule.notes(cluster));
        let uncounted = cluster.nodes.iter().filter(|node| !cluster.system.counts_towards_quorum(node));
        let uncounted: Vec<LocalizedText> = uncounted.map(|node| phrases::untranslated(&node.name)).collect();
        if !uncounted.is_empty() {
            notes.push(words!(
                "{system} counts a new node only after it has joined, so the quorum does not include {names}.",
                system = cluster.system.name(),
                names = phrases::join_with_and(uncounted)
            ));
        }
        notes
    }

    /// Returns the warnings that are shown with every result, even if they do not affect it.
    pub(crate) fn warnings(&self) -> Vec<LocalizedText> {
        self.rule.warnings(self.cluster)
    }

    /// Returns the assumptions that could change a result: those whose affected results satisfy `applies`, and
    /// those that are false in an alternative cluster for which `disagrees` returns true.
    pub(super) fn find_decisive_assumptions(
        &self,
        applies: &dyn Fn(AffectedResults) -> bool,
        disagrees: &dyn Fn(&AlternativeCluster) -> bool,
    ) -> AssumptionMask {
        let scoped =
            self.open_assumptions.iter().enumerate().filter(|(_, own)| applies(own.kind.affected_results));
        let mut doubts = scoped.fold(0, |all, (index, _)| all | 1 << index);
        for other in &self.alternatives {
            if other.false_assumptions & doubts == 0 && disagrees(other) {
                doubts |= other.false_assumptions;
            }
        }
        doubts
    }

    /// The assumptions that could change whether writes are accepted, given the rule's verdict on these steps.
    pub(crate) fn availability_assumptions(
        &self,
        steps: &[FailureStep],
        verdict: AvailabilityVerdict,
    ) -> AssumptionMask {
        let writes = |verdict: AvailabilityVerdict| verdict.capabilities(self.cluster.system).writes;
        let applies = |scope| match scope {
            _ if !verdict.accepts_writes() || steps.is_empty() => false,
            AffectedResults::Nothing | AffectedResults::Durability | AffectedResults::FailoverDurability => {
                false
            }
            AffectedResults::Failovers => self.rule.has_failed_over(steps),
            AffectedResults::AvailabilityIf(test) => test(self.cluster, steps),
            AffectedResults::Survival | AffectedResults::Everything => true,
        };
        self.find_decisive_assumptions(&applies, &|other| {
            writes(other.rule.evaluate(steps).verdict) != writes(verdict)
        })
    }

    /// Whether some assumption could affect writes after failures that the table does not list.
    pub(crate) fn has_availability_assumptions(&self) -> bool {
        self.find_decisive_assumptions(
            &|scope| {
                !matches!(
                    scope,
                    AffectedResults::Nothing
                        | AffectedResults::Durability
                        | AffectedResults::FailoverDurability
                )
            },
            &|_| true,
        ) != 0
    }

    /// Returns the assumptions that must hold for the last step to lose no acknowledged write.
    pub(crate) fn durability_assumptions(&self, steps: &[FailureStep]) -> AssumptionMask {
        let is_safe = |cluster: &Cluster, rule: &dyn AvailabilityRule| {
            DataLossRisk::assess(cluster, rule, steps) == DataLossRisk::Safe
        };
        if self.open_assumptions.is_empty() || steps.is_empty() || !is_safe(self.cluster, self.rule.as_ref())
        {
            return 0;
        }
        let applies = |scope| match scope {
            AffectedResults::Nothing | AffectedResults::Failovers | AffectedResults::AvailabilityIf(_) => {
                false
            }
            AffectedResults::FailoverDurability => self.rule.has_failed_over(steps),
            AffectedResults::Durability | AffectedResults::Survival | AffectedResults::Everything => true,
        };
        self.find_decisive_assumptions(&applies, &|other| !is_safe(&other.cluster, other.rule.as_ref()))
    }

    fn assumptions_in(&self, doubts: AssumptionMask) -> impl Iterator<Item = &ActiveAssumption<'a>> {
        self.open_assumptions
            .iter()
            .enumerate()
            .filter(move |(index, _)| doubts >> index & 1 == 1)
            .map(|(_, own)| own)
    }

    /// Lists the names of the given assumptions as text.
    pub(crate) fn assumption_names(&self, doubts: AssumptionMask) -> LocalizedText {
        phrases::join_with_and(self.assumptions_in(doubts).map(|own| (own.kind.name)(own.subject)).collect())
    }

    pub(crate) fn assumption_ids(&self, doubts: AssumptionMask) -> Vec<String> {
        self.assumptions_in(doubts).map(|own| own.id.into()).collect()
    }

    /// Returns the footnote for verdicts that depend on the given assumptions. It names the command whose output
    /// resolves most of them.
    pub(crate) fn assumption_footnote(&self, doubts: AssumptionMask) -> Option<LocalizedText> {
        let settled = |command: &str| {
            self.assumptions_in(doubts)
                .filter(|own| !command.is_empty() && own.kind.resolving_command == command)
                .count()
        };
        let best = self
            .assumptions_in(doubts)
            .min_by_key(|own| std::cmp::Reverse(settled(own.kind.resolving_command)))?;
        let command = best.kind.resolving_command;
        let step = match settled(command) {
            0 => best.describe(),
            count if count == self.assumptions_in(doubts).count() => {
                words!("To settle this, add the output of `{command}`.", command)
            }
            _ => words!("To narrow this down, add the output of `{command}`.", command),
        };
        let facts = self.assumption_names(doubts);
        Some(phrases::join_sentences(
            words!("* Likely, unless an assumption is wrong about {facts}.", facts),
            step,
        ))
    }

    pub(crate) fn assess(&self, steps: &[FailureStep]) -> FailureAssessment {
        let (rule_evaluation, system) = (self.rule.evaluate(steps), self.cluster.system);
        let revived = self.durability_rule(steps).evaluate(steps);
        let splits =
            rule_evaluation.verdict.accepts_writes() && revived.verdict == AvailabilityVerdict::SplitBrain;
        let rule_evaluation = if splits { revived } else { rule_evaluation };
        let doubts = self.availability_assumptions(steps, rule_evaluation.verdict);
        let (mut outcome, mut verdict) =
            (rule_evaluation.verdict.capabilities(system), rule_evaluation.verdict.label(system));
        let mut likely_verdict = verdict.clone();
        let explanation = phrases::join_sentences(
            self.rule.explanation_prefix(self.cluster, steps),
            rule_evaluation.explain(self.cluster, steps),
        );
        if doubts != 0 {
            outcome = AvailabilityVerdict::Undetermined.capabilities(system);
            likely_verdict = with_asterisk(&verdict);
            verdict = words!("depends on {facts}", facts = self.assumption_names(doubts));
        }
        FailureAssessment {
            rule_evaluation,
            outcome,
            verdict,
            likely_verdict,
            explanation,
            decisive_assumptions: doubts | self.durability_assumptions(steps),
        }
    }

    /// Returns the rule that determines how the last failure step affects acknowledged writes.
    pub(crate) fn durability_rule(&self, steps: &[FailureStep]) -> &dyn AvailabilityRule {
        self.rule_if_down_nodes_run
            .as_ref()
            .filter(|own| own.lost_write_holders(steps).is_some())
            .unwrap_or(&self.rule)
            .as_ref()
    }

    /// Returns the durability of acknowledged writes at the start and after each failure step. A lost write remains
    /// lost in all later steps.
    pub(crate) fn durability_after_each(&self, steps: &[FailureStep]) -> Vec<Durability> {
        let (mut all, mut doubts) = (Vec::<Durability>::new(), 0);
        for steps in (0..=steps.len()).map(|count| &steps[..count]) {
            let mut own = Durability::from_last_step(self.cluster, self.durability_rule(steps), steps);
            if own.loses_writes == Answer::Yes && self.rule.lost_write_holders(steps).is_none() {
                let cause = words!("A member that counts as down may still take part in a failover.");
                own.explanation = phrases::join_sentences(cause, own.explanation);
            }
            doubts |= self.durability_assumptions(steps);
            if own.loses_writes == Answer::No && doubts != 0 {
                own.loses_writes = Answer::Depends;
                own.likely_verdict = with_asterisk(&own.verdict);
                own.verdict = words!("data loss depends on {facts}", facts = self.assumption_names(doubts));
            }
            all.push(all.last().filter(|last| last.loses_writes == Answer::Yes).cloned().unwrap_or(own));
        }
        all
    }

    pub(crate) fn durability(&self, steps: &[FailureStep]) -> Durability {
        self.durability_after_each(steps).swap_remove(steps.len())
    }
}

/// Appends an asterisk, which refers to [`ClusterAnalysis::assumption_footnote`].
fn with_asterisk(verdict: &LocalizedText) -> LocalizedText {
    LocalizedText::each(|lang| format!("{}*", verdict.get(lang)))
}

impl Cluster {
    pub(super) fn rule_if_down_nodes_run(&self) -> Option<Box<dyn AvailabilityRule>> {
        // Without partitions, the first running server is the primary, which must stay the same.
        let primary = self.nodes.iter().position(|node| node.started && !node.arbiter)?;
        let can_return = |at: usize| at > primary || self.nodes[at].arbiter || !self.partitions.is_empty();
        let down = Vec::from_iter(
            (0..self.nodes.len()).filter(|&at| self.nodes[at].is_down_after_joining && can_return(at)),
        );
        let applies = self.system.has_external_failover() && !down.is_empty();
        applies.then(|| self.with_modified_nodes(&down, |node| node.started = true))?.build_rule().ok()
    }
}
