//! Displays keys and values as they are written in the file, so that they match the nodes' own logs.
//!
//! The trace still uses generated letters, because released exports contain them. A key or value that is too long
//! for the diagram is also shown as letters.

use crate::check::linear::Texts;
use crate::history::value::unquoted;
use crate::model::{Key, KeyValueLiterals, Lang, Names, Text, Value, Violation, said};
use crate::scenario::Legend;
use crate::sim::History;
use crate::verdict::is_violating_reply;

/// The maximum length of a key or value that is displayed literally.
const LITERAL_CHARS_MAX: usize = 16;

/// Returns the display text for each key and value in a file.
pub(super) fn from_legend(legend: &Legend) -> KeyValueLiterals {
    // Put a numeric key in brackets, so that it is not mistaken for a value.
    let key = |text: &str| match unquoted(text) {
        number if number.parse::<f64>().is_ok() => format!("[{text}]"),
        name => name.to_owned(),
    };
    KeyValueLiterals {
        keys: display_texts(&legend.keys, &key, &|number| Key(number as u8).to_string()),
        values: display_texts(&legend.values, &str::to_owned, &|number| Value(number).to_string()),
    }
}

fn display_texts(
    all: &Texts,
    literal: &dyn Fn(&str) -> String,
    letters: &dyn Fn(u32) -> String,
) -> Vec<String> {
    // In a message template, braces mark placeholders and `S1` would be replaced by a node's name.
    let fits = |text: &&str| {
        (1..=LITERAL_CHARS_MAX).contains(&text.chars().count())
            && !text.contains(|c: char| c.is_control() || c == '{' || c == '}')
            && Names::ids(text).next().is_none()
    };
    let one = |number| match (all.get(number).filter(fits), letters(number)) {
        (Some(text), _) => literal(text),
        (None, letters) if all.find(&letters).is_some() => format!("‹{letters}›"),
        (None, letters) => letters,
    };
    (0..all.len() as u32).map(one).collect()
}

/// Returns a copy of a violation whose message uses the file's keys and values and names the node that replied.
pub(super) fn reword_violation(
    violation: &Violation,
    history: &History,
    literals: &KeyValueLiterals,
) -> Violation {
    let wrong = history.operations().iter().find(|operation| is_violating_reply(operation, violation));
    let node = wrong.and_then(|operation| operation.returned).map(|(_, node, _)| node);
    let sentence = |lang: Lang| -> &'static str {
        let description = violation.witness.describe_with_literals(literals, lang);
        let source = node.map(|node| said!(lang, "That reply came from {node}.", node));
        Vec::from_iter([description].into_iter().chain(source)).join(lang.marks().space).leak()
    };
    let mut violation = violation.clone();
    violation.witness.text = Text::new(sentence(Lang::En), sentence(Lang::Zh));
    violation.witness.nodes = violation.witness.nodes.or(node.into_iter().collect());
    violation
}
