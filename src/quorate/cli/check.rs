//! `quorate check`: checks histories of any system for linearizability.
//!
//! Independent keys are searched in parallel. Their costs are charged in key order, so the result does not depend on
//! the number of threads.

use super::progress::meanwhile;
use super::quorum::told;
use super::readable::{self, Output};
use super::recognise::{Content, misplaced, refuse_named};
use super::{BAD_INPUT, BROKEN, Failure, complain, input, source};
use crate::ask;
use crate::check::linear::{Budget, Limit, Verdict};
use crate::history::{self, BYTES_MAX, Format, Options};
use crate::model::{Lang, said};
use clap::Args;
use std::io::Write;
use std::path::{Path, PathBuf};
use std::time::Instant;

/// The arguments of `quorate check`.
#[derive(Args)]
#[command(after_help = "\
Formats:
  knossos  {:process 0, :type :invoke, :f :cas, :value [3 4]}
           Used in history.edn. `:fail` means that the operation did not take effect. A read that
           returns nil matches any value. A value may be [key value].
  jepsen   0  :invoke  :cas  [3 4]
           Used in history.txt, jepsen.log and console output. Interpreted like knossos.
  etcd     INFO  jepsen.util - 0  :invoke  :cas  [3 4]
           Used in old logs. `:fail :cas` means that the comparison failed, and nil means no value.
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
  0  every history is linearizable (with a warning if no operation succeeded)
  1  at least one history is not linearizable
  2  a file is not a history, or the check reached the --budget or --memory limit

Examples:
  quorate check store/latest/history.edn
  quorate check *.edn --model cas-register --initial 0
  quorate check - --format jsonl < history.jsonl")]
pub(crate) struct Histories {
    /// History files, or `-` for standard input.
    #[arg(required = true, value_name = "HISTORY")]
    files: Vec<PathBuf>,
    /// The format: jepsen, etcd, knossos or jsonl. By default it is detected from the first lines.
    #[arg(long, value_parser = format)]
    format: Option<Format>,
    /// The kind of object that the clients used, such as register or queue. By default it is inferred from the
    /// operations.
    #[arg(long, value_parser = model)]
    model: Option<Options>,
    /// The initial value of each register or counter, such as 0, nil or '"text"'. By default, a register
    /// starts at nil.
    #[arg(long, value_name = "VALUE", allow_hyphen_values = true)]
    initial: Option<String>,
    /// Give up after this many search steps, where each step tries to linearize one operation. The default is
    /// 8000000, or 100 per operation in the history if that is larger.
    #[arg(long, value_name = "N")]
    budget: Option<u64>,
    /// Give up if the search for one key needs more memory than this.
    #[arg(long, value_name = "MIB", default_value_t = Budget::default().words >> 17)]
    memory: u64,
    #[command(flatten)]
    output: Output,
}

fn format(name: &str) -> Result<Format, String> {
    Format::named(name).ok_or_else(|| known(&Format::NAMES))
}

fn model(name: &str) -> Result<Options, String> {
    Options::default().with_model(name).ok_or_else(|| known(&Options::models()))
}

fn known(names: &[&str]) -> String {
    format!("expected one of {}", names.join(", "))
}

/// Checks files, with one line of output for each. A file that cannot be read is reported and skipped.
pub(crate) fn histories(args: &Histories, lang: Lang, out: &mut impl Write) -> Result<u8, Failure> {
    let mut options = args.model.clone().unwrap_or_default();
    options.format = args.format;
    if let Some(initial) = &args.initial {
        options = options.with_initial(initial);
    }
    let mut code = 0;
    for path in &args.files {
        code = code.max(told(history(path, args, &options, lang, out))?);
    }
    Ok(code)
}

fn history(
    path: &Path,
    args: &Histories,
    options: &Options,
    lang: Lang,
    out: &mut impl Write,
) -> Result<u8, Failure> {
    let name = if path == Path::new("-") { "standard input".to_owned() } else { path.display().to_string() };
    let start = Instant::now();
    refuse_named(path, lang)?;
    let text = input::read(path, BYTES_MAX, lang)?;
    let bytes = text.as_bytes();
    if source::is_recording(bytes) {
        // Validate the whole recording, because the history parser skips the lines about nodes.
        source::recorded(&name, bytes, lang)?;
    }
    let reading = |seconds| said!(lang, "{name}: reading ({seconds} s elapsed)", name, seconds);
    let history = meanwhile(reading, || history::read_text(&text, options)).map_err(|refusal| {
        misplaced(path, &text, &[Content::History, Content::Recording], lang)
            .unwrap_or_else(|| Failure::Input(format!("{name}: {}", refusal.sentence(lang))))
    })?;
    drop(text);
    let looks = args.budget.unwrap_or(history.budget().looks);
    let count = history.calls.len();
    let checking = |seconds| {
        said!(lang, "{name}: checking {count} operations ({seconds} s elapsed)", name, count, seconds)
    };
    let budget = Budget { looks, words: args.memory.saturating_mul(1 << 17) };
    let cores = std::thread::available_parallelism().map_or(1, usize::from);
    let findings = meanwhile(checking, || history.examine_on(cores, budget));
    let checked = &findings.checked;
    let ms = start.elapsed().as_secs_f64() * 1e3;
    let mut answer = ask::findings(&history, &findings, lang);
    answer["file"] = name.as_str().into();
    answer["ms"] = ((ms * 1e3).round() / 1e3).into();
    args.output.print(&answer, readable::history, lang, out)?;
    Ok(match checked.verdict {
        Verdict::Linearizable { .. } => 0,
        Verdict::Not(_) => BROKEN,
        Verdict::Undecided => {
            let sentence = history.sentence(checked, lang).unwrap_or_default();
            complain(&undecided(&name, checked.limit, &sentence, lang));
            BAD_INPUT
        }
    })
}

fn undecided(name: &str, limit: Option<Limit>, sentence: &str, lang: Lang) -> String {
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
