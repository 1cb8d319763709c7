//! A modal dialog: the page behind it is inert, Escape closes it, and the focus returns to where it was.
//!
//! `showModal()` would do all this, but styles every element of the page again in a single task, when it opens and
//! when it closes. Here the parts of the page become inert one after the other.

use crate::controls::icons::{Icon, icon};
use crate::platform::dom::{self, Listener};
use crate::words;
use quorate::model::Lang;
use wasm_bindgen::JsCast as _;
use web_sys::{FocusOptions, HtmlDialogElement, Window};
use yew::prelude::*;

/// The parts of the page that lie behind a dialog.
const BEHIND: &str = ":is(.page, .page-main) > :not(.page-main, .dialogs)";
/// Time after which a task makes no further panel inert, in ms.
const SETTLE_MS: f64 = 8.0;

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
            let shut = node.cast().zip(dom::window()).map(|(dialog, window)| open(dialog, &window, on_close));
            || shut.into_iter().for_each(|shut| shut())
        }
    });
    // After each rendering, as the page behind may have new parts.
    use_effect(|| dom::after(0, settle));
    let close = {
        let on_close = props.on_close.clone();
        Callback::from(move |_: MouseEvent| on_close.emit(()))
    };
    let label = words::CLOSE.get(props.lang);
    let (class, title) = (classes!("dialog", props.wide.then_some("wide")), &props.title);
    html! {
        <>
            <div class="backdrop" onclick={&close} />
            <dialog ref={node} {class} aria-label={title} aria-modal="true" closedby="closerequest">
                <div class="dialog-box">
                    <div class="dialog-head">
                        <h2>{ title }</h2>
                        <button class="btn icon-only" type="button" aria-label={label} title={label} onclick={close}>{ icon(Icon::Close) }</button>
                    </div>
                    <div class="dialog-body">{ props.children.clone() }</div>
                </div>
            </dialog>
        </>
    }
}

/// Opens a dialog. Returns the function that closes it, and gives the focus back.
fn open(dialog: HtmlDialogElement, window: &Window, on_close: Callback<()>) -> impl FnOnce() + use<> {
    let (opener, closed) = (dom::focused(), on_close.clone());
    let listeners = [
        // The browser closes the dialog on the back button of a phone.
        Listener::new(&dialog, "close", move |_| closed.emit(())),
        Listener::new(window, "keydown", move |event| {
            if event.dyn_ref().is_some_and(is_escape) {
                event.prevent_default();
                on_close.emit(());
            }
        }),
    ];
    dialog.show();
    move || {
        drop(listeners);
        dialog.close();
        if let Some(opener) = opener {
            let options = FocusOptions::new();
            options.set_prevent_scroll(true);
            dom::wake(&opener);
            _ = opener.focus_with_options(&options);
        }
        // By then, another dialog may have taken the place of this one.
        dom::after(0, settle);
    }
}

/// Whether a key is an Escape that neither cancels a composition nor was used by a control.
pub(crate) fn is_escape(event: &KeyboardEvent) -> bool {
    // Safari marks the last key of a composition only by this code.
    let is_composing = event.is_composing() || event.key_code() == 229;
    event.key() == "Escape" && !is_composing && !event.default_prevented()
}

/// Makes the rest of the page inert if a dialog is open, and usable again if none is.
fn settle() {
    let start = dom::now_ms();
    let late = if dom::has_dialog() { format!("{BEHIND}:not([inert])") } else { "[inert]".to_owned() };
    while let Some(part) = dom::find(&format!("{late}:not(.panel, .side)")) {
        _ = part.toggle_attribute("inert");
    }
    // The side panels have most of the elements, so they wait for another task if this one is full.
    while let Some(panel) = dom::find(&late) {
        dom::lay_out();
        if dom::now_ms() - start > SETTLE_MS {
            return dom::after(0, settle);
        }
        _ = panel.toggle_attribute("inert");
        dom::lay_out();
    }
}
