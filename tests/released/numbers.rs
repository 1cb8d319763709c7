//! A message that is given by its number is the one that had this number in its release.

use super::{frozen, text, values};
use quorate::ask::Run;
use quorate::scenario::from_json;
use serde_json::Value;

#[test]
fn messages_keep_their_numbers() {
    let runs: Vec<(Value, Vec<String>)> =
        frozen("numbers.jsonl").iter().flat_map(|file| values(&text(file))).collect();
    assert!(!runs.is_empty());
    for (document, sent) in runs {
        let run = Run::of(&from_json(&document.to_string()).expect("a scenario")).cluster;
        for (number, released) in (1..).zip(&sent) {
            let (mut words, spec) = (released.split(' '), run.spec());
            let (from, to, word) = (words.next(), words.next(), words.next());
            let code = spec.messages.iter().position(|known| Some(known.name) == word).expect("a message");
            let Some(name) = run.trace().numbered(number, spec) else {
                assert_eq!((from, spec.id), (to, "vote"), "only its outcome to itself is gone: {number}");
                continue;
            };
            let today = (Some(&*name.from.to_string()), Some(&*name.to.to_string()), name.kind)
                == (from, to, spec.message_kind(code as u8));
            assert!(today, "{document}: {number} was {released}, and is {name:?}");
        }
    }
}
