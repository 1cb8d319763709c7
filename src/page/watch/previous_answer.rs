//! Reminds a returning reader of their earlier answer to a question.

use crate::host::student::{self, RecordedResult};
use crate::host::{PanelProps, storage};
use crate::words::{self, localize};
use quorate::model::{Fingerprint, Lang};
use quorate::scenario::{Question, Scenario};
use quorate::session::QuestionResponse;
use std::hash::Hasher as _;
use yew::prelude::*;

pub(super) fn render_earlier_answer(panel: &PanelProps) -> Html {
    html! { <EarlierAnswer ..panel.clone() /> }
}

#[component]
fn EarlierAnswer(PanelProps { host, lang, .. }: &PanelProps) -> Html {
    let asked = host.read(|session| {
        let telling = session.telling(*lang)?;
        let (step, question) = (telling.stop.said.story_step_index()?, telling.ask?);
        Some((question_storage_key(session.scenario(), step, &question)?, telling.answer, step, question))
    });
    // Answers to a handout belong to its student, not to the browser.
    let is_handout = host.read(super::is_handout);
    use_effect_with(
        asked.as_ref().filter(|_| !is_handout).map(|(key, answer, ..)| (*key, *answer)),
        |given| {
            if let Some((key, Some(QuestionResponse::Given(answer)))) = *given {
                storage::save_answer(key, answer);
            }
        },
    );
    let note = asked.and_then(|(key, answer, step, question)| {
        let (text, earlier) = match student::recorded_result(host, step) {
            Some(RecordedResult::Answer(first)) if answer == Some(first) => return None,
            Some(RecordedResult::Answer(QuestionResponse::Shown)) => {
                return Some(words::ANSWER_SKIPPED.get(*lang).to_owned());
            }
            Some(RecordedResult::Answer(QuestionResponse::Given(first))) => (words::ANSWER_FIRST, first),
            _ if is_handout || answer.is_some() => return None,
            _ => (words::ANSWER_LAST, storage::load_answer(key)?),
        };
        Some(localize(
            text,
            *lang,
            &[("answer", &host.format_author_text(question.answers.get(earlier)?.0.get(*lang)))],
        ))
    });
    html! { <p hidden={note.is_none()}>{ note }</p> }
}

/// Hashes a question's text into a storage key, so that a rewritten question does not inherit an old answer.
fn question_storage_key(lesson: &Scenario, story_step: usize, question: &Question) -> Option<u64> {
    let mut hash = Fingerprint::after(story_step as u64);
    let answers = question.answers.iter().map(|(answer, _)| answer);
    for words in [&lesson.title, &lesson.story.get(story_step)?.say].into_iter().chain(answers) {
        hash.write(words.get(Lang::En).as_bytes());
    }
    Some(hash.finish())
}
