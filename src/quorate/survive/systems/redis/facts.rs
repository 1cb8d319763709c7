//! What pasted Redis files and output may leave unknown.

use crate::scenario::words;
use crate::survive::model::facts::{Fact, Scope};
use crate::survive::model::{Cluster, Member, phrases};

pub(super) const MIN_REPLICAS: &str = "min-replicas-to-write";

/// Prints what a sentinel knows about the primary, the replicas and the other sentinels.
pub(super) const STATUS: &str = r"printf 'SENTINEL %s NAME\n' master replicas sentinels | redis-cli -p 26379";

pub(super) const ALL: &[Fact] = &[
    REPLICA_COUNT,
    SENTINEL_COUNT,
    SENTINEL_HOST,
    SERVER_HOSTS,
    PRIORITY,
    QUORUM,
    MIN_REPLICAS_TO_WRITE,
    OTHER_VALUE,
    PRIMARY,
    REPLICA_LINK,
    DISCONNECTED,
    ACCESS,
    UNIFORM,
    RUNNING,
];

/// A sentinel never forgets a replica or another sentinel, so its file and its counts include retired ones.
/// The subject is empty if only sentinels are in doubt.
pub(super) const RUNNING: Fact = Fact {
    alternatives: |cluster, subject| without_a_replica(cluster, !subject.is_empty()),
    command: STATUS,
    scope: Scope::Failovers,
    ..Fact::new(
        "running",
        |_| words!("which members are running"),
        |_| words!("All members are assumed to be running, although sentinels also list retired ones."),
    )
};

pub(super) const REPLICA_COUNT: Fact = Fact {
    command: STATUS,
    alternatives: |cluster, _| {
        let replicas = replicas(cluster, "");
        let fewer = changed(cluster, replicas.get(1..).unwrap_or_default(), &|node| node.started = false);
        vec![fewer, with_two_more(cluster, false)]
    },
    ..Fact::new(
        "replica-count",
        |_| words!("the number of replicas"),
        |_| words!("The number of replicas is a guess."),
    )
};

pub(super) const SENTINEL_COUNT: Fact = Fact {
    command: STATUS,
    alternatives: |cluster, _| vec![with_two_more(cluster, true)],
    scope: Scope::Failovers,
    ..Fact::new(
        "sentinel-count",
        |_| words!("the number of sentinels"),
        |_| words!("The number of sentinels is a guess."),
    )
};

/// The subject is a sentinel, or empty for all sentinels.
pub(super) const SENTINEL_HOST: Fact = Fact {
    command: STATUS,
    alternatives: |cluster, name| at_each_site(cluster, &sentinels(cluster, name)),
    ..Fact::new(
        "sentinel-host",
        |name| match name {
            "" => words!("the sentinels’ hosts (ask two sentinels)"),
            _ => words!("the host of {name} (ask another sentinel)", name),
        },
        |name| match name {
            "" => words!("The sentinels’ hosts are a guess. Ask two sentinels; do not mix names and IPs."),
            _ => words!("The host of {name} is a guess, because only other sentinels list it.", name),
        },
    )
};

pub(super) const SERVER_HOSTS: Fact = Fact {
    command: STATUS,
    alternatives: |cluster, _| at_each_site(cluster, &replicas(cluster, "")),
    ..Fact::new(
        "server-hosts",
        |_| words!("the servers’ hosts"),
        |_| words!("Some server addresses are missing, so their hosts are a guess."),
    )
};

/// The subject is a replica, or empty for all replicas.
pub(super) const PRIORITY: Fact = Fact {
    command: STATUS,
    is_open: |cluster, name| {
        name.is_empty() || replicas(cluster, name).iter().any(|own| cluster.nodes[*own].priority == 1.0)
    },
    alternatives: |cluster, name| {
        let priorities: &[f64] = if name.is_empty() { &[0.0] } else { &[0.0, 100.0] };
        let nodes = replicas(cluster, name);
        priorities.iter().map(|own| changed(cluster, &nodes, &|node| node.priority = *own)).collect()
    },
    ..Fact::new(
        "replica-priority",
        |name| match name {
            "" => phrases::name("replica-priority"),
            _ => words!("the replica-priority of {name}", name),
        },
        |name| match name {
            "" => words!("An unknown `replica-priority` is assumed to be 100."),
            _ => words!("The `replica-priority` of {name} is assumed to be 100.", name),
        },
    )
};

pub(super) const QUORUM: Fact = Fact {
    command: STATUS,
    is_open: |cluster, _| !cluster.options.contains_key("quorum"),
    alternatives: |cluster, _| {
        [1, sentinels(cluster, "").len()].map(|own| cluster.with_option("quorum", own)).into()
    },
    ..Fact::new(
        "quorum",
        |_| words!("the sentinel quorum"),
        |_| words!("The quorum is assumed to be a majority of the sentinels."),
    )
};

/// The subject is "1" if the setting is known to be positive.
pub(super) const MIN_REPLICAS_TO_WRITE: Fact = Fact {
    command: "redis-cli CONFIG GET 'min-replicas-*'",
    is_open: |cluster, least| cluster.options.get(MIN_REPLICAS).is_none_or(|own| least == "1" && *own == 1),
    // This is the strictest value at which the cluster accepts writes before any failure.
    alternatives: |cluster, _| vec![cluster.with_option(MIN_REPLICAS, replicas(cluster, "").len().max(1))],
    ..Fact::new(
        MIN_REPLICAS,
        |_| phrases::name(MIN_REPLICAS),
        |least| words!("`min-replicas-to-write` is assumed to be {count}.", count = u32::from(least == "1")),
    )
};

/// The subject is an option with a second value, as in `quorum=3`.
pub(super) const OTHER_VALUE: Fact = Fact {
    alternatives: |cluster, setting| {
        let (name, value) = setting.split_once('=').unwrap_or_default();
        value.parse::<u32>().map(|value| cluster.with_option(name, value)).into_iter().collect()
    },
    ..Fact::new(
        "other-value",
        |setting| words!("whether {setting} applies", setting),
        |setting| words!("The last value is used, although the input also implies `{setting}`.", setting),
    )
};

pub(super) const PRIMARY: Fact = Fact {
    scope: Scope::Everything,
    ..Fact::new(
        "primary",
        |_| words!("the current primary"),
        |_| words!("The input disagrees about the primary, which is assumed to be the first server."),
    )
};

pub(super) const REPLICA_LINK: Fact = Fact {
    scope: Scope::Everything,
    ..Fact::new(
        "replica-link",
        |_| words!("which replica is disconnected"),
        |_| words!("`INFO` shows that a replica is disconnected, but does not identify it."),
    )
};

/// The subject is a replica that is running, but has lost its link to the primary.
pub(super) const DISCONNECTED: Fact = Fact {
    is_open: |cluster, name| cluster.nodes.iter().any(|node| node.name == name && !node.started),
    ..Fact::new("disconnected", phrases::name, |name| {
        words!("{name} is not replicating, so it counts as down, although it may hold old data.", name)
    })
};

/// The subject is a directive that may block connections.
pub(super) const ACCESS: Fact = Fact {
    alternatives: |cluster, directive| without_a_replica(cluster, matches!(directive, "bind" | "masterauth")),
    scope: Scope::Failovers,
    ..Fact::new(
        "access",
        |name| words!("the {name} setting", name),
        |name| {
            let cause = match name {
                "bind" => words!("`bind` restricts a process to the loopback interface"),
                "user" => words!("a `user` rule denies commands that sentinels need"),
                _ => words!("`{name}` is missing or differs from `requirepass`", name),
            };
            words!("All nodes are assumed to have access to each other, although {cause}.", cause)
        },
    )
};

pub(super) const UNIFORM: Fact = Fact::new(
    "uniform-nodes",
    |_| words!("the other nodes"),
    |_| words!("Nodes are assumed to have the same settings, and each machine to have one address."),
);

/// The running replica with this name, or all of them if no node has the name.
fn replicas(cluster: &Cluster, name: &str) -> Vec<usize> {
    let servers = cluster.nodes.iter().enumerate().filter(|(_, node)| !node.arbiter && node.started);
    let is_known = cluster.nodes.iter().any(|node| node.name == name);
    servers.skip(1).filter(|(_, node)| !is_known || node.name == name).map(|own| own.0).collect()
}

/// The sentinel with this name, or all of them if no node has the name.
fn sentinels(cluster: &Cluster, name: &str) -> Vec<usize> {
    let named = cluster.nodes.iter().position(|node| node.name == name);
    (0..cluster.nodes.len())
        .filter(|own| cluster.nodes[*own].arbiter && named.is_none_or(|named| named == *own))
        .collect()
}

fn changed(cluster: &Cluster, nodes: &[usize], change: &dyn Fn(&mut Member)) -> Cluster {
    let mut other = cluster.clone();
    nodes.iter().for_each(|node| change(&mut other.nodes[*node]));
    other
}

fn without_a_replica(cluster: &Cluster, is_possible: bool) -> Vec<Cluster> {
    let all = replicas(cluster, "").into_iter().filter(|_| is_possible);
    all.map(|own| changed(cluster, &[own], &|node| node.started = false)).collect()
}

/// The clusters with these nodes at each listed site, and elsewhere.
fn at_each_site(cluster: &Cluster, nodes: &[usize]) -> Vec<Cluster> {
    let sites = (0..cluster.sites.len()).map(Some).chain([None]);
    sites
        .map(|site| changed(cluster, nodes, &|node| node.site = site))
        .filter(|other| other != cluster)
        .collect()
}

fn with_two_more(cluster: &Cluster, arbiter: bool) -> Cluster {
    let (mut other, count) = (cluster.clone(), cluster.nodes.len());
    other.nodes.extend(
        (count..count + 2).map(|index| Member { arbiter, ..Member::new(format!("unlisted-{index}")) }),
    );
    other
}
