//! The sites of a scene, and the links between them.

use super::network::{LinkState, PartitionSide, SceneLink};
use super::wording::SceneFormatter;
use crate::model::{NodeSet, Site, SpanRange};
use crate::sim::{Frame, Health};

/// A site and its current status.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct SceneSite {
    pub site: Site,
    /// Whether the site has nodes and all of them are down.
    pub is_down: bool,
}

/// The link between two sites.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct SceneSiteLink {
    pub site_indices: [usize; 2],
    /// The one-way delay.
    pub latency: Option<SpanRange>,
    /// Whether no message gets through, in either direction.
    pub is_cut: bool,
    /// Whether a partition line already separates the two sites.
    pub has_partition_line: bool,
}

pub(super) type SitesAndLinks = (Vec<SceneSite>, Vec<SceneSiteLink>);

/// The maximum number of sites for which all links are drawn. With more sites, only cut links are drawn.
const FULLY_LINKED_SITES_MAX: usize = 5;

/// Returns all sites and the links between non-empty sites. Removes node links from `links` if a cut site link
/// already represents them.
pub(super) fn build_sites(
    words: &SceneFormatter,
    frame: &Frame,
    sides: &[PartitionSide],
    links: &mut Vec<SceneLink>,
) -> SitesAndLinks {
    let topology = &words.run.plan().topology;
    let (mut sites, mut site_links) = (Vec::new(), Vec::new());
    let is_unreachable = |from: NodeSet, to: NodeSet| {
        from.iter().all(|node| to.minus(frame.nodes[node.index()].unreachable).is_empty())
    };
    for (place, site) in topology.sites.iter().enumerate() {
        let is_down = site.nodes.iter().all(|node| frame.nodes[node.index()].health == Health::Crashed);
        sites.push(SceneSite { site: site.clone(), is_down: is_down && !site.nodes.is_empty() });
        for (before, other) in topology.sites[..place].iter().enumerate().filter(|_| !site.nodes.is_empty()) {
            let is_cut = is_unreachable(site.nodes, other.nodes) && is_unreachable(other.nodes, site.nodes);
            let crosses = |link: &SceneLink| {
                let ends = NodeSet::only(link.from).or(NodeSet::only(link.to));
                !ends.and(site.nodes).is_empty() && !ends.and(other.nodes).is_empty()
            };
            links.retain(|link| !(is_cut && link.state == LinkState::Cut && crosses(link)));
            let latency = topology.latency(site, other);
            // Sites with several kinds of nodes need more room, so only draw links that carry information.
            let is_wanted = latency.is_some() || words.layout.groups.len() == 1;
            let has_partition_line = !sides.is_empty()
                && sides.iter().all(|side| {
                    side.nodes.and(site.nodes).is_empty() || side.nodes.and(other.nodes).is_empty()
                });
            if is_cut && !has_partition_line
                || is_wanted && (is_cut || topology.sites.len() <= FULLY_LINKED_SITES_MAX)
            {
                site_links.push(SceneSiteLink {
                    site_indices: [before, place],
                    latency,
                    is_cut,
                    has_partition_line,
                });
            }
        }
    }
    (sites, site_links)
}
