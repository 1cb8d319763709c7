//! Why a node acts: every rule, and where the paper has it.

use crate::model::declare::reasons;
use crate::model::{Index, NodeId, Weight};

reasons! {
    /// Why a validator acts.
    pub enum Why {
        /// {me} starts at height {height}.
        Start { height: Index } Routine "Tendermint, Algorithm 1, lines 1–10",
        /// {me} finds its votes for height {height} on disk, and goes on in round {round}.
        Resume { height: Index, round: u32 } Step "CometBFT, write-ahead log",
        /// {me} has forgotten that it has voted at height {height}, and begins again.
        StartBlank { height: Index } Notable "CometBFT, write-ahead log",
        /// {me} keeps the request for a block, and passes it on to all.
        PassRequest {} Step "CometBFT, mempool",
        /// {me} keeps the request that {from} has passed on.
        HearRequest { from: NodeId } Routine "CometBFT, mempool",
        /// {me} has executed this request, and answers the client again.
        AnswerAgain {} Routine "CometBFT, mempool",
        /// {me} is the proposer of height {height}, round {round}, and proposes a block with the oldest request.
        Propose { height: Index, round: u32 } Notable "Tendermint, Algorithm 1, lines 14–19",
        /// {me} is the proposer of height {height}, round {round}, and proposes an empty block of its own.
        ProposeEmpty { height: Index, round: u32 } Notable "Tendermint, Algorithm 1, lines 14–19",
        /// {me} is the proposer of round {round}, and proposes the block again that had a quorum of prevotes in
        /// round {valid}.
        ProposeAgain { valid: u32, round: u32 } Notable "Tendermint, Algorithm 1, lines 15–16",
        /// {me} waits for the proposal of {proposer} for height {height}, round {round}.
        AwaitProposal { proposer: NodeId, height: Index, round: u32 } Routine "Tendermint, Algorithm 1, line 21",
        /// {me} gets a proposal of {from} for round {round}.
        HearProposal { from: NodeId, round: u32 } Routine "Tendermint, Algorithm 1, line 22",
        /// {me} is locked on no other block, and prevotes for the proposal of {proposer} in round {round}.
        Prevote { proposer: NodeId, round: u32 } Step "Tendermint, Algorithm 1, lines 22–30",
        /// {me} has a lock from round {locked}, but prevotes for another block: that had a quorum of prevotes in
        /// round {valid}.
        PrevoteUnlocked { locked: u32, valid: u32 } Notable "Tendermint, Algorithm 1, lines 28–30",
        /// {me} is locked on another block since round {locked}, so it prevotes nil on the proposal of {proposer}.
        PrevoteNilLocked { locked: u32, proposer: NodeId } Notable "Tendermint, Algorithm 1, lines 26, 32",
        /// {me} ignores its lock from round {locked}, and prevotes for the proposal of {proposer}.
        IgnoreLock { locked: u32, proposer: NodeId } Notable "Tendermint, Algorithm 1, line 23",
        /// {me} has no proposal of {proposer} for round {round} that it can act on, and prevotes nil.
        PrevoteNil { proposer: NodeId, round: u32 } Step "Tendermint, Algorithm 1, lines 57–60",
        /// {me} counts the prevote of {from} in round {round}, with a stake of {stake}.
        CountPrevote { from: NodeId, round: u32, stake: Weight } Routine "Tendermint, Algorithm 1, lines 34–44",
        /// {me} counts prevotes of {stake} of {total} for the block in round {round}. It locks on the block, and
        /// precommits it.
        Precommit { round: u32, stake: Weight, total: Weight } Step "Tendermint, Algorithm 1, lines 36–41",
        /// {me} counts a quorum of prevotes for nil in round {round}, and precommits nil.
        PrecommitNil { round: u32 } Step "Tendermint, Algorithm 1, lines 44–46",
        /// {me} has waited in vain for the prevotes of round {round} to agree, and precommits nil.
        PrecommitNilLate { round: u32 } Step "Tendermint, Algorithm 1, lines 61–64",
        /// {me} counts the precommit of {from} in round {round}, with a stake of {stake}.
        CountPrecommit { from: NodeId, round: u32, stake: Weight } Routine "Tendermint, Algorithm 1, lines 47–49",
        /// {me} has this vote of {from} already, and counts its stake of {stake} again.
        CountTwice { from: NodeId, stake: Weight } Notable "Tendermint §II (voting power)",
        /// {me} counts precommits of {stake} of {total} in round {round}, and commits the block at height {height}.
        Commit { height: Index, round: u32, stake: Weight, total: Weight } Step "Tendermint, Algorithm 1, lines 49–54",
        /// The block that {me} has proposed for height {height} is committed, with a stake of {stake} of {total}.
        Succeed { height: Index, stake: Weight, total: Weight } Notable "Tendermint, Algorithm 1, lines 49–54",
        /// {me} could commit no block in round {round}, and begins the next round.
        GiveUpRound { round: u32 } Step "Tendermint, Algorithm 1, lines 65–67",
        /// {me} hears that a stake of {stake}, more than a third, is in round {round}, and skips there.
        Skip { round: u32, stake: Weight } Step "Tendermint, Algorithm 1, lines 55–56",
        /// {me} stays in round {round}: this time-out does not concern its step.
        KeepWaiting { round: u32 } Routine "Tendermint, Algorithm 1, lines 57–67",
        /// {me} is still at height {height}, and passes on the votes that it holds.
        Gossip { height: Index } Routine "Tendermint §II (gossip)",
        /// {me} gets signed votes that it lacked from {from} (new: {count}).
        LearnVotes { from: NodeId, count: u32 } Step "Tendermint §II (gossip)",
        /// {me} learns nothing new from {from}.
        NothingNew { from: NodeId } Routine "Tendermint §II (gossip)",
        /// {me} hears that {from} is at height {height} already.
        HearAhead { from: NodeId, height: Index } Routine "Tendermint §II (gossip)",
        /// {me} sends {to} the blocks from height {first} on, with the precommits that prove them.
        SendBlocks { to: NodeId, first: Index } Step "Tendermint §II (gossip)",
        /// {me} catches up: it commits the blocks up to height {last} that {from} has sent.
        CatchUp { from: NodeId, last: Index } Step "Tendermint §II (gossip)",
        /// {me} has this message of {from} already. A validator counts once.
        IgnoredDouble { from: NodeId } Routine "Tendermint §II (voting power)",
        /// {me} ignores the message of {from}: height {height} is decided.
        IgnoredLate { from: NodeId, height: Index } Routine "Tendermint, Algorithm 1, line 49",
    }
}
