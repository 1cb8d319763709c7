//! Tracks the failed nodes, sites and links, and the votes that remain.
//!
//! Votes are summed per site in advance, so that evaluating a case takes time proportional to its failures instead
//! of the cluster size. This matters because a thousand validators form half a million pairs.

use super::{Cluster, Loss, Member, SITES_MAX, Step};

/// The index of the pseudo-site for nodes without a site. It never fails and is never cut off.
pub(in crate::survive) const NOWHERE: usize = SITES_MAX;
/// The number of possible site indices, including [`NO_SITE`].
pub(in crate::survive) const PLACES: usize = SITES_MAX + 1;

/// A set of sites, with one bit per site index.
pub(in crate::survive) type Places = u32;

/// Iterates over the site indices in a mask, in ascending order.
pub(in crate::survive) fn each(mut places: Places) -> impl Iterator<Item = usize> + Clone {
    std::iter::from_fn(move || {
        let place = (places != 0).then(|| places.trailing_zeros() as usize)?;
        places &= places - 1;
        Some(place)
    })
}

/// Returns the sites in a mask that satisfy `test`.
pub(in crate::survive) fn such(places: Places, test: impl Fn(usize) -> bool) -> Places {
    each(places).filter(|place| test(*place)).fold(0, |all, place| all | 1 << place)
}

impl Member {
    /// Returns the node's site index, or [`NO_SITE`].
    pub(in crate::survive) fn place(&self) -> usize {
        self.site.unwrap_or(NOWHERE)
    }
}

/// The accumulated effect of a sequence of failure steps.
#[derive(Clone, Default)]
pub(in crate::survive) struct Damage {
    /// The sorted indices of the nodes that failed individually, as opposed to with their site.
    pub nodes: Vec<usize>,
    pub sites: Places,
    /// The nodes that have lost all their links.
    pub isolated: Vec<usize>,
    /// For each site, the sites that it cannot reach directly.
    cut: [Places; PLACES],
}

impl Damage {
    pub fn of(steps: &[Step]) -> Self {
        let mut damage = Self::default();
        steps.iter().for_each(|step| damage.take(step));
        damage
    }

    pub fn take(&mut self, step: &Step) {
        for loss in &step.losses {
            match *loss {
                Loss::Node(node) => self.nodes.push(node),
                Loss::Isolation(node) => self.isolated.push(node),
                Loss::Site(site) if site < SITES_MAX => self.sites |= 1 << site,
                Loss::Link(a, b) if a != b && a.max(b) < SITES_MAX => {
                    self.cut[a] |= 1 << b;
                    self.cut[b] |= 1 << a;
                }
                Loss::Site(_) | Loss::Link(..) => {}
            }
        }
        self.nodes.sort_unstable();
        self.nodes.dedup();
    }

    /// The same link failures, with all nodes running.
    pub fn links_only(&self) -> Self {
        Self { nodes: Vec::new(), sites: 0, ..self.clone() }
    }

    /// Returns whether the node or its site has failed.
    pub fn has(&self, node: usize, place: usize) -> bool {
        self.sites >> place & 1 == 1 || self.nodes.binary_search(&node).is_ok()
    }

    /// Returns the sites that the given site reaches directly, including itself.
    pub const fn reach(&self, place: usize) -> Places {
        !self.cut[place] & ((1 << PLACES) - 1)
    }

    /// Returns `from` together with the sites in `relays` that are directly reachable from it.
    pub fn reach_through(&self, from: Places, relays: Places) -> Places {
        each(from).fold(from, |reached, place| reached | self.reach(place) & relays)
    }

    /// Returns the sites in `live` that are connected to the given site over any number of hops.
    pub fn component(&self, place: usize, live: Places) -> Places {
        let mut reached = self.reach(place) & live;
        while reached != live {
            let further = self.reach_through(reached, live);
            if further == reached {
                break;
            }
            reached = further;
        }
        reached
    }

    /// Returns the connected components of `live`.
    pub fn components(&self, live: Places) -> impl Iterator<Item = Places> + Clone {
        let mut rest = live;
        std::iter::from_fn(move || {
            let component = self.component(each(rest).next()?, live);
            rest &= !component;
            Some(component)
        })
    }

    /// Returns the given sites, but only one of those that have no cut links, because they all see the same network.
    pub fn viewpoints(&self, places: Places) -> impl Iterator<Item = usize> + Clone {
        let whole = each(places).find(|place| self.cut[*place] == 0);
        each(places).filter(move |place| self.cut[*place] != 0 || Some(*place) == whole)
    }
}

/// A weight for each node, such as its votes, with precomputed sums per site.
pub(in crate::survive) struct Weights {
    /// The site index and weight of each node. The weight is 0 if the node is not running.
    nodes: Vec<(usize, u128)>,
    whole: Left,
    /// The total weight of all nodes, including those that are not running.
    pub total: u128,
}

/// The total weight of the running nodes at each site.
#[derive(Clone, Copy, Default)]
pub(in crate::survive) struct Left {
    weights: [u128; PLACES],
    /// The sites that have any surviving weight.
    pub places: Places,
}

impl Weights {
    pub fn new(cluster: &Cluster, weight: impl Fn(&Member) -> u128) -> Self {
        let started = |node: &Member| (node.place(), if node.started { weight(node) } else { 0 });
        let nodes: Vec<_> = cluster.nodes.iter().map(started).collect();
        let mut whole = Left::default();
        for (place, weight) in nodes.iter().filter(|(_, weight)| *weight > 0) {
            whole.weights[*place] += weight;
            whole.places |= 1 << place;
        }
        Self { nodes, whole, total: cluster.nodes.iter().map(&weight).sum() }
    }

    /// Gives weight 1 to the nodes that satisfy `test`, and 0 to the others.
    pub fn count(cluster: &Cluster, test: impl Fn(&Member) -> bool) -> Self {
        Self::new(cluster, |node| test(node).into())
    }

    pub fn left(&self, damage: &Damage) -> Left {
        let mut left = self.whole;
        left.places &= !damage.sites;
        for (place, weight) in damage.nodes.iter().filter_map(|node| self.nodes.get(*node)) {
            left.weights[*place] -= weight;
            if left.weights[*place] == 0 {
                left.places &= !(1 << place);
            }
        }
        left
    }

    /// Returns the running nodes with nonzero weight, heaviest first.
    pub fn heaviest(&self) -> Vec<usize> {
        let mut nodes: Vec<usize> = (0..self.nodes.len()).filter(|node| self.nodes[*node].1 > 0).collect();
        nodes.sort_by_key(|node| u128::MAX - self.nodes[*node].1);
        nodes
    }

    /// Returns a smallest set of running nodes whose failure leaves a weight below `need`.
    pub fn breaking(&self, need: u128) -> Vec<usize> {
        let mut left = self.whole.all();
        let is_needed = |node: &usize| {
            let was_met = left >= need;
            left -= self.of(*node);
            was_met
        };
        self.heaviest().into_iter().take_while(is_needed).collect()
    }

    /// Returns a node's weight, or 0 if it is not running.
    pub fn of(&self, node: usize) -> u128 {
        self.nodes[node].1
    }
}

impl Left {
    /// Returns the surviving weight at the given sites.
    pub fn sum(&self, places: Places) -> u128 {
        each(places & self.places).map(|place| self.weights[place]).sum()
    }

    /// Returns the surviving weight at all sites.
    pub fn all(&self) -> u128 {
        self.sum(self.places)
    }
}
