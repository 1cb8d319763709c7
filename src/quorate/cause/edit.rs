//! Explains the differences between the original and the edited run. They are tried in order of importance until
//! one has a cause.

use super::bar::ExplainedRound;
use super::divergence::RunPair;
use super::explanation::{ExplanationDraft, LEAD_SENTENCES};
use super::request::describe_request;
use super::run::{RoundsWindow, RunExplainer, as_clause, time_to_ms};
use super::{Cause, rules};
use crate::explain::{Focus, Period, RunComparison, Subject};
use crate::model::{Outcome, Time};
use crate::rounds::{Round, RoundResult};
use crate::scenario::{Scenario, words};
use crate::sim::SimulatedRun;
use crate::verdict::{Outage, RequestSummary, RolePeriod, RunResult};

impl Cause {
    /// Returns the event in which a proposer selects the value that is eventually chosen.
    pub(crate) fn value_selection_event(scenario: &Scenario, run: &dyn SimulatedRun) -> Option<u32> {
        let run = RunExplainer::new(scenario, run);
        let Some((RunResult::Chosen(_), at)) = run.summary.result else { return None };
        let end = run.read_rounds_around(at).value_selection_round(at)?.tally()?.end_record?;
        Some(run.cluster.trace().event_of(end))
    }

    /// Explains how an edit changed the outcome using only the edited run, for when recomputing the original run
    /// would take too long.
    pub(crate) fn from_edited_run(
        comparison: &RunComparison,
        scenario: &Scenario,
        run: &dyn SimulatedRun,
    ) -> Self {
        let run = RunExplainer::new(scenario, run);
        let mut own = comparison.focuses.iter().filter(|focus| !focus.is_of_original);
        Self::from_draft(
            own.find_map(|focus| run.explain_without_comparison(&focus.subject)).unwrap_or_default(),
            None,
        )
    }
}

impl RunExplainer<'_> {
    /// Explains a lost write, violation, failed request, outage or quorum property from this run alone, without
    /// comparing it with another run.
    pub(super) fn explain_without_comparison(&self, subject: &Subject) -> Option<ExplanationDraft> {
        let witness = || {
            self.summary
                .witness
                .as_ref()
                .map(|witness| ExplanationDraft::from_clause(as_clause(&|lang| witness.sentence(lang))))
        };
        match subject {
            Subject::Loss(write) => self.explain_lost_write(write).or_else(witness),
            Subject::Violation => witness(),
            Subject::Request(request) => self.explain_request(request),
            Subject::Outage(period) => self.explain_outage(period),
            Subject::Rules(fact, effect) => {
                rules::explain_quorum_fact(fact, *effect, &self.summary.configuration)
                    .map(ExplanationDraft::from_clause)
            }
            Subject::Reply(_) | Subject::Result | Subject::Point(_) | Subject::Takeover(_) => None,
        }
    }

    /// Explains a difference between this run and the original run.
    pub(super) fn explain_difference(
        &self,
        focus: &Focus,
        original: &RunExplainer<'_>,
    ) -> Option<ExplanationDraft> {
        let at = focus.at.unwrap_or(self.summary.end);
        let is_about_lock = matches!(focus.subject, Subject::Result | Subject::Point(_) | Subject::Violation)
            || matches!(focus.subject, Subject::Request(request) if request.succeeded_at().is_some())
            || matches!(focus.subject, Subject::Takeover(tenure) if self.summary.lock_holders.contains(&tenure));
        if is_about_lock && let Some(lease) = self.explain_lease_difference(original) {
            return Some(lease);
        }
        match &focus.subject {
            Subject::Reply(request) => self.explain_reply(self.summary.counterpart(request)?, original),
            Subject::Result => {
                self.explain_averaging(original, false).or_else(|| self.explain_result(original))
            }
            Subject::Point(at) => self
                .explain_averaging(original, true)
                .or_else(|| self.explain_coverage_point_difference(*at, focus.is_of_original, original)),
            Subject::Takeover(tenure) => self.explain_takeover(tenure, focus.is_of_original, original),
            Subject::Violation => {
                let divergence =
                    RunPair::new(self, original, at).explain_divergence(None).unwrap_or_default();
                Some(match focus.is_of_original {
                    true => divergence.truncated(LEAD_SENTENCES).followed_by(
                        original
                            .explain_without_comparison(&focus.subject)
                            .map(ExplanationDraft::about_original_run),
                    ),
                    // A failed round explains a violation only if a new fault made it fail.
                    false
                        if divergence.deciding_round.as_ref().is_some_and(|round| !round.is_won())
                            && divergence
                                .blamed_faults
                                .iter()
                                .all(|fault| self.original_faults.contains(fault)) =>
                    {
                        self.explain_without_comparison(&focus.subject)?
                    }
                    false => {
                        divergence.truncated(1).followed_by(self.explain_without_comparison(&focus.subject))
                    }
                })
            }
            Subject::Request(request) => {
                let plain = if focus.is_of_original {
                    self.explain_improvement(&focus.subject, original, at)
                } else {
                    self.explain_new_failure(request, original).or_else(|| self.explain_request(request))
                };
                self.explain_retry_difference(request, plain, original)
            }
            subject if focus.is_of_original => self.explain_improvement(subject, original, at),
            Subject::Outage(period) => {
                let whole = self.summary.outages.iter().find(|outage| outage.covers(period.from));
                let whole = Period { from: whole.map_or(period.from, Outage::start_time), ..*period };
                let before = original
                    .matching_outage_period(&whole)
                    .and_then(|period| original.explain_outage(&period)?.round_failure_clause);
                self.explain_outage_difference(period, before.as_ref())
            }
            Subject::Loss(_) | Subject::Rules(..) => self.explain_without_comparison(&focus.subject),
        }
    }

    /// Explains the value that a request returns, using the first round that the responding node starts for it.
    fn explain_reply(
        &self,
        request: &RequestSummary,
        original: &RunExplainer<'_>,
    ) -> Option<ExplanationDraft> {
        let (at, node, _) = request.operation.returned?;
        if let Some(order) = self
            .explain_successor_difference(request, original)
            .or_else(|| self.explain_overtaking_write(request, original))
        {
            return Some(order);
        }
        let pair = RunPair::new(self, original, at);
        if let Some(overlap) = self.explain_absent_siblings(request, &pair) {
            return Some(overlap);
        }
        let is_own = |round: &&Round| {
            round.tally().is_some_and(|tally| tally.node == node && tally.result == RoundResult::Won)
                && (request.operation.called..at).contains(&pair.edited.period(round).0)
        };
        let deciding = pair.edited.rounds_and_messages.rounds.iter().find(is_own);
        let conclusion = deciding
            .filter(|round| round.log_index.is_none())
            .and_then(|round| pair.edited.describe_conclusion(round));
        // An earlier request may fail before its first round starts.
        let fails_now = |own: &&RequestSummary| {
            own.operation.called < at
                && own.is_rejected_or_timed_out()
                    != original.summary.counterpart(own).is_some_and(RequestSummary::is_rejected_or_timed_out)
        };
        let earlier = || {
            let own = self.summary.requests.iter().find(fails_now)?;
            let succeeds = || {
                Some(ExplanationDraft::from_clause(words!(
                    "{request} now succeeds at {ms} ms",
                    request = describe_request(own),
                    ms = time_to_ms(own.ended_at()?)
                )))
            };
            if own.is_rejected_or_timed_out() { self.explain_request(own) } else { succeeds() }
        };
        let Some(divergence) = pair.explain_divergence(deciding).or_else(earlier) else {
            return self.explain_reordering(request, original);
        };
        // If the runs diverge in an earlier round, link that round to the reply with a step that only this run takes.
        let is_earlier = divergence
            .deciding_round
            .as_ref()
            .is_some_and(|round| round.start_time() < request.operation.called);
        let link = self
            .first_step_absent_from(original, at)
            .filter(|_| is_earlier)
            .map(|rule| self.describe_step_with_time(rule));
        Some(
            divergence
                .truncated(LEAD_SENTENCES - usize::from(link.is_some()))
                .with_conclusion(link)
                .with_conclusion(conclusion),
        )
    }

    /// Explains that a read no longer returns siblings because two writes are no longer concurrent.
    fn explain_absent_siblings(&self, read: &RequestSummary, pair: &RunPair<'_>) -> Option<ExplanationDraft> {
        let original = pair.original.run;
        let has_siblings =
            |read: &RequestSummary| matches!(read.operation.returned, Some((.., Outcome::Siblings { .. })));
        (!has_siblings(read) && has_siblings(original.summary.counterpart(read)?)).then_some(())?;
        let writes = self
            .summary
            .requests
            .iter()
            .filter(|one| one.is_write() && one.operation.called < read.operation.called);
        writes.clone().zip(writes.skip(1)).find_map(|(first, second)| {
let (at, next) = (first.succeeded_at()?, second.operation.called);
(at <= next && original.summary.counterpart(first)?.ended_at().is_none_or(|before| before > next)).then_some(())?;
let round = pair.edited.rounds_and_messages.rounds.iter().rfind(|round| round.is_won() && (first.operation.called..at).contains(&pair.edited.period(round).0))?;
let success = self.add_fault_timing(self.rescheduled_fault(self.original_faults), at, pair.edited.explain_success(round)?);
let order = words!("{first} is therefore acknowledged before {second} is sent, and the two are no longer concurrent", first = describe_request(first), second = describe_request(second));
Some(success.append_clause(Some(order)).append_clause(self.first_step_absent_from(original, read.operation.called).map(|rule| self.describe_step_with_time(rule))))
})
    }

    /// Explains why a different value is chosen, or why a transaction has a different outcome.
    fn explain_result(&self, original: &RunExplainer<'_>) -> Option<ExplanationDraft> {
        let result = self.summary.result.as_ref();
        let until = if let Some((RunResult::Chosen(_), at)) = result { *at } else { self.summary.end };
        let first_change =
            self.cluster.trace().first_difference_time(original.cluster.trace()).unwrap_or(until);
        // Transactions may last much longer than the trace window that is analysed.
        let mut pair = RunPair::new(self, original, until.min(first_change));
        pair.extend_cutoff(until);
        let deciding = matches!(result, Some((RunResult::Chosen(_), _)))
            .then(|| pair.edited.value_selection_round(until))
            .flatten();
        let own_rule = || {
            self.first_notable_rule_absent_from(original, until)
                .map(|rule| self.describe_step_with_time(rule))
        };
        // In Paxos Commit, a ballot fixes the outcome of a transaction in the same way.
        let is_ballot = |round: &&Round| {
            round.log_index.is_none()
                && self.summary.leaders.is_empty()
                && round.tally().is_some_and(|tally| tally.count.weights.is_some())
        };
        let ballot = deciding.or_else(|| pair.edited.value_selection_round(result?.1).filter(is_ballot));
        let conclusion = ballot.and_then(|round| pair.edited.describe_conclusion(round)).or_else(own_rule);

        let disturbed = || {
            let request = self.summary.requests.iter().find(|one| one.is_rejected_or_timed_out())?;
            let explanation = self.explain_stopped_server(request).or_else(|| self.explain_request(request));
            explanation.filter(|explanation| {
                explanation.deciding_round.as_ref().is_none_or(|round| round.start_time() < until)
            })
        };
        let divergence = deciding
            .and_then(|round| pair.explain_missed_value(round))
            .or_else(|| pair.explain_divergence(deciding))
            .or_else(disturbed);
        // The conclusion describes this run, so it precedes the sentences about the original run.
        let divergence = divergence.or_else(|| Some(ExplanationDraft::from_clause(conclusion.clone()?)))?;
        let lacks_contrast = ballot.is_none()
            && divergence.edited_run_clauses().len() == 1
            && !divergence.deciding_round.as_ref().is_some_and(ExplainedRound::is_won);
        // A timeout only initiates an abort. The decision is made in response to a message.
        let is_decision = |step: &usize| {
            let is_own = original
                .record(*step)
                .rule()
                .is_some_and(|rule| !self.has_rule_fired(rule.code, self.summary.end));
            is_own && original.triggering_send_record(original.cluster.trace().event_of(*step)).is_some()
        };
        let before = (lacks_contrast && matches!(result, Some((RunResult::Committed, _))))
            .then(|| original.significant_steps(first_change).into_iter().find(is_decision))
            .flatten();
        let divergence = if before.is_some() { divergence.without_original() } else { divergence };
        Some(divergence.with_conclusion(conclusion).followed_by(before.map(|rule| {
            ExplanationDraft::from_clause(original.describe_step_with_time(rule)).about_original_run()
        })))
    }

    /// Explains why only one of the original and edited runs reaches a coverage point (a noteworthy protocol state)
    /// at time `at`.
    fn explain_coverage_point_difference(
        &self,
        at: Time,
        is_of_original: bool,
        original: &RunExplainer<'_>,
    ) -> Option<ExplanationDraft> {
        let (run, pair) = (if is_of_original { original } else { self }, RunPair::new(self, original, at));
        let trace = run.cluster.trace();
        let events = trace.events_until(Time(at.0.saturating_sub(1))) + 1..=trace.events_until(at);
        let rule = events
            .filter_map(|event| run.most_notable_rule_record(event))
            .rev()
            .max_by_key(|rule| run.record_importance(*rule));
        // The step that reaches the situation is often routine. A rule that the other run never applies is more
        // informative.
        let rule = run
            .first_notable_rule_absent_from(if is_of_original { self } else { original }, run.summary.end)
            .or(rule);
        let step = rule.map(|rule| ExplanationDraft::from_clause(run.describe_step_with_time(rule)));
        let divergence = rule
            .and_then(|rule| pair.explain_arrival_difference(trace.event_of(rule), is_of_original))
            .or_else(|| pair.explain_divergence(None))
            .or_else(|| {
                Some(self.explain_step_difference(
                    self.first_step_difference(original, self.changed_fault(original, &[])?.from)?,
                    original,
                ))
            });
        match is_of_original {
            true => Some(
                divergence
                    .unwrap_or_default()
                    .without_original()
                    .truncated(LEAD_SENTENCES)
                    .followed_by(step.map(ExplanationDraft::about_original_run)),
            ),
            false => divergence
                .map(|divergence| {
                    divergence
                        .truncated(LEAD_SENTENCES)
                        .with_conclusion(rule.map(|rule| run.describe_step_with_time(rule)))
                })
                .or(step),
        }
    }

    /// Explains why a node becomes leader or acquires a lock in only one of the two runs.
    fn explain_takeover(
        &self,
        tenure: &RolePeriod,
        is_of_original: bool,
        original: &RunExplainer<'_>,
    ) -> Option<ExplanationDraft> {
        let (run, other, at) =
            if is_of_original { (original, self, tenure.from.0) } else { (self, original, tenure.from.0) };
        let pair = RunPair::new(self, original, at);
        let deciding = pair.edited.round_won_in_event(tenure.from.1).filter(|_| !is_of_original);
        let rival = other
            .summary
            .leaders
            .iter()
            .chain(&other.summary.lock_holders)
            .filter(|own| own.node != tenure.node);
        let rival = rival.min_by_key(|own| own.from.0.0.abs_diff(at.0)).filter(|_| !is_of_original);
        let is_new = |fault: &&_| self.is_relevant(fault) && !original.cluster.faults().contains(fault);
        let stopped = rival
            .and_then(|rival| self.stopping_fault(rival.node, (rival.from.0, rival.from.0)))
            .filter(is_new);
        let step = || {
            run.rule_record_explaining_event(tenure.from.1)
                .filter(|_| deciding.is_none())
                .or(run.most_notable_rule_record(tenure.from.1))
                .map(|rule| run.describe_step_with_time(rule))
        };
        let outage = run.summary.outages.iter().flat_map(Period::all).find(|period| period.until == at);
        if is_of_original {
            let before = outage
                .map(Subject::Outage)
                .and_then(|outage| self.explain_improvement(&outage, original, at));
            return before.or_else(|| {
                Some(
                    pair.explain_divergence(None).unwrap_or_default().truncated(LEAD_SENTENCES).followed_by(
                        step().map(|step| ExplanationDraft::from_clause(step).about_original_run()),
                    ),
                )
            });
        }
        let absence = stopped.zip(rival).map(|(fault, rival)| {
            let (state, ms) = (self.describe_fault_state(fault), time_to_ms(rival.from.0));
            ExplanationDraft::from_clause(words!(
                "{state}, so it cannot win at {ms} ms as it does in the original run",
                state,
                ms
            ))
            .with_blamed_faults([fault])
        });
        let defeat = || {
            let won = pair.original.round_won_in_event(rival?.from.1)?;
            let own = pair
                .edited
                .find_counterpart(pair.original.round_key(won), false)
                .filter(|own| pair.edited.period(own).0 < at)?;
            pair.edited.explain_failure(own)
        };
        let election = || {
            let timeout = self
                .rule_record_in_same_event(deciding?.start_record)
                .filter(|rule| stopped.is_none() && self.is_triggered_by_timer(*rule));
            Some(
                pair.edited.explain_success(deciding?)?.preceded_by(
                    ExplanationDraft::default()
                        .append_clause(timeout.map(|rule| self.describe_step_with_time(rule))),
                ),
            )
        };
        let divergence = || {
            // If the first leader is the same node at another time, it does not matter who votes for it.
            let is_only_moved = [self, original]
                .map(|run| run.summary.leaders.first().map(|first| first.node))
                == [Some(tenure.node); 2]
                && self.summary.leaders.first() == Some(tenure);
            let divergence = if is_only_moved {
                pair.explain_first_differing_round()
            } else {
                pair.explain_divergence(deciding)
            };
            divergence.filter(|divergence| divergence.deciding_round.is_some() || outage.is_none())
        };
        match absence.or_else(defeat).or_else(divergence) {
            Some(divergence) if divergence.deciding_round.as_ref().is_some_and(ExplainedRound::is_won) => {
                Some(divergence)
            }
            Some(divergence)
                if divergence.deciding_round.is_none() && stopped.is_some() && deciding.is_some() =>
            {
                Some(divergence.followed_by(election()))
            }
            Some(divergence) => Some(divergence.truncated(LEAD_SENTENCES).with_conclusion(step())),
            None => outage
                .and_then(|period| self.explain_outage(&period))
                .or_else(election)
                .or_else(|| step().map(ExplanationDraft::from_clause)),
        }
    }
}

impl RoundsWindow<'_> {
    /// Returns the round that selects the value chosen at time `chosen`, which is the winning proposer's prepare round.
    fn value_selection_round(&self, chosen: Time) -> Option<&Round> {
        let is_won = |round: &&Round| round.is_won();
        let accept = self
            .rounds_and_messages
            .rounds
            .iter()
            .filter(is_won)
            .rfind(|round| self.period(round).0 < chosen)?;
        self.round_won_in_event(self.run.cluster.trace().event_of(accept.start_record)).or(Some(accept))
    }
}
