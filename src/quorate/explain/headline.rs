//! Puts the main gain and the main cost into words.

use super::comparison::{failures, first_tries, successes};
use super::describe::{
    LISTED_MAX, impairment, leadership, listed_with_and, mean, ms, read_value, request, sentence, sequence,
};
use super::diff::is_equivalent;
use super::subject::{new_failures, unfinished};
use super::traits::Topic;
use super::{ChangeEffect, Difference, Period, RunComparison, RunFact, Subject};
use crate::model::{Lang, Text, said};
use crate::verdict::{Impairment, RequestStatus, RunResult};

/// The headline for two runs that do not differ.
pub(crate) const SAME_OUTCOME: Text = text!("The outcome is the same.");

impl RunComparison {
    /// Describes the main improvement, the main regression and any failure of both runs. If a fault lasts to the end,
    /// also names the nodes that can continue.
    #[must_use]
    pub fn headline(&self, lang: Lang) -> String {
        let Some(sides) = self.edited.available_and_excluded_servers else {
            return self.describe_changes(lang);
        };
        let [nodes, others] = sides.map(|nodes| match nodes.len() {
            count if count > LISTED_MAX => said!(lang, "{count} nodes", count),
            _ => listed_with_and(nodes, lang),
        });
        self.describe_changes(lang)
            + lang.marks().space
            + &said!(lang, "In the end, {nodes} can continue without {others}.", nodes, others)
    }

    /// Joins the main improvement, the main regression and any remaining failure into one or two sentences.
    fn describe_changes(&self, lang: Lang) -> String {
        let is_gain = self.gain.as_ref().is_some_and(|gain| gain.effect == ChangeEffect::Better);
        let is_serious = self
            .cost
            .as_ref()
            .is_some_and(|cost| matches!(cost.topic(), Topic::Safety | Topic::Overlap | Topic::Staleness));
        let is_slight = self.gain.as_ref().is_some_and(|gain| is_equivalent(&gain.original, &gain.edited))
            && (first_tries(&self.original) == 0) == (first_tries(&self.edited) == 0);
        let news = match [&self.gain, &self.cost]
            .map(|aspect| aspect.as_ref().map(|aspect| self.clause(aspect, lang)))
        {
            [Some(gain), Some(cost)] if is_gain && is_serious => {
                sentence(said!(lang, "{cost}, although {gain}", gain, cost), lang)
            }
            [Some(gain), Some(cost)] if is_gain => {
                sentence(said!(lang, "{gain}, but {cost}", gain, cost), lang)
            }
            [Some(point), Some(cost)]
                if self.gain.as_ref().is_some_and(|gain| matches!(gain.edited, RunFact::Point(_, false))) =>
            {
                sentence(said!(lang, "{change}, and {cost}", change = cost, cost = point), lang)
            }
            [Some(change), Some(cost)] => sentence(said!(lang, "{change}, and {cost}", change, cost), lang),
            [Some(only), None] if is_slight => {
                sentence(said!(lang, "the difference is small: {only}", only), lang)
            }
            [Some(only), None] | [None, Some(only)] => sentence(only, lang),
            [None, None] => SAME_OUTCOME.get(lang).to_owned(),
        };
        let Some(Difference { original, edited, .. }) = &self.remaining else { return news };
        let fact = if matches!(edited, RunFact::DisjointQuorums(_)) {
            edited.label(lang)
        } else {
            edited.clause(lang)
        };
        match (original == edited, self.is_same()) {
            (true, _) => news + lang.marks().space + &said!(lang, "As before, {fact}.", fact),
            (false, true) => said!(lang, "The run still fails, but now {fact}.", fact),
            (false, false) => news + lang.marks().space + &sentence(fact, lang),
        }
    }

    /// The only fault that lasts exactly as long as the new outage, if the original has no outage with that cause.
    fn stopping_fault(&self) -> Option<&Impairment> {
        let mut own = self.focuses.iter().filter(|focus| !focus.is_of_original);
        let period =
            own.find_map(
                |focus| if let Subject::Outage(period) = focus.subject { Some(period) } else { None },
            )?;
        let until = Some(period.until).filter(|until| *until < self.edited.end);
        let mut faults =
            self.edited.impairments.iter().filter(|fault| (fault.from, fault.until) == (period.from, until));
        let is_new =
            self.original.outages.iter().flat_map(Period::all).all(|old| old.cause.id() != period.cause.id());
        faults.next().filter(|_| is_new && self.edited.shards.len() == 1 && faults.next().is_none())
    }

    /// Describes one difference. A new outage is described by its fault if exactly one fault coincides with it.
    fn clause(&self, aspect: &Difference, lang: Lang) -> String {
        if (aspect.topic(), aspect.effect) == (Topic::Outages, ChangeEffect::Worse)
            && !matches!(aspect.edited, RunFact::InDoubt(_))
            && let Some(fault) = self.stopping_fault()
        {
            let reads_fail = new_failures(&self.edited, &self.original).iter().any(|one| !one.is_write());
            let text = if reads_fail {
                text!("requests now stall while {fault}")
            } else {
                text!("writes now stop while {fault}")
            };
            return text.with(lang, &[("fault", &impairment(fault.kind, lang))]);
        }
        self.contrast(aspect, lang)
    }

    /// Returns a clause that contrasts a fact of the edited run with the same fact of the original.
    fn contrast(&self, aspect: &Difference, lang: Lang) -> String {
        let instead =
            |text: Text, before: u64, now: u64| text.with(lang, &[("before", &before), ("now", &now)]);
        match (&aspect.original, &aspect.edited) {
            _ if aspect.topic() == Topic::Safety && aspect.at > Some(self.edited.end) => {
                said!(lang, "this run ends before the point where the original run fails")
            }
            (_, RunFact::Lost(now)) if now.is_empty() => said!(lang, "no write is lost in this run"),
            (RunFact::Lost(before), RunFact::Lost(now)) if !before.is_empty() => instead(
                text!("the number of lost writes goes from {before} to {now}"),
                before.len() as u64,
                now.len() as u64,
            ),
            (RunFact::Violation(Some(property)), RunFact::Violation(None)) => {
                said!(lang, "“{name}” holds in this run", name = property.name)
            }
            (_, RunFact::Stuck(Some(true)))
                if !self.edited.requests.is_empty()
                    && self.edited.requests.iter().all(|one| one.succeeded_at().is_some()) =>
            {
                said!(lang, "the cluster ends up stuck, although all requests in this run succeed")
            }
            (_, RunFact::Stuck(Some(true))) => said!(lang, "the cluster now gets stuck"),
            (_, RunFact::Stuck(Some(false))) => said!(lang, "the cluster no longer gets stuck"),
            (RunFact::Stale(before), RunFact::Stale(now)) if before.count.min(now.count) > 0 => instead(
                text!("the number of stale reads goes from {before} to {now}"),
                before.count as u64,
                now.count as u64,
            ),
            (RunFact::Result(Some(before)), RunFact::Result(Some(now))) => result(before, now, lang),
            (RunFact::Read(before), RunFact::Read(now)) => said!(
                lang,
                "a read returns {now} instead of {before}",
                now = read_value(now, lang),
                before = read_value(before, lang)
            ),
            (_, RunFact::Point(point, occurs)) => {
                let mut event = point.name.get(lang).to_owned();
                event.get_mut(..1).into_iter().for_each(str::make_ascii_lowercase);
                let text = if *occurs {
                    text!("{event} only in this run")
                } else {
                    text!("{event} only in the original run")
                };
                text.with(lang, &[("event", &event)])
            }
            (_, RunFact::DisjointQuorums(Some(_))) => {
                said!(lang, "quorums no longer overlap, which is unsafe")
            }
            (RunFact::StartUp(before), RunFact::StartUp(now)) => instead(
                text!("the first leader takes over at {now} ms instead of {before} ms"),
                ms(*before),
                ms(*now),
            ),
            (_, RunFact::FirstTry(_)) => self.requests(aspect.effect, lang),
            (_, RunFact::EndsInOutage(true)) => said!(lang, "the run now ends during an outage"),
            (_, RunFact::EndsInOutage(false)) => said!(lang, "the run no longer ends during an outage"),
            (_, RunFact::Outage(None)) => said!(lang, "there is no longer an outage"),
            (RunFact::Outage(None), RunFact::Outage(Some((now, _)))) => {
                said!(lang, "there is now an outage of {ms} ms", ms = ms(*now))
            }
            (RunFact::Outage(Some((before, _))), RunFact::Outage(Some((now, _)))) => instead(
                text!("the longest outage lasts {now} ms instead of {before} ms"),
                ms(*before),
                ms(*now),
            ),
            (RunFact::Downtime(before), RunFact::Downtime(now)) => instead(
                text!("the total outage time is {now} ms instead of {before} ms"),
                ms(*before),
                ms(*now),
            ),
            (RunFact::Latency(before), RunFact::Latency(now)) => instead(
                text!("the slowest request takes {now} ms instead of {before} ms"),
                ms(*before),
                ms(*now),
            ),
            (RunFact::CrashesTolerated(before), RunFact::CrashesTolerated(now)) => {
                let text = match now {
                    0 => text!("a single crash can now stop the cluster"),
                    1 => text!("the cluster tolerates 1 crash instead of {before}"),
                    _ => text!("the cluster tolerates {now} crashes instead of {before}"),
                };
                instead(text, (*before).into(), (*now).into())
            }
            (_, RunFact::SmallestQuorum(1)) => said!(lang, "a single node can form a quorum"),
            (RunFact::SmallestQuorum(before), RunFact::SmallestQuorum(now)) => instead(
                text!("the smallest quorum has {now} nodes instead of {before}"),
                (*before).into(),
                (*now).into(),
            ),
            (RunFact::ByzantineWeightTolerated(before), RunFact::ByzantineWeightTolerated(now)) => instead(
                text!(
                    "Byzantine nodes now need more than {now} votes to fork the log (previously more than \
                     {before})"
                ),
                (*before).into(),
                (*now).into(),
            ),
            (RunFact::Convergence(before), RunFact::Convergence(now)) => {
                instead(text!("the nodes converge in {now} ms instead of {before} ms"), ms(*before), ms(*now))
            }
            (RunFact::Leaders(before), RunFact::Leaders(now)) if !before.is_empty() && !now.is_empty() => {
                leadership(before, now, lang)
            }
            (_, now) => now.clause(lang),
        }
    }

    /// Describes how the outcomes of requests have changed. If only one request is affected, names that request.
    fn requests(&self, effect: ChangeEffect, lang: Lang) -> String {
        let (original, edited) = (&*self.original, &*self.edited);
        let (worse, better) = (new_failures(edited, original), new_failures(original, edited));
        let writes = || edited.requests.iter().filter(|one| one.is_write());
        let all_writes_fail = writes().count() > 1
            && writes().all(|one| one.succeeded_at().is_none())
            && worse.iter().any(|one| one.is_write());
        let open = unfinished(edited, original).filter(|_| failures(edited) < failures(original));
        let single = match (effect, &worse[..], &better[..]) {
            (ChangeEffect::Worse, [], _) => open.as_ref(),
            (ChangeEffect::Worse, [one], _) => Some(*one),
            (ChangeEffect::Better, [], [one]) => {
                edited.counterpart(one).filter(|one| one.succeeded_at().is_some())
            }
            _ => None,
        };
        let [failed_before, failed] = [original, edited].map(|run| failures(run).permanent);
        match single {
            _ if all_writes_fail && writes().all(|one| one.outcome == RequestStatus::Refused) => {
                said!(lang, "every write is rejected")
            }
            _ if all_writes_fail => said!(lang, "no write succeeds"),
            Some(one) => {
                let text = match one.outcome {
                    RequestStatus::Succeeded => text!("{request} now succeeds on the first try"),
                    RequestStatus::SucceededAfterRetry if effect == ChangeEffect::Better => {
                        text!("{request} now succeeds after a retry")
                    }
                    RequestStatus::SucceededAfterRetry => text!("{request} times out and needs a retry"),
                    RequestStatus::Refused => text!("{request} is rejected"),
                    RequestStatus::Open if one.first_timeout_at.is_none() => {
                        text!("{request} gets no reply before the run ends")
                    }
                    RequestStatus::TimedOut | RequestStatus::Open => text!("{request} times out"),
                };
                text.with(lang, &[("request", &request(one, lang))])
            }
            None if failed != failed_before && effect != ChangeEffect::Neither => {
                said!(
                    lang,
                    "the number of failed requests goes from {failed_before} to {failed}",
                    failed_before,
                    failed
                )
            }
            None if failures(original) == failures(edited) => {
                let [before, now] = [original, edited].map(successes);
                said!(lang, "the number of completed requests goes from {before} to {now}", before, now)
            }
            None => said!(
                lang,
                "the first try succeeds for {now} of {sent} requests (previously {before} of {sent_before})",
                before = first_tries(original),
                sent_before = original.requests.len(),
                now = first_tries(edited),
                sent = edited.requests.len()
            ),
        }
    }
}

/// Describes how the protocol's result, such as the chosen value, has changed.
fn result(before: &RunResult, now: &RunResult, lang: Lang) -> String {
    match (before, now) {
        (RunResult::Chosen(before), RunResult::Chosen(now)) => {
            said!(lang, "“{now}” is chosen instead of “{before}”", before, now)
        }
        (RunResult::LockHolders(before), RunResult::LockHolders(now)) => {
            said!(
                lang,
                "the lock is granted to {now} instead of {before}",
                now = sequence(now),
                before = sequence(before)
            )
        }
        (RunResult::Mean(low, high), RunResult::Mean(least, most)) => {
            said!(
                lang,
                "the nodes’ final values are {now} instead of {before}",
                now = mean(*least, *most),
                before = mean(*low, *high)
            )
        }
        (RunResult::Unanswered, _) | (_, RunResult::Unanswered) => {
            RunFact::Result(Some(now.clone())).clause(lang)
        }
        (RunResult::Committed, _) => said!(lang, "a transaction now aborts"),
        (RunResult::Aborted, _) => said!(lang, "a transaction now commits"),
        (_, RunResult::Committed) => said!(lang, "transactions no longer abort"),
        (_, RunResult::Aborted) => said!(lang, "transactions no longer commit"),
        _ => RunFact::Result(Some(now.clone())).clause(lang),
    }
}
