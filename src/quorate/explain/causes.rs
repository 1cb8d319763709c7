//! Looks in two summaries for evidence of why they differ.

use super::comparison::Topic;
use super::diff::is_alike;
use super::reason::Evidence;
use super::{Difference, Fact};
use crate::model::{NodeId, OutageCause, Span, Time};
use crate::verdict::{Impairment, ImpairmentKind, Outage, Request, RequestOutcome, RunSummary};
use std::collections::BTreeMap;

/// The time after a fault in which it is mentioned with a request.
const RECENT: Span = Span::ms(100);

/// Some evidence, and the moment that shows it.
pub(super) type Found = Option<(Evidence, Option<Time>)>;

/// The requests that both runs have, as they are in `run` and in `other`.
fn paired<'a>(
    run: &'a RunSummary,
    other: &'a RunSummary,
) -> impl Iterator<Item = (&'a Request, &'a Request)> {
    let known: BTreeMap<_, _> =
        other.requests.iter().map(|one| (one.operation.command.request, one)).collect();
    run.requests
        .iter()
        .filter_map(move |one| Some((one, *known.get(&one.operation.command.request)?)))
        .filter(|(now, before)| now.operation.command == before.operation.command)
}

/// The faults that `run` has and `other` does not.
pub(super) fn own_faults<'a>(
    run: &'a RunSummary,
    other: &'a RunSummary,
) -> impl Iterator<Item = &'a Impairment> {
    run.impairments.iter().filter(|fault| !other.impairments.contains(fault))
}

pub(super) fn unacknowledged_write(run: &RunSummary, other: &RunSummary) -> Found {
    let (write, _) = paired(run, other).find(|(now, before)| before.is_lost && now.succeeded().is_none())?;
    Some((Evidence::Unacknowledged(*write), write.ended()))
}

pub(super) fn moved_reply(run: &RunSummary, other: &RunSummary) -> Found {
    paired(run, other).find_map(|(request, old)| {
        let (now, before) = (request.succeeded()?, old.succeeded()?);
        (now.0.abs_diff(before.0) >= 1_000).then_some((Evidence::ReplyMoved(*request, now, before), None))
    })
}

fn meets(fault: &Impairment, request: &Request, run: &RunSummary) -> bool {
    fault.overlaps(request.operation.called, request.ended().unwrap_or(run.end))
}

/// The first request that an edited fault overlaps in only one of the runs, preferably one that ends differently.
pub(super) fn other_overlap(run: &RunSummary, other: &RunSummary) -> Found {
    own_faults(run, other).find_map(|fault| {
        let old = own_faults(other, run).find(|old| old.kind == fault.kind);
        let passed = paired(run, other).filter(|(now, before)| {
            meets(fault, now, run) != old.is_some_and(|old| meets(old, before, other))
        });
        let (request, _) = passed.min_by_key(|(now, before)| now.outcome == before.outcome)?;
        Some((Evidence::Overlap(*fault, *request, meets(fault, request, run)), None))
    })
}

pub(super) fn saved_write(run: &RunSummary, other: &RunSummary) -> Found {
    let lost = other.requests.iter().rfind(|request| request.is_lost)?;
    let write = run.requests.iter().find(|request| request.operation.command == lost.operation.command)?;
    let (at, lost_at) = (write.succeeded()?, lost.succeeded()?);
    let was_earlier = |fault: &&Impairment| {
        other.impairments.iter().any(|old| old.kind == fault.kind && old.from < lost_at)
    };
    let moved = own_faults(run, other).filter(|fault| fault.from > at).find(was_earlier)?;
    Some((Evidence::AcknowledgedBefore(*write, *moved), Some(at)))
}

pub(super) fn other_leaders(aspects: &[Difference], run: &RunSummary) -> Found {
    aspects.iter().filter(|_| run.shards.len() == 1).find_map(|aspect| {
        let (Fact::Leaders(before), Fact::Leaders(now)) = (&aspect.original, &aspect.edited) else {
            return None;
        };
        (!is_alike(&aspect.original, &aspect.edited) && !before.is_empty() && !now.is_empty())
            .then(|| (Evidence::Leaders(now.clone(), before.clone()), None))
    })
}

pub(super) fn moved_point(run: &RunSummary, other: &RunSummary) -> Found {
    run.points.iter().zip(&other.points).find_map(|((point, now), (_, before))| {
        let (now, before) = now.zip(*before).filter(|(now, before)| now.0.abs_diff(before.0) >= 1_000)?;
        Some((Evidence::PointMoved(point.name, now, before), Some(now)))
    })
}

pub(super) fn new_fault(run: &RunSummary, other: &RunSummary, has_no_effect: bool) -> Found {
    let new = Vec::from_iter(own_faults(run, other).copied());
    let fault = *new.last()?;
    let met = run.requests.iter().filter(|one| meets(&fault, one, run));
    let is_harmless = has_no_effect
        && !run.requests.is_empty()
        && met.clone().all(|one| one.outcome == RequestOutcome::Succeeded);
    let is_moved = has_no_effect && own_faults(other, run).any(|old| old.kind == fault.kind);
    let successor = run.leaders.iter().find(|own| {
        fault.overlaps(own.from.0, own.from.0)
            && other.leaders.iter().any(|old| (old.node, old.from.0) == (own.node, own.from.0))
    });
    let evidence = match (successor, other_overlap(run, other)) {
        (Some(leader), _) if is_moved => Evidence::TakenOver(fault, leader.node, leader.from.0),
        _ if is_harmless => Evidence::HarmlessFault(fault, met.count()),
        (_, Some(_))
            if has_no_effect && paired(run, other).all(|(now, before)| now.outcome == before.outcome) =>
        {
            Evidence::IneffectiveFault(fault)
        }
        (_, Some((overlap, _))) => overlap,
        _ if is_moved && !run.requests.is_empty() => Evidence::SameOverlap(fault),
        _ => Evidence::Faults(new),
    };
    Some((evidence, None))
}

/// Names the new quorum where a request fails during faults that both runs have.
pub(super) fn with_votes(
    (evidence, at): (Evidence, Option<Time>),
    run: &RunSummary,
    other: &RunSummary,
) -> (Evidence, Option<Time>) {
    match (&evidence, run.configuration.threshold()) {
        (Evidence::Interrupted(request, _), Some((needed, total)))
            if run.impairments == other.impairments && run.configuration != other.configuration =>
        {
            let faults = run.impairments.iter().copied().filter(|fault| meets(fault, request, run));
            (Evidence::Outvoted(*request, faults.collect(), needed, total), at)
        }
        _ => (evidence, at),
    }
}

pub(super) fn spared_node(run: &RunSummary, other: &RunSummary) -> Found {
    let (now, before) = run.configuration.weights().zip(other.configuration.weights()).next()?;
    let node = NodeId::at(now.iter().zip(before).position(|(now, before)| now > before)?);
    let spares = |fault: &Impairment| matches!(fault.kind, ImpairmentKind::Down(down) if down != node);
    (!run.configuration.is_unanimous()
        && !run.requests.is_empty()
        && !run.impairments.is_empty()
        && run.impairments.iter().all(spares))
    .then_some((Evidence::Spared(node), None))
}

pub(super) fn new_votes(run: &RunSummary, other: &RunSummary) -> Found {
    let (own, other) = (&run.configuration, &other.configuration);
    if own.is_unanimous() {
        return own.weights().ne(other.weights()).then_some((Evidence::Unanimous, None));
    }
    own.threshold().filter(|_| own != other).map(|(needed, total)| (Evidence::Threshold(needed, total), None))
}

/// Explains an aspect of `run` in which it differs from `other`.
pub(super) fn explain(aspect: &Difference, run: &RunSummary, other: &RunSummary) -> Found {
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
            let is_recent =
                |fault: &&Impairment| fault.until.is_some_and(|end| end <= from && from - end <= RECENT);
            (Evidence::JustAfter(*request, *run.impairments.iter().rfind(is_recent)?), Some(from))
        }
        _ => (Evidence::Request(*request, faults), Some(until)),
    })
}

/// The phase of an outage in `run` that has the most time in which `other` has no outage of the same cause.
pub(super) fn new_outage(run: &RunSummary, other: &RunSummary) -> Found {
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
