//! A button that opens a drop-down menu. The browser closes the menu on Escape or on a click elsewhere.

use crate::platform::dom;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct MenuProps {
    /// The id of the button.
    pub(crate) id: &'static str,
    pub(crate) name: &'static str,
    pub(crate) class: &'static str,
    #[prop_or_default]
    pub(crate) on_open: Callback<()>,
    pub(crate) children: Html,
}

#[component]
pub(crate) fn Menu(props: &MenuProps) -> Html {
    let MenuProps { id, name, class, on_open, children } = props.clone();
    let (button, list, target) = (use_node_ref(), use_node_ref(), format!("{id}-list"));
    let open = {
        let (button, list) = (button.clone(), list.clone());
        move |_| {
            // The style sheet puts the list below or above the button.
            if let Some(area) = button.cast::<Element>().map(|button| button.get_bounding_client_rect()) {
                for (side, at) in
                    [("--right", area.right()), ("--top", area.top()), ("--bottom", area.bottom())]
                {
                    dom::set_css_property(&list, side, &format!("{}px", at as i32));
                }
            }
            on_open.emit(());
        }
    };
    let close = {
        let list = list.clone();
        move |_| _ = list.cast::<HtmlElement>().map(|list| list.hide_popover())
    };
    html! {
        <span class="menu-button">
            <button ref={button} {id} {class} type="button" aria-label={name} popovertarget={target.clone()} onclick={open}><span>{ name }</span></button>
            <div ref={list} id={target} class="menu" popover="auto" role="group" aria-label={name} onclick={close}>{ children }</div>
        </span>
    }
}
