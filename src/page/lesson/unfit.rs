//! Lists the parts of a lesson that an edit has made invalid. Only the author removes them.

use crate::controls::icons::{Icon, icon};
use crate::host::PanelProps;
use crate::words::lesson as texts;
use quorate::model::Lang;
use quorate::scenario::UnfitPart;
use quorate::session::TextEdit;
use yew::prelude::*;

/// Renders each part with a button that removes it. `on_change` receives the remaining parts.
pub(super) fn render_unfit_parts(
    parts: &[UnfitPart],
    on_change: &Callback<Vec<UnfitPart>>,
    lang: Lang,
) -> Html {
    let lines = parts.iter().enumerate().map(|(index, part)| {
        let rest = [&parts[..index], &parts[index + 1..]].concat();
        let name = texts::UNFIT_REMOVE.get(lang);
        html! {
            <li class="check claim bad">
                { icon(Icon::Cross) }
                <code>{ part.to_string() }</code>
                <button class="btn icon-only" type="button" aria-label={name} title={name} onclick={on_change.reform(move |_| rest.clone())}>{ icon(Icon::Trash) }</button>
            </li>
        }
    });
    html! { <ul class="checks unfit">{ for lines }</ul> }
}

/// Renders the unfit parts that do not belong to a story step.
pub(super) fn render_unfit_section(PanelProps { host, lang, .. }: &PanelProps, parts: &[UnfitPart]) -> Html {
    let on_change = host.callback(|host, parts| host.perform(TextEdit::Unfit(parts)));
    html! {
        <section class="part" aria-label={texts::UNFIT.get(*lang)}>
            <h2>{ texts::UNFIT.get(*lang) }</h2>
            <p class="hint">{ texts::UNFIT_HELP.get(*lang) }</p>
            { render_unfit_parts(parts, &on_change, *lang) }
        </section>
    }
}
