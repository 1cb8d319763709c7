//! Derives the availability and durability of a primary-replica cluster from the states that it can reach.

use super::history::{Failover, Transition};
use super::{State, select};
use crate::model::{NodeId, NodeSet};
use crate::scenario::{Words, words};
use crate::survive::model::damage::Damage;
use crate::survive::model::durability::Remedy;
use crate::survive::model::finding::{Finding, Tally, Verdict};
use crate::survive::model::rule::Rule;
use crate::survive::model::{Answer, Cluster, Loss, Step, phrases};
use serde_json::Value;
use std::collections::VecDeque;

fn ambiguous(_: Words, _: Tally) -> Words {
    words!("The result depends on which node wins an election or is promoted")
}

impl Failover {
    fn names(&self, nodes: NodeSet) -> Words {
        phrases::all_of(nodes.iter().map(|id| phrases::name(&self.nodes[id.index()].name)).collect())
    }

    /// Describes how the failures affect nodes on shared machines and the arbiters' quorum, and what a lossless
    /// clean shutdown requires.
    pub fn side_effects(&self, steps: &[Step]) -> Words {
        let damage = Damage::of(steps);
        let (net, named) = (self.net(&damage), [&damage.nodes[..], &damage.isolated].concat());
        let others: NodeSet =
            self.taken_by(&named).iter().filter(|id| !named.contains(&id.index())).collect();
        let shared = (!others.is_empty()).then(|| {
            words!("Because hosts are shared, this also affects {names}.", names = self.names(others))
        });
        let votes = net.arbiters.iter().map(|own| net.votes(own)).max_by_key(|votes| votes.have);
        let lost = votes.filter(|votes| self.system.has_controller() && votes.all > 1 && !votes.is_met());
        let text = text!("The quorum of {who} is lost: it needs {need} members and has {have}.");
        let quorum = lost.map(|votes| votes.words(self.names(net.arbiters), text));
        let is_handover = || steps.last().is_some_and(|step| step.clean) && self.has_failed_over(steps);
        let drain = self.controller.drain_condition().filter(|_| is_handover());
        [shared, quorum, drain].into_iter().flatten().fold(Words::default(), phrases::then)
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
        let net = self.net(&Damage::of(steps));
        let mut writing = self.last(steps).into_iter().filter(|own| own.after.verdict.writes());
        let impairment = writing.find_map(|own| self.controller.impairment(&net, &own.after));
        phrases::then(self.side_effects(steps), impairment.unwrap_or_default())
    }

    fn warnings(&self, _: &Cluster) -> Vec<Words> {
        self.controller.warnings()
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
        // Search breadth-first. Interchangeable machines are always taken in order, which avoids trying equivalent
        // sets.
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

    fn sentence(&self) -> Words {
        self.controller.sentence()
    }

    fn assumptions(&self, cluster: &Cluster) -> Vec<Words> {
        let (mut all, arbiters) = (self.controller.assumptions(), select(&self.nodes, |node| node.arbiter));
        let is_alone = |node: &usize| cluster.on_machine_of(*node).len() == 1;
        let alone = arbiters.iter().map(NodeId::index).filter(is_alone).map(|node| &self.nodes[node]);
        if let Some(only) = alone.clone().find(|_| arbiters.len() == 1 && self.system.has_controller()) {
            all.push(words!("The node “{name}” represents a whole quorum. It is assumed to run on separate hosts, and to stay available when servers fail.", name = only.name));
        }
        let hosted = alone.filter(|node| node.machine() != node.name);
        let hosts: Vec<Words> = hosted.map(|node| phrases::name(&node.host)).collect();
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
