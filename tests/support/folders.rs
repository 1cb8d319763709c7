//! Lists folders, and finds the data that each protocol keeps for these tests, in `src/protocols/*/tests`.

use quorate::scenario::{Scenario, from_json};
use serde::de::DeserializeOwned;
use std::fs;
use std::path::{Path, PathBuf};

/// The contents of a folder in order, without the files that file managers and editors leave there.
pub fn listed(folder: &Path) -> Vec<PathBuf> {
    let is_clutter = |name: &str| {
        name.starts_with('.') || name.ends_with('~') || ["Thumbs.db", "desktop.ini"].contains(&name)
    };
    let files = fs::read_dir(folder).expect("a readable folder").map(|file| file.expect("a readable entry"));
    let files = files.filter(|file| !is_clutter(&file.file_name().to_string_lossy()));
    let mut paths: Vec<PathBuf> = files.map(|file| file.path()).collect();
    paths.sort();
    paths
}

/// The files in a folder and its subfolders, as [`listed`] finds them.
pub fn all_files(folder: &Path) -> Vec<PathBuf> {
    listed(folder)
        .into_iter()
        .flat_map(|path| if path.is_dir() { all_files(&path) } else { vec![path] })
        .collect()
}

/// The files with an extension in a folder and its subfolders.
pub fn all_files_of_type(folder: &Path, extension: &str) -> Vec<PathBuf> {
    all_files(folder)
        .into_iter()
        .filter(|path| path.extension().is_some_and(|end| end == extension))
        .collect()
}

/// The file or folder with this name, of each protocol that has it.
pub fn named(name: &str) -> Vec<PathBuf> {
    let protocols = listed(&Path::new(env!("CARGO_MANIFEST_DIR")).join("src/protocols"));
    let paths = protocols.iter().map(|protocol| protocol.join("tests").join(name));
    let found: Vec<PathBuf> = paths.filter(|path| path.exists()).collect();
    assert!(!found.is_empty(), "no protocol has tests/{name}");
    found
}

/// The files with an extension in the folders with this name.
pub fn files(folder: &str, extension: &str) -> Vec<PathBuf> {
    named(folder).iter().flat_map(|folder| all_files_of_type(folder, extension)).collect()
}

/// The contents of the JSON files with this name.
pub fn documents<T: DeserializeOwned>(name: &str) -> impl Iterator<Item = T> {
    named(name).into_iter().map(|path| {
        let text = fs::read_to_string(&path).expect("a readable file");
        serde_json::from_str(&text).unwrap_or_else(|error| panic!("{}: {error}", path.display()))
    })
}

/// The scenarios in the folders with this name.
pub fn scenarios(folder: &str) -> impl Iterator<Item = (PathBuf, Scenario)> {
    files(folder, "json").into_iter().filter_map(|path| {
        let text = fs::read_to_string(&path).expect("a readable file");
        let scenario = from_json(&text).unwrap_or_else(|refusal| panic!("{}: {refusal}", path.display()));
        is_chosen(scenario.entry.id).then_some((path, scenario))
    })
}

/// Whether a protocol is to be tested: all are, unless `QUORATE_ONLY` names one.
pub fn is_chosen(protocol: &str) -> bool {
    let named = |id: String| quorate::catalogue::find(&id).expect("QUORATE_ONLY names a protocol").id;
    std::env::var("QUORATE_ONLY").ok().map(named).is_none_or(|only| only == protocol)
}
