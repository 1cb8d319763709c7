//! The sentences of all rules must read well whatever their numbers are.

use quorate::catalogue::PROTOCOLS;
use quorate::model::{Fact, Lang, NodeId};

/// Words that end like a plural noun, but are none.
const NOT_PLURAL: [&str; 11] =
    ["as", "is", "has", "was", "its", "ms", "comes", "waits", "arrives", "onwards", "versus"];
/// Rules whose count is always above 1.
const NEVER_ONE: [&str; 1] = ["ReadSiblings"];

/// Whether an English sentence has a plural after the number 1, or a range from 1 to 1.
fn is_faulty(sentence: &str) -> bool {
    let words: Vec<&str> = sentence.split([' ', '(']).collect();
    let word = |place: usize| words.get(place).map_or("", |word| word.trim_end_matches(['.', ',', ':', ')']));
    (1..words.len()).filter(|place| words[*place] == "1").any(|place| match word(place + 1) {
        "to" => word(place + 2) == "1",
        // In "entries up to index 1 are committed", the number is no count.
        "are" | "have" | "were" => !["to", "index", "slot"].contains(&words[place - 1]),
        next => next.ends_with('s') && !NOT_PLURAL.contains(&next),
    })
}

#[test]
fn plurals_and_ranges_of_one_are_recognised() {
    for sentence in ["It has 1 members.", "Only 1 have answered.", "It drops entries 1 to 1, and goes on."] {
        assert!(is_faulty(sentence), "{sentence}");
    }
    assert!(!is_faulty("It has 1 vote, and 1 is needed."));
}

#[test]
fn every_rule_reads_well_when_all_its_numbers_are_one() {
    let fact = Fact { code: 0, args: [1; 4] };
    let mut faulty = Vec::new();
    for entry in PROTOCOLS {
        for rule in entry.spec.rules.iter().filter(|rule| !NEVER_ONE.contains(&rule.name)) {
            let [en, zh] = [Lang::En, Lang::Zh].map(|lang| rule.sentence(NodeId(0), &fact, lang));
            // The word in front lets a number at the start be treated like any other.
            if is_faulty(&format!("> {en}")) || zh.contains(" 1 到 1 ") || zh.contains(" 1 至 1 ") {
                faulty.push(format!("{} {}: {en} {zh}", entry.id, rule.name));
            }
        }
    }
    assert!(faulty.is_empty(), "{faulty:#?}");
}
