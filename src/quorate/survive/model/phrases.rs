//! Formats lists of names for use in sentences.

use crate::scenario::{LocalizedText, words};

/// The maximum number of names that a list shows before it is abbreviated.
pub(in crate::survive) const NAMES_MAX: usize = 4;

/// Wraps a name as text that is the same in every language.
pub(in crate::survive) fn untranslated(name: &str) -> LocalizedText {
    LocalizedText::each(|_| name.to_owned())
}

/// Returns all but the last name joined by commas, and the last name. A long list is abbreviated, so that it ends
/// with "N more".
fn join_all_but_last(mut names: Vec<LocalizedText>) -> (Option<LocalizedText>, LocalizedText) {
    if names.len() > NAMES_MAX {
        let count = names.len() - (NAMES_MAX - 1);
        names.truncate(NAMES_MAX - 1);
        names.push(words!("{count} more", count));
    }
    let last = names.pop().unwrap_or_default();
    let joined = |lang: crate::model::Lang| {
        names.iter().map(|name| name.get(lang)).collect::<Vec<_>>().join(lang.marks().list)
    };
    ((!names.is_empty()).then(|| LocalizedText::each(joined)), last)
}

/// Formats names as "a, b and c".
pub(in crate::survive) fn join_with_and(names: Vec<LocalizedText>) -> LocalizedText {
    match join_all_but_last(names) {
        (Some(first), last) => words!("{first} and {last}", first, last),
        (None, only) => only,
    }
}

/// Like [`join_with_and`], for names that are the same in every language.
pub(in crate::survive) fn join_names(names: impl Iterator<Item = impl AsRef<str>>) -> LocalizedText {
    join_with_and(names.map(|name| untranslated(name.as_ref())).collect())
}

/// Formats names as "a, b or c".
pub(in crate::survive) fn join_with_or(names: Vec<LocalizedText>) -> LocalizedText {
    let is_long = names.len() > NAMES_MAX;
    match join_all_but_last(names) {
        (Some(first), last) if is_long => words!("{first} or one of {last}", first, last),
        (Some(first), last) => words!("{first} or {last}", first, last),
        (None, only) => only,
    }
}

/// Formats names as "a, then b, then c".
pub(in crate::survive) fn join_with_then(names: Vec<LocalizedText>) -> LocalizedText {
    if names.len() > NAMES_MAX {
        let (count, first) = (names.len(), names[0].clone());
        return words!("{count} nodes one by one, starting with {first}", count, first);
    }
    let then = |first: LocalizedText, next: LocalizedText| words!("{first}, then {next}", first, next);
    names.into_iter().reduce(then).unwrap_or_default()
}

/// Concatenates two sentences, either of which may be empty.
pub(in crate::survive) fn join_sentences(first: LocalizedText, second: LocalizedText) -> LocalizedText {
    LocalizedText::each(|lang| [first.get(lang), second.get(lang)].join(lang.marks().space).trim().to_owned())
}
