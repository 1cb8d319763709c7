//! The outcomes that depend on when the messages of a round arrive: transactions, elections and latency.

use super::{GOOD, MILD, PLAIN, Run, Statement, WARN};
use crate::explain::{self, ms};
use crate::figure::Field;
use crate::model::{OutageCause, Span, Time};
use crate::scenario::{View, Words, words};
use crate::sim::Intervention;
use crate::verdict::{Outage, Outcome, Request, RunResult, Service, Tenure};

/// The outcome bar shows a latency for each value only if the control has at most this many values.
const TIMED_MAX: usize = 6;

impl Run<'_> {
    /// Makes a general statement that writes stop more specific, by describing the split vote that caused the
    /// outage or its effect on the run's only request.
    pub(super) fn in_detail(&self, stoppage: Statement) -> Statement {
        let summary = self.summary;
        let outage = summary.outages.iter().find(|outage| outage.covers(stoppage.at));
        let Some(outage) = outage.filter(|_| summary.verdict.outcome() != Outcome::Undecided) else {
            return stoppage;
        };
        let split = || {
            let split = self.split_vote().filter(|split| {
                outage.cause().without_elections() == OutageCause::NoLeader
                    && summary.leaders.iter().all(|leader| leader.from.0 < split.at)
            })?;
            Some(Statement { tone: stoppage.tone, ..split })
        };
        let write = || {
            let write = self.only_write().filter(|_| {
                outage.end_event.is_none() && summary.service == Service::Serving && !summary.is_stuck()
            })?;
            let sentence = words!("{what}. The run ends during a temporary outage", what = write.sentence);
            Some(Statement { sentence, tone: if write.tone == GOOD { PLAIN } else { write.tone }, ..write })
        };
        self.transaction(outage, &stoppage).or_else(split).or_else(write).unwrap_or(stoppage)
    }

    /// Describes a transaction that an outage blocks, or the run's only transaction if it completes despite the outage.
    fn transaction(&self, outage: &Outage, stoppage: &Statement) -> Option<Statement> {
        let (summary, at) = (self.summary, stoppage.at);
        if let Some(doubt) = self.causes.doubt(outage.from(), at) {
            let what = match (outage.end_event, summary.is_stuck()) {
                (None, true) => words!("the transaction is blocked"),
                (None, false) => words!("the transaction is still blocked when the run ends"),
                (Some(_), false) => {
                    words!("the transaction is blocked during an outage of {ms} ms", ms = ms(outage.length()))
                }
                (Some(_), true) => return None,
            };
            let sentence = words!("{what}: {failure}", what, failure = doubt);
            return Some(Statement { sentence, label: words!("blocked"), at, tone: WARN });
        }
        let [only] = &summary.requests[..] else { return None };
        let (label, what) =
            match summary.result.as_ref().filter(|_| only.ended().is_some_and(|end| end <= at)) {
                Some((RunResult::Committed, _)) => (words!("commits"), words!("the transaction commits")),
                Some((RunResult::Aborted, _)) => (words!("aborts"), words!("the transaction aborts")),
                _ => return None,
            };
        let sentence = words!("{what}, but then {stoppage}", what, stoppage = stoppage.sentence.clone());
        Some(Statement { sentence, label, at, tone: PLAIN })
    }

    /// Describes the latency of the slowest write during a fault, or otherwise of the last write. Returns `None`
    /// unless the figure is about delays and no request fails.
    pub(super) fn latency(&self) -> Option<Statement> {
        let (summary, control, view) = (self.summary, self.figure.control(), self.figure.view());
        let writes = summary.requests.iter().filter(|request| request.is_write());
        let is_alone = writes.clone().count() == 1;
        let is_calm = summary.impairments.is_empty();
        let is_wanted = match control.map(|control| control.field) {
            Some(Field::Delay) => is_alone || summary.result.is_none(),
            Some(Field::Leader) => is_calm,
            _ => {
                let shows_delays = view == View::Sequence || !self.scenario.latencies.is_empty();
                shows_delays && is_calm && is_alone && summary.result.is_none()
            }
        };
        let is_affected = |write: &&Request| {
            write.succeeded().is_some_and(|at| {
                summary.impairments.iter().any(|fault| fault.overlaps(write.operation.called, at))
            })
        };
        let slowest = writes
            .clone()
            .filter(is_affected)
            .max_by_key(|write| Some(write.succeeded()? - write.operation.called));
        let write = slowest.or_else(|| writes.clone().rfind(|write| write.succeeded().is_some()))?;
        if !is_wanted
            || view == View::Quorums
            || !summary.outages.is_empty()
            || self.failed_requests().is_some()
        {
            return None;
        }
        let at = write.succeeded()?;
        let what = words!(
            "{write} is acknowledged after {ms} ms",
            write = Words::each(|lang| explain::request(write, lang)),
            ms = ms(at - write.operation.called)
        );
        let is_timed = control.is_none_or(|control| control.count() <= TIMED_MAX);
        let (label, sentence) = match self.causes.wait(write) {
            Some(wait) => (
                if is_timed {
                    words!("waits {ms} ms", ms = wait.ms)
                } else {
                    words!("waits for {node}", node = wait.voter)
                },
                words!("{what}: {failure}", what, failure = wait.clause),
            ),
            None => (words!("acknowledged"), what),
        };
        Some(Statement { sentence, label, at, tone: GOOD })
    }

    /// Returns whether the scenario has a manual action that fires or postpones a timer.
    fn has_staged_timer(&self) -> bool {
        let is_timer =
            |act: &Intervention| matches!(act, Intervention::Timeout { .. } | Intervention::PutOff { .. });
        self.scenario.interventions.iter().any(is_timer)
    }

    /// Returns the start time of the first fault, or time zero if there are no faults.
    fn first_fault(&self) -> Time {
        self.summary.impairments.iter().map(|fault| fault.from).min().unwrap_or(Time(0))
    }

    /// Describes a split vote if the run focuses on its election, which means that it has no requests or controls
    /// its timers manually.
    pub(super) fn split_vote(&self) -> Option<Statement> {
        let summary = self.summary;
        if summary.shards.len() > 1 || !(summary.requests.is_empty() || self.has_staged_timer()) {
            return None;
        }
        let (split, at) = self.causes.split_vote(self.first_fault(), summary.end)?;
        let end = summary.leaders.last().filter(|leader| leader.from.0 > at).map(elected);
        let end = end.unwrap_or_else(|| words!("No later election succeeds in this run"));
        let sentence = words!("the vote is split: {split}. {end}", split, end);
        Some(Statement { sentence, label: words!("split vote"), at, tone: MILD })
    }

    /// Describes the last election of a run without requests. Returns `None` for a run with faults and no manual
    /// timer actions, because such a run is about downtime instead.
    pub(super) fn election(&self) -> Option<Statement> {
        let summary = self.summary;
        let is_wanted = summary.shards.len() == 1
            && summary.requests.is_empty()
            && (self.has_staged_timer() || self.scenario.faults.is_empty());
        let leader =
            summary.leaders.last().filter(|leader| is_wanted && leader.from.0 > self.first_fault())?;
        let (label, tone) = match leader.until {
            Some(_) => (words!("no stable leader"), MILD),
            None => (
                words!("{node} wins", node = leader.node),
                if summary.outages.is_empty() { GOOD } else { PLAIN },
            ),
        };
        Some(Statement { sentence: elected(leader), label, at: leader.until.unwrap_or(leader.from).0, tone })
    }
}

fn elected(leader: &Tenure) -> Words {
    let (node, from) = (leader.node, ms(Span(leader.from.0.0)));
    match leader.until {
        Some((until, _)) => words!(
            "{node} is the leader only from {from} to {until} ms",
            node,
            from,
            until = ms(Span(until.0))
        ),
        None => words!("{node} becomes the leader at {ms} ms", node, ms = from),
    }
}
