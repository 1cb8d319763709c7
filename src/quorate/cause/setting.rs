//! Extends an explanation to show how a changed setting, weight or threshold led to the result.

use super::divergence::RunPair;
use super::explanation::{ExplanationDraft, LEAD_SENTENCES};
use super::run::{RunExplainer, time_to_ms};
use super::steps::StepDifference;
use crate::explain::{Focus, Subject};
use crate::model::{NoticeLevel, Time};
use crate::scenario::words;
use crate::sim::RecordKind;

impl RunExplainer<'_> {
    /// Extends an explanation with the step at which a changed setting takes effect.
    pub(super) fn add_setting_effect(
        &self,
        explanation: ExplanationDraft,
        original: &RunExplainer<'_>,
        focus: Option<&Focus>,
    ) -> ExplanationDraft {
        let until = focus.and_then(|focus| focus.at).unwrap_or(self.summary.end);
        if self.explain_lease_difference(original).is_some()
            || self.final_value_range().is_some() && !explanation.clauses.is_empty()
        {
            return explanation;
        }
        if let Some(timeout) = self.explain_spurious_timeout(original, until, &explanation) {
            return explanation.truncated(LEAD_SENTENCES).preceded_by(timeout);
        }
        let (count, own) = (explanation.clauses.len(), explanation.edited_run_clauses());
        let is_mentioned = |step: usize| {
            explanation.mentions_time(self.record_time(step))
                || own.iter().any(|clause| clause.en.contains(&self.describe_step(step).en))
        };
        let own_rule =
            || {
                Some(self.describe_step_with_time(
                    self.first_notable_rule_absent_from(original, self.summary.end)?,
                ))
            };
        let is_decided_by =
            |at: Time| explanation.deciding_round.as_ref().is_some_and(|round| round.end_time() < at);
        let is_waiting = self.summary.requests.iter().any(|one| one.ended_at().is_none());
        let is_of_successor = |step: usize| explanation.timed_out_node == Some(self.record(step).node);
        // A setting may add a round to an election, as PreVote does.
        let is_new_rule = |step: usize| {
            self.record(step)
                .rule()
                .is_some_and(|rule| !original.has_rule_fired(rule.code, original.summary.end))
        };
        let mut steps =
            self.significant_steps(Time(0)).into_iter().filter(|_| original.summary.leaders.len() > 1);
        if let Some(step) = steps.find(|step| {
            is_of_successor(*step)
                && self.is_triggered_by_timer(*step)
                && explanation.mentions_time(self.record_time(*step))
                && is_new_rule(*step)
        }) {
            return explanation.with_conclusion(Some(self.describe_step_with_time(step)));
        }
        // A step that no timer causes, or that moves by less than a round trip, is only a side effect.
        let jitter = self.cluster.plan().round_trip();
        // An explanation with several sentences already covers the mechanism, except for the timeout that triggers it.
        match self.first_step_changed_by_setting(&explanation, original, until) {
            Some(
                StepDifference::DifferentTime(step, _)
                | StepDifference::Changed(step, _)
                | StepDifference::OnlyInEdited(step),
            ) if is_mentioned(step) => explanation,
            // The sentence about the leader change already mentions the timeout.
            Some(StepDifference::DifferentTime(step, _)) if is_of_successor(step) => explanation,
            Some(StepDifference::DifferentTime(step, before))
                if !own.is_empty()
                    && (!self.is_triggered_by_timer(step)
                        || self.record_time(step).0.abs_diff(before.0) <= jitter.0) =>
            {
                explanation
            }
            Some(step @ StepDifference::DifferentTime(..)) => explanation
                .truncated(LEAD_SENTENCES)
                .preceded_by(self.explain_step_difference(step, original)),
            Some(step @ StepDifference::OnlyInEdited(_)) if count < LEAD_SENTENCES || own.is_empty() => {
                explanation.preceded_by(self.explain_step_difference(step, original))
            }
            Some(step @ StepDifference::Changed(..)) if count < LEAD_SENTENCES => {
                let consequence = own_rule().filter(|_| count == 0);
                explanation
                    .followed_by(Some(self.explain_step_difference(step, original)))
                    .with_conclusion(consequence)
            }
            Some(StepDifference::OnlyInOriginal(_)) if count == 0 && own_rule().is_some() => {
                explanation.append_clause(own_rule())
            }
            Some(StepDifference::OnlyInOriginal(_))
                if count > 0 && self.summary.is_stuck() && !is_waiting =>
            {
                explanation
            }
            Some(step @ StepDifference::OnlyInOriginal(old))
                if (count < LEAD_SENTENCES
                    || count == LEAD_SENTENCES
                        && (is_waiting || own.len() == 1)
                        && original.is_triggered_by_timer(old))
                    && !is_decided_by(original.record_time(old)) =>
            {
                explanation.with_conclusion(self.explain_step_difference(step, original).clauses.pop())
            }
            Some(_) | None => explanation,
        }
    }

    /// Returns the first protocol action that differs between the edited and the original run, preferably one after
    /// the start of the faults that lead up to `until`.
    fn first_step_changed_by_setting(
        &self,
        explanation: &ExplanationDraft,
        original: &RunExplainer<'_>,
        until: Time,
    ) -> Option<StepDifference> {
        // If a rule unique to this run fires when the traces diverge, it is the direct effect of the setting.
        let parts_at = self
            .cluster
            .trace()
            .first_difference_time(original.cluster.trace())
            .filter(|_| explanation.edited_run_clauses().is_empty());
        if let Some(step) = parts_at
            .and_then(|at| self.first_rule_absent_from(NoticeLevel::Step, original, at, original.summary.end))
        {
            return Some(StepDifference::OnlyInEdited(step));
        }
        let common = self
            .original_faults
            .iter()
            .filter(|fault| self.cluster.faults().contains(fault) && fault.from <= until);
        let since = explanation
            .blamed_faults
            .iter()
            .map(|fault| fault.from)
            .min()
            .or(common.map(|fault| fault.from).min());
        self.first_step_difference(original, since.unwrap_or_default())
            .or_else(|| self.first_step_difference(original, Time(0)))
    }

    /// Describes the first timeout, no later than `until`, that makes a node abandon a healthy leader.
    fn explain_spurious_timeout(
        &self,
        original: &RunExplainer<'_>,
        until: Time,
        explanation: &ExplanationDraft,
    ) -> Option<ExplanationDraft> {
        // In Byzantine protocols, a timeout indicates a lack of progress rather than a silent leader.
        let trace = Some(self.cluster.trace()).filter(|_| self.cluster.spec().byzantine.is_none())?;
        let changes_role = |step: usize| {
            trace.event(trace.event_of(step)).iter().any(|record| record.kind == RecordKind::Role)
        };
        let steps =
            self.significant_steps(Time(0)).into_iter().take_while(|step| self.record_time(*step) <= until);
        let mut timeouts = steps.filter(|step| {
            self.is_triggered_by_timer(*step)
                && changes_role(*step)
                && !original.has_same_step(self.record(*step))
        });
        let (node, at, (leader, heard)) = timeouts.find_map(|step| {
            let (node, at) = (self.record(step).node, self.record_time(step));
            Some((node, at, self.last_leader_contact(node, at)?))
        })?;
        (!explanation.mentions_time(heard)).then(|| ExplanationDraft::from_clause(words!("{node} times out at {ms} ms although its leader, {leader}, is healthy: it only waits {wait} ms for the next message", node, ms = time_to_ms(at), leader, wait = time_to_ms(at) - time_to_ms(heard))))
    }

    /// Extends the explanation of an outage with the voting round that the new weights or thresholds make faster or
    /// slower, unless it already blames a failed round.
    pub(super) fn add_quorum_effect(
        &self,
        explanation: ExplanationDraft,
        original: &RunExplainer<'_>,
        focus: Option<&Focus>,
    ) -> ExplanationDraft {
        let Some(Focus { subject: Subject::Outage(period), .. }) = focus else { return explanation };
        let has_failure = explanation.deciding_round.as_ref().is_some_and(|round| !round.is_won());
        if has_failure {
            return explanation;
        }
        match RunPair::new(self, original, period.until).explain_quorum_difference(period.from) {
            Some(quorum) => quorum.preceded_by(explanation.without_original()),
            None => explanation,
        }
    }
}
