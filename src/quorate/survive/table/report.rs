//! The answers as JSON for programs, and as text for a terminal.

use super::availability::SITE_DOWN;
use super::{Advice, Group, Row, Survey};
use crate::model::{Lang, said};
use crate::quorum::Stake;
use crate::scenario::{Refusal, Words, words};
use crate::survive::model::analysis::{Analysis, Assessment, Assumption};
use crate::survive::model::damage::each;
use crate::survive::model::durability::Durability;
use crate::survive::model::{Answer, Cluster, Loss, Outcome, Step};
use serde_json::{Value, json};

/// The most cases that a row lists. Beyond that it has only their number, and each can be asked for as a step.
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

/// Whether writes go on, and whether any are lost.
fn both(verdict: &Words, data: &Words) -> Words {
    if data.en.is_empty() {
        verdict.clone()
    } else {
        words!("{verdict}; {data}", verdict = *verdict, data = *data)
    }
}

fn texts(all: &[Words], lang: Lang) -> Value {
    all.iter().map(|words| words.get(lang)).collect()
}

fn assumptions_json(all: &[Assumption], lang: Lang) -> Value {
    all.iter().map(|own| json!({"id": own.id, "text": own.text.get(lang)})).collect()
}

/// A heading and a line for each assumption, if there are any.
fn assumptions_text(all: &[Assumption], lang: Lang) -> Vec<String> {
    let heading = all.first().map(|_| format!("\n{}", said!(lang, "Assumptions")));
    heading.into_iter().chain(all.iter().map(|own| format!("  - {}", own.text.get(lang)))).collect()
}

impl Cluster {
    /// What holds after some steps, with the numbers, and the same after each of them.
    pub(crate) fn after_json(&self, steps: &[Step], lang: Lang) -> Result<Value, Refusal> {
        let analysis = Analysis::of(self)?;
        let durability = analysis.durability_after_each(steps);
        let after = |steps: &[Step]| {
            let Assessment { finding, outcome, verdict, why, depends_on } = analysis.assess(steps);
            let mut value = outcome_json(outcome);
            value["verdict"] = json!(verdict.get(lang));
            value["why"] = json!(why.get(lang));
            value["depends_on"] = json!(depends_on);
            for (name, number) in
                [("have", finding.tally.have), ("of", finding.tally.all), ("need", finding.tally.need)]
            {
                value[name] = Stake::new(number).to_json();
            }
            let Durability { loses, verdict, why } = &durability[steps.len()];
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
        answer["notes"] = texts(&analysis.notes(), lang);
        answer["assumptions"] = assumptions_json(&analysis.assumptions(), lang);
        Ok(answer)
    }

    /// A line for each step: what is lost, the verdict and the reason.
    #[cfg_attr(not(feature = "cli"), allow(dead_code, reason = "only the command uses it"))]
    pub(crate) fn after_text(&self, steps: &[Step], lang: Lang) -> Result<String, Refusal> {
        let analysis = Analysis::of(self)?;
        let durability = analysis.durability_after_each(steps);
        let line = |count: usize| {
            let (step, result) = (&steps[count - 1], analysis.assess(&steps[..count]));
            let names: Vec<String> = step.losses.iter().map(|loss| self.name_of(*loss)).collect();
            let (names, verdict) = (names.join(lang.marks().list), result.verdict);
            let data = &durability[count];
            let why = result.why;
            // Only a loss, or its risk, is worth a word here.
            let verdict = if data.loses == Answer::No { verdict } else { both(&verdict, &data.verdict) };
            let line = match step.clean {
                true => said!(lang, "After a clean stop of {names}: {verdict}. {why}", names, verdict, why),
                false => said!(lang, "After the loss of {names}: {verdict}. {why}", names, verdict, why),
            };
            [line.as_str(), data.why.get(lang)].join("\n").trim_end().to_owned() + "\n"
        };
        let assumptions = assumptions_text(&analysis.assumptions(), lang).into_iter().map(|line| line + "\n");
        Ok((1..=steps.len()).map(line).chain(assumptions).collect())
    }

    fn names_json(&self, losses: &[Loss]) -> Value {
        losses.iter().map(|loss| self.name_of(*loss)).collect()
    }
}

const fn verb(step: &Step) -> &'static str {
    if step.clean { "stop" } else { "lose" }
}

impl Survey {
    /// The survey of this cluster as JSON.
    ///
    /// Each row has its `cases`: every loss of one or two things that it stands for, by name.
    ///
    /// # Panics
    /// If the survey is that of a cluster with more nodes or sites.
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
        for (name, words) in [("lost", &row.lost), ("verdict", &row.verdict), ("why", &row.why)] {
            value[name] = json!(words.get(lang));
        }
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
            let names = |case: &[u16; 2]| -> Value {
                let units = &case[..if case[0] == case[1] { 1 } else { 2 }];
                units.iter().map(|unit| self.units[usize::from(*unit)].name.as_str()).collect()
            };
            value["cases"] = row.cases.iter().map(names).collect();
        }
        value
    }

    /// The survey for a terminal. The rows are numbered from 1, and each has its reason below it.
    #[cfg_attr(not(feature = "cli"), allow(dead_code, reason = "only the command uses it"))]
    pub(crate) fn to_text(&self, lang: Lang) -> String {
        let lost_width = self.rows.iter().map(|row| width(row.lost.get(lang))).max().unwrap_or(0);
        let mut lines = vec![self.rule.get(lang).to_owned()];
        for (index, row) in self.rows.iter().enumerate() {
            if index == 0 || self.rows[index - 1].group != row.group {
                lines.push(format!("\n{}", row.group.name().get(lang)));
            }
            let mark = match row.outcome.writes {
                Answer::Yes if row.is_split_brain || row.loses_writes == Answer::Yes => '!',
                Answer::Yes if row.depends_on.is_empty() => '✓',
                Answer::No => '✕',
                Answer::Yes | Answer::Depends | Answer::NotApplicable => '?',
            };
            let verdict = both(&row.verdict, &row.data);
            let (lost, verdict) = (row.lost.get(lang), verdict.get(lang));
            let space = " ".repeat(lost_width - width(lost));
            lines.push(format!("{:>3}  {lost}{space}  {mark} {verdict}", index + 1));
            lines.push(format!("       {}", row.why.get(lang)));
            if row.loses_writes == Answer::Yes {
                lines.push(format!("       {}", row.data_why.get(lang)));
            }
        }
        lines.extend(assumptions_text(&self.assumptions, lang));
        lines.push(String::new());
        lines.extend(
            self.notes
                .iter()
                .skip(self.assumptions.len())
                .chain(&self.availability)
                .map(|note| note.get(lang).to_owned()),
        );
        lines.push(format!("\n{}", self.data.get(lang)));
        lines.extend(self.data_advice.iter().map(|advice| advice.text.get(lang).to_owned()));
        lines.push(format!("\n{}", self.weakness.get(lang)));
        lines.extend(self.advice.iter().map(|advice| advice.text.get(lang).to_owned()));
        lines.join("\n") + "\n"
    }
}

/// The columns that a text takes in a terminal, where Chinese characters take two.
fn width(text: &str) -> usize {
    let is_wide = |c| matches!(c, '\u{2e80}'..='\u{d7a3}' | '\u{ff01}'..='\u{ff60}');
    text.chars().map(|c| 1 + usize::from(is_wide(c))).sum()
}
