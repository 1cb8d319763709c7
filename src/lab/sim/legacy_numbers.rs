//! Reproduces the message numbers of release 788d53ce, which older scenario files use to refer to messages.
//!
//! That release numbered all of a run's messages from 1, including duplicates and messages from a node to itself.
//! If a protocol has since added or removed such a self-message, [`LegacyMessageNumbering`] keeps the other numbers
//! unchanged.

use crate::model::{LegacyMessageNumbering, NodeId};

/// Assigns a legacy number to each message that is sent.
#[derive(Clone, Debug, Default)]
pub(super) struct LegacyMessageCounter {
    last_number: u32,
    /// For each link, the latest round that was broadcast on it; empty if there has been none.
    last_broadcast_rounds: Vec<u32>,
}

impl LegacyMessageCounter {
    /// Allocates the next legacy message number.
    pub(super) const fn next(&mut self) -> u32 {
        self.last_number += 1;
        self.last_number
    }

    /// Assigns a message's number in a cluster of `nodes` nodes. Returns 0 if the message has no number.
    #[inline]
    pub(super) fn assign_number(
        &mut self,
        how: LegacyMessageNumbering,
        (from, to): (NodeId, NodeId),
        nodes: usize,
    ) -> u32 {
        let round = match how {
            LegacyMessageNumbering::NextNumber => return self.next(),
            LegacyMessageNumbering::Unnumbered => return 0,
            LegacyMessageNumbering::BroadcastIncludingSender { round } => round,
        };
        let (from, to) = (from.index(), to.index());
        self.last_broadcast_rounds.resize(nodes * nodes, 0);
        let latest = &mut self.last_broadcast_rounds[from * nodes + to];
        let is_broadcast = *latest < round;
        *latest = round.max(*latest);
        self.last_number += u32::from(is_broadcast && to == from + 1);
        let number = self.next();
        self.last_number += u32::from(is_broadcast && to + 1 == from && from + 1 == nodes);
        number
    }
}

/// Maps a message's legacy number to its position among all sent messages. Both count from 1.
#[derive(Clone, Debug, Default)]
pub(super) struct LegacyMessageNumberIndex {
    /// The legacy number and send position of each message at which the difference between those two values changes.
    offset_changes: Vec<(u32, u32)>,
    last_number_and_position: (u32, u32),
    sent_count: u32,
}

impl LegacyMessageNumberIndex {
    /// Records a sent message. `number` is 0 if it has no legacy number.
    #[inline]
    pub(super) fn record_send(&mut self, number: u32) {
        self.sent_count += 1;
        if number > 0 {
            if number.wrapping_sub(self.last_number_and_position.0)
                != self.sent_count - self.last_number_and_position.1
            {
                self.offset_changes.push((number, self.sent_count));
            }
            self.last_number_and_position = (number, self.sent_count);
        }
    }

    /// Returns the position of the message with this number, or `None` if no sent message has it. If nothing has
    /// been recorded, positions equal numbers.
    pub(super) fn position_of(&self, number: u32) -> Option<u32> {
        let next = self.offset_changes.partition_point(|(from, _)| *from <= number);
        let (from, first) = self.offset_changes[..next].last().copied().unwrap_or_default();
        let position = first.checked_add(number - from)?;
        let end = self.offset_changes.get(next).map_or(self.last_number_and_position.1 + 1, |(_, end)| *end);
        (position < end || self.last_number_and_position.0 == 0).then_some(position)
    }
}
