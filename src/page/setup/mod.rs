//! The setup, which the Details view adds to the column. It edits everything else that determines a run.

pub(crate) mod recording;

mod byzantine_verdict;
mod changes;
mod clients;
mod deciding;
mod delay;
mod network;
mod protocol;
mod run;
mod settings;
mod strategy;
mod systems;
mod verdict;
mod weights;

pub(crate) use deciding::render_deciding_settings;
pub(crate) use delay::DelayEditor;
pub(crate) use verdict::SpecById;

use crate::controls::{Slider, SliderScale};
use crate::host::{ByAddress, Host, PanelProps};
use crate::platform::dom;
use quorate::model::Lang;
use quorate::scenario::Goal;
use quorate::verdict::Finding;
use std::rc::Rc;
use yew::prelude::*;

/// The props shared by the panel's sections. A section is rendered again only if the scenario changes.
#[derive(Clone, PartialEq, Properties)]
pub(crate) struct SetupSectionProps {
    pub(crate) host: Host,
    pub(crate) scenario: ByAddress,
    pub(crate) lang: Lang,
    /// The run's worst failure, which is used in the verdict on the quorum rule.
    #[prop_or_default]
    pub(crate) trouble: Option<Finding>,
}

#[component]
pub(crate) fn SetupPanel(props: &PanelProps) -> Html {
    let scenario = ByAddress(props.host.read(|session| Rc::clone(session.focused().scenario())));
    let part = SetupSectionProps { host: props.host.clone(), scenario, lang: props.lang, trouble: None };
    let trouble = props.host.read(|session| session.focused().verdict().failure());
    // While a goal is active, scroll to the first section that the goal lets the user edit.
    let goal = props.host.read(|session| {
        let fields = |goal: &Goal| goal.solution.fields().map(str::to_owned).collect::<Vec<_>>();
        session.trial().map(|(goal, trial)| (trial.step, fields(goal)))
    });
    let fields = goal.as_ref().map(|(_, fields)| fields.clone()).unwrap_or_default();
    use_effect_with(goal, |goal| {
        if goal.is_some() {
            dom::run_after(60, || dom::scroll_into_view_if_needed(EDITABLE_SECTION_ID));
        }
    });
    if part.scenario.0.recording.is_some() {
        return html! { <crate::setup::recording::RecordingInfo ..part /> };
    }
    let mut is_found = false;
    let mut place = |own: &[&str], inside: Html| {
        let may = fields.iter().any(|field| own.contains(&field.as_str()));
        let id = (may && !is_found).then_some(EDITABLE_SECTION_ID);
        is_found |= may;
        html! { <div {id} class={classes!("place", may.then_some("may"))}>{ inside }</div> }
    };
    html! {
        <div class="setup">
            { place(&[], html! { <protocol::ProtocolSection ..part.clone() /> }) }
            { place(&["flaws"], html! { <settings::FlawsSection ..part.clone() /> }) }
            { place(&["quorums"], html! { <weights::WeightsSection ..SetupSectionProps { trouble, ..part.clone() } /> }) }
            { place(&[], html! { <changes::RuleChangesSection ..part.clone() /> }) }
            { place(&["network", "disk", "clocks"], html! { <network::NetworkSection ..part.clone() /> }) }
            { place(&["settings"], html! { <><settings::TimingSection ..part.clone() /><settings::SwitchesSection ..part.clone() /></> }) }
            { place(&["clients"], html! { <clients::ClientsSection ..part.clone() /> }) }
            { place(&["seed", "duration", "timers"], html! { <run::RunSection ..part /> }) }
        </div>
    }
}

/// The DOM ID of the first section that the active goal lets the user edit.
const EDITABLE_SECTION_ID: &str = "may-change";

#[derive(Clone, PartialEq, Properties)]
struct CollapsibleSectionProps {
    title: AttrValue,
    open: bool,
    extra: Html,
    children: Html,
}

/// A collapsible section. Its content is created when it is first expanded.
#[component]
fn CollapsibleSection(props: &CollapsibleSectionProps) -> Html {
    let was_opened = use_state_eq(|| props.open);
    let onclick = Callback::from(was_opened.setter()).reform(|_: MouseEvent| true);
    html! {
        <details class="fold" open={props.open}>
            <summary {onclick}><h2>{ &props.title }</h2><span class="fold-extra">{ props.extra.clone() }</span></summary>
            <div class="fold-body">if *was_opened || props.open { { props.children.clone() } }</div>
        </details>
    }
}

/// Renders a collapsible section, with `extra` at the end of its heading.
pub(crate) fn render_collapsible(title: &str, open: bool, extra: Html, body: Html) -> Html {
    html! { <CollapsibleSection title={title.to_owned()} {open} {extra}>{ body }</CollapsibleSection> }
}

/// Renders a row with a label, a formatted value and the control that sets the value.
pub(crate) fn render_setting_row(
    label: impl Into<AttrValue>,
    value: impl Into<AttrValue>,
    control: Html,
) -> Html {
    html! {
        <div class="row">
            <span class="row-label">{ label.into() }</span>
            <span class="row-value">{ value.into() }</span>
            <span class="row-control">{ control }</span>
        </div>
    }
}

/// Renders a setting's row with a slider, and `text` as its value. The slider's label starts with the setting's `owner`.
pub(crate) fn render_slider_row(
    host: &Host,
    owner: Option<&str>,
    name: &str,
    value: u64,
    text: String,
    scale: SliderScale,
    on_change: Callback<(u64, u32)>,
) -> Html {
    let label = owner.map_or_else(|| name.to_owned(), |owner| format!("{owner}: {name}"));
    let slider =
        html! { <Slider host={host.clone()} {label} {value} {scale} text={text.clone()} {on_change} /> };
    render_setting_row(name.to_owned(), text, slider)
}
