//! The sites of a scene, and the links between them.

use super::network::{Link, LinkState, Side};
use super::wording::Wording;
use crate::model::{NodeSet, Site};
use crate::sim::{Frame, Health};

/// A site and its current status.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Ground {
    pub site: Site,
    /// Whether the site has nodes and all of them are down.
    pub is_down: bool,
}

/// The link between two sites.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Trunk {
    /// The indices of the sites.
    pub ends: [usize; 2],
    /// The formatted latency.
    pub latency: Option<String>,
    /// Whether no message gets through, in either direction.
    pub is_cut: bool,
    /// Whether a partition line already separates the two sites.
    pub is_walled: bool,
}

pub(super) type Sites = (Vec<Ground>, Vec<Trunk>);

/// The maximum number of sites for which all links are drawn. With more sites, only cut links are drawn.
const LINKED_MAX: usize = 5;

/// Returns all sites and the links between non-empty sites. Removes node links from `links` if a cut site link
/// already represents them.
pub(super) fn of(words: &Wording, frame: &Frame, sides: &[Side], links: &mut Vec<Link>) -> Sites {
    let topology = words.run.plan().rule.topology();
    let (mut grounds, mut trunks) = (Vec::new(), Vec::new());
    let is_deaf = |from: NodeSet, to: NodeSet| {
        from.iter().all(|node| to.minus(frame.nodes[node.index()].unreachable).is_empty())
    };
    for (place, site) in topology.sites.iter().enumerate() {
        let is_down = site.nodes.iter().all(|node| frame.nodes[node.index()].health == Health::Crashed);
        grounds.push(Ground { site: site.clone(), is_down: is_down && !site.nodes.is_empty() });
        for (before, other) in topology.sites[..place].iter().enumerate().filter(|_| !site.nodes.is_empty()) {
            let is_cut = is_deaf(site.nodes, other.nodes) && is_deaf(other.nodes, site.nodes);
            let crosses = |link: &Link| {
                let ends = NodeSet::only(link.from).or(NodeSet::only(link.to));
                !ends.and(site.nodes).is_empty() && !ends.and(other.nodes).is_empty()
            };
            links.retain(|link| !(is_cut && link.state == LinkState::Cut && crosses(link)));
            let latency = topology.latency(site, other).map(|range| match range.least == range.most {
                true => format!("{} ms", range.most.as_ms()),
                false => format!("{}–{} ms", range.least.as_ms(), range.most.as_ms()),
            });
            // Sites with several kinds of nodes need more room, so only draw links that carry information.
            let is_wanted = latency.is_some() || words.layout.groups.len() == 1;
            let is_walled = !sides.is_empty()
                && sides.iter().all(|side| {
                    side.nodes.and(site.nodes).is_empty() || side.nodes.and(other.nodes).is_empty()
                });
            if is_cut && !is_walled || is_wanted && (is_cut || topology.sites.len() <= LINKED_MAX) {
                trunks.push(Trunk { ends: [before, place], latency, is_cut, is_walled });
            }
        }
    }
    (grounds, trunks)
}
