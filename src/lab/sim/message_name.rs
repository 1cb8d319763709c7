//! Names for messages that stay the same when a run is repeated with small changes.

use crate::model::NodeId;

/// The largest sequence number (`nth`) that a message can have on its link.
pub const NTH_MAX: u32 = (1 << 31) - 1;

/// Identifies a message as the `nth` of its kind from one node to another.
///
/// Messages on other links and of other kinds are not counted; lost and late ones are. Copies, and messages
/// that are sent only in answer to a copy, are counted separately. So a message keeps its name, whatever
/// happens elsewhere, as long as these two nodes send each other the same messages.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct MessageName {
    /// The sender.
    pub from: NodeId,
    /// The recipient.
    pub to: NodeId,
    /// The kind of message: see [`Spec::message_kind`].
    ///
    /// [`Spec::message_kind`]: crate::model::Spec::message_kind
    pub kind: u8,
    /// The number of the message, from 1, among those of its kind on its link, or among the copies there.
    pub nth: u32,
    /// Whether it is the second copy of a duplicated message, or an answer to such a copy.
    pub copy: bool,
}

/// Selects the message that a manual action applies to.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum MessageSelector {
    /// A message given by its name.
    Named(MessageName),
    /// A message given by its position in the run, counting from 1 and including duplicates. Only older scenario
    /// files use this form, so messages that were added to a protocol later have no number.
    Numbered(u32),
}

impl MessageName {
    /// Packs the name into a `u64`, preserving the order of names.
    #[must_use]
    pub const fn packed(self) -> u64 {
        let Self { from, to, kind, nth, copy } = self;
        (from.0 as u64) << 56 | (to.0 as u64) << 48 | (kind as u64) << 40 | (nth as u64) << 1 | copy as u64
    }
}

impl From<MessageName> for MessageSelector {
    fn from(name: MessageName) -> Self {
        Self::Named(name)
    }
}
