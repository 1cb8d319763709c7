//! Describes how and when each fault in a run affects the cluster.

use crate::model::{NodeId, NodeSet, Time};
use crate::sim::{Fault, FaultKind, Shutdown, SimulatedRun};

/// The effect of an active fault on nodes or links.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ImpairmentKind {
    /// The node has crashed or stopped.
    Down(NodeId),
    /// The node has lost power.
    Unpowered(NodeId),
    /// The node is paused.
    Paused(NodeId),
    /// Only the node's failover agent is paused.
    AgentPaused(NodeId),
    /// The node's disk completes no writes.
    DiskStalled(NodeId),
    /// These nodes are the smaller of the two sides of a partition.
    CutOff(NodeSet),
    /// The network is partitioned into this many groups. Two-way partitions use `CutOff` instead.
    Split(usize),
    /// Messages from the first nodes to the second are dropped.
    Unreachable(NodeSet, NodeSet),
    /// Messages from the first nodes to the second are delayed. `None` stands for all nodes.
    Slow(Option<NodeSet>, Option<NodeSet>),
    /// Messages from the first nodes to the second are dropped at random, with this probability in parts per million.
    /// `None` stands for all nodes.
    Lossy(Option<NodeSet>, Option<NodeSet>, u32),
    /// The clocks of these nodes have jumped.
    WrongClock(NodeSet),
}

impl ImpairmentKind {
    /// Returns the node that the fault affects, or `None` if it affects links or clocks.
    pub(crate) const fn node(self) -> Option<NodeId> {
        match self {
            Self::Down(node)
            | Self::Unpowered(node)
            | Self::Paused(node)
            | Self::AgentPaused(node)
            | Self::DiskStalled(node) => Some(node),
            Self::CutOff(_)
            | Self::Split(_)
            | Self::Unreachable(..)
            | Self::Slow(..)
            | Self::Lossy(..)
            | Self::WrongClock(_) => None,
        }
    }
}

/// Returns the senders and receivers of a link fault, without a sole node of one end at the other end. A node can always
/// reach itself.
pub(crate) fn link_ends(from: NodeSet, to: NodeSet) -> (NodeSet, NodeSet) {
    if from.len() == 1 {
        (from, to.minus(from))
    } else {
        (if to.len() == 1 { from.minus(to) } else { from }, to)
    }
}

/// The effect and time range of a fault, simplified for use in explanations.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Impairment {
    /// The fault's effect.
    pub kind: ImpairmentKind,
    /// The time at which the fault starts.
    pub from: Time,
    /// The time at which the fault ends, or `None` if it is permanent.
    pub until: Option<Time>,
}

impl Impairment {
    /// Returns what a fault does to a cluster of this many nodes.
    #[must_use]
    pub fn from_fault(fault: &Fault, nodes: usize) -> Self {
        let unless_all = |some: NodeSet| Some(some).filter(|some| some.len() < nodes);
        let kind = match fault.kind {
            FaultKind::Crash { node, shutdown: Shutdown::PowerLoss, .. } => ImpairmentKind::Unpowered(node),
            FaultKind::Crash { node, .. } => ImpairmentKind::Down(node),
            FaultKind::AgentPause { node } => ImpairmentKind::AgentPaused(node),
            FaultKind::Pause { node } => ImpairmentKind::Paused(node),
            FaultKind::DiskStall { node } => ImpairmentKind::DiskStalled(node),
            FaultKind::Partition { ref groups } => {
                let rest = groups.iter().fold(NodeSet::full(nodes), |rest, group| rest.minus(*group));
                match (&groups[..], rest.is_empty()) {
                    (&[one, other], true) => {
                        ImpairmentKind::CutOff(if other.len() < one.len() { other } else { one })
                    }
                    (&[one], false) => {
                        ImpairmentKind::CutOff(if rest.len() < one.len() { rest } else { one })
                    }
                    _ => ImpairmentKind::Split(groups.len() + usize::from(!rest.is_empty())),
                }
            }
            FaultKind::Cut { from, to } => {
                let (from, to) = link_ends(from, to);
                ImpairmentKind::Unreachable(from, to)
            }
            FaultKind::Slow { from, to, .. } => ImpairmentKind::Slow(unless_all(from), unless_all(to)),
            FaultKind::Loss { links, ppm } => {
                let (from, to) = links.unzip();
                ImpairmentKind::Lossy(from.and_then(unless_all), to.and_then(unless_all), ppm)
            }
            FaultKind::Jump { nodes, .. } => ImpairmentKind::WrongClock(nodes),
        };
        Self { kind, from: fault.from, until: fault.until }
    }

    /// Returns the impairments for all faults that start in the computed part of a run.
    pub(crate) fn all_in_run(run: &dyn SimulatedRun) -> Vec<Self> {
        let faults = run.faults().iter().filter(|fault| fault.from <= run.computed());
        faults.map(|fault| Self::from_fault(fault, run.rule().nodes())).collect()
    }

    /// Returns whether the fault is active at any time in `from..=until`.
    #[must_use]
    pub(crate) fn overlaps(&self, from: Time, until: Time) -> bool {
        self.from <= until && self.until.is_none_or(|end| from < end)
    }

    /// Returns whether the fault stops `node` or puts it on the smaller side of a partition.
    pub(crate) fn stops_or_isolates(&self, node: NodeId) -> bool {
        self.stops_node(node) || matches!(self.kind, ImpairmentKind::CutOff(nodes) if nodes.contains(node))
    }

    /// Returns whether the fault crashes, powers off or pauses `node`.
    #[must_use]
    pub(crate) fn stops_node(&self, node: NodeId) -> bool {
        [ImpairmentKind::Down(node), ImpairmentKind::Unpowered(node), ImpairmentKind::Paused(node)]
            .contains(&self.kind)
    }
}
