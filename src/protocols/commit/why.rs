//! Why a node acts: every rule, and where the papers have it.

use crate::model::declare::reasons;
use crate::model::{Ballot, NodeId, Value};

reasons! {
    /// Why a node acts.
    pub enum Why {
        /// {me} starts: it knows of no transaction.
        Start {} Routine "Gray and Lamport §3.1",
        /// {me} is back. On its disk: {open} transactions in doubt, whose locks it takes again, and {log}
        /// transactions whose commit it has to tell again.
        Restart { open: u32, log: u32 } Step "Gray 1978 §5.8.3",
        /// {me} locks and writes down what transaction {tx} ({value}) changes here: it is prepared, and asks
        /// for the commit (participants: {parties}).
        Begin { tx: Ballot, value: Option<Value>, parties: u32 } Step "Gray and Lamport §3.1",
        /// {me} waits for a lock that transaction {tx} holds. Until it has that, it holds none itself.
        BeginWaits { tx: Ballot } Step "Gray 1978 §5.7",
        /// {me} cannot answer this read yet: transaction {tx} is in doubt and holds the lock.
        ReadWaits { tx: Ballot } Step "Gray 1978 §5.7",
        /// {me} answers the read with {value}: no transaction holds the lock.
        AnswerRead { value: Option<Value> } Step "Gray 1978 §5.7",
        /// {me} knows how this request has ended (committed: {commit}) and says so.
        AnswerDecided { commit: bool } Step "Gray and Lamport §2",
        /// {me} has begun the transaction of this request already: its outcome is the answer.
        UnderWay {} Routine "Gray and Lamport §2",
        /// {me} refuses the client: it cannot carry this out, and begins nothing.
        RefuseClient {} Step "Gray and Lamport §2",
        /// {me} sends the client to {to}, which is in charge of this request.
        Redirect { to: NodeId } Step "Gray and Lamport §2",
        /// {me} writes down that it votes no on this request, and refuses the client: {owner}, which keeps
        /// the register, does not answer. Nobody can commit the request any more.
        RefuseForGood { owner: NodeId } Notable "Gray and Lamport §2",
        /// {me} refuses the client: only {owner} keeps the register, and it does not answer.
        RefuseRead { owner: NodeId } Notable "Gray and Lamport §2",
        /// {me} refuses: no node is a participant.
        NoManagers {} Step "Gray and Lamport §2",
        /// {me} refuses: a client may read a register, or write one or two in a transaction.
        IgnoredRequest {} Step "Gray and Lamport §2",
        /// {me} is asked to commit transaction {tx} ({value}): it asks the other participants to prepare.
        AskAll { tx: Ballot, value: Option<Value> } Step "Gray and Lamport §3.1",
        /// {me} locks what {tx} ({value}) changes, writes that down, and votes yes. From now on it is in
        /// doubt: it may neither commit nor abort until it is told.
        VoteYes { tx: Ballot, value: Option<Value> } Step "Gray 1978 §5.8.3",
        /// {me} cannot carry out {tx} and votes no. Nobody can commit without it, so it aborts at once.
        VoteNo { tx: Ballot } Notable "Gray and Lamport §3.1",
        /// {tx} waits for a lock that {holder} holds at {me}. By its number it is the older of the two, so
        /// it may wait (wait-die).
        LockWaits { tx: Ballot, holder: Ballot } Step "Rosenkrantz et al. 1978",
        /// {me} votes no on {tx}: it needs a lock that {holder} holds, and may not wait for it. So no two
        /// transactions can wait for each other.
        LockDies { tx: Ballot, holder: Ballot } Notable "Rosenkrantz et al. 1978",
        /// {me} is prepared for {tx} already and says so again.
        RepeatVote { tx: Ballot } Routine "Gray and Lamport §3.1",
        /// {me} counts that {from} is prepared for {tx}; others are missing.
        CountYes { from: NodeId, tx: Ballot } Step "Gray and Lamport §3.1",
        /// {me} commits {tx} and tells all: everybody is prepared.
        DecideCommit { tx: Ballot } Notable "Gray and Lamport §3.1",
        /// {me} aborts {tx} and tells all: {from} has refused it. It writes nothing down: what is not in
        /// its log counts as aborted.
        DecideAbort { from: NodeId, tx: Ballot } Notable "Gray and Lamport §3.1",
        /// {me} aborts {tx}: not all have answered in time, and it takes the silent ones for dead.
        GiveUp { tx: Ballot } Notable "Gray and Lamport §3.1",
        /// {me} announces that {tx} is committed, while its log record is still in memory (the flaw).
        CommitUnlogged { tx: Ballot } Notable "against Gray 1978 §5.8.3",
        /// {me} tells {to} that {tx} is aborted, as its log has no open commit of it (presumed abort). A
        /// participant that has committed already ignores that.
        PresumeAbort { to: NodeId, tx: Ballot } Notable "Mohan, Lindsay and Obermarck 1986 §3",
        /// {from} has the commit of {tx} on its disk; {me} keeps it in its log until all have.
        CountDone { from: NodeId, tx: Ballot } Routine "Mohan, Lindsay and Obermarck 1986 §3",
        /// {me} forgets {tx}: everybody has the commit on disk, so nobody can ask any more.
        Forget { tx: Ballot } Routine "Mohan, Lindsay and Obermarck 1986 §3",
        /// {me} tells the commit of {open} transactions again: not all participants have acknowledged it.
        TellAgain { open: u32 } Step "Mohan, Lindsay and Obermarck 1986 §3",
        /// {me} hears from {from} that {tx} is committed: it carries it out and frees its locks.
        LearnCommit { from: NodeId, tx: Ballot } Step "Gray and Lamport §3.1",
        /// {me} hears from {from} that {tx} is aborted: it drops it and frees its locks.
        LearnAbort { from: NodeId, tx: Ballot } Step "Gray and Lamport §3.1",
        /// {me} voted yes on {tx} and does not know the outcome. It may not guess, so it keeps its locks
        /// and asks ({open} in doubt).
        InDoubt { tx: Ballot, open: u32 } Step "Gray and Lamport §3.3",
        /// {me} has voted yes on {tx}, loses patience, and aborts on its own (the flaw).
        AbortAlone { tx: Ballot } Notable "against Gray 1978 §5.8.3",
        /// {me} had aborted {tx} on its own. Now {from} says otherwise, and it commits after all (the
        /// flaw).
        ChangeMind { from: NodeId, tx: Ballot } Notable "against Gray and Lamport §2",
        /// {me} knows how {tx} ended, and tells {to} (committed: {commit}).
        AnswerOutcome { to: NodeId, tx: Ballot, commit: bool } Step "Gray 1978 §5.8.3",
        /// {me} hears nothing of {tx}, which {coordinator} coordinates, and asks {leader} to coordinate it
        /// as well (the flaw). Neither knows what the other decides.
        AskAnother { tx: Ballot, leader: NodeId, coordinator: NodeId } Notable "against Skeen 1981 §6",
        /// {me} does not know how {tx} ended either, and cannot help {to}.
        CannotTell { to: NodeId, tx: Ballot } Routine "Gray and Lamport §3.3",
        /// {me} lets all know that everybody has voted yes on {tx}. Only then will anybody commit.
        PreCommitAll { tx: Ballot } Notable "Skeen 1981 §5",
        /// {me} hears from {from} that all have voted yes on {tx}: it writes that down and says so.
        PreCommit { from: NodeId, tx: Ballot } Step "Skeen 1981 §5",
        /// {me} knows already that all have voted yes on {tx} and tells {from} again.
        RepeatAck { from: NodeId, tx: Ballot } Routine "Skeen 1981 §5",
        /// {from} knows that all have voted yes on {tx}; {me} waits for the others.
        CountAck { from: NodeId, tx: Ballot } Step "Skeen 1981 §5",
        /// {me} commits {tx}: all have voted yes, and it takes those that have not confirmed in time for
        /// dead.
        CommitWithout { tx: Ballot } Notable "Skeen 1981 §5",
        /// {me} is ending {tx} already and gives the others time to answer.
        NotYet { tx: Ballot } Routine "Skeen 1981 §6",
        /// {me} may not end {tx}: it was down for a while, and not all nodes have answered (answers:
        /// {heard}). The silent ones may have ended it already.
        WasAway { tx: Ballot, heard: u32 } Notable "Skeen 1981 §6",
        /// {me} takes the coordinator for dead: it has heard nothing of {tx} for {silence} ms. It stands in
        /// for it, and asks all how far they are.
        StandIn { tx: Ballot, silence: u32 } Notable "Skeen 1981 §6",
        /// {me} tells {to} how far it is with {tx}.
        TellState { to: NodeId, tx: Ballot } Step "Skeen 1981 §6",
        /// {me} notes how far {from} is with {tx}.
        CountState { from: NodeId, tx: Ballot } Routine "Skeen 1981 §6",
        /// {me} tells all how {tx} ended, as one of them knows (committed: {commit}).
        EndAsOne { tx: Ballot, commit: bool } Notable "Skeen 1981 §6",
        /// {me} leads all to commit {tx}: it or a node that answered knows that all voted yes, so somebody
        /// may have committed (answers: {heard}).
        EndByCommit { tx: Ballot, heard: u32 } Notable "Skeen 1981 §6",
        /// {me} aborts {tx}: neither it nor any node that answered knows that all voted yes, so none of them
        /// can have committed (answers: {heard}).
        EndByAbort { tx: Ballot, heard: u32 } Notable "Skeen 1981 §6",
        /// {me} has {from}'s vote on {tx} and waits for {missing} more, to write and tell all of them at
        /// once.
        HoldVote { from: NodeId, tx: Ballot, missing: u32 } Step "Gray and Lamport §4.3",
        /// {me} accepts in ballot {ballot} for {tx}: {yes} prepared, {no} aborted.
        Accept { tx: Ballot, ballot: Ballot, yes: u32, no: u32 } Step "Gray and Lamport §4.2",
        /// {me} has accepted that for {tx} in ballot {ballot} already, and says so again.
        AcceptAgain { tx: Ballot, ballot: Ballot } Routine "Gray and Lamport §4.2",
        /// {me} says that it accepted the votes on {tx} in ballot {ballot}, while they are still in memory
        /// (the flaw).
        AcceptUnlogged { tx: Ballot, ballot: Ballot } Notable "against Gray and Lamport §4.2",
        /// {me} has promised ballot {promised} for {tx}, which is above {ballot}, and accepts nothing.
        RefuseAccept { tx: Ballot, ballot: Ballot, promised: Ballot } Step "Gray and Lamport §4.1",
        /// {me} has not heard in time how {tx} ended: it starts ballot {ballot} and asks the acceptors what
        /// they have accepted.
        TakeOver { tx: Ballot, ballot: Ballot } Notable "Gray and Lamport §4.2",
        /// {me} promises to accept nothing below ballot {ballot} for {tx}, and reports {votes} votes that
        /// it has accepted.
        Promise { tx: Ballot, ballot: Ballot, votes: u32 } Step "Gray and Lamport §4.1",
        /// {me} has promised ballot {promised} for {tx}, which is above {ballot}, and promises nothing.
        RefusePrepare { tx: Ballot, ballot: Ballot, promised: Ballot } Step "Gray and Lamport §4.1",
        /// {me} counts {from}'s promise of ballot {ballot} for {tx}.
        CountPromise { from: NodeId, tx: Ballot, ballot: Ballot } Step "Gray and Lamport §4.1",
        /// {me} has a quorum's promise of ballot {ballot} for {tx}. It proposes again any accepted vote
        /// ({yes} prepared), and “aborted” for any participant without one ({free} missing).
        ProposeRest { tx: Ballot, ballot: Ballot, yes: u32, free: u32 } Notable "Gray and Lamport §4.2",
        /// {me} counts that {from} accepted the votes on {tx} in ballot {ballot}.
        CountAccepted { from: NodeId, tx: Ballot, ballot: Ballot } Step "Gray and Lamport §4.2",
        /// {me} aborts {tx} and tells all: in ballot {ballot}, a quorum has accepted “aborted” for one of
        /// its participants.
        Chosen { tx: Ballot, ballot: Ballot } Notable "Gray and Lamport §4.2",
        /// {from} refuses {me}: it has promised ballot {promised} for {tx}.
        CountNack { from: NodeId, tx: Ballot, promised: Ballot } Step "Gray and Lamport §4.1",
        /// {me} knows already how {tx} ended; {from}'s message changes nothing.
        KnownAlready { from: NodeId, tx: Ballot } Routine "Gray and Lamport §2",
        /// {me} ignores {from}, which says the opposite of what is decided about {tx} (committed: {known}).
        /// A decision never changes.
        IgnoredContrary { from: NodeId, tx: Ballot, known: bool } Notable "Gray and Lamport §2",
        /// {me} has begun {tx} already, or cannot know whether it has: {from}'s message opens nothing.
        IgnoredBegin { from: NodeId, tx: Ballot } Routine "Gray and Lamport §3.1",
        /// {me} is not waiting for {from}'s vote on {tx}.
        IgnoredVote { from: NodeId, tx: Ballot } Routine "Gray and Lamport §3.1",
        /// {me} has forgotten {tx} already; {from}'s acknowledgement changes nothing.
        IgnoredAck { from: NodeId, tx: Ballot } Routine "Mohan, Lindsay and Obermarck 1986 §3",
        /// {me} has not voted on {tx}: {from}'s message is not for it.
        IgnoredPreCommit { from: NodeId, tx: Ballot } Routine "Skeen 1981 §5",
        /// {me} does not ask any more how far {from} is with {tx}.
        IgnoredState { from: NodeId, tx: Ballot } Routine "Skeen 1981 §6",
        /// {me} is not preparing ballot {ballot} of {tx} any more: {from}'s promise changes nothing.
        IgnoredPromise { from: NodeId, tx: Ballot, ballot: Ballot } Routine "Gray and Lamport §4.1",
        /// {me} is not waiting to hear that {from} accepted ballot {ballot} of {tx}.
        IgnoredAccepted { from: NodeId, tx: Ballot, ballot: Ballot } Routine "Gray and Lamport §4.2",
        /// {me} has given up ballot {ballot} of {tx} already: {from}'s refusal changes nothing.
        IgnoredNack { from: NodeId, tx: Ballot, ballot: Ballot } Routine "Gray and Lamport §4.1",
        /// {me} coordinates nothing: there is nothing to wait for.
        IgnoredRetry {} Routine "Gray and Lamport §3.1",
        /// {me} is in doubt about nothing and asks nobody.
        IgnoredDoubt {} Routine "Gray and Lamport §3.3",
        /// {me} notes that {from} has started again (start {era}): what it begins from now on belongs to
        /// this life of {from}.
        NoteLife { from: NodeId, era: u32 } Step "Mohan, Lindsay and Obermarck 1986 §3",
        /// {me} has the request that {from} asks about, and tells it so.
        HaveRequest { from: NodeId } Routine "Gray and Lamport §2",
        /// {me} does not have the request that {from} asks about.
        LackRequest { from: NodeId } Routine "Gray and Lamport §2",
        /// {me} leaves the client to {from}, which has its request.
        LeaveTo { from: NodeId } Routine "Gray and Lamport §2",
        /// {me} writes down that a request is refused: {from} votes no on it for good.
        DropRequest { from: NodeId } Step "Gray and Lamport §2",
    }
}
