//! The nodes as SVG elements, which can be focused, styled, and read by screen readers.

use crate::canvas::shapes::{element, elements};
use crate::canvas::words;
use quorate::draw;
use quorate::model::{Lang, NodeId};
use quorate::view::{NodeMark, Ring};
use wasm_bindgen::JsCast as _;
use yew::prelude::*;

/// The most nodes that can each be reached with Tab; in larger clusters only one can, and the arrow keys
/// reach the others.
const STOPS_MAX: usize = 12;

/// A click on a node, or the same by keyboard.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) struct Asked {
    pub(super) node: NodeId,
    /// Whether it came from the keyboard; then the list of actions gets the focus.
    pub(super) by_key: bool,
}

#[derive(Clone, PartialEq, Properties)]
pub(super) struct NodesProps {
    pub(super) ring: Ring,
    pub(super) marks: Vec<NodeMark>,
    pub(super) chosen: Option<NodeId>,
    pub(super) lang: Lang,
    pub(super) ask: Callback<Asked>,
    /// Called with whether the node gets one vote more or one fewer.
    pub(super) weigh: Callback<(NodeId, bool)>,
}

/// All nodes of the ring.
#[component]
pub(super) fn Nodes(props: &NodesProps) -> Html {
    let NodesProps { ring, marks, chosen, lang, ask, weigh } = props;
    let many = marks.len() > STOPS_MAX;
    let stop = chosen.unwrap_or(NodeId(0));
    // In a large cluster most nodes have nothing around them.
    let has_words = |mark: &&NodeMark| !many || mark.role.is_some() || mark.tally.is_some();
    let view_box = format!("0 0 {} {}", ring.width, ring.height);
    html! {
        <svg class="pic-nodes" viewBox={view_box} role="group" aria-label={words::NODES.get(*lang)}>
            <g aria-hidden="true">
                { for marks.iter().filter(has_words).map(|mark| html! { <Words key={mark.id.index()} mark={mark.clone()} lang={*lang} /> }) }
            </g>
            <g>{ for marks.iter().map(|mark| html! {
                <Node
                    key={mark.id.index()}
                    mark={mark.clone()}
                    chosen={*chosen == Some(mark.id)}
                    stop={!many || mark.id == stop}
                    {ask}
                    {weigh}
                />
            }) }</g>
        </svg>
    }
}

#[derive(Clone, PartialEq, Properties)]
struct NodeProps {
    mark: NodeMark,
    chosen: bool,
    stop: bool,
    ask: Callback<Asked>,
    weigh: Callback<(NodeId, bool)>,
}

#[component]
fn Node(props: &NodeProps) -> Html {
    let NodeProps { mark, chosen, stop, ask, weigh } = props;
    let node = mark.id;
    let onkeydown = {
        let (ask, weigh) = (ask.clone(), weigh.clone());
        Callback::from(move |event: KeyboardEvent| {
            match event.key().as_str() {
                "+" | "=" => weigh.emit((node, true)),
                "-" | "_" => weigh.emit((node, false)),
                "Enter" | " " => ask.emit(Asked { node, by_key: true }),
                "ArrowRight" | "ArrowDown" => neighbour(&event, true),
                "ArrowLeft" | "ArrowUp" => neighbour(&event, false),
                _ => return,
            }
            event.prevent_default();
            event.stop_propagation();
        })
    };
    let pick = {
        let ask = ask.clone();
        Callback::from(move |event: MouseEvent| {
            event.prevent_default();
            event.stop_propagation();
            ask.emit(Asked { node, by_key: false });
        })
    };
    let class = classes!(mark.class.clone(), chosen.then_some("chosen"));
    html! {
        <g
            {class}
            role="button"
            data-node={node.to_string()}
            tabindex={if *stop { "0" } else { "-1" }}
            aria-label={mark.name.clone()}
            aria-pressed={chosen.to_string()}
            {onkeydown}
            onclick={pick.clone()}
            oncontextmenu={pick}
        >
            { elements(draw::node(mark)) }
        </g>
    }
}

#[derive(Clone, PartialEq, Properties)]
struct WordsProps {
    mark: NodeMark,
    lang: Lang,
}

/// The labels around a node. They cannot be clicked, and screen readers read the node's name instead.
#[component]
fn Words(props: &WordsProps) -> Html {
    element(draw::around(&props.mark, props.lang))
}

/// Moves the focus to the next or previous node of the ring.
fn neighbour(event: &KeyboardEvent, next: bool) {
    let target = event.target().and_then(|target| target.dyn_into::<web_sys::Element>().ok());
    let Some(here) = target.and_then(|target| target.closest(".node").ok().flatten()) else { return };
    let parent = here.parent_element();
    let there = if next {
        here.next_element_sibling().or_else(|| parent.and_then(|parent| parent.first_element_child()))
    } else {
        here.previous_element_sibling().or_else(|| parent.and_then(|parent| parent.last_element_child()))
    };
    if let Some(there) = there.and_then(|there| there.dyn_into::<web_sys::SvgElement>().ok()) {
        let _ = there.focus();
    }
}
