//! Reads text files with any encoding and line endings. Every subcommand reads its input through this module.

use super::CliError;
use crate::model::{Lang, said};
use crate::scenario::{DecodedText, decode_text};
use std::fs::File;
use std::io::{self, Read};
use std::path::Path;

/// The size limit for a class list, a list of quorum systems or the reports of a search.
pub(crate) const LIST_MAX_MB: u64 = 64;
/// The size limit for the output of one shard of a sweep. It has room for about a million runs.
pub(crate) const SWEEP_MAX_MB: u64 = 512;

/// Returns the name of a file for use in messages. The path `-` means standard input.
pub(crate) fn display_name(path: &Path) -> String {
    if path == Path::new("-") { "standard input".to_owned() } else { path.display().to_string() }
}

/// Like [`read`], but fails if the file or pipe holds more than `most_mb` MB.
pub(crate) fn read_with_size_limit(path: &Path, most_mb: u64, lang: Lang) -> Result<String, CliError> {
    Ok(decode_with_size_limit(path, most_mb, lang)?.text)
}

/// Like [`read_with_size_limit`], but also tells whether the encoding was guessed.
pub(crate) fn decode_with_size_limit(path: &Path, most_mb: u64, lang: Lang) -> Result<DecodedText, CliError> {
    let (name, bytes_max, mut bytes) = (display_name(path), most_mb << 20, Vec::new());
    let mut size = path.metadata().ok().filter(|_| path != Path::new("-")).map_or(0, |known| known.len());
    if size <= bytes_max {
        let read = open(path).and_then(|file| file.take(bytes_max + 1).read_to_end(&mut bytes));
        size = read.map_err(|error| CliError::Input(format!("{name}: {error}.")))? as u64;
    }
    if size > bytes_max {
        return Err(CliError::Input(said!(
            lang,
            "{name}: the input must not exceed {most_mb} MB. Split it into smaller files.",
            name,
            most_mb
        )));
    }
    decode(&name, bytes, lang)
}

/// Reads a file as text, removing any byte order mark and replacing each lone `\r` with `\n`.
///
/// If the text is longer than `bytes_max`, only a prefix is read. The prefix is also longer than `bytes_max`, so
/// that the caller can detect this and reject the file.
pub(crate) fn read(path: &Path, bytes_max: usize, lang: Lang) -> Result<String, CliError> {
    // UTF-16 needs up to twice as many bytes as the text, and a byte order mark.
    let (name, file_bytes_max, mut bytes) = (display_name(path), 2 * (bytes_max as u64 + 2), Vec::new());
    let read = open(path).and_then(|file| file.take(file_bytes_max).read_to_end(&mut bytes));
    if read.map_err(|error| CliError::Input(format!("{name}: {error}.")))? as u64 == file_bytes_max {
        return Ok(String::from_utf8_lossy(&bytes[..=bytes_max]).into_owned());
    }
    Ok(decode(&name, bytes, lang)?.text)
}

fn open(path: &Path) -> io::Result<Box<dyn Read>> {
    Ok(if path == Path::new("-") { Box::new(io::stdin().lock()) } else { Box::new(File::open(path)?) })
}

fn decode(name: &str, bytes: Vec<u8>, lang: Lang) -> Result<DecodedText, CliError> {
    decode_text(name, bytes, lang).map_err(|why| CliError::Input(why.get(lang).to_owned()))
}

/// Returns the non-blank lines with their line numbers. Byte order marks are stripped from every line, because
/// concatenated files may contain several.
pub(crate) fn numbered_lines(text: &str) -> impl Iterator<Item = (usize, &str)> {
    let lines = text.lines().map(|line| line.trim_start_matches('\u{feff}').trim());
    (1..).zip(lines).filter(|(_, line)| !line.is_empty())
}
