//! Computes the states that a primary-replica cluster passes through during a sequence of failures.
//!
//! Timing decides which replica is promoted and which arbiter leads the others. The analysis explores every
//! possibility, and gives a definite answer only if they all agree.

use super::{Controller, Net, State, select};
use crate::model::{NodeId, NodeSet};
use crate::scenario::{Refusal, words};
use crate::survive::model::check::{refusal, wrong_nodes};
use crate::survive::model::damage::{Damage, NOWHERE};
use crate::survive::model::{Answer, Attribute, Cluster, Member, Step, System};
use std::cell::{Ref, RefCell};

/// One possible change of the cluster's state in response to a failure step.
#[derive(Clone, Copy)]
pub(super) struct Transition {
    pub(super) before: State,
    pub(super) after: State,
}

/// The fault-tolerance rule for a system with a primary and replicas.
pub(in crate::survive) struct Failover {
    pub(super) controller: Box<dyn Controller>,
    pub(super) system: System,
    pub(super) nodes: Vec<Member>,
    /// For each node, the nodes that fail with it.
    lost_with: Vec<NodeSet>,
    /// The servers that replicate the data.
    pub(super) servers: NodeSet,
    /// The primary before any failure.
    pub primary: NodeId,
    /// The failure steps of the latest query and their transitions. They are cached because the next query usually
    /// starts with the same steps.
    latest: RefCell<(Vec<Step>, Vec<Vec<Transition>>)>,
}

impl Failover {
    pub(in crate::survive::systems) fn new<C: Controller + 'static>(
        cluster: &Cluster,
        controller: fn(&Cluster) -> Result<C, Refusal>,
    ) -> Result<Self, Refusal> {
        let (system, ids) = (cluster.system, || NodeId::all(cluster.nodes.len()));
        let arbiters = cluster.nodes.iter().filter(|node| node.arbiter).count();
        if arbiters == 0 && system.has(Attribute::Arbiter) {
            let expected = match system.has_controller() {
                true => words!("a list with at least 1 arbiter, which represents the store or a controller"),
                false => words!("a list with at least 1 arbiter, which is a sentinel"),
            };
            return Err(wrong_nodes(expected, 0));
        }
        let is_single = system.has_controller() && arbiters == 1;
        if let Some(index) = cluster.nodes.iter().position(|node| is_single && node.arbiter && !node.started)
        {
            let expected = words!("omitted for the only store member or controller");
            return Err(refusal(&format!("nodes[{index}].started"), false, expected));
        }
        let servers = select(&cluster.nodes, |node| !node.arbiter);
        let primary = servers.iter().find(|id| cluster.nodes[id.index()].started);
        let primary = primary
            .ok_or_else(|| wrong_nodes(words!("a list with at least 1 server that has started"), 0))?;
        let lost_with =
            ids().map(|id| cluster.lost_with(id.index()).into_iter().map(NodeId::at).collect()).collect();
        Ok(Self {
            controller: Box::new(controller(cluster)?),
            system,
            nodes: cluster.nodes.clone(),
            lost_with,
            servers,
            primary,
            latest: RefCell::default(),
        })
    }

    /// Returns the nodes that fail together with any of `nodes`.
    pub(super) fn taken_by(&self, nodes: &[usize]) -> NodeSet {
        nodes.iter().filter_map(|node| self.lost_with.get(*node).copied()).fold(NodeSet::EMPTY, NodeSet::or)
    }

    pub fn net(&self, damage: &Damage) -> Net {
        let running = select(&self.nodes, |node| node.started && damage.sites >> node.place() & 1 == 0);
        let up = running.minus(self.taken_by(&damage.nodes));
        let reach = |id: NodeId| {
            let places = if up.contains(id) { damage.reach(self.nodes[id.index()].place()) } else { 0 };
            let reached = if places == damage.reach(NOWHERE) {
                up
            } else {
                up.and(select(&self.nodes, |other| places >> other.place() & 1 == 1))
            };
            let islands = damage.isolated.iter().filter_map(|node| self.lost_with.get(*node));
            islands.fold(reached, |reached, island| {
                if island.contains(id) { reached.and(*island) } else { reached.minus(*island) }
            })
        };
        Net {
            servers: self.servers,
            arbiters: select(&self.nodes, |node| node.arbiter),
            up,
            reach: NodeId::all(self.nodes.len()).map(reach).collect(),
            registered: NodeSet::EMPTY,
            winner: None,
        }
    }

    /// Computes the transition from `before` to the next stable state. In a clean shutdown, `draining` is the
    /// network over which the primary can send its last writes.
    fn settle(&self, net: &Net, before: State, draining: Option<&Net>) -> Transition {
        let mut after = self.controller.settle(net, &before);
        let has_drained = draining.is_some_and(|links| links.reach(before.primary).contains(after.primary))
            && self.controller.drains()
            && !net.up.contains(before.primary);
        if has_drained && before.in_sync.contains(after.primary) {
            after.lost_with = None;
        }
        // A further failure does not confirm an uncertain promotion.
        if self.writes(&before) == Answer::Depends && after.verdict.writes() {
            (after.verdict, after.tally, after.clause) = (before.verdict, before.tally, before.clause);
        }
        Transition { before, after }
    }

    pub(super) const fn writes(&self, state: &State) -> Answer {
        state.verdict.outcome(self.system).writes
    }

    /// Returns the transitions from `states` to each distinct stable state. The first transition is the one in
    /// which the first eligible replica wins any promotion.
    fn transitions(&self, mut net: Net, states: &[State], draining: Option<&Net>) -> Vec<Transition> {
        let registrations = match self.system.has_controller() {
            true => net.registrations(self.controller.forwards()),
            false => vec![NodeSet::EMPTY],
        };
        let mut all: Vec<Transition> = Vec::new();
        for (before, registered) in
            states.iter().flat_map(|state| registrations.iter().map(move |own| (*state, *own)))
        {
            net.registered = registered;
            for winner in std::iter::once(None).chain(net.servers.and(net.up).iter().map(Some)) {
                net.winner = winner;
                let next = self.settle(&net, before, draining);
                if all.iter().all(|known| !known.after.is_like(&next.after)) {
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
    pub(super) fn history(&self, steps: &[Step]) -> Ref<'_, [Vec<Transition>]> {
        let (mut known, mut history) = self.latest.take();
        let common = known.iter().zip(steps).take_while(|(known, step)| known == step).count();
        known.truncate(common);
        history.resize_with(common + 1, || {
            let net = self.net(&Damage::default());
            let start = State::new(self.primary, net.replicas(self.primary));
            self.transitions(net, &[start], None)
        });
        for (index, step) in steps.iter().enumerate().skip(common) {
            let damage = Damage::of(&steps[..=index]);
            let links = step.clean.then(|| self.net(&damage.links_only()));
            let states: Vec<State> = history[index].iter().map(|own| own.after).collect();
            history.push(self.transitions(self.net(&damage), &states, links.as_ref()));
            known.push(step.clone());
        }
        self.latest.replace((known, history));
        Ref::map(self.latest.borrow(), |(_, history)| history.as_slice())
    }

    /// Returns the index of the primary at the start and after each failure step, assuming that the first eligible
    /// replica wins every promotion.
    pub fn primaries(&self, steps: &[Step]) -> Vec<usize> {
        self.history(steps).iter().map(|all| all[0].after.primary.index()).collect()
    }

    pub(super) fn last(&self, steps: &[Step]) -> Vec<Transition> {
        self.history(steps)[steps.len()].clone()
    }

    /// Returns one node for each running machine. Machines are grouped together if their crashes have the same
    /// effect on writes.
    pub(super) fn machines(&self) -> Vec<Vec<usize>> {
        let (started, named) = (select(&self.nodes, |node| node.started), self.controller.named());
        let role = |id: NodeId| {
            let node = &self.nodes[id.index()];
            let as_replica = (named.contains(id), node.priority > 0.0, node.sync, node.nosync, node.lag);
            (id == self.primary, node.arbiter, as_replica)
        };
        let roles = |node: usize| self.lost_with[node].and(started).iter().map(role);
        let (mut groups, mut seen) = (Vec::<Vec<usize>>::new(), NodeSet::EMPTY);
        for id in started.and(self.servers).iter().chain(started.iter()) {
            if seen.contains(id) {
                continue;
            }
            seen = seen.or(self.lost_with[id.index()]);
            match groups.iter_mut().find(|group| roles(group[0]).eq(roles(id.index()))) {
                Some(group) => group.push(id.index()),
                None => groups.push(vec![id.index()]),
            }
        }
        groups
    }

    /// Returns a transition that loses a write in the last failure step, if there is one.
    pub(super) fn losing(&self, steps: &[Step]) -> Option<Transition> {
        self.last(steps).into_iter().find(|own| own.after.lost_with.is_some())
    }
}
