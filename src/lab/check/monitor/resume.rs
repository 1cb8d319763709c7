//! Starts a run from a checkpoint of a similar run, including the state of all property checks.
//!
//! Runs that differ only in when a fault begins or ends are equal until then, so they can share checkpoints. For this to
//! work, no node or check may depend on that time before it is reached. Scripts always run from time zero. A resumed run
//! still records a trace, because the summary reads it.

use super::{ActiveCheck, LivenessCheck, Monitor, earliest_deadline};
use crate::model::{PropertyResult, Time};
use crate::sim::SimulatedRun;
use std::cell::Cell;

/// Fast-forwards a new `run` to the last event of the unfinished run `checkpoint`, as if it had been simulated up
/// to that event. Their scenarios must have no scripts, and may differ only in the times of faults.
///
/// Returns false and changes nothing if the different fault times have already affected the run, or if a check
/// cannot be copied.
pub fn resume(run: &mut dyn SimulatedRun, checkpoint: &mut dyn SimulatedRun) -> bool {
    let (Some(mut head), Some(mut other)) = (run.head(), checkpoint.head()) else { return false };
    let now = other.now();
    let monitors = head.observer::<Monitor>().zip(other.observer::<Monitor>());
    let Some(monitor) = monitors.and_then(|(own, other)| own.with_observations_of(other, now)) else {
        return false;
    };
    head.try_copy_from(&mut other) && head.observer().map(|own| *own = monitor).is_some()
}

impl Monitor {
    /// Returns a monitor with the guarantees and deadlines of this one, and the observations that `other` has made until `now`.
    fn with_observations_of(&self, other: &Self, now: Time) -> Option<Self> {
        // Deadlines only start in the recovery phase, so its start time has no effect until it is reached.
        if now >= self.recovery_phase.from.min(other.recovery_phase.from) {
            return None;
        }
        let (mut liveness_checks, mut coverage_checks) = (Vec::new(), Vec::new());
        for theirs in &other.liveness_checks {
            let time_limit =
                self.liveness_checks.iter().find(|own| own.result_index == theirs.result_index)?.time_limit;
            let mut liveness = LivenessCheck { goal: theirs.goal.duplicate()?, time_limit, ..*theirs };
            liveness.deadline = theirs
                .deadline
                .and_then(|_| liveness.deadline_for(liveness.goal.wait(), self.recovery_phase));
            liveness_checks.push(liveness);
        }
        for ActiveCheck { result_index, property } in &other.coverage_checks {
            coverage_checks
                .push(ActiveCheck { result_index: *result_index, property: property.duplicate()? });
        }
        let linearizability_check = other.linearizability_check.as_ref().map(|theirs| ActiveCheck {
            result_index: theirs.result_index,
            property: theirs.property.duplicate(),
        });
        let standings = self.results.iter().zip(&other.results);
        let always = other.safety_checks.iter();
        Some(Self {
            results: standings.map(|(own, theirs)| PropertyResult { fate: theirs.fate, ..*own }).collect(),
            safety_checks: always
                .map(|theirs| ActiveCheck {
                    result_index: theirs.result_index,
                    property: theirs.property.boxed(),
                })
                .collect(),
            linearizability_check,
            next_deadline: earliest_deadline(&liveness_checks),
            liveness_checks,
            unfinished_liveness_checks: Cell::default(),
            coverage_checks,
            violations: other.violations.clone(),
            fork_evidence: other.fork_evidence.clone(),
            missed_deadlines: Vec::new(),
            overdue_at_end: Vec::new(),
            inconclusive_periods: other.inconclusive_periods.clone(),
            skipped_property_count: other.skipped_property_count,
            reply_events: other.reply_events.clone(),
            recovery_phase: self.recovery_phase,
            longest_time_limit: self.longest_time_limit,
            has_ended: false,
        })
    }
}
