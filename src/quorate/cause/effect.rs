//! Explains how a newly added fault affects the result when the deciding round does not reveal that fault.

use super::bar::ExplainedRound;
use super::explanation::{ExplanationDraft, LEAD_SENTENCES};
use super::run::{RunExplainer, ends_before, format_nodes, join_clauses, time_to_ms};
use super::votes::MissingVoteReason;
use crate::explain::{Focus, Subject, ms};
use crate::model::{NodeId, NodeSet, NoticeLevel, Time};
use crate::rounds::{MessageRole, RoundMessage};
use crate::scenario::words;
use crate::sim::{FaultSpec, Record, RecordFilter, RecordKind};

impl RunExplainer<'_> {
    /// Prepends the effect of the `new` faults to an explanation that mentions none of them, because they are what
    /// distinguishes the two runs.
    pub(super) fn prepend_new_fault_effect(
        &self,
        explanation: ExplanationDraft,
        new: &[FaultSpec],
        focus: Option<&Focus>,
    ) -> ExplanationDraft {
        if new.iter().any(|fault| explanation.mentions_fault(fault)) {
            return explanation;
        }
        let round = explanation.deciding_round.as_ref().filter(|round| !round.is_from_original_run);
        let own_moment = focus.filter(|focus| !focus.is_of_original).and_then(|focus| focus.at);
        let until = round.map(ExplainedRound::end_time).max(own_moment).unwrap_or(self.summary.end);
        let effect = |fault: &FaultSpec| {
            let subject = focus.filter(|focus| !focus.is_of_original).map(|focus| &focus.subject);
            subject
                .and_then(|subject| self.explain_effect_on_request_or_outage(fault, subject))
                .or_else(|| self.explain_fault_effect_on_round(fault, round?))
                .or_else(|| self.explain_fault_effect(fault))
                .or_else(|| {
                    self.explain_silent_node(
                        fault,
                        &explanation,
                        round.map_or(until, ExplainedRound::start_time),
                    )
                })
                .or_else(|| self.explain_earlier_failure(fault, until))
                .or_else(|| {
                    self.explain_last_affected_message(
                        fault,
                        self.first_mentioned_step(&explanation, fault.from)?,
                    )
                })
        };
        // A message that a node misses can decide a change of leader much later.
        let is_takeover =
            focus.is_some_and(|focus| matches!(focus.subject, Subject::Takeover(_) | Subject::Loss(_)));
        let first_stopped = |fault: &FaultSpec| {
            (is_takeover && self.original_fault(fault).is_none())
                .then(|| self.read_rounds(fault.from, until).explain_first_blocked_message(fault))?
        };
        let mut earlier = new.iter().filter(|fault| fault.from <= until);
        match earlier
            .clone()
            .find_map(effect)
            .or_else(|| earlier.find_map(first_stopped))
            .or_else(|| self.explain_early_recovery(&explanation, focus?))
        {
            Some(effect) if explanation.clauses.len() > LEAD_SENTENCES => {
                explanation.without_original().preceded_by(effect.truncated(1))
            }
            Some(effect) => explanation.preceded_by(effect.truncated(1)),
            None => explanation,
        }
    }

    /// Explains how a fault delays a request, or that a node times out waiting for an unreachable node during an
    /// outage.
    fn explain_effect_on_request_or_outage(
        &self,
        fault: &FaultSpec,
        subject: &Subject,
    ) -> Option<ExplanationDraft> {
        if let Subject::Request(request) = subject {
            let wait = (request.operation.called, request.ended_at().unwrap_or(self.summary.end));
            let slow_round = || {
                self.read_rounds(wait.0, wait.1)
                    .explain_slowest_round(wait, &|_| true)
                    .filter(|slow| slow.mentions_fault(fault))
            };
            return self
                .explain_stopped_server(request)
                .filter(|stop| stop.mentions_fault(fault))
                .or_else(slow_round);
        }
        let Subject::Outage(period) = subject else { return None };
        let is_about_it = |step: &usize| {
            let record = self.record(*step);
            let mut others = self
                .involved_nodes(record)
                .into_iter()
                .map(|node| NodeId(node as u8))
                .filter(|node| *node != record.node);
            self.is_triggered_by_timer(*step)
                && record.at() <= period.until
                && fault.lasts_at(record.at())
                && others.any(|node| self.stops_or_isolates(fault, node))
        };
        let step = self.significant_steps(period.from).into_iter().find(is_about_it)?;
        Some(ExplanationDraft::from_clause(join_clauses(&[
            self.describe_fault_state(fault),
            self.describe_step_with_time(step),
        ])))
    }

    /// Describes the first request or reply of a failed round that `fault` blocks or delays.
    fn explain_fault_effect_on_round(
        &self,
        fault: &FaultSpec,
        shown: &ExplainedRound,
    ) -> Option<ExplanationDraft> {
        let reading = self.read_rounds(shown.start_time(), shown.end_time());
        let round = reading.find_counterpart(shown.key, false).filter(|round| !round.is_won())?;
        let (asker, counted) = (shown.requester(), reading.counted_voters(round));
        let is_missed = |one: &&RoundMessage| match one.to == asker {
            true => one.role != MessageRole::Copy && !counted.contains(one.from),
            false => one.from == asker && !round.has_broadcast_votes() && !counted.contains(one.to),
        };
        reading.messages(round).filter(is_missed).find_map(|one| {
            if let Some(gap) = self.loss_caused_by(fault, one) {
                return Some(reading.explain_blocked_message(one, gap));
            }
            let arrives = one.to == asker || one.loss_reason(self.cluster.trace()).is_none();
            let ms =
                (arrives && self.is_delayed_by(fault, one)).then(|| time_to_ms(self.arrival_time(one)))?;
            Some(ExplanationDraft::from_clause(words!(
                "{fault} holds back {message} until {ms} ms",
                fault = self.fault_name_with_times(fault),
                message = reading.describe_message(one),
                ms
            )))
        })
    }

    /// Explains why a node is unresponsive at time `at`, if the node is the leader or the explanation mentions it.
    fn explain_silent_node(
        &self,
        fault: &FaultSpec,
        explanation: &ExplanationDraft,
        at: Time,
    ) -> Option<ExplanationDraft> {
        let leads = |node| {
            self.summary.leaders.iter().any(|own| {
                own.node == node && own.from.0 < fault.from && own.until.is_none_or(|(end, _)| end >= at)
            })
        };
        let is_missed = |node: NodeId| match self.impairment(fault).stops_node(node) {
            true => leads(node) || explanation.contains_text(&format_nodes(NodeSet::only(node))),
            false => {
                self.stops_or_isolates(fault, node)
                    && explanation.contains_text(&format_nodes(NodeSet::only(node)))
                    && explanation.deciding_round.as_ref().is_none_or(|round| round.requester() != node)
            }
        };
        (fault.lasts_at(at) && NodeId::all(self.cluster.rule().nodes()).any(is_missed))
            .then(|| ExplanationDraft::from_clause(self.describe_fault_state(fault)))
    }

    /// Explains a round that fails because of `fault` no later than `until`.
    fn explain_earlier_failure(&self, fault: &FaultSpec, until: Time) -> Option<ExplanationDraft> {
        let reading = self.read_rounds(fault.from, until);
        let failure = reading.explain_narrowest_round(fault.from, &|round, gap| {
            gap.fault() == Some(fault) && reading.explain_failure(round).is_some()
        });
        failure.filter(|one| one.mentions_fault(fault))
    }

    fn loss_caused_by(&self, fault: &FaultSpec, message: &RoundMessage) -> Option<MissingVoteReason<'_>> {
        self.loss_reason(message, false).filter(|gap| gap.fault() == Some(fault))
    }

    fn is_delayed_by(&self, fault: &FaultSpec, message: &RoundMessage) -> bool {
        let sent = self.record_time(message.send_record);
        sent > fault.from && self.delaying_fault(message.from, message.to, sent) == Some(fault)
    }

    /// Explains that a node becomes reachable earlier than in the original run, if this is followed by a new outage
    /// or timeout that no fault explains.
    fn explain_early_recovery(
        &self,
        explanation: &ExplanationDraft,
        focus: &Focus,
    ) -> Option<ExplanationDraft> {
        let fault = self
            .rescheduled_fault(self.original_faults)
            .filter(|fault| explanation.blamed_faults.is_empty() && !explanation.mentions_fault(fault))?;
        self.original_fault(fault).filter(|old| ends_before(fault, old))?;
        let is_cost =
            !focus.is_of_original && matches!(focus.subject, Subject::Outage(_) | Subject::Request(_));
        let at = fault.until.filter(|at| {
            is_cost
                && !explanation.clauses.is_empty()
                && Some(*at) <= focus.at
                && explanation.deciding_round.as_ref().is_none_or(|round| *at <= round.end_time())
        })?;
        let back = format_nodes(
            NodeId::all(self.cluster.rule().nodes())
                .filter(|node| self.stops_or_isolates(fault, *node))
                .collect(),
        );
        (!back.en.is_empty()).then(|| {
            ExplanationDraft::from_clause(words!(
                "the other nodes can reach {back} again from {ms} ms on",
                back,
                ms = time_to_ms(at)
            ))
        })
    }

    /// Returns the node and time of the first protocol action from `since` onwards that `explanation` mentions.
    /// Falls back to the requester and end time of its deciding round.
    fn first_mentioned_step(&self, explanation: &ExplanationDraft, since: Time) -> Option<(NodeId, Time)> {
        let steps = RecordFilter::of(&[]).and_rules(self.cluster.spec(), NoticeLevel::Step);
        let is_mentioned = &mut |step, record: &Record| {
            explanation.mentions_time(record.at())
                && (self.record_importance(step) == NoticeLevel::Notable
                    || explanation.contains_text(&self.describe_step(step)))
        };
        let step =
            self.cluster.trace().first(self.first_record_from(since)..usize::MAX, &steps, is_mentioned);
        let round = explanation.deciding_round.as_ref().filter(|round| !round.is_from_original_run);
        step.map(|step| (self.record(step).node, self.record_time(step)))
            .or(round.map(|round| (round.requester(), round.end_time())))
    }

    /// Describes the last message to `node` that is sent by `until` and is blocked or delayed by `fault`. Falls
    /// back to a message from `node`.
    fn explain_last_affected_message(
        &self,
        fault: &FaultSpec,
        (node, until): (NodeId, Time),
    ) -> Option<ExplanationDraft> {
        let (trace, ends) =
            (self.cluster.trace(), RecordFilter::of(&[RecordKind::Arrive, RecordKind::Vanish]));
        let reading = self.read_rounds_around(until);
        let last = |is_wanted: &dyn Fn(&RoundMessage) -> bool| {
            trace.last(reading.rounds_and_messages.records.clone(), &ends, &mut |end, _| {
                self.message_ending_at(end).is_some_and(|one| {
                    self.record_time(one.send_record) <= until
                        && is_wanted(&one)
                        && (self.is_delayed_by(fault, &one) && one.loss_reason(trace).is_none()
                            || self.loss_caused_by(fault, &one).is_some())
                })
            })
        };
        let end = last(&|one| one.to == node).or_else(|| last(&|one| one.from == node))?;
        let message = self.message_ending_at(end)?;
        Some(match self.loss_caused_by(fault, &message) {
            Some(gap) => reading.explain_blocked_message(&message, gap),
            None => {
                let (fault, from, ms) = (
                    self.fault_name_with_times(fault),
                    message.from,
                    ms(self.record_time(end) - self.record_time(message.send_record)),
                );
                ExplanationDraft::from_clause(match message.to == node {
                    true => words!(
                        "because of {fault}, messages from {from} take about {ms} ms to reach {node}",
                        fault,
                        from,
                        ms,
                        node
                    ),
                    false => {
                        words!("because of {fault}, messages from {from} take about {ms} ms", fault, from, ms)
                    }
                })
            }
        })
    }

    /// Returns the message whose arrival or loss is recorded at trace index `end`. The message may be a heartbeat,
    /// which belongs to no round.
    fn message_ending_at(&self, end: usize) -> Option<RoundMessage> {
        let send_record = self.record(end).sent()?;
        let (from, to, contents) =
            (self.record(send_record).node, self.record(end).node, self.record(send_record).sends()?);
        let (role, round, request) = (MessageRole::Request, None, None);
        Some(RoundMessage {
            send_record,
            end_record: Some(end),
            from,
            to,
            contents,
            role,
            round,
            request,
            is_counted: false,
        })
    }
}
