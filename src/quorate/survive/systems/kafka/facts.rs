//! The assumptions that the Kafka importer may make when its input is incomplete.

use super::rule::{ACKS, KafkaPartition, MIN_ISR, MIN_ISR_MAX, UNCLEAN_ELECTION};
use crate::model::{NodeId, NodeSet};
use crate::scenario::words;
use crate::survive::model::facts::{AffectedResults, AssumptionKind};
use crate::survive::model::failure_state::FailureState;
use crate::survive::model::{Cluster, FailureStep, Member, SITES_MAX, phrases};
use crate::survive::systems::failover::{CONFLICTING_SETTING, CONTROLLER_SITES, nodes_where};
use crate::survive::systems::kraft::facts::LAGGING_CONTROLLER;

pub(super) const ALL: &[AssumptionKind] = &[
    PRODUCER_ACKS,
    DEFAULT_MIN_ISR,
    UNCLEAN_ELECTIONS_OFF,
    BROKER_DEFAULTS,
    CONFLICTING_SETTING,
    RECENT_KAFKA_VERSION,
    UNLISTED_PARTITIONS,
    REASSIGNMENT_IN_PROGRESS,
    STOPPED_BROKERS,
    DEDICATED_CONTROLLERS,
    ALL_CONTROLLERS_VOTE,
    ZOOKEEPER_ENSEMBLE,
    LAGGING_CONTROLLER,
    INTERNAL_TOPICS,
    CONTROLLER_HOSTS,
    CONTROLLER_SITES,
    BROKER_HOSTS,
    RACKS_IGNORED,
];

pub(super) const DESCRIBE_TOPICS_COMMAND: &str = "kafka-topics --bootstrap-server HOST:9092 --describe";
const DESCRIBE_QUORUM_COMMAND: &str = "kafka-metadata-quorum --bootstrap-server HOST:9092 describe --status";
const LIST_BROKERS_COMMAND: &str = "kafka-broker-api-versions --bootstrap-server HOST:9092";

/// The scope of an assumption that affects whether writes are accepted, but not whether they are durable.
const AFFECTS_AVAILABILITY: AffectedResults = AffectedResults::AvailabilityIf(|_, _| true);

pub(super) const PRODUCER_ACKS: AssumptionKind = AssumptionKind::named(ACKS, |_| phrases::untranslated(ACKS))
    .with_assumption_text(|_| {
        words!("Producers are assumed to use acks=all. If yours use acks=1, add the line `acks=1`.")
    })
    .unresolved_while(|cluster, _| !cluster.options.contains_key(ACKS));

pub(super) const DEFAULT_MIN_ISR: AssumptionKind =
    AssumptionKind::named(MIN_ISR, |_| phrases::untranslated(MIN_ISR))
        .with_assumption_text(|_| words!("min.insync.replicas is assumed to be 1."))
        .resolved_by_command(DESCRIBE_TOPICS_COMMAND)
        .unresolved_while(|cluster, _| !cluster.options.contains_key(MIN_ISR))
        .with_alternatives(|cluster, _| {
            [2, 3, MIN_ISR_MAX].map(|count| cluster.with_option(MIN_ISR, count)).into()
        });

pub(super) const UNCLEAN_ELECTIONS_OFF: AssumptionKind =
    AssumptionKind::named(UNCLEAN_ELECTION, |_| words!("unclean elections"))
        .with_assumption_text(|_| words!("Unclean leader elections are assumed to be off."))
        .resolved_by_command(DESCRIBE_TOPICS_COMMAND)
        .unresolved_while(|cluster, _| !cluster.options.contains_key(UNCLEAN_ELECTION))
        .with_alternatives(|cluster, _| vec![cluster.with_option(UNCLEAN_ELECTION, true)]);

pub(super) const BROKER_DEFAULTS: AssumptionKind =
    AssumptionKind::named("broker-defaults", |_| words!("the brokers' defaults")).with_assumption_text(
        |_| words!("Settings missing from `Configs:` are assumed to have the pasted or default value."),
    );

pub(super) const RECENT_KAFKA_VERSION: AssumptionKind =
    AssumptionKind::named("version", |_| words!("the Kafka version"))
        .with_assumption_text(|_| words!("Kafka is assumed to be version 3.7 or later."))
        .unresolved_while(|cluster, _| {
            cluster.partitions.iter().any(|own| {
                KafkaPartition::from_partition(cluster, own).is_ok_and(|own| own.is_min_isr_capped)
            })
        })
        .with_affected_results(AFFECTS_AVAILABILITY);

pub(super) const UNLISTED_PARTITIONS: AssumptionKind =
    AssumptionKind::named("other-partitions", |_| words!("unlisted partitions"))
        .with_assumption_text(|_| {
            words!("Any unlisted partitions are assumed to be no weaker than the listed ones.")
        })
        .resolved_by_command(DESCRIBE_TOPICS_COMMAND)
        .with_affected_results(AffectedResults::Survival);

pub(super) const REASSIGNMENT_IN_PROGRESS: AssumptionKind =
    AssumptionKind::named("reassignment", |_| words!("a reassignment in progress"))
        .with_assumption_text(|_| {
            words!("A partition is being reassigned, and is assumed to keep its current ISR.")
        })
        .with_affected_results(AffectedResults::Everything);

pub(super) const STOPPED_BROKERS: AssumptionKind =
    AssumptionKind::named("stopped-brokers", |_| words!("out-of-sync brokers"))
        .with_assumption_text(|_| {
            words!("A broker that is fenced, unreachable or in no ISR is assumed to be down.")
        })
        .unresolved_while(|cluster, _| {
            cluster.nodes.iter().any(|node| !node.started && !node.is_down_after_joining)
        })
        .with_alternatives(|cluster, _| vec![with_stopped_brokers_lagging(cluster)]);

pub(super) const DEDICATED_CONTROLLERS: AssumptionKind =
    AssumptionKind::named("controllers", |_| words!("where the controllers run"))
        .with_assumption_text(|_| {
            words!("Controllers are assumed to have their own machines. For ZooKeeper, add `zoo.cfg`.")
        })
        .resolved_by_command(DESCRIBE_QUORUM_COMMAND)
        .unresolved_while(|cluster, _| {
            controller_nodes(cluster).len() == 1 && !dedicated_machines(cluster, true).is_empty()
        })
        .with_affected_results(AffectedResults::AvailabilityIf(may_lose_quorum));

pub(super) const ALL_CONTROLLERS_VOTE: AssumptionKind =
    AssumptionKind::named("voters", |_| words!("which controllers vote"))
        .with_assumption_text(|_| words!("Every controller is assumed to have joined the quorum as a voter."))
        .resolved_by_command(DESCRIBE_QUORUM_COMMAND)
        .with_affected_results(AFFECTS_AVAILABILITY);

/// The assumption that `zookeeper.connect` lists exactly the voting servers. A list of one or two addresses may
/// instead be a load balancer or only part of the ensemble.
pub(super) const ZOOKEEPER_ENSEMBLE: AssumptionKind =
    AssumptionKind::named("zookeeper-servers", |_| words!("the ZooKeeper servers"))
        .with_assumption_text(|_| {
            words!("`zookeeper.connect` is assumed to list exactly the voting ZooKeeper servers.")
        })
        .resolved_by_command("cat zoo.cfg")
        .with_alternatives(|cluster, _| {
            let mut other = cluster.clone();
            for _ in controller_nodes(cluster).len()..3 {
                other.nodes.push(Member { arbiter: true, ..Member::new(other.fresh_name("zookeeper-")) });
            }
            Vec::from_iter((other.nodes.len() > cluster.nodes.len()).then_some(other))
        });

pub(super) const INTERNAL_TOPICS: AssumptionKind =
    AssumptionKind::named("internal-topics", |_| words!("the internal topics"))
        .with_assumption_text(|_| {
            words!("An undescribed internal topic has under 3 replicas, so its clients may stop sooner.")
        })
        .resolved_by_command(DESCRIBE_TOPICS_COMMAND)
        .with_affected_results(AFFECTS_AVAILABILITY);

pub(super) const CONTROLLER_HOSTS: AssumptionKind = AssumptionKind::named("controller-hosts", DEDICATED_CONTROLLERS.name)
    .with_assumption_text(|_| {
        words!(
            "Controllers are assumed to have their own machines. The input needs both `controller.quorum.voters` (or `zoo.cfg`) and the output of `kafka-broker-api-versions`."
        )
    })
    .unresolved_while(|cluster, _| !dedicated_machines(cluster, true).is_empty())
    .with_affected_results(AffectedResults::AvailabilityIf(may_lose_quorum));

pub(super) const BROKER_HOSTS: AssumptionKind =
    AssumptionKind::named("broker-hosts", |_| words!("where the brokers run"))
        .with_assumption_text(|_| {
            words!("Brokers with unknown addresses are assumed to run on different machines.")
        })
        .resolved_by_command(LIST_BROKERS_COMMAND);

pub(super) const RACKS_IGNORED: AssumptionKind =
    AssumptionKind::named("racks", |_| phrases::untranslated("broker.rack"))
        .with_assumption_text(|_| {
            words!("Racks are ignored, because one is unknown or there are over {SITES_MAX}.", SITES_MAX)
        })
        .resolved_by_command(LIST_BROKERS_COMMAND)
        .unresolved_while(|cluster, _| cluster.sites.is_empty());

fn with_stopped_brokers_lagging(cluster: &Cluster) -> Cluster {
    let mut other = cluster.clone();
    for node in other.nodes.iter_mut().filter(|node| !node.started && !node.is_down_after_joining) {
        node.started = true;
        for own in other.partitions.iter_mut().filter(|own| own.replicas.contains(&node.name)) {
            own.lagging.push(node.name.clone());
        }
    }
    other
}

fn controller_nodes(cluster: &Cluster) -> NodeSet {
    nodes_where(&cluster.nodes, |node| node.arbiter)
}

/// Returns the nodes of each machine that runs only controllers, or only brokers if `of_controllers` is false.
fn dedicated_machines(cluster: &Cluster, of_controllers: bool) -> Vec<NodeSet> {
    let fits = |node: &usize| cluster.nodes[*node].arbiter == of_controllers;
    let machines = (0..cluster.nodes.len()).filter(fits).map(|node| (node, cluster.colocated_nodes(node)));
    let separate = machines.filter(|(node, all)| all[0] == *node && all.iter().all(fits));
    separate.map(|(_, all)| all.into_iter().map(NodeId::at).collect()).collect()
}

/// Returns whether the controller quorum would be lost if each failed broker's machine also ran a controller that
/// is assumed to be separate.
fn may_lose_quorum(cluster: &Cluster, steps: &[FailureStep]) -> bool {
    let damage = FailureState::from_steps(steps);
    let failed = cluster.nodes.iter().enumerate().filter(|(index, node)| {
        !node.started || damage.is_failed(*index, node.site_index()) || damage.isolated_nodes.contains(index)
    });
    let down: NodeSet =
        failed.flat_map(|(index, _)| cluster.nodes_failing_with(index)).map(NodeId::at).collect();
    let brokers = dedicated_machines(cluster, false).iter().filter(|own| own.minus(down).is_empty()).count();
    let mut machines = dedicated_machines(cluster, true);
    machines.sort_by_cached_key(|machine| u64::MAX - machine.minus(down).len() as u64);
    let (voters, lost) =
        (controller_nodes(cluster), machines.into_iter().take(brokers).fold(down, NodeSet::or));
    lost != down && voters.minus(lost).len() <= voters.len() / 2
}
