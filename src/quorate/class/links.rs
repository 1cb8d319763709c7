//! Extracts scenario links from typed or pasted text.

use super::work::{self, Work};
use crate::scenario::{LINK_MAX, fragment_of, from_link, lesson_of, link_field};

const SCHEMES: [&str; 5] = ["https://", "http://", "file://", "https%3A", "http%3A"];
/// The URL fragment fields that specify a scenario.
const FIELDS: [&str; 3] = ["s=", "scenario=", "json="];
/// The URL fragment fields that may follow the scenario field.
const LATER_FIELDS: [&str; 6] = ["t", "open", "goal", "of", "draft", work::FIELD];
/// The smallest line width, in characters, at which links are assumed to be wrapped.
const WIDTH_LEAST: usize = 30;
/// The length from which a word is trusted to be the end of a line-wrapped link, even if its line contains another
/// link. A shorter word could be a student's name that completes the link by chance.
const TAIL_LEAST: usize = 8;

/// Splits a cell into the text before its first link, and all of its links, including links to other sites.
pub(super) fn split(cell: &str) -> (&str, Vec<&str>) {
    if FIELDS.iter().any(|field| cell.starts_with(field)) {
        return ("", vec![cell]);
    }
    let (before, mut rest) = cell.split_at(start(cell).unwrap_or(cell.len()));
    let mut links = Vec::new();
    while let Some(from) = start(rest) {
        // An uncompressed JSON scenario may contain any character.
        let link = if word(&rest[from..]).contains("#json=") { &rest[from..] } else { word(&rest[from..]) };
        links.push(link);
        rest = &rest[from + link.len()..];
    }
    (before, links)
}

/// Returns whether the start of a file looks like a class list, meaning that it contains scenario links and is not
/// a JSON document.
#[must_use]
pub fn is_class_list(head: &str) -> bool {
    !crate::scenario::unfenced(head.trim_start_matches('\u{feff}')).trim_start().starts_with('{')
        && split(head).1.into_iter().any(is_ours)
}

/// Whether a link is meant to open a scenario.
pub(super) fn is_ours(link: &str) -> bool {
    let fragment = fragment_of(link).unwrap_or_else(|| link.to_owned());
    fragment.split('&').any(|field| FIELDS.iter().any(|known| field.starts_with(known)))
}

/// Rejoins links that an email client has wrapped. Blank lines replace the joined lines, so that line numbers do
/// not change.
pub(super) fn unwrapped(text: &str) -> String {
    let (mut joined, mut rest, mut owed) = (String::with_capacity(text.len()), text, 0);
    loop {
        let (between, from_link) = rest.split_at(start(rest).unwrap_or(rest.len()));
        joined.push_str(&between.replacen('\n', &"\n".repeat(owed + 1), 1));
        if between.contains('\n') {
            owed = 0;
        }
        if from_link.is_empty() {
            return joined;
        }
        let (link, after) = pieces(from_link);
        joined.push_str(&link);
        owed += from_link[..from_link.len() - after.len()].matches('\n').count();
        rest = after;
    }
}

/// Reassembles the wrapped link at the start of `text`, and returns it with the remaining text. The next word could
/// be a name from another row, so a piece is accepted only if it completes the link or adds fields to it.
fn pieces(text: &str) -> (String, &str) {
    let mut link = word(text).to_owned();
    let mut rest = &text[link.len()..];
    let (mut proven, mut after_proven) = (link.len(), rest);
    while link.len() <= LINK_MAX {
        let next = rest.trim_start_matches([' ', '\n', '>']);
        let piece = word(next);
        if piece.is_empty() || piece.contains('@') || is_another(&link, piece) {
            break;
        }
        link.push_str(piece);
        rest = &next[piece.len()..];
        let is_proven = || match is_whole(&link[..proven]) {
            true => adds_fields(&link, proven),
            false => piece.contains('=') || is_tail(&link, piece, rest),
        };
        if is_whole(&link) && is_proven() {
            (proven, after_proven) = (link.len(), rest);
        }
        if piece.len() < WIDTH_LEAST && !piece.contains(['&', '=']) {
            break;
        }
    }
    link.truncate(proven);
    (link, after_proven)
}

/// Whether a word after a link begins a link of its own.
fn is_another(link: &str, word: &str) -> bool {
    let has_fragment = link.trim_end_matches('#').contains('#');
    SCHEMES.iter().any(|scheme| word.contains(scheme)) || is_ours(word) && (has_fragment || is_whole(word))
}

/// Returns whether only additional fields follow the first `known` bytes of `link`.
fn adds_fields(link: &str, known: usize) -> bool {
    let is_field = |field: &str| {
        field
            .split_once('=')
            .is_some_and(|(name, value)| LATER_FIELDS.contains(&name) && !value.contains('='))
    };
    // The last field may be cut in two.
    let last =
        link[..known].rfind(['&', '#']).filter(|place| link[*place..].starts_with('&')).unwrap_or(known);
    link[known..].contains('=') && link[last..].trim_start_matches('&').split('&').all(is_field)
}

/// Returns whether every character of `piece` is needed to complete `link`. Decompression ignores trailing data, so
/// a name could otherwise complete a link that lacks one character.
fn is_tail(link: &str, piece: &str, after: &str) -> bool {
    let is_row = after.lines().next().and_then(start).is_some();
    let letters = piece.trim_end_matches(|last: char| !last.is_ascii_alphanumeric());
    let mut shorter = letters.char_indices().map(|(place, _)| &link[..link.len() - piece.len() + place]);
    (!is_row || piece.len() >= TAIL_LEAST) && !shorter.any(is_whole)
}

fn is_whole(link: &str) -> bool {
    let fragment = fragment_of(link).unwrap_or_else(|| link.to_owned());
    let has_lesson = || !fragment.contains("&of=") || lesson_of(&fragment).is_some();
    let has_work = || link_field(&fragment, work::FIELD).is_none_or(|work| Work::unpacked(&work).is_some());
    from_link(&fragment).is_ok_and(|found| found.is_some()) && has_lesson() && has_work()
}

/// Returns the byte offset of the first link in `text`.
fn start(text: &str) -> Option<usize> {
    let begins = |rest: &str| match rest.strip_prefix('#') {
        Some(_) => is_ours(word(rest)),
        None => SCHEMES.iter().any(|scheme| rest.starts_with(scheme)),
    };
    let (place, first) = text.match_indices(['#', 'h', 'f']).find(|(place, _)| begins(&text[*place..]))?;
    // An address may lack its scheme.
    let site = text[..place].trim_end_matches(is_in_link).len();
    Some(if first == "#" && text[site..place].contains('/') { site } else { place })
}

/// Returns the longest prefix of `text` that can be part of a link.
fn word(text: &str) -> &str {
    &text[..text.find(|letter| !is_in_link(letter)).unwrap_or(text.len())]
}

fn is_in_link(letter: char) -> bool {
    letter.is_ascii_graphic() && !",;|\"<>()[]".contains(letter) || ['\u{ad}', '\u{200b}'].contains(&letter)
}
