//! The facts that a pasted Kafka cluster may leave unknown.

use super::rule::{ACKS, Kafka, MIN_ISR, MIN_ISR_MAX, UNCLEAN};
use crate::model::{NodeId, NodeSet};
use crate::scenario::words;
use crate::survive::model::damage::Damage;
use crate::survive::model::facts::{Fact, Scope};
use crate::survive::model::{Cluster, Member, SITES_MAX, Step, phrases};
use crate::survive::systems::failover::CONTROLLER_SITES;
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
    is_open: |cluster, _| !cluster.options.contains_key(MIN_ISR),
    alternatives: |cluster, _| [2, 3, MIN_ISR_MAX].map(|count| cluster.with_option(MIN_ISR, count)).into(),
    ..Fact::new(
        MIN_ISR,
        |_| phrases::name(MIN_ISR),
        |_| {
            words!(
                "min.insync.replicas is assumed to be 1. Paste the topic's `Configs:` line and a broker's `server.properties`."
            )
        },
    )
};

pub(super) const ELECTIONS: Fact = Fact {
    is_open: |cluster, _| !cluster.options.contains_key(UNCLEAN),
    alternatives: |cluster, _| vec![cluster.with_option(UNCLEAN, true)],
    ..Fact::new(
        UNCLEAN,
        |_| words!("unclean elections"),
        |_| {
            words!(
                "Unclean leader elections are assumed to be off. Paste the topic's `Configs:` line and a broker's `server.properties`."
            )
        },
    )
};

pub(super) const DEFAULTS: Fact = Fact::new(
    "broker-defaults",
    |_| words!("the brokers' defaults"),
    |_| {
        words!(
            "A setting that is missing from `Configs:` is assumed to have the same value on all servers: the value in the pasted properties, or else Kafka's default."
        )
    },
);

pub(super) const CONFLICT: Fact = Fact {
    scope: Scope::Everything,
    ..Fact::new("conflict", phrases::name, |name| {
        words!(
            "The input has different values for `{name}`, and the last is assumed to apply. Paste only the value that applies.",
            name
        )
    })
};

pub(super) const VERSION: Fact = Fact {
    is_open: |cluster, _| {
        cluster.partitions.iter().any(|own| Kafka::of(cluster, own).is_ok_and(|own| own.is_capped))
    },
    scope: WRITES,
    ..Fact::new(
        "version",
        |_| words!("the Kafka version"),
        |_| {
            words!(
                "Kafka is assumed to be version 3.7 or later. The version does not matter if you lower min.insync.replicas to the replication factor."
            )
        },
    )
};

pub(super) const PARTITIONS: Fact = Fact {
    scope: Scope::Everything,
    ..Fact::new(
        "other-partitions",
        |_| words!("unlisted partitions"),
        |_| {
            words!(
                "Any unlisted partitions are assumed to be no weaker than the listed ones. Paste the complete output of `kafka-topics --describe`, including the `PartitionCount` line."
            )
        },
    )
};

pub(super) const REASSIGNMENT: Fact = Fact {
    scope: Scope::Everything,
    ..Fact::new(
        "reassignment",
        |_| words!("a reassignment in progress"),
        |_| {
            words!(
                "A partition is being reassigned, and is assumed to keep its current ISR. Describe the topic again after the reassignment."
            )
        },
    )
};

pub(super) const STOPPED: Fact = Fact {
    is_open: |cluster, _| cluster.nodes.iter().any(|node| !node.started),
    alternatives: |cluster, _| vec![running_but_lagging(cluster)],
    ..Fact::new(
        "stopped-brokers",
        |_| words!("out-of-sync brokers"),
        |_| {
            words!(
                "A broker that is not in sync for any online partition is assumed to be down. Describe the topic again once the broker has caught up."
            )
        },
    )
};

pub(super) const CONTROLLERS: Fact = Fact {
    is_open: |cluster, _| arbiters(cluster).len() == 1 && !separate_machines(cluster, true).is_empty(),
    scope: Scope::When(may_lose_quorum),
    ..Fact::new(
        "controllers",
        |_| words!("where the controllers run"),
        |_| {
            words!(
                "The controllers are assumed to share no machine with a broker. Paste `controller.quorum.voters` or the output of `kafka-metadata-quorum describe --status`. For ZooKeeper, paste `zookeeper.connect` or `zoo.cfg`."
            )
        },
    )
};

pub(super) const VOTERS: Fact = Fact {
    scope: WRITES,
    ..Fact::new(
        "voters",
        |_| words!("which controllers vote"),
        |_| {
            words!(
                "Every controller is assumed to have joined the quorum as a voter. Paste the output of `kafka-metadata-quorum describe --status`."
            )
        },
    )
};

pub(super) const ENSEMBLE: Fact = Fact {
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
        |_| {
            words!(
                "`zookeeper.connect` is assumed to list exactly the voting ZooKeeper servers. Add a `zoo.cfg` with its `server.N` lines."
            )
        },
    )
};

pub(super) const INTERNAL_TOPICS: Fact = Fact::new(
    "internal-topics",
    |_| words!("the internal topics"),
    |_| {
        words!(
            "An internal topic is configured with fewer than three replicas. Clients are assumed not to need it. If they commit offsets or use transactions, also describe `__consumer_offsets` and `__transaction_state`."
        )
    },
);

pub(super) const CONTROLLER_HOSTS: Fact = Fact {
    is_open: |cluster, _| !separate_machines(cluster, true).is_empty(),
    scope: Scope::When(may_lose_quorum),
    ..Fact::new("controller-hosts", CONTROLLERS.name, |_| {
        words!(
            "Dedicated controllers and ZooKeeper servers are assumed to have their own machines. Paste `controller.quorum.voters` or `zoo.cfg`, and the output of `kafka-broker-api-versions`. Both must use host names, or both IP addresses."
        )
    })
};

pub(super) const BROKER_HOSTS: Fact = Fact::new(
    "broker-hosts",
    |_| words!("where the brokers run"),
    |_| {
        words!(
            "Brokers with unknown addresses are assumed to run on different machines. Paste the output of `kafka-broker-api-versions`."
        )
    },
);

pub(super) const RACKS: Fact = Fact {
    is_open: |cluster, _| cluster.sites.is_empty(),
    ..Fact::new(
        "racks",
        |_| phrases::name("broker.rack"),
        |_| {
            words!(
                "Rack failures are not analysed. That requires the `broker.rack` of every broker, and at most {SITES_MAX} racks. Paste the output of `kafka-broker-api-versions`.",
                SITES_MAX
            )
        },
    )
};

fn running_but_lagging(cluster: &Cluster) -> Cluster {
    let mut other = cluster.clone();
    for node in other.nodes.iter_mut().filter(|node| !node.started) {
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
