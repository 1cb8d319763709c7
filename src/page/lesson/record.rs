//! The panel shown while an author records a goal's solution. It has the goal's status and the buttons that end the
//! recording.

use super::goal::describe_conditions;
use crate::controls::icons::{Icon, icon};
use crate::host::PanelProps;
use crate::words::lesson as texts;
use quorate::session::{GoalProgress, Lesson, Session};
use yew::prelude::*;

/// The ID of the heading that gets the focus when an author starts recording a goal's solution.
pub(super) const RECORDER_HEADING_ID: &str = "recorder";
/// The ID of the goal's record button in the lesson editor, which gets the focus when a recording ends.
pub(super) const RECORD_BUTTON_ID: &str = "lesson-record";

#[component]
pub(crate) fn SolutionRecorder(props: &PanelProps) -> Html {
    let PanelProps { host, lang, .. } = props;
    let lang = *lang;
    let status = host.read(|session| {
        let (goal, trial) = session.recording()?;
        let claim_results = trial.map(|trial| trial.claims.clone());
        let descriptions = describe_conditions(goal, session.scenario(), lang);
        Some((descriptions, claim_results, trial.is_some_and(GoalProgress::is_reached)))
    });
    let Some((descriptions, claim_results, is_reached)) = status else { return html! { <span /> } };
    let end = |keep: bool| {
        host.callback(move |host, _: MouseEvent| {
            let goal = host.read(Session::recording_goal_index);
            host.perform(Lesson::KeepSolution(keep));
            host.show_lesson_editor(goal);
        })
    };
    let line = |(place, text): (usize, String)| {
        let ok = claim_results.as_ref().and_then(|claim_results| claim_results.get(place)).copied();
        let (class, mark) = match ok {
            None => ("open", Icon::Clock),
            Some(true) => ("good", Icon::Check),
            Some(false) => ("open", Icon::Dash),
        };
        html! { <li key={place} class={classes!("check", class)}>{ icon(mark) }<span>{ text }</span></li> }
    };
    html! {
        <section class="recorder" aria-labelledby={RECORDER_HEADING_ID}>
            <h2 id={RECORDER_HEADING_ID} tabindex="-1">{ texts::RECORD.get(lang) }</h2>
            <ul class="checks">{ for descriptions.into_iter().enumerate().map(line) }</ul>
            <p class="hint" role="status">{ if is_reached { texts::RECORD_REACHED.get(lang) } else { "" } }</p>
            if !is_reached { <p class="hint not-phone">{ texts::RECORD_HELP.get(lang) }</p> }
            <div class="buttons">
                <button class="btn primary" type="button" disabled={!is_reached} onclick={end(true)}>{ texts::RECORD_KEEP.get(lang) }</button>
                <button class="btn" type="button" onclick={end(false)}>{ texts::RECORD_DROP.get(lang) }</button>
            </div>
        </section>
    }
}
