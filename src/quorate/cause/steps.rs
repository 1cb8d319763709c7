//! Compares the steps that nodes take in two runs. This finds differences that votes do not reveal, such as a
//! setting that changes a timeout or a decision, or a step that a stopped node misses.

use super::explanation::ExplanationDraft;
use super::run::{RunExplainer, time_to_ms};
use crate::model::{ArgKind, NodeId, NoticeLevel, Time};
use crate::scenario::words;
use crate::sim::{Record, RecordFilter, RecordKind};

/// The maximum number of node actions to read from each run when looking for the first difference between two runs.
const STEPS_MAX: usize = 200;

/// The first step at which an edited run differs from the original. Each `usize` is the index of a trace record.
#[derive(Clone, Copy)]
pub(super) enum StepDifference {
    /// The edited run takes the same step at a different time. The second field is the original time.
    DifferentTime(usize, Time),
    /// A node acts differently in the edited run. The fields are the action's trace indices in the edited and the
    /// original run.
    Changed(usize, usize),
    /// The node action at this trace index occurs only in the edited run.
    OnlyInEdited(usize),
    /// The node action at this trace index occurs only in the original run.
    OnlyInOriginal(usize),
}

impl RunExplainer<'_> {
    /// Returns the trace index of the first notable protocol rule that a node applies by `until` in this run, but
    /// never in the `other` run.
    pub(super) fn first_notable_rule_absent_from(
        &self,
        other: &RunExplainer<'_>,
        until: Time,
    ) -> Option<usize> {
        self.first_rule_absent_from(NoticeLevel::Notable, other, until, other.summary.end)
    }

    /// Returns the trace index of the first non-routine protocol rule that a node applies by `until` in this run,
    /// but not by then in the `other` run.
    pub(super) fn first_step_absent_from(&self, other: &RunExplainer<'_>, until: Time) -> Option<usize> {
        self.first_rule_absent_from(NoticeLevel::Step, other, until, until)
    }

    pub(super) fn has_rule_fired(&self, code: u8, until: Time) -> bool {
        let trace = self.cluster.trace();
        trace
            .first(
                0..trace.after(until),
                &RecordFilter::of(&[]).and(RecordKind::Because, code),
                &mut |_, _| true,
            )
            .is_some()
    }

    pub(super) fn first_rule_absent_from(
        &self,
        least: NoticeLevel,
        other: &RunExplainer<'_>,
        until: Time,
        others_until: Time,
    ) -> Option<usize> {
        let (trace, mut known) = (self.cluster.trace(), [false; 256]);
        let is_own = &mut |_, record: &Record| {
            record.rule().is_some_and(|rule| {
                !std::mem::replace(&mut known[usize::from(rule.code)], true)
                    && !other.has_rule_fired(rule.code, others_until)
            })
        };
        trace.first(
            0..trace.after(until),
            &RecordFilter::of(&[]).and_rules(self.cluster.spec(), least),
            is_own,
        )
    }

    /// Returns the trace indices of a limited number of node actions from `since` onwards that are notable or
    /// triggered by a timer.
    pub(super) fn significant_steps(&self, since: Time) -> Vec<usize> {
        let (trace, mut steps) = (self.cluster.trace(), Vec::new());
        trace.first(
            self.first_record_from(since)..usize::MAX,
            &RecordFilter::of(&[]).and_rules(self.cluster.spec(), NoticeLevel::Step),
            &mut |index, _| {
                steps.extend(Some(index).filter(|_| {
                    self.is_triggered_by_timer(index) || self.record_importance(index) == NoticeLevel::Notable
                }));
                steps.len() >= STEPS_MAX
            },
        );
        steps
    }

    /// Returns the IDs of the nodes that the protocol rule in a trace record mentions, followed by the node that
    /// applied the rule.
    pub(super) fn involved_nodes(&self, step: &Record) -> Vec<u32> {
        let facts = step
            .rule()
            .into_iter()
            .flat_map(|rule| self.cluster.spec().rules[usize::from(rule.code)].args.iter().zip(rule.args));
        facts
            .filter(|((_, kind), _)| *kind == ArgKind::Node)
            .map(|(_, node)| node)
            .chain([step.node.0.into()])
            .collect()
    }

    /// Returns whether this run takes `step`, which comes from another run, at the same time.
    pub(super) fn has_same_step(&self, step: &Record) -> bool {
        let (trace, rules) = (self.cluster.trace(), RecordFilter::of(&[RecordKind::Because]).at(step.node));
        let records = self.first_record_from(step.at())..trace.after(step.at());
        trace.first(records, &rules, &mut |_, own| own.says_the_same(step)).is_some()
    }

    /// Returns the trace index of the non-routine action that a node performs in this run at the time when it
    /// performs `step` in the `original` run.
    fn replacement_step(&self, original: &RunExplainer<'_>, step: &Record) -> Option<usize> {
        let [now, before] = [self, original].map(|run| {
            let trace = run.cluster.trace();
            let records = run.first_record_from(step.at())..trace.after(step.at());
            let is_step = |index: &usize| {
                run.record(*index).node == step.node && run.record_importance(*index) > NoticeLevel::Routine
            };
            Vec::from_iter(trace.select(records, &[RecordKind::Because], &[]).into_iter().filter(is_step))
        });
        now.into_iter()
            .find(|own| before.iter().all(|old| original.record(*old).sort() != self.record(*own).sort()))
    }

    /// Finds the first notable step of `node` within a period whose time differs from the original run.
    pub(super) fn first_timing_difference(
        &self,
        original: &RunExplainer<'_>,
        node: NodeId,
        (from, until): (Time, Time),
    ) -> Option<StepDifference> {
        let [now, before] = [self, original].map(|run| {
            let mut steps = run.significant_steps(from);
            steps.retain(|step| {
                run.record(*step).node == node && run.record_importance(*step) == NoticeLevel::Notable
            });
            steps
        });
        let (step, old) = now
            .into_iter()
            .zip(before)
            .find(|(own, old)| self.record_time(*own) != original.record_time(*old))?;
        (self.record_time(step) <= until && self.record(step).sort() == original.record(old).sort())
            .then(|| StepDifference::DifferentTime(step, original.record_time(old)))
    }

    /// Finds the first step from `since` onwards at which this run differs from the original.
    pub(super) fn first_step_difference(
        &self,
        original: &RunExplainer<'_>,
        since: Time,
    ) -> Option<StepDifference> {
        let [now, before] = [self, original].map(|run| {
            Vec::from_iter(run.significant_steps(since).into_iter().map(|index| (index, run.record(index))))
        });
        let is_alike = |one: &Record, other: &Record| {
            one.sort() == other.sort() && self.involved_nodes(one) == self.involved_nodes(other)
        };
        let is_same = |one: &Record, other: &Record| {
            is_alike(one, other) && one.at() == other.at() && one.says_the_same(other)
        };
        let only_in = |own: &[(usize, &Record)], other: &[(usize, &Record)]| {
            own.iter()
                .position(|(_, one)| other.iter().all(|(_, other)| !is_same(one, other)))
                .unwrap_or(own.len())
        };
        let (now, before) = (&now[only_in(&now, &before)..], &before[only_in(&before, &now)..]);
        let later = |all: &[(usize, &Record)], step: &Record| {
            all.iter()
                .find(|(_, own)| is_alike(own, step))
                .filter(|(_, own)| own.at() > step.at())
                .map(|(index, own)| (*index, own.at()))
        };
        Some(match (now.first(), before.first()) {
            (Some((index, step)), Some((old, other))) if is_alike(step, other) && step.at() == other.at() => {
                StepDifference::Changed(*index, *old)
            }
            (Some((index, step)), old) if old.is_none_or(|(_, old)| step.at() <= old.at()) => {
                later(before, step).map_or(StepDifference::OnlyInEdited(*index), |(_, at)| {
                    StepDifference::DifferentTime(*index, at)
                })
            }
            (_, old) => {
                let (index, step) = old?;
                let instead = || {
                    self.replacement_step(original, step)
                        .map_or(StepDifference::OnlyInOriginal(*index), |own| {
                            StepDifference::Changed(own, *index)
                        })
                };
                later(now, step)
                    .map_or_else(instead, |(own, _)| StepDifference::DifferentTime(own, step.at()))
            }
        })
    }

    pub(super) fn explain_step_difference(
        &self,
        step: StepDifference,
        original: &RunExplainer<'_>,
    ) -> ExplanationDraft {
        match step {
            StepDifference::DifferentTime(step, before) => ExplanationDraft::from_clause(words!(
                "at {ms} ms instead of {before} ms, {step}",
                ms = time_to_ms(self.record_time(step)),
                before = time_to_ms(before),
                step = self.describe_step(step)
            )),
            StepDifference::Changed(step, old) => {
                ExplanationDraft::from_clause(self.describe_step_with_time(step)).followed_by(Some(
                    ExplanationDraft::from_clause(original.describe_step(old)).about_original_run(),
                ))
            }
            StepDifference::OnlyInEdited(step) => {
                ExplanationDraft::from_clause(self.describe_step_with_time(step))
            }
            StepDifference::OnlyInOriginal(step) => {
                let clause = words!(
                    "this step of the original run no longer happens: {step}",
                    step = original.describe_step_with_time(step)
                );
                ExplanationDraft {
                    first_original_run_clause: Some(0),
                    ..ExplanationDraft::from_clause(clause)
                }
            }
        }
    }
}
