//! Finds the members of Patroni's configuration store, and the nodes that share a machine. Addresses are never
//! stored in the cluster.

use super::files::{PatroniConfigFile, PatroniConfigs};
use super::list::PatronictlRow;
use crate::scenario::InputError;
use crate::survive::input::hosts::{host_kind, normalized_host};
use crate::survive::input::settings::{matches_word_list, parse_bool};
use crate::survive::input::{ImportReport, hosts, names};
use crate::survive::model::Member;
use crate::survive::model::facts::UNMODELLED_SETTING;
use crate::survive::systems::etcd;
use crate::survive::systems::patroni::facts;

/// The settings that contain addresses of the configuration store.
const STORE_ENDPOINT_KEYS: &str = "etcd.host etcd.hosts etcd.url etcd3.host etcd3.hosts etcd3.url zookeeper.hosts \
    raft.self_addr raft.partner_addrs consul.host consul.url";

/// The name and addresses that identify a node's machine.
struct Machine {
    /// The node's name, which is often its host name.
    name: String,
    hosts: Vec<String>,
}

impl Machine {
    fn new(name: &str, addresses: &[&str]) -> Self {
        let mut hosts: Vec<String> = addresses
            .iter()
            .filter(|own| !normalized_host(own).is_empty())
            .map(|own| (*own).into())
            .collect();
        if hosts.iter().any(|own| normalized_host(own) != "localhost") {
            hosts.retain(|own| normalized_host(own) != "localhost");
        }
        Self { name: name.to_lowercase(), hosts }
    }

    fn is_same(&self, other: &Self) -> bool {
        let [mut own, others] = [self, other].map(|machine| machine.hosts.iter().chain([&machine.name]));
        own.any(|a| others.clone().any(|b| hosts::is_same_host(a, b)))
    }

    fn has_comparable_address(&self, other: &Self) -> bool {
        self.is_same(other)
            || self.hosts.iter().any(|a| other.hosts.iter().any(|b| host_kind(a) == host_kind(b)))
    }
}

/// Returns the distinct store addresses in the files, up to a limit far above the size of any real store.
fn store_endpoints<'a>(files: &'a [PatroniConfigFile<'_>]) -> Vec<&'a str> {
    let settings = files
        .iter()
        .flat_map(|file| &file.settings)
        .filter(|own| matches_word_list(&own.path, STORE_ENDPOINT_KEYS));
    let mut all = Vec::new();
    for item in settings.flat_map(|own| own.value.split([',', ' ', '\t', '"', '\''])) {
        let item = if item.contains("]:") { item } else { item.trim_matches(['[', ']']) };
        let item = item.rsplit("://").next().unwrap_or(item);
        if item.contains(char::is_alphanumeric) && !all.contains(&item) && all.len() < 64 {
            all.push(item);
        }
    }
    all
}

/// Returns the voting members of the configuration store, or an empty list if they are unknown.
fn find_store_members(
    text: &str,
    files: &PatroniConfigs<'_>,
    servers: &[Machine],
    report: &mut ImportReport,
) -> Result<Vec<(Member, Machine)>, InputError> {
    let settings = || files.local_configs.iter().flat_map(|file| &file.settings);
    let uses = |store: &str| settings().any(|own| own.path.starts_with(store));
    // With these settings, Patroni does not discover the other etcd members.
    for own in settings().filter(|own| own.path.starts_with("etcd") && parse_bool(&own.value) != Some(false))
    {
        if let Some((_, name @ ("proxy" | "use_proxies"))) = own.path.split_once('.') {
            report.record_assumption(&UNMODELLED_SETTING, name);
        }
    }
    let uses_other_store =
        ["consul.", "zookeeper.", "exhibitor.", "kubernetes.", "raft."].into_iter().any(uses);
    let known = report.assumptions.len();
    let mut listed = if uses_other_store { Vec::new() } else { etcd::parse_members_with_urls(text, report)? };
    // The IDs of etcd's own assumptions are not valid in a Patroni cluster.
    if !report.assumptions.split_off(known).is_empty() {
        report.record_assumption(&facts::STORE_VOTERS, "");
    }
    listed.sort_by_cached_key(|(node, _)| {
        node.name.trim_start_matches(|c: char| !c.is_ascii_digit()).parse().unwrap_or(u64::MAX)
    });
    listed.retain(|(node, _)| !node.learner);
    if !listed.is_empty() {
        let machine = |node: &Member, urls: &[String]| {
            Machine::new(&node.name, &urls.iter().map(String::as_str).collect::<Vec<_>>())
        };
        return Ok(listed.iter().map(|(node, urls)| (node.clone(), machine(node, urls))).collect());
    }
    let machines: Vec<_> =
        store_endpoints(&files.local_configs).into_iter().map(|own| Machine::new("", &[own])).collect();
    // A Consul address points to an agent, which need not be a server.
    if machines.len() >= 3 && !uses("consul.") {
        report.record_assumption(&facts::STORE_ENDPOINTS_ARE_VOTERS, "");
        let host =
            |own: &Machine| (!servers.iter().any(|server| server.is_same(own))).then(|| own.hosts.concat());
        let mut nodes: Vec<_> =
            machines.iter().map(|own| Member::new(host(own).unwrap_or_default())).collect();
        let stem = if uses_other_store { "store" } else { "etcd" };
        report.name_nodes(&mut nodes, stem);
        return Ok(nodes.into_iter().zip(machines).collect());
    }
    report.record_assumption(&facts::STORE_ON_SEPARATE_HOSTS, "");
    Ok(Vec::new())
}

/// Appends the members of the configuration store to `nodes`, and sets the `host` of each node that shares a
/// machine with another.
pub(super) fn add_store_and_assign_hosts(
    nodes: &mut Vec<Member>,
    rows: &[PatronictlRow<'_>],
    files: &PatroniConfigs<'_>,
    text: &str,
    report: &mut ImportReport,
) -> Result<(), InputError> {
    let machine = |row: &PatronictlRow<'_>| {
        let file = files.local_configs.iter().find(|file| file.value_at("name") == row.name());
        let address = |path| file.map_or("", |file| file.value_at(path));
        Machine::new(
            row.name(),
            &[row.get("Host"), address("restapi.connect_address"), address("raft.self_addr")],
        )
    };
    let mut machines: Vec<Machine> = rows.iter().map(machine).collect();
    let mut taken = nodes.iter().map(|node| node.name.clone()).collect();
    for (node, machine) in find_store_members(text, files, &machines, report)? {
        // Rename a store member that is named after a database's machine, because that name must refer to the whole
        // machine.
        let named = Machine::new(&node.name, &[]);
        let is_taken = machines[..rows.len()].iter().any(|server| server.is_same(&named));
        let name = if is_taken {
            report.placeholder_name(&format!("etcd-{}", node.name))
        } else {
            node.name.clone()
        };
        let name = names::reserve_unique(&name, &mut taken);
        nodes.push(Member { arbiter: true, name, ..node });
        machines.push(machine);
    }
    super::check_node_count(nodes.len())?;
    nodes
        .iter()
        .zip(&machines)
        .for_each(|(node, own)| report.record_address(&node.name, &own.hosts.join(",")));
    for (index, own) in machines.iter().enumerate().skip(1) {
        if let Some(other) = machines[..index].iter().position(|other| own.is_same(other)) {
            nodes[index].host = nodes[other].machine_name().to_owned();
        } else if index < rows.len() && !own.has_comparable_address(&machines[0]) {
            report.record_assumption(&facts::SERVER_HAS_OWN_HOST, &nodes[index].name);
        } else if index >= rows.len()
            && machines[..rows.len()].iter().any(|server| !own.has_comparable_address(server))
        {
            report.record_assumption(&facts::STORE_ON_SEPARATE_HOSTS, "");
        } else {
            report.record_assumption(&facts::SEPARATE_HOSTS, "");
        }
    }
    Ok(())
}
