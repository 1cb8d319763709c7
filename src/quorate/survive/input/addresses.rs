//! The addresses of imported nodes. They are kept outside the cluster, and are accepted in place of names.

use super::ImportReport;
use super::hosts::{is_same_host, normalized_host, strip_scheme_and_credentials};
use crate::survive::model::Cluster;
use std::fmt;
use std::net::Ipv6Addr;

/// One address of a node.
#[derive(Clone, PartialEq)]
pub(in crate::survive) struct NodeAddress {
    pub node: String,
    pub is_arbiter: bool,
    /// The host or site name to use when the user asks about the failure of this node's whole machine.
    pub machine: String,
    /// The host, and the port if it is known.
    pub host_and_port: String,
}

/// Omits the address, because debug output ends up in logs.
impl fmt::Debug for NodeAddress {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Address").field("node", &self.node).finish_non_exhaustive()
    }
}

/// Collects the valid addresses that an importer has reported, in node order.
pub(in crate::survive) fn collect(cluster: &Cluster, report: &ImportReport) -> Vec<NodeAddress> {
    let mut all = Vec::new();
    for node in &cluster.nodes {
        let site = node.site.filter(|_| report.sites_are_machines);
        let machine = site.map_or(node.machine_name(), |site| &cluster.sites[site]);
        let reported = report.addresses.iter().chain(&report.aliases).filter(|(name, _)| *name == node.name);
        // A password may contain commas, so it is removed before a list is split.
        let lists = reported.filter_map(|(_, list)| list.rsplit('@').next()?.split('?').next());
        for text in lists.flat_map(|list| list.split(',')).filter_map(parse_host_and_port) {
            let own = NodeAddress {
                node: node.name.clone(),
                is_arbiter: node.arbiter,
                machine: machine.into(),
                host_and_port: text.into(),
            };
            if !all.contains(&own) {
                all.push(own);
            }
        }
    }
    all
}

/// Returns the addresses that match the user's input. The result is empty if a short host name or a port is ambiguous.
pub(in crate::survive) fn find_matching<'a>(all: &'a [NodeAddress], given: &str) -> Vec<&'a NodeAddress> {
    let mut found: Vec<_> = all.iter().filter(|own| is_same_host(&own.host_and_port, given)).collect();
    let wanted = parse_port(given);
    if wanted.is_some() {
        // The input does not always show the port, but that matters only if the host has several nodes.
        let is_needed =
            found.iter().any(|own| parse_port(&own.host_and_port) == wanted || own.node != found[0].node);
        let known = wanted.filter(|_| is_needed);
        found.retain(|own| parse_port(&own.host_and_port) == known);
    }
    let agree = |a: &NodeAddress, b: &NodeAddress| {
        a.node == b.node || wanted.is_none() && is_same_host(&a.host_and_port, &b.host_and_port)
    };
    if found.iter().all(|a| found.iter().all(|b| agree(a, b))) { found } else { Vec::new() }
}

/// The host and port of an address or URL, if they are well-formed.
pub(in crate::survive) fn parse_host_and_port(address: &str) -> Option<&str> {
    let text = strip_scheme_and_credentials(address.trim()).split(['/', '?']).next()?;
    let name = parse_port(text).and(text.rsplit_once(':')).map_or(text, |(name, _)| name);
    let is_valid = name.trim_matches(['[', ']']).parse::<Ipv6Addr>().is_ok()
        || !name.contains("..") && name.chars().all(|c| c.is_alphanumeric() || "-._".contains(c));
    (is_valid && !normalized_host(text).is_empty()).then_some(text)
}

pub(in crate::survive) fn parse_port(authority: &str) -> Option<u16> {
    authority.rsplit_once(':').filter(|_| authority.parse::<Ipv6Addr>().is_err())?.1.parse().ok()
}
