//! Tracks the roles and links in a run to determine whether a shard could acknowledge a write at a given time.

use super::SummaryWindow;
use crate::model::{NodeId, NodeSet, OnDemandRecovery, OutageCause, Rule, Span, Time, WritePath};
use crate::sim::{
    ActiveFaults, FaultKind, Reachability, Record, RecordDetail, RecordKind, SimulatedRun, WritePathChange,
};

/// The minimum message loss rate that can explain repeated write timeouts, in parts per million.
const LOSSY_LINK_PPM_MIN: u32 = 100_000;

/// The maximum number of running nodes for which every combination of crashes is tried.
const ENUMERATED_NODES_MAX: usize = 9;

/// The state that determines whether a node can acknowledge a write: its role, the nodes that it depends on, and
/// the peers that it can reach.
#[derive(Clone)]
struct NodeWriteStatus<'a> {
    id: NodeId,
    path: WritePath,
    rule: &'a Rule,
    epoch: u32,
    is_leader: bool,
    is_candidate: bool,
    /// The nodes that this node can exchange messages with, including itself. Empty if it is down or paused.
    reachable: NodeSet,
}

impl NodeWriteStatus<'_> {
    fn lacks_controllers(&self) -> bool {
        let (controllers, needed) = self.path.required_controllers;
        self.reachable.and(controllers).len() < needed.into()
    }

    /// Returns the stalled disks that leave too few controllers to record this node's appointment as leader.
    fn blocking_controller_disks(&self, stalled: NodeSet) -> Option<OutageCause> {
        let (controllers, needed) = self.path.required_controllers;
        let reachable = self.reachable.and(controllers);
        (reachable.minus(stalled).len() < needed.into())
            .then(|| OutageCause::DiskStalled(reachable.and(stalled)))
    }
}

/// The roles and reachability of all nodes at one point in a run.
#[derive(Clone)]
pub(crate) struct Connectivity<'a> {
    run: &'a dyn SimulatedRun,
    needs_leader: bool,
    nodes: Vec<NodeWriteStatus<'a>>,
    faults: ActiveFaults,
    /// The nodes that have acted as servers, rather than only as controllers or other helpers, at any time so far.
    servers: NodeSet,
    /// The nodes that acknowledge no writes, even if they are reachable.
    idle_replicas: NodeSet,
}

impl<'a> Connectivity<'a> {
    pub(super) fn new(run: &'a dyn SimulatedRun, needs_leader: bool) -> Self {
        let (rule, count) = (run.rule(), run.rule().nodes());
        let ((epoch, is_leader, is_candidate), reachable) = (Default::default(), NodeSet::full(count));
        let node = |id| NodeWriteStatus {
            id,
            path: WritePath::NON_SERVER,
            rule,
            epoch,
            is_leader,
            is_candidate,
            reachable,
        };
        Self {
            run,
            needs_leader,
            nodes: NodeId::all(count).map(node).collect(),
            faults: ActiveFaults::new(count).with_diskless_nodes(run.diskless_nodes()),
            servers: NodeSet::EMPTY,
            idle_replicas: NodeSet::EMPTY,
        }
    }

    /// Computes the connectivity at the time `at`.
    pub(crate) fn at_time(run: &'a dyn SimulatedRun, needs_leader: bool, at: Time) -> Self {
        Self::at_time_in_window(run, &SummaryWindow::default(), needs_leader, at)
    }

    /// Computes the connectivity at the time `at`, which must be in `window`.
    pub(crate) fn at_time_in_window(
        run: &'a dyn SimulatedRun,
        window: &SummaryWindow,
        needs_leader: bool,
        at: Time,
    ) -> Self {
        let (trace, mut state) = (run.trace(), Self::new(run, needs_leader));
        for index in window.record_indices(run, &[RecordKind::Fault, RecordKind::Role], trace.after(at)) {
            state.apply(&trace.records()[index]);
        }
        window
            .write_paths(run)
            .take_while(|change| change.at <= at)
            .for_each(|change| state.set_write_path(change));
        state
    }

    /// Deactivates the fault with the given index in the plan.
    pub(crate) fn without_fault(mut self, fault: usize) -> Self {
        self.faults.set_active(self.run.faults(), fault as u16, false);
        self.update_reach();
        self
    }

    /// Makes every node use the same quorum rule.
    pub(crate) fn with_rule(mut self, rule: &'a Rule) -> Self {
        self.nodes.iter_mut().for_each(|node| node.rule = rule);
        self
    }

    /// Applies the record of a fault or a change of role.
    pub(super) fn apply(&mut self, record: &Record) {
        let node = &mut self.nodes[record.node.index()];
        let detail = record.detail();
        if let RecordDetail::Role { role, epoch, leads } = detail {
            let role = self.run.spec().roles.get(usize::from(role));
            node.is_leader = leads && role.is_some_and(|role| role.is_stable_leader());
            (node.epoch, node.is_candidate) = (epoch, role.is_some_and(|role| role.rank == 1));
        } else if let RecordDetail::Fault { which, opens } = detail {
            self.faults.set_active(self.run.faults(), which as u16, opens);
            self.update_reach();
        }
    }

    pub(super) fn set_write_path(&mut self, change: &'a WritePathChange) {
        let node = &mut self.nodes[change.node.index()];
        (node.path, node.rule) = (change.path, &change.rule);
        if change.path.is_server {
            self.servers.insert(change.node);
        }
        if change.path.is_replicating {
            self.idle_replicas.remove(change.node);
        } else {
            self.idle_replicas.insert(change.node);
        }
    }

    fn update_reach(&mut self) {
        let reach = Reachability::new(self.run.plan(), &self.faults);
        self.nodes.iter_mut().for_each(|node| node.reachable = reach.connected_peers(node.id));
    }

    /// Returns why no node in a shard could acknowledge a write, or `None` if some node could.
    pub(crate) fn outage_cause(&self, shard: NodeSet) -> Option<OutageCause> {
        let nodes = shard.iter().map(|id| &self.nodes[id.index()]);
        let servers = nodes.filter(|node| node.path.is_server && !node.reachable.is_empty());
        if servers.clone().next().is_none() {
            return Some(OutageCause::NoServer);
        }
        if !self.needs_leader {
            let preempted =
                servers.clone().filter(|node| node.path.blocked_by == Some(OutageCause::CompetingProposers));
            let is_duel =
                preempted.filter(|node| self.write_blocker(node, node.reachable, u8::MAX).is_none()).count()
                    > 1;
            let blocker =
                least_severe_blocker(servers.map(|node| self.write_blocker(node, node.reachable, u8::MAX)));
            return blocker.or(is_duel.then_some(OutageCause::CompetingProposers));
        }
        let leaders =
            servers.clone().filter(|node| node.is_leader).map(|leader| self.leader_write_blocker(leader));
        if let cause @ (None
        | Some(
            OutageCause::WaitingForReplica(_)
            | OutageCause::TooFewInSync { .. }
            | OutageCause::ClientsCutOff(_)
            | OutageCause::DiskStalled(_),
        )) = least_severe_blocker(leaders.chain([Some(OutageCause::NoLeader)]))
        {
            return cause;
        }
        // Even a server that keeps its data in memory has to record its promotion on disk.
        let stalled_in_memory = self.faults.all_stalled_disks().minus(self.faults.stalled_disks());
        let unpromotable = stalled_in_memory.and(servers.clone().map(|node| node.id).collect());
        let as_successor = |node: &NodeWriteStatus<'_>| {
            self.write_blocker(node, node.reachable, u8::MAX)
                .or(node.lacks_controllers().then_some(OutageCause::ControllerUnreachable))
                .or_else(|| node.blocking_controller_disks(self.faults.stalled_disks()))
                .or(unpromotable.contains(node.id).then_some(OutageCause::DiskStalled(unpromotable)))
        };
        // A node that only asks for pre-votes has not left the epoch of a leader that is still running.
        let leader_epoch = servers.clone().filter(|node| node.is_leader).map(|leader| leader.epoch).max();
        let is_electing = servers.clone().any(|node| node.is_candidate && Some(node.epoch) > leader_epoch);
        least_severe_blocker(servers.map(as_successor)).or(Some(if is_electing {
            OutageCause::Electing
        } else {
            OutageCause::NoLeader
        }))
    }

    /// Returns the running server that an outage's `cause` is about, or else the one that reaches the most nodes, with its
    /// write path and quorum rule.
    pub(crate) fn best_placed_server(
        &self,
        shard: NodeSet,
        cause: OutageCause,
    ) -> Option<(NodeId, WritePath, &'a Rule)> {
        let nodes = shard.iter().map(|id| &self.nodes[id.index()]);
        let servers = nodes.filter(|node| node.path.is_server && !node.reachable.is_empty());
        let best = servers.min_by_key(|node| {
            let blocker = self.write_blocker(node, node.reachable, u8::MAX);
            let is_meant =
                blocker == Some(cause) || node.is_leader && self.leader_write_blocker(node) == Some(cause);
            (!is_meant, !(is_meant && node.is_leader), blocker.is_some(), usize::MAX - node.reachable.len())
        })?;
        Some((best.id, best.path, best.rule))
    }

    /// Returns whether a primary acknowledges writes by itself once it has waited long enough for its replicas.
    pub(crate) fn falls_back(&self, node: NodeId) -> bool {
        matches!(self.nodes[node.index()].path.on_demand, Some(OnDemandRecovery::Fallback(_)))
    }

    /// Returns the connectivity if only `kept` were running.
    fn restricted_to(&self, kept: NodeSet) -> Self {
        let mut rest = self.clone();
        for node in &mut rest.nodes {
            node.reachable = if kept.contains(node.id) { node.reachable.and(kept) } else { NodeSet::EMPTY };
        }
        rest
    }

    /// Returns whether every shard could write, at least after an election, if only `kept` were running.
    pub(crate) fn survives_with(&self, kept: NodeSet, shards: &[NodeSet]) -> bool {
        let rest = self.restricted_to(kept);
        shards.iter().filter_map(|shard| rest.outage_cause(*shard)).all(|cause| {
            matches!(
                cause,
                OutageCause::NoLeader
                    | OutageCause::Electing
                    | OutageCause::CompetingProposers
                    | OutageCause::NoProposal(_)
            )
        })
    }

    /// Returns the timeout after which a shard recovers from its outage, if that only begins once a request waits.
    pub(super) fn on_demand_timeout(&self, shard: NodeSet) -> Option<Span> {
        let (cause, healthy) = (self.outage_cause(shard)?, shard.minus(self.faults.stalled_disks()));
        match (shard.iter().find_map(|node| self.nodes[node.index()].path.on_demand)?, cause) {
            (
                OnDemandRecovery::Failover(timeout),
                OutageCause::NoLeader | OutageCause::BlockedOnCoordinator(_),
            )
            | (OnDemandRecovery::Fallback(timeout), OutageCause::WaitingForReplica(_)) => Some(timeout),
            (OnDemandRecovery::StallFailover(timeout), OutageCause::DiskStalled(_)) => {
                self.survives_with(healthy, &[shard]).then_some(timeout)
            }
            _ => None,
        }
    }

    /// Returns how many more crashes the cluster [survives](Self::survives_with), whichever nodes they hit. Returns
    /// `None` if it cannot write as it is, or if there are too many nodes.
    pub(crate) fn spare_crashes(&self, shards: &[NodeSet]) -> Option<u32> {
        let running =
            Vec::from_iter(self.nodes.iter().filter(|node| !node.reachable.is_empty()).map(|node| node.id));
        let survives = |crashed: &u32| {
            let kept = running.iter().enumerate().filter(|(bit, _)| crashed >> bit & 1 == 0);
            self.survives_with(kept.map(|(_, node)| *node).collect(), shards)
        };
        let count = Some(running.len()).filter(|count| *count <= ENUMERATED_NODES_MAX)? as u32;
        let of_size = |size| (0..1_u32 << count).filter(move |crashed| crashed.count_ones() == size);
        (0..=count).take_while(|size| of_size(*size).all(|crashed| survives(&crashed))).last()
    }

    /// Returns whether `node` could acknowledge a write with the help of `helpers` alone.
    pub(crate) fn can_write_within(&self, node: NodeId, helpers: NodeSet) -> bool {
        self.restricted_to(helpers).writable_nodes().iter().any(|(writer, _)| *writer == node)
    }

    /// Returns the running nodes that can exchange messages with `node`, including itself.
    pub(crate) fn reach_of(&self, node: NodeId) -> NodeSet {
        self.nodes[node.index()].reachable
    }

    /// Returns whether a leader reaches too few followers for a quorum.
    pub(crate) fn lacks_followers(&self, leader: NodeId) -> bool {
        matches!(self.leader_write_blocker(&self.nodes[leader.index()]), Some(OutageCause::NoQuorum(_)))
    }

    /// Returns whether `leader` was running and could reach a quorum at all times from `since` until the event `end`. In a
    /// protocol without quorums, it must reach its controllers and its successor.
    pub(super) fn could_keep_leading(
        run: &'a dyn SimulatedRun,
        leader: NodeId,
        successor: NodeId,
        since: Time,
        end: u32,
    ) -> bool {
        let paths = &run.write_paths()[..run.write_paths().partition_point(|change| change.event < end)];
        let change = paths.iter().rfind(|change| change.node == leader);
        let Some((change, until)) = change.zip(run.trace().time_of(end)) else { return false };
        let starts = run.faults().iter().map(|fault| fault.from).filter(|at| (since..=until).contains(at));
        starts.chain([since.min(until)]).all(|at| {
            let mut state = Self::new(run, true);
            state.set_write_path(change);
            let mut active = run.faults().iter().zip(0..).filter(|(fault, _)| fault.lasts_at(at));
            active.clone().for_each(|(_, which)| state.faults.set_active(run.faults(), which, true));
            state.update_reach();
            let node = &state.nodes[leader.index()];
            let is_in_touch = if node.path.quorum_phase_mask == 0 {
                node.reachable.contains(successor)
            } else {
                node.rule.voters().contains(leader)
            };
            is_in_touch
                && node.reachable.contains(leader)
                && !node.lacks_controllers()
                && !active.any(|(fault, _)| fault.kind == FaultKind::AgentPause { node: leader })
                && !matches!(
                    state.leader_write_blocker(node),
                    Some(
                        OutageCause::NoQuorum(_)
                            | OutageCause::WaitingForReplica(_)
                            | OutageCause::DiskStalled(_)
                    )
                )
        })
    }

    /// Returns the nodes that could acknowledge a write, each with the servers that it can reach.
    pub(crate) fn writable_nodes(&self) -> Vec<(NodeId, NodeSet)> {
        let can_write = |node: &NodeWriteStatus<'_>| match self.needs_leader {
            true => node.is_leader && self.leader_write_blocker(node).is_none(),
            false => self.write_blocker(node, node.reachable, u8::MAX).is_none(),
        };
        let up = self.nodes.iter().filter(|node| node.path.is_server && !node.reachable.is_empty());
        let servers: NodeSet = up.clone().map(|node| node.id).collect();
        up.filter(|node| can_write(node)).map(|node| (node.id, node.reachable.and(servers))).collect()
    }

    /// Returns the servers that can reach a writable node in every shard.
    pub(crate) fn available_servers(&self, shards: &[NodeSet]) -> NodeSet {
        let writers = self.writable_nodes();
        let of_shard = |shard: &NodeSet| {
            let own = writers.iter().filter(|(node, _)| shard.contains(*node));
            own.fold(NodeSet::EMPTY, |all, (_, reach)| all.or(*reach))
        };
        shards.iter().map(of_shard).fold(NodeSet::full(self.nodes.len()), NodeSet::and)
    }

    /// Splits the servers into available and unavailable servers. Returns `None` if either set is empty or a split
    /// brain makes the division ambiguous.
    pub(crate) fn split_by_availability(&self, shards: &[NodeSet]) -> Option<[NodeSet; 2]> {
        let served = self.available_servers(shards);
        let is_split = self.writable_nodes().iter().all(|(_, reach)| !served.minus(*reach).is_empty());
        Some([served, self.servers.minus(served)])
            .filter(|sides| !is_split && !sides.contains(&NodeSet::EMPTY))
    }

    /// Returns the reachable, required and total votes for the writable node that reaches the fewest votes. Returns
    /// `None` unless quorums are defined by vote thresholds.
    pub(crate) fn vote_margin(&self) -> Option<(u32, u32, u32)> {
        let of_writer = |(id, _): (NodeId, NodeSet)| {
            let NodeWriteStatus { path, rule, reachable, .. } = &self.nodes[id.index()];
            let mut phases = (0..rule.phases().min(8))
                .filter(|phase| path.quorum_phase_mask >> phase & 1 == 1 && !path.may_vote_no);
            // A leader only needs the last phase.
            let phase = if self.needs_leader {
                phases.next_back()
            } else {
                phases.max_by_key(|phase| rule.threshold(*phase))
            }?;
            let (votes, needed) =
                rule.phase_expr(phase).is_none().then(|| rule.count(phase, reachable.and(path.voters)))?;
            Some((votes.0, needed.0, rule.weight(path.voters.and(rule.voters())).0))
        };
        self.writable_nodes().into_iter().filter_map(of_writer).min()
    }

    /// Returns a reason why writes may fail even though every shard has a writable node.
    pub(crate) fn degradation_cause(&self, shards: &[NodeSet]) -> Option<OutageCause> {
        let (reach, writers) = (Reachability::new(self.run.plan(), &self.faults), self.writable_nodes());
        let is_orphaned = |(node, _): &(NodeId, NodeSet)| self.nodes[node.index()].lacks_controllers();
        let round_trip = |node, peer| reach.round_trip(node, peer).0;
        let loss = |node, peer| u64::from(reach.loss_ppm(node, peer).max(reach.loss_ppm(peer, node)));
        let common_loss = reach.common_loss_ppm();
        let higher_losses = || reach.link_measures(LOSSY_LINK_PPM_MIN.max(common_loss + 1).into(), &loss);
        if shards.len() > 1 && !writers.is_empty() && self.available_servers(shards).is_empty() {
            Some(OutageCause::ShardsDisconnected)
        } else if !writers.is_empty() && writers.iter().all(is_orphaned) {
            Some(OutageCause::ControllerUnreachable)
        } else if let Some(us) = self.worst_required_link(shards, &reach.slow_round_trips(), &round_trip) {
            Some(OutageCause::SlowLinks(Span(us)))
        } else if let Some(ppm) = self.worst_required_link(shards, &higher_losses(), &loss) {
            Some(OutageCause::LossyLinks { ppm: ppm as u32, is_everywhere: false })
        } else if common_loss >= LOSSY_LINK_PPM_MIN {
            Some(OutageCause::LossyLinks { ppm: common_loss, is_everywhere: true })
        } else {
            // Some protocols make the node that handles a write wait for its own disk, even if a quorum has the write.
            let stalled = self.faults.stalled_disks().and(writers.iter().map(|(node, _)| *node).collect());
            (!stalled.is_empty()).then_some(OutageCause::DiskStalled(stalled))
        }
    }

    /// Returns the highest of the ascending `values` that `measure` gives for a link that a shard needs for writes. A
    /// link is needed if dropping all links that are at least as bad would cause an outage or change its cause.
    fn worst_required_link(
        &self,
        shards: &[NodeSet],
        values: &[u64],
        measure: &dyn Fn(NodeId, NodeId) -> u64,
    ) -> Option<u64> {
        let reach = Reachability::new(self.run.plan(), &self.faults);
        let is_needed = |value: &u64| {
            let mut better = self.clone();
            for node in &mut better.nodes {
                let is_better = |peer: &NodeId| *peer == node.id || measure(node.id, *peer) < *value;
                node.reachable = reach.connected_peers(node.id).iter().filter(is_better).collect();
            }
            shards.iter().any(|shard| better.outage_cause(*shard) != self.outage_cause(*shard))
        };
        values[..values.partition_point(is_needed)].last().copied()
    }

    /// Returns the nodes at which the clients are located, if some servers are available but every client is at a node
    /// that is cut off from them.
    pub(super) fn cut_off_clients(&self, shards: &[NodeSet]) -> Option<NodeSet> {
        let servers = Some(self.available_servers(shards)).filter(|servers| !servers.is_empty())?;
        let is_cut =
            |one, other| one != other && (self.faults.cuts(one, other) || self.faults.cuts(other, one));
        let homes = self.run.plan().clients.iter().map(|client| {
            client.target.filter(|home| client.local && servers.iter().all(|server| is_cut(*home, server)))
        });
        homes.collect::<Option<NodeSet>>().filter(|homes| !homes.is_empty())
    }

    /// Returns what prevents a leader from acknowledging a write. A leader only needs the last phase, in which
    /// nodes with later epochs do not participate.
    fn leader_write_blocker(&self, leader: &NodeWriteStatus<'_>) -> Option<OutageCause> {
        let followers = leader.reachable.iter().filter(|id| self.nodes[id.index()].epoch <= leader.epoch);
        self.write_blocker(leader, followers.collect(), 1 << leader.rule.phases().saturating_sub(1).min(7))
    }

    /// Returns what prevents a node from acknowledging a write, considering only `voters` and the phases in the bit
    /// mask `phases`.
    fn write_blocker(&self, node: &NodeWriteStatus<'_>, voters: NodeSet, phases: u8) -> Option<OutageCause> {
        let WritePath {
            coordinator,
            proposer,
            participants,
            required_replicas: (replicas, copies),
            client_nodes,
            blocked_by,
            ..
        } = node.path;
        let (rule, voters) = (node.rule, voters.and(node.path.voters));
        let phases = (0..rule.phases().min(8))
            .filter(|phase| (phases & node.path.quorum_phase_mask) >> phase & 1 == 1);
        if let Some(phase) = phases.clone().find(|phase| !rule.is_quorum(*phase, voters)) {
            // Nodes that vote no are reachable all the same. If they would complete a quorum, the supporters are awaited.
            let reached = if node.path.may_vote_no { node.reachable } else { voters };
            return Some(match rule.is_quorum(phase, reached) {
                true => OutageCause::WaitingForReplica(node.path.voters.and(rule.voters()).minus(reached)),
                false => OutageCause::NoQuorum(
                    rule.phase_expr(phase).is_none().then(|| rule.count(phase, reached)),
                ),
            });
        }
        let reach = match coordinator {
            Some(coordinator) if !rule.identities(node.reachable).contains(coordinator) => {
                return Some(OutageCause::BlockedOnCoordinator(coordinator));
            }
            Some(coordinator) if node.reachable.contains(coordinator) => {
                self.nodes[coordinator.index()].reachable
            }
            Some(_) | None => node.reachable,
        };
        let reach = self.run.rule().identities(reach);
        let replicating = reach.minus(self.idle_replicas.minus(NodeSet::only(node.id)));
        let has_copies = replicas.and(replicating).len() >= copies.into();
        let missing = if has_copies { participants } else { participants.or(replicas) };
        let missing = Some(missing.minus(replicating)).filter(|missing| !missing.is_empty());
        // A single preempted proposer does not block writes.
        blocked_by
            .filter(|cause| *cause != OutageCause::CompetingProposers)
            .or(proposer.filter(|proposer| !reach.contains(*proposer)).map(OutageCause::NoProposal))
            .or(missing.map(OutageCause::WaitingForReplica))
            .or((!client_nodes.is_empty() && client_nodes.and(reach).is_empty())
                .then_some(OutageCause::ClientsCutOff(client_nodes)))
            .or_else(|| self.blocking_disks(node, voters, phases))
    }

    /// Returns the stalled disks that keep `node` from acknowledging a write, given that it reaches all the nodes it needs.
    fn blocking_disks(
        &self,
        node: &NodeWriteStatus<'_>,
        voters: NodeSet,
        mut phases: impl Iterator<Item = usize>,
    ) -> Option<OutageCause> {
        let stalled =
            Some(self.faults.stalled_disks().and(node.reachable)).filter(|stalled| !stalled.is_empty())?;
        let WritePath { coordinator, participants, required_replicas: (replicas, copies), .. } = node.path;
        // Without a quorum, a primary relies on its own disk.
        let own = node.path.needs_own_disk || self.needs_leader && node.path.quorum_phase_mask == 0;
        let mut needed = participants.or(coordinator.into_iter().chain(own.then_some(node.id)).collect());
        if phases.any(|phase| !node.rule.is_quorum(phase, voters.minus(stalled))) {
            needed = needed.or(voters.and(node.rule.voters()));
        }
        if replicas.and(node.reachable).minus(stalled).len() < copies.into() {
            needed = needed.or(replicas);
        }
        Some(needed.and(stalled)).filter(|blocking| !blocking.is_empty()).map(OutageCause::DiskStalled)
    }
}

/// Returns the blocker of the node that is closest to acknowledging a write, or `None` if any node is unblocked.
fn least_severe_blocker(blockers: impl Iterator<Item = Option<OutageCause>>) -> Option<OutageCause> {
    let distance = |cause: &OutageCause| match cause {
        OutageCause::WaitingForReplica(missing) => (0, missing.len() as u32),
        OutageCause::TooFewInSync { .. } | OutageCause::ClientsCutOff(_) | OutageCause::DiskStalled(_) => {
            (1, 0)
        }
        OutageCause::NoQuorum(votes) => {
            (3, votes.map_or(0, |(have, needed)| needed.0.saturating_sub(have.0)))
        }
        OutageCause::NoServer
        | OutageCause::NoLeader
        | OutageCause::Electing
        | OutageCause::CompetingProposers
        | OutageCause::NoProposal(_)
        | OutageCause::LockHeld(_)
        | OutageCause::BlockedOnCoordinator(_)
        | OutageCause::ControllerUnreachable
        | OutageCause::ShardsDisconnected
        | OutageCause::SlowLinks(_)
        | OutageCause::LossyLinks { .. }
        | OutageCause::Recovering
        | OutageCause::Other => (2, 0),
    };
    blockers.collect::<Option<Vec<_>>>()?.into_iter().min_by_key(distance)
}
