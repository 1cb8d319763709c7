//! The editor for the answers to a question.

use super::field::LocalizedTextInput;
use super::steps::edit_story_step;
use crate::controls::icons::{Icon, icon};
use crate::host::PanelProps;
use crate::platform::dom;
use crate::words::{lesson as texts, localize};
use quorate::model::Text;
use quorate::scenario::{ANSWERS_MAX, CAPTION_CHARS_MAX, LocalizedText, Question, ReaderTask};
use std::rc::Rc;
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

/// Edits a question's answer options, one per row. Exactly one is marked as correct.
#[component]
pub(super) fn AnswersEditor(props: &AnswersEditorProps) -> Html {
    let AnswersEditorProps { panel: PanelProps { host, lang, .. }, place, question } = props;
    let (lang, place) = (*lang, *place);
    let change = |change: Rc<dyn Fn(&mut Question)>| {
        let host = host.clone();
        move || {
            edit_story_step(&host, place, None, |story_step| {
                if let ReaderTask::Answer(question) = &mut story_step.task {
                    change(question);
                }
            });
        }
    };
    let rows = question.answers.iter().enumerate().map(|(row, (words, right))| {
        let n = (row + 1).to_string();
        let named = |text: Text| localize(text, lang, &[("n", &n)]);
        let mark = change(Rc::new(move |question| {
            question.answers.iter_mut().enumerate().for_each(|(other, (_, right))| *right = other == row);
        }));
        let remove = change(Rc::new(move |question| {
            // The button may be pressed again before it disappears.
            if question.answers.len() > ANSWERS_MIN && row < question.answers.len() {
                let (_, was_right) = question.answers.remove(row);
                question.answers[0].1 |= was_right;
            }
        }));
        let on_write = {
            let host = host.clone();
            Callback::from(move |(words, gesture): (LocalizedText, u32)| {
                edit_story_step(&host, place, Some(gesture), |story_step| {
                    if let ReaderTask::Answer(question) = &mut story_step.task
                        && let Some((own, _)) = question.answers.get_mut(row)
                    {
                        *own = words;
                    }
                });
            })
        };
        let name = named(texts::ANSWER_REMOVE);
        html! {
            <li key={row} class="lesson-answer">
                <input type="radio" name="lesson-right" aria-label={named(texts::ANSWER_IS_RIGHT)} checked={*right} onchange={Callback::from(move |_: Event| mark())} />
                <LocalizedTextInput host={host.clone()} id={format!("lesson-answer-{row}")} label={named(texts::ANSWER)} {lang} words={words.clone()} most={CAPTION_CHARS_MAX} needed=true bare=true {on_write} />
                <button class="btn icon-only" type="button" disabled={question.answers.len() <= ANSWERS_MIN} aria-label={name.clone()} title={name} onclick={Callback::from(move |_: MouseEvent| remove())}>{ icon(Icon::Trash) }</button>
            </li>
        }
    });
    let add = {
        let new = LocalizedText::only(lang, texts::ANSWER_NEW.get(lang));
        let add = change(Rc::new(move |question| question.answers.push((new.clone(), false))));
        let row = question.answers.len();
        Callback::from(move |_: MouseEvent| {
            add();
            dom::select_text_soon(format!("lesson-answer-{row}"));
        })
    };
    let then = {
        let host = host.clone();
        Callback::from(move |(words, gesture): (LocalizedText, u32)| {
            edit_story_step(&host, place, Some(gesture), |story_step| {
                if let ReaderTask::Answer(question) = &mut story_step.task {
                    question.then = words;
                }
            });
        })
    };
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
