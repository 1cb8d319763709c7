//! Explains why an edit changes the result of the averaging protocol, which has no votes. The cause is different
//! starting values, a step in which only one of two neighbours updates its value, or the number of rounds.

use super::explanation::ExplanationDraft;
use super::run::{RunExplainer, time_to_ms};
use crate::explain::ms;
use crate::model::{NodeId, Time};
use crate::scenario::{LocalizedText, words};
use crate::sim::{FaultSpec, FaultType, RecordDetail, RecordKind};
use crate::verdict::RunResult;

/// The range of the nodes' values at the end of a run.
#[derive(Clone, Copy)]
pub(super) struct FinalValueRange {
    min: i64,
    max: i64,
    /// The time at which the values converge, if they do.
    converged_at: Option<Time>,
}

fn explain_mean_shift(reason: LocalizedText) -> ExplanationDraft {
    ExplanationDraft::from_clause(words!(
        "{reason}, so in some rounds only one of two neighbours gets the other’s value in time. Each such one-sided step shifts the mean",
        reason
    ))
}

impl RunExplainer<'_> {
    pub(super) fn final_value_range(&self) -> Option<FinalValueRange> {
        let Some((RunResult::Mean(min, max), at)) = self.summary.result else { return None };
        Some(FinalValueRange { min, max, converged_at: (max - min <= 1).then_some(at) })
    }

    /// Returns the largest number of rounds that any node completes within a period.
    fn count_averaging_rounds(&self, from: Time, until: Time) -> usize {
        let trace = self.cluster.trace();
        let timers = trace.select(trace.after(from)..trace.after(until), &[RecordKind::Timer], &[]);
        let of_node = |node| timers.iter().filter(|timer| self.record(**timer).node == node).count();
        NodeId::all(self.cluster.rule().nodes()).map(of_node).max().unwrap_or(0)
    }

    /// Explains why averaging ends with different values or at a different time, or returns `None` for other
    /// protocols. `is_point` means that the runs differ in reaching a coverage point, which can reveal a shift of
    /// the mean that is too small to see in the values.
    pub(super) fn explain_averaging(
        &self,
        original: &RunExplainer<'_>,
        is_point: bool,
    ) -> Option<ExplanationDraft> {
        let (now, before) = (self.final_value_range()?, original.final_value_range()?);
        let fault = self.changed_fault(original, &[]);
        let has_other_mean = now.min > before.max || now.max < before.min;
        match fault {
            Some(fault)
                if has_other_mean
                    || is_point
                        && before.converged_at.is_none_or(|at| fault.from < at)
                        && matches!(fault.kind, FaultType::Crash { .. }) =>
            {
                self.explain_one_sided_update(fault)
            }
            None if has_other_mean => {
                self.explain_starting_values(original).or_else(|| self.explain_short_rounds())
            }
            Some(_) | None => {
                let separation = fault.map(|fault| {
                    let state = self.describe_fault_state(fault);
                    ExplanationDraft::from_clause(words!(
                        "{state}, so some values do not mix in that time",
                        state
                    ))
                    .with_blamed_faults([fault])
                });
                Some(
                    separation
                        .unwrap_or_default()
                        .append_clause(self.describe_convergence_speed(now, fault, original)),
                )
            }
        }
    }

    /// Describes how many rounds the values need to converge compared with the original run, or that the run ends
    /// too early.
    fn describe_convergence_speed(
        &self,
        values: FinalValueRange,
        fault: Option<&FaultSpec>,
        original: &RunExplainer<'_>,
    ) -> Option<LocalizedText> {
        let (end, needed) = (
            self.summary.end,
            original.count_averaging_rounds(Time(0), original.final_value_range()?.converged_at?),
        );
        let repair = fault.map(|fault| fault.until.unwrap_or(end));
        let rounds =
            self.count_averaging_rounds(repair.unwrap_or_default(), values.converged_at.unwrap_or(end));
        Some(match (values.converged_at, repair) {
            (Some(at), _) if fault.is_some_and(|fault| at <= fault.from) => {
                words!("they have already converged at {ms} ms", ms = time_to_ms(at))
            }
            (_, Some(_)) if rounds == 0 => return None,
            (Some(at), None) if rounds == needed => words!(
                "the values still need {rounds} rounds to converge, but a round now takes {ms} ms",
                rounds,
                ms = time_to_ms(Time(at.0 / rounds.max(1) as u64))
            ),
            (Some(_), None) => words!(
                "each round only mixes the values of neighbours, and they now need {rounds} rounds to converge instead of {needed}",
                rounds,
                needed
            ),
            (Some(_), Some(_)) => words!("they then need {rounds} more rounds to converge", rounds),
            (None, None) => words!(
                "each round only mixes the values of neighbours, and the {rounds} rounds of this run are too few for them to converge",
                rounds
            ),
            (None, Some(_)) => {
                words!("the run ends {rounds} rounds later, before the values have converged", rounds)
            }
        })
    }

    /// Explains that a fault, such as a crash in the middle of a round, shifts the mean because only one side
    /// updates its value. The messages lost in later rounds cancel out.
    fn explain_one_sided_update(&self, fault: &FaultSpec) -> Option<ExplanationDraft> {
        let FaultType::Crash { node, .. } = fault.kind else {
            return Some(explain_mean_shift(self.describe_fault_state(fault)).with_blamed_faults([fault]));
        };
        let reading = self.read_rounds(fault.from, fault.from);
        let round =
            reading.rounds_and_messages.rounds.iter().rfind(|round| round.requesters.contains(node))?;
        let clause = words!(
            "{fault} comes after {node} has sent its value for “{title}”, but before its own update. Only its neighbours move, and any such one-sided step shifts the mean",
            fault = self.fault_name_with_times(fault),
            node,
            title = reading.round_title(round)
        );
        Some(ExplanationDraft::from_clause(clause).with_blamed_faults([fault]))
    }

    /// Explains that a round ends before some of its messages arrive.
    fn explain_short_rounds(&self) -> Option<ExplanationDraft> {
        let trace = self.cluster.trace();
        let (end, timer) = trace.of_kind(RecordKind::Timer).next()?;
        let delays = trace.records()[..end].iter().filter_map(|record| {
            if let RecordDetail::Send { takes, .. } = record.detail() { Some(takes) } else { None }
        });
        let (length, delay) = (time_to_ms(timer.at()), ms(delays.max()?));
        (length < delay).then(|| {
            explain_mean_shift(words!(
                "a round lasts {length} ms, but a message can take {delay} ms",
                length,
                delay
            ))
        })
    }

    /// Explains that the nodes start from different values than in the original run.
    fn explain_starting_values(&self, original: &RunExplainer<'_>) -> Option<ExplanationDraft> {
        let [now, before] = [self, original].map(|run| run.cluster.rule().weights());
        let sum = |weights: &[u8]| weights.iter().copied().map(u32::from).sum::<u32>();
        let is_lossless = self.cluster.faults().is_empty() && self.cluster.plan().network.loss_ppm == 0;
        let clause = match now == before {
            true if is_lossless && self.has_different_first_step(original) => {
                words!("the nodes start from other values, and converge to the mean of those")
            }
            true => return None,
            false => words!(
                "the nodes converge to the mean of their {count} starting values, whose sum is now {sum} instead of {before}",
                count = now.len(),
                sum = sum(now),
                before = sum(before)
            ),
        };
        Some(ExplanationDraft::from_clause(clause))
    }

    fn has_different_first_step(&self, original: &RunExplainer<'_>) -> bool {
        let first =
            |run: &RunExplainer<'_>| run.most_notable_rule_record(1).and_then(|rule| run.record(rule).rule());
        first(self) != first(original)
    }
}
