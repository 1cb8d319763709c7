//! Lists of names in a sentence.

use crate::scenario::{Words, words};

/// The most names that a list spells out.
pub(in crate::survive) const NAMES_MAX: usize = 4;

/// A name, which is the same in every language.
pub(in crate::survive) fn name(name: &str) -> Words {
    Words::each(|_| name.to_owned())
}

/// The names before the last, and the last. In a long list, the last stands for all that are left out.
fn split(mut names: Vec<Words>) -> (Option<Words>, Words) {
    if names.len() > NAMES_MAX {
        let count = names.len() - (NAMES_MAX - 1);
        names.truncate(NAMES_MAX - 1);
        names.push(words!("{count} more", count));
    }
    let last = names.pop().unwrap_or_default();
    let joined = |lang: crate::model::Lang| {
        names.iter().map(|name| name.get(lang)).collect::<Vec<_>>().join(lang.marks().list)
    };
    ((!names.is_empty()).then(|| Words::each(joined)), last)
}

/// "a, b and c".
pub(in crate::survive) fn all_of(names: Vec<Words>) -> Words {
    match split(names) {
        (Some(first), last) => words!("{first} and {last}", first, last),
        (None, only) => only,
    }
}

/// "a, b or c".
pub(in crate::survive) fn one_of(names: Vec<Words>) -> Words {
    let is_long = names.len() > NAMES_MAX;
    match split(names) {
        (Some(first), last) if is_long => words!("{first} or one of {last}", first, last),
        (Some(first), last) => words!("{first} or {last}", first, last),
        (None, only) => only,
    }
}

/// "a, then b, then c".
pub(in crate::survive) fn in_turn(names: Vec<Words>) -> Words {
    if names.len() > NAMES_MAX {
        let (count, first) = (names.len(), names[0].clone());
        return words!("{count} nodes one by one, starting with {first}", count, first);
    }
    let then = |first: Words, next: Words| words!("{first}, then {next}", first, next);
    names.into_iter().reduce(then).unwrap_or_default()
}

/// One sentence after another, which may be empty.
pub(in crate::survive) fn then(first: Words, second: Words) -> Words {
    Words::each(|lang| [first.get(lang), second.get(lang)].join(lang.marks().space).trim().to_owned())
}
