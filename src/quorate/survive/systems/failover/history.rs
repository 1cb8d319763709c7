//! Computes the states that a primary-replica cluster passes through during a sequence of failures.
//!
//! Timing decides which replica is promoted and which arbiter leads the others. The analysis explores every
//! possibility, and gives a definite answer only if they all agree.

use super::{FailoverPolicy, FailoverState, NodeConnectivity, nodes_where};
use crate::model::{NodeId, NodeSet};
use crate::scenario::{InputError, words};
use crate::survive::model::check::{invalid_value_error, node_list_error};
use crate::survive::model::failure_state::{FailureState, NO_SITE};
use crate::survive::model::{Answer, Attribute, Cluster, FailureStep, Member, System};
use std::cell::{Ref, RefCell};

/// One possible change of the cluster's state in response to a failure step.
#[derive(Clone, Copy)]
pub(super) struct Transition {
    pub(super) before: FailoverState,
    pub(super) after: FailoverState,
}

/// The fault-tolerance rule for a system with a primary and replicas.
pub(in crate::survive) struct FailoverRule {
    pub(super) failover_policy: Box<dyn FailoverPolicy>,
    pub(super) system: System,
    pub(super) nodes: Vec<Member>,
    /// For each node, the nodes that fail with it.
    fails_together_with: Vec<NodeSet>,
    /// The servers that replicate the data.
    pub(super) servers: NodeSet,
    /// The primary before any failure.
    pub initial_primary: NodeId,
    /// The failure steps of the latest query and their transitions. They are cached because the next query usually
    /// starts with the same steps.
    cached_transitions: RefCell<(Vec<FailureStep>, Vec<Vec<Transition>>)>,
}

impl FailoverRule {
    pub(in crate::survive::systems) fn new<C: FailoverPolicy + 'static>(
        cluster: &Cluster,
        controller: fn(&Cluster) -> Result<C, InputError>,
    ) -> Result<Self, InputError> {
        let (system, ids) = (cluster.system, || NodeId::all(cluster.nodes.len()));
        let arbiters = cluster.nodes.iter().filter(|node| node.arbiter).count();
        if arbiters == 0 && system.has(Attribute::Arbiter) {
            let expected = match system.has_controller() {
                true => words!("a list with at least 1 arbiter, which represents the store or a controller"),
                false => words!("a list with at least 1 arbiter, which is a sentinel"),
            };
            return Err(node_list_error(expected, 0));
        }
        let is_single = system.has_controller() && arbiters == 1;
        if let Some(index) = cluster.nodes.iter().position(|node| is_single && node.arbiter && !node.started)
        {
            let expected = words!("omitted for the only store member or controller");
            return Err(invalid_value_error(&format!("nodes[{index}].started"), false, expected));
        }
        let servers = nodes_where(&cluster.nodes, |node| !node.arbiter);
        let initial_primary = servers.iter().find(|id| cluster.nodes[id.index()].started);
        let initial_primary = initial_primary
            .ok_or_else(|| node_list_error(words!("a list with at least 1 server that has started"), 0))?;
        let fails_together_with = ids()
            .map(|id| cluster.nodes_failing_with(id.index()).into_iter().map(NodeId::at).collect())
            .collect();
        Ok(Self {
            failover_policy: Box::new(controller(cluster)?),
            system,
            nodes: cluster.nodes.clone(),
            fails_together_with,
            servers,
            initial_primary,
            cached_transitions: RefCell::default(),
        })
    }

    /// Returns the nodes that fail together with any of `nodes`.
    pub(super) fn nodes_failing_with(&self, nodes: &[usize]) -> NodeSet {
        nodes
            .iter()
            .filter_map(|node| self.fails_together_with.get(*node).copied())
            .fold(NodeSet::EMPTY, NodeSet::or)
    }

    pub(crate) fn connectivity_after(&self, steps: &[FailureStep]) -> NodeConnectivity {
        self.connectivity_in(&FailureState::from_steps(steps))
    }

    pub(super) fn connectivity_in(&self, damage: &FailureState) -> NodeConnectivity {
        let running = nodes_where(&self.nodes, |node| {
            node.started && damage.failed_sites >> node.site_index() & 1 == 0
        });
        let up = running.minus(self.nodes_failing_with(&damage.failed_nodes));
        let reach = |id: NodeId| {
            let places = if up.contains(id) {
                damage.directly_reachable(self.nodes[id.index()].site_index())
            } else {
                0
            };
            let reached = if places == damage.directly_reachable(NO_SITE) {
                up
            } else {
                up.and(nodes_where(&self.nodes, |other| places >> other.site_index() & 1 == 1))
            };
            let islands = damage.isolated_nodes.iter().filter_map(|node| self.fails_together_with.get(*node));
            islands.fold(reached, |reached, island| {
                if island.contains(id) { reached.and(*island) } else { reached.minus(*island) }
            })
        };
        NodeConnectivity {
            servers: self.servers,
            arbiters: nodes_where(&self.nodes, |node| node.arbiter),
            running: up,
            reachable_by_node: NodeId::all(self.nodes.len()).map(reach).collect(),
            registered_servers: NodeSet::EMPTY,
            promotion_winner: None,
        }
    }

    /// Computes the transition from `before` to the next stable state. In a clean shutdown, `draining` is the
    /// network over which the primary can send its last writes.
    fn next_transition(
        &self,
        net: &NodeConnectivity,
        before: FailoverState,
        draining: Option<&NodeConnectivity>,
    ) -> Transition {
        let mut after = self.failover_policy.settle(net, &before);
        let has_drained = draining
            .is_some_and(|links| links.reachable_from(before.primary).contains(after.primary))
            && self.failover_policy.drains()
            && !net.running.contains(before.primary);
        if has_drained && before.in_sync_replicas.contains(after.primary) {
            after.replicas_with_lost_write = None;
        }
        // A further failure does not confirm an uncertain promotion.
        if self.accepts_writes(&before) == Answer::Depends && after.verdict.accepts_writes() {
            (after.verdict, after.tally, after.explanation) =
                (before.verdict, before.tally, before.explanation);
        }
        Transition { before, after }
    }

    pub(super) const fn accepts_writes(&self, state: &FailoverState) -> Answer {
        state.verdict.capabilities(self.system).writes
    }

    /// Returns the transitions from `states` to each distinct stable state. The first transition is the one in
    /// which the first eligible replica wins any promotion.
    fn possible_transitions(
        &self,
        mut net: NodeConnectivity,
        states: &[FailoverState],
        draining: Option<&NodeConnectivity>,
    ) -> Vec<Transition> {
        let registrations = match self.system.has_controller() {
            true => net.possible_registered_servers(self.failover_policy.forwards()),
            false => vec![NodeSet::EMPTY],
        };
        let mut all: Vec<Transition> = Vec::new();
        for (before, registered) in
            states.iter().flat_map(|state| registrations.iter().map(move |own| (*state, *own)))
        {
            net.registered_servers = registered;
            for winner in std::iter::once(None).chain(net.servers.and(net.running).iter().map(Some)) {
                net.promotion_winner = winner;
                let next = self.next_transition(&net, before, draining);
                if all.iter().all(|known| !known.after.is_equivalent_to(&next.after)) {
                    all.push(next);
                }
                if next.after.primary == before.primary {
                    break;
                }
            }
        }
        all
    }

    /// Returns the possible transitions at start-up, followed by the possible transitions for each failure step.
    pub(super) fn transitions_by_step(&self, steps: &[FailureStep]) -> Ref<'_, [Vec<Transition>]> {
        let (mut known, mut history) = self.cached_transitions.take();
        let common = known.iter().zip(steps).take_while(|(known, step)| known == step).count();
        known.truncate(common);
        history.resize_with(common + 1, || {
            let net = self.connectivity_after(&[]);
            let start =
                FailoverState::new(self.initial_primary, net.reachable_replicas(self.initial_primary));
            self.possible_transitions(net, &[start], None)
        });
        for (index, step) in steps.iter().enumerate().skip(common) {
            let damage = FailureState::from_steps(&steps[..=index]);
            let links = step.clean.then(|| self.connectivity_in(&damage.links_only()));
            let states: Vec<FailoverState> = history[index].iter().map(|own| own.after).collect();
            history.push(self.possible_transitions(self.connectivity_in(&damage), &states, links.as_ref()));
            known.push(step.clone());
        }
        self.cached_transitions.replace((known, history));
        Ref::map(self.cached_transitions.borrow(), |(_, history)| history.as_slice())
    }

    /// Returns the index of the primary at the start and after each failure step, assuming that the first eligible
    /// replica wins every promotion.
    pub(crate) fn primary_by_step(&self, steps: &[FailureStep]) -> Vec<usize> {
        self.transitions_by_step(steps).iter().map(|all| all[0].after.primary.index()).collect()
    }

    pub(super) fn last_step_transitions(&self, steps: &[FailureStep]) -> Vec<Transition> {
        self.transitions_by_step(steps)[steps.len()].clone()
    }

    /// Returns one node for each running machine. Machines are grouped together if their crashes have the same
    /// effect on writes.
    pub(super) fn interchangeable_machines(&self) -> Vec<Vec<usize>> {
        let (started, named) = (nodes_where(&self.nodes, |node| node.started), self.failover_policy.named());
        let role = |id: NodeId| {
            let node = &self.nodes[id.index()];
            let as_replica = (named.contains(id), node.priority > 0.0, node.sync, node.nosync, node.lag);
            (id == self.initial_primary, node.arbiter, as_replica)
        };
        let roles = |node: usize| self.fails_together_with[node].and(started).iter().map(role);
        let (mut groups, mut seen) = (Vec::<Vec<usize>>::new(), NodeSet::EMPTY);
        for id in started.and(self.servers).iter().chain(started.iter()) {
            if seen.contains(id) {
                continue;
            }
            seen = seen.or(self.fails_together_with[id.index()]);
            match groups.iter_mut().find(|group| roles(group[0]).eq(roles(id.index()))) {
                Some(group) => group.push(id.index()),
                None => groups.push(vec![id.index()]),
            }
        }
        groups
    }

    /// Returns a transition that loses a write in the last failure step, if there is one.
    pub(super) fn transition_with_lost_write(&self, steps: &[FailureStep]) -> Option<Transition> {
        self.last_step_transitions(steps).into_iter().find(|own| own.after.replicas_with_lost_write.is_some())
    }
}
