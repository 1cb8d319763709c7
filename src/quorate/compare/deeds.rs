//! The outcomes of requests over time: answered, refused, stale, lost.

use crate::model::{Span, Time};
use crate::sim::Cluster;
use crate::verdict::RunSummary;

/// An outcome of a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Deed {
    /// The client got an answer that is not a refusal.
    Answered,
    /// The client was refused, was told that the outcome is unknown, or (for a write) that another value was
    /// decided. Each time that it waited in vain for as long as its patience lasts counts as well.
    Refused,
    /// A read returned an older value than had already been acknowledged. It also counts as answered.
    Stale,
    /// A write was acknowledged, but no disk has it at the end, or the cluster went on without it. Counted at the
    /// time of the acknowledgement.
    Lost,
}

/// The outcomes of all requests of a run, in the order of time.
#[derive(Clone, Debug, Default)]
pub struct Deeds {
    list: Vec<(Time, Deed)>,
    /// Whether lost writes can be detected in this protocol.
    pub knows_lost: bool,
}

/// The number of each outcome in a stretch of time.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Bucket {
    /// Number of [`Deed::Answered`].
    pub answered: u32,
    /// Number of [`Deed::Refused`].
    pub refused: u32,
    /// Number of [`Deed::Stale`].
    pub stale: u32,
    /// Number of [`Deed::Lost`].
    pub lost: u32,
}

impl Bucket {
    fn count(&mut self, deed: Deed) {
        match deed {
            Deed::Answered => self.answered += 1,
            Deed::Refused => self.refused += 1,
            Deed::Stale => self.stale += 1,
            Deed::Lost => self.lost += 1,
        }
    }
}

impl Deeds {
    /// The outcomes of a run, as far as it is computed.
    #[must_use]
    pub fn of(run: &dyn Cluster) -> Self {
        let summary = RunSummary::of(run);
        let retries = run.history().timeouts().iter().filter(|timeout| timeout.is_retried);
        let mut list: Vec<_> = retries.map(|timeout| (timeout.at, Deed::Refused)).collect();
        for request in &summary.requests {
            let Some(at) = request.ended() else { continue };
            list.push((at, if request.succeeded().is_some() { Deed::Answered } else { Deed::Refused }));
            list.extend(request.is_stale.then_some((at, Deed::Stale)));
            list.extend(request.is_lost.then_some((at, Deed::Lost)));
        }
        list.sort_unstable();
        Self { list, knows_lost: summary.detects_loss }
    }

    /// The number of each outcome up to and including a time.
    #[must_use]
    pub fn until(&self, at: Time) -> Bucket {
        let mut out = Bucket::default();
        self.list.iter().take_while(|(when, _)| *when <= at).for_each(|(_, deed)| out.count(*deed));
        out
    }

    /// The number of each outcome in consecutive stretches of this length, up to `end`.
    #[must_use]
    pub fn buckets(&self, length: Span, end: Time) -> Vec<Bucket> {
        let length = length.0.max(1);
        let mut out = vec![Bucket::default(); end.0.div_ceil(length).max(1) as usize];
        let last = out.len() - 1;
        for (at, deed) in &self.list {
            out[((at.0 / length) as usize).min(last)].count(*deed);
        }
        out
    }
}
