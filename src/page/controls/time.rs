//! A field for a time with units. Invalid text stays in the field, with a sentence that states the limits.

use super::input_value;
use crate::platform::dom;
use crate::words::{self, format_number, localize};
use quorate::model::{Lang, Span, SpanRange};
use quorate::scenario::parse_typed_time;
use web_sys::HtmlInputElement;
use yew::prelude::*;

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct TimeInputProps {
    /// Accessible name.
    pub(crate) label: AttrValue,
    pub(crate) lang: Lang,
    /// The time, or `None` if the field is empty.
    pub(crate) value: Option<Span>,
    pub(crate) least: Span,
    pub(crate) most: Span,
    /// Receives a new time within the limits, after Enter, a step or the loss of focus.
    pub(crate) on_change: Callback<Span>,
    /// Whether − and + buttons are shown.
    #[prop_or_default]
    pub(crate) steppers: bool,
    /// If the time is optional: the placeholder, and the callback for an emptied field.
    #[prop_or_default]
    pub(crate) optional: Option<(&'static str, Callback<()>)>,
}

#[component]
pub(crate) fn TimeInput(props: &TimeInputProps) -> Html {
    let TimeInputProps { ref label, lang, value, least, most, .. } = *props;
    // The uncommitted text, and whether it was refused. Yew resets an input to its `value` on every render.
    let draft = use_state_eq(|| None::<(String, bool)>);
    let set_draft = Callback::from(draft.setter());
    let input = use_node_ref();
    use_effect_with(value, {
        let (draft, input) = (draft.clone(), input.clone());
        move |_| match *draft {
            // A time that is set elsewhere, as by an undo, replaces refused text.
            Some((_, true)) => draft.set(None),
            Some(_) => {}
            // The new text would lose the selection, and typing would append to it.
            None => input
                .cast::<HtmlInputElement>()
                .filter(|own| own.matches(":focus") == Ok(true))
                .iter()
                .for_each(HtmlInputElement::select),
        }
    });
    let shown = value.map(format_exactly).unwrap_or_default();
    let commit = {
        let (props, set_draft, shown) = (props.clone(), set_draft.clone(), shown.clone());
        Callback::from(move |text: String| {
            match (parse_typed_time(&text).filter(|time| (least..=most).contains(time)), &props.optional) {
                (time, _) if text == shown || time.is_some() && time == value => {}
                (Some(time), _) => props.on_change.emit(time),
                (None, Some((_, on_clear))) if text.trim().is_empty() => on_clear.emit(()),
                (None, _) => return set_draft.emit(Some((text, true))),
            }
            set_draft.emit(None);
        })
    };
    let last_step = use_mut_ref(|| (Span(0), f64::MIN));
    let step = {
        let typed = draft.as_ref().and_then(|(text, _)| parse_typed_time(text));
        let (on_change, set_draft) = (props.on_change.clone(), set_draft.clone());
        Callback::from(move |is_up: bool| {
            let ((last, at), now) = (*last_step.borrow(), dom::now_ms());
            let recent = (now - at < super::KEY_REPEAT_WINDOW_MS).then_some(last);
            let next =
                next_round_time(typed.or(recent).or(value).unwrap_or(least), is_up).max(least).min(most);
            *last_step.borrow_mut() = (next, now);
            set_draft.emit(None);
            if recent.or(value) != Some(next) {
                on_change.emit(next);
            }
        })
    };
    let oninput = set_draft.reform(|event: InputEvent| Some((input_value(&event), false)));
    let onfocus = |event: FocusEvent| event.target_unchecked_into::<HtmlInputElement>().select();
    let onblur = draft.is_some().then(|| commit.reform(|event: FocusEvent| input_value(&event)));
    let onkeydown = {
        let (step, has_draft) = (step.clone(), draft.is_some());
        Callback::from(move |event: KeyboardEvent| {
            match event.key().as_str() {
                _ if event.is_composing() => return,
                "Enter" => commit.emit(input_value(&event)),
                "Escape" if has_draft => set_draft.emit(None),
                key @ ("ArrowUp" | "ArrowDown") => step.emit(key == "ArrowUp"),
                _ => return,
            }
            event.prevent_default();
            event.stop_propagation();
        })
    };
    // The buttons are not tab stops, because the arrow keys do the same.
    let button = |name, is_up, sign: &'static str, limit| {
        props.steppers.then(|| html! {
            <button class="btn icon-only" type="button" tabindex="-1" aria-label={localize(name, lang, &[("what", label)])}
                aria-disabled={(value == Some(limit)).then_some("true")} onclick={step.reform(move |_| is_up)}>{ sign }</button>
        })
    };
    let (text, is_refused) = (*draft).clone().unwrap_or((shown, false));
    html! {
        <span class="time-input">
            { button(words::ONE_FEWER, false, "−", least) }
            <input ref={input} class="number" type="text" spellcheck="false" autocomplete="off" autocapitalize="off" enterkeyhint="done"
                aria-label={label} aria-invalid={is_refused.then_some("true")} value={text}
                placeholder={props.optional.as_ref().map(|(placeholder, _)| *placeholder)} {oninput} {onfocus} {onblur} {onkeydown} />
            { button(words::ONE_MORE, true, "+", most) }
            if is_refused {
                <small class="number-range" role="alert">
                    { words::with_non_breaking_spaces(&localize(words::ENTER_TIME, lang, &[("least", &format_exactly(least)), ("most", &format_exactly(most))])) }
                </small>
            }
        </span>
    }
}

/// Renders a field for each end of a range. An end that passes the other one takes it along in proportion.
pub(crate) fn render_time_range(
    label: &str,
    lang: Lang,
    range: SpanRange,
    (least, most): (Span, Span),
    steppers: bool,
    on_change: &Callback<SpanRange>,
) -> Html {
    let field = |name, value: Span, on_change: Callback<Span>| {
        html! { <TimeInput label={localize(name, lang, &[("what", label)])} {lang} {value} {least} {most} {steppers} {on_change} /> }
    };
    let set_least = on_change.reform(move |to| range.with_least(to, most));
    let set_most = on_change.reform(move |to| range.with_most(to, least));
    html! {
        <span class="time-range">{ field(words::SHORTEST, range.least, set_least) }{ "–" }{ field(words::LONGEST, range.most, set_most) }</span>
    }
}

/// Formats a time without rounding, in a unit that can be typed.
fn format_exactly(time: Span) -> String {
    let (value, unit) = if time < Span::ms(1_000) { (time.as_ms(), "ms") } else { (time.as_ms() / 1e3, "s") };
    format!("{} {unit}", format_number(value, 6))
}

/// Returns the next round time above or below `time`. Each decade has the steps 10, 15, … 50, 60, … 100.
fn next_round_time(time: Span, is_up: bool) -> Span {
    let from = if is_up { time.0 } else { time.0.saturating_sub(1) };
    let decade = 10_u64.pow(from.max(100).ilog10());
    let step = if (decade..5 * decade).contains(&from) { decade / 2 } else { decade };
    Span((from / step + u64::from(is_up)).saturating_mul(step))
}
