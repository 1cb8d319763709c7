//! Controls for quorum systems other than weighted voting. The user can compare the costs of well-known systems or
//! write custom rules.

use super::strategy::StrategySection;
use super::{SetupSectionProps, render_collapsible};
use crate::controls::{Picker, TextBox};
use crate::host::{ByAddress, Host};
use crate::platform::worker::{WorkerEvent, WorkerHandle};
use crate::words::{self, localize};
use quorate::draw::round;
use quorate::model::{Lang, NodeId, NodeSet, Text};
use quorate::quorum::WellKnownSystem;
use quorate::scenario::{Quorums, Scenario, to_json};
use quorate::session::SetupEdit;
use quorate::sim::Network;
use quorate::task::{self, QuorumSystemCost, QuorumSystemsRequest, TaskReport, TaskRequest};
use std::rc::Rc;
use yew::prelude::*;

/// Returns the name of a quorum system, where `None` means weighted voting.
fn system_name(system: Option<&WellKnownSystem>, lang: Lang) -> String {
    let sum = |list: &[usize]| list.iter().map(usize::to_string).collect::<Vec<_>>().join(" + ");
    let (text, a, b) = match system {
        None => (words::SYSTEM_VOTES, String::new(), String::new()),
        Some(WellKnownSystem::Grid { rows, columns }) => {
            (words::SYSTEM_GRID, rows.to_string(), columns.to_string())
        }
        Some(WellKnownSystem::Tree { levels }) => (words::SYSTEM_TREE, levels.to_string(), String::new()),
        Some(WellKnownSystem::Hierarchy { branches }) => {
            let nodes = branches.iter().skip(1).product::<usize>();
            (
                words::SYSTEM_GROUPS,
                branches.first().map_or_else(String::new, usize::to_string),
                nodes.to_string(),
            )
        }
        Some(WellKnownSystem::Wall { rows }) => (words::SYSTEM_WALL, sum(rows), String::new()),
        Some(WellKnownSystem::Wheel { .. }) => (words::SYSTEM_WHEEL, String::new(), String::new()),
        Some(WellKnownSystem::Plane { .. }) => (words::SYSTEM_PLANE, String::new(), String::new()),
        Some(WellKnownSystem::Sites { .. }) => (words::SYSTEM_SITES, String::new(), String::new()),
    };
    localize(text, lang, &[("a", &a), ("b", &b)])
}

/// Returns a description of which sets of nodes form a quorum in a well-known quorum system.
const fn rule_description(system: &WellKnownSystem) -> Text {
    match system {
        WellKnownSystem::Grid { .. } => words::RULE_GRID,
        WellKnownSystem::Tree { .. } => words::RULE_TREE,
        WellKnownSystem::Hierarchy { .. } => words::RULE_GROUPS,
        WellKnownSystem::Wall { .. } => words::RULE_WALL,
        WellKnownSystem::Wheel { .. } => words::RULE_WHEEL,
        WellKnownSystem::Plane { .. } => words::RULE_PLANE,
        WellKnownSystem::Sites { .. } => words::RULE_SITES,
    }
}

/// Renders nodes in the rows and groups of their quorum system.
pub(super) fn render_node_groups(rows: &[Vec<NodeSet>], node: &dyn Fn(NodeId) -> Html) -> Html {
    let group = |group: &NodeSet| html! { <span class="quorum-group">{ for group.iter().map(node) }</span> };
    rows.iter().map(|row| html! { <div class="quorum-row">{ for row.iter().map(group) }</div> }).collect()
}

/// Returns a scenario with only the fields that affect the costs of quorum systems, so that other edits do not
/// trigger a recomputation.
pub(super) fn scenario_for_costs(scenario: &Scenario) -> Scenario {
    let plain = Scenario::plain(scenario.entry, scenario.weights.len());
    Scenario {
        weights: scenario.weights.clone(),
        thresholds: scenario.thresholds.clone(),
        settings: scenario.settings.clone(),
        network: Network { delay: scenario.network.delay.clone(), ..plain.network.clone() },
        ..plain
    }
}

/// Shows the run's quorum system. It replaces the weights, which have no effect when a quorum system is set.
#[component]
pub(super) fn QuorumSystemDiagram(props: &SetupSectionProps) -> Html {
    let (scenario, lang) = (&props.scenario.0, props.lang);
    let node =
        |node: NodeId| html! { <span key={node.0} class="node-chip">{ props.host.node_name(node) }</span> };
    match &scenario.quorums {
        Some(Quorums::System(system)) => {
            html! {
                <>
                    <div class="quorum-rows" role="img" aria-label={system_name(Some(system), lang)}>{ render_node_groups(&system.groups(), &node) }</div>
                    <p class="hint">{ rule_description(system).get(lang) }</p>
                </>
            }
        }
        Some(Quorums::Rules(own)) => {
            let phases = scenario.spec().phases.iter();
            let row = |phase: &quorate::model::PhaseSpec| {
                let rule = own.iter().find(|(id, _)| *id == phase.id).map(|(_, rule)| rule.to_string());
                let rule = rule.unwrap_or_else(|| words::SYSTEM_VOTES.get(lang).to_owned());
                super::render_setting_row(
                    words::capitalize(phase.name.get(lang)),
                    "",
                    html! { <code class="quorum-rule">{ rule }</code> },
                )
            };
            phases.map(row).collect()
        }
        None => Html::default(),
    }
}

/// A picker that offers weighted voting and the quorum systems for this cluster size.
#[component]
pub(super) fn QuorumSystemPicker(props: &SetupSectionProps) -> Html {
    let (scenario, lang) = (&props.scenario.0, props.lang);
    let all = use_memo(props.scenario.clone(), |scenario| available_systems(&scenario.0));
    let mut options: Vec<AttrValue> =
        all.iter().map(|system| system_name(system.as_ref(), lang).into()).collect();
    let chosen = selected_index(scenario, &all).unwrap_or_else(|| {
        options.push(words::SYSTEM_WRITTEN.get(lang).into());
        all.len()
    });
    html! { <Picker label={words::SYSTEM.get(lang)} {options} {chosen} on_pick={select_system_callback(&props.host, &all)} /> }
}

/// Returns `None` for weighted voting, followed by the quorum systems that fit the scenario's size.
fn available_systems(scenario: &Scenario) -> Vec<Option<WellKnownSystem>> {
    std::iter::once(None).chain(task::comparable_quorum_systems(scenario).into_iter().map(Some)).collect()
}

/// Returns the index of the scenario's quorum system in `all`, or `None` if the scenario has custom rules.
fn selected_index(scenario: &Scenario, all: &[Option<WellKnownSystem>]) -> Option<usize> {
    match &scenario.quorums {
        None => Some(0),
        Some(Quorums::System(own)) => all.iter().position(|system| system.as_ref() == Some(own)),
        Some(Quorums::Rules(_)) => None,
    }
}

fn select_system_callback(host: &Host, all: &[Option<WellKnownSystem>]) -> Callback<usize> {
    let (host, all) = (host.clone(), all.to_vec());
    Callback::from(move |index: usize| {
        if let Some(system) = all.get(index).cloned() {
            host.perform(SetupEdit::Quorums(system.map(Quorums::System)));
        }
    })
}

/// A collapsible section with the other quorum systems that the protocol can use. It is empty if the protocol has
/// no cluster-wide quorums.
#[component]
pub(super) fn QuorumSystemsSection(props: &SetupSectionProps) -> Html {
    let (scenario, lang) = (&props.scenario.0, props.lang);
    if scenario.deciding().is_empty() {
        return Html::default();
    }
    render_collapsible(
        words::OTHER_SYSTEMS.get(lang),
        false,
        Html::default(),
        html! { <QuorumSystemComparison ..props.clone() /> },
    )
}

/// A chart and a table of the costs of the quorum systems for this cluster size.
#[component]
fn QuorumSystemComparison(props: &SetupSectionProps) -> Html {
    let (scenario, lang) = (&props.scenario.0, props.lang);
    let all = use_memo(props.scenario.clone(), |scenario| available_systems(&scenario.0));
    let costs = use_state(|| Rc::new(Vec::new()));
    {
        let costs = costs.setter();
        let document = to_json(&scenario_for_costs(scenario));
        use_effect_with(document, move |document| {
            let document = document.clone();
            let job =
                WorkerHandle::start(&TaskRequest::Systems(QuorumSystemsRequest { document }), move |event| {
                    if let WorkerEvent::Report(response) = event
                        && let TaskReport::Systems(report) = response.report
                    {
                        costs.set(Rc::new(report.costs));
                    }
                });
            move || drop(job)
        });
    }
    let (chosen, choose) = (selected_index(scenario, &all), select_system_callback(&props.host, &all));
    let row = |(place, system): (usize, &Option<WellKnownSystem>)| {
        let cost = costs.get(place);
        let choose = choose.reform(move |_: MouseEvent| place);
        let load = cost
            .and_then(|cost| cost.load)
            .map(|load| format!("{} %", words::format_number(load * 100.0, 0)));
        html! {
            <tr key={place}>
                <td><button class="text-button" type="button" aria-pressed={(chosen == Some(place)).to_string()} onclick={choose}>{ system_name(system.as_ref(), lang) }</button></td>
                <td>{ load.unwrap_or_else(|| "…".into()) }</td>
                <td>{ cost.map_or_else(|| "…".into(), |cost| format!("{} ms", words::format_number(cost.wait, 1))) }</td>
                <td>{ cost.map_or_else(|| "…".into(), |cost| cost.failures.to_string()) }</td>
            </tr>
        }
    };
    html! {
        <>
            <p class="hint">{ words::SYSTEMS_LEAD.get(lang) }</p>
            <CostChart names={all.iter().map(|system| system_name(system.as_ref(), lang)).collect::<Vec<_>>()} costs={(*costs).clone()} {chosen} on_choose={choose.clone()} {lang} />
            <table class="systems">
                <thead><tr>
                    <th>{ words::SYSTEM.get(lang) }</th>
                    <th title={words::LOAD_HELP.get(lang)}>{ words::LOAD.get(lang) }</th>
                    <th title={words::WAIT_HELP.get(lang)}>{ words::WAIT.get(lang) }</th>
                    <th title={words::FAILURES_HELP.get(lang)}>{ words::FAILURES.get(lang) }</th>
                </tr></thead>
                <tbody>{ for all.iter().enumerate().map(row) }</tbody>
            </table>
            <CustomRulesEditor ..props.clone() />
            <StrategySection ..props.clone() />
        </>
    }
}

#[derive(Clone, PartialEq, Properties)]
struct CostChartProps {
    names: Vec<String>,
    costs: Rc<Vec<QuorumSystemCost>>,
    chosen: Option<usize>,
    on_choose: Callback<usize>,
    lang: Lang,
}

/// The width of the quorum system cost chart, in SVG user units.
const CHART_WIDTH: f64 = 300.0;
const CHART_HEIGHT: f64 = 150.0;
const PLOT_LEFT: f64 = 34.0;
const PLOT_BOTTOM: f64 = 128.0;

/// A scatter plot of the load on the busiest node against the time that a quorum takes to reply.
#[component]
fn CostChart(props: &CostChartProps) -> Html {
    let CostChartProps { names, costs, chosen, on_choose, lang } = props;
    let points: Vec<(usize, f64, f64)> =
        costs.iter().enumerate().filter_map(|(place, cost)| Some((place, cost.load?, cost.wait))).collect();
    let waits = || points.iter().map(|(.., wait)| *wait);
    let (least, most) = (waits().fold(f64::INFINITY, f64::min), waits().fold(0.0, f64::max));
    let room = (most - least).max(1.0) * 0.15;
    let (least, most) = (least - room, most + room);
    let x = |load: f64| PLOT_LEFT + load * (CHART_WIDTH - PLOT_LEFT - 10.0);
    let y = |wait: f64| PLOT_BOTTOM - (wait - least) / (most - least) * (PLOT_BOTTOM - 12.0);
    let dot = |(place, load, wait): &(usize, f64, f64)| {
        let (place, is_chosen) = (*place, *chosen == Some(*place));
        let onclick = on_choose.reform(move |_: MouseEvent| place);
        let r = if is_chosen { "7" } else { "5" };
        html! { <circle key={place} class={classes!("system", is_chosen.then_some("chosen"))} cx={round(x(*load))} cy={round(y(*wait))} {r} {onclick}><title>{ names.get(place).cloned() }</title></circle> }
    };
    // The selected system is drawn last so that it appears on top.
    let (above, below): (Vec<_>, Vec<_>) = points.iter().partition(|(place, ..)| *chosen == Some(*place));
    html! {
        <figure class="systems-chart">
            <svg viewBox={format!("0 0 {CHART_WIDTH} {CHART_HEIGHT}")} role="img" aria-label={words::TRADE_OFF.get(*lang)}>
                <path class="axis" d={format!("M{PLOT_LEFT} 8V{PLOT_BOTTOM}H{}", CHART_WIDTH - 6.0)} />
                <text x={CHART_WIDTH.to_string()} y={(CHART_HEIGHT - 6.0).to_string()} text-anchor="end">{ words::LOAD_AXIS.get(*lang) }</text>
                <text x={PLOT_LEFT.to_string()} y={(CHART_HEIGHT - 6.0).to_string()}>{ "0 %" }</text>
                if !points.is_empty() {
                    <text x={(PLOT_LEFT - 4.0).to_string()} y="16" text-anchor="end">{ words::format_number(most, 1) }</text>
                    <text x={(PLOT_LEFT - 4.0).to_string()} y={PLOT_BOTTOM.to_string()} text-anchor="end">{ words::format_number(least, 1) }</text>
                    <text x={(PLOT_LEFT + 5.0).to_string()} y="16">{ words::WAIT_AXIS.get(*lang) }</text>
                }
                { for below.into_iter().map(dot) }
                { for above.into_iter().map(dot) }
            </svg>
        </figure>
    }
}

/// The editor for custom quorum rules, with one text box per phase.
#[component]
fn CustomRulesEditor(props: &SetupSectionProps) -> Html {
    let (scenario, lang) = (&props.scenario.0, props.lang);
    let rule_error = use_state_eq(|| None::<String>);
    let rule = scenario.rule();
    let written = |index: usize| rule.phase_expr(index).map(ToString::to_string).unwrap_or_default();
    let row = |(index, phase): (usize, &quorate::model::PhaseSpec)| {
        let (host, rule_error, shown) =
            (props.host.clone(), rule_error.setter(), ByAddress(Rc::clone(scenario)));
        let on_change =
            Callback::from(move |text: String| match Quorums::with_rule(&shown.0, index, &text) {
                Ok(quorums) => {
                    rule_error.set(None);
                    host.perform(SetupEdit::Quorums(quorums));
                }
                Err(error) => rule_error.set(Some(error.sentence(lang))),
            });
        let label = words::capitalize(phase.name.get(lang));
        html! {
            <div key={phase.id} class="row">
                <span class="row-label">{ label.clone() }</span>
                <TextBox class="text-box quorum-rule" {label} placeholder={words::SYSTEM_VOTES.get(lang)} value={written(index)} {on_change} />
            </div>
        }
    };
    let phases = scenario.spec().phases.iter().enumerate().filter(|(_, phase)| !phase.is_unanimous());
    html! {
        <>
            <p class="hint own-rules">{ words::OWN_RULES.get(lang) }</p>
            { for phases.map(row) }
            if let Some(why) = &*rule_error { <p class="trouble" role="alert">{ why }</p> }
        </>
    }
}
