//! A fallback that checks an object's history segment by segment, after the search for a complete linearization has
//! exhausted its budget.
//!
//! A few dozen overlapping operations can make the search inconclusive, even if later responses clearly contradict
//! each other. The events are therefore checked again in chronological order by a [`Lineariser`], which restarts as
//! soon as a response reveals the object's state.

use super::moments::Event;
use super::running::{Lineariser, SoFar};
use super::verdict::Failure;
use super::{Answer, Call, Object};
use std::collections::BTreeMap;

/// The limit on the checker's work for one response, measured as the total size of the search states copied. This
/// takes about 0.1 ms.
const EFFORT: u64 = 1 << 11;
/// Converts the online checker's cost of copying search states to budget units. One budget unit is the cost of
/// examining one operation.
const PARTS: u64 = 16;

/// A range of an object's history for which the linearizability check was inconclusive.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Doubt {
    /// The invocation or return at which there became too many possible orders.
    pub from: Event,
    /// The return that revealed the object's state again, or `None` if the range extends to the end of the history.
    pub until: Option<Event>,
}

/// The result of checking one object segment by segment.
pub(super) enum Ended {
    /// An order of the operations that explains all responses.
    Order(Vec<u32>),
    /// These ranges are inconclusive, and the rest of the history is linearizable.
    Doubts(Vec<Doubt>),
    /// No valid order exists.
    Not(Failure),
}

/// Feeds one object's events to an online checker, and records the ranges in which it is inconclusive.
pub(super) struct Stretches {
    run: Lineariser,
    /// The unprocessed events as (time, operation index, response), latest first. An invocation has no response.
    events: Vec<(u64, u32, Option<Answer>)>,
    /// Maps an operation's index in the checker to its index in the history. `checker_indices` is the inverse.
    places: Vec<u32>,
    numbers: BTreeMap<u32, u32>,
    open: u64,
    doubts: Vec<Doubt>,
}

impl Stretches {
    pub(super) fn new(object: &Object, calls: &[Call], places: &[u32]) -> Self {
        let mut events = Vec::with_capacity(2 * places.len());
        for place in places {
            let call = &calls[*place as usize];
            events.push((call.called, *place, None));
            events.extend(call.returned.map(|(at, told)| (at, *place, Some(told))));
        }
        events.sort_by_cached_key(|(at, ..)| !*at);
        Self {
            run: Lineariser::with(object.clone(), EFFORT),
            events,
            places: Vec::new(),
            numbers: BTreeMap::new(),
            open: 0,
            doubts: Vec::new(),
        }
    }

    /// Whether nothing is left to check.
    pub(super) fn is_over(&self) -> bool {
        self.events.is_empty() || self.run.so_far() == SoFar::Not
    }

    /// Processes events until about `work_limit` is spent, and returns the work done. Both are measured in
    /// operations examined.
    pub(super) fn advance(&mut self, calls: &[Call], looks: u64) -> u64 {
        let mut spent = 0;
        while spent < looks && self.run.so_far() != SoFar::Not {
            let Some((at, place, told)) = self.events.pop() else { break };
            let (Call { process, key, doing, .. }, before) = (calls[place as usize], self.run.copied());
            match told {
                None => {
                    let number = self.run.called(at, process, key, doing);
                    self.places.push(place);
                    self.numbers.insert(place, number);
                    self.open += 1;
                }
                Some(told) => {
                    let number = self.numbers.get(&place).copied().unwrap_or_default();
                    self.run.returned(at, number, told);
                    self.open -= 1;
                }
            }
            self.note(Event { at, place, is_return: told.is_some() });
            // Each event scans all pending operations.
            spent += 1 + (self.run.copied() - before + self.open) / PARTS;
        }
        spent
    }

    /// Starts or ends an inconclusive range if the verdict changed at this event.
    fn note(&mut self, event: Event) {
        let open = self.doubts.last_mut().filter(|last| last.until.is_none());
        match (self.run.so_far() == SoFar::Undecided, open) {
            (true, None) => self.doubts.push(Doubt { from: event, until: None }),
            (false, Some(last)) => last.until = Some(event),
            (true, Some(_)) | (false, None) => {}
        }
    }

    /// Returns the linearizability result for the object. Any unprocessed part of the history is reported as
    /// inconclusive.
    pub(super) fn end(mut self) -> Ended {
        let whole = |numbers: Vec<u32>| -> Vec<u32> {
            numbers.into_iter().map(|number| self.places[number as usize]).collect()
        };
        if let Some(failure) = self.run.failure() {
            let stuck = self.places[failure.stuck as usize];
            let (prefix, unordered) = (whole(failure.prefix), whole(failure.unordered));
            return Ended::Not(Failure { stuck, prefix, unordered, ..failure });
        }
        let order = whole(self.run.order());
        if let Some((at, place, told)) = self.events.pop()
            && self.doubts.last().is_none_or(|last| last.until.is_some())
        {
            let from = Event { at, place, is_return: told.is_some() };
            self.doubts.push(Doubt { from, until: None });
        }
        if self.doubts.is_empty() { Ended::Order(order) } else { Ended::Doubts(self.doubts) }
    }
}
