//! A FIFO connection between a leader and a follower. Messages are numbered and delivered in order, and losing a
//! message breaks the connection.

use super::{Body, Epoch, Packet, StepContext, Why};
use crate::model::NodeId;
use std::cmp::Ordering;
use std::collections::BTreeMap;
use std::ops::ControlFlow::{self, Break, Continue};

/// The maximum number of out-of-order messages to buffer. Beyond this, the connection is considered broken.
const BUFFERED_MESSAGES_MAX: usize = 256;

/// One end of a TCP-like connection (Zab §III: the integrity, prefix and single-iteration properties of channels).
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Channel {
    /// The number of the connection in the leader's epoch.
    pub session: u32,
    /// The number of messages that this end has sent.
    sent_count: u32,
    /// The number of messages that this end has received in order.
    received_count: u32,
    /// The messages that arrived out of order, by sequence number.
    reorder_buffer: BTreeMap<u32, Body>,
}

impl Channel {
    /// Creates the leader's end, which has already sent `NewEpoch` as its first message.
    pub(crate) const fn leader_end(session: u32) -> Self {
        Self { session, sent_count: 1, received_count: 0, reorder_buffer: BTreeMap::new() }
    }

    /// Creates the follower's end, which has already received the leader's first message.
    pub(crate) const fn follower_end(session: u32) -> Self {
        Self { session, sent_count: 0, received_count: 1, reorder_buffer: BTreeMap::new() }
    }

    /// Wraps `body` in a packet with the next sequence number.
    pub(crate) const fn next_packet(&mut self, epoch: Epoch, body: Body) -> Packet {
        let number = self.sent_count;
        self.sent_count += 1;
        Packet { epoch, session: self.session, number, body }
    }

    /// Returns an incoming message if it is next in order. Early messages are buffered and duplicates are dropped.
    /// Returns `Break` if the connection is broken.
    pub(crate) fn receive(
        &mut self,
        ctx: &mut StepContext<'_>,
        from: NodeId,
        number: u32,
        body: Body,
    ) -> ControlFlow<(), Option<Body>> {
        if ctx.config.flaws.unordered_channels {
            return Continue(Some(body));
        }
        match number.cmp(&self.received_count) {
            Ordering::Less => ctx.because(Why::DropDouble { from, number }),
            Ordering::Equal => {
                self.received_count += 1;
                return Continue(Some(body));
            }
            Ordering::Greater if self.reorder_buffer.len() >= BUFFERED_MESSAGES_MAX => {
                ctx.because(Why::LoseConnection { from });
                return Break(());
            }
            Ordering::Greater => {
                self.reorder_buffer.insert(number, body);
                ctx.because(Why::HoldEarly { from, number, waiting: self.reorder_buffer.len() as u32 });
            }
        }
        Continue(None)
    }

    /// Removes and returns the buffered message that is next in order, if it has arrived.
    pub(crate) fn next_buffered(&mut self) -> Option<Body> {
        let body = self.reorder_buffer.remove(&self.received_count)?;
        self.received_count += 1;
        Some(body)
    }
}
