//! Draws messages as arrows, and responses as marks in the voters' lanes.

use super::steps::Builder;
use super::{Arrow, ArrowStyle, Colour, Diagram, Mark, MarkKind, Note, Order};
use crate::model::rounds::Needs;
use crate::model::{NodeId, NodeSet, Tone, said};
use crate::rounds::{Answer, Message, Part, Round, RoundResult, acknowledges};
use crate::view::message_hue;
use std::collections::BTreeMap;

/// If at least this many messages in a round fail for the same reason, only the first is labelled with the reason.
const REPEATS_MIN: usize = 3;

impl<'a> Builder<'a> {
    fn round(&self, message: &Message) -> Option<&'a Round> {
        message.round.map(|round| &self.all.rounds[round])
    }

    /// Whether a message is a vote that every node sends to every other.
    fn is_vote(&self, message: &Message) -> bool {
        self.round(message).is_some_and(Round::has_broadcast_votes)
    }

    fn is_nil(&self, message: &Message) -> bool {
        self.words.spec.messages.get(usize::from(message.fact.code)).is_some_and(|word| word.tone == Tone::No)
    }

    fn hue(&self, message: &Message) -> u8 {
        let heading = message
            .round
            .and_then(|round| self.headings[round])
            .filter(|_| self.words.spec.byzantine.is_none());
        let asker = message.request.map_or(message.from, |request| self.all.messages[request].from);
        let own = || self.hues.of_asker(asker).unwrap_or_else(|| message_hue(self.words.spec, &message.fact));
        heading.map_or_else(own, |heading| self.out.headings[heading].hue)
    }

    /// For lanes that represent several nodes, draws a single arrow for all similar messages that have the same
    /// outcome.
    pub(super) fn merge_alike(&mut self) {
        let mut firsts: BTreeMap<u64, usize> = BTreeMap::new();
        for (place, message) in self.all.messages.iter().enumerate() {
            let lanes = self.lanes.of_node(message.from).zip(self.lanes.of_node(message.to));
            let Some((from, to)) = lanes.filter(|_| self.selection.messages[place]) else { continue };
            if !self.lanes.is_merged(from) && !self.lanes.is_merged(to) {
                continue;
            }
            if let Some(request) = message.request {
                self.selection.messages[place] = self.selection.messages[request];
                continue;
            }
            let reply = self.selection.replies[place].map(|reply| &self.all.messages[reply]);
            let outcome = match (message.loss(self.trace), reply) {
                (Some(loss), _) => 4 + loss as u64,
                (None, Some(reply)) if reply.part == Part::Refusal => 3,
                (None, Some(reply)) => 1 + u64::from(reply.is_counted),
                (None, None) => 9 + u64::from(self.is_nil(message)),
            };
            // Outside rounds, merge messages of the same type within each 100 ms period.
            let period = || {
                1 << 31
                    | (self.trace.records()[message.sent].at().0 / 100_000) << 8
                    | u64::from(message.fact.code)
            };
            let subject = message.round.map_or_else(period, |round| round as u64);
            let first = *firsts
                .entry(subject << 24 | (from as u64) << 16 | (to as u64) << 8 | outcome)
                .or_insert(place);
            self.alike[first].insert(message.to);
            self.selection.messages[place] = first == place && from != to;
        }
    }

    pub(super) fn on_sent(&mut self, place: usize, id: usize) {
        let message = self.all.messages[id];
        let Some((from, to)) = self.lanes.of_node(message.from).zip(self.lanes.of_node(message.to)) else {
            return;
        };
        let (round, hue) = (self.round(&message), self.hue(&message));
        if from == to {
            if message.part == Part::Request && self.selection.replies[id].is_some() && round.is_some() {
                let step = self.step(from, place);
                (self.arrivals[id], self.out.steps[step].own_vote) = (Some(step), self.answer(id));
            }
            return;
        }
        // A reply starts at the voter's response mark, unless the voter did something else while writing to disk.
        let asked = message
            .request
            .and_then(|request| self.arrivals[request])
            .filter(|step| self.last[from] == Some(*step));
        let mut step = asked.unwrap_or_else(|| self.step(from, place));
        let is_unasked = message.part != Part::Request && message.request.is_none() && !message.is_counted;
        let is_first_vote = message.is_counted && round.is_some_and(|round| message.sent < round.start);
        let colour = if message.part == Part::Refusal || self.is_nil(&message) {
            Colour::Bad
        } else {
            Colour::Hue(hue)
        };
        if round.is_none() || is_unasked || is_first_vote {
            if self.out.steps[step].label.is_some() {
                step = self.push(from, place, Order::Lane);
            }
            self.out.steps[step].label = Some((Note { text: self.texts.label(&message), colour }, to));
        }
        let event = self.trace.event_of(place);
        if is_first_vote {
            let note = Note { text: String::new(), colour };
            self.out.steps[step].own_vote = Some(Mark { kind: MarkKind::Counted, note, event });
        } else if let Some(text) =
            round.filter(|_| self.is_vote(&message)).and_then(|round| self.texts.vote(round, &message))
        {
            self.out.steps[step].own_vote.get_or_insert(Mark {
                kind: MarkKind::Plain,
                note: Note { text, colour },
                event,
            });
        }
        let is_tallied = round.is_some_and(|round| round.tally().is_some());
        let style = match message.part {
            _ if message.loss(self.trace).is_some() => ArrowStyle::Faint,
            Part::Refusal => ArrowStyle::Refusal,
            Part::Request if !self.is_vote(&message) => ArrowStyle::Request,
            Part::Grant | Part::Request if is_tallied && !message.is_counted && message.end.is_some() => {
                ArrowStyle::Faint
            }
            Part::Grant | Part::Request | Part::Copy => ArrowStyle::Reply,
        };
        let heading = message.round.and_then(|round| self.headings[round]);
        self.out.steps[step].sends = true;
        self.arrows[id] = Some(self.out.arrows.len());
        self.out.arrows.push(Arrow {
            from: step,
            lane: to,
            to: None,
            colour,
            style,
            sent: Some(place),
            heading,
        });
        self.involve(&message, from, step);
    }

    /// Extends the box of a message's round to include `lane`, and also `step` unless the round has already ended.
    fn involve(&mut self, message: &Message, lane: usize, step: usize) {
        let Some((round, heading)) =
            self.round(message).zip(message.round.and_then(|round| self.headings[round]))
        else {
            return;
        };
        let heading = &mut self.out.headings[heading];
        heading.lanes = (heading.lanes.0.min(lane), heading.lanes.1.max(lane));
        let is_in_time =
            round.tally().and_then(|tally| tally.end).is_none_or(|end| self.out.steps[step].record <= end);
        if is_in_time {
            heading.steps.1 = heading.steps.1.max(step);
        }
    }

    pub(super) fn connect(&mut self, arrow: usize, step: usize) {
        self.out.arrows[arrow].to = Some(step);
        self.out.steps[step].inbound.push(arrow);
    }

    pub(super) fn on_end(&mut self, place: usize, id: usize) {
        let message = self.all.messages[id];
        let Some(arrow) = self.arrows[id] else {
            self.own_event = self.arrivals[id].map(|step| (self.trace.event_of(place), step));
            return;
        };
        let (lane, sender) = (self.out.arrows[arrow].lane, self.out.arrows[arrow].from);
        let step = if let Some(loss) = message.loss(self.trace) {
            let shares = message.round.filter(|_| self.is_vote(&message));
            self.stop(place, (lane, sender), Answer::of_loss(loss), shares, self.alike[id])
        } else if self.is_vote(&message) && !self.scope.is_exact {
            // All votes that contribute to a node's result end at one mark, so that a phase takes only one column.
            let tally = self
                .round(&message)
                .and_then(|round| round.tallies.iter().find(|tally| tally.node == message.to));
            let is_decided = |result| matches!(result, RoundResult::Won | RoundResult::Refused);
            match tally
                .filter(|tally| is_decided(tally.result))
                .and_then(|tally| tally.end)
                .filter(|end| *end > place)
            {
                Some(end) => return self.waiting.entry(end).or_default().push(arrow),
                None => self.push(lane, place, Order::Free),
            }
        } else {
            let step = self.push(lane, place, Order::Lane);
            self.arrivals[id] = Some(step);
            if message.part == Part::Request && !self.is_vote(&message) {
                self.out.steps[step].mark = self.answer(id);
            }
            step
        };
        self.connect(arrow, step);
        self.involve(&message, lane, step);
    }

    /// Returns the step at which a lost message's arrow ends. Votes in one round that are lost for the same reason
    /// share a step.
    pub(super) fn stop(
        &mut self,
        place: usize,
        (lane, sender): (usize, usize),
        answer: Answer,
        round: Option<usize>,
        alike: NodeSet,
    ) -> usize {
        let (lang, is_from_before) = (self.words.lang, self.out.steps[sender].lane < lane);
        let (kind, text) = match answer {
            Answer::Down => (MarkKind::Down, String::new()),
            Answer::Cut => (MarkKind::Stopped(is_from_before), said!(lang, "link cut")),
            Answer::Lost
            | Answer::Yes
            | Answer::Late
            | Answer::No
            | Answer::Waiting
            | Answer::DiskStalled => (MarkKind::Stopped(is_from_before), said!(lang, "lost")),
        };
        let side = u64::from(is_from_before && answer != Answer::Down);
        let key = round.map(|round| (round as u64) << 16 | (lane as u64) << 8 | (answer as u64) << 1 | side);
        if let Some(step) = key.and_then(|key| self.shared.get(&key)).filter(|step| **step > sender) {
            return *step;
        }
        let step = self.push(lane, place, if answer == Answer::Down { Order::Lane } else { Order::Free });
        let note = Note { text: self.texts.counted(text, alike), colour: Colour::Bad };
        (self.out.steps[step].mark, self.out.steps[step].event) = (Some(Mark { kind, note, event: 0 }), 0);
        self.shared.extend(key.map(|key| (key, step)));
        step
    }

    /// Returns whether a protocol rule that fired in `event` rejects the round's request.
    fn is_refused(&self, round: &Round, event: u32) -> bool {
        let mut rules = self.trace.event(event).iter().filter_map(|record| record.rule());
        let refusals = round.kind.map_or(&[][..], |kind| kind.refusals);
        rules.any(|rule| refusals.contains(&self.words.spec.rules[usize::from(rule.code)].name))
    }

    /// Returns the symbol (such as a vote or a refusal) to draw in the receiver's lane for the request with message
    /// index `id`. The protocol rule's note is added later.
    fn answer(&self, id: usize) -> Option<Mark> {
        let (request, run) = (&self.all.messages[id], self.words.run);
        let (round, event) = (self.round(request), self.trace.event_of(request.end?));
        let has_note = self.texts.has_note(event);
        let reply =
            self.selection.replies[id].map(|reply| &self.all.messages[reply]).filter(|_| round.is_some());
        let is_declared = round
            .and_then(|round| round.kind)
            .is_some_and(|kind| kind.needs != Needs::Nothing || kind.log.is_some());
        let (kind, text) = match reply.zip(round) {
            Some((reply, _)) if reply.part == Part::Refusal => {
                // The mark already shows a cross.
                let label = || self.texts.label(reply).trim_end_matches(" ✗").to_owned();
                (MarkKind::Refusal, if has_note { String::new() } else { label() })
            }
            Some((reply, round)) if is_declared => {
                let kind = if reply.is_counted { MarkKind::Counted } else { MarkKind::Uncounted };
                let is_partial = !reply.is_counted && !acknowledges(reply, round, run);
                (kind, if is_partial { self.texts.acknowledged(round, reply) } else { String::new() })
            }
            Some((reply, _)) => {
                (MarkKind::Plain, if has_note { String::new() } else { self.texts.label(reply) })
            }
            None if round.is_some_and(|round| self.is_refused(round, event)) => {
                (MarkKind::Refusal, String::new())
            }
            None => (
                MarkKind::Plain,
                round.and_then(|round| self.texts.difference(round, request)).unwrap_or_default(),
            ),
        };
        let colour = if kind == MarkKind::Refusal { Colour::Bad } else { Colour::Hue(self.hue(request)) };
        let note = Note { text: self.texts.counted(text, self.alike[id]), colour };
        Some(Mark { kind, note, event })
    }

    /// Draws the result of a node's tally. In an all-to-all round, that is a mark on its lane.
    pub(super) fn on_result(&mut self, place: usize, round: usize, node: NodeId, result: RoundResult) {
        let (own, arrows) = (&self.all.rounds[round], self.waiting.remove(&place).unwrap_or_default());
        let (Some(lane), Some(heading)) = (self.lanes.of_node(node), self.headings[round]) else { return };
        let is_voted = own.has_broadcast_votes();
        let key = 1 << 63 | (round as u64) << 16 | (lane as u64) << 8 | result as u64;
        let is_after = |step: &&usize| arrows.iter().all(|arrow| self.out.arrows[*arrow].from < **step);
        let event = self.trace.event_of(place);
        let step = match self.shared.get(&key).filter(is_after) {
            Some(step) => *step,
            None if is_voted => {
                let known = self
                    .step_of(lane, event)
                    .filter(|step| self.out.steps[*step].mark.is_none() && !self.out.steps[*step].sends);
                let step = known
                    .filter(|_| self.scope.is_exact)
                    .unwrap_or_else(|| self.push(lane, place, Order::Lane));
                let is_won = result == RoundResult::Won;
                let alike = own.tallies.iter().filter(|tally| tally.result == result).map(|tally| tally.node);
                let alike = alike.collect::<NodeSet>().and(self.lanes.all[lane].nodes);
                let text = self
                    .texts
                    .counted(if is_won { String::new() } else { said!(self.words.lang, "nil") }, alike);
                let (kind, colour) = if is_won {
                    (MarkKind::Counted, Colour::Hue(self.out.headings[heading].hue))
                } else {
                    (MarkKind::Refusal, Colour::Bad)
                };
                self.out.steps[step].mark = Some(Mark { kind, note: Note { text, colour }, event });
                self.shared.insert(key, step);
                step
            }
            None => self.step(lane, place),
        };
        arrows.into_iter().for_each(|arrow| self.connect(arrow, step));
        if own.tally().is_some_and(|tally| tally.node == node) {
            self.out.headings[heading].steps.1 = step;
        }
    }
}

impl Diagram {
    /// If many messages in a round fail for the same reason, shows the reason only on the first mark.
    pub(super) fn omit_repeated_reasons(&mut self) {
        let mut failures: Vec<(usize, &str, usize)> = Vec::new();
        for (place, step) in
            self.steps.iter().enumerate().filter(|(_, step)| self.lanes[step.lane].nodes.len() == 1)
        {
            let mark = step
                .mark
                .as_ref()
                .filter(|mark| matches!(mark.kind, MarkKind::Refusal | MarkKind::Stopped(_)));
            let heading = step.inbound.first().and_then(|arrow| self.arrows[*arrow].heading);
            failures
                .extend(heading.zip(mark).map(|(heading, mark)| (heading, mark.note.text.as_str(), place)));
        }
        failures.sort_unstable();
        let alike = failures.chunk_by(|one, other| (one.0, one.1) == (other.0, other.1));
        let repeats = alike.filter(|alike| alike.len() >= REPEATS_MIN).flat_map(|alike| &alike[1..]);
        for place in repeats.map(|(.., place)| *place).collect::<Vec<_>>() {
            self.steps[place].mark.iter_mut().for_each(|mark| mark.note.text.clear());
        }
    }
}
