//! The total time of a run's outages, and how much of it is luck.

use crate::model::sliced::{Sliced, pause};
use crate::scenario::{Scenario, is_short};
use crate::sim::{Cluster, Progress};
use crate::verdict::RunSummary;
use serde::{Deserialize, Serialize};

/// The number of other seeds that are tried.
const SEEDS: u64 = 6;
/// The work in one slice, in the unit of [`Cluster::advance`].
const SLICE: u32 = 4_000;

/// The time for which any shard has an outage, in µs.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Downtime {
    /// The time with the scenario's own seed, as the timeline shows it.
    pub own: u64,
    /// The least and the greatest time with that and a few other seeds. A large run is not repeated.
    pub range: (u64, u64),
}

impl Downtime {
    /// Begins to repeat a finished run with other seeds. A run without faults is not repeated.
    pub(crate) fn of(scenario: &Scenario, run: &dyn Cluster) -> Sliced<Self> {
        let (own, scenario) = (RunSummary::of(run).downtime().0, scenario.clone());
        let has_faults = !run.plan().faults.is_empty() || run.plan().network.loss_ppm > 0;
        let seeds = if is_short(run) && has_faults { SEEDS } else { 0 };
        Sliced::new(async move {
            let mut range = (own, own);
            for offset in 1..=seeds {
                let mut run = Scenario { seed: scenario.seed.wrapping_add(offset), ..scenario.clone() }.run();
                while run.advance(SLICE) == Progress::Running {
                    pause().await;
                }
                let other = RunSummary::of(&*run).downtime().0;
                range = (range.0.min(other), range.1.max(other));
                pause().await;
            }
            Self { own, range }
        })
    }
}
