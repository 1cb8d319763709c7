//! A number with decrement and increment buttons.

use std::ops::RangeInclusive;
use yew::prelude::*;

/// Renders a number between its decrement and increment buttons. `names` holds the buttons' accessible names.
pub(crate) fn render_stepper(
    value: u32,
    range: RangeInclusive<u32>,
    names: [String; 2],
    on_step: &Callback<u32>,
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
    on_step: &Callback<u32>,
) -> [Html; 2] {
    let step = |name: String, to: Option<u32>, sign: &'static str| {
        let to = to.filter(|to| range.contains(to));
        let on_step = on_step.clone();
        let onclick = Callback::from(move |_: MouseEvent| to.into_iter().for_each(|to| on_step.emit(to)));
        // Use `aria-disabled`, because a disabled button would lose the focus.
        html! { <button class="btn icon-only" type="button" tabindex={(!are_tab_stops).then_some("-1")} aria-label={name} aria-disabled={to.is_none().then_some("true")} {onclick}>{ sign }</button> }
    };
    let [fewer, more] = names;
    [step(fewer, value.checked_sub(1), "−"), step(more, Some(value + 1), "+")]
}
