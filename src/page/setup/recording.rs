//! Opens the recording of a real cluster, and describes it in place of the setup.

use super::{SetupSectionProps, render_collapsible};
use crate::host::{Host, PanelProps};
use crate::platform::dom;
use crate::platform::parts::{self, later};
use crate::words::{self, localize, recording as texts};
use quorate::check::linear::Texts;
use quorate::history::BadHistory;
use quorate::history::recording::Reader;
use quorate::model::{Key, Lang, NodeId, Text, Value};
use quorate::scenario::Scenario;
use quorate::session::{History, Open, Playback};
use quorate::sim::Fault;

use quorate::wording;
use std::rc::Rc;
use wasm_bindgen_futures::JsFuture;
use yew::prelude::*;

/// The number of bytes of a recording file that are parsed before yielding to the browser.
const CHUNK_BYTES: usize = 128 << 10;
/// The file size in bytes above which a loading notice is shown.
const LARGE_FILE_BYTES: f64 = 4e6;
/// The maximum number of client, key or value names listed for a recording. It also limits the number of characters
/// shown per name.
const LISTED_NAMES_MAX: usize = 200;

/// The lazily loaded functions with which a [`Reader`] parses the recording of a real cluster.
struct RecordingParserFunctions {
    feed: fn(&mut Reader, &[u8]) -> Result<(), BadHistory>,
    finish: fn(Reader) -> Result<Scenario, BadHistory>,
}

later! {
    recording: fn reading() -> RecordingParserFunctions {
        RecordingParserFunctions { feed: Reader::feed, finish: Reader::finish }
    }
}

/// Opens a recording, unless something else is opened while it is being read.
pub(crate) async fn open(host: Host, file: web_sys::File) {
    let (lang, before) = (host.lang(), host.read(|session| Rc::clone(session.opened())));
    if file.size() > LARGE_FILE_BYTES {
        host.notify(texts::READING_RECORDING.get(lang));
    }
    let read = read(&file, lang).await;
    match read {
        Ok(scenario) if host.read(|session| Rc::ptr_eq(session.opened(), &before)) => {
            host.perform(Open::Scenario(Box::new(scenario), None));
            host.show_diagram();
        }
        Ok(_) => host.notify(localize(texts::RECORDING_LATE, lang, &[("file", &file.name())])),
        Err(why) => host.show_error(why),
    }
}

async fn read(file: &web_sys::File, lang: Lang) -> Result<Scenario, String> {
    let RecordingParserFunctions { feed, finish } =
        parts::load_with_retries(reading).await.map_err(|_| words::NOT_FETCHED.get(lang))?;
    let error = |bad: BadHistory| localize(words::NOT_OPENED, lang, &[("why", &bad.sentence(lang))]);
    let mut reader = Reader::default();
    for from in (0..file.size() as usize).step_by(CHUNK_BYTES) {
        let bytes = read_chunk(file, from).await.ok_or(words::UNREADABLE.get(lang))?;
        feed(&mut reader, &bytes).map_err(error)?;
    }
    finish(reader).map_err(error)
}

async fn read_chunk(file: &web_sys::File, from: usize) -> Option<Vec<u8>> {
    let piece = file.slice_with_f64_and_f64(from as f64, (from + CHUNK_BYTES) as f64).ok()?;
    Some(js_sys::Uint8Array::new(&JsFuture::from(piece.array_buffer()).await.ok()?).to_vec())
}

/// The description of the open recording, with the names in its file and a button that closes it.
#[component]
pub(crate) fn RecordingInfo(props: &SetupSectionProps) -> Html {
    let (host, scenario, lang) = (props.host.clone(), &props.scenario.0, props.lang);
    let Some(legend) = scenario.recording.as_ref().map(|recording| &recording.legend) else {
        return Html::default();
    };
    let close = Callback::from(move |_: MouseEvent| {
        host.perform(History::Undo);
        dom::focus_soon("live-toggle".to_owned());
    });
    let nodes = NodeId::all(legend.nodes.len())
        .zip(&legend.nodes)
        .map(|(id, name)| render_name_row(id.to_string(), name));
    html! {
        <div class="setup">
            <section class="part about-recording">
                <h2>{ texts::THE_RECORDING.get(lang) }</h2>
                <p>{ localize(texts::RECORDING_LEAD, lang, &[("system", scenario.spec().name.get(lang))]) }</p>
                <button class="btn" type="button" onclick={close}>{ texts::CLOSE_RECORDING.get(lang) }</button>
                <p class="hint">{ texts::FILE_NAMES.get(lang) }</p>
            </section>
            { render_collapsible(texts::FILE_NODES.get(lang), true, Html::default(), html! { <dl class="fields">{ for nodes }</dl> }) }
            { render_name_list(words::TAB_CLIENTS, &legend.clients, |number| format!("c{}", number + 1), lang) }
            { render_name_list(texts::FILE_KEYS, &legend.keys, |number| Key(number as u8).to_string(), lang) }
            { render_name_list(texts::FILE_VALUES, &legend.values, |number| Value(number).to_string(), lang) }
        </div>
    }
}

/// Renders a recording's client, key or value names, each next to the short name that the page uses for it.
fn render_name_list(title: Text, all: &Texts, shown: fn(u32) -> String, lang: Lang) -> Html {
    let rows = (0..LISTED_NAMES_MAX as u32)
        .map_while(|number| Some(render_name_row(shown(number), all.get(number)?)));
    let more = all.len().saturating_sub(LISTED_NAMES_MAX);
    let body = html! {
        <>
            <dl class="fields">{ for rows }</dl>
            if more > 0 { <p class="hint">{ localize(words::AND_MORE, lang, &[("n", &more.to_string())]) }</p> }
        </>
    };
    render_collapsible(title.get(lang), false, html! { all.len() }, body)
}

fn render_name_row(shown: String, name: &str) -> Html {
    html! { <div class="field"><dt>{ shown }</dt><dd>{ name.chars().take(LISTED_NAMES_MAX).collect::<String>() }</dd></div> }
}

/// The list of faults in the open recording. Clicking a fault seeks to its start.
#[component]
pub(crate) fn RecordedFaultList(props: &PanelProps) -> Html {
    let (scenario, lang) = (props.host.read(|session| Rc::clone(session.scenario())), props.lang);
    let item = |fault: &Fault| {
        let onclick = props.host.perform_on_click(Playback::Seek(fault.from).into());
        let name = props.host.apply_names(&wording::fault::title_with_times(
            fault,
            scenario.weights.len(),
            true,
            lang,
        ));
        html! { <li><button class="text-button" type="button" {onclick}>{ name }</button></li> }
    };
    html! {
        if scenario.faults.is_empty() {
            <p class="hint">{ texts::NO_RECORDED_FAULTS.get(lang) }</p>
        } else {
            <ul class="plain-list">{ for scenario.faults.iter().map(item) }</ul>
        }
    }
}
