//! Draws the requests of clients and the replies to them.

use super::steps::Builder;
use super::{Arrow, ArrowStyle, Colour, Order};
use crate::model::{NodeSet, Outcome, RequestId, said};
use crate::rounds::Answer;
use crate::sim::{Detail, Kind, Record, Sieve};
use crate::verdict::is_wrong_answer;

/// The maximum number of records to search for a request's arrival.
const RECORDS_MAX: usize = 20_000;

impl Builder<'_> {
    /// Returns the index of the record at which the request sent in `call` arrives or is lost, or `None` if it is
    /// still in flight. Request arrivals are not recorded, but they are the only node events that do not start with
    /// a record of their cause.
    pub(super) fn arrival_of(&self, call: usize, last_asked: &mut [usize]) -> Option<usize> {
        let (own, end) = (&self.trace.records()[call], self.scope.records.end);
        let Detail::Call { command, .. } = own.detail() else { return None };
        let kinds = [Kind::Because, Kind::Send, Kind::Decide, Kind::Role, Kind::Unheard, Kind::Return];
        let (earlier, mut is_answered) = (last_asked[own.node.index()], false);
        let records = call + 1..end.min(call + RECORDS_MAX);
        let found = self.trace.first(records, &Sieve::of(&kinds).at(own.node), &mut |place, record| {
            let detail = record.detail();
            if let Detail::Return { request, .. } | Detail::LostAnswer { request, .. } = detail {
                is_answered = request == command.request;
                is_answered
            } else if let Detail::LostRequest { command: lost, .. } = detail {
                lost.request == command.request
            } else {
                place > earlier && self.trace.records_until(self.trace.event_of(place) - 1) == place
            }
        });
        if let Some(found) =
            found.filter(|found| self.trace.records()[*found].kind != Kind::Unheard && !is_answered)
        {
            last_asked[own.node.index()] = found;
        }
        // A node that does nothing but reply leaves no record.
        if is_answered || found.is_none() && end > call + RECORDS_MAX { Some(call) } else { found }
    }

    /// The event in which a repeated request arrives or is lost, if the node neither sends nor decides anything for it.
    pub(super) fn fruitless_retry(&self, call: &Record, arrival: usize) -> Option<u32> {
        let is_retry = matches!(call.detail(), Detail::Call { attempt: 2.., .. });
        let (event, own) = (self.trace.event_of(arrival), self.trace.records()[arrival].kind);
        let has_effect = |record: &Record| !matches!(record.kind, Kind::Because | Kind::Unheard);
        let is_fruitless = own != Kind::Call && !self.trace.event(event).iter().any(has_effect);
        (is_retry && is_fruitless && !self.scope.is_exact).then_some(event)
    }

    pub(super) fn on_asked(&mut self, place: usize, call: usize) {
        let record = &self.trace.records()[call];
        let (Some(lane), Detail::Call { command, .. }) = (self.lanes.of_node(record.node), record.detail())
        else {
            return;
        };
        let lost = if let Detail::LostRequest { cut, .. } = self.trace.records()[place].detail() {
            Some(cut)
        } else {
            None
        };
        let Some(arrow) = self.calls.get(&call).copied() else {
            if lost.is_none() && self.lanes.askers.contains(record.node) {
                let step = self.push(lane, place, Order::All);
                let hue = self.hues.of_asker(record.node).unwrap_or(0);
                self.note(step, self.texts.wish(command.op), Colour::Hue(hue));
                self.add_pending(command.request);
            }
            return;
        };
        let step = match lost {
            Some(is_cut) => {
                let answer = if is_cut { Answer::Cut } else { Answer::Down };
                self.stop(place, (lane, self.out.arrows[arrow].from), answer, None, NodeSet::EMPTY)
            }
            None => self.push(lane, place, Order::Lane),
        };
        self.connect(arrow, step);
    }

    fn add_pending(&mut self, request: RequestId) {
        if self.pending.iter().all(|(known, _)| *known != request) {
            self.pending.push((request, Vec::new()));
        }
    }

    fn client_arrow(&mut self, from: usize, lane: usize) -> usize {
        let (colour, style) = (Colour::Hue(0), ArrowStyle::Client);
        self.out.steps[from].sends = true;
        self.out.arrows.push(Arrow { from, lane, to: None, colour, style, sent: None, heading: None });
        self.out.arrows.len() - 1
    }

    pub(super) fn on_client_record(&mut self, place: usize, record: &Record) {
        let (Some(lane), detail) = (self.lanes.of_node(record.node), record.detail()) else { return };
        if let Detail::Call { command, attempt } = detail {
            let Some(client) = self.lanes.of_client(command.request.client) else { return };
            let step = self.push(client, place, Order::All);
            let text =
                if attempt > 1 { said!(self.words.lang, "retry") } else { self.words.request(command.op) };
            let is_known = self.pending.iter().any(|(known, _)| *known == command.request);
            self.note(step, if is_known { text } else { self.words.request(command.op) }, Colour::Hue(0));
            self.add_pending(command.request);
            let arrow = self.client_arrow(step, lane);
            self.calls.insert(place, arrow);
        } else if let Detail::Decide { command, .. } = detail {
            // In Byzantine protocols, every node replies when it executes a request, and the client waits for
            // several replies.
            let step = self.step_of(lane, self.trace.event_of(place));
            let waiting = self.pending.iter_mut().find(|(known, _)| *known == command.request);
            waiting.into_iter().for_each(|(_, steps)| steps.extend(step));
        } else if let Detail::Return { request, outcome, .. } = detail {
            self.on_return(place, lane, request, outcome);
        } else if let Detail::LostAnswer { request, .. } = detail {
            let Some(client) = self.lanes.of_client(request.client) else { return };
            let from = self.replying_step(place, lane);
            let (arrow, step) = (
                self.client_arrow(from, client),
                self.stop(place, (client, from), Answer::Cut, None, NodeSet::EMPTY),
            );
            self.connect(arrow, step);
        }
    }

    /// Returns the index of the diagram step in a node's `lane` at which its reply to a client starts, adding a
    /// step if necessary.
    fn replying_step(&mut self, place: usize, lane: usize) -> usize {
        let is_up = |last: &usize| self.out.steps[*last].mark.as_ref().is_none_or(|mark| mark.event != 0);
        let last = self.last[lane].filter(is_up);
        last.unwrap_or_else(|| self.push(lane, place, Order::Lane))
    }

    fn on_return(&mut self, place: usize, lane: usize, request: RequestId, outcome: Outcome) {
        let (run, lang) = (self.words.run, self.words.lang);
        let waited = self.pending.iter().position(|(known, _)| *known == request);
        let mut repliers = waited.map(|place| self.pending.remove(place).1).unwrap_or_default();
        let operation =
            run.history().place(request).and_then(|place| run.history().operations().get(place as usize));
        let is_wrong = operation
            .is_some_and(|own| run.violations().iter().any(|violation| is_wrong_answer(own, violation)));
        let colour = if outcome.is_yes() && !is_wrong { Colour::Good } else { Colour::Bad };
        let text = if outcome == Outcome::Done {
            said!(lang, "ok")
        } else if outcome == Outcome::Unknown {
            said!(lang, "outcome unknown")
        } else if outcome == Outcome::Differs {
            said!(lang, "condition failed")
        } else if outcome.found().is_some() {
            said!(lang, "got {value}", value = self.words.answer(outcome))
        } else {
            self.words.answer(outcome)
        };
        let Some(client) = self.lanes.of_client(request.client) else {
            // A proposer's own note says what was chosen.
            if self.words.layout.chosen.is_none() || is_wrong {
                let step = self.replying_step(place, lane);
                self.note(step, text, colour);
            }
            return;
        };
        // A client that times out has not received a message.
        if outcome != Outcome::Unknown && repliers.is_empty() {
            repliers.push(self.replying_step(place, lane));
        }
        let step = self.push(client, place, if repliers.is_empty() { Order::All } else { Order::Lane });
        self.note(step, text, colour);
        for from in repliers {
            let arrow = self.client_arrow(from, client);
            self.connect(arrow, step);
        }
    }
}
