//! The menus and buttons that open or change a sandbox.

use crate::controls::Picker;
use crate::host::{DialogKind, Host};
use quorate::catalogue::{Entry, PROTOCOLS, Problem};
use quorate::model::{CompactSort as _, Lang, Text, said};
use quorate::scenario::{LEVELS_TOUR_ID, Scenario};
use quorate::session::{Open, Sandbox, Session, StateEdit};
use std::cell::Cell;
use yew::prelude::*;

/// The largest cluster size in the sandbox's menu. The Details view allows more nodes.
const NODES_MAX: usize = 9;

/// Opens a protocol's sandbox. Scripts and recordings have no sandbox, so they fall back to the first protocol in
/// the catalogue.
pub(crate) fn open(host: &Host, entry: &Entry) {
    let entry = PROTOCOLS.iter().find(|listed| *listed == entry).unwrap_or(&PROTOCOLS[0]);
    host.shared_state::<Tour>().0.set(None);
    host.perform(Open::Live(Box::new(Scenario::sandbox(entry)), None));
    host.show_watch_view();
}

/// Returns whether the session is a sandbox, meaning a live run that the user did not start from within a lesson.
pub(crate) fn is_sandbox_open(session: &Session) -> bool {
    session.is_live() && session.interrupted_lesson().is_none()
}

/// Renders the button that plays the protocol's first story, if the sandbox is open. Raft's leads on to the levels. A
/// protocol is assumed to have a story until its scenarios are loaded.
pub(crate) fn render_tour_button(host: &Host, lang: Lang) -> Option<Html> {
    let entry = host.read(|session| is_sandbox_open(session).then(|| session.scenario().entry))?;
    if LEVELS_TOUR_ID.split('/').next() == Some(entry.id) {
        let name = crate::words::LEVELS_PATH.get(lang);
        let onclick = host.show_dialog_on_click(DialogKind::Levels);
        return Some(
            html! { <button class="btn quiet" type="button" aria-label={name} title={name} {onclick}>{ text!("Levels").get(lang) }</button> },
        );
    }
    (!entry.is_fully_loaded() || !entry.scenarios.is_empty()).then(|| {
        let onclick = host.callback(move |host, _| {
            host.shared_state::<Tour>().0.set(Some(entry));
            host.perform(Open::IntroStory);
        });
        html! { <button class="btn quiet" type="button" {onclick}>{ text!("Tour").get(lang) }</button> }
    })
}

/// The protocol whose tour the user has started from its sandbox.
#[derive(Default)]
struct Tour(Cell<Option<&'static Entry>>);

/// Returns the label and the click handler of the button that ends the tour, if the open story is the tour.
pub(crate) fn end_of_tour_action(host: &Host, lang: Lang) -> Option<(String, Callback<MouseEvent>)> {
    let entry = host.shared_state::<Tour>().0.get()?;
    let is_tour =
        host.read(|session| entry.scenarios.first().is_some_and(|(id, _)| *id == session.origin().id));
    is_tour.then(|| (said!(lang, "Try it in the sandbox"), host.callback(move |host, _| open(host, entry))))
}

/// Renders the button that opens the editor of the starting state. Unless the open sandbox has such an editor, the button
/// first opens one that has.
pub(crate) fn render_state_button(host: &Host, lang: Lang) -> Html {
    let host = host.clone();
    let onclick = move |_| {
        let (entry, is_open) = host.read(|session| (session.scenario().entry, is_sandbox_open(session)));
        let fitting = std::iter::once(entry)
            .chain(PROTOCOLS)
            .find(|own| own.is_fully_loaded() && own.starting_state_kind.is_some());
        if let Some(other) = fitting.filter(|own| !is_open || *own != entry) {
            open(&host, other);
            if other != entry {
                host.notify(said!(
                    lang,
                    "{entry} has no state editor, so this is the {other} sandbox.",
                    entry = entry.name,
                    other = other.name
                ));
            }
        }
        host.show_watch_view();
        host.perform(StateEdit::Open);
    };
    html! { <button class="btn" type="button" {onclick}>{ text!("Set the state").get(lang) }</button> }
}

/// Returns the heading under which the menu lists a protocol, and the position of that heading.
fn protocol_group(entry: &Entry) -> (u8, Text) {
    match entry.main_problem {
        _ if entry.guest_path().is_some() => (0, text!("Your protocols")),
        Some(Problem::Log) => (1, text!("Replicated logs")),
        Some(Problem::Value | Problem::Register | Problem::Available) => {
            (2, text!("Single values and registers"))
        }
        Some(Problem::Commit) => (3, text!("Transactions")),
        Some(Problem::Lock) => (4, text!("Locks")),
        Some(Problem::Backup) => (5, text!("A primary and its replicas")),
        Some(Problem::Vote | Problem::Average) | None => (6, text!("Votes and averages")),
    }
}

/// Renders the drop-down lists for the protocol, the cluster size and the regions. Returns `None` unless the sandbox is running
/// a protocol from the catalogue, outside an embed.
pub(crate) fn render_cluster_pickers(host: &Host, lang: Lang) -> Option<Html> {
    let (entry, nodes) = host.read(|session| {
        (is_sandbox_open(session) && !host.is_embedded())
            .then(|| (session.scenario().entry, session.scenario().weights.len()))
    })?;
    let mut listed = Vec::from_iter(PROTOCOLS);
    listed.compact_sort_by_key(|entry| protocol_group(entry).0);
    let protocol = listed.iter().position(|listed| *listed == entry)?;
    let protocols = Vec::from_iter(listed.iter().map(|entry| AttrValue::from(entry.name.get(lang))));
    let groups = Vec::from_iter(listed.iter().map(|entry| protocol_group(entry).1.get(lang)));
    let least = entry.sandbox.min_nodes.max(2).min(nodes);
    let counts = Vec::from_iter(
        (least..=NODES_MAX.max(nodes)).map(|count| AttrValue::from(said!(lang, "{count} nodes", count))),
    );
    // Sites that were set up in the Details view are neither of the two choices.
    let has_regions = host.read(|session| {
        let scenario = session.scenario();
        let has_regions = scenario.regions_lang().is_some();
        (scenario.can_have_regions()
            && (has_regions || scenario.sites.is_empty())
            && !scenario.has_starting_state())
        .then_some(has_regions)
    });
    let places =
        Vec::from([text!("One site"), text!("Three regions")].map(|text| AttrValue::from(text.get(lang))));
    let perform = host.callback(|host, command: Sandbox| host.perform(command));
    let on_protocol = perform.reform(move |index: usize| Sandbox::SwitchProtocol(listed[index]));
    let on_count = perform.reform(move |index: usize| Sandbox::SetNodeCount(least + index));
    Some(html! {
        <div class="cluster-pickers">
            <Picker label={text!("Sandbox protocol").get(lang)} options={protocols} {groups} chosen={protocol} on_pick={on_protocol} />
            <Picker label={text!("Number of nodes").get(lang)} options={counts} chosen={nodes - least} on_pick={on_count} />
            if let Some(has_regions) = has_regions {
                <Picker label={text!("Where the nodes are").get(lang)} options={places} chosen={usize::from(has_regions)} on_pick={perform.reform(|index| Sandbox::SetRegions(index == 1))} />
            }
        </div>
    })
}
