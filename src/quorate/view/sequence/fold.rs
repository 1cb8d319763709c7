//! Collapses (folds) rounds that repeat what the diagram has already shown since the last fault or successful request,
//! and the parts that an outline cuts.

use super::SequenceScope;
use super::selection::{MessageSelection, only_drawn};
use super::window::{count_messages, event_start};
use crate::model::{ArgKind, Lang, NoticeLevel, said};
use crate::rounds::{MessageRole, RoundResult, Rounds};
use crate::sim::{RecordDetail, RecordFilter, RecordKind, SimulatedRun};
use std::ops::Range;

/// The minimum number of repeated voting rounds that the sequence diagram collapses into one line. For messages
/// outside rounds, the minimum is twice as high.
const FOLDED_ROUNDS_MIN: usize = 3;

/// Rounds that exchange numbers repeat each other once these differ by less than this many thousandths.
const NUMBER_RESOLUTION: u32 = 50;

/// A collapsed range of the trace.
pub(super) struct FoldedRange {
    pub records: Range<usize>,
    /// What the range repeats, or else the number of messages that an outline cuts from it.
    pub repeats: Option<String>,
    pub messages: usize,
}

/// The key by which diagram items are compared to detect repetitions.
#[derive(Clone, Copy, PartialEq, Eq)]
enum RepetitionKey {
    /// A voting round, identified by its request type, its result, its vote count (0 if it was won) or the number that it sends, and the bit set
    /// of its requesters (0 unless it was won).
    Round(Option<u8>, Option<RoundResult>, u32, u128),
    /// A message outside any round: its code, its sender, and whether it is lost.
    Message(u8, u8, bool),
    /// A notable protocol rule that fired, identified by the rule's code and the node's ID.
    Rule(u8, u8),
    /// A significant event that resets the detection of repetitions.
    Reset,
}

/// Returns the repetitive trace ranges that the diagram collapses, and removes their rounds and messages from
/// `selection`.
pub(super) fn fold_repetitions(
    run: &dyn SimulatedRun,
    all: &Rounds,
    scope: &SequenceScope,
    selection: &mut MessageSelection,
    lang: Lang,
) -> Vec<FoldedRange> {
    let items = repetition_keys(run, all, scope, selection);
    let (mut seen, mut folds, mut first) = (Vec::new(), Vec::new(), 0);
    for (place, (_, pattern)) in items.iter().enumerate() {
        if *pattern == RepetitionKey::Reset || !seen.contains(pattern) {
            folds.extend(collapse_middle_repetitions(run, &items[first..place], lang));
            first = place + 1;
            if *pattern == RepetitionKey::Reset { seen.clear() } else { seen.push(*pattern) }
        }
    }
    folds.extend(collapse_middle_repetitions(run, &items[first..], lang));
    for cut in &scope.outline.cuts {
        // Faults are drawn even inside a cut, so each side counts its own messages.
        let faults = run.trace().select(cut.clone(), &[RecordKind::Fault, RecordKind::Change], &[]);
        let mut start = cut.start;
        for end in faults.into_iter().chain([cut.end]) {
            let records = std::mem::replace(&mut start, end)..end;
            let unread = all.unread.iter().map(|gap| gap.start.max(records.start)..gap.end.min(records.end));
            let unread = Vec::from_iter(unread.filter(|gap| !gap.is_empty()));
            let is_read = |record| records.contains(record) && !unread.iter().any(|gap| gap.contains(record));
            let read = all.messages.iter().filter(|own| is_read(&own.send_record) && own.from != own.to);
            let of_clients =
                run.trace().select(records.clone(), &[RecordKind::Call, RecordKind::Return], &[]);
            let skipped: usize = unread.iter().map(|gap| count_messages(run, gap.clone())).sum();
            let messages = read.count() + skipped + of_clients.len();
            folds.push(FoldedRange { records, repeats: None, messages });
        }
    }
    let is_folded = |record: usize| folds.iter().any(|fold| fold.records.contains(&record));
    for (round, is_drawn) in all.rounds.iter().zip(&mut selection.is_round_drawn) {
        *is_drawn &= !is_folded(round.start_record);
    }
    for (message, is_drawn) in all.messages.iter().zip(&mut selection.is_message_drawn) {
        let sent = message.request.map_or(message.send_record, |request| all.messages[request].send_record);
        *is_drawn &= message.round.map_or(!is_folded(sent), |round| selection.is_round_drawn[round]);
    }
    folds
}

/// Returns the record index and repetition key of every drawn item, in trace order.
fn repetition_keys(
    run: &dyn SimulatedRun,
    all: &Rounds,
    scope: &SequenceScope,
    selection: &MessageSelection,
) -> Vec<(usize, RepetitionKey)> {
    let (trace, spec, mut items) = (run.trace(), run.spec(), Vec::new());
    let (records, mut events) = (&scope.records, Vec::new());
    for (_, round) in only_drawn(&all.rounds, &selection.is_round_drawn) {
        let (tally, code) = (round.tally(), round.request.map(|request| spec.message_kind(request.code)));
        let result = tally.map(|tally| tally.result);
        let (votes, requesters) = match result {
            Some(RoundResult::Won) => (0, if round.is_all_to_all() { 0 } else { round.requesters.bits() }),
            Some(_) => (tally.map_or(0, |tally| tally.count.votes), 0),
            None => {
                let number = round.request.and_then(|request| {
                    let args = spec.messages.get(usize::from(request.code))?.args.iter().zip(request.args);
                    args.into_iter().find(|((_, kind), _)| *kind == ArgKind::Milli)
                });
                (number.map_or(0, |(_, number)| number / NUMBER_RESOLUTION), 0)
            }
        };
        items.push((round.start_record, RepetitionKey::Round(code, result, votes, requesters)));
        events.push(trace.event_of(round.start_record));
    }
    for (_, message) in only_drawn(&all.messages, &selection.is_message_drawn) {
        if message.round.is_none() && message.role != MessageRole::Copy && message.from != message.to {
            let is_lost = message.loss_reason(trace).is_some();
            items.push((
                message.send_record,
                RepetitionKey::Message(message.contents.code, message.from.0, is_lost),
            ));
        }
    }
    let filter =
        RecordFilter::of(&[RecordKind::Fault, RecordKind::Change, RecordKind::Return, RecordKind::Role])
            .and_rules(spec, NoticeLevel::Notable);
    trace.first(records.clone(), &filter, &mut |place, record| {
        let detail = record.detail();
        if let RecordDetail::Because { rule } = detail {
            let is_noted = spec.rule_note(spec.rules[usize::from(rule.code)].name).is_some();
            if is_noted && events.binary_search(&trace.event_of(place)).is_err() {
                items.push((place, RepetitionKey::Rule(rule.code, record.node.0)));
            }
        } else if record.kind == RecordKind::Role {
            // Without tallies, a new leader is the only sign that an election was won rather than repeated.
            items.extend((record.leads() && spec.rounds.is_empty()).then_some((place, RepetitionKey::Reset)));
        } else if !matches!(detail, RecordDetail::Return { outcome, .. } if !outcome.is_yes()) {
            items.push((place, RepetitionKey::Reset));
        }
        false
    });
    let violations =
        run.violations().iter().map(|violation| trace.records_until(violation.event).saturating_sub(1));
    let notes = scope
        .notes
        .iter()
        .map(|(place, _)| place.send_record.unwrap_or_else(|| place.preceding_record(trace)));
    items.extend(
        violations
            .chain(notes)
            .filter(|record| records.contains(record))
            .map(|record| (record, RepetitionKey::Reset)),
    );
    items.retain(|(record, _)| !scope.outline.cuts.iter().any(|cut| cut.contains(record)));
    items.extend(scope.outline.cuts.iter().map(|cut| (cut.start, RepetitionKey::Reset)));
    items.sort_by_cached_key(|(record, _)| *record as u64);
    items
}

/// Folds the middle of a sequence of repetitions, leaving one full cycle visible on each side.
fn collapse_middle_repetitions(
    run: &dyn SimulatedRun,
    repeats: &[(usize, RepetitionKey)],
    lang: Lang,
) -> Option<FoldedRange> {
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
    let rounds = folded().filter(|pattern| matches!(pattern, RepetitionKey::Round(..))).count();
    let messages = folded().filter(|pattern| matches!(pattern, RepetitionKey::Message(..))).count();
    let fails = |pattern| {
        matches!(pattern, RepetitionKey::Round(_, Some(RoundResult::Refused | RoundResult::Abandoned), ..))
    };
    let text = if rounds >= FOLDED_ROUNDS_MIN && folded().filter(|pattern| fails(*pattern)).count() == rounds
    {
        said!(lang, "{rounds} more rounds fail in the same way", rounds)
    } else if rounds >= FOLDED_ROUNDS_MIN {
        said!(lang, "{rounds} more rounds repeat this pattern", rounds)
    } else if rounds == 0 && messages >= 2 * FOLDED_ROUNDS_MIN {
        said!(lang, "{messages} more messages repeat this pattern", messages)
    } else {
        return None;
    };
    Some(FoldedRange { records, repeats: Some(text), messages: 0 })
}
