//! The view that an observer of a run has: the nodes, and the step that was just taken.

use super::clients::Operation;
use crate::model::{
    Ballot, Command, Entry, Evidence, Held, Index, Inspection, LocalTime, NodeId, NodeSet, PropertyWord,
    SignedVote, Span, Standing, Stuck, Time, Undecided, Value, Violation,
};
use crate::quorum::{Phase, Rule};

/// A quorum that a node has gathered in a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Gathered {
    /// The node that gathered it.
    pub by: NodeId,
    /// The phase that needed it.
    pub phase: Phase,
    /// The term or ballot, packed.
    pub epoch: u32,
    /// The nodes that had said yes when it was complete.
    pub members: NodeSet,
    /// Their votes, and those of all nodes, by the rule of that time.
    pub votes: (crate::model::Weight, crate::model::Weight),
    /// The time at which it was complete.
    pub at: Time,
    /// The event that completed it.
    pub event: u32,
    /// The first and the last entry of the log that it stored, if it stored any.
    pub slots: Option<(Index, Index)>,
    /// The value that it was for, if that is known.
    pub value: Option<Value>,
}

impl Gathered {
    /// Whether the quorum stored a slot, or is not about slots.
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
    fn held(&self, _node: NodeId) -> Option<Held> {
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
    /// The quorum rule that a node uses. It may know of a change that others do not know of yet.
    fn rule_of(&self, _node: NodeId) -> Rule {
        self.rule().clone()
    }
    /// All quorum rules that may have been in force so far, the first one first.
    fn rules(&self) -> Vec<Rule> {
        vec![self.rule().clone()]
    }
    /// The nodes that a node can exchange messages with now, itself included; empty if it is paused or down.
    fn in_touch(&self, node: NodeId) -> NodeSet {
        let up = self.up();
        if up.contains(node) { up } else { NodeSet::EMPTY }
    }
    /// The quorums that nodes have gathered so far, in order; `None` where there is no run, as in a search of
    /// states. The run is replayed for this, so it is meant for the witness of a violation; a very long run lists none.
    fn quorums(&self) -> Option<Vec<Gathered>> {
        None
    }
    /// All votes for a slot that were sent so far, each with its signers. The run is replayed for this, as for
    /// [`Self::quorums`]; there are none if that is not possible.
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
    /// The longest round trip between two nodes now, if that is slow.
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

/// A step of a run: a node took an input, or started.
#[derive(Clone, Copy, Debug)]
pub struct Step<'a> {
    /// The time of the step.
    pub at: Time,
    /// The event of the step, by its place in the run.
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

/// A call or an answer in the clients' history.
#[derive(Clone, Copy, Debug)]
pub struct Heard<'a> {
    /// The time of the call or the answer.
    pub at: Time,
    /// The event, by its place in the run.
    pub event: u32,
    /// The index of the operation in the history.
    pub place: u32,
    /// The operation: with its outcome if this is the answer, without it if this is the call.
    pub operation: &'a Operation,
}

/// An observer of a run. It is called after every step of a node, and whenever a client calls or is answered.
pub trait Observer {
    /// Examines the nodes after a step.
    fn observe(&mut self, nodes: &dyn Nodes, step: &Step<'_>);
    /// The same as [`Self::observe`], given the state of the step's node, which the simulator has already inspected.
    #[doc(hidden)]
    fn observe_inspected(&mut self, nodes: &dyn Nodes, _now: &Inspection<'_>, step: &Step<'_>) {
        self.observe(nodes, step);
    }
    /// The observer itself, if it allows downcasting.
    #[doc(hidden)]
    fn as_any(&mut self) -> Option<&mut dyn std::any::Any> {
        None
    }
    /// Called at the time `at`, just before a client is answered, so that deadlines that have
    /// passed count as missed.
    fn pass(&mut self, _nodes: &dyn Nodes, _at: Time) {}
    /// Receives a call or an answer of a client.
    fn heard(&mut self, _heard: &Heard<'_>) {}
    /// The work done so far, where it takes longer than a few steps of nodes: in events that take as long.
    fn effort(&self) -> u64 {
        0
    }
    /// Called at the end of the run, up to which nothing more happens.
    fn end(&mut self, _nodes: &dyn Nodes, _at: Time, _event: u32) {}
    /// The violations found so far, in the order of time.
    fn violations(&self) -> &[Violation];
    /// The properties that did not come true in time so far, in the order of their deadlines.
    fn stuck(&self) -> &[Stuck] {
        &[]
    }
    /// The deadlines that are still missed at the end of the run, each with what is missing then. Before the end, all
    /// that were missed.
    #[doc(hidden)]
    fn overdue(&self) -> &[Stuck] {
        self.stuck()
    }
    /// The longest time that the protocol may take for anything, once conditions no longer change.
    #[doc(hidden)]
    fn patience(&self) -> Span {
        Span(0)
    }
    /// After the end of the run, hands some of its open goals over to a new observer, with deadlines that begin at `calm`.
    /// This works only once. Goals that concern clients are never handed over.
    #[doc(hidden)]
    fn take_goals(
        &self,
        _is_wanted: &dyn Fn(&PropertyWord) -> bool,
        _calm: Time,
    ) -> Option<Box<dyn Observer>> {
        None
    }
    /// The stretches of the run so far in which a property could not be judged.
    fn undecided(&self) -> &[Undecided] {
        &[]
    }
    /// What signed votes prove about the first fork, if there is one so far.
    fn evidence(&self) -> Option<&Evidence> {
        None
    }
    /// All properties that are checked, and what became of each so far.
    fn standings(&self) -> Vec<Standing> {
        Vec::new()
    }
}
