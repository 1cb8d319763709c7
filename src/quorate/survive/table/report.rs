//! Serialises the results of the fault-tolerance analysis as JSON.

use super::availability::SITE_DOWN;
use super::rows::failing;
use super::{Advice, Group, Row, Survey};
use crate::model::Lang;
use crate::quorum::Stake;
use crate::scenario::{Refusal, Words};
use crate::survive::model::analysis::{Analysis, Assessment, Assumption};
use crate::survive::model::damage::each;
use crate::survive::model::durability::Durability;
use crate::survive::model::{Answer, Cluster, Loss, Outcome, Step};
use serde_json::{Value, json};

/// The maximum number of failure cases that a row lists. A larger row reports only their count, but each case can
/// still be queried separately.
const CASES_MAX: usize = 25_000;

fn word(answer: Answer) -> Value {
    match answer {
        Answer::Yes => json!("yes"),
        Answer::No => json!("no"),
        Answer::Depends => json!("depends"),
        Answer::NotApplicable => Value::Null,
    }
}

fn outcome_json(Outcome { elects, reads, writes }: Outcome) -> Value {
    json!({"elects": word(elects), "reads": word(reads), "writes": word(writes)})
}

fn add_data(value: &mut Value, loses: Answer, [data, why]: [&Words; 2], lang: Lang) {
    value["loses_writes"] = word(loses);
    value["data"] = json!(data.get(lang));
    value["data_why"] = json!(why.get(lang));
}

fn texts(all: &[Words], lang: Lang) -> Value {
    all.iter().map(|words| words.get(lang)).collect()
}

fn assumptions_json(all: &[Assumption], lang: Lang) -> Value {
    all.iter().map(|own| json!({"id": own.id, "text": own.text.get(lang)})).collect()
}

impl Cluster {
    /// Returns JSON with the outcome and vote counts after all the failure steps, and after each step.
    pub(crate) fn after_json(&self, steps: &[Step], lang: Lang) -> Result<Value, Refusal> {
        let analysis = Analysis::of(self)?;
        let durability = analysis.durability_after_each(steps);
        let after = |steps: &[Step]| {
            let Assessment { finding, outcome, verdict, likely, why, doubts } = analysis.assess(steps);
            let mut value = outcome_json(outcome);
            value["verdict"] = json!(verdict.get(lang));
            value["why"] = json!(why.get(lang));
            value["likely"] = json!(likely.get(lang));
            value["unless"] = json!(analysis.unless(doubts).as_ref().map(|own| own.get(lang)));
            value["depends_on"] = json!(analysis.ids(doubts));
            value["have"] = Stake::new(finding.tally.have).to_json();
            value["of"] = Stake::new(finding.tally.all).to_json();
            value["need"] = Stake::new(finding.tally.need).to_json();
            let Durability { loses, verdict, why, .. } = &durability[steps.len()];
            add_data(&mut value, *loses, [verdict, why], lang);
            value["sites"] = each(finding.serving).filter_map(|site| self.sites.get(site).cloned()).collect();
            value
        };
        let mut answer = after(steps);
        let step = |(index, step): (usize, &Step)| {
            let mut value = after(&steps[..=index]);
            value[verb(step)] = self.names_json(&step.losses);
            value
        };
        answer["steps"] = steps.iter().enumerate().map(step).collect();
        answer["system"] = json!(self.system.id());
        answer["rule"] = json!(analysis.rule.sentence().get(lang));
        answer["premise"] = json!(self.premise().get(lang));
        answer["warnings"] = texts(&analysis.warnings(), lang);
        answer["notes"] = texts(&analysis.notes(), lang);
        answer["assumptions"] = assumptions_json(&analysis.assumptions(), lang);
        Ok(answer)
    }

    fn names_json(&self, losses: &[Loss]) -> Value {
        losses.iter().map(|loss| self.name_of(*loss)).collect()
    }
}

const fn verb(step: &Step) -> &'static str {
    if step.clean { "stop" } else { "lose" }
}

impl Survey {
    /// Converts the analysis of `cluster` to JSON.
    ///
    /// Each row has a `cases` field, which names every single or double failure that the row covers.
    ///
    /// # Panics
    /// Panics if the analysis was made for a cluster with more nodes or sites than `cluster`.
    #[must_use]
    pub fn to_json(&self, cluster: &Cluster, lang: Lang) -> Value {
        let availability = self.availability.as_ref().zip(self.unavailable).map(|(text, unavailable)| {
            json!({
                "site_down": SITE_DOWN,
                "available": 1.0 - unavailable,
                "unavailable": unavailable,
                "text": text.get(lang),
            })
        });
        let advice =
            |advice: &Advice| json!({"text": advice.text.get(lang), "cluster": advice.cluster.to_value()});
        let mut survey = json!({
            "system": cluster.system.id(),
            "rule": self.rule.get(lang),
            "need": cluster.checked_rule().ok().map(|rule| Stake::new(rule.judge(&[]).tally.need).to_json()),
            "premise": self.premise.get(lang),
            "unless": self.unless.as_ref().map(|own| own.get(lang)),
            "warnings": texts(&self.warnings, lang),
            "survives_any": self.tolerance,
            "notes": texts(&self.notes, lang),
            "assumptions": assumptions_json(&self.assumptions, lang),
            "availability": availability,
            "weakness": self.weakness.get(lang),
            "advice": self.advice.as_ref().map(advice),
            "data": self.data.get(lang),
            "data_advice": self.data_advice.as_ref().map(advice),
        });
        survey["rows"] = self.rows.iter().map(|row| self.row_json(row, cluster, lang)).collect();
        survey
    }

    fn row_json(&self, row: &Row, cluster: &Cluster, lang: Lang) -> Value {
        let mut value = outcome_json(row.outcome);
        value["group"] = json!(match row.group {
            Group::Nodes => "nodes",
            Group::Sites => "sites",
            Group::Links => "links",
            Group::Pairs => "pairs",
            Group::Order => "order",
        });
        value["lost"] = json!(row.lost.get(lang));
        value["verdict"] = json!(row.verdict.get(lang));
        value["likely"] = json!(row.likely.get(lang));
        value["why"] = json!(row.why.get(lang));
        value["steps"] =
            row.steps.iter().map(|step| json!({verb(step): cluster.names_json(&step.losses)})).collect();
        value["leader"] = json!(row.leader.map(|node| &cluster.nodes[node].name));
        add_data(&mut value, row.loses_writes, [&row.data, &row.data_why], lang);
        value["depends_on"] = json!(row.depends_on);
        value["split_brain"] = json!(row.is_split_brain);
        if !row.cases.is_empty() {
            value["count"] = json!(row.cases.len());
        }
        if (1..=CASES_MAX).contains(&row.cases.len()) {
            let names = |case: &_| Value::from_iter(failing(&self.units, *case).iter().map(|own| &*own.name));
            value["cases"] = row.cases.iter().map(names).collect();
        }
        value
    }
}
