//! The numbers by which older documents give messages: those that release 788d53ce gave them.
//!
//! It counted all messages of a run from 1, copies and a node's messages to itself included. Where a protocol has
//! since gained or lost a message to itself, [`Numbering`] keeps the numbers of the others.

use crate::model::{NodeId, Numbering};

/// Gives each message that is sent its number.
#[derive(Clone, Debug, Default)]
pub(super) struct Counter {
    last: u32,
    /// For each link, the latest round that was broadcast on it; empty if there has been none.
    rounds: Vec<u32>,
}

impl Counter {
    /// The next number.
    pub(super) const fn next(&mut self) -> u32 {
        self.last += 1;
        self.last
    }

    /// The number of a message among `nodes` nodes; 0 if it has none.
    #[inline]
    pub(super) fn of(&mut self, how: Numbering, (from, to): (NodeId, NodeId), nodes: usize) -> u32 {
        let round = match how {
            Numbering::Next => return self.next(),
            Numbering::Without => return 0,
            Numbering::AlsoToItself { round } => round,
        };
        let (from, to) = (from.index(), to.index());
        self.rounds.resize(nodes * nodes, 0);
        let latest = &mut self.rounds[from * nodes + to];
        let is_broadcast = *latest < round;
        *latest = round.max(*latest);
        self.last += u32::from(is_broadcast && to == from + 1);
        let number = self.next();
        self.last += u32::from(is_broadcast && to + 1 == from && from + 1 == nodes);
        number
    }
}

/// Finds the place of a numbered message among all that are sent. Both count from 1.
#[derive(Clone, Debug, Default)]
pub(super) struct Places {
    /// The numbers and places at which the difference between the two changes.
    shifts: Vec<(u32, u32)>,
    /// The latest number, and its place.
    last: (u32, u32),
    sent: u32,
}

impl Places {
    /// Notes that a message with this number is sent; 0 if it has none.
    #[inline]
    pub(super) fn note(&mut self, number: u32) {
        self.sent += 1;
        if number > 0 {
            if number.wrapping_sub(self.last.0) != self.sent - self.last.1 {
                self.shifts.push((number, self.sent));
            }
            self.last = (number, self.sent);
        }
    }

    /// `None` if no message that is sent has the number. Without any notes, places are numbers.
    pub(super) fn of(&self, number: u32) -> Option<u32> {
        let next = self.shifts.partition_point(|(from, _)| *from <= number);
        let (from, first) = self.shifts[..next].last().copied().unwrap_or_default();
        let place = first.checked_add(number - from)?;
        let end = self.shifts.get(next).map_or(self.last.1 + 1, |(_, end)| *end);
        (place < end || self.last.0 == 0).then_some(place)
    }
}
