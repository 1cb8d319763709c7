//! Draws messages as arrows, and responses as marks in the voters' lanes.

use super::steps::SequenceBuilder;
use super::{
    ArrowStyle, ColouredText, Diagram, LaneMark, MarkKind, SequenceArrow, SequenceColour, StepOrdering,
};
use crate::model::rounds::RequiredReplies;
use crate::model::{CompactSort, NodeId, NodeSet, said};
use crate::rounds::{MessageRole, Round, RoundMessage, RoundResult, VoterResponse, acknowledges};
use crate::sim::RecordKind;
use crate::view::message_hue;
use std::collections::BTreeMap;

/// If at least this many messages in a round fail for the same reason, only the first is labelled with the reason.
const REPEATED_REASONS_MIN: usize = 3;

impl<'a> SequenceBuilder<'a> {
    fn message_round(&self, message: &RoundMessage) -> Option<&'a Round> {
        message.round.map(|round| &self.rounds.rounds[round])
    }

    /// Whether a message is a vote that every node sends to every other.
    fn is_broadcast_vote(&self, message: &RoundMessage) -> bool {
        self.message_round(message).is_some_and(Round::has_broadcast_votes)
    }

    fn arrow_hue(&self, message: &RoundMessage) -> u8 {
        let heading = message
            .round
            .and_then(|round| self.heading_index_by_round[round])
            .filter(|_| self.formatter.spec.byzantine.is_none());
        let requester = message.request.map_or(message.from, |request| self.rounds.messages[request].from);
        let own = || {
            self.hues
                .requester_hue(requester)
                .unwrap_or_else(|| message_hue(self.formatter.spec, &message.contents))
        };
        heading.map_or_else(own, |heading| self.diagram.headings[heading].hue)
    }

    /// For lanes that represent several nodes, draws a single arrow for all similar messages that have the same
    /// outcome.
    pub(super) fn merge_similar_messages(&mut self) {
        let mut firsts: BTreeMap<u64, usize> = BTreeMap::new();
        for (place, message) in self.rounds.messages.iter().enumerate() {
            let lanes = self.lanes.node_lane(message.from).zip(self.lanes.node_lane(message.to));
            let Some((from, to)) = lanes.filter(|_| self.selection.is_message_drawn[place]) else { continue };
            if !self.lanes.has_multiple_nodes(from) && !self.lanes.has_multiple_nodes(to) {
                continue;
            }
            if let Some(request) = message.request {
                self.selection.is_message_drawn[place] = self.selection.is_message_drawn[request];
                continue;
            }
            let reply = self.selection.replies[place].map(|reply| &self.rounds.messages[reply]);
            let outcome = match (message.loss_reason(self.trace), reply) {
                (Some(loss), _) => 4 + loss as u64,
                (None, Some(reply)) if reply.role == MessageRole::Refusal => 3,
                (None, Some(reply)) => 1 + u64::from(reply.is_counted),
                (None, None) => 9 + u64::from(message.says_no(self.formatter.spec)),
            };
            // Outside rounds, merge messages of the same type within each 100 ms period.
            let period = || {
                1 << 31
                    | (self.trace.records()[message.send_record].at().0 / 100_000) << 8
                    | u64::from(message.contents.code)
            };
            let subject = message.round.map_or_else(period, |round| round as u64);
            let first = *firsts
                .entry(subject << 24 | (from as u64) << 16 | (to as u64) << 8 | outcome)
                .or_insert(place);
            self.merged_receivers[first].insert(message.to);
            for (drawn, own) in [(first, place)]
                .into_iter()
                .chain(self.selection.replies[first].zip(self.selection.replies[place]))
            {
                self.is_critical[drawn] |= self.is_critical[own];
            }
            self.selection.is_message_drawn[place] = first == place && from != to;
        }
    }

    pub(super) fn on_sent(&mut self, place: usize, id: usize) {
        let message = self.rounds.messages[id];
        let Some((from, to)) = self.lanes.node_lane(message.from).zip(self.lanes.node_lane(message.to))
        else {
            return;
        };
        let (round, hue) = (self.message_round(&message), self.arrow_hue(&message));
        if from == to {
            if message.role == MessageRole::Request && self.selection.replies[id].is_some() && round.is_some()
            {
                let step = self.find_or_push_step(from, place);
                (self.arrival_steps[id], self.diagram.steps[step].own_vote) =
                    (Some(step), self.response_mark(id));
            }
            return;
        }
        // A reply starts at the voter's response mark, unless the voter did something else while writing to disk.
        let asked = message
            .request
            .and_then(|request| self.arrival_steps[request])
            .filter(|step| self.last_step_by_lane[from] == Some(*step));
        let mut step = asked.unwrap_or_else(|| self.find_or_push_step(from, place));
        let is_unsolicited =
            message.role != MessageRole::Request && message.request.is_none() && !message.is_counted;
        let is_first_vote =
            message.is_counted && round.is_some_and(|round| message.send_record < round.start_record);
        let colour = if message.role == MessageRole::Refusal || message.says_no(self.formatter.spec) {
            SequenceColour::Bad
        } else {
            SequenceColour::Hue(hue)
        };
        if round.is_none() || is_unsolicited || is_first_vote {
            let text = self.texts.message_label(&message);
            if self.diagram.steps[step].label.as_ref().is_some_and(|(label, _)| label.text != text) {
                step = self.push_step(from, place, StepOrdering::WithinLane);
            }
            self.diagram.steps[step].label.get_or_insert((ColouredText { text, colour }, to));
        }
        let event = self.trace.event_of(place);
        if is_first_vote {
            let text = self.diagram.steps[step].note.take().map(|note| note.text).unwrap_or_default();
            let note = ColouredText { text, colour };
            self.diagram.steps[step].own_vote = Some(LaneMark { kind: MarkKind::CountedVote, note, event });
        } else if let Some(round) = round.filter(|_| self.is_broadcast_vote(&message))
            // Without a tally, the sender's note says what it sends. On its lane, it keeps the senders side by side.
            && let Some(text) = self.texts.vote_label(round, &message).or_else(|| {
                let own = &mut self.diagram.steps[step];
                let is_restart = matches!(self.trace.records()[own.record].kind, RecordKind::Boot | RecordKind::Resume);
 own.note.take_if(|_| round.tallies.is_empty() && own.own_vote.is_none() && !is_restart).map(|note| note.text)
            })
        {
            self.diagram.steps[step].own_vote.get_or_insert(LaneMark {
                kind: MarkKind::OtherResponse,
                note: ColouredText { text, colour },
                event,
            });
        }
        let is_tallied = round.is_some_and(|round| round.tally().is_some());
        let style = match message.role {
            _ if message.loss_reason(self.trace).is_some() => ArrowStyle::Faint,
            MessageRole::Request if !self.is_broadcast_vote(&message) => ArrowStyle::Request,
            MessageRole::Grant | MessageRole::Request
                if is_tallied && !message.is_counted && message.end_record.is_some() =>
            {
                ArrowStyle::Faint
            }
            MessageRole::Grant | MessageRole::Refusal | MessageRole::Request | MessageRole::Copy => {
                ArrowStyle::Reply
            }
        };
        let heading = message.round.and_then(|round| self.heading_index_by_round[round]);
        self.diagram.steps[step].has_outgoing_arrow = true;
        self.arrow_index_by_message[id] = Some(self.diagram.arrows.len());
        self.diagram.arrows.push(SequenceArrow {
            from_step: step,
            to_lane: to,
            to_step: None,
            colour,
            style,
            is_critical: self.is_critical[id],
            send_record: Some(place),
            heading,
        });
        self.extend_round_box(&message, from, step);
    }

    /// Extends the box of a message's round to include `lane`, and also `step` unless the round has already ended.
    fn extend_round_box(&mut self, message: &RoundMessage, lane: usize, step: usize) {
        let Some((round, heading)) = self
            .message_round(message)
            .zip(message.round.and_then(|round| self.heading_index_by_round[round]))
        else {
            return;
        };
        let heading = &mut self.diagram.headings[heading];
        heading.lane_range = (heading.lane_range.0.min(lane), heading.lane_range.1.max(lane));
        let is_in_time = round
            .tally()
            .and_then(|tally| tally.end_record)
            .is_none_or(|end| self.diagram.steps[step].record <= end);
        if is_in_time {
            heading.step_range.1 = heading.step_range.1.max(step);
        }
    }

    pub(super) fn connect_arrow(&mut self, arrow: usize, step: usize) {
        self.diagram.arrows[arrow].to_step = Some(step);
        self.diagram.steps[step].incoming_arrows.push(arrow);
    }

    pub(super) fn on_arrival_or_loss(&mut self, place: usize, id: usize) {
        let message = self.rounds.messages[id];
        let Some(arrow) = self.arrow_index_by_message[id] else {
            self.self_request_event = self.arrival_steps[id].map(|step| (self.trace.event_of(place), step));
            return;
        };
        let (lane, sender) = (self.diagram.arrows[arrow].to_lane, self.diagram.arrows[arrow].from_step);
        let step = if let Some(loss) = message.loss_reason(self.trace) {
            let shares = message.round.filter(|_| self.is_broadcast_vote(&message));
            self.add_loss_step(
                place,
                (lane, sender),
                VoterResponse::from_loss(loss),
                shares,
                self.merged_receivers[id],
            )
        } else {
            let step = self.push_step(lane, place, StepOrdering::WithinLane);
            self.arrival_steps[id] = Some(step);
            if message.role == MessageRole::Request && !self.is_broadcast_vote(&message) {
                self.diagram.steps[step].mark = self.response_mark(id);
            }
            step
        };
        self.connect_arrow(arrow, step);
        self.extend_round_box(&message, lane, step);
    }

    /// Returns the step at which a lost message's arrow ends. Votes in one round that are lost for the same reason
    /// share a step.
    pub(super) fn add_loss_step(
        &mut self,
        place: usize,
        (lane, sender): (usize, usize),
        answer: VoterResponse,
        round: Option<usize>,
        similar: NodeSet,
    ) -> usize {
        let (lang, is_from_before) = (self.formatter.lang, self.diagram.steps[sender].lane < lane);
        let (kind, text) = match answer {
            VoterResponse::Down => (MarkKind::ReceiverDown, String::new()),
            VoterResponse::Cut => (MarkKind::MessageLost(is_from_before), said!(lang, "link cut")),
            VoterResponse::Lost
            | VoterResponse::Yes
            | VoterResponse::Late
            | VoterResponse::No
            | VoterResponse::Waiting
            | VoterResponse::DiskStalled => (MarkKind::MessageLost(is_from_before), said!(lang, "lost")),
        };
        let side = u64::from(is_from_before && answer != VoterResponse::Down);
        let key = round.map(|round| (round as u64) << 16 | (lane as u64) << 8 | (answer as u64) << 1 | side);
        let is_shareable = |step: &&usize| {
            **step > sender && (answer != VoterResponse::Down || self.last_step_by_lane[lane] == Some(**step))
        };
        if let Some(step) = key.and_then(|key| self.shared_steps.get(&key)).filter(is_shareable) {
            return *step;
        }
        let step = self.push_step(
            lane,
            place,
            if answer == VoterResponse::Down {
                StepOrdering::WithinLane
            } else {
                StepOrdering::Unconstrained
            },
        );
        let note =
            ColouredText { text: self.texts.with_node_count(text, similar), colour: SequenceColour::Bad };
        (self.diagram.steps[step].mark, self.diagram.steps[step].event) =
            (Some(LaneMark { kind, note, event: 0 }), 0);
        self.shared_steps.extend(key.map(|key| (key, step)));
        step
    }

    /// Returns whether a protocol rule that fired in `event` rejects the round's request.
    fn is_refused(&self, round: &Round, event: u32) -> bool {
        let mut rules = self.trace.event(event).iter().filter_map(|record| record.rule());
        let refusals = round.kind.map_or(&[][..], |kind| kind.rejections);
        rules.any(|rule| refusals.contains(&self.formatter.spec.rules[usize::from(rule.code)].name))
    }

    /// Returns the symbol (such as a vote or a refusal) to draw in the receiver's lane for the request with message
    /// index `id`. The protocol rule's note is added later.
    fn response_mark(&self, id: usize) -> Option<LaneMark> {
        let (request, run) = (&self.rounds.messages[id], self.formatter.run);
        let (round, event) = (self.message_round(request), self.trace.event_of(request.end_record?));
        let has_note = super::words::has_note(run, event);
        let reply =
            self.selection.replies[id].map(|reply| &self.rounds.messages[reply]).filter(|_| round.is_some());
        let is_declared = round
            .and_then(|round| round.kind)
            .is_some_and(|kind| kind.required_replies != RequiredReplies::Nothing || kind.log_args.is_some());
        let (kind, text) = match reply.zip(round) {
            Some((reply, _)) if reply.role == MessageRole::Refusal => {
                // The mark already shows a cross.
                let label = || self.texts.message_label(reply).trim_end_matches(" ✗").to_owned();
                (MarkKind::Refusal, if has_note { String::new() } else { label() })
            }
            // Nobody counts the replies to asynchronous replication.
            Some((reply, round)) if is_declared && round.tallies.is_empty() && round.log_index.is_some() => (
                MarkKind::OtherResponse,
                if has_note { String::new() } else { self.texts.ack_label(round, reply) },
            ),
            Some((reply, round)) if is_declared => {
                let kind = if reply.is_counted { MarkKind::CountedVote } else { MarkKind::UncountedVote };
                let is_partial = !reply.is_counted && !acknowledges(reply, round, run);
                (kind, if is_partial { self.texts.ack_label(round, reply) } else { String::new() })
            }
            Some((reply, _)) => (
                MarkKind::OtherResponse,
                if has_note { String::new() } else { self.texts.message_label(reply) },
            ),
            None if round.is_some_and(|round| self.is_refused(round, event)) => {
                (MarkKind::Refusal, String::new())
            }
            None => (
                MarkKind::OtherResponse,
                round
                    .and_then(|round| self.texts.differing_request_label(round, request))
                    .unwrap_or_default(),
            ),
        };
        let is_outdated = reply.zip(round).is_some_and(|(reply, round)| self.texts.is_outdated(round, reply));
        let colour = if kind == MarkKind::Refusal || is_outdated {
            SequenceColour::Bad
        } else {
            SequenceColour::Hue(self.arrow_hue(request))
        };
        let note = ColouredText { text: self.texts.with_node_count(text, self.merged_receivers[id]), colour };
        Some(LaneMark { kind, note, event })
    }

    /// Draws the result of a node's tally. In an all-to-all round, that is a mark on its lane.
    pub(super) fn on_tally_result(&mut self, place: usize, round: usize, node: NodeId, result: RoundResult) {
        let own = &self.rounds.rounds[round];
        let (Some(lane), Some(heading)) = (self.lanes.node_lane(node), self.heading_index_by_round[round])
        else {
            return;
        };
        let is_voted = own.has_broadcast_votes();
        let key = 1 << 63 | (round as u64) << 16 | (lane as u64) << 8 | result as u64;
        let event = self.trace.event_of(place);
        let step = match self.shared_steps.get(&key) {
            Some(step) => *step,
            None if is_voted => {
                let known = self.find_step(lane, event).filter(|step| {
                    self.diagram.steps[*step].mark.is_none() && !self.diagram.steps[*step].has_outgoing_arrow
                });
                let step = known.unwrap_or_else(|| self.push_step(lane, place, StepOrdering::WithinLane));
                let is_won = result == RoundResult::Won;
                let similar =
                    own.tallies.iter().filter(|tally| tally.result == result).map(|tally| tally.node);
                let similar = similar.collect::<NodeSet>().and(self.lanes.all[lane].nodes);
                let text = self.texts.with_node_count(
                    if is_won { String::new() } else { said!(self.formatter.lang, "nil") },
                    similar,
                );
                let (kind, colour) = if is_won {
                    (MarkKind::CountedVote, SequenceColour::Hue(self.diagram.headings[heading].hue))
                } else {
                    (MarkKind::Refusal, SequenceColour::Bad)
                };
                self.diagram.steps[step].mark =
                    Some(LaneMark { kind, note: ColouredText { text, colour }, event });
                self.shared_steps.insert(key, step);
                step
            }
            None => self.find_or_push_step(lane, place),
        };
        if own.tally().is_some_and(|tally| tally.node == node) {
            self.diagram.headings[heading].step_range.1 = step;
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
                .filter(|mark| matches!(mark.kind, MarkKind::Refusal | MarkKind::MessageLost(_)));
            let heading = step.incoming_arrows.first().and_then(|arrow| self.arrows[*arrow].heading);
            failures
                .extend(heading.zip(mark).map(|(heading, mark)| (heading, mark.note.text.as_str(), place)));
        }
        failures.compact_sort();
        let similar = failures.chunk_by(|one, other| (one.0, one.1) == (other.0, other.1));
        let repeats =
            similar.filter(|similar| similar.len() >= REPEATED_REASONS_MIN).flat_map(|similar| &similar[1..]);
        for place in repeats.map(|(.., place)| *place).collect::<Vec<_>>() {
            self.steps[place].mark.iter_mut().for_each(|mark| mark.note.text.clear());
        }
    }
}
