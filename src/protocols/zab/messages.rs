//! The messages between servers.

use super::Epoch;
use super::durable::{HistoryPosition, Snapshot, Zxid};
use super::election::Vote;
use crate::model::declare::{messages, variants};
use crate::model::{Command, Entry, Fact, Forge, Forgery, Message as MessageTrait};
use std::sync::Arc;

/// The state that a server reports in its election notifications.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum ElectionState {
    /// The server is looking for a leader.
    Looking,
    /// The server follows the leader that it voted for.
    Following,
    /// The server leads, but is not established yet.
    Leading,
    /// The server is an established leader.
    Established,
}

variants! {
    /// A message.
    pub enum Message {
        /// A server's current vote.
        Notification {
            /// The round of the election (ZooKeeper: the logical clock).
            round: u32,
            /// The vote.
            vote: Vote,
            /// The stance of the sender towards its vote.
            stance: ElectionState,
        },
        /// A follower asks for a connection (the paper's CEPOCH).
        FollowerInfo {
            /// The last epoch that it has promised.
            accepted: Epoch,
        },
        /// A message on the connection that the leader has opened in answer.
        Packet {
            /// The leader's epoch.
            epoch: Epoch,
            /// The number of the connection in that epoch.
            session: u32,
            /// The number of the message on the connection.
            number: u32,
            /// The content.
            body: Body,
        },
    }
}

/// The content of a message on a connection.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Body {
    // From the leader to its followers:
    /// Asks the follower to promise the packet's epoch.
    NewEpoch,
    /// Makes the follower's history equal to the leader's.
    Sync(Arc<Sync>),
    /// Asks the follower to enter the packet's epoch after synchronising.
    NewLeader,
    /// The leader is established: the follower may deliver the history up to this transaction, and serve.
    UpToDate {
        /// The last committed transaction.
        commit: Zxid,
    },
    /// Proposes a transaction in the current epoch.
    Propose {
        /// The zxid counter of the proposed transaction.
        counter: u32,
        /// The transaction's command.
        command: Command,
    },
    /// The transactions of the epoch up to this one are committed.
    Commit {
        /// The zxid counter of the last committed transaction.
        counter: u32,
    },
    /// A committed transaction, for an observer.
    Inform {
        /// The zxid counter of the committed transaction.
        counter: u32,
        /// The transaction's command.
        command: Command,
    },
    /// Shows that the leader is alive.
    Ping,

    // From followers to their leader:
    /// The follower has promised the new epoch.
    AckEpoch {
        /// The follower's current epoch and last zxid, which show how up to date its history is.
        summary: HistoryPosition,
        /// Whether the reply counts towards the quorum. It is `false` if the follower had already promised this epoch.
        counts: bool,
    },
    /// The follower has saved the history to disk and entered the new epoch.
    AckNewLeader,
    /// The transactions of the epoch up to this one are on disk.
    Ack {
        /// The zxid counter of the last persisted transaction.
        counter: u32,
    },
    /// A client's request.
    Request(Command),
    /// Shows that the follower is alive.
    Pong,
}

/// Makes a follower's history equal to the leader's.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Sync {
    /// The last transaction that the follower has reported. The rest of this message is valid only for that
    /// history.
    pub from: Zxid,
    /// A snapshot to begin with, if the follower's history is too old or cannot be used (SNAP).
    pub snapshot: Option<Snapshot>,
    /// Without a snapshot: the last transaction to keep. Later ones are removed (TRUNC).
    pub keep: Zxid,
    /// The transactions to add.
    pub entries: Arc<[Entry]>,
}

messages! {
    impl Message {
        Self::Notification(Notification { round, vote, stance: ElectionState::Looking }) =>
            Notification "my vote" Plain {
                epoch: vote.epoch, round, leader: vote.leader, counter: vote.zxid.counter,
            },
        Self::Notification(Notification { round, vote, stance }) =>
            Settled "elected" Plain {
                epoch: vote.epoch, round, leader: vote.leader, leads: *stance >= ElectionState::Leading,
            },
        Self::FollowerInfo(FollowerInfo { accepted }) => FOLLOWERINFO "connect" Plain { epoch: accepted },
        Self::Packet(Packet { epoch, body: Body::NewEpoch, .. }) => NEWEPOCH "new epoch?" Plain { epoch },
        Self::Packet(Packet { epoch, body: Body::AckEpoch { summary, counts: true }, .. }) =>
            ACKEPOCH "promised" Yes {
                epoch, current: summary.epoch, of: summary.last.epoch, counter: summary.last.counter,
            },
        Self::Packet(Packet { epoch, body: Body::AckEpoch { summary, counts: false }, .. }) =>
            HadPromised as "ACKEPOCH-again" "old promise" Plain {
                epoch, current: summary.epoch, of: summary.last.epoch, counter: summary.last.counter,
            },
        Self::Packet(Packet { epoch, body: Body::Sync(sync), .. }) if sync.snapshot.is_none() && sync.keep >= sync.from =>
            DIFF "diff" Plain {
                epoch, of: sync.keep.epoch, counter: sync.keep.counter, entries: sync.entries.len() as u32,
            },
        Self::Packet(Packet { epoch, body: Body::Sync(sync), .. }) if sync.snapshot.is_none() =>
            TRUNC "truncate" Plain {
                epoch, of: sync.keep.epoch, counter: sync.keep.counter, entries: sync.entries.len() as u32,
            },
        Self::Packet(Packet { epoch, body: Body::Sync(sync), .. }) =>
            SNAP "snapshot" Plain {
                epoch, of: sync.keep.epoch, counter: sync.keep.counter, entries: sync.entries.len() as u32,
            },
        Self::Packet(Packet { epoch, body: Body::NewLeader, .. }) => NEWLEADER "new leader" Plain { epoch },
        Self::Packet(Packet { epoch, body: Body::AckNewLeader, .. }) =>
            AckNewLeader as "ACK-NEWLEADER" "synced" Yes { epoch },
        Self::Packet(Packet { epoch, body: Body::UpToDate { commit }, .. }) =>
            UPTODATE "up to date" Plain { epoch, of: commit.epoch, counter: commit.counter },
        Self::Packet(Packet { epoch, body: Body::Propose { counter, command }, .. }) =>
            PROPOSE "propose" Plain { epoch, counter, value: command.op.value() },
        Self::Packet(Packet { epoch, body: Body::Ack { counter }, .. }) => ACK "ack" Yes { epoch, counter },
        Self::Packet(Packet { epoch, body: Body::Commit { counter }, .. }) => COMMIT "commit" Plain { epoch, counter },
        Self::Packet(Packet { epoch, body: Body::Inform { counter, command }, .. }) =>
            INFORM "inform" Plain { epoch, counter, value: command.op.value() },
        Self::Packet(Packet { epoch, body: Body::Request(Command { request, op }), .. }) =>
            REQUEST "request" Plain {
                epoch, client: u32::from(request.client.0) + 1, seq: request.seq, value: op.value(),
            },
        Self::Packet(Packet { epoch, body: Body::Ping, .. }) => PING "ping" Routine { epoch },
        Self::Packet(Packet { epoch, body: Body::Pong, .. }) => PONG "pong" Routine { epoch },
    }
}

impl MessageTrait for Message {
    fn brief(&self) -> Fact {
        self.fact()
    }

    fn lie(&mut self, how: Forgery) -> bool {
        self.forge(how)
    }

    fn promises(&self) -> bool {
        match self {
            // No guarantee depends on an election, so these messages need not wait for the disk. If a crash loses a
            // promise that a follower has reported, the next epoch is merely higher than necessary.
            Self::Notification(_) | Self::FollowerInfo(_) => false,
            Self::Packet(packet) => packet.body.waits_for_disk(),
        }
    }

    fn bulk(&self) -> u32 {
        match self {
            Self::Notification(_) | Self::FollowerInfo(_) => 0,
            Self::Packet(packet) => packet.body.payload_bytes(),
        }
    }
}

impl Body {
    const fn waits_for_disk(&self) -> bool {
        match self {
            // Each epoch must be proposed only once, even if its leader crashes.
            Self::NewEpoch | Self::AckEpoch { .. } | Self::AckNewLeader | Self::Ack { .. } => true,
            // The leader acknowledges its own history by messages to itself. A quorum has committed
            // transactions on disk.
            Self::Sync(_)
            | Self::NewLeader
            | Self::UpToDate { .. }
            | Self::Propose { .. }
            | Self::Commit { .. }
            | Self::Inform { .. }
            | Self::Request(_)
            | Self::Ping
            | Self::Pong => false,
        }
    }

    fn payload_bytes(&self) -> u32 {
        match self {
            Self::Propose { .. } | Self::Inform { .. } | Self::Request(_) => Command::BYTES,
            Self::Sync(sync) => {
                let snapshot = sync.snapshot.as_ref().map_or(0, |snapshot| snapshot.machine.bytes());
                snapshot + Entry::BYTES * sync.entries.len() as u32
            }
            Self::NewEpoch
            | Self::NewLeader
            | Self::UpToDate { .. }
            | Self::Commit { .. }
            | Self::Ping
            | Self::AckEpoch { .. }
            | Self::AckNewLeader
            | Self::Ack { .. }
            | Self::Pong => 0,
        }
    }
}

impl Forge for Body {
    fn forge(&mut self, how: Forgery) -> bool {
        let (Self::Propose { command, .. } | Self::Inform { command, .. } | Self::Request(command)) = self
        else {
            return false;
        };
        command.forge(how)
    }
}
