//! Finds replies to writes that contradict what the nodes have decided.

use super::exercise_of;
use crate::model::{Outcome, Time};
use crate::scenario::{Scenario, Words, words};
use crate::sim::{Cluster, Kind};

/// The first reply that contradicts a weighted vote, and the time by which both have happened. `None` in other exercises.
#[doc(hidden)]
#[must_use]
pub fn wrong_reply(scenario: &Scenario, run: &dyn Cluster) -> Option<(Words, Time)> {
    exercise_of(scenario.script()?).filter(|exercise| exercise.id == "weighted-vote")?;
    let (_, decision) = run.trace().of_kind(Kind::Decide).next()?;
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
