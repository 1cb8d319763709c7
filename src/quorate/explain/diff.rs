//! Finds the differences between two runs.

use super::traits::{EXACT, Tolerance, Topic};
use super::{RunFact, configuration_facts, facts};
use crate::model::{Outcome, Span, Time};
use crate::verdict::{RequestSummary, RunResult, RunSummary};
use std::mem::discriminant;

/// The maximum number of requests for which runs are compared request by request. In busier runs, individual replies
/// and timeouts differ by chance.
pub(super) const FEW_REQUESTS: usize = 8;

/// The most nodes or values that a clause lists. Lists that differ only after that count as equal.
pub(crate) const LISTED_MAX: usize = 5;

/// Whether a difference is an improvement or a regression.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ChangeEffect {
    /// The edited run is better.
    Better,
    /// The edited run is worse.
    Worse,
    /// Neither run is better.
    Neither,
}

/// One aspect in which two runs differ.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Difference {
    /// The fact in the original run.
    pub original: RunFact,
    /// The fact in the edited run.
    pub edited: RunFact,
    /// Whether the edited run is better or worse in this respect.
    pub effect: ChangeEffect,
    /// The time at which the fact can be observed in the edited run, or else in the original.
    pub at: Option<Time>,
}

impl Difference {
    fn new(original: &RunFact, edited: &RunFact, at: Option<Time>) -> Self {
        let effect = match edited.cost().zip(original.cost()) {
            _ if is_within_tolerance(original, edited) || is_equivalent(original, edited) => {
                ChangeEffect::Neither
            }
            Some((now, before)) if now < before => ChangeEffect::Better,
            Some((now, before)) if now > before => ChangeEffect::Worse,
            _ => ChangeEffect::Neither,
        };
        Self { original: original.clone(), edited: edited.clone(), effect, at }
    }

    pub(crate) fn topic(&self) -> Topic {
        self.edited.traits().topic
    }
}

/// Returns the differences between two runs, most important first.
#[must_use]
pub(crate) fn diff(original: &RunSummary, edited: &RunSummary) -> Vec<Difference> {
    let mut differences = aspects(original, edited);
    differences.retain(|aspect| !is_equivalent(&aspect.original, &aspect.edited));
    // A client that gets its replies a little sooner has time for one more request.
    if original.requests.len() != edited.requests.len() {
        differences.retain(|one| match (&one.original, &one.edited) {
            (RunFact::FirstTry(before), RunFact::FirstTry(now)) => before.abs_diff(*now) != 1,
            _ => true,
        });
    }
    differences
}

/// Pairs all facts that both runs have, whether they differ or not, most important first.
pub(super) fn aspects(original: &RunSummary, edited: &RunSummary) -> Vec<Difference> {
    let originals = facts(original, Time(0));
    let compare = |(edited, at): (RunFact, Option<Time>)| {
        let (original, original_at) =
            originals.iter().find(|(original, _)| is_same_aspect(original, &edited))?;
        Some(Difference::new(original, &edited, at.or(*original_at)))
    };
    let mut aspects = Vec::from_iter(facts(edited, Time(0)).into_iter().filter_map(compare));
    aspects.extend(rule_aspects(original, edited));
    // If only the faults differ, the side may commit only because a write now falls into the partition.
    let is_timing =
        original.impairments != edited.impairments && original.configurations().eq(edited.configurations());
    aspects.retain(|aspect| aspect.topic() != Topic::Sides || !is_timing);
    // A run that cannot show a loss, for example because of snapshots, may still have one.
    aspects.retain(|aspect| aspect.edited != RunFact::Lost(Vec::new()) || edited.can_detect_lost_writes);
    aspects.extend(first_differing_reply(original, edited));
    aspects.sort_by_cached_key(|aspect| aspect.edited.traits().rank as u64);
    aspects
}

/// Pairs the facts about the quorum rules. If the weights change during a run, each fact is taken where it is worst.
fn rule_aspects(original: &RunSummary, edited: &RunSummary) -> Vec<Difference> {
    let all = |run: &RunSummary| Vec::from_iter(run.configurations().flat_map(configuration_facts));
    let before = all(original);
    let now =
        if original.configurations().eq(edited.configurations()) { before.clone() } else { all(edited) };
    // If writes also need specific nodes, one crash stops the cluster whatever the weights are.
    let needs_nodes =
        original.configuration.needs_specific_nodes || edited.configuration.needs_specific_nodes;
    let mut aspects: Vec<Difference> = Vec::new();
    for fact in now.iter().filter(|fact| !needs_nodes || !matches!(fact, RunFact::CrashesTolerated(_))) {
        let [before, now] = [&before, &now]
            .map(|all| all.iter().filter(|own| is_same_aspect(own, fact)).max_by_key(|own| own.cost()));
        if aspects.iter().all(|known| !is_same_aspect(&known.edited, fact)) {
            aspects.extend(before.zip(now).map(|(before, now)| Difference::new(before, now, None)));
        }
    }
    aspects
}

/// Finds the first request that gets different replies in the two runs.
fn first_differing_reply(original: &RunSummary, edited: &RunSummary) -> Option<Difference> {
    if original.result.is_some() || original.requests.len().max(edited.requests.len()) > FEW_REQUESTS {
        return None;
    }
    let reply = |one: &RequestSummary| match (one.operation.command.op.value(), one.operation.returned?.2) {
        (None, Outcome::Value(value)) if !one.is_write() => Some(RunFact::Read(Vec::from_iter(value))),
        (None, Outcome::Siblings { first, second, more: 0 }) => {
            Some(RunFact::Read(vec![first.min(second), first.max(second)]))
        }
        (Some(value), reply @ (Outcome::Done | Outcome::Differs)) => {
            Some(RunFact::Conditional(value, reply == Outcome::Done))
        }
        _ => None,
    };
    edited.requests.iter().find_map(|now| {
        let (original, edited) = (reply(original.counterpart(now)?)?, reply(now)?);
        (original != edited).then(|| Difference {
            original,
            edited,
            effect: ChangeEffect::Neither,
            at: now.ended_at(),
        })
    })
}

/// Returns whether two facts measure the same thing, regardless of their values.
fn is_same_aspect(one: &RunFact, other: &RunFact) -> bool {
    match (one, other) {
        (RunFact::Point(one, _), RunFact::Point(other, _)) => one == other,
        (RunFact::CutOffSide(one, _), RunFact::CutOffSide(other, _)) => one == other,
        // A cluster that has one shard may have another number of nodes.
        (RunFact::Leaders(one, _), RunFact::Leaders(other, _)) => one.iter().next() == other.iter().next(),
        _ => discriminant(one) == discriminant(other),
    }
}

/// Returns whether two measurements are equal within their tolerance. Even a very short outage differs from having
/// none.
fn is_within_tolerance(one: &RunFact, other: &RunFact) -> bool {
    let Tolerance { absolute, percent } = one.traits().tolerance;
    let is_within_tolerance =
        |(a, b): (i64, i64)| a.abs_diff(b) <= absolute.0.max(a.min(b).unsigned_abs() * percent / 100);
    let is_none = |fact: &RunFact| matches!(fact, RunFact::Outage(None) | RunFact::Downtime(Span(0)));
    is_none(one) == is_none(other) && one.cost().zip(other.cost()).is_some_and(is_within_tolerance)
}

/// Returns whether two facts are too similar for their difference to be reported.
pub(crate) fn is_equivalent(one: &RunFact, other: &RunFact) -> bool {
    match (one, other) {
        (RunFact::Outage(Some((_, cause))), RunFact::Outage(Some((_, other_cause)))) => {
            is_within_tolerance(one, other)
                && cause.electing_as_no_leader().id() == other_cause.electing_as_no_leader().id()
        }
        _ if one.traits().tolerance != EXACT => is_within_tolerance(one, other),
        // Only the first few nodes are listed.
        (RunFact::Leaders(_, a), RunFact::Leaders(_, b))
        | (
            RunFact::Result(Some(RunResult::LockHolders(a))),
            RunFact::Result(Some(RunResult::LockHolders(b))),
        ) => a.iter().take(LISTED_MAX).eq(b.iter().take(LISTED_MAX)),
        // Only a single request is named.
        (RunFact::Stale(a), RunFact::Stale(b))
        | (RunFact::Unconfirmed(a), RunFact::Unconfirmed(b))
        | (RunFact::Refused(a), RunFact::Refused(b))
        | (RunFact::TimedOut(a), RunFact::TimedOut(b)) => {
            a.count == b.count && (a.count != 1 || a.first.value() == b.first.value())
        }
        _ => one == other,
    }
}
