//! The protocol rules that a server reports to explain its actions. Each rule cites the section of the Raft paper
//! or dissertation that it comes from, if any.

use crate::model::declare::reasons;
use crate::model::{Index, NodeId, Term, Weight};

reasons! {
    /// The rules of Raft.
    pub enum Why {
        // Starting, elections.
        /// {me} starts as a follower in term {term}. Its last log index is {last_index}.
        Start { term: Term, last_index: Index } Step "Raft §5.1",
        /// Because the flaw is enabled, {me} restarts in term {term} with no record of whether it has voted.
        ForgetVote { term: Term } Notable "against Raft §5.1",
        /// {me} times out waiting for a leader, so it starts an election for term {term} and votes for
        /// itself.
        Campaign { term: Term, last_index: Index, last_term: Term } Notable "Raft §5.2",
        /// {me} times out waiting for a leader. Before incrementing its term, it requests pre-votes for term
        /// {term}.
        AskFirst { term: Term, last_index: Index, last_term: Term } Notable "Raft dissertation §9.6",
        /// {me} wins the pre-vote with {weight} votes ({threshold} needed), so it starts an election for term
        /// {term}.
        WinPreVote { term: Term, weight: Weight, threshold: Weight } Notable "Raft dissertation §9.6",
        /// {me} loses the pre-vote for term {term}, so it stays in its current term and waits.
        LosePreVote { term: Term } Step "Raft dissertation §9.6",
        /// {me} votes for {candidate} in term {term} because it has not voted yet and {candidate}'s log is at
        /// least as up to date as its own.
        GrantVote { candidate: NodeId, term: Term } Step "Raft §5.2",
        /// {me} has already voted for {candidate} in term {term}, so it resends its vote.
        RepeatVote { candidate: NodeId, term: Term } Step "Raft §5.2",
        /// Because the flaw is enabled, {me} votes for {candidate} in term {term} even though {candidate}'s
        /// log is less up to date than its own.
        GrantVoteBlindly { candidate: NodeId, term: Term } Notable "against Raft §5.4.1",
        /// {me} rejects {candidate}'s vote request for term {term} because it is already in term {mine}.
        RefuseVoteStale { candidate: NodeId, term: Term, mine: Term } Step "Raft §5.1",
        /// {me} rejects {candidate}'s vote request because it has already voted for {voted_for} in term
        /// {term}.
        RefuseVoteTaken { candidate: NodeId, term: Term, voted_for: Option<NodeId> } Step "Raft §5.2",
        /// {me} rejects {candidate}'s vote request because its own log is more up to date. Its last entry is
        /// from term {mine}, while {candidate}'s is from term {last_term}.
        RefuseVoteOlder { candidate: NodeId, last_term: Term, mine: Term } Notable "Raft §5.4.1",
        /// {me} rejects {candidate}'s vote request. Both logs end in the same term, but its own log is longer
        /// (last index {mine} versus {last_index}).
        RefuseVoteShorter { candidate: NodeId, last_index: Index, mine: Index } Notable "Raft §5.4.1",
        /// {me} grants {candidate} a pre-vote for term {term}. A pre-vote is not binding.
        GrantPreVote { candidate: NodeId, term: Term } Step "Raft dissertation §9.6",
        /// {me} rejects {candidate}'s pre-vote request for term {term} because it has heard from leader
        /// {leader} within the minimum election timeout.
        RefusePreVoteLed { candidate: NodeId, term: Term, leader: NodeId } Notable "Raft dissertation §9.6",
        /// {me} ignores {candidate}'s vote request for term {term} because it is still in contact with leader
        /// {leader}.
        IgnoreDisruptive { candidate: NodeId, term: Term, leader: NodeId } Notable "Raft dissertation §4.2.3",
        /// {me} receives {voter}'s vote for term {term} and now has {weight} votes ({threshold} needed).
        CountVote { voter: NodeId, term: Term, weight: Weight, threshold: Weight } Step "Raft §5.2",
        /// {me} does not get {voter}'s vote for term {term}, so it still has {weight} votes ({threshold}
        /// needed).
        CountRefusal { voter: NodeId, term: Term, weight: Weight, threshold: Weight } Step "Raft §5.2",
        /// {me} can no longer win the election for term {term}. It waits for a leader or for its next
        /// election timeout.
        LoseElection { term: Term } Notable "Raft §5.2",
        /// {me} becomes the leader of term {term} with {weight} votes ({threshold} needed).
        BecomeLeader { term: Term, weight: Weight, threshold: Weight } Notable "Raft §5.2",
        /// {me} appends a no-op at index {index} in term {term}. Committing it will also commit all earlier
        /// entries.
        StartTerm { term: Term, index: Index } Step "Raft §8",
        // Terms.
        /// {me} sees a higher term in a message from {from} and moves from term {before} to term {term}.
        AdoptTerm { term: Term, from: NodeId, before: Term } Step "Raft §5.1",
        /// {me} steps down as the leader of term {before} because {from} is already in term {term}.
        StepDown { term: Term, from: NodeId, before: Term } Notable "Raft §5.1",
        /// {me} steps down as the leader of term {term} because the servers it can reach have only {weight}
        /// votes ({threshold} needed).
        StepDownAlone { term: Term, weight: Weight, threshold: Weight } Notable "Raft dissertation §6.2",
        /// {me} remains the leader of term {term} because the servers it can reach have {weight} votes
        /// ({threshold} needed).
        KeepLeading { term: Term, weight: Weight, threshold: Weight } Routine "Raft dissertation §6.2",
        /// {me} recognises {leader} as the leader of term {term}.
        FollowLeader { leader: NodeId, term: Term } Step "Raft §5.2",
        /// {me} ignores {rival}, which also claims to be the leader of term {term}. A term must have at most
        /// one leader.
        RefuseRival { rival: NodeId, term: Term } Notable "Raft §5.2",
        /// {me} has not heard from {leader} within the minimum election timeout, so it may now vote for a new
        /// leader.
        LoseTouch { leader: NodeId } Step "Raft dissertation §9.6",
        // Clients.
        /// {me} appends request {seq} from client {client} at index {index} in term {term}.
        AppendRequest { client: u32, seq: u32, index: Index, term: Term } Step "Raft §5.3",
        /// {me} already has request {seq} from client {client} in its log and will reply once the entry is
        /// committed.
        AwaitRetry { client: u32, seq: u32 } Step "Raft §8",
        /// {me} has already applied request {seq} from client {client}, so it resends the reply without
        /// applying the request again.
        AnswerRetry { client: u32, seq: u32 } Step "Raft §8",
        /// {me} is not the leader, so it redirects the client to {leader}.
        Redirect { leader: NodeId } Step "Raft §8",
        /// {me} does not know of a current leader, so the client must retry.
        NoLeader {} Step "Raft §8",
        // Replication, on the leader.
        /// {me} sends heartbeats in term {term} with commit index {commit}.
        SendHeartbeats { term: Term, commit: Index } Routine "Raft §5.2",
        /// {me} has received no reply from {follower} since the last heartbeat, so it will resend entries
        /// starting at index {next}.
        Suspect { follower: NodeId, next: Index } Step "Raft §5.3",
        /// {me} records that {follower} has stored the log up to index {matched}.
        CountAppended { follower: NodeId, matched: Index } Step "Raft §5.3",
        /// {me} receives another confirmation that {follower}'s log matches up to index {matched}.
        KnewAppended { follower: NodeId, matched: Index } Routine "Raft §5.3",
        /// {me} learns that {follower}'s log does not match at index {prev_index}, so it retries from index
        /// {next}.
        BackUp { follower: NodeId, prev_index: Index, next: Index } Step "Raft §5.3",
        /// {me} ignores {follower}'s rejection at index {prev_index} because it has already handled that
        /// mismatch.
        IgnoreRefusal { follower: NodeId, prev_index: Index } Step "Raft §5.3",
        /// {me} detects that {follower} has lost the entry at index {matched}, which {follower} had already
        /// acknowledged.
        FollowerLost { follower: NodeId, matched: Index } Notable "left out of Raft",
        /// {me} commits up to index {index} in term {term} because a quorum (at least {threshold} votes) has
        /// stored that entry.
        Commit { index: Index, term: Term, threshold: Weight } Notable "Raft §5.3",
        /// {me} commits up to index {index} in term {term} because a quorum (at least {threshold} votes) has
        /// stored that entry. Later entries are still being replicated.
        CommitSome { index: Index, term: Term, threshold: Weight } Step "Raft §5.3",
        /// {me} commits index {index}, an entry from its current term ({term}). This also commits the entries
        /// from earlier terms, up to index {earlier}.
        CommitBefore { index: Index, earlier: Index, term: Term } Notable "Raft §5.4.2",
        /// {me} cannot commit index {index} yet, even though a quorum has stored it, because the entry is
        /// from term {entry_term} and the current term is {term}.
        HoldBack { index: Index, entry_term: Term, term: Term } Notable "Raft §5.4.2",
        /// Because the flaw is enabled, {me} commits index {index} by counting replicas, even though the
        /// entry is from term {entry_term} and the current term is {term}.
        CommitOldTerm { index: Index, entry_term: Term, term: Term } Notable "against Raft §5.4.2",
        // Replication, on a follower.
        /// {me} receives a heartbeat from {leader}, the leader of term {term}.
        HearHeartbeat { leader: NodeId, term: Term } Routine "Raft §5.2",
        /// {me} appends {leader}'s entries up to index {last} because their logs match before index {first}.
        Append { leader: NodeId, first: Index, last: Index } Step "Raft §5.3",
        /// {me} already has {leader}'s entries up to index {last}, so its log does not change.
        HaveAlready { leader: NodeId, last: Index } Step "Raft §5.3",
        /// {me} rejects {leader}'s AppendEntries because it has no entry at index {prev_index}. Its log ends
        /// at index {last_index}.
        RefuseGap { leader: NodeId, prev_index: Index, last_index: Index } Step "Raft §5.3",
        /// {me} rejects {leader}'s AppendEntries because its own entry at index {prev_index} is from term
        /// {mine}, while the leader's is from term {prev_term}.
        RefuseMismatch { leader: NodeId, prev_index: Index, prev_term: Term, mine: Term } Step "Raft §5.3",
        /// {me} rejects {leader}'s message from term {term} because it is already in term {mine}.
        RefuseStaleLeader { leader: NodeId, term: Term, mine: Term } Step "Raft §5.1",
        /// {me} deletes its entries from index {index} onwards because they conflict with {leader}'s log. Its
        /// entry at that index is from term {mine}, not term {theirs}.
        Truncate { index: Index, mine: Term, theirs: Term, leader: NodeId } Notable "Raft §5.3",
        /// Because the flaw is enabled, {me} truncates its log from index {last_index} back to index {index},
        /// where {leader}'s AppendEntries ends.
        TruncateBlindly { index: Index, last_index: Index, leader: NodeId } Notable "against Raft §5.3",
        /// {me} deletes its entries from index {index} onwards to match {leader}'s log, even though the
        /// entries up to index {commit} were committed.
        LoseCommitted { index: Index, commit: Index, leader: NodeId } Notable "Raft §5.4",
        /// {me} learns from {leader} that entries up to index {commit} are committed.
        LearnCommit { commit: Index, leader: NodeId } Step "Raft §5.3",
        // What comes too late.
        /// {me} ignores {from}'s reply from term {term} because it is already in term {mine}.
        IgnoreStale { from: NodeId, term: Term, mine: Term } Step "Raft §5.1",
        /// {me} ignores {voter}'s late reply to its vote request for term {term}.
        IgnoreLateVote { voter: NodeId, term: Term } Step "Raft §5.2",
        /// {me} ignores {from}'s AppendEntries reply because it is not the leader of term {term}.
        IgnoreAnswer { from: NodeId, term: Term } Step "Raft §5.3",
        /// {me} ignores a timer that does not apply to its current role.
        IgnoreTimer {} Routine "Raft §5.2",
        // Configurations.
        /// {me} rejects the change to configuration {to} because no such configuration exists.
        RefuseChange { to: u32 } Step "Raft §6",
        /// {me} replies that the change to configuration {to} is already complete.
        ChangeIsMade { to: u32 } Step "Raft §6",
        /// {me} cannot start the change to configuration {to} while the change to configuration {under_way}
        /// is in progress. The client must retry.
        OneChangeAtATime { to: u32, under_way: u32 } Step "Raft §6",
        /// {me} already has the change to configuration {to} in its log at index {index} and will reply once
        /// the change is complete.
        AwaitChange { to: u32, index: Index } Step "Raft §6",
        /// {me} postpones the change to configuration {to} until it commits an entry in term {term}, because
        /// there may be an earlier change that it has not seen.
        AwaitOwnCommit { to: u32, term: Term } Notable "Raft dissertation §4.1, as corrected in 2015",
        /// {me} postpones the change to configuration {to} until learner {learner} is reachable and up to
        /// date. The learner was last at index {matched}, and it must reach index {commit}.
        AwaitLearner { to: u32, learner: NodeId, matched: Index, commit: Index } Step "Raft dissertation §4.2.1",
        /// {me} appends the joint configuration at index {index} in term {term}. It now needs a quorum in
        /// both the old configuration and configuration {to}.
        BeginJoint { to: u32, index: Index, term: Term } Notable "Raft §6",
        /// {me} appends configuration {to} at index {index} in term {term} and switches to it immediately,
        /// because the old and new quorums always overlap.
        BeginAtOnce { to: u32, index: Index, term: Term } Notable "Raft dissertation §4.1",
        /// Because the flaw is enabled, {me} appends configuration {to} at index {index} in term {term} and
        /// uses it without checking that the old and new quorums overlap.
        BeginBlindly { to: u32, index: Index, term: Term } Notable "against Raft §6",
        /// Because the flaw is enabled, {me} appends configuration {to} at index {index} before it has
        /// committed any entry in term {term}.
        BeginTooEarly { to: u32, index: Index, term: Term }
            Notable "against Raft dissertation §4.1, as corrected in 2015",
        /// {me} has committed the joint configuration at index {index}, so it appends configuration {to} at
        /// index {next}. Only the new quorums are needed from now on.
        FinishJoint { to: u32, index: Index, next: Index } Notable "Raft §6",
        /// {me} commits configuration {to} at index {index}, which completes the change.
        FinishChange { to: u32, index: Index } Notable "Raft §6",
        /// {me} receives the joint configuration at index {index} from {leader} and starts using it
        /// immediately. It now also needs a quorum in configuration {to}.
        TakeUpJoint { to: u32, index: Index, leader: NodeId } Step "Raft §6",
        /// {me} receives configuration {to} at index {index} from {leader} and starts using it immediately.
        TakeUpChange { to: u32, index: Index, leader: NodeId } Step "Raft §6",
        /// {me} deletes its entries from index {index} onwards to match {leader}'s log. They include a
        /// configuration change, so it reverts to configuration {now}.
        RollBackChange { index: Index, leader: NodeId, now: u32 } Notable "Raft §6",
        /// {me} steps down as the leader of term {term} because it is not a voter in configuration {to},
        /// which is now committed.
        LeaveOffice { term: Term, to: u32 } Notable "Raft §6",
        /// {me} times out waiting for a leader in term {term}, but it does not start an election because it
        /// is a non-voting learner.
        StayLearner { term: Term } Step "Raft dissertation §4.2.1",
        // Reads.
        /// {me} queues read {seq} from client {client} with read index {index} and waits for heartbeat round
        /// {round} to confirm that it is still the leader.
        HoldRead { client: u32, seq: u32, index: Index, round: u32 } Step "Raft dissertation §6.4",
        /// {me} delays read {seq} from client {client} until it commits an entry in term {term}, because its
        /// commit index may be out of date until then.
        HoldReadForTerm { client: u32, seq: u32, term: Term } Step "Raft dissertation §6.4",
        /// {me} has already queued read {seq} from client {client}, so it does not queue it again. It has
        /// sent heartbeats up to round {round}.
        AwaitRound { client: u32, seq: u32, round: u32 } Step "Raft dissertation §6.4",
        /// {me} serves read {seq} for client {client} from its state at index {index} because a quorum
        /// confirmed its leadership in heartbeat round {round}.
        ServeRead { client: u32, seq: u32, index: Index, round: u32 } Step "Raft dissertation §6.4",
        /// {me} immediately serves read {seq} for client {client} from its state at index {index} because its
        /// lease is still valid according to its own clock.
        ReadByLease { client: u32, seq: u32, index: Index } Step "Raft dissertation §6.4.1",
        /// Because the flaw is enabled, {me} trusts a lease timed by a slow clock and serves read {seq} for
        /// client {client} from its state at index {index}.
        ReadByBadLease { client: u32, seq: u32, index: Index } Notable "against Raft dissertation §6.4.1",
        /// Because the flaw is enabled, {me} serves read {seq} for client {client} from its local state at
        /// index {index} without confirming that it is still the leader.
        ReadLocally { client: u32, seq: u32, index: Index } Notable "against Raft §8",
        /// {me} does not start an election yet because a leader that it recently acknowledged may still hold
        /// a lease.
        KeepPromise {} Step "Raft dissertation §6.4.1",
        /// {me} does not vote for {candidate} in term {term} yet because a leader that it recently
        /// acknowledged may still hold a lease.
        StayBound { candidate: NodeId, term: Term } Notable "Raft dissertation §6.4.1",
        /// Because the flaw is enabled, {me} moves to term {term} and forgets that the previous leader may
        /// still hold a lease.
        ForgetPromise { term: Term } Notable "against Raft dissertation §6.4.1",
        /// {me} will not vote until the minimum election timeout has passed. Before crashing in term {term},
        /// it may have acknowledged a leader that still holds a lease.
        HoldStill { term: Term } Step "Raft dissertation §6.4.1",
        // Snapshots.
        /// {me} takes a snapshot up to index {index} (term {term}) and discards {entries} entries.
        TakeSnapshot { index: Index, term: Term, entries: u32 } Notable "Raft §7",
        /// {me} sends {follower} its snapshot up to index {index} because it has already discarded entry
        /// {next}, which {follower} needs next.
        SendSnapshot { follower: NodeId, next: Index, index: Index } Notable "Raft §7",
        /// {me} installs {leader}'s snapshot up to index {index}, replacing its own log, which ended at index
        /// {last_index}.
        InstallSnapshot { leader: NodeId, index: Index, last_index: Index } Notable "Raft §7",
        /// {me} does not need {leader}'s snapshot up to index {index} because it has already committed up to
        /// index {commit}.
        HaveSnapshot { leader: NodeId, index: Index, commit: Index } Step "Raft §7",
        // Handing over.
        /// {me} starts transferring leadership to {to} in term {term}. It stops accepting requests and brings
        /// {to}'s log up to date.
        HandOver { to: NodeId, term: Term } Notable "Raft dissertation §3.10",
        /// {me} tells {to}, which has caught up to index {index}, to start an election immediately.
        TellToStand { to: NodeId, index: Index } Notable "Raft dissertation §3.10",
        /// {me} immediately starts an election for term {term} at {leader}'s request.
        StandAtOnce { leader: NodeId, term: Term } Notable "Raft dissertation §3.10",
        /// {me} ignores {from}'s request to start an election, either because it is not {from}'s follower in
        /// term {term} or because it is not a voter.
        IgnoreTimeoutNow { from: NodeId, term: Term } Step "Raft dissertation §3.10",
        /// {me} aborts the leadership transfer to {to} after one election timeout and continues as leader.
        GiveUpTransfer { to: NodeId } Notable "Raft dissertation §3.10",
        /// {me} cannot transfer leadership because there is no other voter.
        NobodyToHandTo {} Step "Raft dissertation §3.10",
        /// {me} does not accept requests while it is transferring leadership to {to}. The client must retry.
        RefuseWhileHanding { to: NodeId } Step "Raft dissertation §3.10",
        /// {me} abandons the pending change to configuration {to}, which is not in its log yet, because
        /// configuration {other} has been requested instead.
        GiveWay { to: u32, other: u32 } Step "Raft dissertation §4.2.1",
        /// {me} rejects the change to configuration {to} because learner {learner} is still unreachable or
        /// behind after ten election timeouts.
        GiveUpLearner { to: u32, learner: NodeId } Notable "Raft dissertation §4.2.1",
        /// {me} is still the leader, so it does not vote for {candidate} in term {term}.
        KeepOffice { candidate: NodeId, term: Term } Notable "Raft dissertation §4.2.3",
        /// {me} can now process {leader}'s entries after index {prev_index}, which it buffered because they
        /// arrived out of order.
        FitsNow { leader: NodeId, prev_index: Index } Step "Raft §5.3",
    }
}
