//! A figure's control, shown above its outcome bar. It is a switch for two values, a row of buttons for named
//! options, or a slider.

use super::bar;
use super::state::FigureState;
use crate::canvas::shapes::render_shapes;
use crate::canvas::surface::use_size;
use crate::host::url_options::query_params;
use crate::host::{ByAddress, Host, PanelProps};
use crate::platform::dom;
use crate::timeline::outcome_bar;
use quorate::figure::{Figure, FigureControl, OutcomeBarSegment, VariedField};
use quorate::model::Lang;
use quorate::scenario::Scenario;
use std::rc::Rc;
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// Returns the author's label for the control, or else the name of the field that it varies.
pub(super) fn control_label(host: &Host, control: &FigureControl, scenario: &Scenario, lang: Lang) -> String {
    let own = query_params().and_then(|query| query.get("label")).filter(|label| !label.trim().is_empty());
    own.unwrap_or_else(|| {
        let VariedField::Parameter(parameter) = control.field else {
            return host.apply_names(control.name.get(lang));
        };
        outcome_bar::parameter_label(host, parameter, scenario, lang).trim_end_matches(" =").to_owned()
    })
}

pub(super) fn has_slider(figure: &Figure) -> bool {
    figure.control().is_some_and(|control| control.value_count() > 2) && !figure.uses_choice_buttons()
}

#[derive(PartialEq, Properties)]
pub(super) struct ValuePickerProps {
    pub(super) panel: PanelProps,
    pub(super) state: ByAddress<FigureState>,
    pub(super) ranges: Option<Rc<[OutcomeBarSegment]>>,
}

#[component]
pub(super) fn ValuePicker(
    ValuePickerProps { panel, state: ByAddress(state), ranges }: &ValuePickerProps,
) -> Html {
    let (lang, index, figure, field) =
        (panel.lang, state.selected_value_index(), &state.figure, use_node_ref());
    let control = figure.control().expect("only a figure with a control has a picker");
    let (count, width, is_slider) = (control.value_count(), use_size(&field).width, has_slider(figure));
    use_effect_with(field.clone(), move |field| dom::set_css_property(field, "--count", &count.to_string()));
    let set = {
        let (state, host) = (Rc::clone(state), panel.host.clone());
        Callback::from(move |index| state.select_value(&host, index))
    };
    let choose = |index: usize| set.reform(move |_: MouseEvent| index);
    // For the keyboard and screen readers, a switch is a single control. The buttons at its two ends are only for
    // mouse and touch.
    let choices = (0..count).map(|own| {
        html! {
            <button
                type="button"
                id={format!("figure-choice-{own}")}
                aria-pressed={(own == index).to_string()}
                aria-hidden={(count == 2).then_some("true")}
                tabindex={(count == 2).then_some("-1")}
                onmousedown={move |event: MouseEvent| if count == 2 { event.prevent_default() }}
                onclick={choose(own)}
            >
                <span>{ figure.value_text(own, lang) }</span>
            </button>
        }
    });
    let input = if is_slider {
        html! {
            <input
                id="figure-value"
                type="range"
                min="0"
                max={(count - 1).to_string()}
                value={index.to_string()}
                aria-valuetext={figure.value_text(index, lang)}
                aria-describedby="figure-outcomes"
                oninput={set.reform(|event: InputEvent| event.target_unchecked_into::<HtmlInputElement>().value_as_number() as usize)}
            />
        }
    } else if count == 2 {
        let on = usize::from(figure.value_text(0, Lang::En) != "on");
        html! {
            <div class="figure-switch">
                { for choices }
                <button
                    id="figure-value"
                    type="button"
                    role="switch"
                    aria-checked={(index == on).to_string()}
                    aria-labelledby={format!("figure-label figure-choice-{on}")}
                    aria-describedby="figure-outcomes"
                    onclick={choose(1 - index)}
                />
            </div>
        }
    } else {
        html! { <div class="figure-choices" role="group" aria-labelledby="figure-label" aria-describedby="figure-outcomes">{ for choices }</div> }
    };
    html! {
        <div class="figure-control" ref={field}>
            <svg width="100%" height={bar::BAR_HEIGHT_PX.to_string()} aria-hidden="true">
                { render_shapes(bar::draw_bar(state, ranges.as_deref(), width, is_slider, lang)) }
            </svg>
            { input }
            <p id="figure-outcomes" hidden=true>{ bar::describe_outcomes(figure, ranges.as_deref().unwrap_or_default(), lang) }</p>
        </div>
    }
}
