//! The interface through which checkers observe a run's nodes and steps.

use super::clients::Operation;
use crate::model::{
    Ballot, Command, Entry, ForkEvidence, InconclusivePeriod, Index, InitialNode, Inspection, LocalTime,
    MissedDeadline, NodeId, NodeSet, PropertyResult, PropertySpec, RegisterVersion, RequestId, SignedVote,
    Span, Time, Value, Violation,
};
use crate::quorum::{Phase, Rule};
use std::any::Any;

/// A quorum that a node has gathered in a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct CompletedQuorum {
    /// The node that collected the votes.
    pub by: NodeId,
    /// The phase that required the quorum.
    pub phase: Phase,
    /// The term, or the ballot packed into one number, in which the quorum was reached.
    pub epoch: u32,
    /// The nodes that had agreed when the quorum was reached.
    pub members: NodeSet,
    /// The members' weight and the total weight, under the rule in effect at the time.
    pub votes: (crate::model::Weight, crate::model::Weight),
    /// The time at which the quorum was reached.
    pub at: Time,
    /// The index of the event that completed the quorum.
    pub event: u32,
    /// The first and last log index that the quorum stored, if any.
    pub slots: Option<(Index, Index)>,
    /// The value that the quorum voted for, if known.
    pub value: Option<Value>,
}

impl CompletedQuorum {
    /// Whether the quorum stored the log entry at `slot`. Always true for a quorum that stores no entries, such as
    /// an election quorum.
    #[must_use]
    pub fn covers(&self, slot: Index) -> bool {
        self.slots.is_none_or(|(first, last)| (first..=last).contains(&slot))
    }
}

/// Read-only access to all nodes of a cluster.
pub trait Nodes {
    /// The number of nodes.
    fn count(&self) -> usize;
    /// The state of a node; for a crashed node, its state when it went down.
    fn inspect(&self, node: NodeId) -> Inspection<'_>;
    /// The command that an acceptor accepted last, as stored on its disk. [`Self::inspect`] may
    /// already show a later one.
    fn accepted(&self, node: NodeId) -> Option<(Ballot, Command)>;
    /// The register that a node wrote last, as stored on its disk.
    fn held(&self, _node: NodeId) -> Option<RegisterVersion> {
        None
    }
    /// The number of accesses so far to the resource that a lock protects, as stored on the node's disk.
    fn accesses(&self, node: NodeId) -> u32 {
        self.inspect(node).access.map_or(0, |access| access.count)
    }
    /// The nodes that are neither down nor paused.
    fn up(&self) -> NodeSet;
    /// The time on a node's clock; always 0 if time does not pass, as in an exhaustive search.
    fn clock(&self, _node: NodeId) -> LocalTime {
        LocalTime(0)
    }
    /// The quorum rule in the nodes' configuration at this moment.
    fn rule(&self) -> &Rule;
    /// The nodes that vote, hold no data and never lead.
    fn arbiters(&self) -> NodeSet {
        NodeSet::EMPTY
    }
    /// The starting state of every node, or nothing if the run specifies none beyond the logs.
    fn initial_states(&self) -> &[InitialNode] {
        &[]
    }
    /// The quorum rule that a node uses. It may know of a change that others do not know of yet.
    fn rule_of(&self, _node: NodeId) -> Rule {
        self.rule().clone()
    }
    /// Returns all quorum rules that may have been in effect so far, oldest first.
    fn rules(&self) -> Vec<Rule> {
        vec![self.rule().clone()]
    }
    /// The nodes that a node can exchange messages with now, itself included; empty if it is paused or down.
    fn in_touch(&self, node: NodeId) -> NodeSet {
        let up = self.up();
        if up.contains(node) { up } else { NodeSet::EMPTY }
    }
    /// Returns the quorums reached so far, in order, or `None` if there is no run, as in the model checker. This
    /// replays the run, so use it only to build the witness of a violation. A very long run lists no quorums.
    fn quorums(&self) -> Option<Vec<CompletedQuorum>> {
        None
    }
    /// Returns all signed votes sent so far for a log slot, each with its signers. Like [`Self::quorums`], this
    /// replays the run, and the list is empty if that is not possible.
    fn signed(&self, _slot: Index) -> Vec<(SignedVote, NodeSet)> {
        Vec::new()
    }
    /// Whether every message between two nodes is lost now.
    #[doc(hidden)]
    fn loses_all(&self) -> bool {
        false
    }
    /// Returns the running nodes whose disks are stalled.
    #[doc(hidden)]
    fn stalled_disks(&self) -> NodeSet {
        NodeSet::EMPTY
    }
    /// Returns whether a node's reply to a request is waiting for a disk write.
    #[doc(hidden)]
    fn is_reply_held(&self, _node: NodeId, _request: RequestId) -> bool {
        false
    }
    /// Returns the longest current round-trip time between two nodes, or `None` if no round trip is slow enough to
    /// explain timeouts.
    #[doc(hidden)]
    fn slow_round_trip(&self) -> Option<Span> {
        None
    }
    /// Whether every node can exchange messages with every other now.
    fn are_together(&self) -> bool {
        let everybody = NodeSet::full(self.count());
        everybody.iter().all(|node| self.in_touch(node) == everybody)
    }
    /// The nodes that receive messages from a node now, itself included, whether or not it receives theirs.
    fn reached_by(&self, node: NodeId) -> NodeSet {
        self.in_touch(node)
    }
}

/// A step of a run, in which a node handled an input or started.
#[derive(Clone, Copy, Debug)]
pub struct ObservedStep<'a> {
    /// The time of the step.
    pub at: Time,
    /// The index of the step's event.
    pub event: u32,
    /// The node that took the step.
    pub node: NodeId,
    /// The slots that the step decided, with their entries. An entry may have left the node's log already: a
    /// decision waits for the disk, and the log may be compacted meanwhile.
    pub decided: &'a [(Index, Entry)],
    /// The commands that clients have requested so far in this run; no others may be decided.
    pub requested: &'a [Command],
    /// Whether the node has just started, for the first time or again, and taken no input.
    pub booted: bool,
}

/// An invocation or a response in the client history.
#[derive(Clone, Copy, Debug)]
pub struct ObservedClientEvent<'a> {
    /// The time of the invocation or response.
    pub at: Time,
    /// The index of the event.
    pub event: u32,
    /// The index of the operation in the history.
    pub place: u32,
    /// The operation, which has an outcome only if this event is the response.
    pub operation: &'a Operation,
}

/// An observer of a run. It is called after every step of a node, and for every client invocation and response.
pub trait Observer: Any {
    /// Examines the nodes after a step. `now` is the state of the step's node, which the caller has already inspected.
    fn observe(&mut self, nodes: &dyn Nodes, now: &Inspection<'_>, step: &ObservedStep<'_>);
    /// Called at the time `at`, just before a client is answered, so that deadlines that have
    /// passed count as missed.
    fn pass(&mut self, nodes: &dyn Nodes, at: Time);
    /// Handles a client's invocation or response.
    fn heard(&mut self, heard: &ObservedClientEvent<'_>);
    /// Returns the cost of any expensive checking so far, measured in simulation events that would take as long.
    fn effort(&self) -> u64;
    /// Called at the run's end time, after the last event.
    fn end(&mut self, nodes: &dyn Nodes, at: Time, event: u32);
    /// The violations found so far, in the order of time.
    fn violations(&self) -> &[Violation];
    /// Returns the liveness deadlines missed so far, in chronological order.
    fn stuck(&self) -> &[MissedDeadline];
    /// Returns the missed deadlines that are still unmet at the end of the run, each with what is missing then.
    /// Before the end, it returns all missed deadlines.
    fn overdue(&self) -> &[MissedDeadline];
    /// Returns the longest time that the protocol is allowed to take to make progress once conditions stop changing.
    fn patience(&self) -> Span;
    /// Moves the selected unmet liveness goals of a finished run to a new observer, with deadlines that start at
    /// the given time. This works only once. Goals that concern clients are never moved.
    fn take_goals(&self, is_wanted: &dyn Fn(&PropertySpec) -> bool, calm: Time) -> Option<Box<dyn Observer>>;
    /// Returns the periods so far in which a check was inconclusive.
    fn undecided(&self) -> &[InconclusivePeriod];
    /// Returns what signed votes prove about the first fork (conflicting decisions), or `None` if there has been no
    /// fork.
    fn evidence(&self) -> Option<&ForkEvidence>;
    /// Returns all checked properties with their current status.
    fn standings(&self) -> Vec<PropertyResult>;
}
