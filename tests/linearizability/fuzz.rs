//! Damaged histories and recordings are read or refused, and never panic.

use super::jepsen::{RUN, edn, log, objects};
use crate::support::fuzz::{Random, fuzz};
use quorate::ask::{self, Run};
use quorate::check::linear::{Budget, LinearizabilityVerdict};
use quorate::history::{Format, Options, read_with, recording};
use quorate::model::Lang;
use quorate::task::is_history;

/// Pieces to insert, between spaces.
const PIECES: &str = "[ ] { } ( ) \" : # #_ ## #{ \\ \\u \\ud83d \n \t \r ^ ' , ; ü 😀 - . 1e999 N";
/// Words that may take each other's place, and leave a file well formed.
const ALIKE: [&str; 3] = [
    "invoke ok ok fail info differs",
    "read write cas add append get remove enqueue dequeue acquire",
    "0 1 2 3 5 7 8 nil null true -1 9223372036854775807 170141183460469231731687303715884105727 [] [1,2] \"1\"",
];

fn damaged(text: &str, random: &mut Random) -> String {
    let mut lines: Vec<String> = text.split_inclusive('\n').map(str::to_owned).collect();
    for _ in 0..=random.below(3) {
        let (one, other) = (random.below(lines.len()), random.below(lines.len()));
        let bounds: Vec<usize> =
            lines[one].char_indices().map(|(at, _)| at).chain([lines[one].len()]).collect();
        let at = *random.pick(&bounds);
        match random.below(9) {
            0 => lines.swap(one, other),
            1 => lines[one] = lines[other].clone(),
            2 => lines[one].clear(),
            3 => lines[one].truncate(at),
            4 => lines[one].insert_str(at, random.pick::<&str>(&PIECES.split(' ').collect::<Vec<_>>())),
            _ => {
                let words: Vec<&str> = random.pick(&ALIKE).split(' ').collect();
                let present: Vec<&str> =
                    words.iter().copied().filter(|word| lines[one].contains(word)).collect();
                if !present.is_empty() {
                    let (old, new) = (*random.pick(&present), *random.pick(&words));
                    // A call and its answer often follow each other.
                    for line in lines.iter_mut().skip(one).take(1 + random.below(2)) {
                        *line = line.replace(old, new);
                    }
                }
            }
        }
    }
    lines.concat()
}

/// Damages the given forms of several histories.
fn histories(forms: &[fn(&[&str]) -> String]) {
    let adds =
        |read| ["0 invoke add 1", "1 invoke add 2", "0 ok add 1", "1 info add 2", "0 invoke read nil", read];
    let appends = [
        "0 invoke append \"1\"",
        "1 invoke write \"2\"",
        "0 ok append \"1\"",
        "0 invoke read nil",
        "0 ok read \"21\"",
    ];
    let samples = [&RUN[..], &adds("0 ok read [1 2]"), &adds("0 ok read 3"), &appends];
    fuzz(
        3_000,
        |random| damaged(&random.pick(forms)(random.pick::<&[&str]>(&samples)), random),
        |text, random| {
            let _ = is_history(text);
            let model = Options::models().get(random.below(40)).copied().unwrap_or_default();
            let mut options = Options::default().with_model(model).unwrap_or_default();
            options.format = Format::ALL.get(random.below(12)).copied();
            if let Some(initial) = ["0", "nil", "x", "\"", "[1 2]", ""].get(random.below(20)) {
                options = options.with_initial(initial);
            }
            match read_with(text.as_bytes(), &options) {
                Ok(history) => _ = ask::findings(&history, &history.examine(Budget::default()), Lang::Zh),
                Err(refusal) => assert!(refusal.to_string().ends_with('.')),
            }
        },
    );
}

#[test]
fn damaged_edn() {
    histories(&[|lines| edn(lines), |lines| format!("[{}]", log("[", lines).replace('\n', "]\n"))]);
}

#[test]
fn damaged_logs() {
    histories(&[
        |lines| log("", lines),
        |lines| log("INFO  jepsen.util - ", lines),
        |lines| log("INFO [worker] jepsen.print: ", lines),
    ]);
}

#[test]
fn damaged_json() {
    histories(&[
        |lines| format!("{{\"initial\": 0}}\n{}", objects(lines).join("\n")),
        |lines| format!("[{}]", objects(lines).join(",\n")),
    ]);
}

/// A recording in which three clients get arbitrary answers, while messages are sent and nodes fail.
fn recorded(random: &mut Random) -> String {
    let mut text = "{\"recording\": 1, \"system\": \"Toy\", \"nodes\": [\"a\", \"b\"]}\n".to_owned();
    let mut open = [None; 3];
    for at in 0..random.below(16) {
        let (who, one, other) = (random.below(3), random.below(4), random.below(4));
        let fields = match open[who].take() {
            None if random.below(8) == 0 => (*random.pick(&[
                r#""type": "send", "from": "a", "to": "b", "message": "Ping", "arrives": 20"#,
                r#""type": "role", "node": "a", "role": "leader""#,
                r#""type": "crash", "node": "b""#,
                r#""type": "heal""#,
            ]))
            .to_owned(),
            None => {
                let f = *open[who].insert(*random.pick(&["read", "write", "cas"]));
                let value = if f == "cas" { format!("[{one}, {other}]") } else { one.to_string() };
                format!(r#""type": "invoke", "process": {who}, "node": "a", "f": "{f}", "value": {value}"#)
            }
            Some(f) => {
                let kind =
                    *random.pick(&["ok", "ok", "fail", "info", if f == "cas" { "differs" } else { "ok" }]);
                let value = if f == "read" && one > 0 { other.to_string() } else { "null".into() };
                format!(r#""type": "{kind}", "process": {who}, "f": "{f}", "value": {value}"#)
            }
        };
        text += &format!("{{\"at\": {at}, {fields}}}\n");
    }
    text
}

/// Whether a recording's run has no violation, which must be the verdict on its history too.
fn plays(text: &str) -> Option<bool> {
    let is_fine = Run::of(&recording::read(text.as_bytes()).ok()?).cluster.violations().is_empty();
    if let Ok(history) = read_with(text.as_bytes(), &Options::default()) {
        assert_eq!(
            matches!(history.check(Budget::default()).verdict, LinearizabilityVerdict::Linearizable { .. }),
            is_fine
        );
    }
    Some(is_fine)
}

#[test]
fn damaged_recordings() {
    let text = |random: &mut Random| {
        let text = recorded(random);
        if random.below(2) == 0 { text } else { damaged(&text, random) }
    };
    fuzz(3_000, text, |text, _| _ = plays(text));
}

#[test]
fn a_recorded_swap_of_a_value_whose_write_fails_is_a_violation() {
    let text = r#"{"recording": 1, "system": "Toy", "nodes": ["a", "b"]}
        {"at": 1, "type": "invoke", "process": 0, "node": "a", "f": "write", "value": 1}
        {"at": 2, "type": "invoke", "process": 1, "node": "b", "f": "cas", "value": [1, 2]}
        {"at": 3, "type": "ok", "process": 1, "f": "cas"}
        {"at": 4, "type": "fail", "process": 0, "f": "write"}"#;
    assert_eq!(plays(text), Some(false));
}
