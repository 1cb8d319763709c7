//! Explains why an edit improves a run: what goes wrong in the original run, and what prevents it in the edited run.

use super::bar::ExplainedRound;
use super::divergence::RunPair;
use super::explanation::{ExplanationDraft, LEAD_SENTENCES};
use super::request::describe_request;
use super::run::{RunExplainer, time_to_ms};
use crate::explain::{Period, Subject};
use crate::model::{OutageCause, Time};
use crate::scenario::words;
use crate::sim::FaultSpec;

/// Sentences about the original run are added only until the explanation has this many sentences.
const SENTENCES_MAX: usize = 3;

impl RunExplainer<'_> {
    /// Explains why something that goes wrong in the original run goes better in this one.
    pub(super) fn explain_improvement(
        &self,
        subject: &Subject,
        original: &RunExplainer<'_>,
        at: Time,
    ) -> Option<ExplanationDraft> {
        let before = original.explain_without_comparison(subject)?;
        let (moved, kept) =
            (self.rescheduled_fault(&before.blamed_faults), self.unchanged_fault(&before.blamed_faults));
        let own_rule = || {
            self.first_notable_rule_absent_from(original, self.summary.end)
                .map(|rule| ExplanationDraft::from_clause(self.describe_step_with_time(rule)))
        };
        let same_round = || self.same_round_now(&before, at);
        // The fault may no longer matter because of an earlier difference, such as another leader.
        let is_spared = || {
            if let Some(round) =
                moved.and_then(|_| RunPair::new(self, original, at).explain_first_differing_round())
            {
                return round.without_original();
            }
            let pair = moved.is_none().then(|| RunPair::new(self, original, at));
            let divergence = pair.and_then(|pair| {
                pair.explain_divergence(None)
                    .map(|divergence| divergence.truncated(1).followed_by(pair.explain_leader_difference()))
                    .or_else(own_rule)
            });
            let harmless = moved.or(kept).map(|fault| self.explain_harmless_fault(fault).truncated(1));
            // A round that still fails does not explain an improvement.
            let harmless = harmless.filter(|one| {
                moved.is_some() || one.deciding_round.as_ref().is_none_or(ExplainedRound::is_won)
            });
            divergence.unwrap_or_default().truncated(LEAD_SENTENCES).followed_by(harmless)
        };
        let now = match subject {
            Subject::Loss(write) => {
                if let Some(rescue) = self.explain_avoided_loss(write, original) {
                    return Some(rescue);
                }
                own_rule().unwrap_or_default()
            }
            Subject::Outage(period) => {
                let is_leaderless = period.cause.electing_as_no_leader() == OutageCause::NoLeader;
                // A leader that recovers in time does not need to be replaced.
                let is_back = |fault: &&FaultSpec| {
                    fault.from <= period.from && fault.until.is_some_and(|at| at < period.until)
                };
                let returned = moved
                    .filter(is_back)
                    .and_then(|_| RunPair::new(self, original, period.until).explain_leader_difference());
                let shorter = returned.or_else(|| self.explain_outage(&self.matching_outage_period(period)?));
                shorter.or_else(|| same_round().filter(|_| !is_leaderless)).unwrap_or_else(is_spared)
            }
            Subject::Request(request) => {
                let own = self.summary.counterpart(request);
                let completes = || {
                    let at = own?.succeeded_at()?;
                    let clause = words!(
                        "{request} now succeeds at {ms} ms",
                        request = describe_request(request),
                        ms = time_to_ms(at)
                    );
                    let fault = moved
                        .or(kept.filter(|fault| at <= fault.from))
                        .filter(|fault| !fault.lasts_at(at))?;
                    Some(self.add_fault_timing(Some(fault), at, ExplanationDraft::from_clause(clause)))
                };
                let disturbed = own
                    .filter(|own| own.is_rejected_or_timed_out())
                    .and_then(|own| self.explain_request(own));
                // A client sends its next request when the previous one ends, so it may miss the obstacle altogether.
                let shifted = || {
                    let [ms, before] = [own?, request].map(|one| time_to_ms(one.operation.called));
                    let is_apart = own?.ended_at()? <= request.operation.called
                        || request.first_timeout_at? <= own?.operation.called;
                    is_apart.then(|| ExplanationDraft::from_clause(words!("the client now gets to {request} at {ms} ms instead of {before} ms, when nothing holds it up", request = describe_request(request), ms, before)))
                };
                disturbed.or_else(shifted).or_else(same_round).or_else(completes).unwrap_or_else(is_spared)
            }
            Subject::Violation
            | Subject::Reply(_)
            | Subject::Result
            | Subject::Point(_)
            | Subject::Takeover(_)
            | Subject::Rules(..) => ExplanationDraft::default(),
        };
        // Do not repeat what both runs have in common. If the original outage is longer, only its end differs.
        let (mut before, count) = (before, SENTENCES_MAX.saturating_sub(now.clauses.len()));
        before.clauses.retain(|clause| !now.clauses.contains(clause));
        if let Subject::Outage(period) = subject {
            let shared = self
                .shared_recovery_step(period, original)
                .map(|rule| original.describe_step_with_time(rule));
            before.clauses.retain(|clause| Some(clause) != shared.as_ref());
        }
        if matches!(subject, Subject::Outage(_)) && now.deciding_round.is_some() && moved.is_some() {
            before.clauses.drain(..before.clauses.len().saturating_sub(1));
            // If the same round fails in both runs, the two sentences differ only in the times of the fault.
            if let (Some(own), Some(other)) = (&now.deciding_round, &before.deciding_round)
                && own.has_same_title_and_result(other)
                && own.start_time() == other.start_time()
            {
                before.clauses.retain(|clause| Some(clause) != before.round_failure_clause.as_ref());
            }
        }
        Some(now.followed_by(Some(before.truncated(count).about_original_run())))
    }

    /// Describes how the round that `before` blames in the original run goes in this run.
    fn same_round_now(&self, before: &ExplanationDraft, at: Time) -> Option<ExplanationDraft> {
        let moved = self.rescheduled_fault(&before.blamed_faults);
        let reading = self.read_rounds_around(at);
        let round = reading.find_counterpart(before.deciding_round.as_ref()?.key, false)?;
        match round.tally() {
            None => Some(ExplanationDraft::from_clause(words!(
                "{name} now needs no confirmation",
                name = reading.describe_round(round)
            ))),
            Some(_) => {
                let margin = reading
                    .explain_vote_margin(round, &reading.missing_votes(round))
                    .filter(|_| round.is_won() && !before.blamed_faults.is_empty());
                margin.or_else(|| {
                    let of_asker = self.rescheduled_fault(self.original_faults).filter(|fault| {
                        round.requesters.iter().any(|node| self.impairment(fault).stops_node(node))
                    });
                    Some(self.add_fault_timing(
                        moved.or(of_asker),
                        reading.period(round).1,
                        reading.explain_success(round)?,
                    ))
                })
            }
        }
    }

    /// Returns the trace index of the protocol action that ends an outage period in the `original` run, if this run
    /// performs the same action at the same time.
    fn shared_recovery_step(&self, period: &Period, original: &RunExplainer<'_>) -> Option<usize> {
        let outage = original.summary.outages.iter().find(|outage| outage.until == period.until)?;
        let rule = original.rule_record_explaining_event(outage.end_event?)?;
        self.has_same_step(original.record(rule)).then_some(rule)
    }

    /// Returns the outage period of this run that best matches a longer `period` of the original run.
    pub(super) fn matching_outage_period(&self, period: &Period) -> Option<Period> {
        let all = self.summary.outages.iter().flat_map(Period::all).filter(|own| own.shard == period.shard);
        let overlap =
            |own: &Period| own.until.min(period.until).0.saturating_sub(own.from.max(period.from).0);
        all.filter(|own| overlap(own) > 0 || own.cause.id() == period.cause.id()).max_by_key(overlap)
    }
}
