//! A virtualised list with native scrolling. A short list is rendered in full. A long list renders only the items
//! near the viewport, and replaces the rest with padding.
//!
//! The style sheet defines the item size as `--item`. The padding is that size multiplied by `--before` and `--after`.

use crate::platform::dom;
use std::cell::RefCell;
use std::ops::Range;
use std::rc::Rc;
use web_sys::Element;
use yew::prelude::*;

/// The approximate maximum number of cells that a list renders.
const CELLS: usize = 1_000;
/// The minimum and maximum number of items that a long list renders. Each is more than twice the number that can be
/// visible.
const ITEMS: (usize, usize) = (40, 300);

/// The direction in which a list scrolls.
#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Axis {
    Down,
    Across,
}

impl Axis {
    /// Returns the visible range of a scroll container and its total length, in px.
    fn sight(self, of: &Element) -> (Range<f64>, f64) {
        let [from, seen, whole] = match self {
            Self::Down => [of.scroll_top(), of.client_height(), of.scroll_height()],
            Self::Across => [of.scroll_left(), of.client_width(), of.scroll_width()],
        }
        .map(f64::from);
        (from..from + seen, whole)
    }

    fn scroll(self, of: &Element, to: f64) {
        match self {
            Self::Down => of.set_scroll_top(to as i32),
            Self::Across => of.set_scroll_left(to as i32),
        }
    }
}

#[derive(Default)]
struct State {
    /// The index of the item at the centre of the viewport.
    middle: usize,
    /// The item to scroll to after the next render.
    wanted: Option<usize>,
    /// Whether the user has scrolled away from the item that the list automatically keeps in view.
    is_away: bool,
}

/// A handle to a virtualised list, valid for one render.
#[derive(Clone)]
pub(crate) struct VirtualList {
    /// The indices of the list items to render.
    pub(crate) shown: Range<usize>,
    node: NodeRef,
    axis: Axis,
    count: usize,
    followed: Option<usize>,
    state: Rc<RefCell<State>>,
    update: UseForceUpdateHandle,
}

/// Creates a virtualised list of `item_count` items with `cells` cells each. The list keeps `followed_item` visible
/// until the user scrolls away from it.
#[hook]
pub(crate) fn use_virtual_list(
    axis: Axis,
    count: usize,
    cells: usize,
    followed: Option<usize>,
) -> VirtualList {
    let (node, state, update) = (use_node_ref(), use_mut_ref(State::default), use_force_update());
    let shown = {
        let mut state = state.borrow_mut();
        state.wanted = followed.filter(|_| !state.is_away).or(state.wanted);
        let most = (CELLS / cells.max(1)).clamp(ITEMS.0, ITEMS.1).min(count);
        around(state.wanted.unwrap_or(state.middle), most, count)
    };
    let list = VirtualList { shown, node, axis, count, followed, state, update };
    let rendered = list.clone();
    use_effect(move || rendered.after_rendering());
    list
}

/// Returns a window of `window_len` out of `count` items, centred near `middle`. The window moves in steps rather
/// than with every scrolled item.
fn around(middle: usize, most: usize, count: usize) -> Range<usize> {
    let step = (most / 8).max(1);
    let first = (middle.saturating_sub(most / 2).div_ceil(step) * step).min(count - most);
    first..first + most
}

impl VirtualList {
    /// Renders the scroll container around the given items.
    pub(crate) fn view(&self, class: &'static str, label: &'static str, items: Html) -> Html {
        let axis = if self.axis == Axis::Down { "down" } else { "across" };
        let class = classes!("virtual", axis, (self.shown.len() < self.count).then_some("long"), class);
        let list = self.clone();
        let onscroll = Callback::from(move |_: Event| list.on_scroll());
        html! { <div ref={&self.node} {class} tabindex="0" role="group" aria-label={label} {onscroll}><div>{ items }</div></div> }
    }

    pub(crate) fn show(&self, item: usize) {
        let is_away = self.followed != Some(item);
        self.state.replace_with(|state| State { wanted: Some(item), is_away, ..*state });
        self.update.force_update();
    }

    /// Turns automatic scrolling back on, so that the list returns to its current item and keeps it visible.
    pub(crate) fn follow(&self) {
        self.state.borrow_mut().is_away = false;
        self.update.force_update();
    }

    /// Returns the container, the visible range in fractional item indices, and the item size in px. Returns `None`
    /// while the list is hidden or empty.
    fn sight(&self) -> Option<(Element, Range<f64>, f64)> {
        let node = self.node.cast::<Element>().filter(|_| self.count > 0)?;
        let (seen, whole) = self.axis.sight(&node);
        let item = whole / self.count as f64;
        (!seen.is_empty()).then(|| (node, seen.start / item..seen.end / item, item))
    }

    fn after_rendering(&self) {
        dom::set_property(&self.node, "--before", &self.shown.start.to_string());
        dom::set_property(&self.node, "--after", &(self.count - self.shown.end).to_string());
        // If the container is hidden, the scroll target is kept until it becomes visible.
        let Some((node, seen, item)) = self.sight() else { return };
        let wanted = self.state.borrow_mut().wanted.take().map(|wanted| wanted as f64);
        if let Some(wanted) = wanted.filter(|wanted| *wanted < seen.start || wanted + 1.0 > seen.end) {
            self.axis.scroll(&node, (wanted + 0.5 - (seen.end - seen.start) / 2.0) * item);
        }
        // A new container, or one whose list has changed, can move without a scroll event. Render again only if
        // padding is visible, because different items change the length slightly, which could cause an endless
        // render loop.
        let is_bare = |seen: Range<f64>| {
            seen.start + 1.0 < self.shown.start as f64
                || seen.end.min(self.count as f64) > self.shown.end as f64 + 1.0
        };
        if self.look() && self.sight().is_some_and(|(_, seen, _)| is_bare(seen)) {
            self.update.force_update();
        }
    }

    fn on_scroll(&self) {
        if self.look() {
            self.update.force_update();
        }
    }

    /// Records the scroll position, and returns whether a different range of items must be rendered.
    fn look(&self) -> bool {
        let Some((_, seen, _)) = self.sight() else { return false };
        let middle = f64::midpoint(seen.start, seen.end) as usize;
        let is_away = self.followed.is_some_and(|item| !seen.contains(&(item as f64 + 0.5)));
        self.state.replace_with(|state| State { middle, is_away, ..*state });
        let centre = self.followed.filter(|_| !is_away).unwrap_or(middle);
        around(centre, self.shown.len(), self.count) != self.shown
    }
}
