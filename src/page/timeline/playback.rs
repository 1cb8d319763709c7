//! The playback controls: Pause, Step, the speed, Start again and Undo.

use crate::canvas::words::{PAUSE, PLAY, SPEED, TRANSPORT};
use crate::controls::Picker;
use crate::controls::icons::{Icon, icon};
use crate::host::{Host, PanelProps};
use crate::words::{START_AGAIN, UNDO};
use quorate::model::Lang;
use quorate::session::{Command, History, Lesson, Playback, Sandbox, Session, Speed};
use yew::prelude::*;

/// The playback speeds, as multiples of the normal speed, with their labels.
const SPEEDS: [(f64, &str); 6] =
    [(0.25, "¼×"), (0.5, "½×"), (1.0, "1×"), (2.0, "2×"), (4.0, "4×"), (16.0, "16×")];
/// The constant speeds that the Details view adds, as ratios of simulated time to real time.
const RATIOS: [(f64, &str); 5] =
    [(0.001, "1:1000"), (0.01, "1:100"), (0.1, "1:10"), (1.0, "1:1"), (10.0, "10:1")];

/// Returns the index of the preset closest to `value`, which keys can set to any value.
fn nearest(presets: &[(f64, &str)], value: f64) -> usize {
    presets.windows(2).take_while(|pair| pair[0].0 * pair[1].0 < value * value).count()
}

/// Renders the menu of speeds. In a story, the speed is that of the captions.
fn render_speed_picker(host: &Host, lang: Lang) -> Html {
    let (normal, speed) = host
        .read(|session| (session.is_live().then(|| session.normal_live_ratio()), session.playback().speed));
    // Nobody reads captions at the highest speed.
    let speeds = &SPEEDS[..SPEEDS.len() - usize::from(normal.is_none())];
    let ratios = if host.is_narrated() { &[][..] } else { &RATIOS };
    let chosen = match (normal, speed) {
        (_, Speed::Ratio(ratio)) if !ratios.is_empty() => speeds.len() + nearest(ratios, ratio),
        (None, _) => nearest(speeds, 1.0 / host.reading_time_factor()),
        (Some(normal), speed) => nearest(speeds, speed.ratio(normal) / normal),
    };
    let host = host.clone();
    let on_pick = move |index: usize| match (speeds.get(index), normal) {
        (None, _) => host.perform(Playback::SetSpeed(Speed::Ratio(ratios[index - speeds.len()].0))),
        (Some((factor, _)), Some(_)) => host.perform(Playback::SetSpeed(Speed::Times(*factor))),
        (Some((factor, _)), None) => {
            host.perform(Playback::SetSpeed(Speed::Auto));
            host.set_reading_time_factor(1.0 / factor);
        }
    };
    let options = Vec::from_iter(speeds.iter().chain(ratios).map(|(_, name)| AttrValue::from(*name)));
    html! { <Picker label={SPEED.get(lang)} {options} {chosen} {on_pick} /> }
}

/// In a story, a step leads to the next caption, and starting again keeps the edits.
#[component]
pub(super) fn PlaybackControls(PanelProps { host, lang, .. }: &PanelProps) -> Html {
    let lang = *lang;
    let (is_playing, is_live, start, can_undo) = host.read(|session| {
        (session.playback().playing, session.is_live(), session.scenario().start, session.can_undo_redo().0)
    });
    let step: Command = match (is_live, host.read(Session::is_presented)) {
        (false, _) if host.is_narrated() => Playback::Tell(1).into(),
        (true, true) => Lesson::NextStep.into(),
        _ => Playback::Step(1).into(),
    };
    let again = if is_live { Sandbox::StartAgain.into() } else { Playback::Seek(start).into() };
    // If the column has a story, the main button is the one below its caption.
    let is_main = !is_playing && (is_live || host.is_embedded() && !host.is_narrated());
    html! {
        <div class="live-transport" role="group" aria-label={TRANSPORT.get(lang)}>
            <button id="live-toggle" class={classes!("btn", is_main.then_some("primary"))} type="button" onclick={host.perform_on_click(Playback::Toggle.into())}>
                { if is_playing { PAUSE } else { PLAY }.get(lang) }
            </button>
            <button class="btn" type="button" onclick={host.perform_on_click(step)}>{ text!("Step").get(lang) }</button>
            { render_speed_picker(host, lang) }
            // An embedded story has this button in its toolbar.
            if is_live || !host.is_embedded() { <button class="btn" type="button" onclick={host.perform_on_click(again)}>{ START_AGAIN.get(lang) }</button> }
            <button class="btn icon-only" type="button" aria-label={UNDO.get(lang)} title={UNDO.get(lang)} aria-disabled={(!can_undo).then_some("true")} onclick={host.perform_on_click(History::Undo.into())}>{ icon(Icon::Undo) }</button>
        </div>
    }
}
