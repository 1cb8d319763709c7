//! What the faults of a run do to the cluster, and when.

use crate::model::{NodeId, NodeSet, Time};
use crate::sim::{Cluster, FaultSpec, FaultType, Shutdown};

/// The state in which a fault keeps nodes or links.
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
    /// A partition has this many sides, other than two.
    Split(usize),
    /// Messages from the first nodes to the second are dropped.
    Unreachable(NodeSet, NodeSet),
    /// Some messages from these nodes are delayed.
    Slow(NodeSet),
    /// Messages are dropped at random, with this probability in parts per million.
    Lossy(u32),
    /// The clocks of these nodes have jumped.
    WrongClock(NodeSet),
}

/// A fault, as far as it helps to explain an outcome.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Impairment {
    /// What it does.
    pub kind: ImpairmentKind,
    /// Its start.
    pub from: Time,
    /// Its end; `None` if it is permanent.
    pub until: Option<Time>,
}

impl Impairment {
    /// Returns what a fault does to a cluster of this many nodes.
    #[must_use]
    pub fn of(fault: &FaultSpec, nodes: usize) -> Self {
        let kind = match fault.kind {
            FaultType::Crash { node, shutdown: Shutdown::PowerLoss, .. } => ImpairmentKind::Unpowered(node),
            FaultType::Crash { node, .. } => ImpairmentKind::Down(node),
            FaultType::AgentPause { node } => ImpairmentKind::AgentPaused(node),
            FaultType::Pause { node } => ImpairmentKind::Paused(node),
            FaultType::DiskStall { node } => ImpairmentKind::DiskStalled(node),
            FaultType::Partition { ref groups } => {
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
            FaultType::Cut { from, to } => {
                ImpairmentKind::Unreachable(from, if from.len() == 1 { to.minus(from) } else { to })
            }
            FaultType::Slow { from, .. } => ImpairmentKind::Slow(from),
            FaultType::Loss { ppm } => ImpairmentKind::Lossy(ppm),
            FaultType::Jump { nodes, .. } => ImpairmentKind::WrongClock(nodes),
        };
        Self { kind, from: fault.from, until: fault.until }
    }

    /// Those of the faults that begin within a run.
    pub(super) fn all(run: &dyn Cluster) -> Vec<Self> {
        let faults = run.faults().iter().filter(|fault| fault.from <= run.computed());
        faults.map(|fault| Self::of(fault, run.rule().nodes())).collect()
    }

    /// Whether it is in effect at any time from `from` to `until`, both included.
    #[must_use]
    pub fn overlaps(&self, from: Time, until: Time) -> bool {
        self.from <= until && self.until.is_none_or(|end| from < end)
    }

    /// Whether it stops this node, or puts it on the smaller side of a partition.
    pub(crate) fn silences(&self, node: NodeId) -> bool {
        self.stops(node) || matches!(self.kind, ImpairmentKind::CutOff(nodes) if nodes.contains(node))
    }

    /// Whether it keeps this node from doing anything.
    #[must_use]
    pub fn stops(&self, node: NodeId) -> bool {
        [ImpairmentKind::Down(node), ImpairmentKind::Unpowered(node), ImpairmentKind::Paused(node)]
            .contains(&self.kind)
    }
}
