//! Results that others have published, run again by the documents in `examples/published`. The tests take fewer
//! runs than the documents ask for, always with the same seeds, and allow for that.

use quorate::model::Key;
use quorate::scenario::{PUBLISHED_EXPERIMENTS, Scenario, SweepStatistic, from_json};
use quorate::sim::Progress;
use quorate::sweep::{Sweep, SweepGroup, group_samples};
use std::fmt::Write as _;
use std::fs;
use std::path::PathBuf;
use std::process::Command;

fn folder() -> PathBuf {
    PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("examples/published")
}

/// The documents by name, in order.
fn documents() -> Vec<(String, Scenario)> {
    let files = crate::support::folders::listed(&folder()).into_iter();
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
    assert_eq!(documents.len(), PUBLISHED_EXPERIMENTS.len(), "the page lists each of them");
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
fn agrees(group: &SweepGroup, measure: SweepStatistic, theirs: f64, off: f64) -> bool {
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
        SweepStatistic::Within(ppm) => quantile(&group.ms, ppm),
        SweepStatistic::Read(ppm) => quantile(&group.reads, ppm),
        SweepStatistic::Write(ppm) => quantile(&group.writes, ppm),
        SweepStatistic::By(_) | SweepStatistic::Fresh => near(group.measured(measure), 0.007 + error(theirs)),
        SweepStatistic::Mean => {
            let Some(mean) = group.mean() else { return false };
            let squares: f64 = group.ms.iter().map(|ms| (ms - mean).powi(2)).sum();
            near(Some(mean), off * theirs + 3.0 * squares.sqrt() / runs)
        }
        SweepStatistic::Shortest
        | SweepStatistic::Longest
        | SweepStatistic::Messages
        | SweepStatistic::Disk => near(group.measured(measure), off * theirs),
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
        let groups = group_samples((0..sweep.run_count()).map(|point| sweep.run(point).expect("a run")));
        assert_eq!(groups.len(), series.published.len(), "{name}");
        for (group, published) in groups.iter().zip(&series.published) {
            assert!(!published.is_empty(), "{name}");
            for (measure, theirs) in published {
                let is_middle = matches!(measure, SweepStatistic::Mean | SweepStatistic::Within(500_000));
                let agrees = agrees(group, *measure, *theirs, if is_middle { middle } else { rest });
                let ours = group.measured(*measure);
                assert!(agrees, "{name}, {:?}: {measure} {ours:?}, not {theirs}", group.vary);
            }
        }
    }
}

/// The table of each document, as the command prints it.
const INTRODUCTION: &str = "\
# Reproducing published results

Each scenario in this folder reproduces a published experiment. `quorate sweep FILE` runs the experiment and prints our
results next to the published ones. Each scenario's description cites its source and lists any assumptions that we had
to make.

| Metric | Meaning |
|---|---|
| `min`, `mean`, `max` | The minimum, mean and maximum of the measured time, in ms |
| `q90` | The 90th percentile of the measured time |
| `read90`, `write90` | The 90th percentile of read and write latency |
| `fresh` | The fraction of runs with no stale reads |
| `messages` | The number of messages between nodes |
| `disk` | The number of disk writes |

Results from random runs are noisy, especially at high percentiles. For example, only 50 out of 50,000 runs exceed
`q99.9`. For experiments with at least 30 runs, the CLI and the playground therefore report a 95 % confidence interval.
The main differences from the published results have the following causes:

- **Raft in a wide-area network.** The difference at `q99.9` is sampling noise. Our confidence interval of 1,354 to
  1,631 ms contains the published value of 1,385 ms. Out of 10,000 elections, 13 exceed that value in our experiment and
  10 in the original.
- **Staleness.** The latency differences above 4 % are sampling noise in our runs. We integrated the delay distributions
  numerically to obtain the exact percentile and the range in which 95 % of experiments with 50,000 runs fall. All
  values are in ms:

  | 99.9th percentile latency | Published | Exact | Range | Ours |
  |---|--:|--:|--:|--:|
  | LinkedIn's reads, R = 1 | 0.65, 0.66 | 0.655 | 0.637 to 0.687 | 0.664 to 0.688 |
  | Writes in three data centres, W = 1 | 55.1 to 56.4 | 55.0 | 48.3 to 67.0 | 54.0 |
  | Yammer's writes, W = 2 | 427, 428 | 432 | 388 to 490 | 453 |
  | Yammer's reads, R = 2 | 32.6, 33.2 | 32.9 | 27.3 to 40.5 | 31.6, 32.6 |

- **Raft with identical timeouts.** These elections finish only because clocks drift and timers fire late. The paper
  does not quantify either effect, so we fitted both to its results. Other plausible values give medians from 20 to 200
  s.

To regenerate this page, run:

```sh
cargo test --profile long-test --test all published::the_page -- --ignored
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
