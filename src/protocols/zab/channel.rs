//! A FIFO connection between a leader and a follower. Messages are numbered and delivered in order, and losing a
//! message breaks the connection.

use super::{Body, Epoch, Packet, Turn, Why};
use crate::model::NodeId;
use std::cmp::Ordering;
use std::collections::BTreeMap;
use std::ops::ControlFlow::{self, Break, Continue};

/// The maximum number of out-of-order messages to buffer. Beyond this, the connection is considered broken.
const HELD_MAX: usize = 256;

/// One end of a TCP-like connection (Zab §III: the integrity, prefix and single-iteration properties of channels).
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Channel {
    /// The number of the connection in the leader's epoch.
    pub session: u32,
    /// The number of messages that this end has sent.
    sent: u32,
    /// The number of messages that this end has received in order.
    taken: u32,
    /// The messages that arrived out of order, by sequence number.
    held: BTreeMap<u32, Body>,
}

impl Channel {
    /// Creates the leader's end, which has already sent `NewEpoch` as its first message.
    pub const fn asking(session: u32) -> Self {
        Self { session, sent: 1, taken: 0, held: BTreeMap::new() }
    }

    /// Creates the follower's end, which has already received the leader's first message.
    pub const fn answering(session: u32) -> Self {
        Self { session, sent: 0, taken: 1, held: BTreeMap::new() }
    }

    /// Wraps `body` in a packet with the next sequence number.
    pub const fn packet(&mut self, epoch: Epoch, body: Body) -> Packet {
        let number = self.sent;
        self.sent += 1;
        Packet { epoch, session: self.session, number, body }
    }

    /// Returns an incoming message if it is next in order. Early messages are buffered and duplicates are dropped.
    /// Returns `Break` if the connection is broken.
    pub fn take(
        &mut self,
        turn: &mut Turn<'_>,
        from: NodeId,
        number: u32,
        body: Body,
    ) -> ControlFlow<(), Option<Body>> {
        if turn.config.flaws.unordered_channels {
            return Continue(Some(body));
        }
        match number.cmp(&self.taken) {
            Ordering::Less => turn.because(Why::DropDouble { from, number }),
            Ordering::Equal => {
                self.taken += 1;
                return Continue(Some(body));
            }
            Ordering::Greater if self.held.len() >= HELD_MAX => {
                turn.because(Why::LoseConnection { from });
                return Break(());
            }
            Ordering::Greater => {
                self.held.insert(number, body);
                turn.because(Why::HoldEarly { from, number, waiting: self.held.len() as u32 });
            }
        }
        Continue(None)
    }

    /// Removes and returns the buffered message that is next in order, if it has arrived.
    pub fn next(&mut self) -> Option<Body> {
        let body = self.held.remove(&self.taken)?;
        self.taken += 1;
        Some(body)
    }
}
