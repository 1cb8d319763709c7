//! The messages between clients, lock servers and the storage server.

use crate::model::declare::{messages, variants};
use crate::model::{self, Command, Fact, Forge, Forgery, Key, NodeId, Outcome, RequestId, Value};

variants! {
    /// The messages between clients, servers and the storage.
    pub enum Message {
        /// Client to server: requests the lock, or renews the lease if the client already holds it.
        Acquire {
            /// The lock.
            key: Key,
            /// The client's own number for its requests to servers.
            seq: u32,
            /// The token of the grant to prolong; 0 for a new grant.
            token: u32,
        },
        /// Client to server: releases the lock.
        Release {
            /// The lock.
            key: Key,
            /// The client's request number.
            seq: u32,
            /// The token of the grant.
            token: u32,
        },
        /// Server to client: the lock is granted.
        Granted {
            /// The client's request number.
            seq: u32,
            /// The number of the grant.
            token: u32,
        },
        /// Server to client: another client has the lock.
        Held {
            /// The client's request number.
            seq: u32,
        },
        /// Server to client: the lock was released, or the client did not hold it.
        Released {
            /// The client's request number.
            seq: u32,
            /// Whether it was taken back.
            done: bool,
        },
        /// Server to client: redirects the request to another server.
        Redirect {
            /// The client's request number.
            seq: u32,
            /// The server to ask, if one is known.
            to: Option<NodeId>,
        },
        /// Client to storage: asks for the stored value.
        Open {
            /// The register.
            key: Key,
            /// The token of the grant; 0 to read only, without the lock.
            token: u32,
            /// The request for which the client asks.
            request: RequestId,
        },
        /// Storage to client: the stored value.
        Opened {
            /// The token.
            token: u32,
            /// The request for which the client asked.
            request: RequestId,
            /// The stored value.
            value: Option<Value>,
            /// The outcome of the request, if it has been carried out before.
            before: Option<Outcome>,
        },
        /// Client to storage: writes a value.
        Write {
            /// The token of the grant.
            token: u32,
            /// The command, with the request to which it belongs.
            command: Command,
        },
        /// Storage to client: the write was applied.
        Stored {
            /// The token.
            token: u32,
            /// The request to which the write belongs.
            request: RequestId,
            /// Its outcome.
            outcome: Outcome,
        },
        /// Storage to client: the request was rejected because the storage has seen a higher token.
        Refused {
            /// The token.
            token: u32,
            /// The highest token that the storage has seen.
            highest: u32,
        },
    }
}

messages! {
    impl Message {
        Self::Acquire(Acquire { seq, token, .. }) => Acquire "lock?" Plain { token, seq },
        Self::Release(Release { seq, token, .. }) => Release "unlock" Plain { token, seq },
        Self::Granted(Granted { seq, token }) => Granted "granted" Yes { token, seq },
        Self::Held(Held { seq }) => Held "held" No { token: 0_u32, seq },
        Self::Released(Released { seq, done: true }) => Released "ok" Plain { token: 0_u32, seq },
        Self::Released(Released { seq, done: false }) => NotYours "not yours" No { token: 0_u32, seq },
        Self::Redirect(Redirect { seq, to }) => Redirect "redirect" No { token: 0_u32, seq, to },
        Self::Open(Open { token: 0, .. }) => Read "read?" Plain { token: 0_u32 },
        Self::Open(Open { token, .. }) => Open "open" Plain { token },
        Self::Opened(Opened { token, value, .. }) => Opened "value" Plain { token, value },
        Self::Write(Write { token, command }) => Write "write" Plain { token, value: command.op.value() },
        Self::Stored(Stored { token, .. }) => Stored "stored" Yes { token },
        Self::Refused(Refused { token, highest }) => Refused "too old" No { token, highest },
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
            // A client must never reuse a request number, even after a crash.
            Self::Acquire(_)
            | Self::Release(_)
            | Self::Granted(_)
            | Self::Released(_)
            | Self::Opened(_)
            | Self::Stored(_) => true,
            Self::Held(_) | Self::Redirect(_) | Self::Open(_) | Self::Write(_) | Self::Refused(_) => false,
        }
    }
}
