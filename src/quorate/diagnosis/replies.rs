//! Finds replies that are linearizable, but that an exercise forbids.

use super::clients::describe_operation;
use crate::model::{Op, Outcome, Span, Time};
use crate::scenario::exercises::exercise_of;
use crate::scenario::{EventPattern, LocalizedText, Scenario, words};
use crate::sim::{FaultKind, RecordKind, SimulatedRun};

/// The time that a node may take to show a decision after it has acknowledged the write.
const SHOW_WITHIN: Span = Span::ms(400);

/// Describes a client reply that the exercise forbids, if there is one. Such a failure needs no further diagnosis.
pub(crate) fn forbidden_reply(scenario: &Scenario, run: &dyn SimulatedRun) -> Option<LocalizedText> {
    exercise_of(scenario.script()?)?;
    wrong_reply(scenario, run).or_else(|| wrong_refusal(scenario, run)).map(|(why, _)| why)
}

/// In the weighted-vote exercise, describes the first client reply that the decision does not justify, and returns
/// the time at which this becomes evident.
#[must_use]
pub fn wrong_reply(scenario: &Scenario, run: &dyn SimulatedRun) -> Option<(LocalizedText, Time)> {
    exercise_of(scenario.script()?).filter(|exercise| exercise.id == "weighted-vote")?;
    reply_contradicting_decision(run).or_else(|| premature_acknowledgement(scenario, run))
}

/// Detects an acknowledged write that is not followed by a decision in time. Applies only if no fault or manual timer
/// could delay the decision.
fn premature_acknowledgement(scenario: &Scenario, run: &dyn SimulatedRun) -> Option<(LocalizedText, Time)> {
    let is_timely = !scenario.timers_by_hand
        && scenario.claims.iter().any(|claim| matches!(claim.what, EventPattern::Decided { .. }))
        && run.faults().iter().all(|fault| matches!(fault.kind, FaultKind::Partition { .. }));
    let decided = run.trace().of_kind(RecordKind::Decide).next().map(|(_, decision)| decision.at());
    run.history().operations().iter().find_map(|write| {
        let ((at, node, outcome), value) = (write.returned?, write.command.op.value()?);
        let due = at + SHOW_WITHIN;
        let is_overdue = due <= run.computed() && decided.is_none_or(|decided| decided > due);
        (is_timely && outcome == Outcome::Done && is_overdue).then(|| {
            let why = words!(
                "{node} acknowledged the write of “{value}” at {ms} ms, but no node reported a decision by \
                 {due} ms. A write may be acknowledged only once its own value is decided.",
                node,
                value,
                ms = at.0 / 1_000,
                due = due.0 / 1_000
            );
            (why, due)
        })
    })
}

/// Detects an acknowledged write of a value other than the decided one, or a rejected write of the decided value.
fn reply_contradicting_decision(run: &dyn SimulatedRun) -> Option<(LocalizedText, Time)> {
    let (_, decision) = run.trace().of_kind(RecordKind::Decide).next()?;
    let (decided, decider) = (decision.decides()?.1.op.value()?, decision.node);
    let writes = run.history().operations();
    // If several clients propose the same value, only one of them has to succeed.
    let is_rejected = writes
        .iter()
        .filter(|write| write.command.op.value() == Some(decided))
        .all(|write| matches!(write.returned, Some((.., Outcome::Refused))));
    writes.iter().find_map(|write| {
        let ((at, node, outcome), value) = (write.returned?, write.command.op.value()?);
        let why = if outcome == Outcome::Done && value != decided {
            words!(
                "{node} acknowledged the write of “{value}”, but {decider} decided “{decided}”. A write may \
                 be acknowledged only once its own value is decided.",
                node,
                value,
                decider,
                decided
            )
        } else if is_rejected && value == decided {
            words!(
                "{node} rejected the write of “{value}”, but {decider} decided that value. A write may be \
                 rejected only if its value can no longer be decided.",
                node,
                value,
                decider
            )
        } else {
            return None;
        };
        Some((why, at.max(decision.at())))
    })
}

/// Describes the first rejected read or write in a test that requires replies, and returns its time. Without this
/// check, a script could pass by rejecting every request.
#[must_use]
pub fn wrong_refusal(scenario: &Scenario, run: &dyn SimulatedRun) -> Option<(LocalizedText, Time)> {
    if !scenario.claims.iter().any(|claim| matches!(claim.what, EventPattern::Answered { .. })) {
        return None;
    }
    run.history().operations().iter().find_map(|operation| {
        let ((at, node, outcome), op) = (operation.returned?, operation.command.op);
        let is_wrong =
            matches!(outcome, Outcome::Refused | Outcome::Differs) && !matches!(op, Op::Cas { .. });
        is_wrong.then(|| {
            let why = words!(
                "{node} rejected a request to {task}, but only a compare-and-set may be rejected.",
                node,
                task = describe_operation(op)
            );
            (why, at)
        })
    })
}
