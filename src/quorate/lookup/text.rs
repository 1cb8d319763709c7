//! Splits English and Chinese text into terms: the stems of words, and pairs of adjacent Chinese characters.

use std::collections::BTreeMap;
use std::sync::LazyLock;

/// Marks the words that are ignored in `synonyms.list`.
const STOP_WORD_MARKER: &str = "-";
/// The length of the longest Chinese word in `synonyms.list`, in characters.
const SYNONYM_CHARS_MAX: usize = 5;

/// Maps the stem of each word in `synonyms.list` to the word that replaces it.
static SYNONYMS: LazyLock<BTreeMap<String, &str>> = LazyLock::new(|| {
    let mut synonyms = BTreeMap::new();
    for (first, others) in
        content_lines(include_str!("synonyms.list")).filter_map(|line| line.split_once(' '))
    {
        for word in others.split(' ') {
            // Ignoring "based" must not hide "BASE", which has the same stem.
            synonyms.insert(if first == STOP_WORD_MARKER { word.to_owned() } else { stem(word) }, first);
        }
    }
    synonyms
});

/// Returns the lines of a vocabulary file, skipping comments and empty lines.
pub(super) fn content_lines(file: &str) -> impl Iterator<Item = &str> {
    file.lines().filter(|line| !line.is_empty() && !line.starts_with('#'))
}

pub(super) fn is_chinese(letter: char) -> bool {
    ('\u{3400}'..='\u{9fff}').contains(&letter)
}

/// Splits a text into lower-case words and runs of Chinese characters. Chinese synonyms become words of their own.
pub(super) fn words(text: &str) -> Vec<String> {
    let (mut spaced, mut rest, mut was_chinese) = (String::new(), text, false);
    while let Some(letter) = rest.chars().next() {
        let run = rest.char_indices().take(SYNONYM_CHARS_MAX).take_while(|(_, next)| is_chinese(*next));
        let prefixes = run.map(|(at, last)| &rest[..at + last.len_utf8()]);
        if let Some(word) = prefixes.filter(|word| SYNONYMS.contains_key(*word)).last() {
            spaced.extend([" ", word, " "]);
            rest = &rest[word.len()..];
            continue;
        }
        if std::mem::replace(&mut was_chinese, is_chinese(letter)) != is_chinese(letter) {
            spaced.push(' ');
        }
        spaced.push(match letter {
            // Chinese input methods can produce full-width ASCII.
            '！'..='～' => char::from((letter as u32 - 0xfee0) as u8),
            _ => letter,
        });
        rest = &rest[letter.len_utf8()..];
    }
    let words = spaced.split(|letter: char| !letter.is_alphanumeric());
    words.flat_map(split_figure_number).filter(|word| !word.is_empty()).map(str::to_ascii_lowercase).collect()
}

/// Separates the number from "fig7" or "Figure8", which would otherwise be taken for a typo.
fn split_figure_number(word: &str) -> [&str; 2] {
    let head = word.trim_end_matches(|letter: char| letter.is_ascii_digit());
    let is_figure = ["fig", "figure"].iter().any(|name| head.eq_ignore_ascii_case(name));
    if is_figure { [head, &word[head.len()..]] } else { [word, ""] }
}

/// Returns the numbers of the figures that a text cites, as in "Figure 7", "fig. 7" or "图 7".
pub(super) fn cited_figures(text: &str) -> Vec<u32> {
    let terms: Vec<_> = words(text).iter().flat_map(|word| index_terms(word)).collect();
    let cited = terms.windows(2).filter(|pair| pair[0] == stem("figure") || pair[0] == "图");
    cited.filter_map(|pair| pair[1].parse().ok()).collect()
}

/// Returns the index terms for a word produced by [`words`]. A stop word has no terms, and only a run of Chinese
/// characters can have several.
pub(super) fn index_terms(word: &str) -> Vec<String> {
    let own = stem(word);
    let singular = word.strip_suffix('s').filter(|rest| rest.len() > 2).unwrap_or(word);
    if [word, singular].iter().any(|form| SYNONYMS.get(*form) == Some(&STOP_WORD_MARKER)) {
        Vec::new()
    } else if let Some(synonym) = SYNONYMS.get(&own).filter(|synonym| **synonym != STOP_WORD_MARKER) {
        vec![stem(synonym)]
    } else if word.chars().nth(1).is_some_and(is_chinese) {
        word.chars().zip(word.chars().skip(1)).map(|(one, next)| String::from_iter([one, next])).collect()
    } else {
        vec![own]
    }
}

/// Removes English suffixes, so that "linearizable" and "linearisability" have the same stem.
fn stem(word: &str) -> String {
    /// The stemming steps, as (minimum stem length, suffixes). Each step removes the first suffix that leaves a
    /// long enough stem.
    const STEMMING_STEPS: [(usize, &[&str]); 4] = [
        (3, &["ing", "ed", "s"]),
        (5, &["ly", "ment"]),
        (3, &["e", "y"]),
        (4, &["abilit", "abl", "ation", "at", "ion", "enc", "ent", "anc", "ant", "iti", "it", "i"]),
    ];
    if !word.bytes().all(|letter| letter.is_ascii_lowercase()) {
        return word.to_owned();
    }
    let mut stem = word.replace("iz", "is");
    for (least, suffixes) in STEMMING_STEPS {
        let fits = |suffix: &&&str| stem.len() >= least + suffix.len() && stem.ends_with(**suffix);
        let removed = suffixes.iter().find(fits).map_or(0, |suffix| suffix.len());
        stem.truncate(stem.len() - removed);
        // "committed" doubles its last consonant.
        if matches!(stem.as_bytes(), [_, _, .., one, other] if one == other) {
            stem.pop();
        }
    }
    stem
}
