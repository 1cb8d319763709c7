//! The messages between nodes.

use super::component::{Component, ComponentHistory, ComponentVotes, NotPrimaryReason};
use super::detector::LeaderBid;
use super::store::LogSuffix;
use crate::model::declare::{messages, variants};
use crate::model::{self, Ballot, Entry, Fact, Forge, Forgery, Index, NodeId, NodeSet};

/// A node's progress in joining the component of its epoch.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) enum JoinStatus {
    /// The node is no longer in the component.
    Outside,
    /// The node is waiting to learn whether the component is primary.
    Waiting,
    /// The node knows whether the component is primary.
    Settled,
}

variants! {
    /// A message.
    pub enum Message {
        /// The sender is alive.
        Beat {
            /// The latest epoch that it has joined.
            epoch: Ballot,
            /// How far it is in that epoch.
            progress: JoinStatus,
            /// The nodes that it does not suspect.
            hears: NodeSet,
            /// The node that it wants as leader; `None` if it is in touch with arbiters only.
            backs: Option<NodeId>,
            /// Its own fitness as a leader.
            bid: LeaderBid,
            /// The latest primary component that it has heard of.
            primary: Component,
        },
        /// A leader proposes a component.
        Gather {
            /// The epoch of the component.
            epoch: Ballot,
            /// Its members.
            members: NodeSet,
            /// The index up to which the leader's log is committed.
            commit: Index,
        },
        /// The sender has joined the epoch.
        Report {
            /// The epoch.
            epoch: Ballot,
            /// Its last primary component and later attempts.
            history: ComponentHistory,
            /// The epoch of the attempt that its log comes from.
            log_epoch: Ballot,
            /// Its log after the leader's committed entries.
            log: LogSuffix,
            /// The index up to which its own log is committed.
            commit: Index,
        },
        /// The component is not primary.
        Refuse {
            /// The epoch of the component.
            epoch: Ballot,
            /// The reason.
            lack: NotPrimaryReason,
        },
        /// The component may become primary.
        Attempt {
            /// The epoch of the component.
            epoch: Ballot,
            /// Its votes of the last primary component.
            count: ComponentVotes,
            /// Its log after the receiver's committed entries.
            log: LogSuffix,
        },
        /// The sender has recorded the attempt.
        Attempted {
            /// The epoch of the component.
            epoch: Ballot,
        },
        /// All members have recorded the attempt.
        Form {
            /// The epoch of the component.
            epoch: Ballot,
        },
        /// The leader sends entries, or just the commit index.
        Replicate {
            /// The epoch of the component.
            epoch: Ballot,
            /// The entries after those that the receiver has confirmed.
            log: LogSuffix,
            /// The index up to which all members have the log.
            commit: Index,
        },
        /// The sender has formed the component, and stored its log.
        Stored {
            /// The epoch of the component.
            epoch: Ballot,
            /// The end of the sender's log.
            upto: Index,
            /// The index up to which it has applied the log.
            commit: Index,
        },
        /// The sender is shutting down and gives up its votes in a component.
        Leave {
            /// The epoch of the component.
            epoch: Ballot,
        },
    }
    /// The epoch of the message.
    epoch: Ballot;
}

messages! {
    impl Message {
        Self::Beat(Beat { epoch, .. }) => Beat "heartbeat" Routine { epoch },
        Self::Gather(Gather { epoch, members, .. }) => Gather "join?" Plain { epoch, count: members.len() as u32 },
        Self::Report(Report { epoch, history, .. }) =>
            Report "report" Yes { epoch, count: history.last_primary.members.len() as u32 },
        Self::Refuse(Refuse { epoch, .. }) => Refuse "not primary" No { epoch },
        Self::Attempt(Attempt { epoch, count, .. }) =>
            Attempt "attempt" Plain { epoch, votes: count.votes, total: count.total },
        Self::Attempted(Attempted { epoch }) => Attempted "recorded" Yes { epoch },
        Self::Form(Form { epoch }) => Form "primary" Plain { epoch },
        Self::Replicate(Replicate { epoch, log, commit }) if log.entries.is_empty() =>
            Replicate "commit" Routine { epoch, commit },
        Self::Replicate(Replicate { epoch, log, .. }) =>
            ReplicateEntries as "Replicate" "store" Plain {
                epoch, first: log.prev_index + 1, count: log.entries.len() as u32,
            },
        Self::Stored(Stored { epoch, upto, commit }) if upto == commit => Stored "applied" Routine { epoch, commit },
        Self::Stored(Stored { epoch, upto, .. }) => StoredEntries as "Stored" "stored" Yes { epoch, upto },
        Self::Leave(Leave { epoch }) => Leave "leaving" Plain { epoch },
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
            Self::Gather(_) | Self::Report(_) | Self::Attempted(_) | Self::Stored(_) | Self::Leave(_) => true,
            // These messages follow from replies that have already waited for the disks, including the leader's own.
            Self::Refuse(_) | Self::Attempt(_) | Self::Form(_) | Self::Replicate(_) | Self::Beat(_) => false,
        }
    }

    fn bulk(&self) -> u32 {
        match self {
            Self::Report(Report { log, .. })
            | Self::Attempt(Attempt { log, .. })
            | Self::Replicate(Replicate { log, .. }) => Entry::BYTES * log.entries.len() as u32,
            Self::Beat(_)
            | Self::Gather(_)
            | Self::Refuse(_)
            | Self::Attempted(_)
            | Self::Form(_)
            | Self::Stored(_)
            | Self::Leave(_) => 0,
        }
    }
}

impl Forge for LogSuffix {
    fn forge(&mut self, how: Forgery) -> bool {
        self.entries.forge(how)
    }
}
