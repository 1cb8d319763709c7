//! The whole answer for a cluster: the table, the availability, what is weak and what would help.

use super::rows::Unit;
use super::weakness::Weakness;
use super::{Advice, advice, availability, data, order, rows};
use crate::model::Text;
use crate::scenario::{Words, words};
use crate::survive::model::durability::Durability;
use crate::survive::model::finding::Verdict;
use crate::survive::model::rule::Rule;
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
            Self::Order => text!("Where order matters"),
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
    /// Whether both sides of a split go on, in a system in which only one should.
    pub is_split_brain: bool,
    /// The outcome in a few words.
    pub verdict: Words,
    /// The reason, with the numbers of that case. It names the case unless it is true of all.
    pub why: Words,
    /// Whether an acknowledged write can be lost. It depends where an operator would have to force a survivor, or where
    /// only fencing protects the data. corosync has no data of its own.
    pub loses_writes: Answer,
    /// That answer in a few words; empty if the question does not apply.
    pub data: Words,
    /// How a write is lost, or how a survivor is forced and what that loses; otherwise empty.
    pub data_why: Words,
    /// The cases of one or two losses that the row stands for, as indices of units; one loss has its index twice.
    pub(in crate::survive) cases: Vec<[u16; 2]>,
}

impl Row {
    pub(super) fn new(
        cluster: &Cluster,
        rule: &dyn Rule,
        group: Group,
        lost: Words,
        steps: Vec<Step>,
    ) -> Self {
        let (finding, durability) = (rule.judge(&steps), Durability::after(cluster, rule, &steps));
        let holders = rule.sole_holders(&steps).filter(|_| cluster.system.elects());
        Self {
            group,
            lost,
            leader: holders.map(|holders| holders[0]).or_else(|| finding.leader(cluster, &steps)),
            outcome: finding.verdict.outcome(cluster.system),
            is_split_brain: finding.verdict == Verdict::BothSides && !cluster.system.has_token_ring(),
            verdict: finding.verdict.words(cluster.system),
            why: finding.why(cluster, &steps),
            loses_writes: durability.loses,
            data: durability.verdict,
            data_why: durability.why,
            steps,
            cases: Vec::new(),
        }
    }
}

/// What a cluster survives.
#[derive(Clone, Debug, Default, PartialEq)]
#[non_exhaustive]
pub struct Survey {
    /// The system's rule with the numbers of this cluster, in one sentence.
    pub rule: Words,
    /// The table, sorted by group.
    pub rows: Vec<Row>,
    /// What the table assumes, and what the system makes of the options.
    pub notes: Vec<Words>,
    /// How often writes are possible when whole sites fail; none without sites.
    pub availability: Option<Words>,
    /// What is weak, in one sentence; and in a second, that no single step helps, if so.
    pub weakness: Words,
    /// The single step that helps most and makes nothing worse, except that giving up `two_node` costs availability.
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

impl Cluster {
    /// Finds out what the cluster survives.
    ///
    /// For a cluster that fails [`Cluster::check`], there are no rows, and the rule and the weakness are the refusal.
    #[must_use]
    pub fn survey(&self) -> Survey {
        let rule = match self.checked_rule() {
            Ok(rule) => rule,
            Err(refusal) => {
                let sentence = Words::each(|lang| refusal.sentence(lang));
                return Survey { rule: sentence.clone(), weakness: sentence, ..Survey::default() };
            }
        };
        let (rule, units) = (rule.as_ref(), rows::units(self));
        let weak = Weakness::of(rule, &units);
        let mut rows = rows::rows(self, rule, &units, &weak);
        rows.extend(order::rows(self, rule, &units));
        let mut notes = rule.notes(self);
        let uncounted = self.nodes.iter().filter(|node| !self.system.counts(node));
        let uncounted: Vec<Words> = uncounted.map(|node| phrases::name(&node.name)).collect();
        if !uncounted.is_empty() {
            notes.push(words!(
                "{system} counts a new node only once it has joined, so the quorum is without {names}.",
                system = self.system.name(),
                names = phrases::all_of(uncounted)
            ));
        }
        if self.at(None).next().is_some() && self.nodes.iter().any(|node| node.site.is_some()) {
            notes.push(words!(
                "Nodes without a site are taken to be at one more site, which never fails and is never cut \
                 off."
            ));
        }
        notes.push((self.system.profile().recovery)());
        let unavailable = availability::unavailable(self, rule);
        // The first node forms no cluster merely by starting: that takes a bootstrap, which is not modelled.
        let advice =
            self.has_started().then(|| advice::best(self, rule, &units, &weak, unavailable)).flatten();
        let mut weakness = weak.sentence(rule, &units);
        if advice.is_none() && weak.fatal.iter().any(|fatal| !fatal.is_empty()) {
            weakness = words!(
                "{weakness} No single step was found that helps: adding, moving or reweighing one node.",
                weakness
            );
        }
        Survey {
            rule: rule.sentence(),
            data: data::sentence(rule, &rows),
            data_advice: data::first_loss(&rows).and(rule.remedy()).map(|remedy| remedy.advice(self)),
            rows,
            notes,
            availability: unavailable.map(availability::sentence),
            weakness,
            advice,
            unavailable,
            tolerance: weak.tolerance(),
            units,
        }
    }
}
