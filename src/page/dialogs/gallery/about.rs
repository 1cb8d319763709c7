//! The card that describes a protocol's purpose, its costs and common misconceptions about it.

use crate::words::{self, compare as texts, localize};
use quorate::catalogue::Entry;
use quorate::model::{Lang, OverlapRequirement, Text};
use yew::prelude::*;

pub(super) fn render_protocol_info(entry: &'static Entry, lang: Lang) -> Html {
    let (spec, about) = (entry.spec, &entry.about);
    let line = |name: Text, value: Html| {
        let wide = name == texts::ABOUT_MISREAD || name == texts::ABOUT_UNPROMISED;
        html! { <div key={name.en} class={classes!(wide.then_some("wide"))}><dt>{ name.get(lang) }</dt><dd>{ value }</dd></div> }
    };
    // A third-party protocol may leave these descriptions empty.
    let optional_line = |name: Text, text: Text| {
        (!text.en.is_empty()).then(|| line(name, html! { words::capitalize(text.get(lang)) }))
    };
    let overlap_item = |rule: &OverlapRequirement| {
        let phase = |place: usize| spec.phases.get(place).map_or("", |phase| phase.name.get(lang));
        let text = if rule.a == rule.b { texts::ABOUT_MEET_ITSELF } else { texts::ABOUT_MEET };
        let values = [("a", phase(rule.a)), ("b", phase(rule.b)), ("why", rule.why.get(lang))];
        html! { <li>{ words::capitalize(&localize(text, lang, &values)) }</li> }
    };
    let phases: Vec<&str> = spec.phases.iter().map(|phase| phase.name.get(lang)).collect();
    let phases = if phases.is_empty() {
        texts::ABOUT_NO_QUORUM.get(lang).to_owned()
    } else {
        phases.join(lang.marks().list)
    };
    let quorums =
        html! { <>{ phases }<ul class="plain-list">{ for spec.must_meet.iter().map(overlap_item) }</ul></> };
    let papers = spec.sources.iter().map(|source| html! { <li>{ source.to_string() }</li> });
    let words = entry.property_specs();
    let unpromised = (!entry.unpromised.is_empty()).then(|| {
        let list = entry.unpromised.iter().map(|one| {
            let known = words.iter().find(|(_, word)| word.id == one.property);
            let name = known.map_or(one.property, |(_, word)| word.name.get(lang));
            html! { <li>{ words::capitalize(name) }{ lang.marks().colon }{ one.why.get(lang) }</li> }
        });
        line(texts::ABOUT_UNPROMISED, html! { <ul class="plain-list">{ for list }</ul> })
    });
    let misread = (!about.misreadings.is_empty()).then(|| {
        let list = about.misreadings.iter().map(|text| html! { <li>{ text.get(lang) }</li> });
        line(texts::ABOUT_MISREAD, html! { <ul class="plain-list misread">{ for list }</ul> })
    });
    html! {
        <section class="card about" aria-label={spec.name.get(lang)}>
            <p>{ spec.summary.get(lang) }</p>
            <dl>
                { for optional_line(texts::ABOUT_PROBLEM, about.problem) }
                { for optional_line(texts::ABOUT_GUARANTEES, about.guarantees) }
                { for optional_line(texts::ABOUT_COST, about.cost) }
                { for optional_line(texts::ABOUT_TOLERATES, about.tolerates) }
                { line(texts::ABOUT_QUORUMS, quorums) }
                if !spec.sources.is_empty() {
                    { line(texts::ABOUT_PAPERS, html! { <ul class="plain-list">{ for papers }</ul> }) }
                }
                { for unpromised }
                { for misread }
            </dl>
        </section>
    }
}
