//! `quorate find`: searches for a schedule that violates a property of a scenario.

use super::merged::merged;
use super::progress::{Ticker, meanwhile};
use super::readable::{self, Output};
use super::{BROKEN, Failure, source, unless_gone};
use crate::model::{Fingerprint, Lang, NodeSet, PropertyKind, said};
use crate::scenario::{self, Scenario};
use crate::search::{Coverage, Finder, Found, Options, Search, Shard, Shrinker, as_test, interesting};
use crate::sim::Progress;
use clap::Args;
use serde_json::{Value, json};
use std::fs;
use std::hash::{Hash, Hasher};
use std::io::Write;
use std::path::{Path, PathBuf};
use std::time::{Duration, Instant};

/// The number of schedules that are tried if no limit is given.
const SCHEDULES: u64 = 20_000;
/// The work that is done between two looks at the clock.
const SLICE: u32 = 20_000;
/// The longest search in seconds, within the range of the clock.
const SECONDS_MAX: f64 = 1e9;

/// The arguments of `quorate find`.
#[derive(Args)]
#[command(after_help = "\
Schedules are numbered: the same scenario, --seed and number give the same run on every machine. \
Shard I/N tries the schedules I, I + N, I + 2N and so on, so N shards together try each schedule \
exactly once.

Examples:
  quorate find raft/leader-crash --flaw votes-without-log
  quorate find my.json --seconds 60 --out smallest.json --test smallest.rs
  quorate find my.json --schedules 100000 | jq .coverage
  sbatch --array=0-99 --wrap 'quorate find my.json --seconds 3600 --shard $SLURM_ARRAY_TASK_ID/100'
  parallel quorate find my.json --schedules 25000 --shard {}/4 ::: 0 1 2 3 > all.jsonl
  quorate find --merge all.jsonl")]
pub(crate) struct Find {
    /// A file, `-` for standard input, the name of a gallery scenario, or a link.
    #[arg(required_unless_present = "merge")]
    scenario: Option<String>,
    /// Stop searching after this many seconds. Simplifying a failure can take a few seconds more.
    #[arg(long, value_name = "N", value_parser = seconds)]
    seconds: Option<f64>,
    /// Stop after this many schedules. Without --seconds, the default is 20,000.
    #[arg(long, value_name = "N")]
    schedules: Option<u64>,
    /// Try only part I of N, counted from 0, to spread a search over several machines.
    #[arg(long, value_name = "I/N", value_parser = shard, default_value = "0/1")]
    shard: (u64, u64),
    /// Seed of all schedules.
    #[arg(long, default_value_t = 0)]
    seed: u64,
    /// Enable a flaw of the protocol; may be repeated.
    #[arg(long, value_name = "ID")]
    flaw: Vec<String>,
    /// Search for a violation of this property and ignore all others.
    #[arg(long, value_name = "ID")]
    property: Option<String>,
    /// Ignore violations of properties that the protocol does not promise, unless a flaw causes them.
    #[arg(long, conflicts_with = "property")]
    promised: bool,
    /// Do not simplify the failure.
    #[arg(long)]
    no_shrink: bool,
    /// Write the failure to this file, as a scenario.
    #[arg(long, value_name = "FILE")]
    out: Option<PathBuf>,
    /// Write the failure to this file, as a Rust test.
    #[arg(long, value_name = "FILE")]
    test: Option<PathBuf>,
    /// Read the reports of several shards, and print them as one.
    #[arg(long, value_name = "FILE", num_args = 1.., conflicts_with = "scenario")]
    merge: Vec<PathBuf>,
    #[command(flatten)]
    output: Output,
}

fn seconds(text: &str) -> Result<f64, String> {
    let number = text.parse::<f64>().ok().filter(|seconds| (0.0..=SECONDS_MAX).contains(seconds));
    number.ok_or_else(|| format!("expected a number of seconds from 0 to {SECONDS_MAX}"))
}

/// Reads a shard, `I/N`.
pub(crate) fn shard(text: &str) -> Result<(u64, u64), String> {
    let parts = text.split_once('/').and_then(|(i, n)| Some((i.parse().ok()?, n.parse().ok()?)));
    let there = parts.filter(|(index, of)| Shard::new(*index, *of).is_some());
    there.ok_or_else(|| "expected I/N, with I from 0 to N - 1 and N up to 4294967296, such as 0/4".into())
}

/// A failure as it is reported, with its number of notable events.
struct Told {
    found: Found,
    interesting: u32,
}

impl Find {
    /// Searches, and prints the result as a JSON object.
    pub(crate) fn execute(self, lang: Lang, out: &mut impl Write) -> Result<u8, Failure> {
        let Some(name) = &self.scenario else {
            let object = merged(&self.merge, lang)?;
            unless_gone(self.output.print(&object, readable::search, lang, out))?;
            return Ok(if object["found"].is_null() { 0 } else { BROKEN });
        };
        let (mut scenario, _) = source::scenario(name, lang)?;
        for flaw in &self.flaw {
            let known: Vec<&'static str> = scenario.spec().flaws.iter().map(|flaw| flaw.id).collect();
            scenario.settings.set_flaw(known_name("--flaw", flaw, &known, lang)?, true);
        }
        let words = scenario.entry.words().into_iter();
        let always = words.filter(|(kind, _)| *kind == PropertyKind::Always);
        let known: Vec<&'static str> = always.map(|(_, word)| word.id).collect();
        let property = self.property.as_deref();
        let property = property.map(|name| known_name("--property", name, &known, lang)).transpose()?;
        let no_end = self.seconds.is_none() && self.schedules.is_none();
        let options = Options {
            seed: self.seed,
            shard: Shard::new(self.shard.0, self.shard.1).unwrap_or(Shard::WHOLE),
            schedules: self.schedules.or(no_end.then_some(SCHEDULES)),
            property,
            promised_only: self.promised,
        };
        // Tells whether reports belong to the same search.
        let mut search = Fingerprint::after(0);
        (scenario::to_json(&scenario), property, self.promised).hash(&mut search);
        let search = format!("{:016x}", search.finish());
        let begun = Instant::now();
        let mut finder = Finder::new(&scenario, options);
        self.search(&mut finder, begun, lang);
        let spent = begun.elapsed().as_secs_f64();
        let simplifying =
            |seconds| said!(lang, "a failure is found; simplifying it, for {seconds} s", seconds);
        let told = finder.found().map(|found| meanwhile(simplifying, || self.told(found)));
        if let Some(told) = &told {
            let document = scenario::to_json_pretty(&told.found.scenario);
            write_file(self.out.as_deref(), || document.clone())?;
            write_file(self.test.as_deref(), || as_test(&told.found.scenario))?;
        }
        let object = json!({
            "tried": finder.tried(),
            "undecided": finder.undecided(),
            "seconds": (spent * 1e3).round() / 1e3,
            "per_second": (finder.tried() as f64 / spent.max(1e-6)).round(),
            "search": search,
            "seed": self.seed,
            "shard": format!("{}/{}", self.shard.0, self.shard.1),
            "coverage": coverage(finder.coverage()),
            "found": told.as_ref().map(|told| object(told, lang)),
        });
        // The exit code matters even if nobody reads the output.
        unless_gone(self.output.print(&object, readable::search, lang, out))?;
        Ok(if told.is_some() { BROKEN } else { 0 })
    }

    fn search(&self, finder: &mut Finder, begun: Instant, lang: Lang) {
        let mut ticker = Ticker::start();
        while finder.advance(SLICE) == Search::Running {
            if self.seconds.is_some_and(|most| begun.elapsed().as_secs_f64() >= most) {
                return;
            }
            ticker.tick(|| progress(finder, begun.elapsed(), lang));
        }
    }

    /// The failure as it was found, or simplified.
    fn told(&self, found: &Found) -> Told {
        if !self.no_shrink {
            let mut shrinker = Shrinker::new(found);
            while !shrinker.advance(SLICE) {}
            if let Some(small) = shrinker.shrunk() {
                let found =
                    Found { scenario: small.scenario, violation: small.violation, schedule: found.schedule };
                return Told { found, interesting: small.interesting };
            }
        }
        let found = found.retold();
        let mut run = found.scenario.run();
        while run.advance(SLICE) == Progress::Running {}
        Told { interesting: interesting(&*run, found.violation.event), found }
    }
}

/// Checks that a word is among the known names.
fn known_name(option: &str, word: &str, known: &[&'static str], lang: Lang) -> Result<&'static str, Failure> {
    known.iter().copied().find(|name| *name == word).ok_or_else(|| {
        let names = known.join(", ");
        Failure::Input(said!(lang, "{option} should be one of {names}, not {word}.", option, names, word))
    })
}

fn progress(finder: &Finder, spent: Duration, lang: Lang) -> String {
    let (tried, coverage) = (finder.tried(), finder.coverage());
    let rate = tried as f64 / spent.as_secs_f64().max(1e-6);
    let (fired, rules) = (coverage.fired(), coverage.rules());
    said!(
        lang,
        "{tried} schedules tried, {rate} per second; {fired} of {rules} rules have fired",
        tried,
        rate = format_args!("{rate:.0}"),
        fired,
        rules
    )
}

fn write_file(path: Option<&Path>, text: impl FnOnce() -> String) -> Result<(), Failure> {
    let Some(path) = path else { return Ok(()) };
    fs::write(path, text()).map_err(|error| Failure::Input(format!("{}: {error}.", path.display())))
}

fn coverage(coverage: &Coverage) -> Value {
    let never: Vec<&str> = coverage.never().map(|rule| rule.name).collect();
    json!({ "rules": coverage.rules(), "fired": coverage.fired(), "never": never })
}

fn names(set: NodeSet) -> Vec<String> {
    set.iter().map(|node| node.to_string()).collect()
}

fn object(told: &Told, lang: Lang) -> Value {
    let Told { found: Found { schedule, scenario, violation }, interesting } = told;
    json!({
        "schedule": schedule,
        "property": violation.property.id,
        "at": violation.at.as_ms(),
        "sentence": violation.witness.sentence(lang),
        "nodes": names(violation.witness.nodes),
        "quorums": violation.witness.quorums.map(|(one, other)| [names(one), names(other)]),
        "interesting": interesting,
        "link": scenario::to_link(scenario, None),
        "scenario": document(scenario),
    })
}

fn document(scenario: &Scenario) -> Value {
    serde_json::from_str(&scenario::to_json(scenario)).unwrap_or_default()
}
