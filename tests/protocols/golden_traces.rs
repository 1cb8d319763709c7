//! Complete traces of short runs, each of which demonstrates a sentence of a paper.
//!
//! A protocol's `tests/golden` has a scenario `situation_outcome.json` for each, and its trace beside it. The text
//! of the scenario is the statement that it demonstrates, and its title is the section of the paper.
//!
//! `QUORATE_BLESS=1 cargo test --test all golden_traces::` updates them; they are read in review.

use crate::support::folders;
use quorate::model::Lang;
use quorate::scenario::Scenario;
use quorate::sim::Progress;
use std::fs;

/// The longest trace, in lines; nobody would read longer ones.
const LINES_MAX: usize = 150;

/// The text of the file: statement, source, all events, and violations.
fn written(scenario: &Scenario) -> String {
    let mut run = scenario.run();
    while run.advance(10_000) == Progress::Running {}
    let trace = run.trace();
    let head = [format!("# {}", scenario.text.en), format!("# {}", scenario.title.en), String::new()];
    let events = trace.records().iter().map(|record| trace.line(record, run.spec()));
    let broken = run.violations().iter().map(|violation| {
        format!("{} ✗ {}: {}", violation.at, violation.property.id, violation.witness.sentence(Lang::En))
    });
    let mut text = String::new();
    for line in head.into_iter().chain(events).chain(broken) {
        text.push_str(&line);
        text.push('\n');
    }
    text
}

#[test]
fn smoke_traces_are_short_and_those_that_are_checked_in() {
    for (path, scenario) in folders::scenarios("golden") {
        let (now, path) = (written(&scenario), path.with_extension("trace"));
        let (name, lines) = (path.display(), now.lines().count());
        assert!(lines <= LINES_MAX, "{name}: {lines} lines");
        if std::env::var_os("QUORATE_BLESS").is_some() {
            fs::write(&path, now).expect("a writable trace");
            continue;
        }
        let then = fs::read_to_string(&path).unwrap_or_default();
        for (place, (now, then)) in now.lines().zip(then.lines()).enumerate() {
            assert_eq!(now, then, "{name}, line {}", place + 1);
        }
        assert_eq!(lines, then.lines().count(), "{name}");
    }
}

#[test]
fn no_trace_is_left_over() {
    for trace in folders::files("golden", "trace") {
        assert!(trace.with_extension("json").exists(), "{} has no scenario", trace.display());
    }
}
