//! The gallery: selections of scenarios for newcomers first, then all scenarios by protocol. A search covers
//! all of them.

use crate::controls::{Dialog, book};
use crate::host::{PanelProps, Shown, storage};
use crate::platform::dom;
use crate::script::words::WRITE;
use crate::watch::in_a_minute;
use crate::words::{self, say};
use quorate::catalogue::{Entry, PROTOCOLS};
use quorate::model::{Lang, Text};
use quorate::scenario::{Path, Scenario, Words, gallery};
use quorate::session::Action;
use quorate::tell::first_sentence;
use wasm_bindgen::JsCast as _;
use yew::prelude::*;

mod thumb;

use thumb::Thumb;

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct GalleryProps {
    pub(crate) panel: PanelProps,
    pub(crate) on_close: Callback<()>,
}

/// The name and the description of a selection.
const fn words_of(path: Path) -> (Text, Text) {
    match path {
        Path::Start => (words::PATH_START, words::PATH_START_TEXT),
        Path::Break => (words::PATH_BREAK, words::PATH_BREAK_TEXT),
        Path::Famous => (words::PATH_FAMOUS, words::PATH_FAMOUS_TEXT),
    }
}

#[component]
pub(crate) fn Gallery(props: &GalleryProps) -> Html {
    let lang = props.panel.lang;
    let search = use_state_eq(String::new);
    let oninput = {
        let search = search.setter();
        Callback::from(move |event: InputEvent| {
            let input = event.target().and_then(|target| target.dyn_into::<web_sys::HtmlInputElement>().ok());
            search.set(input.map(|input| input.value()).unwrap_or_default());
        })
    };
    // Escape empties the field before it closes the dialog.
    let onkeydown = {
        let search = search.clone();
        Callback::from(move |event: KeyboardEvent| {
            if event.key() == "Escape" && !event.is_composing() && !search.is_empty() {
                event.prevent_default();
                search.set(String::new());
            }
        })
    };
    let catalogue = props.panel.host.shows(Shown::Catalogue);
    let found: Vec<_> =
        gallery().iter().map(|(_, scenario)| scenario).filter(|it| it.is_about(&search)).collect();
    let count = match found.len() {
        0 => words::GALLERY_NONE.get(lang).to_owned(),
        n => say(words::GALLERY_FOUND_N, lang, &[("n", &n.to_string())]),
    };
    let shown = if search.trim().is_empty() {
        let [first, others @ ..] = Path::ALL.map(|path| way(props, path));
        let course = crate::script::cards(&props.panel.host, &props.on_close, lang);
        html! { <div key="paths">{ first }{ course }{ for others }{ protocols(props) }</div> }
    } else {
        html! {
            <section key="found" class="gallery-group" aria-label={words::GALLERY_FOUND.get(lang)}>
                <p role="status">{ count }</p>
                <ul class="gallery-cards">{ for found.iter().map(|it| card(props, it.title.get(lang), it, it)) }</ul>
            </section>
        }
    };
    html! {
        <Dialog title={words::GALLERY_TITLE.get(lang)} {lang} wide=true on_close={props.on_close.clone()}>
            <div class="gallery-search">
                <input
                    type="search"
                    class="text-field"
                    aria-label={words::GALLERY_SEARCH.get(lang)}
                    placeholder={words::GALLERY_SEARCH.get(lang)}
                    value={(*search).clone()}
                    {oninput}
                    {onkeydown}
                />
                <button class="text-button" type="button" onclick={catalogue}>{ words::compare::CATALOGUE_MATRIX.get(lang) }</button>
                if search.trim().is_empty() {
                    <button class="text-button" type="button" onclick={|_| dom::go_to_heading("course")}>{ WRITE.get(lang) }</button>
                }
                <button class="text-button" type="button" onclick={props.panel.host.shows(Shown::Survive)}>{ words::SURVIVE.get(lang) }</button>
                { book::link("btn", lang) }
            </div>
            { shown }
        </Dialog>
    }
}

fn way(props: &GalleryProps, path: Path) -> Html {
    let lang = props.panel.lang;
    let (name, text) = words_of(path);
    // In the introductions, a card is titled with the name of the protocol.
    let named = |scenario: &&Scenario| {
        let title = in_a_minute(scenario, lang).filter(|_| path == Path::Start);
        card(props, title.as_deref().unwrap_or(scenario.title.get(lang)), scenario, scenario)
    };
    let mut scenarios = path.scenarios();
    if path == Path::Start {
        // Any other story in which the reader has reached goals stays in sight.
        let is_begun = |scenario: &&Scenario| {
            storage::goals_reached(&scenario.id) > 0 && in_a_minute(scenario, lang).is_none()
        };
        scenarios.extend(gallery().iter().map(|(_, scenario)| scenario).filter(is_begun));
    }
    html! {
        <section key={name.en} class="gallery-group" aria-label={name.get(lang)}>
            <h3>{ name.get(lang) }</h3>
            <p class="hint">{ text.get(lang) }</p>
            <ul class="gallery-cards">{ for scenarios.iter().map(named) }</ul>
        </section>
    }
}

/// All protocols. The cards of a protocol are created when it is opened.
fn protocols(props: &GalleryProps) -> Html {
    let lang = props.panel.lang;
    let one = |entry: &'static Entry| html! { <Protocol key={entry.spec.id} props={props.clone()} place={place_of(entry)} /> };
    html! {
        <section class="gallery-group" aria-label={words::PATH_ALL.get(lang)}>
            <h3>{ words::PATH_ALL.get(lang) }</h3>
            { for PROTOCOLS.iter().map(one) }
        </section>
    }
}

fn place_of(entry: &Entry) -> usize {
    PROTOCOLS.iter().position(|known| known == entry).unwrap_or(0)
}

#[derive(Clone, PartialEq, Properties)]
struct ProtocolProps {
    props: GalleryProps,
    /// The index in the catalogue.
    place: usize,
}

#[component]
fn Protocol(props: &ProtocolProps) -> Html {
    let ProtocolProps { props, place } = props;
    let lang = props.panel.lang;
    let open = use_state_eq(|| false);
    let Some(entry) = PROTOCOLS.get(*place) else { return html! { <span /> } };
    let own: Vec<&Scenario> =
        gallery().iter().map(|(_, scenario)| scenario).filter(|scenario| scenario.entry == entry).collect();
    let onclick = {
        let open = open.clone();
        Callback::from(move |_: MouseEvent| open.set(!*open))
    };
    let name = entry.spec.name.get(lang);
    let inside = open.then(|| {
        let plain = Scenario::plain(entry, 5);
        let named = |scenario: Scenario, title: Text, text: Text| Scenario {
            title: Words::new(say(title, lang, &[("protocol", name)]), ""),
            text: Words::new(text.get(lang), ""),
            ..scenario
        };
        let empty = Scenario { clients: Vec::new(), ..plain.clone() };
        let fresh = [
            (named(plain.clone(), words::GALLERY_PLAIN, words::GALLERY_PLAIN_TEXT), plain),
            (named(empty.clone(), words::GALLERY_EMPTY, words::GALLERY_EMPTY_TEXT), empty),
        ];
        let fresh = fresh.iter().map(|(shown, opened)| card(props, shown.title.get(lang), shown, opened));
        html! { <ul class="gallery-cards">{ for own.iter().map(|scenario| card(props, scenario.title.get(lang), scenario, scenario)) }{ for fresh }</ul> }
    });
    html! {
        <div class="gallery-protocol">
            <button class="gallery-fold" type="button" aria-expanded={open.to_string()} {onclick}>
                <b>{ name }</b><span>{ (own.len() + 2).to_string() }</span>
            </button>
            <div>{ for inside }</div>
        </div>
    }
}

/// A card for the scenario `opened`, described by the texts of `shown`.
fn card(props: &GalleryProps, title: &str, shown: &Scenario, opened: &Scenario) -> Html {
    let lang: Lang = props.panel.lang;
    let (host, on_close, opened) = (props.panel.host.clone(), props.on_close.clone(), opened.clone());
    let current = host.read(|session| !opened.id.is_empty() && session.scenario().id == opened.id);
    let name = shown.spec().name.get(lang);
    let thumb = opened.clone();
    let open = Callback::from(move |_: MouseEvent| {
        host.act(Action::Open(Box::new(opened.clone()), None));
        on_close.emit(());
    });
    // The first sentence of a story says what is at stake.
    let line = match shown.story.first() {
        Some(beat) => beat.say.get(lang),
        None => first_sentence(shown.text.get(lang)),
    };
    let (all, reached) = (shown.goals().count(), storage::goals_reached(&shown.id));
    let goals = (reached > 0 && all > 0).then(|| {
        let (n, all) = (reached.min(all).to_string(), all.to_string());
        html! { <b class="goals-reached">{ say(words::GOALS_REACHED, lang, &[("n", &n), ("all", &all)]) }</b> }
    });
    let badge = current.then(|| html! { <span class="pill">{ words::OPEN_NOW.get(lang) }</span> });
    html! {
        <li key={format!("{}{title}", shown.id)}>
            <button type="button" class={classes!("gallery-card", current.then_some("current"))} onclick={open}>
                <Thumb scenario={thumb} {lang} />
                <span class="gallery-title"><b>{ title.to_owned() }</b><span>{ badge }</span></span>
                <span class="gallery-text">{ line.to_owned() }</span>
                <small>{ name }{ for goals }</small>
            </button>
        </li>
    }
}
