//! Reads the values of settings. Errors do not quote them, because the same files contain passwords.

use super::source::{InputLine, line_error};
use crate::scenario::{InputError, LocalizedText, words};
use crate::survive::model::{OptionKind, System};
use serde_json::Value;

/// Parses the value of a system's option. Returns `None` if the system has no option with this name.
pub(in crate::survive) fn parse_option_value(
    system: System,
    line: InputLine<'_>,
    name: &str,
    text: &str,
) -> Result<Option<Value>, InputError> {
    let Some(option) = system.options().iter().find(|option| option.id == name) else { return Ok(None) };
    let text = text.trim_matches(['"', '\'']).to_ascii_lowercase();
    let (value, expected) = match option.kind {
        OptionKind::Flag => (parse_bool(&text).map(Value::from), words!("true or false")),
        OptionKind::Choice(choices) => {
            let word = parse_bool(&text).map(|is_on| if is_on { "on" } else { "off" });
            let choice = choices.iter().find(|choice| **choice == text || Some(**choice) == word);
            (choice.map(|choice| Value::from(*choice)), LocalizedText::each(|_| choices.join(" / ")))
        }
        // Free text may be private, so the system's own importer must handle it.
        OptionKind::Text => return Ok(None),
        OptionKind::Number | OptionKind::PerSite => {
            (text.parse::<u32>().ok().map(Value::from), words!("a whole number"))
        }
    };
    value
        .map(Some)
        .ok_or_else(|| redacted_line_error(line, words!("`{name}` set to {expected}", name, expected)))
}

/// Parses a Boolean in any of its usual spellings.
pub(in crate::survive) fn parse_bool(text: &str) -> Option<bool> {
    let is =
        |words: [&str; 4]| words.iter().any(|word| text.trim_matches(['"', '\'']).eq_ignore_ascii_case(word));
    let is_on = is(["true", "on", "yes", "1"]);
    (is_on || is(["false", "off", "no", "0"])).then_some(is_on)
}

/// Returns an error for `line` that does not quote its text.
pub(in crate::survive) fn redacted_line_error(line: InputLine<'_>, expected: LocalizedText) -> InputError {
    line_error(line.number, expected, words!("something else"))
}

/// Whether a space-separated list contains a key. A trailing `*` matches any suffix.
pub(in crate::survive) fn matches_word_list(key: &str, list: &str) -> bool {
    list.split(' ').any(|own| own.strip_suffix('*').map_or(own == key, |start| key.starts_with(start)))
}
