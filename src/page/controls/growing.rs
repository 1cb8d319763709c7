//! Draws long lists a few rows at a time, and only as far as they are in sight, so that no task takes long.

use crate::platform::dom::Timeout;
use std::ops::Range;
use wasm_bindgen::prelude::*;
use web_sys::{Element, IntersectionObserver, IntersectionObserverEntry};
use yew::prelude::*;

/// The number of rows of a list that are created per task, about as many as are visible.
pub(crate) const ROWS: usize = 20;
/// The number of rows before and after those in sight that count as in sight, so that they are there in time.
const MARGIN: usize = 4;

/// The number of rows to show now: `step` at first, and `step` more in each later task, up to `all`. A list that has
/// become short grows in the same way again.
#[hook]
pub(crate) fn use_growing(all: usize, step: usize) -> usize {
    let (shown, update) = (use_mut_ref(|| step), use_force_update());
    let now = (*shown.borrow()).min(all + step);
    shown.replace(now);
    use_effect_with((now, all), move |(now, all)| {
        let more = now + step;
        let wait = (now < all).then(|| {
            Timeout::new(0, move || {
                shown.replace(more);
                update.force_update();
            })
        });
        || drop(wait)
    });
    now
}

/// The items to show now. At most `step` of them are added or changed in a task, and the others in later ones.
#[hook]
pub(crate) fn use_following<T>(wanted: &[T], step: usize) -> Vec<T>
where
    T: Clone + PartialEq + 'static,
{
    let (state, update) = (use_mut_ref(|| (Vec::<T>::new(), 0)), use_force_update());
    let (shown, next) = &mut *state.borrow_mut();
    shown.truncate(wanted.len());
    // Goes on where the last task stopped, so that no item waits for ever.
    let first = shown.len().min(*next);
    let places = (first..wanted.len()).chain(0..first);
    let late: Vec<usize> = places.filter(|place| shown.get(*place) != wanted.get(*place)).collect();
    for &place in late.iter().take(step) {
        match shown.get_mut(place) {
            Some(item) => item.clone_from(&wanted[place]),
            None => shown.push(wanted[place].clone()),
        }
    }
    let rest = late.get(step).copied();
    *next = rest.unwrap_or(0);
    use_effect(move || {
        let wait = rest.map(|_| Timeout::new(0, move || update.force_update()));
        || drop(wait)
    });
    shown.clone()
}

/// The indices of the `count` children of an element that are in sight, or were last; at first, `about` as many
/// as usually are. A short list is in sight as a whole.
#[hook]
pub(crate) fn use_in_sight(list: &NodeRef, count: usize, about: usize) -> Range<usize> {
    let sight = use_state_eq(|| 0..about + MARGIN);
    let is_long = count > about + MARGIN;
    let (list, set) = (list.clone(), sight.setter());
    use_effect_with(count, move |_| {
        let first = list.cast::<Element>().filter(|_| is_long).and_then(|list| list.first_element_child());
        let rows: Vec<Element> = std::iter::successors(first, Element::next_element_sibling).collect();
        let (known, mut seen) = (rows.clone(), vec![false; rows.len()]);
        let closure: Closure<dyn FnMut(js_sys::Array)> = Closure::new(move |entries: js_sys::Array| {
            for entry in entries.iter().map(JsCast::unchecked_into::<IntersectionObserverEntry>) {
                let target = entry.target();
                if let Some(place) = known.iter().position(|row| *row == target) {
                    seen[place] = entry.is_intersecting();
                }
            }
            let ends = seen.iter().position(|seen| *seen).zip(seen.iter().rposition(|seen| *seen));
            if let Some((first, last)) = ends {
                set.set(first.saturating_sub(MARGIN)..last + 1 + MARGIN);
            }
        });
        let observer = IntersectionObserver::new(closure.as_ref().unchecked_ref()).ok();
        observer.iter().for_each(|observer| rows.iter().for_each(|row| observer.observe(row)));
        move || {
            observer.inspect(IntersectionObserver::disconnect);
            drop(closure);
        }
    });
    if is_long { (*sight).clone() } else { 0..count }
}
