//! The section of the setup panel that edits the run's duration and seed.

use super::{SetupSectionProps, render_collapsible, render_setting_row};
use crate::controls::icons::{Icon, icon};
use crate::controls::{NumberBox, Slider, SliderScale, Toggle};
use crate::platform::dom;
use crate::words;
use quorate::model::Span;
use quorate::scenario::DURATION_MAX;
use quorate::session::{Command, SetupEdit};
use yew::prelude::*;

/// The greatest seed that a number input represents exactly.
const SEED_MAX: f64 = 9_007_199_254_740_991.0;
/// The upper bound of the duration slider in µs, unless the run is longer.
const SLIDER_US_MAX: u64 = 60_000_000;

#[component]
pub(super) fn RunSection(props: &SetupSectionProps) -> Html {
    let (scenario, lang) = (&props.scenario.0, props.lang);
    let slide = {
        let host = props.host.clone();
        Callback::from(move |(us, gesture): (u64, u32)| {
            host.perform(Command::edit(SetupEdit::Duration(Span(us)), Some(gesture)));
        })
    };
    let set_seed = {
        let host = props.host.clone();
        Callback::from(move |seed: Option<f64>| {
            if let Some(seed) = seed {
                host.perform(SetupEdit::Seed(seed as u64));
            }
        })
    };
    let reroll = {
        let host = props.host.clone();
        Callback::from(move |_: MouseEvent| host.perform(SetupEdit::Seed(dom::random_seed())))
    };
    let by_hand = {
        let host = props.host.clone();
        Callback::from(move |on: bool| host.perform(SetupEdit::TimersByHand(on)))
    };
    let length = scenario.duration.0;
    let text = words::format_span(length);
    let body = html! {
        <>
            { (!props.host.read(quorate::session::Session::is_live)).then(|| render_setting_row(words::LENGTH.get(lang), text.clone(), html! {
                <Slider
                    host={props.host.clone()}
                    label={words::LENGTH.get(lang)}
                    value={length}
                    scale={SliderScale::Cubic { min: 100_000, max: SLIDER_US_MAX.max(length).min(DURATION_MAX.0) }}
                    {text}
                    on_change={slide}
                />
            })) }
            <div class="row">
                <span class="row-label">{ words::SEED.get(lang) }</span>
                <span class="row-control">
                    <NumberBox
                        class="seed"
                        label={words::SEED.get(lang)}
                        value={Some(scenario.seed as f64)}
                        min={0.0}
                        max={SEED_MAX}
                        on_change={set_seed}
                    />
                    <button class="btn icon-only" type="button" title={words::REROLL.get(lang)} aria-label={words::REROLL.get(lang)} onclick={reroll}>
                        { icon(Icon::Dice) }
                    </button>
                </span>
            </div>
            <Toggle
                label={words::FIRE_TIMERS.get(lang)}
                on={scenario.timers_by_hand}
                on_switch={by_hand}
                help={words::FIRE_TIMERS_HELP.get(lang)}
            />
        </>
    };
    render_collapsible(words::RUN.get(lang), true, Html::default(), body)
}
