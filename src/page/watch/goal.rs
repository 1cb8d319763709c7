//! The card of a story's goal: its status, its hint, and feedback on the reader's attempt.

use super::opponent::{render_choices, render_marks};
use crate::host::mode::PageMode;
use crate::host::student::{self, RecordedResult};
use crate::host::{DialogKind, GoalProps, PanelProps, storage};
use crate::words::{self, field_label, localize};
use quorate::model::Lang;
use quorate::scenario::{CHOICE_FIELD, Goal, describe_fault_kind};
use quorate::session::{GoalProgress, History, Lesson, Session};
use std::rc::Rc;
use yew::prelude::*;

/// Returns a localised list of the scenario fields that the goal lets the user edit.
pub(crate) fn describe_editable_fields(session: &Session, lang: Lang) -> String {
    let Some((goal, _)) = session.trial() else { return String::new() };
    let label = |field| match field {
        CHOICE_FIELD => words::GOAL_CHOICES.get(lang).to_lowercase(),
        "faults" => describe_fault_limits(goal, lang).unwrap_or_else(|| field_label(field, lang)),
        _ => field_label(field, lang),
    };
    Vec::from_iter(goal.solution.fields().map(label)).join(lang.marks().list)
}

/// Says how many faults of which kinds the goal allows, or returns `None` if it allows any.
fn describe_fault_limits(goal: &Goal, lang: Lang) -> Option<String> {
    let kinds = goal.fault_kinds.iter().map(|kind| describe_fault_kind(kind).get(lang).to_owned());
    let most = goal.fault_limit.map(|most| localize(words::GOAL_AT_MOST, lang, &[("n", &most.to_string())]));
    let limits = Vec::from_iter(kinds.chain(most)).join(lang.marks().list);
    (!limits.is_empty()).then(|| localize(words::GOAL_FAULTS, lang, &[("limits", &limits)]))
}

pub(crate) fn render_goal_card(props: GoalProps) -> Html {
    html! { <GoalCard ..props /> }
}

#[component]
fn GoalCard(props: &GoalProps) -> Html {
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
    let head = if reached { words::GOAL_DONE } else { words::GOAL };
    let head = localize(head, lang, &[("n", &(number + 1).to_string()), ("all", &all.to_string())]);
    let grade = match goal.grade {
        0 | 1 => words::GRADE_1,
        2 => words::GRADE_2,
        3.. => words::GRADE_3,
    };
    // While the attempt plays or is beaten, the caption is about its events, so the card shows the goal's text.
    let is_told = host.read(|session| session.playback().playing) && !is_proving
        || trial.attacks.as_ref().is_some_and(|report| report.defeat.is_some());
    let more = trial.attacks.as_ref().map_or("", |_| trial.say.1.get(lang));
    let sentence = is_told.then(|| html! { <p>{ host.format_author_text(trial.say.0.get(lang)) }{ lang.marks().space }{ host.format_author_text(more) }</p> });
    // How the attempt differs from the lesson, and what the goal still lacks.
    let reply = host.read(|session| {
        let is_tried = session.has_fault_limit() && !Rc::ptr_eq(session.origin(), session.scenario());
        let reply = session.reply(session.focus(), lang);
        let obstacle = trial.obstacle.as_ref().filter(|_| is_tried || reply.is_some());
        let sentences = reply.as_deref().into_iter().chain(obstacle.map(|obstacle| obstacle.get(lang)));
        Vec::from_iter(sentences.filter(|_| !is_proving)).join(" ")
    });
    let reply = (!reply.is_empty()).then(|| host.apply_names(&reply));
    let is_on_stage =
        |field: &str| ["weights", "thresholds", "faults", "by_hand", "script", CHOICE_FIELD].contains(&field);
    let details = (host.is_narrated() && !goal.solution.fields().all(is_on_stage)).then(|| {
        let fields = host.read(|session| describe_editable_fields(session, lang));
        let text = [words::GOAL_BENCH.get(lang), lang.marks().colon, &fields].concat();
        html! { <button class="btn" type="button" onclick={props.on_mode.reform(|_| PageMode::Details)}>{ text }</button> }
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
            { for trial.attacks.iter().map(|report| render_marks(report, lang)) }
            { for sentence }
            { render_choices(host, &goal, trial.choice, lang) }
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
            </div>
            <p class="tools-reply" role="status">{ reply }</p>
            { details }
        </div>
    }
}

/// Returns the heading for a completed lesson goal, which depends on whether the reader solved it or revealed the
/// solution.
pub(super) fn reached_message(trial: &GoalProgress, lang: Lang) -> String {
    match &trial.attacks {
        _ if trial.is_shown => words::GOAL_SHOWN.get(lang).to_owned(),
        Some(report) => localize(words::ATTACKS_SURVIVED, lang, &[("all", &report.marks.len().to_string())]),
        None => words::GOAL_REACHED.get(lang).to_owned(),
    }
}
