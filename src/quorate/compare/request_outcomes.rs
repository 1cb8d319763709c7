//! The outcomes of requests over time: answered, refused, stale, lost.

use crate::model::{Span, Time};
use crate::sim::SimulatedRun;
use crate::verdict::RunSummary;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum RequestOutcome {
    /// The client received a reply other than a rejection.
    Answered,
    /// The request was rejected, its outcome is unknown, or (for a write) another value was decided. Each client
    /// timeout also counts.
    Refused,
    /// A read returned an older value than had already been acknowledged. It also counts as answered.
    Stale,
    /// A write was acknowledged, but it is on no disk at the end of the run, or the cluster continued without it.
    /// It is counted at the time of the acknowledgement.
    Lost,
}

/// The outcomes of all requests in a run, in chronological order.
#[derive(Clone, Debug, Default)]
pub struct RequestOutcomes {
    outcomes: Vec<(Time, RequestOutcome)>,
    /// Whether lost writes can be detected in this protocol.
    pub knows_lost: bool,
}

/// The number of requests with each outcome in a time range.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct OutcomeCounts {
    /// The number of requests that received a reply other than a rejection. See `RequestOutcome::Answered`.
    pub answered: u32,
    /// The number of rejections and client timeouts. See `RequestOutcome::Refused`.
    pub refused: u32,
    /// The number of reads that returned an outdated value. See `RequestOutcome::Stale`.
    pub stale: u32,
    /// The number of acknowledged writes that were lost. See `RequestOutcome::Lost`.
    pub lost: u32,
}

impl OutcomeCounts {
    fn increment(&mut self, outcome: RequestOutcome) {
        match outcome {
            RequestOutcome::Answered => self.answered += 1,
            RequestOutcome::Refused => self.refused += 1,
            RequestOutcome::Stale => self.stale += 1,
            RequestOutcome::Lost => self.lost += 1,
        }
    }
}

impl RequestOutcomes {
    /// Collects the outcomes from the part of a run that has been simulated so far.
    #[must_use]
    pub fn of(run: &dyn SimulatedRun) -> Self {
        let summary = RunSummary::of(run);
        let retries = run.history().timeouts().iter().filter(|timeout| timeout.is_retried);
        let mut outcomes: Vec<_> = retries.map(|timeout| (timeout.at, RequestOutcome::Refused)).collect();
        for request in &summary.requests {
            let Some(at) = request.ended_at() else { continue };
            outcomes.push((
                at,
                if request.succeeded_at().is_some() {
                    RequestOutcome::Answered
                } else {
                    RequestOutcome::Refused
                },
            ));
            outcomes.extend(request.is_stale.then_some((at, RequestOutcome::Stale)));
            outcomes.extend(request.is_lost.then_some((at, RequestOutcome::Lost)));
        }
        outcomes.sort_unstable();
        Self { outcomes, knows_lost: summary.can_detect_lost_writes }
    }

    /// Counts the outcomes up to and including time `at`.
    #[must_use]
    pub fn until(&self, at: Time) -> OutcomeCounts {
        let mut out = OutcomeCounts::default();
        self.outcomes
            .iter()
            .take_while(|(when, _)| *when <= at)
            .for_each(|(_, outcome)| out.increment(*outcome));
        out
    }

    /// Counts the outcomes in consecutive intervals of the given length, up to `end`.
    #[must_use]
    pub fn buckets(&self, length: Span, end: Time) -> Vec<OutcomeCounts> {
        let length = length.0.max(1);
        let mut out = vec![OutcomeCounts::default(); end.0.div_ceil(length).max(1) as usize];
        let last = out.len() - 1;
        for (at, outcome) in &self.outcomes {
            out[((at.0 / length) as usize).min(last)].increment(*outcome);
        }
        out
    }
}
