//! Explains why an edit improves a run: what goes wrong in the original run, and what prevents it in the edited run.

use super::account::{Account, LEAD_SENTENCES};
use super::bar::Shown;
use super::parting::Pair;
use super::request::name;
use super::run::{Run, at_ms};
use crate::explain::{Period, Subject};
use crate::model::{OutageCause, Time};
use crate::scenario::words;
use crate::sim::FaultSpec;

/// Sentences about the original run are added only until the explanation has this many sentences.
const SENTENCES_MAX: usize = 3;

impl Run<'_> {
    /// Explains why something that goes wrong in the original run goes better in this one.
    pub(super) fn gain(&self, subject: &Subject, original: &Run<'_>, at: Time) -> Option<Account> {
        let before = original.alone(subject)?;
        let (moved, kept) = (self.moved(&before.faults), self.kept(&before.faults));
        let own_rule =
            || self.own_rule(original, self.summary.end).map(|rule| Account::of(self.timed_step(rule)));
        let same_round = || self.same_round_now(&before, at);
        // The fault may no longer matter because of an earlier difference, such as another leader.
        let is_spared = || {
            if let Some(round) = moved.and_then(|_| Pair::new(self, original, at).other_results()) {
                return round.without_original();
            }
            let pair = moved.is_none().then(|| Pair::new(self, original, at));
            let parting = pair.and_then(|pair| {
                pair.parting(None).map(|parting| parting.first(1).and(pair.other_leader())).or_else(own_rule)
            });
            let harmless = moved.or(kept).map(|fault| self.harmless_fault(fault).first(1));
            // A round that still fails does not explain an improvement.
            let harmless =
                harmless.filter(|one| moved.is_some() || one.round.as_ref().is_none_or(Shown::is_won));
            parting.unwrap_or_default().first(LEAD_SENTENCES).and(harmless)
        };
        let now = match subject {
            Subject::Loss(write) => {
                if let Some(rescue) = self.rescue(write, original) {
                    return Some(rescue);
                }
                own_rule().unwrap_or_default()
            }
            Subject::Outage(period) => {
                let is_leaderless = period.cause.without_elections() == OutageCause::NoLeader;
                // A leader that recovers in time does not need to be replaced.
                let is_back = |fault: &&FaultSpec| {
                    fault.from <= period.from && fault.until.is_some_and(|at| at < period.until)
                };
                let returned = moved
                    .filter(is_back)
                    .and_then(|_| Pair::new(self, original, period.until).other_leader());
                let shorter = returned.or_else(|| self.outage(&self.shorter(period)?));
                shorter.or_else(|| same_round().filter(|_| !is_leaderless)).unwrap_or_else(is_spared)
            }
            Subject::Request(request) => {
                let own = self.summary.counterpart(request);
                let completes = || {
                    let at = own?.succeeded()?;
                    let clause =
                        words!("{request} now succeeds at {ms} ms", request = name(request), ms = at_ms(at));
                    let fault = moved
                        .or(kept.filter(|fault| at <= fault.from))
                        .filter(|fault| !fault.lasts_at(at))?;
                    Some(self.despite(Some(fault), at, Account::of(clause)))
                };
                let disturbed = own.filter(|own| own.is_disturbed()).and_then(|own| self.request(own));
                // A client sends its next request when the previous one ends, so it may miss the obstacle altogether.
                let shifted = || {
                    let [ms, before] = [own?, request].map(|one| at_ms(one.operation.called));
                    let is_apart = own?.ended()? <= request.operation.called
                        || request.timed_out? <= own?.operation.called;
                    is_apart.then(|| Account::of(words!("the client now gets to {request} at {ms} ms instead of {before} ms, when nothing holds it up", request = name(request), ms, before)))
                };
                disturbed.or_else(shifted).or_else(same_round).or_else(completes).unwrap_or_else(is_spared)
            }
            Subject::Violation
            | Subject::Reply(_)
            | Subject::Result
            | Subject::Point(_)
            | Subject::Takeover(_)
            | Subject::Rules(..) => Account::default(),
        };
        // Do not repeat what both runs have in common. If the original outage is longer, only its end differs.
        let (mut before, count) = (before, SENTENCES_MAX.saturating_sub(now.clauses.len()));
        before.clauses.retain(|clause| !now.clauses.contains(clause));
        if let Subject::Outage(period) = subject {
            let shared = self.shared_ending(period, original).map(|rule| original.timed_step(rule));
            before.clauses.retain(|clause| Some(clause) != shared.as_ref());
        }
        if matches!(subject, Subject::Outage(_)) && now.round.is_some() && moved.is_some() {
            before.clauses.drain(..before.clauses.len().saturating_sub(1));
        }
        Some(now.and(Some(before.first(count).of_original())))
    }

    /// Describes how the round that `before` blames in the original run goes in this run.
    fn same_round_now(&self, before: &Account, at: Time) -> Option<Account> {
        let moved = self.moved(&before.faults);
        let reading = self.read_around(at);
        let round = reading.find(before.round.as_ref()?.key, false)?;
        match round.tally() {
            None => Some(Account::of(words!("{name} now needs no confirmation", name = reading.name(round)))),
            Some(_) => {
                let margin = reading
                    .margin(round, &reading.gaps(round))
                    .filter(|_| round.is_won() && !before.faults.is_empty());
                margin.or_else(|| {
                    let of_asker = self
                        .moved(self.former)
                        .filter(|fault| round.askers.iter().any(|node| self.impairment(fault).stops(node)));
                    Some(self.despite(moved.or(of_asker), reading.period(round).1, reading.success(round)?))
                })
            }
        }
    }

    /// Returns the trace index of the protocol action that ends an outage period in the `original` run, if this run
    /// performs the same action at the same time.
    fn shared_ending(&self, period: &Period, original: &Run<'_>) -> Option<usize> {
        let outage = original.summary.outages.iter().find(|outage| outage.until == period.until)?;
        let rule = original.decision_behind(outage.end_event?)?;
        self.takes(original.record(rule)).then_some(rule)
    }

    /// Returns the outage period of this run that best matches a longer `period` of the original run.
    pub(super) fn shorter(&self, period: &Period) -> Option<Period> {
        let all = self.summary.outages.iter().flat_map(Period::all).filter(|own| own.shard == period.shard);
        let overlap =
            |own: &Period| own.until.min(period.until).0.saturating_sub(own.from.max(period.from).0);
        all.filter(|own| overlap(own) > 0 || own.cause.id() == period.cause.id()).max_by_key(overlap)
    }
}
