//! The teacher's dialog. It exports the students' copy of a lesson as a link, a page or a SCORM package, and opens
//! their submissions for grading.

use super::{current_lesson, open_class_list, scorm, words};
use crate::controls::icons::{Icon, icon};
use crate::controls::{CopyBox, Toggle};
use crate::host::links::save_page;
use crate::host::{ByAddress, PanelDialogProps};
use crate::lesson::{UnfinishedLessonWarning, use_story_validation};
use crate::platform::{dom, files};
use crate::words::{NO_PAGE, SAVE_PAGE};
use quorate::class::assigned_exercise;
use quorate::scenario::{level_id, read, to_link};
use std::rc::Rc;
use wasm_bindgen_futures::spawn_local;
use web_sys::HtmlInputElement;
use yew::prelude::*;

#[component]
pub(super) fn HandOutDialogBody(props: &PanelDialogProps) -> Html {
    let (host, lang) = (&props.panel.host, props.panel.lang);
    let varies = use_state(|| false);
    let is_level = host.read(|session| current_lesson(session).level_index().is_some());
    let wants_all_levels = use_state(|| true);
    let is_path = is_level && *wants_all_levels;
    let id = use_memo((), |()| format!("{:08x}", (js_sys::Math::random() * f64::from(u32::MAX)) as u32));
    let link_and_handout = use_memo(
        (ByAddress(host.read(current_lesson)), *varies, is_path, lang),
        |(ByAddress(lesson), varies, is_path, lang)| {
            // Hand out the skeleton, because the code in the editor may be the teacher's solution.
            let handout = match assigned_exercise(lesson) {
                Some(exercise) => {
                    let mut copy = exercise.skeleton(*lang).handed_out(false);
                    copy.handout.get_or_insert_default().id.clone_from(&id);
                    copy
                }
                None => match is_path.then(|| read(&level_id(0))).flatten() {
                    Some(first) => first.handed_out_with_all_levels(),
                    None => lesson.handed_out(*varies),
                },
            };
            (to_link(&handout, None), handout)
        },
    );
    let is_exercise = assigned_exercise(&link_and_handout.1).is_some();
    let findings = use_story_validation(host);
    let (link, name) = (link_and_handout.0.clone(), format!("{}-students", link_and_handout.1.spec().id));
    let as_page = host.callback(move |host, _: MouseEvent| save_page(host, link.clone(), name.clone()));
    let as_package = {
        let (host, link_and_handout) = (host.clone(), Rc::clone(&link_and_handout));
        Callback::from(move |_: MouseEvent| {
            let (host, link_and_handout) = (host.clone(), Rc::clone(&link_and_handout));
            spawn_local(async move {
                if scorm::save_package(&link_and_handout.1, lang).await.is_none() {
                    host.show_error(NO_PAGE.get(lang));
                }
            });
        })
    };
    let on_file = host.callback(move |host, event: Event| {
        let files = event.target_unchecked_into::<HtmlInputElement>().files();
        if let (Some(file), host) = (files.and_then(|files| files.get(0)), host.clone()) {
            spawn_local(async move {
                match files::read_text(&file, lang).await {
                    Ok(list) => open_class_list(&host, file.name(), list),
                    Err(why) => host.show_error(why),
                }
            });
        }
    });
    html! {
        <div class="share">
            <p class="lead">{ if is_exercise { words::EXERCISE_LEAD } else { words::HAND_OUT_LEAD }.get(lang) }</p>
            <UnfinishedLessonWarning panel={props.panel.clone()} found={findings.first_unfinished_step()} is_checking={findings.is_checking()} on_go={props.on_close.clone()} />
            if is_level {
                <Toggle label={words::ALL_LEVELS.get(lang)} on={is_path} on_switch={move |on| wants_all_levels.set(on)} />
            }
            if !is_exercise && !is_path {
                <Toggle label={words::VARIES.get(lang)} help={words::VARIES_HELP.get(lang)} on={*varies} on_switch={varies.setter()} />
            }
            <CopyBox label={words::THEIR_LINK} text={format!("{}{}", dom::base_url(), link_and_handout.0)} {lang} lines=2 />
            if dom::has_standalone_page() {
                <div class="buttons">
                    if !is_exercise && !is_path {
                        <button class="btn" type="button" onclick={as_package}>{ icon(Icon::Download) }{ words::SAVE_SCORM.get(lang) }</button>
                    }
                    <button class="btn" type="button" onclick={as_page}>{ icon(Icon::Download) }{ SAVE_PAGE.get(lang) }</button>
                </div>
            }
            if !is_exercise && !is_path {
                <p class="hint">{ if dom::has_standalone_page() { words::SCORM_HELP } else { words::NO_SCORM }.get(lang) }</p>
            }
            <h3>{ words::GRADES.get(lang) }</h3>
            <div class="buttons">
                <label class="btn file">
                    { icon(Icon::Upload) }
                    <span>{ words::OPEN_LIST.get(lang) }</span>
                    <input type="file" accept=".csv,.tsv,.txt" aria-label={words::OPEN_LIST.get(lang)} onchange={on_file} />
                </label>
            </div>
            <p class="hint">{ words::OPEN_LIST_HELP.get(lang) }</p>
        </div>
    }
}
