//! The verdict for a Byzantine fault-tolerant protocol: which nodes can halt the cluster, and which can fork it.

use super::SetupSectionProps;
use super::verdict::keep_focus;
use crate::controls::icons::{Icon, icon};
use crate::host::Host;
use crate::words::{self, localize};
use quorate::draw::round;
use quorate::model::{Lang, NodeId, NodeSet, Text};
use quorate::quorum::HaltAndForkSets;
use quorate::scenario::Scenario;
use yew::prelude::*;

/// The width of the stake bar, in SVG user units.
const STAKE_BAR_WIDTH: f64 = 240.0;

#[component]
pub(super) fn ByzantineVerdict(props: &SetupSectionProps) -> Html {
    let (scenario, lang) = (&*props.scenario.0, props.lang);
    let sets = use_memo((scenario.votes(), scenario.entry.id), |_| scenario.halting_and_forking_nodes());
    let (rule, byzantine_nodes) = (scenario.votes(), scenario.twins.iter().copied().collect::<NodeSet>());
    let of = |text: Text, nodes: NodeSet| {
        let [weight, total] = [rule.weight(nodes), rule.total()].map(|weight| weight.to_string());
        localize(
            text,
            lang,
            &[("nodes", &props.host.format_node_list(nodes, lang)), ("weight", &weight), ("total", &total)],
        )
    };
    let forkers = scenario.forkers(&sets);
    // If the quorums do not overlap at all, the verdict on the quorum rule already reports that.
    if forkers.is_some_and(NodeSet::is_empty) {
        return Html::default();
    }
    let danger = forkers.filter(|nodes| *nodes == byzantine_nodes || nodes.len() == 1);
    let (head, why) = match danger.and_then(|nodes| Some((nodes, scenario.fork_sides(nodes)?))) {
        Some((nodes, sides)) => {
            let [one, other] = sides.map(|side| props.host.format_node_set(side.or(nodes)));
            let head =
                of(if nodes == byzantine_nodes { words::LIARS_FORK } else { words::COULD_FORK }, nodes);
            (head, localize(words::SHARE_NO_HONEST, lang, &[("one", &one), ("other", &other)]))
        }
        None if byzantine_nodes.is_empty() => (words::NONE_FORKS_ALONE.get(lang).to_owned(), String::new()),
        None if scenario.entry.tolerates(&scenario.plan()) => {
            (of(words::LIARS_TOO_LIGHT, byzantine_nodes), String::new())
        }
        None => (of(words::LIARS_TOO_LIGHT, byzantine_nodes), words::BEYOND_BOUND.get(lang).to_owned()),
    };
    let HaltAndForkSets { halt, fork, shared, is_exact, .. } = *sets;
    let notes = [
        match fork {
            Some(fork) if Some(fork) == danger => None,
            Some(fork) => Some(of(words::LIGHTEST_FORK, fork)),
            None if is_exact => Some(words::NO_FORK.get(lang).to_owned()),
            None => Some(localize(words::FORK_BOUND, lang, &[("weight", &shared.to_string())])),
        },
        (!halt.is_empty())
            .then(|| of(if is_exact { words::LIGHTEST_HALT } else { words::FEWEST_HALT }, halt)),
    ];
    let show = props.host.callback(|host, _: MouseEvent| host.find_counterexample());
    let (class, mark) = match (danger, why.is_empty()) {
        (Some(_), _) => ("bad", Icon::Cross),
        (None, true) => ("good", Icon::Check),
        (None, false) => ("aside", Icon::BalanceScale),
    };
    let button = html! {
        <button class="btn small show-me" type="button" hidden={!forkers.is_some_and(|nodes| scenario.has_room_for(nodes))} title={words::SHOW_FORK_HELP.get(lang)} onclick={show} onmousedown={keep_focus}>
            { icon(Icon::Search) }{ words::SHOW_FORK.get(lang) }
        </button>
    };
    html! {
        <div class={classes!("verdict", "thirds", class)} role="status">
            { icon(mark) }
            <div>
                if danger.is_some() { { button.clone() } }
                <ul class="verdict-heads"><li>{ head }<small>{ why }</small></li></ul>
                { render_stake_bar(&props.host, scenario, danger.unwrap_or(byzantine_nodes), lang) }
                <ul class="verdict-notes">{ for notes.into_iter().flatten().map(|note| html! { <li>{ note }</li> }) }</ul>
                if danger.is_none() { { button } }
            </div>
        </div>
    }
}

/// Renders all weights side by side, starting with the nodes in `first`, with ticks at one third and two thirds.
fn render_stake_bar(host: &Host, scenario: &Scenario, first: NodeSet, lang: Lang) -> Html {
    let rule = scenario.votes();
    let unit = STAKE_BAR_WIDTH / f64::from(rule.total().0.max(1));
    let mut x = 0.0;
    let part = |node: NodeId| {
        let wide = unit * f64::from(rule.weight_of(node).0);
        x += wide;
        let (left, wide) = (round(x - wide).to_string(), round(wide - (wide / 4.0).min(1.0)).to_string());
        html! { <rect class={first.contains(node).then_some("lies")} x={left} y="4" width={wide} height="14"><title>{ host.node_name(node) }</title></rect> }
    };
    let parts: Html =
        first.iter().chain(scenario.nodes().filter(|node| !first.contains(*node))).map(part).collect();
    let mark = |(thirds, label): (f64, &str)| {
        let x = round(STAKE_BAR_WIDTH * thirds / 3.0);
        html! { <><path d={format!("M{x} 0V22")} /><text x={x.to_string()} y="34">{ label }</text></> }
    };
    html! {
        <svg class="thirds-bar" viewBox={format!("0 0 {STAKE_BAR_WIDTH} 37")} role="img" aria-label={words::THIRDS_BAR.get(lang)}>
            { parts }{ for [(1.0, "1/3"), (2.0, "2/3")].map(mark) }
        </svg>
    }
}
