//! `quorate grade`, also spelled `verify --links`: reports the grades of a class.

use super::recognise::{Content, misplaced};
use super::{BAD_INPUT, Failure, complain, input, source};
use crate::ask::csv::quoted;
use crate::class::{Grades, Grading, Person, Problem, Source};
use crate::model::{Lang, said};
use clap::Args;
use std::io::Write;
use std::path::{Path, PathBuf};

/// The arguments of `quorate grade`.
#[derive(Args)]
#[command(after_help = "\
Prints one line per student, with a symbol for each goal: ✓ reached, · not reached, ? no link could be graded.

Examples:
  quorate grade primary-backup/split-brain class.csv
  quorate grade lesson.json class.csv --table > grades.csv")]
pub(super) struct Options {
    /// The lesson or exercise: a file, the name of a gallery scenario, or a link.
    lesson: String,
    /// The file of submissions, or `-` for standard input. It contains a name and links on each line, or a
    /// table exported from a spreadsheet or form.
    file: PathBuf,
    /// Print the grades as CSV: the name, then 1 or 0 for each goal.
    #[arg(long)]
    csv: bool,
    /// Print the full table as CSV, with a header row, goals, questions and points. This is the same table
    /// that the playground exports.
    #[arg(long)]
    table: bool,
}

impl Options {
    pub(super) fn execute(self, lang: Lang, out: &mut impl Write) -> Result<u8, Failure> {
        grade(&self.lesson, &self.file, Format::of(self.csv, self.table), lang, out)
    }
}

/// How grades are printed.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Format {
    /// A mark for each goal.
    Marks,
    /// The same as CSV.
    Csv,
    /// The page's table, with questions and points.
    Table,
}

impl Format {
    /// The format that `--csv` and `--table` ask for.
    pub(crate) const fn of(csv: bool, table: bool) -> Self {
        match (csv, table) {
            (_, true) => Self::Table,
            (true, false) => Self::Csv,
            (false, false) => Self::Marks,
        }
    }
}

/// Prints a line per person with the goals that any of their links reaches. A person without a link that can be graded
/// gets no marks instead of bad ones.
pub(crate) fn grade(
    lesson: &str,
    file: &Path,
    format: Format,
    lang: Lang,
    out: &mut impl Write,
) -> Result<u8, Failure> {
    let word = lesson;
    let (lesson, _) = source::scenario(word, lang)?;
    if let Some(refusal) = lesson.invalid_solution() {
        // Grading needs only the fields of a solution, so it goes on.
        complain(&Failure::Input(format!("{word}: {}", refusal.sentence(lang))));
    }
    let (list, text) = (input::name(file), input::whole(file, lang)?);
    let grades = Grading::new(lesson, &list, &text).map(Grading::finish);
    if !grades.as_ref().is_ok_and(|grades| grades.people.iter().any(|person| person.is_graded))
        && let Some(refusal) = misplaced(file, &text, &[Content::Link, Content::Links], lang)
    {
        return Err(refusal);
    }
    let grades = grades.map_err(|why| Failure::Input(why.get(lang).to_owned()))?;
    let Grades { lesson, source, people, problems } = &grades;
    let (has_goals, has_questions) = (grades.goals() > 0, lesson.questions().next().is_some());
    let has_answers = people.iter().flat_map(|person| &person.answers).any(Option::is_some);
    if format != Format::Table && has_questions && (has_answers || !has_goals) {
        complain(&said!(lang, "{word}: use --table to see the points for this lesson's questions.", word));
    }
    // An earlier edition may have goals although today's has none.
    if !(has_goals || has_questions && format == Format::Table) {
        return Err(Failure::Input(said!(lang, "{word}: this scenario has no goals to grade.", word)));
    }
    if *source == Source::Edition {
        complain(&said!(
            lang,
            "{id}: these links were submitted for an earlier release of this lesson, so they are graded \
             against that release's goals.",
            id = lesson.id
        ));
    }
    for Problem { line, name, why, .. } in problems {
        complain(&format!("{list}:{line}: {name}: {}", why.get(lang)));
    }
    match format {
        Format::Marks | Format::Csv => print_goals(people, format, out)?,
        Format::Table => grades.csv(lang).lines().try_for_each(|row| writeln!(out, "{row}"))?,
    }
    Ok(if problems.is_empty() { 0 } else { BAD_INPUT })
}

fn print_goals(people: &[Person], format: Format, out: &mut impl Write) -> std::io::Result<()> {
    for person @ Person { name, id, is_graded, .. } in people {
        let is_shared = people.iter().filter(|other| other.name == *name).count() > 1;
        let who = if is_shared && !id.is_empty() { format!("{name} ({id})") } else { name.clone() };
        let marks = |yes: &'static str, no: &'static str, none: &'static str| -> Vec<&str> {
            let mark = |is_reached| if is_reached { yes } else { no };
            person.reached().map(|is_reached| if *is_graded { mark(is_reached) } else { none }).collect()
        };
        if format == Format::Csv {
            writeln!(out, "{},{}", quoted(&who), marks("1", "0", "").join(","))?;
        } else {
            writeln!(out, "{} {who}", marks("✓", "·", "?").concat())?;
        }
    }
    Ok(())
}
