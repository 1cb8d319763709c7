//! Mouse and touch gestures on the diagram. A swipe partitions the network, a drag moves a node to a site, and a
//! tap selects a message, link or partition.

use super::Hands;
use super::things::Deed;
use crate::host::Parting;
use quorate::draw::Target;

use quorate::scenario::View;
use quorate::session::{Action, Selection};
use std::cell::Cell;
use std::rc::Rc;
use web_sys::Element;
use yew::prelude::*;

/// The distance that a pressed pointer may move and still count as a tap.
const SLIP: f64 = 12.0;
const SWIPE: f64 = 50.0;

type Point = (f64, f64);

/// The diagram's pointer event listeners.
pub(super) struct Pointer {
    pub(super) down: Callback<PointerEvent>,
    pub(super) moved: Callback<PointerEvent>,
    pub(super) up: Callback<PointerEvent>,
    pub(super) left: Callback<PointerEvent>,
    pub(super) click: Callback<MouseEvent>,
    /// The SVG path that traces the swipe in progress or highlights the network link under the mouse.
    pub(super) guide: NodeRef,
}

struct Press {
    hands: Hands,
    field: NodeRef,
    guide: NodeRef,
    /// The position at which the current press began.
    from: Cell<Option<Point>>,
    /// Whether the last press moved too far for its click to count as a tap.
    has_slipped: Cell<bool>,
}

impl Pointer {
    pub(super) fn new(hands: Hands, field: NodeRef) -> Self {
        let guide = NodeRef::default();
        let (from, has_slipped) = Default::default();
        let press = Rc::new(Press { hands, field, guide: guide.clone(), from, has_slipped });
        let hear = |heard: fn(&Press, &PointerEvent)| {
            let press = Rc::clone(&press);
            Callback::from(move |event: PointerEvent| {
                if event.is_primary() {
                    heard(&press, &event);
                }
            })
        };
        let (down, moved, up, left) =
            (hear(Press::down), hear(Press::moved), hear(Press::up), hear(Press::left));
        Self { down, moved, up, left, click: Callback::from(move |event| press.click(&event)), guide }
    }
}

impl Press {
    fn point(&self, event: &MouseEvent) -> Point {
        let frame = self.field.cast::<Element>().map(|field| field.get_bounding_client_rect());
        let (left, top) = frame.map_or((0.0, 0.0), |frame| (frame.left(), frame.top()));
        (f64::from(event.client_x()) - left, f64::from(event.client_y()) - top)
    }

    fn at(&self, event: &MouseEvent) -> Option<Target> {
        let Hands { host, live, .. } = &self.hands;
        host.read(|session| {
            let found = live.borrow().at(session, self.point(event));
            found.filter(|found| matches!(found, Target::Message(_)) || session.may_edit("faults"))
        })
    }

    fn show(&self, class: &str, line: Option<(Point, Point)>) {
        let Some(guide) = self.guide.cast::<Element>() else { return };
        let way = line.map(|((x, y), (to_x, to_y))| format!("M{x:.0} {y:.0}L{to_x:.0} {to_y:.0}"));
        let _ = guide.set_attribute("d", &way.unwrap_or_default());
        let _ = guide.set_attribute("class", class);
    }

    fn down(&self, event: &PointerEvent) {
        let may_swipe = event.button() == 0 && self.hands.live.borrow().view == View::Scene;
        self.from.set(may_swipe.then(|| self.point(event)));
        self.has_slipped.set(false);
    }

    fn moved(&self, event: &PointerEvent) {
        let to = self.point(event);
        let Some(from) = self.from.get() else {
            let is_free = event
                .target_dyn_into::<Element>()
                .is_some_and(|over| over.closest("[role=button]") == Ok(None));
            let link = self.at(event).filter(|_| is_free && event.pointer_type() == "mouse");
            let stage = &self.hands.live.borrow().stage;
            let line = match link {
                Some(Target::Link(one, other)) => Some((stage.centre(one), stage.centre(other))),
                _ => None,
            };
            return self.show("pic-guide link-at", line);
        };
        if (to.0 - from.0).hypot(to.1 - from.1) > SLIP && !self.has_slipped.replace(true) {
            // Capture the pointer so that the click goes to the container, not to the node where the swipe began.
            let _ = self.field.cast::<Element>().map(|field| field.set_pointer_capture(event.pointer_id()));
        }
        let class = if self.dropped(from, to).is_some() { "pic-guide carried" } else { "pic-guide" };
        self.show(class, self.has_slipped.get().then_some((from, to)));
    }

    /// Returns the node move that a drag performs, or `None` if the drag is a swipe. If there are no sites yet, a
    /// node can only be dropped onto another node.
    fn dropped(&self, from: Point, to: Point) -> Option<Parting> {
        let Hands { host, live, .. } = &self.hands;
        let (may, has_sites) =
            host.read(|session| (session.may_rename(), !session.scenario().sites.is_empty()));
        let stage = &live.borrow().stage;
        let (Target::Node(node), onto) = (stage.under(from).filter(|_| may)?, stage.under(to)) else {
            return None;
        };
        let is_on_other = matches!(onto, Some(Target::Node(other)) if other != node);
        (is_on_other || has_sites && onto != Some(Target::Node(node))).then_some(Parting::Drop(node, onto))
    }

    fn up(&self, event: &PointerEvent) {
        let (from, to) = (self.from.take(), self.point(event));
        self.show("", None);
        let Some(from) = from.filter(|from| (to.0 - from.0).hypot(to.1 - from.1) >= SWIPE) else { return };
        let Hands { host, live, open } = &self.hands;
        if let Some(dropped) = self.dropped(from, to) {
            open.set(None);
            return host.part(dropped);
        }
        let (side, one, other) = {
            let live = live.borrow();
            (live.side, live.stage.beside(from, to), live.stage.beside(to, from))
        };
        if !one.is_empty() && !other.is_empty() {
            open.set(None);
            host.act(Action::Look(side));
            host.act(Action::Select(Selection::Nothing));
            host.part(Parting::Split(one));
        }
    }

    fn left(&self, _: &PointerEvent) {
        self.from.set(None);
        self.show("", None);
    }

    fn click(&self, event: &MouseEvent) {
        if self.has_slipped.take() {
            return;
        }
        let Hands { host, live, open } = &self.hands;
        // Links are everywhere, and must not keep a tap from closing a menu.
        let has_menu = crate::platform::dom::has(".pic-popover");
        if let Some(target) = self.at(event).filter(|found| !has_menu || !matches!(found, Target::Link(..))) {
            event.prevent_default();
            return self.hands.act(Deed::Tap(target, None));
        }
        let side = live.borrow().side;
        host.act(Action::Look(side));
        host.act(Action::Select(Selection::Nothing));
        open.set(None);
    }
}
