//! The messages between nodes.

use crate::model::declare::{messages, variants};
use crate::model::{self, Ballot, Fact, Forge, Forgery, Key, NodeId, RequestId, Version};

/// The reason for which a version is sent.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Purpose {
    /// A client writes the version.
    Write,
    /// The sender stored the version as a hint for the receiver (hinted handoff).
    HandOff,
    /// A read found that the receiver is out of date.
    Repair,
    /// Anti-entropy found that the receiver is out of date.
    Sync,
}

variants! {
    /// The messages between nodes.
    pub enum Message {
        /// Asks for the versions of a key.
        Get {
            /// The key.
            key: Key,
            /// The request to which the question belongs.
            request: RequestId,
            /// The keeper for which the receiver answers; usually the receiver itself.
            owner: NodeId,
        },
        /// The versions of a key.
        Got {
            /// The key.
            key: Key,
            /// The request to which the question belongs.
            request: RequestId,
            /// The keeper for which the sender answers.
            owner: NodeId,
            /// All versions that the sender has.
            versions: Vec<Version>,
        },
        /// A version to keep.
        Put {
            /// The version.
            version: Version,
            /// The node for which the version is kept; usually the receiver.
            owner: NodeId,
            /// The reason.
            purpose: Purpose,
        },
        /// A version is on disk.
        Stored {
            /// The key.
            key: Key,
            /// The version.
            event: Ballot,
            /// The node for which it is kept.
            owner: NodeId,
            /// The reason for which it was sent.
            purpose: Purpose,
        },
        /// A checksum of the sender's versions for each key.
        Digest {
            /// Keys with their checksums, in the order of the keys.
            sums: Vec<(Key, u32)>,
            /// Whether this is an answer to another digest. An answer contains only the keys that differ.
            answer: bool,
        },
        /// Asks for a key's version numbers.
        Inquire {
            /// The key.
            key: Key,
            /// The request to which the question belongs.
            request: RequestId,
        },
        /// A key's version numbers.
        Named {
            /// The key.
            key: Key,
            /// The request to which the question belongs.
            request: RequestId,
            /// The event of each version that the sender has.
            events: Vec<Ballot>,
        },
    }
}

messages! {
    impl Message {
        Self::Get(Get { key, owner, .. }) => Get "get?" Plain { version: Ballot::ZERO, key, for: owner },
        Self::Got(Got { key, owner, versions, .. }) =>
            Got "have" Yes { version: newest_version_id(versions), key, for: owner, count: versions.len() as u32 },
        Self::Put(Put { version, owner, purpose: Purpose::Write }) =>
            Put "put" Plain { version: version.event, key: version.key, value: version.value, for: owner },
        Self::Stored(Stored { key, event, owner, .. }) => Stored "stored" Yes { version: event, key, for: owner },
        Self::Put(Put { version, owner, purpose: Purpose::HandOff }) =>
            HandOff "handoff" Plain {
                version: version.event, key: version.key, value: version.value, for: owner,
            },
        Self::Put(Put { version, owner, purpose: Purpose::Repair }) =>
            Repair "repair" Plain {
                version: version.event, key: version.key, value: version.value, for: owner,
            },
        Self::Put(Put { version, owner, purpose: Purpose::Sync }) =>
            Sync "sync" Plain { version: version.event, key: version.key, value: version.value, for: owner },
        Self::Digest(Digest { sums, answer: false }) =>
            Digest "same?" Routine { version: Ballot::ZERO, keys: sums.len() as u32 },
        Self::Digest(Digest { sums, answer: true }) =>
            Differ "differs" Plain { version: Ballot::ZERO, keys: sums.len() as u32 },
        Self::Inquire(Inquire { key, .. }) => Inquire "which?" Plain { version: Ballot::ZERO, key },
        Self::Named(Named { key, events, .. }) =>
            Named "these" Yes { version: events.last().unwrap_or(&Ballot::ZERO), key, count: events.len() as u32 },
    }
}

/// Returns the highest ID among the given versions.
fn newest_version_id(versions: &[Version]) -> Ballot {
    versions.iter().map(|version| version.event).max().unwrap_or(Ballot::ZERO)
}

impl model::Message for Message {
    fn brief(&self) -> Fact {
        self.fact()
    }

    fn lie(&mut self, how: Forgery) -> bool {
        self.forge(how)
    }

    fn promises(&self) -> bool {
        match self {
            // A reader relies on this answer.
            Self::Got(_) | Self::Named(_) | Self::Stored(_) => true,
            // A version ID must never be reused, even after a crash.
            Self::Put(Put { purpose, .. }) => *purpose == Purpose::Write,
            Self::Get(_) | Self::Inquire(_) | Self::Digest(_) => false,
        }
    }

    fn bulk(&self) -> u32 {
        match self {
            Self::Got(Got { versions, .. }) => versions.iter().map(Version::bytes).sum(),
            Self::Put(Put { version, .. }) => version.bytes(),
            Self::Digest(Digest { sums, .. }) => 8 * sums.len() as u32,
            Self::Named(Named { events, .. }) => 4 * events.len() as u32,
            Self::Get(_) | Self::Inquire(_) | Self::Stored(_) => 0,
        }
    }
}
