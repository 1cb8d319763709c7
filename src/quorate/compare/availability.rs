//! Availability metrics of a run. They are separate from [`RunMetrics`](super::RunMetrics) because that released
//! type cannot gain fields.

use crate::verdict::{RequestStatus, RunSummary};
use serde::{Deserialize, Serialize};

/// The maximum number of outages to list.
const OUTAGES_MAX: usize = 20;

/// How available a cluster was in a run.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(crate) struct Availability {
    /// The longest outages, in chronological order.
    pub outages: Vec<OutageEntry>,
    /// The number of requests that succeeded before any timeout.
    pub first_try: usize,
    /// The number of requests with at least one attempt that timed out.
    pub timed_out: usize,
}

/// An outage's start and end in ms, and the ID of its main cause.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(crate) struct OutageEntry {
    pub from: f64,
    pub until: f64,
    pub cause: String,
}

impl Availability {
    pub(crate) fn from_summary(summary: &RunSummary) -> Self {
        let outages = summary.longest_outages(OUTAGES_MAX).into_iter().map(|outage| OutageEntry {
            from: outage.start_time().as_ms(),
            until: outage.until.as_ms(),
            cause: outage.cause().id().to_owned(),
        });
        Self {
            outages: outages.collect(),
            first_try: summary
                .requests
                .iter()
                .filter(|request| request.outcome == RequestStatus::Succeeded)
                .count(),
            timed_out: summary.requests.iter().filter(|request| request.first_timeout_at.is_some()).count(),
        }
    }
}
