//! Shows the status of a story's goal, and the tools for the edits that the goal allows.

use crate::host::mode::PageMode;
use crate::host::student::{self, RecordedResult};
use crate::host::{DialogKind, PanelProps, storage};
use crate::words::{self, field_label, localize};
use quorate::model::{Lang, Text};
use quorate::session::{GoalProgress, History, Lesson, Playback, Session};
use yew::prelude::*;

/// Returns a localised list of the scenario fields that the goal lets the user edit.
pub(crate) fn describe_editable_fields(session: &Session, lang: Lang) -> String {
    let fields = session.trial().into_iter().flat_map(|(goal, _)| goal.solution.fields());
    let words: Vec<String> = fields.map(|field| field_label(field, lang)).collect();
    words.join(lang.marks().list)
}

/// Renders the active goal's card. In the Details view, the card includes the goal's text.
pub(crate) fn render_goal_card(panel: &PanelProps, bench: bool) -> Html {
    html! { <GoalCard panel={panel.clone()} {bench} /> }
}

/// Renders feedback on the reader's attempt at a lesson goal, and directions for making the edits that the goal allows.
pub(crate) fn render_goal_tools(panel: &PanelProps, on_mode: &Callback<PageMode>) -> Html {
    html! { <GoalTools panel={panel.clone()} on_mode={on_mode.clone()} /> }
}

/// The properties of the card that shows a goal and its status.
#[derive(Clone, PartialEq, Properties)]
struct GoalCardProps {
    panel: PanelProps,
    /// Whether the card is in the Details view, where it must show the goal's text and buttons itself.
    bench: bool,
}

#[component]
fn GoalCard(props: &GoalCardProps) -> Html {
    let PanelProps { host, lang, .. } = &props.panel;
    let lang = *lang;
    let found = host.read(|session| session.trial().map(|(goal, trial)| (goal.clone(), trial.clone())));
    // Progress on a handout belongs to its student, not to the browser.
    let tracked = found.as_ref().filter(|_| !host.read(super::is_handout));
    let reached = tracked.map(|(_, trial)| trial).filter(|trial| trial.is_reached() && !trial.is_shown);
    use_effect_with(reached.map(|trial| (trial.id.clone(), trial.number.0)), |reached| {
        if let Some((id, goal)) = reached {
            storage::save_reached_goal(id, *goal);
        }
    });
    // Whether the goal had already been reached when the card first showed it.
    let known = tracked.map(|(_, trial)| (trial.id.clone(), trial.number.0));
    let before =
        use_memo(known, |known| known.as_ref().is_some_and(|(id, goal)| storage::is_goal_reached(id, *goal)));
    let Some((goal, trial)) = found else { return html! { <div class="goal"></div> } };
    let was_reached =
        *before || student::recorded_result(host, trial.step) == Some(RecordedResult::GoalReached);
    let (number, all) = trial.number;
    let is_proving = host.read(quorate::session::Session::is_playing_to_goal);
    let reached = trial.is_reached() && !is_proving;
    let head = match (reached, props.bench) {
        (false, _) => words::GOAL,
        (true, true) => reached_message(&trial),
        // In the narrated view, the caption above already shows the result.
        (true, false) => words::GOAL_DONE,
    };
    let head = localize(head, lang, &[("n", &(number + 1).to_string()), ("all", &all.to_string())]);
    let grade = match goal.grade {
        0 | 1 => words::GRADE_1,
        2 => words::GRADE_2,
        3.. => words::GRADE_3,
    };
    // While the attempt plays, the caption narrates its events, so the card shows the goal's text.
    let is_told = host.read(|session| session.playback().playing) && !is_proving;
    let sentence =
        (props.bench || is_told).then(|| html! { <p>{ host.format_author_text(trial.say.0.get(lang)) }</p> });
    let next = (props.bench && reached && !trial.is_last).then(|| {
        html! { <button class="btn primary" type="button" onclick={host.perform_on_click(Playback::Tell(1).into())}>{ words::WATCH_NEXT.get(lang) }</button> }
    });
    let share = (reached && !trial.is_shown && !host.is_embedded() && !host.read(super::is_handout)).then(|| {
        let onclick = host.show_dialog_on_click(DialogKind::Share);
        html! { <button class="text-button" type="button" {onclick}>{ words::GOAL_SHARE.get(lang) }</button> }
    });
    let hint = host.format_author_text(goal.hint.get(lang));
    let is_valid = || host.read(|session| session.origin().solved(&goal).is_some());
    let solve = (goal.solution.is_recorded() && !goal.secret && is_valid()).then(|| {
        // Move the focus, because this button disappears when the goal is reached.
        let onclick = host.perform_on_click(Lesson::Solve.into()).reform(|event| {
            crate::platform::dom::focus_soon("go-on".to_owned());
            event
        });
        html! { <button class="text-button" type="button" {onclick}>{ words::GOAL_SOLVE.get(lang) }</button> }
    });
    html! {
        <div class={classes!("goal", reached.then_some("reached"))} role="group" aria-label={head.clone()}>
            <b role="status">{ head }</b>
            if !reached { <small class="goal-grade">{ grade.get(lang) }</small> }
            if !trial.is_reached() && was_reached { <small class="goal-grade">{ words::GOAL_BEFORE.get(lang) }</small> }
            { for sentence }
            if !reached && hint.is_empty() { { for solve.clone() } }
            if !hint.is_empty() {
                <details key={trial.step} id="hint" hidden={reached} ontoggle={|_| crate::platform::dom::scroll_into_view("hint")}>
                    <summary>{ words::GOAL_HINT.get(lang) }</summary>
                    <p>{ hint }</p>
                    { for solve }
                </details>
            }
            <div class="buttons">
                <button class="text-button" type="button" onclick={host.perform_on_click(History::Revert.into())}>{ words::GOAL_RESET.get(lang) }</button>
                <button class="text-button" type="button" onclick={host.perform_on_click(Lesson::LeaveGoal.into())}>{ words::GOAL_LEAVE.get(lang) }</button>
                { for share }
                { for next }
            </div>
        </div>
    }
}

/// Returns the heading for a completed lesson goal, which depends on whether the reader solved it or revealed the
/// solution.
pub(super) const fn reached_message(trial: &GoalProgress) -> Text {
    if trial.is_shown { words::GOAL_SHOWN } else { words::GOAL_REACHED }
}

#[derive(Clone, PartialEq, Properties)]
struct GoalToolsProps {
    panel: PanelProps,
    on_mode: Callback<PageMode>,
}

/// Shows feedback on the current attempt, and where to make the edits that the goal allows.
#[component]
fn GoalTools(props: &GoalToolsProps) -> Html {
    let PanelProps { host, lang, .. } = &props.panel;
    let lang = *lang;
    let (fields, breaks) = host.read(|session| {
        let fields = session.trial().map(|(goal, _)| goal.solution.fields().map(str::to_owned).collect());
        let scenario = session.scenario();
        let is_open = session.trial().is_some_and(|(_, trial)| !trial.is_reached());
        (fields.unwrap_or_default(), is_open && !scenario.faults.is_empty())
    });
    let fields: Vec<String> = fields;
    let has = |name: &str| fields.iter().any(|field| field == name);
    // How the attempt differs from the lesson, and what the goal still lacks.
    let reply = host.read(|session| {
        let reply = session.reply(session.focus(), lang)?;
        let obstacle = session.trial().and_then(|(_, trial)| trial.obstacle.as_ref());
        Some(obstacle.map_or(reply.clone(), |obstacle| format!("{reply} {}", obstacle.get(lang))))
    });
    // Votes, thresholds, faults, single messages and code are changed on this screen.
    let here =
        |field: &String| ["weights", "thresholds", "faults", "by_hand", "script"].contains(&field.as_str());
    let elsewhere = !fields.iter().all(here);
    let bench = {
        let on_mode = props.on_mode.clone();
        Callback::from(move |_: MouseEvent| on_mode.emit(PageMode::Details))
    };
    html! {
        <div class="tools">
            <p class="tools-reply" role="status">{ reply.as_deref().map(|text| host.apply_names(text)) }</p>
            if has("faults") && breaks { <p>{ words::GOAL_FAULTS.get(lang) }</p> }
            if elsewhere {
                <button class="btn" type="button" onclick={bench}>{ format!("{}{}{}", words::GOAL_BENCH.get(lang), lang.marks().colon, host.read(|session| describe_editable_fields(session, lang))) }</button>
            }
        </div>
    }
}
