//! `quorate`: runs, checks and shares scenarios, and analyses quorum systems, from a shell or a CI job.
//!
//! Every subcommand is a thin layer over a function of the library and prints its result.

crate::model::translations!(crate::cli);

mod check;
mod class;
mod compare;
mod connection;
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
mod outcome_ranges;
mod output;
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
mod scenario_quorums;
mod serve;
mod site;
mod source;
mod survive;
mod sweep;
mod table;
mod tell;
mod terminal;
mod time;
mod verify;
pub mod www;

pub use installed::{full_command, main};
pub use output::write_file;
pub use serve::serve_files;
pub use terminal::parse_arguments;

use crate::ask::{self, Export, TraceFormat};
use crate::critical_path::TimedRun;
use crate::model::{Lang, Span, Time, Violation, said};
use crate::scenario::{self, DURATION_MAX, DURATION_MIN, InputError};
use crate::verdict::Judgement;
use crate::verdict::RunSummary;
use clap::builder::{PossibleValuesParser, TypedValueParser};
use clap::{ArgMatches, CommandFactory, FromArgMatches, Parser, Subcommand, ValueEnum};
use std::fmt;
use std::io::{self, BufWriter, Write};
use std::ops::RangeInclusive;
use std::path::PathBuf;
use std::process::ExitCode;
use terminal::{EscapingWriter, Stdout, escape_controls};

/// Run, verify and share simulations of consensus protocols, and analyse quorum systems.
#[derive(Parser)]
#[command(
    version,
    max_term_width = 100,
    after_help = "\
Where supported, -o or --out sets the output file, and --json prints the result as JSON.
The check, exec, explore, find and quorum subcommands always print JSON when output is piped.

Exit codes:
  0    passed: everything was checked and nothing is wrong (run and tell do not judge a run)
  1    failed: a claim, test or property is violated, or a counterexample was found
  2    no verdict: the input is invalid or ambiguous, or a part of it could not be checked
  3    the output could not be written
  130  interrupted by Ctrl-C (143 for SIGTERM); find and sweep print partial results first

Examples:
  quorate new my.json --from paxos     start a scenario file
  quorate serve my.json --open         open the playground and watch the file for changes
  quorate run raft/first-election | head
  quorate run my.json --seed 7 --until 900 --json
  quorate run my.json --format shiviz > trace.log
  quorate tell raft/leader-crash
  quorate render raft/leader-crash --at 1010 -o picture.svg
  quorate verify                       check the claims of all built-in scenarios
  quorate verify docs/                 check every run embedded in these pages
  quorate check etcd_001.log           check a history for linearizability
  quorate exec -- python3 node.py      test your Maelstrom lin-kv node
  quorate find my.json --seconds 60    search for a counterexample
  quorate compare my.json --protocols raft,paxos
  quorate sweep my.json --vary 'faults[0]=0..2000/41'   vary the start time of the first fault
  quorate link my.json --base https://example.org/quorate/
  quorate unlink 'https://example.org/quorate/#s=1.…' > my.json
  echo '{\"threshold\": {\"n\": 5, \"r\": 3, \"w\": 3}}' | quorate quorum
  quorate survive cluster.json --lose Frankfurt
  quorate explore paxos --constants acceptors=3,values=2,ballots=2
  quorate schema > scenario.schema.json"
)]
struct Cli {
    /// Language of messages and descriptions.
    #[arg(long, global = true, value_parser = language_parser(), default_value = "en", display_order = 100)]
    lang: Lang,
    #[command(subcommand)]
    command: Command,
}

#[derive(Subcommand)]
enum Command {
    /// Run a scenario and print its trace, one event per line.
    ///
    /// The lines match the playground's event list and do not depend on --lang. This command does not judge
    /// the run, so it reports property violations on standard error and exits with 0. The exit code is 2 if an
    /// error stops a script, or if the run reaches a size limit.
    Run {
        /// A scenario file or a recording, `-` for standard input, the name of a gallery scenario, or a link.
        scenario: String,
        /// The trace format: plain text, one JSON object per event, a CSV table, a log with vector clocks
        /// for ShiViz, one JSON object per round with each voter's answer and the result, or one JSON object per
        /// write and outage with the parts that its time went to.
        #[arg(long, value_enum, default_value = "text")]
        format: Format,
        /// Print each event as a JSON object. Short for `--format json`.
        #[arg(long, conflicts_with = "format")]
        json: bool,
        /// Print only a fingerprint of the trace. Identical runs have the same fingerprint, both in the CLI
        /// and in the JavaScript package.
        #[arg(long, conflicts_with_all = ["json", "format"])]
        digest: bool,
        /// Use this seed instead of the scenario's.
        #[arg(long)]
        seed: Option<u64>,
        /// End the run at this time, in ms, instead of at the scenario's end.
        #[arg(long, value_name = "MS", value_parser = time::parse_ms, allow_negative_numbers = true)]
        until: Option<f64>,
    },
    /// Print the narration of a run, sentence by sentence.
    ///
    /// Each line shows the simulated time, the estimated reading time and the sentence. For an edited scenario
    /// with an original, prints what the playground says about the edit instead.
    Tell {
        /// A scenario file or a recording, `-` for standard input, the name of a gallery scenario, or a link.
        scenario: String,
        /// The scenario before the edit. A link from the playground can name its own original.
        #[arg(long, value_name = "SCENARIO")]
        original: Option<String>,
    },
    /// Replay scenarios, or runs embedded in documentation, and check their claims.
    ///
    /// Prints one line for each scenario that passes (`ok`), each failure (`broken`) and each reason for
    /// `no verdict`. The exit code is 1 if a claim fails, if a script has an error that no claim expects, or if a
    /// run with claims loses a write or violates a safety property that no claim expects. It is 2 if an input
    /// is invalid or ambiguous, has no runs, or could not be checked completely.
    ///
    /// In Markdown and HTML files, this command checks `quorate` code blocks, <quorate-run> elements, and
    /// frames and links that open a scenario. In a folder, it checks all pages and scenario files, except
    /// hidden files and files that git ignores. The output ends with a summary of what was checked and what
    /// was skipped.
    Verify {
        /// Scenarios, web pages or folders. Defaults to the whole gallery.
        scenarios: Vec<String>,
    },
    /// Grade the links that students submitted for a lesson.
    ///
    /// A student reaches a goal if any of their links reaches it. For an exercise such as `script/election`,
    /// the submitted code is graded by running the exercise's tests. The exit code is 2 if a link cannot be
    /// graded.
    Grade(class::GradeArgs),
    /// Analyse quorum overlap, fault tolerance and load for a scenario or quorum system.
    ///
    /// Reads JSON objects, which may span several lines, and prints one result for each. An object is either
    /// a quorum system, or a wrapper with the system in "spec", an optional "id" and optional node names in
    /// "nodes". The exit code is 1 if a system is invalid, because it has no quorum or its reads can miss its
    /// writes. An object that is malformed or has an unknown field is reported on standard error.
    ///
    /// For a scenario, prints one result for each pair of phases whose quorums must overlap, at the start and
    /// after each change of weights. The "phases" field shows which phase is treated as the read phase and
    /// which as the write phase. The quorums are also invalid if they can share only Byzantine nodes, or if a
    /// change by hand makes old and new quorums disjoint. A scenario with a flaw gets no verdict.
    #[command(after_long_help = quorum::HELP)]
    Quorum {
        /// Files, names of gallery scenarios, links, or `-` for standard input, which is the default. The maximum
        /// file size is 64 MB.
        files: Vec<PathBuf>,
        #[command(flatten)]
        output: readable::OutputFormatArgs,
    },
    /// Report which node, site and link failures a real cluster can survive.
    ///
    /// This is a tool for design reviews, not for incidents. It prints the weakest cases first. With --lose or
    /// --stop, the exit code is 0 if the cluster is certain to accept writes and to lose none, 1 if it stops or can
    /// lose acknowledged writes, and 2 if there is no verdict.
    Survive(survive::Options),
    /// Explore every reachable state of a specification or a protocol.
    ///
    /// When output is piped, prints a JSON object with the number of states, the depth, the speed, the result
    /// for each property, and the steps of the shortest counterexample. The exit code is 1 if a property is
    /// violated. There is no verdict if the search reaches the memory limit, skips states because of
    /// --in-flight, or cannot model a part of the scenario.
    #[command(after_help = explore::help())]
    Explore(explore::ExploreArgs),
    /// Check a history of client operations from any system for linearizability.
    ///
    /// When output is piped, prints a JSON object with the verdict for each file. If a history is not
    /// linearizable, the object also contains the operations that cannot be ordered and an explanation.
    Check(check::CheckArgs),
    /// Search for a fault schedule that violates a property, and minimise it.
    ///
    /// Runs the scenario repeatedly with different faults and timings. When output is piped, prints a JSON
    /// object with the number of schedules tried, the speed, the protocol rules not covered, and the
    /// counterexample (or null). The exit code is 1 if a counterexample was found. Otherwise there is no
    /// verdict if a shard is missing, no schedule was tried, a check is skipped or gives up, or the scenario has a warning.
    Find(find::FindArgs),
    /// Run a scenario under several protocols and compare the results.
    Compare(compare::CompareArgs),
    /// Run a scenario over a range of parameter values and summarise the results.
    ///
    /// Prints a table with a row for each combination of values. With --lines, prints a JSON object for each
    /// run instead.
    Sweep(sweep::Arguments),
    /// Render a run as a static or animated SVG image.
    ///
    /// The image matches what the playground shows. It includes a title and a description for screen readers.
    Render(render::RenderArgs),
    /// Print a link that opens a scenario in the playground.
    Link {
        /// A scenario file, `-` for standard input, the name of a gallery scenario, or a link.
        scenario: String,
        /// Open the run at this time, in ms.
        #[arg(long, value_name = "MS", value_parser = time::parse_ms, allow_negative_numbers = true)]
        at: Option<f64>,
        /// The URL of the playground. If omitted, only the URL fragment (starting with #) is printed.
        #[arg(long, value_name = "URL", default_value = "", hide_default_value = true)]
        base: String,
    },
    /// Decode a link and print its scenario as JSON.
    ///
    /// Also accepts a file or the name of a gallery scenario, and prints it with standard formatting. If an
    /// older scenario refers to messages by number, each number is replaced with the message's network link,
    /// type and position.
    Unlink {
        /// A URL, or just its fragment (starting with #).
        link: String,
    },
    /// List the protocols.
    Protocols {
        /// Print every name that a scenario may use, as JSON: phases, settings, flaws, roles, messages,
        /// timers, rules, properties and gallery scenarios.
        #[arg(long)]
        json: bool,
    },
    /// Print the JSON Schema for scenario files.
    Schema,
    /// Create a scenario file, or a Rust package for your own protocol.
    ///
    /// A package includes tests, a CLI and a playground. Existing files are never overwritten.
    New {
        /// A scenario file, such as my.json, or a package folder named after its protocol, such as
        /// my-protocol.
        #[arg(value_name = "PATH")]
        folder: PathBuf,
        /// Start the scenario file from this protocol (by default, raft), or copy this gallery scenario.
        #[arg(long, value_name = "NAME")]
        from: Option<String>,
    },
}

#[derive(Clone, Copy, ValueEnum)]
enum Format {
    Text,
    Json,
    Csv,
    #[value(name = "shiviz")]
    ShiViz,
    Rounds,
    Time,
}

impl Format {
    /// Returns the corresponding trace format, or `None` if this format does not list events.
    const fn trace_format(self) -> Option<TraceFormat> {
        match self {
            Self::Text => Some(TraceFormat::Text),
            Self::Json => Some(TraceFormat::Json),
            Self::Csv => Some(TraceFormat::Csv),
            Self::ShiViz => Some(TraceFormat::ShiViz),
            Self::Rounds | Self::Time => None,
        }
    }
}

/// Returns the parser for the language code in `--lang`.
fn language_parser() -> impl TypedValueParser<Value = Lang> {
    PossibleValuesParser::new(Lang::CODES).map(|code| Lang::of(&code).unwrap_or_default())
}

/// Why a command failed.
#[derive(Debug)]
pub(crate) enum CliError {
    /// An argument, a file, a link or a line of input is invalid.
    Input(String),
    /// The output could not be written.
    Output(io::Error),
}

impl From<io::Error> for CliError {
    fn from(error: io::Error) -> Self {
        Self::Output(error)
    }
}

impl CliError {
    /// Creates the error for an invalid scenario that was read from `source`.
    fn invalid_scenario(source: &str, error: &InputError, lang: Lang) -> Self {
        Self::Input(format!("{source}: {}", error.sentence(lang)))
    }
}

impl fmt::Display for CliError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Input(text) => f.write_str(text),
            Self::Output(error) => write!(f, "{error}"),
        }
    }
}

/// Exit code for invalid input; `clap` uses it as well.
pub const EXIT_BAD_INPUT: u8 = Judgement::NoVerdict.exit_code();
/// Exit code if the output could not be written.
const EXIT_OUTPUT_ERROR: u8 = 3;

/// Returns the `clap` definition of the shared subcommands, to which another program can add its own.
#[must_use]
pub fn command() -> clap::Command {
    Cli::command()
}

/// Executes a subcommand of [`command`].
pub fn execute(arguments: &ArgMatches) -> ExitCode {
    let cli = Cli::from_arg_matches(arguments).unwrap_or_else(|error| error.exit());
    run_subcommand(|out| cli.command.execute(cli.lang, out))
}

/// Runs a subcommand with buffered standard output, prints any error and returns the exit code.
fn run_subcommand(
    work: impl FnOnce(&mut EscapingWriter<BufWriter<Stdout>>) -> Result<u8, CliError>,
) -> ExitCode {
    #[cfg(not(target_arch = "wasm32"))]
    crate::script::sandbox::on_stall(|| {
        print_diagnostic(
            &"inconclusive: a script is stuck in a built-in function that cannot be interrupted. Open \
                 the script in the playground to see which line is stuck.",
        );
        std::process::exit(EXIT_BAD_INPUT.into());
    });
    let mut out = EscapingWriter(BufWriter::new(Stdout(io::stdout().lock())));
    let done = work(&mut out);
    let done = done.and_then(|code| out.flush().map(|()| code).map_err(CliError::Output));
    match done {
        Ok(code) => ExitCode::from(code),
        Err(failure) => {
            print_diagnostic(&failure);
            ExitCode::from(match failure {
                CliError::Input(_) => EXIT_BAD_INPUT,
                CliError::Output(_) => EXIT_OUTPUT_ERROR,
            })
        }
    }
}

/// Prints a message to standard error, ignoring any write error.
fn print_diagnostic(what: &dyn fmt::Display) {
    let _ = writeln!(io::stderr(), "quorate: {}", escape_controls(&what.to_string()));
}

impl Command {
    fn execute(self, lang: Lang, out: &mut EscapingWriter<impl Write>) -> Result<u8, CliError> {
        match self {
            Self::Run { scenario, format, json, digest, seed, until } => {
                let format = if json { Format::Json } else { format };
                run_and_print_trace(&scenario, (!digest).then_some(format), seed, until, lang, out)
            }
            Self::Tell { scenario, original } => tell::tell(&scenario, original.as_deref(), lang, out),
            Self::Verify { scenarios } => verify::verify(&scenarios, lang, out),
            Self::Grade(arguments) => class::grade(&arguments, lang, out),
            Self::Quorum { files, output } => quorum::analyse_files(&files, output, lang, out),
            Self::Survive(options) => survive::execute(options, lang, out),
            Self::Explore(arguments) => explore::explore(&arguments, lang, out),
            Self::Check(histories) => check::check_histories(&histories, lang, out),
            Self::Find(search) => search.execute(lang, out),
            Self::Compare(comparison) => comparison.execute(lang, out),
            Self::Sweep(sweep) => sweep.execute(lang, out),
            // Bypass terminal escaping, because SVG has its own escaping.
            Self::Render(picture) => picture.execute(lang, &mut out.0),
            Self::Link { scenario: argument, at, base } => {
                let (scenario, named) = source::load_scenario(&argument, lang)?;
                let at = at
                    .map(|ms| checked_span("--at", ms, Span(0)..=DURATION_MAX, lang))
                    .transpose()?
                    .map(|at| Time(at.0));
                writeln!(out, "{}", ask::link::scenario_url(&base, &scenario, at.or(named), &argument))?;
                Ok(0)
            }
            Self::Unlink { link } => {
                let scenario = source::load_with_any_state(&link, lang)?;
                if scenario.has_numbered_messages() {
                    print_diagnostic(&said!(
                        lang,
                        "warning: references to messages by number were converted to names. Check that \
                         they refer to the right messages, because the run may have changed since the \
                         scenario was written."
                    ));
                }
                let scenario = scenario.with_named_messages();
                out.write_all(scenario::to_json_pretty(&scenario).as_bytes())?;
                Ok(0)
            }
            Self::Protocols { json } => protocols::list(json, lang, out),
            Self::New { folder, from } => new::create(&folder, from.as_deref(), lang, out),
            Self::Schema => {
                out.write_all(scenario::schema().as_bytes())?;
                Ok(0)
            }
        }
    }
}

/// Converts an option's value in ms to a `Span`, or fails if it is outside `range`.
fn checked_span(option: &str, ms: f64, range: RangeInclusive<Span>, lang: Lang) -> Result<Span, CliError> {
    let (least, most) = (range.start().as_ms(), range.end().as_ms());
    if (least..=most).contains(&ms) {
        return Ok(Span((ms * 1e3).round() as u64));
    }
    // Debug format writes a huge number in few digits.
    let ms = format!("{ms:?}");
    let ms = ms.trim_end_matches(".0");
    Err(CliError::Input(said!(
        lang,
        "{option} must be between {least} and {most} ms, not {ms}.",
        option,
        least,
        most,
        ms
    )))
}

fn describe_violation(violation: &Violation, lang: Lang) -> String {
    let (property, sentence) = (violation.property.name.get(lang), violation.witness.sentence(lang));
    said!(lang, "{property} is violated at {at} ms: {sentence}", property, at = violation.at, sentence)
}

/// Describes the checks that a run skipped, or returns `None` if it skipped none.
fn describe_skipped_checks(run: &dyn crate::sim::SimulatedRun, lang: Lang) -> Option<String> {
    let checks = crate::verdict::skipped_checks(run).into_iter();
    crate::verdict::describe_skipped_checks(
        checks.map(|check| (check.property.name.get(lang), check.why.en)),
        lang,
    )
}

/// The number of trace records that are formatted for each write to the output.
const RECORDS_PER_WRITE: usize = 1_000;

/// Prints the trace of a run, or only its fingerprint if no format is given.
fn run_and_print_trace(
    name: &str,
    format: Option<Format>,
    seed: Option<u64>,
    until: Option<f64>,
    lang: Lang,
    out: &mut impl Write,
) -> Result<u8, CliError> {
    let (mut scenario, _) = source::load_playable(name, lang)?;
    if seed.is_some() {
        source::require_simulated("--seed", &scenario, lang)?;
    }
    if let Some(Format::Time) = format {
        source::require_simulated("--format time", &scenario, lang)?;
    }
    scenario.seed = seed.unwrap_or(scenario.seed);
    if let Some(until) = until {
        scenario.duration = checked_span("--until", until, DURATION_MIN..=DURATION_MAX, lang)?;
    }
    let run = ask::Run::of(&scenario);
    let trace = run.cluster.trace();
    if let Some(legend) = scenario.trace_legend(lang).filter(|_| format.is_some()) {
        print_diagnostic(&format_args!("{name}: {legend}"));
    }
    if let Some(format) = format.and_then(Format::trace_format) {
        let (mut export, mut piece, mut has_more) = (Export::new(format, lang), String::new(), true);
        while has_more && !terminal::is_stdout_closed() {
            has_more = export.write(trace, scenario.spec(), RECORDS_PER_WRITE, &mut piece);
            out.write_all(piece.as_bytes())?;
            piece.clear();
        }
    } else if let Some(Format::Time) = format {
        let summary = RunSummary::of(&*run.cluster);
        let timed = TimedRun::new(&scenario, &*run.cluster, &summary);
        let lines = timed.into_iter().flat_map(|timed| ask::time::json_lines(timed, lang));
        lines.take_while(|_| !terminal::is_stdout_closed()).try_for_each(|line| writeln!(out, "{line}"))?;
    } else if format.is_some() {
        ask::rounds::json_lines(&*run.cluster).try_for_each(|line| writeln!(out, "{line}"))?;
    } else {
        writeln!(out, "{}", run.digest())?;
    }
    out.flush()?;
    for violation in run.cluster.violations() {
        let is_defect = run.defect().is_some_and(|defect| defect.property == violation.property);
        let what =
            if is_defect { violation.witness.sentence(lang) } else { describe_violation(violation, lang) };
        // Use the real node names for a recording.
        let what = if scenario.recording.is_some() { scenario.names(lang).apply(&what) } else { what };
        print_diagnostic(&format_args!("{name}: {what}"));
        let (entry, id) = (scenario.entry, violation.property.id);
        let never = entry.unpromised(id).filter(|_| entry.failover_duration.is_some()).map(|known| known.why);
        if let Some(why) = never.or_else(|| entry.unmet_condition(id, run.cluster.plan(), &scenario.settings))
        {
            let unpromised =
                said!(lang, "This property is not guaranteed in this run: {why}.", why = why.get(lang));
            print_diagnostic(&format_args!("{name}: {unpromised}"));
        }
    }
    let objection = scenario.settings_warning().map(|objection| objection.sentence(lang));
    for sentence in objection.into_iter().chain(describe_skipped_checks(&*run.cluster, lang)) {
        print_diagnostic(&format_args!("{name}: {sentence}"));
    }
    if run.cut_short {
        let why = scenario::describe_size_limit(&*run.cluster);
        return Err(CliError::Input(match run.cluster.computed() > Time(DURATION_MIN.0) {
            true => said!(lang, "{name}: {why} Use --until to end the run earlier.", name, why),
            false => format!("{name}: {}", why.get(lang)),
        }));
    }
    Ok(if run.defect().is_some() { EXIT_BAD_INPUT } else { 0 })
}
