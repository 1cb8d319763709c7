//! Chooses the main gain and the main cost of an edit.

use super::diff::{FEW_REQUESTS, aspects, is_equivalent};
use super::subject::{Focus, new_failures, unfinished};
use super::traits::Topic;
use super::{ChangeEffect, Difference, RunFact};
use crate::model::Time;
use crate::verdict::{RequestStatus, RequestSummary, RunSummary};
use std::cmp::Ordering;
use std::sync::Arc;

/// The number of successful requests can vary by this percentage through timing alone.
const REQUEST_NOISE_PERCENT: usize = 10;
/// Downtime above this percentage of the original's is reported instead of the retries that it causes.
const MUCH_LONGER_PERCENT: u64 = 150;

/// An edited run, compared with its original.
#[derive(Clone, Debug, PartialEq)]
pub struct RunComparison {
    /// The original run.
    pub original: Arc<RunSummary>,
    /// The edited run.
    pub edited: Arc<RunSummary>,
    /// Every pair of facts, equal or not. [`RunFact::FirstTry`] represents all request outcomes, so that replacing a
    /// rejection with a timeout does not look like an improvement.
    pub(crate) aspects: Vec<Difference>,
    /// The most important improvement, or else a neutral difference.
    pub(crate) gain: Option<Difference>,
    /// The most important regression.
    pub(crate) cost: Option<Difference>,
    /// A failure that occurs in both runs and is more serious than `cost`.
    pub(crate) remaining: Option<Difference>,
    /// The requests, outages or events that the headline refers to, most important first.
    focuses: Vec<Focus>,
}

impl RunComparison {
    /// Compares two runs of the same protocol.
    #[must_use]
    pub(crate) fn new(original: Arc<RunSummary>, edited: Arc<RunSummary>) -> Self {
        let aspects = classify_differences(&original, &edited);
        // A headline counts everything, so it is about the longest outage only if there is no other.
        let has_several = original.outages.len().max(edited.outages.len()) > 1;
        let mut candidates = aspects.clone();
        candidates.retain(|one| {
            !matches!((&one.edited, has_several), (RunFact::Outage(_), true) | (RunFact::Downtime(_), false))
        });
        let cost = main_cost(&candidates, &original, &edited).cloned();
        let gain = main_gain(&candidates, cost.as_ref(), &original, &edited).cloned();
        let remaining = aspects.iter().find(|aspect| aspect.edited.is_alarming()).filter(|failure| {
            Some(*failure) != gain.as_ref() && cost.as_ref().is_none_or(|cost| failure.topic() < cost.topic())
        });
        let remaining = remaining.cloned();
        let mut this = Self { remaining, original, edited, aspects, gain, cost, focuses: Vec::new() };
        this.focuses =
            this.findings().filter_map(|one| Focus::of(one, &this.original, &this.edited)).collect();
        this
    }

    /// Returns the main gain and the main cost, the more important one first.
    pub(crate) fn differences(&self) -> impl Iterator<Item = &Difference> {
        // Other gains, and protocol milestones that are no longer reached, usually follow from the cost.
        let outranks = |(gain, cost): (&Difference, &Difference)| {
            gain.topic() < cost.topic()
                && (cost.topic() > Topic::Replies
                    || gain.topic() <= Topic::Sides && !matches!(gain.edited, RunFact::Point(_, false)))
        };
        let is_gain_first = self.gain.as_ref().zip(self.cost.as_ref()).is_some_and(outranks);
        if is_gain_first { [&self.gain, &self.cost] } else { [&self.cost, &self.gain] }.into_iter().flatten()
    }

    /// Returns the differences, followed by a failure that remains.
    fn findings(&self) -> impl Iterator<Item = &Difference> {
        self.differences().chain(&self.remaining)
    }

    /// Returns the difference in leaders, if the headline is about safety and one run has more takeovers than the other.
    pub(crate) fn other_takeovers(&self) -> Option<&Difference> {
        self.differences().next().filter(|first| first.topic() == Topic::Safety)?;
        self.aspects.iter().find(|one| {
            matches!((&one.original, &one.edited), (RunFact::Leaders(_, before), RunFact::Leaders(_, now))
                if before.len() != now.len() && !is_equivalent(&one.original, &one.edited))
        })
    }

    /// Returns whether the headline is about how long requests or outages take.
    pub(crate) fn is_about_time(&self) -> bool {
        let topic = self.differences().next().map(Difference::topic);
        matches!(topic, Some(Topic::Liveness | Topic::Requests | Topic::Outages | Topic::Latency))
    }

    /// Returns whether the headline compares the slowest requests.
    pub(crate) fn is_about_latency(&self) -> bool {
        self.differences().next().is_some_and(|first| matches!(first.edited, RunFact::Latency(_)))
    }

    /// Returns whether the headline compares how many requests a busy run completes.
    pub(crate) fn is_about_throughput(&self) -> bool {
        self.edited.requests.len() > FEW_REQUESTS
            && self.differences().next().is_some_and(|first| first.topic() == Topic::Requests)
    }

    /// Returns the subject of the headline, and that of the cost if the line below the headline gives it.
    pub(crate) fn subjects(&self) -> [Option<Focus>; 2] {
        let cost = self
            .differences()
            .nth(1)
            .filter(|second| self.remaining.is_none() && Some(*second) == self.cost.as_ref());
        [self.differences().next(), cost].map(|one| Focus::of(one?, &self.original, &self.edited))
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

    /// Returns whether the main regression is insufficient quorum overlap. That is a property of the rules, so there
    /// is no event to show for it.
    #[must_use]
    pub(crate) fn is_about_overlap(&self) -> bool {
        self.cost.as_ref().is_some_and(|cost| cost.topic() == Topic::Overlap)
    }

    /// The start of the first fault that the original does not have.
    #[must_use]
    pub fn first_new_fault(&self) -> Option<Time> {
        let new = self.edited.impairments.iter().filter(|fault| !self.original.impairments.contains(fault));
        new.map(|fault| fault.from).min()
    }

    /// Returns the time in the edited run that best illustrates the headline. Falls back to the first new fault,
    /// election or successful request.
    #[must_use]
    pub(crate) fn moment(&self) -> Time {
        let run = &self.edited;
        let own = self.focuses.iter().filter(|focus| !focus.is_of_original);
        let at = (own.chain(&self.focuses).find_map(|focus| focus.at))
            .or(self.findings().find_map(|aspect| aspect.at))
            .or(self.first_new_fault())
            .or(run.leaders.first().map(|leader| leader.from.0).filter(|at| at.0 > 0))
            .or(run.requests.iter().find_map(RequestSummary::succeeded_at));
        at.unwrap_or(run.end).min(run.end)
    }
}

/// Counts of the requests that were rejected or timed out. Comparisons look at permanent failures first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct FailureCounts {
    /// The requests that never succeeded.
    pub permanent: usize,
    /// All failed requests, including those that succeeded on a retry.
    pub total: usize,
}

pub(crate) fn failures(run: &RunSummary) -> FailureCounts {
    let failed = run.requests.iter().filter(|request| request.is_rejected_or_timed_out());
    let permanent = failed.clone().filter(|request| request.succeeded_at().is_none()).count();
    FailureCounts { permanent, total: failed.count() }
}

pub(crate) fn successes(run: &RunSummary) -> usize {
    run.requests.iter().filter_map(RequestSummary::succeeded_at).count()
}

/// The number of requests that succeed at the first attempt.
pub(crate) fn first_tries(run: &RunSummary) -> usize {
    run.requests.iter().filter(|request| request.outcome == RequestStatus::Succeeded).count()
}

/// Whether the clients are served better or worse.
fn effect_on_requests(original: &RunSummary, edited: &RunSummary) -> ChangeEffect {
    let (before, now) = (first_tries(original), first_tries(edited));
    // The last request may end just before or after the run does, and more requests that all succeed are no better.
    let by_chance = (before * REQUEST_NOISE_PERCENT / 100)
        .max((original.requests.len() != edited.requests.len() && before.min(now) > 0).into());
    let is_clear =
        before.abs_diff(now) > by_chance && (before, now) != (original.requests.len(), edited.requests.len());
    // In both orderings, `Greater` means that the edited run is worse.
    let by_successes = if is_clear { before.cmp(&now) } else { Ordering::Equal };
    let by_failures = failures(edited).cmp(&failures(original));
    match (by_failures, by_successes) {
        // More completed requests are never worse, even if more of them need a retry.
        (Ordering::Greater, _) | (Ordering::Equal, Ordering::Greater)
            if successes(edited) > successes(original) =>
        {
            ChangeEffect::Neither
        }
        (Ordering::Greater, _) | (Ordering::Equal, Ordering::Greater) => ChangeEffect::Worse,
        // A request that is no longer rejected because it gets no reply at all has not improved.
        (Ordering::Less, _) if now <= before && unfinished(edited, original).is_some() => ChangeEffect::Worse,
        (Ordering::Less, Ordering::Greater) | (Ordering::Equal, Ordering::Equal) => ChangeEffect::Neither,
        // The table shows first-try successes, so a lower number must not be marked as better.
        (Ordering::Less, _) if now < before => ChangeEffect::Neither,
        (Ordering::Less, _) | (Ordering::Equal, Ordering::Less) => ChangeEffect::Better,
    }
}

/// Pairs the facts of both runs and sorts them by topic. An improvement is marked as neutral if it is a side effect of
/// a failure, or if the edited run loses writes or violates safety.
fn classify_differences(original: &RunSummary, edited: &RunSummary) -> Vec<Difference> {
    let mut all = aspects(original, edited);
    all.retain(|aspect| aspect.topic() != Topic::Requests || matches!(aspect.edited, RunFact::FirstTry(_)));
    all.sort_by_cached_key(|aspect| aspect.topic() as u64);
    // If the original has no outage and yet keeps a client waiting for longer, it stalls too, in a way that is not counted.
    let is_faster =
        all.iter().any(|one| matches!(one.edited, RunFact::Latency(_)) && one.effect == ChangeEffect::Better);
    if is_faster
        && original.outages.is_empty()
        && successes(edited) >= successes(original)
        && !edited.ends_in_outage()
    {
        all.retain(|one| !matches!(one.edited, RunFact::Outage(_) | RunFact::Downtime(_)));
    }
    let requests = effect_on_requests(original, edited);
    let is_unsafe = all.iter().any(|aspect| aspect.topic() == Topic::Overlap && aspect.edited.is_alarming());
    let is_undecided = all.iter().any(|aspect| aspect.edited == RunFact::Undecided(true));
    let starts_later = edited.leaders.is_empty() && !original.leaders.is_empty()
        || all.iter().any(|aspect| {
            matches!(aspect.edited, RunFact::StartUp(_)) && aspect.effect == ChangeEffect::Worse
        });
    let has_more_downtime =
        all.iter().any(|one| matches!(one.edited, RunFact::Downtime(_)) && one.effect == ChangeEffect::Worse);
    let is_broken = all.iter().any(|aspect| aspect.topic() == Topic::Safety && aspect.edited.is_alarming());
    let [before, now] = [original, edited].map(successes);
    let wrong_replies =
        |run: &RunSummary| run.requests.iter().filter(|one| one.is_lost || one.is_stale).count();
    for aspect in &mut all {
        let is_side_effect = match aspect.topic() {
            Topic::Requests => {
                aspect.effect = requests;
                let is_lost_now =
                    |old: &&RequestSummary| edited.counterpart(old).is_some_and(|one| one.is_lost);
                wrong_replies(edited) > wrong_replies(original)
                    || has_more_downtime && edited.requests.len() > FEW_REQUESTS
                    || requests == ChangeEffect::Better
                        && new_failures(original, edited).first().is_some_and(is_lost_now)
            }
            // A violation may be missing only because a check gave up or the run ended too early.
            Topic::Safety => is_undecided || aspect.at > Some(edited.end),
            // Smaller quorums are no improvement if they no longer overlap.
            Topic::Tolerance | Topic::QuorumSize => is_unsafe,
            // Start-up can hide an outage, and the end of the run cuts one short.
            Topic::Outages => starts_later || edited.ends_in_outage(),
            // Latency only covers successful requests, so it falls when the slow ones fail.
            Topic::Latency => now < before || requests == ChangeEffect::Worse || has_more_downtime,
            Topic::Liveness
            | Topic::Overlap
            | Topic::Staleness
            | Topic::Result
            | Topic::Sides
            | Topic::Replies
            | Topic::Leaders => false,
        };
        // A slow request that used to fail is no cost either.
        let is_slow_success =
            aspect.topic() == Topic::Latency && failures(edited).permanent < failures(original).permanent;
        // In a shorter outage, a participant is only in doubt until the repair that the original lacks.
        let is_brief_doubt = matches!(aspect.edited, RunFact::InDoubt(_))
            && aspect.effect == ChangeEffect::Worse
            && edited.downtime() < original.downtime();
        if (is_side_effect || is_broken) && aspect.effect == ChangeEffect::Better
            || is_slow_success
            || is_brief_doubt
        {
            aspect.effect = ChangeEffect::Neither;
        }
    }
    all
}

/// Selects the regression that the headline reports.
fn main_cost<'a>(
    aspects: &'a [Difference],
    original: &RunSummary,
    edited: &RunSummary,
) -> Option<&'a Difference> {
    let is_new_failure = |aspect: &Difference| aspect.edited.is_alarming() && !aspect.original.is_alarming();
    let mut costs =
        aspects.iter().filter(|aspect| aspect.effect == ChangeEffect::Worse || is_new_failure(aspect));
    let first = costs.next()?;
    // A much longer outage says more than the retries that it causes, or than a count of failed requests.
    let is_count = (edited.requests.len() > FEW_REQUESTS || new_failures(edited, original).len() > 1)
        && successes(edited) > 0;
    let is_symptom = first.topic() == Topic::Requests
        && (is_count || failures(edited).permanent <= failures(original).permanent);
    let is_much_longer = edited.downtime().0 > original.downtime().0 * MUCH_LONGER_PERCENT / 100;
    // A slightly longer outage is particular to this run, but a lower tolerance applies to every run.
    let is_slightly_longer = first.topic() == Topic::Outages && !is_much_longer && !edited.ends_in_outage();
    let is_more_informative = |cost: &&Difference| {
        cost.topic() == Topic::Outages && is_symptom && is_much_longer
            || cost.topic() == Topic::Tolerance && is_slightly_longer
    };
    costs.find(is_more_informative).or(Some(first))
}

/// Selects the improvement or neutral change that the headline reports. The more serious `cost` is, the more
/// important a change must be to appear next to it.
fn main_gain<'a>(
    aspects: &'a [Difference],
    cost: Option<&Difference>,
    original: &RunSummary,
    edited: &RunSummary,
) -> Option<&'a Difference> {
    let least_important = match cost.map(Difference::topic) {
        // If the cluster gets stuck, only a gain in safety is worth reporting.
        Some(Topic::Liveness) => Topic::Safety,
        Some(topic) if topic <= Topic::Outages && topic != Topic::Result => Topic::Latency,
        Some(_) | None => Topic::Leaders,
    };
    let is_reportable = |aspect: &&Difference| {
        let is_neutral =
            matches!(aspect.topic(), Topic::Result | Topic::Sides | Topic::Replies | Topic::Leaders)
                || matches!(aspect.edited, RunFact::ByzantineWeightTolerated(_));
        let is_other = is_neutral && !is_equivalent(&aspect.original, &aspect.edited);
        // Random timeouts alone make one failover somewhat shorter than another, which is no gain to set against a cost.
        let is_chance = matches!(aspect.topic(), Topic::Outages | Topic::Latency)
            && cost.is_some()
            && !edited.outages.is_empty()
            && aspect.edited.cost().map(|own| own * MUCH_LONGER_PERCENT as i64 / 100)
                > aspect.original.cost();
        aspect.effect == ChangeEffect::Better && !is_chance
            || is_other && !cost.is_some_and(|cost| cost.edited.is_alarming())
    };
    let mut others = aspects.iter().filter(|aspect| {
        aspect.topic() <= least_important && Some(aspect.topic()) != cost.map(Difference::topic)
    });
    // Fall back to a small difference, so that the headline does not say "the same" above a table that differs.
    let differs_slightly = |aspect: &&Difference| match (&aspect.original, &aspect.edited) {
        (before @ (RunFact::Outage(_) | RunFact::Downtime(_)), now) => {
            let ms = |fact: &RunFact| fact.cost().map(|us| (us + 500) / 1_000);
            ms(before) != ms(now)
        }
        (RunFact::InDoubt(before), RunFact::InDoubt(now)) => before != now,
        (before, now) if aspect.topic() == Topic::Safety => now.cost() < before.cost(),
        (before, now) => {
            matches!(aspect.topic(), Topic::Requests | Topic::Tolerance | Topic::QuorumSize) && before != now
        }
    };
    let mut news = others.clone().filter(is_reportable);
    let Some(first) = news.next() else { return others.find(differs_slightly).filter(|_| cost.is_none()) };
    // A reply says more than an event inside the protocol, the latency around a fault varies by chance, and in a busy
    // run an outage says more than the requests that meet it.
    let is_more_informative = |other: &&Difference| match (&first.edited, &other.edited) {
        (RunFact::Point(..), RunFact::Read(_)) => true,
        (RunFact::Latency(_), RunFact::Leaders(..)) => original.impairments != edited.impairments,
        (RunFact::FirstTry(_), RunFact::Outage(_) | RunFact::Downtime(_)) => {
            edited.requests.len() > FEW_REQUESTS
        }
        _ => false,
    };
    news.find(is_more_informative).or(Some(first))
}
