//! Finds the request, outage or event that a headline is about, for which its reason and its bars are read.

use super::traits::Topic;
use super::{ChangeEffect, Difference, RunFact, configuration_facts};
use crate::model::{NodeSet, OutageCause, Time};
use crate::verdict::{Outage, RequestSummary, RolePeriod, RunResult, RunSummary};
use std::collections::BTreeMap;

/// Only this many of each run's longest outages are compared, because the comparison takes quadratic time.
const OUTAGES_MAX: usize = 20;

/// A part of an outage with one cause.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Period {
    pub shard: NodeSet,
    pub from: Time,
    pub until: Time,
    pub cause: OutageCause,
    /// Whether the period lasts until the end of the run.
    pub is_lasting: bool,
}

impl Period {
    /// Splits an outage into periods by cause.
    pub(crate) fn all(outage: &Outage) -> impl Iterator<Item = Self> + use<> {
        let (shard, end) = (outage.shard, outage.end_event.is_none().then_some(outage.until));
        outage.merged_periods().into_iter().map(move |(from, until, cause)| Self {
            shard,
            from,
            until,
            cause,
            is_lasting: end == Some(until),
        })
    }

    /// Returns the final period of an outage that lasts to the end of the run. Adjacent periods with the same kind of
    /// cause are merged.
    pub(crate) fn last(run: &RunSummary) -> Option<Self> {
        let all = Self::all(run.outages.iter().find(|outage| outage.end_event.is_none())?);
        all.reduce(
            |last, next| {
                if last.cause.id() == next.cause.id() { Self { from: last.from, ..next } } else { next }
            },
        )
    }
}

/// The request, outage or event that a difference is about.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Subject {
    /// An acknowledged write that is lost.
    Loss(RequestSummary),
    /// The first violation.
    Violation,
    /// A request that fails or is slow.
    Request(RequestSummary),
    /// The value that a request returns.
    Reply(RequestSummary),
    Outage(Period),
    /// The protocol's result.
    Result,
    /// A protocol milestone that is reached at this time.
    Point(Time),
    /// A node becomes the leader or acquires a lock.
    Takeover(RolePeriod),
    /// A property of the quorum rules, and how it compares.
    Rules(RunFact, ChangeEffect),
}

/// The request, outage or event behind a difference, with the run and the time in which it occurs.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Focus {
    pub subject: Subject,
    /// Whether the subject is in the original run. An improvement is about what went wrong there.
    pub is_of_original: bool,
    /// The time at which the subject is best observed.
    pub at: Option<Time>,
}

impl Subject {
    /// Returns whether a run has a finding of this kind.
    pub(crate) fn occurs_in(&self, run: &RunSummary) -> bool {
        match self {
            Self::Loss(write) => run.counterpart(write).is_some_and(|one| one.is_lost),
            Self::Violation => run.witness.is_some(),
            Self::Request(request) => {
                run.counterpart(request).is_some_and(|one| one.outcome == request.outcome)
            }
            Self::Outage(period) => {
                let mut phases = run.outages.iter().flat_map(|outage| &outage.phases);
                phases.any(|own| own.cause.electing_as_no_leader() == period.cause.electing_as_no_leader())
            }
            Self::Rules(fact, _) => {
                run.configurations().any(|rules| configuration_facts(rules).contains(fact))
            }
            Self::Reply(_) | Self::Result | Self::Point(_) | Self::Takeover(_) => true,
        }
    }
}

impl Focus {
    /// Finds the request, outage or event that best illustrates a difference.
    pub(super) fn of(aspect: &Difference, original: &RunSummary, edited: &RunSummary) -> Option<Self> {
        let is_of_original = match (aspect.topic(), &aspect.edited) {
            (Topic::Overlap | Topic::Tolerance | Topic::QuorumSize, _)
            | (_, RunFact::StartUp(_) | RunFact::Convergence(_)) => false,
            (_, RunFact::Point(_, occurs)) => !occurs,
            (_, RunFact::CutOffSide(_, commits)) => *commits,
            (_, now @ (RunFact::Outage(_) | RunFact::Downtime(_))) => now.cost() < aspect.original.cost(),
            (Topic::Leaders, fact) => differing_leader(fact, edited, original).is_none(),
            (Topic::Safety, now) if !now.is_alarming() => true,
            _ => aspect.effect == ChangeEffect::Better,
        };
        let (run, other) = if is_of_original { (original, edited) } else { (edited, original) };
        let request =
            || new_failures(run, other).into_iter().min_by_key(|one| one.succeeded_at().is_some()).copied();
        let outage = || new_outage(run, other).map(Subject::Outage);
        let subject = match (aspect.topic(), &aspect.edited) {
            (Topic::Safety, _) => {
                let is_lost_there =
                    |one: &&RequestSummary| other.counterpart(one).is_some_and(|one| one.is_lost);
                let lost = run.requests.iter().filter(|one| one.is_lost).min_by_key(is_lost_there);
                lost.map_or(Subject::Violation, |write| Subject::Loss(*write))
            }
            (Topic::Liveness, _)
            | (_, RunFact::EndsInOutage(_) | RunFact::Result(None | Some(RunResult::Unanswered))) => {
                let blocked =
                    Period::last(run).map(Subject::Outage).or_else(|| request().map(Subject::Request));
                // The result does not say why a cluster is no longer stuck.
                blocked
                    .or((!is_of_original || aspect.topic() != Topic::Liveness).then_some(Subject::Result))?
            }
            (Topic::Overlap | Topic::Tolerance | Topic::QuorumSize, fact) => {
                Subject::Rules(fact.clone(), aspect.effect)
            }
            (Topic::Sides, _) => {
                let write = other.cut_off_side()?.1?;
                run.counterpart(write).copied().map_or(Subject::Result, Subject::Request)
            }
            (Topic::Staleness, _) => Subject::Reply(*run.requests.iter().find(|one| one.is_stale)?),
            (Topic::Replies, _) => {
                Subject::Reply(*run.requests.iter().find(|one| one.ended_at() == aspect.at)?)
            }
            (_, RunFact::Point(..)) => Subject::Point(aspect.at?),
            (_, RunFact::Result(Some(RunResult::LockHolders(_)))) => {
                first_differing_tenure(&run.lock_holders, &other.lock_holders)
                    .map_or(Subject::Result, Subject::Takeover)
            }
            (Topic::Result, _) => request().map_or(Subject::Result, Subject::Request),
            (_, RunFact::Convergence(_)) => Subject::Result,
            (Topic::Requests, _) => {
                let one = request().or_else(|| unfinished(run, other)).map(Subject::Request);
                one.or_else(outage).or_else(|| most_delayed(run, other))?
            }
            (_, RunFact::StartUp(_)) => Subject::Takeover(*run.leaders.first()?),
            (Topic::Outages, _) => outage()?,
            (Topic::Latency, _) => Subject::Request(*run.requests.iter().max_by_key(|one| latency(one))?),
            (Topic::Leaders, fact) => Subject::Takeover(differing_leader(fact, run, other)?),
        };
        let at = match &subject {
            Subject::Request(RequestSummary { operation, first_timeout_at: Some(until), .. }) => {
                // Show the fault that interrupted the request, because nothing visible happens at the timeout.
                let starts = run.impairments.iter().map(|fault| fault.from);
                Some(
                    starts
                        .filter(|at| (operation.called..*until).contains(at))
                        .min()
                        .unwrap_or(operation.called),
                )
            }
            Subject::Request(one) | Subject::Reply(one) => one.ended_at(),
            Subject::Outage(period) => Some(Time(period.from.0.midpoint(period.until.0))),
            Subject::Takeover(tenure) => Some(tenure.from.0),
            Subject::Loss(_)
            | Subject::Violation
            | Subject::Result
            | Subject::Point(_)
            | Subject::Rules(..) => aspect.at,
        };
        Some(Self { subject, is_of_original, at })
    }
}

impl RunSummary {
    /// Finds the request in this run that has the same command as `request`, which is from another run.
    pub(crate) fn counterpart(&self, request: &RequestSummary) -> Option<&RequestSummary> {
        self.requests.iter().find(|one| one.operation.command == request.operation.command)
    }
}

fn latency(request: &RequestSummary) -> Option<u64> {
    Some((request.succeeded_at()? - request.operation.called).0)
}

/// Finds the request whose latency in `run` exceeds its latency in `other` by the most.
fn most_delayed(run: &RunSummary, other: &RunSummary) -> Option<Subject> {
    let known: BTreeMap<_, _> =
        other.requests.iter().map(|one| (one.operation.command.request, latency(one))).collect();
    let delay =
        |one: &&RequestSummary| latency(one)?.checked_sub((*known.get(&one.operation.command.request)?)?);
    run.requests.iter().max_by_key(delay).copied().map(Subject::Request)
}

/// A request that only the `other` run answers, although both send it at the same time.
pub(crate) fn unfinished(run: &RunSummary, other: &RunSummary) -> Option<RequestSummary> {
    let completes = |own: &RequestSummary, theirs: &RequestSummary| {
        theirs.operation.called == own.operation.called
            && theirs.ended_at().is_some()
            && theirs.first_timeout_at.is_none()
    };
    let mut both = run.requests.iter().zip(&other.requests);
    Some(*both.find(|(own, theirs)| own.ended_at().is_none() && completes(own, theirs))?.0)
}

/// Returns the first leader of `run` that `other` does not have, in the shard that `fact` is about.
fn differing_leader(fact: &RunFact, run: &RunSummary, other: &RunSummary) -> Option<RolePeriod> {
    let is_own = |one: &RolePeriod| !matches!(fact, RunFact::Leaders(shard, _) if !shard.contains(one.node));
    let [own, others] = [run, other].map(|run| Vec::from_iter(run.leaders.iter().copied().filter(is_own)));
    first_differing_tenure(&own, &others)
}

/// Returns the first leader or lock holder in `own` that differs from the one at the same position in `others`.
/// Consecutive tenures of one node count as one.
fn first_differing_tenure(own: &[RolePeriod], others: &[RolePeriod]) -> Option<RolePeriod> {
    let [own, others] =
        [own, others].map(|all| Vec::from_iter(all.chunk_by(|a, b| a.node == b.node).map(|same| same[0])));
    let differs = |(index, tenure): &(usize, RolePeriod)| {
        others.get(*index).is_none_or(|other| other.node != tenure.node)
    };
    own.into_iter().enumerate().find(differs).map(|(_, tenure)| tenure)
}

/// Returns the requests that have a worse outcome in `run` than in `other`.
pub(crate) fn new_failures<'a>(run: &'a RunSummary, other: &RunSummary) -> Vec<&'a RequestSummary> {
    #[derive(Clone, Copy, PartialEq, PartialOrd)]
    enum Severity {
        Unaffected,
        Retried,
        Failed,
    }
    let severity = |one: &RequestSummary| match (one.is_rejected_or_timed_out(), one.succeeded_at()) {
        (false, _) => Severity::Unaffected,
        (true, Some(_)) => Severity::Retried,
        (true, None) => Severity::Failed,
    };
    let id = |one: &RequestSummary| one.operation.command.request;
    let known: BTreeMap<_, _> = other
        .requests
        .iter()
        .filter(|one| one.is_rejected_or_timed_out())
        .map(|one| (id(one), severity(one)))
        .collect();
    run.requests
        .iter()
        .filter(|one| severity(one) > known.get(&id(one)).copied().unwrap_or(Severity::Unaffected))
        .collect()
}

/// Finds the outage period that adds the most downtime to `run`. Time during which `other` has an outage with the
/// same cause does not count.
fn new_outage(run: &RunSummary, other: &RunSummary) -> Option<Period> {
    let periods =
        |run: &RunSummary| Vec::from_iter(run.longest_outages(OUTAGES_MAX).into_iter().flat_map(Period::all));
    let known = periods(other);
    let new_time = |own: &Period| {
        let alike = known.iter().filter(|known| {
            known.cause.electing_as_no_leader().id() == own.cause.electing_as_no_leader().id()
        });
        let shared =
            alike.map(|known| own.until.min(known.until).0.saturating_sub(own.from.max(known.from).0));
        let length = own.until - own.from;
        let unshared = length.0.saturating_sub(shared.sum());
        (unshared, length)
    };
    periods(run).into_iter().max_by_key(new_time)
}
