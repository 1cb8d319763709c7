//! Removes what people type into JSON although the standard forbids it: comments and trailing commas.

use std::borrow::Cow;

/// Replaces comments (`//`, `#` and `/* */`) and trailing commas with spaces. Every other byte keeps its position,
/// so errors have the right line and column.
pub(crate) fn strip_comments(text: &str) -> Cow<'_, str> {
    let (bytes, mut plain) = (text.as_bytes(), Cow::Borrowed(text.as_bytes()));
    let mut blank_out = |start: usize, len: usize| {
        plain.to_mut()[start..start + len]
            .iter_mut()
            .filter(|byte| **byte != b'\n')
            .for_each(|byte| *byte = b' ');
    };
    // The last byte that is neither a space nor in a comment, and its offset if it is a comma after a value.
    let (mut at, mut last, mut comma) = (0, b'[', None);
    while let Some(&byte) = bytes.get(at) {
        if matches!(bytes[at..], [b'#', ..] | [b'/', b'/' | b'*', ..]) {
            // An unclosed comment is left for the parser to report.
            let Some(len) = comment_len(&bytes[at..]) else { break };
            blank_out(at, len);
            at += len;
            continue;
        }
        if let (b']' | b'}', Some(comma)) = (byte, comma) {
            blank_out(comma, 1);
        }
        if !byte.is_ascii_whitespace() {
            comma = (byte == b',' && !matches!(last, b'[' | b'{' | b',' | b':')).then_some(at);
            last = byte;
        }
        at += if byte == b'"' { string_len(&bytes[at..]) } else { 1 };
    }
    match plain {
        Cow::Borrowed(_) => text.into(),
        // Comments consist of whole characters, so the rest is still UTF-8.
        Cow::Owned(plain) => String::from_utf8(plain).unwrap_or_default().into(),
    }
}

/// Returns the length of the comment at the start of `bytes`, or `None` if it is never closed.
fn comment_len(bytes: &[u8]) -> Option<usize> {
    match bytes {
        [b'/', b'*', rest @ ..] => rest.windows(2).position(|pair| pair == b"*/").map(|end| end + 4),
        _ => Some(bytes.iter().take_while(|byte| !matches!(byte, b'\n' | b'\r')).count()),
    }
}

/// Returns the length of the string at the start of `bytes`. An unclosed string ends with its line.
fn string_len(bytes: &[u8]) -> usize {
    let mut len = 1;
    while let Some(byte) = bytes.get(len).filter(|byte| !matches!(byte, b'"' | b'\n')) {
        len += if *byte == b'\\' { 2 } else { 1 };
    }
    len + 1
}
