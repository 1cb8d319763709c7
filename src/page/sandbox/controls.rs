//! The menus of the sandbox, and the playback buttons.

use crate::canvas::words::{PAUSE, PLAY, SPEED, TRANSPORT};
use crate::controls::Picker;
use crate::controls::icons::{Icon, icon};
use crate::host::Host;
use crate::words::{START_AGAIN, UNDO};
use quorate::catalogue::{Entry, PROTOCOLS, Problem};
use quorate::model::{CompactSort as _, Lang, Text, said};
use quorate::scenario::Scenario;
use quorate::session::{Command, History, Lesson, Open, Playback, Sandbox, Session, Speed, StateEdit};
use std::cell::Cell;
use yew::prelude::*;

/// The playback speeds, as multiples of the normal speed, with their labels.
const SPEEDS: [(f64, &str); 6] =
    [(0.25, "¼×"), (0.5, "½×"), (1.0, "1×"), (2.0, "2×"), (4.0, "4×"), (16.0, "16×")];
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

/// Renders the button that plays the protocol's first story, if the sandbox is open. The protocol is assumed to have a
/// story until its scenarios are loaded.
pub(crate) fn render_tour_button(host: &Host, lang: Lang) -> Option<Html> {
    let entry = host.read(|session| is_sandbox_open(session).then(|| session.scenario().entry))?;
    (!entry.is_fully_loaded() || !entry.scenarios.is_empty()).then(|| {
        let host = host.clone();
        let onclick = move |_| {
            host.shared_state::<Tour>().0.set(Some(entry));
            host.perform(Open::IntroStory);
        };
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
    let host = host.clone();
    is_tour.then(|| (said!(lang, "Try it in the sandbox"), Callback::from(move |_| open(&host, entry))))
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
    let host = host.clone();
    let perform = Callback::from(move |command: Sandbox| host.perform(command));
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

/// Returns the index of the preset closest to the current speed, which keys and the Details view can set to other values.
fn speed_index(host: &Host) -> usize {
    let factor = match host
        .read(|session| (session.is_live().then(|| session.normal_live_ratio()), session.playback().speed))
    {
        (None, _) => 1.0 / host.reading_time_factor(),
        (Some(_), Speed::Times(factor)) => factor,
        (Some(normal), speed) => speed.ratio(normal) / normal,
    };
    SPEEDS.windows(2).take_while(|pair| pair[0].0 * pair[1].0 < factor * factor).count()
}

/// Renders **Pause**, **Step**, the speed menu and **Start again**. In a story, a step leads to the next caption, the
/// speed is that of the captions, and starting again keeps the edits.
pub(crate) fn render_playback_controls(host: &Host, lang: Lang) -> Html {
    let (is_playing, is_live, start) =
        host.read(|session| (session.playback().playing, session.is_live(), session.scenario().start));
    let chosen = speed_index(host);
    let on_pick = {
        let host = host.clone();
        move |index: usize| match is_live {
            true => host.perform(Playback::SetSpeed(Speed::Times(SPEEDS[index].0))),
            false => host.set_reading_time_factor(1.0 / SPEEDS[index].0),
        }
    };
    let (step, again): (Command, Command) = match (is_live, host.read(Session::is_presented)) {
        (false, _) => (Playback::Tell(1).into(), Playback::Seek(start).into()),
        (true, true) => (Lesson::NextStep.into(), Sandbox::StartAgain.into()),
        (true, false) => (Playback::Step(1).into(), Sandbox::StartAgain.into()),
    };
    // Nobody reads captions at the highest speed.
    let speeds = &SPEEDS[..SPEEDS.len() - usize::from(!is_live)];
    let options = Vec::from_iter(speeds.iter().map(|(_, name)| AttrValue::from(*name)));
    let can_undo = host.read(|session| session.can_undo_redo().0);
    html! {
        <div class="live-transport" role="group" aria-label={TRANSPORT.get(lang)}>
            <button id="live-toggle" class={classes!("btn", (is_live && !is_playing).then_some("primary"))} type="button" onclick={host.perform_on_click(Playback::Toggle.into())}>
                { if is_playing { PAUSE } else { PLAY }.get(lang) }
            </button>
            <button class="btn" type="button" onclick={host.perform_on_click(step)}>{ text!("Step").get(lang) }</button>
            <Picker label={SPEED.get(lang)} {options} {chosen} {on_pick} />
            // An embed has this button in its own bar.
            if !host.is_embedded() {
                <button class="btn" type="button" onclick={host.perform_on_click(again)}>{ START_AGAIN.get(lang) }</button>
            }
            // A story has this button below its caption.
            if is_live {
                <button class="btn icon-only" type="button" aria-label={UNDO.get(lang)} title={UNDO.get(lang)} aria-disabled={(!can_undo).then_some("true")} onclick={host.perform_on_click(History::Undo.into())}>{ icon(Icon::Undo) }</button>
            }
            // An embed has no Tools menu. It loads the editor only if its scenario has a starting state.
            if host.is_embedded() && is_live && host.read(|session| session.opened().has_starting_state() && session.scenario().entry.starting_state_kind.is_some()) { { render_state_button(host, lang) } }
        </div>
    }
}
