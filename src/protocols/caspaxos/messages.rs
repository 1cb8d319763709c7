//! The messages between nodes, and a register's state.

use crate::model::declare::{messages, variants};
use crate::model::{self, Ballot, Fact, Forge, Forgery, Key, RegisterVersion, RequestId, Value};

/// A register's state, which results from applying a change to the previous state. [`State::default`] is the
/// initial state.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct State {
    /// The ballot in which this state was proposed.
    pub ballot: Ballot,
    /// The ballot of the state from which this state was derived.
    pub from: Ballot,
    /// The last request that changed the value. An identity change, such as a read, preserves it.
    pub by: RequestId,
    /// The last client request that had changed the value as of the parent state, from which this state was derived.
    pub before: RequestId,
    /// The value, or `None` if the register has never been written.
    pub value: Option<Value>,
}

impl State {
    /// A state's approximate size on the wire: two ballots, two requests, a value.
    pub(super) const WIRE_BYTES: u32 = 24;

    /// Converts the state to the protocol-independent form used to inspect a node.
    pub(super) const fn to_register_view(self, key: Key) -> RegisterVersion {
        RegisterVersion { key, version: self.ballot, from: self.from, by: self.by, value: self.value }
    }
}

variants! {
    /// The messages between nodes, each about one register.
    pub enum Message {
        /// Phase 1: asks an acceptor for a promise and its current state.
        Prepare {
            /// The register's key.
            key: Key,
            /// The ballot to promise.
            ballot: Ballot,
        },
        /// Promises a ballot and reports the state that the sender last accepted.
        Promise {
            /// The register's key.
            key: Key,
            /// The ballot promised.
            ballot: Ballot,
            /// The state accepted last, of a lower ballot.
            accepted: State,
        },
        /// Phase 2: asks an acceptor to accept a new state.
        Accept {
            /// The register's key.
            key: Key,
            /// The state.
            state: State,
            /// The ballot that the same proposer will use next: a `Prepare` that rides along. Zero: none.
            next: Ballot,
        },
        /// The sender has accepted the state proposed in a ballot.
        Accepted {
            /// The register's key.
            key: Key,
            /// That ballot.
            ballot: Ballot,
            /// The next ballot of the same proposer, if the sender has promised it. Zero: it has not.
            next: Ballot,
        },
        /// A conflict: the sender has promised a higher ballot.
        Nack {
            /// The register's key.
            key: Key,
            /// The ballot refused.
            ballot: Ballot,
            /// The ballot that the sender has promised.
            promised: Ballot,
        },
    }
}

impl Message {
    /// Returns the message's key and the highest ballot that it mentions.
    pub(super) fn key_and_highest_ballot(&self) -> (Key, Ballot) {
        match *self {
            Self::Prepare(Prepare { key, ballot }) | Self::Promise(Promise { key, ballot, .. }) => {
                (key, ballot)
            }
            Self::Accept(Accept { key, state, next }) => (key, state.ballot.max(next)),
            Self::Accepted(Accepted { key, ballot, next }) => (key, ballot.max(next)),
            Self::Nack(Nack { key, ballot, promised }) => (key, ballot.max(promised)),
        }
    }
}

messages! {
    impl Message {
        Self::Prepare(Prepare { key, ballot }) => Prepare "Prepare" Plain { ballot, key },
        Self::Promise(Promise { key, ballot, accepted }) if accepted.ballot == Ballot::ZERO =>
            Promise "promise" Yes { ballot, key },
        Self::Promise(Promise { key, ballot, accepted }) =>
            PromiseHas as "Promise" "promise, has" Yes {
                ballot, key, earlier: accepted.ballot, value: accepted.value,
            },
        Self::Accept(Accept { key, state, next }) =>
            Accept "Accept!" Plain { ballot: state.ballot, key, value: state.value, next },
        Self::Accepted(Accepted { key, ballot, next }) => Accepted "accepted" Yes { ballot, key, next },
        Self::Nack(Nack { key, ballot, promised }) => Nack "conflict" No { ballot, key, promised },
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
            // A ballot must never be reused, even after a crash. This includes a ballot piggybacked on an `Accept`.
            Self::Prepare(_) | Self::Promise(_) | Self::Accepted(_) => true,
            Self::Accept(Accept { next, .. }) => *next != Ballot::ZERO,
            Self::Nack(_) => false,
        }
    }

    fn bulk(&self) -> u32 {
        match self {
            Self::Promise(_) | Self::Accept(_) => State::WIRE_BYTES,
            Self::Prepare(_) | Self::Accepted(_) | Self::Nack(_) => 0,
        }
    }
}

impl Forge for State {
    fn forge(&mut self, how: Forgery) -> bool {
        self.value.forge(how)
    }
}
