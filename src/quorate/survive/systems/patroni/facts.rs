//! The assumptions that the Patroni importer may make when its input is incomplete.

use super::rule::Patroni;
use super::standbys::StandbyNames;
use crate::model::{NodeId, NodeSet};
use crate::scenario::words;
use crate::survive::model::damage::Damage;
use crate::survive::model::facts::{Fact, Scope};
use crate::survive::model::{Cluster, Member, Step, phrases};
use crate::survive::systems::failover::{CONTROLLER_SITES, Failover, select};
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

pub(super) const MEMBERS: Fact = Fact::named("members", |_| words!("the member list"))
    .assuming(|_| words!("Each `patroni.yml` is assumed to be one server, and the first to be the primary."))
    .settled_by(STATUS)
    .otherwise(with_other_primary)
    .affecting(Scope::Everything);

pub(super) const SETTING: Fact = Fact::named("setting", phrases::name)
    .assuming(|name| words!("`{name}` is assumed to have its default value.", name))
    .settled_by(STATUS)
    .open_while(|cluster, name| !cluster.options.contains_key(name))
    .otherwise(with_other_values);

pub(super) const INITIAL_SETTING: Fact = Fact::named("initial-setting", phrases::name)
    .assuming(|name| {
        words!("`{name}` is assumed to still have its initial value from `bootstrap.dcs`.", name)
    })
    .settled_by(STATUS)
    .otherwise(with_other_values);

pub(super) const LOCAL_SETTINGS: Fact =
    Fact::named("local-settings", |_| words!("the servers' local settings"))
        .assuming(|_| words!("It is assumed that no other `patroni.yml` overrides the pasted settings."));

pub(super) const SYNC_STANDBYS: Fact = Fact::named("sync-standbys", |_| words!("the synchronous standbys"))
    .assuming(|_| words!("The listed roles contradict the synchronous settings, which are assumed to apply."))
    .settled_by(STATUS)
    .affecting(Scope::Everything);

pub(super) const LAG: Fact = Fact::named("lag", |name| words!("the lag of {name}", name))
    .assuming(|name| words!("The lag of {name} is assumed to be within `maximum_lag_on_failover`.", name))
    .otherwise(|cluster, name| {
        vec![cluster.with_nodes(&servers_named(cluster, name), |node| node.lag = 1 << 32)]
    });

const STREAMING_ID: &str = "streaming";

pub(super) const STREAMING: Fact =
    Fact::named(STREAMING_ID, |name| words!("whether {name} is streaming", name))
        .assuming(|name| words!("{name} might not be streaming, given its state, timeline or tags.", name))
        .otherwise(|cluster, _| [false, true].map(|streams| with_doubtful_standbys(cluster, streams)).into());

pub(super) const STORE_HOSTS: Fact = Fact::named("store-hosts", |_| words!("the store's hosts"))
    .assuming(|_| words!("Store members without a `host` are assumed to share no machine with a database."))
    .settled_by(STORE)
    .open_while(|cluster, _| !unplaced(cluster).is_empty())
    .affecting(Scope::When(may_lose_store));

pub(super) const STORE_MEMBERS: Fact = Fact::named("store-members", |_| words!("the store's members"))
    .assuming(|_| words!("The store addresses in `patroni.yml` are assumed to be exactly its voters."))
    .settled_by(STORE)
    .otherwise(with_larger_store);

pub(super) const STORE_VOTERS: Fact = Fact::named("store-voters", |_| words!("the store's voters"))
    .assuming(|_| words!("The listed etcd members are assumed to be the voters of this cluster's store."))
    .settled_by(STORE)
    .affecting(Scope::Everything);

pub(super) const SERVER_HOST: Fact = Fact::named("server-host", |name| words!("the host of {name}", name))
    .assuming(|name| words!("{name} is assumed to have its own machine. Otherwise, set its `host`.", name))
    .open_while(|cluster, name| {
        servers_named(cluster, name).iter().any(|node| cluster.nodes[*node].host.is_empty())
    })
    .otherwise(with_shared_host);

pub(super) const SEPARATE_HOSTS: Fact = Fact::named("separate-hosts", |_| words!("shared hosts"))
    .assuming(|_| words!("Different addresses are assumed to belong to different machines."));

fn servers(cluster: &Cluster) -> Vec<usize> {
    (0..cluster.nodes.len()).filter(|node| !cluster.nodes[*node].arbiter).collect()
}

/// Returns the node index of the database server called `name`, or the indices of all database servers if that
/// server has been renamed.
fn servers_named(cluster: &Cluster, name: &str) -> Vec<usize> {
    cluster.index_of(name).map_or_else(|| servers(cluster), |node| vec![node])
}

/// Returns the node index of one database server on each machine that runs no known member of the configuration store.
fn hosts_without_store(cluster: &Cluster) -> Vec<usize> {
    let is_first = |node: &usize| {
        cluster.on_machine_of(*node).iter().all(|own| own >= node && !cluster.nodes[*own].arbiter)
    };
    servers(cluster).into_iter().filter(is_first).collect()
}

/// Returns the members of the configuration store that have no `host`.
fn unplaced(cluster: &Cluster) -> NodeSet {
    select(&cluster.nodes, |node| node.arbiter && node.host.is_empty())
}

/// Returns whether the primary could lose access to the configuration store if store members without a `host` ran
/// on the database hosts. A store with unknown members may have only one member.
fn may_lose_store(cluster: &Cluster, steps: &[Step]) -> bool {
    // The host of a stopped database can still run a store member.
    let running = cluster.with_nodes(&servers(cluster), |node| node.started = true);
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
    let current = cluster.options.get(name).unwrap_or(&values[0]).clone();
    values.into_iter().filter(|own| *own != current).map(|own| cluster.with_option(name, own)).collect()
}

/// Returns a copy of the cluster in which the standbys with an uncertain state are either all streaming or all
/// stopped. They change together because one cause often affects several.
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

/// Returns a variant of the cluster whose primary and one standby are servers that the input does not mention.
fn with_other_primary(cluster: &Cluster, _: &str) -> Vec<Cluster> {
    let mut other = cluster.with_option(StandbyNames::OPTION, "");
    other.nodes.iter_mut().for_each(|node| node.started &= node.arbiter);
    vec![other.add(None).add(None)]
}

/// Returns variants of the cluster with more store members, either on database hosts or on separate hosts.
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
    let named = servers_named(cluster, name);
    let moved: Vec<_> = named.into_iter().flat_map(|node| cluster.on_machine_of(node)).collect();
    let others = cluster.nodes.iter().filter(|node| !node.arbiter && node.name != name);
    others.map(|other| cluster.with_nodes(&moved, |node| node.host = other.machine().into())).collect()
}
