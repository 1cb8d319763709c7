//! The status of a story: its caption or question, the text of its goal or the headline of an edit, and the buttons
//! that lead on.

use super::is_handout;
use crate::class::words::HAND_IN;
use crate::host::mode::PageMode;
use crate::host::{ByAddress, ClassroomDialog, DialogKind, Host, PanelProps};
use crate::platform::dom;
use crate::sandbox;
use crate::stage::caption_links;
use crate::words::{self, localize, scenario_title};
use quorate::catalogue::PROTOCOLS;
use quorate::model::{Lang, Span, Time};
use quorate::scenario::{Question, Scenario};
use quorate::session::{
    GoalProgress, History, Lesson, NarrationView, Open, Playback, QuestionResponse, Session, WhatChanged,
};
use quorate::view::{self, Caption};
use std::cell::RefCell;
use std::rc::Rc;
use yew::prelude::*;

/// Captions longer than this, counting half of their small print, use a smaller font. In UTF-8, Chinese is about as wide per byte as English.
const LONG_CAPTION_BYTES: usize = 100;
/// The replay of an edited run starts this long before the first fault that the user added or moved.
const REPLAY_LEAD_IN: Span = Span::ms(15);

#[derive(Clone, PartialEq, Properties)]
struct StoryStatusProps {
    panel: PanelProps,
    mode: PageMode,
}

/// A snapshot of the session state that one render needs.
struct WatchSnapshot {
    narration: Option<NarrationView>,
    playing: bool,
    /// Whether the reader's successful attempt at a lesson goal is being played up to the event that achieves the goal.
    is_replaying_goal: bool,
    /// Whether the playhead has passed the caption's time.
    is_past_caption: bool,
    /// Whether both the playhead and the narration are at the start.
    is_at_start: bool,
    at_end: bool,
    /// The goal that the reader is trying to reach.
    goal: Option<GoalProgress>,
    /// Whether the user has abandoned the goal of the current story step.
    has_left_goal: bool,
    /// Whether the user has edited the run, so that its story no longer applies.
    has_left_story: bool,
    /// The comparison of the edited run with the original run, while its one-line summary is shown in place of the
    /// caption.
    comparison_in_caption: Option<Rc<WhatChanged>>,
    /// The text that states how a real cluster handles the failure selected in its fault-tolerance table. `None`
    /// until the simulation reaches a steady state.
    cluster_failure_verdict: Option<String>,
}

impl WatchSnapshot {
    /// Returns the comparison whose headline is displayed, unless an answer takes its place.
    fn headline(&self) -> Option<&Rc<WhatChanged>> {
        self.comparison_in_caption.as_ref().filter(|_| self.cluster_failure_verdict.is_none())
    }

    fn is_last_step(&self) -> bool {
        self.narration.as_ref().is_none_or(|narration| narration.place + 1 >= narration.stops)
    }

    fn from_session(session: &Session, lang: Lang) -> Self {
        let (run, at) = (session.run(), session.frame().at);
        let narration = session.telling(lang);
        Self {
            playing: session.playback().playing,
            is_replaying_goal: session.is_playing_to_goal(),
            is_past_caption: narration.as_ref().is_some_and(|narration| narration.stop.at < at),
            is_at_start: at == session.scenario().start
                && narration.as_ref().is_none_or(|narration| narration.place == 0),
            at_end: at >= run.end(),
            goal: session.trial().map(|(_, trial)| trial.clone()),
            has_left_goal: session.goal().is_none()
                && narration.as_ref().is_some_and(|narration| narration.is_goal),
            has_left_story: has_left_story(session),
            comparison_in_caption: session.what_changed_for_headline().cloned(),
            cluster_failure_verdict: cluster_result_text(session, lang),
            narration,
        }
    }
}

/// Whether an edit outside a goal has turned the story into a variant.
fn has_left_story(session: &Session) -> bool {
    let has_story = !session.opened().story.is_empty() || session.scenario().is_outdated;
    has_story && session.goal().is_none() && session.is_what_if()
}

/// Whether the reader has reached the lesson's last goal, or has watched a lesson without goals to its end.
pub(crate) fn is_lesson_over(session: &Session) -> bool {
    match session.trial() {
        Some((_, trial)) => trial.is_last && trial.is_reached(),
        None => {
            session.frame().at >= session.run().end()
                && !has_left_story(session)
                && session.origin().goals().next().is_none()
        }
    }
}

/// Returns the result of a real cluster's simulation, once the run has settled and playback is paused.
fn cluster_result_text(session: &Session, lang: Lang) -> Option<String> {
    let run = session.first().scenario();
    let is_shown = run.cluster.is_some() && run.story.is_empty() && !session.playback().playing;
    let answer = Some(run.text.get(lang)).filter(|text| is_shown && !text.is_empty());
    answer.filter(|_| session.frame().at >= quorate::survive::steady_state_time(run)).map(str::to_owned)
}

pub(crate) fn render_story_status(panel: &PanelProps, mode: PageMode) -> Html {
    html! { <StoryStatus panel={panel.clone()} {mode} /> }
}

/// The label that the main button had at its last single click.
#[derive(Default)]
struct ClickedLabel(RefCell<String>);

#[component]
fn StoryStatus(props: &StoryStatusProps) -> Html {
    let (host, lang) = (&props.panel.host, props.panel.lang);
    let snapshot = host.read(|session| WatchSnapshot::from_session(session, lang));
    // Load the next lesson only once, when this one is over.
    let next = {
        let lesson = ByAddress(host.read(|session| Rc::clone(session.origin())));
        // An embed may have to fetch the protocol of the next lesson first.
        let loaded_protocols = PROTOCOLS.iter().filter(|entry| entry.is_fully_loaded()).count();
        use_memo((lesson, host.read(is_lesson_over), loaded_protocols), |(lesson, is_over, _)| {
            if *is_over { lesson.0.leads_to() } else { None }
        })
    };
    // The focused element may disappear when a question is asked or answered, so move the focus to its replacement.
    let focused = use_mut_ref(|| false);
    let asks = snapshot.narration.as_ref().is_some_and(|own| own.ask.is_some() && own.answer.is_none());
    {
        let focused = Rc::clone(&focused);
        use_effect_with(asks, move |asks| {
            if *focused.borrow() {
                dom::focus(if *asks { "#picks" } else { "#go-on" });
            }
        });
    }
    // When the focused element is removed, the event has no related target.
    let track_focus = Callback::from(move |event: FocusEvent| {
        *focused.borrow_mut() = event.type_() == "focusin" || event.related_target().is_none();
    });
    html! {
        <section class="say" onfocusin={&track_focus} onfocusout={track_focus}>
            { render_progress(&snapshot, lang) }
            { render_caption(props, &snapshot, (*next).as_ref()) }
        </section>
    }
}

/// The maximum number of segments in the progress indicator.
const STEPS_MAX: usize = 50;

/// Renders the narration's progress indicator. In a long narration, each segment represents several steps.
fn render_progress(snapshot: &WatchSnapshot, lang: Lang) -> Html {
    let Some(NarrationView { place, stops, .. }) = snapshot
        .narration
        .as_ref()
        .filter(|_| snapshot.goal.is_none() && snapshot.comparison_in_caption.is_none())
    else {
        return html! { <div class="watch-steps"></div> };
    };
    let (place, stops) = (*place, *stops);
    let name =
        localize(words::WATCH_STEP, lang, &[("n", &(place + 1).to_string()), ("all", &stops.to_string())]);
    let steps = stops.min(STEPS_MAX);
    html! {
        <div class="watch-steps" role="img" aria-label={name}>
            { for (0..steps).map(|step| html! { <i key={step} class={(step * stops / steps <= place).then_some("on")}></i> }) }
        </div>
    }
}

/// Returns the indices of the current question's answers in display order. Gallery scenarios usually list the
/// correct answer second, and stored answers depend on that order, so a hash of its text determines where it is
/// shown.
fn answer_display_order(session: &Session) -> Vec<usize> {
    let (lesson, asked) = (session.origin(), session.telling(Lang::En).and_then(|narration| narration.ask));
    let Some(question) = asked else { return Vec::new() };
    let mut order: Vec<usize> = (0..question.answers.len()).collect();
    // Single-word answers, such as numbers, keep their original order.
    let is_ordered = question.answers.iter().all(|(answer, _)| !answer.en.contains(' '));
    if question.is_right(1) && !is_ordered && lesson.entry.scenarios.iter().any(|(id, _)| *id == lesson.id) {
        let place = question.right().en.bytes().map(usize::from).sum::<usize>() % order.len();
        order.swap(1, place);
    }
    order
}

/// Submits the answer at the given display position. The run stays paused after a wrong answer, so that the reader
/// can study the explanation, and while presenting, so that the speaker decides when to continue.
pub(crate) fn submit_answer(host: &Host, mode: PageMode, place: usize) {
    let Some(answer) = host.read(answer_display_order).get(place).copied() else { return };
    host.perform(Lesson::Answer(answer));
    if mode == PageMode::Present
        || host.read(|session| session.telling(Lang::En).as_ref().is_some_and(has_wrong_answer))
    {
        host.perform(Playback::Pause);
    }
}

/// Returns whether the current question was answered incorrectly.
fn has_wrong_answer(narration: &NarrationView) -> bool {
    matches!((&narration.ask, narration.answer), (Some(question), Some(QuestionResponse::Given(own))) if !question.is_right(own))
}

/// Returns feedback that confirms a correct answer or states the correct one.
fn answer_feedback(question: &Question, answer: QuestionResponse, lang: Lang) -> String {
    let right = [("right", question.right().get(lang))];
    match answer {
        QuestionResponse::Given(place) if question.is_right(place) => {
            words::ANSWER_RIGHT.get(lang).to_owned()
        }
        QuestionResponse::Given(_) => localize(words::ANSWER_WRONG, lang, &right),
        QuestionResponse::Shown => localize(words::ANSWER_SHOWN, lang, &right),
    }
}

/// Renders the caption and its buttons. `next` is the scenario that follows this lesson.
fn render_caption(props: &StoryStatusProps, snapshot: &WatchSnapshot, next: Option<&Scenario>) -> Html {
    let PanelProps { host, lang, .. } = &props.panel;
    let lang = *lang;
    let (caption, headlined) = (current_caption(host, snapshot, lang), snapshot.headline());
    let question =
        snapshot.narration.as_ref().filter(|narration| narration.answer.is_none() && headlined.is_none());
    let question = question.and_then(|narration| narration.ask.as_ref());
    let answers = question.map(|question| {
        let answers = host.read(answer_display_order).into_iter().enumerate().map(|(place, answer_at)| {
            let (text, host, mode) = (host.format_author_text(question.answers[answer_at].0.get(lang)), host.clone(), props.mode);
            let onclick = Callback::from(move |_: MouseEvent| submit_answer(&host, mode, place));
            html! { <button key={place} class="btn" type="button" {onclick}>{ text }</button> }
        });
        html! { <div id="picks" class="picks" role="group" tabindex="-1" aria-label={host.apply_names(&caption.text)}>{ for answers }</div> }
    });
    let button = question.is_none().then(|| primary_action(props, snapshot, next));
    // The button stays the same element whatever its text, so that it keeps the focus.
    let button = button.map(|(text, action)| {
        let (clicked, label) = (host.shared_state::<ClickedLabel>(), text.clone());
        // The second click of a double click counts only if the button still means the same.
        let onclick = move |event: MouseEvent| {
            if event.detail() < 2 || *clicked.0.borrow() == label {
                clicked.0.replace(label.clone());
                action.emit(event);
            }
        };
        let class = if snapshot.playing { "btn next" } else { "go" };
        html! { <button key="main" id="go-on" {class} type="button" {onclick}>{ text }</button> }
    });
    let others = secondary_buttons(host, snapshot, next, lang);
    // An audience must not see what the speaker has answered before.
    let is_own_question = props.mode != PageMode::Present
        && headlined.is_none()
        && snapshot.narration.as_ref().is_some_and(|narration| narration.ask.is_some());
    let tied =
        |text: &str| host.read(|session| caption_links::render_linked_caption(text, session.focused(), lang));
    let broken = (caption.mood == view::CaptionKind::Broken).then_some("broken");
    // The Details view describes the present below the diagram.
    let is_narration = snapshot.goal.is_none() && headlined.is_none() && question.is_none();
    let may_be_past = snapshot.playing || props.mode == PageMode::Details && is_narration;
    let past_words =
        (may_be_past && snapshot.is_past_caption && !snapshot.is_replaying_goal).then_some("past");
    let long = (caption.text.len() + caption.small.len() / 2 > LONG_CAPTION_BYTES).then_some("long");
    html! {
        <>
            <div class={classes!("say-words", broken, long, past_words, headlined.map(|_| "answer"))}>
                <div role="status" aria-live="polite" aria-atomic="true">
                    <h2>{ tied(&words::with_non_breaking_spaces(&caption.text)) }</h2>
                    <p>{ tied(&caption.small) }</p>
                    if is_own_question { { super::previous_answer::render_earlier_answer(&props.panel) } }
                </div>
                { for answers }
            </div>
            <div class="going">{ for button.into_iter().chain(others.into_iter().flatten()) }</div>
        </>
    }
}

/// Returns the caption to display. An answer, the headline of an edit or a goal takes precedence over the narration.
fn current_caption(host: &Host, snapshot: &WatchSnapshot, lang: Lang) -> Caption {
    let mut caption =
        snapshot.narration.as_ref().map(|narration| narration.caption.clone()).unwrap_or_default();
    // A script's defect quotes its names as the command does.
    if host.read(|session| session.scenario().has_script() && session.scenario().story.is_empty()) {
        [&mut caption.text, &mut caption.small].into_iter().for_each(|text| text.retain(|c| c != '`'));
    }
    if let Some(trial) = snapshot.goal.as_ref().filter(|_| !snapshot.playing || snapshot.is_replaying_goal) {
        let (say, more) = (trial.say.0.get(lang), trial.say.1.get(lang));
        let why = host.read(|session| {
            session.origin().goals().find(|(step, _)| *step == trial.step).map(|(_, goal)| goal.why.clone())
        });
        let why = why.as_ref().map(|why| why.get(lang)).filter(|why| !why.is_empty());
        let (text, small) = if trial.is_reached() && !snapshot.is_replaying_goal {
            (super::goal::reached_message(trial, lang), why.unwrap_or(say))
        } else {
            (say.to_owned(), more)
        };
        caption = Caption {
            text: host.mark_author_text(&text),
            small: host.mark_author_text(small),
            ..Caption::default()
        };
        if let Some(defeat) = trial.attacks.as_ref().and_then(|report| report.defeat.as_ref()) {
            (caption.text, caption.small) =
                (defeat.headline.get(lang).into(), defeat.reason.get(lang).into());
            caption.mood = view::CaptionKind::Broken;
        }
    }
    if let Some(narration) = &snapshot.narration
        && let (Some(question), Some(answer)) = (&narration.ask, narration.answer)
    {
        caption.small = host.mark_author_text(&answer_feedback(question, answer, lang));
    }
    if let Some(answer) = &snapshot.cluster_failure_verdict {
        caption = Caption {
            text: host.mark_author_text(answer),
            small: host.mark_author_text(&host.read(|session| scenario_title(session, lang))),
            ..Caption::default()
        };
    }
    if let Some(changed) = snapshot.headline() {
        let mood =
            if changed.is_failing_or_unsafe { view::CaptionKind::Broken } else { view::CaptionKind::Telling };
        caption = Caption { text: changed.headline.get(lang).to_owned(), mood, ..Caption::default() };
    }
    caption
}

/// Returns the label and the click handler of the button that opens the next lesson.
fn next_lesson_action(host: &Host, next: &Scenario, lang: Lang) -> (String, Callback<MouseEvent>) {
    (
        localize(words::GOAL_NEXT, lang, &[("title", next.title.get(lang))]),
        host.perform_on_click(Open::Scenario(Box::new(next.clone()), None).into()),
    )
}

/// Returns the label and the click handler of the button that follows the last goal of the last lesson.
fn end_of_lesson_action(host: &Host, lang: Lang) -> (String, Callback<MouseEvent>) {
    let (text, shown) = match host.read(|session| session.origin().level_index()) {
        _ if host.is_embedded() => (words::GOAL_MORE, DialogKind::Gallery),
        _ if host.read(is_handout) => (HAND_IN, DialogKind::Classroom(ClassroomDialog::HandIn)),
        Some(_) => (words::LEVELS_RECAP, DialogKind::LevelsRecap),
        None => (words::GOAL_MORE, DialogKind::Gallery),
    };
    (text.get(lang).to_owned(), host.show_dialog_on_click(shown))
}

/// Returns the label and the click handler of the main button, which is shown unless a question awaits an answer.
fn primary_action(
    props: &StoryStatusProps,
    snapshot: &WatchSnapshot,
    next: Option<&Scenario>,
) -> (String, Callback<MouseEvent>) {
    let (host, lang, headlined) = (&props.panel.host, props.panel.lang, snapshot.headline());
    let button = |label: quorate::model::Text, command: Playback| {
        (label.get(lang).to_owned(), host.perform_on_click(command.into()))
    };
    if host.read(Session::is_on_linked_point) {
        return button(words::CONTINUE, Playback::Play);
    }
    let is_over = !snapshot.playing && headlined.is_none() && host.read(is_lesson_over);
    if let Some(action) = sandbox::end_of_tour_action(host, lang).filter(|_| is_over) {
        return action;
    }
    if let Some(level) = next.filter(|next| is_over && next.level_index().is_some()) {
        return next_lesson_action(host, level, lang);
    }
    match &snapshot.goal {
        None if snapshot.cluster_failure_verdict.is_some() || headlined.is_some() => {
            let (host, from) =
                (host.clone(), headlined.and_then(|changed| changed.comparison.first_new_fault()));
            let again = Callback::from(move |_: MouseEvent| {
                let from = Time(from.map_or(0, |from| from.0.saturating_sub(REPLAY_LEAD_IN.0)));
                host.perform(Playback::Seek(from.max(host.read(|session| session.scenario().start))));
                host.perform(Playback::Play);
            });
            (words::WATCH_IT_HAPPEN.get(lang).to_owned(), again)
        }
        None if !snapshot.playing
            && !snapshot.is_last_step()
            && snapshot.narration.as_ref().is_some_and(has_wrong_answer) =>
        {
            let resumes = !snapshot.at_end && props.mode != PageMode::Present;
            button(words::GOAL_ON, if resumes { Playback::Play } else { Playback::Tell(1) })
        }
        None if snapshot.has_left_goal => button(words::GOAL_TRY, Playback::Tell(0)),
        _ if snapshot.playing => button(words::WATCH_NEXT, Playback::Tell(1)),
        Some(trial) if !trial.is_reached() && trial.attacks.is_some() => {
            (words::ATTACK.get(lang).to_owned(), host.perform_on_click(Lesson::Attack.into()))
        }
        Some(trial) if !trial.is_reached() => button(words::WATCH_IT_HAPPEN, Playback::Replay),
        Some(trial) if !trial.is_last => {
            let is_level = host.read(|session| session.origin().level_index().is_some());
            button(if is_level { words::LEVEL_FIX } else { words::GOAL_ON }, Playback::Tell(1))
        }
        Some(_) => match next {
            Some(next) => next_lesson_action(host, next, lang),
            None => end_of_lesson_action(host, lang),
        },
        None if snapshot.is_at_start => {
            let s = host.read(|session| session.telling_seconds(lang)).to_string();
            (localize(words::WATCH_START, lang, &[("n", &s)]), host.perform_on_click(Playback::Play.into()))
        }
        None if snapshot.at_end => button(words::WATCH_AGAIN, Playback::Play),
        None => button(words::WATCH_PLAY, Playback::Play),
    }
}

/// Renders the buttons that follow the main button, in display order.
fn secondary_buttons(
    host: &Host,
    snapshot: &WatchSnapshot,
    next: Option<&Scenario>,
    lang: Lang,
) -> [Option<Html>; 6] {
    if host.read(Session::is_on_linked_point) {
        return Default::default();
    }
    let (headlined, is_last) = (snapshot.headline(), snapshot.is_last_step());
    let on = if snapshot.has_left_goal && !is_last {
        Some((words::WATCH_NEXT.get(lang).to_owned(), host.perform_on_click(Playback::Tell(1).into())))
    } else if snapshot.has_left_goal {
        sandbox::end_of_tour_action(host, lang)
            .or_else(|| next.map(|next| next_lesson_action(host, next, lang)))
    } else {
        next.filter(|next| snapshot.goal.is_none() && (snapshot.playing || next.level_index().is_none()))
            .map(|next| next_lesson_action(host, next, lang))
    };
    let on = on.map(|(text, onclick)| {
        html! { <button key="on" class="btn" type="button" {onclick}>{ text }</button> }
    });
    // After reaching a goal or losing to an attack, the reader can watch how it happens.
    let is_beaten = |trial: &GoalProgress| trial.attacks.as_ref().is_some_and(|own| own.defeat.is_some());
    let replay = snapshot.goal.as_ref().filter(|trial| (trial.is_reached() || is_beaten(trial)) && !snapshot.playing).map(|_| {
        html! { <button key="replay" class="btn" type="button" onclick={host.perform_on_click(Playback::Replay.into())}>{ words::WATCH_IT_HAPPEN.get(lang) }</button> }
    });
    // During that replay, the main button steps to the next event, and this one continues the lesson.
    let past = snapshot.goal.as_ref().filter(|trial| trial.is_reached() && !trial.is_last && snapshot.playing && !snapshot.is_replaying_goal).map(|_| {
        let onclick = host.callback(move |host, _: MouseEvent| {
            host.perform(Playback::Pause);
            host.perform(Playback::Tell(1));
        });
        html! { <button key="past" class="btn" type="button" {onclick}>{ words::GOAL_ON.get(lang) }</button> }
    });
    // The story does not describe an edited run, so offer a way back to it, unless that would discard the user's code.
    let has_same_code = host.read(|session| session.scenario().script() == session.opened().script());
    let back = (snapshot.has_left_story && has_same_code).then(|| {
        let onclick = host.perform_on_click(History::Revert.into()).reform(|event| {
            dom::focus("#go-on");
            event
        });
        html! { <button key="back" class="btn" type="button" {onclick}>{ words::BACK_TO_LESSON.get(lang) }</button> }
    });
    let before = (snapshot.goal.is_none() && snapshot.cluster_failure_verdict.is_none() && headlined.is_none() && snapshot.narration.as_ref().is_some_and(|narration| narration.place > 0)).then(|| {
        html! { <button key="before" class="btn" type="button" onclick={host.perform_on_click(Playback::Tell(-1).into())}>{ words::WATCH_BACK.get(lang) }</button> }
    });
    // A slide has no playback controls.
    let pause = (snapshot.playing && host.is_embedded() && host.page().url_options().is_slide).then(|| {
        html! { <button key="pause" class="btn" type="button" onclick={host.perform_on_click(Playback::Pause.into())}>{ words::WATCH_PAUSE.get(lang) }</button> }
    });
    [before, pause, past, back, replay, on]
}
