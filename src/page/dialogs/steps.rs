//! A selectable list of the steps in the model checker's shortest counterexample.

use crate::platform::dom;
use crate::words::search as texts;
use quorate::model::Lang;
use quorate::task::{CounterexampleStep, TaskReport};
use std::rc::Rc;
use yew::prelude::*;

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct CounterexampleStepsProps {
    pub(crate) report: Option<Rc<TaskReport>>,
    pub(crate) lang: Lang,
}

/// Lists the steps of the model checker's counterexample, and shows the state after the selected step. The arrow
/// keys change the selection.
#[component]
pub(crate) fn CounterexampleSteps(props: &CounterexampleStepsProps) -> Html {
    let lang = props.lang;
    let chosen = use_state(|| 0usize);
    let path =
        if let Some(TaskReport::Explore(report)) = props.report.as_deref() { &*report.path } else { &[] };
    let last = path.len().saturating_sub(1);
    let here = (*chosen).min(last);
    let onkeydown = {
        let chosen = chosen.clone();
        Callback::from(move |event: KeyboardEvent| {
            let to = match event.key().as_str() {
                "ArrowDown" | "ArrowRight" => (here + 1).min(last),
                "ArrowUp" | "ArrowLeft" => here.saturating_sub(1),
                "Home" => 0,
                "End" => last,
                _ => return,
            };
            event.prevent_default();
            chosen.set(to);
            dom::scroll_into_view_if_needed(&step_element_id(to));
        })
    };
    let option = |(place, line): (usize, &CounterexampleStep)| {
        let chosen = chosen.clone();
        let click = Callback::from(move |_: MouseEvent| chosen.set(place));
        let action = if place == 0 { texts::INITIAL_STATE.get(lang) } else { line.action.get(lang) };
        html! {
            <li key={place} id={step_element_id(place)} role="option" aria-selected={(place == here).to_string()} onclick={click}>
                { format!("{place}. {action}") }
            </li>
        }
    };
    let state = path.get(here).map_or("", |line| line.state.get(lang)).to_owned();
    html! {
        <div class="steps">
            <ol class="steps-list" role="listbox" tabindex="0" aria-label={texts::SHORTEST_VIOLATION.get(lang)} aria-activedescendant={step_element_id(here)} {onkeydown}>
                { for path.iter().enumerate().map(option) }
            </ol>
            <pre class="steps-state" tabindex="0" role="group" aria-label={texts::STATE_AFTER.get(lang)}>{ state }</pre>
        </div>
    }
}

fn step_element_id(place: usize) -> String {
    format!("explored-step-{place}")
}
