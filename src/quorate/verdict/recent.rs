//! Summarises the last few seconds of a live run. This summary skips the recovery check and contains only what the
//! status panel and the timeline need.

use super::{
    Finding, Impairment, Outage, RequestStatus, RequestSummary, RolePeriod, RunSummary, RunVerdict,
    SummaryWindow,
};
use super::{lost, outages, requests, role_periods, summary};
use crate::check::{ServiceStatus, shards};
use crate::model::{Span, Time};
use crate::sim::SimulatedRun;

/// The minimum amount of time before the playhead to summarise. The window advances in steps of this length.
const LOOKBACK: Span = Span::ms(4_000);

/// A cached summary of the last few seconds of a live run.
#[derive(Default)]
pub(crate) struct RecentSummary {
    pub(crate) window: SummaryWindow,
    pub(crate) summary: RunSummary,
    lost_writes: Vec<u32>,
}

impl RecentSummary {
    /// Recomputes the summary if the run has grown or the playhead has moved the window. Returns whether it was
    /// recomputed.
    pub(crate) fn update(&mut self, run: &dyn SimulatedRun, playhead: Time) -> bool {
        let from = Time((playhead.0 / LOOKBACK.0).saturating_sub(1) * LOOKBACK.0);
        if (from, run.computed()) == (self.window.from, self.summary.end) {
            return false;
        }
        let findings =
            Vec::from_iter(run.violations().iter().map(|own| Finding::Violated(own.property, own.at)));
        // Finding lost writes reads the whole run, so it is done rarely, and only after a violation.
        if !findings.is_empty() && (findings != self.summary.verdict.findings || from != self.window.from) {
            self.lost_writes = lost::find_lost_writes(run).unwrap_or_default();
        }
        self.window.move_to(run, from);
        let window = &self.window;
        let (requests, leaders) = (
            requests::summarise_requests(run, window, &self.lost_writes),
            role_periods::leader_periods(run, window),
        );
        let lock_holders = role_periods::lock_holder_periods(run, window);
        let outages = outages::find_outages(
            run,
            window,
            &requests,
            &lock_holders,
            window.had_earlier_leader || !leaders.is_empty(),
            ServiceStatus::Untested,
            false,
        );
        self.summary = RunSummary {
            verdict: RunVerdict { findings, ..RunVerdict::default() },
            impairments: Impairment::all_in_run(run),
            shards: shards(run),
            lock_holders,
            in_doubt: role_periods::in_doubt_periods(run, window, &outages),
            result: summary::first_chosen_value(run),
            end: run.computed(),
            requests,
            leaders,
            outages,
            ..RunSummary::default()
        };
        true
    }
}

impl RunSummary {
    /// Returns a summary of the requests, leaders and outages since `from`, as they were known at `now`.
    pub(crate) fn clipped_to(&self, from: Time, now: Time) -> Self {
        let mut verdict = self.verdict.clone();
        verdict.findings.retain(|finding| finding.at().is_some_and(|at| at <= now));
        let request = |one: &RequestSummary| {
            let mut one = RequestSummary { is_lost: one.is_lost && verdict.failure().is_some(), ..*one };
            one.first_timeout_at.take_if(|at| *at > now);
            if one.operation.returned.take_if(|(at, ..)| *at > now).is_some() {
                (one.outcome, one.is_stale, one.is_lost) = (RequestStatus::Open, false, false);
            }
            one
        };
        let tenures = |all: &[RolePeriod]| {
            let shown = all.iter().filter(|own| {
                own.from.0 <= now && own.until.is_none_or(|(at, _)| own.lease_end.unwrap_or(at) >= from)
            });
            shown.map(|own| RolePeriod { until: own.until.filter(|(at, _)| *at <= now), ..*own }).collect()
        };
        let outage = |outage: &Outage| Outage {
            phases: outage.phases.iter().copied().take_while(|phase| phase.from.0 <= now).collect(),
            until: outage.until.min(now),
            end_event: outage.end_event.filter(|_| outage.until <= now),
            ..*outage
        };
        let sent = &self.requests[..self.requests.partition_point(|one| one.operation.called <= now)];
        // The last request sent before `from` may still be pending.
        let first = sent.partition_point(|one| one.operation.called < from).saturating_sub(1);
        Self {
            requests: sent[first..].iter().map(request).collect(),
            outages: self
                .outages
                .iter()
                .filter(|own| own.start_time() <= now && own.until >= from)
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
