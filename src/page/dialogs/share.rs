//! The dialog for sharing: links, code for embedding, and files.

use super::checkup::is_too_large;
use super::dialog::Dialog;
use crate::class;
use crate::controls::icons::{Icon, icon};
use crate::controls::{Segments, Toggle};
use crate::embed::{Controls, View};
use crate::host::mode::Mode;
use crate::host::{Host, PanelProps};
use crate::lesson::{Doubt, use_findings};
use crate::platform::parts::{self, later};
use crate::platform::sliced::in_slices;
use crate::platform::storage;
use crate::platform::{dom, files};
use crate::setup::Shown;
use crate::shell::address;
use crate::words::{self, say};
use quorate::class::is_class_list;
use quorate::draw::{Picture, Seen, Show, Theme};
use quorate::history::recording::is_recording;
use quorate::model::{Lang, Text};
use quorate::scenario::{DOCUMENT_MAX, from_json, to_json, to_json_pretty, too_large};
use quorate::session::{Action, Session};
use quorate::survive::is_cluster;
use quorate::task::is_history;
use quorate::view::History;
use std::rc::Rc;
use wasm_bindgen::JsCast;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct ShareProps {
    pub(crate) panel: PanelProps,
    pub(crate) on_close: Callback<()>,
    /// Whether the code for embedding is wanted instead of a link.
    pub(crate) embed: bool,
}

#[component]
pub(crate) fn Share(props: &ShareProps) -> Html {
    let lang = props.panel.lang;
    let title = if props.embed { words::EMBED_TITLE } else { words::SHARE_TITLE };
    html! {
        <Dialog title={title.get(lang)} {lang} wide={props.embed} on_close={props.on_close.clone()}>
            <div>
                if props.embed {
                    <EmbedBody ..props.clone() />
                } else {
                    <ShareBody ..props.clone() />
                }
            </div>
        </Dialog>
    }
}

#[component]
fn ShareBody(props: &ShareProps) -> Html {
    let (host, lang) = (&props.panel.host, props.panel.lang);
    let at_moment = use_state(|| false);
    let has_document = !host.read(Session::plays_recording);
    let (link, at, name) = host.read(|session| {
        let at = session.frame().at;
        let link = has_document.then(|| address::link(session, at_moment.then_some(at)));
        (link, at, session.scenario().spec().id)
    });
    let switch = {
        let at_moment = at_moment.clone();
        Callback::from(move |on| at_moment.set(on))
    };
    let export = {
        let host = host.clone();
        Callback::from(move |_: MouseEvent| {
            let text = host.read(|session| to_json_pretty(session.scenario()));
            let _ = dom::save_file(&format!("quorate-{name}.json"), "application/json", &text);
        })
    };
    let embed = {
        let host = host.clone();
        Callback::from(move |_: MouseEvent| host.embed())
    };
    let save_page = {
        let host = host.clone();
        Callback::from(move |_: MouseEvent| {
            save_page(&host, host.read(|session| address::link(session, None)), name.to_owned());
        })
    };
    let hand_out = host.read(|session| class::lesson(session).has_tasks()).then(|| {
        let host = host.clone();
        let onclick = Callback::from(move |_: MouseEvent| host.class(class::Step::HandOut));
        html! { <button class="btn" type="button" {onclick}>{ class::words::HAND_OUT.get(lang) }</button> }
    });
    let import = {
        let (host, on_close) = (host.clone(), props.on_close.clone());
        Callback::from(move |event: Event| {
            let input = event.target().and_then(|target| target.dyn_into::<web_sys::HtmlInputElement>().ok());
            if let Some(file) = input.and_then(|input| input.files()?.get(0)) {
                open_file(&host, &file);
                on_close.emit(());
            }
        })
    };
    // Warns the author if the lesson is unfinished.
    let findings = use_findings(host);
    let answers = host.read(|session| session.goal().is_some() && session.is_edited());
    let has_address = dom::has_address();
    let lead = match (has_address, answers) {
        _ if !has_document => words::recording::RECORDING_NO_LINK,
        (false, _) => words::SHARE_FILE_LEAD,
        (true, true) => words::ANSWER_LEAD,
        (true, false) => words::SHARE_LEAD,
    };
    let at_text = say(words::AT_MOMENT, lang, &[("at", &words::moment(at))]);
    html! {
        <div class="share">
            <p class="lead">{ lead.get(lang) }</p>
            <Doubt panel={props.panel.clone()} found={findings.unfinished()} is_checking={findings.is_checking()} on_go={props.on_close.clone()} />
            if let Some(link) = link.filter(|_| has_address) {
                <CopyBox label={words::LINK} text={format!("{}{link}", dom::base_address())} {lang} lines=3 />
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
                if has_document && dom::has_one_file() {
                    <button class="btn" type="button" onclick={save_page}>{ icon(Icon::Download) }{ words::SAVE_PAGE.get(lang) }</button>
                }
                <label class="btn file">
                    { icon(Icon::Upload) }
                    <span>{ words::IMPORT.get(lang) }</span>
                    <input type="file" accept=".json,.jsonl,.ndjson,.csv,.js,.mjs,application/json" aria-label={words::IMPORT.get(lang)} onchange={import} />
                </label>
            </div>
            if has_document && dom::has_one_file() {
                <p class="hint">{ words::SAVE_PAGE_HELP.get(lang) }</p>
            }
            <p class="hint">{ words::IMPORT_HELP.get(lang) }</p>
            <SavePicture ..props.panel.clone() />
        </div>
    }
}

/// Saves the whole page as one file that opens with a fragment.
pub(crate) fn save_page(host: &Host, fragment: String, name: String) {
    let host = host.clone();
    spawn_local(async move {
        let Some(page) = dom::one_file(&fragment, "").await else {
            return host.complain(words::NO_PAGE.get(host.lang()));
        };
        let _ = dom::save_pieces(&format!("quorate-{name}.html"), "text/html", &page);
    });
}

/// The parts of a run that a picture can show.
const PICTURES: [(Text, Show); 3] =
    [(words::VIEW_SPLIT, Show::Both), (words::VIEW_STAGE, Show::Stage), (words::VIEW_LANES, Show::Lanes)];
/// The width of a picture in px.
const PICTURE_WIDTH: f64 = 960.0;

later! {
    picture: fn drawer() -> fn(&Picture, &Seen, History) -> String {
        Picture::draw_with
    }
}

/// Saves the moment on show as an SVG file. The code for drawing is fetched when it is needed.
#[component]
fn SavePicture(props: &PanelProps) -> Html {
    let (host, lang) = (&props.host, props.lang);
    let view = use_state(|| 0usize);
    let pick = {
        let view = view.clone();
        Callback::from(move |place| view.set(place))
    };
    let (_, show) = PICTURES[*view];
    let save = {
        let host = host.clone();
        Callback::from(move |_: MouseEvent| {
            let host = host.clone();
            spawn_local(async move {
                let Some(draw) = parts::fetch(drawer).await.ok() else {
                    return host.complain(words::NO_PICTURE.get(lang));
                };
                let mut history = History::default();
                in_slices(|| {
                    host.read(|session| history.follow_some(session.run(), History::SLICE)).then_some(())
                })
                .await;
                let (name, text) = host.read(|session| {
                    let (lab, frame) = (session.focused(), session.frame());
                    let seen =
                        Seen { scenario: lab.scenario(), run: lab.run(), frame, stop: None, won: None };
                    let picture =
                        Picture { show, theme: Theme::Auto, lang, width: PICTURE_WIDTH, has_ground: true };
                    let name = format!("quorate-{}-{:.0}.svg", lab.run().spec().id, frame.at.as_ms());
                    (name, draw(&picture, &seen, history))
                });
                let _ = dom::save_file(&name, "image/svg+xml", &text);
            });
        })
    };
    let options = PICTURES.map(|(text, _)| AttrValue::from(text.get(lang))).to_vec();
    html! {
        <>
            <h3>{ words::PICTURE.get(lang) }</h3>
            <div class="buttons">
                <Segments label={words::PICTURE.get(lang)} {options} chosen={Some(*view)} on_pick={pick} />
                <button class="btn" type="button" onclick={save}>{ icon(Icon::Download) }{ words::SAVE_PICTURE.get(lang) }</button>
            </div>
        </>
    }
}

/// The views for embedding: the name in addresses, the text, and a height in px for frames that cannot adapt.
const VIEWS: [(&str, Text, u32); 6] = [
    (Mode::Watch.name(), Mode::Watch.text(), 680),
    (View::Split.name(), words::VIEW_SPLIT, 680),
    (View::Stage.name(), words::VIEW_STAGE, 520),
    (View::Lanes.name(), words::VIEW_LANES, 320),
    (View::Sequence.name(), crate::canvas::words::VIEW_SEQUENCE, 520),
    (View::Quorums.name(), crate::canvas::words::VIEW_QUORUMS, 520),
];

#[component]
fn EmbedBody(props: &ShareProps) -> Html {
    let (host, lang) = (&props.panel.host, props.panel.lang);
    let view = use_state(|| 0usize);
    let controls = use_state(|| 1usize);
    let scenario = host.read(|session| Rc::clone(session.scenario()));
    let link = address::link_to(&scenario, &scenario);
    // `<` is escaped, as a document must not end the script in which it stands.
    let document = use_memo(Shown(scenario), |Shown(scenario)| to_json(scenario).replace('<', "\\u003c"));
    let (open, _, height) = VIEWS[*view];
    let controlled = Controls::ALL[*controls].name();
    let base = dom::base_address();
    let home = base.rsplit_once('/').map_or(base.as_str(), |(home, _)| home);
    // For a gallery scenario its name is enough.
    let (given, inside) = match link.strip_prefix("#scenario=") {
        Some(name) => (format!(" scenario=\"{name}\""), String::new()),
        None => (String::new(), format!("<script type=\"application/json\">{document}</script>")),
    };
    let element = format!(
        "<script src=\"{home}/embed.js\" async></script>\n\
         <quorate-run{given} open=\"{open}\" controls=\"{controlled}\">{inside}</quorate-run>"
    );
    let address = |more: &str| {
        format!("{base}?embed&controls={controlled}&lang={}{more}{link}&open={open}", lang.code())
    };
    let preview = address(&format!("&theme={}", storage::theme_name(host.theme())));
    let address = address("").replace('&', "&amp;");
    let frame = format!(
        "<iframe src=\"{address}\" title=\"Quorate\" width=\"100%\" height=\"{height}\" loading=\"lazy\"></iframe>"
    );
    let set = |state: &UseStateHandle<usize>| {
        let state = state.clone();
        Callback::from(move |place| state.set(place))
    };
    let options =
        |texts: &[Text]| texts.iter().map(|text| AttrValue::from(text.get(lang))).collect::<Vec<_>>();
    html! {
        <div class="share embedding">
            <div>
                <p class="lead">{ words::EMBED_LEAD.get(lang) }</p>
                <div class="row wrap">
                    <span class="row-label">{ words::VIEW.get(lang) }</span>
                    <Segments label={words::VIEW.get(lang)} options={options(&VIEWS.map(|(_, text, _)| text))} chosen={Some(*view)} on_pick={set(&view)} />
                </div>
                <div class="row wrap">
                    <span class="row-label">{ words::CONTROLS.get(lang) }</span>
                    <Segments label={words::CONTROLS.get(lang)} options={options(&[words::CONTROLS_FULL, words::CONTROLS_PLAY, words::CONTROLS_NONE])} chosen={Some(*controls)} on_pick={set(&controls)} />
                </div>
                <CopyBox label={words::ELEMENT} text={element} {lang} lines=4 />
                <CopyBox label={words::IFRAME} text={frame} {lang} lines=4 />
            </div>
            <div class="preview">
                // A new frame for each address, as navigating a frame would add to the history of the page.
                <iframe key={preview.clone()} src={preview.clone()} title={words::PREVIEW.get(lang)} height={height.to_string()} />
            </div>
        </div>
    }
}

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct CopyBoxProps {
    pub(crate) label: Text,
    pub(crate) text: AttrValue,
    pub(crate) lang: Lang,
    pub(crate) lines: u32,
}

/// A text with a button that copies it and shows whether that succeeded.
#[component]
pub(crate) fn CopyBox(props: &CopyBoxProps) -> Html {
    let lang = props.lang;
    let outcome = use_state(|| None::<bool>);
    {
        let outcome = outcome.clone();
        use_effect_with(props.text.clone(), move |_| outcome.set(None));
    }
    let area = use_node_ref();
    let copy = {
        let (outcome, text, area) = (outcome.clone(), props.text.clone(), area.clone());
        Callback::from(move |_: MouseEvent| {
            let outcome = outcome.clone();
            dom::copy(&text, move |done| outcome.set(Some(done)));
            // Some systems paste a selection without a `copy` event.
            if let Some(area) = area.cast::<web_sys::HtmlTextAreaElement>() {
                area.select();
            }
        })
    };
    let label = props.label.get(lang);
    let (mark, word) = match *outcome {
        Some(true) => (Icon::Check, words::COPIED),
        Some(false) | None => (Icon::Copy, words::COPY),
    };
    let said = match *outcome {
        Some(true) => words::COPIED.get(lang),
        Some(false) => words::COPY_FAILED.get(lang),
        None => "",
    };
    html! {
        <div class="copy-box">
            <div class="part-head">
                <h3>{ label }</h3>
                <button class="btn primary" type="button" onclick={copy}>{ icon(mark) }{ word.get(lang) }</button>
            </div>
            <textarea ref={area} readonly=true aria-label={label} rows={props.lines.to_string()} value={&props.text} spellcheck="false" />
            <p class={if *outcome == Some(false) { "hint" } else { "unseen" }} role="status">{ said }</p>
        </div>
    }
}

/// The number of bytes that are read to recognise a recording or a history.
const HEAD: i32 = 64 << 10;

/// The largest file of a cluster that is read, in bytes. A `genesis.json` holds the whole state of its chain.
const CLUSTER_FILE_MAX: usize = 64 << 20;

/// Opens a scenario, a script, a cluster, a recording or a class list, or checks a history. If the file is none of these, the open scenario stays.
pub(crate) fn open_file(host: &Host, file: &web_sys::File) {
    let host = host.clone();
    files::as_utf8(file, move |file| open_text(&host, &file));
}

fn open_text(host: &Host, file: &web_sys::File) {
    let bytes = file.size() as usize;
    if bytes <= DOCUMENT_MAX && [".js", ".mjs"].iter().any(|end| file.name().to_lowercase().ends_with(end)) {
        return read_script(host, file);
    }
    let Ok(head) = file.slice_with_i32_and_i32(0, HEAD) else { return };
    let (host, file) = (host.clone(), file.clone());
    files::read_text(&head, move |head| {
        if head.as_deref().is_some_and(is_recording) {
            return spawn_local(crate::setup::recording::open(host, file));
        }
        if head
            .as_deref()
            .is_some_and(|head| is_class_list(head) && !is_cluster(head) || files::is_archive(head))
        {
            return class::open_list(&host, &file);
        }
        if bytes <= DOCUMENT_MAX || bytes <= CLUSTER_FILE_MAX && head.as_deref().is_some_and(is_cluster) {
            return read_whole(&host, &file);
        }
        // A file too large for a scenario is only read if its beginning looks like a history.
        if head.is_some_and(|head| is_history(&head)) {
            return if is_too_large(&file) {
                host.complain(words::UNREADABLE.get(host.lang()))
            } else {
                host.judge(file)
            };
        }
        let (lang, why) = (host.lang(), too_large(bytes));
        host.complain(say(words::NOT_OPENED, lang, &[("why", &why.sentence(lang))]));
    });
}

fn read_script(host: &Host, file: &web_sys::File) {
    let host = host.clone();
    files::read_text(file, move |text| match text.map(|code| crate::script::open_code(&host, &code)) {
        Some(Ok(())) => {}
        Some(Err(refusal)) => refuse(&host, &refusal.sentence(host.lang())),
        None => host.complain(words::UNREADABLE.get(host.lang())),
    });
}

fn read_whole(host: &Host, file: &web_sys::File) {
    let (host, history) = (host.clone(), file.clone());
    files::read_text(file, move |text| {
        let lang = host.lang();
        let Some(text) = text else { return host.complain(words::UNREADABLE.get(lang)) };
        match from_json(&text) {
            Ok(scenario) => host.act(Action::Open(Box::new(scenario), None)),
            Err(_) if is_cluster(&text) => drop(crate::survive::import(&host, &text)),
            Err(_) if is_history(&text) => host.judge(history),
            Err(refusal) => refuse(&host, &refusal.sentence(lang)),
        }
    });
}

fn refuse(host: &Host, why: &str) {
    host.complain(say(words::NOT_OPENED, host.lang(), &[("why", why)]));
}
