//! The messages between validators.

use super::spec::PROPOSAL_PHASE;
use super::{PRECOMMIT, PREVOTE};
use crate::byzantine::VoteWithSigners;
use crate::model::declare::{messages, variants};
use crate::model::{self, Command, Entry, Fact, Forge as _, Forgery, Index, SignedVote, VoteLock};
use std::sync::Arc;

variants! {
    /// A message.
    pub enum Message {
        /// A proposal, prevote or precommit that the sender signs.
        Signed {
            /// What it signs.
            vote: SignedVote,
        },
        /// A client's request, passed on.
        Request {
            /// The sender's height.
            height: Index,
            /// The request.
            command: Command,
        },
        /// The proposals and votes that the sender has collected at its current height.
        Gossip {
            /// That height.
            height: Index,
            /// The proposals and votes, with their signers.
            votes: Arc<[VoteWithSigners]>,
            /// The request that has waited longest.
            request: Option<Command>,
        },
        /// Committed blocks. Their precommit certificates are implied.
        Blocks {
            /// The height of the first.
            first: Index,
            /// The blocks.
            blocks: Arc<[Entry]>,
        },
    }
}

/// The messages that a Byzantine node cannot alter.
pub(super) const UNFORGEABLE_MESSAGES: &[&str] = &["Request", "Gossip", "Blocks"];

const fn is_in_phase(vote: &SignedVote, phase: usize) -> bool {
    vote.phase as usize == phase
}

messages! {
    impl Message {
        Self::Signed(Signed { vote }) if vote.phase == PROPOSAL_PHASE =>
            Proposal "propose" Plain { height: vote.slot, round: vote.round, block: vote.value() },
        Self::Signed(Signed { vote }) if is_in_phase(vote, PREVOTE) && vote.command.is_some() =>
            Prevote "prevote" Yes { height: vote.slot, round: vote.round, block: vote.value() },
        Self::Signed(Signed { vote }) if is_in_phase(vote, PREVOTE) =>
            PrevoteNil as "Prevote" "prevote nil" No { height: vote.slot, round: vote.round, nil: true },
        Self::Signed(Signed { vote }) if is_in_phase(vote, PRECOMMIT) && vote.command.is_some() =>
            Precommit "precommit" Yes { height: vote.slot, round: vote.round, block: vote.value() },
        Self::Signed(Signed { vote }) =>
            PrecommitNil as "Precommit" "precommit nil" No { height: vote.slot, round: vote.round, nil: true },
        Self::Request(Request { height, command }) => Request "request" Plain { height, value: command.op.value() },
        Self::Gossip(Gossip { height, votes, .. }) => Gossip "gossip" Routine { height, votes: signature_count(votes) },
        Self::Blocks(Blocks { first, blocks }) => Blocks "blocks" Plain { first, count: blocks.len() as u32 },
    }
}

fn signature_count(votes: &[VoteWithSigners]) -> u32 {
    votes.iter().map(|(_, signers)| signers.len() as u32).sum()
}

impl model::Message for Message {
    fn brief(&self) -> Fact {
        self.fact()
    }

    fn promises(&self) -> bool {
        // All other messages may contain one of the sender's votes.
        !matches!(self, Self::Request(_))
    }

    fn bulk(&self) -> u32 {
        match self {
            Self::Signed(Signed { vote }) => Command::BYTES * u32::from(vote.phase == PROPOSAL_PHASE),
            Self::Request(_) => Command::BYTES,
            Self::Gossip(Gossip { votes, .. }) => Entry::BYTES * signature_count(votes),
            Self::Blocks(Blocks { blocks, .. }) => Entry::BYTES * blocks.len() as u32,
        }
    }

    fn lie(&mut self, how: Forgery) -> bool {
        let Self::Signed(Signed { vote }) = self else { return false };
        let is_changed = vote.forge(how);
        if is_changed && how == Forgery::Value {
            // Unlike a nil vote, a vote for a block makes a claim about the signer's lock.
            vote.lock =
                if is_in_phase(vote, PRECOMMIT) { VoteLock::Taken } else { VoteLock::NoneAfter(None) };
        }
        is_changed
    }

    fn vote(&self) -> Option<SignedVote> {
        if let Self::Signed(Signed { vote }) = self { Some(*vote) } else { None }
    }
}
