//! The editor for links and disks.

use super::{DelayEditor, SetupSectionProps, render_collapsible, render_slider_row};
use crate::controls::{SliderScale, Toggle};
use crate::words;
use quorate::session::{Command, SetupEdit};
use quorate::sim::{Delay, Network as Links};
use yew::prelude::*;

/// The upper bound of the loss and duplication sliders, in hundredths of a percent.
const RATE_SLIDER_MAX: u64 = 10_000;

#[component]
pub(super) fn NetworkSection(props: &SetupSectionProps) -> Html {
    let (scenario, lang) = (&props.scenario.0, props.lang);
    let links = &scenario.network;
    let edit = |change: fn(Links, u64) -> Links| {
        let (host, links) = (props.host.clone(), links.clone());
        Callback::from(move |(value, gesture): (u64, u32)| {
            host.perform(Command::edit(SetupEdit::Network(change(links.clone(), value)), Some(gesture)));
        })
    };
    let share = |name: quorate::model::Text, ppm: u32, change: fn(Links, u64) -> Links| {
        let text = words::format_ppm_as_percent(ppm);
        let value = u64::from(ppm) / 100;
        let scale = SliderScale::Cubic { min: 0, max: RATE_SLIDER_MAX };
        render_slider_row(&props.host, None, name.get(lang), value, text, scale, edit(change))
    };
    let set_delay = {
        let (host, links) = (props.host.clone(), links.clone());
        Callback::from(move |(delay, gesture): (Delay, Option<u32>)| {
            let links = Links { delay, ..links.clone() };
            host.perform(Command::edit(SetupEdit::Network(links), gesture));
        })
    };
    let set_disk = props.host.callback(|host, (delay, gesture)| {
        host.perform(Command::edit(SetupEdit::Disk(delay), gesture));
    });
    let set_fifo = {
        let (host, links) = (props.host.clone(), links.clone());
        Callback::from(move |fifo| {
            host.perform(SetupEdit::Network(Links { fifo, ..links.clone() }));
        })
    };
    let body = html! {
        <>
            <DelayEditor host={props.host.clone()} label={words::DELAY.get(lang)} delay={links.delay.clone()} {lang} on_change={set_delay} />
            { share(words::LOSS, links.loss_ppm, |links, value| Links { loss_ppm: value as u32 * 100, ..links }) }
            { share(words::DUPLICATES, links.duplicate_ppm, |links, value| {
                Links { duplicate_ppm: value as u32 * 100, ..links }
            }) }
            <Toggle label={words::FIFO.get(lang)} help={words::FIFO_HELP.get(lang)} on={links.fifo} on_switch={set_fifo} />
            <DelayEditor host={props.host.clone()} label={words::DISK.get(lang)} delay={scenario.disk.clone()} {lang} on_change={set_disk} />
        </>
    };
    render_collapsible(words::NETWORK.get(lang), true, Html::default(), body)
}
