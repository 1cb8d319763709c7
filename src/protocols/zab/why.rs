//! Why a node acts: every rule, and where the papers have it.

use super::Epoch;
use crate::model::declare::reasons;
use crate::model::{Index, NodeId, Weight};

reasons! {
    /// The rules of Zab.
    pub enum Why {
        // Election.
        /// {me} starts in epoch {epoch}; its history ends at ({of}, {counter}).
        Start { epoch: Epoch, of: Epoch, counter: u32 } Step "Zab §IV",
        /// {me} looks for a leader in round {round}: first it votes for itself, from epoch {epoch}.
        Look { round: u32, epoch: Epoch, counter: u32 } Step "ZooKeeper, FastLeaderElection",
        /// {me} looks for a leader to learn from: it has no vote, and asks whom the others follow.
        LookOn {} Step "ZooKeeper, observers",
        /// {me} asks again whom the others follow.
        AskOn {} Routine "ZooKeeper, observers",
        /// {me} leaves {leader}, which has given up and looks for a leader itself.
        LeaderLooks { leader: NodeId } Step "ZooKeeper, Follower",
        /// {me} repeats its vote for {leader} in round {round}.
        RepeatVote { leader: NodeId, round: u32 } Routine "ZooKeeper, FastLeaderElection",
        /// {me} hears from {from} that it is round {round} already, drops older votes, and votes for
        /// {leader}.
        EnterRound { from: NodeId, round: u32, leader: NodeId } Step "ZooKeeper, FastLeaderElection",
        /// {me} changes its vote to {leader}, as {from} proposes: {leader} was last in epoch {epoch}, later
        /// than {mine}.
        ChangeVoteEpoch { from: NodeId, leader: NodeId, epoch: Epoch, mine: Epoch }
            Step "ZooKeeper, FastLeaderElection",
        /// {me} changes its vote to {leader}, as {from} proposes: the history of {leader} is longer, up to
        /// ({epoch}, {counter}).
        ChangeVoteLonger { from: NodeId, leader: NodeId, epoch: Epoch, counter: u32 }
            Step "ZooKeeper, FastLeaderElection",
        /// {me} changes its vote from {before} to {leader}, as {from} proposes: both histories are the
        /// same, so the greater id wins.
        ChangeVoteId { from: NodeId, leader: NodeId, before: NodeId } Step "ZooKeeper, FastLeaderElection",
        /// {me} notes that {from} votes for {leader} in round {round}.
        CountVote { from: NodeId, leader: NodeId, round: u32 } Step "ZooKeeper, FastLeaderElection",
        /// {me} tells {to}, which is still in round {round}, that it is round {mine}.
        TellRound { to: NodeId, round: u32, mine: u32 } Step "ZooKeeper, FastLeaderElection",
        /// {me} tells {to}, which looks for a leader, that it has settled on {leader} in round {round}.
        TellVote { to: NodeId, leader: NodeId, round: u32 } Step "ZooKeeper, FastLeaderElection",
        /// {me} does not count {from}'s notification: a server without votes takes no part in the election,
        /// and joins later.
        AwaitOutcome { from: NodeId } Step "ZooKeeper, observers",
        /// {me} knows of {weight} votes for {leader} (needed: {threshold}), and waits a little for a better
        /// candidate.
        AwaitBetter { leader: NodeId, weight: Weight, threshold: Weight } Step "ZooKeeper, FastLeaderElection",
        /// {me} is elected in round {round} with {weight} votes (needed: {threshold}): it becomes a
        /// prospective leader.
        Elected { round: u32, weight: Weight, threshold: Weight } Step "ZooKeeper, FastLeaderElection",
        /// {me} settles on {leader} in round {round}: {weight} votes (needed: {threshold}).
        Elect { leader: NodeId, round: u32, weight: Weight, threshold: Weight }
            Step "ZooKeeper, FastLeaderElection",
        /// {me} joins {leader}, which is about to lead: {weight} votes follow it (needed: {threshold}).
        JoinLeader { leader: NodeId, weight: Weight, threshold: Weight } Step "ZooKeeper, FastLeaderElection",
        /// {me} joins {leader}, whose epoch has begun.
        JoinEstablished { leader: NodeId } Step "ZooKeeper, FastLeaderElection",
        /// {me} hears that {from} has settled on {leader}. It joins when {leader} says that its epoch has
        /// begun, or that it is about to, with {threshold} votes behind it (so far {weight}).
        HearSettled { from: NodeId, leader: NodeId, weight: Weight, threshold: Weight }
            Step "ZooKeeper, FastLeaderElection",
        /// {me} needs no vote from {from}: it has settled on {leader}.
        HaveLeader { from: NodeId, leader: NodeId } Routine "ZooKeeper, FastLeaderElection",
        // Discovery.
        /// {me} asks {leader} for a connection again.
        ConnectAgain { leader: NodeId } Routine "Zab §IV, Phase 1",
        /// {me} does not lead, or not yet: {from} has to ask again.
        RefuseConnection { from: NodeId } Step "Zab §IV, Phase 1",
        /// {me} learns that {from} has promised epoch {accepted}: it has heard from {weight} of the
        /// {threshold} votes needed.
        CountInfo { from: NodeId, accepted: Epoch, weight: Weight, threshold: Weight } Step "Zab §IV, Phase 1",
        /// {me} proposes epoch {epoch}: a quorum has promised none above {highest}.
        ChooseEpoch { epoch: Epoch, highest: Epoch } Step "Zab §IV, Phase 1",
        /// {me} proposes epoch {epoch}, the one after its own, without asking what others have promised
        /// (the flaw).
        ChooseStale { epoch: Epoch } Notable "against Zab §IV, Phase 1",
        /// {me} opens a connection to {from} and asks it to promise epoch {epoch}.
        Connect { from: NodeId, epoch: Epoch } Step "Zab §IV, Phase 1",
        /// {me} has asked {from} for epoch {epoch} already, and asks again on the same connection.
        AskAgain { from: NodeId, epoch: Epoch } Step "Zab §IV, Phase 1",
        /// {me} gives up epoch {epoch}: {from} has promised {accepted} and could not follow. All can join a
        /// later epoch.
        Outranked { from: NodeId, accepted: Epoch, epoch: Epoch } Notable "Zab §IV, Phase 1",
        /// {me} promises epoch {epoch} to {leader} (before: {before}): from now on it ignores older
        /// leaders.
        Promise { leader: NodeId, epoch: Epoch, before: Epoch } Step "Zab §IV, Phase 1",
        /// {me} had promised epoch {epoch} before: it tells {leader} where it stands, but this is no second
        /// promise.
        HavePromised { leader: NodeId, epoch: Epoch } Step "ZooKeeper, Learner",
        /// {me} leaves {leader}: it proposes epoch {epoch}, and {me} has promised {accepted}.
        RefuseOldEpoch { leader: NodeId, epoch: Epoch, accepted: Epoch } Notable "Zab §IV, Phase 1",
        /// {me} has {from}'s promise of epoch {epoch}: {weight} of the {threshold} votes needed.
        CountPromise { from: NodeId, epoch: Epoch, weight: Weight, threshold: Weight } Step "Zab §IV, Phase 1",
        /// {me} does not count {from}: its promise of epoch {epoch} was given before, perhaps to another.
        NotAPromise { from: NodeId, epoch: Epoch } Notable "ZooKeeper, Leader",
        /// {me} closes {from}'s connection: {from} was in epoch {current} with a history up to ({epoch},
        /// {counter}), which is ahead of its own.
        Ahead { from: NodeId, current: Epoch, epoch: Epoch, counter: u32 } Notable "ZooKeeper, Leader",
        /// {me} takes {from} into epoch {epoch}, which has begun already.
        LateLearner { from: NodeId, epoch: Epoch } Step "Zab §IV, Phase 3",
        // Synchronisation.
        /// {me} has a quorum's promise of epoch {epoch}, and nobody in it is ahead: the epoch begins with
        /// its history, up to ({of}, {counter}).
        BeginSync { epoch: Epoch, of: Epoch, counter: u32 } Step "Zab §IV, Phase 2",
        /// {me} sends {to}, whose history ends with ({of}, {counter}), the {count} transactions after it.
        SendDifference { to: NodeId, of: Epoch, counter: u32, count: u32 } Step "ZooKeeper, DIFF",
        /// {me} tells {to} to cut its history back to counter {keep}: its end, ({of}, {counter}), is not in
        /// the history of {me}.
        SendTruncate { to: NodeId, of: Epoch, counter: u32, keep: u32 } Notable "ZooKeeper, TRUNC",
        /// {me} sends {to} a snapshot: what follows ({of}, {counter}) is compacted away.
        SendSnapshot { to: NodeId, of: Epoch, counter: u32 } Notable "ZooKeeper, SNAP",
        /// {me} lets {to} into epoch {epoch} with whatever history it has (the flaw).
        SkipSync { to: NodeId, epoch: Epoch } Step "against Zab §IV, Phase 2",
        /// {me} leaves {leader}: what it was sent does not fit a history that ends at ({epoch}, {counter}).
        RefuseSync { leader: NodeId, epoch: Epoch, counter: u32 } Notable "Zab §IV, Phase 2",
        /// {me} takes {leader}'s snapshot in place of its history: all up to ({epoch}, {counter}).
        TakeSnapshot { leader: NodeId, epoch: Epoch, counter: u32 } Notable "ZooKeeper, SNAP",
        /// {me} drops the {gone} transactions after ({epoch}, {counter}), which its leader {leader} does not
        /// have.
        Truncate { leader: NodeId, epoch: Epoch, counter: u32, gone: u32 } Notable "ZooKeeper, TRUNC",
        /// {me} leaves {leader}: it was told to keep its history up to ({epoch}, {counter}), which it does
        /// not have. It drops any transactions of later epochs, unless it has delivered one.
        CannotTruncate { leader: NodeId, epoch: Epoch, counter: u32 } Notable "ZooKeeper, TRUNC",
        /// {me} drops its history from index {index} on, as {leader} wants it, although it had delivered up
        /// to {commit}.
        LoseDelivered { leader: NodeId, index: Index, commit: Index } Notable "against Zab §VI-B",
        /// {me} takes over {count} transactions of {leader}: both histories end at ({epoch}, {counter})
        /// now.
        TakeHistory { leader: NodeId, count: u32, epoch: Epoch, counter: u32 } Step "Zab §IV, Phase 2",
        /// {me} enters epoch {epoch} with the history up to ({of}, {counter}) on disk, and acknowledges
        /// {leader}.
        EnterEpoch { leader: NodeId, epoch: Epoch, of: Epoch, counter: u32 } Step "Zab §IV, Phase 2",
        /// {me} acknowledges {leader} and enters epoch {epoch} although its history up to ({of}, {counter})
        /// is not on disk yet (the flaw).
        EnterEarly { leader: NodeId, epoch: Epoch, of: Epoch, counter: u32 } Notable "against Zab §IV, Phase 2",
        /// {me} enters {leader}'s epoch {epoch} with its own history, up to ({of}, {counter}) (the flaw).
        EnterUnsynced { leader: NodeId, epoch: Epoch, of: Epoch, counter: u32 } Step "against Zab §IV, Phase 2",
        /// {me} knows that {from} has entered epoch {epoch} with its history: {weight} of the {threshold}
        /// votes needed.
        CountHistory { from: NodeId, epoch: Epoch, weight: Weight, threshold: Weight } Step "Zab §IV, Phase 2",
        /// {me} leads epoch {epoch}: servers with {weight} votes have its history (needed: {threshold}). It
        /// delivers all of that before it proposes anything.
        Establish { epoch: Epoch, weight: Weight, threshold: Weight } Notable "Zab §IV, Phase 2",
        /// {me} tells {to} that it is up to date in epoch {epoch}.
        Activate { to: NodeId, epoch: Epoch } Step "Zab §IV, Phase 3",
        /// {me} serves under {leader} in epoch {epoch}: all up to ({of}, {counter}) is committed.
        ServeEpoch { leader: NodeId, epoch: Epoch, of: Epoch, counter: u32 } Step "Zab §IV, Phase 3",
        // Broadcast.
        /// {me} proposes request {seq} of client {client} as ({epoch}, {counter}).
        Propose { client: u32, seq: u32, epoch: Epoch, counter: u32 } Step "Zab §IV, Phase 3",
        /// {me} proposes request {seq} of client {client}, which {from} passes on, with counter {counter}.
        ProposeFor { from: NodeId, client: u32, seq: u32, counter: u32 } Step "Zab §IV, Phase 3",
        /// {me} takes {leader}'s transaction ({epoch}, {counter}), the next in its history, and
        /// acknowledges it.
        Accept { leader: NodeId, epoch: Epoch, counter: u32 } Step "Zab §IV, Phase 3",
        /// {me} learns from {leader} that ({epoch}, {counter}) is committed, and adds it to its history.
        /// Nobody waits for {me}: it has no vote.
        TakeInformed { leader: NodeId, epoch: Epoch, counter: u32 } Step "ZooKeeper, observers",
        /// {me} takes {leader}'s transaction ({epoch}, {counter}) although one before it is missing (the
        /// flaw).
        AcceptHole { leader: NodeId, epoch: Epoch, counter: u32 } Notable "against Zab §III",
        /// {me} has {leader}'s transaction ({epoch}, {counter}) already.
        HaveAlready { leader: NodeId, epoch: Epoch, counter: u32 } Step "Zab §IV, Phase 3",
        /// {me} leaves {leader}: ({epoch}, {counter}) is not the next transaction of its history.
        RefuseHole { leader: NodeId, epoch: Epoch, counter: u32 } Notable "Zab §VI-B",
        /// {me} knows that {from} has all up to ({epoch}, {counter}) on disk.
        CountAck { from: NodeId, epoch: Epoch, counter: u32 } Step "Zab §IV, Phase 3",
        /// {me} commits up to ({epoch}, {counter}): servers with at least {threshold} votes have it on
        /// disk.
        Commit { epoch: Epoch, counter: u32, threshold: Weight } Notable "Zab §IV, Phase 3",
        /// {me} commits up to ({epoch}, {counter}): servers with at least {threshold} votes have it on
        /// disk. Later ones are on their way.
        CommitSome { epoch: Epoch, counter: u32, threshold: Weight } Step "Zab §IV, Phase 3",
        /// {me} learns from {leader} that all up to ({epoch}, {counter}) is committed, and delivers it.
        LearnCommit { leader: NodeId, epoch: Epoch, counter: u32 } Step "Zab §IV, Phase 3",
        /// {me} shows its followers that it is there, in epoch {epoch}.
        SendPings { epoch: Epoch } Routine "ZooKeeper, Leader",
        /// {me} hears {leader} and answers.
        HearPing { leader: NodeId } Routine "ZooKeeper, Follower",
        /// {me} hears {from}.
        HearPong { from: NodeId } Routine "ZooKeeper, Leader",
        /// {me} goes on leading epoch {epoch}: it hears {weight} votes, and {threshold} are needed.
        KeepLeading { epoch: Epoch, weight: Weight, threshold: Weight } Routine "ZooKeeper, Leader",
        /// {me} gives up epoch {epoch}: it hears only {weight} of the {threshold} votes needed.
        GiveUp { epoch: Epoch, weight: Weight, threshold: Weight } Notable "Zab §IV, Phase 3",
        /// {me} gives up: no quorum has made it the leader in time.
        GiveUpEarly {} Notable "Zab §IV, Phase 1",
        /// {me} has not heard from {leader} (epoch {epoch}) for too long: it looks for a leader.
        LoseLeader { leader: NodeId, epoch: Epoch } Step "Zab §IV, Phase 3",
        /// {me} keeps a snapshot in place of {long} transactions that it has delivered, up to ({epoch},
        /// {counter}).
        Compact { epoch: Epoch, counter: u32, long: u32 } Step "ZooKeeper, snapshots",
        // Clients.
        /// {me} does not serve at present: client {client} has to ask again for request {seq}.
        NotServing { client: u32, seq: u32 } Step "ZooKeeper, clients",
        /// {me} passes request {seq} of client {client} on to {leader}, and will answer when it delivers
        /// it.
        Forward { leader: NodeId, client: u32, seq: u32 } Step "ZooKeeper, clients",
        /// {me} answers read {seq} of client {client} from what it has delivered, up to ({epoch},
        /// {counter}): it may be behind.
        ReadLocally { client: u32, seq: u32, epoch: Epoch, counter: u32 } Step "ZooKeeper, clients",
        /// {me} has delivered request {seq} of client {client} before: it answers again.
        AnswerRetry { client: u32, seq: u32 } Step "ZooKeeper, clients",
        /// {me} has request {seq} of client {client} in its history already, and does not propose it twice.
        AwaitRetry { client: u32, seq: u32 } Step "ZooKeeper, clients",
        /// {me} does not lead yet, and drops request {seq} of client {client}.
        NotEstablished { client: u32, seq: u32 } Step "Zab §IV, Phase 3",
        // What does not fit.
        /// {me} holds message {number} of {from}'s connection back: one before it is missing ({waiting}
        /// waiting).
        HoldEarly { from: NodeId, number: u32, waiting: u32 } Step "Zab §III, channels",
        /// {me} has taken message {number} of {from}'s connection already.
        DropDouble { from: NodeId, number: u32 } Step "Zab §III, channels",
        /// {me} closes the connection with {from}: too many messages wait for one that is missing.
        LoseConnection { from: NodeId } Notable "Zab §III, channels",
        /// {me} ignores a message of {from}'s from epoch {epoch}: its connection {session} is not, or no
        /// longer, open.
        IgnoreConnection { from: NodeId, epoch: Epoch, session: u32 } Step "Zab §III, channels",
        /// {me} ignores {from}: epoch {epoch} is not at that stage here.
        IgnoreStage { from: NodeId, epoch: Epoch } Step "Zab §IV",
        /// {me} ignores {from}: it is neither its leader nor its follower.
        IgnoreStray { from: NodeId } Step "Zab §IV",
        /// {me} ignores a timer that its role does not use.
        IgnoreTimer {} Routine "Zab §IV",
        /// {me} has no vote any more: it looks for a leader to learn from.
        LoseVote {} Notable "ZooKeeper, observers",
        /// {me} has a vote from now on: it looks for a leader to follow.
        GainVote {} Notable "ZooKeeper, observers",
        /// {me} votes for {leader}, which has no vote any more: it starts a new round.
        VoteInVain { leader: NodeId } Step "ZooKeeper, observers",
    }
}
