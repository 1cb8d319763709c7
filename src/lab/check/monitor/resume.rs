//! Starts a run from a checkpoint of a similar run, including the state of all property checks.
//!
//! Runs that differ only in the time of a fault are equal until it begins, so they can share checkpoints. For this to
//! work, no node or check may depend on a fault's time before the fault begins. Scripts, and fault variants such as a
//! clean shutdown, always run from time zero. A resumed run still records a trace, because the summary reads it.

use super::{Awaited, Monitor, Watched, first_due};
use crate::model::{Standing, Time};
use crate::sim::Cluster;
use std::cell::Cell;

/// Fast-forwards a new `run` to the last event of the unfinished run `checkpoint`, as if it had been simulated up
/// to that event. Their scenarios must have no scripts, and may differ only in the times of faults.
///
/// Returns false and changes nothing if the different fault times have already affected the run, or if a check
/// cannot be copied.
pub fn resume(run: &mut dyn Cluster, checkpoint: &mut dyn Cluster) -> bool {
    let (Some(mut head), Some(mut other)) = (run.head(), checkpoint.head()) else { return false };
    let now = other.now();
    let monitors = head.observer::<Monitor>().zip(other.observer::<Monitor>());
    let Some(monitor) = monitors.and_then(|(own, other)| own.resumed(other, now)) else { return false };
    head.copy(&mut other) && head.observer().map(|own| *own = monitor).is_some()
}

impl Monitor {
    /// Returns a monitor with the guarantees and deadlines of this one, and the observations that `other` has made until `now`.
    fn resumed(&self, other: &Self, now: Time) -> Option<Self> {
        // Deadlines only start in the recovery phase, so its start time has no effect until it is reached.
        if now >= self.calm.from.min(other.calm.from) {
            return None;
        }
        let (mut eventually, mut sometimes) = (Vec::new(), Vec::new());
        for theirs in &other.eventually {
            let patience = self.eventually.iter().find(|own| own.place == theirs.place)?.patience;
            let mut awaited = Awaited { goal: theirs.goal.duplicate()?, patience, ..*theirs };
            awaited.due = theirs.due.and_then(|_| awaited.due_of(awaited.goal.wait(), self.calm));
            eventually.push(awaited);
        }
        for Watched { place, property } in &other.sometimes {
            sometimes.push(Watched { place: *place, property: property.duplicate()? });
        }
        let clients = match &other.clients {
            Some(Watched { place, property }) => {
                Some(Watched { place: *place, property: property.duplicate()? })
            }
            None => None,
        };
        let standings = self.standings.iter().zip(&other.standings);
        let always = other.always.iter();
        Some(Self {
            standings: standings.map(|(own, theirs)| Standing { fate: theirs.fate, ..*own }).collect(),
            always: always
                .map(|theirs| Watched { place: theirs.place, property: theirs.property.boxed() })
                .collect(),
            clients,
            next_due: first_due(&eventually),
            eventually,
            open_goals: Cell::default(),
            sometimes,
            violations: other.violations.clone(),
            evidence: other.evidence.clone(),
            stuck: Vec::new(),
            overdue: Vec::new(),
            undecided: other.undecided.clone(),
            skipped: other.skipped,
            answered: other.answered.clone(),
            calm: self.calm,
            patience: self.patience,
            ended: false,
        })
    }
}
