//! Translates the failure steps of a table row into simulator faults.

use crate::model::{NodeId, NodeSet, Span, Time};
use crate::sim::{FaultSpec, FaultType, Shutdown};
use crate::survive::model::damage::Damage;
use crate::survive::model::{Cluster, Loss, Step};
use crate::survive::simulation::{Cast, LAG, MergedController, NEAR, SETTLE};

/// How long a simulated controller runs even if it never has a quorum, because the protocols need it in order to start.
const STARTUP: Span = Span::ms(700);

impl Cluster {
    /// Returns the only nodes that store an acknowledged write that the failure can lose. The result is empty if no
    /// write is lost, or if there is not exactly one failure step.
    pub(super) fn sole_holders(&self, steps: &[Step], leader: Option<usize>) -> Vec<usize> {
        let holders =
            self.checked_rule().ok().filter(|_| steps.len() == 1).and_then(|rule| rule.sole_holders(steps));
        let leader = leader.filter(|_| self.system.elects());
        holders.filter(|holders| leader.is_none_or(|leader| leader == holders[0])).unwrap_or_default()
    }

    /// Returns whether the write is only lost if replication lags. An isolated primary loses its own writes without
    /// any lag.
    pub(super) fn lags(&self, steps: &[Step], holders: &[usize]) -> bool {
        holders.len() > 1 || holders.first().is_some_and(|holder| self.lost(steps).contains(holder))
    }

    /// Builds the simulator faults for `steps`. Nodes that are not running crash at time zero. To simulate
    /// replication lag, messages from the `holders` to other replicas are dropped just before the first step.
    pub(super) fn faults(&self, steps: &[Step], holders: &[usize], cast: &Cast) -> Vec<FaultSpec> {
        let mut faults = cast.setup.clone();
        let mut down = NodeSet::EMPTY;
        let (at, holding) = (|time: u64| Time(time * self.pace()), cast.ids(holders));
        if self.lags(steps, holders) {
            let to = cast.such(&|node| !self.system.fails_over() || !self.nodes[node].arbiter).minus(holding);
            let (from, until) = (at(SETTLE.0 - LAG.0), Some(at(SETTLE.0 + 2 * NEAR.0)));
            faults.push(FaultSpec::new(FaultType::Cut { from: holding, to }, from, until));
        }
        let mut crash = |nodes: NodeSet, from, shutdown, faults: &mut Vec<FaultSpec>| {
            for node in nodes.minus(down).iter() {
                // In Cassandra, the write is only lost once the nodes that stored it are replaced by empty nodes.
                let amnesia = self.system.has_token_ring() && holding.contains(node);
                let (kind, until) =
                    (FaultType::Crash { node, amnesia, shutdown }, amnesia.then(|| at(2 * SETTLE.0)));
                faults.push(FaultSpec::new(kind, from, until));
            }
            down = down.or(nodes);
        };
        for node in (0..self.nodes.len()).filter(|node| !self.nodes[*node].started) {
            crash(cast.ids(&[node]), Time(0), Shutdown::Killed, &mut faults);
        }
        for (number, step) in (1..).zip(steps) {
            let shutdown =
                if step.clean { self.system.descriptor().model.shutdown } else { Shutdown::Killed };
            // A crashed leader's last messages arrive before the links fail. Otherwise, its last entry could exist only
            // on a voter that cannot lead, from which no node in the model would fetch it.
            let has_crashes = step.losses.iter().any(|loss| !loss.is_cut());
            let from = at(number * SETTLE.0 + u64::from(has_crashes) * 2 * NEAR.0);
            for loss in &step.losses {
                crash(cast.ids(&self.hit(*loss)), at(number * SETTLE.0), shutdown, &mut faults);
                faults
                    .extend(self.cuts(*loss, cast).into_iter().map(|kind| FaultSpec::new(kind, from, None)));
            }
        }
        faults.extend(self.controller_faults(steps, cast));
        faults
    }

    /// Returns the network faults that simulate a failed link or an isolated node.
    fn cuts(&self, loss: Loss, cast: &Cast) -> Vec<FaultType> {
        match loss {
            Loss::Isolation(node) if self.system.fails_over() => {
                let island = self.lost_with(node);
                let (mut group, is_arbiter) = (cast.ids(&island), |node: &usize| self.nodes[*node].arbiter);
                let has_majority = 2 * island.into_iter().filter(is_arbiter).count()
                    > (0..self.nodes.len()).filter(is_arbiter).count();
                if cast.controller.is_some() && has_majority {
                    group.insert(NodeId::at(cast.nodes.len()));
                }
                let splits = (1..cast.size()).contains(&group.len());
                if splits { vec![FaultType::Partition { groups: vec![group] }] } else { Vec::new() }
            }
            Loss::Link(one, other) => {
                let at = |site| cast.such(&|node| self.nodes[node].site == Some(site));
                both_ways(at(one), at(other))
            }
            Loss::Isolation(_) | Loss::Node(_) | Loss::Site(_) => Vec::new(),
        }
    }

    /// Builds the faults for the one simulated node that represents all controllers. It is cut off from the servers
    /// that cannot use it, and crashes when the controllers lose their quorum.
    fn controller_faults(&self, steps: &[Step], cast: &Cast) -> Vec<FaultSpec> {
        let Some(MergedController { cut_off }) = &cast.controller else { return Vec::new() };
        let (node, mut faults) = (NodeId::at(cast.nodes.len()), Vec::new());
        let at = |count: usize| Time(count as u64 * SETTLE.0 * self.pace());
        for (count, servers) in cut_off.iter().enumerate() {
            // An isolated server is already behind a partition.
            let servers = servers.minus(cast.ids(&Damage::of(&steps[..count]).isolated));
            let (from, until) = (at(count), (count < steps.len()).then(|| at(count + 1)));
            let cuts = both_ways(servers, NodeSet::only(node));
            faults.extend(cuts.into_iter().map(|kind| FaultSpec::new(kind, from, until)));
        }
        if cut_off.len() <= steps.len() {
            let from = at(cut_off.len()).max(Time(STARTUP.0 * self.pace()));
            faults.push(FaultSpec::new(FaultType::crash(node), from, None));
        }
        faults
    }
}

fn both_ways(one: NodeSet, other: NodeSet) -> Vec<FaultType> {
    if one.is_empty() || other.is_empty() {
        return Vec::new();
    }
    vec![FaultType::Cut { from: one, to: other }, FaultType::Cut { from: other, to: one }]
}
