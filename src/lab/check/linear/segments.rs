//! A fallback that checks an object's history segment by segment, after the search for a complete linearization has
//! exhausted its budget.
//!
//! A few dozen overlapping operations can make the search inconclusive, even if later responses clearly contradict
//! each other. The events are therefore checked again in chronological order by a [`Lineariser`], which restarts as
//! soon as a response reveals the object's state.

use super::moments::Event;
use super::online::{Lineariser, OnlineVerdict};
use super::verdict::LinearizabilityViolation;
use super::{Call, Object, ObjectResponse};
use std::collections::BTreeMap;

/// The limit on the checker's work for one response, measured as the total size of the search states copied. This
/// takes about 0.1 ms.
const WORK_PER_EVENT_MAX: u64 = 1 << 11;
/// Converts the online checker's cost of copying search states to budget units. One budget unit is the cost of
/// examining one operation.
const COPIES_PER_WORK_UNIT: u64 = 16;

/// A range of an object's history for which the linearizability check was inconclusive.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct InconclusiveRange {
    /// The invocation or return at which there became too many possible orders.
    pub from: Event,
    /// The return that revealed the object's state again, or `None` if the range extends to the end of the history.
    pub until: Option<Event>,
}

/// The result of checking one object segment by segment.
pub(super) enum SegmentCheckResult {
    /// An order of the operations that explains all responses.
    Linearizable(Vec<u32>),
    /// These ranges are inconclusive, and the rest of the history is linearizable.
    Inconclusive(Vec<InconclusiveRange>),
    /// No valid order exists.
    NotLinearizable(LinearizabilityViolation),
}

/// Feeds one object's events to an online checker, and records the ranges in which it is inconclusive.
pub(super) struct SegmentChecker {
    checker: Lineariser,
    /// The unprocessed events as (time, operation index, response), latest first. An invocation has no response.
    remaining_events: Vec<(u64, u32, Option<ObjectResponse>)>,
    /// Maps an operation's index in the checker to its index in the history. `checker_indices` is the inverse.
    history_indices: Vec<u32>,
    checker_indices: BTreeMap<u32, u32>,
    pending_op_count: u64,
    inconclusive_ranges: Vec<InconclusiveRange>,
}

impl SegmentChecker {
    pub(super) fn new(object: &Object, calls: &[Call], op_indices: &[u32]) -> Self {
        let mut remaining_events = Vec::with_capacity(2 * op_indices.len());
        for op_index in op_indices {
            let call = &calls[*op_index as usize];
            remaining_events.push((call.called, *op_index, None));
            remaining_events.extend(call.returned.map(|(at, response)| (at, *op_index, Some(response))));
        }
        remaining_events.sort_by_cached_key(|(at, ..)| !*at);
        Self {
            checker: Lineariser::with(object.clone(), WORK_PER_EVENT_MAX),
            remaining_events,
            history_indices: Vec::new(),
            checker_indices: BTreeMap::new(),
            pending_op_count: 0,
            inconclusive_ranges: Vec::new(),
        }
    }

    /// Whether nothing is left to check.
    pub(super) fn is_finished(&self) -> bool {
        self.remaining_events.is_empty() || self.checker.so_far() == OnlineVerdict::Not
    }

    /// Processes events until about `work_limit` is spent, and returns the work done. Both are measured in
    /// operations examined.
    pub(super) fn advance(&mut self, calls: &[Call], work_limit: u64) -> u64 {
        let mut spent = 0;
        while spent < work_limit && self.checker.so_far() != OnlineVerdict::Not {
            let Some((at, place, response)) = self.remaining_events.pop() else { break };
            let (Call { process, key, doing, .. }, before) = (calls[place as usize], self.checker.copied());
            match response {
                None => {
                    let number = self.checker.called(at, process, key, doing);
                    self.history_indices.push(place);
                    self.checker_indices.insert(place, number);
                    self.pending_op_count += 1;
                }
                Some(response) => {
                    let number = self.checker_indices.get(&place).copied().unwrap_or_default();
                    self.checker.returned(at, number, response);
                    self.pending_op_count -= 1;
                }
            }
            self.update_inconclusive_ranges(Event { at, place, is_return: response.is_some() });
            // Each event scans all pending operations.
            spent += 1 + (self.checker.copied() - before + self.pending_op_count) / COPIES_PER_WORK_UNIT;
        }
        spent
    }

    /// Starts or ends an inconclusive range if the verdict changed at this event.
    fn update_inconclusive_ranges(&mut self, event: Event) {
        let open = self.inconclusive_ranges.last_mut().filter(|last| last.until.is_none());
        match (self.checker.so_far() == OnlineVerdict::Undecided, open) {
            (true, None) => self.inconclusive_ranges.push(InconclusiveRange { from: event, until: None }),
            (false, Some(last)) => last.until = Some(event),
            (true, Some(_)) | (false, None) => {}
        }
    }

    /// Returns the linearizability result for the object. Any unprocessed part of the history is reported as
    /// inconclusive.
    pub(super) fn finish(mut self) -> SegmentCheckResult {
        let to_history_indices = |numbers: Vec<u32>| -> Vec<u32> {
            numbers.into_iter().map(|number| self.history_indices[number as usize]).collect()
        };
        if let Some(failure) = self.checker.failure() {
            let stuck = self.history_indices[failure.stuck as usize];
            let (prefix, unordered) =
                (to_history_indices(failure.prefix), to_history_indices(failure.unordered));
            return SegmentCheckResult::NotLinearizable(LinearizabilityViolation {
                stuck,
                prefix,
                unordered,
                ..failure
            });
        }
        let order = to_history_indices(self.checker.order());
        if let Some((at, place, response)) = self.remaining_events.pop()
            && self.inconclusive_ranges.last().is_none_or(|last| last.until.is_some())
        {
            let from = Event { at, place, is_return: response.is_some() };
            self.inconclusive_ranges.push(InconclusiveRange { from, until: None });
        }
        if self.inconclusive_ranges.is_empty() {
            SegmentCheckResult::Linearizable(order)
        } else {
            SegmentCheckResult::Inconclusive(self.inconclusive_ranges)
        }
    }
}
