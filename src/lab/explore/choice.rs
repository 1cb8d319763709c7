//! The events that can happen next in a bounded environment.

use crate::model::{NodeId, Op};
use crate::sim::MessageName;

/// An event, described for people and for replaying it in the simulator.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Choice {
    /// A message arrives.
    Deliver {
        /// The message.
        message: MessageName,
    },
    /// A message is lost.
    Lose {
        /// The message.
        message: MessageName,
    },
    /// A message is duplicated: it will arrive twice.
    Duplicate {
        /// The message; the copy has the same name.
        message: MessageName,
    },
    /// A timer runs out.
    Timeout {
        /// The node.
        node: NodeId,
        /// The code of the timer.
        timer: u8,
    },
    /// A node goes down.
    Crash {
        /// The node.
        node: NodeId,
    },
    /// A node that is down starts again.
    Restart {
        /// The node.
        node: NodeId,
    },
    /// A client makes a request.
    Request {
        /// The node that gets it.
        node: NodeId,
        /// The operation requested.
        op: Op,
    },
}
