//! The section of the setup panel that edits the run's duration and seed.

use super::{SetupSectionProps, render_collapsible, render_setting_row};
use crate::controls::icons::{Icon, icon};
use crate::controls::{NumberBox, TimeInput, Toggle};
use crate::platform::dom;
use crate::words;
use quorate::scenario::{DURATION_MAX, DURATION_MIN};
use quorate::session::SetupEdit;
use yew::prelude::*;

/// The greatest seed that a number input represents exactly.
const SEED_MAX: f64 = 9_007_199_254_740_991.0;

#[component]
pub(super) fn RunSection(props: &SetupSectionProps) -> Html {
    let (scenario, lang) = (&props.scenario.0, props.lang);
    let set_length = props.host.callback(|host, length| host.perform(SetupEdit::Duration(length)));
    let set_seed = props.host.callback(|host, seed: Option<f64>| {
        if let Some(seed) = seed {
            host.perform(SetupEdit::Seed(seed as u64));
        }
    });
    let reroll = props.host.callback(|host, _: MouseEvent| host.perform(SetupEdit::Seed(dom::random_seed())));
    let by_hand = props.host.callback(|host, on: bool| host.perform(SetupEdit::TimersByHand(on)));
    let body = html! {
        <>
            { (!props.host.read(quorate::session::Session::is_live)).then(|| render_setting_row(words::LENGTH.get(lang), "", html! {
                <TimeInput label={words::LENGTH.get(lang)} {lang} value={scenario.duration} least={DURATION_MIN} most={DURATION_MAX} steppers=true on_change={set_length} />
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
