//! The messages between nodes.

use crate::model::declare::{messages, variants};
use crate::model::{self, Ballot, Command, Fact, Forge, Forgery, Packed, Value};

variants! {
    /// The messages between nodes.
    pub enum Message {
        /// Phase 1(a): asks for a promise.
        Prepare {
            /// The ballot to promise.
            ballot: Ballot,
        },
        /// Phase 1(b): promises not to accept any lower ballot.
        Promise {
            /// The ballot promised.
            ballot: Ballot,
            /// The proposal of the highest ballot that the sender has accepted.
            accepted: Option<(Ballot, Command)>,
        },
        /// Phase 2(a): asks an acceptor to accept a proposal.
        Accept {
            /// The proposal's ballot.
            ballot: Ballot,
            /// The proposal's value.
            command: Command,
        },
        /// Phase 2(b): the sender has accepted the proposal.
        Accepted {
            /// The proposal's ballot.
            ballot: Ballot,
            /// The proposal's value.
            command: Command,
        },
        /// The sender rejects the request because it has promised a higher ballot.
        Nack {
            /// The ballot refused.
            ballot: Ballot,
            /// The ballot that the sender has promised.
            promised: Ballot,
        },
        /// A learner asks for the accepted proposals.
        Learn {},
    }
}

impl Message {
    /// The highest ballot in the message.
    pub(super) const fn ballot(&self) -> Ballot {
        match self {
            Self::Prepare(Prepare { ballot })
            | Self::Promise(Promise { ballot, .. })
            | Self::Accept(Accept { ballot, .. })
            | Self::Accepted(Accepted { ballot, .. }) => *ballot,
            Self::Nack(Nack { promised, .. }) => *promised,
            Self::Learn(_) => Ballot::ZERO,
        }
    }
}

messages! {
    impl Message {
        Self::Prepare(Prepare { ballot }) => Prepare "Prepare" Plain { ballot },
        Self::Promise(Promise { ballot, accepted: None }) => Promise "promise" Yes { ballot },
        Self::Promise(Promise { ballot, accepted: Some((earlier, command)) }) =>
            PromiseHad as "Promise" "promise, had" Yes { ballot, earlier, value: command.op.value() },
        Self::Accept(Accept { ballot, command }) => Accept "Accept!" Plain { ballot, value: command.op.value() },
        Self::Accepted(Accepted { ballot, command }) => Accepted "accepted" Yes { ballot, value: command.op.value() },
        Self::Nack(Nack { ballot, promised }) => Nack "no" No { ballot, promised },
        Self::Learn(_) => Learn "chosen?" Routine {},
    }
}

impl model::Message for Message {
    fn brief(&self) -> Fact {
        let mut fact = self.fact();
        if let Self::Promise(Promise { accepted: None, .. }) = self {
            // The trace record has a slot for the value, even though this promise has no value to show.
            fact.args[2] = Option::<Value>::None.pack();
        }
        fact
    }

    fn lie(&mut self, how: Forgery) -> bool {
        self.forge(how)
    }

    fn promises(&self) -> bool {
        match self {
            // Each ballot must be used only once, even if its proposer crashes.
            Self::Prepare(_) | Self::Promise(_) | Self::Accepted(_) => true,
            Self::Accept(_) | Self::Nack(_) | Self::Learn(_) => false,
        }
    }

    fn bulk(&self) -> u32 {
        match self {
            Self::Promise(Promise { accepted: Some(_), .. }) | Self::Accept(_) | Self::Accepted(_) => {
                Command::BYTES
            }
            Self::Prepare(_)
            | Self::Promise(Promise { accepted: None, .. })
            | Self::Nack(_)
            | Self::Learn(_) => 0,
        }
    }
}
