//! What a live run shows below its weights: the crashes that it survives, its elections, the timing, the network, and the
//! link to a what-if. This module is loaded lazily.

use crate::controls::{Slider, SliderScale};
use crate::host::{Host, PanelProps};
use quorate::model::{Lang, OutageCause, Text, said};
use quorate::scenario::NetworkCondition;
use quorate::session::{Command, Edit, VotesEdit};
use quorate::status::{LiveStatus, ServiceState};
use quorate::verdict::ElectionCount;
use std::cmp::Ordering;
use yew::prelude::*;

/// The text of the figure if it has no value.
const UNKNOWN: &str = "–";
/// Each slider's condition, name and unit, and the value of one step.
const SLIDERS: [(NetworkCondition, Text, &str, u64); 2] = [
    (NetworkCondition::Delay, text!("Extra delay"), " ms", 10),
    (NetworkCondition::Loss, text!("Message loss"), "%", 5),
];

fn render_spare_crashes(host: &Host, status: &LiveStatus, lang: Lang) -> Html {
    let earlier = status.earlier_figures.and_then(|own| own.spare_crashes);
    // A quorum that is too slow to elect a leader survives nothing.
    let now = status.facts.figures.spare_crashes.filter(|_| status.facts.network_cause.is_none());
    let is_electing = status.facts.state == ServiceState::Outage(OutageCause::NoLeader)
        && status.facts.network_cause.is_none();
    let is_stopped = status.facts.state.is_blocked() && !is_electing;
    let (value, trend) = match now {
        None if is_stopped => (said!(lang, "nothing"), Ordering::Less),
        None => (UNKNOWN.to_owned(), Ordering::Equal),
        Some(count) => {
            let value =
                if count == 1 { said!(lang, "1 crash") } else { said!(lang, "{count} crashes", count) };
            // Without a fault, 0 is no warning, because some protocols depend on a single node from the start.
            let is_exhausted = count == 0 && !status.facts.faults.is_empty();
            (value, if is_exhausted { Ordering::Less } else { count.cmp(&earlier.unwrap_or(count)) })
        }
    };
    let tone = match trend {
        Ordering::Greater => "good",
        Ordering::Equal => "",
        Ordering::Less => "bad",
    };
    let earlier =
        earlier.filter(|value| now != Some(*value)).map(|value| said!(lang, "(was {value})", value));
    let essential = now.and(status.facts.figures.essential_node);
    let note = earlier.or(essential.map(|node| said!(lang, "(needs {node})", node = host.node_name(node))));
    html! { <div class={tone}><dt>{ text!("Still survives").get(lang) }</dt><dd><b>{ value }</b>{ " " }<small>{ note }</small></dd></div> }
}

fn render_elections(ElectionCount { total, needless }: ElectionCount, lang: Lang) -> Html {
    let note = (needless > 0).then(|| said!(lang, "({needless} needless)", needless));
    html! { <div class={classes!(note.is_some().then_some("bad"))}><dt>{ text!("Elections").get(lang) }</dt><dd><b>{ total }</b>{ " " }<small>{ note }</small></dd></div> }
}

pub(crate) fn render_conditions(props: &PanelProps) -> Html {
    html! { <Conditions ..props.clone() /> }
}

#[component]
fn Conditions(props @ PanelProps { host, lang, .. }: &PanelProps) -> Html {
    let lang = *lang;
    let figures = host.read(|session| {
        let status = session.status().filter(|_| !session.scenario().clients.is_empty())?;
        let has_quorums = session.are_votes_live() && !session.scenario().thresholds.is_empty();
        has_quorums.then(|| render_spare_crashes(host, status, lang))
    });
    let elections = host.read(|session| Some(render_elections(session.status()?.facts.elections?, lang)));
    let slider = |(condition, name, unit, step): (NetworkCondition, Text, &str, u64)| {
        let value = host
            .read(|session| condition.value_at(session.scenario_at_last_edit(), session.playhead_target()));
        let (text, scale) =
            (format!("{value}{unit}"), SliderScale::Linear { min: 0, max: condition.max() / step });
        let on_change = host.callback(move |host, (steps, gesture): (u64, u32)| {
            host.perform(Command::edit(Edit::Condition(condition, steps * step), Some(gesture)));
        });
        html! {
            <div>
                <span aria-hidden="true">{ name.get(lang) }</span>
                <Slider host={host.clone()} label={name.get(lang)} value={value.div_ceil(step)} {scale} text={text.clone()} {on_change} />
                <span aria-hidden="true">{ text }</span>
            </div>
        }
    };
    let has_sliders = host.read(|session| session.may_edit("faults"));
    // In Present mode, the comparison would interrupt the answer to a question.
    let what_if = host.read(|session| session.can_apply_votes_from_start() && !session.is_presented()).then(|| {
        let onclick = host.perform_on_click(VotesEdit::ApplyFromStart.into()).reform(|event| {
            // This button is about to be removed, so the focus must move.
            crate::platform::dom::focus_soon("live-toggle".to_owned());
            event
        });
        html! { <button class="text-button" type="button" {onclick}>{ text!("What if it had been like this from the start?").get(lang) }</button> }
    });
    html! {
        <>
            <dl class="live-figures">{ figures }{ elections }</dl>
            <div class="live-what-if">{ what_if }</div>
            <super::timing::TimingSection ..props.clone() />
            <div class="live-network">{ for SLIDERS.into_iter().filter(|_| has_sliders).map(slider) }</div>
        </>
    }
}
