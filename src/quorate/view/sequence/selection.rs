//! Chooses the messages that a diagram draws, and names the kinds that it omits.

use super::words::has_note;
use super::{SequenceScope, has_client_nodes};
use crate::model::picture::Layout;
use crate::model::{Fact, InternedText, Lang, MessageTone, Span, Spec, Text, said};
use crate::rounds::{MessageRole, Round, RoundMessage, RoundResult, Rounds};
use crate::sim::{Record, RecordFilter, RecordKind, SimulatedRun};

pub(super) const RETRIES: Text = text!("some retries");
const LATE_REPLIES: Text = text!("replies to earlier requests");
/// A service's log replication is drawn once it has taken this long, because it then explains a missing reply.
const STALLED_REPLICATION: Span = Span::ms(250);

/// Splits a list of message names at its commas.
pub(crate) fn split_names(list: &str) -> impl Iterator<Item = &str> {
    list.split(',').map(str::trim).filter(|name| !name.is_empty())
}

/// Returns an error message for the first name in a comma-separated list that is not one of the protocol's
/// messages. Names are case-insensitive.
#[must_use]
pub fn unknown_message_error(spec: &Spec, list: &str, lang: Lang) -> Option<String> {
    let name = split_names(list)
        .find(|name| !spec.messages.iter().any(|word| word.name.eq_ignore_ascii_case(name)))?;
    let known = spec.message_kinds().map(|(_, name)| name).collect::<Vec<_>>().join(", ");
    Some(said!(
        lang,
        "Cannot hide {name}: there is no such message. The messages are {known}.",
        name = InternedText::one_line(name, 40),
        known
    ))
}

/// Flags that say which rounds and messages are drawn, by index.
pub(super) struct MessageSelection {
    pub is_round_drawn: Vec<bool>,
    pub is_message_drawn: Vec<bool>,
    /// The index of the reply to each request. If there are several replies, the counted reply is preferred.
    pub replies: Vec<Option<usize>>,
    /// The names of the kinds of message that are omitted.
    pub omissions: Vec<Text>,
}

impl MessageSelection {
    pub(super) fn new(run: &dyn SimulatedRun, layout: &Layout, all: &Rounds, scope: &SequenceScope) -> Self {
        let (spec, trace, start) = (run.spec(), run.trace(), scope.records.start);
        let hidden: Vec<bool> = spec
            .messages
            .iter()
            .map(|word| split_names(scope.hidden_messages).any(|name| word.name.eq_ignore_ascii_case(name)))
            .collect();
        let is_hidden =
            |message: &RoundMessage| hidden.get(usize::from(message.contents.code)) == Some(&true);
        let is_won =
            |round: usize| all.rounds[round].tally().is_some_and(|tally| tally.result == RoundResult::Won);
        // A learner is only relevant if it learns a decision that the requester does not.
        let decides = |message: &RoundMessage| {
            let event = message.end_record.map_or(&[][..], |end| trace.event(trace.event_of(end)));
            event.iter().any(|record| record.kind == RecordKind::Decide) && !message.round.is_some_and(is_won)
        };
        let mut replies = vec![None; all.messages.len()];
        for (place, message) in
            all.messages.iter().enumerate().filter(|(_, message)| message.role != MessageRole::Copy)
        {
            if let Some(request) =
                message.request.filter(|request| replies[*request].is_none() || message.is_counted)
            {
                replies[request] = Some(place);
            }
        }
        // If the clients are nodes, the diagram is about their messages, and not about how the servers agree.
        let is_service =
            has_client_nodes(layout) && scope.hidden_messages.trim().is_empty() && !scope.shows_every_event;
        let is_internal = |round: &Round| {
            let length =
                || trace.records()[all.last_record(round)].at() - trace.records()[round.start_record].at();
            let is_healthy = |result| {
                result == RoundResult::Won || result == RoundResult::Open && length() < STALLED_REPLICATION
            };
            is_service
                && round.log_index.is_some()
                && round.tally().is_none_or(|tally| is_healthy(tally.result))
        };
        let has_leader = spec.roles.iter().any(|role| role.is_stable_leader());
        let routine = if has_leader { text!("routine heartbeats") } else { text!("routine messages") };
        let is_routine = |message: Fact| {
            spec.messages.get(usize::from(message.code)).is_some_and(|word| word.tone == MessageTone::Routine)
        };
        let is_superseded = superseded_votes(run, all, scope);
        let omission = |place: usize, message: &RoundMessage| {
            let sending = trace.event(trace.event_of(message.send_record));
            let is_noted = scope.notes.iter().any(|(note, _)| note.send_record == Some(message.send_record));
            let is_late = message.request.is_some_and(|request| all.messages[request].send_record < start);
            if scope.outline.kept_messages.as_ref().is_some_and(|kept| !kept.contains(&message.send_record)) {
                Some(text!("all but the main events"))
            } else if is_noted {
                None
            } else if message.round.is_some_and(|round| is_internal(&all.rounds[round])) {
                Some(text!("the servers’ log replication"))
            } else if is_late && !message.is_counted {
                Some(LATE_REPLIES)
            } else if message.is_critical {
                None
            } else if message.role == MessageRole::Copy && !decides(message) {
                Some(text!("copies for learners"))
            } else if !has_leader
                && message.round.is_none()
                && is_routine(message.contents)
                && sending.iter().filter_map(Record::sends).any(|other| !is_routine(other))
            {
                // It only repeats to a bystander what the same event announces to the others.
                Some(routine)
            } else if sending.iter().any(|own| own.kind == RecordKind::Crash) {
                Some(text!("connection resets"))
            } else {
                is_superseded[place].then_some(text!("votes that change nothing"))
            }
        };
        let (mut messages, mut omissions) = (vec![false; all.messages.len()], Vec::new());
        for (place, message) in all.messages.iter().enumerate() {
            let is_hidden =
                is_hidden(message) || message.request.is_some_and(|own| is_hidden(&all.messages[own]));
            if scope.records.contains(&message.send_record) && !is_hidden {
                let omission = omission(place, message);
                messages[place] = omission.is_none();
                omissions
                    .extend(omission.filter(|name| message.from != message.to && !omissions.contains(name)));
            }
        }
        let is_round_drawn = all.rounds.iter().map(|round| {
            let mut own = round.messages.iter().map(|message| (messages[*message], &all.messages[*message]));
            let is_asked =
                round.request.is_some_and(|request| hidden.get(usize::from(request.code)) != Some(&true));
            let has_arrow = own.any(|(is_drawn, message)| is_drawn && message.from != message.to);
            let name = round.kind.and_then(|kind| kind.requests.first());
            let is_unsent = round.request.is_none()
                && !split_names(scope.hidden_messages)
                    .any(|own| name.is_some_and(|name| name.eq_ignore_ascii_case(own)));
            let begins = scope.records.contains(&round.start_record)
                && scope.outline.kept_messages.is_none()
                && !is_internal(round);
            has_arrow && is_asked || begins && (is_asked || is_unsent)
        });
        let is_round_drawn: Vec<bool> = is_round_drawn.collect();
        let mut own = Self { is_message_drawn: messages, is_round_drawn, replies, omissions };
        for (place, message) in all.messages.iter().enumerate() {
            let round =
                message.round.filter(|round| !own.is_round_drawn[*round]).map(|round| &all.rounds[round]);
            if round.is_some()
                && std::mem::take(&mut own.is_message_drawn[place])
                && round.is_some_and(|round| round.start_record < start)
            {
                own.name_omission(LATE_REPLIES);
            }
        }
        // The rounds contain every message except for the routine ones, such as heartbeats, and their replies.
        let mut listed =
            all.messages.iter().filter(|message| scope.records.contains(&message.send_record)).count();
        let unlisted =
            trace.first(scope.records.clone(), &RecordFilter::of(&[RecordKind::Send]), &mut |_, _| {
                listed.checked_sub(1).map(|rest| listed = rest).is_none()
            });
        if unlisted.is_some() {
            own.name_omission(routine);
        }
        own
    }

    pub(super) fn name_omission(&mut self, name: Text) {
        self.omissions.extend((!self.omissions.contains(&name)).then_some(name));
    }

    /// Omits each resent request and its reply if the vote for the original request is already in flight.
    pub(super) fn omit_resent(&mut self, run: &dyn SimulatedRun, all: &Rounds, scope: &SequenceScope) {
        let mut votes = Vec::<(&RoundMessage, &RoundMessage)>::new();
        for (place, own) in
            all.messages.iter().enumerate().filter(|(_, own)| own.role == MessageRole::Request)
        {
            let reply = self.replies[place].map(|reply| &all.messages[reply]);
            let matters = |message: &RoundMessage| {
                message.is_counted
                    || message.is_critical
                    || message.role == MessageRole::Refusal
                    || scope.notes.iter().any(|(note, _)| note.send_record == Some(message.send_record))
            };
            votes.retain(|(_, vote)| vote.end_record > Some(own.send_record));
            let is_resent = votes
                .iter()
                .any(|(first, _)| (first.from, first.to, first.contents) == (own.from, own.to, own.contents));
            if is_resent && !matters(own) && !reply.is_some_and(matters) {
                if self.is_message_drawn[place] {
                    self.name_omission(RETRIES);
                }
                [place]
                    .into_iter()
                    .chain(self.replies[place])
                    .for_each(|message| self.is_message_drawn[message] = false);
            } else if let Some(vote) = reply
                .filter(|reply| reply.role == MessageRole::Grant && reply.loss_reason(run.trace()).is_none())
            {
                votes.push((own, vote));
            }
        }
    }
}

/// Returns the rounds or messages that are drawn, with their indices.
pub(super) fn only_drawn<'a, T>(
    all: &'a [T],
    is_drawn: &[bool],
) -> impl DoubleEndedIterator<Item = (usize, &'a T)> {
    all.iter().enumerate().filter(move |(index, _)| is_drawn[*index])
}

/// Returns a flag for each message, which is set for most votes of an election in which nodes change their votes and
/// broadcast them again. For each node, the vote that last changed its mind stays, and so does its answer to it.
fn superseded_votes(run: &dyn SimulatedRun, all: &Rounds, scope: &SequenceScope) -> Vec<bool> {
    let (trace, mut is_superseded) = (run.trace(), vec![false; all.messages.len()]);
    let is_election = |round: &&Round| round.has_broadcast_votes() && round.tallies.is_empty();
    for round in all.rounds.iter().filter(is_election).filter(|_| !scope.shows_every_event) {
        let votes = || round.messages.iter().map(|place| (*place, &all.messages[*place]));
        // For each node, the last event in which a vote made it vote again, for a reason that the diagram notes.
        let mut changes: Vec<(Record, u32)> = Vec::new();
        for (_, vote) in votes().rev() {
            let event = trace.event_of(vote.send_record);
            let cause = trace.event(event)[0];
            if cause.kind == RecordKind::Arrive
                && changes.iter().all(|(known, _)| known.node != vote.from)
                && has_note(run, event)
            {
                changes.push((cause, event));
            }
        }
        for (place, vote) in votes().filter(|_| !changes.is_empty()) {
            let sent_in = trace.event_of(vote.send_record);
            let decides = changes.iter().any(|(cause, event)| {
                cause.sent() == Some(vote.send_record) || sent_in == *event && vote.to == cause.peer
            });
            // The lost votes of a node that never changes its mind show whom it cannot reach.
            let is_unheard =
                vote.loss_reason(trace).is_some() && changes.iter().all(|(cause, _)| cause.node != vote.from);
            is_superseded[place] = !decides && !is_unheard;
        }
    }
    is_superseded
}
