//! Lists the story's steps with their times and problems, and shows the editor for the selected step.

use super::answers::Answers;
use super::doubt::Findings;
use super::field::Field;
use super::goal::GoalFields;
use crate::controls::NodeChecks;
use crate::controls::icons::{Icon, icon};
use crate::host::{Host, PanelProps};
use crate::platform::dom;
use crate::words::{self, lesson as texts, say};
use quorate::model::{Lang, Text, Time};
use quorate::scenario::{BEATS_MAX, Beat, GOALS_MAX, SAY_MAX, Task, Told, Trouble, Words, is_short};
use quorate::session::{Action, Edit, Session, Step};
use std::rc::Rc;
use yew::prelude::*;

/// The element ID of the input for a step's caption.
const SAID: &str = "lesson-say";

/// Returns a copy of a story step without the text that validation ignores, so that typing does not restart validation.
pub(super) fn unworded(beat: &Beat) -> Beat {
    let mut beat = beat.clone();
    let is_counted = !beat.heard.is_empty();
    beat.more = Words::default();
    if !is_counted {
        beat.say = Words::default();
    }
    match &mut beat.task {
        Task::Answer(question) => {
            question.answers.clear();
            if !is_counted {
                question.then = Words::default();
            }
        }
        Task::Reach(goal) => goal.hint = Words::default(),
        Task::Listen => {}
    }
    beat
}

pub(super) const fn trouble_text(trouble: Trouble) -> Text {
    match trouble {
        Trouble::TooLong => texts::TROUBLE_LONG,
        Trouble::Nowhere => texts::TROUBLE_NOWHERE,
        Trouble::Never => texts::TROUBLE_NEVER,
        Trouble::Elsewhere => texts::TROUBLE_ELSEWHERE,
        Trouble::Open => texts::TROUBLE_OPEN,
        Trouble::Reached => texts::TROUBLE_REACHED,
        Trouble::Unsolved => texts::TROUBLE_UNSOLVED,
    }
}

#[derive(Clone, PartialEq, Properties)]
pub(super) struct StepsProps {
    pub(super) panel: PanelProps,
    /// The index of the story step that is being edited.
    pub(super) open: UseStateHandle<Option<usize>>,
    pub(super) findings: Findings,
}

#[component]
pub(super) fn Steps(props: &StepsProps) -> Html {
    let StepsProps { panel, open, findings } = props;
    let PanelProps { host, lang, .. } = panel;
    let lang = *lang;
    let scenario = host.read(|session| Rc::clone(session.scenario()));
    // Explains why a new step is not placed exactly at the playhead.
    let note = use_state_eq(String::new);
    let now = host.read(|session| session.frame().at);
    let current = current(findings, scenario.story.len(), now, **open);
    let turn = {
        let (host, scenario, open) = (host.clone(), Rc::clone(&scenario), open.setter());
        Callback::from(move |(from, to, focus): (usize, usize, &'static str)| {
            let mut story = scenario.story.clone();
            if from < story.len() && to < story.len() {
                story.swap(from, to);
                host.act(Action::Edit(Edit::Story(story), None));
                open.set(Some(to));
                dom::focus_soon(focus.to_owned());
            }
        })
    };
    let on_removed = {
        let open = open.setter();
        Callback::from(move |()| open.set(None))
    };
    let on_moved = {
        let (host, open, note) = (host.clone(), open.setter(), note.setter());
        Callback::from(move |place: usize| {
            open.set(Some(place));
            note.set(host.read(|session| nearest(session, place, lang)));
            dom::focus_soon(HEAD.to_owned());
        })
    };
    let whole = findings.trouble(None);
    let lines = scenario.story.iter().enumerate().map(|(place, beat)| {
        let told = findings.told(place);
        let is_open = **open == Some(place);
        let go = {
            let (host, open) = (host.clone(), open.clone());
            Callback::from(move |_: MouseEvent| {
                if let Some(told) = told {
                    host.act(Action::Seek(told.at));
                }
                open.set((*open != Some(place)).then_some(place));
            })
        };
        let onkeydown = step_key_handler(place, scenario.story.len() - 1, turn.clone());
        let (class, state) = step_status(props, place, beat);
        let kind = match beat.task {
            Task::Listen => None,
            Task::Answer(_) => Some(texts::STEP_QUESTION.get(lang)),
            Task::Reach(_) => Some(texts::STEP_GOAL.get(lang)),
        };
        html! {
            <li key={place} class={classes!("lesson-step", class, is_open.then_some("open"))} {onkeydown}>
                <button
                    type="button"
                    class="lesson-line"
                    id={is_open.then_some(HEAD)}
                    aria-current={(current == Some(place)).then_some("step")}
                    aria-expanded={is_open.to_string()}
                    onclick={go}
                >
                    <span class="beat-number">{ (place + 1).to_string() }</span>
                    <span>
                        if let Some(kind) = kind { <b>{ kind }{ lang.marks().colon }</b> }
                        { beat.say.get(lang).to_owned() }
                        <small>{ state }</small>
                    </span>
                </button>
                if is_open { <Fields panel={panel.clone()} {place} {told} turn={turn.clone()} on_removed={on_removed.clone()} on_moved={on_moved.clone()} /> }
            </li>
        }
    });
    let add = |name, step| add_step_button(props, name, step, note.setter());
    let here = say(texts::STEP_HERE, lang, &[("at", &words::moment(now))]);
    html! {
        <section class="part" aria-label={texts::STEPS.get(lang)}>
            <h2>{ texts::STEPS.get(lang) }</h2>
            <ol class="lesson-steps">{ for lines }</ol>
            if scenario.story.is_empty() { <p class="hint">{ texts::STEPS_NONE.get(lang) }</p> }
            if let Some(whole) = whole { <p class="trouble">{ trouble_text(whole).get(lang) }</p> }
            <div class="lesson-add" role="group" aria-labelledby="lesson-here">
                <p class="hint" role="status">{ (*note).clone() }</p>
                <span id="lesson-here">{ here }</span>
                <div class="buttons">
                    { add(texts::STEP_SENTENCE, Step::Say) }
                    { add(texts::STEP_QUESTION, Step::Ask) }
                    { add(texts::STEP_GOAL, Step::Reach) }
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
            dom::focus_soon(HEAD.to_owned());
        }
        let to = match event.key().as_str() {
            "ArrowUp" => place.checked_sub(1),
            "ArrowDown" => Some(place + 1).filter(|to| *to <= last),
            _ => None,
        };
        if let Some(to) = to.filter(|_| event.alt_key()) {
            event.prevent_default();
            swap.emit((place, to, HEAD));
        }
    })
}

/// Returns the CSS class and the status line of a story step: when it is shown, or what is wrong with it.
fn step_status(props: &StepsProps, place: usize, beat: &Beat) -> (Option<&'static str>, String) {
    let (host, lang, findings) = (&props.panel.host, props.panel.lang, &props.findings);
    let (told, whole) = (findings.told(place), findings.trouble(None));
    // A step's time is computed first. Checking a goal, or finding why a step is never narrated, takes longer.
    let is_known = findings.troubles.is_some() || (told.is_some() && !matches!(beat.task, Task::Reach(_)));
    match findings.trouble(Some(place)) {
        Some(trouble) => (Some("wrong"), trouble_text(trouble).get(lang).to_owned()),
        None if whole == Some(Trouble::TooLong) => (None, String::new()),
        None if is_known => (None, host.read(|session| when(session, told, place, lang))),
        None if findings.is_computed() => (None, texts::DOUBT_CHECKING.get(lang).to_owned()),
        None => (None, words::CLAIM_OPEN.get(lang).to_owned()),
    }
}

/// Renders a button that inserts a story step at the playhead and opens it for editing.
fn add_step_button(props: &StepsProps, name: Text, step: Step, note: UseStateSetter<String>) -> Html {
    let (host, lang, open) = (props.panel.host.clone(), props.panel.lang, props.open.setter());
    let scenario = host.read(|session| Rc::clone(session.scenario()));
    let goals = scenario.story.iter().filter(|beat| matches!(beat.task, Task::Reach(_))).count();
    let is_full = scenario.story.len() >= BEATS_MAX || (step == Step::Reach && goals >= GOALS_MAX);
    let onclick = Callback::from(move |_: MouseEvent| {
        host.act(Action::Pause);
        let (place, beat) = host.read(|session| session.new_step(step, lang));
        let hangs = beat.cue.is_some();
        let mut story = scenario.story.clone();
        story.insert(place, beat);
        host.act(Action::Edit(Edit::Story(story), None));
        open.set(Some(place));
        note.set(if hangs { host.read(|session| nearest(session, place, lang)) } else { String::new() });
        dom::select_soon(SAID.to_owned());
        dom::after(60, || dom::reveal_from_top(HEAD));
    });
    html! { <button key={name.en} class="btn small" type="button" disabled={is_full} {onclick}>{ icon(Icon::Plus) }{ name.get(lang) }</button> }
}

/// The element ID of the header of the story step that is expanded for editing.
pub(super) const HEAD: &str = "lesson-step";

/// Returns the last step that is narrated at or before `now`. If several steps share that time, the expanded one is
/// preferred.
fn current(findings: &Findings, steps: usize, now: Time, open: Option<usize>) -> Option<usize> {
    let told = |place: usize| findings.told(place).map(|told| told.at);
    let last = (0..steps).rev().find(|place| told(*place).is_some_and(|at| at <= now))?;
    open.filter(|open| told(*open) == told(last)).or(Some(last))
}

/// Describes when a step is narrated.
fn when(session: &Session, told: Option<Told>, place: usize, lang: Lang) -> String {
    let Some(told) = told else {
        return texts::STEP_UNTOLD.get(lang).to_owned();
    };
    let at = words::moment(told.at);
    match session.scenario().story.get(place).and_then(|beat| beat.cue) {
        Some(cue) => {
            let when = cue.text(session.first().run(), told);
            say(texts::STEP_AT, lang, &[("at", &at), ("when", when.get(lang))])
        }
        None if place == 0 => say(texts::STEP_FIRST, lang, &[("at", &at)]),
        None => texts::STEP_AFTER.get(lang).to_owned(),
    }
}

/// Returns a note for the author if a new story step was placed before the playhead because no event happened in
/// between. Otherwise, returns an empty string.
fn nearest(session: &Session, place: usize, lang: Lang) -> String {
    let now = session.frame().at;
    let told = session.moments_of(&session.scenario().story).get(place).copied().flatten();
    match told.filter(|told| words::moment(told.at) != words::moment(now)) {
        Some(told) => {
            let (now, at) = (words::moment(now), words::moment(told.at));
            say(texts::STEP_NEAREST, lang, &[("now", &now), ("at", &at)])
        }
        None => String::new(),
    }
}

#[derive(Clone, PartialEq, Properties)]
struct FieldsProps {
    panel: PanelProps,
    /// The index of the step in the story.
    place: usize,
    /// The point in the run at which the step is narrated, or `None` if it never is.
    told: Option<Told>,
    /// Swaps the story steps at the two indices, and focuses the element with the given ID.
    turn: Callback<(usize, usize, &'static str)>,
    on_removed: Callback<()>,
    /// Called with the story step's new index after it has been moved to the playhead.
    on_moved: Callback<usize>,
}

/// Changes a step in the story of the open scenario.
pub(super) fn rewrite(host: &Host, place: usize, gesture: Option<u32>, change: impl FnOnce(&mut Beat)) {
    let mut story = host.read(|session| session.scenario().story.clone());
    if let Some(beat) = story.get_mut(place) {
        change(beat);
        host.act(Action::Edit(Edit::Story(story), gesture));
    }
}

/// The inputs for editing one story step.
#[component]
fn Fields(props: &FieldsProps) -> Html {
    let PanelProps { host, lang, .. } = &props.panel;
    let (lang, place) = (*lang, props.place);
    let (beat, last, nodes, now) = host.read(|session| {
        let scenario = session.scenario();
        let (story, nodes) = (&scenario.story, scenario.instances());
        (story.get(place).cloned(), story.len().saturating_sub(1), nodes, session.frame().at)
    });
    let Some(beat) = beat else { return html! { <div /> } };
    let write = |change: fn(&mut Beat) -> &mut Words| {
        let host = host.clone();
        Callback::from(move |(words, gesture)| {
            rewrite(&host, place, Some(gesture), |beat| *change(beat) = words);
        })
    };
    let tool = |id: &'static str, name: Text, mark: Icon, to: Option<usize>| {
        let turn = props.turn.clone();
        let onclick = Callback::from(move |_: MouseEvent| {
            if let Some(to) = to {
                // At either end of the list, the pressed button becomes disabled, so the other button gets the focus.
                let focus = if to == 0 {
                    DOWN
                } else if to == last {
                    UP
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
                host.act(Action::Edit(Edit::Story(story), None));
                on_removed.emit(());
                dom::focus_soon("lesson".to_owned());
            }
        })
    };
    let (label, task) = match &beat.task {
        Task::Listen => (
            texts::SAY,
            html! { <Field host={host.clone()} id="lesson-more" label={texts::SAY_MORE.get(lang)} {lang} words={beat.more.clone()} most={SAY_MAX} on_write={write(|beat| &mut beat.more)} /> },
        ),
        Task::Answer(question) => (
            texts::QUESTION,
            html! { <Answers panel={props.panel.clone()} {place} question={question.clone()} /> },
        ),
        Task::Reach(_) => (texts::TASK_SAY, html! { <GoalFields panel={props.panel.clone()} {place} /> }),
    };
    let point = {
        let host = host.clone();
        Callback::from(move |nodes| rewrite(&host, place, None, |beat| beat.show = nodes))
    };
    // Goals are not tied to a time, and long runs are not narrated.
    let is_movable =
        !matches!(beat.task, Task::Reach(_)) && host.read(|session| is_short(session.first().run()));
    let is_here = props.told.is_some_and(|told| words::moment(told.at) == words::moment(now));
    let tell_now = (is_movable && !is_here).then(|| {
        let (host, on_moved) = (host.clone(), props.on_moved.clone());
        let onclick = Callback::from(move |_: MouseEvent| {
            if let Some((place, story)) = host.read(|session| session.told_now(place)) {
                host.act(Action::Edit(Edit::Story(story), None));
                on_moved.emit(place);
            }
        });
        html! { <button class="btn" type="button" {onclick}>{ say(texts::STEP_MOVE, lang, &[("at", &words::moment(now))]) }</button> }
    });
    let name = texts::STEP_REMOVE.get(lang);
    html! {
        <div class="lesson-fields">
            <Field host={host.clone()} id={SAID} label={label.get(lang)} {lang} words={beat.say.clone()} most={SAY_MAX} lines=3 needed=true on_write={write(|beat| &mut beat.say)} />
            { task }
            <NodeChecks host={host.clone()} label={texts::SHOW.get(lang)} nodes={beat.show} count={nodes} on_change={point} />
            <div class="buttons">
                { for tell_now }
                { tool(UP, texts::STEP_UP, Icon::Up, place.checked_sub(1)) }
                { tool(DOWN, texts::STEP_DOWN, Icon::Down, Some(place + 1).filter(|to| *to <= last)) }
                <button class="btn icon-only" type="button" aria-label={name} title={name} onclick={remove}>{ icon(Icon::Trash) }</button>
            </div>
        </div>
    }
}

const UP: &str = "lesson-up";
const DOWN: &str = "lesson-down";
