//! Why a node acts: every rule, and where the paper has it.

use crate::model::declare::reasons;
use crate::model::{Index, NodeId, Weight};

reasons! {
    /// Why a replica acts.
    pub enum Why {
        /// {me} starts in view {view}, and has executed up to number {executed}.
        Start { view: u32, executed: Index } Routine "PBFT §4",
        /// {me} is the primary, and takes the request.
        TakeRequest {} Routine "PBFT §4.1",
        /// {me} passes the request on to all replicas, and waits for it to be executed.
        PassRequest {} Step "PBFT §4.1",
        /// {me} keeps the request that {from} has passed on.
        HearRequest { from: NodeId } Routine "PBFT §4.1",
        /// {me} has executed this request, and answers the client again.
        AnswerAgain {} Routine "PBFT §4.1",
        /// {me}, the primary of view {view}, gives a request the number {n}.
        PrePrepare { n: Index, view: u32 } Notable "PBFT §4.2",
        /// {me} gets the pre-prepare of {from} for number {n} in view {view}.
        HearPrePrepare { from: NodeId, n: Index, view: u32 } Routine "PBFT §4.2",
        /// {me} has accepted another request for number {n} in this view, and refuses the second one of {from}.
        RefuseSecond { from: NodeId, n: Index } Notable "PBFT §4.2",
        /// {me} accepts the request for number {n} in view {view}, and tells all.
        Prepare { n: Index, view: u32 } Step "PBFT §4.2",
        /// {me} counts the prepare of {from} for number {n}.
        CountPrepare { from: NodeId, n: Index } Routine "PBFT §4.2",
        /// {me} is prepared: {weight} of {total} votes have accepted the same request for number {n}.
        Prepared { n: Index, weight: Weight, total: Weight } Step "PBFT §4.2",
        /// {me} counts the commit of {from} for number {n}.
        CountCommit { from: NodeId, n: Index } Routine "PBFT §4.2",
        /// {me} executes number {n}: {weight} of {total} votes are prepared for it.
        Execute { n: Index, weight: Weight, total: Weight } Step "PBFT §4.2",
        /// {me}, the primary, has executed number {n}.
        Succeed { n: Index } Notable "PBFT §4.2",
        /// {me} executes number {n} as soon as it is prepared, without knowing that others are.
        ExecuteEarly { n: Index } Step "PBFT §4.2",
        /// {me} signs a checkpoint of its state after number {n}.
        Checkpoint { n: Index } Step "PBFT §4.3",
        /// {me} gets the checkpoint of {from} at number {n}.
        CountCheckpoint { from: NodeId, n: Index } Routine "PBFT §4.3",
        /// {me} learns that a quorum has signed the checkpoint at number {n}, and drops the votes up to there.
        Stable { n: Index } Step "PBFT §4.3",
        /// {me} gives up on {primary} as the primary, and leaves view {view}.
        Suspect { view: u32, primary: NodeId } Notable "PBFT §4.4",
        /// {me} has waited in vain for {primary} to begin view {view}, and asks for the next.
        GiveUpView { view: u32, primary: NodeId } Notable "PBFT §4.5.2",
        /// {me} hears that {from} wants view {view}.
        CountViewChange { from: NodeId, view: u32 } Step "PBFT §4.4",
        /// {me} joins the change to view {view}: {weight} votes have left, and the rest are no quorum.
        JoinViewChange { view: u32, weight: Weight } Step "PBFT §4.5.2",
        /// {me} has the view changes of a quorum, and begins view {view}. What they have prepared keeps its place
        /// (numbers: {carried}).
        NewView { view: u32, carried: u32 } Notable "PBFT §4.4",
        /// {me} begins view {view}, and ignores what was prepared before.
        NewViewBlank { view: u32 } Notable "PBFT §4.4",
        /// {me} enters view {view}, whose primary is {primary}.
        EnterView { view: u32, primary: NodeId } Step "PBFT §4.4",
        /// {me} tells all that it has executed up to number {executed}, and passes on the votes that it holds.
        Status { executed: Index } Routine "Castro 2001 §5.2",
        /// {me} hears where {from} is.
        HearStatus { from: NodeId } Routine "Castro 2001 §5.2",
        /// {me} gets signed votes that it lacked from {from} (new: {count}).
        LearnVotes { from: NodeId, count: u32 } Step "Castro 2001 §5.2",
        /// {me} passes the start of view {view} on to {to}.
        PassNewView { to: NodeId, view: u32 } Step "Castro 2001 §5.2",
        /// {me} sends {to} the requests from number {first} on, with the commits that prove them.
        SendTransfer { to: NodeId, first: Index } Step "PBFT §4.3",
        /// {me} catches up: it executes the requests up to number {last} that {from} has sent.
        CatchUp { from: NodeId, last: Index } Step "PBFT §4.3",
        /// {me} learns nothing new from {from}.
        NothingNew { from: NodeId } Routine "PBFT §4.4",
        /// {me} has this vote of {from} already. A replica counts once.
        IgnoredDouble { from: NodeId } Routine "PBFT §4.2",
        /// {me} ignores the vote of {from}: number {n} is outside its water marks.
        IgnoredOutside { from: NodeId, n: Index } Routine "PBFT §4.3",
    }
}
