//! Notes above the search results, which say that a protocol is not simulated or that a topic is covered by a view.

use super::query::LENGTH_MAX;
use super::text::{self, is_chinese};
use crate::model::{Lang, said};
use crate::scenario::find;

/// The minimum length at which an incomplete or misspelled name is still recognised.
const FUZZY_MATCH_LENGTH_MIN: usize = 9;
const LOGICAL_CLOCK_NAMES: &str = "Lamport clock, Lamport's clock, Lamport timestamp, logical clock, logical time, vector clock, \
                      Lamport 时钟, Lamport 时间戳, 兰伯特时钟, 逻辑时钟, 向量时钟, 矢量时钟";

/// Returns the sentences to show above the results of a query.
#[must_use]
pub fn search_notes(query: &str, lang: Lang) -> Vec<String> {
    let absence = |(nearest, names): (&str, &str)| {
        let chinese = names.split(", ").find(|name| lang == Lang::Zh && name.contains(is_chinese));
        let (name, nearest) = (chinese.or(names.split(", ").next())?, find(nearest)?);
        let (title, protocol) = (nearest.title.get(lang), nearest.spec().name.get(lang));
        Some(said!(
            lang,
            "Quorate does not simulate {name}. The closest scenario is “{title}” ({protocol}).",
            name,
            title,
            protocol
        ))
    };
    let clocks = mentions(query, LOGICAL_CLOCK_NAMES).then(|| {
        said!(
            lang,
            "The playground can label the events of a short run with logical clocks. Play a scenario, choose \
             “Sequence”, and change “No clocks” to “Lamport clocks” or “Vector clocks”."
        )
    });
    unsupported_protocols_in(query).filter_map(absence).chain(clocks).collect()
}

/// Returns the closest scenario and the names of each unsupported protocol that a query mentions.
pub(super) fn unsupported_protocols_in(query: &str) -> impl Iterator<Item = (&'static str, &'static str)> {
    let all = text::content_lines(include_str!("absent.list")).filter_map(|line| line.split_once(": "));
    all.filter(|(_, names)| mentions(query, names))
}

/// Whether adjacent words of a query spell one of these comma-separated names. This is stricter than the ranked search,
/// for which "is Paxos fast" and "Fast Paxos" are the same.
fn mentions(query: &str, names: &str) -> bool {
    let words = text::words(&query.chars().take(LENGTH_MAX).collect::<String>());
    names.split(", ").map(text::words).any(|parts| {
        let name = parts.concat();
        if !name.is_ascii() {
            return words.concat().contains(&name);
        }
        let mut phrases =
            (1..=parts.len() + 1).flat_map(|count| words.windows(count)).map(<[String]>::concat);
        phrases.any(|typed| {
            let is_distinct =
                typed.len() >= FUZZY_MATCH_LENGTH_MIN && (parts.len() == 1 || !parts[0].starts_with(&typed));
            let is_typo =
                || typed.chars().next() == name.chars().next() && strsim::osa_distance(&typed, &name) == 1;
            typed == name || is_distinct && (name.starts_with(&typed) || is_typo())
        })
    })
}
