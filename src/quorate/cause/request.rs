//! Explains why a client request fails or is slow, in terms of the round that it waited for.

use super::account::Account;
use super::run::{Reading, Run, at_ms, joined, nodes};
use crate::explain::{self, Period, ms};
use crate::model::{NodeId, NodeSet, Notice, Time};
use crate::rounds::{Round, RoundResult};
use crate::scenario::{Words, words};
use crate::sim::{Detail, FaultSpec, Kind, Record, Sieve};
use crate::verdict::{Request, RequestOutcome};

/// The maximum number of failed voting rounds, or of retries, to examine when explaining one client request.
const ROUNDS_MAX: usize = 12;

pub(super) fn name(request: &Request) -> Words {
    Words::each(|lang| explain::request(request, lang))
}

impl Run<'_> {
    /// Returns the period from sending a request to its first timeout, or to its end if it does not time out.
    fn wait(&self, request: &Request) -> (Time, Time) {
        let gives_up = request.timed_out.filter(|_| request.outcome != RequestOutcome::Refused);
        (request.operation.called, gives_up.or(request.ended()).unwrap_or(self.summary.end))
    }

    /// Returns the target node and send time of each attempt during a request's waiting period.
    fn attempts(&self, request: &Request) -> Vec<(NodeId, Time)> {
        let (trace, (from, until)) = (self.cluster.trace(), self.wait(request));
        let calls = trace
            .select(self.first_at(from)..trace.after(until), &[Kind::Call], &[])
            .into_iter()
            .map(|index| self.record(index));
        let is_own = |call: &&Record| matches!(call.detail(), Detail::Call { command, .. } if command == request.operation.command);
        calls
            .filter(is_own)
            .filter(|call| call.at() < until || from == until)
            .map(|call| (call.node, call.at()))
            .collect()
    }

    /// Returns the nodes to which a request is sent, and the node that replies.
    pub(super) fn servers(&self, request: &Request) -> NodeSet {
        let answering = request
            .operation
            .returned
            .filter(|(at, ..)| *at <= self.wait(request).1)
            .map(|(_, node, _)| node);
        self.attempts(request).into_iter().map(|(node, _)| node).chain(answering).collect()
    }

    /// Explains why a request is rejected, times out or is slow.
    pub(super) fn request(&self, request: &Request) -> Option<Account> {
        let (wait, servers) = (self.wait(request), self.servers(request));
        let reading = self.read(wait.0, wait.1);
        let is_own =
            |round: &Round| !round.askers.and(servers).is_empty() && self.time(round.start) >= wait.0;
        let is_disturbed = request.is_disturbed() || request.ended().is_none();
        // If a request neither ends nor times out, the client does not retry, so its node must have lost it.
        let is_dropped = |_: &Account| request.ended().is_none() && request.timed_out.is_none();
        self.undelivered(request)
            .or_else(|| self.stop_during(request).filter(is_dropped))
            .or_else(|| reading.first_failure(wait, &is_own).filter(|_| is_disturbed))
            .or_else(|| self.refusal(request, &reading))
            .or_else(|| self.outage_during(request))
            .or_else(|| self.late_start(request))
            .or_else(|| self.stop_during(request))
            .or_else(|| self.stopped_holder(request))
            .or_else(|| self.stalled_server(request))
            .or_else(|| reading.first_failure(wait, &is_own))
            .or_else(|| reading.longest(wait, &is_own))
            .or_else(|| reading.first_failure(wait, &|_| true))
            .or_else(|| reading.longest(wait, &|_| true))
    }

    /// Explains a request's failure by a later round, if its first failed round also fails in the `original` run
    /// without any fault.
    pub(super) fn new_failure(&self, request: &Request, original: &Run<'_>) -> Option<Account> {
        let (wait, first) = (
            (request.operation.called, request.ended().unwrap_or(self.summary.end)),
            self.request(request)?.round?,
        );
        let [now, before] = [self, original].map(|run| run.read(wait.0, wait.1));
        let fails_there =
            |key| before.find(key, false).is_some_and(|round| round.tally().is_some() && !round.is_won());
        before.failure(before.find(first.key, false)?).filter(|failure| failure.faults.is_empty())?;
        now.first_failure(wait, &|round| {
            self.time(round.start) > first.began() && !fails_there(now.key(round))
        })
    }

    /// Explains that a request completes so late that a later write takes effect first.
    pub(super) fn overtaken(&self, request: &Request, original: &Run<'_>) -> Option<Account> {
        let (at, before) = (request.ended()?, original.summary.counterpart(request)?.ended()?);
        let is_between = |one: &&Request| {
            one.is_write() && one.operation.called > before && one.succeeded().is_some_and(|own| own < at)
        };
        let write = self.summary.requests.iter().rfind(is_between)?;
        let (request, write) = (name(request), name(write));
        Some(Account::of(words!(
            "{request} is only answered at {ms} ms, after {write} has taken effect",
            request,
            write,
            ms = at_ms(at)
        )))
    }

    /// Explains that a request and a write complete in the opposite order to the original run.
    pub(super) fn reordered(&self, request: &Request, original: &Run<'_>) -> Option<Account> {
        let (at, before) = (request.ended()?, original.summary.counterpart(request)?.ended()?);
        self.summary.requests.iter().filter(|one| one.is_write()).find_map(|write| {
            let is_first = write.succeeded()? < at;
            let [first, second] = if is_first { [write, request] } else { [request, write] }.map(name);
            (is_first != (original.summary.counterpart(write)?.succeeded()? < before)).then(|| {
                Account::of(words!(
                    "{first} is now answered before {second}, and no longer after it",
                    first,
                    second
                ))
            })
        })
    }

    /// Explains why no leader has been elected yet when a request is sent.
    fn late_start(&self, request: &Request) -> Option<Account> {
        let first = self.summary.leaders.first().filter(|first| first.from.0 > request.operation.called)?;
        let clause = words!(
            "{request} has to wait for the first leader, which takes over at {ms} ms",
            request = name(request),
            ms = at_ms(first.from.0)
        );
        let failure = self.read(Time(0), first.from.0).first_failure((Time(0), first.from.0), &|_| true)?;
        Some(failure.first(1).then(Some(clause)))
    }

    /// Returns each retry of a request as a separate request.
    fn retries(&self, request: &Request) -> Vec<Request> {
        let history = self.cluster.history();
        let place = history.place(request.operation.command.request);
        let timeouts = Vec::from_iter(history.timeouts().iter().filter(|one| Some(one.operation) == place));
        let retried = timeouts.iter().enumerate().filter(|(_, timeout)| timeout.is_retried);
        let retry = |called: Time, timed_out: Option<Time>| {
            let mut retry = Request { timed_out, is_undelivered: false, ..*request };
            retry.operation.called = called;
            retry
        };
        retried
            .take(ROUNDS_MAX)
            .map(|(index, timeout)| retry(timeout.at, timeouts.get(index + 1).map(|next| next.at)))
            .collect()
    }

    /// Extends `plain`, which explains a request's first attempt. If that attempt fails in the same way in both
    /// runs, explains how the retries differ instead.
    pub(super) fn other_retries(
        &self,
        request: &Request,
        plain: Option<Account>,
        original: &Run<'_>,
    ) -> Option<Account> {
        let Some((own, old)) = self.summary.counterpart(request).zip(original.summary.counterpart(request))
        else {
            return plain;
        };
        let [now, before] = [(self, own), (original, old)]
            .map(|(run, one)| run.request(one).map(|account| account.first(1).clauses));
        let times_out_alike = own.timed_out.is_some() && self.wait(own) == original.wait(old);
        if now != before && !times_out_alike {
            return plain.map(|plain| {
                let detour = self.detour(own).filter(|_| plain.clauses.len() == 1);
                plain.concluding(detour)
            });
        }
        let other_obstacle = |run: &Run<'_>, request: &Request, other: &Run<'_>| {
            run.retries(request).iter().find_map(|retry| {
                let is_own = |fault: &FaultSpec| {
                    let since = fault.from.max(retry.operation.called);
                    run.is_relevant(fault)
                        && !other
                            .cluster
                            .faults()
                            .iter()
                            .any(|theirs| theirs.kind == fault.kind && theirs.lasts_at(since))
                };
                run.request(retry).filter(|account| account.faults.iter().any(is_own))
            })
        };
        let step = || {
            let period = (own.operation.called, old.succeeded().and(own.succeeded())?);
            Some(self.account_of(self.moved_step(original, own.operation.returned?.1, period)?, original))
        };
        let is_sooner = own.succeeded().is_some_and(|at| old.succeeded().is_none_or(|before| at < before));
        let obstacle = match is_sooner {
            true => other_obstacle(original, old, self).map(Account::of_original),
            false => other_obstacle(self, own, original),
        };
        obstacle.or_else(|| step().filter(|_| now == before)).or(plain)
    }

    /// Describes how much time a client spends on retries to unreachable nodes.
    fn detour(&self, request: &Request) -> Option<Words> {
        let mut lost = self.retries(request);
        lost.retain(|retry| self.undelivered(retry).is_some());
        let asked: NodeSet = lost.iter().filter_map(|retry| Some(self.attempts(retry).last()?.0)).collect();
        let total: u64 =
            lost.iter().map(|retry| self.wait(retry)).map(|(from, until)| ms(until - from)).sum();
        (!asked.is_empty()).then(|| {
            words!(
                "the client then spends {total} ms on retries that cannot reach {nodes}",
                total,
                nodes = nodes(asked)
            )
        })
    }

    fn sent_in_vain(&self, request: &Request, (node, at): (NodeId, Time), fault: &FaultSpec) -> Words {
        let (request, state) = (name(request), self.state(fault));
        words!("{request} is sent to {node} at {ms} ms, but {state}", request, node, ms = at_ms(at), state)
    }

    /// Explains that the node that the client contacts cannot receive the request.
    fn undelivered(&self, request: &Request) -> Option<Account> {
        let (node, at) = *self.attempts(request).last().filter(|_| request.timed_out.is_some())?;
        let client = self.cluster.plan().clients.get(usize::from(request.operation.command.request.client.0));
        let home = client.and_then(|client| client.target.filter(|_| client.local));
        let arrival = (at, at + self.cluster.plan().network.clients.bounds().1);
        let fault = self.stop_of(node, arrival).or_else(|| self.cut_of(home?, node, arrival))?;
        let is_lost =
            request.is_undelivered || fault.until.is_none_or(|until| Some(until) > request.timed_out);
        is_lost.then(|| Account::of(self.sent_in_vain(request, (node, at), fault)).blaming([fault]))
    }

    /// Explains that the node handling a request crashes or pauses before it replies.
    pub(super) fn stop_during(&self, request: &Request) -> Option<Account> {
        let (node, at) = *self.attempts(request).last()?;
        let fault = self.stop_of(node, (at, self.wait(request).1)).filter(|fault| self.is_relevant(fault))?;
        let clause = match fault.from > at {
            true if fault.kind.is_pause() => words!(
                "{node} has not finished {request}, and cannot continue while {state}",
                node,
                request = name(request),
                state = self.state(fault)
            ),
            true => words!(
                "{fault} begins before {node} has finished {request}",
                node,
                request = name(request),
                fault = self.dated(fault)
            ),
            false => self.sent_in_vain(request, (node, at), fault),
        };
        Some(Account::of(clause).blaming([fault]))
    }

    /// Explains a request that its node does not answer while the node's disk is stalled.
    fn stalled_server(&self, request: &Request) -> Option<Account> {
        let (node, at) = *self.attempts(request).last()?;
        let fault =
            self.disk_stall_of(node, (at, self.wait(request).1)).filter(|fault| self.is_relevant(fault))?;
        let is_answered =
            request.operation.returned.is_some_and(|(at, by, _)| by == node && fault.lasts_at(at));
        (!is_answered).then(|| Account::of(self.sent_in_vain(request, (node, at), fault)).blaming([fault]))
    }

    /// Explains that a request waits for a lock whose holder has crashed or paused.
    fn stopped_holder(&self, request: &Request) -> Option<Account> {
        let (from, until) = self.wait(request);
        self.summary.lock_holders.iter().filter(|holder| holder.from.0 < until).find_map(|holder| {
            let period = (holder.from.0.max(from), holder.until.map_or(until, |(at, _)| at));
            let fault = self
                .stop_of(holder.node, period)
                .filter(|fault| period.0 <= period.1 && self.is_relevant(fault))?;
            let clause = words!(
                "{state} while it holds the lock, so {request} has to wait for its lease to expire",
                state = self.state(fault),
                request = name(request)
            );
            Some(Account::of(clause).blaming([fault]))
        })
    }

    /// Returns the trace index of the last non-routine protocol rule applied by the node that replies to a request
    /// or, without a reply, by the last node contacted.
    fn last_step(&self, request: &Request) -> Option<usize> {
        let (trace, (from, until)) = (self.cluster.trace(), self.wait(request));
        let answering = request.operation.returned.filter(|(at, ..)| *at == until).map(|(_, node, _)| node);
        let rules = Sieve::of(&[Kind::Because]).at(answering.or(Some(self.attempts(request).last()?.0))?);
        let last = trace.last(trace.after(from)..trace.after(until), &rules, &mut |index, _| {
            self.notice(index) > Notice::Routine
        });
        self.rule_beside(last?)
    }

    /// Explains why a node rejects a request, citing either a failed round, or the node's rule and the faults that
    /// trigger it.
    fn refusal(&self, request: &Request, reading: &Reading<'_>) -> Option<Account> {
        (request.outcome == RequestOutcome::Refused).then_some(())?;
        reading.first_failure(self.wait(request), &|_| true).or_else(|| {
            let step = self.last_step(request).map(|step| self.timed_step(step));
            let outage =
                self.outage_during(request).filter(|outage| !outage.faults.is_empty() || step.is_none());
            Some(outage.unwrap_or_default().first(1).then(step)).filter(|account| !account.clauses.is_empty())
        })
    }

    /// Explains the outage period that overlaps most with a request's wait. Skips placeholder outages, which stand
    /// for a run that is stuck at its end, because those are themselves explained by requests.
    fn outage_during(&self, request: &Request) -> Option<Account> {
        let (from, until) = self.wait(request);
        let shared = |period: &Period| period.until.min(until).0.saturating_sub(period.from.max(from).0);
        let period = self
            .summary
            .outages
            .iter()
            .filter(|outage| !outage.is_imminent())
            .flat_map(Period::all)
            .filter(|period| shared(period) > 0)
            .max_by_key(shared)?;
        self.outage(&period)
    }
}

impl Reading<'_> {
    /// Explains the first failed round within a period that satisfies `is_wanted`. Later failures only repeat it or
    /// follow from it.
    fn first_failure(
        &self,
        (from, until): (Time, Time),
        is_wanted: &dyn Fn(&Round) -> bool,
    ) -> Option<Account> {
        let has_failed = |round: &&Round| {
            let period = self.period(round);
            round.tally().is_some_and(|tally| tally.result != RoundResult::Won)
                && period.0 <= until
                && from < period.1
        };
        let failed = self.all.rounds.iter().filter(has_failed).filter(|round| is_wanted(round));
        failed.take(ROUNDS_MAX).find_map(|round| self.failure(round))
    }

    /// Returns the longest successful round from `from` onwards that satisfies `is_wanted`, and the voter that
    /// completes its quorum.
    pub(super) fn slowest(&self, from: Time, is_wanted: &dyn Fn(&Round) -> bool) -> Option<(&Round, NodeId)> {
        let within = self.all.rounds.iter().filter(|round| round.is_won() && self.period(round).0 >= from);
        let round = within
            .filter(|round| is_wanted(round))
            .max_by_key(|round| self.period(round).1 - self.period(round).0)?;
        let node = round.tally()?.node;
        let last =
            self.messages(round).filter(|one| one.is_counted && one.to == node).max_by_key(|one| one.end)?;
        Some((round, last.from))
    }

    /// Explains whose vote the longest round within a period waits for, if that round takes more than a third of
    /// the period or a fault delays it.
    pub(super) fn longest(
        &self,
        (from, until): (Time, Time),
        is_wanted: &dyn Fn(&Round) -> bool,
    ) -> Option<Account> {
        let (round, voter) = self.slowest(from, is_wanted)?;
        let (period, tally) = (self.period(round), round.tally()?);
        let mut exchanged = self
            .messages(round)
            .filter(|one| [(one.from, one.to), (one.to, one.from)].contains(&(voter, tally.node)));
        let delay =
            exchanged.clone().find_map(|one| self.run.delay_of(one.from, one.to, self.run.time(one.sent)));
        let lost = exchanged.find_map(|one| Some((one, self.run.loss_of(one, false)?.fault()?)));
        let fault = self.run.stop_of(voter, period).or(lost.map(|(_, fault)| fault)).or(delay);
        let fault = fault.filter(|fault| self.run.is_relevant(fault));
        let (name, takes) = (self.name(round), period.1 - period.0);
        let mut clause = words!(
            "{name} needs {needed} of {total} votes, so {node} waits {ms} ms for {voter}",
            name,
            needed = tally.count.needed,
            total = tally.count.total,
            node = tally.node,
            ms = ms(takes),
            voter
        );
        if let Some(fault) = fault {
            let reason = match lost.filter(|(_, own)| *own == fault) {
                Some(_) => words!("{fault} stops the first attempt", fault = self.run.dated(fault)),
                None => self.run.state(fault),
            };
            clause = words!("{clause}: {reason}", clause, reason);
        }
        // The requester needs this vote only because other votes cannot arrive.
        let mut missing = self.gaps(round);
        missing.retain(|(_, gap)| gap.fault().is_some_and(|own| own.from <= period.1 && Some(own) != fault));
        let (others, blamed) = self.obstacles(round, &missing).unzip();
        let account = Account { round: self.shown(round), ..blamed.unwrap_or_default() };
        let account =
            account.blaming(fault).then(Some(joined(&Vec::from_iter(others.into_iter().chain([clause])))));
        // Without a fault, the round explains the delay only if it accounts for over a third of it.
        let is_significant = 3 * takes.0 > (until - from).0;
        (fault.is_some() || is_significant).then_some(account)
    }
}
