//! The addresses of imported nodes. They are kept outside the cluster, so that no link or saved file contains them.

use super::Report;
use super::hosts::{after_credentials, host, is_same};
use crate::survive::model::Cluster;
use std::fmt;
use std::net::Ipv6Addr;

/// One address of a node.
#[derive(Clone, PartialEq)]
pub(in crate::survive) struct Address {
    pub node: String,
    pub is_arbiter: bool,
    /// The host or site name to use when the user asks about the failure of this node's whole machine.
    pub machine: String,
    /// The host, and the port if it is known.
    pub text: String,
}

/// Omits the address, because debug output ends up in logs.
impl fmt::Debug for Address {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Address").field("node", &self.node).finish_non_exhaustive()
    }
}

/// Collects the valid addresses that an importer has reported, in node order.
pub(in crate::survive) fn collect(cluster: &Cluster, report: &Report) -> Vec<Address> {
    let mut all = Vec::new();
    for node in &cluster.nodes {
        let site = node.site.filter(|_| report.sites_are_machines);
        let machine = site.map_or(node.machine(), |site| &cluster.sites[site]);
        let reported = report.addresses.iter().chain(&report.aliases).filter(|(name, _)| *name == node.name);
        // A password may contain commas, so it is removed before a list is split.
        let lists = reported.filter_map(|(_, list)| list.rsplit('@').next()?.split('?').next());
        for text in lists.flat_map(|list| list.split(',')).filter_map(authority) {
            let own = Address {
                node: node.name.clone(),
                is_arbiter: node.arbiter,
                machine: machine.into(),
                text: text.into(),
            };
            if !all.contains(&own) {
                all.push(own);
            }
        }
    }
    all
}

/// Returns the addresses that match the user's input. The result is empty if a short host name or a port is ambiguous.
pub(in crate::survive) fn find<'a>(all: &'a [Address], given: &str) -> Vec<&'a Address> {
    let mut found: Vec<_> = all.iter().filter(|own| is_same(&own.text, given)).collect();
    let wanted = port(given);
    if wanted.is_some() {
        // The input does not always show the port, but that matters only if the host has several nodes.
        let is_needed = found.iter().any(|own| port(&own.text) == wanted || own.node != found[0].node);
        let known = wanted.filter(|_| is_needed);
        found.retain(|own| port(&own.text) == known);
    }
    let agree = |a: &Address, b: &Address| a.node == b.node || wanted.is_none() && is_same(&a.text, &b.text);
    if found.iter().all(|a| found.iter().all(|b| agree(a, b))) { found } else { Vec::new() }
}

/// The host and port of an address or URL, if they are well-formed.
pub(in crate::survive) fn authority(address: &str) -> Option<&str> {
    let text = after_credentials(address.trim()).split(['/', '?']).next()?;
    let name = port(text).and(text.rsplit_once(':')).map_or(text, |(name, _)| name);
    let is_valid = name.trim_matches(['[', ']']).parse::<Ipv6Addr>().is_ok()
        || !name.contains("..") && name.chars().all(|c| c.is_alphanumeric() || "-._".contains(c));
    (is_valid && !host(text).is_empty()).then_some(text)
}

pub(in crate::survive) fn port(authority: &str) -> Option<u16> {
    authority.rsplit_once(':').filter(|_| authority.parse::<Ipv6Addr>().is_err())?.1.parse().ok()
}
