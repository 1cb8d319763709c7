//! Nodes that share a machine.
//!
//! Losing a server means losing its machine, with every node on it. An arbiter on a server's machine can also fail alone.

use super::check::{check_name, refusal};
use super::{Attribute, Cluster, Member};
use crate::scenario::{Refusal, words};

impl Member {
    /// Returns the node's `host`, or its own name if it has no host.
    pub(in crate::survive) fn machine(&self) -> &str {
        if self.host.is_empty() { &self.name } else { &self.host }
    }
}

impl Cluster {
    /// The nodes on the same machine as this one, including itself.
    pub(in crate::survive) fn on_machine_of(&self, node: usize) -> Vec<usize> {
        let machine = self.nodes.get(node).map(Member::machine);
        (0..self.nodes.len()).filter(|other| Some(self.nodes[*other].machine()) == machine).collect()
    }

    /// Whether a node is an arbiter on the machine of a running server.
    pub(in crate::survive) fn is_guest(&self, node: usize) -> bool {
        let is_server = |other: &usize| !self.nodes[*other].arbiter && self.nodes[*other].started;
        self.nodes.get(node).is_some_and(|node| node.arbiter)
            && self.on_machine_of(node).iter().any(is_server)
    }

    /// The nodes that fail when this node is lost, including itself.
    pub(in crate::survive) fn lost_with(&self, node: usize) -> Vec<usize> {
        if self.is_guest(node) { vec![node] } else { self.on_machine_of(node) }
    }

    /// Returns a node whose failure represents the failure of the named machine.
    pub(super) fn node_for_host(&self, name: &str) -> Option<usize> {
        (0..self.nodes.len()).find(|node| self.nodes[*node].machine() == name && !self.is_guest(*node))
    }

    /// Moves a node to a machine, and to that machine's site. Nodes that name it as their host move with it.
    #[doc(hidden)]
    pub fn set_host(&mut self, node: usize, host: &str) {
        let site = self.nodes.iter().find(|other| other.machine() == host).map(|other| other.site);
        let Some(name) = self.nodes.get(node).map(|own| own.name.clone()) else { return };
        for own in
            self.nodes.iter_mut().filter(|own| own.name == name || own.host == name && !host.is_empty())
        {
            (own.host, own.site) = (host.into(), site.unwrap_or(own.site));
        }
    }

    /// Moves a node to a site, together with the other nodes on its machine.
    pub(in crate::survive) fn move_machine(&mut self, node: usize, site: Option<usize>) {
        for other in self.on_machine_of(node) {
            self.nodes[other].site = site;
        }
    }

    /// Gives each node that has no site the site of its machine.
    pub(super) fn share_sites(&mut self) {
        for node in (0..self.nodes.len()).filter(|_| self.system.has(Attribute::Host)) {
            let shared = self.on_machine_of(node).into_iter().find_map(|other| self.nodes[other].site);
            self.nodes[node].site = self.nodes[node].site.or(shared);
        }
    }

    pub(super) fn check_hosts(&self) -> Result<(), Refusal> {
        for (index, node) in self.nodes.iter().enumerate().filter(|(_, node)| !node.host.is_empty()) {
            let path = format!("nodes[{index}].host");
            check_name(&node.host, || path.clone())?;
            // A typo must not create a separate machine, which would improve the result.
            let plain = |name: &str| name.to_lowercase().replace(|c: char| !c.is_alphanumeric(), "");
            let is_node =
                self.nodes.iter().any(|other| other.name == node.host && other.machine() == node.host);
            let is_alike = |name: &str| !is_node && plain(name) == plain(&node.host);
            let is_meant = |other: &&Member| {
                other.machine() != node.host && (is_alike(&other.name) || is_alike(other.machine()))
            };
            let expected = if let Some(other) = self.nodes.iter().find(is_meant) {
                words!(
                    "“{host}” if the node shares a host with {name}",
                    host = other.machine(),
                    name = other.name
                )
            } else if self.sites.contains(&node.host) {
                words!("a name that no site has")
            } else if self.on_machine_of(index).iter().any(|other| self.nodes[*other].site != node.site) {
                words!("a host whose nodes are all at the same site")
            } else {
                continue;
            };
            return Err(refusal(&path, node.host.as_str(), expected));
        }
        Ok(())
    }
}
