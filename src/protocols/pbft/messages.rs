//! The messages between replicas.

use super::PREPARE;
use super::catch_up::CheckpointId;
use crate::byzantine::VoteWithSigners;
use crate::model::declare::{messages, variants};
use crate::model::{self, Command, Entry, Fact, Forge as _, Forgery, Index, NodeId, SignedVote};
use std::sync::Arc;

variants! {
    /// A message.
    pub enum Message {
        /// The primary assigns a sequence number to a request.
        PrePrepare {
            /// Its prepare.
            vote: SignedVote,
        },
        /// A prepare or a commit.
        Signed {
            /// The vote.
            vote: SignedVote,
        },
        /// A client's request, passed on.
        Request {
            /// The sender's view.
            view: u32,
            /// The request.
            command: Command,
        },
        /// The sender has executed up to a checkpoint.
        Checkpoint {
            /// The sender's view.
            view: u32,
            /// The checkpoint.
            mark: CheckpointId,
        },
        /// The sender requests a change to this view.
        ViewChange {
            /// The view that it wants.
            view: u32,
            /// Its stable checkpoint, which stands for itself and its quorum of signatures.
            stable: Index,
            /// What it has prepared since; each prepare stands for its quorum too.
            prepared: Arc<[SignedVote]>,
        },
        /// A view begins. Each replica works out from the view changes which requests keep their numbers.
        NewView {
            /// The view.
            view: u32,
            /// The view changes of a quorum, with their signers.
            changes: Arc<[(NodeId, ViewChange)]>,
        },
        /// The sender's progress, along with everything that it would otherwise have to retransmit.
        Status {
            /// Its view.
            view: u32,
            /// Its view change, if that view has not begun for it.
            change: Option<ViewChange>,
            /// The last number that it has executed.
            executed: Index,
            /// Its stable checkpoint.
            stable: Index,
            /// Its last own checkpoint.
            mark: CheckpointId,
            /// The votes of its view for the numbers that it has not executed, with their signers.
            votes: Arc<[VoteWithSigners]>,
            /// The request that has waited longest.
            request: Option<Command>,
        },
        /// Committed requests. Their commit certificates are implied.
        Transfer {
            /// The sender's view.
            view: u32,
            /// The number of the first.
            first: Index,
            /// The requests.
            entries: Arc<[Entry]>,
        },
    }
}

/// The messages that a Byzantine node cannot alter.
pub(super) const UNFORGEABLE_MESSAGES: &[&str] = &["Request", "NewView", "Status", "Transfer"];

messages! {
    impl Message {
        Self::PrePrepare(PrePrepare { vote }) =>
            PrePrepare "pre-prepare" Plain { view: vote.round, n: vote.slot, value: vote.value() },
        Self::Signed(Signed { vote }) if usize::from(vote.phase) == PREPARE =>
            Prepare "prepare" Yes { view: vote.round, n: vote.slot, value: vote.value() },
        Self::Signed(Signed { vote }) => Commit "commit" Yes { view: vote.round, n: vote.slot, value: vote.value() },
        Self::Request(Request { view, command }) => Request "request" Plain { view, value: command.op.value() },
        Self::Checkpoint(Checkpoint { view, mark }) => Checkpoint "checkpoint" Plain { view, n: mark.0 },
        Self::ViewChange(ViewChange { view, stable, prepared }) =>
            ViewChange "view change" Plain { view, stable, prepared: prepared.len() as u32 },
        Self::NewView(NewView { view, .. }) => NewView "new view" Plain { view },
        Self::Status(Status { view, executed, .. }) => Status "status" Routine { view, executed },
        Self::Transfer(Transfer { view, first, entries }) =>
            Transfer "transfer" Plain { view, first, count: entries.len() as u32 },
    }
}

impl model::Message for Message {
    fn brief(&self) -> Fact {
        self.fact()
    }

    fn promises(&self) -> bool {
        // All other messages contain the sender's signature.
        !matches!(self, Self::Request(_))
    }

    fn bulk(&self) -> u32 {
        let entries = match self {
            Self::Signed(_) | Self::Checkpoint(_) => 0,
            Self::PrePrepare(_) | Self::Request(_) => return Command::BYTES,
            Self::ViewChange(change) => change.prepared.len(),
            Self::NewView(start) => start.changes.iter().map(|(_, change)| 1 + change.prepared.len()).sum(),
            Self::Status(status) => status.votes.iter().map(|(_, signers)| signers.len()).sum(),
            Self::Transfer(transfer) => transfer.entries.len(),
        };
        Entry::BYTES * entries as u32
    }

    fn lie(&mut self, how: Forgery) -> bool {
        match self {
            Self::PrePrepare(PrePrepare { vote }) | Self::Signed(Signed { vote }) => vote.forge(how),
            Self::Checkpoint(Checkpoint { mark: (_, digest), .. }) => {
                *digest ^= u64::from(how == Forgery::Value);
                how == Forgery::Value
            }
            // The certificates cannot be forged, because other replicas signed them.
            Self::ViewChange(change) => how.shift(&mut change.view, 1),
            Self::Request(_) | Self::NewView(_) | Self::Status(_) | Self::Transfer(_) => false,
        }
    }

    fn vote(&self) -> Option<SignedVote> {
        let (Self::PrePrepare(PrePrepare { vote }) | Self::Signed(Signed { vote })) = self else {
            return None;
        };
        Some(*vote)
    }
}
