//! Finds the trace records in which given messages are sent, and delivered or lost, in a single resumable pass.

use super::message_name::{MessageName, MessageSelector};
use super::record::RecordKind;
use super::trace::Trace;
use crate::model::Spec;
use std::collections::BTreeMap;

/// The indices of the trace records at the start and end of a message's transit.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct MessageRecords {
    /// The index of the trace record in which the message is sent.
    pub sent: usize,
    /// The index of the trace record in which the message arrives or is lost, or `None` if it is still in flight
    /// when the trace ends.
    pub end: Option<usize>,
}

/// A resumable search for the trace records of some messages.
#[derive(Clone, Debug)]
pub struct MessageRecordSearch {
    /// The records found so far for each wanted message, keyed by its packed name.
    records_by_message: BTreeMap<u64, Option<MessageRecords>>,
    /// The number of wanted messages whose delivery or loss has not been found yet.
    unresolved_count: usize,
    records_scanned: usize,
}

fn resolve_message_name(which: MessageSelector, trace: &Trace, spec: &Spec) -> Option<MessageName> {
    match which {
        MessageSelector::Named(name) => Some(name),
        MessageSelector::Numbered(number) => trace.numbered(number, spec),
    }
}

impl MessageRecordSearch {
    /// Begins the search for the wanted messages.
    #[must_use]
    pub fn new(wanted: &[MessageSelector], trace: &Trace, spec: &Spec) -> Self {
        let mut records_by_message = BTreeMap::new();
        records_by_message.extend(
            wanted
                .iter()
                .filter_map(|which| Some((resolve_message_name(*which, trace, spec)?.packed(), None))),
        );
        Self { unresolved_count: records_by_message.len(), records_by_message, records_scanned: 0 }
    }

    /// Reads at most `most` further records, and returns whether the search is finished.
    pub fn follow(&mut self, trace: &Trace, spec: &Spec, most: usize) -> bool {
        for record in trace.records().iter().skip(self.records_scanned).take(most) {
            if self.unresolved_count == 0 {
                break;
            }
            let place = self.records_scanned;
            self.records_scanned += 1;
            let name = trace.message(record, spec);
            match name.and_then(|name| self.records_by_message.get_mut(&name.packed())) {
                Some(unsent @ None) if record.kind == RecordKind::Send => {
                    *unsent = Some(MessageRecords { sent: place, end: None });
                }
                Some(Some(MessageRecords { sent, end: end @ None })) if record.sent() == Some(*sent) => {
                    *end = Some(place);
                    self.unresolved_count -= 1;
                }
                Some(_) | None => {}
            }
        }
        self.unresolved_count == 0 || self.records_scanned >= trace.records().len()
    }

    /// Returns the records found so far for a wanted message, or `None` if it has not been sent.
    #[must_use]
    pub fn of(&self, which: MessageSelector, trace: &Trace, spec: &Spec) -> Option<MessageRecords> {
        *self.records_by_message.get(&resolve_message_name(which, trace, spec)?.packed())?
    }
}
