//! Says in one sentence how a change has altered a run.

use crate::explain::diff;
use crate::model::Lang;
use crate::sim::SimulatedRun;
use crate::verdict::RunSummary;
use crate::wording::{SAME_OUTCOME, describe_difference};
use std::sync::Arc;

/// The maximum number of trace records in a run that can be summarised.
const RECORDS_MAX: usize = 200_000;

/// A run's summary, for comparison with another run.
#[derive(Clone, Debug, PartialEq, Eq, Default)]
pub struct ComparableSummary(Arc<RunSummary>);

impl ComparableSummary {
    /// The summary of a completely computed run; `None` if it has more than `RECORDS_MAX` records.
    #[must_use]
    pub fn of(run: &dyn SimulatedRun) -> Option<Self> {
        (run.trace().records().len() <= RECORDS_MAX).then(|| Self(RunSummary::of(run)))
    }

    /// Describes the most important difference from `before` in one sentence, and calls the two runs by `names`. Lost
    /// writes and violations take priority, followed by whether the cluster is stuck, the result, failed requests,
    /// outages and leaders.
    #[must_use]
    pub fn describe_change(&self, before: &Self, names: [&str; 2], lang: Lang) -> String {
        let differences = diff(&before.0, &self.0);
        differences.first().map_or_else(
            || SAME_OUTCOME.get(lang).to_owned(),
            |first| describe_difference(first, names, lang),
        )
    }
}
