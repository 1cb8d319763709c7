//! `quorate find`: searches for a schedule that violates a property of a scenario.

use super::interrupt::SignalGuard;
use super::merged::merge_reports;
use super::progress::{ProgressTicker, with_progress};
use super::readable::{self, OutputFormatArgs};
use super::{CliError, EXIT_OUTPUT_ERROR, output, print_diagnostic, source};
use crate::ask::find::{FindJob, FindOptions, SECONDS_MAX, add_judgement, safety_property_ids};
use crate::ask::job::{SHARD_SYNTAX_HINT, parse_shard};
use crate::model::{Lang, said};
use crate::scenario;
use crate::search::Shard;
use crate::search::{Finder, as_test};
use clap::Args;
use serde_json::Value;
use std::io::Write;
use std::path::PathBuf;
use std::time::{Duration, Instant};

/// The amount of work to do between checks of the elapsed time.
const WORK_PER_SLICE: u32 = 20_000;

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
pub(crate) struct FindArgs {
    /// A scenario file, `-` for standard input, the name of a gallery scenario, or a link.
    #[arg(required_unless_present = "merge")]
    scenario: Option<String>,
    /// Stop searching after this many seconds. Minimising a counterexample can take a few more seconds.
    #[arg(long, value_name = "N", value_parser = parse_seconds)]
    seconds: Option<f64>,
    /// Stop after this many schedules. Without --seconds, the default is 20,000.
    #[arg(long, value_name = "N")]
    schedules: Option<u64>,
    /// Run only shard I of N (numbered from 0), to spread a search over several machines.
    #[arg(long, value_name = "I/N", value_parser = parse_shard_arg, default_value = "0/1")]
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
    #[arg(long, short, value_name = "FILE")]
    out: Option<PathBuf>,
    /// Write the counterexample to this file as a Rust test.
    #[arg(long, value_name = "FILE")]
    test: Option<PathBuf>,
    /// Merge the reports from several shards and print the result. The maximum file size is 64 MB.
    #[arg(long, value_name = "FILE", num_args = 1.., conflicts_with = "scenario")]
    merge: Vec<PathBuf>,
    #[command(flatten)]
    output: OutputFormatArgs,
}

fn parse_seconds(text: &str) -> Result<f64, String> {
    let number = text.parse::<f64>().ok().filter(|seconds| (0.0..=SECONDS_MAX).contains(seconds));
    number.ok_or_else(|| format!("expected a number of seconds from 0 to {SECONDS_MAX}"))
}

/// Parses the value of `--shard`, which is written as `I/N`.
pub(crate) fn parse_shard_arg(text: &str) -> Result<Shard, String> {
    parse_shard(text).ok_or_else(|| format!("expected {SHARD_SYNTAX_HINT}"))
}

impl FindArgs {
    /// Searches, and prints the result as a JSON object.
    pub(crate) fn execute(self, lang: Lang, out: &mut impl Write) -> Result<u8, CliError> {
        let Some(name) = &self.scenario else {
            return self.print(merge_reports(&self.merge, lang)?, lang, out);
        };
        let (mut scenario, _) = source::load_scenario(name, lang)?;
        output::check_paths(
            &[name],
            &[("--out", self.out.as_deref()), ("--test", self.test.as_deref())],
            lang,
        )?;
        for flaw in &self.flaw {
            let flaw = validate_choice("--flaw", flaw, &scenario.flaw_ids(), lang)?;
            scenario.settings.set_flaw(flaw, true);
        }
        let (property, known) = (self.property.as_deref(), safety_property_ids(&scenario));
        let query = FindOptions {
            seconds: self.seconds,
            schedules: self.schedules,
            shard: self.shard,
            seed: self.seed,
            property: property.map(|name| validate_choice("--property", name, &known, lang)).transpose()?,
            guaranteed_properties_only: self.promised,
            shrink: !self.no_shrink,
            lang,
        };
        let (begun, mut ticker) = (Instant::now(), ProgressTicker::start());
        let mut job = FindJob::new(&scenario, query);
        let interrupt = SignalGuard::catch_once()?;
        let out = &mut interrupt.with_stderr_fallback(out);
        while job.search(WORK_PER_SLICE, || begun.elapsed()) && !interrupt.is_caught() {
            ticker.tick(|| progress_message(job.finder(), begun.elapsed(), lang));
        }
        let simplifying =
            |seconds| said!(lang, "found a counterexample, minimising it ({seconds} s elapsed)", seconds);
        with_progress(simplifying, || {
            while job.simplify(WORK_PER_SLICE) {
                if interrupt.is_caught() {
                    job.stop_shrinking();
                }
            }
        });
        let mut is_saved = true;
        if let Some((found, _)) = job.counterexample() {
            is_saved &= output::save(self.out.as_deref(), || scenario::to_json_pretty(&found.scenario));
            is_saved &= output::save(self.test.as_deref(), || as_test(&found.scenario));
        }
        let (mut report, interrupted) = (job.report(), interrupt.is_caught());
        if interrupted {
            report["interrupted"] = true.into();
        }
        let code = self.print(report, lang, out)?;
        if interrupted {
            if job.counterexample().is_some() {
                print_diagnostic(&said!(lang, "interrupted. The counterexample may not be minimal."));
            }
            return Ok(interrupt.reraise());
        }
        Ok(if is_saved { code } else { EXIT_OUTPUT_ERROR })
    }

    /// Judges and prints a report, and returns the exit code.
    fn print(&self, mut report: Value, lang: Lang, out: &mut impl Write) -> Result<u8, CliError> {
        let judgement = add_judgement(&mut report, lang);
        self.output.print(&report, readable::format_find_result, lang, out)?;
        out.flush()?;
        if let Some(reason) = report["reason"].as_str() {
            print_diagnostic(&said!(lang, "No verdict. {reason}", reason));
        }
        Ok(judgement.exit_code())
    }
}

/// Checks that `word`, the value of the command-line option `option`, is one of the `known` names, and returns that
/// name.
fn validate_choice(
    option: &str,
    word: &str,
    known: &[&'static str],
    lang: Lang,
) -> Result<&'static str, CliError> {
    known.iter().copied().find(|name| *name == word).ok_or_else(|| {
        let names = known.join(", ");
        CliError::Input(said!(lang, "{option} must be one of {names}, not {word}.", option, names, word))
    })
}

fn progress_message(finder: &Finder, spent: Duration, lang: Lang) -> String {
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
