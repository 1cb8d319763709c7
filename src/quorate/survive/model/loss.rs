//! The nodes, sites and links that can fail, and the names by which users refer to them.

use super::analysis::ClusterAnalysis;
use super::check::invalid_value_error;
use super::finding::AvailabilityVerdict;
use super::{Cluster, ClusterCapabilities, Member, phrases};
use crate::scenario::{InputError, LocalizedText, words};

/// The accepted separators between the two sites in a link's name. Output uses the first.
const LINK_SEPARATORS: [&str; 3] = ["..", "~", "–"];

/// The maximum number of node names in an error message.
const LISTED_MAX: usize = 12;

/// A part of a cluster that fails.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FailedComponent {
    /// A node, by its index in [`Cluster::nodes`]. Losing a server also loses the other nodes on its [`Member::host`].
    Node(usize),
    /// Every node of a site, by its index in [`Cluster::sites`].
    Site(usize),
    /// The link between two sites, in both directions. Both still reach every other site.
    Link(usize, usize),
    /// All links of a node, which keeps running. This is only modelled for Redis, MySQL, Patroni and Kafka.
    Isolation(usize),
}

impl FailedComponent {
    /// Returns whether only links fail, and no nodes.
    pub(in crate::survive) const fn is_network_failure(self) -> bool {
        matches!(self, Self::Link(..) | Self::Isolation(_))
    }
}

/// A set of failures that happen at the same time.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FailureStep {
    /// The nodes, sites and links that fail.
    pub losses: Vec<FailedComponent>,
    /// Whether the nodes shut down cleanly and announce it, instead of crashing.
    pub clean: bool,
}

impl FailureStep {
    /// Creates a step in which the components fail without warning.
    #[must_use]
    pub const fn lose(losses: Vec<FailedComponent>) -> Self {
        Self { losses, clean: false }
    }

    /// Creates a step in which the nodes shut down cleanly.
    #[must_use]
    pub const fn stop(losses: Vec<FailedComponent>) -> Self {
        Self { losses, clean: true }
    }

    /// Returns whether this step cuts all links of any node.
    pub(in crate::survive) fn isolates_node(&self) -> bool {
        self.losses.iter().any(|loss| matches!(loss, FailedComponent::Isolation(_)))
    }

    /// Creates a step in which these nodes crash.
    pub(in crate::survive) fn crash_nodes(nodes: &[usize]) -> Self {
        Self::lose(nodes.iter().copied().map(FailedComponent::Node).collect())
    }
}

/// A rack of one data centre.
pub(in crate::survive) struct Rack {
    /// The rack's name. It has the form `site/rack` if the name alone would be ambiguous.
    pub name: String,
    pub nodes: Vec<usize>,
}

impl Cluster {
    /// Returns what the cluster can still do after these steps. Each step happens once the cluster has stabilised
    /// after the previous one.
    ///
    /// A cluster that fails [`Cluster::check`] is reported as unavailable.
    #[must_use]
    pub fn after(&self, steps: &[FailureStep]) -> ClusterCapabilities {
        ClusterAnalysis::from_cluster(self)
            .map_or(AvailabilityVerdict::Unavailable.capabilities(self.system), |own| {
                own.assess(steps).outcome
            })
    }

    /// Looks up the node, site or link with this name. A link is written as `east..west` or `east~west`. For Redis,
    /// MySQL, Patroni and Kafka, `db-1..` means all links of a node.
    ///
    /// # Errors
    /// If no node, site or link has this name.
    pub fn loss(&self, name: &str) -> Result<FailedComponent, InputError> {
        let site = |name: &str| self.sites.iter().position(|site| site == name);
        let link = || {
            let mut cuts = LINK_SEPARATORS.iter().flat_map(|between| name.match_indices(between));
            cuts.find_map(|(at, between)| {
                let (a, b) = (site(&name[..at])?, site(&name[at + between.len()..])?);
                (a != b).then_some(FailedComponent::Link(a, b))
            })
        };
        let node = |name: &str| {
            let named = self.index_of(name);
            named
                .filter(|node| !self.is_colocated_arbiter(*node))
                .or_else(|| self.node_for_host(name))
                .or(named)
        };
        let isolated = name
            .strip_suffix(LINK_SEPARATORS[0])
            .filter(|_| self.system.has_external_failover())
            .and_then(node);
        let found = node(name)
            .map(FailedComponent::Node)
            .or_else(|| site(name).map(FailedComponent::Site))
            .or_else(link);
        found.or(isolated.map(FailedComponent::Isolation)).ok_or_else(|| {
            let nodes = self.valid_names_hint(name);
            let expected = match self.sites.as_slice() {
                [site, other, ..] => words!(
                    "a node ({nodes}), or a site or a link such as {site} or {site}..{other}",
                    nodes,
                    site,
                    other
                ),
                [site] => words!("a node ({nodes}) or the site {site}", nodes, site),
                [] => words!("a node ({nodes})", nodes),
            };
            invalid_value_error("lose", name, expected)
        })
    }

    /// Lists the node names for an error about the unknown name `given`. If that looks like an address, it also
    /// explains that addresses must appear in the input.
    pub(in crate::survive) fn valid_names_hint(&self, given: &str) -> LocalizedText {
        let mut names: Vec<&str> =
            self.nodes.iter().take(LISTED_MAX).map(|node| node.name.as_str()).collect();
        names.extend((self.nodes.len() > LISTED_MAX).then_some("…"));
        let names = LocalizedText::each(|lang| names.join(lang.marks().list));
        match given.contains(['.', ':']) && !given.contains(LINK_SEPARATORS[0]) {
            true => words!("{names}; an address must appear in the input", names),
            false => names,
        }
    }

    /// Like [`Cluster::loss`], but also accepts a rack. `rack-1` means that rack in every data centre, and
    /// `east/rack-1` means it in only one.
    pub(in crate::survive) fn resolve_components(
        &self,
        name: &str,
    ) -> Result<Vec<FailedComponent>, InputError> {
        self.loss(name).map(|loss| vec![loss]).or_else(|error| {
            let is_meant = |node: &usize| {
                let node = &self.nodes[*node];
                let rack = name.strip_prefix(self.site_name(node)).and_then(|rest| rest.strip_prefix('/'));
                !node.rack.is_empty() && (node.rack == name || rack == Some(&node.rack))
            };
            let nodes: Vec<FailedComponent> =
                (0..self.nodes.len()).filter(is_meant).map(FailedComponent::Node).collect();
            if nodes.is_empty() { Err(error) } else { Ok(nodes) }
        })
    }

    /// Parses a step from comma-separated names. A single name may itself contain a comma.
    pub(crate) fn parse_failure_step(&self, names: &str, clean: bool) -> Result<FailureStep, InputError> {
        let each = |_| {
            names.split(',').map(|name| self.resolve_components(name.trim())).collect::<Result<Vec<_>, _>>()
        };
        let losses = self.resolve_components(names).map(|losses| vec![losses]).or_else(each)?;
        Ok(FailureStep { losses: losses.concat(), clean })
    }

    /// Returns a component's name in the form that [`Cluster::loss`] accepts.
    pub(in crate::survive) fn name_of(&self, loss: FailedComponent) -> String {
        match loss {
            FailedComponent::Node(node) => self.nodes[node].name.clone(),
            FailedComponent::Site(site) => self.sites[site].clone(),
            FailedComponent::Isolation(node) => format!("{}{}", self.nodes[node].name, LINK_SEPARATORS[0]),
            FailedComponent::Link(a, b) => {
                format!("{}{}{}", self.sites[a], LINK_SEPARATORS[0], self.sites[b])
            }
        }
    }

    /// The racks that have a name.
    pub(in crate::survive) fn racks(&self) -> Vec<Rack> {
        let mut racks: Vec<Rack> = Vec::new();
        for (index, node) in self.nodes.iter().enumerate().filter(|(_, node)| !node.rack.is_empty()) {
            let is_own =
                |rack: &&mut Rack| rack.name == node.rack && self.nodes[rack.nodes[0]].site == node.site;
            match racks.iter_mut().find(is_own) {
                Some(rack) => rack.nodes.push(index),
                None => racks.push(Rack { name: node.rack.clone(), nodes: vec![index] }),
            }
        }
        let names: Vec<String> = racks.iter().map(|rack| rack.name.clone()).collect();
        for rack in &mut racks {
            let is_shared = names.iter().filter(|name| **name == rack.name).count() > 1;
            if is_shared || self.loss(&rack.name).is_ok() {
                rack.name = format!("{}/{}", self.site_name(&self.nodes[rack.nodes[0]]), rack.name);
            }
        }
        racks
    }

    /// Formats the names of these nodes as "a, b and c".
    pub(in crate::survive) fn format_node_list(&self, nodes: &[usize]) -> LocalizedText {
        phrases::join_names(nodes.iter().map(|node| &self.nodes[*node].name))
    }

    /// The name of a node's site; empty if it has none.
    fn site_name(&self, node: &Member) -> &str {
        node.site.and_then(|site| self.sites.get(site)).map_or("", String::as_str)
    }
}
