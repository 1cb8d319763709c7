//! The protocol rules that a node reports to explain its actions. Each rule cites the paper that it comes from.

use crate::model::declare::reasons;
use crate::model::{Ballot, NodeId, Value};

reasons! {
    /// Why who speaks for a shard acts.
    pub enum Why {
        /// {me} is now the leader of its shard. It takes over the locks for {doubts} transactions marked as
        /// prepared in its log.
        TakeUp { doubts: u32 } Notable "Corbett et al. §4.2.1",
        /// {me} is no longer the leader and discards work that it has not logged: {open} transactions
        /// awaiting a vote and {waiting} requests in the queue.
        LeaveOpen { open: u32, waiting: u32 } Step "Corbett et al. §4.2.1",
        /// {me} redirects the client to {to} because the register belongs to another shard.
        OtherShard { to: Option<NodeId> } Step "Corbett et al. §2.1",
        /// {me} rejects the request. Clients can only read, write or compare-and-set one register, or write
        /// two registers in a transaction.
        IgnoredRequest {} Step "Corbett et al. §2.1",
        /// {me} rejects the request because no transaction ID is available for it.
        NoNumberLeft {} Step "Gray and Lamport §3.1",
        /// {me} is already processing this request and will reply when it finishes.
        UnderWay {} Routine "Corbett et al. §4.2.1",
        /// {me} queues the request because transaction {holder} holds the lock. The request holds no locks
        /// while it waits.
        AskWaits { holder: Ballot } Step "Rosenkrantz et al. 1978",
        /// {me} coordinates transaction {tx} (“{value}”). It locks the register in its own shard and asks the
        /// other shard to prepare.
        Begin { tx: Ballot, value: Option<Value> } Step "Corbett et al. §4.2.1",
        /// {me} has not received a vote on transaction {tx}. It asks every node in the other shard, in case
        /// the leader has changed.
        AskAgain { tx: Ballot } Step "Corbett et al. §4.2.1",
        /// {me} times out waiting for a vote on transaction {tx} and logs an abort record.
        GiveUp { tx: Ballot } Notable "Gray and Lamport §3.1",
        /// {me} logs a commit record for transaction {tx} because {from}'s shard voted yes. It announces the
        /// commit only after a quorum has stored the record.
        DecideCommit { from: NodeId, tx: Ballot } Notable "Corbett et al. §4.2.1",
        /// {me} receives {from}'s yes vote on transaction {tx}. Because the flaw is enabled, it commits and
        /// tells the other shard before the decision is replicated.
        DecideUnlogged { from: NodeId, tx: Ballot } Notable "Corbett et al. §4.2.1",
        /// {me} logs an abort record for transaction {tx} because {from}'s shard voted no.
        DecideAbort { from: NodeId, tx: Ballot } Notable "Gray and Lamport §3.1",
        /// {me} ignores {from}'s vote on transaction {tx} because it is not waiting for that vote.
        IgnoredVote { from: NodeId, tx: Ballot } Routine "Gray and Lamport §3.1",
        /// {me} tells the other shard that transaction {tx} has committed. A quorum has stored the commit
        /// record, so a crash cannot undo it.
        TellCommit { tx: Ballot } Notable "Corbett et al. §4.2.1",
        /// A quorum has stored the abort record for transaction {tx}, so {me} notifies the client and any
        /// nodes that asked for the outcome.
        TellAbort { tx: Ballot } Notable "Corbett et al. §4.2.1",
        /// {me} finds the outcome of transaction {tx} in its log and sends it to {to}.
        AnswerOutcome { to: NodeId, tx: Ballot, commit: bool } Step "Bernstein, Hadzilacos, Goodman §7.4",
        /// {me} has logged the outcome of transaction {tx} but will not reply to {from} until a quorum has
        /// stored it.
        NotYet { from: NodeId, tx: Ballot } Step "Corbett et al. §4.2.1",
        /// {from} asks about transaction {tx}, but {me} has no record of it. It presumes that no decision was
        /// made and logs an abort before replying.
        AbortUnknown { from: NodeId, tx: Ballot } Notable "Mohan, Lindsay, Obermarck §3",
        /// {me} takes the locks for transaction {tx} (“{value}”) and logs a prepare record. It will vote once
        /// a quorum has stored the record.
        Prepare { tx: Ballot, value: Option<Value> } Step "Corbett et al. §4.2.1",
        /// {me} votes yes on transaction {tx} because a quorum of its shard has stored the prepare record.
        /// The shard is now in doubt, even if its leader changes.
        VoteYes { tx: Ballot } Step "Corbett et al. §4.2.1",
        /// {me} votes no on transaction {tx}. A quorum of its shard has stored the rejection, so no later
        /// leader can vote differently.
        VoteNo { tx: Ballot } Step "Corbett et al. §4.2.1",
        /// Because the flaw is enabled, {me} votes yes on transaction {tx} before the prepare record is
        /// replicated. The next leader may not have the record.
        VoteUnlogged { tx: Ballot } Notable "Corbett et al. §4.2.1",
        /// {me} finds the prepare record for transaction {tx} in its log and resends its yes vote.
        RepeatVote { tx: Ballot } Routine "Gray and Lamport §3.1",
        /// {me} is already processing transaction {tx} and will vote when it is ready.
        VoteLater { tx: Ballot } Routine "Corbett et al. §4.2.1",
        /// Transaction {tx} has already finished in this shard, so {me} sends {from} a vote that matches the
        /// outcome.
        EndedBefore { from: NodeId, tx: Ballot } Routine "Gray and Lamport §3.1",
        /// Transaction {tx} needs a lock that transaction {holder} holds in this shard. It is allowed to wait
        /// because it is older (the wait-die rule).
        LockWaits { tx: Ballot, holder: Ballot } Step "Rosenkrantz et al. 1978",
        /// {me} logs a no vote on transaction {tx}, which needs a lock held by transaction {holder}. Waiting
        /// is not allowed because it could cause a deadlock.
        LockDies { tx: Ballot, holder: Ballot } Notable "Rosenkrantz et al. 1978",
        /// {me} learns from {from} that transaction {tx} has committed. It logs the outcome and releases the
        /// locks.
        LearnCommit { from: NodeId, tx: Ballot } Step "Corbett et al. §4.2.1",
        /// {me} learns from {from} that transaction {tx} has aborted. It logs the outcome and releases the
        /// locks.
        LearnAbort { from: NodeId, tx: Ballot } Step "Corbett et al. §4.2.1",
        /// {me} ignores {from}'s message about transaction {tx} because it has already logged the outcome or
        /// never prepared the transaction.
        KnownAlready { from: NodeId, tx: Ballot } Routine "Gray and Lamport §3.1",
        /// {me} asks every node in the coordinating shard for the outcome of transaction {tx}. Its own shard
        /// has {open} transactions in doubt.
        InDoubt { tx: Ballot, open: u32 } Notable "Bernstein, Hadzilacos, Goodman §7.4",
        /// {me} is not the leader of its shard, so it ignores {from}'s message.
        DoesNotLead { from: NodeId } Routine "Corbett et al. §2.1",
        /// {me} ignores {from}'s message, which is meant for another node.
        IgnoredStranger { from: NodeId } Routine "Corbett et al. §2.1",
        /// {me} ignores a timeout that no longer applies.
        IgnoredTimer {} Routine "Corbett et al. §4.2.1",
    }
}
