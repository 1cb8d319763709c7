//! Reads scenarios from a file, standard input, the gallery or a link.

use super::Failure;
use crate::history::{BYTES_MAX, recording};
use crate::model::{Lang, Time, said};
use crate::scenario::{self, DOCUMENT_MAX, Scenario};
use std::fs::File;
use std::io::{self, Read};
use std::path::Path;

/// The scenario for an argument, and the moment if it is a link that names one.
pub(crate) fn scenario(word: &str, lang: Lang) -> Result<(Scenario, Option<Time>), Failure> {
    let (scenario, at) = played(word, lang)?;
    simulated(word, &scenario, lang)?;
    Ok((scenario, at))
}

/// Refuses a recording, for a file or an option that needs a simulated run.
pub(crate) fn simulated(name: &str, scenario: &Scenario, lang: Lang) -> Result<(), Failure> {
    if scenario.recording.is_none() {
        return Ok(());
    }
    Err(Failure::Input(said!(
        lang,
        "{name}: a recording cannot be changed, searched or linked; `check`, `run`, `tell` and `render` read it as it is.",
        name
    )))
}

/// Like [`scenario`], but the argument may also be a recording.
pub(crate) fn played(word: &str, lang: Lang) -> Result<(Scenario, Option<Time>), Failure> {
    if word == "-" {
        return Ok((document("standard input", io::stdin().lock(), lang)?, None));
    }
    if let Some(fragment) = fragment(word).filter(|_| !Path::new(word).is_file()) {
        let opened =
            scenario::from_link(fragment).map_err(|refusal| Failure::refused("link", &refusal, lang))?;
        return opened.ok_or_else(|| Failure::Input(said!(lang, "link: it contains no scenario.")));
    }
    if let Some(known) = scenario::find(word) {
        return Ok((known.clone(), None));
    }
    match File::open(word) {
        Ok(file) => Ok((document(word, file, lang)?, None)),
        Err(error) if error.kind() == io::ErrorKind::NotFound => {
            let names: Vec<&str> = scenario::gallery().iter().map(|(id, _)| *id).collect();
            let names = names.join(", ");
            Err(Failure::Input(said!(
                lang,
                "{word}: no such file, and no such scenario in the gallery ({names}).",
                word,
                names
            )))
        }
        Err(error) => Err(Failure::Input(format!("{word}: {error}."))),
    }
}

/// The fragment of an address, or the argument itself if it is only a fragment; `None` if it is not a link.
fn fragment(word: &str) -> Option<&str> {
    match word.split_once('#') {
        Some((_, fragment)) => Some(fragment),
        None if word.starts_with("s=") || word.starts_with("scenario=") => Some(word),
        None => None,
    }
}

/// Whether a file that begins with these bytes is meant to be a recording.
pub(crate) fn is_recording(bytes: &[u8]) -> bool {
    recording::is_recording(&String::from_utf8_lossy(&bytes[..bytes.len().min(DOCUMENT_MAX)]))
}

/// Reads a recording.
pub(crate) fn recorded(name: &str, bytes: &[u8], lang: Lang) -> Result<Scenario, Failure> {
    recording::read(bytes).map_err(|bad| Failure::Input(format!("{name}: {}", bad.sentence(lang))))
}

fn document(name: &str, mut from: impl Read, lang: Lang) -> Result<Scenario, Failure> {
    let mut bytes = beginning(name, &mut from, DOCUMENT_MAX)?;
    if is_recording(&bytes) {
        bytes.extend(beginning(name, from, BYTES_MAX)?);
        return recorded(name, &bytes, lang);
    }
    let text = text_of(name, bytes, lang)?;
    scenario::from_json(&text).map_err(|refusal| Failure::refused(name, &refusal, lang))
}

/// Reads the text of a document. Not much more than the size limit is ever read.
pub(crate) fn read(name: &str, from: impl Read, lang: Lang) -> Result<String, Failure> {
    text_of(name, beginning(name, from, DOCUMENT_MAX)?, lang)
}

/// Reads up to a few bytes more than `most`, so that a file that is too large is noticed.
fn beginning(name: &str, from: impl Read, most: usize) -> Result<Vec<u8>, Failure> {
    let mut bytes = Vec::new();
    from.take(most as u64 + 4)
        .read_to_end(&mut bytes)
        .map_err(|error| Failure::Input(format!("{name}: {error}.")))?;
    Ok(bytes)
}

/// The text of a file, without the byte order mark that some editors write.
pub(crate) fn text_of(name: &str, bytes: Vec<u8>, lang: Lang) -> Result<String, Failure> {
    let text = String::from_utf8(bytes)
        .map_err(|_| Failure::Input(said!(lang, "{name}: this is not UTF-8 text.", name)))?;
    Ok(text.strip_prefix('\u{feff}').map(str::to_owned).unwrap_or(text))
}
