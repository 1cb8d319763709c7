//! An imported cluster, whose nodes can be referred to by name or by address.

use crate::scenario::{InputError, LocalizedText};
use crate::survive::input::addresses::{NodeAddress, find_matching, parse_host_and_port, parse_port};
use crate::survive::input::hosts::{is_same_host, normalized_host};
use crate::survive::model::private::conceal_name;
use crate::survive::model::{Cluster, FailureStep};

/// A cluster that was read from a file.
#[derive(Clone, Debug, PartialEq)]
pub struct ImportedCluster {
    /// The cluster, which has passed [`Cluster::check`].
    pub cluster: Cluster,
    /// Remarks on the input, such as lines that were not used. Assumptions are stored in the cluster.
    pub notes: Vec<LocalizedText>,
    pub(in crate::survive) addresses: Vec<NodeAddress>,
}

impl ImportedCluster {
    /// Returns each address with the site and node names assigned to it, omitting names that are obvious from the
    /// address. A port is only included if it distinguishes nodes.
    #[must_use]
    pub fn names_by_address(&self) -> Vec<(String, Vec<String>)> {
        let first: Vec<_> = self.addresses.chunk_by(|a, b| a.node == b.node).map(|own| &own[0]).collect();
        let mut groups: Vec<(String, Vec<String>)> = Vec::new();
        for own in &first {
            let alike = first.iter().filter(|other| {
                other.is_arbiter == own.is_arbiter && is_same_host(&other.host_and_port, &own.host_and_port)
            });
            let address = if alike.count() > 1 {
                own.host_and_port.clone()
            } else {
                normalized_host(&own.host_and_port)
            };
            let site = self
                .cluster
                .sites
                .contains(&own.machine)
                .then(|| (normalized_host(&own.host_and_port), &own.machine));
            for (address, name) in site.into_iter().chain([(address, &own.node)]) {
                match groups.iter_mut().find(|group| group.0 == address) {
                    // A name such as `sentinel-on-oak` contains its host too.
                    _ if name.split("-on-").any(|part| is_same_host(part, &address)) => {}
                    Some((_, names)) => names.extend((!names.contains(name)).then(|| name.clone())),
                    None => groups.push((address, vec![name.clone()])),
                }
            }
        }
        groups
    }

    /// Like [`Cluster::parse_failure_step`], but also accepts addresses.
    pub(crate) fn parse_failure_step(&self, names: &str, clean: bool) -> Result<FailureStep, InputError> {
        self.cluster
            .parse_failure_step(&self.resolve_addresses(names, |own| &own.machine), clean)
            .map_err(conceal_name)
    }

    /// Like [`Cluster::assign_site`], but also accepts addresses.
    #[cfg(feature = "cli")]
    pub(crate) fn assign_site(&mut self, assignment: &str) -> Result<(), InputError> {
        let (site, names) = assignment.split_at(assignment.find('=').map_or(assignment.len(), |at| at + 1));
        let assignment = [site, &self.resolve_addresses(names, |own| &own.node)].concat();
        self.cluster.assign_site(&assignment).and_then(|()| self.cluster.check()).map_err(conceal_name)
    }

    /// Replaces the addresses in a comma-separated list with names. `name_for_host` chooses the
    /// name for an address without a port.
    fn resolve_addresses(&self, list: &str, name_for_host: fn(&NodeAddress) -> &str) -> String {
        let resolve = |given: &str| {
            let (address, isolation) = given.trim().strip_suffix("..").map_or((given, ""), |own| (own, ".."));
            let address = parse_host_and_port(address)
                .filter(|_| self.cluster.resolve_components(given.trim()).is_err())?;
            let is_whole = parse_port(address).is_none() && isolation.is_empty();
            let name = |own| [if is_whole { name_for_host(own) } else { &own.node }, isolation].concat();
            let mut names: Vec<_> = find_matching(&self.addresses, address).into_iter().map(name).collect();
            names.dedup();
            (!names.is_empty()).then(|| names.join(","))
        };
        list.split(',')
            .map(|given| resolve(given).unwrap_or_else(|| given.into()))
            .collect::<Vec<_>>()
            .join(",")
    }
}
