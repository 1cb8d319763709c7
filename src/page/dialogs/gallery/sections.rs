//! The gallery's sections. Each is headed by a question and lists the protocols that answer it.

use super::about::render_protocol_info;
use super::{open_scenario_on_click, render_card, render_scenario_card};
use crate::controls::edit_state;
use crate::host::PanelDialogProps;
use crate::words::{self, localize};
use quorate::catalogue::{Entry, PROTOCOLS, Problem};
use quorate::model::Text;
use quorate::scenario::{GalleryTour, Scenario, gallery};
use quorate::tell::first_sentence;
use yew::prelude::*;

/// The section headings, in order. The first section is for third-party protocols that do not declare which problem
/// they solve.
const SECTION_HEADINGS: [Text; 8] = [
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
fn section_heading(entry: &Entry) -> Text {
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

pub(super) fn render_section(name: &'static str, inside: Html) -> Html {
    html! { <section key={name} class="gallery-group" aria-label={name}><h3>{ name }</h3>{ inside }</section> }
}

/// Renders the protocol sections, followed by a section of scenarios that demonstrate failures.
pub(super) fn render_protocol_sections(props: &PanelDialogProps) -> Html {
    let lang = props.panel.lang;
    let row = |row: GalleryRow| html! { <ExpandableRow props={props.clone()} {row} /> };
    let of = |heading: Text| {
        let own = PROTOCOLS.iter().filter(|entry| section_heading(entry) == heading);
        let rows: Vec<Html> = own.map(|entry| row(GalleryRow::Protocol(entry))).collect();
        (!rows.is_empty()).then(|| render_section(heading.get(lang), rows.into_iter().collect()))
    };
    let broken = [GalleryTour::Break, GalleryTour::Famous]
        .into_iter()
        .map(|path| row(GalleryRow::ScenarioCollection(path)));
    SECTION_HEADINGS
        .into_iter()
        .filter_map(of)
        .chain([render_section(words::SHELF_BROKEN.get(lang), broken.collect())])
        .collect()
}

#[derive(Clone, Copy, PartialEq)]
enum GalleryRow {
    Protocol(&'static Entry),
    ScenarioCollection(GalleryTour),
}

#[derive(Clone, PartialEq, Properties)]
struct ExpandableRowProps {
    props: PanelDialogProps,
    row: GalleryRow,
}

/// A row in a gallery section. Its cards are rendered only when it is expanded.
#[component]
fn ExpandableRow(ExpandableRowProps { props, row }: &ExpandableRowProps) -> Html {
    let lang = props.panel.lang;
    let is_open = use_state_eq(|| false);
    let (name, line, mut scenarios, entry) = match *row {
        GalleryRow::ScenarioCollection(GalleryTour::Famous) => {
            (words::PATH_FAMOUS, words::PATH_FAMOUS_TEXT, GalleryTour::Famous.scenarios(), None)
        }
        GalleryRow::ScenarioCollection(path) => {
            (words::PATH_BREAK, words::PATH_BREAK_TEXT, path.scenarios(), None)
        }
        GalleryRow::Protocol(entry) => {
            let own =
                gallery().iter().map(|(_, scenario)| scenario).filter(|scenario| scenario.entry == entry);
            (entry.spec.name, entry.spec.summary, own.collect(), Some(entry))
        }
    };
    // Written stories come before the scenarios that are narrated automatically.
    scenarios.sort_by_key(|scenario| scenario.story.is_empty());
    let (name, line) = (name.get(lang), first_sentence(line.get(lang)));
    let inside = is_open.then(|| {
        let own = scenarios.iter().map(|scenario| render_scenario_card(props, scenario));
        let (sandbox, empty) = entry.map(|entry| (super::sandbox::render_card(props, entry), render_empty_cluster_card(props, entry))).unzip();
        html! { <><ul class="gallery-cards">{ for sandbox.into_iter().chain(own).chain(empty) }</ul>{ entry.map(|entry| render_protocol_info(entry, lang)) }</> }
    });
    let first = scenarios.first().filter(|_| entry.is_some()).map(|first| {
        let label = localize(words::GALLERY_PLAY, lang, &[("protocol", name)]);
        html! { <button class="btn" type="button" aria-label={label} onclick={open_scenario_on_click(props, first)}>{ words::WATCH_PLAY.get(lang) }</button> }
    });
    let onclick = edit_state(&is_open, |is_open, _: MouseEvent| *is_open = !*is_open);
    let count = (scenarios.len() + 2 * usize::from(entry.is_some())).to_string();
    html! {
        <div class="gallery-protocol">
            <div class="gallery-row">
                <button class="gallery-fold" type="button" aria-expanded={is_open.to_string()} {onclick}>
                    <b>{ name }</b>{ " " }<span>{ line }</span>{ " " }<small>{ localize(words::GALLERY_COUNT, lang, &[("n", &count)]) }</small>
                </button>
                { first }
            </div>
            <div>{ inside }</div>
        </div>
    }
}

/// Renders the card for a cluster that runs the protocol with no clients or faults.
fn render_empty_cluster_card(props: &PanelDialogProps, entry: &'static Entry) -> Html {
    let (lang, opened) = (props.panel.lang, Scenario { clients: Vec::new(), ..Scenario::plain(entry, 5) });
    let title = localize(words::GALLERY_EMPTY, lang, &[("protocol", entry.spec.name.get(lang))]);
    render_card(props, &title, words::GALLERY_EMPTY_TEXT.get(lang), &opened)
}
