//! The controls of a live run.

use super::perform_on_click;
use crate::canvas::words::{PAUSE, PLAY, SPEED, TRANSPORT};
use crate::controls::Picker;
use crate::host::Host;
use crate::words::START_AGAIN;
use quorate::catalogue::{Entry, PROTOCOLS};
use quorate::model::{Lang, said};
use quorate::scenario::Scenario;
use quorate::session::{Action, Intent, LiveIntent, Session, Speed, StateEditorAction};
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
    host.perform(Intent::Live(LiveIntent::Open(Box::new(Scenario::sandbox(entry)), None)));
    host.show_watch_view();
}

/// Returns whether the session is a sandbox, meaning a live run that the user did not start from within a lesson.
pub(crate) fn is_sandbox_open(session: &Session) -> bool {
    session.is_live() && session.interrupted_lesson().is_none()
}

/// Renders the drop-down lists for the protocol and the cluster size. Returns `None` unless the sandbox is running
/// a protocol from the catalogue.
pub(crate) fn render_cluster_pickers(host: &Host, lang: Lang) -> Option<Html> {
    let (entry, nodes) = host.read(|session| {
        is_sandbox_open(session).then(|| (session.scenario().entry, session.scenario().weights.len()))
    })?;
    let protocol = PROTOCOLS.iter().position(|listed| listed == entry)?;
    let protocols = Vec::from_iter(PROTOCOLS.iter().map(|entry| AttrValue::from(entry.name.get(lang))));
    let least = entry.sandbox.min_nodes.max(2).min(nodes);
    let counts = Vec::from_iter(
        (least..=NODES_MAX.max(nodes)).map(|count| AttrValue::from(said!(lang, "{count} nodes", count))),
    );
    let host = host.clone();
    let perform = Callback::from(move |intent| host.perform(Intent::Live(intent)));
    let on_protocol = perform.reform(|index: usize| LiveIntent::SwitchProtocol(&PROTOCOLS[index]));
    let on_count = perform.reform(move |index: usize| LiveIntent::SetNodeCount(least + index));
    Some(html! {
        <div class="cluster-pickers">
            <Picker label={text!("Sandbox protocol").get(lang)} options={protocols} chosen={protocol} on_pick={on_protocol} />
            <Picker label={text!("Number of nodes").get(lang)} options={counts} chosen={nodes - least} on_pick={on_count} />
        </div>
    })
}

/// Returns the index of the preset closest to the current speed, which the Details view can set to any value.
fn speed_index(session: &Session) -> usize {
    let factor =
        if let Speed::Ratio(ratio) = session.playback().speed { ratio / Speed::LIVE_RATIO } else { 1.0 };
    SPEEDS.windows(2).take_while(|pair| pair[0].0 * pair[1].0 < factor * factor).count()
}

/// Renders **Pause**, **Step**, the speed menu and **Start again**.
pub(crate) fn render_playback_controls(host: &Host, lang: Lang) -> Html {
    let (is_playing, chosen) = host.read(|session| (session.playback().playing, speed_index(session)));
    let on_pick = {
        let host = host.clone();
        move |index: usize| host.dispatch(Action::SetSpeed(Speed::Ratio(Speed::LIVE_RATIO * SPEEDS[index].0)))
    };
    let step = if host.read(Session::is_presented) {
        Intent::Live(LiveIntent::NextStep)
    } else {
        Intent::Act(Action::Step(1))
    };
    let options = Vec::from(SPEEDS.map(|(_, name)| AttrValue::from(name)));
    html! {
        <div class="live-transport" role="group" aria-label={TRANSPORT.get(lang)}>
            <button id="live-toggle" class={classes!("btn", (!is_playing).then_some("primary"))} type="button" onclick={perform_on_click(host, Intent::Act(Action::Toggle))}>
                { if is_playing { PAUSE } else { PLAY }.get(lang) }
            </button>
            <button class="btn" type="button" onclick={perform_on_click(host, step)}>{ text!("Step").get(lang) }</button>
            <Picker label={SPEED.get(lang)} {options} {chosen} {on_pick} />
            // An embed has this button in its own bar.
            if !host.is_embedded() {
                <button class="btn" type="button" onclick={perform_on_click(host, Intent::Live(LiveIntent::StartAgain))}>{ START_AGAIN.get(lang) }</button>
            }
            if !is_playing && can_edit_starting_state(host) {
                <button class="btn" type="button" onclick={perform_on_click(host, Intent::EditStartingState(StateEditorAction::Open))}>{ text!("Set the state").get(lang) }</button>
            }
        </div>
    }
}

/// Returns whether the starting state can be edited. An embed loads that editor only if its scenario has a starting
/// state.
fn can_edit_starting_state(host: &Host) -> bool {
    host.read(|session| {
        is_sandbox_open(session)
            && session.scenario().entry.starting_state_kind.is_some()
            && (!host.is_embedded() || session.opened().has_starting_state())
    })
}
