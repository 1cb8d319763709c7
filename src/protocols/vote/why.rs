//! Why a node acts: every rule, and where the papers have it.

use crate::model::declare::reasons;
use crate::model::{Ballot, Milli, NodeId, Value, Weight};

// A rule has a sentence, its facts, an importance (`Routine`, `Step` or `Notable`), and its place in the paper.
reasons! {
    /// Why a node acts.
    pub enum Why {
        /// {me} puts motion {motion} to the vote: {value}, yes or no?
        Move { motion: Ballot, value: Option<Value> } Step "after Gifford 1979",
        /// {me} will move {value} when motion {motion} is decided.
        MoveLater { value: Option<Value>, motion: Ballot } Step "Thomas 1979",
        /// {me} has this request ({value}) before it already.
        MovedAlready { value: Option<Value> } Routine "Thomas 1979",
        /// {me} finds its motion {motion} ({value}) undecided on its disk and puts it to the vote again.
        Reopen { motion: Ballot, value: Option<Value> } Notable "Thomas 1979",
        /// Motion {motion} is still open: {me} asks everybody again.
        AskAgain { motion: Ballot } Step "Thomas 1979",
        /// {me} votes yes on {motion} ({value}), with {weight} votes. Until it hears the outcome, it is in
        /// doubt.
        VoteYes { motion: Ballot, value: Option<Value>, weight: Weight } Step "after Gifford 1979",
        /// {me} votes no on {motion} ({value}), with {weight} votes. It, too, is in doubt until it hears the
        /// outcome.
        VoteNo { motion: Ballot, value: Option<Value>, weight: Weight } Step "after Gifford 1979",
        /// {me} is asked again about {motion} and gives the same vote (yes: {yes}): a vote never changes.
        RepeatVote { motion: Ballot, yes: bool } Step "Thomas 1979",
        /// {from} votes yes on {motion}: {yes} of the {needed} votes needed.
        CountYes { from: NodeId, motion: Ballot, yes: Weight, needed: Weight } Step "after Gifford 1979",
        /// {from} votes no on {motion}: {no} votes against it. The rest may still carry it.
        CountNo { from: NodeId, motion: Ballot, no: Weight, needed: Weight } Step "after Gifford 1979",
        /// {from}'s vote on {motion} is counted already, and is not counted twice.
        CountedAlready { from: NodeId, motion: Ballot } Routine "Thomas 1979",
        /// Motion {motion} is carried: it has {yes} votes, and {needed} are needed. The mean vote is V =
        /// {mean}.
        Carried { motion: Ballot, yes: Weight, needed: Weight, mean: Milli } Notable "after Gifford 1979",
        /// Motion {motion} is rejected: with {no} votes against it, the rest are no quorum. The
        /// mean vote is V = {mean}.
        Rejected { motion: Ballot, no: Weight, needed: Weight, mean: Milli } Notable "after Gifford 1979",
        /// {me} counts heads, finds {heads} for {motion}, and calls it carried. But it has only {yes} votes,
        /// and {needed} are needed (the flaw).
        CarriedByHeads { motion: Ballot, heads: u32, yes: Weight, needed: Weight } Notable "against Gifford 1979",
        /// {me} counts heads, finds {heads} against {motion}, and calls it rejected. But only {no} votes are
        /// against it, and {needed} are enough to carry it (the flaw).
        RejectedByHeads { motion: Ballot, heads: u32, no: Weight, needed: Weight } Notable "against Gifford 1979",
        /// {me} counts the repeated yes of {from} on {motion} once more, and gets {yes} of {needed} (the
        /// flaw).
        CountTwice { from: NodeId, motion: Ballot, yes: Weight, needed: Weight } Notable "against Gifford 1979",
        /// {me} hears from {from} that motion {motion} is carried, and takes {value}.
        LearnCarried { from: NodeId, motion: Ballot, value: Option<Value> } Notable "Thomas 1979",
        /// {me} hears from {from} that motion {motion} is rejected: {value} is not taken.
        LearnRejected { from: NodeId, motion: Ballot, value: Option<Value> } Notable "Thomas 1979",
        /// {me} hears the outcome of {motion} from {from}, and knows it already.
        KnownAlready { from: NodeId, motion: Ballot } Routine "Thomas 1979",
        /// {me} has voted on {motion} and does not know the outcome, so it may neither take the value nor
        /// drop it. It asks the others (in doubt: {open}).
        InDoubt { motion: Ballot, open: u32 } Notable "Gray 1978 §5.8.3",
        /// {me} knows the outcome of {motion} and tells {to} (carried: {carried}).
        AnswerWithOutcome { to: NodeId, motion: Ballot, carried: bool } Step "Gray 1978 §5.8.3",
        /// {me} does not know the outcome of {motion} either, and cannot help {to}.
        CannotTell { to: NodeId, motion: Ballot } Step "Gray 1978 §5.8.3",
        /// {me} knows what came of the client's {value} (carried: {carried}) and says so.
        AnswerDecided { value: Option<Value>, carried: bool } Step "Thomas 1979",
        /// {me} answers a read with the value last carried, as far as it knows: {value}.
        AnswerRead { value: Option<Value> } Step "after Gifford 1979",
        /// {me} starts and knows of no motion.
        Start {} Routine "after Gifford 1979",
        /// {me} is back. It is in doubt about {open} of the motions on its disk ({known} in all).
        Restart { known: u32, open: u32 } Step "Thomas 1979",
        /// {from}'s vote on {motion} comes late: it is decided.
        IgnoredAnswer { from: NodeId, motion: Ballot } Routine "after Gifford 1979",
        /// {me} has no motion open, so there is nothing to ask again.
        IgnoredRetry {} Routine "Thomas 1979",
        /// {me} is not in doubt about anything.
        IgnoredDoubt {} Routine "Gray 1978 §5.8.3",
        /// {me} puts values to the vote: a client may propose one or read the last, nothing else.
        IgnoredRequest {} Step "after Gifford 1979",
    }
}
