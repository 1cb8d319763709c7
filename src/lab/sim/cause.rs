//! The links from each event to the earlier event that caused it.
//!
//! An arrival's record already refers to its send. All other links are stored beside the records, so they are not
//! part of the digest.

use super::record::RecordDetail;
use super::trace::Trace;
use crate::model::{NodeId, Time};

/// The kind of input that an event handles.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum InputKind {
    /// A message from a node. Its cause is the event that sent it.
    Message,
    /// The timer with this code. Its cause is the event that last set it.
    Timer(u8),
    /// A completed disk write. Its cause is the event that started it.
    DiskWrite,
    /// A client's request. Its cause is the event in which the client sent this attempt.
    Request,
    /// A node's reply to a client. Its cause is the event that sent it.
    Reply,
    /// A client's timeout. Its cause is the event in which the client sent the attempt that timed out.
    ClientTimeout,
}

/// The link from an event to the earlier event that caused it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Link {
    /// The event that handles the input.
    pub event: u32,
    /// The event that caused the input.
    pub cause: u32,
    /// The time of `event`, which may have no records.
    pub(super) at_us: u32,
    /// The kind of input.
    pub input: InputKind,
    /// The node that handles the input. For a client's input, this is the node that the client asked.
    pub node: NodeId,
    /// The index of the pause or disk stall that kept the input waiting until `event`.
    pub held_by: Option<u16>,
}

impl Trace {
    /// Returns the link from an event to its cause. Returns `None` if the scenario itself causes the event, as it
    /// does a fault, a manual action or a client's new request. In a recording, only arrivals have a cause.
    #[must_use]
    pub fn link(&self, event: u32) -> Option<Link> {
        self.stored_link(event).or_else(|| {
            let first = self.event(event).first()?;
            let RecordDetail::Arrive { sent } = first.detail() else { return None };
            let (cause, input) = (self.event_of(sent), InputKind::Message);
            Some(Link { event, cause, at_us: first.at_us, input, node: first.node, held_by: None })
        })
    }

    /// Returns the link to an event's cause, the link to the cause of that, and so on.
    pub fn links(&self, event: u32) -> impl Iterator<Item = Link> {
        std::iter::successors(self.link(event), |link| self.link(link.cause))
    }

    /// Returns the time of an event, or `None` if the event did nothing.
    #[must_use]
    pub fn time_of(&self, event: u32) -> Option<Time> {
        let at_us = self.event(event).first().map(|record| record.at_us);
        Some(Time(at_us.or_else(|| Some(self.stored_link(event)?.at_us))?.into()))
    }

    /// Returns the links of a range of events, except for those of arrivals that nothing has held.
    #[must_use]
    pub fn stored_links(&self, events: std::ops::Range<u32>) -> &[Link] {
        let index = |event| self.links.partition_point(|link| link.event < event);
        &self.links[index(events.start)..index(events.end.max(events.start))]
    }

    fn stored_link(&self, event: u32) -> Option<Link> {
        self.stored_links(event..event.saturating_add(1)).first().copied()
    }
}
