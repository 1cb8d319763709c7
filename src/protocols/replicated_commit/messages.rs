//! The messages between nodes, and the state that survives a crash.

use crate::inside::with_code_offset;
use crate::model::declare::{messages, variants};
use crate::model::{self, Ballot, Command, Fact, Forge, Forgery, Message as _, Term};
use crate::raft;

variants! {
    /// The messages between nodes.
    pub enum Message {
        /// The coordinator asks the other shard whether it can commit.
        Prepare {
            /// The sender's term in its group.
            term: Term,
            /// The transaction.
            tx: Ballot,
            /// Its command.
            command: Command,
        },
        /// The shard's vote.
        Vote {
            /// The sender's term in its group.
            term: Term,
            /// The transaction.
            tx: Ballot,
            /// Whether the transaction is prepared in the logs of a quorum of the shard.
            yes: bool,
        },
        /// The outcome of a transaction, as written in the coordinator's log.
        Ended {
            /// The sender's term in its group.
            term: Term,
            /// The transaction.
            tx: Ballot,
            /// Whether it is committed.
            commit: bool,
        },
        /// A shard in doubt asks for the outcome of a transaction.
        Inquire {
            /// The sender's term in its group.
            term: Term,
            /// The transaction.
            tx: Ballot,
        },
    }
    else
    /// A message of Raft within a group.
    Raft(raft::Message);
}

messages! {
    impl Message {
        Self::Prepare(Prepare { term, tx, command }) =>
            Prepare "Prepare?" Plain { term, tx, value: command.op.value() },
        Self::Vote(Vote { term, tx, yes: true }) => Prepared "prepared" Yes { term, tx },
        Self::Vote(Vote { term, tx, yes: false }) => Refused "no" No { term, tx },
        Self::Ended(Ended { term, tx, commit: true }) => Commit "Commit!" Plain { term, tx },
        Self::Ended(Ended { term, tx, commit: false }) => Abort "Abort!" No { term, tx },
        Self::Inquire(Inquire { term, tx }) => Inquire "outcome?" Plain { term, tx },
    }
    else Self::Raft(message) => with_code_offset(message.brief(), Self::WORDS.len() as u8);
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
            // These messages depend only on state that is already committed in the shard's log.
            Self::Prepare(_) | Self::Vote(_) | Self::Ended(_) | Self::Inquire(_) => false,
            Self::Raft(message) => message.promises(),
        }
    }

    fn bulk(&self) -> u32 {
        match self {
            Self::Prepare(_) => Command::BYTES,
            Self::Raft(message) => message.bulk(),
            Self::Vote(_) | Self::Ended(_) | Self::Inquire(_) => 0,
        }
    }
}

/// The durable state, which is exactly a Raft server's durable state.
pub type Durable = raft::Durable;
