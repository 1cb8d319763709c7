//! A primary and its replicas, with something outside them that picks the successor.
//!
//! The first server that runs is the primary. An arbiter is a sentinel, Patroni's store or Kafka's controller. These
//! clusters are small, so each case is worked out node by node, one step after the other.

crate::model::translations!(crate::survive::systems::failover);

pub(super) mod run;

use crate::model::{NodeId, NodeSet};
use crate::scenario::{Refusal, Words, words};
use crate::survive::model::check::{refusal, wrong_nodes};
use crate::survive::model::damage::Damage;
use crate::survive::model::durability::Remedy;
use crate::survive::model::finding::{Clause, Finding, Tally, Verdict};
use crate::survive::model::rule::Rule;
use crate::survive::model::{Attribute, Cluster, Loss, Member, Step};

/// What is different in each system.
pub(super) trait Controller {
    /// The state in which the cluster settles on this network.
    fn settle(&self, net: &Net, before: &State) -> State;
    /// As [`Rule::sentence`].
    fn sentence(&self) -> Words;
    /// As [`Rule::notes`].
    fn notes(&self) -> Vec<Words>;
    /// How much a primary loses that has crashed, or is cut off and still runs, in a case with this verdict.
    fn window(&self, is_cut_off: bool, verdict: Verdict) -> Option<Words>;
    /// As [`Rule::remedy`].
    fn remedy(&self) -> Option<Remedy>;
    /// As [`Rule::data_caveat`].
    fn data_caveat(&self) -> Option<Words> {
        None
    }
    /// Whether a primary that stops cleanly first sends what it has to the replicas that it reaches.
    fn drains(&self) -> bool {
        true
    }
}

/// The nodes that run, and whom each reaches.
pub(super) struct Net {
    pub servers: NodeSet,
    pub arbiters: NodeSet,
    pub up: NodeSet,
    /// For each node, those that it reaches, itself included; none if it is down.
    pub reach: Vec<NodeSet>,
}

impl Net {
    pub fn reach(&self, node: NodeId) -> NodeSet {
        self.reach[node.index()]
    }

    /// The other servers that a node reaches.
    pub fn replicas(&self, node: NodeId) -> NodeSet {
        self.reach(node).and(self.servers).minus(NodeSet::only(node))
    }

    /// The servers that reach the only arbiter.
    pub fn registered(&self) -> NodeSet {
        self.arbiters.iter().next().map_or(NodeSet::EMPTY, |arbiter| self.replicas(arbiter))
    }

    /// The replicas of a primary, of which its writes need so many.
    pub fn copies(&self, replicas: NodeSet, need: u32) -> Tally {
        tally(replicas.len(), self.servers.len() - 1, need as usize)
    }
}

/// A cluster that has settled.
#[derive(Clone, Copy)]
pub(super) struct State {
    /// The latest primary, which may be down.
    pub primary: NodeId,
    /// The replicas that the system takes to be in step with it.
    pub in_sync: NodeSet,
    /// Whether semi-synchronous replication is off since a promotion.
    pub is_promoted: bool,
    /// The replicas that may have shared a write with the previous primary, which the present one lacks.
    pub lost_with: Option<NodeSet>,
    pub verdict: Verdict,
    pub tally: Tally,
    pub clause: Clause,
}

impl State {
    pub const fn with(&self, verdict: Verdict, tally: Tally, clause: Clause) -> Self {
        Self { verdict, tally, clause, lost_with: None, ..*self }
    }

    /// The primary stays, and takes writes if the tally is met.
    pub const fn stays(&self, tally: Tally, clause: Clause) -> Self {
        self.with(if tally.is_met() { Verdict::Writes } else { Verdict::Blocks }, tally, clause)
    }

    /// Another server becomes the primary, and takes writes if the tally is met.
    pub const fn passes_to(&self, primary: NodeId, tally: Tally, clause: Clause) -> Self {
        let verdict = if tally.is_met() { Verdict::FailsOver } else { Verdict::Blocks };
        Self { primary, ..self.with(verdict, tally, clause) }
    }
}

pub(super) const fn tally(have: usize, all: usize, need: usize) -> Tally {
    Tally { have: have as u128, all: all as u128, need: need as u128 }
}

/// The first so many of some nodes, if there are enough.
pub(super) fn first(count: u32, nodes: NodeSet) -> Option<NodeSet> {
    (nodes.len() >= count as usize).then(|| nodes.iter().take(count as usize).collect())
}

pub(super) fn primary_stays(_: Words, Tally { have, all, need }: Tally) -> Words {
    words!("The primary stays; it reaches {have} of {all} replicas and needs {need}", have, all, need)
}

pub(super) fn no_successor(_: Words, _: Tally) -> Words {
    words!("No replica that may be promoted is within reach")
}

pub(super) fn undetermined(_: Words, _: Tally) -> Words {
    words!(
        "Not all nodes that are left reach each other, so timing decides whether a new primary is \
                 found and stays"
    )
}

/// The rule of a cluster of one of the four systems.
pub(super) struct Failover {
    controller: Box<dyn Controller>,
    nodes: Vec<Member>,
    /// The first primary.
    pub primary: NodeId,
}

impl Failover {
    pub fn new<C: Controller + 'static>(
        cluster: &Cluster,
        controller: fn(&Cluster) -> Result<C, Refusal>,
    ) -> Result<Self, Refusal> {
        let arbiters = cluster.nodes.iter().filter(|node| node.arbiter).count();
        let (system, is_single) = (cluster.system.name(), cluster.system.has_controller());
        if is_single && arbiters != 1 {
            let expected = words!(
                "a list with exactly 1 arbiter, which stands for the store or the controllers of {system}",
                system
            );
            return Err(wrong_nodes(expected, arbiters));
        } else if cluster.system.has(Attribute::Arbiter) && arbiters == 0 {
            return Err(wrong_nodes(words!("a list with at least 1 arbiter, which is a sentinel"), 0));
        } else if let Some(index) =
            cluster.nodes.iter().position(|node| is_single && node.arbiter && !node.started)
        {
            let expected = words!("left out for the store or the controller");
            return Err(refusal(&format!("nodes[{index}].started"), false, expected));
        }
        let primary = cluster.nodes.iter().position(|node| node.started && !node.arbiter);
        let primary = primary
            .ok_or_else(|| wrong_nodes(words!("a list with at least 1 server that has started"), 0))?;
        let controller = Box::new(controller(cluster)?);
        Ok(Self { controller, nodes: cluster.nodes.clone(), primary: NodeId::at(primary) })
    }

    fn such(&self, test: impl Fn(NodeId, &Member) -> bool) -> NodeSet {
        NodeId::all(self.nodes.len()).filter(|id| test(*id, &self.nodes[id.index()])).collect()
    }

    fn net(&self, damage: &Damage) -> Net {
        let up = self.such(|id, node| node.started && !damage.has(id.index(), node.place()));
        let linked = up.minus(self.such(|id, _| damage.isolated.contains(&id.index())));
        let reach = |id: NodeId| match linked.contains(id) {
            true => {
                let places = damage.reach(self.nodes[id.index()].place());
                linked.and(self.such(|_, other| places >> other.place() & 1 == 1))
            }
            false => up.and(NodeSet::only(id)),
        };
        Net {
            servers: self.such(|_, node| !node.arbiter),
            arbiters: self.such(|_, node| node.arbiter),
            up,
            reach: NodeId::all(self.nodes.len()).map(reach).collect(),
        }
    }

    /// The state at the start, and after each step.
    pub fn states(&self, steps: &[Step]) -> Vec<State> {
        let mut damage = Damage::default();
        let net = self.net(&damage);
        let start = State {
            primary: self.primary,
            in_sync: net.replicas(self.primary),
            is_promoted: false,
            lost_with: None,
            verdict: Verdict::Writes,
            tally: Tally::default(),
            clause: primary_stays,
        };
        let mut states = vec![self.controller.settle(&net, &start)];
        for (index, step) in steps.iter().enumerate() {
            damage.take(step);
            let (net, before) = (self.net(&damage), states[index]);
            let mut state = self.controller.settle(&net, &before);
            if step.clean
                && self.controller.drains()
                && !net.up.contains(before.primary)
                && before.in_sync.contains(state.primary)
            {
                state.lost_with = None;
            }
            states.push(state);
        }
        states
    }

    /// The primary at the start, and after each step.
    pub fn primaries(&self, steps: &[Step]) -> Vec<usize> {
        self.states(steps).iter().map(|state| state.primary.index()).collect()
    }

    /// The states before and after the last step.
    fn last(&self, steps: &[Step]) -> (State, State) {
        let states = self.states(steps);
        (states[steps.len().saturating_sub(1)], states[steps.len()])
    }
}

impl Rule for Failover {
    fn judge(&self, steps: &[Step]) -> Finding {
        let (before, State { primary, verdict, tally, clause, .. }) = self.last(steps);
        let (mut serving, net) = (0, self.net(&Damage::of(steps)));
        let old = if verdict == Verdict::BothSides { net.reach(before.primary) } else { NodeSet::EMPTY };
        for node in net.reach(primary).or(old).iter().filter(|_| verdict.writes()) {
            serving |= 1 << self.nodes[node.index()].place();
        }
        Finding { verdict, tally, clause, serving, from: None }
    }

    fn sole_holders(&self, steps: &[Step]) -> Option<Vec<usize>> {
        let (before, after) = self.last(steps);
        Some([before.primary].into_iter().chain(after.lost_with?.iter()).map(NodeId::index).collect())
    }

    fn window(&self, steps: &[Step]) -> Option<Words> {
        let (before, after) = self.last(steps);
        self.controller.window(self.net(&Damage::of(steps)).up.contains(before.primary), after.verdict)
    }

    fn remedy(&self) -> Option<Remedy> {
        self.controller.remedy()
    }

    fn keeps_primary(&self, steps: &[Step]) -> bool {
        let (net, primary) = (self.net(&Damage::of(steps)), self.last(steps).1.primary);
        net.up.contains(primary) && net.up.and(net.servers).minus(net.reach(primary)).is_empty()
    }

    fn isolation(&self) -> Option<Loss> {
        (self.nodes.len() > 1).then_some(Loss::Isolation(self.primary.index()))
    }

    fn worst_orders(&self) -> Vec<Vec<usize>> {
        let such =
            |arbiter| self.such(|id, node| node.started && node.arbiter == arbiter && id != self.primary);
        let [mut replicas, arbiters] =
            [false, true].map(|arbiter| such(arbiter).iter().map(NodeId::index).collect::<Vec<_>>());
        replicas.sort_by_key(|node| self.nodes[*node].priority == 0.0);
        let primary = [self.primary.index()];
        vec![
            [&primary[..], &replicas].concat(),
            [&primary[..], &arbiters].concat(),
            [&arbiters[..], &primary].concat(),
            replicas,
        ]
    }

    fn data_caveat(&self) -> Option<Words> {
        self.controller.data_caveat()
    }

    fn needs_manual_restart(&self) -> bool {
        self.nodes.iter().all(|node| !node.arbiter)
    }

    fn sentence(&self) -> Words {
        self.controller.sentence()
    }

    fn notes(&self, _: &Cluster) -> Vec<Words> {
        let name = &self.nodes[self.primary.index()].name;
        let mut notes =
            vec![words!("The table takes {name}, the first server that runs, for the primary.", name)];
        notes.extend(self.controller.notes());
        notes
    }

    fn tells_nodes_apart(&self) -> bool {
        true
    }
}
