//! Draws the requests of clients and the replies to them.

use super::steps::SequenceBuilder;
use super::{ArrowStyle, SequenceArrow, SequenceColour, StepOrdering};
use crate::check::guarantees::Staleness;
use crate::model::{NodeSet, Op, Outcome, RequestId, said};
use crate::rounds::VoterResponse;
use crate::sim::{InputKind, Record, RecordDetail, RecordKind, RequestEvents};
use crate::verdict::is_violating_reply;
use crate::view::scene::clients::client_of;

impl SequenceBuilder<'_> {
    /// Whether a request comes from a recording of a real system, which does not say when it arrived.
    pub(super) fn is_recorded_request(&self, call: &Record) -> bool {
        let RecordDetail::Call { command, .. } = call.detail() else { return false };
        self.formatter.run.history().events(command.request) == Some(RequestEvents::default())
    }

    /// Whether a repeated request gets no reply, and its node sends and decides nothing in the event `arrival`.
    pub(super) fn is_ineffective_retry(&self, call: usize, arrival: u32) -> bool {
        let RecordDetail::Call { attempt: 2.., command } = self.trace.records()[call].detail() else {
            return false;
        };
        let is_answered = self.formatter.run.history().events(command.request).is_some_and(|events| {
            let reply = events.reply.and_then(|reply| self.trace.link(reply));
            events.last_attempt == self.trace.event_of(call)
                && reply.is_some_and(|link| link.input == InputKind::Reply)
        });
        let has_effect = |record: &Record| !matches!(record.kind, RecordKind::Because | RecordKind::Unheard);
        !is_answered && !self.trace.event(arrival).iter().any(has_effect) && !self.scope.shows_every_event
    }

    pub(super) fn on_request_arrival(&mut self, place: usize, call: usize) {
        let record = &self.trace.records()[call];
        let (Some(lane), RecordDetail::Call { command, .. }) =
            (self.lanes.node_lane(record.node), record.detail())
        else {
            return;
        };
        let lost = if let Some(RecordDetail::LostRequest { cut, .. }) =
            self.trace.event(self.now.0).first().map(Record::detail)
        {
            Some(cut)
        } else {
            None
        };
        let Some(arrow) = self.request_arrows.get(&call).copied() else {
            if lost.is_none() && self.lanes.requesters.contains(record.node) {
                let step = self.push_step(lane, place, StepOrdering::Global);
                let hue = self.hues.requester_hue(record.node).unwrap_or(0);
                self.append_note(step, self.texts.client_request_label(command.op), SequenceColour::Hue(hue));
                self.add_pending_request(command.request);
            }
            return;
        };
        let step = match lost {
            Some(is_cut) => {
                let answer = if is_cut { VoterResponse::Cut } else { VoterResponse::Down };
                self.add_loss_step(
                    place,
                    (lane, self.diagram.arrows[arrow].from_step),
                    answer,
                    None,
                    NodeSet::EMPTY,
                )
            }
            None => self.push_step(lane, place, StepOrdering::WithinLane),
        };
        self.connect_arrow(arrow, step);
    }

    fn add_pending_request(&mut self, request: RequestId) {
        if self.pending_requests.iter().all(|(known, _)| *known != request) {
            self.pending_requests.push((request, Vec::new()));
        }
    }

    fn add_client_arrow(&mut self, from_step: usize, to_lane: usize) -> usize {
        let (colour, style) = (SequenceColour::Hue(0), ArrowStyle::Client);
        self.diagram.steps[from_step].has_outgoing_arrow = true;
        self.diagram.arrows.push(SequenceArrow {
            from_step,
            to_lane,
            to_step: None,
            colour,
            style,
            is_critical: true,
            send_record: None,
            heading: None,
        });
        self.diagram.arrows.len() - 1
    }

    pub(super) fn on_client_record(&mut self, place: usize, record: &Record) {
        let (Some(lane), detail) = (self.lanes.node_lane(record.node), record.detail()) else { return };
        if let RecordDetail::Call { command, attempt } = detail {
            let Some(client) = self.lanes.client_lane(command.request.client) else { return };
            let step = self.push_step(client, place, StepOrdering::Global);
            if let Some(redirect) = self.reply_steps.remove(&place) {
                let arrow = self.add_client_arrow(redirect, client);
                self.connect_arrow(arrow, step);
            }
            let previous =
                self.request_arrows.keys().next_back().map(|call| self.trace.records()[*call].detail());
            let mut request = self.formatter.request_label(command.op);
            if matches!(command.op, Op::Pair { .. }) {
                request = said!(self.formatter.lang, "transaction: {request}", request);
            }
            let text = match previous {
                Some(RecordDetail::Call { command: last, .. }) if attempt > 1 && last == command => {
                    said!(self.formatter.lang, "retry")
                }
                _ if attempt > 1 => said!(self.formatter.lang, "retry: {request}", request),
                _ => request,
            };
            self.append_note(step, text, SequenceColour::Hue(0));
            self.add_pending_request(command.request);
            let arrow = self.add_client_arrow(step, lane);
            self.request_arrows.insert(place, arrow);
        } else if let RecordDetail::Decide { command, .. } = detail {
            // In Byzantine protocols, every node replies when it executes a request, and the client waits for
            // several replies.
            let step = self.find_step(lane, self.trace.event_of(place));
            let waiting = self.pending_requests.iter_mut().find(|(known, _)| *known == command.request);
            waiting.into_iter().for_each(|(_, steps)| steps.extend(step));
        } else if let RecordDetail::Return { request, outcome, .. } = detail {
            self.on_client_reply(place, lane, request, outcome);
        } else if let RecordDetail::LostAnswer { request, .. } = detail {
            let ends = self.lanes.client_lane(request.client).zip(self.reply_steps.remove(&place));
            let Some((client, from)) = ends else { return };
            let (arrow, step) = (
                self.add_client_arrow(from, client),
                self.add_loss_step(place, (client, from), VoterResponse::Cut, None, NodeSet::EMPTY),
            );
            self.connect_arrow(arrow, step);
        }
    }

    /// Finds or adds the step at which a node sends the reply that ends in the record `end`.
    pub(super) fn on_reply_sent(&mut self, place: usize, end: usize) {
        let record = &self.trace.records()[end];
        let sender = self.trace.link(self.trace.event_of(end)).map_or(record.node, |link| link.node);
        let has_client = client_of(record).and_then(|client| self.lanes.client_lane(client)).is_some();
        if let Some(lane) =
            self.lanes.node_lane(sender).filter(|_| has_client || self.formatter.layout.chosen.is_none())
        {
            let step = self.find_or_push_step(lane, place);
            self.reply_steps.insert(end, step);
        }
    }

    fn on_client_reply(&mut self, place: usize, lane: usize, request: RequestId, outcome: Outcome) {
        let (run, lang) = (self.formatter.run, self.formatter.lang);
        let waited = self.pending_requests.iter().position(|(known, _)| *known == request);
        let mut repliers = waited.map(|place| self.pending_requests.remove(place).1).unwrap_or_default();
        let (index, operations) = (run.history().operation_index(request), run.history().operations());
        let operation = index.and_then(|index| operations.get(index as usize));
        let stale_reads = || {
            let reads = Staleness::of(operations, run.computed()).into_iter();
            reads.filter(|read| read.versions > 0).map(|read| read.read).collect()
        };
        let is_stale = outcome.found().is_some()
            && index.is_some_and(|index| self.stale_reads.get_or_init(stale_reads).contains(&index));
        let is_lost = outcome.is_yes() && self.scope.lost_writes.contains(&request);
        let is_wrong = operation
            .is_some_and(|own| run.violations().iter().any(|violation| is_violating_reply(own, violation)));
        let is_failure = is_wrong || is_stale || is_lost;
        let colour = if outcome.is_yes() && !is_failure { SequenceColour::Good } else { SequenceColour::Bad };
        let text = if is_lost {
            said!(lang, "ok (later lost)")
        } else if is_stale {
            said!(lang, "got {value} (stale)", value = self.formatter.reply_label(outcome))
        } else if outcome == Outcome::Done {
            said!(lang, "ok")
        } else if outcome == Outcome::Unknown {
            said!(lang, "outcome unknown")
        } else if outcome == Outcome::Differs {
            said!(lang, "condition failed")
        } else if outcome.found().is_some() {
            said!(lang, "got {value}", value = self.formatter.reply_label(outcome))
        } else {
            self.formatter.reply_label(outcome)
        };
        let sender = self.reply_steps.remove(&place);
        let Some(client) = self.lanes.client_lane(request.client) else {
            // A proposer's own note says what was chosen.
            if self.formatter.layout.chosen.is_none() || is_wrong {
                let step = sender.unwrap_or_else(|| self.push_step(lane, place, StepOrdering::WithinLane));
                self.append_note(step, text, colour);
            }
            return;
        };
        // A reply names its request, unless that is the last one on its lane.
        let mut calls =
            self.request_arrows.iter().rev().filter(|(_, arrow)| {
                self.diagram.steps[self.diagram.arrows[**arrow].from_step].lane == client
            });
        let is_last = calls.next().is_some_and(|(call, _)| {
            matches!(self.trace.records()[*call].detail(), RecordDetail::Call { command, .. } if command.request == request)
        });
        let text = match operation.filter(|_| !is_last) {
            Some(own) => {
                format!("{}{}{text}", self.formatter.request_label(own.command.op), lang.marks().colon)
            }
            None => text,
        };
        // A recording does not say when a reply was sent.
        if outcome != Outcome::Unknown && self.trace.link(self.now.0).is_none() {
            repliers.push(self.push_step(lane, place, StepOrdering::WithinLane));
        }
        repliers.extend(sender.filter(|sender| !repliers.contains(sender)));
        // Whatever arrives after the reply is drawn after it, because the client has not waited for it.
        let step = self.push_step(client, place, StepOrdering::Global);
        self.append_note(step, text, colour);
        self.diagram.steps[step].is_failure = is_failure;
        for from in repliers {
            let arrow = self.add_client_arrow(from, client);
            self.connect_arrow(arrow, step);
        }
    }
}
