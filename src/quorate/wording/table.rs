//! The rows of the table that compares an edited run with its original.

use super::outcome::{mean, read_value};
use super::phrases::sequence;
use super::{listed, ms};
use crate::explain::{ChangeEffect, Difference, RunComparison, RunFact, is_equivalent};
use crate::model::{InconclusivePeriod, Lang, said};
use crate::verdict::{Finding, RunOutcome, RunResult, RunSummary};

/// One aspect in which the runs differ.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ChangeRow {
    /// The name of the aspect.
    pub label: &'static str,
    /// Its value in the original run and in the edited one.
    pub cells: [String; 2],
    /// Whether the edited run is better or worse. A small difference in time is neither.
    pub effect: ChangeEffect,
}

impl RunComparison {
    /// Returns the rows whose values differ.
    #[must_use]
    pub fn rows(&self, lang: Lang) -> Vec<ChangeRow> {
        let row = |aspect: &Difference| {
            let cells =
                [cell(&aspect.original, &self.original, lang), cell(&aspect.edited, &self.edited, lang)];
            let label = aspect.edited.names().row.filter(|_| cells[0] != cells[1] && self.has_row(aspect))?;
            Some(ChangeRow { label: label.get(lang), cells, effect: aspect.effect })
        };
        // Safety is always the first row.
        let (safety, others): (Vec<_>, Vec<_>) =
            self.aspects.iter().partition(|aspect| matches!(aspect.edited, RunFact::Violation(_)));
        safety.into_iter().chain(others).filter_map(row).collect()
    }

    /// Sums up the verdicts that are the same in both runs; `None` if all of them differ.
    #[must_use]
    pub fn unchanged(&self, lang: Lang) -> Option<String> {
        let run = &self.edited;
        let clause = |aspect: &Difference| {
            let value = cell(&aspect.edited, run, lang);
            (cell(&aspect.original, &self.original, lang) == value).then_some(())?;
            let fact = &aspect.edited;
            if *fact == RunFact::Violation(None) {
                let holds = value == said!(lang, "holds");
                Some(if holds {
                    said!(lang, "no violation occurs in this run")
                } else {
                    said!(lang, "safety: {value}", value)
                })
            } else if matches!(fact, RunFact::Lost(lost) if lost.is_empty()) {
                (run.can_detect_lost_writes && !run.requests.is_empty())
                    .then(|| said!(lang, "no write is lost"))
            } else if *fact == RunFact::Stuck(Some(false)) {
                Some(said!(lang, "not stuck"))
            } else {
                fact.is_alarming().then(|| fact.label(lang))
            }
        };
        let clauses: Vec<String> = self.aspects.iter().filter_map(clause).collect();
        let facts = clauses.join(lang.marks().semicolon);
        (!clauses.is_empty()).then(|| said!(lang, "Unchanged: {facts}.", facts))
    }

    fn is_in_headline(&self, aspect: &Difference) -> bool {
        [&self.cost, &self.gain, &self.remaining].into_iter().flatten().any(|named| named == aspect)
    }

    /// Whether a difference is worth a row. Details that nearly every edit changes have one only if the headline names them.
    fn has_row(&self, aspect: &Difference) -> bool {
        let counts = [&self.original, &self.edited].map(|run| run.outages.len());
        let is_clear = !is_equivalent(&aspect.original, &aspect.edited);
        let has_several = counts.iter().any(|count| *count > 1) && !counts.contains(&0);
        let is_detail = matches!(
            aspect.edited,
            RunFact::Point(..) | RunFact::EndsInOutage(_) | RunFact::Latency(_) | RunFact::Leaders(..)
        ) || matches!(aspect.edited, RunFact::Downtime(_)) && !(is_clear && has_several)
            || matches!(aspect.edited, RunFact::StartUp(_)) && !is_clear;
        self.is_in_headline(aspect) || !is_detail
    }
}

/// Formats a fact's value for a table cell.
fn cell(fact: &RunFact, run: &RunSummary, lang: Lang) -> String {
    let yes_or_no = |is_so: bool| if is_so { said!(lang, "yes") } else { said!(lang, "no") };
    let is_open = |finding: &Finding| matches!(finding, Finding::CutShort(_) | Finding::Undecided(..));
    match fact {
        RunFact::Violation(_) if run.verdict.outcome() <= RunOutcome::Unsafe => said!(lang, "violated"),
        RunFact::Violation(_) if run.verdict.findings.iter().any(is_open) => said!(lang, "unknown"),
        RunFact::Violation(_)
            if run
                .verdict
                .skipped_checks
                .iter()
                .any(|check| check.why.en != InconclusivePeriod::MANUAL_TIMERS_REASON.en) =>
        {
            said!(lang, "holds (partly checked)")
        }
        RunFact::Violation(_) => said!(lang, "holds"),
        RunFact::Lost(values) => values.len().to_string(),
        RunFact::Stuck(None) => said!(lang, "unknown"),
        RunFact::Stuck(Some(is_so))
        | RunFact::Undecided(is_so)
        | RunFact::EndsInOutage(is_so)
        | RunFact::Conditional(_, is_so)
        | RunFact::CutOffSide(_, is_so)
        | RunFact::Point(_, is_so) => yes_or_no(*is_so),
        RunFact::Read(value) => read_value(value, lang),
        RunFact::DisjointQuorums(harm) => yes_or_no(harm.is_none()),
        RunFact::InDoubt(nodes) if !nodes.is_empty() => listed(*nodes, lang),
        RunFact::LoneForker(Some(node)) => node.to_string(),
        RunFact::Stale(requests)
        | RunFact::Unconfirmed(requests)
        | RunFact::Refused(requests)
        | RunFact::TimedOut(requests) => requests.count.to_string(),
        RunFact::Result(Some(RunResult::LockHolders(nodes))) | RunFact::Leaders(_, nodes)
            if !nodes.is_empty() =>
        {
            sequence(nodes)
        }
        RunFact::LoneForker(None)
        | RunFact::Result(None | Some(RunResult::LockHolders(_)))
        | RunFact::Leaders(..)
        | RunFact::InDoubt(_)
        | RunFact::Outage(None) => said!(lang, "none"),
        RunFact::Result(Some(RunResult::Chosen(value))) => format!("“{value}”"),
        RunFact::Result(Some(RunResult::Committed)) => said!(lang, "commit"),
        RunFact::Result(Some(RunResult::Aborted)) => said!(lang, "abort"),
        RunFact::Result(Some(RunResult::CommittedAndAborted)) => said!(lang, "some abort"),
        RunFact::Result(Some(RunResult::Unanswered)) => said!(lang, "unfinished"),
        RunFact::Result(Some(RunResult::Mean(least, most))) => mean(*least, *most),
        RunFact::FirstTry(count) => said!(lang, "{count} of {all}", count, all = run.requests.len()),
        RunFact::Outage(Some((length, _))) | RunFact::Downtime(length) if run.ends_in_outage() => {
            format!("≥\u{a0}{}\u{a0}ms", ms(*length))
        }
        RunFact::Outage(Some((length, _)))
        | RunFact::Downtime(length)
        | RunFact::StartUp(length)
        | RunFact::Convergence(length)
        | RunFact::Latency(length) => format!("{}\u{a0}ms", ms(*length)),
        RunFact::CrashesTolerated(number)
        | RunFact::SmallestQuorum(number)
        | RunFact::ByzantineWeightTolerated(number) => number.to_string(),
        RunFact::AvailableSites(sites) => sites.join(lang.marks().list),
    }
}
