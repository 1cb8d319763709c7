//! The box beside a node or message, with the reason for its state and with actions. It belongs to the part
//! of the page that is fetched later.

use crate::canvas::words;
use crate::controls::terms::explained;
use crate::host::Host;
use crate::platform::dom;
use crate::words::{VOTES_FEWER, VOTES_MORE, VOTES_OF, say, span};
use quorate::model::{Key, Lang, NodeId, Spec, Text, Time};
use quorate::quorum::WEIGHT_MAX;
use quorate::session::{Action, Edit, Selection, Session, Side, Touch};
use quorate::sim::{Flight, Health};
use quorate::tell::Topic;
use quorate::view::names;
use wasm_bindgen::JsCast as _;
use yew::prelude::*;

/// The distance from a node's centre at which the box does not cover the node, in px.
const ASIDE: f64 = 60.0;

/// The width of a stage at whose sides there is room for the box beside all nodes, and the height that the clients
/// take there, in px.
const WIDE: f64 = 1_100.0;
const CLIENTS: f64 = 130.0;

/// The subject and the position of the box.
pub(crate) struct Place {
    pub(super) topic: Topic,
    /// The lab.
    pub(super) side: Side,
    /// The point of the stage beside which the box stands.
    pub(super) at: (f64, f64),
    /// The size of the stage.
    pub(super) size: (f64, f64),
    /// Whether it was opened by keyboard; then the first button gets the focus.
    pub(super) by_key: bool,
    pub(super) close: Callback<()>,
}

/// A button of the box.
#[derive(Clone, Debug)]
struct Choice {
    text: String,
    action: Action,
    harm: bool,
}

impl PartialEq for Choice {
    fn eq(&self, other: &Self) -> bool {
        self.text == other.text && self.harm == other.harm
    }
}

fn choice(text: Text, lang: Lang, edit: Edit, harm: bool) -> Choice {
    Choice { text: text.get(lang).to_owned(), action: Action::Edit(edit, None), harm }
}

/// The box beside a node or message, as long as that exists and is selected.
pub(crate) fn answer(host: &Host, place: &Place) -> Html {
    let lang = host.lang();
    let Some(mut about) = host.read(|session| about(session, place, lang)) else { return Html::default() };
    if host.read(Session::plays_recording) {
        about.choices.clear();
    }
    let act = {
        let host = host.clone();
        Callback::from(move |action| host.act(action))
    };
    let Place { at, size, by_key, close, .. } = place;
    html! { <Popover {about} at={*at} size={*size} by_key={*by_key} {lang} {act} close={close.clone()} /> }
}

/// The content of the box.
#[derive(Clone, PartialEq)]
struct About {
    title: String,
    sub: String,
    why: String,
    /// The node whose weight can be changed here, and its weight.
    votes: Option<(NodeId, u8)>,
    choices: Vec<Choice>,
}

fn about(session: &Session, place: &Place, lang: Lang) -> Option<About> {
    let lab = session.lab(place.side)?;
    let (frame, run) = (lab.frame(), lab.run());
    let spec = run.spec();
    let why = session.why().filter(|why| why.topic() == place.topic);
    let waits =
        (session.question() == Some(place.topic)).then(|| crate::words::WHY_WAITS.get(lang).to_owned());
    let why = why.map(|why| why.text(spec, lang)).or(waits).unwrap_or_default();
    match place.topic {
        Topic::Node(id) if session.selection() == Selection::Node(id) => {
            let node = frame.nodes.get(id.index())?;
            // On ordered links, messages in flight are lost in a crash anyway.
            let telling = !run.plan().network.fifo && frame.flights.iter().any(|flight| flight.from == id);
            let role = names::role(spec, node, lang);
            Some(About {
                title: id.to_string(),
                sub: format!("{role} · {}", names::epoch(spec, node.epoch, lang)),
                why,
                votes: session
                    .scenario()
                    .weights
                    .get(id.index())
                    .filter(|_| !spec.phases.is_empty())
                    .map(|n| (id, *n)),
                choices: of_node(id, node.health, telling, spec, lang),
            })
        }
        Topic::Message(name) if session.selection() == Selection::Message(name) => {
            let flight = frame.flights.iter().find(|flight| flight.name() == name)?;
            Some(About {
                title: names::message_word(spec, &flight.brief).to_owned(),
                sub: names::message(spec, flight, lang),
                why,
                votes: None,
                choices: of_message(flight, frame.at, lang),
            })
        }
        // Something else has been selected since.
        Topic::Node(_) | Topic::Message(_) | Topic::Slot(..) => None,
    }
}

/// The actions for a node. `telling` says whether its latest messages would arrive even if it crashed.
fn of_node(node: NodeId, health: Health, telling: bool, spec: &Spec, lang: Lang) -> Vec<Choice> {
    let mut out = Vec::new();
    match health {
        Health::Crashed => out.push(choice(words::RESTART, lang, Edit::Recover(node), false)),
        Health::Paused => {
            out.push(choice(words::GO_ON, lang, Edit::Recover(node), false));
            out.push(choice(words::CRASH, lang, Edit::Crash(node), true));
        }
        Health::Up => {
            out.push(choice(words::CRASH, lang, Edit::Crash(node), true));
            if telling {
                out.push(choice(words::CRASH_UNSENT, lang, Edit::CrashUnsent(node), true));
            }
            out.push(choice(words::STAND_STILL, lang, Edit::Pause(node), true));
            for (code, timer) in spec.timers.iter().enumerate().filter(|(_, timer)| timer.shown) {
                let space = lang.marks().space;
                let text = format!("{}{space}{}", words::TIME_OUT.get(lang), timer.label.get(lang));
                out.push(Choice {
                    text,
                    action: Action::Edit(Edit::Timeout(node, code as u8), None),
                    harm: false,
                });
            }
            out.push(choice(words::PROPOSE, lang, Edit::Write(node, Key(0), None), false));
        }
    }
    out
}

/// The actions for a message.
fn of_message(flight: &Flight, at: Time, lang: Lang) -> Vec<Choice> {
    let by = span(Touch::BY.0);
    let touch = |text, what, harm| {
        let action = Action::Edit(Edit::Touch(flight.name(), what), None);
        Choice { text: say(text, lang, &[("by", &by)]), action, harm }
    };
    let hold = if flight.is_held(at) {
        touch(words::LET_GO, Touch::Release, false)
    } else {
        touch(words::HOLD, Touch::Hold, false)
    };
    vec![
        touch(words::DROP, Touch::Drop, true),
        touch(words::DELIVER, Touch::Deliver, false),
        hold,
        touch(words::DELAY, Touch::Delay(Touch::BY), false),
        touch(words::DUPLICATE, Touch::Duplicate(Touch::BY), false),
    ]
}

#[derive(Clone, PartialEq, Properties)]
struct PopoverProps {
    about: About,
    at: (f64, f64),
    size: (f64, f64),
    by_key: bool,
    lang: Lang,
    act: Callback<Action>,
    close: Callback<()>,
}

#[component]
fn Popover(props: &PopoverProps) -> Html {
    let PopoverProps { about, at, size, by_key, lang, act, close } = props;
    let node = use_node_ref();
    {
        let (node, at, size) = (node.clone(), *at, *size);
        use_effect_with((at, size, about.clone()), move |_| {
            let Some(element) = node.cast::<web_sys::HtmlElement>() else { return };
            let (wide, high) = (f64::from(element.offset_width()), f64::from(element.offset_height()));
            let within = |at: f64, long: f64, all: f64| at.clamp(8.0, (all - long - 8.0).max(8.0));
            let (below, above) = (at.1 + 14.0, at.1 - high - 60.0);
            let (x, y) = if size.0 >= WIDE {
                (if at.0 > size.0 / 2.0 + 10.0 { size.0 } else { 0.0 }, (at.1 - high / 2.0).max(CLIENTS))
            } else if below + high + 8.0 <= size.1 {
                (at.0 - wide / 2.0, below)
            } else if above >= 8.0 {
                (at.0 - wide / 2.0, above)
            } else {
                // There is no room above or below, so the box stands to one side of the node or message.
                let (left, right) = (at.0 - ASIDE - wide, at.0 + ASIDE);
                let is_left = right + wide + 8.0 > size.0 || at.0 < size.0 / 2.0 && left >= 8.0;
                (if is_left { left } else { right }, at.1 - high / 2.0)
            };
            let (x, y) = (within(x, wide, size.0), within(y, high, size.1));
            dom::set_property(&node, "left", &format!("{x:.0}px"));
            dom::set_property(&node, "top", &format!("{y:.0}px"));
        });
    }
    {
        let node = node.clone();
        use_effect_with((*by_key, about.title.clone()), move |(by_key, _)| {
            let first = node.cast::<web_sys::Element>().and_then(|node| {
                [".pic-popover-list button", ".pic-shut"]
                    .iter()
                    .find_map(|button| node.query_selector(button).ok()?)
            });
            if let Some(first) =
                first.filter(|_| *by_key).and_then(|first| first.dyn_into::<web_sys::HtmlElement>().ok())
            {
                let _ = first.focus();
            }
        });
    }
    let onkeydown = {
        let close = close.clone();
        Callback::from(move |event: KeyboardEvent| {
            if event.key() == "Escape" {
                event.stop_propagation();
                close.emit(());
            }
        })
    };
    // Clicks in the box must not count as clicks on the stage.
    let stay = Callback::from(|event: MouseEvent| event.stop_propagation());
    let shut = {
        let close = close.clone();
        Callback::from(move |_: MouseEvent| close.emit(()))
    };
    html! {
        <div class="pic-popover" ref={node} role="dialog" aria-label={about.title.clone()} {onkeydown} onclick={stay}>
            <div class="pic-popover-head">
                <b>{ &about.title }</b>
                <button class="pic-shut" aria-label={words::CLOSE.get(*lang)} onclick={shut}>{ "×" }</button>
            </div>
            <small>{ &about.sub }</small>
            if !about.why.is_empty() { <p class="pic-why">{ explained(&about.why, *lang) }</p> }
            { for about.votes.map(|(node, votes)| view_votes(node, votes, *lang, act)) }
            <div class="pic-popover-list">
                { for about.choices.iter().map(|choice| {
                    let (act, close, action) = (act.clone(), close.clone(), choice.action.clone());
                    let onclick = Callback::from(move |_: MouseEvent| {
                        act.emit(action.clone());
                        close.emit(());
                    });
                    html! {
                        <button key={choice.text.clone()} class={classes!("btn", choice.harm.then_some("harm"))} {onclick}>
                            { &choice.text }
                        </button>
                    }
                }) }
            </div>
        </div>
    }
}

/// Buttons to change a node's weight by one, which changes the run and possibly the node's role.
fn view_votes(node: NodeId, votes: u8, lang: Lang, act: &Callback<Action>) -> Html {
    let name = |text: Text| say(text, lang, &[("node", &node.to_string())]);
    let step = |text: Text, to: Option<u8>, sign: &'static str| {
        let act = act.clone();
        let onclick = Callback::from(move |_: MouseEvent| {
            let Some(to) = to else { return };
            act.emit(Action::Edit(Edit::Weight(node, to), None));
            act.emit(Action::Ask(Topic::Node(node)));
        });
        html! { <button class="btn" type="button" aria-label={name(text)} disabled={to.is_none()} {onclick}>{ sign }</button> }
    };
    html! {
        <div class="pic-votes" role="group" aria-label={name(VOTES_OF)}>
            <span aria-hidden="true">{ words::VOTES.get(lang) }</span>
            { step(VOTES_FEWER, votes.checked_sub(1), "−") }
            <output>{ votes }</output>
            { step(VOTES_MORE, Some(votes + 1).filter(|more| *more <= WEIGHT_MAX), "+") }
        </div>
    }
}
