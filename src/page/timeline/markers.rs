//! Timeline markers for manual actions, which can be moved and removed with a pointer or the keyboard. This module
//! is loaded lazily.

use super::faults::remove_focused_item;
use super::is_next_write;
use super::manual_actions::{describe_manual_action, resolve_action_targets};
use crate::controls::GestureIdTracker;
use crate::controls::handle::{ARROW_KEY_STEP_US, Drag, capture_pointer};
use crate::host::sliced::use_time_sliced;
use crate::host::{ActionMarkersProps, ByAddress, Host, PanelProps};
use crate::words::{self, localize};
use quorate::draw::round;
use quorate::model::{Lang, NodeId, PROMOTE_TIMER_NAME, Time};
use quorate::session::{Command, ManualEdit, Session};
use quorate::sim::{ManualAction, MessageSelector};
use quorate::status::describe_change;
use quorate::wording::timing::describe_settings_change;
use std::rc::Rc;
use yew::prelude::*;

/// The width reserved for a marker's label at the default font size.
const LABEL_WIDTH_PX: f64 = 150.0;

pub(crate) fn render_action_markers(props: ActionMarkersProps) -> Html {
    html! { <ActionMarkers ..props /> }
}

/// Returns the node whose lane shows a manual action, the action's start time and its marker's time. `hit` is the
/// time at which the affected message is sent.
fn marker_position(hand: &ManualAction, hit: Option<Time>) -> Option<(NodeId, Time, Time)> {
    let receiver = |message: MessageSelector| match message {
        MessageSelector::Named(name) => Some(name.to),
        MessageSelector::Numbered(_) => None,
    };
    Some(match *hand {
        ManualAction::Drop { message, at } | ManualAction::Deliver { message, at } => {
            let at = at.max(hit.unwrap_or_default());
            (receiver(message)?, at, at)
        }
        ManualAction::Hold { message, at, until } => (receiver(message)?, at, until.unwrap_or(at)),
        ManualAction::Delay { message, by } | ManualAction::Duplicate { message, by } => {
            (receiver(message)?, hit?, hit? + by)
        }
        ManualAction::Timeout { node, at, .. }
        | ManualAction::PutOff { node, at, .. }
        | ManualAction::Propose { node, at, .. } => (node, at, at),
    })
}

/// Returns a short label for a manual action.
fn marker_label(host: &Host, hand: &ManualAction, node: NodeId, lang: Lang) -> String {
    let is_command =
        |name, timer: u8| host.read(|session| session.run().spec().timer_code(name)) == Some(timer);
    let text = match hand {
        ManualAction::Timeout { timer, .. } if is_command(PROMOTE_TIMER_NAME, *timer) => {
            text!("promote {node}")
        }
        ManualAction::Drop { .. } => text!("lost on its way to {node}"),
        ManualAction::Deliver { .. } => text!("delivered to {node}"),
        ManualAction::Hold { .. } | ManualAction::Delay { .. } => text!("delayed on its way to {node}"),
        ManualAction::Duplicate { .. } => text!("delivered twice to {node}"),
        ManualAction::Timeout { .. } | ManualAction::PutOff { .. } => text!("{node}’s timer"),
        ManualAction::Propose { op, .. } => return host.apply_names(&format!("{node}: {op}")),
    };
    host.apply_names(&localize(text, lang, &[("node", &node.to_string())]))
}

#[component]
fn ActionMarkers(props: &ActionMarkersProps) -> Html {
    let ActionMarkersProps { panel: PanelProps { host, lang, .. }, lanes, line } = props;
    let (scenario, lesson, end, may) = host.read(|session| {
        let scenario = Rc::clone(session.focused().scenario());
        (scenario, Rc::clone(session.origin()), session.run().end(), session.may_edit("by_hand"))
    });
    // Dragging a marker recomputes the run, so keep using the previous result in the meantime.
    let known = use_mut_ref(|| None);
    // A live run keeps growing, so search it again only if an action refers to a message.
    let has_messages = scenario.manual_actions.iter().any(|action| action.message().is_some());
    let begin = move |session: &Session| {
        if has_messages || !session.is_live() { resolve_action_targets(session) } else { None }
    };
    if let Some(run) = use_time_sliced(host, ByAddress(Rc::clone(&scenario)), begin) {
        *known.borrow_mut() = Some(run);
    }
    let known = known.borrow();
    let known = known.as_deref().filter(|(_, hits)| hits.len() == scenario.manual_actions.len());
    let actions = scenario.manual_actions.iter().enumerate();
    let mut shown: Vec<_> = actions
        .filter(|(_, hand)| line.is_none() || !lesson.manual_actions.contains(hand) && !is_next_write(hand))
        .filter_map(|(place, hand)| {
            let named = known.and_then(|(named, _)| named.manual_actions[place].message());
            let is_numbered = matches!(hand.message(), Some(MessageSelector::Numbered(_)));
            let hand = named.filter(|_| is_numbered).map_or(*hand, |name| hand.with_message(name));
            let hit = known.map(|(_, hits)| hits[place]);
            let (node, from, at) = marker_position(&hand, hit.flatten())?;
            Some((place, hand, node, from, at.min(end), hit == Some(None)))
        })
        .collect();
    let known = host.read(Session::revealed_until);
    shown.retain(|(.., from, at, _)| lanes.shows(at.0 as f64) && *from.min(at) <= known);
    let is_listed = |at: Time| lanes.shows(at.0 as f64) && at <= known && host.read(Session::is_live);
    let is_pinned = |at: Time| line.is_some() && is_listed(at);
    let weights = scenario.changes.iter().filter(|change| is_pinned(change.at));
    let weights = weights.map(|change| (change.at, describe_change(&scenario, change, *lang)));
    let settings = scenario.settings_changes.iter().enumerate().filter(|(_, change)| is_pinned(change.at));
    let settings = settings.map(|(index, change)| {
        (
            change.at,
            host.apply_names(&host.read(|session| describe_settings_change(session.run(), index, *lang))),
        )
    });
    let changes = Vec::from_iter(weights.chain(settings));
    let times = shown.iter().map(|(.., at, _)| *at).chain(changes.iter().map(|(at, _)| *at));
    let xs: Vec<f64> = times.map(|at| lanes.x(at)).collect();
    let room = LABEL_WIDTH_PX * lanes.scale;
    let is_left = |x: f64| x + room > lanes.width;
    let has_room = |x: f64| {
        !xs.iter()
            .any(|other| if is_left(x) { x - 2.0 * room..x } else { x + 0.01..x + room }.contains(other))
    };
    let render_pin = |(x, y): (f64, f64), start_x: f64, label: Option<String>| {
        html! {
            <g transform={format!("translate({} {})", round(x), round(y))}>
                <rect x="-12" y="-12" width="24" height="24" />
                <path d={format!("M{} 0H-6L0-7 6 0 0 7-6 0", round((start_x - x).min(-6.0)))} />
                if let Some(label) = label {
                    <text x={if is_left(x) { "-10" } else { "10" }} text-anchor={is_left(x).then_some("end")}>{ label }</text>
                }
            </g>
        }
    };
    let change_pins = changes.into_iter().map(|(at, label)| {
        let (x, name) = (lanes.x(at), format!("{label} · {}", words::format_time(at)));
        html! {
            <g class="pic-pin change" role="img" aria-label={name.clone()}>
                <title>{ name }</title>
                { render_pin((x, line.unwrap_or_default()), x, has_room(x).then_some(label)) }
            </g>
        }
    });
    let pins = shown.iter().zip(&xs).map(|(&(place, hand, node, from, at, is_in_vain), &x)| {
        let mut name = describe_manual_action(host, &hand, scenario.spec(), *lang);
        if is_in_vain {
            name = format!("{name}{}{}", lang.marks().colon, words::HIT_NOTHING.get(*lang));
        }
        // If markers coincide, the last one is on top.
        let is_covered = shown.iter().zip(&xs).any(|((other, ..), own)| *other > place && (own - x).abs() <= 0.01);
        let label = (line.is_some() && !is_covered && has_room(x)).then(|| marker_label(host, &hand, node, *lang));
        let y = line.unwrap_or_else(|| lanes.y(node));
        html! {
            <ActionMarker key={place} host={host.clone()} {place} {hand} {name} {at} {end} {may} pixels={lanes.pixels_per_us()} {is_in_vain}>
                { render_pin((x, y), lanes.x(from), label) }
            </ActionMarker>
        }
    });
    html! { <g role="group" aria-label={words::HANDS_TITLE.get(*lang)}><g>{ for pins }</g><g>{ for change_pins }</g>{ super::lies::render_markers(host, lanes, *line, *lang) }</g> }
}

#[derive(PartialEq, Properties)]
struct ActionMarkerProps {
    host: Host,
    place: usize,
    hand: ManualAction,
    name: String,
    at: Time,
    end: Time,
    /// Whether the user may edit the action.
    may: bool,
    /// The timeline's scale in pixels per µs.
    pixels: f64,
    is_in_vain: bool,
    children: Html,
}

#[component]
fn ActionMarker(props: &ActionMarkerProps) -> Html {
    let ActionMarkerProps { place, hand, at, end, may, pixels, is_in_vain, .. } = *props;
    let drag = use_mut_ref(|| None::<Drag<ManualAction>>);
    let gestures = use_memo((), |()| GestureIdTracker::new(&props.host));
    let onpointerdown = {
        let (host, drag) = (props.host.clone(), drag.clone());
        Callback::from(move |event: PointerEvent| {
            if may && event.button() == 0 {
                event.stop_propagation();
                capture_pointer(&event);
                *drag.borrow_mut() = Some(Drag::new(&event, hand, host.new_gesture_id()));
            }
        })
    };
    let onpointermove = {
        let (host, drag) = (props.host.clone(), drag.clone());
        Callback::from(move |event: PointerEvent| {
            if let Some(drag) = drag.borrow_mut().as_mut()
                && let Some(by) = drag.track_pointer(&event, pixels)
            {
                let (hand, gesture) = (drag.start_state, drag.gesture_id);
                host.perform(Command::edit(
                    ManualEdit::Move { place, hand, by, is_step: false },
                    Some(gesture),
                ));
            }
        })
    };
    let drop = Callback::from(move |_: PointerEvent| *drag.borrow_mut() = None);
    let onkeydown = props.host.callback(move |host, event: KeyboardEvent| {
        let step = |by: i64| {
            // The result of the last key may not be rendered yet.
            let hand = host.read(|session| session.focused().scenario().manual_actions.get(place).copied());
            if let Some(hand) = hand {
                let gesture = gestures.current_id();
                host.perform(Command::edit(
                    ManualEdit::Move { place, hand, by, is_step: true },
                    Some(gesture),
                ));
            }
        };
        match event.key().as_str() {
            "ArrowLeft" | "ArrowDown" => step(-ARROW_KEY_STEP_US),
            "ArrowRight" | "ArrowUp" => step(ARROW_KEY_STEP_US),
            "Delete" | "Backspace" => remove_focused_item(host, ManualEdit::Remove(place)),
            _ => return,
        }
        event.prevent_default();
        event.stop_propagation();
    });
    html! {
        <g
            class={classes!("pic-pin", is_in_vain.then_some("off"))}
            role="slider"
            tabindex={may.then_some("0")}
            aria-disabled={(!may).then_some("true")}
            aria-label={props.name.clone()}
            aria-valuemin="0"
            aria-valuemax={(end.0 / 1_000).to_string()}
            aria-valuenow={(at.0 / 1_000).to_string()}
            aria-valuetext={words::format_time(at)}
            {onkeydown}
            {onpointerdown}
            {onpointermove}
            onpointerup={drop.clone()}
            onpointercancel={drop}
        >
            <title>{ &props.name }</title>
            { props.children.clone() }
        </g>
    }
}
