//! The assumptions that the Kafka importer may make when its input is incomplete.

use super::rule::{ACKS, Kafka, MIN_ISR, MIN_ISR_MAX, UNCLEAN};
use crate::model::{NodeId, NodeSet};
use crate::scenario::words;
use crate::survive::model::damage::Damage;
use crate::survive::model::facts::{Fact, Scope};
use crate::survive::model::{Cluster, Member, SITES_MAX, Step, phrases};
use crate::survive::systems::failover::{CONFLICT, CONTROLLER_SITES, select};
use crate::survive::systems::kraft::facts::LAGGING;

pub(super) const ALL: &[Fact] = &[
    PRODUCER_ACKS,
    MINIMUM,
    ELECTIONS,
    DEFAULTS,
    CONFLICT,
    VERSION,
    PARTITIONS,
    REASSIGNMENT,
    STOPPED,
    CONTROLLERS,
    VOTERS,
    ENSEMBLE,
    LAGGING,
    INTERNAL_TOPICS,
    CONTROLLER_HOSTS,
    CONTROLLER_SITES,
    BROKER_HOSTS,
    RACKS,
];

pub(super) const DESCRIBE: &str = "kafka-topics --bootstrap-server HOST:9092 --describe";
const QUORUM: &str = "kafka-metadata-quorum --bootstrap-server HOST:9092 describe --status";
const BROKERS: &str = "kafka-broker-api-versions --bootstrap-server HOST:9092";

/// The scope of an assumption that affects whether writes are accepted, but not whether they are durable.
const WRITES: Scope = Scope::When(|_, _| true);

pub(super) const PRODUCER_ACKS: Fact = Fact::named(ACKS, |_| phrases::name(ACKS))
    .assuming(|_| {
        words!("Producers are assumed to use acks=all. If yours use acks=1, add the line `acks=1`.")
    })
    .open_while(|cluster, _| !cluster.options.contains_key(ACKS));

pub(super) const MINIMUM: Fact = Fact::named(MIN_ISR, |_| phrases::name(MIN_ISR))
    .assuming(|_| words!("min.insync.replicas is assumed to be 1."))
    .settled_by(DESCRIBE)
    .open_while(|cluster, _| !cluster.options.contains_key(MIN_ISR))
    .otherwise(|cluster, _| [2, 3, MIN_ISR_MAX].map(|count| cluster.with_option(MIN_ISR, count)).into());

pub(super) const ELECTIONS: Fact = Fact::named(UNCLEAN, |_| words!("unclean elections"))
    .assuming(|_| words!("Unclean leader elections are assumed to be off."))
    .settled_by(DESCRIBE)
    .open_while(|cluster, _| !cluster.options.contains_key(UNCLEAN))
    .otherwise(|cluster, _| vec![cluster.with_option(UNCLEAN, true)]);

pub(super) const DEFAULTS: Fact = Fact::named("broker-defaults", |_| words!("the brokers' defaults"))
    .assuming(|_| {
        words!("Settings missing from `Configs:` are assumed to have the pasted or default value.")
    });

pub(super) const VERSION: Fact = Fact::named("version", |_| words!("the Kafka version"))
    .assuming(|_| words!("Kafka is assumed to be version 3.7 or later."))
    .open_while(|cluster, _| {
        cluster.partitions.iter().any(|own| Kafka::of(cluster, own).is_ok_and(|own| own.is_capped))
    })
    .affecting(WRITES);

pub(super) const PARTITIONS: Fact = Fact::named("other-partitions", |_| words!("unlisted partitions"))
    .assuming(|_| words!("Any unlisted partitions are assumed to be no weaker than the listed ones."))
    .settled_by(DESCRIBE)
    .affecting(Scope::Everything);

pub(super) const REASSIGNMENT: Fact = Fact::named("reassignment", |_| words!("a reassignment in progress"))
    .assuming(|_| words!("A partition is being reassigned, and is assumed to keep its current ISR."))
    .affecting(Scope::Everything);

pub(super) const STOPPED: Fact = Fact::named("stopped-brokers", |_| words!("out-of-sync brokers"))
    .assuming(|_| words!("A broker that is fenced, unreachable or in no ISR is assumed to be down."))
    .open_while(|cluster, _| cluster.nodes.iter().any(|node| !node.started && !node.down))
    .otherwise(|cluster, _| vec![running_but_lagging(cluster)]);

pub(super) const CONTROLLERS: Fact = Fact::named("controllers", |_| words!("where the controllers run"))
    .assuming(|_| words!("Controllers are assumed to have their own machines. For ZooKeeper, add `zoo.cfg`."))
    .settled_by(QUORUM)
    .open_while(|cluster, _| arbiters(cluster).len() == 1 && !separate_machines(cluster, true).is_empty())
    .affecting(Scope::When(may_lose_quorum));

pub(super) const VOTERS: Fact = Fact::named("voters", |_| words!("which controllers vote"))
    .assuming(|_| words!("Every controller is assumed to have joined the quorum as a voter."))
    .settled_by(QUORUM)
    .affecting(WRITES);

/// The assumption that `zookeeper.connect` lists exactly the voting servers. A list of one or two addresses may
/// instead be a load balancer or only part of the ensemble.
pub(super) const ENSEMBLE: Fact = Fact::named("zookeeper-servers", |_| words!("the ZooKeeper servers"))
    .assuming(|_| words!("`zookeeper.connect` is assumed to list exactly the voting ZooKeeper servers."))
    .settled_by("cat zoo.cfg")
    .otherwise(|cluster, _| {
        let mut other = cluster.clone();
        for _ in arbiters(cluster).len()..3 {
            other.nodes.push(Member { arbiter: true, ..Member::new(other.fresh_name("zookeeper-")) });
        }
        Vec::from_iter((other.nodes.len() > cluster.nodes.len()).then_some(other))
    });

pub(super) const INTERNAL_TOPICS: Fact = Fact::named("internal-topics", |_| words!("the internal topics"))
    .assuming(|_| {
        words!("An undescribed internal topic has under 3 replicas, so its clients may stop sooner.")
    })
    .always_shown();

pub(super) const CONTROLLER_HOSTS: Fact = Fact::named("controller-hosts", CONTROLLERS.name)
    .assuming(|_| {
        words!(
            "Controllers are assumed to have their own machines. The input needs both `controller.quorum.voters` (or `zoo.cfg`) and the output of `kafka-broker-api-versions`."
        )
    })
    .open_while(|cluster, _| !separate_machines(cluster, true).is_empty())
    .affecting(Scope::When(may_lose_quorum));

pub(super) const BROKER_HOSTS: Fact = Fact::named("broker-hosts", |_| words!("where the brokers run"))
    .assuming(|_| words!("Brokers with unknown addresses are assumed to run on different machines."))
    .settled_by(BROKERS);

pub(super) const RACKS: Fact = Fact::named("racks", |_| phrases::name("broker.rack"))
    .assuming(|_| {
        words!("Racks are ignored, because one is unknown or there are over {SITES_MAX}.", SITES_MAX)
    })
    .settled_by(BROKERS)
    .open_while(|cluster, _| cluster.sites.is_empty());

fn running_but_lagging(cluster: &Cluster) -> Cluster {
    let mut other = cluster.clone();
    for node in other.nodes.iter_mut().filter(|node| !node.started && !node.down) {
        node.started = true;
        for own in other.partitions.iter_mut().filter(|own| own.replicas.contains(&node.name)) {
            own.lagging.push(node.name.clone());
        }
    }
    other
}

fn arbiters(cluster: &Cluster) -> NodeSet {
    select(&cluster.nodes, |node| node.arbiter)
}

/// Returns the nodes of each machine that runs only controllers, or only brokers if `of_controllers` is false.
fn separate_machines(cluster: &Cluster, of_controllers: bool) -> Vec<NodeSet> {
    let fits = |node: &usize| cluster.nodes[*node].arbiter == of_controllers;
    let machines = (0..cluster.nodes.len()).filter(fits).map(|node| (node, cluster.on_machine_of(node)));
    let separate = machines.filter(|(node, all)| all[0] == *node && all.iter().all(fits));
    separate.map(|(_, all)| all.into_iter().map(NodeId::at).collect()).collect()
}

/// Returns whether the controller quorum would be lost if each failed broker's machine also ran a controller that
/// is assumed to be separate.
fn may_lose_quorum(cluster: &Cluster, steps: &[Step]) -> bool {
    let damage = Damage::of(steps);
    let failed = cluster.nodes.iter().enumerate().filter(|(index, node)| {
        !node.started || damage.has(*index, node.place()) || damage.isolated.contains(index)
    });
    let down: NodeSet = failed.flat_map(|(index, _)| cluster.lost_with(index)).map(NodeId::at).collect();
    let brokers = separate_machines(cluster, false).iter().filter(|own| own.minus(down).is_empty()).count();
    let mut machines = separate_machines(cluster, true);
    machines.sort_by_cached_key(|machine| u64::MAX - machine.minus(down).len() as u64);
    let (voters, lost) = (arbiters(cluster), machines.into_iter().take(brokers).fold(down, NodeSet::or));
    lost != down && voters.minus(lost).len() <= voters.len() / 2
}
