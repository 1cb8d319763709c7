//! Extracts scenario links from typed or pasted text.

use super::work::{self, StudentWork};
use crate::scenario::{LINK_MAX, fragment_of, from_link, lesson_of, link_param};

const URL_SCHEMES: [&str; 5] = ["https://", "http://", "file://", "https%3A", "http%3A"];
/// The URL fragment fields that specify a scenario.
const SCENARIO_FIELDS: [&str; 3] = ["s=", "scenario=", "json="];
/// The URL fragment fields that may follow the scenario field.
const TRAILING_LINK_FIELDS: [&str; 6] = ["t", "open", "goal", "of", "draft", work::WORK_LINK_FIELD];
/// The smallest line width, in characters, at which links are assumed to be wrapped.
const WRAP_WIDTH_MIN: usize = 30;
/// The length from which a word is trusted to be the end of a line-wrapped link, even if its line contains another
/// link. A shorter word could be a student's name that completes the link by chance.
const WRAPPED_LINK_TAIL_LEN_MIN: usize = 8;

/// Splits a cell into the text before its first link, and all of its links, including links to other sites.
pub(super) fn extract_links(cell: &str) -> (&str, Vec<&str>) {
    if SCENARIO_FIELDS.iter().any(|field| cell.starts_with(field)) {
        return ("", vec![cell]);
    }
    let (before, mut rest) = cell.split_at(find_link_start(cell).unwrap_or(cell.len()));
    let mut links = Vec::new();
    while let Some(from) = find_link_start(rest) {
        // An uncompressed JSON scenario may contain any character.
        let link = if leading_link_chars(&rest[from..]).contains("#json=") {
            &rest[from..]
        } else {
            leading_link_chars(&rest[from..])
        };
        links.push(link);
        rest = &rest[from + link.len()..];
    }
    (before, links)
}

/// Returns whether the start of a file looks like a class list, meaning that it contains scenario links and is not
/// a JSON document.
#[must_use]
pub fn is_class_list(head: &str) -> bool {
    !crate::scenario::standard_json(head).trim_start().starts_with('{')
        && extract_links(head).1.into_iter().any(is_scenario_link)
}

/// Whether a link is meant to open a scenario.
pub(super) fn is_scenario_link(link: &str) -> bool {
    let fragment = fragment_of(link).unwrap_or_else(|| link.to_owned());
    fragment.split('&').any(|field| SCENARIO_FIELDS.iter().any(|known| field.starts_with(known)))
}

/// Rejoins links that an email client has wrapped. Blank lines replace the joined lines, so that line numbers do
/// not change.
pub(super) fn join_wrapped_links(text: &str) -> String {
    let (mut joined, mut rest, mut removed_newlines) = (String::with_capacity(text.len()), text, 0);
    loop {
        let (between, from_link) = rest.split_at(find_link_start(rest).unwrap_or(rest.len()));
        joined.push_str(&between.replacen('\n', &"\n".repeat(removed_newlines + 1), 1));
        if between.contains('\n') {
            removed_newlines = 0;
        }
        if from_link.is_empty() {
            return joined;
        }
        let (link, after) = reassemble_link(from_link);
        joined.push_str(&link);
        removed_newlines += from_link[..from_link.len() - after.len()].matches('\n').count();
        rest = after;
    }
}

/// Reassembles the wrapped link at the start of `text`, and returns it with the remaining text. The next word could
/// be a name from another row, so a piece is accepted only if it completes the link or adds fields to it.
fn reassemble_link(text: &str) -> (String, &str) {
    let mut link = leading_link_chars(text).to_owned();
    let mut rest = &text[link.len()..];
    let (mut proven, mut after_proven) = (link.len(), rest);
    while link.len() <= LINK_MAX {
        let next = rest.trim_start_matches([' ', '\n', '>']);
        let piece = leading_link_chars(next);
        if piece.is_empty() || piece.contains('@') || starts_new_link(&link, piece) {
            break;
        }
        link.push_str(piece);
        rest = &next[piece.len()..];
        let is_proven = || match is_complete_link(&link[..proven]) {
            true => suffix_only_adds_url_fields(&link, proven),
            false => piece.contains('=') || is_needed_to_complete_link(&link, piece, rest),
        };
        if is_complete_link(&link) && is_proven() {
            (proven, after_proven) = (link.len(), rest);
        }
        if piece.len() < WRAP_WIDTH_MIN && !piece.contains(['&', '=']) {
            break;
        }
    }
    link.truncate(proven);
    (link, after_proven)
}

/// Whether a word after a link begins a link of its own.
fn starts_new_link(link: &str, word: &str) -> bool {
    let has_fragment = link.trim_end_matches('#').contains('#');
    URL_SCHEMES.iter().any(|scheme| word.contains(scheme))
        || is_scenario_link(word) && (has_fragment || is_complete_link(word))
}

/// Returns whether only additional fields follow the first `known` bytes of `link`.
fn suffix_only_adds_url_fields(link: &str, known: usize) -> bool {
    let is_field = |field: &str| {
        field
            .split_once('=')
            .is_some_and(|(name, value)| TRAILING_LINK_FIELDS.contains(&name) && !value.contains('='))
    };
    // The last field may be cut in two.
    let last =
        link[..known].rfind(['&', '#']).filter(|offset| link[*offset..].starts_with('&')).unwrap_or(known);
    link[known..].contains('=') && link[last..].trim_start_matches('&').split('&').all(is_field)
}

/// Returns whether every character of `piece` is needed to complete `link`. Decompression ignores trailing data, so
/// a name could otherwise complete a link that lacks one character.
fn is_needed_to_complete_link(link: &str, piece: &str, after: &str) -> bool {
    let is_row = after.lines().next().and_then(find_link_start).is_some();
    let letters = piece.trim_end_matches(|last: char| !last.is_ascii_alphanumeric());
    let mut shorter = letters.char_indices().map(|(offset, _)| &link[..link.len() - piece.len() + offset]);
    (!is_row || piece.len() >= WRAPPED_LINK_TAIL_LEN_MIN) && !shorter.any(is_complete_link)
}

fn is_complete_link(link: &str) -> bool {
    let fragment = fragment_of(link).unwrap_or_else(|| link.to_owned());
    let has_lesson = || !fragment.contains("&of=") || lesson_of(&fragment).is_some();
    let has_work = || {
        link_param(&fragment, work::WORK_LINK_FIELD).is_none_or(|work| StudentWork::unpacked(&work).is_some())
    };
    from_link(&fragment).is_ok_and(|found| found.is_some()) && has_lesson() && has_work()
}

/// Returns the byte offset of the first link in `text`.
fn find_link_start(text: &str) -> Option<usize> {
    let begins = |rest: &str| match rest.strip_prefix('#') {
        Some(_) => is_scenario_link(leading_link_chars(rest)),
        None => URL_SCHEMES.iter().any(|scheme| rest.starts_with(scheme)),
    };
    let (offset, first) = text.match_indices(['#', 'h', 'f']).find(|(offset, _)| begins(&text[*offset..]))?;
    // An address may lack its scheme.
    let site = text[..offset].trim_end_matches(is_link_char).len();
    Some(if first == "#" && text[site..offset].contains('/') { site } else { offset })
}

/// Returns the longest prefix of `text` that can be part of a link.
fn leading_link_chars(text: &str) -> &str {
    &text[..text.find(|letter| !is_link_char(letter)).unwrap_or(text.len())]
}

fn is_link_char(letter: char) -> bool {
    letter.is_ascii_graphic() && !",;|\"<>()[]".contains(letter) || ['\u{ad}', '\u{200b}'].contains(&letter)
}
