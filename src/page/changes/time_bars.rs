//! Shows where the time went in the original run and in the edited run, as two bars on one scale.

use crate::host::Host;
use quorate::critical_path::{Part, TimeBar, format_length};
use quorate::model::{Lang, said};
use yew::prelude::*;

/// Renders the titles of the bars, the bars, and their parts as text.
pub(crate) fn render_time_bars(host: &Host, bars: &[Option<TimeBar>; 2], lang: Lang) -> Html {
    let length = |bar: &TimeBar| (bar.end() - bar.from).0;
    let longest = bars.iter().flatten().map(length).max().unwrap_or(0).max(1);
    let render_part = |bar: &TimeBar, part: &Part| {
        let (name, time) = (host.apply_names(part.name.get(lang)), format_length(part.length()));
        let (label, style) = (format!("{name} {time}"), format!("flex-grow: {}", part.length().0));
        html! {
            <div class={(part.from >= bar.until).then_some("after-outage")} data-kind={part.kind.id()} {style} role="img" title={label.clone()} aria-label={label}>
                <span>{ name }</span>{ " " }<b>{ time }</b>
            </div>
        }
    };
    let render_row = |(name, bar): (&'static str, &Option<TimeBar>)| {
        let width = format!("width: {:.1}%", 100.0 * bar.as_ref().map_or(0, length) as f64 / longest as f64);
        let parts =
            bar.iter().flat_map(|bar| bar.parts.iter().chain(&bar.then).map(|part| render_part(bar, part)));
        html! { <><span aria-hidden="true">{ name }</span><div class="time-parts" role="group" aria-label={name} style={width}>{ for parts }</div></> }
    };
    let names = super::RUN_NAMES.map(|name| name.get(lang));
    let [before, now] = bars.each_ref().map(|bar| host.apply_names(&TimeBar::title_of(bar.as_ref(), lang)));
    let before = html! { <span class="time-notes">{ said!(lang, "Original: {before}", before) }</span> };
    let sums = names.iter().zip(bars).filter_map(|(name, bar)| {
        Some(html! { <span>{ *name }{ lang.marks().colon }{ host.apply_names(&bar.as_ref()?.describe_parts(lang)) }</span> })
    });
    html! {
        <>
            <p class="time-head"><b>{ now }</b>{ lang.marks().space }{ before.clone() }</p>
            <div class="time-pair">{ for names.into_iter().zip(bars).map(render_row) }</div>
            <p class="time-sum">{ before }{ for sums }</p>
        </>
    }
}
