//! `quorate find`: searches for a schedule that violates a property of a scenario.

use super::interrupt::Interrupt;
use super::merged::merged;
use super::progress::{Ticker, meanwhile};
use super::readable::{self, Output};
use super::{BAD_OUTPUT, BROKEN, Failure, complain, output, source, unless_gone};
use crate::ask::find::{Finding, Query, SECONDS_MAX, flaws, properties};
use crate::ask::job::{SHARD_FORM, parse_shard};
use crate::model::{Lang, said};
use crate::scenario;
use crate::search::Shard;
use crate::search::{Finder, as_test};
use clap::Args;
use std::io::Write;
use std::path::PathBuf;
use std::time::{Duration, Instant};

/// The amount of work to do between checks of the elapsed time.
const SLICE: u32 = 20_000;

/// The arguments of `quorate find`.
#[derive(Args)]
#[command(after_help = "\
Schedules are numbered. The same scenario, --seed and number give the same run on every machine. \
Shard I/N tries the schedules I, I + N, I + 2N and so on, so N shards together try each schedule \
exactly once.

Ctrl-C stops the search, prints the partial result with \"interrupted\": true, and exits with code 130. \
Press Ctrl-C again to exit immediately.

Examples:
  quorate find raft/leader-crash --flaw votes-without-log
  quorate find my.json --seconds 60 --out smallest.json --test smallest.rs
  quorate find my.json --schedules 100000 | jq .coverage
  sbatch --array=0-99 --wrap 'quorate find my.json --seconds 3600 --shard $SLURM_ARRAY_TASK_ID/100'
  parallel quorate find my.json --schedules 25000 --shard {}/4 ::: 0 1 2 3 > all.jsonl
  quorate find --merge all.jsonl")]
pub(crate) struct Find {
    /// A scenario file, `-` for standard input, the name of a gallery scenario, or a link.
    #[arg(required_unless_present = "merge")]
    scenario: Option<String>,
    /// Stop searching after this many seconds. Minimising a counterexample can take a few more seconds.
    #[arg(long, value_name = "N", value_parser = seconds)]
    seconds: Option<f64>,
    /// Stop after this many schedules. Without --seconds, the default is 20,000.
    #[arg(long, value_name = "N")]
    schedules: Option<u64>,
    /// Run only shard I of N (numbered from 0), to spread a search over several machines.
    #[arg(long, value_name = "I/N", value_parser = shard, default_value = "0/1")]
    shard: Shard,
    /// The seed used to generate the schedules.
    #[arg(long, default_value_t = 0)]
    seed: u64,
    /// Enable a flaw (a deliberate bug) in the protocol. May be repeated.
    #[arg(long, value_name = "ID")]
    flaw: Vec<String>,
    /// Search for a violation of this property and ignore all others.
    #[arg(long, value_name = "ID")]
    property: Option<String>,
    /// Ignore violations of properties that the protocol does not guarantee, unless a flaw causes them.
    #[arg(long, conflicts_with = "property")]
    promised: bool,
    /// Do not minimise the counterexample.
    #[arg(long)]
    no_shrink: bool,
    /// Write the counterexample to this file as a scenario.
    #[arg(long, value_name = "FILE")]
    out: Option<PathBuf>,
    /// Write the counterexample to this file as a Rust test.
    #[arg(long, value_name = "FILE")]
    test: Option<PathBuf>,
    /// Merge the reports from several shards and print the result. The maximum file size is 64 MB.
    #[arg(long, value_name = "FILE", num_args = 1.., conflicts_with = "scenario")]
    merge: Vec<PathBuf>,
    #[command(flatten)]
    output: Output,
}

fn seconds(text: &str) -> Result<f64, String> {
    let number = text.parse::<f64>().ok().filter(|seconds| (0.0..=SECONDS_MAX).contains(seconds));
    number.ok_or_else(|| format!("expected a number of seconds from 0 to {SECONDS_MAX}"))
}

/// Parses the value of `--shard`, which is written as `I/N`.
pub(crate) fn shard(text: &str) -> Result<Shard, String> {
    parse_shard(text).ok_or_else(|| format!("expected {SHARD_FORM}"))
}

impl Find {
    /// Searches, and prints the result as a JSON object.
    pub(crate) fn execute(self, lang: Lang, out: &mut impl Write) -> Result<u8, Failure> {
        let Some(name) = &self.scenario else {
            let object = merged(&self.merge, lang)?;
            unless_gone(self.output.print(&object, readable::search, lang, out))?;
            if object["found"].is_null() && object["interrupted"] == true {
                return Err(Failure::Input(said!(
                    lang,
                    "A shard was interrupted, so the search is incomplete."
                )));
            }
            return Ok(if object["found"].is_null() { 0 } else { BROKEN });
        };
        let (mut scenario, _) = source::scenario(name, lang)?;
        output::check(&[name], &[("--out", self.out.as_deref()), ("--test", self.test.as_deref())], lang)?;
        for flaw in &self.flaw {
            let flaw = known_name("--flaw", flaw, &flaws(&scenario), lang)?;
            scenario.settings.set_flaw(flaw, true);
        }
        let (property, known) = (self.property.as_deref(), properties(&scenario));
        let query = Query {
            seconds: self.seconds,
            schedules: self.schedules,
            shard: self.shard,
            seed: self.seed,
            property: property.map(|name| known_name("--property", name, &known, lang)).transpose()?,
            promised: self.promised,
            shrink: !self.no_shrink,
            lang,
        };
        let (begun, mut ticker) = (Instant::now(), Ticker::start());
        let mut finding = Finding::new(&scenario, query);
        let interrupt = Interrupt::catch_once()?;
        let out = &mut interrupt.rescuing(out);
        while finding.search(SLICE, || begun.elapsed()) && !interrupt.is_caught() {
            ticker.tick(|| progress(finding.finder(), begun.elapsed(), lang));
        }
        let simplifying =
            |seconds| said!(lang, "found a counterexample, minimising it ({seconds} s elapsed)", seconds);
        meanwhile(simplifying, || {
            while finding.simplify(SLICE) {
                if interrupt.is_caught() {
                    finding.stop_shrinking();
                }
            }
        });
        let mut is_saved = true;
        if let Some((found, _)) = finding.failure() {
            is_saved &= output::save(self.out.as_deref(), || scenario::to_json_pretty(&found.scenario));
            is_saved &= output::save(self.test.as_deref(), || as_test(&found.scenario));
        }
        let (mut report, interrupted) = (finding.report(), interrupt.is_caught());
        if interrupted {
            report["interrupted"] = true.into();
        }
        // The exit code matters even if nobody reads the output.
        unless_gone(self.output.print(&report, readable::search, lang, out).and_then(|()| out.flush()))?;
        if interrupted {
            complain(&match finding.failure() {
                Some(_) => said!(lang, "interrupted. The counterexample may not be minimal."),
                None => said!(
                    lang,
                    "interrupted after {tried} schedules, so the search is incomplete.",
                    tried = finding.finder().tried()
                ),
            });
            return Ok(interrupt.pass_on());
        }
        if !is_saved {
            return Ok(BAD_OUTPUT);
        }
        Ok(if finding.failure().is_some() { BROKEN } else { 0 })
    }
}

/// Checks that `word`, the value of the command-line option `option`, is one of the `known` names, and returns that
/// name.
fn known_name(option: &str, word: &str, known: &[&'static str], lang: Lang) -> Result<&'static str, Failure> {
    known.iter().copied().find(|name| *name == word).ok_or_else(|| {
        let names = known.join(", ");
        Failure::Input(said!(lang, "{option} must be one of {names}, not {word}.", option, names, word))
    })
}

fn progress(finder: &Finder, spent: Duration, lang: Lang) -> String {
    let (tried, coverage) = (finder.tried(), finder.coverage());
    let rate = tried as f64 / spent.as_secs_f64().max(1e-6);
    let (fired, rules) = (coverage.fired(), coverage.rules());
    said!(
        lang,
        "{tried} schedules tried, {rate} per second; {fired} of {rules} protocol rules covered",
        tried,
        rate = format_args!("{rate:.0}"),
        fired,
        rules
    )
}
