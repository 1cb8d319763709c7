//! An element that is filled to a share.

use crate::platform::dom;
use yew::prelude::*;

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct FilledProps {
    /// From 0 to 1.
    pub(crate) share: f64,
    pub(crate) class: &'static str,
    pub(crate) children: Html,
}

/// An element whose CSS property `--fill` is a share. A strict content security policy forbids `style` attributes.
#[component]
pub(crate) fn Filled(props: &FilledProps) -> Html {
    let node = use_node_ref();
    let filled = node.clone();
    use_effect_with(format!("{:.1}%", props.share * 100.0), move |fill| {
        dom::set_property(&filled, "--fill", fill)
    });
    html! { <span ref={node} class={props.class}>{ props.children.clone() }</span> }
}
