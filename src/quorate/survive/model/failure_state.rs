//! Tracks the failed nodes, sites and links, and the votes that remain.
//!
//! Votes are summed per site in advance, so that evaluating a case takes time proportional to its failures instead
//! of the cluster size. This matters because a thousand validators form half a million pairs.

use super::{Cluster, FailedComponent, FailureStep, Member, SITES_MAX};

/// The index of the pseudo-site for nodes without a site. It never fails and is never cut off.
pub(in crate::survive) const NO_SITE: usize = SITES_MAX;
/// The number of possible site indices, including [`NO_SITE`].
pub(in crate::survive) const SITE_INDEX_COUNT: usize = SITES_MAX + 1;

/// A set of sites, with one bit per site index.
pub(in crate::survive) type SiteMask = u32;

/// Iterates over the site indices in a mask, in ascending order.
pub(in crate::survive) fn iter_sites(mut sites: SiteMask) -> impl Iterator<Item = usize> + Clone {
    std::iter::from_fn(move || {
        let place = (sites != 0).then(|| sites.trailing_zeros() as usize)?;
        sites &= sites - 1;
        Some(place)
    })
}

/// Returns the sites in a mask that satisfy `test`.
pub(in crate::survive) fn filter_sites(sites: SiteMask, test: impl Fn(usize) -> bool) -> SiteMask {
    iter_sites(sites).filter(|place| test(*place)).fold(0, |all, place| all | 1 << place)
}

impl Member {
    /// Returns the node's site index, or [`NO_SITE`].
    pub(in crate::survive) fn site_index(&self) -> usize {
        self.site.unwrap_or(NO_SITE)
    }
}

/// The accumulated effect of a sequence of failure steps.
#[derive(Clone, Default)]
pub(in crate::survive) struct FailureState {
    /// The sorted indices of the nodes that failed individually, as opposed to with their site.
    pub failed_nodes: Vec<usize>,
    pub failed_sites: SiteMask,
    /// The nodes that have lost all their links.
    pub isolated_nodes: Vec<usize>,
    /// For each site, the sites that it cannot reach directly.
    cut_links: [SiteMask; SITE_INDEX_COUNT],
}

impl FailureState {
    pub(crate) fn from_steps(steps: &[FailureStep]) -> Self {
        let mut failures = Self::default();
        steps.iter().for_each(|step| failures.apply_step(step));
        failures
    }

    pub(crate) fn apply_step(&mut self, step: &FailureStep) {
        for loss in &step.losses {
            match *loss {
                FailedComponent::Node(node) => self.failed_nodes.push(node),
                FailedComponent::Isolation(node) => self.isolated_nodes.push(node),
                FailedComponent::Site(site) if site < SITES_MAX => self.failed_sites |= 1 << site,
                FailedComponent::Link(a, b) if a != b && a.max(b) < SITES_MAX => {
                    self.cut_links[a] |= 1 << b;
                    self.cut_links[b] |= 1 << a;
                }
                FailedComponent::Site(_) | FailedComponent::Link(..) => {}
            }
        }
        self.failed_nodes.sort_unstable();
        self.failed_nodes.dedup();
    }

    /// The same link failures, with all nodes running.
    pub(crate) fn links_only(&self) -> Self {
        Self { failed_nodes: Vec::new(), failed_sites: 0, ..self.clone() }
    }

    /// Returns whether the node or its site has failed.
    pub(crate) fn is_failed(&self, node: usize, place: usize) -> bool {
        self.failed_sites >> place & 1 == 1 || self.failed_nodes.binary_search(&node).is_ok()
    }

    /// Returns the sites that the given site reaches directly, including itself.
    pub(crate) const fn directly_reachable(&self, place: usize) -> SiteMask {
        !self.cut_links[place] & ((1 << SITE_INDEX_COUNT) - 1)
    }

    /// Returns `from` together with the sites in `relays` that are directly reachable from it.
    pub(crate) fn expand_one_hop(&self, from: SiteMask, relays: SiteMask) -> SiteMask {
        iter_sites(from).fold(from, |reached, place| reached | self.directly_reachable(place) & relays)
    }

    /// Returns the sites in `live` that are connected to the given site over any number of hops.
    pub(crate) fn connected_component(&self, place: usize, live: SiteMask) -> SiteMask {
        let mut reached = self.directly_reachable(place) & live;
        while reached != live {
            let further = self.expand_one_hop(reached, live);
            if further == reached {
                break;
            }
            reached = further;
        }
        reached
    }

    /// Returns the connected components of `live`.
    pub(crate) fn connected_components(&self, live: SiteMask) -> impl Iterator<Item = SiteMask> + Clone {
        let mut rest = live;
        std::iter::from_fn(move || {
            let component = self.connected_component(iter_sites(rest).next()?, live);
            rest &= !component;
            Some(component)
        })
    }

    /// Returns the given sites, but only one of those that have no cut links, because they all see the same network.
    pub(crate) fn representative_sites(&self, sites: SiteMask) -> impl Iterator<Item = usize> + Clone {
        let whole = iter_sites(sites).find(|place| self.cut_links[*place] == 0);
        iter_sites(sites).filter(move |place| self.cut_links[*place] != 0 || Some(*place) == whole)
    }
}

/// A weight for each node, such as its votes, with precomputed sums per site.
pub(in crate::survive) struct NodeWeights {
    /// The site index and weight of each node. The weight is 0 if the node is not running.
    nodes: Vec<(usize, u128)>,
    before_failures: SurvivingWeight,
    /// The total weight of all nodes, including those that are not running.
    pub total: u128,
}

/// The total weight of the running nodes at each site.
#[derive(Clone, Copy, Default)]
pub(in crate::survive) struct SurvivingWeight {
    weights: [u128; SITE_INDEX_COUNT],
    /// The sites that have any surviving weight.
    pub live_sites: SiteMask,
}

impl NodeWeights {
    pub(crate) fn new(cluster: &Cluster, weight: impl Fn(&Member) -> u128) -> Self {
        let started = |node: &Member| (node.site_index(), if node.started { weight(node) } else { 0 });
        let nodes: Vec<_> = cluster.nodes.iter().map(started).collect();
        let mut before_failures = SurvivingWeight::default();
        for (place, weight) in nodes.iter().filter(|(_, weight)| *weight > 0) {
            before_failures.weights[*place] += weight;
            before_failures.live_sites |= 1 << place;
        }
        Self { nodes, before_failures, total: cluster.nodes.iter().map(&weight).sum() }
    }

    /// Gives weight 1 to the nodes that satisfy `test`, and 0 to the others.
    pub(crate) fn from_predicate(cluster: &Cluster, test: impl Fn(&Member) -> bool) -> Self {
        Self::new(cluster, |node| test(node).into())
    }

    pub(crate) fn surviving(&self, failures: &FailureState) -> SurvivingWeight {
        let mut left = self.before_failures;
        left.live_sites &= !failures.failed_sites;
        for (place, weight) in failures.failed_nodes.iter().filter_map(|node| self.nodes.get(*node)) {
            left.weights[*place] -= weight;
            if left.weights[*place] == 0 {
                left.live_sites &= !(1 << place);
            }
        }
        left
    }

    /// Returns the running nodes with nonzero weight, heaviest first.
    pub(crate) fn heaviest_first(&self) -> Vec<usize> {
        let mut nodes: Vec<usize> = (0..self.nodes.len()).filter(|node| self.nodes[*node].1 > 0).collect();
        nodes.sort_by_key(|node| u128::MAX - self.nodes[*node].1);
        nodes
    }

    /// Returns a smallest set of running nodes whose failure leaves a weight below `need`.
    pub(crate) fn smallest_blocking_set(&self, need: u128) -> Vec<usize> {
        let mut left = self.before_failures.total();
        let is_needed = |node: &usize| {
            let was_met = left >= need;
            left -= self.weight_of(*node);
            was_met
        };
        self.heaviest_first().into_iter().take_while(is_needed).collect()
    }

    /// Returns a node's weight, or 0 if it is not running.
    pub(crate) fn weight_of(&self, node: usize) -> u128 {
        self.nodes[node].1
    }
}

impl SurvivingWeight {
    /// Returns the surviving weight at the given sites.
    pub(crate) fn sum(&self, sites: SiteMask) -> u128 {
        iter_sites(sites & self.live_sites).map(|place| self.weights[place]).sum()
    }

    /// Returns the surviving weight at all sites.
    pub(crate) fn total(&self) -> u128 {
        self.sum(self.live_sites)
    }
}
