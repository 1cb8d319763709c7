//! The grades of a class, and their table as CSV.

use super::exercise_set_by;
use crate::ask::csv::cell;
use crate::model::{Lang, said};
use crate::scenario::{Scenario, Words};

/// What a class has reached.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct Grades {
    /// The lesson by which it is graded.
    pub lesson: Scenario,
    /// Where that comes from.
    pub source: Source,
    /// The members of the class, in the order of the list.
    pub people: Vec<Person>,
    /// What could not be graded, in the order of the list.
    pub problems: Vec<Problem>,
    /// Rows and links that were graded as one student's, but could belong to several students.
    pub warnings: Vec<Problem>,
}

/// Where the lesson of some grades comes from.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Source {
    /// It was given.
    Given,
    /// It is a gallery lesson as an earlier release had it.
    Edition,
    /// Most students answer it.
    Links,
}

/// A member of a class.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Person {
    /// The name in the list, or else that in the link.
    pub name: String,
    /// The mail address or number that tells people of the same name apart; may be empty.
    pub id: String,
    /// The name in the link, if it is another one.
    pub signed: String,
    /// Whether any of their links could be graded.
    pub is_graded: bool,
    /// For each goal of the lesson: an attempt that reaches it, or else one that was meant to. For an exercise, its test.
    pub attempts: Vec<Option<Attempt>>,
    /// For each question of the lesson: the index of their first answer.
    pub answers: Vec<Option<usize>>,
    /// A number, from 1, that all people have whose attempts and answers are identical.
    pub group: Option<usize>,
    /// For an exercise, the checks that their code failed.
    pub failed_checks: Vec<Words>,
    /// Whether grading was interrupted before all of their rows were graded.
    pub(crate) is_pending: bool,
}

/// An attempt at a goal.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[non_exhaustive]
pub struct Attempt {
    /// Whether it reaches the goal.
    pub is_reached: bool,
    /// The fragment that opens its run.
    pub link: String,
}

/// Something in a row of the list that could not be graded, or that the teacher should check.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Problem {
    /// The line, counted from 1.
    pub line: usize,
    /// The name in that line.
    pub name: String,
    /// The index of the person.
    pub person: usize,
    /// The cause, in a sentence.
    pub why: Words,
}

impl Person {
    /// The first three failed checks and the number of the others; `None` if no check failed.
    #[doc(hidden)]
    #[must_use]
    pub fn failure_summary(&self, lang: Lang) -> Option<String> {
        let names: Vec<String> =
            self.failed_checks.iter().take(3).map(|check| format!("“{}”", check.get(lang))).collect();
        let checks = names.join(lang.marks().list);
        match self.failed_checks.len() - names.len() {
            0 => (!names.is_empty()).then_some(checks),
            count => Some(said!(lang, "{checks} and {count} more", checks, count)),
        }
    }

    /// Whether each goal is reached.
    pub fn reached(&self) -> impl Iterator<Item = bool> {
        self.attempts.iter().map(|attempt| attempt.as_ref().is_some_and(|attempt| attempt.is_reached))
    }
}

impl Grades {
    /// The number of goals. An exercise has one: to pass its test.
    #[doc(hidden)]
    #[must_use]
    pub fn goals(&self) -> usize {
        if exercise_set_by(&self.lesson).is_some() { 1 } else { self.lesson.goals().count() }
    }

    /// A point for each goal reached and each right answer; `None` if nothing of the person could be graded.
    #[must_use]
    pub fn points(&self, person: &Person) -> Option<usize> {
        let questions = self.lesson.questions().zip(&person.answers);
        let right = questions.map(|((_, question), answer)| answer.is_some_and(|own| question.is_right(own)));
        person.is_graded.then(|| person.reached().chain(right).filter(|mark| *mark).count())
    }

    /// The table with a heading, and with a byte order mark, without which Excel misreads names.
    #[must_use]
    pub fn csv(&self, lang: Lang) -> String {
        let (goals, questions) = (self.goals(), self.lesson.questions().count());
        let mut heading = vec![said!(lang, "name"), said!(lang, "id"), said!(lang, "name in the link")];
        match exercise_set_by(&self.lesson) {
            Some(_) => heading.push(said!(lang, "test")),
            None => heading.extend((1..=goals).map(|n| said!(lang, "goal {n}", n))),
        }
        for n in 1..=questions {
            heading.extend([said!(lang, "question {n}", n), said!(lang, "answer {n}", n)]);
        }
        let points = said!(lang, "points of {all}", all = goals + questions);
        heading.extend([points, said!(lang, "identical group"), said!(lang, "problems")]);
        heading.extend(exercise_set_by(&self.lesson).map(|_| said!(lang, "failed checks")));
        let rows = (0..self.people.len()).map(|person| self.row(person, lang));
        let line =
            |row: Vec<String>| row.iter().map(|text| cell(text)).collect::<Vec<_>>().join(",") + "\r\n";
        std::iter::once("\u{feff}".to_owned()).chain(std::iter::once(heading).chain(rows).map(line)).collect()
    }

    fn row(&self, place: usize, lang: Lang) -> Vec<String> {
        let person = &self.people[place];
        let number = |number: Option<usize>| number.map(|number| number.to_string()).unwrap_or_default();
        let mark = |is_right: bool| number(person.is_graded.then_some(is_right.into()));
        let mut row = vec![person.name.clone(), person.id.clone(), person.signed.clone()];
        row.extend(person.reached().map(mark));
        let names = self.lesson.names(lang);
        for ((_, question), answer) in self.lesson.questions().zip(&person.answers) {
            let (text, is_right) =
                answer.and_then(|own| question.answers.get(own)).cloned().unwrap_or_default();
            row.extend([mark(is_right), names.authored(text.get(lang))]);
        }
        let problems = self.problems.iter().chain(&self.warnings).filter(|problem| problem.person == place);
        let mut problems: Vec<String> = problems.map(|problem| problem.why.get(lang).to_owned()).collect();
        problems
            .extend(person.is_pending.then(|| said!(lang, "not graded, because grading was interrupted.")));
        row.extend([number(self.points(person)), number(person.group), problems.join(" ")]);
        let failed: Vec<&str> = person.failed_checks.iter().map(|check| check.get(lang)).collect();
        row.extend(exercise_set_by(&self.lesson).map(|_| failed.join(lang.marks().semicolon)));
        row
    }
}
