//! The settings of the protocol: timings, switches and flaws.

use super::{SetupSectionProps, render_collapsible, render_setting_row, render_slider_row};
use crate::controls::{LinkMatrix, Picker, SliderScale, TimeInput, Toggle, render_time_range};
use crate::words::{self, localize};
use quorate::model::{Setting, SettingGroup, SettingKind, SettingValue, Span};
use quorate::scenario::Parameter;
use quorate::session::SetupEdit;
use yew::prelude::*;

#[component]
pub(super) fn TimingSection(props: &SetupSectionProps) -> Html {
    render_group(props, SettingGroup::Timing, words::TIMING.get(props.lang))
}

#[component]
pub(super) fn SwitchesSection(props: &SetupSectionProps) -> Html {
    render_group(props, SettingGroup::Switch, words::SWITCHES.get(props.lang))
}

fn render_group(props: &SetupSectionProps, group: SettingGroup, title: &str) -> Html {
    let (scenario, promotes) =
        (&props.scenario.0, props.host.read(|session| session.focused().layout().has_external_promotion));
    // These settings are already shown in place of the votes bar.
    let is_above = |id: &str| promotes && scenario.key_setting_ids().any(|own| own == id);
    let settings =
        scenario.spec().settings.iter().filter(|setting| setting.group == group && !is_above(setting.id));
    let rows: Vec<Html> = settings.map(|setting| html! {
        <div key={setting.id} class="setting" title={setting.help.get(props.lang)}>{ render_control(props, setting) }</div>
    }).collect();
    if rows.is_empty() {
        return html! { <div hidden=true /> };
    }
    render_collapsible(title, true, Html::default(), html! { <div>{ for rows }</div> })
}

/// Returns a function that takes a value and a gesture ID, changes the setting and shows its outcome bar.
pub(super) fn setter(props: &SetupSectionProps, setting: &Setting) -> impl Fn(u64, Option<u32>) + use<> {
    let index = props.scenario.0.spec().settings.iter().position(|own| own.id == setting.id);
    let (host, parameter) = (props.host.clone(), Parameter::Setting(index.unwrap_or(usize::MAX)));
    move |value, gesture| {
        host.set_active_parameter(parameter, false);
        host.set_parameter(parameter, value, gesture);
    }
}

pub(super) fn render_control(props: &SetupSectionProps, setting: &'static Setting) -> Html {
    let lang = props.lang;
    let (name, set) = (props.host.setting_name(setting, lang), setter(props, setting));
    let set_value =
        props.host.callback(move |host, value| host.perform(SetupEdit::Setting(setting.id, value)));
    let value = props.scenario.0.settings.get(setting.id).unwrap_or(setting.kind.default_value());
    match (setting.kind, value) {
        (SettingKind::Span { least, most, .. }, SettingValue::Span(now)) => {
            let on_change = move |time: Span| set(time.0, None);
            render_setting_row(
                name,
                "",
                html! { <TimeInput label={name} {lang} value={now} {least} {most} steppers=true {on_change} /> },
            )
        }
        (SettingKind::Range { least, most, .. }, SettingValue::Range(now)) => {
            let on_change = set_value.reform(SettingValue::Range);
            render_setting_row(name, "", render_time_range(name, lang, now, (least, most), false, &on_change))
        }
        (SettingKind::Number { least, most, .. }, SettingValue::Number(now)) => {
            let slide = Callback::from(move |(number, gesture)| set(number, Some(gesture)));
            let (least, most) = (u64::from(least), u64::from(most));
            let scale = if most - least > 200 {
                SliderScale::Cubic { min: least, max: most }
            } else {
                SliderScale::Linear { min: least, max: most }
            };
            render_slider_row(&props.host, None, name, now.into(), now.to_string(), scale, slide)
        }
        (SettingKind::Links, SettingValue::Links(links)) => {
            let on_draw = set_value.reform(SettingValue::Links);
            let nodes = props.scenario.0.weights.len();
            let matrix = html! { <LinkMatrix host={props.host.clone()} label={name} {nodes} {links} {lang} {on_draw} /> };
            render_setting_row(name, links.count_ones().to_string(), matrix)
        }
        (SettingKind::Choice { options, .. }, SettingValue::Choice(now)) => {
            let pick = Callback::from(move |place: usize| set(place as u64, None));
            let option = |place: usize| {
                props.host.format_setting_value(setting, SettingValue::Choice(place as u8), lang).into()
            };
            let names: Vec<AttrValue> = (0..options.len()).map(option).collect();
            let picker =
                html! { <Picker label={name} options={names} chosen={usize::from(now)} on_pick={pick} /> };
            render_setting_row(name, "", picker)
        }
        (_, value) => {
            let on = matches!(value, SettingValue::Switch(true));
            let switch = Callback::from(move |on: bool| set(on.into(), None));
            html! { <Toggle label={name} help={setting.help.get(lang)} {on} on_switch={switch} /> }
        }
    }
}

#[component]
pub(super) fn FlawsSection(props: &SetupSectionProps) -> Html {
    let (scenario, lang) = (&props.scenario.0, props.lang);
    let properties = (scenario.entry.properties)();
    let breaks = |id: &str| {
        let word = properties.iter().map(|property| property.word()).find(|word| word.id == id);
        let name = word.map_or(id, |word| word.name.get(lang));
        localize(words::FLAW_BREAKS, lang, &[("name", name)])
    };
    let flaw = |flaw: &'static quorate::model::Flaw| {
        let switch = props.host.callback(move |host, on| host.perform(SetupEdit::Flaw(flaw.id, on)));
        html! {
            <div key={flaw.id} class="setting">
                <Toggle
                    label={words::capitalize(flaw.name.get(lang))}
                    help={breaks(flaw.breaks)}
                    on={scenario.settings.flaw(flaw.id)}
                    on_switch={switch}
                    wrong=true
                />
            </div>
        }
    };
    let flaws = scenario.spec().flaws;
    if flaws.is_empty() {
        return html! { <div hidden=true /> };
    }
    let on = scenario.settings.flaws().count();
    let extra = if on > 0 {
        html! { <span class="pill bad">{ localize(words::N_ON, lang, &[("n", &on.to_string())]) }</span> }
    } else {
        Html::default()
    };
    let body = html! {
        <div>
            <p class="hint">{ words::FLAWS_HELP.get(lang) }</p>
            <div>{ for flaws.iter().map(flaw) }</div>
        </div>
    };
    render_collapsible(words::FLAWS.get(lang), on > 0, extra, body)
}
