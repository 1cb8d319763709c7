//! The protocol rules that a validator reports to explain its actions. Each rule cites its source.

use crate::model::declare::reasons;
use crate::model::{Index, NodeId, Weight};

reasons! {
    /// Why a validator acts.
    pub enum Why {
        /// {me} starts at height {height}.
        Start { height: Index } Routine "Tendermint, Algorithm 1, lines 1–10",
        /// {me} recovers its votes for height {height} from disk and resumes in round {round}.
        Resume { height: Index, round: u32 } Step "CometBFT, write-ahead log",
        /// Because the flaw is enabled, {me} has forgotten its votes for height {height} and starts that
        /// height from scratch.
        StartBlank { height: Index } Notable "CometBFT, write-ahead log",
        /// {me} queues the request for a future block and forwards it to all validators.
        PassRequest {} Step "CometBFT, mempool",
        /// {me} queues the request forwarded by {from}.
        HearRequest { from: NodeId } Routine "CometBFT, mempool",
        /// {me} has already executed this request and resends the reply to the client.
        AnswerAgain {} Routine "CometBFT, mempool",
        /// {me} is the proposer for height {height}, round {round}. It proposes a block containing the oldest
        /// pending request.
        Propose { height: Index, round: u32 } Notable "Tendermint, Algorithm 1, lines 14–19",
        /// {me} is the proposer for height {height}, round {round}. It proposes an empty block.
        ProposeEmpty { height: Index, round: u32 } Notable "Tendermint, Algorithm 1, lines 14–19",
        /// {me} is the proposer for round {round}. It re-proposes the block that received a quorum of
        /// prevotes in round {valid}.
        ProposeAgain { valid: u32, round: u32 } Notable "Tendermint, Algorithm 1, lines 15–16",
        /// {me} waits for {proposer}'s proposal for height {height}, round {round}.
        AwaitProposal { proposer: NodeId, height: Index, round: u32 } Routine "Tendermint, Algorithm 1, line 21",
        /// {me} receives {from}'s proposal for round {round}.
        HearProposal { from: NodeId, round: u32 } Routine "Tendermint, Algorithm 1, line 22",
        /// {me} is not locked on a different block, so it prevotes for {proposer}'s proposal in round
        /// {round}.
        Prevote { proposer: NodeId, round: u32 } Step "Tendermint, Algorithm 1, lines 22–30",
        /// Despite its lock from round {locked}, {me} prevotes for a different block because that block
        /// received a quorum of prevotes in round {valid}.
        PrevoteUnlocked { locked: u32, valid: u32 } Notable "Tendermint, Algorithm 1, lines 28–30",
        /// {me} has been locked on a different block since round {locked}, so it prevotes nil on {proposer}'s
        /// proposal.
        PrevoteNilLocked { locked: u32, proposer: NodeId } Notable "Tendermint, Algorithm 1, lines 26, 32",
        /// Because the flaw is enabled, {me} ignores its lock from round {locked} and prevotes for
        /// {proposer}'s proposal.
        IgnoreLock { locked: u32, proposer: NodeId } Notable "Tendermint, Algorithm 1, line 23",
        /// {me} has not received a usable proposal from {proposer} for round {round}, so it prevotes nil.
        PrevoteNil { proposer: NodeId, round: u32 } Step "Tendermint, Algorithm 1, lines 57–60",
        /// {me} counts {from}'s prevote, worth {stake} votes, in round {round}.
        CountPrevote { from: NodeId, round: u32, stake: Weight } Routine "Tendermint, Algorithm 1, lines 34–44",
        /// {me} has prevotes worth {stake} of {total} votes for the block in round {round}, so it locks on
        /// the block and precommits it.
        Precommit { round: u32, stake: Weight, total: Weight } Step "Tendermint, Algorithm 1, lines 36–41",
        /// {me} has a quorum of nil prevotes in round {round}, so it precommits nil.
        PrecommitNil { round: u32 } Step "Tendermint, Algorithm 1, lines 44–46",
        /// {me} times out waiting for a quorum of matching prevotes in round {round} and precommits nil.
        PrecommitNilLate { round: u32 } Step "Tendermint, Algorithm 1, lines 61–64",
        /// {me} counts {from}'s precommit, worth {stake} votes, in round {round}.
        CountPrecommit { from: NodeId, round: u32, stake: Weight } Routine "Tendermint, Algorithm 1, lines 47–49",
        /// Because the flaw is enabled, {me} counts {from}'s vote again, adding another {stake} to the total.
        CountTwice { from: NodeId, stake: Weight } Notable "Tendermint §II (voting power)",
        /// {me} has precommits worth {stake} of {total} votes in round {round}, so it commits the block at
        /// height {height}.
        Commit { height: Index, round: u32, stake: Weight, total: Weight } Step "Tendermint, Algorithm 1, lines 49–54",
        /// The block that {me} proposed for height {height} is committed with {stake} of {total} votes.
        Succeed { height: Index, stake: Weight, total: Weight } Notable "Tendermint, Algorithm 1, lines 49–54",
        /// {me} could not commit a block in round {round}, so it starts the next round.
        GiveUpRound { round: u32 } Step "Tendermint, Algorithm 1, lines 65–67",
        /// {me} skips ahead to round {round} because validators with more than a third of the stake ({stake}
        /// votes) have already reached it.
        Skip { round: u32, stake: Weight } Step "Tendermint, Algorithm 1, lines 55–56",
        /// {me} stays in round {round} because this timeout does not apply to its current step.
        KeepWaiting { round: u32 } Routine "Tendermint, Algorithm 1, lines 57–67",
        /// {me} is still at height {height}, so it gossips the votes that it has collected.
        Gossip { height: Index } Routine "Tendermint §II (gossip)",
        /// {me} receives {count} votes from {from} that it has not seen before.
        LearnVotes { from: NodeId, count: u32 } Step "Tendermint §II (gossip)",
        /// {me} learns nothing new from {from}.
        NothingNew { from: NodeId } Routine "Tendermint §II (gossip)",
        /// {me} learns that {from} has already reached height {height}.
        HearAhead { from: NodeId, height: Index } Routine "Tendermint §II (gossip)",
        /// {me} sends {to} the blocks starting at height {first}, along with the precommits that prove they
        /// were committed.
        SendBlocks { to: NodeId, first: Index } Step "Tendermint §II (gossip)",
        /// {me} catches up to height {last} by committing the blocks received from {from}.
        CatchUp { from: NodeId, last: Index } Step "Tendermint §II (gossip)",
        /// {me} ignores a duplicate message from {from} because each validator counts only once.
        IgnoredDouble { from: NodeId } Routine "Tendermint §II (voting power)",
        /// {me} ignores {from}'s message because height {height} has already been decided.
        IgnoredLate { from: NodeId, height: Index } Routine "Tendermint, Algorithm 1, line 49",
    }
}
