//! `quorate list`, and suggestions for mistyped scenario names.

use super::{CliError, print_diagnostic, table};
use crate::lookup::{items, search, search_notes};
use crate::model::{Lang, said};
use std::io::Write;
use strsim::normalized_damerau_levenshtein as likeness;

/// The number of names to suggest for a mistyped name.
const SUGGESTION_COUNT: usize = 3;
/// The minimum similarity to a known name, from 0 to 1, at which a word is treated as a typo.
const SIMILARITY_MIN: f64 = 0.5;

/// Prints the names and titles of the built-in scenarios that match `query`, best match first. Notes about the
/// search go to standard error.
pub(super) fn print(query: &str, lang: Lang, out: &mut impl Write) -> Result<(), CliError> {
    search_notes(query, lang).iter().for_each(|note| print_diagnostic(note));
    let rows: Vec<_> =
        search(query, lang).into_iter().map(|item| vec![item.name, item.title.to_owned()]).collect();
    if rows.is_empty() {
        let offer = suggest_names(query, lang);
        return Err(CliError::Input(said!(lang, "no scenario matches “{query}”; {offer}.", query, offer)));
    }
    table::print(&rows, 2, out)
}

/// Returns a hint that lists the scenario names most similar to `word`. Both the full names and their parts on
/// either side of the `/` are compared.
pub(super) fn suggest_names(word: &str, lang: Lang) -> String {
    // Truncate the word, because a very long word is not a typo and would be slow to compare.
    let word: String = word.to_lowercase().chars().take(100).collect();
    let score =
        |name: &str| name.split('/').chain([name]).map(|part| likeness(&word, part)).fold(0.0, f64::max);
    let mut names: Vec<_> = items(lang).into_iter().map(|item| (score(&item.name), item.name)).collect();
    names.sort_by(|one, other| other.0.total_cmp(&one.0));
    if names.first().is_none_or(|(best, _)| *best < SIMILARITY_MIN) {
        return said!(lang, "run `quorate list` to see all names");
    }
    let names = names.into_iter().take(SUGGESTION_COUNT).map(|(_, name)| name).collect::<Vec<_>>().join(", ");
    said!(lang, "similar names: {names}", names)
}
