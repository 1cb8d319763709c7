//! Documents, lessons, links and recordings open whole, and their claims hold.

use super::{frozen, listed, lost, text, values};
use quorate::ask::Run;
use quorate::history::recording;
use quorate::model::{Lang, Time};
use quorate::scenario::{self, Scenario, from_address, from_json, grade_goals, lesson_of, replay, to_json};
use quorate::survive;
use quorate::sweep::Sweep;
use serde::Deserialize;
use serde_json::Value;
use std::path::{Path, PathBuf};

/// The documents that open whole, but whose run has changed so that one of their claims is false.
const OTHER_RUNS: [&str; 4] = [
    "788d53ce/documents/lock-service.fencing.json",
    "788d53ce/documents/lock-service.no-fencing.json",
    "788d53ce/documents/raft.cap.json",
    "b030bc42/documents/kafka.watermark.json",
];

fn documents() -> impl Iterator<Item = PathBuf> {
    frozen("documents").into_iter().flat_map(|folder| listed(&folder))
}

fn opened(path: &Path) -> Scenario {
    from_json(&text(path)).unwrap_or_else(|refusal| panic!("{}: {refusal}", path.display()))
}

/// The fragment of an address, and what it opens.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Link {
    link: String,
    /// A file in `documents`, or the name of a scenario of the gallery.
    opens: String,
    /// The moment, in µs.
    at: Option<u64>,
    /// The lesson whose goal is attempted, named in the same way.
    lesson: Option<String>,
    /// Which goals of the lesson the attempt reaches.
    reaches: Option<Vec<bool>>,
}

#[test]
fn smoke_documents_are_written_again_with_all_that_they_had() {
    let losses = documents().flat_map(|path| {
        let written = to_json(&opened(&path));
        lost(&values(&text(&path))[0], &values(&written)[0], &path.display().to_string())
    });
    assert_eq!(losses.collect::<Vec<_>>(), [""; 0]);
}

#[test]
fn smoke_lessons_are_written_again_with_all_that_they_had() {
    for file in frozen("lessons.jsonl") {
        for lesson in values::<Value>(&text(&file)) {
            let written = to_json(&from_json(&lesson.to_string()).expect("a lesson"));
            assert_eq!(lost(&lesson, &values(&written)[0], &lesson["id"].to_string()), [""; 0]);
        }
    }
}

#[test]
fn smoke_claims_stories_and_solutions_hold() {
    let mut broken = Vec::new();
    for path in documents() {
        let scenario = opened(&path);
        let untrue: Vec<_> = replay(&scenario).into_iter().filter(|kept| !kept.ok).collect();
        if OTHER_RUNS.iter().any(|name| path.ends_with(name)) {
            assert!(!untrue.is_empty(), "{} holds again: take it off the list", path.display());
        } else {
            broken.extend(
                untrue
                    .iter()
                    .map(|kept| format!("{}: {} — {}", path.display(), kept.text.en, kept.reason.en)),
            );
        }
        assert_eq!(scenario.leads_to().is_some(), !scenario.next.is_empty(), "{}", path.display());
        if let Some(series) = &scenario.sweep {
            let first = Sweep::of(&scenario, series).and_then(|sweep| sweep.run(0));
            broken.extend(first.err().map(|refusal| format!("{}: {refusal}", path.display())));
        }
    }
    assert!(broken.is_empty(), "{broken:#?}");
}

#[test]
fn smoke_links_open_their_documents() {
    for file in frozen("links.jsonl") {
        let named = |name: &str| {
            if name.ends_with(".json") {
                opened(&file.with_file_name("documents").join(name))
            } else {
                scenario::read(name).unwrap_or_else(|| panic!("the gallery lacks {name}"))
            }
        };
        for Link { link, opens, at, lesson, reaches } in values(&text(&file)) {
            let scenario = named(&opens);
            assert_eq!(from_address(&link), Ok(Some((scenario.clone(), at.map(Time)))), "{link}");
            assert_eq!(lesson_of(&link), lesson.as_deref().map(named), "{link}");
            if reaches.is_some() {
                assert_eq!(lesson_of(&link).map(|lesson| grade_goals(&lesson, &scenario)), reaches, "{link}");
            }
        }
    }
}

#[test]
fn smoke_names_in_the_gallery_open_a_scenario_of_their_protocol() {
    for file in frozen("gallery.txt") {
        for name in text(&file).lines() {
            let found = from_address(&format!("#scenario={name}"));
            let protocol = found.map(|found| found.map(|(scenario, _)| scenario.entry.id));
            assert_eq!(protocol, Ok(name.split('/').next()), "{name}");
        }
    }
}

#[test]
fn smoke_links_to_clusters_open_a_run_of_their_system() {
    for file in frozen("clusters.jsonl") {
        for (link, system) in values::<(String, String)>(&text(&file)) {
            let (run, _) = survive::from_address(&link).ok().flatten().unwrap_or_else(|| panic!("{link}"));
            assert_eq!(run.cluster.expect("a cluster")["system"], system, "{link}");
        }
    }
}

#[test]
fn smoke_a_recording_plays_the_same_events() {
    for file in frozen("recording.jsonl") {
        let scenario = recording::read(text(&file).as_bytes()).expect("a recording");
        let run = Run::of(&scenario);
        let released: Vec<Value> = values(&text(&file.with_file_name("recording-events.jsonl")));
        assert_eq!(lost(&released.into(), &run.events(Lang::En).collect(), ""), [""; 0]);
        assert!(run.cluster.violations().is_empty() && run.cluster.undecided().is_empty());
    }
}
