//! Lists the items that a diagram draws, in the order of the trace.

use super::selection::{RETRIES, only_drawn};
use super::steps::SequenceBuilder;
use crate::model::NodeId;
use crate::rounds::MessageRole;
use crate::sim::{InputKind, RecordFilter, RecordKind};
use std::collections::BTreeMap;

/// An item to add to the diagram. Items for the same record are drawn in the order of these variants.
#[derive(Clone, Copy)]
pub(super) enum SequenceItem {
    /// The end of a collapsed range of repeated rounds, given by its index in `folds`.
    FoldEnd(usize),
    /// A client request arrives. Contains the index of the record in which it was sent.
    RequestArrival(usize),
    /// A message arrives or is lost.
    MessageEnd(usize),
    /// A node finishes counting the votes of a round.
    TallyEnd(usize, NodeId),
    /// Any other record.
    OtherRecord,
    RoundStart(usize),
    MessageSent(usize),
    /// A violation, by its index.
    Violation(usize),
    /// A node sends the reply that a client gets, loses or follows in the record with this index.
    ReplySent(usize),
    /// An author's note, by index.
    Note(usize),
}

impl SequenceBuilder<'_> {
    /// Returns each item with its record and its event. An event without records has the index of the next record.
    pub(super) fn collect_items(&mut self) -> Vec<(usize, u32, SequenceItem)> {
        use RecordKind::{Call, Return, Unheard};
        let records = &self.scope.records;
        let mut all: Vec<(usize, u64, SequenceItem)> = Vec::new();
        all.extend(
            self.folds
                .iter()
                .enumerate()
                .map(|(fold, own)| (own.records.end, 0, SequenceItem::FoldEnd(fold))),
        );
        for (place, message) in only_drawn(&self.rounds.messages, &self.selection.is_message_drawn) {
            all.push((message.send_record, 6, SequenceItem::MessageSent(place)));
            all.extend(message.end_record.map(|end| (end, 2, SequenceItem::MessageEnd(place))));
        }
        for (place, round) in only_drawn(&self.rounds.rounds, &self.selection.is_round_drawn) {
            // Place the heading at the first request, which may be sent long after the rule that opens the round.
            let requests = round.messages.iter().filter(|message| self.selection.is_message_drawn[**message]);
            let requests = requests
                .map(|message| &self.rounds.messages[*message])
                .filter(|message| message.role == MessageRole::Request);
            let first = requests.map(|message| message.send_record).min();
            let start = match first {
                Some(first) if round.start_record < records.start || round.is_all_to_all() => first,
                Some(_) | None => round.start_record.max(records.start),
            };
            all.push((start, 5, SequenceItem::RoundStart(place)));
            let ends = round.tallies.iter().filter_map(|tally| Some((tally.end_record?, tally.node)));
            all.extend(
                ends.filter(|(end, _)| *end >= start)
                    .map(|(end, node)| (end, 3, SequenceItem::TallyEnd(place, node))),
            );
        }
        let filter = self.item_record_filter();
        // Among the main events, only those that send or receive a message have notes.
        let main_events = self
            .scope
            .outline
            .kept_messages
            .as_ref()
            .map(|_| all.iter().map(|(record, ..)| self.trace.event_of(*record)).collect());
        let (arrivals, mut omitted, mut linked) = (self.request_arrivals(), Vec::new(), Vec::new());
        self.trace.first(records.clone(), &filter, &mut |place, record| {
            let is_of_client = matches!(record.kind, Call | Return | Unheard);
            let is_minor = main_events.as_ref().is_some_and(|events: &Vec<u32>| {
                is_of_client
                    || record.kind == RecordKind::Because && !events.contains(&self.trace.event_of(place))
            });
            if !is_minor && (!is_of_client || !self.is_folded(place)) {
                let arrival = arrivals.get(&place).map(|event| *event as u32);
                if let Some(event) = arrival.filter(|event| self.is_ineffective_retry(place, *event)) {
                    omitted.push(event);
                    return false;
                } else if record.kind == RecordKind::Because && omitted.contains(&self.trace.event_of(place))
                {
                    return false;
                }
                all.push((place, 4, SequenceItem::OtherRecord));
                if let Some(event) = arrival {
                    linked.push((
                        self.trace.records_until(event - 1),
                        event,
                        1,
                        SequenceItem::RequestArrival(place),
                    ));
                } else if record.kind == Call && self.is_recorded_request(record) {
                    all.push((place, 5, SequenceItem::RequestArrival(place)));
                }
                let link = self.trace.link(self.trace.event_of(place)).filter(|_| is_of_client);
                if let Some(link) = link.filter(|link| link.input == InputKind::Reply) {
                    let [first, next] =
                        [link.cause - 1, link.cause].map(|event| self.trace.records_until(event));
                    let last = next.saturating_sub(1).max(first);
                    linked.extend((last >= records.start).then_some((
                        last,
                        link.cause,
                        7,
                        SequenceItem::ReplySent(place),
                    )));
                }
            }
            false
        });
        for (place, violation) in self.formatter.run.violations().iter().enumerate() {
            let last = self.trace.records_until(violation.event).saturating_sub(1);
            all.extend(records.contains(&last).then_some((last, 7, SequenceItem::Violation(place))));
        }
        for (note, (place, _)) in self.scope.notes.iter().enumerate() {
            let record = place.preceding_record(self.trace);
            all.extend((place.send_record.unwrap_or(record) >= records.start).then_some((
                record,
                7,
                SequenceItem::Note(note),
            )));
        }
        // The rounds may have been read beyond the end of the diagram.
        all.retain(|(record, ..)| *record < records.end);
        if !omitted.is_empty() {
            self.selection.name_omission(RETRIES);
        }
        linked.extend(
            all.into_iter().map(|(record, rank, item)| (record, self.trace.event_of(record), rank, item)),
        );
        linked.sort_by_cached_key(|(record, event, rank, _)| {
            (*record as u64) << 35 | u64::from(*event) << 3 | rank
        });
        linked.into_iter().map(|(record, event, _, item)| (record, event, item)).collect()
    }

    /// Returns the filter for records that may be drawn on their own, outside any message or round.
    fn item_record_filter(&self) -> RecordFilter {
        use RecordKind::{Boot, Call, Change, Crash, Decide, Pause, Resume, Return, Role, Unheard};
        let spec = self.formatter.spec;
        let mut filter = RecordFilter::of(&[
            Call,
            Return,
            Unheard,
            Boot,
            Crash,
            Pause,
            Resume,
            Role,
            RecordKind::Fault,
            Change,
        ]);
        for (_, code) in
            spec.rules.iter().zip(0..=u8::MAX).filter(|(rule, _)| spec.rule_note(rule.name).is_some())
        {
            filter = filter.and(RecordKind::Because, code);
        }
        if spec.byzantine.is_some() {
            filter = filter.and(Decide, 0);
        }
        filter
    }

    /// Maps the record of each client request in the diagram to the event in which it arrives or is lost.
    fn request_arrivals(&self) -> BTreeMap<usize, usize> {
        let (trace, records, mut arrivals) = (self.trace, &self.scope.records, BTreeMap::new());
        let links = records.clone().last().map_or(&[][..], |last| {
            trace.stored_links(trace.event_of(records.start)..trace.event_of(last) + 1)
        });
        for link in links.iter().filter(|link| link.input == InputKind::Request) {
            let call = (trace.records_until(link.cause - 1)..trace.records_until(link.cause)).find(|place| {
                let record = &trace.records()[*place];
                record.kind == RecordKind::Call && record.node == link.node && !arrivals.contains_key(place)
            });
            arrivals.extend(call.map(|call| (call, link.event as usize)));
        }
        arrivals
    }
}
