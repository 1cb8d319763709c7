//! Manual actions on single messages and nodes.

use super::message_name::MessageSelector;
use crate::model::{NodeId, Op, Span, Time};

/// A manual action on one message or one node.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum ManualAction {
    /// Drops a message at the given time, or at its arrival if that is sooner. On a FIFO link this
    /// breaks the connection.
    Drop {
        /// The message.
        message: MessageSelector,
        /// The time of the loss.
        at: Time,
    },
    /// Delivers a message at the given time, even if the network would lose it; only a receiver that is down
    /// still loses it. On a FIFO link it does not overtake earlier messages.
    Deliver {
        /// The message.
        message: MessageSelector,
        /// The time of arrival.
        at: Time,
    },
    /// Holds a message in transit, temporarily or permanently. On a FIFO link, later messages wait too.
    Hold {
        /// The message.
        message: MessageSelector,
        /// The time at which the hold starts.
        at: Time,
        /// The time at which the message is released, or `None` if it never is.
        until: Option<Time>,
    },
    /// Delays a message. On a FIFO link, the messages behind it are delayed too.
    Delay {
        /// The message.
        message: MessageSelector,
        /// The additional delay.
        by: Span,
    },
    /// Duplicates a message. On a FIFO link, both copies arrive before the messages behind it.
    Duplicate {
        /// The message.
        message: MessageSelector,
        /// The time between the arrivals of the two copies.
        by: Span,
    },
    /// Fires a node's timer immediately.
    Timeout {
        /// The node.
        node: NodeId,
        /// The timer to fire, as an index into the protocol's timers.
        timer: u8,
        /// The time of the action.
        at: Time,
    },
    /// Postpones a running timer of a node.
    PutOff {
        /// The node.
        node: NodeId,
        /// The timer to postpone, as an index into the protocol's timers.
        timer: u8,
        /// How long the timer is postponed.
        by: Span,
        /// The time of the action.
        at: Time,
    },
    /// Makes a client send a request to a node.
    Propose {
        /// The node.
        node: NodeId,
        /// The operation requested.
        op: Op,
        /// The time of the request.
        at: Time,
    },
}

impl ManualAction {
    /// Returns the message that the action applies to, if any.
    #[must_use]
    pub const fn message(&self) -> Option<MessageSelector> {
        match self {
            Self::Drop { message, .. }
            | Self::Deliver { message, .. }
            | Self::Hold { message, .. }
            | Self::Delay { message, .. }
            | Self::Duplicate { message, .. } => Some(*message),
            Self::Timeout { .. } | Self::PutOff { .. } | Self::Propose { .. } => None,
        }
    }

    /// Returns the time of the action, or `None` for a delay or a duplicate, which have no time of their own.
    #[must_use]
    pub const fn at(&self) -> Option<Time> {
        match self {
            Self::Drop { at, .. }
            | Self::Deliver { at, .. }
            | Self::Hold { at, .. }
            | Self::Timeout { at, .. }
            | Self::PutOff { at, .. }
            | Self::Propose { at, .. } => Some(*at),
            Self::Delay { .. } | Self::Duplicate { .. } => None,
        }
    }

    /// Retargets the action at another message. Actions that do not apply to a message are unchanged.
    #[must_use]
    pub fn with_message(mut self, other: MessageSelector) -> Self {
        match &mut self {
            Self::Drop { message, .. }
            | Self::Deliver { message, .. }
            | Self::Hold { message, .. }
            | Self::Delay { message, .. }
            | Self::Duplicate { message, .. } => *message = other,
            Self::Timeout { .. } | Self::PutOff { .. } | Self::Propose { .. } => {}
        }
        self
    }
}
