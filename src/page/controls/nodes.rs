//! Checkboxes for selecting a subset of the nodes.

use crate::host::Host;
use quorate::model::{NodeId, NodeSet};
use yew::prelude::*;

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct NodeCheckboxesProps {
    pub(crate) host: Host,
    pub(crate) label: AttrValue,
    pub(crate) nodes: NodeSet,
    /// The number of nodes in the cluster.
    pub(crate) count: usize,
    pub(crate) on_change: Callback<NodeSet>,
}

/// A checkbox for each node.
#[component]
pub(crate) fn NodeCheckboxes(props: &NodeCheckboxesProps) -> Html {
    let check = |node: NodeId| {
        let (on_change, nodes) = (props.on_change.clone(), props.nodes);
        let on = nodes.contains(node);
        let click = Callback::from(move |_: MouseEvent| {
            let mut nodes = nodes;
            if on {
                nodes.remove(node);
            } else {
                nodes.insert(node);
            }
            on_change.emit(nodes);
        });
        html! { <button key={node.0} type="button" class="node-check" aria-pressed={on.to_string()} onclick={click}>{ props.host.node_name(node) }</button> }
    };
    html! {
        <div class="row wrap" role="group" aria-label={props.label.clone()}>
            <span class="row-label">{ props.label.clone() }</span>
            <span class="node-checks">{ for NodeId::all(props.count).map(check) }</span>
        </div>
    }
}
