//! Encodes the events of a bounded environment as explorer actions.

use crate::explore::system::Action;

/// The kind of an event that the model checker can choose next, such as a delivery or a crash.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum ExploredEventKind {
    Deliver,
    Timeout,
    Request,
    Crash,
    Restart,
    Lose,
    Duplicate,
}

const ALL_EVENT_KINDS: [ExploredEventKind; 7] = [
    ExploredEventKind::Deliver,
    ExploredEventKind::Timeout,
    ExploredEventKind::Request,
    ExploredEventKind::Crash,
    ExploredEventKind::Restart,
    ExploredEventKind::Lose,
    ExploredEventKind::Duplicate,
];

/// The payload that marks a client request as a read in a packed action. Other requests have the payload 0.
pub(super) const READ_REQUEST_MARKER: u32 = 1;

/// Packs a kind, a node, and a message or a timer into a single number.
pub(super) fn pack_action(kind: ExploredEventKind, node: usize, payload: u32) -> Action {
    kind as u64 | (node as u64) << 8 | u64::from(payload) << 32
}

pub(super) fn unpack_action(action: Action) -> (ExploredEventKind, usize, u32) {
    let kind = ALL_EVENT_KINDS[(action & 0xff) as usize % ALL_EVENT_KINDS.len()];
    (kind, (action >> 8 & 0xff) as usize, (action >> 32) as u32)
}
