//! `quorate check`: checks histories of any system for linearizability.
//!
//! Independent keys are searched in parallel. Their costs are charged in key order, so the result does not depend on
//! the number of threads.

use super::progress::with_progress;
use super::quorum::report_input_error;
use super::readable::{self, OutputFormatArgs};
use super::recognise::{InputFileKind, reject_scenario_argument, suggest_other_subcommand};
use super::{CliError, input, print_diagnostic, source};
use crate::ask;
use crate::check::linear::{Budget, Limit};
use crate::history::{self, BYTES_MAX, Format, NilReads, Options};
use crate::model::{Lang, said};
use crate::verdict::Judgement;
use clap::Args;
use std::io::Write;
use std::path::{Path, PathBuf};
use std::time::Instant;

/// The arguments of `quorate check`.
#[derive(Args)]
#[command(after_help = "\
Formats:
  knossos  {:process 0, :type :invoke, :f :cas, :value [3 4]}
           Used in history.edn. `:fail` means that the operation did not take effect. A value may
           be [key value].
  jepsen   0  :invoke  :cas  [3 4]
           Used in history.txt, jepsen.log and console output. Interpreted like knossos.
  etcd     INFO  jepsen.util - 0  :invoke  :cas  [3 4]
           Used in old logs. `:fail :cas` means that the comparison failed.
  jsonl    {\"process\": 0, \"type\": \"invoke\", \"f\": \"cas\", \"value\": [3, 4]}
           The type is invoke, ok, differs, fail or info. \"key\" is optional. An optional first line
           sets the model and initial value: {\"model\": \"cas-register\", \"initial\": 0}
           Cluster recordings also use this format. A single array of events (elle-cli's format)
           is interpreted like knossos.

Models and their operations:
  register      read, write
  cas-register  read, write, cas
  kv            read, write, cas, append
  queue         enqueue, dequeue
  stack         push, pop
  set           add, remove, contains (each returns true or false); or add, and read of the whole set
  counter       add, read
  lock, mutex   acquire, release
  once          write, read (a register that can be written once)

Exit codes:
  0  passed: every history is linearizable
  1  failed: at least one history is not linearizable
  2  no verdict: a file is not a history or has an unknown field, no reply tested anything, the
     verdict depends on times that contradict the order of the lines, or the check reached the
     --budget or --memory limit

Examples:
  quorate check store/latest/history.edn
  quorate check *.edn --model cas-register --initial 0
  quorate check - --format jsonl < history.jsonl")]
pub(crate) struct CheckArgs {
    /// History files, or `-` for standard input.
    #[arg(required = true, value_name = "HISTORY")]
    files: Vec<PathBuf>,
    /// The format: jepsen, etcd, knossos or jsonl. By default it is detected from the first lines.
    #[arg(long, value_parser = parse_format)]
    format: Option<Format>,
    /// The kind of object that the clients used, such as register or queue. By default it is inferred from the
    /// operations.
    #[arg(long, value_parser = parse_model)]
    model: Option<Options>,
    /// The initial value of each register or counter, such as 0, nil or '"text"'. By default, a register
    /// starts at nil.
    #[arg(long, value_name = "VALUE", allow_hyphen_values = true)]
    initial: Option<String>,
    /// What a read that returns nil means: `nil` if there was no value, or `any` if it matches any value, as in
    /// Knossos. With `any`, a lost write can go unnoticed.
    #[arg(long, value_name = "MEANING", default_value = "nil", value_parser = parse_nil_reads)]
    nil_reads: NilReads,
    /// Give up after this many search steps, where each step tries to linearize one operation. The default is
    /// 8000000, or 100 per operation in the history if that is larger.
    #[arg(long, value_name = "N")]
    budget: Option<u64>,
    /// Give up if the search for one key needs more memory than this.
    #[arg(long, value_name = "MIB", default_value_t = Budget::default().words >> 17)]
    memory: u64,
    #[command(flatten)]
    output: OutputFormatArgs,
}

fn parse_format(name: &str) -> Result<Format, String> {
    Format::named(name).ok_or_else(|| expected_one_of(&Format::NAMES))
}

fn parse_model(name: &str) -> Result<Options, String> {
    Options::default().with_model(name).ok_or_else(|| expected_one_of(&Options::models()))
}

fn parse_nil_reads(name: &str) -> Result<NilReads, String> {
    let index = NilReads::NAMES.iter().position(|known| *known == name);
    index.map(|index| NilReads::ALL[index]).ok_or_else(|| expected_one_of(&NilReads::NAMES))
}

fn expected_one_of(names: &[&str]) -> String {
    format!("expected one of {}", names.join(", "))
}

/// Checks files, with one line of output for each. A file that cannot be read is reported and skipped.
pub(crate) fn check_histories(args: &CheckArgs, lang: Lang, out: &mut impl Write) -> Result<u8, CliError> {
    let mut options = args.model.clone().unwrap_or_default();
    (options.format, options.nil_reads) = (args.format, args.nil_reads);
    if let Some(initial) = &args.initial {
        options = options.with_initial(initial);
    }
    let mut code = 0;
    for path in &args.files {
        code = code.max(report_input_error(check_history(path, args, &options, lang, out))?);
    }
    Ok(code)
}

fn check_history(
    path: &Path,
    args: &CheckArgs,
    options: &Options,
    lang: Lang,
    out: &mut impl Write,
) -> Result<u8, CliError> {
    let name = input::display_name(path);
    let start = Instant::now();
    reject_scenario_argument(path, lang)?;
    let text = input::read(path, BYTES_MAX, lang)?;
    let bytes = text.as_bytes();
    if source::is_recording(bytes) {
        // Validate the whole recording, because the history parser skips the lines about nodes.
        source::parse_recording(&name, bytes, lang)?;
    }
    let reading = |seconds| said!(lang, "{name}: reading ({seconds} s elapsed)", name, seconds);
    let history = with_progress(reading, || history::read_text(&text, options)).map_err(|error| {
        suggest_other_subcommand(path, &text, &[InputFileKind::History, InputFileKind::Recording], lang)
            .unwrap_or_else(|| CliError::Input(format!("{name}: {}", error.sentence(lang))))
    })?;
    drop(text);
    let looks = args.budget.unwrap_or(history.budget().looks);
    let count = history.calls.len();
    let checking = |seconds| {
        said!(lang, "{name}: checking {count} operations ({seconds} s elapsed)", name, count, seconds)
    };
    let budget = Budget { looks, words: args.memory.saturating_mul(1 << 17) };
    let cores = std::thread::available_parallelism().map_or(1, usize::from);
    let findings = with_progress(checking, || history.examine_parallel(cores, budget));
    let ms = start.elapsed().as_secs_f64() * 1e3;
    let mut answer = ask::findings(&history, &findings, lang);
    answer["file"] = name.as_str().into();
    answer["ms"] = ((ms * 1e3).round() / 1e3).into();
    args.output.print(&answer, readable::format_check_result, lang, out)?;
    if findings.judgement() == Judgement::NoVerdict && findings.doubt.is_none() {
        let sentence = history.sentence(&findings.checked, lang).unwrap_or_default();
        print_diagnostic(&inconclusive_message(&name, findings.checked.limit, &sentence, lang));
    }
    Ok(findings.judgement().exit_code())
}

fn inconclusive_message(name: &str, limit: Option<Limit>, sentence: &str, lang: Lang) -> String {
    let option = if limit == Some(Limit::Memory) { "--memory" } else { "--budget" };
    said!(
        lang,
        "{name}: the check reached its limit and is inconclusive. Use {option} to raise the limit. \
         {sentence}",
        name,
        option,
        sentence
    )
}
