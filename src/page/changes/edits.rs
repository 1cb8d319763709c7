//! Lists the user's edits, each as a button that reverts it.

use crate::host::Host;
use crate::platform::dom;
use crate::timeline::manual_actions::describe_manual_action;
use crate::words::field_label;
use quorate::model::{Lang, SettingValue, said};
use quorate::scenario::{Scenario, ScenarioDifference};
use quorate::session::{History, Session, WhatChanged};

use quorate::wording;
use yew::prelude::*;

/// The maximum number of edits in the list.
const LISTED_MAX: usize = 20;

pub(super) fn render_edit_list(host: &Host, changed: &WhatChanged, lang: Lang) -> Html {
    let may_change = host.read(Session::may_change);
    let item = |edit: &ScenarioDifference| {
        let (text, edit, host) = (describe_edit(host, *edit, changed, lang), *edit, host.clone());
        let name = said!(lang, "Revert: {text}", text);
        let onclick = move |_| {
            // Move the focus, because this button is about to be removed.
            dom::focus("#go-on, #inspector-panel");
            host.perform(History::RevertEdit(edit));
        };
        html! { <li><button class="pill" type="button" disabled={!may_change} aria-label={name.clone()} title={name} {onclick}><span>{ text }</span>{ "×" }</button></li> }
    };
    let more = changed.edits.len().checked_sub(LISTED_MAX).filter(|count| *count > 0);
    let more = more.map(|count| html! { <li>{ said!(lang, "and {count} more", count) }</li> });
    html! { <ul class="edits" aria-label={said!(lang, "Edits")}>{ for changed.edits.iter().take(LISTED_MAX).map(item).chain(more) }</ul> }
}

fn describe_edit(
    host: &Host,
    edit: ScenarioDifference,
    WhatChanged { original, edited, .. }: &WhatChanged,
    lang: Lang,
) -> String {
    let spec = edited.spec();
    let item = |(before, now): (Option<usize>, Option<usize>), text: &dyn Fn(&Scenario, usize) -> String| {
        match now {
            Some(index) => text(edited, index),
            None => said!(lang, "Removed: {what}", what = text(original, before.unwrap_or(0))),
        }
    };
    match edit {
        ScenarioDifference::Nodes => said!(lang, "{count} nodes", count = edited.weights.len()),
        ScenarioDifference::Weight(node) => {
            let text = if host.weights_are_initial_values() {
                text!("{node} starts with the value {weight}")
            } else {
                text!("{node} has {weight} votes")
            };
            text.with(lang, &[("node", &host.node_name(node)), ("weight", &edited.weights[node.index()])])
        }
        ScenarioDifference::Thresholds => {
            let mut votes = Vec::from_iter(edited.thresholds.iter().map(u32::to_string));
            votes.dedup();
            said!(lang, "A quorum needs {votes} votes", votes = votes.join(" / "))
        }
        ScenarioDifference::Setting(index) => {
            let setting = &spec.settings[index];
            let value = edited.settings.get(setting.id).unwrap_or(SettingValue::Switch(false));
            format!(
                "{} = {}",
                host.setting_name(setting, lang),
                host.format_setting_value(setting, value, lang)
            )
        }
        ScenarioDifference::Flaw(index) => {
            let flaw = &spec.flaws[index];
            let text = if edited.settings.flaw(flaw.id) {
                text!("Flaw enabled: {name}")
            } else {
                text!("Flaw disabled: {name}")
            };
            text.with(lang, &[("name", &flaw.name)])
        }
        ScenarioDifference::Fault(indices) => item(indices, &|scenario, index| {
            let fault = &scenario.faults[index];
            host.fault_name(
                &wording::fault::title_with_times(fault, scenario.instances(), fault.enabled, lang),
                &fault.kind,
                lang,
            )
        }),
        ScenarioDifference::ManualAction(indices) => item(indices, &|scenario, index| {
            describe_manual_action(host, &scenario.manual_actions[index], spec, lang)
        }),
        ScenarioDifference::Field(name) => said!(lang, "Changed: {what}", what = field_label(name, lang)),
    }
}
