//! Encodes the events of a bounded environment as explorer actions.

use crate::explore::system::Action;

/// The kind of an event that the model checker can choose next, such as a delivery or a crash.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Kind {
    Deliver,
    Timeout,
    Request,
    Crash,
    Restart,
    Lose,
    Duplicate,
}

const KINDS: [Kind; 7] =
    [Kind::Deliver, Kind::Timeout, Kind::Request, Kind::Crash, Kind::Restart, Kind::Lose, Kind::Duplicate];

/// The payload that marks a client request as a read in a packed action. Other requests have the payload 0.
pub(super) const READS: u32 = 1;

/// Packs a kind, a node, and a message or a timer into a single number.
pub(super) fn pack(kind: Kind, node: usize, which: u32) -> Action {
    kind as u64 | (node as u64) << 8 | u64::from(which) << 32
}

pub(super) fn unpack(action: Action) -> (Kind, usize, u32) {
    let kind = KINDS[(action & 0xff) as usize % KINDS.len()];
    (kind, (action >> 8 & 0xff) as usize, (action >> 32) as u32)
}
