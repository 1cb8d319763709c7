//! Collapses (folds) rounds that repeat what the diagram has already shown since the last fault or successful request.

use super::Scope;
use super::selection::Selection;
use super::window::event_start;
use crate::model::{Lang, Notice, said};
use crate::rounds::{Part, RoundResult, Rounds};
use crate::sim::{Cluster, Detail, Kind, Sieve};
use std::ops::Range;

/// The minimum number of repeated voting rounds that the sequence diagram collapses into one line. For messages
/// outside rounds, the minimum is twice as high.
const FOLDED_MIN: usize = 3;

/// A collapsed range of the trace and the text that replaces it.
pub(super) struct Fold {
    pub records: Range<usize>,
    pub text: String,
}

/// The key by which diagram items are compared to detect repetitions.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Pattern {
    /// A voting round, identified by its request type, its result, its vote count (0 if it was won) and the bit set
    /// of its requesters (0 unless it was won).
    Round(Option<u8>, Option<RoundResult>, u32, u128),
    /// A message outside any round: its code, its sender, and whether it is lost.
    Message(u8, u8, bool),
    /// A notable protocol rule that fired, identified by the rule's code and the node's ID.
    Rule(u8, u8),
    /// A significant event that resets the detection of repetitions.
    News,
}

/// Returns the repetitive trace ranges that the diagram collapses, and removes their rounds and messages from
/// `selection`.
pub(super) fn folds(
    run: &dyn Cluster,
    all: &Rounds,
    scope: &Scope,
    selection: &mut Selection,
    lang: Lang,
) -> Vec<Fold> {
    let items = items(run, all, scope, selection);
    let (mut seen, mut folds, mut first) = (Vec::new(), Vec::new(), 0);
    for (place, (_, pattern)) in items.iter().enumerate() {
        if *pattern == Pattern::News || !seen.contains(pattern) {
            folds.extend(fold(run, &items[first..place], lang));
            first = place + 1;
            if *pattern == Pattern::News { seen.clear() } else { seen.push(*pattern) }
        }
    }
    folds.extend(fold(run, &items[first..], lang));
    let is_folded = |record: usize| folds.iter().any(|fold| fold.records.contains(&record));
    for (round, is_drawn) in all.rounds.iter().zip(&mut selection.rounds) {
        *is_drawn &= !is_folded(round.start);
    }
    for (message, is_drawn) in all.messages.iter().zip(&mut selection.messages) {
        let sent = message.request.map_or(message.sent, |request| all.messages[request].sent);
        *is_drawn &= message.round.map_or(!is_folded(sent), |round| selection.rounds[round]);
    }
    folds
}

/// Returns the record index and repetition key of every drawn item, in trace order.
fn items(run: &dyn Cluster, all: &Rounds, scope: &Scope, selection: &Selection) -> Vec<(usize, Pattern)> {
    let (trace, spec, mut items) = (run.trace(), run.spec(), Vec::new());
    let (records, mut events) = (&scope.records, Vec::new());
    for (round, _) in all.rounds.iter().zip(&selection.rounds).filter(|(_, is_drawn)| **is_drawn) {
        let (tally, code) = (round.tally(), round.request.map(|request| spec.message_kind(request.code)));
        let result = tally.map(|tally| tally.result);
        let (votes, askers) = match result {
            Some(RoundResult::Won) => (0, if round.is_all_to_all() { 0 } else { round.askers.bits() }),
            Some(_) | None => (tally.map_or(0, |tally| tally.count.votes), 0),
        };
        items.push((round.start, Pattern::Round(code, result, votes, askers)));
        events.push(trace.event_of(round.start));
    }
    for (message, _) in all.messages.iter().zip(&selection.messages).filter(|(_, is_drawn)| **is_drawn) {
        if message.round.is_none() && message.part != Part::Copy && message.from != message.to {
            let is_lost = message.loss(trace).is_some();
            items.push((message.sent, Pattern::Message(message.fact.code, message.from.0, is_lost)));
        }
    }
    let news =
        Sieve::of(&[Kind::Fault, Kind::Change, Kind::Return, Kind::Role]).and_rules(spec, Notice::Notable);
    trace.first(records.clone(), &news, &mut |place, record| {
        let detail = record.detail();
        if let Detail::Because { rule } = detail {
            let is_noted = spec.note(spec.rules[usize::from(rule.code)].name).is_some();
            if is_noted && events.binary_search(&trace.event_of(place)).is_err() {
                items.push((place, Pattern::Rule(rule.code, record.node.0)));
            }
        } else if record.kind == Kind::Role {
            // Without tallies, a new leader is the only sign that an election was won rather than repeated.
            items.extend((record.leads() && spec.rounds.is_empty()).then_some((place, Pattern::News)));
        } else if !matches!(detail, Detail::Return { outcome, .. } if !outcome.is_yes()) {
            items.push((place, Pattern::News));
        }
        false
    });
    let violations =
        run.violations().iter().map(|violation| trace.records_until(violation.event).saturating_sub(1));
    let notes = scope.notes.iter().map(|(place, _)| place.sent.unwrap_or_else(|| place.record(trace)));
    items.extend(
        violations
            .chain(notes)
            .filter(|record| records.contains(record))
            .map(|record| (record, Pattern::News)),
    );
    items.sort_by_cached_key(|(record, _)| *record as u64);
    items
}

/// Folds the middle of a sequence of repetitions, leaving one full cycle visible on each side.
fn fold(run: &dyn Cluster, repeats: &[(usize, Pattern)], lang: Lang) -> Option<Fold> {
    let mut period = Vec::new();
    for (_, pattern) in repeats {
        if !period.contains(pattern) {
            period.push(*pattern);
        }
    }
    let after = repeats.len().checked_sub(period.len()).filter(|after| *after >= period.len().max(1))?;
    let records = event_start(run, repeats[period.len() - 1].0)..event_start(run, repeats[after].0);
    let folded =
        || repeats.iter().filter(|(record, _)| records.contains(record)).map(|(_, pattern)| *pattern);
    let rounds = folded().filter(|pattern| matches!(pattern, Pattern::Round(..))).count();
    let messages = folded().filter(|pattern| matches!(pattern, Pattern::Message(..))).count();
    let fails = |pattern| {
        matches!(pattern, Pattern::Round(_, Some(RoundResult::Refused | RoundResult::Abandoned), ..))
    };
    let text = if rounds >= FOLDED_MIN && folded().filter(|pattern| fails(*pattern)).count() == rounds {
        said!(lang, "{rounds} more rounds fail in the same way", rounds)
    } else if rounds >= FOLDED_MIN {
        said!(lang, "{rounds} more rounds repeat this pattern", rounds)
    } else if rounds == 0 && messages >= 2 * FOLDED_MIN {
        said!(lang, "{messages} more messages repeat this pattern", messages)
    } else {
        return None;
    };
    Some(Fold { records, text })
}
