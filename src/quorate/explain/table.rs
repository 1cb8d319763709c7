//! The rows of the table that compares an edited run with its original.

use super::describe::{mean, ms, read_value, sequence};
use super::{Comparison, Difference, Effect, Fact};
use crate::model::{Lang, Text, said};
use crate::verdict::{Finding, Outcome, RunResult, RunSummary};

/// The number of rows beyond which those that are zero in both runs are left out.
const ROWS_WANTED: usize = 6;

/// One aspect of both runs.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Row {
    /// The name of the aspect.
    pub label: &'static str,
    /// Its value in the original run and in the edited one.
    pub cells: [String; 2],
    /// Whether the edited run is better or worse. A small difference in time is neither.
    pub effect: Effect,
    /// Whether it is one of the two rows that are shown where room is short.
    pub is_main: bool,
}

impl Comparison {
    /// Returns the rows that apply to these runs.
    #[must_use]
    pub fn rows(&self, lang: Lang) -> Vec<Row> {
        let row = |aspect: &Difference| {
            let Difference { original, edited, effect, .. } = aspect;
            let cells = [cell(original, &self.original, lang), cell(edited, &self.edited, lang)];
            let effect = if cells[0] == cells[1] { Effect::Neither } else { *effect };
            Some(Row { label: self.label(aspect)?.get(lang), cells, effect, is_main: false })
        };
        let mut rows: Vec<(Row, &Difference)> =
            self.aspects.iter().filter_map(|aspect| Some((row(aspect)?, aspect))).collect();
        rows.sort_by_cached_key(|(_, aspect)| u64::from(!matches!(aspect.edited, Fact::Violation(_))));
        let is_zero = |(row, aspect): &(Row, &Difference)| {
            row.cells[0] == row.cells[1]
                && aspect.edited.rank_and_cost().1 == Some(0)
                && !matches!(
                    aspect.edited,
                    Fact::Violation(_) | Fact::CrashesTolerated(_) | Fact::FirstTry(_)
                )
        };
        while let Some(index) = rows.iter().rposition(is_zero).filter(|_| rows.len() > ROWS_WANTED) {
            rows.remove(index);
        }
        for _ in 0..2 {
            let others = rows.iter_mut().filter(|(row, _)| !row.is_main);
            let main = others.min_by_key(|(row, aspect)| {
                (!self.is_in_headline(aspect), row.effect == Effect::Neither, row.cells[0] == row.cells[1])
            });
            main.into_iter().for_each(|(row, _)| row.is_main = true);
        }
        rows.into_iter().map(|(row, _)| row).collect()
    }

    fn is_in_headline(&self, aspect: &Difference) -> bool {
        [&self.cost, &self.gain, &self.remaining].into_iter().flatten().any(|named| named == aspect)
    }

    /// The name of an aspect's row; `None` if it has no row.
    fn label(&self, aspect: &Difference) -> Option<Text> {
        let either = |test: fn(&RunSummary) -> bool| test(&self.original) || test(&self.edited);
        let is_alarming = aspect.original.is_alarming() || aspect.edited.is_alarming();
        let (label, applies) = match aspect.edited {
            Fact::Violation(_) => (text!("Safety in this run"), true),
            Fact::Lost(_) => (
                text!("Acknowledged writes lost"),
                either(|run| run.detects_loss && !run.requests.is_empty()),
            ),
            Fact::Stuck(_) => (text!("Stuck at the end"), true),
            Fact::DisjointQuorums(_) => (text!("Quorums overlap"), is_alarming),
            Fact::LoneForker(_) => (text!("Node that could fork the log"), is_alarming),
            Fact::Stale(_) => {
                (text!("Stale reads"), either(|run| run.requests.iter().any(|one| !one.is_write())))
            }
            Fact::Result(_) => (text!("Result"), either(|run| run.result.is_some())),
            Fact::Point(point, _) => (point.name, false),
            Fact::Read(_) => (text!("First read that differs"), true),
            Fact::Conditional(..) => (text!("Conditional write takes effect"), true),
            Fact::FirstTry(_) => (text!("Succeeded on first try"), either(|run| !run.requests.is_empty())),
            Fact::EndsInOutage(_) => (text!("Outage at the end"), false),
            Fact::Outage(_) => {
                (text!("Longest outage"), either(|run| !run.requests.is_empty() || !run.outages.is_empty()))
            }
            Fact::Downtime(_) => (
                text!("Total outage time"),
                aspect.effect != Effect::Neither
                    && either(|run| run.outages.len() > 1)
                    && !either(|run| run.outages.is_empty()),
            ),
            Fact::StartUp(_) => (text!("Time to first leader"), aspect.effect != Effect::Neither),
            Fact::CrashesTolerated(_) => (text!("Crashes tolerated"), true),
            Fact::Latency(_) => (text!("Slowest successful request"), false),
            Fact::Convergence(_) => (text!("Time to converge"), true),
            Fact::SmallestQuorum(_) => (text!("Nodes in smallest quorum"), true),
            Fact::ByzantineWeightTolerated(_) => {
                (text!("Byzantine weight tolerated"), aspect.original != aspect.edited)
            }
            Fact::Leaders(_) => (text!("Leaders"), false),
            Fact::Undecided(_)
            | Fact::Unconfirmed(_)
            | Fact::Refused(_)
            | Fact::TimedOut(_)
            | Fact::AvailableSites(_) => return None,
        };
        (applies || self.is_in_headline(aspect)).then_some(label)
    }
}

fn cell(fact: &Fact, run: &RunSummary, lang: Lang) -> String {
    let yes_or_no = |is_so: bool| if is_so { said!(lang, "yes") } else { said!(lang, "no") };
    let is_open = |finding: &Finding| matches!(finding, Finding::CutShort(_) | Finding::Undecided(..));
    match fact {
        Fact::Violation(_) if run.verdict.outcome() <= Outcome::Unsafe => said!(lang, "violated"),
        Fact::Violation(_) if run.verdict.findings.iter().any(is_open) => said!(lang, "unknown"),
        Fact::Violation(_) if !run.verdict.unchecked.is_empty() => said!(lang, "holds (partly checked)"),
        Fact::Violation(_) => said!(lang, "holds"),
        Fact::Lost(values) => values.len().to_string(),
        Fact::Stuck(None) => said!(lang, "unknown"),
        Fact::Stuck(Some(is_so))
        | Fact::Undecided(is_so)
        | Fact::EndsInOutage(is_so)
        | Fact::Conditional(_, is_so)
        | Fact::Point(_, is_so) => yes_or_no(*is_so),
        Fact::Read(value) => read_value(value, lang),
        Fact::DisjointQuorums(harm) => yes_or_no(harm.is_none()),
        Fact::LoneForker(Some(node)) => node.to_string(),
        Fact::Stale(requests)
        | Fact::Unconfirmed(requests)
        | Fact::Refused(requests)
        | Fact::TimedOut(requests) => requests.count.to_string(),
        Fact::Result(Some(RunResult::Holders(nodes))) | Fact::Leaders(nodes) if !nodes.is_empty() => {
            sequence(nodes)
        }
        Fact::LoneForker(None)
        | Fact::Result(None | Some(RunResult::Holders(_)))
        | Fact::Leaders(_)
        | Fact::Outage(None) => said!(lang, "none"),
        Fact::Result(Some(RunResult::Chosen(value))) => format!("“{value}”"),
        Fact::Result(Some(RunResult::Committed)) => said!(lang, "commit"),
        Fact::Result(Some(RunResult::Aborted)) => said!(lang, "abort"),
        Fact::Result(Some(RunResult::CommittedAndAborted)) => said!(lang, "some abort"),
        Fact::Result(Some(RunResult::Unanswered)) => said!(lang, "unfinished"),
        Fact::Result(Some(RunResult::Mean(least, most))) => mean(*least, *most),
        Fact::FirstTry(count) => said!(lang, "{count} of {all}", count, all = run.requests.len()),
        Fact::Outage(Some((length, _))) | Fact::Downtime(length) if run.ends_in_outage() => {
            format!("≥\u{a0}{}\u{a0}ms", ms(*length))
        }
        Fact::Outage(Some((length, _)))
        | Fact::Downtime(length)
        | Fact::StartUp(length)
        | Fact::Convergence(length)
        | Fact::Latency(length) => format!("{}\u{a0}ms", ms(*length)),
        Fact::CrashesTolerated(number)
        | Fact::SmallestQuorum(number)
        | Fact::ByzantineWeightTolerated(number) => number.to_string(),
        Fact::AvailableSites(sites) => sites.join(lang.marks().list),
    }
}
