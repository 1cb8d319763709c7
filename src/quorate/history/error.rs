//! Why a file was refused as a history: one sentence with the line, in any language.

use crate::model::{Lang, Text, said};
use crate::scenario::{Words, excerpt, words};
use std::fmt;

/// The refusal of a history. The previously opened document stays open.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BadHistory {
    /// The line, from 1; `None` for the file as a whole.
    pub line: Option<u32>,
    /// The mistake and the expected value, without a full stop.
    pub why: Words,
}

impl BadHistory {
    /// A refusal that concerns a line.
    pub(super) fn at(line: u32, why: Words) -> Self {
        Self { line: Some(line), why }
    }

    /// A refusal that concerns the whole file.
    pub(super) fn whole(why: Words) -> Self {
        Self { line: None, why }
    }

    /// The same refusal of a last line that has no line break.
    pub(super) fn unended(self) -> Self {
        Self {
            why: words!(
                "{why}. The file ends in the middle of this line, so it may be truncated",
                why = self.why
            ),
            ..self
        }
    }

    /// The refusal as a sentence.
    #[must_use]
    pub fn sentence(&self, lang: Lang) -> String {
        let why = self.why.get(lang);
        match self.line {
            Some(line) => said!(lang, "Line {line}: {why}.", line, why),
            None => said!(lang, "{why}.", why),
        }
    }
}

/// The sentence in English.
impl fmt::Display for BadHistory {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.sentence(Lang::En))
    }
}

impl std::error::Error for BadHistory {}

/// The refusal of a line that has something else than expected.
pub(super) fn expected(line: u32, what: Text, found: &str) -> BadHistory {
    BadHistory::at(line, words!("expected {what}, found {found}", what, found = quoted(found)))
}

/// The beginning of a text, in backticks.
pub(super) fn quoted(text: &str) -> String {
    format!("`{}`", excerpt(text))
}
