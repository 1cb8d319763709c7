//! Compares the steps that nodes take in two runs. This finds differences that votes do not reveal, such as a
//! setting that changes a timeout or a decision, or a step that a stopped node misses.

use super::account::Account;
use super::run::{Run, at_ms};
use crate::model::{ArgKind, NodeId, Notice, Time};
use crate::scenario::words;
use crate::sim::{Kind, Record, Sieve};

/// The maximum number of node actions to read from each run when looking for the first difference between two runs.
const STEPS_MAX: usize = 200;

/// The first step at which an edited run differs from the original. Each `usize` is the index of a trace record.
#[derive(Clone, Copy)]
pub(super) enum OtherStep {
    /// The edited run takes the same step at a different time. The second field is the original time.
    Moved(usize, Time),
    /// A node acts differently in the edited run. The fields are the action's trace indices in the edited and the
    /// original run.
    Changed(usize, usize),
    /// The node action at this trace index occurs only in the edited run.
    New(usize),
    /// The node action at this trace index occurs only in the original run.
    Missing(usize),
}

impl Run<'_> {
    /// Returns the trace index of the first notable protocol rule that a node applies by `until` in this run, but
    /// never in the `other` run.
    pub(super) fn own_rule(&self, other: &Run<'_>, until: Time) -> Option<usize> {
        self.first_own(Notice::Notable, other, until, other.summary.end)
    }

    /// Returns the trace index of the first non-routine protocol rule that a node applies by `until` in this run,
    /// but not by then in the `other` run.
    pub(super) fn own_step(&self, other: &Run<'_>, until: Time) -> Option<usize> {
        self.first_own(Notice::Step, other, until, until)
    }

    pub(super) fn fires(&self, code: u8, until: Time) -> bool {
        let trace = self.cluster.trace();
        trace
            .first(0..trace.after(until), &Sieve::of(&[]).and(Kind::Because, code), &mut |_, _| true)
            .is_some()
    }

    pub(super) fn first_own(
        &self,
        least: Notice,
        other: &Run<'_>,
        until: Time,
        others_until: Time,
    ) -> Option<usize> {
        let (trace, mut known) = (self.cluster.trace(), [false; 256]);
        let is_own = &mut |_, record: &Record| {
            record.rule().is_some_and(|rule| {
                !std::mem::replace(&mut known[usize::from(rule.code)], true)
                    && !other.fires(rule.code, others_until)
            })
        };
        trace.first(0..trace.after(until), &Sieve::of(&[]).and_rules(self.cluster.spec(), least), is_own)
    }

    /// Returns the trace indices of a limited number of node actions from `since` onwards that are notable or
    /// triggered by a timer.
    pub(super) fn steps(&self, since: Time) -> Vec<usize> {
        let (trace, mut steps) = (self.cluster.trace(), Vec::new());
        trace.first(
            self.first_at(since)..usize::MAX,
            &Sieve::of(&[]).and_rules(self.cluster.spec(), Notice::Step),
            &mut |index, _| {
                steps.extend(
                    Some(index).filter(|_| self.is_timed(index) || self.notice(index) == Notice::Notable),
                );
                steps.len() >= STEPS_MAX
            },
        );
        steps
    }

    /// Returns the IDs of the nodes that the protocol rule in a trace record mentions, followed by the node that
    /// applied the rule.
    pub(super) fn nodes_in(&self, step: &Record) -> Vec<u32> {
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
    pub(super) fn takes(&self, step: &Record) -> bool {
        let (trace, rules) = (self.cluster.trace(), Sieve::of(&[Kind::Because]).at(step.node));
        let records = self.first_at(step.at())..trace.after(step.at());
        trace.first(records, &rules, &mut |_, own| own.says_the_same(step)).is_some()
    }

    /// Returns the trace index of the non-routine action that a node performs in this run at the time when it
    /// performs `step` in the `original` run.
    fn step_instead(&self, original: &Run<'_>, step: &Record) -> Option<usize> {
        let [now, before] = [self, original].map(|run| {
            let trace = run.cluster.trace();
            let records = run.first_at(step.at())..trace.after(step.at());
            let is_step =
                |index: &usize| run.record(*index).node == step.node && run.notice(*index) > Notice::Routine;
            Vec::from_iter(trace.select(records, &[Kind::Because], &[]).into_iter().filter(is_step))
        });
        now.into_iter()
            .find(|own| before.iter().all(|old| original.record(*old).sort() != self.record(*own).sort()))
    }

    /// Finds the first notable step of `node` within a period whose time differs from the original run.
    pub(super) fn moved_step(
        &self,
        original: &Run<'_>,
        node: NodeId,
        (from, until): (Time, Time),
    ) -> Option<OtherStep> {
        let [now, before] = [self, original].map(|run| {
            let mut steps = run.steps(from);
            steps.retain(|step| run.record(*step).node == node && run.notice(*step) == Notice::Notable);
            steps
        });
        let (step, old) =
            now.into_iter().zip(before).find(|(own, old)| self.time(*own) != original.time(*old))?;
        (self.time(step) <= until && self.record(step).sort() == original.record(old).sort())
            .then(|| OtherStep::Moved(step, original.time(old)))
    }

    /// Finds the first step from `since` onwards at which this run differs from the original.
    pub(super) fn other_step(&self, original: &Run<'_>, since: Time) -> Option<OtherStep> {
        let [now, before] = [self, original]
            .map(|run| Vec::from_iter(run.steps(since).into_iter().map(|index| (index, run.record(index)))));
        let is_alike = |one: &Record, other: &Record| {
            one.sort() == other.sort() && self.nodes_in(one) == self.nodes_in(other)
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
                OtherStep::Changed(*index, *old)
            }
            (Some((index, step)), old) if old.is_none_or(|(_, old)| step.at() <= old.at()) => {
                later(before, step).map_or(OtherStep::New(*index), |(_, at)| OtherStep::Moved(*index, at))
            }
            (_, old) => {
                let (index, step) = old?;
                let instead = || {
                    self.step_instead(original, step)
                        .map_or(OtherStep::Missing(*index), |own| OtherStep::Changed(own, *index))
                };
                later(now, step).map_or_else(instead, |(own, _)| OtherStep::Moved(own, step.at()))
            }
        })
    }

    pub(super) fn account_of(&self, step: OtherStep, original: &Run<'_>) -> Account {
        match step {
            OtherStep::Moved(step, before) => Account::of(words!(
                "at {ms} ms instead of {before} ms, {step}",
                ms = at_ms(self.time(step)),
                before = at_ms(before),
                step = self.step(step)
            )),
            OtherStep::Changed(step, old) => {
                Account::of(self.timed_step(step)).and(Some(Account::of(original.step(old)).of_original()))
            }
            OtherStep::New(step) => Account::of(self.timed_step(step)),
            OtherStep::Missing(step) => {
                let clause = words!(
                    "this step of the original run no longer happens: {step}",
                    step = original.timed_step(step)
                );
                Account { original_from: Some(0), ..Account::of(clause) }
            }
        }
    }
}
