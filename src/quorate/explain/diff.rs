//! Finds the differences between two runs.

use super::{Fact, configuration_facts, facts};
use crate::model::{Span, Time};
use crate::verdict::RunSummary;
use std::mem::discriminant;

/// Two lengths of time count as equal if they differ by at most a tenth, or by at most this.
const TOLERANCE: Span = Span::ms(5);

/// Whether a difference is a gain or a cost.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Effect {
    /// The edited run is better.
    Better,
    /// The edited run is worse.
    Worse,
    /// It is only different.
    Neither,
}

/// One aspect in which two runs differ.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Difference {
    /// The fact in the original run.
    pub original: Fact,
    /// The fact in the edited run.
    pub edited: Fact,
    /// Whether that is a gain or a cost.
    pub effect: Effect,
    /// The moment of the edited run that shows it, if there is one.
    pub at: Option<Time>,
}

/// Returns the differences between two runs, most important first.
#[must_use]
pub fn diff(original: &RunSummary, edited: &RunSummary) -> Vec<Difference> {
    let all = |run: &RunSummary| {
        let mut all = facts(run, Time(0));
        if original.configuration != edited.configuration {
            all.extend(configuration_facts(&run.configuration).into_iter().map(|fact| (fact, None)));
        }
        all
    };
    let originals = all(original);
    let compare = |(edited, at): (Fact, Option<Time>)| {
        let (original, _) = originals.iter().find(|(original, _)| is_same_aspect(original, &edited))?;
        let effect = match edited.rank_and_cost().1.zip(original.rank_and_cost().1) {
            Some((now, before)) if now < before => Effect::Better,
            Some((now, before)) if now > before => Effect::Worse,
            _ => Effect::Neither,
        };
        (!is_alike(original, &edited)).then(|| Difference { original: original.clone(), edited, effect, at })
    };
    let mut differences: Vec<Difference> = all(edited).into_iter().filter_map(compare).collect();
    // A client that gets its replies a little sooner has time for one more request.
    let is_by_pace = original.requests.len() != edited.requests.len();
    differences.retain(|one| !(is_by_pace && matches!((&one.original, &one.edited), (Fact::FirstTry(a), Fact::FirstTry(b)) if a.abs_diff(*b) == 1)));
    differences.sort_by_cached_key(|difference| difference.edited.rank_and_cost().0);
    differences
}

fn is_same_aspect(one: &Fact, other: &Fact) -> bool {
    match (one, other) {
        (Fact::Point(one, _), Fact::Point(other, _)) => one == other,
        _ => discriminant(one) == discriminant(other),
    }
}

fn is_alike(one: &Fact, other: &Fact) -> bool {
    let is_near =
        |one: Span, other: Span| one.0.abs_diff(other.0) <= TOLERANCE.0.max(one.0.min(other.0) / 10);
    match (one, other) {
        (Fact::Outage(Some((length, cause))), Fact::Outage(Some((other_length, other_cause)))) => {
            is_near(*length, *other_length)
                && cause.without_elections().id() == other_cause.without_elections().id()
        }
        (Fact::Latency(one), Fact::Latency(other)) => is_near(*one, *other),
        // Only a single request is named.
        (Fact::Stale(a), Fact::Stale(b))
        | (Fact::Unconfirmed(a), Fact::Unconfirmed(b))
        | (Fact::Refused(a), Fact::Refused(b))
        | (Fact::TimedOut(a), Fact::TimedOut(b)) => {
            a.count == b.count && (a.count != 1 || a.first.value() == b.first.value())
        }
        _ => one == other,
    }
}
