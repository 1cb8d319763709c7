//! Grades a class list, a row at a time.

use super::editions::LessonEditionDetector;
use super::grades::{Attempt, Grades, GradingProblem, LessonSource, Person};
use super::homework::{self, assigned_exercise, is_assignable};
use super::list::{self, ClassListEntry};
use super::names::is_same_name;
use super::submission::{Submission, has_same_tasks, normalise_attempt};
use crate::course::{TestReport, run_isolated_test, scenario_of};
use crate::model::Lang;
use crate::scenario::{
    DecodedText, LocalizedText, Scenario, goal_link_params, grade_untrusted_copy, to_link, words,
};
use std::collections::{BTreeMap, BTreeSet};

/// Grades a class list incrementally. All submitted links are parsed first, because they may determine which lesson
/// to grade against.
pub struct Grading {
    entries: Vec<ClassListEntry>,
    rows: Vec<SubmissionRow>,
    /// For each student, the index of their first row in `entries`.
    first_entry_by_student: Vec<usize>,
    graded_row_count: usize,
    /// Whether the lesson in the submitted links may replace the supplied lesson.
    may_infer_lesson: bool,
    /// Whether the class received personalised handouts, in which case only links made from such a handout count.
    is_personalised: bool,
    /// The ongoing detection of which released version of the lesson the class used, and the number of students
    /// examined so far.
    edition_detection: Option<(LessonEditionDetector, usize)>,
    /// The indices of the students who would reach more goals in another released version of the lesson than in the
    /// one used for grading.
    students_better_in_other_edition: Vec<usize>,
    /// The current edition of the lesson, if it has several. A link that refers to the lesson by name resolves to
    /// this edition.
    current_edition: Option<Scenario>,
    /// The link to the lesson. Empty until the lesson is chosen.
    lesson_link: String,
    /// A cache of the goals that each attempt reaches, keyed by its link, because many students submit the same
    /// attempt. `None` means inconclusive.
    goal_results_cache: BTreeMap<String, Option<Vec<bool>>>,
    /// The result and the failed checks of each tested script, keyed by its source code. `None` means that the test
    /// was inconclusive.
    test_results_by_code: BTreeMap<String, Option<(Attempt, Vec<LocalizedText>)>>,
    /// The (student, question) index pairs for which the student has given or revealed the answer.
    answered_questions: Vec<(usize, usize)>,
    grades: Grades,
}

/// The parsed links of one entry in the class list, and the index of its student.
struct SubmissionRow {
    student_index: usize,
    links: Vec<Result<Submission, LocalizedText>>,
    /// The line of an earlier row that may or may not be the same student's, and is graded separately.
    namesake_line: Option<usize>,
}

impl Grading {
    /// Starts grading a class list against `lesson`, or against an earlier edition of it.
    ///
    /// # Errors
    /// Fails if the list is empty or cannot be parsed. The message starts with the file name `name`.
    pub fn new(lesson: Scenario, name: &str, list: &str) -> Result<Self, LocalizedText> {
        let (title, entries) = list::parse_entries(list).map_err(|list::UnclosedQuoteError { line }| {
            words!("{name}:{line}: missing closing quotation mark.", name, line)
        })?;
        if entries.is_empty() {
            return Err(words!("{name}: the list contains no students.", name));
        }
        let skipped = (!title.is_empty()).then(|| {
            words!("{name}: the text above the header, “{title}”, was read as a title.", name, title)
        });
        Ok(Self {
            entries,
            rows: Vec::new(),
            first_entry_by_student: Vec::new(),
            graded_row_count: 0,
            may_infer_lesson: false,
            is_personalised: false,
            edition_detection: None,
            students_better_in_other_edition: Vec::new(),
            current_edition: None,
            lesson_link: String::new(),
            goal_results_cache: BTreeMap::new(),
            test_results_by_code: BTreeMap::new(),
            answered_questions: Vec::new(),
            grades: Grades {
                lesson,
                source: LessonSource::Given,
                people: Vec::new(),
                problems: Vec::new(),
                warnings: Vec::new(),
                notes: Vec::from_iter(skipped),
            },
        })
    }

    /// Like [`Self::new`], but the grades also name the encoding of the file if it was guessed.
    pub fn from_file(lesson: Scenario, name: &str, list: &DecodedText) -> Result<Self, LocalizedText> {
        let mut grading = Self::new(lesson, name, &list.text)?;
        grading.grades.notes.extend(list.guessed_encoding.map(|encoding| {
            words!(
                "{name}: the encoding was guessed to be {encoding}. If any names look wrong, save the file as \
                 UTF-8.",
                name,
                encoding
            )
        }));
        Ok(grading)
    }

    /// Grades against the lesson in the submitted links instead, if more students worked on it than on the supplied
    /// lesson.
    #[must_use]
    pub fn with_lesson_inference(self) -> Self {
        Self { may_infer_lesson: true, ..self }
    }

    /// Returns the lesson used for grading. A call to `advance` may replace it with a lesson from the submitted
    /// links, but that call runs no scripts.
    #[must_use]
    pub const fn lesson(&self) -> &Scenario {
        &self.grades.lesson
    }

    /// The number of rows that are graded, and the total number of rows.
    #[must_use]
    pub const fn rows_graded(&self) -> (usize, usize) {
        (self.graded_row_count, self.entries.len())
    }

    /// Returns the student script that the next call to `advance` would test. Testing takes seconds, so a caller
    /// that cannot block should run the test elsewhere and pass the result to [`Self::record_test_report`].
    #[must_use]
    pub fn next_untested_script(&self) -> Option<Scenario> {
        let lesson = &self.grades.lesson;
        assigned_exercise(lesson).filter(|_| !self.lesson_link.is_empty())?;
        let links = self.rows.get(self.graded_row_count)?.links.iter().flatten();
        let codes = links.filter_map(|link| link.code_for(lesson).ok());
        codes
            .filter(|code| !self.test_results_by_code.contains_key(*code))
            .find_map(|code| scenario_of(code, Lang::En).ok())
    }

    /// Records the final test report for an [untested](Self::next_untested_script) script. Pass `None` if the test
    /// could not finish.
    pub fn record_test_report(&mut self, tested: &Scenario, report: Option<&TestReport>) {
        let attempt = report.and_then(|report| {
            Some((homework::attempt_from_report(tested, report)?, homework::failed_checks(report)))
        });
        self.test_results_by_code.insert(tested.script().unwrap_or_default().to_owned(), attempt);
    }

    /// Reads or grades the next row, or tests its code, and returns whether all are graded.
    pub fn advance(&mut self) -> bool {
        if self.rows.len() < self.entries.len() {
            self.parse_entry(self.rows.len());
        } else if let Some((poll, person)) = self.edition_detection.take() {
            self.count_edition_vote(poll, person);
        } else if self.lesson_link.is_empty() {
            self.choose_lesson();
        } else if let Some(scenario) = self.next_untested_script() {
            self.record_test_report(&scenario, run_isolated_test(&scenario).as_ref());
        } else if self.graded_row_count < self.rows.len() {
            self.grade_row(self.graded_row_count);
            self.graded_row_count += 1;
        }
        self.graded_row_count == self.entries.len()
    }

    /// Grades the remaining rows and returns the grades.
    #[must_use]
    pub fn finish(mut self) -> Grades {
        while !self.advance() {}
        self.into_grades()
    }

    /// Returns the grades so far. A student with an ungraded row gets no marks, because that row could change them.
    pub(crate) fn into_grades(mut self) -> Grades {
        for row in &self.rows[self.graded_row_count..] {
            if let Some(person) = self.grades.people.get_mut(row.student_index) {
                (person.is_pending, person.is_graded, person.failed_checks) = (true, false, Vec::new());
                person.attempts.fill(None);
                person.answers.fill(None);
            }
        }
        group_identical_submissions(&mut self.grades.people);
        if assigned_exercise(&self.grades.lesson).is_some() {
            for person in 0..self.grades.people.len() {
                let signature = self.best_signed_name(person);
                homework::sign_links(&mut self.grades.people[person], signature.as_deref());
            }
        }
        self.grades
    }

    fn parse_entry(&mut self, index: usize) {
        let entry = &mut self.entries[index];
        let links: Vec<_> = entry.links.iter().map(|link| Submission::parse(link)).collect();
        let mut signed =
            links.iter().flatten().filter_map(Submission::handout).map(|handout| &handout.student);
        if let Some(signed) = signed.find(|signed| !signed.is_empty() && entry.is_anonymous) {
            entry.name.clone_from(signed);
            entry.is_anonymous = false;
        }
        let entry = &self.entries[index];
        let namesake = self.entries[..index].iter().rposition(|other| other.may_be_same_student(entry));
        let (student_index, namesake_line) = match namesake {
            Some(earlier) if self.is_same_student(earlier, index, &links) => {
                (self.rows[earlier].student_index, None)
            }
            Some(_) | None => {
                self.first_entry_by_student.push(index);
                (
                    self.first_entry_by_student.len() - 1,
                    namesake.map(|earlier| self.entries[earlier].line_number),
                )
            }
        };
        self.rows.push(SubmissionRow { student_index, links, namesake_line });
    }

    /// Returns whether a row with these links belongs to the student of an earlier row with a matching name and ID.
    /// Without an ID, that is only so if consecutive rows hold one student's attempts at different goals.
    fn is_same_student(
        &self,
        earlier: usize,
        index: usize,
        links: &[Result<Submission, LocalizedText>],
    ) -> bool {
        let (other, entry) = (&self.entries[earlier], &self.entries[index]);
        if !entry.agrees_with(other) {
            return false;
        }
        if !entry.id.is_empty() {
            return !self.entries.iter().any(|third| entry.shares_id_with_other_student(third));
        }
        let own = self.rows.iter().filter(|row| row.student_index == self.rows[earlier].student_index);
        let is_for_new_goal = |link: &Submission| {
            let mut known = own.clone().flat_map(|row| &row.links);
            known.all(|known| known.as_ref().is_ok_and(|known| known.is_for_other_goal_than(link)))
        };
        earlier + 1 == index
            && !(links.is_empty() || self.rows[earlier].links.is_empty())
            && links.iter().all(|link| link.as_ref().is_ok_and(is_for_new_goal))
    }

    fn choose_lesson(&mut self) {
        let links = links_by_person(&self.rows);
        let Grades { lesson, source, .. } = &mut self.grades;
        let answers =
            |lesson: &Scenario, link: &Submission| is_assignable(lesson) && link.validate(lesson).is_ok();
        let own = |lesson: &Scenario| {
            count_students_with(&links, |link| link.has_tasks_of(lesson) && answers(lesson, link))
        };
        if let Some(theirs) = most_submitted_lesson(&links).filter(|_| self.may_infer_lesson)
            && (own(theirs) > own(lesson) || own(lesson) == 0)
        {
            (*lesson, *source) = (theirs.signed(""), LessonSource::Links);
        }
        let varied = count_students_with(&links, |link| link.handout().is_some_and(|handout| handout.varies));
        self.is_personalised = 2 * varied >= links.len() && assigned_exercise(lesson).is_none();
        match LessonEditionDetector::for_lesson(lesson, *source == LessonSource::Links) {
            Some(poll) => self.edition_detection = Some((poll, 0)),
            None => self.init_grade_table(),
        }
    }

    /// Records which released versions of the lesson match one student's submissions. After the last student,
    /// selects the version to grade against.
    fn count_edition_vote(&mut self, mut poll: LessonEditionDetector, person: usize) {
        let rows = self.rows.iter().filter(|row| row.student_index == person);
        poll.add_vote(&rows.flat_map(|row| row.links.iter().flatten()).collect::<Vec<_>>());
        if person + 1 < self.first_entry_by_student.len() {
            self.edition_detection = Some((poll, person + 1));
            return;
        }
        self.students_better_in_other_edition = poll.students_better_in_other_edition();
        self.current_edition = Some(poll.current_edition().clone());
        if poll.earlier_edition_wins() {
            self.grades.source = LessonSource::Edition;
        }
        if let Some(edition) = poll.into_winner_if_changed() {
            self.grades.lesson = edition;
        }
        self.init_grade_table();
    }

    /// Creates an empty result for each student, sized for the tasks of the chosen lesson.
    fn init_grade_table(&mut self) {
        list::name_anonymous_entries(&mut self.entries);
        let goals = self.grades.goal_count();
        let Grades { lesson, people, .. } = &mut self.grades;
        self.lesson_link = to_link(lesson, None);
        let blank = |first: &usize| Person {
            name: self.entries[*first].name.clone(),
            id: self.entries[*first].id.clone(),
            attempts: vec![None; goals],
            answers: vec![None; lesson.questions().count()],
            ..Person::default()
        };
        *people = self.first_entry_by_student.iter().map(blank).collect();
    }

    fn grade_row(&mut self, index: usize) {
        let mut problems = Vec::new();
        if self.rows[index].links.is_empty() {
            problems.push(words!("the link is missing."));
        }
        if self.entries[index].owns_links {
            for link in 0..self.rows[index].links.len() {
                problems.extend(self.grade_link(index, link).err());
            }
        }
        let (entry, person) = (&self.entries[index], self.rows[index].student_index);
        if self.first_entry_by_student[person] == index
            && self.students_better_in_other_edition.contains(&person)
        {
            problems.push(words!(
                "this submission would score higher against another version of the lesson. Move it to a \
                 separate list and grade that list against the lesson in the gallery."
            ));
        }
        problems.extend(entry.stray_texts.iter().map(|text| {
            words!(
                "“{text}” may be another student, and was not graded. Give each student a separate row, and \
                 put any other text in a column with the header “Comment”.",
                text
            )
        }));
        if entry.has_link_in_comment {
            problems.push(words!(
                "a link in a comment was not graded, because it may be another student’s. Move it to the link \
                 column in its author’s row, or delete it."
            ));
        }
        problems.extend(self.rows[index].namesake_line.map(|line| {
            words!(
                "line {line} may be the same student, but was graded separately. Delete the outdated row, or \
                 give each student one name and a unique “Student ID”.",
                line
            )
        }));
        let problem = |why| GradingProblem { line: entry.line_number, name: entry.name.clone(), person, why };
        self.grades.problems.extend(problems.into_iter().map(problem));
        self.grades.warnings.extend(self.merged_rows_note(index).map(problem));
    }

    /// Returns a note for a student's first row if several rows without an ID were merged.
    fn merged_rows_note(&self, index: usize) -> Option<LocalizedText> {
        let person = self.rows[index].student_index;
        let rows = self.rows.iter().zip(&self.entries).filter(|(row, _)| row.student_index == person);
        let lines: Vec<String> = rows.map(|(_, entry)| entry.line_number.to_string()).collect();
        let is_first = self.first_entry_by_student[person] == index;
        (is_first && lines.len() > 1 && self.entries[index].id.is_empty()).then(|| {
            words!(
                "lines {lines} were graded as one student because they have the same name and attempt \
                 different goals. If they are different students, add a “Student ID” column.",
                lines = lines.join(", ")
            )
        })
    }

    /// Of the names with which a student's links are signed, returns the first that best matches the class list.
    fn best_signed_name(&self, person: usize) -> Option<String> {
        let rows = self.rows.iter().zip(&self.entries).filter(|(row, _)| row.student_index == person);
        let signed = rows.flat_map(|(row, entry)| {
            let handouts = row.links.iter().flatten().filter_map(Submission::handout);
            handouts.map(move |handout| (&handout.student, entry))
        });
        let best = signed.filter(|(student, _)| !student.is_empty()).min_by_key(|(student, entry)| {
            (!is_same_name(student, &entry.name), !entry.matches_signed_name(student))
        });
        best.map(|(student, _)| student.clone())
    }

    fn grade_link(&mut self, index: usize, link: usize) -> Result<(), LocalizedText> {
        let signature = self.best_signed_name(self.rows[index].student_index);
        self.check_signer(index, link)?;
        let row = &self.rows[index];
        let submission = row.links[link].as_ref().map_err(LocalizedText::clone)?;
        let (lesson, person) = (&self.grades.lesson, &mut self.grades.people[row.student_index]);
        if self.is_personalised && !submission.handout().is_some_and(|handout| handout.varies) {
            return Err(words!(
                "unlike the other submissions, this one was not made from a personalised copy of the \
                 lesson."
            ));
        }
        let code = assigned_exercise(lesson).map(|_| submission.code_for(lesson)).transpose()?;
        let copies = submission.attempt_scenarios(lesson)?;
        if let (Some(handout), Some(own)) = (submission.handout(), &signature)
            && !handout.student.is_empty()
            && !is_same_name(&handout.student, own)
        {
            return Err(words!(
                "this submission was made under the name “{student}”, but the same student also submitted \
                 work as “{own}”. Give each student a separate row and ID.",
                student = handout.student.as_str(),
                own
            ));
        }
        if let Some(code) = code {
            let attempt = self.test_results_by_code.get(code).cloned().flatten();
            let (attempt, failed_checks) =
                attempt.ok_or_else(|| words!("the tests for this code did not finish."))?;
            if attempt.is_reached || person.goals_reached().all(|is_reached| !is_reached) {
                person.attempts = vec![Some(attempt)];
                person.failed_checks = failed_checks;
            }
            person.is_graded = true;
            return Ok(());
        }
        let mut is_undecided = false;
        for (intended_goal, copy) in copies {
            // Among all levels, an attempt is graded by its own level.
            let level = intended_goal.and_then(|story_step| lesson.level_at_step(story_step));
            let (lesson, first) = level.as_ref().map_or((lesson, 0), |(level, first)| (level, *first));
            let lesson_link = level.as_ref().map(|_| to_link(lesson, None));
            let copy = normalise_attempt(lesson, &copy);
            let link = to_link(&copy, None);
            let reached = self
                .goal_results_cache
                .entry(format!("{first}{link}"))
                .or_insert_with(|| grade_untrusted_copy(lesson, &copy));
            let Some(reached) = reached else {
                is_undecided = true;
                continue;
            };
            if !reached.contains(&true)
                && level.is_none()
                && !self.current_edition.iter().any(|newest| submission.has_tasks_of(newest))
            {
                // Before an attempt, the playground converts the lesson's numbered message references to names.
                submission
                    .check_tasks(lesson)
                    .or_else(|_| submission.check_tasks(&lesson.with_named_messages()))?;
            }
            for (((story_step, goal), is_reached), best_attempt) in
                lesson.goals().zip(&*reached).zip(&mut person.attempts[first..])
            {
                let is_meant = intended_goal == Some(first + story_step)
                    && lesson.first_forbidden_change(goal, &copy).is_none();
                // If two attempts reach the goal, prefer the attempt that was intended for it.
                let is_better = match best_attempt {
                    Some(best_attempt) if best_attempt.is_reached => *is_reached && is_meant,
                    Some(_) | None => *is_reached || is_meant,
                };
                if is_better {
                    let link = link.clone()
                        + &goal_link_params(lesson_link.as_ref().unwrap_or(&self.lesson_link), story_step);
                    *best_attempt = Some(Attempt { is_reached: *is_reached, link });
                }
            }
        }
        for (number, (story_step, question)) in lesson.questions().enumerate() {
            if let Some(answer) = submission
                .answer(story_step)
                .filter(|_| !self.answered_questions.contains(&(row.student_index, number)))
            {
                person.answers[number] = answer.filter(|answer| *answer < question.answers.len());
                self.answered_questions.push((row.student_index, number));
            }
        }
        if is_undecided {
            person.is_graded |=
                person.attempts.iter().any(Option::is_some) || person.answers.iter().any(Option::is_some);
            return Err(words!(
                "an attempt could not be graded, because a step of its script exceeded the wall-clock time \
                 limit."
            ));
        }
        person.is_graded = true;
        Ok(())
    }

    /// Records the name in a submission if it differs from the student's, and rejects another student's work.
    fn check_signer(&mut self, index: usize, link: usize) -> Result<(), LocalizedText> {
        let (entry, row) = (&self.entries[index], &self.rows[index]);
        let submission = row.links[link].as_ref().map_err(LocalizedText::clone)?;
        let person = &mut self.grades.people[row.student_index];
        if let Some(handout) =
            submission.handout().filter(|handout| !is_same_name(&handout.student, &entry.name))
        {
            let student = &handout.student;
            if !student.is_empty() {
                person.signed.clone_from(student);
            }
            let rows = self.rows.iter().zip(&self.entries);
            let mut claimants = rows.filter(|(other, other_entry)| {
                other.student_index != row.student_index && other_entry.matches_signed_name(student)
            });
            // Unless the copy is personalised, a name that fits nobody in the list is the student's nickname.
            if !entry.matches_signed_name(student)
                && (handout.varies || claimants.clone().any(|(_, other)| other.has_name()))
            {
                return Err(words!(
                    "this submission was made under the name “{student}” and only counts for that student.",
                    student
                ));
            }
            let has_it = |(other, other_entry): (&SubmissionRow, &ClassListEntry)| {
                let mut handouts = other.links.iter().flatten().filter_map(Submission::handout);
                handouts.any(|own| own.student == *student)
                    && (handout.varies || other_entry.links.contains(&entry.links[link]))
            };
            if claimants.any(has_it) {
                return Err(words!(
                    "several students submitted work under the name “{student}”. It only counts for the \
                     student whose name matches exactly.",
                    student
                ));
            }
        }
        Ok(())
    }
}

/// Groups the valid submissions by student, omitting students who have none.
fn links_by_person(rows: &[SubmissionRow]) -> Vec<Vec<&Submission>> {
    let mut links: BTreeMap<usize, Vec<&Submission>> = BTreeMap::new();
    rows.iter()
        .for_each(|row| links.entry(row.student_index).or_default().extend(row.links.iter().flatten()));
    links.into_values().filter(|own| !own.is_empty()).collect()
}

/// Counts the students who have at least one submission that satisfies `predicate`.
fn count_students_with(links: &[Vec<&Submission>], predicate: impl Fn(&Submission) -> bool) -> usize {
    links.iter().filter(|own| own.iter().any(|link| predicate(link))).count()
}

/// Returns the lesson that appears in the most students' submissions. Ties go to the first lesson.
fn most_submitted_lesson<'a>(links: &[Vec<&'a Submission>]) -> Option<&'a Scenario> {
    let mut carriers: Vec<(&Scenario, BTreeSet<usize>)> = Vec::new();
    for (person, own) in links.iter().enumerate() {
        for lesson in
            own.iter().filter_map(|link| link.lesson.as_ref()).filter(|lesson| is_assignable(lesson))
        {
            match carriers.iter_mut().find(|(known, _)| has_same_tasks(known, lesson)) {
                Some((_, people)) => people.extend([person]),
                None => carriers.push((lesson, BTreeSet::from([person]))),
            }
        }
    }
    carriers.into_iter().rev().max_by_key(|(_, people)| people.len()).map(|(lesson, _)| lesson)
}

/// Numbers the groups of people who have made the same attempts and given the same answers.
fn group_identical_submissions(people: &mut [Person]) {
    let mut alike: BTreeMap<_, Vec<usize>> = BTreeMap::new();
    for (index, person) in
        people.iter().enumerate().filter(|(_, one)| one.attempts.iter().any(Option::is_some))
    {
        alike.entry((&person.attempts, &person.answers)).or_default().push(index);
    }
    let mut groups: Vec<Vec<usize>> = alike.into_values().filter(|group| group.len() > 1).collect();
    groups.sort();
    for (number, group) in (1..).zip(groups) {
        group.into_iter().for_each(|index| people[index].group = Some(number));
    }
}
