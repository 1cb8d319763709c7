//! The assumptions that the Redis importer may make when its input is incomplete.

use crate::scenario::{Words, words};
use crate::survive::model::facts::{Fact, Scope};
use crate::survive::model::{Cluster, Member, phrases};

pub(super) const MIN_REPLICAS: &str = "min-replicas-to-write";

/// The command that prints what a sentinel knows about the primary, the replicas and the other sentinels.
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

/// The assumption that all listed members are running. A sentinel never forgets a replica or another sentinel, so
/// its file and its counts include retired members. The argument is empty if only the sentinels are uncertain.
pub(super) const RUNNING: Fact = Fact::named("running", |_| words!("which members are running"))
    .assuming(|_| words!("All members are assumed to be running, although sentinels also list retired ones."))
    .settled_by(STATUS)
    .otherwise(|cluster, subject| without_a_replica(cluster, !subject.is_empty()))
    .affecting(Scope::Failovers);

pub(super) const REPLICA_COUNT: Fact = Fact::named("replica-count", |_| words!("the number of replicas"))
    .assuming(|_| words!("The number of replicas is a guess."))
    .settled_by(STATUS)
    .otherwise(|cluster, _| {
        let replicas = replicas(cluster, "");
        let fewer = cluster.with_nodes(replicas.get(1..).unwrap_or_default(), |node| node.started = false);
        vec![fewer, with_two_more(cluster, false)]
    });

pub(super) const SENTINEL_COUNT: Fact = Fact::named("sentinel-count", |_| words!("the number of sentinels"))
    .assuming(|_| words!("The number of sentinels is a guess."))
    .settled_by(STATUS)
    .otherwise(|cluster, _| vec![with_two_more(cluster, true)])
    .affecting(Scope::Failovers);

/// The assumption that a sentinel's host was guessed correctly. Its argument is the sentinel's name, or empty for
/// all sentinels.
pub(super) const SENTINEL_HOST: Fact = Fact::named("sentinel-host", host_of)
    .assuming(|name| match name {
        "" => words!("The sentinels’ hosts are a guess. Ask two sentinels; do not mix names and IPs."),
        _ => words!("The host of {name} is a guess, because only other sentinels list it.", name),
    })
    .settled_by(STATUS)
    .otherwise(|cluster, name| at_each_site(cluster, &sentinels(cluster, name)));

pub(super) const SERVER_HOSTS: Fact = Fact::named("server-hosts", |_| words!("the servers’ hosts"))
    .assuming(|_| words!("Some server addresses are missing, so their hosts are a guess."))
    .settled_by(STATUS)
    .otherwise(|cluster, _| at_each_site(cluster, &replicas(cluster, "")));

/// The assumption that a replica has the default priority. Its argument is the replica's name, or empty for all
/// replicas.
pub(super) const PRIORITY: Fact = Fact::named("replica-priority", priority_of)
    .assuming(|name| match name {
        "" => words!("An unknown `replica-priority` is assumed to be 100."),
        _ => words!("The `replica-priority` of {name} is assumed to be 100.", name),
    })
    .settled_by(STATUS)
    .open_while(|cluster, name| {
        name.is_empty() || replicas(cluster, name).iter().any(|own| cluster.nodes[*own].priority == 1.0)
    })
    .otherwise(|cluster, name| {
        let priorities: &[f64] = if name.is_empty() { &[0.0] } else { &[0.0, 100.0] };
        let nodes = replicas(cluster, name);
        priorities.iter().map(|own| cluster.with_nodes(&nodes, |node| node.priority = *own)).collect()
    });

pub(super) const QUORUM: Fact = Fact::named("quorum", |_| words!("the sentinel quorum"))
    .assuming(|_| words!("The quorum is assumed to be a majority of the sentinels."))
    .settled_by(STATUS)
    .open_while(|cluster, _| !cluster.options.contains_key("quorum"))
    .otherwise(|cluster, _| {
        [1, sentinels(cluster, "").len()].map(|own| cluster.with_option("quorum", own)).into()
    });

/// The assumption about the value of `min-replicas-to-write`. Its argument is "1" if the setting is known to be
/// positive. The analysis also tries the strictest value at which the cluster accepts writes before any failure.
pub(super) const MIN_REPLICAS_TO_WRITE: Fact = Fact::named(MIN_REPLICAS, |_| phrases::name(MIN_REPLICAS))
    .assuming(|least| {
        words!("`min-replicas-to-write` is assumed to be {count}.", count = u32::from(least == "1"))
    })
    .settled_by("redis-cli CONFIG GET 'min-replicas-*'")
    .open_while(|cluster, least| {
        cluster.options.get(MIN_REPLICAS).is_none_or(|own| least == "1" && *own == 1)
    })
    .otherwise(|cluster, _| vec![cluster.with_option(MIN_REPLICAS, replicas(cluster, "").len().max(1))]);

/// The assumption that the last of an option's conflicting values applies. The subject is the option with its other
/// value, such as `quorum=3`.
pub(super) const OTHER_VALUE: Fact =
    Fact::named("other-value", |setting| words!("whether {setting} applies", setting))
        .assuming(|setting| {
            words!("The last value is used, although the input also implies `{setting}`.", setting)
        })
        .otherwise(|cluster, setting| {
            let (name, value) = setting.split_once('=').unwrap_or_default();
            value.parse::<u32>().map(|value| cluster.with_option(name, value)).into_iter().collect()
        });

pub(super) const PRIMARY: Fact = Fact::named("primary", |_| words!("the current primary"))
    .assuming(|_| words!("The input disagrees about the primary, which is assumed to be the first server."))
    .affecting(Scope::Everything);

pub(super) const REPLICA_LINK: Fact =
    Fact::named("replica-link", |_| words!("which replica is disconnected"))
        .assuming(|_| words!("`INFO` shows that a replica is disconnected, but does not identify it."))
        .affecting(Scope::Everything);

/// The assumption that a running replica counts as down because it has lost its link to the primary. Its argument
/// is the replica's name.
pub(super) const DISCONNECTED: Fact = Fact::named("disconnected", phrases::name)
    .assuming(|name| {
        words!("{name} is not replicating, so it counts as down, although it may hold old data.", name)
    })
    .open_while(|cluster, name| cluster.nodes.iter().any(|node| node.name == name && !node.started));

/// The assumption that all nodes can connect to each other despite a directive that may block connections. The
/// subject is the directive's name.
pub(super) const ACCESS: Fact = Fact::named("access", |name| words!("the {name} setting", name))
    .assuming(|name| {
        let cause = match name {
            "bind" => words!("`bind` restricts a process to the loopback interface"),
            "user" => words!("a `user` rule denies commands that sentinels need"),
            _ => words!("`{name}` is missing or differs from `requirepass`", name),
        };
        words!("All nodes are assumed to have access to each other, although {cause}.", cause)
    })
    .otherwise(|cluster, directive| without_a_replica(cluster, matches!(directive, "bind" | "masterauth")))
    .affecting(Scope::Failovers);

pub(super) const UNIFORM: Fact = Fact::named("uniform-nodes", |_| words!("the other nodes")).assuming(|_| {
    words!("Nodes are assumed to have the same settings, and each machine to have one address.")
});

fn host_of(name: &str) -> Words {
    match name {
        "" => words!("the sentinels’ hosts (ask two sentinels)"),
        _ => words!("the host of {name} (ask another sentinel)", name),
    }
}

fn priority_of(name: &str) -> Words {
    match name {
        "" => phrases::name("replica-priority"),
        _ => words!("the replica-priority of {name}", name),
    }
}

/// Returns the index of the running replica with this name, or of all running replicas if no node has the name.
fn replicas(cluster: &Cluster, name: &str) -> Vec<usize> {
    let servers = cluster.nodes.iter().enumerate().filter(|(_, node)| !node.arbiter && node.started);
    let is_known = cluster.nodes.iter().any(|node| node.name == name);
    servers.skip(1).filter(|(_, node)| !is_known || node.name == name).map(|own| own.0).collect()
}

/// Returns the index of the sentinel with this name, or of all sentinels if no node has the name.
fn sentinels(cluster: &Cluster, name: &str) -> Vec<usize> {
    let named = cluster.index_of(name);
    (0..cluster.nodes.len())
        .filter(|own| cluster.nodes[*own].arbiter && named.is_none_or(|named| named == *own))
        .collect()
}

fn without_a_replica(cluster: &Cluster, is_possible: bool) -> Vec<Cluster> {
    let all = replicas(cluster, "").into_iter().filter(|_| is_possible);
    all.map(|own| cluster.with_nodes(&[own], |node| node.started = false)).collect()
}

/// Returns the variants of the cluster in which `nodes` are moved to each listed site in turn, or outside all sites.
fn at_each_site(cluster: &Cluster, nodes: &[usize]) -> Vec<Cluster> {
    let sites = (0..cluster.sites.len()).map(Some).chain([None]);
    sites
        .map(|site| cluster.with_nodes(nodes, |node| node.site = site))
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
