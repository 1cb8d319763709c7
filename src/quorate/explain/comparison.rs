//! Chooses the main gain and the main cost of an edit.

use super::causes::{new_failures, own_faults};
use super::describe::{LISTED_MAX, ms};
use super::diff::{aspects, is_alike};
use super::reason::Reason;
use super::{Difference, Effect, Fact};
use crate::model::{OutageCause, Time};
use crate::verdict::{Request, RequestOutcome, RunResult, RunSummary};
use std::cmp::Ordering;
use std::sync::Arc;

/// What a fact is about, most important first. A headline mentions each topic once.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Topic {
    Safety,
    Liveness,
    Overlap,
    Staleness,
    Result,
    Requests,
    Outages,
    Replies,
    Tolerance,
    Latency,
    QuorumSize,
    Leaders,
}

impl Difference {
    pub(super) const fn topic(&self) -> Topic {
        match self.edited {
            Fact::Lost(_) | Fact::Violation(_) => Topic::Safety,
            Fact::Stuck(_) | Fact::Undecided(_) => Topic::Liveness,
            Fact::DisjointQuorums(_) | Fact::LoneForker(_) => Topic::Overlap,
            Fact::Stale(_) => Topic::Staleness,
            Fact::Result(Some(RunResult::Holders(ref nodes))) if nodes.len() > LISTED_MAX => Topic::Leaders,
            Fact::Result(_) | Fact::Point(..) => Topic::Result,
            Fact::Unconfirmed(_) | Fact::Refused(_) | Fact::TimedOut(_) | Fact::FirstTry(_) => {
                Topic::Requests
            }
            Fact::EndsInOutage(_)
            | Fact::Outage(_)
            | Fact::Downtime(_)
            | Fact::StartUp(_)
            | Fact::AvailableSites(_) => Topic::Outages,
            Fact::Read(_) | Fact::Conditional(..) => Topic::Replies,
            Fact::CrashesTolerated(_) => Topic::Tolerance,
            Fact::Latency(_) | Fact::Convergence(_) => Topic::Latency,
            Fact::SmallestQuorum(_) | Fact::ByzantineWeightTolerated(_) => Topic::QuorumSize,
            Fact::Leaders(_) => Topic::Leaders,
        }
    }
}

/// An edited run, compared with its original.
#[derive(Clone, Debug, PartialEq)]
pub struct Comparison {
    /// The original run.
    pub original: Arc<RunSummary>,
    /// The edited run.
    pub edited: Arc<RunSummary>,
    /// All facts of both runs. Requests are one aspect, [`Fact::FirstTry`], because a timeout that replaces a refusal is no gain.
    pub(super) aspects: Vec<Difference>,
    /// The most important gain, or another difference that is no cost.
    pub(super) gain: Option<Difference>,
    /// The most important cost.
    pub(super) cost: Option<Difference>,
    /// A failure of both runs that is worse than the cost.
    pub(super) remaining: Option<Difference>,
    pub(super) reason: Option<Reason>,
}

impl Comparison {
    /// Compares two runs of the same protocol.
    #[must_use]
    pub fn new(original: Arc<RunSummary>, edited: Arc<RunSummary>) -> Self {
        let aspects = judged_aspects(&original, &edited);
        let cost = main_cost(&aspects, &original, &edited).cloned();
        let gain = main_gain(&aspects, cost.as_ref(), original.impairments != edited.impairments).cloned();
        let remaining = aspects.iter().find(|aspect| aspect.edited.is_alarming()).filter(|failure| {
            Some(*failure) != gain.as_ref() && cost.as_ref().is_none_or(|cost| failure.topic() < cost.topic())
        });
        let mut this =
            Self { remaining: remaining.cloned(), original, edited, aspects, gain, cost, reason: None };
        this.reason = Reason::of(&this);
        this
    }

    /// Whether the edit makes no difference that is worth reporting.
    #[must_use]
    pub const fn is_same(&self) -> bool {
        self.gain.is_none() && self.cost.is_none()
    }

    /// Whether the edited run fails, or has unsafe quorum rules.
    #[must_use]
    pub fn is_alarming(&self) -> bool {
        self.aspects.iter().any(|aspect| aspect.edited.is_alarming())
    }

    /// Whether the main cost is that quorums no longer overlap enough, which no moment of the run shows.
    #[must_use]
    pub fn is_about_overlap(&self) -> bool {
        self.cost.as_ref().is_some_and(|cost| cost.topic() == Topic::Overlap)
    }

    /// The start of the first fault that the original does not have.
    #[must_use]
    pub fn first_new_fault(&self) -> Option<Time> {
        own_faults(&self.edited, &self.original).map(|one| one.from).min()
    }

    /// The moment of the edited run that the headline is about. Without one, it is that of the first quorum.
    #[must_use]
    pub fn moment(&self) -> Time {
        let run = &self.edited;
        let result = self.gain.as_ref().filter(|gain| {
            matches!(
                gain.edited,
                Fact::Result(Some(_)) | Fact::Point(_, true) | Fact::Read(_) | Fact::Conditional(..)
            ) && self.cost.as_ref().is_none_or(|cost| cost.topic() > Topic::Result)
        });
        let at = (result.and_then(|result| result.at))
            .or(self.reason.as_ref().and_then(|reason| reason.at))
            .or([&self.cost, &self.gain, &self.remaining].into_iter().flatten().find_map(|aspect| aspect.at))
            .or(self.first_new_fault())
            .or(run.leaders.first().map(|leader| leader.from.0).filter(|at| at.0 > 0))
            .or(run.requests.iter().find_map(Request::succeeded));
        at.unwrap_or(run.end).min(run.end)
    }
}

/// The number of requests that were refused or timed out and have not succeeded since, and the number that were at all.
pub(super) fn failures(run: &RunSummary) -> (usize, usize) {
    let disturbed = run.requests.iter().filter(|request| request.is_disturbed());
    (disturbed.clone().filter(|request| request.succeeded().is_none()).count(), disturbed.count())
}

/// The number of requests that succeed at the first attempt.
pub(super) fn first_tries(run: &RunSummary) -> usize {
    run.requests.iter().filter(|request| request.outcome == RequestOutcome::Succeeded).count()
}

/// Whether the clients are served better or worse.
fn effect_on_requests(original: &RunSummary, edited: &RunSummary) -> Effect {
    let (before, now) = (first_tries(original), first_tries(edited));
    // The last request may end just before or after the run does, and more requests that all succeed are no better.
    let by_chance =
        (before / 10).max((original.requests.len() != edited.requests.len() && before.min(now) > 0).into());
    let is_clear =
        before.abs_diff(now) > by_chance && (before, now) != (original.requests.len(), edited.requests.len());
    let (by_successes, by_failures) = (
        if is_clear { before.cmp(&now) } else { Ordering::Equal },
        failures(edited).cmp(&failures(original)),
    );
    match (by_failures, by_successes) {
        (Ordering::Greater, _) | (Ordering::Equal, Ordering::Greater) => Effect::Worse,
        (Ordering::Less, Ordering::Greater) | (Ordering::Equal, Ordering::Equal) => Effect::Neither,
        (Ordering::Less, _) | (Ordering::Equal, Ordering::Less) => Effect::Better,
    }
}

/// Returns the aspects by topic. An improvement that only comes from a failure is not counted as a gain.
fn judged_aspects(original: &RunSummary, edited: &RunSummary) -> Vec<Difference> {
    let mut all = aspects(original, edited);
    all.retain(|aspect| aspect.topic() != Topic::Requests || matches!(aspect.edited, Fact::FirstTry(_)));
    all.sort_by_cached_key(|aspect| aspect.topic() as u64);
    let requests = effect_on_requests(original, edited);
    let is_unsafe = all.iter().any(|aspect| aspect.topic() == Topic::Overlap && aspect.edited.is_alarming());
    let is_undecided = all.iter().any(|aspect| aspect.edited == Fact::Undecided(true));
    let starts_later = edited.leaders.is_empty() && !original.leaders.is_empty()
        || all
            .iter()
            .any(|aspect| matches!(aspect.edited, Fact::StartUp(_)) && aspect.effect == Effect::Worse);
    let [before, now] =
        [original, edited].map(|run| run.requests.iter().filter_map(Request::succeeded).count());
    let wrong_replies =
        |run: &RunSummary| run.requests.iter().filter(|one| one.is_lost || one.is_stale).count();
    for aspect in &mut all {
        let is_void = match aspect.topic() {
            Topic::Requests => {
                aspect.effect = requests;
                let is_lost_now = |old: &&Request| {
                    edited
                        .requests
                        .iter()
                        .any(|one| one.is_lost && one.operation.command == old.operation.command)
                };
                wrong_replies(edited) > wrong_replies(original)
                    || requests == Effect::Better
                        && new_failures(original, edited).first().is_some_and(is_lost_now)
            }
            Topic::Safety => is_undecided || aspect.at > Some(edited.end),
            Topic::Tolerance | Topic::QuorumSize => is_unsafe,
            // Start-up can hide an outage, and the end of the run cuts one short.
            Topic::Outages => starts_later || edited.ends_in_outage(),
            Topic::Latency => now < before || requests == Effect::Worse,
            Topic::Liveness
            | Topic::Overlap
            | Topic::Staleness
            | Topic::Result
            | Topic::Replies
            | Topic::Leaders => false,
        };
        // A slow request that used to fail is no cost either.
        let is_slow_success = aspect.topic() == Topic::Latency && failures(edited).0 < failures(original).0;
        if is_void && aspect.effect == Effect::Better || is_slow_success {
            aspect.effect = Effect::Neither;
        }
    }
    all
}

fn main_cost<'a>(
    aspects: &'a [Difference],
    original: &RunSummary,
    edited: &RunSummary,
) -> Option<&'a Difference> {
    let is_new_failure = |aspect: &Difference| aspect.edited.is_alarming() && !aspect.original.is_alarming();
    let mut costs = aspects.iter().filter(|aspect| aspect.effect == Effect::Worse || is_new_failure(aspect));
    let first = costs.next()?;
    // If all requests get through in the end, a much longer outage says more than their retries.
    let is_only_retries = first.topic() == Topic::Requests && failures(edited).0 <= failures(original).0;
    let is_much_longer = edited.downtime().0 > original.downtime().0 * 3 / 2;
    // Elections vary by chance, so an outage that is somewhat longer says less than a lower tolerance.
    let is_election = |cause| matches!(cause, OutageCause::Electing | OutageCause::NoLeader);
    let is_by_chance = first.topic() == Topic::Outages
        && !is_much_longer
        && !edited.ends_in_outage()
        && edited.outages.iter().flat_map(|outage| &outage.phases).all(|phase| is_election(phase.cause));
    let says_more = |cost: &&Difference| {
        cost.topic() == Topic::Outages && is_only_retries && is_much_longer
            || cost.topic() == Topic::Tolerance && is_by_chance
    };
    costs.find(says_more).or(Some(first))
}

fn main_gain<'a>(
    aspects: &'a [Difference],
    cost: Option<&Difference>,
    faults_differ: bool,
) -> Option<&'a Difference> {
    let least_important = match cost.map(Difference::topic) {
        // A cluster that is stuck can only be safer.
        Some(Topic::Liveness) => Topic::Safety,
        Some(Topic::Safety | Topic::Overlap | Topic::Staleness | Topic::Requests | Topic::Outages) => {
            Topic::Latency
        }
        Some(
            Topic::Result
            | Topic::Replies
            | Topic::Tolerance
            | Topic::Latency
            | Topic::QuorumSize
            | Topic::Leaders,
        )
        | None => Topic::Leaders,
    };
    let is_news = |aspect: &&Difference| {
        let is_neutral = matches!(aspect.topic(), Topic::Result | Topic::Replies | Topic::Leaders)
            || matches!(aspect.edited, Fact::ByzantineWeightTolerated(_));
        let is_other = is_neutral && !is_alike(&aspect.original, &aspect.edited);
        aspect.effect == Effect::Better || is_other && !cost.is_some_and(|cost| cost.edited.is_alarming())
    };
    let mut others = aspects.iter().filter(|aspect| {
        aspect.topic() <= least_important && Some(aspect.topic()) != cost.map(Difference::topic)
    });
    // A table with different figures must not stand under a headline that says that nothing has changed.
    let differs_slightly = |aspect: &&Difference| match (&aspect.original, &aspect.edited) {
        (Fact::Outage(before), Fact::Outage(now)) => {
            before.map(|(length, _)| ms(length)) != now.map(|(length, _)| ms(length))
        }
        (before, now) if aspect.topic() == Topic::Safety => before.is_alarming() && !now.is_alarming(),
        (before, now) => {
            matches!(aspect.topic(), Topic::Requests | Topic::Tolerance | Topic::QuorumSize) && before != now
        }
    };
    let mut news = others.clone().filter(is_news);
    let Some(first) = news.next() else { return others.find(differs_slightly).filter(|_| cost.is_none()) };
    // A reply says more than an event inside the protocol, and the latency around a fault varies by chance.
    let says_more = |other: &&Difference| match (&first.edited, &other.edited) {
        (Fact::Point(..), Fact::Read(_)) => true,
        (Fact::Latency(_), Fact::Leaders(_)) => faults_differ,
        _ => false,
    };
    news.find(says_more).or(Some(first))
}
