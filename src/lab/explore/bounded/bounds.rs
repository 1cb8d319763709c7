//! Limits on the events of a bounded environment.

use crate::model::{ClientId, Command, Key, Op, RequestId};

/// The maximum number of events of each kind in an explored run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Bounds {
    /// The maximum number of lost messages.
    pub losses: u8,
    /// The maximum number of duplicated messages.
    pub duplicates: u8,
    /// The maximum number of crashes. A crashed node may restart at any time.
    pub crashes: u8,
    /// The maximum number of times that a timer fires.
    pub timeouts: u8,
    /// The maximum number of client updates. Each uses a different value.
    pub requests: u8,
    /// The maximum number of client reads, which are sent after the updates. If this is not 0, the replies are
    /// checked for linearizability.
    pub reads: u8,
    /// The maximum number of messages in flight at the same time. Steps that would exceed it are not explored.
    pub in_flight: u8,
}

impl Bounds {
    /// The default bounds, which allow two requests, two timeouts and no faults.
    pub const USUAL: Self =
        Self { losses: 0, duplicates: 0, crashes: 0, timeouts: 2, requests: 2, reads: 0, in_flight: u8::MAX };

    /// Returns the total number of updates and reads.
    pub(super) fn total_requests(&self) -> u8 {
        self.requests.saturating_add(self.reads)
    }

    /// Returns the command for the request with the zero-based index `count`. The first requests use the protocol's
    /// update operation (`change`), and the rest are reads.
    pub(super) fn nth_command(&self, count: u8, change: Op) -> Command {
        let op = if count < self.requests { change } else { Op::Read { key: Key(0) } };
        Command { request: RequestId { client: ClientId(0), seq: u32::from(count) + 1 }, op }
    }
}

impl Default for Bounds {
    fn default() -> Self {
        Self::USUAL
    }
}
