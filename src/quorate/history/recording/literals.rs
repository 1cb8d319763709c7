//! Shows keys and values as the file has them, since that is what the nodes' logs have.
//!
//! The trace keeps its letters, as released exports have them. So does a text that is too long for a picture.

use crate::check::linear::Texts;
use crate::history::ANSWERED_BY;
use crate::history::value::unquoted;
use crate::model::{Arg, Deed, Key, Lang, Literals, Names, Op, Outcome, Text, Value, Violation, Witness};
use crate::scenario::{KEYS_MAX, Legend};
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

/// The sentence of a witness, with the keys and values of a real system.
#[doc(hidden)]
#[must_use]
pub fn literal_sentence(witness: &Witness, literals: &Literals, lang: Lang) -> String {
    let (mut masked, mut masks) = (witness.clone(), Masks { literals, pairs: Vec::new() });
    for (_, arg) in masked.args.iter_mut().filter(|_| !literals.keys.is_empty()) {
        if let Arg::Deed(deed) = arg {
            masks.deed(deed);
        }
    }
    masks.pairs.iter().fold(masked.sentence(lang), |text, (mask, own)| text.replace(mask, own))
}

/// A violation whose sentence has the file's keys and values, and names the node that answered.
pub(super) fn retold(violation: &Violation, history: &History, literals: &Literals) -> Violation {
    let wrong = history.operations().iter().find(|operation| is_wrong_answer(operation, violation));
    let node = wrong.and_then(|operation| operation.returned).map(|(_, node, _)| node);
    let sentence = |lang: Lang| -> &'static str {
        let told = literal_sentence(&violation.witness, literals, lang);
        let source = node.map(|node| ANSWERED_BY.with(lang, &[("node", &node)]));
        Vec::from_iter([told].into_iter().chain(source)).join(lang.marks().space).leak()
    };
    let mut violation = violation.clone();
    violation.witness.text = Text::new(sentence(Lang::En), sentence(Lang::Zh));
    violation.witness.nodes = violation.witness.nodes.or(node.into_iter().collect());
    violation
}

/// Gives keys and values letters that no sentence has, so that they can be found in it, whatever its wording.
struct Masks<'a> {
    literals: &'a Literals,
    /// The letters of each mask, and the text that it stands for.
    pairs: Vec<(String, String)>,
}

impl Masks<'_> {
    /// From here on, values have seven letters.
    const FIRST_VALUE: u32 = 3_000_000_000;

    fn deed(&mut self, deed: &mut Deed) {
        let op = &mut deed.command.op;
        if let Op::Read { key } | Op::Write { key, .. } | Op::Cas { key, .. } = op {
            let own = std::mem::replace(key, Key(KEYS_MAX + key.0));
            self.pairs.push((key.to_string(), self.literals.key(own)));
        }
        if let Op::Cas { expect, .. } = op {
            self.value(expect);
        }
        if let Op::Write { value, .. } | Op::Cas { value, .. } = op {
            self.value(value);
        }
        if let Some((_, Outcome::Value(Some(value)))) = &mut deed.returned {
            self.value(value);
        }
    }

    fn value(&mut self, value: &mut Value) {
        let own = std::mem::replace(value, Value(Self::FIRST_VALUE + value.0));
        self.pairs.push((value.to_string(), self.literals.value(own)));
    }
}
