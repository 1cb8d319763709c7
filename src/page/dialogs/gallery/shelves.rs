//! The gallery's sections. Each is headed by a question and lists the protocols that answer it.

use super::about::about;
use super::{GalleryProps, card, open};
use crate::words::{self, say};
use quorate::catalogue::{Entry, PROTOCOLS, Problem};
use quorate::model::Text;
use quorate::scenario::{Path, Scenario, Words, gallery};
use quorate::tell::first_sentence;
use yew::prelude::*;

/// The section headings, in order. The first section is for third-party protocols that do not declare which problem
/// they solve.
const QUESTIONS: [Text; 8] = [
    words::SHELF_OWN,
    words::SHELF_LEADER,
    words::SHELF_FAILOVER,
    words::SHELF_LIARS,
    words::SHELF_VALUE,
    words::SHELF_COMMIT,
    words::SHELF_LOCK,
    words::SHELF_OTHERS,
];

/// Returns the heading of a protocol's section, based on the first problem that the protocol solves.
fn question(entry: &Entry) -> Text {
    match entry.about.solves.first() {
        None => words::SHELF_OWN,
        Some(_) if entry.spec.byzantine.is_some() => words::SHELF_LIARS,
        Some(Problem::Log) => words::SHELF_LEADER,
        Some(Problem::Backup) => words::SHELF_FAILOVER,
        Some(Problem::Value | Problem::Register | Problem::Available) => words::SHELF_VALUE,
        Some(Problem::Commit) => words::SHELF_COMMIT,
        Some(Problem::Lock) => words::SHELF_LOCK,
        Some(Problem::Vote | Problem::Average) => words::SHELF_OTHERS,
    }
}

pub(super) fn shelf(name: &'static str, inside: Html) -> Html {
    html! { <section key={name} class="gallery-group" aria-label={name}><h3>{ name }</h3>{ inside }</section> }
}

/// Renders the protocol sections, followed by a section of scenarios that demonstrate failures.
pub(super) fn shelves(props: &GalleryProps) -> Html {
    let lang = props.panel.lang;
    let row = |row: Row| html! { <Fold props={props.clone()} {row} /> };
    let of = |asked: Text| {
        let own = PROTOCOLS.iter().filter(|entry| question(entry) == asked);
        let rows: Vec<Html> = own.map(|entry| row(Row::Protocol(entry))).collect();
        (!rows.is_empty()).then(|| shelf(asked.get(lang), rows.into_iter().collect()))
    };
    let broken = [Path::Break, Path::Famous].into_iter().map(|path| row(Row::Path(path)));
    QUESTIONS
        .into_iter()
        .filter_map(of)
        .chain([shelf(words::SHELF_BROKEN.get(lang), broken.collect())])
        .collect()
}

#[derive(Clone, Copy, PartialEq)]
enum Row {
    Protocol(&'static Entry),
    Path(Path),
}

#[derive(Clone, PartialEq, Properties)]
struct FoldProps {
    props: GalleryProps,
    row: Row,
}

/// A row in a gallery section. Its cards are rendered only when it is expanded.
#[component]
fn Fold(FoldProps { props, row }: &FoldProps) -> Html {
    let lang = props.panel.lang;
    let is_open = use_state_eq(|| false);
    let (name, line, scenarios, entry) = match *row {
        Row::Path(Path::Famous) => {
            (words::PATH_FAMOUS, words::PATH_FAMOUS_TEXT, Path::Famous.scenarios(), None)
        }
        Row::Path(path) => (words::PATH_BREAK, words::PATH_BREAK_TEXT, path.scenarios(), None),
        Row::Protocol(entry) => {
            let own =
                gallery().iter().map(|(_, scenario)| scenario).filter(|scenario| scenario.entry == entry);
            (entry.spec.name, entry.spec.summary, own.collect(), Some(entry))
        }
    };
    let (name, line) = (name.get(lang), first_sentence(line.get(lang)));
    let inside = is_open.then(|| {
        let own = scenarios.iter().map(|scenario| card(props, scenario.title.get(lang), scenario, scenario));
        let (sandbox, empty) = entry.map(|entry| (super::sandbox::card(props, entry), empty(props, entry))).unzip();
        html! { <><ul class="gallery-cards">{ for sandbox.into_iter().chain(own).chain(empty) }</ul>{ entry.map(|entry| about(entry, lang)) }</> }
    });
    let first = scenarios.first().filter(|_| entry.is_some()).map(|first| {
        let label = say(words::GALLERY_PLAY, lang, &[("protocol", name)]);
        html! { <button class="btn" type="button" aria-label={label} onclick={open(props, first)}>{ words::WATCH_PLAY.get(lang) }</button> }
    });
    let onclick = {
        let is_open = is_open.clone();
        move |_| is_open.set(!*is_open)
    };
    let count = (scenarios.len() + 2 * usize::from(entry.is_some())).to_string();
    html! {
        <div class="gallery-protocol">
            <div class="gallery-row">
                <button class="gallery-fold" type="button" aria-expanded={is_open.to_string()} {onclick}>
                    <b>{ name }</b>{ " " }<span>{ line }</span>{ " " }<small>{ say(words::GALLERY_COUNT, lang, &[("n", &count)]) }</small>
                </button>
                { first }
            </div>
            <div>{ inside }</div>
        </div>
    }
}

/// Renders the card for a cluster that runs the protocol with no clients or faults.
fn empty(props: &GalleryProps, entry: &'static Entry) -> Html {
    let (lang, opened) = (props.panel.lang, Scenario { clients: Vec::new(), ..Scenario::plain(entry, 5) });
    let shown = Scenario { text: Words::new(words::GALLERY_EMPTY_TEXT.get(lang), ""), ..opened.clone() };
    card(props, &say(words::GALLERY_EMPTY, lang, &[("protocol", entry.spec.name.get(lang))]), &shown, &opened)
}
