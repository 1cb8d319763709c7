//! The playback controls: play, step, speed and zoom, and the menu for adding faults.

use super::fault_presets::{FAULT_PRESETS, FaultPreset};
use crate::canvas::words;
use crate::controls::Menu;
use crate::host::Host;
use crate::platform::dom;
use quorate::model::{Lang, Span, Text, Time};
use quorate::session::{Playback, Session, Speed};
use std::rc::Rc;
use yew::prelude::*;

/// The number of steps on the speed slider.
const SPEED_SLIDER_STEPS: f64 = 200.0;

/// The actions of the zoom buttons.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Zoom {
    In,
    Out,
    Fit,
}

#[derive(Clone, PartialEq, Properties)]
pub(super) struct PlaybackControlsProps {
    pub(super) host: Host,
    pub(super) playing: bool,
    pub(super) speed: Speed,
    /// The current ratio of simulated time to wall-clock time.
    pub(super) ratio: f64,
    pub(super) lang: Lang,
    pub(super) zoom: Callback<Zoom>,
    /// The length of the visible time range, in µs.
    pub(super) zoomed: f64,
}

const TO_START_ICON: &str = "M2 2h2v10H2zM12 2v10L5 7z";
const JUMP_BACK_ICON: &str = "M7.5 2v10L2 7zM13 2v10L7.5 7z";
const JUMP_FORWARD_ICON: &str = "M1 2v10l5.5-5zM6.5 2v10L12 7z";
const STEP_BACK_ICON: &str = "M9 2v10L3 7zM10 2h2v10h-2z";
const STEP_FORWARD_ICON: &str = "M5 2v10l6-5zM2 2h2v10H2z";
const PLAY_ICON: &str = "M3 1l9 6-9 6z";
const PAUSE_ICON: &str = "M3 1.5h3v11H3zM8 1.5h3v11H8z";

/// Converts a playback speed to a position on the logarithmic speed slider.
fn speed_to_slider(ratio: f64) -> f64 {
    let (least, most) = (Speed::LEAST.ln(), Speed::MOST.ln());
    ((ratio.ln() - least) / (most - least)).clamp(0.0, 1.0) * SPEED_SLIDER_STEPS
}

/// Converts a position on the logarithmic speed slider to a playback speed.
fn slider_to_speed(place: f64) -> f64 {
    let (least, most) = (Speed::LEAST.ln(), Speed::MOST.ln());
    (least + (most - least) * (place / SPEED_SLIDER_STEPS).clamp(0.0, 1.0)).exp()
}

/// Formats a playback speed, such as `1 : 20` or `2 : 1`.
fn format_speed(ratio: f64) -> String {
    let two = |value: f64| if value < 9.95 { format!("{value:.1}") } else { format!("{value:.0}") };
    let short = |value: f64| two(value).trim_end_matches(".0").to_owned();
    if ratio >= 1.0 { format!("{} : 1", short(ratio)) } else { format!("1 : {}", short(1.0 / ratio)) }
}

/// Returns the playhead's time, truncated to the 0.1 ms that the clock displays.
fn displayed_time(session: &Session) -> Time {
    Time(session.frame().at.0 / 100 * 100)
}

#[component]
pub(super) fn PlaybackControls(props: &PlaybackControlsProps) -> Html {
    let PlaybackControlsProps { host, lang, zoom, zoomed, .. } = props;
    let lang = *lang;
    let [time, speed, track] = use_playback_readouts(host, lang);
    let (playing, auto, ratio_now) = (props.playing, props.speed == Speed::Auto, props.ratio);
    let act = |command: Playback| host.perform_on_click(command.into());
    let button = |class: &'static str, path: &'static str, name: Text, command: Playback| {
        html! {
            <button class={classes!("pic-ico", class)} aria-label={name.get(lang)} title={name.get(lang)} onclick={act(command)}>
                <svg viewBox="0 0 14 14" aria-hidden="true"><path d={path} /></svg>
            </button>
        }
    };
    let oninput = {
        let host = host.clone();
        Callback::from(move |event: InputEvent| {
            let value = crate::controls::input_value(&event);
            if let Ok(place) = value.parse() {
                host.perform(Playback::SetSpeed(Speed::Ratio(slider_to_speed(place))));
            }
        })
    };
    let switch = act(Playback::SetSpeed(if auto { Speed::Ratio(ratio_now) } else { Speed::Auto }));
    let (icon, name) = if playing { (PAUSE_ICON, words::PAUSE) } else { (PLAY_ICON, words::PLAY) };
    html! {
        <div class="pic-transport" role="group" aria-label={words::TRANSPORT.get(lang)}>
            <div class="pic-group">
                { button("wide-only", TO_START_ICON, words::TO_START, Playback::Seek(Time(0))) }
                { button("wide-only", JUMP_BACK_ICON, words::NOTABLE_BACK, Playback::Jump(-1)) }
                { button("", STEP_BACK_ICON, words::STEP_BACK, Playback::Step(-1)) }
                { button("big", icon, name, Playback::Toggle) }
                { button("", STEP_FORWARD_ICON, words::STEP_ON, Playback::Step(1)) }
                { button("wide-only", JUMP_FORWARD_ICON, words::NOTABLE_ON, Playback::Jump(1)) }
            </div>
            <span class="pic-clock" ref={time}></span>
            <div class="pic-group pic-pace">
                <span class="pic-pill">
                    <span class="wide-only">{ words::SPEED.get(lang) }</span>
                    <span class="pic-ratio" ref={speed}></span>
                </span>
                <input
                    ref={track}
                    class="slider pic-speed"
                    type="range"
                    min="0"
                    max={SPEED_SLIDER_STEPS.to_string()}
                    step="1"
                    aria-label={words::SPEED.get(lang)}
                    aria-valuetext={format_speed(ratio_now)}
                    {oninput}
                />
                <button class={classes!("pic-toggle", auto.then_some("on"))} aria-pressed={auto.to_string()} title={words::AUTO_HELP.get(lang)} onclick={switch}>
                    { words::AUTO.get(lang) }
                </button>
            </div>
            <span class="pic-grow"></span>
            <div class="pic-group pic-more">
                <Menu id="add-fault" name={words::ADD.get(lang)} class="btn pic-add">{ render_add_fault_buttons(host, *zoomed, lang) }</Menu>
            </div>
            <div class="pic-group pic-zoom">
                { for [
                    ("−", words::ZOOM_OUT, Zoom::Out),
                    ("", words::ZOOM_FIT, Zoom::Fit),
                    ("+", words::ZOOM_IN, Zoom::In),
                ].into_iter().map(|(sign, name, what)| {
                    let zoom = zoom.clone();
                    let onclick = Callback::from(move |_: MouseEvent| zoom.emit(what));
                    let key = name.en;
                    let (sign, label) = if sign.is_empty() {
                        let length = format_duration(*zoomed);
                        (length.clone(), format!("{length}: {}", name.get(lang)))
                    } else {
                        (sign.to_owned(), name.get(lang).to_owned())
                    };
                    html! {
                        <button {key} class="pic-zoomer" aria-label={label} title={name.get(lang)} {onclick}>{ sign }</button>
                    }
                }) }
            </div>
        </div>
    }
}

/// Returns references for the clock, the speed label and the speed slider, and updates them in every animation frame.
#[hook]
fn use_playback_readouts(host: &Host, lang: Lang) -> [NodeRef; 3] {
    let (time, speed, track) = (use_node_ref(), use_node_ref(), use_node_ref());
    {
        let (host, time, speed, track) = (host.clone(), time.clone(), speed.clone(), track.clone());
        use_effect_with((host.clone(), lang), move |_| {
            let shown = std::cell::RefCell::new((None::<Time>, String::new()));
            let painter = move |session: &Session| {
                let mut shown = shown.borrow_mut();
                let at = displayed_time(session);
                if shown.0 != Some(at) {
                    shown.0 = Some(at);
                    set_text(&time, &crate::words::format_time(at));
                }
                let now = session.playback().ratio;
                let now = match session.playback().speed {
                    Speed::Ratio(ratio) => ratio,
                    Speed::Auto | Speed::Times(_) => now,
                };
                let text = format_speed(now);
                if text != shown.1 {
                    set_text(&speed, &text);
                    if let Some(track) = track.cast::<web_sys::HtmlInputElement>() {
                        track.set_value(&format!("{:.0}", speed_to_slider(now)));
                    }
                    dom::set_css_property(
                        &track,
                        "--fill",
                        &format!("{:.1}%", speed_to_slider(now) / SPEED_SLIDER_STEPS * 100.0),
                    );
                    shown.1 = text;
                }
            };
            let guard = host.on_paint(Rc::new(painter));
            move || drop(guard)
        });
    }
    [time, speed, track]
}

/// Renders the buttons that add a fault at the playhead.
fn render_add_fault_buttons(host: &Host, zoomed: f64, lang: Lang) -> Html {
    let one = |what: FaultPreset| {
        let host = host.clone();
        let onclick = Callback::from(move |_: MouseEvent| what.add(&host, new_fault_duration(zoomed)));
        html! { <button key={what.name.en} class="btn" type="button" title={what.help.get(lang)} {onclick}>{ what.name.get(lang) }</button> }
    };
    html! { <div>{ for FAULT_PRESETS.into_iter().map(one) }</div> }
}

/// Returns the duration of a newly added fault: a fifth of the visible range, rounded down to 10 ms and limited to
/// between 10 ms and 2 s.
fn new_fault_duration(zoomed: f64) -> Span {
    Span(((zoomed / 5.0) as u64 / 10_000 * 10_000).clamp(10_000, 2_000_000))
}

fn set_text(node: &NodeRef, text: &str) {
    if let Some(element) = node.get() {
        // Replacing the text node instead of its content would make the browser check every `:has()` rule again.
        element.first_child().unwrap_or(element).set_text_content(Some(text));
    }
}

/// Formats a duration, such as `2 s` or `350 ms`.
fn format_duration(us: f64) -> String {
    if us >= 1e6 {
        let s = us / 1e6;
        return if s.fract() < 0.05 { format!("{s:.0} s") } else { format!("{s:.1} s") };
    }
    if us >= 1e4 { format!("{:.0} ms", us / 1e3) } else { format!("{:.1} ms", us / 1e3) }
}
