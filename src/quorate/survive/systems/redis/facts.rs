//! What pasted Redis files and output may leave unknown.

use crate::scenario::words;
use crate::survive::model::facts::{Fact, Scope};
use crate::survive::model::{Cluster, Member, phrases};

pub(super) const MIN_REPLICAS: &str = "min-replicas-to-write";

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
];

pub(super) const REPLICA_COUNT: Fact = Fact {
    alternatives: |cluster, _| {
        let replicas = replicas(cluster, "");
        let fewer = changed(cluster, replicas.get(1..).unwrap_or_default(), &|node| node.started = false);
        vec![fewer, with_two_more(cluster, false)]
    },
    ..Fact::new(
        "replica-count",
        |_| words!("the number of replicas"),
        |_| words!("The number of replicas is a guess. Paste the output of `SENTINEL replicas <name>`."),
    )
};

pub(super) const SENTINEL_COUNT: Fact = Fact {
    alternatives: |cluster, _| vec![with_two_more(cluster, true)],
    scope: Scope::Failovers,
    ..Fact::new(
        "sentinel-count",
        |_| words!("the number of sentinels"),
        |_| words!("The number of sentinels is a guess. Paste the output of `SENTINEL masters`."),
    )
};

/// The subject is a sentinel, or empty for all sentinels.
pub(super) const SENTINEL_HOST: Fact = Fact {
    alternatives: |cluster, name| at_each_site(cluster, &sentinels(cluster, name)),
    ..Fact::new(
        "sentinel-host",
        |name| match name {
            "" => words!("the sentinels’ hosts"),
            _ => words!("the host of {name}", name),
        },
        |name| match name {
            "" => words!(
                "The input does not show which sentinels share a host with a server, so their placement is a guess. Paste the current `sentinel.conf` of two sentinels, and use either host names or IP addresses throughout."
            ),
            _ => words!(
                "The host of {name} is a guess, because a sentinel does not list itself. Also paste another sentinel’s `sentinel.conf`, or its output for `SENTINEL sentinels <name>`.",
                name
            ),
        },
    )
};

pub(super) const SERVER_HOSTS: Fact = Fact {
    alternatives: |cluster, _| at_each_site(cluster, &replicas(cluster, "")),
    ..Fact::new(
        "server-hosts",
        |_| words!("the servers’ hosts"),
        |_| {
            words!(
                "Some server addresses are missing, so their hosts are a guess. Paste the output of `SENTINEL replicas <name>`."
            )
        },
    )
};

/// The subject is a replica, or empty for all replicas.
pub(super) const PRIORITY: Fact = Fact {
    is_open: |cluster, name| {
        name.is_empty() || replicas(cluster, name).iter().any(|own| cluster.nodes[*own].priority == 1.0)
    },
    alternatives: |cluster, name| {
        let priorities: &[f64] = if name.is_empty() { &[0.0] } else { &[0.0, 100.0] };
        priorities
            .iter()
            .map(|own| changed(cluster, &replicas(cluster, name), &|node| node.priority = *own))
            .collect()
    },
    ..Fact::new(
        "replica-priority",
        |name| match name {
            "" => phrases::name("replica-priority"),
            _ => words!("the replica-priority of {name}", name),
        },
        |name| match name {
            "" => words!(
                "The input does not establish each replica’s `replica-priority`. Unknown priorities are assumed to be 100, but a replica with 0 is never promoted. Paste the output of `SENTINEL replicas <name>`."
            ),
            _ => words!(
                "The `replica-priority` of {name} is assumed to be 100. Paste the output of `SENTINEL replicas <name>`.",
                name
            ),
        },
    )
};

pub(super) const QUORUM: Fact = Fact {
    is_open: |cluster, _| !cluster.options.contains_key("quorum"),
    alternatives: |cluster, _| {
        [1, sentinels(cluster, "").len()].map(|own| cluster.with_option("quorum", own)).into()
    },
    ..Fact::new(
        "quorum",
        |_| words!("the sentinel quorum"),
        |_| {
            words!(
                "The quorum is assumed to be a majority of the sentinels. Paste the output of `SENTINEL masters`."
            )
        },
    )
};

pub(super) const MIN_REPLICAS_TO_WRITE: Fact = Fact {
    is_open: |cluster, _| !cluster.options.contains_key(MIN_REPLICAS),
    // This is the strictest value at which the cluster accepts writes before any failure.
    alternatives: |cluster, _| vec![cluster.with_option(MIN_REPLICAS, replicas(cluster, "").len())],
    ..Fact::new(
        MIN_REPLICAS,
        |_| phrases::name(MIN_REPLICAS),
        |_| {
            words!(
                "`min-replicas-to-write` is assumed to be 0. Paste `redis.conf`, or the output of `CONFIG GET min-replicas-*`."
            )
        },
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
        |setting| {
            words!(
                "The input also implies `{setting}`, but the last explicit value is assumed to apply to all nodes. Set the same value on every node and paste the current settings.",
                setting
            )
        },
    )
};

pub(super) const PRIMARY: Fact = Fact {
    scope: Scope::Everything,
    ..Fact::new(
        "primary",
        |_| words!("the current primary"),
        |_| {
            words!(
                "The input shows several primaries, or a primary that is down. The first server is assumed to be a working primary. Paste current output once the sentinels agree."
            )
        },
    )
};

pub(super) const REPLICA_LINK: Fact = Fact {
    scope: Scope::Everything,
    ..Fact::new(
        "replica-link",
        |_| words!("which replica is disconnected"),
        |_| {
            words!(
                "`INFO` shows that a replica is disconnected, but does not identify it. Paste the output of `SENTINEL replicas <name>` instead."
            )
        },
    )
};

/// The subject is a replica that is running, but has lost its link to the primary.
pub(super) const DISCONNECTED: Fact = Fact {
    is_open: |cluster, name| cluster.nodes.iter().any(|node| node.name == name && !node.started),
    ..Fact::new("disconnected", phrases::name, |name| {
        words!(
            "{name} has lost its link to the primary, so it is treated as down. It may still hold an old copy of the data, which the results do not count.",
            name
        )
    })
};

/// The subject is a directive that may block connections.
pub(super) const ACCESS: Fact = Fact {
    alternatives: |cluster, directive| {
        let blocked =
            if matches!(directive, "bind" | "masterauth") { replicas(cluster, "") } else { Vec::new() };
        blocked.iter().map(|own| changed(cluster, &[*own], &|node| node.started = false)).collect()
    },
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
            words!(
                "Sentinels and replicas are assumed to have access to all nodes, although {cause}. Check this setting and paste the files again.",
                cause
            )
        },
    )
};

pub(super) const UNIFORM: Fact = Fact::new(
    "uniform-nodes",
    |_| words!("the other nodes"),
    |_| {
        words!(
            "Unless the input shows otherwise, all nodes are assumed to be running with the same settings. Different addresses are assumed to be different machines."
        )
    },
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
