//! The rules that explain why a Zab node acts, each with a citation of its source.

use super::Epoch;
use crate::model::declare::reasons;
use crate::model::{Index, NodeId, Weight};

reasons! {
    /// The rules of Zab.
    pub enum Why {
        // Election.
        /// {me} starts in epoch {epoch}. Its history ends at zxid ({of}, {counter}).
        Start { epoch: Epoch, of: Epoch, counter: u32 } Step "Zab §IV",
        /// {me} starts election round {round} and votes for itself. Its current epoch is {epoch}.
        Look { round: u32, epoch: Epoch, counter: u32 } Step "ZooKeeper, FastLeaderElection",
        /// {me} is an observer and cannot vote, so it asks the other servers who the leader is.
        LookOn {} Step "ZooKeeper, observers",
        /// {me} asks the other servers again who the leader is.
        AskOn {} Routine "ZooKeeper, observers",
        /// {me} stops following {leader}, which has stepped down and started a new election.
        LeaderLooks { leader: NodeId } Step "ZooKeeper, Follower",
        /// {me} resends its vote for {leader} in round {round}.
        RepeatVote { leader: NodeId, round: u32 } Routine "ZooKeeper, FastLeaderElection",
        /// {me} learns from {from} that round {round} has started. It discards older votes and votes for
        /// {leader}.
        EnterRound { from: NodeId, round: u32, leader: NodeId } Step "ZooKeeper, FastLeaderElection",
        /// {me} adopts {from}'s vote for {leader}, because that candidate's epoch, {epoch}, is higher than
        /// {mine}.
        ChangeVoteEpoch { from: NodeId, leader: NodeId, epoch: Epoch, mine: Epoch }
            Step "ZooKeeper, FastLeaderElection",
        /// {me} adopts {from}'s vote for {leader}, because that candidate has a longer history, ending at
        /// zxid ({epoch}, {counter}).
        ChangeVoteLonger { from: NodeId, leader: NodeId, epoch: Epoch, counter: u32 }
            Step "ZooKeeper, FastLeaderElection",
        /// {me} changes its vote from {before} to {leader} after hearing from {from}. Their histories are
        /// equal, so the higher server ID wins.
        ChangeVoteId { from: NodeId, leader: NodeId, before: NodeId } Step "ZooKeeper, FastLeaderElection",
        /// {me} records {from}'s vote for {leader} in round {round}.
        CountVote { from: NodeId, leader: NodeId, round: u32 } Step "ZooKeeper, FastLeaderElection",
        /// {me} tells {to}, which is still in round {round}, that the current round is {mine}.
        TellRound { to: NodeId, round: u32, mine: u32 } Step "ZooKeeper, FastLeaderElection",
        /// {me} tells {to}, which is looking for a leader, that it recognises {leader} as the winner of round
        /// {round}.
        TellVote { to: NodeId, leader: NodeId, round: u32 } Step "ZooKeeper, FastLeaderElection",
        /// {me} does not count {from}'s election message because observers neither vote nor run for leader.
        /// They join once a leader is elected.
        AwaitOutcome { from: NodeId } Step "ZooKeeper, observers",
        /// {me} counts {weight} votes for {leader} ({threshold} needed) and waits briefly in case a better
        /// candidate appears.
        AwaitBetter { leader: NodeId, weight: Weight, threshold: Weight } Step "ZooKeeper, FastLeaderElection",
        /// {me} is elected in round {round} with {weight} votes ({threshold} needed) and becomes the
        /// prospective leader.
        Elected { round: u32, weight: Weight, threshold: Weight } Step "ZooKeeper, FastLeaderElection",
        /// {me} accepts {leader} as the winner of round {round}, with {weight} votes ({threshold} needed).
        Elect { leader: NodeId, round: u32, weight: Weight, threshold: Weight }
            Step "ZooKeeper, FastLeaderElection",
        /// {me} joins the prospective leader {leader}, which has {weight} votes ({threshold} needed).
        JoinLeader { leader: NodeId, weight: Weight, threshold: Weight } Step "ZooKeeper, FastLeaderElection",
        /// {me} joins {leader}, which is already the established leader.
        JoinEstablished { leader: NodeId } Step "ZooKeeper, FastLeaderElection",
        /// {from} supports {leader}, which has {weight} of the {threshold} votes needed. {me} waits for
        /// confirmation that this candidate has won.
        HearSettled { from: NodeId, leader: NodeId, weight: Weight, threshold: Weight }
            Step "ZooKeeper, FastLeaderElection",
        /// {me} ignores {from}'s vote because it already recognises {leader} as the leader.
        HaveLeader { from: NodeId, leader: NodeId } Routine "ZooKeeper, FastLeaderElection",
        // Discovery.
        /// {me} tries again to connect to {leader}.
        ConnectAgain { leader: NodeId } Routine "Zab §IV, Phase 1",
        /// {me} is not currently the leader, so it does not accept {from}'s connection request.
        RefuseConnection { from: NodeId } Step "Zab §IV, Phase 1",
        /// {me} learns that {from} last promised epoch {accepted}. The servers that have reported so far have
        /// {weight} of the {threshold} votes needed.
        CountInfo { from: NodeId, accepted: Epoch, weight: Weight, threshold: Weight } Step "Zab §IV, Phase 1",
        /// {me} proposes epoch {epoch} because the highest epoch promised by any server in its quorum is
        /// {highest}.
        ChooseEpoch { epoch: Epoch, highest: Epoch } Step "Zab §IV, Phase 1",
        /// Because the flaw is enabled, {me} increments its own epoch to {epoch} without checking which
        /// epochs other servers have promised.
        ChooseStale { epoch: Epoch } Notable "against Zab §IV, Phase 1",
        /// {me} opens a connection to {from} and asks it to promise epoch {epoch}.
        Connect { from: NodeId, epoch: Epoch } Step "Zab §IV, Phase 1",
        /// {me} asks {from} again to promise epoch {epoch}, using the same connection.
        AskAgain { from: NodeId, epoch: Epoch } Step "Zab §IV, Phase 1",
        /// {me} abandons epoch {epoch} because {from} has already promised epoch {accepted} and cannot join.
        /// A higher epoch is needed.
        Outranked { from: NodeId, accepted: Epoch, epoch: Epoch } Notable "Zab §IV, Phase 1",
        /// {me} promises to follow {leader} in epoch {epoch} and to ignore older leaders. Its previous
        /// promise was for epoch {before}.
        Promise { leader: NodeId, epoch: Epoch, before: Epoch } Step "Zab §IV, Phase 1",
        /// {me} has already promised epoch {epoch}. It reports its state to {leader}, but the reply does not
        /// count as a new promise.
        HavePromised { leader: NodeId, epoch: Epoch } Step "ZooKeeper, Learner",
        /// {me} rejects epoch {epoch} and disconnects from {leader}, because it has already promised epoch
        /// {accepted}.
        RefuseOldEpoch { leader: NodeId, epoch: Epoch, accepted: Epoch } Notable "Zab §IV, Phase 1",
        /// {me} receives {from}'s promise for epoch {epoch} and now has {weight} of the {threshold} votes
        /// needed.
        CountPromise { from: NodeId, epoch: Epoch, weight: Weight, threshold: Weight } Step "Zab §IV, Phase 1",
        /// {me} does not count {from}'s reply, because that server had already promised epoch {epoch},
        /// possibly to another leader.
        NotAPromise { from: NodeId, epoch: Epoch } Notable "ZooKeeper, Leader",
        /// {me} closes the connection to {from}, because {from} has a more recent history. That server is in
        /// epoch {current}, and its last zxid is ({epoch}, {counter}).
        Ahead { from: NodeId, current: Epoch, epoch: Epoch, counter: u32 } Notable "ZooKeeper, Leader",
        /// {me} admits {from} to epoch {epoch}, which has already started.
        LateLearner { from: NodeId, epoch: Epoch } Step "Zab §IV, Phase 3",
        // Synchronisation.
        /// A quorum has promised epoch {epoch}, and {me} has the latest history in that quorum. The epoch
        /// starts from its last zxid, ({of}, {counter}).
        BeginSync { epoch: Epoch, of: Epoch, counter: u32 } Step "Zab §IV, Phase 2",
        /// {me} sends {count} transactions to {to}, whose history ends at zxid ({of}, {counter}).
        SendDifference { to: NodeId, of: Epoch, counter: u32, count: u32 } Step "ZooKeeper, DIFF",
        /// {me} does not have {to}'s last zxid, ({of}, {counter}), so it tells {to} to truncate its history
        /// back to an earlier zxid with counter {keep}.
        SendTruncate { to: NodeId, of: Epoch, counter: u32, keep: u32 } Notable "ZooKeeper, TRUNC",
        /// {me} sends {to} a snapshot because the transactions after zxid ({of}, {counter}) have been
        /// compacted.
        SendSnapshot { to: NodeId, of: Epoch, counter: u32 } Notable "ZooKeeper, SNAP",
        /// Because the flaw is enabled, {me} admits {to} to epoch {epoch} without synchronising its history.
        SkipSync { to: NodeId, epoch: Epoch } Step "against Zab §IV, Phase 2",
        /// {me} disconnects from {leader} because the synchronisation data does not match its history, which
        /// ends at zxid ({epoch}, {counter}).
        RefuseSync { leader: NodeId, epoch: Epoch, counter: u32 } Notable "Zab §IV, Phase 2",
        /// {me} replaces its history with {leader}'s snapshot, which covers all transactions up to zxid
        /// ({epoch}, {counter}).
        TakeSnapshot { leader: NodeId, epoch: Epoch, counter: u32 } Notable "ZooKeeper, SNAP",
        /// {me} discards {gone} transactions after zxid ({epoch}, {counter}) to match the history of its
        /// leader, {leader}.
        Truncate { leader: NodeId, epoch: Epoch, counter: u32, gone: u32 } Notable "ZooKeeper, TRUNC",
        /// {me} disconnects because {leader} told it to truncate to zxid ({epoch}, {counter}), which is not
        /// in its history. It drops transactions from later epochs if none was delivered.
        CannotTruncate { leader: NodeId, epoch: Epoch, counter: u32 } Notable "ZooKeeper, TRUNC",
        /// {me} discards its history from index {index} onwards at {leader}'s request, although it has
        /// already delivered up to index {commit}.
        LoseDelivered { leader: NodeId, index: Index, commit: Index } Notable "against Zab §VI-B",
        /// {me} copies {count} transactions from {leader}. Both histories now end at zxid ({epoch},
        /// {counter}).
        TakeHistory { leader: NodeId, count: u32, epoch: Epoch, counter: u32 } Step "Zab §IV, Phase 2",
        /// {me} saves the history up to zxid ({of}, {counter}) to disk, enters epoch {epoch} and sends
        /// {leader} an acknowledgement.
        EnterEpoch { leader: NodeId, epoch: Epoch, of: Epoch, counter: u32 } Step "Zab §IV, Phase 2",
        /// Because the flaw is enabled, {me} enters epoch {epoch} and replies to {leader} before its history
        /// up to zxid ({of}, {counter}) is on disk.
        EnterEarly { leader: NodeId, epoch: Epoch, of: Epoch, counter: u32 } Notable "against Zab §IV, Phase 2",
        /// Because the flaw is enabled, {me} joins {leader} in epoch {epoch} with an unsynchronised history
        /// ending at zxid ({of}, {counter}).
        EnterUnsynced { leader: NodeId, epoch: Epoch, of: Epoch, counter: u32 } Step "against Zab §IV, Phase 2",
        /// {me} records that {from} has synchronised and entered epoch {epoch}. It now has {weight} of the
        /// {threshold} votes needed.
        CountHistory { from: NodeId, epoch: Epoch, weight: Weight, threshold: Weight } Step "Zab §IV, Phase 2",
        /// {me} becomes the leader of epoch {epoch} because a quorum has its history ({weight} votes,
        /// {threshold} needed). It delivers that history before making proposals.
        Establish { epoch: Epoch, weight: Weight, threshold: Weight } Notable "Zab §IV, Phase 2",
        /// {me} tells {to} that synchronisation for epoch {epoch} is complete.
        Activate { to: NodeId, epoch: Epoch } Step "Zab §IV, Phase 3",
        /// {me} starts serving clients in epoch {epoch}, led by {leader}. All transactions up to zxid ({of},
        /// {counter}) are committed.
        ServeEpoch { leader: NodeId, epoch: Epoch, of: Epoch, counter: u32 } Step "Zab §IV, Phase 3",
        // Broadcast.
        /// {me} proposes request {seq} from client {client} as transaction ({epoch}, {counter}).
        Propose { client: u32, seq: u32, epoch: Epoch, counter: u32 } Step "Zab §IV, Phase 3",
        /// {me} proposes client {client}'s request {seq}, forwarded by {from}, as transaction {counter} of
        /// this epoch.
        ProposeFor { from: NodeId, client: u32, seq: u32, counter: u32 } Step "Zab §IV, Phase 3",
        /// {me} appends {leader}'s transaction ({epoch}, {counter}) to its history and acknowledges it.
        Accept { leader: NodeId, epoch: Epoch, counter: u32 } Step "Zab §IV, Phase 3",
        /// {me} appends the committed transaction ({epoch}, {counter}) from {leader}. {me} is an observer, so
        /// the leader does not wait for it.
        TakeInformed { leader: NodeId, epoch: Epoch, counter: u32 } Step "ZooKeeper, observers",
        /// Because the flaw is enabled, {me} accepts {leader}'s transaction ({epoch}, {counter}) although an
        /// earlier transaction is missing.
        AcceptHole { leader: NodeId, epoch: Epoch, counter: u32 } Notable "against Zab §III",
        /// {me} already has {leader}'s transaction ({epoch}, {counter}).
        HaveAlready { leader: NodeId, epoch: Epoch, counter: u32 } Step "Zab §IV, Phase 3",
        /// {me} disconnects from {leader} because transaction ({epoch}, {counter}) is out of sequence.
        RefuseHole { leader: NodeId, epoch: Epoch, counter: u32 } Notable "Zab §VI-B",
        /// {me} records that {from} has saved all transactions up to zxid ({epoch}, {counter}) to disk.
        CountAck { from: NodeId, epoch: Epoch, counter: u32 } Step "Zab §IV, Phase 3",
        /// {me} commits the transactions up to zxid ({epoch}, {counter}) because a quorum (at least
        /// {threshold} votes) has them on disk.
        Commit { epoch: Epoch, counter: u32, threshold: Weight } Notable "Zab §IV, Phase 3",
        /// {me} commits the transactions up to zxid ({epoch}, {counter}) because a quorum (at least
        /// {threshold} votes) has them on disk. Later ones are still pending.
        CommitSome { epoch: Epoch, counter: u32, threshold: Weight } Step "Zab §IV, Phase 3",
        /// {me} learns from {leader} that the transactions up to zxid ({epoch}, {counter}) are committed, so
        /// it delivers them.
        LearnCommit { leader: NodeId, epoch: Epoch, counter: u32 } Step "Zab §IV, Phase 3",
        /// {me} pings its followers in epoch {epoch}.
        SendPings { epoch: Epoch } Routine "ZooKeeper, Leader",
        /// {me} replies to a ping from {leader}.
        HearPing { leader: NodeId } Routine "ZooKeeper, Follower",
        /// {me} receives a ping reply from {from}.
        HearPong { from: NodeId } Routine "ZooKeeper, Leader",
        /// {me} remains the leader of epoch {epoch} because it is still in contact with a quorum ({weight}
        /// votes, {threshold} needed).
        KeepLeading { epoch: Epoch, weight: Weight, threshold: Weight } Routine "ZooKeeper, Leader",
        /// {me} steps down in epoch {epoch} because the servers it can reach have only {weight} of the
        /// {threshold} votes needed.
        GiveUp { epoch: Epoch, weight: Weight, threshold: Weight } Notable "Zab §IV, Phase 3",
        /// {me} steps down because a quorum did not confirm it as the leader in time.
        GiveUpEarly {} Notable "Zab §IV, Phase 1",
        /// {me} times out waiting for {leader} in epoch {epoch} and starts looking for a new leader.
        LoseLeader { leader: NodeId, epoch: Epoch } Step "Zab §IV, Phase 3",
        /// {me} takes a snapshot up to zxid ({epoch}, {counter}) and removes {long} transactions from its
        /// log.
        Compact { epoch: Epoch, counter: u32, long: u32 } Step "ZooKeeper, snapshots",
        // Clients.
        /// {me} is not currently serving clients, so client {client} must retry request {seq}.
        NotServing { client: u32, seq: u32 } Step "ZooKeeper, clients",
        /// {me} forwards client {client}'s request {seq} to {leader} and will reply once the transaction is
        /// delivered.
        Forward { leader: NodeId, client: u32, seq: u32 } Step "ZooKeeper, clients",
        /// {me} serves client {client}'s read request {seq} from its local state at zxid ({epoch},
        /// {counter}). The result may be stale.
        ReadLocally { client: u32, seq: u32, epoch: Epoch, counter: u32 } Step "ZooKeeper, clients",
        /// {me} has already delivered request {seq} from client {client}, so it resends the reply.
        AnswerRetry { client: u32, seq: u32 } Step "ZooKeeper, clients",
        /// {me} already has request {seq} from client {client} in its history, so it does not propose it
        /// again.
        AwaitRetry { client: u32, seq: u32 } Step "ZooKeeper, clients",
        /// {me} is not the leader yet, so it drops request {seq} from client {client}.
        NotEstablished { client: u32, seq: u32 } Step "Zab §IV, Phase 3",
        // What does not fit.
        /// {me} buffers message {number} from {from} because an earlier message is missing. The number of
        /// buffered messages is now {waiting}.
        HoldEarly { from: NodeId, number: u32, waiting: u32 } Step "Zab §III, channels",
        /// {me} ignores a duplicate of message {number} from {from}.
        DropDouble { from: NodeId, number: u32 } Step "Zab §III, channels",
        /// {me} closes the connection to {from} because too many messages are queued behind a missing
        /// message.
        LoseConnection { from: NodeId } Notable "Zab §III, channels",
        /// {me} ignores {from}'s message from epoch {epoch} because connection {session} is not open.
        IgnoreConnection { from: NodeId, epoch: Epoch, session: u32 } Step "Zab §III, channels",
        /// {me} ignores {from}'s message because it belongs to a different phase of epoch {epoch}.
        IgnoreStage { from: NodeId, epoch: Epoch } Step "Zab §IV",
        /// {me} ignores a message from {from}, which is neither its leader nor its follower.
        IgnoreStray { from: NodeId } Step "Zab §IV",
        /// {me} ignores a timer that does not apply to its current role.
        IgnoreTimer {} Routine "Zab §IV",
        /// {me} is no longer a voter, so it looks for a leader to join as an observer.
        LoseVote {} Notable "ZooKeeper, observers",
        /// {me} is now a voter, so it looks for a leader to follow.
        GainVote {} Notable "ZooKeeper, observers",
        /// Candidate {leader} is no longer a voter, so {me} withdraws its vote and starts a new round.
        VoteInVain { leader: NodeId } Step "ZooKeeper, observers",
    }
}
