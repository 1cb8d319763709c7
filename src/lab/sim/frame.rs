//! A read-only, protocol-independent snapshot of a run at one moment, from which diagrams are drawn.

use super::host::{Health, Timer};
use super::message_name::MessageName;
use super::record::LossReason;
use crate::model::{Fact, NodeId, NodeSet, QuorumProgress, Time};
use crate::quorum::Rule;

/// The state of a run at one moment. The same value is reused for every frame, so that
/// drawing allocates nothing.
#[derive(Clone, Debug, Default)]
pub struct Frame {
    /// The time of the snapshot.
    pub at: Time,
    /// The number of events so far.
    pub event: u32,
    /// All nodes, in order.
    pub nodes: Vec<NodeFrame>,
    /// All in-flight messages, in the order in which they were sent.
    pub flights: Vec<InFlightMessage>,
}

/// A node at one moment.
#[derive(Clone, Debug)]
pub struct NodeFrame {
    /// The node's id.
    pub id: NodeId,
    /// The node's weight according to its own configuration.
    pub weight: u8,
    /// The quorum rule that the node uses, if it differs from the run's initial rule.
    pub rule: Option<Rule>,
    /// Whether the node is up, paused or crashed.
    pub health: Health,
    /// The node's role, as an index into the protocol's roles.
    pub role: u8,
    /// The node's term or packed ballot, or 0 if it has none yet.
    pub epoch: u32,
    /// Whether the node claims to be the leader of `epoch`.
    pub leads: bool,
    /// The highest index at which the node holds an entry, or 0 if it has no log.
    pub last: u32,
    /// The highest log index that the node knows to be committed.
    pub commit: u32,
    /// The running timer that the diagram draws as an arc around the node, preceded by its index in the protocol's
    /// timers.
    pub timer: Option<(u8, Timer)>,
    /// The votes that the node has collected towards a quorum, if any.
    pub gathering: Option<QuorumProgress>,
    /// The nodes that cannot receive this node's messages.
    pub unreachable: NodeSet,
}

/// A message in flight.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct InFlightMessage {
    /// The sender.
    pub from: NodeId,
    /// The recipient.
    pub to: NodeId,
    /// The kind of protocol message. See [`MessageName::kind`].
    pub kind: u8,
    /// The message's number among those of its kind on its link, from 1. See [`MessageName::nth`].
    pub nth: u32,
    /// Whether the message is a duplicate or a response to a duplicate. See [`MessageName::copy`].
    pub copy: bool,
    /// The time at which the message was sent.
    pub sent: Time,
    /// The time at which the message arrives or is lost.
    pub arrives: Time,
    /// The interval during which the message is held manually, if any.
    pub held: Option<(Time, Time)>,
    /// Why the message will be lost, or `None` if it will arrive.
    pub lost: Option<LossReason>,
    /// A summary of the message: its type code and numeric arguments, starting with the epoch.
    pub brief: Fact,
    /// Whether the message would change its recipient's current vote tally.
    pub counts: bool,
}

impl InFlightMessage {
    /// Returns the identifier by which manual actions refer to this message.
    #[must_use]
    pub const fn name(&self) -> MessageName {
        let Self { from, to, kind, nth, copy, .. } = *self;
        MessageName { from, to, kind, nth, copy }
    }

    /// Whether the message is being held manually at time `at`.
    #[must_use]
    pub fn is_held(&self, at: Time) -> bool {
        self.held.is_some_and(|(from, until)| from <= at && at < until)
    }

    /// Returns how far the message has travelled at time `at`, from 0 to 1. A message that will be lost stops at 2/3.
    #[must_use]
    pub fn progress(&self, at: Time) -> f32 {
        let (from, until) = self.held.unwrap_or((self.arrives, self.arrives));
        // The time that the message has spent moving up to `by`.
        let moved = |by: Time| by.0 - self.sent.0.min(by.0) - (by.0.clamp(from.0, until.0) - from.0);
        let part = (moved(at) as f32 / moved(self.arrives).max(1) as f32).clamp(0.0, 1.0);
        if self.lost.is_some() { part * (2.0 / 3.0) } else { part }
    }
}
