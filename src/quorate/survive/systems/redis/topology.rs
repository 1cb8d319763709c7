//! Builds the nodes of a cluster from what the input shows about its processes. Hosts become sites.

use super::facts;
use super::files::{RedisConfigFile, RedisRole};
use crate::survive::input::{ImportReport, hosts, names};
use crate::survive::model::{Cluster, Member, System};
use std::collections::BTreeSet;

const DEFAULT_PRIORITY: u32 = 100;
/// The length at which process lists are truncated. A truncated cluster is still rejected as too large.
pub(super) const LISTED_MAX: usize = 256;

#[derive(Clone, PartialEq, Eq)]
pub(super) struct RedisAddress {
    host: String,
    port: String,
}

impl RedisAddress {
    pub(crate) fn new(host: &str, port: &str) -> Self {
        let host = if ["localhost", "::1"].contains(&host) { "127.0.0.1" } else { host };
        Self { host: host.into(), port: port.into() }
    }

    pub(crate) fn is_local(&self) -> bool {
        self.host == "127.0.0.1"
    }
}

#[derive(Clone, Default)]
pub(super) struct RedisProcess {
    address: Option<RedisAddress>,
    pub id: Option<String>,
    pub priority: Option<u32>,
    pub is_down: bool,
    /// Whether the process is lagging or unresponsive, although no sentinel has flagged it yet.
    pub is_stale: bool,
    /// Whether the replica counts as down only because its link to the primary is broken.
    pub is_disconnected: bool,
    /// Whether the primary's `INFO` lists this replica.
    pub is_listed_by_primary: bool,
    /// Whether a sentinel has reported the state of this process.
    pub has_status: bool,
}

/// The processes with one role, either replicas or sentinels.
#[derive(Default)]
pub(super) struct RedisProcessList {
    pub list: Vec<RedisProcess>,
    /// The largest number of processes that the input reports, or `None` if it gives no complete count.
    reported_count: Option<usize>,
    /// Whether a reply gives the number of processes that are running.
    pub has_running_count: bool,
}

impl RedisProcessList {
    fn find(&self, address: &RedisAddress) -> Option<usize> {
        self.list.iter().position(|own| own.address.as_ref() == Some(address))
    }

    /// Returns the process at `address`, adding it if it is new.
    pub(crate) fn get_or_insert(&mut self, address: RedisAddress) -> &mut RedisProcess {
        let index = self.find(&address).unwrap_or_else(|| {
            self.list.truncate(LISTED_MAX);
            self.list.push(RedisProcess { address: Some(address), ..RedisProcess::default() });
            self.list.len() - 1
        });
        &mut self.list[index]
    }

    pub(crate) fn record_reported_count(&mut self, count: usize) {
        self.reported_count = self.reported_count.max(Some(count.min(LISTED_MAX)));
    }

    /// The number of processes that may or may not be running.
    fn unknown_status_count(&self) -> usize {
        self.list.iter().filter(|own| !self.has_running_count && !own.has_status).count()
    }

    fn may_have_unlisted_processes(&self) -> bool {
        self.list.len() < self.reported_count.unwrap_or(LISTED_MAX)
    }
}

#[derive(Default)]
pub(super) struct RedisTopology {
    /// Each address that the input gives for the primary. The first one is used.
    pub primary_addresses: Vec<RedisAddress>,
    /// The address at which a client reached the primary. It may belong to a proxy, so it does not identify the
    /// primary's machine.
    pub queried_primary: Option<RedisAddress>,
    pub replicas: RedisProcessList,
    pub sentinels: RedisProcessList,
    /// The priorities in the replicas' `INFO`, which does not identify the replica.
    pub priorities_from_info: Vec<u32>,
    /// The number of replicas that are connected to the primary.
    pub connected_replicas: Option<usize>,
}

impl RedisTopology {
    /// Adds the processes that these configuration files belong to.
    pub(crate) fn add_processes_from_files(
        &mut self,
        files: &[RedisConfigFile<'_>],
        report: &mut ImportReport,
    ) {
        // `INFO` may contradict the other sources about who replicates from whom.
        let is_primary = |own: &RedisProcess| own.address.as_ref() == self.primary_addresses.first();
        let is_queried = |own: &RedisProcess| !is_primary(own) && own.address == self.queried_primary;
        if self.replicas.list.iter().any(|own| is_primary(own) && own.is_listed_by_primary || is_queried(own))
        {
            report.record_assumption(&facts::AMBIGUOUS_PRIMARY, "");
        }
        self.replicas.list.retain(|own| !is_primary(own));
        let mut added = 0;
        for (file, address) in files.iter().filter_map(|file| Some((file, file.address()?))) {
            if address.is_local() && !self.primary_addresses.iter().any(RedisAddress::is_local)
                || self.primary_addresses.contains(&address)
            {
                continue;
            }
            let has_id = |id| self.sentinels.list.iter().any(|own| own.id.as_deref() == Some(id));
            let is_listed = file.get("myid").is_some_and(has_id) || self.sentinels.find(&address).is_some();
            if file.role == Some(RedisRole::Sentinel)
                && !is_listed
                && self.sentinels.may_have_unlisted_processes()
            {
                self.sentinels
                    .list
                    .insert(added, RedisProcess { address: Some(address), ..RedisProcess::default() });
                added += 1;
            } else if file.get("replicaof").is_some() && self.replicas.may_have_unlisted_processes() {
                self.replicas.get_or_insert(address);
            }
        }
        let count = self.replicas.list.len().max(self.replicas.reported_count.unwrap_or(0));
        self.replicas.list.resize(count, RedisProcess::default());
        self.assign_priorities(files);
    }

    /// Fills in each `replica-priority` that no sentinel has reported, using the configuration files and `INFO`
    /// replies.
    fn assign_priorities(&mut self, files: &[RedisConfigFile<'_>]) {
        let (mut owned, mut of_replicas, mut unowned) =
            (Vec::new(), Vec::new(), self.priorities_from_info.clone());
        for file in files {
            let given = file.get("replica-priority").and_then(|text| text.parse().ok());
            let Some(priority) = given.or_else(|| file.is_full_redis_conf().then_some(DEFAULT_PRIORITY))
            else {
                continue;
            };
            let (address, is_replica) = (file.address(), file.get("replicaof").is_some());
            of_replicas.extend(is_replica.then_some(priority).filter(|_| address.is_none()));
            match address.as_ref().and_then(|address| self.replicas.find(address)) {
                Some(index) => owned.push((index, priority)),
                None if !is_replica && address.is_some_and(|own| self.primary_addresses.contains(&own)) => {}
                None => unowned.push(priority),
            }
        }
        let list = &mut self.replicas.list;
        // If all replicas have the same priority, it does not matter which report belongs to which.
        for all in [&self.priorities_from_info, &of_replicas] {
            if all.len() >= list.len() && unowned.iter().all(|own| Some(own) == all.first()) {
                list.iter_mut().for_each(|own| own.priority = own.priority.or_else(|| all.first().copied()));
            }
        }
        // A priority that cannot be attributed to a replica may override any of the files.
        if unowned.iter().all(|own| *own == DEFAULT_PRIORITY || owned.iter().any(|known| known.1 == *own)) {
            for (index, priority) in owned.iter().copied().rev() {
                list[index].priority.get_or_insert(priority);
            }
        }
        // A file that forbids promotion may be newer than the sentinel's report.
        for (index, _) in owned.into_iter().filter(|own| own.1 == 0) {
            list[index].priority.take_if(|own| *own != 0);
        }
    }

    /// Adds the processes that the input implies but does not list.
    fn add_implied_processes(&mut self, quorum: usize, report: &mut ImportReport) {
        let (replicas, sentinels) = (&mut self.replicas.list, &mut self.sentinels.list);
        if let Some(connected) = self.connected_replicas.filter(|count| *count < replicas.len()) {
            let mut unnamed =
                connected.saturating_sub(replicas.iter().filter(|own| own.is_listed_by_primary).count());
            if unnamed > 0 {
                report.record_assumption(&facts::UNIDENTIFIED_BROKEN_LINK, "");
            }
            for own in replicas.iter_mut().filter(|own| !own.is_listed_by_primary) {
                own.is_down |= unnamed == 0;
                unnamed = unnamed.saturating_sub(1);
            }
        }
        if self.replicas.reported_count.is_none() {
            report.record_assumption(&facts::GUESSED_REPLICA_COUNT, "");
            replicas.resize(replicas.len().max(2), RedisProcess::default());
        }
        let count = self.sentinels.reported_count.unwrap_or_else(|| {
            report.record_assumption(&facts::GUESSED_SENTINEL_COUNT, "");
            (2 * quorum.clamp(2, 7) - 1).max(sentinels.len() | 1)
        });
        for _ in sentinels.len()..count {
            sentinels.insert(0, RedisProcess::default());
        }
    }

    pub(crate) fn into_cluster(mut self, quorum: usize, report: &mut ImportReport) -> Cluster {
        self.add_implied_processes(quorum, report);
        // The sentinel that replied does not report its own state.
        if self.replicas.unknown_status_count() > 0 || self.sentinels.unknown_status_count() > 1 {
            report.record_assumption(
                &facts::ALL_MEMBERS_RUNNING,
                if self.replicas.unknown_status_count() > 0 { "replicas" } else { "" },
            );
        }
        if self.primary_addresses.iter().any(|own| *own != self.primary_addresses[0]) {
            report.record_assumption(&facts::AMBIGUOUS_PRIMARY, "");
        }
        let primary =
            RedisProcess { address: self.primary_addresses.first().cloned(), ..RedisProcess::default() };
        let (replicas, sentinels) = (&self.replicas.list, &self.sentinels.list);
        let all: Vec<&RedisProcess> = [&primary].into_iter().chain(replicas).chain(sentinels).collect();
        let (servers, mut cluster) = (1 + replicas.len(), Cluster::new(System::Redis, Vec::new()));
        for (index, own) in all.iter().enumerate() {
            let (arbiter, priority) =
                (index >= servers, own.priority.map_or(1.0, |own| to_node_priority(own, replicas)));
            let (started, is_down_after_joining) =
                (!own.is_down && !own.is_stale, !own.is_down && own.is_stale);
            cluster.nodes.push(Member {
                arbiter,
                priority,
                started,
                is_down_after_joining,
                ..Member::new("")
            });
        }
        let unplaced = assign_sites(&mut cluster, &all, servers, report);
        let mut addresses: Vec<_> = all.iter().map(|own| own.address.as_ref()).collect();
        addresses[0] = addresses[0].or(self.queried_primary.as_ref());
        assign_names(&mut cluster, &addresses, servers, report);
        match unplaced[..] {
            [] => {}
            [only] => report.record_assumption(&facts::GUESSED_SENTINEL_HOST, &cluster.nodes[only].name),
            _ => report.record_assumption(&facts::GUESSED_SENTINEL_HOST, ""),
        }
        for (_, node) in all.iter().zip(&cluster.nodes).filter(|(own, _)| own.is_disconnected) {
            report.record_assumption(&facts::DISCONNECTED_REPLICA, &node.name);
        }
        let is_any_known = replicas.iter().any(|own| own.priority.is_some());
        for index in (1..servers).filter(|index| all[*index].priority.is_none() && !all[*index].is_down) {
            report.record_assumption(
                &facts::REPLICA_PRIORITY,
                if is_any_known { &cluster.nodes[index].name } else { "" },
            );
        }
        cluster
    }
}

/// Converts a `replica-priority`, where the lowest wins, to a node priority, where the highest wins. The default is 1.
fn to_node_priority(priority: u32, replicas: &[RedisProcess]) -> f64 {
    let between = priority.min(DEFAULT_PRIORITY)..=priority.max(DEFAULT_PRIORITY);
    let all = replicas.iter().filter_map(|own| own.priority).chain([DEFAULT_PRIORITY]);
    let rank = all.filter(|own| between.contains(own)).collect::<BTreeSet<_>>().len() as f64;
    match priority {
        0 => 0.0,
        1..=DEFAULT_PRIORITY => rank,
        _ => (21.0 - rank) / 20.0,
    }
}

/// Creates a site for each host, unless each process is known to have its own host. Returns the sentinels whose
/// host is a guess.
fn assign_sites(
    cluster: &mut Cluster,
    all: &[&RedisProcess],
    servers: usize,
    report: &mut ImportReport,
) -> Vec<usize> {
    let host = |index: usize| all[index].address.as_ref().map(|own| &own.host);
    let known: Vec<&RedisAddress> = all.iter().filter_map(|own| own.address.as_ref()).collect();
    let is_one_host =
        known.len() > 2 && known.iter().all(|own| hosts::is_same_host(&own.host, &known[0].host));
    let shares = |a, b| host(a).zip(host(b)).is_some_and(|(a, b)| hosts::is_same_host(a, b));
    let is_free = |server: &usize| (servers..all.len()).all(|own| !shares(own, *server));
    let mut free = (0..servers).filter(is_free);
    for index in 0..all.len() {
        let neighbour = match host(index) {
            _ if is_one_host => Some(0),
            Some(_) => (0..index).find(|other| shares(*other, index)),
            None if index >= servers => free.next(),
            None => None,
        };
        cluster.nodes[index].site = neighbour.and_then(|other| cluster.nodes[other].site).or_else(|| {
            cluster.sites.push(String::new());
            Some(cluster.sites.len() - 1)
        });
    }
    // A host name and an IP address may refer to the same machine.
    let is_mixed = known.iter().any(|own| hosts::host_kind(&own.host) != hosts::host_kind(&known[0].host));
    let are_servers_known = (0..servers).all(|index| host(index).is_some());
    let unknown: Vec<usize> =
        (servers..all.len()).filter(|own| is_mixed || !are_servers_known || host(*own).is_none()).collect();
    if unknown.is_empty() && cluster.sites.len() == all.len() {
        cluster.sites.clear();
        cluster.nodes.iter_mut().for_each(|node| node.site = None);
    }
    if !are_servers_known {
        report.record_assumption(&facts::GUESSED_SERVER_HOSTS, "");
    }
    unknown
}

/// Names the nodes and sites. A host name identifies the whole machine, so it becomes the site's name if the node
/// has a site.
fn assign_names(
    cluster: &mut Cluster,
    addresses: &[Option<&RedisAddress>],
    servers: usize,
    report: &mut ImportReport,
) {
    let mut sites = vec![Member::new(""); cluster.sites.len()];
    for (node, address) in cluster.nodes.iter_mut().zip(addresses) {
        node.name = address.and_then(|own| names::redact_name(&own.host)).unwrap_or_default();
        if let Some(site) = node.site.filter(|_| !node.name.is_empty()) {
            sites[site].name.clone_from(&node.name);
            node.name.insert_str(0, if node.arbiter { "sentinel-on-" } else { "server-on-" });
        }
    }
    report.name_nodes(&mut sites, "host");
    report.sites_are_machines = true;
    cluster.sites = sites.into_iter().map(|site| site.name).collect();
    let numbered = |index: usize| match index.checked_sub(servers) {
        Some(index) => format!("sentinel-{}", index + 1),
        None => format!("redis-{}", index + 1),
    };
    names::assign(&mut cluster.nodes, |index| report.placeholder_name(&numbered(index)));
    for (node, address) in cluster.nodes.iter().zip(addresses) {
        let Some(RedisAddress { host, port }) = address else { continue };
        let text = if host.contains(':') { format!("[{host}]:{port}") } else { format!("{host}:{port}") };
        report.record_address(&node.name, &text);
    }
}
