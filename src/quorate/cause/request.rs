//! Explains why a client request fails or is slow, in terms of the round that it waited for.

use super::explanation::ExplanationDraft;
use super::run::{RoundsWindow, RunExplainer, format_nodes, join_clauses, time_to_ms};
use crate::explain::{self, Period, ms};
use crate::model::{NodeId, NodeSet, NoticeLevel, Time};
use crate::rounds::{Round, RoundResult};
use crate::scenario::{LocalizedText, words};
use crate::sim::{FaultSpec, Record, RecordDetail, RecordFilter, RecordKind};
use crate::verdict::{RequestStatus, RequestSummary};

/// The maximum number of failed voting rounds, or of retries, to examine when explaining one client request.
const EXAMINED_ROUNDS_MAX: usize = 12;

pub(super) fn describe_request(request: &RequestSummary) -> LocalizedText {
    LocalizedText::each(|lang| explain::request(request, lang))
}

impl RunExplainer<'_> {
    /// Returns the period from sending a request to its first timeout, or to its end if it does not time out.
    fn waiting_period(&self, request: &RequestSummary) -> (Time, Time) {
        let gives_up = request.first_timeout_at.filter(|_| request.outcome != RequestStatus::Refused);
        (request.operation.called, gives_up.or(request.ended_at()).unwrap_or(self.summary.end))
    }

    /// Returns the target node and send time of each attempt during a request's waiting period.
    fn attempts(&self, request: &RequestSummary) -> Vec<(NodeId, Time)> {
        let (trace, (from, until)) = (self.cluster.trace(), self.waiting_period(request));
        let calls = trace
            .select(self.first_record_from(from)..trace.after(until), &[RecordKind::Call], &[])
            .into_iter()
            .map(|index| self.record(index));
        let is_own = |call: &&Record| matches!(call.detail(), RecordDetail::Call { command, .. } if command == request.operation.command);
        calls
            .filter(is_own)
            .filter(|call| call.at() < until || from == until)
            .map(|call| (call.node, call.at()))
            .collect()
    }

    /// Returns the nodes to which a request is sent, and the node that replies.
    pub(super) fn contacted_nodes(&self, request: &RequestSummary) -> NodeSet {
        let answering = request
            .operation
            .returned
            .filter(|(at, ..)| *at <= self.waiting_period(request).1)
            .map(|(_, node, _)| node);
        self.attempts(request).into_iter().map(|(node, _)| node).chain(answering).collect()
    }

    /// Explains why a request is rejected, times out or is slow.
    pub(super) fn explain_request(&self, request: &RequestSummary) -> Option<ExplanationDraft> {
        let (wait, servers) = (self.waiting_period(request), self.contacted_nodes(request));
        let reading = self.read_rounds(wait.0, wait.1);
        let is_own = |round: &Round| {
            !round.requesters.and(servers).is_empty() && self.record_time(round.start_record) >= wait.0
        };
        let is_disturbed = request.is_rejected_or_timed_out() || request.ended_at().is_none();
        // If a request neither ends nor times out, the client does not retry, so its node must have lost it.
        let is_dropped =
            |_: &ExplanationDraft| request.ended_at().is_none() && request.first_timeout_at.is_none();
        self.explain_undelivered_request(request)
            .or_else(|| self.explain_stopped_server(request).filter(is_dropped))
            .or_else(|| reading.explain_first_failure(wait, &is_own).filter(|_| is_disturbed))
            .or_else(|| self.explain_rejection(request, &reading))
            .or_else(|| self.explain_overlapping_outage(request))
            .or_else(|| self.explain_late_first_leader(request))
            .or_else(|| self.explain_stopped_server(request))
            .or_else(|| self.explain_stopped_lock_holder(request))
            .or_else(|| self.stalled_server(request))
            .or_else(|| reading.explain_first_failure(wait, &is_own))
            .or_else(|| reading.explain_slowest_round(wait, &is_own))
            .or_else(|| reading.explain_first_failure(wait, &|_| true))
            .or_else(|| reading.explain_slowest_round(wait, &|_| true))
    }

    /// Explains a request's failure by a later round, if its first failed round also fails in the `original` run
    /// without any fault.
    pub(super) fn explain_new_failure(
        &self,
        request: &RequestSummary,
        original: &RunExplainer<'_>,
    ) -> Option<ExplanationDraft> {
        let (wait, first) = (
            (request.operation.called, request.ended_at().unwrap_or(self.summary.end)),
            self.explain_request(request)?.deciding_round?,
        );
        let [now, before] = [self, original].map(|run| run.read_rounds(wait.0, wait.1));
        let fails_there = |key| {
            before
                .find_counterpart(key, false)
                .is_some_and(|round| round.tally().is_some() && !round.is_won())
        };
        before
            .explain_failure(before.find_counterpart(first.key, false)?)
            .filter(|failure| failure.blamed_faults.is_empty())?;
        now.explain_first_failure(wait, &|round| {
            self.record_time(round.start_record) > first.start_time() && !fails_there(now.round_key(round))
        })
    }

    /// Explains that a request completes so late that a later write takes effect first.
    pub(super) fn explain_overtaking_write(
        &self,
        request: &RequestSummary,
        original: &RunExplainer<'_>,
    ) -> Option<ExplanationDraft> {
        let (at, before) = (request.ended_at()?, original.summary.counterpart(request)?.ended_at()?);
        let is_between = |one: &&RequestSummary| {
            one.is_write() && one.operation.called > before && one.succeeded_at().is_some_and(|own| own < at)
        };
        let write = self.summary.requests.iter().rfind(is_between)?;
        let (request, write) = (describe_request(request), describe_request(write));
        Some(ExplanationDraft::from_clause(words!(
            "{request} is only answered at {ms} ms, after {write} has taken effect",
            request,
            write,
            ms = time_to_ms(at)
        )))
    }

    /// Explains that a request and a write complete in the opposite order to the original run.
    pub(super) fn explain_reordering(
        &self,
        request: &RequestSummary,
        original: &RunExplainer<'_>,
    ) -> Option<ExplanationDraft> {
        let (at, before) = (request.ended_at()?, original.summary.counterpart(request)?.ended_at()?);
        self.summary.requests.iter().filter(|one| one.is_write()).find_map(|write| {
            let is_first = write.succeeded_at()? < at;
            let [first, second] =
                if is_first { [write, request] } else { [request, write] }.map(describe_request);
            (is_first != (original.summary.counterpart(write)?.succeeded_at()? < before)).then(|| {
                ExplanationDraft::from_clause(words!(
                    "{first} is now answered before {second}, and no longer after it",
                    first,
                    second
                ))
            })
        })
    }

    /// Explains why no leader has been elected yet when a request is sent.
    fn explain_late_first_leader(&self, request: &RequestSummary) -> Option<ExplanationDraft> {
        let first = self.summary.leaders.first().filter(|first| first.from.0 > request.operation.called)?;
        let clause = words!(
            "{request} has to wait for the first leader, which takes over at {ms} ms",
            request = describe_request(request),
            ms = time_to_ms(first.from.0)
        );
        let failure = self
            .read_rounds(Time(0), first.from.0)
            .explain_first_failure((Time(0), first.from.0), &|_| true)?;
        Some(failure.truncated(1).append_clause(Some(clause)))
    }

    /// Returns each retry of a request as a separate request.
    fn retries(&self, request: &RequestSummary) -> Vec<RequestSummary> {
        let history = self.cluster.history();
        let place = history.operation_index(request.operation.command.request);
        let timeouts =
            Vec::from_iter(history.timeouts().iter().filter(|one| Some(one.operation_index) == place));
        let retried = timeouts.iter().enumerate().filter(|(_, timeout)| timeout.is_retried);
        let retry = |called: Time, first_timeout_at: Option<Time>| {
            let mut retry = RequestSummary { first_timeout_at, is_undelivered: false, ..*request };
            retry.operation.called = called;
            retry
        };
        retried
            .take(EXAMINED_ROUNDS_MAX)
            .map(|(index, timeout)| retry(timeout.at, timeouts.get(index + 1).map(|next| next.at)))
            .collect()
    }

    /// Extends `plain`, which explains a request's first attempt. If that attempt fails in the same way in both
    /// runs, explains how the retries differ instead.
    pub(super) fn explain_retry_difference(
        &self,
        request: &RequestSummary,
        plain: Option<ExplanationDraft>,
        original: &RunExplainer<'_>,
    ) -> Option<ExplanationDraft> {
        let Some((own, old)) = self.summary.counterpart(request).zip(original.summary.counterpart(request))
        else {
            return plain;
        };
        let [now, before] = [(self, own), (original, old)]
            .map(|(run, one)| run.explain_request(one).map(|explanation| explanation.truncated(1).clauses));
        let times_out_alike =
            own.first_timeout_at.is_some() && self.waiting_period(own) == original.waiting_period(old);
        if now != before && !times_out_alike {
            return plain.map(|plain| {
                let detour = self.describe_wasted_retries(own).filter(|_| plain.clauses.len() == 1);
                plain.with_conclusion(detour)
            });
        }
        let other_obstacle = |run: &RunExplainer<'_>, request: &RequestSummary, other: &RunExplainer<'_>| {
            run.retries(request).iter().find_map(|retry| {
                let is_own = |fault: &FaultSpec| {
                    let since = fault.from.max(retry.operation.called);
                    run.is_relevant(fault)
                        && !other
                            .cluster
                            .faults()
                            .iter()
                            .any(|theirs| theirs.kind == fault.kind && theirs.lasts_at(since))
                };
                run.explain_request(retry).filter(|explanation| explanation.blamed_faults.iter().any(is_own))
            })
        };
        let step = || {
            let period = (own.operation.called, old.succeeded_at().and(own.succeeded_at())?);
            Some(self.explain_step_difference(
                self.first_timing_difference(original, own.operation.returned?.1, period)?,
                original,
            ))
        };
        let is_sooner =
            own.succeeded_at().is_some_and(|at| old.succeeded_at().is_none_or(|before| at < before));
        let obstacle = match is_sooner {
            true => other_obstacle(original, old, self).map(ExplanationDraft::about_original_run),
            false => other_obstacle(self, own, original),
        };
        obstacle.or_else(|| step().filter(|_| now == before)).or(plain)
    }

    /// Describes how much time a client spends on retries to unreachable nodes.
    fn describe_wasted_retries(&self, request: &RequestSummary) -> Option<LocalizedText> {
        let mut lost = self.retries(request);
        lost.retain(|retry| self.explain_undelivered_request(retry).is_some());
        let asked: NodeSet = lost.iter().filter_map(|retry| Some(self.attempts(retry).last()?.0)).collect();
        let total: u64 =
            lost.iter().map(|retry| self.waiting_period(retry)).map(|(from, until)| ms(until - from)).sum();
        (!asked.is_empty()).then(|| {
            words!(
                "the client then spends {total} ms on retries that cannot reach {nodes}",
                total,
                nodes = format_nodes(asked)
            )
        })
    }

    fn describe_undelivered_attempt(
        &self,
        request: &RequestSummary,
        (node, at): (NodeId, Time),
        fault: &FaultSpec,
    ) -> LocalizedText {
        let (request, state) = (describe_request(request), self.describe_fault_state(fault));
        words!(
            "{request} is sent to {node} at {ms} ms, but {state}",
            request,
            node,
            ms = time_to_ms(at),
            state
        )
    }

    /// Explains that the node that the client contacts cannot receive the request.
    fn explain_undelivered_request(&self, request: &RequestSummary) -> Option<ExplanationDraft> {
        let (node, at) = *self.attempts(request).last().filter(|_| request.first_timeout_at.is_some())?;
        let client = self.cluster.plan().clients.get(usize::from(request.operation.command.request.client.0));
        let home = client.and_then(|client| client.target.filter(|_| client.local));
        let arrival = (at, at + self.cluster.plan().network.clients.bounds().1);
        let fault =
            self.stopping_fault(node, arrival).or_else(|| self.link_blocking_fault(home?, node, arrival))?;
        let is_lost =
            request.is_undelivered || fault.until.is_none_or(|until| Some(until) > request.first_timeout_at);
        is_lost.then(|| {
            ExplanationDraft::from_clause(self.describe_undelivered_attempt(request, (node, at), fault))
                .with_blamed_faults([fault])
        })
    }

    /// Explains that the node handling a request crashes or pauses before it replies.
    pub(super) fn explain_stopped_server(&self, request: &RequestSummary) -> Option<ExplanationDraft> {
        let (node, at) = *self.attempts(request).last()?;
        let fault = self
            .stopping_fault(node, (at, self.waiting_period(request).1))
            .filter(|fault| self.is_relevant(fault))?;
        let clause = match fault.from > at {
            true if fault.kind.is_pause() => words!(
                "{node} has not finished {request}, and cannot continue while {state}",
                node,
                request = describe_request(request),
                state = self.describe_fault_state(fault)
            ),
            true => words!(
                "{fault} begins before {node} has finished {request}",
                node,
                request = describe_request(request),
                fault = self.fault_name_with_times(fault)
            ),
            false => self.describe_undelivered_attempt(request, (node, at), fault),
        };
        Some(ExplanationDraft::from_clause(clause).with_blamed_faults([fault]))
    }

    /// Explains a request that its node does not answer while the node's disk is stalled.
    fn stalled_server(&self, request: &RequestSummary) -> Option<ExplanationDraft> {
        let (node, at) = *self.attempts(request).last()?;
        let fault = self
            .disk_stall_of(node, (at, self.waiting_period(request).1))
            .filter(|fault| self.is_relevant(fault))?;
        let is_answered =
            request.operation.returned.is_some_and(|(at, by, _)| by == node && fault.lasts_at(at));
        (!is_answered).then(|| {
            ExplanationDraft::from_clause(self.describe_undelivered_attempt(request, (node, at), fault))
                .with_blamed_faults([fault])
        })
    }

    /// Explains that a request waits for a lock whose holder has crashed or paused.
    fn explain_stopped_lock_holder(&self, request: &RequestSummary) -> Option<ExplanationDraft> {
        let (from, until) = self.waiting_period(request);
        self.summary.lock_holders.iter().filter(|holder| holder.from.0 < until).find_map(|holder| {
            let period = (holder.from.0.max(from), holder.until.map_or(until, |(at, _)| at));
            let fault = self
                .stopping_fault(holder.node, period)
                .filter(|fault| period.0 <= period.1 && self.is_relevant(fault))?;
            let clause = words!(
                "{state} while it holds the lock, so {request} has to wait for its lease to expire",
                state = self.describe_fault_state(fault),
                request = describe_request(request)
            );
            Some(ExplanationDraft::from_clause(clause).with_blamed_faults([fault]))
        })
    }

    /// Returns the trace index of the last non-routine protocol rule applied by the node that replies to a request
    /// or, without a reply, by the last node contacted.
    fn last_server_step(&self, request: &RequestSummary) -> Option<usize> {
        let (trace, (from, until)) = (self.cluster.trace(), self.waiting_period(request));
        let answering = request.operation.returned.filter(|(at, ..)| *at == until).map(|(_, node, _)| node);
        let rules = RecordFilter::of(&[RecordKind::Because])
            .at(answering.or(Some(self.attempts(request).last()?.0))?);
        let last = trace.last(trace.after(from)..trace.after(until), &rules, &mut |index, _| {
            self.record_importance(index) > NoticeLevel::Routine
        });
        self.rule_record_in_same_event(last?)
    }

    /// Explains why a node rejects a request, citing either a failed round, or the node's rule and the faults that
    /// trigger it.
    fn explain_rejection(
        &self,
        request: &RequestSummary,
        reading: &RoundsWindow<'_>,
    ) -> Option<ExplanationDraft> {
        (request.outcome == RequestStatus::Refused).then_some(())?;
        reading.explain_first_failure(self.waiting_period(request), &|_| true).or_else(|| {
            let step = self.last_server_step(request).map(|step| self.describe_step_with_time(step));
            let outage = self
                .explain_overlapping_outage(request)
                .filter(|outage| !outage.blamed_faults.is_empty() || step.is_none());
            Some(outage.unwrap_or_default().truncated(1).append_clause(step))
                .filter(|explanation| !explanation.clauses.is_empty())
        })
    }

    /// Explains the outage period that overlaps most with a request's wait. Skips placeholder outages, which stand
    /// for a run that is stuck at its end, because those are themselves explained by requests.
    fn explain_overlapping_outage(&self, request: &RequestSummary) -> Option<ExplanationDraft> {
        let (from, until) = self.waiting_period(request);
        let shared = |period: &Period| period.until.min(until).0.saturating_sub(period.from.max(from).0);
        let period = self
            .summary
            .outages
            .iter()
            .filter(|outage| !outage.is_placeholder())
            .flat_map(Period::all)
            .filter(|period| shared(period) > 0)
            .max_by_key(shared)?;
        self.explain_outage(&period)
    }
}

impl RoundsWindow<'_> {
    /// Explains the first failed round within a period that satisfies `is_wanted`. Later failures only repeat it or
    /// follow from it.
    fn explain_first_failure(
        &self,
        (from, until): (Time, Time),
        is_wanted: &dyn Fn(&Round) -> bool,
    ) -> Option<ExplanationDraft> {
        let has_failed = |round: &&Round| {
            let period = self.period(round);
            round.tally().is_some_and(|tally| tally.result != RoundResult::Won)
                && period.0 <= until
                && from < period.1
        };
        let failed =
            self.rounds_and_messages.rounds.iter().filter(has_failed).filter(|round| is_wanted(round));
        failed.take(EXAMINED_ROUNDS_MAX).find_map(|round| self.explain_failure(round))
    }

    /// Returns the longest successful round from `from` onwards that satisfies `is_wanted`, and the voter that
    /// completes its quorum.
    pub(super) fn slowest_won_round(
        &self,
        from: Time,
        is_wanted: &dyn Fn(&Round) -> bool,
    ) -> Option<(&Round, NodeId)> {
        let within = self
            .rounds_and_messages
            .rounds
            .iter()
            .filter(|round| round.is_won() && self.period(round).0 >= from);
        let round = within
            .filter(|round| is_wanted(round))
            .max_by_key(|round| self.period(round).1 - self.period(round).0)?;
        let node = round.tally()?.node;
        let last = self
            .messages(round)
            .filter(|one| one.is_counted && one.to == node)
            .max_by_key(|one| one.end_record)?;
        Some((round, last.from))
    }

    /// Explains whose vote the longest round within a period waits for, if that round takes more than a third of
    /// the period or a fault delays it.
    pub(super) fn explain_slowest_round(
        &self,
        (from, until): (Time, Time),
        is_wanted: &dyn Fn(&Round) -> bool,
    ) -> Option<ExplanationDraft> {
        let (round, voter) = self.slowest_won_round(from, is_wanted)?;
        let (period, tally) = (self.period(round), round.tally()?);
        let mut exchanged = self
            .messages(round)
            .filter(|one| [(one.from, one.to), (one.to, one.from)].contains(&(voter, tally.node)));
        let delay = exchanged
            .clone()
            .find_map(|one| self.run.delaying_fault(one.from, one.to, self.run.record_time(one.send_record)));
        let lost = exchanged.find_map(|one| Some((one, self.run.loss_reason(one, false)?.fault()?)));
        let fault = self.run.stopping_fault(voter, period).or(lost.map(|(_, fault)| fault)).or(delay);
        let fault = fault.filter(|fault| self.run.is_relevant(fault));
        let (name, takes) = (self.describe_round(round), period.1 - period.0);
        let mut clause = words!(
            "{name} needs {needed} of {total} votes, so {node} waits {ms} ms for {voter}",
            name,
            needed = tally.count.needed,
            total = tally.count.total,
            node = tally.node,
            ms = ms(takes),
            voter
        );
        if let Some(fault) = fault {
            let reason = match lost.filter(|(_, own)| *own == fault) {
                Some(_) => {
                    words!("{fault} stops the first attempt", fault = self.run.fault_name_with_times(fault))
                }
                None => self.run.describe_fault_state(fault),
            };
            clause = words!("{clause}: {reason}", clause, reason);
        }
        // The requester needs this vote only because other votes cannot arrive.
        let mut missing = self.missing_votes(round);
        missing.retain(|(_, gap)| gap.fault().is_some_and(|own| own.from <= period.1 && Some(own) != fault));
        let (others, blamed) = self.describe_vote_obstacles(round, &missing).unzip();
        let explanation =
            ExplanationDraft { deciding_round: self.explained_round(round), ..blamed.unwrap_or_default() };
        let explanation = explanation
            .with_blamed_faults(fault)
            .append_clause(Some(join_clauses(&Vec::from_iter(others.into_iter().chain([clause])))));
        // Without a fault, the round explains the delay only if it accounts for over a third of it.
        let is_significant = 3 * takes.0 > (until - from).0;
        (fault.is_some() || is_significant).then_some(explanation)
    }
}
