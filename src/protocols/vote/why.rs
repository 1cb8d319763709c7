//! The protocol rules that a node reports to explain its actions. Each rule cites the paper that it comes from.

use crate::model::declare::reasons;
use crate::model::{Ballot, Milli, NodeId, Value, Weight};

// Each rule has a sentence, its fields, an importance (`Routine`, `Step` or `Notable`) and a citation.
reasons! {
    /// Why a node acts.
    pub enum Why {
        /// {me} starts a vote on motion {motion}, which proposes “{value}”.
        Move { motion: Ballot, value: Option<Value> } Step "after Gifford 1979",
        /// {me} will propose “{value}” once motion {motion} has been decided.
        MoveLater { value: Option<Value>, motion: Ballot } Step "Thomas 1979",
        /// {me} is already processing the request for “{value}”.
        MovedAlready { value: Option<Value> } Routine "Thomas 1979",
        /// {me} finds its undecided motion {motion} (“{value}”) on disk and restarts the vote.
        Reopen { motion: Ballot, value: Option<Value> } Notable "Thomas 1979",
        /// Motion {motion} is still undecided, so {me} asks all nodes for their votes again.
        AskAgain { motion: Ballot } Step "Thomas 1979",
        /// {me} casts {weight} votes for motion {motion} (“{value}”). It is in doubt until it learns the
        /// outcome.
        VoteYes { motion: Ballot, value: Option<Value>, weight: Weight } Step "after Gifford 1979",
        /// {me} casts {weight} votes against motion {motion} (“{value}”). It is in doubt until it learns the
        /// outcome.
        VoteNo { motion: Ballot, value: Option<Value>, weight: Weight } Step "after Gifford 1979",
        /// {me} is asked about motion {motion} again and repeats its earlier {yes} vote. A node never changes
        /// its vote.
        RepeatVote { motion: Ballot, yes: bool } Step "Thomas 1979",
        /// {from} votes yes on motion {motion}, which now has {yes} of the {needed} votes needed.
        CountYes { from: NodeId, motion: Ballot, yes: Weight, needed: Weight } Step "after Gifford 1979",
        /// {from} votes no on motion {motion}. With {no} votes against it so far, the motion can still pass.
        CountNo { from: NodeId, motion: Ballot, no: Weight, needed: Weight } Step "after Gifford 1979",
        /// {from}'s vote on motion {motion} has already been counted, so the duplicate is ignored.
        CountedAlready { from: NodeId, motion: Ballot } Routine "Thomas 1979",
        /// Motion {motion} passes with {yes} votes ({needed} needed). Counting yes as +1 and no as −1, the
        /// mean vote so far is {mean}.
        Carried { motion: Ballot, yes: Weight, needed: Weight, mean: Milli } Notable "after Gifford 1979",
        /// Motion {motion} is rejected because, with {no} votes against it, it cannot reach a quorum.
        /// Counting yes as +1 and no as −1, the mean vote so far is {mean}.
        Rejected { motion: Ballot, no: Weight, needed: Weight, mean: Milli } Notable "after Gifford 1979",
        /// Because the flaw is enabled, {me} ignores the weights and passes motion {motion} with {heads}
        /// nodes in favour. It has only {yes} of the {needed} votes needed.
        CarriedByHeads { motion: Ballot, heads: u32, yes: Weight, needed: Weight } Notable "against Gifford 1979",
        /// Because the flaw is enabled, {me} ignores the weights and rejects motion {motion} with {heads}
        /// nodes against. The weight against it is only {no}, and it needs {needed} votes to pass.
        RejectedByHeads { motion: Ballot, heads: u32, no: Weight, needed: Weight } Notable "against Gifford 1979",
        /// Because the flaw is enabled, {me} counts {from}'s yes vote on motion {motion} again, bringing the
        /// total to {yes} of the {needed} votes needed.
        CountTwice { from: NodeId, motion: Ballot, yes: Weight, needed: Weight } Notable "against Gifford 1979",
        /// {me} learns from {from} that motion {motion} has passed and adopts “{value}”.
        LearnCarried { from: NodeId, motion: Ballot, value: Option<Value> } Notable "Thomas 1979",
        /// {me} learns from {from} that motion {motion} was rejected and discards “{value}”.
        LearnRejected { from: NodeId, motion: Ballot, value: Option<Value> } Notable "Thomas 1979",
        /// {me} already knows the outcome of motion {motion}, so {from}'s message has no effect.
        KnownAlready { from: NodeId, motion: Ballot } Routine "Thomas 1979",
        /// {me} asks the other nodes for the outcome of motion {motion}. It has voted, but cannot adopt or
        /// discard the value until it knows the result.
        InDoubt { motion: Ballot, open: u32 } Notable "Gray 1978 §5.8.3",
        /// {me} knows the outcome of motion {motion} and sends it to {to}.
        AnswerWithOutcome { to: NodeId, motion: Ballot, carried: bool } Step "Gray 1978 §5.8.3",
        /// {me} cannot help {to} because it does not know the outcome of motion {motion} either.
        CannotTell { to: NodeId, motion: Ballot } Step "Gray 1978 §5.8.3",
        /// {me} already knows the outcome of the vote on “{value}” and sends it to the client.
        AnswerDecided { value: Option<Value>, carried: bool } Step "Thomas 1979",
        /// {me} replies to the read with the latest value that it has adopted ({value}).
        AnswerRead { value: Option<Value> } Step "after Gifford 1979",
        /// {me} starts with no motions on record.
        Start {} Routine "after Gifford 1979",
        /// {me} restarts and loads its motions from disk ({known} in total, {open} in doubt).
        Restart { known: u32, open: u32 } Step "Thomas 1979",
        /// {from}'s vote is ignored because motion {motion} has already been decided.
        IgnoredAnswer { from: NodeId, motion: Ballot } Routine "after Gifford 1979",
        /// {me} ignores the retry timeout because it has no open motion.
        IgnoredRetry {} Routine "Thomas 1979",
        /// {me} ignores the timeout because it has no motions in doubt.
        IgnoredDoubt {} Routine "Gray 1978 §5.8.3",
        /// {me} rejects the request. Clients can only propose a value or read the latest one.
        IgnoredRequest {} Step "after Gifford 1979",
    }
}
