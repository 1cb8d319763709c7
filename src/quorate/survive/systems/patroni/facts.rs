//! The facts that a paste about Patroni may leave unknown.

use super::rule::Patroni;
use super::standbys::StandbyNames;
use crate::model::{NodeId, NodeSet};
use crate::scenario::words;
use crate::survive::model::damage::Damage;
use crate::survive::model::facts::{Fact, Scope};
use crate::survive::model::{Cluster, Member, Step, phrases};
use crate::survive::systems::failover::{CONTROLLER_SITES, Failover};
use serde_json::Value;

pub(super) const ALL: &[Fact] = &[
    MEMBERS,
    SETTING,
    INITIAL_SETTING,
    LOCAL_SETTINGS,
    SYNC_STANDBYS,
    LAG,
    STREAMING,
    STORE_HOSTS,
    CONTROLLER_SITES,
    STORE_MEMBERS,
    STORE_VOTERS,
    SERVER_HOST,
    SEPARATE_HOSTS,
];

const STATUS: &str = "patronictl list; patronictl show-config";
const STORE: &str = "etcdctl member list -w json";

pub(super) const MEMBERS: Fact = Fact {
    command: STATUS,
    alternatives: with_other_primary,
    scope: Scope::Everything,
    ..Fact::new(
        "members",
        |_| words!("the member list"),
        |_| words!("Each `patroni.yml` is assumed to be one server, and the first to be the primary."),
    )
};

pub(super) const SETTING: Fact = Fact {
    command: STATUS,
    is_open: |cluster, name| !cluster.options.contains_key(name),
    alternatives: with_other_values,
    ..Fact::new("setting", phrases::name, |name| {
        words!("`{name}` is assumed to have its default value.", name)
    })
};

pub(super) const INITIAL_SETTING: Fact = Fact {
    command: STATUS,
    alternatives: with_other_values,
    ..Fact::new("initial-setting", phrases::name, |name| {
        words!("`{name}` is assumed to still have its initial value from `bootstrap.dcs`.", name)
    })
};

pub(super) const LOCAL_SETTINGS: Fact = Fact::new(
    "local-settings",
    |_| words!("the servers' local settings"),
    |_| words!("It is assumed that no other `patroni.yml` overrides the pasted settings."),
);

pub(super) const SYNC_STANDBYS: Fact = Fact {
    command: STATUS,
    scope: Scope::Everything,
    ..Fact::new(
        "sync-standbys",
        |_| words!("the synchronous standbys"),
        |_| words!("The listed roles contradict the synchronous settings, which are assumed to apply."),
    )
};

pub(super) const LAG: Fact = Fact {
    alternatives: |cluster, name| {
        let mut other = cluster.clone();
        servers_named(cluster, name).into_iter().for_each(|node| other.nodes[node].lag = 1 << 32);
        vec![other]
    },
    ..Fact::new(
        "lag",
        |name| words!("the lag of {name}", name),
        |name| words!("The lag of {name} is assumed to be within `maximum_lag_on_failover`.", name),
    )
};

const STREAMING_ID: &str = "streaming";

pub(super) const STREAMING: Fact = Fact {
    alternatives: |cluster, _| [false, true].map(|streams| with_doubtful_standbys(cluster, streams)).into(),
    ..Fact::new(
        STREAMING_ID,
        |name| words!("whether {name} is streaming", name),
        |name| words!("{name} may not stream from the primary, given its state, timeline or tags.", name),
    )
};

pub(super) const STORE_HOSTS: Fact = Fact {
    command: STORE,
    is_open: |cluster, _| !unplaced(cluster).is_empty(),
    scope: Scope::When(may_lose_store),
    ..Fact::new(
        "store-hosts",
        |_| words!("the store's hosts"),
        |_| words!("Store members without a `host` are assumed to share no machine with a database."),
    )
};

pub(super) const STORE_MEMBERS: Fact = Fact {
    command: STORE,
    alternatives: with_larger_store,
    ..Fact::new(
        "store-members",
        |_| words!("the store's members"),
        |_| words!("The store addresses in `patroni.yml` are assumed to be exactly its voters."),
    )
};

pub(super) const STORE_VOTERS: Fact = Fact {
    command: STORE,
    scope: Scope::Everything,
    ..Fact::new(
        "store-voters",
        |_| words!("the store's voters"),
        |_| words!("The listed etcd members are assumed to be the voters of this cluster's store."),
    )
};

pub(super) const SERVER_HOST: Fact = Fact {
    is_open: |cluster, name| {
        servers_named(cluster, name).iter().any(|node| cluster.nodes[*node].host.is_empty())
    },
    alternatives: with_shared_host,
    ..Fact::new(
        "server-host",
        |name| words!("the host of {name}", name),
        |name| words!("{name} is assumed to have its own machine. Otherwise, set its `host`.", name),
    )
};

pub(super) const SEPARATE_HOSTS: Fact = Fact::new(
    "separate-hosts",
    |_| words!("shared hosts"),
    |_| words!("Different addresses are assumed to belong to different machines."),
);

fn servers(cluster: &Cluster) -> Vec<usize> {
    (0..cluster.nodes.len()).filter(|node| !cluster.nodes[*node].arbiter).collect()
}

/// The server with this name. If it has been renamed, it could be any server.
fn servers_named(cluster: &Cluster, name: &str) -> Vec<usize> {
    cluster
        .nodes
        .iter()
        .position(|node| node.name == name)
        .map_or_else(|| servers(cluster), |node| vec![node])
}

/// One server for each database host that has no known store member.
fn hosts_without_store(cluster: &Cluster) -> Vec<usize> {
    let is_first = |node: &usize| {
        cluster.on_machine_of(*node).iter().all(|own| own >= node && !cluster.nodes[*own].arbiter)
    };
    servers(cluster).into_iter().filter(is_first).collect()
}

/// The store members that have no `host`.
fn unplaced(cluster: &Cluster) -> NodeSet {
    super::standbys::select(&cluster.nodes, &|node| node.arbiter && node.host.is_empty())
}

/// Whether the primary could lose the store if its unplaced members were on the database hosts. A store whose members
/// are unknown may have only one.
fn may_lose_store(cluster: &Cluster, steps: &[Step]) -> bool {
    // The host of a stopped database can still run a store member.
    let mut running = cluster.clone();
    running.nodes.iter_mut().for_each(|node| node.started |= !node.arbiter);
    let [Ok(rule), Ok(machines)] = [cluster, &running].map(|own| Failover::new(own, Patroni::new)) else {
        return true;
    };
    let (net, hosts) = (machines.net(&Damage::of(steps)), hosts_without_store(cluster));
    let reach = net.reach(NodeId::at(rule.primaries(steps)[steps.len()]));
    let lost = hosts.iter().filter(|node| !reach.contains(NodeId::at(**node))).count();
    let lost = lost.min(reach.and(unplaced(cluster)).len());
    lost > 0 && reach.and(net.arbiters).len() - lost <= net.arbiters.len() / 2
}

fn with_other_values(cluster: &Cluster, name: &str) -> Vec<Cluster> {
    let standbys = cluster.nodes.iter().filter(|node| node.started && !node.arbiter).count().max(2) - 1;
    // The default comes first.
    let values: Vec<Value> = match name {
        "synchronous_mode" => vec!["off".into(), "on".into()],
        "synchronous_commit" => vec!["on".into(), "local".into()],
        "synchronous_node_count" => vec![1.into(), standbys.into()],
        "maximum_lag_on_failover" => vec![(1 << 20).into(), 0.into(), u32::MAX.into()],
        StandbyNames::OPTION => vec!["".into(), format!("{standbys} (*)").into()],
        _ => vec![false.into(), true.into()],
    };
    let current = cluster.options.get(name).unwrap_or(&values[0]);
    values
        .iter()
        .filter(|value| *value != current)
        .map(|value| cluster.with_option(name, value.clone()))
        .collect()
}

/// The cluster if all or none of the doubtful standbys are streaming, because one cause often affects several.
fn with_doubtful_standbys(cluster: &Cluster, streams: bool) -> Cluster {
    let mut other = cluster.clone();
    let primary = cluster.nodes.iter().position(|node| node.started && !node.arbiter);
    let names = cluster.assumptions.iter().filter_map(|id| id.strip_prefix(STREAMING_ID)?.strip_prefix(':'));
    for node in names.flat_map(|name| servers_named(cluster, name)).filter(|node| Some(*node) != primary) {
        other.nodes[node].started = streams;
        other.nodes[node].sync &= streams;
    }
    other
}

/// The cluster if its primary and a standby are among the servers that the input does not mention.
fn with_other_primary(cluster: &Cluster, _: &str) -> Vec<Cluster> {
    let mut other = cluster.with_option(StandbyNames::OPTION, "");
    other.nodes.iter_mut().for_each(|node| node.started &= node.arbiter);
    vec![other.add(None).add(None)]
}

/// The cluster with more store members, either on database hosts or on separate hosts.
fn with_larger_store(cluster: &Cluster, _: &str) -> Vec<Cluster> {
    let with = |hosts: &[Option<&Member>]| {
        let mut other = cluster.clone();
        for server in hosts {
            let (host, site) = server.map(|own| (own.machine().to_owned(), own.site)).unwrap_or_default();
            other.nodes.push(Member { arbiter: true, host, site, ..Member::new(other.fresh_name("store-")) });
        }
        other
    };
    let hosts: Vec<_> =
        hosts_without_store(cluster).into_iter().map(|node| cluster.nodes.get(node)).collect();
    hosts.chunks(2).chain([&[None, None][..]]).map(with).collect()
}

fn with_shared_host(cluster: &Cluster, name: &str) -> Vec<Cluster> {
    let beside = |server: usize| {
        let mut other = cluster.clone();
        for node in servers_named(cluster, name).into_iter().flat_map(|node| cluster.on_machine_of(node)) {
            other.nodes[node].host = cluster.nodes[server].machine().into();
        }
        other
    };
    servers(cluster).into_iter().filter(|server| cluster.nodes[*server].name != name).map(beside).collect()
}
