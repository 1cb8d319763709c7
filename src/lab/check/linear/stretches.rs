//! The operations on one object, checked stretch by stretch after the search for a whole order was given up.
//!
//! A few dozen overlapping operations that the search cannot order leave the whole history undecided,
//! although the answers after them may well contradict each other. So the events are checked once more in the
//! order of time by a [`Lineariser`], which starts anew as soon as an answer reveals what the object holds.

use super::moments::Event;
use super::running::{Lineariser, SoFar};
use super::verdict::Failure;
use super::{Answer, Call, Object};
use std::collections::BTreeMap;

/// The number of parts of configurations that may be copied at a return. This takes a tenth of a ms.
const EFFORT: u64 = 1 << 11;
/// The number of parts that are copied in the time in which a search examines an operation.
const PARTS: u64 = 16;

/// A stretch of the operations on an object that was neither explained nor refuted.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Doubt {
    /// The call or return from which on too many orders were possible.
    pub from: Event,
    /// The return that showed what the object holds; `None` if none did.
    pub until: Option<Event>,
}

/// The result for one object.
pub(super) enum Ended {
    /// An order explains all answers.
    Order(Vec<u32>),
    /// Some stretches are undecided; the others have an order.
    Doubts(Vec<Doubt>),
    /// There is no order.
    Not(Failure),
}

/// A check of one object that goes through its events.
pub(super) struct Stretches {
    run: Lineariser,
    /// The calls and returns in the order of time, the latest first.
    events: Vec<(u64, u32, Option<Answer>)>,
    /// The operations by their numbers in the run, and these numbers by operation.
    places: Vec<u32>,
    numbers: BTreeMap<u32, u32>,
    /// The number of operations under way.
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

    /// Continues for about `looks` operations examined. Returns the number of those that it examined.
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
            // Each event looks through all that is under way.
            spent += 1 + (self.run.copied() - before + self.open) / PARTS;
        }
        spent
    }

    /// Notes where a doubt begins and ends.
    fn note(&mut self, event: Event) {
        let open = self.doubts.last_mut().filter(|last| last.until.is_none());
        match (self.run.so_far() == SoFar::Undecided, open) {
            (true, None) => self.doubts.push(Doubt { from: event, until: None }),
            (false, Some(last)) => last.until = Some(event),
            (true, Some(_)) | (false, None) => {}
        }
    }

    /// The result so far. Events that are left make the rest of the history undecided.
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
