//! The error for an invalid history file, with a line number and a localised message.

use crate::model::{Lang, said};
use crate::scenario::{LocalizedText, excerpt, words};
use std::fmt;

/// An error from parsing a history. The previously opened document stays open.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BadHistory {
    /// The 1-based line number, or `None` if the error concerns the whole file.
    pub line: Option<u32>,
    /// What is wrong and what was expected, without a final full stop.
    pub why: LocalizedText,
}

impl BadHistory {
    pub(super) fn at_line(line: u32, why: LocalizedText) -> Self {
        Self { line: Some(line), why }
    }

    pub(super) fn for_whole_file(why: LocalizedText) -> Self {
        Self { line: None, why }
    }

    /// Adds a hint that the file may be truncated, for an error on a last line that has no line break.
    pub(super) fn with_truncation_hint(self) -> Self {
        Self {
            why: words!(
                "{why}. The file ends in the middle of this line, so it may be truncated",
                why = self.why
            ),
            ..self
        }
    }

    /// Formats the error as a sentence in the given language.
    #[must_use]
    pub fn sentence(&self, lang: Lang) -> String {
        let why = self.why.get(lang);
        match self.line {
            Some(line) => said!(lang, "Line {line}: {why}.", line, why),
            None => said!(lang, "{why}.", why),
        }
    }
}

/// Formats the error in English.
impl fmt::Display for BadHistory {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.sentence(Lang::En))
    }
}

impl std::error::Error for BadHistory {}

/// Creates an "expected X, found Y" error for a line.
pub(super) fn expected(line: u32, what: impl Into<LocalizedText>, found: &str) -> BadHistory {
    BadHistory::at_line(
        line,
        words!("expected {what}, found {found}", what = what.into(), found = quoted(found)),
    )
}

/// Returns the beginning of `text` in backticks.
pub(super) fn quoted(text: &str) -> String {
    format!("`{}`", excerpt(text))
}
