//! Runs that differ only in when a fault begins or ends are equal until then, so they start from shared checkpoints.

use crate::check::resume;
use crate::model::Time;
use crate::scenario::Scenario;
use crate::sim::SimulatedRun;

/// The maximum number of checkpoints. They are spread evenly up to the varied time.
const CHECKPOINTS_MAX: u64 = 32;
/// The approximate limit on the total size of the checkpoints, in bytes.
const TOTAL_BYTES_MAX: usize = 16 << 20;

/// Snapshots of the run with the latest fault time, from which the other runs can resume.
pub(super) struct SharedCheckpoints {
    scenario: Scenario,
    /// The fault's start or end, whichever is varied, in the recorded run.
    varied_time: Time,
    /// The earliest time of the next checkpoint.
    next_checkpoint_at: Time,
    total_bytes: usize,
    snapshots: Vec<Box<dyn SimulatedRun>>,
}

impl SharedCheckpoints {
    /// Creates an empty set of checkpoints, or returns `None` for a script, because a JavaScript runtime cannot be
    /// copied.
    pub(super) fn new(scenario: Scenario, varied_time: Time) -> Option<Self> {
        (!scenario.has_script()).then_some(Self {
            scenario,
            varied_time,
            next_checkpoint_at: Time(0),
            total_bytes: 0,
            snapshots: Vec::new(),
        })
    }

    /// Saves a snapshot of `run` if the next checkpoint is due and fits within the memory limit.
    pub(super) fn record(&mut self, run: &mut dyn SimulatedRun) {
        let now = run.computed();
        if !(self.next_checkpoint_at..self.varied_time).contains(&now) {
            return;
        }
        self.next_checkpoint_at = Time(now.0 + self.varied_time.0.div_ceil(CHECKPOINTS_MAX));
        self.total_bytes =
            self.total_bytes.saturating_add(run.head().map_or(usize::MAX, |head| head.approx_bytes()));
        if self.total_bytes <= TOTAL_BYTES_MAX {
            let mut copy = self.scenario.run();
            if resume(&mut *copy, run) {
                self.snapshots.push(copy);
            }
        }
    }

    /// Moves a new run to the last checkpoint before its own value of the varied time, if there is one.
    pub(super) fn fast_forward(&mut self, run: &mut dyn SimulatedRun, varied_time: Time) {
        if let Some(checkpoint) =
            self.snapshots.iter_mut().rfind(|checkpoint| checkpoint.computed() < varied_time)
        {
            resume(run, &mut **checkpoint);
        }
    }
}
