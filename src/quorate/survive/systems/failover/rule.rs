//! Derives the availability and durability of a primary-replica cluster from the states that it can reach.

use super::history::{FailoverRule, Transition};
use super::{FailoverState, nodes_where};
use crate::model::{NodeId, NodeSet};
use crate::scenario::{LocalizedText, words};
use crate::survive::model::durability::DurabilityFix;
use crate::survive::model::failure_state::FailureState;
use crate::survive::model::finding::{AvailabilityVerdict, QuorumCount, RuleEvaluation};
use crate::survive::model::rule::AvailabilityRule;
use crate::survive::model::{Answer, Cluster, FailedComponent, FailureStep, phrases};
use serde_json::Value;
use std::collections::VecDeque;

fn describe_ambiguous_outcome(_: LocalizedText, _: QuorumCount) -> LocalizedText {
    words!("The result depends on which node wins an election or is promoted")
}

impl FailoverRule {
    fn format_node_names(&self, nodes: NodeSet) -> LocalizedText {
        phrases::join_names(nodes.iter().map(|id| &self.nodes[id.index()].name))
    }

    /// Describes how the failures affect nodes on shared machines and the arbiters' quorum, and what a lossless
    /// clean shutdown requires.
    pub(crate) fn describe_side_effects(&self, steps: &[FailureStep]) -> LocalizedText {
        let damage = FailureState::from_steps(steps);
        let (net, named) =
            (self.connectivity_in(&damage), [&damage.failed_nodes[..], &damage.isolated_nodes].concat());
        let others: NodeSet =
            self.nodes_failing_with(&named).iter().filter(|id| !named.contains(&id.index())).collect();
        let shared = (!others.is_empty()).then(|| {
            words!(
                "Because hosts are shared, this also affects {names}.",
                names = self.format_node_names(others)
            )
        });
        let votes = net.arbiters.iter().map(|own| net.arbiter_votes(own)).max_by_key(|votes| votes.available);
        let lost = votes.filter(|votes| self.system.has_controller() && votes.total > 1 && !votes.is_met());
        let text = text!("The quorum of {who} is lost: it needs {need} members and has {have}.");
        let quorum = lost.map(|votes| votes.fill_template(self.format_node_names(net.arbiters), text));
        let is_handover = || steps.last().is_some_and(|step| step.clean) && self.has_failed_over(steps);
        let drain = self.failover_policy.drain_condition().filter(|_| is_handover());
        [shared, quorum, drain].into_iter().flatten().fold(LocalizedText::default(), phrases::join_sentences)
    }
}

impl AvailabilityRule for FailoverRule {
    fn evaluate(&self, steps: &[FailureStep]) -> RuleEvaluation {
        let all = self.last_step_transitions(steps);
        let Transition { before, mut after } =
            *all.iter().min_by_key(|own| own.after.verdict).unwrap_or(&all[0]);
        if self.accepts_writes(&after) == Answer::No
            && all.iter().any(|own| self.accepts_writes(&own.after) != Answer::No)
        {
            (after.verdict, after.explanation) =
                (AvailabilityVerdict::Undetermined, describe_ambiguous_outcome);
        }
        let FailoverState { verdict, tally, explanation, .. } = after;
        let (mut available_sites, net) = (0, self.connectivity_after(steps));
        for node in after.served_nodes(&net, before.primary).iter().filter(|_| verdict.accepts_writes()) {
            available_sites |= 1 << self.nodes[node.index()].site_index();
        }
        RuleEvaluation { verdict, tally, explanation, available_sites, viewpoint_site: None }
    }

    fn explanation_prefix(&self, _: &Cluster, steps: &[FailureStep]) -> LocalizedText {
        let net = self.connectivity_after(steps);
        let mut writing =
            self.last_step_transitions(steps).into_iter().filter(|own| own.after.verdict.accepts_writes());
        let impairment = writing.find_map(|own| self.failover_policy.impairment(&net, &own.after));
        phrases::join_sentences(self.describe_side_effects(steps), impairment.unwrap_or_default())
    }

    fn warnings(&self, _: &Cluster) -> Vec<LocalizedText> {
        self.failover_policy.warnings()
    }

    fn lost_write_holders(&self, steps: &[FailureStep]) -> Option<Vec<usize>> {
        let Transition { before, after } = self.transition_with_lost_write(steps)?;
        Some(
            [before.primary]
                .into_iter()
                .chain(after.replicas_with_lost_write?.iter())
                .map(NodeId::index)
                .collect(),
        )
    }

    fn describe_loss_window(&self, steps: &[FailureStep]) -> Option<LocalizedText> {
        let Transition { before, after } = self.transition_with_lost_write(steps)?;
        self.failover_policy
            .window(self.connectivity_after(steps).running.contains(before.primary), after.verdict)
    }

    fn durability_fix(&self) -> Option<DurabilityFix> {
        self.failover_policy.remedy()
    }

    fn candidate_option_values(&self) -> Vec<(&'static str, Value)> {
        self.failover_policy.tunings()
    }

    fn has_failed_over(&self, steps: &[FailureStep]) -> bool {
        self.transitions_by_step(steps).iter().flatten().any(|own| own.after.primary != self.initial_primary)
    }

    fn has_surviving_copy(&self, _: &Cluster, steps: &[FailureStep]) -> bool {
        !self.connectivity_after(steps).running.and(self.servers).is_empty()
    }

    fn keeps_primary(&self, steps: &[FailureStep]) -> bool {
        let net = self.connectivity_after(steps);
        let is_kept = |primary| {
            net.running.contains(primary)
                && net.running.and(net.servers).minus(net.reachable_from(primary)).is_empty()
        };
        self.last_step_transitions(steps).iter().all(|own| is_kept(own.before.primary))
    }

    fn failure_isolating_primary(&self) -> Option<FailedComponent> {
        (self.nodes.len() > 1).then_some(FailedComponent::Isolation(self.initial_primary.index()))
    }

    fn worst_failure_orders(&self) -> Vec<Vec<usize>> {
        let machines = self.interchangeable_machines();
        // Search breadth-first. Interchangeable machines are always taken in order, which avoids trying equivalent
        // sets.
        let mut sets = VecDeque::from([(0, Vec::new())]);
        while let Some((from, set)) = sets.pop_front() {
            if !self.evaluate(&[FailureStep::crash_nodes(&set)]).verdict.accepts_writes() {
                return vec![set];
            }
            for (kind, nodes) in machines.iter().enumerate().skip(from) {
                let next = nodes.iter().find(|node| !set.contains(node));
                sets.extend(next.map(|next| (kind, [&set[..], &[*next]].concat())));
            }
        }
        Vec::new()
    }

    fn durability_caveat(&self) -> Option<LocalizedText> {
        self.failover_policy.data_caveat()
    }

    fn describe(&self) -> LocalizedText {
        self.failover_policy.sentence()
    }

    fn assumptions(&self, cluster: &Cluster) -> Vec<LocalizedText> {
        let (mut all, arbiters) =
            (self.failover_policy.assumptions(), nodes_where(&self.nodes, |node| node.arbiter));
        let is_alone = |node: &usize| cluster.colocated_nodes(*node).len() == 1;
        let alone = arbiters.iter().map(NodeId::index).filter(is_alone).map(|node| &self.nodes[node]);
        if let Some(only) = alone.clone().find(|_| arbiters.len() == 1 && self.system.has_controller()) {
            all.push(words!("The node “{name}” represents a whole quorum. It is assumed to run on separate hosts, and to stay available when servers fail.", name = only.name));
        }
        let hosted = alone.filter(|node| node.machine_name() != node.name);
        let hosts: Vec<LocalizedText> = hosted.map(|node| phrases::untranslated(&node.host)).collect();
        if !hosts.is_empty() {
            all.push(words!(
                "No server is listed on {hosts}, so these hosts are assumed to be separate machines.",
                hosts = phrases::join_with_or(hosts)
            ));
        }
        all
    }

    fn notes(&self, _: &Cluster) -> Vec<LocalizedText> {
        let name = &self.nodes[self.initial_primary.index()].name;
        let mut notes = vec![words!("The primary is {name}, the first running server in the list.", name)];
        notes.extend(self.failover_policy.notes());
        notes
    }

    fn depends_on_node_identity(&self) -> bool {
        true
    }
}
