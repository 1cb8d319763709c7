//! Finds why an acknowledged write is lost: which nodes receive it, and which node takes over without it.

use super::reason::{Reason, so};
use super::run::RunExplainer;
use super::votes::Obstacle;
use crate::model::{ArgKind, NodeId, NodeSet, Packed as _, Time, said};
use crate::rounds::{MessageRole, Round, RoundMessage};
use crate::scenario::LocalizedText;
use crate::sim::FaultKind;
use crate::verdict::RequestSummary;
use crate::wording::{self, fault, join_clauses, listed_with_and};

impl RunExplainer<'_> {
    /// Returns the later leader that lacks a write, and how the write is lost.
    pub(crate) fn lost_write(&self, write: &RequestSummary) -> Option<(NodeId, Reason)> {
        let (called, (at, source, _)) = (write.operation.called, write.operation.returned?);
        let reading = self.read_rounds(called, self.summary.end);
        let own = reading.all.rounds.iter().filter(|round| {
            round.requesters.contains(source) && (called..=at).contains(&reading.period(round).0)
        });
        let replication = own
            .clone()
            .rfind(|round| self.proposes(round, write))
            .or(own.clone().rfind(|round| round.log_index.is_some()));
        let messages =
            Vec::from_iter(replication.into_iter().flat_map(|round| reading.all.messages_of(round)));
        let is_refused = |request: &RoundMessage| {
            let mut refusals =
                messages.iter().filter(|one| one.role == MessageRole::Refusal).filter_map(|one| one.request);
            refusals.any(|index| reading.all.messages[index].send_record == request.send_record)
        };
        let stored = messages.iter().filter(|one| {
            one.role == MessageRole::Request && one.has_arrived(self.cluster.trace()) && !is_refused(one)
        });
        let holders_at = |at: Time| -> NodeSet {
            stored
                .clone()
                .filter(|one| one.end_record.is_some_and(|end| self.record_time(end) <= at))
                .map(|one| one.to)
                .chain([source])
                .collect()
        };
        // A crash that loses the disk or its cache is more likely to erase the write than an ordinary one.
        let erasing_crash = |node, until: Time| {
            let crashes = self.cluster.faults().iter().filter(|fault| {
                (called..until).contains(&fault.from)
                    && matches!(fault.kind, FaultKind::Crash { node: own, .. } if own == node)
            });
            crashes
                .min_by_key(|fault| {
                    !fault.kind.cuts_power_of(node)
                        && matches!(fault.kind, FaultKind::Crash { amnesia: false, .. })
                })
                .map(|fault| self.impairment(fault))
        };

        let leaders = &self.summary.leaders;
        let epoch = leaders.iter().rfind(|leader| leader.node == source && leader.from.0 <= at)?.epoch;
        let mut later = leaders
            .iter()
            .filter(|leader| leader.epoch > epoch || leader.epoch == epoch && leader.from.0 > at);
        let successor = later
            .clone()
            .find(|leader| !holders_at(leader.from.0).contains(leader.node))
            .or_else(|| later.find(|leader| erasing_crash(leader.node, leader.from.0).is_some()))?;
        let (node, (taken_over, event)) = (successor.node, successor.from);
        let holders = holders_at(taken_over.max(at));
        let barrier = match holders.contains(node) {
            true => Some(erasing_crash(node, taken_over)?),
            false => {
                let lost = messages
                    .iter()
                    .filter(|one| one.to == node)
                    .find_map(|one| self.loss_reason(one))
                    .and_then(Obstacle::fault);
                lost.or(self.stopping_fault(node, (called, at))).or(self.link_blocking_fault(
                    source,
                    node,
                    (called, at),
                ))
            }
        };
        let election = self.read_rounds_around(taken_over);
        let electors = election.round_won_in_event(event).map(|round| election.counted_voters(round));
        let electors = electors.filter(|electors| !electors.is_empty() && electors.and(holders).is_empty());
        // A message that is still on its way to another node reaches that node all the same.
        let holders: NodeSet = holders_at(self.summary.end)
            .iter()
            .filter(|own| *own != node || holders.contains(node))
            .collect();
        let clause = LocalizedText::each(|lang| {
            let (write, nodes) = (wording::request(write, lang), |nodes| listed_with_and(nodes, lang));
            if let Some(crash) = barrier.filter(|_| holders.contains(node)) {
                let event = fault::transition(crash.kind, true, lang);
                return said!(
                    lang,
                    "{event} and loses its copy of {write}, and then takes over without it",
                    event,
                    write
                );
            }
            if taken_over < called {
                return said!(
                    lang,
                    "{source} acknowledges {write} although {node} has already taken over",
                    source,
                    write,
                    node
                );
            }
            let stored = said!(
                lang,
                "{write} is acknowledged but reaches only {holders}",
                write,
                holders = nodes(holders)
            );
            let takeover = match electors.map(nodes) {
                Some(electors) => said!(lang, "{node} is elected without it by {electors}", node, electors),
                None => said!(lang, "{node} takes over without it", node),
            };
            let state = barrier.map(|own| fault::state(own.kind, lang));
            so(state.as_slice(), join_clauses(&[stored, takeover], lang), lang)
        });
        let reply = self.cluster.history().events(write.operation.command.request)?.reply?;
        let arrivals = stored.clone().filter(|one| holders.contains(one.to)).filter_map(|one| one.end_record);
        let records = self.records_of(reply).take(1).chain(arrivals).chain(self.records_of(event));
        Some((node, self.cite(records, barrier.as_slice(), clause)))
    }

    /// Returns whether the request of a round carries the value of `write`.
    fn proposes(&self, round: &Round, write: &RequestSummary) -> bool {
        round.request.zip(write.operation.command.op.value()).is_some_and(|(request, value)| {
            let mut args =
                self.cluster.spec().messages[usize::from(request.code)].args.iter().zip(request.args);
            args.any(|((_, kind), arg)| *kind == ArgKind::Value && arg == value.pack())
        })
    }
}
