//! Follows a cluster through a sequence of failures.
//!
//! Timing decides which replica is promoted and which arbiter leads the others. The rule follows every possibility, and
//! its answer is definite only if they agree.

use super::{Controller, Net, State, primary_stays};
use crate::model::{NodeId, NodeSet};
use crate::scenario::{Refusal, Words, words};
use crate::survive::model::check::{refusal, wrong_nodes};
use crate::survive::model::damage::{Damage, NOWHERE};
use crate::survive::model::durability::Remedy;
use crate::survive::model::finding::{Finding, Tally, Verdict};
use crate::survive::model::rule::Rule;
use crate::survive::model::{Answer, Attribute, Cluster, Loss, Member, Step, System, phrases};
use serde_json::Value;
use std::cell::{Ref, RefCell};
use std::collections::VecDeque;

/// One possible course of the last step.
#[derive(Clone, Copy)]
struct Transition {
    before: State,
    after: State,
}

/// The rule of a primary and its replicas.
pub(in crate::survive) struct Failover {
    controller: Box<dyn Controller>,
    system: System,
    nodes: Vec<Member>,
    /// For each node, the nodes that fail with it.
    lost_with: Vec<NodeSet>,
    /// The servers that replicate the data.
    servers: NodeSet,
    /// The first primary.
    pub primary: NodeId,
    /// The steps of the latest question, and their history. The next question usually starts with the same steps.
    latest: RefCell<(Vec<Step>, Vec<Vec<Transition>>)>,
}

fn ambiguous(_: Words, _: Tally) -> Words {
    words!("The result depends on which node wins an election or is promoted")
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
        let servers: NodeSet = ids().filter(|id| !cluster.nodes[id.index()].arbiter).collect();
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

    fn such(&self, test: impl Fn(NodeId, &Member) -> bool) -> NodeSet {
        NodeId::all(self.nodes.len()).filter(|id| test(*id, &self.nodes[id.index()])).collect()
    }

    /// The nodes that fail with any of these.
    fn taken_by(&self, nodes: &[usize]) -> NodeSet {
        nodes
            .iter()
            .filter_map(|node| self.lost_with.get(*node))
            .fold(NodeSet::EMPTY, |all, own| all.or(*own))
    }

    pub fn net(&self, damage: &Damage) -> Net {
        let up = self
            .such(|id, node| node.started && !damage.has(id.index(), node.place()))
            .minus(self.taken_by(&damage.nodes));
        let reach = |id: NodeId| {
            let places = if up.contains(id) { damage.reach(self.nodes[id.index()].place()) } else { 0 };
            let reached = if places == damage.reach(NOWHERE) {
                up
            } else {
                up.and(self.such(|_, other| places >> other.place() & 1 == 1))
            };
            let islands = damage.isolated.iter().filter_map(|node| self.lost_with.get(*node));
            islands.fold(reached, |reached, island| {
                if island.contains(id) { reached.and(*island) } else { reached.minus(*island) }
            })
        };
        Net {
            servers: self.servers,
            arbiters: self.such(|_, node| node.arbiter),
            up,
            reach: NodeId::all(self.nodes.len()).map(reach).collect(),
            registered: NodeSet::EMPTY,
            winner: None,
        }
    }

    /// In a clean shutdown, `draining` is the network over which the primary can send its last writes.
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

    const fn writes(&self, state: &State) -> Answer {
        state.verdict.outcome(self.system).writes
    }

    /// Every way in which the cluster can settle from these states. In the first, the first candidate wins.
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

    fn start(&self) -> Vec<Transition> {
        let net = self.net(&Damage::default());
        let start = State {
            primary: self.primary,
            in_sync: net.replicas(self.primary),
            registered: net.servers.and(net.up),
            is_promoted: false,
            lost_with: None,
            verdict: Verdict::Writes,
            tally: Tally::default(),
            clause: primary_stays,
        };
        self.transitions(net, &[start], None)
    }

    /// The possible transitions at the start, and for each step.
    fn history(&self, steps: &[Step]) -> Ref<'_, [Vec<Transition>]> {
        let (mut known, mut history) = self.latest.take();
        let common = known.iter().zip(steps).take_while(|(known, step)| known == step).count();
        known.truncate(common);
        history.resize_with(common + 1, || self.start());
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

    /// The primary at the start and after each step, if the first candidate always wins.
    pub fn primaries(&self, steps: &[Step]) -> Vec<usize> {
        self.history(steps).iter().map(|all| all[0].after.primary.index()).collect()
    }

    fn last(&self, steps: &[Step]) -> Vec<Transition> {
        self.history(steps)[steps.len()].clone()
    }

    /// A node for each running machine, grouped by the effect that their crashes have on writes.
    fn machines(&self) -> Vec<Vec<usize>> {
        let (started, named) = (self.such(|_, node| node.started), self.controller.named());
        let role = |id: NodeId| {
            let node = &self.nodes[id.index()];
            (
                [
                    id == self.primary,
                    named.contains(id),
                    node.arbiter,
                    node.priority > 0.0,
                    node.sync,
                    node.nosync,
                ],
                node.lag,
            )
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

    /// A course of the last step that loses a write.
    fn losing(&self, steps: &[Step]) -> Option<Transition> {
        self.last(steps).into_iter().find(|own| own.after.lost_with.is_some())
    }
}

impl Rule for Failover {
    fn judge(&self, steps: &[Step]) -> Finding {
        let all = self.last(steps);
        let Transition { before, mut after } =
            *all.iter().min_by_key(|own| own.after.verdict).unwrap_or(&all[0]);
        if self.writes(&after) == Answer::No && all.iter().any(|own| self.writes(&own.after) != Answer::No) {
            (after.verdict, after.clause) = (Verdict::Undetermined, ambiguous);
        }
        let State { primary, verdict, tally, clause, .. } = after;
        let (mut serving, net) = (0, self.net(&Damage::of(steps)));
        let old = if verdict == Verdict::BothSides { net.reach(before.primary) } else { NodeSet::EMPTY };
        for node in net.reach(primary).or(old).iter().filter(|_| verdict.writes()) {
            serving |= 1 << self.nodes[node.index()].place();
        }
        Finding { verdict, tally, clause, serving, from: None }
    }

    fn context(&self, _: &Cluster, steps: &[Step]) -> Words {
        let damage = Damage::of(steps);
        let (net, named) = (self.net(&damage), [&damage.nodes[..], &damage.isolated].concat());
        let others = self.taken_by(&named).iter().filter(|id| !named.contains(&id.index()));
        let names: Vec<Words> = others.map(|id| phrases::name(&self.nodes[id.index()].name)).collect();
        let shared = (!names.is_empty()).then(|| {
            words!("Because hosts are shared, this also affects {names}.", names = phrases::all_of(names))
        });
        let votes = net.arbiters.iter().map(|own| net.votes(own)).max_by_key(|votes| votes.have);
        let quorum = votes
            .filter(|votes| self.system.has_controller() && votes.all > 1 && !votes.is_met())
            .map(|Tally { have, all, need }| {
                words!(
                    "The quorum of {names} is lost: it needs {need} of {all} members and has {have}.",
                    names = phrases::all_of(
                        net.arbiters.iter().map(|id| phrases::name(&self.nodes[id.index()].name)).collect()
                    ),
                    need,
                    all,
                    have
                )
            });
        let drain = self
            .controller
            .drain_condition()
            .filter(|_| steps.last().is_some_and(|step| step.clean) && self.has_failed_over(steps));
        [shared, quorum, drain].into_iter().flatten().fold(Words::default(), phrases::then)
    }

    fn sole_holders(&self, steps: &[Step]) -> Option<Vec<usize>> {
        let Transition { before, after } = self.losing(steps)?;
        Some([before.primary].into_iter().chain(after.lost_with?.iter()).map(NodeId::index).collect())
    }

    fn window(&self, steps: &[Step]) -> Option<Words> {
        let Transition { before, after } = self.losing(steps)?;
        self.controller.window(self.net(&Damage::of(steps)).up.contains(before.primary), after.verdict)
    }

    fn remedy(&self) -> Option<Remedy> {
        self.controller.remedy()
    }

    fn tunings(&self) -> Vec<(&'static str, Value)> {
        self.controller.tunings()
    }

    fn has_failed_over(&self, steps: &[Step]) -> bool {
        self.history(steps).iter().flatten().any(|own| own.after.primary != self.primary)
    }

    fn has_copy(&self, _: &Cluster, steps: &[Step]) -> bool {
        !self.net(&Damage::of(steps)).up.and(self.servers).is_empty()
    }

    fn keeps_primary(&self, steps: &[Step]) -> bool {
        let net = self.net(&Damage::of(steps));
        let is_kept = |primary| {
            net.up.contains(primary) && net.up.and(net.servers).minus(net.reach(primary)).is_empty()
        };
        self.last(steps).iter().all(|own| is_kept(own.before.primary))
    }

    fn isolation(&self) -> Option<Loss> {
        (self.nodes.len() > 1).then_some(Loss::Isolation(self.primary.index()))
    }

    fn worst_orders(&self) -> Vec<Vec<usize>> {
        let machines = self.machines();
        // A breadth-first search. Of machines that are interchangeable, only the first ones are tried.
        let mut sets = VecDeque::from([(0, Vec::new())]);
        while let Some((from, set)) = sets.pop_front() {
            if !self.judge(&[Step::of_nodes(&set)]).verdict.writes() {
                return vec![set];
            }
            for (kind, nodes) in machines.iter().enumerate().skip(from) {
                let next = nodes.iter().find(|node| !set.contains(node));
                sets.extend(next.map(|next| (kind, [&set[..], &[*next]].concat())));
            }
        }
        Vec::new()
    }

    fn data_caveat(&self) -> Option<Words> {
        self.controller.data_caveat()
    }

    fn needs_manual_restart(&self) -> bool {
        !self.system.has(Attribute::Arbiter)
    }

    fn sentence(&self) -> Words {
        self.controller.sentence()
    }

    fn assumptions(&self, cluster: &Cluster) -> Vec<Words> {
        let (mut all, arbiters) = (self.controller.assumptions(), self.such(|_, node| node.arbiter));
        let only =
            arbiters.iter().find(|id| arbiters.len() == 1 && cluster.on_machine_of(id.index()).len() == 1);
        if let Some(id) = only.filter(|_| self.system.has_controller()) {
            all.push(words!("The node “{name}” represents a whole quorum. It is assumed to run on separate hosts, and to stay available when servers fail.", name = self.nodes[id.index()].name));
        }
        let alone = arbiters.iter().map(NodeId::index).filter(|node| cluster.on_machine_of(*node).len() == 1);
        let hosts: Vec<Words> = alone
            .map(|node| &self.nodes[node])
            .filter(|node| node.machine() != node.name)
            .map(|node| phrases::name(&node.host))
            .collect();
        if !hosts.is_empty() {
            all.push(words!(
                "No server is listed on {hosts}, so these hosts are assumed to be separate machines.",
                hosts = phrases::one_of(hosts)
            ));
        }
        all
    }

    fn notes(&self, _: &Cluster) -> Vec<Words> {
        let name = &self.nodes[self.primary.index()].name;
        let mut notes = vec![words!("The primary is {name}, the first running server in the list.", name)];
        notes.extend(self.controller.notes());
        notes
    }

    fn tells_nodes_apart(&self) -> bool {
        true
    }
}
