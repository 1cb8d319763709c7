//! The assumptions that the Redis importer may make when its input is incomplete.

use crate::scenario::{LocalizedText, words};
use crate::survive::model::facts::{AffectedResults, AssumptionKind};
use crate::survive::model::{Cluster, Member, phrases};

pub(super) const MIN_REPLICAS: &str = "min-replicas-to-write";

/// The command that prints what a sentinel knows about the primary, the replicas and the other sentinels.
pub(super) const STATUS_COMMAND: &str =
    r"printf 'SENTINEL %s NAME\n' master replicas sentinels | redis-cli -p 26379";

pub(super) const ALL: &[AssumptionKind] = &[
    GUESSED_REPLICA_COUNT,
    GUESSED_SENTINEL_COUNT,
    GUESSED_SENTINEL_HOST,
    GUESSED_SERVER_HOSTS,
    REPLICA_PRIORITY,
    SENTINEL_QUORUM,
    MIN_REPLICAS_TO_WRITE,
    CONFLICTING_OPTION_VALUE,
    AMBIGUOUS_PRIMARY,
    ONE_PRIMARY,
    UNIDENTIFIED_BROKEN_LINK,
    DISCONNECTED_REPLICA,
    CONNECTIONS_ALLOWED,
    UNIFORM_NODE_SETTINGS,
    ALL_MEMBERS_RUNNING,
];

/// The assumption that all listed members are running. A sentinel never forgets a replica or another sentinel, so
/// its file and its counts include retired members. The argument is empty if only the sentinels are uncertain.
pub(super) const ALL_MEMBERS_RUNNING: AssumptionKind =
    AssumptionKind::named("running", |_| words!("which members are running"))
        .with_assumption_text(|_| {
            words!("All members are assumed to be running, although sentinels also list retired ones.")
        })
        .resolved_by_command(STATUS_COMMAND)
        .with_alternatives(|cluster, subject| with_each_replica_stopped(cluster, !subject.is_empty()))
        .with_affected_results(AffectedResults::Failovers);

pub(super) const GUESSED_REPLICA_COUNT: AssumptionKind =
    AssumptionKind::named("replica-count", |_| words!("the number of replicas"))
        .with_assumption_text(|_| words!("The number of replicas is a guess."))
        .resolved_by_command(STATUS_COMMAND)
        .with_alternatives(|cluster, _| {
            let replicas = matching_replicas(cluster, "");
            let fewer = cluster
                .with_modified_nodes(replicas.get(1..).unwrap_or_default(), |node| node.started = false);
            vec![fewer, with_two_unlisted_nodes(cluster, false)]
        });

pub(super) const GUESSED_SENTINEL_COUNT: AssumptionKind =
    AssumptionKind::named("sentinel-count", |_| words!("the number of sentinels"))
        .with_assumption_text(|_| words!("The number of sentinels is a guess."))
        .resolved_by_command(STATUS_COMMAND)
        .with_alternatives(|cluster, _| vec![with_two_unlisted_nodes(cluster, true)])
        .with_affected_results(AffectedResults::Failovers);

/// The assumption that a sentinel's host was guessed correctly. Its argument is the sentinel's name, or empty for
/// all sentinels.
pub(super) const GUESSED_SENTINEL_HOST: AssumptionKind =
    AssumptionKind::named("sentinel-host", describe_unknown_host)
        .with_assumption_text(|name| match name {
            "" => words!("The sentinels’ hosts are a guess. Ask two sentinels; do not mix names and IPs."),
            _ => words!("The host of {name} is a guess, because only other sentinels list it.", name),
        })
        .resolved_by_command(STATUS_COMMAND)
        .with_alternatives(|cluster, name| {
            with_nodes_at_each_site(cluster, &matching_sentinels(cluster, name))
        });

pub(super) const GUESSED_SERVER_HOSTS: AssumptionKind =
    AssumptionKind::named("server-hosts", |_| words!("the servers’ hosts"))
        .with_assumption_text(|_| words!("Some server addresses are missing, so their hosts are a guess."))
        .resolved_by_command(STATUS_COMMAND)
        .with_alternatives(|cluster, _| with_nodes_at_each_site(cluster, &matching_replicas(cluster, "")));

/// The assumption that a replica has the default priority. Its argument is the replica's name, or empty for all
/// replicas.
pub(super) const REPLICA_PRIORITY: AssumptionKind =
    AssumptionKind::named("replica-priority", describe_priority_setting)
        .with_assumption_text(|name| match name {
            "" => words!("An unknown `replica-priority` is assumed to be 100."),
            _ => words!("The `replica-priority` of {name} is assumed to be 100.", name),
        })
        .resolved_by_command(STATUS_COMMAND)
        .unresolved_while(|cluster, name| {
            name.is_empty()
                || matching_replicas(cluster, name).iter().any(|own| cluster.nodes[*own].priority == 1.0)
        })
        .with_alternatives(|cluster, name| {
            let priorities: &[f64] = if name.is_empty() { &[0.0] } else { &[0.0, 100.0] };
            let nodes = matching_replicas(cluster, name);
            priorities
                .iter()
                .map(|own| cluster.with_modified_nodes(&nodes, |node| node.priority = *own))
                .collect()
        });

pub(super) const SENTINEL_QUORUM: AssumptionKind =
    AssumptionKind::named("quorum", |_| words!("the sentinel quorum"))
        .with_assumption_text(|_| words!("The quorum is assumed to be a majority of the sentinels."))
        .resolved_by_command(STATUS_COMMAND)
        .unresolved_while(|cluster, _| !cluster.options.contains_key("quorum"))
        .with_alternatives(|cluster, _| {
            [1, matching_sentinels(cluster, "").len()].map(|own| cluster.with_option("quorum", own)).into()
        });

/// The assumption about the value of `min-replicas-to-write`. Its argument is "1" if the setting is known to be
/// positive. The analysis also tries the strictest value at which the cluster accepts writes before any failure.
pub(super) const MIN_REPLICAS_TO_WRITE: AssumptionKind =
    AssumptionKind::named(MIN_REPLICAS, |_| phrases::untranslated(MIN_REPLICAS))
        .with_assumption_text(|least| {
            words!("`min-replicas-to-write` is assumed to be {count}.", count = u32::from(least == "1"))
        })
        .resolved_by_command("redis-cli CONFIG GET 'min-replicas-*'")
        .unresolved_while(|cluster, least| {
            cluster.options.get(MIN_REPLICAS).is_none_or(|own| least == "1" && *own == 1)
        })
        .with_alternatives(|cluster, _| {
            vec![cluster.with_option(MIN_REPLICAS, matching_replicas(cluster, "").len().max(1))]
        });

/// The assumption that the last of an option's conflicting values applies. The subject is the option with its other
/// value, such as `quorum=3`.
pub(super) const CONFLICTING_OPTION_VALUE: AssumptionKind =
    AssumptionKind::named("other-value", |setting| words!("whether {setting} applies", setting))
        .with_assumption_text(|setting| {
            words!("The last value is used, although the input also implies `{setting}`.", setting)
        })
        .with_alternatives(|cluster, setting| {
            let (name, value) = setting.split_once('=').unwrap_or_default();
            value.parse::<u32>().map(|value| cluster.with_option(name, value)).into_iter().collect()
        });

pub(super) const AMBIGUOUS_PRIMARY: AssumptionKind =
    AssumptionKind::named("primary", |_| words!("the current primary"))
        .with_assumption_text(|_| {
            words!("The input disagrees about the primary, which is assumed to be the first server.")
        })
        .with_affected_results(AffectedResults::Everything);

pub(super) const ONE_PRIMARY: AssumptionKind =
    AssumptionKind::named("other-primaries", |_| words!("the other monitored primaries"))
        .with_assumption_text(|_| {
            words!("Only the first monitored primary is analysed. Paste the lines of one primary at a time.")
        })
        .with_affected_results(AffectedResults::Everything);

pub(super) const UNIDENTIFIED_BROKEN_LINK: AssumptionKind =
    AssumptionKind::named("replica-link", |_| words!("which replica is disconnected"))
        .with_assumption_text(|_| {
            words!("`INFO` shows that a replica is disconnected, but does not identify it.")
        })
        .with_affected_results(AffectedResults::Survival);

/// The assumption that a running replica counts as down because it has lost its link to the primary. Its argument
/// is the replica's name.
pub(super) const DISCONNECTED_REPLICA: AssumptionKind =
    AssumptionKind::named("disconnected", phrases::untranslated)
        .with_assumption_text(|name| {
            words!("{name} is not replicating, so it counts as down, although it may hold old data.", name)
        })
        .unresolved_while(|cluster, name| {
            cluster.nodes.iter().any(|node| node.name == name && !node.started)
        });

/// The assumption that all nodes can connect to each other despite a directive that may block connections. The
/// subject is the directive's name.
pub(super) const CONNECTIONS_ALLOWED: AssumptionKind =
    AssumptionKind::named("access", |name| words!("the {name} setting", name))
        .with_assumption_text(|name| {
            let cause = match name {
                "bind" => words!("`bind` restricts a process to the loopback interface"),
                "user" => words!("a `user` rule denies commands that sentinels need"),
                _ => words!("`{name}` is missing or differs from `requirepass`", name),
            };
            words!("All nodes are assumed to have access to each other, although {cause}.", cause)
        })
        .with_alternatives(|cluster, directive| {
            with_each_replica_stopped(cluster, matches!(directive, "bind" | "masterauth"))
        })
        .with_affected_results(AffectedResults::Failovers);

pub(super) const UNIFORM_NODE_SETTINGS: AssumptionKind =
    AssumptionKind::named("uniform-nodes", |_| words!("the other nodes")).with_assumption_text(|_| {
        words!("Nodes are assumed to have the same settings, and each machine to have one address.")
    });

fn describe_unknown_host(name: &str) -> LocalizedText {
    match name {
        "" => words!("the sentinels’ hosts (ask two sentinels)"),
        _ => words!("the host of {name} (ask another sentinel)", name),
    }
}

fn describe_priority_setting(name: &str) -> LocalizedText {
    match name {
        "" => phrases::untranslated("replica-priority"),
        _ => words!("the replica-priority of {name}", name),
    }
}

/// Returns the index of the running replica with this name, or of all running replicas if no node has the name.
fn matching_replicas(cluster: &Cluster, name: &str) -> Vec<usize> {
    let servers = cluster.nodes.iter().enumerate().filter(|(_, node)| !node.arbiter && node.started);
    let is_known = cluster.nodes.iter().any(|node| node.name == name);
    servers.skip(1).filter(|(_, node)| !is_known || node.name == name).map(|own| own.0).collect()
}

/// Returns the index of the sentinel with this name, or of all sentinels if no node has the name.
fn matching_sentinels(cluster: &Cluster, name: &str) -> Vec<usize> {
    let named = cluster.index_of(name);
    (0..cluster.nodes.len())
        .filter(|own| cluster.nodes[*own].arbiter && named.is_none_or(|named| named == *own))
        .collect()
}

fn with_each_replica_stopped(cluster: &Cluster, is_possible: bool) -> Vec<Cluster> {
    let all = matching_replicas(cluster, "").into_iter().filter(|_| is_possible);
    all.map(|own| cluster.with_modified_nodes(&[own], |node| node.started = false)).collect()
}

/// Returns the variants of the cluster in which `nodes` are moved to each listed site in turn, or outside all sites.
fn with_nodes_at_each_site(cluster: &Cluster, nodes: &[usize]) -> Vec<Cluster> {
    let sites = (0..cluster.sites.len()).map(Some).chain([None]);
    sites
        .map(|site| cluster.with_modified_nodes(nodes, |node| node.site = site))
        .filter(|other| other != cluster)
        .collect()
}

fn with_two_unlisted_nodes(cluster: &Cluster, arbiter: bool) -> Cluster {
    let (mut other, count) = (cluster.clone(), cluster.nodes.len());
    other.nodes.extend(
        (count..count + 2).map(|index| Member { arbiter, ..Member::new(format!("unlisted-{index}")) }),
    );
    other
}
