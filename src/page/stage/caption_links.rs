//! Links captions to the diagram. Node names, values and epochs have the same colour in both, and hovering over one
//! highlights its counterpart.

use crate::controls::terms::render_with_tooltips;
use crate::platform::dom::{self, Listener};
use quorate::draw::{self, DiagramInput};
use quorate::model::Lang;
use quorate::session::DisplayedRun;
use wasm_bindgen::JsCast as _;
use web_sys::Element;
use yew::prelude::*;

/// Renders a caption whose node names, values and epochs are linked to the run's diagram.
pub(crate) fn render_linked_caption(sentence: &str, lab: &DisplayedRun, lang: Lang) -> Html {
    let sentence = lab.layout().names(lang).apply(sentence);
    let sight = DiagramInput::new(lab.layout(), lab.run(), lab.frame(), lang, (0.0, 0.0));
    let (mut pieces, mut done) = (Vec::new(), 0);
    for tie in draw::find_mentions(&sentence, &sight) {
        pieces.push(render_with_tooltips(&sentence[done..tie.range.start], lang));
        done = tie.range.end;
        let words = render_with_tooltips(&sentence[tie.range], lang);
        pieces
            .push(html! { <span class={format!("tie hue-{}", tie.hue)} data-tie={tie.key}>{ words }</span> });
    }
    html! { <span>{ for pieces }{ render_with_tooltips(&sentence[done..], lang) }</span> }
}

/// Installs a listener that highlights the diagram shapes for a hovered caption word, and the caption words for a
/// hovered shape.
pub(super) fn highlight_on_hover() -> Option<Listener> {
    let document = dom::document()?;
    Some(Listener::new(&document.clone(), "pointerover", move |event| {
        let pointed = dom::closest_to_target(&event, "[data-tie]");
        let keys = pointed.as_ref().and_then(|pointed| pointed.get_attribute("data-tie")).unwrap_or_default();
        let is_word = |element: &Element| element.tag_name() == "SPAN";
        let Ok(all) =
            document.query_selector_all(if pointed.is_some() { "[data-tie]" } else { "[data-lit]" })
        else {
            return;
        };
        for element in (0..all.length()).filter_map(|place| all.item(place)?.dyn_into::<Element>().ok()) {
            let own = element.get_attribute("data-tie").unwrap_or_default();
            let is_lit = pointed.as_ref().is_some_and(|pointed| is_word(pointed) != is_word(&element))
                && own.split(' ').any(|own| !own.is_empty() && keys.split(' ').any(|key| key == own));
            let _ = element.toggle_attribute_with_force("data-lit", is_lit);
        }
    }))
}
