//! What is down and what is cut, and the votes that are left.
//!
//! Votes are summed by site beforehand, so that a case costs as much as it has losses and not as much as the cluster
//! has nodes. A thousand validators have half a million pairs.

use super::{Cluster, Loss, Member, SITES_MAX, Step};

/// The place of the nodes without a site. It is never lost or cut off.
pub(in crate::survive) const NOWHERE: usize = SITES_MAX;
/// The number of places: the sites, and [`NOWHERE`].
pub(in crate::survive) const PLACES: usize = SITES_MAX + 1;

/// A set of places, with a bit for each.
pub(in crate::survive) type Places = u32;

/// The places of a set, in order.
pub(in crate::survive) fn each(mut places: Places) -> impl Iterator<Item = usize> + Clone {
    std::iter::from_fn(move || {
        let place = (places != 0).then(|| places.trailing_zeros() as usize)?;
        places &= places - 1;
        Some(place)
    })
}

/// The places of a set that pass a test.
pub(in crate::survive) fn such(places: Places, test: impl Fn(usize) -> bool) -> Places {
    each(places).filter(|place| test(*place)).fold(0, |all, place| all | 1 << place)
}

impl Member {
    /// Its site, or [`NOWHERE`].
    pub(in crate::survive) fn place(&self) -> usize {
        self.site.unwrap_or(NOWHERE)
    }
}

/// All losses so far.
#[derive(Clone, Default)]
pub(in crate::survive) struct Damage {
    /// The nodes that were lost by name, in order.
    pub nodes: Vec<usize>,
    pub sites: Places,
    /// The nodes that have lost all their links.
    pub isolated: Vec<usize>,
    /// For each place, those that it does not reach.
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

    /// Whether a node at this place has been lost.
    pub fn has(&self, node: usize, place: usize) -> bool {
        self.sites >> place & 1 == 1 || self.nodes.binary_search(&node).is_ok()
    }

    /// The places that a place reaches directly, itself included.
    pub const fn reach(&self, place: usize) -> Places {
        !self.cut[place] & ((1 << PLACES) - 1)
    }

    /// The places that a place reaches directly, or through one of `relays`.
    pub fn reach_through(&self, from: Places, relays: Places) -> Places {
        each(from).fold(from, |reached, place| reached | self.reach(place) & relays)
    }

    /// The part of `live` that is connected to a place, over any number of hops.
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

    /// The connected parts of `live`.
    pub fn components(&self, live: Places) -> impl Iterator<Item = Places> + Clone {
        let mut rest = live;
        std::iter::from_fn(move || {
            let component = self.component(each(rest).next()?, live);
            rest &= !component;
            Some(component)
        })
    }

    /// One of `places` for each different view of the network: those that reach everything see the same.
    pub fn viewpoints(&self, places: Places) -> impl Iterator<Item = usize> + Clone {
        let whole = each(places).find(|place| self.cut[*place] == 0);
        each(places).filter(move |place| self.cut[*place] != 0 || Some(*place) == whole)
    }
}

/// A number for each node, such as its votes.
pub(in crate::survive) struct Weights {
    /// The place and the weight of each node; 0 if it is not running.
    nodes: Vec<(usize, u128)>,
    whole: Left,
    /// The sum over all nodes, started or not.
    pub total: u128,
}

/// The weight that is up at each place.
#[derive(Clone, Copy, Default)]
pub(in crate::survive) struct Left {
    weights: [u128; PLACES],
    /// The places at which any is up.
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

    /// A weight of 1 for the nodes that pass a test.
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

    /// The started nodes that have any weight, the heaviest first.
    pub fn heaviest(&self) -> Vec<usize> {
        let mut nodes: Vec<usize> = (0..self.nodes.len()).filter(|node| self.nodes[*node].1 > 0).collect();
        nodes.sort_by_key(|node| u128::MAX - self.nodes[*node].1);
        nodes
    }

    /// The fewest running nodes without which less than `need` is left.
    pub fn breaking(&self, need: u128) -> Vec<usize> {
        let mut left = self.whole.all();
        let is_needed = |node: &usize| {
            let was_met = left >= need;
            left -= self.of(*node);
            was_met
        };
        self.heaviest().into_iter().take_while(is_needed).collect()
    }

    /// The weight of a node that was started.
    pub fn of(&self, node: usize) -> u128 {
        self.nodes[node].1
    }
}

impl Left {
    /// The weight that is up at these places.
    pub fn sum(&self, places: Places) -> u128 {
        each(places & self.places).map(|place| self.weights[place]).sum()
    }

    /// The weight that is up anywhere.
    pub fn all(&self) -> u128 {
        self.sum(self.places)
    }
}
