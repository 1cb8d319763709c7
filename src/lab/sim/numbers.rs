//! Reproduces the message numbers of release 788d53ce, which older scenario files use to refer to messages.
//!
//! That release numbered all of a run's messages from 1, including duplicates and messages from a node to itself.
//! If a protocol has since added or removed such a self-message, [`LegacyMessageNumbering`] keeps the other numbers
//! unchanged.

use crate::model::{NodeId, Numbering};

/// Assigns a legacy number to each message that is sent.
#[derive(Clone, Debug, Default)]
pub(super) struct Counter {
    last: u32,
    /// For each link, the latest round that was broadcast on it; empty if there has been none.
    rounds: Vec<u32>,
}

impl Counter {
    /// Allocates the next legacy message number.
    pub(super) const fn next(&mut self) -> u32 {
        self.last += 1;
        self.last
    }

    /// Assigns a message's number in a cluster of `nodes` nodes. Returns 0 if the message has no number.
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

/// Maps a message's legacy number to its position among all sent messages. Both count from 1.
#[derive(Clone, Debug, Default)]
pub(super) struct Places {
    /// The legacy number and send position of each message at which the difference between those two values changes.
    shifts: Vec<(u32, u32)>,
    last: (u32, u32),
    sent: u32,
}

impl Places {
    /// Records a sent message. `number` is 0 if it has no legacy number.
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

    /// Returns the position of the message with this number, or `None` if no sent message has it. If nothing has
    /// been recorded, positions equal numbers.
    pub(super) fn of(&self, number: u32) -> Option<u32> {
        let next = self.shifts.partition_point(|(from, _)| *from <= number);
        let (from, first) = self.shifts[..next].last().copied().unwrap_or_default();
        let place = first.checked_add(number - from)?;
        let end = self.shifts.get(next).map_or(self.last.1 + 1, |(_, end)| *end);
        (place < end || self.last.0 == 0).then_some(place)
    }
}
