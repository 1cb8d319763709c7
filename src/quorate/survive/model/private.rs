//! Recognises addresses, keys and passwords, and keeps them out of error messages.
//!
//! Text that the user typed is private only if it has one of the patterns in [`is_private`]. A word that is known to
//! name a host, as in a system's own files, keeps only its [`public_name`].

use crate::scenario::{FoundInput, InputError, LocalizedText, words};
use std::net::Ipv6Addr;

/// A sequence of at least this many hexadecimal digits is treated as an ID. An IPv4 address in hexadecimal has 8.
const HEX_ID_LENGTH_MIN: usize = 8;

/// A word of at least this length is treated as a key or a Bech32 address.
const KEY_LENGTH_MIN: usize = 32;

/// The shortest hexadecimal ID in typed text, where a shorter one may be a date or a commit. etcd's IDs have 16 digits.
const TYPED_ID_LENGTH_MIN: usize = 16;

/// The lowest port that is recognised. A lower number after a colon is more likely to be minutes or a count.
const PORT_MIN: u16 = 80;

/// The common top-level and private domains. Any other name with two labels is taken to be text, like `us.east`.
const DOMAINS: &str = "com net org io co cn de uk ru jp edu gov cloud local localdomain internal intranet lan corp home svc consul";

/// Whether a typed word is or contains a URL, a login, an IP address, a host with a domain or a port, or a key.
pub(super) fn is_private(word: &str) -> bool {
    let runs = |also: &'static str| word.split(move |c: char| !c.is_alphanumeric() && !also.contains(c));
    let is_id = |run: &str| run.len() >= TYPED_ID_LENGTH_MIN && run.chars().all(|c| c.is_ascii_hexdigit());
    word.contains("://")
        || word.trim_matches(|c: char| !c.is_alphanumeric()).contains('@')
        || has_octets(word, 4)
        || runs(":-").any(|run| ends_with_ipv6(run) && has_digit(run))
        || runs(".-_").any(has_domain)
        || runs(".-_:").any(has_port)
        || runs("").any(is_id)
        || runs("+/=").any(|run| run.is_ascii() && run.len() >= KEY_LENGTH_MIN && has_digit(run))
}

fn has_digit(text: &str) -> bool {
    text.contains(|c: char| c.is_ascii_digit())
}

/// Whether a name has one of the [`DOMAINS`], or a third label. The parts of `v3.5.x` and `8.0.Final` are not labels.
fn has_domain(name: &str) -> bool {
    let labels: Vec<&str> = name.trim_matches('.').split('.').collect();
    labels.windows(2).enumerate().any(|(index, pair)| {
        let last = pair[1].split(['-', '_']).next().unwrap_or_default();
        let is_word = last.len() > 1 && last.starts_with(char::is_alphabetic);
        DOMAINS.split(' ').any(|domain| domain.eq_ignore_ascii_case(last))
            || index > 0 && is_word && pair[0].contains(char::is_alphabetic)
    })
}

fn has_port(text: &str) -> bool {
    text.trim_end_matches(['.', ':']).rsplit_once(':').is_some_and(|(host, port)| {
        host.contains(char::is_alphabetic) && port.parse::<u16>().is_ok_and(|port| port >= PORT_MIN)
    })
}

/// Whether a word is an IPv6 address, perhaps after a prefix or with hyphens, as in `pod-2001-db8--1`.
fn ends_with_ipv6(word: &str) -> bool {
    let tails = word.match_indices(['-', ':']).take(8).map(|(at, _)| &word[at + 1..]);
    tails.chain([word]).any(|tail| tail.replace('-', ":").parse::<Ipv6Addr>().is_ok())
}

/// Returns the part of a host's name that is safe to publish, or `None` if no part is.
pub(in crate::survive) fn public_name(name: &str) -> Option<String> {
    // Commas separate the names on a command line, and backticks quote them in sentences.
    let words =
        name.split(|c: char| c.is_whitespace() || matches!(c, ',' | '`')).filter(|word| !word.is_empty());
    let name = words.map(host_label).collect::<Option<Vec<_>>>()?.join(" ");
    (name.contains(char::is_alphabetic) && name != "localhost" && !has_octets(&name, 3)).then_some(name)
}

/// Removes the scheme, domain, port and path from a word. Returns `None` if the word is an IP address, an ID or a key.
fn host_label(word: &str) -> Option<&str> {
    let (is_url, host) = word.split_once("://").map_or((false, word), |(_, rest)| (true, rest));
    let is_key = |run: &str| run.len() >= KEY_LENGTH_MIN;
    if has_octets(host, 3)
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
    let is_id = |run: &str| run.len() >= HEX_ID_LENGTH_MIN && has_digit(run);
    let is_address = label.split(|c: char| !c.is_ascii_hexdigit()).any(is_id) || ends_with_ipv6(label);
    (!is_address).then_some(label)
}

/// Whether `count` octets follow each other, as in `10.0.0.1`, `ip-10-0-0-1` and `node_168_1_20`.
fn has_octets(text: &str, count: usize) -> bool {
    text.split(|c: char| !c.is_ascii_digit() && !matches!(c, '.' | '-' | '_' | ' ')).any(|run| {
        let octets: Vec<bool> =
            run.split(['.', '-', '_', ' ']).map(|part| part.parse::<u8>().is_ok()).collect();
        octets.windows(count).any(|parts| !parts.contains(&false))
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
