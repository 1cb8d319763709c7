//! Finds the trace records in which given messages are sent, and delivered or lost, in a single resumable pass.

use super::name::{MessageName, Which};
use super::record::Kind;
use super::trace::Trace;
use crate::model::Spec;
use std::collections::BTreeMap;

/// The indices of the trace records at the start and end of a message's transit.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Journey {
    /// The index of the trace record in which the message is sent.
    pub sent: usize,
    /// The index of the trace record in which the message arrives or is lost, or `None` if it is still in flight
    /// when the trace ends.
    pub end: Option<usize>,
}

/// A resumable search for the trace records of some messages.
#[derive(Clone, Debug)]
pub struct Journeys {
    /// The records found so far for each wanted message, keyed by its packed name.
    found: BTreeMap<u64, Option<Journey>>,
    /// The number of wanted messages whose delivery or loss has not been found yet.
    open: usize,
    read: usize,
}

fn name(which: Which, trace: &Trace, spec: &Spec) -> Option<MessageName> {
    match which {
        Which::Named(name) => Some(name),
        Which::Numbered(number) => trace.numbered(number, spec),
    }
}

impl Journeys {
    /// Begins the search for the wanted messages.
    #[must_use]
    pub fn new(wanted: &[Which], trace: &Trace, spec: &Spec) -> Self {
        let mut found = BTreeMap::new();
        found.extend(wanted.iter().filter_map(|which| Some((name(*which, trace, spec)?.packed(), None))));
        Self { open: found.len(), found, read: 0 }
    }

    /// Reads at most `most` further records, and returns whether the search is finished.
    pub fn follow(&mut self, trace: &Trace, spec: &Spec, most: usize) -> bool {
        for record in trace.records().iter().skip(self.read).take(most) {
            if self.open == 0 {
                break;
            }
            let place = self.read;
            self.read += 1;
            let name = trace.message(record, spec);
            match name.and_then(|name| self.found.get_mut(&name.packed())) {
                Some(unsent @ None) if record.kind == Kind::Send => {
                    *unsent = Some(Journey { sent: place, end: None });
                }
                Some(Some(Journey { sent, end: end @ None })) if record.sent() == Some(*sent) => {
                    *end = Some(place);
                    self.open -= 1;
                }
                Some(_) | None => {}
            }
        }
        self.open == 0 || self.read >= trace.records().len()
    }

    /// Returns the records found so far for a wanted message, or `None` if it has not been sent.
    #[must_use]
    pub fn of(&self, which: Which, trace: &Trace, spec: &Spec) -> Option<Journey> {
        *self.found.get(&name(which, trace, spec)?.packed())?
    }
}
