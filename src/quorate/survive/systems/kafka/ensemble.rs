//! Finds the ZooKeeper servers of a Kafka cluster.

use super::facts;
use crate::survive::input::ImportReport;
use crate::survive::input::hosts::{HostKind, host_kind, is_same_host, normalized_host};
use crate::survive::input::source::InputLine;
use crate::survive::systems::kraft::properties::{KafkaProperty, parse_property};
use crate::survive::systems::zookeeper::import as zookeeper;
use std::collections::BTreeSet;

/// Returns the voters' hosts from `zoo.cfg`, or otherwise the hosts in the longest `zookeeper.connect`. An unknown
/// host is an empty string.
pub(super) fn parse_zookeeper_hosts(
    text: &str,
    properties: &[KafkaProperty<'_>],
    report: &mut ImportReport,
) -> Vec<String> {
    let rest: Vec<_> =
        text.lines().map(|line| if may_be_zookeeper_setting(line.trim()) { line } else { "" }).collect();
    let rest = rest.join("\n");
    let voters = if zookeeper::is_config(&rest) { zookeeper::voter_hosts(&rest, report) } else { Vec::new() };
    let settings = properties.iter().filter(|own| own.name == "zookeeper.connect");
    let longest =
        settings.map(|own| (own.line, parse_connect_string(&own.value))).max_by_key(|(_, list)| list.len());
    if let Some((line, listed)) = longest.filter(|(_, list)| !list.is_empty()) {
        if voters.is_empty() {
            report.record_assumption(&facts::ZOOKEEPER_ENSEMBLE, "");
            return listed;
        }
        // The file may belong to another ensemble. Different names prove nothing, because they can be aliases.
        let is_ip = |own: &str| matches!(host_kind(own), HostKind::Ip { .. });
        if listed.iter().all(|a| voters.iter().all(|b| is_ip(a) && is_ip(b) && !is_same_host(a, b))) {
            report.mark_unread_config(line);
        }
    }
    voters.iter().map(|own| normalized_host(own)).collect()
}

/// Whether a line is an assignment, but not one of Kafka's properties.
fn may_be_zookeeper_setting(text: &str) -> bool {
    let is_key = |key: &str| key.trim().chars().all(|c| c.is_ascii_alphanumeric() || c == '.');
    text.split_once('=').is_some_and(|(key, _)| is_key(key))
        && parse_property(InputLine { number: 0, text }).is_none()
}

/// Returns the hosts in a connection string of the form `host:port,host:port/chroot`.
fn parse_connect_string(value: &str) -> Vec<String> {
    let (addresses, mut seen) = (value.split(['/', '#']).next().unwrap_or_default(), BTreeSet::new());
    addresses
        .split(',')
        .map(str::trim)
        .filter(|own| !own.is_empty() && seen.insert(*own))
        .take(super::NODES_MAX)
        .map(normalized_host)
        .collect()
}
