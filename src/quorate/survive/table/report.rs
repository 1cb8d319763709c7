//! Serialises the results of the fault-tolerance analysis as JSON.

use super::availability::SITE_DOWNTIME_FRACTION;
use super::rows::failed_domains;
use super::{Advice, FailureCategory, FailureTableRow, FaultToleranceReport};
use crate::model::Lang;
use crate::quorum::Stake;
use crate::scenario::{InputError, LocalizedText};
use crate::survive::model::analysis::{Assumption, ClusterAnalysis, FailureAssessment};
use crate::survive::model::durability::Durability;
use crate::survive::model::failure_state::iter_sites;
use crate::survive::model::{Answer, Cluster, ClusterCapabilities, FailedComponent, FailureStep};
use serde_json::{Value, json};

/// The maximum number of failure cases that a row lists. A larger row reports only their count, but each case can
/// still be queried separately.
const LISTED_CASES_MAX: usize = 25_000;

fn answer_json(answer: Answer) -> Value {
    match answer {
        Answer::Yes => json!("yes"),
        Answer::No => json!("no"),
        Answer::Depends => json!("depends"),
        Answer::NotApplicable => Value::Null,
    }
}

fn outcome_json(ClusterCapabilities { elects, reads, writes }: ClusterCapabilities) -> Value {
    json!({"elects": answer_json(elects), "reads": answer_json(reads), "writes": answer_json(writes)})
}

fn add_data_loss_fields(value: &mut Value, loses: Answer, [data, why]: [&LocalizedText; 2], lang: Lang) {
    value["loses_writes"] = answer_json(loses);
    value["data"] = json!(data.get(lang));
    value["data_why"] = json!(why.get(lang));
}

fn texts_json(all: &[LocalizedText], lang: Lang) -> Value {
    all.iter().map(|words| words.get(lang)).collect()
}

fn assumptions_json(all: &[Assumption], lang: Lang) -> Value {
    all.iter().map(|own| json!({"id": own.id, "text": own.text.get(lang)})).collect()
}

impl Cluster {
    /// Returns JSON with the outcome and vote counts after all the failure steps, and after each step.
    pub(crate) fn outcome_after_steps_json(
        &self,
        steps: &[FailureStep],
        lang: Lang,
    ) -> Result<Value, InputError> {
        let analysis = ClusterAnalysis::from_cluster(self)?;
        let durability = analysis.durability_after_each(steps);
        let after = |steps: &[FailureStep]| {
            let FailureAssessment {
                rule_evaluation,
                outcome,
                verdict,
                likely_verdict,
                explanation,
                decisive_assumptions,
            } = analysis.assess(steps);
            let mut value = outcome_json(outcome);
            value["verdict"] = json!(verdict.get(lang));
            value["why"] = json!(explanation.get(lang));
            value["likely"] = json!(likely_verdict.get(lang));
            value["unless"] =
                json!(analysis.assumption_footnote(decisive_assumptions).as_ref().map(|own| own.get(lang)));
            value["depends_on"] = json!(analysis.assumption_ids(decisive_assumptions));
            value["have"] = Stake::new(rule_evaluation.tally.available).to_json();
            value["of"] = Stake::new(rule_evaluation.tally.total).to_json();
            value["need"] = Stake::new(rule_evaluation.tally.required).to_json();
            let Durability { loses_writes, verdict, explanation, .. } = &durability[steps.len()];
            add_data_loss_fields(&mut value, *loses_writes, [verdict, explanation], lang);
            value["sites"] = iter_sites(rule_evaluation.available_sites)
                .filter_map(|site| self.sites.get(site).cloned())
                .collect();
            value
        };
        let mut answer = after(steps);
        let step = |(index, step): (usize, &FailureStep)| {
            let mut value = after(&steps[..=index]);
            value[step_json_key(step)] = self.failure_names_json(&step.losses);
            value
        };
        answer["steps"] = steps.iter().enumerate().map(step).collect();
        let (judgement, doubts) = analysis.judge(steps);
        let doubts = doubts | analysis.assess(steps).decisive_assumptions;
        answer["judgement"] = json!(judgement);
        answer["unless"] = json!(analysis.assumption_footnote(doubts).as_ref().map(|own| own.get(lang)));
        answer["depends_on"] = json!(analysis.assumption_ids(doubts));
        answer["system"] = json!(self.system.id());
        answer["rule"] = json!(analysis.rule.describe().get(lang));
        answer["premise"] = json!(self.describe_assumed_health().get(lang));
        answer["warnings"] = texts_json(&analysis.warnings(), lang);
        answer["notes"] = texts_json(&analysis.notes(), lang);
        answer["assumptions"] = assumptions_json(&analysis.assumptions(), lang);
        Ok(answer)
    }

    fn failure_names_json(&self, losses: &[FailedComponent]) -> Value {
        losses.iter().map(|loss| self.name_of(*loss)).collect()
    }
}

const fn step_json_key(step: &FailureStep) -> &'static str {
    if step.clean { "stop" } else { "lose" }
}

impl FaultToleranceReport {
    /// Converts the analysis of `cluster` to JSON.
    ///
    /// Each row has a `cases` field, which names every single or double failure that the row covers.
    ///
    /// # Panics
    /// Panics if the analysis was made for a cluster with more nodes or sites than `cluster`.
    #[must_use]
    pub fn to_json(&self, cluster: &Cluster, lang: Lang) -> Value {
        let availability =
            self.availability.as_ref().zip(self.downtime_fraction).map(|(text, unavailable)| {
                json!({
                    "site_down": SITE_DOWNTIME_FRACTION,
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
            "need": cluster.validate_and_build_rule().ok().map(|rule| Stake::new(rule.evaluate(&[]).tally.required).to_json()),
            "premise": self.health_assumption.get(lang),
            "unless": self.assumptions_footnote.as_ref().map(|own| own.get(lang)),
            "warnings": texts_json(&self.warnings, lang),
            "survives_any": self.crashes_tolerated,
            "notes": texts_json(&self.notes, lang),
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

    fn row_json(&self, row: &FailureTableRow, cluster: &Cluster, lang: Lang) -> Value {
        let mut value = outcome_json(row.outcome);
        value["group"] = json!(match row.group {
            FailureCategory::Nodes => "nodes",
            FailureCategory::Sites => "sites",
            FailureCategory::Links => "links",
            FailureCategory::Pairs => "pairs",
            FailureCategory::Order => "order",
        });
        value["lost"] = json!(row.lost.get(lang));
        value["verdict"] = json!(row.verdict.get(lang));
        value["likely"] = json!(row.assumed_verdict.get(lang));
        value["why"] = json!(row.why.get(lang));
        value["steps"] = row
            .steps
            .iter()
            .map(|step| json!({step_json_key(step): cluster.failure_names_json(&step.losses)}))
            .collect();
        value["leader"] = json!(row.leader.map(|node| &cluster.nodes[node].name));
        add_data_loss_fields(&mut value, row.loses_writes, [&row.data, &row.data_why], lang);
        value["depends_on"] = json!(row.depends_on);
        value["split_brain"] = json!(row.is_split_brain);
        if !row.covered_failures.is_empty() {
            value["count"] = json!(row.covered_failures.len());
        }
        if (1..=LISTED_CASES_MAX).contains(&row.covered_failures.len()) {
            let names = |case: &_| {
                Value::from_iter(failed_domains(&self.failure_domains, *case).iter().map(|own| &*own.name))
            };
            value["cases"] = row.covered_failures.iter().map(names).collect();
        }
        value
    }
}
