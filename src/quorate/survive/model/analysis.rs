//! Combines a system's rule with the cluster's assumptions.
//!
//! The rule gives the result if all assumptions hold. The same failures are then evaluated for the other clusters
//! that the input could describe. If the results differ, the answer depends on the facts that distinguish those
//! clusters.

use super::durability::{Durability, Risk};
use super::facts::{Assumed, Doubts, Scope};
use super::finding::{Finding, Verdict};
use super::rule::Rule;
use super::{Answer, Cluster, Outcome, Step, phrases};
use crate::scenario::{Refusal, Words, words};

/// Limits how many alternative clusters are built by combining false assumptions. Beyond this number, each further
/// assumption is only varied on its own.
const COMBINED_MAX: usize = 96;

/// An assumption on which the results are based.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct Assumption {
    /// The entry in [`Cluster::assumptions`], or `None` if the assumption follows from the nodes and options.
    pub id: Option<String>,
    /// A sentence that states the assumption.
    pub text: Words,
}

/// A cluster that the imported input could also describe, if some of the import's assumptions are false.
struct Alternative {
    /// The assumptions that are false for this cluster.
    differs: Doubts,
    cluster: Cluster,
    rule: Box<dyn Rule>,
}

/// A cluster's availability after one sequence of failures, with an explanation and the assumptions that it depends on.
pub(in crate::survive) struct Assessment {
    /// The result of the system's availability rule, if all assumptions about the cluster hold.
    pub finding: Finding,
    pub outcome: Outcome,
    pub verdict: Words,
    /// The verdict if all assumptions hold, with an asterisk if it depends on them.
    pub likely: Words,
    pub why: Words,
    /// The assumptions on which the outcome or the loss of data depends.
    pub doubts: Doubts,
}

pub(in crate::survive) struct Analysis<'a> {
    pub cluster: &'a Cluster,
    /// The system's availability rule for this cluster, if all assumptions about the cluster hold.
    pub rule: Box<dyn Rule>,
    assumed: Vec<Assumed<'a>>,
    /// The other clusters that the input could describe. Each comes after those whose false assumptions are a
    /// subset of its own.
    alternatives: Vec<Alternative>,
    /// The availability rule for the case that members marked as down are running but stale. Such members can
    /// enable failovers that lose writes.
    revived: Option<Box<dyn Rule>>,
}

impl<'a> Analysis<'a> {
    pub fn of(cluster: &'a Cluster) -> Result<Self, Refusal> {
        let (rule, assumed) = (cluster.checked_rule()?, cluster.open_assumptions());
        let mut alternatives: Vec<Alternative> = Vec::new();
        for (index, own) in assumed.iter().enumerate() {
            let mut added = Vec::new();
            let earlier = alternatives.iter().map(|other| (other.differs, &other.cluster));
            for (differs, base) in std::iter::once((0, cluster)).chain(earlier) {
                if differs != 0 && alternatives.len() + added.len() > COMBINED_MAX {
                    break;
                }
                for cluster in (own.fact.alternatives)(base, own.subject) {
                    let Ok(rule) = cluster.checked_rule() else { continue };
                    added.push(Alternative { differs: differs | 1 << index, cluster, rule });
                }
            }
            alternatives.append(&mut added);
        }
        // The cluster is presumed to work before the failures, unless the input shows otherwise.
        if rule.judge(&[]).verdict.writes() {
            alternatives.retain(|other| other.rule.judge(&[]).verdict.writes());
        }
        Ok(Self { cluster, rule, assumed, alternatives, revived: cluster.revived_rule() })
    }

    pub fn assumptions(&self) -> Vec<Assumption> {
        let listed = self.assumed.iter().map(|own| Assumption { id: Some(own.id.into()), text: own.text() });
        let (mut implied, unplaced) = (self.rule.assumptions(self.cluster), self.cluster.at(None).count());
        if (1..self.cluster.nodes.len()).contains(&unplaced) {
            implied
                .push(words!("Nodes without a site are assumed to be unaffected by site and link failures."));
        }
        listed.chain(implied.into_iter().map(|text| Assumption { id: None, text })).collect()
    }

    /// The assumptions, followed by remarks on the system.
    pub fn notes(&self) -> Vec<Words> {
        let cluster = self.cluster;
        let mut notes: Vec<Words> = self.assumptions().into_iter().map(|own| own.text).collect();
        notes.extend(self.rule.notes(cluster));
        let uncounted = cluster.nodes.iter().filter(|node| !cluster.system.counts(node));
        let uncounted: Vec<Words> = uncounted.map(|node| phrases::name(&node.name)).collect();
        if !uncounted.is_empty() {
            notes.push(words!(
                "{system} counts a new node only after it has joined, so the quorum does not include {names}.",
                system = cluster.system.name(),
                names = phrases::all_of(uncounted)
            ));
        }
        notes
    }

    /// Returns the warnings that are shown with every result, even if they do not affect it.
    pub fn warnings(&self) -> Vec<Words> {
        let stated = self.assumed.iter().filter(|own| own.fact.is_always_shown);
        stated.map(Assumed::text).chain(self.rule.warnings(self.cluster)).collect()
    }

    /// Returns the assumptions that could change a result: those whose affected results satisfy `applies`, and
    /// those that are false in an alternative cluster for which `disagrees` returns true.
    fn blame(&self, applies: &dyn Fn(Scope) -> bool, disagrees: &dyn Fn(&Alternative) -> bool) -> Doubts {
        let scoped = self.assumed.iter().enumerate().filter(|(_, own)| applies(own.fact.scope));
        let mut doubts = scoped.fold(0, |all, (index, _)| all | 1 << index);
        for other in &self.alternatives {
            if other.differs & doubts == 0 && disagrees(other) {
                doubts |= other.differs;
            }
        }
        doubts
    }

    /// The assumptions that could change whether writes are accepted, given the rule's verdict on these steps.
    pub fn doubts(&self, steps: &[Step], verdict: Verdict) -> Doubts {
        let writes = |verdict: Verdict| verdict.outcome(self.cluster.system).writes;
        let applies = |scope| match scope {
            _ if !verdict.writes() || steps.is_empty() => false,
            Scope::Nothing | Scope::Data => false,
            Scope::Failovers => self.rule.has_failed_over(steps),
            Scope::When(test) => test(self.cluster, steps),
            Scope::Everything => true,
        };
        self.blame(&applies, &|other| writes(other.rule.judge(steps).verdict) != writes(verdict))
    }

    /// Whether some assumption could affect writes after failures that the table does not list.
    pub fn has_unknowns(&self) -> bool {
        self.blame(&|scope| !matches!(scope, Scope::Nothing | Scope::Data), &|_| true) != 0
    }

    /// Returns the assumptions that must hold for the last step to lose no acknowledged write.
    pub fn data_doubts(&self, steps: &[Step]) -> Doubts {
        let is_safe = |cluster: &Cluster, rule: &dyn Rule| Risk::of(cluster, rule, steps) == Risk::Safe;
        if self.assumed.is_empty() || steps.is_empty() || !is_safe(self.cluster, self.rule.as_ref()) {
            return 0;
        }
        let applies = |scope| matches!(scope, Scope::Data | Scope::Everything);
        self.blame(&applies, &|other| !is_safe(&other.cluster, other.rule.as_ref()))
    }

    fn among(&self, doubts: Doubts) -> impl Iterator<Item = &Assumed<'a>> {
        self.assumed.iter().enumerate().filter(move |(index, _)| doubts >> index & 1 == 1).map(|(_, own)| own)
    }

    /// Lists the names of the given assumptions as text.
    pub fn names(&self, doubts: Doubts) -> Words {
        phrases::all_of(self.among(doubts).map(|own| (own.fact.name)(own.subject)).collect())
    }

    pub fn ids(&self, doubts: Doubts) -> Vec<String> {
        self.among(doubts).map(|own| own.id.into()).collect()
    }

    /// Returns the footnote for verdicts that depend on the given assumptions. It names the command whose output
    /// resolves most of them.
    pub fn unless(&self, doubts: Doubts) -> Option<Words> {
        let settled = |command: &str| {
            self.among(doubts).filter(|own| !command.is_empty() && own.fact.command == command).count()
        };
        let best = self.among(doubts).min_by_key(|own| std::cmp::Reverse(settled(own.fact.command)))?;
        let command = best.fact.command;
        let step = match settled(command) {
            0 if best.fact.is_always_shown => Words::default(),
            0 => best.text(),
            count if count == self.among(doubts).count() => {
                words!("To settle this, add the output of `{command}`.", command)
            }
            _ => words!("To narrow this down, add the output of `{command}`.", command),
        };
        let facts = self.names(doubts);
        Some(phrases::then(words!("* Likely, unless an assumption is wrong about {facts}.", facts), step))
    }

    pub fn assess(&self, steps: &[Step]) -> Assessment {
        let (finding, system) = (self.rule.judge(steps), self.cluster.system);
        let revived = self.data_rule(steps).judge(steps);
        let splits = finding.verdict.writes() && revived.verdict == Verdict::BothSides;
        let finding = if splits { revived } else { finding };
        let doubts = self.doubts(steps, finding.verdict);
        let (mut outcome, mut verdict) = (finding.verdict.outcome(system), finding.verdict.words(system));
        let mut likely = verdict.clone();
        let why = phrases::then(self.rule.context(self.cluster, steps), finding.why(self.cluster, steps));
        if doubts != 0 {
            outcome = Verdict::Undetermined.outcome(system);
            likely = starred(&verdict);
            verdict = words!("depends on {facts}", facts = self.names(doubts));
        }
        Assessment { finding, outcome, verdict, likely, why, doubts: doubts | self.data_doubts(steps) }
    }

    /// Returns the rule that determines how the last failure step affects acknowledged writes.
    pub fn data_rule(&self, steps: &[Step]) -> &dyn Rule {
        self.revived.as_ref().filter(|own| own.sole_holders(steps).is_some()).unwrap_or(&self.rule).as_ref()
    }

    /// Returns the durability of acknowledged writes at the start and after each failure step. A lost write remains
    /// lost in all later steps.
    pub fn durability_after_each(&self, steps: &[Step]) -> Vec<Durability> {
        let (mut all, mut doubts) = (Vec::<Durability>::new(), 0);
        for steps in (0..=steps.len()).map(|count| &steps[..count]) {
            let mut own = Durability::in_last(self.cluster, self.data_rule(steps), steps);
            if own.loses == Answer::Yes && self.rule.sole_holders(steps).is_none() {
                let cause = words!("A member that counts as down may still take part in a failover.");
                own.why = phrases::then(cause, own.why);
            }
            doubts |= self.data_doubts(steps);
            if own.loses == Answer::No && doubts != 0 {
                own.loses = Answer::Depends;
                own.likely = starred(&own.verdict);
                own.verdict = words!("data loss depends on {facts}", facts = self.names(doubts));
            }
            all.push(all.last().filter(|last| last.loses == Answer::Yes).cloned().unwrap_or(own));
        }
        all
    }

    pub fn durability(&self, steps: &[Step]) -> Durability {
        self.durability_after_each(steps).swap_remove(steps.len())
    }
}

/// Appends an asterisk, which refers to [`ClusterAnalysis::assumption_footnote`].
fn starred(verdict: &Words) -> Words {
    Words::each(|lang| format!("{}*", verdict.get(lang)))
}

impl Cluster {
    fn revived_rule(&self) -> Option<Box<dyn Rule>> {
        // Without partitions, the first running server is the primary, which must stay the same.
        let primary = self.nodes.iter().position(|node| node.started && !node.arbiter)?;
        let can_return = |at: usize| at > primary || self.nodes[at].arbiter || !self.partitions.is_empty();
        let down = Vec::from_iter((0..self.nodes.len()).filter(|&at| self.nodes[at].down && can_return(at)));
        let applies = self.system.fails_over() && !down.is_empty();
        applies.then(|| self.with_nodes(&down, |node| node.started = true))?.rule().ok()
    }

    /// Whether the cluster accepts writes after these steps, and no assumption could change what happens to them.
    #[cfg(feature = "cli")]
    pub(crate) fn is_certain_to_survive(&self, steps: &[Step]) -> bool {
        Analysis::of(self).is_ok_and(|analysis| {
            analysis.assess(steps).outcome.writes == Answer::Yes
                && (1..=steps.len()).all(|count| analysis.data_doubts(&steps[..count]) == 0)
        })
    }
}
