//! An adjacency matrix in which clicking a cell toggles the link between two nodes.

use crate::host::Host;
use crate::words::{self, localize};
use quorate::model::{LINKED_NODES, Lang, NodeId, link_bit};
use yew::prelude::*;

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct LinkMatrixProps {
    pub(crate) host: Host,
    pub(crate) label: AttrValue,
    /// The number of nodes, at most [`LINKED_NODES`].
    pub(crate) nodes: usize,
    pub(crate) links: u128,
    pub(crate) lang: Lang,
    pub(crate) on_draw: Callback<u128>,
}

/// A table with a button for each pair of nodes, pressed if there is a link.
#[component]
pub(crate) fn LinkMatrix(props: &LinkMatrixProps) -> Html {
    let LinkMatrixProps { links, lang, on_draw, .. } = props;
    let nodes = props.nodes.min(LINKED_NODES);
    let cell = |b: usize, a: usize| {
        let bit = link_bit(a, b);
        let on = links & bit != 0;
        let (from, to) = (props.host.node_name(NodeId::at(a)), props.host.node_name(NodeId::at(b)));
        let name = localize(words::LINK_BETWEEN, *lang, &[("a", &from), ("b", &to)]);
        let (on_draw, after) = (on_draw.clone(), links ^ bit);
        html! {
            <td key={a}>
                <button
                    type="button"
                    class="link-place"
                    aria-pressed={on.to_string()}
                    aria-label={name.clone()}
                    title={name}
                    onclick={Callback::from(move |_: MouseEvent| on_draw.emit(after))}
                />
            </td>
        }
    };
    let row = |b: usize| {
        let name = std::iter::once(
            html! { <th key="name" scope="row">{ props.host.node_name(NodeId::at(b)) }</th> },
        );
        html! { <tr key={b}>{ for name.chain((0..b).map(|a| cell(b, a))) }</tr> }
    };
    html! {
        <table class="link-matrix" aria-label={props.label.clone()}>
            <tbody>{ for (1..nodes).map(row) }</tbody>
            <tfoot><tr><td />{ for (0..nodes.saturating_sub(1)).map(|a| html! { <th scope="col">{ props.host.node_name(NodeId::at(a)) }</th> }) }</tr></tfoot>
        </table>
    }
}
