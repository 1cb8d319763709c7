//! The editor for changes of weights and thresholds during a run. A change is applied either manually, on all nodes
//! at once, or through the log.

use super::{SetupSectionProps, render_collapsible};
use crate::controls::icons::{Icon, icon};
use crate::controls::{NumberBox, SegmentedControl, TimeInput};
use crate::words::{self, localize};
use quorate::model::{NodeId, Span, Time};
use quorate::quorum::{Rule, WEIGHT_MAX};
use quorate::scenario::CHANGES_MAX;
use quorate::session::SetupEdit;
use quorate::sim::{PlannedReconfiguration, ReconfigurationMethod};
use quorate::wording::timing::describe_settings_change;
use yew::prelude::*;

#[component]
pub(super) fn RuleChangesSection(props: &SetupSectionProps) -> Html {
    let (host, scenario, lang) = (&props.host, &props.scenario.0, props.lang);
    let reconfigures = host.read(|session| session.run().reconfigures());
    let count = scenario.changes.len();
    let add = |by: ReconfigurationMethod| {
        // A new change starts with the rule of the last one.
        let last = scenario.changes.last().map_or_else(|| scenario.rule(), |change| change.rule.clone());
        host.callback(move |host, _: MouseEvent| {
            let at = host.read(|session| session.frame().at);
            let change = PlannedReconfiguration { at, by, rule: last.clone() };
            host.perform(SetupEdit::AddChange(change));
        })
    };
    let full = count >= CHANGES_MAX;
    let change = |place| html! { <RuleChangeForm key={place} part={props.clone()} {place} {reconfigures} /> };
    let settings_change = |(place, change): (usize, &quorate::sim::SettingsChange)| {
        let text = host.read(|session| describe_settings_change(session.run(), place, lang));
        html! {
            <fieldset key={place} class="change">
                <legend>{ words::format_time(change.at) }</legend>
                <p>{ host.apply_names(&text) }</p>
                <button class="text-button" type="button" onclick={host.perform_on_click(SetupEdit::RemoveSettingsChange(place).into())}>{ words::REMOVE_CHANGE.get(lang) }</button>
            </fieldset>
        }
    };
    let body = html! {
        <div>
            <p class="hint">{ words::CHANGES_HELP.get(lang) }</p>
            <div>{ for (0..count).map(change) }</div>
            <div>{ for scenario.settings_changes.iter().enumerate().map(settings_change) }</div>
            <div class="buttons">
                <button class="btn small" type="button" disabled={full} onclick={add(ReconfigurationMethod::Hand)}>
                    { icon(Icon::Plus) }{ words::CHANGE_BY_HAND.get(lang) }
                </button>
                if reconfigures {
                    <button class="btn small" type="button" disabled={full} onclick={add(ReconfigurationMethod::Log)}>
                        { icon(Icon::Plus) }{ words::CHANGE_BY_LOG.get(lang) }
                    </button>
                }
            </div>
        </div>
    };
    let count = count + scenario.settings_changes.len();
    let extra = html! { <span class="count-pill">{ count.to_string() }</span> };
    render_collapsible(words::CHANGES.get(lang), count > 0, extra, body)
}

#[derive(PartialEq, Properties)]
struct RuleChangeFormProps {
    part: SetupSectionProps,
    place: usize,
    /// Whether the protocol can change its quorum rule through its log.
    reconfigures: bool,
}

#[component]
fn RuleChangeForm(props: &RuleChangeFormProps) -> Html {
    let &RuleChangeFormProps { part: ref props, place, reconfigures } = props;
    let (host, scenario, lang) = (&props.host, &props.scenario.0, props.lang);
    let name = localize(words::CHANGE_N, lang, &[("n", &(place + 1).to_string())]);
    let Some(change) = scenario.changes.get(place) else { return html! { <div /> } };
    let set = host.callback(move |host, change| host.perform(SetupEdit::SetChange(place, change)));
    let at = {
        let change = change.clone();
        set.reform(move |at: Span| PlannedReconfiguration { at: Time(at.0), ..change.clone() })
    };
    let way = {
        let change = change.clone();
        set.reform(move |way: usize| PlannedReconfiguration {
            by: if way == 0 { ReconfigurationMethod::Hand } else { ReconfigurationMethod::Log },
            ..change.clone()
        })
    };
    let weight = |node: NodeId| {
        let (set, change, spec) = (set.clone(), change.clone(), scenario.spec());
        let label =
            format!("{name}: {}", localize(words::WEIGHT_OF, lang, &[("node", &host.node_name(node))]));
        let value = f64::from(change.rule.weight_of(node).0);
        let on_change = Callback::from(move |value: Option<f64>| {
            let mut weights = change.rule.weights().to_vec();
            if let (Some(value), Some(slot)) = (value, weights.get_mut(node.index())) {
                *slot = value as u8;
                set.emit(PlannedReconfiguration {
                    rule: Rule::new(&weights, &spec.default_thresholds(&weights)),
                    ..change.clone()
                });
            }
        });
        html! {
            <label key={node.0} class="change-weight">
                <span aria-hidden="true">{ host.node_name(node) }</span>
                <NumberBox {label} value={Some(value)} min={0.0} max={f64::from(WEIGHT_MAX)} {on_change} />
            </label>
        }
    };
    let remove = host.perform_on_click(SetupEdit::RemoveChange(place).into());
    let ways: Vec<AttrValue> =
        [words::BY_HAND_NOW, words::THROUGH_LOG].map(|word| word.get(lang).into()).to_vec();
    let by_hand = change.by == ReconfigurationMethod::Hand;
    html! {
        <fieldset class="change">
            <legend>{ name.clone() }</legend>
            <div class="row">
                <span class="row-label">{ words::CHANGE_AT.get(lang) }</span>
                <span class="row-control">
                    <TimeInput
                        label={format!("{name}: {}", words::CHANGE_AT.get(lang))}
                        {lang}
                        value={Span(change.at.0)}
                        least={Span(0)}
                        most={scenario.duration}
                        on_change={at}
                    />
                </span>
            </div>
            if reconfigures || !by_hand {
                <SegmentedControl label={name.clone()} options={ways} chosen={Some(usize::from(!by_hand))} on_pick={way} />
            }
            <div class="change-weights">{ for scenario.nodes().map(weight) }</div>
            <button class="text-button" type="button" onclick={remove}>{ words::REMOVE_CHANGE.get(lang) }</button>
        </fieldset>
    }
}
