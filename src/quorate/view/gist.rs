//! Says in one sentence how a change has altered a run.

use crate::explain::{BEFORE_AND_NOW, SAME_OUTCOME, describe_as, diff};
use crate::model::Lang;
use crate::sim::Cluster;
use crate::verdict::RunSummary;
use std::sync::Arc;

/// The most records of a run that is summarised.
const RECORDS_MAX: usize = 200_000;

/// The summary of a run.
#[derive(Clone, Debug, PartialEq, Eq, Default)]
pub struct Gist(Arc<RunSummary>);

impl Gist {
    /// The summary of a completely computed run; `None` if it has more than `RECORDS_MAX` records.
    #[must_use]
    pub fn of(run: &dyn Cluster) -> Option<Self> {
        (run.trace().records().len() <= RECORDS_MAX).then(|| Self(RunSummary::of(run)))
    }

    /// The most important difference from another run, in a sentence. Losses and violations come first, then whether the
    /// cluster is stuck, the result, failed requests, outages and leaders.
    #[must_use]
    pub fn since(&self, before: &Self, lang: Lang) -> String {
        self.told(before, BEFORE_AND_NOW.map(|name| name.get(lang)), lang)
    }

    /// The same, with other names for the two runs than *before* and *now*.
    #[must_use]
    pub fn told(&self, before: &Self, names: [&str; 2], lang: Lang) -> String {
        let differences = diff(&before.0, &self.0);
        differences
            .first()
            .map_or_else(|| SAME_OUTCOME.get(lang).to_owned(), |first| describe_as(first, names, lang))
    }
}
