//! The messages between nodes.

use crate::model::declare::{messages, variants};
use crate::model::{self, Ballot, Command, Fact, Forge, Forgery, Key, RegisterVersion, RequestId, Value};

/// A replica's copy of a register: a value and its tag. Every replica starts with [`Tagged::default`].
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Tagged {
    /// The version tag, which is ordered by number and then by the ID of the writing node.
    pub tag: Ballot,
    /// The request that wrote the value.
    pub by: RequestId,
    /// The value; `None` if the register was never written.
    pub value: Option<Value>,
}

impl Tagged {
    /// Converts the register to the protocol-independent form used to inspect a node's state.
    pub(super) const fn to_register_view(self, key: Key) -> RegisterVersion {
        RegisterVersion { key, version: self.tag, from: Ballot::ZERO, by: self.by, value: self.value }
    }
}

variants! {
    /// The messages between nodes, each about one operation of a client on one register.
    pub enum Message {
        /// First phase: asks a replica for its value and tag.
        Query {
            /// The operation.
            request: RequestId,
            /// The register.
            key: Key,
        },
        /// A replica's reply.
        Answer {
            /// The operation.
            request: RequestId,
            /// The register.
            key: Key,
            /// The replica's value and tag.
            held: Tagged,
        },
        /// Second phase: asks a replica to store a value, if its tag is newer.
        Store {
            /// The operation.
            request: RequestId,
            /// The register.
            key: Key,
            /// The value and its tag.
            held: Tagged,
        },
        /// The sender has stored that value, or has a newer one.
        Stored {
            /// The operation.
            request: RequestId,
            /// The register.
            key: Key,
            /// The tag of the value to store.
            tag: Ballot,
        },
    }
}

messages! {
    impl Message {
        Self::Query(Query { key, .. }) => Query "query" Plain { tag: Ballot::ZERO, key },
        Self::Answer(Answer { key, held, .. }) => Answer "holds" Yes { tag: held.tag, key, value: held.value },
        Self::Store(Store { key, held, .. }) => Store "store" Plain { tag: held.tag, key, value: held.value },
        Self::Stored(Stored { key, tag, .. }) => Stored "ack" Yes { tag, key },
    }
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
            // A read may return this value at once, if enough replicas have it.
            Self::Answer(_) | Self::Stored(_) => true,
            // A write's tag must never be reused, even after a crash. A read only writes back an existing tag.
            Self::Store(Store { request, held, .. }) => held.by == *request,
            Self::Query(_) => false,
        }
    }

    fn bulk(&self) -> u32 {
        match self {
            Self::Answer(_) | Self::Store(_) => Command::BYTES,
            Self::Query(_) | Self::Stored(_) => 0,
        }
    }
}

impl Forge for Tagged {
    fn forge(&mut self, how: Forgery) -> bool {
        self.value.forge(how)
    }
}
