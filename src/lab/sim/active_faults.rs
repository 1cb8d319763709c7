//! The combined effect of the faults that are active.

use super::{Delay, Fault, FaultKind};
use crate::model::{NodeId, NodeSet, Time};

/// The combined effect of all active faults on links and nodes. It is recomputed whenever a fault starts or ends.
#[derive(Clone, Debug, Default)]
pub struct ActiveFaults {
    /// The indices of the active faults in the plan.
    fault_indices: Vec<u16>,
    /// For each sender, the nodes that do not receive its messages.
    unreachable_by_sender: Vec<NodeSet>,
    /// The senders, receivers and added delay of each active slowdown.
    slow_fault_indices: Vec<(NodeSet, NodeSet, Delay)>,
    /// The additional loss on every link, in parts per million.
    pub(super) common_loss_ppm: u32,
    /// The senders, receivers and rate of each active loss that is limited to some links.
    pub(super) link_losses: Vec<(NodeSet, NodeSet, u32)>,
    crashed: NodeSet,
    paused: NodeSet,
    stalled_disks: NodeSet,
    /// The nodes whose writes a disk stall does not delay.
    pub(super) diskless_nodes: NodeSet,
}

impl ActiveFaults {
    /// Creates the fault-free state for a cluster of `nodes` nodes.
    #[must_use]
    pub fn new(nodes: usize) -> Self {
        Self { unreachable_by_sender: vec![NodeSet::EMPTY; nodes], ..Self::default() }
    }

    /// Makes disk stalls have no effect on these nodes.
    #[must_use]
    pub fn with_diskless_nodes(self, diskless_nodes: NodeSet) -> Self {
        Self { diskless_nodes, ..self }
    }

    /// Returns the faults of a run that are active at time `at`.
    #[must_use]
    pub(crate) fn from_plan_at(run: &dyn super::SimulatedRun, at: Time) -> Self {
        let mut active = Self::new(run.rule().nodes()).with_diskless_nodes(run.diskless_nodes());
        for (_, which) in run.faults().iter().zip(0..).filter(|(fault, _)| fault.lasts_at(at)) {
            active.set_active(run.faults(), which, true);
        }
        active
    }

    /// Starts or ends the fault at index `which`.
    pub fn set_active(&mut self, faults: &[Fault], which: u16, opens: bool) {
        if opens {
            self.fault_indices.push(which);
        } else {
            self.fault_indices.retain(|open| *open != which);
        }
        let nodes = self.unreachable_by_sender.len();
        let everyone = NodeSet::full(nodes);
        self.unreachable_by_sender.fill(NodeSet::EMPTY);
        self.slow_fault_indices.clear();
        self.link_losses.clear();
        (self.common_loss_ppm, self.crashed, self.paused, self.stalled_disks) = Default::default();
        for open in &self.fault_indices {
            match &faults[usize::from(*open)].kind {
                FaultKind::Partition { groups } => {
                    let grouped = groups.iter().fold(NodeSet::EMPTY, |all, group| all.or(*group));
                    let rest = everyone.minus(grouped);
                    for group in groups.iter().chain([&rest]) {
                        for node in group.iter().filter(|node| node.index() < nodes) {
                            let lost = &mut self.unreachable_by_sender[node.index()];
                            *lost = lost.or(everyone.minus(*group));
                        }
                    }
                }
                FaultKind::Cut { from, to } => {
                    for node in from.iter().filter(|node| node.index() < nodes) {
                        let lost = &mut self.unreachable_by_sender[node.index()];
                        *lost = lost.or(*to);
                    }
                }
                FaultKind::Slow { from, to, extra } => {
                    self.slow_fault_indices.push((*from, *to, extra.clone()))
                }
                FaultKind::Loss { links: None, ppm } => {
                    self.common_loss_ppm = self.common_loss_ppm.saturating_add(*ppm)
                }
                FaultKind::Loss { links: Some((from, to)), ppm } => self.link_losses.push((*from, *to, *ppm)),
                FaultKind::Crash { node, .. } => _ = self.crashed.insert(*node),
                FaultKind::Pause { node } => _ = self.paused.insert(*node),
                FaultKind::DiskStall { node } => _ = self.stalled_disks.insert(*node),
                FaultKind::AgentPause { .. } | FaultKind::Jump { .. } => {}
            }
        }
    }

    /// Whether a message between these two nodes would be lost now.
    #[must_use]
    pub fn cuts(&self, from: NodeId, to: NodeId) -> bool {
        from != to && self.unreachable_by_sender[from.index()].contains(to)
    }

    /// The other nodes that do not receive this node's messages now.
    #[must_use]
    pub fn unreachable(&self, from: NodeId) -> NodeSet {
        self.unreachable_by_sender[from.index()].minus(NodeSet::only(from))
    }

    /// Returns the loss that active faults add to a link, in parts per million. The sum may exceed a million.
    pub(super) fn added_loss_ppm(&self, from: NodeId, to: NodeId) -> u32 {
        self.link_losses
            .iter()
            .filter(|(senders, receivers, _)| senders.contains(from) && receivers.contains(to))
            .fold(self.common_loss_ppm, |sum, (.., ppm)| sum.saturating_add(*ppm))
    }

    /// The nodes that are down or paused.
    pub(super) const fn stopped_nodes(&self) -> NodeSet {
        self.crashed.or(self.paused)
    }

    /// Returns the distributions of the delays that active faults add to a link.
    pub(super) fn added_delays(&self, from: NodeId, to: NodeId) -> impl Iterator<Item = &Delay> {
        self.slow_fault_indices
            .iter()
            .filter(move |(senders, receivers, _)| senders.contains(from) && receivers.contains(to))
            .map(|(.., delay)| delay)
    }

    /// Returns the nodes whose writes wait for a stalled disk.
    #[must_use]
    pub const fn stalled_disks(&self) -> NodeSet {
        self.stalled_disks.minus(self.diskless_nodes)
    }

    /// Returns the nodes whose disks are stalled, including those that keep their data in memory.
    #[must_use]
    pub const fn all_stalled_disks(&self) -> NodeSet {
        self.stalled_disks
    }

    /// Returns whether an active crash keeps `node` down.
    #[must_use]
    pub fn is_crashed(&self, node: NodeId) -> bool {
        self.crashed.contains(node)
    }

    /// Returns whether an active fault pauses all of `node`, not just its agent.
    #[must_use]
    pub fn is_paused(&self, node: NodeId) -> bool {
        self.paused.contains(node)
    }
}
