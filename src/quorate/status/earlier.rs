//! Completes the summary of a live run's last few seconds with what came before them. Otherwise a long outage would
//! seem to start at the edge of that window, and an earlier one would be forgotten.

use crate::model::Time;
use crate::verdict::{Outage, RunSummary};

/// Adds to `recent` the requests and outages of `whole` that begin before `window_start`. `recent` is the newer
/// summary, so it decides how an outage that is in both ends.
pub(super) fn prepend_earlier(recent: &mut RunSummary, whole: RunSummary, window_start: Time) {
    let first = recent.requests.first().map_or(window_start, |one| one.operation.called);
    recent.requests.splice(..0, whole.requests.into_iter().take_while(|one| one.operation.called < first));
    for mut outage in whole.outages.into_iter().filter(|own| own.start_time() < window_start).rev() {
        let overlaps = |own: &Outage| {
            own.shard == outage.shard && own.start_time() < outage.until && outage.start_time() < own.until
        };
        if let Some(rest) = recent.outages.iter().position(overlaps).map(|index| recent.outages.remove(index))
        {
            outage.phases.retain(|phase| phase.from.0 < rest.start_time());
            outage.phases.extend(&rest.phases);
            outage.phases.dedup_by_key(|phase| phase.cause);
            outage = Outage { phases: outage.phases, ..rest };
        }
        recent.outages.insert(0, outage);
    }
}
