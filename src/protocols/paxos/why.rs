//! Why a node acts: every rule, and where the papers have it.

use crate::model::declare::reasons;
use crate::model::{Ballot, NodeId, Value};

reasons! {
    /// Why a node acts.
    pub enum Why {
        /// A client asks {me} to propose {value}.
        WantToPropose { value: Value } Step "Paxos Made Simple §2.2",
        /// A client asks {me} what was chosen. {me} does not know, so it starts a ballot to find out.
        ReadByProposing {} Step "Paxos Made Simple §2.3",
        /// {me} is proposing already: this client (value: {value}) waits for the same outcome.
        WaitForOutcome { value: Option<Value> } Step "Paxos Made Simple §2.3",
        /// {me} cannot tell from the acceptors' answers whether a value is chosen, so it has their value
        /// proposed again.
        ProposeToLearn {} Step "Paxos Made Simple §2.3",
        /// {me} is no proposer and sends the client to {to}.
        Redirect { to: Option<NodeId> } Step "Paxos Made Simple §2.4",
        /// A client comes (with {value}) after the decision: {me} tells it what was chosen.
        AnswerDecided { value: Option<Value> } Step "Paxos Made Simple §2.1",
        /// {me} starts ballot {ballot}, higher than any it has heard of, and asks the acceptors for
        /// promises.
        StartBallot { ballot: Ballot } Step "Paxos Made Simple §2.2, phase 1(a)",
        /// {me} counts {from}'s promise for {ballot}; {from} has accepted nothing that changes the
        /// proposal.
        CountPromise { from: NodeId, ballot: Ballot } Step "Paxos Made Simple §2.2, phase 2(a)",
        /// {me} counts {from}'s promise for {ballot} and hears that {from} accepted {value} in {earlier}.
        CountReport { from: NodeId, ballot: Ballot, earlier: Ballot, value: Option<Value> }
            Step "Paxos Made Simple §2.2, phase 2(a)",
        /// {me} may propose its own {value}: a quorum has promised {ballot}, and none of them has accepted
        /// anything. So nothing can be chosen below {ballot}.
        ProposeOwn { ballot: Ballot, value: Option<Value> } Step "Paxos Made Simple §2.2, P2c (a)",
        /// {me} proposes its own {value} in {ballot}, without looking at what the promises report (the
        /// flaw).
        ProposeBlindly { ballot: Ballot, value: Option<Value> } Notable "against Paxos Made Simple §2.2, P2c",
        /// {me} has to propose {value} in {ballot}: it is the latest that those who promised have accepted
        /// (in {earlier}), and may have been chosen.
        AdoptEarlier { ballot: Ballot, earlier: Ballot, value: Option<Value> }
            Notable "Paxos Made Simple §2.2, P2c (b)",
        /// {me} has nothing to propose in {ballot}: a quorum has promised it and accepted nothing, so
        /// nothing is chosen yet, and {me} has no value of its own.
        NothingToPropose { ballot: Ballot } Step "Paxos Made Simple §2.2, P2c (a)",
        /// {me} starts another ballot for {late} clients that asked after ballot {ballot} began: a value may
        /// have been chosen in between.
        AskForLatecomers { ballot: Ballot, late: u32 } Step "Paxos Made Simple §2.3",
        /// {me} tells “nothing” to {late} clients that asked after ballot {ballot} began, although a value
        /// may have been chosen in between (the flaw).
        AnswerLatecomers { ballot: Ballot, late: u32 } Notable "against Paxos Made Simple §2.3",
        /// {me} is back and has forgotten which ballots it used: it may use one again (the flaw).
        ForgetBallots {} Notable "against Paxos Made Simple §2.5",
        /// {me} counts that {from} accepted its proposal of ballot {ballot}.
        CountOwn { from: NodeId, ballot: Ballot } Step "Paxos Made Simple §2.3",
        /// {value} is chosen: a quorum has accepted it in {me}'s ballot {ballot}.
        Chosen { ballot: Ballot, value: Option<Value> } Notable "Paxos Made Simple §2.2, P2",
        /// {from} refuses {me}'s ballot {ballot}: it has promised {promised}. Enough others may still
        /// accept.
        CountNack { from: NodeId, ballot: Ballot, promised: Ballot } Step "Paxos Made Simple §2.2",
        /// {me} gives up ballot {ballot} and waits: too many have promised {promised} (ballots lost in a
        /// row: {lost}).
        BackOff { ballot: Ballot, promised: Ballot, lost: u32 } Notable "Paxos Made Simple §2.2",
        /// {me} has waited long enough and tries again, above ballot {heard}.
        TryAgain { heard: Ballot } Step "Paxos Made Simple §2.4",
        /// No quorum has promised {me}'s ballot {ballot} in time: it tries a higher one.
        NoQuorumPromised { ballot: Ballot } Step "Paxos Made Simple §2.4",
        /// {me} has not heard in time that a quorum accepted ballot {ballot}: it tries a higher one.
        NoQuorumAccepted { ballot: Ballot } Step "Paxos Made Simple §2.4",
        /// {me} has learned that {value} is chosen, so it stops proposing.
        Stop { value: Option<Value> } Step "Paxos Made Simple §2.3",
        /// {me} promises to accept nothing below ballot {ballot}. It has accepted nothing so far.
        Promise { ballot: Ballot } Step "Paxos Made Simple §2.2, phase 1(b)",
        /// {me} promises to accept nothing below ballot {ballot}, and reports that it accepted {value} in
        /// {earlier}.
        PromiseReporting { ballot: Ballot, earlier: Ballot, value: Option<Value> }
            Step "Paxos Made Simple §2.2, phase 1(b)",
        /// {me} has promised ballot {ballot} already and says so again.
        PromiseAgain { ballot: Ballot } Step "Paxos Made Simple §2.2, phase 1(b)",
        /// {me} has promised {promised}, which is above {ballot}, and promises nothing.
        RefusePrepare { ballot: Ballot, promised: Ballot } Step "Paxos Made Simple §2.2, phase 1(b)",
        /// {me} has promised nothing above ballot {ballot}, so it accepts {value}, and tells the learners.
        Accept { ballot: Ballot, value: Option<Value> } Step "Paxos Made Simple §2.2, P1a",
        /// {me} has accepted {value} in ballot {ballot} already and says so again.
        AcceptAgain { ballot: Ballot, value: Option<Value> } Step "Paxos Made Simple §2.2, P1a",
        /// {me} refuses {value} of ballot {ballot}: it has promised {promised}.
        RefuseAccept { ballot: Ballot, promised: Ballot, value: Option<Value> } Step "Paxos Made Simple §2.2, P1a",
        /// {me} has promised {promised}, yet accepts {value} in the lower ballot {ballot} (the flaw).
        AcceptBelowPromise { ballot: Ballot, promised: Ballot, value: Option<Value> }
            Notable "Paxos Made Simple §2.2, P1a (broken)",
        /// {me} starts: it has promised and accepted nothing.
        Start {} Routine "Paxos Made Simple §2.5",
        /// {me} is back. On its disk: promised {promised}, accepted {value}.
        Restart { promised: Ballot, value: Option<Value> } Step "Paxos Made Simple §2.5",
        /// {me} is back and does not remember whether it promised or accepted anything (the flaw).
        ForgetPromise {} Notable "Paxos Made Simple §2.5 (broken)",
        /// {me} counts that {from} accepted {value} in ballot {ballot}.
        CountAccepted { from: NodeId, ballot: Ballot, value: Option<Value> } Routine "Paxos Made Simple §2.3",
        /// {me} learns that {value} is chosen: a quorum has accepted it in ballot {ballot}.
        LearnChosen { ballot: Ballot, value: Option<Value> } Notable "Paxos Made Simple §2.3",
        /// {me} adds {from}'s acceptance in ballot {ballot} to those in ballot {other}, because the value
        /// is the same (the flaw).
        CountAcross { from: NodeId, ballot: Ballot, other: Ballot } Notable "against Paxos Made Simple §2.3",
        /// {from} accepted {value}, too; {me} knows the outcome already.
        KnownAlready { from: NodeId, value: Option<Value> } Routine "Paxos Made Simple §2.3",
        /// {me} does not know what is chosen and asks the acceptors what they have accepted.
        AskAcceptors {} Routine "Paxos Made Simple §2.3",
        /// {me} tells {to} that it accepted {value} in ballot {ballot}.
        TellLearner { to: NodeId, ballot: Ballot, value: Option<Value> } Routine "Paxos Made Simple §2.3",
        /// {me} has accepted nothing that it could tell {to}.
        NothingAccepted { to: NodeId } Routine "Paxos Made Simple §2.3",
        /// {me} is not preparing ballot {ballot} any more: {from}'s promise changes nothing.
        IgnoredPromise { from: NodeId, ballot: Ballot } Routine "Paxos Made Simple §2.2",
        /// {me} is not waiting to hear that {from} accepted ballot {ballot}.
        IgnoredAccepted { from: NodeId, ballot: Ballot } Routine "Paxos Made Simple §2.3",
        /// {me} has given up ballot {ballot} already: {from}'s refusal changes nothing.
        IgnoredNack { from: NodeId, ballot: Ballot } Routine "Paxos Made Simple §2.2",
        /// {me} proposes nothing, so there is nothing to try again.
        IgnoredRetry {} Routine "Paxos Made Simple §2.4",
        /// {me} has nothing to ask: it knows the outcome, or is no learner.
        IgnoredLearn {} Routine "Paxos Made Simple §2.3",
        /// {me} decides a single value: a client may propose one or ask for it, nothing else.
        IgnoredRequest {} Step "Paxos Made Simple §2.1",
    }
}
