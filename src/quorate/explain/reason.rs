//! Finds the circumstances that explain the main difference between two runs.

use super::comparison::Topic;
use super::diff::is_alike;
use super::{Comparison, Difference, Effect, Fact};
use crate::model::{NodeId, NodeSet, OutageCause, Text, Time, Witness};
use crate::verdict::{Impairment, Outage, Request, RequestOutcome, RunSummary};
use std::collections::BTreeMap;

/// Something that is true of a run, and bears on its outcome.
#[derive(Clone, Debug, PartialEq)]
pub(super) enum Evidence {
    /// The evidence for a violation.
    Witness(Witness),
    /// A phase of an outage, and the faults that last throughout it.
    Outage { from: Time, until: Option<Time>, cause: OutageCause, faults: Vec<Impairment> },
    /// The start of an outage that has several phases and no end, and its final cause.
    Endless(Time, OutageCause),
    /// The node that has received a request stops before the client has a reply.
    Interrupted(Request, Impairment),
    /// A request, and the faults while it waits.
    Request(Request, Vec<Impairment>),
    /// A request, and a fault that has ended shortly before it is sent.
    JustAfter(Request, Impairment),
    /// A fault that the other run does not have.
    Fault(Impairment),
    /// The same if no request fails during it, with the number of requests that are in progress then.
    HarmlessFault(Impairment, usize),
    /// A write that the other run loses is acknowledged before a fault that was moved.
    AcknowledgedBefore(Request, Impairment),
    /// The nodes that lead one after another, and those of the other run.
    Leaders(Vec<NodeId>, Vec<NodeId>),
    /// The time at which a point of the protocol is reached, and that of the other run.
    PointMoved(Text, Time, Time),
    /// The votes that a quorum needs, and the total.
    Threshold(u32, u32),
    /// Weights make no difference, because every node must agree.
    Unanimous,
    /// Two quorums without a common node, and the harm that can follow.
    Disjoint([NodeSet; 2], Text),
    /// The only node that two quorums must have in common.
    OnlyCommonNode(NodeId),
    /// The fewest crashes that leave no quorum, the votes that they leave, and the votes that are needed.
    FatalCrashes(NodeSet, u32, u32),
}

/// The explanation below a headline.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Reason {
    pub evidence: Evidence,
    /// Whether it is about the original: a gain is explained by what went wrong there.
    pub is_of_original: bool,
    /// The moment that shows it.
    pub at: Option<Time>,
}

type Found = Option<(Evidence, Option<Time>)>;

impl Reason {
    /// The fault for whose whole length writes now stop, if that has a cause that the original never has.
    pub(super) fn stopping_fault(&self, original: &RunSummary) -> Option<Impairment> {
        let Evidence::Outage { from, until, cause, faults } = &self.evidence else { return None };
        let is_new = original
            .outages
            .iter()
            .flat_map(|outage| &outage.phases)
            .all(|phase| phase.cause.id() != cause.id());
        let [fault] = faults[..] else { return None };
        (is_new && original.shards.len() == 1 && (fault.from, fault.until) == (*from, *until))
            .then_some(fault)
    }

    pub(super) fn of(comparison: &Comparison) -> Option<Self> {
        let Comparison { original, edited, cost, gain, remaining, aspects, .. } = comparison;
        let of_aspect = |aspect: &Difference| {
            let is_of_rules = matches!(aspect.topic(), Topic::Tolerance | Topic::QuorumSize);
            let is_of_original = aspect.effect == Effect::Better
                && !is_of_rules
                && !aspects.iter().any(|other| other.topic() == aspect.topic() && other.edited.is_alarming());
            let (evidence, at) = if is_of_original {
                explain(aspect, original, edited)
            } else {
                explain(aspect, edited, original)
            }?;
            Some(Self { evidence, is_of_original, at })
        };
        let of_edited =
            |found: Found| found.map(|(evidence, at)| Self { evidence, is_of_original: false, at });
        let gained =
            gain.as_ref().filter(|_| cost.as_ref().is_none_or(|cost| cost.topic() >= Topic::Tolerance));
        let of_gain = gained.filter(|gain| gain.effect == Effect::Better).and_then(|gain| {
            // Votes may help by luck: another node wins the election, and the faults spare it.
            let is_lucky = matches!(gain.topic(), Topic::Requests | Topic::Outages)
                && original.configuration != edited.configuration;
            let is_safer = gain.topic() == Topic::Safety && !gain.edited.is_alarming();
            saved_write(edited, original)
                .filter(|_| is_safer)
                .or_else(|| other_leaders(aspects, edited).filter(|_| is_safer || is_lucky))
        });
        let others = aspects.iter().filter(|aspect| {
            aspect.effect != Effect::Neither && matches!(aspect.topic(), Topic::Requests | Topic::Outages)
        });
        of_edited(of_gain)
            .or_else(|| [cost, gain, remaining].into_iter().flatten().chain(others).find_map(of_aspect))
            .or_else(|| of_edited(new_outage(edited, original).filter(|_| comparison.is_same())))
            .or_else(|| of_edited(new_fault(edited, original, comparison.is_same())))
            .or_else(|| of_edited(new_votes(edited, original)))
            .or_else(|| of_edited(moved_point(edited, original).filter(|_| comparison.is_same())))
    }
}

fn saved_write(run: &RunSummary, other: &RunSummary) -> Found {
    let lost = other.requests.iter().rfind(|request| request.is_lost)?;
    let write = run.requests.iter().find(|request| request.operation.command == lost.operation.command)?;
    let (at, lost_at) = (write.succeeded()?, lost.succeeded()?);
    let was_earlier = |fault: &&Impairment| {
        other.impairments.iter().any(|old| old.kind == fault.kind && old.from < lost_at)
    };
    let moved = run
        .impairments
        .iter()
        .filter(|fault| !other.impairments.contains(fault) && fault.from > at)
        .find(was_earlier)?;
    Some((Evidence::AcknowledgedBefore(*write, *moved), Some(at)))
}

fn other_leaders(aspects: &[Difference], run: &RunSummary) -> Found {
    aspects.iter().filter(|_| run.shards.len() == 1).find_map(|aspect| {
        let (Fact::Leaders(before), Fact::Leaders(now)) = (&aspect.original, &aspect.edited) else {
            return None;
        };
        (!is_alike(&aspect.original, &aspect.edited) && !before.is_empty() && !now.is_empty())
            .then(|| (Evidence::Leaders(now.clone(), before.clone()), None))
    })
}

fn moved_point(run: &RunSummary, other: &RunSummary) -> Found {
    run.points.iter().zip(&other.points).find_map(|((point, now), (_, before))| {
        let (now, before) = now.zip(*before).filter(|(now, before)| now.0.abs_diff(before.0) >= 1_000)?;
        Some((Evidence::PointMoved(point.name, now, before), Some(now)))
    })
}

fn new_fault(run: &RunSummary, other: &RunSummary, has_no_effect: bool) -> Found {
    let fault = *run.impairments.iter().rfind(|one| !other.impairments.contains(one))?;
    let met = run
        .requests
        .iter()
        .filter(|one| fault.overlaps(one.operation.called, one.ended().unwrap_or(run.end)));
    let is_harmless = has_no_effect
        && !run.requests.is_empty()
        && met.clone().all(|one| one.outcome == RequestOutcome::Succeeded);
    Some((
        if is_harmless { Evidence::HarmlessFault(fault, met.count()) } else { Evidence::Fault(fault) },
        None,
    ))
}

fn new_votes(run: &RunSummary, other: &RunSummary) -> Found {
    let (own, other) = (&run.configuration, &other.configuration);
    if own.is_unanimous() {
        return own.weights().ne(other.weights()).then_some((Evidence::Unanimous, None));
    }
    own.threshold().filter(|_| own != other).map(|(needed, total)| (Evidence::Threshold(needed, total), None))
}

/// Explains an aspect of `run` in which it differs from `other`.
fn explain(aspect: &Difference, run: &RunSummary, other: &RunSummary) -> Found {
    let of_request = || around_request(new_failure(run, other)?, run);
    match aspect.topic() {
        Topic::Safety => run.witness.clone().map(|witness| (Evidence::Witness(witness), aspect.at)),
        Topic::Liveness => final_outage(run).or_else(of_request),
        Topic::Overlap if matches!(aspect.edited, Fact::LoneForker(_)) => {
            Some((Evidence::OnlyCommonNode(run.configuration.lone_forker()?), None))
        }
        Topic::Overlap => run.configuration.gap().map(|gap| (Evidence::Disjoint(gap.quorums, gap.why), None)),
        Topic::Staleness => {
            let read = run.requests.iter().find(|request| request.is_stale)?;
            Some((around_request(read, run)?.0, read.ended()))
        }
        Topic::Requests => of_request().or_else(|| new_outage(run, other)),
        Topic::Outages if matches!(aspect.edited, Fact::StartUp(_)) => None,
        Topic::Outages => new_outage(run, other),
        Topic::Latency => {
            let latency = |request: &&Request| request.succeeded().map(|at| at - request.operation.called);
            around_request(run.requests.iter().max_by_key(latency)?, run)
        }
        Topic::Tolerance | Topic::QuorumSize => fatal_crashes(run, other),
        Topic::Result | Topic::Replies | Topic::Leaders => None,
    }
}

/// Why a run is stuck: the final cause of its last outage, or else the missed deadline.
fn final_outage(run: &RunSummary) -> Found {
    let last = run.outages.iter().find(|outage| outage.end_event.is_none());
    let periods = last.map(Outage::joined_periods).unwrap_or_default();
    let found = match periods.last().filter(|(.., cause)| *cause != OutageCause::Other) {
        Some(&(from, until, cause)) => {
            let (evidence, at) = during((from, until, cause), run);
            let since = periods[0].0;
            (if since < from { Evidence::Endless(since, cause) } else { evidence }, at)
        }
        None => (Evidence::Witness(run.missed_deadline.clone()?), Some(run.end)),
    };
    run.is_stuck().then_some(found)
}

fn fatal_crashes(run: &RunSummary, other: &RunSummary) -> Found {
    let (nodes, left, needed) = run.configuration.fatal_crashes()?;
    (run.configuration != other.configuration && !nodes.is_empty())
        .then_some((Evidence::FatalCrashes(nodes, left, needed), None))
}

/// The requests of `run` that fare worse than in `other`.
pub(super) fn new_failures<'a>(run: &'a RunSummary, other: &RunSummary) -> Vec<&'a Request> {
    let severity = |one: &Request| u8::from(one.is_disturbed()) * (1 + u8::from(one.succeeded().is_none()));
    let id = |one: &Request| one.operation.command.request;
    let known: BTreeMap<_, _> =
        other.requests.iter().filter(|one| one.is_disturbed()).map(|one| (id(one), severity(one))).collect();
    run.requests.iter().filter(|one| severity(one) > known.get(&id(one)).copied().unwrap_or(0)).collect()
}

fn new_failure<'a>(run: &'a RunSummary, other: &RunSummary) -> Option<&'a Request> {
    new_failures(run, other).into_iter().min_by_key(|request| request.succeeded().is_some())
}

/// What happens between the call of a request and its first timeout or its end.
fn around_request(request: &Request, run: &RunSummary) -> Found {
    let (from, until) = (request.operation.called, request.timed_out.or(request.ended()).unwrap_or(run.end));
    let faults: Vec<Impairment> =
        run.impairments.iter().copied().filter(|fault| fault.overlaps(from, until)).collect();
    let stop = faults.iter().copied().find(|fault| fault.stops(request.operation.node));
    let periods = run.outages.iter().flat_map(Outage::joined_periods);
    let mut periods =
        periods.filter(|(start, end, cause)| *start <= until && from < *end && *cause != OutageCause::Other);
    Some(match (stop, periods.next()) {
        (Some(stop), _) if stop.from <= from || request.is_undelivered => {
            (Evidence::Request(*request, vec![stop]), Some(from.max(stop.from)))
        }
        (_, Some(period)) if stop.is_none_or(|stop| period.0 < stop.from) => (
            during(period, run).0,
            Some(if request.timed_out.is_some() { from.max(period.0) } else { until }),
        ),
        (Some(stop), _) if request.timed_out.is_some() => {
            (Evidence::Interrupted(*request, stop), Some(stop.from))
        }
        _ if faults.is_empty() => {
            let is_recent = |fault: &&Impairment| {
                fault.until.is_some_and(|end| end <= from && from - end <= until - from)
            };
            (Evidence::JustAfter(*request, *run.impairments.iter().rfind(is_recent)?), Some(from))
        }
        _ => (Evidence::Request(*request, faults), Some(until)),
    })
}

/// The phase of an outage in `run` that has the most time in which `other` has no outage of the same cause.
fn new_outage(run: &RunSummary, other: &RunSummary) -> Found {
    /// The outages of each run that are compared.
    const LONGEST: usize = 20;
    let periods = |run: &RunSummary| {
        Vec::from_iter(run.longest_outages(LONGEST).into_iter().flat_map(Outage::joined_periods))
    };
    let known = periods(other);
    let new_time = |(from, until, cause): &(Time, Time, OutageCause)| {
        let alike =
            known.iter().filter(|known| known.2.without_elections().id() == cause.without_elections().id());
        (*until - *from).0.saturating_sub(
            alike.map(|(start, end, _)| until.min(end).0.saturating_sub(from.max(start).0)).sum(),
        )
    };
    periods(run)
        .into_iter()
        .max_by_key(new_time)
        .filter(|period| new_time(period) > 0)
        .map(|period| during(period, run))
}

fn during((from, until, cause): (Time, Time, OutageCause), run: &RunSummary) -> (Evidence, Option<Time>) {
    let lasts = |fault: &Impairment| fault.from <= from && fault.until.is_none_or(|end| end >= until);
    let faults = run.impairments.iter().copied().filter(lasts).collect();
    let evidence =
        Evidence::Outage { from, until: Some(until).filter(|until| *until < run.end), cause, faults };
    (evidence, Some(Time(from.0.midpoint(until.0))))
}
