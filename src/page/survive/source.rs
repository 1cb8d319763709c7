//! Controls for choosing a ready-made cluster or importing the user's own configuration.

use super::{open_cluster, words};
use crate::controls::{Picker, edit_state};
use crate::host::Host;
use crate::words::{NOT_OPENED, localize};
use js_sys::Array;
use quorate::model::Lang;
use quorate::scenario::InputError;
use quorate::survive::{self, CLUSTER_PRESETS, Cluster, ImportedCluster};
use web_sys::{File, HtmlInputElement, HtmlTextAreaElement};
use yew::prelude::*;

/// Imports a cluster from Quorate's JSON or a system's native format, or shows an error. Returns whether it succeeded.
pub(crate) fn import(host: &Host, text: &str) -> bool {
    show_import_result(host, survive::import(text))
}

/// Imports one cluster from several files, given as pairs of name and content.
pub(crate) fn import_files(host: &Host, files: &[(String, String)]) {
    if files.iter().any(|(_, text)| survive::is_cluster(text)) {
        show_import_result(host, survive::import_files(files));
    } else {
        show_multiple_files_error(host);
    }
}

pub(crate) fn show_multiple_files_error(host: &Host) {
    host.show_error(words::SEVERAL.get(host.lang()));
}

fn show_import_result(host: &Host, imported: Result<ImportedCluster, InputError>) -> bool {
    let lang = host.lang();
    match imported {
        Ok(imported) => {
            open_cluster(host, &imported.cluster, true);
            host.show_watch_view();
            host.imported_node_names().borrow_mut().extend(imported.names_by_address());
            host.import_notes().replace(imported.notes);
            true
        }
        Err(error) => {
            host.show_error(localize(NOT_OPENED, lang, &[("why", &error.sentence(lang))]));
            false
        }
    }
}

/// Remembers, in memory only, the names that replace the cluster's addresses in its scenario.
pub(super) fn remember_private_names(host: &Host, cluster: &Cluster) {
    let mut known = host.imported_node_names().borrow_mut();
    for (address, name) in cluster.redacted().1 {
        known.retain(|(other, names)| *other != address && !names.contains(&name));
        known.push((address, vec![name]));
    }
}

/// Returns the name that replaces an address, so that typing the address again means the same host, rack or site.
pub(super) fn name_for_address(host: &Host, text: &str) -> String {
    let known = host.imported_node_names().borrow();
    let name = known.iter().find(|(address, _)| address == text).and_then(|(_, names)| names.first());
    name.map_or(text, String::as_str).to_owned()
}

/// Renders the names that were assigned to each imported address, omitting names that are no longer in use.
pub(super) fn render_address_names(host: &Host, cluster: &Cluster, lang: Lang) -> Html {
    let exists = |name: &String| cluster.names().any(|own| own == name);
    let mut groups = host.imported_node_names().borrow().clone();
    groups.iter_mut().for_each(|(_, names)| names.retain(exists));
    groups.retain(|(_, names)| !names.is_empty());
    html! {
        <p class="hint survive-addresses" hidden={groups.is_empty()}>
            { words::ADDRESSES.get(lang) }
            for (address, names) in &groups {
                { " " }<span><code>{ address.clone() }</code>{ format!(" = {}", names.join(lang.marks().list)) }</span>
            }
        </p>
    }
}

#[derive(PartialEq, Properties)]
pub(super) struct ClusterImportFormProps {
    pub(super) host: Host,
    pub(super) lang: Lang,
}

#[component]
pub(super) fn ClusterImportForm(props: &ClusterImportFormProps) -> Html {
    let ClusterImportFormProps { host, lang } = props;
    let (lang, area, is_pasting) = (*lang, use_node_ref(), use_state(|| false));
    let names = std::iter::once(words::READY).chain(CLUSTER_PRESETS.iter().map(|ready| ready.name));
    let options: Vec<AttrValue> = names.map(|name| name.get(lang).into()).collect();
    let again = use_force_update();
    let on_pick = host.callback(move |host, place: usize| {
        let ready =
            place.checked_sub(1).and_then(|place| Cluster::from_json(CLUSTER_PRESETS[place].document).ok());
        ready.into_iter().for_each(|cluster| open_cluster(host, &cluster, false));
        again.force_update();
    });
    let toggle = edit_state(&is_pasting, |is_pasting, _: MouseEvent| *is_pasting = !*is_pasting);
    let read = {
        let (host, area, is_pasting) = (host.clone(), area.clone(), is_pasting.clone());
        Callback::from(move |_| {
            let text = area.cast::<HtmlTextAreaElement>().map(|area| area.value()).unwrap_or_default();
            is_pasting.set(!import(&host, &text));
        })
    };
    let on_file = {
        let (host, area, is_pasting) = (host.clone(), area.clone(), is_pasting.clone());
        Callback::from(move |event: Event| {
            let input: HtmlInputElement = event.target_unchecked_into();
            if let Some(files) = input.files().map(|files| Array::from(&files)) {
                // The files complement the text in the box.
                let text = area
                    .cast::<HtmlTextAreaElement>()
                    .map(|area| area.value())
                    .filter(|text| !text.trim().is_empty());
                let pasted = text.map(|text| {
                    File::new_with_str_sequence(&Array::of1(&text.into()), words::PASTED.get(lang))
                });
                if let Some(Ok(file)) = pasted {
                    files.unshift(&file);
                }
                host.open_files(&files);
            }
            // The same files may be opened again after they have been edited.
            input.set_value("");
            is_pasting.set(false);
        })
    };
    html! {
        <div class="survive-source">
            <div class="survive-line">
                <Picker label={words::READY.get(lang)} {options} chosen={0} {on_pick} />
                <button class="btn" type="button" aria-expanded={is_pasting.to_string()} onclick={toggle}>{ words::PASTE.get(lang) }</button>
            </div>
            // The text is kept, so that missing output can be added to it.
            <div hidden={!*is_pasting}>
                <p class="hint">{ words::PASTE_HELP.get(lang) }</p>
                <textarea ref={area} rows="7" spellcheck="false" aria-label={words::PASTED.get(lang)} />
                <div class="survive-line">
                    <button class="btn primary" type="button" onclick={read}>{ words::READ.get(lang) }</button>
                    <label class="btn file">
                        <span>{ words::FILE.get(lang) }</span>
                        <input type="file" multiple=true aria-label={words::FILE.get(lang)} onchange={on_file} />
                    </label>
                </div>
            </div>
        </div>
    }
}
