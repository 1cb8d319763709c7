//! Describes the step or election that ends an outage.

use super::account::Account;
use super::run::{Run, at_ms};
use crate::explain::Period;
use crate::model::{NodeId, Notice, Span, Time};
use crate::rounds::Round;
use crate::scenario::words;
use crate::sim::{Detail, Kind, Record, Sieve};
use crate::verdict::Outage;

impl Run<'_> {
    /// Describes the step or election that ends this period of an outage. Returns `None` if the period ends because
    /// a fault ends, which needs no explanation.
    pub(super) fn ending(&self, outage: &Outage, period: &Period) -> Option<Account> {
        let successor = self
            .summary
            .leaders
            .iter()
            .find(|leader| leader.from.0 == period.until && period.shard.contains(leader.node));
        let event = outage
            .end_event
            .filter(|_| outage.until == period.until)
            .or(successor.map(|leader| leader.from.1))?;
        let trace = self.cluster.trace();
        trace.event(event).first().filter(|first| first.kind != Kind::Fault)?;
        let reading = self.read(period.from, period.until);
        if let Some(election) = reading.ending_in(event) {
            let (node, (from, until)) = (election.tally()?.node, reading.period(election));
            // An election may have several rounds, and the first of them begins with a timeout.
            let own = reading
                .all
                .rounds
                .iter()
                .filter(|round| round.askers.contains(node) && self.time(round.start) >= period.from);
            let is_timeout = |round: &&Round| matches!(trace.event(trace.event_of(round.start))[0], first if (first.kind, first.node) == (Kind::Timer, node));
            let timeout = own.filter(is_timeout).map(|round| self.time(round.start)).rfind(|at| *at <= from);
            let is_elected = self.summary.leaders.iter().any(|leader| leader.from.1 == event);
            let clause = match timeout.filter(|_| is_elected).map(|at| (at, self.last_heartbeat(node, at))) {
                Some((at, Some(last))) => words!(
                    "{node} last hears from {leader} at {heard} ms, times out at {at} ms, and takes over at {until} ms",
                    node,
                    leader = last.peer,
                    heard = at_ms(last.at()),
                    at = at_ms(at),
                    until = at_ms(until)
                ),
                Some((at, None)) => words!(
                    "{node} times out at {at} ms, and takes over at {until} ms",
                    node,
                    at = at_ms(at),
                    until = at_ms(until)
                ),
                None => self.timed_step(self.rule_in(event)?),
            };
            let timed_out = timeout.map(|_| node);
            return Some(Account { round: reading.shown(election), timed_out, ..Account::of(clause) });
        }
        let manual = successor.and_then(|leader| {
            let (records, actions) = (
                trace.after(period.from)..trace.after(period.until),
                Sieve::of(&[Kind::Hand]).at(leader.node),
            );
            let fires = &mut |_, action: &Record| {
                matches!(action.detail(), Detail::Hand { put_off: Span(0), in_vain: None, .. })
            };
            let ms = at_ms(self.time(trace.last(records, &actions, fires)?));
            Some(words!(
                "{node} only takes over at {until} ms, after a manual action at {ms} ms",
                until = at_ms(period.until),
                node = leader.node,
                ms
            ))
        });
        manual.or_else(|| Some(self.timed_step(self.decision_behind(event)?))).map(Account::of)
    }

    /// Returns the last message that `node` receives before its timeout, if the sender is a leader that a fault
    /// then stops or cuts off.
    fn last_heartbeat(&self, node: NodeId, timeout: Time) -> Option<&Record> {
        let inputs = Sieve::of(&[Kind::Arrive, Kind::Boot]).at(node);
        let last =
            self.record(self.cluster.trace().last(0..self.first_at(timeout), &inputs, &mut |_, _| true)?);
        let shard = self.summary.shards.iter().find(|shard| shard.contains(node))?;
        let leader = self
            .summary
            .leaders
            .iter()
            .rfind(|leader| shard.contains(leader.node) && leader.from.0 <= last.at())?;
        let silence = (last.at(), timeout);
        self.stop_of(leader.node, silence).or(self.cut_of(leader.node, node, silence))?;
        (last.kind == Kind::Arrive && last.peer == leader.node && last.peer != node).then_some(last)
    }

    /// Returns the trace index of the protocol rule that best explains `event`. Prefers the rule applied by the
    /// sender of the triggering message, if that rule is notable.
    pub(super) fn decision_behind(&self, event: u32) -> Option<usize> {
        let sender = self.trigger(event).and_then(|sent| self.rule_beside(sent));
        let notable = |rule: &usize| self.notice(*rule) == Notice::Notable;
        sender
            .filter(notable)
            .or(self.last_notable(event))
            .or(self.rule_in(event).filter(|rule| self.notice(*rule) > Notice::Routine))
    }
}
