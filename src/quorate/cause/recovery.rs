//! Describes the step or election that ends an outage.

use super::explanation::ExplanationDraft;
use super::run::{RunExplainer, time_to_ms};
use crate::explain::Period;
use crate::model::{NodeId, NoticeLevel, Span, Time};
use crate::rounds::Round;
use crate::scenario::words;
use crate::sim::{Record, RecordDetail, RecordFilter, RecordKind};
use crate::verdict::Outage;

impl RunExplainer<'_> {
    /// Describes the step or election that ends this period of an outage. Returns `None` if the period ends because
    /// a fault ends, which needs no explanation.
    pub(super) fn explain_recovery(&self, outage: &Outage, period: &Period) -> Option<ExplanationDraft> {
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
        trace.event(event).first().filter(|first| first.kind != RecordKind::Fault)?;
        let reading = self.read_rounds(period.from, period.until);
        if let Some(election) = reading.round_won_in_event(event) {
            let (node, (from, until)) = (election.tally()?.node, reading.period(election));
            // An election may have several rounds, and the first of them begins with a timeout.
            let own = reading.rounds_and_messages.rounds.iter().filter(|round| {
                round.requesters.contains(node) && self.record_time(round.start_record) >= period.from
            });
            let is_timeout = |round: &&Round| matches!(trace.event(trace.event_of(round.start_record))[0], first if (first.kind, first.node) == (RecordKind::Timer, node));
            let timeout = own
                .filter(is_timeout)
                .map(|round| self.record_time(round.start_record))
                .rfind(|at| *at <= from);
            let is_elected = self.summary.leaders.iter().any(|leader| leader.from.1 == event);
            let clause = match timeout.filter(|_| is_elected).map(|at| (at, self.last_heartbeat(node, at))) {
                Some((at, Some(last))) => words!(
                    "{node} last hears from {leader} at {heard} ms, times out at {at} ms, and takes over at {until} ms",
                    node,
                    leader = last.peer,
                    heard = time_to_ms(last.at()),
                    at = time_to_ms(at),
                    until = time_to_ms(until)
                ),
                Some((at, None)) => words!(
                    "{node} times out at {at} ms, and takes over at {until} ms",
                    node,
                    at = time_to_ms(at),
                    until = time_to_ms(until)
                ),
                None => self.describe_step_with_time(self.most_notable_rule_record(event)?),
            };
            let timed_out_node = timeout.map(|_| node);
            return Some(ExplanationDraft {
                deciding_round: reading.explained_round(election),
                timed_out_node,
                ..ExplanationDraft::from_clause(clause)
            });
        }
        let manual = successor.and_then(|leader| {
            let (records, actions) = (
                trace.after(period.from)..trace.after(period.until),
                RecordFilter::of(&[RecordKind::Hand]).at(leader.node),
            );
            let fires = &mut |_, action: &Record| {
                matches!(action.detail(), RecordDetail::Hand { put_off: Span(0), in_vain: None, .. })
            };
            let ms = time_to_ms(self.record_time(trace.last(records, &actions, fires)?));
            Some(words!(
                "{node} only takes over at {until} ms, after a manual action at {ms} ms",
                until = time_to_ms(period.until),
                node = leader.node,
                ms
            ))
        });
        manual
            .or_else(|| Some(self.describe_step_with_time(self.rule_record_explaining_event(event)?)))
            .map(ExplanationDraft::from_clause)
    }

    /// Returns the last message that `node` receives before its timeout, if the sender is a leader that a fault
    /// then stops or cuts off.
    fn last_heartbeat(&self, node: NodeId, timeout: Time) -> Option<&Record> {
        let inputs = RecordFilter::of(&[RecordKind::Arrive, RecordKind::Boot]).at(node);
        let last = self.record(self.cluster.trace().last(
            0..self.first_record_from(timeout),
            &inputs,
            &mut |_, _| true,
        )?);
        let shard = self.summary.shards.iter().find(|shard| shard.contains(node))?;
        let leader = self
            .summary
            .leaders
            .iter()
            .rfind(|leader| shard.contains(leader.node) && leader.from.0 <= last.at())?;
        let silence = (last.at(), timeout);
        self.stopping_fault(leader.node, silence).or(self.link_blocking_fault(leader.node, node, silence))?;
        (last.kind == RecordKind::Arrive && last.peer == leader.node && last.peer != node).then_some(last)
    }

    /// Returns the trace index of the protocol rule that best explains `event`. Prefers the rule applied by the
    /// sender of the triggering message, if that rule is notable.
    pub(super) fn rule_record_explaining_event(&self, event: u32) -> Option<usize> {
        let sender = self.triggering_send_record(event).and_then(|sent| self.rule_record_in_same_event(sent));
        let notable = |rule: &usize| self.record_importance(*rule) == NoticeLevel::Notable;
        sender.filter(notable).or(self.last_notable_rule_record(event)).or(self
            .most_notable_rule_record(event)
            .filter(|rule| self.record_importance(*rule) > NoticeLevel::Routine))
    }
}
