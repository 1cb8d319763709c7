//! Recognises addresses, keys and passwords, and keeps them out of error messages.
//!
//! They are detected by pattern, so a harmless name that looks like an address also counts as private.

use crate::scenario::{FoundInput, InputError, LocalizedText, words};
use std::net::Ipv6Addr;

/// A sequence of at least this many hexadecimal digits is treated as an ID. An IPv4 address in hexadecimal has 8.
const HEX_ID_LENGTH_MIN: usize = 8;

/// A word of at least this length is treated as a key or a Bech32 address.
const KEY_LENGTH_MIN: usize = 32;

/// Whether a word is or contains an address, a key or a login.
pub(super) fn is_private(word: &str) -> bool {
    let word = word.trim_matches(|c: char| !c.is_alphanumeric());
    // A version, date or time has fewer parts than an IP address.
    let parts: Vec<&str> = word.trim_start_matches('v').split(['.', ':', '-']).collect();
    let is_number = parts.len() <= 3 && parts.iter().all(|part| part.parse::<u64>().is_ok());
    !is_number && (word.contains('@') || redact_word(word) != Some(word))
}

/// Removes the scheme, domain, port and path from a word. Returns `None` if the word is an IP address, an ID or a key.
pub(in crate::survive) fn redact_word(word: &str) -> Option<&str> {
    let (is_url, host) = word.split_once("://").map_or((false, word), |(_, rest)| (true, rest));
    let is_key = |run: &str| run.len() >= KEY_LENGTH_MIN;
    if has_ipv4(host)
        || host.matches(':').count() > 1
        || is_url && host.contains('@')
        || host.split(|c: char| !c.is_ascii_alphanumeric() && !matches!(c, '+' | '/' | '=')).any(is_key)
    {
        return None;
    }
    let host = host.strip_prefix("www.").unwrap_or(host);
    let has_domain = host.split('.').skip(1).any(|label| label.starts_with(char::is_alphabetic));
    let ends = |c| c == ':' || is_url && c == '/' || has_domain && matches!(c, '.' | '@');
    let label = host.split(ends).next()?;
    let is_id = |run: &str| run.len() >= HEX_ID_LENGTH_MIN && run.contains(|c: char| c.is_ascii_digit());
    let is_ipv6 = |rest: &str| rest.replace('-', ":").parse::<Ipv6Addr>().is_ok();
    let mut tails = label.match_indices('-').take(8).map(|(at, _)| &label[at + 1..]);
    let is_address =
        label.split(|c: char| !c.is_ascii_hexdigit()).any(is_id) || is_ipv6(label) || tails.any(is_ipv6);
    (!is_address).then_some(label)
}

/// Whether three octets follow each other, as in `10.0.0.1`, `ip-10-0-0-1` and `node_168_1_20`.
pub(in crate::survive) fn has_ipv4(text: &str) -> bool {
    text.split(|c: char| !c.is_ascii_digit() && !matches!(c, '.' | '-' | '_' | ' ')).any(|run| {
        let octets: Vec<bool> =
            run.split(['.', '-', '_', ' ']).map(|part| part.parse::<u8>().is_ok()).collect();
        octets.windows(3).any(|three| three == [true; 3])
    })
}

/// Replaces each word that passes the test with an ellipsis. Chinese has no spaces, so its characters end a word too.
pub(super) fn omit_words(text: &str, test: fn(&str) -> bool) -> String {
    let ends = |c: char| c.is_whitespace() || c >= '\u{2e80}';
    let omit = |part: &str| {
        let word = part.trim_end_matches(ends);
        [if test(word) { "…" } else { word }, &part[word.len()..]].concat()
    };
    text.split_inclusive(ends).map(omit).collect()
}

/// Removes URLs and logins from a message, because they may contain a password.
pub(crate) fn without_logins(text: &str) -> String {
    omit_words(text, |word| word.contains('@') || word.contains("://"))
}

/// Removes possible passwords from an error about a name, which it quotes only if it is plain.
pub(in crate::survive) fn conceal_name(error: InputError) -> InputError {
    conceal(error, |quoted| quoted.contains([':', '@', '=']))
}

/// Removes possible passwords from an error about a cluster file, in which any string may be one.
pub(super) fn conceal_string(error: InputError) -> InputError {
    conceal(error, |_| true)
}

fn conceal(mut error: InputError, is_secret: fn(&str) -> bool) -> InputError {
    if let FoundInput::Value(found) = &mut error.found
        && found.en.starts_with('"')
        && is_secret(&found.en)
    {
        *found = words!("something else");
    }
    // The path of an unknown field ends with its key.
    if let Some(at) = error.path.find([':', '@', '=']) {
        error.path.replace_range(at.., "…");
    }
    InputError { expected: LocalizedText::each(|lang| without_logins(error.expected.get(lang))), ..error }
}
