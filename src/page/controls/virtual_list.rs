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
const RENDERED_CELLS_MAX: usize = 1_000;
/// The minimum and maximum number of items that a long list renders. Each is more than twice the number that can be
/// visible.
const RENDERED_ITEM_LIMITS: (usize, usize) = (40, 300);

/// The direction in which a list scrolls.
#[derive(Clone, Copy, PartialEq)]
pub(crate) enum ScrollAxis {
    Vertical,
    Horizontal,
}

impl ScrollAxis {
    /// Returns the visible range of a scroll container and its total length, in px.
    fn measure_viewport(self, container: &Element) -> (Range<f64>, f64) {
        let [from, visible, whole] = match self {
            Self::Vertical => [container.scroll_top(), container.client_height(), container.scroll_height()],
            Self::Horizontal => [container.scroll_left(), container.client_width(), container.scroll_width()],
        }
        .map(f64::from);
        (from..from + visible, whole)
    }

    fn scroll_to(self, container: &Element, to: f64) {
        match self {
            Self::Vertical => container.set_scroll_top(to as i32),
            Self::Horizontal => container.set_scroll_left(to as i32),
        }
    }
}

#[derive(Default)]
struct ScrollState {
    /// The index of the item at the centre of the viewport.
    centre_item: usize,
    /// The item to scroll to after the next render.
    scroll_target: Option<usize>,
    /// Whether the user has scrolled away from the item that the list automatically keeps in view.
    is_scrolled_away: bool,
}

/// A handle to a virtualised list, valid for one render.
#[derive(Clone)]
pub(crate) struct VirtualList {
    /// The indices of the list items to render.
    pub(crate) rendered_range: Range<usize>,
    node: NodeRef,
    axis: ScrollAxis,
    item_count: usize,
    followed_item: Option<usize>,
    state: Rc<RefCell<ScrollState>>,
    update: UseForceUpdateHandle,
}

/// Creates a virtualised list of `item_count` items with `cells` cells each. The list keeps `followed_item` visible
/// until the user scrolls away from it.
#[hook]
pub(crate) fn use_virtual_list(
    axis: ScrollAxis,
    item_count: usize,
    cells: usize,
    followed_item: Option<usize>,
) -> VirtualList {
    let (node, state, update) = (use_node_ref(), use_mut_ref(ScrollState::default), use_force_update());
    let rendered_range = {
        let mut state = state.borrow_mut();
        state.scroll_target = followed_item.filter(|_| !state.is_scrolled_away).or(state.scroll_target);
        let window_len = (RENDERED_CELLS_MAX / cells.max(1))
            .clamp(RENDERED_ITEM_LIMITS.0, RENDERED_ITEM_LIMITS.1)
            .min(item_count);
        window_around(state.scroll_target.unwrap_or(state.centre_item), window_len, item_count)
    };
    let list = VirtualList { rendered_range, node, axis, item_count, followed_item, state, update };
    let rendered = list.clone();
    use_effect(move || rendered.after_rendering());
    list
}

/// Returns a window of `window_len` out of `count` items, centred near `middle`. The window moves in steps rather
/// than with every scrolled item.
fn window_around(middle: usize, window_len: usize, count: usize) -> Range<usize> {
    let step = (window_len / 8).max(1);
    let first = (middle.saturating_sub(window_len / 2).div_ceil(step) * step).min(count - window_len);
    first..first + window_len
}

impl VirtualList {
    /// Renders the scroll container around the given items.
    pub(crate) fn view(&self, class: &'static str, label: &'static str, items: Html) -> Html {
        let axis = if self.axis == ScrollAxis::Vertical { "down" } else { "across" };
        let class =
            classes!("virtual", axis, (self.rendered_range.len() < self.item_count).then_some("long"), class);
        let list = self.clone();
        let onscroll = Callback::from(move |_: Event| list.on_scroll());
        html! { <div ref={&self.node} {class} tabindex="0" role="group" aria-label={label} {onscroll}><div>{ items }</div></div> }
    }

    pub(crate) fn scroll_to_item(&self, item: usize) {
        let is_scrolled_away = self.followed_item != Some(item);
        self.state.replace_with(|state| ScrollState {
            scroll_target: Some(item),
            is_scrolled_away,
            ..*state
        });
        self.update.force_update();
    }

    /// Turns automatic scrolling back on, so that the list returns to its current item and keeps it visible.
    pub(crate) fn resume_following(&self) {
        self.state.borrow_mut().is_scrolled_away = false;
        self.update.force_update();
    }

    /// Returns the container, the visible range in fractional item indices, and the item size in px. Returns `None`
    /// while the list is hidden or empty.
    fn visible_items(&self) -> Option<(Element, Range<f64>, f64)> {
        let node = self.node.cast::<Element>().filter(|_| self.item_count > 0)?;
        let (visible, whole) = self.axis.measure_viewport(&node);
        let item = whole / self.item_count as f64;
        (!visible.is_empty()).then(|| (node, visible.start / item..visible.end / item, item))
    }

    fn after_rendering(&self) {
        dom::set_css_property(&self.node, "--before", &self.rendered_range.start.to_string());
        dom::set_css_property(
            &self.node,
            "--after",
            &(self.item_count - self.rendered_range.end).to_string(),
        );
        // If the container is hidden, the scroll target is kept until it becomes visible.
        let Some((node, visible, item)) = self.visible_items() else { return };
        let wanted = self.state.borrow_mut().scroll_target.take().map(|wanted| wanted as f64);
        if let Some(wanted) = wanted.filter(|wanted| *wanted < visible.start || wanted + 1.0 > visible.end) {
            self.axis.scroll_to(&node, (wanted + 0.5 - (visible.end - visible.start) / 2.0) * item);
        }
        // A new container, or one whose list has changed, can move without a scroll event. Render again only if
        // padding is visible, because different items change the length slightly, which could cause an endless
        // render loop.
        let shows_padding = |visible: Range<f64>| {
            visible.start + 1.0 < self.rendered_range.start as f64
                || visible.end.min(self.item_count as f64) > self.rendered_range.end as f64 + 1.0
        };
        if self.sync_scroll_position()
            && self.visible_items().is_some_and(|(_, visible, _)| shows_padding(visible))
        {
            self.update.force_update();
        }
    }

    fn on_scroll(&self) {
        if self.sync_scroll_position() {
            self.update.force_update();
        }
    }

    /// Records the scroll position, and returns whether a different range of items must be rendered.
    fn sync_scroll_position(&self) -> bool {
        let Some((_, visible, _)) = self.visible_items() else { return false };
        let centre_item = f64::midpoint(visible.start, visible.end) as usize;
        let is_scrolled_away = self.followed_item.is_some_and(|item| !visible.contains(&(item as f64 + 0.5)));
        self.state.replace_with(|state| ScrollState { centre_item, is_scrolled_away, ..*state });
        let centre = self.followed_item.filter(|_| !is_scrolled_away).unwrap_or(centre_item);
        window_around(centre, self.rendered_range.len(), self.item_count) != self.rendered_range
    }
}
