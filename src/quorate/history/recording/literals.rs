//! Shows keys and values as the file has them, since that is what the nodes' logs have.
//!
//! The trace keeps its letters, as released exports have them. So does a text that is too long for a picture.

use crate::check::linear::Texts;
use crate::history::value::unquoted;
use crate::model::{Key, Lang, Literals, Names, Text, Value, Violation, said};
use crate::scenario::Legend;
use crate::sim::History;
use crate::verdict::is_wrong_answer;

/// The most characters of a key or value that is shown.
const SHOWN_MAX: usize = 16;

/// The texts under which the keys and values of a file are shown.
pub(super) fn of(legend: &Legend) -> Literals {
    // A bare number would be taken for a value.
    let key = |text: &str| match unquoted(text) {
        number if number.parse::<f64>().is_ok() => format!("[{text}]"),
        name => name.to_owned(),
    };
    Literals {
        keys: shown(&legend.keys, &key, &|number| Key(number as u8).to_string()),
        values: shown(&legend.values, &str::to_owned, &|number| Value(number).to_string()),
    }
}

fn shown(all: &Texts, literal: &dyn Fn(&str) -> String, letters: &dyn Fn(u32) -> String) -> Vec<String> {
    // In a sentence, braces mark values, and `S1` would become the name of a node.
    let fits = |text: &&str| {
        (1..=SHOWN_MAX).contains(&text.chars().count())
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

/// A violation whose sentence has the file's keys and values, and names the node that answered.
pub(super) fn retold(violation: &Violation, history: &History, literals: &Literals) -> Violation {
    let wrong = history.operations().iter().find(|operation| is_wrong_answer(operation, violation));
    let node = wrong.and_then(|operation| operation.returned).map(|(_, node, _)| node);
    let sentence = |lang: Lang| -> &'static str {
        let told = violation.witness.literal_sentence(literals, lang);
        let source = node.map(|node| said!(lang, "That reply came from {node}.", node));
        Vec::from_iter([told].into_iter().chain(source)).join(lang.marks().space).leak()
    };
    let mut violation = violation.clone();
    violation.witness.text = Text::new(sentence(Lang::En), sentence(Lang::Zh));
    violation.witness.nodes = violation.witness.nodes.or(node.into_iter().collect());
    violation
}
