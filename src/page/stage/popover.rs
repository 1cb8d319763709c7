//! The popover menu for a node, link, message or client. This module is loaded lazily.

use super::choices::{self, Choice, Choices};
use super::{liars, sites};
use crate::canvas::words;
use crate::controls::TextBox;
use crate::controls::stepper::stepper;
use crate::controls::terms::explained;
use crate::host::{Host, Place};
use crate::platform::dom;
use crate::words::{WHY_WAITS, say};
use quorate::draw::Target;
use quorate::model::{Lang, Manner, NodeId, NodeSet, Text};
use quorate::quorum::WEIGHT_MAX;
use quorate::scenario::Parameter;
use quorate::session::{Action, Intent, Session};
use quorate::sim::{Health, NodeFrame};
use quorate::tell::Topic;
use quorate::view::sequence::{MessageDetails, rules_of};
use quorate::view::{names, weights_matter};
use wasm_bindgen::JsCast as _;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

/// The gap between the menu and the tapped element, and between the menu and the diagram's edges.
const GAP: f64 = 8.0;
/// The maximum number of links that a node's menu can list.
const LINKS_MAX: usize = 14;

/// Renders the context menu of a tapped diagram element, or nothing if the element no longer exists.
pub(crate) fn answer(host: &Host, place: &Place) -> Html {
    let lang = host.lang();
    let Some(About { title, sub, why, choices, node }) =
        host.read(|session| about(host, session, place, lang))
    else {
        return Html::default();
    };
    let buttons = |are_rare: bool| -> Vec<Html> {
        let own = choices.iter().filter(|choice| choice.is_rare == are_rare);
        own.map(|choice| button(host, place, choice)).collect()
    };
    let folded = |text: Text, inside: Html| html! { <details key={text.en}><summary>{ text.get(lang) }</summary>{ inside }</details> };
    let why =
        (!why.is_empty()).then(|| html! { <p class="pic-why">{ explained(&host.named(&why), lang) }</p> });
    let rare = buttons(true);
    let own = node.map(|node| {
        [
            stop(host, place, node, lang),
            liars::of_node(host, node, &place.close, lang),
            links(host, place, node, lang),
            naming(host, node, lang),
            sites::of_node(host, node, lang),
        ]
    });
    let placed = match place.about {
        Target::Site(site) => sites::of_site(host, site, &place.close, lang),
        Target::Trunk(one, other) => sites::latency(host, [one, other], lang),
        Target::Message(message) => liars::of_message(host, message, &place.close, lang),
        Target::Node(_) | Target::Link(..) | _ => None,
    };
    let own: Vec<Html> = own.into_iter().flatten().flatten().collect();
    let more = (!rare.is_empty() || !own.is_empty()).then(|| {
        let text = if node.is_some() { words::MORE } else { words::ONE_WAY };
        folded(text, html! { <><div class="pic-popover-list">{ for rare }</div>{ for own }</> })
    });
    html! {
        <Popover place={place.clone()} {title} {lang}>
            <small>{ host.named(&sub) }</small>
            { host.read(|session| contents(host, session, place, lang)) }
            <div class="pic-popover-list">{ for buttons(false) }</div>
            { node.and_then(|node| votes(host, node, lang)) }
            { placed }
            { why.map(|why| if place.told { folded(words::WHY, why) } else { why }) }
            { more }
        </Popover>
    }
}

/// Renders the details in a context menu: a message's fields, the protocol rules that produced a reply, or a
/// leader's replication progress.
fn contents(host: &Host, session: &Session, place: &Place, lang: Lang) -> Option<Html> {
    let lab = session.lab(place.side)?;
    let run = lab.run();
    if let Target::Node(node) = place.about {
        return super::progress::table(host, lab, node);
    }
    if let Target::Answer(event) = place.about {
        let rules = rules_of(run, event, lang).into_iter().map(|(sentence, source)| {
            html! { <p class="pic-why">{ explained(&host.named(&sentence), lang) }<small>{ source }</small></p> }
        });
        let rules: Vec<Html> = rules.collect();
        return Some(
            html! { if rules.is_empty() { <p class="pic-why">{ words::NO_RULE.get(lang) }</p> } else { { for rules } } },
        );
    }
    let Target::Message(name) = place.about else { return None };
    let MessageDetails { fact, fields, label, .. } = MessageDetails::of(run, lab.layout(), name, lang)?;
    let fields = fields
        .into_iter()
        .map(|(name, value)| html! { <div><dt>{ name }</dt><dd>{ host.named(&value) }</dd></div> });
    let list = || html! { <dl class="pic-fields" aria-label={words::FIELDS.get(lang)}>{ for fields }</dl> };
    let list = || html! { <><p class="pic-why">{ label }</p>{ list() }</> };
    Some(crate::script::body(&fact, lang).unwrap_or_else(list))
}

/// The contents of a menu.
struct About {
    title: String,
    sub: String,
    why: String,
    choices: Vec<Choice>,
    node: Option<NodeId>,
}

fn about(host: &Host, session: &Session, place: &Place, lang: Lang) -> Option<About> {
    let lab = session.lab(place.side)?;
    let (frame, spec) = (lab.frame(), lab.run().spec());
    let why = |topic: Topic| {
        let waits = (session.question() == Some(topic)).then(|| WHY_WAITS.get(lang).to_owned());
        session
            .why()
            .filter(|why| why.topic() == topic)
            .map(|why| why.text(spec, lang))
            .or(waits)
            .unwrap_or_default()
    };
    let mut choices = Choices::new(session, lab, lang);
    let (title, sub, why, node) = match place.about {
        Target::Node(id) => {
            let node = frame.nodes.get(id.index())?;
            choices.node(node, &place.sides);
            let mut sub = names::role(spec, node, lang).to_owned();
            if lab.layout().epoch.is_none_or(|name| !name.en.is_empty()) {
                sub = format!("{sub} · {}", names::epoch(spec, node.epoch, lang));
            }
            if let Some(disk) = names::disk_status(lab.run().faults(), node, frame.at, lang) {
                sub = format!("{sub} · {disk}");
            }
            (host.name(id), sub, why(Topic::Node(id)), Some(id))
        }
        Target::Message(message) => {
            let details = MessageDetails::of(lab.run(), lab.layout(), message, lang)?;
            match frame.flights.iter().find(|flight| flight.name() == message) {
                Some(flight) => choices.message(flight),
                None if details.is_lost => {}
                None => choices.past_message(message, details.sent),
            }
            (
                names::message_word(spec, &details.fact).to_owned(),
                details.journey,
                why(Topic::Message(message)),
                None,
            )
        }
        Target::Answer(event) => {
            let record = lab.run().trace().event(event).first()?;
            let (node, at) = (host.name(record.node), crate::words::moment(record.at()));
            (say(words::ANSWER_OF, lang, &[("node", &node), ("at", &at)]), String::new(), String::new(), None)
        }
        Target::Link(one, other) => {
            choices.link((NodeSet::only(one), &host.name(one)), (NodeSet::only(other), &host.name(other)));
            (format!("{} ↔ {}", host.name(one), host.name(other)), String::new(), String::new(), None)
        }
        Target::Site(site) => {
            let site = lab.scenario().sites.get(site)?;
            choices.site(site.nodes, &place.sides);
            (site.name.clone(), host.quoted(&host.listed(site.nodes, lang)), String::new(), None)
        }
        Target::Trunk(one, other) => {
            let (one, other) = (lab.scenario().sites.get(one)?, lab.scenario().sites.get(other)?);
            choices.link((one.nodes, &one.name), (other.nodes, &other.name));
            (format!("{} ↔ {}", one.name, other.name), String::new(), String::new(), None)
        }
        Target::Client(client) => {
            let plan = lab.scenario().clients.get(usize::from(client.0));
            // Use the client's configured node, or else the node that is most likely to reply.
            let fitness = |node: &&NodeFrame| (node.health == Health::Up, node.leads, node.epoch);
            let likely = || frame.nodes.iter().rev().max_by_key(fitness).map(|node| node.id);
            let node = plan.and_then(|plan| plan.target).or_else(likely)?;
            choices.client(node, plan.map(|plan| plan.key).unwrap_or_default());
            let through = say(words::THROUGH, lang, &[("node", &node.to_string())]);
            (
                lab.layout().names(lang).client(client).unwrap_or(words::CLIENT_NAME.get(lang)).to_owned(),
                through,
                String::new(),
                None,
            )
        }
        Target::Wall | Target::Votes(..) | Target::Step(_) | _ => return None,
    };
    Some(About { title, sub, why, choices: choices.all, node })
}

fn button(host: &Host, place: &Place, choice: &Choice) -> Html {
    let (host, place, edits) = (host.clone(), place.clone(), choice.edits.clone());
    let onclick = Callback::from(move |_: MouseEvent| {
        choices::apply(&host, edits.clone());
        place.close.emit(());
    });
    html! { <button key={choice.text.clone()} class={classes!("btn", choice.is_harm.then_some("harm"))} {onclick}>{ &choice.text }</button> }
}

/// Renders the buttons that shut a node down cleanly, cut its power or pause its failover agent, where they apply
/// to the node.
fn stop(host: &Host, place: &Place, node: NodeId, lang: Lang) -> Option<Html> {
    let [may, has_cache, has_agent] = host.read(|session| {
        let lab = session.focused();
        let is_server = lab.layout().promotes && lab.run().inspect(node).log.is_some();
        let is_up = lab.frame().nodes[node.index()].health == Health::Up;
        [session.may_edit("faults") && is_up, is_server, is_server && lab.scenario().entry.has_agent]
    });
    let all = [
        (Manner::Clean, words::STOP_CLEANLY, true),
        (Manner::PowerCut, words::CUT_POWER, has_cache),
        (Manner::Agent, words::PAUSE_AGENT, has_agent),
    ];
    let buttons = all.into_iter().filter(|(.., is_offered)| *is_offered).map(|(manner, text, _)| {
        let (host, close) = (host.clone(), place.close.clone());
        let onclick = Callback::from(move |_| {
            host.perform(Intent::Fail(node, manner));
            close.emit(());
        });
        html! { <button class="btn" type="button" {onclick}>{ text.get(lang) }</button> }
    });
    may.then(|| html! { <div class="pic-popover-list">{ for buttons }</div> })
}

/// Buttons to change a node's weight by one, which changes the run and possibly the node's role.
fn votes(host: &Host, node: NodeId, lang: Lang) -> Option<Html> {
    let votes = host.read(|session| {
        // The votes and names of a real cluster are set beside its table.
        let may = session.may_edit("weights")
            && session.scenario().cluster.is_none()
            && !session.run().spec().phases.is_empty()
            && weights_matter(session.run().spec(), session.focused().layout());
        session.focused().scenario().weights.get(node.index()).copied().filter(|_| may)
    })?;
    let [name, fewer, more] = host.weight_names(node, lang);
    let host = host.clone();
    let on_step = Callback::from(move |to: u32| {
        host.set(Parameter::Weight(node), to.into(), None);
        host.act(Action::Ask(Topic::Node(node)));
    });
    Some(html! {
        <div class="pic-votes" role="group" aria-label={name}>
            <span aria-hidden="true">{ words::VOTES.get(lang) }</span>
            { stepper(votes.into(), 0..=WEIGHT_MAX.into(), [fewer, more], &on_step) }
        </div>
    })
}

/// Renders buttons that open the menus of a node's links, because healthy links are not drawn.
fn links(host: &Host, place: &Place, node: NodeId, lang: Lang) -> Option<Html> {
    let others = host.read(|session| session.may_edit("faults").then(|| session.run().neighbours(node)))?;
    let others = Some(others.minus(NodeSet::only(node))).filter(|others| others.len() <= LINKS_MAX)?;
    let buttons = others.iter().map(|other| {
        let onclick = place.turn.reform(move |_| Target::Link(node, other));
        let label = say(words::LINK_TO, lang, &[("node", &host.name(other))]);
        html! { <button class="btn" type="button" aria-label={label} {onclick}>{ host.name(other) }</button> }
    });
    Some(
        html! { <div class="pic-popover-list"><span aria-hidden="true">{ words::LINKS.get(lang) }</span>{ for buttons }</div> },
    )
}

/// Renders the text field that renames a node.
fn naming(host: &Host, node: NodeId, lang: Lang) -> Option<Html> {
    let may = |session: &Session| {
        session.may_rename()
            && session.scenario().cluster.is_none()
            && node.index() < session.scenario().weights.len()
    };
    let own =
        host.read(|session| may(session).then(|| session.scenario().names.get(node.index()).cloned()))?;
    let (placeholder, host) = (host.name(node), host.clone());
    let on_change = Callback::from(move |name| host.perform(Intent::Rename(node, name)));
    Some(html! {
        <label class="pic-votes">
            { words::NAME.get(lang) }
            <TextBox key={node.index()} value={own.unwrap_or_default()} {placeholder} {on_change} />
        </label>
    })
}

#[derive(Clone, PartialEq, Properties)]
struct PopoverProps {
    place: Place,
    title: String,
    lang: Lang,
    children: Html,
}

/// Returns the top left corner for a menu of the given size. The menu is placed next to its subject, as far from
/// the diagram's centre as possible.
fn corner(place: &Place, (wide, high): (f64, f64)) -> (f64, f64) {
    let ([left, top, width, height], size) = (place.area, place.size);
    let (x, y) = (left + (width - wide) / 2.0, top + (height - high) / 2.0);
    let within = |at: f64, long: f64, all: f64| at.clamp(GAP, (all - long - GAP).max(GAP));
    let corners =
        [(left + width + GAP, y), (left - wide - GAP, y), (x, top + height + GAP), (x, top - high - GAP)];
    let cost = |(x, y): &(f64, f64)| {
        let shared = |at: f64, long: f64, from: f64, length: f64| {
            ((at + long).min(from + length) - at.max(from)).max(0.0)
        };
        let covered = shared(*x, wide, left, width) * shared(*y, high, top, height);
        covered * 100.0 - (x + (wide - size.0) / 2.0).hypot(y + (high - size.1) / 2.0)
    };
    let corners = corners.map(|(x, y)| (within(x, wide, size.0), within(y, high, size.1)));
    corners.into_iter().min_by(|one, other| cost(one).total_cmp(&cost(other))).unwrap_or_default()
}

#[component]
fn Popover(props: &PopoverProps) -> Html {
    let PopoverProps { place, title, lang, children } = props;
    let node = use_node_ref();
    let stand = {
        let (node, place) = (node.clone(), place.clone());
        move || {
            let Some(element) = node.cast::<HtmlElement>() else { return };
            let (x, y) = corner(&place, (element.offset_width().into(), element.offset_height().into()));
            dom::set_property(&node, "left", &format!("{x:.0}px"));
            dom::set_property(&node, "top", &format!("{y:.0}px"));
        }
    };
    use_effect(stand.clone());
    {
        let node = node.clone();
        use_effect_with((place.by_key, place.about), move |(by_key, _)| {
            let first = node.cast::<Element>().filter(|_| *by_key).and_then(|node| {
                [":scope > .pic-popover-list button", ".pic-shut"]
                    .iter()
                    .find_map(|button| node.query_selector(button).ok()?)
            });
            if let Some(first) = first.and_then(|first| first.dyn_into::<HtmlElement>().ok()) {
                let _ = first.focus();
            }
        });
    }
    // Listen on the window, because a menu opened with the mouse does not have the focus.
    use_effect_with(place.close.clone(), |close| {
        let close = close.clone();
        let heard = move |event: Event| {
            if event.dyn_ref::<KeyboardEvent>().is_some_and(|event| event.key() == "Escape")
                && !dom::has_dialog()
            {
                close.emit(());
            }
        };
        let listener = dom::window().map(|window| dom::Listener::new(&window, "keydown", heard));
        move || drop(listener)
    });
    let onkeydown = {
        let close = place.close.clone();
        Callback::from(move |event: KeyboardEvent| {
            if event.key() == "Escape" {
                event.stop_propagation();
                close.emit(());
            }
        })
    };
    // A click may expand a section, after which the menu must be repositioned.
    let onclick = Callback::from(move |_: MouseEvent| dom::after(0, stand.clone()));
    html! {
        <div class="pic-popover" ref={node} role="dialog" aria-label={title.clone()} {onkeydown} {onclick}>
            <div class="pic-popover-head">
                <b>{ title }</b>
                <button class="pic-shut" aria-label={words::CLOSE.get(*lang)} onclick={place.close.reform(|_| ())}>{ "×" }</button>
            </div>
            { children.clone() }
        </div>
    }
}
