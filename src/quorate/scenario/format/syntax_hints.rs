//! Recognises common causes of JSON syntax errors, such as missing commas and smart quotes.

use crate::model::Text;

const SMART_QUOTES: [char; 5] = ['“', '”', '„', '‘', '’'];

/// Returns whether a text looks like a scenario document, even an invalid one, rather than a gallery name.
pub(crate) fn looks_like_document(text: &str) -> bool {
    text.contains(['{', ':'])
}

/// Returns the byte offset of a parse error.
pub(crate) fn error_offset(text: &str, error: &serde_json::Error) -> usize {
    let line: usize = text.split_inclusive('\n').take(error.line().saturating_sub(1)).map(str::len).sum();
    text.floor_char_boundary((line + error.column()).saturating_sub(1))
}

/// Names the likely cause of a parse error, worded to follow "but got". Returns `None` if the cause is not recognised.
pub(crate) fn explain_syntax_error(text: &str, error: &serde_json::Error) -> Option<Text> {
    if is_yaml(text) {
        return Some(text!("YAML"));
    }
    if !error.is_syntax() {
        return None;
    }
    let (before, rest) = text.split_at(error_offset(text, error));
    let message = error.to_string();
    // If a smart quote was meant to close a string, the parser only fails further on.
    let line = before.rsplit('\n').next().unwrap_or_default();
    let is_smart = line.rsplit('"').take(2).any(|part| part.matches('”').count() > part.matches('“').count());
    Some(match rest.chars().next()? {
        _ if message.starts_with("recursion limit") => text!("more than 127 levels of nesting"),
        _ if message.starts_with("number out of range") => text!("a number whose magnitude exceeds 1.8e308"),
        '{' | '[' | '`' | '~'
            if message.starts_with("trailing characters") && rest.contains(['{', '[', ':']) =>
        {
            text!("a second document")
        }
        _ if text.trim_start().starts_with(char::is_alphabetic) && text.contains('{') => {
            text!("prose before the JSON")
        }
        '/' if rest.starts_with("/*") => text!("an unclosed comment"),
        '，' | '：' | '｛' | '｝' | '［' | '］' => text!("full-width punctuation"),
        '\u{a0}' | '\u{200b}' | '\u{202f}' | '\u{3000}' | '\u{feff}' => {
            text!("a no-break or invisible space")
        }
        '\'' => text!("single quotes"),
        '`' if rest.starts_with("```") => text!("a Markdown code fence"),
        '"' | '{' | '[' if message.starts_with("expected `,`") => text!("a missing comma"),
        first if SMART_QUOTES.contains(&first) || is_smart => text!("smart quotes (“ ”)"),
        first if first.is_alphabetic() && message.starts_with("key must") => {
            text!("a field name without quotes")
        }
        _ => return None,
    })
}

/// Returns whether the first non-comment line is `---` or `name: …`.
fn is_yaml(text: &str) -> bool {
    let first = text.lines().map(str::trim).find(|line| !line.is_empty() && !line.starts_with('#'));
    first.is_some_and(|line| {
        let after = line.trim_start_matches(|c: char| c.is_ascii_alphanumeric() || "_-$".contains(c));
        line == "---" || after.len() < line.len() && (after == ":" || after.starts_with(": "))
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::model::Lang;

    #[test]
    fn a_usual_slip_is_named_and_no_other() {
        for (text, named) in [
            ("{} /* mine", Some("unclosed comment")),
            ("{“a”: 1}", Some("smart quotes")),
            ("{\"a\": \"é”,\n\"b\": 1}", Some("smart quotes")),
            (r#"{"a”: 1, "b": 1}"#, Some("smart quotes")),
            ("{'a': 1}", Some("single quotes")),
            ("{a: 1}", Some("without quotes")),
            (r#"{"a": 1，"b": 2}"#, Some("full-width")),
            ("{\u{a0}\"a\": 1}", Some("no-break")),
            ("{\"a\": \"“b”\"\n \"b\": 2}", Some("missing comma")),
            ("```json\n{}\n```", Some("fence")),
            ("# mine\nversion: 1\nprotocol: raft", Some("YAML")),
            ("---\nversion: 1", Some("YAML")),
            ("{}\n```json\n{}\n```", Some("second document")),
            ("try this one: {}", Some("prose")),
            (r#"{"a" "b"}"#, None),
            (r#"{"a": "“b”", "c": x}"#, None),
            (r#"{"a": 1/2}"#, None),
            (r#"{"a": 1,,"#, None),
            ("https://example.org", None),
            ("", None),
        ] {
            let error = serde_json::from_str::<serde_json::Value>(text).expect_err("a mistake");
            let said = explain_syntax_error(text, &error).map(|said| said.get(Lang::En));
            assert_eq!(said.is_some(), named.is_some(), "{text}: {said:?}");
            assert!(said.unwrap_or_default().contains(named.unwrap_or_default()), "{text}: {said:?}");
        }
    }
}
