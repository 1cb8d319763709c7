//! The popover menu for a node, link, message or client. This module is loaded lazily.

use super::menu_actions::{MenuAction, MenuBuilder};
use super::{byzantine_menu, sites};
use crate::canvas::words;
use crate::controls::TextBox;
use crate::controls::terms::render_with_tooltips;
use crate::host::{ByAddress, ContextMenuAnchor, Host};
use crate::platform::dom;
use crate::words::{WHY_WAITS, localize};
use quorate::draw::TapTarget;
use quorate::model::{Lang, NodeId, NodeSet, Text};
use quorate::session::{Command, DisplayedRun, Edit, FaultEdit, Session};
use quorate::sim::{FaultKind, Health, NodeFrame, Shutdown};
use quorate::tell::ExplanationTopic;
use quorate::view::sequence::{MessageDetails, describe_event_rules};
use quorate::view::{names, node_details};
use std::rc::Rc;
use wasm_bindgen::JsCast as _;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

/// The gap between the menu and the tapped element, and between the menu and the diagram's edges.
const MENU_MARGIN_PX: f64 = 8.0;
/// The maximum number of links that a node's menu can list.
const LISTED_LINKS_MAX: usize = 14;

/// Renders the context menu of a tapped diagram element, or nothing if the element no longer exists.
pub(crate) fn render_menu(host: &Host, place: &ContextMenuAnchor) -> Html {
    let lang = host.lang();
    let Some(MenuContent { title, subtitle, explanation, actions, node }) =
        host.read(|session| menu_content(host, session, place, lang))
    else {
        return Html::default();
    };
    let buttons = |are_rare: bool| -> Vec<Html> {
        let own = actions.iter().filter(|choice| choice.is_advanced == are_rare);
        own.map(|choice| render_action_button(host, place, choice)).collect()
    };
    let folded = |text: Text, inside: Html| html! { <details key={text.en}><summary>{ text.get(lang) }</summary>{ inside }</details> };
    let explanation = (!explanation.is_empty()).then(
        || html! { <p class="pic-why">{ render_with_tooltips(&host.apply_names(&explanation), lang) }</p> },
    );
    let rare = buttons(true);
    let own = node.map(|node| {
        [
            render_shutdown_buttons(host, place, node, lang),
            byzantine_menu::render_node_actions(host, node, &place.on_close, lang),
            render_name_field(host, node, lang),
            sites::render_node_config(host, node, lang),
        ]
    });
    let placed = match place.target {
        TapTarget::Site(site) => sites::render_site_config(host, site, &place.on_close, lang),
        TapTarget::Trunk(one, other) => sites::render_latency_input(host, [one, other], lang),
        TapTarget::Message(message) => {
            byzantine_menu::render_message_actions(host, message, &place.on_close, lang)
        }
        TapTarget::Node(_)
        | TapTarget::Client(_)
        | TapTarget::Link(..)
        | TapTarget::Wall
        | TapTarget::Votes(..)
        | TapTarget::Step(_)
        | TapTarget::Reply(_)
        | TapTarget::Round(_)
        | TapTarget::GroupCheckbox(..) => None,
    };
    let own: Vec<Html> = own.into_iter().flatten().flatten().collect();
    let more = (!rare.is_empty() || !own.is_empty()).then(|| {
        folded(words::MORE, html! { <><div class="pic-popover-list">{ for rare }</div>{ for own }</> })
    });
    let details = host.read(|session| render_details(host, session, place, lang));
    // A clicker has Enter, but no Tab.
    let takes_focus = place.opened_by_keyboard || host.read(Session::is_presented);
    html! {
        <Popover host={host.clone()} place={place.clone()} {title} {lang} {takes_focus}>
            <small>{ host.apply_names(&subtitle) }</small>
            { details.clone().filter(|_| node.is_none()) }
            <div class="pic-popover-list">{ for buttons(false) }</div>
            { node.and_then(|node| render_link_buttons(host, place, node, lang)) }
            { details.filter(|_| node.is_some()) }
            { placed }
            { explanation.map(|explanation| if place.is_narrated { folded(words::WHY, explanation) } else { explanation }) }
            { more }
        </Popover>
    }
}

/// Renders the details in a context menu: a message's fields, the protocol rules that produced a reply, or a
/// leader's replication progress.
fn render_details(host: &Host, session: &Session, place: &ContextMenuAnchor, lang: Lang) -> Option<Html> {
    let lab = session.lab(place.run_side)?;
    let run = lab.run();
    if let TapTarget::Node(node) = place.target {
        let rows = if session.is_live() { node_details(lab.layout(), run, node, lang) } else { Vec::new() };
        let rows = (!rows.is_empty())
            .then(|| html! { <p class="pic-why">{ rows.join(lang.marks().semicolon) }</p> });
        return Some(html! { <>{ super::progress::render_progress_table(host, lab, node) }{ rows }</> });
    }
    if let TapTarget::Reply(event) = place.target {
        let rules = describe_event_rules(run, event, lang).into_iter().map(|(sentence, source)| {
            html! { <p class="pic-why">{ render_with_tooltips(&host.apply_names(&sentence), lang) }<small>{ source }</small></p> }
        });
        let rules: Vec<Html> = rules.collect();
        return Some(
            html! { if rules.is_empty() { <p class="pic-why">{ words::NO_RULE.get(lang) }</p> } else { { for rules } } },
        );
    }
    let TapTarget::Message(name) = place.target else { return None };
    let MessageDetails { fact, fields, label, .. } = MessageDetails::find(run, lab.layout(), name, lang)?;
    let fields = fields
        .into_iter()
        .map(|(name, value)| html! { <div><dt>{ name }</dt><dd>{ host.apply_names(&value) }</dd></div> });
    let list = || html! { <dl class="pic-fields" aria-label={words::FIELDS.get(lang)}>{ for fields }</dl> };
    let list = || html! { <><p class="pic-why">{ label }</p>{ list() }</> };
    Some(crate::script::render_message_body(&fact, lang).unwrap_or_else(list))
}

struct MenuContent {
    title: String,
    subtitle: String,
    explanation: String,
    actions: Vec<MenuAction>,
    node: Option<NodeId>,
}

fn menu_content(
    host: &Host,
    session: &Session,
    place: &ContextMenuAnchor,
    lang: Lang,
) -> Option<MenuContent> {
    let lab = session.lab(place.run_side)?;
    let (frame, spec) = (lab.frame(), lab.run().spec());
    let explanation = |topic: ExplanationTopic| {
        let waits = (session.question() == Some(topic)).then(|| WHY_WAITS.get(lang).to_owned());
        session
            .why()
            .filter(|explanation| explanation.topic() == topic && session.focus() == place.run_side)
            .map(|explanation| explanation.text(spec, lang))
            .or(waits)
            .unwrap_or_default()
    };
    let mut choices = MenuBuilder::new(session, lab, lang);
    let (title, subtitle, topic) = match place.target {
        TapTarget::Node(id) => {
            let node = frame.nodes.get(id.index())?;
            choices.add_node_actions(node, &place.partition_groups);
            (host.node_name(id), node_subtitle(lab, node, lang), Some(ExplanationTopic::Node(id)))
        }
        TapTarget::Message(message) => {
            let details = MessageDetails::find(lab.run(), lab.layout(), message, lang)?;
            match frame.flights.iter().find(|flight| flight.name() == message) {
                Some(flight) => choices.add_message_actions(flight),
                None if details.is_lost => {}
                None => choices.add_past_message_actions(message, details.sent),
            }
            let name = names::message_type_name(spec, &details.fact).to_owned();
            (name, details.delivery_description, Some(ExplanationTopic::Message(message)))
        }
        TapTarget::Reply(event) => {
            let record = lab.run().trace().event(event).first()?;
            let (node, at) = (host.node_name(record.node), crate::words::format_time(record.at()));
            (localize(words::ANSWER_OF, lang, &[("node", &node), ("at", &at)]), String::new(), None)
        }
        TapTarget::Link(one, other) => {
            let (one_name, other_name) = (host.node_name(one), host.node_name(other));
            choices.add_link_actions((NodeSet::only(one), &one_name), (NodeSet::only(other), &other_name));
            (format!("{one_name} ↔ {other_name}"), String::new(), None)
        }
        TapTarget::Site(site) => {
            let site = lab.scenario().sites.get(site)?;
            choices.add_site_actions(site.nodes, &place.partition_groups);
            (site.name.clone(), host.mark_author_text(&host.format_node_list(site.nodes, lang)), None)
        }
        TapTarget::Trunk(one, other) => {
            let (one, other) = (lab.scenario().sites.get(one)?, lab.scenario().sites.get(other)?);
            choices.add_link_actions((one.nodes, &one.name), (other.nodes, &other.name));
            (format!("{} ↔ {}", one.name, other.name), String::new(), None)
        }
        TapTarget::Client(client) => {
            let plan = lab.scenario().clients.get(usize::from(client.0));
            // Use the client's configured node, or else the node that is most likely to reply.
            let fitness = |node: &&NodeFrame| (node.health == Health::Up, node.leads, node.epoch);
            let likely = || frame.nodes.iter().rev().max_by_key(fitness).map(|node| node.id);
            let node = plan.and_then(|plan| plan.target).or_else(likely)?;
            choices.add_client_actions(node, plan.map(|plan| plan.key).unwrap_or_default());
            let names = lab.layout().names(lang);
            let name = names.client_name(client).unwrap_or(words::CLIENT_NAME.get(lang)).to_owned();
            (name, localize(words::THROUGH, lang, &[("node", &node.to_string())]), None)
        }
        TapTarget::Wall
        | TapTarget::Votes(..)
        | TapTarget::Step(_)
        | TapTarget::Round(_)
        | TapTarget::GroupCheckbox(..) => return None,
    };
    let explanation = topic.map(explanation).unwrap_or_default();
    let node = if let TapTarget::Node(node) = place.target { Some(node) } else { None };
    Some(MenuContent { title, subtitle, explanation, actions: choices.actions, node })
}

/// Returns the subtitle of a node's menu: its role and, where they apply, its epoch and disk status.
fn node_subtitle(lab: &DisplayedRun, node: &NodeFrame, lang: Lang) -> String {
    let (frame, spec) = (lab.frame(), lab.run().spec());
    let mut sub = names::role(spec, node, lang).to_owned();
    if lab.layout().epoch.is_none_or(|name| !name.en.is_empty()) {
        sub = format!("{sub} · {}", names::epoch(spec, node.epoch, lang));
    }
    if let Some(disk) = names::disk_status(lab.run().faults(), node, frame.at, lang) {
        sub = format!("{sub} · {disk}");
    }
    sub
}

fn render_action_button(host: &Host, place: &ContextMenuAnchor, choice: &MenuAction) -> Html {
    let (host, place, edit) = (host.clone(), place.clone(), choice.edit.clone());
    let onclick = Callback::from(move |_: MouseEvent| {
        host.perform(edit.clone());
        place.on_close.emit(());
    });
    html! { <button key={choice.text.clone()} class={classes!("btn", choice.is_destructive.then_some("harm"))} {onclick}>{ &choice.text }</button> }
}

/// Renders the buttons that shut a node down cleanly, cut its power or pause its failover agent, where they apply
/// to the node.
fn render_shutdown_buttons(host: &Host, place: &ContextMenuAnchor, node: NodeId, lang: Lang) -> Option<Html> {
    let [may, has_cache, has_agent] = host.read(|session| {
        let lab = session.focused();
        let is_server = lab.layout().has_external_promotion && lab.run().inspect(node).log.is_some();
        let is_up = lab.frame().nodes[node.index()].health == Health::Up;
        [
            session.may_add_fault("crash") && !session.has_fault_limit() && is_up,
            is_server,
            is_server && lab.scenario().entry.has_agent,
        ]
    });
    let crash = |shutdown| FaultKind::Crash { node, amnesia: false, shutdown };
    let all = [
        (crash(Shutdown::Clean), words::STOP_CLEANLY, true),
        (crash(Shutdown::PowerLoss), words::CUT_POWER, has_cache),
        (FaultKind::AgentPause { node }, words::PAUSE_AGENT, has_agent),
    ];
    let buttons = all.into_iter().filter(|(.., is_offered)| *is_offered).map(|(kind, text, _)| {
        let (host, close) = (host.clone(), place.on_close.clone());
        let onclick = Callback::from(move |_| {
            host.perform(FaultEdit::permanent(kind.clone()));
            close.emit(());
        });
        html! { <button class="btn" type="button" {onclick}>{ text.get(lang) }</button> }
    });
    may.then(|| html! { <div class="pic-popover-list">{ for buttons }</div> })
}

/// Renders buttons that open the menus of a node's links, which the keyboard cannot reach in the diagram.
fn render_link_buttons(host: &Host, place: &ContextMenuAnchor, node: NodeId, lang: Lang) -> Option<Html> {
    let others = host.read(|session| {
        (session.may_add_fault("cut") || session.may_add_fault("slow"))
            .then(|| session.run().neighbours(node))
    })?;
    let others = Some(others.minus(NodeSet::only(node))).filter(|others| others.len() <= LISTED_LINKS_MAX)?;
    let buttons = others.iter().map(|other| {
        let onclick = place.on_switch_target.reform(move |_| TapTarget::Link(node, other));
        let label = localize(words::LINK_TO, lang, &[("node", &host.node_name(other))]);
        html! { <button class="btn" type="button" aria-label={label} {onclick}>{ host.node_name(other) }</button> }
    });
    Some(
        html! { <div class="pic-popover-list"><span aria-hidden="true">{ words::LINKS.get(lang) }</span>{ for buttons }</div> },
    )
}

/// Renders the text field that renames a node.
fn render_name_field(host: &Host, node: NodeId, lang: Lang) -> Option<Html> {
    let may = |session: &Session| {
        session.may_rename()
            && session.scenario().cluster.is_none()
            && node.index() < session.scenario().weights.len()
    };
    let own =
        host.read(|session| may(session).then(|| session.scenario().names.get(node.index()).cloned()))?;
    let (placeholder, host) = (host.node_name(node), host.clone());
    let on_change = Callback::from(move |name| host.perform(Edit::Rename(node, name)));
    Some(html! {
        <label class="pic-votes">
            { words::NAME.get(lang) }
            <TextBox key={node.index()} value={own.unwrap_or_default()} {placeholder} {on_change} />
        </label>
    })
}

/// Asks again about the menu's node after an edit, which discards the explanation of the previous run.
#[hook]
fn use_current_explanation(host: &Host, place: &ContextMenuAnchor) {
    let (target, side) = (place.target, place.run_side);
    let scenario = host.read(|session| ByAddress(Rc::clone(session.focused().scenario())));
    use_effect_with((host.clone(), scenario), move |(host, _)| {
        let is_missing = host.read(|session| {
            session.focus() == side && session.why().is_none() && session.question().is_none()
        });
        if is_missing && let TapTarget::Node(node) = target {
            host.perform(Command::Explain(ExplanationTopic::Node(node)));
        }
    });
}

#[derive(Clone, PartialEq, Properties)]
struct PopoverProps {
    host: Host,
    place: ContextMenuAnchor,
    title: String,
    lang: Lang,
    takes_focus: bool,
    children: Html,
}

/// Returns the top left corner for a menu of the given size. The menu covers as little of the nodes as possible, and
/// is otherwise as close to its subject as possible.
fn menu_position(place: &ContextMenuAnchor, (wide, high): (f64, f64)) -> (f64, f64) {
    let ([left, top, width, height], size) = (place.target_bounds, place.diagram_size);
    let within = |at: f64, long: f64, all: f64| {
        at.clamp(MENU_MARGIN_PX, (all - long - MENU_MARGIN_PX).max(MENU_MARGIN_PX))
    };
    let (x, y) = (left + (width - wide) / 2.0, top + (height - high) / 2.0);
    let beside = |[left, top, width, height]: &[f64; 4]| {
        [
            (left + width + MENU_MARGIN_PX, y),
            (left - wide - MENU_MARGIN_PX, y),
            (x, top + height + MENU_MARGIN_PX),
            (x, top - high - MENU_MARGIN_PX),
        ]
    };
    let cost = |own: &(f64, f64)| {
        let shared = |at: f64, long: f64, from: f64, length: f64| {
            ((at + long).min(from + length) - at.max(from)).max(0.0)
        };
        let covered = |[left, top, width, height]: &[f64; 4]| {
            shared(own.0, wide, *left, *width) * shared(own.1, high, *top, *height)
        };
        100.0 * covered(&place.target_bounds)
            + place.node_bounds.iter().map(covered).sum::<f64>()
            + (own.0 - x).hypot(own.1 - y)
    };
    let corners = place.node_bounds.iter().chain([&place.target_bounds]).flat_map(beside);
    let corners = corners.map(|(x, y)| (within(x, wide, size.0), within(y, high, size.1)));
    corners.min_by(|one, other| cost(one).total_cmp(&cost(other))).unwrap_or_default()
}

#[component]
fn Popover(props: &PopoverProps) -> Html {
    let PopoverProps { host, place, title, lang, takes_focus, children } = props;
    use_current_explanation(host, place);
    let node = use_node_ref();
    let reposition = {
        let (node, place) = (node.clone(), place.clone());
        move || {
            let Some(element) = node.cast::<HtmlElement>() else { return };
            let (x, y) =
                menu_position(&place, (element.offset_width().into(), element.offset_height().into()));
            dom::set_css_property(&node, "left", &format!("{x:.0}px"));
            dom::set_css_property(&node, "top", &format!("{y:.0}px"));
        }
    };
    use_effect(reposition.clone());
    {
        let node = node.clone();
        use_effect_with((*takes_focus, place.target), move |(takes_focus, _)| {
            let first = node.cast::<Element>().filter(|_| *takes_focus).and_then(|node| {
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
    use_effect_with(place.on_close.clone(), |close| {
        let close = close.clone();
        let on_key = move |event: Event| {
            if event.dyn_ref::<KeyboardEvent>().is_some_and(|event| event.key() == "Escape")
                && !dom::has_open_dialog()
            {
                close.emit(());
            }
        };
        let listener = dom::window().map(|window| dom::Listener::new(&window, "keydown", on_key));
        move || drop(listener)
    });
    let onkeydown = {
        let close = place.on_close.clone();
        Callback::from(move |event: KeyboardEvent| {
            if event.key() == "Escape" {
                event.stop_propagation();
                close.emit(());
            }
        })
    };
    // A click may expand a section, after which the menu must be repositioned.
    let onclick = Callback::from(move |_: MouseEvent| dom::run_after(0, reposition.clone()));
    html! {
        <div class="pic-popover" ref={node} role="dialog" aria-label={title.clone()} {onkeydown} {onclick}>
            <div class="pic-popover-head">
                <b>{ title }</b>
                <button class="pic-shut" aria-label={words::CLOSE.get(*lang)} onclick={place.on_close.reform(|_| ())}>{ "×" }</button>
            </div>
            { children.clone() }
        </div>
    }
}
