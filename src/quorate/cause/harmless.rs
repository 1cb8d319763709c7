//! Explains why an edit makes no difference, for example because enough votes remain despite a fault, or because a
//! moved fault has the same effect as before.

use super::explanation::ExplanationDraft;
use super::run::{RoundsWindow, RunExplainer, time_to_ms};
use super::votes::MissingVoteReason;
use crate::explain::Period;
use crate::model::rounds::RequiredReplies;
use crate::model::{NodeId, Time};
use crate::rounds::{Round, RoundMessage, RoundResult};
use crate::scenario::{LocalizedText, words};
use crate::sim::FaultSpec;

impl RunExplainer<'_> {
    /// Explains the effect of a fault: the lease that it affects, the outage that it causes, or the round or
    /// request that it interrupts, in that order of preference.
    pub(super) fn explain_fault_effect(&self, fault: &FaultSpec) -> Option<ExplanationDraft> {
        let is_own = |explanation: &ExplanationDraft| explanation.blamed_faults.contains(fault);
        let outage = || {
            let periods = self
                .summary
                .outages
                .iter()
                .flat_map(|outage| Period::all(outage).map(move |period| (outage, period)));
            let (_, period) = periods
                .filter(|(_, period)| fault.lasts_at(period.from))
                .find(|(outage, period)| self.faults_causing_outage(outage, period).1.contains(&fault))?;
            self.explain_outage(&period)
        };
        let round = || {
            let reading = self.read_rounds(fault.from, self.summary.end);
            let is_stopped = |round: &&Round| {
                reading.tallying_node(round).and_then(|node| self.stopping_fault(node, reading.period(round)))
                    == Some(fault)
            };
            reading
                .rounds_and_messages
                .rounds
                .iter()
                .filter(is_stopped)
                .find_map(|round| reading.explain_failure(round).filter(is_own))
        };
        let request = || {
            let mut waiting =
                self.summary.requests.iter().filter(|one| one.ended_at().is_none_or(|at| at > fault.from));
            let first = waiting.find(|one| {
                self.impairment(fault).stops_node(one.operation.node)
                    && fault.until.is_none_or(|until| one.operation.called < until)
            })?;
            self.explain_request(first)
                .filter(is_own)
                .or_else(|| self.explain_stopped_server(first).filter(is_own))
        };
        self.explain_effect_on_lease(fault).or_else(outage).or_else(round).or_else(request)
    }

    /// Explains the effect of a fault that does not change the outcome of this run.
    pub(super) fn explain_harmless_fault(&self, fault: &FaultSpec) -> ExplanationDraft {
        let margin_or_message = || {
            let reading = self.read_rounds(fault.from, self.summary.end);
            let closest = |is_won| {
                reading.explain_narrowest_round(fault.from, &|round, gap| {
                    round.is_won() == is_won && gap.fault() == Some(fault)
                })
            };
            closest(true).or_else(|| closest(false)).or_else(|| reading.explain_first_blocked_message(fault))
        };
        let explanation = self
            .explain_fault_effect(fault)
            .or_else(margin_or_message)
            .unwrap_or_else(|| ExplanationDraft::from_clause(self.describe_ineffective_fault(fault)));
        ExplanationDraft { blamed_faults: Vec::new(), ..explanation }
    }

    /// Explains why a fault blocks no request and no vote.
    fn describe_ineffective_fault(&self, fault: &FaultSpec) -> LocalizedText {
        let last = self.summary.requests.iter().map(|one| one.ended_at().unwrap_or(self.summary.end)).max();
        let leader = self
            .summary
            .leaders
            .iter()
            .rfind(|leader| leader.from.0 <= fault.from)
            .filter(|_| self.summary.shards.len() == 1);
        let stops = |node: NodeId| self.impairment(fault).stops_node(node);
        let is_redundant = self
            .cluster
            .faults()
            .iter()
            .any(|other| other != fault && other.kind == fault.kind && other.lasts_at(fault.from));
        let is_follower = self.cluster.rule().voters().iter().any(stops)
            && leader.is_some_and(|leader| !stops(leader.node));
        match last {
            _ if fault.from >= self.summary.end => {
                words!("{fault} begins after the run has ended", fault = self.fault_name_with_times(fault))
            }
            _ if is_redundant => {
                words!(
                    "{fault} begins while the same fault is already in effect",
                    fault = self.fault_name_with_times(fault)
                )
            }
            Some(last) if last <= fault.from => {
                words!(
                    "{fault} only begins after the last request has been answered, at {ms} ms",
                    fault = self.fault_name_with_times(fault),
                    ms = time_to_ms(last)
                )
            }
            _ if is_follower => words!(
                "{state}, but it is not the leader, and no round needs it in that time",
                state = self.describe_fault_state(fault)
            ),
            Some(_) | None => {
                words!(
                    "{state}, but this stops no request and no vote",
                    state = self.describe_fault_state(fault)
                )
            }
        }
    }

    /// Explains why a fault that occurred at a different time in the original run is harmless.
    pub(super) fn explain_harmless_rescheduling(
        &self,
        fault: &FaultSpec,
        original: &RunExplainer<'_>,
        old: &FaultSpec,
    ) -> ExplanationDraft {
        let (mut now, before) = (self.explain_harmless_fault(fault), original.explain_harmless_fault(old));
        let is_alike = now
            .deciding_round
            .as_ref()
            .zip(before.deciding_round.as_ref())
            .is_some_and(|(now, before)| now.has_same_title_and_result(before));
        if let Some(clause) = now.clauses.first_mut().filter(|_| is_alike) {
            *clause = words!("as before, {clause}", clause = std::mem::take(clause));
        }
        now
    }

    /// Explains why the changed weights or thresholds make no difference.
    pub(super) fn explain_harmless_vote_change(
        &self,
        original: &RunExplainer<'_>,
    ) -> Option<ExplanationDraft> {
        let (rules, reading) = (&self.summary.configuration, self.read_rounds(Time(0), self.summary.end));
        if rules.is_unanimous() {
            return Some(ExplanationDraft::from_clause(words!(
                "every participant must agree, so weights make no difference"
            )));
        }
        let weighs = |round: &&Round| {
            round.tally().is_some_and(|tally| tally.count.weights.is_some())
                || round.kind.is_some_and(|kind| kind.required_replies == RequiredReplies::PrimaryComponent)
        };
        let spare = |round: &&Round| {
            round.tally().map(|tally| {
                (tally.result != RoundResult::Won, tally.count.total.saturating_sub(tally.count.needed))
            })
        };
        let Some(first) = reading.rounds_and_messages.rounds.iter().filter(weighs).min_by_key(spare) else {
            let is_same = self.cluster.trace().first_difference_time(original.cluster.trace()).is_none();
            return is_same.then(|| {
                ExplanationDraft::from_clause(words!(
                    "no node counts votes in this run, so weights make no difference"
                ))
            });
        };
        let is_dynamic = first.tally().is_some_and(|tally| tally.count.weights.is_none());
        let closest = if is_dynamic {
            reading.describe_conclusion(first).map(ExplanationDraft::from_clause)
        } else {
            reading.explain_narrowest_round(Time(0), &|_, gap| gap.fault().is_some())
        };
        let is_scaled =
            self.summary.shards.len() > 1 && self.scenario.thresholds != original.scenario.thresholds;
        let scaled = is_scaled.then(|| {
            ExplanationDraft::from_clause(words!(
                "each shard scales a threshold to its share of the votes, and rounds up"
            ))
        });
        let explanation =
            closest.or_else(|| reading.explain_success(first)).or_else(|| reading.explain_failure(first))?;
        Some(explanation.preceded_by(scaled.unwrap_or_default()))
    }

    /// Explains the effect of a changed setting that leaves the outcome the same.
    pub(super) fn explain_harmless_setting(&self, original: &RunExplainer<'_>) -> Option<ExplanationDraft> {
        if self.cluster.trace().first_difference_time(original.cluster.trace()).is_none() {
            return Some(ExplanationDraft::from_clause(words!(
                "no step of this run depends on the change: both runs are identical"
            )));
        }
        let now = self
            .first_notable_rule_absent_from(original, self.summary.end)
            .map(|rule| ExplanationDraft::from_clause(self.describe_step_with_time(rule)));
        let before = || {
            Some(
                ExplanationDraft::from_clause(original.describe_step_with_time(
                    original.first_notable_rule_absent_from(self, self.summary.end)?,
                ))
                .about_original_run(),
            )
        };
        let step =
            || Some(self.explain_step_difference(self.first_step_difference(original, Time(0))?, original));
        let unnoticed = || ExplanationDraft::from_clause(words!("the change only affects routine steps"));
        Some(now.or_else(before).or_else(step).unwrap_or_else(unnoticed))
    }
}

impl RoundsWindow<'_> {
    /// Describes the first message that a fault blocks, and when the next message of the same kind arrives.
    pub(super) fn explain_first_blocked_message(&self, fault: &FaultSpec) -> Option<ExplanationDraft> {
        let (run, messages) = (self.run, &self.rounds_and_messages.messages);
        let stopped =
            |one| Some((one, run.loss_reason(one, false).filter(|gap| gap.fault() == Some(fault))?));
        let (message, gap) = messages.iter().find_map(stopped)?;
        let is_copy = |other: &&RoundMessage| {
            (other.from, other.to, other.contents.code) == (message.from, message.to, message.contents.code)
                && other.send_record > message.send_record
        };
        let next =
            messages.iter().filter(is_copy).find(|other| other.loss_reason(run.cluster.trace()).is_none());
        let again = next.and_then(|next| next.end_record).map(|arrival| {
            words!("the next one arrives at {ms} ms", ms = time_to_ms(run.record_time(arrival)))
        });
        Some(self.explain_blocked_message(message, gap).append_clause(again))
    }

    /// Explains the round with the smallest vote margin, among those that end at or after `from` and have a missing
    /// vote that matches `is_wanted`.
    pub(super) fn explain_narrowest_round(
        &self,
        from: Time,
        is_wanted: &dyn Fn(&Round, &MissingVoteReason<'_>) -> bool,
    ) -> Option<ExplanationDraft> {
        let tallied = self
            .rounds_and_messages
            .rounds
            .iter()
            .filter(|round| round.tally().is_some() && self.period(round).1 >= from);
        let touched = tallied
            .map(|round| (round, self.missing_votes(round)))
            .filter(|(round, gaps)| gaps.iter().any(|(_, gap)| is_wanted(round, gap)));
        let margin = |(round, gaps): &(&Round, Vec<(NodeId, MissingVoteReason<'_>)>)| {
            let spare =
                round.tally().map_or(0, |tally| i64::from(tally.count.total) - i64::from(tally.count.needed));
            (
                spare - i64::from(Self::unobtainable_votes(round, gaps).1),
                round.tally().is_some_and(|tally| tally.result != RoundResult::Won),
            )
        };
        let (round, gaps) = touched.min_by_key(margin)?;
        self.explain_failure(round).or_else(|| self.explain_vote_margin(round, &gaps))
    }
}
