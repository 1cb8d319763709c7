//! The part of a summary that the timeline of a live run shows.

use super::{Outage, Request, RequestOutcome, RunSummary, Tenure};
use crate::model::Time;

impl RunSummary {
    /// The requests, leaders and outages from a time on, as they were known at `now`.
    pub(crate) fn between(&self, from: Time, now: Time) -> Self {
        let mut verdict = self.verdict.clone();
        verdict.findings.retain(|finding| finding.at().is_some_and(|at| at <= now));
        let request = |one: &Request| {
            let mut one = Request { is_lost: one.is_lost && verdict.failure().is_some(), ..*one };
            one.timed_out.take_if(|at| *at > now);
            if one.operation.returned.take_if(|(at, ..)| *at > now).is_some() {
                (one.outcome, one.is_stale, one.is_lost) = (RequestOutcome::Open, false, false);
            }
            one
        };
        let tenures = |all: &[Tenure]| {
            let shown =
                all.iter().filter(|own| own.from.0 <= now && own.until.is_none_or(|(at, _)| at >= from));
            shown.map(|own| Tenure { until: own.until.filter(|(at, _)| *at <= now), ..*own }).collect()
        };
        let outage = |outage: &Outage| Outage {
            shard: outage.shard,
            phases: outage.phases.iter().copied().take_while(|phase| phase.from.0 <= now).collect(),
            until: outage.until.min(now),
            end_event: outage.end_event.filter(|_| outage.until <= now),
        };
        let sent = &self.requests[..self.requests.partition_point(|one| one.operation.called <= now)];
        // The last earlier request may still be waiting.
        let first = sent.partition_point(|one| one.operation.called < from).saturating_sub(1);
        Self {
            requests: sent[first..].iter().map(request).collect(),
            outages: self
                .outages
                .iter()
                .filter(|own| own.from() <= now && own.until >= from)
                .map(outage)
                .collect(),
            leaders: tenures(&self.leaders),
            lock_holders: tenures(&self.lock_holders),
            in_doubt: tenures(&self.in_doubt),
            shards: self.shards.clone(),
            result: self.result.clone().filter(|(_, at)| *at <= now),
            end: now,
            verdict,
            ..Self::default()
        }
    }
}
