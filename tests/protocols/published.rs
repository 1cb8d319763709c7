//! Results that others have published, run again by the documents in `examples/published`. The tests take fewer
//! runs than the documents ask for, always with the same seeds, and allow for that.

use quorate::model::Key;
use quorate::scenario::{Measure, PUBLISHED, Scenario, from_json};
use quorate::sim::Progress;
use quorate::sweep::{Group, Sweep, grouped};
use std::fmt::Write as _;
use std::fs;
use std::path::PathBuf;
use std::process::Command;

fn folder() -> PathBuf {
    PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("examples/published")
}

/// The documents by name, in order.
fn documents() -> Vec<(String, Scenario)> {
    let files = fs::read_dir(folder()).expect("the folder").map(|file| file.expect("a file").path());
    let files = files.filter(|file| file.extension().is_some_and(|end| end == "json"));
    let mut documents: Vec<(String, Scenario)> = files
        .map(|file| {
            let text = fs::read_to_string(&file).expect("a document");
            let name = file.file_stem().expect("a name").to_string_lossy().into_owned();
            let scenario = from_json(&text).unwrap_or_else(|refusal| panic!("{name}: {refusal}"));
            (name, scenario)
        })
        .collect();
    documents.sort_by(|one, other| one.0.cmp(&other.0));
    assert_eq!(documents.len(), PUBLISHED.len(), "the page lists each of them");
    documents
}

/// The number of runs for each combination of values, and how far from the published figures ours may be: the
/// mean and the median, and all others, as a share of them.
fn allowed(name: &str) -> (u64, f64, f64) {
    match name {
        "raft-elections" => (300, 0.15, 0.3),
        "raft-same-time-outs" => (10, 0.15, 0.3),
        "raft-wide-area" => (1_500, 0.03, 0.03),
        // The longest waits of a few runs say little: these are here for the share of fresh reads.
        name if name.starts_with("staleness-") => (300, 0.04, 0.15),
        _ => (1, 0.002, 0.002),
    }
}

/// Whether our figure can be the published one, give or take a share `off` of it and three standard errors.
fn agrees(group: &Group, measure: Measure, theirs: f64, off: f64) -> bool {
    let runs = group.runs as f64;
    let error = |share: f64| 3.0 * (share * (1.0 - share) / runs).sqrt();
    let quantile = |times: &[f64], ppm: u32| {
        let below = |time: f64| times.partition_point(|known| *known <= time) as f64 / runs;
        let share = f64::from(ppm) / 1e6;
        let slack = error(share) + 1.0 / runs;
        below(theirs * (1.0 - off)) <= share + slack && below(theirs * (1.0 + off)) >= share - slack
    };
    let near = |ours: Option<f64>, by: f64| ours.is_some_and(|ours| (ours - theirs).abs() <= by);
    match measure {
        _ if group.runs == 1 => near(group.measured(measure), off * theirs),
        Measure::Within(ppm) => quantile(&group.ms, ppm),
        Measure::Read(ppm) => quantile(&group.reads, ppm),
        Measure::Write(ppm) => quantile(&group.writes, ppm),
        Measure::By(_) | Measure::Fresh => near(group.measured(measure), 0.007 + error(theirs)),
        Measure::Mean => {
            let Some(mean) = group.mean() else { return false };
            let squares: f64 = group.ms.iter().map(|ms| (ms - mean).powi(2)).sum();
            near(Some(mean), off * theirs + 3.0 * squares.sqrt() / runs)
        }
        Measure::Shortest | Measure::Longest | Measure::Messages | Measure::Disk => {
            near(group.measured(measure), off * theirs)
        }
    }
}

#[test]
fn published_figures_are_reached() {
    for (name, scenario) in documents() {
        let series = scenario.sweep.as_deref().unwrap_or_else(|| panic!("{name} has no sweep"));
        let (seeds, middle, rest) = allowed(&name);
        let mut fewer = series.clone();
        fewer.seeds = seeds;
        let sweep = Sweep::of(&scenario, &fewer).unwrap_or_else(|refusal| panic!("{name}: {refusal}"));
        let groups = grouped((0..sweep.points()).map(|point| sweep.run(point).expect("a run")));
        assert_eq!(groups.len(), series.published.len(), "{name}");
        for (group, published) in groups.iter().zip(&series.published) {
            assert!(!published.is_empty(), "{name}");
            for (measure, theirs) in published {
                let is_middle = matches!(measure, Measure::Mean | Measure::Within(500_000));
                let agrees = agrees(group, *measure, *theirs, if is_middle { middle } else { rest });
                let ours = group.measured(*measure);
                assert!(agrees, "{name}, {:?}: {measure} {ours:?}, not {theirs}", group.vary);
            }
        }
    }
}

/// The table of each document, as the command prints it.
const INTRODUCTION: &str = "\
# Published results, run again

Each document in this folder repeats an experiment that others have published. `quorate sweep FILE` runs it and prints our
figures beside theirs. The text of a document names the source, and what was assumed where the source says nothing.

`min`, `mean` and `max` are times in ms, `q90` is the time that 90 % of the runs do not exceed, and `read90` and `write90` are
the same for the latency of reads and writes. `fresh` is the share of runs in which no read returned an outdated value,
`messages` the number of messages between nodes, and `disk` that of writes to disk.

Figures from random runs scatter, and far quantiles most: of 50,000 runs, only 50 lie beyond `q99.9`. With 30 runs or more, the
command and the page therefore give a 95 % confidence interval of our figure. The largest differences are these:

- **Raft in a wide area, `q99.9`: sampling noise.** Our interval is 1,354 to 1,631 ms and contains the published 1,385 ms. Of
  10,000 elections, 13 of ours and 10 of theirs take longer than that.
- **Staleness, latencies that differ by more than 4 %: our sampling noise.** Integrating the laws of delay numerically gives the
  exact quantile, and the range in which 95 % of all experiments with 50,000 runs fall. All in ms:

  | 99.9 % of | published | exact | range | ours |
  |---|--:|--:|--:|--:|
  | LinkedIn's reads, R = 1 | 0.65, 0.66 | 0.655 | 0.637 to 0.687 | 0.664 to 0.688 |
  | writes in three data centres, W = 1 | 55.1 to 56.4 | 55.0 | 48.3 to 67.0 | 54.0 |
  | Yammer's writes, W = 2 | 427, 428 | 432 | 388 to 490 | 453 |
  | Yammer's reads, R = 2 | 32.6, 33.2 | 32.9 | 27.3 to 40.5 | 31.6, 32.6 |

- **Raft with equal time-outs: a fit.** These elections end only through the drift of clocks and the lateness of timers, which the
  paper does not give. Other plausible values give medians from 20 to 200 s.

This page is written by:

```sh
CARGO_PROFILE_TEST_OPT_LEVEL=3 cargo test --test all published::the_page -- --ignored
```
";

#[test]
fn the_page_has_every_document() {
    let page = fs::read_to_string(folder().join("README.md")).expect("the page");
    assert!(page.starts_with(INTRODUCTION));
    for (name, scenario) in documents() {
        let head = format!(
            "\n## {}\n\n{}\n\n```text\n$ quorate sweep {name}.json\n",
            scenario.title.en, scenario.text.en
        );
        assert!(page.contains(&head), "{name}");
    }
}

#[test]
#[ignore = "takes minutes, and writes examples/published/README.md"]
fn the_page() {
    let mut page = INTRODUCTION.to_owned();
    for (name, scenario) in documents() {
        let file = format!("{name}.json");
        let mut command = Command::new(env!("CARGO_BIN_EXE_quorate"));
        let output = command.args(["sweep", &file]).current_dir(folder()).output().expect("the command runs");
        assert!(output.status.success(), "{name}: {}", String::from_utf8_lossy(&output.stderr));
        let (title, text, table) =
            (scenario.title.en, scenario.text.en, String::from_utf8_lossy(&output.stdout));
        write!(page, "\n## {title}\n\n{text}\n\n```text\n$ quorate sweep {file}\n{table}```\n")
            .expect("text");
    }
    fs::write(folder().join("README.md"), page).expect("the page is written");
}

#[test]
fn clients_ask_in_turn_and_use_keys_of_their_own() {
    let scenario = from_json(
        r#"{"version": 1, "protocol": "abd", "duration": 900,
            "clients": [{"in_turn": true, "key": "y"}, {"in_turn": true, "think": 0, "key": "k7", "reads": 100}]}"#,
    );
    let mut run = scenario.expect("a document").run();
    while run.advance(10_000) == Progress::Running {}
    let asked: Vec<_> =
        run.history().operations().iter().map(|one| (one.command.op.key(), one.called)).collect();
    assert!(asked.len() > 6, "{asked:?}");
    for (place, pair) in asked.chunks(2).enumerate() {
        let keys: Vec<_> = pair.iter().map(|(key, _)| *key).collect();
        assert_eq!(keys, [Some(Key(1)), Some(Key(7))][..pair.len()], "pair {place}");
    }
    let answered = run.history().operations().iter().filter_map(|one| Some(one.returned?.0));
    assert!(answered.zip(asked.iter().skip(1)).all(|(answered, (_, called))| answered <= *called));
}
