//! Builds the nodes of a cluster from what the input shows about its processes. Hosts become sites.

use super::facts;
use super::files::{File, Role};
use crate::survive::input::{Report, hosts, names};
use crate::survive::model::{Cluster, Member, System};
use std::collections::BTreeSet;

const DEFAULT_PRIORITY: u32 = 100;
/// The length at which process lists are truncated. A truncated cluster is still rejected as too large.
pub(super) const LISTED_MAX: usize = 256;

#[derive(Clone, PartialEq, Eq)]
pub(super) struct Address {
    host: String,
    port: String,
}

impl Address {
    pub fn new(host: &str, port: &str) -> Self {
        let host = if ["localhost", "::1"].contains(&host) { "127.0.0.1" } else { host };
        Self { host: host.into(), port: port.into() }
    }

    pub fn is_local(&self) -> bool {
        self.host == "127.0.0.1"
    }
}

#[derive(Clone, Default)]
pub(super) struct Process {
    address: Option<Address>,
    pub id: Option<String>,
    pub priority: Option<u32>,
    pub is_down: bool,
    /// Whether the process is lagging or unresponsive, although no sentinel has flagged it yet.
    pub is_stale: bool,
    /// Whether the replica counts as down only because its link to the primary is broken.
    pub is_disconnected: bool,
    /// Whether the primary's `INFO` lists this replica.
    pub is_connected: bool,
    /// Whether a sentinel has reported the state of this process.
    pub has_status: bool,
}

/// The processes with one role, either replicas or sentinels.
#[derive(Default)]
pub(super) struct Processes {
    pub list: Vec<Process>,
    /// The largest number of processes that the input reports, or `None` if it gives no complete count.
    count: Option<usize>,
    /// Whether a reply gives the number of processes that are running.
    pub is_checked: bool,
}

impl Processes {
    fn find(&self, address: &Address) -> Option<usize> {
        self.list.iter().position(|own| own.address.as_ref() == Some(address))
    }

    /// Returns the process at `address`, adding it if it is new.
    pub fn at(&mut self, address: Address) -> &mut Process {
        let index = self.find(&address).unwrap_or_else(|| {
            self.list.truncate(LISTED_MAX);
            self.list.push(Process { address: Some(address), ..Process::default() });
            self.list.len() - 1
        });
        &mut self.list[index]
    }

    pub fn report_count(&mut self, count: usize) {
        self.count = self.count.max(Some(count.min(LISTED_MAX)));
    }

    /// The number of processes that may or may not be running.
    fn unchecked(&self) -> usize {
        self.list.iter().filter(|own| !self.is_checked && !own.has_status).count()
    }

    fn may_have_more(&self) -> bool {
        self.list.len() < self.count.unwrap_or(LISTED_MAX)
    }
}

#[derive(Default)]
pub(super) struct Layout {
    /// Each address that the input gives for the primary. The first one is used.
    pub primaries: Vec<Address>,
    /// The address at which a client reached the primary. It may belong to a proxy, so it does not identify the
    /// primary's machine.
    pub queried_primary: Option<Address>,
    pub replicas: Processes,
    pub sentinels: Processes,
    /// The priorities in the replicas' `INFO`, which does not identify the replica.
    pub info_priorities: Vec<u32>,
    /// The number of replicas that are connected to the primary.
    pub connected: Option<usize>,
}

impl Layout {
    /// Adds the processes that these configuration files belong to.
    pub fn add_owners(&mut self, files: &[File<'_>], report: &mut Report) {
        // `INFO` may contradict the other sources about who replicates from whom.
        let is_primary = |own: &Process| own.address.as_ref() == self.primaries.first();
        let is_queried = |own: &Process| !is_primary(own) && own.address == self.queried_primary;
        if self.replicas.list.iter().any(|own| is_primary(own) && own.is_connected || is_queried(own)) {
            report.assume(&facts::PRIMARY, "");
        }
        self.replicas.list.retain(|own| !is_primary(own));
        let mut added = 0;
        for (file, address) in files.iter().filter_map(|file| Some((file, file.address()?))) {
            if address.is_local() && !self.primaries.iter().any(Address::is_local)
                || self.primaries.contains(&address)
            {
                continue;
            }
            let has_id = |id| self.sentinels.list.iter().any(|own| own.id.as_deref() == Some(id));
            let is_listed = file.get("myid").is_some_and(has_id) || self.sentinels.find(&address).is_some();
            if file.role == Some(Role::Sentinel) && !is_listed && self.sentinels.may_have_more() {
                self.sentinels.list.insert(added, Process { address: Some(address), ..Process::default() });
                added += 1;
            } else if file.get("replicaof").is_some() && self.replicas.may_have_more() {
                self.replicas.at(address);
            }
        }
        let count = self.replicas.list.len().max(self.replicas.count.unwrap_or(0));
        self.replicas.list.resize(count, Process::default());
        self.assign_priorities(files);
    }

    /// Fills in each `replica-priority` that no sentinel has reported, using the configuration files and `INFO`
    /// replies.
    fn assign_priorities(&mut self, files: &[File<'_>]) {
        let (mut owned, mut of_replicas, mut unowned) =
            (Vec::new(), Vec::new(), self.info_priorities.clone());
        for file in files {
            let given = file.get("replica-priority").and_then(|text| text.parse().ok());
            let Some(priority) = given.or_else(|| file.is_redis_conf().then_some(DEFAULT_PRIORITY)) else {
                continue;
            };
            let (address, is_replica) = (file.address(), file.get("replicaof").is_some());
            of_replicas.extend(is_replica.then_some(priority).filter(|_| address.is_none()));
            match address.as_ref().and_then(|address| self.replicas.find(address)) {
                Some(index) => owned.push((index, priority)),
                None if !is_replica && address.is_some_and(|own| self.primaries.contains(&own)) => {}
                None => unowned.push(priority),
            }
        }
        let list = &mut self.replicas.list;
        // If all replicas have the same priority, it does not matter which report belongs to which.
        for all in [&self.info_priorities, &of_replicas] {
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
    fn complete(&mut self, quorum: usize, report: &mut Report) {
        let (replicas, sentinels) = (&mut self.replicas.list, &mut self.sentinels.list);
        if let Some(connected) = self.connected.filter(|count| *count < replicas.len()) {
            let mut unnamed =
                connected.saturating_sub(replicas.iter().filter(|own| own.is_connected).count());
            if unnamed > 0 {
                report.assume(&facts::REPLICA_LINK, "");
            }
            for own in replicas.iter_mut().filter(|own| !own.is_connected) {
                own.is_down |= unnamed == 0;
                unnamed = unnamed.saturating_sub(1);
            }
        }
        if self.replicas.count.is_none() {
            report.assume(&facts::REPLICA_COUNT, "");
            replicas.resize(replicas.len().max(2), Process::default());
        }
        let count = self.sentinels.count.unwrap_or_else(|| {
            report.assume(&facts::SENTINEL_COUNT, "");
            (2 * quorum.clamp(2, 7) - 1).max(sentinels.len() | 1)
        });
        for _ in sentinels.len()..count {
            sentinels.insert(0, Process::default());
        }
    }

    pub fn cluster(mut self, quorum: usize, report: &mut Report) -> Cluster {
        self.complete(quorum, report);
        // The sentinel that replied does not report its own state.
        if self.replicas.unchecked() > 0 || self.sentinels.unchecked() > 1 {
            report.assume(&facts::RUNNING, if self.replicas.unchecked() > 0 { "replicas" } else { "" });
        }
        if self.primaries.iter().any(|own| *own != self.primaries[0]) {
            report.assume(&facts::PRIMARY, "");
        }
        let primary = Process { address: self.primaries.first().cloned(), ..Process::default() };
        let (replicas, sentinels) = (&self.replicas.list, &self.sentinels.list);
        let all: Vec<&Process> = [&primary].into_iter().chain(replicas).chain(sentinels).collect();
        let (servers, mut cluster) = (1 + replicas.len(), Cluster::new(System::Redis, Vec::new()));
        for (index, own) in all.iter().enumerate() {
            let (arbiter, priority) =
                (index >= servers, own.priority.map_or(1.0, |own| preference(own, replicas)));
            let (started, down) = (!own.is_down && !own.is_stale, !own.is_down && own.is_stale);
            cluster.nodes.push(Member { arbiter, priority, started, down, ..Member::new("") });
        }
        let unplaced = place(&mut cluster, &all, servers, report);
        let mut addresses: Vec<_> = all.iter().map(|own| own.address.as_ref()).collect();
        addresses[0] = addresses[0].or(self.queried_primary.as_ref());
        name(&mut cluster, &addresses, servers, report);
        match unplaced[..] {
            [] => {}
            [only] => report.assume(&facts::SENTINEL_HOST, &cluster.nodes[only].name),
            _ => report.assume(&facts::SENTINEL_HOST, ""),
        }
        for (_, node) in all.iter().zip(&cluster.nodes).filter(|(own, _)| own.is_disconnected) {
            report.assume(&facts::DISCONNECTED, &node.name);
        }
        let is_any_known = replicas.iter().any(|own| own.priority.is_some());
        for index in (1..servers).filter(|index| all[*index].priority.is_none() && !all[*index].is_down) {
            report.assume(&facts::PRIORITY, if is_any_known { &cluster.nodes[index].name } else { "" });
        }
        cluster
    }
}

/// Converts a `replica-priority`, where the lowest wins, to a node priority, where the highest wins. The default is 1.
fn preference(priority: u32, replicas: &[Process]) -> f64 {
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
fn place(cluster: &mut Cluster, all: &[&Process], servers: usize, report: &mut Report) -> Vec<usize> {
    let host = |index: usize| all[index].address.as_ref().map(|own| &own.host);
    let known: Vec<&Address> = all.iter().filter_map(|own| own.address.as_ref()).collect();
    let is_one_host = known.len() > 2 && known.iter().all(|own| hosts::is_same(&own.host, &known[0].host));
    let shares = |a, b| host(a).zip(host(b)).is_some_and(|(a, b)| hosts::is_same(a, b));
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
    let is_mixed = known.iter().any(|own| hosts::kind(&own.host) != hosts::kind(&known[0].host));
    let are_servers_known = (0..servers).all(|index| host(index).is_some());
    let unknown: Vec<usize> =
        (servers..all.len()).filter(|own| is_mixed || !are_servers_known || host(*own).is_none()).collect();
    if unknown.is_empty() && cluster.sites.len() == all.len() {
        cluster.sites.clear();
        cluster.nodes.iter_mut().for_each(|node| node.site = None);
    }
    if !are_servers_known {
        report.assume(&facts::SERVER_HOSTS, "");
    }
    unknown
}

/// Names the nodes and sites. A host name identifies the whole machine, so it becomes the site's name if the node
/// has a site.
fn name(cluster: &mut Cluster, addresses: &[Option<&Address>], servers: usize, report: &mut Report) {
    let mut sites = vec![Member::new(""); cluster.sites.len()];
    for (node, address) in cluster.nodes.iter_mut().zip(addresses) {
        node.name = address.and_then(|own| names::public(&own.host)).unwrap_or_default();
        if let Some(site) = node.site.filter(|_| !node.name.is_empty()) {
            sites[site].name.clone_from(&node.name);
            node.name.insert_str(0, if node.arbiter { "sentinel-on-" } else { "server-on-" });
        }
    }
    report.name_nodes(&mut sites, "host");
    report.sites_are_machines = true;
    cluster.sites = sites.into_iter().map(|site| site.name).collect();
    names::assign(&mut cluster.nodes, |index| match index.checked_sub(servers) {
        Some(index) => report.invent(&format!("sentinel-{}", index + 1)),
        None => report.invent(&format!("redis-{}", index + 1)),
    });
    for (node, address) in cluster.nodes.iter().zip(addresses) {
        let Some(Address { host, port }) = address else { continue };
        let text = if host.contains(':') { format!("[{host}]:{port}") } else { format!("{host}:{port}") };
        report.address(&node.name, &text);
    }
}
