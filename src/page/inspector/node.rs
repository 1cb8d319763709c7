//! Shows the selected node's full state and the actions that are available for it.

use super::{epoch_colour_class, format_arg};
use crate::controls::Picker;
use crate::controls::icons::{Icon, icon};
use crate::host::{Host, PanelProps};
use crate::words::{self, localize};
use quorate::model::{Arg, InspectorField, Key, Lang, NodeId, Span, Spec, Value};
use quorate::session::{Command, FaultEdit, ManualEdit, Playback, Selection, Session};
use quorate::sim::{Health, NodeFrame, Timer};
use quorate::view::names;
use yew::prelude::*;

/// The amount by which the postpone button delays a timer.
const TIMER_POSTPONE_DELAY: Span = Span::ms(100);
/// The number of keys that the user can choose from when sending a client request manually.
const KEY_OPTION_COUNT: u8 = 10;
const VALUE_OPTION_COUNT: u32 = 26;

struct SelectedNodeView {
    spec: &'static Spec,
    /// Whether timers fire only when triggered manually.
    has_manual_timers: bool,
    /// Whether the node has messages in flight that would arrive even if it crashed.
    has_messages_in_flight: bool,
    node: NodeFrame,
    state_fields: Vec<InspectorField>,
    /// A script's variables, each with its name, its value and whether it is on disk.
    script_variables: Vec<(String, String, bool)>,
}

fn selected_node_view(session: &Session) -> Option<SelectedNodeView> {
    let Selection::Node(node) = session.selection() else { return None };
    let frame = session.frame().nodes.get(node.index())?.clone();
    let mut state_fields = Vec::new();
    session.run().fields(node, &mut state_fields);
    let (spec, plan) = (session.run().spec(), session.run().plan());
    let has_messages_in_flight =
        !plan.network.fifo && session.frame().flights.iter().any(|flight| flight.from == node);
    Some(SelectedNodeView {
        spec,
        has_manual_timers: plan.timers_by_hand,
        has_messages_in_flight,
        node: frame,
        state_fields,
        script_variables: session.run().variables(node),
    })
}

#[component]
pub(crate) fn NodeTab(props: &PanelProps) -> Html {
    let PanelProps { host, lang, .. } = props;
    let lang = *lang;
    let (view, count) = host.read(|session| (selected_node_view(session), session.frame().nodes.len()));
    let pick = host.callback(|host, index: usize| {
        let selection =
            index.checked_sub(1).map_or(Selection::Nothing, |index| Selection::Node(NodeId::at(index)));
        host.perform(Playback::Select(selection));
    });
    let mut options = vec![AttrValue::from("–")];
    options.extend(NodeId::all(count).map(|node| AttrValue::from(host.node_name(node))));
    let chosen = view.as_ref().map_or(0, |view| view.node.id.index() + 1);
    let body = match &view {
        None => html! { <p class="hint">{ words::NO_NODE.get(lang) }</p> },
        Some(view) => render_node_details(props, view),
    };
    html! {
        <section class="part" aria-label={words::TAB_NODE.get(lang)}>
            <div class="row">
                <span class="row-label">{ words::CHOOSE_NODE.get(lang) }</span>
                <Picker label={words::CHOOSE_NODE.get(lang)} {options} {chosen} on_pick={pick} />
            </div>
            <div>{ body }</div>
        </section>
    }
}

fn render_node_details(props: &PanelProps, view: &SelectedNodeView) -> Html {
    let lang = props.lang;
    let SelectedNodeView { spec, node, state_fields, .. } = view;
    let field = |(place, field): (usize, &InspectorField)| {
        let value = format_arg(field.value, lang);
        let value_class = match field.value {
            Arg::Packed(kind, word) if kind == spec.epoch.kind && field.name.en == spec.epoch.name.en => {
                classes!("tag", epoch_colour_class(kind, word))
            }
            Arg::Packed(..)
            | Arg::Nodes(_)
            | Arg::Word(_)
            | Arg::Wide(_)
            | Arg::Nano(_)
            | Arg::Key(_)
            | Arg::Path(_)
            | Arg::Client(_)
            | Arg::Op(_)
            | Arg::Deed(_)
            | Arg::Vector(..) => Classes::new(),
        };
        html! {
            <div key={place} class="field">
                <dt>{ words::capitalize(field.name.get(lang)) }</dt>
                <dd>
                    <span class={value_class}>{ props.host.apply_names(&value) }</span>
                    if field.durable { { render_durable_icon(lang) } }
                </dd>
            </div>
        }
    };
    let weight = localize(words::WEIGHT, lang, &[("n", &node.weight.to_string())]);
    let cut = (!node.unreachable.is_empty() && node.health == Health::Up).then(|| {
        localize(
            words::CUT_OFF_FROM,
            lang,
            &[("nodes", &props.host.format_node_list(node.unreachable, lang))],
        )
    });
    let log = (node.last > 0).then(|| {
        localize(
            words::LOG_LINE,
            lang,
            &[("last", &node.last.to_string()), ("commit", &node.commit.to_string())],
        )
    });
    let timer = node.timer.map(|(code, timer)| timer_text(spec, code, timer, lang));
    let notes: Vec<String> = [Some(weight), log, timer, cut].into_iter().flatten().collect();
    let down = node.health == Health::Crashed;
    html! {
        <div class={classes!("node-card", down.then_some("down"))}>
            <p class="node-title">
                <b>{ props.host.node_name(node.id) }</b>
                if node.epoch > 0 {
                    <span class={classes!("tag", epoch_colour_class(spec.epoch.kind, node.epoch))}>{ props.host.apply_names(&names::epoch(spec, node.epoch, lang)) }</span>
                }
                <span>{ props.host.apply_names(names::role(spec, node, lang)) }</span>
            </p>
            <ul class="node-notes">{ for notes.iter().map(|note| html! { <li key={note.clone()}>{ note }</li> }) }</ul>
            if !props.host.read(Session::plays_recording) {
                <h3>{ words::ACTIONS.get(lang) }</h3>
                { render_action_buttons(props, view) }
            }
            <h3>{ words::STATE.get(lang) }</h3>
            <dl class="fields">{ for state_fields.iter().enumerate().map(field) }{ for view.script_variables.iter().map(|one| render_script_variable(one, lang)) }</dl>
        </div>
    }
}

fn render_script_variable((name, value, is_durable): &(String, String, bool), lang: Lang) -> Html {
    html! {
        <div class="field variable mono">
            <dt>{ name }</dt>
            <dd><span>{ value }</span>if *is_durable { { render_durable_icon(lang) } }</dd>
        </div>
    }
}

/// Renders the icon that marks a value as stored on disk.
fn render_durable_icon(lang: Lang) -> Html {
    html! { <span class="durable" title={words::DURABLE_HELP.get(lang)}>{ icon(Icon::Disk) }<span class="unseen">{ words::DURABLE.get(lang) }</span></span> }
}

fn timer_text(spec: &Spec, code: u8, timer: Timer, lang: Lang) -> String {
    let name = spec.timers.get(usize::from(code)).map_or("", |word| word.label.get(lang));
    let name = words::capitalize(name);
    localize(words::FIRES_AT, lang, &[("timer", &name), ("at", &words::format_time(timer.fires_at))])
}

fn render_action_buttons(props: &PanelProps, view: &SelectedNodeView) -> Html {
    let (lang, node) = (props.lang, view.node.id);
    let button = |text: String, command: Command, enabled: bool| {
        let act = props.host.perform_on_click(command);
        html! { <button key={text.clone()} class="btn small" type="button" disabled={!enabled} onclick={act}>{ text }</button> }
    };
    let health = view.node.health;
    let up = health == Health::Up;
    let word = |text: quorate::model::Text| text.get(lang).to_owned();
    let mut buttons = vec![
        button(word(words::CRASH), FaultEdit::crash(node).into(), health != Health::Crashed),
        button(
            word(words::CRASH_UNSENT),
            FaultEdit::CrashUnsent(node).into(),
            up && view.has_messages_in_flight,
        ),
        button(word(words::RESTART), FaultEdit::Recover(node).into(), health == Health::Crashed),
        button(word(words::PAUSE), FaultEdit::pause(node).into(), up),
        button(word(words::RESUME), FaultEdit::Recover(node).into(), health == Health::Paused),
    ];
    // If timers fire only manually, each one needs a button, including those that are usually hidden.
    let timers =
        view.spec.timers.iter().enumerate().filter(|(_, timer)| timer.shown || view.has_manual_timers);
    for (code, timer) in timers {
        let label = [("timer", timer.label.get(lang))];
        buttons.push(button(
            localize(words::TIME_OUT, lang, &label),
            ManualEdit::Timeout(node, code as u8).into(),
            up,
        ));
        if !view.has_manual_timers {
            buttons.push(button(
                localize(words::PUT_OFF, lang, &label),
                ManualEdit::PutOff(node, code as u8, TIMER_POSTPONE_DELAY).into(),
                up,
            ));
        }
    }
    html! {
        <>
            <div class="buttons">{ for buttons }</div>
            <ClientRequestForm host={props.host.clone()} {node} {up} {lang} />
        </>
    }
}

#[derive(Clone, PartialEq, Properties)]
struct ClientRequestFormProps {
    host: Host,
    node: NodeId,
    up: bool,
    lang: Lang,
}

/// A form that sends a client request to the node. It reads a key, or writes a selected or new value.
#[component]
fn ClientRequestForm(props: &ClientRequestFormProps) -> Html {
    let ClientRequestFormProps { host, node, up, lang } = props;
    let (node, lang) = (*node, *lang);
    let (key, value) = (use_state(|| 0_usize), use_state(|| 0_usize));
    let keys: Vec<AttrValue> =
        (0..KEY_OPTION_COUNT).map(|key| AttrValue::from(Key(key).to_string())).collect();
    let mut values = vec![AttrValue::from(words::NEW_VALUE.get(lang))];
    values.extend((0..VALUE_OPTION_COUNT).map(|value| AttrValue::from(Value(value).to_string())));
    let button = |text: quorate::model::Text, edit: ManualEdit| {
        let act = host.perform_on_click(edit.into());
        html! { <button class="btn small" type="button" disabled={!up} onclick={act}>{ text.get(lang) }</button> }
    };
    let asked = Key(*key as u8);
    let written = value.checked_sub(1).map(|value| Value(value as u32));
    html! {
        <div class="buttons ask" role="group" aria-label={words::ASK.get(lang)}>
            <Picker label={words::ASK_KEY.get(lang)} options={keys} chosen={*key} on_pick={key.setter()} />
            { button(words::READ, ManualEdit::Read(node, asked)) }
            <Picker label={words::ASK_VALUE.get(lang)} options={values} chosen={*value} on_pick={value.setter()} />
            { button(words::WRITE, ManualEdit::Write(node, asked, written)) }
        </div>
    }
}
