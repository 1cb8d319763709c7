//! Why a node acts: every rule, and where the papers have it.

use crate::model::declare::reasons;
use crate::model::{Ballot, NodeId, Value};

reasons! {
    /// Why who speaks for a shard acts.
    pub enum Why {
        /// {me} leads its shard now. Its log has {doubts} transactions in the prepared state, whose locks it
        /// takes over.
        TakeUp { doubts: u32 } Notable "Corbett et al. §4.2.1",
        /// {me} no longer leads. It forgets what is in no log: {open} transactions without a vote and
        /// {waiting} requests in the queue. Nobody was told anything of them.
        LeaveOpen { open: u32, waiting: u32 } Step "Corbett et al. §4.2.1",
        /// {me} sends the client to {to}: another shard keeps this register.
        OtherShard { to: Option<NodeId> } Step "Corbett et al. §2.1",
        /// {me} refuses: a client may read, write, or compare and set one register, or set two in a
        /// transaction.
        IgnoredRequest {} Step "Corbett et al. §2.1",
        /// {me} refuses: there is no number left for a transaction of this request.
        NoNumberLeft {} Step "Gray and Lamport §3.1",
        /// {me} is at this request already: its end is the answer.
        UnderWay {} Routine "Corbett et al. §4.2.1",
        /// {me} takes this request up later: transaction {holder} holds the lock. While it waits, it holds
        /// none.
        AskWaits { holder: Ballot } Step "Rosenkrantz et al. 1978",
        /// {me} coordinates transaction {tx} ({value}): it locks the register of its own shard and asks the
        /// other shard to prepare.
        Begin { tx: Ballot, value: Option<Value> } Step "Corbett et al. §4.2.1",
        /// {me} has no vote on {tx} yet: it asks every node of the other shard, whichever leads it by now.
        AskAgain { tx: Ballot } Step "Corbett et al. §4.2.1",
        /// {me} has waited long enough for a vote on {tx}: it writes into its log that the transaction is
        /// aborted.
        GiveUp { tx: Ballot } Notable "Gray and Lamport §3.1",
        /// {me} writes the commit of {tx} into its log, as {from} has voted yes for its shard. Nobody hears
        /// of it before a quorum has it.
        DecideCommit { from: NodeId, tx: Ballot } Notable "Corbett et al. §4.2.1",
        /// {me} commits {tx} and tells the other shard at once, although nobody else has the decision in
        /// its log (the flaw). {from} has voted yes.
        DecideUnlogged { from: NodeId, tx: Ballot } Notable "Corbett et al. §4.2.1",
        /// {me} writes the abort of {tx} into its log: {from} has refused it for its shard.
        DecideAbort { from: NodeId, tx: Ballot } Notable "Gray and Lamport §3.1",
        /// {me} does not wait for a vote of {from} on {tx}.
        IgnoredVote { from: NodeId, tx: Ballot } Routine "Gray and Lamport §3.1",
        /// {me} tells the other shard that {tx} is committed: a quorum has that in its logs, so no crash
        /// can undo it.
        TellCommit { tx: Ballot } Notable "Corbett et al. §4.2.1",
        /// {me} tells the client, and whoever has asked, that {tx} is aborted: a quorum has that in its
        /// logs.
        TellAbort { tx: Ballot } Notable "Corbett et al. §4.2.1",
        /// {me} finds in its log how {tx} ended (committed: {commit}) and tells {to}.
        AnswerOutcome { to: NodeId, tx: Ballot, commit: bool } Step "Bernstein, Hadzilacos, Goodman §7.4",
        /// {me} has the outcome of {tx} in its log, but a quorum does not yet: {from} is told when it does.
        NotYet { from: NodeId, tx: Ballot } Step "Corbett et al. §4.2.1",
        /// {me} knows nothing of {tx}, about which {from} asks, so it presumes that nothing was decided. It
        /// first writes into its log that {tx} is aborted, and then tells.
        AbortUnknown { from: NodeId, tx: Ballot } Notable "Mohan, Lindsay, Obermarck §3",
        /// {me} locks what {tx} ({value}) changes in this shard and writes that into its log. It votes once
        /// a quorum has it.
        Prepare { tx: Ballot, value: Option<Value> } Step "Corbett et al. §4.2.1",
        /// {me} votes yes on {tx}: a quorum of its shard has it that {tx} is prepared. From now on the
        /// shard is in doubt, whoever leads it.
        VoteYes { tx: Ballot } Step "Corbett et al. §4.2.1",
        /// {me} votes no on {tx}: a quorum of its shard has it that {tx} is refused, so no later leader can
        /// vote otherwise.
        VoteNo { tx: Ballot } Step "Corbett et al. §4.2.1",
        /// {me} votes yes on {tx} at once, although nobody else has the record in its log (the flaw). The
        /// next leader may know nothing of it.
        VoteUnlogged { tx: Ballot } Notable "Corbett et al. §4.2.1",
        /// {me} finds {tx} prepared in the log and votes yes again.
        RepeatVote { tx: Ballot } Routine "Gray and Lamport §3.1",
        /// {me} is at {tx} already and votes when it may.
        VoteLater { tx: Ballot } Routine "Corbett et al. §4.2.1",
        /// {tx} has ended here: {me} tells {from} what it would have voted.
        EndedBefore { from: NodeId, tx: Ballot } Routine "Gray and Lamport §3.1",
        /// {tx} waits for a lock that {holder} holds in this shard. It is the older of the two, so it may
        /// wait (wait-die).
        LockWaits { tx: Ballot, holder: Ballot } Step "Rosenkrantz et al. 1978",
        /// {me} writes into its log that the shard refuses {tx}: it needs a lock that {holder} holds, and
        /// may not wait for it. So no two transactions can wait for each other.
        LockDies { tx: Ballot, holder: Ballot } Notable "Rosenkrantz et al. 1978",
        /// {me} hears from {from} that {tx} is committed: it writes that into its log and frees the locks.
        LearnCommit { from: NodeId, tx: Ballot } Step "Corbett et al. §4.2.1",
        /// {me} hears from {from} that {tx} is aborted: it writes that into its log and frees the locks.
        LearnAbort { from: NodeId, tx: Ballot } Step "Corbett et al. §4.2.1",
        /// {me} is not prepared for {tx}, of which {from} tells the end: it has it in its log already, or
        /// never began.
        KnownAlready { from: NodeId, tx: Ballot } Routine "Gray and Lamport §3.1",
        /// {me} asks every node of the coordinating shard: its own shard is in doubt about transaction {tx}
        /// ({open} in doubt in all).
        InDoubt { tx: Ballot, open: u32 } Notable "Bernstein, Hadzilacos, Goodman §7.4",
        /// {me} does not lead its shard: what {from} says is for who does.
        DoesNotLead { from: NodeId } Routine "Corbett et al. §2.1",
        /// {me} ignores {from}: its message is not for this node.
        IgnoredStranger { from: NodeId } Routine "Corbett et al. §2.1",
        /// {me} was not waiting for this timer: nothing changes.
        IgnoredTimer {} Routine "Corbett et al. §4.2.1",
    }
}
