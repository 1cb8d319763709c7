//! Chooses the messages that a diagram draws.

use super::SequenceScope;
use crate::model::{InternedText, Lang, Spec, said};
use crate::rounds::{MessageRole, RoundMessage, RoundResult, Rounds};
use crate::sim::{RecordKind, SimulatedRun};

fn split_names(list: &str) -> impl Iterator<Item = &str> {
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
}

impl MessageSelection {
    pub(super) fn new(run: &dyn SimulatedRun, all: &Rounds, scope: &SequenceScope) -> Self {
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
        let is_drawn = |message: &RoundMessage| {
            let request = message.request.map(|request| &all.messages[request]);
            scope.records.contains(&message.send_record)
                && scope.outline.is_none_or(|own| {
                    message.send_record < own.first_condensed_record
                        || own.kept_messages.contains(&message.send_record)
                })
                && !is_hidden(message)
                && request.is_none_or(|request| {
                    !is_hidden(request) && (request.send_record >= start || message.is_counted)
                })
                && (message.role != MessageRole::Copy || decides(message))
        };
        let messages: Vec<bool> = all.messages.iter().map(is_drawn).collect();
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
                && scope.outline.is_none_or(|own| round.start_record < own.first_condensed_record);
            has_arrow && is_asked || begins && (is_asked || is_unsent)
        });
        let is_round_drawn: Vec<bool> = is_round_drawn.collect();
        let of_rounds = messages.iter().zip(&all.messages);
        let messages = of_rounds
            .map(|(is_drawn, message)| *is_drawn && message.round.is_none_or(|round| is_round_drawn[round]));
        Self { is_message_drawn: messages.collect(), is_round_drawn, replies }
    }

    /// Omits each resent request and its reply if the vote for the original request is already in flight. Returns
    /// whether anything was omitted.
    pub(super) fn omit_resent(
        &mut self,
        run: &dyn SimulatedRun,
        all: &Rounds,
        scope: &SequenceScope,
    ) -> bool {
        let (mut votes, mut has_any) = (Vec::<(&RoundMessage, &RoundMessage)>::new(), false);
        for (place, own) in
            all.messages.iter().enumerate().filter(|(_, own)| own.role == MessageRole::Request)
        {
            let reply = self.replies[place].map(|reply| &all.messages[reply]);
            let matters = |message: &RoundMessage| {
                message.is_counted
                    || message.role == MessageRole::Refusal
                    || scope.notes.iter().any(|(note, _)| note.send_record == Some(message.send_record))
            };
            votes.retain(|(_, vote)| vote.end_record > Some(own.send_record));
            let is_resent = votes
                .iter()
                .any(|(first, _)| (first.from, first.to, first.contents) == (own.from, own.to, own.contents));
            if is_resent && !matters(own) && !reply.is_some_and(matters) {
                has_any |= self.is_message_drawn[place];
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
        has_any
    }
}
