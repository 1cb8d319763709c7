//! `quorate`: runs, checks and shares scenarios, and analyses quorum systems, from a shell or a CI job.
//!
//! Every subcommand is a thin layer over a function of the library and prints its result.

crate::model::translations!(crate::cli);

mod check;
mod class;
mod compare;
mod course;
mod exec;
mod explore;
mod find;
mod folder;
mod help;
mod input;
mod installed;
mod interrupt;
mod list;
mod merged;
mod new;
mod page;
mod pages;
#[cfg(feature = "png")]
mod png;
mod progress;
mod protocols;
mod quorum;
mod readable;
mod recognise;
mod render;
mod serve;
mod site;
mod source;
mod stretches;
mod survive;
mod sweep;
mod table;
mod tell;
mod terminal;
mod verify;
pub mod www;

pub use installed::{main, whole};
pub use terminal::arguments;

use crate::ask::{self, Export, TraceFormat};
use crate::model::{Lang, Span, Time, Violation, said};
use crate::scenario::{self, DURATION_LEAST, DURATION_MAX, Refusal};
use clap::builder::{PossibleValuesParser, TypedValueParser};
use clap::{ArgMatches, CommandFactory, FromArgMatches, Parser, Subcommand, ValueEnum};
use std::collections::BTreeSet;
use std::fmt;
use std::io::{self, BufWriter, Write};
use std::ops::RangeInclusive;
use std::path::PathBuf;
use std::process::ExitCode;
use terminal::{Escaping, escaped};

/// Run, verify and share simulations of consensus protocols, and analyse quorum systems.
#[derive(Parser)]
#[command(
    version,
    max_term_width = 100,
    after_help = "\
Wherever they are offered, -o and --out name the file that a subcommand makes, and --json prints its
result as JSON. Into a pipe, check, exec, explore, find and quorum print JSON unasked.

Exit codes:
  0    success; run and verify name a violated property on standard error
  1    a claim is broken, a history is not linearizable, or a search or a test found a failure
  2    an argument, a file, a link or a line of input is invalid
  3    the output could not be written
  4    a search reached its memory limit
  130  interrupted by Ctrl-C (143 by SIGTERM); find and sweep first print what they have so far

Examples:
  quorate serve my.json --open         the playground, following a file
  quorate run raft/first-election | head
  quorate run my.json --seed 7 --until 900 --json
  quorate run my.json --format shiviz > trace.log
  quorate tell raft/leader-crash
  quorate render raft/leader-crash --at 1010 -o picture.svg
  quorate verify                       check the claims of the whole gallery
  quorate verify docs/                 check every run embedded in these pages
  quorate check etcd_001.log           is this history linearizable?
  quorate exec -- python3 node.py      check your node for Maelstrom's lin-kv
  quorate find my.json --seconds 60    search for a schedule that breaks it
  quorate compare my.json --protocols raft,paxos
  quorate sweep my.json --vary 'faults[0]=0..2000/41'   what if it began earlier, or later?
  quorate link my.json --base https://example.org/quorate/
  quorate unlink 'https://example.org/quorate/#s=1.…' > my.json
  echo '{\"threshold\": {\"n\": 5, \"r\": 3, \"w\": 3}}' | quorate quorum
  quorate survive cluster.json --lose Frankfurt
  quorate explore paxos --constants acceptors=3,values=2,ballots=2
  quorate schema > scenario.schema.json"
)]
struct Cli {
    /// Language of messages and descriptions.
    #[arg(long, global = true, value_parser = language(), default_value = "en", display_order = 100)]
    lang: Lang,
    #[command(subcommand)]
    command: Command,
}

#[derive(Subcommand)]
enum Command {
    /// Run a scenario and print its trace, one event per line.
    ///
    /// The lines are the same as in the page's event list. They do not depend on --lang. A violated property or a
    /// script's error is named on standard error, and the exit code stays 0.
    Run {
        /// A scenario file or a recording, `-` for standard input, the name of a gallery scenario, or a link.
        scenario: String,
        /// The form of the trace: lines, a JSON object per event, a CSV table, or a log with vector clocks that ShiViz
        /// draws.
        #[arg(long, value_enum, default_value = "text")]
        format: Format,
        /// Print each event as a JSON object: short for `--format json`.
        #[arg(long, conflicts_with = "format")]
        json: bool,
        /// Print only a fingerprint of the trace. Equal runs have equal fingerprints, here and in JavaScript.
        #[arg(long, conflicts_with_all = ["json", "format"])]
        digest: bool,
        /// Use this seed instead of the scenario's.
        #[arg(long)]
        seed: Option<u64>,
        /// End the run at this time, in ms, instead of at the scenario's end.
        #[arg(long, value_name = "MS", allow_negative_numbers = true)]
        until: Option<f64>,
    },
    /// Print a run as the page tells it, sentence by sentence.
    ///
    /// Each line has the time in the run, the time it takes to read the sentence, and the sentence.
    Tell {
        /// A scenario file or a recording, `-` for standard input, the name of a gallery scenario, or a link.
        scenario: String,
    },
    /// Replay scenarios, or the runs embedded in documentation, and confirm what they claim.
    ///
    /// Prints a line for each broken claim, and a line for each scenario without any. The exit code is 1 if a
    /// claim is broken, or a script has an error that no claim expects. Any other violated property that no claim
    /// counts is named on standard error, and the exit code stays 0.
    ///
    /// In Markdown and HTML files, the runs are code blocks in the language `quorate`, <quorate-run> elements, and
    /// frames and links that open a scenario. In a folder, all pages and scenario documents are checked, except
    /// hidden files and those that git ignores. The last lines say what was checked, and what was not.
    Verify {
        /// Scenarios, web pages or folders; by default the whole gallery.
        scenarios: Vec<String>,
        /// Grade a class: read links from this file, and print which goals of the given scenario each person has
        /// reached. Each line has a name and links; or the file is a table, as a spreadsheet or a form exports it. All
        /// links of a person count together. For an exercise such as `script/election`, the test of each code grades it.
        #[arg(long, value_name = "FILE")]
        links: Option<PathBuf>,
        /// Print the grades as CSV: the name, then 1 or 0 for each goal.
        #[arg(long, requires = "links")]
        csv: bool,
        /// Print the full table as CSV, as the page saves it: a heading, goals, questions and points.
        #[arg(long, requires = "links")]
        table: bool,
    },
    /// Analyse the quorums of a scenario or a quorum system: intersection, resilience, load.
    ///
    /// Reads JSON objects, each on a line or indented over several, and prints a line for each. An object is a system, or
    /// has the system under "spec" and, optionally, an "id" and the names of its "nodes". Invalid objects are reported on
    /// standard error and skipped; unknown fields get a warning.
    ///
    /// A scenario gets a line for each pair of phases whose quorums must meet. "phases" says which of the two stands for
    /// reads, and which for writes.
    #[command(after_long_help = quorum::HELP)]
    Quorum {
        /// Files, names of gallery scenarios, links, or `-` for standard input, which is the default.
        files: Vec<PathBuf>,
        #[command(flatten)]
        output: readable::Output,
    },
    /// Say what a real cluster survives: the loss of nodes, sites and links.
    ///
    /// Prints a table, what is weak, and the single step that would help. With --lose or --stop, the exit code is 0 if the
    /// cluster still takes writes, and 1 if not.
    Survive(survive::Options),
    /// Explore every reachable state of a specification or a protocol.
    ///
    /// Into a pipe, prints a JSON object: the number of states, the depth, the speed, the result for each property, and the
    /// shortest run that violates one, step by step. The exit code is 1 if a property is violated, and 4 if the memory
    /// limit is reached first.
    #[command(after_help = explore::help())]
    Explore(explore::Arguments),
    /// Check a history, the log of what any system's clients saw, for linearizability.
    ///
    /// Into a pipe, prints a JSON object for each file: the verdict and, if the history is not linearizable, the operations that
    /// cannot be ordered and a sentence that explains why.
    Check(check::Histories),
    /// Search for a schedule that makes a scenario violate a property, and simplify it.
    ///
    /// Runs the scenario with other faults and timings. Into a pipe, prints a JSON object: the number of schedules tried, the speed,
    /// the rules of the protocol that never fired, and the failure found, or null. The exit code is 1 if one was found.
    Find(find::Find),
    /// Run a scenario under several protocols and compare the results.
    Compare(compare::Compare),
    /// Run a scenario with many values of its fields, and summarise what comes of it.
    ///
    /// Prints a table with a row for each combination of values, or a JSON object per run with --lines.
    Sweep(sweep::Arguments),
    /// Draw a moment of a run, or an animation, as an SVG picture.
    ///
    /// The picture looks as in the page. It has a title and a description for screen readers.
    Render(render::Render),
    /// Print a link that opens a scenario in the page.
    Link {
        /// A file, `-` for standard input, the name of a gallery scenario, or a link.
        scenario: String,
        /// Open the run at this time, in ms.
        #[arg(long, value_name = "MS", allow_negative_numbers = true)]
        at: Option<f64>,
        /// Address of the page; without it, only the part from the # on is printed.
        #[arg(long, value_name = "URL", default_value = "", hide_default_value = true)]
        base: String,
    },
    /// Print the scenario document that a link contains.
    ///
    /// Files and names of gallery scenarios are accepted too, and printed in the usual layout. Messages that an old
    /// document identifies by number are identified by link, kind and position.
    Unlink {
        /// An address, or its part from the # on.
        link: String,
    },
    /// List the protocols.
    Protocols {
        /// Print every name that a scenario may use, as JSON: phases, settings, flaws, roles, messages, timers, rules,
        /// properties, and the scenarios of the gallery.
        #[arg(long)]
        json: bool,
    },
    /// Print the JSON Schema of scenario documents.
    Schema,
    /// Write a package for a protocol of your own, with its tests, its command and its page.
    New {
        /// A new folder. Its name is that of the protocol: my-protocol.
        folder: PathBuf,
    },
}

#[derive(Clone, Copy, ValueEnum)]
enum Format {
    Text,
    Json,
    Csv,
    #[value(name = "shiviz")]
    ShiViz,
}

impl From<Format> for TraceFormat {
    fn from(format: Format) -> Self {
        match format {
            Format::Text => Self::Text,
            Format::Json => Self::Json,
            Format::Csv => Self::Csv,
            Format::ShiViz => Self::ShiViz,
        }
    }
}

/// Reads the code of a language.
fn language() -> impl TypedValueParser<Value = Lang> {
    PossibleValuesParser::new(Lang::CODES).map(|code| Lang::of(&code).unwrap_or_default())
}

/// Why a command failed.
#[derive(Debug)]
pub(crate) enum Failure {
    /// An argument, a file, a link or a line of input is invalid.
    Input(String),
    /// The output could not be written.
    Output(io::Error),
}

impl From<io::Error> for Failure {
    fn from(error: io::Error) -> Self {
        Self::Output(error)
    }
}

impl Failure {
    /// The refusal of a scenario from this source.
    fn refused(source: &str, refusal: &Refusal, lang: Lang) -> Self {
        Self::Input(format!("{source}: {}", refusal.sentence(lang)))
    }
}

impl fmt::Display for Failure {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Input(text) => f.write_str(text),
            Self::Output(error) => write!(f, "{error}"),
        }
    }
}

/// Exit code if a claim is broken, or a search has found a failure.
const BROKEN: u8 = 1;
/// Exit code for invalid input; `clap` uses it as well.
pub const BAD_INPUT: u8 = 2;
/// Exit code if the output could not be written.
const BAD_OUTPUT: u8 = 3;
/// Exit code if a search reached its memory limit.
const OUT_OF_MEMORY: u8 = 4;

/// The description of all subcommands. Another program can add its own.
#[must_use]
pub fn command() -> clap::Command {
    Cli::command()
}

/// Carries out a subcommand of [`command`].
#[must_use]
pub fn execute(arguments: &ArgMatches) -> ExitCode {
    let cli = Cli::from_arg_matches(arguments).unwrap_or_else(|error| error.exit());
    carry_out(|out| cli.command.execute(cli.lang, out))
}

/// Lets a subcommand write to standard output, and reports its failure.
fn carry_out(
    work: impl FnOnce(&mut Escaping<BufWriter<io::StdoutLock<'static>>>) -> Result<u8, Failure>,
) -> ExitCode {
    #[cfg(not(target_arch = "wasm32"))]
    crate::script::sandbox::on_stall(|| {
        complain(
            &"not decided: a script is stuck in a built-in function that cannot be interrupted. The page shows its line.",
        );
        std::process::exit(BAD_INPUT.into());
    });
    let mut out = Escaping(BufWriter::new(io::stdout().lock()));
    let done = work(&mut out);
    let done = done.and_then(|code| unless_gone(out.flush()).map(|()| code));
    match done {
        Ok(code) => ExitCode::from(code),
        // The reader of the pipe has stopped reading, as in `| head`, and there is nothing left to do.
        Err(Failure::Output(error)) if error.kind() == io::ErrorKind::BrokenPipe => ExitCode::SUCCESS,
        Err(failure) => {
            complain(&failure);
            ExitCode::from(match failure {
                Failure::Input(_) => BAD_INPUT,
                Failure::Output(_) => BAD_OUTPUT,
            })
        }
    }
}

/// Ignores a closed pipe: the caller has more to do than to print.
fn unless_gone(written: io::Result<()>) -> Result<(), Failure> {
    match written {
        Err(error) if error.kind() != io::ErrorKind::BrokenPipe => Err(error.into()),
        Ok(()) | Err(_) => Ok(()),
    }
}

/// Prints a message to standard error. If that is closed too, it is ignored.
fn complain(what: &dyn fmt::Display) {
    let _ = writeln!(io::stderr(), "quorate: {}", escaped(&what.to_string()));
}

impl Command {
    fn execute(self, lang: Lang, out: &mut Escaping<impl Write>) -> Result<u8, Failure> {
        match self {
            Self::Run { scenario, format, json, digest, seed, until } => {
                let format = if json { Format::Json } else { format };
                run(&scenario, (!digest).then(|| format.into()), seed, until, lang, out)
            }
            Self::Tell { scenario } => tell::tell(&scenario, lang, out),
            Self::Verify { scenarios, links: None, .. } => verify::verify(&scenarios, lang, out),
            Self::Verify { scenarios, links: Some(file), csv, table } => match scenarios.as_slice() {
                [lesson] => class::grade(lesson, &file, class::Format::of(csv, table), lang, out),
                _ => Err(Failure::Input(said!(
                    lang,
                    "--links needs exactly one scenario: the lesson whose goals are graded."
                ))),
            },
            Self::Quorum { files, output } => quorum::answer(&files, output, lang, out),
            Self::Survive(options) => survive::answer(options, lang, out),
            Self::Explore(arguments) => explore::explore(&arguments, lang, out),
            Self::Check(histories) => check::histories(&histories, lang, out),
            Self::Find(search) => search.execute(lang, out),
            Self::Compare(comparison) => comparison.execute(lang, out),
            Self::Sweep(sweep) => sweep.execute(lang, out),
            // SVG has escapes of its own.
            Self::Render(picture) => picture.execute(lang, &mut out.0),
            Self::Link { scenario, at, base } => {
                let (scenario, named) = source::scenario(&scenario, lang)?;
                let at = at
                    .map(|ms| span("--at", ms, Span(0)..=DURATION_MAX, lang))
                    .transpose()?
                    .map(|at| Time(at.0));
                writeln!(out, "{}", ask::link::address(&base, &scenario, at.or(named)))?;
                Ok(0)
            }
            Self::Unlink { link } => {
                let (scenario, _) = source::scenario(&link, lang)?;
                if scenario.has_numbers() {
                    complain(&said!(
                        lang,
                        "warning: messages that are given by number get names; check them, as the run may have changed since."
                    ));
                }
                let scenario = scenario.named();
                out.write_all(scenario::to_json_pretty(&scenario).as_bytes())?;
                Ok(0)
            }
            Self::Protocols { json } => protocols::list(json, lang, out),
            Self::New { folder } => new::package(&folder, lang, out),
            Self::Schema => {
                out.write_all(scenario::schema().as_bytes())?;
                Ok(0)
            }
        }
    }
}

/// Reads a time given in ms on the command line.
fn span(option: &str, ms: f64, range: RangeInclusive<Span>, lang: Lang) -> Result<Span, Failure> {
    let (least, most) = (range.start().as_ms(), range.end().as_ms());
    if (least..=most).contains(&ms) {
        return Ok(Span((ms * 1e3).round() as u64));
    }
    // Debug format writes a huge number in few digits.
    let ms = format!("{ms:?}");
    let ms = ms.trim_end_matches(".0");
    Err(Failure::Input(said!(
        lang,
        "{option} should be a time from {least} to {most} ms, not {ms}.",
        option,
        least,
        most,
        ms
    )))
}

/// The sentence about a violated property.
fn violated(violation: &Violation, lang: Lang) -> String {
    let (property, sentence) = (violation.property.name.get(lang), violation.witness.sentence(lang));
    said!(lang, "{property} is violated at {at} ms: {sentence}", property, at = violation.at, sentence)
}

/// The sentence about the checks that a run has skipped, if any.
fn skipped(run: &dyn crate::sim::Cluster, lang: Lang) -> Option<String> {
    let skipped = run.undecided().iter().filter(|check| check.is_skipped());
    let names: BTreeSet<&str> = skipped.map(|check| check.property.name.get(lang)).collect();
    crate::verdict::not_checked(&Vec::from_iter(names), lang)
}

/// The number of records that are printed at once.
const PIECE: usize = 1_000;

/// Prints the trace of a run, or only its fingerprint if no format is given.
fn run(
    name: &str,
    format: Option<TraceFormat>,
    seed: Option<u64>,
    until: Option<f64>,
    lang: Lang,
    out: &mut impl Write,
) -> Result<u8, Failure> {
    let (mut scenario, _) = source::played(name, lang)?;
    if seed.is_some() {
        source::simulated("--seed", &scenario, lang)?;
    }
    scenario.seed = seed.unwrap_or(scenario.seed);
    if let Some(until) = until {
        scenario.duration = span("--until", until, DURATION_LEAST..=DURATION_MAX, lang)?;
    }
    let run = ask::Run::of(&scenario);
    let trace = run.cluster.trace();
    let mut printed = Ok(());
    if let Some(format) = format {
        let (mut export, mut piece, mut goes_on) = (Export::new(format, lang), String::new(), true);
        while goes_on && printed.is_ok() {
            goes_on = export.write(trace, scenario.spec(), PIECE, &mut piece);
            printed = out.write_all(piece.as_bytes());
            piece.clear();
        }
    } else {
        printed = writeln!(out, "{}", run.digest());
    }
    let printed = printed.and_then(|()| out.flush());
    let defect = crate::script::defect(&*run.cluster).map(|(_, defect)| defect.property);
    for violation in run.cluster.violations() {
        let is_defect = defect == Some(violation.property);
        let what = if is_defect { violation.witness.sentence(lang) } else { violated(violation, lang) };
        // The nodes of a real system go by their own names.
        let what = if scenario.recording.is_some() { scenario.names(lang).apply(&what) } else { what };
        complain(&format_args!("{name}: {what}"));
        let (entry, id) = (scenario.entry, violation.property.id);
        let never = entry.unpromised(id).filter(|_| entry.failover.is_some()).map(|known| known.why);
        if let Some(why) = never.or_else(|| entry.unmet(id, run.cluster.plan(), &scenario.settings)) {
            let unpromised = said!(lang, "That is not promised in this run: {why}.", why = why.get(lang));
            complain(&format_args!("{name}: {unpromised}"));
        }
    }
    let objection = scenario.objection().map(|objection| objection.sentence(lang));
    for sentence in objection.into_iter().chain(skipped(&*run.cluster, lang)) {
        complain(&format_args!("{name}: {sentence}"));
    }
    // A violation is named even if the reader of the trace has left, as in `| head`.
    printed?;
    if run.cut_short {
        let at = run.cluster.computed();
        if run.cluster.is_overgrown() && scenario.script().is_none() {
            return Err(Failure::Input(said!(
                lang,
                "{name}: the run stopped at {at} ms, as a node holds too much, such as 256 siblings of a key; use \
                 --until to end it earlier.",
                name,
                at
            )));
        }
        return Err(Failure::Input(said!(
            lang,
            "{name}: the run reached the limit of events and stopped at {at} ms; use --until to end it \
             earlier.",
            name,
            at
        )));
    }
    Ok(0)
}
