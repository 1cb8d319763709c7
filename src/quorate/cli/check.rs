//! `quorate check`: checks histories of any system for linearizability.

use super::quorum::told;
use super::{BAD_INPUT, BROKEN, Failure, complain, input, source};
use crate::ask;
use crate::check::linear::{Budget, Limit, Model, Verdict};
use crate::history::{self, BYTES_MAX, Format};
use crate::model::{Lang, said};
use clap::Args;
use std::io::Write;
use std::path::{Path, PathBuf};
use std::time::Instant;

/// The arguments of `quorate check`.
#[derive(Args)]
#[command(after_help = "\
Formats:
  etcd     INFO  jepsen.util - 0  :invoke  :cas  [3 4]
           `:fail :cas` means that the value differed; registers are empty at first
  knossos  {:process 0, :type :invoke, :f :cas, :value [3 4]}
           `:fail` means that the operation did not take effect; registers hold 0 at first
  jsonl    {\"process\": 0, \"type\": \"invoke\", \"f\": \"cas\", \"value\": [3, 4]}
           the type is invoke, ok, differs, fail or info; \"key\" is optional; an optional first line
           gives the model and initial value: {\"model\": \"cas-register\", \"initial\": 0}
           the recording of a cluster is such a history too

Models and their operations:
  register      read, write
  cas-register  read, write, cas
  kv            read, write, cas, append
  queue         enqueue, dequeue
  stack         push, pop
  set           add, remove, contains (each returns true or false)
  lock, mutex   acquire, release
  once          write, read (a register that can be written once)

Exit codes:
  0  every history is linearizable
  1  at least one history is not linearizable
  2  a file is not a history, or could not be decided within --budget and --memory

Examples:
  quorate check etcd_001.log
  quorate check *.edn --format knossos --model cas-register
  quorate check - --format jsonl < history.jsonl")]
pub(crate) struct Histories {
    /// Files, or `-` for standard input.
    #[arg(required = true, value_name = "HISTORY")]
    files: Vec<PathBuf>,
    /// The format: etcd, knossos or jsonl. By default it is detected from the first lines.
    #[arg(long, value_parser = format)]
    format: Option<Format>,
    /// The kind of object that the clients used, such as register or queue. By default it is inferred from the
    /// operations.
    #[arg(long, value_parser = model)]
    model: Option<Model>,
    /// Give up after trying this many operations. An operation counts each time that it is tried.
    #[arg(long, value_name = "N", default_value_t = Budget::default().looks)]
    budget: u64,
    /// Give up if the search for one key needs more memory than this.
    #[arg(long, value_name = "MIB", default_value_t = Budget::default().words >> 17)]
    memory: u64,
}

fn format(name: &str) -> Result<Format, String> {
    Format::named(name).ok_or_else(|| known(Format::ALL.map(Format::name).as_slice()))
}

fn model(name: &str) -> Result<Model, String> {
    Model::named(name).ok_or_else(|| known(Model::ALL.map(Model::name).as_slice()))
}

fn known(names: &[&str]) -> String {
    format!("expected one of {}", names.join(", "))
}

/// Checks files, with one line of output for each. A file that cannot be read is reported and skipped.
pub(crate) fn histories(args: &Histories, lang: Lang, out: &mut impl Write) -> Result<u8, Failure> {
    let budget = Budget { looks: args.budget, words: args.memory.saturating_mul(1 << 17) };
    let mut code = 0;
    for path in &args.files {
        code = code.max(told(history(path, args, budget, lang, out))?);
    }
    Ok(code)
}

fn history(
    path: &Path,
    args: &Histories,
    budget: Budget,
    lang: Lang,
    out: &mut impl Write,
) -> Result<u8, Failure> {
    let name = if path == Path::new("-") { "standard input".to_owned() } else { path.display().to_string() };
    let start = Instant::now();
    let bytes = input::read(path, BYTES_MAX, lang)?.into_bytes();
    if source::is_recording(&bytes) {
        // A history skips the lines about nodes, which may be broken too.
        source::recorded(&name, &bytes, lang)?;
    }
    let history = history::read(&bytes, args.format, args.model)
        .map_err(|refusal| Failure::Input(format!("{name}: {}", refusal.sentence(lang))))?;
    let checked = history.check(budget);
    let ms = start.elapsed().as_secs_f64() * 1e3;
    let mut answer = ask::verdict(&history, &checked, lang);
    answer["file"] = name.as_str().into();
    answer["ms"] = ((ms * 1e3).round() / 1e3).into();
    writeln!(out, "{answer}")?;
    Ok(match checked.verdict {
        Verdict::Linearizable { .. } => 0,
        Verdict::Not(_) => BROKEN,
        Verdict::Undecided => {
            let sentence = history.sentence(&checked, lang).unwrap_or_default();
            complain(&undecided(&name, checked.limit, &sentence, lang));
            BAD_INPUT
        }
    })
}

fn undecided(name: &str, limit: Option<Limit>, sentence: &str, lang: Lang) -> String {
    let option = if limit == Some(Limit::Memory) { "--memory" } else { "--budget" };
    said!(
        lang,
        "{name}: not decided within the limits; {option} raises them. {sentence}",
        name,
        option,
        sentence
    )
}
