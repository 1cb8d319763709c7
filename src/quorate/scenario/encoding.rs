//! Turns the bytes of a file into text, for the CLI, the playground and the npm package.

use super::{LocalizedText, words};
use crate::model::{Lang, Text};
use chardetng::{EncodingDetector, Iso2022JpDetection, Utf8Detection};
use encoding_rs::Encoding;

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

/// The number of leading characters among which a NUL shows that a file is not text.
const BINARY_SNIFF_CHARS: usize = 256;

/// The text of a file.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct DecodedText {
    /// The text without a byte order mark. Each lone `\r` is replaced with `\n`.
    pub text: String,
    /// The name of the encoding, if the file is not UTF-8 and has no byte order mark.
    pub guessed_encoding: Option<&'static str>,
}

/// Decodes a file. The user's language helps to guess the encoding. The tables for this are large, so only a lazily
/// loaded wasm part may call this function.
///
/// # Errors
/// Fails if the file is not plain text. The message starts with the file name `name`.
pub fn decode_text(name: &str, bytes: Vec<u8>, lang: Lang) -> Result<DecodedText, LocalizedText> {
    let refusal = |what: Text| {
        words!(
            "{name}: this file is {what}. Save it as UTF-8 plain text, or as CSV if it is a table.",
            name,
            what
        )
    };
    if let Some((_, what)) = UNSUPPORTED_FILE_SIGNATURES.iter().find(|(start, _)| bytes.starts_with(start)) {
        return Err(refusal(*what));
    }
    // UTF-8 is not copied, as a history may be large.
    let (mut text, guessed_encoding) = match String::from_utf8(bytes) {
        Ok(text) => (text, None),
        Err(error) => {
            let bytes = error.as_bytes();
            let marked = Encoding::for_bom(bytes).map(|(encoding, _)| encoding);
            let encoding = marked.unwrap_or_else(|| guess_encoding(bytes, lang));
            let text = encoding.decode_without_bom_handling_and_without_replacement(bytes);
            let text = text.ok_or_else(|| refusal(text!("damaged, or a mix of encodings")))?;
            (text.into_owned(), marked.is_none().then(|| encoding.name()))
        }
    };
    if text.trim_end_matches('\0').chars().take(BINARY_SNIFF_CHARS).any(|letter| letter == '\0') {
        return Err(refusal(text!("binary data, or UTF-16 without a byte order mark")));
    }
    if text.starts_with('\u{feff}') {
        text.remove(0);
    }
    Ok(DecodedText { text: normalise_line_endings(text), guessed_encoding })
}

fn guess_encoding(bytes: &[u8], lang: Lang) -> &'static Encoding {
    let mut detector = EncodingDetector::new(Iso2022JpDetection::Deny);
    detector.feed(bytes, true);
    // The detector takes its hint as a top-level domain. English is no hint, as it is used everywhere.
    detector.guess((lang == Lang::Zh).then_some(b"cn"), Utf8Detection::Deny)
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

/// Whether a text contains a byte. Testing whole blocks lets the compiler use vector
/// instructions, which matters for large histories.
pub(crate) fn has_byte(text: &str, wanted: u8) -> bool {
    text.as_bytes().chunks(4_096).any(|block| block.iter().fold(false, |has, byte| has | (*byte == wanted)))
}
