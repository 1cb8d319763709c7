//! The gallery: selections of scenarios for newcomers first, then all scenarios by protocol. A search covers
//! all of them.

use super::dialog::{Dialog, is_escape};
use crate::controls::book;
use crate::controls::growing::use_growing;
use crate::host::PanelProps;
use crate::platform::sliced::in_slices;
use crate::platform::storage;
use crate::watch::in_a_minute;
use crate::words::{self, say};
use quorate::catalogue::{Entry, PROTOCOLS};
use quorate::model::{Lang, Text};
use quorate::scenario::{Path, Scenario, Words, gallery, read_ahead};
use quorate::session::Action;
use quorate::tell::first_sentence;
use wasm_bindgen::JsCast as _;
use wasm_bindgen_futures::spawn_local;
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

/// The scenarios of the gallery, once they are read. Those that were not read ahead are read in slices.
#[hook]
pub(crate) fn use_gallery() -> Option<&'static [(&'static str, Scenario)]> {
    let is_read = use_state_eq(|| !read_ahead());
    let told = is_read.setter();
    use_effect_with((), |()| {
        spawn_local(async move {
            in_slices(|| (!read_ahead()).then_some(())).await;
            told.set(true);
        });
    });
    is_read.then(gallery)
}

#[component]
pub(crate) fn Gallery(props: &GalleryProps) -> Html {
    let lang = props.panel.lang;
    let (search, known) = (use_state_eq(String::new), use_gallery());
    // Draws one selection per task, then the protocols.
    let there = use_growing(known.map_or(0, |_| Path::ALL.len() + 1), 1);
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
            if is_escape(&event) && !search.is_empty() {
                event.prevent_default();
                search.set(String::new());
            }
        })
    };
    let catalogue = {
        let host = props.panel.host.clone();
        Callback::from(move |_: MouseEvent| host.show_catalogue())
    };
    let all = known.unwrap_or_default().iter().enumerate();
    let found: Vec<usize> =
        all.filter(|(_, (_, scenario))| scenario.is_about(&search)).map(|(place, _)| place).collect();
    let count = match found.len() {
        0 => words::GALLERY_NONE.get(lang).to_owned(),
        n => say(words::GALLERY_FOUND_N, lang, &[("n", &n.to_string())]),
    };
    let shown = if known.is_none() {
        html! { <div key="reading" aria-busy="true" /> }
    } else if search.trim().is_empty() {
        let ways = Path::ALL.into_iter().take(there).map(|path| way(props, path));
        let all = (there > Path::ALL.len()).then(|| protocols(props));
        html! { <div key="paths">{ for ways }{ for all }</div> }
    } else {
        html! {
            <section key="found" class="gallery-group" aria-label={words::GALLERY_FOUND.get(lang)}>
                <p role="status">{ count }</p>
                <Found key={found.len()} props={props.clone()} places={found.clone()} />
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
    html! {
        <section key={name.en} class="gallery-group" aria-label={name.get(lang)}>
            <h3>{ name.get(lang) }</h3>
            <p class="hint">{ text.get(lang) }</p>
            <ul class="gallery-cards">{ for path.scenarios().iter().map(named) }</ul>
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

/// The number of cards that are created per task.
const CARDS: usize = 12;

#[derive(Clone, PartialEq, Properties)]
struct FoundProps {
    props: GalleryProps,
    /// The indices in the gallery.
    places: Vec<usize>,
}

/// The cards that a search has found. With another key they are created anew, a few at a time.
#[component]
fn Found(props: &FoundProps) -> Html {
    let FoundProps { props, places } = props;
    let listed = use_growing(places.len(), CARDS);
    let found = places.iter().take(listed).filter_map(|place| gallery().get(*place));
    let cards =
        found.map(|(_, scenario)| card(props, scenario.title.get(props.panel.lang), scenario, scenario));
    html! { <ul class="gallery-cards">{ for cards }</ul> }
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
                <Thumb scenario={thumb} />
                <span class="gallery-title"><b>{ title.to_owned() }</b><span>{ badge }</span></span>
                <span class="gallery-text">{ line.to_owned() }</span>
                <small>{ name }{ for goals }</small>
            </button>
        </li>
    }
}
