//! Implements `Nodes`, the read-only view of the cluster that observers use.

use super::World;
use crate::model::{
    Ballot, Command, Durable, Index, InitialNode, Inspection, LocalTime, NodeId, NodeSet, Protocol,
    RegisterVersion, RequestId, SignedVote,
};
use crate::quorum::Rule;
use crate::sim::Reachability;
use crate::sim::host::Health;
use crate::sim::observe::Nodes;

impl<P: Protocol> Nodes for World<P> {
    fn count(&self) -> usize {
        self.replicas.len()
    }

    fn inspect(&self, node: NodeId) -> Inspection<'_> {
        self.node(node).inspect()
    }

    fn quorums(&self) -> Option<Vec<crate::sim::CompletedQuorum>> {
        Some(self.gathered_quorums())
    }

    fn signed(&self, slot: Index) -> Vec<(SignedVote, NodeSet)> {
        self.votes_sent(slot)
    }

    fn accepted(&self, node: NodeId) -> Option<(Ballot, Command)> {
        self.replicas[node.index()].disk.accepted()
    }

    fn held(&self, node: NodeId) -> Option<RegisterVersion> {
        self.replicas[node.index()].disk.held()
    }

    fn accesses(&self, node: NodeId) -> u32 {
        self.replicas[node.index()].disk.accesses()
    }

    fn up(&self) -> NodeSet {
        NodeId::all(self.count()).filter(|node| self.health(*node) == Health::Up).collect()
    }

    fn clock(&self, node: NodeId) -> LocalTime {
        self.core.local_now(node)
    }

    fn rule(&self) -> &Rule {
        self.core.plan.rule_at(self.core.configured_rule_index)
    }

    fn arbiters(&self) -> NodeSet {
        self.core.plan.topology.arbiters
    }

    fn initial_states(&self) -> &[InitialNode] {
        &self.core.plan.initial_states
    }

    fn rule_of(&self, node: NodeId) -> Rule {
        match P::counts_by(&self.config, self.original_node_id(node)) {
            Some(rule) => rule.with_twins(&self.rule().twins().map(|(node, _)| node).collect::<Vec<_>>()),
            None => self.core.effective_rule(self.node(node).in_force()),
        }
    }

    fn rules(&self) -> Vec<Rule> {
        let plan = &self.core.plan;
        let files = self.core.used_rule_indices.iter().map(|file| plan.rule_at(*file));
        let mut rules: Vec<Rule> = [&plan.rule].into_iter().chain(files).cloned().collect();
        let known = self.replicas.iter().map(|replica| replica.state.in_force());
        for in_force in known.filter(|in_force| in_force.now > 0 && in_force.next.is_none()) {
            let rule = self.core.effective_rule(in_force);
            if !rules.contains(&rule) {
                rules.push(rule);
            }
        }
        rules
    }

    fn in_touch(&self, node: NodeId) -> NodeSet {
        let is_held = |other: NodeId| self.is_link_blocked(node, other) || self.is_link_blocked(other, node);
        self.reachability().connected_peers(node).iter().filter(|other| !is_held(*other)).collect()
    }

    fn stalled_disks(&self) -> NodeSet {
        self.core.active_faults.stalled_disks().and(self.up())
    }

    fn is_reply_held(&self, node: NodeId, request: RequestId) -> bool {
        self.replicas[node.index()].pending_writes.holds_reply(request)
    }

    fn loses_all(&self) -> bool {
        self.reachability().loses_all_messages()
    }

    fn slow_round_trip(&self) -> Option<crate::model::Span> {
        self.reachability().slow_round_trips().pop().map(crate::model::Span)
    }

    fn are_together(&self) -> bool {
        let is_reachable =
            |node: NodeId| self.health(node) == Health::Up && self.unreachable(node).is_empty();
        // Only a manually held message or a loss on some links can block another link, so most runs skip checking each.
        let are_alike =
            self.core.network.held_until <= self.now() && self.core.active_faults.link_losses.is_empty();
        let is_open = |node: NodeId| self.reached_by(node).len() == self.count();
        let all = || NodeId::all(self.count());
        !self.loses_all() && all().all(is_reachable) && (are_alike || all().all(is_open))
    }

    fn reached_by(&self, node: NodeId) -> NodeSet {
        self.reachability()
            .receivers(node)
            .iter()
            .filter(|other| !self.is_link_blocked(node, *other))
            .collect()
    }
}

impl<P: Protocol> World<P> {
    fn reachability(&self) -> Reachability<'_> {
        Reachability::new(&self.core.plan, &self.core.active_faults)
    }

    /// Returns whether a message on this link would wait behind a manually held message.
    fn is_link_blocked(&self, from: NodeId, to: NodeId) -> bool {
        self.core.network.is_link_held(from, to, self.now())
    }
}
