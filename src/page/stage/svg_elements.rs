//! Renders a drawing as SVG elements. Every tappable element is also focusable and has a name for screen readers.

use crate::canvas::shapes::{render_memoised, render_shape};
use quorate::draw::{InteractiveItem, Shape, TapTarget};
use quorate::model::NodeId;
use wasm_bindgen::JsCast as _;
use web_sys::SvgElement;
use yew::prelude::*;

/// Up to this many nodes, every node is a tab stop. Larger clusters have only one. The arrow keys always reach
/// every element.
const NODE_TAB_STOPS_MAX: usize = 12;

/// A user's action on an element of the diagram.
#[derive(Clone, Debug, PartialEq)]
pub(super) enum UserAction {
    /// A tap on a diagram element. After keyboard activation, the second field is the SVG element to which the
    /// focus returns.
    Tap(TapTarget, Option<SvgElement>),
    /// Increases (`true`) or decreases (`false`) a node's weight by one.
    StepWeight(NodeId, bool),
}

/// Renders the layers of a drawing. Only the layers that change are rendered again.
pub(super) fn render_layers(layers: &[Shape]) -> Html {
    layers.iter().cloned().map(render_memoised).collect()
}

#[derive(PartialEq, Properties)]
pub(super) struct InteractiveShapesProps {
    pub(super) things: Vec<InteractiveItem>,
    pub(super) chosen: Option<TapTarget>,
    /// Whether a tap selects an element.
    #[prop_or(true)]
    pub(super) can_choose: bool,
    /// The element that the Tab key focuses while nothing is selected. Defaults to the first element.
    #[prop_or_default]
    pub(super) stop: Option<TapTarget>,
    pub(super) on_deed: Callback<UserAction>,
}

#[component]
pub(super) fn InteractiveShapes(props: &InteractiveShapesProps) -> Html {
    let InteractiveShapesProps { things, chosen, can_choose, stop, on_deed } = props;
    let are_few = things.iter().filter(|thing| matches!(thing.target, TapTarget::Node(_))).count()
        <= NODE_TAB_STOPS_MAX;
    let find = |target: Option<TapTarget>| things.iter().position(|thing| Some(thing.target) == target);
    let first = find(*chosen).or(find(*stop)).unwrap_or(0);
    let buttons = things.iter().enumerate().map(|(place, thing)| {
        let is_body = matches!(thing.target, TapTarget::Node(_) | TapTarget::Client(_) | TapTarget::Site(_) | TapTarget::GroupCheckbox(..));
        let is_stop = thing.target == TapTarget::Wall || is_body && are_few || first == place;
        // Use stable keys so that elements keep the focus when a sequence diagram scrolls.
        let key = attribute(&thing.shape, "data-key").unwrap_or_else(|| place.to_string());
        html! { <ShapeButton {key} thing={thing.clone()} is_chosen={can_choose.then_some(*chosen == Some(thing.target))} {is_stop} {on_deed} /> }
    });
    html! { <g>{ for buttons }</g> }
}

fn attribute(shape: &Shape, name: &str) -> Option<String> {
    shape.attributes.iter().find(|(own, _)| *own == name).map(|(_, value)| value.clone())
}

/// A node's visible text, followed by the rest of its description. Users of voice control say what they see (WCAG 2.5.3).
fn accessible_name(node: &Shape, description: &str) -> String {
    let comma = if description.contains('，') { "，" } else { ", " };
    let mut texts = Vec::new();
    collect_texts(node, &mut texts);
    let mut name = String::new();
    for (index, text) in texts.into_iter().enumerate() {
        // Each row of a card begins with a left-aligned label. Checkers would take a Chinese comma for a letter.
        if index > 0 {
            name += if index == 1 || text.class.ends_with("start") { ", " } else { " " };
        }
        name += &text.text;
    }
    let visible = format!(" {} ", name.replace(", ", " "));
    for part in description.split(comma).filter(|part| !visible.contains(&format!(" {part} "))) {
        if !name.is_empty() {
            name += comma;
        }
        name += part;
    }
    name
}

fn collect_texts<'a>(shape: &'a Shape, texts: &mut Vec<&'a Shape>) {
    if shape.tag == "text" && !shape.text.is_empty() {
        texts.push(shape);
    }
    for inner in &shape.inside {
        collect_texts(inner, texts);
    }
}

#[derive(PartialEq, Properties)]
struct ShapeButtonProps {
    thing: InteractiveItem,
    is_chosen: Option<bool>,
    is_stop: bool,
    on_deed: Callback<UserAction>,
}

#[component]
fn ShapeButton(props: &ShapeButtonProps) -> Html {
    let ShapeButtonProps { thing: InteractiveItem { target, name, shape, .. }, is_chosen, is_stop, on_deed } =
        props;
    let target = *target;
    let node = if let TapTarget::Node(node) = target { Some(node) } else { None };
    let onkeydown = {
        let on_deed = on_deed.clone();
        Callback::from(move |event: KeyboardEvent| {
            let Some(here) = event.target_dyn_into::<SvgElement>() else {
                return;
            };
            // Leave the browser's zoom and navigation shortcuts alone.
            if event.ctrl_key() || event.meta_key() || event.alt_key() {
                return;
            }
            match (event.key().as_str(), node) {
                ("+" | "=", Some(node)) => on_deed.emit(UserAction::StepWeight(node, true)),
                ("-" | "_", Some(node)) => on_deed.emit(UserAction::StepWeight(node, false)),
                ("Enter" | " ", _) => on_deed.emit(UserAction::Tap(target, Some(here))),
                ("ArrowRight" | "ArrowDown", _) => focus_sibling(&here, true),
                ("ArrowLeft" | "ArrowUp", _) => focus_sibling(&here, false),
                _ => return,
            }
            event.prevent_default();
            event.stop_propagation();
        })
    };
    let tap = on_deed.reform(move |event: MouseEvent| {
        event.prevent_default();
        event.stop_propagation();
        UserAction::Tap(target, None)
    });
    let is_named = matches!(target, TapTarget::Node(_) | TapTarget::Client(_));
    let is_toggle = matches!(target, TapTarget::Node(_) | TapTarget::Round(_) | TapTarget::Step(_));
    html! {
        <g
            class={classes!(shape.class.to_string(), (*is_chosen == Some(true)).then_some("chosen"))}
            transform={attribute(shape, "transform")}
            data-tie={attribute(shape, "data-tie")}
            data-node={node.map(|node| node.to_string())}
            role={if matches!(target, TapTarget::GroupCheckbox(..)) { "checkbox" } else { "button" }}
            aria-checked={attribute(shape, "aria-checked")}
            tabindex={if *is_stop { "0" } else { "-1" }}
            aria-label={if is_named { accessible_name(shape, name) } else { name.clone() }}
            aria-pressed={is_chosen.filter(|_| is_toggle).map(|is_chosen| is_chosen.to_string())}
            {onkeydown}
            onclick={tap.clone()}
            oncontextmenu={tap}
        >
            // Without the spaces, the texts would run together for checkers and voice control.
            { for shape.inside.iter().flat_map(|inner| [render_shape(inner.clone())].into_iter().chain(is_named.then(|| " ".into()))) }
        </g>
    }
}

/// Moves the focus to the next or previous element, wrapping around at the ends.
pub(super) fn focus_sibling(here: &SvgElement, is_next: bool) {
    let parent = here.parent_element();
    let there = match is_next {
        true => here.next_element_sibling().or_else(|| parent?.first_element_child()),
        false => here.previous_element_sibling().or_else(|| parent?.last_element_child()),
    };
    if let Some(there) = there.and_then(|there| there.dyn_into::<SvgElement>().ok()) {
        let _ = there.focus();
    }
}
