//! A modal dialog. The browser makes the page behind it inert, closes it on Escape or *Back*, and returns the focus.

use crate::controls::icons::{Icon, icon};
use crate::platform::dom::{self, Listener};
use crate::words;
use quorate::model::Lang;
use std::cell::Cell;
use std::rc::Rc;
use web_sys::HtmlDialogElement;
use yew::prelude::*;

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct DialogProps {
    pub(crate) title: AttrValue,
    pub(crate) lang: Lang,
    pub(crate) on_close: Callback<()>,
    pub(crate) children: Html,
    #[prop_or_default]
    pub(crate) wide: bool,
}

/// A dialog that is open as long as it is rendered.
#[component]
pub(crate) fn Dialog(props: &DialogProps) -> Html {
    let node = use_node_ref();
    use_effect_with((), {
        let (node, on_close) = (node.clone(), props.on_close.clone());
        move |()| {
            let shut = node.cast().map(|dialog| open_modal(dialog, on_close));
            || shut.into_iter().for_each(|shut| shut())
        }
    });
    let (label, close) = (words::CLOSE.get(props.lang), props.on_close.reform(|_: MouseEvent| ()));
    html! {
        <dialog ref={node} class={classes!("dialog", props.wide.then_some("wide"))} aria-label={&props.title}>
            <div class="dialog-box">
                <div class="dialog-head">
                    <h2>{ &props.title }</h2>
                    <button class="btn icon-only" type="button" aria-label={label} title={label} onclick={close}>{ icon(Icon::Close) }</button>
                </div>
                <div class="dialog-body">{ props.children.clone() }</div>
            </div>
        </dialog>
    }
}

/// Opens a dialog, and returns the function that closes it.
fn open_modal(dialog: HtmlDialogElement, on_close: Callback<()>) -> impl FnOnce() {
    let backdrop = Some(dialog.clone().into());
    let closing = |event| {
        let (on_close, itself) = (on_close.clone(), backdrop.clone());
        // Check the target, because the `cancel` event of a dismissed file chooser also bubbles up to the dialog.
        Listener::new(&dialog, event, move |event| {
            if event.target() == itself {
                // Leave the closing to the next render, which may be deferred. If the browser closed the dialog
                // first, reopening it before that render would have no effect.
                event.prevent_default();
                on_close.emit(());
            }
        })
    };
    // The content is in an inner box, so an event that targets the dialog itself is on the backdrop. Dragging a
    // text selection out of the box also ends with a click on the backdrop, so the press must start there too.
    let is_pressed = Rc::new(Cell::new(false));
    let was_pressed = Rc::clone(&is_pressed);
    let listeners = [
        // Also listen for `cancel`, because `close` fires in a later task, possibly after a key press that reopens
        // the dialog.
        closing("cancel"),
        closing("close"),
        Listener::new(&dialog, "pointerdown", move |event| is_pressed.set(event.target() == backdrop)),
        Listener::new(&dialog, "click", move |_| {
            if was_pressed.take() {
                on_close.emit(());
            }
        }),
    ];
    _ = dialog.show_modal();
    // The `autofocus` attribute would also request focus from the document, and Chromium logs a message when it
    // denies that.
    dom::focus("dialog [data-autofocus]");
    move || {
        drop(listeners);
        dialog.close();
    }
}
