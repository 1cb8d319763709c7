//! The messages between nodes.

use super::TransactionInfo;
use crate::model::declare::{messages, variants};
use crate::model::{self, Ballot, Command, Fact, Forge, Forgery, NodeId, NodeSet, RequestId};

variants! {
    /// The messages between nodes. `tx` names a transaction: by the round of the resource manager that began
    /// it, and by that manager.
    pub enum Message {
        /// The resource manager that began the transaction has prepared and requests a commit.
        Begin {
            /// The transaction.
            tx: Ballot,
            /// Its command, and the nodes that take part.
            deal: TransactionInfo,
            /// The number of the coordinator's starts, as far as the sender knows.
            era: u32,
        },
        /// The coordinator asks a resource manager to prepare.
        Prepare {
            /// The transaction.
            tx: Ballot,
            /// Its command, and the nodes that take part.
            deal: TransactionInfo,
        },
        /// A manager's vote.
        Vote {
            /// The transaction.
            tx: Ballot,
            /// Whether the manager is prepared.
            yes: bool,
        },
        /// Three-phase commit: all participants have voted yes.
        PreCommit {
            /// The transaction.
            tx: Ballot,
        },
        /// Three-phase commit: the sender knows that all have voted yes.
        PreAck {
            /// The transaction.
            tx: Ballot,
        },
        /// The outcome.
        Decision {
            /// The transaction.
            tx: Ballot,
            /// Whether it is committed.
            commit: bool,
            /// The number of the sender's starts.
            era: u32,
            /// Whether the receiver is an acceptor that may now forget the transaction, and not a manager
            /// that waits.
            aside: bool,
        },
        /// A resource manager acknowledges that it has written the commit to disk.
        Ack {
            /// The transaction.
            tx: Ballot,
        },
        /// A resource manager that is in doubt asks for the outcome.
        Inquire {
            /// The transaction.
            tx: Ballot,
            /// Its command, and the nodes that take part.
            deal: TransactionInfo,
        },
        /// Three-phase commit: a resource manager that takes over as coordinator asks the others for their
        /// states.
        Poll {
            /// The transaction.
            tx: Ballot,
        },
        /// Three-phase commit: the sender's state.
        State {
            /// The transaction.
            tx: Ballot,
            /// The state.
            stage: ParticipantState,
        },
        /// Paxos, phase 2a: proposes for some managers' instances.
        Propose {
            /// The transaction.
            tx: Ballot,
            /// Its command, and the nodes that take part.
            deal: TransactionInfo,
            /// The ballot; zero if a manager proposes for itself.
            ballot: Ballot,
            /// The leader, which is told when this is accepted.
            leader: NodeId,
            /// The managers for which *prepared* is proposed.
            yes: NodeSet,
            /// The managers for which *aborted* is proposed.
            no: NodeSet,
        },
        /// Paxos, phase 2b for all instances in one message.
        Accepted {
            /// The transaction.
            tx: Ballot,
            /// The ballot.
            ballot: Ballot,
            /// The instances in which *prepared* is accepted.
            yes: NodeSet,
            /// The instances in which *aborted* is accepted.
            no: NodeSet,
        },
        /// Paxos, phase 1a for all instances.
        Lead {
            /// The transaction.
            tx: Ballot,
            /// Its command, and the nodes that take part.
            deal: TransactionInfo,
            /// The ballot to promise.
            ballot: Ballot,
        },
        /// Paxos, phase 1b for all instances.
        Promise {
            /// The transaction.
            tx: Ballot,
            /// The ballot promised.
            ballot: Ballot,
            /// By instance: the ballot of the value accepted last, and whether that value was *prepared*.
            accepted: Vec<(NodeId, Ballot, bool)>,
        },
        /// Paxos: the acceptor rejects the ballot because it has promised a higher one.
        Nack {
            /// The transaction.
            tx: Ballot,
            /// The ballot refused.
            ballot: Ballot,
            /// The ballot that the sender has promised.
            promised: Ballot,
        },
        /// Two-phase commit: the coordinator has restarted.
        Back {
            /// The number of its starts.
            era: u32,
        },
        /// Paxos: asks whether a client request has reached the resource manager that stores its register.
        Seek {
            /// The request.
            request: RequestId,
        },
        /// Paxos: the sender has received the request and will reply to the client.
        Found {
            /// The request.
            request: RequestId,
        },
        /// Paxos: the sender will never vote yes on this request.
        Drop {
            /// The request.
            request: RequestId,
        },
    }
}

/// A manager's state in a transaction, as reported during 3PC's termination protocol.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) enum ParticipantState {
    /// The manager has not voted, or has voted yes.
    Waiting,
    /// The manager knows that all have voted yes.
    PreCommitted,
    /// The manager knows the outcome, which is `true` for commit.
    Over(bool),
}

messages! {
    impl Message {
        Self::Begin(Begin { tx, deal, .. }) => BeginCommit "begin" Yes { tx, value: deal.command.op.value() },
        Self::Prepare(Prepare { tx, deal }) => Prepare "Prepare?" Plain { tx, value: deal.command.op.value() },
        Self::Vote(Vote { tx, yes: true }) => Prepared "prepared" Yes { tx },
        Self::Vote(Vote { tx, yes: false }) => Refused "no" No { tx },
        Self::Decision(Decision { tx, commit: true, aside: false, .. }) => Commit "Commit!" Plain { tx },
        Self::Decision(Decision { tx, commit: false, aside: false, .. }) => Abort "Abort!" No { tx },
        Self::Decision(Decision { tx, commit, aside: true, .. }) => Outcome "outcome" Routine { tx, commit },
        Self::Ack(Ack { tx }) => Done "done" Routine { tx },
        Self::Inquire(Inquire { tx, .. }) => Inquire "outcome?" Plain { tx },
        Self::PreCommit(PreCommit { tx }) => PreCommit "PreCommit" Plain { tx },
        Self::PreAck(PreAck { tx }) => Ack "ack" Yes { tx },
        Self::Poll(Poll { tx }) => StateReq "state?" Plain { tx },
        Self::State(State { tx, stage: ParticipantState::Waiting }) => StateWaiting as "State" "waiting" Plain { tx },
        Self::State(State { tx, stage: ParticipantState::PreCommitted }) =>
            StatePreCommitted as "State" "pre-committed" Yes { tx },
        Self::State(State { tx, stage: ParticipantState::Over(commit) }) => StateKnows as "State" "decided" Plain { tx, commit },
        Self::Propose(Propose { tx, ballot, yes, no, .. }) if no.is_empty() =>
            Phase2a "prepared" Yes { tx, ballot, votes: yes.len() as u32 },
        Self::Propose(Propose { tx, ballot, no, .. }) =>
            Phase2aNo as "Phase2a" "aborted" No { tx, ballot, votes: no.len() as u32 },
        Self::Accepted(Accepted { tx, ballot, yes, no }) if no.is_empty() =>
            Phase2b "accepted" Yes { tx, ballot, votes: yes.len() as u32 },
        Self::Accepted(Accepted { tx, ballot, no, .. }) =>
            Phase2bNo as "Phase2b" "accepted no" No { tx, ballot, votes: no.len() as u32 },
        Self::Lead(Lead { tx, ballot, .. }) => Phase1a "votes?" Plain { tx, ballot },
        Self::Promise(Promise { tx, ballot, accepted }) =>
            Phase1b "promise" Yes { tx, ballot, votes: accepted.len() as u32 },
        Self::Nack(Nack { tx, ballot, promised }) => Nack "rejected" No { tx, ballot, promised },
        Self::Back(Back { era }) => Back "restarted" Routine { starts: era },
        Self::Seek(Seek { request }) => Seek "received?" Routine { client: u32::from(request.client.0) + 1, seq: request.seq },
        Self::Found(Found { request }) => Found "received" Routine { client: u32::from(request.client.0) + 1, seq: request.seq },
        Self::Drop(Drop { request }) => Drop "discard" Routine { client: u32::from(request.client.0) + 1, seq: request.seq },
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
            Self::Prepare(_)
            | Self::PreCommit(_)
            | Self::Lead(_)
            | Self::Nack(_)
            | Self::Seek(_)
            | Self::Found(_) => false,
            // Messages that name a transaction wait until it is on disk, so that its number is used only
            // once.
            Self::Begin(_)
            | Self::Inquire(_)
            | Self::Poll(_)
            | Self::Vote(_)
            | Self::PreAck(_)
            | Self::Decision(_)
            | Self::Ack(_)
            | Self::State(_)
            | Self::Propose(_)
            | Self::Accepted(_)
            | Self::Promise(_)
            | Self::Back(_)
            | Self::Drop(_) => true,
        }
    }

    fn bulk(&self) -> u32 {
        // The size of a transaction's command with the nodes that take part, and of a set of nodes.
        const DEAL: u32 = Command::BYTES + SET;
        const SET: u32 = 16;
        match self {
            Self::Begin(_) | Self::Prepare(_) | Self::Inquire(_) | Self::Lead(_) => DEAL,
            Self::Propose(_) => DEAL + 2 * SET,
            Self::Accepted(_) => 2 * SET,
            Self::Promise(Promise { accepted, .. }) => 6 * accepted.len() as u32,
            Self::Vote(_)
            | Self::Decision(_)
            | Self::Ack(_)
            | Self::PreCommit(_)
            | Self::PreAck(_)
            | Self::Poll(_)
            | Self::State(_)
            | Self::Nack(_)
            | Self::Back(_)
            | Self::Seek(_)
            | Self::Found(_)
            | Self::Drop(_) => 0,
        }
    }
}

impl Forge for TransactionInfo {
    fn forge(&mut self, how: Forgery) -> bool {
        self.command.forge(how)
    }
}
