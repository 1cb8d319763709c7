//! Finds the terms that a query may stand for, allowing for typos, unfinished words, and missing or extra spaces.

use super::text::{self, is_chinese};
use std::collections::BTreeMap;
use std::ops::Range;

/// The maximum query length in characters. The rest is ignored.
pub(super) const LENGTH_MAX: usize = 200;
/// The maximum number of words that are joined into a compound or split from one.
const COMPOUND_WORDS_MAX: usize = 4;
/// The factor by which a match's score is multiplied if the query word had to be completed or spell-corrected.
const GUESS_CONFIDENCE: f64 = 0.6;

/// A word or a pair of Chinese characters that occurs in the index.
pub(super) struct IndexedWord {
    pub term: String,
    /// Whether the word occurs in a label, such as a title or topic. Only these words are used to correct typos, so
    /// that unrelated queries find nothing.
    pub is_in_title_or_topic: bool,
}

pub(super) type Dictionary = BTreeMap<String, IndexedWord>;

/// An index term that a range of the query's words or characters may stand for.
pub(super) struct CandidateTerm {
    pub term: String,
    pub query_range: Range<usize>,
    pub confidence: f64,
}

/// A query as a sequence of units, which are words and Chinese characters.
#[derive(Default)]
pub(super) struct Query {
    /// The length in words of each token of the query, which is 1 for a word and 0.5 for a Chinese character.
    pub token_sizes_in_words: Vec<f64>,
    pub candidate_terms: Vec<CandidateTerm>,
}

impl Query {
    pub(super) fn parse(typed: &str, known: &Dictionary) -> Self {
        let mut words = Vec::new();
        for word in text::words(&typed.chars().take(LENGTH_MAX).collect::<String>()) {
            // A compound such as "splitbrain" is split unless it is more likely a typo.
            let may_split =
                word.is_ascii() && (is_known(&word, known) || complete_or_correct(&word, known).is_empty());
            let parts = may_split.then(|| split_compound(&word, COMPOUND_WORDS_MAX, known)).flatten();
            words.extend(parts.unwrap_or_else(|| vec![word]));
        }
        let (mut query, mut starts) = (Self::default(), Vec::new());
        for (last, word) in words.iter().enumerate() {
            starts.push(query.token_sizes_in_words.len());
            query.push_word(word, known);
            // "request vote" also stands for "RequestVote".
            for first in (last + 1).saturating_sub(COMPOUND_WORDS_MAX)..last {
                let joined = words[first..=last].concat();
                if joined.is_ascii() {
                    query.add_candidates(
                        text::index_terms(&joined),
                        starts[first]..query.token_sizes_in_words.len(),
                        1.0,
                    );
                }
            }
        }
        query
    }

    fn push_word(&mut self, word: &str, known: &Dictionary) {
        let (start, terms) = (self.token_sizes_in_words.len(), text::index_terms(word));
        let Some(first) = terms.first() else { return };
        if first.starts_with(is_chinese) {
            self.token_sizes_in_words.extend(word.chars().map(|_| 0.5));
        } else {
            self.token_sizes_in_words.push(1.0);
        }
        let end = self.token_sizes_in_words.len();
        for (unit, term) in (start..).zip(terms) {
            self.add_candidates(vec![term], unit..end.min(unit + 2), 1.0);
        }
        if end == start + 1 {
            self.add_candidates(complete_or_correct(word, known), start..end, GUESS_CONFIDENCE);
        }
    }

    fn add_candidates(&mut self, terms: Vec<String>, units: Range<usize>, confidence: f64) {
        self.candidate_terms.extend(terms.into_iter().map(|term| CandidateTerm {
            term,
            query_range: units.clone(),
            confidence,
        }));
    }
}

/// Whether some form of a word is indexed, or the word is ignored.
fn is_known(word: &str, known: &Dictionary) -> bool {
    text::index_terms(word).iter().all(|term| known.values().any(|other| other.term == *term))
}

/// Returns the terms of the completions of `word`. Falls back to spelling corrections if the word is unknown and
/// has no completions.
fn complete_or_correct(word: &str, known: &Dictionary) -> Vec<String> {
    let select = |fits: &dyn Fn(&str, &IndexedWord) -> bool| -> Vec<String> {
        known.iter().filter(|(text, it)| fits(text, it)).map(|(_, it)| it.term.clone()).collect()
    };
    if !word.is_ascii() {
        return select(&|other, _| other.contains(word));
    }
    if is_known(word, known) {
        return select(&|other, it| word.len() > 4 && it.is_in_title_or_topic && other.starts_with(word));
    }
    let mut found = select(&|other, _| other.starts_with(word));
    for edits in 1..=(word.len() / 4).min(2) {
        if found.is_empty() {
            found = select(&|other, it| it.is_in_title_or_topic && is_typo(word, other, edits));
        }
    }
    found
}

/// Whether `typed` is a plausible misspelling of `word`. Replacing a letter of a short word usually gives another word.
fn is_typo(typed: &str, word: &str, edits: usize) -> bool {
    let has_no_other_letters = || typed.chars().all(|letter| word.contains(letter));
    word.len() > 3
        && typed.len().abs_diff(word.len()) <= edits
        && (typed.len() > 6 || typed.bytes().next() == word.bytes().next())
        && (typed.len() > 4 || has_no_other_letters())
        && strsim::osa_distance(typed, word) <= edits
}

/// Splits an ASCII word into two to `most` words that occur in labels. The last may be an ignored word instead.
fn split_compound(word: &str, most: usize, known: &Dictionary) -> Option<Vec<String>> {
    let is_part = |part: &str| {
        let is_long = part.len() > 2 || part.parse::<u8>().is_ok() && word.parse::<u64>().is_err();
        is_long && known.get(part).is_some_and(|it| it.is_in_title_or_topic)
    };
    if most < 2 || known.get(word).is_some_and(|it| it.is_in_title_or_topic) {
        return None;
    }
    (1..word.len()).rev().map(|at| word.split_at(at)).filter(|(head, _)| is_part(head)).find_map(
        |(head, tail)| {
            let mut parts = if is_part(tail) || tail.len() > 2 && text::index_terms(tail).is_empty() {
                vec![tail.to_owned()]
            } else {
                split_compound(tail, most - 1, known)?
            };
            parts.insert(0, head.to_owned());
            Some(parts)
        },
    )
}
