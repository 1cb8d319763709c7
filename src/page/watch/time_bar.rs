//! The time bar, which shows to scale where the time of a write or an outage went. This module is loaded lazily, into
//! room that the Watch view reserves.

use crate::controls::icons::{Icon, icon};
use crate::host::sliced::run_time_sliced;
use crate::host::{ByAddress, Host, PanelProps};
use crate::platform::dom::{self, use_css_property};
use crate::words;
use quorate::critical_path::{OutageRange, Part, PartKind, format_length};
use quorate::model::{Lang, Span};
use quorate::session::{ShownTimeBar, Side, TimeBarCommand, TimeSubject};
use std::cell::RefCell;
use std::rc::Rc;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

/// An outage, with the scenario and the side of its run. It stays the same while a live run grows.
type OutageKey = (TimeSubject, ByAddress, Side);

#[component]
pub(crate) fn TimeBarView(PanelProps { host, lang, .. }: &PanelProps) -> Html {
    // After an edit, the old run stays on screen until the new one is computed, and so does its bar.
    let last =
        use_memo(host.read(|session| ByAddress(Rc::clone(session.opened()))), |_| RefCell::new((None, None)));
    host.read(|session| {
        if session.computing().is_none() {
            let (shown, scenario) =
                (session.time_bar(), ByAddress(Rc::clone(session.scenario_at_last_edit())));
            let outage = shown.as_ref().filter(|shown| shown.bar.write.is_none() && !shown.bar.is_open);
            let key = outage.map(|shown| (shown.subject, scenario, session.focus()));
            *last.borrow_mut() = (shown, key);
        }
    });
    let (shown, key) = &*last.borrow();
    let range = use_outage_range(host, key.clone());
    let answer = host.read(|session| session.what_changed_for_time_bar().cloned());
    let contents = match answer.as_ref().and_then(|answer| answer.cause.time_bars.as_ref()) {
        Some(bars) => Some(crate::changes::render_time_bars(host, bars, *lang)),
        None => shown.as_ref().map(|shown| render_bar(host, shown, range, *lang)),
    };
    html! { <div role="group" aria-label={words::TIME_BAR.get(*lang)}>{ contents }</div> }
}

/// Measures an outage in other runs, in the background.
#[hook]
fn use_outage_range(host: &Host, key: Option<OutageKey>) -> Option<OutageRange> {
    let result = use_state(|| None);
    let (host, set_result) = (host.clone(), result.setter());
    use_effect_with(key.clone(), move |key| {
        let (key, alive) = (key.clone(), Rc::new(()));
        if let Some(mut work) = key.as_ref().and_then(|key| host.read(|session| session.outage_range(key.0)))
        {
            let alive = Rc::downgrade(&alive);
            spawn_local(async move {
                dom::yield_to_browser().await;
                let step = || if alive.strong_count() == 0 { Some(None) } else { work.run_slice() };
                if let Some(range) = run_time_sliced(step).await {
                    set_result.set(Some((key, range)));
                }
            });
        }
        move || drop(alive)
    });
    result.as_ref().filter(|(known, _)| *known == key).map(|(_, range)| *range)
}

/// Returns the class that colours a write's time after a change. Delays are random, so a small difference has none.
const fn trend(now: Span, earlier: Span) -> Option<&'static str> {
    match (3 * now.0 < 2 * earlier.0, 3 * earlier.0 < 2 * now.0) {
        (true, _) => Some("good"),
        (_, true) => Some("bad"),
        (false, false) => None,
    }
}

fn render_bar(host: &Host, shown: &ShownTimeBar, range: Option<OutageRange>, lang: Lang) -> Html {
    let &ShownTimeBar { subject, ref bar, earlier_length, current_part } = shown;
    let was = earlier_length
        .map(|length| words::localize(words::TIME_BAR_WAS, lang, &[("time", &format_length(length))]));
    let notes = [was, bar.describe_then(lang), range.map(|range| range.describe(lang))];
    let render_note = |note| html! { <>{ lang.marks().space }<span>{ note }</span></> };
    let notes =
        html! { <span class="time-notes">{ for notes.into_iter().flatten().map(render_note) }</span> };
    let render_part = |(index, part): (usize, &Part)| {
        let is_current = current_part == Some(index);
        html! {
            <PartButton
                key={index}
                kind={part.kind}
                is_after_outage={index >= bar.parts.len()}
                name={host.apply_names(part.name.get(lang))}
                length={part.length()}
                {is_current}
                onclick={host.perform_on_click(TimeBarCommand::GoTo(subject, index).into())}
            />
        }
    };
    html! {
        <>
            <p class="time-head">
                <b class={earlier_length.and_then(|earlier| trend(bar.length(), earlier))}>{ host.apply_names(&bar.title(lang)) }</b>
                { notes.clone() }
            </p>
            <button class="text-button" type="button" onclick={host.perform_on_click(TimeBarCommand::Replay(subject).into())}>
                { icon(Icon::Play) }{ words::TIME_BAR_REPLAY.get(lang) }
            </button>
            <div class="time-parts">{ for bar.parts.iter().chain(&bar.then).enumerate().map(render_part) }</div>
            // A phone has room for the notes only here.
            <p class="time-sum">{ notes }{ " " }<span>{ host.apply_names(&bar.describe_parts(lang)) }</span></p>
        </>
    }
}

#[derive(PartialEq, Properties)]
struct PartButtonProps {
    kind: PartKind,
    is_after_outage: bool,
    name: String,
    length: Span,
    is_current: bool,
    onclick: Callback<MouseEvent>,
}

#[component]
fn PartButton(props: &PartButtonProps) -> Html {
    let PartButtonProps { kind, is_after_outage, name, length, is_current, onclick } = props;
    let button = use_css_property("flex-grow", length.0.to_string());
    let time = format_length(*length);
    let label = format!("{name} {time}");
    html! {
        <button ref={button} class={is_after_outage.then_some("after-outage")} data-kind={kind.id()} type="button" title={label.clone()} aria-label={label} aria-current={is_current.then_some("true")} {onclick}>
            <span>{ name }</span>{ " " }<b>{ time }</b>
        </button>
    }
}
