//! An element that is partly filled, like a progress bar.

use crate::platform::dom::use_css_property;
use yew::prelude::*;

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct FillBarProps {
    /// The filled fraction, from 0 to 1.
    pub(crate) share: f64,
    pub(crate) class: &'static str,
    pub(crate) children: Html,
}

/// An element whose `--fill` CSS property is the filled percentage. The property is set through the DOM because a
/// strict content security policy forbids `style` attributes.
#[component]
pub(crate) fn FillBar(props: &FillBarProps) -> Html {
    let node = use_css_property("--fill", format!("{:.1}%", props.share * 100.0));
    html! { <span ref={node} class={props.class}>{ props.children.clone() }</span> }
}
