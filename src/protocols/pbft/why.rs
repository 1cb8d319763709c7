//! The rules that explain a node's actions, each with a citation of its source.

use crate::model::declare::reasons;
use crate::model::{Index, NodeId, Weight};

reasons! {
    /// Why a replica acts.
    pub enum Why {
        /// {me} starts in view {view}. It has executed requests up to sequence number {executed}.
        Start { view: u32, executed: Index } Routine "PBFT §4",
        /// {me} is the primary, so it accepts the request.
        TakeRequest {} Routine "PBFT §4.1",
        /// {me} forwards the request to all replicas and waits for it to be executed.
        PassRequest {} Step "PBFT §4.1",
        /// {me} stores the request forwarded by {from}.
        HearRequest { from: NodeId } Routine "PBFT §4.1",
        /// {me} has already executed this request, so it resends the reply.
        AnswerAgain {} Routine "PBFT §4.1",
        /// {me}, the primary of view {view}, assigns sequence number {n} to a request.
        PrePrepare { n: Index, view: u32 } Notable "PBFT §4.2",
        /// {me} receives {from}'s pre-prepare message for sequence number {n} in view {view}.
        HearPrePrepare { from: NodeId, n: Index, view: u32 } Routine "PBFT §4.2",
        /// {me} rejects {from}'s proposal because it has already accepted a different request for sequence
        /// number {n} in this view.
        RefuseSecond { from: NodeId, n: Index } Notable "PBFT §4.2",
        /// {me} accepts the request for sequence number {n} in view {view} and broadcasts a prepare message.
        Prepare { n: Index, view: u32 } Step "PBFT §4.2",
        /// {me} counts {from}'s prepare message for sequence number {n}.
        CountPrepare { from: NodeId, n: Index } Routine "PBFT §4.2",
        /// {me} marks sequence number {n} as prepared because a quorum ({weight} of {total} votes) has
        /// accepted the same request.
        Prepared { n: Index, weight: Weight, total: Weight } Step "PBFT §4.2",
        /// {me} counts {from}'s commit message for sequence number {n}.
        CountCommit { from: NodeId, n: Index } Routine "PBFT §4.2",
        /// {me} executes the request at sequence number {n} because a quorum ({weight} of {total} votes) has
        /// prepared it.
        Execute { n: Index, weight: Weight, total: Weight } Step "PBFT §4.2",
        /// The primary {me} has executed the request at sequence number {n}.
        Succeed { n: Index } Notable "PBFT §4.2",
        /// Because the flaw is enabled, {me} executes the prepared request at sequence number {n} without
        /// waiting for other replicas to prepare it.
        ExecuteEarly { n: Index } Step "PBFT §4.2",
        /// {me} signs a checkpoint of its state at sequence number {n}.
        Checkpoint { n: Index } Step "PBFT §4.3",
        /// {me} receives {from}'s checkpoint for sequence number {n}.
        CountCheckpoint { from: NodeId, n: Index } Routine "PBFT §4.3",
        /// {me} learns that a quorum has signed the checkpoint at sequence number {n}, so it discards the
        /// votes up to that point.
        Stable { n: Index } Step "PBFT §4.3",
        /// The primary, {primary}, has not made progress in time, so {me} leaves view {view}.
        Suspect { view: u32, primary: NodeId } Notable "PBFT §4.4",
        /// {me} times out waiting for {primary} to start view {view} and requests the next view.
        GiveUpView { view: u32, primary: NodeId } Notable "PBFT §4.5.2",
        /// {me} receives {from}'s request to change to view {view}.
        CountViewChange { from: NodeId, view: u32 } Step "PBFT §4.4",
        /// {me} joins the view change to view {view}. Replicas with {weight} votes have already left the
        /// current view, so it can no longer reach a quorum.
        JoinViewChange { view: u32, weight: Weight } Step "PBFT §4.5.2",
        /// {me} starts view {view} because a quorum asked for it. It carries over {carried} requests from
        /// earlier views, keeping the same sequence numbers.
        NewView { view: u32, carried: u32 } Notable "PBFT §4.4",
        /// Because the flaw is enabled, {me} starts view {view} and ignores the requests prepared in earlier
        /// views.
        NewViewBlank { view: u32 } Notable "PBFT §4.4",
        /// {me} enters view {view} with {primary} as the primary.
        EnterView { view: u32, primary: NodeId } Step "PBFT §4.4",
        /// {me} announces that it has executed requests up to sequence number {executed} and forwards the
        /// votes it has collected.
        Status { executed: Index } Routine "Castro 2001 §5.2",
        /// {me} receives a status message from {from}.
        HearStatus { from: NodeId } Routine "Castro 2001 §5.2",
        /// {me} receives {count} votes that it was missing, forwarded by {from}.
        LearnVotes { from: NodeId, count: u32 } Step "Castro 2001 §5.2",
        /// {me} forwards the new-view message for view {view} to {to}.
        PassNewView { to: NodeId, view: u32 } Step "Castro 2001 §5.2",
        /// {me} sends {to} the requests from sequence number {first} onwards, with their commit messages as
        /// proof.
        SendTransfer { to: NodeId, first: Index } Step "PBFT §4.3",
        /// {me} catches up by executing the requests sent by {from}, up to sequence number {last}.
        CatchUp { from: NodeId, last: Index } Step "PBFT §4.3",
        /// {me} learns nothing new from {from}.
        NothingNew { from: NodeId } Routine "PBFT §4.4",
        /// {me} ignores a duplicate vote from {from}. Each replica is counted only once.
        IgnoredDouble { from: NodeId } Routine "PBFT §4.2",
        /// {me} ignores {from}'s vote because sequence number {n} is not between its low and high watermarks.
        IgnoredOutside { from: NodeId, n: Index } Routine "PBFT §4.3",
    }
}
