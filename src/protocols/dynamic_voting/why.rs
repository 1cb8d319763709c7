//! The rules that explain a node's actions, each with a citation of its source.

use crate::model::declare::reasons;
use crate::model::{Ballot, Index, NodeId, Weight};

reasons! {
    /// Why a node acts.
    pub enum Why {
        /// {me} starts and has not joined a component yet. Its quorum is based on its last primary component,
        /// which had {count} members.
        Start { count: u32 } Routine "Jajodia and Mutchler 1990",
        /// Because the flaw is enabled, {me} has forgotten its last primary component and bases its quorum on
        /// the whole cluster again.
        StartBlank {} Notable "Jajodia and Mutchler 1990",
        /// {me} broadcasts a heartbeat that lists the nodes it has heard from and the leader it supports.
        Heartbeat {} Routine "Yeger Lotem et al. 1997 (membership)",
        /// {me} receives a heartbeat from {from}.
        Hear { from: NodeId } Routine "Yeger Lotem et al. 1997 (membership)",
        /// {me} times out waiting for {node} and considers it down.
        Suspect { node: NodeId } Step "Yeger Lotem et al. 1997 (membership)",
        /// {me} stops supporting {from} as the leader and leaves the component.
        Withdraw { from: NodeId } Step "Yeger Lotem et al. 1997 (membership)",
        /// {me} proposes a new component with {count} members in epoch {epoch} and asks each member for its
        /// state.
        Propose { count: u32, epoch: Ballot } Step "Yeger Lotem et al. 1997 (membership)",
        /// {me} tells {to} about its last primary component ({count} members) and any unfinished attempts to
        /// form a new one ({attempts} in total).
        Report { to: NodeId, count: u32, attempts: u32 } Step "Yeger Lotem et al. 1997",
        /// {me} receives {from}'s reply. Every member must reply, so it waits for {missing} more.
        CountAnswer { from: NodeId, missing: u32 } Step "Yeger Lotem et al. 1997",
        /// {me} counts {votes} of the {total} votes in the last primary component. That is enough, so it
        /// attempts to form a new one.
        Attempt { votes: Weight, total: Weight } Step "Jajodia and Mutchler 1990",
        /// {me} counts only {votes} of the {total} votes in the last primary component, so its component
        /// cannot serve clients.
        NoMajority { votes: Weight, total: Weight } Notable "Jajodia and Mutchler 1990",
        /// {me} cannot serve clients. An earlier attempt may have formed a primary component, and only
        /// {votes} of its {total} votes can be reached.
        InDoubt { votes: Weight, total: Weight } Notable "Yeger Lotem et al. 1997 (ambiguous sessions)",
        /// {me} has a quorum but cannot serve clients, because no member has the data from the last primary
        /// component.
        NoData {} Notable "Jajodia and Mutchler 1990",
        /// {me} learns that its component is not primary.
        StayOut {} Step "Jajodia and Mutchler 1990",
        /// {me} records on disk the attempt to form a component with {count} members. Future quorums must
        /// take this attempt into account.
        RecordAttempt { count: u32 } Step "Yeger Lotem et al. 1997 (attempt step)",
        /// All members have recorded the attempt, so {me} announces a new primary component with {count}
        /// members.
        Form { count: u32 } Notable "Yeger Lotem et al. 1997 (form step)",
        /// {me} joins the new primary component, which has {count} members. The next quorum will be based on
        /// this component's {total} votes.
        Install { count: u32, total: Weight } Step "Yeger Lotem et al. 1997 (form step)",
        /// {me} has already completed this step, so it resends its confirmation to {to}.
        ConfirmAgain { to: NodeId } Routine "Yeger Lotem et al. 1997",
        /// {me} appends the request to its log at index {index} and sends it to all members that store data.
        Order { index: Index } Step "Jajodia and Mutchler 1990",
        /// {me} already has this request in its log and is still waiting for the members to store it.
        WaitsAlready {} Routine "Jajodia and Mutchler 1990",
        /// {me} stores the log up to index {upto}.
        Append { upto: Index } Step "Jajodia and Mutchler 1990",
        /// {me} learns that {from} has stored the log up to index {upto}.
        CountStored { from: NodeId, upto: Index } Routine "Jajodia and Mutchler 1990",
        /// {me} commits the log up to index {upto} because every data-bearing member has stored it.
        Commit { upto: Index } Step "Jajodia and Mutchler 1990",
        /// {me} learns that the log is committed up to index {commit}.
        LearnCommit { commit: Index } Routine "Jajodia and Mutchler 1990",
        /// {me} redirects the client to the leader, {to}.
        Redirect { to: NodeId } Step "Jajodia and Mutchler 1990",
        /// {me} cannot serve the client because it is not in a primary component.
        NotPrimary {} Step "Jajodia and Mutchler 1990",
        /// {me} shuts down cleanly. It records on disk that it has given up its votes and notifies the other
        /// nodes.
        Leave {} Notable "Galera Cluster, Weighted Quorum",
        /// {me} records that {node} has shut down cleanly. That node's votes no longer count towards the
        /// total.
        NoteLeft { node: NodeId } Step "Galera Cluster, Weighted Quorum",
        /// {me} ignores {from}'s proposal because it does not support that node as the leader.
        IgnoredRival { from: NodeId } Routine "Yeger Lotem et al. 1997 (membership)",
        /// {me} ignores {from}'s message from epoch {epoch}, which does not apply to its current state.
        IgnoredLate { from: NodeId, epoch: Ballot } Routine "Yeger Lotem et al. 1997",
    }
}
