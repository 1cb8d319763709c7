//! The tools that the Details view adds to the timeline: finer steps, the clock, the menu for adding faults, and zoom.

use super::TimeAxis;
use super::fault_presets::{FAULT_PRESETS, FaultPreset};
use crate::canvas::words;
use crate::controls::Menu;
use crate::words::{format_span, format_time};
use quorate::model::{Span, Text, Time};
use quorate::session::Playback;
use yew::prelude::*;

/// The factor by which zooming in scales the visible time range.
const ZOOM_STEP: f64 = 0.5;
const STEPS: [(Text, &str, Playback); 3] = [
    (words::NOTABLE_BACK, "M7.5 2v10L2 7zM13 2v10L7.5 7z", Playback::Jump(-1)),
    (words::STEP_BACK, "M9 2v10L3 7zM10 2h2v10h-2z", Playback::Step(-1)),
    (words::NOTABLE_ON, "M1 2v10l5.5-5zM6.5 2v10L12 7z", Playback::Jump(1)),
];

pub(super) fn render_tools(axis: &TimeAxis) -> Html {
    let (host, lang, lanes, whole) = (&axis.panel.host, axis.panel.lang, axis.lanes, axis.whole);
    let (at, length) = (host.read(|session| session.frame().at), (lanes.until - lanes.from) as u64);
    let step = |(name, path, command): (Text, &'static str, Playback)| {
        html! {
            <button class="btn icon-only" type="button" aria-label={name.get(lang)} title={name.get(lang)} onclick={host.perform_on_click(command.into())}>
                <svg viewBox="0 0 14 14" aria-hidden="true"><path d={path} /></svg>
            </button>
        }
    };
    // A new fault lasts for a fifth of the visible range.
    let duration = Span((length / 5 / 10_000 * 10_000).clamp(10_000, 2_000_000));
    let add = |what: FaultPreset| {
        html! { <button class="btn" type="button" title={what.help.get(lang)} onclick={host.callback(move |host, _: MouseEvent| what.add(host, duration))}>{ what.name.get(lang) }</button> }
    };
    let zoom = |sign: &str, label: &str, range: (f64, f64)| {
        html! { <button type="button" aria-label={label.to_owned()} title={label.to_owned()} onclick={axis.on_range.reform(move |_| range)}>{ sign }</button> }
    };
    let scaled = |factor: f64| lanes.zoomed(factor, lanes.zoom_anchor(at.0 as f64), whole);
    let length = format_span(length / 100 * 100);
    html! {
        <div role="group" aria-label={text!("Timeline tools").get(lang)}>
            { for STEPS.map(step) }
            <span class="pic-clock">{ format_time(Time(at.0 / 100 * 100)) }</span>
            <div class="pic-more">
                <Menu id="add-fault" name={words::ADD.get(lang)} class="btn"><div>{ for FAULT_PRESETS.map(add) }</div></Menu>
            </div>
            <div class="pic-zoom segments">
                { zoom("−", words::ZOOM_OUT.get(lang), scaled(1.0 / ZOOM_STEP)) }
                { zoom(&length, &format!("{length}: {}", words::ZOOM_FIT.get(lang)), (0.0, whole)) }
                { zoom("+", words::ZOOM_IN.get(lang), scaled(ZOOM_STEP)) }
            </div>
        </div>
    }
}
