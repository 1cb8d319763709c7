//! Lists the story's steps with their times and problems, and shows the editor for the selected step.

use super::answers::AnswersEditor;
use super::field::LocalizedTextInput;
use super::goal::GoalEditor;
use super::unfit::render_unfit_parts;
use super::validation::StoryValidation;
use crate::controls::NodeCheckboxes;
use crate::controls::icons::{Icon, icon};
use crate::host::{Host, PanelProps};
use crate::platform::dom;
use crate::words::{self, lesson as texts, localize};
use quorate::model::{Lang, Text, Time};
use quorate::scenario::{
    CAPTION_CHARS_MAX, GOALS_MAX, LocalizedText, ReaderTask, STORY_STEPS_MAX, StoryPosition, StoryProblem,
    StoryStep, is_short,
};
use quorate::session::{Command, Playback, Session, StoryStepKind, TextEdit};
use std::rc::Rc;
use yew::prelude::*;

/// The element ID of the input for a step's caption.
const CAPTION_INPUT_ID: &str = "lesson-say";

/// Returns a copy of a story step without the text that validation ignores, so that typing does not restart validation.
pub(super) fn without_unchecked_text(story_step: &StoryStep) -> StoryStep {
    let mut story_step = story_step.clone();
    let is_counted = !story_step.heard.is_empty();
    story_step.more = LocalizedText::default();
    if !is_counted {
        story_step.say = LocalizedText::default();
    }
    match &mut story_step.task {
        ReaderTask::Answer(question) => {
            question.answers.clear();
            if !is_counted {
                question.then = LocalizedText::default();
            }
        }
        ReaderTask::Reach(goal) => goal.hint = LocalizedText::default(),
        ReaderTask::Listen => {}
    }
    story_step
}

pub(super) const fn describe_problem(problem: StoryProblem) -> Text {
    match problem {
        StoryProblem::TooLong => texts::TROUBLE_LONG,
        StoryProblem::Nowhere => texts::TROUBLE_NOWHERE,
        StoryProblem::Never => texts::TROUBLE_NEVER,
        StoryProblem::Elsewhere => texts::TROUBLE_ELSEWHERE,
        StoryProblem::Open => texts::TROUBLE_OPEN,
        StoryProblem::Reached => texts::TROUBLE_REACHED,
        StoryProblem::Unsolved => texts::TROUBLE_UNSOLVED,
        StoryProblem::UnfitStep => texts::TROUBLE_UNFIT_STEP,
        StoryProblem::UnfitClaim => texts::UNFIT_HELP,
    }
}

#[derive(Clone, PartialEq, Properties)]
pub(super) struct StoryStepListProps {
    pub(super) panel: PanelProps,
    /// The index of the story step that is being edited.
    pub(super) open: UseStateHandle<Option<usize>>,
    pub(super) findings: StoryValidation,
}

#[component]
pub(super) fn StoryStepList(props: &StoryStepListProps) -> Html {
    let StoryStepListProps { panel, open, findings } = props;
    let PanelProps { host, lang, .. } = panel;
    let lang = *lang;
    let scenario = host.read(|session| Rc::clone(session.scenario()));
    // Explains why a new step is not placed exactly at the playhead.
    let note = use_state_eq(String::new);
    let now = host.read(|session| session.frame().at);
    let current = step_at_playhead(findings, scenario.story.len(), now, **open);
    let turn = {
        let (host, scenario, open) = (host.clone(), Rc::clone(&scenario), open.setter());
        Callback::from(move |(from, to, focus): (usize, usize, &'static str)| {
            let mut story = scenario.story.clone();
            if from < story.len() && to < story.len() {
                story.swap(from, to);
                host.perform(TextEdit::Story(story));
                open.set(Some(to));
                dom::focus_soon(focus.to_owned());
            }
        })
    };
    let on_removed = Callback::from(open.setter()).reform(|()| None);
    let on_moved = {
        let (host, open, note) = (host.clone(), open.setter(), note.setter());
        Callback::from(move |place: usize| {
            open.set(Some(place));
            note.set(host.read(|session| early_placement_note(session, place, lang)));
            dom::focus_soon(OPEN_STEP_HEADER_ID.to_owned());
        })
    };
    // Unfit claims are listed in a section of their own.
    let story_problem = findings.problem_at(None).filter(|problem| *problem != StoryProblem::UnfitClaim);
    let lines = scenario.story.iter().enumerate().map(|(place, story_step)| {
        let told = findings.step_position(place);
        let is_open = **open == Some(place);
        let go = {
            let (host, open) = (host.clone(), open.clone());
            Callback::from(move |_: MouseEvent| {
                if let Some(told) = told {
                    host.perform(Playback::Seek(told.at));
                }
                open.set((*open != Some(place)).then_some(place));
            })
        };
        let onkeydown = step_key_handler(place, scenario.story.len() - 1, turn.clone());
        let (class, state) = step_status(props, place, story_step);
        let kind = match story_step.task {
            ReaderTask::Listen => None,
            ReaderTask::Answer(_) => Some(texts::STEP_QUESTION.get(lang)),
            ReaderTask::Reach(_) => Some(texts::STEP_GOAL.get(lang)),
        };
        html! {
            <li key={place} class={classes!("lesson-step", class, is_open.then_some("open"))} {onkeydown}>
                <button
                    type="button"
                    class="lesson-line"
                    id={is_open.then_some(OPEN_STEP_HEADER_ID)}
                    aria-current={(current == Some(place)).then_some("step")}
                    aria-expanded={is_open.to_string()}
                    onclick={go}
                >
                    <span class="beat-number">{ (place + 1).to_string() }</span>
                    <span>
                        if let Some(kind) = kind { <b>{ kind }{ lang.marks().colon }</b> }
                        { story_step.say.get(lang).to_owned() }
                        <small>{ state }</small>
                    </span>
                </button>
                if is_open { <StoryStepEditor panel={panel.clone()} {place} {told} turn={turn.clone()} on_removed={on_removed.clone()} on_moved={on_moved.clone()} /> }
            </li>
        }
    });
    let add = |name, step| add_step_button(props, name, step, note.setter());
    let here = localize(texts::STEP_HERE, lang, &[("at", &words::format_time(now))]);
    html! {
        <section class="part" aria-label={texts::STEPS.get(lang)}>
            <h2>{ texts::STEPS.get(lang) }</h2>
            <ol class="lesson-steps">{ for lines }</ol>
            if scenario.story.is_empty() { <p class="hint">{ texts::STEPS_NONE.get(lang) }</p> }
            if let Some(story_problem) = story_problem { <p class="trouble">{ describe_problem(story_problem).get(lang) }</p> }
            <div class="lesson-add" role="group" aria-labelledby="lesson-here">
                <p class="hint" role="status">{ (*note).clone() }</p>
                <span id="lesson-here">{ here }</span>
                <div class="buttons">
                    { add(texts::STEP_SENTENCE, StoryStepKind::Say) }
                    { add(texts::STEP_QUESTION, StoryStepKind::Ask) }
                    { add(texts::STEP_GOAL, StoryStepKind::Reach) }
                </div>
            </div>
        </section>
    }
}

/// Returns the key handler of a story step. Alt with an arrow key moves the step up or down.
fn step_key_handler(
    place: usize,
    last: usize,
    swap: Callback<(usize, usize, &'static str)>,
) -> Callback<KeyboardEvent> {
    Callback::from(move |event: KeyboardEvent| {
        if event.key() == "Escape" && !event.is_composing() {
            // Move the focus out of the inputs, so that the playback shortcuts work again.
            dom::focus_soon(OPEN_STEP_HEADER_ID.to_owned());
        }
        let to = match event.key().as_str() {
            "ArrowUp" => place.checked_sub(1),
            "ArrowDown" => Some(place + 1).filter(|to| *to <= last),
            _ => None,
        };
        if let Some(to) = to.filter(|_| event.alt_key()) {
            event.prevent_default();
            swap.emit((place, to, OPEN_STEP_HEADER_ID));
        }
    })
}

/// Returns the CSS class and the status line of a story step: when it is shown, or what is wrong with it.
fn step_status(
    props: &StoryStepListProps,
    place: usize,
    story_step: &StoryStep,
) -> (Option<&'static str>, String) {
    let (host, lang, findings) = (&props.panel.host, props.panel.lang, &props.findings);
    let (told, story_problem) = (findings.step_position(place), findings.problem_at(None));
    // A step's time is computed first. Checking a goal, or finding why a step is never narrated, takes longer.
    let is_known =
        findings.problems.is_some() || (told.is_some() && !matches!(story_step.task, ReaderTask::Reach(_)));
    match findings.problem_at(Some(place)) {
        Some(problem) => (Some("wrong"), describe_problem(problem).get(lang).to_owned()),
        None if story_problem == Some(StoryProblem::TooLong) => (None, String::new()),
        None if is_known => (None, host.read(|session| describe_step_time(session, told, place, lang))),
        None if findings.is_run_computed() => (None, texts::DOUBT_CHECKING.get(lang).to_owned()),
        None => (None, words::CLAIM_OPEN.get(lang).to_owned()),
    }
}

/// Renders a button that inserts a story step at the playhead and opens it for editing.
fn add_step_button(
    props: &StoryStepListProps,
    name: Text,
    step: StoryStepKind,
    note: UseStateSetter<String>,
) -> Html {
    let (host, lang, open) = (props.panel.host.clone(), props.panel.lang, props.open.setter());
    let scenario = host.read(|session| Rc::clone(session.scenario()));
    let goals =
        scenario.story.iter().filter(|story_step| matches!(story_step.task, ReaderTask::Reach(_))).count();
    let is_full =
        scenario.story.len() >= STORY_STEPS_MAX || (step == StoryStepKind::Reach && goals >= GOALS_MAX);
    let onclick = Callback::from(move |_: MouseEvent| {
        host.perform(Playback::Pause);
        let (place, story_step) = host.read(|session| session.new_step(step, lang));
        let has_trigger = story_step.trigger.is_some();
        let mut story = scenario.story.clone();
        story.insert(place, story_step);
        host.perform(TextEdit::Story(story));
        open.set(Some(place));
        note.set(if has_trigger {
            host.read(|session| early_placement_note(session, place, lang))
        } else {
            String::new()
        });
        dom::select_text_soon(CAPTION_INPUT_ID.to_owned());
        dom::run_after(60, || dom::scroll_element_to_top(OPEN_STEP_HEADER_ID));
    });
    html! { <button key={name.en} class="btn small" type="button" disabled={is_full} {onclick}>{ icon(Icon::Plus) }{ name.get(lang) }</button> }
}

/// The element ID of the header of the story step that is expanded for editing.
pub(super) const OPEN_STEP_HEADER_ID: &str = "lesson-step";

/// Returns the last step that is narrated at or before `now`. If several steps share that time, the expanded one is
/// preferred.
fn step_at_playhead(
    findings: &StoryValidation,
    steps: usize,
    now: Time,
    open: Option<usize>,
) -> Option<usize> {
    let told = |place: usize| findings.step_position(place).map(|told| told.at);
    let last = (0..steps).rev().find(|place| told(*place).is_some_and(|at| at <= now))?;
    open.filter(|open| told(*open) == told(last)).or(Some(last))
}

/// Describes when a step is narrated.
fn describe_step_time(session: &Session, told: Option<StoryPosition>, place: usize, lang: Lang) -> String {
    let Some(told) = told else {
        return texts::STEP_UNTOLD.get(lang).to_owned();
    };
    let at = words::format_time(told.at);
    match session.scenario().story.get(place).and_then(|story_step| story_step.trigger) {
        Some(trigger) => {
            let when = trigger.text(session.first().run(), told);
            localize(texts::STEP_AT, lang, &[("at", &at), ("when", when.get(lang))])
        }
        None if place == 0 => localize(texts::STEP_FIRST, lang, &[("at", &at)]),
        None => texts::STEP_AFTER.get(lang).to_owned(),
    }
}

/// Returns a note for the author if a new story step was placed before the playhead because no event happened in
/// between. Otherwise, returns an empty string.
fn early_placement_note(session: &Session, place: usize, lang: Lang) -> String {
    let now = session.frame().at;
    let told = session.moments_of(&session.scenario().story).get(place).copied().flatten();
    match told.filter(|told| words::format_time(told.at) != words::format_time(now)) {
        Some(told) => {
            let (now, at) = (words::format_time(now), words::format_time(told.at));
            localize(texts::STEP_NEAREST, lang, &[("now", &now), ("at", &at)])
        }
        None => String::new(),
    }
}

#[derive(Clone, PartialEq, Properties)]
struct StoryStepEditorProps {
    panel: PanelProps,
    /// The index of the step in the story.
    place: usize,
    /// The point in the run at which the step is narrated, or `None` if it never is.
    told: Option<StoryPosition>,
    /// Swaps the story steps at the two indices, and focuses the element with the given ID.
    turn: Callback<(usize, usize, &'static str)>,
    on_removed: Callback<()>,
    /// Called with the story step's new index after it has been moved to the playhead.
    on_moved: Callback<usize>,
}

/// Changes a step in the story of the open scenario.
pub(super) fn edit_story_step(
    host: &Host,
    place: usize,
    gesture: Option<u32>,
    change: impl FnOnce(&mut StoryStep),
) {
    let mut story = host.read(|session| session.scenario().story.clone());
    if let Some(story_step) = story.get_mut(place) {
        change(story_step);
        host.perform(Command::edit(TextEdit::Story(story), gesture));
    }
}

/// The inputs for editing one story step.
#[component]
fn StoryStepEditor(props: &StoryStepEditorProps) -> Html {
    let PanelProps { host, lang, .. } = &props.panel;
    let (lang, place) = (*lang, props.place);
    let (step, last, nodes, now) = host.read(|session| {
        let scenario = session.scenario();
        let (story, nodes) = (&scenario.story, scenario.instances());
        (story.get(place).cloned(), story.len().saturating_sub(1), nodes, session.frame().at)
    });
    let Some(step) = step else { return html! { <div /> } };
    let write = |change: fn(&mut StoryStep) -> &mut LocalizedText| {
        host.callback(move |host, (words, gesture)| {
            edit_story_step(host, place, Some(gesture), |step| *change(step) = words);
        })
    };
    let tool = |id: &'static str, name: Text, mark: Icon, to: Option<usize>| {
        let turn = props.turn.clone();
        let onclick = Callback::from(move |_: MouseEvent| {
            if let Some(to) = to {
                // At either end of the list, the pressed button becomes disabled, so the other button gets the focus.
                let focus = if to == 0 {
                    MOVE_DOWN_BUTTON_ID
                } else if to == last {
                    MOVE_UP_BUTTON_ID
                } else {
                    id
                };
                turn.emit((place, to, focus));
            }
        });
        let name = name.get(lang);
        html! { <button {id} class="btn icon-only" type="button" disabled={to.is_none()} aria-label={name} title={name} {onclick}>{ icon(mark) }</button> }
    };
    let remove = {
        let (host, on_removed) = (host.clone(), props.on_removed.clone());
        Callback::from(move |_: MouseEvent| {
            let mut story = host.read(|session| session.scenario().story.clone());
            if place < story.len() {
                story.remove(place);
                host.perform(TextEdit::Story(story));
                on_removed.emit(());
                dom::focus_soon("lesson".to_owned());
            }
        })
    };
    let (label, task) = match &step.task {
        ReaderTask::Listen => (
            texts::SAY,
            html! { <LocalizedTextInput host={host.clone()} id="lesson-more" label={texts::SAY_MORE.get(lang)} {lang} words={step.more.clone()} most={CAPTION_CHARS_MAX} on_write={write(|step| &mut step.more)} /> },
        ),
        ReaderTask::Answer(question) => (
            texts::QUESTION,
            html! { <AnswersEditor panel={props.panel.clone()} {place} question={question.clone()} /> },
        ),
        ReaderTask::Reach(_) => {
            (texts::TASK_SAY, html! { <GoalEditor panel={props.panel.clone()} {place} /> })
        }
    };
    let point =
        host.callback(move |host, nodes| edit_story_step(host, place, None, |step| step.show = nodes));
    // Goals are not tied to a time, and long runs are not narrated.
    let is_movable =
        !matches!(step.task, ReaderTask::Reach(_)) && host.read(|session| is_short(session.first().run()));
    let is_here = props.told.is_some_and(|told| words::format_time(told.at) == words::format_time(now));
    let move_here_button = (is_movable && !is_here).then(|| {
        let (host, on_moved) = (host.clone(), props.on_moved.clone());
        let onclick = Callback::from(move |_: MouseEvent| {
            if let Some((place, story)) = host.read(|session| session.story_with_step_at_playhead(place)) {
                host.perform(TextEdit::Story(story));
                on_moved.emit(place);
            }
        });
        html! { <button class="btn" type="button" {onclick}>{ localize(texts::STEP_MOVE, lang, &[("at", &words::format_time(now))]) }</button> }
    });
    let set_unfit =
        host.callback(move |host, parts| edit_story_step(host, place, None, |step| step.unfit = parts));
    let name = texts::STEP_REMOVE.get(lang);
    html! {
        <div class="lesson-fields">
            if !step.unfit.is_empty() { { render_unfit_parts(&step.unfit, &set_unfit, lang) } }
            <LocalizedTextInput host={host.clone()} id={CAPTION_INPUT_ID} label={label.get(lang)} {lang} words={step.say.clone()} most={CAPTION_CHARS_MAX} lines=3 needed=true on_write={write(|step| &mut step.say)} />
            { task }
            <NodeCheckboxes host={host.clone()} label={texts::SHOW.get(lang)} nodes={step.show} count={nodes} on_change={point} />
            <div class="buttons">
                { for move_here_button }
                { tool(MOVE_UP_BUTTON_ID, texts::STEP_UP, Icon::ArrowUp, place.checked_sub(1)) }
                { tool(MOVE_DOWN_BUTTON_ID, texts::STEP_DOWN, Icon::ArrowDown, Some(place + 1).filter(|to| *to <= last)) }
                <button class="btn icon-only" type="button" aria-label={name} title={name} onclick={remove}>{ icon(Icon::Trash) }</button>
            </div>
        </div>
    }
}

const MOVE_UP_BUTTON_ID: &str = "lesson-up";
const MOVE_DOWN_BUTTON_ID: &str = "lesson-down";
