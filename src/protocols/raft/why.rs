//! Why a node acts: every rule, and where the papers have it.

use crate::model::declare::reasons;
use crate::model::{Index, NodeId, Term, Weight};

reasons! {
    /// The rules of Raft.
    pub enum Why {
        // Starting, elections.
        /// {me} starts as a follower in term {term}; its log ends at index {last_index}.
        Start { term: Term, last_index: Index } Step "Raft §5.1",
        /// {me} is back in term {term} and does not remember whether it has voted (the flaw).
        ForgetVote { term: Term } Notable "against Raft §5.1",
        /// {me} has waited too long for a leader: it stands for election in term {term} and votes for
        /// itself.
        Campaign { term: Term, last_index: Index, last_term: Term } Notable "Raft §5.2",
        /// {me} has waited too long for a leader: before raising its term it asks whether it could win term
        /// {term}.
        AskFirst { term: Term, last_index: Index, last_term: Term } Notable "Raft dissertation §9.6",
        /// {me} would get {weight} votes, and {threshold} are needed: it stands for election in term
        /// {term}.
        WinPreVote { term: Term, weight: Weight, threshold: Weight } Notable "Raft dissertation §9.6",
        /// {me} could not win term {term}: it stays in its term and waits.
        LosePreVote { term: Term } Step "Raft dissertation §9.6",
        /// {me} votes for {candidate} in term {term}: it has not voted yet, and {candidate}'s log is no
        /// older than its own.
        GrantVote { candidate: NodeId, term: Term } Step "Raft §5.2",
        /// {me} has voted for {candidate} in term {term} already, and says so again.
        RepeatVote { candidate: NodeId, term: Term } Step "Raft §5.2",
        /// {me} votes for {candidate} in term {term} although {candidate}'s log is older than its own (the
        /// flaw).
        GrantVoteBlindly { candidate: NodeId, term: Term } Notable "against Raft §5.4.1",
        /// {me} refuses {candidate}: it asks for term {term}, and {me} is in term {mine} already.
        RefuseVoteStale { candidate: NodeId, term: Term, mine: Term } Step "Raft §5.1",
        /// {me} refuses {candidate}: its vote in term {term} went to {voted_for}.
        RefuseVoteTaken { candidate: NodeId, term: Term, voted_for: Option<NodeId> } Step "Raft §5.2",
        /// {me} refuses {candidate}: its own log is newer and ends in term {mine}, {candidate}'s in term
        /// {last_term}.
        RefuseVoteOlder { candidate: NodeId, last_term: Term, mine: Term } Notable "Raft §5.4.1",
        /// {me} refuses {candidate}: both logs end in the same term, but its own goes on to index {mine},
        /// {candidate}'s only to {last_index}.
        RefuseVoteShorter { candidate: NodeId, last_index: Index, mine: Index } Notable "Raft §5.4.1",
        /// {me} would vote for {candidate} in term {term}; this binds it to nothing.
        GrantPreVote { candidate: NodeId, term: Term } Step "Raft dissertation §9.6",
        /// {me} refuses {candidate}'s pre-vote for term {term}: it has heard from the leader {leader}
        /// within the shortest election time-out.
        RefusePreVoteLed { candidate: NodeId, term: Term, leader: NodeId } Notable "Raft dissertation §9.6",
        /// {me} ignores {candidate}'s request for term {term}: it still hears from the leader {leader}.
        IgnoreDisruptive { candidate: NodeId, term: Term, leader: NodeId } Notable "Raft dissertation §4.2.3",
        /// {me} has {voter}'s vote for term {term}: {weight} of the {threshold} needed.
        CountVote { voter: NodeId, term: Term, weight: Weight, threshold: Weight } Step "Raft §5.2",
        /// {me} does not get {voter}'s vote for term {term}: still {weight} of the {threshold} needed.
        CountRefusal { voter: NodeId, term: Term, weight: Weight, threshold: Weight } Step "Raft §5.2",
        /// {me} can no longer win term {term}: it waits for another leader or the next time-out.
        LoseElection { term: Term } Notable "Raft §5.2",
        /// {me} leads term {term}: it has {weight} votes, and {threshold} are needed.
        BecomeLeader { term: Term, weight: Weight, threshold: Weight } Notable "Raft §5.2",
        /// {me} appends a no-op of term {term} at index {index}: once it is committed, so is all before it.
        StartTerm { term: Term, index: Index } Step "Raft §8",
        // Terms.
        /// {me} hears of term {term} from {from} and leaves term {before}.
        AdoptTerm { term: Term, from: NodeId, before: Term } Step "Raft §5.1",
        /// {me} no longer leads: {from} is in term {term} already, and {me} only in {before}.
        StepDown { term: Term, from: NodeId, before: Term } Notable "Raft §5.1",
        /// {me} gives up leading term {term}: it hears only {weight} of the {threshold} votes that it needs
        /// to commit.
        StepDownAlone { term: Term, weight: Weight, threshold: Weight } Notable "Raft dissertation §6.2",
        /// {me} goes on leading term {term}: it hears {weight} votes, and {threshold} are needed.
        KeepLeading { term: Term, weight: Weight, threshold: Weight } Routine "Raft dissertation §6.2",
        /// {me} follows {leader}, the leader of term {term}.
        FollowLeader { leader: NodeId, term: Term } Step "Raft §5.2",
        /// {me} ignores {rival}: both claim to lead term {term}, and a term has one leader at the most.
        RefuseRival { rival: NodeId, term: Term } Notable "Raft §5.2",
        /// {me} has not heard from {leader} for the shortest election time-out: it may help to replace it
        /// now.
        LoseTouch { leader: NodeId } Step "Raft dissertation §9.6",
        // Clients.
        /// {me} appends request {seq} of client {client} at index {index} in term {term}.
        AppendRequest { client: u32, seq: u32, index: Index, term: Term } Step "Raft §5.3",
        /// {me} has request {seq} of client {client} in its log already: it will answer when it is
        /// committed.
        AwaitRetry { client: u32, seq: u32 } Step "Raft §8",
        /// {me} has applied request {seq} of client {client} before: it answers again and does not apply it
        /// twice.
        AnswerRetry { client: u32, seq: u32 } Step "Raft §8",
        /// {me} does not lead: it sends the client to {leader}.
        Redirect { leader: NodeId } Step "Raft §8",
        /// {me} knows of no leader: the client has to try again.
        NoLeader {} Step "Raft §8",
        // Replication, on the leader.
        /// {me} sends heartbeats in term {term}: committed up to {commit}.
        SendHeartbeats { term: Term, commit: Index } Routine "Raft §5.2",
        /// {me} has no answer from {follower} since the last heartbeat: it will start again from index
        /// {next}.
        Suspect { follower: NodeId, next: Index } Step "Raft §5.3",
        /// {me} counts that {follower} has the log up to index {matched}.
        CountAppended { follower: NodeId, matched: Index } Step "Raft §5.3",
        /// {me} hears from {follower}: their logs match up to {matched}, as it knew.
        KnewAppended { follower: NodeId, matched: Index } Routine "Raft §5.3",
        /// {me} learns that {follower}'s log does not match at index {prev_index}: it tries from index
        /// {next}.
        BackUp { follower: NodeId, prev_index: Index, next: Index } Step "Raft §5.3",
        /// {me} ignores {follower}'s refusal at index {prev_index}: it has been dealt with.
        IgnoreRefusal { follower: NodeId, prev_index: Index } Step "Raft §5.3",
        /// {me} finds that {follower} no longer has the entry at index {matched}, which it had
        /// acknowledged.
        FollowerLost { follower: NodeId, matched: Index } Notable "left out of Raft",
        /// {me} commits up to index {index}: servers with at least {threshold} votes have this entry of
        /// term {term}.
        Commit { index: Index, term: Term, threshold: Weight } Notable "Raft §5.3",
        /// {me} commits up to index {index} in term {term}: servers with at least {threshold} votes have
        /// it. Later entries are on their way.
        CommitSome { index: Index, term: Term, threshold: Weight } Step "Raft §5.3",
        /// {me} commits index {index}, an entry of its own term {term}. With it, all entries of earlier
        /// terms, up to {earlier}, are committed too.
        CommitBefore { index: Index, earlier: Index, term: Term } Notable "Raft §5.4.2",
        /// {me} does not commit index {index}, although a quorum has it: the entry is of the earlier term
        /// {entry_term}, not of its own term {term}.
        HoldBack { index: Index, entry_term: Term, term: Term } Notable "Raft §5.4.2",
        /// {me} commits index {index} of the earlier term {entry_term} by counting, in term {term} (the
        /// flaw).
        CommitOldTerm { index: Index, entry_term: Term, term: Term } Notable "against Raft §5.4.2",
        // Replication, on a follower.
        /// {me} hears from {leader}, the leader of term {term}.
        HearHeartbeat { leader: NodeId, term: Term } Routine "Raft §5.2",
        /// {me} appends what {leader} sent, up to index {last}: its log matches before {first}.
        Append { leader: NodeId, first: Index, last: Index } Step "Raft §5.3",
        /// {me} already has what {leader} sends, up to index {last}: nothing changes.
        HaveAlready { leader: NodeId, last: Index } Step "Raft §5.3",
        /// {me} refuses {leader}'s append after index {prev_index}: its own log ends at {last_index}.
        RefuseGap { leader: NodeId, prev_index: Index, last_index: Index } Step "Raft §5.3",
        /// {me} refuses {leader}'s append: at index {prev_index} the leader has an entry of term
        /// {prev_term}, and {me} one of term {mine}.
        RefuseMismatch { leader: NodeId, prev_index: Index, prev_term: Term, mine: Term } Step "Raft §5.3",
        /// {me} refuses {leader}: its term {term} is over, it is term {mine} now.
        RefuseStaleLeader { leader: NodeId, term: Term, mine: Term } Step "Raft §5.1",
        /// {me} deletes its entries from index {index} on: there it has an entry of term {mine}, and the
        /// leader {leader} one of term {theirs}.
        Truncate { index: Index, mine: Term, theirs: Term, leader: NodeId } Notable "Raft §5.3",
        /// {me} cuts its log off after index {index}, where {leader}'s append ends, although it went on to
        /// {last_index} (the flaw).
        TruncateBlindly { index: Index, last_index: Index, leader: NodeId } Notable "against Raft §5.3",
        /// {me} deletes entries from index {index} on, as {leader} wants it, although it knew all up to
        /// {commit} to be committed.
        LoseCommitted { index: Index, commit: Index, leader: NodeId } Notable "Raft §5.4",
        /// {me} learns from {leader} that entries up to index {commit} are committed.
        LearnCommit { commit: Index, leader: NodeId } Step "Raft §5.3",
        // What comes too late.
        /// {me} ignores {from}'s answer of term {term}: it is term {mine} now.
        IgnoreStale { from: NodeId, term: Term, mine: Term } Step "Raft §5.1",
        /// {me} no longer needs votes when {voter}'s for term {term} arrives.
        IgnoreLateVote { voter: NodeId, term: Term } Step "Raft §5.2",
        /// {me} does not lead term {term} and ignores {from}'s answer to an append.
        IgnoreAnswer { from: NodeId, term: Term } Step "Raft §5.3",
        /// {me} ignores a timer that its role does not use.
        IgnoreTimer {} Routine "Raft §5.2",
        // Configurations.
        /// {me} refuses to change to configuration {to}: there is none of that number.
        RefuseChange { to: u32 } Step "Raft §6",
        /// {me} answers again: the change to configuration {to} has been made.
        ChangeIsMade { to: u32 } Step "Raft §6",
        /// {me} does not begin the change to configuration {to}: that to {under_way} is still under way.
        /// The client has to ask again.
        OneChangeAtATime { to: u32, under_way: u32 } Step "Raft §6",
        /// {me} has the change to configuration {to} in its log, at index {index}: it will answer when it
        /// is made.
        AwaitChange { to: u32, index: Index } Step "Raft §6",
        /// {me} puts the change to configuration {to} off until an entry of its own term {term} is
        /// committed: before that it may not know of the last change.
        AwaitOwnCommit { to: u32, term: Term } Notable "Raft dissertation §4.1, as corrected in 2015",
        /// {me} puts the change to configuration {to} off until the learner {learner}, which has entries up
        /// to {matched} of {commit}, has caught up.
        AwaitLearner { to: u32, learner: NodeId, matched: Index, commit: Index } Step "Raft dissertation §4.2.1",
        /// {me} appends the joint configuration at index {index} in term {term}: from now on it needs
        /// quorums of the old weights and of configuration {to}.
        BeginJoint { to: u32, index: Index, term: Term } Notable "Raft §6",
        /// {me} appends configuration {to} at index {index} in term {term} and acts by it at once: all its
        /// quorums meet those of the old one.
        BeginAtOnce { to: u32, index: Index, term: Term } Notable "Raft dissertation §4.1",
        /// {me} appends configuration {to} at index {index} in term {term} and acts by it at once, without
        /// asking whether its quorums meet those of the old one (the flaw).
        BeginBlindly { to: u32, index: Index, term: Term } Notable "against Raft §6",
        /// {me} appends configuration {to} at index {index} before anything of its own term {term} is
        /// committed (the flaw).
        BeginTooEarly { to: u32, index: Index, term: Term }
            Notable "against Raft dissertation §4.1, as corrected in 2015",
        /// {me} has committed the joint configuration at index {index}: it appends configuration {to} at
        /// index {next}, whose quorums are enough from now on.
        FinishJoint { to: u32, index: Index, next: Index } Notable "Raft §6",
        /// {me} has made the change: configuration {to} is committed at index {index}.
        FinishChange { to: u32, index: Index } Notable "Raft §6",
        /// {me} has the joint configuration of {leader} at index {index}: it acts by it at once, and needs
        /// quorums of configuration {to} too.
        TakeUpJoint { to: u32, index: Index, leader: NodeId } Step "Raft §6",
        /// {me} has configuration {to} of {leader} at index {index}: it acts by it at once.
        TakeUpChange { to: u32, index: Index, leader: NodeId } Step "Raft §6",
        /// {me} goes back to configuration {now}: the change is in the part of its log that {leader} makes it
        /// delete, from index {index} on.
        RollBackChange { index: Index, leader: NodeId, now: u32 } Notable "Raft §6",
        /// {me} gives up leading term {term}: configuration {to} is committed, and gives it no vote.
        LeaveOffice { term: Term, to: u32 } Notable "Raft §6",
        /// {me} hears no leader in term {term}, but has no vote: a learner does not stand for election.
        StayLearner { term: Term } Step "Raft dissertation §4.2.1",
        // Reads.
        /// {me} notes that read {seq} of client {client} has to see index {index}, and waits for heartbeat
        /// round {round} to be sure that it still leads.
        HoldRead { client: u32, seq: u32, index: Index, round: u32 } Step "Raft dissertation §6.4",
        /// {me} keeps read {seq} of client {client} back until an entry of its term {term} is committed:
        /// before that it may not know the last commit.
        HoldReadForTerm { client: u32, seq: u32, term: Term } Step "Raft dissertation §6.4",
        /// {me} has read {seq} of client {client} waiting already, after heartbeat round {round}.
        AwaitRound { client: u32, seq: u32, round: u32 } Step "Raft dissertation §6.4",
        /// {me} answers read {seq} of client {client} from its state at index {index}: a quorum answered
        /// heartbeat round {round}, so it still led.
        ServeRead { client: u32, seq: u32, index: Index, round: u32 } Step "Raft dissertation §6.4",
        /// {me} answers read {seq} of client {client} at once, from its state at index {index}: by its
        /// clock nobody else can have been elected yet.
        ReadByLease { client: u32, seq: u32, index: Index } Step "Raft dissertation §6.4.1",
        /// {me} answers read {seq} of client {client} from its state at index {index} by a lease, on a
        /// clock that runs slow (the flaw).
        ReadByBadLease { client: u32, seq: u32, index: Index } Notable "against Raft dissertation §6.4.1",
        /// {me} answers read {seq} of client {client} from its own state at index {index}, without making
        /// sure that it still leads (the flaw).
        ReadLocally { client: u32, seq: u32, index: Index } Notable "against Raft §8",
        /// {me} does not stand for election yet: it may have answered a leader just now, whose lease rests
        /// on that.
        KeepPromise {} Step "Raft dissertation §6.4.1",
        /// {me} does not help {candidate} to lead term {term} yet: it may have answered a leader just now,
        /// whose lease rests on that.
        StayBound { candidate: NodeId, term: Term } Notable "Raft dissertation §6.4.1",
        /// {me} enters term {term} and forgets that the leader which it has just answered relies on it (the
        /// flaw).
        ForgetPromise { term: Term } Notable "against Raft dissertation §6.4.1",
        /// {me} votes for nobody until the shortest election time-out has passed: before it crashed in term
        /// {term}, it may have answered a leader whose lease still holds.
        HoldStill { term: Term } Step "Raft dissertation §6.4.1",
        // Snapshots.
        /// {me} writes a snapshot up to index {index} of term {term} and discards {entries} entries.
        TakeSnapshot { index: Index, term: Term, entries: u32 } Notable "Raft §7",
        /// {me} has discarded index {next}, which {follower} needs next: it sends its snapshot up to index
        /// {index}.
        SendSnapshot { follower: NodeId, next: Index, index: Index } Notable "Raft §7",
        /// {me} takes {leader}'s snapshot up to index {index} in place of its own log, which ended at
        /// {last_index}.
        InstallSnapshot { leader: NodeId, index: Index, last_index: Index } Notable "Raft §7",
        /// {me} needs nothing of {leader}'s snapshot up to index {index}: it has committed up to {commit}.
        HaveSnapshot { leader: NodeId, index: Index, commit: Index } Step "Raft §7",
        // Handing over.
        /// {me} hands the lead of term {term} over to {to}: it takes no more requests and brings {to}'s log
        /// up to its own.
        HandOver { to: NodeId, term: Term } Notable "Raft dissertation §3.10",
        /// {me} tells {to}, which has the whole log up to index {index}, to stand for election at once.
        TellToStand { to: NodeId, index: Index } Notable "Raft dissertation §3.10",
        /// {me} stands for election in term {term} without waiting: {leader} has told it to.
        StandAtOnce { leader: NodeId, term: Term } Notable "Raft dissertation §3.10",
        /// {me} does not stand although {from} tells it to: it does not follow {from} in term {term}, or
        /// has no vote.
        IgnoreTimeoutNow { from: NodeId, term: Term } Step "Raft dissertation §3.10",
        /// {me} goes on leading: it has not heard within an election time-out that {to} was elected.
        GiveUpTransfer { to: NodeId } Notable "Raft dissertation §3.10",
        /// {me} has nobody to hand over to: no other server has a vote.
        NobodyToHandTo {} Step "Raft dissertation §3.10",
        /// {me} takes no request while it hands over to {to}: the client has to try again.
        RefuseWhileHanding { to: NodeId } Step "Raft dissertation §3.10",
        /// {me} gives up waiting to change to configuration {to}, of which nothing is in its log yet: it is
        /// asked for {other}.
        GiveWay { to: u32, other: u32 } Step "Raft dissertation §4.2.1",
        /// {me} refuses to change to configuration {to}: the learner {learner} has not caught up for ten
        /// election time-outs.
        GiveUpLearner { to: u32, learner: NodeId } Notable "Raft dissertation §4.2.1",
        /// {me} does not help {candidate} to lead term {term}: it leads itself.
        KeepOffice { candidate: NodeId, term: Term } Notable "Raft dissertation §4.2.3",
        /// {leader}'s append after index {prev_index} came too early, and fits now: {me} has kept it.
        FitsNow { leader: NodeId, prev_index: Index } Step "Raft §5.3",
    }
}
