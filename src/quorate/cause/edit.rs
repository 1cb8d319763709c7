//! Explains the differences between the original and the edited run. They are tried in order of importance until
//! one has a cause.

use super::account::{Account, LEAD_SENTENCES};
use super::bar::Shown;
use super::parting::Pair;
use super::request::name;
use super::run::{Reading, Run, as_clause, at_ms};
use super::{Cause, rules};
use crate::explain::{Comparison, Focus, Period, Subject};
use crate::model::{Outcome, Time};
use crate::rounds::{Round, RoundResult};
use crate::scenario::{Scenario, words};
use crate::sim::Cluster;
use crate::verdict::{Outage, Request, RunResult, Tenure};

impl Cause {
    /// Returns the event in which a proposer selects the value that is eventually chosen.
    pub(crate) fn fixing_event(scenario: &Scenario, run: &dyn Cluster) -> Option<u32> {
        let run = Run::new(scenario, run);
        let Some((RunResult::Chosen(_), at)) = run.summary.result else { return None };
        let end = run.read_around(at).fixing_round(at)?.tally()?.end?;
        Some(run.cluster.trace().event_of(end))
    }

    /// Explains how an edit changed the outcome using only the edited run, for when recomputing the original run
    /// would take too long.
    pub(crate) fn of_edited(comparison: &Comparison, scenario: &Scenario, run: &dyn Cluster) -> Self {
        let run = Run::new(scenario, run);
        let mut own = comparison.focuses.iter().filter(|focus| !focus.is_of_original);
        Self::of(own.find_map(|focus| run.alone(&focus.subject)).unwrap_or_default(), None)
    }
}

impl Run<'_> {
    /// Explains a lost write, violation, failed request, outage or quorum property from this run alone, without
    /// comparing it with another run.
    pub(super) fn alone(&self, subject: &Subject) -> Option<Account> {
        let witness = || {
            self.summary
                .witness
                .as_ref()
                .map(|witness| Account::of(as_clause(&|lang| witness.sentence(lang))))
        };
        match subject {
            Subject::Loss(write) => self.loss(write).or_else(witness),
            Subject::Violation => witness(),
            Subject::Request(request) => self.request(request),
            Subject::Outage(period) => self.outage(period),
            Subject::Rules(fact, effect) => {
                rules::explain(fact, *effect, &self.summary.configuration).map(Account::of)
            }
            Subject::Reply(_) | Subject::Result | Subject::Point(_) | Subject::Takeover(_) => None,
        }
    }

    /// Explains a difference between this run and the original run.
    pub(super) fn finding(&self, focus: &Focus, original: &Run<'_>) -> Option<Account> {
        let at = focus.at.unwrap_or(self.summary.end);
        let is_about_lock = matches!(focus.subject, Subject::Result | Subject::Point(_) | Subject::Violation)
            || matches!(focus.subject, Subject::Request(request) if request.succeeded().is_some())
            || matches!(focus.subject, Subject::Takeover(tenure) if self.summary.lock_holders.contains(&tenure));
        if is_about_lock && let Some(lease) = self.other_lease(original) {
            return Some(lease);
        }
        match &focus.subject {
            Subject::Reply(request) => self.reply(self.summary.counterpart(request)?, original),
            Subject::Result => self.averaging(original, false).or_else(|| self.result(original)),
            Subject::Point(at) => {
                self.averaging(original, true).or_else(|| self.point(*at, focus.is_of_original, original))
            }
            Subject::Takeover(tenure) => self.takeover(tenure, focus.is_of_original, original),
            Subject::Violation => {
                let parting = Pair::new(self, original, at).parting(None).unwrap_or_default();
                Some(match focus.is_of_original {
                    true => parting
                        .first(LEAD_SENTENCES)
                        .and(original.alone(&focus.subject).map(Account::of_original)),
                    // A failed round explains a violation only if a new fault made it fail.
                    false
                        if parting.round.as_ref().is_some_and(|round| !round.is_won())
                            && parting.faults.iter().all(|fault| self.former.contains(fault)) =>
                    {
                        self.alone(&focus.subject)?
                    }
                    false => parting.first(1).and(self.alone(&focus.subject)),
                })
            }
            Subject::Request(request) => {
                let plain = if focus.is_of_original {
                    self.gain(&focus.subject, original, at)
                } else {
                    self.new_failure(request, original).or_else(|| self.request(request))
                };
                self.other_retries(request, plain, original)
            }
            subject if focus.is_of_original => self.gain(subject, original, at),
            Subject::Outage(period) => {
                let whole = self.summary.outages.iter().find(|outage| outage.covers(period.from));
                let whole = Period { from: whole.map_or(period.from, Outage::from), ..*period };
                let before = original.shorter(&whole).and_then(|period| original.outage(&period)?.failure);
                self.outage_unlike(period, before.as_ref())
            }
            Subject::Loss(_) | Subject::Rules(..) => self.alone(&focus.subject),
        }
    }

    /// Explains the value that a request returns, using the first round that the responding node starts for it.
    fn reply(&self, request: &Request, original: &Run<'_>) -> Option<Account> {
        let (at, node, _) = request.operation.returned?;
        if let Some(order) =
            self.other_next_leader(request, original).or_else(|| self.overtaken(request, original))
        {
            return Some(order);
        }
        let pair = Pair::new(self, original, at);
        if let Some(overlap) = self.other_overlap(request, &pair) {
            return Some(overlap);
        }
        let is_own = |round: &&Round| {
            round.tally().is_some_and(|tally| tally.node == node && tally.result == RoundResult::Won)
                && (request.operation.called..at).contains(&pair.now.period(round).0)
        };
        let deciding = pair.now.all.rounds.iter().find(is_own);
        let conclusion =
            deciding.filter(|round| round.index.is_none()).and_then(|round| pair.now.conclusion(round));
        // An earlier request may fail before its first round starts.
        let fails_now = |own: &&Request| {
            own.operation.called < at
                && own.is_disturbed() != original.summary.counterpart(own).is_some_and(Request::is_disturbed)
        };
        let earlier = || {
            let own = self.summary.requests.iter().find(fails_now)?;
            let succeeds = || {
                Some(Account::of(words!(
                    "{request} now succeeds at {ms} ms",
                    request = name(own),
                    ms = at_ms(own.ended()?)
                )))
            };
            if own.is_disturbed() { self.request(own) } else { succeeds() }
        };
        let Some(parting) = pair.parting(deciding).or_else(earlier) else {
            return self.reordered(request, original);
        };
        // If the runs diverge in an earlier round, link that round to the reply with a step that only this run takes.
        let is_earlier = parting.round.as_ref().is_some_and(|round| round.began() < request.operation.called);
        let link = self.own_step(original, at).filter(|_| is_earlier).map(|rule| self.timed_step(rule));
        Some(
            parting
                .first(LEAD_SENTENCES - usize::from(link.is_some()))
                .concluding(link)
                .concluding(conclusion),
        )
    }

    /// Explains that a read no longer returns siblings because two writes are no longer concurrent.
    fn other_overlap(&self, read: &Request, pair: &Pair<'_>) -> Option<Account> {
        let original = pair.before.run;
        let has_siblings =
            |read: &Request| matches!(read.operation.returned, Some((.., Outcome::Siblings { .. })));
        (!has_siblings(read) && has_siblings(original.summary.counterpart(read)?)).then_some(())?;
        let writes = self
            .summary
            .requests
            .iter()
            .filter(|one| one.is_write() && one.operation.called < read.operation.called);
        writes.clone().zip(writes.skip(1)).find_map(|(first, second)| {
let (at, next) = (first.succeeded()?, second.operation.called);
(at <= next && original.summary.counterpart(first)?.ended().is_none_or(|before| before > next)).then_some(())?;
let round = pair.now.all.rounds.iter().rfind(|round| round.is_won() && (first.operation.called..at).contains(&pair.now.period(round).0))?;
let success = self.despite(self.moved(self.former), at, pair.now.success(round)?);
let order = words!("{first} is therefore acknowledged before {second} is sent, and the two are no longer concurrent", first = name(first), second = name(second));
Some(success.then(Some(order)).then(self.own_step(original, read.operation.called).map(|rule| self.timed_step(rule))))
})
    }

    /// Explains why a different value is chosen, or why a transaction has a different outcome.
    fn result(&self, original: &Run<'_>) -> Option<Account> {
        let result = self.summary.result.as_ref();
        let until = if let Some((RunResult::Chosen(_), at)) = result { *at } else { self.summary.end };
        let first_change = self.cluster.trace().parts_from(original.cluster.trace()).unwrap_or(until);
        // Transactions may last much longer than the trace window that is analysed.
        let mut pair = Pair::new(self, original, until.min(first_change));
        pair.extend_to(until);
        let deciding =
            matches!(result, Some((RunResult::Chosen(_), _))).then(|| pair.now.fixing_round(until)).flatten();
        let own_rule = || self.own_rule(original, until).map(|rule| self.timed_step(rule));
        // In Paxos Commit, a ballot fixes the outcome of a transaction in the same way.
        let is_ballot = |round: &&Round| {
            round.index.is_none()
                && self.summary.leaders.is_empty()
                && round.tally().is_some_and(|tally| tally.count.weights.is_some())
        };
        let ballot = deciding.or_else(|| pair.now.fixing_round(result?.1).filter(is_ballot));
        let conclusion = ballot.and_then(|round| pair.now.conclusion(round)).or_else(own_rule);

        let disturbed = || {
            let request = self.summary.requests.iter().find(|one| one.is_disturbed())?;
            let account = self.stop_during(request).or_else(|| self.request(request));
            account.filter(|account| account.round.as_ref().is_none_or(|round| round.began() < until))
        };
        let parting = deciding
            .and_then(|round| pair.missed_value(round))
            .or_else(|| pair.parting(deciding))
            .or_else(disturbed);
        // The conclusion describes this run, so it precedes the sentences about the original run.
        let parting = parting.or_else(|| Some(Account::of(conclusion.clone()?)))?;
        let lacks_contrast = ballot.is_none()
            && parting.own_clauses().len() == 1
            && !parting.round.as_ref().is_some_and(Shown::is_won);
        // A timeout only initiates an abort. The decision is made in response to a message.
        let is_decision = |step: &usize| {
            let is_own =
                original.record(*step).rule().is_some_and(|rule| !self.fires(rule.code, self.summary.end));
            is_own && original.trigger(original.cluster.trace().event_of(*step)).is_some()
        };
        let before = (lacks_contrast && matches!(result, Some((RunResult::Committed, _))))
            .then(|| original.steps(first_change).into_iter().find(is_decision))
            .flatten();
        let parting = if before.is_some() { parting.without_original() } else { parting };
        Some(
            parting
                .concluding(conclusion)
                .and(before.map(|rule| Account::of(original.timed_step(rule)).of_original())),
        )
    }

    /// Explains why only one of the original and edited runs reaches a coverage point (a noteworthy protocol state)
    /// at time `at`.
    fn point(&self, at: Time, is_of_original: bool, original: &Run<'_>) -> Option<Account> {
        let (run, pair) = (if is_of_original { original } else { self }, Pair::new(self, original, at));
        let trace = run.cluster.trace();
        let events = trace.events_until(Time(at.0.saturating_sub(1))) + 1..=trace.events_until(at);
        let rule = events.filter_map(|event| run.rule_in(event)).rev().max_by_key(|rule| run.notice(*rule));
        // The step that reaches the situation is often routine. A rule that the other run never applies is more
        // informative.
        let rule = run.own_rule(if is_of_original { self } else { original }, run.summary.end).or(rule);
        let step = rule.map(|rule| Account::of(run.timed_step(rule)));
        let parting = rule
            .and_then(|rule| pair.other_arrival(trace.event_of(rule), is_of_original))
            .or_else(|| pair.parting(None))
            .or_else(|| {
                Some(self.account_of(self.other_step(original, self.changed(original, &[])?.from)?, original))
            });
        match is_of_original {
            true => Some(
                parting
                    .unwrap_or_default()
                    .without_original()
                    .first(LEAD_SENTENCES)
                    .and(step.map(Account::of_original)),
            ),
            false => parting
                .map(|parting| {
                    parting.first(LEAD_SENTENCES).concluding(rule.map(|rule| run.timed_step(rule)))
                })
                .or(step),
        }
    }

    /// Explains why a node becomes leader or acquires a lock in only one of the two runs.
    fn takeover(&self, tenure: &Tenure, is_of_original: bool, original: &Run<'_>) -> Option<Account> {
        let (run, other, at) =
            if is_of_original { (original, self, tenure.from.0) } else { (self, original, tenure.from.0) };
        let pair = Pair::new(self, original, at);
        let deciding = pair.now.ending_in(tenure.from.1).filter(|_| !is_of_original);
        let rival = other
            .summary
            .leaders
            .iter()
            .chain(&other.summary.lock_holders)
            .filter(|own| own.node != tenure.node);
        let rival = rival.min_by_key(|own| own.from.0.0.abs_diff(at.0)).filter(|_| !is_of_original);
        let is_new = |fault: &&_| self.is_relevant(fault) && !original.cluster.faults().contains(fault);
        let stopped =
            rival.and_then(|rival| self.stop_of(rival.node, (rival.from.0, rival.from.0))).filter(is_new);
        let step = || {
            run.decision_behind(tenure.from.1)
                .filter(|_| deciding.is_none())
                .or(run.rule_in(tenure.from.1))
                .map(|rule| run.timed_step(rule))
        };
        let outage = run.summary.outages.iter().flat_map(Period::all).find(|period| period.until == at);
        if is_of_original {
            let before = outage.map(Subject::Outage).and_then(|outage| self.gain(&outage, original, at));
            return before.or_else(|| {
                Some(
                    pair.parting(None)
                        .unwrap_or_default()
                        .first(LEAD_SENTENCES)
                        .and(step().map(|step| Account::of(step).of_original())),
                )
            });
        }
        let absence = stopped.zip(rival).map(|(fault, rival)| {
            let (state, ms) = (self.state(fault), at_ms(rival.from.0));
            Account::of(words!(
                "{state}, so it cannot win at {ms} ms as it does in the original run",
                state,
                ms
            ))
            .blaming([fault])
        });
        let defeat = || {
            let won = pair.before.ending_in(rival?.from.1)?;
            let own = pair.now.find(pair.before.key(won), false).filter(|own| pair.now.period(own).0 < at)?;
            pair.now.failure(own)
        };
        let election = || {
            let timeout =
                self.rule_beside(deciding?.start).filter(|rule| stopped.is_none() && self.is_timed(*rule));
            Some(
                pair.now
                    .success(deciding?)?
                    .after(Account::default().then(timeout.map(|rule| self.timed_step(rule)))),
            )
        };
        let parting = || {
            // If the first leader is the same node at another time, it does not matter who votes for it.
            let is_only_moved = [self, original]
                .map(|run| run.summary.leaders.first().map(|first| first.node))
                == [Some(tenure.node); 2]
                && self.summary.leaders.first() == Some(tenure);
            let parting = if is_only_moved { pair.other_results() } else { pair.parting(deciding) };
            parting.filter(|parting| parting.round.is_some() || outage.is_none())
        };
        match absence.or_else(defeat).or_else(parting) {
            Some(parting) if parting.round.as_ref().is_some_and(Shown::is_won) => Some(parting),
            Some(parting) if parting.round.is_none() && stopped.is_some() && deciding.is_some() => {
                Some(parting.and(election()))
            }
            Some(parting) => Some(parting.first(LEAD_SENTENCES).concluding(step())),
            None => outage
                .and_then(|period| self.outage(&period))
                .or_else(election)
                .or_else(|| step().map(Account::of)),
        }
    }
}

impl Reading<'_> {
    /// Returns the round that selects the value chosen at time `chosen`, which is the winning proposer's prepare round.
    fn fixing_round(&self, chosen: Time) -> Option<&Round> {
        let is_won = |round: &&Round| round.is_won();
        let accept = self.all.rounds.iter().filter(is_won).rfind(|round| self.period(round).0 < chosen)?;
        self.ending_in(self.run.cluster.trace().event_of(accept.start)).or(Some(accept))
    }
}
