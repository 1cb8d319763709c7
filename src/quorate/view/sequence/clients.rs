//! Draws the requests of clients and the replies to them.

use super::steps::SequenceBuilder;
use super::{ArrowStyle, SequenceArrow, SequenceColour, StepOrdering};
use crate::check::guarantees::Staleness;
use crate::model::{NodeSet, Op, Outcome, RequestId, said};
use crate::rounds::VoterResponse;
use crate::sim::{Record, RecordDetail, RecordFilter, RecordKind, SimulatedRun};
use crate::verdict::{RunSummary, is_violating_reply};

/// The maximum number of records to search for a request's arrival.
const ARRIVAL_SEARCH_RECORDS_MAX: usize = 20_000;

/// Returns the writes of a finished run that were acknowledged and then lost.
pub(crate) fn lost_writes(run: &dyn SimulatedRun) -> Vec<RequestId> {
    let summary = (run.computed() >= run.end()).then(|| RunSummary::of(run));
    let lost = summary.iter().flat_map(|summary| &summary.requests).filter(|request| request.is_lost);
    lost.map(|request| request.operation.command.request).collect()
}

impl SequenceBuilder<'_> {
    /// Returns the index of the record at which the request sent in `call` arrives or is lost, or `None` if it is
    /// still in flight. Request arrivals are not recorded, but they are the only node events that do not start with
    /// a record of their cause.
    pub(super) fn find_request_arrival(&self, call: usize, last_arrivals: &mut [usize]) -> Option<usize> {
        let (own, end) = (&self.trace.records()[call], self.scope.records.end);
        let RecordDetail::Call { command, .. } = own.detail() else { return None };
        let kinds = [
            RecordKind::Because,
            RecordKind::Send,
            RecordKind::Decide,
            RecordKind::Role,
            RecordKind::Unheard,
            RecordKind::Return,
        ];
        let (earlier, mut is_answered) = (last_arrivals[own.node.index()], false);
        let records = call + 1..end.min(call + ARRIVAL_SEARCH_RECORDS_MAX);
        let found =
            self.trace.first(records, &RecordFilter::of(&kinds).at(own.node), &mut |place, record| {
                let detail = record.detail();
                if let RecordDetail::Return { request, .. } | RecordDetail::LostAnswer { request, .. } =
                    detail
                {
                    is_answered = request == command.request;
                    is_answered
                } else if let RecordDetail::LostRequest { command: lost, .. } = detail {
                    lost.request == command.request
                } else {
                    place > earlier && self.trace.records_until(self.trace.event_of(place) - 1) == place
                }
            });
        if let Some(found) =
            found.filter(|found| self.trace.records()[*found].kind != RecordKind::Unheard && !is_answered)
        {
            last_arrivals[own.node.index()] = found;
        }
        // A node that does nothing but reply leaves no record.
        if is_answered || found.is_none() && end > call + ARRIVAL_SEARCH_RECORDS_MAX {
            Some(call)
        } else {
            found
        }
    }

    /// The event in which a repeated request arrives or is lost, if the node does not answer, send or decide
    /// anything for it.
    pub(super) fn ineffective_retry_event(&self, call: &Record, arrival: usize) -> Option<u32> {
        let RecordDetail::Call { attempt: 2.., command } = call.detail() else { return None };
        let history = self.formatter.run.history();
        let returned = history
            .operation_index(command.request)
            .and_then(|index| history.operations()[index as usize].returned);
        let is_answered = returned.is_some_and(|(at, _, outcome)| {
            outcome != Outcome::Unknown && at - call.at() < self.idle_threshold
        });
        let (event, own) = (self.trace.event_of(arrival), self.trace.records()[arrival].kind);
        let has_effect = |record: &Record| !matches!(record.kind, RecordKind::Because | RecordKind::Unheard);
        let is_fruitless = own != RecordKind::Call && !self.trace.event(event).iter().any(has_effect);
        (!is_answered && is_fruitless && !self.scope.shows_every_event).then_some(event)
    }

    pub(super) fn on_request_arrival(&mut self, place: usize, call: usize) {
        let record = &self.trace.records()[call];
        let (Some(lane), RecordDetail::Call { command, .. }) =
            (self.lanes.node_lane(record.node), record.detail())
        else {
            return;
        };
        let lost = if let RecordDetail::LostRequest { cut, .. } = self.trace.records()[place].detail() {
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
            let Some(client) = self.lanes.client_lane(request.client) else { return };
            let from = self.replying_step(place, lane);
            let (arrow, step) = (
                self.add_client_arrow(from, client),
                self.add_loss_step(place, (client, from), VoterResponse::Cut, None, NodeSet::EMPTY),
            );
            self.connect_arrow(arrow, step);
        }
    }

    /// Returns the index of the diagram step in a node's `lane` at which its reply to a client starts, adding a
    /// step if necessary.
    fn replying_step(&mut self, place: usize, lane: usize) -> usize {
        let is_up = |last: &usize| self.diagram.steps[*last].mark.as_ref().is_none_or(|mark| mark.event != 0);
        let last = self.last_step_by_lane[lane].filter(is_up);
        last.unwrap_or_else(|| self.push_step(lane, place, StepOrdering::WithinLane))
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
        let Some(client) = self.lanes.client_lane(request.client) else {
            // A proposer's own note says what was chosen.
            if self.formatter.layout.chosen.is_none() || is_wrong {
                let step = self.replying_step(place, lane);
                self.append_note(step, text, colour);
            }
            return;
        };
        // A client that times out has not received a message.
        if outcome != Outcome::Unknown && repliers.is_empty() {
            repliers.push(self.replying_step(place, lane));
        }
        let step = self.push_step(
            client,
            place,
            if repliers.is_empty() { StepOrdering::Global } else { StepOrdering::WithinLane },
        );
        self.append_note(step, text, colour);
        self.diagram.steps[step].is_failure = is_failure;
        for from in repliers {
            let arrow = self.add_client_arrow(from, client);
            self.connect_arrow(arrow, step);
        }
    }
}
