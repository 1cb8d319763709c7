//! Finds the request, outage or event that a headline is about, which is where the search for its cause begins.

use super::traits::Topic;
use super::{Difference, Effect, Fact};
use crate::model::{NodeSet, OutageCause, Time};
use crate::verdict::{Outage, Request, RunResult, RunSummary, Tenure};
use std::collections::BTreeMap;

/// The outages of each run that are compared.
const OUTAGES_MAX: usize = 20;

/// A part of an outage with one cause.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Period {
    pub shard: NodeSet,
    pub from: Time,
    pub until: Time,
    pub cause: OutageCause,
}

impl Period {
    /// The periods of an outage.
    pub(crate) fn all(outage: &Outage) -> impl Iterator<Item = Self> + use<> {
        let shard = outage.shard;
        outage.joined_periods().into_iter().map(move |(from, until, cause)| Self {
            shard,
            from,
            until,
            cause,
        })
    }

    /// The period in which a run ends, if that is in an outage. It begins with the first one that has this kind of cause.
    pub(crate) fn last(run: &RunSummary) -> Option<Self> {
        let all = Self::all(run.outages.iter().find(|outage| outage.end_event.is_none())?);
        all.reduce(
            |last, next| {
                if last.cause.id() == next.cause.id() { Self { until: next.until, ..last } } else { next }
            },
        )
    }
}

/// What a finding is about.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Subject {
    /// An acknowledged write that is lost.
    Loss(Request),
    /// The first violation.
    Violation,
    /// A request that fails or is slow.
    Request(Request),
    /// The value that a request returns.
    Reply(Request),
    Outage(Period),
    /// The protocol's result.
    Result,
    /// A point of the protocol, which is reached at this time.
    Point(Time),
    /// A node that comes to lead or to hold a lock.
    Takeover(Tenure),
    /// A property of the quorum rules, and how it compares.
    Rules(Fact, Effect),
}

/// A subject, and the run that has it.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Focus {
    pub subject: Subject,
    /// A gain is explained by what went wrong in the original.
    pub is_of_original: bool,
    /// The moment that shows it.
    pub at: Option<Time>,
}

impl Focus {
    pub(super) fn of(aspect: &Difference, original: &RunSummary, edited: &RunSummary) -> Option<Self> {
        let is_of_original = match (aspect.topic(), &aspect.edited) {
            (Topic::Overlap | Topic::Tolerance | Topic::QuorumSize, _)
            | (_, Fact::StartUp(_) | Fact::Convergence(_)) => false,
            (_, Fact::Point(_, occurs)) => !occurs,
            (_, now @ Fact::Outage(_)) => now.cost() < aspect.original.cost(),
            (Topic::Leaders, _) => successor(&edited.leaders, &original.leaders).is_none(),
            (Topic::Safety, now) if !now.is_alarming() => true,
            _ => aspect.effect == Effect::Better,
        };
        let (run, other) = if is_of_original { (original, edited) } else { (edited, original) };
        let request =
            || new_failures(run, other).into_iter().min_by_key(|one| one.succeeded().is_some()).copied();
        let outage = || new_outage(run, other).map(Subject::Outage);
        let subject = match (aspect.topic(), &aspect.edited) {
            (Topic::Safety, _) => {
                let is_lost_there = |one: &&Request| other.counterpart(one).is_some_and(|one| one.is_lost);
                let lost = run.requests.iter().filter(|one| one.is_lost).min_by_key(is_lost_there);
                lost.map_or(Subject::Violation, |write| Subject::Loss(*write))
            }
            (Topic::Liveness, _)
            | (_, Fact::EndsInOutage(_) | Fact::Result(None | Some(RunResult::Unanswered))) => {
                let blocked =
                    Period::last(run).map(Subject::Outage).or_else(|| request().map(Subject::Request));
                blocked.unwrap_or(Subject::Result)
            }
            (Topic::Overlap | Topic::Tolerance | Topic::QuorumSize, fact) => {
                Subject::Rules(fact.clone(), aspect.effect)
            }
            (Topic::Staleness, _) => Subject::Reply(*run.requests.iter().find(|one| one.is_stale)?),
            (Topic::Replies, _) => Subject::Reply(*run.requests.iter().find(|one| one.ended() == aspect.at)?),
            (_, Fact::Point(..)) => Subject::Point(aspect.at?),
            (_, Fact::Result(Some(RunResult::Holders(_)))) => {
                successor(&run.lock_holders, &other.lock_holders).map_or(Subject::Result, Subject::Takeover)
            }
            (Topic::Result, _) | (_, Fact::Convergence(_)) => Subject::Result,
            (Topic::Requests, _) => {
                let one = request().or_else(|| unfinished(run, other)).map(Subject::Request);
                one.or_else(outage).or_else(|| most_delayed(run, other))?
            }
            (_, Fact::StartUp(_)) => Subject::Takeover(*run.leaders.first()?),
            (Topic::Outages, _) => outage()?,
            (Topic::Latency, _) => Subject::Request(*run.requests.iter().max_by_key(|one| latency(one))?),
            (Topic::Leaders, _) => Subject::Takeover(successor(&run.leaders, &other.leaders)?),
        };
        let at = match &subject {
            Subject::Request(Request { operation, timed_out: Some(until), .. }) => {
                let starts = run.impairments.iter().map(|fault| fault.from);
                Some(
                    starts
                        .filter(|at| (operation.called..*until).contains(at))
                        .min()
                        .unwrap_or(operation.called),
                )
            }
            Subject::Request(one) | Subject::Reply(one) => one.ended(),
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

    /// Whether the focus of another comparison is the same request, or an outage at the same time.
    pub(super) fn is_like(&self, other: &Self) -> bool {
        self.is_of_original == other.is_of_original
            && match (&self.subject, &other.subject) {
                (Subject::Request(one), Subject::Request(other))
                | (Subject::Loss(one), Subject::Loss(other)) => {
                    one.operation.command == other.operation.command
                }
                (Subject::Outage(one), Subject::Outage(other)) => {
                    one.cause.id() == other.cause.id() && one.from < other.until && other.from < one.until
                }
                (one, other) => std::mem::discriminant(one) == std::mem::discriminant(other),
            }
    }
}

impl RunSummary {
    /// The request of this run that is the same as one of another run.
    pub(crate) fn counterpart(&self, request: &Request) -> Option<&Request> {
        self.requests.iter().find(|one| one.operation.command == request.operation.command)
    }
}

fn latency(request: &Request) -> Option<u64> {
    Some((request.succeeded()? - request.operation.called).0)
}

/// The request that takes the most additional time in `run`.
fn most_delayed(run: &RunSummary, other: &RunSummary) -> Option<Subject> {
    let known: BTreeMap<_, _> =
        other.requests.iter().map(|one| (one.operation.command.request, latency(one))).collect();
    let delay = |one: &&Request| latency(one)?.checked_sub((*known.get(&one.operation.command.request)?)?);
    run.requests.iter().max_by_key(delay).copied().map(Subject::Request)
}

/// A request that only the `other` run answers, although both send it at the same time.
pub(super) fn unfinished(run: &RunSummary, other: &RunSummary) -> Option<Request> {
    let completes = |own: &Request, theirs: &Request| {
        theirs.operation.called == own.operation.called
            && theirs.ended().is_some()
            && theirs.timed_out.is_none()
    };
    let mut both = run.requests.iter().zip(&other.requests);
    Some(*both.find(|(own, theirs)| own.ended().is_none() && completes(own, theirs))?.0)
}

/// The first of some tenures at which their sequence of nodes leaves that of others.
fn successor(own: &[Tenure], others: &[Tenure]) -> Option<Tenure> {
    let [own, others] =
        [own, others].map(|all| Vec::from_iter(all.chunk_by(|a, b| a.node == b.node).map(|same| same[0])));
    let differs =
        |(index, tenure): &(usize, Tenure)| others.get(*index).is_none_or(|other| other.node != tenure.node);
    own.into_iter().enumerate().find(differs).map(|(_, tenure)| tenure)
}

/// The requests of `run` that fare worse than in `other`.
pub(super) fn new_failures<'a>(run: &'a RunSummary, other: &RunSummary) -> Vec<&'a Request> {
    let severity = |one: &Request| u8::from(one.is_disturbed()) * (1 + u8::from(one.succeeded().is_none()));
    let id = |one: &Request| one.operation.command.request;
    let known: BTreeMap<_, _> =
        other.requests.iter().filter(|one| one.is_disturbed()).map(|one| (id(one), severity(one))).collect();
    run.requests.iter().filter(|one| severity(one) > known.get(&id(one)).copied().unwrap_or(0)).collect()
}

/// The period in `run` that has the most time in which `other` has no outage of the same cause.
fn new_outage(run: &RunSummary, other: &RunSummary) -> Option<Period> {
    let periods =
        |run: &RunSummary| Vec::from_iter(run.longest_outages(OUTAGES_MAX).into_iter().flat_map(Period::all));
    let known = periods(other);
    let new_time = |own: &Period| {
        let alike = known
            .iter()
            .filter(|known| known.cause.without_elections().id() == own.cause.without_elections().id());
        let shared =
            alike.map(|known| own.until.min(known.until).0.saturating_sub(own.from.max(known.from).0));
        ((own.until - own.from).0.saturating_sub(shared.sum()), own.until - own.from)
    };
    periods(run).into_iter().max_by_key(new_time)
}
