//! Finds links in what people type and paste.

use super::work::{self, Work};
use crate::scenario::{fragment_of, from_link, lesson_of, link_field};

const SCHEMES: [&str; 5] = ["https://", "http://", "file://", "https%3A", "http%3A"];
/// The fields that name a scenario.
const FIELDS: [&str; 3] = ["s=", "scenario=", "json="];
/// The length from which a word after a link can only be a piece of it.
const PIECE_LEAST: usize = 30;

/// The text of a cell before its first link, and its links. These may also lead to other sites.
pub(super) fn split(cell: &str) -> (&str, Vec<&str>) {
    if FIELDS.iter().any(|field| cell.starts_with(field)) {
        return ("", vec![cell]);
    }
    let (before, mut rest) = cell.split_at(start(cell).unwrap_or(cell.len()));
    let mut links = Vec::new();
    while let Some(from) = start(rest) {
        // A document that is not packed may contain any character.
        let link = if word(&rest[from..]).contains("#json=") { &rest[from..] } else { word(&rest[from..]) };
        links.push(link);
        rest = &rest[from + link.len()..];
    }
    (before, links)
}

/// Whether the beginning of a file is that of a class list: it has links to scenarios, and is no document.
#[must_use]
pub fn is_class_list(head: &str) -> bool {
    !head.trim_start_matches('\u{feff}').trim_start().starts_with('{')
        && split(head).1.into_iter().any(is_ours)
}

/// Whether a link is meant to open a scenario.
pub(super) fn is_ours(link: &str) -> bool {
    let fragment = fragment_of(link).unwrap_or_else(|| link.to_owned());
    fragment.split('&').any(|field| FIELDS.iter().any(|known| field.starts_with(known)))
}

/// Joins the links that a mail program has wrapped. Blank lines replace those that are joined, so that the others keep
/// their numbers.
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

/// The link at the beginning of a text, joined from its pieces, and the text after it.
fn pieces(text: &str) -> (String, &str) {
    let mut link = word(text).to_owned();
    let mut rest = &text[link.len()..];
    loop {
        let next = rest.trim_start_matches([' ', '\r', '\n', '>']);
        let piece = word(next);
        let is_new =
            SCHEMES.iter().any(|scheme| piece.contains(scheme)) || is_ours(piece) && link.contains('#');
        if piece.is_empty() || is_new || piece.contains('@') {
            return (link, rest);
        }
        let after = &next[piece.len()..];
        // A long word that a separator follows is the first cell of a row.
        let is_long = piece.len() >= PIECE_LEAST && !after.starts_with([',', ';', '\t', '|']);
        let is_evident =
            if link.contains('#') { is_long || piece.contains(['&', '=']) } else { is_ours(piece) };
        // A short last piece looks like a name, but only it completes the link.
        if !is_evident && (is_whole(&link) || !is_whole(&format!("{link}{piece}"))) {
            return (link, rest);
        }
        link.push_str(piece);
        rest = after;
    }
}

fn is_whole(link: &str) -> bool {
    let fragment = fragment_of(link).unwrap_or_default();
    let has_lesson = || !fragment.contains("&of=") || lesson_of(&fragment).is_some();
    let has_work = || link_field(&fragment, work::FIELD).is_none_or(|work| Work::unpacked(&work).is_some());
    from_link(&fragment).is_ok_and(|found| found.is_some()) && has_lesson() && has_work()
}

/// The position of the first link in a text.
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

/// The beginning of a text, as far as it can be part of a link.
fn word(text: &str) -> &str {
    &text[..text.find(|letter| !is_in_link(letter)).unwrap_or(text.len())]
}

fn is_in_link(letter: char) -> bool {
    letter.is_ascii_graphic() && !",;|\"<>()[]".contains(letter) || ['\u{ad}', '\u{200b}'].contains(&letter)
}
