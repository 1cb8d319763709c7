//! Reads text files with any encoding and line endings. Every subcommand reads its input through this module.

use super::CliError;
use crate::model::{Lang, Text, said};
use crate::scenario::{encoding_of, has_byte, non_ascii_sample};
use chardetng::{EncodingDetector, Iso2022JpDetection, Utf8Detection};
use encoding_rs::{Encoding, GBK, UTF_8, WINDOWS_1252};
use std::fs::File;
use std::io::{self, Read};
use std::path::Path;

/// The size limit for a class list, a list of quorum systems or the reports of a search.
pub(crate) const LIST_MAX_MB: u64 = 64;
/// The size limit for the output of one shard of a sweep. It has room for about a million runs.
pub(crate) const SWEEP_MAX_MB: u64 = 512;

/// The magic bytes of file formats that users mistake for plain text, each with a description.
const UNSUPPORTED_FILE_SIGNATURES: [(&[u8], Text); 7] = [
    (b"PK\x03\x04", text!("a workbook, an office document or a ZIP archive")),
    (b"\xd0\xcf\x11\xe0", text!("a workbook or an office document")),
    (b"\x1f\x8b", text!("a gzip archive")),
    (b"%PDF-", text!("a PDF document")),
    (b"{\\rtf", text!("rich text (RTF)")),
    (b"\xff\xfe\0\0", text!("UTF-32")),
    (b"\0\0\xfe\xff", text!("UTF-32")),
];

/// Returns the name of a file for use in messages. The path `-` means standard input.
pub(crate) fn display_name(path: &Path) -> String {
    if path == Path::new("-") { "standard input".to_owned() } else { path.display().to_string() }
}

/// Like [`read`], but fails if the file or pipe holds more than `most_mb` MB.
pub(crate) fn read_with_size_limit(path: &Path, most_mb: u64, lang: Lang) -> Result<String, CliError> {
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
    bytes_to_text(&name, bytes, false, lang)
}

/// Reads a file as text, removing any byte order mark and replacing each lone `\r` with `\n`.
///
/// If the text is longer than `bytes_max`, only a prefix is read. The prefix is also longer than `bytes_max`, so
/// that the caller can detect this and reject the file.
pub(crate) fn read(path: &Path, bytes_max: usize, lang: Lang) -> Result<String, CliError> {
    let name = display_name(path);
    let read = open(path).and_then(|file| read_prefix(file, bytes_max));
    let (bytes, is_truncated) = read.map_err(|error| CliError::Input(format!("{name}: {error}.")))?;
    bytes_to_text(&name, bytes, is_truncated, lang)
}

fn open(path: &Path) -> io::Result<Box<dyn Read>> {
    Ok(if path == Path::new("-") { Box::new(io::stdin().lock()) } else { Box::new(File::open(path)?) })
}

fn bytes_to_text(name: &str, bytes: Vec<u8>, is_truncated: bool, lang: Lang) -> Result<String, CliError> {
    if let Some((_, what)) = UNSUPPORTED_FILE_SIGNATURES.iter().find(|(start, _)| bytes.starts_with(start)) {
        return Err(CliError::Input(said!(
            lang,
            "{name}: this file is {what}. Save it as UTF-8 plain text, or as CSV if it is a table.",
            name,
            what = what.get(lang)
        )));
    }
    Ok(normalise_line_endings(decode(bytes, is_truncated)))
}

/// Returns the non-blank lines with their line numbers. Byte order marks are stripped from every line, because
/// concatenated files may contain several.
pub(crate) fn numbered_lines(text: &str) -> impl Iterator<Item = (usize, &str)> {
    let lines = text.lines().map(|line| line.trim_start_matches('\u{feff}').trim());
    (1..).zip(lines).filter(|(_, line)| !line.is_empty())
}

/// Reads enough bytes to decode to more than `bytes_max` bytes of text. Also returns whether the input may have
/// been truncated.
fn read_prefix(mut from: impl Read, bytes_max: usize) -> io::Result<(Vec<u8>, bool)> {
    let (mut bytes, bytes_max) = (Vec::new(), (bytes_max as u64).saturating_add(4));
    let mut is_truncated = from.by_ref().take(bytes_max).read_to_end(&mut bytes)? as u64 == bytes_max;
    if is_truncated && encoding_of(&bytes).starts_with("utf-16") {
        is_truncated = from.take(bytes_max).read_to_end(&mut bytes)? as u64 == bytes_max;
    }
    Ok((bytes, is_truncated))
}

/// Decodes a file. UTF-8 is not copied, as a history may be large.
fn decode(mut bytes: Vec<u8>, is_truncated: bool) -> String {
    let encoding = match Encoding::for_label(encoding_of(&bytes).as_bytes()).unwrap_or(UTF_8) {
        // Treat truncated input as UTF-8. It may end within a character, and another encoding could yield a text
        // short enough to seem complete.
        guess if (guess == GBK || guess == WINDOWS_1252) && is_truncated => UTF_8,
        guess if guess == GBK => detect_legacy_encoding(&bytes, b"cn"),
        guess if guess == WINDOWS_1252 => detect_legacy_encoding(&bytes, b"fr"),
        known => known,
    };
    if encoding != UTF_8 {
        return encoding.decode(&bytes).0.into_owned();
    }
    if bytes.starts_with("\u{feff}".as_bytes()) {
        bytes.drain(..'\u{feff}'.len_utf8());
    }
    String::from_utf8(bytes).unwrap_or_else(|error| String::from_utf8_lossy(error.as_bytes()).into_owned())
}

/// Guesses a file's legacy encoding. The top-level `domain` selects the country whose usual encoding is the default.
fn detect_legacy_encoding(bytes: &[u8], domain: &[u8]) -> &'static Encoding {
    let mut detector = EncodingDetector::new(Iso2022JpDetection::Deny);
    detector.feed(non_ascii_sample(bytes), false);
    detector.guess(Some(domain), Utf8Detection::Deny)
}

fn normalise_line_endings(text: String) -> String {
    let is_alone = |(place, _): (usize, &str)| text.as_bytes().get(place + 1) != Some(&b'\n');
    if !has_byte(&text, b'\r') || !text.match_indices('\r').any(is_alone) {
        return text;
    }
    let mut bytes = text.into_bytes();
    for place in 0..bytes.len() {
        if bytes[place] == b'\r' && bytes.get(place + 1) != Some(&b'\n') {
            bytes[place] = b'\n';
        }
    }
    String::from_utf8(bytes).expect("only ASCII was replaced")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_few_names_are_enough_to_decode_a_list() {
        let western =
            ["Müller", "Søren", "José", "Conceição", "Åsa", "François", "Þór", "Œuvre – “x”", "Iñaki", "Zoë"];
        let chinese =
            ["张三", "李四", "王伟", "王喆", "刘洋", "陈静", "欧阳娜娜", "赵敏", "黄磊", "吴昊", "朱镕基"];
        let cyrillic = (encoding_rs::WINDOWS_1251, "Иван Петров, Мария Смирнова, Алексей Кузнецов");
        let all = western.map(|name| (WINDOWS_1252, name)).into_iter().chain(chinese.map(|name| (GBK, name)));
        for (encoding, name) in all.chain([cyrillic]) {
            let text = format!("{name},https://example.org/#s=1.abc\r\n");
            assert_eq!(decode(encoding.encode(&text).0.into_owned(), false), text);
        }
    }

    #[test]
    fn a_text_is_whole_or_longer_than_the_limit() {
        for length in 90..120 {
            let text = "a".repeat(length);
            let wide = format!("\u{feff}{text}").encode_utf16().flat_map(u16::to_le_bytes).collect();
            for file in [text.clone().into_bytes(), format!("\u{feff}{text}").into_bytes(), wide] {
                let (bytes, is_truncated) = read_prefix(file.as_slice(), 100).expect("bytes");
                let read = decode(bytes, is_truncated);
                assert!(read == text || length > 100 && read.len() > 100, "{length}: {read}");
            }
        }
    }
}
