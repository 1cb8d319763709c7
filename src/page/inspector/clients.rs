//! Shows the clients' requests and replies, as a chart with one lane per client and as a table.

use super::linearization::use_linearization;
use super::session_guarantees::SessionGuaranteesPanel;
use crate::host::{Host, PanelProps};
use crate::words::{self, localize};
use quorate::model::{Lang, Outcome, PropertyKind, PropertyStatus, Span, Time};
use quorate::session::Session;
use quorate::sim::{Operation, SimulatedRun};
use quorate::verdict::is_violating_reply;
use quorate::view::{
    CheckStatus, LinearizationPoints, OperationBar, OperationLanes, OperationState, PartialLinearization,
    operation_lanes, operations_window,
};
use std::rc::Rc;
use yew::prelude::*;

/// The maximum number of operations in the table. The most recent ones are shown.
const LISTED_OPERATIONS_MAX: usize = 200;
const ROW_HEIGHT_PX: f64 = 22.0;
const BAR_HEIGHT_PX: f64 = 16.0;
/// The space above the first row, in px.
const TOP_MARGIN_PX: f64 = 18.0;
/// The space between two clients, in px.
const CLIENT_GAP_PX: f64 = 6.0;

struct ClientsView {
    playhead: Time,
    request_count: usize,
    reply_count: usize,
    median_latency: Option<Span>,
    recent_operations: Vec<Operation>,
    lanes: OperationLanes,
    /// The status of the linearizability check, with an explanation if it failed or was inconclusive.
    linearizability: Option<(CheckStatus, String)>,
}

fn build_view(
    host: &Host,
    session: &Session,
    linearization: &PartialLinearization,
    zoom: f64,
    lang: Lang,
) -> ClientsView {
    let (run, frame) = (session.run(), session.frame());
    let (playhead, all) = (frame.at, run.history().operations());
    let window = operations_window(all, playhead, run.end(), zoom);
    let order = LinearizationPoints { points: &linearization.points, unordered: &linearization.unordered };
    let lanes = operation_lanes(run.literals(), all, window, playhead, order, lang);
    let standings = run.standings();
    let of_all =
        standings.iter().find(|property| property.of_clients && property.kind == PropertyKind::Always);
    let linearizability = of_all.map(|property| {
        let why = match property.fate {
            PropertyStatus::Broken(index) => run
                .violations()
                .get(index)
                .map(|broken| host.apply_names(&broken.witness.sentence(lang)))
                .unwrap_or_default(),
            PropertyStatus::Open => {
                let doubt = run.undecided().iter().find(|doubt| doubt.property == property.word);
                doubt.map(|doubt| words::capitalize(doubt.why.get(lang))).unwrap_or_default()
            }
            PropertyStatus::Stuck(_) | PropertyStatus::True { .. } => String::new(),
        };
        (CheckStatus::of(property, run, frame), why)
    });
    let all = &all[..all.partition_point(|operation| operation.called <= playhead)];
    // A request that the client gave up on does not count as answered.
    let replies = all.iter().filter_map(|operation| latency_and_outcome(operation, playhead));
    let mut took: Vec<_> =
        replies.filter(|(_, outcome)| *outcome != Outcome::Unknown).map(|(took, _)| took).collect();
    let reply_count = took.len();
    let mut middle = |index: usize| (index < reply_count).then(|| took.select_nth_unstable(index).1.0);
    let middles = middle(reply_count.saturating_sub(1) / 2).zip(middle(reply_count / 2));
    let median_latency = middles.map(|(lower, upper)| Span((lower + upper) / 2));
    let recent_operations = all.iter().rev().take(LISTED_OPERATIONS_MAX).copied().collect();
    ClientsView {
        playhead,
        request_count: all.len(),
        reply_count,
        median_latency,
        recent_operations,
        lanes,
        linearizability,
    }
}

/// Returns an operation's latency and outcome, or `None` if it has not returned by time `at`.
fn latency_and_outcome(operation: &Operation, at: Time) -> Option<(Span, Outcome)> {
    let (returned, _, outcome) = operation.returned?;
    (returned <= at).then_some((returned - operation.called, outcome))
}

#[component]
pub(crate) fn ClientsTab(props: &PanelProps) -> Html {
    let lang = props.lang;
    let zoom = use_state_eq(|| 0_i32);
    let linearization = use_linearization(&props.host);
    let view =
        props.host.read(|session| build_view(&props.host, session, &linearization, 2f64.powi(*zoom), lang));
    let row = |operation: &Operation| {
        props
            .host
            .read(|session| render_operation_row(&props.host, session.run(), operation, view.playhead, lang))
    };
    let mut head = localize(
        words::OPERATIONS_HEAD,
        lang,
        &[("n", &view.request_count.to_string()), ("m", &view.reply_count.to_string())],
    );
    if let Some(median) = view.median_latency {
        head.push_str(lang.marks().comma);
        head.push_str(&localize(words::MEDIAN_LATENCY, lang, &[("time", &words::format_latency(median))]));
    }
    let step = |by: i32, name: quorate::model::Text, sign: &'static str| {
        let zoom = zoom.clone();
        let onclick = Callback::from(move |_: MouseEvent| zoom.set((*zoom + by).clamp(-8, 12)));
        html! { <button class="btn small" type="button" title={name.get(lang)} aria-label={name.get(lang)} {onclick}>{ sign }</button> }
    };
    html! {
        <section class="part" aria-label={words::TAB_CLIENTS.get(lang)}>
            if view.lanes.lanes.is_empty() {
                <p class="hint">{ words::NO_OPERATIONS.get(lang) }</p>
            } else {
                <div>
                    <div class="op-head">
                        <p class="hint">{ head }</p>
                        { step(1, words::SHOW_LONGER, "−") }
                        { step(-1, words::SHOW_SHORTER, "+") }
                    </div>
                    { render_linearizability(props, &view) }
                    { render_lanes(props, &view.lanes) }
                    { render_legend(&view.lanes, &linearization, lang) }
                    <SessionGuaranteesPanel ..props.clone() />
                    <details class="op-list" open=true>
                        <summary>{ words::LIST_OF_REQUESTS.get(lang) }</summary>
                        <table class="operations">
                            <thead>
                                <tr>
                                    <th scope="col">{ words::OP_REQUEST.get(lang) }</th>
                                    <th scope="col">{ words::OP_WHAT.get(lang) }</th>
                                    <th scope="col">{ words::OP_CALLED.get(lang) }</th>
                                    <th scope="col">{ words::OP_ANSWER.get(lang) }</th>
                                    <th scope="col">{ words::OP_LATENCY.get(lang) }</th>
                                </tr>
                            </thead>
                            <tbody>{ for view.recent_operations.iter().map(row) }</tbody>
                        </table>
                    </details>
                </div>
            }
        </section>
    }
}

/// Renders whether the history up to the playhead is linearizable.
fn render_linearizability(props: &PanelProps, view: &ClientsView) -> Html {
    let lang = props.lang;
    let Some((check, why)) = &view.linearizability else {
        return html! { <p class="hint">{ words::NO_MODEL.get(lang) }</p> };
    };
    let (text, at) = check.text(PropertyKind::Always);
    let state = localize(text, lang, &[("at", &at.map(words::format_time).unwrap_or_default())]);
    let failed = !matches!(check, CheckStatus::Holds);
    let go = at.map(|at| {
        let onclick = props.host.callback(move |host, _| host.pause_at(at));
        html! { <button class="btn small" type="button" {onclick}>{ words::JUMP_TO.get(lang) }</button> }
    });
    html! {
        <div class={classes!("op-verdict", failed.then_some("failed"))}>
            <p><b>{ words::LINEARIZABLE.get(lang) }</b>{ lang.marks().colon }{ state }</p>
            if failed {
                <p>{ why }</p>
            }
            <div>{ go }</div>
        </div>
    }
}

/// Returns the y coordinate of a row's top edge.
fn row_top_px(lanes: &OperationLanes, row: u16) -> f64 {
    let above = lanes.lanes.iter().filter(|lane| lane.first <= row).count().saturating_sub(1);
    TOP_MARGIN_PX + f64::from(row) * ROW_HEIGHT_PX + above as f64 * CLIENT_GAP_PX
}

fn format_percent(share: f64) -> String {
    format!("{:.3}%", share * 100.0)
}

fn format_px(length: f64) -> String {
    format!("{length:.1}")
}

/// Renders the client lanes. Bars are keyed by index because, under high load, each update shows different
/// requests, and modifying elements is much faster than replacing them.
fn render_lanes(props: &PanelProps, lanes: &OperationLanes) -> Html {
    let lang = props.lang;
    let rows: u16 = lanes.lanes.iter().map(|lane| lane.rows).sum();
    let height = format_px(row_top_px(lanes, rows.saturating_sub(1)) + ROW_HEIGHT_PX + 2.0);
    let name = localize(
        words::LANES_NAME,
        lang,
        &[
            ("n", &lanes.bars.len().to_string()),
            ("from", &words::format_time(lanes.from)),
            ("until", &words::format_time(lanes.until)),
        ],
    );
    html! {
        <div class="op-lanes" role="group" aria-label={name}>
            <svg class="op-names" width="30" height={height.clone()} aria-hidden="true">
                { for lanes.lanes.iter().map(|lane| html! {
                    <text key={lane.client.0} x="0" y={format_px(row_top_px(lanes, lane.first) + 13.0)}>{ format!("c{}", lane.client.0 + 1) }</text>
                }) }
            </svg>
            <svg class="op-field" width="100%" {height} aria-hidden="true">
                <g>{ for lanes.lanes.iter().map(|lane| {
                    let y = row_top_px(lanes, lane.first);
                    html! { <rect key={lane.client.0} class="op-lane" x="0" y={format_px(y - 3.0)} width="100%" height={format_px(f64::from(lane.rows) * ROW_HEIGHT_PX)} rx="3" /> }
                }) }</g>
                <text class="op-time" x="0" y="11">{ words::format_time(lanes.from) }</text>
                <text class="op-time" x="100%" y="11" text-anchor="end">{ words::format_time(lanes.until) }</text>
                <g>{ for lanes.bars.iter().enumerate().map(|(key, one)| render_operation_bar(props, lanes, key, one)) }</g>
                <g>{ for lanes.bars.iter().enumerate().map(|(key, one)| render_linearization_point(lanes, key, one)) }</g>
                <line class="op-now" x1={format_percent(lanes.now)} x2={format_percent(lanes.now)} y1="14" y2="100%" />
            </svg>
        </div>
    }
}

fn render_operation_bar(props: &PanelProps, lanes: &OperationLanes, key: usize, bar: &OperationBar) -> Html {
    let state = match bar.state {
        OperationState::Coming => "coming",
        OperationState::Waiting => "waiting",
        OperationState::Done => "done",
        OperationState::Not => "not",
    };
    // Clip bars slightly outside the visible time range.
    let (from, until) = (bar.from.max(-0.5), bar.until.min(1.5));
    let width = (until - from).max(0.004);
    let class = classes!("op", state, bar.open.then_some("open"), bar.unordered.then_some("unordered"));
    let label = if bar.unordered { format!("✕ {}", bar.label) } else { bar.label.clone() };
    let room = (bar.room.min(1.5) - from).max(width);
    // If a bar begins before the window, its label starts at the window's edge.
    let inset = format_percent((-from / room).clamp(0.0, 1.0));
    let at = lanes.from.0 as f64 + bar.from.max(0.0) * (lanes.until.0 - lanes.from.0) as f64;
    let onclick = props.host.callback(move |host, _| host.pause_at(Time(at as u64)));
    html! {
        <svg {key} {class} x={format_percent(from)} y={format_px(row_top_px(lanes, bar.row))} width={format_percent(room)} height={format_px(BAR_HEIGHT_PX)} {onclick}>
            <title>{ props.host.apply_names(&bar.name) }</title>
            <rect x="0.75" y="0.75" width={format_percent(width / room)} height={format_px(BAR_HEIGHT_PX - 1.5)} rx="3" />
            <svg x={inset} overflow="visible"><text x="4" y="12">{ props.host.apply_names(&label) }</text></svg>
        </svg>
    }
}

/// Renders a diamond at the point where an operation takes effect.
fn render_linearization_point(lanes: &OperationLanes, key: usize, bar: &OperationBar) -> Html {
    let shown = !matches!(bar.state, OperationState::Coming | OperationState::Waiting);
    let Some(at) = bar.point.filter(|at| shown && (0.0..=1.0).contains(at)) else {
        return html! { <g {key} /> };
    };
    let y = row_top_px(lanes, bar.row);
    html! {
        <g {key} class="op-point">
            <line x1={format_percent(at)} x2={format_percent(at)} y1={format_px(y - 2.0)} y2={format_px(y + BAR_HEIGHT_PX + 2.0)} />
            <svg x={format_percent(at)} y={format_px(y - 2.0)} overflow="visible"><path d="M0-4L4 0 0 4-4 0z" /></svg>
        </g>
    }
}

fn render_legend(lanes: &OperationLanes, linearization: &Rc<PartialLinearization>, lang: Lang) -> Html {
    let sample = |class: &'static str, name: quorate::model::Text| {
        html! {
            <span key={class}>
                <svg class={classes!("op", class)} width="18" height="12" aria-hidden="true"><rect x="0.75" y="0.75" width="16.5" height="10.5" rx="3" /></svg>
                { name.get(lang) }
            </span>
        }
    };
    html! {
        <p class="op-legend">
            { sample("done", words::LEGEND_ANSWERED) }
            { sample("waiting", words::LEGEND_WAITING) }
            { sample("not", words::LEGEND_REFUSED) }
            if linearization.points.iter().any(Option::is_some) {
                <span><svg class="op-point" width="12" height="12" aria-hidden="true"><path d="M6 2l4 4-4 4-4-4z" /></svg>{ words::LEGEND_POINT.get(lang) }</span>
            }
            if !linearization.unordered.is_empty() {
                { sample("unordered", words::LEGEND_UNORDERED) }
            }
            if lanes.left_out > 0 {
                <span>{ localize(words::AND_MORE, lang, &[("n", &lanes.left_out.to_string())]) }</span>
            }
        </p>
    }
}

fn render_operation_row(
    host: &Host,
    run: &dyn SimulatedRun,
    operation: &Operation,
    at: Time,
    lang: Lang,
) -> Html {
    let request = operation.command.request.to_string();
    let (text, took, class) = match latency_and_outcome(operation, at) {
        None => (words::WAITING.get(lang).to_owned(), String::new(), "faint"),
        Some((took, outcome)) => {
            let is_wrong = run.violations().iter().any(|violation| is_violating_reply(operation, violation));
            let class = if outcome.is_yes() && !is_wrong { "yes" } else { "no" };
            (
                host.apply_names(
                    &run.literals().format_read_value(outcome).unwrap_or_else(|| outcome.to_string()),
                ),
                words::format_latency(took),
                class,
            )
        }
    };
    let tries =
        (operation.tries > 1).then(|| localize(words::TRIES, lang, &[("n", &operation.tries.to_string())]));
    html! {
        <tr key={request.clone()} title={tries.clone()}>
            <th scope="row">{ host.apply_names(&request) }</th>
            <td>{ host.apply_names(&run.literals().format_op(operation.command.op)) }</td>
            <td>{ words::format_number(operation.called.as_ms(), 1) }</td>
            <td class={class}>{ text }</td>
            <td>{ took }</td>
        </tr>
    }
}
