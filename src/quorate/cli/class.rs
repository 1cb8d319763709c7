//! `quorate verify LESSON --links FILE`: reports which goals of a lesson each member of a class has reached.

use super::{BAD_INPUT, Failure, complain, input, source};
use crate::ask::csv::quoted;
use crate::class::{Grades, Grading, Person, Problem, Source};
use crate::model::{Lang, said};
use std::io::Write;
use std::path::Path;

/// Prints a line per person with the goals that any of their links reaches. A person without a link that can be graded
/// gets no marks instead of bad ones.
pub(crate) fn grade(
    lesson: &str,
    file: &Path,
    csv: bool,
    lang: Lang,
    out: &mut impl Write,
) -> Result<u8, Failure> {
    let word = lesson;
    let (lesson, _) = source::scenario(word, lang)?;
    if let Some(refusal) = lesson.invalid_solution() {
        // Grading needs only the fields of a solution, so it goes on.
        complain(&Failure::Input(format!("{word}: {}", refusal.sentence(lang))));
    }
    let list = input::name(file);
    let grading = Grading::new(lesson, &list, &input::whole(file, lang)?);
    let Grades { lesson, source, people, problems } =
        grading.map_err(|why| Failure::Input(why.get(lang).to_owned()))?.finish();
    // An earlier edition may have goals although today's has none.
    if lesson.goals().next().is_none() {
        return Err(Failure::Input(said!(lang, "{word}: this scenario has no goals to grade.", word)));
    }
    if source == Source::Edition {
        complain(&said!(
            lang,
            "{id}: the links answer this lesson as an earlier release had it, and are graded by its goals.",
            id = lesson.id
        ));
    }
    for Problem { line, name, why, .. } in &problems {
        complain(&format!("{list}:{line}: {name}: {}", why.get(lang)));
    }
    for person @ Person { name, id, is_graded, .. } in &people {
        let is_shared = people.iter().filter(|other| other.name == *name).count() > 1;
        let who = if is_shared && !id.is_empty() { format!("{name} ({id})") } else { name.clone() };
        let marks = |yes: &'static str, no: &'static str, none: &'static str| -> Vec<&str> {
            let mark = |is_reached| if is_reached { yes } else { no };
            person.reached().map(|is_reached| if *is_graded { mark(is_reached) } else { none }).collect()
        };
        if csv {
            writeln!(out, "{},{}", quoted(&who), marks("1", "0", "").join(","))?;
        } else {
            writeln!(out, "{} {who}", marks("✓", "·", "?").concat())?;
        }
    }
    Ok(if problems.is_empty() { 0 } else { BAD_INPUT })
}
