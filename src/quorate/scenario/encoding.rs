//! Detects the encoding of a text file. The CLI, the page and the npm package each do their own decoding.

/// The number of bytes from which an encoding other than UTF-8 is guessed.
const SAMPLE_BYTES: usize = 64 << 10;

/// The encoding of a text file, as a label for `TextDecoder`: `utf-8`, `utf-16le`, `utf-16be`, `gbk` or
/// `windows-1252`. The last two are guesses.
///
/// ```
/// use quorate::scenario::encoding_of;
/// assert_eq!(encoding_of("Müller, 张三".as_bytes()), "utf-8");
/// assert_eq!(encoding_of(b"\xff\xfe{\0}\0"), "utf-16le");
/// assert_eq!(encoding_of(b"M\xfcller"), "windows-1252");
/// assert_eq!(encoding_of(b"\xd5\xc5\xc8\xfd"), "gbk");
/// ```
#[must_use]
pub fn encoding_of(bytes: &[u8]) -> &'static str {
    // In UTF-16, one byte of each ASCII character is 0.
    let head = &bytes[..bytes.len().min(SAMPLE_BYTES)];
    let has_zeros = |place: usize| {
        let is_ascii = |unit: &&[u8]| unit[place] == 0 && unit[1 - place] != 0;
        head.chunks_exact(2).filter(is_ascii).count() * 4 > head.len()
    };
    match bytes {
        [0xef, 0xbb, 0xbf, ..] => "utf-8",
        [0xff, 0xfe, ..] => "utf-16le",
        [0xfe, 0xff, ..] => "utf-16be",
        _ if has_zeros(1) => "utf-16le",
        _ if has_zeros(0) => "utf-16be",
        _ if std::str::from_utf8(bytes).is_ok() => "utf-8",
        _ if looks_like_gbk(non_ascii_sample(bytes)) => "gbk",
        _ => "windows-1252",
    }
}

/// Whether a text contains a byte. Testing whole blocks lets the compiler use vector
/// instructions, which matters for large histories.
pub(crate) fn has_byte(text: &str, wanted: u8) -> bool {
    text.as_bytes().chunks(4_096).any(|block| block.iter().fold(false, |has, byte| has | (*byte == wanted)))
}

/// Returns a sample of a file that starts just before its first non-ASCII byte.
pub(crate) fn non_ascii_sample(bytes: &[u8]) -> &[u8] {
    let start = bytes.iter().position(|byte| !byte.is_ascii()).unwrap_or(0).saturating_sub(32);
    &bytes[start..bytes.len().min(start + SAMPLE_BYTES)]
}

/// Returns whether the non-ASCII bytes form GBK pairs, and enough of them are not next to Latin letters. Accented
/// letters usually are.
fn looks_like_gbk(bytes: &[u8]) -> bool {
    let is_letter = |place: usize| bytes.get(place).is_some_and(u8::is_ascii_alphabetic);
    let (mut apart, mut beside, mut place) = (0, 0, 0);
    while place < bytes.len() {
        if bytes[place].is_ascii() {
            place += 1;
            continue;
        }
        match bytes.get(place + 1) {
            Some(..0x40) => return false,
            Some(0x80..) if !is_letter(place.wrapping_sub(1)) && !is_letter(place + 2) => apart += 1,
            _ => beside += 1,
        }
        place += 2;
    }
    apart > 0 && apart * 2 >= beside
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn short_names_tell_their_encoding() {
        for (bytes, encoding) in [
            (&b"Jo\xe3o Concei\xe7\xe3o,x"[..], "windows-1252"),
            (b"Jos\xe9", "windows-1252"),
            (b"\xc5sa \x96 \xd8rn", "windows-1252"),
            (b"\xcd\xf5\x86\xb4,x", "gbk"),
            (b"\xca\xb9\xd3\xc3Raft", "gbk"),
            (b"{\0}\0", "utf-16le"),
            (b"\0{\0}", "utf-16be"),
            (b"a\0\0\0\0\0\0\0", "utf-8"),
            (b"", "utf-8"),
        ] {
            assert_eq!(encoding_of(bytes), encoding, "{bytes:?}");
        }
    }
}
