//! The grades of a class, and their export as CSV.

use super::{assigned_exercise, is_assignable};
use crate::ask::csv::escape_cell;
use crate::model::{Lang, said};
use crate::scenario::{LocalizedText, Scenario};
use crate::verdict::Judgement;

/// The results of grading a class.
#[derive(Clone, Debug, PartialEq)]
pub struct Grades {
    /// The lesson against which the submissions were graded.
    pub lesson: Scenario,
    /// How the lesson was chosen.
    pub source: LessonSource,
    /// The students, in the order of the class list.
    pub people: Vec<Person>,
    /// The submissions that could not be graded or attributed to one student, in the order of the class list.
    pub problems: Vec<GradingProblem>,
    /// Notes about rows that were graded as one student's work because they have the same name.
    pub warnings: Vec<GradingProblem>,
    /// Notes about how the file was read. Each starts with its name.
    pub notes: Vec<LocalizedText>,
}

/// How the lesson used for grading was chosen.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LessonSource {
    /// The caller supplied the lesson.
    Given,
    /// The lesson is a gallery lesson from an earlier release.
    Edition,
    /// The lesson was taken from the links that most students submitted.
    Links,
}

/// A student and their results.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Person {
    /// The name in the class list or, if there is none, the name in the submitted link.
    pub name: String,
    /// The email address or student number that distinguishes students with the same name. May be empty.
    pub id: String,
    /// The name in the submitted link, if it differs from the name in the class list.
    pub signed: String,
    /// Whether any of the student's links could be graded.
    pub is_graded: bool,
    /// For each goal of the lesson, a successful attempt or, failing that, a failed attempt. For a programming
    /// exercise, the single entry is the test result.
    pub attempts: Vec<Option<Attempt>>,
    /// For each question of the lesson, the index of the answer that the student chose first.
    pub answers: Vec<Option<usize>>,
    /// A group number, starting at 1, shared by all students with identical attempts and answers.
    pub group: Option<usize>,
    /// For a programming exercise, the checks that the student's code failed.
    pub failed_checks: Vec<LocalizedText>,
    /// Whether grading was interrupted before all of this student's rows were graded.
    pub(crate) is_pending: bool,
}

/// A student's graded attempt at one of a lesson's goals.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Attempt {
    /// Whether the attempt reaches the goal.
    pub is_reached: bool,
    /// The URL fragment that opens the attempt's run.
    pub link: String,
}

/// Something in a row of the list that could not be graded, or that the teacher should check.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct GradingProblem {
    /// The line number in the class list, starting at 1.
    pub line: usize,
    /// The student's name on that line.
    pub name: String,
    /// The student's index in `Grades::people`.
    pub person: usize,
    /// A sentence that describes the problem.
    pub why: LocalizedText,
}

impl Person {
    /// Lists the first three failed checks and counts the rest. Returns `None` if no check failed.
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

    /// Returns, for each goal, whether the student reached it.
    pub fn goals_reached(&self) -> impl Iterator<Item = bool> {
        self.attempts.iter().map(|attempt| attempt.as_ref().is_some_and(|attempt| attempt.is_reached))
    }
}

impl Grades {
    /// Passes if all of every student's work was graded, whatever the marks. Grading never fails.
    #[must_use]
    pub fn judgement(&self) -> Judgement {
        let is_graded = !self.people.is_empty() && self.people.iter().all(|person| person.is_graded);
        match is_graded && self.problems.is_empty() && is_assignable(&self.lesson) {
            true => Judgement::Passed,
            false => Judgement::NoVerdict,
        }
    }

    /// Returns the number of goals. A programming exercise has a single goal, which is to pass its test.
    #[must_use]
    pub fn goal_count(&self) -> usize {
        if assigned_exercise(&self.lesson).is_some() { 1 } else { self.lesson.goals().count() }
    }

    /// Returns a student's score, with one point for each goal reached and each correct answer, or `None` if none
    /// of their work could be graded.
    #[must_use]
    pub fn points(&self, person: &Person) -> Option<usize> {
        let questions = self.lesson.questions().zip(&person.answers);
        let right = questions.map(|((_, question), answer)| answer.is_some_and(|own| question.is_right(own)));
        person.is_graded.then(|| person.goals_reached().chain(right).filter(|mark| *mark).count())
    }

    /// Formats the grades as CSV with a header row. The text starts with a byte order mark, without which Excel
    /// misreads non-ASCII names.
    #[must_use]
    pub fn csv(&self, lang: Lang) -> String {
        let (goals, questions) = (self.goal_count(), self.lesson.questions().count());
        let mut heading = vec![said!(lang, "name"), said!(lang, "id"), said!(lang, "name in the link")];
        match assigned_exercise(&self.lesson) {
            Some(_) => heading.push(said!(lang, "test")),
            None => heading.extend((1..=goals).map(|n| said!(lang, "goal {n}", n))),
        }
        for n in 1..=questions {
            heading.extend([said!(lang, "question {n}", n), said!(lang, "answer {n}", n)]);
        }
        let points = said!(lang, "points of {all}", all = goals + questions);
        heading.extend([points, said!(lang, "identical group"), said!(lang, "problems")]);
        heading.extend(assigned_exercise(&self.lesson).map(|_| said!(lang, "failed checks")));
        let rows = (0..self.people.len()).map(|person| self.csv_row(person, lang));
        let line = |row: Vec<String>| {
            row.iter().map(|text| escape_cell(text)).collect::<Vec<_>>().join(",") + "\r\n"
        };
        std::iter::once("\u{feff}".to_owned()).chain(std::iter::once(heading).chain(rows).map(line)).collect()
    }

    fn csv_row(&self, index: usize, lang: Lang) -> Vec<String> {
        let person = &self.people[index];
        let number = |number: Option<usize>| number.map(|number| number.to_string()).unwrap_or_default();
        let mark = |is_right: bool| number(person.is_graded.then_some(is_right.into()));
        let mut row = vec![person.name.clone(), person.id.clone(), person.signed.clone()];
        row.extend(person.goals_reached().map(mark));
        let names = self.lesson.names(lang);
        for ((_, question), answer) in self.lesson.questions().zip(&person.answers) {
            let (text, is_right) =
                answer.and_then(|own| question.answers.get(own)).cloned().unwrap_or_default();
            row.extend([mark(is_right), names.apply_to_authored(text.get(lang))]);
        }
        let problems = self.problems.iter().chain(&self.warnings).filter(|problem| problem.person == index);
        let mut problems: Vec<String> = problems.map(|problem| problem.why.get(lang).to_owned()).collect();
        problems
            .extend(person.is_pending.then(|| said!(lang, "not graded, because grading was interrupted.")));
        row.extend([number(self.points(person)), number(person.group), problems.join(" ")]);
        let failed: Vec<&str> = person.failed_checks.iter().map(|check| check.get(lang)).collect();
        row.extend(assigned_exercise(&self.lesson).map(|_| failed.join(lang.marks().semicolon)));
        row
    }
}
