//! The rules that explain a node's actions, each with a citation of its source.

use crate::model::declare::reasons;
use crate::model::{Ballot, NodeId, Value};

reasons! {
    /// Why a node acts.
    pub enum Why {
        /// {me} starts with no transactions.
        Start {} Routine "Gray and Lamport §3.1",
        /// {me} restarts. It reacquires the locks for {open} transactions in doubt and must resend the commit
        /// decision for {log} transactions.
        Restart { open: u32, log: u32 } Step "Gray 1978 §5.8.3",
        /// {me} prepares transaction {tx} (“{value}”) by taking its locks and logging the changes, then
        /// requests a commit on {parties} nodes.
        Begin { tx: Ballot, value: Option<Value>, parties: u32 } Step "Gray and Lamport §3.1",
        /// {me} waits for a lock held by transaction {tx}. The request holds no locks while it waits.
        BeginWaits { tx: Ballot } Step "Gray 1978 §5.7",
        /// {me} cannot serve the read yet because transaction {tx} is in doubt and holds the lock.
        ReadWaits { tx: Ballot } Step "Gray 1978 §5.7",
        /// {me} replies to the read with the current value ({value}) because no transaction holds the lock.
        AnswerRead { value: Option<Value> } Step "Gray 1978 §5.7",
        /// {me} already knows the outcome of this request and sends it to the client.
        AnswerDecided { commit: bool } Step "Gray and Lamport §2",
        /// {me} has already started a transaction for this request and will reply when it finishes.
        UnderWay {} Routine "Gray and Lamport §2",
        /// {me} cannot execute the request, so it rejects it without starting a transaction.
        RefuseClient {} Step "Gray and Lamport §2",
        /// {me} redirects the client to {to}, which is responsible for this request.
        Redirect { to: NodeId } Step "Gray and Lamport §2",
        /// {me} rejects the request because {owner}, which stores the register, is not responding. It logs a
        /// no vote so that the request can never commit.
        RefuseForGood { owner: NodeId } Notable "Gray and Lamport §2",
        /// {me} rejects the read because {owner}, the only node that stores the register, is not responding.
        RefuseRead { owner: NodeId } Notable "Gray and Lamport §2",
        /// {me} rejects the request because the cluster has no participants.
        NoManagers {} Step "Gray and Lamport §2",
        /// {me} rejects the request. Clients can only read a register or write up to two registers in a
        /// transaction.
        IgnoredRequest {} Step "Gray and Lamport §2",
        /// {me} receives a request to commit transaction {tx} (“{value}”) and asks the other participants to
        /// prepare.
        AskAll { tx: Ballot, value: Option<Value> } Step "Gray and Lamport §3.1",
        /// {me} takes the locks for transaction {tx} (“{value}”), logs the changes and votes yes. It is now
        /// in doubt until it learns the outcome.
        VoteYes { tx: Ballot, value: Option<Value> } Step "Gray 1978 §5.8.3",
        /// {me} cannot execute transaction {tx} and votes no. It aborts immediately because a commit requires
        /// every participant to vote yes.
        VoteNo { tx: Ballot } Notable "Gray and Lamport §3.1",
        /// Transaction {tx} needs a lock that transaction {holder} holds on {me}. It is allowed to wait
        /// because it is older (the wait-die rule).
        LockWaits { tx: Ballot, holder: Ballot } Step "Rosenkrantz et al. 1978",
        /// {me} votes no on transaction {tx}, which needs a lock held by transaction {holder}. Waiting is not
        /// allowed because it could cause a deadlock.
        LockDies { tx: Ballot, holder: Ballot } Notable "Rosenkrantz et al. 1978",
        /// {me} has already prepared transaction {tx} and resends its yes vote.
        RepeatVote { tx: Ballot } Routine "Gray and Lamport §3.1",
        /// {me} counts {from}'s yes vote on transaction {tx} and waits for the remaining votes.
        CountYes { from: NodeId, tx: Ballot } Step "Gray and Lamport §3.1",
        /// {me} commits transaction {tx} and announces the decision, because all participants have voted yes.
        DecideCommit { tx: Ballot } Notable "Gray and Lamport §3.1",
        /// {me} aborts transaction {tx} because {from} voted no. It announces the decision without logging it
        /// (presumed abort).
        DecideAbort { from: NodeId, tx: Ballot } Notable "Gray and Lamport §3.1",
        /// {me} aborts transaction {tx} because some participants did not vote in time. It assumes that they
        /// have crashed.
        GiveUp { tx: Ballot } Notable "Gray and Lamport §3.1",
        /// Because the flaw is enabled, {me} announces that transaction {tx} has committed before the log
        /// record is on disk.
        CommitUnlogged { tx: Ballot } Notable "against Gray 1978 §5.8.3",
        /// {me} has no commit record for transaction {tx}, so it tells {to} to abort (presumed abort). A
        /// participant that has already committed ignores this.
        PresumeAbort { to: NodeId, tx: Ballot } Notable "Mohan, Lindsay and Obermarck 1986 §3",
        /// {from} acknowledges the commit of transaction {tx}. {me} keeps the commit record until all
        /// participants have acknowledged it.
        CountDone { from: NodeId, tx: Ballot } Routine "Mohan, Lindsay and Obermarck 1986 §3",
        /// {me} discards its record of transaction {tx} because every participant has written the commit to
        /// disk.
        Forget { tx: Ballot } Routine "Mohan, Lindsay and Obermarck 1986 §3",
        /// {me} resends the commit decision for {open} transactions because some participants have not
        /// acknowledged it.
        TellAgain { open: u32 } Step "Mohan, Lindsay and Obermarck 1986 §3",
        /// {me} learns from {from} that transaction {tx} has committed. It applies the changes and releases
        /// the locks.
        LearnCommit { from: NodeId, tx: Ballot } Step "Gray and Lamport §3.1",
        /// {me} learns from {from} that transaction {tx} has aborted. It discards the changes and releases
        /// the locks.
        LearnAbort { from: NodeId, tx: Ballot } Step "Gray and Lamport §3.1",
        /// {me} voted yes on transaction {tx} and cannot decide alone, so it keeps its locks and asks for the
        /// outcome. It has {open} transactions in doubt.
        InDoubt { tx: Ballot, open: u32 } Step "Gray and Lamport §3.3",
        /// {me} times out after voting yes on transaction {tx}. Because the flaw is enabled, it aborts
        /// unilaterally.
        AbortAlone { tx: Ballot } Notable "against Gray 1978 §5.8.3",
        /// {me} aborted transaction {tx} unilaterally because the flaw is enabled. It now receives a commit
        /// from {from} and reverses its decision.
        ChangeMind { from: NodeId, tx: Ballot } Notable "against Gray and Lamport §2",
        /// {me} knows the outcome of transaction {tx} and sends it to {to}.
        AnswerOutcome { to: NodeId, tx: Ballot, commit: bool } Step "Gray 1978 §5.8.3",
        /// {me} has received no reply from {coordinator} about transaction {tx}. Because the flaw is enabled,
        /// it asks {leader} to act as a second, independent coordinator.
        AskAnother { tx: Ballot, leader: NodeId, coordinator: NodeId } Notable "against Skeen 1981 §6",
        /// {me} cannot help {to} because it does not know the outcome of transaction {tx} either.
        CannotTell { to: NodeId, tx: Ballot } Routine "Gray and Lamport §3.3",
        /// {me} sends a pre-commit for transaction {tx} to tell the participants that they all voted yes. No
        /// node commits before this step.
        PreCommitAll { tx: Ballot } Notable "Skeen 1981 §5",
        /// {me} learns from {from} that all participants voted yes on transaction {tx}. It logs the
        /// pre-commit and acknowledges it.
        PreCommit { from: NodeId, tx: Ballot } Step "Skeen 1981 §5",
        /// {me} has already pre-committed transaction {tx} and resends its acknowledgement to {from}.
        RepeatAck { from: NodeId, tx: Ballot } Routine "Skeen 1981 §5",
        /// {from} acknowledges the pre-commit for transaction {tx}. {me} waits for the remaining
        /// acknowledgements.
        CountAck { from: NodeId, tx: Ballot } Step "Skeen 1981 §5",
        /// {me} commits transaction {tx} because all participants voted yes. It treats any participant that
        /// has not acknowledged the pre-commit as crashed.
        CommitWithout { tx: Ballot } Notable "Skeen 1981 §5",
        /// {me} is already resolving transaction {tx} and keeps waiting for the other nodes to reply.
        NotYet { tx: Ballot } Routine "Skeen 1981 §6",
        /// {me} cannot resolve transaction {tx} until all nodes reply, because they may have decided while it
        /// was down. It has heard from {heard} nodes so far.
        WasAway { tx: Ballot, heard: u32 } Notable "Skeen 1981 §6",
        /// {me} has received nothing about transaction {tx} for {silence} ms and assumes that the coordinator
        /// has crashed. It takes over and polls the other nodes.
        StandIn { tx: Ballot, silence: u32 } Notable "Skeen 1981 §6",
        /// {me} reports its state for transaction {tx} to {to}.
        TellState { to: NodeId, tx: Ballot } Step "Skeen 1981 §6",
        /// {me} records {from}'s state for transaction {tx}.
        CountState { from: NodeId, tx: Ballot } Routine "Skeen 1981 §6",
        /// {me} learns the outcome of transaction {tx} from one of the replies and announces it.
        EndAsOne { tx: Ballot, commit: bool } Notable "Skeen 1981 §6",
        /// {me} proceeds to commit transaction {tx} after hearing from {heard} nodes. At least one node is
        /// pre-committed, so another may already have committed.
        EndByCommit { tx: Ballot, heard: u32 } Notable "Skeen 1981 §6",
        /// {me} aborts transaction {tx} because neither it nor any node that replied has pre-committed or
        /// committed. It heard from {heard} nodes.
        EndByAbort { tx: Ballot, heard: u32 } Notable "Skeen 1981 §6",
        /// {me} receives {from}'s vote on transaction {tx} and waits for {missing} more so that it can accept
        /// all the votes in one batch.
        HoldVote { from: NodeId, tx: Ballot, missing: u32 } Step "Gray and Lamport §4.3",
        /// {me} accepts the votes on transaction {tx} in ballot {ballot} ({yes} to commit, {no} to abort).
        Accept { tx: Ballot, ballot: Ballot, yes: u32, no: u32 } Step "Gray and Lamport §4.2",
        /// {me} has already accepted these votes on transaction {tx} in ballot {ballot} and resends its
        /// reply.
        AcceptAgain { tx: Ballot, ballot: Ballot } Routine "Gray and Lamport §4.2",
        /// Because the flaw is enabled, {me} acknowledges the votes on transaction {tx} in ballot {ballot}
        /// before they are on disk.
        AcceptUnlogged { tx: Ballot, ballot: Ballot } Notable "against Gray and Lamport §4.2",
        /// {me} rejects the proposal in ballot {ballot} for transaction {tx} because it has promised the
        /// higher ballot {promised}.
        RefuseAccept { tx: Ballot, ballot: Ballot, promised: Ballot } Step "Gray and Lamport §4.1",
        /// {me} times out waiting for the outcome of transaction {tx}. It starts ballot {ballot} and asks the
        /// acceptors which votes they have accepted.
        TakeOver { tx: Ballot, ballot: Ballot } Notable "Gray and Lamport §4.2",
        /// {me} promises to reject ballots below {ballot} for transaction {tx} and reports that it has
        /// accepted {votes} votes.
        Promise { tx: Ballot, ballot: Ballot, votes: u32 } Step "Gray and Lamport §4.1",
        /// {me} rejects ballot {ballot} for transaction {tx} because it has promised the higher ballot
        /// {promised}.
        RefusePrepare { tx: Ballot, ballot: Ballot, promised: Ballot } Step "Gray and Lamport §4.1",
        /// {me} counts {from}'s promise for ballot {ballot} of transaction {tx}.
        CountPromise { from: NodeId, tx: Ballot, ballot: Ballot } Step "Gray and Lamport §4.1",
        /// {me} has a quorum of promises for ballot {ballot} of transaction {tx}. It proposes the accepted
        /// votes ({yes} to commit) and fills in {free} votes as “aborted”.
        ProposeRest { tx: Ballot, ballot: Ballot, yes: u32, free: u32 } Notable "Gray and Lamport §4.2",
        /// {me} records that {from} has accepted the votes on transaction {tx} in ballot {ballot}.
        CountAccepted { from: NodeId, tx: Ballot, ballot: Ballot } Step "Gray and Lamport §4.2",
        /// {me} announces that transaction {tx} has aborted, because a quorum accepted an abort vote for one
        /// of the participants in ballot {ballot}.
        Chosen { tx: Ballot, ballot: Ballot } Notable "Gray and Lamport §4.2",
        /// {from} rejects {me}'s ballot because it has promised ballot {promised} for transaction {tx}.
        CountNack { from: NodeId, tx: Ballot, promised: Ballot } Step "Gray and Lamport §4.1",
        /// {me} already knows the outcome of transaction {tx}, so {from}'s message has no effect.
        KnownAlready { from: NodeId, tx: Ballot } Routine "Gray and Lamport §2",
        /// {me} ignores {from}'s message because it contradicts the final decision on transaction {tx}.
        IgnoredContrary { from: NodeId, tx: Ballot, known: bool } Notable "Gray and Lamport §2",
        /// {me} ignores {from}'s request to begin transaction {tx} because the transaction has already
        /// started.
        IgnoredBegin { from: NodeId, tx: Ballot } Routine "Gray and Lamport §3.1",
        /// {me} ignores {from}'s vote on transaction {tx} because it is not waiting for that vote.
        IgnoredVote { from: NodeId, tx: Ballot } Routine "Gray and Lamport §3.1",
        /// {me} ignores {from}'s acknowledgement because it is no longer tracking transaction {tx}.
        IgnoredAck { from: NodeId, tx: Ballot } Routine "Mohan, Lindsay and Obermarck 1986 §3",
        /// {me} has not voted on transaction {tx}, so it ignores {from}'s message.
        IgnoredPreCommit { from: NodeId, tx: Ballot } Routine "Skeen 1981 §5",
        /// {me} ignores {from}'s reply because it is no longer collecting states for transaction {tx}.
        IgnoredState { from: NodeId, tx: Ballot } Routine "Skeen 1981 §6",
        /// {me} ignores {from}'s promise because it is no longer preparing ballot {ballot} for transaction
        /// {tx}.
        IgnoredPromise { from: NodeId, tx: Ballot, ballot: Ballot } Routine "Gray and Lamport §4.1",
        /// {me} ignores {from}'s reply because it is not waiting for ballot {ballot} of transaction {tx} to
        /// be accepted.
        IgnoredAccepted { from: NodeId, tx: Ballot, ballot: Ballot } Routine "Gray and Lamport §4.2",
        /// {me} ignores {from}'s rejection because it has already abandoned ballot {ballot} for transaction
        /// {tx}.
        IgnoredNack { from: NodeId, tx: Ballot, ballot: Ballot } Routine "Gray and Lamport §4.1",
        /// {me} ignores the timeout because it is not coordinating any transaction.
        IgnoredRetry {} Routine "Gray and Lamport §3.1",
        /// {me} ignores the timeout because it has no transactions in doubt.
        IgnoredDoubt {} Routine "Gray and Lamport §3.3",
        /// {me} learns that {from} has restarted and tags new transactions with the new incarnation number,
        /// {era}.
        NoteLife { from: NodeId, era: u32 } Step "Mohan, Lindsay and Obermarck 1986 §3",
        /// {me} confirms to {from} that it has received the client's request.
        HaveRequest { from: NodeId } Routine "Gray and Lamport §2",
        /// {me} has not received the client request that {from} is asking about.
        LackRequest { from: NodeId } Routine "Gray and Lamport §2",
        /// {me} lets {from} reply to the client because that node already has the request.
        LeaveTo { from: NodeId } Routine "Gray and Lamport §2",
        /// {me} records the request as rejected because {from} has promised never to vote yes on it.
        DropRequest { from: NodeId } Step "Gray and Lamport §2",
    }
}
