//! Shows the optimal quorum selection strategy: how often each quorum is used, and the resulting load on each node.

use super::SetupSectionProps;
use super::systems::{render_node_groups, scenario_for_costs};
use crate::controls::{FillBar, NumberBox};
use crate::host::Host;
use crate::platform::worker::{WorkerEvent, WorkerHandle};
use crate::words::{self, localize};
use quorate::model::{Lang, NodeId};
use quorate::scenario::{Quorums, Scenario, to_json};
use quorate::task::{
    OptimalStrategy, OptimalStrategyRequest, QuorumUsage, TaskReport, TaskRequest, workload_phases,
};
use yew::prelude::*;

#[component]
pub(super) fn StrategySection(props: &SetupSectionProps) -> Html {
    let (scenario, lang) = (&props.scenario.0, props.lang);
    let (first, failures) = (use_state_eq(|| 0.0), use_state_eq(|| 0.0));
    let phases = workload_phases(scenario.spec());
    let has_two = phases[0] != phases[1];
    let order = OptimalStrategyRequest {
        document: to_json(&Scenario { quorums: scenario.quorums.clone(), ..scenario_for_costs(scenario) }),
        first: if has_two { *first / 100.0 } else { 0.0 },
        failures: *failures as u32,
    };
    let answer = use_state(|| None::<(OptimalStrategyRequest, TaskReport)>);
    let setter = answer.setter();
    use_effect_with(order.clone(), move |order| {
        let order = order.clone();
        let job = WorkerHandle::start(&TaskRequest::Strategy(order.clone()), move |event| {
            if let WorkerEvent::Report(response) = event {
                setter.set(Some((order.clone(), response.report)));
            }
        });
        move || drop(job)
    });
    let shown = match answer.as_ref().filter(|(of, _)| *of == order) {
        Some((_, TaskReport::Strategy(best))) => render_strategy(&props.host, best, scenario, lang),
        Some((_, TaskReport::Refused(why))) => {
            html! { <p class="hint" role="status">{ why.get(lang).to_owned() }</p> }
        }
        Some(_) | None => html! { <p class="hint">{ "…" }</p> },
    };
    let phase = scenario.spec().phases.get(phases[0]).map_or("", |phase| phase.name.get(lang));
    html! {
        <section class="strategy" aria-label={words::STRATEGY.get(lang)}>
            <h3>{ words::STRATEGY.get(lang) }</h3>
            <p class="hint">{ words::STRATEGY_LEAD.get(lang) }</p>
            if has_two { { render_number_row(localize(words::STRATEGY_SHARE, lang, &[("phase", phase)]), &first, 100.0) } }
            { render_number_row(words::STRATEGY_FAILURES.get(lang).to_owned(), &failures, scenario.weights.len() as f64) }
            { shown }
        </section>
    }
}

/// Renders a row with an input for an integer from 0 to `max`.
fn render_number_row(label: String, value: &UseStateHandle<f64>, max: f64) -> Html {
    let setter = value.setter();
    let on_change = Callback::from(move |value: Option<f64>| setter.set(value.unwrap_or(0.0).round()));
    html! {
        <div class="row">
            <span class="row-label">{ label.clone() }</span>
            <NumberBox {label} value={Some(**value)} min={0.0} {max} {on_change} />
        </div>
    }
}

fn render_strategy(host: &Host, best: &OptimalStrategy, scenario: &Scenario, lang: Lang) -> Html {
    let percent = |share: f64| format!("{} %", words::format_number(share * 100.0, usize::from(share < 0.1)));
    let groups = match &scenario.quorums {
        Some(Quorums::System(system)) => system.groups(),
        Some(Quorums::Rules(_)) | None => vec![vec![scenario.deciding()]],
    };
    let node = |node: NodeId| {
        let load = best.load_of(node);
        html! {
            <span key={node.0} class="strategy-node">
                <FillBar class="node-chip" share={load}>{ host.node_name(node) }</FillBar>{ " " }{ percent(load) }
            </span>
        }
    };
    let row = |turns: &QuorumUsage| {
        html! {
            <tr>
                <td>{ host.format_node_sum(turns.nodes.iter().copied().collect()) }</td>
                <td>{ scenario.spec().phases.get(turns.phase).map(|phase| phase.name.get(lang)) }</td>
                <td>{ percent(turns.share) }</td>
            </tr>
        }
    };
    let load = best.load();
    let [capacity, asked] = [1.0 / load, best.mean_quorum_size()].map(|value| words::format_number(value, 2));
    let heads = [words::STRATEGY_NODES, words::STRATEGY_PHASE, words::STRATEGY_OFTEN];
    html! {
        <>
            <div class="quorum-rows">{ render_node_groups(&groups, &node) }</div>
            <p class="hint">{ localize(words::STRATEGY_WORTH, lang, &[("load", &percent(load)), ("capacity", &capacity), ("asked", &asked)]) }</p>
            <div class="strategy-turns" tabindex="0" role="group" aria-label={words::STRATEGY_NODES.get(lang)}>
                <table class="systems">
                    <thead><tr>{ for heads.map(|head| html! { <th>{ head.get(lang) }</th> }) }</tr></thead>
                    <tbody>{ for best.0.iter().map(row) }</tbody>
                </table>
            </div>
        </>
    }
}
