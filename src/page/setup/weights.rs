//! Numeric inputs for the weights and thresholds, and an analysis of their effects, in a collapsible section below
//! the votes bar.

use super::systems::QuorumSystemsSection;
use super::verdict::QuorumVerdicts;
use super::{SetupSectionProps, render_collapsible};
use crate::controls::NumberBox;
use crate::host::Host;
use crate::platform::dom;
use crate::words::{self, localize};
use quorate::model::{Lang, NodeId};
use quorate::quorum::{self, Rule, WEIGHT_MAX};
use quorate::scenario::{Parameter, Scenario};
use quorate::session::VotesEdit;
use yew::prelude::*;

#[component]
pub(super) fn WeightsSection(props: &SetupSectionProps) -> Html {
    let is_asked = props.host.read(|session| session.goal().is_some() && session.may_edit("quorums"));
    render_collapsible(
        words::WEIGHTS.get(props.lang),
        is_asked,
        Html::default(),
        html! { <WeightsForm ..props.clone() /> },
    )
}

#[component]
fn WeightsForm(props: &SetupSectionProps) -> Html {
    let SetupSectionProps { host, scenario: shown, lang, .. } = props;
    let (scenario, lang) = (&shown.0, *lang);
    let rule = scenario.rule();
    let rules = scenario.rules();
    // Weights are not shown when a quorum system replaces weighted voting.
    let phases = if scenario.quorums.is_some() { 0 } else { rule.phases() };
    let powers = use_memo((rules.clone(), phases), |(rules, phases)| voting_powers(rules, *phases));
    // In a protocol without quorums, weights decide nothing.
    let decides = rule.phases() > 0;
    let title = words::WEIGHTS.get(lang);
    let node_row = |node: NodeId| {
        let weight = scenario.weights.get(node.index()).copied().unwrap_or(0);
        let power = decides.then(|| VotingPowerBarProps {
            text: describe_voting_power(&host.node_name(node), node, &powers, scenario, lang).into(),
            share: relative_voting_power(&powers, node, scenario),
        });
        html! {
            <div key={node.0} class="row weight-row" onfocusin={show_outcomes_on_focus(host, Parameter::Weight(node))}>
                <WeightInput host={host.clone()} {lang} {node} name={host.node_name(node)} {weight} {power} />
            </div>
        }
    };
    let many = scenario.weights.len() > 9;
    let usual = match scenario.spec().byzantine {
        Some(_) => [words::TWO_THIRDS, words::TWO_THIRDS_HELP],
        None => [words::MAJORITIES, words::MAJORITIES_HELP],
    };
    let majorities = {
        let host = host.clone();
        Callback::from(move |_: MouseEvent| host.perform(VotesEdit::ResetThresholds))
    };
    let phase_row = |(phase, word): (usize, &quorate::model::PhaseSpec)| {
        let (total, threshold) = (rule.total().0, rule.threshold(phase).0);
        let host = host.clone();
        let on_change = Callback::from(move |value: Option<f64>| {
            if let Some(value) = value {
                host.set_parameter(Parameter::Threshold(Some(phase)), value as u64, None);
            }
        });
        let text = threshold_text(&rules, phase, lang);
        let max = f64::from(total.max(threshold).max(1));
        let label = words::capitalize(&localize(words::NEEDS, lang, &[("phase", word.name.get(lang))]));
        html! {
            <div key={phase} class="row threshold-row" onfocusin={show_outcomes_on_focus(&props.host, Parameter::Threshold(Some(phase)))}>
                <span class="row-label">{ words::capitalize(word.name.get(lang)) }</span>
                <span class="row-value">{ text }</span>
                <span class="row-control">if !word.is_unanimous() {
                    <NumberBox {label} value={Some(f64::from(threshold))} min={1.0} {max} {on_change} />
                }</span>
            </div>
        }
    };
    html! {
        <section class="part weights" aria-label={title}>
            if scenario.quorums.is_none() {
                <div class={classes!("weight-list", many.then_some("many"))} tabindex={many.then_some("0")} role="group" aria-label={title}>
                    { for scenario.nodes().map(node_row) }
                </div>
                <div class="thresholds">{ for scenario.spec().phases.iter().enumerate().map(phase_row) }</div>
                if decides {
                    <button class="text-button" type="button" title={usual[1].get(lang)} onclick={majorities}>{ usual[0].get(lang) }</button>
                }
            }
            <QuorumVerdicts ..props.clone() />
            <QuorumSystemsSection ..props.clone() />
        </section>
    }
}

#[derive(Clone, PartialEq, Properties)]
struct WeightInputProps {
    host: Host,
    lang: Lang,
    node: NodeId,
    weight: u8,
    name: String,
    /// The node's voting power, or `None` if weights have no effect.
    power: Option<VotingPowerBarProps>,
}

/// The input for a node's weight, next to its voting power.
#[component]
fn WeightInput(props: &WeightInputProps) -> Html {
    let WeightInputProps { host, lang, node, name, weight, power } = props.clone();
    let typed = Callback::from(move |weight: Option<f64>| {
        if let Some(weight) = weight {
            host.set_parameter(Parameter::Weight(node), weight as u64, None);
        }
    });
    let label = localize(words::WEIGHT_OF, lang, &[("node", &name)]);
    html! {
        <>
            <span class="node-chip">{ name }</span>
            <NumberBox
                {label}
                value={Some(f64::from(weight))}
                min={0.0}
                max={f64::from(WEIGHT_MAX)}
                on_change={typed}
            />
            if let Some(power) = power { <VotingPowerBar ..power /> }
        </>
    }
}

/// Returns a focus handler that shows the outcome bar for `parameter`.
fn show_outcomes_on_focus(host: &Host, parameter: Parameter) -> Callback<FocusEvent> {
    let host = host.clone();
    Callback::from(move |_| host.set_active_parameter(parameter, false))
}

/// Formats the threshold of a phase, for the whole cluster or for each group that decides separately.
fn threshold_text(rules: &[Rule], phase: usize, lang: Lang) -> String {
    let needs = |rule: &Rule| {
        let (n, total) = (rule.threshold(phase).to_string(), rule.total().to_string());
        localize(words::OF_TOTAL, lang, &[("n", &n), ("total", &total)])
    };
    let mut each: Vec<String> = rules.iter().map(needs).collect();
    each.dedup();
    match each.as_slice() {
        [alike] if rules.len() > 1 => localize(words::IN_EACH_GROUP, lang, &[("needs", alike)]),
        _ => each.join(", "),
    }
}

/// Returns each node's voting power in each phase. If groups decide separately, power is measured within the node's
/// group.
fn voting_powers(rules: &[Rule], phases: usize) -> Vec<Vec<f64>> {
    let power = |phase: usize| {
        let each = rules.iter().map(|rule| quorum::power(rule, phase));
        each.reduce(|sum, power| sum.iter().zip(power).map(|(one, other)| one + other).collect())
    };
    (0..phases).filter_map(power).collect()
}

/// The power of a node in the phase with the highest threshold, relative to the most powerful node.
fn relative_voting_power(powers: &[Vec<f64>], node: NodeId, scenario: &Scenario) -> f64 {
    let phase = scenario.thresholds.iter().enumerate().max_by_key(|(_, threshold)| **threshold);
    let Some(shares) = phase.and_then(|(phase, _)| powers.get(phase)) else { return 0.0 };
    let most = shares.iter().copied().fold(0.0, f64::max);
    let own = shares.get(node.index()).copied().unwrap_or(0.0);
    if most > 0.0 { own / most } else { 0.0 }
}

fn describe_voting_power(
    name: &str,
    node: NodeId,
    powers: &[Vec<f64>],
    scenario: &Scenario,
    lang: Lang,
) -> String {
    let shares = powers.iter().zip(scenario.spec().phases).map(|(power, word)| {
        let share = power.get(node.index()).copied().unwrap_or(0.0);
        let percent = format!("{} %", words::format_number(share * 100.0, 1));
        localize(
            words::POWER_PART,
            lang,
            &[("percent", &percent), ("phase", &words::mid_sentence_case(word.name.get(lang)))],
        )
    });
    let between = lang.marks().comma;
    let list = shares.collect::<Vec<_>>().join(between);
    localize(words::POWER_OF, lang, &[("node", name), ("list", &list)])
}

#[derive(Clone, PartialEq, Properties)]
struct VotingPowerBarProps {
    text: AttrValue,
    share: f64,
}

/// Shows how often a node's vote is decisive.
#[component]
fn VotingPowerBar(props: &VotingPowerBarProps) -> Html {
    let node = use_node_ref();
    let percent = (props.share * 1_000.0).round() / 10.0;
    {
        let node = node.clone();
        use_effect_with(percent.to_string(), move |percent| {
            dom::set_css_property(&node, "--fill", &format!("{percent}%"));
        });
    }
    html! {
        <span ref={node} class={classes!("power", (props.share == 0.0).then_some("idle"))} role="img" aria-label={props.text.clone()} title={props.text.clone()} />
    }
}
