//! An imported cluster, whose nodes can be referred to by name or by address.

use crate::scenario::{Refusal, Words};
use crate::survive::input::addresses::{Address, authority, find, port};
use crate::survive::input::hosts::{host, is_same};
use crate::survive::model::{Cluster, Step};

/// A cluster that was read from a file.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct Imported {
    /// The cluster, which has passed [`Cluster::check`].
    pub cluster: Cluster,
    /// Remarks on the input, such as lines that were not used. Assumptions are stored in the cluster.
    pub notes: Vec<Words>,
    pub(in crate::survive) addresses: Vec<Address>,
}

impl Imported {
    /// Returns each address with the site and node names assigned to it, omitting names that are obvious from the
    /// address. A port is only included if it distinguishes nodes.
    #[doc(hidden)]
    #[must_use]
    pub fn names(&self) -> Vec<(String, Vec<String>)> {
        let first: Vec<_> = self.addresses.chunk_by(|a, b| a.node == b.node).map(|own| &own[0]).collect();
        let mut groups: Vec<(String, Vec<String>)> = Vec::new();
        for own in &first {
            let alike = first
                .iter()
                .filter(|other| other.is_arbiter == own.is_arbiter && is_same(&other.text, &own.text));
            let address = if alike.count() > 1 { own.text.clone() } else { host(&own.text) };
            let site = self.cluster.sites.contains(&own.machine).then(|| (host(&own.text), &own.machine));
            for (address, name) in site.into_iter().chain([(address, &own.node)]) {
                match groups.iter_mut().find(|group| group.0 == address) {
                    // A name such as `sentinel-on-oak` contains its host too.
                    _ if name.split("-on-").any(|part| is_same(part, &address)) => {}
                    Some((_, names)) => names.extend((!names.contains(name)).then(|| name.clone())),
                    None => groups.push((address, vec![name.clone()])),
                }
            }
        }
        groups
    }

    /// Like [`Cluster::step`], but also accepts addresses.
    pub(crate) fn step(&self, names: &str, clean: bool) -> Result<Step, Refusal> {
        self.cluster.step(&self.resolve(names, |own| &own.machine), clean)
    }

    /// Like [`Cluster::assign`], but also accepts addresses.
    #[cfg(feature = "cli")]
    pub(crate) fn assign(&mut self, assignment: &str) -> Result<(), Refusal> {
        let (site, names) = assignment.split_at(assignment.find('=').map_or(assignment.len(), |at| at + 1));
        self.cluster.assign(&[site, &self.resolve(names, |own| &own.node)].concat())
    }

    /// Replaces the addresses in a comma-separated list with names. `name_for_host` chooses the name for an address
    /// without a port.
    fn resolve(&self, list: &str, whole: fn(&Address) -> &str) -> String {
        let resolve = |given: &str| {
            let (address, isolation) = given.trim().strip_suffix("..").map_or((given, ""), |own| (own, ".."));
            let address = authority(address).filter(|_| self.cluster.losses(given.trim()).is_err())?;
            let is_whole = port(address).is_none() && isolation.is_empty();
            let name = |own| [if is_whole { whole(own) } else { &own.node }, isolation].concat();
            let mut names: Vec<_> = find(&self.addresses, address).into_iter().map(name).collect();
            names.dedup();
            (!names.is_empty()).then(|| names.join(","))
        };
        list.split(',')
            .map(|given| resolve(given).unwrap_or_else(|| given.into()))
            .collect::<Vec<_>>()
            .join(",")
    }
}
