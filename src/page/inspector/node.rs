//! Shows the selected node's full state and the actions that are available for it.

use super::hue_class;
use crate::controls::Picker;
use crate::controls::icons::{Icon, icon};
use crate::host::{Host, PanelProps};
use crate::words::{self, say};
use quorate::model::{Arg, Field, Key, Lang, NodeId, Span, Spec, Value, shown};
use quorate::session::{Action, Edit, Selection, Session};
use quorate::sim::{Health, NodeFrame, Timer};
use quorate::view::names;
use yew::prelude::*;

/// The amount by which the postpone button delays a timer.
const PUT_OFF: Span = Span::ms(100);
/// The number of keys that the user can choose from when sending a client request manually.
const KEYS: u8 = 10;
const VALUES: u32 = 26;

struct Seen {
    spec: &'static Spec,
    /// Whether timers fire only when triggered manually.
    by_hand: bool,
    /// Whether the node has messages in flight that would arrive even if it crashed.
    telling: bool,
    node: NodeFrame,
    fields: Vec<Field>,
    /// A script's variables, each with its name, its value and whether it is on disk.
    variables: Vec<(String, String, bool)>,
}

fn seen(session: &Session) -> Option<Seen> {
    let Selection::Node(node) = session.selection() else { return None };
    let frame = session.frame().nodes.get(node.index())?.clone();
    let mut fields = Vec::new();
    session.run().fields(node, &mut fields);
    let (spec, plan) = (session.run().spec(), session.run().plan());
    let telling = !plan.network.fifo && session.frame().flights.iter().any(|flight| flight.from == node);
    Some(Seen {
        spec,
        by_hand: plan.timers_by_hand,
        telling,
        node: frame,
        fields,
        variables: session.run().variables(node),
    })
}

#[component]
pub(crate) fn Node(props: &PanelProps) -> Html {
    let PanelProps { host, lang, .. } = props;
    let lang = *lang;
    let (seen, count) = host.read(|session| (seen(session), session.frame().nodes.len()));
    let pick = {
        let host = host.clone();
        Callback::from(move |place: usize| {
            let selection =
                place.checked_sub(1).map_or(Selection::Nothing, |place| Selection::Node(NodeId::at(place)));
            host.act(Action::Select(selection));
        })
    };
    let mut options = vec![AttrValue::from("–")];
    options.extend(NodeId::all(count).map(|node| AttrValue::from(host.name(node))));
    let chosen = seen.as_ref().map_or(0, |seen| seen.node.id.index() + 1);
    let body = match &seen {
        None => html! { <p class="hint">{ words::NO_NODE.get(lang) }</p> },
        Some(seen) => details(props, seen),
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

fn details(props: &PanelProps, seen: &Seen) -> Html {
    let lang = props.lang;
    let Seen { spec, node, fields, .. } = seen;
    let field = |(place, field): (usize, &Field)| {
        let mut value = String::new();
        shown(&mut value, field.value, lang);
        let value_class = match field.value {
            Arg::Packed(kind, word) if kind == spec.epoch.kind && field.name.en == spec.epoch.name.en => {
                classes!("tag", hue_class(kind, word))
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
                <dt>{ words::capital(field.name.get(lang)) }</dt>
                <dd>
                    <span class={value_class}>{ props.host.named(&value) }</span>
                    if field.durable { { durable(lang) } }
                </dd>
            </div>
        }
    };
    let weight = say(words::WEIGHT, lang, &[("n", &node.weight.to_string())]);
    let cut = (!node.unreachable.is_empty() && node.health == Health::Up)
        .then(|| say(words::CUT_OFF_FROM, lang, &[("nodes", &props.host.listed(node.unreachable, lang))]));
    let log = (node.last > 0).then(|| {
        say(words::LOG_LINE, lang, &[("last", &node.last.to_string()), ("commit", &node.commit.to_string())])
    });
    let timer = node.timer.map(|(code, timer)| timer_text(spec, code, timer, lang));
    let notes: Vec<String> = [Some(weight), log, timer, cut].into_iter().flatten().collect();
    let down = node.health == Health::Crashed;
    html! {
        <div class={classes!("node-card", down.then_some("down"))}>
            <p class="node-title">
                <b>{ props.host.name(node.id) }</b>
                if node.epoch > 0 {
                    <span class={classes!("tag", hue_class(spec.epoch.kind, node.epoch))}>{ props.host.named(&names::epoch(spec, node.epoch, lang)) }</span>
                }
                <span>{ props.host.named(names::role(spec, node, lang)) }</span>
            </p>
            <ul class="node-notes">{ for notes.iter().map(|note| html! { <li key={note.clone()}>{ note }</li> }) }</ul>
            if !props.host.read(Session::plays_recording) {
                <h3>{ words::ACTIONS.get(lang) }</h3>
                { actions(props, seen) }
            }
            <h3>{ words::STATE.get(lang) }</h3>
            <dl class="fields">{ for fields.iter().enumerate().map(field) }{ for seen.variables.iter().map(|one| variable(one, lang)) }</dl>
        </div>
    }
}

fn variable((name, value, is_durable): &(String, String, bool), lang: Lang) -> Html {
    html! {
        <div class="field variable mono">
            <dt>{ name }</dt>
            <dd><span>{ value }</span>if *is_durable { { durable(lang) } }</dd>
        </div>
    }
}

/// Renders the icon that marks a value as stored on disk.
fn durable(lang: Lang) -> Html {
    html! { <span class="durable" title={words::DURABLE_HELP.get(lang)}>{ icon(Icon::Disk) }<span class="unseen">{ words::DURABLE.get(lang) }</span></span> }
}

fn timer_text(spec: &Spec, code: u8, timer: Timer, lang: Lang) -> String {
    let name = spec.timers.get(usize::from(code)).map_or("", |word| word.label.get(lang));
    let name = words::capital(name);
    say(words::FIRES_AT, lang, &[("timer", &name), ("at", &words::moment(timer.fires_at))])
}

fn actions(props: &PanelProps, seen: &Seen) -> Html {
    let (lang, node) = (props.lang, seen.node.id);
    let button = |text: String, edit: Edit, enabled: bool| {
        let host = props.host.clone();
        let act = Callback::from(move |_: MouseEvent| host.act(Action::Edit(edit.clone(), None)));
        html! { <button key={text.clone()} class="btn small" type="button" disabled={!enabled} onclick={act}>{ text }</button> }
    };
    let health = seen.node.health;
    let up = health == Health::Up;
    let word = |text: quorate::model::Text| text.get(lang).to_owned();
    let mut buttons = vec![
        button(word(words::CRASH), Edit::Crash(node), health != Health::Crashed),
        button(word(words::CRASH_UNSENT), Edit::CrashUnsent(node), up && seen.telling),
        button(word(words::RESTART), Edit::Recover(node), health == Health::Crashed),
        button(word(words::PAUSE), Edit::Pause(node), up),
        button(word(words::RESUME), Edit::Recover(node), health == Health::Paused),
    ];
    // If timers fire only manually, each one needs a button, including those that are usually hidden.
    let timers = seen.spec.timers.iter().enumerate().filter(|(_, timer)| timer.shown || seen.by_hand);
    for (code, timer) in timers {
        let label = [("timer", timer.label.get(lang))];
        buttons.push(button(say(words::TIME_OUT, lang, &label), Edit::Timeout(node, code as u8), up));
        if !seen.by_hand {
            buttons.push(button(
                say(words::PUT_OFF, lang, &label),
                Edit::PutOff(node, code as u8, PUT_OFF),
                up,
            ));
        }
    }
    html! {
        <>
            <div class="buttons">{ for buttons }</div>
            <Ask host={props.host.clone()} {node} {up} {lang} />
        </>
    }
}

#[derive(Clone, PartialEq, Properties)]
struct AskProps {
    host: Host,
    node: NodeId,
    up: bool,
    lang: Lang,
}

/// A form that sends a client request to the node. It reads a key, or writes a selected or new value.
#[component]
fn Ask(props: &AskProps) -> Html {
    let AskProps { host, node, up, lang } = props;
    let (node, lang) = (*node, *lang);
    let (key, value) = (use_state(|| 0_usize), use_state(|| 0_usize));
    let pick = |slot: &UseStateHandle<usize>| {
        let slot = slot.clone();
        Callback::from(move |place| slot.set(place))
    };
    let keys: Vec<AttrValue> = (0..KEYS).map(|key| AttrValue::from(Key(key).to_string())).collect();
    let mut values = vec![AttrValue::from(words::NEW_VALUE.get(lang))];
    values.extend((0..VALUES).map(|value| AttrValue::from(Value(value).to_string())));
    let button = |text: quorate::model::Text, edit: Edit| {
        let host = host.clone();
        let act = Callback::from(move |_: MouseEvent| host.act(Action::Edit(edit.clone(), None)));
        html! { <button class="btn small" type="button" disabled={!up} onclick={act}>{ text.get(lang) }</button> }
    };
    let asked = Key(*key as u8);
    let written = value.checked_sub(1).map(|value| Value(value as u32));
    html! {
        <div class="buttons ask" role="group" aria-label={words::ASK.get(lang)}>
            <Picker label={words::ASK_KEY.get(lang)} options={keys} chosen={*key} on_pick={pick(&key)} />
            { button(words::READ, Edit::Read(node, asked)) }
            <Picker label={words::ASK_VALUE.get(lang)} options={values} chosen={*value} on_pick={pick(&value)} />
            { button(words::WRITE, Edit::Write(node, asked, written)) }
        </div>
    }
}
