//! The rules that explain a node's actions, each with a citation of its source.

use crate::model::declare::reasons;
use crate::model::{Ballot, NodeId, Value};

reasons! {
    /// Why a node acts.
    pub enum Why {
        /// A client asks {me} to propose “{value}”.
        WantToPropose { value: Value } Step "Paxos Made Simple §2.2",
        /// A client asks {me} which value was chosen. {me} does not know, so it starts a ballot to find out.
        ReadByProposing {} Step "Paxos Made Simple §2.3",
        /// {me} already has a proposal in progress, so the new request (value: {value}) waits for its
        /// outcome.
        WaitForOutcome { value: Option<Value> } Step "Paxos Made Simple §2.3",
        /// {me} cannot tell from the acceptors' replies whether a value has been chosen, so it starts a new
        /// ballot to find out.
        ProposeToLearn {} Step "Paxos Made Simple §2.3",
        /// {me} is not a proposer, so it redirects the client to {to}.
        Redirect { to: Option<NodeId> } Step "Paxos Made Simple §2.4",
        /// {me} receives a request (value: {value}) after a value has been chosen, so it replies with the
        /// chosen value.
        AnswerDecided { value: Option<Value> } Step "Paxos Made Simple §2.1",
        /// {me} starts ballot {ballot}, which is higher than any ballot it has seen, and asks the acceptors
        /// for promises.
        StartBallot { ballot: Ballot } Step "Paxos Made Simple §2.2, phase 1(a)",
        /// {me} receives {from}'s promise for ballot {ballot}. This does not affect which value it will
        /// propose.
        CountPromise { from: NodeId, ballot: Ballot } Step "Paxos Made Simple §2.2, phase 2(a)",
        /// {me} receives {from}'s promise for ballot {ballot}, which reports that {from} accepted “{value}”
        /// in ballot {earlier}.
        CountReport { from: NodeId, ballot: Ballot, earlier: Ballot, value: Option<Value> }
            Step "Paxos Made Simple §2.2, phase 2(a)",
        /// {me} proposes its own value, “{value}”, in ballot {ballot}. A quorum has promised without
        /// reporting an accepted value, so no lower ballot can succeed.
        ProposeOwn { ballot: Ballot, value: Option<Value> } Step "Paxos Made Simple §2.2, P2c (a)",
        /// Because the flaw is enabled, {me} proposes its own value, “{value}”, in ballot {ballot} and
        /// ignores the values reported in the promises.
        ProposeBlindly { ballot: Ballot, value: Option<Value> } Notable "against Paxos Made Simple §2.2, P2c",
        /// {me} must propose “{value}” in ballot {ballot} because it may already be chosen. It was accepted
        /// in ballot {earlier}, the highest one reported in the promises.
        AdoptEarlier { ballot: Ballot, earlier: Ballot, value: Option<Value> }
            Notable "Paxos Made Simple §2.2, P2c (b)",
        /// {me} has no value to propose in ballot {ballot}. A quorum has promised without reporting an
        /// accepted value, so nothing has been chosen yet.
        NothingToPropose { ballot: Ballot } Step "Paxos Made Simple §2.2, P2c (a)",
        /// {me} starts another ballot for {late} requests that arrived after ballot {ballot} began, because a
        /// value may have been chosen since then.
        AskForLatecomers { ballot: Ballot, late: u32 } Step "Paxos Made Simple §2.3",
        /// Because the flaw is enabled, {me} replies “nothing is chosen” to {late} clients that asked after
        /// ballot {ballot} began. A value may have been chosen since then.
        AnswerLatecomers { ballot: Ballot, late: u32 } Notable "against Paxos Made Simple §2.3",
        /// Because the flaw is enabled, {me} restarts with no record of the ballots it has used, and may
        /// reuse one.
        ForgetBallots {} Notable "against Paxos Made Simple §2.5",
        /// {me} records that {from} accepted the proposal in ballot {ballot}.
        CountOwn { from: NodeId, ballot: Ballot } Step "Paxos Made Simple §2.3",
        /// The value “{value}” is chosen because a quorum has accepted it in {me}'s ballot {ballot}.
        Chosen { ballot: Ballot, value: Option<Value> } Notable "Paxos Made Simple §2.2, P2",
        /// {me} learns that {from} rejected ballot {ballot} after promising ballot {promised}. The remaining
        /// acceptors can still form a quorum.
        CountNack { from: NodeId, ballot: Ballot, promised: Ballot } Step "Paxos Made Simple §2.2",
        /// {me} abandons ballot {ballot} and backs off because too many acceptors have promised ballot
        /// {promised}. This is failure number {lost} in a row.
        BackOff { ballot: Ballot, promised: Ballot, lost: u32 } Notable "Paxos Made Simple §2.2",
        /// {me} finishes backing off and retries with a ballot higher than {heard}.
        TryAgain { heard: Ballot } Step "Paxos Made Simple §2.4",
        /// {me} times out waiting for a quorum of promises for ballot {ballot}, so it tries a higher ballot.
        NoQuorumPromised { ballot: Ballot } Step "Paxos Made Simple §2.4",
        /// {me} times out waiting for a quorum to accept ballot {ballot}, so it tries a higher ballot.
        NoQuorumAccepted { ballot: Ballot } Step "Paxos Made Simple §2.4",
        /// {me} has learned that “{value}” is chosen, so it stops proposing.
        Stop { value: Option<Value> } Step "Paxos Made Simple §2.3",
        /// {me} promises not to accept any ballot lower than {ballot}. It has not accepted a value yet.
        Promise { ballot: Ballot } Step "Paxos Made Simple §2.2, phase 1(b)",
        /// {me} promises not to accept any ballot lower than {ballot} and reports that it accepted “{value}”
        /// in ballot {earlier}.
        PromiseReporting { ballot: Ballot, earlier: Ballot, value: Option<Value> }
            Step "Paxos Made Simple §2.2, phase 1(b)",
        /// {me} has already promised ballot {ballot}, so it resends its promise.
        PromiseAgain { ballot: Ballot } Step "Paxos Made Simple §2.2, phase 1(b)",
        /// {me} rejects the Prepare request for ballot {ballot} because it has already promised a higher
        /// ballot, {promised}.
        RefusePrepare { ballot: Ballot, promised: Ballot } Step "Paxos Made Simple §2.2, phase 1(b)",
        /// {me} has not promised a ballot higher than {ballot}, so it accepts “{value}” and notifies the
        /// learners.
        Accept { ballot: Ballot, value: Option<Value> } Step "Paxos Made Simple §2.2, P1a",
        /// {me} has already accepted “{value}” in ballot {ballot}, so it resends its reply.
        AcceptAgain { ballot: Ballot, value: Option<Value> } Step "Paxos Made Simple §2.2, P1a",
        /// {me} rejects “{value}” in ballot {ballot} because it has already promised ballot {promised}.
        RefuseAccept { ballot: Ballot, promised: Ballot, value: Option<Value> } Step "Paxos Made Simple §2.2, P1a",
        /// Because the flaw is enabled, {me} accepts “{value}” in ballot {ballot} even though it has promised
        /// a higher ballot, {promised}.
        AcceptBelowPromise { ballot: Ballot, promised: Ballot, value: Option<Value> }
            Notable "Paxos Made Simple §2.2, P1a (broken)",
        /// {me} starts with no promises and no accepted value.
        Start {} Routine "Paxos Made Simple §2.5",
        /// {me} restarts and recovers its promised ballot ({promised}) and its accepted value ({value}) from
        /// disk.
        Restart { promised: Ballot, value: Option<Value> } Step "Paxos Made Simple §2.5",
        /// Because the flaw is enabled, {me} restarts with no record of what it promised or accepted.
        ForgetPromise {} Notable "Paxos Made Simple §2.5 (broken)",
        /// {me} records that {from} accepted “{value}” in ballot {ballot}.
        CountAccepted { from: NodeId, ballot: Ballot, value: Option<Value> } Routine "Paxos Made Simple §2.3",
        /// {me} learns that a quorum has accepted “{value}” in ballot {ballot}, so that value is chosen.
        LearnChosen { ballot: Ballot, value: Option<Value> } Notable "Paxos Made Simple §2.3",
        /// Because the flaw is enabled, {me} counts {from}'s acceptance in ballot {ballot} towards ballot
        /// {other}, which has the same value.
        CountAcross { from: NodeId, ballot: Ballot, other: Ballot } Notable "against Paxos Made Simple §2.3",
        /// {me} is notified that {from} accepted “{value}”, but it already knows the chosen value.
        KnownAlready { from: NodeId, value: Option<Value> } Routine "Paxos Made Simple §2.3",
        /// {me} does not know the chosen value, so it asks the acceptors what they have accepted.
        AskAcceptors {} Routine "Paxos Made Simple §2.3",
        /// {me} tells {to} that it accepted “{value}” in ballot {ballot}.
        TellLearner { to: NodeId, ballot: Ballot, value: Option<Value> } Routine "Paxos Made Simple §2.3",
        /// {me} has no accepted value to report to {to}.
        NothingAccepted { to: NodeId } Routine "Paxos Made Simple §2.3",
        /// {me} ignores {from}'s promise because it is no longer preparing ballot {ballot}.
        IgnoredPromise { from: NodeId, ballot: Ballot } Routine "Paxos Made Simple §2.2",
        /// {me} ignores {from}'s acceptance because it is not waiting for replies to ballot {ballot}.
        IgnoredAccepted { from: NodeId, ballot: Ballot } Routine "Paxos Made Simple §2.3",
        /// {me} ignores {from}'s rejection because it has already abandoned ballot {ballot}.
        IgnoredNack { from: NodeId, ballot: Ballot } Routine "Paxos Made Simple §2.2",
        /// {me} has no proposal in progress, so there is nothing to retry.
        IgnoredRetry {} Routine "Paxos Made Simple §2.4",
        /// {me} does not query the acceptors because it already knows the chosen value or is not a learner.
        IgnoredLearn {} Routine "Paxos Made Simple §2.3",
        /// {me} rejects the request. Paxos chooses a single value, so clients can only propose a value or
        /// read the chosen one.
        IgnoredRequest {} Step "Paxos Made Simple §2.1",
    }
}
