//! The facts that a pasted Kafka cluster may leave unknown.

use super::rule::{ACKS, Kafka, MIN_ISR, MIN_ISR_MAX, UNCLEAN};
use crate::model::{NodeId, NodeSet};
use crate::scenario::words;
use crate::survive::model::damage::Damage;
use crate::survive::model::facts::{Fact, Scope};
use crate::survive::model::{Cluster, Member, SITES_MAX, Step, phrases};
use crate::survive::systems::failover::{CONFLICT, CONTROLLER_SITES};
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
    UNREGISTERED,
];

pub(super) const DESCRIBE: &str = "kafka-topics --bootstrap-server HOST:9092 --describe";
const QUORUM: &str = "kafka-metadata-quorum --bootstrap-server HOST:9092 describe --status";
const BROKERS: &str = "kafka-broker-api-versions --bootstrap-server HOST:9092";

/// Whether writes are accepted, but not whether they are durable.
const WRITES: Scope = Scope::When(|_, _| true);

pub(super) const PRODUCER_ACKS: Fact = Fact {
    is_open: |cluster, _| !cluster.options.contains_key(ACKS),
    ..Fact::new(
        ACKS,
        |_| phrases::name(ACKS),
        |_| words!("Producers are assumed to use acks=all. If yours use acks=1, add the line `acks=1`."),
    )
};

pub(super) const MINIMUM: Fact = Fact {
    command: DESCRIBE,
    is_open: |cluster, _| !cluster.options.contains_key(MIN_ISR),
    alternatives: |cluster, _| [2, 3, MIN_ISR_MAX].map(|count| cluster.with_option(MIN_ISR, count)).into(),
    ..Fact::new(MIN_ISR, |_| phrases::name(MIN_ISR), |_| words!("min.insync.replicas is assumed to be 1."))
};

pub(super) const ELECTIONS: Fact = Fact {
    command: DESCRIBE,
    is_open: |cluster, _| !cluster.options.contains_key(UNCLEAN),
    alternatives: |cluster, _| vec![cluster.with_option(UNCLEAN, true)],
    ..Fact::new(
        UNCLEAN,
        |_| words!("unclean elections"),
        |_| words!("Unclean leader elections are assumed to be off."),
    )
};

pub(super) const DEFAULTS: Fact = Fact::new(
    "broker-defaults",
    |_| words!("the brokers' defaults"),
    |_| words!("Settings missing from `Configs:` are assumed to have the pasted or default value."),
);

pub(super) const VERSION: Fact = Fact {
    is_open: |cluster, _| {
        cluster.partitions.iter().any(|own| Kafka::of(cluster, own).is_ok_and(|own| own.is_capped))
    },
    scope: WRITES,
    ..Fact::new(
        "version",
        |_| words!("the Kafka version"),
        |_| words!("Kafka is assumed to be version 3.7 or later."),
    )
};

pub(super) const PARTITIONS: Fact = Fact {
    command: DESCRIBE,
    scope: Scope::Everything,
    ..Fact::new(
        "other-partitions",
        |_| words!("unlisted partitions"),
        |_| words!("Any unlisted partitions are assumed to be no weaker than the listed ones."),
    )
};

pub(super) const REASSIGNMENT: Fact = Fact {
    scope: Scope::Everything,
    ..Fact::new(
        "reassignment",
        |_| words!("a reassignment in progress"),
        |_| words!("A partition is being reassigned, and is assumed to keep its current ISR."),
    )
};

pub(super) const STOPPED: Fact = Fact {
    is_open: |cluster, _| cluster.nodes.iter().any(|node| !node.started && !node.down),
    alternatives: |cluster, _| vec![running_but_lagging(cluster)],
    ..Fact::new(
        "stopped-brokers",
        |_| words!("out-of-sync brokers"),
        |_| words!("A broker that is fenced, unreachable or in no ISR is assumed to be down."),
    )
};

pub(super) const UNREGISTERED: Fact = Fact {
    command: DESCRIBE,
    scope: Scope::Everything,
    ..Fact::new(
        "unlisted-brokers",
        |_| words!("which brokers are running"),
        |_| words!("A broker is missing from the list of live brokers, but is assumed to be running."),
    )
};

pub(super) const CONTROLLERS: Fact = Fact {
    command: QUORUM,
    is_open: |cluster, _| arbiters(cluster).len() == 1 && !separate_machines(cluster, true).is_empty(),
    scope: Scope::When(may_lose_quorum),
    ..Fact::new(
        "controllers",
        |_| words!("where the controllers run"),
        |_| words!("Controllers are assumed to have their own machines. For ZooKeeper, add `zoo.cfg`."),
    )
};

pub(super) const VOTERS: Fact = Fact {
    command: QUORUM,
    scope: WRITES,
    ..Fact::new(
        "voters",
        |_| words!("which controllers vote"),
        |_| words!("Every controller is assumed to have joined the quorum as a voter."),
    )
};

pub(super) const ENSEMBLE: Fact = Fact {
    command: "cat zoo.cfg",
    // One or two addresses may be a load balancer, or a part of the ensemble.
    alternatives: |cluster, _| {
        let mut other = cluster.clone();
        for _ in arbiters(cluster).len()..3 {
            other.nodes.push(Member { arbiter: true, ..Member::new(other.fresh_name("zookeeper-")) });
        }
        Vec::from_iter((other.nodes.len() > cluster.nodes.len()).then_some(other))
    },
    ..Fact::new(
        "zookeeper-servers",
        |_| words!("the ZooKeeper servers"),
        |_| words!("`zookeeper.connect` is assumed to list exactly the voting ZooKeeper servers."),
    )
};

pub(super) const INTERNAL_TOPICS: Fact = Fact::new(
    "internal-topics",
    |_| words!("the internal topics"),
    |_| words!("An undescribed internal topic has under 3 replicas, so its clients may stop sooner."),
);

pub(super) const CONTROLLER_HOSTS: Fact = Fact {
    command: BROKERS,
    is_open: |cluster, _| !separate_machines(cluster, true).is_empty(),
    scope: Scope::When(may_lose_quorum),
    ..Fact::new("controller-hosts", CONTROLLERS.name, |_| {
        words!(
            "Controllers are assumed to have their own machines. Their addresses are in `controller.quorum.voters` or `zoo.cfg`."
        )
    })
};

pub(super) const BROKER_HOSTS: Fact = Fact {
    command: BROKERS,
    ..Fact::new(
        "broker-hosts",
        |_| words!("where the brokers run"),
        |_| words!("Brokers with unknown addresses are assumed to run on different machines."),
    )
};

pub(super) const RACKS: Fact = Fact {
    command: BROKERS,
    is_open: |cluster, _| cluster.sites.is_empty(),
    ..Fact::new(
        "racks",
        |_| phrases::name("broker.rack"),
        |_| words!("Racks are ignored, because one is unknown or there are over {SITES_MAX}.", SITES_MAX),
    )
};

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
    NodeId::all(cluster.nodes.len()).filter(|id| cluster.nodes[id.index()].arbiter).collect()
}

/// The machines that have only controllers, or only brokers.
fn separate_machines(cluster: &Cluster, of_controllers: bool) -> Vec<NodeSet> {
    let fits = |node: &usize| cluster.nodes[*node].arbiter == of_controllers;
    let machine =
        |node| Some(cluster.on_machine_of(node)).filter(|all| all[0] == node && all.iter().all(fits));
    (0..cluster.nodes.len())
        .filter(fits)
        .filter_map(machine)
        .map(|all| all.into_iter().map(NodeId::at).collect())
        .collect()
}

/// The nodes that are down or isolated, and the number of machines among them that have only brokers.
fn failed(cluster: &Cluster, steps: &[Step]) -> (NodeSet, usize) {
    let damage = Damage::of(steps);
    let is_down = |node: &usize| {
        !cluster.nodes[*node].started
            || damage.has(*node, cluster.nodes[*node].place())
            || damage.isolated.contains(node)
    };
    let down: NodeSet = (0..cluster.nodes.len())
        .filter(is_down)
        .flat_map(|node| cluster.lost_with(node))
        .map(NodeId::at)
        .collect();
    (down, separate_machines(cluster, false).iter().filter(|machine| machine.minus(down).is_empty()).count())
}

/// Whether the quorum is lost if each failed broker's machine is also the machine of a dedicated controller.
fn may_lose_quorum(cluster: &Cluster, steps: &[Step]) -> bool {
    let ((down, brokers), mut machines) = (failed(cluster, steps), separate_machines(cluster, true));
    machines.sort_by_cached_key(|machine| u64::MAX - machine.minus(down).len() as u64);
    let (voters, lost) = (arbiters(cluster), machines.into_iter().take(brokers).fold(down, NodeSet::or));
    lost != down && voters.minus(lost).len() <= voters.len() / 2
}
