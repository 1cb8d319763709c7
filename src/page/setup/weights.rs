//! An analysis of the weights and thresholds, in a collapsible section: each node's voting power, what the quorums
//! guarantee, and other quorum systems.

use super::systems::QuorumSystemsSection;
use super::verdict::QuorumVerdicts;
use super::{SetupSectionProps, render_collapsible};
use crate::platform::dom::use_css_property;
use crate::words::{self, localize};
use quorate::model::{Lang, NodeId};
use quorate::quorum::{self, Rule};
use quorate::scenario::Scenario;
use yew::prelude::*;

#[component]
pub(super) fn WeightsSection(props: &SetupSectionProps) -> Html {
    let is_asked = props.host.read(|session| session.goal().is_some() && session.may_edit("quorums"));
    render_collapsible(
        words::WEIGHTS.get(props.lang),
        is_asked,
        Html::default(),
        html! { <WeightsAnalysis ..props.clone() /> },
    )
}

#[component]
fn WeightsAnalysis(props: &SetupSectionProps) -> Html {
    let SetupSectionProps { host, scenario: shown, lang, .. } = props;
    let (scenario, lang) = (&shown.0, *lang);
    let rule = scenario.rule();
    let rules = scenario.rules();
    // Weights are not shown when a quorum system replaces weighted voting.
    let phases = if scenario.quorums.is_some() { 0 } else { rule.phases() };
    let powers = use_memo((rules.clone(), phases), |(rules, phases)| voting_powers(rules, *phases));
    let title = words::WEIGHTS.get(lang);
    let node_row = |node: NodeId| {
        let name = host.node_name(node);
        let text = describe_voting_power(&name, node, &powers, scenario, lang);
        html! {
            <div key={node.0} class="row weight-row">
                <span class="node-chip">{ name }</span>
                <VotingPowerBar {text} share={relative_voting_power(&powers, node, scenario)} />
            </div>
        }
    };
    let many = scenario.weights.len() > 9;
    html! {
        <section class="part weights" aria-label={title}>
            if phases > 0 {
                <h3>{ words::VOTING_POWER.get(lang) }</h3>
                <div class={classes!("weight-list", many.then_some("many"))} tabindex={many.then_some("0")} role="group" aria-label={words::VOTING_POWER.get(lang)}>
                    { for scenario.nodes().map(node_row) }
                </div>
            }
            <QuorumVerdicts ..props.clone() />
            <QuorumSystemsSection ..props.clone() />
        </section>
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
    let percent = (props.share * 1_000.0).round() / 10.0;
    let node = use_css_property("--fill", format!("{percent}%"));
    html! {
        <span ref={node} class={classes!("power", (props.share == 0.0).then_some("idle"))} role="img" aria-label={props.text.clone()} title={props.text.clone()} />
    }
}
