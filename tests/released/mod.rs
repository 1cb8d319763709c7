//! Checks that what the user docs show keeps working, and that what users stored opens. See `README.md`.

mod command;
mod lessons;
mod numbers;
mod stored;

// `quorate find --test` wrote this test. It reproduces a failure, so `#[should_panic]` is added.
#[path = "93f41aef/programs/exported.rs"]
#[rustfmt::skip]
mod exported;

use crate::support::folders::listed;
use serde::de::DeserializeOwned;
use serde_json::Value;
use std::fs;
use std::path::{Path, PathBuf};

/// The newest first.
const RELEASES: [&str; 7] =
    ["93f41aef", "65f35789", "01fed926", "b030bc42", "ea51be13", "3aeb9aff", "788d53ce"];

fn root() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/released")
}

/// The file or folder with this name, of each release that has it; the newest first.
fn frozen(name: &str) -> Vec<PathBuf> {
    let found: Vec<PathBuf> =
        RELEASES.iter().map(|release| root().join(release).join(name)).filter(|path| path.exists()).collect();
    assert!(!found.is_empty(), "no release has {name}");
    found
}

fn text(path: &Path) -> String {
    fs::read_to_string(path).unwrap_or_else(|error| panic!("{}: {error}", path.display()))
}

/// The JSON values that follow one another in a text.
fn values<T: DeserializeOwned>(text: &str) -> Vec<T> {
    let stream = serde_json::Deserializer::from_str(text).into_iter();
    stream.map(|value| value.unwrap_or_else(|error| panic!("{error}: {text}"))).collect()
}

/// The places at which `today` has dropped or changed something of `released`. Objects may have gained fields.
fn lost(released: &Value, today: &Value, path: &str) -> Vec<String> {
    match (released, today) {
        (Value::Object(fields), Value::Object(_)) => {
            fields.iter().flat_map(|(name, old)| lost(old, &today[name], &format!("{path}/{name}"))).collect()
        }
        (Value::Array(old), Value::Array(new)) if old.len() == new.len() => {
            let pairs = old.iter().zip(new).enumerate();
            pairs.flat_map(|(place, (old, new))| lost(old, new, &format!("{path}/{place}"))).collect()
        }
        // A number without a unit means milliseconds. The writer spells that out where a reader might assume seconds.
        (Value::Number(old), Value::String(new)) if *new == format!("{old}ms") => Vec::new(),
        _ if released == today => Vec::new(),
        _ => vec![format!("{path}: {released} has become {today}")],
    }
}

#[test]
fn every_folder_is_a_listed_release() {
    let folders: Vec<_> = listed(&root()).into_iter().filter(|path| path.is_dir()).collect();
    let mut releases = RELEASES.map(|release| root().join(release));
    releases.sort();
    assert_eq!(folders, releases);
}

#[test]
fn a_field_may_be_added_but_not_dropped_or_changed() {
    let released = serde_json::json!({"a": [{"b": 1}]});
    let losses = |today: &str| lost(&released, &values(today)[0], "").len();
    assert_eq!(losses(r#"{"a": [{"b": 1, "c": 2}], "d": 3}"#), 0);
    assert_eq!([r#"{"a": [{}]}"#, r#"{"a": [{"b": "1"}]}"#, r#"{"a": []}"#, "{}"].map(losses), [1; 4]);
}
