//! The queue of future events: a heap of small keys, and a slab that holds the events.

use crate::model::Time;
use std::cmp::Reverse;
use std::collections::{BinaryHeap, VecDeque};

/// An event's time (64 bits), tie-breaking sequence number (32 bits) and slab slot (32 bits), packed into one
/// integer for fast comparison.
type EventKey = u128;

const fn pack_key(at: Time, seq: u32, slot: u32) -> EventKey {
    (at.0 as u128) << 64 | (seq as u128) << 32 | slot as u128
}

const fn time_of(key: EventKey) -> Time {
    Time((key >> 64) as u64)
}

const fn slot_of(key: EventKey) -> u32 {
    key as u32
}

/// A priority queue ordered by time, then by order of scheduling.
#[derive(Clone, Debug)]
pub(crate) struct Queue<E> {
    heap: BinaryHeap<Reverse<EventKey>>,
    /// The keys of events scheduled with no delay, such as a node's messages to itself. They are already in order,
    /// so they bypass the heap, where each would be sifted all the way up and down.
    zero_delay_keys: VecDeque<EventKey>,
    /// The time of the last event that was removed.
    now: Time,
    /// Whether the last event that was removed had been scheduled with `push_ahead`.
    pub(super) was_ahead: bool,
    slab: Vec<E>,
    free_slots: Vec<u32>,
    /// The tie-breaking sequence number of the next event that is scheduled with `push`.
    next_seq: u32,
    /// The tie-breaking sequence number of the next event that is scheduled with `push_ahead`.
    next_priority_seq: u32,
}

/// The first tie-breaking sequence number for events scheduled with `push_ranked`. Lower numbers are for events
/// scheduled with `push_ahead`.
const FIRST_RANKED_SEQ: u32 = 1 << 29;
const FIRST_ORDINARY_SEQ: u32 = 1 << 30;

impl<E: Copy> Queue<E> {
    /// An empty queue.
    #[must_use]
    pub(crate) const fn new() -> Self {
        Self {
            heap: BinaryHeap::new(),
            zero_delay_keys: VecDeque::new(),
            now: Time(0),
            was_ahead: false,
            slab: Vec::new(),
            free_slots: Vec::new(),
            next_seq: FIRST_ORDINARY_SEQ,
            next_priority_seq: 0,
        }
    }

    /// Schedules an event.
    #[inline]
    pub(crate) fn push(&mut self, at: Time, event: E) {
        let slot = self.store_in_slab(event);
        self.schedule(at, slot);
    }

    /// Enqueues a stored event. This is not inlined, so that [`Self::push`] can be inlined and build the event
    /// directly in its slot.
    #[inline(never)]
    fn schedule(&mut self, at: Time, slot: u32) {
        let key = pack_key(at, self.next_seq, slot);
        if at == self.now && self.zero_delay_keys.back().is_none_or(|last| *last < key) {
            self.zero_delay_keys.push_back(key);
        } else {
            self.heap.push(Reverse(key));
        }
        self.next_seq += 1;
    }

    /// Schedules an event before all events of the same time that were scheduled with [`Self::push`].
    pub(crate) fn push_ahead(&mut self, at: Time, event: E) {
        let key = pack_key(at, self.next_priority_seq, self.store_in_slab(event));
        self.heap.push(Reverse(key));
        self.next_priority_seq += 1;
    }

    /// Schedules an event between simultaneous events from `push_ahead` and those from `push`. Ties are broken by
    /// `rank`, so the order does not depend on when the event was scheduled.
    pub(super) fn push_ranked(&mut self, at: Time, rank: u32, event: E) {
        let key = pack_key(at, FIRST_RANKED_SEQ + rank, self.store_in_slab(event));
        self.heap.push(Reverse(key));
    }

    /// Removes the matching events, which must all have been scheduled with `push_ranked`. Their slab slots are not
    /// reused.
    pub(super) fn cancel_ranked(&mut self, matches: impl Fn(&E) -> bool) {
        self.heap.retain(|Reverse(key)| !matches(&self.slab[slot_of(*key) as usize]));
    }

    /// Puts an event into the slab, and returns its slot.
    #[inline]
    fn store_in_slab(&mut self, event: E) -> u32 {
        match self.free_slots.pop() {
            Some(slot) => {
                self.slab[slot as usize] = event;
                slot
            }
            None => {
                self.slab.push(event);
                self.slab.len() as u32 - 1
            }
        }
    }

    /// Removes and returns the next event with its time.
    #[cfg(test)]
    fn pop(&mut self) -> Option<(Time, E)> {
        self.pop_until(Time(u64::MAX)).map(|(at, event)| (at, *event))
    }

    /// Removes and returns the next event with its time, unless that is after `until`.
    #[inline]
    pub(super) fn pop_until(&mut self, until: Time) -> Option<(Time, &E)> {
        let slot = self.pop_next_slot(until)?;
        Some((self.now, &self.slab[slot as usize]))
    }

    /// Dequeues the next event at or before `until`, and frees and returns its slot.
    fn pop_next_slot(&mut self, until: Time) -> Option<u32> {
        let key = self.peek_key().filter(|key| time_of(*key) <= until)?;
        if self.zero_delay_keys.front() == Some(&key) {
            self.zero_delay_keys.pop_front();
        } else {
            self.heap.pop();
        }
        (self.now, self.was_ahead) = (time_of(key), ((key >> 32) as u32) < FIRST_RANKED_SEQ);
        self.free_slots.push(slot_of(key));
        Some(slot_of(key))
    }

    /// The time of the next event.
    #[must_use]
    pub(crate) fn next_at(&self) -> Option<Time> {
        self.peek_key().map(time_of)
    }

    fn peek_key(&self) -> Option<EventKey> {
        match (self.zero_delay_keys.front(), self.heap.peek()) {
            (Some(key), Some(Reverse(other))) => Some(*key.min(other)),
            (Some(key), None) | (None, Some(Reverse(key))) => Some(*key),
            (None, None) => None,
        }
    }

    /// The number of events in the queue.
    #[must_use]
    pub(crate) fn len(&self) -> usize {
        self.heap.len() + self.zero_delay_keys.len()
    }

    /// Returns the approximate memory that a clone of the queue takes, in bytes.
    pub(super) fn approx_bytes(&self) -> usize {
        self.len() * size_of::<EventKey>() + self.slab.len() * (size_of::<E>() + size_of::<u32>())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn ties_keep_the_order_of_scheduling() {
        let mut queue = Queue::new();
        for (at, event) in [(5, 'b'), (1, 'a'), (5, 'c'), (5, 'd')] {
            queue.push(Time(at), event);
        }
        let order: String = std::iter::from_fn(|| queue.pop().map(|(_, event)| event)).collect();
        assert_eq!(order, "abcd");
    }

    #[test]
    fn events_without_a_delay_take_their_turn() {
        let mut queue = Queue::new();
        for (at, event) in [(5, 'a'), (5, 'd'), (6, 'g')] {
            queue.push(Time(at), event);
        }
        assert_eq!(queue.pop(), Some((Time(5), 'a')));
        queue.push(Time(5), 'e');
        queue.push_ahead(Time(5), 'c');
        queue.push(Time(5), 'f');
        queue.push(Time(4), 'b');
        assert_eq!((queue.len(), queue.next_at()), (6, Some(Time(4))));
        let order: String = std::iter::from_fn(|| queue.pop().map(|(_, event)| event)).collect();
        assert_eq!(order, "bcdefg");
        assert_eq!(queue.len(), 0);
    }

    #[test]
    fn ranked_events_keep_their_position_when_they_are_rescheduled() {
        let mut queue = Queue::new();
        queue.push_ranked(Time(9), 0, 'b');
        queue.push_ranked(Time(5), 1, 'c');
        queue.push(Time(5), 'd');
        queue.push_ahead(Time(5), 'a');
        queue.cancel_ranked(|event| *event == 'b');
        queue.push_ranked(Time(5), 0, 'b');
        assert_eq!(queue.pop_until(Time(4)), None);
        let order: String = std::iter::from_fn(|| queue.pop().map(|(_, event)| event)).collect();
        assert_eq!(order, "abcd");
    }

    #[test]
    fn what_is_put_ahead_comes_first_in_its_moment_and_in_order() {
        let mut queue = Queue::new();
        for (at, event) in [(5, 'd'), (1, 'a')] {
            queue.push(Time(at), event);
        }
        for event in ['b', 'c'] {
            queue.push_ahead(Time(5), event);
        }
        let order: String = std::iter::from_fn(|| queue.pop().map(|(_, event)| event)).collect();
        assert_eq!(order, "abcd");
    }
}
