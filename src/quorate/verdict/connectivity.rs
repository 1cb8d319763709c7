//! Follows the roles and links of a run, and says whether a shard could acknowledge a write at a moment.

use crate::model::{Manner, NodeId, NodeSet, OutageCause, Rule, WritePath};
use crate::sim::{Cluster, Detail, PathChange, Record, Weather};

/// What is known of a node.
#[derive(Clone)]
struct Node<'a> {
    path: WritePath,
    rule: &'a Rule,
    epoch: u32,
    leads: bool,
    is_candidate: bool,
    is_crashed: bool,
    /// The nodes that it can exchange messages with, itself included; none if it is down or paused.
    reach: NodeSet,
}

/// The state of all nodes after some records of a run.
pub(super) struct Connectivity<'a> {
    run: &'a dyn Cluster,
    needs_leader: bool,
    nodes: Vec<Node<'a>>,
    faults: Weather,
    is_reach_outdated: bool,
}

impl<'a> Connectivity<'a> {
    pub(super) fn new(run: &'a dyn Cluster, needs_leader: bool) -> Self {
        let (rule, count) = (run.rule(), run.rule().nodes());
        let (epoch, leads, is_candidate, reach) = Default::default();
        let node = Node { path: WritePath::NONE, rule, epoch, leads, is_candidate, is_crashed: true, reach };
        Self {
            run,
            needs_leader,
            nodes: vec![node; count],
            faults: Weather::new(count),
            is_reach_outdated: true,
        }
    }

    /// Applies the record of a fault, a crash, a start or a change of role.
    pub(super) fn apply(&mut self, record: &Record) {
        let (plan, node) = (self.run.plan(), &mut self.nodes[record.node.index()]);
        let detail = record.detail();
        if let Detail::Role { role, epoch, leads } = detail {
            let role = self.run.spec().roles.get(usize::from(role));
            node.leads = leads && role.is_some_and(|role| role.is_office());
            (node.epoch, node.is_candidate) = (epoch, role.is_some_and(|role| role.rank == 1));
            return;
        }
        self.is_reach_outdated = true;
        if let Detail::Fault { which, opens } = detail {
            if plan.manner(&plan.faults[which]) != Manner::Agent {
                self.faults.turn(&plan.faults, which as u16, opens);
            }
        } else {
            node.is_crashed = detail != Detail::Boot;
        }
    }

    pub(super) fn set_path(&mut self, change: &'a PathChange) {
        let node = &mut self.nodes[change.node.index()];
        (node.path, node.rule) = (change.path, &change.rule);
    }

    fn update_reach(&mut self) {
        let (plan, faults) = (self.run.plan(), &self.faults);
        let is_up =
            |id: &NodeId| !self.nodes[id.index()].is_crashed && !faults.holds(&plan.faults, *id, false);
        let up: NodeSet = NodeId::all(self.nodes.len()).filter(is_up).collect();
        // Links that behave like TCP send again what is lost.
        let is_silent = !plan.network.fifo && faults.loss_ppm() + plan.network.loss_ppm >= 1_000_000;
        for (id, node) in NodeId::all(self.nodes.len()).zip(&mut self.nodes) {
            let is_linked = |other: &NodeId| {
                *other == id || !is_silent && !faults.cuts(id, *other) && !faults.cuts(*other, id)
            };
            node.reach = if up.contains(id) { up.iter().filter(is_linked).collect() } else { NodeSet::EMPTY };
        }
    }

    /// The reason why no node of a shard could acknowledge a write; `None` if one could.
    pub(super) fn outage(&mut self, shard: NodeSet) -> Option<OutageCause> {
        if std::mem::take(&mut self.is_reach_outdated) {
            self.update_reach();
        }
        let nodes = shard.iter().map(|id| &self.nodes[id.index()]);
        let servers = nodes.filter(|node| node.path.is_server && !node.reach.is_empty());
        if servers.clone().next().is_none() {
            return Some(OutageCause::NoServer);
        }
        if !self.needs_leader {
            let preempted =
                servers.clone().filter(|node| node.path.obstacle == Some(OutageCause::CompetingProposers));
            let is_duel = preempted.filter(|node| self.lack(node, node.reach, u8::MAX).is_none()).count() > 1;
            let lack = least(servers.map(|node| self.lack(node, node.reach, u8::MAX)));
            return lack.or(is_duel.then_some(OutageCause::CompetingProposers));
        }
        let leaders = servers.clone().filter(|node| node.leads).map(|leader| self.leader_lack(leader));
        if let cause @ (None | Some(OutageCause::WaitingForReplica(_) | OutageCause::TooFewInSync { .. })) =
            least(leaders.chain([Some(OutageCause::NoLeader)]))
        {
            return cause;
        }
        let as_successor = |node: &Node<'_>| {
            let (controllers, needed) = node.path.controllers;
            let is_cut_off = node.reach.and(controllers).len() < needed.into();
            self.lack(node, node.reach, u8::MAX).or(is_cut_off.then_some(OutageCause::ControllerUnreachable))
        };
        let is_electing = servers.clone().any(|node| node.is_candidate);
        least(servers.map(as_successor)).or(Some(if is_electing {
            OutageCause::Electing
        } else {
            OutageCause::NoLeader
        }))
    }

    /// The nodes that could acknowledge a write, each with the servers that it reaches.
    pub(super) fn writers(&mut self) -> Vec<(NodeId, NodeSet)> {
        self.update_reach();
        let can_write = |node: &Node<'_>| match self.needs_leader {
            true => node.leads && self.leader_lack(node).is_none(),
            false => self.lack(node, node.reach, u8::MAX).is_none(),
        };
        let nodes = NodeId::all(self.nodes.len()).zip(&self.nodes);
        let up = nodes.filter(|(_, node)| node.path.is_server && !node.reach.is_empty());
        let servers: NodeSet = up.clone().map(|(id, _)| id).collect();
        up.filter(|(_, node)| can_write(node)).map(|(id, node)| (id, node.reach.and(servers))).collect()
    }

    /// Whether the links between a node and all of the `others` are cut.
    pub(super) fn is_cut_off(&self, node: NodeId, others: NodeSet) -> bool {
        others
            .iter()
            .all(|other| other != node && (self.faults.cuts(node, other) || self.faults.cuts(other, node)))
    }

    /// What a leader lacks. It only needs the last phase, in which nodes of later epochs take no part.
    fn leader_lack(&self, leader: &Node<'_>) -> Option<OutageCause> {
        let followers = leader.reach.iter().filter(|id| self.nodes[id.index()].epoch <= leader.epoch);
        self.lack(leader, followers.collect(), 1 << leader.rule.phases().saturating_sub(1).min(7))
    }

    /// What a node lacks on its write path, if it needs some `phases` and counts only some `voters`.
    fn lack(&self, node: &Node<'_>, voters: NodeSet, phases: u8) -> Option<OutageCause> {
        let WritePath { coordinator, participants, replicas: (replicas, copies), obstacle, .. } = node.path;
        let (rule, voters) = (node.rule, voters.and(node.path.voters));
        let mut phases =
            (0..rule.phases().min(8)).filter(|phase| (phases & node.path.phases) >> phase & 1 == 1);
        if let Some(phase) = phases.find(|phase| !rule.is_quorum(*phase, voters)) {
            return Some(OutageCause::NoQuorum(
                rule.other(phase).is_none().then(|| rule.count(phase, voters)),
            ));
        }
        let reach = match coordinator {
            Some(coordinator) if !rule.identities(node.reach).contains(coordinator) => {
                return Some(OutageCause::BlockedOnCoordinator(coordinator));
            }
            Some(coordinator) if node.reach.contains(coordinator) => self.nodes[coordinator.index()].reach,
            Some(_) | None => node.reach,
        };
        let reach = self.run.rule().identities(reach);
        let missing =
            if replicas.and(reach).len() < copies.into() { participants.or(replicas) } else { participants };
        let missing = Some(missing.minus(reach)).filter(|missing| !missing.is_empty());
        // One preempted proposer is no obstacle.
        obstacle
            .filter(|cause| *cause != OutageCause::CompetingProposers)
            .or(missing.map(OutageCause::WaitingForReplica))
    }
}

/// `None` if any node lacks nothing, or else what the node lacks that is nearest to acknowledging a write.
fn least(lacks: impl Iterator<Item = Option<OutageCause>>) -> Option<OutageCause> {
    let distance = |cause: &OutageCause| match cause {
        OutageCause::WaitingForReplica(missing) => (0, missing.len() as u32),
        OutageCause::TooFewInSync { .. } => (1, 0),
        OutageCause::NoQuorum(votes) => {
            (3, votes.map_or(0, |(have, needed)| needed.0.saturating_sub(have.0)))
        }
        OutageCause::NoServer
        | OutageCause::NoLeader
        | OutageCause::Electing
        | OutageCause::CompetingProposers
        | OutageCause::BlockedOnCoordinator(_)
        | OutageCause::ControllerUnreachable
        | OutageCause::Other => (2, 0),
    };
    lacks.collect::<Option<Vec<_>>>()?.into_iter().min_by_key(distance)
}
