//! Finds where some messages are sent and where they end, in a single pass over a trace that can be interrupted.

use super::name::{MessageName, Which};
use super::record::Kind;
use super::trace::Trace;
use crate::model::Spec;
use std::collections::BTreeMap;

/// The records of a message, by their indices.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Journey {
    /// The record of its sending.
    pub sent: usize,
    /// The record in which it arrives or is lost; `None` if it is still in flight when the trace ends.
    pub end: Option<usize>,
}

/// A search for the journeys of some messages.
#[derive(Clone, Debug)]
pub struct Journeys {
    /// The wanted messages, by their packed names.
    found: BTreeMap<u64, Option<Journey>>,
    /// The number of wanted messages whose end is not found yet.
    open: usize,
    /// The number of records that were read.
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

    /// The journey of a wanted message, as far as the trace is read; `None` if the message is not sent.
    #[must_use]
    pub fn of(&self, which: Which, trace: &Trace, spec: &Spec) -> Option<Journey> {
        *self.found.get(&name(which, trace, spec)?.packed())?
    }
}
