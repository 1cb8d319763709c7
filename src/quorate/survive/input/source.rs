//! Removes terminal and editor artefacts from input text, and splits it into numbered lines.

use crate::scenario::{FoundInput, InputError, LocalizedText, excerpt_for_error, words};
use std::borrow::Cow;

/// A line of input, or a part of one, with its line number.
#[derive(Clone, Copy)]
pub(in crate::survive) struct InputLine<'a> {
    /// The number of the line, from 1.
    pub number: usize,
    /// The text of the line, or the part of it that is being parsed.
    pub text: &'a str,
}

impl<'a> InputLine<'a> {
    /// The error for this line. It shows at most the name of a setting, because values may be private.
    pub(crate) fn to_error(self, expected: LocalizedText) -> InputError {
        let is_name = |key: &str| {
            let stem = key.trim_end_matches(|c: char| c.is_ascii_digit()).trim_end_matches('.');
            !stem.is_empty() && stem.chars().all(|c| c.is_ascii_alphabetic() || c == '_')
        };
        let key = self.text.split_once('=').or(self.text.split_once(": ")).map(|(key, _)| key.trim());
        let found = match key.filter(|key| is_name(key)) {
            Some(key) => words!("an unsupported value for {key}", key = quote_excerpt(key)),
            None => words!("something else"),
        };
        line_error(self.number, expected, found)
    }

    /// Whether this is a prompt with its command, a query without a prompt, or the name of a file as `head` prints it.
    pub(crate) fn is_prompt(self) -> bool {
        let before = self.text.split_once(['$', '#', '>', '%']).map_or("", |(before, _)| before);
        let is_place = before.contains('@')
            || !before.contains(':')
                && ["bash-", "sh-", "/", "~"].iter().any(|start| before.starts_with(start));
        ["$ ", "> ", "% ", "❯ ", "➜ ", "PS ", "C:\\", "[zk:", "==> "]
            .iter()
            .any(|start| self.text.starts_with(start))
            || is_place && !before.contains('=') && before.split_whitespace().count() <= 2
            || super::commands::is_read_only_command(self.text)
    }

    /// The text before the first pipe into a filter such as `grep`, if there is such a pipe.
    pub(crate) fn before_filter(self) -> Option<&'a str> {
        let mut pipes = self.text.match_indices('|').map(|(at, _)| at);
        pipes
            .find(|at| self.text[at + 1..].split_whitespace().next().is_some_and(is_filter))
            .map(|at| &self.text[..at])
    }

    /// Returns the error for a setting that is not modelled and cannot safely be ignored.
    pub(crate) fn unsupported_setting_error(self) -> InputError {
        self.to_error(words!("a setting that Quorate can model"))
    }

    /// Parses `digits`, which is a part of this line, as an unsigned integer.
    pub(crate) fn parse_u64(self, digits: &str) -> Result<u64, InputError> {
        let refuse = |_| self.to_error(words!("set to a whole number"));
        digits.trim().parse().map_err(refuse)
    }
}

/// Whether a program usually prints only a part of its input.
pub(in crate::survive) fn is_filter(program: &str) -> bool {
    ["grep", "egrep", "fgrep", "rg", "head", "tail", "sed", "awk", "jq", "yq"].contains(&program)
}

/// Returns an error that refers to the given line number.
pub(in crate::survive) fn line_error(
    number: usize,
    expected: LocalizedText,
    found: LocalizedText,
) -> InputError {
    InputError { path: format!("line {number}"), expected, found: FoundInput::Value(found) }
}

/// Shortens an excerpt of the input and puts it in backticks, for use in a message.
pub(in crate::survive) fn quote_excerpt(text: &str) -> LocalizedText {
    LocalizedText::each(|_| format!("`{}`", excerpt_for_error(text)))
}

/// The lines that are not blank, trimmed.
pub(in crate::survive) fn non_blank_lines(text: &str) -> impl Iterator<Item = InputLine<'_>> {
    let all = text.lines().zip(1..).map(|(text, number)| InputLine { number, text: text.trim() });
    all.filter(|line| !line.text.is_empty())
}

/// The number of the line that holds the byte at `offset`.
pub(in crate::survive) fn line_number_at(text: &str, offset: usize) -> usize {
    1 + text.bytes().take(offset).filter(|&byte| byte == b'\n').count()
}

/// Prepends blank lines to `part`, which starts at `offset` in `text`, so that its line numbers are preserved.
pub(in crate::survive) fn pad_to_original_line(text: &str, offset: usize, part: &str) -> String {
    "\n".repeat(line_number_at(text, offset) - 1) + part
}

/// Returns whether a character has zero width, such as a byte order mark, a soft hyphen or a directional mark.
pub(in crate::survive) fn is_invisible(c: char) -> bool {
    matches!(c, '\u{ad}' | '\u{61c}' | '\u{200b}'..='\u{200f}' | '\u{202a}'..='\u{202e}' | '\u{2060}'..='\u{206f}' | '\u{feff}')
}

/// Removes colour codes and invisible characters, and normalises spaces and line endings. Line numbers are preserved.
pub(in crate::survive) fn sanitize(text: &str) -> Cow<'_, str> {
    let is_odd_space = |c: char| c.is_whitespace() && !c.is_ascii();
    let is_dropped = |c: char| is_invisible(c) || matches!(c, '\0' | '\x1a');
    if !text.contains(|c| matches!(c, '\r' | '\x1b') || is_odd_space(c) || is_dropped(c)) {
        return Cow::Borrowed(text);
    }
    let mut out = String::with_capacity(text.len());
    let mut chars = text.chars().peekable();
    while let Some(c) = chars.next() {
        match c {
            '\x1b' if chars.next_if_eq(&'[').is_some() => {
                while chars.next_if(|c| (' '..='?').contains(c)).is_some() {}
                chars.next_if(|c| ('@'..='~').contains(c));
            }
            '\r' if is_line_feed_next(chars.clone()) => {}
            '\r' => out.push('\n'),
            _ if is_dropped(c) => {}
            _ if is_odd_space(c) => out.push(' '),
            _ => out.push(c),
        }
    }
    Cow::Owned(out)
}

/// Returns whether the characters after a carriage return end the line. Nested terminals add a second carriage
/// return before the line feed.
fn is_line_feed_next(mut rest: impl Iterator<Item = char>) -> bool {
    matches!((rest.next(), rest.next()), (Some('\n'), _) | (Some('\r'), Some('\n')))
}

/// Returns an error about the whole file instead of one line.
pub(in crate::survive) fn file_error(expected: LocalizedText, found: LocalizedText) -> InputError {
    InputError { path: String::new(), expected, found: FoundInput::Value(found) }
}
