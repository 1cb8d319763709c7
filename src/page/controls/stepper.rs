//! A number with decrement and increment buttons.

use std::ops::RangeInclusive;
use yew::prelude::*;

/// Renders a number between its decrement and increment buttons. `names` holds the buttons' accessible names.
/// `on_step` receives -1 or 1.
pub(crate) fn render_stepper(
    value: u32,
    range: RangeInclusive<u32>,
    names: [String; 2],
    on_step: &Callback<i32>,
) -> Html {
    let [fewer, more] = render_step_buttons(value, range, names, true, on_step);
    html! { <>{ fewer }<output>{ value }</output>{ more }</> }
}

/// Renders the decrement and increment buttons without the number. They are tab stops if `are_tab_stops` is set.
pub(crate) fn render_step_buttons(
    value: u32,
    range: RangeInclusive<u32>,
    names: [String; 2],
    are_tab_stops: bool,
    on_step: &Callback<i32>,
) -> [Html; 2] {
    let step = |name: String, by: i32, sign: &'static str| {
        let is_enabled = value.checked_add_signed(by).is_some_and(|to| range.contains(&to));
        let onclick = is_enabled.then(|| on_step.reform(move |_: MouseEvent| by));
        // Use `aria-disabled`, because a disabled button would lose the focus.
        html! { <button class="btn icon-only" type="button" tabindex={(!are_tab_stops).then_some("-1")} aria-label={name} aria-disabled={(!is_enabled).then_some("true")} {onclick}>{ sign }</button> }
    };
    let [fewer, more] = names;
    [step(fewer, -1, "−"), step(more, 1, "+")]
}
