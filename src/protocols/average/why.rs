//! Why a node acts: every rule, and where the papers have it.

use crate::model::declare::reasons;
use crate::model::{Milli, NodeId};

reasons! {
    /// Why a node acts.
    pub enum Why {
        /// {me} starts with its own number, {own}, and tells its neighbours.
        Start { own: Milli } Step "Xiao, Boyd 2004 §1",
        /// {me} is back in round {round} with {level}, as its disk has it, and says so again.
        Restart { round: u32, level: Milli } Step "Xiao, Boyd 2004 §1",
        /// {me} hears from {from}: {level}.
        Hear { from: NodeId, level: Milli } Routine "Xiao, Boyd 2004 (1)",
        /// {me} moves by {by} towards its neighbours, to {level}, at the end of round {round}.
        Move { round: u32, level: Milli, by: Milli } Step "Xiao, Boyd 2004 (1)",
        /// {me} moves to {level} at the end of round {round}, without having heard from {missing} of its
        /// neighbours. If such a neighbour has heard from it, the mean has changed for good.
        MoveWithout { round: u32, missing: u32, level: Milli } Notable "Xiao, Boyd 2004 §1",
        /// {me} holds {level} at the end of round {round}, without having heard from {missing} of its
        /// neighbours. The next totals make up for that: nothing is lost.
        MoveLater { round: u32, missing: u32, level: Milli } Step "Hadjicostis et al. 2016 §III",
        /// {me} gives nothing away for now and keeps {level}: nearly all its weight has gone to neighbours
        /// that do not answer.
        KeepAll { level: Milli } Step "Kempe, Dobra, Gehrke 2003 §2",
        /// {me} goes on to round {round}, as {from} is there already.
        GoOn { from: NodeId, round: u32 } Routine "Xiao, Boyd 2004 §1",
        /// What {from} said in round {round} comes too late or again: {me} is in round {now}.
        IgnoredLate { from: NodeId, round: u32, now: u32 } Routine "Xiao, Boyd 2004 §1",
        /// {me} has gone without {from} only because it was ahead: it lets round {round} begin anew, so
        /// that they meet.
        LastLonger { from: NodeId, round: u32 } Step "Xiao, Boyd 2004 §1",
        /// {from} (round {round}) is no neighbour of {me}.
        IgnoredStranger { from: NodeId, round: u32 } Routine "Xiao, Boyd 2004 §1",
        /// {me} answers with the number that it holds now, {level}: it may be near the mean, but nobody
        /// knows.
        AnswerRead { level: Milli } Step "Xiao, Boyd 2004 §1",
        /// {me} averages what the nodes hold: a client may read its number, nothing else.
        IgnoredRequest {} Step "Xiao, Boyd 2004 §1",
        /// {me} weighs its links by its own number of neighbours. What it gains is not what they lose (the
        /// flaw).
        OwnDegree {} Notable "Xiao, Boyd 2004 §2 (broken)",
    }
}
