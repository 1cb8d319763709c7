//! Opens files, detecting their type from their content.

use crate::class;
use crate::dialogs::history_check::is_too_large;
use crate::host::Host;
use crate::platform::files;
use crate::words::{self, localize};
use quorate::class::is_class_list;
use quorate::history::recording::is_recording;
use quorate::scenario::{DOCUMENT_MAX, from_json_with_any_state, too_large};
use quorate::session::Action;
use quorate::survive::is_cluster;
use quorate::task::is_history;
use wasm_bindgen::JsCast;
use wasm_bindgen_futures::spawn_local;

/// The number of bytes that are read to recognise a recording or a history.
const TYPE_DETECTION_BYTES: i32 = 64 << 10;

/// The maximum size of a cluster file in bytes. It is large because a `genesis.json` holds the whole state of its
/// chain.
const CLUSTER_FILE_MAX: usize = 64 << 20;

/// Opens a scenario, a script, a cluster, a recording or a class list, or checks a history. If the file is none of these, the open scenario stays.
/// Several files must describe one cluster.
pub(super) fn open_files(host: &Host, files: &js_sys::Array) {
    let (host, files): (_, Vec<web_sys::File>) =
        (host.clone(), files.iter().map(JsCast::unchecked_into).collect());
    let bytes = files.iter().map(|file| file.size()).sum::<f64>() as usize;
    match files.as_slice() {
        [] => {}
        [file] => files::convert_to_utf8(file, move |file| open_text(&host, &file)),
        _ if bytes > CLUSTER_FILE_MAX => crate::survive::show_multiple_files_error(&host),
        _ => read_cluster(host, files, Vec::new()),
    }
}

/// Reads the remaining files that describe a cluster, and then imports them together. `texts` holds the name and
/// contents of each file read so far.
fn read_cluster(host: Host, all: Vec<web_sys::File>, mut texts: Vec<(String, String)>) {
    let Some(file) = all.get(texts.len()).cloned() else {
        return crate::survive::import_files(&host, &texts);
    };
    files::convert_to_utf8(&file, move |file| {
        let name = file.name();
        files::read_text(&file, move |text| {
            let Some(text) = text else { return host.show_error(words::UNREADABLE.get(host.lang())) };
            texts.push((name, text));
            read_cluster(host, all, texts);
        });
    });
}

fn open_text(host: &Host, file: &web_sys::File) {
    let bytes = file.size() as usize;
    if bytes <= DOCUMENT_MAX && [".js", ".mjs"].iter().any(|end| file.name().to_lowercase().ends_with(end)) {
        return read_script(host, file);
    }
    let Ok(head) = file.slice_with_i32_and_i32(0, TYPE_DETECTION_BYTES) else { return };
    let (host, file) = (host.clone(), file.clone());
    files::read_text(&head, move |head| {
        if head.as_deref().is_some_and(is_recording) {
            return spawn_local(crate::setup::recording::open(host, file));
        }
        if head
            .as_deref()
            .is_some_and(|head| is_class_list(head) && !is_cluster(head) || files::is_archive(head))
        {
            return class::open_class_list(&host, &file);
        }
        if bytes <= DOCUMENT_MAX || bytes <= CLUSTER_FILE_MAX && head.as_deref().is_some_and(is_cluster) {
            return read_and_open_file(&host, &file);
        }
        // A file too large for a scenario is only read if its beginning looks like a history.
        if head.is_some_and(|head| is_history(&head)) {
            return if is_too_large(&file) {
                host.show_error(words::UNREADABLE.get(host.lang()))
            } else {
                host.check_history_file(file)
            };
        }
        let (lang, why) = (host.lang(), too_large(bytes));
        host.show_error(localize(words::NOT_OPENED, lang, &[("why", &why.sentence(lang))]));
    });
}

fn read_script(host: &Host, file: &web_sys::File) {
    let host = host.clone();
    files::read_text(file, move |text| match text.map(|code| crate::script::open_code(&host, &code)) {
        Some(Ok(())) => {}
        Some(Err(error)) => show_open_error(&host, &error.sentence(host.lang())),
        None => host.show_error(words::UNREADABLE.get(host.lang())),
    });
}

fn read_and_open_file(host: &Host, file: &web_sys::File) {
    let (host, history) = (host.clone(), file.clone());
    files::read_text(file, move |text| {
        let lang = host.lang();
        let Some(text) = text else { return host.show_error(words::UNREADABLE.get(lang)) };
        match from_json_with_any_state(&text) {
            Ok(scenario) => host.dispatch(Action::Open(Box::new(scenario), None)),
            Err(_) if is_cluster(&text) => drop(crate::survive::import(&host, &text)),
            Err(_) if is_history(&text) => host.check_history_file(history),
            Err(error) => show_open_error(&host, &error.sentence(lang)),
        }
    });
}

fn show_open_error(host: &Host, why: &str) {
    host.show_error(localize(words::NOT_OPENED, host.lang(), &[("why", why)]));
}
