//! Explains a lost write in terms of the two rounds whose quorums should have overlapped: the write's replication
//! and the leader election.

use super::divergence::RunPair;
use super::explanation::ExplanationDraft;
use super::request::describe_request;
use super::run::{RoundsWindow, RunExplainer, format_nodes, time_to_ms};
use crate::model::{ArgKind, Fact, NodeId, NodeSet, NoticeLevel, Time};
use crate::rounds::{MessageRole, Round, RoundMessage, RoundResult};
use crate::scenario::{LocalizedText, words};
use crate::sim::{FaultSpec, FaultType, RecordKind};
use crate::verdict::{RequestSummary, RolePeriod};

/// How an acknowledged write was replicated to the other nodes.
struct WriteReplication<'a> {
    /// The node that acknowledges the write, and when it does so.
    acknowledged_by: (NodeId, Time),
    round: Option<&'a Round>,
    /// The nodes that receive the write, with the arrival times.
    arrivals: Vec<(NodeId, Time)>,
}

impl WriteReplication<'_> {
    fn nodes_with_write_at(&self, at: Time) -> NodeSet {
        self.arrivals
            .iter()
            .filter(|(_, arrival)| *arrival <= at)
            .map(|(node, _)| *node)
            .chain([self.acknowledged_by.0])
            .collect()
    }
}

impl RoundsWindow<'_> {
    fn replication_of(&self, write: &RequestSummary) -> Option<WriteReplication<'_>> {
        let (at, node, _) = write.operation.returned?;
        let is_own = |round: &&Round| {
            round.requesters.contains(node) && (write.operation.called..=at).contains(&self.period(round).0)
        };
        let value = write.operation.command.op.value().map(|value| value.to_string());
        let names_it = |round: &&Round| {
            self.round_title(round).en.split([' ', ',']).any(|word| Some(word) == value.as_deref())
        };
        let own = self.rounds_and_messages.rounds.iter().filter(is_own);
        let round = own.clone().rfind(names_it).or(own.clone().rfind(|round| round.log_index.is_some()));
        let sent = round
            .into_iter()
            .flat_map(|round| self.messages(round))
            .filter(|one| one.role == MessageRole::Request);
        let refused = round
            .into_iter()
            .flat_map(|round| self.messages(round))
            .filter(|one| one.role == MessageRole::Refusal);
        let refused = Vec::from_iter(
            refused.filter_map(|one| Some(self.rounds_and_messages.messages[one.request?].send_record)),
        );
        let arrived = sent.filter(|one| {
            one.loss_reason(self.run.cluster.trace()).is_none() && !refused.contains(&one.send_record)
        });
        let arrivals =
            arrived.filter_map(|one| Some((one.to, self.run.record_time(one.end_record?)))).collect();
        Some(WriteReplication { acknowledged_by: (node, at), round, arrivals })
    }

    /// Returns the time at which a node that missed a write next receives entries.
    fn catch_up_time(&self, replication: &WriteReplication<'_>, node: NodeId) -> Option<Time> {
        let (trace, spec, round) = (self.run.cluster.trace(), self.run.cluster.spec(), replication.round?);
        let carries_entries = |one: &&RoundMessage| {
            round.kind.is_some_and(|kind| {
                kind.requests.contains(&spec.messages[usize::from(one.contents.code)].name)
            })
        };
        let mut later = self
            .rounds_and_messages
            .messages
            .iter()
            .filter(|one| one.to == node && one.send_record > round.start_record)
            .filter(carries_entries);
        Some(self.run.record_time(later.find(|one| one.loss_reason(trace).is_none())?.end_record?))
    }

    /// Explains that a node crashes while it is still waiting for replicas to confirm a write.
    fn describe_crash_before_ack(&self, write: &RequestSummary, node: NodeId) -> Option<LocalizedText> {
        let round = self.rounds_and_messages.rounds.iter().find(|round| {
            round.requesters.contains(node) && self.period(round).0 >= write.operation.called
        })?;
        let end = self.run.record(round.tally()?.end_record?);
        let crash = self.run.stopping_fault(node, (end.at(), end.at()))?;
        (end.kind == RecordKind::Crash && round.log_index.is_some()).then(|| {
            words!(
                "{fault} comes while {node} is still waiting, so it never acknowledges {request}",
                fault = self.run.fault_name_with_times(crash),
                node,
                request = describe_request(write)
            )
        })
    }
}

impl<'a> RunExplainer<'a> {
    /// Finds a crash that can erase a node's data between `from`, when the node stored it, and `until`, when the
    /// node becomes leader.
    fn data_erasing_crash(&self, node: NodeId, from: Time, until: Time) -> Option<&'a FaultSpec> {
        let crashes = self.cluster.faults().iter().filter(|fault| (from..until).contains(&fault.from));
        let own =
            crashes.filter(|fault| matches!(fault.kind, FaultType::Crash { node: own, .. } if own == node));
        own.min_by_key(|fault| {
            !fault.kind.cuts_power_of(node) && matches!(fault.kind, FaultType::Crash { amnesia: false, .. })
        })
    }

    /// Returns the first later leader that never received `write`, or else the first that has crashed since the
    /// write was sent.
    fn successor_missing_write(
        &self,
        write: &RequestSummary,
        replication: &WriteReplication<'_>,
    ) -> Option<RolePeriod> {
        let (leaders, (source, at)) = (&self.summary.leaders, replication.acknowledged_by);
        let own = leaders.iter().rposition(|leader| leader.node == source && leader.from.0 <= at)?;
        let later = leaders.iter().filter(|leader| {
            leader.epoch > leaders[own].epoch || leader.epoch == leaders[own].epoch && leader.from.0 > at
        });
        let lacks_it =
            |leader: &&RolePeriod| !replication.nodes_with_write_at(leader.from.0).contains(leader.node);
        let has_restarted = |leader: &&RolePeriod| {
            self.data_erasing_crash(leader.node, write.operation.called, leader.from.0).is_some()
        };
        later.clone().find(lacks_it).or(later.clone().find(has_restarted)).copied()
    }

    /// If the first attempt to replicate `write` does not finish, returns the next leader and whether it has the write.
    fn next_leader(&self, write: &RequestSummary) -> Option<(&RolePeriod, bool)> {
        let (called, servers) = (write.operation.called, self.contacted_nodes(write));
        let reading = self.read_rounds(called, write.first_timeout_at?);
        let is_own = |round: &&Round| {
            round.log_index.is_some()
                && !round.requesters.and(servers).is_empty()
                && self.record_time(round.start_record) > called
        };
        let round = reading
            .rounds_and_messages
            .rounds
            .iter()
            .find(is_own)
            .filter(|round| !round.is_won() && !write.is_undelivered)?;
        let next = self
            .summary
            .leaders
            .iter()
            .find(|leader| leader.from.0 > self.record_time(round.start_record))?;
        let arrives = |one: &RoundMessage| {
            one.to == next.node && one.end_record.is_some() && one.loss_reason(self.cluster.trace()).is_none()
        };
        Some((next, round.requesters.contains(next.node) || reading.messages(round).any(arrives)))
    }

    /// Explains that the next leader has an unfinished write in its log in only one of the two runs.
    pub(super) fn explain_successor_difference(
        &self,
        write: &RequestSummary,
        original: &RunExplainer<'_>,
    ) -> Option<ExplanationDraft> {
        let ((now, has_it), (before, had_it)) =
            (self.next_leader(write)?, original.next_leader(original.summary.counterpart(write)?)?);
        let (node, other, request, ms) =
            (now.node, before.node, describe_request(write), time_to_ms(now.from.0));
        (has_it != had_it && node != other).then(|| ExplanationDraft::from_clause(match has_it {
true => words!("{node}, which has {request} in its log, takes over at {ms} ms instead of {other}, which lacks it", node, request, ms, other),
false => words!("{node}, which lacks {request}, takes over at {ms} ms instead of {other}, which has it in its log", node, request, ms, other),
}))
    }

    /// Returns the node that becomes leader without having the lost `write`.
    pub(super) fn leader_missing_write(&self, write: &RequestSummary) -> Option<NodeId> {
        let reading = self.read_rounds(write.operation.called, self.summary.end);
        Some(self.successor_missing_write(write, &reading.replication_of(write)?)?.node)
    }

    /// Explains why an acknowledged write is lost.
    pub(super) fn explain_lost_write(&self, write: &RequestSummary) -> Option<ExplanationDraft> {
        let reading = self.read_rounds(write.operation.called, self.summary.end);
        let replication = reading.replication_of(write)?;
        let (successor, (source, at)) =
            (self.successor_missing_write(write, &replication)?, replication.acknowledged_by);
        let (node, taken_over) = (successor.node, successor.from.0);
        let holders = replication.nodes_with_write_at(taken_over.max(at));
        let acknowledged = match holders.len() {
            1 => words!(
                "{source} acknowledges {write} at {ms} ms, although no other node has it",
                source,
                write = describe_request(write),
                ms = time_to_ms(at)
            ),
            _ => words!(
                "{source} acknowledges {write} at {ms} ms, and only {holders} get it",
                source,
                write = describe_request(write),
                ms = time_to_ms(at),
                holders = format_nodes(holders)
            ),
        };
        let mut explanation = ExplanationDraft {
            deciding_round: replication.round.and_then(|round| reading.explained_round(round)),
            ..ExplanationDraft::from_clause(acknowledged)
        };
        // If the node stopped waiting for its replicas, quote its reason.
        let given_up =
            replication.round.and_then(Round::tally).filter(|tally| tally.result == RoundResult::Abandoned);
        explanation = explanation.append_clause(
            given_up
                .and_then(|tally| {
                    self.record_of_giving_up_on_replicas(self.cluster.trace().event_of(tally.end_record?))
                })
                .map(|rule| self.describe_step(rule)),
        );
        if let Some(crash) = self
            .data_erasing_crash(node, write.operation.called, taken_over)
            .filter(|_| holders.contains(node))
        {
            let clause = words!(
                "{crash} erases its copy, and {node} takes over at {ms} ms without it",
                crash = self.fault_name_with_times(crash),
                node,
                ms = time_to_ms(taken_over)
            );
            return Some(explanation.with_blamed_faults([crash]).append_clause(Some(clause)));
        }
        let sent = (write.operation.called, at);
        let lost = replication.round.and_then(|round| {
            reading.messages(round).filter(|one| one.to == node).find_map(|one| self.loss_reason(one, false))
        });
        let fault = lost
            .and_then(|gap| gap.fault())
            .or_else(|| self.stopping_fault(node, sent))
            .or_else(|| self.link_blocking_fault(source, node, sent));
        let fault = fault.or_else(|| self.stopping_fault(source, (sent.0, taken_over)));
        let clause = match fault {
            Some(fault) => words!(
                "{fault} keeps it from {node}, which takes over at {ms} ms",
                fault = self.fault_name_with_times(fault),
                node,
                ms = time_to_ms(taken_over)
            ),
            None => words!("{node} takes over at {ms} ms without it", node, ms = time_to_ms(taken_over)),
        };
        Some(
            explanation
                .with_blamed_faults(fault)
                .append_clause(Some(clause))
                .append_clause(self.describe_voters_missing_write(successor, holders)),
        )
    }

    /// Returns the trace index of the protocol rule that explains why a node stops waiting for its replicas in
    /// `event`. This is the last notable rule without a value argument, which excludes the resulting
    /// acknowledgements.
    fn record_of_giving_up_on_replicas(&self, event: u32) -> Option<usize> {
        let (trace, spec) = (self.cluster.trace(), self.cluster.spec());
        let is_general = |rule: Fact| {
            spec.rules[usize::from(rule.code)].args.iter().all(|(_, kind)| *kind != ArgKind::Value)
        };
        let mut records = trace.records_until(event.checked_sub(1)?)..trace.records_until(event);
        records.rfind(|index| {
            self.record(*index).rule().is_some_and(is_general)
                && self.record_importance(*index) == NoticeLevel::Notable
        })
    }

    /// Explains that none of the nodes that elect `leader` has the write.
    fn describe_voters_missing_write(&self, leader: RolePeriod, holders: NodeSet) -> Option<LocalizedText> {
        let reading = self.read_rounds_around(leader.from.0);
        let count = &reading.round_won_in_event(leader.from.1)?.tally()?.count;
        count.granted_by.and(holders).is_empty().then(|| {
            words!(
                "it needs {needed} of {total} votes, and gets them from {voters}, where the write is missing",
                needed = count.needed,
                total = count.total,
                voters = format_nodes(count.granted_by)
            )
        })
    }

    /// Explains why the node that acknowledges a write remains leader and keeps the write. In the `original` run,
    /// the `blamed` faults let the successor `old` take over without the write.
    fn explain_avoided_failover(
        &self,
        write: &RequestSummary,
        old: RolePeriod,
        blamed: &[FaultSpec],
        original: &RunExplainer<'_>,
    ) -> ExplanationDraft {
        let (source, request) =
            (write.operation.returned.map_or(old.node, |(_, node, _)| node), describe_request(write));
        let (moved, kept) = (self.rescheduled_fault(blamed), self.unchanged_fault(blamed));
        let is_back =
            self.summary.leaders.iter().any(|own| own.node == source && own.from.0 > write.operation.called);
        if let Some(crash) = moved.or(kept).filter(|_| old.node == source && is_back) {
            let crash = self.fault_name_with_times(crash);
            return ExplanationDraft::from_clause(words!(
                "{request} is on {source}’s disk before {crash}, so {source} restarts with it",
                request,
                source,
                crash
            ));
        }
        if let Some(fault) = moved.filter(|fault| old.node != source && fault.until.is_some()) {
            let clause = words!(
                "{fault} ends before another node takes over, so {source} stays in charge and keeps {request}",
                fault = self.fault_name_with_times(fault),
                source,
                request
            );
            return ExplanationDraft::from_clause(clause).with_blamed_faults([fault]);
        }
        let stop = self.stopping_fault(old.node, (old.from.0, old.from.0));
        let why = stop.map(|fault| {
            ExplanationDraft::from_clause(self.describe_fault_state(fault)).with_blamed_faults([fault])
        });
        let why = why.or_else(|| RunPair::new(self, original, old.from.0).explain_first_differing_round());
        let clause = words!(
            "{node} no longer takes over at {ms} ms, so {request} is not overwritten",
            node = old.node,
            ms = time_to_ms(old.from.0),
            request
        );
        why.unwrap_or_default().truncated(1).append_clause(Some(clause))
    }

    /// Explains why a write that is lost in the `original` run is not lost in this run.
    pub(super) fn explain_avoided_loss(
        &self,
        lost: &RequestSummary,
        original: &RunExplainer<'_>,
    ) -> Option<ExplanationDraft> {
        let write = self.summary.counterpart(lost)?;
        let [reading, before] =
            [self, original].map(|run| run.read_rounds(write.operation.called, run.summary.end));
        let source = lost.operation.returned?.1;
        if write.succeeded_at().is_none() {
            return Some(self.explain_request(write)?.append_clause(
                reading.describe_crash_before_ack(write, source).filter(|_| !write.is_undelivered),
            ));
        }
        let (replication, old_replication) = (reading.replication_of(write)?, before.replication_of(lost)?);
        let (old, request) =
            (original.successor_missing_write(lost, &old_replication)?, describe_request(write));
        if replication.acknowledged_by.0 != source {
            let clause = words!(
                "{request} is now acknowledged by {node} at {ms} ms",
                request,
                node = replication.acknowledged_by.0,
                ms = time_to_ms(replication.acknowledged_by.1)
            );
            return Some(
                self.explain_request(write).unwrap_or_default().truncated(1).append_clause(Some(clause)),
            );
        }
        let blamed = original.explain_lost_write(lost).map(|loss| loss.blamed_faults).unwrap_or_default();
        let fault = self.changed_fault(original, &blamed);
        let Some(next) = self
            .summary
            .leaders
            .iter()
            .find(|leader| leader.from.0 > write.operation.called && leader.node != source)
        else {
            return Some(self.explain_avoided_failover(write, old, &blamed, original));
        };
        let (node, taken_over) = (next.node, time_to_ms(next.from.0));
        let arrival = replication
            .arrivals
            .iter()
            .find(|(own, _)| *own == node)
            .map(|(_, at)| *at)
            .or_else(|| reading.catch_up_time(&replication, node))
            .filter(|at| *at <= next.from.0)?;
        let event = words!("{request} reaches {node} at {ms} ms", request, node, ms = time_to_ms(arrival));
        let explanation = ExplanationDraft {
            deciding_round: replication.round.and_then(|round| reading.explained_round(round)),
            ..ExplanationDraft::from_clause(event)
        };
        Some(match old_replication.nodes_with_write_at(old.from.0).contains(node) {
            // This node had the write in the original run too. The difference is that it now becomes leader.
            true => {
                let clause = words!(
                    "{node}, which has {request}, takes over at {ms} ms instead of {other}",
                    node,
                    request,
                    ms = taken_over,
                    other = old.node
                );
                let step = self
                    .first_step_difference(original, write.operation.called)
                    .map(|step| self.explain_step_difference(step, original));
                let state =
                    fault.map(|fault| words!("now {state}", state = self.describe_fault_state(fault)));
                ExplanationDraft::default()
                    .with_blamed_faults(fault)
                    .append_clause(state)
                    .followed_by(step)
                    .append_clause(Some(clause))
            }
            false => self.add_fault_timing(fault, arrival, explanation).append_clause(Some(words!(
                "{node} therefore has it when it takes over at {ms} ms",
                node,
                ms = taken_over
            ))),
        })
    }
}
