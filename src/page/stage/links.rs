//! The links between nodes, drawn below everything else: faint lines, or red ones if they are cut.

use crate::canvas::shapes::elements;
use quorate::draw;
use quorate::model::{NodeId, NodeSet};
use quorate::view::Ring;
use yew::prelude::*;

#[derive(Clone, PartialEq, Properties)]
pub(super) struct LinksProps {
    pub(super) ring: Ring,
    pub(super) cuts: Vec<(NodeId, NodeId, bool)>,
    /// For each node, the nodes to which it has links.
    pub(super) neighbours: Vec<NodeSet>,
}

/// Every link of a small cluster. In a large one, cuts are shown at the nodes.
#[component]
pub(super) fn Links(props: &LinksProps) -> Html {
    let LinksProps { ring, cuts, neighbours } = props;
    html! {
        <svg class="pic-links" viewBox={format!("0 0 {} {}", ring.width, ring.height)} aria-hidden="true">
            { elements(draw::links(ring, cuts, neighbours)) }
        </svg>
    }
}
