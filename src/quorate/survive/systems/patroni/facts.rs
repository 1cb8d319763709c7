//! The assumptions that the Patroni importer may make when its input is incomplete.

use super::rule::PatroniFailover;
use super::standbys::StandbyNames;
use crate::model::{NodeId, NodeSet};
use crate::scenario::words;
use crate::survive::model::facts::{AffectedResults, AssumptionKind};
use crate::survive::model::{Cluster, FailureStep, Member, phrases};
use crate::survive::systems::failover::{CONTROLLER_SITES, FailoverRule, nodes_where};
use serde_json::Value;

pub(super) const ALL: &[AssumptionKind] = &[
    MEMBERS_FROM_FILES,
    DEFAULT_SETTING,
    INITIAL_SETTING,
    NO_LOCAL_OVERRIDES,
    SYNC_STANDBYS,
    LAG_WITHIN_LIMIT,
    STANDBY_STREAMING,
    STORE_ON_SEPARATE_HOSTS,
    CONTROLLER_SITES,
    STORE_ENDPOINTS_ARE_VOTERS,
    STORE_VOTERS,
    SERVER_HAS_OWN_HOST,
    SEPARATE_HOSTS,
];

const STATUS_COMMAND: &str = "patronictl list; patronictl show-config";
const STORE_MEMBERS_COMMAND: &str = "etcdctl member list -w json";

pub(super) const MEMBERS_FROM_FILES: AssumptionKind =
    AssumptionKind::named("members", |_| words!("the member list"))
        .with_assumption_text(|_| {
            words!("Each `patroni.yml` is assumed to be one server, and the first to be the primary.")
        })
        .resolved_by_command(STATUS_COMMAND)
        .with_alternatives(with_other_primary)
        .with_affected_results(AffectedResults::Everything);

pub(super) const DEFAULT_SETTING: AssumptionKind = AssumptionKind::named("setting", phrases::untranslated)
    .with_assumption_text(|name| words!("`{name}` is assumed to have its default value.", name))
    .resolved_by_command(STATUS_COMMAND)
    .unresolved_while(|cluster, name| !cluster.options.contains_key(name))
    .with_alternatives(variants_with_other_option_values);

pub(super) const INITIAL_SETTING: AssumptionKind =
    AssumptionKind::named("initial-setting", phrases::untranslated)
        .with_assumption_text(|name| {
            words!("`{name}` is assumed to still have its initial value from `bootstrap.dcs`.", name)
        })
        .resolved_by_command(STATUS_COMMAND)
        .with_alternatives(variants_with_other_option_values);

pub(super) const NO_LOCAL_OVERRIDES: AssumptionKind =
    AssumptionKind::named("local-settings", |_| words!("the servers' local settings")).with_assumption_text(
        |_| words!("It is assumed that no other `patroni.yml` overrides the pasted settings."),
    );

pub(super) const SYNC_STANDBYS: AssumptionKind =
    AssumptionKind::named("sync-standbys", |_| words!("the synchronous standbys"))
        .with_assumption_text(|_| {
            words!("The listed roles contradict the synchronous settings, which are assumed to apply.")
        })
        .resolved_by_command(STATUS_COMMAND)
        .with_affected_results(AffectedResults::Everything);

pub(super) const LAG_WITHIN_LIMIT: AssumptionKind =
    AssumptionKind::named("lag", |name| words!("the lag of {name}", name))
        .with_assumption_text(|name| {
            words!("The lag of {name} is assumed to be within `maximum_lag_on_failover`.", name)
        })
        .with_alternatives(|cluster, name| {
            vec![cluster.with_modified_nodes(&servers_named(cluster, name), |node| node.lag = 1 << 32)]
        });

const STREAMING_FACT_ID: &str = "streaming";

pub(super) const STANDBY_STREAMING: AssumptionKind =
    AssumptionKind::named(STREAMING_FACT_ID, |name| words!("whether {name} is streaming", name))
        .with_assumption_text(|name| {
            words!("{name} might not be streaming, given its state, timeline or tags.", name)
        })
        .with_alternatives(|cluster, _| {
            [false, true].map(|streams| with_uncertain_standbys(cluster, streams)).into()
        });

pub(super) const STORE_ON_SEPARATE_HOSTS: AssumptionKind =
    AssumptionKind::named("store-hosts", |_| words!("the store's hosts"))
        .with_assumption_text(|_| {
            words!("Store members without a `host` are assumed to share no machine with a database.")
        })
        .resolved_by_command(STORE_MEMBERS_COMMAND)
        .unresolved_while(|cluster, _| !store_members_without_host(cluster).is_empty())
        .with_affected_results(AffectedResults::AvailabilityIf(may_lose_store));

pub(super) const STORE_ENDPOINTS_ARE_VOTERS: AssumptionKind =
    AssumptionKind::named("store-members", |_| words!("the store's members"))
        .with_assumption_text(|_| {
            words!("The store addresses in `patroni.yml` are assumed to be exactly its voters.")
        })
        .resolved_by_command(STORE_MEMBERS_COMMAND)
        .with_alternatives(with_larger_store);

pub(super) const STORE_VOTERS: AssumptionKind =
    AssumptionKind::named("store-voters", |_| words!("the store's voters"))
        .with_assumption_text(|_| {
            words!("The listed etcd members are assumed to be the voters of this cluster's store.")
        })
        .resolved_by_command(STORE_MEMBERS_COMMAND)
        .with_affected_results(AffectedResults::Everything);

pub(super) const SERVER_HAS_OWN_HOST: AssumptionKind =
    AssumptionKind::named("server-host", |name| words!("the host of {name}", name))
        .with_assumption_text(|name| {
            words!("{name} is assumed to have its own machine. Otherwise, set its `host`.", name)
        })
        .unresolved_while(|cluster, name| {
            servers_named(cluster, name).iter().any(|node| cluster.nodes[*node].host.is_empty())
        })
        .with_alternatives(variants_with_shared_host);

pub(super) const SEPARATE_HOSTS: AssumptionKind =
    AssumptionKind::named("separate-hosts", |_| words!("shared hosts"))
        .with_assumption_text(|_| words!("Different addresses are assumed to belong to different machines."));

fn database_servers(cluster: &Cluster) -> Vec<usize> {
    (0..cluster.nodes.len()).filter(|node| !cluster.nodes[*node].arbiter).collect()
}

/// Returns the node index of the database server called `name`, or the indices of all database servers if that
/// server has been renamed.
fn servers_named(cluster: &Cluster, name: &str) -> Vec<usize> {
    cluster.index_of(name).map_or_else(|| database_servers(cluster), |node| vec![node])
}

/// Returns the node index of one database server on each machine that runs no known member of the configuration store.
fn hosts_without_store(cluster: &Cluster) -> Vec<usize> {
    let is_first = |node: &usize| {
        cluster.colocated_nodes(*node).iter().all(|own| own >= node && !cluster.nodes[*own].arbiter)
    };
    database_servers(cluster).into_iter().filter(is_first).collect()
}

/// Returns the members of the configuration store that have no `host`.
fn store_members_without_host(cluster: &Cluster) -> NodeSet {
    nodes_where(&cluster.nodes, |node| node.arbiter && node.host.is_empty())
}

/// Returns whether the primary could lose access to the configuration store if store members without a `host` ran
/// on the database hosts. A store with unknown members may have only one member.
fn may_lose_store(cluster: &Cluster, steps: &[FailureStep]) -> bool {
    // The host of a stopped database can still run a store member.
    let running = cluster.with_modified_nodes(&database_servers(cluster), |node| node.started = true);
    let [Ok(rule), Ok(machines)] =
        [cluster, &running].map(|own| FailoverRule::new(own, PatroniFailover::new))
    else {
        return true;
    };
    let (net, hosts) = (machines.connectivity_after(steps), hosts_without_store(cluster));
    let reach = net.reachable_from(NodeId::at(rule.primary_by_step(steps)[steps.len()]));
    let lost = hosts.iter().filter(|node| !reach.contains(NodeId::at(**node))).count();
    let lost = lost.min(reach.and(store_members_without_host(cluster)).len());
    lost > 0 && reach.and(net.arbiters).len() - lost <= net.arbiters.len() / 2
}

fn variants_with_other_option_values(cluster: &Cluster, name: &str) -> Vec<Cluster> {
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
fn with_uncertain_standbys(cluster: &Cluster, streams: bool) -> Cluster {
    let mut other = cluster.clone();
    let primary = cluster.nodes.iter().position(|node| node.started && !node.arbiter);
    let names =
        cluster.assumptions.iter().filter_map(|id| id.strip_prefix(STREAMING_FACT_ID)?.strip_prefix(':'));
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
            let (host, site) =
                server.map(|own| (own.machine_name().to_owned(), own.site)).unwrap_or_default();
            other.nodes.push(Member { arbiter: true, host, site, ..Member::new(other.fresh_name("store-")) });
        }
        other
    };
    let hosts: Vec<_> =
        hosts_without_store(cluster).into_iter().map(|node| cluster.nodes.get(node)).collect();
    hosts.chunks(2).chain([&[None, None][..]]).map(with).collect()
}

fn variants_with_shared_host(cluster: &Cluster, name: &str) -> Vec<Cluster> {
    let named = servers_named(cluster, name);
    let moved: Vec<_> = named.into_iter().flat_map(|node| cluster.colocated_nodes(node)).collect();
    let others = cluster.nodes.iter().filter(|node| !node.arbiter && node.name != name);
    others
        .map(|other| cluster.with_modified_nodes(&moved, |node| node.host = other.machine_name().into()))
        .collect()
}
