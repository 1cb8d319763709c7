//! Opens files, detecting their type from their content.

use crate::class;
use crate::host::Host;
use crate::platform::files;
use crate::words::{self, localize};
use quorate::class::is_class_list;
use quorate::history::recording::is_recording;
use quorate::scenario::{DOCUMENT_MAX, InputError, from_json_with_any_state, too_large};
use quorate::session::Open;
use quorate::survive::is_cluster;
use quorate::task::is_history;
use wasm_bindgen::JsCast;
use wasm_bindgen_futures::spawn_local;

/// The number of leading characters by which the type of a file is recognised.
const TYPE_DETECTION_CHARS: usize = 64 << 10;

/// The maximum size of a cluster file in bytes. It is large because a `genesis.json` holds the whole state of its
/// chain.
const CLUSTER_FILE_MAX: usize = 64 << 20;

/// Opens a scenario, a script, a cluster, a recording or a class list, or checks a history. If the file is none of these, the open scenario stays.
/// Several files must describe one cluster.
pub(super) fn open_files(host: &Host, files: &js_sys::Array) {
    let (host, files): (_, Vec<web_sys::File>) =
        (host.clone(), files.iter().map(JsCast::unchecked_into).collect());
    spawn_local(async move {
        let opened = match files.as_slice() {
            [] => Ok(()),
            [file] => open_file(&host, file).await,
            _ => open_cluster_files(&host, &files).await,
        };
        if let Err(why) = opened {
            host.show_error(why);
        }
    });
}

/// Imports the files that describe a cluster together.
async fn open_cluster_files(host: &Host, all: &[web_sys::File]) -> Result<(), String> {
    if all.iter().map(|file| file.size()).sum::<f64>() > CLUSTER_FILE_MAX as f64 {
        crate::survive::show_multiple_files_error(host);
        return Ok(());
    }
    let mut texts = Vec::new();
    for file in all {
        texts.push((file.name(), files::read_text(file, host.lang()).await?.text));
    }
    crate::survive::import_files(host, &texts);
    Ok(())
}

async fn open_file(host: &Host, file: &web_sys::File) -> Result<(), String> {
    let (name, lang) = (file.name(), host.lang());
    let decoded = files::read_text(file, lang).await?;
    let (text, bytes) = (decoded.text.as_str(), decoded.text.len());
    let head = text.char_indices().nth(TYPE_DETECTION_CHARS).map_or(text, |(end, _)| &text[..end]);
    let not_opened = |why: InputError| localize(words::NOT_OPENED, lang, &[("why", &why.sentence(lang))]);
    if bytes <= DOCUMENT_MAX && [".js", ".mjs"].iter().any(|end| name.to_lowercase().ends_with(end)) {
        crate::script::open_code(host, text).map_err(not_opened)?;
    } else if is_recording(head) {
        spawn_local(crate::setup::recording::open(host.clone(), files::utf8_file(&name, text)));
    } else if is_class_list(head) && !is_cluster(head) {
        class::open_class_list(host, name, decoded);
    } else if bytes <= DOCUMENT_MAX || bytes <= CLUSTER_FILE_MAX && is_cluster(head) {
        match from_json_with_any_state(text) {
            Ok(mut saved) if saved.live_playhead.is_some() && !saved.has_script() => {
                let at = saved.live_playhead.take();
                host.perform(Open::Live(Box::new(saved), at));
            }
            Ok(scenario) => host.perform(Open::Scenario(Box::new(scenario), None)),
            Err(_) if is_cluster(text) => drop(crate::survive::import(host, text)),
            Err(_) if is_history(text) => host.check_history_file(files::utf8_file(&name, text)),
            Err(error) => return Err(not_opened(error)),
        }
    } else if is_history(head) {
        host.check_history_file(files::utf8_file(&name, text));
    } else {
        return Err(not_opened(too_large(bytes)));
    }
    Ok(())
}
