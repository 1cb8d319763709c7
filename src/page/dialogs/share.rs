//! The dialog for sharing: links, files and images.

use crate::class;
use crate::controls::icons::{Icon, icon};
use crate::controls::{CopyBox, Dialog, SegmentedControl, Toggle};
use crate::host::sliced::run_time_sliced;
use crate::host::{ClassroomDialog, DialogKind, PanelProps, links};
use crate::lesson::{UnfinishedLessonWarning, use_story_validation};
use crate::platform::dom;
use crate::platform::parts::{self, later};
use crate::words::{self, localize};
use quorate::class::is_assignable;
use quorate::draw::{Picture, PictureContent, PictureSubject, Theme};
use quorate::model::Text;
use quorate::scenario::to_json_pretty;
use quorate::session::Session;
use quorate::view::LaneHistory;
use wasm_bindgen::JsCast;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct ShareProps {
    pub(crate) panel: PanelProps,
    pub(crate) on_close: Callback<()>,
}

#[component]
pub(crate) fn ShareDialog(props: &ShareProps) -> Html {
    let lang = props.panel.lang;
    html! {
        <Dialog title={words::SHARE_TITLE.get(lang)} {lang} wide=false on_close={props.on_close.clone()}>
            <div><ShareDialogBody ..props.clone() /></div>
        </Dialog>
    }
}

/// Returns whether a share link should open at the playhead by default.
fn should_link_to_playhead(session: &Session) -> bool {
    links::should_include_original(session) || session.is_live()
}

#[component]
fn ShareDialogBody(props: &ShareProps) -> Html {
    let (host, lang) = (&props.panel.host, props.panel.lang);
    let at_moment = use_state(|| host.read(should_link_to_playhead));
    let has_document = !host.read(Session::plays_recording);
    let (link, at, name) = host.read(|session| {
        let at = session.frame().at;
        let link = has_document.then(|| links::share_link(host, session, at_moment.then_some(at)));
        (link, at, session.scenario().spec().id)
    });
    let switch = {
        let at_moment = at_moment.clone();
        Callback::from(move |on| at_moment.set(on))
    };
    let export = {
        let host = host.clone();
        Callback::from(move |_: MouseEvent| {
            let text = host.read(|session| to_json_pretty(&session.document()));
            let _ = dom::save_file(&format!("quorate-{name}.json"), "application/json", &text);
        })
    };
    let embed = host.show_dialog_on_click(DialogKind::Embed);
    let save_page = {
        let host = host.clone();
        Callback::from(move |_: MouseEvent| {
            let link = host.read(|session| {
                links::share_link(&host, session, should_link_to_playhead(session).then_some(at))
            });
            links::save_page(&host, link, name.to_owned());
        })
    };
    let hand_out = host.read(|session| is_assignable(&class::current_lesson(session))).then(|| {
        let onclick = host.show_dialog_on_click(DialogKind::Classroom(ClassroomDialog::HandOut));
        html! { <button class="btn" type="button" {onclick}>{ class::words::HAND_OUT.get(lang) }</button> }
    });
    let import = {
        let (host, on_close) = (host.clone(), props.on_close.clone());
        Callback::from(move |event: Event| {
            let input = event.target().and_then(|target| target.dyn_into::<web_sys::HtmlInputElement>().ok());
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
    let at_text = localize(words::AT_MOMENT, lang, &[("at", &words::format_time(at))]);
    html! {
        <div class="share">
            <p class="lead">{ lead.get(lang) }</p>
            <UnfinishedLessonWarning panel={props.panel.clone()} found={findings.first_unfinished_step()} is_checking={findings.is_checking()} on_go={props.on_close.clone()} />
            if let Some(link) = link.filter(|_| has_address) {
                <CopyBox label={words::LINK} text={format!("{}{link}", dom::base_url())} {lang} lines=3 />
                <Toggle label={at_text} on={*at_moment} on_switch={switch} />
                <div class="buttons">
                    <button class="btn" type="button" onclick={embed}>{ words::EMBED_TITLE.get(lang) }</button>
                    { for hand_out }
                </div>
            } else if hand_out.is_some() {
                <p class="hint">{ class::words::ON_DISK.get(lang) }</p>
            }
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
            if !host.read(Session::has_invalid_starting_state) { <SaveImageControls ..props.panel.clone() /> }
        </div>
    }
}

/// The options for which parts of a run an exported image shows.
const IMAGE_CONTENT_OPTIONS: [(Text, PictureContent); 3] = [
    (words::VIEW_SPLIT, PictureContent::Both),
    (words::VIEW_STAGE, PictureContent::Stage),
    (words::VIEW_LANES, PictureContent::Lanes),
];
/// The width of an exported image in px.
const IMAGE_WIDTH_PX: f64 = 960.0;

later! {
    picture: fn load_svg_renderer() -> fn(&Picture, &PictureSubject, LaneHistory) -> String {
        Picture::draw_with
    }
}

/// Controls for saving the current moment as an SVG file. The drawing code is fetched on demand.
#[component]
fn SaveImageControls(props: &PanelProps) -> Html {
    let (host, lang) = (&props.host, props.lang);
    let view = use_state(|| 0usize);
    let pick = {
        let view = view.clone();
        Callback::from(move |place| view.set(place))
    };
    let (_, show) = IMAGE_CONTENT_OPTIONS[*view];
    let save = {
        let host = host.clone();
        Callback::from(move |_: MouseEvent| {
            let host = host.clone();
            spawn_local(async move {
                let Some(draw) = parts::load_with_retries(load_svg_renderer).await.ok() else {
                    return host.show_error(words::NO_PICTURE.get(lang));
                };
                let mut history = LaneHistory::default();
                run_time_sliced(|| {
                    host.read(|session| history.read_new_records_up_to(session.run(), LaneHistory::SLICE))
                        .then_some(())
                })
                .await;
                let (name, text) = host.read(|session| {
                    let (lab, frame) = (session.focused(), session.frame());
                    let seen = PictureSubject { scenario: lab.scenario(), run: lab.run(), frame, stop: None };
                    let picture =
                        Picture { show, theme: Theme::Auto, lang, width: IMAGE_WIDTH_PX, has_ground: true };
                    let name = format!("quorate-{}-{:.0}.svg", lab.run().spec().id, frame.at.as_ms());
                    (name, draw(&picture, &seen, history))
                });
                let _ = dom::save_file(&name, "image/svg+xml", &text);
            });
        })
    };
    let options = IMAGE_CONTENT_OPTIONS.map(|(text, _)| AttrValue::from(text.get(lang))).to_vec();
    html! {
        <>
            <h3>{ words::PICTURE.get(lang) }</h3>
            <div class="buttons">
                <SegmentedControl label={words::PICTURE.get(lang)} {options} chosen={Some(*view)} on_pick={pick} />
                <button class="btn" type="button" onclick={save}>{ icon(Icon::Download) }{ words::SAVE_PICTURE.get(lang) }</button>
            </div>
        </>
    }
}
