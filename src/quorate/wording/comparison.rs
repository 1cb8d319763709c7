//! The wording of the difference between two runs: a headline about one finding, and a line about its cost.

use super::outcome::{about, mean, milestone, read_value, request};
use super::phrases::sequence;
use super::{ms, sentence};
use crate::explain::{
    ChangeEffect, Difference, RunComparison, RunFact, Topic, failures, first_tries, is_equivalent,
    may_be_said, new_failures, successes, unfinished,
};
use crate::model::{Lang, NodeId, Text, said};
use crate::verdict::{RequestStatus, RequestSummary, RunResult, RunSummary};

/// The headline for two runs that do not differ.
pub(crate) const SAME_OUTCOME: Text = text!("The outcome is the same.");

/// The line below a headline.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TradeOff {
    /// The beginning of the line, such as “The cost: ”.
    pub label: String,
    /// The rest of the line.
    pub text: String,
    /// Whether the line reports something good or bad.
    pub effect: ChangeEffect,
}

/// Describes a difference, with these names for the original and the edited run.
pub(crate) fn describe_difference(difference: &Difference, [first, second]: [&str; 2], lang: Lang) -> String {
    let original = match (&difference.original, &difference.edited) {
        (RunFact::Outage(Some((length, _))), RunFact::Outage(Some((other, _))))
            if ms(*length) != ms(*other) =>
        {
            said!(lang, "the longest outage lasts {ms} ms", ms = ms(*length))
        }
        (original, _) => original.clause(lang),
    };
    let edited = difference.edited.clause(lang);
    said!(lang, "{first}: {original}. {second}: {edited}.", first, original, second, edited)
}

impl RunComparison {
    /// Describes the most important difference between the runs.
    #[must_use]
    pub(crate) fn headline(&self, lang: Lang) -> String {
        let Some(first) = self.differences().next() else { return SAME_OUTCOME.get(lang).to_owned() };
        let is_slight = is_equivalent(&first.original, &first.edited)
            && (first_tries(&self.original) == 0) == (first_tries(&self.edited) == 0)
            && failures(&self.original).permanent == failures(&self.edited).permanent
            && self.original.end == self.edited.end
            && self.cost.is_none();
        let clause = self.clause(first, lang);
        sentence(
            if is_slight { said!(lang, "the difference is small: {clause}", clause) } else { clause },
            lang,
        )
    }

    /// Describes what weighs against the headline: a failure that remains, or else the other main difference.
    #[must_use]
    pub fn trade_off(&self, lang: Lang) -> Option<TradeOff> {
        let (label, clause, effect) =
            match (&self.remaining, self.differences().nth(1).or_else(|| self.other_takeovers())) {
                (Some(Difference { original, edited, .. }), _) => {
                    let label = if original == edited { text!("As before") } else { text!("This run fails") };
                    let is_about_overlap = matches!(edited, RunFact::DisjointQuorums(_));
                    (
                        label,
                        if is_about_overlap { edited.label(lang) } else { edited.clause(lang) },
                        ChangeEffect::Worse,
                    )
                }
                (None, second) => {
                    let second = second?;
                    let (label, effect) = match second.effect {
                        _ if Some(second) == self.cost.as_ref() => (text!("The cost"), ChangeEffect::Worse),
                        ChangeEffect::Better => (text!("The gain"), ChangeEffect::Better),
                        ChangeEffect::Worse | ChangeEffect::Neither => (text!("Also"), ChangeEffect::Neither),
                    };
                    (label, self.clause(second, lang), effect)
                }
            };
        Some(TradeOff {
            label: [label.get(lang), lang.marks().colon].concat(),
            text: clause + lang.marks().stop,
            effect,
        })
    }

    /// Returns whether something holds in the edited run, and not in the original.
    fn is_new(&self, holds_in: impl Fn(&RunSummary) -> bool) -> bool {
        may_be_said(&*self.edited, Some(&*self.original), holds_in)
    }

    /// Returns a clause that contrasts a fact of the edited run with the same fact of the original.
    fn clause(&self, aspect: &Difference, lang: Lang) -> String {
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
            (_, RunFact::Stuck(_)) if self.is_new(RunSummary::is_stuck) => {
                said!(lang, "the cluster now gets stuck")
            }
            (_, RunFact::Stuck(_)) if self.is_new(|run| !run.is_stuck()) => {
                said!(lang, "the cluster no longer gets stuck")
            }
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
                let text = if *occurs {
                    text!("{event} only in this run")
                } else {
                    text!("{event} only in the original run")
                };
                text.with(lang, &[("event", &milestone(point, lang))])
            }
            (RunFact::DisjointQuorums(None), RunFact::DisjointQuorums(Some(_))) => {
                said!(lang, "quorums no longer overlap, so this configuration is unsafe")
            }
            (_, RunFact::CutOffSide(nodes, true)) => about(
                *nodes,
                [
                    text!("{nodes} now keeps committing while it is cut off"),
                    text!("{nodes} now keep committing while they are cut off"),
                ],
                lang,
            ),
            (RunFact::StartUp(before), RunFact::StartUp(now)) => instead(
                text!("the first leader takes over at {now} ms instead of {before} ms"),
                ms(*before),
                ms(*now),
            ),
            (_, RunFact::FirstTry(_)) => self.requests(aspect.effect, lang),
            (_, RunFact::EndsInOutage(_)) if self.is_new(|run| !run.ends_in_outage()) => {
                said!(lang, "the run no longer ends during an outage")
            }
            (_, RunFact::EndsInOutage(_) | RunFact::Outage(_) | RunFact::Downtime(_)) => self.outages(lang),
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
            (RunFact::Leaders(_, before), RunFact::Leaders(_, now))
                if !before.is_empty() && !now.is_empty() =>
            {
                leadership(before, now, lang)
            }
            (_, now) => now.clause(lang),
        }
    }

    /// Compares the number and the total length of the outages.
    fn outages(&self, lang: Lang) -> String {
        let [(count_before, before), (count, now)] =
            [&self.original, &self.edited].map(|run| (run.outages.len(), ms(run.downtime())));
        let overlap = || {
            let [one, other] = [&self.original.outages[0], &self.edited.outages[0]];
            one.start_time() <= other.until && other.start_time() <= one.until
        };
        let text = match (count_before, count) {
            (_, 0) => text!("there is no longer an outage"),
            (0, 1) => text!("there is now an outage of {now} ms"),
            (0, _) => text!("there are now {count} outages, of {now} ms in total"),
            (1, 1) if overlap() => text!("the outage lasts {now} ms instead of {before} ms"),
            (1, 1) => text!("the outage of {before} ms is gone, but there is another of {now} ms"),
            (1, _) => text!("there are {count} outages of {now} ms in total, instead of one of {before} ms"),
            (_, 1) => {
                text!("there is one outage of {now} ms, instead of {count_before} of {before} ms in total")
            }
            _ if count == count_before => {
                text!("the {count} outages last {now} ms in total instead of {before} ms")
            }
            _ => text!(
                "there are {count} outages of {now} ms in total, instead of {count_before} of {before} ms"
            ),
        };
        let clause = text.with(
            lang,
            &[("count", &count), ("now", &now), ("count_before", &count_before), ("before", &before)],
        );
        match self.edited.ends_in_outage() {
            true => said!(lang, "{clause}, and writes are still unavailable when the run ends", clause),
            false => clause,
        }
    }

    /// Describes how the outcomes of requests have changed. If only one request is affected, names that request.
    fn requests(&self, effect: ChangeEffect, lang: Lang) -> String {
        let (original, edited) = (&*self.original, &*self.edited);
        let (worse, better) = (new_failures(edited, original), new_failures(original, edited));
        let is_new_for_all_writes = |holds: fn(&RequestSummary) -> bool| {
            self.is_new(|run| {
                let mut writes = run.requests.iter().filter(|one| one.is_write());
                writes.clone().count() > 1 && writes.all(holds)
            })
        };
        let open = unfinished(edited, original).filter(|_| failures(edited) < failures(original));
        let single = match (effect, &worse[..], &better[..]) {
            (ChangeEffect::Worse, [], _) => open.as_ref(),
            // A request without a value has no name that tells it from those that fail in both runs.
            (ChangeEffect::Worse, [one], [])
                if one.operation.command.op.value().is_some() || failures(original).total == 0 =>
            {
                Some(*one)
            }
            (ChangeEffect::Better, [], [one]) => {
                edited.counterpart(one).filter(|one| one.succeeded_at().is_some())
            }
            _ => None,
        };
        let [failed_before, failed] = [original, edited].map(|run| failures(run).permanent);
        match single {
            _ if is_new_for_all_writes(|one| one.outcome == RequestStatus::Refused) => {
                said!(lang, "every write is rejected")
            }
            _ if is_new_for_all_writes(|one| one.succeeded_at().is_none()) => {
                said!(lang, "no write succeeds")
            }
            Some(one) => {
                let times_out =
                    |run: &RunSummary| run.counterpart(one).is_some_and(|one| one.first_timeout_at.is_some());
                let text = match one.outcome {
                    RequestStatus::Succeeded => text!("{request} now succeeds on the first try"),
                    RequestStatus::SucceededAfterRetry if effect == ChangeEffect::Better => {
                        text!("{request} now succeeds, after a timeout")
                    }
                    RequestStatus::SucceededAfterRetry if one.operation.tries == 1 => {
                        text!("{request} times out before it succeeds")
                    }
                    RequestStatus::SucceededAfterRetry => text!("{request} times out and needs a retry"),
                    RequestStatus::Refused => text!("{request} is rejected"),
                    RequestStatus::Open if !self.is_new(times_out) => {
                        text!("{request} gets no reply before the run ends")
                    }
                    RequestStatus::TimedOut if !self.is_new(times_out) => {
                        text!("{request} no longer succeeds")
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
            None if failures(original) == failures(edited)
                || effect != ChangeEffect::Neither
                    && (successes(edited) > successes(original)) == (effect == ChangeEffect::Better)
                    && successes(edited).abs_diff(successes(original)) > 1 =>
            {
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

/// Describes how the sequence of leaders has changed.
fn leadership(before: &[NodeId], now: &[NodeId], lang: Lang) -> String {
    match (before.strip_prefix(now), now.strip_prefix(before)) {
        (Some([node]), _) if !now.contains(node) => {
            said!(lang, "{node} no longer takes over as leader", node)
        }
        (_, Some([node])) if !before.contains(node) => said!(lang, "{node} now takes over as leader", node),
        _ => said!(
            lang,
            "leadership goes to {now} instead of {before}",
            now = sequence(now),
            before = sequence(before)
        ),
    }
}
