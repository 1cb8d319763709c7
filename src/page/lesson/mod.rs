//! The lesson editor, which edits a scenario's text and story. It appears beside the diagram and the timeline,
//! where the author picks the time of each step.

mod answers;
mod claims;
mod field;
mod goal;
mod record;
mod steps;
mod unfit;
mod validation;

use crate::controls::Picker;
use crate::controls::icons::{Icon, icon};
use crate::host::mode::PageMode;
use crate::host::{DialogKind, PanelProps};
use crate::platform::dom;
use crate::words::{self, lesson as texts, localize};
use claims::ClaimEditor;
pub(crate) use claims::ClaimList;
use field::LocalizedTextInput;
use quorate::model::Text;
use quorate::scenario::{LINK_MAX, LocalizedText, ReaderTask, Scenario, StoryProblem, TEXT_MAX, TITLE_MAX};
use quorate::session::{Command, Lesson, TextEdit};
pub(crate) use record::SolutionRecorder;
use std::rc::Rc;
use steps::StoryStepList;
pub(crate) use validation::{UnfinishedLessonWarning, use_story_validation};
use yew::prelude::*;

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct LessonEditorProps {
    pub(crate) panel: PanelProps,
    pub(crate) on_mode: Callback<PageMode>,
    /// The story step to scroll to, and the ID of the gesture that requested it.
    pub(crate) led: Option<(usize, u32)>,
}

/// Returns the element ID of the input in which the author can fix a story step's validation problem.
fn input_id_for_problem(scenario: &Scenario, step: usize) -> &'static str {
    let Some(story_step) = scenario.story.get(step) else { return steps::OPEN_STEP_HEADER_ID };
    match &story_step.task {
        _ if !story_step.unfit.is_empty() => steps::OPEN_STEP_HEADER_ID,
        ReaderTask::Reach(_) if story_step.is_draft() => goal::FIRST_CONDITION_INPUT_ID,
        ReaderTask::Reach(_) => record::RECORD_BUTTON_ID,
        ReaderTask::Listen | ReaderTask::Answer(_) => steps::OPEN_STEP_HEADER_ID,
    }
}

/// After a text is edited in one language, clears its unchanged translations because they no longer match.
fn without_stale_translations(words: LocalizedText, original: &LocalizedText) -> LocalizedText {
    if words == *original {
        return words;
    }
    let is_new = |lang| words.own(lang) != original.own(lang);
    LocalizedText::each(|lang| if is_new(lang) { words.own(lang).clone() } else { String::new() })
}

#[component]
pub(crate) fn LessonEditor(props: &LessonEditorProps) -> Html {
    let PanelProps { host, lang, .. } = &props.panel;
    let lang = *lang;
    let scenario = host.read(|session| Rc::clone(session.scenario()));
    let write = |edit: fn(LocalizedText) -> TextEdit, of: fn(&Scenario) -> &LocalizedText| {
        host.callback(move |host, (words, gesture): (LocalizedText, u32)| {
            let words = host.read(|session| without_stale_translations(words, of(session.opened())));
            host.perform(Command::edit(edit(words), Some(gesture)));
        })
    };
    let open = use_state_eq(|| None::<usize>);
    {
        let (host, open) = (host.clone(), open.setter());
        use_effect_with(props.led, move |led| {
            if let Some((step, _)) = *led {
                open.set(Some(step));
                dom::focus_soon(
                    host.read(|session| input_id_for_problem(session.scenario(), step)).to_owned(),
                );
            }
        });
    }
    // The problem reported when the author tried to preview an unfinished lesson. A second attempt ignores it.
    let reported_problem = use_state_eq(|| None::<(usize, StoryProblem)>);
    let findings = use_story_validation(host);
    // Whether the author has requested a preview. The preview waits for validation in progress, but not for the run
    // to be computed.
    let wants_preview = use_state_eq(|| false);
    {
        let (host, on_mode, reported_problem) =
            (host.clone(), props.on_mode.clone(), reported_problem.clone());
        let (found, set_wants_preview) = (findings.first_unfinished_step(), wants_preview.setter());
        use_effect_with(
            *wants_preview && !(findings.is_run_computed() && findings.is_checking()),
            move |is_due| {
                if *is_due {
                    set_wants_preview.set(false);
                    if found.is_some() && found != *reported_problem {
                        reported_problem.set(found);
                    } else {
                        reported_problem.set(None);
                        host.perform(Lesson::Retell);
                        on_mode.emit(PageMode::Watch);
                    }
                }
            },
        );
    }
    let attempt = Callback::from(move |_: MouseEvent| wants_preview.set(true));
    // The claims are checked only while their section is expanded.
    let shows_claims = use_state_eq(|| false);
    let fold = {
        let shows_claims = shows_claims.setter();
        Callback::from(move |event: Event| {
            let fold = event.target_dyn_into::<web_sys::Element>();
            shows_claims.set(fold.is_some_and(|fold| fold.has_attribute("open")));
        })
    };
    let settle = Callback::from(reported_problem.setter()).reform(|()| None);
    let attempt_text = if reported_problem.is_some() { texts::LESSON_TRY_ON } else { texts::LESSON_TRY };
    let close = words::CLOSE.get(lang);
    html! {
        <>
            <div class="lesson-head">
                <h2 id="lesson" tabindex="-1">{ texts::LESSON.get(lang) }</h2>
                <button class="btn small primary" type="button" onclick={attempt}>{ icon(Icon::Play) }{ attempt_text.get(lang) }</button>
                <button class="btn small" type="button" onclick={host.show_dialog_on_click(DialogKind::Share)}>{ words::SHARE.get(lang) }</button>
                <button class="btn icon-only" type="button" aria-label={close} title={close} onclick={host.show_dialog_on_click(DialogKind::LessonEditor)}>{ icon(Icon::Close) }</button>
            </div>
            <UnfinishedLessonWarning panel={props.panel.clone()} found={*reported_problem} on_go={settle} />
            <div class="tab-panel lesson">
                { render_story_hint(&props.panel, &scenario) }
                <LocalizedTextInput host={host.clone()} id="lesson-title" label={texts::LESSON_TITLE.get(lang)} {lang} words={scenario.title.clone()} most={TITLE_MAX} bare=true on_write={write(TextEdit::Title, |scenario| &scenario.title)} />
                <p class="hint">{ texts::LESSON_LANG.get(lang) }</p>
                <StoryStepList panel={props.panel.clone()} open={open.clone()} {findings} />
                if !scenario.unfit.is_empty() { { unfit::render_unfit_section(&props.panel, &scenario.unfit) } }
                <NextLessonPicker ..props.panel.clone() />
                <details class="fold">
                    <summary><h2>{ texts::LESSON_TEXT.get(lang) }</h2></summary>
                    <LocalizedTextInput host={host.clone()} id="lesson-text" label={texts::LESSON_TEXT.get(lang)} {lang} words={scenario.text.clone()} most={TEXT_MAX} lines=4 bare=true on_write={write(TextEdit::Text, |scenario| &scenario.text)} />
                </details>
                <details class="fold" ontoggle={fold}>
                    <summary><h2>{ words::CLAIMS.get(lang) }</h2></summary>
                    if *shows_claims { <ClaimEditor ..props.panel.clone() /> }
                </details>
            </div>
        </>
    }
}

/// Renders a button that confirms a story whose run has changed, and one that clears a gallery lesson's text so that
/// a new lesson can be written.
fn render_story_hint(panel: &PanelProps, scenario: &Scenario) -> Html {
    let PanelProps { host, lang, .. } = panel;
    let hint = |said: Text, done: Text, edits: Vec<TextEdit>| {
        let onclick = host.callback(move |host, _: MouseEvent| {
            let gesture = Some(host.new_gesture_id());
            edits.iter().for_each(|edit| host.perform(Command::edit(edit.clone(), gesture)));
            dom::focus_soon("lesson".to_owned());
        });
        html! {
            <p class="hint">
                { localize(said, *lang, &[("title", scenario.title.get(*lang))]) }{ " " }
                <button class="text-button" type="button" {onclick}>{ done.get(*lang) }</button>
            </p>
        }
    };
    let is_of_gallery = host.read(|session| {
        let opened = session.opened();
        !opened.id.is_empty()
            && opened.title == scenario.title
            && !scenario.story.is_empty()
            && (!session.is_edited() || scenario.is_outdated)
    });
    let clear = vec![
        TextEdit::Title(LocalizedText::default()),
        TextEdit::Text(LocalizedText::default()),
        TextEdit::Claims(Vec::new()),
        TextEdit::Story(Vec::new()),
        TextEdit::Next(String::new()),
        TextEdit::Unfit(Vec::new()),
    ];
    html! {
        <div>
            if is_of_gallery { { hint(texts::LESSON_GIVEN, texts::LESSON_EMPTY, clear) } }
            if scenario.is_outdated { { hint(texts::LESSON_OUTDATED, texts::LESSON_CHECKED, vec![TextEdit::Story(scenario.story.clone())]) } }
        </div>
    }
}

/// Chooses the next lesson: a gallery scenario, or another lesson by its link.
#[component]
fn NextLessonPicker(props: &PanelProps) -> Html {
    let PanelProps { host, lang, .. } = props;
    let lang = *lang;
    let next = host.read(|session| session.scenario().next.clone());
    // Remembers that "by link" was selected until a link has been entered.
    let by_link = use_state_eq(|| false);
    let gallery = quorate::scenario::gallery();
    let place = gallery.iter().position(|(id, _)| *id == next);
    let is_linked = place.is_none() && (*by_link || !next.is_empty());
    let own = [texts::NEXT_NONE, texts::NEXT_LINK].map(|text: Text| text.get(lang).to_owned());
    let known = gallery
        .iter()
        .map(|(_, scenario)| format!("{}: {}", scenario.spec().name.get(lang), scenario.title.get(lang)));
    let options: Vec<AttrValue> = own.into_iter().chain(known).map(AttrValue::from).collect();
    let chosen = place.map_or(usize::from(is_linked), |place| place + 2);
    let on_pick = {
        let (host, by_link) = (host.clone(), by_link.setter());
        Callback::from(move |place: usize| {
            by_link.set(place == 1);
            let id = place.checked_sub(2).and_then(|place| gallery.get(place)).map_or("", |(id, _)| id);
            host.perform(TextEdit::Next(id.to_owned()));
        })
    };
    let on_write = host.callback(move |host, (words, gesture): (LocalizedText, u32)| {
        let link = words.get(lang).trim().to_owned();
        host.perform(Command::edit(TextEdit::Next(link), Some(gesture)));
    });
    html! {
        <section class="part" aria-label={texts::NEXT.get(lang)}>
            <h2>{ texts::NEXT.get(lang) }</h2>
            <Picker label={texts::NEXT.get(lang)} {options} {chosen} {on_pick} class="wide" />
            if is_linked {
                <LocalizedTextInput host={props.host.clone()} id="lesson-next" label={texts::NEXT_ADDRESS.get(lang)} {lang} words={LocalizedText::new(next.clone(), next)} most={LINK_MAX} {on_write} />
            }
        </section>
    }
}
