//! `quorate test` and `quorate exercise`: the programming exercises on the command line.

use super::progress::ProgressTicker;
use super::recognise::InputFileKind;
use super::{CliError, output, source};
use crate::course::{EXERCISES, TestReport, exercise_of, parallel_test};
use crate::model::{InternedText, Lang, said};
use clap::Args;
use clap::builder::PossibleValuesParser;
use std::io::{self, Write};
use std::path::PathBuf;

/// The arguments of `quorate exercise`.
#[derive(Args)]
pub(super) struct ExerciseOptions {
    /// The name of the exercise. If omitted, all exercises are listed.
    #[arg(value_parser = PossibleValuesParser::new(EXERCISES.iter().map(|exercise| exercise.id)))]
    name: Option<String>,
    /// Print the reference solution.
    #[arg(long, requires = "name")]
    solution: bool,
}

/// The arguments of `quorate test`.
#[derive(Args)]
#[command(after_help = "\
Examples:
  quorate exercise election > election.js
  quorate test election.js --out failure.json
  quorate tell failure.json")]
pub(super) struct TestOptions {
    /// A .js file, or a scenario that contains a script (a file, a gallery name or a link).
    script: String,
    /// Write the minimised counterexample to this file as a scenario.
    #[arg(long, short, value_name = "FILE")]
    out: Option<PathBuf>,
    /// Print the report as JSON.
    #[arg(long)]
    json: bool,
}

pub(super) fn print_exercise(options: &ExerciseOptions, lang: Lang, out: &mut impl Write) -> io::Result<()> {
    let Some(exercise) = EXERCISES.iter().find(|exercise| options.name.as_deref() == Some(exercise.id))
    else {
        return EXERCISES.iter().try_for_each(|exercise| {
            writeln!(out, "{}: {}\n  {}", exercise.id, exercise.title.get(lang), exercise.task.get(lang))
        });
    };
    let scenario = if options.solution { exercise.solution(lang) } else { exercise.skeleton(lang) };
    write!(out, "{}", scenario.script().unwrap_or_default())
}

pub(super) fn test_script(options: &TestOptions, lang: Lang, out: &mut impl Write) -> Result<u8, CliError> {
    let name = &options.script;
    let (scenario, _) = source::load_scenario(name, lang)?;
    if scenario.script().is_none() {
        if scenario.cluster.is_some() {
            return Err(InputFileKind::Cluster.wrong_subcommand_error(name, lang));
        }
        let why = said!(
            lang,
            "{name}: this scenario has no script. Use `verify` or `find` to test scenarios without a \
             script.",
            name
        );
        return Err(CliError::Input(why));
    }
    source::require_no_warnings(name, &scenario, lang)?;
    output::check_paths(&[name], &[("--out", options.out.as_deref())], lang)?;
    let cores = std::thread::available_parallelism().map_or(1, usize::from);
    let (mut test, mut ticker) = (parallel_test(&scenario, cores), ProgressTicker::start());
    // A test that cannot start reports its failure immediately.
    if let Some(failure) = test.report().failure {
        return Err(CliError::Input(format!("{name}: {}", failure.sentence.get(lang))));
    }
    while test.advance() {
        ticker.tick(|| progress_message(&test.report(), lang));
    }
    let report = test.report();
    let is_saved = (report.failure.as_ref())
        .is_none_or(|failure| output::save(options.out.as_deref(), || failure.document.clone()));
    if options.json {
        let mut object = serde_json::json!(report);
        object["judgement"] = serde_json::json!(report.judgement());
        writeln!(out, "{object}")?;
    } else {
        print_report(&report, scenario.script().unwrap_or_default(), lang, out)?;
    }
    if !options.json && scenario.script().and_then(exercise_of).is_none() {
        let note =
            said!(lang, "The code does not specify an exercise, so no exercise requirements were tested.");
        writeln!(out, "{note}")?;
    }
    Ok(if is_saved { report.judgement().exit_code() } else { super::EXIT_OUTPUT_ERROR })
}

fn progress_message(report: &TestReport, lang: Lang) -> String {
    if report.is_shrinking {
        return said!(lang, "found a counterexample, minimising it");
    }
    said!(lang, "{tried} of {total} schedules tried", tried = report.tried, total = report.total)
}

fn print_report(report: &TestReport, source: &str, lang: Lang, out: &mut impl Write) -> io::Result<()> {
    for check in &report.checks {
        let mark = check.passed.map_or('-', |passed| if passed { '✓' } else { '✗' });
        writeln!(out, "{mark} {}", check.name.get(lang))?;
    }
    let verdict = match &report.failure {
        Some(failure) if failure.is_undecided => failure.sentence.get(lang).to_owned(),
        Some(failure) => said!(lang, "Failed. {why}", why = failure.sentence),
        None => said!(lang, "Passed. Schedules tried: {tried}.", tried = report.tried),
    };
    writeln!(out, "\n{verdict}")?;
    let Some(line) = report.failure.as_ref().and_then(|failure| failure.line) else { return Ok(()) };
    let code = InternedText::one_line(source.lines().nth(line as usize - 1).unwrap_or_default().trim(), 160);
    writeln!(out, "{}", said!(lang, "See line {line}: {code}", line, code))
}
