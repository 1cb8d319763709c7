//! Why a node acts: every rule, and where the papers have it.

use crate::model::declare::reasons;
use crate::model::{Ballot, Index, NodeId, Value, Weight};

reasons! {
    /// Why a node acts.
    pub enum Why {
        /// {me} starts as a backup: its log ends at {last}, and the last epoch it heard of is {epoch}.
        Start { last: Index, epoch: Ballot } Routine "Alsberg and Day 1976",
        /// {me} takes over as primary of epoch {epoch}, with a log up to {last}. It asks nobody: neither
        /// whether the old primary is really down, nor what it lacks itself.
        TakeOver { epoch: Ballot, last: Index } Notable "Alsberg and Day 1976",
        /// {me} hears of epoch {epoch} and is {leader}'s backup from now on.
        Follow { leader: NodeId, epoch: Ballot } Step "Alsberg and Day 1976",
        /// {me} gives way: {leader} has been primary in the later epoch {epoch}. What {me} has answered
        /// meanwhile may be lost.
        StepDown { leader: NodeId, epoch: Ballot } Notable "Gray et al. 1996 §1",
        /// {me} writes {value} to its own log at {index} and tells the client “done”. No backup has it yet.
        AnswerAtOnce { index: Index, value: Option<Value> } Notable "Gray et al. 1996 §1 (lazy replication)",
        /// {me} writes {value} to its own log at {index}. The client waits until enough backups have it.
        WaitForBackups { index: Index, value: Option<Value> } Step "Alsberg and Day 1976",
        /// {me} tells the client “done”: nodes with {weight} votes have the entry at {index}.
        AnswerHeld { index: Index, weight: Weight } Notable "Alsberg and Day 1976",
        /// {me} has waited too long for its backups, and tells the client “done” for the write at {index}.
        /// Too few backups have confirmed it.
        AnswerAlone { index: Index } Notable "Gray et al. 1996 §1 (lazy replication)",
        /// {me} has this request in its log; the client waits for the backups.
        WaitsAlready {} Routine "Alsberg and Day 1976",
        /// {me} has done this request already, and says so again.
        AnswerAgain {} Step "Alsberg and Day 1976",
        /// {me} takes itself for the primary, and answers with what it has: {value}.
        Read { value: Option<Value> } Step "Gray et al. 1996 §1",
        /// {me} is a backup and sends the client to {to}.
        Redirect { to: Option<NodeId> } Step "Alsberg and Day 1976",
        /// {me} appends what {leader} sent from {first} on (entries: {count}).
        Append { first: Index, count: u32, leader: NodeId } Step "Alsberg and Day 1976",
        /// {me} hears from its primary {from}, and has its log up to {upto}.
        HasAll { from: NodeId, upto: Index } Routine "Alsberg and Day 1976",
        /// {me} discards its log from entry {from} on: the log of {leader} differs there.
        Discard { from: Index, until: Index, leader: NodeId } Notable "Gray et al. 1996 §1",
        /// {me} cannot append after {prev}: its own log ends at {own} or differs there. It asks for
        /// everything from {next} on.
        LacksBefore { prev: Index, own: Index, next: Index } Step "Alsberg and Day 1976",
        /// {me} hears that {from} has the log up to {upto}.
        CountShipped { from: NodeId, upto: Index } Routine "Alsberg and Day 1976",
        /// {me} ships its log to {to} from {next} on.
        ShipFrom { to: NodeId, next: Index } Step "Alsberg and Day 1976",
        /// {me} sends heartbeats to its backups, with the entries that they have not confirmed. All have
        /// the log up to {everywhere}.
        Heartbeat { everywhere: Index } Routine "Alsberg and Day 1976",
        /// {to} speaks of epoch {epoch}; {me} tells it that {own} has begun.
        TellDeposed { to: NodeId, epoch: Ballot, own: Ballot } Step "Gray et al. 1996 §1",
        /// {me} knows by {from} of epoch {epoch}, and waits to hear from its primary.
        KnowsEpoch { from: NodeId, epoch: Ballot } Routine "Alsberg and Day 1976",
        /// {me} ignores {from}'s message of epoch {epoch}: it does not concern its present role.
        Late { from: NodeId, epoch: Ballot } Routine "Alsberg and Day 1976",
        /// {me} has no use for this timer in its present role.
        IgnoredTimer {} Routine "Alsberg and Day 1976",
        /// {me} keeps registers: a client may read, write, or compare and set, nothing else.
        IgnoredRequest {} Step "Alsberg and Day 1976",
    }
}
