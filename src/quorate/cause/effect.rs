//! Connects a new fault with a finding whose deciding round does not show it.

use super::account::Account;
use super::bar::Shown;
use super::run::{Run, at_ms, nodes};
use crate::explain::{Focus, Subject, ms};
use crate::model::{NodeId, NodeSet, Notice, Time};
use crate::rounds::{Message, Part};
use crate::scenario::words;
use crate::sim::{Fault, Kind, Sieve};

impl Run<'_> {
    /// Begins an account with the effect of the `new` faults if it names none of them, because they tell the runs apart.
    pub(super) fn with_new(&self, account: Account, new: &[Fault], focus: Option<&Focus>) -> Account {
        if new.iter().any(|fault| account.names(fault)) {
            return account;
        }
        let round = account.round.as_ref().filter(|round| !round.is_of_original);
        let own_moment = focus.filter(|focus| !focus.is_of_original).and_then(|focus| focus.at);
        let until = round.map(Shown::ended).max(own_moment).unwrap_or(self.summary.end);
        let effect = |fault: &Fault| {
            let on_request = || {
                let Subject::Request(request) = &focus?.subject else { return None };
                let request = self.summary.counterpart(request)?;
                let wait = (request.operation.called, request.ended().unwrap_or(self.summary.end));
                let slow_round =
                    || self.read(wait.0, wait.1).longest(wait, &|_| true).filter(|slow| slow.names(fault));
                self.stop_during(request).filter(|stop| stop.names(fault)).or_else(slow_round)
            };
            // An account may speak of a node's silence without saying why.
            let on_node = || {
                let node = NodeId::all(self.cluster.rule().nodes()).find(|node| {
                    self.silences(fault, *node)
                        && round
                            .is_none_or(|round| round.asker() != *node || self.impairment(fault).stops(*node))
                })?;
                let is_silent = fault.lasts_at(round.map_or(until, Shown::began))
                    && account.quotes(&nodes(NodeSet::only(node)));
                is_silent.then(|| Account::of(self.state(fault)))
            };
            let on_round = || {
                let failure =
                    self.read(fault.from, until).closest(fault.from, &|gap| gap.fault() == Some(fault));
                failure.filter(|one| one.names(fault) && !one.round.as_ref().is_some_and(Shown::is_won))
            };
            on_request()
                .or_else(|| self.effect_of(fault))
                .or_else(on_node)
                .or_else(on_round)
                .or_else(|| {
                    let reading = self.read_around(until);
                    let own = round.and_then(|round| reading.find(round.key, false));
                    let mut messages = own.into_iter().flat_map(|round| reading.messages(round));
                    messages.find_map(|one| {
                        Some(
                            reading.stopped(
                                one,
                                self.loss_of(one, false).filter(|gap| gap.fault() == Some(fault))?,
                            ),
                        )
                    })
                })
                .or_else(|| {
                    // Without a round, the node that takes the deciding step has missed a message, or got it late.
                    let (node, at) = self.first_told(&account, fault.from)?;
                    self.last_hindered(fault, node, at)
                })
        };
        let first_stopped = |fault: &Fault| {
            self.read(fault.from, until).first_stopped(fault).filter(|_| self.former_self(fault).is_none())
        };
        let mut earlier = new.iter().filter(|fault| fault.from <= until);
        match earlier
            .clone()
            .find_map(effect)
            .or_else(|| earlier.find_map(first_stopped))
            .or_else(|| self.comeback(&account, focus?))
        {
            Some(effect) if account.clauses.len() > 2 => account.without_original().after(effect.first(1)),
            Some(effect) => account.after(effect.first(1)),
            None => account,
        }
    }

    /// Says that a node is back sooner, if a new outage or timeout follows that no fault explains.
    fn comeback(&self, account: &Account, focus: &Focus) -> Option<Account> {
        let fault =
            self.moved(self.former).filter(|fault| account.faults.is_empty() && !account.names(fault))?;
        let is_cost =
            !focus.is_of_original && matches!(focus.subject, Subject::Outage(_) | Subject::Request(_));
        let at = fault.until.filter(|at| is_cost && !account.clauses.is_empty() && Some(*at) <= focus.at)?;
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

    /// The node and the time of the first step from a time on that an account tells, or else of its round.
    fn first_told(&self, account: &Account, since: Time) -> Option<(NodeId, Time)> {
        let mut notable = self.steps(since).into_iter().filter(|step| self.notice(*step) == Notice::Notable);
        let step = notable.find(|step| account.quotes(&self.step(*step)));
        let round = account.round.as_ref().filter(|round| !round.is_of_original);
        step.map(|step| (self.record(step).node, self.time(step)))
            .or(round.map(|round| (round.asker(), round.ended())))
    }

    /// Tells the last message up to a time that a fault stops or delays on its way to a node, or else from it.
    fn last_hindered(&self, fault: &Fault, node: NodeId, until: Time) -> Option<Account> {
        let (trace, ends) = (self.cluster.trace(), Sieve::of(&[Kind::Arrive, Kind::Vanish]));
        let reading = self.read_around(until);
        let is_delayed = |one: &Message| {
            one.loss(trace).is_none()
                && self.time(one.sent) > fault.from
                && self.delay_of(one.from, one.to, self.time(one.sent)) == Some(fault)
        };
        let loss = |one: &Message| self.loss_of(one, false).filter(|gap| gap.fault() == Some(fault));
        let last = |is_wanted: &dyn Fn(&Message) -> bool| {
            trace.last(reading.all.records.clone(), &ends, &mut |end, _| {
                self.message_ending(end).is_some_and(|one| {
                    self.time(one.sent) < until
                        && is_wanted(&one)
                        && (is_delayed(&one) || loss(&one).is_some())
                })
            })
        };
        let end = last(&|one| one.to == node).or_else(|| last(&|one| one.from == node))?;
        let message = self.message_ending(end)?;
        Some(match loss(&message) {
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

    /// The message that arrives or is lost in a record. It may be a heartbeat, which no round has.
    fn message_ending(&self, end: usize) -> Option<Message> {
        let sent = self.record(end).sent()?;
        let (from, to, fact) = (self.record(sent).node, self.record(end).node, self.record(sent).sends()?);
        let (part, round, request) = (Part::Request, None, None);
        Some(Message { sent, end: Some(end), from, to, fact, part, round, request, is_counted: false })
    }
}
