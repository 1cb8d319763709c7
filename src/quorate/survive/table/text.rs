//! Formats the results of the fault-tolerance analysis for a terminal.
#![cfg_attr(not(feature = "cli"), allow(dead_code, reason = "only the command uses it"))]

use super::{Row, Survey};
use crate::model::{Lang, said};
use crate::scenario::{Refusal, Words, words};
use crate::survive::model::analysis::Analysis;
use crate::survive::model::durability::recovery_risk;
use crate::survive::model::{Answer, Cluster, Step, System};
use std::ops::RangeInclusive;

/// The columns and lines of the terminal that the summary should fit.
const SCREEN: (usize, usize) = (80, 24);
/// The number of rows in the summary.
const SUMMARY_ROWS: RangeInclusive<usize> = 3..=5;
/// The maximum width to which the table's "If you lose" column is padded. Longer entries overflow the column.
const ALIGNED_MAX: usize = 30;

impl Cluster {
    /// Formats the verdict and its explanation after each failure step. If `is_full` is set, also lists the
    /// assumptions and notes.
    pub(crate) fn after_text(&self, steps: &[Step], is_full: bool, lang: Lang) -> Result<String, Refusal> {
        let analysis = Analysis::of(self)?;
        let (mut lines, mut doubts) = (Vec::new(), 0);
        for (count, data) in analysis.durability_after_each(steps).into_iter().enumerate().skip(1) {
            let (step, result) = (&steps[count - 1], analysis.assess(&steps[..count]));
            let names: Vec<String> = step.losses.iter().map(|loss| self.name_of(*loss)).collect();
            let (names, why) = (names.join(lang.marks().list), result.why);
            // Mention data only if writes are lost or at risk.
            let verdict =
                if data.loses == Answer::No { result.likely } else { both(&result.likely, &data.likely) };
            lines.push(match step.clean {
                true => words!("After a clean stop of {names}: {verdict}. {why}", names, verdict, why),
                false => words!("After the loss of {names}: {verdict}. {why}", names, verdict, why),
            });
            lines.extend(Some(data.why).filter(|why| !why.en.is_empty() && !lines.contains(why)));
            doubts |= result.doubts;
        }
        lines.extend(analysis.unless(doubts));
        lines.extend(analysis.warnings());
        lines.push(self.premise());
        let notes = if is_full { bullets(&analysis.notes(), lang) } else { String::new() };
        Ok(paragraph(&lines, lang) + &notes)
    }
}

impl Survey {
    /// Formats the full report, with every row and its explanation, and all advice, assumptions and notes.
    pub(crate) fn to_text(&self, lang: Lang) -> String {
        let advice = self.data_advice.iter().chain(&self.advice).map(|advice| &advice.text);
        self.findings(&self.weakest_first(), true, lang)
            + &paragraph([&self.data].into_iter().chain(advice), lang)
            + &bullets(self.notes.iter().chain(&self.availability), lang)
    }

    /// Formats a summary with the most serious rows of the failure table. Adds advice if it fits on one terminal
    /// screen together with the other output, `beside`.
    pub(crate) fn summary(&self, system: System, beside: &str, lang: Lang) -> String {
        let rest = said!(
            lang,
            "Add --all for every row ({count}), with reasons, assumptions and advice.",
            count = self.rows.len()
        );
        let fits = |text: &str| height(beside) + height(text) + height(&rest) < SCREEN.1;
        let shows =
            |order: &[usize], loses| order.iter().any(|index| self.rows[*index].loses_writes == loses);
        let required = |order: &[usize]| {
            self.findings(order, false, lang)
                + &paragraph(Some(&self.data).filter(|_| !shows(order, Answer::Yes)), lang)
        };
        let mut order = self.weakest_first();
        order.truncate(*SUMMARY_ROWS.end());
        while order.len() > *SUMMARY_ROWS.start() && !fits(&required(&order)) {
            order.pop();
        }
        let mut text = required(&order);
        let advice = self.data_advice.as_ref().or(self.advice.as_ref()).map(|advice| &advice.text);
        for optional in
            advice.into_iter().chain(&shows(&order, Answer::Depends).then(|| recovery_risk(system)))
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
    fn findings(&self, order: &[usize], is_full: bool, lang: Lang) -> String {
        // The weakness also covers the rows that are not shown.
        let mark = if self.unless.is_some() { "*" } else { "" };
        paragraph([&self.rule, &self.premise].into_iter().chain(&self.warnings), lang)
            + &self.table(order, is_full, lang)
            + &format!("\n{}{mark}\n", self.weakness.get(lang))
            + &paragraph(&self.unless, lang)
    }

    /// Formats the rows in `order`, with the row numbers that `--run` accepts. Unless `is_full` is set, only the
    /// first row is explained.
    fn table(&self, order: &[usize], is_full: bool, lang: Lang) -> String {
        let widths = order.iter().map(|index| width(self.rows[*index].lost.get(lang)));
        let column = widths.filter(|own| *own <= ALIGNED_MAX).max().unwrap_or(0);
        let mut text = format!("\n{}\n", said!(lang, "Row  If you lose"));
        for index in order {
            let row @ Row { likely, likely_data, .. } = &self.rows[*index];
            let (lost, verdict) = (row.lost.get(lang), both(likely, likely_data));
            let space = " ".repeat(column.saturating_sub(width(lost)));
            text += &format!("{:>3}  {lost}{space}  {} {}\n", index + 1, row.mark(), verdict.get(lang));
            let why = Some(&row.why).filter(|_| is_full || *index == order[0]);
            let data_why = Some(&row.data_why).filter(|_| is_full && row.loses_writes == Answer::Yes);
            text.extend(why.into_iter().chain(data_why).map(|why| format!("       {}\n", why.get(lang))));
        }
        text
    }
}

/// Joins the availability verdict and the data loss verdict into one phrase.
fn both(verdict: &Words, data: &Words) -> Words {
    if data.en.is_empty() {
        verdict.clone()
    } else {
        words!("{verdict}; {data}", verdict = *verdict, data = *data)
    }
}

fn paragraph<'a>(lines: impl IntoIterator<Item = &'a Words>, lang: Lang) -> String {
    lines.into_iter().flat_map(|line| [line.get(lang), "\n"]).collect()
}

fn bullets<'a>(items: impl IntoIterator<Item = &'a Words>, lang: Lang) -> String {
    ["\n"].into_iter().chain(items.into_iter().flat_map(|item| ["- ", item.get(lang), "\n"])).collect()
}

/// Returns the number of terminal lines that a text occupies after wrapping.
fn height(text: &str) -> usize {
    text.lines().map(|line| width(line).div_ceil(SCREEN.0).max(1)).sum()
}

/// Returns the number of terminal columns that a text occupies. A Chinese character occupies two columns.
fn width(text: &str) -> usize {
    let is_wide = |c| matches!(c, '\u{2e80}'..='\u{d7a3}' | '\u{ff01}'..='\u{ff60}');
    text.chars().map(|c| 1 + usize::from(is_wide(c))).sum()
}
