//! The fault-tolerance rule for a Kafka cluster with a list of partitions. Each result describes the worst-affected
//! partition.
//!
//! The network is computed once for each step and shared by all partitions.

use super::rule::{Kafka, power_failure, remedy};
use crate::model::{NodeId, NodeSet};
use crate::scenario::{Refusal, Words, words};
use crate::survive::model::damage::Damage;
use crate::survive::model::durability::Remedy;
use crate::survive::model::finding::{Finding, Tally, Verdict};
use crate::survive::model::rule::Rule;
use crate::survive::model::{Cluster, Loss, Member, Step, phrases};
use crate::survive::systems::failover::{Controller, Failover, Net, State};
use std::cell::RefCell;

/// Returns the partition that the failures affect most. If the cluster lists no partitions, returns a partition
/// with a replica on every broker.
pub(super) fn weakest_partition(cluster: &Cluster, steps: &[Step]) -> Result<Kafka, Refusal> {
    match cluster.partitions.is_empty() {
        true => Kafka::new(cluster),
        false => Topics::new(cluster).map(|rule| rule.partitions[rule.impact(steps).weakest].clone()),
    }
}

/// The effect of a sequence of failures on all partitions, which are identified by index.
#[derive(Clone)]
struct Impact {
    weakest: usize,
    finding: Finding,
    /// A partition that loses a write in the last step, with the leader and the followers that had the write.
    losing: Option<(usize, NodeId, NodeSet)>,
    /// A partition with no running replica.
    without_copy: Option<usize>,
    /// A description of degraded service on a partition that still accepts writes, if there is one.
    impairment: Option<Words>,
    has_failed_over: bool,
    /// Whether every partition that may stop accepting writes still has a leader that reaches its running replicas.
    keeps_leaders: bool,
}

pub(super) struct Topics {
    /// The failover rule for the cluster without its topic partitions. It computes the network connectivity and the
    /// controller quorum.
    base: Failover,
    nodes: Vec<Member>,
    /// For each node, the index of the node whose failure represents its machine's failure, and the set of all
    /// nodes on that machine.
    machines: Vec<(usize, NodeSet)>,
    /// The cluster's partitions. There is always at least one.
    partitions: Vec<Kafka>,
    /// The topic and number of each partition.
    names: Vec<(String, u32)>,
    /// The latest result, which is cached because the analysis queries the same failure steps several times.
    latest: RefCell<Option<(Vec<Step>, Impact)>>,
}

fn ambiguous(_: Words, _: Tally) -> Words {
    words!("The result depends on which controller is active")
}

/// Fills `outcomes` with the possible final states of a partition, each paired with the node that was leader before
/// the last failure step.
fn follow(partition: &Kafka, stages: &[Vec<Net>], courses: &mut Vec<(NodeId, State)>) {
    let start = partition.start();
    courses.clear();
    courses.push((start.primary, start));
    for nets in stages {
        let count = courses.len();
        for index in 0..count {
            let before = courses[index].1;
            for net in nets {
                let after = partition.settle(net, &before);
                if courses[count..].iter().all(|(_, known)| !known.is_like(&after)) {
                    courses.push((before.primary, after));
                }
            }
        }
        courses.drain(..count);
    }
}

impl Topics {
    pub fn new(cluster: &Cluster) -> Result<Self, Refusal> {
        let machine = |node| {
            let all = cluster.on_machine_of(node);
            let first =
                all.iter().copied().find(|own| cluster.nodes[*own].started && !cluster.is_guest(*own));
            (first.unwrap_or(node), all.into_iter().map(NodeId::at).collect())
        };
        let partitions = cluster.partitions.iter().enumerate().map(|(index, own)| {
            Kafka::of(cluster, own).map_err(|refusal| Refusal {
                path: format!("partitions[{index}].{}", refusal.path),
                ..refusal
            })
        });
        Ok(Self {
            base: Failover::new(cluster, Kafka::new)?,
            nodes: cluster.nodes.clone(),
            machines: (0..cluster.nodes.len()).map(machine).collect(),
            partitions: partitions.collect::<Result<_, _>>()?,
            names: cluster.partitions.iter().map(|own| (own.topic.clone(), own.number)).collect(),
            latest: RefCell::new(None),
        })
    }

    fn name(&self, partition: usize) -> Words {
        let (topic, number) = &self.names[partition];
        words!("partition {number} of “{topic}”", number, topic)
    }

    /// Returns the possible network states after these failure steps. The states differ in which controller is active.
    fn nets(&self, steps: &[Step]) -> Vec<Net> {
        let net = self.base.net(&Damage::of(steps));
        net.registrations(false)
            .into_iter()
            .map(|registered| Net { registered, reach: net.reach.clone(), ..net })
            .collect()
    }

    fn impact(&self, steps: &[Step]) -> Impact {
        let mut latest = self.latest.borrow_mut();
        latest.take_if(|(known, _)| known != steps);
        latest.get_or_insert_with(|| (steps.to_vec(), self.compute(steps))).1.clone()
    }

    fn compute(&self, steps: &[Step]) -> Impact {
        let stages: Vec<Vec<Net>> =
            (steps.len().min(1)..=steps.len()).map(|count| self.nets(&steps[..count])).collect();
        let net = &stages[stages.len() - 1][0];
        let mut impact = Impact {
            weakest: 0,
            finding: Finding::stops(Tally::default(), ambiguous),
            losing: None,
            without_copy: None,
            impairment: None,
            has_failed_over: false,
            keeps_leaders: true,
        };
        let (mut courses, mut lowest, mut served) = (Vec::new(), None, net.up);
        for (index, partition) in self.partitions.iter().enumerate() {
            follow(partition, &stages, &mut courses);
            let running = partition.replicas.and(net.up);
            for (old, state) in &courses {
                if state.verdict.writes() && impact.impairment.is_none() {
                    impact.impairment = partition.impairment(net, state);
                }
                impact.has_failed_over |= Some(state.primary) != partition.leader;
                impact.keeps_leaders &= state.verdict.writes()
                    || state.verdict != Verdict::Stops && running.minus(net.reach(*old)).is_empty();
                let stale =
                    if state.verdict == Verdict::BothSides { net.reach(*old) } else { NodeSet::EMPTY };
                served = served.and(net.reach(state.primary).or(stale));
            }
            let mut worst = courses.iter().min_by_key(|(_, state)| state.verdict).unwrap_or(&courses[0]).1;
            if !worst.verdict.writes() && courses.iter().any(|(_, state)| state.verdict.writes()) {
                (worst.verdict, worst.clause) = (Verdict::Undetermined, ambiguous);
            }
            let losing = courses.iter().find_map(|(old, state)| Some((index, *old, state.lost_with?)));
            impact.losing = impact.losing.or(losing);
            impact.without_copy = impact.without_copy.or(running.is_empty().then_some(index));
            // With acks=1, the minimum is not in the tally, but it still matters to consumers.
            let spare = worst.tally.margin() + partition.need() as i128 - i128::from(partition.min_isr);
            let rank = (worst.verdict, partition.leader.is_some(), worst.lost_with.is_none(), spare);
            if lowest.is_none_or(|lowest| rank < lowest) {
                (lowest, impact.weakest) = (Some(rank), index);
                // If several partitions lose a write, report the one that is simulated.
                impact.losing = losing.or(impact.losing);
                impact.finding =
                    Finding { verdict: worst.verdict, ..Finding::stops(worst.tally, worst.clause) };
            }
        }
        if impact.finding.verdict.writes() {
            impact.finding.serving =
                served.iter().fold(0, |all, id| all | 1 << self.nodes[id.index()].place());
        }
        impact
    }

    /// Returns a smallest set of machines whose failure leaves fewer than `need` of `nodes`.
    fn fewest_machines(&self, mut nodes: NodeSet, need: usize) -> Vec<usize> {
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

impl Rule for Topics {
    fn judge(&self, steps: &[Step]) -> Finding {
        self.impact(steps).finding
    }

    fn context(&self, _: &Cluster, steps: &[Step]) -> Words {
        let impact = self.impact(steps);
        let gone = impact
            .without_copy
            .filter(|index| *index != impact.weakest)
            .map(|index| words!("No replica of {partition} is running.", partition = self.name(index)));
        let weakest = words!("The worst case is {partition}.", partition = self.name(impact.weakest));
        let impairment = impact.impairment.filter(|_| impact.finding.verdict.writes());
        gone.into_iter().chain(impairment).chain([weakest]).fold(self.base.side_effects(steps), phrases::then)
    }

    fn warnings(&self, _: &Cluster) -> Vec<Words> {
        let strictest = self.partitions.iter().max_by_key(|own| (!own.waits(), own.min_isr));
        strictest.map(Kafka::warnings).unwrap_or_default()
    }

    /// Crashes stop writes if a partition has too few replicas left, or needs a controller quorum that has been lost.
    fn worst_orders(&self) -> Vec<Vec<usize>> {
        let net = self.base.net(&Damage::default());
        let replicas = self.partitions.iter().map(|own| {
            let usable = if own.is_unclean && own.need() == 1 { own.replicas.and(net.up) } else { own.isr };
            self.fewest_machines(usable, own.need())
        });
        let awaited =
            self.partitions.iter().filter(|own| own.waits()).fold(self.leaders(), |all, own| all.or(own.isr));
        let controllers = awaited.iter().map(|broker| {
            let (node, machine) = self.machines[broker.index()];
            let others = net.arbiters.and(net.up).minus(machine);
            [vec![node], self.fewest_machines(others, net.arbiters.len() / 2 + 1)].concat()
        });
        replicas.min_by_key(Vec::len).into_iter().chain(controllers.min_by_key(Vec::len)).collect()
    }

    fn sentence(&self) -> Words {
        let first = self.partitions.iter().find(|own| !own.waits()).unwrap_or(&self.partitions[0]);
        match !first.waits() || self.partitions.iter().all(|own| own.need() == first.need()) {
            true => first.sentence(),
            false => words!(
                "With acks=all, Kafka acknowledges a write once all in-sync replicas (the ISR) have it. Each topic has its own minimum ISR size."
            ),
        }
    }

    fn assumptions(&self, cluster: &Cluster) -> Vec<Words> {
        // The cluster's own minimum may not apply to any partition.
        let unlisted = Kafka::new(cluster).map(|own| own.assumptions()).unwrap_or_default();
        let mut all = self.base.assumptions(cluster);
        all.retain(|text| !unlisted.contains(text));
        all.extend(self.partitions.iter().flat_map(Kafka::assumptions).take(1));
        if cluster.partitions.iter().any(|own| !own.lagging.is_empty()) {
            all.push(words!("Replicas that are outside the ISR are assumed not to catch up."));
        }
        all
    }

    fn notes(&self, _: &Cluster) -> Vec<Words> {
        let scope =
            words!("Each result is for the worst affected partition. Others may still accept writes.");
        vec![scope, power_failure()]
    }

    fn sole_holders(&self, steps: &[Step]) -> Option<Vec<usize>> {
        let (_, leader, followers) = self.impact(steps).losing?;
        Some([leader].into_iter().chain(followers.iter()).map(NodeId::index).collect())
    }

    fn window(&self, steps: &[Step]) -> Option<Words> {
        let (index, ..) = self.impact(steps).losing?;
        let place = words!("This can happen in {partition}.", partition = self.name(index));
        let cause = self.partitions[index].window(false, Verdict::FailsOver);
        Some(cause.into_iter().fold(place, phrases::then))
    }

    fn remedy(&self) -> Option<Remedy> {
        remedy(&self.partitions)
    }

    fn has_failed_over(&self, steps: &[Step]) -> bool {
        self.impact(steps).has_failed_over
    }

    fn has_copy(&self, _: &Cluster, steps: &[Step]) -> bool {
        self.impact(steps).without_copy.is_none()
    }

    fn data_caveat(&self) -> Option<Words> {
        let unclean = self.partitions.iter().filter(|own| own.is_unclean);
        unclean.chain(&self.partitions).find_map(Kafka::data_caveat)
    }

    fn keeps_primary(&self, steps: &[Step]) -> bool {
        self.impact(steps).keeps_leaders
    }

    fn isolation(&self) -> Option<Loss> {
        self.leaders().iter().map(|id| Loss::Isolation(id.index())).min_by_key(|loss| {
            let impact = self.impact(&[Step::lose(vec![*loss])]);
            (impact.losing.is_none(), impact.finding.verdict)
        })
    }

    fn tells_nodes_apart(&self) -> bool {
        true
    }
}
