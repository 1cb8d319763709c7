//! The editor for the answers to a question.

use super::field::LocalizedTextInput;
use super::steps::edit_story_step;
use crate::controls::icons::{Icon, icon};
use crate::host::{Host, PanelProps};
use crate::platform::dom;
use crate::words::{lesson as texts, localize};
use quorate::model::Text;
use quorate::scenario::{ANSWERS_MAX, CAPTION_CHARS_MAX, LocalizedText, Question, ReaderTask};
use yew::prelude::*;

/// The minimum number of answer options for a question.
const ANSWERS_MIN: usize = 2;

#[derive(Clone, PartialEq, Properties)]
pub(super) struct AnswersEditorProps {
    pub(super) panel: PanelProps,
    /// The index of the question's story step.
    pub(super) place: usize,
    pub(super) question: Question,
}

/// Changes a question in the story of the open scenario.
fn edit_question(host: &Host, place: usize, gesture: Option<u32>, change: impl FnOnce(&mut Question)) {
    edit_story_step(host, place, gesture, |story_step| {
        if let ReaderTask::Answer(question) = &mut story_step.task {
            change(question);
        }
    });
}

/// Edits a question's answer options, one per row. Exactly one is marked as correct.
#[component]
pub(super) fn AnswersEditor(props: &AnswersEditorProps) -> Html {
    let AnswersEditorProps { panel: PanelProps { host, lang, .. }, place, question } = props;
    let (lang, place) = (*lang, *place);
    let rows = question.answers.iter().enumerate().map(|(row, (words, right))| {
        let n = (row + 1).to_string();
        let named = |text: Text| localize(text, lang, &[("n", &n)]);
        let mark = host.callback(move |host, _: Event| {
            edit_question(host, place, None, |question| {
                question.answers.iter_mut().enumerate().for_each(|(other, (_, right))| *right = other == row);
            });
        });
        let remove = host.callback(move |host, _: MouseEvent| {
            edit_question(host, place, None, |question| {
                // The button may be pressed again before it disappears.
                if question.answers.len() > ANSWERS_MIN && row < question.answers.len() {
                    let (_, was_right) = question.answers.remove(row);
                    question.answers[0].1 |= was_right;
                }
            });
        });
        let on_write = host.callback(move |host, (words, gesture): (LocalizedText, u32)| {
            edit_question(host, place, Some(gesture), |question| {
                if let Some((own, _)) = question.answers.get_mut(row) {
                    *own = words;
                }
            });
        });
        let name = named(texts::ANSWER_REMOVE);
        html! {
            <li key={row} class="lesson-answer">
                <input type="radio" name="lesson-right" aria-label={named(texts::ANSWER_IS_RIGHT)} checked={*right} onchange={mark} />
                <LocalizedTextInput host={host.clone()} id={format!("lesson-answer-{row}")} label={named(texts::ANSWER)} {lang} words={words.clone()} most={CAPTION_CHARS_MAX} needed=true bare=true {on_write} />
                <button class="btn icon-only" type="button" disabled={question.answers.len() <= ANSWERS_MIN} aria-label={name.clone()} title={name} onclick={remove}>{ icon(Icon::Trash) }</button>
            </li>
        }
    });
    let new_row = question.answers.len();
    let add = host.callback(move |host, _: MouseEvent| {
        let new = LocalizedText::only(lang, texts::ANSWER_NEW.get(lang));
        edit_question(host, place, None, |question| question.answers.push((new, false)));
        dom::select_text_soon(format!("lesson-answer-{new_row}"));
    });
    let then = host.callback(move |host, (words, gesture): (LocalizedText, u32)| {
        edit_question(host, place, Some(gesture), |question| question.then = words);
    });
    html! {
        <>
            <fieldset class="lesson-group">
                <legend>{ texts::ANSWERS.get(lang) }</legend>
                <ul>{ for rows }</ul>
                <button class="text-button" type="button" disabled={question.answers.len() >= ANSWERS_MAX} onclick={add}>{ texts::ANSWER_ADD.get(lang) }</button>
            </fieldset>
            <LocalizedTextInput host={host.clone()} id="lesson-then" label={texts::ANSWER_THEN.get(lang)} {lang} words={question.then.clone()} most={CAPTION_CHARS_MAX} lines=2 on_write={then} />
        </>
    }
}
