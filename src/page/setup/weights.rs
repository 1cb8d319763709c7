//! Numeric inputs for the weights and thresholds, and an analysis of their effects, in a collapsible section below
//! the votes bar.

use super::systems::Systems;
use super::verdict::Verdict;
use super::{PartProps, fold};
use crate::controls::NumberBox;
use crate::host::Host;
use crate::platform::dom;
use crate::words::{self, say};
use quorate::model::{Lang, NodeId};
use quorate::quorum::{self, Rule, WEIGHT_MAX};
use quorate::scenario::{Parameter, Scenario};
use quorate::session::Intent;
use yew::prelude::*;

#[component]
pub(super) fn Weights(props: &PartProps) -> Html {
    let is_asked = props.host.read(|session| session.goal().is_some() && session.may_edit("quorums"));
    fold(words::WEIGHTS.get(props.lang), is_asked, Html::default(), html! { <Numbers ..props.clone() /> })
}

#[component]
fn Numbers(props: &PartProps) -> Html {
    let PartProps { host, scenario: shown, lang, .. } = props;
    let (scenario, lang) = (&shown.0, *lang);
    let rule = scenario.rule();
    let rules = scenario.rules();
    // Weights are not shown when a quorum system replaces weighted voting.
    let phases = if scenario.quorums.is_some() { 0 } else { rule.phases() };
    let powers = use_memo((rules.clone(), phases), |(rules, phases)| powers(rules, *phases));
    // In a protocol without quorums, weights decide nothing.
    let decides = rule.phases() > 0;
    let title = words::WEIGHTS.get(lang);
    let node_row = |node: NodeId| {
        let weight = scenario.weights.get(node.index()).copied().unwrap_or(0);
        let power = decides.then(|| PowerProps {
            text: power_text(&host.name(node), node, &powers, scenario, lang).into(),
            share: strictest(&powers, node, scenario),
        });
        html! {
            <div key={node.0} class="row weight-row" onfocusin={hold(host, Parameter::Weight(node))}>
                <Weight host={host.clone()} {lang} {node} name={host.name(node)} {weight} {power} />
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
        Callback::from(move |_: MouseEvent| host.perform(Intent::Unpin))
    };
    let phase_row = |(phase, word): (usize, &quorate::model::PhaseWord)| {
        let (total, threshold) = (rule.total().0, rule.threshold(phase).0);
        let host = host.clone();
        let on_change = Callback::from(move |value: Option<f64>| {
            if let Some(value) = value {
                host.set(Parameter::Threshold(Some(phase)), value as u64, None);
            }
        });
        let text = threshold_text(&rules, phase, lang);
        let max = f64::from(total.max(threshold).max(1));
        let label = words::capital(&say(words::NEEDS, lang, &[("phase", word.name.get(lang))]));
        html! {
            <div key={phase} class="row threshold-row" onfocusin={hold(&props.host, Parameter::Threshold(Some(phase)))}>
                <span class="row-label">{ words::capital(word.name.get(lang)) }</span>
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
            <Verdict ..props.clone() />
            <Systems ..props.clone() />
        </section>
    }
}

#[derive(Clone, PartialEq, Properties)]
struct WeightProps {
    host: Host,
    lang: Lang,
    node: NodeId,
    weight: u8,
    name: String,
    /// The node's voting power, or `None` if weights have no effect.
    power: Option<PowerProps>,
}

/// The input for a node's weight, next to its voting power.
#[component]
fn Weight(props: &WeightProps) -> Html {
    let WeightProps { host, lang, node, name, weight, power } = props.clone();
    let typed = Callback::from(move |weight: Option<f64>| {
        if let Some(weight) = weight {
            host.set(Parameter::Weight(node), weight as u64, None);
        }
    });
    let label = say(words::WEIGHT_OF, lang, &[("node", &name)]);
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
            if let Some(power) = power { <Power ..power /> }
        </>
    }
}

/// Returns a focus handler that shows the outcome bar for `parameter`.
fn hold(host: &Host, parameter: Parameter) -> Callback<FocusEvent> {
    let host = host.clone();
    Callback::from(move |_| host.handle(parameter, false))
}

/// Formats the threshold of a phase, for the whole cluster or for each group that decides separately.
fn threshold_text(rules: &[Rule], phase: usize, lang: Lang) -> String {
    let needs = |rule: &Rule| {
        let (n, total) = (rule.threshold(phase).to_string(), rule.total().to_string());
        say(words::OF_TOTAL, lang, &[("n", &n), ("total", &total)])
    };
    let mut each: Vec<String> = rules.iter().map(needs).collect();
    each.dedup();
    match each.as_slice() {
        [alike] if rules.len() > 1 => say(words::IN_EACH_GROUP, lang, &[("needs", alike)]),
        _ => each.join(", "),
    }
}

/// Returns each node's voting power in each phase. If groups decide separately, power is measured within the node's
/// group.
fn powers(rules: &[Rule], phases: usize) -> Vec<Vec<f64>> {
    let power = |phase: usize| {
        let each = rules.iter().map(|rule| quorum::power(rule, phase));
        each.reduce(|sum, power| sum.iter().zip(power).map(|(one, other)| one + other).collect())
    };
    (0..phases).filter_map(power).collect()
}

/// The power of a node in the phase with the highest threshold, relative to the most powerful node.
fn strictest(powers: &[Vec<f64>], node: NodeId, scenario: &Scenario) -> f64 {
    let phase = scenario.thresholds.iter().enumerate().max_by_key(|(_, threshold)| **threshold);
    let Some(shares) = phase.and_then(|(phase, _)| powers.get(phase)) else { return 0.0 };
    let most = shares.iter().copied().fold(0.0, f64::max);
    let own = shares.get(node.index()).copied().unwrap_or(0.0);
    if most > 0.0 { own / most } else { 0.0 }
}

fn power_text(name: &str, node: NodeId, powers: &[Vec<f64>], scenario: &Scenario, lang: Lang) -> String {
    let shares = powers.iter().zip(scenario.spec().phases).map(|(power, word)| {
        let share = power.get(node.index()).copied().unwrap_or(0.0);
        let percent = format!("{} %", words::number(share * 100.0, 1));
        say(words::POWER_PART, lang, &[("percent", &percent), ("phase", &words::within(word.name.get(lang)))])
    });
    let between = lang.marks().comma;
    let list = shares.collect::<Vec<_>>().join(between);
    say(words::POWER_OF, lang, &[("node", name), ("list", &list)])
}

#[derive(Clone, PartialEq, Properties)]
struct PowerProps {
    text: AttrValue,
    share: f64,
}

/// Shows how often a node's vote is decisive.
#[component]
fn Power(props: &PowerProps) -> Html {
    let node = use_node_ref();
    let percent = (props.share * 1_000.0).round() / 10.0;
    {
        let node = node.clone();
        use_effect_with(percent.to_string(), move |percent| {
            dom::set_property(&node, "--fill", &format!("{percent}%"));
        });
    }
    html! {
        <span ref={node} class={classes!("power", (props.share == 0.0).then_some("idle"))} role="img" aria-label={props.text.clone()} title={props.text.clone()} />
    }
}
