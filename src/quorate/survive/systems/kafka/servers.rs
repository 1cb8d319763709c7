//! Determines the machines and racks of the brokers and controllers.
//!
//! Node IDs are unique across both roles, so a controller with a broker's ID runs in that broker's process.

use super::facts;
use crate::survive::input::hosts::{self, HostKind, host_kind};
use crate::survive::input::source::non_blank_lines;
use crate::survive::input::{ImportReport, names};
use crate::survive::model::{Cluster, Member, SITES_MAX, System};
use crate::survive::systems::kraft::import::{PUBLIC_ID_MAX, Voter};
use crate::survive::systems::kraft::properties::KafkaProperty;
use std::collections::BTreeSet;

/// A Kafka process, as far as the input describes it.
#[derive(Default)]
pub(super) struct KafkaProcess {
    pub id: Option<u64>,
    pub is_controller: bool,
    pub is_down: bool,
    /// The process's addresses, with or without ports.
    hosts: Vec<String>,
    rack: Option<String>,
}

impl KafkaProcess {
    /// Returns whether two processes run on the same machine. Only a process's first address identifies it, because
    /// other listeners may be behind a shared load balancer.
    fn shares_machine(&self, other: &Self) -> bool {
        let is_on = |a: &Self, b: &Self| {
            a.hosts.first().is_some_and(|first| b.hosts.iter().any(|host| hosts::is_same_host(host, first)))
        };
        self.id.is_some() && self.id == other.id || is_on(self, other) || is_on(other, self)
    }
}

/// Returns a listener's address, or `None` if it does not identify a machine, such as a loopback address.
fn listener_address(listener: &str) -> Option<String> {
    let address = listener.trim().rsplit("://").next()?;
    (!hosts::normalized_host(address).is_empty() && host_kind(address) != HostKind::Local)
        .then(|| address.into())
}

/// Reads each `server.properties`. In concatenated files, a repeated property starts the next file.
pub(super) fn parse_server_properties(
    properties: &[KafkaProperty<'_>],
    report: &ImportReport,
) -> Vec<KafkaProcess> {
    let (mut all, mut own, mut seen, mut file) = (Vec::new(), KafkaProcess::default(), BTreeSet::new(), 0);
    for KafkaProperty { line, name, value } in properties {
        if file != report.file_index(*line) || seen.contains(name) {
            all.push(std::mem::take(&mut own));
            (seen, file) = (BTreeSet::new(), report.file_index(*line));
        }
        match name.as_str() {
            "node.id" | "broker.id" => own.id = value.parse().ok().or(own.id),
            "process.roles" => own.is_controller = value.contains("controller"),
            "listeners" | "advertised.listeners" => {
                own.hosts.extend(value.split(',').filter_map(listener_address))
            }
            "broker.rack" => own.rack = Some(value.clone()).filter(|rack| !rack.is_empty()),
            _ => continue,
        }
        seen.insert(name.clone());
    }
    all.push(own);
    all
}

/// Reads the lines such as `host:9092 (id: 1 rack: a) -> (` that `kafka-broker-api-versions` prints.
pub(super) fn parse_registered_brokers(text: &str, report: &mut ImportReport) -> Vec<KafkaProcess> {
    let mut all = Vec::new();
    for line in non_blank_lines(text) {
        if let [address, "(id:", id, "rack:", rack, ..] = line.text.split_whitespace().collect::<Vec<_>>()[..]
        {
            let rack = Some(rack.trim_end_matches(')').to_owned()).filter(|rack| rack != "null");
            all.push(KafkaProcess {
                id: id.parse().ok(),
                is_controller: false,
                is_down: ["isFenced: true", "-> ERROR"].iter().any(|sign| line.text.contains(sign)),
                hosts: listener_address(address).into_iter().collect(),
                rack,
            });
            report.mark_handled(line);
        } else if is_api_version_line(line.text) {
            report.mark_handled(line);
        }
    }
    all
}

/// Whether a line gives the versions of an API, as in `Fetch(1): 4 to 17` or `UNKNOWN(68): 0`.
fn is_api_version_line(text: &str) -> bool {
    let api = text.split_once("):").and_then(|(api, _)| api.split_once('('));
    api.is_some_and(|(name, key)| name.chars().all(char::is_alphanumeric) && key.parse::<u16>().is_ok())
}

/// Builds a cluster of the brokers, in the given order, followed by the controllers or the ZooKeeper servers.
pub(super) fn build_cluster(
    brokers: &[u64],
    voters: &[Voter],
    ensemble: &[String],
    known: &[KafkaProcess],
    report: &mut ImportReport,
) -> Cluster {
    let ids: Vec<u64> = brokers.iter().copied().chain(voters.iter().map(|(id, _)| *id)).collect();
    let are_small = ids.iter().all(|id| *id <= PUBLIC_ID_MAX);
    let kafka = ids.iter().copied().enumerate().map(|(index, id)| {
        let sources = || known.iter().filter(|own| own.id == Some(id));
        let listed = voters.iter().filter(|(own, host)| *own == id && !host.is_empty());
        // The port belongs to the controller, even if the same process is a broker too.
        let spelling = if index < brokers.len() { hosts::normalized_host } else { str::to_ascii_lowercase };
        let listed = listed.map(|(_, address)| spelling(address));
        let server = KafkaProcess {
            id: Some(id),
            is_controller: index >= brokers.len(),
            is_down: false,
            hosts: listed.chain(sources().flat_map(|own| own.hosts.clone())).collect(),
            rack: sources().find_map(|own| own.rack.clone()),
        };
        let (role, position) =
            if server.is_controller { ("controller", index - brokers.len()) } else { ("broker", index) };
        let name = format!("{role}-{}", if are_small { id } else { position as u64 + 1 });
        (name, server)
    });
    let zookeeper = ensemble.iter().zip(1..).map(|(host, number)| {
        let hosts = Vec::from_iter((!host.is_empty()).then(|| host.clone()));
        (
            format!("zookeeper-{number}"),
            KafkaProcess { is_controller: true, hosts, ..KafkaProcess::default() },
        )
    });
    let (numbered, servers): (Vec<_>, Vec<_>) = kafka.chain(zookeeper).unzip();
    let mut cluster = Cluster::new(System::Kafka, build_members(&numbered, &servers, known, report));
    // A name and an IP address may refer to the same machine.
    let all_have =
        |wanted: &HostKind| servers.iter().all(|own| own.hosts.iter().any(|host| host_kind(host) == *wanted));
    let are_known =
        [HostKind::Name, HostKind::Ip { is_v4: true }, HostKind::Ip { is_v4: false }].iter().any(all_have);
    let has_no_quorum = servers.len() == brokers.len();
    let has_separate = (brokers.len()..servers.len()).any(|node| !cluster.is_colocated_arbiter(node));
    let has_racks = assign_racks(&mut cluster, &servers);
    let lacks_address = servers[..brokers.len()].iter().any(|own| own.hosts.is_empty());
    for (fact, applies) in [
        (&facts::DEDICATED_CONTROLLERS, has_no_quorum),
        (&facts::CONTROLLER_HOSTS, has_separate && !are_known),
        (&facts::BROKER_HOSTS, brokers.len() > 1 && lacks_address),
        (&facts::RACKS_IGNORED, !has_racks && known.iter().any(|own| own.rack.is_some())),
    ] {
        if applies {
            report.record_assumption(fact, "");
        }
    }
    cluster
}

/// Creates a cluster member for each server. Kafka's tools refer to servers by ID, so the numbered names are used
/// unless one of them is another node's host name.
fn build_members(
    numbered: &[String],
    servers: &[KafkaProcess],
    known: &[KafkaProcess],
    report: &mut ImportReport,
) -> Vec<Member> {
    let neighbour =
        |index: usize| servers[..index].iter().position(|own| own.shares_machine(&servers[index]));
    let host = |index: usize| {
        servers[index].hosts.first().filter(|_| neighbour(index).is_none()).map_or("", String::as_str)
    };
    let is_misleading = numbered.iter().enumerate().any(|(index, name)| {
        let mut all = servers.iter().chain(known).flat_map(|own| &own.hosts);
        all.any(|own| hosts::is_same_host(own, name)) && !hosts::is_same_host(host(index), name)
    });
    let with_preferred_name = |index| Member::new(if is_misleading { host(index) } else { &numbered[index] });
    let mut nodes: Vec<_> = (0..servers.len()).map(with_preferred_name).collect();
    names::assign(&mut nodes, |index| report.placeholder_name(&numbered[index]));
    for (index, server) in servers.iter().enumerate() {
        nodes[index].arbiter = server.is_controller;
        nodes[index].host =
            neighbour(index).map(|node| nodes[node].machine_name().into()).unwrap_or_default();
        report.record_address(&nodes[index].name, &server.hosts.join(","));
    }
    nodes
}

/// Turns racks into sites if every broker has one. Returns whether it did.
fn assign_racks(cluster: &mut Cluster, servers: &[KafkaProcess]) -> bool {
    let racks: BTreeSet<String> = servers.iter().filter_map(|own| own.rack.clone()).collect();
    if racks.len() > SITES_MAX || servers.iter().any(|own| !own.is_controller && own.rack.is_none()) {
        return false;
    }
    let mut taken = cluster.nodes.iter().map(|node| node.name.clone()).collect();
    for (site, rack) in racks.iter().enumerate() {
        let name = names::redact_name(rack).or_else(|| Some(format!("rack-{}", rack.parse::<u8>().ok()?)));
        cluster.sites.push(names::reserve_unique(name.as_deref().unwrap_or("rack"), &mut taken));
        for node in (0..servers.len()).filter(|node| servers[*node].rack.as_ref() == Some(rack)) {
            cluster.move_machine(node, Some(site));
        }
    }
    true
}
