//! Nodes that share a machine.
//!
//! Losing a server means losing its machine, with every node on it. An arbiter on a server's machine can also fail alone.

use super::check::{check_name, invalid_value_error};
use super::{Attribute, Cluster, Member};
use crate::scenario::{InputError, words};

impl Member {
    /// Returns the node's `host`, or its own name if it has no host.
    pub(in crate::survive) fn machine_name(&self) -> &str {
        if self.host.is_empty() { &self.name } else { &self.host }
    }
}

impl Cluster {
    /// The nodes on the same machine as this one, including itself.
    pub(in crate::survive) fn colocated_nodes(&self, node: usize) -> Vec<usize> {
        let machine = self.nodes.get(node).map(Member::machine_name);
        (0..self.nodes.len()).filter(|other| Some(self.nodes[*other].machine_name()) == machine).collect()
    }

    /// Whether a node is an arbiter on the machine of a running server.
    pub(in crate::survive) fn is_colocated_arbiter(&self, node: usize) -> bool {
        let is_server = |other: &usize| !self.nodes[*other].arbiter && self.nodes[*other].started;
        self.nodes.get(node).is_some_and(|node| node.arbiter)
            && self.colocated_nodes(node).iter().any(is_server)
    }

    /// The nodes that fail when this node is lost, including itself.
    pub(in crate::survive) fn nodes_failing_with(&self, node: usize) -> Vec<usize> {
        if self.is_colocated_arbiter(node) { vec![node] } else { self.colocated_nodes(node) }
    }

    /// Returns a node whose failure represents the failure of the named machine.
    pub(super) fn node_for_host(&self, name: &str) -> Option<usize> {
        (0..self.nodes.len())
            .find(|node| self.nodes[*node].machine_name() == name && !self.is_colocated_arbiter(*node))
    }

    /// Moves a node to a machine, and to that machine's site. Nodes that name it as their host move with it.
    pub fn set_host(&mut self, node: usize, host: &str) {
        let site = self.nodes.iter().find(|other| other.machine_name() == host).map(|other| other.site);
        let Some(name) = self.nodes.get(node).map(|own| own.name.clone()) else { return };
        for own in
            self.nodes.iter_mut().filter(|own| own.name == name || own.host == name && !host.is_empty())
        {
            (own.host, own.site) = (host.into(), site.unwrap_or(own.site));
        }
    }

    /// Moves a node to a site, together with the other nodes on its machine.
    pub(in crate::survive) fn move_machine(&mut self, node: usize, site: Option<usize>) {
        for other in self.colocated_nodes(node) {
            self.nodes[other].site = site;
        }
    }

    /// Gives each node that has no site the site of its machine.
    pub(super) fn inherit_sites_from_hosts(&mut self) {
        for node in (0..self.nodes.len()).filter(|_| self.system.has(Attribute::Host)) {
            let shared = self.colocated_nodes(node).into_iter().find_map(|other| self.nodes[other].site);
            self.nodes[node].site = self.nodes[node].site.or(shared);
        }
    }

    pub(super) fn check_hosts(&self) -> Result<(), InputError> {
        for (index, node) in self.nodes.iter().enumerate().filter(|(_, node)| !node.host.is_empty()) {
            let path = format!("nodes[{index}].host");
            check_name(&node.host, || path.clone())?;
            // A typo must not create a separate machine, which would improve the result.
            let plain = |name: &str| name.to_lowercase().replace(|c: char| !c.is_alphanumeric(), "");
            let is_node =
                self.nodes.iter().any(|other| other.name == node.host && other.machine_name() == node.host);
            let is_alike = |name: &str| !is_node && plain(name) == plain(&node.host);
            let is_meant = |other: &&Member| {
                other.machine_name() != node.host && (is_alike(&other.name) || is_alike(other.machine_name()))
            };
            let expected = if let Some(other) = self.nodes.iter().find(is_meant) {
                words!(
                    "“{host}” if the node shares a host with {name}",
                    host = other.machine_name(),
                    name = other.name
                )
            } else if self.sites.contains(&node.host) {
                words!("a name that no site has")
            } else if self.colocated_nodes(index).iter().any(|other| self.nodes[*other].site != node.site) {
                words!("a host whose nodes are all at the same site")
            } else {
                continue;
            };
            return Err(invalid_value_error(&path, node.host.as_str(), expected));
        }
        Ok(())
    }
}
