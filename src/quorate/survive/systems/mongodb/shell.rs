//! Turns the JavaScript that MongoDB's shells print into JSON.

use serde_json::Value;

/// Converts the object or array at the start of `text` to JSON. Returns the JSON and the number of bytes consumed.
/// Line numbers and syntax errors are preserved.
///
/// A call such as `Long('0')` or `ObjectId("…")` becomes the text of its argument.
pub(super) fn to_json(text: &str) -> (String, usize) {
    let (mut out, mut rest, mut depth) = (String::new(), text, 0_usize);
    let mut comma = None;
    while let Some(c) = rest.chars().next() {
        let length = token_length(rest, c);
        let (token, after) = rest.split_at(length);
        rest = after;
        if c.is_whitespace() || token.starts_with("//") || token.starts_with("/*") || token == "new" {
            out.extend(token.chars().map(|c| if c == '\n' { c } else { ' ' }));
            continue;
        }
        if let Some(at) = comma.take().filter(|_| matches!(c, '}' | ']')) {
            out.replace_range(at..=at, " ");
        }
        let next = rest.trim_start_matches([' ', '\t']);
        if let Some(quote) = closing_quote(c) {
            match token[c.len_utf8()..].strip_suffix(quote) {
                Some(inner) => push_json_string(&mut out, &inner.replace('\\', "")),
                None => out.push_str(token),
            }
        } else if is_word_char(c) && next.starts_with('(') {
            let (call, after) = next.split_at(next.find([')', '\n']).unwrap_or(next.len()));
            push_json_string(&mut out, call[1..].trim_matches([' ', '\'', '"', '`', '‘', '’', '“', '”']));
            rest = after.strip_prefix(')').unwrap_or(after);
        } else if is_word_char(c) && (next.starts_with(':') || matches!(token, "Object" | "undefined")) {
            push_json_string(&mut out, token);
        } else {
            comma = (c == ',').then_some(out.len());
            out.push_str(token);
            depth = (depth + usize::from(matches!(c, '{' | '[')))
                .saturating_sub(usize::from(matches!(c, '}' | ']')));
            if depth == 0 {
                break;
            }
        }
    }
    (out, text.len() - rest.len())
}

fn push_json_string(out: &mut String, text: &str) {
    out.push_str(&Value::from(text).to_string());
}

fn is_word_char(c: char) -> bool {
    c.is_alphanumeric() || matches!(c, '_' | '$' | '.' | '-' | '+')
}

/// Returns the closing quote for the opening quote `c`. Curly quotes are accepted because word processors and wikis
/// insert them.
fn closing_quote(c: char) -> Option<char> {
    match c {
        '\'' | '"' | '`' => Some(c),
        '‘' => Some('’'),
        '“' => Some('”'),
        _ => None,
    }
}

/// The length in bytes of the string, comment, word or other character that begins with `first`.
fn token_length(text: &str, first: char) -> usize {
    let end = if let Some(quote) = closing_quote(first) {
        let mut is_escaped = false;
        let last = text.char_indices().skip(1).find(|&(_, c)| {
            let ends = c == '\n' || c == quote && !is_escaped;
            is_escaped = c == '\\' && !is_escaped;
            ends
        });
        last.map(|(at, c)| at + c.len_utf8())
    } else if text.starts_with("//") {
        text.find('\n')
    } else if text.starts_with("/*") {
        text.find("*/").map(|at| at + 2)
    } else if is_word_char(first) {
        text.find(|c| !is_word_char(c))
    } else {
        Some(first.len_utf8())
    };
    end.unwrap_or(text.len())
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::json;

    #[test]
    fn javascript_becomes_json_on_the_same_lines() {
        let text = "{ a: Long('7'), /* {\n */ 'b c': 'it\\'s \"x\"', // }\n $d: [NumberLong(0), -0.5,], e: new Date(1), }\nrs0> {";
        let (converted, _) = to_json(text);
        assert_eq!(converted.lines().count(), 3);
        let value: Value = serde_json::from_str(&converted).expect("JSON");
        assert_eq!(value, json!({"a": "7", "b c": "it's \"x\"", "$d": ["0", -0.5], "e": "1"}));
    }
}
