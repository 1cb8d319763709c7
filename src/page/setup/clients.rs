//! The section of the setup panel that edits the clients.

use super::{SetupSectionProps, render_collapsible};
use crate::controls::icons::{Icon, icon};
use crate::controls::{
    NumberBox, Picker, SegmentedControl, SliderScale, TimeInput, Toggle, render_time_range,
};
use crate::words::{self, localize};
use quorate::model::{NodeId, Span, SpanRange, Text, Time};
use quorate::scenario::{CLIENTS_MAX, DURATION_MAX, REQUEST_INTERVAL_MIN, RETRY_TIMEOUT_MIN};
use quorate::session::{Command, SetupEdit};
use quorate::sim::{ClientPlan, Pace, WorkloadKind};
use yew::prelude::*;

#[component]
pub(super) fn ClientsSection(props: &SetupSectionProps) -> Html {
    let (scenario, lang) = (&props.scenario.0, props.lang);
    let plans = &scenario.clients;
    let add = edit_clients(props, |plans| plans.push(plans.last().cloned().unwrap_or_default()));
    let count = plans.len().to_string();
    let none = plans.is_empty().then(|| html! { <p class="hint">{ words::NO_CLIENTS.get(lang) }</p> });
    let body = html! {
        <div>
            <div>{ none }</div>
            <div>{ for (0..plans.len()).map(|place| html! { <ClientForm key={place} part={props.clone()} {place} /> }) }</div>
            <button class="btn small" type="button" disabled={plans.len() >= CLIENTS_MAX} onclick={add}>
                { icon(Icon::Plus) }{ words::ADD_CLIENT.get(lang) }
            </button>
        </div>
    };
    render_collapsible(
        words::CLIENTS.get(lang),
        false,
        html! { <span class="count-pill">{ count }</span> },
        body,
    )
}

#[derive(Clone, PartialEq, Properties)]
struct ClientFormProps {
    part: SetupSectionProps,
    /// The index of the client.
    place: usize,
}

/// The form for one client's settings. It is a component so that nothing is computed while the section is collapsed.
#[component]
fn ClientForm(props: &ClientFormProps) -> Html {
    let ClientFormProps { part: props, place } = props;
    let (place, scenario, lang) = (*place, &props.scenario.0, props.lang);
    let Some(plan) = scenario.clients.get(place) else { return html! { <div /> } };
    let name = props.host.apply_names(&localize(words::CLIENT_N, lang, &[("n", &(place + 1).to_string())]));
    let editor = ClientEditor { props: props.clone(), client_index: place };
    let label = |what: Text| format!("{name}: {}", what.get(lang));
    let amount = |what, value, least, most, unit, set: fn(&mut ClientPlan, u64)| {
        number_row(&editor, &name, what, value, (least, most), unit, set)
    };
    let target = editor.callback(|plan, choice: usize| plan.target = choice.checked_sub(1).map(NodeId::at));
    let kinds = WorkloadKind::ALL.map(|asks| match asks {
        WorkloadKind::Registers => words::ASKS_KV,
        WorkloadKind::Versions => words::ASKS_VERSIONS,
        WorkloadKind::Locks => words::ASKS_LOCK,
        WorkloadKind::Tree => words::ASKS_TREE,
        WorkloadKind::Pairs => words::ASKS_PAIR,
    });
    let kinds: Vec<AttrValue> = kinds.iter().map(|kind| AttrValue::from(kind.get(lang))).collect();
    let asks = editor.callback(|plan, choice: usize| {
        plan.asks = WorkloadKind::ALL.get(choice).copied().unwrap_or_default()
    });
    let local = plan.target.map(|_| {
        let on_switch = editor.callback(|plan, on: bool| plan.local = on);
        html! { <Toggle label={words::LOCAL.get(lang)} on={plan.local} {on_switch} help={words::LOCAL_HELP.get(lang)} /> }
    });
    let remove = edit_clients(&editor.props, move |plans| _ = plans.remove(place));
    let limit = editor.callback(|plan, limit: Option<f64>| plan.limit = limit.map(|n| n as u32));
    let time_row = |what: Text, value: Span, least: Span, set: fn(&mut ClientPlan, Span)| {
        let on_change = editor.callback(set);
        let field = html! { <TimeInput label={label(what)} {lang} {value} {least} most={DURATION_MAX} steppers=true {on_change} /> };
        super::render_setting_row(what.get(lang), "", field)
    };
    let mut targets = vec![AttrValue::from(words::ANY.get(lang))];
    targets.extend(
        quorate::model::NodeId::all(scenario.instances())
            .map(|node| AttrValue::from(props.host.node_name(node))),
    );
    let remove_name = localize(words::REMOVE_WHAT, lang, &[("what", &name)]);
    html! {
        <fieldset key={place} class="card client">
            <legend>{ name.clone() }</legend>
            <button class="btn icon-only corner" type="button" aria-label={remove_name.clone()} title={remove_name} onclick={remove}>{ icon(Icon::Trash) }</button>
            { pace_rows(&editor, &name, plan) }
            <div class="row">
                <span class="row-label">{ words::TARGET.get(lang) }</span>
                <Picker label={label(words::TARGET)} options={targets} chosen={plan.target.map_or(0, |node| node.index() + 1)} on_pick={target} />
            </div>
            <div class="row">
                <span class="row-label">{ words::ASKS.get(lang) }</span>
                <Picker label={label(words::ASKS)} options={kinds} chosen={plan.asks as usize} on_pick={asks} />
            </div>
            <div>{ for local }</div>
            { amount(words::READS, u64::from(plan.reads), 0, 100, " %", |plan, value| plan.reads = value as u8) }
            { amount(words::CAS, u64::from(plan.cas), 0, 100, " %", |plan, value| {
                plan.cas = value as u8;
                plan.reads = plan.reads.min(100 - plan.cas.min(100));
            }) }
            { amount(words::REG_KEYS, u64::from(plan.keys), 1, u64::from(plan.keys.max(16)), "", |plan, value| plan.keys = value as u8) }
            { time_row(words::RETRY, plan.retry, RETRY_TIMEOUT_MIN, |plan, time| plan.retry = time) }
            { time_row(words::STARTS, Span(plan.start.0), Span(0), |plan, time| plan.start = Time(time.0)) }
            <div class="row pair">
                <span class="row-label">{ words::LIMIT.get(lang) }</span>
                <NumberBox label={label(words::LIMIT)} value={plan.limit.map(f64::from)} placeholder={words::NO_LIMIT.get(lang)} min={1.0} max={1e6} on_change={limit} />
            </div>
        </fieldset>
    }
}

/// Renders the choice between a closed-loop and an open-loop client, and the controls for the chosen kind.
fn pace_rows(editor: &ClientEditor, name: &str, plan: &ClientPlan) -> Html {
    let lang = editor.props.lang;
    let label = format!("{name}: {}", words::PACE.get(lang));
    let pace = editor.callback(|plan, kind: usize| {
        plan.pace = match (kind, plan.pace) {
            (0, Pace::Open { every }) => Pace::Closed { window: 1, think: every },
            (1, Pace::Closed { think, .. }) => Pace::Open { every: think },
            (_, same) => same,
        };
    });
    let (kind, paced) = match plan.pace {
        Pace::Closed { window, think } => (
            0,
            html! {
                <div>
                    { number_row(editor, name, words::WINDOW, u64::from(window), (1, 64.max(u64::from(window))), "", |plan, value| {
                        if let Pace::Closed { window, .. } = &mut plan.pace { *window = value as u16; }
                    }) }
                    { duration_range_row(editor, name, words::THINK, think, Span(0), |plan, range| {
                        if let Pace::Closed { think, .. } = &mut plan.pace { *think = range; }
                    }) }
                </div>
            },
        ),
        Pace::Open { every } => (
            1,
            html! {
                <div>{ duration_range_row(editor, name, words::EVERY, every, REQUEST_INTERVAL_MIN, |plan, range| plan.pace = Pace::Open { every: range }) }</div>
            },
        ),
    };
    html! {
        <>
            <div class="row">
                <span class="row-label">{ words::PACE.get(lang) }</span>
                <SegmentedControl {label} options={vec![words::CLOSED.get(lang).into(), words::OPEN.get(lang).into()]} chosen={Some(kind)} on_pick={pace} />
            </div>
            { paced }
        </>
    }
}

/// Renders a slider for an integer setting of the client called `name`.
fn number_row(
    editor: &ClientEditor,
    name: &str,
    what: Text,
    value: u64,
    (min, max): (u64, u64),
    unit: &str,
    set: fn(&mut ClientPlan, u64),
) -> Html {
    let (props, what) = (&editor.props, what.get(editor.props.lang));
    let editor = editor.clone();
    let on_change =
        Callback::from(move |(value, gesture)| editor.change(Some(gesture), |plan| set(plan, value)));
    let (text, scale) = (format!("{value}{unit}"), SliderScale::Linear { min, max });
    super::render_slider_row(&props.host, Some(name), what, value, text, scale, on_change)
}

/// Renders the fields for a range of durations of the client called `name`.
fn duration_range_row(
    editor: &ClientEditor,
    name: &str,
    what: Text,
    range: SpanRange,
    least: Span,
    set: fn(&mut ClientPlan, SpanRange),
) -> Html {
    let lang = editor.props.lang;
    let label = format!("{name}: {}", what.get(lang));
    let fields = render_time_range(&label, lang, range, (least, DURATION_MAX), false, &editor.callback(set));
    super::render_setting_row(what.get(lang), "", fields)
}

/// Returns a click handler that changes the list of clients.
fn edit_clients(
    props: &SetupSectionProps,
    change: impl Fn(&mut Vec<ClientPlan>) + 'static,
) -> Callback<MouseEvent> {
    let scenario = props.scenario.clone();
    props.host.callback(move |host, _| {
        let mut plans = scenario.0.clients.clone();
        change(&mut plans);
        host.perform(SetupEdit::Clients(plans));
    })
}

/// Edits one of the scenario's clients.
#[derive(Clone)]
struct ClientEditor {
    props: SetupSectionProps,
    client_index: usize,
}

impl ClientEditor {
    fn change(&self, gesture: Option<u32>, change: impl FnOnce(&mut ClientPlan)) {
        let mut plans = self.props.scenario.0.clients.clone();
        if let Some(plan) = plans.get_mut(self.client_index) {
            change(plan);
            self.props.host.perform(Command::edit(SetupEdit::Clients(plans), gesture));
        }
    }

    /// Returns a callback that changes the client, as an undo step of its own.
    fn callback<T: 'static>(&self, change: fn(&mut ClientPlan, T)) -> Callback<T> {
        let editor = self.clone();
        Callback::from(move |input| editor.change(None, |plan| change(plan, input)))
    }
}
