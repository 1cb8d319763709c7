//! Chooses the messages that a diagram draws.

use super::Scope;
use crate::model::{Lang, Quote, Spec, said};
use crate::rounds::{Message, Part, RoundResult, Rounds};
use crate::sim::{Cluster, Kind};

fn names(list: &str) -> impl Iterator<Item = &str> {
    list.split(',').map(str::trim).filter(|name| !name.is_empty())
}

/// Returns an error message for the first name in a comma-separated list that is not one of the protocol's
/// messages. Names are case-insensitive.
#[must_use]
pub fn unknown_kind(spec: &Spec, list: &str, lang: Lang) -> Option<String> {
    let name =
        names(list).find(|name| !spec.messages.iter().any(|word| word.name.eq_ignore_ascii_case(name)))?;
    let known = spec.message_kinds().map(|(_, name)| name).collect::<Vec<_>>().join(", ");
    Some(said!(
        lang,
        "Cannot hide {name}: there is no such message. The messages are {known}.",
        name = Quote::one_line(name, 40),
        known
    ))
}

/// Flags that say which rounds and messages are drawn, by index.
pub(super) struct Selection {
    pub rounds: Vec<bool>,
    pub messages: Vec<bool>,
    /// The index of the reply to each request. If there are several replies, the counted reply is preferred.
    pub replies: Vec<Option<usize>>,
}

impl Selection {
    pub(super) fn of(run: &dyn Cluster, all: &Rounds, scope: &Scope) -> Self {
        let (spec, trace, start) = (run.spec(), run.trace(), scope.records.start);
        let hidden: Vec<bool> = spec
            .messages
            .iter()
            .map(|word| names(scope.hide).any(|name| word.name.eq_ignore_ascii_case(name)))
            .collect();
        let is_hidden = |message: &Message| hidden.get(usize::from(message.fact.code)) == Some(&true);
        let is_won =
            |round: usize| all.rounds[round].tally().is_some_and(|tally| tally.result == RoundResult::Won);
        // A learner is only relevant if it learns a decision that the requester does not.
        let decides = |message: &Message| {
            let event = message.end.map_or(&[][..], |end| trace.event(trace.event_of(end)));
            event.iter().any(|record| record.kind == Kind::Decide) && !message.round.is_some_and(is_won)
        };
        let mut replies = vec![None; all.messages.len()];
        for (place, message) in
            all.messages.iter().enumerate().filter(|(_, message)| message.part != Part::Copy)
        {
            if let Some(request) =
                message.request.filter(|request| replies[*request].is_none() || message.is_counted)
            {
                replies[request] = Some(place);
            }
        }
        let is_drawn = |message: &Message| {
            let request = message.request.map(|request| &all.messages[request]);
            scope.records.contains(&message.sent)
                && scope.outline.is_none_or(|own| {
                    message.sent < own.complete_until || own.messages.contains(&message.sent)
                })
                && !is_hidden(message)
                && request.is_none_or(|request| {
                    !is_hidden(request) && (request.sent >= start || message.is_counted)
                })
                && (message.part != Part::Copy || decides(message))
        };
        let messages: Vec<bool> = all.messages.iter().map(is_drawn).collect();
        let rounds = all.rounds.iter().map(|round| {
            let mut own = round.messages.iter().map(|message| (messages[*message], &all.messages[*message]));
            let is_asked =
                round.request.is_some_and(|request| hidden.get(usize::from(request.code)) != Some(&true));
            let has_arrow = own.any(|(is_drawn, message)| is_drawn && message.from != message.to);
            let name = round.kind.and_then(|kind| kind.requests.first());
            let is_unsent = round.request.is_none()
                && !names(scope.hide).any(|own| name.is_some_and(|name| name.eq_ignore_ascii_case(own)));
            let begins = scope.records.contains(&round.start)
                && scope.outline.is_none_or(|own| round.start < own.complete_until);
            has_arrow && is_asked || begins && (is_asked || is_unsent)
        });
        let rounds: Vec<bool> = rounds.collect();
        let of_rounds = messages.iter().zip(&all.messages);
        let messages =
            of_rounds.map(|(is_drawn, message)| *is_drawn && message.round.is_none_or(|round| rounds[round]));
        Self { messages: messages.collect(), rounds, replies }
    }

    /// Omits each resent request and its reply if the vote for the original request is already in flight. Returns
    /// whether anything was omitted.
    pub(super) fn omit_resent(&mut self, run: &dyn Cluster, all: &Rounds, scope: &Scope) -> bool {
        let (mut votes, mut has_any) = (Vec::<(&Message, &Message)>::new(), false);
        for (place, own) in all.messages.iter().enumerate().filter(|(_, own)| own.part == Part::Request) {
            let reply = self.replies[place].map(|reply| &all.messages[reply]);
            let matters = |message: &Message| {
                message.is_counted
                    || message.part == Part::Refusal
                    || scope.notes.iter().any(|(note, _)| note.sent == Some(message.sent))
            };
            votes.retain(|(_, vote)| vote.end > Some(own.sent));
            let is_resent = votes
                .iter()
                .any(|(first, _)| (first.from, first.to, first.fact) == (own.from, own.to, own.fact));
            if is_resent && !matters(own) && !reply.is_some_and(matters) {
                has_any |= self.messages[place];
                [place]
                    .into_iter()
                    .chain(self.replies[place])
                    .for_each(|message| self.messages[message] = false);
            } else if let Some(vote) =
                reply.filter(|reply| reply.part == Part::Grant && reply.loss(run.trace()).is_none())
            {
                votes.push((own, vote));
            }
        }
        has_any
    }
}
