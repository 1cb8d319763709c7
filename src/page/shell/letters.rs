//! The size of the workbench's letters, which grows in steps with the window; `narrow.css` has the sizes.
//!
//! Another size makes the browser lay out every element again. A media query would do so in a single long task, so
//! the step is an attribute of the root, and the side panels follow in tasks of their own.

use crate::platform::dom;
use std::cell::Cell;

/// The steps above that of a phone, the widest first.
const STEPS: [(&str, &str); 3] =
    [("(min-width: 2500px)", "largest"), ("(min-width: 1800px)", "large"), ("(min-width: 761px)", "usual")];
const PHONE: &str = "phone";

thread_local! {
    static STEP: Cell<&'static str> = const { Cell::new("") };
}

/// Sets the step that fits the window. Returns whether it is a new one.
pub(crate) fn fit() -> bool {
    let holds = |query| {
        dom::window().and_then(|window| window.match_media(query).ok()?).is_some_and(|it| it.matches())
    };
    let step = STEPS.into_iter().find(|(query, _)| holds(query)).map_or(PHONE, |(_, step)| step);
    let is_new = STEP.replace(step) != step;
    if is_new {
        dom::set_root("data-letters", step);
    }
    is_new
}

/// Follows a change of the window's size.
pub(crate) fn follow() {
    dom::after(0, || {
        // A phone shows one panel at a time.
        if fit() && STEP.get() != PHONE {
            lay_out(&["setup inspector", "inspector", ""]);
        }
    });
}

/// Lays the page out once for each list of panels that still wait.
fn lay_out(waiting: &'static [&'static str]) {
    if let [now, later @ ..] = waiting {
        dom::set_root("data-waiting", now);
        dom::lay_out();
        dom::after(0, move || lay_out(later));
    }
}
