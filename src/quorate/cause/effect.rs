//! Explains how a newly added fault affects the result when the deciding round does not reveal that fault.

use super::account::{Account, LEAD_SENTENCES};
use super::bar::Shown;
use super::run::{Run, at_ms, ends_before, joined, nodes};
use super::votes::Gap;
use crate::explain::{Focus, Subject, ms};
use crate::model::{NodeId, NodeSet, Notice, Time};
use crate::rounds::{Message, Part};
use crate::scenario::words;
use crate::sim::{FaultSpec, Kind, Record, Sieve};

impl Run<'_> {
    /// Prepends the effect of the `new` faults to an explanation that mentions none of them, because they are what
    /// distinguishes the two runs.
    pub(super) fn with_new(&self, account: Account, new: &[FaultSpec], focus: Option<&Focus>) -> Account {
        if new.iter().any(|fault| account.names(fault)) {
            return account;
        }
        let round = account.round.as_ref().filter(|round| !round.is_of_original);
        let own_moment = focus.filter(|focus| !focus.is_of_original).and_then(|focus| focus.at);
        let until = round.map(Shown::ended).max(own_moment).unwrap_or(self.summary.end);
        let effect = |fault: &FaultSpec| {
            let subject = focus.filter(|focus| !focus.is_of_original).map(|focus| &focus.subject);
            subject
                .and_then(|subject| self.effect_on_subject(fault, subject))
                .or_else(|| self.effect_on_round(fault, round?))
                .or_else(|| self.effect_of(fault))
                .or_else(|| self.silence(fault, &account, round.map_or(until, Shown::began)))
                .or_else(|| self.earlier_failure(fault, until))
                .or_else(|| self.last_hindered(fault, self.first_told(&account, fault.from)?))
        };
        // A message that a node misses can decide a change of leader much later.
        let is_takeover =
            focus.is_some_and(|focus| matches!(focus.subject, Subject::Takeover(_) | Subject::Loss(_)));
        let first_stopped = |fault: &FaultSpec| {
            (is_takeover && self.original_fault(fault).is_none())
                .then(|| self.read(fault.from, until).first_stopped(fault))?
        };
        let mut earlier = new.iter().filter(|fault| fault.from <= until);
        match earlier
            .clone()
            .find_map(effect)
            .or_else(|| earlier.find_map(first_stopped))
            .or_else(|| self.comeback(&account, focus?))
        {
            Some(effect) if account.clauses.len() > LEAD_SENTENCES => {
                account.without_original().after(effect.first(1))
            }
            Some(effect) => account.after(effect.first(1)),
            None => account,
        }
    }

    /// Explains how a fault delays a request, or that a node times out waiting for an unreachable node during an
    /// outage.
    fn effect_on_subject(&self, fault: &FaultSpec, subject: &Subject) -> Option<Account> {
        if let Subject::Request(request) = subject {
            let wait = (request.operation.called, request.ended().unwrap_or(self.summary.end));
            let slow_round =
                || self.read(wait.0, wait.1).longest(wait, &|_| true).filter(|slow| slow.names(fault));
            return self.stop_during(request).filter(|stop| stop.names(fault)).or_else(slow_round);
        }
        let Subject::Outage(period) = subject else { return None };
        let is_about_it = |step: &usize| {
            let record = self.record(*step);
            let mut others = self
                .nodes_in(record)
                .into_iter()
                .map(|node| NodeId(node as u8))
                .filter(|node| *node != record.node);
            self.is_timed(*step)
                && record.at() <= period.until
                && fault.lasts_at(record.at())
                && others.any(|node| self.silences(fault, node))
        };
        let step = self.steps(period.from).into_iter().find(is_about_it)?;
        Some(Account::of(joined(&[self.state(fault), self.timed_step(step)])))
    }

    /// Describes the first request or reply of a failed round that `fault` blocks or delays.
    fn effect_on_round(&self, fault: &FaultSpec, shown: &Shown) -> Option<Account> {
        let reading = self.read(shown.began(), shown.ended());
        let round = reading.find(shown.key, false).filter(|round| !round.is_won())?;
        let (asker, counted) = (shown.asker(), reading.counted_voters(round));
        let is_missed = |one: &&Message| match one.to == asker {
            true => one.part != Part::Copy && !counted.contains(one.from),
            false => one.from == asker && !round.has_broadcast_votes() && !counted.contains(one.to),
        };
        reading.messages(round).filter(is_missed).find_map(|one| {
            if let Some(gap) = self.stop_by(fault, one) {
                return Some(reading.stopped(one, gap));
            }
            let arrives = one.to == asker || one.loss(self.cluster.trace()).is_none();
            let ms = (arrives && self.is_delayed_by(fault, one)).then(|| at_ms(self.arrival(one)))?;
            Some(Account::of(words!(
                "{fault} holds back {message} until {ms} ms",
                fault = self.dated(fault),
                message = reading.message(one),
                ms
            )))
        })
    }

    /// Explains why a node is unresponsive at time `at`, if the node is the leader or the explanation mentions it.
    fn silence(&self, fault: &FaultSpec, account: &Account, at: Time) -> Option<Account> {
        let leads = |node| {
            self.summary.leaders.iter().any(|own| {
                own.node == node && own.from.0 < fault.from && own.until.is_none_or(|(end, _)| end >= at)
            })
        };
        let is_missed = |node: NodeId| match self.impairment(fault).stops(node) {
            true => leads(node) || account.quotes(&nodes(NodeSet::only(node))),
            false => {
                self.silences(fault, node)
                    && account.quotes(&nodes(NodeSet::only(node)))
                    && account.round.as_ref().is_none_or(|round| round.asker() != node)
            }
        };
        (fault.lasts_at(at) && NodeId::all(self.cluster.rule().nodes()).any(is_missed))
            .then(|| Account::of(self.state(fault)))
    }

    /// Explains a round that fails because of `fault` no later than `until`.
    fn earlier_failure(&self, fault: &FaultSpec, until: Time) -> Option<Account> {
        let reading = self.read(fault.from, until);
        let failure = reading.closest(fault.from, &|round, gap| {
            gap.fault() == Some(fault) && reading.failure(round).is_some()
        });
        failure.filter(|one| one.names(fault))
    }

    fn stop_by(&self, fault: &FaultSpec, message: &Message) -> Option<Gap<'_>> {
        self.loss_of(message, false).filter(|gap| gap.fault() == Some(fault))
    }

    fn is_delayed_by(&self, fault: &FaultSpec, message: &Message) -> bool {
        let sent = self.time(message.sent);
        sent > fault.from && self.delay_of(message.from, message.to, sent) == Some(fault)
    }

    /// Explains that a node becomes reachable earlier than in the original run, if this is followed by a new outage
    /// or timeout that no fault explains.
    fn comeback(&self, account: &Account, focus: &Focus) -> Option<Account> {
        let fault =
            self.moved(self.former).filter(|fault| account.faults.is_empty() && !account.names(fault))?;
        self.original_fault(fault).filter(|old| ends_before(fault, old))?;
        let is_cost =
            !focus.is_of_original && matches!(focus.subject, Subject::Outage(_) | Subject::Request(_));
        let at = fault.until.filter(|at| {
            is_cost
                && !account.clauses.is_empty()
                && Some(*at) <= focus.at
                && account.round.as_ref().is_none_or(|round| *at <= round.ended())
        })?;
        let back = nodes(
            NodeId::all(self.cluster.rule().nodes()).filter(|node| self.silences(fault, *node)).collect(),
        );
        (!back.en.is_empty()).then(|| {
            Account::of(words!(
                "the other nodes can reach {back} again from {ms} ms on",
                back,
                ms = at_ms(at)
            ))
        })
    }

    /// Returns the node and time of the first protocol action from `since` onwards that `explanation` mentions.
    /// Falls back to the requester and end time of its deciding round.
    fn first_told(&self, account: &Account, since: Time) -> Option<(NodeId, Time)> {
        let steps = Sieve::of(&[]).and_rules(self.cluster.spec(), Notice::Step);
        let is_told = &mut |step, record: &Record| {
            account.tells(record.at())
                && (self.notice(step) == Notice::Notable || account.quotes(&self.step(step)))
        };
        let step = self.cluster.trace().first(self.first_at(since)..usize::MAX, &steps, is_told);
        let round = account.round.as_ref().filter(|round| !round.is_of_original);
        step.map(|step| (self.record(step).node, self.time(step)))
            .or(round.map(|round| (round.asker(), round.ended())))
    }

    /// Describes the last message to `node` that is sent by `until` and is blocked or delayed by `fault`. Falls
    /// back to a message from `node`.
    fn last_hindered(&self, fault: &FaultSpec, (node, until): (NodeId, Time)) -> Option<Account> {
        let (trace, ends) = (self.cluster.trace(), Sieve::of(&[Kind::Arrive, Kind::Vanish]));
        let reading = self.read_around(until);
        let last = |is_wanted: &dyn Fn(&Message) -> bool| {
            trace.last(reading.all.records.clone(), &ends, &mut |end, _| {
                self.message_ending(end).is_some_and(|one| {
                    self.time(one.sent) <= until
                        && is_wanted(&one)
                        && (self.is_delayed_by(fault, &one) && one.loss(trace).is_none()
                            || self.stop_by(fault, &one).is_some())
                })
            })
        };
        let end = last(&|one| one.to == node).or_else(|| last(&|one| one.from == node))?;
        let message = self.message_ending(end)?;
        Some(match self.stop_by(fault, &message) {
            Some(gap) => reading.stopped(&message, gap),
            None => {
                let (fault, from, ms) =
                    (self.dated(fault), message.from, ms(self.time(end) - self.time(message.sent)));
                Account::of(match message.to == node {
                    true => words!(
                        "because of {fault}, messages from {from} take about {ms} ms to reach {node}",
                        fault,
                        from,
                        ms,
                        node
                    ),
                    false => {
                        words!("because of {fault}, messages from {from} take about {ms} ms", fault, from, ms)
                    }
                })
            }
        })
    }

    /// Returns the message whose arrival or loss is recorded at trace index `end`. The message may be a heartbeat,
    /// which belongs to no round.
    fn message_ending(&self, end: usize) -> Option<Message> {
        let sent = self.record(end).sent()?;
        let (from, to, fact) = (self.record(sent).node, self.record(end).node, self.record(sent).sends()?);
        let (part, round, request) = (Part::Request, None, None);
        Some(Message { sent, end: Some(end), from, to, fact, part, round, request, is_counted: false })
    }
}
