//! `quorate list`, and the names that are near a mistyped one.

use super::{Failure, table};
use crate::model::{Lang, said};
use crate::scenario::{exercises, gallery};
use crate::survive::{FAMILY, READY};
use std::io::Write;
use strsim::normalized_damerau_levenshtein as likeness;

/// The number of names that are offered for a mistyped one.
const OFFERED: usize = 3;
/// The share of a word that must fit some name, for it to be taken as mistyped.
const LIKENESS_LEAST: f64 = 0.5;

/// Each name that stands for a scenario, with its title.
fn named(lang: Lang) -> Vec<(String, &'static str)> {
    let scenarios = gallery().iter().map(|(name, scenario)| ((*name).to_owned(), scenario.title.get(lang)));
    scenarios
        .chain(exercises::names(lang))
        .chain(READY.iter().map(|ready| (format!("{FAMILY}{}", ready.id), ready.name.get(lang))))
        .collect()
}

/// Prints the names and titles that contain a word.
pub(super) fn print(word: &str, lang: Lang, out: &mut impl Write) -> Result<(), Failure> {
    let has_word = |text: &String| text.to_lowercase().contains(&word.to_lowercase());
    let rows = named(lang).into_iter().map(|(name, title)| vec![name, title.to_owned()]);
    let rows: Vec<_> = rows.filter(|row| row.iter().any(has_word)).collect();
    if rows.is_empty() {
        let offer = offer(word, lang);
        return Err(Failure::Input(said!(lang, "no name or title contains “{word}”; {offer}.", word, offer)));
    }
    table::print(&rows, 2, out)
}

/// A clause with the names that are most like a word, as a whole or in one of their two parts.
pub(super) fn offer(word: &str, lang: Lang) -> String {
    // A long word is no mistyped name, and would take long to compare.
    let word: String = word.to_lowercase().chars().take(100).collect();
    let score =
        |name: &str| name.split('/').chain([name]).map(|part| likeness(&word, part)).fold(0.0, f64::max);
    let mut names: Vec<_> = named(lang).into_iter().map(|(name, _)| (score(&name), name)).collect();
    names.sort_by(|one, other| other.0.total_cmp(&one.0));
    if names.first().is_none_or(|(best, _)| *best < LIKENESS_LEAST) {
        return said!(lang, "run `quorate list` to see all names");
    }
    let names = names.into_iter().take(OFFERED).map(|(_, name)| name).collect::<Vec<_>>().join(", ");
    said!(lang, "similar names: {names}", names)
}
