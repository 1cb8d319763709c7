//! Translates the failure steps of a table row into simulator faults.

use crate::model::{NodeId, NodeSet, Span, Time};
use crate::scenario::Scenario;
use crate::sim::{Fault, FaultKind, Shutdown};
use crate::survive::model::failure_state::FailureState;
use crate::survive::model::{Cluster, FailedComponent, FailureStep};
use crate::survive::simulation::{
    FAILURE_STEP_INTERVAL, MergedController, NodeMapping, REPLICATION_LAG, UNSCALED_LATENCY_MAX,
};

/// How long a simulated controller runs even if it never has a quorum, because the protocols need it in order to start.
const CONTROLLER_STARTUP_TIME: Span = Span::ms(700);

impl Cluster {
    /// Returns the only nodes that store an acknowledged write that the failure can lose. The result is empty if no
    /// write is lost, or if there is not exactly one failure step.
    pub(super) fn lost_write_holders(&self, steps: &[FailureStep], leader: Option<usize>) -> Vec<usize> {
        let holders = self
            .validate_and_build_rule()
            .ok()
            .filter(|_| steps.len() == 1)
            .and_then(|rule| rule.lost_write_holders(steps));
        let leader = leader.filter(|_| self.system.elects_leader());
        holders.filter(|holders| leader.is_none_or(|leader| leader == holders[0])).unwrap_or_default()
    }

    /// Returns whether the write is only lost if replication lags. An isolated primary loses its own writes without
    /// any lag.
    pub(super) fn needs_replication_lag(&self, steps: &[FailureStep], holders: &[usize]) -> bool {
        holders.len() > 1 || holders.first().is_some_and(|holder| self.failed_nodes(steps).contains(holder))
    }

    /// Builds the simulator faults for `steps`. Nodes that are not running crash at time zero. To simulate
    /// replication lag, messages from the `holders` to other replicas are dropped just before the first step.
    pub(super) fn simulator_faults(
        &self,
        steps: &[FailureStep],
        holders: &[usize],
        mapping: &NodeMapping,
    ) -> Vec<Fault> {
        let mut faults = mapping.setup_faults.clone();
        let mut down = NodeSet::EMPTY;
        let (at, holding) =
            (|time: u64| Time(time * self.timeout_scale_factor()), mapping.simulated_ids(holders));
        if self.needs_replication_lag(steps, holders) {
            let to = mapping
                .ids_where(&|node| !self.system.has_external_failover() || !self.nodes[node].arbiter)
                .minus(holding);
            let (from, until) = (
                at(FAILURE_STEP_INTERVAL.0 - REPLICATION_LAG.0),
                Some(at(FAILURE_STEP_INTERVAL.0 + 2 * UNSCALED_LATENCY_MAX.0)),
            );
            faults.push(Fault::new(FaultKind::Cut { from: holding, to }, from, until));
        }
        let mut crash = |nodes: NodeSet, from, shutdown, faults: &mut Vec<Fault>| {
            for node in nodes.minus(down).iter() {
                // In Cassandra, the write is only lost once the nodes that stored it are replaced by empty nodes.
                let amnesia = self.system.has_token_ring() && holding.contains(node);
                let (kind, until) = (
                    FaultKind::Crash { node, amnesia, shutdown },
                    amnesia.then(|| at(2 * FAILURE_STEP_INTERVAL.0)),
                );
                faults.push(Fault::new(kind, from, until));
            }
            down = down.or(nodes);
        };
        for node in (0..self.nodes.len()).filter(|node| !self.nodes[*node].started) {
            crash(mapping.simulated_ids(&[node]), Time(0), Shutdown::Killed, &mut faults);
        }
        for (number, step) in (1..).zip(steps) {
            let shutdown = if step.clean {
                self.system.descriptor().simulation_model.clean_shutdown_fault
            } else {
                Shutdown::Killed
            };
            // A crashed leader's last messages arrive before the links fail. Otherwise, its last entry could exist only
            // on a voter that cannot lead, from which no node in the model would fetch it.
            let has_crashes = step.losses.iter().any(|loss| !loss.is_network_failure());
            let from =
                at(number * FAILURE_STEP_INTERVAL.0 + u64::from(has_crashes) * 2 * UNSCALED_LATENCY_MAX.0);
            for loss in &step.losses {
                crash(
                    mapping.simulated_ids(&self.nodes_failed_by(*loss)),
                    at(number * FAILURE_STEP_INTERVAL.0),
                    shutdown,
                    &mut faults,
                );
                faults.extend(
                    self.network_faults(*loss, mapping).into_iter().map(|kind| Fault::new(kind, from, None)),
                );
            }
        }
        faults.extend(self.controller_faults(steps, mapping));
        faults
    }

    /// Returns the network faults that simulate a failed link or an isolated node.
    fn network_faults(&self, loss: FailedComponent, mapping: &NodeMapping) -> Vec<FaultKind> {
        match loss {
            FailedComponent::Isolation(node) if self.system.has_external_failover() => {
                let island = self.nodes_failing_with(node);
                let (mut group, is_arbiter) =
                    (mapping.simulated_ids(&island), |node: &usize| self.nodes[*node].arbiter);
                let has_majority = 2 * island.into_iter().filter(is_arbiter).count()
                    > (0..self.nodes.len()).filter(is_arbiter).count();
                if mapping.controller.is_some() && has_majority {
                    group.insert(NodeId::at(mapping.nodes.len()));
                }
                let splits = (1..mapping.node_count()).contains(&group.len());
                if splits { vec![FaultKind::Partition { groups: vec![group] }] } else { Vec::new() }
            }
            FailedComponent::Link(one, other) => {
                let at = |site| mapping.ids_where(&|node| self.nodes[node].site == Some(site));
                bidirectional_cut(at(one), at(other))
            }
            FailedComponent::Isolation(_) | FailedComponent::Node(_) | FailedComponent::Site(_) => Vec::new(),
        }
    }

    /// Builds the faults for the one simulated node that represents all controllers. It is cut off from the servers
    /// that cannot use it, and crashes when the controllers lose their quorum.
    fn controller_faults(&self, steps: &[FailureStep], mapping: &NodeMapping) -> Vec<Fault> {
        let Some(MergedController { cut_off_servers_by_step }) = &mapping.controller else {
            return Vec::new();
        };
        let (node, mut faults) = (NodeId::at(mapping.nodes.len()), Vec::new());
        let at = |count: usize| Time(count as u64 * FAILURE_STEP_INTERVAL.0 * self.timeout_scale_factor());
        for (count, servers) in cut_off_servers_by_step.iter().enumerate() {
            // An isolated server is already behind a partition.
            let servers = servers
                .minus(mapping.simulated_ids(&FailureState::from_steps(&steps[..count]).isolated_nodes));
            let (from, until) = (at(count), (count < steps.len()).then(|| at(count + 1)));
            let cuts = bidirectional_cut(servers, NodeSet::only(node));
            faults.extend(cuts.into_iter().map(|kind| Fault::new(kind, from, until)));
        }
        if cut_off_servers_by_step.len() <= steps.len() {
            let from = at(cut_off_servers_by_step.len())
                .max(Time(CONTROLLER_STARTUP_TIME.0 * self.timeout_scale_factor()));
            faults.push(Fault::new(FaultKind::crash(node), from, None));
        }
        faults
    }
}

/// Returns whether a scenario's start, duration and faults have the timing that [`Cluster::run`] gives to one or more
/// failure steps. Stored links have no other record of being a row, and the table is too slow to compute for each
/// caption.
pub(crate) fn has_row_schedule(run: &Scenario) -> bool {
    let (interval, latency) = (FAILURE_STEP_INTERVAL.0, UNSCALED_LATENCY_MAX.0);
    [0, REPLICATION_LAG.0].into_iter().any(|lag| {
        let start = interval - latency - lag;
        let pace = (run.start.0 / start).max(1);
        let steps = (run.duration.0 / (interval * pace)).saturating_sub(2);
        let is_step = |at: Time| {
            [0, 2 * latency * pace].contains(&(at.0 % (interval * pace))) && at.0 / (interval * pace) <= steps
        };
        let fits = |fault: &Fault| {
            // Nothing recovers in a row. A cut only models lag or a controller's reach, and an empty node is a new one.
            let may_end =
                matches!(fault.kind, FaultKind::Cut { .. } | FaultKind::Crash { amnesia: true, .. });
            let early = [(interval - lag) * pace, CONTROLLER_STARTUP_TIME.0 * pace];
            (is_step(fault.from) || early.contains(&fault.from.0)) && (fault.until.is_none() || may_end)
        };
        (run.start.0, run.duration.0) == (start * pace, (steps + 2) * interval * pace)
            && steps > 0
            && run.faults.iter().all(fits)
    })
}

fn bidirectional_cut(one: NodeSet, other: NodeSet) -> Vec<FaultKind> {
    if one.is_empty() || other.is_empty() {
        return Vec::new();
    }
    vec![FaultKind::Cut { from: one, to: other }, FaultKind::Cut { from: other, to: one }]
}
