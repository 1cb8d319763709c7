//! The fault-tolerance rule for a Kafka cluster with a list of partitions. Each result describes the worst-affected
//! partition.
//!
//! The network is computed once for each step and shared by all partitions.

use super::rule::{KafkaPartition, data_loss_remedy, power_failure_note};
use crate::model::{NodeId, NodeSet};
use crate::scenario::{InputError, LocalizedText, words};
use crate::survive::model::durability::DurabilityFix;
use crate::survive::model::finding::{AvailabilityVerdict, QuorumCount, RuleEvaluation};
use crate::survive::model::rule::AvailabilityRule;
use crate::survive::model::{Cluster, FailedComponent, FailureStep, Member, phrases};
use crate::survive::systems::failover::{FailoverPolicy, FailoverRule, FailoverState, NodeConnectivity};
use std::cell::RefCell;

/// Returns the partition that the failures affect most. If the cluster lists no partitions, returns a partition
/// with a replica on every broker.
pub(super) fn weakest_partition(
    cluster: &Cluster,
    steps: &[FailureStep],
) -> Result<KafkaPartition, InputError> {
    match cluster.partitions.is_empty() {
        true => KafkaPartition::new(cluster),
        false => MultiPartitionRule::new(cluster)
            .map(|rule| rule.partitions[rule.impact(steps).weakest_partition].clone()),
    }
}

/// The effect of a sequence of failures on all partitions, which are identified by index.
#[derive(Clone)]
struct FailureImpact {
    weakest_partition: usize,
    weakest_partition_result: RuleEvaluation,
    /// A partition that loses a write in the last step, with the leader and the followers that had the write.
    partition_with_lost_write: Option<(usize, NodeId, NodeSet)>,
    /// A partition with no running replica.
    partition_without_replica: Option<usize>,
    /// A description of degraded service on a partition that still accepts writes, if there is one.
    impairment: Option<LocalizedText>,
    has_failed_over: bool,
    /// Whether every partition that may stop accepting writes still has a leader that reaches its running replicas.
    keeps_leaders: bool,
}

pub(super) struct MultiPartitionRule {
    /// The failover rule for the cluster without its topic partitions. It computes the network connectivity and the
    /// controller quorum.
    base_rule: FailoverRule,
    nodes: Vec<Member>,
    /// For each node, the index of the node whose failure represents its machine's failure, and the set of all
    /// nodes on that machine.
    machines: Vec<(usize, NodeSet)>,
    /// The cluster's partitions. There is always at least one.
    partitions: Vec<KafkaPartition>,
    /// The topic and number of each partition.
    partition_names: Vec<(String, u32)>,
    /// The latest result, which is cached because the analysis queries the same failure steps several times.
    cached_impact: RefCell<Option<(Vec<FailureStep>, FailureImpact)>>,
}

fn describe_ambiguous_outcome(_: LocalizedText, _: QuorumCount) -> LocalizedText {
    words!("The result depends on which controller is active")
}

/// Fills `outcomes` with the possible final states of a partition, each paired with the node that was leader before
/// the last failure step.
fn compute_partition_outcomes(
    partition: &KafkaPartition,
    nets_by_step: &[Vec<NodeConnectivity>],
    outcomes: &mut Vec<(NodeId, FailoverState)>,
) {
    let start = partition.initial_state();
    outcomes.clear();
    outcomes.push((start.primary, start));
    for nets in nets_by_step {
        let count = outcomes.len();
        for index in 0..count {
            let before = outcomes[index].1;
            for net in nets {
                let after = partition.settle(net, &before);
                if outcomes[count..].iter().all(|(_, known)| !known.is_equivalent_to(&after)) {
                    outcomes.push((before.primary, after));
                }
            }
        }
        outcomes.drain(..count);
    }
}

impl MultiPartitionRule {
    pub(crate) fn new(cluster: &Cluster) -> Result<Self, InputError> {
        let machine = |node| {
            let all = cluster.colocated_nodes(node);
            let first = all
                .iter()
                .copied()
                .find(|own| cluster.nodes[*own].started && !cluster.is_colocated_arbiter(*own));
            (first.unwrap_or(node), all.into_iter().map(NodeId::at).collect())
        };
        let partitions = cluster.partitions.iter().enumerate().map(|(index, own)| {
            KafkaPartition::from_partition(cluster, own)
                .map_err(|error| InputError { path: format!("partitions[{index}].{}", error.path), ..error })
        });
        Ok(Self {
            base_rule: FailoverRule::new(cluster, KafkaPartition::new)?,
            nodes: cluster.nodes.clone(),
            machines: (0..cluster.nodes.len()).map(machine).collect(),
            partitions: partitions.collect::<Result<_, _>>()?,
            partition_names: cluster.partitions.iter().map(|own| (own.topic.clone(), own.number)).collect(),
            cached_impact: RefCell::new(None),
        })
    }

    fn describe_partition(&self, partition: usize) -> LocalizedText {
        let (topic, number) = &self.partition_names[partition];
        words!("partition {number} of “{topic}”", number, topic)
    }

    /// Returns the possible network states after these failure steps. The states differ in which controller is active.
    fn possible_networks(&self, steps: &[FailureStep]) -> Vec<NodeConnectivity> {
        let net = self.base_rule.connectivity_after(steps);
        net.possible_registered_servers(false)
            .into_iter()
            .map(|registered_servers| NodeConnectivity {
                registered_servers,
                reachable_by_node: net.reachable_by_node.clone(),
                ..net
            })
            .collect()
    }

    fn impact(&self, steps: &[FailureStep]) -> FailureImpact {
        let mut latest = self.cached_impact.borrow_mut();
        latest.take_if(|(known, _)| known != steps);
        latest.get_or_insert_with(|| (steps.to_vec(), self.compute_impact(steps))).1.clone()
    }

    fn compute_impact(&self, steps: &[FailureStep]) -> FailureImpact {
        let nets_by_step: Vec<Vec<NodeConnectivity>> =
            (steps.len().min(1)..=steps.len()).map(|count| self.possible_networks(&steps[..count])).collect();
        let net = &nets_by_step[nets_by_step.len() - 1][0];
        let mut impact = FailureImpact {
            weakest_partition: 0,
            weakest_partition_result: RuleEvaluation::unavailable(
                QuorumCount::default(),
                describe_ambiguous_outcome,
            ),
            partition_with_lost_write: None,
            partition_without_replica: None,
            impairment: None,
            has_failed_over: false,
            keeps_leaders: true,
        };
        let (mut outcomes, mut lowest, mut served) = (Vec::new(), None, net.running);
        for (index, partition) in self.partitions.iter().enumerate() {
            compute_partition_outcomes(partition, &nets_by_step, &mut outcomes);
            let running = partition.replicas.and(net.running);
            for (old, state) in &outcomes {
                if state.verdict.accepts_writes() && impact.impairment.is_none() {
                    impact.impairment = partition.impairment(net, state);
                }
                impact.has_failed_over |= Some(state.primary) != partition.leader;
                impact.keeps_leaders &= state.verdict.accepts_writes()
                    || state.verdict != AvailabilityVerdict::Unavailable
                        && running.minus(net.reachable_from(*old)).is_empty();
                served = served.and(state.served_nodes(net, *old));
            }
            let mut worst = outcomes.iter().min_by_key(|(_, state)| state.verdict).unwrap_or(&outcomes[0]).1;
            if !worst.verdict.accepts_writes()
                && outcomes.iter().any(|(_, state)| state.verdict.accepts_writes())
            {
                (worst.verdict, worst.explanation) =
                    (AvailabilityVerdict::Undetermined, describe_ambiguous_outcome);
            }
            let losing =
                outcomes.iter().find_map(|(old, state)| Some((index, *old, state.replicas_with_lost_write?)));
            impact.partition_with_lost_write = impact.partition_with_lost_write.or(losing);
            impact.partition_without_replica =
                impact.partition_without_replica.or(running.is_empty().then_some(index));
            // With acks=1, the minimum is not in the tally, but it still matters to consumers.
            let spare =
                worst.tally.margin() + partition.required_isr_size() as i128 - i128::from(partition.min_isr);
            let rank =
                (worst.verdict, partition.leader.is_some(), worst.replicas_with_lost_write.is_none(), spare);
            if lowest.is_none_or(|lowest| rank < lowest) {
                (lowest, impact.weakest_partition) = (Some(rank), index);
                // If several partitions lose a write, report the one that is simulated.
                impact.partition_with_lost_write = losing.or(impact.partition_with_lost_write);
                impact.weakest_partition_result = RuleEvaluation {
                    verdict: worst.verdict,
                    ..RuleEvaluation::unavailable(worst.tally, worst.explanation)
                };
            }
        }
        if impact.weakest_partition_result.verdict.accepts_writes() {
            impact.weakest_partition_result.available_sites =
                served.iter().fold(0, |all, id| all | 1 << self.nodes[id.index()].site_index());
        }
        impact
    }

    /// Returns a smallest set of machines whose failure leaves fewer than `need` of `nodes`.
    fn fewest_machines_to_fail(&self, mut nodes: NodeSet, need: usize) -> Vec<usize> {
        let mut lost = Vec::new();
        while nodes.len() >= need
            && let Some((node, machine)) = nodes
                .iter()
                .map(|id| self.machines[id.index()])
                .min_by_key(|(_, machine)| nodes.minus(*machine).len())
        {
            lost.push(node);
            nodes = nodes.minus(machine);
        }
        lost
    }

    fn leaders(&self) -> NodeSet {
        self.partitions.iter().filter_map(|own| own.leader).collect()
    }
}

impl AvailabilityRule for MultiPartitionRule {
    fn evaluate(&self, steps: &[FailureStep]) -> RuleEvaluation {
        self.impact(steps).weakest_partition_result
    }

    fn explanation_prefix(&self, _: &Cluster, steps: &[FailureStep]) -> LocalizedText {
        let impact = self.impact(steps);
        let gone = impact.partition_without_replica.filter(|index| *index != impact.weakest_partition).map(
            |index| {
                words!("No replica of {partition} is running.", partition = self.describe_partition(index))
            },
        );
        let weakest = words!(
            "The worst case is {partition}.",
            partition = self.describe_partition(impact.weakest_partition)
        );
        let impairment =
            impact.impairment.filter(|_| impact.weakest_partition_result.verdict.accepts_writes());
        gone.into_iter()
            .chain(impairment)
            .chain([weakest])
            .fold(self.base_rule.describe_side_effects(steps), phrases::join_sentences)
    }

    fn warnings(&self, _: &Cluster) -> Vec<LocalizedText> {
        let strictest = self.partitions.iter().max_by_key(|own| (!own.waits_for_isr(), own.min_isr));
        strictest.map(KafkaPartition::warnings).unwrap_or_default()
    }

    /// Crashes stop writes if a partition has too few replicas left, or needs a controller quorum that has been lost.
    fn worst_failure_orders(&self) -> Vec<Vec<usize>> {
        let net = self.base_rule.connectivity_after(&[]);
        let replicas = self.partitions.iter().map(|own| {
            let usable = if own.allows_unclean_election && own.required_isr_size() == 1 {
                own.replicas.and(net.running)
            } else {
                own.isr
            };
            self.fewest_machines_to_fail(usable, own.required_isr_size())
        });
        let awaited = self
            .partitions
            .iter()
            .filter(|own| own.waits_for_isr())
            .fold(self.leaders(), |all, own| all.or(own.isr));
        let controllers = awaited.iter().map(|broker| {
            let (node, machine) = self.machines[broker.index()];
            let others = net.arbiters.and(net.running).minus(machine);
            [vec![node], self.fewest_machines_to_fail(others, net.arbiters.len() / 2 + 1)].concat()
        });
        replicas.min_by_key(Vec::len).into_iter().chain(controllers.min_by_key(Vec::len)).collect()
    }

    fn describe(&self) -> LocalizedText {
        let first = self.partitions.iter().find(|own| !own.waits_for_isr()).unwrap_or(&self.partitions[0]);
        match !first.waits_for_isr()
            || self.partitions.iter().all(|own| own.required_isr_size() == first.required_isr_size())
        {
            true => first.sentence(),
            false => words!(
                "With acks=all, Kafka acknowledges a write once all in-sync replicas (the ISR) have it. Each topic has its own minimum ISR size."
            ),
        }
    }

    fn assumptions(&self, cluster: &Cluster) -> Vec<LocalizedText> {
        // The cluster's own minimum may not apply to any partition.
        let unlisted = KafkaPartition::new(cluster).map(|own| own.assumptions()).unwrap_or_default();
        let mut all = self.base_rule.assumptions(cluster);
        all.retain(|text| !unlisted.contains(text));
        all.extend(self.partitions.iter().flat_map(KafkaPartition::assumptions).take(1));
        if cluster.partitions.iter().any(|own| !own.lagging.is_empty()) {
            all.push(words!("Replicas that are outside the ISR are assumed not to catch up."));
        }
        all
    }

    fn notes(&self, _: &Cluster) -> Vec<LocalizedText> {
        let scope =
            words!("Each result is for the worst affected partition. Others may still accept writes.");
        vec![scope, power_failure_note()]
    }

    fn lost_write_holders(&self, steps: &[FailureStep]) -> Option<Vec<usize>> {
        let (_, leader, followers) = self.impact(steps).partition_with_lost_write?;
        Some([leader].into_iter().chain(followers.iter()).map(NodeId::index).collect())
    }

    fn describe_loss_window(&self, steps: &[FailureStep]) -> Option<LocalizedText> {
        let (index, ..) = self.impact(steps).partition_with_lost_write?;
        let place = words!("This can happen in {partition}.", partition = self.describe_partition(index));
        let cause = self.partitions[index].window(false, AvailabilityVerdict::FailsOver);
        Some(cause.into_iter().fold(place, phrases::join_sentences))
    }

    fn durability_fix(&self) -> Option<DurabilityFix> {
        data_loss_remedy(&self.partitions)
    }

    fn has_failed_over(&self, steps: &[FailureStep]) -> bool {
        self.impact(steps).has_failed_over
    }

    fn has_surviving_copy(&self, _: &Cluster, steps: &[FailureStep]) -> bool {
        self.impact(steps).partition_without_replica.is_none()
    }

    fn durability_caveat(&self) -> Option<LocalizedText> {
        let unclean = self.partitions.iter().filter(|own| own.allows_unclean_election);
        unclean.chain(&self.partitions).find_map(KafkaPartition::data_caveat)
    }

    fn keeps_primary(&self, steps: &[FailureStep]) -> bool {
        self.impact(steps).keeps_leaders
    }

    fn failure_isolating_primary(&self) -> Option<FailedComponent> {
        self.leaders().iter().map(|id| FailedComponent::Isolation(id.index())).min_by_key(|loss| {
            let impact = self.impact(&[FailureStep::lose(vec![*loss])]);
            (impact.partition_with_lost_write.is_none(), impact.weakest_partition_result.verdict)
        })
    }

    fn depends_on_node_identity(&self) -> bool {
        true
    }
}
