//! The outcomes that depend on when the messages of a round arrive: transactions, elections and latency.

use super::{GOOD_TONE_CLASS, OutcomeStatement, PLAIN_TONE_CLASS, StatementBuilder, WARN_TONE_CLASS};
use crate::figure::VariedField;
use crate::model::{OutageCause, Span, Time};
use crate::scenario::{LocalizedText, View, words};
use crate::sim::ManualAction;
use crate::verdict::{Outage, RequestSummary, RolePeriod, RunOutcome, RunResult, ServiceStatus};
use crate::wording::{self, ms, outage, votes};

/// The outcome bar shows a latency for each value only if the control has at most this many values.
const LATENCY_LABELS_MAX: usize = 6;

impl StatementBuilder<'_> {
    /// Makes a general statement that writes stop more specific, by describing the split vote that caused the
    /// outage or its effect on the run's only request.
    pub(super) fn refine_outage_statement(&self, stoppage: OutcomeStatement) -> OutcomeStatement {
        let summary = self.summary;
        let outage = summary.outages.iter().find(|outage| outage.covers(stoppage.at));
        let Some(outage) = outage.filter(|_| summary.verdict.outcome() != RunOutcome::Undecided) else {
            return stoppage;
        };
        let split = || {
            let split = self.describe_split_vote().filter(|split| {
                outage.cause().electing_as_no_leader() == OutageCause::NoLeader
                    && summary.leaders.iter().all(|leader| leader.from.0 < split.at)
            })?;
            Some(OutcomeStatement { tone: stoppage.tone, ..split })
        };
        let write = || {
            let write = self.describe_single_write().filter(|_| {
                outage.end_event.is_none() && summary.service == ServiceStatus::Serving && !summary.is_stuck()
            })?;
            let sentence = words!("{what}. The run ends during a temporary outage", what = write.sentence);
            Some(OutcomeStatement {
                sentence,
                tone: if write.tone == GOOD_TONE_CLASS { PLAIN_TONE_CLASS } else { write.tone },
                ..write
            })
        };
        self.describe_transaction(outage, &stoppage).or_else(split).or_else(write).unwrap_or(stoppage)
    }

    /// Describes a transaction that an outage blocks, or the run's only transaction if it completes despite the outage.
    fn describe_transaction(&self, outage: &Outage, stoppage: &OutcomeStatement) -> Option<OutcomeStatement> {
        let (summary, at) = (self.summary, stoppage.at);
        let blocked = self.cause_explainer.nodes_in_doubt(outage.start_time(), at);
        if !blocked.is_empty() {
            let doubt = LocalizedText::each(|lang| outage::in_doubt(blocked, lang));
            let what = match (outage.end_event, summary.is_stuck()) {
                (None, true) => words!("the transaction is blocked"),
                (None, false) => words!("the transaction is still blocked when the run ends"),
                (Some(_), false) => {
                    words!("the transaction is blocked during an outage of {ms} ms", ms = ms(outage.length()))
                }
                (Some(_), true) => return None,
            };
            let sentence = words!("{what}: {failure}", what, failure = doubt);
            return Some(OutcomeStatement { sentence, label: words!("blocked"), at, tone: stoppage.tone });
        }
        let [only] = &summary.requests[..] else { return None };
        let (label, what) =
            match summary.result.as_ref().filter(|_| only.ended_at().is_some_and(|end| end <= at)) {
                Some((RunResult::Committed, _)) => (words!("commits"), words!("the transaction commits")),
                Some((RunResult::Aborted, _)) => (words!("aborts"), words!("the transaction aborts")),
                _ => return None,
            };
        let sentence = words!("{what}, but then {stoppage}", what, stoppage = stoppage.sentence.clone());
        Some(OutcomeStatement { sentence, label, at, tone: PLAIN_TONE_CLASS })
    }

    /// Describes the latency of the slowest write during a fault, or otherwise of the last write. Returns `None`
    /// unless the figure is about delays and no request fails.
    pub(super) fn describe_write_latency(&self) -> Option<OutcomeStatement> {
        let (summary, control, view) = (self.summary, self.figure.control(), self.figure.view());
        let writes = summary.requests.iter().filter(|request| request.is_write());
        let is_alone = writes.clone().count() == 1;
        let is_fault_free = summary.impairments.is_empty();
        let is_wanted = match control.map(|control| control.field) {
            Some(VariedField::Delay) => is_alone || summary.result.is_none(),
            Some(VariedField::Leader) => is_fault_free,
            _ => {
                let shows_delays = view == View::Sequence || !self.scenario.latencies.is_empty();
                shows_delays && is_fault_free && is_alone && summary.result.is_none()
            }
        };
        let is_affected = |write: &&RequestSummary| {
            write.succeeded_at().is_some_and(|at| {
                summary.impairments.iter().any(|fault| fault.overlaps(write.operation.called, at))
            })
        };
        let slowest = writes
            .clone()
            .filter(is_affected)
            .max_by_key(|write| Some(write.succeeded_at()? - write.operation.called));
        let write = slowest.or_else(|| writes.clone().rfind(|write| write.succeeded_at().is_some()))?;
        if !is_wanted
            || view == View::Quorums
            || !summary.outages.is_empty()
            || self.describe_failed_requests().is_some()
        {
            return None;
        }
        let at = write.succeeded_at()?;
        let what = words!(
            "{write} is acknowledged after {ms} ms",
            write = LocalizedText::each(|lang| wording::request(write, lang)),
            ms = ms(at - write.operation.called)
        );
        let is_timed = control.is_none_or(|control| control.value_count() <= LATENCY_LABELS_MAX);
        let (label, sentence) = match self.cause_explainer.longest_quorum_wait(write) {
            Some(wait) => (
                if is_timed {
                    words!("waits {ms} ms", ms = ms(wait.length))
                } else {
                    words!("waits for {node}", node = wait.voter)
                },
                words!("{what}: {failure}", what, failure = wait.clause),
            ),
            None => (words!("acknowledged"), what),
        };
        Some(OutcomeStatement { sentence, label, at, tone: GOOD_TONE_CLASS })
    }

    /// Returns whether the scenario has a manual action that fires or postpones a timer.
    fn has_manual_timer_action(&self) -> bool {
        let is_timer =
            |act: &ManualAction| matches!(act, ManualAction::Timeout { .. } | ManualAction::PutOff { .. });
        self.scenario.manual_actions.iter().any(is_timer)
    }

    /// Returns the start time of the first fault, or time zero if there are no faults.
    fn first_fault_time(&self) -> Time {
        self.summary.impairments.iter().map(|fault| fault.from).min().unwrap_or(Time(0))
    }

    /// Describes a split vote if the run focuses on its election, which means that it has no requests or controls
    /// its timers manually.
    pub(super) fn describe_split_vote(&self) -> Option<OutcomeStatement> {
        let summary = self.summary;
        if summary.shards.len() > 1 || !(summary.requests.is_empty() || self.has_manual_timer_action()) {
            return None;
        }
        let found = self.cause_explainer.split_vote(self.first_fault_time(), summary.end)?;
        let (split, at) =
            (LocalizedText::each(|lang| votes::split(&found.shares, found.needed, lang)), found.at);
        let end = summary.leaders.last().filter(|leader| leader.from.0 > at).map(describe_leadership);
        let end = end.unwrap_or_else(|| words!("No later election succeeds in this run"));
        let sentence = words!("the vote is split: {split}. {end}", split, end);
        Some(OutcomeStatement { sentence, label: words!("split vote"), at, tone: WARN_TONE_CLASS })
    }

    /// Describes the last election of a run without requests. Returns `None` for a run with faults and no manual
    /// timer actions, because such a run is about downtime instead.
    pub(super) fn describe_last_election(&self) -> Option<OutcomeStatement> {
        let summary = self.summary;
        let is_wanted = summary.shards.len() == 1
            && summary.requests.is_empty()
            && (self.has_manual_timer_action() || self.scenario.faults.is_empty());
        let leader =
            summary.leaders.last().filter(|leader| is_wanted && leader.from.0 > self.first_fault_time())?;
        let (label, tone) = match leader.until {
            Some(_) => (words!("no stable leader"), WARN_TONE_CLASS),
            None => (
                words!("{node} wins", node = leader.node),
                if summary.outages.is_empty() { GOOD_TONE_CLASS } else { PLAIN_TONE_CLASS },
            ),
        };
        Some(OutcomeStatement {
            sentence: describe_leadership(leader),
            label,
            at: leader.until.unwrap_or(leader.from).0,
            tone,
        })
    }
}

fn describe_leadership(leader: &RolePeriod) -> LocalizedText {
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
