//! Mouse and touch gestures on the diagram. A swipe partitions the network, a drag moves a node to a site, and a
//! tap selects a message, link or partition.

use super::DiagramHandlers;
use super::svg_elements::UserAction;
use crate::host::TopologyGesture;
use quorate::draw::TapTarget;
use quorate::model::NodeId;
use quorate::scenario::View;
use quorate::session::{Playback, Selection};
use std::cell::Cell;
use std::rc::Rc;
use web_sys::Element;
use yew::prelude::*;

/// The distance that a pressed pointer may move and still count as a tap.
const TAP_TOLERANCE_PX: f64 = 12.0;
const SWIPE_THRESHOLD_PX: f64 = 50.0;

type Point = (f64, f64);

/// The diagram's pointer event listeners.
pub(super) struct PointerListeners {
    pub(super) on_down: Callback<PointerEvent>,
    pub(super) on_move: Callback<PointerEvent>,
    pub(super) on_up: Callback<PointerEvent>,
    pub(super) on_leave: Callback<PointerEvent>,
    pub(super) on_click: Callback<MouseEvent>,
    /// The SVG path that traces the swipe in progress or highlights the network link under the mouse.
    pub(super) guide_line: NodeRef,
}

struct GestureTracker {
    handlers: DiagramHandlers,
    container: NodeRef,
    guide_line: NodeRef,
    /// The position at which the current press began.
    press_start: Cell<Option<Point>>,
    /// Whether the last press moved too far for its click to count as a tap.
    has_dragged: Cell<bool>,
}

impl PointerListeners {
    pub(super) fn new(handlers: DiagramHandlers, container: NodeRef) -> Self {
        let guide_line = NodeRef::default();
        let (press_start, has_dragged) = Default::default();
        let press = Rc::new(GestureTracker {
            handlers,
            container,
            guide_line: guide_line.clone(),
            press_start,
            has_dragged,
        });
        let listener = |handler: fn(&GestureTracker, &PointerEvent)| {
            let press = Rc::clone(&press);
            Callback::from(move |event: PointerEvent| {
                if event.is_primary() {
                    handler(&press, &event);
                }
            })
        };
        let (on_down, on_move, on_up, on_leave) = (
            listener(GestureTracker::on_down),
            listener(GestureTracker::on_move),
            listener(GestureTracker::on_up),
            listener(GestureTracker::on_leave),
        );
        Self {
            on_down,
            on_move,
            on_up,
            on_leave,
            on_click: Callback::from(move |event| press.on_click(&event)),
            guide_line,
        }
    }
}

impl GestureTracker {
    fn pointer_position(&self, event: &MouseEvent) -> Point {
        let frame = self.container.cast::<Element>().map(|field| field.get_bounding_client_rect());
        let (left, top) = frame.map_or((0.0, 0.0), |frame| (frame.left(), frame.top()));
        (f64::from(event.client_x()) - left, f64::from(event.client_y()) - top)
    }

    fn hit_test(&self, event: &MouseEvent) -> Option<TapTarget> {
        let DiagramHandlers { host, state, .. } = &self.handlers;
        host.read(|session| {
            let found = state.borrow().hit_test(session, self.pointer_position(event));
            found.filter(|found| matches!(found, TapTarget::Message(_)) || session.may_edit("faults"))
        })
    }

    fn draw_guide_line(&self, class: &str, line: Option<(Point, Point)>) {
        let Some(guide) = self.guide_line.cast::<Element>() else { return };
        let way = line.map(|((x, y), (to_x, to_y))| format!("M{x:.0} {y:.0}L{to_x:.0} {to_y:.0}"));
        let _ = guide.set_attribute("d", &way.unwrap_or_default());
        let _ = guide.set_attribute("class", class);
    }

    fn on_down(&self, event: &PointerEvent) {
        let may_swipe = event.button() == 0 && self.handlers.state.borrow().view == View::Scene;
        self.press_start.set(may_swipe.then(|| self.pointer_position(event)));
        self.has_dragged.set(false);
    }

    fn on_move(&self, event: &PointerEvent) {
        let to = self.pointer_position(event);
        let Some(from) = self.press_start.get() else {
            let is_free = event
                .target_dyn_into::<Element>()
                .is_some_and(|over| over.closest("[role=button]") == Ok(None));
            let link = self.hit_test(event).filter(|_| is_free && event.pointer_type() == "mouse");
            let stage = &self.handlers.state.borrow().diagram;
            let line = match link {
                Some(TapTarget::Link(one, other)) => Some((stage.centre(one), stage.centre(other))),
                _ => None,
            };
            return self.draw_guide_line("pic-guide link-at", line);
        };
        if (to.0 - from.0).hypot(to.1 - from.1) > TAP_TOLERANCE_PX && !self.has_dragged.replace(true) {
            // Capture the pointer so that the click goes to the container, not to the node where the swipe began.
            let _ =
                self.container.cast::<Element>().map(|field| field.set_pointer_capture(event.pointer_id()));
        }
        let class = if self.carried_node(from, to).is_some() { "pic-guide carried" } else { "pic-guide" };
        self.draw_guide_line(class, self.has_dragged.get().then_some((from, to)));
    }

    /// Returns the node that a drag carries and the site under the pointer, or `None` if the drag is a swipe. Without
    /// sites, only a drag between two nodes is no swipe.
    fn carried_node(&self, from: Point, to: Point) -> Option<(NodeId, Option<usize>)> {
        let DiagramHandlers { host, state, .. } = &self.handlers;
        let stage = &state.borrow().diagram;
        let TapTarget::Node(node) = stage.node_or_site_at(from)? else { return None };
        host.read(|session| {
            let (sites, onto) = (&session.scenario().sites, stage.node_or_site_at(to));
            let site = (0..sites.len()).find(|site| {
                onto == Some(TapTarget::Site(*site))
                    || sites[*site].nodes.iter().any(|other| onto == Some(TapTarget::Node(other)))
            });
            (onto.is_some() || !sites.is_empty()).then_some((node, site.filter(|_| session.may_rename())))
        })
    }

    fn on_up(&self, event: &PointerEvent) {
        let (from, to) = (self.press_start.take(), self.pointer_position(event));
        self.draw_guide_line("", None);
        let Some(from) = from.filter(|from| (to.0 - from.0).hypot(to.1 - from.1) >= SWIPE_THRESHOLD_PX)
        else {
            return;
        };
        let DiagramHandlers { host, state, menu_setter, .. } = &self.handlers;
        if let Some((node, site)) = self.carried_node(from, to) {
            menu_setter.set(None);
            return site
                .into_iter()
                .for_each(|site| host.apply_topology_gesture(TopologyGesture::MoveNode(node, site)));
        }
        let (side, one, other) = {
            let state = state.borrow();
            (state.side, state.diagram.nodes_left_of(from, to), state.diagram.nodes_left_of(to, from))
        };
        if !one.is_empty() && !other.is_empty() {
            menu_setter.set(None);
            host.perform(Playback::Look(side));
            host.perform(Playback::Select(Selection::Nothing));
            host.apply_topology_gesture(TopologyGesture::Partition(one));
        }
    }

    fn on_leave(&self, _: &PointerEvent) {
        self.press_start.set(None);
        self.draw_guide_line("", None);
    }

    fn on_click(&self, event: &MouseEvent) {
        if self.has_dragged.take() {
            return;
        }
        let DiagramHandlers { host, state, menu_setter, .. } = &self.handlers;
        // Links are everywhere, so only those of the selected node may keep a tap from closing a menu.
        let has_menu = crate::platform::dom::has_element(".pic-popover");
        let is_selected = |node: NodeId| host.read(|session| session.selection() == Selection::Node(node));
        let is_hidden = |found: TapTarget| matches!(found, TapTarget::Link(one, other) if !is_selected(one) && !is_selected(other));
        if let Some(target) = self.hit_test(event).filter(|found| !has_menu || !is_hidden(*found)) {
            event.prevent_default();
            return self.handlers.handle_action(UserAction::Tap(target, None));
        }
        let side = state.borrow().side;
        host.perform(Playback::Look(side));
        host.perform(Playback::Select(Selection::Nothing));
        menu_setter.set(None);
    }
}
