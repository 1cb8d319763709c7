//! Finds the round of each message, and the request of each reply.
//!
//! Most replies are sent in the event in which their request arrives. The trace does not say which step a disk write
//! belongs to, so a reply that waited for one is matched with the unanswered request whose facts fit best.

use super::reader::{RECENT_MAX, Reader, remember};
use super::vocabulary::{Facts, agree};
use super::{Message, Part, RoundResult};
use crate::model::rounds::{Needs, RoundKind};
use crate::model::{Fact, NodeId, NodeSet, Span, Tone};
use crate::sim::{Kind, Record};

/// The maximum number of unanswered requests per node that are kept for matching replies.
const UNANSWERED_MAX: usize = 256;
/// The longest time between two messages of one broadcast. A real system sends them one after another.
const BROADCAST: Span = Span::ms(1);
/// The number of recent rounds that are remembered for all nodes together, so that later messages can join them.
const SHARED_ROUNDS_MAX: usize = 4 * RECENT_MAX;

impl Reader<'_> {
    fn tone(&self, message: Fact) -> Tone {
        let tone = self.spec.messages.get(usize::from(message.code)).map_or(Tone::Plain, |word| word.tone);
        if tone == Tone::Routine && self.vocabulary.reads_heartbeats { Tone::Plain } else { tone }
    }

    pub(super) fn facts(&self, message: usize) -> Facts {
        Facts::of_message(self.spec, self.out.messages[message].fact)
    }

    fn add_message(&mut self, sent: usize, part: Part, request: Option<usize>) -> usize {
        let record = &self.trace.records()[sent];
        let (from, to, fact) = (record.node, record.peer, record.sends().unwrap_or_default());
        let message =
            Message { sent, end: None, from, to, fact, part, round: None, request, is_counted: false };
        self.by_record.insert(sent, self.out.messages.len());
        self.out.messages.push(message);
        self.out.messages.len() - 1
    }

    /// Assigns a message, and the request that it answers, to a round unless they already have one.
    pub(super) fn join(&mut self, message: usize, round: usize) {
        for message in self.out.messages[message].request.into_iter().chain([message]) {
            if self.out.messages[message].round.is_none() {
                self.out.messages[message].round = Some(round);
                self.out.rounds[round].messages.push(message);
            }
        }
    }

    /// Returns the message that arrives in the current event. If it was skipped as a heartbeat, adds it now, along
    /// with the request that it replies to.
    pub(super) fn reveal_trigger(&mut self) -> Option<usize> {
        let sent = self.arrival()?;
        if let Some(known) = self.trigger() {
            return Some(known);
        }
        let (trace, record) = (self.trace, &self.trace.records()[sent]);
        let cause = trace.records_until(trace.event_of(sent).saturating_sub(1));
        let is_reply =
            trace.records()[cause].kind == Kind::Arrive && trace.records()[cause].peer == record.peer;
        let request = trace.records()[cause].sent().filter(|_| is_reply).map(|sent| {
            let known = self.by_record.get(&sent).copied();
            let request = known.unwrap_or_else(|| self.add_message(sent, Part::Request, None));
            self.out.messages[request].end = Some(cause);
            request
        });
        let part = if request.is_some() { self.reply_part(record.sends()?) } else { Part::Request };
        let message = self.add_message(sent, part, request);
        self.out.messages[message].end = Some(self.records.start);
        Some(message)
    }

    fn reply_part(&self, reply: Fact) -> Part {
        if self.tone(reply) == Tone::No { Part::Refusal } else { Part::Grant }
    }

    /// Reads the arrival or the loss of a message.
    pub(super) fn on_end(&mut self, place: usize, record: &Record, sent: usize) {
        let Some(&message) = self.by_record.get(&sent) else { return };
        self.out.messages[message].end = Some(place);
        if record.kind == Kind::Arrive {
            let node = &mut self.nodes[record.node.index()];
            node.last_sent = None;
            if self.out.messages[message].part == Part::Request {
                remember(&mut node.unanswered, message, UNANSWERED_MAX);
            }
        }
    }

    pub(super) fn on_send(&mut self, place: usize, record: &Record) {
        let Some(fact) = record.sends().filter(|fact| self.tone(*fact) != Tone::Routine) else { return };
        let message = match self.vocabulary.parts(fact).first().copied() {
            Some((_, Part::Request)) => Some(self.on_request(place, record, fact)),
            Some((kind, part)) => self.on_reply(place, record, fact, kind, part),
            None => self.on_undeclared(place, record, fact),
        };
        self.nodes[record.node.index()].last_sent = message;
    }

    fn on_request(&mut self, place: usize, record: &Record, fact: Fact) -> usize {
        let message = self.add_message(place, Part::Request, None);
        let kinds = self.vocabulary.parts(fact).to_vec();
        let round = kinds.iter().find_map(|(kind, _)| self.round_of_request(message, kind));
        let Some(round) = round else {
            self.group(message);
            return message;
        };
        self.join(message, round);
        let (facts, own) = (self.facts(message), &mut self.out.rounds[round]);
        let subject = own.kind.map(|kind| facts.subject(kind)).unwrap_or_default();
        own.subject = std::array::from_fn(|place| own.subject[place].or(subject[place]));
        own.request.get_or_insert(fact);
        own.askers.insert(record.node);
        if own.asked.0 != self.event {
            own.asked = (self.event, NodeSet::EMPTY);
        }
        own.asked.1.insert(record.peer);
        message
    }

    fn round_of_request(&mut self, message: usize, kind: &'static RoundKind) -> Option<usize> {
        let (Message { sent, from, to, .. }, facts) = (self.out.messages[message], self.facts(message));
        let subject = facts.subject(kind);
        if kind.is_all_to_all {
            let round = self.shared_round(kind, subject, sent);
            if kind.counts_itself {
                let value = facts.value().filter(|_| self.tone(self.out.messages[message].fact) != Tone::No);
                let is_vote = value.is_some() || self.tone(self.out.messages[message].fact) == Tone::Plain;
                self.add_own_vote(round, from, is_vote.then_some(value.unwrap_or(0)));
            }
            return Some(round);
        }
        let (rounds, node) = (&self.out.rounds, &self.nodes[from.index()]);
        let caused_by = self.trigger().and_then(|trigger| self.out.messages[trigger].round);
        let is_open =
            |round: usize| rounds[round].tallies.iter().any(|tally| tally.result == RoundResult::Open);
        // The first requests of a round are sent when it opens, or after the disk write that began then.
        let is_starting = |round: usize| {
            let own = &rounds[round];
            own.asked.0 == self.event
                || own.request.is_none()
                    && (own.start >= self.records.start || self.cause().kind == Kind::Written)
        };
        let fits = |round: &usize| self.is_of(*round, kind) && agree(rounds[*round].subject, subject);
        let found = if let Some((first, last)) = facts.entries(kind) {
            let index = |round: &usize| rounds[*round].index.unwrap_or(0);
            let takes = |round: &usize| is_open(*round) || is_starting(*round) || caused_by == Some(*round);
            let mut newest_first =
                node.recent.iter().rev().chain(node.open.iter().rev()).copied().filter(fits);
            // Older entries are sent so that the follower can accept the entry of an open round.
            newest_first
                .find(|round| (first..=last).contains(&index(round)) && takes(round))
                .or_else(|| node.open.iter().copied().filter(fits).find(|round| index(round) > last))
                .or(caused_by.filter(fits))
        } else {
            let is_copy =
                self.trace.message(&self.trace.records()[sent], self.spec).is_some_and(|name| name.copy);
            let is_due = |round: &usize| {
                let own = &rounds[*round];
                let is_repeated =
                    own.asked.0 == self.event && own.asked.1.contains(to) && kind.requests.len() == 1;
                is_copy || !is_repeated
            };
            let has_voted =
                |round: &usize| rounds[*round].tallies.iter().any(|tally| tally.voters().contains(to));
            let mut starting =
                node.recent.iter().copied().filter(fits).filter(is_due).filter(|round| is_starting(*round));
            let open = node.open.iter().copied().filter(fits).filter(is_due);
            starting.find(|round| !has_voted(round)).or_else(|| open.min_by_key(has_voted))
        };
        found.or_else(|| kind.opens.is_empty().then(|| self.open(kind, from, sent, subject)))
    }

    /// Records a sent reply and links it to its request and round. Returns the message's index, or `None` if it
    /// only answers a heartbeat.
    fn on_reply(
        &mut self,
        place: usize,
        record: &Record,
        fact: Fact,
        kind: &'static RoundKind,
        part: Part,
    ) -> Option<usize> {
        let (from, to, facts) = (record.node, record.peer, Facts::of_message(self.spec, fact));
        let is_from_receiver = self.arrival().is_some() && self.cause().peer == to;
        if self.arrival().is_some() && self.trigger().is_none() && from != to {
            return None;
        }
        let trigger = self.trigger().filter(|trigger| self.out.messages[*trigger].part == Part::Request);
        let Some(request) =
            self.request_of(from, to, fact).or(trigger.filter(|_| is_from_receiver && from != to))
        else {
            if kind.log.is_some() && from != to {
                return None;
            }
            let message = self.add_message(place, part, None);
            let fits = |round: &usize| {
                let own = &self.out.rounds[*round];
                let is_reply = |(kind, _): &(&RoundKind, Part)| {
                    self.is_of(*round, kind)
                        && agree(own.subject, facts.subject(kind))
                        && own.index == facts.index(kind)
                };
                self.vocabulary.parts(fact).iter().any(is_reply)
            };
            let round = self.nodes[to.index()].recent.iter().rev().copied().find(fits);
            round.into_iter().for_each(|round| self.join(message, round));
            return Some(message);
        };
        let is_copy = self.out.messages[request].from != to && !kind.is_all_to_all;
        Some(self.add_reply(place, if is_copy { Part::Copy } else { part }, request))
    }

    fn add_reply(&mut self, place: usize, part: Part, request: usize) -> usize {
        let message = self.add_message(place, part, Some(request));
        self.answered.push(request);
        self.out.messages[request].round.into_iter().for_each(|round| self.join(message, round));
        message
    }

    /// Finds the unanswered request that best matches a reply declared by the protocol.
    fn request_of(&self, from: NodeId, to: NodeId, reply: Fact) -> Option<usize> {
        let (facts, trigger) = (Facts::of_message(self.spec, reply), self.trigger());
        let misfit = |request: usize| {
            let (own, asked) = (&self.out.messages[request], self.facts(request));
            let answers = |(kind, part): &&(&RoundKind, Part)| {
                let is_covered = asked
                    .entries(kind)
                    .zip(facts.index(kind))
                    .is_none_or(|((first, _), index)| first <= index);
                let fits = match part {
                    // A refusal may carry the voter's own epoch.
                    Part::Refusal => own.from == to || kind.is_all_to_all,
                    Part::Request | Part::Grant | Part::Copy => {
                        is_covered
                            && agree(asked.subject(kind), facts.subject(kind))
                            && (own.from == to || kind.log.is_none())
                    }
                };
                fits && self.vocabulary.asks(own.fact, kind)
            };
            let (kind, _) = self.vocabulary.parts(reply).iter().find(answers)?;
            let is_repeated = own.from == to && !kind.is_all_to_all && self.answered.contains(&request);
            // A reply to several requests is due when the last one arrives.
            let is_joint = kind.is_all_to_all || kind.requests.len() > 1 && kind.grants.len() == 1;
            let age = if is_joint { usize::MAX - request } else { request };
            let is_foreign = own.from != to && !kind.is_all_to_all;
            Some((is_foreign, is_repeated, trigger != Some(request), asked.differences(facts), age))
        };
        let candidates = self.nodes[from.index()].unanswered.iter();
        candidates.filter_map(|request| Some((misfit(*request)?, *request))).min().map(|(_, request)| request)
    }

    fn sequence_number(&self, message: Fact) -> Option<u32> {
        let names = self.spec.messages.get(usize::from(message.code))?.args;
        names.iter().zip(message.args).find(|((name, _), _)| *name == "seq").map(|(_, number)| number)
    }

    /// Reads a message that belongs to no declared kind of round.
    fn on_undeclared(&mut self, place: usize, record: &Record, fact: Fact) -> Option<usize> {
        let (from, to, tone) = (record.node, record.peer, self.tone(fact));
        let is_alike = |other: &Record| other.sends().is_some_and(|other| other.code == fact.code);
        let is_broadcast = self.trace.records()[self.records.clone()]
            .iter()
            .any(|other| other.peer != to && is_alike(other));
        let is_open_request = |request: &usize| {
            let own = &self.out.messages[*request];
            own.from == to && own.part == Part::Request
        };
        let earlier = || {
            let unanswered = self.nodes[from.index()].unanswered.iter().rev().copied();
            let asked = |request: &usize| self.out.messages[*request].fact;
            let mut open = unanswered.filter(|request| {
                is_open_request(request) && self.vocabulary.parts(asked(request)).is_empty()
            });
            // If several requests are open, the reply's sequence number identifies the right one.
            let named = self.sequence_number(fact).and_then(|number| {
                open.clone().find(|request| {
                    asked(request).code != fact.code && self.sequence_number(asked(request)) == Some(number)
                })
            });
            named.or_else(|| open.next().filter(|_| tone != Tone::Plain))
        };
        if let Some(request) =
            self.trigger().filter(is_open_request).or_else(earlier).filter(|_| !is_broadcast)
        {
            return Some(self.add_reply(place, self.reply_part(fact), request));
        }
        let message = self.add_message(place, Part::Request, None);
        self.group(message);
        Some(message)
    }

    /// Groups a message and the sender's previous message into a round without a tally, if both belong to one
    /// broadcast.
    fn group(&mut self, message: usize) {
        let own = self.out.messages[message];
        let Some(last) = self.nodes[own.from.index()].last_sent else { return };
        let (before, records) = (self.out.messages[last], self.trace.records());
        let is_tallied =
            |round: usize| self.out.rounds[round].kind.is_some_and(|kind| kind.needs != Needs::Nothing);
        let is_alike = before.part == Part::Request
            && self.spec.message_kind(before.fact.code) == self.spec.message_kind(own.fact.code)
            && records[own.sent].at() - records[before.sent].at() <= BROADCAST
            && !before.round.is_some_and(is_tallied);
        if !is_alike || before.round.is_none() && before.to == own.to {
            return;
        }
        let round = before.round.unwrap_or_else(|| {
            let round = self.add_round(None, before.sent, Default::default());
            (self.out.rounds[round].askers, self.out.rounds[round].request) =
                (NodeSet::only(own.from), Some(before.fact));
            round
        });
        self.join(last, round);
        self.join(message, round);
    }

    /// Returns the index of the all-to-all round identified by `subject`, such as a view and sequence number.
    /// Creates the round at trace record `start` if necessary.
    pub(super) fn shared_round(
        &mut self,
        kind: &'static RoundKind,
        subject: super::Subject,
        start: usize,
    ) -> usize {
        let fits =
            |round: &usize| self.is_of(*round, kind) && agree(self.out.rounds[*round].subject, subject);
        self.shared.iter().rev().copied().find(fits).unwrap_or_else(|| {
            let round = self.add_round(Some(kind), start, subject);
            remember(&mut self.shared, round, SHARED_ROUNDS_MAX);
            round
        })
    }
}
