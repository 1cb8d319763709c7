//! Classifies the files in a folder for `quorate verify`, so that no scenario is skipped silently.

use super::input;
use super::pages::PageFormat;
use crate::catalogue::PROTOCOLS;
use crate::model::{Lang, Text};
use crate::scenario::DOCUMENT_MAX;
use ignore::WalkBuilder;
use serde_json::{Deserializer, Value};
use std::collections::BTreeSet;
use std::io::ErrorKind;
use std::path::{Path, PathBuf};

const JSON_EXTENSIONS: [&str; 3] = ["json", "jsonc", "json5"];
const YAML_EXTENSIONS: [&str; 2] = ["yaml", "yml"];
/// The extensions of page formats that may embed runs, but that `verify` cannot parse.
const UNSUPPORTED_PAGE_EXTENSIONS: [&str; 10] =
    ["adoc", "asciidoc", "astro", "jsx", "njk", "org", "svelte", "tsx", "txt", "vue"];
/// The largest file that is parsed to tell whether it is a scenario, in bytes.
const PARSED_FILE_BYTES_MAX: usize = 16 * DOCUMENT_MAX;
/// Scenario fields that are rare in other JSON documents.
const DISTINCTIVE_SCENARIO_FIELDS: [&str; 4] = ["claims", "faults", "story", "weights"];

/// How `quorate verify` treats a file.
pub(crate) enum FolderEntryKind {
    Page(PageFormat),
    /// A file that appears to be a scenario, although it may be invalid.
    Scenario,
    /// A file that may contain a run but cannot be checked, with the reason.
    Uncheckable(Text),
    /// A file or folder that cannot be read, with the message.
    Unreadable(String),
    /// A folder, page or JSON file that is hidden, or that git ignores.
    Ignored,
}

/// Lists and classifies the files in a folder that are relevant to `verify`, sorted by name, with ignored files last.
pub(crate) fn classify_files(folder: &Path, lang: Lang) -> Vec<(PathBuf, FolderEntryKind)> {
    let (mut files, mut unseen) = (Vec::new(), BTreeSet::new());
    for entry in WalkBuilder::new(folder).follow_links(true).sort_by_file_name(Ord::cmp).build() {
        let path = match entry {
            Ok(entry) => entry.into_path(),
            // Dangling and circular symlinks can be skipped safely.
            Err(error) if error.io_error().is_none_or(|error| error.kind() == ErrorKind::NotFound) => {
                continue;
            }
            Err(error) => {
                files.push((folder.to_owned(), FolderEntryKind::Unreadable(format!("{error}."))));
                continue;
            }
        };
        unseen.remove(&path);
        if path.is_file() {
            files.extend(classify_file(&path, lang).map(|kind| (path, kind)));
        } else {
            unseen.extend(path.read_dir().into_iter().flatten().flatten().map(|entry| entry.path()));
        }
    }
    let matters = |path: &PathBuf| {
        path.is_dir() && !path.is_symlink() && !path.ends_with(".git")
            || PageFormat::from_path(path).is_some()
            || JSON_EXTENSIONS.contains(&lowercase_extension(path).as_str())
    };
    files.extend(unseen.into_iter().filter(matters).map(|path| (path, FolderEntryKind::Ignored)));
    files
}

fn lowercase_extension(path: &Path) -> String {
    path.extension().unwrap_or_default().to_string_lossy().to_lowercase()
}

/// Classifies a file, or returns `None` if it is unrelated to scenarios.
fn classify_file(path: &Path, lang: Lang) -> Option<FolderEntryKind> {
    if let Some(format) = PageFormat::from_path(path) {
        return Some(FolderEntryKind::Page(format));
    }
    let extension = lowercase_extension(path);
    let is = |endings: &[&str]| endings.contains(&extension.as_str());
    if !is(&JSON_EXTENSIONS) && !is(&YAML_EXTENSIONS) && !is(&UNSUPPORTED_PAGE_EXTENSIONS) {
        return None;
    }
    let text = match input::read(path, PARSED_FILE_BYTES_MAX, lang) {
        Ok(text) => text,
        Err(failure) => {
            return is(&JSON_EXTENSIONS).then(|| FolderEntryKind::Unreadable(failure.to_string()));
        }
    };
    if is(&JSON_EXTENSIONS) {
        return classify_json(&text);
    }
    let words = words(&text);
    let is_scenario =
        words.contains("version") && words.contains("protocol") && words.iter().any(|word| is_protocol(word));
    if is(&YAML_EXTENSIONS) && is_scenario {
        return Some(FolderEntryKind::Uncheckable(text!("scenarios must be written in JSON, not YAML")));
    }
    let has_run = ["<quorate-run", "```quorate", "source,quorate"].iter().any(|mark| text.contains(mark));
    (is(&UNSUPPORTED_PAGE_EXTENSIONS) && has_run)
        .then_some(FolderEntryKind::Uncheckable(text!("this page format is not supported")))
}

/// Distinguishes a scenario from other JSON. It uses more than one indicator, so that a single typo cannot hide a
/// scenario.
pub(super) fn classify_json(text: &str) -> Option<FolderEntryKind> {
    let json = crate::scenario::strip_comments(text);
    let Some(Ok(value)) = Deserializer::from_str(&json).into_iter::<Value>().next() else {
        let words = words(text);
        let has = |word: &str| words.contains(word);
        let is_ours =
            words.iter().any(|word| is_protocol(word)) || DISTINCTIVE_SCENARIO_FIELDS.into_iter().any(has);
        let is_scenario = has("version") && has("protocol") || (has("version") || has("protocol")) && is_ours;
        // Other tools have their own dialects of JSON, and large data files.
        if text.len() > PARSED_FILE_BYTES_MAX {
            return None;
        } else if is_scenario {
            return Some(FolderEntryKind::Scenario);
        }
        let why = text!("the file has fields of a scenario, but is not valid JSON");
        return DISTINCTIVE_SCENARIO_FIELDS.into_iter().any(has).then_some(FolderEntryKind::Uncheckable(why));
    };
    let fields = value.get(0).unwrap_or(&value).as_object()?;
    let get = |name: &str| {
        fields.iter().find(|(own, _)| own.trim().eq_ignore_ascii_case(name)).map(|(_, value)| value)
    };
    let has_schema =
        get("$schema").and_then(Value::as_str).is_some_and(|url| url.ends_with("scenario.schema.json"));
    let has_distinctive_field = DISTINCTIVE_SCENARIO_FIELDS.iter().any(|name| get(name).is_some());
    let names_protocol = fields.values().filter_map(Value::as_str).any(is_protocol);
    // A mistyped `version`.
    let has_version_typo = fields.iter().any(|(name, value)| {
        name.len() >= 5 && name.chars().all(|letter| "version".contains(letter)) && *value == 1
    });
    let is_scenario = match (get("version"), get("protocol")) {
        (Some(_), Some(_)) => true,
        (Some(version), None) => *version == 1 && (has_distinctive_field || names_protocol),
        (None, Some(_)) => (has_distinctive_field || has_version_typo) && names_protocol,
        (None, None) => false,
    };
    if is_scenario || has_schema {
        return Some(FolderEntryKind::Scenario);
    }
    (names_protocol && (get("protocol").is_some() || has_distinctive_field)).then_some(
        FolderEntryKind::Uncheckable(text!(
            "the file specifies a protocol, but lacks the `version` field that scenarios require"
        )),
    )
}

fn words(text: &str) -> BTreeSet<&str> {
    text.split(|letter: char| !letter.is_ascii_alphanumeric() && letter != '-').collect()
}

fn is_protocol(word: &str) -> bool {
    PROTOCOLS.iter().any(|entry| entry.id == word)
}
