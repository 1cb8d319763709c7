//! Explains technical terms on hover, focus or tap.

use crate::platform::dom::{self, Listener};
use quorate::model::Lang;
use quorate::view;
use web_sys::{Event, HtmlElement};
use yew::prelude::*;

/// Renders text with a tooltip for each technical term. Custom node names must already have been applied.
pub(crate) fn render_with_tooltips(text: &str, lang: Lang) -> Html {
    let pieces = view::annotate_terms(text, lang).into_iter().map(|(piece, means)| match means {
        Some(means) => html! { <dfn tabindex="0" aria-description={means}>{ piece }</dfn> },
        None => html! { piece },
    });
    html! { <span>{ for pieces }</span> }
}

/// The tooltip that defines a technical term. The page has a single tooltip, which moves to the hovered or focused
/// term.
#[component]
pub(crate) fn TermTooltip() -> Html {
    let note = use_node_ref();
    {
        let note = note.clone();
        use_effect_with((), move |()| {
            let listen = |name| {
                let note = note.clone();
                dom::document().map(|document| {
                    Listener::new(&document, name, move |event| update_tooltip(&note, &event))
                })
            };
            // A tap counts as hovering. Any key except Tab closes the tooltip.
            let listeners = ["pointerover", "focusin", "keydown"].map(listen);
            move || drop(listeners)
        });
    }
    html! { <p ref={note} class="meaning" popover="manual" aria-hidden="true"></p> }
}

fn update_tooltip(tooltip: &NodeRef, event: &Event) {
    let Some(shown) = tooltip.cast::<HtmlElement>() else { return };
    let Some(term) = dom::closest_to_target(event, "dfn").filter(|_| event.type_() != "keydown") else {
        let _ = shown.hide_popover();
        return;
    };
    shown.set_text_content(term.get_attribute("aria-description").as_deref());
    let _ = shown.show_popover();
    let (at, size) = (term.get_bounding_client_rect(), shown.get_bounding_client_rect());
    let wide = dom::window().and_then(|window| window.inner_width().ok()?.as_f64()).unwrap_or_default();
    let left = (at.left() + (at.width() - size.width()) / 2.0).min(wide - size.width() - 8.0).max(8.0);
    // Place the tooltip above the line, so that a finger does not cover it.
    let above = at.top() - size.height() - 6.0;
    let top = if above < 4.0 { at.bottom() + 6.0 } else { above };
    dom::set_css_property(tooltip, "left", &format!("{left:.0}px"));
    dom::set_css_property(tooltip, "top", &format!("{top:.0}px"));
}
