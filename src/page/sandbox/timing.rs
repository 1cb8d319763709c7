//! The protocol's timeouts beside the votes, and the menu of real systems. This module is loaded lazily.

use crate::controls::{GestureIdTracker, Picker, TimeInput, render_time_range};
use crate::host::{Host, PanelProps};
use quorate::catalogue::Entry;
use quorate::model::{Lang, Setting, SettingKind, SettingValue, Settings, SpanRange, said};
use quorate::session::{Command, Edit, TimingEdit};
use std::rc::Rc;
use yew::prelude::*;

#[component]
pub(super) fn TimingSection(PanelProps { host, lang, .. }: &PanelProps) -> Html {
    let (lang, gestures) = (*lang, use_memo((), |()| GestureIdTracker::new(host)));
    let (entry, settings, may_edit) = host.read(|session| {
        (session.focused().scenario().entry, session.settings_at_playhead(), session.may_edit("settings"))
    });
    let shown = if may_edit { entry.main_timing_settings() } else { Vec::new() };
    let title = text!("Timing from now on").get(lang);
    let rows = shown.iter().filter_map(|setting| {
        render_row(host, &gestures, setting, settings.get(setting.id)?.durations()?, lang)
    });
    html! {
        <div class="live-timing" role="group" aria-label={title} hidden={shown.is_empty()}>
            <div class="live-timing-head"><b aria-hidden="true">{ title }</b>{ render_presets(host, entry, &settings, lang) }</div>
            <div class="live-timing-rows">{ for rows }</div>
        </div>
    }
}

fn render_presets(host: &Host, entry: &Entry, settings: &Settings, lang: Lang) -> Html {
    let presets = entry.timing.presets;
    let chosen = [None].into_iter().chain(presets.iter().map(Some)).position(|preset| {
        let own = entry.preset_settings(preset);
        entry.live_settings().all(|setting| own.get(setting.id) == settings.get(setting.id))
    });
    let systems = presets.iter().map(|preset| said!(lang, "Like {system}", system = preset.system));
    let custom = chosen.is_none().then(|| said!(lang, "Custom timing"));
    let options = Vec::from_iter(
        [said!(lang, "Sandbox timing")].into_iter().chain(systems).chain(custom).map(AttrValue::from),
    );
    let host = host.clone();
    let on_pick = move |index: usize| {
        if index <= presets.len() {
            host.perform(Edit::Timing(TimingEdit::Preset(index.checked_sub(1))));
        }
    };
    html! { <Picker label={text!("Timing of real systems").get(lang)} chosen={chosen.unwrap_or(presets.len() + 1)} {options} {on_pick} /> }
}

fn render_row(
    host: &Host,
    gestures: &Rc<GestureIdTracker>,
    setting: &'static Setting,
    now: SpanRange,
    lang: Lang,
) -> Option<Html> {
    let (SettingKind::Span { least, most, .. } | SettingKind::Range { least, most, .. }) = setting.kind
    else {
        return None;
    };
    let (host, gestures, name) = (host.clone(), Rc::clone(gestures), setting.name.get(lang));
    let set = Callback::from(move |value| {
        host.perform(Command::edit(
            Edit::Timing(TimingEdit::Set(setting.id, value)),
            Some(gestures.current_id()),
        ));
    });
    let fields = if matches!(setting.kind, SettingKind::Range { .. }) {
        render_time_range(name, lang, now, (least, most), true, &set.reform(SettingValue::Range))
    } else {
        html! { <TimeInput label={name} {lang} value={now.least} {least} {most} steppers=true on_change={set.reform(SettingValue::Span)} /> }
    };
    Some(
        html! { <div key={setting.id} title={setting.help.get(lang)}><span aria-hidden="true">{ name }</span>{ fields }</div> },
    )
}
