//! The events that can happen next in a bounded environment.

use crate::model::{NodeId, Op};
use crate::sim::MessageName;

/// An event on an explored path, in a form that can be displayed or replayed in the simulator.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum ExploredEvent {
    /// A message arrives.
    Deliver {
        /// The message that arrives.
        message: MessageName,
    },
    /// A message is lost.
    Lose {
        /// The message that is lost.
        message: MessageName,
    },
    /// A message is duplicated: it will arrive twice.
    Duplicate {
        /// The message that is duplicated. The copy has the same name.
        message: MessageName,
    },
    /// A timer fires.
    Timeout {
        /// The node whose timer fires.
        node: NodeId,
        /// The timer's index in the protocol's list of timers.
        timer: u8,
    },
    /// A node crashes.
    Crash {
        /// The node that crashes.
        node: NodeId,
    },
    /// A crashed node restarts.
    Restart {
        /// The node that restarts.
        node: NodeId,
    },
    /// A client makes a request.
    Request {
        /// The node that receives the request.
        node: NodeId,
        /// The operation requested.
        op: Op,
    },
}
