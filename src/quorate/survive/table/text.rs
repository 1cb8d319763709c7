//! Formats the results of the fault-tolerance analysis for a terminal.
#![cfg_attr(not(feature = "cli"), allow(dead_code, reason = "only the command uses it"))]

use super::{FailureTableRow, FaultToleranceReport};
use crate::model::{Lang, said};
use crate::scenario::{InputError, LocalizedText, words};
use crate::survive::model::analysis::ClusterAnalysis;
use crate::survive::model::durability::describe_recovery_risk;
use crate::survive::model::{Answer, Cluster, FailureStep, System};
use crate::verdict::Judgement;
use std::ops::RangeInclusive;

/// The columns and lines of the terminal that the summary should fit.
const TERMINAL_SIZE: (usize, usize) = (80, 24);
/// The number of rows in the summary.
const SUMMARY_ROWS: RangeInclusive<usize> = 3..=5;
/// The maximum width to which the table's "If you lose" column is padded. Longer entries overflow the column.
const ALIGNED_COLUMN_WIDTH_MAX: usize = 30;

impl Cluster {
    /// Formats the verdict and its explanation after each failure step. If `is_full` is set, also lists the
    /// assumptions and notes.
    pub(crate) fn outcome_after_steps_text(
        &self,
        steps: &[FailureStep],
        is_full: bool,
        lang: Lang,
    ) -> Result<String, InputError> {
        let analysis = ClusterAnalysis::from_cluster(self)?;
        let (mut lines, mut doubts) = (Vec::new(), 0);
        for (count, data) in analysis.durability_after_each(steps).into_iter().enumerate().skip(1) {
            let (step, result) = (&steps[count - 1], analysis.assess(&steps[..count]));
            let names: Vec<String> = step.losses.iter().map(|loss| self.name_of(*loss)).collect();
            let (names, why) = (names.join(lang.marks().list), result.explanation);
            // Mention data only if writes are lost or at risk.
            let verdict = if data.loses_writes == Answer::No {
                result.likely_verdict
            } else {
                join_verdicts(&result.likely_verdict, &data.likely_verdict)
            };
            lines.push(match step.clean {
                true => words!("After a clean stop of {names}: {verdict}. {why}", names, verdict, why),
                false => words!("After the loss of {names}: {verdict}. {why}", names, verdict, why),
            });
            lines.extend(Some(data.explanation).filter(|why| !why.en.is_empty() && !lines.contains(why)));
            doubts |= result.decisive_assumptions;
        }
        lines.extend(analysis.assumption_footnote(doubts));
        lines.extend(analysis.warnings());
        lines.push(self.describe_assumed_health());
        lines.extend(match analysis.judge(steps) {
            (Judgement::Passed | Judgement::Failed, _) => None,
            (Judgement::NoVerdict, 0) => {
                Some(words!("There is no verdict, because the input does not determine the result."))
            }
            (Judgement::NoVerdict, doubts) => Some(words!(
                "There is no verdict, because the result depends on {facts}.",
                facts = analysis.assumption_names(doubts)
            )),
        });
        let notes = if is_full { format_bullet_list(&analysis.notes(), lang) } else { String::new() };
        Ok(format_paragraph(&lines, lang) + &notes)
    }
}

impl FaultToleranceReport {
    /// Formats the full report, with every row and its explanation, and all advice, assumptions and notes.
    pub(crate) fn to_text(&self, lang: Lang) -> String {
        let advice = self.data_advice.iter().chain(&self.advice).map(|advice| &advice.text);
        self.format_findings(&self.weakest_first(), true, lang)
            + &format_paragraph([&self.data].into_iter().chain(advice), lang)
            + &format_bullet_list(self.notes.iter().chain(&self.availability), lang)
    }

    /// Formats a summary with the most serious rows of the failure table. Adds advice if it fits on one terminal
    /// screen together with the other output, `beside`.
    pub(crate) fn format_summary(&self, system: System, beside: &str, lang: Lang) -> String {
        let rest = said!(
            lang,
            "Add --all for every row ({count}), with reasons, assumptions and advice.",
            count = self.rows.len()
        );
        let fits = |text: &str| {
            wrapped_line_count(beside) + wrapped_line_count(text) + wrapped_line_count(&rest)
                < TERMINAL_SIZE.1
        };
        let shows =
            |order: &[usize], loses| order.iter().any(|index| self.rows[*index].loses_writes == loses);
        let required = |order: &[usize]| {
            self.format_findings(order, false, lang)
                + &format_paragraph((!shows(order, Answer::Yes)).then_some(&self.data), lang)
        };
        let mut order = self.weakest_first();
        order.truncate(*SUMMARY_ROWS.end());
        while order.len() > *SUMMARY_ROWS.start() && !fits(&required(&order)) {
            order.pop();
        }
        let mut text = required(&order);
        let advice = self.data_advice.as_ref().or(self.advice.as_ref()).map(|advice| &advice.text);
        for optional in
            advice.into_iter().chain(&shows(&order, Answer::Depends).then(|| describe_recovery_risk(system)))
        {
            let longer = format!("{text}{}\n", optional.get(lang));
            if fits(&longer) {
                text = longer;
            }
        }
        text + &rest + "\n"
    }

    /// Formats the quorum rule, the health assumption, the warnings, the rows in `order`, the weakness and the
    /// footnote.
    fn format_findings(&self, order: &[usize], is_full: bool, lang: Lang) -> String {
        // The weakness also covers the rows that are not shown.
        let mark = if self.assumptions_footnote.is_some() { "*" } else { "" };
        format_paragraph([&self.rule, &self.health_assumption].into_iter().chain(&self.warnings), lang)
            + &self.format_table(order, is_full, lang)
            + &format!("\n{}{mark}\n", self.weakness.get(lang))
            + &format_paragraph(&self.assumptions_footnote, lang)
    }

    /// Formats the rows in `order`, with the row numbers that `--run` accepts. Unless `is_full` is set, only the
    /// first row is explained.
    fn format_table(&self, order: &[usize], is_full: bool, lang: Lang) -> String {
        let widths = order.iter().map(|index| display_width(self.rows[*index].lost.get(lang)));
        let column = widths.filter(|own| *own <= ALIGNED_COLUMN_WIDTH_MAX).max().unwrap_or(0);
        let mut text = format!("\n{}\n", said!(lang, "Row  If you lose"));
        for index in order {
            let row @ FailureTableRow { assumed_verdict, assumed_data_verdict, .. } = &self.rows[*index];
            let (lost, verdict) = (row.lost.get(lang), join_verdicts(assumed_verdict, assumed_data_verdict));
            let space = " ".repeat(column.saturating_sub(display_width(lost)));
            text += &format!(
                "{:>3}  {lost}{space}  {} {}\n",
                index + 1,
                row.severity_symbol(),
                verdict.get(lang)
            );
            let why = (is_full || *index == order[0]).then_some(&row.why);
            let data_why = (is_full && row.loses_writes == Answer::Yes).then_some(&row.data_why);
            text.extend(why.into_iter().chain(data_why).map(|why| format!("       {}\n", why.get(lang))));
        }
        text
    }
}

/// Joins the availability verdict and the data loss verdict into one phrase.
fn join_verdicts(verdict: &LocalizedText, data: &LocalizedText) -> LocalizedText {
    if data.en.is_empty() {
        verdict.clone()
    } else {
        words!("{verdict}; {data}", verdict = *verdict, data = *data)
    }
}

fn format_paragraph<'a>(lines: impl IntoIterator<Item = &'a LocalizedText>, lang: Lang) -> String {
    lines.into_iter().flat_map(|line| [line.get(lang), "\n"]).collect()
}

fn format_bullet_list<'a>(items: impl IntoIterator<Item = &'a LocalizedText>, lang: Lang) -> String {
    ["\n"].into_iter().chain(items.into_iter().flat_map(|item| ["- ", item.get(lang), "\n"])).collect()
}

/// Returns the number of terminal lines that a text occupies after wrapping.
fn wrapped_line_count(text: &str) -> usize {
    text.lines().map(|line| display_width(line).div_ceil(TERMINAL_SIZE.0).max(1)).sum()
}

/// Returns the number of terminal columns that a text occupies. A Chinese character occupies two columns.
fn display_width(text: &str) -> usize {
    let is_wide = |c| matches!(c, '\u{2e80}'..='\u{d7a3}' | '\u{ff01}'..='\u{ff60}');
    text.chars().map(|c| 1 + usize::from(is_wide(c))).sum()
}
