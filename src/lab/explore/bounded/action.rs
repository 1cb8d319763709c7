//! The events of a bounded environment, packed as actions.

use crate::explore::system::Action;

/// The kind of an event.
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

/// Marks a request as a read, in the place where other events have a message or a timer. Other
/// requests have 0 there.
pub(super) const READS: u32 = 1;

/// Packs a kind, a node, and a message or a timer into a single number.
pub(super) fn pack(kind: Kind, node: usize, which: u32) -> Action {
    kind as u64 | (node as u64) << 8 | u64::from(which) << 32
}

pub(super) fn unpack(action: Action) -> (Kind, usize, u32) {
    let kind = KINDS[(action & 0xff) as usize % KINDS.len()];
    (kind, (action >> 8 & 0xff) as usize, (action >> 32) as u32)
}
