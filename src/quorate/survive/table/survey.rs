//! The whole answer for a cluster: the table, the availability, what is weak and what would help.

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

/// A part of the table.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[non_exhaustive]
pub enum Group {
    /// Nodes, lost at once.
    Nodes,
    /// One site, or one rack.
    Sites,
    /// One link between sites.
    Links,
    /// Two things at once, other than two nodes.
    Pairs,
    /// Cases in which the order, or a clean stop, makes a difference.
    Order,
}

impl Group {
    /// The heading of the part.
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

/// Cases with the same answer.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct Row {
    /// The part of the table.
    pub group: Group,
    /// What is lost, such as "any 2 nodes".
    pub lost: Words,
    /// The case that has the least to spare.
    pub steps: Vec<Step>,
    /// The node that leads before that case, where it matters.
    pub leader: Option<usize>,
    /// What the cluster can still do.
    pub outcome: Outcome,
    /// The entries of [`Cluster::assumptions`] on which the outcome or the loss of data depends.
    pub depends_on: Vec<String>,
    /// Whether both sides of a split go on, in a system in which only one should.
    pub is_split_brain: bool,
    /// The outcome in a few words.
    pub verdict: Words,
    /// The verdict if the assumptions hold. If it depends on them, an asterisk refers to [`Survey::unless`].
    pub likely: Words,
    /// The reason, with the numbers of that case. It names the case unless it is true of all.
    pub why: Words,
    /// Whether an acknowledged write can be lost. It depends where an operator would have to force a survivor, or where
    /// only fencing protects the data. corosync has no data of its own.
    pub loses_writes: Answer,
    /// That answer in a few words; empty if the question does not apply.
    pub data: Words,
    /// The same if the assumptions hold, like `likely`.
    pub likely_data: Words,
    /// How a write is lost, or what a forced recovery risks; otherwise empty.
    pub data_why: Words,
    /// The cases of one or two losses that the row stands for, as indices of units; one loss has its index twice.
    pub(in crate::survive) cases: Vec<[u16; 2]>,
    pub(super) doubts: Doubts,
    pub(super) severity: Severity,
}

/// How bad a row is if the assumptions hold, from the worst to the best.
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

/// What a cluster survives.
#[derive(Clone, Debug, Default, PartialEq)]
#[non_exhaustive]
pub struct Survey {
    /// The system's rule with the numbers of this cluster, in one sentence.
    pub rule: Words,
    /// How many members are assumed to be running, and the command that checks it.
    pub premise: Words,
    /// Settings that weaken a guarantee, and other limits of all results.
    pub warnings: Vec<Words>,
    /// The assumptions on which any row depends, and how to settle them.
    pub unless: Option<Words>,
    /// The table, sorted by group.
    pub rows: Vec<Row>,
    /// What the results assume. Each of these is also one of the `notes`.
    pub assumptions: Vec<Assumption>,
    /// The assumptions, followed by remarks on the system and its recovery.
    pub notes: Vec<Words>,
    /// How often writes are possible when whole sites fail; none without sites.
    pub availability: Option<Words>,
    /// What is weak, in one sentence; and in a second, that no single step helps, if so.
    pub weakness: Words,
    /// The single change that improves availability most. Its text states what it makes worse.
    pub advice: Option<Advice>,
    /// Whether any row loses an acknowledged write, and how.
    pub data: Words,
    /// The settings with which fewer acknowledged writes are lost, and their price.
    pub data_advice: Option<Advice>,
    /// The share of the time without writes.
    pub(in crate::survive) unavailable: Option<f64>,
    /// How many nodes may crash at once, whichever they are; none if there are no writes to begin with.
    pub(in crate::survive) tolerance: Option<usize>,
    pub(in crate::survive) units: Vec<Unit>,
}

impl Survey {
    /// The indices of the rows, starting with the weakest.
    #[doc(hidden)]
    #[must_use]
    pub fn weakest_first(&self) -> Vec<usize> {
        let mut order: Vec<usize> = (0..self.rows.len()).collect();
        order.sort_by_key(|index| self.rows[*index].rank());
        order
    }
}

impl Cluster {
    /// Finds out what the cluster survives.
    ///
    /// For a cluster that fails [`Cluster::check`], there are no rows, and the rule and the weakness are the refusal.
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
        // The first node forms no cluster merely by starting: that takes a bootstrap, which is not modelled.
        let best = advice::best(self, rule, &units, &weak, unavailable).filter(|_| self.has_started());
        let advice = best.and_then(checked);
        let mut weakness = weak.sentence(rule, &units);
        if advice.is_none() && weak.fatal.iter().any(|fatal| !fatal.is_empty()) {
            weakness =
                phrases::then(weakness, words!("Quorate found no change to a single node that helps."));
        }
        let doubts =
            rows.iter().fold(0, |all, row| all | analysis.doubts(&row.steps, rule.judge(&row.steps).verdict));
        // Only one and two failures are tried exhaustively under other assumptions.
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
