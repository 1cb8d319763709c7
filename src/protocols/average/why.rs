//! The rules that explain a node's actions, each with a citation of its source.

use crate::model::declare::reasons;
use crate::model::{Milli, NodeId};

reasons! {
    /// Why a node acts.
    pub enum Why {
        /// {me} starts with the value {own} and sends it to its neighbours.
        Start { own: Milli } Step "Xiao, Boyd 2004 §1",
        /// {me} restarts in round {round}, recovers the value {level} from disk and resends it to its
        /// neighbours.
        Restart { round: u32, level: Milli } Step "Xiao, Boyd 2004 §1",
        /// {me} receives the value {level} from {from}.
        Hear { from: NodeId, level: Milli } Routine "Xiao, Boyd 2004 (1)",
        /// At the end of round {round}, {me} averages its value with its neighbours' values and gets {level}
        /// (a change of {by}).
        Move { round: u32, level: Milli, by: Milli } Step "Xiao, Boyd 2004 (1)",
        /// {me} did not hear from {missing} of its neighbours in round {round}, and its value is now {level}.
        /// If such a neighbour did hear from it, the mean shifts permanently.
        MoveWithout { round: u32, missing: u32, level: Milli } Notable "Xiao, Boyd 2004 §1",
        /// {me} did not hear from {missing} of its neighbours in round {round}, and its value is now {level}.
        /// Later messages will make up for the loss.
        MoveLater { round: u32, missing: u32, level: Milli } Step "Hadjicostis et al. 2016 §III",
        /// {me} has sent nearly all its push-sum weight to unresponsive neighbours. It keeps the rest for
        /// now, and its value stays at {level}.
        KeepAll { level: Milli } Step "Kempe, Dobra, Gehrke 2003 §2",
        /// {me} advances to round {round} because {from} has already reached it.
        GoOn { from: NodeId, round: u32 } Routine "Xiao, Boyd 2004 §1",
        /// {from}'s message for round {round} is late or a duplicate, so {me} ignores it. The current round
        /// is {now}.
        IgnoredLate { from: NodeId, round: u32, now: u32 } Routine "Xiao, Boyd 2004 §1",
        /// {me} ended the round before {from}'s message arrived, so it restarts its timer for round {round}
        /// to get back in sync.
        LastLonger { from: NodeId, round: u32 } Step "Xiao, Boyd 2004 §1",
        /// {me} ignores {from}'s message for round {round} because they are not neighbours.
        IgnoredStranger { from: NodeId, round: u32 } Routine "Xiao, Boyd 2004 §1",
        /// {me} replies with its current value, {level}. It cannot tell how close this is to the mean.
        AnswerRead { level: Milli } Step "Xiao, Boyd 2004 §1",
        /// {me} rejects the request because clients can only read a node's value in this protocol.
        IgnoredRequest {} Step "Xiao, Boyd 2004 §1",
        /// Because the flaw is enabled, {me} computes link weights from its own degree only, so the amount it
        /// gains differs from the amount its neighbours lose.
        OwnDegree {} Notable "Xiao, Boyd 2004 §2 (broken)",
    }
}
