//! The complete fault-tolerance report for a cluster: the failure table, availability, weaknesses and advice.

use super::rows::Unit;
use super::weakness::Weakness;
use super::{Advice, advice, availability, data, order, review, rows};
use crate::model::Text;
use crate::scenario::{Words, words};
use crate::survive::model::analysis::{Analysis, Assessment, Assumption};
use crate::survive::model::durability::recovery_risk;
use crate::survive::model::facts::Doubts;
use crate::survive::model::finding::Verdict;
use crate::survive::model::{Answer, Cluster, Outcome, Step, phrases};

/// A section of the failure table.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[non_exhaustive]
pub enum Group {
    /// One or more nodes fail at the same time.
    Nodes,
    /// One site or one rack fails.
    Sites,
    /// One link between sites fails.
    Links,
    /// Two simultaneous failures, other than two node failures.
    Pairs,
    /// Cases whose outcome depends on the order of the failures, or on a clean shutdown.
    Order,
}

impl Group {
    /// Returns the heading of this section of the table.
    #[must_use]
    pub const fn name(self) -> Text {
        match self {
            Self::Nodes => text!("Nodes"),
            Self::Sites => text!("Sites"),
            Self::Links => text!("Links"),
            Self::Pairs => text!("Two at once"),
            Self::Order => text!("Successive failures and clean shutdowns"),
        }
    }
}

/// A row of the failure table, which groups the failure cases that have the same outcome.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct Row {
    /// The section of the table that contains this row.
    pub group: Group,
    /// A description of what fails, such as "any 2 nodes".
    pub lost: Words,
    /// The failure steps of the row's worst case, which is the case with the fewest spare votes.
    pub steps: Vec<Step>,
    /// The index of the leader before the worst case, if the outcome depends on which node leads.
    pub leader: Option<usize>,
    /// Whether the cluster can still elect a leader, serve reads and accept writes.
    pub outcome: Outcome,
    /// The entries of [`Cluster::assumptions`] on which the outcome or the loss of data depends.
    pub depends_on: Vec<String>,
    /// Whether both sides of a partition stay active in a system that should allow only one.
    pub is_split_brain: bool,
    /// A short text that says whether the cluster stays available after this row's failures.
    pub verdict: Words,
    /// The availability verdict if the assumptions about missing input hold. If the verdict depends on them, an
    /// asterisk refers to [`FaultToleranceReport::assumptions_footnote`].
    pub likely: Words,
    /// The explanation of the verdict, with the vote counts of the row's worst failure case. It names that case as
    /// an example unless the explanation fits all cases in the row.
    pub why: Words,
    /// Whether an acknowledged write can be lost. The answer is "depends" if an operator would have to force a
    /// recovery, or if only fencing protects the data. It does not apply to corosync, which stores no data.
    pub loses_writes: Answer,
    /// A short text that says whether acknowledged writes can be lost. It is empty if the question does not apply
    /// to the system.
    pub data: Words,
    /// The short text about data loss if the assumptions hold, analogous to `assumed_verdict`.
    pub likely_data: Words,
    /// An explanation of how a write is lost, or of the risk of a forced recovery. It is empty if neither applies.
    pub data_why: Words,
    /// The single and double failures that the row covers, as indices of failure domains. A single failure repeats
    /// its index.
    pub(in crate::survive) cases: Vec<[u16; 2]>,
    pub(super) doubts: Doubts,
    pub(super) severity: Severity,
}

/// The severity of a row if the assumptions hold, ordered from worst to best.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Severity {
    Stops,
    LosesWrites,
    Open,
    LikelyHarmless,
    Harmless,
}

impl Row {
    pub(in crate::survive) fn new(
        analysis: &Analysis<'_>,
        group: Group,
        lost: Words,
        steps: Vec<Step>,
    ) -> Self {
        let (cluster, rule, durability) = (analysis.cluster, &analysis.rule, analysis.durability(&steps));
        let Assessment { finding, outcome, verdict, likely, why, doubts } = analysis.assess(&steps);
        let is_split_brain = finding.verdict == Verdict::BothSides && !cluster.system.has_token_ring();
        let severity = match finding.verdict.outcome(cluster.system).writes {
            Answer::No => Severity::Stops,
            Answer::Depends | Answer::NotApplicable => Severity::Open,
            Answer::Yes if is_split_brain || durability.loses == Answer::Yes => Severity::LosesWrites,
            Answer::Yes if doubts != 0 => Severity::LikelyHarmless,
            Answer::Yes => Severity::Harmless,
        };
        let holders = rule.sole_holders(&steps).filter(|_| cluster.system.elects());
        Self {
            group,
            lost,
            leader: holders.map(|holders| holders[0]).or_else(|| finding.leader(cluster, &steps)),
            outcome,
            depends_on: analysis.ids(doubts),
            is_split_brain,
            verdict,
            likely,
            why,
            loses_writes: durability.loses,
            data: durability.verdict,
            likely_data: durability.likely,
            data_why: durability.why,
            steps,
            cases: Vec::new(),
            doubts,
            severity,
        }
    }

    /// The symbol that precedes the verdict.
    #[doc(hidden)]
    #[must_use]
    pub const fn mark(&self) -> char {
        match self.severity {
            Severity::Stops => '✕',
            Severity::LosesWrites => '!',
            Severity::Open | Severity::LikelyHarmless => '?',
            Severity::Harmless => '✓',
        }
    }

    /// Ranks harmful failures before harmless ones, then fewer failures before more, then by severity.
    fn rank(&self) -> impl Ord {
        // A rack is one failure, although its step lists several nodes.
        let failures = match self.group {
            Group::Sites => 1,
            Group::Pairs => 2,
            Group::Nodes | Group::Links | Group::Order => {
                self.steps.iter().map(|step| step.losses.len()).sum()
            }
        };
        (self.severity > Severity::Open, failures, self.severity)
    }
}

/// A report on which failures a cluster survives.
#[derive(Clone, Debug, Default, PartialEq)]
#[non_exhaustive]
pub struct Survey {
    /// A sentence that states the system's quorum rule with this cluster's numbers.
    pub rule: Words,
    /// A sentence that says how many members are assumed to be running, and which command verifies this.
    pub premise: Words,
    /// Warnings about settings that weaken a guarantee, and about other limitations that apply to all results.
    pub warnings: Vec<Words>,
    /// A footnote that lists the assumptions on which any row depends, and how to verify them.
    pub unless: Option<Words>,
    /// The rows of the failure table, sorted by failure category.
    pub rows: Vec<Row>,
    /// The assumptions behind the results. Each also appears in `notes`.
    pub assumptions: Vec<Assumption>,
    /// The assumptions, followed by remarks on the system and its recovery.
    pub notes: Vec<Words>,
    /// A description of write availability when whole sites fail, or `None` if the cluster has no sites.
    pub availability: Option<Words>,
    /// A sentence that describes the main weakness. A second sentence is added if no single change helps.
    pub weakness: Words,
    /// The single change that improves availability most. Its text includes the drawbacks.
    pub advice: Option<Advice>,
    /// A summary of whether and how any failure in the table loses an acknowledged write.
    pub data: Words,
    /// Settings that reduce the loss of acknowledged writes, with their drawbacks.
    pub data_advice: Option<Advice>,
    /// The fraction of time during which the cluster accepts no writes.
    pub(in crate::survive) unavailable: Option<f64>,
    /// The number of simultaneous node crashes that the cluster always tolerates, or `None` if it already accepts
    /// no writes.
    pub(in crate::survive) tolerance: Option<usize>,
    pub(in crate::survive) units: Vec<Unit>,
}

impl Survey {
    /// Returns the indices of the failure table's rows, starting with the rows in which the fewest failures cause harm.
    #[doc(hidden)]
    #[must_use]
    pub fn weakest_first(&self) -> Vec<usize> {
        let mut order: Vec<usize> = (0..self.rows.len()).collect();
        order.sort_by_key(|index| self.rows[*index].rank());
        order
    }
}

impl Cluster {
    /// Analyses which failures the cluster survives.
    ///
    /// If the cluster fails [`Cluster::check`], the report has no rows, and its `rule` and `weakness` contain the
    /// error message.
    #[must_use]
    pub fn survey(&self) -> Survey {
        let analysis = match Analysis::of(self) {
            Ok(analysis) => analysis,
            Err(refusal) => {
                let sentence = Words::each(|lang| refusal.sentence(lang));
                return Survey { rule: sentence.clone(), weakness: sentence, ..Survey::default() };
            }
        };
        let (rule, units) = (analysis.rule.as_ref(), rows::units(self));
        let weak = Weakness::of(rule, &units);
        let mut rows = rows::rows(&analysis, &units, &weak);
        rows.extend(order::rows(&analysis, &units));
        let (assumptions, mut notes) = (analysis.assumptions(), analysis.notes());
        notes.push(recovery_risk(self.system));
        let unavailable = availability::unavailable(self, rule);
        let checked = |advice| review::with_drawbacks(advice, &analysis, &units, &rows);
        // Give no advice if no node has started, because forming a cluster requires a bootstrap, which is not modelled.
        let best = advice::best(self, rule, &units, &weak, unavailable).filter(|_| self.has_started());
        let advice = best.and_then(checked);
        let mut weakness = weak.sentence(rule, &units);
        if advice.is_none() && weak.fatal.iter().any(|fatal| !fatal.is_empty()) {
            weakness =
                phrases::then(weakness, words!("Quorate found no change to a single node that helps."));
        }
        let doubts =
            rows.iter().fold(0, |all, row| all | analysis.doubts(&row.steps, rule.judge(&row.steps).verdict));
        // Under alternative assumptions, only single and double failures are tried exhaustively.
        let is_open = doubts != 0 || weak.tolerance() > Some(2) && analysis.has_unknowns();
        let qualified = |text| if is_open { words!("If the assumptions hold: {text}", text) } else { text };
        let availability = unavailable.map(availability::sentence).map(qualified);
        weakness = qualified(weakness);
        let doubtful = rows
            .iter()
            .filter(|row| row.group == Group::Nodes && row.outcome.writes != Answer::Yes)
            .flat_map(|row| &row.steps);
        let certain = doubtful.map(|step| step.losses.len().saturating_sub(1)).chain(is_open.then_some(2));
        let tolerance = weak.tolerance().map(|most| certain.fold(most, usize::min));
        Survey {
            rule: rule.sentence(),
            premise: self.premise(),
            warnings: analysis.warnings(),
            unless: analysis.unless(rows.iter().fold(0, |all, row| all | row.doubts)),
            data: data::sentence(&analysis, &rows),
            data_advice: data::advice(&analysis, &units, &rows).and_then(checked),
            rows,
            assumptions,
            notes,
            availability,
            weakness,
            advice,
            unavailable,
            tolerance,
            units,
        }
    }
}
