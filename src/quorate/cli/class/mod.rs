//! `quorate verify LESSON --links FILE`: reports which goals of a lesson each member of a class has reached.

mod editions;
mod heading;
mod links;
mod list;

use super::{BAD_INPUT, Failure, complain, input, source};
use crate::ask::csv::quoted;
use crate::model::{Lang, said};
use crate::scenario::{Scenario, fragment_of, from_link, graded};
use list::{Entry, Unclosed};
use std::collections::BTreeSet;
use std::io::Write;
use std::path::Path;

/// A member of the class.
struct Person<'a> {
    /// The first of their rows.
    entry: &'a Entry,
    /// Which goals any of their links reaches; `None` if none of these can be graded.
    goals: Option<Vec<bool>>,
}

impl Person<'_> {
    /// An id may be shared, such as a teacher's address or `n/a`, so the names must agree too: with an id, one may
    /// leave out words of the other.
    fn wrote(&self, entry: &Entry) -> bool {
        let [own, other] = [self.entry, entry].map(|entry| entry.name.to_lowercase());
        let words =
            |name: &str| name.split([' ', ',']).filter(|word| !word.is_empty()).map(str::to_owned).collect();
        let [own, other]: [BTreeSet<String>; 2] = [words(&own), words(&other)];
        let is_unnamed = [self.entry, entry].iter().any(|entry| entry.name == entry.id);
        let is_alike = is_unnamed || own.is_subset(&other) || other.is_subset(&own);
        self.entry.id.eq_ignore_ascii_case(&entry.id)
            && (!entry.id.is_empty() && is_alike || self.entry.name == entry.name)
    }
}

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
    if lesson.goals().next().is_none() {
        return Err(Failure::Input(said!(lang, "{word}: this scenario has no goals to grade.", word)));
    }
    if let Some(refusal) = lesson.invalid_solution() {
        // Grading needs only the fields of a solution, so it goes on.
        complain(&Failure::Input(format!("{word}: {}", refusal.sentence(lang))));
    }
    let name = input::name(file);
    let entries = list::entries(&input::whole(file, lang)?).map_err(|Unclosed { line }| {
        Failure::Input(said!(lang, "{name}:{line}: a quotation mark is not closed.", name, line))
    })?;
    if entries.is_empty() {
        return Err(Failure::Input(said!(lang, "{name}: there is nobody in this list.", name)));
    }
    let lesson = answered_edition(lesson, &entries, lang);
    let all = lesson.goals().count();
    let mut class: Vec<Person> = Vec::new();
    let mut code = 0;
    for entry in &entries {
        let place = class.iter().position(|person| person.wrote(entry)).unwrap_or_else(|| {
            class.push(Person { entry, goals: None });
            class.len() - 1
        });
        let mut refuse = |why: &str| {
            complain(&format!("{name}:{}: {}: {why}", entry.line, entry.name));
            code = BAD_INPUT;
        };
        if entry.links.is_empty() {
            refuse(text!("there is no link.").get(lang));
        }
        for link in &entry.links {
            match copy(link, lang).and_then(|copy| answers(&lesson, copy, lang)) {
                Ok(copy) => {
                    let reached = class[place].goals.get_or_insert_with(|| vec![false; all]);
                    reached.iter_mut().zip(graded(&lesson, &copy)).for_each(|(one, other)| *one |= other);
                }
                Err(why) => refuse(&why),
            }
        }
    }
    for Person { entry: Entry { name, id, .. }, goals } in &class {
        let is_shared = class.iter().filter(|other| other.entry.name == *name).count() > 1;
        let who = if is_shared && !id.is_empty() { format!("{name} ({id})") } else { name.clone() };
        let mark = |yes: &'static str, no: &'static str, none: &'static str| match goals {
            Some(goals) => goals.iter().map(|ok| if *ok { yes } else { no }).collect(),
            None => vec![none; all],
        };
        if csv {
            writeln!(out, "{},{}", quoted(&who), mark("1", "0", "").join(","))?;
        } else {
            writeln!(out, "{} {who}", mark("✓", "·", "?").concat())?;
        }
    }
    Ok(code)
}

/// The lesson, or an earlier edition of it if more of the links answer that.
fn answered_edition(lesson: Scenario, entries: &[Entry], lang: Lang) -> Scenario {
    let count = |edition: &Scenario| {
        let links = entries.iter().flat_map(|entry| &entry.links);
        links.filter(|link| copy(link, lang).and_then(|copy| answers(edition, copy, lang)).is_ok()).count()
    };
    match editions::earlier(&lesson).into_iter().max_by_key(count) {
        Some(edition) if count(&edition) > count(&lesson) => {
            let id = &lesson.id;
            complain(&said!(
                lang,
                "{id}: the links answer this lesson as an earlier release had it, and are graded by its goals.",
                id
            ));
            edition
        }
        Some(_) | None => lesson,
    }
}

/// The scenario of a link, or the reason why it has none.
fn copy(link: &str, lang: Lang) -> Result<Scenario, String> {
    match from_link(fragment_of(link).as_deref().unwrap_or(link)) {
        Ok(Some((copy, _))) => Ok(copy),
        Ok(None) => Err(said!(lang, "“{link}” is not a link to a scenario.", link)),
        Err(refusal) => Err(refusal.sentence(lang)),
    }
}

/// A copy that can be graded for at least one goal, or the reason why not: it changes a field that all goals
/// keep fixed.
fn answers(lesson: &Scenario, copy: Scenario, lang: Lang) -> Result<Scenario, String> {
    if copy.entry != lesson.entry {
        let (one, other) = (lesson.spec().name.get(lang), copy.spec().name.get(lang));
        return Err(said!(lang, "this is a run of {other}, but the lesson is about {one}.", other, one));
    }
    let fixed: Option<Vec<&str>> = lesson.goals().map(|(_, goal)| lesson.fixed(goal, &copy)).collect();
    match fixed.and_then(|fields| fields.first().copied()) {
        None => Ok(copy),
        Some(field) => {
            Err(said!(lang, "this does not answer any goal of the lesson: its `{field}` was changed.", field))
        }
    }
}
