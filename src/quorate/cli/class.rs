//! `quorate grade`: reports the grades of a class.

use super::interrupt::SignalGuard;
use super::progress::ProgressTicker;
use super::recognise::{InputFileKind, suggest_other_subcommand};
use super::{CliError, input, print_diagnostic, source};
use crate::ask::csv::quoted;
use crate::class::{Grades, Grading, GradingProblem, LessonSource, Person};
use crate::course::run_isolated_test;
use crate::model::{Lang, said};
use crate::scenario::{LEVELS_ID, levels_lesson};
use clap::Args;
use std::io::Write;
use std::panic::resume_unwind;
use std::path::PathBuf;
use std::sync::mpsc::{RecvTimeoutError, channel};
use std::thread;
use std::time::Duration;

/// How often Ctrl-C is checked while a script is being tested.
const INTERRUPT_POLL_INTERVAL: Duration = Duration::from_millis(50);

/// The arguments of `quorate grade`.
#[derive(Args)]
#[command(after_help = "\
Prints one line per student, with a symbol for each goal: ✓ reached, · not reached, ? no link could be graded.
Exits with 0 if everyone was graded, whatever the marks, and with 2 if any row needs your attention.
Ctrl-C prints the grades so far.

Examples:
  quorate grade primary-backup/split-brain class.csv
  quorate grade lesson.json class.csv --table > grades.csv")]
pub(super) struct GradeArgs {
    /// The lesson or exercise: a file, the name of a gallery scenario, or a link.
    lesson: String,
    /// The file of submissions, or `-` for standard input. It contains a name and links on each line, or a
    /// table exported from a spreadsheet or form. The maximum size is 64 MB.
    file: PathBuf,
    /// Print the grades as CSV: the name, then 1 or 0 for each goal.
    #[arg(long)]
    csv: bool,
    /// Print the full table as CSV, with a header row, goals, questions and points. This is the same table
    /// that the playground exports.
    #[arg(long)]
    table: bool,
}

impl GradeArgs {
    const fn format(&self) -> GradeFormat {
        match (self.csv, self.table) {
            (_, true) => GradeFormat::Table,
            (true, false) => GradeFormat::Csv,
            (false, false) => GradeFormat::GoalSymbols,
        }
    }
}

/// How grades are printed.
#[derive(Clone, Copy, PartialEq, Eq)]
enum GradeFormat {
    /// One line per student, with a symbol for each goal.
    GoalSymbols,
    /// One CSV row per student, with a column for each goal.
    Csv,
    /// The same CSV table that the playground exports, including questions and points.
    Table,
}

/// Prints one line per student, showing the goals that any of their links reaches. A student with no gradable link
/// is shown as ungraded rather than as failing.
pub(super) fn grade(arguments: &GradeArgs, lang: Lang, out: &mut impl Write) -> Result<u8, CliError> {
    let (word, file, format) = (arguments.lesson.as_str(), arguments.file.as_path(), arguments.format());
    let levels = (word == LEVELS_ID).then(levels_lesson).flatten();
    let is_one_lesson = levels.is_none();
    let lesson = levels.map_or_else(|| source::load_scenario(word, lang).map(|(lesson, _)| lesson), Ok)?;
    if let Some(error) = lesson.invalid_solution().filter(|_| is_one_lesson) {
        // Only warn, because grading needs just the field names of a solution.
        print_diagnostic(&CliError::Input(format!("{word}: {}", error.sentence(lang))));
    }
    let (list, read) =
        (input::display_name(file), input::decode_with_size_limit(file, input::LIST_MAX_MB, lang)?);
    let mut grading = Grading::from_file(lesson, &list, &read);
    let interrupt = SignalGuard::catch_once()?;
    if let Ok(grading) = &mut grading {
        grade_with_progress(grading, &interrupt, lang)?;
    }
    let grades = grading.map(Grading::into_grades);
    if !interrupt.is_caught()
        && !grades.as_ref().is_ok_and(|grades| grades.people.iter().any(|person| person.is_graded))
        && let Some(error) = suggest_other_subcommand(
            file,
            &read.text,
            &[InputFileKind::Link, InputFileKind::SubmissionList],
            lang,
        )
    {
        return Err(error);
    }
    let grades = grades.map_err(|why| CliError::Input(why.get(lang).to_owned()))?;
    let reported = print_grades(&grades, word, &list, format, lang, &mut interrupt.with_stderr_fallback(out));
    if !interrupt.is_caught() {
        return reported;
    }
    if let Err(failure) = reported {
        print_diagnostic(&failure);
    }
    let n = grades.people.iter().filter(|person| person.is_graded).count();
    print_diagnostic(&said!(lang, "interrupted. The grades are incomplete. Students graded so far: {n}.", n));
    Ok(interrupt.reraise())
}

/// Grades until all rows are done or Ctrl-C is pressed, and shows the progress.
fn grade_with_progress(grading: &mut Grading, interrupt: &SignalGuard, lang: Lang) -> std::io::Result<()> {
    let mut ticker = ProgressTicker::start();
    let mut continues = |grading: &Grading| {
        let (n, all) = grading.rows_graded();
        ticker.tick(|| said!(lang, "{n} of {all} submissions graded", n, all));
        !interrupt.is_caught()
    };
    while continues(grading) {
        if let Some(scenario) = grading.next_untested_script() {
            // A test can take minutes, so Ctrl-C does not wait for it.
            let (tested, (sender, receiver)) = (scenario.clone(), channel());
            let test = thread::Builder::new().spawn(move || _ = sender.send(run_isolated_test(&tested)))?;
            while continues(grading) {
                match receiver.recv_timeout(INTERRUPT_POLL_INTERVAL) {
                    Err(RecvTimeoutError::Timeout) => continue,
                    Err(RecvTimeoutError::Disconnected) => {
                        test.join().unwrap_or_else(|panic| resume_unwind(panic))
                    }
                    Ok(report) => grading.record_test_report(&scenario, report.as_ref()),
                }
                break;
            }
        } else if grading.advance() {
            break;
        }
    }
    Ok(())
}

/// Prints the grades and any problems. `word` and `list` identify the lesson and the class list in messages.
fn print_grades(
    grades: &Grades,
    word: &str,
    list: &str,
    format: GradeFormat,
    lang: Lang,
    out: &mut impl Write,
) -> Result<u8, CliError> {
    let Grades { lesson, source, people, problems, warnings, notes } = grades;
    let (has_goals, has_questions) = (grades.goal_count() > 0, lesson.questions().next().is_some());
    let has_answers = people.iter().flat_map(|person| &person.answers).any(Option::is_some);
    if format != GradeFormat::Table && has_questions && (has_answers || !has_goals) {
        print_diagnostic(&said!(
            lang,
            "{word}: use --table to see the points for this lesson's questions.",
            word
        ));
    }
    // An earlier edition may have goals even if the current edition has none.
    if !(has_goals || has_questions && format == GradeFormat::Table) {
        return Err(CliError::Input(said!(lang, "{word}: this scenario has no goals to grade.", word)));
    }
    if *source == LessonSource::Edition {
        print_diagnostic(&said!(
            lang,
            "{id}: these links were submitted for an earlier release of this lesson, so they are graded \
             against that release's goals.",
            id = lesson.id
        ));
    }
    notes.iter().for_each(|note| print_diagnostic(&note.get(lang)));
    for GradingProblem { line, name, why, .. } in warnings.iter().chain(problems) {
        print_diagnostic(&format!("{list}:{line}: {name}: {}", why.get(lang)));
    }
    match format {
        GradeFormat::GoalSymbols | GradeFormat::Csv => print_goals(people, format, lang, out)?,
        GradeFormat::Table => grades.csv(lang).lines().try_for_each(|row| writeln!(out, "{row}"))?,
    }
    Ok(grades.judgement().exit_code())
}

fn print_goals(
    people: &[Person],
    format: GradeFormat,
    lang: Lang,
    out: &mut impl Write,
) -> std::io::Result<()> {
    for person @ Person { name, id, is_graded, .. } in people {
        let is_shared = people.iter().filter(|other| other.name == *name).count() > 1;
        let who = if is_shared && !id.is_empty() { format!("{name} ({id})") } else { name.clone() };
        let marks = |yes: &'static str, no: &'static str, none: &'static str| -> Vec<&str> {
            let mark = |is_reached| if is_reached { yes } else { no };
            person
                .goals_reached()
                .map(|is_reached| if *is_graded { mark(is_reached) } else { none })
                .collect()
        };
        let signed = (!person.signed.is_empty()).then(|| {
            said!(
                lang,
                "{who} (submitted as “{student}”)",
                who = who.as_str(),
                student = person.signed.as_str()
            )
        });
        let label = signed.as_deref().unwrap_or(&who);
        let remark = match person.failure_summary(lang) {
            Some(checks) => Some(said!(lang, "{who}: failed {checks}", who = label, checks)),
            None if person.is_pending => Some(said!(lang, "{who}: not graded (interrupted)", who = label)),
            None => signed,
        };
        if format == GradeFormat::Csv {
            // This format has no header, so another column would be read as a goal.
            if let Some(remark) = &remark {
                print_diagnostic(remark);
            }
            writeln!(out, "{},{}", quoted(&who), marks("1", "0", "").join(","))?;
        } else {
            writeln!(out, "{} {}", marks("✓", "·", "?").concat(), remark.unwrap_or(who))?;
        }
    }
    Ok(())
}
