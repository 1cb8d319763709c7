//! The dialog for sharing: links, files and images.

mod image;
mod snapshot;

use super::search::use_form_state;
use crate::class;
use crate::controls::icons::{Icon, icon};
use crate::controls::{CopyBox, Dialog, ImageButtons, ImageSource, Toggle, input_value};
use crate::host::{ClassroomDialog, DialogKind, PanelDialogProps, links};
use crate::lesson::{UnfinishedLessonWarning, use_story_validation};
use crate::platform::dom;
use crate::words::{self, localize};
use image::{ImagePreview, SaveAnimation};
use quorate::class::is_assignable;
use quorate::scenario::{TITLE_MAX, to_json_pretty};
use quorate::session::{Session, TimeSubject};
use yew::prelude::*;

#[component]
pub(crate) fn ShareDialog(props: &PanelDialogProps) -> Html {
    let lang = props.panel.lang;
    html! {
        <Dialog title={words::SHARE_TITLE.get(lang)} {lang} wide=true on_close={props.on_close.clone()}>
            <div><ShareDialogBody ..props.clone() /></div>
        </Dialog>
    }
}

/// Returns whether a share link should open at the playhead by default.
fn should_link_to_playhead(session: &Session) -> bool {
    links::should_include_original(session) || session.is_live() || session.point_to_link().is_some()
}

#[component]
fn ShareDialogBody(props: &PanelDialogProps) -> Html {
    let (host, lang) = (&props.panel.host, props.panel.lang);
    let at_moment = use_state(|| host.read(should_link_to_playhead));
    let has_document = !host.read(Session::plays_recording);
    let (point, at) =
        *use_memo(host.read(|session| session.frame().at), |at| (host.read(Session::point_to_link), *at));
    // The link to a goal or a handout is titled by its lesson.
    let may_retitle = host.read(|session| session.goal().is_none() && session.opened().handout.is_none());
    let typed_title = use_form_state(host, "title", String::new);
    let own_title = Some(typed_title.trim().to_owned()).filter(|title| may_retitle && !title.is_empty());
    let default_title = host.read(|session| words::scenario_title(session, lang));
    let title = AttrValue::from(own_title.clone().unwrap_or_else(|| default_title.clone()));
    let link = has_document.then(|| {
        let point = point.filter(|_| *at_moment);
        let at = at_moment.then_some(point.map_or(at, |(_, end)| end));
        host.read(|session| links::share_link(host, session, at))
            + &links::point_and_title_params(point.map(|(subject, _)| subject), own_title.as_deref())
    });
    let set_title = Callback::from(typed_title.setter()).reform(|event: InputEvent| input_value(&event));
    let export = {
        let (host, name) = (host.clone(), dom::file_name(&title, "json"));
        Callback::from(move |_: MouseEvent| {
            let document = host.read(Session::document);
            let titled = own_title.as_ref().map(|title| document.with_title(title));
            let _ = dom::save_file(&name, "application/json", &to_json_pretty(&titled.unwrap_or(document)));
        })
    };
    let embed = host.show_dialog_on_click(DialogKind::Embed);
    let save_page = {
        let (host, link, name) =
            (host.clone(), link.clone().unwrap_or_default(), dom::file_name(&title, "html"));
        Callback::from(move |_: MouseEvent| links::save_page(&host, link.clone(), name.clone()))
    };
    let hand_out = host.read(|session| is_assignable(&class::current_lesson(session))).then(|| {
        let onclick = host.show_dialog_on_click(DialogKind::Classroom(ClassroomDialog::HandOut));
        html! { <button class="btn" type="button" {onclick}>{ class::words::HAND_OUT.get(lang) }</button> }
    });
    let import = {
        let (host, on_close) = (host.clone(), props.on_close.clone());
        Callback::from(move |event: Event| {
            let input = event.target_dyn_into::<web_sys::HtmlInputElement>();
            if let Some(files) = input.and_then(|input| input.files()).filter(|files| files.length() > 0) {
                host.open_files(&files);
                on_close.emit(());
            }
        })
    };
    // Warns the author if the lesson is unfinished.
    let findings = use_story_validation(host);
    let answers = host.read(|session| session.goal().is_some() && session.is_edited());
    let has_address = dom::has_shareable_url();
    let lead = match (has_address, answers) {
        _ if !has_document => words::recording::RECORDING_NO_LINK,
        (false, _) => words::SHARE_FILE_LEAD,
        (true, true) => words::ANSWER_LEAD,
        (true, false) => words::SHARE_LEAD,
    };
    let at_text = match point {
        Some((TimeSubject::Write(_), _)) => words::AT_WRITE.get(lang).to_owned(),
        Some((TimeSubject::Outage(..), _)) => words::AT_OUTAGE.get(lang).to_owned(),
        None => localize(words::AT_MOMENT, lang, &[("at", &words::format_time(at))]),
    };
    let has_run = !host.read(Session::has_invalid_starting_state);
    html! {
        <div class="share">
            <div class="share-image">
                if has_run { <ImagePreview host={host.clone()} title={&title} {lang} /> }
                if dom::has_element(".deeds") {
                    <h3>{ words::compare::STRIP.get(lang) }</h3>
                    <ImageButtons source={ImageSource::Element(".deeds")} title={format!("{} {title}", words::compare::STRIP.get(lang))} {lang} />
                }
            </div>
            <div>
                <p class="lead">{ lead.get(lang) }</p>
                <UnfinishedLessonWarning panel={props.panel.clone()} found={findings.first_unfinished_step()} is_checking={findings.is_checking()} on_go={props.on_close.clone()} />
                <label class="row" hidden={!may_retitle}>
                    <span>{ words::SHARE_NAME.get(lang) }</span>
                    <input class="text-box" type="text" maxlength={TITLE_MAX.to_string()} placeholder={default_title} value={(*typed_title).clone()} oninput={set_title} />
                </label>
                if let Some(link) = link.filter(|_| has_address) {
                    <CopyBox label={words::LINK} text={format!("{}{link}", dom::base_url())} {lang} lines=2 />
                    <Toggle label={at_text} on={*at_moment} on_switch={at_moment.setter()} />
                } else if hand_out.is_some() {
                    <p class="hint">{ class::words::ON_DISK.get(lang) }</p>
                }
                <div class="buttons">
                    if has_document { <button class="btn" type="button" onclick={embed}>{ words::EMBED_TITLE.get(lang) }</button> }
                    { hand_out.filter(|_| has_address) }
                </div>
                if has_run && !host.read(Session::is_large) { <SaveAnimation host={host.clone()} title={&title} {lang} /> }
                <h3>{ words::FILE.get(lang) }</h3>
                <div class="buttons">
                    if has_document {
                        <button class="btn" type="button" onclick={export}>{ icon(Icon::Download) }{ words::EXPORT.get(lang) }</button>
                    }
                    if has_document && dom::has_standalone_page() {
                        <button class="btn" type="button" onclick={save_page}>{ icon(Icon::Download) }{ words::SAVE_PAGE.get(lang) }</button>
                    }
                    <label class="btn file">
                        { icon(Icon::Upload) }
                        <span>{ words::IMPORT.get(lang) }</span>
                        <input type="file" accept=".json,.jsonl,.ndjson,.csv,.js,.mjs,application/json" aria-label={words::IMPORT.get(lang)} onchange={import} />
                    </label>
                </div>
                if has_document && dom::has_standalone_page() {
                    <p class="hint">{ words::SAVE_PAGE_HELP.get(lang) }</p>
                }
                <p class="hint">{ words::IMPORT_HELP.get(lang) }</p>
            </div>
        </div>
    }
}
