//! Exports a counterexample as a Rust test, which can be pasted into any crate that depends on `quorate`.

use crate::model::Lang;
use crate::scenario::{Scenario, to_json_pretty};

/// Returns the source of a `#[test]` that runs the scenario and fails if a property is violated. The failure
/// message gives the property, the time and an explanation. The result is deterministic.
///
/// ```
/// use quorate::{scenario, search::as_test};
/// let scenario = scenario::find("raft/two-leaders").expect("a scenario of the gallery");
/// let text = as_test(scenario);
/// assert!(text.contains("#[test]") && text.contains("quorate::scenario::from_json"));
/// ```
#[must_use]
pub fn as_test(scenario: &Scenario) -> String {
    let document = escape_invisible(&to_json_pretty(scenario));
    let marks = "#".repeat(1 + longest_hash_run(&document));
    let title = scenario.title.get(Lang::En);
    let (comment, name) = (to_single_line(title), test_function_name(title, scenario.spec().id));
    let of_guest = |path| format!("quorate_kit::Playground::of::<{path}>().assert_holds(document);");
    let check = scenario.entry.guest_path().map_or_else(|| BUILT_IN_TEST_BODY.to_owned(), of_guest);
    format!(
        "\
// {comment}
#[test]
fn {name}() {{
    let document = r{marks}\"{document}\"{marks};
    {check}
}}
"
    )
}

/// The test code that checks a scenario for a built-in protocol.
const BUILT_IN_TEST_BODY: &str = r#"let scenario = quorate::scenario::from_json(document).expect("a scenario");
    let mut run = scenario.run();
    while run.advance(10_000) == quorate::sim::Progress::Running {}
    let broken: Vec<String> = run
        .violations()
        .iter()
        .map(|violation| {
            let why = violation.witness.sentence(quorate::model::Lang::En);
            format!("{} at {} ms: {why}", violation.property.id, violation.at)
        })
        .collect();
    assert!(broken.is_empty(), "{}", broken.join("\n"));"#;

/// Returns the length of the longest sequence of `#` after a quotation mark. The raw string's delimiters need one more.
fn longest_hash_run(text: &str) -> usize {
    let runs = text.split('"').skip(1).map(|rest| rest.chars().take_while(|c| *c == '#').count());
    runs.max().unwrap_or(0)
}

/// Returns whether a character must be escaped in source code, because it is invisible or changes the text
/// direction (which the compiler rejects).
fn is_invisible(c: char) -> bool {
    c.is_control()
        || matches!(c, '\u{200b}'..='\u{200f}' | '\u{2028}'..='\u{202e}' | '\u{2060}'..='\u{2069}' | '\u{feff}')
}

/// Escapes the invisible characters in JSON text. They can only occur inside strings.
fn escape_invisible(json: &str) -> String {
    let mut out = String::with_capacity(json.len());
    for c in json.chars() {
        if c != '\n' && is_invisible(c) {
            out.push_str(&format!("\\u{:04x}", c as u32));
        } else {
            out.push(c);
        }
    }
    // The text begins on the line of the opening delimiter.
    out.trim_end().to_owned()
}

fn to_single_line(text: &str) -> String {
    text.chars().map(|c| if is_invisible(c) { ' ' } else { c }).collect::<String>().trim().to_owned()
}

/// Builds a function name from the protocol ID and the ASCII letters and digits of the title.
fn test_function_name(title: &str, protocol: &str) -> String {
    let mut out = String::from(protocol);
    for word in title.split(|c: char| !c.is_ascii_alphanumeric()).filter(|word| !word.is_empty()) {
        out.push('_');
        out.push_str(&word.to_ascii_lowercase());
    }
    let plain = |c: char| if c.is_ascii_alphanumeric() { c } else { '_' };
    out.chars().map(plain).take(80).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scenario::{LocalizedText, find};

    #[test]
    fn no_text_ends_the_string_or_hides_in_it() {
        let mut scenario = find("vote/in-doubt").expect("a scenario").clone();
        scenario.title = LocalizedText::new("a \"# b\u{202e}\n */ \"### // {} \\ 'x'", "“#”");
        scenario.text = LocalizedText::new("ends \"####", "\u{2028}");
        let text = as_test(&scenario);
        assert!(
            text.starts_with("// a \"# b   */ \"### // {} \\ 'x'\n#[test]\nfn vote_a_b_x() {\n"),
            "{text}"
        );
        let marks = "#".repeat(5);
        // JSON escapes a quotation mark, but for Rust it still ends the string.
        assert_eq!(text.matches(&format!("\"{marks}")).count(), 1);
        let (_, rest) = text.split_once(&format!("r{marks}\"")).expect("an opening mark");
        let (document, _) = rest.split_once(&format!("\"{marks};")).expect("a closing mark");
        assert!(document.chars().all(|c| c == '\n' || !is_invisible(c)));
        assert_eq!(crate::scenario::from_json(document), Ok(scenario));
    }
}
