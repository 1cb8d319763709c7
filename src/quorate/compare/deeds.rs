//! The outcomes of requests over time: answered, refused, stale, lost.

use crate::check::guarantees::Staleness;
use crate::model::{Command, Op, Outcome, Span, Time};
use crate::sim::{ClientPlan, Cluster, Detail, Kind, Operation, Plan};
use crate::verdict::kept;
use std::collections::BTreeMap;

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
    /// A write was acknowledged, but at the end no node that is up has it, nor anything written later or at
    /// the same time. Counted at the time of the acknowledgement.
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

/// The time that a client waits for an answer before the wait counts as a refusal.
pub(super) fn patience(plan: &Plan, operation: &Operation) -> Span {
    let client = plan.clients.get(usize::from(operation.command.request.client.0));
    client.map_or_else(|| ClientPlan::default().retry, |client| client.retry)
}

/// Whether an answer is a refusal: nothing is known or done, or a write found that another value was decided.
pub(super) fn is_refusal(op: Op, outcome: Outcome) -> bool {
    let another = matches!((op, outcome), (Op::Write { .. }, Outcome::Value(_)));
    another || matches!(outcome, Outcome::Refused | Outcome::Redirect(_) | Outcome::Unknown)
}

impl Deeds {
    /// The outcomes of a run, as far as it is computed.
    #[must_use]
    pub fn of(run: &dyn Cluster) -> Self {
        let (operations, plan, end) = (run.history().operations(), run.plan(), run.computed());
        let mut list = Vec::new();
        for operation in operations {
            if let Some((at, _, outcome)) = operation.returned {
                let deed =
                    if is_refusal(operation.command.op, outcome) { Deed::Refused } else { Deed::Answered };
                list.push((at, deed));
            }
        }
        list.extend(waits_in_vain(run, plan).into_iter().map(|at| (at, Deed::Refused)));
        let stale = Staleness::of(operations, end).into_iter().filter(|read| read.versions > 0);
        let at = |place: u32| operations.get(place as usize)?.returned.map(|(at, ..)| at);
        list.extend(stale.filter_map(|read| Some((at(read.read)?, Deed::Stale))));
        let lost = kept::lost(run);
        let knows_lost = lost.is_some();
        list.extend(lost.unwrap_or_default().into_iter().filter_map(|place| Some((at(place)?, Deed::Lost))));
        list.sort_unstable();
        Self { list, knows_lost }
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

/// The end of each wait that exhausted its client's patience: the client then repeated the request, to
/// whichever node.
fn waits_in_vain(run: &dyn Cluster, plan: &Plan) -> Vec<Time> {
    let mut asked: BTreeMap<(u16, u32), Time> = BTreeMap::new();
    let mut out = Vec::new();
    for (_, record) in run.trace().of_kind(Kind::Call) {
        let Detail::Call { command: Command { request, .. }, .. } = record.detail() else { continue };
        let before = asked.insert((request.client.0, request.seq), record.at());
        let usual = ClientPlan::default().retry;
        let patience = plan.clients.get(usize::from(request.client.0)).map_or(usual, |client| client.retry);
        if before.is_some_and(|before| record.at() >= before + patience) {
            out.push(record.at());
        }
    }
    out
}
