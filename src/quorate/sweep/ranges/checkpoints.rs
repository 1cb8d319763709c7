//! Runs that differ only in the time of a fault are equal until that fault begins, so they start from shared checkpoints.

use crate::check::resume;
use crate::model::Time;
use crate::scenario::Scenario;
use crate::sim::Cluster;

/// The maximum number of checkpoints. They are spread evenly over the time before the fault.
const COUNT_MAX: u64 = 32;
/// The approximate limit on the total size of the checkpoints, in bytes.
const SIZE_MAX: usize = 16 << 20;

/// Snapshots of the run with the latest fault time, from which the other runs can resume.
pub(super) struct Checkpoints {
    scenario: Scenario,
    /// The time at which the fault begins in the recorded run.
    until: Time,
    /// The earliest time of the next checkpoint.
    next: Time,
    size: usize,
    runs: Vec<Box<dyn Cluster>>,
}

impl Checkpoints {
    /// Creates an empty set of checkpoints, or returns `None` for a script, because a JavaScript runtime cannot be
    /// copied.
    pub(super) fn new(scenario: Scenario, until: Time) -> Option<Self> {
        (!scenario.has_script()).then_some(Self { scenario, until, next: Time(0), size: 0, runs: Vec::new() })
    }

    /// Saves a snapshot of `run` if the next checkpoint is due and fits within the memory limit.
    pub(super) fn record(&mut self, run: &mut dyn Cluster) {
        let now = run.computed();
        if !(self.next..self.until).contains(&now) {
            return;
        }
        self.next = Time(now.0 + self.until.0.div_ceil(COUNT_MAX));
        self.size = self.size.saturating_add(run.head().map_or(usize::MAX, |head| head.bytes()));
        if self.size <= SIZE_MAX {
            let mut copy = self.scenario.run();
            if resume(&mut *copy, run) {
                self.runs.push(copy);
            }
        }
    }

    /// Moves a new run to the last checkpoint before its fault begins, if there is one.
    pub(super) fn fast_forward(&mut self, run: &mut dyn Cluster, fault: Time) {
        if let Some(checkpoint) = self.runs.iter_mut().rfind(|checkpoint| checkpoint.computed() < fault) {
            resume(run, &mut **checkpoint);
        }
    }
}
