//! The file of the recording.

use super::recorder::TITLE;
use crate::cli::Failure;
use crate::model::{Lang, said};
use serde_json::Value;
use std::fs::{self, File};
use std::io::{self, BufRead, BufReader, Read};
use std::path::Path;

/// More bytes than the first line of a recording of ours has.
const HEAD_MAX: u64 = 4_096;

/// Refuses a file that cannot be written, or that holds something else.
pub(super) fn check(path: &Path, lang: Lang) -> Result<(), Failure> {
    let tried = match fs::metadata(path) {
        Err(_) => File::create_new(path).map(drop).and_then(|()| fs::remove_file(path)),
        Ok(known) if known.len() == 0 || is_ours(path) => File::options().append(true).open(path).map(drop),
        Ok(_) => {
            return Err(Failure::Input(said!(
                lang,
                "{file} already exists and is not a `quorate exec` recording. Choose another file with \
                 --out.",
                file = path.display()
            )));
        }
    };
    tried.map_err(|error| unwritable(path, &error))
}

pub(super) fn write(path: &Path, recording: &str, lang: Lang) -> Result<(), Failure> {
    check(path, lang)?;
    fs::write(path, recording).map_err(|error| unwritable(path, &error))
}

pub(super) fn unwritable(path: &Path, error: &io::Error) -> Failure {
    Failure::Output(io::Error::other(format!("{}: {error}", path.display())))
}

fn is_ours(path: &Path) -> bool {
    let line =
        File::open(path).ok().and_then(|file| BufReader::new(file.take(HEAD_MAX)).lines().next()?.ok());
    let head = line.and_then(|line| serde_json::from_str::<Value>(&line).ok());
    head.is_some_and(|head| head["recording"] == 1 && head["title"] == TITLE)
}
