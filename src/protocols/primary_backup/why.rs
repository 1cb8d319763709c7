//! The protocol rules that a node reports to explain its actions. Each rule cites the paper that it comes from.

use crate::model::declare::reasons;
use crate::model::{Ballot, Index, NodeId, Value, Weight};

reasons! {
    /// Why a node acts.
    pub enum Why {
        /// {me} starts as a backup. Its log ends at index {last}, and its last known epoch is {epoch}.
        Start { last: Index, epoch: Ballot } Routine "Alsberg and Day 1976",
        /// {me} becomes the primary of epoch {epoch} with a log ending at index {last}. It does not check
        /// whether the old primary is down or has newer entries.
        TakeOver { epoch: Ballot, last: Index } Notable "Alsberg and Day 1976",
        /// {me} learns about epoch {epoch} and becomes {leader}'s backup.
        Follow { leader: NodeId, epoch: Ballot } Step "Alsberg and Day 1976",
        /// {me} steps down because {leader} became the primary in a later epoch, {epoch}. Writes that {me}
        /// acknowledged in the meantime may be lost.
        StepDown { leader: NodeId, epoch: Ballot } Notable "Gray et al. 1996 §1",
        /// {me} appends “{value}” to its log at index {index} and acknowledges the write. No backup has it
        /// yet.
        AnswerAtOnce { index: Index, value: Option<Value> } Notable "Gray et al. 1996 §1 (lazy replication)",
        /// {me} appends “{value}” to its log at index {index}. The client waits until enough backups have the
        /// entry.
        WaitForBackups { index: Index, value: Option<Value> } Step "Alsberg and Day 1976",
        /// {me} acknowledges the write at index {index} because a quorum ({weight} votes) has stored it.
        AnswerHeld { index: Index, weight: Weight } Notable "Alsberg and Day 1976",
        /// {me} times out waiting for its backups and acknowledges the write at index {index}, although too
        /// few backups have confirmed it.
        AnswerAlone { index: Index } Notable "Gray et al. 1996 §1 (lazy replication)",
        /// {me} already has this request in its log and is still waiting for the backups.
        WaitsAlready {} Routine "Alsberg and Day 1976",
        /// {me} has already executed this request, so it resends the reply.
        AnswerAgain {} Step "Alsberg and Day 1976",
        /// {me} believes it is the primary, so it replies to the read with its locally stored value
        /// ({value}).
        Read { value: Option<Value> } Step "Gray et al. 1996 §1",
        /// {me} is a backup, so it redirects the client to the last known primary ({to}).
        Redirect { to: Option<NodeId> } Step "Alsberg and Day 1976",
        /// {me} appends {count} entries from {leader}, starting at index {first}.
        Append { first: Index, count: u32, leader: NodeId } Step "Alsberg and Day 1976",
        /// {me} receives a message from the primary, {from}. Their logs already match up to index {upto}.
        HasAll { from: NodeId, upto: Index } Routine "Alsberg and Day 1976",
        /// {me} discards its entries from index {from} onwards because they conflict with {leader}'s log.
        Discard { from: Index, until: Index, leader: NodeId } Notable "Gray et al. 1996 §1",
        /// {me} has no matching entry at index {prev}, so it requests the entries from index {next} onwards.
        /// Its own log ends at index {own}.
        LacksBefore { prev: Index, own: Index, next: Index } Step "Alsberg and Day 1976",
        /// {me} learns that {from} has replicated the log up to index {upto}.
        CountShipped { from: NodeId, upto: Index } Routine "Alsberg and Day 1976",
        /// {me} sends {to} its log entries from index {next} onwards.
        ShipFrom { to: NodeId, next: Index } Step "Alsberg and Day 1976",
        /// {me} sends heartbeats and any unconfirmed entries to its backups. All backups have the log up to
        /// index {everywhere}.
        Heartbeat { everywhere: Index } Routine "Alsberg and Day 1976",
        /// {to} is still in epoch {epoch}, so {me} tells it that epoch {own} has started.
        TellDeposed { to: NodeId, epoch: Ballot, own: Ballot } Step "Gray et al. 1996 §1",
        /// {me} learns about epoch {epoch} from {from} and waits to hear from that epoch's primary.
        KnowsEpoch { from: NodeId, epoch: Ballot } Routine "Alsberg and Day 1976",
        /// {me} ignores {from}'s message from epoch {epoch}, which does not apply to its current role.
        Late { from: NodeId, epoch: Ballot } Routine "Alsberg and Day 1976",
        /// {me} ignores a timer that does not apply to its current role.
        IgnoredTimer {} Routine "Alsberg and Day 1976",
        /// {me} rejects the request because it only supports read, write and compare-and-set operations.
        IgnoredRequest {} Step "Alsberg and Day 1976",
    }
}
