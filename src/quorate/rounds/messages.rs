//! Finds the round of each message, and the request of each reply.
//!
//! Most replies are sent in the event in which their request arrives. The trace does not say which step a disk write
//! belongs to, so a reply that waited for one is matched with the unanswered request whose facts fit best.

use super::declarations::{NamedArgs, keys_match};
use super::reader::{RECENT_ROUNDS_MAX, RoundReader, push_bounded};
use super::{MessageRole, RoundMessage, RoundResult};
use crate::model::rounds::{RequiredReplies, RoundKind};
use crate::model::{Fact, MessageTone, NodeId, NodeSet, Span};
use crate::sim::{Record, RecordKind};

/// The maximum number of unanswered requests per node that are kept for matching replies.
const UNANSWERED_MAX: usize = 256;
/// The longest time between two messages of one broadcast. A real system sends them one after another.
const BROADCAST_GAP_MAX: Span = Span::ms(1);
/// The number of recent rounds that are remembered for all nodes together, so that later messages can join them.
const SHARED_ROUNDS_MAX: usize = 4 * RECENT_ROUNDS_MAX;

impl RoundReader<'_> {
    fn message_tone(&self, message: Fact) -> MessageTone {
        let tone =
            self.spec.messages.get(usize::from(message.code)).map_or(MessageTone::Plain, |word| word.tone);
        if tone == MessageTone::Routine && self.declarations.includes_heartbeats {
            MessageTone::Plain
        } else {
            tone
        }
    }

    pub(super) fn message_facts(&self, message: usize) -> NamedArgs {
        NamedArgs::from_message(self.spec, self.found_rounds.messages[message].contents)
    }

    fn add_message(&mut self, send_record: usize, role: MessageRole, request: Option<usize>) -> usize {
        let record = &self.trace.records()[send_record];
        let (from, to, contents) = (record.node, record.peer, record.sends().unwrap_or_default());
        let message = RoundMessage {
            send_record,
            end_record: None,
            from,
            to,
            contents,
            role,
            round: None,
            request,
            is_counted: false,
            is_critical: false,
        };
        self.message_by_send_record.insert(send_record, self.found_rounds.messages.len());
        self.found_rounds.messages.push(message);
        self.found_rounds.messages.len() - 1
    }

    /// Assigns a message, and the request that it answers, to a round unless they already have one.
    pub(super) fn add_to_round(&mut self, message: usize, round: usize) {
        for message in self.found_rounds.messages[message].request.into_iter().chain([message]) {
            if self.found_rounds.messages[message].round.is_none() {
                self.found_rounds.messages[message].round = Some(round);
                self.found_rounds.rounds[round].messages.push(message);
            }
        }
    }

    /// Returns the message that arrives in the current event. If it was skipped as a heartbeat, adds it now, along
    /// with the request that it replies to.
    pub(super) fn get_or_add_arriving_message(&mut self) -> Option<usize> {
        let sent = self.arriving_send_record()?;
        if let Some(known) = self.arriving_message() {
            return Some(known);
        }
        let (trace, record) = (self.trace, &self.trace.records()[sent]);
        let cause = trace.records_until(trace.event_of(sent).saturating_sub(1));
        let is_reply =
            trace.records()[cause].kind == RecordKind::Arrive && trace.records()[cause].peer == record.peer;
        let request = trace.records()[cause].sent().filter(|_| is_reply).map(|sent| {
            let known = self.message_by_send_record.get(&sent).copied();
            let request = known.unwrap_or_else(|| self.add_message(sent, MessageRole::Request, None));
            self.found_rounds.messages[request].end_record = Some(cause);
            request
        });
        // The request of a declared reply may precede the range.
        let declared = self.declarations.message_roles(record.sends()?).first().map(|(_, part)| *part);
        let part = if request.is_some() {
            self.classify_reply(record.sends()?)
        } else {
            declared.unwrap_or(MessageRole::Request)
        };
        let message = self.add_message(sent, part, request);
        self.found_rounds.messages[message].end_record = Some(self.event_records.start);
        Some(message)
    }

    fn classify_reply(&self, reply: Fact) -> MessageRole {
        if self.message_tone(reply) == MessageTone::No { MessageRole::Refusal } else { MessageRole::Grant }
    }

    /// Reads the arrival or the loss of a message.
    pub(super) fn on_arrival_or_loss(&mut self, place: usize, record: &Record, sent: usize) {
        let Some(&message) = self.message_by_send_record.get(&sent) else { return };
        self.found_rounds.messages[message].end_record = Some(place);
        if record.kind == RecordKind::Arrive {
            let node = &mut self.nodes[record.node.index()];
            node.last_sent = None;
            if self.found_rounds.messages[message].role == MessageRole::Request {
                push_bounded(&mut node.unanswered_requests, message, UNANSWERED_MAX);
            }
        }
    }

    pub(super) fn on_send(&mut self, place: usize, record: &Record) {
        let Some(fact) = record.sends().filter(|fact| self.message_tone(*fact) != MessageTone::Routine)
        else {
            return;
        };
        let message = match self.declarations.message_roles(fact).first().copied() {
            Some((_, MessageRole::Request)) => Some(self.on_request(place, record, fact)),
            Some((kind, part)) => self.on_reply(place, record, fact, kind, part),
            None => self.on_undeclared_message(place, record, fact),
        };
        self.nodes[record.node.index()].last_sent = message;
    }

    fn on_request(&mut self, place: usize, record: &Record, fact: Fact) -> usize {
        let message = self.add_message(place, MessageRole::Request, None);
        let kinds = self.declarations.message_roles(fact).to_vec();
        let round = kinds.iter().find_map(|(kind, _)| self.round_of_request(message, kind));
        let Some(round) = round else {
            self.group_into_broadcast(message);
            return message;
        };
        self.add_to_round(message, round);
        let (facts, own) = (self.message_facts(message), &mut self.found_rounds.rounds[round]);
        let subject = own.kind.map(|kind| facts.round_key(kind)).unwrap_or_default();
        own.key = std::array::from_fn(|place| own.key[place].or(subject[place]));
        own.request.get_or_insert(fact);
        own.requesters.insert(record.node);
        if own.last_broadcast.0 != self.event {
            own.last_broadcast = (self.event, NodeSet::EMPTY);
        }
        own.last_broadcast.1.insert(record.peer);
        message
    }

    fn round_of_request(&mut self, message: usize, kind: &'static RoundKind) -> Option<usize> {
        let (RoundMessage { send_record, from, to, .. }, facts) =
            (self.found_rounds.messages[message], self.message_facts(message));
        let subject = facts.round_key(kind);
        if kind.is_all_to_all {
            let round = self.get_or_add_all_to_all_round(kind, subject, send_record);
            if kind.counts_own_vote
                && let Some(tally) = self.get_or_add_tally(round, from)
            {
                tally.voters.insert(from);
            }
            return Some(round);
        }
        let (rounds, node) = (&self.found_rounds.rounds, &self.nodes[from.index()]);
        let caused_by = self.arriving_message().and_then(|trigger| self.found_rounds.messages[trigger].round);
        let is_open =
            |round: usize| rounds[round].tallies.iter().any(|tally| tally.result == RoundResult::Open);
        // The first requests of a round are sent when it opens, or after the disk write that began then.
        let is_starting = |round: usize| {
            let own = &rounds[round];
            own.last_broadcast.0 == self.event
                || own.request.is_none()
                    && (own.start_record >= self.event_records.start
                        || self.event_cause().kind == RecordKind::Written)
        };
        let fits =
            |round: &usize| self.round_has_kind(*round, kind) && keys_match(rounds[*round].key, subject);
        let found = if let Some((first, last)) = facts.entry_range(kind) {
            let index = |round: &usize| rounds[*round].log_index.unwrap_or(0);
            let takes = |round: &usize| is_open(*round) || is_starting(*round) || caused_by == Some(*round);
            let mut newest_first =
                node.recent_rounds.iter().rev().chain(node.open_rounds.iter().rev()).copied().filter(fits);
            // Older entries are sent so that the follower can accept the entry of an open round.
            newest_first
                .find(|round| (first..=last).contains(&index(round)) && takes(round))
                .or_else(|| node.open_rounds.iter().copied().filter(fits).find(|round| index(round) > last))
                .or(caused_by.filter(fits))
        } else {
            let is_copy = self
                .trace
                .message(&self.trace.records()[send_record], self.spec)
                .is_some_and(|name| name.copy);
            let is_due = |round: &usize| {
                let own = &rounds[*round];
                let is_repeated = own.last_broadcast.0 == self.event
                    && own.last_broadcast.1.contains(to)
                    && kind.requests.len() == 1;
                is_copy || !is_repeated
            };
            let has_voted =
                |round: &usize| rounds[*round].tallies.iter().any(|tally| tally.voters.contains(to));
            let mut starting = node
                .recent_rounds
                .iter()
                .copied()
                .filter(fits)
                .filter(is_due)
                .filter(|round| is_starting(*round));
            let open = node.open_rounds.iter().copied().filter(fits).filter(is_due);
            starting.find(|round| !has_voted(round)).or_else(|| open.min_by_key(has_voted))
        };
        found.or_else(|| {
            kind.round_start_rules.is_empty().then(|| self.open_round(kind, from, send_record, subject))
        })
    }

    /// Records a sent reply and links it to its request and round. Returns the message's index, or `None` if it
    /// only answers a heartbeat.
    fn on_reply(
        &mut self,
        place: usize,
        record: &Record,
        fact: Fact,
        kind: &'static RoundKind,
        part: MessageRole,
    ) -> Option<usize> {
        let (from, to, facts) = (record.node, record.peer, NamedArgs::from_message(self.spec, fact));
        let is_from_receiver = self.arriving_send_record().is_some() && self.event_cause().peer == to;
        if self.arriving_send_record().is_some() && self.arriving_message().is_none() && from != to {
            return None;
        }
        let trigger = self
            .arriving_message()
            .filter(|trigger| self.found_rounds.messages[*trigger].role == MessageRole::Request);
        let Some(request) =
            self.find_matching_request(from, to, fact).or(trigger.filter(|_| is_from_receiver && from != to))
        else {
            if kind.log_args.is_some() && from != to {
                return None;
            }
            let message = self.add_message(place, part, None);
            let fits = |round: &usize| {
                let own = &self.found_rounds.rounds[*round];
                let is_reply = |(kind, _): &(&RoundKind, MessageRole)| {
                    self.round_has_kind(*round, kind)
                        && keys_match(own.key, facts.round_key(kind))
                        && own.log_index == facts.log_index(kind)
                };
                self.declarations.message_roles(fact).iter().any(is_reply)
            };
            let round = self.nodes[to.index()].recent_rounds.iter().rev().copied().find(fits);
            round.into_iter().for_each(|round| self.add_to_round(message, round));
            return Some(message);
        };
        let is_copy = self.found_rounds.messages[request].from != to && !kind.is_all_to_all;
        Some(self.add_reply(place, if is_copy { MessageRole::Copy } else { part }, request))
    }

    fn add_reply(&mut self, place: usize, part: MessageRole, request: usize) -> usize {
        let message = self.add_message(place, part, Some(request));
        self.answered_requests.push(request);
        self.found_rounds.messages[request]
            .round
            .into_iter()
            .for_each(|round| self.add_to_round(message, round));
        message
    }

    /// Finds the unanswered request that best matches a reply declared by the protocol.
    fn find_matching_request(&self, from: NodeId, to: NodeId, reply: Fact) -> Option<usize> {
        let (facts, trigger) = (NamedArgs::from_message(self.spec, reply), self.arriving_message());
        let misfit = |request: usize| {
            let (own, asked) = (&self.found_rounds.messages[request], self.message_facts(request));
            let answers = |(kind, part): &&(&RoundKind, MessageRole)| {
                let is_covered = asked
                    .entry_range(kind)
                    .zip(facts.log_index(kind))
                    .is_none_or(|((first, _), index)| first <= index);
                let fits = match part {
                    // A refusal may carry the voter's own epoch.
                    MessageRole::Refusal => own.from == to || kind.is_all_to_all,
                    MessageRole::Request | MessageRole::Grant | MessageRole::Copy => {
                        is_covered
                            && keys_match(asked.round_key(kind), facts.round_key(kind))
                            && (own.from == to || kind.log_args.is_none())
                    }
                };
                fits && self.declarations.is_request_of(own.contents, kind)
            };
            let (kind, _) = self.declarations.message_roles(reply).iter().find(answers)?;
            let is_repeated =
                own.from == to && !kind.is_all_to_all && self.answered_requests.contains(&request);
            // A reply to several requests is due when the last one arrives.
            let is_joint = kind.is_all_to_all || kind.requests.len() > 1 && kind.granting_replies.len() == 1;
            let age = if is_joint { usize::MAX - request } else { request };
            let is_foreign = own.from != to && !kind.is_all_to_all;
            Some((is_foreign, is_repeated, trigger != Some(request), asked.count_mismatches(facts), age))
        };
        let candidates = self.nodes[from.index()].unanswered_requests.iter();
        candidates.filter_map(|request| Some((misfit(*request)?, *request))).min().map(|(_, request)| request)
    }

    fn sequence_number(&self, message: Fact) -> Option<u32> {
        NamedArgs::from_message(self.spec, message).get("seq")
    }

    /// Reads a message that belongs to no declared kind of round.
    fn on_undeclared_message(&mut self, place: usize, record: &Record, fact: Fact) -> Option<usize> {
        let (from, to, tone) = (record.node, record.peer, self.message_tone(fact));
        let is_alike = |other: &Record| other.sends().is_some_and(|other| other.code == fact.code);
        let is_broadcast = self.trace.records()[self.event_records.clone()]
            .iter()
            .any(|other| other.peer != to && is_alike(other));
        let is_open_request = |request: &usize| {
            let own = &self.found_rounds.messages[*request];
            own.from == to && own.role == MessageRole::Request
        };
        let earlier = || {
            let unanswered = self.nodes[from.index()].unanswered_requests.iter().rev().copied();
            let asked = |request: &usize| self.found_rounds.messages[*request].contents;
            let mut open = unanswered.filter(|request| {
                is_open_request(request) && self.declarations.message_roles(asked(request)).is_empty()
            });
            // If several requests are open, the reply's sequence number identifies the right one.
            let named = self.sequence_number(fact).and_then(|number| {
                open.clone().find(|request| {
                    asked(request).code != fact.code && self.sequence_number(asked(request)) == Some(number)
                })
            });
            named.or_else(|| open.next().filter(|_| tone != MessageTone::Plain))
        };
        if let Some(request) =
            self.arriving_message().filter(is_open_request).or_else(earlier).filter(|_| !is_broadcast)
        {
            return Some(self.add_reply(place, self.classify_reply(fact), request));
        }
        let message = self.add_message(place, MessageRole::Request, None);
        self.group_into_broadcast(message);
        Some(message)
    }

    /// Groups a message and the sender's previous message into a round without a tally, if both belong to one
    /// broadcast.
    fn group_into_broadcast(&mut self, message: usize) {
        let own = self.found_rounds.messages[message];
        let Some(last) = self.nodes[own.from.index()].last_sent else { return };
        let (before, records) = (self.found_rounds.messages[last], self.trace.records());
        let is_tallied = |round: usize| {
            self.found_rounds.rounds[round]
                .kind
                .is_some_and(|kind| kind.required_replies != RequiredReplies::Nothing)
        };
        let is_alike = before.role == MessageRole::Request
            && self.spec.message_kind(before.contents.code) == self.spec.message_kind(own.contents.code)
            && records[own.send_record].at() - records[before.send_record].at() <= BROADCAST_GAP_MAX
            && !before.round.is_some_and(is_tallied);
        // The connections of a process that crashes are reset, which is not a request.
        let is_reset =
            records[self.event_records.clone()].iter().any(|record| record.kind == RecordKind::Crash);
        if !is_alike || is_reset || before.round.is_none() && before.to == own.to {
            return;
        }
        let round = before.round.unwrap_or_else(|| {
            let round = self.add_round(None, before.send_record, Default::default());
            (self.found_rounds.rounds[round].requesters, self.found_rounds.rounds[round].request) =
                (NodeSet::only(own.from), Some(before.contents));
            round
        });
        self.add_to_round(last, round);
        self.add_to_round(message, round);
    }

    /// Returns the index of the all-to-all round identified by `subject`, such as a view and sequence number.
    /// Creates the round at trace record `start` if necessary.
    pub(super) fn get_or_add_all_to_all_round(
        &mut self,
        kind: &'static RoundKind,
        subject: super::RoundKeyValues,
        start: usize,
    ) -> usize {
        let fits = |round: &usize| {
            self.round_has_kind(*round, kind) && keys_match(self.found_rounds.rounds[*round].key, subject)
        };
        self.all_to_all_rounds.iter().rev().copied().find(fits).unwrap_or_else(|| {
            let round = self.add_round(Some(kind), start, subject);
            push_bounded(&mut self.all_to_all_rounds, round, SHARED_ROUNDS_MAX);
            round
        })
    }
}
